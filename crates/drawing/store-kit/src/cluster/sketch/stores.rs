//! The interface through which a sketch understands a store's messages and states.

use super::nodes::{KEYS, NodeState};
use super::payload::{Kind, Payload};
use crate::cluster::store::{Msg, ObservableStore};
use i18n::tr;
use machine::{NodeId, Time};
use protocols::store::client::{Key, Value, WireMessage};

/// The rejection of entries that do not continue the receiver's log.
pub const LOG_DIFFERS: Kind = Kind::Rejection(tr!(const "log differs"));

/// A store that has a sketch.
pub trait SketchedStore: ObservableStore + PartialEq {
    /// Returns the visible part of a server's state.
    fn node_state(&self, node: NodeId, state: &Self::State) -> NodeState;
    /// Returns the name of a server that is not a replica.
    fn service_name(&self, _node: NodeId) -> Option<&'static str> {
        None
    }
    /// Returns true if the settings name the first leader, so that its election is only a warm-up.
    fn has_warm_up(&self) -> bool {
        false
    }
    /// Returns true if the servers read their clocks with these settings.
    fn reads_clock(&self) -> bool {
        Self::READS_CLOCK
    }
    /// Returns the settings of an observer, without the faults of other servers, and without the
    /// lengths that [`Self::tuned_timeout`] returns.
    fn program(&self, _observer: NodeId) -> Self {
        self.clone()
    }
    /// Returns the length of a timeout, if it follows from the network's latency.
    fn tuned_timeout(&self, _timer: Self::Timer) -> Option<Time> {
        None
    }
}

/// Returns the contents of any message in a cluster.
pub fn payload<S: ObservableStore>(
    store: &S,
    from: NodeId,
    to: NodeId,
    message: &Msg<S>,
) -> Payload {
    match message {
        WireMessage::Request(_, op, _) => Kind::from(*op).essential(),
        WireMessage::Response(_, outcome, _) => Kind::Response(*outcome).essential(),
        WireMessage::Peer(message) => store.payload(from, to, message),
    }
}

/// Returns the state of a server that has the given value for each key.
pub fn replica(value: &dyn Fn(Key) -> Value) -> NodeState {
    let [first, other_values @ ..] = KEYS.map(value);
    NodeState { values: vec![first], other_values, ..NodeState::default() }
}
