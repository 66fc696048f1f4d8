//! The macro [`tr!`], which marks and formats every text that a page or a picture shows.
//!
//! A *message* is a whole sentence or label, and its English text is its *key*. An argument is a
//! name, a number or another complete message, and never a part of a sentence. Without a
//! [catalogue](set_catalogue), every message is English.
//!
//! ```
//! use i18n::{tr, translate};
//!
//! // A message without arguments is a `&'static str`.
//! assert_eq!(tr!("Heal the partition"), "Heal the partition");
//!
//! // Arguments have names. As in `format!`, a variable of that name is the default.
//! let node = "B";
//! assert_eq!(tr!("{node} leads term {term}.", term = 1 + 1), "B leads term 2.");
//!
//! // The number after `%` selects the singular or the plural, and is the default for `{count}`.
//! let waiting = |number: usize| tr!("One client waits." | "{count} clients wait." % number);
//! assert_eq!([1, 3].map(waiting), ["One client waits.", "3 clients wait."]);
//!
//! // A context separates two meanings of one English text.
//! assert_eq!(tr!("button" => "Read"), "Read");
//!
//! // A constant holds only the key, which is translated where it is shown.
//! const TITLE: &str = tr!(const "Timeline");
//! assert_eq!(translate(TITLE), "Timeline");
//! ```

mod catalogue;
mod formula;

use std::cell::Cell;
use std::fmt::{Display, Write};

pub use catalogue::{Catalogue, FIELD_SEPARATOR, PLURAL_COUNTS, RECORD_SEPARATOR};
pub use formula::plural_form;
pub use i18n_macro::tr;

