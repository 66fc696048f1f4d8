//! Tests the isolation levels against their definitions by visibility and arbitration, on small
//! random histories. Also tests one example of each anomaly.

use check::history::transactions::Step::{Append, List, Read, Write};
use check::history::transactions::{IsolationChecker, IsolationLevel, Step};
use check::{History, Op, OpStatus, Status};
use machine::Progress;
use machine::Time;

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

/// An execution as Cerone, Bernardi and Gotsman 2015 have it: transactions in an order, of which each
/// sees some of those before it.
struct Execution<'a> {
    /// In the order of arbitration.
    txns: Vec<&'a Op<Vec<Step>>>,
    /// Of each transaction a bit for each that it sees.
    sees: Vec<u32>,
}

fn elements(txn: &Op<Vec<Step>>, key: u32) -> Vec<u32> {
    let own = |step: &Step| match *step {
        Append(of, value) | Write(of, value) if of == key => Some(value),
        _ => None,
    };
    txn.what.iter().filter_map(own).collect()
}

impl Execution<'_> {
    /// All that was written to a key before transaction `end`, in order.
    fn written(&self, key: u32, end: usize) -> Vec<u32> {
        self.txns[..end].iter().flat_map(|txn| elements(txn, key)).collect()
    }

    /// Whether a step of a transaction returned what it finds if `seen` is the last writer it sees.
    fn explains(&self, txn: usize, at: usize, seen: Option<usize>) -> bool {
        let steps = &self.txns[txn].what;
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
            // Its own elements stand after all that was there before it.
            List(_, list) => before == self.written(key, txn) && *list == [before, own].concat(),
        }
    }

    /// Whether every read returned the last version that its transaction sees.
    fn is_external(&self) -> bool {
        (0..self.txns.len()).filter(|&txn| self.txns[txn].end == OpStatus::Ok).all(|txn| {
            (0..self.txns[txn].what.len()).all(|at| {
                let key = self.txns[txn].what[at].key();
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

    /// Whether every read returned some version that was there.
    fn is_committed(&self) -> bool {
        (0..self.txns.len()).filter(|&txn| self.txns[txn].end == OpStatus::Ok).all(|txn| {
            (0..self.txns[txn].what.len()).all(|at| {
                let step = &self.txns[txn].what[at];
                let any = |seen| self.explains(txn, at, seen) || self.ignores_own(step, seen);
                any(None)
                    || (0..txn).any(|seen| {
                        !elements(self.txns[seen], step.key()).is_empty() && any(Some(seen))
                    })
            })
        })
    }

    /// Whether a read returned a version of others, whatever its transaction had written.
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
        let conflict = |a: usize, b: usize| {
            (0..2).any(|key| {
                !elements(self.txns[a], key).is_empty() && !elements(self.txns[b], key).is_empty()
            })
        };
        let no_conflict = || self.all(&|a, b| !conflict(a, b) || self.sees(b, a));
        let is_serial = || self.all(&|a, b| self.sees(b, a));
        let precedes = |a: usize, b: usize, session: bool| {
            let (a, b) = (self.txns[a], self.txns[b]);
            a.precedes(b) && (!session || a.process == b.process)
        };
        let ordered = |session: bool| (0..n).all(|a| (0..a).all(|b| !precedes(a, b, session)));
        let seen = || ordered(true) && self.all(&|a, b| !precedes(a, b, true) || self.sees(b, a));
        let sees_enough = match model {
            IsolationLevel::ReadCommitted => return self.is_committed(),
            IsolationLevel::ReadAtomic => true,
            IsolationLevel::Causal => transitive(),
            IsolationLevel::ParallelSnapshotIsolation => transitive() && no_conflict(),
            IsolationLevel::SnapshotIsolation => prefix() && no_conflict(),
            IsolationLevel::StrongSessionSnapshotIsolation => prefix() && no_conflict() && seen(),
            IsolationLevel::Serializable => is_serial(),
            IsolationLevel::StrongSessionSerializable => is_serial() && ordered(true),
            IsolationLevel::StrictSerializable => is_serial() && ordered(false),
        };
        sees_enough && self.is_external()
    }
}

/// Which models some execution of the history satisfies.
fn explained(history: &History<Vec<Step>>) -> Vec<bool> {
    let mut found = vec![false; IsolationLevel::ALL.len()];
    let ops: Vec<&Op<Vec<Step>>> =
        history.ops().iter().filter(|op| op.end != OpStatus::Failed).collect();
    for happened in 0..1_u32 << ops.len() {
        let is_in = |at: usize| happened >> at & 1 == 1;
        if (0..ops.len()).any(|at| ops[at].end == OpStatus::Ok && !is_in(at)) {
            continue;
        }
        let chosen: Vec<_> = (0..ops.len()).filter(|&at| is_in(at)).map(|at| ops[at]).collect();
        permute(&mut chosen.clone(), 0, &mut |txns| {
            let pairs = txns.len() * txns.len().saturating_sub(1) / 2;
            for bits in 0..1_u32 << pairs {
                let mut bits = bits;
                let sees = (0..txns.len()).map(|txn| {
                    let own = bits & ((1 << txn) - 1);
                    bits >>= txn;
                    own
                });
                let execution = Execution { txns: txns.to_vec(), sees: sees.collect() };
                for (model, found) in IsolationLevel::ALL.into_iter().zip(&mut found) {
                    *found = *found || execution.satisfies(model);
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

/// Up to four transactions of three processes on two keys.
fn random(rng: &mut Rng, lists: bool) -> History<Vec<Step>> {
    let mut left = 2 + rng.below(3);
    let mut value = 0;
    let mut plans: Vec<Vec<Step>> = Vec::new();
    for _ in 0..left {
        let step = |rng: &mut Rng| {
            let key = rng.below(2);
            value += 1;
            match (rng.below(2), lists) {
                (0, true) => Append(key, value),
                (0, false) => Write(key, value),
                (_, true) => List(key, Vec::new()),
                (_, false) => Read(key, 0),
            }
        };
        let steps = 1 + rng.below(3);
        plans.push((0..steps).scan(step, |step, _| Some(step(rng))).collect());
    }
    // What each key holds in the end; reads return some beginning of it.
    let mut order: Vec<usize> = (0..plans.len()).collect();
    order.sort_by_key(|_| rng.below(1_000));
    let written = |key: u32| {
        let steps = order.iter().flat_map(|&txn| &plans[txn]);
        let mut all: Vec<u32> = steps
            .filter_map(|step| match *step {
                Append(of, value) | Write(of, value) if of == key => Some(value),
                _ => None,
            })
            .collect();
        all.insert(0, 0);
        all
    };
    let held = [written(0), written(1)];
    let mut history = History::default();
    let mut open: [Option<(u32, usize)>; 3] = [None; 3];
    while left > 0 || open.iter().any(Option::is_some) {
        let (at, process) = (Time(history.log().len() as u64), rng.below(3));
        match open[process as usize].take() {
            None if left > 0 => {
                left -= 1;
                let plan = plans.len() - 1 - left as usize;
                open[process as usize] =
                    Some((history.invoke(at, process, 0, plans[plan].clone()), plan));
            }
            None => {}
            Some((op, plan)) => match rng.below(12) {
                0 => history.info(op, at),
                1 => history.fail(op, at),
                _ => history.ok(op, at, answered(rng, &plans[plan], &held)),
            },
        }
    }
    history
}

/// A transaction with results: mostly of one moment, and mostly with what it wrote itself.
fn answered(rng: &mut Rng, plan: &[Step], held: &[Vec<u32>; 2]) -> Vec<Step> {
    let moment = [0, 1].map(|key: usize| rng.below(held[key].len() as u32) as usize);
    let mut done: Vec<Step> = Vec::new();
    for step in plan {
        let key = step.key();
        let all = &held[key as usize];
        let at = if rng.below(8) == 0 {
            rng.below(all.len() as u32) as usize
        } else {
            moment[key as usize]
        };
        let own = done.iter().filter_map(|step| match *step {
            Append(of, value) | Write(of, value) if of == key && rng.below(10) > 0 => Some(value),
            _ => None,
        });
        let own: Vec<u32> = own.collect();
        done.push(match step {
            List(..) => List(key, [&all[1..=at], &own].concat()),
            Read(..) => Read(key, own.last().copied().unwrap_or(all[at])),
            other => other.clone(),
        });
    }
    done
}

fn judged(history: &History<Vec<Step>>) -> IsolationChecker {
    let mut judge = IsolationChecker::new(history.clone()).expect("values are written once");
    while judge.advance(100) == Progress::Working {}
    judge
}

fn shown(history: &History<Vec<Step>>) -> String {
    let line = |(index, op): (usize, &Op<Vec<Step>>)| {
        let Op { process, what, call, ret, end, .. } = op;
        format!("\n{index}: process {process}, {what:?}, {call} to {ret}, {end:?}")
    };
    history.ops().iter().enumerate().map(line).collect()
}

fn compare(rounds: u64, lists: bool) {
    let mut held = [0; IsolationLevel::ALL.len()];
    for seed in 0..rounds {
        let history = random(&mut Rng(seed), lists);
        let (judge, explained) = (judged(&history), explained(&history));
        for ((model, explained), held) in
            IsolationLevel::ALL.into_iter().zip(explained).zip(&mut held)
        {
            let expected = if explained { Status::Holds } else { Status::Violated };
            let anomalies = judge.anomalies();
            let context = || format!("seed {seed}, {model:?}: {anomalies:?}{}", shown(&history));
            assert_eq!(judge.status(model), expected, "{}", context());
            *held += u64::from(explained);
        }
        let strict = judge.status(IsolationLevel::StrictSerializable);
        assert_eq!(judge.anomalies().is_empty(), strict == Status::Holds, "seed {seed}");
    }
    assert!(
        held.iter().all(|&held| held > rounds / 20 && held < rounds * 19 / 20),
        "{held:?} of {rounds}"
    );
    assert!(
        held.is_sorted_by(|weaker, stronger| weaker >= stronger) || held[5] < held[6],
        "{held:?}"
    );
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn lists_agree_with_the_definitions() {
    compare(8_000, true);
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn registers_agree_with_the_definitions() {
    compare(8_000, false);
}

/// Committed transactions, one line each: process, invocation, return, steps.
fn example(txns: &[(u32, u32, u32, &[Step])]) -> IsolationChecker {
    let mut events: Vec<(u32, usize)> = Vec::new();
    for (index, &(_, call, ret, _)) in txns.iter().enumerate() {
        events.extend([(call, index), (ret, index)]);
    }
    events.sort_unstable();
    let mut history = History::default();
    let mut ids = vec![None; txns.len()];
    for (at, index) in events {
        let (at, (process, _, _, steps)) = (Time(at.into()), txns[index]);
        match ids[index] {
            None => ids[index] = Some(history.invoke(at, process, 0, steps.to_vec())),
            Some(op) => history.ok(op, at, steps.to_vec()),
        }
    }
    judged(&history)
}

/// The first anomaly, and the strongest models that are left.
fn found(txns: &[(u32, u32, u32, &[Step])]) -> (&'static str, Vec<&'static str>) {
    let judge = example(txns);
    let holds = |model: &IsolationLevel| judge.status(*model) == Status::Holds;
    let left: Vec<IsolationLevel> = IsolationLevel::ALL.into_iter().filter(holds).collect();
    let is_covered =
        |model: &IsolationLevel| left.iter().any(|other| other != model && other.implies(*model));
    let strongest =
        left.iter().filter(|model| !is_covered(model)).map(|model| model.name()).collect();
    (judge.anomalies().first().map_or("none", |anomaly| anomaly.name), strongest)
}

const X: u32 = 0;
const Y: u32 = 1;

/// Of transactions that all run at once.
fn at_once(txns: &[Vec<Step>]) -> (&'static str, Vec<&'static str>) {
    let txns: Vec<_> = (0..).zip(txns).map(|(at, steps)| (at, at, 100 + at, &steps[..])).collect();
    found(&txns)
}

#[test]
fn anomalies_have_their_names() {
    let list = |key, list: &[u32]| List(key, list.to_vec());
    let (x, y) = (|value| Append(X, value), |value| Append(Y, value));
    let cases = [
        (
            "G0",
            "",
            vec![vec![x(1), y(1)], vec![x(2), y(2)], vec![list(X, &[1, 2]), list(Y, &[2, 1])]],
        ),
        ("G1b", "", vec![vec![x(1), x(2)], vec![list(X, &[1])]]),
        ("G1c", "", vec![vec![x(1), list(Y, &[1])], vec![y(1), list(X, &[1])]]),
        (
            "incompatible-order",
            "",
            vec![vec![x(1)], vec![x(2)], vec![list(X, &[1])], vec![list(X, &[2])]],
        ),
        ("duplicate-elements", "", vec![vec![x(1)], vec![list(X, &[1, 1])]]),
        ("unwritten-read", "", vec![vec![list(X, &[1])]]),
        ("future-read", "", vec![vec![Read(X, 1), Write(X, 1)]]),
        ("internal", "read-committed", vec![vec![x(1), list(X, &[])]]),
        // A transaction is seen by half.
        ("G-single", "read-committed", vec![vec![x(1), y(1)], vec![list(X, &[1]), list(Y, &[])]]),
        // An effect is seen without its cause.
        (
            "G-single",
            "read-atomic",
            vec![vec![x(1)], vec![list(X, &[1]), y(1)], vec![list(Y, &[1]), list(X, &[])]],
        ),
        (
            "lost-update",
            "causal",
            vec![vec![list(X, &[]), x(1)], vec![list(X, &[]), x(2)], vec![list(X, &[1, 2])]],
        ),
        // Two writes are seen in either order.
        (
            "G-nonadjacent",
            "parallel-snapshot-isolation",
            vec![
                vec![x(1)],
                vec![y(1)],
                vec![list(X, &[1]), list(Y, &[])],
                vec![list(X, &[]), list(Y, &[1])],
            ],
        ),
        // Write skew.
        (
            "G2-item",
            "strong-session-snapshot-isolation",
            vec![vec![list(X, &[]), y(1)], vec![list(Y, &[]), x(1)]],
        ),
    ];
    for (name, left, txns) in cases {
        let left = Vec::from_iter(Some(left).filter(|left| !left.is_empty()));
        assert_eq!(at_once(&txns), (name, left), "{txns:?}");
    }
}

#[test]
fn a_snapshot_may_be_old_but_not_older_than_its_session() {
    let (write, old) = ([Write(X, 1)], [Read(X, 0)]);
    let same = found(&[(0, 0, 1, &write), (0, 2, 3, &old)]);
    assert_eq!(same, ("G-single-process", vec!["serializable"]));
    let other = found(&[(0, 0, 1, &write), (1, 2, 3, &old)]);
    assert_eq!(other, ("G-single-realtime", vec!["strong-session-serializable"]));
}

#[test]
fn what_was_aborted_must_not_be_read_and_what_is_unknown_may() {
    for (aborted, name) in [(true, "G1a"), (false, "none")] {
        let mut history = History::default();
        let write = history.invoke(Time(0), 0, 0, vec![Write(X, 1)]);
        if aborted {
            history.fail(write, Time(1));
        } else {
            history.info(write, Time(1));
        }
        let read = history.invoke(Time(2), 1, 0, vec![Read(X, 0)]);
        history.ok(read, Time(3), vec![Read(X, 1)]);
        let found = judged(&history);
        assert_eq!(found.anomalies().first().map_or("none", |anomaly| anomaly.name), name);
        let expected = if aborted { Status::Violated } else { Status::Holds };
        assert_eq!(found.status(IsolationLevel::ReadCommitted), expected);
    }
}

/// Clients of lists whose transactions take effect as they return, so many reads from old snapshots
/// in a thousand.
fn long(txns: u32, clients: u32, old: u32) -> History<Vec<Step>> {
    let (rng, mut history, mut value) = (&mut Rng(1), History::default(), 0);
    let mut open: Vec<Option<u32>> = vec![None; clients as usize];
    let mut held: Vec<Vec<u32>> = Vec::new();
    while history.ops().len() < txns as usize {
        let (at, process) = (Time(history.log().len() as u64), rng.below(clients));
        let Some(op) = open[process as usize].take() else {
            let steps = 1 + rng.below(4);
            let step = |_| {
                // Ten keys at a time, of which each takes a hundred appends.
                let key = value / 1_000 * 10 + rng.below(10);
                value += 1;
                if rng.below(2) == 0 { Append(key, value) } else { List(key, Vec::new()) }
            };
            let steps: Vec<Step> = (0..steps).map(step).collect();
            open[process as usize] = Some(history.invoke(at, process, 0, steps));
            continue;
        };
        let mut steps = history.op(op).what.clone();
        let is_old = rng.below(1_000) < old && steps.iter().all(|step| matches!(step, List(..)));
        for step in &mut steps {
            held.resize(held.len().max(step.key() as usize + 1), Vec::new());
            match step {
                Append(key, value) => held[*key as usize].push(*value),
                List(key, list) => {
                    list.clone_from(&held[*key as usize]);
                    if is_old {
                        list.pop();
                    }
                }
                Write(..) | Read(..) => {}
            }
        }
        history.ok(op, at, steps);
    }
    history
}

/// The same with registers.
fn as_registers(history: &History<Vec<Step>>) -> History<Vec<Step>> {
    let step = |step: &Step| match step {
        Append(key, value) => Write(*key, *value),
        List(key, list) => Read(*key, list.last().copied().unwrap_or(0)),
        other => other.clone(),
    };
    let mut registers = History::default();
    for (index, event) in history.log().iter().enumerate() {
        let (op, at) = (history.op(event.op), history.time(index));
        let steps = op.what.iter().map(step).collect();
        if event.end {
            registers.ok(event.op, at, steps);
        } else {
            registers.invoke(at, op.process, 0, steps);
        }
    }
    registers
}

#[test]
fn long_histories_are_decided() {
    let standings = |history: &History<Vec<Step>>| {
        let judge = judged(history);
        IsolationLevel::ALL.map(|model| judge.status(model))
    };
    let fresh = long(10_000, 20, 0);
    assert_eq!(standings(&fresh), [Status::Holds; 9]);
    assert_eq!(standings(&as_registers(&fresh)), [Status::Holds; 9]);
    let stale = standings(&long(10_000, 20, 5));
    assert_eq!(stale[IsolationLevel::StrictSerializable as usize], Status::Violated);
    assert!(!stale.iter().any(|standing| matches!(standing, Status::Unknown(_))), "{stale:?}");
}
