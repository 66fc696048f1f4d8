//! Draws the chart of all levels, with one row for each way of reading or writing.
//!
//! A row marks the measured and the predicted latencies on a logarithmic axis. Its *span* is the
//! range of all clients' medians, and its *badge* shows the result of checking the guarantee.

use super::costs::{Cost, Costs, Strategy};
use super::curve::{LIGHT, MEASURED, PREDICTED};
use super::params::{LOCAL_WRITES, Params};
use super::target::LatencyTarget;
use crate::kit::parts::symbols::{MIDDLE, symbol};
use figure::metric::us;
use figure::{LEGEND_SAMPLE_SIZE, LegendSymbol, VerdictStatus};
use machine::Time;
use scene::chart::{Axis, Row, RowChart, RowMarker, Span};
use scene::{Point, Rect, Scene, Shape, Style, Token, number};

/// The legend symbols that the diagram adds to those of the cluster and the map.
pub const SYMBOLS: &[LegendSymbol] = &[
    symbol("measured", "measured median read latency", |scene| {
        scene.rect(Rect::around(MIDDLE, 9.0, 4.0), 0.0, MEASURED);
    }),
    symbol("predicted", "prediction, shown until a measurement exists", |scene| {
        scene.rect(Rect::around(MIDDLE, 9.0, 4.0), 0.0, PREDICTED);
    }),
    symbol("impossible", "round trip of light in fibre to the leader", |scene| {
        scene.line(MIDDLE.offset(0.0, -6.0), MIDDLE.offset(0.0, 6.0), LIGHT);
    }),
    symbol("own", "your median latency", |scene| draw_symbol(scene, MEDIAN)),
    symbol("slow", "your 99th percentile", |scene| draw_symbol(scene, P99)),
    symbol("form", "predicted from the round-trip times", |scene| draw_symbol(scene, PREDICTION)),
    symbol("floor", "latency at the speed of light in fibre", |scene| {
        draw_symbol(scene, LIGHT_SPEED);
    }),
    symbol("span", "range of medians over all clients", |scene| {
        let y = MIDDLE.y;
        let style = Style::stroke(Token::Muted, 1.25);
        scene.line(Point::new(2.0, y), Point::new(LEGEND_SAMPLE_SIZE.0 - 2.0, y), style);
    }),
    symbol("kept", "guarantee holds", |scene| draw_symbol(scene, badge(VerdictStatus::Holds))),
    symbol("broken", "guarantee violated", |scene| {
        draw_symbol(scene, badge(VerdictStatus::Violated));
    }),
    symbol("unpromised", "no guarantee to check", |scene| {
        draw_symbol(scene, badge(VerdictStatus::Unknown));
    }),
];

/// The shape, the size and the style of a marker.
type MarkStyle = (Shape, f32, Style);

const MEDIAN: MarkStyle = (Shape::Diamond, 5.5, Style::fill(Token::Cyan));
const P99: MarkStyle = (Shape::Tick, 5.0, Style::stroke(Token::Cyan, 2.0));
const PREDICTION: MarkStyle = (Shape::Circle, 7.5, Style::stroke(Token::Ink, 1.25).dashed());
const LIGHT_SPEED: MarkStyle =
    (Shape::Triangle, 4.0, Style::stroke(Token::Ink, 1.25).filled(Token::Yellow));
/// The shortest speed-of-light latency that is drawn.
const LIGHT_LATENCY_MIN: Time = Time::us(100);

/// Returns the mark for the result of checking a guarantee.
const fn badge(status: VerdictStatus) -> MarkStyle {
    match status {
        VerdictStatus::Holds => (Shape::Check, 4.5, Style::stroke(Token::Green, 2.0)),
        VerdictStatus::Violated => (Shape::Cross, 4.0, Style::stroke(Token::Red, 2.0)),
        VerdictStatus::Unknown => (Shape::Circle, 2.0, Style::fill(Token::Gray)),
    }
}

fn draw_symbol(scene: &mut Scene, (shape, size, style): MarkStyle) {
    scene.mark(MIDDLE, shape, size, style);
}

/// The data for the latency chart.
pub struct Chart<'a> {
    /// The parameters.
    pub params: &'a Params,
    /// The measurements.
    pub costs: &'a Costs,
}

