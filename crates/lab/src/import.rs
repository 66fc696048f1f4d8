//! Imported histories: checking them incrementally, reporting the result and drawing them.

mod cycle;
mod draw;
mod report;

pub use draw::{HistoryDrawing, WINDOW_MAX};
pub use report::{CheckSummary, JsonReport, KeySummary, verdict_status};

use check::Status;
use check::history::transactions::IsolationLevel as Isolation;
use check::import::{
    self, CheckOptions, CheckResult, EventType, Format, HistoryChecker, ModelName, OpDescription,
    ParseError, RawEvent,
};
use machine::{Limit, Progress};
use std::collections::BTreeMap;

/// Checks that the question's initial value is valid for its model. With [`ModelName::Auto`], the
/// model depends on the history, so this check always passes.
///
/// # Errors
/// Returns a message that describes the expected value.
pub fn check_initial_value(question: &CheckOptions<'_>) -> Result<(), ImportError> {
    if question.model == ModelName::Auto {
        return Ok(());
    }
    import::start_check(&[], question).map(drop).map_err(|error| ImportError::Init(error.message))
}

/// The reason why a history cannot be checked.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ImportError {
    /// The initial value is invalid for the model.
    #[error("{0}")]
    Init(String),
    /// The history is malformed or does not match the model.
    #[error("{0}")]
    At(#[from] ParseError),
}

/// An imported history and the state of its check.
pub struct ImportedHistory {
    model: ModelName,
    /// The isolation level that transactions must satisfy.
    isolation: Isolation,
    /// The initial value, as the user gave it.
    init: Option<String>,
    judging: Box<dyn HistoryChecker>,
    events: Vec<RawEvent>,
    /// For each invocation event, the index of its completion event.
    ends: Vec<Option<usize>>,
}

impl ImportedHistory {
    /// Parses a history and prepares its check.
    ///
    /// # Errors
    /// Fails if the initial value is invalid, or if the history is malformed or does not match the
    /// model. An error in the history names its line.
    pub fn read(
        text: &str,
        format: Format,
        question: &CheckOptions<'_>,
    ) -> Result<Self, ImportError> {
        check_initial_value(question)?;
        let events = import::parse(text, format)?;
        let ends = ends(&events);
        let model = match question.model {
            ModelName::Auto => ModelName::detect(&events),
            model => model,
        };
        let (isolation, judging) = (question.isolation, import::start_check(&events, question)?);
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
    pub fn result(&self) -> CheckedHistory<'_> {
        let (mut judged, order) = (self.judging.report(), self.judging.linearization());
        if self.is_empty() {
            // A test that crashed before its first operation must not pass.
            judged.standing = Status::Unknown(Limit::Slice);
            judged.models.iter_mut().for_each(|(_, standing)| *standing = judged.standing);
        }
        let mut states = import::describe_states(&self.events, self.init.as_deref(), &order);
        if judged.standing == Status::Violated {
            // The last one fits nowhere.
            states.pop();
        }
        CheckedHistory { outside: self, judged, order, states }
    }
}

/// For each event that begins an operation, which one ends it: a process does one thing at a time.
fn ends(events: &[RawEvent]) -> Vec<Option<usize>> {
    let mut ends = vec![None; events.len()];
    let mut open: BTreeMap<u32, usize> = BTreeMap::new();
    for (index, event) in events.iter().enumerate() {
        if event.kind == EventType::Invoke {
            open.insert(event.process, index);
        } else if let Some(invoke) = open.remove(&event.process) {
            ends[invoke] = Some(index);
        }
    }
    ends
}

/// The result of a check, together with the history that it refers to.
pub struct CheckedHistory<'a> {
    outside: &'a ImportedHistory,
    /// The checker's report.
    pub judged: CheckResult,
    /// The order of operations that the checker found.
    order: Vec<OpDescription>,
    /// The state after each operation of `order`, except for an operation that cannot be placed.
    states: Vec<String>,
}

impl CheckedHistory<'_> {
    /// Returns the verdict's name in JSON output.
    #[must_use]
    pub fn verdict(&self) -> &'static str {
        if self.judged.models.is_empty() {
            verdict(self.judged.standing)
        } else {
            report::word(self.judged.standing)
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
            Status::Unknown(_) if self.outside.is_empty() => Some("empty"),
            Status::Unknown(Limit::Memory) => Some("memory"),
            Status::Unknown(Limit::Slice | Limit::Steps) => Some("time"),
            Status::Holds | Status::Violated => None,
        }
    }

    /// An operation's invocation, and its end if it has one.
    fn events_of(&self, op: &OpDescription) -> (&RawEvent, Option<&RawEvent>) {
        let ImportedHistory { events, ends, .. } = self.outside;
        (&events[op.event], ends[op.event].map(|end| &events[end]))
    }
}

fn verdict(standing: Status) -> &'static str {
    match standing {
        Status::Holds => "linearizable",
        Status::Violated => "not-linearizable",
        Status::Unknown(_) => "unknown",
    }
}

fn kind(kind: EventType) -> &'static str {
    match kind {
        EventType::Invoke => "invoke",
        EventType::Ok => "ok",
        EventType::Fail => "fail",
        EventType::Info => "info",
    }
}
