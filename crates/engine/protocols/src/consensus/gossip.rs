//! Gossip: one process's value spreads through exchanges between random pairs of processes.
//!
//! Follows A. Demers et al., "Epidemic algorithms for replicated database maintenance" (PODC 1987).
//! In each round, every process picks a random peer. It pushes the value to the peer, pulls the
//! value from the peer, or does both. With push alone, all n processes have the value after about
//! log2 n + ln n rounds (Pittel 1987). Pull is faster in the last of these rounds, because a push
//! rarely reaches the few processes that still lack the value (Demers et al., section 1.3).
//!
//! No process learns that the value has reached all others. Each process gossips for a fixed number
//! of rounds and then stops. As a [`Consensus`] protocol, it "decides 1" when it gets the value.

use crate::consensus::{Bit, Consensus, Note};
use machine::{Effects, Event, Machine, NodeId, Time};
use std::fmt::{Display, Formatter, Result};

/// The configuration, the same at every process.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Gossip {
    /// The initial holders of the value, marked with 1. Normally that is only the first process.
    pub inputs: Vec<Bit>,
    /// The kind of exchange between two peers.
    pub exchange: Exchange,
    /// The duration of a round.
    pub round: Time,
    /// The number of rounds after which a process stops starting exchanges.
    pub rounds: u32,
}

/// The kind of exchange between two peers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Exchange {
    /// A process that has the value sends it.
    Push,
    /// A process that lacks the value requests it.
    Pull,
    /// Both push and pull.
    PushPull,
}

/// A message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Message {
    /// The value.
    Push,
    /// A request for the value.
    Pull,
}

/// The state of one process.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct State {
    /// True if the process has the rumour.
    pub informed: bool,
    round: u32,
}

impl Gossip {
    fn learn(state: &mut State, out: &mut Effects<Self>) {
        if !state.informed {
            state.informed = true;
            out.note(Note::Decided(1));
        }
    }

    /// Starts the next round, if any remain, and picks a random peer.
    fn start_round(&self, state: &mut State, out: &mut Effects<Self>) {
        debug_assert!(state.round <= self.rounds);
        if state.round < self.rounds {
            state.round += 1;
            out.set_timer((), self.round..=self.round);
            out.choose(self.inputs.len() as u32 - 1);
        }
    }
}

impl Machine for Gossip {
    type State = State;
    type Disk = Option<State>;
    type Msg = Message;
    type Timer = ();
    type Note = Note;

    fn boot(&self, me: NodeId, disk: Option<State>, out: &mut Effects<Self>) -> State {
        let mut state = disk.unwrap_or_default();
        if self.inputs[me.index()] == 1 {
            Self::learn(&mut state, out);
        }
        self.start_round(&mut state, out);
        state
    }

    fn step(&self, me: NodeId, state: &mut State, event: Event<Self>, out: &mut Effects<Self>) {
        match event {
            Event::Message { msg: Message::Push, .. } => Self::learn(state, out),
            Event::Message { from, msg: Message::Pull } if state.informed => {
                out.send(from, Message::Push);
            }
            Event::Timeout(()) => self.start_round(state, out),
            Event::Chosen(pick) => {
                // `pick` indexes the other processes, so it skips this one.
                let peer = NodeId(pick as u8 + u8::from(pick >= u32::from(me.0)));
                match (state.informed, self.exchange) {
                    (true, Exchange::Push | Exchange::PushPull) => out.send(peer, Message::Push),
                    (false, Exchange::Pull | Exchange::PushPull) => out.send(peer, Message::Pull),
                    _ => {}
                }
            }
            Event::Message { .. } | Event::Command(_) => {}
        }
    }

    /// Keeps the whole state, since all of it is on disk.
    fn crash(&self, state: State) -> Option<State> {
        Some(state)
    }
}

impl Consensus for Gossip {
    fn inputs(&self) -> &[Bit] {
        &self.inputs
    }

    fn decision(state: &State) -> Option<Bit> {
        state.informed.then_some(1)
    }
}

/// `tell`, `ask`.
impl Display for Message {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        f.write_str(if *self == Self::Push { "tell" } else { "ask" })
    }
}

/// `knows it, round 3`.
impl Display for State {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        write!(f, "{} it, round {}", if self.informed { "knows" } else { "lacks" }, self.round)
    }
}
