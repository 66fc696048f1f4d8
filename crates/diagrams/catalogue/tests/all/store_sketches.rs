//! The sketches of `cap` and `quorums`, their observers, and the keys `nodes` and `stored`.

use crate::helpers::{intervene, open, run, violated};
use figure::knowledge::{Incomparable, InputKind, Observation};
use figure::sketch::{Ending, Fill, Sketch, Status, Value};
use figure::{Figure, Frame, second_link};
use machine::Time;
use scene::{Scene, Target};

const SCENE: &str = "cap?stored=on&clients=2&pace=manual&part=none&jitter=0&sync=0";
const READ: &str = "nodes=2&r=1&w=1&ev=pB@0.9,ic2-0@1.1";
const WRITE_AND_READ: &str = "nodes=2&r=1&w=1&ev=pB@0.9,ic1-1@1,ic2-0@1.1";

fn scene(keys: &str) -> Figure {
    let figure = run(&second_link(SCENE, &format!("&{keys}")));
    assert_eq!(figure.warnings(), [], "{keys}");
    figure
}

fn adjust(figure: &mut Figure, id: &str, value: &str) {
    assert_eq!(figure.adjust(id, value).warning, None, "{id}={value}");
    while figure.work(10_000) {}
}

fn sketch(figure: &Figure) -> &Sketch {
    &figure.sheet().expect("a sketch").runs[0].1
}

/// Writes a hollow value as `1`, a pale one as `(1)` and a solid one as `[1]`.
fn notation(Value { text, fill, .. }: &Value) -> String {
    match fill {
        Fill::Hollow => text.clone(),
        Fill::Pale => format!("({text})"),
        Fill::Solid => format!("[{text}]"),
    }
}

/// Lists the values and remarks of the nodes, and then of the clients.
fn picture(sketch: &Sketch, at: Time) -> String {
    let looks = sketch.actors.iter().map(|actor| {
        let look = actor.look(at).expect("a look");
        let value =
            if look.status == Status::Crashed { "down".into() } else { notation(&look.value) };
        format!("{value} {}", look.remark.as_ref().map_or("", |it| &it.0)).trim().to_owned()
    });
    looks.collect::<Vec<_>>().join("|")
}

fn outcome(figure: &Figure) -> String {
    picture(sketch(figure), figure.sheet().expect("a sketch").outcome_time())
}

/// Lists the scene's messages, with `!` after each that does not arrive.
fn messages(figure: &Figure) -> String {
    let sketch = sketch(figure);
    let shown = sketch.messages.iter().filter(|it| it.sent >= sketch.start);
    let texts = shown.map(|it| {
        let word = it.contents.split(',').next().filter(|_| it.value.text.is_empty());
        let text = word.map_or_else(|| notation(&it.value), str::to_owned);
        text + if it.ending == Ending::Delivered { "" } else { "!" }
    });
    texts.collect::<Vec<_>>().join(" ")
}

fn observe(first: &str, second: &str, node: &str) -> Result<Observation, Incomparable> {
    scene(first).observe(&scene(second), node, None)
}

#[test]
fn one_server_replaces_the_stored_value() {
    let figure = scene("nodes=1&ev=ic1-1@1,ic2-0@1.1");
    assert_eq!(picture(sketch(&figure), sketch(&figure).start), "1||");
    assert_eq!(outcome(&figure), "[2]|wrote 2|got 2");
    assert_eq!(messages(&figure), "[2] ok read [2]");
    // An immediate answer shows neither a pale value nor a waiting client.
    assert_eq!(picture(sketch(&figure), Time::ms(1_003)), "[2]||");
}

#[test]
fn latency_makes_the_read_stale() {
    let keys = "nodes=2&r=1&w=1&sloppy=off&ev=ic1-1@1,ic2-0@1.1";
    let (fresh, stale) = ("[2]|[2]|wrote 2|got 2", "[2]|1|wrote 2|got 1: stale");
    let mut slow = scene(&format!("{keys}&lat=200ms"));
    assert_eq!(outcome(&slow), stale);
    adjust(&mut slow, "lat", "20ms");
    assert_eq!(outcome(&slow), fresh);
    let mut figure = scene(keys);
    assert_eq!(outcome(&figure), fresh);
    for (latency, expected) in [("200ms", stale), ("500ms", stale), ("1ms", fresh), ("90ms", fresh)]
    {
        adjust(&mut figure, "lat", latency);
        assert_eq!(outcome(&figure), expected, "{latency}");
        assert_eq!(picture(sketch(&figure), sketch(&figure).start), "1|1||", "{latency}");
        assert_eq!(messages(&figure).split(' ').count(), 5, "{latency}");
    }
}

#[test]
fn the_write_quorum_switches_between_waiting_and_a_stale_read() {
    let mut figure = scene("nodes=2&r=1&sloppy=off&timeout=9s&ev=pB@0.9,ic1-1@1,ic2-0@1.1");
    let waiting = "(2) not confirmed|1|still waiting…|got 1";
    assert_eq!(outcome(&figure), waiting);
    assert_eq!(messages(&figure), "[2] [2]! read 1");
    adjust(&mut figure, "w", "1");
    assert_eq!(outcome(&figure), "[2]|1|wrote 2|got 1: stale");
    let mut figure = run(&figure.link(false).to_string());
    adjust(&mut figure, "w", "2");
    assert_eq!(outcome(&figure), waiting);
}

