//! The symbol and the accessible name of a store's replica, which all pictures share.

use super::{ViewInput, state_symbol, target};
use crate::cluster::snapshot::{ProcessStatus, ProcessView};
use crate::cluster::store::{NEVER_WRITTEN, Role, SHOWN_KEY};
use crate::cluster::text;
use crate::cluster::text_alternative::{describe_role, situation};
use diagram_kit::cast::{Fill, Node, Side, Status, Value};
use diagram_kit::network::{Actor, Body, NodeBody};
use diagram_kit::parts::text::{attributes, name, replica};
use diagram_kit::target::ClusterTarget;
use i18n::tr;
use machine::NodeId;
use scene::{Color, Hit, Point, Rect, Scene, Style, TextStyle, metrics};

/// The distances from a replica's rim to the rings that mark its role and its selection.
const ROLE_GAP: f32 = 4.0;
const SELECTION_GAP: f32 = 8.0;

/// Returns a replica without a caption for the painter of networks, and adds the region of its value.
pub fn actor(input: &ViewInput<'_>, scene: &mut Scene, circle: (Point, f32), id: NodeId) -> Actor {
    let ((at, radius), state) = (circle, &input.snapshot.nodes[id.index()]);
    add_value_hit(input, scene, Rect::around(at, radius, radius), id);
    let Node { target, mut value, status, was_down, .. } = node(input, id, "");
    if !fits_inside(&value.text, radius) {
        value.text.clear();
    }
    let (captions, side, is_leader) = (Vec::new(), Side::Below, state.server.role == Role::Leader);
    let body = NodeBody { at, radius, captions, side, value, status, was_down, is_leader };
    let (name, label, symbol) = (name(input.names, id), label(input, id), state_symbol(state));
    Actor { id, target, name, label, symbol, body: Body::Node(body) }
}

/// Returns a replica as the cast draws it. It is solid if it stores the newest value. In a script,
/// it is pale while its log ends in a write that it does not know to be committed.
pub fn node<'a>(input: &ViewInput<'_>, id: NodeId, name: &'a str) -> Node<'a> {
    let ProcessView { server, status, log, siblings, .. } = &input.snapshot.nodes[id.index()];
    let uncommitted = log.as_ref().and_then(|log| log.uncommitted(SHOWN_KEY));
    let uncommitted = uncommitted.filter(|value| input.is_scripted && *value != server.value);
    let fill = if Some(server.value) == input.newest { Fill::Solid } else { Fill::Hollow };
    let value = match (uncommitted, &siblings[..]) {
        _ if !server.has_value => Value::default(),
        (Some(value), _) => Value::new(text::value(value), Fill::Pale),
        (None, &[a, b]) if input.is_scripted => {
            Value::new([a, b].map(text::value).join(" | "), fill)
        }
        _ => Value::new(text::value_or(server.value, "–"), fill),
    };
    let status = match status {
        ProcessStatus::Running => Status::Running,
        ProcessStatus::Paused => Status::Paused,
        ProcessStatus::Crashed => Status::Crashed,
    };
    Node { target: target(input.names, id), name, value, status, was_down: false }
}

/// Returns true if a replica of this radius has room for a text.
pub fn fits_inside(text: &str, radius: f32) -> bool {
    metrics::text_width(text, TextStyle::new(13.0).font) <= 2.0 * radius - 4.0
}

/// Draws the ring around a replica that the reader has selected.
pub fn draw_selection(input: &ViewInput<'_>, scene: &mut Scene, circle: (Point, f32), id: NodeId) {
    if input.selected.contains(id) {
        scene.circle(circle.0, circle.1 + SELECTION_GAP, Style::stroke(Color::Cyan, 2.0).dashed());
    }
}

/// Adds the region of a replica's newest or stale value. It must lie under the replica's own, and
/// serves the legend and the highlights.
pub fn add_value_hit(input: &ViewInput<'_>, scene: &mut Scene, rect: Rect, id: NodeId) {
    let server = &input.snapshot.nodes[id.index()].server;
    let long = if server.value == NEVER_WRITTEN {
        text::value_or(server.value, tr!("empty"))
    } else {
        text::assignment(SHOWN_KEY, server.value)
    };
    if node(input, id, "").value.fill == Fill::Solid {
        scene.add_hit(Hit::pointer_only(ClusterTarget::Value, long, rect).symbol("newest"));
    } else if server.has_value && input.analysis.is_stale(server.value, input.snapshot.at) {
        scene.add_hit(Hit::pointer_only(ClusterTarget::Behind, long, rect).symbol("behind"));
    }
}

/// Marks a candidate that has no room for a word about its role.
pub fn draw_candidate_mark(scene: &mut Scene, (at, radius): (Point, f32), node: &ProcessView) {
    if node.status == ProcessStatus::Running && node.server.role.is_campaigning() {
        scene.circle(at, radius + ROLE_GAP, Style::stroke(Color::Ink, 1.5).dashed());
    }
}

/// Returns the accessible name of a replica.
pub fn label(input: &ViewInput<'_>, id: NodeId) -> String {
    let node = &input.snapshot.nodes[id.index()];
    let situation = situation(input.snapshot, input.analysis, input.record, id);
    match node.server.special_role {
        "" => attributes(&[&replica(id), &describe_state(node), &situation]),
        special_role => attributes(&[&name(input.names, id), special_role, &situation]),
    }
}

/// Describes a replica's status, role and value.
fn describe_state(node: &ProcessView) -> String {
    let server = &node.server;
    let role = match (node.status, server.role) {
        (ProcessStatus::Running, Role::Peer) => tr!("running"),
        (ProcessStatus::Running, _) => &describe_role(true, node),
        (ProcessStatus::Crashed | ProcessStatus::Paused, _) => return describe_role(true, node),
    };
    let value = text::register(SHOWN_KEY, server.value);
    if server.version_needs_label {
        // A screen reader would spell out the angle brackets.
        let version = server.version.trim_matches(['\u{27e8}', '\u{27e9}']);
        return attributes(&[role, &value, &tr!("version {version}")]);
    }
    let value =
        if server.version.is_empty() { value } else { format!("{value} {}", server.version) };
    attributes(&[role, &value])
}
