//! Places the replicas around an oval, and their clients to its left and right.
//!
//! A *group* is a set of replicas that the run's partitions do not split. Each group fills whole
//! columns of one or two replicas, so that a partition is a vertical line between two columns.

use diagram_kit::cast::{Client, Side};
use machine::{NodeId, NodeSet};
use scene::{Point, Rect, Scene};

/// The additional distance between two groups, in columns.
const GROUP_GAP: f32 = 1.0;
/// The height of the oval's outermost columns, as a share of its greatest height.
const OUTER_HEIGHT: f32 = 0.62;
/// The largest width of the stage, as a multiple of its height.
const ASPECT_MAX: f32 = 2.2;
/// The largest radius of a replica, in an ordinary and in a roomy pane.
const RADIUS_MAX: f32 = 32.0;
const ROOMY_RADIUS_MAX: f32 = 40.0;

/// The positions of the processes.
pub struct Layout {
    /// The part of the pane that the stage fills.
    pub area: Rect,
    /// The centre of each replica, and the side on which its name is clear of the links.
    pub replicas: Vec<(Point, Side)>,
    pub radius: f32,
    /// The room of each client that is shown.
    pub clients: Vec<(NodeId, Rect)>,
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
    pub fn new(scene: &Scene, groups: &[NodeSet], homes: &[(NodeId, NodeId)]) -> Self {
        let (cells, bounds) = (cells(groups), scene.bounds());
        let area =
            bounds.centered((ASPECT_MAX * bounds.h).max(60.0 * cells.len() as f32), bounds.h);
        let last = cells.iter().map(|cell| cell.1).fold(1.0, f32::max);
        let margin = area.w * if cells.len() > 3 { 0.27 } else { 0.3 };
        let step = (area.w - 2.0 * margin) / last;
        let radius_max = if scene.is_roomy() { ROOMY_RADIUS_MAX } else { RADIUS_MAX };
        let radius = (area.h * 0.11).min(step * 0.33).min(area.w * 0.062).clamp(2.0, radius_max);
        let oval = area.inset(margin, radius + (area.h * 0.13).max(24.0));
        let height = |&(_, column, row): &(NodeId, f32, f32)| {
            let outward = 2.0 * column / last - 1.0;
            row * (1.0 - (1.0 - OUTER_HEIGHT) * outward * outward)
        };
        let greatest = cells.iter().map(|it| height(it).abs()).fold(OUTER_HEIGHT, f32::max);
        let half = (oval.h / 2.0).min(0.62 * oval.w.max(1.0)) / greatest;
        let mut replicas = vec![(area.center(), Side::Below); cells.len()];
        for cell @ &(id, column, row) in &cells {
            let at = Point::new(oval.x + step * column, oval.center().y + height(cell) * half);
            replicas[id.index()] = (at, if row < 0.0 { Side::Above } else { Side::Below });
        }
        let mut layout = Self { area, replicas, radius, clients: Vec::new() };
        layout.place_clients(homes);
        layout
    }

    /// Places each client at the nearer edge, as level with its home as the other clients allow.
    fn place_clients(&mut self, homes: &[(NodeId, NodeId)]) {
        let area = self.area;
        let w = (area.w * 0.17).max(76.0).min(area.w * 0.22);
        for (is_left, x) in [(true, area.x), (false, area.right() - w)] {
            let mut column: Vec<(i32, usize)> = Vec::new();
            for (index, &(_, home)) in homes.iter().enumerate() {
                let at = self.replicas[home.index()].0;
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
}
