//! Tests the zone checker against the general search, and validates its orders and witnesses.

use consistency::RegisterOp::{Cas, Read, RefusedCas, Write};
use consistency::history::zones::ZoneChecker;
use consistency::{Budget, History, Model, OpStatus, Register, RegisterChecker, RegisterOp};
use consistency::{LinearizationPoint, Status, Verdict, check_linearizability};
use machine::{Progress, Time};
use rand_core::{Rng, SeedableRng};
use rand_pcg::Pcg64;
use sampling::{scaled, seeds};

#[derive(Clone, Copy)]
struct Shape {
    ops: u32,
    clients: u32,
    keys: u32,
    /// The number of operations per thousand that misbehave.
    faults: u32,
    /// The number of writes per thousand that repeat a value or are a compare-and-set.
    repeats: u32,
}

/// Simulates registers that start at `init`. Some operations fail, time out or never end.
fn simulate(seed: u64, shape: Shape, init: u32) -> History<RegisterOp> {
    let mut rng = Pcg64::seed_from_u64(seed);
    let mut below = |bound: u32| rng.next_u32() % bound;
    let mut history = History::default();
    let mut values = vec![init; shape.keys as usize];
    // Each client's operation, and whether it has taken effect.
    let mut busy: Vec<Option<(u32, RegisterOp, bool)>> = vec![None; shape.clients as usize];
    let (mut now, mut written) = (0, 1);
    while history.ops().len() < shape.ops as usize || below(3 * shape.clients) != 0 {
        now += 1;
        let (client, at) = (below(shape.clients), Time(now));
        let is_faulty = below(1_000) < shape.faults;
        let slot = &mut busy[client as usize];
        let Some((id, data, is_applied)) = slot else {
            let data = match (below(4), below(1_000) < shape.repeats) {
                (0 | 1, _) => Read(0),
                (2, true) => Cas(written, written + 1),
                (_, true) => Write(written.saturating_sub(below(2))),
                (_, false) => {
                    written += 1;
                    Write(written)
                }
            };
            *slot = Some((history.invoke(at, client, below(shape.keys), data), data, false));
            continue;
        };
        let value = &mut values[history.op(*id).key as usize];
        match (below(12), *is_applied, *data) {
            (0, ..) => history.info(*id, at),
            (1, applied, _) if !applied || is_faulty => history.fail(*id, at),
            (_, true, _) => history.ok(*id, at, *data),
            (_, false, Cas(old, _)) if old != *value => history.fail(*id, at),
            (_, false, op) => {
                match op {
                    Read(_) if is_faulty => *data = Read((written + 1).saturating_sub(below(6))),
                    Read(_) => *data = Read(*value),
                    Write(new) | Cas(_, new) => *value = new,
                    RefusedCas(_) => {}
                }
                *is_applied = true;
                continue;
            }
        }
        *slot = None;
    }
    history
}

fn checked(model: Register, history: &History<RegisterOp>, slice: u64) -> ZoneChecker {
    let mut check = ZoneChecker::new(model, history.clone(), Budget::default());
    while check.advance(slice) == Progress::Working {
        assert!(!matches!(check.verdict(), Verdict::Linearizable { .. }));
    }
    check
}

fn validate_order(model: Register, history: &History<RegisterOp>, points: &[LinearizationPoint]) {
    let mut states = std::collections::BTreeMap::new();
    let mut is_placed = vec![false; history.ops().len()];
    let mut last_call = 0;
    for point in points {
        let op = history.op(point.op);
        let state = states.entry(op.key).or_insert(model.init);
        *state = model.step(state, &op.data).expect("the order explains each result");
        assert!(!std::mem::replace(&mut is_placed[point.op as usize], true));
        assert!(op.end != OpStatus::Failed && op.ret > last_call, "real-time order");
        assert!(op.invoked <= point.at && (op.end != OpStatus::Ok || Some(point.at) <= op.ended));
        last_call = last_call.max(op.call);
    }
    assert!(points.is_sorted_by_key(|point| point.at));
    let mut ops = history.ops().iter().zip(is_placed);
    assert!(ops.all(|(op, is_placed)| is_placed || op.end != OpStatus::Ok));
}

