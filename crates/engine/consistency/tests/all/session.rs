//! Tests the session guarantees against their definitions, on small random histories.

use consistency::RegisterOp::{Read, Write};
use consistency::history::session::{Guarantee, SessionChecker, Verdict};
use consistency::{History, Op, OpStatus, RegisterOp};
use machine::Time;
use sampling::{scaled, seeds};

/// splitmix64 (Steele, Lea and Flood 2014).
struct Rng(u64);

impl Rng {
    fn below(&mut self, bound: u32) -> u32 {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let z = (self.0 ^ self.0 >> 30).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        let z = (z ^ z >> 27).wrapping_mul(0x94d0_49bb_1331_11eb);
        ((z ^ z >> 31) % u64::from(bound)) as u32
    }
}

/// Returns a history of three processes on two registers. Event n occurs at time n. Most reads
/// return a random written value, whether or not that write has taken effect.
fn random(rng: &mut Rng, mut left: u32) -> History<RegisterOp> {
    let mut history = History::default();
    let mut open: [Option<(u32, RegisterOp)>; 3] = [None; 3];
    let mut values = [vec![0], vec![0]];
    while left > 0 || open.iter().any(Option::is_some) {
        let (at, process) = (Time(history.log().len() as u64), rng.below(3));
        let key = rng.below(2);
        match open[process as usize].take() {
            None if left > 0 => {
                left -= 1;
                let value = history.ops().len() as u32 + 1;
                let data = if rng.below(5) < 2 { Write(value) } else { Read(0) };
                if let Write(value) = data {
                    values[key as usize].push(value);
                }
                open[process as usize] = Some((history.invoke(at, process, key, data), data));
            }
            None => {}
            Some((op, data)) => match (rng.below(12), data) {
                (0, _) => history.info(op, at),
                (1, Read(_)) => history.fail(op, at),
                (_, Read(_)) => {
                    let known = &values[history.op(op).key as usize];
                    let value = known[rng.below(known.len() as u32) as usize];
                    history.ok(op, at, Read(if rng.below(200) == 0 { 99 } else { value }));
                }
                (_, data) => history.ok(op, at, data),
            },
        }
    }
    history
}

/// A literal implementation of the definitions, over a subset of a history's operations.
struct Naive<'a> {
    history: &'a History<RegisterOp>,
    ops: Vec<(usize, &'a Op<RegisterOp>)>,
    versions: Option<&'a [Option<u64>]>,
    /// The happened-before relation: `before[a][b]`, indexed by position in `ops`.
    before: Vec<Vec<bool>>,
}

/// An operation with its index in the history.
type Entry<'a> = (usize, &'a Op<RegisterOp>);

fn is_read(op: Entry<'_>) -> bool {
    matches!(op.1.data, Read(_))
}

fn follows(a: Entry<'_>, b: Entry<'_>) -> bool {
    a.1.process == b.1.process && a.1.precedes(b.1)
}

