//! Tests the linearizability checker on small random histories, against a brute-force search of all
//! orders that respect real time.

use consistency::history::NEVER;
use consistency::history::model::{
    KeyValue, KeyValueOp, MicroOp, MultiRegister, Mutex, MutexOp, PrefixSet,
};
use consistency::history::model::{Queue, QueueOp, Set, SetOp};
use consistency::{
    History, LinearizabilityChecker, Model, Op, OpStatus, Register, RegisterOp, Status, Verdict,
};
use machine::Time;
use machine::{Limit, Progress};
use sampling::seeds;
use std::rc::Rc;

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

/// An operation in the brute-force search. It is optional if `ret` is [`NEVER`].
#[derive(Clone)]
struct Interval<I> {
    data: I,
    call: u32,
    ret: u32,
}

/// Returns true if some order of the operations explains every result.
fn is_linearizable<M: Model>(model: &M, state: &M::State, left: &[Interval<M::Op>]) -> bool {
    if left.iter().all(|op| op.ret == NEVER) {
        return true;
    }
    (0..left.len()).any(|next| {
        if left.iter().any(|op| op.ret < left[next].call) {
            return false;
        }
        model.step(state, &left[next].data).is_some_and(|state| {
            let mut rest = left.to_vec();
            rest.remove(next);
            is_linearizable(model, &state, &rest)
        })
    })
}

/// Returns the operations of the first `events` events, for the brute-force search.
fn prefix<M: Model>(model: &M, history: &History<M::Op>, events: u32) -> Vec<Interval<M::Op>> {
    let ops = prefix_ops(history, events).into_iter().filter(|op| op.end != OpStatus::Failed);
    ops.filter(|op| op.ret != NEVER || !model.is_read(&op.data))
        .map(|op| Interval { data: op.data, call: op.call, ret: op.ret })
        .collect()
}

/// Returns the index of the first event that makes the history non-linearizable, if any.
fn first_violation<M: Model>(model: &M, history: &History<M::Op>) -> Option<u32> {
    (1..=history.log().len() as u32)
        .find(|&events| !is_linearizable(model, &model.init(), &prefix(model, history, events)))
        .map(|events| events - 1)
}

/// Returns a random history of up to six operations by three processes. Event n occurs at time n.
fn random<I: Clone>(rng: &mut Rng, op: &dyn Fn(&mut Rng) -> I) -> History<I> {
    let mut history = History::default();
    let (mut open, mut left): (Vec<(u32, I)>, _) = (Vec::new(), 1 + rng.below(6));
    while left > 0 || !open.is_empty() {
        let at = Time(history.log().len() as u64);
        if left > 0 && open.len() < 3 && (open.is_empty() || rng.below(2) == 0) {
            let data = op(rng);
            left -= 1;
            open.push((history.invoke(at, open.len() as u32, 0, data.clone()), data));
        } else {
            let (id, data) = open.remove(rng.below(open.len() as u32) as usize);
            match rng.below(10) {
                0 => history.fail(id, at),
                1 => history.info(id, at),
                2 => {}
                _ => history.ok(id, at, data),
            }
        }
    }
    history
}

/// Compares the checker with brute force on `rounds` random histories, and validates its witnesses
/// and linearizations.
fn compare<M: Model<Op: std::fmt::Debug + PartialEq>>(
    model: &M,
    rounds: u64,
    op: &dyn Fn(&mut Rng) -> M::Op,
) {
    let mut violated = 0;
    for seed in seeds(rounds) {
        let mut history = random(&mut Rng(seed), op);
        let violation_at = first_violation(model, &history);
        violated += u64::from(violation_at.is_some());
        match consistency::check_linearizability(
            model.clone(),
            history.clone(),
            consistency::Budget::default(),
        ) {
            Verdict::Linearizable { points } => {
                assert_eq!(violation_at, None, "seed {seed}: {history:?}");
                history.close();
                assert_explains(model, &history, &points);
            }
            Verdict::NotLinearizable { witness } => {
                let at = witness.violated_at.0 as u32;
                assert_eq!(Some(at), violation_at, "seed {seed}: {history:?}");
                assert!(witness.minimal);
                assert_minimal(model, &prefix_ops(&history, at + 1), &witness.ops);
            }
            Verdict::Unknown { limit } => panic!("seed {seed}: {limit:?}"),
        }
    }
    let rounds = seeds(rounds).count() as u64;
    assert!(violated > rounds / 10 && violated < rounds * 9 / 10, "{violated} of {rounds}");
}

