//! Tests the isolation checker with one example of each anomaly. The submodules test it against the
//! definitions of the levels, and test its cost.

mod cost;
mod definitions;
mod random;

use consistency::history::transactions::Step::{Append, List, Read, Write};
use consistency::history::transactions::{IsolationChecker, IsolationLevel, Step};
use consistency::{History, Status};
use machine::Time;
use random::{Rng, checked};

/// Checks committed transactions, each given as its process, invocation, return and steps.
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
    checked(&history)
}

/// Returns the name of the first anomaly, and the strongest levels that hold.
fn summary(txns: &[(u32, u32, u32, &[Step])]) -> (&'static str, Vec<&'static str>) {
    let checker = example(txns);
    let holds = |model: &IsolationLevel| checker.status(*model) == Status::Holds;
    let mut left: Vec<IsolationLevel> = IsolationLevel::ALL.into_iter().filter(holds).collect();
    // Repeatable read is equivalent to serializability here.
    left.retain(|&level| level != IsolationLevel::RepeatableRead);
    let is_covered =
        |model: &IsolationLevel| left.iter().any(|other| other != model && other.implies(*model));
    let strongest =
        left.iter().filter(|model| !is_covered(model)).map(|model| model.name()).collect();
    (checker.anomalies().first().map_or("none", |anomaly| anomaly.name), strongest)
}

const X: u32 = 0;
const Y: u32 = 1;

/// Like [`summary`], for transactions that are all concurrent.
fn concurrent(txns: &[Vec<Step>]) -> (&'static str, Vec<&'static str>) {
    let txns: Vec<_> = (0..).zip(txns).map(|(at, steps)| (at, at, 100 + at, &steps[..])).collect();
    summary(&txns)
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
        ("G1b", "strong-read-uncommitted", vec![vec![x(1), x(2)], vec![list(X, &[1])]]),
        (
            "G1c",
            "strong-read-uncommitted",
            vec![vec![x(1), list(Y, &[1])], vec![y(1), list(X, &[1])]],
        ),
        (
            "incompatible-order",
            "",
            vec![vec![x(1)], vec![x(2)], vec![list(X, &[1])], vec![list(X, &[2])]],
        ),
        ("duplicate-elements", "", vec![vec![x(1)], vec![list(X, &[1, 1])]]),
        ("reordered-appends", "", vec![vec![x(1), x(2)], vec![list(X, &[2])]]),
        ("unwritten-read", "", vec![vec![list(X, &[1])]]),
        ("future-read", "strong-read-uncommitted", vec![vec![Read(X, 1), Write(X, 1)]]),
        ("internal", "strong-read-committed", vec![vec![x(1), list(X, &[])]]),
        // A fractured read: only half of a transaction's writes are visible.
        (
            "G-single",
            "strong-read-committed",
            vec![vec![x(1), y(1)], vec![list(X, &[1]), list(Y, &[])]],
        ),
        // An effect is seen without its cause.
        (
            "G-single",
            "strong-read-committed read-atomic",
            vec![vec![x(1)], vec![list(X, &[1]), y(1)], vec![list(Y, &[1]), list(X, &[])]],
        ),
        (
            "lost-update",
            "strong-read-committed causal prefix",
            vec![vec![list(X, &[]), x(1)], vec![list(X, &[]), x(2)], vec![list(X, &[1, 2])]],
        ),
        // A long fork: two readers see two writes in opposite orders.
        (
            "G-nonadjacent",
            "strong-read-committed causal parallel-snapshot-isolation",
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
            "strong-snapshot-isolation",
            vec![vec![list(X, &[]), y(1)], vec![list(Y, &[]), x(1)]],
        ),
    ];
    for (name, left, txns) in cases {
        let left = left.split_whitespace().collect();
        assert_eq!(concurrent(&txns), (name, left), "{txns:?}");
    }
}

#[test]
fn a_snapshot_may_be_old_but_not_older_than_its_session() {
    let (write, old) = ([Write(X, 1)], [Read(X, 0)]);
    let same = summary(&[(0, 0, 1, &write), (0, 2, 3, &old)]);
    assert_eq!(same, ("G-single-process", vec!["strong-read-committed", "serializable"]));
    let other = summary(&[(0, 0, 1, &write), (1, 2, 3, &old)]);
    assert_eq!(
        other,
        ("G-single-realtime", vec!["strong-read-committed", "strong-session-serializable"])
    );
}

