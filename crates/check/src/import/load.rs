//! Converts parsed events into the history of a model, and checks that history.

use super::datum::Reader;
use super::interner::{Interner, keyed, spell};
use super::ops::{self, answers, held, text};
use super::{Datum, EventType, ParseError, RawEvent, RawOp, isolation};
use crate::history::model::{KeyValue, Model, MultiRegister, Mutex, Queue, Set};
use crate::history::transactions::IsolationLevel as Isolation;
use crate::history::verdict::Budget;
use crate::history::witness::explain;
use crate::history::{NEVER, OpStatus};
use crate::{History, LinearizabilityChecker, Register, Status};
use machine::Progress;
use machine::Time;
use std::collections::BTreeMap;

/// The model that an imported history is checked against.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ModelName {
    /// The model is detected from the history's operations.
    Auto,
    /// Registers with `read` and `write`.
    Register,
    /// Registers with `read`, `write` and `cas`.
    CasRegister,
    /// Transactions (`txn`) over several registers.
    MultiRegister,
    /// A key-value store with `get`, `put` and `append`.
    Kv,
    /// Locks with `acquire` and `release`.
    Mutex,
    /// First-in-first-out queues with `enqueue` and `dequeue`.
    FifoQueue,
    /// Sets with `add` and `read`.
    Set,
    /// Transactions (`txn`) that append to lists and read them. They are checked for isolation.
    ListAppend,
    /// Transactions (`txn`) that write and read registers. They are checked for isolation.
    RwRegister,
}

impl ModelName {
    /// All models, with their names on the command line.
    pub const ALL: [(&str, Self); 10] = [
        ("auto", Self::Auto),
        ("register", Self::Register),
        ("cas-register", Self::CasRegister),
        ("multi-register", Self::MultiRegister),
        ("kv", Self::Kv),
        ("mutex", Self::Mutex),
        ("fifo-queue", Self::FifoQueue),
        ("set", Self::Set),
        ("list-append", Self::ListAppend),
        ("rw-register", Self::RwRegister),
    ];

    /// Detects the model from the operations in `events`. The default is a register.
    #[must_use]
    pub fn detect(events: &[RawEvent]) -> Self {
        let of = |event: &RawEvent| match event.f() {
            "cas" => Some(Self::CasRegister),
            "txn" => Some(isolation::model_of(events)),
            "get" | "put" | "append" => Some(Self::Kv),
            "acquire" | "release" => Some(Self::Mutex),
            "enqueue" | "dequeue" => Some(Self::FifoQueue),
            "add" => Some(Self::Set),
            _ => None,
        };
        events.iter().find_map(of).unwrap_or(Self::Register)
    }
}

impl std::str::FromStr for ModelName {
    type Err = String;

    fn from_str(name: &str) -> Result<Self, String> {
        let known = Self::ALL.iter().find(|(known, _)| *known == name);
        known.map(|&(_, model)| model).ok_or_else(|| {
            let known = Self::ALL.map(|(known, _)| known).join(", ");
            format!("unknown model {name:?}: expected one of {known}")
        })
    }
}

/// A check in progress on an imported history.
pub trait HistoryChecker {
    /// Continues the check for about `steps` steps. A linearizability check stops at the first
    /// violation, like [`LinearizabilityChecker::advance_until_violation`].
    fn advance(&mut self, steps: u64) -> Progress;
    /// Returns the number of steps taken so far.
    fn steps(&self) -> u64;
    /// Returns the result so far.
    fn report(&self) -> CheckResult;
    /// Returns all operations in order of invocation.
    fn operations(&self) -> &[OpDescription];
    /// Returns a linearization if the history is linearizable.
    ///
    /// After a violation, it returns a partial linearization of the witness, followed by the
    /// operation that fits nowhere in it. An isolation check returns an empty list.
    fn linearization(&self) -> Vec<OpDescription>;
}

