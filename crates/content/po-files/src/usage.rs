//! The flags that say how a program uses a message, and therefore how its translation is treated.
//!
//! Bivalent's own PO files name no source files, so that moving code changes no translation. An
//! author's file may be a copy of an earlier release's, whose references have the same meaning.

use crate::po::Entry;

/// A use of a message that needs special treatment.
#[derive(Clone, Copy)]
pub enum Usage {
    /// The text appears only in HTML, which the browser wraps.
    PageOnly,
    /// The text is Markdown in the chapter.
    Chapter,
    /// The text is part of a challenge, whose scripts keep their lines.
    Challenge,
}

impl Usage {
    const ALL: [Self; 3] = [Self::PageOnly, Self::Chapter, Self::Challenge];

    fn flag(self) -> &'static str {
        match self {
            Self::PageOnly => "page-only",
            Self::Chapter => "chapter",
            Self::Challenge => "challenge",
        }
    }

    fn follows_from(self, references: &[String]) -> bool {
        let any_in = |folder| references.iter().any(|path| path.starts_with(folder));
        let is_page = |path: &String| {
            ["content/", "crates/site/", "web/js/"].iter().any(|folder| path.starts_with(folder))
        };
        match self {
            Self::PageOnly => !references.is_empty() && references.iter().all(is_page),
            Self::Chapter => any_in("content/chapter/"),
            Self::Challenge => any_in("content/challenges/"),
        }
    }

    /// Returns true if an entry's flags or references declare this use.
    pub fn applies_to(self, entry: &Entry) -> bool {
        entry.flags.iter().any(|flag| flag == self.flag()) || self.follows_from(&entry.references)
    }
}

/// Removes an entry's references, and gives it the flags that follow from them.
pub fn replace_references(entry: &mut Entry) {
    let references = std::mem::take(&mut entry.references);
    entry.flags.retain(|flag| Usage::ALL.iter().all(|usage| usage.flag() != flag));
    let usages = Usage::ALL.into_iter().filter(|usage| usage.follows_from(&references));
    entry.flags.extend(usages.map(|usage| usage.flag().to_owned()));
}
