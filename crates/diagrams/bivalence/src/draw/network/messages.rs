//! The messages that wait on the links, and the suspicions that the scheduler can choose instead.
//!
//! A message that its receiver is ready for waits at the front of its lane. Messages of later
//! phases are faint dots, and queue behind it. A coloured ring marks a move that would force a value.

use super::Triangle;
use crate::draw::{PENDING, Picture, glyph, taken_style};
use crate::execution::PendingMessage;
use crate::game::{event, name, suspected};
use crate::play::{Chooser, only_value};
use crate::snapshot::Endpoints;
use crate::target::{BivalenceTarget, Deliverable};
use crate::{tally, text};
use diagram_kit::cast::{self, MESSAGE_RADIUS};
use figure::RunTarget;
use i18n::tr;
use model_checker::valency::Valency;
use scene::label::{extent, is_free, try_fit};
use scene::{Color, Hit, Point, Rect, Scene, Style, TEXT, TextStyle};

/// The shares of a lane at which the ready message, and the first one behind it, wait.
const FRONT: f32 = 0.68;
const BEHIND: f32 = 0.2;
/// The radius of a token that has no room for its text.
const DOT_RADIUS: f32 = 5.5;
/// The veil over a message that does not count at present.
const FADE: Style = Style::fill(Color::Surface).alpha(125);

/// The role of a message in one frame. An earlier role has the first claim to its room.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Role {
    Chosen,
    Late,
    Ready,
    Early,
}

/// Draws the ring around a move that would lead to a valency.
pub fn ring(scene: &mut Scene, body: Rect, valency: Valency) {
    let outline = body.inset(-4.0, -4.0);
    scene.rect(outline, outline.h / 2.0, Style::stroke(glyph::of(valency).1, 4.0));
}

/// Returns the share of its lane at which a message waits, if it is among `all`.
fn waiting_share(all: &[PendingMessage], id: u32) -> Option<f32> {
    let message = all.iter().find(|it| it.id == id)?;
    let queue = |it: &PendingMessage| (it.from, it.to, it.is_ready);
    let ahead = all.iter().filter(|it| it.id < id && queue(it) == queue(message)).count();
    Some(if message.is_ready { FRONT } else { BEHIND } / (ahead + 1) as f32)
}

/// Returns each visible message, with its role and the share of its lane that it has covered.
fn flights(picture: &Picture<'_>) -> Vec<(PendingMessage, Role, f32)> {
    let Picture { run, motion, .. } = *picture;
    let (before, shown) = (run.in_transit(motion.step), run.in_transit(motion.shown));
    let flight = |message: PendingMessage, role, end: f32, progress: f32| {
        let start = waiting_share(&before, message.id).unwrap_or(0.0);
        (message, role, start + (end - start) * progress)
    };
    let mut flights = Vec::new();
    if motion.has_arrived() {
        for message in run.late_arrivals(motion.step) {
            flights.push(flight(message, Role::Late, 1.0, motion.effect));
        }
    } else if motion.travel > 0.0
        && let Some(message) = run.message(motion.step)
    {
        let role = if message.is_ready { Role::Chosen } else { Role::Late };
        flights.push(flight(message, role, 1.0, motion.travel));
    }
    for role in [Role::Ready, Role::Early] {
        for message in shown.iter().filter(|it| it.is_ready == (role == Role::Ready)) {
            if flights.first().is_none_or(|(moving, ..)| moving.id != message.id) {
                let end = waiting_share(&shown, message.id).unwrap_or(0.0);
                flights.push(flight(message.clone(), role, end, motion.effect));
            }
        }
    }
    flights
}

fn hit(message: &PendingMessage, rect: Rect) -> Hit {
    let (from, to) = (name(message.from), name(message.to));
    Hit::pointer_only(RunTarget::Message(message.id), tr!("Message from {from} to {to}"), rect)
}

struct Painter<'a> {
    picture: &'a Picture<'a>,
    triangle: &'a Triangle,
    /// The rectangles of all tokens and arrowheads, each with the move that it stands for, if any.
    bodies: Vec<(Rect, Option<Endpoints>)>,
    /// The labels of tokens, which are written last.
    notes: Vec<(Rect, String, TextStyle)>,
}

