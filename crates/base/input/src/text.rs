//! Normalizes line ends, and prepares users' text for messages.

use std::borrow::Cow;

const BYTE_ORDER_MARK: char = '\u{feff}';

/// The end-of-file mark that `copy` appends on Windows.
const CONTROL_Z: char = '\u{1a}';

/// The maximum length of a quotation, in characters.
const QUOTE_MAX: usize = 60;

/// Turns every line end into `\n`, and removes byte order marks at the start of a line (joined
/// files have several). Text that needs no change is not copied.
pub fn normalize(text: &str) -> Cow<'_, str> {
    let text = text.trim_start_matches(BYTE_ORDER_MARK).trim_end_matches(CONTROL_Z);
    if !text.contains('\r') && !text.contains(BYTE_ORDER_MARK) {
        return Cow::Borrowed(text);
    }
    let mut out = String::with_capacity(text.len());
    for line in text.split_inclusive('\n') {
        // A file that was converted twice ends its lines with `\r\r\n`.
        let body = line.strip_suffix('\n').map(|body| body.trim_end_matches('\r'));
        for (index, part) in body.unwrap_or(line).split('\r').enumerate() {
            if index > 0 {
                out.push('\n');
            }
            out.push_str(part.trim_start_matches(BYTE_ORDER_MARK));
        }
        if body.is_some() {
            out.push('\n');
        }
    }
    Cow::Owned(out)
}

/// Escapes the characters that could break or reorder a line of output. The text is not cut.
pub fn escape(text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    for c in text.chars() {
        // Unicode's line and paragraph separators, and its controls for the direction of text.
        let moves_text = matches!(c, '\u{2028}'..='\u{202e}' | '\u{2066}'..='\u{2069}');
        if c.is_control() || moves_text {
            out.extend(c.escape_default());
        } else {
            out.push(c);
        }
    }
    out
}

/// Prepares a user's text for a message: escapes control characters, and cuts the text after 60
/// characters. The caller adds quotation marks if it wants them.
pub fn quote(text: &str) -> String {
    match text.char_indices().nth(QUOTE_MAX) {
        Some((end, _)) => escape(&text[..end]) + "…",
        None => escape(text),
    }
}

/// Splits a header or a title into lower-case words. A capital starts a word inside a name, so
/// `avg_rtt`, `AvgRTT` and `RTTAvg` each have two words.
pub fn words(label: &str) -> Vec<String> {
    let chars: Vec<char> = label.chars().collect();
    let mut spaced = String::new();
    for (index, &c) in chars.iter().enumerate() {
        let is_lowercase =
            |offset: usize| chars.get(index + offset).is_some_and(|c| c.is_lowercase());
        let follows_capital = index > 0 && chars[index - 1].is_uppercase();
        // After capitals, a new word needs two lower-case letters, so that `RTTs` stays whole.
        let starts_word =
            c.is_uppercase() && (!follows_capital || (is_lowercase(1) && is_lowercase(2)));
        if starts_word {
            spaced.push(' ');
        }
        spaced.push(if c.is_alphanumeric() { c.to_ascii_lowercase() } else { ' ' });
    }
    spaced.split_whitespace().map(str::to_owned).collect()
}
