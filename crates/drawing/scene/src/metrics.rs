//! Text measurement from built-in tables, with the same results in native code and in the page.
//!
//! A browser would measure text differently on each machine, and a run's picture would then depend
//! on the machine.
//!
//! A character's *advance* is its width in a line of text, in thousandths of the font's size.

use crate::id_marks::MARKS;
use crate::item::{Anchor, Font, Point, Rect};
use std::cell::Cell;

thread_local! {
    /// The factor by which every text counts as wider than it is.
    static WIDENING: Cell<f32> = const { Cell::new(1.0) };
}

/// Calls `check` with every text measured `factor` times as wide, as a translation might be. Tests
/// draw and check a picture inside `check`.
pub fn with_wider_text<T>(factor: f32, check: impl FnOnce() -> T) -> T {
    let before = WIDENING.replace(factor);
    let result = check();
    WIDENING.set(before);
    result
}

/// Returns the width of `text` in pixels, ignoring kerning.
#[must_use]
pub fn text_width(text: &str, font: Font) -> f32 {
    pixels(total_advance(text, font.bold), font)
}

/// Converts an advance to pixels.
fn pixels(advance: u32, font: Font) -> f32 {
    advance as f32 * font.size / 1000.0 * WIDENING.get()
}

/// Returns the sum of the advances of all characters.
fn total_advance(text: &str, bold: bool) -> u32 {
    // Most texts are printable ASCII, which needs no decoding.
    let ascii = if bold { &BOLD } else { &REGULAR };
    let (mut total, mut length) = (0, 0);
    for byte in text.as_bytes() {
        let Some(&advance) = ascii.get(usize::from(byte.wrapping_sub(b' '))) else { break };
        (total, length) = (total + u32::from(advance), length + 1);
    }
    total + text[length..].chars().map(|c| u32::from(advance(c, bold))).sum::<u32>()
}

/// Returns `text`, truncated with an ellipsis if it is wider than `max` pixels. The result is empty
/// if one character and the ellipsis do not fit.
#[must_use]
pub fn ellipsize(text: &str, font: Font, max: f32) -> String {
    if text_width(text, font) <= max {
        return text.to_owned();
    }
    let room = max - text_width("…", font);
    let mut width = 0.0;
    let mut kept_bytes = 0;
    for (index, c) in text.char_indices() {
        width += pixels(advance(c, font.bold).into(), font);
        if width > room {
            break;
        }
        kept_bytes = index + c.len_utf8();
    }
    // The mark at the start of an id must not outlast the id.
    let is_blank = |c: char| c.is_whitespace() || MARKS[..2].contains(&c);
    let kept = text.get(..kept_bytes).unwrap_or_default().trim_end_matches(is_blank);
    if kept.is_empty() { String::new() } else { [kept, "…"].concat() }
}

/// Returns true if the tables have every character of `text`, so that its width is no estimate.
#[must_use]
pub fn is_measured(text: &str) -> bool {
    text.chars().all(|c| measured_advance(c, false).is_some())
}

/// Returns the advance of `c` from the tables, or else an estimate for its script.
fn advance(c: char, bold: bool) -> u16 {
    measured_advance(c, bold).unwrap_or(match c {
        // Other Latin letters, and the alphabets from Greek to Arabic.
        '\u{180}'..='\u{7ff}' | '\u{1e00}'..='\u{1fff}' => {
            if bold {
                700
            } else {
                650
            }
        }
        // Thai vowels and tone marks above and below a letter.
        '\u{e31}' | '\u{e34}'..='\u{e3a}' | '\u{e47}'..='\u{e4e}' => 0,
        // Emoji.
        '\u{1f000}'..='\u{1faff}' => 1250,
        _ => 1000,
    })
}

