//! The glossary, which defines each technical term in a short paragraph.

use serde::{Deserialize, Serialize};
use std::sync::LazyLock;

/// A glossary entry.
#[derive(Debug, Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Term {
    /// The term as the glossary lists it.
    pub name: String,
    /// Other forms of the term that appear in texts, in lower case.
    #[serde(default)]
    pub forms: Vec<String>,
    /// The definition.
    pub meaning: String,
    /// The source of the definition.
    pub source: String,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct File {
    terms: Vec<Term>,
}

/// Returns all terms, in the alphabetical order of their English names. They are translated if
/// [`i18n::set_process_catalogue`] was called first.
#[must_use]
pub fn terms() -> &'static [Term] {
    static FILE: LazyLock<File> = LazyLock::new(|| {
        po_files::content::parse(include_str!("../../../../../content/glossary.toml"))
            .unwrap_or_else(|error| panic!("content/glossary.toml: {error}"))
    });
    &FILE.terms
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeSet;

    #[test]
    fn terms_are_in_alphabetical_order() {
        let names = terms().iter().map(|term| term.name.to_lowercase()).collect::<Vec<_>>();
        assert!(names.is_sorted_by(|a, b| a < b), "{names:?}");
    }

    #[test]
    fn no_two_terms_share_a_form() {
        let mut words = BTreeSet::new();
        for term in terms() {
            for form in &term.forms {
                assert_eq!(*form, form.to_lowercase(), "{}", term.name);
            }
            let forms = term.forms.iter().cloned();
            for word in forms.chain([term.name.to_lowercase()]) {
                assert!(words.insert(word.clone()), "{word} is listed twice");
            }
        }
    }

    #[test]
    fn each_definition_is_short_and_complete_and_has_a_source() {
        for Term { name, meaning, source, .. } in terms() {
            assert!(meaning.ends_with('.') && meaning.len() <= 320, "{name}: {}", meaning.len());
            assert!(!source.is_empty() && !source.ends_with('.'), "{name}");
        }
    }
}
