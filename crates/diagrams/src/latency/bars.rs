//! Draws latencies as rows of bars, and the latency target as a line across them.
//!
//! Both the main picture and the tab "All levels" use these rows. A *strategy* is one way of
//! reading or writing, and its *track* is the room for its bar.

use super::costs::{Costs, Strategy};
use super::names;
use super::params::Params;
use super::target::LatencyTarget;
use crate::kit::parts::label::try_fit;
use crate::kit::parts::pill::pill;
use crate::kit::parts::symbols::{MIDDLE, symbol};
use figure::LegendSymbol;
use machine::Time;
use scene::metrics::text_width;
use scene::{Hit, Point, Rect, Scene, Shape, Style, TextStyle, Token, number};

/// The legend symbols that the diagram adds to those of the cluster and the map.
pub const SYMBOLS: &[LegendSymbol] = &[
    symbol("measured", "measured median latency; green if it meets the target", |scene| {
        scene.rect(Rect::around(MIDDLE, 9.0, 4.0), 0.0, Style::fill(Token::Gray));
    }),
    symbol("predicted", "prediction, shown until a measurement exists", |scene| {
        scene.rect(Rect::around(MIDDLE, 9.0, 4.0), 0.0, Style::stroke(Token::Gray, 1.5));
    }),
    symbol("sla", "latency target", |scene| draw_sample(scene, TARGET)),
    symbol("impossible", "round trip of light in fibre to the leader", |scene| {
        draw_sample(scene, LIGHT);
    }),
];

/// The height of the label below a line.
pub const FOOTER_HEIGHT: f32 = 28.0;
/// The style of the line at the time that light needs to reach the leader and return.
pub const LIGHT: Style = Style::stroke(Token::Ink, 1.5).dashed();
const TARGET: Style = Style::stroke(Token::Ink, 2.0);
const CHECK: Style = Style::stroke(Token::Green, 2.25);
/// The distance between a bar or a line, and the value after it.
const GAP: f32 = 6.0;

fn draw_sample(scene: &mut Scene, style: Style) {
    scene.line(MIDDLE.offset(0.0, -7.0), MIDDLE.offset(0.0, 7.0), style);
}

/// The origin of a latency.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Source {
    /// The closed form.
    Formula,
    /// An auxiliary run, which has no faults.
    Auxiliary,
    /// The run on screen.
    Shown,
    /// Most reads in the run on screen failed, so the level has no latency.
    Failed,
}

/// The latency of one strategy.
#[derive(Clone, Copy)]
pub struct Bar {
    /// The strategy.
    pub strategy: Strategy,
    /// The median latency of the reader's client.
    pub latency: Time,
    /// The origin of the latency.
    pub source: Source,
    /// The time that a read has taken so far. The bar is filled only up to that time.
    pub elapsed: Option<Time>,
}

impl Bar {
    /// Returns the bar of a strategy's auxiliary run, or its prediction until that run has ended.
    pub fn of(strategy: Strategy, params: &Params, costs: &Costs) -> Self {
        match costs.of(strategy).and_then(|cost| cost.own) {
            Some((latency, _)) => {
                Self { strategy, latency, source: Source::Auxiliary, elapsed: None }
            }
            None => Self::predicted(strategy, params),
        }
    }

    /// Returns the bar of a strategy's closed form.
    pub fn predicted(strategy: Strategy, params: &Params) -> Self {
        let sites = params.texts.sites();
        let latency = strategy.predicted_latency(&params.values, sites, sites.own_client_index);
        Self { strategy, latency, source: Source::Formula, elapsed: Some(Time::ZERO) }
    }
}

/// The time scale of a column of bars.
#[derive(Clone, Copy)]
pub struct Scale {
    /// The area of all tracks.
    area: Rect,
    /// The time at the right edge of that area.
    end: Time,
    target: Option<Time>,
}

