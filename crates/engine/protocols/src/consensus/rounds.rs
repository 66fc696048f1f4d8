//! The synchronous round model, with crash and Byzantine faults.
//!
//! The model is that of N. Lynch, "Distributed Algorithms" (1996), chapter 2. In each round, every
//! process sends its messages, receives the messages of that round and updates its state. Here a
//! round is a timer of the same length at every process. A message that arrives before the timer
//! expires counts for that round, and a later message is ignored. The model therefore holds as long
//! as messages take less than a round. With slower messages, a run shows how the protocol fails.
//!
//! A faulty process is a state machine like any other. Each option that the fault model gives it is
//! a choice ([`machine::Effect::Choose`]). The simulator draws the choice at random, the model
//! checker branches on it, a script specifies it, and [`census`] enumerates all its outcomes.

pub mod census;

use crate::consensus::{Bit, Consensus, CrashFlag, Note};
use machine::{Effects, Event, Machine, NodeId, NodeSet, Time};
use std::collections::BTreeMap;
use std::fmt::{Display, Formatter};
use std::hash::Hash;

/// The round, sender and receiver of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Route {
    /// The round number, starting at 1.
    pub round: u32,
    /// The sender.
    pub from: NodeId,
    /// The receiver.
    pub to: NodeId,
}

/// A protocol for synchronous rounds.
pub trait SynchronousProtocol: Clone {
    /// The state of one process.
    type State: Clone + Eq + Hash;
    /// A protocol message.
    type Msg: Clone + Eq + Hash + Ord;

    /// Returns the number of processes.
    fn processes(&self) -> usize;
    /// Returns the maximum number of rounds. Every correct process decides by the end of the last.
    fn rounds(&self) -> u32;
    /// Returns the k of k-set agreement: the number of distinct values that may be decided. Inputs
    /// range from 0 to k.
    fn k(&self) -> u8 {
        1
    }
    /// Returns the input of each process or, in a broadcast, only that of the sender.
    fn inputs(&self) -> &[Bit];
    /// Returns the designated sender if the protocol is a broadcast.
    fn sender(&self) -> Option<NodeId> {
        None
    }
    /// Returns true if messages between Byzantine nodes can matter. They cannot matter if a
    /// Byzantine node can produce every possible message without help.
    fn byzantine_nodes_collude(&self) -> bool {
        false
    }
    /// Returns the state of a process before the first round.
    fn start(&self, me: NodeId) -> Self::State;
    /// Returns the message that a process sends on this route, if any.
    fn send(&self, state: &Self::State, route: Route) -> Option<Self::Msg>;
    /// Processes the messages of one round. The inbox has no message from the process itself.
    fn receive(&self, me: NodeId, state: &mut Self::State, round: u32, inbox: Inbox<'_, Self>);
    /// Returns true if the process decides after this round and skips all later rounds.
    fn is_done(&self, state: &Self::State) -> bool {
        let _ = state;
        false
    }
    /// Returns the value that the process decides after its last round.
    fn decide(&self, me: NodeId, state: &Self::State) -> Bit;
    /// Returns the number of different messages that a Byzantine node could send on this route,
    /// which is at least 1. Silence counts as one of them where it can matter.
    fn byzantine_choices(&self, state: &Self::State, route: Route) -> u32;
    /// Returns the Byzantine message with index `pick`, or `None` for silence.
    fn byzantine_message(&self, state: &Self::State, route: Route, pick: u32) -> Option<Self::Msg>;
}

/// A message tagged with its round.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct RoundMessage<Msg> {
    round: u32,
    msg: Msg,
}

impl<Msg> RoundMessage<Msg> {
    /// Returns the round in which the message was sent, starting at 1.
    pub fn round(&self) -> u32 {
        self.round
    }

    /// Returns the message of the wrapped protocol.
    pub fn payload(&self) -> &Msg {
        &self.msg
    }
}

/// Shows only the payload, because the message's position in a diagram shows the round.
impl<Msg: Display> Display for RoundMessage<Msg> {
    fn fmt(&self, f: &mut Formatter<'_>) -> std::fmt::Result {
        self.msg.fmt(f)
    }
}