fn assert_explains<M: Model>(
    model: &M,
    history: &History<M::Op>,
    points: &[consistency::LinearizationPoint],
) {
    let mut state = model.init();
    for (index, point) in points.iter().enumerate() {
        let op = history.op(point.op);
        state = model.step(&state, &op.data).expect("each result is explained");
        assert!(op.invoked <= point.at);
        assert!(op.ret == NEVER || Some(point.at) <= op.ended);
        assert!(points[..index].iter().all(|earlier| earlier.at <= point.at));
        assert!(!points[..index].iter().any(|earlier| op.precedes(history.op(earlier.op))));
    }
    let is_in = |op: &u32| points.iter().any(|point| point.op == *op);
    let mut all = 0..history.ops().len() as u32;
    assert!(all.all(|op| history.op(op).end != OpStatus::Ok || is_in(&op)));
}

/// Returns the operations invoked in the first `events` events, with their status at that point.
fn prefix_ops<I: Clone>(history: &History<I>, events: u32) -> Vec<Op<I>> {
    let begun = history.ops().iter().filter(|op| op.call < events);
    let mut ops: Vec<Op<I>> = begun.cloned().collect();
    for event in history.log()[events as usize..].iter().filter(|event| event.end) {
        if let Some(op) = ops.get_mut(event.op as usize) {
            (op.end, op.ended, op.ret) = (OpStatus::Pending, None, NEVER);
        }
    }
    ops
}

/// Asserts that the witness is contradictory, and that relaxing any one of its operations removes
/// the contradiction. If the model can enumerate its states, operations that ended before the
/// witness are dropped, and any state may be the initial one.
fn assert_minimal<M: Model>(model: &M, ops: &[Op<M::Op>], witness: &[u32]) {
    // A dropped read has left the initial state as it was, so the checker may or may not rely on that state.
    let relaxed = |trusts_start: bool, kept: &dyn Fn(u32) -> bool| {
        let starts = model.possible_starts();
        let begin = (0..).zip(ops).find(|(index, _)| kept(*index)).map_or(0, |(_, op)| op.call);
        let is_gone = |op: &Op<M::Op>| !starts.is_empty() && op.ret < begin;
        let mut left = Vec::new();
        let all =
            ops.iter().enumerate().filter(|(_, op)| op.end != OpStatus::Failed && !is_gone(op));
        for (index, op) in all {
            let data = op.data.clone();
            let read = model.is_read(&data);
            if kept(index as u32) && !(read && op.ret == NEVER) {
                left.push(Interval { data, call: op.call, ret: op.ret });
            } else if !read {
                left.push(Interval { data, call: 0, ret: NEVER });
            }
        }
        if ops.iter().any(|op| is_gone(op) && !(trusts_start && model.is_read(&op.data))) {
            return starts.iter().any(|start| is_linearizable(model, &start.init(), &left));
        }
        is_linearizable(model, &model.init(), &left)
    };
    assert!(!relaxed(true, &|op| witness.contains(&op)));
    for &omitted in witness {
        assert!(
            relaxed(false, &|op| op != omitted && witness.contains(&op)),
            "{omitted} is not needed"
        );
    }
}

fn register_op(rng: &mut Rng) -> RegisterOp {
    let value = rng.below(3);
    if rng.below(2) == 0 { RegisterOp::Read(value) } else { RegisterOp::Write(value) }
}

