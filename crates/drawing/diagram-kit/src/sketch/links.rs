//! Draws a sketch's links, and the zigzag *barriers* that cut them.

use super::layout::Layout;
use super::space::Space;
use super::visibility::Shown;
use crate::cast::{self, Line};
use crate::network::Route;
use crate::target::ClusterTarget;
use figure::{RunTarget, ServerPair};
use i18n::tr;
use machine::{NodeId, Time};
use scene::{Color, Hit, Point, Rect, Scene, Style};

const LINK: Style = Style::stroke(Color::Line, 1.75);
/// Half the width of the hit region of an upright line.
const HIT_REACH: f32 = 5.5;
/// The length by which a barrier extends beyond the outermost link that it cuts.
const OVERHANG: f32 = 18.0;

/// Returns the share of the first line at which the second crosses it.
pub fn crossing((a, b): Line, (c, d): Line) -> Option<f32> {
    let cross = |(p, q): Line, (r, s): Line| (q.x - p.x) * (s.y - r.y) - (q.y - p.y) * (s.x - r.x);
    let shares = [(c, d), (a, b)].map(|line| cross((a, c), line) / cross((a, b), (c, d)));
    shares.iter().all(|share| (0.0..=1.0).contains(share)).then_some(shares[0])
}

/// The links and the barriers of one run at one time.
pub struct Links<'a> {
    layout: &'a Layout<'a>,
    cuts: &'a [(usize, usize)],
    /// Each link's actors, route and style.
    routes: Vec<((usize, usize), Route, Style)>,
    barriers: Vec<Line>,
}

impl<'a> Links<'a> {
    /// Chooses the links. A client has one to its own node, one to the server of its latest
    /// request, and one to any other node while a message uses it.
    pub fn new(layout: &'a Layout<'a>, messages: &[Shown], now: Time) -> Self {
        let sketch = layout.sketch;
        let (nodes, cuts) = (sketch.node_count(), sketch.cuts_at(now));
        let requests = &sketch.requests[..sketch.requests.partition_point(|it| it.begun <= now)];
        let server = |client| requests.iter().rfind(|it| it.client == client).map(|it| it.server);
        let (mut routes, walls) = (Vec::new(), partition(layout, cuts));
        let mut barriers = walls.clone().unwrap_or_default();
        for (a, b) in (0..sketch.actors.len()).flat_map(|b| (0..b).map(move |a| (a, b))) {
            let joins = |link: (usize, usize)| link == (a, b) || link == (b, a);
            let is_used = messages.iter().any(|it| joins((it.message.from, it.message.to)));
            let is_faint = match sketch.actors[b].home {
                _ if is_used => false,
                None => nodes > 4 && b - a > 1 && b - a < nodes - 1,
                Some(home) if server(b).unwrap_or(home) == a => false,
                Some(home) if home == a || cuts.iter().copied().any(joins) => true,
                Some(_) => continue,
            };
            let route = layout.route(a, b);
            routes.push(((a, b), route, if is_faint { LINK.alpha(90) } else { LINK }));
            if cuts.iter().copied().any(joins) && (walls.is_none() || b >= nodes) {
                let reach = if nodes == 2 { layout.places[a].radius + 4.0 } else { 13.0 };
                // The links between opposite nodes all cross in the middle of the ring.
                let share = if nodes > 2 && b < nodes && 2 * (b - a) == nodes { 0.3 } else { 0.5 };
                let along = route.span() * share;
                barriers.push([-reach, reach].map(|by| route.at(along, by)).into());
            }
        }
        Self { layout, cuts, routes, barriers }
    }

    /// Returns the start and the tip of an arrow for each link that is cut in only one direction.
    fn arrows(&self) -> impl Iterator<Item = Line> {
        let one_way = self.cuts.iter().filter(|(from, to)| !self.cuts.contains(&(*to, *from)));
        let lines = one_way.map(|(from, to)| self.layout.link(*from, *to));
        lines.map(|(from, to)| (from, from.lerp(to, 0.5).toward(from, 8.0)))
    }

