//! The messages on a link, and their tokens. Heartbeats are routine, so only a key message has a word.

use super::Picture;
use crate::cluster::Msg;
use diagram_kit::cast::{Fill, Line, Value};
use diagram_kit::network::{Role, Transit};
use figure::RunTarget;
use i18n::tr;
use machine::{NodeId, Time};
use protocols::detector::estimate::Method;
use protocols::detector::{monitor, swim};
use sim::InFlightMessage;

/// The fill of the detectors' messages.
pub const PROBE: Fill = Fill::Hollow;
/// The fill of Raft's messages.
pub const RAFT: Fill = Fill::Solid;

/// The number of intervals between messages for which the last lost one stays on its link.
const LOSS_INTERVALS: u64 = 10;

/// The length of the shortest link on half of which the word "heartbeat" can travel.
const LONG_LINK_MIN: f32 = 290.0;

/// Returns the word in a heartbeat's token. On a short link, it is the state that the sender reports.
fn heartbeat_word((from, to): Line) -> &'static str {
    if from.distance(to) < LONG_LINK_MIN { tr!("node" => "up") } else { tr!("heartbeat") }
}

/// Returns a message in flight. A heartbeat has the role `heartbeat`, and any other has a token.
pub fn in_flight(flight: &InFlightMessage<Msg>, heartbeat: Role, now: Time) -> Transit {
    let (role, symbol) = match flight.msg {
        Msg::Detector(monitor::Msg::Swim(_)) => (Role::Followed, "probe"),
        Msg::Detector(_) => (heartbeat, "heartbeat"),
        Msg::Raft(_) => (Role::Followed, "raft"),
    };
    let (ends, ended) = ((flight.from, flight.to), flight.apparent_due(now).max(now + Time::us(1)));
    Transit { id: flight.id.0, ends, sent: flight.sent, ended, loss: flight.loss, role, symbol }
}

/// Returns the selected detector's messages in one direction: those in flight, and the last one if
/// it was lost.
pub fn transits(picture: &Picture<'_>, ends @ (from, to): (NodeId, NodeId)) -> Vec<Transit> {
    let (params, now) = (picture.params, picture.now());
    let is_swim = params.method() == Method::Swim;
    let symbol = if is_swim { "probe" } else { "heartbeat" };
    let is_selected = |it: &&InFlightMessage<Msg>| {
        (it.from, it.to) == ends
            && matches!(&it.msg, Msg::Detector(msg) if matches!(msg, monitor::Msg::Swim(_)) == is_swim)
    };
    let flights = picture.run.playhead().in_flight_messages().filter(is_selected);
    let mut transits: Vec<Transit> = flights.map(|it| in_flight(it, Role::Watched, now)).collect();
    let interval = if is_swim { params.swim_period } else { params.heartbeat };
    let recently = (now.saturating_sub(interval * LOSS_INTERVALS), now);
    let last = picture.truth.record.transits((to, from), params.method(), recently).next_back();
    let is_key = |it: &Transit| picture.play.beat.is_key(RunTarget::Message(it.id));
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

/// Returns the token of a message on a link.
pub fn token(picture: &Picture<'_>, id: u32, link: Line) -> Value {
    let flight = picture.run.playhead().in_flight_messages().find(|it| it.id.0 == id);
    let word = match flight.map(|it| &it.msg) {
        Some(Msg::Raft(_)) => return Value::new("", RAFT),
        Some(Msg::Detector(it)) if !matches!(it, monitor::Msg::Swim(_)) => heartbeat_word(link),
        None if picture.params.method() != Method::Swim => heartbeat_word(link),
        _ if !picture.play.beat.is_key(RunTarget::Message(id)) => "",
        Some(Msg::Detector(monitor::Msg::Swim(it))) if matches!(it.kind, swim::Kind::Ack) => {
            tr!("SWIM" => "answer")
        }
        _ => tr!("SWIM" => "probe"),
    };
    Value::new(word, PROBE)
}
