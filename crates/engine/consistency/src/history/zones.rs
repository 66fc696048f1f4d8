//! An O(n log n) linearizability check for read/write registers whose written values are distinct.
//!
//! If no value is written twice, each read identifies its write (Gibbons and Korach 1997). A write
//! and the reads of its value form a *cluster*, which is contiguous in every linearization. A
//! cluster's *zone* lies between its first return and its last invocation (Golab, Li and Shah 2011).
//!
//! Cluster A must precede cluster B if an operation of A returned before an operation of B began. A
//! history is linearizable if and only if no read returns before its write begins, and no two
//! clusters must precede each other. Sorting the clusters by the start of their zones then gives a
//! linearization.
//!
//! The check consumes the events in order, so it finds the shortest violating prefix. At most six
//! operations prove that violation. The general search reduces them to a minimal witness.

mod clusters;
mod latest;
mod subset;

use crate::history::History;
use crate::history::checker::{Status, Violation};
use crate::history::model::{Register, RegisterOp};
use crate::history::verdict::{Budget, LinearizationPoint, Verdict};
use clusters::Clusters;
use machine::{Limit, Progress, Time};
use subset::Subset;

/// A linearizability checker for a complete history of registers.
///
/// It checks a key by its zones if the key has no compare-and-set, and if its initial value and its
/// written values are all different. Failed operations are exempt from both conditions. Every other
/// key is checked by [`crate::LinearizabilityChecker`].
///
/// ```
/// use consistency::history::zones::ZoneChecker;
/// use consistency::{Budget, History, Register, RegisterOp::{Read, Write}};
/// use machine::{Progress, Time};
/// let mut history = History::default();
/// for data in [Write(1), Write(2), Read(2), Write(3), Read(2)] {
///     let op = history.invoke(Time::ZERO, 0, 0, data);
///     history.ok(op, Time::ZERO, data);
/// }
/// let mut check = ZoneChecker::new(Register::default(), history, Budget::default());
/// while check.advance(1_000) == Progress::Working {}
/// assert_eq!(check.violation().map(|found| found.witness.ops.len()), Some(3));
/// ```
pub struct ZoneChecker {
    model: Register,
    history: History<RegisterOp>,
    clusters: Clusters,
    /// The operations of the keys that need the search.
    searched: Subset,
    /// The operations that prove the earliest violation among the other keys.
    refuted: Option<Subset>,
    /// The linearization of all keys.
    order: Vec<u32>,
    phase: Phase,
    /// The index of the next operation or event in the current phase.
    next: usize,
    /// The number of events that were checked by zones.
    steps: u64,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Phase {
    /// Give each write a cluster, and find the keys that need the search.
    Index,
    /// Check each event, or pass it on to the search.
    Scan,
    /// Search the remaining keys, or shrink the violation.
    Search,
    /// Put the clusters of each key in order.
    Order,
    /// Merge the orders of all keys.
    Merge,
    Done,
}

impl ZoneChecker {
    /// Creates a checker. Pending operations get an unknown outcome. The budget applies only to the
    /// keys that need the search.
    #[must_use]
    pub fn new(model: Register, mut history: History<RegisterOp>, budget: Budget) -> Self {
        let has_pending = history.log().len() < 2 * history.ops().len();
        if has_pending {
            history.close();
        }
        Self {
            model,
            clusters: Clusters::new(model.init, history.ops().len()),
            history,
            searched: Subset::new(model, budget),
            refuted: None,
            order: Vec::new(),
            phase: Phase::Index,
            next: 0,
            steps: 0,
        }
    }

    /// Continues the check for about `steps` steps. The check ends with the first minimal witness.
    pub fn advance(&mut self, steps: u64) -> Progress {
        let mut left = usize::try_from(steps).unwrap_or(usize::MAX);
        loop {
            // Except for the search, a phase loops over `total` operations or events, one per step.
            let (total, next_phase) = match self.phase {
                Phase::Done => return Progress::Done,
                _ if left == 0 => return Progress::Working,
                Phase::Search => match self.search(left as u64) {
                    Progress::Done => continue,
                    Progress::Working => return Progress::Working,
                },
                Phase::Index => (self.history.ops().len(), Phase::Scan),
                Phase::Scan => (self.history.log().len(), Phase::Search),
                Phase::Order => (self.history.log().len(), Phase::Merge),
                Phase::Merge => (self.history.ops().len(), Phase::Done),
            };
            let end = total.min(self.next.saturating_add(left));
            let range = self.next as u32..end as u32;
            self.next = end;
            left -= range.len();
            match self.phase {
                Phase::Index => range.for_each(|op| self.clusters.index(&self.history, op)),
                Phase::Scan => range.for_each(|event| self.scan(event)),
                Phase::Order => range.for_each(|event| self.clusters.order(&self.history, event)),
                Phase::Merge => range.for_each(|op| self.merge(op)),
                Phase::Search | Phase::Done => unreachable!("these phases were handled above"),
            }
            if self.next == total {
                (self.phase, self.next) = (next_phase, 0);
            }
        }
    }

