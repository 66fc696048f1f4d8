//! Helpers that run a link to its end and read the results.

use crate::lessons;
use catalogue::ENTRIES;
use figure::{Action, Entry, Figure, Frame, Report, VerdictStatus};
use machine::Time;
use params::{Link, Spec};
use scene::Scene;

/// The links of earlier starts, with their moments in milliseconds.
const FORMER_STARTS: [(&str, u64); 11] = [
    ("bivalence?v=1&len=36", 34_000),
    (
        "cap?v=1&mode=ap&copies=5&r=1&w=1&tries=5&timeout=200ms&et=auto&pace=manual&values=ordered\
         &clients=2&part=none&sync=0&lat=40ms&len=3s&homes=ends\
         &ev=ic1-1@0.6,pDE@0.85,ic1-1@0.95,ic2-0@1.25,h@2.2",
        1_420,
    ),
    (
        "evidence?v=1&clock=monotonic&buffer=250ms&resend=on&pause=2s&renew=100ms&down=100ms\
         &pace=manual&values=ordered&jitter=0%&timeout=100ms&tries=5&len=4s&seed=5\
         &ev=ic1-1@0.56,ic3-1@2",
        3_400,
    ),
    ("flp-triangle?v=1&len=800ms", 617),
    ("frontier?v=1", 3_000),
    (
        "guarantees?v=1&chain=gateway:99.9%,cache,store&cache=1500ms&down=1s&timeout=200ms&tries=5\
         &pace=manual&values=ordered&jitter=0%&len=3s&ev=ic1-1@0.6,ic2-0@0.9,ic1-1@1.1,ic2-0@1.3",
        1_450,
    ),
    (
        "guardian?v=1&seed=6&clients=2&et=auto&pace=manual&values=ordered&jitter=0%&timeout=200ms\
         &tries=5&len=2500ms&ev=ic1-1@0.6,pAB@0.8,ic1-1@1.6,ic2-0@1.9",
        2_050,
    ),
    (
        "modes?v=1&catch-up=on&hold=100ms&part=none&pace=manual&values=ordered&jitter=0%\
         &ev=pDE@1,ic1-1@1.3,ic3-0@1.5,h@2.5",
        2_450,
    ),
    (
        "pacelc?v=1&store=log&jitter=0%&down=3s&fixed-crashes=on&rate=8&reads=85%&keys=1&pace=rate\
         &values=increasing",
        7_900,
    ),
    (
        "partitions?v=1&kind=asymmetric&det=fixed&hb=250ms&p50=200ms&p99=220ms&to=750ms&sp=500ms\
         &so=1s&len=10s",
        10_000,
    ),
    (
        "quorums?v=1&wb=never&clients=2&pace=manual&values=ordered&jitter=0%&thrifty=on\
         &timeout=2200ms&tries=10&len=5s&ev=ic1-1@0.05,ic2-1@0.4,ic1-0@1",
        1_300,
    ),
];

/// Returns all diagrams, or only those in the comma-separated environment variable `DIAGRAM`.
pub fn selected() -> Vec<&'static Entry> {
    let Ok(ids) = std::env::var("DIAGRAM") else { return ENTRIES.to_vec() };
    ids.split(',').map(entry).collect()
}

/// Returns the diagram with this id.
pub fn entry(id: &str) -> &'static Entry {
    ENTRIES.iter().find(|entry| entry.id == id).expect(id)
}

/// Fails with all the problems that a test has collected, one in each line.
pub fn assert_none(problems: &[String]) {
    assert!(problems.is_empty(), "{} problems:\n{}", problems.len(), problems.join("\n"));
}

/// Opens a link without computing its run. A link without a version is read as `v=1`, so that its
/// run stays the same when a start or a default changes.
pub fn open(text: &str) -> Figure {
    let link = Link::parse_stored(text).0;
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

/// Returns the link of an earlier start of a diagram. Several tests describe these runs.
pub fn former_start_link(id: &str) -> &'static str {
    FORMER_STARTS.iter().find(|(link, _)| link.split('?').next() == Some(id)).expect(id).0
}

/// Opens that earlier start at its moment.
pub fn former_start(id: &str) -> Figure {
    let (link, ms) = FORMER_STARTS.iter().find(|it| it.0 == former_start_link(id)).expect(id);
    let mut figure = run(link);
    figure.seek(Time::ms(*ms));
    figure
}

/// Opens the example that a page shows after a reader picks the subject `value` in the menu `id`.
pub fn subject_example(entry: &Entry, id: &str, value: &str) -> Figure {
    let link = Link::parse(&format!("{}?{id}={value}", entry.id)).0;
    let mut figure = entry.open(&link);
    while figure.work(10_000) {}
    figure.seek(figure.opened().moment.map_or_else(|| figure.representative_time(), Time::us));
    figure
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

/// Returns one scene with the items and the hit regions of the main picture and of the views `ids`.
pub fn main_with_views(figure: &mut Figure, ids: &[&str]) -> Scene {
    let entry = figure.entry();
    let others = ids.iter().map(|id| entry.view_index(Some(id)).expect(id));
    let mut all = Scene::default();
    for view in [figure::MAIN_VIEW].into_iter().chain(others) {
        let mut scene = Scene::default();
        figure.draw(Frame { width: 915.0, height: 472.0, view, zoom: 1.0 }, &mut scene);
        all.items.append(&mut scene.items);
        all.hits.append(&mut scene.hits);
    }
    all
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
