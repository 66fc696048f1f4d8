//! No result hides a broken promise or an unanswered request, whatever the reader clicks.

use crate::agreeing_texts::caption;
use crate::first_screen::{SIZES, draw, result_problem};
use crate::helpers::{assert_none, intervene, opening, run, selected, subject_example};
use crate::random_runs::{bounded_run, example_links};
use figure::{Action, Clock, Entry, Figure, HistoryEventKind, Tone, VerdictStatus};
use machine::Time;
use scene::Target;
use sim::Rng;
use std::collections::BTreeMap;

/// The number of series of clicks on each diagram, with all seeds.
const SERIES: u32 = 300;
const CLICKS: usize = 6;

/// Returns true if the chosen protocol does not promise the property `id`.
fn is_waived(figure: &Figure, id: &str) -> bool {
    let is =
        |key, values: &[&str]| figure.param_value(key).is_some_and(|it| values.contains(&&*it));
    match (figure.entry().id, id) {
        // These results are about safety, for which a store may refuse a request.
        ("guardian" | "evidence" | "guarantees" | "frontier", "available")
        | ("evidence", "one-holder") => true,
        ("quorums", "answers-are-stored") => is("wb", &["never"]),
        ("frontier", _) => is("store", &["follower", "leader", "strict", "sloppy", "one"]),
        // This result is about Raft, which does not use the detector.
        ("partitions", "accurate") => is("raft", &["on"]),
        _ => false,
    }
}

/// Returns true if a client is still waiting at the end of the run, after its timeout.
fn has_overdue_request(figure: &Figure) -> bool {
    let Some(timeout) = figure.param_value("timeout") else { return false };
    let latest: BTreeMap<_, _> = figure.history().into_iter().map(|it| (it.process, it)).collect();
    latest.values().any(|it| {
        it.kind == HistoryEventKind::Invoke
            && it.at + Time::us(params::parse_duration_us(&timeout).expect("a duration"))
                < figure.end()
    })
}

/// Returns the event that the result at the playhead hides, if there is one.
fn hidden_event(figure: &Figure) -> Option<String> {
    let report = figure.report();
    let result = &report.headline;
    if result.tone != Tone::Holds && result.title != "No result in this run" {
        return None;
    }
    let broken = report.verdicts.iter().find(|it| {
        it.status == VerdictStatus::Violated && it.is_promised && !is_waived(figure, it.id)
    });
    let is_overdue = || figure.now() == figure.end() && has_overdue_request(figure);
    let event = broken.map(|it| it.id).or_else(|| is_overdue().then_some("a request"))?;
    Some(format!("{:?} hides {event}: {}", result.title, figure.link(true)))
}

/// Intervenes in an example through the menus of its picture, and checks the result after each click.
fn click_series(entry: &Entry, seed: u64) -> Option<String> {
    let (mut random, links) = (Rng::new(seed), example_links(entry));
    let mut below = |end: usize| random.bits() as usize % end.max(1);
    let mut figure = bounded_run(entry, &links[below(links.len())]);
    let unit = if entry.clock == Clock::Time { Time::ms(1) } else { Time::s(1) };
    let mut now = Time::ZERO;
    (0..CLICKS).find_map(|_| {
        let rest = figure.end().saturating_sub(now).as_us() / unit.as_us();
        now += unit * below(rest as usize / 3 + 1) as u64;
        figure.seek(now);
        let earlier = hidden_event(&figure);
        let hits = draw(&mut figure, below(entry.views.len().min(2)), SIZES[0]).hits;
        let targets = hits.into_iter().map(|hit| hit.target).chain([Target::default()]);
        let actions = targets.flat_map(|target| figure.menu(&target)).map(|item| item.action);
        let actions: Vec<_> = actions.filter(|it| matches!(it, Action::Intervene(_))).collect();
        if let Some(action) = actions.get(below(actions.len())) {
            // A run may refuse an action, with a warning.
            drop(figure.apply_action(action));
        }
        while figure.work(10_000) {}
        figure.seek(figure.end());
        earlier.or_else(|| hidden_event(&figure))
    })
}

#[test]
#[ignore = "slow: cargo xtask test --full"]
fn no_clicks_hide_a_broken_promise_or_an_unanswered_request() {
    let series =
        |entry| (0..sampling::scaled(SERIES)).filter_map(move |seed| click_series(entry, seed));
    assert_none(&selected().into_iter().flat_map(series).collect::<Vec<_>>());
}

