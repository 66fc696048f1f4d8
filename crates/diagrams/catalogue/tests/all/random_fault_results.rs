//! A result that a random fault has made worse names that fault, and its cure removes the fault.

use crate::helpers::{assert_none, opening, selected};
use figure::{Figure, Report, Tone};

/// Each random fault's key, its value, and the words of which a text about it has one.
const FAULTS: [(&str, &str, &[&str]); 2] =
    [("loss", "50%", &["loss", "lost", "loses"]), ("crash", "60", &["crash", "down"])];

/// Moves controls as a reader does, and returns the report on which the figure then rests.
fn report_after(figure: &mut Figure, settings: &[(&str, String)]) -> Report {
    for (key, value) in settings {
        figure.adjust(key, value);
    }
    while figure.work(10_000) {}
    while figure.report().headline.tone == Tone::Waiting && figure.work_auxiliary(100_000) {}
    figure.report()
}

/// Returns true if a result is graver than another, or is another measurement.
fn is_worse(faulty: &Report, calm: &Report) -> bool {
    match (faulty.headline.tone, calm.headline.tone) {
        (Tone::Violated, Tone::Holds | Tone::Measured) | (Tone::Measured, Tone::Holds) => true,
        (Tone::Measured, Tone::Measured) => faulty.headline.title != calm.headline.title,
        _ => false,
    }
}

#[test]
#[ignore = "slow: cargo xtask test --full"]
fn a_worse_result_names_its_random_fault_and_the_cure_removes_it() {
    let (mut problems, mut worse) = (Vec::new(), 0);
    for entry in selected() {
        for (key, value, words) in FAULTS {
            // In `partitions`, the key `loss` belongs to the faulty links that the diagram studies.
            let key = if (entry.id, key) == ("partitions", "loss") { "base" } else { key };
            let Some(spec) = entry.specs.iter().find(|it| it.id == key) else { continue };
            for seed in sampling::seeds(57) {
                let mut figure = opening(entry.id);
                if !spec.applies(|id| figure.param_value(id)) {
                    continue;
                }
                let seeded = [("seed", (seed + 1).to_string()), (key, spec.text(0))];
                let calm = report_after(&mut figure, &seeded);
                let faulty = report_after(&mut figure, &[(key, value.to_owned())]);
                if !is_worse(&faulty, &calm) {
                    continue;
                }
                worse += 1;
                let Report { headline, note, caption, explanation, .. } = faulty;
                let (link, caption) = (figure.link(true), caption.unwrap_or_default());
                let texts = [&*headline.title, &headline.sentence, note.unwrap_or(""), &caption];
                let texts = texts.join(" ");
                if !words.iter().any(|word| texts.to_lowercase().contains(word)) {
                    problems.push(format!("{link} does not name its {key}: {texts}"));
                }
                let settings = explanation.and_then(|it| it.cure).map_or_default(|it| it.settings);
                if !settings.contains(&(key, spec.text(0))) {
                    problems.push(format!("{link} has the cure {settings:?}: {texts}"));
                }
            }
        }
    }
    assert_none(&problems);
    assert!(worse > 0 || selected().len() < 3, "no fault has made a result worse");
}

#[test]
fn a_result_without_an_explanation_of_its_own_names_the_crashes() {
    let mut figure = opening("modes");
    let report = report_after(&mut figure, &[("crash", "60".to_owned())]);
    assert_eq!(report.headline.title, "No side has a majority");
    assert_eq!(report.note, Some("Random crashes have changed this result."));
    let cure = report.explanation.and_then(|it| it.cure).expect("a cure");
    let cured = report_after(&mut figure, &cure.settings);
    assert_eq!((&*cured.headline.title, cured.note), ("Partition detected late", None));
}
