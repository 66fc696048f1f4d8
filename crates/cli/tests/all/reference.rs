//! Each link in the reference chapter opens without warnings, and its run shows the claimed result.

use chapter::reference::{BOARD, DEBUGGING, DUALITIES, Expectation, INSIGHTS, Run, TABLES, tours};
use figure::image;
use figure::{Report, VerdictStatus};
use std::collections::BTreeSet;

/// Each run that the page leads to, once.
fn runs() -> BTreeSet<Run> {
    let of_rows =
        TABLES.iter().chain([&DEBUGGING]).flat_map(|table| table.rows).flat_map(|row| row.runs);
    let of_insights = INSIGHTS.iter().flat_map(|insight| insight.runs);
    let of_poles = DUALITIES.iter().flat_map(|duality| &duality.poles).map(|pole| &pole.run);
    let of_stops = tours::all_steps().map(|stop| &stop.run).chain([&BOARD]);
    of_rows.chain(of_insights).chain(of_poles).chain(of_stops).copied().collect()
}

fn judged(link: &str) -> Report {
    let (mut figure, issues) = lab::open::link(link).expect(link);
    assert_eq!(issues, [], "{link}");
    assert_eq!(image::run_to_end(figure.as_mut()), None, "{link}");
    figure.seek(figure.end());
    figure.report()
}

/// What the run has of the kind that is looked for.
fn found(report: &Report, shows: Expectation) -> Option<Expectation> {
    let verdict = |id| report.verdicts.iter().find(|verdict| verdict.id == id);
    match shows {
        Expectation::Holds(id) | Expectation::Violated(id) => match verdict(id)?.standing {
            VerdictStatus::Holds => Some(Expectation::Holds(id)),
            VerdictStatus::Violated => Some(Expectation::Violated(id)),
            VerdictStatus::Unknown => None,
        },
        Expectation::Says(id, text) => (verdict(id)?.label == text).then_some(shows),
        Expectation::Reads(id, text) => {
            let reading = report.readout.iter().find(|reading| reading.id == id)?;
            let amount = format!("{} {}", reading.text(), reading.unit);
            (amount.trim_end() == text).then_some(shows)
        }
    }
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn every_run_shows_what_is_said_of_it() {
    let is_wrong = |run: &Run| found(&judged(run.link), run.shows) != Some(run.shows);
    assert_eq!(runs().into_iter().filter(is_wrong).collect::<Vec<_>>(), []);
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