#[test]
fn a_read_that_outlasts_the_run_is_its_result() {
    let mut figure = opening("quorums");
    figure.seek(Time::ms(1_500));
    for code in ["xC", "xD", "xE", "ic1-0"] {
        figure.apply_action(&intervene(code)).expect(code);
        while figure.work(10_000) {}
    }
    figure.seek(figure.narration().consequence(figure.now()));
    assert!(has_overdue_request(&figure));
    assert_eq!(figure.report().headline.title, "A request got no answer");
    for text in [caption(&figure), figure.reason().expect("a reason").text] {
        assert!(text.contains("read is still waiting") && text.ends_with(" down."), "{text}");
    }
}

#[test]
fn a_mechanism_that_blocks_a_request_keeps_its_lesson() {
    let own_term = subject_example(&catalogue::guardian::ENTRY, "guard", "own-term");
    let cut_off_read = "guardian?guard=masking&adaptive=on&pace=manual&jitter=0%&len=1s&\
                        ev=ic1-1@0.05,kAB@0.25,kBC@0.25,ic2-0@0.3";
    for (link, title) in [
        (&*own_term.link(false).to_string(), "Invariant holds so far"),
        (cut_off_read, "No read succeeded"),
    ] {
        assert_eq!(run(&format!("{link}&on=on")).report().headline.title, title);
    }
}

#[test]
fn a_failed_request_leads_the_result_instead_of_looking_like_a_cure() {
    let lossy = "cap?v=2&example=three-replicas&loss=50%&len=7.154s&ev=pC@2.029,ic1-1@2.129,ic2-0@4.275,h@6.354";
    for (link, title, sentence) in [
        (lossy, "A request got no answer", "write timed out"),
        ("modes?v=2&example=silence", "A request was refused", "refused a request"),
        ("modes?v=2&example=silence&mode=ap", "A read was stale", "returned a stale value"),
    ] {
        let result = run(link).report().headline;
        assert_eq!((result.lines().0, result_problem(&result)), (title, None), "{link}");
        assert!(result.sentence.contains(sentence), "{link}: {}", result.sentence);
    }
}

#[test]
fn a_setback_replaces_a_tick_or_a_missing_result() {
    let lww = "cap?merge=lww&nodes=2&r=1&w=1&clients=2&pace=manual&part=none&ev=pB@0.9,ic1-1@1,ic2-1@1.1,h@1.2";
    for (link, title) in [
        (lww, "Acknowledged writes lost"),
        (&format!("{lww},ic1-0@3"), "Acknowledged writes lost"),
        ("quorums?pace=manual&ev=ic1-0@0.1,xA@1,ic1-0@1.5", "A request got no answer"),
        ("quorums?pace=manual&ev=ic1-0@0.1,xA@1,ic1-1@1.5", "A request got no answer"),
    ] {
        let result = run(link).report().headline;
        assert_eq!((&*result.title, result_problem(&result)), (title, None), "{link}");
    }
}

#[test]
fn guardian_reports_a_broken_invariant_of_another_mechanism() {
    let link = "guardian?guard=causes&n=3&jitter=0%&keys=2&pace=manual&values=ordered&len=1s&joint=on&\
                ev=kAC@0.02,ic1B-0@0.038,ic1-1@0.05,ic2-0@0.08,ic3B-1@0.097,ic2-3@0.1,ic3-2@0.14,\
                ic3-0@0.16,xA@0.238,h@0.3,wA@0.353";
    let report = run(link).report();
    let broken = report.verdicts.iter().filter(|it| it.status == VerdictStatus::Violated);
    assert_eq!(broken.map(|it| it.id).collect::<Vec<_>>(), ["never-back"]);
    assert_eq!((report.headline.tone, result_problem(&report.headline)), (Tone::Violated, None));
}

#[test]
fn a_client_that_changes_servers_does_not_start_its_old_write_again() {
    let link = "guardian?guard=causes&n=3&jitter=0%&keys=2&pace=manual&values=ordered&len=1s&\
                ev=ic2A-1@0.048,ic1-1@0.05,ic2-3@0.2";
    let verdicts = run(link).report().verdicts;
    let order = verdicts.iter().find(|it| it.id == "later-wins").expect("the verdict");
    assert_eq!(order.status, VerdictStatus::Holds);
}
