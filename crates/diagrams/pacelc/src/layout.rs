//! The positions of the replicas and the clients in one leaf.
//!
//! The replicas form two *sides*, which the partition separates, and each side has one client. The
//! sides are rows, or columns in a low leaf.

use diagram_kit::cast::Line;
use machine::{NodeId, NodeSet};
use scene::{Point, Rect};

/// The least height at which the sides are rows.
const ROWS_HEIGHT_MIN: f32 = 150.0;
const LINE_HEIGHT: f32 = 17.0;

/// The layout of one leaf. Each pair has the near side first, and the far side second.
#[derive(Clone, Copy)]
pub struct Layout {
    /// True if the sides are columns.
    pub is_low: bool,
    /// The radius of a replica.
    pub radius: f32,
    /// The replicas of each side.
    pub sides: [NodeSet; 2],
    /// The area behind those replicas.
    pub zones: [Rect; 2],
    /// The area of each side's client.
    pub clients: [Rect; 2],
    /// The room for each client's outcome. In a low leaf, the clients share one line.
    pub outcomes: [Rect; 2],
    /// The line between the sides.
    pub boundary: Line,
}

impl Layout {
    /// Arranges two sides in `area`.
    pub fn new(area: Rect, sides: [NodeSet; 2]) -> Self {
        let count = sides[0].len().max(sides[1].len()).max(3) as f32;
        if area.h < ROWS_HEIGHT_MIN {
            let (area, line) = area.split_top((area.h - LINE_HEIGHT).max(0.0));
            let (center, half) = (area.center(), area.h / 2.0);
            let radius = (half / count - 2.5).clamp(2.0, 13.0);
            let pair =
                |x: f32, dx, dy| [-x, x].map(|x| Rect::around(center.offset(x, 0.0), dx, dy));
            return Self {
                is_low: true,
                radius,
                sides,
                zones: pair(area.w * 0.21, radius + 3.0, half),
                clients: pair(area.w / 2.0 - 7.0, 8.0, 9.0),
                outcomes: [line; 2],
                boundary: (center.offset(0.0, -half), center.offset(0.0, half)),
            };
        }
        let (center, half, size) = (area.center(), area.w / 2.0, (area.h * 0.052).min(14.0));
        let radius = (area.h * 0.07).min(half / count - 8.5).clamp(2.0, 20.0);
        let pair = |y: f32, dy| [-y, y].map(|y| Rect::around(center.offset(0.0, y), half, dy));
        let lines = pair(area.h / 2.0 - size, size);
        Self {
            is_low: false,
            radius,
            sides,
            zones: pair(area.h * 0.205, radius + 4.0),
            clients: lines.map(|line| line.split_left(2.0 * size).0),
            outcomes: lines.map(|line| line.split_left(2.0 * size + 3.0).1),
            boundary: (center.offset(-half, 0.0), center.offset(half, 0.0)),
        }
    }

    /// Returns the side of a replica.
    pub fn side(&self, node: NodeId) -> usize {
        usize::from(self.sides[1].contains(node))
    }

    /// Returns the centre of a replica.
    pub fn position(&self, node: NodeId) -> Point {
        let (nodes, zone) = (self.sides[self.side(node)], self.zones[self.side(node)]);
        let index = nodes.iter().take_while(|it| *it != node).count();
        match self.is_low {
            true => zone.row(index, nodes.len(), 0.0).center(),
            false => zone.column(index, nodes.len(), 0.0).center().offset(-4.0, 0.0),
        }
    }

    /// Moves a point of one side towards the other side.
    pub fn inward(&self, at: Point, side: usize, by: f32) -> Point {
        let by = if side == 0 { by } else { -by };
        if self.is_low { at.offset(by, 0.0) } else { at.offset(0.0, by) }
    }

    /// Returns the link from the client of a side to a replica.
    pub fn client_link(&self, side: usize, node: NodeId) -> Line {
        let client = self.clients[side];
        let start = self.inward(client.center(), side, client.w / 2.0 + 1.0);
        (start, self.inward(self.position(node), self.side(node), -self.radius))
    }

    /// Returns the path between two replicas. Within a side, it passes beside the other replicas.
    pub fn link(&self, from: NodeId, to: NodeId) -> Line {
        let reach = self.radius + if self.side(from) == self.side(to) { 8.0 } else { 0.0 };
        let port = |node| self.inward(self.position(node), self.side(node), reach);
        (port(from), port(to))
    }
}
