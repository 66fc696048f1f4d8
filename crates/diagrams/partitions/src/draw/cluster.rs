//! Draws the cluster: processes on a ring, both directions of every link, and messages in flight.

use super::{Picture, messages, status_symbol};
use crate::ground_truth::LinkState;
use crate::text;
use diagram_kit::cast::{Node, Side, Status, Value, node_body};
use diagram_kit::network::lane;
use diagram_kit::parts::label::first_fit;
use diagram_kit::parts::text::list;
use figure::{RunTarget, ServerPair};
use i18n::tr;
use machine::NodeId;
use protocols::store::raft::Role;
use scene::layout::{Ring, ring};
use scene::{Color, Hit, Point, Rect, Scene, Shape, Style, TextStyle};

/// The distance of each direction of a link from the line between the nodes.
const DIRECTION_OFFSET: f32 = 3.0;

/// The distance from a node's outline to the inner ring that shows its Raft role.
const ROLE_RING_INSET: f32 = 3.5;
/// The radius of the badge that counts suspicions.
const BADGE_RADIUS: f32 = 8.0;

/// Draws the cluster into `area`.
pub fn draw(picture: &Picture<'_>, area: Rect, scene: &mut Scene) {
    let (top_margin, vertical_margins) = (18.0, 48.0);
    let field = Rect { y: area.y + top_margin, h: area.h - vertical_margins, ..area };
    let nodes = picture.params.nodes() as usize;
    let view = ClusterView { picture, ring: ring(field.inset(44.0, 14.0), nodes) };
    view.draw_links(scene);
    view.draw_nodes(area, scene);
    // A narrow picture has no room beside the ring, so only the badges show the suspicions.
    if !area.is_narrow() {
        view.draw_labels(area, scene);
    }
    view.draw_messages(scene);
}

struct ClusterView<'a> {
    picture: &'a Picture<'a>,
    ring: Ring,
}

