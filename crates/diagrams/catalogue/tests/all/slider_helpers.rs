//! Helpers for tests of the sliders: their measure, and the explanation of their effects.

use crate::helpers::{finish, open, run};
use figure::curves::SampledRun;
use figure::{Action, Figure};

/// Returns the mean of each series at the settings of a link, or NaN if it has none.
pub fn means(link: &str) -> Vec<f64> {
    let mut figure = open(link);
    figure.choose_curves(Vec::new());
    let entry = figure.entry();
    let curves = figure.curves().expect("a measure");
    curves.complete(entry);
    let plan = curves.plan();
    let mean = |series| curves.estimate(&plan.present, series).map_or(f64::NAN, |it| it.mean);
    (0..plan.measure.series.len()).map(mean).collect()
}

/// Returns the values of one sampled run, and the figure that shows the same run.
pub fn sampled_run(link: &str) -> (Vec<f64>, Figure) {
    let mut figure = open(link);
    let link = figure.curves().expect("a measure").plan().present.clone();
    let shown = run(&format!("{link}&seed=3"));
    let mut sampled = SampledRun { link, seed: 3, values: Vec::new() };
    figure.entry().sample(&mut sampled);
    (sampled.values.into_iter().map(|value| value.expect("a value")).collect(), shown)
}

/// Opens a link, changes settings as a reader does, and moves to the end of the run.
pub fn adjusted(link: &str, query: &str) -> Figure {
    let mut figure = run(link);
    assert_eq!(figure.apply_action(&Action::Set(query.to_owned())), Ok(()));
    finish(&mut figure);
    figure
}

/// Checks that the explanation contains `expected_cause`, and then applies its cure.
pub fn apply_cure(figure: &mut Figure, expected_cause: &str) {
    let explanation = figure.report().explanation.expect(expected_cause);
    let cause = explanation.cause.replace('\u{a0}', " ");
    assert!(cause.contains(expected_cause) && cause.chars().count() <= 140, "{cause}");
    let settings = explanation.cure.expect("a cure").settings;
    let pairs: Vec<_> = settings.iter().map(|(id, value)| format!("{id}={value}")).collect();
    assert_eq!(figure.apply_action(&Action::Set(pairs.join("&"))), Ok(()));
    finish(figure);
}