fn measured_advance(c: char, bold: bool) -> Option<u16> {
    let ascii = if bold { &BOLD } else { &REGULAR };
    // A character before the start of a table wraps around to an index beyond its end.
    let index = (c as usize).wrapping_sub(' ' as usize);
    if let Some(&advance) = ascii.get(index) {
        return Some(advance);
    }
    if let Ok(index) = OTHERS.binary_search_by_key(&c, |&(character, ..)| character) {
        let (_, regular_advance, bold_advance) = OTHERS[index];
        return Some(if bold { bold_advance } else { regular_advance });
    }
    match c {
        // Combining accents, invisible format characters and variation selectors.
        '\u{300}'..='\u{36f}'
        | '\u{200b}'..='\u{200f}'
        | '\u{2060}'..='\u{2064}'
        | '\u{fe00}'..='\u{fe0f}' => Some(0),
        _ => {
            let similar = LATIN.get((c as usize).wrapping_sub('¡' as usize))?;
            Some(ascii[usize::from(similar - b' ')])
        }
    }
}

/// For each character from `¡` to `ſ`, the ASCII character whose advances are closest to its own.
const LATIN: &[u8; 223] = b"\
    (aaaa|a(C*a+(Ca*a(((+aI((*aMMMFAAAAAA@CEEEEIIIICNOOOOO+GUUUUYEFaaaaaa%ceeeeIIIILnoooooaFuuuuyLy\
    AaAaAaCcCcCcCcDACLEeEeEeEeEeGgGgGgGgHhCLIIIIIIIiIIw^JjKkJLlLlLrLrLiNnNnNnACLOoOoOo@WRrRrRrSsSsSs\
    SsTtTrFfUuUuUuUuUuUuWwYyYZzZzZzi";

/// The advances from space to tilde in Liberation Sans 2, which match those of Arial.
#[rustfmt::skip]
const REGULAR: [u16; 95] = [
    278, 278, 355, 556, 556, 889, 667, 191, 333, 333, 389, 584, 278, 333, 278, 278,
    556, 556, 556, 556, 556, 556, 556, 556, 556, 556, 278, 278, 584, 584, 584, 556,
    1015, 667, 667, 722, 722, 667, 611, 778, 722, 278, 500, 667, 556, 833, 722, 778,
    667, 778, 722, 667, 611, 722, 667, 944, 667, 667, 611, 278, 278, 278, 469, 556,
    333, 556, 556, 500, 556, 556, 278, 556, 556, 222, 222, 500, 222, 833, 556, 556,
    556, 556, 333, 500, 278, 556, 500, 722, 500, 500, 500, 334, 260, 334, 584,
];

/// The advances from space to tilde in Liberation Sans Bold.
#[rustfmt::skip]
const BOLD: [u16; 95] = [
    278, 333, 474, 556, 556, 889, 722, 238, 333, 333, 389, 584, 278, 333, 278, 278,
    556, 556, 556, 556, 556, 556, 556, 556, 556, 556, 333, 333, 584, 584, 584, 611,
    975, 722, 722, 722, 722, 667, 611, 778, 722, 278, 556, 722, 611, 833, 722, 778,
    667, 778, 722, 667, 611, 722, 667, 944, 667, 667, 611, 333, 278, 333, 584, 556,
    333, 556, 611, 556, 611, 556, 333, 611, 611, 278, 278, 556, 278, 889, 611, 611,
    611, 611, 389, 556, 333, 611, 556, 778, 556, 556, 500, 389, 280, 389, 584,
];

/// The regular and bold advances of other characters that figures use, sorted by character.
/// Characters that Liberation Sans lacks have the advances of DejaVu Sans.
#[rustfmt::skip]
const OTHERS: [(char, u16, u16); 34] = [
    ('\u{a0}', 278, 278),
    ('°', 400, 400),
    ('±', 549, 549),
    ('µ', 576, 576),
    ('·', 278, 278),
    ('×', 584, 584),
    ('Δ', 668, 719),
    ('\u{2009}', 200, 200),
    ('–', 556, 556),
    ('—', 1000, 1000),
    ('‘', 222, 278),
    ('’', 222, 278),
    ('“', 333, 500),
    ('”', 333, 500),
    ('…', 1000, 1000),
    ('\u{202f}', 200, 200),
    ('€', 556, 556),
    ('←', 1000, 1000),
    ('↑', 500, 500),
    ('→', 1000, 1000),
    ('↓', 500, 500),
    ('↔', 1000, 1000),
    ('−', 584, 584),
    ('∞', 713, 713),
    ('≈', 549, 549),
    ('≠', 549, 549),
    ('≤', 549, 549),
    ('≥', 549, 549),
    ('⊥', 871, 914),
    ('◇', 769, 769),
    ('✓', 838, 838),
    ('✗', 838, 838),
    ('⟨', 390, 457),
    ('⟩', 390, 457),
];

