//! Draws the main picture: read latency against consistency, for five levels.

use super::costs::{Costs, Strategy};
use super::params::{ConsistencyLevel, Params};
use super::target::LatencyTarget;
use figure::metric::us;
use machine::Time;
use scene::metrics::{ellipsize, text_width, wrap};
use scene::{Hit, Point, Rect, Scene, Style, TextStyle, Token, number};

/// The number of levels in the chart.
const COUNT: usize = 5;
/// The style of a measured latency.
pub const MEASURED: Style = Style::fill(Token::Blue);
/// The style of a latency that only the formula has given so far.
pub const PREDICTED: Style = Style::stroke(Token::Blue, 2.0).filled(Token::Surface);
/// The style of the latencies that would need messages faster than light.
pub const IMPOSSIBLE: Style = Style::fill(Token::Red).alpha(28);
const AXIS: Style = Style::stroke(Token::Muted, 1.25);

/// One level in the chart.
struct Level {
    level: ConsistencyLevel,
    latency: Time,
    /// False if the latency comes from the formula.
    measured: bool,
}

/// The data area. The levels run from left to right, or from top to bottom on a narrow screen.
struct Plane {
    rect: Rect,
    narrow: bool,
    /// The decimal logarithms of the ends of the latency axis, in microseconds.
    range: (f64, f64),
    text: TextStyle,
}

impl Plane {
    fn new(area: Rect, levels: &[Level]) -> Self {
        let narrow = area.w < 620.0;
        let (left, top, right, bottom) =
            if narrow { (134.0, 4.0, 8.0, 42.0) } else { (72.0, 30.0, 16.0, 74.0) };
        let (width, height) = (area.w - left - right, area.h - top - bottom);
        let rect = Rect::new(area.x + left, area.y + top, width.max(1.0), height.max(1.0));
        let logs = levels.iter().map(|level| log(level.latency));
        let (low, high) = logs.fold((3.0_f64, 4.0_f64), |(a, b), it| (a.min(it), b.max(it)));
        // The margin at the high end leaves room for the labels of the values.
        let margin = f64::from(if narrow { 70.0 / rect.w } else { 34.0 / rect.h }).min(0.5);
        let low = low - 0.25;
        let range = (low, low + (high - low) / (1.0 - margin));
        let text = TextStyle::new(if area.w >= 840.0 { 15.0 } else { 13.0 });
        Self { rect, narrow, range, text }
    }

    /// Returns the point for a position in `0..=COUNT` and the logarithm of a latency.
    fn point(&self, position: f32, log: f64) -> Point {
        let Rect { x, y, w, h } = self.rect;
        let along = position / COUNT as f32;
        let up = ((log - self.range.0) / (self.range.1 - self.range.0)).clamp(0.0, 1.0) as f32;
        if self.narrow {
            Point::new(x + w * up, y + h * along)
        } else {
            Point::new(x + w * along, y + h * (1.0 - up))
        }
    }

    fn draw_axes(&self, title: &str, scene: &mut Scene) {
        let (rect, small) = (self.rect, TextStyle::new(13.0).muted());
        let origin = Point::new(rect.x, rect.bottom());
        let corners = [origin.offset(0.0, -rect.h), origin, origin.offset(rect.w, 0.0)];
        scene.path().polyline(corners).draw(AXIS);
        for tick in [10, 100, 1_000, 10_000, 100_000, 1_000_000, 10_000_000] {
            let log = log(Time::us(tick));
            if !(self.range.0..self.range.1).contains(&log) {
                continue;
            }
            let at = self.point(if self.narrow { COUNT as f32 } else { 0.0 }, log);
            if self.narrow {
                let label = Point::new(at.x.min(rect.right() - 16.0), at.y + 17.0);
                scene.line(at, at.offset(0.0, 4.0), AXIS);
                scene.text(label, number::duration(tick), small.middle());
            } else {
                scene.line(at, at.offset(-5.0, 0.0), AXIS);
                scene.text_middle(at.offset(-9.0, 0.0), number::duration(tick), small.end());
            }
        }
        let title = ellipsize(title, self.text.font, rect.right() - 12.0);
        if self.narrow {
            return scene.text(corners[2].offset(0.0, 36.0), title, self.text.end());
        }
        scene.text(corners[0].offset(-56.0, -12.0), title, self.text);
        let at = origin.offset(rect.w / 2.0, 62.0);
        scene.text_middle(at, "Consistency of the read", self.text.middle());
        scene.text_middle(at.offset(-rect.w / 2.0, 0.0), "weaker", self.text.muted());
        scene.text_middle(at.offset(rect.w / 2.0, 0.0), "stronger", self.text.muted().end());
        for side in [-1.0, 1.0] {
            let tip = at.offset(side * (rect.w / 2.0 - 68.0), 0.0);
            let head = [tip.offset(-7.0 * side, -4.0), tip, tip.offset(-7.0 * side, 4.0)];
            scene.path().polyline([at.offset(side * 92.0, 0.0), tip]).polyline(head).draw(AXIS);
        }
    }
}

