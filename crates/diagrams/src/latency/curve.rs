//! Draws the main picture: a bar for the read latency at each of five consistency levels.

use super::costs::{Costs, Strategy};
use super::measure::Median;
use super::params::{ConsistencyLevel, Params};
use super::route::letter;
use super::target::LatencyTarget;
use machine::Time;
use scene::layout::Lanes;
use scene::metrics::{ellipsize, text_width, wrap};
use scene::{Hit, Point, Rect, Scene, Style, TextStyle, Token, number};

/// The number of levels in the chart.
const COUNT: usize = 5;
/// The style of a measured latency.
pub const MEASURED: Style = Style::fill(Token::Blue);
/// The style of a latency that only the formula has given so far.
pub const PREDICTED: Style = Style::stroke(Token::Blue, 1.5).filled(Token::Surface);
/// The style of the line at the time that light needs to reach the leader and return.
pub const LIGHT: Style = Style::stroke(Token::Red, 2.5);
const AXIS: Style = Style::stroke(Token::Muted, 1.25);
const RULE: Style = Style::stroke(Token::Line, 1.0);

/// One level in the chart.
struct Level {
    level: ConsistencyLevel,
    latency: Time,
    source: Source,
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

/// The layout: a row for each level, with its name, who answers it, and its bar.
struct Table {
    /// The area of the rows.
    rows: Rect,
    /// The left edge of the texts that say who answers.
    notes: f32,
    /// The horizontal extent of the bars, and their time scale.
    scale: Lanes,
    /// True if those texts go above the bars instead of beside them.
    narrow: bool,
    text: TextStyle,
}

impl Table {
    fn new(area: Rect, longest: Time) -> Self {
        let narrow = area.w < 620.0;
        let size = if area.w >= 800.0 && area.h >= 320.0 { 15.0 } else { 13.0 };
        let (margin, top) = if narrow { (6.0, 22.0) } else { (16.0, size * 2.3) };
        let height = (area.h - top - size * 3.3).max(5.0);
        let rows = Rect::new(area.x + margin, area.y + top, area.w - 2.0 * margin, height);
        let notes = rows.x + if narrow { 88.0 } else { size * 11.2 };
        let x = notes + if narrow { 0.0 } else { size * 13.0 };
        let rect = Rect { x, w: (rows.right() - size * 4.2 - x).max(1.0), ..rows };
        let scale = Lanes { rect, count: COUNT, from_us: 0, to_us: longest.as_us() * 21 / 20 + 1 };
        Self { rows, notes, scale, narrow, text: TextStyle::new(size) }
    }

    fn row(&self, index: usize) -> Rect {
        let h = self.rows.h / COUNT as f32;
        Rect { y: self.rows.y + h * index as f32, h, ..self.rows }
    }

    /// Writes wrapped lines, vertically centred on `at`.
    fn write(&self, at: Point, width: f32, texts: &[(&str, TextStyle)], scene: &mut Scene) {
        let mut lines = Vec::new();
        for (text, style) in texts {
            lines.extend(wrap(text, style.font, width).into_iter().map(|line| (line, *style)));
        }
        let pitch = self.text.font.size * 1.25;
        let mut at = at.offset(0.0, pitch * (1.0 - lines.len() as f32) / 2.0);
        for (line, style) in lines {
            scene.text_middle(at, line, style);
            at.y += pitch;
        }
    }

