//! Draws a sketch's messages on their links.

use super::LABEL;
use super::actors::draw_disc;
use super::layout::Layout;
use super::links::{Line, aside, crossing};
use figure::sketch::{Ending, Fill, Message, Sketch, Status};
use i18n::tr;
use machine::Time;
use scene::label::{extent, is_free};
use scene::metrics::text_width;
use scene::{Hit, Point, Rect, Scene, Shape, Style, TextStyle, Token};

const VALUE: TextStyle = TextStyle::new(13.0).middle().bold();
/// The radius of a message, and of one that has no value or no room for it.
const RADIUS: f32 = 11.5;
const DOT_RADIUS: f32 = 5.0;
/// The length of the streak behind a message, which shows its direction.
const TAIL: f32 = 20.0;
/// The share of its link at which a held message waits.
const HELD_SHARE: f32 = 0.8;
/// The distance between a lost message and its barrier, which has room for the cross.
const CROSS_ROOM: f32 = 22.0;
/// The largest number of messages in a picture. The newest are drawn.
const VISIBLE_MAX: usize = 64;

/// Returns the messages that the picture shows at a time, oldest first. A lost message stays until
/// its fault is over, or until another message takes its link. In a large ring, each sender
/// keeps only one.
pub fn visible(sketch: &Sketch, now: Time) -> Vec<&Message> {
    let sent = &sketch.messages[..sketch.messages.partition_point(|it| it.sent < now)];
    let (count, cuts) = (sketch.actors.len(), sketch.cuts_at(now));
    let is_large = sketch.node_count() > 4;
    let mut has_loss = vec![false; count];
    let mut has_newer = vec![false; count * count];
    let is_visible = |it: &&Message| {
        let is_last = !std::mem::replace(&mut has_newer[it.from * count + it.to], true);
        let is_down =
            || sketch.actors[it.to].look(now).is_some_and(|it| it.status == Status::Crashed);
        let is_recent = || now - it.ended <= (it.ended - it.sent) * 2;
        now < it.ended
            || match it.ending {
                Ending::Delivered => false,
                Ending::Ignored => true,
                Ending::Lost => is_last && (cuts.contains(&(it.from, it.to)) || is_recent()),
                Ending::Undeliverable => is_last && is_down(),
            }
    };
    let has_room = |it: &&Message| {
        let is_lost = it.ended <= now && it.ending != Ending::Ignored;
        !(is_large && is_lost && std::mem::replace(&mut has_loss[it.from], true))
    };
    let mut messages: Vec<_> =
        sent.iter().rev().filter(is_visible).filter(has_room).take(VISIBLE_MAX).collect();
    messages.reverse();
    messages
}

/// The surroundings of the messages of one run.
pub struct Traffic<'a> {
    pub layout: &'a Layout<'a>,
    pub barriers: Vec<Line>,
    pub now: Time,
    /// True if the reader can act on a message.
    pub has_targets: bool,
}

fn half_width(message: &Message) -> f32 {
    (text_width(&message.value.text, VALUE.font) / 2.0 + 5.0).max(RADIUS)
}

