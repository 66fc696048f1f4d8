//! Records the messages that a figure looks up, and the texts that a reader can see.
//!
//! A figure also formats texts that a story hides, such as its event log. A message therefore counts
//! only if its words occur in a text that was seen.

use super::place::Place;
use scene::{Item, Scene};
use serde_json::Value;
use std::cell::RefCell;
use std::collections::BTreeSet;

thread_local! {
    /// The keys that were looked up, in the order of their first use.
    static KEYS: RefCell<Vec<&'static str>> = const { RefCell::new(Vec::new()) };
}

/// Calls `action`, and returns the keys that it has looked up. An enclosing call also gets them.
pub fn record(action: impl FnOnce()) -> Vec<&'static str> {
    let outer = KEYS.take();
    i18n::with_translator(remember, action);
    let keys = KEYS.replace(outer);
    keys.iter().for_each(|key| _ = remember(key, 1));
    keys
}

/// Adds a key to [`KEYS`], and leaves the message English.
fn remember(key: &'static str, _count: u64) -> Option<&'static str> {
    KEYS.with_borrow_mut(|keys| {
        if !keys.contains(&key) {
            keys.push(key);
        }
    });
    None
}

/// The texts that a reader can see.
#[derive(Default)]
pub struct Log {
    /// The [`words`] of each text, with its place.
    texts: BTreeSet<(Place, String)>,
    /// The keys that were looked up to draw a picture, with their place if no text has them.
    drawn: BTreeSet<(Place, &'static str)>,
}

impl Log {
    /// Adds texts.
    pub fn see(&mut self, place: Place, texts: impl IntoIterator<Item = impl AsRef<str>>) {
        self.texts.extend(texts.into_iter().map(|text| (place, words(text.as_ref()))));
    }

    /// Adds all texts in a value that a page receives.
    pub fn see_json(&mut self, place: Place, value: &Value) {
        match value {
            Value::String(text) => self.see(place, [text]),
            Value::Array(items) => items.iter().for_each(|item| self.see_json(place, item)),
            Value::Object(fields) => fields.values().for_each(|item| self.see_json(place, item)),
            _ => {}
        }
    }

    /// Adds the texts of a picture, and the keys that were looked up to draw it.
    pub fn see_scene(&mut self, place: Place, scene: &Scene, keys: Vec<&'static str>) {
        let texts = scene.items.iter().filter_map(|item| match item {
            Item::Text { text, .. } => Some(text.as_str()),
            _ => None,
        });
        // The lines of a wrapped sentence follow each other.
        self.see(place, [texts.collect::<Vec<_>>().join(" ")]);
        self.drawn.extend(keys.into_iter().map(|key| (place.max(Place::TightPicture), key)));
    }

    /// Returns the most visible place of a message. A message without words, such as `{a}: {b}`,
    /// needs no translation and has no place.
    pub fn place_of(&self, key: &str) -> Option<Place> {
        let forms = [1, 2].map(|count| literal_parts(i18n::english(key, count)));
        if forms[0].is_empty() {
            return None;
        }
        let has_message = |text: &str| forms.iter().any(|parts| occur_in_order(parts, text));
        let seen = self.texts.iter().find(|(_, text)| has_message(text)).map(|(place, _)| *place);
        let drawn = self.drawn.iter().find(|(_, other)| *other == key).map(|(place, _)| *place);
        match (seen, drawn) {
            // A picture also looks up the texts of its tooltips.
            (Some(seen), Some(drawn)) if drawn.max(Place::ScreenReader) < seen => Some(drawn),
            _ => seen.or(drawn),
        }
    }
}

/// Returns the words of a text in lower case, with a space around each. Numbers are left out.
fn words(text: &str) -> String {
    let words = text.split(|c: char| !c.is_alphabetic()).filter(|word| !word.is_empty());
    words.fold(" ".to_owned(), |all, word| all + word.to_lowercase().as_str() + " ")
}

/// Returns the [`words`] between the placeholders of a message.
fn literal_parts(template: &str) -> Vec<String> {
    let parts = template.split(['{', '}']).step_by(2).map(words);
    parts.filter(|part| part != " ").collect()
}

fn occur_in_order(parts: &[String], mut text: &str) -> bool {
    // The space after a part may also start the next part.
    parts.iter().all(|part| text.find(part).map(|at| text = &text[at + part.len() - 1..]).is_some())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_message_has_the_first_place_that_shows_its_words() {
        let mut log = Log::default();
        log.see(Place::Pointer, ["Stale read: x = 1", "2 clients wait."]);
        log.see(Place::Result, ["A stale read of x"]);
        let keys =
            ["stale read: {key} = {value}", "One waits.\0{count} clients wait.", "ale", "{a}: {b}"];
        assert_eq!(
            keys.map(|key| log.place_of(key)),
            [Some(Place::Result), Some(Place::Pointer), None, None]
        );
    }
}
