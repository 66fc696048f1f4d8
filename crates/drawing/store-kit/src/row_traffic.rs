//! The routes around a row of replicas. A message between replicas follows an arc beside the row,
//! and a client's message follows a straight line.

use crate::replica_row::ReplicaRow;
use diagram_kit::cast::Client;
use diagram_kit::network::Route;
use machine::NodeId;
use scene::{Point, Rect};

/// The layout of the messages on one side of a row of replicas.
#[derive(Clone, Copy)]
pub struct RowTraffic<'a> {
    /// The replicas.
    pub row: ReplicaRow,
    /// The clients with their boxes. The messages of other clients are not drawn.
    pub clients: &'a [(NodeId, Rect)],
    /// The vertical position that the longest arcs reach, above or below the row.
    pub lane: f32,
    /// The height of the names below the replicas, at which the line of a client ends.
    pub name_height: f32,
}

impl RowTraffic<'_> {
    fn centre(&self, replica: NodeId) -> Point {
        self.row.column(replica.index()).center()
    }

    /// Returns the route between two processes, or `None` for a message to the sender itself or
    /// for a client without a box.
    pub fn route(&self, (from, to): (NodeId, NodeId)) -> Option<Route> {
        // Clients have higher ids than replicas.
        let client = from.max(to);
        if client.index() < self.row.count {
            return (from != to).then(|| self.arc(from, to));
        }
        let replica = self.centre(from.min(to));
        let (_, rect) = self.clients.iter().find(|(id, _)| *id == client)?;
        let at_client = Client::body(*rect)
            .union(rect.centered(0.0, rect.h))
            .inset((rect.w / 2.0).min(4.0), 0.0)
            .nearest(replica);
        let name_height = if at_client.y > replica.y { self.name_height } else { 0.0 };
        let at_replica = replica.toward(at_client, self.row.radius + name_height);
        let ends = if from == client { (at_client, at_replica) } else { (at_replica, at_client) };
        Some(Route::straight(ends))
    }

    /// Returns the arc between two replicas. A longer arc is steeper and deeper, so that the arcs
    /// of one replica stay apart.
    fn arc(&self, from: NodeId, to: NodeId) -> Route {
        let (distance, reach) = (from.0.abs_diff(to.0), self.lane - self.row.area.center().y);
        let (angle, depth) = match distance {
            1 => (0.38, 0.4),
            2 => (0.78, 0.8),
            _ => (1.1, 1.3 - 1.25 / f32::from(distance)),
        };
        let (sin, cos) = scene::sin_cos(angle);
        let dx = self.row.radius * if from < to { cos } else { -cos };
        let dy = (self.row.radius * sin).copysign(reach);
        let ends = (self.centre(from).offset(dx, dy), self.centre(to).offset(-dx, dy));
        Route::arc(ends, (reach - dy) * depth, distance > 2)
    }
}