/// A function that returns the translation of a key, in the plural form for a count. A key has the
/// form of gettext's compiled catalogues: the context and U+0004, the text, and U+0000 and the plural.
pub type Translator = fn(key: &'static str, count: u64) -> Option<&'static str>;

thread_local! {
    #[cfg(not(target_arch = "wasm32"))]
    static TRANSLATOR: Cell<Option<Translator>> = const { Cell::new(None) };
    static CATALOGUE: Cell<Option<&'static Catalogue>> = const { Cell::new(None) };
    static IS_TOUCH: Cell<bool> = const { Cell::new(false) };
}

/// The catalogue of every thread that has none of its own.
static PROCESS_CATALOGUE: std::sync::OnceLock<&'static Catalogue> = std::sync::OnceLock::new();

/// Translates the messages of this thread from now on. Returns the previous catalogue.
pub fn set_catalogue(catalogue: Option<&'static Catalogue>) -> Option<&'static Catalogue> {
    CATALOGUE.replace(catalogue)
}

/// Translates the messages of every thread that has no catalogue of its own. Only the first call
/// has an effect, and it must come before any text is computed.
pub fn set_process_catalogue(catalogue: &'static Catalogue) {
    PROCESS_CATALOGUE.get_or_init(|| catalogue);
}

/// Returns the catalogue that translates the messages of this thread.
#[must_use]
pub fn catalogue() -> Option<&'static Catalogue> {
    CATALOGUE.get().or_else(|| PROCESS_CATALOGUE.get().copied())
}

/// Words the hints of this thread for a touch screen, or for a mouse, which is the default.
pub fn set_touch(is_touch: bool) {
    IS_TOUCH.set(is_touch);
}

/// Returns the wording of a hint that fits the reader's pointer. Both are whole messages.
///
/// ```
/// use i18n::{by_pointer, set_touch, tr};
///
/// let hint = || by_pointer(tr!("Click a node."), tr!("Tap a node."));
/// assert_eq!(hint(), "Click a node.");
/// set_touch(true);
/// assert_eq!(hint(), "Tap a node.");
/// ```
#[must_use]
pub fn by_pointer<T>(mouse: T, touch: T) -> T {
    if IS_TOUCH.get() { touch } else { mouse }
}

/// Returns the translation of a text that is not in the source code, such as a lesson's caption.
#[must_use]
pub fn translate_content(text: &str) -> &str {
    catalogue().and_then(|catalogue| catalogue.get(text, 1)).unwrap_or(text)
}

/// Calls `action`, and passes the messages that it formats on this thread to a function, before
/// any catalogue. The function can invent translations, or record the keys.
#[cfg(not(target_arch = "wasm32"))]
pub fn with_translator<T>(translator: Translator, action: impl FnOnce() -> T) -> T {
    let previous = TRANSLATOR.replace(Some(translator));
    let result = action();
    TRANSLATOR.set(previous);
    result
}

/// Returns the text of a message without arguments.
#[must_use]
pub fn translate(key: &'static str) -> &'static str {
    template(key, 1)
}

/// Returns the English text of a key, in the plural form for `count`.
#[must_use]
pub fn english(key: &str, count: u64) -> &str {
    let text = split_at_byte(key, 4).map_or(key, |(_, text)| text);
    split_at_byte(text, 0).map_or(text, |(one, many)| if count == 1 { one } else { many })
}

/// Like [`str::split_once`], for an ASCII separator. A picture formats dozens of short messages in
/// each frame, and the general search spends most of its time on its preparation.
fn split_at_byte(text: &str, separator: u8) -> Option<(&str, &str)> {
    let index = text.bytes().position(|byte| byte == separator)?;
    Some((&text[..index], &text[index + 1..]))
}

/// Returns the text before the first placeholder, the placeholder's name, and the text after it.
fn split_at_placeholder(text: &str) -> Option<(&str, &str, &str)> {
    let (before, rest) = split_at_byte(text, b'{')?;
    let (name, after) = split_at_byte(rest, b'}').unwrap_or((rest, ""));
    Some((before, name, after))
}

/// Returns the index of the first placeholder of `key` that has this name.
fn placeholder_index(mut key: &str, name: &str) -> Option<usize> {
    let mut index = 0;
    loop {
        let (_, other, after) = split_at_placeholder(key)?;
        if other == name {
            return Some(index);
        }
        (key, index) = (after, index + 1);
    }
}

fn template(key: &'static str, count: u64) -> &'static str {
    #[cfg(not(target_arch = "wasm32"))]
    if let Some(translation) = TRANSLATOR.get().and_then(|translator| translator(key, count)) {
        return translation;
    }
    let translation = catalogue().and_then(|catalogue| catalogue.get(key, count));
    translation.unwrap_or_else(|| english(key, count))
}

/// Converts the number that selects a plural form. A negative number selects the plural.
#[doc(hidden)]
pub fn count(number: impl TryInto<u64>) -> u64 {
    number.try_into().unwrap_or(u64::MAX)
}

/// Formats a message. `arguments` has one value for each placeholder of `key`, in order.
#[doc(hidden)]
#[must_use]
pub fn format(key: &'static str, count: u64, arguments: &[&dyn Display]) -> String {
    let mut rest = template(key, count);
    let mut text = String::with_capacity(rest.len() + 16);
    while let Some((before, name, after)) = split_at_placeholder(rest) {
        text.push_str(before);
        if let Some(argument) = placeholder_index(key, name) {
            // Writing to a string cannot fail.
            let _ = write!(text, "{}", arguments[argument]);
        }
        rest = after;
    }
    text + rest
}

#[cfg(test)]
mod tests {
    use super::*;

    const KEY: &str = "{node} waits for one {what}.\0{node} waits for {count} {what}s.";

    fn waits(count: u64) -> String {
        format(KEY, count, &[&"A", &"{node}", &"A", &count, &"{node}"])
    }

    #[test]
    fn an_argument_is_never_formatted_again() {
        assert_eq!([1, 0].map(waits), ["A waits for one {node}.", "A waits for 0 {node}s."]);
    }

    #[test]
    fn a_translation_may_reorder_the_arguments_and_english_is_the_fallback() {
        let translator = |key, count| (key == KEY && count > 1).then_some("{count}: {node}");
        let texts = with_translator(translator, || [waits(2), waits(1)]);
        assert_eq!(texts, ["2: A", "A waits for one {node}."]);
        assert_eq!(waits(2), "A waits for 2 {node}s.");
    }
}
