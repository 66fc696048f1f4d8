//! Draws a sketch's messages on their links. A held message waits beside its link, in a queue.

use super::LABEL;
use super::actors::draw_disc;
use super::links::crossing;
use super::space::{FAR, NEAR, Space};
use super::visibility::Shown;
use crate::cast::{self, MESSAGE_RADIUS as RADIUS};
use crate::network::Route;
use crate::target::SketchTarget;
use figure::sketch::{Ending, Fill, Message, Sketch};
use i18n::tr;
use machine::Time;
use scene::{Color, Hit, Point, Rect, Scene, Style, TextStyle};

const VALUE: TextStyle = TextStyle::new(13.0).middle().bold();
/// The radius of a message that has no value or no room for it.
const DOT_RADIUS: f32 = 5.5;
/// The length of the streak behind a message, which shows its direction.
const TAIL: f32 = 20.0;
/// The distance of a queue from its link and from its receiver, and between its messages.
const LANE: f32 = RADIUS + 2.5;
const QUEUE_GAP: f32 = 14.0;
const QUEUE_STEP: f32 = 2.0 * RADIUS + 7.0;
/// The distance between a lost message and its barrier, which has room for the cross.
const CROSS_ROOM: f32 = 22.0;
/// The largest number of contents that are written out at one time, in a narrow and a wide picture.
const CONTENTS_MAX: [usize; 2] = [3, 4];

/// The stage of a message's way. Messages choose their places in this order, so that a moving
/// message does not push a resting one.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Stage {
    Waiting,
    Ignored,
    Lost,
    Moving,
}

/// A message at its place.
#[derive(Clone, Copy)]
struct Placed<'a> {
    message: &'a Message,
    stage: Stage,
    route: Route,
    /// The distance from the start of the route, and to its right.
    position: (f32, f32),
    body: Rect,
}

impl<'a> Placed<'a> {
    /// Places a message without regard to the others.
    fn new(space: &Space, Shown { message, slot }: Shown<'a>, now: Time) -> Self {
        let route = space.layout.route(message.from, message.to);
        let half = cast::half_width(&message.value);
        let (length, start) = (route.span(), (half + 1.0).min(route.span() / 2.0));
        let end = start.max(match message.ending {
            Ending::Delivered | Ending::Ignored => length - start,
            Ending::Undeliverable => length - start - CROSS_ROOM + 6.0,
            Ending::Lost(_) => {
                let shares = space.barriers.iter().filter_map(|it| crossing(route.ends, *it));
                // The barrier of a bent route is in its middle, where the straight line misses it.
                let share = if route.is_straight() { 0.6 } else { 0.5 };
                length * shares.reduce(f32::min).unwrap_or(share) - half - CROSS_ROOM
            }
        });
        let progress = |from: Time, to: Time| cast::progress(from, to, now);
        let position = if let Some((stop, resume)) = message.held {
            let wait = slot.map_or(start, |it| start.max(end - QUEUE_GAP - it as f32 * QUEUE_STEP));
            let (before, after) = (progress(message.sent, stop), progress(resume, message.ended));
            (start + (wait - start) * before + (end - wait) * after, LANE * (before - after))
        } else {
            (start + (end - start) * progress(message.sent, message.ended), 0.0)
        };
        let stage = match (message.ending, message.held) {
            (Ending::Ignored, _) if now >= message.ended => Stage::Ignored,
            _ if now >= message.ended => Stage::Lost,
            (_, Some((stop, resume))) if (stop..=resume).contains(&now) => Stage::Waiting,
            _ => Stage::Moving,
        };
        let body = Rect::around(route.at(position.0, position.1), half, RADIUS);
        Self { message, stage, route, position, body }
    }

    /// Moves the message to the nearest free place. It becomes a dot if its value has no room.
    fn fitted(self, space: &Space) -> Option<Self> {
        let (along, right) = self.position;
        let shifts = [(-1.0, 0.0), (0.0, 0.7), (0.0, -0.7), (-0.7, 0.5), (-0.7, -0.5), (0.5, 0.0)];
        let search = |(dx, dy): (f32, f32), steps: u8| {
            let distances = (0..=steps).map(|step| 4.0 * f32::from(step));
            distances.flat_map(|by| shifts.map(|(x, y)| (x * by, y * by))).find_map(|(x, y)| {
                let position = ((along + x).max(0.0).min(self.route.span()), right + y);
                let body = Rect::around(self.route.at(position.0, position.1), dx, dy);
                let moved = Self { position, body, ..self };
                let is_clear = |cross| space.texts.iter().all(|it| it.distance(cross) > 4.0);
                (space.is_free(body, 0.45 * dy) && moved.cross().is_none_or(is_clear))
                    .then_some(moved)
            })
        };
        let size = (!self.message.value.text.is_empty()).then_some((self.body.w / 2.0, RADIUS));
        let steps = if self.message.held.is_some() { 30 } else { 12 };
        size.and_then(|size| search(size, 12)).or_else(|| search((DOT_RADIUS, DOT_RADIUS), steps))
    }

    /// Returns the point that is `by` pixels ahead of the message's centre.
    fn ahead(&self, by: f32) -> Point {
        self.route.at((self.position.0 + by).max(0.0), self.position.1)
    }

    fn cross(&self) -> Option<Point> {
        (self.stage == Stage::Lost).then(|| self.ahead(self.body.w / 2.0 + 8.0))
    }

    fn label(&self, now: Time) -> String {
        match (self.stage, &*self.message.label) {
            _ if self.message.held.is_some_and(|(stop, _)| now < stop) => String::new(),
            (Stage::Ignored, "") => tr!("ignored").to_owned(),
            (Stage::Ignored, label) => tr!("{label}: ignored"),
            (_, label) => label.to_owned(),
        }
    }

