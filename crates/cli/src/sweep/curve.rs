//! `bivalent sweep --curve`: prints the curve that a page charts for a slider.
//!
//! A diagram's *measure* has a few quantities (*series*), such as the share of failed
//! requests. The *curve* has a point for each of several values of the slider. At each point, the
//! measure is estimated from [`RUNS`] runs with different seeds.

use super::{OutputArgs, runner};
use crate::ExitStatus;
use crate::interrupt::Interrupt;
use crate::text::{self, Align, table, wrapped};
use anyhow::{Result, anyhow, bail};
use figure::Figure;
use figure::curves::{CurvePoint, Curves, Estimate, RUNS, SliderCurve, grid};
use serde::Serialize;
use std::collections::BTreeMap;
use std::io::Write;

/// One point of the curve in the output of `--json`.
#[derive(Serialize)]
struct PointJson<'a> {
    /// The slider's value in link syntax.
    value: String,
    /// The link of the sampled runs, without the seed.
    link: &'a str,
    /// The number of computed runs.
    runs: usize,
    /// The quantities by id.
    measures: BTreeMap<&'static str, MeasureJson>,
}

#[derive(Serialize)]
struct MeasureJson {
    label: &'static str,
    unit: &'static str,
    mean: Option<f64>,
    low: Option<f64>,
    high: Option<f64>,
    /// The value of each run, in the order of the seeds.
    values: Vec<Option<f64>>,
}

/// Computes and prints the curve of the slider `key`.
pub fn run(
    figure: &mut Figure,
    policy: &crate::open::Policy,
    key: &str,
    format: &OutputArgs,
    out: &mut dyn Write,
) -> Result<ExitStatus> {
    check_key(figure, key)?;
    let entry = figure.entry();
    figure.choose_curves(vec![key.to_owned()]);
    let curves = figure.curves().ok_or_else(|| anyhow!("--curve: the link is too long"))?;
    let Some(curve) = curves.plan().curve.clone() else {
        bail!("--curve: {key} has no effect with the other settings of this link");
    };
    let interrupt = Interrupt::install()?;
    // Compute one run, and then all the others. The first shows whether the runs are too long.
    for count in [1, usize::MAX] {
        let runs = runner::run_sampled(entry, &curves.take_pending(count), &interrupt);
        curves.add_results(runs);
    }
    if curves.is_too_long() {
        bail!("--curve: the runs of this link are too long to sample; shorten them with --until");
    }
    let output = if format.json {
        let points = curve.points.iter().map(|point| point_json(curves, &curve, point));
        serde_json::to_string(&points.collect::<Vec<_>>())? + "\n"
    } else if format.csv {
        format_csv(curves, &curve)
    } else {
        format_text(curves, &curve)
    };
    policy.check(figure, || interrupt.is_requested())?;
    out.write_all(output.as_bytes())?;
    Ok(if interrupt.is_requested() { ExitStatus::Unknown } else { ExitStatus::Holds })
}

fn check_key(figure: &Figure, key: &str) -> Result<()> {
    let entry = figure.entry();
    if entry.sampler.is_none() {
        bail!("--curve: the diagram {} has no curves", entry.id);
    }
    let sliders = || entry.specs.iter().filter(|spec| grid::is_slider(spec)).map(|spec| spec.id);
    if !sliders().any(|id| id == key) {
        bail!("--curve: {} has no slider {key:?}{}", entry.id, text::suggestion(key, sliders()));
    }
    Ok(())
}

fn point_json<'a>(curves: &Curves, curve: &SliderCurve, point: &'a CurvePoint) -> PointJson<'a> {
    let link = &point.link;
    let measures = curves.plan().measure.series.iter().enumerate().map(|(index, series)| {
        let [mean, low, high] = mean_and_bounds(curves.estimate(link, index));
        let values = curves.values(link, index);
        let unit = series.unit.symbol();
        (series.id, MeasureJson { label: series.label, unit, mean, low, high, values })
    });
    let value = curve.spec.text(point.value);
    let runs = curves.runs(link).count();
    PointJson { value, link, runs, measures: measures.collect() }
}

fn mean_and_bounds(estimate: Option<Estimate>) -> [Option<f64>; 3] {
    estimate.map_or([None; 3], |estimate| [estimate.mean, estimate.low, estimate.high].map(Some))
}

fn format_csv(curves: &Curves, curve: &SliderCurve) -> String {
    let series = &curves.plan().measure.series;
    let columns = series.iter().flat_map(|series| {
        ["mean", "low", "high"].map(|statistic| format!("{}_{statistic}", series.id))
    });
    let header = [curve.spec.id.to_owned(), "runs".to_owned()].into_iter().chain(columns);
    let mut out = lab::csv(header) + "\n";
    for CurvePoint { value, link } in &curve.points {
        let numbers =
            (0..series.len()).flat_map(|index| mean_and_bounds(curves.estimate(link, index)));
        let cells = numbers.map(|number| number.map_or_default(|number| number.to_string()));
        let first = [curve.spec.text(*value), curves.runs(link).count().to_string()];
        out += &(lab::csv(first.into_iter().chain(cells)) + "\n");
    }
    out
}

/// Returns a table, with a summary of the curve and the measure at the link's own settings.
fn format_text(curves: &Curves, curve: &SliderCurve) -> String {
    let all: Vec<usize> = (0..curves.plan().measure.series.len()).collect();
    let curve_table = curves.table(curve, &all);
    let rows: Vec<_> = [curve_table.header].into_iter().chain(curve_table.rows).collect();
    let current_link = &curves.plan().present;
    let mut columns = vec![Align::Right];
    columns.extend(all.iter().map(|_| Align::Left));
    let parts = [
        format!("{current_link}, seeds 1 to {RUNS}\n"),
        wrapped(&curves.sentence(&all), 0) + "\n",
        table(&columns, &rows) + "\n",
        "Each cell has the mean, and its 95 % confidence interval in parentheses.\n".to_owned(),
        wrapped(&curve_table.caption, 0),
        curves.remark(curve, &all).map_or_default(|remark| wrapped(remark, 0)),
    ];
    // No-break spaces are needed only on a web page.
    parts.concat().replace('\u{a0}', " ")
}
