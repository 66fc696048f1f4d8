//! The layout of one run: a ring of replicas between two columns of clients.
//!
//! The ring starts at the left and runs clockwise.

use super::params::Guard;
use diagram_kit::cast::Client;
use machine::{NodeId, NodeSet};
use scene::{Point, Rect, TextStyle};

const NAME_HEIGHT: f32 = 26.0;
/// The smallest width and height of a layout with larger text.
const LARGE_SIZE_MIN: (f32, f32) = (700.0, 250.0);

/// The positions of a run's processes.
pub struct Ring {
    /// The area of the whole layout.
    pub area: Rect,
    /// The centres of the replicas.
    pub centers: Vec<Point>,
    /// The radius of a replica.
    pub radius: f32,
    /// The area of each client.
    pub clients: Vec<Rect>,
    /// True if the layout has room for larger text.
    is_large: bool,
}

/// Returns the positions of `count` replicas in the unit square.
fn corners(count: usize, guard: Guard) -> Vec<(f32, f32)> {
    let on_circle = |index: usize| {
        let turn = (index as f32 + 0.5) / count as f32;
        let (sin, cos) = scene::sin_cos(std::f32::consts::TAU * turn);
        (0.5 - 0.5 * sin, 0.5 + 0.5 * cos)
    };
    // The first of three replicas keeps away from the one that the mechanism's example cuts off.
    let first_y = match guard {
        Guard::ReadIndex | Guard::OwnTerm => 1.0,
        Guard::Tombstones | Guard::UpToDate => 0.0,
        _ => 0.5,
    };
    match count {
        3 => vec![(0.0, first_y), (1.0, 0.0), (1.0, 1.0)],
        4 => vec![(0.0, 1.0), (0.0, 0.0), (1.0, 0.0), (1.0, 1.0)],
        5 => vec![(0.0, 1.0), (0.0, 0.0), (0.64, 0.0), (1.0, 0.4), (0.64, 1.0)],
        _ => (0..count).map(on_circle).collect(),
    }
}

impl Ring {
    /// Places `count` replicas, and a client beside each of the replicas `homes`.
    pub fn new(area: Rect, count: usize, homes: &[NodeId], guard: Guard) -> Self {
        let mut corners = corners(count, guard);
        let is_large = area.w >= LARGE_SIZE_MIN.0 && area.h >= LARGE_SIZE_MIN.1;
        // Three replicas above each other leave room for a zigzag between them.
        let radius = (area.h * 0.112).min(((area.h - 68.0) / 6.0).max(13.0));
        let radius = radius.min(area.w * 0.058).min(36.0);
        let radius = (radius * (5.5 / count as f32).min(1.0)).max(1.0);
        let width = (area.w * 0.24).min(if is_large { 150.0 } else { 80.0 });
        let margin = area.w * if homes.is_empty() { 0.25 } else { 0.32 };
        let mut frame = area.inset(margin, radius + NAME_HEIGHT);
        let is_right = |home: NodeId| home.index() >= count / 2;
        let on_right: Vec<_> = homes.iter().filter(|home| is_right(**home)).collect();
        // The tip of five replicas fits above or below a single client.
        if count == 5
            && is_large
            && !homes.is_empty()
            && matches!(on_right[..], [] | [NodeId(2 | 4)])
        {
            frame.w *= 1.45;
            let y = if homes.contains(&NodeId(2)) { 0.7 } else { 0.33 };
            corners[3] = (1.0, y);
        }
        let center =
            |&(x, y): &(f32, f32)| Point::new(frame.x + x * frame.w, frame.y + y * frame.h);
        let centers: Vec<_> = corners.iter().map(center).collect();
        let mut clients = vec![area; homes.len()];
        for (side, x) in [(false, area.x), (true, area.right() - width)] {
            let mut column: Vec<_> =
                (0..homes.len()).filter(|client| is_right(homes[*client]) == side).collect();
            let home_y = |client: usize| centers[homes[client].index()].y;
            machine::sort_by_key(&mut column, |client| home_y(*client) as usize);
            let height = (2.0 * (radius + NAME_HEIGHT)).min(Client::HEIGHT);
            let (height, mut top) = (height.min(area.h / column.len().max(1) as f32), area.y);
            for (row, &client) in column.iter().enumerate() {
                let lowest = area.bottom() - height * (column.len() - row) as f32;
                let y = (home_y(client) - height / 2.0).max(top).min(lowest);
                (clients[client], top) = (Rect::new(x, y, width, height), y + height);
            }
        }
        let mut ring = Self { area, centers, radius, clients, is_large };
        // This mechanism matters when one client writes at two replicas.
        if guard == Guard::CommitWait {
            ring.raise_first_client();
        }
        ring
    }

    /// Moves the first client to the top, if it is alone beside the first of three replicas, so that
    /// its link to the second replica passes no other.
    fn raise_first_client(&mut self) {
        if let ([_, top, _], [first, others @ ..]) = (&self.centers[..], &mut self.clients[..])
            && first.x < top.x
            && others.iter().all(|it| it.x > top.x)
        {
            first.y = (top.y - first.h / 2.0).max(self.area.y + 4.0);
        }
    }

    /// Returns the style of a label.
    pub fn text(&self) -> TextStyle {
        TextStyle::new(if self.is_large { 15.0 } else { 13.0 })
    }

    /// Returns true if a client in `room` has its outcome in large text.
    pub fn has_large_outcome(&self, room: Rect) -> bool {
        self.is_large && room.h >= Client::HEIGHT
    }

    /// Returns the rectangle of a process's symbol.
    pub fn body(&self, id: NodeId) -> Rect {
        match id.index().checked_sub(self.centers.len()).map(|client| self.clients[client]) {
            None => Rect::around(self.centers[id.index()], self.radius, self.radius),
            Some(room) => Client::body(room),
        }
    }

    /// Returns true if `rect` is within the layout, and covers no process.
    pub fn has_room(&self, rect: Rect) -> bool {
        let all = NodeSet::first(self.centers.len() + self.clients.len());
        self.area.inset(-3.0, -3.0).covers(rect)
            && all.iter().all(|id| !self.body(id).overlaps(rect))
    }
}