/// The parts of one row.
pub struct Row {
    /// The whole row.
    pub cell: Rect,
    /// The room for the strategy's name.
    pub name: Rect,
    /// The room for the explanation of the name, if the row has one.
    pub note: Option<Rect>,
    /// The room for the value, if the bar is a thin strip below the texts. Otherwise, the value
    /// follows the bar.
    pub value: Option<Rect>,
    /// True if the name is short, and true if its explanation is.
    pub is_brief: [bool; 2],
    /// The style of the name.
    pub text: TextStyle,
}

impl Row {
    /// Draws a strategy's name and explanation, and returns the full explanation.
    fn draw_texts(&self, strategy: Strategy, params: &Params, scene: &mut Scene) -> String {
        let mut style = self.text;
        if strategy.is_used_by(&params.values) {
            scene.rect(self.cell.inset(-4.0, 0.0), 4.0, Style::fill(Token::Gray).alpha(30));
            // A name beside its value has no room for bold type.
            style = if self.value.is_some() { style } else { style.bold() };
        }
        let [name, short_name, note, short_note] = names::of(strategy, &params.values);
        let mut fit = |room, [long, short]: [&str; 2], is_brief, style| {
            let first = if is_brief && !short.is_empty() { short } else { long };
            scene.fit_text(room, &[first, short], style);
        };
        fit(self.name, [&name, &short_name], self.is_brief[0], style);
        if let Some(room) = self.note {
            let size = if self.is_brief[1] { 12.0 } else { 13.0 };
            fit(room, [&note, &short_note], self.is_brief[1], TextStyle::new(size).muted());
        }
        note
    }
}

impl Scale {
    /// Returns a scale across `area` that has room for `bars` and for the target.
    pub fn new(area: Rect, bars: &[Bar], params: &Params) -> Self {
        let target = params.values.latency_target();
        let least = target.unwrap_or(Time::us(1));
        Self { area, end: bars.iter().fold(least, |end, bar| end.max(bar.latency)), target }
    }

    /// Returns the position of a time.
    pub fn x(&self, time: Time) -> f32 {
        self.area.x + self.area.w * (time.as_us() as f32 / self.end.as_us() as f32).min(1.0)
    }

    /// Returns the target that a drag along `trail` chooses, if it starts at the target's line or
    /// label. The target is a whole number of milliseconds.
    pub fn dragged(&self, trail: &[Point]) -> Option<u64> {
        let (first, last, x) = (trail.first()?, trail.last()?, self.x(self.target?));
        let line = Rect::new(x - 8.0, self.area.y, 16.0, self.area.h);
        let label = Rect::new(x - 56.0, self.area.bottom(), 112.0, FOOTER_HEIGHT);
        let share = (x + last.x - first.x - self.area.x) / self.area.w;
        let milliseconds = (f64::from(share) * self.end.as_ms_f64()).round() as u64;
        (line.contains(*first) || label.contains(*first)).then_some(milliseconds.max(1))
    }

