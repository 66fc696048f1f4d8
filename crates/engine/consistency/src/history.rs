//! Histories of operations, and the checkers for them.
//!
//! An operation has an invocation and, unless it is pending, a completion.

pub mod checker;
pub mod linearization;
pub mod model;
#[cfg(feature = "import")]
pub(crate) mod queues;
#[cfg(feature = "import")]
pub(crate) mod recent;
pub mod session;
pub mod staleness;
pub mod transactions;
pub mod verdict;
pub mod witness;
#[cfg(feature = "import")]
pub mod workload;
#[cfg(feature = "import")]
pub mod zones;

mod fingerprint;
mod real_time;
mod visited;

use machine::Time;

/// The status of an operation. The outcomes have the meaning of Jepsen's `ok`, `fail` and `info`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OpStatus {
    /// The operation has not completed. It may take effect at any time after its invocation, or
    /// never.
    Pending,
    /// The operation took effect between its invocation and its return.
    Ok,
    /// The operation certainly did not take effect.
    Failed,
    /// The outcome is unknown. The operation may take effect at any time after its invocation, or
    /// never.
    Unknown,
}

/// One operation of one process on one key. `I` is the model's operation type, which includes the
/// result.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Op<I> {
    /// The process that invoked the operation.
    pub process: u32,
    /// The object that the operation accesses. Objects are checked separately, because
    /// linearizability is local (Herlihy and Wing 1990, Theorem 1).
    pub key: u32,
    /// The request and, once the status is [`OpStatus::Ok`], its result.
    pub data: I,
    /// The status of the operation.
    pub end: OpStatus,
    /// The time of the invocation.
    pub invoked: Time,
    /// The time of the completion, whatever the outcome.
    pub ended: Option<Time>,
    /// The index of the invocation among all events of the history. The checkers use this order
    /// rather than the times, because several events may occur in the same microsecond.
    pub call: u32,
    /// The index of the return, or [`NEVER`] if the status is not [`OpStatus::Ok`].
    pub ret: u32,
}

impl<I> Op<I> {
    /// Returns true if this operation returned before `other` was invoked.
    #[must_use]
    pub fn precedes(&self, other: &Self) -> bool {
        self.ret < other.call
    }
}

/// The value of [`Op::ret`] for an operation that has not returned.
pub const NEVER: u32 = u32::MAX;

/// An invocation or a completion in the log of a history.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Event {
    /// The index of the operation.
    pub op: u32,
    /// True for a completion, and false for an invocation.
    pub end: bool,
}

/// The requests that processes made and the responses that they received, in chronological order.
///
/// ```
/// use consistency::{History, RegisterOp::{Read, Write}};
/// use machine::Time;
/// let mut history = History::default();
/// let write = history.invoke(Time(10), 0, 0, Write(7));
/// let read = history.invoke(Time(20), 1, 0, Read(0)); // the result is not known yet
/// history.ok(read, Time(30), Read(7));
/// history.info(write, Time(40)); // its client gave up waiting
/// assert_eq!(history.ops().len(), 2);
/// ```
#[derive(Clone, Debug)]
pub struct History<I> {
    ops: Vec<Op<I>>,
    log: Vec<Event>,
}

impl<I> Default for History<I> {
    fn default() -> Self {
        Self { ops: Vec::new(), log: Vec::new() }
    }
}

impl<I> History<I> {
    /// Records an invocation and returns the id of the new operation. Ids count from 0.
    ///
    /// Events must arrive in chronological order. A time earlier than that of the previous event is
    /// raised to that time.
    pub fn invoke(&mut self, at: Time, process: u32, key: u32, data: I) -> u32 {
        let op = self.ops.len() as u32;
        let invoked = at.max(self.last());
        let call = self.log.len() as u32;
        self.ops.push(Op {
            process,
            key,
            data,
            end: OpStatus::Pending,
            invoked,
            ended: None,
            call,
            ret: NEVER,
        });
        self.log.push(Event { op, end: false });
        debug_assert_eq!(self.last(), invoked, "a log is in the order of time");
        op
    }

    /// Records that an operation returned. `data` is the operation with its result.
    pub fn ok(&mut self, op: u32, at: Time, data: I) {
        debug_assert!((op as usize) < self.ops.len(), "no operation {op}");
        self.ops[op as usize].ret = self.log.len() as u32;
        self.ops[op as usize].data = data;
        self.end(op, at, OpStatus::Ok);
    }

    /// Records that an operation returned, if its invocation already had the result.
    pub fn returned(&mut self, op: u32, at: Time) {
        self.ops[op as usize].ret = self.log.len() as u32;
        self.end(op, at, OpStatus::Ok);
    }

    /// Records that an operation certainly did not take effect.
    pub fn fail(&mut self, op: u32, at: Time) {
        self.end(op, at, OpStatus::Failed);
    }

    /// Records that the process gave up on an operation, which may still take effect.
    pub fn info(&mut self, op: u32, at: Time) {
        self.end(op, at, OpStatus::Unknown);
    }

    fn end(&mut self, op: u32, at: Time, end: OpStatus) {
        let ended = at.max(self.last());
        let operation = &mut self.ops[op as usize];
        debug_assert_eq!(operation.end, OpStatus::Pending, "operation {op} ends twice");
        operation.end = end;
        debug_assert!(ended >= operation.invoked, "operation {op} ends before it begins");
        operation.ended = Some(ended);
        self.log.push(Event { op, end: true });
    }

    /// Ends the history by marking the outcome of every pending operation as unknown.
    pub fn close(&mut self) {
        let at = self.last();
        for op in 0..self.ops.len() {
            if self.ops[op].end == OpStatus::Pending {
                self.end(op as u32, at, OpStatus::Unknown);
            }
        }
        debug_assert!(self.log.len() == 2 * self.ops.len(), "every operation ends once");
    }

    /// Returns the operations in order of invocation.
    #[must_use]
    pub fn ops(&self) -> &[Op<I>] {
        &self.ops
    }

    /// Returns the operation with the given id.
    #[must_use]
    pub fn op(&self, op: u32) -> &Op<I> {
        &self.ops[op as usize]
    }

    /// Returns the events in order.
    #[must_use]
    pub fn log(&self) -> &[Event] {
        &self.log
    }

    /// Returns the time of the event with index `event`.
    #[must_use]
    pub fn time(&self, event: usize) -> Time {
        let Event { op, end } = self.log[event];
        let op = &self.ops[op as usize];
        if end { op.ended.unwrap_or(op.invoked) } else { op.invoked }
    }

    /// Returns the time of the last event, or zero if the history is empty.
    #[must_use]
    pub fn last(&self) -> Time {
        self.log.len().checked_sub(1).map_or(Time::ZERO, |last| self.time(last))
    }
}
