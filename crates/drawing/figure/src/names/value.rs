//! Marks the numbers in a diagram's texts that are register values.
//!
//! An author can name values, such as "paid" for 1, and the names are substituted in the finished
//! texts. In "writes 1 in term 1", only the first number is a value. The diagram wraps it with
//! [`marked`], so the result is "writes paid in term 1". A value's *id* is its number as text.
//!
//! The marks are invisible and have no width. [`Names`](super::Names) removes them from every text
//! for the reader, and a trace event removes them from its own text.

use scene::id_marks::MARKS;

const START: char = MARKS[1];
const END: char = MARKS[2];

/// The id of a register's value before the first write.
const INITIAL: &str = "0";

/// Marks a text as a register's value. The text is the value's number, or a word such as "empty"
/// for the initial value.
#[must_use]
pub fn marked(text: &str) -> String {
    format!("{START}{text}{END}")
}

/// Returns the id of the value at the start of a text, and the text after the value.
pub(super) fn split(text: &str) -> Option<(&str, &str)> {
    let (value, rest) = text.strip_prefix(START)?.split_once(END)?;
    Some((if value.starts_with(|c: char| c.is_ascii_digit()) { value } else { INITIAL }, rest))
}