/// The messages of one round to one process.
pub struct Inbox<'a, P: SynchronousProtocol> {
    all: &'a BTreeMap<(u32, NodeId), P::Msg>,
    round: u32,
}

impl<'a, P: SynchronousProtocol> Inbox<'a, P> {
    /// Returns the same inbox for a wrapped protocol.
    pub(crate) fn for_inner<Q: SynchronousProtocol<Msg = P::Msg>>(self) -> Inbox<'a, Q> {
        Inbox { all: self.all, round: self.round }
    }

    /// Returns the message that `from` sent, if any.
    #[must_use]
    pub fn from(&self, from: NodeId) -> Option<&'a P::Msg> {
        self.all.get(&(self.round, from))
    }

    /// Returns all received messages with their senders.
    pub fn iter(&self) -> impl Iterator<Item = (NodeId, &'a P::Msg)> + use<'a, P> {
        let round = (self.round, NodeId(0))..=(self.round, NodeId(u8::MAX));
        self.all.range(round).map(|((_, from), msg)| (*from, msg))
    }
}

/// The processes that may be faulty, and the kind of fault.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Faults {
    /// Each of these processes may crash in any round, after sending only some of that round's
    /// messages.
    Crash(NodeSet),
    /// These processes may send any message to any process, but cannot forge signatures.
    Byzantine(NodeSet),
}

impl Faults {
    /// Returns the processes that may be faulty.
    #[must_use]
    pub fn faulty_nodes(self) -> NodeSet {
        match self {
            Self::Crash(nodes) | Self::Byzantine(nodes) => nodes,
        }
    }
}

/// A state machine that runs a synchronous protocol in timed rounds.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Rounds<P> {
    /// The protocol.
    pub protocol: P,
    /// The processes that may be faulty, and the kind of fault.
    pub faults: Faults,
    /// The duration of a round. The model holds if it exceeds the message delay.
    pub length: Time,
}

/// The state of a running process.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct State<S, Msg> {
    role: Role,
    /// The current round, starting at 1. At the end, it is one past the last round.
    round: u32,
    inner: S,
    /// Messages received for this round, or for a later round from a process that is ahead.
    inbox: BTreeMap<(u32, NodeId), Msg>,
    decided: Option<Bit>,
}

/// The role of a process in the fault model.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum Role {
    Correct,
    /// The process may crash. In each round, it first chooses whether to do so.
    MayCrash,
    /// The process crashes in this round, and chooses which of its messages are still sent.
    Crashing,
    Crashed,
    /// The process is Byzantine. It chooses its messages one receiver at a time, in order of id.
    Byzantine {
        next_receiver: NodeId,
    },
}

impl<S, Msg> State<S, Msg> {
    /// Returns the state of the wrapped protocol.
    pub fn inner(&self) -> &S {
        &self.inner
    }

    /// Returns the current round, starting at 1. At the end, it is one past the last round.
    pub fn round(&self) -> u32 {
        self.round
    }

    /// Returns true if the process has crashed, by its own choice or because the driver crashed it.
    pub fn crashed(&self) -> bool {
        self.role == Role::Crashed
    }
}

/// `r2 {0,1}`, then `, decided 0`.
impl<S: Display, Msg> Display for State<S, Msg> {
    fn fmt(&self, f: &mut Formatter<'_>) -> std::fmt::Result {
        match self.role {
            Role::Crashed => return write!(f, "crashed in r{}", self.round),
            Role::Byzantine { .. } => write!(f, "Byzantine ")?,
            _ => {}
        }
        match self.decided {
            Some(value) => write!(f, "{}, decided {value}", self.inner),
            None => write!(f, "r{} {}", self.round, self.inner),
        }
    }
}

/// The mask that selects every message of a round, however many there are.
const ALL_MESSAGES: u32 = u32::MAX;
/// The option, of two, with which a process that may crash survives the round.
const SURVIVE: u32 = 0;

/// The effect buffer of a process that runs in rounds.
type Out<P> = Effects<Rounds<P>>;
/// The state of a process that runs protocol `P` in rounds.
pub type StateOf<P> = State<<P as SynchronousProtocol>::State, <P as SynchronousProtocol>::Msg>;

