//! Plots a sweep: a line chart for one varied parameter, or a heat map for two.

use super::{Column, Error, Plan, Row};
use crate::open;
use check::analysis::statistics::{SampleStatistics, wilson_interval};
use figure::Chart;
use params::{Kind, Link, Scale, Spec};
use scene::chart::{Axis, Cell, HeatMap, LineChart, Sample, Series, SeriesStyle, format_short};
use scene::{Address, Scene, Shape, Token};

/// What the title of an axis says of its scale.
const LOG: &str = "log scale";

/// The quantity to plot and the width of the plot.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct PlotOptions<'a> {
    /// The id of a metric, a verdict or one of the diagram's charts. A metric is plotted as its
    /// mean, and a verdict as the share of runs in which it holds.
    pub of: &'a str,
    /// The width in CSS pixels. A heat map with many columns becomes wider.
    pub width: f32,
}

/// Plots the rows of a result. The target of each point is the link to its worst run.
///
/// # Errors
/// Fails if the id is unknown, or if the sweep does not vary one or two parameters.
pub fn plot(plan: &Plan, rows: &[Row<'_>], plot: PlotOptions<'_>) -> Result<Scene, Error> {
    let (link, _) = Link::parse(&plan.link);
    let entry = open::entry(&link.diagram)?;
    let chart = entry.charts.iter().find(|chart| chart.id == plot.of);
    let curves = match chart {
        Some(chart) => Line::all_of(plan, chart)?,
        None => vec![Line::alone(Quantity::of(plan, plot.of)?)],
    };
    let mut swept = plan.vary.iter().filter_map(|(key, values)| {
        let spec = entry.specs.iter().find(|spec| spec.id == key)?;
        Some(VariedParam::new(spec, values))
    });
    let (first, second, more) = (swept.next(), swept.next(), swept.next());
    let mut scene = Scene::default();
    match (first, second, more) {
        (Some(x), None, _) => lines(&mut scene, &PlotData { curves, chart, x, rows }, plot.width),
        (Some(x), Some(y), None) => {
            heat(&mut scene, &PlotData { curves, chart, x, rows }, &y, plot.width);
        }
        _ => return Err(Error::Directions(plan.vary.len())),
    }
    Ok(scene)
}

/// The curves, the varied parameter and the result rows of a plot.
struct PlotData<'a> {
    /// The curves, of which there is at least one.
    curves: Vec<Line<'a>>,
    chart: Option<&'static Chart>,
    x: VariedParam<'a>,
    rows: &'a [Row<'a>],
}

/// A quantity and its drawing style.
struct Line<'a> {
    quantity: Quantity<'a>,
    name: &'static str,
    trace: SeriesStyle,
    shape: Shape,
    token: Token,
}

/// Glyphs and colours of quantities that are measured side by side.
const LOOKS: [(Shape, Token); 3] =
    [(Shape::Circle, Token::Ink), (Shape::Square, Token::Orange), (Shape::Triangle, Token::Purple)];

impl<'a> Line<'a> {
    fn alone(quantity: Quantity<'a>) -> Self {
        let (shape, token) = (Shape::Circle, Token::Blue);
        Self { quantity, name: "", trace: SeriesStyle::Points, shape, token }
    }

    /// A chart's curves, as far as these runs have them. What a closed form says has the colour of
    /// what it is about, or none if it is about all.
    fn all_of(plan: &'a Plan, chart: &'static Chart) -> Result<Vec<Self>, Error> {
        let [measured, closed] = [false, true].map(|closed| {
            let of = chart.curves.iter().filter(move |curve| curve.closed == closed);
            of.filter_map(|curve| Some((curve, Quantity::of(plan, curve.of).ok()?)))
                .collect::<Vec<_>>()
        });
        if measured.is_empty() {
            let there = plan.columns().into_iter().map(|column| column.id.clone()).collect();
            return Err(Error::NoReadout { id: chart.id.to_owned(), there });
        }
        let each = closed.len() == measured.len();
        let looks = LOOKS.into_iter().cycle();
        let mut out = Vec::new();
        for ((curve, quantity), (shape, token)) in measured.into_iter().zip(looks.clone()) {
            let (name, trace) = (curve.name, SeriesStyle::Points);
            out.push(Self { quantity, name, trace, shape, token });
        }
        for ((curve, quantity), (shape, token)) in closed.into_iter().zip(looks) {
            let token = if each { token } else { Token::Muted };
            out.push(Self {
                quantity,
                name: curve.name,
                trace: SeriesStyle::Expected,
                shape,
                token,
            });
        }
        Ok(out)
    }

