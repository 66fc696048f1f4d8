//! Two-phase commit in the diagram `layers`.

use crate::helpers::{amount, labels, run, violated};
use figure::{Figure, VerdictStatus};
use machine::Time;

fn commit(query: &str) -> Figure {
    run(&format!("layers?show=commit&{query}"))
}

fn termination(figure: &Figure) -> VerdictStatus {
    let verdicts = figure.report().verdicts;
    verdicts.iter().find(|it| it.id == "termination").expect("the verdict").status
}

/// Returns the state of each process, from the picture's text alternative.
fn states(figure: &Figure) -> Vec<String> {
    figure.text_alternative().rows.into_iter().map(|row| row[3].clone()).collect()
}

#[test]
fn unanimous_votes_commit_in_three_steps_and_three_messages_per_participant() {
    for (n, messages) in [(4, 9), (13, 36)] {
        let figure = commit(&format!("n={n}"));
        assert_eq!(states(&figure), vec!["committed"; n]);
        let found = ["steps", "messages", "usual"].map(|id| amount(&figure, id) as u64);
        assert_eq!(found, [3, messages, messages]);
    }
}

#[test]
fn one_no_vote_aborts_everywhere_without_a_timeout() {
    let figure = commit("veto=1");
    assert_eq!(states(&figure), ["aborted"; 4]);
    let sentence = figure.report().headline.sentence;
    assert_eq!(sentence, "D voted no, and all running processes aborted within 3.0 steps.");
}

#[test]
fn a_crash_of_the_coordinator_after_the_votes_blocks_the_participants() {
    let mut figure = commit("down=1&when=2");
    assert_eq!(states(&figure), ["crashed", "prepared", "prepared", "prepared"]);
    assert_eq!(violated(&figure), ["termination"]);
    assert_eq!(figure.report().headline.title, "Blocked");
    assert!(labels(&mut figure, "path", "blocked").iter().any(|it| it.starts_with("D: blocked")));
    let cues = figure.narration().cues;
    assert!(cues.iter().any(|cue| cue.text.contains("B, C and D are blocked")), "{cues:?}");
    figure.seek(Time::ms(1_400));
    assert_eq!(termination(&figure), VerdictStatus::Unknown);
}

#[test]
fn a_participant_is_blocked_only_if_no_decision_reaches_it() {
    let mut figure = commit("down=1&when=3");
    assert_eq!(states(&figure), ["crashed", "committed", "committed", "committed"]);
    figure.seek(Time::ms(2_700));
    assert_eq!(amount(&figure, "blocked") as u64, 0);

    let figure = commit("down=1&when=3&ev=pD@2.2");
    assert_eq!(states(&figure), ["crashed", "committed", "committed", "prepared"]);
    assert_eq!(violated(&figure), ["termination"]);

    let figure = commit("down=1&when=2&veto=1");
    assert_eq!(states(&figure), ["crashed", "prepared", "prepared", "aborted"]);
    assert_eq!(amount(&figure, "blocked") as u64, 2);
}

#[test]
fn a_restart_of_the_coordinator_ends_the_wait() {
    let mut figure = commit("down=1&when=2&ev=rA@5.5");
    assert_eq!(states(&figure), ["committed"; 4]);
    figure.seek(Time::s(4));
    assert_eq!(amount(&figure, "blocked") as u64, 3);
    assert_eq!(termination(&figure), VerdictStatus::Unknown);
}

#[test]
fn a_participant_that_is_never_asked_aborts_after_its_timeout() {
    let figure = commit("ev=pD@0.1");
    assert_eq!(states(&figure), ["aborted"; 4]);
    assert_eq!(termination(&figure), VerdictStatus::Holds);
}

#[test]
fn losses_and_crashes_never_break_atomicity() {
    let mut outcomes = std::collections::BTreeSet::new();
    for seed in 0..60 {
        let (veto, down, when) = (u8::from(seed % 5 == 0), seed % 2, seed % 3 + 1);
        let faults = format!("drop=20%&sched=random&down={down}&when={when}&ev=xB@1.2,rB@3");
        let figure = commit(&format!("seed={seed}&veto={veto}&{faults}"));
        let states = states(&figure);
        let has = |state: &str| states.iter().any(|it| it == state);
        assert!(!has("committed") || veto == 0 && !has("aborted"), "{seed}: {states:?}");
        assert!(violated(&figure).iter().all(|id| *id == "termination" && down == 1));
        outcomes.insert(figure.report().headline.title);
    }
    assert_eq!(Vec::from_iter(outcomes), ["Aborted", "Blocked", "Committed"]);
}

#[test]
fn only_a_commit_has_a_tick() {
    let ticks = |query: &str| {
        let mut figure = run(&format!("layers?show=commit&{query}"));
        let items = crate::first_screen::draw(&mut figure, 0, (902.0, 460.0)).items;
        let is_tick =
            |item: &&_| matches!(item, scene::Item::Mark { shape: scene::Shape::Check, .. });
        items.iter().filter(is_tick).count()
    };
    assert_eq!([ticks("veto=0"), ticks("veto=1")], [4, 0]);
    assert_eq!(run("layers?show=commit&veto=1").report().headline.tone, figure::Tone::Measured);
}
