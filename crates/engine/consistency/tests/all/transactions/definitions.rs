//! Decides the isolation levels by brute force, from their definitions by visibility and
//! arbitration.

use consistency::history::transactions::Step::{Append, List, Read, Write};
use consistency::history::transactions::{IsolationLevel, Step};
use consistency::{History, Op, OpStatus};

/// The keys of a history are below this number.
pub(super) const KEYS: u32 = 3;

/// An abstract execution (Cerone, Bernardi and Gotsman 2015): a total order of transactions, in
/// which each transaction sees some of its predecessors.
struct Execution<'a> {
    /// The transactions in arbitration order.
    txns: Vec<&'a Op<Vec<Step>>>,
    /// For each transaction, the bit set of the transactions that are visible to it.
    sees: Vec<u32>,
}

pub(super) fn elements(txn: &Op<Vec<Step>>, key: u32) -> Vec<u32> {
    let own = |step: &Step| match *step {
        Append(of, value) | Write(of, value) if of == key => Some(value),
        _ => None,
    };
    txn.data.iter().filter_map(own).collect()
}

impl Execution<'_> {
    /// Returns the values written to a key before transaction `end`, in order.
    fn written(&self, key: u32, end: usize) -> Vec<u32> {
        self.txns[..end].iter().flat_map(|txn| elements(txn, key)).collect()
    }

    /// Returns true if step `at` of `txn` has the right result when `seen` is the last visible
    /// writer.
    fn explains(&self, txn: usize, at: usize, seen: Option<usize>) -> bool {
        let steps = &self.txns[txn].data;
        let key = steps[at].key();
        let own: Vec<u32> = steps[..at]
            .iter()
            .filter_map(|step| match *step {
                Append(of, value) | Write(of, value) if of == key => Some(value),
                _ => None,
            })
            .collect();
        let before = seen.map_or(Vec::new(), |seen| self.written(key, seen + 1));
        match &steps[at] {
            Append(..) | Write(..) => true,
            Read(_, value) => own.last().or(before.last()).unwrap_or(&0) == value,
            List(_, list) if own.is_empty() => *list == before,
            // The transaction's own appends follow all earlier appends.
            List(_, list) => before == self.written(key, txn) && *list == [before, own].concat(),
        }
    }

    /// Returns true if every read returned the last version that its transaction sees.
    fn is_external(&self) -> bool {
        (0..self.txns.len()).filter(|&txn| self.txns[txn].end == OpStatus::Ok).all(|txn| {
            (0..self.txns[txn].data.len()).all(|at| {
                let key = self.txns[txn].data[at].key();
                let writes = |other: &usize| {
                    self.sees(txn, *other) && !elements(self.txns[*other], key).is_empty()
                };
                self.explains(txn, at, (0..txn).rev().find(writes))
            })
        })
    }

    fn sees(&self, txn: usize, other: usize) -> bool {
        self.sees[txn] >> other & 1 == 1
    }

    /// Returns true if every read returned some committed version.
    fn is_committed(&self) -> bool {
        (0..self.txns.len()).filter(|&txn| self.txns[txn].end == OpStatus::Ok).all(|txn| {
            (0..self.txns[txn].data.len()).all(|at| {
                let step = &self.txns[txn].data[at];
                let any = |seen| self.explains(txn, at, seen) || self.ignores_own(step, seen);
                any(None)
                    || (0..txn).any(|seen| {
                        !elements(self.txns[seen], step.key()).is_empty() && any(Some(seen))
                    })
            })
        })
    }

    /// Returns true if a read returned the version of `seen`, ignoring its transaction's own
    /// writes.
    fn ignores_own(&self, step: &Step, seen: Option<usize>) -> bool {
        let before = seen.map_or(Vec::new(), |seen| self.written(step.key(), seen + 1));
        match step {
            Append(..) | Write(..) => true,
            Read(_, value) => before.last().unwrap_or(&0) == value,
            List(_, list) => *list == before,
        }
    }

    fn all(&self, holds: &dyn Fn(usize, usize) -> bool) -> bool {
        (0..self.txns.len()).all(|after| (0..after).all(|before| holds(before, after)))
    }

    fn satisfies(&self, model: IsolationLevel) -> bool {
        let n = self.txns.len();
        let transitive = || {
            self.all(&|a, b| {
                !self.sees(b, a) || (0..a).all(|c| !self.sees(a, c) || self.sees(b, c))
            })
        };
        let prefix = || self.all(&|a, b| !self.sees(b, a) || (0..a).all(|c| self.sees(b, c)));
        let no_conflict = || self.all(&|a, b| !self.conflict(a, b) || self.sees(b, a));
        let is_serial = || self.all(&|a, b| self.sees(b, a));
        let ordered = || (0..n).all(|a| (0..a).all(|b| !self.precedes(model, a, b)));
        let seen = || self.all(&|a, b| !self.precedes(model, a, b) || self.sees(b, a));
        let sees_enough = match base(model) {
            "read-uncommitted" => return ordered() && self.has_write_order(),
            "read-committed" => return ordered() && self.is_committed(),
            "read-atomic" => true,
            "causal" | "causal-without-sessions" => transitive(),
            "prefix" => prefix(),
            "parallel-snapshot-isolation" => transitive() && no_conflict(),
            "snapshot-isolation" => prefix() && no_conflict(),
            "serializable" | "repeatable-read" => is_serial(),
            other => panic!("{other} has no definition"),
        };
        sees_enough && ordered() && seen() && self.is_external()
    }

    fn conflict(&self, a: usize, b: usize) -> bool {
        let writes = |txn: usize, key| !elements(self.txns[txn], key).is_empty();
        (0..KEYS).any(|key| writes(a, key) && writes(b, key))
    }

    /// Returns true if the level requires `a` before `b`, by process order or real-time order.
    fn precedes(&self, level: IsolationLevel, a: usize, b: usize) -> bool {
        let (a, b, name) = (self.txns[a], self.txns[b], level.name());
        let by_session = name == "causal" || name.starts_with("strong-session-");
        let by_time = !by_session && (name.starts_with("strong-") || name.starts_with("strict-"));
        a.precedes(b) && (by_time || by_session && a.process == b.process)
    }

    fn writer(&self, key: u32, value: u32) -> Option<usize> {
        self.txns.iter().position(|txn| elements(txn, key).contains(&value))
    }

    /// Returns true if the reads agree with the order of the writes. A list, without the elements of
    /// aborted transactions, is a prefix of the final list. A write follows the values that its
    /// transaction had read from the register.
    fn has_write_order(&self) -> bool {
        let agrees = |txn: usize, at: usize| match self.txns[txn].data[at] {
            List(key, ref list) => {
                let kept = list.iter().copied().filter(|&value| self.writer(key, value).is_some());
                self.written(key, self.txns.len()).starts_with(&kept.collect::<Vec<_>>())
            }
            Read(key, value) => {
                let mut later = self.txns[txn].data[at..].iter();
                !later.any(|step| matches!(*step, Write(of, _) if of == key))
                    || self.writer(key, value).is_none_or(|writer| writer <= txn)
            }
            Append(..) | Write(..) => true,
        };
        let mut returned = (0..self.txns.len()).filter(|&txn| self.txns[txn].end == OpStatus::Ok);
        returned.all(|txn| (0..self.txns[txn].data.len()).all(|at| agrees(txn, at)))
    }

    /// Lets each transaction see as little as the level allows. To see more can only make a read
    /// stale, so no other visibility needs to be tried.
    fn see_least(&mut self, level: IsolationLevel) {
        let base = base(level);
        for txn in 0..self.txns.len() {
            let is_read = |other: usize| {
                let from = |key, value| self.writer(key, value) == Some(other);
                self.txns[txn].end == OpStatus::Ok
                    && self.txns[txn].data.iter().any(|step| match *step {
                        Read(key, value) => from(key, value),
                        List(key, ref list) => {
                            let is_foreign = |value: &&u32| self.writer(key, **value) != Some(txn);
                            list.iter().rfind(is_foreign).is_some_and(|&value| from(key, value))
                        }
                        Append(..) | Write(..) => false,
                    })
            };
            let must_see = |&other: &usize| {
                is_read(other)
                    || self.precedes(level, other, txn)
                    || base.ends_with("snapshot-isolation") && self.conflict(other, txn)
                    || matches!(base, "serializable" | "repeatable-read")
            };
            let with_past = |other: usize| match base {
                "read-atomic" => 1 << other,
                "prefix" | "snapshot-isolation" => (2 << other) - 1,
                _ => 1 << other | self.sees[other],
            };
            self.sees[txn] =
                (0..txn).filter(must_see).map(with_past).fold(0, |all, more| all | more);
        }
    }
}

