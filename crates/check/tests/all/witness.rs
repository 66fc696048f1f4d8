//! Tests that shrinking reduces thousands of operations to the few that prove a violation.

use check::check_linearizability;
use check::history::model::{Mutex, MutexOp, Queue, QueueOp};
use check::{Budget, History, Model, OpStatus, Verdict, Witness};
use machine::Time;

/// A step of one process: an operation that returns before the next step of the others, or that
/// overlaps with it.
struct Writer<I> {
    history: History<I>,
    now: u64,
}

impl<I: Clone> Writer<I> {
    fn new() -> Self {
        Self { history: History::default(), now: 0 }
    }

    fn begin(&mut self, process: u32, what: I) -> u32 {
        self.now += 1;
        self.history.invoke(Time(self.now), process, 0, what)
    }

    fn end(&mut self, op: u32) {
        self.now += 1;
        self.history.ok(op, Time(self.now), self.history.op(op).what.clone());
    }

    fn whole(&mut self, process: u32, what: I) -> u32 {
        let op = self.begin(process, what);
        self.end(op);
        op
    }
}

/// The witness of a history that is refuted, which has to be found with few steps.
fn witness<M: Model>(model: M, history: History<M::Op>) -> Witness {
    let budget = Budget { steps: 3_000_000, ..Budget::default() };
    match check_linearizability(model, history, budget) {
        Verdict::NotLinearizable { witness } => witness,
        Verdict::Linearizable { .. } => panic!("it is linearizable"),
        Verdict::Unknown { limit } => panic!("{limit:?}"),
    }
}

/// Eight processes take a lock in turn, so often; each asks for it while another one holds it.
fn locked(turns: u32) -> Writer<MutexOp> {
    let mut writer = Writer::new();
    let mut waiting = writer.begin(0, MutexOp::Acquire);
    for turn in 1..=turns {
        writer.end(waiting);
        waiting = writer.begin(turn % 8, MutexOp::Acquire);
        let release = writer.begin((turn - 1) % 8, MutexOp::Release);
        writer.end(release);
    }
    writer.end(waiting);
    writer.whole(turns % 8, MutexOp::Release);
    writer
}

#[test]
fn two_holders_of_a_lock_are_all_that_is_left_of_ten_thousand_operations() {
    let mut writer = locked(5_000);
    let first = writer.whole(9, MutexOp::Acquire);
    let second = writer.whole(10, MutexOp::Acquire);
    let at = Time(writer.now);
    writer.whole(9, MutexOp::Release);
    let found = witness(Mutex::default(), writer.history);
    assert_eq!(found, Witness { ops: vec![first, second], turned_at: at, minimal: true });
}

#[test]
fn three_holders_with_one_release_among_them_contradict_each_other() {
    let mut writer = locked(5_000);
    let held = writer.whole(9, MutexOp::Acquire);
    let release = writer.begin(9, MutexOp::Release);
    let next = writer.whole(10, MutexOp::Acquire);
    writer.end(release);
    let last = writer.whole(11, MutexOp::Acquire);
    let found = witness(Mutex::default(), writer.history);
    assert_eq!((found.ops, found.minimal), (vec![held, next, last], true));
}

/// Values go through a queue that holds a hundred of them; enqueues overlap in pairs.
fn queued(values: u32) -> Writer<QueueOp> {
    let mut writer = Writer::new();
    for value in (1..=values).step_by(2) {
        let pair = [value, value + 1].map(|value| writer.begin(value % 2, QueueOp::Enqueue(value)));
        pair.into_iter().for_each(|op| writer.end(op));
        if value > 100 {
            writer.whole(2, QueueOp::Dequeue(value - 100));
            writer.whole(3, QueueOp::Dequeue(value - 99));
        }
    }
    writer
}

#[test]
fn a_value_that_is_taken_twice_names_both_who_took_it() {
    let mut writer = queued(3_000);
    let again = writer.whole(4, QueueOp::Dequeue(2_000));
    let found = witness(Queue, writer.history.clone());
    let is_first = |op: &check::Op<QueueOp>| op.what == QueueOp::Dequeue(2_000);
    let first = writer.history.ops().iter().position(is_first).unwrap() as u32;
    assert_eq!((found.ops, found.minimal), (vec![first, again], true));
}

#[test]
fn a_value_that_overtakes_another_names_both() {
    let mut writer = queued(3_000);
    // 2901 and 2902 are the next, in either order; 2905 came after both.
    let overtakes = writer.whole(4, QueueOp::Dequeue(2_905));
    let found = witness(Queue, writer.history.clone());
    assert!(found.minimal);
    let [early, late, last] = found.ops[..] else { panic!("{:?}", found.ops) };
    let op = |op| writer.history.op(op);
    assert_eq!((last, op(late).what), (overtakes, QueueOp::Enqueue(2_905)));
    assert!(op(early).precedes(op(late)) && op(early).end == OpStatus::Ok);
    assert!(matches!(op(early).what, QueueOp::Enqueue(2_901..=2_904)));
}
