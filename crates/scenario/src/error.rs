//! The error of an invalid scenario.

use crate::statement::Line;
use i18n::tr;
use serde::Serialize;
use std::fmt;

/// The largest number of characters that a message quotes.
const QUOTED_MAX: usize = 60;

/// A line that is invalid, or that cannot happen in the run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct ScenarioError {
    /// The line number, from 1.
    pub line: usize,
    /// The problem, in whole sentences.
    pub message: String,
    /// The nearest valid form, which can replace the whole line.
    pub suggestion: Option<String>,
}

impl ScenarioError {
    pub(crate) fn new(line: usize, message: impl Into<String>) -> Self {
        Self { line, message: message.into(), suggestion: None }
    }

    pub(crate) fn suggesting(self, line: impl Into<String>) -> Self {
        Self { suggestion: Some(line.into()), ..self }
    }

    /// Returns the message together with the suggestion.
    #[must_use]
    pub fn explanation(&self) -> String {
        match &self.suggestion {
            Some(suggestion) => tr!("{problem} Try: {suggestion}", problem = self.message),
            None => self.message.clone(),
        }
    }
}

impl fmt::Display for ScenarioError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&tr!("line {line}: {problem}", line = self.line, problem = self.explanation()))
    }
}

impl std::error::Error for ScenarioError {}

impl Line {
    pub(crate) fn error(&self, message: impl Into<String>) -> ScenarioError {
        ScenarioError::new(self.number, message)
    }

    /// Returns an error that suggests this line with `right` in place of the word `wrong`.
    pub(crate) fn wrong_word(&self, message: String, wrong: &str, right: &str) -> ScenarioError {
        let places = self.text.rmatch_indices(wrong);
        let mut sides = places.map(|(at, _)| (&self.text[..at], &self.text[at + wrong.len()..]));
        let whole_word = sides.find(|(before, after)| {
            !before.ends_with(char::is_alphanumeric) && !after.starts_with(char::is_alphanumeric)
        });
        let suggestion = whole_word.map(|(before, after)| [before, right, after].concat());
        ScenarioError { suggestion, ..self.error(message) }
    }
}

/// Returns the start of an author's text, without control characters, for use in a message.
pub fn excerpt(text: &str) -> String {
    let start = text.chars().take(QUOTED_MAX).map(|it| if it.is_control() { ' ' } else { it });
    start.chain(text.chars().nth(QUOTED_MAX).map(|_| '…')).collect()
}

/// Returns the number of typing mistakes between two words, in any letter case.
pub fn distance(word: &str, other: &str) -> usize {
    strsim::osa_distance(&excerpt(word).to_lowercase(), &other.to_lowercase())
}

/// Returns the candidate that is most like `word`, or `word` itself if there is no candidate.
pub fn nearest<'a>(word: &'a str, candidates: impl IntoIterator<Item = &'a str>) -> &'a str {
    candidates.into_iter().min_by_key(|it| distance(word, it)).unwrap_or(word)
}
