//! Rumours: a value that one process has, told from each to each at random.
//!
//! After A. Demers et al., "Epidemic algorithms for replicated database maintenance" (PODC 1987), called *the paper*
//! here. Once a round every process picks another one. It pushes what it knows, pulls what the other knows, or both.
//! Pushing alone, all of n have it after about log2 n + ln n rounds (Pittel 1987); in the last of them pulling is
//! faster, as few who lack it are asked by nobody (the paper, section 1.3).
//!
//! Nobody learns that all have it: processes go on for so many rounds, and then are silent.

use crate::consensus::{Bit, Consensus, Note};
use machine::{Effects, Event, Machine, NodeId, Time};
use std::fmt::{Display, Formatter, Result};

/// The configuration, the same at every process.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Gossip {
    /// Who has the value at first: the first process, with 1.
    pub inputs: Vec<Bit>,
    /// What happens when two meet.
    pub exchange: Exchange,
    /// How long a round is.
    pub round: Time,
    /// After so many a process is silent.
    pub rounds: u32,
}

/// What happens when two meet.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Exchange {
    /// Who has it tells it.
    Push,
    /// Who lacks it asks.
    Pull,
    /// Both.
    PushPull,
}

/// A message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Message {
    /// This is the value.
    Tell,
    /// Is there anything new?
    Ask,
}

/// What one process knows.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct State {
    knows: bool,
    round: u32,
}

impl Gossip {
    fn learn(state: &mut State, out: &mut Effects<Self>) {
        if !state.knows {
            state.knows = true;
            out.note(Note::Decided(1));
        }
    }

    /// Begins a round, by picking another process.
    fn begin(&self, state: &mut State, out: &mut Effects<Self>) {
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
        self.begin(&mut state, out);
        state
    }

    fn step(&self, me: NodeId, state: &mut State, event: Event<Self>, out: &mut Effects<Self>) {
        match event {
            Event::Message { msg: Message::Tell, .. } => Self::learn(state, out),
            Event::Message { from, msg: Message::Ask } if state.knows => {
                out.send(from, Message::Tell);
            }
            Event::Timeout(()) => self.begin(state, out),
            Event::Chosen(pick) => {
                // All but oneself, in order.
                let other = NodeId(pick as u8 + u8::from(pick >= u32::from(me.0)));
                match (state.knows, self.exchange) {
                    (true, Exchange::Push | Exchange::PushPull) => out.send(other, Message::Tell),
                    (false, Exchange::Pull | Exchange::PushPull) => out.send(other, Message::Ask),
                    _ => {}
                }
            }
            Event::Message { .. } | Event::Command(_) => {}
        }
    }

    /// All is on disk.
    fn crash(&self, state: State) -> Option<State> {
        Some(state)
    }
}

impl Consensus for Gossip {
    fn inputs(&self) -> &[Bit] {
        &self.inputs
    }

    fn decision(state: &State) -> Option<Bit> {
        state.knows.then_some(1)
    }
}

/// `tell`, `ask`.
impl Display for Message {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        f.write_str(if *self == Self::Tell { "tell" } else { "ask" })
    }
}

/// `knows it, round 3`.
impl Display for State {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        write!(f, "{} it, round {}", if self.knows { "knows" } else { "lacks" }, self.round)
    }
}
