//! Draws the messages on a link. Heartbeats are routine, so only a key message has a word.

use super::Picture;
use crate::cluster::Msg;
use crate::text;
use diagram_kit::cast::{Fill, Line, Message, Value, faint_dot, progress};
use diagram_kit::network::{Role, Transit};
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
fn path_to_loss((from, to): Line) -> Line {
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

/// Returns the selected detector's messages in one direction: those in flight, and the last one if
/// it was lost.
pub fn transits(
    picture: &Picture<'_>,
    ends @ (from, to): (NodeId, NodeId),
    scene: &Scene,
) -> Vec<Transit> {
    let (params, now) = (picture.params, picture.now());
    let is_swim = params.method() == Method::Swim;
    let (role, symbol) =
        if is_swim { (Role::Followed, "probe") } else { (Role::Watched, "heartbeat") };
    let is_selected = |it: &&InFlightMessage<Msg>| {
        (it.from, it.to) == ends
            && matches!(&it.msg, Msg::Detector(msg) if matches!(msg, monitor::Msg::Swim(_)) == is_swim)
    };
    let flights = picture.run.playhead().in_flight_messages().filter(is_selected).map(|it| {
        let (ended, loss) = (it.apparent_due(now).max(now + Time::us(1)), it.loss);
        Transit { id: it.id.0, ends, sent: it.sent, ended, loss, role, symbol }
    });
    let mut transits: Vec<Transit> = flights.collect();
    let interval = if is_swim { params.swim_period } else { params.heartbeat };
    let recently = (now.saturating_sub(interval * LOSS_INTERVALS), now);
    let last = picture.truth.record.transits((to, from), params.method(), recently).next_back();
    let is_key = |it: &Transit| scene.beat.key_messages.contains(&RunTarget::Message(it.id).into());
    // A token would cover the zigzag of a link that fails in one direction.
    let is_one_way =
        picture.truth.link_state(ends, now) != picture.truth.link_state((to, from), now);
    let role =
        if is_one_way || transits.iter().any(is_key) { Role::Watched } else { Role::Followed };
    let state = |at: Time| picture.truth.link_state(ends, at.min(params.length - Time::us(1)));
    let is_sending = !picture.truth.down(now).contains(from);
    let lost = last
        .filter(|it| crate::heartbeats::is_lost(it) && is_sending && state(it.sent) == state(now));
    transits.extend(lost.map(|it| Transit { role, ..it.followed(symbol) }));
    transits
}

/// Returns the token of a message on the selected pair's link.
pub fn token(picture: &Picture<'_>, id: u32, link: Line, key_messages: &[Target]) -> Value {
    let flight = picture.run.playhead().in_flight_messages().find(|it| it.id.0 == id);
    let word = match flight.map(|it| &it.msg) {
        _ if picture.params.method() != Method::Swim => heartbeat_word(link),
        _ if !key_messages.contains(&RunTarget::Message(id).into()) => "",
        Some(Msg::Detector(monitor::Msg::Swim(it))) if matches!(it.kind, swim::Kind::Ack) => {
            tr!("SWIM" => "answer")
        }
        _ => tr!("SWIM" => "probe"),
    };
    Value::new(word, Fill::Hollow)
}
