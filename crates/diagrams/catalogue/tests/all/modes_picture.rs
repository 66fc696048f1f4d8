//! The panes of `modes`: the stage of its start, the timeline, and the state machine.

use crate::agreeing_texts::{after_change, picture};
use crate::first_screen::{PAGE_SIZES, draw, networks};
use crate::helpers::{amount, opening, run, violated};
use crate::lessons;
use machine::Time;
use scene::{Item, Point, Rect, Scene};
use scene_checks::Legibility;

/// Draws the start with further keys at a time in milliseconds.
fn start(keys: &str, ms: u64, size: (f32, f32)) -> Scene {
    let mut figure = run(&format!("{}&{keys}", lessons::of("modes").first_example().link));
    figure.seek(Time::ms(ms));
    draw(&mut figure, 0, size)
}

fn texts(scene: &Scene) -> impl Iterator<Item = (String, Point)> {
    scene.items.iter().filter_map(|item| match item {
        Item::Text { text, at, .. } => Some((text.replace('\u{a0}', " "), *at)),
        _ => None,
    })
}

fn words(scene: &Scene) -> String {
    texts(scene).map(|(text, _)| text).collect::<Vec<_>>().join(" ")
}

fn area(scene: &Scene, target: &str) -> Rect {
    scene.hits.iter().find(|hit| hit.target.as_str() == target).expect(target).rect
}

#[test]
fn the_start_shows_a_leader_a_writer_and_a_read_that_waits_and_one_that_is_refused() {
    for size in PAGE_SIZES {
        for (ms, expected) in [
            (1_200, ["A, leader", "wrote 2", "reading…"]),
            (1_700, ["A, leader", "B: Degraded", "refused"]),
        ] {
            let shown = words(&start("", ms, size));
            assert!(expected.iter().all(|it| shown.contains(it)), "{ms} ms at {size:?}: {shown}");
        }
    }
}

#[test]
fn with_ap_the_cut_off_replica_keeps_its_value_and_answers_with_it() {
    let mut figure = after_change("modes", "mode", "ap");
    figure.seek(Time::ms(1_700));
    let scene = draw(&mut figure, 0, PAGE_SIZES[0]);
    let networks = networks(&mut figure, 0, PAGE_SIZES[0]);
    let values: Vec<_> = networks[0]
        .nodes
        .iter()
        .map(|it| it.value.trim_matches(|it: char| !it.is_ascii()))
        .collect();
    assert_eq!(values, ["2", "1", "2"]);
    assert!(words(&scene).contains("got 1: stale"), "{}", words(&scene));
    assert!(amount(&figure, "refused") <= 0.0 && !violated(&figure).contains(&"contract"));
}

#[test]
fn the_summary_has_the_evidence_for_each_change_of_mode() {
    let evidence = [
        "no majority for 300 ms",
        "hears a majority",
        "loses the majority",
        "caught up",
        "no side has a majority",
        "a majority recovers",
    ];
    for size in [(700.0, 400.0), (360.0, 300.0)] {
        let scene = start("panes=summary", 1_700, size);
        let shown = words(&scene);
        assert!(evidence.iter().all(|it| shown.contains(it)), "{size:?}: {shown}");
        assert!(scene.unfitted.is_empty() && scene.illegible_texts(13.0).is_empty(), "{size:?}");
    }
}

#[test]
fn the_summary_marks_the_state_of_the_run_and_follows_the_settings() {
    for (keys, ms, state) in [
        ("", 900, "state:target"),
        ("", 1_700, "state:minority"),
        ("mode=ap", 1_700, "state:minority"),
        ("wait=2s", 1_700, "state:target"),
        ("", 1_950, "state:recovery"),
        ("part=middle", 1_700, "state:floor"),
    ] {
        let scene = start(&format!("panes=summary&{keys}"), ms, (700.0, 400.0));
        // A tag names the replicas in a state, and may hang at a corner of its box.
        let names_b = |text: &str| text.split(", ").any(|name| name == "B");
        let mut tags = texts(&scene).filter(|(text, _)| names_b(text));
        assert!(tags.any(|(_, at)| area(&scene, state).distance(at) < 8.0), "{keys} at {ms} ms");
    }
}

#[test]
fn degraded_mode_forks_between_normal_mode_and_recovery_below_the_floor() {
    let scene = start("panes=summary", 1_700, PAGE_SIZES[1]);
    let [floor, normal, used, unused, recovery] =
        ["floor", "target", "minority", "alternative", "recovery"]
            .map(|id| area(&scene, &format!("state:{id}")));
    assert!([floor, normal, used, recovery].is_sorted_by(|a, b| a.bottom() < b.y));
    assert!(used.right() < unused.x && (used.y - unused.y).abs() < 0.01);
}

