//! The lost messages in the picture of a cluster. Each is a dashed path that ends in a cross.
//!
//! A *boundary* is the line of a partition between two zones. All messages that one replica loses
//! there share one path. Most crosses soon disappear, but the one for the newest value stays, with
//! that value, for as long as the partition keeps it from the other side.

use super::large_cluster::LargeCluster;
use super::messages::HIT_REACH;
use crate::kit::cluster::analysis::connectivity_at;
use crate::kit::cluster::snapshot::EndedMessage;
use crate::kit::cluster::store::{MessageKind, SHOWN_KEY};
use crate::kit::cluster::text;
use crate::kit::lanes::LOST;
use crate::kit::parts::label::{extent, try_fit};
use crate::kit::parts::pill::pill;
use figure::RunTarget;
use machine::NodeId;
use protocols::store::client::Value;
use scene::{Hit, Point, Rect, Scene, Shape, Style, TextStyle, Token, metrics};

/// The largest number of losses that are drawn.
const LOSSES_MAX: usize = 12;

/// The distances from a cross to its boundary, and from a path to the replicas that it passes.
const BOUNDARY_GAP: f32 = 14.0;
const CLEARANCE: f32 = 5.0;

const LABEL: TextStyle = TextStyle::new(13.0).bold().middle().token(Token::Red);

/// A lost message.
pub struct Loss {
    id: u32,
    pub sender: NodeId,
    /// The newest value, if the message should have carried it across a boundary.
    pub value: Option<Value>,
    /// The path from the sender to the point of the loss.
    path: (Point, Point),
}

impl LargeCluster<'_> {
    /// Returns the point at which a boundary stops a message, if one does. The way there passes
    /// through no replica, if possible.
    pub fn end_at_boundary(&self, (from, to): (NodeId, NodeId)) -> Option<Point> {
        let (snapshot, start) = (self.input.snapshot, self.position(from));
        let boundary = self.boundary_between(start, self.position(to));
        let boundary = boundary.filter(|_| snapshot.blocked_links.is_blocked(from, to))?;
        let x = boundary - BOUNDARY_GAP.copysign(boundary - start.x);
        let (_, group) = self.layout.groups.iter().find(|(_, group)| group.contains(from))?;
        let heights = || group.iter().map(|id| self.position(id).y);
        let (top, bottom) = (heights().fold(start.y, f32::min), heights().fold(start.y, f32::max));
        let reach = self.layout.radius + CLEARANCE;
        let is_clear = |end: &Point| {
            let mut others = snapshot.all_servers().without(from).iter();
            others.all(|id| self.position(id).distance_to_line(start, *end) > reach)
                && start.distance(*end) > reach
        };
        let ends = [f32::midpoint(top, bottom), start.y, bottom, top].map(|y| Point::new(x, y));
        Some(ends.into_iter().find(is_clear).unwrap_or(ends[1]))
    }

    /// Returns the newest value, if a boundary has stopped a message that carried it, and the
    /// receiver still lacks it.
    fn blocked_value(&self, message: &EndedMessage) -> Option<Value> {
        let (from, to) = message.ends;
        let has_newest = |id| Some(self.node(id).server.value) == self.input.newest;
        let is_blocked = matches!(message.kind, MessageKind::Write | MessageKind::Append)
            && has_newest(from)
            && !has_newest(to)
            && self.end_at_boundary(message.ends).is_some();
        self.input.newest.filter(|_| is_blocked)
    }

    /// Places the loss of the newest value, and the latest loss on each other path.
    pub fn losses(&self) -> Vec<Loss> {
        let (snapshot, window) = (self.input.snapshot, self.input.message_window);
        // A cross from before the network changed would move with the boundary.
        let network = connectivity_at(self.input.record, snapshot.at);
        let ended = snapshot.ended_messages.iter().rev();
        let lost = ended.take_while(|it| it.ended >= network.at).filter(|it| {
            // After a heal, the cross of a message that left before it would look like a new fault.
            it.lost
                && it.kind != MessageKind::Gossip
                && (network.is_partitioned || it.sent >= network.at)
        });
        let place = |message: &EndedMessage, value| Loss {
            id: message.id,
            sender: message.ends.0,
            value,
            path: self.path(message.ends, true),
        };
        let blocked = lost.clone().find_map(|it| Some(place(it, Some(self.blocked_value(it)?))));
        let mut losses = Vec::from_iter(blocked);
        for message in lost.take_while(|it| it.ended + window / 3 >= snapshot.at) {
            // The picture already shows why a message on a failed link is lost.
            let is_expected = snapshot.blocked_links.is_blocked(message.ends.0, message.ends.1)
                && (message.ended + window / 14 < snapshot.at
                    || self.is_routine(message.kind, message.ends, message.sent));
            if losses.len() < LOSSES_MAX && !is_expected {
                let loss = place(message, None);
                if losses.iter().all(|other| other.path != loss.path) {
                    losses.push(loss);
                }
            }
        }
        losses
    }

    /// Draws the paths that the lost messages have covered.
    pub fn draw_loss_paths(&self, scene: &mut Scene, losses: &[Loss]) {
        for Loss { path: (start, end), value, .. } in losses {
            let token = if value.is_some() { Token::Blue } else { Token::Muted };
            scene.line(*start, *end, Style::stroke(token, 1.5).dashed());
        }
    }

    /// Draws a cross for each loss, and labels the first one that has room.
    pub fn draw_losses(&self, scene: &mut Scene, losses: &[Loss]) {
        let mut is_labelled = false;
        for loss in losses {
            let (start, at) = loss.path;
            let mut bounds = Rect::around(at, HIT_REACH, HIT_REACH);
            if !self.has_room(scene, bounds.inset(2.0, 0.0), None) {
                continue;
            }
            scene.circle(at, 7.5, Style::fill(Token::Surface));
            scene.mark(at, Shape::Cross, 5.0, Style::stroke(Token::Red, 2.5));
            let backward = (start.x - at.x).signum();
            let content = loss.value.and_then(|value| self.draw_value(scene, value, at, backward));
            bounds = content.map_or(bounds, |content| content.union(bounds));
            // The label goes on the sender's side, and on the side of the cross that the path leaves free.
            let x = content.map_or(at.x + 14.0 * backward, |content| content.center().x);
            let dy = if start.y < at.y - 1.0 { 20.0 } else { -20.0 };
            let positions = [dy, -dy].map(|dy| Point::new(x, at.y + dy));
            let has_room = |at: &Point| self.has_room(scene, extent(*at, "lost", LABEL), None);
            if !is_labelled && let Some(at) = positions.into_iter().find(has_room) {
                is_labelled = try_fit(scene, self.area, at, &["lost"], LABEL).is_some();
            }
            let hit = Hit::pointer_only(RunTarget::Message(loss.id), "message lost", bounds);
            scene.add_hit(hit.symbol(LOST));
        }
    }

    /// Draws the value that a lost message carried beside its cross, in the direction `backward`.
    fn draw_value(
        &self,
        scene: &mut Scene,
        value: Value,
        cross: Point,
        backward: f32,
    ) -> Option<Rect> {
        let text = text::assignment(SHOWN_KEY, value);
        let half_width = metrics::text_width(&text, LABEL.font) / 2.0 + 8.0;
        let at = cross.offset(backward * (half_width + 9.0), 0.0);
        let has_room = self.has_room(scene, Rect::around(at, half_width - 3.0, 10.0), None);
        has_room.then(|| pill(scene, at, &text, Token::Blue, true)).flatten()
    }
}
