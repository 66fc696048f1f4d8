//! The busy server in `modes` has not recovered while many of its clients are still retrying.

use crate::helpers::{amount, run};
use figure::Tone;
use machine::Time;

const BACKOFF: &str = "modes?system=server&retries=100&backoff=2s";

#[test]
fn goodput_returns_long_before_a_fixed_population_has_recovered() {
    let mut figure = run(&format!("{BACKOFF}&population=2800&queue-full=drop&duration=120s"));
    assert_eq!(figure.report().headline.title, "Recovered");
    assert!(amount(&figure, "unfinished") < 28.0);
    for seconds in [45, 60] {
        figure.seek(Time::s(seconds));
        assert!(amount(&figure, "goodput") > 0.0);
        assert_eq!(figure.report().headline.tone, Tone::Measured, "at {seconds} s");
    }
    assert!(figure.narration().cues.iter().all(|cue| cue.name != "recovered"));
}

#[test]
fn no_result_is_good_while_most_requests_wait() {
    for settings in ["population=2800&queue-full=drop&load=600", "queue=100"] {
        let mut figure = run(&format!("{BACKOFF}&{settings}"));
        let mut crowded = 0;
        for seconds in 21..=60 {
            figure.seek(Time::s(seconds));
            if amount(&figure, "unfinished") > 1_400.0 {
                crowded += 1;
                assert_ne!(figure.report().headline.tone, Tone::Holds, "{settings}: {seconds} s");
            }
        }
        assert!(crowded > 0, "{settings}");
    }
}