    fn scan(&mut self, index: u32) {
        let event = self.history.log()[index as usize];
        if self.clusters.needs_search(event.op) {
            return self.searched.record(&self.history, index);
        }
        self.steps += 1;
        let Some(proof) = self.clusters.scan(&self.history, event) else { return };
        if self.refuted.is_none() {
            self.refuted = Some(self.excerpt(proof, index));
        }
    }

    /// Returns the given operations as of the event with index `last`, inclusive.
    fn excerpt(&self, ops: Vec<u32>, last: u32) -> Subset {
        let events = ops.into_iter().map(|op| self.history.op(op)).flat_map(|op| [op.call, op.ret]);
        let mut events: Vec<u32> = events.filter(|&event| event < last).chain([last]).collect();
        events.sort_unstable();
        events.dedup();
        let mut subset = Subset::new(self.model, Budget::default());
        events.into_iter().for_each(|event| subset.record(&self.history, event));
        // The search takes a few steps on so few operations, and then has a first witness.
        while subset.violation().is_none() && subset.checker.advance(1) == Progress::Working {}
        assert!(subset.violation().is_some(), "the search must confirm a conflict of zones");
        subset
    }

    /// Continues [`Phase::Search`], and moves to the next phase when it is done.
    fn search(&mut self, steps: u64) -> Progress {
        let subset = self.refuted.as_mut().unwrap_or(&mut self.searched);
        if subset.checker.advance_until_violation(steps) == Progress::Working {
            return Progress::Working;
        }
        if subset.checker.status() == Status::Holds {
            self.searched.order().for_each(|op| self.clusters.append(op));
            self.phase = Phase::Order;
        } else {
            self.phase = Phase::Done;
        }
        Progress::Done
    }

    /// Linearizes, at the invocation of `op`, the next operations of its key that have begun.
    fn merge(&mut self, op: u32) {
        while let Some(begun) = self.clusters.take_begun(op) {
            self.order.push(begun);
        }
    }

    /// Returns the current status of the whole history.
    #[must_use]
    pub fn status(&self) -> Status {
        match self.searched.checker.status() {
            _ if self.refuted.is_some() => Status::Violated,
            Status::Holds if self.phase != Phase::Done => Status::Unknown(Limit::Slice),
            status => status,
        }
    }

    /// Returns the status of each key found so far, in ascending order of key.
    pub fn key_statuses(&self) -> impl Iterator<Item = (u32, Status)> {
        let is_scanned = !matches!(self.phase, Phase::Index | Phase::Scan);
        let mut searched = self.searched.checker.key_statuses().peekable();
        self.clusters.keys().map(move |(key, is_violated)| {
            match searched.next_if(|(other, _)| *other == key) {
                _ if is_violated => (key, Status::Violated),
                _ if !is_scanned => (key, Status::Unknown(Limit::Slice)),
                searched => searched.unwrap_or((key, Status::Holds)),
            }
        })
    }

    /// Returns the violation, if one was found.
    #[must_use]
    pub fn violation(&self) -> Option<Violation> {
        self.refuted.as_ref().unwrap_or(&self.searched).violation()
    }

    /// Returns an order of the witness, like [`crate::LinearizabilityChecker::partial_linearization`].
    #[must_use]
    pub fn partial_linearization(&self) -> Vec<u32> {
        self.refuted.as_ref().unwrap_or(&self.searched).partial_linearization()
    }

    /// Returns the verdict so far. The linearization points of all keys are in one valid order.
    #[must_use]
    pub fn verdict(&self) -> Verdict {
        match (self.violation(), self.status()) {
            (Some(Violation { witness, .. }), _) => Verdict::NotLinearizable { witness },
            (None, Status::Holds) => Verdict::Linearizable { points: self.points() },
            (None, Status::Unknown(limit)) => Verdict::Unknown { limit },
            (None, Status::Violated) => unreachable!("a violation has a witness"),
        }
    }

    /// Returns the operations of all keys in a valid order. It is complete once the history holds.
    #[must_use]
    pub fn order(&self) -> &[u32] {
        &self.order
    }

    /// Places each operation of the order at the earliest possible time.
    fn points(&self) -> Vec<LinearizationPoint> {
        let mut at = Time::ZERO;
        let earliest_point = |&op: &u32| {
            at = at.max(self.history.op(op).invoked);
            LinearizationPoint { op, at }
        };
        self.order.iter().map(earliest_point).collect()
    }

    /// Returns the number of events checked by zones, plus the steps of the search.
    #[must_use]
    pub fn steps(&self) -> u64 {
        let shrinking = self.refuted.as_ref().map_or(0, |subset| subset.checker.steps());
        self.steps + self.searched.checker.steps() + shrinking
    }

    /// Returns the history being checked.
    #[must_use]
    pub fn history(&self) -> &History<RegisterOp> {
        &self.history
    }
}