fn log(time: Time) -> f64 {
    libm::log10(us(time).max(1.0))
}

/// Returns the position of a level in the chart, its name and a short explanation.
fn caption(level: ConsistencyLevel) -> (usize, &'static str, &'static str) {
    match level {
        ConsistencyLevel::Eventual => (0, "Eventual", "can be stale"),
        ConsistencyLevel::MonotonicReads => (1, "Monotonic reads", "never goes back"),
        ConsistencyLevel::ReadYourWrites => (1, "Read your writes", "sees own writes"),
        ConsistencyLevel::Prefix => (1, "Consistent prefix", "sees writes in order"),
        ConsistencyLevel::Causal => (1, "Causal", "cause before effect"),
        ConsistencyLevel::Snapshot => (1, "Snapshot", "sees one state"),
        ConsistencyLevel::Bounded => (2, "Bounded staleness", ""),
        ConsistencyLevel::Primary => (3, "Leader read", "stale if deposed"),
        ConsistencyLevel::Lease => (3, "Linearizable", "leader with a lease"),
        ConsistencyLevel::ReadIndex => (4, "Linearizable", "leader and majority"),
        ConsistencyLevel::Log => (4, "Linearizable", "through the log"),
        ConsistencyLevel::Register => (4, "Linearizable", "quorums, no leader"),
        ConsistencyLevel::EPaxos => (4, "Linearizable", "EPaxos, no leader"),
    }
}

/// The data for the chart.
pub struct Curve<'a> {
    /// The parameters.
    pub params: &'a Params,
    /// The results of the auxiliary runs.
    pub costs: &'a Costs,
    /// The median latency of the reader's reads in the main run.
    pub median: Option<Time>,
}

