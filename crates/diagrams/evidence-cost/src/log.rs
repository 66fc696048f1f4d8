//! The messages and events of one auxiliary run, in the same form for every kind of evidence.

use super::params::EvidenceKind;
use i18n::tr;
use machine::{NodeId, Time};
use protocols::detector::attestation::{self, Attestation, SUBJECT};
use protocols::detector::estimate::Method;
use protocols::detector::monitor::{HeartbeatMonitor, Msg};
use protocols::detector::swim;
use protocols::store::client::{Note, WireMessage};
use protocols::store::lock::{self, Lock, PeerMessage};
use sim::{InFlightMessage, SimEvent};
use store_kit::cluster::Cluster;

/// The largest number of logged messages.
const MESSAGES_MAX: usize = 20_000;

/// The purpose of a message.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Purpose {
    Renew,
    Acquire,
    Grant,
    Deny,
    Heartbeat,
    Ping,
    Read,
    Reply,
    Signature,
    Certificate,
}

impl Purpose {
    /// Returns the word on the message's token.
    pub fn word(self) -> &'static str {
        match self {
            Self::Renew => tr!("message" => "renew"),
            Self::Acquire => tr!("message" => "lock?"),
            Self::Grant => tr!("lease"),
            Self::Deny => tr!("denied"),
            Self::Heartbeat => tr!("message" => "alive"),
            Self::Ping => tr!("message" => "ping"),
            Self::Read => tr!("message" => "read"),
            Self::Reply => tr!("message" => "ok"),
            Self::Signature => tr!("message" => "signed"),
            Self::Certificate => tr!("message" => "certificate"),
        }
    }
}

/// A message of the run.
#[derive(Clone, Copy)]
pub struct Flight {
    pub id: u32,
    pub from: NodeId,
    pub to: NodeId,
    pub sent: Time,
    /// The time of its arrival or loss.
    pub ended: Time,
    /// True if the network loses it.
    pub is_lost: bool,
    pub purpose: Purpose,
}

/// A change in a node's state.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Change {
    /// The node starts a new lifetime of its evidence about another node.
    Renewed(NodeId),
    /// The lease expires at the lock service.
    Expired,
    /// The node starts or stops relying on the lease.
    Holds(bool),
    /// The node starts or stops suspecting the monitored node.
    Suspects(bool),
}

/// The record of a run.
pub struct Log {
    pub kind: EvidenceKind,
    /// The messages, in the order in which they were sent.
    pub flights: Vec<Flight>,
    /// The changes, in time order for each node.
    pub changes: Vec<(Time, NodeId, Change)>,
}

impl Log {
    /// Creates a log of one kind's messages.
    pub fn new(kind: EvidenceKind) -> Self {
        Self { kind, flights: Vec::new(), changes: Vec::new() }
    }

    fn send<M>(&mut self, message: &InFlightMessage<M>, purpose: Purpose) {
        let &InFlightMessage { id, from, to, sent, due: ended, loss, .. } = message;
        if self.flights.len() < MESSAGES_MAX {
            let is_lost = loss.is_some();
            self.flights.push(Flight { id: id.0, from, to, sent, ended, is_lost, purpose });
        }
    }

    /// Records an event of quorum reads or certificates.
    pub fn on_quorum_event(&mut self, at: Time, event: &SimEvent<'_, Attestation>) {
        use attestation::Message::{Answer, Certificate, Request};
        match *event {
            SimEvent::Sent(message) => {
                let purpose = match message.msg {
                    Request(_) if message.from == SUBJECT => Purpose::Heartbeat,
                    Request(_) => Purpose::Read,
                    Answer(..) if self.kind == EvidenceKind::Certificate => Purpose::Signature,
                    Answer(..) => Purpose::Reply,
                    Certificate(_) => Purpose::Certificate,
                };
                self.send(message, purpose);
            }
            SimEvent::Arrived(message) if matches!(message.msg, Certificate(_)) => {
                self.changes.push((at, message.to, Change::Renewed(SUBJECT)));
            }
            // The protocol reports no successful read, but an expiry reveals when its timer began.
            SimEvent::TimedOut(node, attestation::Timer::Expiry, set) => self.changes.extend([
                (set, node, Change::Renewed(SUBJECT)),
                (set, node, Change::Suspects(false)),
                (at, node, Change::Suspects(true)),
            ]),
            _ => {}
        }
    }

    /// Records an event of heartbeats or of SWIM, which share a run.
    pub fn on_heartbeat_event(&mut self, at: Time, event: &SimEvent<'_, HeartbeatMonitor>) {
        let is_swim = self.kind == EvidenceKind::Swim;
        let method = if is_swim { Method::Swim } else { Method::Fixed };
        match *event {
            SimEvent::Sent(message) if matches!(message.msg, Msg::Swim(_)) == is_swim => {
                let purpose = match &message.msg {
                    Msg::Swim(msg) if msg.kind == swim::Kind::Ack => Purpose::Reply,
                    Msg::Swim(_) | Msg::Probe => Purpose::Ping,
                    Msg::Alive(_) | Msg::Suspects(_) => Purpose::Heartbeat,
                };
                self.send(message, purpose);
            }
            SimEvent::Arrived(message)
                if !is_swim && message.from == SUBJECT && matches!(message.msg, Msg::Alive(_)) =>
            {
                self.changes.push((at, message.to, Change::Renewed(SUBJECT)));
            }
            SimEvent::Noted(node, note) if note.node == SUBJECT && note.method == method => {
                self.changes.push((at, node, Change::Suspects(note.suspects)));
            }
            _ => {}
        }
    }

    /// Records an event of a lock. Messages to and from the storage are no evidence.
    pub fn on_lock_event(&mut self, at: Time, event: &SimEvent<'_, Cluster<Lock>>) {
        match *event {
            SimEvent::Sent(message) => {
                let WireMessage::Peer(peer) = &message.msg else { return };
                let purpose = match peer {
                    PeerMessage::Acquire(_) if message.from == SUBJECT => Purpose::Renew,
                    PeerMessage::Acquire(_) => Purpose::Acquire,
                    PeerMessage::Grant(..) => Purpose::Grant,
                    PeerMessage::Deny(..) => Purpose::Deny,
                    _ => return,
                };
                self.send(message, purpose);
            }
            SimEvent::Noted(node, Note::Server(note)) => {
                let change = match *note {
                    lock::Note::Granted(_, holder) => Change::Renewed(holder),
                    lock::Note::Ended(_) => Change::Expired,
                    lock::Note::StartedRelying(_) => Change::Holds(true),
                    lock::Note::StoppedRelying(_) => Change::Holds(false),
                    _ => return,
                };
                self.changes.push((at, node, change));
            }
            _ => {}
        }
    }
}
