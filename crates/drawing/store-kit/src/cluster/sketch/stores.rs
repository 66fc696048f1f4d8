//! The interface through which a sketch understands a store's messages and states.

use super::nodes::{KEYS, NodeState};
use super::payload::{Kind, Payload};
use crate::cluster::store::{self, Msg, ObservableStore, World};
use i18n::tr;
use machine::{NodeId, Time};
use protocols::store::client::{Key, Value, WireMessage};

/// The rejection of entries that do not continue the receiver's log.
pub const LOG_DIFFERS: Kind = Kind::Rejection(tr!(const "log differs"));

/// The grant or the renewal of a lease.
pub const GRANTED: Kind = Kind::Control(tr!(const "granted"));

/// A store that has a sketch.
pub trait SketchedStore: ObservableStore + PartialEq {
    /// Returns the visible part of a server's state.
    fn node_state(&self, node: NodeId, state: &Self::State) -> NodeState;
    /// Returns a server's latest values of one of the first three keys, committed or not.
    /// A duplicate in its log counts too, because stored scenarios may expect it.
    fn held_values(&self, node: NodeId, state: &Self::State, key: Key) -> Vec<Value> {
        let mut state = self.node_state(node, state);
        state.log.iter_mut().for_each(|log| log.duplicates.clear());
        state.held(key)
    }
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

/// The type of [`stored_values`].
pub type StoredValues<S> = fn(&S, &World<S>, NodeId, Key) -> Option<Vec<Value>>;

/// Returns a server's [latest values](SketchedStore::held_values) of a key, unless the server has crashed.
pub fn stored_values<S: SketchedStore>(
    store: &S,
    world: &World<S>,
    server: NodeId,
    key: Key,
) -> Option<Vec<Value>> {
    let state = store::server(world, server)?;
    Some(if KEYS.contains(&key) { store.held_values(server, state, key) } else { Vec::new() })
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
