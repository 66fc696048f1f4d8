//! The messages in the picture of a cluster. A message travels as a labelled pill where there is
//! room, and as a small symbol elsewhere. A lost message ends in a cross.
//!
//! A *pill* is a short text in a rounded outline. A *boundary* is the line of a partition between
//! two zones of replicas. *Routine* messages, such as heartbeats, have no label and no trail.

use super::large_cluster::LargeCluster;
use super::{ViewInput, glyph, message_symbol};
use crate::kit::cluster::analysis::connectivity_at;
use crate::kit::cluster::snapshot::InFlightView;
use crate::kit::cluster::store::MessageKind;
use crate::kit::lanes::LOST;
use crate::kit::parts::label::{self, first_fit};
use crate::kit::parts::pill::pill;
use figure::RunTarget;
use machine::NodeId;
use scene::{Hit, Point, Rect, Scene, Shape, Style, TextStyle, Token, metrics};

/// The largest numbers of messages and of losses that are drawn.
const MESSAGES_MAX: usize = 200;
const LOSSES_MAX: usize = 12;

/// With more messages in flight, not counting the routine ones, none has a label or a trail.
const LABELLED_MAX: usize = 12;

/// Half the height of a pill, with a margin.
const PILL_REACH: f32 = 12.0;

/// The space between a pill's text and each of its ends.
const PILL_PADDING: f32 = 9.0;

/// The distance from a pill to the ends of its path, or to its message if it is beside the path.
const PILL_GAP: f32 = 9.0;

/// Half the size of the hit area of a message's symbol or cross.
const HIT_REACH: f32 = 7.0;

/// The smallest radius of the replicas at which messages have trails.
const TRAIL_RADIUS_MIN: f32 = 9.0;

/// A message in flight, placed in the picture.
pub struct Flight {
    message: InFlightView,
    /// The start and the end of its path, which is shorter if the message will be lost.
    path: (Point, Point),
    /// The share of the path that it has covered.
    progress: f32,
    is_labelled: bool,
}

impl Flight {
    fn position(&self) -> Point {
        let (start, end) = self.path;
        start.lerp(end, self.progress)
    }

    /// Returns the colour of the label, and true if the message is a request.
    fn label_style(&self) -> (Token, bool) {
        match self.message.kind {
            MessageKind::Read | MessageKind::Write => (Token::Cyan, true),
            MessageKind::Response => (Token::Cyan, false),
            MessageKind::Append => (Token::Blue, true),
            MessageKind::Ack => (Token::Blue, false),
            MessageKind::Query => (Token::Ink, true),
            _ => (Token::Ink, false),
        }
    }
}

/// A recently lost message, with its path from the sender to the point of the loss.
pub struct Loss {
    id: u32,
    path: (Point, Point),
}

/// The position at which a pill was drawn.
#[derive(Clone, Copy)]
struct PlacedPill {
    rect: Rect,
    /// True if the pill replaces the message's symbol, and false if it is beside that symbol.
    is_on_path: bool,
}

