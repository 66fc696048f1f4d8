//! The marks that let an author's names replace the ids in a text.

/// The invisible characters that mark ids in a text: the start of a process's id, and the start and
/// the end of a value. They have no width.
pub const MARKS: [char; 3] = ['\u{2062}', '\u{2063}', '\u{2064}'];

/// Removes the [`MARKS`] from a text.
pub fn unmark(text: &mut String) {
    if !text.is_ascii() {
        text.retain(|c| !MARKS.contains(&c));
    }
}
