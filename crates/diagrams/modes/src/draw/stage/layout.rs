//! Places the replicas around an oval, and their clients to its left and right.
//!
//! A *group* is a set of replicas that the run's partitions do not split. Each group fills whole
//! columns of one or two replicas, so that a partition is a vertical line between two columns.

use diagram_kit::cast::{self, Client, Side};
use machine::{NodeId, NodeSet};
use scene::{Point, Rect, Scene};

/// The additional distance between two groups, in columns.
const GROUP_GAP: f32 = 1.0;
/// The height of the oval's outermost columns, as a share of its greatest height.
const OUTER_HEIGHT: f32 = 0.62;

/// The positions of the processes.
pub struct Layout {
    /// The centre of each replica, and the side on which its name is clear of the links.
    pub replicas: Vec<(Point, Side)>,
    pub radius: f32,
    /// The room of each client that is shown.
    pub clients: Vec<(NodeId, Rect)>,
    /// The horizontal position of each gap between two groups, with a replica of each.
    pub gaps: Vec<(f32, NodeId, NodeId)>,
}

/// Returns each replica with its column, and with its row from -1 at the top to 1 at the bottom.
fn cells(groups: &[NodeSet]) -> Vec<(NodeId, f32, f32)> {
    let (mut cells, mut column) = (Vec::new(), 0.0);
    for (index, group) in groups.iter().enumerate() {
        let members: Vec<NodeId> = group.iter().collect();
        let (tip, rest) = members.split_at(if index == 0 { members.len() % 2 } else { 0 });
        // A single replica in the middle row of an inner group would lie on the others' links.
        let single_row = if index == 0 || index + 1 == groups.len() { 0.0 } else { -1.0 };
        for replicas in tip.chunks(1).chain(rest.chunks(2)) {
            let rows = [if replicas.len() == 1 { single_row } else { -1.0 }, 1.0];
            cells.extend(replicas.iter().zip(rows).map(|(id, row)| (*id, column, row)));
            column += 1.0;
        }
        column += GROUP_GAP;
    }
    cells
}

impl Layout {
    /// Lays out the groups, and the clients with their home replicas.
    pub fn new(scene: &Scene, area: Rect, groups: &[NodeSet], homes: &[(NodeId, NodeId)]) -> Self {
        let cells = cells(groups);
        let last = cells.iter().map(|cell| cell.1).fold(1.0, f32::max);
        let margin = area.w * if cells.len() > 6 { 0.26 } else { 0.28 };
        let step = (area.w - 2.0 * margin) / last;
        let radius = cast::node_radius(scene, (area.h * 0.095).min(step * 0.38).clamp(2.0, 28.0));
        let oval = area.inset(margin, radius + (area.h * 0.1).clamp(18.0, 25.0));
        let mut replicas = vec![(area.center(), Side::Below); cells.len()];
        for &(id, column, row) in &cells {
            let outward = 2.0 * column / last - 1.0;
            let height = 1.0 - (1.0 - OUTER_HEIGHT) * outward * outward;
            let y = oval.center().y + row * height * oval.h / 2.0;
            let side = if row < 0.0 { Side::Above } else { Side::Below };
            replicas[id.index()] = (Point::new(oval.x + step * column, y), side);
        }
        let gap = |pair: &[NodeSet]| {
            let (left, right) = (pair[0].iter().last()?, pair[1].iter().next()?);
            let [from, to] = [left, right].map(|id| replicas[id.index()].0.x);
            Some((from.midpoint(to), left, right))
        };
        let gaps = groups.windows(2).filter_map(gap).collect();
        let mut layout = Self { replicas, radius, clients: Vec::new(), gaps };
        layout.place_clients(area, homes);
        layout
    }

    /// Places each client at the nearer edge, as level with its home as the other clients allow.
    fn place_clients(&mut self, area: Rect, homes: &[(NodeId, NodeId)]) {
        let w = (area.w * 0.19).min(112.0);
        for (is_left, x) in [(true, area.x), (false, area.right() - w)] {
            let mut column: Vec<(i32, usize)> = Vec::new();
            for (index, &(_, home)) in homes.iter().enumerate() {
                let at = self.center(home);
                column
                    .extend(((at.x < area.center().x) == is_left).then_some((at.y as i32, index)));
            }
            machine::sort(&mut column);
            let h = (area.h / column.len().max(1) as f32).min(Client::HEIGHT.min(w));
            let mut y = area.y;
            for (rank, &(level, index)) in column.iter().enumerate() {
                let lowest = area.bottom() - h * (column.len() - rank) as f32;
                y = (level as f32 - h / 2.0).max(y).min(lowest);
                self.clients.push((homes[index].0, Rect::new(x, y, w, h)));
                y += h;
            }
        }
    }

    fn room(&self, id: NodeId) -> Option<Rect> {
        self.clients.iter().find(|(client, _)| *client == id).map(|(_, room)| *room)
    }

    /// Returns the centre of a process.
    pub fn center(&self, id: NodeId) -> Point {
        let replica = self.replicas.get(id.index()).map(|(at, _)| *at);
        replica.or_else(|| self.room(id).map(Rect::center)).unwrap_or(Point::new(0.0, 0.0))
    }

    /// Returns the line between the outlines of two processes.
    pub fn link(&self, (from, to): (NodeId, NodeId)) -> cast::Line {
        let edge = |id, other| match self.room(id) {
            Some(room) => Client::body(room).nearest(self.center(other)).lerp(room.center(), 0.1),
            None => self.center(id).toward(self.center(other), self.radius),
        };
        (edge(from, to), edge(to, from))
    }
}
