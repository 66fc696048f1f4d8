//! Finds the shortest violating prefix of a queue's history, and shrinks it to a minimal witness.
//!
//! A witness has the same meaning as in [`crate::history::witness`], but each trial is decided
//! without a search.

use super::QueueHistory;
use super::excerpt::{Excerpt, QueueIndex};
use crate::history::model::QueueOp;
use crate::history::verdict::Witness;
use crate::history::{NEVER, real_time};

/// The work on one queue that is known not to be linearizable.
pub(super) struct Refutation {
    queue: QueueIndex,
    /// The operations of the witness, in ascending order.
    kept: Vec<u32>,
    /// The last event of the violating prefix.
    until: u32,
    phase: Phase,
}

enum Phase {
    /// The shortest violating prefix ends at one of `returns`, and probably at an early one. The
    /// next trial covers at most `stride` of them.
    Locate {
        returns: Vec<u32>,
        stride: usize,
    },
    /// Relax everything that had left the queue when the last operation began.
    Recent,
    /// Relax blocks of `len` operations, from index `start` on. Each pass halves `len`.
    Block {
        len: usize,
        start: usize,
    },
    Done,
}

impl Refutation {
    /// Starts the work. Every prefix that ends before the event `first` is linearizable.
    pub(super) fn new(source: &QueueHistory, queue: QueueIndex, first: u32) -> Self {
        let returns = queue.ops.iter().map(|&op| source.history.op(op).ret);
        let mut returns: Vec<u32> = returns.filter(|ret| (first..NEVER).contains(ret)).collect();
        returns.sort_unstable();
        Self { queue, kept: Vec::new(), until: 0, phase: Phase::Locate { returns, stride: 1 } }
    }

    /// Returns true once the violating prefix is known.
    pub(super) fn is_located(&self) -> bool {
        !matches!(self.phase, Phase::Locate { .. })
    }

    /// Runs at most one trial, and returns its cost in steps. Returns `None` if no work is left.
    pub(super) fn step(&mut self, source: &QueueHistory) -> Option<u64> {
        let size = self.kept.len();
        self.phase = match std::mem::replace(&mut self.phase, Phase::Done) {
            Phase::Done => return None,
            Phase::Locate { returns, stride } => self.locate(source, returns, stride),
            Phase::Recent => {
                self.try_keeping(source, self.recent(source));
                Phase::Block { len: self.kept.len().div_ceil(2), start: 0 }
            }
            Phase::Block { len, start } if start < size => {
                let rest = [&self.kept[..start], &self.kept[size.min(start + len)..]].concat();
                let is_relaxed = self.try_keeping(source, rest);
                Phase::Block { len, start: if is_relaxed { start } else { start + len } }
            }
            Phase::Block { len: 0 | 1, .. } => Phase::Done,
            Phase::Block { len, .. } => Phase::Block { len: len.div_ceil(2), start: 0 },
        };
        Some((size.max(self.kept.len()) + self.queue.unknown_count()) as u64)
    }

    fn locate(&mut self, source: &QueueHistory, mut returns: Vec<u32>, stride: usize) -> Phase {
        let probe = stride.min(returns.len().div_ceil(2)) - 1;
        self.until = returns[probe];
        let begun = self.queue.ops.partition_point(|&op| source.history.op(op).call < self.until);
        self.kept = self.queue.ops[..begun].to_vec();
        if returns.len() > 1 && self.excerpt(source, &self.kept).linearize().is_ok() {
            return Phase::Locate { returns: returns.split_off(probe + 1), stride: 2 * stride };
        }
        returns.truncate(probe + 1);
        if probe == 0 { Phase::Recent } else { Phase::Locate { returns, stride } }
    }

    /// Returns the kept operations that had not returned when the last one began, and the enqueues
    /// of the elements that were still in the queue.
    fn recent(&self, source: &QueueHistory) -> Vec<u32> {
        let history = &source.history;
        let cut = history.op(history.log()[self.until as usize].op).call;
        let is_recent = |op: u32| history.op(op).ret > cut;
        let matters = |&op: &u32| match history.op(op).data {
            QueueOp::Enqueue(value) => {
                is_recent(op) || self.queue.removals_of(value).all(is_recent)
            }
            QueueOp::Dequeue(_) | QueueOp::UnknownDequeue => is_recent(op),
        };
        self.kept.iter().copied().filter(matters).collect()
    }

    /// Makes `kept` the witness if it is still contradictory, and returns true in that case.
    fn try_keeping(&mut self, source: &QueueHistory, kept: Vec<u32>) -> bool {
        let is_contradictory = self.excerpt(source, &kept).linearize().is_err();
        if is_contradictory {
            self.kept = kept;
        }
        is_contradictory
    }

    fn excerpt<'a>(&'a self, source: &'a QueueHistory, kept: &'a [u32]) -> Excerpt<'a> {
        Excerpt { source, queue: &self.queue, kept, until: self.until }
    }

    pub(super) fn witness(&self, source: &QueueHistory) -> Option<Witness> {
        self.is_located().then(|| Witness {
            ops: self.kept.clone(),
            violated_at: source.history.time(self.until as usize),
            minimal: matches!(self.phase, Phase::Done),
        })
    }

    /// Returns an order of a minimal witness that ends with the operation that fits nowhere in it.
    pub(super) fn partial_linearization(&self, source: &QueueHistory) -> Option<Vec<u32>> {
        let ret = |op: &u32| source.history.op(*op).ret;
        let returned = self.kept.iter().copied().filter(|op| ret(op) <= self.until);
        let last = returned.max_by_key(ret).filter(|_| matches!(self.phase, Phase::Done))?;
        let mut others: Vec<u32> = self.kept.iter().copied().filter(|&op| op != last).collect();
        loop {
            let mut order = source.order(self.excerpt(source, &others).linearize().ok()?);
            // The order may use the last operation as a relaxed one, which would explain nothing.
            if order.contains(&last) {
                return None;
            }
            if real_time::is_respected(source.history.ops(), &order) {
                order.push(last);
                return Some(order);
            }
            // Give the relaxed operations their real times. Those with an unknown outcome could
            // replace each other, so all of them get theirs at once.
            let count = others.len();
            others.extend(order.iter().chain(&self.queue.unknown));
            others.sort_unstable();
            others.dedup();
            if others.len() == count {
                return None;
            }
        }
    }
}
