//! The messages of a competition. Each direction between B and a proposer has its own *track*, on
//! which the oldest message has a label. The link between the proposers is one more track, whose
//! messages are faint dots while the adversary slows it.

use super::Layout;
use crate::competition::{self, MIDDLE, PROCESSES};
use crate::draw::{LATE, MESSAGE, Picture, glyph};
use crate::protocol::Msg;
use crate::traffic::HELD_PERCENT;
use diagram_kit::cast::{self, progress};
use diagram_kit::lanes::HAIRLINE;
use diagram_kit::network::{Route, draw_loss, travelled_share};
use figure::RunTarget;
use i18n::tr;
use machine::{NodeId, NodeSet};
use protocols::consensus::paxos::Message;
use scene::{Color, Hit, Point, Rect, Scene, Style, TextStyle, metrics};
use sim::InFlightMessage;

/// The share of a track at which a message is held back.
const HELD_SHARE: f32 = HELD_PERCENT as f32 / 100.0;
/// The distance between a track and the note that belongs to its message.
const NOTE_DISTANCE: f32 = 19.0;
const TEXT: TextStyle = TextStyle::new(13.0).middle();

impl Layout {
    /// Returns the ends of the track between two processes.
    fn track(&self, from: NodeId, to: NodeId) -> (Point, Point) {
        let (start, end, is_answer) = (self.centre(from), self.centre(to), from == MIDDLE);
        let (y, inset) = if !competition::touches_middle(from, to) {
            (self.outer_link.y + 8.0, 0.0)
        } else if self.arrows.h > 0.0 {
            (self.arrows.y + if is_answer { 36.0 } else { 12.0 }, 2.0)
        } else {
            (start.y + if is_answer { 10.0 } else { -15.0 }, self.radius + 2.0)
        };
        let (start, end) = (Point::new(start.x, y), Point::new(end.x, y));
        (start.toward(end, inset), end.toward(start, inset))
    }
}

/// Draws the links, the messages in flight and the marked losses.
pub fn draw(picture: &Picture<'_>, layout: &Layout, scene: &mut Scene) {
    let (left, right) = layout.track(NodeId(0), NodeId(PROCESSES as u8 - 1));
    for node in NodeSet::first(PROCESSES).iter() {
        let top = layout.centre(node).offset(0.0, -layout.radius);
        let y = if node == MIDDLE { layout.arrows.y } else { left.y };
        scene.line(Point::new(top.x, y), top, HAIRLINE);
    }
    scene.line(left, right, HAIRLINE);
    let mut flights: Vec<_> = picture.run.playhead().in_flight_messages().collect();
    machine::sort_by_key(&mut flights, |flight| flight.id.0);
    let (mut labelled, mut has_slow_link) = (Vec::new(), false);
    for flight in flights {
        let is_held = picture.is_held(flight.due - flight.sent);
        let is_outer = !competition::touches_middle(flight.from, flight.to);
        let track = (!is_outer).then_some((flight.from, flight.to));
        has_slow_link |= is_outer && is_held;
        if is_outer && is_held || labelled.iter().any(|(other, _)| *other == track) {
            let (from, to) = layout.track(flight.from, flight.to);
            let at = from.lerp(to, share(picture, flight, false));
            add_hit(flight, is_held, cast::faint_dot(scene, at), scene);
        } else {
            labelled.push((track, flight));
        }
    }
    if has_slow_link && labelled.iter().all(|(track, _)| track.is_some()) {
        let (at, label) = (left.lerp(right, 0.5), tr!("slow link"));
        let room = Rect::around(at, metrics::text_width(label, TEXT.font) / 2.0 + 6.0, 8.0);
        scene.rect(room, 0.0, Style::fill(Color::Surface));
        scene.fit_text(room, &[label], TEXT.muted());
    }
    labelled.iter().for_each(|(_, flight)| draw_message(picture, layout, flight, scene));
    for (_, reason, message) in picture.report().marked_losses() {
        let (from, to) = layout.track(message.from, message.to);
        let at = from.lerp(to, travelled_share(Some(*reason)));
        let hit = draw_loss(scene, Route::straight((from, at)), (message.id.0, *reason), None);
        scene.add_hit(hit);
    }
}

/// Returns the share of its track that a message has covered. If it `waits`, it stops on its way.
fn share(picture: &Picture<'_>, flight: &InFlightMessage<Msg>, waits: bool) -> f32 {
    let (now, latency) = (picture.now(), picture.params.latency);
    if !waits {
        return progress(flight.sent, flight.due, now) * travelled_share(flight.loss);
    }
    let release = flight.due - latency;
    let before = progress(flight.sent, flight.sent + latency, now).min(HELD_SHARE);
    if now > release { before.max(progress(release, flight.due, now)) } else { before }
}

/// Draws a message as a labelled arrow. A held message waits at the adversary's barrier.
fn draw_message(
    picture: &Picture<'_>,
    layout: &Layout,
    flight: &InFlightMessage<Msg>,
    scene: &mut Scene,
) {
    let is_held = picture.is_held(flight.due - flight.sent);
    let color = if is_held { Color::Red } else { Color::Ink };
    let ((from, to), share) =
        (layout.track(flight.from, flight.to), share(picture, flight, is_held));
    scene.line(from, to.toward(from, 4.0), Style::stroke(color, 1.5));
    scene.arrow_head(from, to, 5.0, Style::fill(color));
    let (value, length) =
        (glyph::word(&competition::label(&flight.msg), is_held), from.distance(to));
    let reach = cast::half_width(&value);
    let at = from.toward(to, reach + (length - 2.0 * reach - 12.0).max(0.0) * share);
    let rect = glyph::token(scene, at, &value);
    add_hit(flight, is_held, rect, scene);
    if is_held && share <= HELD_SHARE {
        let barrier = at.toward(to, reach + 5.0);
        scene.line(
            barrier.offset(0.0, -10.0),
            barrier.offset(0.0, 10.0),
            Style::stroke(color, 4.0),
        );
    }
    if !competition::touches_middle(flight.from, flight.to) {
        return;
    }
    let notes = match flight.msg {
        _ if is_held => [tr!("delayed").to_owned(), String::new()],
        Msg::Paxos(Message::Promise(_, Some((ballot, value)))) => {
            let value = diagram_kit::agreement::notation::bit(value);
            [tr!("reports {value} from ballot {ballot}"), tr!("{value} in ballot {ballot}")]
        }
        Msg::Paxos(Message::Promise(_, None)) => {
            [tr!("reports no value"), tr!("no value")].map(str::to_owned)
        }
        _ => return,
    };
    let dy = if flight.from == MIDDLE { NOTE_DISTANCE } else { -NOTE_DISTANCE };
    let room = Rect::around(from.lerp(to, 0.5).offset(0.0, dy), length / 2.0, 8.0);
    scene.fit_text(room, &[&notes[0], &notes[1]], TEXT.color(color));
}

/// Lets the reader point at a message.
pub fn add_hit(flight: &InFlightMessage<Msg>, is_held: bool, rect: Rect, scene: &mut Scene) {
    let label = competition::label(&flight.msg);
    let hit = Hit::pointer_only(RunTarget::Message(flight.id.0), label, rect);
    scene.add_hit(hit.symbol(if is_held { LATE.symbol } else { MESSAGE.symbol }));
}