/// Returns the name of a level without the prefix that adds process order or real-time order.
fn base(level: IsolationLevel) -> &'static str {
    let prefixes = ["strong-session-", "strong-", "strict-"];
    prefixes.iter().find_map(|prefix| level.name().strip_prefix(prefix)).unwrap_or(level.name())
}

/// Returns, for each level, true if some execution of the history satisfies it. Every order is
/// tried, with every visibility if the history has at most four transactions.
pub(super) fn explained(history: &History<Vec<Step>>) -> Vec<bool> {
    let mut found = vec![false; IsolationLevel::ALL.len()];
    let ops: Vec<&Op<Vec<Step>>> =
        history.ops().iter().filter(|op| op.end != OpStatus::Failed).collect();
    for happened in 0..1_u32 << ops.len() {
        let is_in = |at: usize| happened >> at & 1 == 1;
        if (0..ops.len()).any(|at| ops[at].end == OpStatus::Ok && !is_in(at)) {
            continue;
        }
        let mut chosen: Vec<_> = (0..ops.len()).filter(|&at| is_in(at)).map(|at| ops[at]).collect();
        permute(&mut chosen, 0, &mut |txns| {
            let mut execution = Execution { txns: txns.to_vec(), sees: vec![0; txns.len()] };
            let (is_committed, pairs) =
                (execution.is_committed(), txns.len() * txns.len().saturating_sub(1) / 2);
            for (level, found) in IsolationLevel::ALL.into_iter().zip(&mut found) {
                if *found || !is_committed || base(level).ends_with("committed") {
                    *found =
                        *found || base(level).ends_with("committed") && execution.satisfies(level);
                } else if txns.len() > 4 {
                    execution.see_least(level);
                    *found = execution.satisfies(level);
                } else {
                    *found = (0..1_u32 << pairs).any(|mut bits| {
                        for (txn, sees) in execution.sees.iter_mut().enumerate() {
                            (*sees, bits) = (bits & ((1 << txn) - 1), bits >> txn);
                        }
                        execution.satisfies(level)
                    });
                }
            }
        });
    }
    found
}

fn permute<T: Copy>(list: &mut Vec<T>, at: usize, each: &mut dyn FnMut(&[T])) {
    if at == list.len() {
        return each(list);
    }
    for other in at..list.len() {
        list.swap(at, other);
        permute(list, at + 1, each);
        list.swap(at, other);
    }
}
