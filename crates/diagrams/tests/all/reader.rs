//! Helpers that run a link to its end and read the results.

use diagrams::ENTRIES;
use figure::{Entry, Figure, Frame, VerdictStatus};
use params::{Link, Spec};
use scene::Scene;

/// Returns all diagrams, or only those in the comma-separated environment variable `DIAGRAM`.
pub fn selected() -> Vec<&'static Entry> {
    let Ok(ids) = std::env::var("DIAGRAM") else { return ENTRIES.to_vec() };
    ids.split(',').map(entry).collect()
}

fn entry(id: &str) -> &'static Entry {
    ENTRIES.iter().find(|entry| entry.id == id).expect(id)
}

/// Fails with all the problems that a test has collected, one in each line.
pub fn assert_none(problems: &[String]) {
    assert!(
        problems.is_empty(),
        "{} problems:
{}",
        problems.len(),
        problems.join(
            "
"
        )
    );
}

/// Opens a link without computing its run.
pub fn open(text: &str) -> Box<dyn Figure> {
    let link = Link::parse(text).0;
    entry(&link.diagram).open(&link)
}

/// Returns the parameters whose controls are visible with the figure's current settings.
pub fn visible_controls(figure: &dyn Figure) -> Vec<&'static Spec> {
    let Entry { id: diagram, controls, specs, .. } = figure.entry();
    let spec = |id: &&str| {
        specs.iter().find(|it| it.id == *id).unwrap_or_else(|| panic!("{diagram} has no {id}"))
    };
    let applies = |spec: &&Spec| {
        spec.when.is_none_or(|(id, values)| {
            values.split('|').any(|value| figure.param_value(id).as_deref() == Some(value))
        })
    };
    controls.iter().map(spec).filter(applies).collect()
}

/// Opens an example as a page does, without its auxiliary runs.
fn open_example(example: &lessons::Example) -> Box<dyn Figure> {
    let mut figure = run(&example.link);
    figure.seek(example.at);
    figure
}

/// Opens the first example of a diagram.
pub fn opening(id: &str) -> Box<dyn Figure> {
    open_example(lessons::of(id).first_example())
}

/// Opens the first example in which the diagram's subject menu has this entry.
pub fn subject_example(entry: &Entry, value: &str) -> Option<Box<dyn Figure>> {
    let subject = entry.subject?;
    let has_value =
        |it: &&lessons::Example| open(&it.link).param_value(subject).as_deref() == Some(value);
    lessons::of(entry.id).examples.iter().find(has_value).map(open_example)
}

/// The run of a link, at its end.
pub fn run(text: &str) -> Box<dyn Figure> {
    let mut figure = open(text);
    while figure.work(10_000) {}
    figure.seek(figure.end());
    figure
}

/// The same, with all that is measured beside it.
pub fn measured(link: &str) -> Box<dyn Figure> {
    let mut figure = run(link);
    finish(figure.as_mut());
    figure
}

pub fn finish(figure: &mut dyn Figure) {
    while figure.work(10_000) || figure.work_auxiliary(100_000) {}
    figure.seek(figure.end());
}

pub fn violated(figure: &dyn Figure) -> Vec<&'static str> {
    let verdicts = figure.report().verdicts.into_iter();
    verdicts.filter(|it| it.standing == VerdictStatus::Violated).map(|it| it.id).collect()
}

pub fn amount(figure: &dyn Figure, id: &str) -> f64 {
    let reading = figure.report().readout.into_iter().find(|it| it.id == id);
    reading.and_then(|it| it.amount).expect(id).get()
}

pub fn achieved(figure: &dyn Figure, task: &str) -> bool {
    figure.report().tasks.contains(&(task, true))
}

/// The labels of all that is drawn as a sign.
pub fn labels(figure: &mut dyn Figure, sign: &str) -> Vec<String> {
    let mut scene = Scene::default();
    figure.draw(Frame { width: 960.0, height: 520.0, view: None, zoom: 4.0 }, &mut scene);
    scene.hits.into_iter().filter(|hit| hit.sign == sign).map(|hit| hit.label).collect()
}
