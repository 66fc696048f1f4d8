//! The sliders' curves, the runs behind them, and the picture that a reader sees after a change.

use crate::helpers::{amount, finish, open, opening, run, selected, violated};
use figure::curves::{Curves, Progress, RUNS, SampledRun};
use figure::{Action, Figure, Frame, Tone};
use scene::{Scene, Target};

/// Computes the curves of the given sliders.
fn curves<'a>(figure: &'a mut Figure, ids: &[&str]) -> &'a Curves {
    let entry = figure.entry();
    figure.choose_curves(ids.iter().map(|id| (*id).to_owned()).collect());
    let curves = figure.curves().expect("a diagram with curves");
    curves.complete(entry);
    curves
}

/// Returns the mean of each quantity at the present settings.
fn means(figure: &mut Figure) -> Vec<f64> {
    let curves = curves(figure, &[]);
    let series = 0..curves.plan().measure.series.len();
    series
        .map(|index| curves.estimate(&curves.plan().present, index).expect("a value").mean)
        .collect()
}

fn adjusted(id: &str, changes: &[(&str, &str)]) -> Figure {
    changed(opening(id), changes)
}

fn changed(mut figure: Figure, changes: &[(&str, &str)]) -> Figure {
    for (key, value) in changes {
        assert_eq!(figure.adjust(key, value).warning, None);
    }
    while figure.work(10_000) {}
    figure
}

#[test]
fn every_diagram_with_a_network_slider_has_curves() {
    for entry in selected() {
        let has_curves = !["bivalence", "layers"].contains(&entry.id);
        assert_eq!(entry.sampler.is_some(), has_curves, "{}", entry.id);
        assert_eq!(entry.view_ids().any(|id| id == "runs"), has_curves, "{}", entry.id);
    }
}

#[test]
fn choosing_availability_turns_failed_requests_into_stale_reads() {
    let available = means(&mut opening("cap"));
    let consistent = means(&mut adjusted("cap", &[("mode", "cp")]));
    assert!(available[0] == 0.0 && available[1] > 5.0, "{available:?}");
    assert!(consistent[0] > 20.0 && consistent[1] == 0.0, "{consistent:?}");
}

#[test]
fn a_sampled_run_has_the_numbers_of_the_run_that_its_link_shows() {
    for link in ["cap?v=2&loss=5%", "cap?v=2&mode=cp&crash=30", "quorums?v=2&r=1&w=1&loss=5%"] {
        for seed in 1..=4 {
            let mut sampled = SampledRun { link: link.to_owned(), seed, values: Vec::new() };
            let shown = run(&format!("{link}&seed={seed}"));
            shown.entry().sample(&mut sampled);
            let outcomes = shown.history().into_iter().map(|event| event.kind);
            let outcomes: Vec<_> =
                outcomes.filter(|kind| *kind != figure::HistoryEventKind::Invoke).collect();
            let failed =
                outcomes.iter().filter(|kind| **kind != figure::HistoryEventKind::Ok).count();
            let counts = [failed as f64, amount(&shown, "stale")];
            for (share, count) in sampled.values.iter().zip(counts) {
                let expected = 100.0 * count / outcomes.len() as f64;
                let is_equal = share.is_some_and(|share| (share - expected).abs() < 0.001);
                assert!(is_equal, "{link}, seed {seed}: {share:?} is not {expected}");
            }
        }
    }
}

#[test]
fn the_coarse_curve_comes_first_and_a_slider_keeps_its_own_curve() {
    let progress = |figure: &mut Figure| {
        let curves = figure.curves().expect("curves");
        curves.progress(curves.plan().curve.as_ref().expect("a curve"))
    };
    let mut figure = opening("cap");
    let entry = figure.entry();
    figure.enlarge_curve("loss");
    assert_eq!(progress(&mut figure), Progress::Pending);
    // The present value is one of the seven points of the coarse curve.
    for (count, expected) in [(7 * 4, Progress::Coarse), (usize::MAX, Progress::Final)] {
        let curves = figure.curves().expect("curves");
        let mut runs = curves.take_pending(count);
        assert!(runs.len() <= 13 * RUNS, "only one curve is computed");
        runs.iter_mut().for_each(|run| entry.sample(run));
        curves.add_results(runs);
        assert_eq!(progress(&mut figure), expected);
    }

    figure.adjust("loss", "25%");
    assert_eq!(progress(&mut figure), Progress::Final);
    figure.enlarge_curve("lat");
    assert_eq!(progress(&mut figure), Progress::Pending);
}

