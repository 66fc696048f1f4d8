//! Tests the bounded cycle search against the complete isolation checker.

use consistency::history::session::{OrderConstraint, SessionChecker};
use consistency::history::transactions::{IsolationChecker, IsolationLevel, Step};
use consistency::{History, RegisterOp, Status};
use machine::Progress;
use machine::{Time, stable_hash};
use sampling::{scaled, seeds};

/// Generates five turns of two operations each, by three clients. An operation writes an unwritten
/// key or reads any version. Each key is written once, so both checkers know its version order.
fn histories(seed: u32, pairs: bool) -> (History<RegisterOp>, History<Vec<Step>>) {
    let (mut ops, mut transactions, mut written) = (History::default(), History::default(), [0; 3]);
    for turn in 0..5_u32 {
        let draw = |data: u32, of: u64| (stable_hash(&(seed, turn, data)) % of) as u32;
        let (client, at, mut groups) = (draw(0, 3), Time(turn.into()), Vec::new());
        for slot in [1, 2] {
            let key = draw(slot, 3);
            let value = written[key as usize] * draw(slot + 2, 2);
            let (op, step) = match std::mem::replace(&mut written[key as usize], key + 1) {
                0 => (RegisterOp::Write(key + 1), Step::Write(key, key + 1)),
                _ => (RegisterOp::Read(value), Step::Read(key, value)),
            };
            let number = ops.invoke(at, client, key, op);
            ops.ok(number, at, op);
            groups.push(vec![step]);
        }
        if pairs && groups.iter().all(|steps| matches!(steps[0], Step::Read(..))) {
            groups = vec![groups.concat()];
        }
        for steps in groups {
            let number = transactions.invoke(at, client, 0, steps.clone());
            transactions.ok(number, at, steps);
        }
    }
    (ops, transactions)
}

#[test]
fn a_cycle_is_found_exactly_where_no_serial_order_exists() {
    for (serial, model) in [
        (OrderConstraint::Sessions, IsolationLevel::StrongSessionSerializable),
        (OrderConstraint::Transactions(2), IsolationLevel::Serializable),
    ] {
        let mut cycles = 0;
        for seed in seeds(2_000).map(|seed| seed as u32) {
            let (ops, transactions) = histories(seed, serial != OrderConstraint::Sessions);
            let mut checker = IsolationChecker::new(transactions).expect("values are written once");
            while checker.advance(10_000) == Progress::Working {}
            let found = SessionChecker::new(ops.ops()).find_cycle(serial).is_some();
            assert_eq!(found, checker.status(model) == Status::Violated, "{serial:?}, seed {seed}");
            cycles += u32::from(found);
        }
        assert!((scaled(100)..scaled(1_900)).contains(&cycles), "{serial:?}: {cycles}");
    }
}
