//! The lost messages in the picture of a cluster. Each is a path that ends in a cross.
//!
//! A *boundary* is the line of a partition between two zones. All messages that one replica loses
//! there share one path. Most crosses soon disappear, but the one for the newest value stays, with
//! that value, for as long as the partition keeps it from the other side.

use super::large_cluster::LargeCluster;
use super::messages::HIT_REACH;
use crate::cluster::analysis::connectivity_at;
use crate::cluster::snapshot::EndedMessage;
use crate::cluster::store::{MessageKind, SHOWN_KEY};
use crate::cluster::text;
use diagram_kit::lanes::LOST;
use diagram_kit::parts::label::{extent, try_fit};
use diagram_kit::parts::pill::pill;
use figure::RunTarget;
use i18n::tr;
use machine::NodeId;
use protocols::store::client::Value;
use scene::{Hit, Point, Rect, Scene, Shape, Style, TextStyle, Token, metrics};

/// The largest number of losses that are drawn.
const LOSSES_MAX: usize = 12;

/// The distances from a cross to its boundary, and from a path to the replicas that it passes.
const BOUNDARY_GAP: f32 = 14.0;
const CLEARANCE: f32 = 5.0;

/// Half the width of the label of a short value.
const VALUE_REACH: f32 = 23.0;

const LABEL: TextStyle = TextStyle::new(13.0).bold().token(Token::Red);

/// A lost message.
pub struct Loss {
    id: u32,
    pub sender: NodeId,
    /// The newest value, if the message should have carried it across a boundary.
    pub value: Option<Value>,
    /// The path from the sender to the point of the loss.
    path: (Point, Point),
}

/// Returns the centre of a label that is beside the cross at `end`, on the side of `start`.
fn content_position(start: Point, end: Point, half_width: f32) -> Point {
    end.offset((half_width + 24.0).copysign(start.x - end.x), 0.0)
}

impl LargeCluster<'_> {
    /// Returns the point at which a boundary stops a message, if one does. The way there passes
    /// through no replica or client, and leaves room for a value, if possible.
    pub fn end_at_boundary(&self, (from, to): (NodeId, NodeId)) -> Option<Point> {
        let (snapshot, start) = (self.input.snapshot, self.position(from));
        let boundary = self.boundary_between(start, self.position(to));
        let boundary = boundary.filter(|_| snapshot.blocked_links.is_blocked(from, to))?;
        let x = boundary - BOUNDARY_GAP.copysign(boundary - start.x);
        let (_, group) = self.layout.groups.iter().find(|(_, group)| group.contains(from))?;
        let heights = || group.iter().map(|id| self.position(id).y);
        let (top, bottom) = (heights().fold(start.y, f32::min), heights().fold(start.y, f32::max));
        let is_clear = |end: &Point| {
            let mut others = snapshot.all_servers().without(from).iter();
            let reach = self.layout.radius + CLEARANCE;
            others.all(|id| self.position(id).distance_to_line(start, *end) > reach)
                && !self.crosses_client((start, *end))
        };
        let has_room = |end: &Point| {
            let content =
                Rect::around(content_position(start, *end, VALUE_REACH), VALUE_REACH, 10.0);
            group.iter().all(|id| content.distance(self.position(id)) > self.layout.radius)
        };
        let flaws = |end: &Point| {
            let length = start.distance(*end) - self.layout.radius;
            (!is_clear(end) || length < BOUNDARY_GAP, !has_room(end), length < 3.5 * VALUE_REACH)
        };
        let heights = [start.y, f32::midpoint(top, bottom), bottom, top];
        heights.map(|y| Point::new(x, y)).into_iter().min_by_key(flaws)
    }

    /// Returns true if a path passes through a client's box at which it neither starts nor ends.
    fn crosses_client(&self, (start, end): (Point, Point)) -> bool {
        self.layout.clients.iter().any(|client| {
            client.distance(start).min(client.distance(end)) > 0.5
                && (1..16).any(|step| client.contains(start.lerp(end, step as f32 / 16.0)))
        })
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
            // A failed link has a cross of its own, and a boundary needs only a brief one.
            let is_expected = snapshot.blocked_links.is_blocked(message.ends.0, message.ends.1)
                && (message.ended + window / 14 < snapshot.at
                    || self.end_at_boundary(message.ends).is_none()
                    || self.candidates.len() > 1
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

    /// Draws the lost messages, and labels the first one that has room.
    pub fn draw_losses(&self, scene: &mut Scene, losses: &[Loss]) {
        let mut is_labelled = false;
        // In a low picture, the values of the replicas are enough to show a blocked write.
        for loss in losses.iter().filter(|it| it.value.is_none() || !self.layout.is_compact) {
            let (start, end) = loss.path;
            let content = loss.value.and_then(|value| {
                let text = text::assignment(SHOWN_KEY, value);
                let half_width = metrics::text_width(&text, LABEL.font) / 2.0 + 8.0;
                let at = content_position(start, end, half_width);
                let has_room = self.has_room(scene, Rect::around(at, half_width, 10.0), None);
                has_room.then_some((text, at))
            });
            let token = if loss.value.is_some() { Token::Blue } else { Token::Muted };
            let line = Style::stroke(token, 1.5);
            if let Some((_, at)) = content {
                scene.line(start, at, line);
                scene.line(at, end.toward(at, 12.0), line);
                scene.arrow_head(at, end.toward(at, 8.0), 5.0, Style::fill(token));
            } else if !self.crosses_client(loss.path) {
                scene.line(start, end, line.dashed());
            }
            let content = content.and_then(|(text, at)| pill(scene, at, &text, token, true));
            scene.circle(end, 7.0, Style::fill(Token::Surface));
            scene.mark(end, Shape::Cross, 5.0, Style::stroke(Token::Red, 2.5));
            is_labelled = is_labelled
                || self.label_loss(
                    scene,
                    (start, end),
                    [tr!("message lost"), tr!("message" => "lost")],
                );
            let cross = Rect::around(end, HIT_REACH, HIT_REACH);
            let bounds = content.map_or(cross, |content| content.union(cross));
            let hit = Hit::pointer_only(RunTarget::Message(loss.id), tr!("message lost"), bounds);
            scene.add_hit(hit.symbol(LOST));
        }
    }

    /// Labels the cross at the end of a path, away from that path and from the vertical links.
    /// Returns false if there is no room.
    pub fn label_loss(
        &self,
        scene: &mut Scene,
        (start, end): (Point, Point),
        texts: [&str; 2],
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
        let text = texts.into_iter().find(has_room);
        text.and_then(|text| try_fit(scene, self.area, at, &[text], style)).is_some()
    }
}
