//! Queues: unknown dequeues, drains, notes, states and costs.

use crate::reading::read_with;
use crate::sequence::{checked, checked_text, edn, error, notes};
use consistency::Status::{Holds, Violated};
use consistency::import::{CheckOptions, ModelName};
use machine::Progress;

fn witness(model: &str, ops: &str) -> Vec<String> {
    let report = checked(model, ops).result().report;
    assert!(report.minimal, "{ops}");
    report.witness.into_iter().map(|op| op.text).collect()
}

#[test]
fn an_unknown_dequeue_removes_at_most_one_element() {
    for (model, end) in [("auto", "info"), ("auto", "never"), ("unordered-queue", "info")] {
        let unknown = format!("{end} dequeue nil");
        notes(model, &format!("ok enqueue 1; {unknown}; ok dequeue nil"), Holds);
        notes(model, &format!("ok enqueue 1; ok enqueue 2; {unknown}; ok dequeue nil -> 2"), Holds);
        notes(model, &format!("ok enqueue 1; ok dequeue nil; {unknown}"), Violated);
        // Repeated values take the general search.
        for second in [1, 2] {
            let ops = format!("ok enqueue 1; ok enqueue {second}; {unknown}; ok dequeue nil");
            assert!(notes(model, &ops, Violated).contains("to remove one element"));
            assert_eq!(
                witness(model, &ops),
                ["enqueue 1", &format!("enqueue {second}"), "dequeue nil"]
            );
        }
    }
}

#[test]
fn a_drain_reveals_a_lost_element() {
    let start = "ok enqueue 1; ok enqueue 2; ok dequeue nil -> 1; fail dequeue nil";
    for model in ["auto", "unordered-queue"] {
        assert_eq!(
            witness(model, &format!("{start}; ok drain nil -> []")),
            ["enqueue 2", "drain []"]
        );
        assert_eq!(notes(model, &format!("{start}; ok drain nil -> [2]"), Holds), "");
        notes(model, &format!("{start}; ok enqueue 3; info drain nil; ok drain nil -> []"), Holds);
        let found = notes(model, start, Holds);
        assert!(
            found.contains("never dequeued (1 in all)") && found.contains(":ok with the value nil")
        );
    }
}

#[test]
fn a_drain_of_two_elements_has_no_key() {
    notes("auto", "ok enqueue 1; ok enqueue 2; ok drain nil -> [1 2]", Holds);
    let keyed = "ok enqueue [:q 1]; ok enqueue [:q 2]; ok enqueue [:r 1]; ok drain [:q nil] -> ";
    notes("auto", &format!("{keyed}[:q [1 2]]"), Holds);
    notes("auto", &format!("{keyed}[:q [1]]"), Violated);
}

#[test]
fn a_drain_that_cannot_be_checked_is_an_error() {
    assert!(error("auto", "ok drain nil -> :exhausted").ends_with("found :exhausted"));
    assert!(error("auto", "ok drain nil -> #{1 2}").contains("unordered-queue"));
    assert!(error("auto", "ok drain nil -> [nil]").contains("cannot return nil"));
    assert!(
        error("auto", "ok enqueue 1; ok enqueue 1; ok drain nil -> [1 1]").contains("distinct")
    );
}

#[test]
fn a_violation_of_the_order_suggests_the_unordered_queue() {
    for last in ["ok dequeue nil -> 2", "ok drain nil -> [2 1]"] {
        let ops = format!("ok enqueue 1; ok enqueue 2; {last}");
        assert!(notes("auto", &ops, Violated).contains("--model unordered-queue"));
        notes("unordered-queue", &ops, Holds);
    }
    assert_eq!(notes("auto", "ok enqueue 1; ok dequeue nil", Violated), "");
}

#[test]
fn the_states_follow_the_elements_that_left() {
    let ops = "ok enqueue 1; ok enqueue 2; ok enqueue 3; info dequeue nil; ok dequeue nil -> 2";
    let states =
        |model, last| checked(model, &format!("{ops}; {last}")).result().states().join(" ");
    assert_eq!(states("fifo-queue", "ok drain nil -> [3]"), "[1] [1 2] [1 2 3] [2 3] [3] []");
    let unordered = states("unordered-queue", "ok dequeue nil -> 1; ok dequeue nil");
    assert_eq!(unordered, "[1] [1 2] [1 2 3] [1 3] [3] [] []");
}

#[test]
fn distinct_values_need_no_search() {
    const PAIRS: u64 = 500;
    let enqueues = |pair| {
        let (a, b) = (2 * pair, 2 * pair + 1);
        format!(
            "0 :invoke :enqueue {a}\n1 :invoke :enqueue {b}\n0 :ok :enqueue {a}\n1 :ok :enqueue {b}\n"
        )
    };
    // Each pair leaves in reverse order, and every tenth dequeue times out.
    let dequeue = |index: u64| match index % 10 {
        0 => "2 :invoke :dequeue nil\n2 :info :dequeue nil\n".to_owned(),
        _ => format!("2 :invoke :dequeue nil\n2 :ok :dequeue {}\n", index ^ 1),
    };
    let text: String = (0..PAIRS).map(enqueues).chain((0..2 * PAIRS).map(dequeue)).collect();
    let report = checked_text("auto", &text).unwrap().result().report;
    assert_eq!((report.status, report.steps), (Holds, 4 * PAIRS));
    let repeated = checked_text("auto", &(text + &dequeue(7))).unwrap().result().report;
    assert_eq!((repeated.witness.len(), repeated.minimal), (2, true));
}

#[test]
fn a_queue_respects_the_memory_budget() {
    // The search of repeated values keeps 8 MB of states.
    for (values, bytes) in [(2, 4 << 20), (2_000, 100_000)] {
        let ops: Vec<_> =
            (0..2_000).map(|index| format!("ok enqueue {}", index % values)).collect();
        for model in [ModelName::FifoQueue, ModelName::UnorderedQueue] {
            let mut options = CheckOptions::new(model);
            options.budget.bytes = bytes;
            let mut history =
                read_with(&edn(&format!("ok dequeue nil; {}", ops.join(";"))), &options).unwrap();
            while history.advance(1_000) == Progress::Working {}
            assert_eq!(history.result().limit(), Some("memory"));
        }
    }
}
