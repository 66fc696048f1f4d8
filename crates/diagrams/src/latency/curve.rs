//! Draws the lower part of the main picture: a bar for the read latency at each of five consistency
//! levels.
//!
//! The rows run from the weakest level to the strongest. Each has the level's name, its *responder*
//! (the replicas that answer a read) and its bar. Two of the levels take part in a *race*: two
//! reads that start together on the map above. Their bars have the colours of those reads.

use super::costs::{Costs, Strategy};
use super::measure::Median;
use super::params::{ConsistencyLevel, Params};
use super::race::{self, Race};
use super::target::LatencyTarget;
use super::track::COLOURS;
use crate::kit::parts::label::first_fit;
use machine::Time;
use scene::layout::Lanes;
use scene::metrics::{ellipsize, text_width};
use scene::{Hit, Point, Rect, Scene, Style, TextStyle, Token, number};

/// The number of levels in the chart.
const ROWS: usize = 5;
// The rows, from top to bottom. Similar levels share a row, which shows one of them at a time.
const EVENTUAL_ROW: usize = 0;
const SESSION_ROW: usize = 1;
const BOUNDED_ROW: usize = 2;
const LEADER_ROW: usize = 3;
const QUORUM_ROW: usize = 4;
/// The first row whose reads go beyond the client's own replica.
const FIRST_REMOTE_ROW: usize = LEADER_ROW;
/// The width below which the main picture uses its layout for phones.
pub const NARROW_WIDTH: f32 = 620.0;
/// The width from which each level's guarantee is shown.
const LARGE_WIDTH: f32 = 860.0;
const HEADER_HEIGHT: f32 = 24.0;
/// The height of the time axis, with the label for the speed of light above it.
const FOOTER_HEIGHT: f32 = 42.0;
/// The space for the value after the longest bar.
const VALUE_WIDTH: f32 = 56.0;
/// The distance from the start of a level's name to the start of its guarantee.
const GUARANTEE_OFFSET: f32 = 132.0;
const TICK_SPACING: f32 = 62.0;
/// The style of a measured latency.
pub const MEASURED: Style = Style::fill(Token::Gray);
/// The style of a latency that only the formula has given so far.
pub const PREDICTED: Style = Style::stroke(Token::Gray, 1.5).filled(Token::Surface);
/// The style of the line at the time that light needs to reach the leader and return.
pub const LIGHT: Style = Style::stroke(Token::Red, 2.5);
const AXIS: Style = Style::stroke(Token::Muted, 1.25);
const RULE: Style = Style::stroke(Token::Line, 1.0);

/// One level in the chart.
struct Bar {
    level: ConsistencyLevel,
    latency: Time,
    source: Source,
    /// True if the run on screen and the auxiliary run give different latencies.
    differs_by_run: bool,
}

/// The origin of a level's latency.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Source {
    /// The closed form.
    Formula,
    /// An auxiliary run, which has no faults.
    Auxiliary,
    /// The run on screen.
    Shown,
    /// Most reads in the run on screen failed, so the level has no latency.
    Failed,
}

/// The layout: a row for each level, with its name, its responder and its bar.
struct Table {
    /// The area of the rows.
    rows: Rect,
    /// The left edge of the column of responders, if there is room for it.
    responders_x: Option<f32>,
    /// The horizontal extent of the bars, and their time scale.
    scale: Lanes,
    /// True if each name is followed by its guarantee.
    is_large: bool,
    text: TextStyle,
}

impl Table {
    fn new(area: Rect, longest: Time) -> Self {
        let (narrow, is_large) = (area.w < NARROW_WIDTH, area.w >= LARGE_WIDTH);
        let margin = if narrow { 6.0 } else { 16.0 };
        let height = (area.h - (HEADER_HEIGHT + FOOTER_HEIGHT)).max(5.0);
        let rows =
            Rect::new(area.x + margin, area.y + HEADER_HEIGHT, area.w - 2.0 * margin, height);
        let names_width = if is_large { 274.0 } else { 138.0 };
        let responders_width = if narrow { 8.0 } else { 256.0 };
        let names_right = rows.x + names_width;
        let x = names_right + responders_width;
        let rect = Rect { x, w: (rows.right() - VALUE_WIDTH - x).max(1.0), ..rows };
        // The axis extends 5 % beyond the longest bar.
        let scale = Lanes { rect, count: ROWS, from_us: 0, to_us: longest.as_us() * 21 / 20 + 1 };
        Self {
            rows,
            responders_x: (!narrow).then_some(names_right),
            scale,
            is_large,
            text: TextStyle::new(13.0),
        }
    }