#[test]
fn faults_decide_which_clients_get_answers() {
    for (keys, expected) in [
        ("nodes=1&ev=ic1-1@1,xA@1.1", "down|wrote 2|still waiting…"),
        ("n=3&repair=off&ev=kAC@0.9,ic1-1@1", "[2]|[2]|1|wrote 2|got 2"),
        ("n=3&ev=pC@0.9,ic1-1@1", "[2]|[2]|1|wrote 2|still waiting…"),
        (
            "copies=5&r=3&w=3&ev=pAB.C@0.9,ic1-1@1",
            "(2) not confirmed|(2)|1|1|1|still waiting…|still waiting…",
        ),
    ] {
        let figure = scene(&format!("homes=ends&sloppy=off&timeout=9s&{keys},ic2-0@1.2"));
        assert_eq!(outcome(&figure), expected, "{keys}");
    }
}

#[test]
fn waiting_for_a_replica_costs_a_round_trip() {
    let at = |w, ms| {
        let figure = scene(&format!("nodes=2&r=1&w={w}&lat=100ms&timeout=9s&ev=ic1-1@1"));
        picture(sketch(&figure), Time::ms(ms))
    };
    assert_eq!(at(1, 1_020), "[2]|1|wrote 2|");
    assert_eq!(at(2, 1_200), "(2) not confirmed|[2]|still waiting…|");
    assert_eq!(at(2, 1_220), "[2]|[2]|wrote 2 in 220\u{a0}ms|");
}

#[test]
fn raft_shows_its_election_and_its_write_but_no_heartbeats() {
    let figure = scene("mode=cp&n=3&clients=1&stored=off&ev=ic1-1@1");
    assert_eq!(messages(&figure), "vote? vote? yes yes [1] [1] [1] [1] ok ok ok ok commit commit");
    assert_eq!(picture(sketch(&figure), Time::ms(1_030)), "–|(1) leader|–|still waiting…");
    assert_eq!(outcome(&figure), "[1]|[1] leader|[1]|wrote 1");
}

#[test]
fn a_raft_read_shows_the_check_that_it_waits_for() {
    let read = |events| messages(&scene(&format!("mode=cp&n=3&seed=1&ev={events}")));
    assert_eq!(read("ic1-0@1"), "read leader? leader? ok ok 1");
    assert_eq!(read("xC@0.9,ic1-0@1"), "read leader? leader?! ok 1");
}

#[test]
fn background_repair_is_visible_only_when_it_brings_news() {
    for repair in ["sloppy=on", "sloppy=off&sync=200ms"] {
        let figure = scene(&format!("{repair}&{WRITE_AND_READ},h@2"));
        assert_eq!(messages(&figure), "[2] [2]! ok read 1 [2]", "{repair}");
        assert_eq!(outcome(&figure), "[2]|[2]|wrote 2|got 1: stale", "{repair}");
    }
}

#[test]
fn retries_to_a_crashed_replica_are_hidden() {
    assert_eq!(messages(&scene("nodes=2&w=1&ev=xB@0.9,ic1-1@1")), "[2] [2]! ok");
}

#[test]
fn the_mode_switches_between_a_refusal_and_a_stale_read() {
    let mut figure = scene("mode=cp&n=3&homes=ends&r=1&w=1&ev=pC@0.9,ic1-1@1,ic2-0@1.5");
    assert_eq!(outcome(&figure), "[2]|[2] leader|1 candidate|wrote 2|refused");
    adjust(&mut figure, "mode", "ap");
    assert_eq!(outcome(&figure), "[2]|[2]|1|wrote 2|got 1: stale");
}

#[test]
fn the_register_has_a_sketch_and_observers() {
    let link = "quorums?n=3&r=2&w=2&stored=on&clients=2&pace=manual&jitter=0&ev=pC@0.9";
    let [idle, busy] = [link, &format!("{link},ic1-1@1,ic2-0@1.2")].map(run);
    assert_eq!(picture(sketch(&busy), sketch(&busy).start), "1|1|1||");
    assert_eq!(outcome(&busy), "[2]|[2]|1|wrote 2|got 2");
    let differs = |other, node| idle.observe(other, node, None).expect(node).difference.is_some();
    assert!(!differs(&busy, "C") && differs(&busy, "B"));
    let byzantine = run(&format!("{link}&liars=1"));
    assert!(differs(&byzantine, "A"));
}

