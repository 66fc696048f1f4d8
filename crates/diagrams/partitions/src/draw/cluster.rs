//! Draws the cluster: processes on a ring, their links and suspicions, and messages in flight.

use super::{Picture, messages};
use crate::ground_truth::LinkState;
use crate::text;
use diagram_kit::cast::{Line, Side, Status};
use diagram_kit::network::{self, Actor, Body, LEADER_GAP, Network, lane};
use diagram_kit::parts::label::first_fit;
use diagram_kit::parts::text::list;
use figure::{RunTarget, ServerPair};
use i18n::tr;
use machine::{NodeId, NodeSet, Time};
use protocols::store::raft::{Role, State};
use scene::layout::{Ring, ring};
use scene::{Color, Hit, Point, Rect, Scene, Style, TextStyle};

/// The distance of each direction of an unreliable link from the line between the nodes.
const DIRECTION_OFFSET: f32 = 3.0;
/// The radius of the badge that counts suspicions.
const BADGE_RADIUS: f32 = 8.0;

/// Draws the cluster into `area`.
pub fn draw(picture: &Picture<'_>, area: Rect, scene: &mut Scene) {
    let (top_margin, vertical_margins) = (18.0, 48.0);
    let field = Rect { y: area.y + top_margin, h: area.h - vertical_margins, ..area };
    let nodes = picture.params.nodes() as usize;
    let (ring, now) = (ring(field.inset(44.0, 14.0), nodes), picture.now());
    let view = ClusterView { picture, ring, suspects: picture.suspects(picture.params.method()) };
    let all = NodeSet::first(nodes);
    let shortest_link = (view.position(NodeId(0)), view.position(NodeId(1)));
    let pairs = all.iter().flat_map(|a| all.iter().map(move |b| (a, b)));
    let flights = picture.run.playhead().in_flight_messages();
    let network = Network {
        now,
        area,
        actors: all.iter().map(|node| view.actor(node, area)).collect(),
        links: pairs.filter(|(a, b)| a < b).collect(),
        is_blocked: &|from, to| picture.truth.link_state((from, to), now) == LinkState::Dead,
        // Only messages in flight are listed, so no earlier change matters.
        changed_at: Time::ZERO,
        messages: flights.map(|it| messages::in_flight(it, network::Role::Routine, now)).collect(),
        token: &|id| messages::token(picture, id, shortest_link),
        names_partition: true,
        is_main_run: true,
        play: picture.play,
    };
    network.draw(scene, &mut |scene| {
        network.links.iter().for_each(|&link| view.mark_link(link, scene));
        network.actors.iter().for_each(|actor| view.mark_node(actor, scene));
        // A narrow picture has no room beside the ring, so only the badges show the suspicions.
        if !area.is_narrow() {
            view.draw_labels(area, scene);
        }
    });
}

struct ClusterView<'a> {
    picture: &'a Picture<'a>,
    ring: Ring,
    /// The nodes that each node suspects.
    suspects: Vec<NodeSet>,
}

