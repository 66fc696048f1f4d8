//! The numbers of a book's figures.
//!
//! A figure inside a fold (`<details>`) repeats the number before it, with a letter, as in "26a".
//! A reader who opens no fold therefore sees no gap in the numbers.

use crate::markdown::html_tags;
use html5ever::tokenizer::TagKind;
use pulldown_cmark::Parser;
use std::cell::Cell;
use std::ops::Range;

/// The count of a book's numbered figures so far.
#[derive(Default)]
pub struct FigureCount {
    /// The figures outside all folds.
    unfolded: Cell<usize>,
    /// The figures in folds since the last of those.
    folded: Cell<u8>,
}

impl FigureCount {
    /// Counts a figure, and returns its number.
    pub fn next(&self, is_folded: bool) -> String {
        if !is_folded {
            self.unfolded.update(|count| count + 1);
            self.folded.set(0);
            return self.unfolded.get().to_string();
        }
        let index = self.folded.replace(self.folded.get().saturating_add(1));
        // "z" is followed by "aa" and "bb".
        let letters = char::from(b'a' + index % 26).to_string().repeat(usize::from(index / 26) + 1);
        format!("{}{letters}", self.unfolded.get())
    }
}

/// Returns the byte range of each fold of a chapter. A fold that is never closed has no end.
pub fn folds(parser: Parser<'_>) -> Vec<Range<usize>> {
    let (mut starts, mut folds) = (Vec::new(), Vec::new());
    for (range, tag) in html_tags(parser).into_iter().filter(|(_, tag)| &*tag.name == "details") {
        match tag.kind {
            TagKind::StartTag => starts.push(range.start),
            TagKind::EndTag => folds.extend(starts.pop().map(|start| start..range.end)),
        }
    }
    folds.extend(starts.into_iter().map(|start| start..usize::MAX));
    folds
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn letters_repeat_after_the_end_of_the_alphabet() {
        let count = FigureCount::default();
        count.next(false);
        let numbers: Vec<_> = (0..28).map(|_| count.next(true)).collect();
        assert_eq!(numbers[25..], ["1z", "1aa", "1bb"]);
    }
}
