//! The classes of failure detectors in `partitions`, and the sharing of suspicions.

use crate::helpers::{metric_text, run, status};
use figure::{Report, Tone, VerdictStatus};
use machine::Time;

const RING: &str = "partitions?topic=classes&hbto=ring&det=add&len=5s";
/// A fault that makes every node a suspect for a while.
const OUTAGE: &str = "on=all&way=both&at=1s&for=1s";

fn report(query: &str) -> Report {
    run(&format!("{RING}&{query}")).report()
}

#[test]
fn one_node_suspects_a_crash_unless_suspicions_are_shared() {
    for (nodes, crashes, live) in [(3, "xA@1", "2"), (6, "xB@1,xC@2", "4")] {
        for (share, aware) in [("off", "1"), ("next", live), ("all", live)] {
            let report = report(&format!("loss=0%&n={nodes}&share={share}&ev={crashes}"));
            assert_eq!(metric_text(&report, "aware"), aware, "{share}, {crashes}");
            assert_eq!(metric_text(&report, "mistakes"), "0", "{share}, {crashes}");
        }
    }
}

#[test]
fn sharing_needs_a_link_that_delivers() {
    let report = report("loss=0%&n=4&share=all&ev=xD@1,oAC@0.5");
    assert_eq!(metric_text(&report, "aware"), "2");
}

#[test]
fn sharing_strengthens_each_class_and_preserves_its_accuracy() {
    for (fault, events, classes, unsuspected) in [
        ("loss=0%", "xD@3", ["Q", "P"], "3"),
        ("loss=0%", "oBC@1,xD@3", ["W", "S"], "2"),
        (OUTAGE, "xD@3", ["◇Q", "◇P"], "0"),
        (OUTAGE, "oBC@1,xD@3", ["◇W", "◇S"], "0"),
    ] {
        for (share, class) in ["off", "all"].into_iter().zip(classes) {
            let report = report(&format!("n=4&{fault}&share={share}&ev={events}"));
            assert_eq!(report.headline.title, format!("Resembles class {class} so far"));
            assert_eq!(metric_text(&report, "unsuspected"), unsuspected, "{class}");
        }
    }
}

#[test]
fn a_run_refutes_only_perpetual_accuracy_and_proves_nothing() {
    use VerdictStatus::{Unknown, Violated};
    let mut figure = run(&format!("{RING}&n=4&{OUTAGE}&share=off&ev=oBC@0.3,xD@3"));
    for (ms, strong, weak) in [
        (200, Unknown, Unknown),
        (900, Violated, Unknown),
        (1900, Violated, Violated),
        (5000, Violated, Violated),
    ] {
        figure.seek(Time::ms(ms));
        let report = figure.report();
        let found = ["strong-accuracy", "weak-accuracy", "eventual"].map(|id| status(&report, id));
        assert_eq!(found, [strong, weak, Unknown], "{ms} ms");
        assert_eq!(report.headline.tone, Tone::Measured);
    }
}

#[test]
fn a_run_without_a_final_crash_or_a_survivor_has_no_class() {
    assert_eq!(report("loss=0%&n=3").headline.title, "No class is apparent yet");
    for events in ["xA@1,rA@2", "xA@1,xB@1,xC@1"] {
        assert_eq!(report(&format!("n=3&ev={events}")).headline.title, "The classes do not apply");
    }
}