impl ClusterView<'_> {
    fn position(&self, node: NodeId) -> Point {
        self.ring.centers[node.index()]
    }

    /// Returns the number of live nodes that suspect a node.
    fn suspicions(&self, node: NodeId) -> usize {
        let live =
            NodeSet::first(self.suspects.len()).minus(self.picture.truth.down(self.picture.now()));
        live.iter().filter(|by| self.suspects[by.index()].contains(node)).count()
    }

    fn actor(&self, node: NodeId, area: Rect) -> Actor {
        let at = self.position(node);
        let side = if at.y < area.center().y { Side::Above } else { Side::Below };
        let mut actor = self.picture.actor(node, (at, self.ring.radius), side);
        let Body::Node(body) = &mut actor.body else { return actor };
        let server = self.picture.run.playhead().state(node).and_then(|state| state.server());
        let (name, count, role) = (&actor.name, self.suspicions(node), server.map(State::role));
        let status = match body.status {
            Status::Crashed => tr!("{name}, crashed, suspected by {count}"),
            Status::Paused => tr!("{name}, paused, suspected by {count}"),
            Status::Running | Status::Byzantine => tr!("{name}, up, suspected by {count}"),
        };
        actor.label = match server.map(text::role) {
            Some(role) => format!("{status} ({role})"),
            None => status,
        };
        (body.is_leader, body.was_down) = (role == Some(Role::Leader), false);
        actor.symbol = match role.filter(|_| body.status == Status::Running) {
            Some(Role::Leader) => "leader",
            Some(Role::Candidate | Role::PreCandidate) => "candidate",
            _ => actor.symbol,
        };
        actor
    }

    /// Marks the unreliable directions of a link, and gives the link its legend symbol.
    fn mark_link(&self, (a, b): (NodeId, NodeId), scene: &mut Scene) {
        let target = RunTarget::Link(ServerPair(a, b)).into();
        let mut mark = None;
        for (from, to) in [(a, b), (b, a)] {
            let gaps = (self.ring.radius + 2.0, self.ring.radius + 4.0);
            let line = lane((self.position(from), self.position(to)), gaps, -DIRECTION_OFFSET);
            let state = self.picture.truth.link_state((from, to), self.picture.now());
            mark = unreliable_link(scene, line, state).or(mark);
        }
        if let Some(hit) = scene.hits.iter_mut().find(|hit| hit.target == target) {
            hit.symbol = match hit.symbol {
                "link" => mark.unwrap_or("good"),
                "cut" => "dead",
                other => other,
            };
        }
    }

    /// Draws the ring of a candidate, and the badge of a suspected node.
    fn mark_node(&self, actor: &Actor, scene: &mut Scene) {
        let (at, radius, count) = (actor.center(), self.ring.radius, self.suspicions(actor.id));
        if actor.symbol == "candidate" {
            scene.circle(at, radius + LEADER_GAP, Style::stroke(Color::Ink, 1.5).dashed());
        }
        if count > 0 {
            let at = at.offset(-radius * 0.85, -radius * 0.55);
            badge(scene, at, count);
            let label = tr!(
                "{count} node suspects {node}" | "{count} nodes suspect {node}" % count,
                node = actor.name
            );
            let rect = Rect::around(at, BADGE_RADIUS, BADGE_RADIUS);
            scene.add_hit(Hit::pointer_only(actor.target.clone(), label, rect).symbol("suspected"));
        }
    }

    /// Writes beside each node its role in Raft and the nodes that it suspects, where they fit.
    fn draw_labels(&self, area: Rect, scene: &mut Scene) {
        let (params, world) = (self.picture.params, self.picture.run.playhead());
        for (index, &suspects) in self.suspects.iter().enumerate() {
            let node = NodeId(index as u8);
            let role = world.state(node).and_then(|state| state.server()).map(text::role);
            let opinion = match list(params.names(), suspects) {
                _ if self.picture.truth.down(self.picture.now()).contains(node) => {
                    tr!("has crashed").to_owned()
                }
                _ if suspects.is_empty() => tr!("trusts every node").to_owned(),
                names => tr!("suspects {names}"),
            };
            let style = TextStyle::new(14.0);
            let style = if suspects.is_empty() { style.muted() } else { style.bold() };
            let is_left = self.position(node).x < area.center().x - 1.0;
            let (side, style) = if is_left { (-1.0, style.end()) } else { (1.0, style) };
            let (label_gap, first_line_dy, line_height) = (14.0, -8.0, 18.0);
            let at =
                self.position(node).offset(side * (self.ring.radius + label_gap), first_line_dy);
            first_fit(scene, area, at, &[&opinion], style);
            first_fit(
                scene,
                area,
                at.offset(0.0, line_height),
                &[&role.unwrap_or_default()],
                style,
            );
        }
    }
}

/// Draws a badge with the number of nodes that suspect a process.
pub fn badge(scene: &mut Scene, at: Point, count: usize) {
    scene.circle(at, BADGE_RADIUS, Style::fill(Color::Ink));
    let text_style = TextStyle::new(11.0).bold().middle().color(Color::Surface);
    scene.text_middle(at, count.to_string(), text_style);
}

/// Draws one direction of a link if it is poor or flapping, and then returns its legend symbol's id.
pub fn unreliable_link(
    scene: &mut Scene,
    (from, to): Line,
    state: LinkState,
) -> Option<&'static str> {
    let (symbol, color) = match state {
        LinkState::Good | LinkState::Dead => return None,
        LinkState::Poor => {
            scene.line(from, to, Style::stroke(Color::Yellow, 4.0));
            ("poor", Color::Muted)
        }
        LinkState::FlappingUp => ("resting", Color::Orange),
    };
    scene.line(from, to, Style::stroke(color, 1.25).dashed());
    scene.arrow_head(from, to, 3.5, Style::stroke(color, 1.25));
    Some(symbol)
}
