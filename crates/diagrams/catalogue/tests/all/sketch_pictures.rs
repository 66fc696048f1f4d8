//! The drawing and the pace of sketches, and the pair of runs in one figure.

use crate::first_screen::draw;
use crate::helpers::{assert_none, finish, intervene, open, run};
use figure::{Figure, second_link};
use machine::Time;
use scene::{Item, Scene, Unfitted};
use scene_checks::Legibility;

const STORE: &str = "cap?nodes=2&stored=on&clients=2&pace=manual&part=none&jitter=0&r=1&sync=0&w=1";

/// Returns the pair of the CAP proof: only the second run has a write.
fn cap_pair(observers: &str) -> Figure {
    let link = format!("{STORE}&ev=pB@0.9,ic2-0@1.1");
    let mut figure = open(&link);
    let second = open(&second_link(&link, "&ev=pB@0.9,ic1-1@1,ic2-0@1.1"));
    figure.pair_with(second, observers, "Nobody writes|The writer writes 2");
    finish(&mut figure);
    figure
}

fn small_sketches() -> Vec<Figure> {
    let links = [
        &*format!("{STORE}&lat=200ms&ev=ic1-1@1,ic2-0@1.1"),
        "quorums?n=3&r=2&w=2&stored=on&clients=2&pace=manual&jitter=0&ev=ic1-1@1,ic2-0@1.2",
        "partitions?nodes=2&by=2&det=fixed&hb=300ms&to=750ms&len=4s&ev=xA@0.6",
        "flp-triangle?same=on",
        "bivalence?inputs=110&order=C:silent,rest",
        "layers?show=commit&down=1&when=2",
    ];
    links.map(run).into()
}

fn picture(figure: &mut Figure, width: f32) -> Scene {
    let view = figure.entry().sketch_view().unwrap();
    let height = figure.needed_height(view, width).unwrap();
    draw(figure, view, (width, height))
}

/// Returns pictures from the whole of a loop.
fn frames(figure: &mut Figure, width: f32) -> Vec<Scene> {
    let cycle = figure.cycle(figure.entry().sketch_view().expect("a sketch"));
    let frame = |index| {
        figure.seek(cycle.time_after(cycle.duration_ms() * index / 24));
        picture(figure, width)
    };
    (0..=24).map(frame).collect()
}

fn texts(scene: &Scene) -> Vec<&str> {
    scene
        .items
        .iter()
        .filter_map(|item| match item {
            Item::Text { text, .. } => Some(&**text),
            _ => None,
        })
        .collect()
}

fn shows(scene: &Scene, target: &str) -> bool {
    scene.hits.iter().any(|hit| hit.target.as_str() == target)
}

#[test]
fn sketches_of_up_to_seven_nodes_are_legible_at_every_width() {
    let links = (3..=7).flat_map(|n| {
        [
            format!("cap?n={n}&len=3s"),
            format!("cap?mode=cp&n={n}&len=3s"),
            format!("partitions?n={n}&len=10s"),
            format!("flp-triangle?n={n}"),
            format!("layers?show=vote&voters={n}&byz=b"),
        ]
    });
    let mut problems = Vec::new();
    for mut figure in links.map(|link| run(&link)).chain(small_sketches()).chain([cap_pair("B")]) {
        assert!(figure.sheet().is_ok(), "{}", figure.link(false));
        for scene in [320.0, 450.0, 570.0, 700.0].map(|width| frames(&mut figure, width)).concat() {
            let cut = scene.unfitted.iter().filter(|it| matches!(it, Unfitted::Truncated(_)));
            let found = cut
                .map(|it| format!("{it:?}"))
                .chain(scene.illegible_texts(13.0))
                .chain(scene.covered_texts());
            problems.extend(
                found.map(|it| format!("{} at {} px: {it}", figure.link(false), scene.width)),
            );
        }
    }
    problems.sort();
    problems.dedup();
    assert_none(&problems);
}