    /// Returns the space of a picture with these links and some texts.
    pub fn space(&self, texts: Vec<Rect>) -> Space<'a> {
        let links = self.routes.iter().map(|(_, route, _)| route.ends).collect();
        let barriers = self.barriers.clone();
        let objects =
            self.arrows().map(|(from, tip)| Rect::around(tip.toward(from, 4.0), 7.0, 7.0));
        Space { layout: self.layout, texts, objects: objects.collect(), barriers, links }
    }

    /// Draws the links, with a gap for each text in their way, and the barriers.
    pub fn draw(&self, scene: &mut Scene, texts: &[Rect]) {
        let actors = &self.layout.sketch.actors;
        for &((a, b), route, style) in &self.routes {
            let line @ (from, to) = route.ends;
            draw_around(scene, route, texts, style);
            if actors[b].home.is_none() {
                let target = RunTarget::Link(ServerPair(NodeId(a as u8), NodeId(b as u8)));
                let label = tr!("Link between {a} and {b}", a = actors[a].name, b = actors[b].name);
                scene.add_hit(Hit::pointer_only(target, label, bounds(line)).along(from, to));
            }
        }
        self.arrows()
            .for_each(|(from, tip)| scene.arrow_head(from, tip, 6.0, Style::fill(Color::Red)));
        self.barriers.iter().for_each(|line| draw_barrier(scene, *line, texts));
    }
}

/// Draws a zigzag along a line, which is faint where a text is in its way.
pub fn draw_barrier(scene: &mut Scene, line @ (from, to): Line, texts: &[Rect]) {
    cast::zigzag(scene, line, 1.0, texts);
    let hit = Hit::pointer_only(ClusterTarget::Partition, tr!("Partition"), bounds(line));
    let is_upright = (from.x - to.x).abs() < 1.0;
    scene.add_hit(if is_upright { hit } else { hit.along(from, to) });
}

fn draw_around(scene: &mut Scene, route: Route, texts: &[Rect], style: Style) {
    let points: Vec<Point> = route.points(3.0).collect();
    for part in points.split(|at| texts.iter().any(|text| text.inset(-2.0, 0.0).contains(*at))) {
        match part {
            [first, .., last] if route.is_straight() => scene.line(*first, *last, style),
            [_, _, ..] => scene.path().polyline(part.iter().copied()).draw(style),
            _ => {}
        }
    }
}

fn bounds((from, to): Line) -> Rect {
    Rect::around(from, HIT_REACH, 2.0).union(Rect::around(to, HIT_REACH, 2.0))
}

/// Returns the borders between the groups, if the cuts divide a ring into groups of neighbours.
fn partition(layout: &Layout, cuts: &[(usize, usize)]) -> Option<Vec<Line>> {
    let count = layout.sketch.node_count();
    let gaps: Vec<usize> = (0..count).filter(|a| cuts.contains(&(*a, (a + 1) % count))).collect();
    if count < 3 || gaps.len() < 2 {
        return None;
    }
    let group = |node: usize| gaps.partition_point(|gap| *gap < node) % gaps.len();
    let mut pairs = (0..count).flat_map(|a| (0..count).map(move |b| (a, b)));
    if pairs.any(|(a, b)| cuts.contains(&(a, b)) == (group(a) == group(b))) {
        return None;
    }
    let center = |node: usize| layout.places[node % count].center;
    let ends: Vec<Point> = gaps.iter().map(|a| center(*a).lerp(center(a + 1), 0.5)).collect();
    let share = 1.0 / ends.len() as f32;
    let hub =
        ends.iter().fold(Point::default(), |sum, end| sum.offset(end.x * share, end.y * share));
    let extended = |end: &Point| hub.lerp(*end, 1.0 + OVERHANG / hub.distance(*end).max(1.0));
    Some(match &ends[..] {
        [first, second] => vec![(extended(first), extended(second))],
        _ => ends.iter().map(|end| (hub, extended(end))).collect(),
    })
}