    fn row(&self, index: usize) -> Rect {
        let h = self.rows.h / ROWS as f32;
        Rect { y: self.rows.y + h * index as f32, h, ..self.rows }
    }

    /// Draws the headings of the columns, and the time axis.
    fn draw_frame(&self, titles: &[&str], scene: &mut Scene) {
        let (Self { rows, scale, .. }, muted) = (self, self.text.muted());
        let headings_y = rows.y - self.text.font.size * 0.55;
        if let Some(responders_x) = self.responders_x {
            scene.text(Point::new(rows.x, headings_y), "Consistency level", muted);
            scene.text(Point::new(responders_x, headings_y), "Who answers the read", muted);
        }
        let title_x = if self.responders_x.is_some() { scale.rect.x } else { rows.x };
        let at = Point::new(title_x, headings_y - 4.5);
        first_fit(scene, Rect { y: at.y - 10.0, h: 20.0, ..*rows }, at, titles, muted);
        let axis_y = rows.bottom() + self.text.font.size * 1.6;
        scene.line(Point::new(scale.rect.x, axis_y), Point::new(rows.right(), axis_y), AXIS);
        for tick in scale.ticks(TICK_SPACING) {
            let at = Point::new(tick.x, axis_y);
            scene.line(at, at.offset(0.0, 4.0), AXIS);
            scene.text(at.offset(0.0, 16.0), tick.label, TextStyle::new(13.0).muted().middle());
        }
    }
}

/// The position and the texts of a level's row.
struct Caption {
    index: usize,
    name: &'static str,
    /// The guarantee, or `None` for bounded staleness, whose text depends on the bound.
    guarantee: Option<&'static str>,
    /// The replicas that answer a read.
    responder: &'static str,
}

fn caption(level: ConsistencyLevel) -> Caption {
    use ConsistencyLevel as L;
    let strong = |row, responder| (row, "Linearizable", Some("never stale"), responder);
    let session = |name, guarantee| {
        (SESSION_ROW, name, Some(guarantee), "Your replica, once it has caught up")
    };
    let (index, name, guarantee, responder) = match level {
        L::Eventual => {
            (EVENTUAL_ROW, "Eventual", Some("stale or uncommitted"), "Your replica, at once")
        }
        L::MonotonicReads => session("Monotonic reads", "never goes back"),
        L::ReadYourWrites => session("Read your writes", "sees own writes"),
        L::Prefix => (
            SESSION_ROW,
            "Consistent prefix",
            Some("sees writes in order"),
            "Your replica, at once",
        ),
        L::Causal => (
            SESSION_ROW,
            "Causal",
            Some("cause before effect"),
            "Your replica, if it has all that you saw",
        ),
        L::Snapshot => session("Snapshot", "sees one state"),
        L::Bounded => {
            (BOUNDED_ROW, "Bounded staleness", None, "Your replica, once it is fresh enough")
        }
        L::Primary => (
            LEADER_ROW,
            "Leader read",
            Some("stale if deposed"),
            "The leader alone, without any check",
        ),
        L::Lease => strong(LEADER_ROW, "The leader alone, while it holds a lease"),
        L::ReadIndex => strong(QUORUM_ROW, "The leader, after checking with a majority"),
        L::Log => strong(QUORUM_ROW, "The leader, after a majority logs the read"),
        L::Register => strong(QUORUM_ROW, "A majority of replicas, without a leader"),
        L::EPaxos => strong(QUORUM_ROW, "An EPaxos quorum, without a leader"),
    };
    Caption { index, name, guarantee, responder }
}

/// The data for the chart.
pub struct Curve<'a> {
    /// The parameters.
    pub params: &'a Params,
    /// The results of the auxiliary runs.
    pub costs: &'a Costs,
    /// The median latency of the reader's reads in the main run.
    pub median: Option<Median>,
    /// The latest race that has started.
    pub race: Option<&'a Race>,
    /// The time of the playhead.
    pub now: Time,
    /// True if the main run has faults, which the runs of the other levels lack.
    pub has_faults: bool,
}

