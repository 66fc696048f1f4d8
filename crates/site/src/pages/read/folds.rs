//! Separates the chapter's main path from its folds, and estimates the reading time of each.
//!
//! A *fold* is an optional passage in a `<details>`. The *main path* is everything else, with the
//! titles of the folds.

use crate::markdown;

/// The text with which a fold starts, in the source and in its HTML.
pub(super) const START: &str = "<details>\n<summary>";

const WORDS_PER_MINUTE: usize = 150;

/// The time to watch a figure whose paragraph has explained it.
const SKETCH_SECONDS: usize = 30;
/// The time to study a figure with a caption, or a step of a proof.
const STUDY_SECONDS: usize = 90;
/// The time to solve a puzzle or an exercise.
const PUZZLE_SECONDS: usize = 180;

/// The source of a fold.
pub(super) struct Source<'a> {
    pub(super) title: &'a str,
    pub(super) body: &'a str,
    /// The main path from the end of this fold to the next fold.
    after: &'a str,
}

/// Returns the folds of a section.
pub(super) fn of(section: &str) -> impl Iterator<Item = Source<'_>> {
    section.split(START).skip(1).map(|rest| {
        let (title, rest) = rest.split_once("</summary>").unwrap_or_default();
        let (body, after) = rest.split_once("</details>").unwrap_or((rest, ""));
        Source { title, body, after }
    })
}

/// Returns the main path of a section, without the references, which nobody reads through.
pub(super) fn main_path(section: &str) -> String {
    let mut path = section.split(START).next().unwrap_or_default().to_owned();
    path.extend(of(section).flat_map(|fold| [fold.title, fold.after]));
    path.truncate(path.find("\n## References\n").unwrap_or(path.len()));
    path
}

/// Returns the reading time of an English text and its figures, to the nearest minute.
pub(super) fn minutes(source: &str) -> usize {
    let prose = markdown::prose(source);
    let words = prose.split_whitespace().filter(|word| word.contains(char::is_alphanumeric));
    let blocks = source.split("```").filter_map(|piece| piece.strip_prefix("bivalent\n"));
    let figures: usize = blocks.map(figure_seconds).sum();
    (words.count() * 60 / WORDS_PER_MINUTE + figures + 30) / 60
}

/// Returns the time that a reader spends on the figure of a block.
fn figure_seconds(block: &str) -> usize {
    let has = |text: &str| block.contains(text);
    if has("\ngoal = ") || (has("paint=") && has("\ninstruction = ")) {
        PUZZLE_SECONDS
    } else if has("\ncaption = ") || has("\nlegend = ") || has("\nview = \"why\"") {
        STUDY_SECONDS
    } else {
        SKETCH_SECONDS
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_section_takes_the_time_of_its_main_path() {
        let three_minutes = "[word](a \"b c\") ".repeat(300) + "\n\n";
        let three_minutes = three_minutes + &"```bivalent\ncap\nA crashes\n```\n\n".repeat(2);
        let fold = format!("{START}More</summary>\n\n{}</details>\n\n", three_minutes.repeat(4));
        let section = format!("{three_minutes}{fold}{three_minutes}## References\n{three_minutes}");
        assert_eq!(minutes(&main_path(&section)), 6);
        let folds: Vec<_> = of(&section).map(|fold| (fold.title, minutes(fold.body))).collect();
        assert_eq!(folds, [("More", 12)]);
    }

    #[test]
    fn a_puzzle_takes_longer_than_a_figure_to_study_and_that_longer_than_a_sketch() {
        for (block, minutes_for_four) in [
            ("cap\nbare", 2),
            ("cap\ncaption = \"A read\"", 6),
            ("bivalence?proof=column&paint=0\nbare\nview = \"why\"", 6),
            ("bivalence?proof=column&paint=0\ninstruction = \"Paint a row.\"", 12),
            ("cap\ncaption = \"A read\"\ngoal = \"available\"", 12),
        ] {
            let figures = format!("```bivalent\n{block}\n```\n\n").repeat(4);
            assert_eq!(minutes(&figures), minutes_for_four, "{block}");
        }
    }
}
