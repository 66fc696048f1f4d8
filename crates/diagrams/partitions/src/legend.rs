//! The legend symbols of this diagram.

use super::draw::{self, ProcessMarker};
use super::ground_truth::LinkState;
use diagram_kit::cast::{Fill, Status, Value, faint_dot, token};
use diagram_kit::parts::symbols::{MIDDLE, symbol};
use figure::{LEGEND_SAMPLE_SIZE, LegendSymbol};
use i18n::tr;
use protocols::store::raft::Role;
use scene::{Color, Point, Rect, Scene};

/// The symbols, in legend order.
pub const LEGEND: &[LegendSymbol] = &[
    symbol("process", tr!(const "node"), |scene| disc(scene, ProcessMarker::UP)),
    symbol("leader", tr!(const "Raft's leader"), |scene| {
        disc(scene, ProcessMarker { role: Some(Role::Leader), ..ProcessMarker::UP });
    }),
    symbol("candidate", tr!(const "Raft candidate"), |scene| {
        disc(scene, ProcessMarker { role: Some(Role::Candidate), ..ProcessMarker::UP });
    }),
    symbol("crashed", tr!(const "crashed"), |scene| {
        disc(scene, ProcessMarker { status: Status::Crashed, ..ProcessMarker::UP });
    }),
    symbol("paused", tr!(const "paused"), |scene| {
        // The mark of a pause extends above its node.
        let marker = ProcessMarker { status: Status::Paused, ..ProcessMarker::UP };
        marker.draw(scene, MIDDLE.offset(-3.0, 2.0), 6.0);
    }),
    symbol("suspected", tr!(const "number of nodes that suspect this node"), |scene| {
        draw::badge(scene, MIDDLE, 2);
    }),
    symbol("good", tr!(const "working link"), |scene| link(scene, LinkState::Good)),
    symbol("poor", tr!(const "link that loses or delays messages"), |scene| {
        link(scene, LinkState::Poor);
    }),
    symbol("resting", tr!(const "flapping link that works now"), |scene| {
        link(scene, LinkState::FlappingUp);
    }),
    symbol("dead", tr!(const "link that is down in this direction"), |scene| {
        link(scene, LinkState::Dead);
    }),
    symbol("heartbeat", tr!(const "heartbeat"), |scene| _ = faint_dot(scene, MIDDLE)),
    symbol("probe", tr!(const "SWIM's probe or answer"), |scene| message(scene, draw::PROBE)),
    symbol("raft", tr!(const "Raft's message"), |scene| message(scene, draw::RAFT)),
    symbol("state", tr!(const "state of the link over time"), state),
    symbol("wrongly", tr!(const "suspected, but up"), |scene| bar(scene, Color::Red)),
    symbol("rightly", tr!(const "suspected, and crashed"), |scene| bar(scene, Color::Gray)),
];

fn disc(scene: &mut Scene, disc: ProcessMarker) {
    disc.draw(scene, MIDDLE, 8.0);
}

fn link(scene: &mut Scene, link_state: LinkState) {
    draw::link(
        scene,
        (Point::new(2.0, MIDDLE.y), Point::new(LEGEND_SAMPLE_SIZE.0 - 2.0, MIDDLE.y)),
        link_state,
    );
}

fn message(scene: &mut Scene, fill: Fill) {
    token(scene, Rect::around(MIDDLE, 5.5, 5.5), &Value::new("", fill));
}

fn state(scene: &mut Scene) {
    let rect = Rect::around(MIDDLE, 6.0, 6.0);
    scene.rect(Rect { x: rect.x - 6.0, ..rect }, 0.0, draw::link_state_style(LinkState::Good));
    scene.rect(Rect { x: rect.x + 6.0, ..rect }, 0.0, draw::link_state_style(LinkState::Dead));
}

fn bar(scene: &mut Scene, color: Color) {
    draw::suspicion(scene, Rect::around(MIDDLE, 11.0, 6.0), color);
}
