//! Draws the messages in flight, and the losses that explain a replica's timer or a request's outcome.

use super::{DETAILED_MAX, LABELLED_RADIUS_MIN, LINKED_MAX, Stage};
use crate::periods::mode_at;
use diagram_kit::cast::{self, Fill, Line, Message, Value};
use diagram_kit::lanes::LOST;
use diagram_kit::parts::label::is_free;
use figure::RunTarget;
use i18n::tr;
use machine::{NodeId, NodeSet, Time};
use protocols::store::modes::Mode;
use scene::{Color, Hit, Point, Rect, Scene};
use sim::LossReason;
use store_kit::cluster::{MessageKind, Purpose, message_style};

/// The largest number of routine messages in flight that are drawn.
const ROUTINE_MAX: usize = 60;
/// The largest number of lost messages that keep their tokens.
const LOST_TOKENS_MAX: usize = 3;
/// The smallest distance between two crosses.
const CROSS_GAP: f32 = 10.0;

/// Returns the token of a heartbeat.
fn heartbeat(text: &str) -> Value {
    Value { tint: Some(Color::Gray), ..Value::new(text, Fill::Solid) }
}

impl Stage<'_> {
    /// Returns the path of a message. A lost one ends at a boundary, or else short of its receiver.
    fn path(&self, ends: (NodeId, NodeId), is_lost: bool) -> Line {
        let (start, end) = self.layout.link(ends);
        let end = if is_lost { start.lerp(end, 0.7) } else { end };
        (start, self.end_at_boundary(ends).unwrap_or(end))
    }

    /// Removes a word that would cover the small replicas between which it travels.
    fn fitted(&self, mut value: Value, (from, to): (NodeId, NodeId)) -> Value {
        if self.layout.radius < LABELLED_RADIUS_MIN
            && from.max(to).index() < self.layout.replicas.len()
            && cast::half_width(&value) > self.layout.radius
        {
            value.text.clear();
        }
        value
    }

    /// Returns true if a message of a script brings a write to a replica that is in recovery mode.
    fn is_catch_up(&self, id: u32) -> bool {
        let report = &self.picture.report;
        report.record.messages.get(id).is_some_and(|it| {
            matches!(it.purpose, Purpose::Copy(_) | Purpose::Handoff(_) | Purpose::Repair(_))
                && it.loss.is_none()
                && it.ended.is_some_and(|at| {
                    mode_at(&self.picture.whole_run, it.to, at.saturating_sub(Time::us(1)))
                        == Mode::Recovery
                })
        })
    }

    /// Draws the losses, the routine messages above them, and the tokens on top.
    pub(super) fn draw_messages(&self, scene: &mut Scene) {
        self.draw_losses(scene);
        let (report, monitor) = (&self.picture.report, self.picture.monitor);
        let mut flights = monitor.snapshot().in_flight.clone();
        machine::sort_by_key(&mut flights, |it| it.id);
        let is_client = |id: NodeId| id.index() >= report.servers();
        let is_key = |id| scene.beat.key_messages.contains(&RunTarget::Message(id).into());
        let has_request =
            flights.iter().any(|it| is_key(it.id) && it.kind != MessageKind::Heartbeat);
        let (mut routine, mut tokens) = (Vec::new(), Vec::new());
        for message in &flights {
            let (from, to) = message.ends;
            let is_watched = message.kind == MessageKind::Heartbeat && self.watched.contains(to);
            let was_blocked = report.is_blocked(from, to, message.sent);
            if is_key(message.id) || is_client(from.max(to)) || self.is_catch_up(message.id) {
                tokens.push((message, true));
            } else if is_watched && (!was_blocked || self.is_blocked(message.ends))
                || !was_blocked && !scene.print && report.servers() <= LINKED_MAX
            {
                routine.push((message, false));
            }
        }
        // Thinning by id keeps a message visible for its whole flight.
        let stride = routine.len().div_ceil(ROUTINE_MAX).next_power_of_two() as u32;
        routine.retain(|(it, _)| (it.id.wrapping_mul(0x9e37_79b9) >> 16).is_multiple_of(stride));
        for (message, is_token) in routine.into_iter().chain(tokens) {
            let ((from, to), target) = (message.ends, RunTarget::Message(message.id));
            let path = self.path(message.ends, message.will_be_lost);
            let progress = cast::progress(message.sent, message.due, report.now);
            let is_heartbeat = message.kind == MessageKind::Heartbeat;
            let at = path.0.lerp(path.1, progress);
            let rect = if is_token {
                let value = match is_heartbeat {
                    true => heartbeat(tr!("heartbeat")),
                    false => monitor.message_token(self.picture.run, message.id),
                };
                let value = self.fitted(value, message.ends);
                Message { target: target.into(), value }.draw(scene, path, progress)
            } else if is_heartbeat && self.watched.contains(to) && !has_request {
                draw_heartbeat(scene, path.0, at)
            } else {
                cast::faint_dot(scene, at)
            };
            let label =
                tr!("Message from {from} to {to}", from = report.name(from), to = report.name(to));
            let symbol = message_style(message.kind).symbol;
            // The processes' own regions stay on top, so that a passing dot takes no click.
            let index = if is_token { scene.hits.len() } else { 0 };
            scene.hits.insert(index, Hit::pointer_only(target, label, rect).symbol(symbol));
        }
    }

    /// Draws the lost messages of the scripted requests, and a cross on each link that has been
    /// silent since it lost a heartbeat. At a partition, only the watched replicas' links have one.
    fn draw_losses(&self, scene: &mut Scene) {
        let (report, snapshot) = (&self.picture.report, self.picture.monitor.snapshot());
        let mut drawn: Vec<Rect> = Vec::new();
        let mut draw = |id, ends, token: Option<Value>| {
            let (target, path) = (RunTarget::Message(id), self.path(ends, true));
            if drawn.iter().any(|it| it.inset(7.0, 7.0).distance(path.1) < CROSS_GAP) {
                return;
            }
            let rect = match token.filter(|_| drawn.len() < LOST_TOKENS_MAX) {
                Some(value) => Message { target: target.into(), value }.draw_lost(scene, path),
                None => cast::cross(scene, path.1),
            };
            drawn.push(rect);
            scene.add_hit(Hit::pointer_only(target, tr!("message lost"), rect).symbol(LOST));
        };
        for lost in report.record.episode_losses(report.operations(), report.now) {
            let ends = (lost.from, lost.to);
            // A request at the boundary explains why its client still waits.
            let mut open =
                report.operations().iter().filter(|it| it.ended_by(report.now).is_none());
            if lost.loss != Some(LossReason::Cut)
                || self.is_blocked(ends)
                    && self.watched.contains(lost.from)
                    && open.any(|it| Some(it.id) == lost.operation)
            {
                draw(lost.id, ends, Some(self.fitted(report.token(lost), ends)));
            }
        }
        let since = report.now.saturating_sub(self.picture.params.detection);
        let recent = snapshot.ended_messages.iter().rev().take_while(|it| it.ended >= since);
        let (mut lost, mut seen) = (Vec::new(), vec![NodeSet::default(); snapshot.nodes.len()]);
        for message in recent.filter(|it| !it.lost || it.kind == MessageKind::Heartbeat) {
            if seen[message.ends.0.index()].insert(message.ends.1) && message.lost {
                lost.push(message);
            }
        }
        // Of two crosses at one place, the same one is always drawn.
        machine::sort_by_key(&mut lost, |it| it.ends);
        for message in lost {
            let (from, to) = message.ends;
            let was_cut =
                [message.sent, message.ended].iter().any(|at| report.is_blocked(from, to, *at));
            let is_shown =
                self.watched.contains(to) || !was_cut && report.servers() <= DETAILED_MAX;
            if is_shown
                && was_cut == self.is_blocked(message.ends)
                && self.picture.current[to.index()].is_up()
            {
                draw(message.id, message.ends, None);
            }
        }
    }
}

/// Draws a heartbeat that has travelled from `start` to `at`, and returns the rectangle for its hit
/// region.
fn draw_heartbeat(scene: &mut Scene, start: Point, at: Point) -> Rect {
    let (body, value) = (Rect::around(at, 4.0, 4.0), heartbeat(""));
    if !is_free(scene, body) {
        return cast::faint_dot(scene, at);
    }
    cast::trail(scene, (at, at.toward(start, at.distance(start).min(18.0))), &value);
    cast::token(scene, body, &value);
    body
}