impl<'a> Naive<'a> {
    fn new(
        history: &'a History<RegisterOp>,
        kept: &dyn Fn(usize) -> bool,
        versions: Option<&'a [Option<u64>]>,
    ) -> Self {
        let known = |op: Entry<'_>| {
            if is_read(op) { op.1.end == OpStatus::Ok } else { op.1.end != OpStatus::Failed }
        };
        let ops = history.ops().iter().enumerate();
        let ops: Vec<Entry<'_>> = ops.filter(|&op| kept(op.0) && known(op)).collect();
        let mut new = Self { history, ops, versions, before: Vec::new() };
        let all = 0..new.ops.len();
        let direct = |a: Entry<'a>, b: Entry<'a>| {
            follows(a, b) || is_read(b) && !is_read(a) && new.source(b) == Some(Some(a))
        };
        let mut before: Vec<Vec<bool>> = all
            .clone()
            .map(|a| all.clone().map(|b| direct(new.ops[a], new.ops[b])).collect())
            .collect();
        for k in all.clone() {
            for a in all.clone() {
                for b in all.clone() {
                    before[a][b] |= before[a][k] && before[k][b];
                }
            }
        }
        new.before = before;
        new
    }

    /// Returns the write that produced the value of `op`: `Some(None)` for the initial value, and
    /// `None` if no such write exists.
    fn source(&self, op: Entry<'a>) -> Option<Option<Entry<'a>>> {
        let Read(value) = op.1.data else { return Some(Some(op)) };
        let wrote = |write: &&Entry<'a>| {
            write.1.data == Write(value) && write.1.key == op.1.key && write.1.call < op.1.ret
        };
        let write = self.ops.iter().find(wrote).copied();
        if value == 0 { Some(None) } else { write.map(Some) }
    }

    fn is_older(&self, a: Option<Entry<'a>>, b: Entry<'a>) -> bool {
        let Some(a) = a else { return true };
        match self.versions {
            Some(versions) => versions[a.0].zip(versions[b.0]).is_some_and(|(a, b)| a < b),
            None => {
                self.ops.iter().any(|&op| self.source(op) == Some(Some(a)) && op.1.precedes(b.1))
            }
        }
    }

    /// Returns true if the operation at index `at` violates the guarantee.
    fn breaks(&self, guarantee: Guarantee, at: usize) -> bool {
        let op = self.ops[at];
        let Some(source) = self.source(op) else { return true };
        let earlier = |other: Entry<'a>| follows(other, op);
        let has_read = |write: Entry<'a>| {
            self.ops.iter().any(|&read| {
                is_read(read) && earlier(read) && self.source(read) == Some(Some(write))
            })
        };
        let is_own = |other: Entry<'a>| other.1.process == op.1.process;
        let older_than = |than: &dyn Fn(usize, Entry<'a>) -> bool| {
            (0..self.ops.len()).any(|index| {
                let other = self.ops[index];
                let write = self.source(other).flatten();
                other.1.key == op.1.key
                    && than(index, other)
                    && write.is_some_and(|write| self.is_older(source, write))
            })
        };
        match guarantee {
            Guarantee::ReadYourWrites => {
                is_read(op) && older_than(&|_, other| !is_read(other) && earlier(other))
            }
            Guarantee::MonotonicReads => {
                is_read(op) && older_than(&|_, other| is_read(other) && earlier(other))
            }
            Guarantee::MonotonicWrites => older_than(&|_, other| {
                let after = |write: &Entry<'a>| {
                    !is_read(*write) && follows(other, *write) && has_read(*write)
                };
                let is_observed = !is_own(other) && self.ops.iter().any(after);
                !is_read(other) && if is_read(op) { is_observed } else { earlier(other) }
            }),
            Guarantee::WritesFollowReads => older_than(&|index, other| {
                let is_observed = !is_own(other) && self.before[index][at];
                is_read(other) && if is_read(op) { is_observed } else { earlier(other) }
            }),
            Guarantee::Causal => older_than(&|index, _| self.before[index][at]),
            Guarantee::ConsistentPrefix => {
                is_read(op)
                    && older_than(&|_, other| {
                        !is_read(other)
                            && self
                                .ops
                                .iter()
                                .any(|&newer| has_read(newer) && self.is_older(Some(other), newer))
                    })
            }
            Guarantee::Snapshot(operations) => is_read(op) && self.is_torn(op, operations),
            Guarantee::StaleFor(bound) => {
                is_read(op)
                    && self.newer(op, source).any(|write| {
                        write.1.ended.is_some_and(|ended| ended + bound < op.1.invoked)
                    })
            }
            Guarantee::StaleBy(bound) => {
                is_read(op) && self.newer(op, source).count() > bound as usize
            }
        }
    }

    /// Returns true if the read `op` and an earlier read of its group observe different snapshots.
    fn is_torn(&self, op: Entry<'a>, operations: u32) -> bool {
        let is_older = |read, write| self.source(read).is_some_and(|it| self.is_older(it, write));
        let is_newer = |read, write| {
            self.source(read).flatten().is_some_and(|it| self.is_older(Some(write), it))
        };
        let misses = |a: Entry<'a>, b: Entry<'a>| {
            let mut writes =
                self.ops.iter().filter(|write| !is_read(**write) && write.1.key == a.1.key);
            writes.any(|&write| is_older(a, write) && is_newer(b, write))
        };
        let turn = |op: Entry<'_>| self.number(op) / operations;
        self.ops.iter().any(|&read| {
            let with = is_read(read) && follows(read, op) && turn(read) == turn(op);
            with && (misses(op, read) || misses(read, op))
        })
    }

    /// Returns the number of operations that the same process invoked before `op`.
    fn number(&self, op: Entry<'_>) -> u32 {
        let before = self.history.ops()[..op.0].iter();
        before.filter(|other| other.process == op.1.process).count() as u32
    }

    fn newer(&self, op: Entry<'a>, source: Option<Entry<'a>>) -> impl Iterator<Item = Entry<'a>> {
        self.ops.iter().copied().filter(move |&write| {
            !is_read(write)
                && write.1.key == op.1.key
                && write.1.precedes(op.1)
                && source.is_none_or(|source| source.1.precedes(write.1))
        })
    }

    /// Returns the index of the first event that violates the guarantee.
    fn first_violation(&self, guarantee: Guarantee) -> Option<u32> {
        let broken = (0..self.ops.len()).filter(|&op| self.breaks(guarantee, op));
        let turn = |op: Entry<'_>| if is_read(op) { op.1.ret } else { op.1.call };
        broken.map(|op| turn(self.ops[op])).min()
    }
}

