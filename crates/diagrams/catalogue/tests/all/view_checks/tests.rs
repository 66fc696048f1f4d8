//! Each check finds its flaw in a constructed scene, and no other check complains.

use super::{Flaw, Plot, chart_flaws, scene_flaws};
use figure::{Cue, CueKind, RunTarget};
use machine::Time;
use scene::{Color, Hit, Point, Rect, Scene, Style, TextStyle};

const TEXT: TextStyle = TextStyle::new(13.0);
const NODE: Point = Point::new(100.0, 100.0);
const INK: Style = Style::stroke(Color::Ink, 1.5);

/// Returns a flawless scene with a time axis, in which the node A is called Oslo.
fn flawless() -> Scene {
    let mut scene = Scene::default();
    scene.clear(200.0, 200.0);
    for index in 0..8_u8 {
        scene.circle(Point::new(20.0 + 20.0 * f32::from(index), 190.0), 4.0, INK);
    }
    scene.circle(NODE, 20.0, Style::fill(Color::Blue));
    scene.text(Point::new(20.0, 20.0), "Oslo", TEXT);
    scene.add_hit(Hit::new(RunTarget::Process("A"), "Oslo", Rect::around(NODE, 20.0, 20.0)));
    scene.time_axis = Some((0, Time::s(1).as_us()));
    scene
}

/// Returns the flaws after a change of the flawless scene. The only cue is at 500 ms, and the
/// newest value is 2.
fn flaws_after(change: impl FnOnce(&mut Scene)) -> Vec<Flaw> {
    let mut scene = flawless();
    change(&mut scene);
    let cues = [Cue::new(CueKind::Introduction, Time::ms(500), "A read is stale.".to_owned())];
    scene_flaws(&scene, &flawless(), &cues, "x = 2").into_iter().map(|(flaw, _)| flaw).collect()
}

#[test]
fn a_flawless_scene_passes() {
    assert_eq!(flaws_after(|_| {}), []);
    assert_eq!(flaws_after(|scene| scene.text(NODE, "2", TEXT.middle())), []);
}

#[test]
fn overlapping_or_struck_text_is_found() {
    let overlapping = |scene: &mut Scene| scene.text(Point::new(24.0, 21.0), "Rome", TEXT);
    assert_eq!(flaws_after(overlapping), [Flaw::IllegibleText]);
    let struck = |scene: &mut Scene| scene.line(Point::new(30.0, 5.0), Point::new(30.0, 40.0), INK);
    assert_eq!(flaws_after(struck), [Flaw::TextOnLine]);
}

#[test]
fn crossing_arrows_are_a_tangle() {
    let arrows = |count: u8| {
        move |scene: &mut Scene| {
            for offset in (0..count).map(|index| 10.0 * f32::from(index)) {
                scene.line(Point::new(offset, 130.0), Point::new(190.0 - offset, 170.0), INK);
            }
        }
    };
    assert_eq!([flaws_after(arrows(3)), flaws_after(arrows(4))], [vec![], vec![Flaw::Tangle]]);
}

#[test]
fn a_notice_or_a_provisional_scene_is_empty() {
    assert_eq!(flaws_after(|scene| scene.items.truncate(2)), [Flaw::Empty]);
    assert_eq!(flaws_after(|scene| scene.is_provisional = true), [Flaw::Empty]);
}

#[test]
fn a_window_without_the_last_event_misses_the_finding() {
    assert_eq!(flaws_after(|scene| scene.time_axis = Some((0, 400_000))), [Flaw::MissesFinding]);
    assert_eq!(flaws_after(|scene| scene.is_excerpt = true), [Flaw::MissesFinding]);
}

#[test]
fn names_and_colours_must_be_those_of_the_main_picture() {
    assert_eq!(flaws_after(|scene| scene.text(NODE, "A", TEXT.middle())), [Flaw::OtherName]);
    assert_eq!(flaws_after(|scene| scene.text(NODE, "1", TEXT.middle())), [Flaw::OtherColour]);
}

#[test]
fn a_chart_is_neither_flat_nor_dwarfed_by_one_point() {
    let flaws = |means: [f64; 3], is_stacked| {
        let plot = Plot { quantity: "latency", is_stacked, series: vec![means.into()] };
        chart_flaws(&[plot]).into_iter().map(|(flaw, _)| flaw).collect::<Vec<_>>()
    };
    assert_eq!(flaws([10.0, 20.0, 30.0], false), []);
    assert_eq!(flaws([10.0, 10.5, 10.0], false), [Flaw::FlatChart]);
    assert_eq!(flaws([10.0, 200.0, 20.0], false), [Flaw::Outlier]);
    assert_eq!(flaws([10.0, 200.0, 20.0], true), []);
}
