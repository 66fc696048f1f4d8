//! Reads a history, chooses its model and starts its check.

use super::loader::{Loader, invalid_init};
use super::progress::ProgressReporter;
use super::reader::Reader;
use super::{
    EventLog, Format, HistoryChecker, LoadError, ModelName, Operations, Value, completion, event,
    isolation, linearizability, model_name, queue, workload,
};
use crate::history::queues::Discipline;
use crate::history::transactions::IsolationLevel;
use crate::history::verdict::Budget;
use i18n::{tr, translate};
use std::ops::ControlFlow;
use std::rc::Rc;

/// The memory of a history that does not count against the budget, in bytes.
const UNCOUNTED_BYTES: usize = 16 << 20;

/// The maximum memory of a history, in bytes. It keeps all positions within 32 bits.
const HISTORY_BYTES_MAX: usize = 3 << 30;

/// The options for checking an imported history.
#[derive(Clone, Copy, Debug)]
pub struct CheckOptions<'a> {
    /// The model to check against.
    pub model: ModelName,
    /// The initial state, in EDN or JSON. It is a value for a register, a map from names to values
    /// for a multi-register, a string for kv, and `free` or `held` for a mutex. A counter takes an
    /// integer, and a bank takes its total or a map from accounts to balances.
    pub init: Option<&'a str>,
    /// The isolation level that transactions must satisfy, if the user chose one.
    pub isolation: Option<IsolationLevel>,
    /// The budget of the check.
    pub budget: Budget,
}

impl CheckOptions<'_> {
    /// Returns the default options for a model: no initial state, strict serializability and the
    /// default budget.
    #[must_use]
    pub fn new(model: ModelName) -> Self {
        Self { model, init: None, isolation: None, budget: Budget::default() }
    }

    /// Returns the isolation level to check. The default is strict serializability.
    #[must_use]
    pub fn level(&self) -> IsolationLevel {
        self.isolation.unwrap_or(IsolationLevel::StrictSerializable)
    }

    pub(super) fn is_strict(&self) -> bool {
        self.level() == IsolationLevel::StrictSerializable
    }
}

/// A history whose check is ready to run.
pub struct LoadedHistory {
    /// The operations and their events.
    pub operations: Rc<Operations>,
    /// The model, which is never [`ModelName::Auto`].
    pub model: ModelName,
    /// The reason for the model if it was inferred, as a clause that follows "because".
    pub reason: Option<String>,
    /// The assumptions about the results of operations, as clauses for the user.
    pub notes: Vec<String>,
    /// The check.
    pub checker: Box<dyn HistoryChecker>,
}

/// Parses a history and prepares its check. `on_progress` is called every few milliseconds with the
/// fraction that is done, and can stop the work. The text and the history may take three quarters
/// of the memory budget, and the check gets what the history leaves.
///
/// # Errors
/// Fails like [`parse`] and [`start_check`], and with [`LoadError::Stopped`] if `on_progress`
/// breaks.
pub fn load(
    text: &str,
    format: Format,
    options: &CheckOptions<'_>,
    on_progress: &mut dyn FnMut(f32) -> ControlFlow<()>,
) -> Result<LoadedHistory, LoadError> {
    let mut progress = ProgressReporter::new(on_progress);
    let Budget { steps, bytes } = options.budget;
    let bytes_max = (bytes / 4 * 3).saturating_add(UNCOUNTED_BYTES).min(HISTORY_BYTES_MAX);
    let events = Rc::new(event::parse(text, format, bytes_max, &mut progress)?);
    let bytes = bytes.saturating_sub(events.loaded_bytes().saturating_sub(UNCOUNTED_BYTES));
    load_events(
        &events,
        &CheckOptions { budget: Budget { steps, bytes }, ..*options },
        &mut progress,
    )
}

/// Parses the events of a history.
///
/// # Errors
/// Returns the position at which the text does not match the format, and the input that was
/// expected there.
pub fn parse(text: &str, format: Format) -> Result<Rc<EventLog>, LoadError> {
    let mut never_stop = |_| ControlFlow::Continue(());
    event::parse(text, format, HISTORY_BYTES_MAX, &mut ProgressReporter::new(&mut never_stop))
        .map(Rc::new)
}

