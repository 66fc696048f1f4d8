//! A history that somebody else wrote down: judged in slices, told and drawn.

mod cycle;
mod draw;
mod told;

pub use draw::{Drawing, WINDOW_MAX};
pub use told::{Judged, Told, ToldKey, standing};

use check::Standing;
use check::history::transactions::Model as Isolation;
use check::import::{
    self, Format, Judgement, Judging, Kind, ModelName, Named, ParseError, Question, RawEvent,
};
use machine::{Limit, Progress};
use std::collections::BTreeMap;

/// Whether the initial value of a question is one of its model's; of [`ModelName::Auto`] only the
/// history says.
///
/// # Errors
/// What would have been one.
pub fn check(question: &Question<'_>) -> Result<(), Unjudged> {
    if question.model == ModelName::Auto {
        return Ok(());
    }
    import::judge(&[], question).map(drop).map_err(|error| Unjudged::Init(error.message))
}

/// Why a history is not judged.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Unjudged {
    /// The initial value is none of the model's.
    #[error("{0}")]
    Init(String),
    /// It is malformed, or not of this model.
    #[error("{0}")]
    At(#[from] ParseError),
}

/// A history under judgement.
pub struct Outside {
    model: ModelName,
    /// How isolated transactions are to be.
    isolation: Isolation,
    /// What was there at first, as it was given.
    init: Option<String>,
    judging: Box<dyn Judging>,
    events: Vec<RawEvent>,
    /// For each event that begins an operation, which one ends it.
    ends: Vec<Option<usize>>,
}

impl Outside {
    /// Reads a history.
    ///
    /// # Errors
    /// It is none, or none of the model: what is wrong, and in which line.
    pub fn read(text: &str, format: Format, question: &Question<'_>) -> Result<Self, Unjudged> {
        check(question)?;
        let events = import::parse(text, format)?;
        let ends = ends(&events);
        let model = match question.model {
            ModelName::Auto => ModelName::of(&events),
            model => model,
        };
        let (isolation, judging) = (question.isolation, import::judge(&events, question)?);
        let init = question.init.map(str::to_owned);
        Ok(Self { model, isolation, init, judging, events, ends })
    }

    /// Returns true if the history has no operations, so that there is nothing to check.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.events.is_empty()
    }

    /// How many steps the search has taken.
    #[must_use]
    pub fn steps(&self) -> u64 {
        self.judging.steps()
    }

    /// Searches on, for about so many steps.
    pub fn advance(&mut self, steps: u64) -> Progress {
        self.judging.advance(steps)
    }

    /// What is known so far.
    #[must_use]
    pub fn found(&self) -> Found<'_> {
        let (mut judged, order) = (self.judging.report(), self.judging.order());
        if self.is_empty() {
            // A test that crashed before its first operation must not pass.
            judged.standing = Standing::Unknown(Limit::Slice);
            judged.models.iter_mut().for_each(|(_, standing)| *standing = judged.standing);
        }
        let mut states = import::states(&self.events, self.init.as_deref(), &order);
        if judged.standing == Standing::Violated {
            // The last one fits nowhere.
            states.pop();
        }
        Found { outside: self, judged, order, states }
    }
}

/// For each event that begins an operation, which one ends it: a process does one thing at a time.
fn ends(events: &[RawEvent]) -> Vec<Option<usize>> {
    let mut ends = vec![None; events.len()];
    let mut open: BTreeMap<u32, usize> = BTreeMap::new();
    for (index, event) in events.iter().enumerate() {
        if event.kind == Kind::Invoke {
            open.insert(event.process, index);
        } else if let Some(invoke) = open.remove(&event.process) {
            ends[invoke] = Some(index);
        }
    }
    ends
}

/// What was found, and what it was found in.
pub struct Found<'a> {
    outside: &'a Outside,
    /// The judgement.
    pub judged: Judgement,
    /// As [`Judging::order`] has it.
    order: Vec<Named>,
    /// What is there after each of these, but for one that fits nowhere.
    states: Vec<String>,
}

impl Found<'_> {
    /// The verdict as JSON names it.
    #[must_use]
    pub fn verdict(&self) -> &'static str {
        if self.judged.models.is_empty() {
            verdict(self.judged.standing)
        } else {
            told::word(self.judged.standing)
        }
    }

    /// What it is judged by: of transactions over several objects linearizability is strict
    /// serializability (Herlihy and Wing 1990, sec. 3.3).
    #[must_use]
    pub fn criterion(&self) -> &'static str {
        match self.outside.model {
            ModelName::MultiRegister => "strictly serializable",
            ModelName::ListAppend | ModelName::RwRegister => self.outside.isolation.name(),
            _ => "linearizable",
        }
    }

    /// The reason for an unknown verdict: `memory`, `time`, or `empty` for a history without operations.
    #[must_use]
    pub fn limit(&self) -> Option<&'static str> {
        match self.judged.standing {
            Standing::Unknown(_) if self.outside.is_empty() => Some("empty"),
            Standing::Unknown(Limit::Memory) => Some("memory"),
            Standing::Unknown(Limit::Slice | Limit::Steps) => Some("time"),
            Standing::Holds | Standing::Violated => None,
        }
    }

    /// An operation's invocation, and its end if it has one.
    fn events_of(&self, op: &Named) -> (&RawEvent, Option<&RawEvent>) {
        let Outside { events, ends, .. } = self.outside;
        (&events[op.event], ends[op.event].map(|end| &events[end]))
    }
}

fn verdict(standing: Standing) -> &'static str {
    match standing {
        Standing::Holds => "linearizable",
        Standing::Violated => "not-linearizable",
        Standing::Unknown(_) => "unknown",
    }
}

fn kind(kind: Kind) -> &'static str {
    match kind {
        Kind::Invoke => "invoke",
        Kind::Ok => "ok",
        Kind::Fail => "fail",
        Kind::Info => "info",
    }
}
