//! Imported histories: checking them incrementally, reporting the result and drawing them.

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

/// Checks that the question's initial value is valid for its model. With [`ModelName::Auto`], the
/// model depends on the history, so this check always passes.
///
/// # Errors
/// Returns a message that describes the expected value.
pub fn check(question: &Question<'_>) -> Result<(), Unjudged> {
    if question.model == ModelName::Auto {
        return Ok(());
    }
    import::judge(&[], question).map(drop).map_err(|error| Unjudged::Init(error.message))
}

/// The reason why a history cannot be checked.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Unjudged {
    /// The initial value is invalid for the model.
    #[error("{0}")]
    Init(String),
    /// The history is malformed or does not match the model.
    #[error("{0}")]
    At(#[from] ParseError),
}

/// An imported history and the state of its check.
pub struct Outside {
    model: ModelName,
    /// The isolation level that transactions must satisfy.
    isolation: Isolation,
    /// The initial value, as the user gave it.
    init: Option<String>,
    judging: Box<dyn Judging>,
    events: Vec<RawEvent>,
    /// For each invocation event, the index of its completion event.
    ends: Vec<Option<usize>>,
}

impl Outside {
    /// Parses a history and prepares its check.
    ///
    /// # Errors
    /// Fails if the initial value is invalid, or if the history is malformed or does not match the
    /// model. An error in the history names its line.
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

    /// Returns the number of search steps taken so far.
    #[must_use]
    pub fn steps(&self) -> u64 {
        self.judging.steps()
    }

    /// Continues the search for about `steps` steps.
    pub fn advance(&mut self, steps: u64) -> Progress {
        self.judging.advance(steps)
    }

    /// Returns the result of the check so far.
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

/// The result of a check, together with the history that it refers to.
pub struct Found<'a> {
    outside: &'a Outside,
    /// The checker's report.
    pub judged: Judgement,
    /// The order of operations that the checker found.
    order: Vec<Named>,
    /// The state after each operation of `order`, except for an operation that cannot be placed.
    states: Vec<String>,
}

impl Found<'_> {
    /// Returns the verdict's name in JSON output.
    #[must_use]
    pub fn verdict(&self) -> &'static str {
        if self.judged.models.is_empty() {
            verdict(self.judged.standing)
        } else {
            told::word(self.judged.standing)
        }
    }

    /// Returns the name of the checked property. For transactions over several objects,
    /// linearizability is strict serializability (Herlihy and Wing 1990, sec. 3.3).
    #[must_use]
    pub fn criterion(&self) -> &'static str {
        match self.outside.model {
            ModelName::MultiRegister => "strictly serializable",
            ModelName::ListAppend | ModelName::RwRegister => self.outside.isolation.name(),
            _ => "linearizable",
        }
    }

    /// Returns the reason for an unknown verdict: `memory`, `time`, or `empty` for a history
    /// without operations.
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
