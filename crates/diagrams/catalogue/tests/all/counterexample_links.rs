//! The model checker's counterexamples replay in a diagram with the same verdict.

use checked_models::Violation;
use figure::VerdictStatus::{Unknown, Violated};
use machine::Progress;
use params::Link;

/// Checks a model, and returns its violation of `property`.
fn violation(spec: &str, property: &str) -> Violation {
    let mut exploration = checked_models::start(spec, 100_000).expect("a model");
    while exploration.work(10_000) == Progress::Working {}
    let found = exploration.report().with_links(catalogue::counterexample_link).violations;
    found.into_iter().find(|violation| violation.property == property).expect(property)
}

#[test]
fn a_counterexample_replays_in_the_diagram_with_the_same_verdict() {
    let (possible, terminates) = ("a decision stays possible", "every fair run decides");
    for (spec, property, verdict, status, why) in [
        ("wait-one", "agreement", "agreement", Violated, "One process has decided 0"),
        ("always-zero", "validity", "validity", Violated, "decided 0, but the inputs are 1 1 1"),
        (
            "wait-all crash=yes",
            terminates,
            "decided",
            Violated,
            "The running processes wait forever",
        ),
        ("wait-all crash=yes", possible, "decided", Unknown, "no decision is possible"),
        ("ben-or", terminates, "decided", Unknown, "It can repeat that cycle forever"),
        ("ben-or coin=parity", terminates, "decided", Unknown, "It can repeat that cycle forever"),
    ] {
        let link = violation(spec, property).link.expect(spec);
        let (parsed, warnings) = Link::parse(&link);
        assert_eq!(warnings, [], "{link}");
        let mut figure = catalogue::bivalence::ENTRY.open(&parsed);
        while figure.work(10_000) {}
        assert_eq!(figure.warnings(), [], "{link}");
        let found = figure.report().verdicts.into_iter().find(|found| found.id == verdict);
        let found = found.expect(verdict);
        assert_eq!(found.status, status, "{spec}: {link}: {found:?}");
        assert!(found.explanation.contains(why), "{spec}: {link}: {found:?}");
    }
}

#[test]
fn a_counterexample_that_no_diagram_can_replay_has_no_link() {
    for (spec, property) in [
        ("wait-one n=4", "agreement"),
        ("ben-or coin=local", "every fair run decides"),
        ("register write-back=never", "linearizable"),
        ("flood-set n=3 f=1 rounds=1", "agreement"),
    ] {
        assert_eq!(violation(spec, property).link, None, "{spec}");
    }
}

#[test]
fn a_round_based_counterexample_lists_the_messages_of_the_faulty_process() {
    let lines = violation("flood-set n=4 f=1 rounds=1", "agreement").witness;
    assert_eq!(
        lines,
        [
            "The inputs are 1110. D crashes.",
            "Round 1: D sends {0} to A, nothing to B, nothing to C. In the end: A decides 0, B \
             decides 1, C decides 1.",
        ]
    );
}