impl Chart<'_> {
    /// Draws the chart into `area`.
    pub fn draw(&self, area: Rect, scene: &mut Scene) {
        let region = self.params.texts.sites().own_region_name();
        scene.heading(area, &format!("Latency from {region}, without faults"));
        let rows = rows(self.params, self.costs);
        let values = rows.iter().flat_map(|row| {
            let ends = row.span.iter().flat_map(|span| [span.ends.0, span.ends.1]);
            ends.chain(row.marks.iter().map(|mark| mark.at))
        });
        // The axis covers at least 1 to 100 ms, even before any result has arrived.
        let (low, high) = values
            .fold((1.0, 100.0), |(low, high): (f64, f64), value| (low.min(value), high.max(value)));
        let x = Axis::log("latency (ms, log scale)", (low, high), 6);
        let (left, top, right, bottom) = (16.0, 38.0, 12.0, 8.0);
        let rect = Rect::new(
            area.x + left,
            area.y + top,
            area.w - (left + right),
            area.h - (top + bottom),
        );
        RowChart { x: &x, rows: &rows }.draw(scene, rect);
    }
}

/// Returns a row for each way of reading and writing.
fn rows(params: &Params, costs: &Costs) -> Vec<Row> {
    let mut last_heading = "";
    let row = |strategy: Strategy| {
        let (heading, hint) = match strategy {
            Strategy::Read(_) => ("Reads", "run the store this way"),
            Strategy::Write(_) | Strategy::WriteRegister | Strategy::WriteEPaxos => {
                ("Writes", "run the store this way")
            }
            Strategy::Transaction { .. } => (
                "Transactions over two shards",
                "a transaction on two keys, measured in a separate run",
            ),
        };
        let mut label = format!("{}: {hint}", strategy.label());
        if matches!(strategy, Strategy::Read(level) if level.allows_local_writes()) {
            label = format!("{label}. {LOCAL_WRITES}");
        }
        let starts_section = heading != last_heading;
        last_heading = heading;
        let cost = costs.of(strategy);
        Row {
            name: strategy.label().to_owned(),
            target: LatencyTarget::Strategy(strategy.id()).into(),
            label,
            chosen: strategy.is_used_by(&params.values),
            heading: if starts_section { heading } else { "" },
            span: cost.and_then(span),
            marks: cost.map(marks).unwrap_or_default(),
            badge: cost.map(|cost| {
                let (status, label) = cost.check.clone();
                let symbol = match status {
                    VerdictStatus::Holds => "kept",
                    VerdictStatus::Violated => "broken",
                    VerdictStatus::Unknown => "unpromised",
                };
                RowMarker { at: 0.0, symbol, label, appearance: badge(status) }
            }),
        }
    };
    Strategy::all().map(row).collect()
}

fn ms(time: Time) -> f64 {
    us(time) / 1_000.0
}

fn span(cost: &Cost) -> Option<Span> {
    let (lowest, highest) = cost.median_range?;
    let [from, to] = [lowest, highest].map(|time| number::duration(time.as_us()));
    let label = format!("The clients' median latencies range from {from} to {to}");
    Some(Span { ends: (ms(lowest), ms(highest)), symbol: "span", label })
}

fn marks(cost: &Cost) -> Vec<RowMarker> {
    let marker = |time: Time, symbol, style, label: &str| {
        let label = format!("{label} {}", number::duration(time.as_us()));
        RowMarker { at: ms(time), symbol, label, appearance: style }
    };
    let mut marks =
        vec![marker(cost.predicted, "form", PREDICTION, "Predicted from the round-trip times:")];
    let light = cost.at_light_speed.filter(|time| *time >= LIGHT_LATENCY_MIN);
    marks.extend(
        light.map(|time| marker(time, "floor", LIGHT_SPEED, "At the speed of light in fibre:")),
    );
    if let Some((p50, p99)) = cost.own {
        if p99 > p50 {
            marks.push(marker(p99, "slow", P99, "Your 99th percentile:"));
        }
        marks.push(marker(p50, "own", MEDIAN, "Your median:"));
    }
    marks
}