#[test]
fn a_replica_learns_of_a_write_beyond_the_partition_only_after_the_heal() {
    let mut figure = scene(READ);
    figure.pair_with(scene(WRITE_AND_READ), "B", "");
    for latency in ["500ms", "20ms"] {
        adjust(&mut figure, "lat", latency);
        let sheet = figure.sheet().expect("a pair");
        assert_eq!(outcome(&figure), "1|1||got 1");
        assert_eq!(picture(&sheet.runs[1].1, sheet.outcome_time()), "[2]|1|wrote 2|got 1: stale");
        assert_eq!(sheet.observations[0].difference, None);
        for record in &sheet.observations[0].records {
            let listed = record.inputs.iter().filter(|it| it.is_listed).map(|it| &it.text);
            assert_eq!(listed.collect::<Vec<_>>(), ["1, from A", "read request"]);
        }
    }
    figure.seek(figure.sheet().expect("a pair").outcome_time());
    figure.apply_action(&intervene("h")).expect("a heal");
    while figure.work(10_000) {}
    let observation = &figure.sheet().expect("a pair").observations[0];
    let index = observation.difference.as_ref().expect("a difference").index;
    assert_eq!(observation.records[1].inputs[index].text, "2, from A");
}

#[test]
fn only_the_protocol_settings_make_runs_incomparable() {
    let first = "nodes=2&ev=ic2-0@1";
    for other in ["ev=ic2-0@2", "lat=30ms&seed=1&jitter=10%&ev=ic2-0@1", "ev=ic2-0@1,xA@2"] {
        let observation = observe(first, &format!("nodes=2&{other}"), "B").expect(other);
        assert_eq!(observation.difference, None, "{other}");
    }
    for other in ["w=1", "mode=cp", "repair=off"] {
        let error = observe(first, &format!("{first}&{other}"), "B").err();
        assert_eq!(error, Some(Incomparable::DifferentPrograms), "{other}");
    }
    assert!(observe("mode=cp", "mode=cp&lat=5ms&seed=2&crash=9", "B").is_ok());
    assert_eq!(observe(first, first, "C").err(), Some(Incomparable::UnknownNode("C".into())));
}

#[test]
fn a_tuned_timeout_and_a_written_value_are_inputs() {
    let first_difference = |first: &str, second: &str, node| {
        let observation = observe(first, second, node).expect(node);
        observation.difference.map(|it| observation.records[0].inputs[it.index].kind)
    };
    assert_eq!(first_difference(READ, &format!("{READ}&lat=30ms"), "B"), Some(InputKind::Timeout));
    let (alone, second) = ("nodes=1&ev=ic2-1@2", "nodes=1&ev=ic1-1@1,ic2-1@2");
    assert_eq!(first_difference(alone, second, "c2"), Some(InputKind::Choice));
}

#[test]
fn the_checkers_know_the_stored_value() {
    for keys in ["nodes=1", "nodes=2", "n=5", "mode=cp&nodes=1", "mode=cp&nodes=2", "mode=cp"] {
        let figure = scene(&format!("{keys}&ev=ic2-0@1,ic2-1@2"));
        assert_eq!(violated(&figure), [""; 0], "{keys}");
        let values: Vec<_> = figure.history().iter().map(|event| event.value).collect();
        assert_eq!(values, [Some(1), Some(1), None, Some(1), Some(2), Some(2)], "{keys}");
    }
    assert_eq!(violated(&scene(WRITE_AND_READ)), ["linearizable"]);
}

#[test]
fn small_clusters_work_in_every_view() {
    for (nodes, mode) in [(1, "ap"), (1, "cp"), (2, "ap"), (2, "cp")] {
        let mut figure = run(&format!("cap?nodes={nodes}&mode={mode}"));
        assert_eq!(figure.warnings(), []);
        assert_eq!(sketch(&figure).node_count(), nodes);
        assert_eq!(sketch(&figure).cuts_at(Time::s(2)).len(), 2 * (nodes - 1));
        assert_eq!(violated(&figure).is_empty(), nodes == 1);
        assert_eq!(figure.menu(&Target::default()).len(), nodes - 1);
        figure.seek(Time::s(2));
        for id in ["cluster", "lanes", "logs", "sketch"] {
            let view = figure.entry().view_index(Some(id)).expect(id);
            for width in [320.0, 900.0] {
                let mut scene = Scene::default();
                figure.draw(Frame { width, height: 460.0, view, zoom: 1.0 }, &mut scene);
                assert!(!scene.hits.is_empty(), "{id} with {nodes} in {mode}");
            }
        }
    }
}

#[test]
fn the_two_size_parameters_agree() {
    assert_eq!(run("cap?n=2").fingerprint(), run("cap?n=3").fingerprint());
    for link in ["cap?nodes=2&part=bridge", "cap?nodes=1&part=leader", "cap?nodes=2&w=3"] {
        assert_eq!(open(link).warnings().len(), 1, "{link}");
    }
    let mut figure = scene("nodes=1&ev=ic1-1@1");
    adjust(&mut figure, "nodes", "2");
    assert_eq!(outcome(&figure), "[2]|[2]|wrote 2|");
    adjust(&mut figure, "n", "3");
    assert_eq!(outcome(&figure), "[2]|[2]|[2]|wrote 2|");
    adjust(&mut figure, "nodes", "1");
    assert_eq!(outcome(&figure), "[2]|wrote 2|");
}