/// Returns the faults of a run's pictures at each event, and halfway between two events.
fn faults_at_any_time(link: &str) -> Vec<String> {
    let mut figure = run(link);
    let sheet = figure.sheet().expect(link);
    // Only a run without clients may go on forever.
    let end = if sheet.runs[0].1.requests.is_empty() { sheet.outcome_time() } else { sheet.end() };
    let (pace, messages) = (sheet.pace(end), sheet.runs[0].1.messages.clone());
    let mut faults = Vec::new();
    for at in pace.array_windows().flat_map(|[(a, _), (b, _)]| [(*a + *b) / 2, *b]) {
        figure.seek(at);
        let now = figure.now();
        for scene in [320.0, 360.0, 700.0].map(|width| picture(&mut figure, width)) {
            let held =
                messages.iter().filter(|it| it.held.is_some() && it.sent < now && now < it.ended);
            let missing = held.filter(|it| !shows(&scene, it.target.as_str()));
            let found = missing
                .map(|it| format!("{:?} is missing", it.contents))
                .chain(scene.unfitted.iter().map(|it| format!("{it:?}")))
                .chain(scene.illegible_texts(13.0))
                .chain(scene.covered_texts());
            faults
                .extend(found.map(|it| format!("{link} at {now} s and {} px: {it}", scene.width)));
        }
    }
    faults
}

#[test]
fn no_label_overlaps_and_no_delayed_message_vanishes() {
    let links = [
        "bivalence?player=hand&order=BA,CB,AC,BA,AB,BC",
        "bivalence?player=hand&order=CA,AB,BC,CA,start,BC:k,AC:m:late,AB,CB,BC,CB,BC",
        "bivalence?order=CA,CB,rest",
        "bivalence?len=12",
        "flp-triangle?paxos=duel",
        "flp-triangle?paxos=adopt",
        "flp-triangle?same=on&give=det",
        "layers?show=flood&rounds=2&early=off",
        "layers?show=pbft",
        "layers?show=vote&byz=b&slow=9",
        &format!("{STORE}&ev=qAB@0.9,ic1-1@1,ic1B-0@1.2,uAB@1.4,ic1B-0@1.6"),
    ];
    assert_none(&links.map(faults_at_any_time).concat());
}

#[test]
fn the_sketches_of_the_example_scenarios_are_legible_at_any_time() {
    let links = content::scenarios::all()
        .map(|it| scenario::compile(it.text, catalogue::ENTRIES).expect(it.id).link);
    assert_none(&links.flat_map(|link| faults_at_any_time(&link)).collect::<Vec<_>>());
}

#[test]
fn a_broadcast_is_labelled_once() {
    let mut figure = run("flp-triangle?give=async&who=none&gst=0&spread=0%");
    let first = figure.sheet().unwrap().runs[0].1.messages[0].clone();
    figure.seek((first.sent + first.ended) / 2);
    for scene in [320.0, 700.0].map(|width| picture(&mut figure, width)) {
        assert_eq!(texts(&scene).join(" ").matches("prepare, ballot 1").count(), 1);
        assert_eq!(scene.hits.iter().filter(|it| it.target.as_str() == "value:prepare").count(), 2);
    }
}

#[test]
fn a_client_keeps_a_link_to_the_server_of_its_last_request() {
    let [own, other] = ["A", "B"].map(|server| {
        let scene = picture(&mut run(&format!("{STORE}&len=2s&ev=ic1{server}-0@1")), 700.0);
        // The link bends around A, so it is a path.
        scene.items.iter().filter(|item| matches!(item, Item::Path { .. })).count()
    });
    assert!(other > own);
}

#[test]
fn a_small_sketch_has_few_words_and_a_short_loop() {
    for mut figure in small_sketches() {
        let link = figure.link(false);
        for scene in frames(&mut figure, 700.0) {
            let text = texts(&scene).join(" ");
            let words =
                text.split(' ').filter(|word| word.matches(char::is_alphabetic).count() > 1);
            assert!(words.count() <= 15, "{link}: {text}");
            assert_eq!(scene.unfitted, [], "{link}");
        }
        let cycle = figure.cycle(figure.entry().sketch_view().expect("a sketch"));
        assert!((3_000..=8_100).contains(&cycle.duration_ms()), "{link}: {cycle:?}");
        assert!(cycle.pace.is_sorted_by(|a, b| a.0 < b.0 && a.1 < b.1), "{link}");
    }
}

#[test]
fn idle_time_does_not_lengthen_a_loop() {
    let [soon, late] = ["1.5", "5"].map(|read| {
        let figure = run(&format!("{STORE}&len=9s&ev=ic1-1@1,ic2-0@{read}"));
        figure.cycle(figure.entry().sketch_view().expect("a sketch")).duration_ms()
    });
    assert_eq!(soon, late);
}

