//! An eventually consistent grow-only set, as in Maelstrom's `g-set` and Jepsen's `set-full`.
//!
//! An element is *known* once its add has succeeded or a read has returned it. A read may miss
//! known elements, which are then *stale*. A *final* read must return every element that was known
//! when it began, or that element is *lost*. No read may return an element that nobody added.
//!
//! If no read of a set is marked as final, its last read is final, provided that it began after
//! every add had begun and every successful add had returned.

use super::Workload;
use crate::history::checker::Status;
use crate::history::{History, Op, OpStatus};
use machine::Limit;
use std::collections::BTreeMap;

/// An operation on a grow-only set.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum GSetOp {
    /// An insertion of this element.
    Add(u32),
    /// A read.
    Read {
        /// The elements that the read returned, in any order.
        elements: Vec<u32>,
        /// True if the test marked the read as final.
        is_final: bool,
    },
}

/// A read whose result is wrong, or would be wrong if the read were final.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct BadRead {
    /// The id of the read.
    pub read: u32,
    /// The element that it should or should not have returned.
    pub element: u32,
    /// The problem with that element.
    pub fault: ElementFault,
}

/// The problem with one element of a read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ElementFault {
    /// The read lacks the element.
    Missing {
        /// The add or the read that made the element known.
        known_by: u32,
        /// The number of known elements that the read lacks.
        count: usize,
    },
    /// No add that could have taken effect began before the read returned.
    Unexpected {
        /// An add of the element that failed, if there is one.
        failed_add: Option<u32>,
    },
    /// The read returned the element twice.
    Duplicate,
}

/// The state and the findings of a check of grow-only sets, one for each key.
#[derive(Default)]
pub struct GSet {
    sets: BTreeMap<u32, Set>,
    /// True if a [`GSet::lagging`] read makes the verdict unknown.
    doubts_lagging: bool,
    /// The violation whose read returned first.
    pub violation: Option<BadRead>,
    /// A read that returned the element of the violation, and ended after the violating read.
    pub later_read: Option<u32>,
    /// The last read of a set without a final read, if it lacks a known element.
    pub undecided: Option<BadRead>,
    /// True if all reads of some set that are marked as final failed or timed out, and the other
    /// reads leave an element in doubt.
    pub lacks_final_read: bool,
    /// The number of known elements.
    pub known: usize,
    /// The number of elements that some read lacked although they were known when it began.
    pub stale: usize,
    /// The number of known elements that no read returned.
    pub unread: usize,
    /// The latest read that lacks a known element, although it is the last read of its process and
    /// began after all adds. It suggests a replica that has not converged.
    pub lagging: Option<BadRead>,
    /// For each pending read, the number of elements of its set that were known when it began.
    pending: BTreeMap<u32, usize>,
}

#[derive(Default)]
struct Set {
    elements: BTreeMap<u32, Element>,
    /// The known elements in the order in which they became known, with the operation that did it.
    known: Vec<(u32, u32)>,
    /// The positions in `known` of the elements that are not stale, in ascending order.
    fresh: Vec<usize>,
    /// The last event that is the invocation or the successful return of an add.
    last_add: u32,
    has_marked_read: bool,
    has_final_result: bool,
    /// The latest successful read of each process, and a known element that it lacks.
    last_reads: BTreeMap<u32, (u32, Option<BadRead>)>,
}

#[derive(Default)]
struct Element {
    /// True if an add has begun that did not fail.
    is_added: bool,
    failed_add: Option<u32>,
    /// The position in `Set::known`.
    position: Option<usize>,
    /// The read that returned the element most recently.
    read_by: Option<u32>,
}

impl Set {
    /// Consumes the invocation or the completion of an add, whose outcome is known at both.
    fn add(&mut self, id: u32, op: &Op<GSetOp>, element: u32, has_ended: bool) {
        let state = self.elements.entry(element).or_default();
        match op.end {
            OpStatus::Failed => state.failed_add = Some(id),
            _ if !has_ended => {
                state.is_added = true;
                self.last_add = op.call;
            }
            OpStatus::Ok => {
                self.last_add = op.ret;
                if state.position.is_none() {
                    state.position = Some(self.known.len());
                    self.fresh.push(self.known.len());
                    self.known.push((element, id));
                }
            }
            OpStatus::Pending | OpStatus::Unknown => {}
        }
    }

