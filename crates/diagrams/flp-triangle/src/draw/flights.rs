//! The messages of a card, which hop from process to process.
//!
//! Each of the four voters has an inbox above it, which fills with the votes that it counts. A late
//! vote waits above the inbox until the others have arrived.

use super::card::Seats;
use super::labels::LATE_VOTE;
use super::{LATE, MESSAGE, Picture};
use crate::protocol::Protocol;
use diagram_kit::agreement::notation::{bit, tint};
use diagram_kit::agreement::{ObservableConsensus as _, SketchedConsensus as _};
use diagram_kit::cast::{self, Fill, progress};
use diagram_kit::network::loss_label;
use diagram_kit::voters::glyph::{self, Row};
use diagram_kit::voters::{self, Delivery, Ending, Round, Rounds};
use figure::RunTarget;
use figure::names::node::marked;
use i18n::tr;
use machine::{NodeId, Time};
use protocols::consensus::Bit;
use scene::label::try_fit;
use scene::{Color, Hit, Point, Rect, Scene, Style};

/// The share of a latency after which a late vote waits.
const WAITING_SHARE: f32 = 0.72;
/// The share of its hop that each of the three segments of a message's trail covers.
const TRAIL_STEP: f32 = 0.1;

/// The parabola on which a message travels.
#[derive(Clone, Copy)]
struct Hop {
    start: Point,
    end: Point,
    /// The height above the straight line, in the middle.
    rise: f32,
}

impl Hop {
    /// Creates a hop from a process. Only the longest reaches the top of the room for messages.
    fn new(seats: Seats, (from, to): (NodeId, NodeId), end: Point) -> Self {
        let body = seats.body(from);
        let start = Point::new(body.center().x, body.y);
        let reach = f32::from(from.0.abs_diff(to.0)) / (seats.count - 1) as f32;
        let room = start.lerp(end, 0.5).y - seats.air.y - seats.air.h / 5.0;
        Self { start, end, rise: room * (0.55 + 0.45 * reach) }
    }

    fn at(self, share: f32) -> Point {
        self.start.lerp(self.end, share).offset(0.0, -4.0 * self.rise * share * (1.0 - share))
    }

    /// Draws a message with its trail after a share of the hop, and returns its position.
    fn draw(self, scene: &mut Scene, share: f32, (radius, color): (f32, Color)) -> Point {
        let trail = [3.0, 2.0, 1.0, 0.0].map(|back| self.at((share - back * TRAIL_STEP).max(0.0)));
        scene.path().polyline(trail).draw(Style::stroke(color, radius / 2.0).alpha(90));
        scene.circle(self.at(share), radius, Style::fill(color));
        self.at(share)
    }
}

fn color(value: Bit) -> Color {
    tint(value).unwrap_or(Color::Ink)
}

/// Draws a vote that is at rest. A small one has only the colour of its value.
fn draw_resting(scene: &mut Scene, at: Point, radius: f32, value: Bit) {
    match radius >= glyph::DIGIT_RADIUS_MIN {
        true => glyph::vote(scene, at, radius, (value, Fill::Pale)),
        false => scene.circle(at, radius, Style::fill(color(value))),
    }
}

fn draw_late_ring(scene: &mut Scene, at: Point, radius: f32) {
    scene.circle(at, radius + 3.0, Style::stroke(Color::Red, 1.5).dashed());
}

/// Draws the messages in flight of any protocol, until all its processes have decided.
pub fn draw_messages(scene: &mut Scene, picture: &Picture<'_>, seats: Seats) {
    if picture.record().last_decision_time(picture.now()).is_some() {
        return;
    }
    let flights = picture.run.playhead().in_flight_messages();
    let radius = (seats.pitch() / 10.0).max(2.5);
    for flight in flights.filter(|it| !Protocol::is_heartbeat(&it.msg)) {
        let body = seats.body(flight.to);
        let hop = Hop::new(seats, (flight.from, flight.to), Point::new(body.center().x, body.y));
        let color = Protocol::message_look(&flight.msg).0.tint.unwrap_or(Color::Gray);
        let at = hop.draw(scene, progress(flight.sent, flight.due, picture.now()), (radius, color));
        let is_held = picture.is_held(flight.due - flight.sent);
        if is_held {
            draw_late_ring(scene, at, radius);
        }
        let (label, rect) = (Protocol::message_label(&flight.msg), Rect::around(at, 5.0, 5.0));
        let hit = Hit::pointer_only(RunTarget::Message(flight.id.0), label, rect);
        scene.add_hit(hit.symbol(if is_held { LATE.symbol } else { MESSAGE.symbol }));
    }
}

/// One voter's inbox in its present round.
struct Inbox<'a> {
    rounds: &'a Rounds,
    round: &'a Round,
    now: Time,
    seats: Seats,
    voter: NodeId,
    row: Row,
}

