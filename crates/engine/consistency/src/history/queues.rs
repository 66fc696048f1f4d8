//! An O(n log n) linearizability check for queues whose enqueued values are distinct.
//!
//! If no value is enqueued twice, each dequeue identifies its enqueue. `excerpt` forms these pairs,
//! `schedule` orders them, and `refutation` finds a witness if there is no order.
//!
//! A *drain* is a series of dequeues, of which the last finds the queue empty. Other operations may
//! take effect between them. A drain with an unknown outcome may remove any number of elements.

mod excerpt;
mod refutation;
mod schedule;

use crate::history::checker::Status;
use crate::history::model::QueueOp;
use crate::history::verdict::{Budget, Witness};
use crate::history::{History, NEVER, OpStatus};
use excerpt::{Excerpt, QueueIndex};
use machine::{Limit, Progress};
use refutation::Refutation;
use schedule::Point;
use std::collections::{BTreeMap, BTreeSet};

/// The memory that the check needs for one operation or one drained element, in bytes.
const BYTES_PER_ITEM: usize = 100;

/// The order in which elements must leave a queue.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Discipline {
    /// The order in which they were enqueued.
    Fifo,
    /// Any order.
    Unordered,
}

/// A complete history of queues, one for each key. The keys count from 0.
pub(crate) struct QueueHistory {
    pub(crate) discipline: Discipline,
    /// The operations. A drain appears as its last dequeue, which is empty or unknown.
    pub(crate) history: History<QueueOp>,
    /// The elements that each drain returned, by the id of the drain.
    pub(crate) drains: BTreeMap<u32, Vec<u32>>,
}

impl QueueHistory {
    /// A dequeue that found the queue empty.
    pub(crate) const EMPTY: QueueOp = QueueOp::Dequeue(0);

    /// Returns an enqueue whose value had been enqueued before. Failed enqueues do not count.
    pub(crate) fn repeated_enqueue(&self) -> Option<u32> {
        let ops = self.history.ops().iter().zip(0..).filter(|(op, _)| op.end != OpStatus::Failed);
        let enqueues = ops.filter_map(|(op, id)| match op.data {
            QueueOp::Enqueue(value) => Some(((op.key, value), id)),
            QueueOp::Dequeue(_) | QueueOp::UnknownDequeue => None,
        });
        let mut enqueues: Vec<_> = enqueues.collect();
        enqueues.sort_unstable();
        enqueues.windows(2).filter(|pair| pair[0].0 == pair[1].0).map(|pair| pair[1].1).min()
    }

    /// Returns the elements that an operation returned.
    pub(crate) fn returned(&self, op: u32) -> impl Iterator<Item = u32> {
        let single = match self.history.op(op).data {
            Self::EMPTY | QueueOp::Enqueue(_) | QueueOp::UnknownDequeue => None,
            QueueOp::Dequeue(value) => Some(value),
        };
        self.drains.get(&op).into_iter().flatten().copied().chain(single)
    }

    /// Returns the operations in the order of their points. A drain appears at its last point.
    fn order(&self, mut points: Vec<Point>) -> Vec<u32> {
        points.sort_unstable();
        let mut listed = BTreeSet::new();
        let is_last = |op: &u32| !self.drains.contains_key(op) || listed.insert(*op);
        let mut order: Vec<u32> =
            points.iter().rev().map(|point| point.op).filter(is_last).collect();
        order.reverse();
        order
    }
}

/// A linearizability checker for a [`QueueHistory`] without repeated enqueues.
pub(crate) struct QueueChecker {
    source: QueueHistory,
    /// The queues that are still to be checked.
    waiting: std::vec::IntoIter<QueueIndex>,
    /// The status of each queue that has been checked.
    statuses: Vec<Status>,
    /// The linearization points of the queues that hold.
    points: Vec<Point>,
    /// The earliest violation, with the first event at which it can be.
    refutation: Option<(u32, Refutation)>,
    exceeds_memory: bool,
    steps: u64,
}

impl QueueChecker {
    pub(crate) fn new(source: QueueHistory, budget: Budget) -> Self {
        let items =
            source.history.ops().len() + source.drains.values().map(Vec::len).sum::<usize>();
        let exceeds_memory = items.saturating_mul(BYTES_PER_ITEM) > budget.bytes;
        let queues = if exceeds_memory { Vec::new() } else { QueueIndex::of_each_key(&source) };
        Self {
            source,
            waiting: queues.into_iter(),
            statuses: Vec::new(),
            points: Vec::new(),
            refutation: None,
            exceeds_memory,
            steps: 0,
        }
    }

    /// Continues the check for about `steps` steps. A pass over one queue is never interrupted.
    pub(crate) fn advance(&mut self, steps: u64) -> Progress {
        let until = self.steps.saturating_add(steps);
        while self.steps < until {
            let cost = match (self.waiting.next(), &mut self.refutation) {
                (Some(queue), _) => Some(self.check(queue)),
                (None, Some((_, refutation))) => refutation.step(&self.source),
                (None, None) => None,
            };
            let Some(cost) = cost else { return Progress::Done };
            self.steps += cost;
        }
        Progress::Working
    }

    /// Checks one queue, and returns the cost in steps.
    fn check(&mut self, queue: QueueIndex) -> u64 {
        let cost = queue.ops.len() as u64;
        let whole = Excerpt { source: &self.source, queue: &queue, kept: &queue.ops, until: NEVER };
        let outcome = whole.linearize();
        self.statuses.push(if outcome.is_ok() { Status::Holds } else { Status::Violated });
        match outcome {
            Ok(points) => self.points.extend(points),
            Err(event) if self.refutation.as_ref().is_none_or(|(other, _)| event < *other) => {
                self.refutation = Some((event, Refutation::new(&self.source, queue, event)));
            }
            Err(_) => {}
        }
        cost
    }

    pub(crate) fn status(&self) -> Status {
        match &self.refutation {
            _ if self.exceeds_memory => Status::Unknown(Limit::Memory),
            Some((_, refutation)) if refutation.is_located() => Status::Violated,
            None if self.waiting.len() == 0 => Status::Holds,
            _ => Status::Unknown(Limit::Slice),
        }
    }

    /// Returns the status of each key that has been checked, in ascending order of key.
    pub(crate) fn key_statuses(&self) -> impl Iterator<Item = (u32, Status)> {
        (0..).zip(self.statuses.iter().copied())
    }

    pub(crate) fn witness(&self) -> Option<Witness> {
        self.refutation.as_ref()?.1.witness(&self.source)
    }

    /// Returns a valid order, or an order of the witness, or nothing if the verdict is unknown.
    pub(crate) fn linearization(&self) -> Vec<u32> {
        match &self.refutation {
            Some((_, refutation)) => {
                refutation.partial_linearization(&self.source).unwrap_or_default()
            }
            None if self.status() == Status::Holds => self.source.order(self.points.clone()),
            None => Vec::new(),
        }
    }

    pub(crate) fn steps(&self) -> u64 {
        self.steps
    }

    pub(crate) fn history(&self) -> &History<QueueOp> {
        &self.source.history
    }
}