    /// The percentiles of a readout, each where there are runs enough for it. A line takes two points.
    fn percentiles(&self, places: &[f64], rows: &[Row<'_>]) -> Vec<Series> {
        let of = |(name, least, trace, value): Percentile| {
            let sample = |(x, row): (&f64, &Row<'_>)| {
                let values = self.quantity.values(row).filter(|(n, _)| *n >= least);
                Sample { x: *x, y: values.map(|(_, values)| value(&values)), ..Sample::default() }
            };
            let samples = in_order(places.iter().zip(rows).map(sample).collect());
            let Self { shape, token, .. } = *self;
            let is_line = samples.windows(2).any(|two| two.iter().all(|one| one.y.is_some()));
            is_line.then(|| Series { name: name.to_owned(), trace, shape, token, samples })
        };
        PERCENTILES.into_iter().filter_map(of).collect()
    }

    fn series(&self, x: &VariedParam<'_>, places: &[f64], rows: &[Row<'_>]) -> Series {
        let mut samples: Vec<Sample> = Vec::new();
        let expected = self.trace == SeriesStyle::Expected;
        for (at, row) in rows.iter().enumerate() {
            let measured = self.quantity.measured(row);
            let (y, x_at) = (measured.as_ref().map(|measured| measured.middle), places[at]);
            let target =
                row.worst.as_ref().filter(|_| !expected).map(|worst| Address(&worst.link).into());
            samples.push(Sample {
                x: x_at,
                y,
                band: measured.and_then(|measured| measured.band).filter(|_| !expected),
                label: self.quantity.words(row, &format!("{} {}", x.spec.label, x.name(at))),
                target: target.unwrap_or_default(),
            });
        }
        let samples = in_order(samples);
        let Self { trace, shape, token, .. } = *self;
        Series { name: self.name.to_owned(), trace, shape, token, samples }
    }
}

/// From left to right.
fn in_order(mut samples: Vec<Sample>) -> Vec<Sample> {
    samples.sort_by(|left, right| left.x.total_cmp(&right.x));
    samples
}

/// The metric or verdict that a curve shows.
struct Quantity<'a> {
    column: &'a Column,
    is_verdict: bool,
}

