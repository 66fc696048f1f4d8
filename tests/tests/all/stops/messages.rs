//! Splits a displayed text into its `tr!` templates and their arguments.
//!
//! A translator puts marks around each message and each argument, so a text records its own structure.
//! The marks are variation selectors, which have no width, so a picture keeps its English layout.

use scene::{Item, Scene};
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::str::Chars;

/// A marked message is `OPEN`, the number of its template, `BODY`, its text and `CLOSE`. In that
/// text, each argument is between `ARGUMENT` and `CLOSE`.
const OPEN: char = '\u{fe08}';
const BODY: char = '\u{fe09}';
const ARGUMENT: char = '\u{fe0a}';
const CLOSE: char = '\u{fe0b}';
/// The octal digits of a template's number.
const DIGITS: [char; 8] = [
    '\u{fe00}', '\u{fe01}', '\u{fe02}', '\u{fe03}', '\u{fe04}', '\u{fe05}', '\u{fe06}', '\u{fe07}',
];

/// A template, with the values of its placeholders in order.
#[derive(Debug, PartialEq, Eq)]
pub struct Message {
    pub template: String,
    pub arguments: Vec<String>,
}

thread_local! {
    /// The marked form of each template.
    static MARKED: RefCell<BTreeMap<&'static str, &'static str>> = RefCell::default();
    /// The templates, by their numbers in marks.
    static TEMPLATES: RefCell<BTreeMap<String, &'static str>> = RefCell::default();
}

fn mark(template: &'static str) -> &'static str {
    // A number depends on its thread. All marks have one length, because a caption counts characters.
    let octal = format!("{:05o}", TEMPLATES.with_borrow(BTreeMap::len));
    let number: String = octal.bytes().map(|digit| DIGITS[usize::from(digit - b'0')]).collect();
    let body = template.replace('{', &format!("{ARGUMENT}{{")).replace('}', &format!("}}{CLOSE}"));
    let marked = format!("{OPEN}{number}{BODY}{body}{CLOSE}");
    TEMPLATES.with_borrow_mut(|all| all.insert(number, template));
    marked.leak()
}

/// Calls `action`, and marks the messages that it formats. Only the same thread can read the marks.
pub fn marked<T>(action: impl FnOnce() -> T) -> T {
    let translator = |key, count| {
        let english = i18n::english(key, count);
        Some(MARKED.with_borrow_mut(|known| *known.entry(english).or_insert_with(|| mark(english))))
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
                let number: String = chars.by_ref().take_while(|it| *it != BODY).collect();
                let body = parse(chars);
                parsed.plain += &body.plain;
                let template = TEMPLATES.with_borrow(|all| all.get(&number).copied());
                parsed.messages.extend(messages_of(template.expect("a whole mark"), body));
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
    text.replace(is_invisible, "").replace(['\u{a0}', '\u{202f}', '\n'], " ")
}

/// Returns a text without its marks.
pub fn plain(text: &str) -> String {
    visible(&parse(&mut text.chars()).plain)
}

/// Returns the messages of a marked text.
pub fn split(text: &str) -> Vec<Message> {
    parse(&mut text.chars()).messages
}

/// Returns the marked labels of a picture. The lines of a wrapped message form one label.
pub fn labels(scene: &Scene) -> Vec<String> {
    let is_unfinished = |label: &&mut String| {
        label.matches([OPEN, ARGUMENT]).count() > label.matches(CLOSE).count()
            && !label.ends_with('…')
    };
    let mut labels: Vec<String> = Vec::new();
    for item in &scene.items {
        let Item::Text { text, .. } = item else { continue };
        match labels.last_mut().filter(is_unfinished) {
            Some(label) => label.extend([" ", text]),
            None => labels.push(text.clone()),
        }
    }
    labels
}

#[test]
fn marks_leave_the_layout_alone_and_a_wrapped_label_is_one_message() {
    let draw = || {
        let mut scene = Scene::default();
        let text = i18n::format("{node} waits for a majority", 1, &[&"A"]);
        for (y, height) in [(0.0, 16.0), (40.0, 32.0)] {
            scene.fit_text(scene::Rect::new(0.0, y, 90.0, height), &[&text], scene::TEXT);
        }
        scene
    };
    let (english, scene) = (draw(), marked(draw));
    let found = labels(&scene);
    assert_eq!([english.items.len(), scene.items.len()], [3, 3]);
    assert_eq!(
        found.iter().map(|it| plain(it)).collect::<Vec<_>>(),
        [&labels(&english)[0], "A waits for a majority"]
    );
    let whole =
        Message { template: "{node} waits for a majority".to_owned(), arguments: vec!["A".into()] };
    assert_eq!(split(&found[1]), [whole]);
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
