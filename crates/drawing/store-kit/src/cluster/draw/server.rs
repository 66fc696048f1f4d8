//! The symbol and the accessible name of a store's replica, which all pictures share.

use super::{ViewInput, state_symbol, target};
use crate::cluster::snapshot::{ProcessStatus, ProcessView};
use crate::cluster::store::{NEVER_WRITTEN, Role, SHOWN_KEY};
use crate::cluster::text;
use crate::cluster::text_alternative::{role_name, situation};
use diagram_kit::parts::replica::{Look, Replica};
use diagram_kit::parts::text::{attributes, name, replica};
use diagram_kit::target::ClusterTarget;
use i18n::tr;
use machine::NodeId;
use scene::{Hit, Point, Rect, Scene, Shape, Style, TextStyle, Token, metrics};

/// The distances from a replica's rim to the rings that mark its role and its selection.
const ROLE_GAP: f32 = 4.0;
const SELECTION_GAP: f32 = 8.0;

/// The distance from the centre of a replica to the lower edge of its value.
const VALUE_DEPTH: f32 = 14.0;

/// Half the size of the smallest hit area.
const HIT_REACH_MIN: f32 = 9.0;

/// Draws a small replica, as on the world map, with marks for its role and status.
pub fn draw_server(input: &ViewInput<'_>, scene: &mut Scene, circle: (Point, f32), id: NodeId) {
    draw_body(input, scene, circle, id);
    draw_state_mark(scene, circle, &input.snapshot.nodes[id.index()]);
}

/// Draws a replica with its name, and with its value if there is room.
pub fn draw_body(input: &ViewInput<'_>, scene: &mut Scene, (at, radius): (Point, f32), id: NodeId) {
    let node = &input.snapshot.nodes[id.index()];
    let value = node.server.value;
    let [long, short] = if value == NEVER_WRITTEN {
        [tr!("empty"), "–"].map(|initial| text::value_or(value, initial))
    } else {
        [text::assignment(SHOWN_KEY, value), text::value(value)]
    };
    // The lower edge of the value's line is well below the middle, where the circle is narrower.
    let half_width = metrics::text_width(&long, TextStyle::new(13.0).font) / 2.0;
    let is_too_wide = half_width * half_width + VALUE_DEPTH * VALUE_DEPTH > radius * radius;
    let details = [&*long, &*short];
    let details = if node.server.has_value { &details[usize::from(is_too_wide)..] } else { &[] };
    let look = look(input, node);
    let rect = Replica { name: &input.names.name(id), details, look }.draw(scene, at, radius);
    if input.selected.contains(id) {
        scene.circle(at, radius + SELECTION_GAP, Style::stroke(Token::Cyan, 2.0).dashed());
    }
    // This region lies under the replica's own. It serves the legend and the highlights.
    if look == Look::Solid(Token::Blue) {
        scene.add_hit(Hit::pointer_only(ClusterTarget::Value, long, rect).symbol("newest"));
    } else if node.server.has_value && input.analysis.is_stale(value, input.snapshot.at) {
        scene.add_hit(Hit::pointer_only(ClusterTarget::Behind, long, rect).symbol("behind"));
    }
    let bounds = rect.union(Rect::around(at, HIT_REACH_MIN, HIT_REACH_MIN));
    let hit = Hit::new(target(input.names, id), label(input, id), bounds);
    scene.add_hit(hit.symbol(state_symbol(node)));
}

/// Returns the look of a replica, which is solid if it stores the newest value.
pub fn look(input: &ViewInput<'_>, node: &ProcessView) -> Look {
    let has_newest_value = node.server.has_value && Some(node.server.value) == input.newest;
    Look::of(node.status == ProcessStatus::Crashed, has_newest_value)
}

/// Marks a replica that has no room for a word about its status or role.
pub fn draw_state_mark(scene: &mut Scene, (at, radius): (Point, f32), node: &ProcessView) {
    let ring = Style::stroke(Token::Ink, 1.5);
    match (node.status, node.server.role) {
        (ProcessStatus::Crashed, _) => {
            scene.mark(at, Shape::Cross, radius * 0.62, Style::stroke(Token::Gray, 2.0));
        }
        (ProcessStatus::Paused, _) => {
            let corner = at.offset(radius, -radius);
            scene.mark(corner, Shape::Bars, 3.0, Style::stroke(Token::Ink, 2.0));
        }
        (_, Role::Leader) => scene.circle(at, radius + ROLE_GAP, ring),
        (_, Role::Candidate) => scene.circle(at, radius + ROLE_GAP, ring.dashed()),
        (_, Role::Peer | Role::Follower) => {}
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
        (ProcessStatus::Running, _) => role_name(true, node),
        _ => return role_name(true, node).to_owned(),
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
