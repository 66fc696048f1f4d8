//! The messages between the processes inside the triangle.
//!
//! Only a few messages have a label: those to the adversary's victim, or else one of each
//! broadcast. The others are faint dots, or omitted. The adversary stops a message at a barrier.

use super::processes::Ring;
use super::{LATE, MESSAGE, Picture};
use crate::protocol::{Msg, Protocol};
use diagram_kit::agreement::ObservableConsensus as _;
use diagram_kit::cast::progress;
use diagram_kit::lanes::LOST;
use diagram_kit::parts::label::first_fit;
use diagram_kit::parts::{pill::pill, symbols};
use figure::RunTarget;
use i18n::tr;
use machine::NodeId;
use scene::{Hit, Point, Rect, Scene, Style, TextStyle, Token, metrics};
use sim::InFlightMessage;

/// The share of a link at which a message is held back, and at which it is lost.
const HELD_SHARE: f32 = 0.3;
const LOST_SHARE: f32 = 0.5;
/// Half the height of a label, which is also the radius of its round ends.
const LABEL_RADIUS: f32 = 10.5;
/// Half the length of the adversary's barrier.
const BARRIER_REACH: f32 = 13.0;
/// The largest number of messages that have a label.
const LABELS_MAX: usize = 3;
const TEXT: TextStyle = TextStyle::new(13.0).bold();

impl Ring {
    /// Returns the points at which a link leaves its sender and reaches its receiver.
    fn link(&self, from: NodeId, to: NodeId) -> (Point, Point) {
        let (from, to) = (self.centres[from.index()], self.centres[to.index()]);
        (from.toward(to, self.radius + 2.0), to.toward(from, self.radius + 2.0))
    }
}

/// Draws the links, and marks the messages that were lost during the last half latency.
pub fn draw_links(picture: &Picture<'_>, ring: &Ring, scene: &mut Scene) {
    for (index, &from) in ring.centres.iter().enumerate().filter(|_| !picture.follows_victims()) {
        for &to in &ring.centres[..index] {
            scene.line(from, to, Style::stroke(Token::Line, 1.0));
        }
    }
    let since = picture.now().saturating_sub(picture.params.latency / 2);
    for message in picture.run.trail().messages().filter(|it| it.ended > since) {
        let Some(reason) = message.lost.filter(|_| !Protocol::is_heartbeat(&message.msg)) else {
            continue;
        };
        // A crashed receiver loses the message on arrival.
        let (from, to) = ring.link(message.from, message.to);
        let is_down = reason == sim::LossReason::Down;
        let at = if is_down { to.toward(from, 6.0) } else { from.lerp(to, LOST_SHARE) };
        symbols::lost_at(at, scene);
        let rect = Rect::around(at, 6.0, 6.0);
        scene.add_hit(
            Hit::pointer_only(RunTarget::Message(message.id.0), tr!("lost message"), rect)
                .symbol(LOST),
        );
    }
}

/// Draws the messages in flight.
pub fn draw(picture: &Picture<'_>, ring: &Ring, scene: &mut Scene) {
    let flights = picture.run.playhead().in_flight_messages();
    let mut flights: Vec<_> = flights.filter(|it| !Protocol::is_heartbeat(&it.msg)).collect();
    // Held messages are labelled first. Then come the messages to each sender's next neighbour, so
    // that the labels of different senders use different links.
    let count = ring.centres.len();
    machine::sort_by_key(&mut flights, |it| {
        let is_held = picture.is_held(it.due - it.sent);
        (!is_held, (it.to.index() + count - it.from.index()) % count, it.id.0)
    });
    let mut labelled: Vec<Arrow<'_>> = Vec::new();
    for flight in flights {
        let arrow = Arrow::new(picture, flight, ring);
        let is_released = arrow.is_held && picture.now() >= flight.sent + picture.params.latency;
        let is_wanted = match picture.victim(&flight.msg) {
            Some(victim) if flight.to != victim && picture.follows_victims() => continue,
            Some(victim) => flight.to == victim && (arrow.is_held || count == 3),
            None => labelled.len() < LABELS_MAX && arrow.is_clear_of(ring),
        };
        if is_wanted && !is_released && !labelled.iter().any(|other| arrow.competes_with(other)) {
            labelled.push(arrow);
        } else {
            let rect = arrow.draw_dot(Style::fill(Token::Gray).alpha(80), scene);
            arrow.add_hit(rect, scene);
        }
    }
    labelled.iter().for_each(|arrow| arrow.draw_line(scene));
    labelled.iter().for_each(|arrow| arrow.draw_label(ring, scene));
}

/// The geometry of a message in flight.
struct Arrow<'a> {
    flight: &'a InFlightMessage<Msg>,
    label: String,
    is_held: bool,
    /// The ends of the link.
    from: Point,
    to: Point,
    /// The share of the link that the message has covered.
    share: f32,
    /// Half the width of the label, and half its length along the link.
    half_width: f32,
    reach: f32,
}

