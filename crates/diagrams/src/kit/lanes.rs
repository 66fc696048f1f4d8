//! Space-time lanes, for every diagram that has processes: messages as slanted lines.

use figure::RunTarget;
use machine::{NodeId, Time};
use scene::layout::Lanes;
use scene::{Hit, Lettering, Point, Rect, Scene, Shape, Style, Token};

/// A message's way.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Way {
    /// Its number.
    pub id: u32,
    /// From and to.
    pub ends: (NodeId, NodeId),
    /// When it was sent.
    pub sent: Time,
    /// When it arrived or died, or will.
    pub until: Time,
    /// Whether it died, or will: half-way.
    pub lost: bool,
    /// How it is drawn.
    pub look: Look,
}

/// How messages of a kind are drawn: the sign of the legend, the line, and the head where it arrived.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Look {
    /// As in [`scene::Hit::sign`].
    pub sign: &'static str,
    /// The line.
    pub line: Style,
    /// The head: shape, size, style.
    pub head: (Shape, f32, Style),
}

impl Look {
    /// A sample for a legend.
    pub fn sample(self, scene: &mut Scene) {
        let (from, to) = (Point::new(2.0, 4.0), Point::new(24.0, 13.0));
        scene.line(from, to, self.line);
        let (shape, size, style) = self.head;
        scene.mark(to, shape, size, style);
    }
}

/// The lane of a process that is down.
pub const ABSENCE: Style = Style::stroke(Token::Gray, 1.5).dotted();
/// The playhead.
pub const PLAYHEAD: Style = Style::stroke(Token::Ink, 1.5).dashed();

/// A lane, and a link between processes: quieter than what happens there, and seen in both themes.
pub const HAIR: Style = Style { alpha: 110, ..Style::stroke(Token::Muted, 1.25) };

/// The sign of a message that was lost.
pub const LOST: &str = "lost";

/// A message as it is drawn.
struct Drawn<'a> {
    way: &'a Way,
    from: Point,
    to: Point,
}

/// More lines would be a grey field: of more messages every so manieth is drawn.
const LINES_MAX: usize = 1_000;

/// What one drawing of the lanes needs at hand.
pub struct SpaceTime {
    /// The lanes and their window of time.
    pub lanes: Lanes,
    /// The lane of each process, if it has one.
    pub lane_of: Vec<Option<usize>>,
    /// The playhead.
    pub now: Time,
    /// One message in so many is drawn.
    pub every: u32,
    /// Whether seconds stand for steps, which have no unit.
    pub steps: bool,
}

impl SpaceTime {
    /// Lanes with so many messages about.
    pub fn new(lanes: Lanes, lane_of: Vec<Option<usize>>, now: Time, messages: usize) -> Self {
        let every = messages.div_ceil(LINES_MAX).max(1) as u32;
        Self { lanes, lane_of, now, every, steps: false }
    }

    /// Where a process is at a moment.
    pub fn place(&self, node: NodeId, at: Time) -> Option<Point> {
        let lane = self.lane_of[node.index()]?;
        Some(Point::new(self.lanes.x(at.as_us()), self.lanes.y(lane)))
    }

    /// The ticks of time under the lanes.
    pub fn draw_axis(&self, scene: &mut Scene, area: Rect) {
        let lanes = &self.lanes;
        let step = lanes.rect.w * 0.99e6 / (lanes.to_us - lanes.from_us).max(1) as f32;
        for mut tick in lanes.ticks(if self.steps { step.max(30.0) } else { 90.0 }) {
            if self.steps
                && let Some(number) = tick.label.strip_suffix(" s")
            {
                tick.label.truncate(number.len());
            }
            let at = Point::new(tick.x, self.lanes.rect.bottom());
            scene.line(at, at.offset(0.0, 4.0), Style::stroke(Token::Line, 1.25));
            if tick.x > area.x + 40.0 && tick.x < area.right() - 24.0 {
                scene.text(at.offset(0.0, 16.0), tick.label, Lettering::new(11.0).middle().muted());
            }
        }
    }

    /// From where to where a message went; none if it is not drawn.
    pub fn way(&self, way: &Way) -> Option<(Point, Point)> {
        let start = self.place(way.ends.0, way.sent)?;
        let end = self.place(way.ends.1, way.until)?;
        let middle = Point::new(end.x, f32::midpoint(start.y, end.y));
        let drawn = way.id.is_multiple_of(self.every);
        drawn.then_some((start, if way.lost { middle } else { end }))
    }

