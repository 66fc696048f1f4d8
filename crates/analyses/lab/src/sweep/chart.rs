//! Plots a sweep: a line chart for one varied parameter, or a heat map for two.
//!
//! A *sweep* runs each *setting* (a combination of parameter values) under many seeds, and a
//! [`Row`] summarizes one setting. A plot shows one metric or verdict, or else a [`Chart`] that the
//! diagram defines. Such a chart compares measured metrics with *closed forms*: the values that a
//! formula predicts.

mod quantity;
mod varied_param;

use super::{Error, Plan, Row};
use crate::open;
use consistency::analysis::statistics::SampleStatistics;
use figure::Chart;
use i18n::{tr, translate};
use params::Link;
use quantity::Quantity;
use scene::chart::{Axis, Cell, HeatMap, LineChart, Sample, Series, SeriesStyle, min_max};
use scene::{Address, Color, Scene, Shape};
use varied_param::VariedParam;

/// The width that each tick of the x axis needs, in CSS pixels.
const X_TICK_SPACING: f32 = 64.0;
/// The largest numbers of ticks on a linear and on a logarithmic y axis.
const Y_TICKS_MAX: usize = 5;
const LOG_Y_TICKS_MAX: usize = 6;
/// The limits of a line chart's height. Within them, the height is half the width.
const HEIGHT_MIN: f32 = 260.0;
const HEIGHT_MAX: f32 = 380.0;

/// The quantity to plot and the width of the plot.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct PlotOptions<'a> {
    /// The id of a metric, a verdict or one of the diagram's charts. A metric is plotted as its
    /// mean, and a verdict as the share of runs in which it holds.
    pub quantity: &'a str,
    /// The width in CSS pixels. A heat map with many columns becomes wider.
    pub width: f32,
}

/// Plots the rows of a result. The target of each point is the link to its worst run.
///
/// # Errors
/// Fails if the id is unknown, or if the sweep does not vary one or two parameters.
pub fn plot(plan: &Plan, rows: &[Row<'_>], options: PlotOptions<'_>) -> Result<Scene, Error> {
    let (link, _) = Link::parse(&plan.link);
    let entry = open::entry(&link.diagram)?;
    let chart = entry.charts.iter().find(|chart| chart.id == options.quantity);
    let curves = match chart {
        Some(chart) => Curve::of_chart(plan, chart)?,
        None => vec![Curve::single(Quantity::of(plan, options.quantity)?)],
    };
    let mut varied = plan.vary.iter().filter_map(|(key, values)| {
        let spec = entry.specs.iter().find(|spec| spec.id == key)?;
        Some(VariedParam::new(spec, values))
    });
    let (first, second, third) = (varied.next(), varied.next(), varied.next());
    let mut scene = Scene::default();
    match (first, second, third) {
        (Some(x), None, _) => {
            draw_line_chart(&mut scene, &PlotData { curves, chart, x, rows }, options.width);
        }
        (Some(x), Some(y), None) => {
            draw_heat_map(&mut scene, &PlotData { curves, chart, x, rows }, &y, options.width);
        }
        _ => return Err(Error::PlotDimensions(plan.vary.len())),
    }
    Ok(scene)
}

/// The curves, the varied parameter and the result rows of a plot.
struct PlotData<'a> {
    /// The curves, of which there is at least one.
    curves: Vec<Curve<'a>>,
    /// The diagram's chart, or `None` if a single metric or verdict is plotted.
    chart: Option<&'static Chart>,
    x: VariedParam<'a>,
    rows: &'a [Row<'a>],
}

/// A quantity and its drawing style.
struct Curve<'a> {
    quantity: Quantity<'a>,
    /// The name in the legend. A single curve has none.
    name: &'static str,
    trace: SeriesStyle,
    shape: Shape,
    color: Color,
}

/// The shapes and colours that distinguish the curves of one chart.
const MARKERS: [(Shape, Color); 3] =
    [(Shape::Circle, Color::Ink), (Shape::Square, Color::Orange), (Shape::Triangle, Color::Purple)];

impl<'a> Curve<'a> {
    fn single(quantity: Quantity<'a>) -> Self {
        let (shape, color) = (Shape::Circle, Color::Blue);
        Self { quantity, name: "", trace: SeriesStyle::Points, shape, color }
    }

