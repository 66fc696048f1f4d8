//! Draws a sketch's links, and the zigzag *barriers* that cut them.

use super::layout::Layout;
use crate::target::ClusterTarget;
use figure::sketch::Message;
use figure::{RunTarget, ServerPair};
use i18n::tr;
use machine::{NodeId, Time};
use scene::{Hit, Point, Rect, Scene, Style, Token};

/// The two ends of a straight line.
pub type Line = (Point, Point);

const LINK: Style = Style::stroke(Token::Line, 1.75);
/// The length of one stroke of a zigzag along its line, and its distance from that line.
const TOOTH: (f32, f32) = (11.0, 5.5);
/// The length by which a barrier extends beyond the outermost link that it cuts.
const OVERHANG: f32 = 18.0;

/// Moves a point at a right angle to a line, to the right of the line's direction.
pub fn aside(point: Point, (from, to): Line, by: f32) -> Point {
    let scale = by / from.distance(to).max(0.01);
    point.offset((from.y - to.y) * scale, (to.x - from.x) * scale)
}

/// Returns the share of the first line at which the second crosses it.
pub fn crossing((a, b): Line, (c, d): Line) -> Option<f32> {
    let cross = |(p, q): Line, (r, s): Line| (q.x - p.x) * (s.y - r.y) - (q.y - p.y) * (s.x - r.x);
    let shares = [(c, d), (a, b)].map(|line| cross((a, c), line) / cross((a, b), (c, d)));
    shares.iter().all(|share| (0.0..=1.0).contains(share)).then_some(shares[0])
}

/// Draws the links and the barriers, and returns the barriers. A client has a link to its own node,
/// and to another node only while a message uses it.
pub fn draw(
    scene: &mut Scene,
    layout: &Layout,
    messages: &[&Message],
    texts: &[Rect],
    now: Time,
) -> Vec<Line> {
    let (actors, cuts) = (&layout.sketch.actors, layout.sketch.cuts_at(now));
    let partition = partition(layout, cuts);
    let mut barriers = partition.clone().unwrap_or_default();
    for (a, b) in (0..actors.len()).flat_map(|b| (0..b).map(move |a| (a, b))) {
        let is_used = || messages.iter().any(|it| [(a, b), (b, a)].contains(&(it.from, it.to)));
        if actors[b].home.is_some_and(|home| home != a && !is_used()) {
            continue;
        }
        let line @ (from, to) = layout.link(a, b, 0.0);
        let nodes = layout.sketch.node_count();
        let crosses_ring = nodes > 4 && b < nodes && b - a > 1 && b - a < nodes - 1;
        draw_around(
            scene,
            line,
            texts,
            if crosses_ring && !is_used() { LINK.alpha(90) } else { LINK },
        );
        if actors[b].home.is_none() {
            let target = RunTarget::Link(ServerPair(NodeId(a as u8), NodeId(b as u8)));
            let label = tr!("Link between {a} and {b}", a = actors[a].name, b = actors[b].name);
            scene.add_hit(Hit::pointer_only(target, label, bounds(line)).along(from, to));
        }
        let (forward, back) = (cuts.contains(&(a, b)), cuts.contains(&(b, a)));
        let middle = from.lerp(to, 0.5);
        if (forward || back) && partition.is_none() {
            let reach = if nodes == 2 { layout.places[a].radius + 4.0 } else { 13.0 };
            barriers.push((aside(middle, line, -reach), aside(middle, line, reach)));
        }
        if forward != back {
            let sender = if forward { from } else { to };
            scene.arrow_head(sender, middle.toward(sender, 8.0), 6.0, Style::fill(Token::Red));
        }
    }
    for &line @ (from, to) in &barriers {
        let teeth = (from.distance(to) / TOOTH.0).max(4.0) as u16;
        let corner = |index: u16| {
            let side = if index.is_multiple_of(2) { TOOTH.1 } else { -TOOTH.1 };
            aside(from.lerp(to, f32::from(index) / f32::from(teeth)), line, side)
        };
        scene.path().polyline((0..=teeth).map(corner)).draw(Style::stroke(Token::Red, 2.75));
        let hit = Hit::pointer_only(ClusterTarget::Partition, tr!("Partition"), bounds(line));
        let is_upright = (from.x - to.x).abs() < 1.0;
        scene.add_hit(if is_upright { hit } else { hit.along(from, to) });
    }
    barriers
}

/// Draws a line with a gap for each text in its way.
fn draw_around(scene: &mut Scene, (from, to): Line, texts: &[Rect], style: Style) {
    let steps = (from.distance(to) / 3.0).max(1.0) as u16;
    let points: Vec<Point> =
        (0..=steps).map(|it| from.lerp(to, f32::from(it) / f32::from(steps))).collect();
    for part in points.split(|at| texts.iter().any(|text| text.inset(-2.0, 0.0).contains(*at))) {
        if let [first, .., last] = part {
            scene.line(*first, *last, style);
        }
    }
}

fn bounds((from, to): Line) -> Rect {
    Rect::around(from, TOOTH.1, 2.0).union(Rect::around(to, TOOTH.1, 2.0))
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
