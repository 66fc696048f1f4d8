//! The sketch of a store with operating modes.
//!
//! Its subject is each server's mode, which replaces the wrapped store's roles, terms and elections.

use crate::cluster::sketch::nodes::NodeState;
use crate::cluster::sketch::payload::{Kind, Payload, Payloads};
use crate::cluster::sketch::stores::SketchedStore;
use i18n::tr;
use machine::{NodeId, Time};
use protocols::store::modes::{CatchUp, Mode, Modes, PeerMessage, Timer};
use scene::Color;

impl<S: Payloads + CatchUp> Payloads for Modes<S> {
    fn payload(&self, from: NodeId, to: NodeId, message: &Self::Peer) -> Payload {
        let PeerMessage::Store(message) = message else { return Kind::Heartbeat.routine() };
        let payload = self.store.payload(from, to, message);
        match payload.kind {
            Kind::Ballot | Kind::Vote(_) => payload.kind.routine(),
            _ => payload.tagged(None),
        }
    }
}

impl<S: SketchedStore + CatchUp> SketchedStore for Modes<S> {
    fn node_state(&self, node: NodeId, state: &Self::State) -> NodeState {
        let role = Some(match state.mode() {
            Mode::Target => (tr!(const "normal mode"), Color::Muted),
            Mode::Minority => (tr!(const "degraded mode"), Color::Red),
            Mode::Recovery => (tr!(const "recovery mode"), Color::Ink),
        });
        let wrapped = self.store.node_state(node, state.store());
        NodeState { role, tag: None, vote: None, shows_log: false, ..wrapped }
    }

    fn has_warm_up(&self) -> bool {
        true
    }

    fn reads_clock(&self) -> bool {
        self.store.reads_clock()
    }

    fn program(&self, observer: NodeId) -> Self {
        Self { store: self.store.program(observer), ..self.clone() }
    }

    fn tuned_timeout(&self, timer: Self::Timer) -> Option<Time> {
        if let Timer::Store(timer) = timer { self.store.tuned_timeout(timer) } else { None }
    }
}
