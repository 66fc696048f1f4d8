//! The nodes and the clients of a network.

use super::Painter;
use crate::cast::{Client, Node, Side, Status, Value, node_body};
use machine::NodeId;
use scene::{Color, Hit, Point, Rect, Scene, Style, Target};

/// The distance from a leader to its ring.
pub const LEADER_GAP: f32 = 3.5;
/// Half the size of the smallest hit region.
const REACH_MIN: f32 = 9.0;

/// A process with its place.
pub struct Actor {
    /// The process.
    pub id: NodeId,
    /// The target of its hit region, by which a cue also names it.
    pub target: Target,
    /// Its name in sentences, such as "A" or "Client 1".
    pub name: String,
    /// The accessible name of its hit region.
    pub label: String,
    /// The id of its legend symbol.
    pub symbol: &'static str,
    /// Its place and its state.
    pub body: Body,
}

/// The two kinds of actor.
pub enum Body {
    /// A server.
    Node(NodeBody),
    /// A person.
    Client(ClientBody),
}

/// The place and the state of a node.
pub struct NodeBody {
    /// The centre.
    pub at: Point,
    /// The radius.
    pub radius: f32,
    /// The wordings of the text beside the node, longest first, such as "A, leader" and "A".
    pub captions: Vec<String>,
    /// The side on which that text is clear of the links.
    pub side: Side,
    /// The stored value.
    pub value: Value,
    /// The node's condition.
    pub status: Status,
    /// True if the node runs again after a crash that touched the episode.
    pub was_down: bool,
    /// True if the node believes that it is the leader.
    pub is_leader: bool,
}

/// The place and the state of a client.
pub struct ClientBody {
    /// The room for the person and its two lines of text.
    pub room: Rect,
    /// The wordings of the text below the person, longest first. There may be none.
    pub captions: Vec<String>,
    /// The wordings of its last outcome, longest first. There may be none.
    pub outcome: Vec<String>,
    /// The colour of the outcome.
    pub color: Color,
}

impl Actor {
    /// Returns the centre of the actor.
    #[must_use]
    pub fn center(&self) -> Point {
        match &self.body {
            Body::Node(node) => node.at,
            Body::Client(client) => client.room.center(),
        }
    }

    /// Returns the point of the actor's outline at which a link to `other` ends.
    pub(super) fn port(&self, other: Point) -> Point {
        match &self.body {
            Body::Node(node) => node.at.toward(other, node.radius),
            Body::Client(client) => Client::port(client.room, other),
        }
    }
}

fn as_strs(texts: &[String]) -> Vec<&str> {
    texts.iter().map(String::as_str).collect()
}

impl Painter<'_> {
    /// Draws all bodies, and then the nodes' captions, which avoid them.
    pub(super) fn draw_actors(&self, scene: &mut Scene) {
        let beat = self.network.play.beat;
        for actor in &self.network.actors {
            let rect = match &actor.body {
                Body::Node(node) => draw_node(node, scene),
                Body::Client(ClientBody { room, captions, outcome, color }) => {
                    let (names, outcome) = (&as_strs(captions), &as_strs(outcome));
                    let (target, status) = (actor.target.clone(), Status::Running);
                    Client { target, names, outcome, color: *color, status }
                        .draw(scene, *room, beat);
                    *room
                }
            };
            if self.network.is_main_run {
                scene.add_hit(
                    Hit::new(actor.target.clone(), &*actor.label, rect).symbol(actor.symbol),
                );
            }
        }
        for (actor, node) in self.network.nodes() {
            self.draw_caption(actor, node, scene);
        }
    }

    /// Writes the longest wording that has room on the node's side, or else the last one anywhere.
    fn draw_caption(&self, actor: &Actor, node: &NodeBody, scene: &mut Scene) {
        let has_room = |rect: Rect| {
            let is_clear = |other: &Actor| match &other.body {
                Body::Node(other) => rect.distance(other.at) >= other.radius,
                Body::Client(other) => !Client::body(other.room).overlaps(rect),
            };
            self.network.actors.iter().all(is_clear)
                && self.boundaries.iter().all(|boundary| !boundary.rect().overlaps(rect))
        };
        let reach = node.radius + if node.is_leader { LEADER_GAP } else { 0.0 };
        let body = Rect::around(node.at, reach, reach);
        let sides = [node.side, Side::Below, Side::Above, Side::Left, Side::Right];
        let write = |scene: &mut Scene, name: &str, was_down, sides: &[Side]| {
            let (target, value, status) = (actor.target.clone(), Value::default(), node.status);
            let node = Node { target, name, value, status, was_down };
            node.draw_name(scene, body, sides, self.network.play.beat, &has_room)
        };
        let Some((short, longer)) = node.captions.split_last() else {
            write(scene, "", node.was_down, &sides);
            return;
        };
        // An author's name gets its room only if it is the whole caption.
        let is_written = scene.names.is_empty()
            && longer.iter().any(|text| write(scene, text, false, &sides[..1]));
        if !write(scene, if is_written { "" } else { short }, node.was_down, &sides) {
            scene.report_dropped(&[short]);
        }
    }
}

/// Draws a node without its caption, and returns the rectangle for its hit region.
fn draw_node(node: &NodeBody, scene: &mut Scene) -> Rect {
    let body = Rect::around(node.at, node.radius, node.radius);
    if node.is_leader && node.status != Status::Crashed {
        let ring = Style::stroke(Color::Ink, 1.5).filled(Color::Surface);
        scene.circle(node.at, node.radius + LEADER_GAP, ring);
    }
    node_body(scene, body, &node.value, node.status);
    body.union(Rect::around(node.at, REACH_MIN, REACH_MIN))
}