const ALL: [Guarantee; 9] = [
    Guarantee::ReadYourWrites,
    Guarantee::MonotonicReads,
    Guarantee::MonotonicWrites,
    Guarantee::WritesFollowReads,
    Guarantee::Causal,
    Guarantee::ConsistentPrefix,
    Guarantee::Snapshot(3),
    Guarantee::StaleFor(Time(4)),
    Guarantee::StaleBy(1),
];

fn describe(history: &History<RegisterOp>) -> String {
    let line = |(index, op): (usize, &Op<RegisterOp>)| {
        let Op { process, key, data, call, ret, end, .. } = op;
        format!("\n{index}: process {process}, key {key}, {data:?}, {call} to {ret}, {end:?}")
    };
    history.ops().iter().enumerate().map(line).collect()
}

/// Compares the checker with the definitions on random histories, and validates its witnesses.
/// Returns the number of violations of each guarantee.
fn compare(rounds: u64, versioned: bool) -> [u32; 9] {
    let mut broken = [0; 9];
    for seed in seeds(rounds) {
        let rng = &mut Rng(seed);
        let ops = 2 + rng.below(9);
        let history = random(rng, ops);
        let version = |_| (rng.below(6) > 0).then(|| u64::from(rng.below(1_000_000)));
        let versions: Vec<Option<u64>> = (0..history.ops().len()).map(version).collect();
        let versions = versioned.then_some(&versions[..]);
        let mut sessions = SessionChecker::new(history.ops());
        if let Some(versions) = versions {
            sessions = sessions.with_versions(&|op| versions[op]);
        }
        for (guarantee, broken) in ALL.into_iter().zip(&mut broken) {
            let violation_at = Naive::new(&history, &|_| true, versions).first_violation(guarantee);
            let context = || format!("seed {seed}, {guarantee:?}:{}", describe(&history));
            let Verdict::Violated(witness) = sessions.check(guarantee) else {
                assert_eq!(violation_at, None, "{}", context());
                continue;
            };
            *broken += 1;
            let violation_at = violation_at.unwrap_or_else(|| panic!("{}", context()));
            assert_eq!(witness.violated_at, Time(violation_at.into()), "{}", context());
            let within = |omitted: Option<u32>| {
                let kept =
                    |op: usize| witness.ops.contains(&(op as u32)) && omitted != Some(op as u32);
                Naive::new(&history, &kept, versions).first_violation(guarantee).is_some()
            };
            assert!(within(None), "{:?} of {}", witness.ops, context());
            let reads = witness.ops.iter().filter(|&&op| matches!(history.op(op).data, Read(_)));
            for &read in reads {
                assert!(
                    !within(Some(read)),
                    "{read} of {:?} is not needed: {}",
                    witness.ops,
                    context()
                );
            }
        }
    }
    broken
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn guarantees_agree_with_their_definitions() {
    let broken = compare(20_000, false);
    assert!(
        broken.iter().all(|&count| count > scaled(200) && count < scaled(19_000)),
        "{broken:?}"
    );
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn guarantees_agree_with_their_definitions_where_versions_are_known() {
    let broken = compare(20_000, true);
    assert!(
        broken.iter().all(|&count| count > scaled(200) && count < scaled(19_000)),
        "{broken:?}"
    );
}

/// Returns a history of ten clients of a single replica. Operations take effect as they return.
fn single_replica(rng: &mut Rng, ops: u32) -> History<RegisterOp> {
    let mut history = History::default();
    let (mut open, mut held): ([Option<u32>; 10], [u32; 4]) = ([None; 10], [0; 4]);
    while history.ops().len() < ops as usize {
        let (at, process, key) = (Time(history.log().len() as u64), rng.below(10), rng.below(4));
        let Some(op) = open[process as usize].take() else {
            let value = history.ops().len() as u32 + 1;
            let data = if rng.below(3) == 0 { Write(value) } else { Read(0) };
            open[process as usize] = Some(history.invoke(at, process, key, data));
            continue;
        };
        let held = &mut held[history.op(op).key as usize];
        match history.op(op).data {
            Write(value) => {
                *held = value;
                history.ok(op, at, Write(value));
            }
            _ => history.ok(op, at, Read(*held)),
        }
    }
    history
}

#[test]
fn a_single_replica_satisfies_every_guarantee() {
    let history = single_replica(&mut Rng(1), 2_000);
    let fresh = [Guarantee::StaleBy(0), Guarantee::StaleFor(Time::ZERO)];
    // Snapshots are excluded, because the state may change between two reads.
    let all = ALL.into_iter().filter(|it| *it != Guarantee::Snapshot(3));
    for guarantee in all.chain(fresh) {
        assert_eq!(
            SessionChecker::new(history.ops()).check(guarantee),
            Verdict::Holds,
            "{guarantee:?}"
        );
    }
}