/// The options for checking an imported history.
#[derive(Clone, Copy, Debug)]
pub struct CheckOptions<'a> {
    /// The model to check against.
    pub model: ModelName,
    /// The initial state, in EDN or JSON. It is a value for a register, a map from names to values
    /// for a multi-register, a string for kv, and `free` or `held` for a mutex. The other models
    /// accept none.
    pub init: Option<&'a str>,
    /// The isolation level that transactions must satisfy.
    pub isolation: Isolation,
    /// The budget of a linearizability check.
    pub budget: Budget,
}

impl CheckOptions<'_> {
    /// Returns the default options for a model: no initial state, strict serializability and the
    /// default budget.
    #[must_use]
    pub fn new(model: ModelName) -> Self {
        let isolation = Isolation::StrictSerializable;
        Self { model, init: None, isolation, budget: Budget::default() }
    }
}

/// The result of checking an imported history.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CheckResult {
    /// The verdict.
    pub standing: Status,
    /// The number of operations in the history.
    pub operations: usize,
    /// The number of steps that the check took.
    pub steps: u64,
    /// The operations that contradict each other, if there is a violation.
    pub witness: Vec<OpDescription>,
    /// True if every operation of the witness is necessary.
    pub minimal: bool,
    /// The line of the return at which the history stopped being linearizable.
    pub turned_line: Option<usize>,
    /// The explanation of the violation, or an empty string if there is none.
    pub why: String,
    /// Further remarks about the history, as sentences for the user.
    pub notes: Vec<String>,
    /// The name and status of each key, in order of appearance. All operations without a key share
    /// one entry.
    pub keys: Vec<(String, Status)>,
    /// For transactions, the status for each isolation level, from weak to strong.
    pub models: Vec<(Isolation, Status)>,
    /// For transactions, the anomalies. The most severe anomaly that violates the requested level
    /// comes first.
    pub anomalies: Vec<AnomalyDescription>,
}

/// An anomaly described as text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AnomalyDescription {
    /// The name of the anomaly.
    pub name: &'static str,
    /// The transactions. In a cycle, each precedes the next, and the last precedes the first.
    pub ops: Vec<OpDescription>,
    /// For each transaction, the reason that it precedes the next. An anomaly that is not a cycle
    /// has a single entry that describes it.
    pub whys: Vec<String>,
}

/// An operation described as text, with its position in the file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OpDescription {
    /// The process that ran the operation.
    pub process: u32,
    /// The operation and its result, such as `read x 3`.
    pub text: String,
    /// The index of the invocation among the events.
    pub event: usize,
    /// The line of the invocation.
    pub line: usize,
    /// The line of the completion, if there is one.
    pub end_line: Option<usize>,
}

impl std::fmt::Display for OpDescription {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "process {}: {} (line {})", self.process, self.text, self.line)
    }
}

/// Builds a history from `events` and returns a checker for it.
///
/// # Errors
/// Returns an error if the events do not form a history, for example if a return has no invocation
/// or a process runs two operations at once. Also returns an error for an operation or a value that
/// the model does not support.
pub fn start_check(
    events: &[RawEvent],
    question: &CheckOptions<'_>,
) -> Result<Box<dyn HistoryChecker>, ParseError> {
    let init = question.init.map_or(Ok(Datum::Nil), initial)?;
    let has_value = init != Datum::Nil;
    let is_blank =
        |end: &RawEvent| has_value && end.f() == "read" && *keyed(&end.op()).1 == Datum::Nil;
    let pairs = pair(events, &is_blank)?;
    let mut names = Interner::default();
    let budget = question.budget;
    let model = match question.model {
        ModelName::Auto => ModelName::detect(events),
        model => model,
    };
    match model {
        ModelName::Auto | ModelName::Register | ModelName::CasRegister => {
            let cas = model == ModelName::CasRegister;
            let model = Register { init: names.value(&init).map_err(|message| in_init(&message))? };
            load(events, &pairs, model, budget, &mut |pair| ops::register_op(pair, cas, &mut names))
        }
        ModelName::MultiRegister => {
            let model =
                MultiRegister { init: names.values(&init).map_err(|message| in_init(&message))? };
            load(events, &pairs, model, budget, &mut |pair| ops::txn(pair, &mut names))
        }
        ModelName::Kv => {
            let init = text(&init).map_err(|message| in_init(&message))?;
            let model = KeyValue { init, answers: answers(&pairs) };
            load(events, &pairs, model, budget, &mut |pair| ops::kv_op(pair, &mut names))
        }
        ModelName::Mutex => {
            let model = Mutex { held: held(&init).map_err(|message| in_init(&message))? };
            load(events, &pairs, model, budget, &mut |pair| ops::mutex_op(pair, &mut names))
        }
        _ if init != Datum::Nil => Err(in_init("this model always starts empty")),
        ModelName::FifoQueue => {
            load(events, &pairs, Queue, budget, &mut |pair| ops::queue_op(pair, &mut names))
        }
        ModelName::Set => {
            load(events, &pairs, Set, budget, &mut |pair| ops::set_op(pair, &mut names))
        }
        ModelName::ListAppend | ModelName::RwRegister => {
            isolation::load(events, &pairs, (model, question.isolation))
                .map(|case| Box::new(case) as Box<dyn HistoryChecker>)
        }
    }
}

