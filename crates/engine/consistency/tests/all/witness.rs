//! Tests that shrinking reduces thousands of operations to the few that prove a violation.

use consistency::check_linearizability;
use consistency::history::model::{Mutex, MutexOp, Queue, QueueOp};
use consistency::{Budget, History, Model, OpStatus, Verdict, Witness};
use machine::Time;

/// Builds a history in which each event has its own time.
struct HistoryBuilder<I> {
    history: History<I>,
    now: u64,
}

impl<I: Clone> HistoryBuilder<I> {
    fn new() -> Self {
        Self { history: History::default(), now: 0 }
    }

    fn begin(&mut self, process: u32, data: I) -> u32 {
        self.now += 1;
        self.history.invoke(Time(self.now), process, 0, data)
    }

    fn end(&mut self, op: u32) {
        self.now += 1;
        self.history.ok(op, Time(self.now), self.history.op(op).data.clone());
    }

    fn complete(&mut self, process: u32, data: I) -> u32 {
        let op = self.begin(process, data);
        self.end(op);
        op
    }
}

/// Returns the witness of a violation, which the checker must find within a small budget.
fn witness<M: Model>(model: M, history: History<M::Op>) -> Witness {
    let budget = Budget { steps: 3_000_000, ..Budget::default() };
    match check_linearizability(model, history, budget) {
        Verdict::NotLinearizable { witness } => witness,
        Verdict::Linearizable { .. } => panic!("it is linearizable"),
        Verdict::Unknown { limit } => panic!("{limit:?}"),
    }
}

/// Eight processes take a lock `turns` times in total. Each requests it while another holds it.
fn locked(turns: u32) -> HistoryBuilder<MutexOp> {
    let mut builder = HistoryBuilder::new();
    let mut waiting = builder.begin(0, MutexOp::Acquire);
    for turn in 1..=turns {
        builder.end(waiting);
        waiting = builder.begin(turn % 8, MutexOp::Acquire);
        let release = builder.begin((turn - 1) % 8, MutexOp::Release);
        builder.end(release);
    }
    builder.end(waiting);
    builder.complete(turns % 8, MutexOp::Release);
    builder
}

#[test]
fn ten_thousand_lock_operations_shrink_to_two_holders() {
    let mut builder = locked(5_000);
    let first = builder.complete(9, MutexOp::Acquire);
    let second = builder.complete(10, MutexOp::Acquire);
    let at = Time(builder.now);
    builder.complete(9, MutexOp::Release);
    let found = witness(Mutex::default(), builder.history);
    assert_eq!(found, Witness { ops: vec![first, second], violated_at: at, minimal: true });
}

#[test]
fn three_holders_with_one_release_among_them_contradict_each_other() {
    let mut builder = locked(5_000);
    let held = builder.complete(9, MutexOp::Acquire);
    let release = builder.begin(9, MutexOp::Release);
    let next = builder.complete(10, MutexOp::Acquire);
    builder.end(release);
    let last = builder.complete(11, MutexOp::Acquire);
    let found = witness(Mutex::default(), builder.history);
    assert_eq!((found.ops, found.minimal), (vec![held, next, last], true));
}

/// Passes `values` values through a queue of length 100. The enqueues overlap in pairs.
fn queued(values: u32) -> HistoryBuilder<QueueOp> {
    let mut builder = HistoryBuilder::new();
    for value in (1..=values).step_by(2) {
        let pair =
            [value, value + 1].map(|value| builder.begin(value % 2, QueueOp::Enqueue(value)));
        pair.into_iter().for_each(|op| builder.end(op));
        if value > 100 {
            builder.complete(2, QueueOp::Dequeue(value - 100));
            builder.complete(3, QueueOp::Dequeue(value - 99));
        }
    }
    builder
}

#[test]
fn a_value_dequeued_twice_has_both_dequeues_as_witness() {
    let mut builder = queued(3_000);
    let again = builder.complete(4, QueueOp::Dequeue(2_000));
    let found = witness(Queue, builder.history.clone());
    let is_first = |op: &consistency::Op<QueueOp>| op.data == QueueOp::Dequeue(2_000);
    let first = builder.history.ops().iter().position(is_first).unwrap() as u32;
    assert_eq!((found.ops, found.minimal), (vec![first, again], true));
}

#[test]
fn a_value_that_overtakes_another_names_both() {
    let mut builder = queued(3_000);
    // 2901 and 2902 are at the front, in either order. 2905 was enqueued after both.
    let overtakes = builder.complete(4, QueueOp::Dequeue(2_905));
    let found = witness(Queue, builder.history.clone());
    assert!(found.minimal);
    let [early, late, last] = found.ops[..] else { panic!("{:?}", found.ops) };
    let op = |op| builder.history.op(op);
    assert_eq!((last, op(late).data), (overtakes, QueueOp::Enqueue(2_905)));
    assert!(op(early).precedes(op(late)) && op(early).end == OpStatus::Ok);
    assert!(matches!(op(early).data, QueueOp::Enqueue(2_901..=2_904)));
}