/// The invisible character at which a line may break in a script without spaces, such as Chinese.
/// A translation gets these when its catalogue is compiled. A space directly after one is not shown.
pub const LINE_BREAK: char = '\u{200b}';

/// Removes each [`LINE_BREAK`], for a text that is already wrapped or that a browser wraps.
#[must_use]
pub fn without_line_breaks(text: &str) -> String {
    let mut plain = String::with_capacity(text.len());
    for (index, part) in text.split(LINE_BREAK).enumerate() {
        plain.push_str(part.strip_prefix(' ').filter(|_| index > 0).unwrap_or(part));
    }
    plain
}

/// Returns true for white space other than the no-break spaces.
#[must_use]
pub fn is_breaking_space(c: char) -> bool {
    c.is_whitespace() && !matches!(c, '\u{a0}' | '\u{2007}' | '\u{202f}')
}

/// Adds a [`LINE_BREAK`] wherever Unicode's rules (UAX #14) let a line break beside an East Asian
/// character. A page does not contain this function, whose tables are large.
#[must_use]
pub fn mark_line_breaks(text: &str) -> String {
    let (mut marked, mut start) = (String::with_capacity(2 * text.len()), 0);
    for (end, _) in unicode_linebreak::linebreaks(text) {
        marked.push_str(&text[start..end]);
        if let Some((before, after)) =
            text[..end].chars().next_back().zip(text[end..].chars().next())
            && before.max(after) >= '\u{2e80}'
            && !(before.is_whitespace() || before == LINE_BREAK)
        {
            marked.push(LINE_BREAK);
        }
        start = end;
    }
    marked
}

/// Breaks `text` between words, and at each [`LINE_BREAK`], into lines of at most `max` pixels. A
/// word that is wider than `max` gets its own line.
#[must_use]
pub fn wrap(text: &str, font: Font, max: f32) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    let (mut follows_mark, mut line_advance) = (false, 0);
    for mut word in text.split(is_breaking_space) {
        let mut gap = if follows_mark { "" } else { " " };
        follows_mark = word.ends_with(LINE_BREAK);
        while !word.is_empty() {
            let (part, rest) = word.split_once(LINE_BREAK).unwrap_or((word, ""));
            let part_advance = total_advance(part, font.bold);
            line_advance += total_advance(gap, font.bold) + part_advance;
            if let Some(last) = lines.last_mut().filter(|_| pixels(line_advance, font) <= max) {
                last.push_str(gap);
                last.push_str(part);
            } else {
                lines.push(part.to_owned());
                line_advance = part_advance;
            }
            (word, gap) = (rest, "");
        }
    }
    lines
}

