//! An eventually consistent counter, as in Maelstrom's `g-counter` and `pn-counter`, or a strict
//! one, as in Jepsen's `counter` checker.
//!
//! A *final* read must return the sum of all successful adds and of any subset of the adds with an
//! unknown outcome. Any other read may miss adds, but must lie between the smallest and the largest
//! sum of the adds that began before it returned.
//!
//! A read is final if the test marked it so and it began after the last successful add. Without
//! marks, the last read of each process can show that the counter converged, but not that it failed
//! to converge.
//!
//! A read is *stale* if its value is out of bounds once it must include the adds that had succeeded
//! when it began. A strict counter allows no stale read, and has no final reads.

use super::Workload;
use crate::history::checker::Status;
use crate::history::{History, OpStatus};
use machine::Limit;
use std::collections::BTreeMap;

/// The largest number of separate ranges of possible sums. Finding them is the subset sum problem,
/// so a large number of big adds with an unknown outcome can exceed any limit.
pub const RANGES_MAX: usize = 1 << 18;

/// An operation on a counter.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CounterOp {
    /// An addition of this amount, which may be negative.
    Add(i64),
    /// A read.
    Read {
        /// The value that the read returned.
        value: i64,
        /// True if the test marked the read as final.
        is_final: bool,
    },
}

/// A read whose value the adds do not explain.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct WrongValue {
    /// The id of the read.
    pub read: u32,
    /// The smallest and the largest value that the read could have returned.
    pub bounds: (i128, i128),
    /// For a read after all adds, the initial value plus all successful adds, and the number of
    /// adds with an unknown outcome.
    pub expected: Option<(i128, usize)>,
}

/// The state and the findings of a check of counters, one for each key.
#[derive(Default)]
pub struct Counter {
    init: i64,
    /// True if a stale read is a violation.
    pub is_strict: bool,
    /// For each pending read, the adds that had succeeded when it began.
    pending: BTreeMap<u32, SignedSums>,
    counters: BTreeMap<u32, Totals>,
    /// The counter whose possible sums are being computed.
    current: Option<(Totals, SubsetSums)>,
    /// The violation whose read returned first.
    pub violation: Option<WrongValue>,
    /// A process's last read that would be wrong if it were marked as final.
    pub undecided: Option<WrongValue>,
    /// True if some counter has no successful read that can serve as a final read.
    pub lacks_final_read: bool,
    /// True if a final read could not be decided within [`RANGES_MAX`].
    pub is_too_hard: bool,
    /// The number of reads that were compared with the sum of all adds.
    pub final_reads: usize,
    /// True if some counter has no read that is marked as final.
    pub is_unmarked: bool,
    /// The number of successful reads.
    pub reads: usize,
    /// The number of stale reads.
    pub stale_reads: usize,
    /// The first stale read.
    pub first_stale: Option<WrongValue>,
    /// Two final reads of one counter that returned different values.
    pub disagreement: Option<[u32; 2]>,
}

/// The separate sums of the negative and of the positive amounts of some adds.
#[derive(Clone, Copy, Default)]
struct SignedSums {
    negative: i128,
    positive: i128,
}

impl SignedSums {
    fn add(&mut self, amount: i64) {
        let sum = if amount < 0 { &mut self.negative } else { &mut self.positive };
        *sum += i128::from(amount);
    }

    /// Returns the smallest and the largest result of applying any of the adds to `base`.
    fn bounds(&self, base: i128) -> (i128, i128) {
        (base + self.negative, base + self.positive)
    }
}

/// The adds and reads of one counter so far. A read is stored as its id and its value.
#[derive(Default)]
struct Totals {
    /// The adds that have begun and did not fail.
    begun: SignedSums,
    /// The successful adds that have returned.
    acknowledged: SignedSums,
    /// The sum of the successful adds.
    certain: i128,
    /// The adds with an unknown outcome.
    uncertain: SignedSums,
    /// The number of adds with an unknown outcome, by absolute amount.
    amounts: BTreeMap<u64, usize>,
    has_marked_read: bool,
    /// The successful reads that began after the latest successful add, and are marked as final.
    marked: Vec<(u32, i64)>,
    /// The latest such read of each process, marked or not.
    last_reads: BTreeMap<u32, (u32, i64)>,
    /// The event at which the latest successful add returned.
    last_add: u32,
}

