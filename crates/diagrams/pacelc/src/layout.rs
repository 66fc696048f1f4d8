//! The positions of the replicas and the clients in one leaf.
//!
//! The replicas form two *sides*, which the partition separates. Each side is a grey zone, with its
//! client on the left. The near side is above the far side at every size.

use diagram_kit::cast::Side;
use scene::{Point, Rect, TextStyle, Typography};

/// The share of the height that each zone takes.
const ZONE_SHARE: f32 = 0.37;
const RADIUS_MAX: f32 = 30.0;

/// Returns the text styles of a leaf that fills `area`.
pub fn typography(area: Rect) -> Typography {
    let [heading, outcome, label] = match area.w.min(area.h) {
        380.0.. => [19.0, 17.0, 15.0],
        250.0.. => [17.0, 16.0, 14.0],
        _ => [14.0, 13.0, 13.0],
    };
    let style = |size| TextStyle::new(size).middle();
    Typography {
        heading: style(heading).bold(),
        outcome: style(outcome).bold(),
        label: style(label),
        note: style(label).muted(),
    }
}

/// The layout of one leaf. Each pair has the near side first, and the far side second.
pub struct Layout {
    /// The text styles.
    pub text: Typography,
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
    /// Arranges two sides of at most `count` replicas in `area`.
    pub fn new(area: Rect, count: usize, text: Typography) -> Self {
        let (height, line_height) = (area.h * ZONE_SHARE, text.label.font.size * 1.5);
        let (near, rest) = area.split_top(height);
        let (gap, far) = rest.split_top(rest.h - height);
        let row = height - line_height;
        let (start, pitch, radius, stagger) = if count > 2 {
            let pitch = area.w * 0.47 / (count - 1) as f32;
            let radius = (area.w * 0.08).min(row / 3.6 - 0.5).min(pitch * 0.68).max(9.0);
            (0.39, pitch, radius, 0.8 * radius)
        } else {
            (0.48, area.w * 0.32, (area.w * 0.09).min(row * 0.42).min(RADIUS_MAX), 0.0)
        };
        let x = area.x + area.w * start;
        let lines = [near.split_top(line_height + 2.0).0, far.split_top(row - 2.0).1];
        Self {
            text,
            radius,
            zones: [near, far],
            lines: lines.map(|line| line.inset(line_height * 0.3, 0.0)),
            gap,
            starts: [gap.y - row * 0.54, gap.bottom() + row * 0.54].map(|y| Point::new(x, y)),
            pitch,
            stagger,
        }
    }

    /// Returns true if there is room for words beside and between the replicas of one side.
    pub fn is_large(&self) -> bool {
        self.pitch >= 100.0
    }

    /// Returns true if there is room for a token between a replica and the partition.
    pub fn is_high(&self) -> bool {
        self.gap.h >= 66.0
    }

    /// Returns true if each side is one straight row, which leaves room for a label in the gap.
    pub fn is_plain(&self) -> bool {
        self.stagger <= 0.0
    }

    /// Returns the centre of the replica with an index among the `count` on a side, and the side for
    /// its name.
    pub fn replica(&self, side: usize, (index, count): (usize, usize)) -> (Point, Side) {
        let is_high = index % 2 != side;
        let dy = if is_high { -self.stagger } else { self.stagger };
        let name_side = match (side, index) {
            _ if self.stagger > 0.0 && index % 2 == 1 => Side::Right,
            _ if index + 1 == count && (index == 0 || self.is_plain()) => Side::Right,
            (0, 0) => Side::Above,
            _ => Side::Below,
        };
        (self.starts[side].offset(self.pitch * index as f32, dy), name_side)
    }

    /// Returns the room of a side's client, which is level with the side's first replica.
    pub fn client(&self, side: usize) -> Rect {
        let (zone, size) = (self.zones[side], (self.radius * 0.72).max(12.0));
        let at = Point::new(zone.x + zone.w * 0.12, self.replica(side, (0, 1)).0.y);
        Rect::around(at, size, size)
    }
}
