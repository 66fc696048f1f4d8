//! Splits a displayed text into its `tr!` templates and their arguments.
//!
//! A translator puts marks around each message and each argument, so a text records its own structure.

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::str::Chars;

/// A marked message is `OPEN`, its template, `BODY`, its text and `CLOSE`. In that text, each
/// argument is between `ARGUMENT` and `CLOSE`.
const OPEN: char = '\u{f0000}';
const BODY: char = '\u{f0001}';
const ARGUMENT: char = '\u{f0002}';
const CLOSE: char = '\u{f0003}';

/// A template, with the values of its placeholders in order.
#[derive(Debug, PartialEq, Eq)]
pub struct Message {
    pub template: String,
    pub arguments: Vec<String>,
}

thread_local! {
    /// The marked form of each template.
    static MARKED: RefCell<BTreeMap<&'static str, &'static str>> = RefCell::default();
}

/// Calls `action`, and marks the messages that it formats.
pub fn marked<T>(action: impl FnOnce() -> T) -> T {
    let translator = |key, count| {
        let english = i18n::english(key, count);
        let mark = || {
            // The template's own braces must not be read as placeholders.
            let template = english.replace('{', "\u{f0004}");
            let body = english.replace('{', &format!("{ARGUMENT}{{"));
            let body = body.replace('}', &format!("}}{CLOSE}"));
            &*format!("{OPEN}{template}{BODY}{body}{CLOSE}").leak()
        };
        Some(MARKED.with_borrow_mut(|known| *known.entry(english).or_insert_with(mark)))
    };
    i18n::with_translator(translator, action)
}

/// A marked text or a part of it.
#[derive(Default)]
struct Parsed {
    /// The text without marks.
    plain: String,
    /// The messages that contain words, without those that are arguments of such a message.
    messages: Vec<Message>,
    arguments: Vec<Parsed>,
}

/// Reads up to the next unmatched `CLOSE`.
fn parse(chars: &mut Chars<'_>) -> Parsed {
    let mut parsed = Parsed::default();
    while let Some(next) = chars.next().filter(|it| *it != CLOSE) {
        match next {
            OPEN => {
                let template: String = chars.by_ref().take_while(|it| *it != BODY).collect();
                let body = parse(chars);
                parsed.plain += &body.plain;
                parsed.messages.extend(messages_of(&template.replace('\u{f0004}', "{"), body));
            }
            ARGUMENT => {
                let argument = parse(chars);
                parsed.plain += &argument.plain;
                parsed.arguments.push(argument);
            }
            _ => parsed.plain.push(next),
        }
    }
    parsed
}

/// Returns a message, followed by the sentences among its arguments. A template without words, such
/// as `{first} {second}`, only joins its arguments.
fn messages_of(template: &str, body: Parsed) -> Vec<Message> {
    let has_words =
        template.split(['{', '}']).step_by(2).any(|it| it.contains(char::is_alphabetic));
    let (mut arguments, mut inner) = (Vec::new(), Vec::new());
    for argument in body.arguments {
        if !argument.messages.is_empty() && (!has_words || argument.plain.ends_with('.')) {
            inner.extend(argument.messages);
            arguments.push("…".to_owned());
        } else {
            arguments.push(visible(&argument.plain));
        }
    }
    let only_joins = !has_words && arguments.iter().all(|it| it == "…");
    let own = (!only_joins).then(|| Message { template: visible(template), arguments });
    own.into_iter().chain(inner).collect()
}

/// Returns a text with ordinary spaces, and without the invisible marks of ids.
fn visible(text: &str) -> String {
    let is_invisible = |it| matches!(it, '\u{200b}'..='\u{200f}' | '\u{2060}'..='\u{2064}');
    text.replace(is_invisible, "").replace(['\u{a0}', '\u{202f}'], " ")
}

/// Returns a text without its marks.
pub fn plain(text: &str) -> String {
    visible(&parse(&mut text.chars()).plain)
}

/// Returns the messages of a marked text. A text without any, such as a number, is one argument.
pub fn split(text: &str) -> Vec<Message> {
    let Parsed { plain, messages, .. } = parse(&mut text.chars());
    if messages.is_empty() {
        return vec![Message { template: "{}".to_owned(), arguments: vec![visible(&plain)] }];
    }
    messages
}

#[test]
fn a_text_is_split_into_its_sentences_and_their_arguments() {
    let format = |key, arguments: &[&dyn std::fmt::Display]| i18n::format(key, 1, arguments);
    let text = marked(|| {
        let first = format("{node} waits {time}.", &[&"A", &format("{number} ms", &[&5])]);
        format("{first} {second}", &[&first, &i18n::translate("B leads.")])
    });
    assert_eq!(plain(&text), "A waits 5 ms. B leads.");
    let found: Vec<_> = split(&text).into_iter().map(|it| (it.template, it.arguments)).collect();
    assert_eq!(
        format!("{found:?}"),
        r#"[("{node} waits {time}.", ["A", "5 ms"]), ("B leads.", [])]"#
    );
}
