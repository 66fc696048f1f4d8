//! The error of an invalid scenario.

use crate::statement::Line;
use crate::warning::ScenarioWarning;
use i18n::tr;
use serde::Serialize;
use std::fmt;

/// The largest number of characters of a word that are compared with another word.
const COMPARED_MAX: usize = 60;

/// A line that is invalid, or that cannot happen in the run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct ScenarioError {
    /// The line number, from 1.
    pub line: usize,
    /// The problem, in whole sentences.
    pub message: String,
    /// A correction with the same meaning, which can replace the whole line.
    pub suggestion: Option<String>,
    /// The likely mistakes, which may explain the error.
    pub warnings: Vec<ScenarioWarning>,
    /// The problem as a sentence for a reader, who does not see the text. Its ids are marked.
    #[serde(skip)]
    pub(crate) obstacle: Option<String>,
}

impl ScenarioError {
    pub(crate) fn new(line: usize, message: impl Into<String>) -> Self {
        Self {
            line,
            message: message.into(),
            suggestion: None,
            warnings: Vec::new(),
            obstacle: None,
        }
    }

    pub(crate) fn for_readers(self, obstacle: impl Into<String>) -> Self {
        Self { obstacle: Some(obstacle.into()), ..self }
    }

    /// Marks an error that a reader can cause only by removing servers.
    pub(crate) fn for_more_servers(self) -> Self {
        self.for_readers(tr!("The next step needs more servers."))
    }

    pub(crate) fn suggesting(self, line: impl Into<String>) -> Self {
        Self { suggestion: Some(line.into()), ..self }
    }

    /// Adds the line's comment to the suggestion, which would otherwise delete it.
    pub(crate) fn with_comment(mut self, comment: &str) -> Self {
        if let Some(suggestion) = self.suggestion.as_mut().filter(|_| !comment.is_empty()) {
            suggestion.extend([" # ", comment]);
        }
        self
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
    pub(crate) fn wrong_word(
        &self,
        message: String,
        wrong: &str,
        right: Option<&str>,
    ) -> ScenarioError {
        let Some(right) = right else { return self.error(message) };
        let places = self.text.rmatch_indices(wrong);
        let mut sides = places.map(|(at, _)| (&self.text[..at], &self.text[at + wrong.len()..]));
        let whole_word = sides.find(|(before, after)| {
            !before.ends_with(char::is_alphanumeric) && !after.starts_with(char::is_alphanumeric)
        });
        let suggestion = whole_word.map(|(before, after)| [before, right, after].concat());
        ScenarioError { suggestion, ..self.error(message) }
    }
}

/// Returns the number of typing mistakes between two words, in any letter case.
pub fn distance(word: &str, other: &str) -> usize {
    strsim::osa_distance(
        &word.chars().take(COMPARED_MAX).collect::<String>().to_lowercase(),
        &other.to_lowercase(),
    )
}

/// Returns true if a word is most likely a mistyped `other`, and not a word with its own meaning.
/// Such a word would have another initial or other digits, as `unpauses` and `node4` do.
pub fn is_misspelling(word: &str, other: &str) -> bool {
    let signature = |text: &str| {
        let initial = text.chars().take(1).flat_map(char::to_lowercase);
        initial.chain(text.chars().filter(|it| it.is_numeric())).collect::<String>()
    };
    let mistakes_max = match word.chars().count().min(other.chars().count()) {
        0..3 => 0,
        3..8 => 1,
        _ => 2,
    };
    signature(word) == signature(other) && distance(word, other) <= mistakes_max
}

/// Returns the candidate of which `word` is a misspelling, unless there are several.
pub fn intended<'a>(word: &str, candidates: impl IntoIterator<Item = &'a str>) -> Option<&'a str> {
    let mut near = candidates.into_iter().filter(|it| is_misspelling(word, it));
    near.next().filter(|_| near.next().is_none())
}
