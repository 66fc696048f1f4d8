//! Bracha's reliable broadcast: if one honest process delivers a value, all honest processes do.
//!
//! Follows G. Bracha, "Asynchronous Byzantine agreement protocols" (Information and Computation 75,
//! 1987). The first process broadcasts its value, and every process echoes the first value that it
//! receives from that sender. After a quorum of matching echoes, or more than f matching `ready`
//! messages, a process broadcasts `ready`. It delivers the value after more than 2f `ready`
//! messages.
//!
//! The protocol has no timeouts, so it works under any message delay. A Byzantine sender can
//! prevent all honest processes from delivering, but it cannot make only some of them deliver.

use crate::byzantine::{
    ByzantineProtocol, MessageClaim, Votes, max_faulty, quorum, send_to_others,
};
use crate::consensus::{Bit, Consensus, Note};
use crate::invariant::{Invariant, Invariants, StateInvariant, conflict};
use machine::{Effects, Event, Machine, NodeId};
use std::fmt::{Display, Formatter, Result};

/// The configuration, the same at every process.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReliableBroadcast {
    /// One input per process. Only the first process's input is broadcast, and the rest are
    /// ignored.
    pub inputs: Vec<Bit>,
    /// The number of matching echoes that make a process ready.
    pub quorum: usize,
    /// The number of Byzantine nodes tolerated. A process believes a claim once one more process
    /// than this has made it.
    pub tolerated: usize,
}

/// A message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Message {
    /// The sender's value.
    Initial(Bit),
    /// The value that this process received from the sender.
    Echo(Bit),
    /// A statement that no honest process will deliver a different value.
    Ready(Bit),
}

/// The state of one process.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct State {
    me: NodeId,
    sender: NodeId,
    /// The value that the process has echoed.
    pub echoed: Option<Bit>,
    /// The value for which the process is ready.
    pub ready: Option<Bit>,
    delivered: Option<Bit>,
    votes: Votes<Message>,
}

impl State {
    /// Creates the state of a process that has received nothing from the sender yet.
    #[must_use]
    pub fn new(me: NodeId, sender: NodeId) -> Self {
        Self { me, sender, echoed: None, ready: None, delivered: None, votes: Votes::default() }
    }

    /// Returns true if the message can still affect this process. The model checker drops all other
    /// messages.
    #[must_use]
    pub fn should_deliver(&self, msg: Message) -> bool {
        match msg {
            Message::Initial(_) => self.echoed.is_none(),
            Message::Echo(_) => self.ready.is_none(),
            Message::Ready(_) => self.delivered.is_none(),
        }
    }

    /// Renames process `i` to `names[i]`, for symmetry reduction.
    pub fn rename(&mut self, names: &[NodeId]) {
        debug_assert_eq!(names[self.sender.index()], self.sender, "the sender is not renamed");
        self.me = names[self.me.index()];
        self.votes.rename(names);
    }

    /// Discards the votes that no later step reads.
    pub fn prune(&mut self) {
        let (ready, delivered) = (self.ready.is_some(), self.delivered.is_some());
        self.votes.retain(|msg| match msg {
            Message::Echo(_) => !ready && !delivered,
            Message::Initial(_) | Message::Ready(_) => !delivered,
        });
    }
}

impl ReliableBroadcast {
    /// Creates a configuration with one process per input.
    #[must_use]
    pub fn new(inputs: Vec<Bit>) -> Self {
        let quorum = quorum(inputs.len());
        Self { tolerated: max_faulty(inputs.len()), inputs, quorum }
    }

    /// Returns the number of further such messages that a process needs before it acts on them.
    #[must_use]
    pub fn votes_needed(&self, state: &State, msg: Message) -> usize {
        let needed = match msg {
            Message::Initial(_) => 1,
            Message::Echo(_) => self.quorum,
            Message::Ready(_) if state.ready.is_none() => self.tolerated + 1,
            Message::Ready(_) => 2 * self.tolerated + 1,
        };
        needed.saturating_sub(state.votes.of(msg).len())
    }

    /// Starts the broadcast of a value. Only the sender may call this.
    pub fn begin(&self, state: &mut State, value: Bit, out: &mut Effects<Self>) {
        debug_assert_eq!(state.me, state.sender);
        send_to_others(self, state.me, &Message::Initial(value), out);
        self.echo(state, value, out);
    }