#[test]
fn the_delay_is_the_largest_label_and_lies_below_its_bar() {
    for size in PAGE_SIZES {
        let scene = start("", 1_700, size);
        let labels = scene.items.iter().filter_map(|item| match item {
            Item::Text { text, at, font, .. } if text.len() > 1 => Some((font.size, text, *at)),
            _ => None,
        });
        let labels = labels.filter(|(_, text, _)| text.contains(char::is_alphabetic));
        let (_, text, at) = labels.max_by(|a, b| a.0.total_cmp(&b.0)).expect("a label");
        assert_eq!(text.replace('\u{a0}', " "), "unaware for 300 ms", "{size:?}");
        let bar = area(&scene, "span:B:990600");
        assert!((at.x - bar.center().x).abs() < 1.0 && at.y > bar.bottom(), "{size:?}");
        assert!(bar.w > size.0 / 6.0 && !words(&scene).contains("Floor"), "{size:?}");
    }
}

#[test]
fn a_label_of_a_wrong_mode_never_lies_in_another_bar() {
    let step = lessons::of("modes").first_example().steps().pop().expect("a step");
    let mut figure = run(&step.link);
    for ms in (1_000..3_150).step_by(50) {
        figure.seek(Time::ms(ms));
        for size in PAGE_SIZES {
            let scene = draw(&mut figure, 0, size);
            let right = scene.hits.iter().filter(|it| it.target.as_str().starts_with("promise:"));
            for (text, at) in texts(&scene) {
                let is_label = text.starts_with("unaware") || text == "false alarm";
                let is_misplaced = is_label && right.clone().any(|it| it.rect.contains(at));
                assert!(!is_misplaced, "{text} at {ms} ms and {size:?}");
            }
        }
    }
}

#[test]
fn an_author_can_rename_each_state_with_forty_characters() {
    let long = "Safety only when no majority is in reach";
    for id in ["normal", "degraded-cp", "degraded-ap", "recovery", "floor"] {
        let keys = format!("panes=summary&names={id}:{long}");
        let scene = start(&keys, 1_700, (700.0, 400.0));
        assert!(words(&scene).contains(long), "{id}: {}", words(&scene));
    }
}

#[test]
fn the_timeline_labels_the_delay_and_the_false_alarm_of_the_last_step() {
    assert!(picture(&mut opening("modes"), "states").contains("unaware for 300 ms"));
    let step = lessons::of("modes").first_example().steps().pop().expect("a step");
    for (timeout, has_alarm) in [("300ms", true), ("700ms", false)] {
        let mut figure = run(&format!("{}&wait={timeout}", step.link));
        figure.seek(step.at);
        for size in PAGE_SIZES {
            let shown = words(&draw(&mut figure, 0, size));
            assert_eq!(shown.contains("false alarm"), has_alarm, "{timeout} at {size:?}: {shown}");
        }
    }
}

#[test]
fn no_cross_covers_a_label_while_replicas_crash() {
    let mut figure = after_change("modes", "crash", "45");
    for ms in (900..2_500).step_by(50) {
        figure.seek(Time::ms(ms));
        for size in PAGE_SIZES {
            assert_eq!(draw(&mut figure, 0, size).covered_texts(), [""; 0], "{ms} ms at {size:?}");
        }
    }
}

#[test]
fn the_start_stays_legible_and_about_b_at_both_ends_of_its_sliders() {
    for (id, value) in [
        ("lat", "1ms"),
        ("lat", "500ms"),
        ("loss", "50%"),
        ("crash", "60"),
        ("mode", "ap"),
        ("wait", "20ms"),
    ] {
        let mut figure = after_change("modes", id, value);
        let result = figure.report().headline.sentence;
        for size in PAGE_SIZES {
            let scene = draw(&mut figure, 0, size);
            assert_eq!(scene.illegible_texts(13.0), [""; 0], "{id}={value} at {size:?}");
            let is_followed = scene.hits.iter().any(|hit| hit.label.starts_with("B was in"));
            assert!(is_followed, "{id}={value}: {result}");
        }
    }
}

#[test]
fn a_crash_in_the_majority_leads_to_the_floor() {
    let lesson = lessons::of("modes");
    let mut figure = run(&lesson.first_example().link.replace("ev=", "ev=xC@1.15,"));
    figure.seek(lesson.first_example().at);
    assert_eq!(figure.report().headline.title, "No side has a majority");
}

#[test]
fn the_guide_shows_a_successful_read_after_the_recovery() {
    let step = lessons::of("modes").first_example().steps().remove(3);
    let mut figure = run(&step.link);
    figure.seek(step.at);
    let shown = words(&draw(&mut figure, 0, PAGE_SIZES[0]));
    assert!(shown.contains("got 2") && shown.contains("Recovery"), "{shown}");
}