impl Curve<'_> {
    /// Returns the height of the chart in a picture that fills `area`.
    pub fn height(area: Rect) -> f32 {
        let (share, height_min, height_max) = (0.46, 171.0, 230.0);
        (area.h * share).clamp(height_min, height_max)
    }

    /// Draws the chart into `area`.
    pub fn draw(&self, area: Rect, scene: &mut Scene) {
        let bars = self.bars();
        let sites = self.params.texts.sites();
        let light_round_trip = sites.light_round_trip().filter(|time| *time > Time::ZERO);
        let longest =
            bars.iter().fold(light_round_trip.unwrap_or_default(), |max, bar| max.max(bar.latency));
        let table = Table::new(area, longest);
        let light_x = light_round_trip.map(|time| table.scale.x(time.as_us()));
        let region = sites.own_region_name();
        let has_prediction = bars.iter().any(|bar| bar.source == Source::Formula);
        let title = match self.has_faults {
            true => format!("Median from {region} (faults in shaded row only)"),
            false if has_prediction => format!("Median from {region} (~ marks a prediction)"),
            false => format!("Median read latency from {region}"),
        };
        let short_title = match self.has_faults {
            true => "Median (faults in shaded row only)",
            false if has_prediction => "Median (~ marks a prediction)",
            false => "Median read latency",
        };
        table.draw_frame(&[&title, short_title], scene);
        for (index, bar) in bars.iter().enumerate() {
            self.draw_name(&table, bar.level, scene);
            let asks_leader = index >= FIRST_REMOTE_ROW && bar.level.has_leader();
            // Faults affect only the chosen level's bar, and can move its leader to another region.
            let values = &self.params.values;
            let may_have_moved = bar.level == values.level && values.has_random_faults();
            self.draw_bar(&table, bar, light_x.filter(|_| asks_leader && !may_have_moved), scene);
        }
        if let Some(light_round_trip) = light_round_trip {
            self.label_light_line(&table, light_round_trip, scene);
        }
    }

    /// Returns the bars of five levels. The selected level replaces the one that is most like it.
    fn bars(&self) -> [Bar; ROWS] {
        use ConsistencyLevel::{Bounded, Causal, Eventual, Lease, ReadIndex};
        let (settings, sites) = (&self.params.values, self.params.texts.sites());
        let mut levels = [Eventual, Causal, Bounded, Lease, ReadIndex];
        levels[caption(settings.level).index] = settings.level;
        levels.map(|level| {
            let strategy = Strategy::Read(level);
            let auxiliary = self.costs.of(strategy).and_then(|cost| cost.own).map(|(p50, _)| p50);
            let is_selected = level == settings.level;
            let (latency, source) = match (self.median.filter(|_| is_selected), auxiliary) {
                (Some(Median::Answered(median)), _) => (median, Source::Shown),
                (Some(Median::Failed), _) => (Time::ZERO, Source::Failed),
                // The title promises faults in the selected row, and auxiliary runs have none.
                (None, Some(median)) if !(is_selected && settings.has_random_faults()) => {
                    (median, Source::Auxiliary)
                }
                (None, _) => (
                    strategy.predicted_latency(settings, sites, sites.own_client_index),
                    Source::Formula,
                ),
            };
            let text = |time: Time| number::duration(time.as_us());
            let differs_by_run = source == Source::Shown
                && auxiliary.is_some_and(|median| text(median) != text(latency));
            Bar { level, latency, source, differs_by_run }
        })
    }

    /// Draws a rule, and below it the name, the guarantee and the responder of a level.
    fn draw_name(&self, table: &Table, level: ConsistencyLevel, scene: &mut Scene) {
        let Caption { index, name, guarantee, responder } = caption(level);
        let (row, settings) = (table.row(index), &self.params.values);
        scene.line(Point::new(row.x, row.y), Point::new(row.right(), row.y), RULE);
        if level == settings.level {
            scene.rect(row.inset(-4.0, 0.0), 4.0, Style::fill(Token::Gray).alpha(32));
        }
        let at = Point::new(row.x, row.center().y);
        // Without the responders, the last two rows would both read "Linearizable".
        let is_ambiguous = table.responders_x.is_none() && level == ConsistencyLevel::Lease;
        scene.text_middle(
            at,
            if is_ambiguous { "Linearizable (lease)" } else { name },
            table.text.bold(),
        );
        if table.is_large {
            let bound = format!("up to {} stale", number::duration(settings.age.as_us()));
            let guarantee = guarantee.unwrap_or(&bound);
            scene.text_middle(at.offset(GUARANTEE_OFFSET, 0.0), guarantee, table.text.muted());
        }
        if let Some(x) = table.responders_x {
            scene.text_middle(Point { x, ..at }, responder, table.text);
        }
    }

    /// Draws a level's bar, crossed by the speed of light at `light_x`. While a read of the level
    /// is racing, the bar fills as the time passes.
    fn draw_bar(&self, table: &Table, bar: &Bar, light_x: Option<f32>, scene: &mut Scene) {
        let cell = table.row(caption(bar.level).index);
        let (x, y, half_height) = (table.scale.rect.x, cell.center().y, cell.h * 0.3);
        let target = LatencyTarget::Strategy(bar.level.id());
        if bar.source == Source::Failed {
            scene.text_middle(
                Point::new(x, y),
                "Most reads fail",
                table.text.bold().token(Token::Red),
            );
            let label = format!("{}: most reads failed in this run", bar.level.label());
            return scene.add_hit(Hit::new(target, label, cell));
        }
        let width = (table.scale.x(bar.latency.as_us()) - x).max(2.0);
        let rect = Rect::new(x, y - half_height, width, 2.0 * half_height);
        let racer_index =
            race::levels(self.params.values.level).iter().position(|level| *level == bar.level);
        let token = racer_index.map_or(Token::Gray, |racer_index| COLOURS[racer_index]);
        let read = self.race.zip(racer_index).map(|(race, index)| &race.reads[index].read);
        let elapsed = read.filter(|read| self.now < read.ended).map(|read| self.now - read.invoked);
        let filled_width = match elapsed {
            Some(elapsed) => (table.scale.x(elapsed.as_us()) - x).clamp(0.0, width),
            None if bar.source == Source::Formula => 0.0,
            None => width,
        };
        scene.rect(rect, 0.0, Style::stroke(token, 1.5).filled(Token::Surface));
        scene.rect(Rect { w: filled_width, ..rect }, 0.0, Style::fill(token));
        if let Some(x) = light_x {
            let (top, bottom) = (Point::new(x, cell.y), Point::new(x, cell.bottom()));
            let halo = Style::stroke(Token::Surface, 5.5);
            scene.line(top, bottom, halo);
            scene.line(top, bottom, LIGHT);
        }
        let duration = number::duration(bar.latency.as_us());
        let (source, symbol, value) = match bar.source {
            Source::Formula => ("predicted by the formula", "predicted", format!("~{duration}")),
            Source::Auxiliary => ("measured in a run without faults", "measured", duration.clone()),
            Source::Shown | Source::Failed => {
                ("measured in this run", "measured", duration.clone())
            }
        };
        let end = rect.right().max(light_x.unwrap_or(0.0));
        let (at, style) = (Point::new(end + 7.0, y), table.text.bold());
        let qualified = format!("{value} in this run");
        let has_room = at.x + text_width(&qualified, style.font) <= cell.right();
        scene.text_middle(
            at,
            if bar.differs_by_run && has_room { qualified } else { value },
            style,
        );
        let label = format!("{}: {duration}, {source}", bar.level.label());
        scene.add_hit(Hit::new(target, label, cell).symbol(symbol));
    }

    /// Names the line that marks the speed of light, below the last bar.
    fn label_light_line(&self, table: &Table, light_round_trip: Time, scene: &mut Scene) {
        let (sites, rows) = (self.params.texts.sites(), table.rows);
        let line_x = table.scale.x(light_round_trip.as_us());
        let style = table.text.token(Token::Red);
        let duration = number::duration(light_round_trip.as_us());
        let leader = sites.region_name(sites.leader);
        let label = format!(
            "For reads that go to {leader} and back, light in fibre alone needs {duration}"
        );
        let text = if text_width(&label, style.font) < rows.w * 0.7 {
            label.clone()
        } else {
            ellipsize(
                &format!("Reads via {leader}: light alone needs {duration}"),
                style.font,
                rows.w,
            )
        };
        let half_width = text_width(&text, style.font) / 2.0;
        // The text is centred under the line, as far as the width of the table allows.
        let x = line_x.min(rows.right() - half_width).max(rows.x + half_width);
        let at = Point::new(x, rows.bottom() + style.font.size * 0.8);
        scene.text_middle(at, text, style.middle());
        let hit = Hit::pointer_only(LatencyTarget::Floor, label, Rect::around(at, half_width, 9.0));
        scene.add_hit(hit.symbol("impossible"));
    }
}
