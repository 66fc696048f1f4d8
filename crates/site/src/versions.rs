//! The pages that have translations, and the address of each version of such a page.
//!
//! English pages are at the site's top level. The pages of another language have the same paths, in
//! a folder that is named after the language's tag.

use catalogue::ENTRIES;
use content::languages::{LANGUAGES, Language};
use scene::metrics::without_line_breaks;

/// The tag of the language in which the site is written.
pub(crate) const ENGLISH: &str = "en";

/// The attribute that marks a link from a translated page to an English one.
pub(crate) const ENGLISH_LINK: &str = " hreflang=\"en\"";

/// One page in one language.
pub(crate) struct Version {
    /// The language's tag.
    pub tag: &'static str,
    /// The language's own name for itself.
    pub name: &'static str,
    /// The page's folder within the site.
    pub path: String,
}

/// Returns the folder of a language's pages, with a final slash. It is empty for English.
#[must_use]
pub fn folder(language: Option<&Language>) -> String {
    language.map_or_default(|language| format!("{}/", language.tag))
}

/// Returns true if an address within the site names a page that has translations.
#[must_use]
pub fn is_translated(address: &str) -> bool {
    let page = address.split(['/', '?', '#']).next().unwrap_or_default();
    ["", "databases", "incidents", "read", "try", "write"].contains(&page)
        || ENTRIES.iter().any(|entry| entry.id == page)
}

/// Returns all versions of the English page at `path`, or nothing if it has no translation.
pub(crate) fn of(path: &str) -> Vec<Version> {
    if !is_translated(path) {
        return Vec::new();
    }
    let english = Version { tag: ENGLISH, name: "English", path: path.to_owned() };
    let translations = LANGUAGES.iter().map(|language| Version {
        tag: language.tag,
        name: language.name,
        path: folder(Some(language)) + path,
    });
    [english].into_iter().chain(translations).collect()
}

/// Prepares a translated page. A template puts white space between a sentence and the next inline
/// element, but a full-width full stop already includes a space. A browser needs no marks for line
/// breaks, and they would keep a search from finding the text.
pub(crate) fn tidied(html: &str) -> String {
    let html = without_line_breaks(html).replace("。</b> ", "。</b>");
    html.replace("。\n<a ", "。<a ").replace("。\n<span", "。<span")
}
