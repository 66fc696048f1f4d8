//! After a control moves, the figure rests on one finding, whichever way the reader came.

use crate::controls::{CAUSE_MAX, Move, apply, moves, moves_of};
use crate::first_screen::{SIZES, draw, draw_everywhere};
use crate::helpers::{assert_none, open, opening, selected, visible_controls};
use figure::Figure;
use figure::image::{PrintOptions, print_scene};
use sampling::cases;
use scene::{Item, Scene, Unfitted};
use scene_checks::Legibility;

/// Returns the labels of the main picture that are covered or missing, at every size.
pub fn label_problems(figure: &mut Figure) -> Vec<String> {
    let mut problems = Vec::new();
    for (name, scene) in draw_everywhere(figure, 0) {
        let dropped = scene.unfitted.iter().filter(|it| matches!(it, Unfitted::Dropped(_)));
        let found = dropped.map(|it| format!("{it:?}")).chain(scene.covered_texts());
        problems.extend(found.map(|problem| format!("{name}: {problem}")));
    }
    problems
}

fn moved(id: &str, walk: &[&Move]) -> Figure {
    let mut figure = opening(id);
    for change in walk {
        apply(&mut figure, change);
    }
    figure
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn a_move_rests_on_the_finding_and_its_link_shows_the_same() {
    let mut problems = Vec::new();
    for entry in selected() {
        let untouched = opening(entry.id);
        let is_change = |(id, value): &Move| {
            !entry.subjects.contains(id) && untouched.param_value(id).as_ref() != Some(value)
        };
        for change in moves(&untouched).into_iter().filter(is_change) {
            let mut figure = moved(entry.id, &[&change]);
            let link = figure.link(true).to_string();
            let mut reopened = open(&link);
            while reopened.work(10_000) {}
            let [shown, linked] = [&figure, &reopened].map(Figure::report);
            let mut report =
                |problem: String| problems.push(format!("{change:?} {link}: {problem}"));
            match &shown.caption {
                None => report(format!("the playhead misses the moment of {:?}", shown.headline)),
                Some(text) if text.chars().count() > CAUSE_MAX => {
                    report(format!("too long: {text}"));
                }
                Some(_) => {}
            }
            if (&shown.caption, &shown.headline) != (&linked.caption, &linked.headline) {
                report(format!("{:?} opens as {:?}", shown.headline, linked.headline));
            }
            if draw(&mut figure, 0, SIZES[0]).items != draw(&mut reopened, 0, SIZES[0]).items {
                report("the link opens another picture".to_owned());
            }
        }
    }
    assert_none(&problems);
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn three_moves_of_a_control_and_back_restore_the_run() {
    let mut problems = Vec::new();
    for entry in selected() {
        let mut untouched = opening(entry.id);
        let expected = (untouched.link(false), untouched.hash());
        for spec in
            visible_controls(&untouched).into_iter().filter(|it| !entry.subjects.contains(&it.id))
        {
            let (all, back) =
                (moves_of(spec), (spec.id, untouched.param_value(spec.id).expect("a value")));
            for first in cases(0..all.len(), entry.number.into()) {
                for stride in [1, all.len() - 1] {
                    let walk = [0, 1, 2].map(|index| &all[(first + index * stride) % all.len()]);
                    let mut figure = moved(entry.id, &walk);
                    let is_direct = figure.link(false) == moved(entry.id, &walk[2..]).link(false);
                    apply(&mut figure, &back);
                    if !is_direct || (figure.link(false), figure.hash()) != expected {
                        problems.push(format!("{walk:?} leaves a trace: {}", figure.link(false)));
                    }
                }
            }
        }
    }
    assert_none(&problems);
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn a_slider_returns_to_its_run_although_another_moves_in_between() {
    let mut problems = Vec::new();
    for entry in selected() {
        let untouched = opening(entry.id);
        let mut sliders = visible_controls(&untouched);
        sliders.retain(|spec| figure::curves::grid::is_slider(spec));
        let Some(other) = sliders.pop() else { continue };
        let back = |id| (id, untouched.param_value(id).expect("a value"));
        let positions = |figure: &Figure| -> Vec<_> {
            entry.controls.iter().map(|id| figure.param_value(id)).collect()
        };
        for change in cases(sliders.into_iter().flat_map(moves_of), entry.number.into()) {
            let figure = moved(entry.id, &[&change, &back(other.id), &back(change.0)]);
            if positions(&figure) == positions(&untouched)
                && figure.link(false) != untouched.link(false)
            {
                problems.push(format!("{change:?} leaves a trace: {}", figure.link(false)));
            }
        }
    }
    assert_none(&problems);
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn a_scripted_opening_keeps_its_result_on_a_worse_network() {
    let mut problems = Vec::new();
    for entry in selected() {
        let untouched = opening(entry.id);
        if untouched.param_value("pace").as_deref() != Some("manual") {
            continue;
        }
        let latency =
            visible_controls(&untouched).into_iter().find(|it| ["lat", "scale"].contains(&it.id));
        let latency = latency.expect("a latency slider");
        let text = untouched.param_value(latency.id).expect("a value");
        let usual: u64 =
            text.parse().or_else(|_| params::parse_duration_us(&text)).expect("a latency");
        let expected = untouched.report().headline.title;
        for step in 1..=10 {
            let slower = (latency.id, latency.text(usual + usual * step / 5));
            for change in [("loss", format!("{step}%")), ("crash", step.to_string()), slower] {
                let title = moved(entry.id, &[&change]).report().headline.title;
                // The result of `latency` is the time that an answered read took.
                let is_measured = entry.id == "latency" && title.starts_with("Your read takes");
                if title != expected && !is_measured {
                    problems.push(format!("{} {change:?}: {title}, not {expected}", entry.id));
                }
            }
        }
    }
    assert_none(&problems);
}

#[test]
fn a_static_image_has_the_title_of_its_finding_and_keeps_its_size() {
    let mut figure = opening("cap");
    let title = figure.report().headline.lines().0.to_owned();
    let count = |scene: &Scene| {
        scene
            .items
            .iter()
            .filter(|it| matches!(it, Item::Text { text, .. } if *text == title))
            .count()
    };
    let options = PrintOptions::for_view(0, "cap");
    let image = print_scene(&mut figure, &options);
    assert_eq!((count(&image), (image.width, image.height)), (1, options.size));
    assert_eq!(count(&draw(&mut figure, 0, SIZES[0])), 0);
}

#[test]
fn a_moved_slider_shows_the_run_that_was_computed_for_its_plan() {
    let mut figure = opening("modes");
    figure.adjust("lat", "15ms");
    assert!(figure.now() < figure.end());
    assert_eq!(figure.computed_until(), figure.end());
    assert_eq!(figure.hash(), open(&figure.link(false).to_string()).hash());
}