fn cas_op(rng: &mut Rng) -> RegisterOp {
    if rng.below(2) == 0 { RegisterOp::Cas(rng.below(3), rng.below(3)) } else { register_op(rng) }
}

#[test]
fn a_register_agrees_with_brute_force() {
    compare(&Register::default(), 40_000, &register_op);
    compare(&Register { init: 2 }, 10_000, &register_op);
}

#[test]
fn a_cas_register_agrees_with_brute_force() {
    compare(&Register::default(), 40_000, &cas_op);
    let with_refusals = |rng: &mut Rng| match rng.below(3) {
        0 => RegisterOp::RefusedCas(rng.below(3)),
        _ => cas_op(rng),
    };
    compare(&Register::default(), 40_000, &with_refusals);
}

#[test]
fn a_mutex_agrees_with_brute_force() {
    let op = |rng: &mut Rng| [MutexOp::Acquire, MutexOp::Release][rng.below(2) as usize];
    compare(&Mutex::default(), 20_000, &op);
    compare(&Mutex { held: true }, 20_000, &op);
    let with_refusals =
        |rng: &mut Rng| if rng.below(3) == 0 { MutexOp::RefusedAcquire } else { op(rng) };
    compare(&Mutex::default(), 20_000, &with_refusals);
}

#[test]
fn several_registers_agree_with_brute_force() {
    let micro = |rng: &mut Rng| {
        let (register, value) = (rng.below(2), rng.below(2));
        if rng.below(2) == 0 {
            MicroOp::Read(register, value)
        } else {
            MicroOp::Write(register, value)
        }
    };
    let op = |rng: &mut Rng| (0..1 + rng.below(2)).map(|_| micro(rng)).collect();
    compare(&MultiRegister { init: vec![0, 1] }, 20_000, &op);
}

#[test]
fn a_key_of_strings_agrees_with_brute_force() {
    let op = |rng: &mut Rng| match rng.below(5) {
        0 => KeyValueOp::Put("a".into()),
        1 | 2 => KeyValueOp::Append(["a", "b"][rng.below(2) as usize].into()),
        _ => KeyValueOp::Get(["", "a", "ab", "ba"][rng.below(4) as usize].into()),
    };
    compare(&KeyValue::default(), 20_000, &op);
    let answers = PrefixSet::from_texts(["", "a", "ab", "ba"].into_iter(), 9).map(Rc::new);
    compare(&KeyValue { answers, ..KeyValue::default() }, 20_000, &op);
}

#[test]
fn a_queue_and_a_set_agree_with_brute_force() {
    let op = |rng: &mut Rng| match rng.below(5) {
        0 | 1 => QueueOp::Enqueue(1 + rng.below(2)),
        _ => QueueOp::Dequeue(rng.below(3)),
    };
    compare(&Queue, 20_000, &op);
    let op = |rng: &mut Rng| match rng.below(5) {
        0..=2 => SetOp::Add(1 + rng.below(2)),
        _ => SetOp::Read([vec![], vec![1], vec![2], vec![1, 2]][rng.below(4) as usize].clone()),
    };
    compare(&Set, 20_000, &op);
}

/// Records event `index` of `history`, and hides the result of a read until it returns.
fn push(check: &mut LinearizabilityChecker<Register>, history: &History<RegisterOp>, index: usize) {
    let event = history.log()[index];
    let (op, at) = (history.op(event.op), history.time(index));
    let request = if let RegisterOp::Read(_) = op.data { RegisterOp::Read(0) } else { op.data };
    match op.end {
        _ if !event.end => assert_eq!(check.invoke(at, op.process, op.key, request), event.op),
        OpStatus::Ok => check.ok(event.op, at, op.data),
        OpStatus::Failed => check.fail(event.op, at),
        OpStatus::Unknown | OpStatus::Pending => check.info(event.op, at),
    }
}