impl Totals {
    fn add(&mut self, amount: i64, end: OpStatus) {
        match end {
            OpStatus::Failed => return,
            OpStatus::Ok => self.certain += i128::from(amount),
            OpStatus::Pending | OpStatus::Unknown => {
                self.uncertain.add(amount);
                *self.amounts.entry(amount.unsigned_abs()).or_default() += 1;
            }
        }
        self.begun.add(amount);
    }
}

/// The sums of all subsets of some positive amounts, computed one amount at a time.
struct SubsetSums {
    /// The greatest common divisor of the amounts. The other fields count in this unit.
    unit: i128,
    /// The amounts that are still to be included. The next one is at the end.
    remaining: Vec<i128>,
    /// The sums so far, as disjoint inclusive ranges in ascending order.
    ranges: Vec<(i128, i128)>,
}

impl SubsetSums {
    fn new(amounts: &BTreeMap<u64, usize>) -> Self {
        let unit = i128::from(amounts.keys().copied().fold(0, gcd).max(1));
        let mut remaining = Vec::new();
        for (&amount, &count) in amounts {
            // Groups of 1, 2, 4 and so on can form any number of equal amounts.
            let (mut left, mut group) = (count as i128, 1);
            while left > 0 {
                remaining.push(i128::from(amount) / unit * group.min(left));
                (left, group) = (left - group, group * 2);
            }
        }
        remaining.reverse();
        Self { unit, remaining, ranges: vec![(0, 0)] }
    }

    /// Includes the next amount. Returns false if none is left or there are too many ranges.
    fn extend(&mut self) -> bool {
        let has_room = self.ranges.len() <= RANGES_MAX;
        let Some(amount) = self.remaining.pop_if(|_| has_room) else { return false };
        let shifted = self.ranges.iter().map(|&(low, high)| (low + amount, high + amount));
        let mut ranges: Vec<_> = self.ranges.iter().copied().chain(shifted).collect();
        // The stable sort merges the two ascending runs in linear time.
        machine::sort(&mut ranges);
        ranges.dedup_by(|(next_low, next_high), (_, high)| {
            let touches = *next_low <= *high + 1;
            if touches {
                *high = (*high).max(*next_high);
            }
            touches
        });
        self.ranges = ranges;
        true
    }

    /// Returns whether a subset has this sum, or `None` if that is not known.
    fn contains(&self, sum: i128) -> Option<bool> {
        if sum % self.unit != 0 {
            return Some(false);
        }
        let sum = sum / self.unit;
        let range = self.ranges.get(self.ranges.partition_point(|&(_, high)| high < sum));
        let is_found = range.is_some_and(|&(low, _)| low <= sum);
        (is_found || self.remaining.is_empty()).then_some(is_found)
    }
}

fn gcd(a: u64, b: u64) -> u64 {
    if b == 0 { a } else { gcd(b, a % b) }
}

impl Counter {
    /// Creates a check of counters that start at `init`.
    #[must_use]
    pub fn new(init: i64) -> Self {
        Self { init, ..Self::default() }
    }

    /// Creates a check of strict counters that start at `init`.
    #[must_use]
    pub fn strict(init: i64) -> Self {
        Self { is_strict: true, ..Self::new(init) }
    }

    /// Compares a successful read with the adds that have `begun`.
    fn check_bounds(
        &mut self,
        history: &History<CounterOp>,
        read: u32,
        value: i64,
        begun: SignedSums,
    ) {
        let required = self.pending.remove(&read).unwrap_or_default();
        let (low, high) = begun.bounds(self.init.into());
        let strict = (low + required.positive, high + required.negative);
        let outside = |bounds @ (low, high): (i128, i128)| {
            (!(low..=high).contains(&value.into())).then_some(WrongValue {
                read,
                bounds,
                expected: None,
            })
        };
        self.reads += 1;
        if let Some(wrong) = outside(if self.is_strict { strict } else { (low, high) }) {
            self.report(history, wrong);
        } else if let Some(stale) = outside(strict) {
            self.stale_reads += 1;
            self.first_stale.get_or_insert(stale);
        }
    }

