//! The examples in the lesson files agree with the runs, and follow the rules for guides.

use crate::helpers::{assert_none, selected};
use crate::lessons::{self, Example, Step};
use std::collections::BTreeSet;

/// The longest caption that fits its box, in characters.
const CAPTION_MAX: usize = 170;

#[test]
#[ignore = "slow: cargo xtask test"]
fn every_step_agrees_with_its_run() {
    let mut problems = Vec::new();
    for entry in selected() {
        let file = format!("../../../content/lessons/{}.toml", entry.id);
        let text = std::fs::read_to_string(&file).expect(&file);
        for story in content::story::parse(&text).expect(&file) {
            let found = story.play(&[entry], |_| {}).unwrap_or_else(|problem| vec![problem]);
            problems.extend(found.iter().map(|problem| format!("{file}:{problem}")));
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
    if example.id.is_empty() || example.caption.is_empty() || !example.names.is_empty() {
        problems.push("an example has an id and a caption, and no names".to_owned());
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
            problems.extend(
                found.iter().map(|problem| format!("{}, {}: {problem}", entry.id, example.id)),
            );
        }
    }
    assert_none(&problems);
}