    /// The ways of messages, those of one look together: of those that have ended, and of those
    /// that are still on their way as far as they have come.
    pub fn draw_messages(&self, scene: &mut Scene, ended: &[Way], flying: &[Way]) {
        let ended = ended.iter().filter_map(|way| self.drawn(way, 1.0));
        let ended: Vec<Drawn> = ended.collect();
        let flying = flying.iter().filter_map(|way| self.drawn(way, self.share(way)));
        let flying: Vec<Drawn> = flying.collect();
        let mut looks: Vec<Look> = Vec::new();
        for Drawn { way, .. } in ended.iter().chain(&flying) {
            if looks.iter().all(|look| look.sign != way.look.sign) {
                looks.push(way.look);
            }
        }
        for look in &looks {
            for one in ended.iter().chain(&flying).filter(|one| one.way.look.sign == look.sign) {
                scene.line(one.from, one.to, look.line);
            }
        }
        for look in looks {
            let (shape, size, style) = look.head;
            for one in ended.iter().filter(|one| !one.way.lost && one.way.look.sign == look.sign) {
                scene.mark(one.to, shape, size, style);
            }
        }
        for one in ended.iter().filter(|one| one.way.lost) {
            scene.mark(one.to, Shape::Cross, 3.0, Style::stroke(Token::Red, 1.5));
        }
        for one in ended.iter().chain(&flying) {
            self.add_hit(scene, one);
        }
    }

    fn drawn<'a>(&self, way: &'a Way, part: f32) -> Option<Drawn<'a>> {
        let (from, to) = self.way(way)?;
        Some(Drawn { way, from, to: from.lerp(to, part.min(1.0)) })
    }

    /// How much of its way a message has come.
    pub fn share(&self, way: &Way) -> f32 {
        let whole = (way.until.as_us() - way.sent.as_us()).max(1) as f32;
        (self.now.as_us().saturating_sub(way.sent.as_us())) as f32 / whole
    }

    /// The message as something to point at, as far as it is in sight.
    fn add_hit(&self, scene: &mut Scene, one: &Drawn<'_>) {
        let (rect, way) = (self.lanes.rect, one.way);
        if one.to.x < rect.x || one.from.x > rect.right() {
            return;
        }
        let sign = if way.lost && way.until <= self.now { LOST } else { way.look.sign };
        let from = if one.from.x < rect.x {
            let span = (one.to.x - one.from.x).max(0.001);
            one.from.lerp(one.to, (rect.x - one.from.x) / span)
        } else {
            one.from
        };
        let place = Rect::around(from.lerp(one.to, 0.5), 3.0, 3.0);
        let hit = Hit::pointer(RunTarget::Message(way.id), "message", place).sign(sign);
        scene.add_hit(hit.along(from, one.to));
    }

    /// A process that is down or stands still has no lane.
    pub fn draw_absence(&self, scene: &mut Scene, node: NodeId, (start, end): (Time, Time)) {
        let (Some(a), Some(b)) = (self.place(node, start), self.place(node, end)) else { return };
        if a.x < b.x {
            scene.line(a, b, Style::stroke(Token::Surface, 3.0));
            scene.line(a, b, ABSENCE);
        }
    }
}

/// The playhead across lanes.
pub fn playhead(scene: &mut Scene, lanes: &Lanes, now: Time) {
    if now > Time::ZERO {
        let (rect, x) = (lanes.rect, lanes.x(now.as_us()));
        let (top, bottom) = (Point::new(x, rect.y), Point::new(x, rect.bottom()));
        scene.line(top, bottom, PLAYHEAD);
        let hit =
            Hit::pointer(RunTarget::Playhead, "the moment shown", Rect::around(top, 3.0, 3.0));
        scene.add_hit(hit.along(top, bottom).sign("playhead"));
    }
}

/// The window of time of `span` that lanes show at `now`: mostly past, a little future.
pub fn span(now: Time, span: Time) -> (Time, Time) {
    let ahead = Time::us(span.as_us() / 10);
    let to = now.max(Time::us(span.as_us() - ahead.as_us())) + ahead;
    (to.saturating_sub(span), to)
}