    /// Draws the headings of the columns, and the time axis.
    fn draw_frame(&self, title: &str, scene: &mut Scene) {
        let (Self { rows, scale, .. }, muted) = (self, self.text.muted());
        let y = rows.y - self.text.font.size * 0.55;
        if !self.narrow {
            scene.text(Point::new(rows.x, y), "Consistency level", muted);
            scene.text(Point::new(self.notes, y), "Who answers the read", muted);
        }
        let x = if self.narrow { rows.x } else { scale.rect.x };
        scene.text(Point::new(x, y), ellipsize(title, muted.font, rows.right() - x), muted);
        let y = rows.bottom() + self.text.font.size * 1.7;
        scene.line(Point::new(scale.rect.x, y), Point::new(rows.right(), y), AXIS);
        for tick in scale.ticks(62.0) {
            let at = Point::new(tick.x, y);
            scene.line(at, at.offset(0.0, 4.0), AXIS);
            scene.text(at.offset(0.0, 16.0), tick.label, TextStyle::new(13.0).muted().middle());
        }
    }
}

/// Returns the row of a level, its name, its guarantee, and who answers a read.
fn caption(level: ConsistencyLevel) -> (usize, &'static str, &'static str, &'static str) {
    use ConsistencyLevel as L;
    let strong = |row, who| (row, "Linearizable", "never stale", who);
    let session = |name, note| (1, name, note, "once it has caught up");
    match level {
        L::Eventual => (0, "Eventual", "stale or uncommitted", "at once"),
        L::MonotonicReads => session("Monotonic reads", "never goes back"),
        L::ReadYourWrites => session("Read your writes", "sees own writes"),
        L::Prefix => (1, "Consistent prefix", "sees writes in order", "at once"),
        L::Causal => (1, "Causal", "cause before effect", "once it has the causes"),
        L::Snapshot => session("Snapshot", "sees one state"),
        L::Bounded => (2, "Bounded staleness", "", "once it is fresh enough"),
        L::Primary => (3, "Leader read", "stale if deposed", "The leader alone, without any check"),
        L::Lease => strong(3, "The leader alone, while it holds a lease"),
        L::ReadIndex => strong(4, "The leader, after it checks with a majority"),
        L::Log => strong(4, "The leader, after a majority logs the read"),
        L::Register => strong(4, "A majority of the replicas, without a leader"),
        L::EPaxos => strong(4, "An EPaxos quorum, without a leader"),
    }
}

/// The data for the chart.
pub struct Curve<'a> {
    /// The parameters.
    pub params: &'a Params,
    /// The results of the auxiliary runs.
    pub costs: &'a Costs,
    /// The median latency of the reader's reads in the main run.
    pub median: Option<Median>,
}

