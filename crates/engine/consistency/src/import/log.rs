//! The parsed events of a history, with their values packed into one arena.

use super::interner::NameTable;
use super::{Fault, Value};

/// The position of nil, with which every arena starts.
pub(super) const NIL_POSITION: u32 = 0;

/// The `type` field of an event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EventType {
    /// The operation begins.
    Invoke,
    /// The operation took effect.
    Ok,
    /// The operation certainly did not take effect.
    Fail,
    /// The outcome of the operation is unknown.
    Info,
}

impl EventType {
    pub(super) fn of(word: &str) -> Option<Self> {
        Some(match word {
            "invoke" => Self::Invoke,
            "ok" => Self::Ok,
            "fail" => Self::Fail,
            "info" => Self::Info,
            _ => return None,
        })
    }
}

/// One event of a client. [`EventLog::op`] returns its operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RawEvent {
    /// The process that ran the operation.
    pub process: u32,
    /// The type of the event.
    pub kind: EventType,
    /// The time in microseconds, if the file gives one.
    pub time_us: Option<u64>,
    /// The line of the event in the file, counted from 1.
    pub line: usize,
    /// The id of the operation's name.
    pub(super) name: u32,
    /// False if the file leaves out the operation's name.
    pub(super) is_named: bool,
    /// True if the event has `:final? true`, which marks a read after the system has converged.
    pub(super) is_final: bool,
    /// The positions of the key and the value in the arena. Nil is at position 0.
    pub(super) key: u32,
    pub(super) value: u32,
}

/// An operation as it appears in an event, before a model interprets it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RawOp<'a> {
    /// The operation's name.
    pub f: &'a str,
    /// The key, if it is given separately from the value.
    pub key: Option<Value<'a>>,
    /// The operation's value.
    pub value: Value<'a>,
}

impl<'a> RawOp<'a> {
    /// Splits the operation into its key and its value.
    ///
    /// The value may be a pair `[key value]`. The pair of a `cas` is read this way only if its
    /// second element is also a sequence. A `cas` may also have the flat value `[key old new]`.
    #[must_use]
    pub fn keyed(&self) -> (Option<Value<'a>>, Value<'a>) {
        if let (None, Value::Seq(items)) = (self.key, self.value)
            && let Some([key, value]) = items.exactly()
            && (self.f != "cas" || matches!(value, Value::Seq(_)))
        {
            return (Some(key), value);
        }
        self.flat_cas().map_or((self.key, self.value), |(key, pair)| (Some(key), pair))
    }

    /// Returns the key and `[old new]` of a `cas` whose value is `[key old new]`.
    pub(super) fn flat_cas(&self) -> Option<(Value<'a>, Value<'a>)> {
        let (None, Value::Seq(mut items)) = (self.key, self.value) else { return None };
        let key = items.next().filter(|_| self.f == "cas" && items.len() == 2)?;
        Some((key, Value::Seq(items)))
    }
}

/// The parts of a file that are not events of clients.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Skipped {
    /// The number of events of Jepsen's nemesis.
    pub nemesis_events: usize,
    /// The number of `info` events of other processes that have a keyword as their name.
    pub helper_events: usize,
    /// The number of log lines that are neither events nor blank.
    pub lines: usize,
}

/// The events of a history, in the order of the file. It dereferences to a slice of events.
#[derive(Clone, Debug)]
pub struct EventLog {
    pub(super) events: Vec<RawEvent>,
    /// The packed keys and values.
    pub(super) arena: Vec<u8>,
    /// The names of the operations.
    pub(super) names: NameTable,
    /// The field `index` of each event. It is empty unless every event has that field.
    pub(super) indices: Vec<u64>,
    /// The name of an unused field that looks like a key, and a line that shows its second value.
    pub(super) likely_key: Option<(String, usize)>,
    /// The faults that the nemesis injected, in order of their start.
    pub faults: Vec<Fault>,
    /// The parts of the file that are not events of clients.
    pub skipped: Skipped,
    /// The assumptions made while reading the file, as clauses for the user.
    pub notes: Vec<String>,
    /// False if the file has only completions, so that the real-time order is unknown. Each
    /// completion is then preceded by a copy of itself as its invocation.
    pub has_invocations: bool,
    /// True if the events of the clients have no process, so that each transaction has its own.
    pub(super) is_anonymous: bool,
}

impl Default for EventLog {
    fn default() -> Self {
        Self {
            events: Vec::new(),
            arena: vec![super::packed::tag::NIL],
            names: NameTable::default(),
            indices: Vec::new(),
            likely_key: None,
            faults: Vec::new(),
            skipped: Skipped::default(),
            notes: Vec::new(),
            is_anonymous: false,
            has_invocations: true,
        }
    }
}

impl std::ops::Deref for EventLog {
    type Target = [RawEvent];

    fn deref(&self) -> &[RawEvent] {
        &self.events
    }
}

impl EventLog {
    /// Returns the name of an event's operation.
    #[must_use]
    pub fn f(&self, event: &RawEvent) -> &str {
        self.names.name(event.name)
    }

    /// Returns the operation of an event.
    #[must_use]
    pub fn op(&self, event: &RawEvent) -> RawOp<'_> {
        let key = Some(self.value(event.key)).filter(|key| !matches!(key, Value::Nil));
        RawOp { f: self.f(event), key, value: self.value(event.value) }
    }

    /// Returns the distinct names of the operations, in order of appearance.
    pub fn operation_names(&self) -> impl Iterator<Item = &str> {
        self.names.names()
    }

    /// Estimates the memory of the events together with a checker's copy of them, in bytes.
    pub(super) fn loaded_bytes(&self) -> usize {
        const BYTES_PER_PACKED_BYTE: usize = 4;
        const BYTES_PER_EVENT: usize = 110;
        BYTES_PER_PACKED_BYTE * self.arena.len() + BYTES_PER_EVENT * self.events.len()
    }

    pub(super) fn value(&self, position: u32) -> Value<'_> {
        Value::at(&self.arena[position as usize..])
    }

    /// Gives each completion an invocation, if the history consists of completed transactions.
    pub(super) fn add_missing_invocations(&mut self) {
        let are_transactions = self.first().is_some_and(|event| self.f(event) == "txn");
        if !are_transactions || self.iter().any(|event| event.kind == EventType::Invoke) {
            return;
        }
        let both = |&end: &RawEvent| [RawEvent { kind: EventType::Invoke, ..end }, end];
        self.events = self.iter().flat_map(both).collect();
        // A fault's start and end count events, and each event has become two.
        for fault in &mut self.faults {
            (fault.start, fault.end) = (2 * fault.start, fault.end.map(|end| 2 * end));
        }
        self.indices = self.indices.iter().flat_map(|&index| [index; 2]).collect();
        self.has_invocations = false;
    }
}
