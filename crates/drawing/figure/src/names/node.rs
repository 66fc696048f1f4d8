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
