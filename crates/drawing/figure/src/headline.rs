//! The one result that heads a figure's side panel.

use crate::verdict::{Verdict, VerdictStatus};
use i18n::tr;
use serde::Serialize;

/// The kind of a [`Headline`], which selects its symbol and colour.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "lowercase")]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub enum Tone {
    /// The run has tested a property, and the property holds.
    Holds,
    /// A property is violated.
    Violated,
    /// The run has not produced a result yet.
    #[default]
    Waiting,
    /// The result is a measurement, which is neither good nor bad.
    Measured,
}

/// The main result of a run at the playhead: a short verdict and one sentence with a number.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Headline {
    /// The kind of result.
    pub tone: Tone,
    /// A short verdict, such as "Not linearizable".
    pub title: String,
    /// The title in plain words, such as "A read was stale", if `title` is a technical term.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "types", ts(optional))]
    pub plain: Option<String>,
    /// The technical term, such as "PC/EC", if `title` is in plain words.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "types", ts(optional))]
    pub term: Option<String>,
    /// One sentence that supports the verdict, with its full stop.
    pub sentence: String,
    /// The id of the verdict that explains the result in full, if there is one.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "types", ts(optional))]
    pub verdict: Option<&'static str>,
}

impl Headline {
    /// Creates a result that refers to no verdict.
    pub fn new(tone: Tone, title: impl Into<String>, sentence: impl Into<String>) -> Self {
        Self { tone, title: title.into(), sentence: sentence.into(), ..Self::default() }
    }

    /// Creates a result that takes its tone from a verdict, and refers to that verdict.
    pub fn of(verdict: &Verdict, title: impl Into<String>, sentence: impl Into<String>) -> Self {
        let tone = match verdict.status {
            VerdictStatus::Holds => Tone::Holds,
            VerdictStatus::Violated => Tone::Violated,
            VerdictStatus::Unknown => Tone::Waiting,
        };
        Self::new(tone, title, sentence).explained_by(verdict.id)
    }

    /// Returns the result for the end of the run, where there is nothing left to wait for.
    #[must_use]
    pub fn at_end(self) -> Self {
        match self.tone {
            Tone::Waiting => {
                Self { tone: Tone::Measured, ..self }.retitled(tr!("No result in this run"))
            }
            _ => self,
        }
    }

    /// Replaces the title, together with its plain words or its term.
    #[must_use]
    pub fn retitled(self, title: impl Into<String>) -> Self {
        Self { title: title.into(), plain: None, term: None, ..self }
    }

    /// Puts plain words above the title, which is a technical term.
    #[must_use]
    pub fn plainly(self, plain: impl Into<String>) -> Self {
        Self { plain: Some(plain.into()), term: None, ..self }
    }

    /// Puts a technical term below the title, which is in plain words.
    #[must_use]
    pub fn termed(self, term: impl Into<String>) -> Self {
        Self { plain: None, term: Some(term.into()), ..self }
    }

    /// Returns the plain title, and the technical term below it if there is one.
    #[must_use]
    pub fn lines(&self) -> (&str, Option<&str>) {
        match &self.plain {
            Some(plain) => (plain, Some(&self.title)),
            None => (&self.title, self.term.as_deref()),
        }
    }

    /// Returns both lines and the sentence as the command prints them, such as "A read was stale (Not
    /// linearizable). Client 2 read 1."
    #[must_use]
    pub fn as_text(&self) -> String {
        match self.lines() {
            (plain, Some(term)) => format!("{plain} ({term}). {}", self.sentence),
            (plain, None) => format!("{plain}. {}", self.sentence),
        }
    }

    /// Returns the id of the verdict that the result reports as holding or violated.
    #[must_use]
    pub fn checked_property(&self) -> Option<&'static str> {
        self.verdict.filter(|_| matches!(self.tone, Tone::Holds | Tone::Violated))
    }

    /// Refers to the verdict that explains the result in full.
    #[must_use]
    pub fn explained_by(self, verdict: &'static str) -> Self {
        Self { verdict: Some(verdict), ..self }
    }
}

/// The reason why a setting has changed the lesson of a run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Explanation {
    /// One or two sentences that name the cause, with the run's numbers.
    pub cause: String,
    /// The change of settings that removes the cause, if there is one.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "types", ts(optional))]
    pub cure: Option<Cure>,
}

/// A change of settings that the result offers to the reader.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Cure {
    /// The text of the button, such as "Raise the election timeout".
    pub label: &'static str,
    /// The id of each parameter, with its new value in link syntax.
    pub settings: Vec<(&'static str, String)>,
}