    /// Draws the streak of a message that moves, or the tip of one that waits.
    fn draw_direction(&self, scene: &mut Scene) {
        let (at, half, value) = (self.body.center(), self.body.w / 2.0, &self.message.value);
        let color = if value.fill == Fill::Hollow { Color::Gray } else { value.color() };
        match self.stage {
            Stage::Ignored => {}
            Stage::Waiting => {
                scene.arrow_head(at, self.ahead(half + 7.0), 5.0, Style::fill(color).alpha(127));
            }
            _ => cast::trail(scene, (at, self.ahead(-TAIL - half)), value),
        }
    }

    fn draw(&self, scene: &mut Scene) {
        let (body, Message { value, contents, .. }) = (self.body, self.message);
        let ink = if self.stage == Stage::Ignored {
            let style = Style::stroke(Color::Gray, 1.5).dashed().filled(Color::Surface);
            scene.rect(body, body.h / 2.0, style);
            Color::Muted
        } else {
            draw_disc(scene, body, value)
        };
        if self.stage == Stage::Waiting && !self.message.label.is_empty() {
            // These gaps make the outline dashed, so that one label explains all delayed messages.
            scene.rect(body, body.h / 2.0, Style::stroke(Color::Surface, 2.0).dotted());
        }
        if body.h > RADIUS {
            scene.text_middle(body.center(), &value.text, VALUE.color(ink));
        }
        if let Some(cross) = self.cross() {
            cast::cross(scene, cross);
        }
        // Linked words name a message without a value by "?".
        for name in self.message.names().chain(value.text.is_empty().then_some("?")) {
            let label = if contents.is_empty() { name } else { contents };
            scene.add_hit(Hit::pointer_only(SketchTarget::Value(name), label, body));
        }
    }
}

/// The messages of one run at one time.
pub struct Traffic<'a>(Vec<Placed<'a>>);

impl<'a> Traffic<'a> {
    /// Places the messages, so that they cover neither each other nor any text.
    pub fn place(space: &mut Space, shown: &[Shown<'a>], now: Time) -> Self {
        let mut wanted: Vec<_> = shown.iter().map(|it| Placed::new(space, *it, now)).collect();
        machine::sort_by_key(&mut wanted, |it| (it.stage, it.message.sent));
        let mut placed = Vec::new();
        for mut own in wanted.iter().copied() {
            // Two messages that meet on a link both swerve to their right.
            let link = (own.message.from, own.message.to);
            let oncoming = wanted.iter().filter(|it| (it.message.to, it.message.from) == link);
            let gaps = oncoming.map(|it| it.body.center().distance(own.body.center()));
            let nearness = (2.0 - gaps.fold(f32::MAX, f32::min) / own.body.w).clamp(0.0, 1.0);
            own.position.1 = own.position.1.max(LANE * nearness);
            if let Some(own) = own.fitted(space) {
                space.objects.push(own.body);
                space.objects.extend(own.cross().map(|at| Rect::around(at, 5.0, 5.0)));
                placed.push(own);
            }
        }
        Self(placed)
    }

    /// Draws the messages' labels, and the contents of the newest messages. Equal contents, as in a
    /// broadcast, are written once, and so are equal labels.
    pub fn draw_labels(&self, scene: &mut Scene, space: &mut Space, now: Time) {
        let mut messages: Vec<_> = self.0.iter().map(|it| (it, it.label(now))).collect();
        let age = |it: &Placed| (it.stage != Stage::Moving, now - it.message.sent);
        machine::sort_by_key(&mut messages, |(it, _)| age(it));
        let mut unwritten: Vec<&str> = Vec::new();
        let all = &space.layout.sketch.messages;
        let newest = all[..all.partition_point(|it| it.sent < now)].last().map(|it| it.sent);
        let current = messages.iter().filter(|(it, label)| match it.stage {
            Stage::Waiting => !label.is_empty() || Some(it.message.sent) == newest,
            stage => stage != Stage::Ignored,
        });
        for contents in current.map(|(it, _)| &*it.message.contents) {
            if !contents.is_empty() && !unwritten.contains(&contents) {
                unwritten.push(contents);
            }
        }
        unwritten.truncate(CONTENTS_MAX[usize::from(!scene.is_narrow())]);
        // A label is the point of its sketch, so it gets its room first.
        machine::sort_by_key(&mut messages, |(it, label)| (label.is_empty(), age(it)));
        let (style, mut labelled) = (LABEL.color(Color::Ink), Vec::new());
        for (Placed { message, body, stage, .. }, label) in &messages {
            let contents = if *stage == Stage::Ignored { "" } else { &*message.contents };
            let whole = if label.is_empty() { contents } else { &tr!("{label}: {contents}") };
            if unwritten.contains(&contents) && space.label(scene, *body, (whole, style), NEAR) {
                unwritten.retain(|it| *it != contents);
            } else if !label.is_empty()
                && !labelled.contains(&label)
                && !space.label(scene, *body, (label, style), FAR)
            {
                scene.report_dropped(&[label]);
            }
            labelled.push(label);
        }
    }

    /// Draws the messages. The reader can act on them if they have targets.
    pub fn draw(&self, scene: &mut Scene, sketch: &Sketch, has_targets: bool) {
        self.0.iter().for_each(|it| it.draw_direction(scene));
        for placed @ Placed { message, body, .. } in &self.0 {
            placed.draw(scene);
            if has_targets {
                let [from, to] = [message.from, message.to].map(|it| &sketch.actors[it].name);
                let label = match &*message.contents {
                    "" => tr!("Message from {from} to {to}"),
                    contents => tr!("Message from {from} to {to}: {contents}"),
                };
                scene.add_hit(Hit::pointer_only(message.target.clone(), label, *body));
            }
        }
    }
}