impl Traffic<'_> {
    /// Draws the messages, so that they cover neither each other nor any text.
    pub fn draw(&self, scene: &mut Scene, messages: &[&Message]) {
        let bodies = self.layout.places.iter().map(|it| (it.center, 0.7 * it.radius));
        let mut taken: Vec<Rect> = bodies.map(|(at, size)| Rect::around(at, size, size)).collect();
        let positions: Vec<Point> = messages.iter().map(|it| self.position(it)).collect();
        let mut placed = Vec::new();
        for (message, &at) in messages.iter().zip(&positions) {
            let (line, half) =
                (self.layout.link(message.from, message.to, 0.0), half_width(message));
            // Two messages that meet on a link both swerve to their right.
            let others = messages.iter().zip(&positions);
            let oncoming = others.filter(|(it, _)| (it.to, it.from) == (message.from, message.to));
            let gap = oncoming.map(|(_, other)| other.distance(at)).fold(f32::MAX, f32::min);
            let at = aside(at, line, (RADIUS + 3.0) * (2.0 - gap / (2.0 * half)).clamp(0.0, 1.0));
            let steps = (0..=12_u8).map(|step| 4.0 * f32::from(step));
            let behind = |by: f32| at.toward(line.0, by.min((at.distance(line.0) - half).max(0.0)));
            let spots = steps
                .flat_map(|by| [behind(by), aside(at, line, by * 0.6), aside(at, line, -by * 0.6)]);
            let free = |body: &Rect| self.has_room(scene, &taken, *body);
            let body = spots.map(|spot| Rect::around(spot, half, RADIUS)).find(free);
            let body = body.filter(|_| !message.value.text.is_empty());
            let dot = Some(Rect::around(at, DOT_RADIUS, DOT_RADIUS)).filter(free);
            if let Some(rect) = body.or(dot) {
                taken.push(rect);
                placed.push((*message, rect));
                if !self.is_ignored(message) {
                    self.draw_tail(scene, message, rect);
                }
            }
        }
        for (message, body) in &placed {
            self.draw_message(scene, message, *body);
        }
        let mut labelled = Vec::new();
        for (message, body) in placed {
            // Neighbours with the same label share it.
            let key = (message.from, message.to, self.label(message));
            if !key.2.is_empty() && !labelled.contains(&key) {
                self.draw_label(scene, &taken, message, body);
                labelled.push(key);
            }
        }
    }

    fn has_room(&self, scene: &Scene, taken: &[Rect], rect: Rect) -> bool {
        self.layout.area.covers(rect)
            && !taken.iter().any(|it| it.overlaps(rect))
            && is_free(scene, rect)
    }

    fn position(&self, message: &Message) -> Point {
        let half = half_width(message);
        let (start, end) = self.layout.link(message.from, message.to, half + 1.0);
        let short_of = |stop: Point, by: f32| stop.toward(start, by.min(stop.distance(start)));
        let end = match message.ending {
            Ending::Delivered | Ending::Ignored => end,
            Ending::Undeliverable => short_of(end, CROSS_ROOM - 6.0),
            Ending::Lost => {
                let shares = self.barriers.iter().filter_map(|it| crossing((start, end), *it));
                short_of(start.lerp(end, shares.reduce(f32::min).unwrap_or(0.6)), half + CROSS_ROOM)
            }
        };
        let progress = |from: Time, to: Time| {
            let elapsed = self.now.saturating_sub(from).as_us() as f32;
            if self.now >= to {
                1.0
            } else {
                elapsed / to.saturating_sub(from).as_us().max(1) as f32
            }
        };
        let share = message.held.map_or_else(
            || progress(message.sent, message.ended),
            |(stop, resume)| {
                HELD_SHARE * progress(message.sent, stop)
                    + (1.0 - HELD_SHARE) * progress(resume, message.ended)
            },
        );
        start.lerp(end, share)
    }

    /// Returns the point that is `by` pixels ahead of `at` in a message's direction.
    fn ahead(&self, message: &Message, at: Point, by: f32) -> Point {
        let (from, to) = self.layout.link(message.from, message.to, 0.0);
        let scale = by / from.distance(to).max(0.01);
        at.offset((to.x - from.x) * scale, (to.y - from.y) * scale)
    }

    fn draw_tail(&self, scene: &mut Scene, message: &Message, body: Rect) {
        let (at, (start, _)) = (body.center(), self.layout.link(message.from, message.to, 4.0));
        let end = self.ahead(message, at, -(TAIL + body.w / 2.0).min(at.distance(start)));
        let token = if message.value.fill == Fill::Hollow { Token::Gray } else { Token::Blue };
        scene.line(at, end, Style::stroke(token, 7.0).alpha(64));
    }

    fn draw_message(&self, scene: &mut Scene, message: &Message, body: Rect) {
        let (at, ending) = (body.center(), (self.now >= message.ended).then_some(message.ending));
        let ink = if ending == Some(Ending::Ignored) {
            scene.rect(
                body,
                body.h / 2.0,
                Style::stroke(Token::Gray, 1.5).dashed().filled(Token::Surface),
            );
            Token::Muted
        } else {
            draw_disc(scene, body, &message.value)
        };
        if body.h > RADIUS {
            scene.text_middle(at, &message.value.text, VALUE.token(ink));
        }
        if matches!(ending, Some(Ending::Lost | Ending::Undeliverable)) {
            let cross = self.ahead(message, at, body.w / 2.0 + 8.0);
            scene.mark(cross, Shape::Cross, 4.5, Style::stroke(Token::Red, 2.75));
        }
        if self.has_targets {
            let [from, to] =
                [message.from, message.to].map(|it| &self.layout.sketch.actors[it].name);
            let label = tr!("Message from {from} to {to}");
            scene.add_hit(Hit::pointer_only(message.target.clone(), label, body));
        }
    }

    fn is_ignored(&self, message: &Message) -> bool {
        message.ending == Ending::Ignored && self.now >= message.ended
    }

    fn label(&self, message: &Message) -> String {
        match (self.is_ignored(message), &*message.label) {
            _ if message.held.is_some_and(|(stop, _)| self.now < stop) => String::new(),
            (false, label) => label.to_owned(),
            (true, "") => tr!("ignored").to_owned(),
            (true, label) => tr!("{label}: ignored"),
        }
    }

    fn draw_label(&self, scene: &mut Scene, taken: &[Rect], message: &Message, body: Rect) {
        let text = &self.label(message);
        let style = LABEL.token(Token::Ink);
        let (dx, dy) = (body.w.midpoint(text_width(text, style.font)) + 4.0, body.h / 2.0 + 11.0);
        // The outside of a ring has fewer links.
        let dx = dx.copysign(body.center().x - self.layout.area.center().x);
        let sides = [
            (0.0, -dy),
            (0.0, dy),
            (dx, 0.0),
            (-dx, 0.0),
            (dx, -dy),
            (-dx, -dy),
            (dx, dy),
            (-dx, dy),
        ];
        let is_clear = |at: &Point| {
            let rect = extent(*at, text, style);
            let mut places = self.layout.places.iter();
            self.has_room(scene, taken, rect)
                && places.all(|it| !Rect::around(it.center, it.radius, it.radius).overlaps(rect))
        };
        let link = self.layout.link(message.from, message.to, 0.0);
        let covers_link = |at: &Point| {
            let Rect { x, y, w, h } = extent(*at, text, style);
            [(y, y + h), (y + h, y)].iter().any(|(left, right)| {
                crossing(link, (Point::new(x, *left), Point::new(x + w, *right))).is_some()
            })
        };
        let spots = sides.into_iter().map(|(dx, dy)| body.center().offset(dx, dy));
        match spots.filter(is_clear).min_by_key(covers_link) {
            Some(at) => scene.text_middle(at, text, style),
            None => scene.report_dropped(&[text]),
        }
    }
}
