//! The positions of the replicas and the clients in one leaf.
//!
//! The replicas form two *sides*, which the partition separates. Each side is a grey zone, with its
//! client on the left. The near side is above the far side at every size.

use diagram_kit::cast::Side;
use scene::{Point, Rect, Scene, Typography};

/// The share of the height that each zone takes.
const ZONE_SHARE: f32 = 0.37;
const RADIUS_MAX: f32 = 30.0;
/// The height that a client's room has beyond each end of its person.
const CLIENT_MARGIN: f32 = 20.0;

/// The smallest width and height of a leaf with larger text. A leaf has fewer labels than other
/// panes, so it has room for that earlier.
const LARGE_SIZE: (f32, f32) = (340.0, 330.0);

/// Returns the text styles of the leaf that is being drawn.
pub fn typography(scene: &Scene) -> Typography {
    let (mut text, pane) = (scene.typography(), scene.bounds());
    if !scene.is_roomy() && pane.w >= LARGE_SIZE.0 && pane.h >= LARGE_SIZE.1 {
        for style in [&mut text.heading, &mut text.outcome, &mut text.label, &mut text.note] {
            style.font.size += if style.font.size > 13.0 { 3.0 } else { 2.0 };
        }
    }
    text
}

/// The layout of one leaf. Each pair has the near side first, and the far side second.
pub struct Layout {
    /// The radius of a replica.
    pub radius: f32,
    /// The area behind each side.
    pub zones: [Rect; 2],
    /// The line of text along the outer edge of each zone.
    pub lines: [Rect; 2],
    /// The area between the zones.
    pub gap: Rect,
    /// The centre of each side's first replica, before it is staggered.
    starts: [Point; 2],
    /// The horizontal distance between two replicas.
    pitch: f32,
    /// The distance of a replica from its row, which lets a link pass its neighbour.
    stagger: f32,
}

impl Layout {
    /// Arranges two sides of at most `count` replicas in `area`, with lines of text of a height.
    pub fn new(area: Rect, count: usize, line_height: f32) -> Self {
        let height = area.h * ZONE_SHARE;
        let (near, rest) = area.split_top(height);
        let (gap, far) = rest.split_top(rest.h - height);
        let row = height - line_height;
        let (start, pitch, radius, stagger) = if count > 2 {
            let pitch = area.w * 0.47 / (count - 1) as f32;
            let radius = (area.w * 0.08).min(row / 3.6 - 0.5).min(pitch * 0.68).max(9.0);
            (0.39, pitch, radius, 0.8 * radius)
        } else {
            (0.47, area.w * 0.37, (area.w * 0.095).min(row / 2.0 - 5.0).min(RADIUS_MAX), 0.0)
        };
        let x = area.x + area.w * start;
        let lines = [near.split_top(line_height + 2.0).0, far.split_top(row - 2.0).1];
        Self {
            radius,
            zones: [near, far],
            lines: lines.map(|line| line.inset(5.0, 0.0)),
            gap,
            starts: [gap.y - row * 0.54, gap.bottom() + row * 0.54].map(|y| Point::new(x, y)),
            pitch,
            stagger,
        }
    }

    /// Returns true if there is room for words beside and between the replicas of one side.
    pub fn is_large(&self) -> bool {
        self.pitch >= 110.0
    }

    /// Returns true if each side is one straight row, which leaves room for a label in the gap.
    pub fn is_plain(&self) -> bool {
        self.stagger <= 0.0
    }

    /// Returns the centre of the replica with an index on a side, and the side for its name.
    pub fn replica(&self, side: usize, index: usize) -> (Point, Side) {
        let is_high = index % 2 != side;
        let dy = if is_high { -self.stagger } else { self.stagger };
        let name_side = match (side, index) {
            _ if self.stagger > 0.0 && index % 2 == 1 => Side::Right,
            (0, 0) => Side::Above,
            _ => Side::Below,
        };
        (self.starts[side].offset(self.pitch * index as f32, dy), name_side)
    }

    /// Returns the room of a side's client, which is level with the side's first replica.
    pub fn client(&self, side: usize) -> Rect {
        let (zone, size) = (self.zones[side], (self.radius * 0.72).max(10.0));
        let at = Point::new(zone.x + zone.w * 0.12, self.replica(side, 0).0.y);
        Rect::around(at, size + 2.0, size + CLIENT_MARGIN)
    }
}
