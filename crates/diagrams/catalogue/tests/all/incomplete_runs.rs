//! A run that a limit has cut short says so, and its verdicts claim no more than it has shown.

use crate::helpers::{run, status};
use catalogue::ENTRIES;
use figure::VerdictStatus::{Holds, Unknown, Violated};
use figure::{Figure, Tone};
use machine::Time;
use params::Link;

/// Returns a store's link in which one client gets `count` reads at once, after these interventions.
fn burst(store: &str, before: &str, count: usize) -> String {
    format!("cap?{store}&pace=manual&part=none&len=4s&ev={before}{}", ",ic2-0@2".repeat(count))
}

fn says_incomplete(figure: &Figure) -> bool {
    figure.warnings().iter().any(|it| it.key == "events" && it.message.contains("incomplete"))
}

#[test]
fn a_dropped_request_makes_a_verdict_that_holds_unknown() {
    // One request is pending, and eight wait.
    let fitting = run(&burst("mode=cp", "ic1-0@1", 9));
    assert_eq!(status(&fitting.report(), "linearizable"), Holds);
    assert_eq!(fitting.warnings(), []);

    let mut figure = run(&burst("mode=cp", "ic1-0@1", 10));
    let report = figure.report();
    assert!(says_incomplete(&figure), "{:?}", figure.warnings());
    assert!(report.verdicts.iter().all(|it| it.status != Holds), "{:?}", report.verdicts);
    assert_eq!(report.headline.title, "Incomplete run");

    figure.seek(Time::ms(1_900));
    assert_eq!(status(&figure.report(), "linearizable"), Holds, "nothing is dropped yet");

    figure.remove_intervention(10);
    while figure.work(10_000) {}
    assert!(!figure.is_incomplete_at(figure.end()) && !says_incomplete(&figure));
}

#[test]
fn a_violation_remains_evidence_after_a_dropped_request() {
    let figure = run(&burst("nodes=2&clients=2&r=1&w=1", "pB@0.5,ic1-1@1", 10));
    let report = figure.report();
    assert!(says_incomplete(&figure));
    assert_eq!((status(&report, "linearizable"), report.headline.tone), (Violated, Tone::Violated));
}

#[test]
fn messages_beyond_the_backlog_of_a_paused_server_make_the_run_incomplete() {
    let figure = run("cap?nodes=2&r=1&w=1&pace=manual&part=none&sync=1ms&len=6s&ev=zB@0.1,ic1-0@1");
    assert!(says_incomplete(&figure), "{:?}", figure.warnings());
    assert_eq!(status(&figure.report(), "linearizable"), Unknown);
}

#[test]
fn no_verdict_holds_in_a_run_that_stops_early() {
    let link = Link::parse_stored("cap?mode=cp&part=none&len=60s").0;
    let entry = ENTRIES.iter().find(|it| it.id == link.diagram).expect("a diagram");
    let mut figure = (entry.start)(&link, 3_000);
    while figure.work(10_000) {}
    figure.seek(Time::us(figure.computed_until().as_us() - 1));
    assert_eq!(status(&figure.report(), "linearizable"), Holds);
    figure.seek(figure.end());
    assert_eq!(status(&figure.report(), "linearizable"), Unknown);
}
