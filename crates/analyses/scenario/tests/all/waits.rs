//! A sequence shows a long wait as a gap with its duration.

use crate::{met, replay};
use figure::Frame;
use figure::sketch::Sheet;
use scene::{Item, Point, Scene};
use scene_checks::Legibility;

const HANG: &str = "cap?mode=cp&n=3&checkquorum=off&detail=brief; A times out; App writes 1 at A; \
    start the picture; hold messages from A to B C; App writes 2 at A; \
    note at A: no errors, CPU idle; wait 47s; expect App is waiting";

fn sequence(text: &str, width: f32) -> Scene {
    let mut figure = replay(&met(text).link);
    let view = figure.entry().view_index(Some("sequence")).expect("a sequence");
    let height = figure.needed_height(view, width).expect("a height");
    let rest = |sheet: &Sheet| sheet.chosen_time.unwrap_or_else(|| sheet.sequence_end());
    figure.seek(figure.sheet().map(rest).expect("a sketch"));
    let mut scene = Scene::default();
    figure.draw(Frame { width, height, view, zoom: 1.0 }, &mut scene);
    scene
}

/// Returns the texts that are only a number of seconds, with their places.
fn waits(scene: &Scene) -> Vec<(&str, Point)> {
    let texts = scene.items.iter().filter_map(|item| match item {
        Item::Text { text, at, .. } => Some((text.strip_suffix("\u{a0}s")?, *at)),
        _ => None,
    });
    texts.filter(|(number, _)| number.parse::<u32>().is_ok()).collect()
}

#[test]
fn a_hang_is_a_gap_in_every_lane() {
    for width in [360.0, 700.0] {
        let scene = sequence(&format!("{HANG}; release; until App is done"), width);
        let [("47", at)] = waits(&scene)[..] else { panic!("{:?}", waits(&scene)) };
        let turn = |it: Point| if width < 500.0 { Point::new(it.y, it.x) } else { it };
        for item in &scene.items {
            let Item::Line { from, to, .. } = *item else { continue };
            let [from, to, at] = [from, to, at].map(turn);
            let is_lane = (from.y - to.y).abs() < 0.01;
            assert!(!is_lane || !(from.x..to.x).contains(&at.x), "{width}: {item:?}");
        }
        assert!(scene.illegible_texts(13.0).is_empty() && scene.unfitted.is_empty(), "{width}");
    }
}

#[test]
fn a_picture_that_ends_during_a_hang_shows_the_wait_so_far() {
    let scene = sequence(&format!("{HANG}; show; wait 5s; release"), 700.0);
    assert!(matches!(waits(&scene)[..], [("47", _)]), "{:?}", waits(&scene));
}

#[test]
fn a_pause_between_requests_has_a_gap_only_if_it_is_long() {
    for (pause, expected) in [("100ms", None), ("5s", None), ("20s", Some("20"))] {
        let text = format!("cap?n=3&detail=brief; Ann writes 1 at A; wait {pause}; Ben reads at B");
        let scene = sequence(&text, 700.0);
        assert_eq!(Vec::from_iter(waits(&scene).iter().map(|it| it.0)), expected.as_slice());
    }
}