#[test]
fn runs_that_are_too_long_are_not_sampled() {
    let mut figure = open("cap?len=3600s&rate=100");
    let computed = curves(&mut figure, &["loss"]);
    assert_eq!(computed.runs(&computed.plan().present).count(), 1);
    let note = computed.view(280.0, 120.0).expect("a chart").note;
    assert!(note.contains("too long to sample"), "{note}");
}

#[test]
fn slow_votes_are_explained_and_a_longer_election_timeout_fixes_them() {
    let changes = [("et", "150ms"), ("mode", "cp"), ("lat", "200ms")];
    let mut figure = changed(crate::helpers::former_start("cap"), &changes);
    let explanation = figure.report().explanation.expect("a cause");
    assert!(explanation.cause.starts_with("A vote takes 400 ms to come back"), "{explanation:?}");
    assert!(means(&mut figure)[0] > 99.0);
    for (id, value) in explanation.cure.expect("a cure").settings {
        assert_eq!(figure.adjust(id, &value).warning, None);
    }
    assert!(means(&mut figure)[0] < 10.0);
    while figure.work(10_000) {}
    assert_eq!(figure.report().explanation, None);
}

#[test]
fn an_available_store_that_fails_at_high_latency_explains_the_cause() {
    let changes = [("r", "2"), ("w", "2"), ("lat", "500ms")];
    let report = changed(crate::helpers::former_start("cap"), &changes).report();
    let explanation = report.explanation.expect("a cause");
    assert!(explanation.cause.contains("1 s, but a client waits only 200 ms"), "{explanation:?}");
    assert_eq!(report.headline.title, "Not available");
    assert!(!report.headline.sentence.contains("linearizable"), "{:?}", report.headline);
}

#[test]
fn a_dot_opens_its_own_run() {
    let mut figure = opening("cap");
    curves(&mut figure, &["loss"]);
    let view = figure.entry().view_index(Some("runs")).expect("a view");
    let mut scene = Scene::default();
    figure.draw(Frame { width: 902.0, height: 460.0, view, zoom: 1.0 }, &mut scene);
    let dot = scene.hits.iter().find(|hit| hit.label.starts_with("Run 5, with message loss 25 %"));
    let action = figure.menu(&dot.expect("a dot").target).remove(0).action;
    figure.apply_action(&action).expect("the run");
    let values = ["loss", "seed", "pace"].map(|id| figure.param_value(id).expect(id));
    assert_eq!(values, ["25%", "5", "rate"]);
    assert_eq!(figure.menu(&Target::parse("sample:9999")), []);
    assert!(figure.apply_action(&Action::Sample("loss=1%&seed=x".to_owned())).is_err());
}

#[test]
fn each_mechanism_has_an_example_that_fails_without_it() {
    let entry = opening("guardian").entry();
    let spec =
        entry.specs.iter().find(|spec| entry.subjects.contains(&spec.id)).expect("a subject");
    for value in (spec.min..=spec.max).map(|value| spec.text(value)) {
        let mut figure = crate::helpers::subject_example(entry, spec.id, &value);
        assert_eq!(figure.report().headline.tone, Tone::Violated, "{value}");
        let [without, with, ..] = means(&mut figure)[..] else { panic!("two quantities") };
        assert!(without > with, "{value}: {without} % without and {with} % with the mechanism");
        finish(&mut figure);
        assert_ne!(violated(&figure), [""; 0], "{value}");
    }
}
