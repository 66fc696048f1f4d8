//! The legend symbols of this diagram.

use super::draw::{self, ProcessMarker};
use super::ground_truth::LinkState;
use crate::kit::parts::symbols::{MIDDLE, symbol};
use figure::{LEGEND_SAMPLE_SIZE, LegendSymbol};
use protocols::store::raft::Role;
use scene::{Point, Rect, Scene, Token};

/// The symbols, in legend order.
pub const LEGEND: &[LegendSymbol] = &[
    symbol("process", "node", |scene| disc(scene, ProcessMarker::UP)),
    symbol("leader", "Raft's leader", |scene| {
        disc(scene, ProcessMarker { role: Some(Role::Leader), ..ProcessMarker::UP });
    }),
    symbol("candidate", "Raft candidate", |scene| {
        disc(scene, ProcessMarker { role: Some(Role::Candidate), ..ProcessMarker::UP });
    }),
    symbol("crashed", "crashed", |scene| {
        disc(scene, ProcessMarker { crashed: true, ..ProcessMarker::UP });
    }),
    symbol("paused", "paused", |scene| {
        disc(scene, ProcessMarker { paused: true, ..ProcessMarker::UP });
    }),
    symbol("suspected", "number of nodes that suspect this node", |scene| {
        draw::badge(scene, MIDDLE, 2);
    }),
    symbol("good", "working link", |scene| link(scene, LinkState::Good)),
    symbol("poor", "link that loses or delays messages", |scene| link(scene, LinkState::Poor)),
    symbol("resting", "flapping link that works now", |scene| link(scene, LinkState::FlappingUp)),
    symbol("dead", "link that is down in this direction", |scene| link(scene, LinkState::Dead)),
    symbol("heartbeat", "heartbeat", |scene| message(scene, draw::HEARTBEAT)),
    symbol("probe", "SWIM's probe or answer", |scene| message(scene, draw::PROBE)),
    symbol("raft", "Raft's message", |scene| message(scene, draw::RAFT)),
    symbol("state", "state of the link over time", state),
    symbol("wrongly", "suspected, but up", |scene| bar(scene, Token::Red)),
    symbol("rightly", "suspected, and crashed", |scene| bar(scene, Token::Gray)),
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

fn message(scene: &mut Scene, (_, shape, size, style): draw::MessageStyle) {
    scene.mark(MIDDLE, shape, size + 1.0, style);
}

fn state(scene: &mut Scene) {
    let rect = Rect::around(MIDDLE, 6.0, 6.0);
    scene.rect(Rect { x: rect.x - 6.0, ..rect }, 0.0, draw::link_state_style(LinkState::Good));
    scene.rect(Rect { x: rect.x + 6.0, ..rect }, 0.0, draw::link_state_style(LinkState::Dead));
}

fn bar(scene: &mut Scene, token: Token) {
    draw::suspicion(scene, Rect::around(MIDDLE, 11.0, 6.0), token);
}
