//! The messages and events of one auxiliary run, in the same form for every kind of evidence.

use super::params::EvidenceKind;
use diagram_kit::record::{LoggedMessage, MessageLog};
use i18n::tr;
use machine::{NodeId, Time};
use protocols::detector::attestation::{self, Attestation, SUBJECT};
use protocols::detector::estimate::Method;
use protocols::detector::monitor::{HeartbeatMonitor, Msg};
use protocols::detector::swim;
use protocols::store::client::{Note, WireMessage};
use protocols::store::lock::{self, Lock, PeerMessage};
use sim::SimEvent;
use store_kit::cluster::Cluster;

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
pub type Flight = LoggedMessage<Purpose>;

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
    pub messages: MessageLog<Purpose>,
    /// The changes, in time order for each node.
    pub changes: Vec<(Time, NodeId, Change)>,
}

impl Log {
    /// Creates a log of one kind's messages.
    pub fn new(kind: EvidenceKind) -> Self {
        Self { kind, messages: MessageLog::default(), changes: Vec::new() }
    }

    /// Records an event of quorum reads or certificates.
    pub fn on_quorum_event(&mut self, at: Time, event: &SimEvent<'_, Attestation>) {
        use attestation::Message::{Answer, Certificate, Request};
        self.messages.on_event(at, event, |message| {
            let purpose = match message.msg {
                Request(_) if message.from == SUBJECT => Purpose::Heartbeat,
                Request(_) => Purpose::Read,
                Answer(..) if self.kind == EvidenceKind::Certificate => Purpose::Signature,
                Answer(..) => Purpose::Reply,
                Certificate(_) => Purpose::Certificate,
            };
            Some((None, purpose))
        });
        match *event {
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
        self.messages.on_event(at, event, |message| {
            let purpose = match &message.msg {
                Msg::Swim(msg) if msg.kind == swim::Kind::Ack => Purpose::Reply,
                Msg::Swim(_) | Msg::Probe => Purpose::Ping,
                Msg::Alive(_) | Msg::Suspects(_) => Purpose::Heartbeat,
            };
            (matches!(message.msg, Msg::Swim(_)) == is_swim).then_some((None, purpose))
        });
        match *event {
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
        self.messages.on_event(at, event, |message| {
            let WireMessage::Peer(peer) = &message.msg else { return None };
            let purpose = match peer {
                PeerMessage::Acquire(_) if message.from == SUBJECT => Purpose::Renew,
                PeerMessage::Acquire(_) => Purpose::Acquire,
                PeerMessage::Grant(..) => Purpose::Grant,
                PeerMessage::Deny(..) => Purpose::Deny,
                _ => return None,
            };
            Some((None, purpose))
        });
        if let SimEvent::Noted(node, Note::Server(note)) = *event {
            let change = match *note {
                lock::Note::Granted(_, holder) => Change::Renewed(holder),
                lock::Note::Ended(_) => Change::Expired,
                lock::Note::StartedRelying(_) => Change::Holds(true),
                lock::Note::StoppedRelying(_) => Change::Holds(false),
                _ => return,
            };
            self.changes.push((at, node, change));
        }
    }
}
