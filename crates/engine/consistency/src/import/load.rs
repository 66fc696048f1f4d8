//! Reads a history, chooses its model and starts its check.

use super::guess::{Guess, NilReads, lenient_guesses};
use super::initial::{self, InitialValues};
use super::loader::Loader;
use super::progress::ProgressReporter;
use super::{
    EventLog, EventOrder, Format, HistoryChecker, Interface, LoadError, ModelName, Operations,
    Setting, Value, completion, csv, event, isolation, keys, linearizability, model_name, order,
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
    /// The meaning of a read of nil.
    pub nil_reads: NilReads,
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
            nil_reads: NilReads::Auto,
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
    /// True if the user gave an initial value other than nil.
    pub(super) has_initial_value: bool,
    /// The check.
    pub checker: Box<dyn HistoryChecker>,
    /// The guesses on which the check's verdict may rest.
    pub guesses: Vec<Guess>,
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
    loaded.guesses = lenient_guesses(&events, &loaded, &options, &mut progress)?;
    if let Some(events) = by_times {
        let sorted = load_events(&events, &options, &mut progress)?;
        let stricter = lenient_guesses(&events, &sorted, &options, &mut progress)?;
        let doubt = tr!(
            "the times and the lines give different orders of the events, and the result depends \
             on the order; use {times} to sort the events, or {lines} to keep the order of the \
             lines",
            times = options.interface.choice(Setting::Order, "times"),
            lines = options.interface.choice(Setting::Order, "lines")
        );
        loaded.guesses.insert(0, Guess { checker: sorted.checker, is_stricter: false, doubt });
        loaded.guesses.extend(stricter);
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

/// Builds a history from `events` and returns a checker for it. Unlike [`load`], this function
/// does not look for guesses.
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

pub(super) fn load_events(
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
    let initial = InitialValues::new(init);
    let skips_nil = |model: ModelName, key: Option<Value<'_>>| {
        let has_value = init != Value::Nil && (key.is_none() || initial.of(key) != Value::Nil);
        // By default, a counter takes nil for its initial value.
        (model.is_register() && options.nil_reads.skips(has_value))
            || (model.is_counter() && options.nil_reads == NilReads::Skip)
    };
    let pair = |model, progress: &mut ProgressReporter<'_>| {
        Operations::pair(events, &|key| skips_nil(model, key), refusal, progress).map(Rc::new)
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
    // The page keeps its level from one history to the next, and labels it as one for transactions.
    let requires_level = options.interface == Interface::Command || !events.has_invocations;
    if requires_level && !options.is_strict() && !model.has_levels() && !events.is_empty() {
        return Err(LoadError::Isolation(translate(NO_LEVELS)));
    }
    // Detection needed paired operations, but the detected model may read nil differently.
    if skips_nil(model, None) != skips_nil(options.model, None) {
        operations = pair(model, progress)?;
    }
    let detection = reason
        .as_ref()
        .map(|reason| tr!("the model is {model}, because {reason}", model = model.name()));
    let mut loader = Loader { operations: &operations, options, init, progress, detection };
    keys::require_clear(&operations, model, options)?;
    completion::check(&mut loader, model)?;
    // If the detected model lacks an operation, tell the user why that model was chosen.
    let checker = start_model(model, &mut loader)?;
    let has_initial_value = init != Value::Nil;
    Ok(LoadedHistory { operations, model, reason, has_initial_value, checker, guesses: Vec::new() })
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
