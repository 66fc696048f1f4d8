//! Evidence from a majority that one process, the subject, is alive.
//!
//! At every heartbeat, the subject writes the heartbeat's number to all other processes. Signed
//! acknowledgements from a majority form a quorum certificate (Castro and Liskov 1999, section
//! 4.2), which the subject broadcasts. Unsigned acknowledgements prove nothing to a third party, so
//! without signatures each process reads from a majority itself (Gifford 1979). In both cases, a
//! process trusts the subject for a fixed lifetime after it learns of a new heartbeat.

use machine::{Effects, Event, Machine, NodeId, NodeSet, Time};

/// The process that the evidence is about.
pub const SUBJECT: NodeId = NodeId(0);

/// The configuration, the same at every process.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Attestation {
    /// The number of processes, at least three.
    pub nodes: u8,
    /// The time between two rounds.
    pub interval: Time,
    /// The time for which evidence stays valid.
    pub lifetime: Time,
    /// True if acknowledgements are signed, and therefore transferable.
    pub signed: bool,
}

/// A message between two processes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Message {
    /// A request with its round number. It is a write if the subject sends it, and a read
    /// otherwise.
    Request(u32),
    /// A response: the round, and the subject's latest heartbeat that the sender stores.
    Answer(u32, u32),
    /// A certificate that a majority has stored this heartbeat.
    Certificate(u32),
}

/// The timers of a process.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// The next round is due.
    Round,
    /// The evidence expires.
    Expiry,
}

/// The note that a process emits when its evidence expires and it stops trusting the subject.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct EvidenceExpiry;

/// The state of one process.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct State {
    /// The number of this process's latest request. At the subject, it is the heartbeat's number.
    round: u32,
    /// The last round that each process has answered.
    answered: Vec<u32>,
    /// The subject's latest heartbeat that this process stores.
    stored: u32,
    /// The subject's latest heartbeat for which this process has evidence.
    proven: u32,
}

impl Attestation {
    fn broadcast(&self, me: NodeId, msg: Message, out: &mut Effects<Self>) {
        NodeSet::first(self.nodes.into()).without(me).iter().for_each(|to| out.send(to, msg));
    }

    /// Records a response. Returns true if it completes a majority, counting this process.
    fn record_response(&self, state: &mut State, from: NodeId, round: u32) -> bool {
        debug_assert!(round <= state.round, "no round is answered before it begins");
        let last = &mut state.answered[from.index()];
        let is_new = round > *last;
        *last = round.max(*last);
        let responders = state.answered.iter().filter(|last| **last >= round).count();
        let others_needed = usize::from(self.nodes / 2);
        is_new && responders == others_needed
    }

    fn trust(&self, state: &mut State, heartbeat: u32, out: &mut Effects<Self>) {
        if heartbeat > state.proven {
            state.proven = heartbeat;
            out.set_timer(Timer::Expiry, self.lifetime..=self.lifetime);
        }
    }
}

impl Machine for Attestation {
    type State = State;
    /// The process's last round.
    type Disk = u32;
    type Msg = Message;
    type Timer = Timer;
    type Note = EvidenceExpiry;

    fn boot(&self, me: NodeId, round: u32, out: &mut Effects<Self>) -> State {
        debug_assert!(self.nodes >= 3 && self.interval < self.lifetime);
        if me == SUBJECT || !self.signed {
            out.set_timer(Timer::Round, self.interval..=self.interval);
        }
        State { round, answered: vec![0; self.nodes.into()], ..State::default() }
    }

    fn step(&self, me: NodeId, state: &mut State, event: Event<Self>, out: &mut Effects<Self>) {
        match event {
            Event::Timeout(Timer::Round) => {
                state.round += 1;
                self.broadcast(me, Message::Request(state.round), out);
                out.set_timer(Timer::Round, self.interval..=self.interval);
            }
            Event::Timeout(Timer::Expiry) => out.note(EvidenceExpiry),
            Event::Message { from, msg: Message::Request(round) } => {
                if from == SUBJECT {
                    state.stored = state.stored.max(round);
                }
                out.send(from, Message::Answer(round, state.stored));
            }
            Event::Message { from, msg: Message::Answer(round, heartbeat) } => {
                state.stored = state.stored.max(heartbeat);
                let completes_majority = self.record_response(state, from, round);
                if completes_majority && self.signed {
                    // With signatures, only the subject sends requests, so this is its write.
                    self.broadcast(me, Message::Certificate(round), out);
                } else if completes_majority && me != SUBJECT {
                    self.trust(state, state.stored, out);
                }
            }
            Event::Message { msg: Message::Certificate(heartbeat), .. } => {
                self.trust(state, heartbeat, out);
            }
            Event::Command(_) | Event::Chosen(_) => {}
        }
    }

    fn crash(&self, state: State) -> u32 {
        state.round
    }
}
