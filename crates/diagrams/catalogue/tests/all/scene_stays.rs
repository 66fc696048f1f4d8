//! A slider changes one thing in the scene, and the outcome stays on screen.

use crate::helpers::{open, opening, subject_example};
use figure::{Action, Figure, HistoryEventKind, Tone};
use machine::Time;

fn moved(mut figure: Figure, moves: &[(&str, &str)]) -> Figure {
    for (id, value) in moves {
        assert_eq!(figure.adjust(id, value).warning, None);
        while figure.work(10_000) {}
    }
    figure
}

/// Opens the scene of `cap` with requests that wait for a second replica, so that latency matters.
fn cap_with_quorums() -> Figure {
    let mut figure = crate::helpers::run(
        "cap?copies=5&pace=manual&values=ordered&clients=2&part=none&sync=0&lat=40ms&len=3s\
         &homes=ends&ev=ic1-1@0.6,pDE@0.85,ic1-1@0.95,ic2-0@1.25,h@2.2",
    );
    figure.seek(Time::ms(1_420));
    figure
}

fn title(figure: &Figure) -> String {
    figure.report().headline.title
}

fn reopened(figure: &Figure) -> Figure {
    let mut replayed = open(&figure.permalink(true).to_string());
    while replayed.work(10_000) {}
    replayed
}

#[test]
fn a_slower_network_stretches_the_stale_read() {
    for latency in ["60ms", "100ms", "140ms"] {
        let figure = moved(cap_with_quorums(), &[("lat", latency)]);
        assert_eq!(title(&figure), "Not linearizable", "{latency}");
        assert_eq!(figure.report().explanation, None, "{latency}");
        let steps = figure.interventions();
        let codes: Vec<_> = steps.iter().map(|step| step.code.as_str()).collect();
        assert_eq!(codes, ["ic1-1", "pDE", "ic1-1", "ic2-0", "h"]);
        // The partition waits for the first write, and the playhead stays before the heal.
        let written = figure.history().into_iter().find(|it| it.kind == HistoryEventKind::Ok);
        assert!(written.expect("a write").at < steps[1].at, "{latency}");
        assert!((steps[3].at..steps[4].at).contains(&figure.now()), "{latency}");
    }
}

#[test]
fn a_much_slower_network_shows_timeouts_and_its_cure_returns_the_stale_read() {
    let mut figure = moved(cap_with_quorums(), &[("lat", "300ms")]);
    assert_eq!(title(&figure), "Not available");
    let explanation = figure.report().explanation.expect("a cause");
    let cause = explanation.cause.replace('\u{a0}', " ");
    assert!(cause.contains("takes 600 ms, but a client waits only 400 ms"), "{cause}");
    for (id, value) in explanation.cure.expect("a cure").settings {
        figure = moved(figure, &[(id, &value)]);
    }
    assert_eq!(title(&figure), "Not linearizable");
}

#[test]
fn the_link_of_a_stretched_script_replays_it() {
    for (id, key, value) in
        [("cap", "loss", "10%"), ("guardian", "lat", "300ms"), ("evidence", "crash", "60")]
    {
        let mut shown = moved(opening(id), &[(key, value)]);
        let mut replayed = reopened(&shown);
        assert_eq!(replayed.replay_warning(), None, "{id}");
        assert_eq!((replayed.now(), replayed.hash()), (shown.now(), shown.hash()), "{id}");
    }
}

#[test]
fn moving_a_slider_back_restores_the_script_and_the_playhead() {
    for (id, key, value) in [("cap", "loss", "30%"), ("cap", "lat", "500ms"), ("quorums", "w", "3")]
    {
        let untouched = opening(id);
        let original = untouched.param_value(key).expect(key);
        let restored = moved(opening(id), &[(key, value), (key, &original)]);
        assert_eq!(restored.link(true), untouched.link(true), "{id} {key}");
    }
}

