//! The replicas of a cluster as actors for the painter of networks.

use super::large_cluster::LargeCluster;
use super::replicas::ANNOTATED_MIN;
use super::{server, triangle};
use crate::cluster::episode;
use diagram_kit::cast::Side;
use diagram_kit::network::{Actor, Body};
use diagram_kit::parts::text::attributes;
use i18n::tr;
use machine::{NodeId, NodeSet};
use scene::Scene;
use std::cmp::Reverse;

/// The largest number of replicas whose names are outside their circles.
const NAMED_MAX: usize = 12;

/// The smallest radius of a replica that has its name beside it.
const CAPTIONED_MIN: f32 = 11.0;

impl LargeCluster<'_> {
    /// Returns true if every replica shows its name in place of its value, because there is no room
    /// for both. A script is about its values, so its small replicas keep them.
    pub fn has_names_inside(&self) -> bool {
        self.input.snapshot.servers > NAMED_MAX
            || self.layout.radius < ANNOTATED_MIN && !self.input.is_scripted
    }

    /// Returns the replicas, and adds the regions that lie under them.
    pub fn replicas(&self, scene: &mut Scene) -> Vec<Actor> {
        self.input.snapshot.all_servers().iter().map(|id| self.replica(scene, id)).collect()
    }

    fn replica(&self, scene: &mut Scene, id: NodeId) -> Actor {
        let (input, radius) = (self.input, self.layout.radius);
        let mut actor = server::actor(input, scene, (self.position(id), radius), id);
        let Body::Node(body) = &mut actor.body else { return actor };
        let letter = input.names.name(id);
        if self.is_captioned_leader(scene, id) && radius >= CAPTIONED_MIN {
            body.captions.push(attributes(&[&letter, tr!("leader")]));
        }
        if self.has_names_inside() {
            body.value.text =
                if server::fits_inside(&letter, radius) { letter } else { String::new() };
        } else if radius >= CAPTIONED_MIN {
            body.captions.push(letter);
        }
        body.side = self.caption_side(id);
        body.was_down = episode::was_down(&self.episode_losses, id);
        actor
    }

    /// Returns the side of a replica that is farthest from its links, and has room for a name.
    fn caption_side(&self, id: NodeId) -> Side {
        if self.layout.is_triangle {
            return triangle::NAME_SIDES[id.index()];
        } else if self.is_cramped() {
            return Side::Above;
        }
        let (at, radius, snapshot) = (self.position(id), self.layout.radius, self.input.snapshot);
        let others = || NodeSet::first(snapshot.nodes.len()).without(id).iter();
        let is_linked =
            |other: &NodeId| other.index() < snapshot.servers || self.node(*other).home == id;
        let sides = [
            (Side::Below, 0.0, 1.0),
            (Side::Left, -1.0, 0.0),
            (Side::Right, 1.0, 0.0),
            (Side::Above, 0.0, -1.0),
        ];
        let best = sides.into_iter().min_by_key(|&(_, x, y)| {
            let name = at.offset(x * radius, y * radius);
            let gaps = others()
                .filter(is_linked)
                .map(|it| name.distance_to_line(at, self.position(it)) as u32);
            let is_on_log = self.layout.has_logs && y * self.log_direction(id) > 0.0;
            let (end, gap) = (name.offset(x * 16.0, y * 22.0), gaps.min().unwrap_or(u32::MAX));
            let is_taken = !self.area.contains(end)
                || self.layout.clients.iter().any(|client| client.contains(end));
            let is_on_link = (gap as f32) < radius / 2.0;
            let is_among_titles = end.y < self.group_area(id).y - 2.0;
            (is_taken, is_on_log, is_on_link, is_among_titles, Reverse(gap))
        });
        best.map_or(Side::Below, |(side, ..)| side)
    }
}
