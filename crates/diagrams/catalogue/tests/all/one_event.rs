//! The labels of a picture describe the same event, at every position of the sliders.

use crate::first_screen::draw;
use crate::helpers::{assert_none, run};
use crate::lessons;
use figure::curves::grid;
use figure::{Access, Figure, HistoryEventKind};
use scene::{Item, Scene};

/// Opens an example, and moves a slider as the page does.
fn moved(example: &lessons::Example, id: &str, value: &str) -> Figure {
    let mut figure = run(&example.link);
    figure.seek(example.at);
    adjusted(figure, id, value)
}

fn adjusted(mut figure: Figure, id: &str, value: &str) -> Figure {
    let before = figure.now();
    let moment = figure.adjust(id, value).moment;
    while figure.work(10_000) {}
    figure.seek(moment.unwrap_or(before).min(figure.end()));
    figure
}

/// Moves each slider of an example through every `step`th value, and returns the problems.
fn sweep(
    example: &lessons::Example,
    (sliders, step): (&[&str], usize),
    check: fn(&Figure, &Scene) -> Option<String>,
) -> Vec<String> {
    let specs = crate::helpers::open(&example.link).entry().specs;
    let mut problems = Vec::new();
    for spec in specs.iter().filter(|spec| sliders.contains(&spec.id)) {
        for value in grid::values(spec).into_iter().rev().step_by(step) {
            let mut figure = moved(example, spec.id, &spec.text(value));
            let scene = draw(&mut figure, 0, (902.0, 460.0));
            let problem = check(&figure, &scene);
            problems.extend(problem.map(|it| format!("{it}: {}", figure.link(true))));
        }
    }
    problems
}

fn plain(text: &str) -> String {
    text.replace(scene::id_marks::MARKS, "").replace('\u{a0}', " ")
}

fn texts(scene: &Scene) -> impl Iterator<Item = String> {
    scene.items.iter().filter_map(|item| match item {
        Item::Text { text, .. } => Some(plain(text)),
        _ => None,
    })
}

/// Returns the description of the action in the chain of `guardian`.
fn action(scene: &Scene) -> String {
    plain(&scene.hits.iter().rfind(|hit| hit.target.as_str() == "action").expect("an action").label)
}

/// Compares the action of `guardian` with its clients' boxes, with the history and with the caption.
fn guardian_contradiction(figure: &Figure, scene: &Scene) -> Option<String> {
    let (action, history) = (action(scene), figure.history());
    if let Some(unconfirmed) = action.strip_suffix(" not confirmed") {
        let write = format!("wrote {}", unconfirmed.split_once(" = ")?.1);
        let mut boxes = scene.hits.iter().filter(|it| it.target.as_str().starts_with("n:c"));
        if boxes.any(|it| plain(&it.label).contains(&write)) {
            return Some(format!("{action}, but {write}"));
        }
    }
    let evidence = &scene.hits.iter().find(|hit| hit.target.as_str() == "evidence")?.label;
    let is_enough = |n| evidence.ends_with(&format!(": {n} of {n} required servers"));
    if action.starts_with("Action: blocked") && (2..=4).any(is_enough) {
        return Some(format!("{action}, but {evidence}"));
    }
    let reads = |kind| history.iter().filter(|it| (it.f, it.kind) == (Access::Read, kind)).count();
    if action.ends_with("returns no value")
        && reads(HistoryEventKind::Invoke) == reads(HistoryEventKind::Ok)
    {
        return Some(format!("{action}, but every read has returned"));
    }
    let caption = plain(&figure.report().caption?);
    let committed = caption.split_once(" was committed with")?.0.rsplit_once(". ")?.1;
    (!action.ends_with(&format!("confirms {committed}"))).then(|| format!("{action}. {caption}"))
}

#[test]
fn a_late_retry_does_not_replace_the_attempt_that_answered() {
    let mut figure = adjusted(crate::helpers::former_start("guardian"), "lat", "200ms");
    let scene = draw(&mut figure, 0, (902.0, 460.0));
    assert_eq!(action(&scene), "Action: taken anyway. B confirms x = 2");
    assert_eq!(
        crate::guardian::ghost(&mut figure).as_deref(),
        Some("If switched on: x = 2 not confirmed")
    );
    let evidence = scene.hits.iter().find(|hit| hit.target.as_str() == "evidence");
    assert_eq!(plain(&evidence.expect("evidence").label), "Evidence at B: 2 of 3 required servers");
}

#[test]
#[ignore = "slow: cargo xtask test --full"]
fn the_action_of_guardian_agrees_with_the_clients_and_the_caption() {
    let examples = lessons::of("guardian").examples.iter().enumerate();
    let problems = examples.flat_map(|(index, example)| {
        let step = if index == 0 { 1 } else { 4 };
        sweep(example, (&["lat", "loss", "crash"], step), |figure, scene| {
            let mut guarded = run(&format!("{}&on=on", figure.link(false)));
            guarded.seek(figure.now());
            let other = draw(&mut guarded, 0, (902.0, 460.0));
            guardian_contradiction(figure, scene).or(guardian_contradiction(&guarded, &other))
        })
    });
    assert_none(&problems.collect::<Vec<_>>());
}

/// Compares the note on a late detection in `modes` with its lane and with the result.
fn modes_contradiction(figure: &Figure, scene: &Scene) -> Option<String> {
    let note = texts(scene).find(|text| text.starts_with("unaware for "))?;
    let lane = texts(scene).find(|text| text.ends_with("'s mode")).expect("a lane");
    let (name, delay) = (lane.trim_end_matches("'s mode"), note.trim_start_matches("unaware for "));
    let result = plain(&figure.report().headline.sentence);
    let agrees = !result.contains("noticed the partition")
        || result.starts_with(&format!("{name} noticed the partition after {delay}."));
    (!agrees || !delay.starts_with(char::is_numeric)).then(|| format!("{note}, {lane}, {result}"))
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn the_delay_in_modes_belongs_to_its_lane_and_names_no_mode() {
    let lesson = lessons::of("modes");
    let opening = lesson.first_example();
    // At this latency, the replica is still recovering when the partition begins.
    let cut = lesson.examples.iter().find(|it| it.id == "cut").expect("an example");
    let mut figure = moved(cut, "lat", "200ms");
    assert_eq!(figure.set_panes("timeline"), Ok(()));
    let scene = draw(&mut figure, 0, (902.0, 460.0));
    assert!(texts(&scene).any(|text| text == "E took 199 ms to notice"));
    assert_none(&sweep(opening, (&["wait", "lat", "loss", "crash"], 1), modes_contradiction));
}