pub(super) fn initial(text: &str) -> Result<Datum, ParseError> {
    let json = text.trim_start().starts_with("{\"");
    let mut reader = Reader::new(text, json, 1);
    let read = reader.read().and_then(|datum| {
        reader.skip()?;
        if reader.peek().is_none() { Ok(datum) } else { Err(reader.error("expected one value")) }
    });
    read.map_err(|error| in_init(&error.message))
}

fn in_init(message: &str) -> ParseError {
    ParseError { line: 1, column: 1, message: format!("invalid initial value: {message}") }
}

/// The invocation and completion events of one operation.
pub(super) struct EventPair<'a> {
    invoke: &'a RawEvent,
    end: Option<&'a RawEvent>,
    /// True if the completion carries no result: a read returned nil although the register has an
    /// initial value. Knossos treats every read of nil this way.
    is_blank: bool,
}

impl<'a> EventPair<'a> {
    /// Returns the `ok` event, if it carries the operation's result.
    pub(super) fn ok(&self) -> Option<&'a RawEvent> {
        self.end.filter(|end| end.kind == EventType::Ok && !self.is_blank)
    }

    pub(super) fn said(&self) -> RawOpPair {
        RawOpPair { invoke: self.invoke.op(), ok: self.ok().map(RawEvent::op) }
    }
}

/// The decoded invocation and result of one operation.
pub(super) struct RawOpPair {
    pub(super) invoke: RawOp,
    ok: Option<RawOp>,
}

impl RawOpPair {
    /// Returns the operation with its result, if the result is known.
    pub(super) fn ok(&self) -> Option<&RawOp> {
        self.ok.as_ref()
    }
}

pub(super) fn at(event: &RawEvent, message: String) -> ParseError {
    ParseError { line: event.line, column: 1, message }
}

/// Finds the end of each invocation, in order of invocation.
fn pair<'a>(
    events: &'a [RawEvent],
    is_blank: &dyn Fn(&RawEvent) -> bool,
) -> Result<Vec<EventPair<'a>>, ParseError> {
    let mut pairs: Vec<EventPair<'_>> = Vec::new();
    let mut open: BTreeMap<u32, usize> = BTreeMap::new();
    for event in events {
        let process = event.process;
        if event.kind == EventType::Invoke {
            if let Some(other) = open.insert(process, pairs.len()) {
                let (f, line) = (pairs[other].invoke.f(), pairs[other].invoke.line);
                let message = format!(
                    "process {process} invokes {} while its {f} from line {line} is still pending",
                    event.f()
                );
                return Err(at(event, message));
            }
            pairs.push(EventPair { invoke: event, end: None, is_blank: false });
            continue;
        }
        let Some(pair) = open.remove(&process).map(|index| &mut pairs[index]) else {
            let message =
                format!("process {process} completes {} without having invoked it", event.f());
            return Err(at(event, message));
        };
        if pair.invoke.f() != event.f() {
            let (f, line) = (pair.invoke.f(), pair.invoke.line);
            let message = format!(
                "process {process} completes {}, but it invoked {f} on line {line}",
                event.f()
            );
            return Err(at(event, message));
        }
        (pair.end, pair.is_blank) = (Some(event), is_blank(event));
    }
    Ok(pairs)
}

