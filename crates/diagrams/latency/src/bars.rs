//! Draws latencies as rows of bars, and the latency target as a line across them.
//!
//! Both the pane `levels` and the tab "All levels" use these rows. A *strategy* is one way of
//! reading or writing, and its *track* is the room for its bar.

use super::costs::{Costs, Strategy};
use super::measure::Median;
use super::names;
use super::params::{ConsistencyLevel, Params};
use super::target::LatencyTarget;
use diagram_kit::parts::pill::pill;
use diagram_kit::parts::symbols::{MIDDLE, symbol};
use diagram_kit::parts::text::attributes;
use figure::{LegendSymbol, Measurement};
use i18n::tr;
use machine::Time;
use scene::label::{is_free, try_fit};
use scene::metrics::text_width;
use scene::{Color, Hit, Playback, Point, Rect, Scene, Style, TextStyle, number};

/// The legend symbols that the diagram adds to those of the cluster and the map.
pub const SYMBOLS: &[LegendSymbol] = &[
    symbol(
        "measured",
        tr!(const "measured median latency; green if it meets the target"),
        |scene| {
            scene.rect(
                Rect::around(MIDDLE, 9.0, 4.0),
                0.0,
                Style::fill(Color::Gray).alpha(BAR_ALPHA),
            );
        },
    ),
    symbol("predicted", tr!(const "prediction, shown until a measurement exists"), |scene| {
        scene.rect(Rect::around(MIDDLE, 9.0, 4.0), 0.0, Style::stroke(Color::Gray, 1.5));
    }),
    symbol("real", tr!(const "minimum latency of real servers, with emulated delays"), |scene| {
        scene.circle(MIDDLE, 4.0, Style::fill(Color::Blue));
    }),
    symbol("sla", tr!(const "latency target"), |scene| draw_sample(scene, TARGET)),
    symbol("impossible", tr!(const "round trip of light in fibre to the leader"), |scene| {
        draw_sample(scene, LIGHT);
    }),
];

/// The height of the label below a line.
pub const FOOTER_HEIGHT: f32 = 28.0;
/// The style of the line at the time that light needs to reach the leader and return.
const LIGHT: Style = Style::stroke(Color::Ink, 1.5).dashed();
const TARGET: Style = Style::stroke(Color::Ink, 2.0);
/// The opacity of a bar, on which its value must be legible.
const BAR_ALPHA: u8 = 105;
/// The distance between a value and the edge of a bar, or a line.
const GAP: f32 = 6.0;
/// The share by which a bar must change to have a ghost. A smaller change is hardly visible.
const GHOST_DIFFERENCE_MIN: f32 = 0.05;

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
    /// A control run, which has the requests and the faults of the run on screen.
    Control,
    /// A script's first read has not returned yet. Its bar grows, and its latency is not shown.
    Underway,
}

