//! The link key `notes`: an author's notes on a run, as in `A@0.5:Not replicated yet|c1@0.7:Stale`.
//!
//! A note's text is never translated or renamed. A bar separates two notes, so a bar in a text is doubled.

use i18n::tr;
use machine::Time;
use params::Warning;

/// The largest number of characters in a note.
pub const NOTE_LENGTH_MAX: usize = 80;

/// The largest number of notes on a run.
pub const NOTES_MAX: usize = 12;

/// The number of characters of an invalid note that a warning quotes.
const QUOTED_MAX: usize = 32;

/// A note as a link has it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LinkedNote {
    /// The id of a server or a client.
    pub id: String,
    /// The time at which the note appears.
    pub at: Time,
    /// The author's words.
    pub text: String,
}

impl LinkedNote {
    fn parse(item: &str) -> Option<Self> {
        let (place, text) = item.split_once(':')?;
        let (id, time) = place.split_once('@')?;
        let (id, text) = (id.trim(), text.trim());
        let at = Time::us(params::parse_duration_us(time).ok()?);
        let is_id = (1..=4).contains(&id.len()) && id.bytes().all(|it| it.is_ascii_alphanumeric());
        (is_id && is_valid_text(text)).then(|| Self {
            id: id.to_owned(),
            at,
            text: text.to_owned(),
        })
    }
}

/// Returns true if a note can have this text.
#[must_use]
pub fn is_valid_text(text: &str) -> bool {
    (1..=NOTE_LENGTH_MAX).contains(&text.chars().count()) && !text.contains(char::is_control)
}

/// Parses the key's value into notes in the order of their times. An invalid note is left out, and
/// adds a warning.
pub fn parse(value: &str, warnings: &mut Vec<Warning>) -> Vec<LinkedNote> {
    let mut notes = Vec::new();
    for (index, item) in items(value).iter().filter(|it| !it.trim().is_empty()).enumerate() {
        if index == NOTES_MAX {
            let limit = NOTES_MAX;
            warnings.push(warning(tr!("notes: only the first {limit} notes are shown.")));
            break;
        }
        match LinkedNote::parse(item) {
            Some(note) => notes.push(note),
            None => warnings.push(warning(tr!(
                "notes: \"{item}\" is not valid. A note has an id, a time in seconds and a text \
                 of at most {limit} characters, as in A@0.5:stale.",
                item =
                    item.chars().filter(|it| !it.is_control()).take(QUOTED_MAX).collect::<String>(),
                limit = NOTE_LENGTH_MAX
            ))),
        }
    }
    machine::sort_by_key(&mut notes, |note| note.at);
    notes
}

/// Splits a value at its single bars.
fn items(value: &str) -> Vec<String> {
    let (mut items, mut item) = (Vec::new(), String::new());
    let mut characters = value.chars().peekable();
    while let Some(character) = characters.next() {
        if character == '|' && characters.next_if_eq(&'|').is_none() {
            items.push(std::mem::take(&mut item));
        } else {
            item.push(character);
        }
    }
    items.push(item);
    items
}

/// Returns the key's value.
#[must_use]
pub fn to_link_value(notes: &[LinkedNote]) -> String {
    let item = |it: &LinkedNote| format!("{}@{}:{}", it.id, it.at, it.text.replace('|', "||"));
    notes.iter().map(item).collect::<Vec<_>>().join("|")
}

pub(crate) fn warning(message: String) -> Warning {
    Warning::adjustment("notes", message)
}
