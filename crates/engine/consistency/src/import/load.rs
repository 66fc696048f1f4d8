//! Reads a history, chooses its model and starts its check.

use super::initial::{self, InitialValues};
use super::loader::Loader;
use super::progress::ProgressReporter;
use super::{
    EventLog, EventOrder, Format, HistoryChecker, Interface, LoadError, ModelName, Operations,
    Value, completion, csv, event, isolation, keys, linearizability, model_name, order, outcome,
    queue, workload,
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
    /// The initial state, in EDN or JSON. Registers and kv take one value or a map from keys to
    /// values, a multi-register takes such a map, and a mutex takes `free` or `held`. A counter
    /// takes an integer, and a bank takes its total or a map from accounts to balances.
    pub init: Option<&'a str>,
    /// The isolation level that transactions must satisfy, if the user chose one.
    pub isolation: Option<IsolationLevel>,
    /// The source of the order of the events.
    pub order: EventOrder,
    /// The field or the column that holds the key, in place of `key`. It is `none` if no field
    /// does, and `value` if the value of a lock's operation names the lock. Only [`load`] uses it
    /// to parse a file.
    pub key: Option<&'a str>,
    /// The result by which a `cas`, an `acquire` or a `release` reports a refusal. If it is given,
    /// an unfamiliar result means success. Otherwise such a result is an error.
    pub refusal: Option<&'a str>,
    /// The program whose options the messages name.
    pub interface: Interface,
    /// The budget of the check.
    pub budget: Budget,
}

impl CheckOptions<'_> {
    /// Returns the default options for a model: no initial state, strict serializability and the
    /// default budget.
    #[must_use]
    pub fn new(model: ModelName) -> Self {
        Self {
            model,
            init: None,
            isolation: None,
            order: EventOrder::Auto,
            key: None,
            refusal: None,
            interface: Interface::Command,
            budget: Budget::default(),
        }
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
    /// A second check in the order of the times, if they go backward and the user chose no order.
    /// The verdict is in doubt unless both checks agree.
    pub checker_by_times: Option<Box<dyn HistoryChecker>>,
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
    let mut events = event::parse(text, format, options.key, bytes_max, &mut progress)?;
    if matches!(options.order, EventOrder::Times | EventOrder::Index) {
        events = order::sorted(&events, options.order, options.interface)?;
    }
    let events = Rc::new(events);
    let backward = order::first_backward(&events).filter(|_| options.order == EventOrder::Auto);
    let mut used_bytes = events.loaded_bytes();
    let by_times = match backward.filter(|_| events.iter().all(|event| event.time_us.is_some())) {
        Some(event) if 2 * used_bytes > bytes_max => {
            return Err(order::conflict_with_times(event, options.interface).into());
        }
        // Times that go backward within a process give no order.
        Some(_) => order::sorted(&events, EventOrder::Times, options.interface).ok().map(Rc::new),
        None => None,
    };
    used_bytes += by_times.as_ref().map_or(0, |events| events.loaded_bytes());
    let bytes = bytes.saturating_sub(used_bytes.saturating_sub(UNCOUNTED_BYTES));
    let options = CheckOptions { budget: Budget { steps, bytes }, ..*options };
    let mut loaded = load_events(&events, &options, &mut progress)?;
    if let Some(events) = by_times {
        loaded.checker_by_times = Some(load_events(&events, &options, &mut progress)?.checker);
    }
    Ok(loaded)
}

/// Parses the events of a history.
///
/// # Errors
/// Returns the position at which the text does not match the format, and the input that was
/// expected there.
pub fn parse(text: &str, format: Format) -> Result<Rc<EventLog>, LoadError> {
    let mut never_stop = |_| ControlFlow::Continue(());
    event::parse(text, format, None, HISTORY_BYTES_MAX, &mut ProgressReporter::new(&mut never_stop))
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
    let init = options.init.map(initial::parse).transpose()?.unwrap_or_default();
    let init = Value::at(&init);
    if !events.has_invocations && options.level().needs_real_time() {
        return Err(LoadError::Isolation(translate(NO_REAL_TIME)));
    }
    let mut packed = Vec::new();
    let position = options.refusal.map(|text| csv::pack(text, &mut packed));
    let refusal = position.map(|position| Value::at(&packed[position..]));
    // With an initial value, a read of nil stands for a read whose result is unknown.
    let nil_is_unknown = |model| {
        use ModelName::{CasRegister, MultiRegister, Register};
        init != Value::Nil && matches!(model, Register | CasRegister | MultiRegister)
    };
    let initial = InitialValues::new(init);
    let pair = |model, progress: &mut ProgressReporter<'_>| {
        let has_value = |key: Option<Value<'_>>| {
            nil_is_unknown(model) && (key.is_none() || initial.of(key) != Value::Nil)
        };
        Operations::pair(events, &has_value, refusal, progress).map(Rc::new)
    };
    let mut operations = pair(options.model, progress)?;
    if options.order == EventOrder::Auto {
        order::require_agreement(&operations, options.interface)?;
    }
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
        operations = pair(model, progress)?;
    }
    let detection = reason
        .as_ref()
        .map(|reason| tr!("the model is {model}, because {reason}", model = model.name()));
    let mut loader = Loader { operations: &operations, options, init, progress, detection };
    keys::require_clear(&operations, model, options)?;
    completion::check(&mut loader, model)?;
    let notes = outcome::refusals_note(&operations).into_iter().collect();
    // If the detected model lacks an operation, tell the user why that model was chosen.
    let checker = start_model(model, &mut loader)?;
    Ok(LoadedHistory { operations, model, reason, notes, checker, checker_by_times: None })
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