/// Draws the messages and the possible suspicions, and makes each possible move a button.
pub(super) fn draw(picture: &Picture<'_>, triangle: &Triangle, scene: &mut Scene) {
    let mut painter = Painter { picture, triangle, bodies: Vec::new(), notes: Vec::new() };
    let mut flights = flights(picture);
    // The end of the run, or the bound on rounds, can keep a ready message from being a move.
    let moves = picture.branches(picture.motion.shown);
    for (message, role, share) in &mut flights {
        if *role == Role::Ready && moves.iter().all(|it| it.pair() != (message.to, message.from)) {
            *role = Role::Early;
        }
        if matches!(role, Role::Chosen | Role::Ready) {
            painter.draw_way(scene, message, *share);
        }
    }
    painter.draw_suspicions(scene);
    for (message, role, share) in &flights {
        painter.draw_message(scene, message, *role, *share);
    }
    for (body, note, style) in &painter.notes {
        painter.draw_note(scene, *body, note, *style);
    }
    painter.add_buttons(scene);
}

impl Painter<'_> {
    /// Returns the scheduler that is making this move. Only the adversary's move is announced.
    fn chooser(&self, pair: Endpoints) -> Option<Chooser> {
        let Picture { run, motion, .. } = *self.picture;
        let turn = run.turns.get(motion.step as usize).filter(|_| !motion.has_arrived())?;
        let is_known = turn.by == Chooser::Adversary || motion.travel > 0.0;
        (is_known && turn.delivery.pair() == pair).then_some(turn.by)
    }

    /// Draws the arrow from a message to its receiver.
    fn draw_way(&mut self, scene: &mut Scene, message: &PendingMessage, share: f32) {
        let (start, end) = self.triangle.lane(message.from, message.to);
        let style = self.chooser((message.to, message.from)).map_or(PENDING, taken_style);
        scene.line(start.lerp(end, share), end, style);
        let tip = end.toward(start, -3.0);
        let head = Rect::around(end, 6.0, 6.0);
        self.bodies.push((head, None));
        scene.add_hit(hit(message, head).along(start.lerp(end, share), tip));
        scene.arrow_head(start, tip, 4.5, Style::fill(style.stroke.unwrap_or(Color::Gray)));
    }

    fn draw_message(&mut self, scene: &mut Scene, it: &PendingMessage, role: Role, share: f32) {
        let (start, end) = self.triangle.lane(it.from, it.to);
        let (at, value) = (start.lerp(end, share), tally::token(&it.payload));
        let target = RunTarget::Message(it.id).into();
        let sizes = [(cast::half_width(&value), MESSAGE_RADIUS), (DOT_RADIUS, DOT_RADIUS)];
        let is_minor = role == Role::Early && !it.is_ready;
        let mut bodies = sizes.into_iter().map(|(dx, dy)| Rect::around(at, dx, dy));
        let body = match bodies.find(|body| !is_minor && is_free(scene, body.inset(2.0, 0.0))) {
            Some(body) => {
                if role == Role::Chosen {
                    let tail = at.toward(start, at.distance(start).min(28.0));
                    cast::trail(scene, (at, tail), &value);
                }
                cast::token(scene, body, &value);
                body
            }
            None => cast::faint_dot(scene, at),
        };
        let pair = matches!(role, Role::Chosen | Role::Ready).then_some((it.to, it.from));
        match pair {
            Some(pair) => self.mark_move(scene, body, pair),
            None if is_minor => {}
            None => scene.rect(body.inset(-1.0, -1.0), body.h / 2.0 + 1.0, FADE),
        }
        if role == Role::Late {
            self.notes.push((body, tr!("too late").to_owned(), TEXT.bold().muted()));
        }
        // While the caption supposes that a message arrives, an empty ring takes its way.
        if let Some(valency) = self.picture.supposed_valency()
            && self.picture.play.beat.actors.contains(&target)
        {
            let style = Style::stroke(glyph::of(valency).1, 2.5).dashed();
            scene.circle(at.lerp(end, self.picture.motion.choice), MESSAGE_RADIUS + 2.0, style);
        }
        scene.add_hit(hit(it, body));
        self.bodies.push((body, pair));
    }

    /// Lists the possible suspicions in the middle of the triangle. The chosen one reaches out to
    /// its process.
    fn draw_suspicions(&mut self, scene: &mut Scene) {
        let (Triangle { centres, radius, .. }, motion) = (self.triangle, self.picture.motion);
        let mut at = centres[3].offset(0.0, 14.0);
        for branch in self.picture.branches(motion.shown).iter().rev() {
            let pair @ (to, from) = branch.pair();
            if suspected(from).is_none() {
                continue;
            }
            let label = event(to, from);
            let body = Rect::around(at, extent(at, &label, TEXT).w / 2.0 + 4.0, 10.0);
            if let Some(chooser) = self.chooser(pair) {
                let end = centres[to.index()].toward(at, *radius);
                let start = body.nearest(end);
                scene.line(start, start.lerp(end, motion.travel), taken_style(chooser));
            }
            scene.rect(body, 10.0, PENDING.filled(Color::Surface));
            scene.text_middle(at, label, TEXT.middle());
            self.mark_move(scene, body, pair);
            self.bodies.push((body, Some(pair)));
            at.y -= 25.0;
        }
    }

    /// Rings a move that would force a value, or else labels the adversary's choice.
    fn mark_move(&mut self, scene: &mut Scene, body: Rect, pair: Endpoints) {
        if let Some(valency) = self.picture.forced_by(pair)
            && let Some(value) = only_value(valency)
        {
            ring(scene, body, valency);
            let note = tr!("would leave only {value}");
            let hit = Hit::pointer_only(BivalenceTarget::Trail, &*note, body);
            scene.add_hit(hit.symbol("forcing"));
            if self.notes.iter().all(|(_, other, _)| *other != note) {
                self.notes.insert(0, (body, note, TEXT.bold()));
            }
        } else if self.chooser(pair) == Some(Chooser::Adversary) {
            let note = tr!("adversary's pick").to_owned();
            self.notes.push((body, note, TEXT.bold().color(Color::Red)));
        }
    }

    /// Writes a note beside a token, as far as possible from the links.
    fn draw_note(&self, scene: &mut Scene, body: Rect, note: &str, style: TextStyle) {
        let (Triangle { area, centres, radius, .. }, style) = (self.triangle, style.middle());
        let reach = (extent(body.center(), note, style).w + body.w) / 2.0 + 9.0;
        let clearance = |at: Point| {
            let distance = |it: usize| at.distance_to_line(centres[it], centres[(it + 1) % 3]);
            (0..3).map(distance).fold(f32::MAX, f32::min)
        };
        let mut best: Option<(Point, f32)> = None;
        for (share, dy) in [(1.0, 0.0), (0.0, 26.0), (0.5, 26.0), (0.9, 20.0)] {
            for (x, y) in [(1.0, 1.0), (-1.0, 1.0), (1.0, -1.0), (-1.0, -1.0)] {
                let at = body.center().offset(x * share * reach, y * dy);
                let rect = extent(at, note, style);
                let is_clear = area.covers(rect)
                    && centres[..3]
                        .iter()
                        .all(|it| !Rect::around(*it, *radius, *radius).overlaps(rect))
                    && !self.bodies.iter().any(|(it, _)| it.inset(-2.0, -1.0).overlaps(rect))
                    && is_free(scene, rect.inset(-3.0, -3.0));
                let points = [-0.5, -0.25, 0.0, 0.25, 0.5].map(|it| at.offset(it * rect.w, 0.0));
                // Beyond the lanes, all places are equally good, and the first one wins.
                let score = points.into_iter().map(clearance).fold(22.0, f32::min);
                if is_clear && best.is_none_or(|(_, other)| score > other) {
                    best = Some((at, score));
                }
            }
        }
        if let Some((at, _)) = best {
            try_fit(scene, *area, at, &[note], style);
        }
    }

    /// Adds a button for each move at the playhead. While the picture trails the playhead, the
    /// button is already where its message will wait.
    fn add_buttons(&self, scene: &mut Scene) {
        let (step, motion) = (self.picture.snapshot.step, self.picture.motion);
        for branch in self.picture.branches(step) {
            let pair @ (to, from) = branch.pair();
            let drawn = self.bodies.iter().find(|it| it.1 == Some(pair) && motion.shown == step);
            let around = |at| Rect::around(at, MESSAGE_RADIUS, MESSAGE_RADIUS);
            let body = match drawn {
                Some((body, _)) if suspected(from).is_some() || motion.step == step => {
                    body.union(around(body.center()))
                }
                _ if suspected(from).is_some() => around(self.triangle.centres[3]),
                _ => {
                    let (start, end) = self.triangle.lane(from, to);
                    around(start.lerp(end, FRONT))
                }
            };
            let target = BivalenceTarget::Pending(Deliverable(to, from));
            let hit = Hit::new(target, text::pending(branch), body.inset(-1.0, -1.0));
            scene.add_hit(hit.symbol("pending"));
        }
    }
}
