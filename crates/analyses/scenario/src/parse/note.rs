//! Reads the statement `note at NAME: TEXT`. Everything after the colon is the author's text, so it
//! has no comment, no quotations and no stray characters, and it keeps its full stop.

use super::lookalikes::is_server_id;
use super::tokens::{self, Token};
use super::{grammar, punctuation};
use crate::characters::without_strays;
use crate::error::is_misspelling;
use crate::statement::{Line, Statement};

/// The largest number of colons that are tried as the end of a name, and of words before that colon.
const COLONS_MAX: usize = 4;
const WORDS_MAX: usize = 6;

/// The words that authors try in place of `at`.
const PLACES: [&str; 9] = ["at", "over", "on", "for", "to", "by", "beside", "left of", "right of"];

/// Returns the words before a colon and the text after it, for each of the first colons.
fn splits(line: &str) -> impl Iterator<Item = (&str, &str)> {
    let colons = line.match_indices([':', '：']).take(COLONS_MAX);
    colons.map(move |(at, colon)| (&line[..at], line[at + colon.len()..].trim()))
}

/// Returns the name and the text, if a line without a bullet is a note.
fn split(line: &str) -> Option<(String, &str)> {
    splits(line).filter(|(_, text)| !text.is_empty()).find_map(|(head, text)| {
        let (head, _) = without_strays(head);
        let name = |head: &str| match &tokens::split(head)?[..] {
            [note, at, name @ ..] if note.is("note") && at.is("at") => grammar::process(name),
            _ => None,
        };
        Some((name(&head).or_else(|| name(&punctuation::normalized(&head).0))?, text))
    })
}

/// Returns true if a line without a bullet is a note.
pub fn is_note(line: &str) -> bool {
    split(line).is_some()
}

/// Parses a line without a bullet, if it is a note.
pub fn line(number: usize, line: &str) -> Option<Line> {
    let (process, text) = split(line)?;
    let statement = Statement::Note { process, text: text.replace('\t', " ") };
    Some(Line { number, text: line.to_owned(), comment: String::new(), statement })
}

/// Returns true if the first word of a line asks for a note.
pub fn is_attempt(line: &str) -> bool {
    let word = line.split([' ', '\t', ':', '：']).next().unwrap_or_default();
    ["note", "annotate"].iter().any(|it| it.eq_ignore_ascii_case(word))
}

/// Returns the note that an invalid line means, if it has another preposition, a misspelled keyword
/// or no colon.
pub fn repaired(line: &str) -> Option<String> {
    let (first, rest) = line.split_once(char::is_whitespace)?;
    let rest = rest.trim_start();
    let after = |place: &str| {
        let (start, after) = rest.split_at_checked(place.len())?;
        (start.eq_ignore_ascii_case(place) && after.starts_with(' ')).then(|| after.trim_start())
    };
    let (has_place, rest) =
        PLACES.into_iter().find_map(after).map_or((false, rest), |it| (true, it));
    if !(is_attempt(line) || (has_place && is_misspelling(first, "note"))) {
        return None;
    }
    // Without a preposition, the line may be the request of a client with the name "note".
    let is_subject = |name: &str| {
        let words = tokens::split(name).unwrap_or_default();
        grammar::process(&words).is_some()
            && (has_place || !matches!(words[..], [Token::Word(word)] if !is_likely_name(word)))
    };
    let spaces = rest.match_indices(' ').take(WORDS_MAX);
    let mut words = spaces.map(|(at, _)| (&rest[..at], rest[at..].trim()));
    let is_whole = |(name, _): &(&str, &str)| {
        is_subject(name) && !["the", "a"].contains(name) && !name.ends_with([',', ':', '：'])
    };
    let (name, text) = splits(rest).find(is_whole).or_else(|| {
        // A later colon may follow a list of names, or a name with a space.
        words.find(is_whole).filter(|_| splits(rest).next().is_none())
    })?;
    Some(format!("note at {}: {text}", name.trim())).filter(|it| is_note(it))
}

fn is_likely_name(word: &str) -> bool {
    is_server_id(word) || word.starts_with(char::is_uppercase)
}
