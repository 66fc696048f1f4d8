//! The causes that a narration states, and the events that they rest on.
//!
//! A sentence may give a cause only if the run has recorded it. The cause then has a [`Fact`], which
//! names it without wording, so that a test or a reader can check it against the trace.

use crate::Fact;
use machine::Time;

/// A recorded cause, with the sentence that puts it into words.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cause {
    /// One whole sentence, which follows the sentence about the effect.
    pub sentence: String,
    /// The cause and its events.
    pub basis: Basis,
}

impl Cause {
    /// Creates a cause from its fact and its sentence.
    pub fn new(fact: Fact, sentence: impl Into<String>) -> Self {
        Self { sentence: sentence.into(), basis: Basis { causes: vec![fact], events: Vec::new() } }
    }

    /// Adds the time of an event that shows the cause.
    #[must_use]
    pub fn rests_on(mut self, at: Time) -> Self {
        self.basis.events.push(at);
        self
    }

    /// Appends the cause to the text and to the basis of its effect.
    pub(crate) fn append_to(self, text: &mut String, basis: &mut Basis) {
        *text = crate::sentences(text, &self.sentence);
        basis.extend(self.basis);
    }
}

/// The recorded grounds of a cue or of an answer to "Why?".
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Basis {
    /// The causes that the text states. A text without any says only what happened.
    pub causes: Vec<Fact>,
    /// The times of the trace's events that the text rests on, besides those at a cue's own time.
    pub events: Vec<Time>,
}

impl Basis {
    /// Adds the causes and the events of another basis.
    pub fn extend(&mut self, other: Self) {
        self.causes.extend(other.causes);
        self.events.extend(other.events);
    }
}