    fn report(&mut self, history: &History<CounterOp>, wrong: WrongValue) {
        let returned = |wrong: WrongValue| history.op(wrong.read).ret;
        if self.violation.is_none_or(|other| returned(wrong) <= returned(other)) {
            self.violation = Some(wrong);
        }
    }

    fn check_final_reads(
        &mut self,
        history: &History<CounterOp>,
        totals: Totals,
        sums: &SubsetSums,
    ) {
        let certain = i128::from(self.init) + totals.certain;
        let (low, high) = totals.uncertain.bounds(certain);
        let expected = Some((certain, totals.amounts.values().sum()));
        let is_marked = totals.has_marked_read;
        let reads: Vec<_> =
            if is_marked { totals.marked } else { totals.last_reads.into_values().collect() };
        self.is_unmarked |= !is_marked;
        self.lacks_final_read |= reads.is_empty();
        self.final_reads += reads.len();
        let differing = reads.windows(2).find(|pair| pair[0].1 != pair[1].1);
        self.disagreement = self.disagreement.or(differing.map(|pair| [pair[0].0, pair[1].0]));
        for (read, value) in reads {
            // Leaving out a negative add has the effect of adding its absolute amount, so the
            // distance from `low` must be a subset sum. The other amounts then sum to the distance
            // from `high`, so it is enough to test the smaller distance.
            let distance = (i128::from(value) - low).min(high - i128::from(value));
            let is_possible = if distance < 0 { Some(false) } else { sums.contains(distance) };
            let wrong = WrongValue { read, bounds: (low, high), expected };
            match is_possible {
                Some(true) => {}
                Some(false) if is_marked => self.report(history, wrong),
                Some(false) => self.undecided = self.undecided.or(Some(wrong)),
                None => self.is_too_hard = true,
            }
        }
    }
}

impl Workload for Counter {
    type Op = CounterOp;
    const PASSES: usize = 1;

    fn visit(&mut self, history: &History<CounterOp>, _pass: usize, event: usize) -> u64 {
        let event = history.log()[event];
        let op = history.op(event.op);
        let totals = self.counters.entry(op.key).or_default();
        match op.data {
            // The history is complete, so an add's outcome is known at its invocation.
            CounterOp::Add(amount) if !event.end => totals.add(amount, op.end),
            CounterOp::Read { is_final, .. } if !event.end => {
                totals.has_marked_read |= is_final;
                self.pending
                    .extend((op.end == OpStatus::Ok).then_some((event.op, totals.acknowledged)));
            }
            _ if op.end != OpStatus::Ok => {}
            CounterOp::Add(amount) => {
                totals.acknowledged.add(amount);
                totals.last_add = op.ret;
                totals.marked.clear();
                totals.last_reads.clear();
            }
            CounterOp::Read { value, is_final } => {
                if op.call >= totals.last_add {
                    totals.marked.extend(is_final.then_some((event.op, value)));
                    totals.last_reads.insert(op.process, (event.op, value));
                }
                let begun = totals.begun;
                self.check_bounds(history, event.op, value, begun);
            }
        }
        1
    }

    /// Does one piece of work: takes the next counter, includes one more amount in its possible
    /// sums, or checks its final reads.
    fn conclude(&mut self, history: &History<CounterOp>) -> Option<u64> {
        if self.is_strict {
            return None;
        }
        let Some((totals, mut sums)) = self.current.take() else {
            let (_, totals) = self.counters.pop_first()?;
            let sums = SubsetSums::new(&totals.amounts);
            self.current = Some((totals, sums));
            return Some(1);
        };
        let cost = sums.ranges.len() as u64;
        if sums.extend() {
            self.current = Some((totals, sums));
        } else {
            self.check_final_reads(history, totals, &sums);
        }
        Some(cost)
    }

    fn status(&self) -> Status {
        if self.violation.is_some() {
            Status::Violated
        } else if self.is_strict && self.reads > 0 {
            Status::Holds
        } else if self.is_too_hard {
            Status::Unknown(Limit::Memory)
        } else if self.lacks_final_read || self.undecided.is_some() || self.final_reads == 0 {
            // The history is inconclusive. `Slice` says that no budget was exhausted.
            Status::Unknown(Limit::Slice)
        } else {
            Status::Holds
        }
    }
}