#[test]
fn only_a_control_stretches_a_script() {
    let script = cap_with_quorums().link(false).ev;
    let mut programmatic = cap_with_quorums();
    programmatic.set_param("lat", "140ms").expect("a valid value");
    assert_eq!(programmatic.link(false).ev, script);
    assert_ne!(moved(cap_with_quorums(), &[("lat", "140ms")]).link(false).ev, script);
}

#[test]
fn a_readers_intervention_becomes_a_step_of_the_script() {
    let mut figure = cap_with_quorums();
    figure.apply_action(&Action::Intervene("xA".to_owned())).expect("a crash");
    let steps = moved(figure, &[("lat", "140ms")]).interventions();
    let codes: Vec<_> = steps.iter().map(|step| step.code.as_str()).collect();
    assert_eq!(codes, ["ic1-1", "pDE", "ic1-1", "ic2-0", "xA", "h"]);
}

#[test]
fn the_outcome_is_shown_after_a_change_from_the_start_of_the_run() {
    let mut figure = opening("cap");
    figure.seek(Time::ms(100));
    assert_eq!(title(&moved(figure, &[("lat", "80ms")])), "Not linearizable");
}

#[test]
fn a_step_that_must_catch_a_message_in_flight_keeps_its_place() {
    let entry = opening("guardian").entry();
    for latency in ["5ms", "40ms"] {
        let example = subject_example(entry, "guard", "write-back");
        let figure = moved(example, &[("lat", latency)]);
        assert_eq!(figure.report().headline.tone, Tone::Violated, "{latency}");
    }
}

#[test]
fn a_request_waits_for_the_new_holder_of_a_lease() {
    let figure = moved(opening("evidence"), &[("lat", "140ms")]);
    assert_eq!(title(&figure), "Late write accepted");
    assert!(figure.end() < Time::s(6), "a request has timed out: {}", figure.link(false));
}

#[test]
fn a_fault_that_prevents_the_experiment_gets_no_tick() {
    for (key, value) in [("lat", "180ms"), ("lat", "500ms"), ("loss", "12%"), ("loss", "50%")] {
        let figure = moved(opening("evidence"), &[(key, value)]);
        let report = figure.report();
        assert_ne!(report.headline.tone, Tone::Holds, "{key}={value}");
        assert!(report.headline.tone == Tone::Violated || report.explanation.is_some());
        if key == "loss" {
            assert_ne!(reopened(&figure).report().headline.tone, Tone::Holds, "{value}");
        }
    }
    let fenced = moved(opening("evidence"), &[("check", "storage"), ("lat", "250ms")]);
    assert_eq!(title(&fenced), "The first write failed");
    // A pause that is shorter than the lease is a test, which the store passes.
    let harmless = moved(opening("evidence"), &[("pause", "200ms")]);
    assert_eq!(harmless.report().headline.tone, Tone::Holds);
}

#[test]
fn the_caption_narrates_the_outcome_and_not_a_later_fault() {
    for rate in ["30", "45", "60"] {
        let figure = moved(opening("guardian"), &[("crash", rate)]);
        let caption = figure.report().caption.expect("a caption");
        assert_eq!(title(&figure), "Invariant violated", "{rate}");
        assert!(
            caption.starts_with("Without majority quorums") && !caption.contains("crash"),
            "{rate}: {caption}"
        );
    }
}

#[test]
fn the_readers_read_stays_on_every_network() {
    let mut figure = opening("latency");
    for network in ["zone", "continents", "region", "planet"] {
        figure = moved(figure, &[("net", network)]);
        assert!(title(&figure).starts_with("Your read takes"), "{network}");
    }
    assert_eq!(figure.link(true), opening("latency").link(true));
}

#[test]
fn the_playhead_follows_the_stall_of_hol() {
    let stalled = title(&opening("hol"));
    let rtt = opening("hol").entry().specs.iter().find(|spec| spec.id == "rtt").expect("rtt");
    assert_eq!(title(&moved(opening("hol"), &[("rtt", &rtt.text(rtt.max))])), stalled);
}
