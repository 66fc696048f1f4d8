//! Finds the guesses on which a verdict may rest.
//!
//! A *guess* is the default choice between two interpretations of a history, where the user has set
//! no option. The history is also checked under the other interpretation. If the two checks disagree,
//! the verdict is unknown.

use super::load::load_events;
use super::progress::ProgressReporter;
use super::{
    CheckOptions, EventLog, EventType, HistoryChecker, LoadError, LoadedHistory, ModelName,
    Operation, Setting, Value, workload,
};
use crate::history::transactions::IsolationLevel;
use i18n::tr;
use std::rc::Rc;

/// The steps of the search for a linearization of a set: a constant part, and a part for each
/// operation. The search can take exponential time, and the user has not asked for it.
const SET_STEPS_BASE: u64 = 200_000;
const SET_STEPS_PER_OP: u64 = 100;

/// The meaning of a read that returns nil from a register or a counter.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NilReads {
    /// Like `Check` without an initial value. With one, a verdict that depends on such reads is
    /// unknown.
    Auto,
    /// The read found no value.
    Check,
    /// The result is unknown, as in Jepsen's checker Knossos.
    Skip,
}

impl NilReads {
    /// All meanings, with their names on the command line.
    pub const ALL: [(&str, Self); 3] =
        [("auto", Self::Auto), ("check", Self::Check), ("skip", Self::Skip)];

    /// Returns true if a read of nil from a register is skipped.
    pub(super) fn skips(self, has_initial_value: bool) -> bool {
        self == Self::Skip || (self == Self::Auto && has_initial_value)
    }
}

impl std::str::FromStr for NilReads {
    type Err = String;

    fn from_str(name: &str) -> Result<Self, String> {
        let known = Self::ALL.iter().find(|(known, _)| *known == name);
        known.map(|&(_, meaning)| meaning).ok_or_else(|| {
            tr!(
                "reads of nil can be auto, check or skip, but not {name}",
                name = format!("{name:?}")
            )
        })
    }
}

/// A guess, with the check under the other interpretation.
pub struct Guess {
    /// The check under the other interpretation.
    pub checker: Box<dyn HistoryChecker>,
    /// True if the other interpretation is stricter, so that it cannot overturn a violation.
    pub is_stricter: bool,
    /// The reason for an unknown verdict if the checks disagree. It names the option to set.
    pub doubt: String,
}

/// Returns the guesses that could make a loaded history pass.
pub(super) fn lenient_guesses(
    events: &Rc<EventLog>,
    loaded: &LoadedHistory,
    options: &CheckOptions<'_>,
    progress: &mut ProgressReporter<'_>,
) -> Result<Vec<Guess>, LoadError> {
    let CheckOptions { interface, .. } = *options;
    let (model, mut guesses) = (loaded.model, Vec::new());
    let mut add = |events: &Rc<EventLog>, options: CheckOptions<'_>, doubt| {
        let checker = load_events(events, &options, progress)?.checker;
        guesses.push(Guess { checker, is_stricter: true, doubt });
        Ok::<_, LoadError>(())
    };
    let mut strict = CheckOptions { model, ..*options };
    if options.nil_reads == NilReads::Auto && has_unclear_nil(loaded) {
        strict.nil_reads = NilReads::Check;
        let doubt = tr!(
            "a read returned nil although there is an initial value, and the result depends on \
             the meaning of nil; use {check} if the read found no value, or {skip} if its result \
             is unknown, as in Jepsen",
            check = interface.choice(Setting::NilReads, "check"),
            skip = interface.choice(Setting::NilReads, "skip")
        );
        add(events, strict, doubt)?;
    }
    if options.model == ModelName::Auto
        && let Some(stricter) = without_stale_reads(model)
        && !loaded.operations.iter().any(workload::is_final)
    {
        let steps = SET_STEPS_BASE + SET_STEPS_PER_OP * loaded.operations.len() as u64;
        let budget = crate::Budget { steps: steps.min(options.budget.steps), ..options.budget };
        let doubt = tr!(
            "only the eventually consistent model gave a pass, and no read is marked as final, so \
             it is unclear whether reads may be stale; use {eventual} to allow stale reads, or \
             {strict} to forbid them",
            eventual = interface.model(model.name()),
            strict = interface.model(stricter.name())
        );
        add(events, CheckOptions { model: stricter, budget, ..strict }, doubt)?;
    }
    if events.is_anonymous && model.has_levels() && orders_only_sessions(options.level()) {
        let mut one_session = EventLog::clone(events);
        one_session.events.iter_mut().for_each(|event| event.process = 0);
        let doubt = tr!(
            "the history names no processes, and the result depends on which transactions share \
             a process; add the field \"process\", or choose a level without sessions with {option}",
            option = interface.name(Setting::Isolation)
        );
        add(&Rc::new(one_session), strict, doubt)?;
    }
    Ok(guesses)
}

/// Returns true if the check skips a read of nil, or takes it for the initial value of a counter.
fn has_unclear_nil(loaded: &LoadedHistory) -> bool {
    let reads_nil = |op: Operation<'_>| {
        let ok = op.end_event().filter(|end| op.f() == "read" && end.kind == EventType::Ok);
        ok.is_some_and(|ok| loaded.operations.events().op(ok).keyed().1 == Value::Nil)
    };
    let is_scalar = loaded.model.is_register() || loaded.model.is_counter();
    loaded.has_initial_value
        && is_scalar
        && (loaded.checker.nil_reads() > 0 || loaded.operations.iter().any(reads_nil))
}

/// Returns the stricter counterpart of an eventually consistent set or counter.
fn without_stale_reads(model: ModelName) -> Option<ModelName> {
    match model {
        ModelName::GSet => Some(ModelName::Set),
        ModelName::GCounter | ModelName::PnCounter => Some(ModelName::Counter),
        _ => None,
    }
}

/// Returns true if a level preserves the order of each process, but not real-time order.
fn orders_only_sessions(level: IsolationLevel) -> bool {
    !level.needs_real_time() && level.implies(IsolationLevel::StrongSessionReadUncommitted)
}
