//! Places the clients on a map. A client's *room* holds its symbol and its two texts.

use super::{Pins, RING};
use crate::cluster::ClusterReport;
use crate::cluster::client_box::ClientBox;
use diagram_kit::network::Actor;
use figure::names::node;
use i18n::tr;
use machine::NodeId;
use scene::{Point, Rect};

/// The distance between a client and its region, in radii of a replica. A message fits in between.
const REACH: f32 = 4.8;
/// The directions from a region to its client, best first. A positive x leads away from the middle.
const DIRECTIONS: [(f32, f32); 9] = [
    (0.0, 0.0),
    (1.0, 0.0),
    (0.8, 0.6),
    (0.8, -0.6),
    (-1.0, 0.0),
    (-0.8, 0.6),
    (-0.8, -0.6),
    (0.0, 1.0),
    (0.0, -1.0),
];

/// Returns the room of a client at a point, next to replicas with this radius.
fn room_at(at: Point, radius: f32) -> Rect {
    if radius >= 16.0 {
        Rect::around(at, 39.0, 20.0 + 0.7 * radius)
    } else {
        Rect::around(at, 27.0, 29.0)
    }
}

impl Pins<'_> {
    /// Returns the width that a client needs beside the centre of a replica with this radius.
    pub fn client_margin(radius: f32) -> f32 {
        room_at(Point::new(REACH * radius, 0.0), radius).right() + 2.0
    }

    /// Gives a client the least crowded position at or near `region`. On a full map, only the
    /// reader's client gets one.
    pub fn add_client(&mut self, client: NodeId, region: Point) {
        let (size, reach) = (room_at(region, self.radius), REACH * self.radius);
        let bounds = self.area.inset(size.w / 2.0 + 1.0, size.h / 2.0 + 1.0);
        let outward = reach.copysign(region.x - self.area.center().x);
        let place = |(x, y): (f32, f32)| {
            room_at(bounds.nearest(region.offset(x * outward, y * reach)), self.radius)
        };
        let overlaps = |room: &Rect| {
            self.servers.iter().filter(|at| room.distance(**at) < self.radius + RING).count()
                + self.clients.iter().filter(|(_, other)| other.overlaps(*room)).count()
        };
        let is_on_link = |room: &Rect| {
            self.links()
                .any(|(a, b)| room.center().distance_to_line(self.of(a), self.of(b)) < room.h / 2.0)
        };
        let farther = DIRECTIONS.map(|(x, y)| (1.6 * x, 1.6 * y));
        let rooms = DIRECTIONS.into_iter().chain(farther).map(place);
        let best = rooms.min_by_key(|room| (overlaps(room), is_on_link(room)));
        let best = best.filter(|room| self.clients.is_empty() || overlaps(room) == 0);
        if self.room(client).is_none() {
            self.clients.extend(best.map(|room| (client, room)));
        }
    }

    pub(super) fn room(&self, client: NodeId) -> Option<Rect> {
        self.clients.iter().find(|(id, _)| *id == client).map(|(_, room)| *room)
    }

    pub(super) fn client_actors(
        &self,
        report: &ClusterReport<'_>,
        own_outcome: Option<&ClientBox>,
    ) -> Vec<Actor> {
        let actor = |&(id, room): &(NodeId, Rect)| {
            let (latest, short) =
                (ClientBox::new(report.operations(), id, report.now), report.names.name(id));
            if id == self.sites.own_client() {
                let (client, region) = (node::marked(&short), self.sites.own_region_name());
                let label = tr!("You: client {client}, in {region}");
                own_outcome.unwrap_or(&latest).actor((id, room), [tr!("You"), &short], label)
            } else {
                let name = report.name(id);
                let label = latest.label(&name, self.sites.home(id.index() - self.servers.len()));
                latest.actor((id, room), [&name, &short], label)
            }
        };
        self.clients.iter().map(actor).collect()
    }
}
