//! The messages between the processes of the main picture.
//!
//! Each direction of a link has its own side, so that two messages can pass each other. The
//! adversary stops a message at a barrier, and releases it when it is too late to count.

use super::processes::Ring;
use super::{LATE, MESSAGE, Picture, glyph};
use crate::claim::Witness;
use crate::finding::{Finding, Progress};
use crate::protocol::{Msg, Protocol, State};
use crate::traffic::{Flight, HELD_PERCENT};
use diagram_kit::agreement::{ObservableConsensus as _, SketchedConsensus as _, actor};
use diagram_kit::cast::{self, Fill, Line, MESSAGE_RADIUS, Message, Value, aside, progress};
use diagram_kit::lanes::LOST;
use diagram_kit::network::{Route, draw_loss, lane};
use figure::RunTarget;
use i18n::tr;
use protocols::consensus::ben_or::round_and_phase;
use scene::label::{extent, is_free, try_fit};
use scene::{Beat, Color, Hit, Point, Rect, Scene, Style, TextStyle};
use sim::LossReason;

/// The share of a link at which a message is held back.
const HELD_SHARE: f32 = HELD_PERCENT as f32 / 100.0;
/// The share at which it is lost. The middle of the triangle stays free for the notes.
const LOST_SHARE: f32 = 0.45;
const NOTE: TextStyle = TextStyle::new(13.0).bold().middle().color(Color::Red);