impl LargeCluster<'_> {
    /// Returns the horizontal position of each boundary between two zones.
    fn boundaries(&self) -> impl Iterator<Item = f32> {
        let rects = self.layout.zones.iter().map(|(rect, _)| rect);
        rects.clone().zip(rects.skip(1)).map(|(left, right)| f32::midpoint(left.right(), right.x))
    }

    /// Returns the path of a message. A lost message ends at the first boundary that it meets, or
    /// else halfway.
    fn path(&self, (from, to): (NodeId, NodeId), lost: bool) -> (Point, Point) {
        let snapshot = self.input.snapshot;
        // The point of `node`'s outline that faces `other`. Clients follow the servers' ids.
        let edge = |node: NodeId, other: NodeId| match node.index().checked_sub(snapshot.servers) {
            Some(client) => self.layout.clients[client].nearest(self.position(other)),
            None => self.position(node).toward(self.position(other), self.layout.radius),
        };
        let (start, end) = (edge(from, to), edge(to, from));
        if !lost {
            return (start, end);
        }
        let shares = self.boundaries().map(|x| (x - start.x) / (end.x - start.x));
        let first = shares.filter(|share| (0.0..=1.0).contains(share)).reduce(f32::min);
        let share = first.filter(|_| snapshot.blocked_links.is_blocked(from, to)).unwrap_or(0.5);
        (start, start.lerp(end, share))
    }

    /// Places the messages in flight. If they get labels, the oldest comes first.
    pub fn flights(&self) -> Vec<Flight> {
        let snapshot = self.input.snapshot;
        let to_flight = |message: &InFlightView| {
            let is_routine = snapshot.is_routine(message.kind, message.ends, message.sent);
            let is_heartbeat_ack = is_routine && message.kind == MessageKind::Ack;
            let kind = if is_heartbeat_ack { MessageKind::Heartbeat } else { message.kind };
            Flight {
                message: InFlightView { kind, ..*message },
                path: self.path(message.ends, message.will_be_lost),
                // A lost message's progress stops at 0.5, which is the end of its shortened path.
                progress: message.progress(snapshot.at)
                    * if message.will_be_lost { 2.0 } else { 1.0 },
                is_labelled: !is_routine,
            }
        };
        let mut flights: Vec<Flight> =
            snapshot.in_flight.iter().take(MESSAGES_MAX).map(to_flight).collect();
        if flights.iter().filter(|flight| flight.is_labelled).count() > LABELLED_MAX {
            flights.iter_mut().for_each(|flight| flight.is_labelled = false);
        } else {
            machine::sort_by_key(&mut flights, |flight| flight.message.id);
        }
        flights
    }

    /// Places the latest loss on each link, if it is at most a few message delays old.
    pub fn losses(&self) -> Vec<Loss> {
        let snapshot = self.input.snapshot;
        let since = snapshot.at.saturating_sub(self.input.message_window / 3);
        let recent =
            snapshot.ended_messages.iter().rev().take_while(|message| message.ended >= since);
        let (mut links, mut losses) = (Vec::new(), Vec::new());
        for message in recent.filter(|message| message.lost && message.kind != MessageKind::Gossip)
        {
            // A cross from before a partition started or healed would move with the boundary.
            let changes = &self.input.record.connectivity_changes;
            let next = changes.get(changes.partition_point(|change| change.at <= message.ended));
            if losses.len() == LOSSES_MAX || next.is_some_and(|change| change.at <= snapshot.at) {
                break;
            }
            // After a heal, the cross of a message that left before it would look like a new fault.
            let network = connectivity_at(self.input.record, snapshot.at);
            let predates_heal = !network.is_partitioned && message.sent < network.at;
            if !predates_heal && !links.contains(&message.ends) {
                links.push(message.ends);
                losses.push(Loss { id: message.id, path: self.path(message.ends, true) });
            }
        }
        losses
    }

    /// Draws the paths that the labelled and the lost messages have covered.
    pub fn draw_paths(&self, scene: &mut Scene, flights: &[Flight], losses: &[Loss]) {
        for Loss { path: (start, end), .. } in losses {
            scene.line(*start, *end, Style::stroke(Token::Muted, 1.0).dashed());
        }
        let has_trails = self.layout.radius >= TRAIL_RADIUS_MIN;
        for flight in flights.iter().filter(|flight| flight.is_labelled && has_trails) {
            let ((start, _), (token, _)) = (flight.path, flight.label_style());
            scene.line(start, flight.position(), Style::stroke(token, 1.5));
        }
    }

    /// Draws a cross for each loss, and labels the highest one that has room.
    pub fn draw_losses(&self, scene: &mut Scene, losses: &[Loss]) {
        let mut label_positions = Vec::new();
        for Loss { id, path: (start, at) } in losses {
            let bounds = Rect::around(*at, HIT_REACH, HIT_REACH);
            if !self.has_room(scene, bounds.inset(2.0, 0.0), None) {
                continue;
            }
            scene.circle(*at, 7.5, Style::fill(Token::Surface));
            scene.mark(*at, Shape::Cross, 4.5, Style::stroke(Token::Red, 2.0));
            let hit = Hit::pointer_only(RunTarget::Message(*id), "message lost", bounds);
            scene.add_hit(hit.symbol(LOST));
            // The label goes above the cross, on the sender's side.
            label_positions.push(at.offset(if start.x < at.x { -24.0 } else { 24.0 }, -13.0));
        }
        let free = label_positions
            .iter()
            .filter(|at| self.has_room(scene, Rect::around(**at, 13.0, 8.0), None));
        if let Some(at) = free.min_by_key(|at| at.y as i32) {
            let style = TextStyle::new(13.0).middle().token(Token::Red);
            first_fit(scene, self.area, *at, &["lost"], style);
        }
    }

    /// Draws the messages in flight.
    pub fn draw_flights(&self, scene: &mut Scene, flights: &[Flight]) {
        let ViewInput { snapshot, names, selected, label, .. } = self.input;
        // The sender, the text and the rectangle of each pill drawn so far.
        let mut pills: Vec<(NodeId, String, Rect)> = Vec::new();
        let mut symbols = Vec::new();
        for flight in flights {
            let InFlightView { id, ends: (from, to), kind, .. } = flight.message;
            let at = flight.position();
            let pill_text = if flight.is_labelled { label(id) } else { String::new() };
            let pill = self.draw_pill(scene, flight, &pill_text, &pills);
            if pill.is_none_or(|pill| !pill.is_on_path) {
                symbols.push((at, kind));
            }
            let text = format!("Message from {} to {}", names.name(from), names.name(to));
            let symbol = Rect::around(at, HIT_REACH, HIT_REACH);
            let bounds = match pill {
                Some(pill) if pill.is_on_path => pill.rect,
                Some(pill) => pill.rect.union(symbol),
                None => symbol,
            };
            let hit = Hit::new(RunTarget::Message(id), text, bounds);
            // The keyboard reaches only the messages that enter or leave the selection.
            let focusable = selected.contains(from) != selected.contains(to);
            scene.add_hit(Hit { focusable, ..hit.symbol(message_symbol(kind)) });
            pills.extend(pill.map(|pill| (from, pill_text, pill.rect)));
        }
        // A symbol passes behind the pills and the replicas.
        for (at, kind) in symbols {
            let covers = |center: &Point| center.distance(at) < self.layout.radius - 1.0;
            if !pills.iter().any(|(.., rect)| rect.contains(at))
                && !self.layout.positions[..snapshot.servers].iter().any(covers)
            {
                let (shape, size, style) = glyph(kind);
                scene.mark(at, shape, size, style);
            }
        }
    }

    /// Draws a message's pill on its path, or else beside it, if there is room. A pill never
    /// overlaps a partition's boundary, because the message would seem to cross it.
    fn draw_pill(
        &self,
        scene: &mut Scene,
        flight: &Flight,
        text: &str,
        earlier: &[(NodeId, String, Rect)],
    ) -> Option<PlacedPill> {
        let (start, end) = flight.path;
        let (token, filled) = flight.label_style();
        let length = start.distance(end);
        if text.is_empty() || length < 1.0 {
            return None;
        }
        let half_width =
            metrics::text_width(text, TextStyle::new(13.0).bold().font) / 2.0 + PILL_PADDING;
        let is_free = |scene: &Scene, at: Point| {
            let rect = Rect::around(at, half_width, PILL_REACH - 1.0);
            !earlier.iter().any(|(.., other)| other.overlaps(rect))
                && !self.boundaries().any(|x| rect.x < x && x < rect.right())
                && label::is_free(scene, rect.inset(-3.0, -2.0))
                && self.has_room(scene, rect, None)
        };
        // The distance from the centre of the pill to its outline, along the path.
        let (dx, dy) = ((end.x - start.x).abs() / length, (end.y - start.y).abs() / length);
        let reach = (half_width / dx).min(PILL_REACH / dy);
        let margin = reach + PILL_GAP;
        let on_path = start.toward(end, margin).lerp(end.toward(start, margin), flight.progress);
        if length > 2.0 * margin && is_free(scene, on_path) {
            let rect = pill(scene, on_path, text, token, filled)?;
            scene.arrow_head(start, on_path.toward(end, reach + 8.0), 5.0, Style::fill(token));
            return Some(PlacedPill { rect, is_on_path: true });
        }
        // One pill is enough for all messages of a broadcast.
        let (sender, _) = flight.message.ends;
        if earlier.iter().any(|(from, other_text, _)| *from == sender && other_text == text) {
            return None;
        }
        let (at, aside) = (flight.position(), half_width + PILL_GAP);
        let (one_row, two_rows) = (21.0, 44.0);
        let offsets = [
            (0.0, -one_row),
            (0.0, one_row),
            (aside, 0.0),
            (-aside, 0.0),
            (0.0, -two_rows),
            (0.0, two_rows),
        ];
        let center =
            offsets.into_iter().map(|(x, y)| at.offset(x, y)).find(|at| is_free(scene, *at))?;
        let rect = pill(scene, center, text, token, filled)?;
        scene.line(at, rect.nearest(at), Style::stroke(token, 1.0));
        Some(PlacedPill { rect, is_on_path: false })
    }
}
