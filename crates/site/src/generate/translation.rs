//! The steps that add one language to a site whose English pages are complete.
//!
//! A translation has its own pages, texts and static images. It shares the scripts, the modules,
//! the precomputed results and the social cards with the English site.

use super::{Builder, Options};
use crate::{messages, search};
use anyhow::{Context, Result};
use catalogue::ENTRIES;
use content::languages::Language;
use content::lessons::Texts;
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
        for (name, json) in messages::files(&self.site.assets, language, &whole)? {
            self.write_asset(&name, json)?;
        }
        let english = serde_json::from_value(self.english_asset("search.json")?)?;
        self.write_asset(
            "search.json",
            serde_json::to_string(&search::translated_index(english))?,
        )?;
        self.in_parallel("Drawing the diagrams", ENTRIES, |entry| {
            self.write_translated_diagram(entry)
        })?;
        self.write_translatable_pages()
    }

    /// Reads a data file of the English site.
    fn english_asset(&self, path: &str) -> Result<Value> {
        let path = self.site.assets.path(path);
        serde_json::from_slice(&self.folder.read(&path)?).context(path)
    }

    /// Writes a diagram's page, its own images and its texts.
    fn write_translated_diagram(&self, entry: &Entry) -> Result<()> {
        self.write_diagram_page(entry)?;
        let mut english = self.english_asset(&format!("{}/texts.json", entry.id))?;
        let precomputed = serde_json::from_value(english["precomputed"].take())?;
        self.write_texts(entry, Texts::of(entry, precomputed))
    }
}
