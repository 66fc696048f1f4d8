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
    /// The isolation level cannot be checked in this history.
    #[error("{0}")]
    Isolation(&'static str),
    /// The history is malformed or does not match the model.
    #[error("{0}")]
    At(#[from] ParseError),
}

const NO_REAL_TIME: &str = "the history has no invocations, so strict serializability cannot be \
                            checked; choose a weaker isolation level, such as serializable";

const NO_LEVELS: &str = "isolation levels apply only to the models list-append and rw-register";

/// The largest number of characters in an error message, which may quote any part of the input.
const MESSAGE_MAX: usize = 300;

/// Cuts an error's message to [`MESSAGE_MAX`] characters.
fn shortened(mut error: ParseError) -> ParseError {
    if let Some((end, _)) = error.message.char_indices().nth(MESSAGE_MAX) {
        error.message.replace_range(end.., "…");
    }
    error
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
    /// False if the file has only completions, so that the real-time order is unknown.
    has_invocations: bool,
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
        let mut events = import::parse(text, format).map_err(shortened)?;
        let (isolation, is_strict) =
            (question.isolation, question.isolation == Isolation::StrictSerializable);
        let is_invocation = |event: &RawEvent| event.kind == EventType::Invoke;
        let are_transactions = events.first().is_some_and(|event| event.f() == "txn");
        let has_invocations = !are_transactions || events.iter().any(is_invocation);
        if !has_invocations {
            if is_strict {
                return Err(ImportError::Isolation(NO_REAL_TIME));
            }
            let invocation = |end: &RawEvent| end.with_kind(EventType::Invoke);
            events = events.into_iter().flat_map(|end| [invocation(&end), end]).collect();
        }
        let model = match question.model {
            ModelName::Auto => match ModelName::detect(&events) {
                // Its error names the repeated write that prevents a check of isolation.
                ModelName::MultiRegister if !is_strict => ModelName::RwRegister,
                detected => detected,
            },
            model => model,
        };
        let has_levels = matches!(model, ModelName::ListAppend | ModelName::RwRegister);
        if !is_strict && !has_levels && !events.is_empty() {
            return Err(ImportError::Isolation(NO_LEVELS));
        }
        let judging = import::start_check(&events, &CheckOptions { model, ..*question });
        let (judging, ends) = (judging.map_err(shortened)?, ends(&events));
        let init = question.init.map(str::to_owned);
        Ok(Self { model, isolation, init, judging, events, has_invocations, ends })
    }

    /// Returns true if the history has no operations.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.events.is_empty()
    }

    /// Returns true if an operation has succeeded. Otherwise there is nothing to check.
    fn has_results(&self) -> bool {
        self.events.iter().any(|event| event.kind == EventType::Ok)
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
        if !self.has_invocations {
            // Each invocation was put just before its completion, which is no real order.
            judged.models.retain(|(level, _)| *level != Isolation::StrictSerializable);
            judged.anomalies.retain(|anomaly| !anomaly.name.ends_with("-realtime"));
            judged
                .notes
                .push("the history has no invocations, so no real-time order was assumed".into());
        }
        if !self.has_results() {
            // A test that never reached its database must not pass.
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
    /// in which no operation succeeded.
    #[must_use]
    pub fn limit(&self) -> Option<&'static str> {
        match self.judged.standing {
            Status::Unknown(_) if !self.outside.has_results() => Some("empty"),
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
