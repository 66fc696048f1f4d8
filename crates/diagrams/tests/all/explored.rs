//! The model checker's counterexamples replay in a diagram with the same verdict.

use figure::VerdictStatus::{Unknown, Violated};
use machine::Progress;
use models::Violation;
use params::Link;

/// What is violated of a model.
fn violation(spec: &str, property: &str) -> Violation {
    let mut exploration = models::start(spec, 100_000).expect("a model");
    while exploration.work(10_000) == Progress::Working {}
    let found = exploration.report().with_links(diagrams::counterexample_link).violations;
    found.into_iter().find(|violation| violation.property == property).expect(property)
}

#[test]
fn a_counterexample_is_a_run_of_the_diagram_that_is_judged_alike() {
    let (possible, ends) = ("a decision stays possible", "every fair run decides");
    for (spec, property, verdict, standing, why) in [
        ("wait-one", "agreement", "agreement", Violated, "One process has decided 0"),
        ("always-zero", "validity", "validity", Violated, "decided 0, but the inputs are 1 1 1"),
        ("wait-all crash=yes", ends, "decided", Violated, "The running processes wait forever"),
        ("wait-all crash=yes", possible, "decided", Unknown, "no decision is possible"),
        ("ben-or", ends, "decided", Unknown, "It can repeat that cycle forever"),
        ("ben-or coin=parity", ends, "decided", Unknown, "It can repeat that cycle forever"),
    ] {
        let link = violation(spec, property).link.expect(spec);
        let (parsed, issues) = Link::parse(&link);
        assert_eq!(issues, [], "{link}");
        let mut figure = diagrams::bivalence::ENTRY.open(&parsed);
        while figure.work(10_000) {}
        assert_eq!(figure.warnings(), [], "{link}");
        let found = figure.report().verdicts.into_iter().find(|found| found.id == verdict);
        let found = found.expect(verdict);
        assert_eq!(found.standing, standing, "{spec}: {link}: {found:?}");
        assert!(found.why.contains(why), "{spec}: {link}: {found:?}");
    }
}

#[test]
fn what_the_diagram_cannot_replay_has_no_link() {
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
fn executions_in_rounds_say_what_the_faulty_send() {
    let lines = violation("flood-set n=4 f=1 rounds=1", "agreement").witness;
    assert_eq!(
        lines,
        [
            "The inputs are 1110. D crashes.",
            "Round 1: D sends {0} to A, nothing to B, nothing to C. In the end A decides 0, B \
             decides 1, C decides 1.",
        ]
    );
}
