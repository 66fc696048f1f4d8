//! Draws the messages on a link. Heartbeats are routine, so only a key message has a word.

use super::Picture;
use crate::cluster::Msg;
use crate::ground_truth::LinkState;
use crate::text;
use diagram_kit::cast::{Fill, Line, Message, Value, cross, faint_dot, progress};
use figure::RunTarget;
use i18n::tr;
use machine::{NodeId, Time};
use protocols::detector::estimate::Method;
use protocols::detector::{monitor, swim};
use scene::{Hit, Scene, Target};
use sim::InFlightMessage;

/// The fill of SWIM's messages.
pub const PROBE: Fill = Fill::Hollow;
/// The fill of Raft's messages.
pub const RAFT: Fill = Fill::Solid;

/// The distance between a lost message's cross and the middle of its link, where a zigzag may be.
const LOSS_GAP: f32 = 15.0;
/// The number of intervals between messages for which the last lost one stays on its link.
const LOSS_INTERVALS: u64 = 10;

/// The length of the shortest link on half of which the word "heartbeat" can travel.
const LONG_LINK_MIN: f32 = 290.0;

/// Returns the word in a heartbeat's token. On a short link, it is the state that the sender reports.
fn heartbeat_word((from, to): Line) -> &'static str {
    if from.distance(to) < LONG_LINK_MIN { tr!("node" => "up") } else { tr!("heartbeat") }
}

/// Returns the part of a link that a lost message travels.
pub fn path_to_loss((from, to): Line) -> Line {
    (from, from.lerp(to, 0.5).toward(from, LOSS_GAP.min(from.distance(to) / 4.0)))
}

/// Draws a message in flight on a link. Returns true if it is a key message.
pub fn draw_flight(
    flight: &InFlightMessage<Msg>,
    link: Line,
    now: Time,
    scene: &mut Scene,
) -> bool {
    let path = if flight.loss.is_some() { path_to_loss(link) } else { link };
    let share = progress(flight.sent, flight.apparent_due(now), now);
    let target = Target::from(RunTarget::Message(flight.id.0));
    let is_key = scene.beat.key_messages.contains(&target);
    let (symbol, word, fill) = match &flight.msg {
        Msg::Detector(monitor::Msg::Swim(it)) if matches!(it.kind, swim::Kind::Ack) => {
            ("probe", tr!("SWIM" => "answer"), Some(PROBE))
        }
        Msg::Detector(monitor::Msg::Swim(_)) => ("probe", tr!("SWIM" => "probe"), Some(PROBE)),
        Msg::Detector(_) => ("heartbeat", heartbeat_word(link), is_key.then_some(Fill::Hollow)),
        Msg::Raft(_) => ("raft", "", Some(RAFT)),
    };
    let rect = match fill.map(|fill| Value::new(if is_key { word } else { "" }, fill)) {
        Some(value) => Message { target: target.clone(), value }.draw(scene, path, share),
        None => faint_dot(scene, path.0.lerp(path.1, share)),
    };
    let (from, to) = text::ids((flight.from, flight.to));
    scene.add_hit(
        Hit::pointer_only(target, tr!("Message from {from} to {to}"), rect).symbol(symbol),
    );
    is_key
}

/// Draws the selected detector's messages in one direction. A lost message stays at its cross until
/// another one arrives, or the link changes.
pub fn draw_direction(
    picture: &Picture<'_>,
    (from, to): (NodeId, NodeId),
    link: Line,
    scene: &mut Scene,
) {
    let (params, now) = (picture.params, picture.now());
    let is_swim = params.method() == Method::Swim;
    let mut has_key_message = false;
    for flight in picture.run.playhead().in_flight_messages() {
        if (flight.from, flight.to) == (from, to)
            && let Msg::Detector(msg) = &flight.msg
            && matches!(msg, monitor::Msg::Swim(_)) == is_swim
        {
            has_key_message |= draw_flight(flight, link, now, scene);
        }
    }
    let (interval, word) =
        if is_swim { (params.swim_period, "") } else { (params.heartbeat, heartbeat_word(link)) };
    let recently = (now.saturating_sub(interval * LOSS_INTERVALS), now);
    let last =
        picture.truth.record.heartbeats.transits((to, from), params.method(), recently).next_back();
    let is_sending = !picture.truth.down(now).contains(from);
    let state =
        |at: Time| picture.truth.link_state((from, to), at.min(params.length - Time::us(1)));
    let Some(lost) = last.filter(|it| it.is_lost && is_sending && state(it.sent) == state(now))
    else {
        return;
    };
    if has_key_message && state(now) == LinkState::Dead {
        cross(scene, path_to_loss(link).1);
    } else if !has_key_message {
        let (target, value) = (RunTarget::Message(lost.id).into(), Value::new(word, Fill::Hollow));
        Message { target, value }.draw_lost(scene, path_to_loss(link));
    }
}