/// Draws the inboxes of the four voters, and the votes on their way.
pub fn draw_votes(scene: &mut Scene, rounds: &Rounds, now: Time, seats: Seats) {
    let slots = usize::from(rounds.rule.votes_max());
    let radius = Row::radius_max(seats.pitch() * 0.93, slots).min(glyph::DIGIT_RADIUS_MIN);
    let shown = &rounds.all[..rounds.shown_at(now).number as usize];
    let inbox = |voter: NodeId| {
        // A voter that lacks a vote stays behind in its round.
        let has_begun = |round: &&Round| round.votes[voter.index()].is_some_and(|it| it.0 <= now);
        let (round, body) = (shown.iter().rfind(has_begun)?, seats.body(voter));
        let row = Row::new(Point::new(body.center().x, body.y - radius - 6.0), slots, radius);
        Some(Inbox { rounds, round, now, seats, voter, row })
    };
    let running = voters::all().filter(|it| !rounds.is_crashed(*it, now));
    let inboxes: Vec<Inbox<'_>> = running.filter_map(inbox).collect();
    inboxes.iter().for_each(|it| it.draw_slots(scene));
    let late: Vec<Point> = inboxes.iter().filter_map(|it| it.draw_votes(scene)).collect();
    // One label explains all late votes. It is beside one, or else above it once the votes rest.
    let Some(&at) = late.get(late.len().saturating_sub(1) / 2) else { return };
    let (style, text) = (scene.typography().label.bold().color(Color::Red), LATE_VOTE.shown(scene));
    let side = (seats.pitch() / 2.0).copysign(seats.row.center().x - at.x);
    let gap = Rect::around(at.offset(side, 0.0), side.abs() - radius - 5.0, seats.air.h);
    let is_beside = text.is_empty() || try_fit(scene, gap, gap.center(), &[&text], style).is_some();
    if !is_beside && rounds.shown_at(now).ended_at() <= now {
        let above = gap.center().offset(0.0, -radius - 12.0);
        let is_missing = try_fit(scene, seats.air, above, &[&text], style).is_none();
        if is_missing && LATE_VOTE.renamed(scene).is_some() {
            scene.report_dropped(&[&text]);
        }
    }
}

impl Inbox<'_> {
    fn draw_slots(&self, scene: &mut Scene) {
        self.row.draw_slots(scene);
        if let Some((_, value)) = self.round.votes[self.voter.index()] {
            draw_resting(scene, self.row.slot(0), self.row.radius, value);
        }
    }

    fn deliveries(&self) -> impl Iterator<Item = &Delivery> + Clone {
        let is_received = |it: &&Delivery| it.purpose.ending != Some(Ending::Unreceived);
        self.round.deliveries.iter().filter(|it| it.to == self.voter).filter(is_received)
    }

    /// Returns the end of a vote's way: a slot, or a place above the inbox if it does not count.
    fn end(&self, delivery: &Delivery) -> Point {
        if let Some(slot) = self.round.counted_by(self.voter).position(|it| it.id == delivery.id) {
            return self.row.slot(slot + 1);
        }
        let mut outside = self.deliveries().filter(|it| it.purpose.ending != Some(Ending::Counted));
        let count = outside.clone().count() as f32;
        let index = outside.position(|it| it.id == delivery.id).unwrap_or(0) as f32;
        let shift = (index - (count - 1.0) / 2.0) * self.seats.pitch() / 3.0;
        Point::new(self.row.rect.center().x + shift, self.row.rect.y - self.row.radius - 5.0)
    }

    /// Draws the votes for this voter. Returns the position of its late vote, once that waits.
    fn draw_votes(&self, scene: &mut Scene) -> Option<Point> {
        let sent = self.deliveries().filter(|it| it.sent <= self.now);
        sent.fold(None, |late, it| self.draw_vote(scene, it).or(late))
    }

    fn draw_vote(&self, scene: &mut Scene, delivery: &Delivery) -> Option<Point> {
        let (now, radius, value) = (self.now, self.row.radius, delivery.purpose.value);
        let on_time = (delivery.sent + self.rounds.latency).min(delivery.due);
        let share = progress(self.round.shown_from.max(delivery.sent).min(on_time), on_time, now);
        let ending = delivery.purpose.ending.filter(|_| delivery.due <= now);
        let (end, look) = (self.end(delivery), ((radius * 0.75).max(3.0), color(value)));
        let hop = |end| Hop::new(self.seats, (delivery.from, self.voter), end);
        let waiting = Point::new(self.row.rect.center().x, self.seats.air.y + radius + 6.0);
        let is_late =
            self.rounds.is_late(delivery) && ending.is_none_or(|it| it == Ending::Ignored);
        let is_waiting = is_late && share >= WAITING_SHARE;
        let (from, to, vote, value) =
            (marked(delivery.from), marked(self.voter), value, bit(value));
        let (at, label, symbol) = if let Some(Ending::Lost(reason)) = ending {
            (cast::cross(scene, end).center(), loss_label(reason).to_owned(), "lost-vote")
        } else if is_waiting {
            let at = waiting.lerp(end, progress(on_time, delivery.due, now));
            draw_resting(scene, at, radius, vote);
            draw_late_ring(scene, at, radius);
            (at, tr!("{from}'s vote {value} is late for {to}"), "late-vote")
        } else if let Some(ending) = ending {
            draw_resting(scene, end, radius, vote);
            let label = match ending {
                Ending::Counted => tr!("{to} counts {from}'s vote {value}"),
                _ => tr!("{from}'s vote {value} is late for {to}"),
            };
            (end, label, "vote")
        } else {
            let at = match is_late {
                true => hop(waiting).draw(scene, share / WAITING_SHARE, look),
                false => hop(end).draw(scene, share, look),
            };
            (at, tr!("{from}'s vote {value}, on its way to {to}"), "vote")
        };
        let rect = Rect::around(at, radius, radius);
        let hit = Hit::pointer_only(RunTarget::Message(delivery.id), label, rect);
        scene.add_hit(hit.symbol(symbol));
        is_waiting.then_some(at)
    }
}