    /// Returns the curves of a chart whose metrics the runs have. If each measured curve has its
    /// own closed form, the two share a colour. Otherwise the closed forms are grey.
    fn of_chart(plan: &'a Plan, chart: &'static Chart) -> Result<Vec<Self>, Error> {
        let curves_where = |is_closed_form: bool| {
            let curves = chart.curves.iter().filter(|curve| curve.is_closed_form == is_closed_form);
            curves
                .filter_map(|curve| Some((curve, Quantity::of(plan, curve.metric).ok()?)))
                .collect::<Vec<_>>()
        };
        let (measured, closed_forms) = (curves_where(false), curves_where(true));
        if measured.is_empty() {
            let available = plan.columns().into_iter().map(|column| column.id.clone()).collect();
            return Err(Error::UnknownMetric { id: chart.id.to_owned(), available });
        }
        let is_paired = closed_forms.len() == measured.len();
        let markers = MARKERS.into_iter().cycle();
        let mut curves = Vec::new();
        for ((curve, quantity), (shape, color)) in measured.into_iter().zip(markers.clone()) {
            let (name, trace) = (curve.name, SeriesStyle::Points);
            curves.push(Self { quantity, name, trace, shape, color });
        }
        for ((curve, quantity), (shape, color)) in closed_forms.into_iter().zip(markers) {
            let color = if is_paired { color } else { Color::Muted };
            curves.push(Self {
                quantity,
                name: curve.name,
                trace: SeriesStyle::Expected,
                shape,
                color,
            });
        }
        Ok(curves)
    }

    /// Returns a series for each percentile of a metric. A setting with too few runs has no point,
    /// and a series without two adjacent points is omitted.
    fn percentiles(&self, positions: &[f64], rows: &[Row<'_>]) -> Vec<Series> {
        let to_series = |Percentile { name, runs_min, trace, select }| {
            let sample = |(x, row): (&f64, &Row<'_>)| {
                let measured = self.quantity.statistics(row).filter(|(runs, _)| *runs >= runs_min);
                Sample {
                    x: *x,
                    y: measured.map(|(_, statistics)| select(&statistics)),
                    ..Sample::default()
                }
            };
            let samples = sorted_by_x(positions.iter().zip(rows).map(sample).collect());
            let Self { shape, color, .. } = *self;
            let is_line =
                samples.windows(2).any(|pair| pair.iter().all(|sample| sample.y.is_some()));
            is_line.then(|| Series {
                name: translate(name).to_owned(),
                trace,
                shape,
                color,
                samples,
            })
        };
        PERCENTILES.into_iter().filter_map(to_series).collect()
    }

    /// Returns a point for each row. A closed form's points have no confidence band and no link.
    fn series(&self, x: &VariedParam<'_>, positions: &[f64], rows: &[Row<'_>]) -> Series {
        let mut samples: Vec<Sample> = Vec::new();
        let is_closed_form = self.trace == SeriesStyle::Expected;
        for (index, row) in rows.iter().enumerate() {
            let estimate = self.quantity.estimate(row);
            let target = row
                .worst
                .as_ref()
                .filter(|_| !is_closed_form)
                .map(|worst| Address(&worst.link).into());
            samples.push(Sample {
                x: positions[index],
                y: estimate.as_ref().map(|estimate| estimate.value),
                band: estimate.and_then(|estimate| estimate.band).filter(|_| !is_closed_form),
                label: self.quantity.describe(row, &format!("{} {}", x.label(), x.name(index))),
                target: target.unwrap_or_default(),
            });
        }
        let samples = sorted_by_x(samples);
        let Self { trace, shape, color, .. } = *self;
        Series { name: translate(self.name).to_owned(), trace, shape, color, samples }
    }
}

fn sorted_by_x(mut samples: Vec<Sample>) -> Vec<Sample> {
    samples.sort_by(|left, right| left.x.total_cmp(&right.x));
    samples
}

/// A percentile that is drawn with a metric's mean.
struct Percentile {
    name: &'static str,
    /// The least number of runs that a point needs.
    runs_min: usize,
    trace: SeriesStyle,
    select: fn(&SampleStatistics) -> f64,
}

const PERCENTILES: [Percentile; 2] = [
    Percentile {
        name: tr!(const "median"),
        runs_min: 2,
        trace: SeriesStyle::Thin,
        select: |statistics| statistics.p50,
    },
    Percentile {
        name: tr!(const "99th percentile"),
        runs_min: 100,
        trace: SeriesStyle::Expected,
        select: |statistics| statistics.p99,
    },
];

/// Returns the title of a logarithmic axis.
fn log_title(title: &str) -> String {
    tr!("{title}, log scale")
}

