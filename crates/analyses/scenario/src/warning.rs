//! A scenario's warnings, and the words for characters that a reader and the compiler could understand differently.

use crate::characters::{described, difference, excerpt};
use i18n::tr;
use serde::Serialize;

/// A likely mistake that does not prevent a link.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct ScenarioWarning {
    /// The line number, from 1.
    pub line: usize,
    /// The problem, in whole sentences.
    pub message: String,
}

impl ScenarioWarning {
    pub(crate) fn new(line: usize, message: String) -> Self {
        Self { line, message }
    }
}

/// One of the two ways to read a text.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Reading {
    /// The text means what a reader sees.
    Apparent,
    /// Every code point counts, and the first line is an address. Release 0.6.0 read texts so.
    Literal,
}

/// A place that has two readings.
#[derive(Clone, PartialEq, Eq)]
pub enum Ambiguity {
    /// An invisible character without a purpose.
    Invisible(char),
    /// A name that looks like another name.
    Lookalike { name: String, other: String },
    /// A `#` or a `+` in a name of the first line.
    Reserved(char),
    /// A character of the first line in place of a separator of links.
    Separator { typed: char, meant: char },
    /// The text after a `#` in the first line, which is neither a fragment nor a comment.
    Ignored(String),
}

/// The ambiguities of a text, each with the number of its line.
pub type Ambiguities = Vec<(usize, Ambiguity)>;

/// Returns one warning for each ambiguity, in the order of the lines.
pub fn warnings(mut ambiguities: Ambiguities, reading: Reading) -> Vec<ScenarioWarning> {
    machine::sort_by_key(&mut ambiguities, |(line, _)| *line);
    let warning = |(line, ambiguity): &(usize, Ambiguity)| {
        let message = match reading {
            Reading::Apparent => ambiguity.apparent_reading(),
            Reading::Literal => tr!(
                "{problem} The whole scenario is read literally, because it would otherwise fail.",
                problem = ambiguity.literal_reading()
            ),
        };
        ScenarioWarning::new(*line, message)
    };
    ambiguities.iter().map(warning).collect()
}

impl Ambiguity {
    fn apparent_reading(&self) -> String {
        match self {
            Self::Invisible(invisible) => tr!(
                "The invisible character {character} has no meaning. Remove it.",
                character = described(*invisible)
            ),
            Self::Lookalike { name, other } => tr!(
                "\"{name}\" is read as \"{other}\", although they differ in the character \
                 {character}. Use one spelling.",
                name = excerpt(name),
                other = excerpt(other),
                character = described(difference(name, other))
            ),
            Self::Reserved(character) => tr!(
                "The character {character} is read as part of a name. Write {escape} instead, \
                 because a link gives {character} another meaning.",
                escape = format!("%{:02X}", u32::from(*character))
            ),
            Self::Separator { typed, meant } => tr!(
                "The character {character} is read as \"{meant}\". Replace it.",
                character = described(*typed)
            ),
            Self::Ignored(text) => tr!(
                "\"{text}\" is not read, because the character # ends a link's settings.",
                text = excerpt(text)
            ),
        }
    }

    fn literal_reading(&self) -> String {
        match self {
            Self::Invisible(invisible) => tr!(
                "The invisible character {character} counts as part of the text.",
                character = described(*invisible)
            ),
            Self::Lookalike { name, other } => tr!(
                "\"{name}\" and \"{other}\" are two names, which differ in the character \
                 {character}.",
                name = excerpt(name),
                other = excerpt(other),
                character = described(difference(name, other))
            ),
            Self::Reserved('#') => {
                tr!("The text after the character # is not read. In a name, write %23 for #.")
                    .into()
            }
            Self::Reserved(_) => {
                tr!("The character + is read as a space. In a name, write %2B for +.").into()
            }
            Self::Separator { typed, meant } => tr!(
                "The character {character} is not read as \"{meant}\".",
                character = described(*typed)
            ),
            Self::Ignored(_) => self.apparent_reading(),
        }
    }
}
