//! The positions of the regions and the users on a small map.
//!
//! The map shows all available regions, so that it holds still while the replicas move.

use diagram_kit::cast::{self, Line};
use geo::Coordinates;
use machine::NodeId;
use scene::{Point, Rect};
use std::f32::consts::TAU;
use store_kit::geography::{Projection, Sites, move_apart};

/// The distance between a link and the lane for each of its directions.
const LANE_OFFSET: f32 = 3.5;
/// The number of directions around its region in which a user looks for room.
const DIRECTIONS: u8 = 12;

/// The layout of one map.
pub struct Places {
    /// The projection, unless a region has no coordinates. The regions then form a ring.
    pub projection: Option<Projection>,
    /// The radius of a replica.
    pub radius: f32,
    /// The position of each region.
    pub regions: Vec<Point>,
    /// The position of each process: the replicas, and then the users.
    pub nodes: Vec<Point>,
}

impl Places {
    /// Lays out a placement in `area`. The `followed` user keeps a distance at which its messages
    /// can be seen.
    pub fn new(sites: &Sites, followed: Option<NodeId>, area: Rect) -> Self {
        let all = sites.matrix.regions();
        let room = area.w * area.h / all.len() as f32;
        let radius = (libm::sqrtf(room) / 8.0).clamp(10.0, 15.0);
        let locations: Option<Vec<Coordinates>> = all.iter().map(|it| it.coordinates).collect();
        let inner = area.inset(area.w * 0.06, area.h * 0.1);
        let projection = locations.map(|it| Projection::of(&it, inner));
        let position = |index: usize| {
            let (sin, cos) = scene::sin_cos(TAU * index as f32 / all.len() as f32);
            match projection.zip(all[index].coordinates) {
                // The small offset separates regions that have the same coordinates.
                Some((projection, location)) => projection.point(location).offset(sin, cos),
                None => inner.center().offset(0.36 * inner.w * sin, -0.36 * inner.h * cos),
            }
        };
        let mut regions: Vec<Point> = (0..all.len()).map(position).collect();
        let bounds = area.inset(radius + 6.0, radius + 6.0);
        for _ in 0..4 {
            move_apart(&mut regions, 3.3 * radius);
            regions.iter_mut().for_each(|at| *at = bounds.nearest(*at));
        }
        let nodes = sites.servers.iter().chain(&sites.clients).map(|it| regions[*it]).collect();
        let mut places = Self { projection, radius, regions, nodes };
        let users = (sites.servers.len()..places.nodes.len()).map(|it| NodeId(it as u8));
        for user in followed.into_iter().chain(users.filter(|it| Some(*it) != followed)) {
            let reach = radius * if Some(user) == followed { 3.8 } else { 2.2 };
            places.nodes[user.index()] = places.user_position(sites, user, reach, area);
        }
        places
    }

    /// Returns a position at the distance `reach` from a user's region. It is clear of the other
    /// objects and of the links between replicas, and towards the nearer pole, where
    /// it is least likely to stand on another continent.
    fn user_position(&self, sites: &Sites, user: NodeId, reach: f32, area: Rect) -> Point {
        let (home, radius) = (self.nodes[user.index()], self.radius);
        let candidates = (0..DIRECTIONS).map(|step| {
            let (sin, cos) = scene::sin_cos(TAU * f32::from(step) / f32::from(DIRECTIONS));
            area.inset(radius + 1.0, radius + 1.0).nearest(home.offset(sin * reach, cos * reach))
        });
        let score = |at: &Point| {
            let others = || self.regions.iter().chain(&self.nodes).filter(|it| **it != home);
            let clearance = others().map(|it| it.distance(*at)).fold(3.4 * radius, f32::min);
            let links = self.nodes[..sites.servers.len()].iter().filter(|it| **it != home);
            let aside = links.map(|it| at.distance_to_line(home, *it)).fold(1.3 * radius, f32::min);
            let outward = (at.y - area.center().y).abs();
            (8.0 * (clearance + aside + home.distance(*at)) + outward) as i32
        };
        candidates.max_by_key(score).unwrap_or(home)
    }

    /// Returns the area of a replica or a user.
    pub fn body(&self, node: NodeId) -> Rect {
        Rect::around(self.nodes[node.index()], self.radius, self.radius)
    }

    /// Returns the lane of a route between two outlines.
    pub fn path(&self, (from, to): (NodeId, NodeId)) -> Line {
        let link @ (from, to) = (self.nodes[from.index()], self.nodes[to.index()]);
        let reach = (self.radius + 3.0).min(from.distance(to) / 3.5);
        [from.toward(to, reach), to.toward(from, reach)]
            .map(|at| cast::aside(at, link, LANE_OFFSET))
            .into()
    }

    /// Returns the region that is nearest to a point.
    pub fn nearest_region(&self, at: Point) -> Option<usize> {
        // No distance is negative, so the bit patterns sort like the numbers.
        (0..self.regions.len()).min_by_key(|it| self.regions[*it].distance(at).to_bits())
    }
}
