//! The layout of one run: a ring of replicas between two columns of clients.
//!
//! The ring starts at the bottom left and runs clockwise. It is convex, so a straight *boundary*
//! separates any group of neighbours from the other replicas.

use diagram_kit::cast::{Client, Line, fills_page};
use machine::{NodeId, NodeSet};
use scene::{Point, Rect, Scene};

/// The height below which the names are beside the replicas, and not above and below them.
const FLAT_HEIGHT: f32 = 125.0;
const NAME_HEIGHT: f32 = 21.0;
/// The height from which a client has its outcome above and its name below.
pub const CLIENT_HEIGHT_MIN: f32 = 56.0;
/// Half the height of a lower client's symbol.
pub const SMALL_PERSON: f32 = 9.0;
/// The distance between a boundary and the cross of a message that it stops.
const BOUNDARY_GAP: f32 = 13.0;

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
    /// The boundaries of the present partition.
    pub boundaries: Vec<Line>,
}

/// Returns the positions of `count` replicas in the unit square.
fn corners(count: usize) -> Vec<(f32, f32)> {
    let on_circle = |index: usize| {
        let turn = (index as f32 + 0.5) / count as f32;
        let (sin, cos) = scene::sin_cos(std::f32::consts::TAU * turn);
        (0.5 - 0.5 * sin, 0.5 + 0.5 * cos)
    };
    match count {
        3 => vec![(0.0, 1.0), (0.5, 0.0), (1.0, 1.0)],
        4 => vec![(0.0, 1.0), (0.0, 0.0), (1.0, 0.0), (1.0, 1.0)],
        5 => vec![(0.0, 1.0), (0.0, 0.0), (0.64, 0.0), (1.0, 0.4), (0.64, 1.0)],
        _ => (0..count).map(on_circle).collect(),
    }
}

impl Ring {
    /// Places `count` replicas, and a client beside each of the replicas `homes`.
    pub fn new(scene: &Scene, area: Rect, count: usize, homes: &[NodeId]) -> Self {
        let (mut corners, is_flat) = (corners(count), area.h < FLAT_HEIGHT);
        let radius = (area.h * if is_flat { 0.14 } else { 0.1 }).min(area.w * 0.058).min(28.0);
        let radius = (radius * (5.5 / count as f32).min(1.0)).max(1.0);
        let width = (area.w * 0.24).min(if fills_page(scene) { 98.0 } else { 80.0 });
        let margin = area.w * if homes.is_empty() { 0.25 } else { 0.32 };
        let name_height = if is_flat { 2.0 } else { NAME_HEIGHT };
        let mut frame = area.inset(margin, radius + name_height);
        let is_right =
            |home: NodeId| if count == 5 { home.0 >= 2 } else { 2 * home.index() >= count };
        let on_right: Vec<_> = homes.iter().filter(|home| is_right(**home)).collect();
        // The tip of five replicas fits above or below a single client.
        if count == 5 && !homes.is_empty() && matches!(on_right[..], [] | [NodeId(2 | 4)]) {
            frame.w *= 1.45;
            let y = if homes.contains(&NodeId(2)) { 0.7 } else { 0.33 };
            corners[3] = (if is_flat { 0.86 } else { 1.0 }, y);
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
            let height = (2.0 * (radius + name_height)).min(Client::HEIGHT);
            let (height, mut top) = (height.min(area.h / column.len().max(1) as f32), area.y);
            for (row, &client) in column.iter().enumerate() {
                let lowest = area.bottom() - height * (column.len() - row) as f32;
                let y = (home_y(client) - height / 2.0).max(top).min(lowest);
                (clients[client], top) = (Rect::new(x, y, width, height), y + height);
            }
        }
        Self { area, centers, radius, clients, boundaries: Vec::new() }
    }

    /// Returns true if the ring has no room for texts above and below it.
    pub fn is_flat(&self) -> bool {
        self.area.h < FLAT_HEIGHT
    }

    /// Returns the rectangle of a process's symbol.
    pub fn body(&self, id: NodeId) -> Rect {
        match id.index().checked_sub(self.centers.len()).map(|client| self.clients[client]) {
            None => Rect::around(self.centers[id.index()], self.radius, self.radius),
            Some(room) if room.h >= CLIENT_HEIGHT_MIN => Client::body(room),
            Some(room) => room.centered(2.0 * SMALL_PERSON, 2.0 * SMALL_PERSON),
        }
    }

    /// Returns true if `rect` is within the layout, and covers no process.
    pub fn has_room(&self, rect: Rect) -> bool {
        let all = NodeSet::first(self.centers.len() + self.clients.len());
        self.area.inset(-3.0, -3.0).covers(rect)
            && all.iter().all(|id| !self.body(id).overlaps(rect))
    }

    /// Returns the line between the outlines of two processes.
    pub fn link(&self, (from, to): (NodeId, NodeId)) -> Line {
        let edge = |own: Rect, other: Rect| own.center().toward(other.center(), own.w / 2.0);
        let (from, to) = (self.body(from), self.body(to));
        (edge(from, to), edge(to, from))
    }

    /// Adds the boundaries around all but the first of a partition's sides.
    pub fn partition(&mut self, sides: &[NodeSet]) {
        let (count, mut lines) = (self.centers.len(), Vec::new());
        let at = |index: usize| self.centers[index % count];
        for side in sides.iter().skip(1) {
            let has = |index: usize| side.contains(NodeId((index % count) as u8));
            for first in (count..2 * count).filter(|index| has(*index) && !has(index - 1)) {
                let last = (first..first + count).find(|index| !has(index + 1)).unwrap_or(first);
                let (a, b) =
                    (at(first).lerp(at(first - 1), 0.56), at(last).lerp(at(last + 1), 0.56));
                let reach = self.radius / a.distance(b).max(1.0);
                let (a, b) = (a.lerp(b, -reach), b.lerp(a, -reach));
                lines.push(if a.y <= b.y { (a, b) } else { (b, a) });
            }
        }
        self.boundaries = lines;
    }

    /// Returns true if a boundary passes through `rect`.
    pub fn is_cut(&self, rect: Rect) -> bool {
        const SAMPLES: u8 = 24;
        let touches = |&(from, to): &Line| {
            (0..=SAMPLES).any(|step| {
                rect.distance(from.lerp(to, f32::from(step) / f32::from(SAMPLES))) < 5.0
            })
        };
        self.boundaries.iter().any(touches)
    }
}

/// Returns the point at which the first of `boundaries` stops a message on `link`.
pub fn stop_on((start, end): Line, boundaries: &[Line]) -> Option<Point> {
    let crossing = |&(a, b): &Line| {
        let side = |at: Point| (b.x - a.x) * (at.y - a.y) - (b.y - a.y) * (at.x - a.x);
        (side(start) * side(end) < 0.0).then(|| side(start) / (side(start) - side(end)))
    };
    let distance = boundaries.iter().filter_map(crossing).reduce(f32::min)? * start.distance(end);
    Some(start.toward(end, (distance - BOUNDARY_GAP).max(BOUNDARY_GAP)))
}