impl<'a> Arrow<'a> {
    fn new(picture: &Picture<'_>, flight: &'a InFlightMessage<Msg>, ring: &Ring) -> Self {
        let (now, on_time) = (picture.now(), flight.sent + picture.params.latency);
        let is_held = picture.is_held(flight.due - flight.sent);
        // A held message waits at the barrier until its receiver has gone on without it.
        let share = if !is_held {
            progress(flight.sent, flight.due, now) * flight.loss.map_or(1.0, |_| LOST_SHARE)
        } else if now < on_time {
            progress(flight.sent, on_time, now).min(HELD_SHARE)
        } else {
            HELD_SHARE + progress(on_time, flight.due, now) * (1.0 - HELD_SHARE)
        };
        let (from, to) = ring.link(flight.from, flight.to);
        let label = Protocol::message_label(&flight.msg);
        let half_width = metrics::text_width(&label, TEXT.font) / 2.0 + 8.0;
        let length = from.distance(to).max(1.0);
        let reach = LABEL_RADIUS + (half_width - LABEL_RADIUS) * (to.x - from.x).abs() / length;
        Self { flight, label, is_held, from, to, share, half_width, reach: reach.min(length / 2.0) }
    }

    /// Returns the middle of the label when it has covered `share` of the link. The label stops short
    /// of the arrowhead.
    fn label_at(&self, share: f32) -> Point {
        let end = self.to.toward(self.from, self.reach + 12.0);
        self.from.toward(self.to, self.reach).lerp(end, share)
    }

    fn barrier(&self) -> Point {
        self.label_at(HELD_SHARE).toward(self.to, self.reach + 10.0)
    }

    fn label_rect(&self) -> Rect {
        Rect::around(self.label_at(self.share), self.half_width, LABEL_RADIUS)
    }

    /// Returns true if the label covers no process.
    fn is_clear_of(&self, ring: &Ring) -> bool {
        let axis = self.label_rect().inset(LABEL_RADIUS, LABEL_RADIUS);
        ring.centres.iter().all(|&centre| axis.distance(centre) > ring.radius + LABEL_RADIUS / 2.0)
    }

    /// Returns true if two messages share a link or a broadcast, or if their labels would overlap.
    fn competes_with(&self, other: &Self) -> bool {
        let (a, b) = (self.flight, other.flight);
        [(b.from, b.to), (b.to, b.from)].contains(&(a.from, a.to))
            || (a.from, a.sent) == (b.from, b.sent)
            || self.label_rect().overlaps(other.label_rect())
    }

    /// Draws the message without a label, and returns its area.
    fn draw_dot(&self, style: Style, scene: &mut Scene) -> Rect {
        let at = self.from.lerp(self.to, self.share);
        scene.circle(at, 2.5, style);
        Rect::around(at, 6.0, 6.0)
    }

    /// Draws the arrow up to the receiver, or up to the adversary's barrier.
    fn draw_line(&self, scene: &mut Scene) {
        if !self.is_held {
            scene.line(self.from, self.to.toward(self.from, 4.0), Style::stroke(Token::Ink, 1.5));
            return scene.arrow_head(self.from, self.to, 5.0, Style::fill(Token::Ink));
        }
        let at = self.barrier();
        let along = at.toward(self.to, BARRIER_REACH);
        let (dx, dy) = (along.y - at.y, at.x - along.x);
        scene.line(at, self.to, Style::stroke(Token::Red, 1.25).dotted());
        scene.line(self.from, at, LATE.line);
        scene.line(at.offset(dx, dy), at.offset(-dx, -dy), Style::stroke(Token::Red, 4.5));
    }

    /// Draws the label, or a dot if the label has no room.
    fn draw_label(&self, ring: &Ring, scene: &mut Scene) {
        let token = if self.is_held { Token::Red } else { Token::Ink };
        let at = self.label_at(self.share);
        let fits = self.is_clear_of(ring);
        let drawn = fits.then(|| pill(scene, at, &self.label, token, self.is_held)).flatten();
        let rect = drawn.unwrap_or_else(|| self.draw_dot(Style::fill(token), scene));
        self.add_hit(rect, scene);
        if self.is_held && ring.centres.len() == 3 {
            self.draw_barrier_note(ring.centres[0].x, scene);
        }
    }

    /// Names the barrier, on its side that faces the `middle` of the ring.
    fn draw_barrier_note(&self, middle: f32, scene: &mut Scene) {
        let at = self.barrier();
        let (at, style) = if (self.from.y - self.to.y).abs() < 1.0 {
            (at.offset(0.0, -BARRIER_REACH - 10.0), TEXT.middle())
        } else if at.x < middle {
            (at.offset(BARRIER_REACH + 4.0, 6.0), TEXT)
        } else {
            (at.offset(-BARRIER_REACH - 4.0, 6.0), TEXT.end())
        };
        first_fit(scene, scene.bounds(), at, &[tr!("delayed")], style.token(Token::Red));
    }

    fn add_hit(&self, rect: Rect, scene: &mut Scene) {
        let hit = Hit::pointer_only(RunTarget::Message(self.flight.id.0), &self.label, rect);
        scene.add_hit(hit.symbol(if self.is_held { LATE.symbol } else { MESSAGE.symbol }));
    }
}