/// Returns the brute-force status of the first `events` events, checking each key separately.
fn expected_status(history: &History<RegisterOp>, events: u32) -> Status {
    let model = Register::default();
    let violated = (0..2).any(|key| {
        let mut events = 1..=events;
        events.any(|events| {
            let mut left = prefix(&model, history, events);
            left.retain(|op| history.ops().iter().any(|of| of.call == op.call && of.key == key));
            !is_linearizable(&model, &0, &left)
        })
    });
    if violated { Status::Violated } else { Status::Holds }
}

/// A random history on two keys.
fn two_keys(rng: &mut Rng) -> History<RegisterOp> {
    let one = random(rng, &|rng| (rng.below(2), cas_op(rng)));
    let mut two = History::default();
    for (index, event) in one.log().iter().enumerate() {
        let (op, at) = (one.op(event.op), one.time(index));
        let (key, data) = op.data;
        match op.end {
            _ if !event.end => _ = two.invoke(at, op.process, key, data),
            OpStatus::Ok => two.ok(event.op, at, data),
            OpStatus::Failed => two.fail(event.op, at),
            OpStatus::Unknown | OpStatus::Pending => two.info(event.op, at),
        }
    }
    two
}

#[test]
fn incremental_checking_agrees_with_brute_force() {
    for seed in seeds(10_000) {
        let mut rng = Rng(seed);
        let history = two_keys(&mut rng);
        let mut check = LinearizabilityChecker::<Register>::default();
        for at in 1..=history.log().len() {
            push(&mut check, &history, at - 1);
            // Sometimes several events pile up, and sometimes a slice is too short.
            let progress = check.advance(u64::from(rng.below(4)) * 3);
            if rng.below(2) == 0 || progress == Progress::Working {
                continue;
            }
            assert_eq!(
                check.status(),
                expected_status(&history, at as u32),
                "seed {seed}, event {at}"
            );
        }
        while check.advance(7) == Progress::Working {}
        let all = history.log().len() as u32;
        assert_eq!(check.status(), expected_status(&history, all), "seed {seed}: {history:?}");
    }
}

#[test]
fn a_limit_on_one_key_is_reported_with_a_violation_on_another() {
    let mut history = History::default();
    let mut done = |key, data| {
        let op = history.invoke(Time::ZERO, 0, key, data);
        history.ok(op, Time::ZERO, data);
    };
    done(0, RegisterOp::Write(1));
    done(0, RegisterOp::Read(0));
    (0..100).for_each(|value| done(1, RegisterOp::Write(value)));
    let budget = consistency::Budget { steps: 50, ..consistency::Budget::default() };
    let mut checker =
        LinearizabilityChecker::from_history(Register::default(), history).with_budget(budget);
    while checker.advance(u64::MAX) == Progress::Working {}
    let found = (checker.status(), checker.limit());
    assert_eq!(found, (Status::Violated, Some(Limit::Steps)));
}

/// Returns a history of eight processes on a register that sometimes returns a stale value.
fn dense(rng: &mut Rng, ops: u32) -> History<RegisterOp> {
    let mut history = History::default();
    let mut open: Vec<(u32, RegisterOp)> = Vec::new();
    let mut values = vec![0];
    while history.ops().len() < ops as usize || !open.is_empty() {
        let at = Time(history.log().len() as u64);
        let begin = history.ops().len() < ops as usize && open.len() < 8 && rng.below(3) > 0;
        if begin {
            let value = history.ops().len() as u32 + 1;
            let data =
                if rng.below(3) == 0 { RegisterOp::Write(value) } else { RegisterOp::Read(0) };
            open.push((history.invoke(at, 0, 0, data), data));
        } else if !open.is_empty() {
            let (id, data) = open.swap_remove(rng.below(open.len() as u32) as usize);
            let stale = history.log().len() > ops as usize && rng.below(200) == 0;
            let back = 1 + if stale { rng.below(5) as usize } else { 0 };
            let data = match data {
                RegisterOp::Read(_) => RegisterOp::Read(values[values.len().saturating_sub(back)]),
                other => other,
            };
            if let RegisterOp::Write(value) = data {
                values.push(value);
            }
            if rng.below(30) == 0 { history.info(id, at) } else { history.ok(id, at, data) }
        }
    }
    history
}