fn draw_line_chart(scene: &mut Scene, data: &PlotData<'_>, width: f32) {
    let PlotData { curves, chart, x, rows } = data;
    let log = chart.is_some_and(|chart| chart.log);
    let (x_axis, positions) = x.axis((width / X_TICK_SPACING) as usize, log);
    let mut series: Vec<Series> =
        curves.iter().map(|curve| curve.series(x, &positions, rows)).collect();
    // A single curve over a numeric parameter also gets its percentiles.
    if let ([curve], Some(_)) = (&curves[..], x.numbers()) {
        let percentiles = curve.percentiles(&positions, rows);
        if !percentiles.is_empty() {
            series[0].name = tr!("mean").to_owned();
            series.extend(percentiles);
        }
    }
    // The y axis covers each point's confidence band, or the point itself if it has no band.
    let ends = series.iter().flat_map(|series| &series.samples).flat_map(|sample| {
        let (low, high) = sample.band.or(sample.y.zip(sample.y)).unzip();
        [low, high].into_iter().flatten()
    });
    let quantity = &curves[0].quantity;
    let title = quantity.title(chart.map(|chart| chart.label));
    let y_axis = match min_max(ends) {
        _ if quantity.is_verdict => Axis::linear(title, (0.0, 100.0), Y_TICKS_MAX),
        // Nothing was measured.
        (low, high) if low > high => Axis::linear(title, (0.0, 1.0), Y_TICKS_MAX),
        (low, high) if log && low > 0.0 => {
            Axis::log(log_title(&title), (low, high), LOG_Y_TICKS_MAX)
        }
        // If all values are far from zero, the axis omits zero to show their differences.
        (low, high) if low > high / 2.0 => Axis::linear(title, (low, high), Y_TICKS_MAX),
        (low, high) => Axis::linear(title, (low.min(0.0), high), Y_TICKS_MAX),
    };
    let note = if quantity.is_verdict {
        tr!("share of the runs, with its 95 % confidence interval")
    } else {
        tr!("mean of the runs, with its 95 % confidence interval")
    };
    scene.clear(width, (width * 0.5).clamp(HEIGHT_MIN, HEIGHT_MAX));
    let bounds = scene.bounds();
    LineChart { x: &x_axis, y: &y_axis, note, series: &series, rules: &[], selected: None }
        .draw(scene, bounds);
}

