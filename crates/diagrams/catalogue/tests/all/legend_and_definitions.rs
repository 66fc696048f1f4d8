//! The teaching content of each diagram: every mark is in the legend, and every metric and
//! verdict is defined.

use crate::helpers::selected;
use crate::lessons::{self, Example};
use figure::Frame;
use figure::{Entry, Figure};
use machine::Time;
use params::Link;
use scene::{Item, Point, Rect, Scene, Shape};
use scene_checks::Validate;
use std::collections::BTreeSet;

/// The largest distance between a mark and the hit region that labels it, in pixels.
const HIT_DISTANCE_MAX: f32 = 8.0;

fn computed(entry: &Entry, query: &str) -> Figure {
    let mut figure = entry.open(&Link::parse_stored(&format!("{}?{query}", entry.id)).0);
    while figure.work(10_000) || figure.work_auxiliary(10_000) {}
    figure
}

/// Draws every view at the playhead, wide enough for all marks.
fn draw_views(figure: &mut Figure) -> Vec<Scene> {
    let count = figure.entry().views.len().max(1);
    let draw = |view| {
        let mut scene = Scene::default();
        figure.draw(Frame { width: 900.0, height: 560.0, view, zoom: 1.0 }, &mut scene);
        scene
    };
    (0..count).map(draw).collect()
}

/// Returns the times at which to check an example: its steps, and each twelfth of its run.
fn moments(example: &Example, end: Time) -> Vec<Time> {
    let even = (0..=12).map(|twelfth| Time::us(end.as_us() * twelfth / 12));
    example.opening_and_steps().into_iter().map(|step| step.at).chain(even).collect()
}

/// Returns the marks that are inside the scene and not clipped.
fn visible_marks(scene: &Scene) -> Vec<(Point, Shape)> {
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

/// Returns true if a hit region covers the point, so that a reader can point at a mark there.
fn is_covered(scene: &Scene, at: Point) -> bool {
    scene.hits.iter().any(|hit| match hit.line {
        Some((from, to)) => at.distance_to_line(from, to) <= HIT_DISTANCE_MAX,
        None => hit.rect.distance(at) <= HIT_DISTANCE_MAX,
    })
}

/// Checks that every drawn symbol is in the legend, that every mark has a hit region, and that every
/// result is defined.
fn check_examples(entry: &Entry) {
    let known: BTreeSet<_> = entry.legend.iter().map(|symbol| symbol.id).collect();
    assert_eq!(known.len(), entry.legend.len(), "two legend symbols share an id");
    let mut drawn = BTreeSet::new();
    for example in &lessons::of(entry.id).examples {
        let mut figure = computed(entry, example.query());
        check_definitions(&mut figure);
        for at in moments(example, figure.end()) {
            figure.seek(at);
            for scene in draw_views(&mut figure) {
                drawn.extend(
                    scene.hits.iter().map(|hit| hit.symbol).filter(|symbol| !symbol.is_empty()),
                );
                for (position, shape) in visible_marks(&scene) {
                    let name = format!("{}, {at} s: {shape:?} at {position:?}", example.id);
                    assert!(is_covered(&scene, position), "{name} has no name");
                }
            }
        }
    }
    assert_eq!(drawn.difference(&known).collect::<Vec<_>>(), [&""; 0], "not in the legend");
    for symbol in entry.legend {
        let mut scene = Scene::default();
        scene.clear(figure::LEGEND_SAMPLE_SIZE.0, figure::LEGEND_SAMPLE_SIZE.1);
        (symbol.draw)(&mut scene);
        assert_eq!(scene.validate(), Ok(()), "{}", symbol.id);
        assert!(!scene.items.is_empty() && !symbol.name.is_empty(), "{}", symbol.id);
    }
}

/// Checks that the lesson defines every metric and verdict at the end of a run.
fn check_definitions(figure: &mut Figure) {
    let diagram = figure.entry().id;
    let defined = lessons::of(diagram).definitions();
    figure.seek(figure.end());
    let report = figure.report();
    let ids = report.metrics.iter().map(|metric| metric.id);
    for id in ids.chain(report.verdicts.iter().map(|verdict| verdict.id)) {
        assert!(defined.contains_key(id), "{diagram}: {id} is not defined");
    }
}

#[test]
#[ignore = "slow: cargo xtask test --full"]
fn every_mark_is_in_the_legend_and_every_result_is_defined() {
    for entry in selected() {
        // A failure then names the diagram.
        println!("{}", entry.id);
        check_examples(entry);
    }
}
