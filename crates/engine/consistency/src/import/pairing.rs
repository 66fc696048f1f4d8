//! Pairs each invocation with its completion.

use super::outcome::{is_conditional, is_refused};
use super::progress::ProgressReporter;
use super::result::displayed;
use super::{EventLog, EventType, LoadError, OpDescription, ParseError, RawEvent, RawOp, Value};
use crate::OpStatus;
use i18n::tr;
use std::collections::BTreeMap;
use std::rc::Rc;

/// The maximum number of characters in the description of an operation.
const TEXT_MAX: usize = 1_000;

/// The operations of a history, in order of invocation. A checker keeps them in an `Rc`, so that it
/// can describe an operation on demand.
#[derive(Debug)]
pub struct Operations {
    events: Rc<EventLog>,
    pairs: Vec<Pair>,
    /// For each event, the index of its operation.
    owners: Vec<u32>,
}

/// The indices of the events of one operation.
#[derive(Clone, Copy, Debug)]
struct Pair {
    invoke: u32,
    /// The completion. It has no meaning while the status is pending.
    end: u32,
    status: OpStatus,
}

/// One operation of a history: an invocation, and its completion if there is one.
#[derive(Clone, Copy)]
pub struct Operation<'a> {
    /// The index of the operation, which is also its id in a loaded [`crate::History`].
    pub index: usize,
    events: &'a EventLog,
    pair: Pair,
}

impl<'a> Operation<'a> {
    /// Returns the operation's name.
    #[must_use]
    pub fn f(self) -> &'a str {
        self.events.f(self.invoke_event())
    }

    /// Returns the operation as it was invoked.
    #[must_use]
    pub fn invoke(self) -> RawOp<'a> {
        self.events.op(self.invoke_event())
    }

    /// Returns the operation with its result, if the result is known.
    #[must_use]
    pub fn ok(self) -> Option<RawOp<'a>> {
        let end = self.end_event().filter(|_| self.status() == OpStatus::Ok)?;
        Some(self.events.op(end))
    }

    /// Returns the outcome. It is unknown for a skipped read of nil. A `cas`, an `acquire` or a
    /// `release` that returned a refusal has failed.
    #[must_use]
    pub fn status(self) -> OpStatus {
        self.pair.status
    }

    /// Returns true for a `cas` or an `acquire` that ended in `ok` with a refusal, which is an
    /// observation of the state. A refused `release` is none, because it may come from a process
    /// that does not own the lock.
    #[must_use]
    pub fn is_refused(self) -> bool {
        self.status() == OpStatus::Failed
            && self.end_event().is_some_and(|end| end.kind == EventType::Ok)
            && self.f() != "release"
    }

    /// Returns the status in the checked history, in which a refusal is a successful read.
    pub(super) fn checked_status(self) -> OpStatus {
        if self.is_refused() { OpStatus::Ok } else { self.status() }
    }

    /// Returns the index of the invocation among the events.
    #[must_use]
    pub fn start(self) -> usize {
        self.pair.invoke as usize
    }

    /// Returns the index of the completion among the events.
    #[must_use]
    pub fn end(self) -> Option<usize> {
        (self.pair.status != OpStatus::Pending).then_some(self.pair.end as usize)
    }

    /// Returns the invocation.
    #[must_use]
    pub fn invoke_event(self) -> &'a RawEvent {
        &self.events[self.start()]
    }

    /// Returns the completion.
    #[must_use]
    pub fn end_event(self) -> Option<&'a RawEvent> {
        self.end().map(|end| &self.events[end])
    }

    /// Returns the description of the operation with the given text.
    #[must_use]
    pub fn describe(self, text: String) -> OpDescription {
        let &RawEvent { process, line, .. } = self.invoke_event();
        let end_line = self.end_event().map(|end| end.line);
        let text =
            if self.is_refused() { tr!("refused {operation}", operation = text) } else { text };
        let is_plain = text.len() <= TEXT_MAX && !text.contains(char::is_control);
        let text = if is_plain { text } else { displayed(&text, TEXT_MAX) };
        OpDescription { process, text, event: self.start(), line, end_line }
    }

    /// Returns the size of the packed value of the last event, in bytes.
    pub(super) fn result_size(self) -> usize {
        let event = self.end_event().unwrap_or(self.invoke_event());
        super::packed::size(&self.events.arena[event.value as usize..])
    }

    /// Returns an error on the line of the result, or else of the invocation.
    pub(super) fn error(self, message: String) -> ParseError {
        let ok = self.end_event().filter(|_| self.status() == OpStatus::Ok);
        error_at(ok.unwrap_or(self.invoke_event()), message)
    }
}

/// Returns an error on the line of an event.
pub(super) fn error_at(event: &RawEvent, message: String) -> ParseError {
    ParseError { line: event.line, column: 1, message }
}

/// Processes with a lower number than this are looked up in an array.
const SMALL_PROCESSES: u32 = 1 << 20;

