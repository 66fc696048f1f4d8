//! Marks the ids of processes in a diagram's texts, so that the node A differs from the article "A".
//!
//! The mark is invisible and has no width, like those of [values](super::value).

use std::fmt::Display;

pub(super) const MARK: char = scene::id_marks::MARKS[0];

/// Marks a text as the id of a process. Every message takes its ids in this form.
#[must_use]
pub fn marked(id: impl Display) -> String {
    format!("{MARK}{id}")
}

/// Returns a text in which each marked id is replaced with its `replacement`, if it has one.
pub(crate) fn replaced(text: &str, replacement: impl Fn(&str) -> Option<String>) -> String {
    let mut parts = text.split(MARK);
    let mut out = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let (id, rest) = part.split_at(super::word_length(part));
        out.extend([replacement(id).unwrap_or_else(|| marked(id)).as_str(), rest]);
    }
    out
}
