//! The characters that a reader cannot see or cannot tell apart.

use crate::normalization::map_decomposed;

/// The largest number of characters that a message quotes.
const QUOTED_MAX: usize = 60;

const NON_JOINER: char = '\u{200c}';
const JOINER: char = '\u{200d}';

/// The Cyrillic and Greek letters and the punctuation that look like the characters of [`PLAIN`].
const LOOKALIKES: &str = "АВЕКМНОРСТХЅІЈаеорсухѕіјΑΒΕΖΗΙΚΜΝΟΡΤΥΧο’ʼ‐‑−";
const PLAIN: &str = "ABEKMHOPCTXSIJaeopcyxsijABEZHIKMNOPTYXo''---";

/// Unicode's names for the commonest characters that leave no mark.
const NAMES: [(char, &str); 13] = [
    (' ', "SPACE"),
    ('\t', "TAB"),
    ('\u{a0}', "NO-BREAK SPACE"),
    ('\u{ad}', "SOFT HYPHEN"),
    ('\u{200b}', "ZERO WIDTH SPACE"),
    (NON_JOINER, "ZERO WIDTH NON-JOINER"),
    (JOINER, "ZERO WIDTH JOINER"),
    ('\u{200e}', "LEFT-TO-RIGHT MARK"),
    ('\u{200f}', "RIGHT-TO-LEFT MARK"),
    ('\u{202f}', "NARROW NO-BREAK SPACE"),
    ('\u{2060}', "WORD JOINER"),
    ('\u{3000}', "IDEOGRAPHIC SPACE"),
    ('\u{feff}', "ZERO WIDTH NO-BREAK SPACE"),
];

/// Returns true for Unicode's default ignorable code points, which have no glyph.
pub fn is_invisible(character: char) -> bool {
    matches!(character, '\u{ad}' | '\u{34f}' | '\u{61c}' | '\u{115f}' | '\u{1160}' | '\u{17b4}'
        | '\u{17b5}' | '\u{180b}'..='\u{180f}' | '\u{200b}'..='\u{200f}' | '\u{202a}'..='\u{202e}'
        | '\u{2060}'..='\u{206f}' | '\u{3164}' | '\u{fe00}'..='\u{fe0f}' | '\u{feff}' | '\u{ffa0}'
        | '\u{1bca0}'..='\u{1bca3}' | '\u{1d173}'..='\u{1d17a}' | '\u{e0000}'..='\u{e0fff}')
}

/// Returns true if an invisible character changes the shape of the visible characters around it, as
/// in a joined emoji, a regional flag, or a word in an Arabic or Indic script.
fn changes_shape(before: Option<char>, invisible: char, after: Option<char>) -> bool {
    let is_emoji = |it: char| matches!(it, '\u{2190}'..='\u{2bff}' | '\u{1f000}'..='\u{1faff}');
    let joins = |it: char| matches!(it, '\u{600}'..='\u{dff}' | '\u{1780}'..='\u{18af}');
    match invisible {
        JOINER if before.is_some_and(is_emoji) => after.is_some_and(is_emoji),
        JOINER | NON_JOINER => before.is_some_and(joins) && after.is_some_and(joins),
        '\u{e0020}'..='\u{e007f}' => before == Some('🏴'),
        _ => false,
    }
}

/// Returns each character of a text between its nearest visible neighbours.
fn with_neighbours(text: &str) -> impl Iterator<Item = (Option<char>, char, Option<char>)> {
    let mut visible = text.chars().filter(|it| !is_invisible(*it)).peekable();
    let mut previous = None;
    text.chars().map(move |character| {
        let before = previous;
        if !is_invisible(character) {
            previous = visible.next();
        }
        (before, character, visible.peek().copied())
    })
}

/// Returns a line without its stray invisible characters, and each of those characters once. Beside
/// an emoji or a letter outside ASCII, such a character may have a purpose, and stays.
pub fn without_strays(line: &str) -> (String, Vec<char>) {
    let is_plain = |neighbour: Option<char>| {
        neighbour.map(narrow).is_none_or(|it| {
            it.is_ascii() || it.is_whitespace() || "“”„‘’‚«»‹›「」『』•–—。、".contains(it)
        })
    };
    let (mut kept, mut strays) = (String::new(), Vec::new());
    for (before, character, after) in with_neighbours(line) {
        if !(is_invisible(character) && is_plain(before) && is_plain(after)) {
            kept.push(character);
        } else if !strays.contains(&character) {
            strays.push(character);
        }
    }
    (kept, strays)
}

/// Returns the ASCII character for a full-width one, and any other character unchanged.
pub fn narrow(character: char) -> char {
    match character {
        '！'..='～' => char::from((u32::from(character) - 0xfee0) as u8),
        _ => character,
    }
}

/// Returns the *skeleton* of a name, which is equal for names that look the same.
pub fn skeleton(name: &str) -> String {
    let shown = with_neighbours(name)
        .filter(|&(before, it, after)| !is_invisible(it) || changes_shape(before, it, after));
    let plain = |character| {
        let mut pairs = LOOKALIKES.chars().zip(PLAIN.chars());
        pairs.find(|(it, _)| *it == character).map_or(narrow(character), |(_, plain)| plain)
    };
    let composed = map_decomposed(&shown.map(|(_, it, _)| it).collect::<String>(), plain);
    composed.split_whitespace().collect::<Vec<_>>().join(" ")
}

/// Returns a character by which two names with the same skeleton differ.
pub fn difference(name: &str, other: &str) -> char {
    let common = name.chars().zip(other.chars()).take_while(|(a, b)| a.eq_ignore_ascii_case(b));
    let common = common.count();
    let rests = || name.chars().skip(common).chain(other.chars().skip(common));
    let is_odd = |it: &char| !it.is_ascii() && name.contains(*it) != other.contains(*it);
    let odd = rests().find(is_odd).or_else(|| rests().find(|it| is_invisible(*it)));
    let first = [name, other].into_iter().filter_map(|it| it.chars().nth(common));
    odd.or(first.min_by_key(|it| (it.is_ascii(), !it.is_whitespace()))).unwrap_or(' ')
}

/// Returns a character's code point with its name or its glyph, as in `U+00AD SOFT HYPHEN`.
pub fn described(character: char) -> String {
    let code = code_point(character);
    match NAMES.iter().find(|(it, _)| *it == character) {
        Some((_, name)) => format!("{code} {name}"),
        None if is_invisible(character) || character.is_whitespace() => code,
        None => format!("{code} \"{character}\""),
    }
}

fn code_point(character: char) -> String {
    format!("U+{:04X}", u32::from(character))
}

/// Returns the start of an author's text for a message. Code points replace its hidden characters.
pub fn excerpt(text: &str) -> String {
    let start = text.chars().take(QUOTED_MAX).chain(text.chars().nth(QUOTED_MAX).map(|_| '…'));
    let show = |(before, character, after): (_, char, _)| {
        let is_selector = matches!(character, '\u{fe0e}' | '\u{fe0f}');
        let is_hidden =
            is_invisible(character) && !is_selector && !changes_shape(before, character, after);
        match character {
            '\t' => " ".to_owned(),
            _ if is_hidden || character.is_control() => format!("<{}>", code_point(character)),
            _ => character.to_string(),
        }
    };
    with_neighbours(&start.collect::<String>()).map(show).collect()
}