#[test]
fn reading_an_aborted_write_is_an_anomaly_but_an_unknown_one_is_not() {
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
        let found = checked(&history);
        assert_eq!(found.anomalies().first().map_or("none", |anomaly| anomaly.name), name);
        let expected = if aborted { Status::Violated } else { Status::Holds };
        assert_eq!(found.status(IsolationLevel::ReadCommitted), expected);
        assert_eq!(found.status(IsolationLevel::ReadUncommitted), Status::Holds);
    }
}

/// Returns a history of list transactions that take effect as they return. `old` is the number of
/// read-only transactions per thousand that read a stale snapshot.
fn long(txns: u32, clients: u32, old: u32) -> History<Vec<Step>> {
    let (rng, mut history, mut value) = (&mut Rng(1), History::default(), 0);
    let mut open: Vec<Option<u32>> = vec![None; clients as usize];
    let mut held: Vec<Vec<u32>> = Vec::new();
    while history.ops().len() < txns as usize {
        let (at, process) = (Time(history.log().len() as u64), rng.below(clients));
        let Some(op) = open[process as usize].take() else {
            let steps = 1 + rng.below(4);
            let step = |_| {
                // Ten keys are active at a time, and each gets about a hundred steps.
                let key = value / 1_000 * 10 + rng.below(10);
                value += 1;
                if rng.below(2) == 0 { Append(key, value) } else { List(key, Vec::new()) }
            };
            let steps: Vec<Step> = (0..steps).map(step).collect();
            open[process as usize] = Some(history.invoke(at, process, 0, steps));
            continue;
        };
        let mut steps = history.op(op).data.clone();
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

/// Converts a history of lists into a history of registers.
fn as_registers(history: &History<Vec<Step>>) -> History<Vec<Step>> {
    let step = |step: &Step| match step {
        Append(key, value) => Write(*key, *value),
        List(key, list) => Read(*key, list.last().copied().unwrap_or(0)),
        other => other.clone(),
    };
    let mut registers = History::default();
    for (index, event) in history.log().iter().enumerate() {
        let (op, at) = (history.op(event.op), history.time(index));
        let steps = op.data.iter().map(step).collect();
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
    let statuses = |history: &History<Vec<Step>>| {
        let checker = checked(history);
        IsolationLevel::ALL.map(|model| checker.status(model))
    };
    let fresh = long(10_000, 20, 0);
    assert_eq!(statuses(&fresh), [Status::Holds; IsolationLevel::ALL.len()]);
    assert_eq!(statuses(&as_registers(&fresh)), [Status::Holds; IsolationLevel::ALL.len()]);
    let stale = statuses(&long(10_000, 20, 5));
    assert_eq!(stale[IsolationLevel::StrictSerializable as usize], Status::Violated);
    assert!(!stale.iter().any(|status| matches!(status, Status::Unknown(_))), "{stale:?}");
}

#[test]
fn causal_consistency_includes_the_order_of_each_process() {
    let checker = example(&[(0, 0, 1, &[Append(X, 1)]), (0, 2, 3, &[List(X, Vec::new())])]);
    assert_eq!(checker.status(IsolationLevel::Causal), Status::Violated);
    assert_eq!(checker.status(IsolationLevel::CausalWithoutSessions), Status::Holds);
    assert_eq!(checker.status(IsolationLevel::Serializable), Status::Holds);
}

#[test]
fn a_name_gives_its_level_or_the_reason_for_refusing_it() {
    for (index, level) in IsolationLevel::ALL.into_iter().enumerate() {
        assert_eq!((level as usize, level.name().parse()), (index, Ok(level)));
    }
    let name = |text: &str| text.parse().map(IsolationLevel::name);
    assert_eq!(name("strong-serializable"), Ok("strict-serializable"));
    assert_eq!(name("causal-cerone"), Ok("causal-without-sessions"));
    assert_eq!(name(":pl-2.99"), Ok("repeatable-read"));
    assert!(name("cursor-stability").unwrap_err().contains("cannot be checked exactly"));
    assert!(name("strong").unwrap_err().contains("expected one of read-uncommitted, "));
}
