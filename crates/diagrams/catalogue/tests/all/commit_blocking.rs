//! The participants of two-phase commit are blocked whenever they cannot reach the coordinator.

use crate::first_screen::result_problem;
use crate::helpers::{amount, run, violated};
use figure::{Figure, Tone};
use machine::Time;

fn commit(query: &str) -> Figure {
    run(&format!("layers?show=commit&len=30&{query}"))
}

fn blocked(figure: &Figure) -> u64 {
    amount(figure, "blocked") as u64
}

fn narrates(figure: &Figure, text: &str) -> bool {
    figure.narration().cues.iter().any(|cue| cue.text.contains(text))
}

#[test]
fn a_partition_or_a_pause_of_the_coordinator_blocks_the_participants() {
    for (ev, count, caption) in [
        ("pA@1.5", 3, "A partition separates A"),
        ("zA@1.5", 3, "A is paused"),
        ("oAD@1.5", 1, "Some links are cut"),
    ] {
        let figure = commit(&format!("ev={ev}"));
        let result = figure.report().headline;
        assert_eq!(blocked(&figure), count, "{ev}");
        assert_eq!((result.tone, result.title.as_str()), (Tone::Measured, "Blocked"), "{ev}");
        assert_eq!(result_problem(&result), None);
        assert!(!result.sentence.contains("crashed"), "{ev}: {}", result.sentence);
        assert!(violated(&figure).is_empty(), "{ev}: the fault may still end");
        assert!(narrates(&figure, caption), "{ev}");
    }
}

#[test]
fn the_end_of_the_fault_ends_the_wait() {
    for ev in ["pA@1.5,h@6", "zA@1.5,aA@6", "zA@1.5,xA@3,rA@6"] {
        let mut figure = commit(&format!("ev={ev}"));
        assert_eq!(figure.report().headline.tone, Tone::Holds, "{ev}");
        for (ms, count) in [(1_400, 0), (5_000, 3), (6_100, 0)] {
            figure.seek(Time::ms(ms));
            assert_eq!(blocked(&figure), count, "{ev} at {ms} ms");
        }
    }
}

#[test]
fn a_participant_that_still_hears_the_coordinator_is_not_blocked() {
    let mut figure = commit("ev=oDA@1.5");
    assert_eq!(figure.report().headline.title, "Aborted");
    figure.seek(Time::s(2));
    assert_eq!(blocked(&figure), 0);
}

#[test]
fn the_result_admits_that_another_participant_knows_the_outcome() {
    const NO_QUERY: &str = "do not ask each other";
    let vetoed = commit("down=1&when=2&veto=1");
    assert!(vetoed.report().headline.sentence.contains(NO_QUERY));
    assert!(narrates(&vetoed, NO_QUERY));
    assert!(!commit("down=1&when=2").report().headline.sentence.contains(NO_QUERY));
}
