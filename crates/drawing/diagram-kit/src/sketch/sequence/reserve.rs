//! Gives every duration in a label the same room, so that the latency does not change the layout.

/// The widest text of a duration.
const WIDEST: &str = "888\u{a0}ms";

/// Returns a text in which each duration is as wide as any duration can be. A duration is a number,
/// a no-break space and a unit.
pub fn with_widest_durations(text: &str) -> String {
    let (mut widest, mut rest) = (String::new(), text);
    while let Some((before, after)) = rest.split_once('\u{a0}') {
        let words = before.trim_end_matches(|it: char| it.is_ascii_digit() || it == '.');
        let unit = ["ms", "µs", "s"].into_iter().find_map(|unit| after.strip_prefix(unit));
        match unit.filter(|_| words.len() < before.len()) {
            Some(tail) => {
                widest.extend([words, WIDEST]);
                rest = tail;
            }
            None => {
                widest.extend([before, "\u{a0}"]);
                rest = after;
            }
        }
    }
    widest + rest
}