impl ClusterView<'_> {
    fn position(&self, node: NodeId) -> Point {
        self.ring.slots[node.index()].at
    }

    fn pairs(&self) -> impl Iterator<Item = (NodeId, NodeId)> + use<> {
        let nodes = self.ring.slots.len() as u8;
        (0..nodes).flat_map(move |a| (0..nodes).map(move |b| (NodeId(a), NodeId(b))))
    }

    /// Returns the end points of one direction of a link, offset from the opposite direction.
    fn ends(&self, (from, to): (NodeId, NodeId)) -> (Point, Point) {
        let (tail_gap, head_gap) = (2.0, 4.0);
        let gaps = (self.ring.radius + tail_gap, self.ring.radius + head_gap);
        lane((self.position(from), self.position(to)), gaps, -DIRECTION_OFFSET)
    }

    fn draw_links(&self, scene: &mut Scene) {
        let now = self.picture.now();
        for direction in self.pairs().filter(|(a, b)| a != b) {
            link(scene, self.ends(direction), self.picture.truth.link_state(direction, now));
        }
        self.add_link_hits(scene);
    }

    fn add_link_hits(&self, scene: &mut Scene) {
        for (a, b) in self.pairs().filter(|(a, b)| a < b) {
            let (from, to) = (self.position(a), self.position(b));
            let rect = Rect::around(from.lerp(to, 0.42), 10.0, 10.0);
            let state = |direction| self.picture.truth.link_state(direction, self.picture.now());
            let (forward, back) = (state((a, b)), state((b, a)));
            let label = tr!(
                "Link {from} to {to}: {forward}, back: {back}",
                from = text::id(a),
                to = text::id(b),
                forward = forward.label(),
                back = back.label()
            );
            // Use the legend symbol of the worse direction, because the reader is looking for
            // faults. `LinkState` lists its variants from `Good` to `Dead`.
            let worse = if forward as u8 > back as u8 { forward } else { back };
            let symbol_id = worse.symbol_id();
            let hit =
                Hit::pointer_only(RunTarget::Link(ServerPair(a, b)), label, rect).symbol(symbol_id);
            let reach = self.ring.radius + 2.0;
            scene.add_hit(hit.along(from.toward(to, reach), to.toward(from, reach)));
        }
    }

    fn draw_messages(&self, scene: &mut Scene) {
        let now = self.picture.now();
        for flight in self.picture.run.playhead().in_flight_messages() {
            messages::draw_flight(flight, self.ends((flight.from, flight.to)), now, scene);
        }
    }

    /// Writes beside each node its role in Raft and the nodes that it suspects, where they fit.
    fn draw_labels(&self, area: Rect, scene: &mut Scene) {
        let (params, world) = (self.picture.params, self.picture.run.playhead());
        for (index, suspects) in self.picture.suspects(params.method()).into_iter().enumerate() {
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

    fn draw_nodes(&self, area: Rect, scene: &mut Scene) {
        let suspects = self.picture.suspects(self.picture.params.method());
        let down = self.picture.truth.down(self.picture.now());
        for (index, position) in self.ring.slots.iter().enumerate() {
            let (node, radius) = (NodeId(index as u8), self.ring.radius);
            let world = self.picture.run.playhead();
            let name = text::id(node);
            let actor = Node { was_down: false, ..self.picture.node(node, &name) };
            let server = world.state(node).and_then(|state| state.server());
            let role = server.map(protocols::store::raft::State::role);
            let marker = ProcessMarker { status: actor.status, role };
            marker.draw(scene, position.at, radius);
            let side = if position.at.y < area.center().y { Side::Above } else { Side::Below };
            let body = Rect::around(position.at, radius, radius);
            if !actor.draw_name(scene, body, &[side, Side::Left, Side::Right], &|_| true) {
                scene.report_dropped(&[&name]);
            }
            let live_monitors = suspects
                .iter()
                .enumerate()
                .filter(|(monitor, _)| !down.contains(NodeId(*monitor as u8)));
            let suspicion_count =
                live_monitors.filter(|(_, suspected)| suspected.contains(node)).count();
            if suspicion_count > 0 {
                let at = position.at.offset(-radius * 0.85, -radius * 0.55);
                badge(scene, at, suspicion_count);
                let hit = Hit::pointer_only(
                    RunTarget::Process(&node.to_string()),
                    tr!(
                        "{count} node suspects {node}"
                            | "{count} nodes suspect {node}" % suspicion_count,
                        node = text::id(node)
                    ),
                    Rect::around(at, BADGE_RADIUS, BADGE_RADIUS),
                );
                scene.add_hit(hit.symbol("suspected"));
            }
            let count = suspicion_count;
            let status = match actor.status {
                Status::Crashed => tr!("{name}, crashed, suspected by {count}"),
                Status::Paused => tr!("{name}, paused, suspected by {count}"),
                _ => tr!("{name}, up, suspected by {count}"),
            };
            let label = match server.map(text::role) {
                Some(role) => format!("{status} ({role})"),
                None => status,
            };
            let hit_radius = radius.max(14.0);
            let rect = Rect::around(position.at, hit_radius, hit_radius);
            scene.add_hit(
                Hit::new(RunTarget::Process(&node.to_string()), label, rect)
                    .symbol(marker.symbol_id()),
            );
        }
    }
}

/// The appearance of a process.
#[derive(Clone, Copy)]
pub struct ProcessMarker {
    /// The process's condition.
    pub status: Status,
    /// The process's Raft role, if Raft is enabled.
    pub role: Option<Role>,
}

impl ProcessMarker {
    /// The marker of a process that is up.
    pub const UP: Self = Self { status: Status::Running, role: None };

    /// Returns the id of the marker's legend symbol.
    fn symbol_id(self) -> &'static str {
        match self.role {
            _ if self.status != Status::Running => status_symbol(self.status),
            Some(Role::Leader) => "leader",
            Some(Role::Candidate | Role::PreCandidate) => "candidate",
            _ => "process",
        }
    }

    /// Draws the marker without the name of the process.
    pub fn draw(self, scene: &mut Scene, at: Point, radius: f32) {
        node_body(scene, Rect::around(at, radius, radius), &Value::default(), self.status);
        match self.role {
            Some(Role::Leader) => {
                scene.circle(at, radius - ROLE_RING_INSET, Style::stroke(Color::Blue, 1.5));
            }
            Some(Role::Candidate | Role::PreCandidate) => {
                scene.circle(
                    at,
                    radius - ROLE_RING_INSET,
                    Style::stroke(Color::Muted, 1.25).dashed(),
                );
            }
            _ => {}
        }
    }
}

/// Draws a badge with the number of nodes that suspect a process.
pub fn badge(scene: &mut Scene, at: Point, count: usize) {
    scene.circle(at, BADGE_RADIUS, Style::fill(Color::Ink));
    let text_style = TextStyle::new(11.0).bold().middle().color(Color::Surface);
    scene.text_middle(at, count.to_string(), text_style);
}

/// Draws one direction of a link.
pub fn link(scene: &mut Scene, (from, to): (Point, Point), state: LinkState) {
    let (color, style) = match state {
        LinkState::Good => (Color::Line, diagram_kit::lanes::HAIRLINE),
        LinkState::Poor => (Color::Yellow, Style::stroke(Color::Muted, 1.25).dashed()),
        LinkState::FlappingUp => (Color::Orange, Style::stroke(Color::Orange, 1.25).dashed()),
        LinkState::Dead => (Color::Red, Style::stroke(Color::Red, 1.5).dotted()),
    };
    if state == LinkState::Poor {
        scene.line(from, to, Style::stroke(Color::Yellow, 4.0));
    }
    if state == LinkState::Dead {
        // A dead link has a gap with a cross in the middle.
        let middle = from.lerp(to, 0.5);
        let half_gap = 5.0;
        scene.line(from, middle.toward(from, half_gap), style);
        scene.line(middle.toward(to, half_gap), to, style);
        scene.mark(middle, Shape::Cross, 4.0, Style::stroke(Color::Red, 1.5));
    } else {
        scene.line(from, to, style);
        scene.arrow_head(from, to, 3.5, Style::stroke(color, 1.25));
    }
}
