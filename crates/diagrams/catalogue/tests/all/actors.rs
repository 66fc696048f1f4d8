//! A caption's subject is in the picture, and does its verb.

mod rules;

use crate::helpers::{assert_none, finish, opening, selected, subject_example, visible_controls};
use crate::instants::moved_starts;
use figure::curves::grid;
use figure::{Entry, Figure};

/// Returns a page's start, and the page after each other value of each visible menu or switch.
fn starts(entry: &Entry) -> Vec<(String, Figure)> {
    let page = opening(entry.id);
    let mut starts = vec![("start".to_owned(), opening(entry.id))];
    for spec in visible_controls(&page).into_iter().filter(|spec| !grid::is_slider(spec)) {
        let values = (spec.min..=spec.max).map(|value| spec.text(value));
        for value in values.filter(|it| page.param_value(spec.id).as_ref() != Some(it)) {
            let example =
                entry.subjects.contains(&spec.id).then(|| subject_example(entry, spec.id, &value));
            let figure = example.unwrap_or_else(|| {
                let mut figure = opening(entry.id);
                figure.adjust(spec.id, &value);
                figure
            });
            starts.push((format!("{}={value}", spec.id), figure));
        }
    }
    starts
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn during_every_cue_its_actors_are_drawn_and_its_key_messages_move() {
    let mut problems = Vec::new();
    for entry in selected() {
        for (name, mut figure) in starts(entry) {
            finish(&mut figure);
            let found = rules::problems(&mut figure).into_iter();
            problems.extend(found.map(|problem| format!("{}, {name}, {problem}", entry.id)));
        }
    }
    assert_none(&problems);
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn after_any_move_the_starts_panes_draw_the_actors_of_every_cue() {
    let mut problems = Vec::new();
    for entry in selected() {
        for (name, mut figure) in moved_starts(entry) {
            let found = rules::actor_problems(&mut figure).into_iter();
            problems.extend(found.map(|problem| format!("{}, {name}, {problem}", entry.id)));
        }
    }
    assert_none(&problems);
}
