//! Imported histories: checking them incrementally, reporting the result and drawing them.
//!
//! The command `bivalent judge` and the page `check/` share this code. It never imports a diagram,
//! and never uses a file or a clock.

mod coverage;
mod cycle;
mod display;
mod draw;
mod hint;
mod json;
mod report;
mod summary;
mod timeline;

pub use consistency::import::LoadError as ImportError;
pub use display::HistoryDisplay;
pub use draw::{TimelineItem, TimelinePicture, TimelineWindow};
pub use json::JsonReport;
pub use report::{KnownVerdict, sentence, verdict_status};
pub use summary::{CheckSummary, CheckedPart};
pub use timeline::{TimelineFocus, TimelineOutline};

use consistency::Status;
use consistency::import::{
    self, CheckOptions, CheckResult, EventType, Fault, Format, Guess, Interface, LoadedHistory,
    ModelName, OpDescription, Operations,
};
use coverage::Coverage;
use i18n::tr;
use machine::{Limit, Progress};
use std::cell::OnceCell;
use std::ops::ControlFlow;

/// Checks that the initial value is valid for the model. With [`ModelName::Auto`], the model
/// depends on the history, so this check always passes.
///
/// # Errors
/// Returns a message that describes the expected value.
pub fn check_initial_value(options: &CheckOptions<'_>) -> Result<(), ImportError> {
    if options.model == ModelName::Auto {
        return Ok(());
    }
    match ImportedHistory::read("", Format::Auto, options, &mut |_| ControlFlow::Continue(())) {
        Err(error @ ImportError::Init(_)) => Err(error),
        _ => Ok(()),
    }
}

/// The largest number of characters in an error message, which may quote any part of the input.
const MESSAGE_MAX: usize = 350;

/// Cuts an error's message to [`MESSAGE_MAX`] characters, and keeps it on one line.
fn truncate_message(mut error: ImportError) -> ImportError {
    if let ImportError::Init(message) | ImportError::At(import::ParseError { message, .. }) =
        &mut error
    {
        if let Some((end, _)) = message.char_indices().nth(MESSAGE_MAX) {
            message.replace_range(end.., "…");
        }
        *message = input::escape(message);
    }
    error
}

/// An imported history and the state of its check.
pub struct ImportedHistory {
    loaded: LoadedHistory,
    /// The initial value, as the user gave it.
    init: Option<String>,
    interface: Interface,
    coverage: Coverage,
    /// The guesses whose checks have ended.
    checked_guesses: Vec<CheckedGuess>,
    /// Set once the checker has a verdict: the reason to withhold that verdict, if there is one.
    doubt: OnceCell<Option<String>>,
}

/// A [`Guess`] with the result and the steps of its check.
struct CheckedGuess {
    status: Status,
    steps: u64,
    is_stricter: bool,
    doubt: String,
}

impl ImportedHistory {
    /// Parses a history and prepares its check. `on_progress` is called every few milliseconds with
    /// the fraction that is done, and can stop the work.
    ///
    /// # Errors
    /// Fails if an option cannot be honoured, or if the history is malformed or does not match the
    /// model. An error in the history names its line. Also fails if `on_progress` breaks, or if the
    /// history does not fit in the memory budget.
    pub fn read(
        text: &str,
        format: Format,
        options: &CheckOptions<'_>,
        on_progress: &mut dyn FnMut(f32) -> ControlFlow<()>,
    ) -> Result<Self, ImportError> {
        let loaded = import::load(&input::normalize(text), format, options, on_progress);
        let loaded = loaded.map_err(truncate_message)?;
        let coverage = Coverage::of(&loaded);
        Ok(Self {
            loaded,
            init: options.init.map(str::to_owned),
            interface: options.interface,
            coverage,
            checked_guesses: Vec::new(),
            doubt: OnceCell::new(),
        })
    }

