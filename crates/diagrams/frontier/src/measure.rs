//! The measure on the sliders: the values of the user's design on the two axes.
//!
//! A sampled run is one of the auxiliary runs that place the design in the chart.

use super::measurement::Coverage;
use super::params::{Axis, LOAD_UNIT, Params, Settings};
use super::{plans, quorums, trials};
use figure::curves::{Measure, Plot, Sample, Series, Unit};
use i18n::tr;
use scene::Color;
use store_kit::cluster::param_groups::Pace;

/// Returns the two axes. An axis that faults can only worsen comes first.
fn ordered_axes(settings: &Settings) -> [Axis; 2] {
    let worsens = |axis: Axis| axis.is_latency() || axis == Axis::FailureRate;
    if worsens(settings.y) && !worsens(settings.x) {
        [settings.y, settings.x]
    } else {
        settings.axes()
    }
}

fn series(axis: Axis, colour: Color) -> Series {
    let unit = match axis {
        Axis::Read | Axis::Write | Axis::Stale => Unit::Milliseconds,
        Axis::Load => Unit::Named(LOAD_UNIT),
        Axis::FailureRate | Axis::WriteQuorum | Axis::ReadQuorum | Axis::Honest => Unit::Percent,
    };
    Series { id: axis.metric_id(), label: Axis::OPTIONS[axis as usize].label, unit, colour }
}

/// Returns the measure whose values [`sample`] gives.
pub fn measure(settings: &Settings) -> Measure {
    let [first, second] = ordered_axes(settings);
    let mut series = [series(first, Color::Blue), series(second, Color::Cyan)];
    if settings.compares_quorums() {
        [series[0].label, series[1].label] = quorums::LATENCY_LABELS;
    }
    let plot =
        Plot::lines(tr!(const "your design"), &series.map(|series| (series.id, series.label)));
    // Only the failure rate is measured after the crash.
    let has_crash = settings.axes().contains(&Axis::FailureRate);
    Measure {
        injected_fault: has_crash.then_some(tr!(const "the loss of one region")),
        unnamed_faults: &["part"],
        ..Measure::new(tr!(const "In a larger sample"), series.to_vec(), vec![plot])
    }
}

/// Measures each design in one run, so that the mark of the user's design shows the values of the
/// sampled run. The length and the pace of the main run do not affect a design's runs, so they get
/// fixed values.
pub fn make_steady(settings: &mut Settings) {
    if settings.compares_quorums() {
        return;
    }
    settings.runs = 1;
    settings.length = Settings::default().length;
    settings.clients.pace = Pace::Closed;
}

/// Computes one run of the user's design. A request without an answer counts as a timeout.
pub fn sample(params: &Params, events: u64) -> Sample {
    if params.values.compares_quorums() {
        return quorums::sample(params);
    }
    let Some(readings) = trials::first_run(params, &plans::user_design(params), events) else {
        return Sample::new();
    };
    let readings = ordered_axes(&params.values).map(|axis| readings[axis as usize]);
    readings.map(|(value, coverage)| (coverage != Coverage::Missing).then_some(value)).to_vec()
}
