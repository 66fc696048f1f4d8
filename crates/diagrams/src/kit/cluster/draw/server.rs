//! The small symbol of a replica, as on the world map, and the accessible name of any replica.

use super::{ViewInput, state_symbol, target};
use crate::kit::cluster::snapshot::{ProcessStatus, ProcessView};
use crate::kit::cluster::store::{Role, SHOWN_KEY};
use crate::kit::cluster::text;
use crate::kit::cluster::text_alternative::label_suffix;
use crate::kit::parts::label::first_fit;
use machine::NodeId;
use scene::{Hit, Point, Rect, Scene, Shape, Style, TextStyle, Token};

/// The distances from a replica's rim to the rings that mark its role and its selection.
const ROLE_GAP: f32 = 4.0;
const SELECTION_GAP: f32 = 8.0;

/// The smallest radius at which a replica shows its name.
const NAME_RADIUS_MIN: f32 = 9.0;

/// Half the size of the smallest hit area.
const HIT_REACH_MIN: f32 = 9.0;

/// Draws a replica with its name and role at the given position.
pub fn draw_server(
    input: &ViewInput<'_>,
    scene: &mut Scene,
    (at, radius): (Point, f32),
    id: NodeId,
) {
    let node = &input.snapshot.nodes[id.index()];
    let stroke_width = if radius > 12.0 { 1.75 } else { 1.25 };
    let body = if node.status == ProcessStatus::Crashed {
        Style::stroke(Token::Gray, 1.5).dashed().filled(Token::Surface)
    } else {
        Style::stroke(Token::Ink, stroke_width).filled(Token::Surface)
    };
    scene.circle(at, radius, body);
    match node.server.role {
        Role::Leader => scene.circle(at, radius + ROLE_GAP, Style::stroke(Token::Ink, 1.75)),
        Role::Candidate => {
            scene.circle(at, radius + ROLE_GAP, Style::stroke(Token::Ink, 1.5).dashed());
        }
        Role::Peer | Role::Follower => {}
    }
    if input.selected.contains(id) {
        scene.circle(at, radius + SELECTION_GAP, Style::stroke(Token::Cyan, 2.0).dashed());
    }
    let name = input.names.name(id);
    match node.status {
        ProcessStatus::Crashed => {
            scene.mark(at, Shape::Cross, radius * 0.62, Style::stroke(Token::Gray, 2.0));
        }
        ProcessStatus::Paused => scene.mark(
            at.offset(0.0, -radius * 0.5),
            Shape::Bars,
            radius * 0.26,
            Style::stroke(Token::Ink, 2.0),
        ),
        ProcessStatus::Running => {}
    }
    if radius >= NAME_RADIUS_MIN {
        let font_size = (radius * 0.7).clamp(13.0, 16.0);
        let dy = if node.status == ProcessStatus::Paused { radius * 0.25 } else { 0.0 };
        let text_style = TextStyle::new(font_size).bold().middle();
        let text_style = if node.status == ProcessStatus::Crashed {
            text_style.token(Token::Gray)
        } else {
            text_style
        };
        first_fit(scene, scene.bounds(), at.offset(0.0, dy), &[&name], text_style);
    }
    let bounds = Rect::around(at, radius.max(HIT_REACH_MIN), radius.max(HIT_REACH_MIN));
    let hit = Hit::new(target(input.names, id), label(input, id), bounds);
    scene.add_hit(hit.symbol(state_symbol(node)));
}

/// Returns the accessible name of a replica.
pub fn label(input: &ViewInput<'_>, id: NodeId) -> String {
    let (name, node) = (input.names.name(id), &input.snapshot.nodes[id.index()]);
    let suffix = label_suffix(input.snapshot, input.analysis, input.record, id);
    match node.server.special_role {
        "" => format!("Replica {name}, {}{suffix}", describe_state(node).trim_end()),
        special_role => format!("{name}, the {special_role}{suffix}"),
    }
}

/// Describes a replica's status, role and value.
fn describe_state(node: &ProcessView) -> String {
    match (node.status, node.server.role) {
        (ProcessStatus::Crashed, _) => "crashed".to_owned(),
        (ProcessStatus::Paused, _) => "paused".to_owned(),
        (ProcessStatus::Running, role) => {
            let role = match role {
                Role::Peer => "running",
                Role::Follower => "follower",
                Role::Candidate => "candidate",
                Role::Leader => "leader",
            };
            format!(
                "{role}, {} {}",
                text::register(SHOWN_KEY, node.server.value),
                node.server.version
            )
        }
    }
}
