//! Helpers that run a link to its end and read the results.

use catalogue::ENTRIES;
use content::lessons;
use figure::{Action, Entry, Figure, Frame, Report, VerdictStatus};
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
    assert!(problems.is_empty(), "{} problems:\n{}", problems.len(), problems.join("\n"));
}

/// Opens a link without computing its run.
pub fn open(text: &str) -> Figure {
    let link = Link::parse(text).0;
    entry(&link.diagram).open(&link)
}

/// Returns the parameters whose controls are visible with the figure's current settings.
pub fn visible_controls(figure: &Figure) -> Vec<&'static Spec> {
    let Entry { id: diagram, controls, specs, .. } = figure.entry();
    let spec = |id: &&str| {
        specs.iter().find(|spec| spec.id == *id).unwrap_or_else(|| panic!("{diagram} has no {id}"))
    };
    let applies = |spec: &&Spec| spec.applies(|id| figure.param_value(id));
    controls.iter().map(spec).filter(applies).collect()
}

/// Opens an example as a page does, without its auxiliary runs.
fn open_example(example: &lessons::Example) -> Figure {
    let mut figure = run(&example.link);
    figure.seek(example.at);
    figure
}

/// Opens the first example of a diagram.
pub fn opening(id: &str) -> Figure {
    open_example(lessons::of(id).first_example())
}

/// Opens the example that the option `opening` selects.
pub fn released_opening(id: &str) -> Figure {
    open_example(lessons::of(id).opening_example())
}

/// Opens the first example in which the diagram's subject menu has this entry.
pub fn subject_example(entry: &Entry, value: &str) -> Option<Figure> {
    let subject = entry.subject?;
    let has_value = |example: &&lessons::Example| {
        open(&example.link).param_value(subject).as_deref() == Some(value)
    };
    lessons::of(entry.id).examples.iter().find(has_value).map(open_example)
}

/// Opens a link, computes its main run and moves the playhead to the end.
pub fn run(text: &str) -> Figure {
    let mut figure = open(text);
    while figure.work(10_000) {}
    figure.seek(figure.end());
    figure
}

/// Like `run`, but also computes the auxiliary runs.
pub fn measured(link: &str) -> Figure {
    let mut figure = run(link);
    finish(&mut figure);
    figure
}

/// Computes the main and auxiliary runs, and moves the playhead to the end.
pub fn finish(figure: &mut Figure) {
    while figure.work(10_000) || figure.work_auxiliary(100_000) {}
    figure.seek(figure.end());
}

/// Returns the action for an intervention code, such as `xA` for a crash of A.
pub fn intervene(code: &str) -> Action {
    Action::Intervene(code.to_owned())
}

/// Returns the status of the verdict `id`.
pub fn status(report: &Report, id: &str) -> VerdictStatus {
    report.verdicts.iter().find(|verdict| verdict.id == id).expect(id).status
}

/// Returns the displayed value of the metric `id`.
pub fn metric_text(report: &Report, id: &str) -> String {
    report.metrics.iter().find(|metric| metric.id == id).expect(id).text()
}

/// Returns the ids of the verdicts that are violated at the playhead.
pub fn violated(figure: &Figure) -> Vec<&'static str> {
    let verdicts = figure.report().verdicts.into_iter();
    verdicts
        .filter(|verdict| verdict.status == VerdictStatus::Violated)
        .map(|verdict| verdict.id)
        .collect()
}

/// Returns the numeric value of the metric `id` at the playhead.
pub fn amount(figure: &Figure, id: &str) -> f64 {
    let metric = figure.report().metrics.into_iter().find(|metric| metric.id == id);
    metric.and_then(|metric| metric.amount).expect(id).get()
}

/// Returns true if the run completes `task` at the playhead.
pub fn achieved(figure: &Figure, task: &str) -> bool {
    figure.report().tasks.contains(&(task, true))
}

/// Draws a view, and returns the labels of the hit regions that have this legend symbol.
pub fn labels(figure: &mut Figure, view: &str, symbol: &str) -> Vec<String> {
    let view = figure.entry().view_index(Some(view)).expect(view);
    let mut scene = Scene::default();
    figure.draw(Frame { width: 960.0, height: 520.0, view, zoom: 4.0 }, &mut scene);
    scene.hits.into_iter().filter(|hit| hit.symbol == symbol).map(|hit| hit.label).collect()
}

/// Returns the texts of a picture, with ordinary spaces.
pub fn texts(scene: &Scene) -> Vec<String> {
    let text = |item: &scene::Item| match item {
        scene::Item::Text { text, .. } => Some(text.replace('\u{a0}', " ")),
        _ => None,
    };
    scene.items.iter().filter_map(text).collect()
}

/// Counts the words of three letters or more in a picture.
pub fn word_count(scene: &Scene) -> usize {
    let is_long = |word: &&str| word.chars().filter(|it| it.is_alphabetic()).count() >= 3;
    texts(scene).join(" ").split(' ').filter(is_long).count()
}
