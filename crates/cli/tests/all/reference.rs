//! Each link in the reference chapter opens without warnings, and its run shows the claimed result.

use chapter::reference::{BOARD, DEBUGGING, DUALITIES, Expectation, INSIGHTS, Run, TABLES};
use figure::image;
use figure::{Figure, Report, Verdict, VerdictStatus};
use machine::Time;
use std::collections::{BTreeMap, BTreeSet};

/// Each run that the page leads to, once.
fn runs() -> BTreeSet<Run> {
    let of_rows =
        TABLES.iter().chain([&DEBUGGING]).flat_map(|table| table.rows).flat_map(|row| row.runs);
    let of_insights = INSIGHTS.iter().flat_map(|insight| insight.runs);
    let of_poles = DUALITIES.iter().flat_map(|duality| &duality.poles).map(|pole| &pole.run);
    of_rows.chain(of_insights).chain(of_poles).chain([&BOARD]).copied().collect()
}

fn computed(link: &str) -> Box<dyn Figure> {
    let (mut figure, issues) = lab::open::link(link).expect(link);
    assert_eq!(issues, [], "{link}");
    assert_eq!(image::run_to_end(figure.as_mut()), None, "{link}");
    figure
}

fn final_report(link: &str) -> Report {
    let mut figure = computed(link);
    figure.seek(figure.end());
    figure.report()
}

/// Returns a metric's text with its unit.
fn metric(report: &Report, id: &str) -> Option<String> {
    let metric = report.readout.iter().find(|metric| metric.id == id)?;
    Some(format!("{} {}", metric.text(), metric.unit).trim_end().to_owned())
}

/// Returns the actual result if it differs from the expected one. A verdict's explanation must
/// contain `reason`. A verdict that the run never tested does not count as holding.
fn mismatch(report: &Report, expected: Expectation, reason: &str) -> Option<String> {
    let (id, is_met): (_, &dyn Fn(&Verdict) -> bool) = match expected {
        Expectation::Holds(id) => (id, &|it| it.standing == VerdictStatus::Holds && !it.waiting),
        Expectation::Violated(id) => (id, &|it| it.standing == VerdictStatus::Violated),
        Expectation::Says(id, label) => (id, &move |it| it.label == label),
        Expectation::Reads(id, text) => {
            let actual = metric(report, id);
            return (actual.as_deref() != Some(text)).then(|| format!("{actual:?}"));
        }
    };
    let actual = report.verdicts.iter().find(|verdict| verdict.id == id);
    (!actual.is_some_and(|it| is_met(it) && it.why.contains(reason))).then(|| format!("{actual:?}"))
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn every_run_shows_what_is_said_of_it() {
    let mut reports = BTreeMap::new();
    let mut failures = Vec::new();
    for Run { link, shows, also, reason, .. } in runs() {
        let report = reports.entry(link).or_insert_with(|| final_report(link));
        for (expected, reason) in also.iter().map(|it| (*it, "")).chain([(shows, reason)]) {
            if let Some(actual) = mismatch(report, expected, reason) {
                failures.push(format!("{link}\n  expected {expected:?} {reason}\n  got {actual}"));
            }
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

/// The verdict `available` would already be violated by a single unanswered request.
#[test]
fn no_request_is_answered_during_the_hang() {
    let step = lessons::tours::all_steps().find(|step| step.id == "hang").expect("the first step");
    let mut figure = computed(&step.step.link);
    let [frozen, waking, end] = [Time::s(5), Time::s(52), figure.end()].map(|at| {
        figure.seek(at);
        let report = figure.report();
        ["reads", "writes"].map(|id| metric(&report, id).expect(id))
    });
    assert_eq!(frozen, waking);
    assert_ne!(waking, end);
}

#[test]
fn each_store_links_only_to_runs_of_a_class_that_its_row_names() {
    let table = TABLES.iter().find(|table| table.id == "systems").expect("the table of stores");
    let mut checked = 0;
    for row in table.rows {
        for expected in row.runs.iter().flat_map(|run| run.also.iter().chain([&run.shows])) {
            if let Expectation::Says("class", label) = expected {
                let class = label.rsplit(' ').next().expect("a class");
                assert!(row.cells.iter().any(|cell| cell.contains(class)), "{}: {class}", row.id);
                checked += 1;
            }
        }
    }
    assert_ne!(checked, 0);
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn a_slider_leads_from_one_pole_of_each_duality_to_the_other() {
    for duality in DUALITIES {
        let pair = lab::compare::Comparison::new(duality.poles.map(|pole| pole.run.link));
        let (mut pair, _) = pair.expect(duality.id);
        while pair.work() {}
        assert!(pair.interpolation().is_some() && pair.divergence().is_some(), "{}", duality.id);
    }
}