    /// Returns true if the history has no operations.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.operations().is_empty()
    }

    /// Returns the model, which is never [`ModelName::Auto`].
    #[must_use]
    pub fn model(&self) -> ModelName {
        self.loaded.model
    }

    /// Returns the operations and their events, without descriptions.
    #[must_use]
    pub fn operations(&self) -> &Operations {
        &self.loaded.operations
    }

    /// Returns the number of operations.
    #[must_use]
    pub fn operation_count(&self) -> usize {
        self.operations().len()
    }

    /// Describes the operation with the given index, in order of invocation.
    #[must_use]
    pub fn operation(&self, index: usize) -> OpDescription {
        self.loaded.checker.operation(index)
    }

    /// Returns the faults that the nemesis injected, in order of their start.
    #[must_use]
    pub fn faults(&self) -> &[Fault] {
        &self.operations().events().faults
    }

    /// Returns the number of search steps taken so far.
    #[must_use]
    pub fn steps(&self) -> u64 {
        let running = self.loaded.guesses.iter().map(|guess| guess.checker.steps());
        let ended = self.checked_guesses.iter().map(|guess| guess.steps);
        self.loaded.checker.steps() + running.chain(ended).sum::<u64>()
    }

    /// Continues the search for about `steps` steps.
    pub fn advance(&mut self, steps: u64) -> Progress {
        if self.due_guess().is_some() {
            let checker = &mut self.loaded.guesses[0].checker;
            let is_done = checker.advance(steps) == Progress::Done;
            if is_done || !matches!(checker.status(), Status::Unknown(_)) {
                let Guess { checker, is_stricter, doubt } = self.loaded.guesses.remove(0);
                let (status, steps) = (checker.status(), checker.steps());
                self.checked_guesses.push(CheckedGuess { status, steps, is_stricter, doubt });
            }
            return Progress::Working;
        }
        let progress = self.loaded.checker.advance(steps);
        match self.due_guess() {
            Some(_) => Progress::Working,
            None if self.doubt().is_some() => Progress::Done,
            None => progress,
        }
    }

    /// Returns the guess that must be checked before there can be a verdict. A stricter
    /// interpretation matters only after a pass, so it never delays a violation.
    fn due_guess(&self) -> Option<&Guess> {
        let has_passed = || self.loaded.checker.status() == Status::Holds;
        self.loaded.guesses.first().filter(|guess| !guess.is_stricter || has_passed())
    }

    /// Returns the reason to withhold the checker's verdict, with the option that settles it.
    fn doubt(&self) -> Option<&str> {
        let status = self.loaded.checker.status();
        if matches!(status, Status::Unknown(_)) || !self.coverage.has_evidence() {
            return None;
        }
        if let Some(guess) = self.due_guess() {
            return Some(&guess.doubt);
        }
        let disagrees = |guess: &&CheckedGuess| {
            guess.status != status && (status == Status::Holds || !guess.is_stricter)
        };
        let find = || match self.checked_guesses.iter().find(disagrees) {
            Some(guess) => Some(guess.doubt.clone()),
            _ if status == Status::Violated => hint::initial_value(self),
            _ => None,
        };
        self.doubt.get_or_init(find).as_deref()
    }

    /// Returns true if the verdict is unknown whatever the checker finds. A test that observed
    /// nothing must not pass.
    fn withholds_verdict(&self) -> bool {
        !self.coverage.has_evidence() || self.doubt().is_some()
    }

    /// Returns the result of the check so far.
    #[must_use]
    pub fn result(&self) -> CheckedHistory<'_> {
        let mut result = self.loaded.checker.report();
        let events = self.operations().events();
        if self.withholds_verdict() {
            // `CheckedHistory::limit` names the real reason, whatever the limit here.
            let status = Status::Unknown(Limit::Slice);
            result = CheckResult {
                explanation: self.doubt().unwrap_or_default().to_owned(),
                keys: result.keys.into_iter().map(|(key, _)| (key, status)).collect(),
                models: result.models.into_iter().map(|(level, _)| (level, status)).collect(),
                ..CheckResult::new(status, result.operations, result.steps)
            };
        }
        result.notes.extend(hint::nil_read(self, &result));
        result.notes.extend(hint::refusal(self, &result));
        result.notes.extend(events.notes.iter().cloned());
        result.notes.extend(self.coverage.backwards_note());
        if !events.has_invocations {
            // Each invocation was put just before its completion, which is no real order.
            result.models.retain(|(level, _)| !level.needs_real_time());
            result.anomalies.retain(|anomaly| !anomaly.name.ends_with("-realtime"));
            result.notes.push(
                tr!("the history has no invocations, so no real-time order was assumed").into(),
            );
        }
        CheckedHistory {
            history: self,
            report: result,
            order: OnceCell::new(),
            states: OnceCell::new(),
        }
    }
}

