//! The main picture of `bivalence`: its processes, their messages and the path of states.

use crate::first_screen::{SIZES, draw, main_texts};
use crate::helpers::{intervene, open};
use figure::{Figure, Frame};
use machine::Time;
use scene::{Glide, Playback, Point, Scene};
use scene_checks::Validate;

fn at(keys: &str, ms: u64) -> Figure {
    let mut figure = open(&format!("bivalence?{keys}"));
    while figure.work(10_000) {}
    figure.seek(Time::ms(ms));
    figure
}

fn place(scene: &Scene, target: &str) -> Option<Point> {
    scene.hits.iter().rfind(|hit| hit.target.as_str() == target).map(|hit| hit.rect.center())
}

#[test]
fn a_tally_fills_on_arrival_and_the_overtaken_vote_follows_within_the_step() {
    let shows = |ms, text: &str| main_texts(&mut at("", ms)).iter().any(|it| it == text);
    assert_eq!([1_500, 1_600, 2_000].map(|ms| shows(ms, "majority")), [false, true, true]);
    assert_eq!([1_500, 1_600, 2_000].map(|ms| shows(ms, "too late")), [false, true, false]);
    // Message 5 is the vote from p3 to p2.
    let distance = |ms| {
        let scene = draw(&mut at("", ms), 0, SIZES[0]);
        Some(place(&scene, "m:5")?.distance(place(&scene, "p:1")?) as u32)
    };
    assert_eq!((distance(1_000), distance(2_000)), (distance(1_500), None));
    assert!(distance(1_500) > Some(100) && distance(1_999).is_some_and(|it| it < 45));
    assert!(at("", 2_000).text_alternative().rows.concat().concat().contains("votes: 1, 1"));
}

#[test]
fn exactly_the_messages_that_force_a_value_have_a_ring_and_each_takes_a_click() {
    for step in 0..12 {
        let mut figure = at("", step * 1_000);
        let scene = draw(&mut figure, 0, SIZES[2]);
        for hit in scene.hits.iter().filter(|hit| hit.symbol == "pending") {
            let centre = hit.rect.center();
            assert_eq!(scene.hit_test(centre, 0.0).map(|it| &it.target), Some(&hit.target));
            let has_ring =
                scene.hits.iter().any(|it| it.symbol == "forcing" && it.rect.contains(centre));
            let mut other = at("", step * 1_000);
            other.apply_action(&intervene(&hit.target.as_str()[2..])).expect("a delivery");
            assert_eq!(
                has_ring,
                other.report().headline.title != "Still bivalent",
                "{}",
                hit.label
            );
        }
    }
}

#[test]
fn the_path_closes_into_a_loop_where_the_state_repeats() {
    let state =
        |step: u64| place(&draw(&mut at("", step * 1_000), 0, SIZES[0]), &format!("at:{step}"));
    assert_eq!([12, 18, 23].map(state), [6, 6, 11].map(state));
    assert_ne!(state(6), state(0));
    for (keys, ms, is_endless) in
        [("", 11_000, false), ("", 12_000, true), ("clocks=on&gst=30", 24_000, false)]
    {
        let texts = main_texts(&mut at(keys, ms)).concat();
        assert_eq!(texts.contains("endless loop"), is_endless, "{keys} at {ms}");
    }
}

#[test]
fn the_last_lap_keeps_the_targets_of_its_states_and_deliveries() {
    let scene = draw(&mut at("len=36", 34_000), 0, SIZES[0]);
    for target in (30..=34).flat_map(|step| [format!("at:{step}"), format!("turn:{step}")]) {
        assert!(place(&scene, &target).is_some(), "{target}");
    }
}

#[test]
fn a_glide_performs_a_single_step_but_does_not_repeat_one_that_was_played() {
    let mut figure = at("", 0);
    let mut picture = |ms, steps: f32| {
        let play = Playback { glide: Glide { steps, change: 0.0 }, ..Playback::PAUSED };
        let mut scene = Scene::default();
        figure.seek(Time::ms(ms));
        figure.draw_with(
            Frame { width: 902.0, height: 460.0, view: 0, zoom: 1.0 },
            play,
            &mut scene,
        );
        assert_eq!(scene.validate(), Ok(()));
        scene.items
    };
    let [before, after] = [10_000, 11_000].map(|ms| picture(ms, 0.0));
    assert!(picture(11_000, 1.0) == before && picture(10_000, -1.0) == after);
    assert_eq!(picture(11_000, 0.25), picture(10_500, 0.0));
    assert_eq!(picture(11_000, 1.0), after);
}

#[test]
fn a_process_that_hears_of_no_majority_names_the_rule_that_it_follows() {
    for (keys, result) in [("", "default: 0"), ("coin=own&player=chance", "keeps ")] {
        let mut figure = at(keys, 0);
        let mut texts = Vec::new();
        for step in 0..12 {
            figure.seek(Time::ms(step * 1_000 + 600));
            texts.extend(main_texts(&mut figure));
        }
        assert!(texts.iter().any(|it| it.starts_with(result)), "{keys}: {texts:?}");
        assert_eq!(texts.join(" ").contains("it votes 0"), keys.is_empty());
    }
}

#[test]
fn the_reason_rules_out_only_a_wait_for_both_other_processes() {
    let reason = at("", 22_000).reason().expect("a reason").text;
    assert!(reason.contains("No process can wait for both others"), "{reason}");
}
