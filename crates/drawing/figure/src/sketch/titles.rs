//! The titles of a pair's two runs, as an author writes them.

use i18n::tr;
use params::Warning;

/// Splits the titles of a pair at the first `|`. `\|` is a bar within a title, and a missing title
/// is empty. Further bars stay in the second title, and give a warning.
#[must_use]
pub fn split_titles(text: &str) -> ([String; 2], Option<Warning>) {
    let bars = text.match_indices('|').map(|(offset, _)| offset);
    let mut separators = bars.filter(|offset| !text[..*offset].ends_with('\\'));
    let titles = separators.next().map_or([text, ""], |at| [&text[..at], &text[at + 1..]]);
    let warning = separators.next().map(|_| {
        Warning::remark(
            "titles",
            tr!(
                "The titles have more than two parts. Write {escape} for a bar within a title.",
                escape = r"\|"
            ),
        )
    });
    (titles.map(|title| title.trim().replace(r"\|", "|")), warning)
}
