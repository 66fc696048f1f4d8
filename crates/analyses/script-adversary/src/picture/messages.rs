//! Draws the messages as arrows that grow with the shown step, and the timers as marks.

use super::Picture;
use super::labels::{self, Label, Rank};
use crate::recording::Flight;
use i18n::tr;
use scene::{Color, Point, Rect, Shape, Style};

/// The share of a lane's height by which a message that does not arrive stays short of its lane.
const GAP_SHARE: f32 = 0.38;
/// The share of a lane's height that the arc of a message to its own sender rises.
const ARC_SHARE: f32 = 0.3;
/// The width of a step, in pixels, below which arrows are thin.
const NARROW_STEP: f32 = 9.0;
/// The radius of a pending event in a played run.
const SLOT_RADIUS: f32 = 8.0;

/// The end of an arrow.
#[derive(Clone, Copy, PartialEq, Eq)]
enum End {
    Arrival(usize),
    Copy(usize),
    Loss(usize),
    /// The message is still in flight when the run ends.
    Pending,
}

impl Picture<'_> {
    /// Draws the newest events first, so that they get their labels first, and the emphasised ones
    /// on top.
    pub(super) fn draw_messages(&mut self) {
        let (recording, shown) = (&self.replay.recording, self.shown);
        let sent = recording.flights.iter().filter(|it| usize::from(it.origin.step) <= shown);
        let (emphasised, others): (Vec<_>, Vec<_>) =
            sent.rev().partition(|flight| self.rank(flight) <= Rank::Decisive);
        for flight in others.into_iter().chain(emphasised) {
            let Some(from) = flight.event.from else {
                self.draw_timer(flight);
                continue;
            };
            let end = flight.arrival.map(End::Arrival).or(flight.loss.map(End::Loss));
            for &copy in flight.copies.iter().filter(|copy| **copy <= shown) {
                self.draw_arrow(flight, from, End::Copy(copy));
            }
            self.draw_arrow(flight, from, end.unwrap_or(End::Pending));
        }
    }

    fn slot(&self, flight: &Flight) -> Option<Point> {
        let slot = self.layout.slots.iter().find(|(origin, _)| *origin == flight.origin);
        slot.map(|(_, at)| *at).filter(|_| flight.loss.is_none())
    }

    fn rank(&self, flight: &Flight) -> Rank {
        let recording = &self.replay.recording;
        if self.replay.decisive.contains(&flight.origin) {
            Rank::Decisive
        } else if self.shown > 0 && recording.step(self.shown).origin() == Some(flight.origin) {
            Rank::Current
        } else if self.shown == recording.end() && self.slot(flight).is_some() {
            Rank::Pending
        } else {
            Rank::Minor
        }
    }

    /// Draws the ring at which the reader can deliver a pending event, and asks for its label.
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
        self.labels.keep_free(Rect::around(at, SLOT_RADIUS, SLOT_RADIUS));
    }

    fn draw_timer(&mut self, flight: &Flight) {
        let (node, rank) = (flight.event.to, self.rank(flight));
        let text = tr!("timer “{label}”", label = flight.label);
        if let Some(step) = flight.arrival.filter(|step| *step <= self.shown) {
            let color = match rank {
                Rank::Decisive => Color::Red,
                Rank::Current => Color::Blue,
                _ => Color::Muted,
            };
            let rise = if self.is_in_band(node, step) { self.layout.half_band() } else { 0.0 };
            let at = self.layout.point(node, step);
            let size = (self.layout.step_width / 2.0).clamp(2.5, 4.0);
            let tip = at.offset(0.0, -rise - size);
            self.scene.mark(tip, Shape::TriangleDown, size, Style::fill(color));
            let text = if rank == Rank::Minor { tr!("timer").to_owned() } else { text };
            self.labels.keep_free(Rect::around(tip, size, size));
            let gap = self.layout.half_band().max(rise + 2.0 * size);
            self.add_label(flight, Label::near(at, gap, rank, text, color));
        } else if let Some(at) = self.slot(flight).filter(|_| rank == Rank::Pending) {
            self.draw_slot(flight, at);
            let spots = vec![at.offset(-labels::width(&text) / 2.0 - SLOT_RADIUS - 3.0, 0.0)];
            self.labels.add(Label { rank, text, color: Color::Muted, subject: at, spots });
        }
    }

    /// Returns the two ends of a whole arrow, and the step in which it is complete.
    fn course(&self, flight: &Flight, sender: u8, end: End) -> (Point, Point, usize) {
        let (receiver, sent) = (flight.event.to, usize::from(flight.origin.step));
        // A message to its own sender stays above the lane.
        let (leaving, arriving) = match receiver.cmp(&sender) {
            std::cmp::Ordering::Greater => (1.0, -1.0),
            std::cmp::Ordering::Less => (-1.0, 1.0),
            std::cmp::Ordering::Equal => (-1.0, -1.0),
        };
        // An arrow starts and ends at the edge of a request's box.
        let edge = |node, step, side: f32| {
            let offset = if self.is_in_band(node, step) { self.layout.half_band() } else { 0.0 };
            self.layout.point(node, step).offset(0.0, side * offset)
        };
        let short_of_lane = |step| {
            let share = if receiver == sender { GAP_SHARE / 3.0 } else { GAP_SHARE };
            let gap = arriving * self.layout.lane_height * share;
            self.layout.point(receiver, step).offset(self.layout.step_width * 0.4, gap)
        };
        let last = self.replay.recording.end();
        let (to, until) = match end {
            End::Arrival(step) | End::Copy(step) => (edge(receiver, step, arriving), step),
            End::Loss(step) => (short_of_lane(step), step),
            // Several ballots leave many messages behind, whose full arrows would hide the others.
            End::Pending if self.replay.turning_point.is_some() => (short_of_lane(sent), sent),
            End::Pending => (self.slot(flight).unwrap_or_else(|| short_of_lane(last)), last),
        };
        (edge(sender, sent, leaving), to, until)
    }

    fn draw_arrow(&mut self, flight: &Flight, sender: u8, end: End) {
        let (from, to, until) = self.course(flight, sender, end);
        let (sent, is_complete) = (usize::from(flight.origin.step), until <= self.shown);
        let share = ((self.shown - sent) as f32 + 0.4) / (until.saturating_sub(sent) as f32 + 0.4);
        let share = if is_complete { 1.0 } else { share };
        let rise =
            if sender == flight.event.to { self.layout.lane_height * ARC_SHARE } else { 0.0 };
        let along = |t: f32| from.lerp(to, t).offset(0.0, -4.0 * rise * t * (1.0 - t));
        let rank = match (self.rank(flight), end) {
            (_, End::Copy(step)) if step == self.shown => Rank::Current,
            (_, End::Copy(_)) => Rank::Minor,
            (Rank::Current, _) if flight.copies.contains(&self.shown) => Rank::Minor,
            (rank, _) => rank,
        };
        let line = self.line_style(rank, end);
        let color = line.stroke.unwrap_or(Color::Blue);
        let segments: u8 = if rise > 0.0 { 12 } else { 1 };
        let points = (0..=segments).map(|it| along(share * f32::from(it) / f32::from(segments)));
        self.scene.path().polyline(points).draw(line);
        let (tip, slot) = (along(share), self.slot(flight).filter(|_| end == End::Pending));
        if let Some(at) = slot.filter(|_| is_complete) {
            self.draw_slot(flight, at);
        } else if is_complete && matches!(end, End::Loss(_)) {
            self.scene.mark(tip, Shape::Cross, 2.0 + line.width, Style::stroke(Color::Red, 2.0));
            self.labels.keep_free(Rect::around(tip, 3.0, 3.0));
        } else if from.distance(tip) > 4.0 {
            let head = Style::fill(color).alpha(line.alpha);
            self.scene.arrow_head(along(share * 0.9), tip, 2.0 + line.width, head);
        }
        let text = match end {
            End::Copy(_) => tr!("copy of {label}", label = flight.label),
            _ => flight.label.clone(),
        };
        let mut spots: Vec<Point> = [0.5, 0.3, 0.7, 0.4, 0.6, 0.2].map(|t| along(share * t)).into();
        // A label on a lane would seem to describe the node.
        let lanes = self.replay.recording.run.world.nodes().map(|node| self.layout.y(node));
        spots.retain(|spot| lanes.clone().all(|y| (spot.y - y).abs() > 9.0));
        if let Some(at) = slot.filter(|_| is_complete) {
            spots.insert(0, at.offset(-labels::width(&text) / 2.0 - SLOT_RADIUS - 3.0, 0.0));
        }
        let color = if color == Color::Gray { Color::Muted } else { color };
        self.add_label(flight, Label { rank, text, color, subject: along(share * 0.5), spots });
    }

    /// Asks for a label. Among dense arrows, an old minor label could belong to any of them.
    fn add_label(&mut self, flight: &Flight, label: Label) {
        let is_new = usize::from(flight.origin.step) == self.shown;
        if label.rank != Rank::Minor || is_new || self.layout.step_width >= NARROW_STEP {
            self.labels.add(label);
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
