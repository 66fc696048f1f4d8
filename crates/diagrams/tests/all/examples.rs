//! The examples and tasks in the lesson files agree with the runs, and follow the rules for guides.

use crate::reader::{assert_none, finish, open, selected};
use figure::{Figure, Frame};
use lessons::{Example, Step};
use machine::Time;
use scene::{Scene, Target};
use std::collections::BTreeSet;

/// The longest caption that fits its box, in characters.
const CAPTION_MAX: usize = 170;

/// Returns true if the item that a step highlights is in the page, or in the step's view.
fn exists(figure: &mut dyn Figure, view: Option<usize>, item: &str) -> bool {
    match item.split_once(':') {
        None if item == "result" => true,
        Some(("control", id)) => figure.entry().controls.contains(&id),
        _ => {
            let mut scene = Scene::default();
            figure.draw(Frame { width: 902.0, height: 460.0, view, zoom: 1.0 }, &mut scene);
            scene.hits.iter().any(|hit| hit.matches(&Target::parse(item)))
        }
    }
}

/// Checks a step against its run. The event log starts at `since`.
fn run_problems(figure: &mut dyn Figure, step: &Step, since: Time) -> Vec<String> {
    figure.seek(since);
    figure.take_log_lines();
    figure.seek(step.at);
    let log = figure.take_log_lines();
    let mut problems = step.expect.failures(&figure.report(), &log);
    problems.extend(figure.warnings().iter().map(|warning| warning.message.clone()));
    if step.at > figure.end() {
        problems.push(format!("the run ends at {} s", figure.end()));
    }
    match figure.entry().view_index(step.view.as_deref()) {
        Ok(view) => {
            let missing = step.highlight.iter().filter(|item| !exists(figure, view, item));
            problems.extend(missing.map(|item| format!("cannot highlight {item}")));
        }
        Err(warning) => problems.push(warning.message),
    }
    problems
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn every_step_agrees_with_its_run() {
    let mut problems = Vec::new();
    for entry in selected() {
        for example in &lessons::of(entry.id).examples {
            for steps in example.opening_and_steps().chunk_by(|a, b| a.link == b.link) {
                let mut figure = open(&steps[0].link);
                assert_eq!(figure.entry().id, entry.id, "example {}", example.id);
                finish(figure.as_mut());
                let mut previous = Time::ZERO;
                for step in steps {
                    let since = if previous < step.at { previous } else { Time::ZERO };
                    let name = format!("{}, example {}, {} s", entry.id, example.id, step.at);
                    let found = run_problems(figure.as_mut(), step, since);
                    problems.extend(found.into_iter().map(|it| format!("{name}: {it}")));
                    previous = step.at;
                }
            }
        }
    }
    assert_none(&problems);
}

fn sentence_count(caption: &str) -> usize {
    let caption = caption.replace("et al. ", "");
    1 + [". ", "? ", "! "].iter().map(|end| caption.matches(end).count()).sum::<usize>()
}

/// Checks the rules that need no run.
fn form_problems(example: &Example) -> Vec<String> {
    let mut problems = Vec::new();
    let steps = example.steps();
    for Step { caption, .. } in example.opening_and_steps() {
        if sentence_count(&caption) > 2 || caption.chars().count() > CAPTION_MAX {
            problems.push(format!("this caption is too long: {caption}"));
        }
    }
    if example.opening().expect.is_empty() {
        problems.push("the opening has no expectation".to_owned());
    }
    let questions = steps.iter().filter(|step| step.question.is_some()).count();
    if questions != usize::from(!steps.is_empty()) {
        problems.push(format!("a guide asks one question, and this one asks {questions}"));
    }
    for (index, step) in steps.iter().enumerate() {
        let Some(question) = &step.question else { continue };
        if question.answers.len() < 2 || !question.answers.contains(&question.correct) {
            problems.push("the correct answer must be one of several answers".to_owned());
        }
        if steps.get(index + 1).is_none_or(|next| next.expect.is_empty()) {
            problems.push("the step after a question must expect the answer".to_owned());
        }
    }
    problems
}

#[test]
fn guides_are_short_and_ask_one_question() {
    let mut problems = Vec::new();
    for entry in selected() {
        let lesson = lessons::of(entry.id);
        let ids: BTreeSet<_> = lesson.examples.iter().map(|example| &example.id).collect();
        assert_eq!(ids.len(), lesson.examples.len(), "{}: two examples share an id", entry.id);
        for (index, example) in lesson.examples.iter().enumerate() {
            let mut found = form_problems(example);
            let count = example.steps().len();
            if count > 7 || (index == 0 && count < 4) {
                found.push(format!("the guide has {count} steps"));
            }
            problems.extend(found.iter().map(|it| format!("{}, {}: {it}", entry.id, example.id)));
        }
    }
    assert_none(&problems);
}

#[test]
fn the_lesson_and_the_diagram_have_the_same_tasks() {
    for entry in selected() {
        let lesson = lessons::of(entry.id);
        let links = lesson.examples.iter().map(|example| &*example.link).chain([entry.id]);
        let reported = links.flat_map(|link| open(link).report().tasks).map(|(id, _)| id);
        let written: BTreeSet<&str> = lesson.tasks.iter().map(|task| &*task.id).collect();
        assert_eq!(reported.collect::<BTreeSet<_>>(), written, "{}", entry.id);
        let mut hints = lesson.tasks.iter().flat_map(|task| &task.hints);
        assert!(!written.is_empty() && hints.all(|hint| !hint.is_empty()), "{}", entry.id);
    }
}
