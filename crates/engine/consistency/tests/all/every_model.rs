//! Compares every model with an independent brute-force checker, from the text of a history to its
//! verdict. The histories have failed, timed-out and unfinished operations.

mod generate;
mod reference;

use consistency::Status;
use consistency::import::{CheckOptions, CheckResult, Format, ModelName, parse, start_check};
use machine::Progress;
use reference::{Call, End, Op, holds};
use sampling::seeds;

/// Returns the result of the check, and the order that it found.
fn checked(model: ModelName, text: &str) -> (CheckResult, Vec<u32>) {
    let total = reference::TOTAL.to_string();
    let init = reference::is_bank(model).then_some(total.as_str());
    let options = CheckOptions { init, ..CheckOptions::new(model) };
    let started = parse(text, Format::JepsenEdn).and_then(|events| start_check(&events, &options));
    let mut checker = started.unwrap_or_else(|error| panic!("{error}\n{text}"));
    while checker.advance(50) == Progress::Working {}
    (checker.report(), checker.linearization())
}

/// Compares the verdicts on random histories, and passes each history to `inspect`.
fn compare(model: ModelName, count: u64, size: usize, inspect: fn(ModelName, &[Op], &str)) {
    let (mut violated, mut total) = (0, 0);
    for seed in seeds(count) {
        let ops = generate::history(model, seed, size);
        let text = generate::edn(model, &ops);
        // A set that nobody saw an element of proves nothing.
        let is_set = matches!(model, ModelName::GSet | ModelName::Broadcast);
        let is_blank = is_set && ops.last().is_some_and(|read| read.result.is_empty());
        let expected = match holds(model, &ops) {
            false => Status::Violated,
            true if is_blank => Status::Unknown(machine::Limit::Slice),
            true => Status::Holds,
        };
        assert_eq!(
            checked(model, &text).0.status,
            expected,
            "{}, seed {seed}\n{text}",
            model.name()
        );
        inspect(model, &ops, &text);
        (violated, total) = (violated + usize::from(expected == Status::Violated), total + 1);
    }
    let is_mixed = violated > total / 50 && violated < total * 9 / 10;
    assert!(is_mixed, "{}: {violated} of {total} histories are violations", model.name());
}

#[test]
fn every_model_agrees_with_brute_force() {
    for (_, model) in ModelName::ALL.into_iter().filter(|(_, model)| *model != ModelName::Auto) {
        compare(model, 5_000, 7, |_, _, _| {});
    }
}

#[test]
fn the_orders_and_witnesses_of_queues_agree_with_brute_force() {
    for model in [ModelName::FifoQueue, ModelName::UnorderedQueue] {
        compare(model, 20_000, 9, |model, ops, text| {
            let (result, order) = checked(model, text);
            match result.violation_line {
                None => assert!(is_valid_order(model, ops, &order), "{order:?}\n{text}"),
                Some(line) => assert_witness(model, ops, &result, line),
            }
        });
    }
}

#[test]
fn the_order_of_a_violation_respects_real_time() {
    use ModelName::{
        CasRegister, FifoQueue, Kv, MultiRegister, Mutex, Register, Set, UnorderedQueue,
    };
    for model in [Register, CasRegister, MultiRegister, Kv, Mutex, Set, FifoQueue, UnorderedQueue] {
        let (mut violations, mut orders) = (0, 0);
        for seed in seeds(5_000) {
            let ops = generate::history(model, seed, 12 + seed as usize % 12);
            let text = generate::edn(model, &ops);
            let (result, order) = checked(model, &text);
            if result.status != Status::Violated {
                continue;
            }
            violations += 1;
            let Some((last, placed)) = order.split_last() else { continue };
            orders += 1;
            for (position, index) in placed.iter().enumerate() {
                let op = &ops[*index as usize];
                let is_late = placed[..position].iter().any(|it| op.stop < ops[*it as usize].start);
                assert!(index != last && !(is_late && op.end == End::Ok), "{order:?}\n{text}");
            }
        }
        assert!(orders > violations * 9 / 10, "{}: {orders} of {violations}", model.name());
    }
}

/// Returns true if the order respects real time, and explains the results when run sequentially. A
/// drain overlaps the operations before it, because the order has only its last step.
fn is_valid_order(model: ModelName, ops: &[Op], order: &[u32]) -> bool {
    let listed: Vec<&Op> = order.iter().map(|&index| &ops[index as usize]).collect();
    let overtakes = |(position, op): (usize, &&Op)| {
        op.end == End::Ok && listed[..position].iter().any(|earlier| op.stop < earlier.start)
    };
    let sequential = (1..).zip(&listed).map(|(position, &op)| {
        let start = if op.call == Call::Drain { 0 } else { 2 * position };
        Op { start, stop: 2 * position + 1, ..op.clone() }
    });
    let successes = ops.iter().filter(|op| op.end == End::Ok).count();
    listed.iter().filter(|op| op.end == End::Ok).count() == successes
        && !listed.iter().enumerate().any(overtakes)
        && holds(model, &sequential.collect::<Vec<_>>())
}

/// Asserts that the queue is valid before `line`, and that the witness contradicts itself even if
/// the other enqueues and the unknown dequeues before that line may take effect at any time.
fn assert_witness(model: ModelName, ops: &[Op], result: &CheckResult, line: usize) {
    let key = ops[result.witness[0].process as usize].key;
    let earlier = || ops.iter().filter(|op| op.key == key && op.start < line);
    let unfinished =
        |op: &Op| Op { end: if op.stop < line { op.end } else { End::Never }, ..op.clone() };
    assert!(holds(model, &earlier().map(unfinished).collect::<Vec<_>>()), "{result:?}\n{ops:?}");

    let is_member = |op: &Op| result.witness.iter().any(|member| member.line == op.start);
    let mut relaxed: Vec<Op> = ops.iter().filter(|op| is_member(op)).cloned().collect();
    let is_helpful = |op: &&Op| match op.call {
        _ if is_member(op) || op.end == End::Fail => false,
        Call::Enqueue(value) => ops.iter().any(|it| is_member(it) && it.result.contains(&value)),
        _ => op.end != End::Ok,
    };
    relaxed.extend(earlier().filter(is_helpful).map(|op| Op {
        start: 0,
        end: End::Never,
        ..op.clone()
    }));
    assert!(result.minimal && !holds(model, &relaxed), "{result:?}\n{ops:?}");
}
