//! Draws the messages as arrows that grow with the shown step, and the timers as marks.

use super::Picture;
use crate::recording::Flight;
use i18n::tr;
use scene::space_time::{Arrow, Event, Label, Rank};
use scene::{Color, Point, Rect, Shape, Style, TEXT, metrics};

/// The share of a lane's height that the arc of a message to its own sender rises.
const ARC_SHARE: f32 = 0.24;
/// The share of a step's width that an unfinished arrow reaches beyond its step.
const LEAD: f32 = 0.4;
/// The width of a step, in pixels, below which arrows are thin.
const NARROW_STEP: f32 = 9.0;
/// The radius of a pending event in a played run.
const SLOT_RADIUS: f32 = 8.0;
/// The largest width of a label's text, in pixels.
const LABEL_WIDTH_MAX: f32 = 150.0;

/// The end of an arrow.
#[derive(Clone, Copy, PartialEq, Eq)]
enum End {
    Arrival(usize),
    Copy(usize),
    Loss(usize),
    /// The message is still in flight when the run ends.
    Pending,
}

impl<'a> Picture<'a> {
    /// Returns the messages and the timers so far. The newest come first, so that they get their
    /// labels first, and the emphasised ones last, so that they lie on top.
    fn flights(&self) -> Vec<&'a Flight> {
        let flights = self.replay.recording.flights.iter();
        let sent = flights.filter(|it| usize::from(it.origin.step) <= self.shown);
        let (emphasised, others): (Vec<_>, Vec<_>) =
            sent.rev().partition(|flight| self.rank(flight) <= Rank::Decisive);
        [others, emphasised].concat()
    }

    /// Adds the arrows of the messages.
    pub(super) fn add_messages(&mut self) {
        let shown = self.shown;
        for flight in self.flights() {
            let Some(from) = flight.event.from else { continue };
            let end = flight.arrival.map(End::Arrival).or(flight.loss.map(End::Loss));
            for &copy in flight.copies.iter().filter(|copy| **copy <= shown) {
                self.add_arrow(flight, from, End::Copy(copy));
            }
            self.add_arrow(flight, from, end.unwrap_or(End::Pending));
        }
    }

    /// Draws the timers, and the rings of the pending events.
    pub(super) fn draw_timers_and_slots(&mut self) {
        for flight in self.flights() {
            if flight.event.is_timer() {
                self.draw_timer(flight);
            }
            if let Some(at) = self.visible_slot(flight) {
                self.draw_slot(flight, at);
            }
        }
    }

    fn slot(&self, flight: &Flight) -> Option<Point> {
        let slot = self.layout.slots.iter().find(|(origin, _)| *origin == flight.origin);
        slot.map(|(_, at)| *at).filter(|_| flight.loss.is_none())
    }

    fn visible_slot(&self, flight: &Flight) -> Option<Point> {
        self.slot(flight).filter(|_| self.shown == self.replay.recording.end())
    }

    fn rank(&self, flight: &Flight) -> Rank {
        let recording = &self.replay.recording;
        if self.replay.decisive.contains(&flight.origin) {
            Rank::Decisive
        } else if self.shown > 0 && recording.step(self.shown).origin() == Some(flight.origin) {
            Rank::Current
        } else if self.visible_slot(flight).is_some() {
            Rank::Pending
        } else {
            Rank::Minor
        }
    }

    /// Draws the ring at which the reader can deliver a pending event.
    fn draw_slot(&mut self, flight: &Flight, at: Point) {
        let (shape, color) = match flight.event.is_timer() {
            true => (Shape::TriangleDown, Color::Muted),
            false => (Shape::Circle, Color::Blue),
        };
        let world = &self.replay.recording.run.world;
        let is_ready = world.find(flight.origin).is_some_and(|pending| world.is_ready(pending));
        let ring = Style::stroke(color, 1.5).filled(Color::Surface);
        self.scene.circle(at, SLOT_RADIUS, if is_ready { ring } else { ring.dotted() });
        self.scene.mark(at, shape, 3.5, Style::fill(color));
        self.painter.occupied.push(Rect::around(at, SLOT_RADIUS, SLOT_RADIUS));
    }

    fn draw_timer(&mut self, flight: &Flight) {
        let rank = self.rank(flight);
        let text = shortened(&tr!("timer “{label}”", label = flight.label));
        if let Some(step) = flight.arrival.filter(|step| *step <= self.shown) {
            let color = match rank {
                Rank::Decisive => Color::Red,
                Rank::Current => Color::Blue,
                _ => Color::Muted,
            };
            let at = self.layout.point(flight.event.to, step);
            let above = self.painter.edge(at, -1.0).offset(0.0, -4.0);
            self.painter.occupied.push(Event::Timeout(color).draw(&mut self.scene, above));
            let text = if rank == Rank::Minor { tr!("timer").to_owned() } else { text };
            self.add_label(flight, self.painter.label_near(at, rank, text, color));
        } else if let Some(subject) = self.visible_slot(flight) {
            let (spots, color) = (vec![before_slot(subject, &text)], Color::Muted);
            self.add_label(flight, Label { rank, text, color, subject, spots, arrow: None });
        }
    }

    /// Returns an arrow, as far as it has come in the shown step.
    fn arrow(&self, flight: &Flight, sender: u8, end: End, line: Style) -> Arrow {
        let (receiver, sent) = (flight.event.to, usize::from(flight.origin.step));
        let (until, arrives) = match end {
            End::Arrival(step) | End::Copy(step) => (step, true),
            End::Loss(step) => (step, false),
            // Several ballots leave many messages behind, whose full arrows would hide the others.
            End::Pending if self.replay.turning_point.is_some() => (sent, false),
            End::Pending => (self.replay.recording.end(), false),
        };
        let lead = if arrives { 0.0 } else { LEAD * self.layout.step_width };
        let to = self.layout.point(receiver, until).offset(lead, 0.0);
        let mut arrow = self.painter.arrow(self.layout.point(sender, sent), to, arrives, line);
        arrow.to = self.slot(flight).filter(|_| end == End::Pending).unwrap_or(arrow.to);
        if sender == receiver {
            arrow.rise = self.layout.lanes.height() * ARC_SHARE;
        }
        if until > self.shown {
            arrow.share = ((self.shown - sent) as f32 + LEAD) / ((until - sent) as f32 + LEAD);
        } else {
            arrow.is_lost = matches!(end, End::Loss(_));
        }
        arrow
    }

    fn add_arrow(&mut self, flight: &Flight, sender: u8, end: End) {
        let rank = match (self.rank(flight), end) {
            (_, End::Copy(step)) if step == self.shown => Rank::Current,
            (_, End::Copy(_)) => Rank::Minor,
            (Rank::Current, _) if flight.copies.contains(&self.shown) => Rank::Minor,
            (rank, _) => rank,
        };
        let arrow = self.arrow(flight, sender, end, self.line_style(rank, end));
        self.painter.arrows.push(arrow);
        let text = match end {
            End::Copy(_) => shortened(&tr!("copy of {label}", label = flight.label)),
            _ => shortened(&flight.label),
        };
        let mut label = self.painter.label_on(self.painter.arrows.len() - 1, rank, text);
        let slot = self.visible_slot(flight).filter(|_| end == End::Pending);
        label.spots.extend(slot.map(|at| before_slot(at, &label.text)));
        // An arc or a new arrow passes no point between two lanes.
        let y = self.layout.y(sender);
        if (arrow.point(1.0).y - y).abs() < self.layout.lanes.height() / 2.0 {
            let side = if flight.event.to > sender { 1.0 } else { -1.0 };
            let distance = self.painter.half_band() + 11.0;
            label.spots.push(Point::new(label.subject.x, y + side * distance));
        }
        self.add_label(flight, label);
    }

    /// Asks for a label. Among dense arrows, an old minor label could belong to any of them.
    fn add_label(&mut self, flight: &Flight, label: Label) {
        let is_new = usize::from(flight.origin.step) == self.shown;
        if label.rank != Rank::Minor || is_new || self.layout.step_width >= NARROW_STEP {
            self.painter.labels.push(label);
        }
    }

    fn line_style(&self, rank: Rank, end: End) -> Style {
        let line = match rank {
            Rank::Decisive => Style::stroke(Color::Red, 2.25),
            Rank::Current => Style::stroke(Color::Blue, 2.5),
            _ if end == End::Pending => Style::stroke(Color::Gray, 1.0),
            _ if self.layout.step_width < NARROW_STEP => Style::stroke(Color::Blue, 1.0).alpha(150),
            _ => Style::stroke(Color::Blue, 1.5),
        };
        match end {
            End::Pending => line.dashed(),
            End::Copy(_) => line.dotted(),
            End::Arrival(_) | End::Loss(_) => line,
        }
    }
}

/// Cuts a label short, because a script can make it any length.
pub fn shortened(text: &str) -> String {
    metrics::ellipsize(text, TEXT.bold().font, LABEL_WIDTH_MAX)
}

/// Returns the centre of a label that ends just before the ring of a pending event.
fn before_slot(slot: Point, text: &str) -> Point {
    slot.offset(-Label::width(text) / 2.0 - SLOT_RADIUS - 3.0, 0.0)
}
