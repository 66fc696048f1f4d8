//! The diagram `partitions` with two nodes, its sketch, and the pair "slow or crashed".

use crate::helpers::{amount, finish, measured, open, run};
use figure::sketch::Sketch;
use figure::{Figure, Frame, second_link};
use machine::Time;
use scene::Scene;

const CRASHED: &str = "partitions?nodes=2&by=2&det=fixed&hb=300ms&to=750ms&p50=120ms&p99=120ms&loss=0&len=4s&sp=9s&ev=xA@0.6";

fn pair() -> Figure {
    let mut figure = open(CRASHED);
    figure.pair_with(open(&second_link(CRASHED, "&ev=&way=out&at=0.6s&slow=0.8s")), "B", "");
    finish(&mut figure);
    figure
}

fn sketch(link: &str) -> Sketch {
    run(link).sheet().expect(link).runs[0].1.clone()
}

fn opinion(sketch: &Sketch, at: Time) -> String {
    let (mut text, _) =
        sketch.actors[1].look(at).and_then(|it| it.remark.clone()).expect("a remark");
    scene::id_marks::unmark(&mut text);
    text
}

#[test]
fn two_heartbeats_have_arrived_and_two_are_late_at_the_timeout() {
    let figure = pair();
    let sheet = figure.sheet().expect("a pair");
    let (at, observation) = (sheet.outcome_time(), &sheet.observations[0]);
    for record in &observation.records {
        let inbox = record.inputs.iter().filter(|it| it.is_listed && it.at <= at);
        assert_eq!(inbox.map(|it| &*it.text).collect::<Vec<_>>(), ["heartbeat 1", "heartbeat 2"]);
    }
    let moving = sheet.runs[1].1.messages.iter().filter(|it| (it.sent..it.ended).contains(&at));
    let moving: Vec<_> = moving.map(|it| (it.to, &*it.value.text, &*it.label)).collect();
    assert_eq!(moving, [(1, "3", "late"), (1, "4", "late")]);
    let index = observation.difference.as_ref().expect("a late arrival").index;
    assert_eq!(observation.records[1].inputs[index].text, "heartbeat 3");
}

#[test]
fn the_timeout_applies_to_both_runs_over_its_range() {
    let mut figure = pair();
    for (timeout, opinions, is_equal) in [
        ("20ms", ["rightly suspects A", "wrongly suspects A"], true),
        ("750ms", ["rightly suspects A", "wrongly suspects A"], true),
        ("1s", ["rightly suspects A", "wrongly suspects A"], true),
        ("2s", ["rightly suspects A", "trusts A"], false),
        ("30s", ["still trusts A", "trusts A"], false),
    ] {
        assert_eq!(figure.adjust("to", timeout).warning, None);
        finish(&mut figure);
        let sheet = figure.sheet().expect("a pair");
        let at = sheet.outcome_time();
        assert_eq!([0, 1].map(|run| opinion(&sheet.runs[run].1, at)), opinions, "{timeout}");
        assert_eq!(sheet.observations[0].difference.as_ref().is_none_or(|it| it.at > at), is_equal);
    }
}

#[test]
fn a_repeating_sketch_rests_after_a_restart() {
    let sketch = sketch(&format!("{CRASHED},rA@2"));
    let at = sketch.outcome.expect("an outcome");
    assert_eq!((at > Time::s(2), &*opinion(&sketch, at)), (true, "trusts A"));
}

#[test]
fn a_scheduled_fault_cuts_the_link_while_it_loses_every_message() {
    let sketch = sketch("partitions?nodes=2&on=side&flap=on&at=1s&for=2.5s&len=5s");
    let cuts = [500, 1_500, 2_500, 3_200, 3_700].map(|ms| sketch.cuts_at(Time::ms(ms)));
    assert_eq!(cuts, [&[][..], &[(1, 0)], &[], &[(1, 0)], &[]]);
}

#[test]
fn only_the_key_nodes_gives_two_nodes() {
    for (size, mistakes) in [("nodes=2", 1), ("n=2", 2)] {
        let figure = run(&format!("partitions?{size}&det=fixed&len=5s"));
        assert_eq!(amount(&figure, "mistakes") as u32, mistakes);
    }
}

#[test]
fn every_view_draws_two_nodes() {
    for settings in ["kind=full", "raft=on&hbto=ring", "det=swim&crash=1s", "show=table&of=9"] {
        let mut figure = measured(&format!("partitions?nodes=2&len=5s&{settings}"));
        for view in 0..figure.entry().views.len() {
            for width in [320.0, 960.0] {
                let mut scene = Scene::default();
                figure.draw(Frame { width, height: 520.0, view, zoom: 1.0 }, &mut scene);
                assert!(!scene.hits.is_empty(), "{settings}: view {view}");
            }
        }
    }
}