    /// Draws a strategy's name, bar and value. The bar is crossed by the target's line, or else by
    /// the line at the time `light`.
    pub fn draw(
        &self,
        bar: &Bar,
        row: &Row,
        light: Option<Time>,
        params: &Params,
        scene: &mut Scene,
    ) {
        let (cell, text, strategy) = (row.cell, row.text, bar.strategy);
        let note = row.draw_texts(strategy, params, scene);
        let (track, thickness) = match row.value {
            Some(value) => {
                let track = Rect::new(cell.x, value.bottom(), cell.w, 7.0);
                scene.rect(track.inset(0.0, 2.0), 0.0, Style::fill(Token::Line).alpha(110));
                (track, 3.0)
            }
            None => (cell, (cell.h * 0.8).min(17.0)),
        };
        let start = Point::new(self.area.x, track.center().y);
        if bar.source == Source::Failed {
            let room = Rect::new(start.x, cell.y, cell.right() - start.x, cell.h);
            scene.fit_text(room, &["Most reads fail"], text.bold().token(Token::Red));
            let label = format!("{}: most reads failed in this run", strategy.label());
            return scene.add_hit(Hit::new(LatencyTarget::Strategy(strategy.id()), label, cell));
        }
        let is_fast_enough = self.target.is_some_and(|target| bar.latency <= target);
        let token = if is_fast_enough { Token::Green } else { Token::Gray };
        let width = (self.x(bar.latency) - start.x).max(2.0);
        let rect = Rect::new(start.x, start.y - thickness / 2.0, width, thickness);
        let filled = bar.elapsed.map_or(width, |elapsed| (self.x(elapsed) - start.x).min(width));
        if filled < width {
            scene.rect(rect, 0.0, Style::stroke(token, 1.0));
        }
        scene.rect(
            Rect { w: filled, ..rect },
            0.0,
            Style::fill(token).alpha(if is_fast_enough && thickness.min(width) > GAP {
                130
            } else {
                255
            }),
        );
        let line = self.target.map(|it| (it, TARGET)).or(light.map(|it| (it, LIGHT)));
        let line_x = line.map(|(time, style)| {
            let x = self.x(time);
            scene.line(Point::new(x, track.y), Point::new(x, track.bottom()), style);
            x
        });
        let duration = number::duration(bar.latency.as_us());
        scene.add_hit(self.hit(bar, &note, cell));
        let value = if bar.source == Source::Formula { format!("~{duration}") } else { duration };
        if let Some(room) = row.value {
            scene.fit_text(room, &[&value], text.bold().end());
            return;
        }
        // A value that the line would cross goes inside its light bar, or else after the line.
        let (x, text_width) = (rect.right() + GAP, text_width(&value, text.bold().font));
        let x = match line_x.filter(|line_x| (x - GAP..x + text_width + GAP).contains(line_x)) {
            Some(_) if is_fast_enough && text_width + GAP < width => {
                rect.right() - text_width - GAP / 2.0
            }
            Some(line_x) if is_fast_enough && start.x + text_width + GAP < line_x => start.x + 2.0,
            Some(line_x) => line_x + GAP,
            None => x,
        };
        scene.text_middle(Point { x, ..start }, value, text.bold());
        if is_fast_enough {
            scene.mark(start.offset(-11.0, 0.0), Shape::Check, 4.5, CHECK);
        }
    }

    /// Returns the hit region of a bar's row.
    fn hit(&self, bar: &Bar, note: &str, cell: Rect) -> Hit {
        let duration = number::duration(bar.latency.as_us());
        let (symbol, source) = match bar.source {
            Source::Formula => ("predicted", "predicted from the round-trip times"),
            Source::Auxiliary => ("measured", "measured in a run without faults"),
            Source::Shown | Source::Failed => ("measured", "measured in this run"),
        };
        let verdict = match self.target {
            None => "",
            Some(target) if bar.latency <= target => ", meets the target",
            Some(_) => ", misses the target",
        };
        let label = format!("{}: {duration}, {source}{verdict}. {note}", bar.strategy.label());
        Hit::new(LatencyTarget::Strategy(bar.strategy.id()), label, cell).symbol(symbol)
    }

    /// Labels the target's line below the last row, and the two sides of the line if there is room.
    pub fn label_target(&self, column: Rect, scene: &mut Scene) {
        let Some(target) = self.target else { return };
        let (x, footer) =
            (self.x(target), Rect { y: self.area.bottom(), h: FOOTER_HEIGHT, ..column });
        let text = format!("Target: {}", number::duration(target.as_us()));
        let reach = text_width(&text, TextStyle::new(13.0).bold().font) / 2.0 + 8.0;
        let at = Point::new(x.min(footer.right() - reach).max(footer.x + reach), footer.center().y);
        scene.line(Point::new(x, footer.y), Point { x, ..at }, TARGET);
        let Some(rect) = pill(scene, at, &text, Token::Ink, false) else {
            return scene.report_dropped(&[&text]);
        };
        let style = TextStyle::new(13.0).muted();
        try_fit(scene, footer, at.offset(-reach - GAP, 0.0), &["fast enough"], style.end());
        try_fit(scene, footer, at.offset(reach + GAP, 0.0), &["too slow"], style);
        let hit = Hit::pointer_only(
            LatencyTarget::Target,
            "The latency target. Drag it to change it.",
            rect,
        );
        scene.add_hit(hit.symbol("sla"));
    }
}
