//! Evidence from a majority that one process, the subject, is alive.
//!
//! At every beat the subject stores the number of that beat at all others. Signed acknowledgements of a majority
//! are a quorum certificate (Castro and Liskov 1999, section 4.2), which the subject hands to everybody. Unsigned
//! ones convince nobody else, so each process reads a majority itself (Gifford 1979). Either way a process trusts the
//! subject for a lifetime after it has learnt of a new beat.

use machine::{Effects, Event, Machine, NodeId, NodeSet, Time};

/// The process that the evidence is about.
pub const SUBJECT: NodeId = NodeId(0);

/// The configuration, the same at every process.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Attest {
    /// How many processes there are, three at least.
    pub nodes: u8,
    /// The time between two rounds.
    pub beat: Time,
    /// How long evidence is trusted.
    pub life: Time,
    /// Whether acknowledgements are signed, and so transferable.
    pub signed: bool,
}

/// A message between two processes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Message {
    /// A round of this number: from the subject a write of it, from others a read.
    Ask(u32),
    /// The answer in a round, with the subject's last beat.
    Answer(u32, u32),
    /// A majority has signed that it stores this beat.
    Certificate(u32),
}

/// The timers of a process.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// The next round is due.
    Beat,
    /// Its evidence expires.
    Expiry,
}

/// What a process notes: it no longer trusts the subject.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Expired;

/// What one process knows.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct State {
    round: u32,
    /// The last round that each process has answered.
    answered: Vec<u32>,
    /// The subject's last beat that it stores, and the last that it has evidence of.
    stored: u32,
    proven: u32,
}

impl Attest {
    fn tell_all(&self, me: NodeId, msg: Message, out: &mut Effects<Self>) {
        NodeSet::first(self.nodes.into()).without(me).iter().for_each(|to| out.send(to, msg));
    }

    /// Counts an answer; whether it completes a majority with the process itself.
    fn completes(&self, state: &mut State, from: NodeId, round: u32) -> bool {
        debug_assert!(round <= state.round, "no round is answered before it begins");
        let last = &mut state.answered[from.index()];
        let is_new = round > *last;
        *last = round.max(*last);
        is_new
            && state.answered.iter().filter(|last| **last >= round).count()
                == usize::from(self.nodes / 2)
    }

    fn trust(&self, state: &mut State, beat: u32, out: &mut Effects<Self>) {
        if beat > state.proven {
            state.proven = beat;
            out.set_timer(Timer::Expiry, self.life..=self.life);
        }
    }
}

impl Machine for Attest {
    type State = State;
    /// Its last round.
    type Disk = u32;
    type Msg = Message;
    type Timer = Timer;
    type Note = Expired;

    fn boot(&self, me: NodeId, round: u32, out: &mut Effects<Self>) -> State {
        debug_assert!(self.nodes >= 3 && self.beat < self.life);
        if me == SUBJECT || !self.signed {
            out.set_timer(Timer::Beat, self.beat..=self.beat);
        }
        State { round, answered: vec![0; self.nodes.into()], ..State::default() }
    }

    fn step(&self, me: NodeId, state: &mut State, event: Event<Self>, out: &mut Effects<Self>) {
        match event {
            Event::Timeout(Timer::Beat) => {
                state.round += 1;
                self.tell_all(me, Message::Ask(state.round), out);
                out.set_timer(Timer::Beat, self.beat..=self.beat);
            }
            Event::Timeout(Timer::Expiry) => out.note(Expired),
            Event::Message { from, msg: Message::Ask(round) } => {
                if from == SUBJECT {
                    state.stored = state.stored.max(round);
                }
                out.send(from, Message::Answer(round, state.stored));
            }
            Event::Message { from, msg: Message::Answer(round, beat) } => {
                state.stored = state.stored.max(beat);
                match self.completes(state, from, round) {
                    true if self.signed => self.tell_all(me, Message::Certificate(round), out),
                    true if me != SUBJECT => self.trust(state, state.stored, out),
                    _ => {}
                }
            }
            Event::Message { msg: Message::Certificate(beat), .. } => self.trust(state, beat, out),
            Event::Command(_) | Event::Chosen(_) => {}
        }
    }

    fn crash(&self, state: State) -> u32 {
        state.round
    }
}
