//! The bibliography.

use crate::reference::files::load;
use serde::{Deserialize, Deserializer, de};
use std::sync::LazyLock;

/// A cited paper or piece of documentation.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Source {
    /// The authors and year, as cited.
    pub name: String,
    /// The title.
    pub title: String,
    /// The venue of publication.
    pub venue: String,
    /// The URL of a paper. This is its DOI if it has one.
    url: Option<String>,
}

impl Source {
    /// Returns the URL of the paper, RFC or vendor documentation, or else the URL of a search for
    /// the title.
    #[must_use]
    pub fn url(&self) -> String {
        if let Some(url) = &self.url {
            return url.clone();
        }
        if let Some(number) = self.name.strip_prefix("RFC ") {
            return format!("https://www.rfc-editor.org/rfc/rfc{number}");
        }
        let words = self.title.split(|c: char| !c.is_ascii_alphanumeric());
        let words: Vec<_> = words.filter(|word| !word.is_empty()).collect();
        format!("https://scholar.google.com/scholar?q={}", words.join("+"))
    }
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct File {
    sources: Vec<Source>,
}

/// Returns every source that the atlas cites, sorted by name.
#[must_use]
pub fn sources() -> &'static [Source] {
    static SOURCES: LazyLock<Vec<Source>> = LazyLock::new(|| {
        let File { mut sources } = load!("reference/sources.toml");
        sources.sort_by(|a, b| a.name.cmp(&b.name));
        sources
    });
    &SOURCES
}

/// Returns the source with exactly this name, such as `Gilbert & Lynch 2002`.
#[must_use]
pub fn source_named(name: &str) -> Option<&'static Source> {
    sources().iter().find(|source| source.name == name)
}

/// Reads a list of names, and looks up their sources.
pub(crate) fn by_names<'de, D: Deserializer<'de>>(
    deserializer: D,
) -> Result<Vec<&'static Source>, D::Error> {
    let find = |name: &String| {
        let message = || format!("content/reference/sources.toml has no source named {name:?}");
        source_named(name).ok_or_else(|| de::Error::custom(message()))
    };
    Vec::deserialize(deserializer)?.iter().map(find).collect()
}
