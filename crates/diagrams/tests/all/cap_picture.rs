//! The main picture of the CAP diagram, and its comparison of the two stores.

use crate::reader::{finish, open};
use figure::{Action, Figure, Frame};
use machine::Time;
use scene::{Item, Point, Scene};

fn opened(link: &str, at: Time) -> Box<dyn Figure> {
    let mut figure = open(link);
    finish(figure.as_mut());
    figure.seek(at);
    figure
}

fn opening() -> Box<dyn Figure> {
    let example = lessons::of("cap").first_example();
    opened(&example.link, example.at)
}

fn draw(figure: &mut dyn Figure, view: &str, (width, height): (f32, f32)) -> Scene {
    let view = figure.entry().view_index(Some(view)).expect("the view");
    let mut scene = Scene::default();
    figure.draw(Frame { width, height, view, zoom: 1.0 }, &mut scene);
    scene
}

fn shows(scene: &Scene, part: &str) -> bool {
    scene.items.iter().any(|item| matches!(item, Item::Text { text, .. } if text.contains(part)))
}

#[test]
fn the_opening_is_labelled_at_every_size() {
    for size in [(902.0, 460.0), (698.0, 340.0), (368.0, 330.0)] {
        let scene = draw(opening().as_mut(), "cluster", size);
        for part in ["Majority", "Minority", "partition", "x = 3", "stale read", "the read began"] {
            assert!(shows(&scene, part), "{part} at {size:?}");
        }
    }
}

#[test]
fn the_violation_stays_in_view() {
    let scene = draw(opened("cap", Time::s(4)).as_mut(), "cluster", (902.0, 460.0));
    let bars = scene.hits.iter().filter(|hit| hit.target.as_str().starts_with("o:"));
    assert!(bars.filter(|hit| hit.sign == "witness").count() >= 2);
    assert!(shows(&scene, "the read began"));
}

#[test]
fn the_comparison_follows_interventions() {
    let mut cap = opening();
    let scene = draw(cap.as_mut(), "compare", (902.0, 460.0));
    assert!(shows(&scene, "(CP): not available") && shows(&scene, "(AP): not linearizable"));
    cap.seek(Time::ms(900));
    cap.apply_action(&Action::Intervene("h".to_owned())).expect("healing");
    finish(cap.as_mut());
    cap.seek(Time::s(1));
    assert!(!shows(&draw(cap.as_mut(), "compare", (902.0, 460.0)), "Minority"));
}

#[test]
fn a_loop_in_the_main_picture_isolates_a_replica() {
    let mut cap = opened("cap", Time::ms(500));
    let scene = draw(cap.as_mut(), "cluster", (902.0, 460.0));
    let rect = scene.hits.iter().find(|hit| hit.target.as_str() == "n:E").expect("E").rect;
    let (left, top, right, bottom) = (rect.x, rect.y, rect.right(), rect.bottom());
    let trail = [(left, top), (right, top), (right, bottom), (left, bottom)];
    let action = cap.gesture_action(&trail.map(|(x, y)| Point::new(x, y)));
    assert_eq!(action, Some(Action::Intervene("pE".to_owned())));
}

#[test]
fn extreme_settings_are_legible() {
    for query in ["n=101&clients=20", "n=9&clients=8&part=middle", "part=oneway", "part=bridge"] {
        let mut cap = opened(&format!("cap?{query}&at=200ms&len=1s"), Time::ms(600));
        for size in [(902.0, 460.0), (368.0, 330.0), (200.0, 150.0)] {
            for view in ["cluster", "compare"] {
                let scene = draw(cap.as_mut(), view, size);
                assert_eq!(scene.validate(), Ok(()), "{query}, {view} at {size:?}");
                assert_eq!(scene.illegible_texts(13.0), [""; 0], "{query}, {view} at {size:?}");
            }
        }
    }
}
