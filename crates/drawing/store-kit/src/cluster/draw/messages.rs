//! The messages in the picture of a cluster. A message travels as a labelled pill where there is
//! room, and as a small symbol elsewhere.
//!
//! A *pill* is a short text in a rounded outline. A *boundary* is the line of a partition between
//! two zones of replicas. *Routine* messages, such as heartbeats, have no label and no trail.

use super::large_cluster::LargeCluster;
use super::losses::Loss;
use super::{ViewInput, glyph, message_symbol, pill_style};
use crate::cluster::snapshot::InFlightView;
use crate::cluster::store::{MessageKind, Role};
use diagram_kit::parts::label;
use diagram_kit::parts::pill::pill;
use diagram_kit::parts::text::name;
use figure::RunTarget;
use i18n::tr;
use machine::{NodeId, Time};
use scene::{Hit, Point, Rect, Scene, Style, TextStyle, metrics};

/// The largest number of messages that are drawn.
const MESSAGES_MAX: usize = 200;

/// With more messages in flight, not counting the routine ones, none has a label or a trail.
const LABELLED_MAX: usize = 12;

/// The largest number of labels on messages.
const PILLS_MAX: usize = 4;

/// In a larger cluster, searching the texts for each symbol would take too long.
const SEARCHED_MAX: usize = 15;

/// Half the height of a pill, with a margin.
const PILL_REACH: f32 = 12.0;

/// The space between a pill's text and each of its ends.
const PILL_PADDING: f32 = 9.0;

/// The distance from a pill to the ends of its path, or to its message if it is beside the path.
const PILL_GAP: f32 = 9.0;

/// Half the size of the hit area of a message's symbol or cross.
pub const HIT_REACH: f32 = 7.0;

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
}

/// The position at which a pill was drawn.
#[derive(Clone, Copy)]
struct PlacedPill {
    rect: Rect,
    /// True if the pill replaces the message's symbol, and false if it is beside that symbol.
    is_on_path: bool,
}

impl LargeCluster<'_> {
    /// Returns the path of a message. A lost message ends at a boundary, or else halfway.
    pub fn path(&self, (from, to): (NodeId, NodeId), is_lost: bool) -> (Point, Point) {
        let snapshot = self.input.snapshot;
        // The point of `node`'s outline that faces `other`. Clients follow the servers' ids.
        let edge = |node: NodeId, other: Point| match node.index().checked_sub(snapshot.servers) {
            Some(client) => self.layout.clients[client].nearest(other),
            None => self.position(node).toward(other, self.layout.radius),
        };
        if is_lost && let Some(end) = self.end_at_boundary((from, to)) {
            return (edge(from, end), end);
        }
        let (start, end) = (edge(from, self.position(to)), edge(to, self.position(from)));
        (start, if is_lost { start.lerp(end, 0.5) } else { end })
    }

    /// Returns true if a message is routine, or belongs to an election that is not shown.
    pub fn is_routine(&self, kind: MessageKind, (from, to): (NodeId, NodeId), sent: Time) -> bool {
        let is_hidden = |id: NodeId| {
            self.node(id).server.role == Role::Candidate && !self.candidates.contains(id)
        };
        match kind {
            MessageKind::Query => is_hidden(from),
            MessageKind::Vote => is_hidden(to),
            _ => self.input.snapshot.is_routine(kind, (from, to), sent),
        }
    }

    /// Places the messages in flight. If they get labels, those that will arrive come first.
    pub fn flights(&self, losses: &[Loss]) -> Vec<Flight> {
        let snapshot = self.input.snapshot;
        let to_flight = |message: &InFlightView| {
            let InFlightView { kind, ends: (from, to), sent, will_be_lost, .. } = *message;
            let is_routine = self.is_routine(kind, (from, to), sent);
            let is_blocked = will_be_lost && snapshot.blocked_links.is_blocked(from, to);
            // A mark at the boundary already stands for the repetitions of a blocked write.
            let is_repetition = is_blocked
                && kind == MessageKind::Append
                && losses.iter().any(|loss| loss.sender == from && loss.value.is_some());
            if is_repetition || is_routine && (is_blocked || self.layout.is_compact) {
                return None;
            }
            let is_election = matches!(kind, MessageKind::Query | MessageKind::Vote);
            // During an election, the steady traffic is only its background.
            // The votes of rival candidates are too many to label.
            let is_subject = if is_election {
                self.candidates.len() <= 1
            } else {
                self.input.is_scripted || self.candidates.is_empty()
            };
            let kind = if is_routine && kind != MessageKind::Gossip {
                MessageKind::Heartbeat
            } else {
                kind
            };
            Some(Flight {
                message: InFlightView { kind, ..*message },
                path: self.path((from, to), will_be_lost),
                // A lost message's progress stops at 0.5, which is the end of its shortened path.
                progress: message.progress(snapshot.at) * if will_be_lost { 2.0 } else { 1.0 },
                is_labelled: !is_routine && is_subject,
            })
        };
        let mut flights: Vec<Flight> =
            snapshot.in_flight.iter().take(MESSAGES_MAX).filter_map(to_flight).collect();
        if flights.iter().filter(|flight| flight.is_labelled).count() > LABELLED_MAX {
            flights.iter_mut().for_each(|flight| flight.is_labelled = false);
        } else {
            machine::sort_by_key(&mut flights, |flight| {
                (flight.message.will_be_lost, flight.message.id)
            });
        }
        flights
    }

    /// Draws the paths that the labelled messages have covered.
    pub fn draw_trails(&self, scene: &mut Scene, flights: &[Flight]) {
        let has_trails = self.layout.radius >= TRAIL_RADIUS_MIN;
        for flight in flights.iter().filter(|flight| flight.is_labelled && has_trails) {
            let ((start, _), (token, _)) = (flight.path, pill_style(flight.message.kind));
            let style = Style::stroke(token, 1.5);
            let style = if flight.message.is_held { style.dashed() } else { style };
            scene.line(start, flight.position(), style);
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
            let has_pill = flight.is_labelled && pills.len() < PILLS_MAX;
            let pill_text = if has_pill { label(id) } else { String::new() };
            let pill = self.draw_pill(scene, flight, &pill_text, &pills);
            if kind == MessageKind::Heartbeat && scene.print {
                continue;
            }
            if pill.is_none_or(|pill| !pill.is_on_path) {
                symbols.push((at, kind));
            }
            let text = tr!(
                "Message from {from} to {to}",
                from = name(*names, from),
                to = name(*names, to)
            );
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
        // A symbol passes behind the texts and the replicas.
        for &(at, kind) in &symbols {
            let covers = |center: &Point| center.distance(at) < self.layout.radius - 1.0;
            if !pills.iter().any(|(.., rect)| rect.contains(at))
                && (snapshot.servers > SEARCHED_MAX
                    || label::is_free(scene, Rect::around(at, 4.0, 4.0)))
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
        let (token, filled) = pill_style(flight.message.kind);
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