/// The result of a check, together with the history that it refers to.
pub struct CheckedHistory<'a> {
    history: &'a ImportedHistory,
    /// The checker's report.
    pub report: CheckResult,
    order: OnceCell<Vec<u32>>,
    states: OnceCell<Vec<String>>,
}

impl CheckedHistory<'_> {
    /// Returns the verdict's name in JSON output.
    #[must_use]
    pub fn verdict(&self) -> &'static str {
        verdict(self.history.model(), self.report.status)
    }

    /// Returns the name of the checked property, such as `linearizable`.
    #[must_use]
    pub fn criterion(&self) -> &'static str {
        self.history.loaded.checker.criterion()
    }

    /// Returns the reason for an unknown verdict: `memory`, `time`, `empty` for a history that has
    /// nothing to check, or `inconclusive` for a workload that lacks the reads to decide it, or for a
    /// verdict that depends on an option that the user has not set.
    #[must_use]
    pub fn limit(&self) -> Option<&'static str> {
        match self.report.status {
            Status::Unknown(_) if !self.history.coverage.has_evidence() => Some("empty"),
            Status::Unknown(_) if self.history.doubt().is_some() => Some("inconclusive"),
            Status::Unknown(Limit::Memory) => Some("memory"),
            // A workload's check has an explanation only if it ran to its end.
            Status::Unknown(_)
                if self.history.model().is_workload() && !self.report.explanation.is_empty() =>
            {
                Some("inconclusive")
            }
            Status::Unknown(Limit::Slice | Limit::Steps) => Some("time"),
            Status::Holds | Status::Violated => None,
        }
    }

    /// Returns the indices of the operations in the order that the checker found. After a
    /// violation, the last one fits nowhere. The order is computed on first use.
    pub fn order(&self) -> &[u32] {
        self.order.get_or_init(|| match self.report.status {
            Status::Unknown(_) => Vec::new(),
            Status::Holds | Status::Violated => self.history.loaded.checker.linearization(),
        })
    }

    /// Returns the state after each operation of [`CheckedHistory::order`], except for an operation
    /// that cannot be placed. The states are computed on first use.
    pub fn states(&self) -> &[String] {
        self.states.get_or_init(|| self.each_state().collect())
    }

    fn each_state(&self) -> impl Iterator<Item = String> {
        let placed = match self.order() {
            [placed @ .., _unplaced] if self.report.status == Status::Violated => placed,
            order => order,
        };
        let history = self.history;
        import::describe_states(
            history.operations(),
            history.model(),
            history.init.as_deref(),
            placed,
        )
    }
}

fn verdict(model: ModelName, status: Status) -> &'static str {
    match status {
        Status::Holds if model.is_linearizability() => "linearizable",
        Status::Violated if model.is_linearizability() => "not-linearizable",
        other => report::status_name(other),
    }
}

fn event_type_name(kind: EventType) -> &'static str {
    match kind {
        EventType::Invoke => "invoke",
        EventType::Ok => "ok",
        EventType::Fail => "fail",
        EventType::Info => "info",
    }
}
