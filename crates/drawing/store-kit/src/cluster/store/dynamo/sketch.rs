//! The sketch of Dynamo.

use crate::cluster::sketch::nodes::{KEYS, NodeState};
use crate::cluster::sketch::payload::{Kind, Payload, Payloads, Tag};
use crate::cluster::sketch::siblings::Siblings;
use crate::cluster::sketch::stores::{SketchedStore, replica};
use crate::cluster::store::{NEVER_WRITTEN, ObservableStore, SHOWN_KEY};
use i18n::tr;
use machine::{NodeId, Time};
use protocols::store::client::{Key, Value};
use protocols::store::dynamo::{
    self, ConflictResolution, Dynamo, Heartbeats, Timestamps, Versions,
};
use scene::Color;

/// Returns true if the store's sketch is concise. Only the models of products send heartbeats.
fn is_concise(store: &Dynamo) -> bool {
    store.has_heartbeats()
}

/// Returns the timestamp of a value, if the store keeps the last writer's. A product shows it only
/// at the `node` that has assigned it.
fn timestamp(store: &Dynamo, node: NodeId, versions: &Versions) -> Option<Tag> {
    let dot =
        versions.siblings().first().filter(|it| !is_concise(store) || it.dot.node == node)?.dot;
    (store.conflict == ConflictResolution::LastWriterWins).then(|| match store.timestamps {
        Timestamps::Lamport => Tag::Lamport(dot.counter, dot.node),
        _ => Tag::Timestamp(Time::us(dot.counter.into())),
    })
}

/// Returns the step of a comparison of Merkle trees, if nothing else repairs the store's replicas.
fn comparison(store: &Dynamo, message: &dynamo::PeerMessage) -> Option<Kind> {
    let words = match message {
        _ if is_concise(store) || store.read_repair || store.sloppy => return None,
        dynamo::PeerMessage::Compare(hashes) => match hashes.first()?.0.level {
            0 => tr!(const "root hash"),
            1 => tr!(const "branch hashes"),
            _ => tr!(const "leaf hashes"),
        },
        dynamo::PeerMessage::Exchange { entries, .. }
            if entries.iter().all(|it| it.1.siblings().is_empty()) =>
        {
            tr!(const "key missing")
        }
        _ => return None,
    };
    Some(Kind::Comparison(words))
}

/// Returns the values of a message that carries several.
fn siblings(message: &dynamo::PeerMessage) -> Siblings {
    use dynamo::PeerMessage::{Exchange, Got, Handoff, Put, Repair};
    let versions = match message {
        Put { versions, .. }
        | Got { versions, .. }
        | Repair { versions, .. }
        | Handoff { versions, .. } => versions,
        Exchange { entries, .. } if !entries.is_empty() => &entries[0].1,
        _ => return Siblings::default(),
    };
    Siblings::new(versions.siblings().iter().map(|it| it.value), versions.read().1)
}

impl Payloads for Dynamo {
    fn payload(&self, from: NodeId, to: NodeId, message: &Self::Peer) -> Payload {
        use dynamo::PeerMessage::{Exchange, Get, Got, Handoff, HandoffAck, Put, PutAck, Repair};
        if let Some(step) = comparison(self, message) {
            return step.routine();
        }
        // A coordinator that is a quorum by itself has answered before any reply arrives.
        // In a product's quorum of two, only the reply that causes the answer appears.
        let hidden_quorum = 1 + u8::from(is_concise(self));
        let for_quorum = |kind: Kind, coordinator, is_write| {
            let waits = self.servers_needed(is_write, 0) > hidden_quorum
                || !self.owns(coordinator, SHOWN_KEY);
            if waits { kind.essential() } else { kind.routine() }
        };
        let repair =
            |it: &Versions| Kind::Repair(it.read().0).routine().tagged(timestamp(self, from, it));
        let payload = match message {
            Put { versions, owner, .. } => {
                let tag = owner.map(Tag::Hint).or_else(|| timestamp(self, from, versions));
                Kind::Copy(versions.read().0).essential().tagged(tag)
            }
            PutAck { .. } => for_quorum(Kind::Ack, to, true),
            Get { .. } => for_quorum(Kind::Query, from, false),
            Got { versions, .. } => for_quorum(Kind::Found(versions.read().0), to, false),
            Repair { versions, .. } => repair(versions),
            Handoff { versions, .. } => Kind::Handoff(versions.read().0).routine(),
            HandoffAck { .. } => Kind::Ack.routine(),
            Exchange { entries, .. } if !entries.is_empty() => match self.heartbeats {
                Heartbeats::Replicating(_) => Kind::Copy(entries[0].1.read().0).routine(),
                _ => repair(&entries[0].1),
            },
            _ => Kind::Gossip.routine(),
        };
        Payload { siblings: siblings(message), ..payload }
    }
}

impl SketchedStore for Dynamo {
    fn node_state(&self, node: NodeId, state: &Self::State) -> NodeState {
        let versions = |key| {
            let hint = || state.hints().iter().find(|hint| hint.key == key);
            state.versions(key).or_else(|| Some(&hint()?.versions))
        };
        let mut shown = replica(&|key| versions(key).map_or(NEVER_WRITTEN, |it| it.read().0));
        if state.siblings(SHOWN_KEY).len() > 1 {
            shown.values = Self::sibling_values(state);
        }
        if self.conflict == ConflictResolution::Siblings {
            shown.versions = KEYS.map(|key| versions(key).cloned().unwrap_or_default()).into();
        }
        if self.fallback_vnodes.is_some() && state.suspected().len() > 1 {
            shown.role = Some((tr!(const "runs fallback vnodes"), Color::Ink));
        }
        NodeState { tag: versions(SHOWN_KEY).and_then(|it| timestamp(self, node, it)), ..shown }
    }

    /// A sketch has the siblings of the first key only.
    fn held_values(&self, node: NodeId, state: &Self::State, key: Key) -> Vec<Value> {
        match state.siblings(key) {
            siblings @ [_, _, ..] => siblings.iter().map(|it| it.value).collect(),
            _ => self.node_state(node, state).held(key),
        }
    }

    fn reads_clock(&self) -> bool {
        self.timestamps != Timestamps::Lamport
    }

    fn program(&self, _observer: NodeId) -> Self {
        if self.retransmission.is_some() {
            self.clone()
        } else {
            Self { suspect_after: Time::ZERO, ..*self }
        }
    }

    fn tuned_timeout(&self, timer: Self::Timer) -> Option<Time> {
        (matches!(timer, dynamo::Timer::Request(_)) && self.retransmission.is_none())
            .then_some(self.suspect_after)
    }
}
