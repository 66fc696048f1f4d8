//! The lost messages in the picture of a cluster. Each stops at a cross on its link.
//!
//! A *boundary* is the line of a partition between two zones. Most crosses soon disappear. The
//! newest value stays for as long as the partition keeps it from its receiver, and so does a
//! message of a scripted request that a random fault has stopped.

use super::large_cluster::LargeCluster;
use crate::cluster::analysis::connectivity_at;
use crate::cluster::snapshot::EndedMessage;
use crate::cluster::store::MessageKind;
use crate::cluster::{Purpose, episode};
use diagram_kit::cast::{self, Line, Message};
use diagram_kit::lanes::LOST;
use diagram_kit::parts::label::{extent, try_fit};
use figure::RunTarget;
use i18n::tr;
use machine::NodeId;
use protocols::store::client::Value;
use scene::{Color, Hit, Point, Scene, TextStyle};
use sim::LossReason;

/// The largest numbers of losses that are drawn, and of those that keep their tokens.
const LOSSES_MAX: usize = 12;
const TOKENS_MAX: usize = 6;

/// The distance from a cross to its boundary, and the smallest distance between two crosses.
const BOUNDARY_GAP: f32 = 14.0;
const CROSS_GAP: f32 = 12.0;

const LABEL: TextStyle = TextStyle::new(13.0).bold().color(Color::Red);

/// A lost message.
pub struct Loss {
    id: u32,
    pub sender: NodeId,
    /// True if the message should have carried the newest value across a boundary.
    pub is_blocked_value: bool,
    /// The purpose of a message that explains the result, and so keeps its token.
    purpose: Option<Purpose>,
    /// The path from the sender to the point of the loss.
    path: Line,
}

impl LargeCluster<'_> {
    /// Returns the point on a link at which a boundary stops its messages, if one does.
    pub fn end_at_boundary(&self, (from, to): (NodeId, NodeId)) -> Option<Point> {
        let (start, end) = (self.position(from), self.position(to));
        let boundary = self.boundary_between(start, end);
        let boundary =
            boundary.filter(|_| self.input.snapshot.blocked_links.is_blocked(from, to))?;
        let x = boundary - BOUNDARY_GAP.copysign(boundary - start.x);
        Some(start.lerp(end, (x - start.x) / (end.x - start.x)))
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

    /// Places the losses that explain the result, and then the latest loss on each other path.
    pub fn losses(&self) -> Vec<Loss> {
        let (snapshot, window) = (self.input.snapshot, self.input.message_window);
        // A cross from before the network changed would move with the boundary.
        let network = connectivity_at(self.input.record, snapshot.at);
        let mut losses: Vec<Loss> = Vec::new();
        let mut add = |id, ends: (NodeId, NodeId), purpose: Option<Purpose>| {
            let path = self.path(ends, true);
            let is_apart = losses.iter().all(|other| other.path.1.distance(path.1) > CROSS_GAP);
            let is_blocked_value =
                matches!(purpose, Some(Purpose::Copy(_))) && self.end_at_boundary(ends).is_some();
            if is_apart && losses.len() < if purpose.is_some() { TOKENS_MAX } else { LOSSES_MAX } {
                losses.push(Loss { id, sender: ends.0, is_blocked_value, purpose, path });
            }
        };
        for message in &self.episode_losses {
            let is_current = network.is_partitioned && message.sent >= network.at;
            if is_current || message.loss != Some(LossReason::Cut) {
                add(message.id, (message.from, message.to), Some(message.purpose));
            }
        }
        let ended = snapshot.ended_messages.iter().rev();
        let lost = ended.take_while(|it| it.ended >= network.at).filter(|it| {
            // After a heal, the cross of a message that left before it would look like a new fault.
            it.lost
                && it.kind != MessageKind::Gossip
                && (network.is_partitioned || it.sent >= network.at)
        });
        if let Some((message, value)) =
            lost.clone().find_map(|it| Some((it, self.blocked_value(it)?)))
        {
            add(message.id, message.ends, Some(Purpose::Copy(value)));
        }
        for message in lost.take_while(|it| it.ended + window / 3 >= snapshot.at) {
            // A failed link has a cross of its own, and a boundary needs only a brief one.
            let is_expected = snapshot.blocked_links.is_blocked(message.ends.0, message.ends.1)
                && (message.ended + window / 14 < snapshot.at
                    || self.end_at_boundary(message.ends).is_none()
                    || self.candidates.len() > 1
                    || self.input.is_scripted
                    || self.is_routine(message.kind, message.ends, message.sent));
            if !is_expected {
                add(message.id, message.ends, None);
            }
        }
        losses
    }

    /// Draws the lost messages, and labels the first one that has room.
    pub fn draw_losses(&self, scene: &mut Scene, losses: &[Loss]) {
        let (operations, now) = (self.input.analysis.operations(), self.input.snapshot.at);
        for loss in losses {
            let target = RunTarget::Message(loss.id);
            // In a low picture, the values of the replicas are enough to show a blocked write.
            let bounds = match loss.purpose.filter(|_| !self.layout.is_compact) {
                Some(purpose) => {
                    let value = episode::token(purpose, operations, now);
                    Message { target: target.into(), value }.draw_lost(scene, loss.path)
                }
                None => cast::cross(scene, loss.path.1),
            };
            scene.add_hit(Hit::pointer_only(target, tr!("message lost"), bounds).symbol(LOST));
        }
        let text = tr!("message" => "lost");
        let _ = losses.iter().any(|loss| self.label_loss(scene, loss.path, &[text]));
    }

    /// Labels the cross at the end of a path, away from that path and from the vertical links.
    /// Returns false if there is no room.
    pub fn label_loss(
        &self,
        scene: &mut Scene,
        (start, end): (Point, Point),
        texts: &[&str],
    ) -> bool {
        let (dx, style) = if start.x < end.x { (4.0, LABEL.end()) } else { (-4.0, LABEL) };
        let at = end.offset(dx, if start.y < end.y - 1.0 { 20.0 } else { -20.0 });
        let has_room = |text: &&str| {
            let rect = extent(at, text, style);
            let is_across = |it: &&Point| (rect.x - 4.0..rect.right() + 4.0).contains(&it.x);
            let across = || self.layout.positions.iter().filter(is_across);
            let is_on_link = across().any(|it| it.y < at.y) && across().any(|it| it.y > at.y);
            self.has_room(scene, rect, None) && !is_on_link
        };
        let text = texts.iter().copied().find(has_room);
        text.and_then(|text| try_fit(scene, self.area, at, &[text], style)).is_some()
    }
}