/// Draws a heat map whose rows are the first parameter and whose columns are the second.
fn draw_heat_map(scene: &mut Scene, data: &PlotData<'_>, across: &VariedParam<'_>, width: f32) {
    /// The share of the width that remains for the columns beside the row labels.
    const COLUMNS_SHARE: f32 = 0.7;
    /// The width that a finger needs to tap a cell.
    const COLUMN_WIDTH_MIN: f32 = 48.0;
    let PlotData { curves, x: down, rows, .. } = data;
    let quantity = &curves[0].quantity;
    let (column_axis, _) = across.categorical_axis();
    let (row_axis, _) = down.categorical_axis();
    let column_count = across.raw.len();
    let mut cells = Vec::new();
    // Each row of the sweep's result is one cell. The second parameter varies fastest.
    for (index, result) in rows.iter().enumerate() {
        let (row, column) = (index / column_count, index % column_count);
        let row_label = format!("{} {}", down.label(), down.name(row));
        let setting = format!("{row_label}, {} {}", across.label(), across.name(column));
        cells.push(Cell {
            column,
            row,
            value: quantity.estimate(result).map(|estimate| estimate.value),
            label: quantity.describe(result, &setting),
            target: result.worst.as_ref().map_or_default(|worst| Address(&worst.link).into()),
        });
    }
    let note = if quantity.is_verdict { tr!("share of the runs") } else { tr!("mean of the runs") };
    let title = quantity.title(None);
    let heat =
        HeatMap { title: &title, note, columns: &column_axis, rows: &row_axis, cells: &cells };
    let width = width.max(column_count as f32 * COLUMN_WIDTH_MIN / COLUMNS_SHARE);
    scene.clear(width, heat.height(width));
    let bounds = scene.bounds();
    heat.draw(scene, bounds);
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::sweep::{Column, Outcomes, ResultOptions, SweepRequest, WorstCriterion, run};
    use scene::Hit;
    use scene_checks::Validate;

    fn run_sweep(link: &str, vary: &[&str]) -> (Plan, Outcomes) {
        run_sweep_with_seeds(4, link, vary)
    }

    fn run_sweep_with_seeds(seeds: u64, link: &str, vary: &[&str]) -> (Plan, Outcomes) {
        let vary =
            vary.iter().map(|text| SweepRequest::parse_vary(text).expect("values")).collect();
        let request = SweepRequest { seeds: 0..seeds, vary, runs_max: SweepRequest::RUNS_MAX };
        let plan = Plan::new(&Link::parse(link).0.literal(), request).expect("a plan");
        let outcomes = (0..plan.run_count()).map(|index| run(&plan, index).ok()).collect();
        (plan, outcomes)
    }

    #[test]
    fn every_metric_and_verdict_can_be_plotted() {
        let cases: [&[&str]; 3] =
            [&["lat=5ms,20ms,80ms"], &["mode=cp,ap"], &["mode=cp,ap", "n=3,5,7"]];
        for vary in cases {
            let (plan, outcomes) = run_sweep("cap?len=500ms", vary);
            let rows = ResultOptions::default().rows(&plan, &outcomes).expect("rows");
            for Column { id, .. } in plan.columns().into_iter().chain(plan.verdicts()) {
                for width in [300.0, 900.0] {
                    let scene =
                        plot(&plan, &rows, PlotOptions { quantity: id, width }).expect("a plot");
                    assert_eq!(scene.validate(), Ok(()), "{vary:?} {id} {width}");
                    let is_point = |hit: &&Hit| !hit.target.as_str().starts_with("key:");
                    let points: Vec<_> = scene.hits.iter().filter(is_point).collect();
                    let links = points.iter().all(|hit| hit.target.as_str().starts_with("cap?"));
                    assert!(links && points.len() <= plan.settings.len(), "{vary:?} {id}");
                }
            }
        }
    }

    #[test]
    fn a_point_has_a_description_and_links_to_its_worst_run() {
        let (plan, outcomes) = run_sweep("cap?len=500ms", &["lat=5ms,20ms"]);
        let options =
            ResultOptions { worst: Some(WorstCriterion::parse("p99")), ..ResultOptions::default() };
        let rows = options.rows(&plan, &outcomes).expect("rows");
        let scene =
            plot(&plan, &rows, PlotOptions { quantity: "p99", width: 600.0 }).expect("a plot");
        let worst = rows[0].worst.as_ref().expect("a worst run");
        let hit = scene.hits.iter().find(|hit| hit.target.as_str() == worst.link).expect("a point");
        assert!(
            hit.label.starts_with("latency 5 ms: ") && hit.label.contains("4 runs"),
            "{}",
            hit.label
        );
        assert!(
            hit.label.ends_with(&format!("; opens the worst run, {}", worst.description)),
            "{}",
            hit.label
        );
    }

    /// Returns the names in the legend of a plot.
    fn keys(seeds: u64, vary: &str, quantity: &str) -> Vec<String> {
        let (plan, outcomes) = run_sweep_with_seeds(seeds, "hol?n=10", &[vary]);
        let options = ResultOptions {
            worst: Some(WorstCriterion::parse("tcp-done")),
            ..ResultOptions::default()
        };
        let rows = options.rows(&plan, &outcomes).expect("rows");
        let scene = plot(&plan, &rows, PlotOptions { quantity, width: 600.0 }).expect("a plot");
        assert_eq!(scene.validate(), Ok(()));
        let keys = scene.hits.iter().filter(|hit| hit.target.as_str().starts_with("key:"));
        keys.map(|hit| hit.label.split(':').next().unwrap_or_default().to_owned()).collect()
    }

    #[test]
    fn percentiles_are_drawn_only_with_enough_runs() {
        assert_eq!(keys(100, "loss=1%,4%", "tcp-done"), ["mean", "median", "99th percentile"]);
        assert_eq!(keys(99, "loss=1%,4%", "tcp-done"), ["mean", "median"]);
        assert_eq!(keys(1, "loss=1%,4%", "tcp-done"), [""; 0]);
        // A single value, a categorical axis and a verdict get no percentile lines.
        assert_eq!(keys(4, "loss=1%", "tcp-done"), [""; 0]);
        assert_eq!(keys(4, "cc=newreno,cubic", "tcp-done"), [""; 0]);
        assert_eq!(keys(4, "loss=1%,4%", "tcp-held"), [""; 0]);
    }

    #[test]
    fn a_verdict_is_plotted_with_the_label_of_its_property() {
        let (plan, outcomes) = run_sweep("hol?n=10", &["loss=1%,4%"]);
        let rows = ResultOptions::default().rows(&plan, &outcomes).expect("rows");
        let scene = plot(&plan, &rows, PlotOptions { quantity: "tcp-order", width: 600.0 })
            .expect("a plot");
        let prefix = "message loss 1 %: TCP delivers each frame once, in order 100 % of runs, ";
        assert!(scene.hits[0].label.starts_with(prefix), "{}", scene.hits[0].label);
    }

    /// A sweep labels a verdict with its initial label. A verdict that does not hold initially
    /// therefore needs a label in `Entry::claims`.
    #[test]
    fn every_verdict_has_a_label_for_its_property() {
        let mut unlabelled = Vec::new();
        for entry in catalogue::ENTRIES {
            for query in content::lessons::of(entry.id)
                .examples
                .iter()
                .map(content::lessons::Example::query)
                .chain(["example=none"])
            {
                let (figure, _) = open::link(&format!("{}?{query}", entry.id)).expect("a link");
                let others = figure.report().verdicts.into_iter().filter(|verdict| {
                    let claimed = entry.claims.iter().any(|(id, _)| *id == verdict.id);
                    !claimed && !verdict.holds_or_waits()
                });
                unlabelled.extend(others.map(|verdict| (entry.id, verdict.id, verdict.label)));
            }
        }
        assert_eq!(unlabelled, []);
    }

    #[test]
    fn plotting_needs_a_known_quantity_and_a_varied_parameter() {
        let (plan, outcomes) = run_sweep("cap?len=500ms", &["n=3,5"]);
        let rows = ResultOptions::default().rows(&plan, &outcomes).expect("rows");
        let error = plot(&plan, &rows, PlotOptions { quantity: "speed", width: 600.0 })
            .expect_err("an unknown metric");
        assert_eq!(error.to_string(), "these runs have no verdict or metric \"speed\"");
        let (plan, outcomes) = run_sweep("cap?len=500ms", &[]);
        let rows = ResultOptions::default().rows(&plan, &outcomes).expect("rows");
        let error = plot(&plan, &rows, PlotOptions { quantity: "p99", width: 600.0 })
            .expect_err("no varied parameter");
        assert_eq!(error, Error::PlotDimensions(0));
    }

    #[test]
    fn a_diagrams_chart_shows_closed_forms_and_measurements() {
        for (link, quantity, closed) in [
            ("hol?n=20", "done", 1),
            ("hol?n=20", "stalled", 2),
            ("hol?n=20&mode=window", "goodput", 1),
            ("hol?n=20&mode=window", "done", 0),
        ] {
            let (plan, outcomes) = run_sweep(link, &["loss=1%,4%"]);
            let options = ResultOptions {
                worst: Some(WorstCriterion::parse("tcp-done")),
                ..ResultOptions::default()
            };
            let rows = options.rows(&plan, &outcomes).expect("rows");
            for width in [300.0, 900.0] {
                let scene = plot(&plan, &rows, PlotOptions { quantity, width }).expect("a plot");
                assert_eq!(scene.validate(), Ok(()), "{link} {quantity} {width}");
                let keys = scene.hits.iter().filter(|hit| hit.target.as_str().starts_with("key:"));
                assert_eq!(keys.count(), 2 + closed, "{link} {quantity}");
                let points =
                    scene.hits.iter().filter(|hit| hit.target.as_str().starts_with("hol?"));
                assert_eq!(points.count(), 2 * 2, "{link} {quantity}");
            }
        }
    }

    #[test]
    fn charts_refer_to_existing_parameters_and_metrics() {
        for entry in catalogue::ENTRIES {
            for chart in entry.charts {
                let (key, values) = chart.over;
                let spec = entry.specs.iter().find(|spec| spec.id == key).expect(key);
                assert!(!chart.curves[0].is_closed_form, "{}: the first is measured", chart.id);
                for value in values.split(", ") {
                    assert_eq!(spec.parse(value, spec.default).1, None, "{} {value}", chart.id);
                }
                let metrics = |link: &str| {
                    let (figure, _) =
                        open::link(&Link::parse(link).0.literal().to_string()).expect("a link");
                    let report = figure.report();
                    assert!(report.verdicts.iter().all(|verdict| verdict.id != chart.id));
                    report.metrics.into_iter().map(|metric| metric.id).collect::<Vec<_>>()
                };
                let links = content::lessons::of(entry.id)
                    .examples
                    .iter()
                    .map(content::lessons::Example::query);
                let links = links.chain([""]).map(|query| format!("{}?{query}", entry.id));
                let metric_ids: Vec<_> = links.flat_map(|link| metrics(&link)).collect();
                for curve in chart.curves {
                    assert!(
                        metric_ids.contains(&curve.metric),
                        "{} has no {}",
                        entry.id,
                        curve.metric
                    );
                }
                assert!(!metric_ids.contains(&chart.id), "{} is also a metric", chart.id);
            }
        }
    }
}
