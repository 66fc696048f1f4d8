//! The legend symbols of this diagram.

use super::draw;
use super::ground_truth::LinkState;
use diagram_kit::cast::{Fill, Line, Status, Value, faint_dot, node_body, token, zigzag};
use diagram_kit::network::{failed_link, one_way_link};
use diagram_kit::parts::symbols::{self, MIDDLE, horizontal_line, symbol};
use figure::{LEGEND_SAMPLE_SIZE, LegendSymbol};
use i18n::tr;
use scene::{Color, HAIRLINE, Point, Rect, Scene};

/// The line of a link's sample.
const LINK: Line = (Point { x: 2.0, ..MIDDLE }, Point { x: LEGEND_SAMPLE_SIZE.0 - 2.0, ..MIDDLE });

/// The symbols, in legend order.
pub const LEGEND: &[LegendSymbol] = &[
    symbol("process", tr!(const "node"), symbols::process),
    symbol("leader", tr!(const "Raft's leader"), symbols::leader),
    symbol("candidate", tr!(const "Raft candidate"), symbols::candidate),
    symbol("crashed", tr!(const "crashed"), symbols::crashed),
    symbol("paused", tr!(const "paused"), |scene| {
        // The mark of a pause extends above its node.
        let body = Rect::around(MIDDLE.offset(-3.0, 2.0), 6.0, 6.0);
        node_body(scene, body, &Value::default(), Status::Paused);
    }),
    symbol("suspected", tr!(const "number of nodes that suspect this node"), |scene| {
        draw::badge(scene, MIDDLE, 2);
    }),
    symbol("good", tr!(const "working link"), |scene| horizontal_line(scene, HAIRLINE)),
    symbol("poor", tr!(const "link that loses or delays messages"), |scene| {
        draw::unreliable_link(scene, LINK, LinkState::Poor);
    }),
    symbol("resting", tr!(const "flapping link that works now"), |scene| {
        draw::unreliable_link(scene, LINK, LinkState::FlappingUp);
    }),
    symbol("dead", tr!(const "link that is down"), |scene| failed_link(scene, LINK)),
    symbol("one-way", tr!(const "link that works in one direction"), |scene| {
        one_way_link(scene, LINK);
    }),
    symbol("cut", tr!(const "partition"), |scene| {
        zigzag(scene, (MIDDLE.offset(0.0, -8.0), MIDDLE.offset(0.0, 8.0)), 1.0, &[]);
    }),
    symbol("heartbeat", tr!(const "heartbeat"), |scene| _ = faint_dot(scene, MIDDLE)),
    symbol("probe", tr!(const "SWIM's probe or answer"), |scene| message(scene, draw::PROBE)),
    symbol("raft", tr!(const "Raft's message"), |scene| message(scene, draw::RAFT)),
    symbol("state", tr!(const "state of the link over time"), state),
    symbol("wrongly", tr!(const "suspected, but up"), |scene| bar(scene, Color::Red)),
    symbol("rightly", tr!(const "suspected, and crashed"), |scene| bar(scene, Color::Gray)),
];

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