/// A word, and the place of the object that it names.
type Note = (&'static str, Point);

impl Ring {
    /// Returns the path of a message. A crashed receiver loses a message only on arrival.
    fn path(&self, flight: &Flight, loss: Option<LossReason>) -> Line {
        let link = (self.centres[flight.from.index()], self.centres[flight.to.index()]);
        // The messages of A, which the adversary holds, take the inner sides.
        let side = match (self.centres.len(), flight.from.0, flight.to.0) {
            (3, 0, 2) | (3, 2, 0) => MESSAGE_RADIUS + 1.0,
            (3, ..) => -MESSAGE_RADIUS - 1.0,
            _ => 0.0,
        };
        let (start, end) = lane(link, (self.radius, self.radius), side);
        let is_lost = loss.is_some_and(|it| it != LossReason::Down);
        (start, if is_lost { start.lerp(end, LOST_SHARE) } else { end })
    }

    /// Writes a note beside a point, preferably towards the middle, where it covers no object.
    fn draw_note(&self, (text, at): Note, objects: &[Rect], scene: &mut Scene) {
        let reach = (extent(at, text, NOTE).w / 2.0 + 17.0).copysign(self.centres[0].x - at.x);
        let offsets =
            [(reach, 9.0), (reach, 0.0), (0.0, -23.0), (0.0, 23.0), (reach, 23.0), (-reach, 0.0)];
        for at in offsets.map(|(dx, dy)| at.offset(dx, dy)) {
            let rect = extent(at, text, NOTE);
            let is_clear = self.is_clear(rect.inset(0.0, -8.0))
                && !objects.iter().any(|it| it.overlaps(rect))
                && is_free(scene, rect.inset(-8.0, -2.0));
            if is_clear && try_fit(scene, scene.bounds(), at, &[text], NOTE).is_some() {
                return;
            }
        }
    }

    /// Returns true if a word fits on a link.
    fn has_long_links(&self) -> bool {
        self.centres.len() == 3 && self.centres[1].y - self.centres[0].y > 150.0
    }

    fn message(&self, flight: &Flight) -> Message {
        let (mut value, words) = Protocol::message_look(&flight.msg);
        if matches!(flight.msg, Msg::Paxos(_)) {
            value.text = Protocol::message_label(&flight.msg);
        } else if self.is_small {
            value = Value { tint: value.tint.or(Some(Color::Gray)), ..Value::new("", Fill::Solid) };
        } else if value.fill == Fill::Pale && self.has_long_links() {
            value.text = words;
        }
        Message { target: RunTarget::Message(flight.id.0).into(), value }
    }
}

/// Draws the messages in flight, the marked losses, and then their notes.
pub fn draw(picture: &Picture<'_>, ring: &Ring, scene: &mut Scene) {
    let report = picture.report();
    let decided = picture.record().decided(picture.now());
    let flights = picture.run.playhead().in_flight_messages();
    let mut flights: Vec<_> = flights.filter(|it| !Protocol::is_heartbeat(&it.msg)).collect();
    // The first tokens keep their places, and later ones avoid them.
    machine::sort_by_key(&mut flights, |it| (!picture.is_held(it.due - it.sent), it.id.0));
    let is_key = |it: &Flight| picture.play.beat.is_key(RunTarget::Message(it.id.0));
    // Between two key messages, the other messages distract from nothing, except for the
    // retries of Paxos, which would fill the picture.
    let has_gst = report.witness() == Witness::AfterGst;
    let fades_others = has_gst || flights.iter().any(|it| is_key(it));
    let beat = if fades_others { picture.play.beat } else { Beat::NONE };
    let (mut objects, mut notes) = (Vec::new(), Vec::new());
    for flight in flights {
        let (path, message) = (ring.path(flight, flight.loss), ring.message(flight));
        let (is_held, share) = (picture.is_held(flight.due - flight.sent), share(picture, flight));
        let receiver = picture.run.playhead().state(flight.to);
        let is_followed = receiver.is_some() && (is_key(flight) || report.is_followed(flight));
        let is_ignored = match (&flight.msg, receiver) {
            (Msg::BenOr(msg), Some(State::BenOr(it))) if it.decided.is_none() => {
                round_and_phase(msg) < (it.round, it.phase)
            }
            (Msg::Paxos(_), _) if is_key(flight) => false,
            _ => decided.contains(flight.to),
        };
        let rect = if is_followed && is_held && flight.loss.is_none() {
            let (rect, barrier) = draw_held(&message.value, path, share, scene);
            let late = is_ignored.then(|| (tr!("too late"), rect.center()));
            notes.extend(barrier.map(|at| (tr!("delayed"), at)).or(late));
            rect
        } else if is_followed && !is_ignored {
            let rect = message.draw(scene, path, share, beat);
            let is_overdue = has_gst && picture.now() > flight.sent + picture.params.latency;
            if is_overdue && notes.is_empty() && !beat.is_faint(&message.target) {
                notes.push((tr!("delayed"), rect.center()));
            }
            rect
        } else {
            cast::faint_dot(scene, path.0.lerp(path.1, share))
        };
        objects.extend(is_followed.then_some(rect));
        let hit = Hit::pointer_only(message.target, Protocol::message_label(&flight.msg), rect);
        scene.add_hit(hit.symbol(if is_held { LATE.symbol } else { MESSAGE.symbol }));
    }
    notes.extend(draw_losses(picture, ring, &objects, scene));
    objects.extend(scene.hits.iter().filter(|it| it.symbol == LOST).map(|it| it.rect));
    // Between short links, two notes would read as one phrase.
    let hidden = if ring.has_long_links() { 0 } else { notes.len().saturating_sub(1) };
    for note in notes.into_iter().skip(hidden) {
        ring.draw_note(note, &objects, scene);
    }
}

/// Marks the losses, and returns the note for the latest random one. An earlier loss keeps only its
/// cross, because its token would look like an obstacle to the next message on the link.
fn draw_losses(
    picture: &Picture<'_>,
    ring: &Ring,
    tokens: &[Rect],
    scene: &mut Scene,
) -> Option<Note> {
    let (report, mut note) = (picture.report(), None);
    let (losses, latency) = (report.marked_losses(), picture.params.latency);
    let is_over = !losses.is_empty() && Finding::of(&report).progress != Progress::Running;
    for (at, reason, flight) in losses {
        let (path, message) = (ring.path(flight, Some(*reason)), ring.message(flight));
        let is_link_busy = picture.run.playhead().in_flight_messages().any(|it| {
            (it.from, it.to) == (flight.from, flight.to) && !Protocol::is_heartbeat(&it.msg)
        });
        let is_recent = picture.now() < *at + if is_link_busy { latency / 4 } else { latency };
        let token = if *reason == LossReason::Random && (is_recent || is_over && note.is_none()) {
            if note.is_none() || picture.play.beat.actors == [flight.from, flight.to].map(actor) {
                note = Some((tr!("message" => "lost"), path.1));
            }
            Some(message.value)
        } else if *reason == LossReason::Random
            && tokens.iter().any(|it| it.distance(path.1) < MESSAGE_RADIUS)
        {
            // The cross would make the passing message look lost.
            continue;
        } else {
            None
        };
        let hit = draw_loss(scene, Route::straight(path), (flight.id.0, *reason), token);
        scene.add_hit(hit);
    }
    note
}

/// Returns the share of its path that a message has covered. A held message waits at the barrier
/// until the other messages of its phase have arrived.
fn share(picture: &Picture<'_>, flight: &Flight) -> f32 {
    let (now, on_time) = (picture.now(), flight.sent + picture.params.latency);
    if !picture.is_held(flight.due - flight.sent) {
        progress(flight.sent, flight.due, now)
    } else if now < on_time {
        progress(flight.sent, on_time, now).min(HELD_SHARE)
    } else {
        HELD_SHARE + progress(on_time, flight.due, now) * (1.0 - HELD_SHARE)
    }
}

/// Draws a message that the adversary delays, in a red ring. Returns its rectangle, and the place
/// of its barrier until it is released.
fn draw_held(
    value: &Value,
    path @ (from, to): Line,
    share: f32,
    scene: &mut Scene,
) -> (Rect, Option<Point>) {
    let radius = if value.text.is_empty() { MESSAGE_RADIUS / 2.0 } else { MESSAGE_RADIUS };
    let margin = radius.min(from.distance(to) / 5.0);
    let place = |share| from.toward(to, margin).lerp(to.toward(from, margin), share);
    let at = place(share);
    scene.line(at, to, Style::stroke(Color::Red, 1.25).dotted());
    let mut rect = Rect::around(at, radius, radius);
    if value.text.is_empty() {
        cast::token(scene, rect, value);
    } else {
        rect = glyph::token(scene, at, value).inset(-1.0, -1.0);
    }
    scene.rect(rect, rect.h / 2.0, Style::stroke(Color::Red, 3.5));
    let barrier = (share <= HELD_SHARE).then(|| place(HELD_SHARE).toward(to, radius * 1.6));
    if let Some(barrier) = barrier {
        let [left, right] = [-radius, radius].map(|by| aside(barrier, path, by));
        scene.line(left, right, Style::stroke(Color::Red, 4.5));
    }
    (rect, barrier)
}
