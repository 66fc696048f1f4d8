//! The messages and events of one auxiliary run, in the same form for every kind of evidence.

use super::params::EvidenceKind;
use diagram_kit::record::{LoggedMessage, MessageLog};
use i18n::tr;
use machine::{Machine, NodeId, Time};
use protocols::detector::attestation::Message::{Answer, Certificate, Request};
use protocols::detector::attestation::{self, Attestation, SUBJECT};
use protocols::detector::estimate::Method;
use protocols::detector::monitor::{HeartbeatMonitor, Msg};
use protocols::detector::swim;
use protocols::store::client::{Note, WireMessage};
use protocols::store::lock::{self, Lock, PeerMessage};
use sim::SimEvent;
use store_kit::cluster::Cluster;

/// The purpose of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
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
#[derive(Default)]
pub struct Log {
    pub messages: MessageLog<Purpose>,
    /// The changes, in time order for each node.
    pub changes: Vec<(Time, NodeId, Change)>,
    /// The trace, if the run is recorded for an export.
    pub trace: Option<Vec<figure::TraceEvent>>,
}

/// A function that receives each change, with its time and its node.
pub type OnChange<'a> = dyn FnMut(Time, NodeId, Change) + 'a;

/// A protocol that provides some kinds of evidence.
pub trait Detector: Machine {
    /// Returns the purpose of a message, unless the message is no evidence of this kind.
    fn purpose(kind: EvidenceKind, from: NodeId, message: &Self::Msg) -> Option<Purpose>;
    /// Reports the changes that an event shows.
    fn changes(kind: EvidenceKind, at: Time, event: &SimEvent<'_, Self>, report: &mut OnChange<'_>);
}

/// Quorum reads and certificates.
impl Detector for Attestation {
    fn purpose(kind: EvidenceKind, from: NodeId, message: &Self::Msg) -> Option<Purpose> {
        Some(match message {
            Request(_) if from == SUBJECT => Purpose::Heartbeat,
            Request(_) => Purpose::Read,
            Answer(..) if kind == EvidenceKind::Certificate => Purpose::Signature,
            Answer(..) => Purpose::Reply,
            Certificate(_) => Purpose::Certificate,
        })
    }

    fn changes(_: EvidenceKind, at: Time, event: &SimEvent<'_, Self>, report: &mut OnChange<'_>) {
        match *event {
            SimEvent::Arrived(message) if matches!(message.msg, Certificate(_)) => {
                report(at, message.to, Change::Renewed(SUBJECT));
            }
            // The protocol reports no successful read, but an expiry reveals when its timer began.
            SimEvent::TimedOut(node, attestation::Timer::Expiry, set) => {
                report(set, node, Change::Renewed(SUBJECT));
                report(set, node, Change::Suspects(false));
                report(at, node, Change::Suspects(true));
            }
            _ => {}
        }
    }
}

/// Heartbeats and SWIM, which share a run.
impl Detector for HeartbeatMonitor {
    fn purpose(kind: EvidenceKind, _: NodeId, message: &Msg) -> Option<Purpose> {
        let purpose = match message {
            Msg::Swim(msg) if msg.kind == swim::Kind::Ack => Purpose::Reply,
            Msg::Swim(_) | Msg::Probe => Purpose::Ping,
            Msg::Alive(_) | Msg::Suspects(_) => Purpose::Heartbeat,
        };
        (matches!(message, Msg::Swim(_)) == (kind == EvidenceKind::Swim)).then_some(purpose)
    }

    fn changes(
        kind: EvidenceKind,
        at: Time,
        event: &SimEvent<'_, Self>,
        report: &mut OnChange<'_>,
    ) {
        let is_swim = kind == EvidenceKind::Swim;
        let method = if is_swim { Method::Swim } else { Method::Fixed };
        match *event {
            SimEvent::Arrived(message)
                if !is_swim && message.from == SUBJECT && matches!(message.msg, Msg::Alive(_)) =>
            {
                report(at, message.to, Change::Renewed(SUBJECT));
            }
            SimEvent::Noted(node, note) if note.node == SUBJECT && note.method == method => {
                report(at, node, Change::Suspects(note.suspects));
            }
            _ => {}
        }
    }
}

/// A lock. Messages to and from the storage are no evidence.
impl Detector for Cluster<Lock> {
    fn purpose(_: EvidenceKind, from: NodeId, message: &Self::Msg) -> Option<Purpose> {
        let WireMessage::Peer(peer) = message else { return None };
        Some(match peer {
            PeerMessage::Acquire(_) if from == SUBJECT => Purpose::Renew,
            PeerMessage::Acquire(_) => Purpose::Acquire,
            PeerMessage::Grant(..) => Purpose::Grant,
            PeerMessage::Deny(..) => Purpose::Deny,
            _ => return None,
        })
    }

    fn changes(_: EvidenceKind, at: Time, event: &SimEvent<'_, Self>, report: &mut OnChange<'_>) {
        let SimEvent::Noted(node, Note::Server(note)) = *event else { return };
        let change = match *note {
            lock::Note::Granted(_, holder) => Change::Renewed(holder),
            lock::Note::Ended(_) => Change::Expired,
            lock::Note::StartedRelying(_) => Change::Holds(true),
            lock::Note::StoppedRelying(_) => Change::Holds(false),
            _ => return,
        };
        report(at, node, change);
    }
}
