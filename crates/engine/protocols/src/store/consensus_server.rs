//! An adapter that runs a consensus protocol through the server interface of a store.
//!
//! The processes have their inputs from the start, so every client request is refused.

use crate::store::client::{Outcome, Server, ServerEffects, ServerEvent};
use machine::{Effect, Effects, Event, Machine, NodeId};

/// A server that runs the machine `M`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ConsensusServer<M>(pub M);

impl<M: Machine> ConsensusServer<M> {
    fn forward_effects(effects: &mut Effects<M>, out: &mut dyn ServerEffects<Self>) {
        for effect in effects.drain() {
            match effect {
                Effect::Send { to, msg } => out.send(to, msg),
                Effect::SetTimer(timer, after) => out.set_timer(timer, after),
                Effect::CancelTimer(timer) => out.cancel_timer(timer),
                Effect::Choose { of } => out.choose(of),
                Effect::Note(note) => out.note(note),
            }
        }
    }
}

impl<M: Machine> Server for ConsensusServer<M> {
    type State = M::State;
    type Disk = M::Disk;
    type Peer = M::Msg;
    type Timer = M::Timer;
    type Note = M::Note;
    type Session = ();

    fn boot(&self, me: NodeId, disk: M::Disk, out: &mut dyn ServerEffects<Self>) -> M::State {
        debug_assert!(!M::READS_CLOCK, "this adapter provides no clock");
        let mut effects = Effects::default();
        let state = self.0.boot(me, disk, &mut effects);
        Self::forward_effects(&mut effects, out);
        state
    }

    fn step(
        &self,
        me: NodeId,
        state: &mut M::State,
        event: ServerEvent<Self>,
        out: &mut dyn ServerEffects<Self>,
    ) {
        let event = match event {
            ServerEvent::Request(id, ..) => return out.respond(id, Outcome::Refused, ()),
            ServerEvent::Peer(from, msg) => Event::Message { from, msg },
            ServerEvent::Timeout(timer) => Event::Timeout(timer),
            ServerEvent::Chosen(pick) => Event::Chosen(pick),
        };
        let mut effects = Effects::default();
        self.0.step(me, state, event, &mut effects);
        Self::forward_effects(&mut effects, out);
    }

    fn crash(&self, state: M::State) -> M::Disk {
        self.0.crash(state)
    }
}
