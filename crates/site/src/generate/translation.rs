//! The steps that add one language to a site whose English pages are complete.
//!
//! A translation has its own pages, texts and static images. It shares the scripts, the modules,
//! the precomputed results and the social cards with the English site.

use super::{Builder, Options, in_parallel};
use crate::versions::without_break_marks;
use crate::{messages, pages, search};
use anyhow::{Context, Result};
use catalogue::ENTRIES;
use content::languages::Language;
use content::lessons::Texts;
use content::reference;
use figure::Entry;
use serde_json::Value;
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
    Builder::on_disk(&dir, options, Some(language))?.write_translation(language)
}

impl Builder<'_> {
    /// Switches the process to a language, and writes that language's files.
    pub(super) fn write_translation(&self, language: &'static Language) -> Result<()> {
        let whole = language.whole();
        i18n::set_process_catalogue(whole.catalogue());
        let site = &self.site;
        for (name, json) in messages::files(&site.assets, language, &whole)? {
            self.write_translated_asset(&name, &json)?;
        }
        let glossary = without_break_marks(&serde_json::to_string(reference::terms())?);
        self.write_translated_asset("glossary.json", &glossary)?;
        let english = serde_json::from_value(self.english_asset("search.json")?)?;
        let index = serde_json::to_string(&search::translated_index(english))?;
        self.write_translated_asset("search.json", &index)?;
        let chapter = without_break_marks(&serde_json::to_string(&search::chapter_text())?);
        self.write_translated_asset(search::CHAPTER_FILE, &chapter)?;
        in_parallel(ENTRIES, |entry| self.write_translated_diagram(entry))?;
        self.write_example_images()?;
        self.write_incidents()?;
        self.write_page("index.html", pages::gallery::render(site)?)?;
        self.write_page(pages::fallback::FILE, pages::fallback::render(site)?)?;
        self.write_page(&pages::attempt::PAGE.file(), pages::attempt::render(site)?)?;
        self.write_page(&pages::write::PAGE.file(), pages::write::render(site)?)?;
        self.write_databases()?;
        self.write_chapter()
    }

    /// Writes a file into the language's folder among the assets.
    fn write_translated_asset(&self, path: &str, text: &str) -> Result<()> {
        self.write(&self.site.assets.path(&self.site.in_language(path)), text)
    }

    /// Reads a data file of the English site.
    fn english_asset(&self, path: &str) -> Result<Value> {
        let path = self.site.assets.path(path);
        serde_json::from_slice(&self.folder.read(&path)?).context(path)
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