impl<P: SynchronousProtocol> Rounds<P> {
    /// Creates a system without faults and with rounds of 100 ms.
    pub fn new(protocol: P) -> Self {
        Self { protocol, faults: Faults::Crash(NodeSet::default()), length: Time::ms(100) }
    }

    /// Returns the values that may validly be decided. See [`crate::consensus::safety_violations`].
    pub fn proposed(&self) -> Vec<Bit> {
        let byzantine = match self.faults {
            Faults::Byzantine(nodes) => nodes,
            Faults::Crash(_) => NodeSet::default(),
        };
        let inputs = self.protocol.inputs();
        match self.protocol.sender() {
            // A broadcast from a faulty sender may deliver either value.
            Some(sender) if self.faults.faulty_nodes().contains(sender) => vec![0, 1],
            Some(_) => inputs.to_vec(),
            None => {
                let correct =
                    (0..inputs.len()).filter(|&index| !byzantine.contains(NodeId(index as u8)));
                correct.map(|index| inputs[index]).collect()
            }
        }
    }

    /// Returns the messages that the protocol requires `me` to send in the current round.
    fn outgoing(&self, me: NodeId, state: &StateOf<P>) -> Vec<(NodeId, P::Msg)> {
        let others = NodeSet::first(self.protocol.processes()).iter().filter(|&to| to != me);
        let send = |to| {
            let route = Route { round: state.round, from: me, to };
            self.protocol.send(&state.inner, route).map(|msg| (to, msg))
        };
        others.filter_map(send).collect()
    }

    fn start_round(&self, me: NodeId, state: &mut StateOf<P>, out: &mut Out<P>) {
        debug_assert!((1..=self.protocol.rounds()).contains(&state.round), "no such round");
        out.note(Note::EnteredRound(state.round));
        out.set_timer((), self.length..=self.length);
        match state.role {
            Role::Correct => self.send_subset(me, state, ALL_MESSAGES, out),
            Role::MayCrash => out.choose(2),
            Role::Byzantine { .. } => self.send_byzantine_from(me, state, NodeId(0), out),
            Role::Crashing | Role::Crashed => {}
        }
    }

    /// Sends each of the round's messages whose bit is set in `mask`.
    fn send_subset(&self, me: NodeId, state: &StateOf<P>, mask: u32, out: &mut Out<P>) {
        for (index, (to, msg)) in self.outgoing(me, state).into_iter().enumerate() {
            if mask == ALL_MESSAGES || mask >> index & 1 == 1 {
                out.send(to, RoundMessage { round: state.round, msg });
            }
        }
    }

    /// Sends a Byzantine node's messages to the receivers from `first` onwards. Stops to request a
    /// choice at a receiver for which several messages are possible. `on_choice` then continues.
    fn send_byzantine_from(
        &self,
        me: NodeId,
        state: &mut StateOf<P>,
        first: NodeId,
        out: &mut Out<P>,
    ) {
        debug_assert!(
            matches!(state.role, Role::Byzantine { .. }),
            "the process must be Byzantine"
        );
        for to in (first.0..self.protocol.processes() as u8).map(NodeId).filter(|&to| to != me) {
            let route = Route { round: state.round, from: me, to };
            let matters =
                self.protocol.byzantine_nodes_collude() || !self.faults.faulty_nodes().contains(to);
            let choices =
                if matters { self.protocol.byzantine_choices(&state.inner, route) } else { 1 };
            if choices > 1 {
                state.role = Role::Byzantine { next_receiver: to };
                return out.choose(choices);
            }
            self.send_byzantine(state, route, 0, out);
        }
        // No receiver remains. An id past the last process makes `on_choice` ignore a stray choice.
        state.role = Role::Byzantine { next_receiver: NodeId(self.protocol.processes() as u8) };
    }

    fn send_byzantine(&self, state: &StateOf<P>, route: Route, pick: u32, out: &mut Out<P>) {
        if let Some(msg) = self.protocol.byzantine_message(&state.inner, route, pick) {
            out.send(route.to, RoundMessage { round: route.round, msg });
        }
    }

