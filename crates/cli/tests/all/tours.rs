//! The files in `content/tours/` are well formed, and each step agrees with its run.

use content::lessons::Observed;
use content::reference;
use content::tours::{self, TourStep};
use figure::{Figure, Frame, image};
use machine::Time;
use std::collections::BTreeSet;

/// Returns true if the static image of a step has a label. The tested draft leaves most of them out.
pub fn has_picture(figure: &mut Figure, view: Option<&str>) -> bool {
    let view = figure.entry().view_index(view).unwrap_or_default();
    let frame = Frame { width: 640.0, height: 440.0, view, zoom: 1.0 };
    image::render_svg(figure, frame, svg::Coloring::Auto).contains("<text")
}

#[test]
fn a_tour_has_six_to_ten_steps_and_every_id_is_unique() {
    for tour in tours::all() {
        assert!((6..=10).contains(&tour.steps.len()), "{}", tour.id);
        let distances = tour.transfer.iter().map(|question| &question.distance);
        assert!(distances.eq(["Near", "Medium", "Far"]), "{}", tour.id);
    }
    let mut ids: BTreeSet<_> = tours::all().iter().map(|tour| &tour.id).collect();
    for TourStep { id, question, .. } in tours::all_steps() {
        assert!(ids.insert(id) && question.answers.len() > 1, "{id}");
    }
}

#[test]
fn every_source_is_listed_in_the_reference() {
    for TourStep { id, source, .. } in tours::all_steps() {
        assert!(reference::source_named(source).is_some(), "{id}: {source}");
    }
}

/// Readers' browsers store a prediction as the position of an answer, so the answers must not move.
#[test]
fn the_correct_answers_keep_their_positions() {
    // The ids of the steps whose correct answer is the second, the first and the third.
    let second = "hang wait-for-all answer-anyway adversary on-time rounds lease late-write \
                  fencing retry mode streams frontier pick-two longer-timeout a-bug";
    let first = "wait-for-one majority by-chance coin liars nearby cache impossible quorums-meet \
                 last-writer";
    for (index, ids) in [first, second, "silence refuse distance ages"].into_iter().enumerate() {
        for id in ids.split(' ') {
            let step = tours::all_steps().find(|step| step.id == id).expect(id);
            assert_eq!(step.correct_index, index, "{id}");
        }
    }
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn every_step_agrees_with_its_run() {
    let mut problems = Vec::new();
    for TourStep { id, step, .. } in tours::all_steps() {
        let (mut figure, warnings) = lab::open::link(&step.link).expect(id);
        assert_eq!(warnings, [], "{id}");
        assert_eq!(image::run_to_end(&mut figure), None, "{id}");
        figure.seek(Time::ZERO);
        figure.take_log_lines();
        figure.seek(figure.end());
        let log = figure.take_log_lines();
        let observed = Observed { figure: &figure, since: Time::ZERO, log: &log };
        let failures = step.expect.unmet(observed).into_iter().map(|unmet| unmet.message);
        let unknown_view = figure.entry().view_index(step.view.as_deref()).err();
        let messages = failures.chain(unknown_view.map(|warning| warning.message));
        problems.extend(messages.map(|message| format!("{id}: {message}")));
        figure.seek(figure.representative_time());
        assert!(has_picture(&mut figure, step.view.as_deref()), "{id}");
    }
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}
