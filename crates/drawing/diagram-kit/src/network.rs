//! The painter of a network at one time: its nodes, clients, links, partitions and messages.
//!
//! A diagram chooses the places, and says which messages matter. This painter decides how a fault
//! looks, so that it looks the same in every picture:
//!
//! | State | Look |
//! |---|---|
//! | A partition that a straight line can show | A red zigzag. The links across it are faint, or absent. |
//! | Any other failed link | Red dashes with a cross |
//! | A link that works in one direction | A purple arrow, beside red dashes that end at a cross |
//! | A message that the network loses | It stops at a cross just beyond the middle of its link. |
//! | A message that a partition blocks | It stops at a cross before the zigzag. |
//! | A message whose receiver is down | It stops at a cross before that receiver. |
//! | A crashed node | A dashed circle with a cross |
//! | A leader | A ring around the node |

mod actors;
mod links;
mod losses;
mod messages;
mod partitions;
mod route;

pub use actors::{Actor, Body, ClientBody, LEADER_GAP, NodeBody};
pub use links::{failed_link, one_way_link};
pub use losses::{draw_loss, loss_label, travelled_share};
pub use messages::{Role, Transit};
pub use route::{Route, lane};

use self::partitions::Boundary;
use crate::cast::{Line, Status, Value};
use machine::{NodeId, Time};
use scene::{DrawnNetwork, DrawnNode, Playback, Point, Rect, Scene};

/// The state of a network at one time, with the places of its actors.
pub struct Network<'a> {
    /// The time. Every other field must describe this time.
    pub now: Time,
    /// The area, across which a partition is drawn.
    pub area: Rect,
    /// The nodes and the clients. Links and messages of other processes are left out.
    pub actors: Vec<Actor>,
    /// The pairs of actors that have a line. A failed link between two nodes always has one.
    pub links: Vec<(NodeId, NodeId)>,
    /// The function that returns true if messages from its first argument to its second are lost.
    pub is_blocked: &'a dyn Fn(NodeId, NodeId) -> bool,
    /// The time at which a link last failed or healed, or else zero.
    pub changed_at: Time,
    /// The messages in flight and the ended ones, in any order. Those sent later are ignored.
    pub messages: Vec<Transit>,
    /// The function that returns the token of the message with an id. It is called only for drawn tokens.
    pub token: &'a dyn Fn(u32) -> Value,
    /// True to write "partition" at the zigzag.
    pub names_partition: bool,
    /// False for a run that is shown for comparison. Its objects get no hit regions.
    pub is_main_run: bool,
    /// The state of the playback.
    pub play: Playback<'a>,
}

/// The function that returns the route between two actors, for a message's id or else for their link.
pub type Routes<'a> = &'a dyn Fn((NodeId, NodeId), Option<u32>) -> Option<Route>;

/// A network with its partitions, while it is being drawn.
struct Painter<'a> {
    network: &'a Network<'a>,
    routes: Option<Routes<'a>>,
    boundaries: Vec<Boundary>,
}

impl Network<'_> {
    /// Draws the network. `annotate` adds the diagram's own marks and labels, after the actors and
    /// before the messages, which avoid all earlier text.
    pub fn draw(&self, scene: &mut Scene, annotate: &mut dyn FnMut(&mut Scene)) {
        self.draw_along(None, scene, annotate);
    }

    /// Draws the network like [`Self::draw`], with `routes` in place of straight lines.
    pub fn draw_along(
        &self,
        routes: Option<Routes<'_>>,
        scene: &mut Scene,
        annotate: &mut dyn FnMut(&mut Scene),
    ) {
        let painter = Painter { network: self, routes, boundaries: partitions::find(self) };
        let losses = painter.losses();
        painter.draw_links(scene, &losses);
        painter.draw_boundaries(scene);
        painter.draw_actors(scene);
        annotate(scene);
        painter.draw_losses(scene, &losses);
        painter.draw_flights(scene);
        self.play.record(|all| all.push(self.record()));
    }

    /// Returns the line between the outlines of two actors, if both are drawn.
    #[must_use]
    pub fn line(&self, from: NodeId, to: NodeId) -> Option<Line> {
        let (from, to) = (self.actor(from)?, self.actor(to)?);
        Some((from.port(to.center()), to.port(from.center())))
    }

    /// Returns the area of each zigzag.
    #[must_use]
    pub fn boundaries(&self) -> Vec<Rect> {
        partitions::find(self).iter().map(Boundary::rect).collect()
    }

    /// Returns the point at which the network loses or blocks a message on a straight link.
    #[must_use]
    pub fn loss_point(&self, ends: (NodeId, NodeId)) -> Option<Point> {
        let painter = Painter { network: self, routes: None, boundaries: partitions::find(self) };
        let route = painter.route(ends, None)?;
        Some(route.point(painter.link_loss_share(ends, route)))
    }

    fn actor(&self, id: NodeId) -> Option<&Actor> {
        self.actors.iter().find(|actor| actor.id == id)
    }

    fn nodes(&self) -> impl Iterator<Item = (&Actor, &NodeBody)> + Clone {
        self.actors.iter().filter_map(|actor| match &actor.body {
            Body::Node(node) => Some((actor, node)),
            Body::Client(_) => None,
        })
    }

    fn record(&self) -> DrawnNetwork {
        let nodes = self.nodes().map(|(actor, node)| DrawnNode {
            index: actor.id.index(),
            target: actor.target.clone(),
            value: node.value.text.clone(),
            is_crashed: node.status == Status::Crashed,
        });
        DrawnNetwork {
            is_main_run: self.is_main_run,
            ..DrawnNetwork::new(self.now.as_us(), nodes.collect())
        }
    }
}

#[cfg(test)]
mod tests;
