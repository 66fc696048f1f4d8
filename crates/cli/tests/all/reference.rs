//! Each link in the reference opens without warnings, and its run shows the claimed result.

use figure::image;
use figure::{Figure, Report};
use lessons::{Expectations, Observed};
use machine::Time;
use reference::{Expectation, Run, dualities, numbered_tables, runs};
use std::collections::BTreeSet;

fn complete_run(link: &str) -> Figure {
    let (mut figure, warnings) = lab::open::link(link).expect(link);
    assert_eq!(warnings, [], "{link}");
    assert_eq!(image::run_to_end(&mut figure), None, "{link}");
    figure
}

/// Returns a metric's text with its unit.
fn metric(report: &Report, id: &str) -> Option<String> {
    let metric = report.metrics.iter().find(|metric| metric.id == id)?;
    Some(format!("{} {}", metric.text(), metric.unit).trim_end().to_owned())
}

/// Returns a message for each claim about a run that is false at the figure's playhead.
fn false_claims(run: &Run, figure: &Figure) -> Vec<String> {
    let mut messages = Vec::new();
    for claim in run.also.iter().chain([&run.shows]) {
        let mut expected = Expectations::default();
        let (map, id, value) = match claim {
            Expectation::Holds(id) => (&mut expected.verdict, id, "holds"),
            Expectation::Violated(id) => (&mut expected.verdict, id, "violated"),
            Expectation::Label(id, label) => (&mut expected.verdict, id, label.as_str()),
            Expectation::Metric(id, text) => (&mut expected.metric, id, text.as_str()),
        };
        map.insert(id.to_owned(), value.to_owned());
        let unmet = expected.unmet(Observed { figure, since: Time::ZERO, log: &[] });
        messages.extend(unmet.into_iter().map(|it| it.message));
    }
    if let Some(id) = run.shows.verdict_id() {
        let verdicts = figure.report().verdicts.into_iter();
        let wrong = verdicts.filter(|it| it.id == id && !it.explanation.contains(&run.reason));
        messages
            .extend(wrong.map(|it| format!("expected {:?} in {:?}", run.reason, it.explanation)));
    }
    messages
}

#[test]
#[ignore = "slow: cargo xtask test --full"]
fn every_run_has_its_expected_results() {
    let mut failures = Vec::new();
    for link in runs().map(|run| run.link.as_str()).collect::<BTreeSet<_>>() {
        let mut figure = complete_run(link);
        figure.seek(figure.end());
        for run in runs().filter(|run| run.link == link) {
            let messages = false_claims(run, &figure);
            failures.extend(messages.iter().map(|message| format!("{link}\n  {message}")));
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

/// The verdict `available` would already be violated by a single unanswered request.
#[test]
fn no_request_is_answered_during_the_hang() {
    let step = lessons::tours::all_steps().find(|step| step.id == "hang").expect("the first step");
    let mut figure = complete_run(&step.step.link);
    let [at_pause, at_resume, end] = [Time::s(5), Time::s(52), figure.end()].map(|at| {
        figure.seek(at);
        let report = figure.report();
        ["reads", "writes"].map(|id| metric(&report, id).expect(id))
    });
    assert_eq!(at_pause, at_resume);
    assert_ne!(at_resume, end);
}

#[test]
fn each_store_links_only_to_runs_of_a_class_that_its_row_names() {
    let table =
        numbered_tables().iter().find(|table| table.id == "systems").expect("the table of stores");
    let mut checked = 0;
    for row in &table.rows {
        for expected in row.runs.iter().flat_map(|run| run.also.iter().chain([&run.shows])) {
            if let Expectation::Label(id, label) = expected
                && id == "class"
            {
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
    for duality in dualities() {
        let pair = lab::compare::Comparison::new(duality.runs().map(|run| run.link.as_str()));
        let (mut pair, _) = pair.expect(&duality.id);
        while pair.work() {}
        assert!(pair.interpolation().is_some() && pair.divergence().is_some(), "{}", duality.id);
    }
}
