//! A reader's intervention near the end of a run extends that run to its consequence.

use crate::helpers::{assert_none, intervene, open, opening, run, selected};
use crate::lessons;
use figure::{Change, Figure, PlaybackCommand, PlaybackState, Reaction, TraceEvent};
use machine::Time;

/// Intervenes at the playhead as a page does, and computes the run.
fn react(figure: &mut Figure, code: &str) -> Reaction {
    let moment = figure.now();
    let state = PlaybackState { moment, intended_moment: moment, ..PlaybackState::default() };
    let reaction = figure.react(Change::Action(&intervene(code)), state);
    while figure.work(10_000) {}
    reaction
}

/// Returns the events before a time.
fn past(figure: &mut Figure, until: Time) -> Vec<TraceEvent> {
    let mut events = Vec::new();
    figure.seek(until);
    figure.trace(&mut |event| events.extend((event.at < until).then(|| event.clone())));
    events
}

#[test]
fn a_crash_at_the_end_of_partitions_is_detected() {
    let mut figure = opening("partitions");
    let end = figure.end();
    let reaction = react(&mut figure, "xA");
    assert_eq!((reaction.moment, reaction.command), (end, PlaybackCommand::PlayToConsequence));
    let narration = figure.narration();
    let pause = narration.cue_at(narration.consequence(end)).expect("a cue");
    assert!(pause.text.contains("B suspects that A has crashed"), "{}", pause.text);
}

#[test]
fn the_result_names_the_node_that_has_crashed() {
    for node in ["A", "B"] {
        let mut figure = opening("partitions");
        react(&mut figure, &format!("x{node}"));
        // The scheduled end of the link's fault is no consequence, so the run does not reach it.
        figure.seek(figure.end());
        assert_eq!(figure.report().headline.plain, Some(format!("Node {node} has now crashed")));
    }
}

#[test]
fn the_lease_of_a_holder_that_crashes_at_the_end_expires() {
    let mut figure = opening("evidence");
    let end = figure.end();
    figure.seek(end);
    react(&mut figure, "xC");
    let cues = figure.narration().cues;
    assert!(cues.iter().any(|it| it.at > end && it.text.contains("C's lease expires")), "{cues:?}");
}

#[test]
fn the_voters_decide_after_a_crash_in_their_last_round() {
    let mut figure = run("bivalence?v=2&protocol=voters&rounds=10");
    figure.seek(Time::s(9));
    assert!(!react(&mut figure, "xB").is_refused);
    figure.seek(figure.end());
    let sentence = figure.report().headline.sentence;
    assert!(sentence.starts_with("The first voter decided"), "{sentence}");
}

#[test]
fn only_a_late_intervention_of_the_reader_changes_the_length() {
    let mut figure = opening("partitions");
    let end = figure.end();
    figure.seek(Time::s(1));
    react(&mut figure, "xA");
    assert_eq!(figure.end(), end);
    assert_eq!(run("partitions?v=2&len=7s&ev=xA@7").end(), Time::s(7));
}

#[test]
fn both_runs_of_a_pair_are_extended() {
    let mut figure = run("partitions?v=2&len=7s");
    figure.pair_with(open("partitions?v=2&len=7s&to=2s"), "A", "");
    while figure.work(10_000) {}
    react(&mut figure, "xB");
    assert!(figure.end() > Time::s(7));
    assert_eq!(figure.partner().map(Figure::end), Some(figure.end()));
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn every_example_continues_after_a_crash_at_its_end_and_keeps_its_past() {
    let mut problems = Vec::new();
    for entry in selected() {
        let mut count = 0;
        for example in &lessons::of(entry.id).examples {
            let mut figure = run(&example.link);
            let end = figure.end();
            let before = past(&mut figure, end);
            if react(&mut figure, "xB").is_refused {
                continue;
            }
            count += 1;
            let link = figure.link(false).to_string();
            let failures = [
                (figure.end() <= end, "the run does not continue"),
                (past(&mut figure, end) != before, "the past has changed"),
                (run(&link).fingerprint() != figure.fingerprint(), "the link has another run"),
            ];
            problems
                .extend(failures.iter().filter(|it| it.0).map(|it| format!("{}: {link}", it.1)));
        }
        // The hosts of `hol` never crash, and a voter crashes only at the start of a round.
        if count == 0 && !["hol", "bivalence"].contains(&entry.id) {
            problems.push(format!("no example of {} takes a crash", entry.id));
        }
    }
    assert_none(&problems);
}