/// The checker may find a violation among recent operations sooner than the exhaustive search does.
#[test]
fn early_shrinking_agrees_with_the_exhaustive_search() {
    let (mut violated, mut sooner) = (0, 0);
    for seed in 0..300 {
        let mut history = dense(&mut Rng(seed), 150);
        let mut checker =
            LinearizabilityChecker::from_history(Register::default(), history.clone());
        history.close();
        let mut search = consistency::Search::new(Register::default(), history);
        while search.advance(u64::MAX) == Progress::Working {}
        while checker.advance(300) == Progress::Working {}
        let violation_at =
            checker.violations().first().map(|violation| violation.witness.violated_at);
        assert_eq!(violation_at, search.violation_time(), "seed {seed}");
        violated += u32::from(violation_at.is_some());
        sooner += u32::from(checker.steps() < search.steps());
        assert!(checker.violations().iter().all(|violation| violation.witness.minimal));
    }
    assert!(violated > 30 && violated < 290 && sooner > 10, "{violated} violated, {sooner} sooner");
}

/// Adds twelve concurrent appends and a get that no order explains, so a search must try every
/// order.
fn hard(history: &mut History<KeyValueOp>, key: u32) {
    let append = |process: u32| {
        KeyValueOp::Append(char::from(b'a' + process as u8).to_string().as_str().into())
    };
    let appends: Vec<u32> =
        (0..12).map(|process| history.invoke(Time(1), process, key, append(process))).collect();
    for (process, id) in appends.into_iter().enumerate() {
        history.ok(id, Time(2), append(process as u32));
    }
    let get = history.invoke(Time(3), 20, key, KeyValueOp::Get("lkjihgfedcbaX".into()));
    history.ok(get, Time(4), KeyValueOp::Get("lkjihgfedcbaX".into()));
}

#[test]
fn a_hard_key_does_not_hide_an_easy_violation() {
    let mut history = History::default();
    hard(&mut history, 0);
    let put = history.invoke(Time(5), 21, 1, KeyValueOp::Put("a".into()));
    history.ok(put, Time(6), KeyValueOp::Put("a".into()));
    let get = history.invoke(Time(7), 21, 1, KeyValueOp::Get("b".into()));
    history.ok(get, Time(8), KeyValueOp::Get("b".into()));
    let mut checker = LinearizabilityChecker::from_history(KeyValue::default(), history);
    assert_eq!(checker.advance_until_violation(50_000), Progress::Done);
    assert_eq!(checker.status(), Status::Violated);
    assert!(checker.violations()[0].witness.minimal, "the witness is minimal");
    let statuses: Vec<_> = checker.key_statuses().map(|(_, status)| status).collect();
    assert_eq!(statuses[0], Status::Unknown(Limit::Slice), "the hard one is open");
}

/// The keys share one memory budget, and their searches are abandoned one after another.
#[test]
#[ignore = "slow: cargo xtask test"]
fn hard_keys_take_no_more_memory_together_than_one_may() {
    let mut history = History::default();
    (0..20).for_each(|key| hard(&mut history, key));
    let budget = consistency::Budget { bytes: 1 << 20, ..consistency::Budget::default() };
    let mut checker =
        LinearizabilityChecker::from_history(KeyValue::default(), history).with_budget(budget);
    while checker.advance(10_000) == Progress::Working {
        assert!(checker.bytes() <= 1 << 20, "{} bytes", checker.bytes());
    }
    assert_eq!(checker.status(), Status::Unknown(Limit::Memory));
}