/// The latency of one strategy.
#[derive(Clone, Copy)]
pub struct Bar {
    /// The strategy.
    pub strategy: Strategy,
    /// The median latency of the reader's client, unless the level has no result under the
    /// faults of the run on screen.
    pub median: Option<Median>,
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
                let median = Some(Median::Answered(latency, 0));
                Self { strategy, median, source: Source::Auxiliary, elapsed: None }
            }
            None => Self::predicted(strategy, params),
        }
    }

    /// Returns the bar of a strategy's closed form.
    pub fn predicted(strategy: Strategy, params: &Params) -> Self {
        let sites = params.texts.sites();
        let latency = strategy.predicted_latency(&params.values, sites, sites.own_client_index);
        let median = Some(Median::Answered(latency, 0));
        Self { strategy, median, source: Source::Formula, elapsed: Some(Time::ZERO) }
    }

    /// Returns the time at which the whole bar ends, if it has a length.
    pub fn latency(&self) -> Option<Time> {
        self.median?.latency()
    }

    /// Returns the bar's value.
    pub fn measurement(&self) -> Measurement {
        let measured = self.median.map_or(Measurement::Unfinished, Median::measurement);
        match self.source {
            Source::Formula => measured.predicted(),
            Source::Auxiliary | Source::Shown | Source::Control => measured,
            Source::Underway => Measurement::Unfinished,
        }
    }

    /// Returns true if the bar shows a prediction because its auxiliary run has not finished.
    pub fn awaits(&self, costs: &Costs) -> bool {
        self.source == Source::Formula && costs.of(self.strategy).is_none()
    }

    /// Returns the hit region that selects the strategy.
    pub fn hit(&self, params: &Params, rect: Rect) -> Hit {
        let (name, target) = (self.strategy.label(), LatencyTarget::Strategy(self.strategy.id()));
        let (symbol, source) = match (self.measurement(), self.source) {
            (Measurement::Unfinished, _) | (_, Source::Underway) => {
                let label = tr!("{label}: {value}", label = name, value = tr!("No result yet"));
                return Hit::new(target, label, rect);
            }
            (Measurement::Failed, _) => {
                return Hit::new(target, tr!("{name}: most reads failed in this run"), rect);
            }
            (_, Source::Formula) => ("predicted", tr!("predicted from the round-trip times")),
            (_, Source::Auxiliary) => ("measured", tr!("measured in a run without faults")),
            (_, Source::Shown) => ("measured", tr!("measured in this run")),
            (_, Source::Control) => ("measured", tr!("measured with the same requests and faults")),
        };
        let verdict = match params.values.latency_target() {
            None => "",
            Some(target) if self.latency() <= Some(target) => tr!("meets the target"),
            Some(_) => tr!("misses the target"),
        };
        let age = number::duration(params.values.age.as_us());
        let note = match self.strategy {
            Strategy::Read(ConsistencyLevel::Bounded) => tr!("At most {age} stale"),
            strategy => names::explanations(strategy)[0].to_owned(),
        };
        let measurement = attributes(&[&self.measurement().to_string(), source, verdict]);
        Hit::new(target, tr!("{name}: {measurement}. {note}"), rect).symbol(symbol)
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

impl Scale {
    /// Returns a scale across `area` that has room for `bars` and for the target. It keeps its
    /// length after a reader's change, under the name `id`.
    pub fn new(
        id: &'static str,
        area: Rect,
        bars: &[Bar],
        params: &Params,
        play: Playback<'_>,
    ) -> Self {
        let target = params.values.latency_target();
        let least = target.unwrap_or(Time::us(1));
        let longest = bars.iter().filter_map(Bar::latency).fold(least, Time::max);
        Self { area, end: Time::us(play.scale(id, longest.as_us())), target }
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

    /// Draws a bar and its value in the row `cell`. The bar is crossed by the target's line, or
    /// else by the line at the time `light`.
    pub fn draw(&self, bar: &Bar, cell: Rect, light: Option<Time>, scene: &mut Scene) {
        let (start, text) = (Point::new(self.area.x, cell.center().y), TextStyle::new(13.0).bold());
        let Some(latency) = bar.latency() else {
            let (label, color) = match bar.median {
                Some(failed) => (failed.measurement().to_string(), Color::Red),
                None => (tr!("No result yet").to_owned(), Color::Muted),
            };
            scene.fit_text(
                Rect { y: cell.y, h: cell.h, ..self.area },
                &[&label],
                text.color(color),
            );
            return;
        };
        let is_underway = bar.source == Source::Underway;
        let is_fast_enough = !is_underway && self.target.is_some_and(|target| latency <= target);
        let color = if is_fast_enough { Color::Green } else { Color::Gray };
        let rect @ Rect { w: width, .. } = self.bar_rect(latency, cell);
        let filled = bar.elapsed.map_or(width, |elapsed| (self.x(elapsed) - start.x).min(width));
        if filled < width && !is_underway {
            scene.rect(rect, 0.0, Style::stroke(color, 1.0));
        }
        let alpha = if width > GAP { BAR_ALPHA } else { u8::MAX };
        scene.rect(Rect { w: filled, ..rect }, 0.0, Style::fill(color).alpha(alpha));
        let value = match is_underway {
            true if filled > 0.0 => tr!("waiting").to_owned(),
            true => tr!("not started").to_owned(),
            false => bar.measurement().to_string(),
        };
        // A value is inside its bar if there is room, and after a line that would cross it.
        let reach = text_width(&value, text.font) + GAP;
        let mut x = if reach <= width || is_underway { rect.x } else { rect.right() };
        if let Some((time, style)) =
            self.target.map(|it| (it, TARGET)).or(light.map(|it| (it, LIGHT)))
        {
            let line_x = self.x(time);
            scene.line(Point::new(line_x, cell.y), Point::new(line_x, cell.bottom()), style);
            x = if (x..x + reach).contains(&line_x) { line_x } else { x };
        }
        let x = x.min(self.area.right() - reach) + GAP;
        let text = if is_underway { TextStyle::new(13.0) } else { text };
        scene.text_middle(Point { x, ..start }, value, text);
    }

    /// Draws the latency that a bar had before the reader's last change, if it was different.
    pub fn draw_ghost(&self, bar: &Bar, cell: Rect, play: Playback<'_>, scene: &mut Scene) {
        let has_latency = bar.latency().is_some();
        let earlier = play.ghost(bar.strategy.id(), bar.latency().map(Time::as_us));
        let Some(earlier) = earlier.filter(|_| bar.median.is_some()) else { return };
        let (ghost, time) = (self.bar_rect(Time::us(earlier), cell), number::duration(earlier));
        let bar = self.bar_rect(bar.latency().unwrap_or_default(), cell);
        if has_latency && (ghost.w - bar.w).abs() < GHOST_DIFFERENCE_MIN * bar.w.max(50.0) {
            return;
        }
        // The outline must not cross the bar's own value.
        if has_latency && is_free(scene, Rect { x: ghost.right(), w: 1.0, ..ghost }) {
            scene.ghost_bar(ghost);
        }
        let (text, style) = (tr!("before: {time}"), TextStyle::new(13.0).muted());
        let reach = text_width(&text, style.font) + 2.0 * GAP;
        let line = self.target.map_or(self.area.x, |target| self.x(target));
        let edges = [ghost.right(), bar.right(), line, self.area.right()];
        let starts = edges.into_iter().flat_map(|x| [x, x - reach]);
        let is_uncrossed =
            |x: &f32| !edges.iter().any(|it| (x + 1.0..x + reach - 1.0).contains(it));
        starts.filter(is_uncrossed).find_map(|x| {
            // Grey text has too little contrast on a bar.
            let style = if x < bar.right() { style.color(Color::Ink) } else { style };
            try_fit(scene, self.area, Point::new(x + GAP, cell.center().y), &[&text], style)
        });
    }

    fn bar_rect(&self, latency: Time, cell: Rect) -> Rect {
        let (width, height) = ((self.x(latency) - self.area.x).max(2.0), (cell.h * 0.82).min(22.0));
        Rect::new(self.area.x, cell.center().y - height / 2.0, width, height)
    }

    /// Labels the target's line below the last row.
    pub fn label_target(&self, column: Rect, scene: &mut Scene) {
        let Some(target) = self.target else { return };
        let (x, footer) =
            (self.x(target), Rect { y: self.area.bottom(), h: FOOTER_HEIGHT, ..column });
        let text = tr!("Target: {time}", time = number::duration(target.as_us()));
        let reach = text_width(&text, TextStyle::new(13.0).bold().font) / 2.0 + 8.0;
        let at = Point::new(x.min(footer.right() - reach).max(footer.x + reach), footer.center().y);
        scene.line(Point::new(x, footer.y), Point { x, ..at }, TARGET);
        let Some(rect) = pill(scene, at, &text, Color::Ink, false) else {
            return scene.report_dropped(&[&text]);
        };
        let hit = Hit::pointer_only(
            LatencyTarget::Target,
            tr!("The latency target. Drag it to change it."),
            rect,
        );
        scene.add_hit(hit.symbol("sla"));
    }
}
