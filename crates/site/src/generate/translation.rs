//! The steps that add one language to a site whose English pages are complete.
//!
//! A translation has its own pages, texts and static images. It shares the scripts, the modules,
//! the precomputed results and the social cards with the English site.

use super::{Builder, Options, in_parallel};
use crate::assets::Assets;
use crate::pages::{self, Site};
use crate::versions::without_break_marks;
use crate::{messages, search};
use anyhow::{Context, Result};
use diagrams::ENTRIES;
use figure::Entry;
use languages::Language;
use lessons::Texts;
use serde_json::Value;
use std::fs;
use std::path::Path;

/// Writes the pages, images and data files of a language into `dir`.
///
/// This translates all texts of the process for good, and lessons are translated when they are
/// first read. It therefore needs a process of its own: see [`Options::translate`].
///
/// # Errors
/// Fails if `dir` does not have the English site, or if a file cannot be read or written.
pub fn build_translation(
    dir: &Path,
    options: Options<'_>,
    language: &'static Language,
) -> Result<()> {
    let whole = language.whole();
    i18n::set_process_catalogue(whole.catalogue());
    let site = Site::new(options.base, Assets::find(dir)?, Some(language))?;
    let builder = Builder { dir, options, site };
    let site = &builder.site;
    for (name, json) in messages::files(&site.assets, language, &whole)? {
        builder.write_translated_asset(&name, &json)?;
    }
    let glossary = without_break_marks(&serde_json::to_string(reference::terms())?);
    builder.write_translated_asset("glossary.json", &glossary)?;
    let english = serde_json::from_value(builder.english_asset("search.json")?)?;
    let index = serde_json::to_string(&search::translated_index(english))?;
    builder.write_translated_asset("search.json", &index)?;
    in_parallel(ENTRIES, |entry| builder.write_translated_diagram(entry))?;
    builder.write_example_images()?;
    builder.write_incidents()?;
    builder.write_page("index.html", pages::gallery::render(site)?)?;
    builder.write_page(&pages::attempt::PAGE.file(), pages::attempt::render(site)?)?;
    builder.write_chapter()
}

impl Builder<'_> {
    /// Writes a file into the language's folder among the assets.
    fn write_translated_asset(&self, path: &str, text: &str) -> Result<()> {
        self.write(&self.site.assets.path(&self.site.in_language(path)), text)
    }

    /// Reads a data file of the English site.
    fn english_asset(&self, path: &str) -> Result<Value> {
        let file = self.site.assets.dir.join(path);
        let read = || -> Result<Value> { Ok(serde_json::from_slice(&fs::read(&file)?)?) };
        read().with_context(|| file.display().to_string())
    }

    /// Writes a diagram's page, its own images and its texts.
    fn write_translated_diagram(&self, entry: &Entry) -> Result<()> {
        let file = |name: &str| format!("{}/{name}", entry.id);
        self.write_diagram_page(entry)?;
        let mut english = self.english_asset(&file("texts.json"))?;
        let texts = Texts::of(entry, serde_json::from_value(english["precomputed"].take())?);
        self.write_translated_asset(&file("texts.json"), &serde_json::to_string(&texts)?)?;
        let guide = serde_json::to_string(&texts.for_embedding())?;
        self.write_translated_asset(&file("guide.json"), &guide)
    }
}
