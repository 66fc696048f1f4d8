//! Fixed attacks on a broadcast of the order 1 from the commander A. *Traitors* are Byzantine nodes.
//!
//! The model checker tries every behaviour of the traitors. A picture needs one behaviour that
//! reaches the protocol's bounds, which random choices rarely do.

use crate::byzantine::dolev_strong::{Chain, Chains, DolevStrong, SENDER};
use crate::byzantine::oral_messages::{COMMANDER, OralMessages};
use crate::consensus::Bit;
use crate::consensus::rounds::{Inbox, Route, SynchronousProtocol};
use machine::{NodeId, NodeSet};

/// A protocol with a known attack.
pub trait Attack: SynchronousProtocol {
    /// Returns a traitor's message on this route, if it sends one.
    fn attack(&self, traitors: NodeSet, state: &Self::State, route: Route) -> Option<Self::Msg>;
}

/// Traitors report an honest commander's order as 0. If the commander is a traitor, they all send 1
/// to the first half of the processes and 0 to the rest.
impl Attack for OralMessages {
    fn attack(&self, traitors: NodeSet, state: &Self::State, route: Route) -> Option<Self::Msg> {
        let sends_ones = traitors.contains(COMMANDER) && 2 * route.to.index() < self.processes;
        self.byzantine_message(state, route, if sends_ones { u32::MAX } else { 0 })
    }
}

/// Against an honest commander, traitors send 0 without the commander's signature. Otherwise, the
/// commander orders 1, while the f traitors pass a second order, 0, from one to the next. They reveal
/// it to one honest process in round f, the last round for which they have enough signatures.
impl Attack for DolevStrong {
    fn attack(&self, traitors: NodeSet, state: &Self::State, route: Route) -> Option<Self::Msg> {
        let Route { round, from, to } = route;
        let lieutenants = NodeSet::first(self.processes).minus(traitors).without(SENDER);
        let mut chains = Vec::new();
        if traitors.contains(SENDER) {
            if traitors.iter().chain(lieutenants.iter()).nth(round as usize) == Some(to) {
                chains = self.signable(state, route, 0);
            }
            if round == 1 && lieutenants.contains(to) {
                chains.extend(self.signable(state, route, 1));
            }
        } else if round == 2 && lieutenants.contains(to) {
            chains.extend(Chain::unsigned(0).signed_by(from));
        }
        (!chains.is_empty()).then_some(Chains(chains))
    }
}

/// A protocol whose traitors follow its [`Attack`], and make no choices.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Attacked<P> {
    /// The protocol that honest processes follow.
    pub honest: P,
    /// The Byzantine nodes.
    pub traitors: NodeSet,
}

impl<P: Attack> SynchronousProtocol for Attacked<P> {
    type State = P::State;
    type Msg = P::Msg;

    fn processes(&self) -> usize {
        self.honest.processes()
    }

    fn rounds(&self) -> u32 {
        self.honest.rounds()
    }

    fn inputs(&self) -> &[Bit] {
        self.honest.inputs()
    }

    fn sender(&self) -> Option<NodeId> {
        self.honest.sender()
    }

    fn start(&self, me: NodeId) -> P::State {
        self.honest.start(me)
    }

    fn send(&self, state: &P::State, route: Route) -> Option<P::Msg> {
        self.honest.send(state, route)
    }

    fn receive(&self, me: NodeId, state: &mut P::State, round: u32, inbox: Inbox<'_, Self>) {
        self.honest.receive(me, state, round, inbox.for_inner());
    }

    fn decide(&self, me: NodeId, state: &P::State) -> Bit {
        self.honest.decide(me, state)
    }

    fn byzantine_choices(&self, _: &P::State, _: Route) -> u32 {
        1
    }

    fn byzantine_message(&self, state: &P::State, route: Route, _: u32) -> Option<P::Msg> {
        self.honest.attack(self.traitors, state, route)
    }
}