impl Curve<'_> {
    /// Draws the chart into `area`.
    pub fn draw(&self, area: Rect, scene: &mut Scene) {
        let levels = self.levels();
        let sites = self.params.told.sites();
        let light = sites.light_round_trip().filter(|light| *light > Time::ZERO);
        let longest = levels.iter().fold(light.unwrap_or_default(), |max, it| max.max(it.latency));
        let table = Table::new(area, longest);
        let floor = light.map(|light| table.scale.x(light.as_us()));
        let region = sites.own_region_name();
        let title = match self.params.set.has_random_faults() {
            true => format!("Median from {region} (faults in shaded row only)"),
            false => format!("Median read latency from {region}"),
        };
        table.draw_frame(&title, scene);
        // The last two rows share a name if they give the same guarantee.
        let grouped = levels[3].level.is_linearizable();
        for (index, level) in levels.iter().enumerate() {
            let row = table.row(index);
            if index < 4 || !grouped {
                let h = row.h * if index == 3 && grouped { 2.0 } else { 1.0 };
                self.draw_name(&table, level.level, Rect { h, ..row }, scene);
            }
            let floor = floor.filter(|_| index >= 3 && level.level.has_leader());
            self.draw_bar(&table, level, floor, scene);
        }
        if let Some(light) = light {
            self.label_floor(&table, light, scene);
        }
    }

    /// Returns the five levels. The selected level replaces the one that is most like it.
    fn levels(&self) -> [Level; COUNT] {
        use ConsistencyLevel::{Bounded, Causal, Eventual, Lease, ReadIndex};
        let (set, sites) = (&self.params.set, self.params.told.sites());
        let mut levels = [Eventual, Causal, Bounded, Lease, ReadIndex];
        levels[caption(set.level).0] = set.level;
        levels.map(|level| {
            let way = Strategy::Read(level);
            let auxiliary = self.costs.of(way).and_then(|cost| Some(cost.own?.0));
            let chosen = level == set.level;
            let (latency, source) = match (self.median.filter(|_| chosen), auxiliary) {
                (Some(Median::Answered(median)), _) => (median, Source::Shown),
                (Some(Median::Failed), _) => (Time::ZERO, Source::Failed),
                (None, Some(median)) if !(chosen && set.has_random_faults()) => {
                    (median, Source::Auxiliary)
                }
                (None, _) => (way.expected(set, sites, sites.from), Source::Formula),
            };
            Level { level, latency, source }
        })
    }

    /// Writes the name and the guarantee of a level, under a rule.
    fn draw_name(&self, table: &Table, level: ConsistencyLevel, rows: Rect, scene: &mut Scene) {
        let (_, name, note, _) = caption(level);
        let bound = format!("up to {} stale", number::duration(self.params.set.age.as_us()));
        let note = if note.is_empty() { &bound } else { note };
        let texts = [(name, table.text.bold()), (note, table.text.muted())];
        let texts = &texts[..if table.narrow { 1 } else { 2 }];
        scene.line(Point::new(rows.x, rows.y), Point::new(rows.right(), rows.y), RULE);
        table.write(Point::new(rows.x, rows.center().y), table.notes - rows.x - 8.0, texts, scene);
    }

    /// Draws a level's bar, crossed by the speed of light at `floor`, and says who answers.
    fn draw_bar(&self, table: &Table, it: &Level, floor: Option<f32>, scene: &mut Scene) {
        let (set, sites) = (&self.params.set, self.params.told.sites());
        let chosen = it.level == set.level;
        let (index, _, _, who) = caption(it.level);
        let row = table.row(index);
        let cell = row.split_left((table.notes - row.x - 6.0).min(row.w.max(0.0))).1;
        if chosen {
            scene.rect(cell, 4.0, Style::fill(Token::Blue).alpha(25));
        }
        let home = sites.servers.iter().position(|region| *region == sites.clients[sites.from]);
        let who = match home.filter(|_| !set.clients_move && !table.narrow) {
            _ if index >= 3 => who.to_owned(),
            Some(home) => format!("The nearest replica ({}), {who}", letter(home)),
            None => format!("Nearest replica, {who}"),
        };
        let (middle, half) = if table.narrow { (0.72, 0.16) } else { (0.5, 0.23) };
        let (x, y, half) = (table.scale.rect.x, row.y + row.h * middle, row.h * half);
        if table.narrow {
            let who = ellipsize(&who, table.text.font, row.right() - x);
            scene.text_middle(Point::new(x, row.y + row.h * 0.26), who, table.text);
        } else {
            let at = Point::new(table.notes, y);
            table.write(at, x - at.x - table.text.font.size * 1.4, &[(&who, table.text)], scene);
        }
        let target = LatencyTarget::Way(it.level.id());
        if it.source == Source::Failed {
            scene.text_middle(
                Point::new(x, y),
                "Most reads fail",
                table.text.bold().token(Token::Red),
            );
            let label = format!("{}: most reads failed in this run", it.level.label());
            return scene.add_hit(Hit::new(target, label, cell));
        }
        let width = (table.scale.x(it.latency.as_us()) - x).max(2.0);
        let bar = Rect::new(x, y - half, width, 2.0 * half);
        scene.rect(bar, 0.0, if it.source == Source::Formula { PREDICTED } else { MEASURED });
        if let Some(x) = floor {
            let top = if table.narrow { bar.y - 2.0 } else { row.y + 4.0 * (4 - index) as f32 };
            let ends = [Point::new(x, top), Point::new(x, row.bottom())];
            scene.line(ends[0], ends[1], Style::stroke(Token::Surface, 5.5));
            scene.line(ends[0], ends[1], LIGHT);
        }
        let duration = number::duration(it.latency.as_us());
        let (source, sign, value) = match it.source {
            Source::Formula => ("predicted by the formula", "predicted", format!("~{duration}")),
            Source::Auxiliary => ("measured in a run without faults", "measured", duration.clone()),
            Source::Shown | Source::Failed => {
                ("measured in this run", "measured", duration.clone())
            }
        };
        let large = TextStyle::new(table.text.font.size + if table.narrow { 0.0 } else { 2.0 });
        let end = bar.right().max(floor.unwrap_or(0.0));
        scene.text_middle(Point::new(end + 7.0, y), value, large.bold());
        let beats_light = sites.light_round_trip().is_some_and(|light| it.latency < light);
        if index == 2 && beats_light && row.right() - end > table.text.font.size * 17.0 {
            let at = Point::new(end + table.text.font.size * 5.0, y);
            scene.text_middle(at, "no round trip to the leader", table.text.muted());
        }
        let label = format!("{}: {duration}, {source}", it.level.label());
        scene.add_hit(Hit::new(target, label, cell).symbol(sign));
    }

    /// Names the line that marks the speed of light, below the last bar.
    fn label_floor(&self, table: &Table, light: Time, scene: &mut Scene) {
        let (sites, rows) = (self.params.told.sites(), table.rows);
        let (x, style) = (table.scale.x(light.as_us()), table.text.token(Token::Red));
        let (light, leader) = (number::duration(light.as_us()), sites.region_name(sites.leader));
        let label =
            format!("Light in fibre needs {light} to reach the leader in {leader} and return");
        let text = if text_width(&label, style.font) < rows.w * 0.7 {
            label.clone()
        } else {
            ellipsize(&format!("Light in fibre: {light} to {leader} and back"), style.font, rows.w)
        };
        let half = text_width(&text, style.font) / 2.0;
        let at = Point::new(x.min(rows.right() - half), rows.bottom() + style.font.size * 0.8);
        let at = Point { x: at.x.max(rows.x + half), ..at };
        scene.text_middle(at, text, style.middle());
        let hit = Hit::pointer_only(LatencyTarget::Floor, label, Rect::around(at, half, 9.0));
        scene.add_hit(hit.symbol("impossible"));
    }
}
