//! The zigzag of a partition, the ring of a timer, and the slots for awaited replies.

use super::{Value, token};
use scene::{Color, Point, Rect, Scene, Style};

/// The two ends of a straight line.
pub type Line = (Point, Point);

/// The length of one stroke of a zigzag along its line, and its distance from that line.
const TOOTH: (f32, f32) = (11.0, 5.5);
/// The number of straight pieces in a full ring.
const RING_SEGMENTS: f32 = 40.0;
/// The distance between a node and its timer.
const TIMER_GAP: f32 = 4.5;
const SLOT_RADIUS: f32 = 9.0;
const SLOT_STEP: f32 = 21.0;

/// Moves a point at a right angle to a line, to the right of the line's direction.
pub fn aside(point: Point, (from, to): Line, by: f32) -> Point {
    let scale = by / from.distance(to).max(0.01);
    point.offset((from.y - to.y) * scale, (to.x - from.x) * scale)
}

/// Draws the first `share` of a zigzag along a line. It is faint where one of `texts` is in its way.
/// [`Beat::grown_share`](scene::Beat::grown_share) gives the share of a new partition.
pub fn zigzag(scene: &mut Scene, line @ (from, to): Line, share: f32, texts: &[Rect]) {
    let teeth = (from.distance(to) / TOOTH.0).max(4.0) as u16;
    let corner = |index: u16| {
        let side = if index.is_multiple_of(2) { TOOTH.1 } else { -TOOTH.1 };
        aside(from.lerp(to, f32::from(index) / f32::from(teeth)), line, side)
    };
    let corners: Vec<Point> = (0..=(f32::from(teeth) * share).ceil() as u16).map(corner).collect();
    let is_clear =
        |a: &Point, b: &Point| !texts.iter().any(|it| [*a, *b].iter().any(|at| it.contains(*at)));
    let style = Style::stroke(Color::Red, 2.75);
    if corners.chunk_by(is_clear).count() > 1 {
        scene.path().polyline(corners.iter().copied()).draw(style.alpha(56));
    }
    for part in corners.chunk_by(is_clear).filter(|part| part.len() > 1) {
        scene.path().polyline(part.iter().copied()).draw(style);
    }
}

/// Draws a ring around the node with this centre and radius. It drains clockwise, and `remaining`
/// is the share that is left.
pub fn timer(scene: &mut Scene, (at, radius): (Point, f32), remaining: f32, color: Color) {
    let (steps, radius) = ((RING_SEGMENTS * remaining) as u32 + 1, radius + TIMER_GAP);
    let point = |step: u32| {
        let turn = remaining * step as f32 / steps as f32;
        let (sin, cos) = scene::sin_cos(-std::f32::consts::TAU * turn);
        at.offset(sin * radius, -cos * radius)
    };
    scene.path().polyline((0..=steps).map(point)).draw(Style::stroke(color, 3.0));
}

/// Returns the width of a row of `count` slots.
pub fn slots_width(count: usize) -> f32 {
    SLOT_STEP * count as f32
}

/// Draws a row of `needed` slots around `center`, of which the first hold `replies`. A reply's
/// text has at most one character. Returns the row's rectangle.
pub fn slots(scene: &mut Scene, center: Point, needed: usize, replies: &[Value]) -> Rect {
    let row = Rect::around(center, slots_width(needed) / 2.0, SLOT_RADIUS);
    for index in 0..needed {
        let at = Point::new(row.x + SLOT_STEP * (index as f32 + 0.5), center.y);
        if let Some(reply) = replies.get(index) {
            token(scene, Rect::around(at, SLOT_RADIUS, SLOT_RADIUS), reply);
        } else {
            scene.circle(at, SLOT_RADIUS, Style::stroke(Color::Gray, 1.25).dashed());
        }
    }
    row
}