#[test]
fn a_heal_applies_to_both_runs_and_turns_the_sign() {
    let mut figure = cap_pair("B");
    assert!(frames(&mut figure, 700.0).iter().all(|scene| shows(scene, "equal")));
    figure.apply_action(&intervene("h")).unwrap();
    finish(&mut figure);
    assert!(figure.partner().unwrap().link(false).ev.contains("h@"));
    let at = figure.sheet().unwrap().observations[0].difference.as_ref().unwrap().at;
    figure.seek(at - Time::us(1));
    assert!(shows(&picture(&mut figure, 700.0), "equal"));
    for (time, width) in [(at, 700.0), (figure.end(), 320.0)] {
        figure.seek(time);
        let scene = picture(&mut figure, width);
        assert!(shows(&scene, "unequal") && texts(&scene).contains(&"2, from A"));
    }
    figure.remove_intervention(figure.interventions().len() - 1);
    assert!(!figure.partner().unwrap().link(false).ev.contains("h@"));
}

#[test]
fn a_control_applies_to_both_runs() {
    let mut figure = cap_pair("B");
    figure.adjust("lat", "60ms");
    finish(&mut figure);
    assert_eq!(figure.partner().unwrap().param_value("lat").unwrap(), "60ms");
    assert!(shows(&picture(&mut figure, 700.0), "equal"));
}

fn pair(link: &str, against: &str) -> Figure {
    let mut figure = open(link);
    figure.pair_with(open(&second_link(link, against)), "B", "");
    finish(&mut figure);
    figure
}

#[test]
fn a_control_leaves_the_difference_between_the_runs() {
    let mut figure = pair(&format!("{STORE}&lat=20ms&ev=ic1-1@1"), "&lat=200ms");
    for value in ["21ms", "200ms", "20ms"] {
        figure.adjust("lat", value);
        let values = [&figure, figure.partner().unwrap()].map(|it| it.param_value("lat").unwrap());
        assert_eq!(values, [value, "200ms"]);
    }
    // With three replicas, neither the crash of E nor R = 5 is possible.
    let mut figure = pair("quorums?n=5&pace=manual&len=2s&ev=xD@1", "&r=5&ev=xE@1");
    let links = |figure: &Figure| [figure, figure.partner().unwrap()].map(|it| it.link(false));
    let before = links(&figure);
    assert!(figure.set_param("n", "3").is_err());
    figure.set_param("n", "5").unwrap();
    assert_eq!(links(&figure), before);
}

#[test]
fn there_is_no_sign_while_an_input_has_arrived_in_only_one_run() {
    let mut figure = pair(&format!("{STORE}&ev=ic2-0@1.1"), "&ev=ic2-0@3");
    for (ms, is_equal) in [(1_000, true), (2_000, false), (3_500, true)] {
        figure.seek(Time::ms(ms));
        let scene = picture(&mut figure, 700.0);
        assert_eq!([shows(&scene, "equal"), shows(&scene, "unequal")], [is_equal, false], "{ms}");
        let description = figure.sheet().unwrap().description(figure.now());
        assert_eq!(description.contains("cannot tell"), is_equal, "{description}");
    }
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn a_long_pair_is_compared_up_to_its_difference_and_described_as_it_is_drawn() {
    let mut figure = pair("partitions?nodes=2&hb=10ms&len=65s", "&ev=xA@50");
    figure.seek(Time::s(60));
    assert!(shows(&picture(&mut figure, 700.0), "equal"));
    let sheet = figure.sheet().unwrap();
    assert!(sheet.observations[0].difference_by(Time::s(51)).is_some());
    let description = sheet.description(figure.now());
    assert!(description.starts_with("The sketch ends") && description.contains("cannot tell"));
}

#[test]
fn an_aborted_transaction_does_not_look_as_if_all_had_voted_no() {
    let scene = picture(&mut run("layers?show=commit&veto=1"), 700.0);
    let count = |word| texts(&scene).into_iter().filter(|text| *text == word).count();
    assert_eq!(["abort", "no", "coordinator"].map(count), [4, 0, 1]);
}

#[test]
fn a_second_link_needs_no_ampersand_before_its_keys() {
    assert_eq!(second_link("cap?n=4&w=1", "w=2"), second_link("cap?n=4&w=1", "&w=2"));
    assert_eq!(second_link("cap?n=4", "cap?w=2"), "cap?w=2");
}

#[test]
fn a_run_without_a_sketch_shows_the_reason() {
    let cases = [
        (cap_pair("Q"), "not a node"),
        (run("cap?n=9&len=1s"), "at most 7 nodes"),
        (run("layers"), "needs a run"),
    ];
    for (mut figure, reason) in cases {
        assert!(texts(&picture(&mut figure, 700.0)).join(" ").contains(reason), "{reason}");
    }
}
