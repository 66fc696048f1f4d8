//! Formats text output: suggestions, plurals, tables and wrapped prose.

use std::fmt::Write;

/// Formats a whole number with a comma between groups of three digits.
pub fn count(number: impl std::fmt::Display) -> String {
    let mut text = number.to_string();
    // Inserting from right to left keeps the remaining positions valid.
    for position in (1..text.len()).rev().skip(2).step_by(3) {
        text.insert(position, ',');
    }
    text
}

/// Formats a size in the largest binary unit that divides it.
pub fn size(bytes: u64) -> String {
    let units = [(30, "GiB"), (20, "MiB"), (10, "KiB")];
    let unit = units.into_iter().find(|(shift, _)| bytes.trailing_zeros() >= *shift);
    let (shift, unit) = unit.unwrap_or((0, "bytes"));
    format!("{} {unit}", count(bytes >> shift))
}

/// The end of an "unknown name" message: `: did you mean "cap"?` if a name is similar, or else the
/// list of all names.
pub fn suggestion<'a>(input: &str, names: impl Iterator<Item = &'a str>) -> String {
    let names: Vec<_> = names.collect();
    match params::nearest(input, names.iter().copied()) {
        Some(name) => format!(": did you mean {name:?}?"),
        None => format!("; expected one of {}", names.join(", ")),
    }
}

/// `1 operation`, `2 operations`.
pub fn pluralize(count: u64, noun: &str) -> String {
    format!("{count} {noun}{}", if count == 1 { "" } else { "s" })
}

/// The alignment of a table column.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Align {
    /// For text.
    Left,
    /// For numbers.
    Right,
}

/// Formats rows as aligned columns, two spaces apart. Each row needs one cell per column.
pub fn table(columns: &[Align], rows: &[Vec<String>]) -> String {
    let width = |column: usize| rows.iter().map(|row| row[column].chars().count()).max();
    let widths: Vec<_> = (0..columns.len()).map(|column| width(column).unwrap_or(0)).collect();
    let mut out = String::new();
    for row in rows {
        let mut line = String::new();
        for ((cell, align), &width) in row.iter().zip(columns).zip(&widths) {
            // Writing to a string does not fail.
            let _ = match align {
                Align::Left => write!(line, "{cell:<width$}  "),
                Align::Right => write!(line, "{cell:>width$}  "),
            };
        }
        out.push_str(line.trim_end());
        out.push('\n');
    }
    out
}

/// Wraps text at 80 columns, and indents each line by `indent` spaces.
pub fn wrapped(text: &str, indent: usize) -> String {
    let mut out = String::new();
    let mut column = 0;
    for word in text.split_whitespace() {
        let length = word.chars().count();
        if column == 0 || column + 1 + length > 80 {
            if column > 0 {
                out.push('\n');
            }
            out.push_str(&" ".repeat(indent));
            column = indent + length;
        } else {
            out.push(' ');
            column += 1 + length;
        }
        out.push_str(word);
    }
    out.push('\n');
    out
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_typo_gets_a_suggestion() {
        let suggestion = |input| suggestion(input, ["list", "run", "judge"].into_iter());
        assert_eq!(suggestion("jugde"), ": did you mean \"judge\"?");
        assert_eq!(suggestion("rum"), ": did you mean \"run\"?");
        assert_eq!(suggestion("paxos"), "; expected one of list, run, judge");
        assert_eq!(suggestion(""), "; expected one of list, run, judge");
    }

    #[test]
    fn sentences_are_broken_between_words() {
        let sentence = "a ".repeat(50);
        let lines: Vec<_> = wrapped(&sentence, 4).lines().map(str::len).collect();
        assert_eq!(lines, [79, 4 + 2 * 12 - 1]);
    }
}