/// Returns true if the history is linearizable when only `kept` are bound to their intervals.
fn holds_relaxed(model: Register, history: &History<RegisterOp>, kept: &[u32], end: Time) -> bool {
    let mut relaxed = History::default();
    let is_kept = |id: &u32| kept.contains(id);
    for (_, op) in (0..).zip(history.ops()).filter(|(id, _)| !is_kept(id)) {
        if op.end != OpStatus::Failed && op.invoked <= end && !model.is_read(&op.data) {
            relaxed.invoke(Time::ZERO, op.process, op.key, op.data);
        }
    }
    let mut ids = std::collections::BTreeMap::new();
    for event in history.log().iter().filter(|event| is_kept(&event.op)) {
        let op = history.op(event.op);
        if !event.end {
            ids.insert(event.op, relaxed.invoke(Time::ZERO, op.process, op.key, op.data));
        } else if op.end == OpStatus::Ok && op.ended <= Some(end) {
            relaxed.ok(ids[&event.op], Time::ZERO, op.data);
        }
    }
    matches!(check_linearizability(model, relaxed, Budget::default()), Verdict::Linearizable { .. })
}

/// Compares the two checkers on one history, and returns true if it is linearizable.
fn compare(seed: u64, shape: Shape) -> bool {
    let model = Register { init: (seed % 2) as u32 };
    let history = simulate(seed, shape, model.init);
    let zones = checked(model, &history, 1 + seed % 50);
    let mut search = RegisterChecker::from_history(model, history.clone());
    while search.advance(u64::MAX) == Progress::Working {}
    assert_eq!(zones.status(), search.status(), "seed {seed}");
    for (ours, theirs) in zones.key_statuses().zip(search.key_statuses()) {
        let is_unfinished = shape.repeats > 0 && matches!(ours.1, Status::Unknown(_));
        assert!(ours == theirs || is_unfinished, "seed {seed}");
    }
    let witness = match zones.verdict() {
        Verdict::Linearizable { points } => {
            validate_order(model, &history, &points);
            return true;
        }
        Verdict::NotLinearizable { witness } => witness,
        Verdict::Unknown { .. } => panic!("seed {seed} is undecided"),
    };
    let holds = |kept: &[u32]| holds_relaxed(model, &history, kept, witness.violated_at);
    assert!(witness.minimal && !holds(&witness.ops), "seed {seed}");
    if shape.repeats == 0 {
        assert_eq!(witness.violated_at, search.violations()[0].witness.violated_at, "seed {seed}");
        assert!(!zones.partial_linearization().is_empty(), "seed {seed}");
        // A write that fails later is still possible at the time of the violation.
        let has_failure = history.ops().iter().any(|op| op.end == OpStatus::Failed);
        for left_out in witness.ops.iter().filter(|_| !has_failure) {
            let rest: Vec<u32> = witness.ops.iter().copied().filter(|op| op != left_out).collect();
            assert!(holds(&rest), "seed {seed}: operation {left_out} is unnecessary");
        }
    }
    false
}

#[test]
fn zones_agree_with_the_search() {
    let mut holding = 0;
    for seed in seeds(30_000) {
        let pick =
            |divisor: u64, choices: &[u32]| choices[(seed / divisor) as usize % choices.len()];
        let shape = Shape {
            ops: pick(2, &[3, 6, 12, 25, 60]),
            clients: pick(10, &[1, 2, 4, 7]),
            keys: pick(40, &[1, 1, 3]),
            faults: pick(120, &[20, 100, 400]),
            repeats: pick(360, &[0, 0, 100]),
        };
        holding += u32::from(compare(seed, shape));
    }
    assert!((scaled(8_000)..scaled(22_000)).contains(&holding), "{holding} histories hold");
}

#[test]
fn many_clients_need_one_step_for_each_event() {
    let shape = Shape { ops: 50_000, clients: 200, keys: 2, faults: 0, repeats: 0 };
    let history = simulate(1, shape, 0);
    let check = checked(Register::default(), &history, 1_000);
    let Verdict::Linearizable { points } = check.verdict() else { panic!("not linearizable") };
    validate_order(Register::default(), &history, &points);
    assert_eq!(check.steps(), 2 * history.ops().len() as u64);
}

#[test]
fn a_late_violation_among_many_clients_has_a_small_witness() {
    let shape = Shape { ops: 50_000, clients: 200, keys: 1, faults: 0, repeats: 0 };
    let mut history = simulate(2, shape, 0);
    let old = history.ops().iter().find(|op| op.end == OpStatus::Ok && op.data != Read(0));
    let Some(Read(old) | Write(old)) = old.map(|op| op.data) else { panic!("no value") };
    let read = history.invoke(Time::MAX, 999, 0, Read(old));
    history.ok(read, Time::MAX, Read(old));
    let witness = checked(Register::default(), &history, 1_000).violation().expect("stale").witness;
    assert!(witness.minimal && witness.ops.len() <= 4 && witness.ops.contains(&read));
}