    /// Handles the result of a choice. The role records which choice was requested.
    fn on_choice(&self, me: NodeId, state: &mut StateOf<P>, pick: u32, out: &mut Out<P>) {
        match state.role {
            Role::MayCrash if pick == SURVIVE => self.send_subset(me, state, ALL_MESSAGES, out),
            Role::MayCrash => {
                // Choose the mask of the messages that are still sent. The full set is excluded,
                // because sending every message equals a crash at the start of the next round.
                let count = self.outgoing(me, state).len();
                assert!(count < 32, "a crashing process must have fewer than 32 messages");
                state.role = Role::Crashing;
                let proper_subsets = (1u64 << count) - 1;
                out.choose(proper_subsets.max(1) as u32);
            }
            Role::Crashing => {
                self.send_subset(me, state, pick, out);
                state.role = Role::Crashed;
                out.cancel_timer(());
            }
            Role::Byzantine { next_receiver: to } if to.index() < self.protocol.processes() => {
                self.send_byzantine(state, Route { round: state.round, from: me, to }, pick, out);
                self.send_byzantine_from(me, state, NodeId(to.0 + 1), out);
            }
            Role::Byzantine { .. } | Role::Correct | Role::Crashed => {}
        }
    }

    fn finish_round(&self, me: NodeId, state: &mut StateOf<P>, out: &mut Out<P>) {
        debug_assert!(state.decided.is_none(), "a process runs no round after its decision");
        let inbox = Inbox { all: &state.inbox, round: state.round };
        self.protocol.receive(me, &mut state.inner, state.round, inbox);
        state.round += 1;
        state.inbox.retain(|(round, _), _| *round >= state.round);
        if state.round <= self.protocol.rounds() && !self.protocol.is_done(&state.inner) {
            return self.start_round(me, state, out);
        }
        if !matches!(state.role, Role::Byzantine { .. }) {
            let value = self.protocol.decide(me, &state.inner);
            state.decided = Some(value);
            out.note(Note::Decided(value));
        }
    }
}

impl<P: SynchronousProtocol> Machine for Rounds<P> {
    type State = StateOf<P>;
    type Disk = CrashFlag;
    type Msg = RoundMessage<P::Msg>;
    type Timer = ();
    type Note = Note;

    fn boot(&self, me: NodeId, crashed: CrashFlag, out: &mut Effects<Self>) -> Self::State {
        let role = match self.faults {
            _ if crashed.0 => Role::Crashed,
            Faults::Crash(nodes) if nodes.contains(me) => Role::MayCrash,
            Faults::Byzantine(nodes) if nodes.contains(me) => {
                Role::Byzantine { next_receiver: NodeId(0) }
            }
            _ => Role::Correct,
        };
        let inner = self.protocol.start(me);
        let mut state = State { role, round: 1, inner, inbox: BTreeMap::new(), decided: None };
        if !crashed.0 {
            self.start_round(me, &mut state, out);
        }
        state
    }

    fn step(
        &self,
        me: NodeId,
        state: &mut Self::State,
        event: Event<Self>,
        out: &mut Effects<Self>,
    ) {
        let is_over = state.decided.is_some() || state.round > self.protocol.rounds();
        if state.role == Role::Crashed || is_over {
            return;
        }
        match event {
            Event::Message { from, msg: RoundMessage { round, msg } } => {
                if round >= state.round {
                    state.inbox.insert((round, from), msg);
                }
            }
            Event::Timeout(()) => self.finish_round(me, state, out),
            Event::Chosen(pick) => self.on_choice(me, state, pick, out),
            Event::Command(_) => {}
        }
    }

    fn crash(&self, _: Self::State) -> CrashFlag {
        CrashFlag(true)
    }
}

impl<P: SynchronousProtocol> Consensus for Rounds<P> {
    fn inputs(&self) -> &[Bit] {
        self.protocol.inputs()
    }

    fn decision(state: &Self::State) -> Option<Bit> {
        state.decided
    }
}

#[cfg(test)]
mod tests;