    /// Echoes the first value received from the sender, and ignores later ones.
    fn echo(&self, state: &mut State, value: Bit, out: &mut Effects<Self>) {
        if state.echoed.is_none() {
            state.echoed = Some(value);
            out.note(Note::Adopted(value));
            self.broadcast_vote(state, Message::Echo(value), out);
        }
    }

    fn broadcast_vote(&self, state: &mut State, msg: Message, out: &mut Effects<Self>) {
        send_to_others(self, state.me, &msg, out);
        self.on_vote(state, state.me, msg, out);
    }

    fn on_vote(&self, state: &mut State, from: NodeId, msg: Message, out: &mut Effects<Self>) {
        let (Message::Echo(value) | Message::Ready(value)) = msg else { return };
        state.votes.add(msg, from);
        debug_assert!(state.votes.of(msg).contains(from));
        let echoes = state.votes.of(Message::Echo(value)).len();
        let readies = state.votes.of(Message::Ready(value)).len();
        let faulty = self.tolerated;
        // Only one value can have a quorum of echoes, and f + 1 readies include an honest one.
        if state.ready.is_none() && (echoes >= self.quorum || readies > faulty) {
            state.ready = Some(value);
            // This calls `on_vote` again with the process's own vote, which reaches the test below.
            return self.broadcast_vote(state, Message::Ready(value), out);
        }
        // More than f of these are honest, so every honest process will become ready too.
        if state.delivered.is_none() && readies > 2 * faulty {
            state.delivered = Some(value);
            out.note(Note::Decided(value));
        }
    }
}

impl Invariants for ReliableBroadcast {
    /// All honest processes that are ready are ready for one value.
    const INVARIANTS: &[StateInvariant<Self>] = &[Invariant {
        id: "one-ready",
        name: "Unique readiness",
        check: |_, all| conflict(all, |a, b| a.ready.zip(b.ready).is_some_and(|(a, b)| a != b)),
    }];
}

impl Machine for ReliableBroadcast {
    type State = State;
    type Disk = Option<State>;
    type Msg = Message;
    type Timer = ();
    type Note = Note;

    fn boot(&self, me: NodeId, disk: Option<State>, out: &mut Effects<Self>) -> State {
        disk.unwrap_or_else(|| {
            let mut state = State::new(me, NodeId(0));
            if me == state.sender {
                self.begin(&mut state, self.inputs[0], out);
            }
            state
        })
    }

    fn step(&self, _: NodeId, state: &mut State, event: Event<Self>, out: &mut Effects<Self>) {
        match event {
            Event::Message { from, msg: Message::Initial(value) } if from == state.sender => {
                self.echo(state, value, out);
            }
            Event::Message { from, msg } => self.on_vote(state, from, msg, out),
            // The protocol uses no timers or random choices, and its input is part of the
            // configuration.
            Event::Timeout(()) | Event::Command(_) | Event::Chosen(_) => {}
        }
    }

    /// Keeps the whole state, since all of it is on disk.
    fn crash(&self, state: State) -> Option<State> {
        Some(state)
    }
}

impl Consensus for ReliableBroadcast {
    fn inputs(&self) -> &[Bit] {
        &self.inputs
    }

    fn decision(state: &State) -> Option<Bit> {
        state.delivered
    }
}

impl ByzantineProtocol for ReliableBroadcast {
    fn claim(msg: &Message) -> MessageClaim {
        match *msg {
            Message::Initial(value) => MessageClaim::Proposal(value),
            Message::Echo(value) | Message::Ready(value) => MessageClaim::Vote(value),
        }
    }

    fn with_value(msg: &Message, value: Bit) -> Message {
        match msg {
            Message::Initial(_) => Message::Initial(value),
            Message::Echo(_) => Message::Echo(value),
            Message::Ready(_) => Message::Ready(value),
        }
    }

    /// Returns 0, because authenticated channels are sufficient.
    fn signatures(&self, _: &Message) -> u32 {
        0
    }
}

/// `1`, `echo 1`, `ready 1`.
impl Display for Message {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        match self {
            Self::Initial(value) => write!(f, "{value}"),
            Self::Echo(value) => write!(f, "echo {value}"),
            Self::Ready(value) => write!(f, "ready {value}"),
        }
    }
}

/// `echoed 1, ready for 1, delivered 1`.
impl Display for State {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        let Some(value) = self.echoed else { return f.write_str("has heard nothing") };
        write!(f, "echoed {value}")?;
        if let Some(value) = self.ready {
            write!(f, ", ready for {value}")?;
        }
        self.delivered.map_or(Ok(()), |value| write!(f, ", delivered {value}"))
    }
}
