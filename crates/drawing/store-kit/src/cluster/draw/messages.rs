//! The messages in the picture of a cluster.
//!
//! A *boundary* is the line of a partition between two zones of replicas. *Routine* messages, such
//! as heartbeats, are faint dots.

use super::large_cluster::LargeCluster;
use super::losses::Loss;
use super::{ViewInput, message_symbol};
use crate::cluster::Purpose;
use crate::cluster::snapshot::InFlightView;
use crate::cluster::store::{MessageKind, Role};
use diagram_kit::cast::{self, Client, Line, Message};
use diagram_kit::parts::text::name;
use figure::RunTarget;
use i18n::tr;
use machine::{NodeId, Time};
use scene::{Hit, Point, Scene};

/// The largest number of messages that are drawn.
const MESSAGES_MAX: usize = 200;

/// With more messages in flight, not counting the routine ones, all are faint.
const LABELLED_MAX: usize = 12;

/// The largest number of tokens with a text in steady traffic. People follow about four moving things.
const TEXTS_MAX: usize = 4;

/// The smallest radius of the replicas at which messages are tokens.
const TOKEN_RADIUS_MIN: f32 = 9.0;

/// A message in flight, placed in the picture.
pub struct Flight {
    message: InFlightView,
    /// The start and the end of its path, which is shorter if the message will be lost.
    path: Line,
    /// The share of the path that it has covered.
    progress: f32,
    is_labelled: bool,
}

impl LargeCluster<'_> {
    /// Returns the path of a message. A lost message ends at a boundary, or else short of its receiver.
    pub fn path(&self, (from, to): (NodeId, NodeId), is_lost: bool) -> Line {
        let snapshot = self.input.snapshot;
        // The point of `node`'s outline that faces `other`. Clients follow the servers' ids.
        let edge = |node: NodeId, other: Point| match node.index().checked_sub(snapshot.servers) {
            Some(client) => Client::port(self.layout.clients[client], other),
            None => self.position(node).toward(other, self.layout.radius),
        };
        if is_lost && let Some(end) = self.end_at_boundary((from, to)) {
            return (edge(from, end), end);
        }
        let (start, end) = (edge(from, self.position(to)), edge(to, self.position(from)));
        (start, if is_lost { start.lerp(end, 0.7) } else { end })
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

    /// Returns true if a script's message can no longer affect an outcome. As a token, it would look
    /// like the cause of an answer that the client already has.
    fn is_aftermath(&self, id: u32) -> bool {
        let ViewInput { record, analysis, snapshot, .. } = self.input;
        let Some(message) = record.messages.get(id) else { return false };
        let mut pending = analysis
            .operations()
            .iter()
            .filter(|it| it.invoked <= message.sent && it.ended_by(snapshot.at).is_none());
        matches!(message.purpose, Purpose::Query | Purpose::Found(_) | Purpose::Ack)
            && pending.next().is_none()
    }

    /// Places the messages in flight. If they get labels, those that will arrive come first.
    pub fn flights(&self, scene: &Scene, losses: &[Loss]) -> Vec<Flight> {
        let snapshot = self.input.snapshot;
        let to_flight = |message: &InFlightView| {
            let InFlightView { kind, ends: (from, to), sent, will_be_lost, .. } = *message;
            let is_key = scene.beat.key_messages.contains(&RunTarget::Message(message.id).into());
            let is_routine = !is_key && self.is_routine(kind, (from, to), sent);
            let is_blocked = will_be_lost && snapshot.blocked_links.is_blocked(from, to);
            // A mark at the boundary already stands for the repetitions of a blocked write.
            let is_repetition = is_blocked
                && kind == MessageKind::Append
                && losses.iter().any(|loss| loss.sender == from && loss.is_blocked_value);
            let is_aftermath = self.is_aftermath(message.id);
            let is_episode = self.input.record.initial_write.is_some();
            if (is_repetition || is_aftermath && is_episode) && !is_key
                || is_routine && (is_blocked || self.layout.is_compact)
            {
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
                is_labelled: is_key || !is_routine && is_subject && !is_aftermath,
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

    /// Draws the messages in flight.
    pub fn draw_flights(&self, scene: &mut Scene, flights: &[Flight]) {
        let ViewInput { names, selected, token, is_scripted, .. } = self.input;
        let has_tokens = self.layout.radius >= TOKEN_RADIUS_MIN;
        let mut count = 0;
        for &Flight { message, path, progress, is_labelled } in flights {
            let InFlightView { id, ends: (from, to), kind, .. } = message;
            let target = RunTarget::Message(id);
            let bounds = if is_labelled && has_tokens {
                let mut value = token(id);
                count += 1;
                let is_cramped = self.layout.is_compact && from.max(to).0 < names.servers;
                if (count > TEXTS_MAX || is_cramped) && !is_scripted {
                    value.text.clear();
                }
                Message { target: target.into(), value }.draw(scene, path, progress)
            } else if kind == MessageKind::Heartbeat && scene.print {
                continue;
            } else {
                cast::faint_dot(scene, path.0.lerp(path.1, progress))
            };
            let text = tr!(
                "Message from {from} to {to}",
                from = name(*names, from),
                to = name(*names, to)
            );
            // The keyboard reaches only the messages that enter or leave the selection.
            let focusable = selected.contains(from) != selected.contains(to);
            scene.add_hit(Hit {
                focusable,
                ..Hit::new(target, text, bounds).symbol(message_symbol(kind))
            });
        }
    }
}