    /// Consumes the result of a read that must contain the first `known_at_start` known elements,
    /// and returns its first fault.
    fn read(&mut self, read: u32, elements: &[u32], known_at_start: usize) -> Option<BadRead> {
        let mut missing = known_at_start;
        for &element in elements {
            let state = self.elements.entry(element).or_default();
            if !state.is_added {
                let fault = ElementFault::Unexpected { failed_add: state.failed_add };
                return Some(BadRead { read, element, fault });
            }
            if state.read_by.replace(read) == Some(read) {
                return Some(BadRead { read, element, fault: ElementFault::Duplicate });
            }
            let position = *state.position.get_or_insert_with(|| {
                self.fresh.push(self.known.len());
                self.known.push((element, read));
                self.known.len() - 1
            });
            missing -= usize::from(position < known_at_start);
        }
        if missing == 0 {
            return None;
        }
        // The scans stay cheap: an element that they pass is in the read, became known during the
        // read, or leaves `fresh` for good.
        let is_returned = |element: u32| self.elements[&element].read_by == Some(read);
        self.fresh.retain(|&position| {
            let (element, _) = self.known[position];
            position >= known_at_start || is_returned(element)
        });
        let &(element, known_by) = self.known.iter().find(|(element, _)| !is_returned(*element))?;
        Some(BadRead { read, element, fault: ElementFault::Missing { known_by, count: missing } })
    }
}

impl GSet {
    /// Creates a check. If `doubts_lagging`, a [`GSet::lagging`] read makes the verdict unknown.
    #[must_use]
    pub fn new(doubts_lagging: bool) -> Self {
        Self { doubts_lagging, ..Self::default() }
    }

    /// Returns the lagging read that makes the verdict unknown, if there is one.
    #[must_use]
    pub fn doubtful_read(&self) -> Option<BadRead> {
        self.lagging.filter(|_| self.doubts_lagging)
    }

    fn report(&mut self, history: &History<GSetOp>, bad: BadRead) {
        let returned = |bad: BadRead| history.op(bad.read).ret;
        if self.violation.is_none_or(|other| returned(bad) < returned(other)) {
            self.violation = Some(bad);
        }
    }
}

impl Workload for GSet {
    type Op = GSetOp;
    const PASSES: usize = 1;

    fn visit(&mut self, history: &History<GSetOp>, _pass: usize, event: usize) -> u64 {
        let event = history.log()[event];
        let op = history.op(event.op);
        let set = self.sets.entry(op.key).or_default();
        match &op.data {
            GSetOp::Add(element) => set.add(event.op, op, *element, event.end),
            GSetOp::Read { is_final, .. } if !event.end => {
                set.has_marked_read |= is_final;
                self.pending.insert(event.op, set.known.len());
            }
            GSetOp::Read { elements, is_final } => {
                let known_at_start = self.pending.remove(&event.op).unwrap_or(0);
                if op.end != OpStatus::Ok {
                    return 1;
                }
                let bad = set.read(event.op, elements, known_at_start);
                set.has_final_result |= is_final;
                set.last_reads.insert(op.process, (event.op, bad));
                let is_stale = |bad: &BadRead| matches!(bad.fault, ElementFault::Missing { .. });
                if let Some(bad) = bad.filter(|bad| *is_final || !is_stale(bad)) {
                    self.report(history, bad);
                }
                return 1 + elements.len() as u64;
            }
        }
        1
    }

    fn conclude(&mut self, history: &History<GSetOp>) -> Option<u64> {
        let (key, set) = self.sets.pop_first()?;
        let is_unread = |state: &&Element| state.position.is_some() && state.read_by.is_none();
        self.known += set.known.len();
        let stale = set.known.len() - set.fresh.len();
        let unread = set.elements.values().filter(is_unread).count();
        self.stale += stale;
        self.unread += unread;
        self.lacks_final_read |= set.has_marked_read && !set.has_final_result && stale + unread > 0;
        if !set.has_marked_read {
            let follows_adds = |bad: &BadRead| history.op(bad.read).call > set.last_add;
            let reads = || set.last_reads.values();
            let last_read = reads().max_by_key(|(read, _)| read);
            match last_read.and_then(|(_, bad)| *bad) {
                Some(bad) if follows_adds(&bad) => self.report(history, bad),
                bad => self.undecided = self.undecided.or(bad),
            }
            let lagging = reads().filter_map(|(_, bad)| *bad).filter(follows_adds);
            self.lagging = lagging.chain(self.lagging).max_by_key(|bad| bad.read);
        }
        if let Some(bad) = self.violation.filter(|bad| history.op(bad.read).key == key) {
            let is_later = |read: &u32| history.op(*read).ret > history.op(bad.read).ret;
            self.later_read = set.elements[&bad.element].read_by.filter(is_later);
        }
        Some(1 + set.elements.len() as u64)
    }

    fn status(&self) -> Status {
        if self.violation.is_some() {
            Status::Violated
        } else if self.lacks_final_read
            || self.undecided.or(self.doubtful_read()).is_some()
            || self.unread == self.known
        {
            // The history is inconclusive. `Slice` says that no budget was exhausted.
            Status::Unknown(Limit::Slice)
        } else {
            Status::Holds
        }
    }
}
