//! The strict counter, and the notes on results that another checker would treat differently.

use crate::reading::read_with;
use crate::sequence::{checked, edn, notes};
use consistency::Status::{Holds, Violated};
use consistency::import::{CheckOptions, ModelName};
use machine::{Limit, Progress};

#[test]
fn only_the_strict_counter_rejects_a_stale_read() {
    let ops = "ok add 1; ok add 1; ok add 1; ok read nil -> 2; ok read nil -> 3; ok final nil -> 3";
    assert_eq!(checked("auto", ops).model(), ModelName::GCounter);
    let found = notes("auto", ops, Holds);
    assert!(found.contains("stale (1 in all)") && found.contains("--model counter"), "{found}");
    let report = checked("counter", ops).result().report;
    assert_eq!((report.status, report.witness[0].line), (Violated, 7));
    assert!(
        report.explanation.ends_with("returned 2, but the adds before it bring the counter to 3")
    );
    assert_eq!(notes("auto", "ok add 1; ok final nil -> 1", Holds), "");
    assert_eq!(checked("counter", "ok add 1").result().limit(), Some("inconclusive"));
}

#[test]
fn final_reads_that_differ_get_a_note() {
    let ops = "ok add 1; info add 5; ok final nil -> 6; ok final nil -> 1; ok final nil -> 6";
    let found = notes("auto", ops, Holds);
    assert!(
        found.contains("had not converged: the read of process 2 (line 5) returned 6"),
        "{found}"
    );
}

#[test]
fn a_broadcast_that_maelstrom_accepts_gets_a_note() {
    let found = |first, second| {
        notes(
            "auto",
            &format!("ok broadcast 1; ok final nil -> {first}; ok final nil -> {second}"),
            Violated,
        )
    };
    assert!(found("[]", "[1]").contains("Maelstrom's own checker may accept"));
    assert_eq!(found("[1]", "[]"), "");
}

#[test]
fn a_set_respects_the_memory_budget() {
    let adds: Vec<_> = (0..3_000).map(|element| format!("ok add {element}")).collect();
    let text = edn(&format!("ok read nil -> []; {}", adds.join(";")));
    // A copy of the set for each add would take 18 MB.
    for (bytes, expected) in
        [(8 << 20, Holds), (2 << 20, consistency::Status::Unknown(Limit::Memory))]
    {
        let mut options = CheckOptions::new(ModelName::Set);
        options.budget.bytes = bytes;
        let mut history = read_with(&text, &options).unwrap();
        while history.advance(1_000) == Progress::Working {}
        assert_eq!(history.result().report.status, expected);
    }
}