/// Returns the bounding box of a text, from the baseline to the height of capitals. It excludes
/// descenders.
#[must_use]
pub fn text_box(at: Point, text: &str, font: Font, anchor: Anchor) -> Rect {
    let width = text_width(text, font);
    let x = match anchor {
        Anchor::Start => at.x,
        Anchor::Middle => at.x - width / 2.0,
        Anchor::End => at.x - width,
    };
    let height = 2.0 * font.baseline_offset();
    Rect::new(x, at.y - height, width, height)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::id_marks::unmark;
    use proptest::prelude::*;

    const REGULAR_10: Font = Font { size: 10.0, bold: false };
    const BOLD_10: Font = Font { size: 10.0, bold: true };

    #[test]
    fn widths_are_those_of_arial() {
        let thousandths = |text, font| (text_width(text, font) * 100.0).round() as u32;
        assert_eq!(
            thousandths("Bivalent", REGULAR_10),
            667 + 222 + 500 + 556 + 222 + 556 + 556 + 278
        );
        assert_eq!(thousandths("x=7", BOLD_10), 556 + 584 + 556);
        assert_eq!(thousandths("⟨B9 C2⟩", REGULAR_10), 390 + 667 + 556 + 278 + 722 + 556 + 390);
        assert_eq!(thousandths("p1 ← p2", REGULAR_10), 2 * (556 + 556 + 278) + 1000);
        assert_eq!(thousandths("", REGULAR_10), 0);
        assert_eq!(thousandths("雪", BOLD_10), 1000, "an unknown character counts as a full em");
    }

    #[test]
    fn other_characters_are_in_order() {
        assert!(OTHERS.is_sorted_by_key(|other| other.0));
        assert!(OTHERS.iter().all(|other| !other.0.is_ascii()));
    }

    #[test]
    fn a_long_text_ends_in_an_ellipsis() {
        assert_eq!(ellipsize("linearizable", REGULAR_10, 60.0), "linearizable");
        assert_eq!(ellipsize("linearizable", REGULAR_10, 40.0), "lineari…");
        assert_eq!(
            ellipsize("no order fits", REGULAR_10, 25.0),
            "no…",
            "no space before the ellipsis"
        );
        assert_eq!(ellipsize("linearizable", REGULAR_10, 8.0), "");
    }

    #[test]
    fn a_mark_changes_neither_the_lines_nor_the_ellipsis() {
        let (marked, plain) = ("\u{2062}W follows \u{2062}W now", "W follows W now");
        let unmarked = |mut text: String| {
            unmark(&mut text);
            text
        };
        for max in (0..90_u8).map(f32::from) {
            assert_eq!(unmarked(ellipsize(marked, BOLD_10, max)), ellipsize(plain, BOLD_10, max));
            let lines = wrap(marked, BOLD_10, max).into_iter().map(unmarked);
            assert_eq!(lines.collect::<Vec<_>>(), wrap(plain, BOLD_10, max));
        }
    }

    proptest! {
        #[test]
        fn a_text_is_as_wide_as_its_characters(text in "[\0-\u{ff}→雪]{0,12}", bold: bool) {
            let sum: u32 = text.chars().map(|c| u32::from(advance(c, bold))).sum();
            prop_assert_eq!(total_advance(&text, bold), sum);
        }

        #[test]
        fn ellipsized_text_fits(text in "[ -~→×]{0,40}", max in 0.0_f32..300.0, bold: bool) {
            let font = Font { size: 12.0, bold };
            let short = ellipsize(&text, font, max);
            prop_assert!(text_width(&short, font) <= max.max(text_width(&text, font).min(max)) + 0.001);
            prop_assert!(short == text || short.is_empty() || text.starts_with(short.trim_end_matches('…')));
        }
    }

    #[test]
    fn a_script_without_spaces_breaks_at_its_marks() {
        let text = "副\u{200b}本 A 已\u{200b}崩\u{200b}溃。";
        assert_eq!([mark_line_breaks("副本 A 已崩溃。"), mark_line_breaks(text)], [text; 2]);
        assert_eq!(wrap(text, REGULAR_10, 55.0), ["副本 A 已崩", "溃。"]);
        assert_eq!(wrap(text, REGULAR_10, 1.0), ["副", "本", "A", "已", "崩", "溃。"]);
    }

    #[test]
    fn lines_break_between_words_and_a_long_word_gets_its_own_line() {
        let font = Font { size: 12.0, bold: false };
        let text = "in an asynchronous system no deterministic protocol decides";
        let lines = wrap(text, font, 110.0);
        assert_eq!(lines.join(" "), text);
        assert!(lines.len() > 2 && lines.iter().all(|line| text_width(line, font) <= 110.0));
        assert_eq!(wrap("a bc", font, 1.0), ["a", "bc"]);
        assert!(wrap("  ", font, 110.0).is_empty());
    }

    #[test]
    fn no_line_breaks_at_a_no_break_space() {
        let words = ["garder", "«\u{a0}seul\u{a0}»", "12\u{202f}345", "1\u{2007}2"];
        assert_eq!(wrap(&words.join(" "), REGULAR_10, 1.0), words);
    }

    #[test]
    fn a_mark_absorbs_the_space_between_two_sentences() {
        let text = "好。\u{200b} A 崩\u{200b}溃。\u{200b}";
        assert_eq!(without_line_breaks(text), "好。A 崩溃。");
        assert_eq!(wrap(text, REGULAR_10, 500.0), ["好。A 崩溃。"]);
    }

    #[test]
    fn a_thai_mark_has_no_width() {
        assert_eq!("ที่".chars().map(|c| advance(c, false)).collect::<Vec<_>>(), [1000, 0, 0]);
    }
}