/// A percentile that is drawn with a metric's mean: its name, the minimum number of runs that it
/// needs, its style, and the function that reads it.
type Percentile = (&'static str, usize, SeriesStyle, fn(&SampleStatistics) -> f64);

const PERCENTILES: [Percentile; 2] = [
    ("median", 2, SeriesStyle::Thin, |values| values.p50),
    ("99th percentile", 100, SeriesStyle::Expected, |values| values.p99),
];

/// The estimate of a quantity in one setting, with its 95% confidence interval.
struct Estimate {
    middle: f64,
    band: Option<(f64, f64)>,
    n: usize,
}

impl<'a> Quantity<'a> {
    fn of(plan: &'a Plan, id: &str) -> Result<Self, Error> {
        let (readout, verdicts) = (plan.columns(), plan.verdicts());
        let find = |all: &[&'a Column]| all.iter().copied().find(|column| column.id == id);
        if let Some(column) = find(&verdicts) {
            return Ok(Self { column, is_verdict: true });
        }
        let Some(column) = find(&readout) else {
            let there = readout.iter().chain(&verdicts).map(|column| column.id.clone());
            return Err(Error::NoWorst { id: id.to_owned(), there: there.collect() });
        };
        Ok(Self { column, is_verdict: false })
    }

    /// Under its own label, or another.
    fn title(&self, label: Option<&str>) -> String {
        let Column { label: own, unit, .. } = self.column;
        let label = label.unwrap_or(own);
        if unit.is_empty() { label.to_owned() } else { format!("{label}, {unit}") }
    }

    /// What is known of it in a setting, if anything was measured.
    fn measured(&self, row: &Row<'_>) -> Option<Estimate> {
        if self.is_verdict {
            let mut verdicts = row.verdicts.iter();
            let (_, [holds, ..]) = verdicts.find(|(column, _)| column.id == self.column.id)?;
            let n = row.n;
            return (n > 0).then(|| {
                let middle = 100.0 * *holds as f64 / n as f64;
                let (low, high) = wilson_interval(*holds, n);
                Estimate { middle, band: Some((100.0 * low, 100.0 * high)), n }
            });
        }
        let (n, values) = self.values(row)?;
        let middle = values.mean;
        let band = values.ci95.map(|half| (middle - half, middle + half));
        Some(Estimate { middle, band, n })
    }

    /// What a readout came to in a setting, and in how many runs.
    fn values(&self, row: &Row<'_>) -> Option<(usize, SampleStatistics)> {
        let (_, summary) = row.readout.iter().find(|(column, _)| column.id == self.column.id)?;
        Some((summary.n, summary.of?))
    }

    /// A point in words.
    fn words(&self, row: &Row<'_>, place: &str) -> String {
        let Some(Estimate { middle, band, n }) = self.measured(row) else {
            return format!("{place}: nothing was measured");
        };
        let Column { label, unit, .. } = self.column;
        let unit = if unit.is_empty() { "" } else { &format!(" {unit}") };
        let band = band.map(|(low, high)| {
            format!(", 95 % confidence interval {} to {}", format_short(low), format_short(high))
        });
        let found =
            row.worst.as_ref().map(|worst| format!("; opens the worst run, {}", worst.what));
        format!(
            "{place}: {label} {}{unit}{}, {n} runs{}",
            format_short(middle),
            band.unwrap_or_default(),
            found.unwrap_or_default()
        )
    }
}

/// A varied parameter and its raw values.
struct VariedParam<'a> {
    spec: &'a Spec,
    raw: Vec<u64>,
}

impl<'a> VariedParam<'a> {
    fn new(spec: &'a Spec, values: &[String]) -> Self {
        let raw = values.iter().map(|value| spec.parse(value, spec.default).0);
        Self { spec, raw: raw.collect() }
    }

    /// A value for people.
    fn name(&self, at: usize) -> String {
        self.spec.display(self.raw[at])
    }

    /// Its values as numbers in a unit that suits the largest; none of a choice or a switch.
    fn numbers(&self) -> Option<(Vec<f64>, &'static str)> {
        let most = self.raw.iter().copied().fold(0, u64::max);
        let (one, unit) = match self.spec.kind {
            Kind::Count { unit } => (1.0, unit),
            Kind::Rate { .. } if self.spec.factor => (1e5, "×"),
            Kind::Rate { unit } => (1e3, unit),
            Kind::Share => (1e4, "%"),
            Kind::Duration => match most {
                ..1_000 => (1.0, "\u{b5}s"),
                1_000..10_000_000 => (1e3, "ms"),
                _ => (1e6, "s"),
            },
            Kind::Switch | Kind::Choice(_) | Kind::Seed => return None,
        };
        Some((self.raw.iter().map(|raw| *raw as f64 / one).collect(), unit))
    }

    /// Its axis with so many ticks, and where on it its values are.
    fn axis(&self, ticks_max: usize, log: bool) -> (Axis, Vec<f64>) {
        let Some((numbers, unit)) = self.numbers() else { return self.names() };
        let title = if unit.is_empty() || unit == self.spec.label {
            self.spec.label.to_owned()
        } else {
            format!("{}, {unit}", self.spec.label)
        };
        let range = span(numbers.iter().copied());
        let axis = match self.spec.scale {
            scale if (log || scale == Scale::Log) && range.0 > 0.0 => {
                Axis::log(format!("{title}, {LOG}"), range, ticks_max)
            }
            _ => Axis::linear(title, range, ticks_max),
        };
        (axis.with_ticks_at(&numbers, ticks_max), numbers)
    }

    /// An axis with a place for each value.
    fn names(&self) -> (Axis, Vec<f64>) {
        let names = (0..self.raw.len()).map(|at| self.name(at));
        let places = (0..self.raw.len()).map(|at| at as f64);
        (Axis::named(self.spec.label, names), places.collect())
    }
}

/// The smallest and the largest.
fn span(values: impl Iterator<Item = f64>) -> (f64, f64) {
    values.fold((f64::INFINITY, f64::NEG_INFINITY), |(low, high), value| {
        (low.min(value), high.max(value))
    })
}

const NOTE_MEAN: &str = "mean of the runs, with its 95 % confidence interval";
const NOTE_SHARE: &str = "share of the runs, with its 95 % confidence interval";

fn lines(scene: &mut Scene, drawn: &PlotData<'_>, width: f32) {
    let PlotData { curves, chart, x, rows } = drawn;
    let log = chart.is_some_and(|chart| chart.log);
    let (axis, places) = x.axis((width / 64.0) as usize, log);
    let mut series: Vec<Series> = curves.iter().map(|line| line.series(x, &places, rows)).collect();
    if let ([line], Some(_)) = (&curves[..], x.numbers()) {
        let beside = line.percentiles(&places, rows);
        if !beside.is_empty() {
            series[0].name = "mean".to_owned();
            series.extend(beside);
        }
    }
    let ends = series.iter().flat_map(|series| &series.samples).flat_map(|sample| {
        let (low, high) = sample.band.or(sample.y.zip(sample.y)).unzip();
        [low, high].into_iter().flatten()
    });
    let quantity = &curves[0].quantity;
    let title = quantity.title(chart.map(|chart| chart.label));
    let y = match span(ends) {
        _ if quantity.is_verdict => Axis::linear(title, (0.0, 100.0), 5),
        (low, high) if low > high => Axis::linear(title, (0.0, 1.0), 5),
        range if log && range.0 > 0.0 => Axis::log(format!("{title}, {LOG}"), range, 6),
        // What is far from nothing is looked at closely.
        (low, high) if low > high / 2.0 => Axis::linear(title, (low, high), 5),
        (low, high) => Axis::linear(title, (low.min(0.0), high), 5),
    };
    let note = if quantity.is_verdict { NOTE_SHARE } else { NOTE_MEAN };
    scene.clear(width, (width * 0.5).clamp(260.0, 380.0));
    let bounds = scene.bounds();
    LineChart { x: &axis, y: &y, note, series: &series, rules: &[] }.draw(scene, bounds);
}

/// The first parameter downwards, the second to the right.
fn heat(scene: &mut Scene, drawn: &PlotData<'_>, across: &VariedParam<'_>, width: f32) {
    /// The narrowest column: a finger's width.
    const COLUMN: f32 = 48.0;
    let PlotData { curves, x: down, rows, .. } = drawn;
    let quantity = &curves[0].quantity;
    let ((columns, _), (named, _)) = (across.names(), down.names());
    let count = across.raw.len();
    let mut cells = Vec::new();
    for (at, row) in rows.iter().enumerate() {
        let (i, j) = (at / count, at % count);
        let (above, left) = (format!("{} {}", down.spec.label, down.name(i)), across.name(j));
        let place = format!("{above}, {} {left}", across.spec.label);
        cells.push(Cell {
            column: j,
            row: i,
            value: quantity.measured(row).map(|measured| measured.middle),
            label: quantity.words(row, &place),
            target: row.worst.as_ref().map(|worst| Address(&worst.link).into()).unwrap_or_default(),
        });
    }
    let note = if quantity.is_verdict { "share of the runs" } else { "mean of the runs" };
    let title = quantity.title(None);
    let heat = HeatMap { title: &title, note, columns: &columns, rows: &named, cells: &cells };
    let width = width.max(count as f32 * COLUMN / 0.7);
    scene.clear(width, heat.height(width));
    let bounds = scene.bounds();
    heat.draw(scene, bounds);
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::sweep::{Outcomes, ResultOptions, SweepRequest, WorstCriterion, run};
    use figure::VerdictStatus;
    use scene::Hit;

    fn swept(link: &str, vary: &[&str]) -> (Plan, Outcomes) {
        swept_under(4, link, vary)
    }

    fn swept_under(seeds: u64, link: &str, vary: &[&str]) -> (Plan, Outcomes) {
        let (figure, _) = open::link(link).expect("a link");
        let vary =
            vary.iter().map(|typed| SweepRequest::parse_vary(typed).expect("values")).collect();
        let asked = SweepRequest { seeds: 0..seeds, vary, runs_max: SweepRequest::RUNS_MAX };
        let plan = Plan::new(figure.as_ref(), asked).expect("a plan");
        let outcomes = (0..plan.run_count()).map(|index| run(&plan, index).ok()).collect();
        (plan, outcomes)
    }

    #[test]
    fn every_readout_and_verdict_can_be_plotted() {
        let cases: [&[&str]; 3] =
            [&["lat=5ms,20ms,80ms"], &["mode=cp,ap"], &["mode=cp,ap", "n=3,5,7"]];
        for vary in cases {
            let (plan, outcomes) = swept("cap?len=500ms", vary);
            let rows = ResultOptions::default().rows(&plan, &outcomes).expect("rows");
            for Column { id, .. } in plan.columns().into_iter().chain(plan.verdicts()) {
                for width in [300.0, 900.0] {
                    let scene = plot(&plan, &rows, PlotOptions { of: id, width }).expect("a plot");
                    assert_eq!(scene.validate(), Ok(()), "{vary:?} {id} {width}");
                    let named = |hit: &&Hit| !hit.target.as_str().starts_with("key:");
                    let points: Vec<_> = scene.hits.iter().filter(named).collect();
                    let links = points.iter().all(|hit| hit.target.as_str().starts_with("cap?"));
                    assert!(links && points.len() <= plan.settings.len(), "{vary:?} {id}");
                }
            }
        }
    }

    #[test]
    fn a_point_says_what_it_is_and_leads_to_its_worst_run() {
        let (plan, outcomes) = swept("cap?len=500ms", &["lat=5ms,20ms"]);
        let shown =
            ResultOptions { worst: Some(WorstCriterion::parse("p99")), ..ResultOptions::default() };
        let rows = shown.rows(&plan, &outcomes).expect("rows");
        let scene = plot(&plan, &rows, PlotOptions { of: "p99", width: 600.0 }).expect("a plot");
        let worst = rows[0].worst.as_ref().expect("a worst run");
        let hit = scene.hits.iter().find(|hit| hit.target.as_str() == worst.link).expect("a point");
        assert!(
            hit.label.starts_with("latency 5 ms: ") && hit.label.contains("4 runs"),
            "{}",
            hit.label
        );
        assert!(
            hit.label.ends_with(&format!("; opens the worst run, {}", worst.what)),
            "{}",
            hit.label
        );
    }

    /// The names in the legend of a readout's chart.
    fn keys(seeds: u64, vary: &str, of: &str) -> Vec<String> {
        let (plan, outcomes) = swept_under(seeds, "hol?n=10", &[vary]);
        let shown = ResultOptions {
            worst: Some(WorstCriterion::parse("tcp-done")),
            ..ResultOptions::default()
        };
        let rows = shown.rows(&plan, &outcomes).expect("rows");
        let scene = plot(&plan, &rows, PlotOptions { of, width: 600.0 }).expect("a plot");
        assert_eq!(scene.validate(), Ok(()));
        let keys = scene.hits.iter().filter(|hit| hit.target.as_str().starts_with("key:"));
        keys.map(|hit| hit.label.split(':').next().unwrap_or_default().to_owned()).collect()
    }

    #[test]
    fn percentiles_are_drawn_beside_the_mean_where_runs_are_enough() {
        assert_eq!(keys(100, "loss=1%,4%", "tcp-done"), ["mean", "median", "99th percentile"]);
        assert_eq!(keys(99, "loss=1%,4%", "tcp-done"), ["mean", "median"]);
        assert_eq!(keys(1, "loss=1%,4%", "tcp-done"), [""; 0]);
        // One value makes no line, names have none, and a share has no percentiles.
        assert_eq!(keys(4, "loss=1%", "tcp-done"), [""; 0]);
        assert_eq!(keys(4, "cc=newreno,cubic", "tcp-done"), [""; 0]);
        assert_eq!(keys(4, "loss=1%,4%", "tcp-held"), [""; 0]);
    }

    #[test]
    fn a_verdict_is_called_by_what_is_so_where_it_holds() {
        let (plan, outcomes) = swept("hol?n=10", &["loss=1%,4%"]);
        let rows = ResultOptions::default().rows(&plan, &outcomes).expect("rows");
        let scene =
            plot(&plan, &rows, PlotOptions { of: "tcp-order", width: 600.0 }).expect("a plot");
        let words = "message loss 1 %: TCP delivers each frame once, in order 100 % of runs, ";
        assert!(scene.hits[0].label.starts_with(words), "{}", scene.hits[0].label);
    }

    /// The words of a verdict that does not hold as a run begins are not those that a sweep needs.
    #[test]
    fn every_verdict_has_words_for_where_it_holds() {
        let mut without = Vec::new();
        for entry in diagrams::ENTRIES {
            for query in
                lessons::of(entry.id).examples.iter().map(lessons::Example::query).chain([""])
            {
                let (figure, _) = open::link(&format!("{}?{query}", entry.id)).expect("a link");
                let others = figure.report().verdicts.into_iter().filter(|verdict| {
                    let claimed = entry.claims.iter().any(|(id, _)| *id == verdict.id);
                    !claimed && verdict.standing != VerdictStatus::Holds
                });
                without.extend(others.map(|verdict| (entry.id, verdict.id, verdict.label)));
            }
        }
        assert_eq!(without, []);
    }

    #[test]
    fn what_cannot_be_drawn_is_said() {
        let (plan, outcomes) = swept("cap?len=500ms", &["n=3,5"]);
        let rows = ResultOptions::default().rows(&plan, &outcomes).expect("rows");
        let said =
            plot(&plan, &rows, PlotOptions { of: "speed", width: 600.0 }).expect_err("no readout");
        assert_eq!(said.to_string(), "these runs have no verdict or metric \"speed\"");
        let (plan, outcomes) = swept("cap?len=500ms", &[]);
        let rows = ResultOptions::default().rows(&plan, &outcomes).expect("rows");
        let said =
            plot(&plan, &rows, PlotOptions { of: "p99", width: 600.0 }).expect_err("no direction");
        assert_eq!(said, Error::Directions(0));
    }

    #[test]
    fn a_chart_of_the_diagram_has_closed_forms_beside_what_was_measured() {
        for (link, of, closed) in [
            ("hol?n=20", "done", 1),
            ("hol?n=20", "stalled", 2),
            ("hol?n=20&mode=window", "goodput", 1),
            ("hol?n=20&mode=window", "done", 0),
        ] {
            let (plan, outcomes) = swept(link, &["loss=1%,4%"]);
            let shown = ResultOptions {
                worst: Some(WorstCriterion::parse("tcp-done")),
                ..ResultOptions::default()
            };
            let rows = shown.rows(&plan, &outcomes).expect("rows");
            for width in [300.0, 900.0] {
                let scene = plot(&plan, &rows, PlotOptions { of, width }).expect("a plot");
                assert_eq!(scene.validate(), Ok(()), "{link} {of} {width}");
                let keys = scene.hits.iter().filter(|hit| hit.target.as_str().starts_with("key:"));
                assert_eq!(keys.count(), 2 + closed, "{link} {of}");
                let points =
                    scene.hits.iter().filter(|hit| hit.target.as_str().starts_with("hol?"));
                assert_eq!(points.count(), 2 * 2, "{link} {of}");
            }
        }
    }

    #[test]
    fn charts_are_over_parameters_and_of_readouts_that_there_are() {
        for entry in diagrams::ENTRIES {
            for chart in entry.charts {
                let (key, values) = chart.over;
                let spec = entry.specs.iter().find(|spec| spec.id == key).expect(key);
                assert!(!chart.curves[0].closed, "{}: the first is measured", chart.id);
                for value in values.split(", ") {
                    assert_eq!(spec.parse(value, spec.default).1, None, "{} {value}", chart.id);
                }
                let readout = |link: &str| {
                    let (figure, _) = open::link(link).expect("a link");
                    let report = figure.report();
                    assert!(report.verdicts.iter().all(|verdict| verdict.id != chart.id));
                    report.readout.into_iter().map(|reading| reading.id).collect::<Vec<_>>()
                };
                let links = lessons::of(entry.id).examples.iter().map(lessons::Example::query);
                let links = links.chain([""]).map(|query| format!("{}?{query}", entry.id));
                let there: Vec<_> = links.flat_map(|link| readout(&link)).collect();
                for curve in chart.curves {
                    assert!(there.contains(&curve.of), "{} has no {}", entry.id, curve.of);
                }
                assert!(!there.contains(&chart.id), "{} is a readout", chart.id);
            }
        }
    }
}
