//! Compares the checker with the definitions of the levels, on random histories.

use super::definitions::{KEYS, elements, explained};
use consistency::history::transactions::Step::{Append, List, Read, Write};
use consistency::history::transactions::{
    Dependency, DependencyKind, IsolationChecker, IsolationLevel, Step,
};
use consistency::{History, Op, Status};
use machine::{Progress, Time};
use sampling::{scaled, seeds};

/// splitmix64 (Steele, Lea and Flood 2014).
pub(super) struct Rng(pub(super) u64);

impl Rng {
    pub(super) fn below(&mut self, bound: u32) -> u32 {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let z = (self.0 ^ self.0 >> 30).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        let z = (z ^ z >> 27).wrapping_mul(0x94d0_49bb_1331_11eb);
        ((z ^ z >> 31) % u64::from(bound)) as u32
    }
}

/// Returns a random history of up to four transactions by three processes on two keys.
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
    // Fix the final version order of each key. Reads return a prefix of it.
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
                _ => history.ok(op, at, with_results(rng, &plans[plan], &held)),
            },
        }
    }
    history
}

/// Fills in the results of a transaction. Most reads use one snapshot and include the transaction's
/// own writes.
fn with_results(rng: &mut Rng, plan: &[Step], held: &[Vec<u32>; 2]) -> Vec<Step> {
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

pub(super) fn checked(history: &History<Vec<Step>>) -> IsolationChecker {
    let mut checker = IsolationChecker::new(history.clone()).expect("values are written once");
    while checker.advance(100) == Progress::Working {}
    checker
}

fn describe(history: &History<Vec<Step>>) -> String {
    let line = |(index, op): (usize, &Op<Vec<Step>>)| {
        let Op { process, data, call, ret, end, .. } = op;
        format!("\n{index}: process {process}, {data:?}, {call} to {ret}, {end:?}")
    };
    history.ops().iter().enumerate().map(line).collect()
}

/// Returns a history of a store that provides `level`. Each transaction sees a random part of the
/// earlier ones, within what the level allows, and the times are random.
fn planted(rng: &mut Rng, count: usize, level: IsolationLevel) -> History<Vec<Step>> {
    let (mut txns, mut value) = (Vec::<(Vec<Step>, u64)>::new(), 0);
    let writes =
        |steps: &[Step], key| steps.iter().any(|step| matches!(*step, Write(of, _) if of == key));
    for txn in 0..count {
        let mut keys = |chance| (0..KEYS).filter(|_| rng.below(100) < chance).collect::<Vec<_>>();
        let (read, written, mut sees) = (keys(40), keys(40), 0_u64);
        for (other, (steps, past)) in txns.iter().enumerate() {
            let conflicts = written.iter().any(|&key| writes(steps, key));
            if txn - other > 4
                || rng.below(3) == 0
                || level == IsolationLevel::Serializable
                || conflicts && level.implies(IsolationLevel::ParallelSnapshotIsolation)
            {
                let is_prefix = level.implies(IsolationLevel::Prefix);
                sees |= if is_prefix { (2 << other) - 1 } else { 1 << other | past };
            }
        }
        let latest = |key| {
            let seen =
                (0..txn).filter(|other| sees >> other & 1 == 1).flat_map(|other| &txns[other].0);
            seen.rev().find_map(|step| match *step {
                Write(of, value) if of == key => Some(value),
                _ => None,
            })
        };
        let mut steps: Vec<Step> =
            read.iter().map(|&key| Read(key, latest(key).unwrap_or(0))).collect();
        for key in written {
            value += 1;
            steps.push(Write(key, value));
        }
        txns.push((steps, sees));
    }
    let spread = 1 + rng.below(3 * count as u32);
    let times = |txn: usize| [0, 1].map(|_| (txn as u32 + rng.below(spread), txn));
    let mut events: Vec<(u32, usize)> = (0..count).flat_map(times).collect();
    events.sort_unstable();
    let (mut history, mut running) = (History::default(), Vec::<Option<(usize, u32)>>::new());
    for (at, txn) in events {
        let (at, steps) = (Time(at.into()), txns[txn].0.clone());
        if let Some((_, op)) = running.iter_mut().find_map(|slot| slot.take_if(|it| it.0 == txn)) {
            history.ok(op, at, steps);
        } else {
            running.push(None);
            let process = running.iter().position(Option::is_none).expect("a slot is free");
            running[process] = Some((txn, history.invoke(at, process as u32, 0, steps)));
        }
    }
    history
}

const PLANTED: [IsolationLevel; 5] = [
    IsolationLevel::CausalWithoutSessions,
    IsolationLevel::Prefix,
    IsolationLevel::ParallelSnapshotIsolation,
    IsolationLevel::SnapshotIsolation,
    IsolationLevel::Serializable,
];

/// Checks that exactly the violated levels have an anomaly, and that its dependencies are real.
fn assert_explained(checker: &IsolationChecker) {
    let (history, anomalies) = (checker.history(), checker.anomalies());
    for level in IsolationLevel::ALL {
        let is_refuted = anomalies.iter().any(|anomaly| level.implies(anomaly.level));
        assert_eq!(is_refuted, checker.status(level) == Status::Violated, "{level:?}");
    }
    for cycle in anomalies.iter().map(|anomaly| &anomaly.cycle) {
        for (link, next) in cycle.iter().zip(cycle.iter().cycle().skip(1)) {
            let Some(Dependency { kind, key, value }) = link.dependency else { continue };
            let (from, to) = (history.op(link.op), history.op(next.op));
            let reads = |op: &Op<Vec<Step>>| {
                op.data.iter().any(|step| matches!(*step, Read(of, _) | List(of, _) if of == key))
            };
            let is_real = match kind {
                DependencyKind::Ww => {
                    !elements(from, key).is_empty() && elements(to, key).contains(&value)
                }
                DependencyKind::Wr => elements(from, key).contains(&value) && reads(to),
                DependencyKind::Rw => reads(from) && elements(to, key).contains(&value),
                DependencyKind::Process => from.precedes(to) && from.process == to.process,
                DependencyKind::Realtime => from.precedes(to),
            };
            assert!(is_real && link.op != next.op, "{cycle:?}{}", describe(history));
        }
    }
}

/// Compares the checker with the definitions, and returns how often each level held.
fn compare(rounds: u64, generate: impl Fn(&mut Rng) -> History<Vec<Step>>) -> Vec<u64> {
    let mut held = vec![0; IsolationLevel::ALL.len()];
    for seed in seeds(rounds) {
        let history = generate(&mut Rng(seed));
        let (checker, explained) = (checked(&history), explained(&history));
        for (level, held) in IsolationLevel::ALL.into_iter().zip(&mut held) {
            let holds = explained[level as usize];
            let (expected, anomalies) =
                (if holds { Status::Holds } else { Status::Violated }, checker.anomalies());
            let context = || format!("seed {seed}, {level:?}: {anomalies:?}{}", describe(&history));
            assert_eq!(checker.status(level), expected, "{}", context());
            *held += u64::from(holds);
        }
        assert_explained(&checker);
    }
    held
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn lists_agree_with_the_definitions() {
    let held = compare(8_000, |rng| random(rng, true));
    assert!(held[3..].iter().all(|held| (scaled(400)..scaled(7_600)).contains(held)), "{held:?}");
    assert!(held[..3].iter().all(|held| (scaled(400)..scaled(7_920)).contains(held)), "{held:?}");
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn registers_agree_with_the_definitions() {
    let held = compare(8_000, |rng| random(rng, false));
    assert!(held[3..].iter().all(|held| (scaled(400)..scaled(7_600)).contains(held)), "{held:?}");
    assert!(held[..3].iter().all(|held| (scaled(400)..=scaled(7_994)).contains(held)), "{held:?}");
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn histories_that_need_a_search_agree_with_the_definitions() {
    let held = compare(1_500, |rng| {
        let (count, level) = (5 + rng.below(2) as usize, PLANTED[rng.below(5) as usize]);
        planted(rng, count, level)
    });
    assert!(held.iter().all(|&held| held > scaled(75)), "{held:?}");
}

#[test]
fn a_level_holds_if_the_store_provided_it() {
    for seed in seeds(1_000) {
        let (rng, level) = (&mut Rng(seed), PLANTED[seed as usize % 5]);
        let checker = checked(&planted(rng, 8 + seed as usize % 17, level));
        assert_eq!(checker.status(level), Status::Holds, "seed {seed}, {level:?}");
        assert_explained(&checker);
    }
}
