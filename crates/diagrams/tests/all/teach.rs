//! The teaching content of each diagram: every mark is in the legend, and every metric and
//! verdict is defined.

use diagrams::ENTRIES;
use figure::Frame;
use figure::{Entry, Figure};
use lessons::Example;
use machine::Time;
use params::Link;
use scene::{Item, Point, Rect, Scene, Shape};
use std::collections::BTreeSet;

/// Finds a diagram, and prints its id so that a failure names the diagram.
fn entry(id: &str) -> &'static Entry {
    println!("{id}");
    ENTRIES.iter().find(|entry| entry.id == id).expect("the diagram")
}

fn opened(entry: &Entry, query: &str) -> Box<dyn Figure> {
    let mut figure = entry.open(&Link::parse(&format!("{}?{query}", entry.id)).0);
    while figure.work(10_000) || figure.work_auxiliary(10_000) {}
    figure
}

/// All views at the playhead, wide enough for all marks.
fn views(figure: &mut dyn Figure) -> Vec<Scene> {
    let count = figure.entry().views.len().max(1);
    let draw = |view| {
        let mut scene = Scene::default();
        figure.draw(Frame { width: 900.0, height: 560.0, view: Some(view), zoom: 1.0 }, &mut scene);
        scene
    };
    (0..count).map(draw).collect()
}

/// The moments of a preset that are looked at: its steps, and twelve more.
fn moments(preset: &Example, end: Time) -> Vec<Time> {
    let even = (0..=12).map(|at| Time::us(end.as_us() * at / 12));
    preset.opening_and_steps().into_iter().map(|step| step.at).chain(even).collect()
}

/// The marks of a scene that no clip and no edge hides.
fn marks_in_sight(scene: &Scene) -> Vec<(Point, Shape)> {
    let mut clips = vec![Rect::new(0.0, 0.0, scene.width, scene.height)];
    let mut marks = Vec::new();
    for item in &scene.items {
        match item {
            Item::Clip(rect) => clips.push(*rect),
            Item::EndClip => _ = clips.pop(),
            Item::Mark { at, shape, .. } if clips.iter().all(|clip| clip.distance(*at) <= 0.0) => {
                marks.push((*at, *shape));
            }
            _ => {}
        }
    }
    marks
}

/// Whether a mark is part of something that can be pointed at.
fn is_covered(scene: &Scene, at: Point) -> bool {
    scene.hits.iter().any(|hit| match hit.line {
        Some((from, to)) => at.distance_to_line(from, to) <= 8.0,
        None => hit.rect.distance(at) <= 8.0,
    })
}

/// Every sign of the pictures is in the legend, every mark can be pointed at, and says what it is.
fn legend(id: &str) {
    let entry = entry(id);
    let known: BTreeSet<_> = entry.legend.iter().map(|sign| sign.id).collect();
    assert_eq!(known.len(), entry.legend.len(), "two signs have one id");
    let mut drawn = BTreeSet::new();
    for preset in &lessons::of(entry.id).examples {
        let mut figure = opened(entry, preset.query());
        for at in moments(preset, figure.end()) {
            figure.seek(at);
            for scene in views(figure.as_mut()) {
                drawn.extend(scene.hits.iter().map(|hit| hit.sign).filter(|sign| !sign.is_empty()));
                for (place, shape) in marks_in_sight(&scene) {
                    let name = format!("{}, {at} s: {shape:?} at {place:?}", preset.id);
                    assert!(is_covered(&scene, place), "{name} has no name");
                }
            }
        }
    }
    assert_eq!(drawn.difference(&known).collect::<Vec<_>>(), [&""; 0], "not in the legend");
    for sign in entry.legend {
        let mut scene = Scene::default();
        scene.clear(figure::SAMPLE.0, figure::SAMPLE.1);
        (sign.draw)(&mut scene);
        assert_eq!(scene.validate(), Ok(()), "{}", sign.id);
        assert!(!scene.items.is_empty() && !sign.name.is_empty(), "{}", sign.id);
    }
}

/// Every metric and verdict is explained.
fn definitions(id: &str) {
    let entry = entry(id);
    let defined = lessons::of(id).definitions();
    for preset in &lessons::of(entry.id).examples {
        let mut figure = opened(entry, preset.query());
        figure.seek(figure.end());
        let report = figure.report();
        let ids = report.readout.iter().map(|reading| reading.id);
        for id in ids.chain(report.verdicts.iter().map(|verdict| verdict.id)) {
            assert!(defined.contains_key(id), "{}: {id} is not defined", entry.id);
        }
    }
}

/// The diagrams whose examples take many seconds to compute.
const SLOW: [&str; 1] = ["frontier"];

fn quick() -> impl Iterator<Item = &'static str> {
    crate::reader::selected().into_iter().map(|entry| entry.id).filter(|id| !SLOW.contains(id))
}

#[test]
fn every_mark_is_in_the_legend() {
    quick().for_each(legend);
}

#[test]
fn metrics_and_verdicts_are_explained() {
    quick().for_each(definitions);
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn slow_diagrams_have_a_legend_and_definitions() {
    for id in SLOW {
        legend(id);
        definitions(id);
    }
}