/// Builds a history from `events` and returns a checker for it.
///
/// # Errors
/// Returns an error if the events do not form a history, for example if a return has no invocation
/// or a process runs two operations at once. Also returns an error for an operation, a value or an
/// option that the model does not support.
pub fn start_check(
    events: &Rc<EventLog>,
    options: &CheckOptions<'_>,
) -> Result<Box<dyn HistoryChecker>, LoadError> {
    let loaded = load_events(
        events,
        options,
        &mut ProgressReporter::new(&mut |_| ControlFlow::Continue(())),
    );
    loaded.map(|loaded| loaded.checker)
}

const NO_REAL_TIME: &str = tr!(
    const "the history has no invocations, so a level that depends on real time cannot be \
           checked; choose another isolation level, such as serializable"
);

const NO_LEVELS: &str =
    tr!(const "isolation levels apply only to the models list-append and rw-register");

fn load_events(
    events: &Rc<EventLog>,
    options: &CheckOptions<'_>,
    progress: &mut ProgressReporter<'_>,
) -> Result<LoadedHistory, LoadError> {
    let init = options.init.map(initial).transpose()?.unwrap_or_default();
    let init = Value::at(&init);
    if !events.has_invocations && options.level().needs_real_time() {
        return Err(LoadError::Isolation(translate(NO_REAL_TIME)));
    }
    // With an initial value, a read of nil stands for a read whose result is unknown.
    let nil_is_unknown = |model| {
        use ModelName::{CasRegister, MultiRegister, Register};
        init != Value::Nil && matches!(model, Register | CasRegister | MultiRegister)
    };
    let mut operations =
        Rc::new(Operations::pair(events, nil_is_unknown(options.model), progress)?);
    let (model, reason) = match options.model {
        ModelName::Auto => {
            let mut loader =
                Loader { operations: &operations, options, init, progress, detection: None };
            model_name::detect(&mut loader).map(|(model, reason)| (model, Some(reason)))?
        }
        model => (model, None),
    };
    if !options.is_strict() && !model.has_levels() && !events.is_empty() {
        return Err(LoadError::Isolation(translate(NO_LEVELS)));
    }
    // Detection needed paired operations, but the detected model may read nil differently.
    if nil_is_unknown(model) != nil_is_unknown(options.model) {
        operations = Rc::new(Operations::pair(events, nil_is_unknown(model), progress)?);
    }
    let detection = reason
        .as_ref()
        .map(|reason| tr!("the model is {model}, because {reason}", model = model.name()));
    let mut loader = Loader { operations: &operations, options, init, progress, detection };
    let notes = completion::check(&mut loader, model)?;
    // If the detected model lacks an operation, tell the user why that model was chosen.
    let checker = start_model(model, &mut loader)?;
    Ok(LoadedHistory { operations, model, reason, notes, checker })
}

/// Calls the loader of a model.
fn start_model(
    model: ModelName,
    loader: &mut Loader<'_, '_>,
) -> Result<Box<dyn HistoryChecker>, LoadError> {
    match model {
        ModelName::Auto | ModelName::Register | ModelName::CasRegister => {
            let allows_cas = model == ModelName::CasRegister;
            linearizability::register(loader, allows_cas)
        }
        ModelName::MultiRegister => linearizability::multi_register(loader),
        ModelName::Kv => linearizability::key_value(loader),
        ModelName::Mutex => linearizability::mutex(loader),
        ModelName::FifoQueue => queue::load(loader, Discipline::Fifo),
        ModelName::UnorderedQueue => queue::load(loader, Discipline::Unordered),
        ModelName::Set => linearizability::set(loader),
        ModelName::GSet | ModelName::Broadcast => {
            workload::set(loader, model == ModelName::Broadcast)
        }
        ModelName::UniqueIds => workload::unique_ids(loader),
        ModelName::Counter | ModelName::GCounter | ModelName::PnCounter => {
            workload::counter(loader, model)
        }
        ModelName::Bank | ModelName::BankOverdraft => {
            workload::bank(loader, model == ModelName::BankOverdraft)
        }
        ModelName::ListAppend | ModelName::RwRegister => {
            loader.refuse_init()?;
            Ok(Box::new(isolation::load(loader, model)?))
        }
    }
}

/// Parses an initial state, and returns it packed.
pub(super) fn initial(text: &str) -> Result<Vec<u8>, LoadError> {
    let json = text.trim_start().starts_with("{\"");
    let mut reader = Reader::new(text, json, 1);
    let mut bytes = Vec::new();
    match reader.pack(&mut bytes).and_then(|()| reader.skip()) {
        Ok(None) => Ok(bytes),
        Ok(Some(_)) => Err(invalid_init(tr!("expected one value"))),
        Err(error) => Err(invalid_init(&error.message)),
    }
}