/// The key, the model's operation and the description of an operation, or an error message.
pub(super) type ConvertedOp<I> = Result<(u32, I, String), String>;

fn load<M: Model + 'static>(
    events: &[RawEvent],
    pairs: &[EventPair<'_>],
    model: M,
    budget: Budget,
    op: &mut dyn FnMut(&RawOpPair) -> ConvertedOp<M::Op>,
) -> Result<Box<dyn HistoryChecker>, ParseError> {
    let LoadedHistory { history, named, keys } = tell(events, pairs, op)?;
    let notes = backwards(events).into_iter().collect();
    let judge = LinearizabilityChecker::from_history(model.clone(), history).with_budget(budget);
    Ok(Box::new(LinearizabilityCheck { model, judge, named, keys, notes }))
}

/// A history, with the descriptions of its operations and the names of its keys.
pub(super) struct LoadedHistory<I> {
    pub(super) history: History<I>,
    pub(super) named: Vec<OpDescription>,
    keys: BTreeMap<u32, String>,
}

/// Builds the history from the events. `op` converts each operation for the model.
pub(super) fn tell<I: Clone>(
    events: &[RawEvent],
    pairs: &[EventPair<'_>],
    op: &mut dyn FnMut(&RawOpPair) -> ConvertedOp<I>,
) -> Result<LoadedHistory<I>, ParseError> {
    let mut history = History::default();
    let mut named: Vec<OpDescription> = Vec::new();
    let mut keys: BTreeMap<u32, String> = BTreeMap::new();
    let mut open: BTreeMap<u32, u32> = BTreeMap::new();
    for (index, event) in events.iter().enumerate() {
        let time = Time(event.time_us.unwrap_or(index as u64));
        if event.kind == EventType::Invoke {
            let pair = &pairs[named.len()];
            let said = pair.said();
            let (key, what, text) =
                op(&said).map_err(|message| at(pair.ok().unwrap_or(event), message))?;
            let id = history.invoke(time, event.process, key, what);
            open.insert(event.process, id);
            keys.entry(key).or_insert_with(|| {
                keyed(&said.invoke)
                    .0
                    .filter(|key| key.as_str().is_some())
                    .map(spell)
                    .unwrap_or_default()
            });
            let end_line = pair.end.map(|end| end.line);
            let (process, line) = (event.process, event.line);
            named.push(OpDescription { process, text, event: index, line, end_line });
        } else if let Some(id) = open.remove(&event.process) {
            match event.kind {
                EventType::Ok if !pairs[id as usize].is_blank => {
                    history.ok(id, time, history.op(id).what.clone());
                }
                EventType::Fail => history.fail(id, time),
                EventType::Ok | EventType::Info | EventType::Invoke => history.info(id, time),
            }
        }
    }
    Ok(LoadedHistory { history, named, keys })
}

/// Returns a note on how often and how far the times go backward, if they do. The check uses the
/// order of the lines, which may then be wrong.
pub(super) fn backwards(events: &[RawEvent]) -> Option<String> {
    let (mut last, mut count, mut most) = (0, 0, 0);
    for at in events.iter().filter_map(|event| event.time_us) {
        if at < last {
            (count, most) = (count + 1, most.max(last - at));
        }
        last = last.max(at);
    }
    let lines = if count == 1 { "1 line has".to_owned() } else { format!("{count} lines have") };
    (count > 0).then(|| {
        let most = Time(most);
        format!(
            "{lines} an earlier time than a preceding line, by up to {most} s; the check used the \
             order of the lines"
        )
    })
}

struct LinearizabilityCheck<M: Model> {
    model: M,
    judge: LinearizabilityChecker<M>,
    named: Vec<OpDescription>,
    /// The names of the keys, by id.
    keys: BTreeMap<u32, String>,
    notes: Vec<String>,
}

impl<M: Model> LinearizabilityCheck<M> {
    /// Says which operation of the witness found what another one left that ended in `:fail`.
    fn aborted(&self, witness: &[u32]) -> Option<String> {
        let start = self.model.init();
        let failed = |op: &&crate::Op<M::Op>| op.end == OpStatus::Failed;
        let found = witness.iter().find_map(|&id| {
            let read = self.judge.op(id);
            let explains = |of: &crate::Op<M::Op>| {
                let could_be_seen = of.key == read.key && of.call < read.ret;
                let left = self.model.step(&start, &of.what).filter(|_| could_be_seen);
                left.is_some_and(|left| self.model.step(&left, &read.what).is_some())
            };
            let is_read = read.ret != NEVER && self.model.is_read(&read.what);
            let is_odd = is_read && self.model.step(&start, &read.what).is_none();
            let mut ops = (0..).zip(self.judge.ops()).filter(|(_, op)| failed(op));
            let write = is_odd.then(|| ops.find(|(_, op)| explains(op)))??;
            Some((id, write.0))
        });
        let (read, write) = found?;
        let [read, write] = [read, write].map(|id: u32| &self.named[id as usize]);
        Some(format!(
            "{read} returned the value of {write}, which ended in :fail and so did not happen; a \
             request that timed out must end in :info"
        ))
    }
}

impl<M: Model> HistoryChecker for LinearizabilityCheck<M> {
    fn advance(&mut self, steps: u64) -> Progress {
        self.judge.advance_until_violation(steps)
    }

    fn steps(&self) -> u64 {
        self.judge.steps()
    }

    fn report(&self) -> CheckResult {
        let standing = self.judge.status();
        let found = self.judge.violations().into_iter().next().map(|violation| violation.witness);
        let ids = found.as_ref().map_or(&[][..], |witness| &witness.ops);
        let name = |id: &u32| self.named[*id as usize].clone();
        let ops: Vec<_> = ids.iter().map(|id| (self.judge.op(*id), name(id))).collect();
        let describe = |op: &crate::Op<M::Op>| {
            let named = ops.iter().find(|(other, _)| other.call == op.call);
            named.map_or_else(String::new, |(_, named)| named.to_string())
        };
        let refs: Vec<_> = ops.iter().map(|(op, _)| *op).collect();
        let last = ops.iter().filter(|(op, _)| op.ret != NEVER).max_by_key(|(op, _)| op.ret);
        CheckResult {
            standing,
            operations: self.judge.len(),
            steps: self.judge.steps(),
            minimal: found.as_ref().is_some_and(|witness| witness.minimal),
            turned_line: last.and_then(|(_, named)| named.end_line),
            why: explain(&refs, &describe),
            notes: self.aborted(ids).into_iter().chain(self.notes.iter().cloned()).collect(),
            witness: ops.iter().map(|(_, named)| named.clone()).collect(),
            keys: self
                .judge
                .key_statuses()
                .map(|(key, how)| (self.keys[&key].clone(), how))
                .collect(),
            models: Vec::new(),
            anomalies: Vec::new(),
        }
    }

    fn operations(&self) -> &[OpDescription] {
        &self.named
    }

    fn linearization(&self) -> Vec<OpDescription> {
        let order: Vec<u32> = match self.judge.verdict() {
            crate::Verdict::Linearizable { points } => points.iter().map(|it| it.op).collect(),
            crate::Verdict::NotLinearizable { .. } => self.judge.partial_linearization(),
            crate::Verdict::Unknown { .. } => Vec::new(),
        };
        order.into_iter().map(|op| self.named[op as usize].clone()).collect()
    }
}
