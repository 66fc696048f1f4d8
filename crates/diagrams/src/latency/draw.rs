//! Draws the chart of all levels, with one row for each way of reading or writing.

use super::costs::{Cost, Costs, Strategy};
use super::curve::{LIGHT, MEASURED, PREDICTED};
use super::params::{LOCAL_WRITES, Params};
use super::target::LatencyTarget;
use crate::kit::parts::symbols::MIDDLE;
use figure::metric::us;
use figure::{LegendSymbol, SAMPLE, VerdictStatus, words};
use machine::Time;
use scene::chart::{Axis, Row, RowChart, RowMarker, Span};
use scene::{Point, Rect, Scene, Shape, Style, Token, number};

/// The legend symbols that the diagram adds to those of the cluster and the map.
pub const SIGNS: &[LegendSymbol] = &[
    LegendSymbol {
        id: "measured",
        name: words("measured median read latency"),
        draw: |s| s.rect(Rect::around(MIDDLE, 9.0, 4.0), 0.0, MEASURED),
    },
    LegendSymbol {
        id: "predicted",
        name: words("prediction, shown until a measurement exists"),
        draw: |s| s.rect(Rect::around(MIDDLE, 9.0, 4.0), 0.0, PREDICTED),
    },
    LegendSymbol {
        id: "impossible",
        name: words("round trip of light in fibre to the leader"),
        draw: |s| s.line(MIDDLE.offset(0.0, -6.0), MIDDLE.offset(0.0, 6.0), LIGHT),
    },
    LegendSymbol { id: "own", name: words("your median latency"), draw: |s| sample(s, OWN) },
    LegendSymbol { id: "slow", name: words("your 99th percentile"), draw: |s| sample(s, SLOW) },
    LegendSymbol {
        id: "form",
        name: words("predicted from the round-trip times"),
        draw: |s| sample(s, FORM),
    },
    LegendSymbol {
        id: "floor",
        name: words("latency at the speed of light in fibre"),
        draw: |s| sample(s, FLOOR),
    },
    LegendSymbol {
        id: "span",
        name: words("range of medians over all clients"),
        draw: |scene| {
            let y = MIDDLE.y;
            let style = Style::stroke(Token::Muted, 1.25);
            scene.line(Point::new(2.0, y), Point::new(SAMPLE.0 - 2.0, y), style);
        },
    },
    LegendSymbol {
        id: "kept",
        name: words("guarantee holds"),
        draw: |s| sample(s, badge(VerdictStatus::Holds)),
    },
    LegendSymbol {
        id: "broken",
        name: words("guarantee violated"),
        draw: |s| sample(s, badge(VerdictStatus::Violated)),
    },
    LegendSymbol {
        id: "unpromised",
        name: words("no guarantee to check"),
        draw: |s| sample(s, badge(VerdictStatus::Unknown)),
    },
];

type MarkStyle = (Shape, f32, Style);

const OWN: MarkStyle = (Shape::Diamond, 5.5, Style::fill(Token::Cyan));
const SLOW: MarkStyle = (Shape::Tick, 5.0, Style::stroke(Token::Cyan, 2.0));
const FORM: MarkStyle = (Shape::Circle, 7.5, Style::stroke(Token::Ink, 1.25).dashed());
const FLOOR: MarkStyle =
    (Shape::Triangle, 4.0, Style::stroke(Token::Ink, 1.25).filled(Token::Yellow));
/// The shortest speed-of-light latency that is drawn.
const FLOOR_MIN: Time = Time::us(100);

/// Returns the mark for the result of checking a guarantee.
const fn badge(standing: VerdictStatus) -> MarkStyle {
    match standing {
        VerdictStatus::Holds => (Shape::Check, 4.5, Style::stroke(Token::Green, 2.0)),
        VerdictStatus::Violated => (Shape::Cross, 4.0, Style::stroke(Token::Red, 2.0)),
        VerdictStatus::Unknown => (Shape::Circle, 2.0, Style::fill(Token::Gray)),
    }
}

fn sample(scene: &mut Scene, (shape, size, style): MarkStyle) {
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
        let from = self.params.told.sites().own_region_name();
        scene.heading(area, &format!("Latency from {from}, without faults"));
        let rows = rows(self.params, self.costs);
        let values = rows.iter().flat_map(|row| {
            let ends = row.span.iter().flat_map(|span| [span.ends.0, span.ends.1]);
            ends.chain(row.marks.iter().map(|mark| mark.at))
        });
        // The axis covers at least 1 to 100 ms, even before any result has arrived.
        let (low, high) = values
            .fold((1.0, 100.0), |(low, high): (f64, f64), value| (low.min(value), high.max(value)));
        let x = Axis::log("latency (ms, log scale)", (low, high), 6);
        let rect = Rect::new(area.x + 16.0, area.y + 38.0, area.w - 28.0, area.h - 46.0);
        RowChart { x: &x, rows: &rows }.draw(scene, rect);
    }
}

/// Returns a row for each way of reading and writing.
fn rows(params: &Params, costs: &Costs) -> Vec<Row> {
    let mut last = "";
    let row = |way: Strategy| {
        let (heading, label) = match way {
            Strategy::Read(_) => ("Reads", "run the store this way"),
            Strategy::Write(_) | Strategy::WriteRegister | Strategy::WriteEPaxos => {
                ("Writes", "run the store this way")
            }
            Strategy::Transaction { .. } => (
                "Transactions over two shards",
                "a transaction on two keys, measured in a separate run",
            ),
        };
        let mut label = format!("{}: {label}", way.label());
        if matches!(way, Strategy::Read(level) if level.allows_local_writes()) {
            label = format!("{label}. {LOCAL_WRITES}");
        }
        let cost = costs.of(way);
        Row {
            name: way.label().to_owned(),
            target: LatencyTarget::Way(way.id()).into(),
            label,
            chosen: way.is_of(&params.set),
            heading: if std::mem::replace(&mut last, heading) == heading { "" } else { heading },
            span: cost.and_then(span),
            marks: cost.map(marks).unwrap_or_default(),
            badge: cost.map(|cost| {
                let sign = ["kept", "broken", "unpromised"][cost.kept.0 as usize];
                RowMarker { at: 0.0, sign, label: cost.kept.1.clone(), look: badge(cost.kept.0) }
            }),
        }
    };
    Strategy::all().map(row).collect()
}

fn ms(time: Time) -> f64 {
    us(time) / 1_000.0
}

fn span(cost: &Cost) -> Option<Span> {
    let (near, far) = cost.others?;
    let [least, most] = [near, far].map(|time| number::duration(time.as_us()));
    let label = format!("The clients' median latencies range from {least} to {most}");
    Some(Span { ends: (ms(near), ms(far)), sign: "span", label })
}

fn marks(cost: &Cost) -> Vec<RowMarker> {
    let spot = |time: Time, sign, look, label: &str| {
        let label = format!("{label} {}", number::duration(time.as_us()));
        RowMarker { at: ms(time), sign, label, look }
    };
    let mut marks = vec![spot(cost.form, "form", FORM, "Predicted from the round-trip times:")];
    let floor = cost.floor.filter(|floor| *floor >= FLOOR_MIN);
    marks.extend(floor.map(|floor| spot(floor, "floor", FLOOR, "At the speed of light in fibre:")));
    if let Some((half, slow)) = cost.own {
        if slow > half {
            marks.push(spot(slow, "slow", SLOW, "Your 99th percentile:"));
        }
        marks.push(spot(half, "own", OWN, "Your median:"));
    }
    marks
}
