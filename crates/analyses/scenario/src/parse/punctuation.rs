//! Reads comments, other quotation marks and full-width punctuation in a statement.
//!
//! A name can contain all these characters. They therefore count as punctuation only in a line that
//! would be invalid otherwise.

use super::lookalikes::{Kind, appearance, is_server_id, names_in};
use super::{content, line, note};
use crate::characters::narrow;
use crate::roles::Role;
use crate::statement::{Line, NameUse};
use figure::names::LENGTH_MAX;
use params::Link;

/// The opening quotation marks, and the marks that can close them.
const QUOTES: [(&str, &str); 9] = [
    ("\"“”„＂", "\"”“＂"),
    ("'‘’‚＇", "'’‘＇"),
    ("«", "»"),
    ("»", "«»"),
    ("‹", "›"),
    ("›", "‹›"),
    ("「｢", "」｣"),
    ("『", "』"),
    ("`", "`"),
];

/// The largest number of characters in a quotation, and of places at which a comment may start.
const QUOTATION_MAX: usize = 200;
const COMMENT_STARTS_MAX: usize = 8;

/// A quotation as it was typed, and the name in it.
pub type Quotation = (String, String);

/// The appearances of the names that a text gives to servers and clients.
pub struct Processes(Vec<String>);

impl Processes {
    /// Returns the names that the link gives.
    pub fn in_link(link: &Link) -> Self {
        let names = names_in(link).filter(|(kind, _)| *kind == Kind::Process);
        Self(names.map(|(kind, name)| appearance(kind, name)).collect())
    }

    /// Adds the clients that make requests.
    pub fn add_clients<'a>(&mut self, lines: impl Iterator<Item = &'a Line>) {
        let clients = lines.filter_map(Line::request).map(|request| &request.client);
        self.0.extend(clients.map(|name| appearance(Kind::Process, name)));
    }

    /// Returns false if a line is certain to fail because of one of its names.
    fn allow(&self, line: &Line) -> bool {
        let declares_names = line.request().is_some() || line.new_value().is_some();
        line.statement.clone().names_mut().into_iter().all(|(usage, name)| match usage {
            NameUse::Process => {
                let seen = appearance(Kind::Process, name);
                is_server_id(&seen) || Role::named(name).is_some() || self.0.contains(&seen)
            }
            _ => !declares_names || name.chars().count() <= LENGTH_MAX,
        })
    }
}

/// Parses a line with as little other punctuation as possible, and returns its quotations too.
pub fn read(
    (number, text): (usize, &str),
    processes: &Processes,
) -> Option<(Line, Vec<Quotation>)> {
    if let Some(note) = note::line(number, text) {
        return Some((note, Vec::new()));
    }
    let is_allowed = |(line, _): &(Line, _)| processes.allow(line);
    let readings = |text: &str| {
        let texts = [(text.to_owned(), Vec::new()), plain(text, false), plain(text, true)];
        texts.into_iter().filter_map(|(text, quoted)| Some((line((number, &text))?, quoted)))
    };
    let mut all: Vec<_> = readings(text).collect();
    // Of the readings with an unknown name, the last has the least punctuation in its names.
    for at in comment_starts(text).into_iter().rev() {
        let (statement, comment) = text.split_at(at);
        let word_end = comment.find(char::is_whitespace).unwrap_or(comment.len());
        // In `Bob reads #tag ta B`, the mistake is in the statement.
        let is_name = comment[..word_end].chars().count() > 1
            && readings(&text[..at + word_end]).any(|it| is_allowed(&it));
        let comment = comment.trim_start_matches(['#', '＃']).trim();
        for (line, quoted) in readings(content(statement)).filter(|_| !is_name) {
            all.push((Line { comment: comment.to_owned(), ..line }, quoted));
        }
    }
    let best = all.iter().position(is_allowed).or(all.len().checked_sub(1))?;
    Some(all.swap_remove(best))
}

/// Returns the statement of an invalid line in the grammar's own punctuation, and its comment.
pub fn normalized(text: &str) -> (String, &str) {
    let is_alone = |at: &usize| text[*at..].chars().nth(1).is_none_or(char::is_whitespace);
    let at = comment_starts(text).into_iter().find(is_alone).unwrap_or(text.len());
    let (statement, comment) = text.split_at(at);
    let statement = if comment.is_empty() { statement } else { content(statement) };
    (plain(statement, false).0, comment.trim_start_matches(['#', '＃']).trim())
}

/// Returns the offset of each `#` outside quotations that could start a comment.
fn comment_starts(text: &str) -> Vec<usize> {
    let follows_space = |at: usize| text[..at].ends_with(char::is_whitespace);
    let starts = pieces(text).filter(|&(at, it, _)| it == "＃" || (it == "#" && follows_space(at)));
    starts.map(|(at, ..)| at).take(COMMENT_STARTS_MAX).collect()
}

/// Returns a line with straight quotation marks, and the quotations. With `narrows`, ASCII also
/// replaces the full-width characters outside the quotations.
fn plain(text: &str, narrows: bool) -> (String, Vec<Quotation>) {
    let (mut plain, mut quotations) = (String::new(), Vec::new());
    for (_, piece, quoted) in pieces(text) {
        match (piece, quoted) {
            (_, Some(name)) => {
                plain.extend(["\"", name, "\""]);
                if !piece.starts_with(['"', '“']) {
                    quotations.push((piece.to_owned(), name.trim().to_owned()));
                }
            }
            ("，" | "、", _) if narrows => plain.push_str(", "),
            _ if narrows => plain.extend(piece.chars().map(narrow)),
            _ => plain.push_str(piece),
        }
    }
    // The full-width bullet or full stop has only now become one.
    (if narrows && plain != text { content(&plain).to_owned() } else { plain }, quotations)
}

/// Returns each quotation and each other character, with its offset and its quoted text.
fn pieces(text: &str) -> impl Iterator<Item = (usize, &str, Option<&str>)> {
    let mut end = 0;
    std::iter::from_fn(move || {
        let (at, rest) = (end, &text[end..]);
        let first = rest.chars().next()?;
        let before = text[..at].chars().next_back();
        let starts_word = before.is_none_or(|it| it.is_whitespace() || "|｜,，、".contains(it));
        let quotation = starts_word.then(|| quotation(rest)).flatten();
        end += quotation.map_or(first.len_utf8(), |(length, _)| length);
        Some((at, &text[at..end], quotation.map(|(_, name)| name)))
    })
}

/// Returns the length and the quoted text of the quotation at the start of a text.
fn quotation(text: &str) -> Option<(usize, &str)> {
    let first = text.chars().next()?;
    let (_, closing) = QUOTES.iter().find(|(opening, _)| opening.contains(first))?;
    let rest = &text[first.len_utf8()..];
    let (at, last) = rest.char_indices().take(QUOTATION_MAX).find(|&(at, it)| {
        // A mark before a letter is an apostrophe, or it opens an inner quotation.
        closing.contains(it) && !rest[at + it.len_utf8()..].starts_with(char::is_alphanumeric)
    })?;
    let name = Some(&rest[..at]).filter(|name| !name.contains(['"', '”']))?;
    Some((first.len_utf8() + at + last.len_utf8(), name))
}
