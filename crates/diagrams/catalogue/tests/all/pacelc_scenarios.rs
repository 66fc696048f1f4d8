//! `pacelc` runs an author's own script, and reports on that run.

use crate::agreeing_texts::picture;
use crate::helpers::{open, run, violated};
use figure::{Figure, image};

const SCENARIO: &str = "pacelc?pace=manual&part=none&jitter=0&values=ordered&timeout=60s";

fn narration(figure: &Figure) -> String {
    let cues: Vec<_> = figure.narration().cues.iter().map(|cue| cue.text.clone()).collect();
    cues.join("\n").replace('\u{a0}', " ")
}

#[test]
fn a_stale_read_at_a_follower_is_the_result_at_every_scale() {
    for scale in [25, 100, 400] {
        let mut figure = run(&format!(
            "{SCENARIO}&store=timeline&n=2&homes=A&scale={scale}&\
             ev=ic1-1@4,qAB@5,ic1-1@5.1,ic1B-0@6"
        ));
        assert_eq!(figure.take_warnings(), []);
        assert_eq!(figure.report().headline.title, "Not linearizable");
        let (reason, text) = (figure.reason().expect("a reason"), narration(&figure));
        assert!(reason.text.contains("The answer came from B"), "{}", reason.text);
        assert!(text.contains("asks B for x") && text.contains("the old value x = 1"), "{text}");
        assert!(!text.contains("partition"), "{text}");
        assert_eq!(picture(&mut figure, "tree").matches("All clients").count(), 1);
        figure.seek(machine::Time::ms(6_050));
        for (view, label) in [("tree", "got 1: stale"), ("map", "Read from London")] {
            let texts = picture(&mut figure, view).replace('\n', " ");
            assert!(texts.contains(label) && !texts.contains("asks"), "{texts}");
        }
    }
}

#[test]
fn a_scenario_never_has_too_few_data() {
    for (script, title) in [
        ("ic1-1@1", "No value was read"),
        ("pC@1,ic1-1@2,ic2-0@3", "Linearizable so far"),
        ("pC@1,ic1-1@2,h@3,ic3-0@3", "Not linearizable"),
    ] {
        let figure = run(&format!("{SCENARIO}&store=timeline&n=3&ev={script}"));
        assert_eq!(figure.report().headline.title, title, "{script}");
    }
}

#[test]
fn a_blocked_write_has_its_outcome_in_the_narration_and_the_result() {
    let mut figure = run(&format!(
        "{SCENARIO}&db=kafka&acks=all&min-isr=2&stored=on&tries=1&keys=1&homes=A&len=9.66s&\
         ev=xC@1.3505,ic1-1@1.464"
    ));
    let outcome = "Client 1's write of x = 2 is confirmed after 8.08 s.";
    let text = narration(&figure);
    assert!(text.ends_with(&format!("D records the in-sync set {{A B}}.\n{outcome}")), "{text}");
    figure.seek(machine::Time::s(5));
    assert!(figure.report().headline.sentence.ends_with("request is still waiting."));
    // A page rests at the confirmation, before the run's end.
    figure.seek(machine::Time::us(9_545_500));
    let headline = figure.report().headline;
    assert_eq!(headline.title, "The write had to wait");
    assert_eq!(headline.sentence.replace('\u{a0}', " "), outcome);
}

#[test]
fn the_controller_is_not_counted_as_a_replica() {
    let text = narration(&run(&format!("{SCENARIO}&db=kafka&len=3s&ev=ic1-1@2")));
    assert!(text.starts_with("3 replicas wait for requests."), "{text}");
}

#[test]
fn clients_share_a_region_and_find_the_stored_value() {
    let figure = run(&format!("{SCENARIO}&n=3&homes=B.B.B.B&stored=on&len=3s&ev=ic4-0@2"));
    let text = narration(&figure);
    assert!(text.contains("Client 4 asks B") && text.contains("Client 4 gets x = 1"), "{text}");
}

#[test]
fn a_second_attempt_reaches_a_restarted_replica() {
    for (tries, succeeds) in [(1, false), (2, true)] {
        let figure = run(&format!(
            "pacelc?store=timeline&pace=manual&part=none&tries={tries}&ev=xA@1,ic1-0@2,rA@2.5"
        ));
        assert_eq!(narration(&figure).contains("Client 1 finds x empty"), succeeds, "{tries}");
    }
}

#[test]
fn manual_elections_wait_for_the_script() {
    for (timeout, has_new_leader) in [("", false), (",tC@3", true)] {
        let figure =
            run(&format!("{SCENARIO}&n=3&elections=manual&len=5s&ev=xA@1{timeout},ic2-0@4"));
        assert_eq!(
            narration(&figure).contains("Client 2 finds x empty"),
            has_new_leader,
            "{timeout}"
        );
    }
}

#[test]
fn a_missing_replica_or_region_gives_a_warning() {
    for (query, key) in [("n=2&homes=A.C", "homes"), ("n=7", "n"), ("n=2&in=atlantis", "in")] {
        let warnings = open(&format!("pacelc?{query}")).take_warnings();
        assert_eq!(warnings.iter().map(|it| it.key.as_str()).collect::<Vec<_>>(), [key]);
    }
}

#[test]
fn only_a_plain_wall_clock_loses_a_later_write_to_skew() {
    let script = "n=3&pace=manual&part=none&values=ordered&len=3s&ev=ic1-1@1,ic2-1@1.5,ic3-0@2";
    for (store, loses) in [
        ("pacelc?store=wall-clock&skew=1s", true),
        ("pacelc?store=wall-clock&skew=400ms", false),
        ("pacelc?store=cassandra-one&skew=1s", false),
        ("cap?merge=clock&skew=1s", true),
        ("cap?merge=clock&skew=1s&copies=1&r=1&w=1", true),
        ("cap?merge=clock", false),
    ] {
        let figure = run(&format!("{store}&{script}"));
        let expected: &[&str] = if loses { &["linearizable", "no-lost-write"] } else { &[] };
        assert_eq!(violated(&figure), expected, "{store}");
        assert_eq!(narration(&figure).contains("x = 2 got a lower timestamp"), loses, "{store}");
    }
}

#[test]
fn two_replicas_have_no_results_for_a_test_partition() {
    let texts = picture(&mut crate::helpers::measured("pacelc?n=2&len=2s"), "costs");
    assert!(texts.contains(" ms") && !texts.contains("0 %"), "{texts}");
}

#[test]
fn a_sketch_needs_no_auxiliary_runs() {
    let mut figure = open(&format!("{SCENARIO}&store=timeline&n=2&ev=ic1-1@1"));
    let view = figure.entry().sequence_view().expect("a sequence");
    assert_eq!(image::run_for_view(&mut figure, view), None);
    assert_eq!(figure.report().verdicts[0].label, "class: being measured");
}