/// The operation that each process is running.
#[derive(Default)]
struct Running {
    /// The processes with small numbers, which are the usual ones.
    small: Vec<Option<u32>>,
    large: BTreeMap<u32, Option<u32>>,
}

impl Running {
    fn of(&mut self, process: u32) -> &mut Option<u32> {
        if process >= SMALL_PROCESSES {
            return self.large.entry(process).or_default();
        }
        if process as usize >= self.small.len() {
            self.small.resize(process as usize + 1, None);
        }
        &mut self.small[process as usize]
    }
}

impl Operations {
    /// Finds the completion of each invocation. A read of nil has no result if `nil_is_unknown` is
    /// true for its key. `refusal` is a further result by which an operation reports a refusal.
    pub(super) fn pair(
        events: &Rc<EventLog>,
        nil_is_unknown: &dyn Fn(Option<Value<'_>>) -> bool,
        refusal: Option<Value<'_>>,
        progress: &mut ProgressReporter<'_>,
    ) -> Result<Self, LoadError> {
        let mut pairs: Vec<Pair> = Vec::with_capacity(events.len() / 2);
        let mut owners = Vec::with_capacity(events.len());
        let mut running = Running::default();
        for (index, event) in events.iter().enumerate() {
            progress.tick(1)?;
            let process = event.process;
            let slot = running.of(process);
            let pending = slot.map(|op| &events[pairs[op as usize].invoke as usize]);
            check_order(events, pending, event).map_err(|message| error_at(event, message))?;
            // After that check, the event is an invocation exactly if its process is idle.
            let Some(op) = slot.take() else {
                *slot = Some(pairs.len() as u32);
                owners.push(pairs.len() as u32);
                pairs.push(Pair { invoke: index as u32, end: 0, status: OpStatus::Pending });
                continue;
            };
            let pair = &mut pairs[op as usize];
            pair.end = index as u32;
            let invoke = || events.op(&events[pair.invoke as usize]);
            let was_refused = || {
                is_conditional(events.f(event)) && is_refused(invoke(), events.op(event), refusal)
            };
            let is_unknown_read = || {
                events.f(event) == "read"
                    && events.op(event).keyed().1 == Value::Nil
                    && nil_is_unknown(invoke().keyed().0)
            };
            pair.status = match event.kind {
                EventType::Ok if was_refused() => OpStatus::Failed,
                EventType::Ok if !is_unknown_read() => OpStatus::Ok,
                EventType::Fail => OpStatus::Failed,
                EventType::Ok | EventType::Info | EventType::Invoke => OpStatus::Unknown,
            };
            owners.push(op);
        }
        Ok(Self { events: Rc::clone(events), pairs, owners })
    }

    /// Returns the events.
    #[must_use]
    pub fn events(&self) -> &EventLog {
        &self.events
    }

    /// Returns the number of operations.
    #[must_use]
    pub fn len(&self) -> usize {
        self.pairs.len()
    }

    /// Returns true if there are no operations.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.pairs.is_empty()
    }

    /// Returns the operation with the given index.
    #[must_use]
    pub fn get(&self, index: usize) -> Operation<'_> {
        Operation { index, events: &self.events, pair: self.pairs[index] }
    }

    /// Returns the operation that the event with the given index invokes or completes.
    #[must_use]
    pub fn of_event(&self, event: usize) -> Operation<'_> {
        self.get(self.owners[event] as usize)
    }

    /// Returns all operations in order of invocation.
    pub fn iter(&self) -> impl Iterator<Item = Operation<'_>> {
        (0..self.len()).map(|index| self.get(index))
    }
}

/// Checks that an event may follow the `pending` invocation of its process.
fn check_order(
    events: &EventLog,
    pending: Option<&RawEvent>,
    event: &RawEvent,
) -> Result<(), String> {
    let name = |event: &RawEvent| Value::Text(events.f(event)).key_name().into_owned();
    let process = event.process;
    match (pending, event.kind) {
        (None, EventType::Invoke) => Ok(()),
        (None, _) if !event.is_named => {
            Err(tr!("process {process} completes an operation without having invoked it"))
        }
        (None, _) => Err(tr!(
            "process {process} completes {operation} without having invoked it",
            operation = name(event)
        )),
        (Some(invocation), EventType::Invoke) => Err(tr!(
            "process {process} invokes {operation} while its {pending} from line {line} is still \
             pending",
            operation = name(event),
            pending = name(invocation),
            line = invocation.line
        )),
        (Some(invocation), _) if invocation.name == event.name => Ok(()),
        (Some(_), EventType::Fail | EventType::Info) if !event.is_named => Ok(()),
        (Some(invocation), _) => Err(tr!(
            "process {process} completes {operation}, but it invoked {invoked} on line {line}",
            operation = name(event),
            invoked = name(invocation),
            line = invocation.line
        )),
    }
}
