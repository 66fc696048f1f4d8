//! The language of a story's pictures and buttons.
//!
//! The author's translations come first, then those of a built-in language, and then English.

use crate::languages::{self, Language};
use i18n::Catalogue;
use po_files::Translation;
use std::fmt;
use std::sync::LazyLock;

/// An empty catalogue, which also hides the catalogue of the process.
static ENGLISH: LazyLock<&Catalogue> = LazyLock::new(|| Catalogue::load(String::new()));

/// A language with its translations.
#[derive(Clone)]
pub struct Locale {
    /// The BCP 47 tag.
    pub tag: String,
    /// The author's own translations, if there are any.
    pub own: Option<Translation>,
    catalogue: &'static Catalogue,
}

impl fmt::Debug for Locale {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.tag)
    }
}

impl Locale {
    /// Combines a language's built-in translations with an author's PO file. `po` has the file's
    /// name and its text. Without a `tag`, the file's header names the language. A file named
    /// `*.json` is read by [`Locale::from_json`].
    ///
    /// # Errors
    /// Fails if the file is invalid, or is for another language. The message names the file.
    pub fn new(tag: Option<&str>, po: Option<(&str, &str)>) -> Result<Self, String> {
        let is_json = |name: &str| name.to_ascii_lowercase().ends_with(".json");
        if let Some((name, json)) = po.filter(|(name, _)| is_json(name)) {
            return Self::from_json(tag, json).map_err(|it| format!("{name}: {it}"));
        }
        let own = po.map(|(name, text)| parse_po(name, text, tag)).transpose()?;
        Ok(Self::of_translation(tag, own))
    }

    /// Does the same as [`Locale::new`] with the JSON in a story's attribute `data-translation`.
    ///
    /// # Errors
    /// Fails if the text is not a translation.
    pub fn from_json(tag: Option<&str>, json: &str) -> Result<Self, String> {
        let mut own: Translation = serde_json::from_str(json)
            .map_err(|error| format!("the translation is damaged: {error}"))?;
        own.language = po_files::tag::parse(&own.language)?;
        Ok(Self::of_translation(tag, Some(own)))
    }

    fn of_translation(tag: Option<&str>, mut own: Option<Translation>) -> Self {
        if let Some(own) = &mut own {
            own.add_reworded_messages();
        }
        let tag = tag.or(own.as_ref().map(|own| own.language.as_str())).unwrap_or("en").to_owned();
        let built_in = languages::find(&tag).map(Language::whole);
        let all = [built_in, own.clone()].into_iter().flatten().reduce(|mut all, own| {
            all.extend(own);
            all
        });
        let catalogue = all.map_or(*ENGLISH, |all| all.catalogue());
        Self { tag, own: own.filter(|own| !own.messages.is_empty()), catalogue }
    }

    /// Returns the translation of a message, in the singular.
    #[must_use]
    pub fn get(&self, key: &str) -> Option<&'static str> {
        self.catalogue.get(key, 1)
    }
}

/// Calls `action` in the language of `locale`, or else in the present language. Only the messages
/// that this thread formats are translated.
pub fn localized<T>(locale: Option<&Locale>, action: impl FnOnce() -> T) -> T {
    match locale {
        Some(locale) => with_catalogue(locale.catalogue, action),
        None => action(),
    }
}

/// Calls `action` in English, whatever the present language is.
pub fn in_english<T>(action: impl FnOnce() -> T) -> T {
    with_catalogue(*ENGLISH, action)
}

/// Returns true if messages are translated at present.
#[must_use]
pub fn is_translating() -> bool {
    i18n::catalogue().is_some_and(|catalogue| !std::ptr::eq(catalogue, *ENGLISH))
}

fn with_catalogue<T>(catalogue: &'static Catalogue, action: impl FnOnce() -> T) -> T {
    let previous = i18n::set_catalogue(Some(catalogue));
    let result = action();
    i18n::set_catalogue(previous);
    result
}

/// Reads a PO file for the language `tag`, or else for the language in its header.
fn parse_po(name: &str, text: &str, tag: Option<&str>) -> Result<Translation, String> {
    let mut own = Translation::parse(text).map_err(|error| format!("{name}:{error}"))?;
    let declared = own.language.clone();
    let tag = tag.unwrap_or(&declared);
    // Editors of PO files write `zh_CN` for `zh-Hans`.
    if tag.split('-').next() != declared.split('-').next() {
        return Err(format!("{name}: the file's language is {declared:?}, and not {tag:?}"));
    }
    tag.clone_into(&mut own.language);
    Ok(own)
}
