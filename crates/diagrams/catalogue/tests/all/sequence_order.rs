//! A sequence shows everything that a node does, and names each of its messages without ambiguity.

use crate::first_screen::draw;
use crate::helpers::run;
use scene::{Item, Point, Scene, Shape};
use scene_checks::Legibility;

const COMMIT: &str = "layers?show=commit&participants=2; A starts the transaction";
const PAXOS: &str = "flp-triangle?protocol=paxos&n=3; A proposes X";
const RAFT: &str = "cap?mode=cp&n=3&detail=brief; A times out";

/// Returns the complete picture of a scenario, by default at the height that it needs.
fn picture(text: &str, width: f32, height: Option<f32>) -> Scene {
    let compiled = scenario::compile(&text.replace("; ", "\n"), catalogue::ENTRIES);
    let mut figure = run(&compiled.expect(text).link);
    let view = figure.entry().sequence_view().expect("a sequence");
    let end = figure.sheet().expect("a sketch").sequence_end();
    figure.seek(end);
    let height = height.or_else(|| figure.needed_height(view, width)).unwrap();
    draw(&mut figure, view, (width, height))
}

fn places(scene: &Scene, wanted: &str) -> Vec<Point> {
    let places = scene.items.iter().filter_map(|item| match item {
        Item::Text { text, at, .. } if &**text == wanted => Some(*at),
        _ => None,
    });
    places.collect()
}

/// Returns the place of a crash's cross, which is drawn after those of lost messages.
fn cross(scene: &Scene) -> Point {
    let cross = scene.items.iter().rev().find_map(|item| match item {
        Item::Mark { at, shape: Shape::Cross, .. } => Some(*at),
        _ => None,
    });
    cross.expect("a crash")
}

#[test]
fn a_fault_hides_nothing_that_a_node_has_just_done() {
    let steps = [
        (COMMIT, "until A receives a vote from C", "A", "commit"),
        (COMMIT, "until B receives a prepare from A", "B", "in doubt"),
        (PAXOS, "until A decides", "A", "X"),
        (RAFT, "until A leads", "A", "leader"),
        ("quorums?n=3&w=3; Alice writes 7 at A", "until B receives an update from A", "B", "7"),
    ];
    for (start, step, node, text) in steps {
        for width in [360.0, 700.0] {
            let count = |ending: &str| {
                let scene = picture(&format!("{start}; {step}; {ending}"), width, None);
                assert_eq!(scene.covered_texts(), [""; 0], "{step}; {ending}");
                places(&scene, text).len()
            };
            for fault in [format!("{node} crashes"), format!("{node} pauses")] {
                assert_eq!(count(&fault), count(&format!("wait 1ms; {fault}")), "{step}; {fault}");
                assert!(count(&fault) > 0, "{step}; {fault}");
            }
        }
    }
}

#[test]
fn no_arrow_touches_the_cross_of_a_later_crash() {
    let text = format!("{COMMIT}; until A receives a vote from C; A crashes");
    let scene = picture(&text, 700.0, None);
    let arrows = Vec::from_iter(scene.hits.iter().filter_map(|hit| hit.line));
    assert!(arrows.len() >= 6);
    for end in arrows.into_iter().flat_map(<[Point; 2]>::from) {
        assert!(end.distance(cross(&scene)) > 20.0, "{end:?}");
    }
}

#[test]
fn a_consequence_of_a_crash_is_level_with_its_cross() {
    let until = "lose the next commit from A to B; until A decides";
    let text = format!("{COMMIT}; until B receives a prepare from A; {until}; A crashes");
    let scene = picture(&text, 700.0, None);
    let dots = scene.items.iter().filter_map(|item| match item {
        Item::Circle { center, .. } => Some(center.x),
        _ => None,
    });
    assert!(!places(&scene, "blocked").is_empty());
    assert_eq!(dots.reduce(f32::max), Some(cross(&scene).x));
}

#[test]
fn each_reply_has_a_label_if_the_replies_differ() {
    let start = "layers?show=commit&participants=4";
    let [mixed, equal] = ["C votes no; ", ""]
        .map(|vote| picture(&format!("{start}; {vote}A starts the transaction"), 700.0, None));
    assert_eq!(["yes", "no"].map(|it| places(&mixed, it).len()), [3, 1]);
    assert_eq!(places(&equal, "yes").len(), 1);
}

#[test]
fn a_run_is_spaced_tightly_to_fit_a_given_height() {
    let text = "quorums?n=3; Alice writes 1 at A; Bob reads at C";
    let natural = picture(text, 360.0, None);
    let tight = picture(text, 360.0, Some(0.8 * natural.height));
    assert!(!tight.is_excerpt);
    assert_eq!(tight.time_bands.len(), natural.time_bands.len());
}

fn arrows(scene: &Scene) -> Vec<[Point; 2]> {
    scene.hits.iter().filter_map(|hit| hit.line).map(Into::into).collect()
}

fn circles(scene: &Scene) -> Vec<Point> {
    let centers = scene.items.iter().filter_map(|item| match item {
        Item::Circle { center, .. } => Some(*center),
        _ => None,
    });
    centers.collect()
}

#[test]
fn a_dot_separates_two_messages_that_continue_through_a_lane() {
    let text = "quorums?n=3&w=2&r=2&detail=brief; Alice writes 1 at A; Bob reads at C";
    for width in [360.0, 700.0] {
        let scene = picture(text, width, None);
        let across =
            |[from, to]: [Point; 2]| if width < 480.0 { to.x - from.x } else { to.y - from.y };
        let mut relays = 0;
        for first in arrows(&scene) {
            for second in arrows(&scene) {
                if first[1].distance(second[0]) < 13.0 && across(first) * across(second) > 0.0 {
                    assert!(circles(&scene).iter().any(|it| it.distance(first[1]) < 14.0));
                    relays += 1;
                }
            }
        }
        assert!(relays > 0);
    }
}

#[test]
fn a_delayed_arrow_passes_no_dot_of_another_lane() {
    let text = "cap?mode=cp&n=4&detail=brief; hold messages from A to C; \
        hold messages from D to B; A times out; wait 0ms; D times out; \
        until A receives a vote from B; release; wait 150ms; D times out";
    for width in [360.0, 700.0] {
        let scene = picture(text, width, None);
        for [from, to] in arrows(&scene) {
            for dot in circles(&scene) {
                let is_end = dot.distance(from).min(dot.distance(to)) < 14.0;
                assert!(is_end || dot.distance_to_line(from, to) > 6.0, "{width}: {dot:?}");
            }
        }
    }
}

#[test]
fn two_rows_are_a_last_resort_and_the_second_is_marked() {
    let text = "cap?mode=cp&n=3&checkquorum=off&detail=brief; A times out; start the picture; \
        partition A | B C; Alice writes X at A; B times out; Bob writes Y at B; heal; \
        wait 300ms";
    let rows = |scene: &Scene| (places(scene, "Bob").len(), places(scene, "(continued)").len());
    assert_eq!(rows(&picture(text, 700.0, None)), (1, 0));
    assert_eq!(rows(&picture(text, 500.0, None)), (2, 1));
}
