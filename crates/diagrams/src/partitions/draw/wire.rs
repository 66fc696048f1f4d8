//! The live part of the main picture: the selected pair of nodes, and the messages between them.

use super::{Picture, ProcessMarker};
use crate::kit::parts::label::first_fit;
use crate::kit::parts::pill::pill;
use crate::partitions::cluster::Msg;
use crate::partitions::ground_truth::LinkState;
use figure::{RunTarget, ServerPair};
use machine::NodeId;
use protocols::detector::estimate::Method;
use protocols::detector::{monitor, swim};
use scene::{Hit, Point, Rect, Scene, Shape, Style, TextStyle, Token};

/// The distance of each direction of the link from the line between the nodes.
const DIRECTION_OFFSET: f32 = 12.0;
/// The distance from the centre of a message's label to the end of its path.
const LABEL_REACH: f32 = 44.0;

/// The width from which each node has its status beside it, and the space for that status.
const WIDE_WIDTH: f32 = 560.0;
const STATUS_WIDTH: f32 = 144.0;

/// Draws the monitoring node on the left of `area`, and the monitored node on the right.
pub fn draw(picture: &Picture<'_>, area: Rect, scene: &mut Scene) {
    let (by, of) = picture.params.pair();
    let (radius, y) = ((area.h / 2.0 - 2.0).clamp(1.0, 25.0), area.center().y);
    let margin = radius + if area.w >= WIDE_WIDTH { STATUS_WIDTH } else { 0.0 };
    let (left, right) = (Point::new(area.x + margin, y), Point::new(area.right() - margin, y));
    let reach = radius + 2.0;
    let outward = (left.offset(reach, -DIRECTION_OFFSET), right.offset(-reach, -DIRECTION_OFFSET));
    let inward = (right.offset(-reach, DIRECTION_OFFSET), left.offset(reach, DIRECTION_OFFSET));
    let link = RunTarget::Link(ServerPair(by.min(of), by.max(of)));
    let rect =
        Rect::around(area.center(), (right.x - left.x).abs() / 2.0 - reach, 2.0 * DIRECTION_OFFSET);
    scene.add_hit(Hit::pointer_only(link, format!("Link between {by} and {of}"), rect));
    for (nodes, ends) in [((by, of), outward), ((of, by), inward)] {
        draw_direction(picture.truth.link_state(nodes, picture.now()), ends, scene);
        draw_messages(picture, nodes, ends, scene);
    }
    let status_gap = 10.0;
    for (nodes, at, side) in [((by, of), left, -1.0), ((of, by), right, 1.0)] {
        let status = draw_node(picture, nodes, (at, radius), scene);
        let style = TextStyle::new(15.0).bold();
        let style = if side < 0.0 { style.end() } else { style };
        first_fit(scene, area, at.offset(side * (radius + status_gap), 0.0), &[&status], style);
    }
    // The result also counts the suspicions of the other nodes.
    if picture.params.nodes > 2 {
        let note = format!("2 of {} nodes shown", picture.params.nodes);
        let at = right.offset(radius + status_gap, 18.0);
        first_fit(scene, area.inset(0.0, -4.0), at, &[&note], TextStyle::new(13.0).muted());
    }
}

/// Draws a node, and returns its status: crashed, paused, or its opinion of the other node.
fn draw_node(
    picture: &Picture<'_>,
    (node, other): (NodeId, NodeId),
    (at, radius): (Point, f32),
    scene: &mut Scene,
) -> String {
    let (params, now, name) = (picture.params, picture.now(), node.to_string());
    let crashed = picture.truth.down(now).contains(node);
    let paused = picture.run.playhead().paused(node);
    ProcessMarker { crashed, paused, role: None }.draw(scene, at, radius);
    scene.text_middle(at, &*name, TextStyle::new(17.0).bold().middle());
    let rect = Rect::around(at, radius, radius);
    scene.add_hit(Hit::pointer_only(RunTarget::Process(&name), format!("Node {node}"), rect));
    let suspects =
        picture.truth.record.suspects(node, params.method(), (params.nodes as usize, now));
    match (crashed, paused) {
        (true, _) => format!("{node} has crashed"),
        (_, true) => format!("{node} is paused"),
        _ if suspects.contains(other) => format!("{node} suspects {other}"),
        _ => format!("{node} trusts {other}"),
    }
}

/// Draws one direction of the link. A broken one ends halfway, where its messages are lost.
fn draw_direction(state: LinkState, (from, to): (Point, Point), scene: &mut Scene) {
    let style = Style::stroke(Token::Gray, 1.5);
    if state != LinkState::Dead {
        super::link(scene, (from, to), state);
        return scene.arrow_head(from, to, 5.0, style);
    }
    let middle = from.lerp(to, 0.5);
    let (gap_before_cross, gap_after_cross) = (9.0, 14.0);
    scene.line(from, middle.toward(from, gap_before_cross), style);
    scene.mark(middle, Shape::Cross, 7.0, Style::stroke(Token::Red, 3.0));
    let style = TextStyle::new(14.0).bold().token(Token::Red);
    let style = if to.x < from.x { style.end() } else { style };
    let room = Rect::around(middle, from.distance(middle), DIRECTION_OFFSET);
    first_fit(
        scene,
        room,
        middle.toward(to, gap_after_cross),
        &["messages are lost here", "lost"],
        style,
    );
}

/// Draws the selected detector's messages that travel in one direction.
fn draw_messages(
    picture: &Picture<'_>,
    nodes: (NodeId, NodeId),
    (from, to): (Point, Point),
    scene: &mut Scene,
) {
    let flights = picture.run.playhead().in_flight_messages();
    for flight in flights.filter(|flight| (flight.from, flight.to) == nodes) {
        let Some(label) = label(&flight.msg, picture.params.method()) else { continue };
        let flight_us = flight.due.saturating_sub(flight.sent).as_us().max(1) as f32;
        let progress =
            (picture.now().saturating_sub(flight.sent).as_us() as f32 / flight_us).min(1.0);
        let (end, token) = match flight.loss {
            Some(_) => (from.lerp(to, 0.5).toward(from, 6.0), Token::Red),
            None => (to, Token::Blue),
        };
        let at = from.toward(end, LABEL_REACH).lerp(end.toward(from, LABEL_REACH), progress);
        if let Some(rect) = pill(scene, at, label, token, true) {
            let label = format!("Message from {} to {}", flight.from, flight.to);
            scene.add_hit(Hit::pointer_only(RunTarget::Message(flight.id.0), label, rect));
        }
    }
}

/// Returns the label of a message, or `None` if the detector `method` does not use the message.
fn label(msg: &Msg, method: Method) -> Option<&'static str> {
    match (msg, method == Method::Swim) {
        (Msg::Detector(monitor::Msg::Alive(_)), false) => Some("heartbeat"),
        (Msg::Detector(monitor::Msg::Probe), false) => Some("still up?"),
        (Msg::Detector(monitor::Msg::Swim(msg)), true) => {
            Some(if msg.kind == swim::Kind::Ack { "reply" } else { "probe" })
        }
        _ => None,
    }
}
