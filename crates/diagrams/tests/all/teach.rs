//! The teaching content of each diagram: every mark is in the legend, and every example's steps
//! match its run.

use diagrams::ENTRIES;
use figure::{Entry, Figure};
use figure::{Frame, Preset};
use machine::Time;
use params::Link;
use scene::{Item, Point, Rect, Scene, Shape, Target};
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
fn moments(preset: &Preset, end: Time) -> Vec<Time> {
    let even = (0..=12).map(|at| Time::us(end.as_us() * at / 12));
    preset.steps.iter().map(|step| step.at).chain(even).collect()
}

/// Whether a thing that a step lights up is there.
fn is_there(figure: &mut dyn Figure, target: &str) -> bool {
    match target.split_once(':') {
        Some(("verdict", id)) => figure.report().verdicts.iter().any(|verdict| verdict.id == id),
        Some(("readout", id)) => figure.report().readout.iter().any(|reading| reading.id == id),
        Some(("control", id)) => figure.entry().specs.iter().any(|spec| spec.id == id),
        _ => views(figure)
            .iter()
            .any(|scene| scene.hits.iter().any(|hit| hit.matches(&Target::parse(target)))),
    }
}

/// Every example is narrated, within its run, and what a step names is there then.
fn narrations(id: &str) {
    let entry = entry(id);
    for preset in entry.presets {
        let mut figure = opened(entry, preset.query);
        assert!(figure.warnings().is_empty(), "{}: {:?}", preset.id, figure.warnings());
        assert!(!preset.steps.is_empty(), "{} is not narrated", preset.id);
        // Where there is something to foresee.
        let asks = preset.question.is_some();
        assert_eq!(asks, preset.steps.len() > 1, "{}: one question a narration", preset.id);
        assert!(preset.steps.is_sorted_by(|a, b| a.at < b.at), "{}: out of order", preset.id);
        for step in preset.steps {
            assert!(step.at <= figure.end(), "{}: a step after {} s", preset.id, figure.end());
            figure.seek(step.at);
            for target in step.see {
                assert!(
                    is_there(figure.as_mut(), target),
                    "{}, {} s: {target}",
                    preset.id,
                    step.at
                );
            }
        }
    }
}

/// Exactly one of the answers offered is what the run tells up to the next step.
fn questions(id: &str) {
    let entry = entry(id);
    for preset in entry.presets {
        let Some(question) = &preset.question else { continue };
        let mut figure = opened(entry, preset.query);
        let [asked, revealed] = [question.step, question.step + 1].map(|at| preset.steps[at].at);
        figure.seek(asked);
        figure.take_log_lines();
        figure.seek(revealed);
        let lines = figure.take_log_lines();
        let told = |pattern: &str| lines.iter().any(|line| line.words.contains(pattern));
        let right = question.answers.iter().filter(|(_, pattern)| told(pattern));
        assert_eq!(right.count(), 1, "{}: {lines:#?}", preset.id);
    }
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
    for preset in entry.presets {
        let mut figure = opened(entry, preset.query);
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

/// Every readout, verdict and task is explained.
fn definitions(id: &str) {
    let entry = entry(id);
    let defined = lessons::of(id).definitions();
    for preset in entry.presets {
        let mut figure = opened(entry, preset.query);
        figure.seek(figure.end());
        let report = figure.report();
        let ids = report.readout.iter().map(|reading| reading.id);
        for id in ids.chain(report.verdicts.iter().map(|verdict| verdict.id)) {
            assert!(defined.contains_key(id), "{}: {id} is not defined", entry.id);
        }
    }
    for task in entry.tasks {
        assert!(task.hints.iter().all(|hint| !hint.is_empty()), "{} has no hints", task.id);
    }
}

/// The diagrams whose examples take many seconds to compute.
const SLOW: [&str; 1] = ["frontier"];

fn quick() -> impl Iterator<Item = &'static str> {
    ENTRIES.iter().map(|entry| entry.id).filter(|id| !SLOW.contains(id))
}

#[test]
fn steps_point_at_things_that_exist() {
    quick().for_each(narrations);
}

#[test]
fn each_question_has_one_right_answer() {
    quick().for_each(questions);
}

#[test]
fn every_mark_is_in_the_legend() {
    quick().for_each(legend);
}

#[test]
fn metrics_verdicts_and_tasks_are_explained() {
    quick().for_each(definitions);
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn slow_diagrams_have_valid_steps_and_questions() {
    for id in SLOW {
        narrations(id);
        questions(id);
    }
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn slow_diagrams_have_a_legend_and_definitions() {
    for id in SLOW {
        legend(id);
        definitions(id);
    }
}
