//! The meaning of each store's messages and states in a sketch.

use crate::cluster::store::{ObservableStore, SHOWN_KEY};
use machine::{NodeId, Time};
use protocols::store::any::{Either, Store};
use protocols::store::client::{Op, OpId, Outcome, Value};
use protocols::store::dynamo::{self, Dynamo, PeerMessage, Timestamps};
use protocols::store::raft::{self, Message};
use protocols::store::register::{self, Abd};

/// The contents of a message, as far as a sketch shows them.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Payload {
    /// A request for a value.
    Query,
    /// A client's request to write a value.
    Write(Value),
    /// A value that a request stores or finds.
    Copy(Value),
    /// A value that spreads in the background. It is visible only if it is new to its receiver.
    Repair(Value),
    /// An acknowledgement. It is visible only if the acknowledged message has a value.
    Ack,
    /// The outcome of a client's request.
    Response(OpId, Outcome),
    /// A request for a vote.
    Ballot,
    /// A vote, or with false its refusal.
    Vote(bool),
    /// Any other message, which is hidden.
    Routine,
}

impl From<Op> for Payload {
    fn from(op: Op) -> Self {
        if let Op::Write(_, value) = op { Self::Write(value) } else { Self::Query }
    }
}

/// A store that has a sketch.
pub trait SketchedStore: ObservableStore + PartialEq {
    /// Returns the contents of a message between servers.
    fn payload(&self, from: NodeId, to: NodeId, message: &Self::Peer) -> Payload;
    /// Returns the last value in a server's log, if the server does not know it to be committed.
    fn uncommitted(_state: &Self::State) -> Option<Value> {
        None
    }
    /// Returns true if the server is Byzantine.
    fn is_byzantine(&self, _node: NodeId) -> bool {
        false
    }
    /// Returns true if the servers read their clocks with these settings.
    fn reads_clock(&self) -> bool {
        Self::READS_CLOCK
    }
    /// Returns the settings of `observer`, without those that follow from the network or from the
    /// faults of other servers.
    fn program(&self, observer: NodeId) -> Self;
    /// Returns the length of a timeout, if it follows from the network's latency.
    fn tuned_timeout(&self, _timer: Self::Timer) -> Option<Time> {
        None
    }
}

impl SketchedStore for Store {
    fn payload(&self, from: NodeId, to: NodeId, message: &Self::Peer) -> Payload {
        match (self, message) {
            (_, Either::Left(message)) => raft_payload(message),
            (Self::Right(store), Either::Right(message)) => {
                dynamo_payload(store, from, to, message)
            }
            (Self::Left(_), Either::Right(_)) => Payload::Routine,
        }
    }

    fn uncommitted(state: &Self::State) -> Option<Value> {
        let Either::Left(state) = state else { return None };
        let mut indices = (state.commit_index() + 1..=state.last_index()).rev();
        indices.find_map(|index| shown_value(state.log().entry(index)?.command))
    }

    fn reads_clock(&self) -> bool {
        matches!(self, Self::Right(store) if store.timestamps == Timestamps::WallClock)
    }

    fn program(&self, _observer: NodeId) -> Self {
        let Self::Right(store) = self else { return self.clone() };
        Self::Right(Dynamo { suspect_after: Time::ZERO, ..*store })
    }

    fn tuned_timeout(&self, timer: Self::Timer) -> Option<Time> {
        let Self::Right(store) = self else { return None };
        matches!(timer, Either::Right(dynamo::Timer::Request(_))).then_some(store.suspect_after)
    }
}

fn shown_value(command: Option<raft::Command>) -> Option<Value> {
    command.filter(|it| it.key == SHOWN_KEY).map(|it| it.value)
}

fn raft_payload(message: &Message) -> Payload {
    match message {
        Message::RequestVote(_) | Message::RequestPreVote(_) => Payload::Ballot,
        Message::Vote { granted, .. } | Message::PreVote { granted, .. } => Payload::Vote(*granted),
        Message::Append(append) => {
            let mut entries = append.entries.as_slice().iter().rev();
            entries.find_map(|it| shown_value(it.command)).map_or(Payload::Routine, Payload::Copy)
        }
        Message::InstallSnapshot { snapshot, .. } => Payload::Copy(snapshot.store.get(SHOWN_KEY)),
        Message::Appended { .. } => Payload::Ack,
        Message::Forward(_, op) => (*op).into(),
        Message::Relay(id, outcome) => Payload::Response(*id, *outcome),
        Message::Rejected { .. } | Message::TimeoutNow { .. } => Payload::Routine,
    }
}

fn dynamo_payload(store: &Dynamo, from: NodeId, to: NodeId, message: &PeerMessage) -> Payload {
    // A coordinator that is a quorum by itself has answered before any reply arrives.
    let waits = |coordinator, quorum| quorum > 1 || !store.owns(coordinator, SHOWN_KEY);
    match message {
        PeerMessage::Put { versions, .. } => Payload::Copy(versions.read().0),
        PeerMessage::PutAck { .. } if waits(to, store.w) => Payload::Ack,
        PeerMessage::Get { .. } if waits(from, store.r) => Payload::Query,
        PeerMessage::Got { versions, .. } if waits(to, store.r) => Payload::Copy(versions.read().0),
        PeerMessage::Got { versions, .. } if store.read_repair => {
            Payload::Repair(versions.read().0)
        }
        PeerMessage::Repair { versions, .. } | PeerMessage::Handoff { versions, .. } => {
            Payload::Repair(versions.read().0)
        }
        PeerMessage::Exchange { entries, .. } => {
            let shown = entries.iter().find(|(key, _)| *key == SHOWN_KEY);
            shown.map_or(Payload::Routine, |(_, versions)| Payload::Repair(versions.read().0))
        }
        _ => Payload::Routine,
    }
}

impl SketchedStore for Abd {
    fn payload(&self, _from: NodeId, _to: NodeId, message: &Self::Peer) -> Payload {
        use register::PeerMessage::{Answer, Query, Store, Stored};
        match message {
            Query { .. } => Payload::Query,
            Answer { copy, .. } | Store { copy, .. } => Payload::Copy(copy.value),
            Stored { .. } => Payload::Ack,
        }
    }

    fn is_byzantine(&self, node: NodeId) -> bool {
        self.byzantine.contains(node)
    }

    fn program(&self, observer: NodeId) -> Self {
        let byzantine = self.byzantine.iter().filter(|node| *node == observer).collect();
        let adaptive_forgery = self.adaptive_forgery && self.is_byzantine(observer);
        Self { byzantine, adaptive_forgery, ..self.clone() }
    }
}