impl Curve<'_> {
    /// Draws the chart into `area`.
    pub fn draw(&self, area: Rect, scene: &mut Scene) {
        let levels = self.levels();
        let plane = Plane::new(area, &levels);
        self.draw_floor(&plane, &levels, scene);
        let region = self.params.told.sites().own_region_name();
        plane.draw_axes(&format!("Median read latency from {region} (log scale)"), scene);
        let points: [Point; COUNT] =
            std::array::from_fn(|at| plane.point(at as f32 + 0.5, log(levels[at].latency)));
        scene.path().polyline(points).draw(Style::stroke(Token::Blue, 2.0));
        for (index, level) in levels.iter().enumerate() {
            // A label moves away from a line that rises steeply towards a neighbour.
            let rises = |other: usize| {
                let rise = levels.get(other).map_or(0.0, |it| log(it.latency) - log(level.latency));
                f32::from(rise > 0.4)
            };
            let shift = rises(index.wrapping_sub(1)) - rises(index + 1);
            self.draw_level(&plane, level, (points[index], shift), scene);
        }
        let middle = points[0].lerp(points[1], 0.5).offset(-plane.rect.w * 0.025, -56.0);
        if !plane.narrow && levels[0].latency == levels[1].latency && middle.y > plane.rect.y + 20.0
        {
            scene.text_middle(middle, "The nearest replica answers alone", plane.text.middle());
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
            let measured = self.median.filter(|_| level == set.level).or(auxiliary);
            let latency = measured.unwrap_or_else(|| way.expected(set, sites, sites.from));
            Level { level, latency, measured: measured.is_some() }
        })
    }

    fn draw_level(&self, plane: &Plane, it: &Level, (at, shift): (Point, f32), scene: &mut Scene) {
        let chosen = it.level == self.params.set.level;
        let (index, name, note) = caption(it.level);
        let bound = format!("up to {} stale", number::duration(self.params.set.age.as_us()));
        let note = if note.is_empty() { &bound } else { note };
        let foot = plane.point(index as f32 + 0.5, plane.range.0);
        let step = if plane.narrow { plane.rect.h } else { plane.rect.w } / COUNT as f32;
        let place = if plane.narrow {
            Rect::around(foot.offset(-67.0, 0.0), 63.0, (step / 2.0).min(19.0))
        } else {
            Rect::around(foot.offset(0.0, 27.0), step / 2.0 - 1.0, 22.0)
        };
        if chosen {
            scene.rect(place, 6.0, Style::fill(Token::Blue).alpha(32));
            scene.rect(place, 6.0, Style::stroke(Token::Blue, 2.0));
            scene.circle(at, 11.5, Style::stroke(Token::Blue, 2.0).filled(Token::Surface));
        }
        let (text, pitch) = (plane.text.middle(), plane.text.font.size * 0.62);
        scene.text_middle(place.center().offset(0.0, -pitch), name, text.bold());
        scene.text_middle(place.center().offset(0.0, pitch), note, text.muted());
        scene.circle(at, 7.0, if it.measured { MEASURED } else { PREDICTED });
        let duration = number::duration(it.latency.as_us());
        let (source, sign, value) = match (it.measured, chosen && self.median.is_some()) {
            (false, _) => ("predicted by the formula", "predicted", format!("~{duration}")),
            (true, false) => ("measured in a run without faults", "measured", duration.clone()),
            (true, true) => ("measured in this run", "measured", duration.clone()),
        };
        let large = TextStyle::new(plane.text.font.size + if chosen { 4.0 } else { 2.0 }).bold();
        if plane.narrow {
            scene.text_middle(at.offset(15.0, shift * 10.0), value, TextStyle::new(14.0).bold());
        } else {
            scene.text_middle(at.offset(shift * 22.0, -25.0), value, large.middle());
        }
        let label = format!("{}: {duration}, {source}", it.level.label());
        let target = LatencyTarget::Way(it.level.id());
        scene.add_hit(Hit::new(target, label.clone(), place));
        scene.add_hit(Hit::pointer_only(target, label, Rect::around(at, 12.0, 12.0)).symbol(sign));
    }

    /// Shades the latencies that light cannot reach, under the levels that contact the leader.
    fn draw_floor(&self, plane: &Plane, levels: &[Level; COUNT], scene: &mut Scene) {
        let sites = self.params.told.sites();
        let Some(light) = sites.light_round_trip().filter(|it| log(*it) > plane.range.0) else {
            return;
        };
        let end = if levels[4].level.has_leader() { 5.0 } else { 4.0 };
        let edge = [3.0, end].map(|position| plane.point(position, log(light)));
        let corner = plane.point(3.0, plane.range.0);
        let zone = Rect::around(corner, 0.0, 0.0).union(Rect::around(edge[1], 0.0, 0.0));
        scene.rect(zone, 0.0, IMPOSSIBLE);
        scene.line(edge[0], edge[1], Style::stroke(Token::Red, 2.0).dashed());
        let (light, leader) = (number::duration(light.as_us()), sites.region_name(sites.leader));
        let title = format!("Speed of light: {light}");
        let reason =
            format!("No read can reach the leader in {leader} and return sooner through fibre.");
        let hit = Hit::pointer_only(LatencyTarget::Floor, format!("{title}. {reason}"), zone);
        scene.add_hit(hit.symbol("impossible"));
        let (text, room) = (plane.text.middle(), (zone.w - 6.0).min(280.0));
        let fits = text_width(&title, text.bold().font) <= room;
        let mut lines = if fits { vec![title] } else { vec!["Speed of light:".to_owned(), light] };
        let (bold, pitch) = (lines.len(), text.font.size * 1.25);
        lines.extend(wrap(&reason, text.font, room));
        if lines.len() as f32 * pitch + 6.0 > zone.h {
            lines.truncate(bold);
        }
        if lines.len() as f32 * pitch + 4.0 > zone.h || room < 96.0 {
            return;
        }
        let top = ((zone.h - lines.len() as f32 * pitch) / 2.0).min(16.0);
        for (index, line) in lines.into_iter().enumerate() {
            let at = Point::new(zone.center().x, zone.y + top + (index as f32 + 0.5) * pitch);
            scene.text_middle(
                at,
                line,
                if index < bold { text.bold().token(Token::Red) } else { text },
            );
        }
    }
}
