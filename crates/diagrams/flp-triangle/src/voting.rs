//! Ben-Or's protocol, optionally with a timeout in each phase.
//!
//! With a timeout, a process waits for it and then counts every message of the phase, instead of
//! only the first ones. The timeout exceeds every delay, so in a round without a crash all processes
//! count the same votes. They decide, or all vote 0 and decide in the next round. Safety does not
//! depend on the timeout, because a phase still needs its quorum.

use machine::{Effects, Event, Machine, NodeId, Time};
use protocols::consensus::ben_or::{BenOr, Msg, Phase, State, round_and_phase};
use protocols::consensus::{Bit, Consensus, CrashFlag, Note};

/// The configuration, the same at every process.
#[derive(Clone, PartialEq)]
pub struct Voting {
    /// The rules of voting.
    pub ben_or: BenOr,
    /// The length of a phase, if delays have a known bound.
    pub timeout: Option<Time>,
}

impl Voting {
    fn set_timer(&self, state: &State, out: &mut Effects<BenOr>) {
        if let Some(timeout) = self.timeout.filter(|_| state.phase != Phase::Stop) {
            out.set_timer((), timeout..=timeout);
        }
    }

    /// Counts the messages of the current phase. Without a quorum, the process stalls.
    fn finish_phase(&self, me: NodeId, state: &mut State, out: &mut Effects<BenOr>) {
        let mut messages = std::mem::take(&mut state.buffered);
        messages.retain(|msg| round_and_phase(msg) == (state.round, state.phase));
        let quorum = messages.len() as u8 + 1;
        if quorum >= self.ben_or.quorum {
            let rules = BenOr { quorum, ..self.ben_or.clone() };
            for msg in messages {
                // The rules count messages without regard to their senders.
                rules.step(me, state, Event::Message { from: me, msg }, out);
            }
            self.set_timer(state, out);
        }
    }
}

impl Machine for Voting {
    type State = State;
    type Disk = CrashFlag;
    type Msg = Msg;
    type Timer = ();
    type Note = Note;

    fn boot(&self, me: NodeId, crashed: CrashFlag, out: &mut Effects<Self>) -> State {
        let mut effects = Effects::default();
        let state = self.ben_or.boot(me, crashed, &mut effects);
        self.set_timer(&state, &mut effects);
        effects.forward(out, |msg| msg, |()| (), Some);
        state
    }

    fn step(&self, me: NodeId, state: &mut State, event: Event<Self>, out: &mut Effects<Self>) {
        let mut effects = Effects::default();
        match event {
            Event::Message { msg, .. } if self.timeout.is_some() => state.buffered.push(msg),
            Event::Message { from, msg } => {
                self.ben_or.step(me, state, Event::Message { from, msg }, &mut effects);
            }
            Event::Chosen(bit) => self.ben_or.step(me, state, Event::Chosen(bit), &mut effects),
            Event::Timeout(()) => self.finish_phase(me, state, &mut effects),
            Event::Command(_) => {}
        }
        effects.forward(out, |msg| msg, |()| (), Some);
    }

    fn crash(&self, state: State) -> CrashFlag {
        self.ben_or.crash(state)
    }
}

impl Consensus for Voting {
    fn inputs(&self) -> &[Bit] {
        self.ben_or.inputs()
    }

    fn decision(state: &State) -> Option<Bit> {
        BenOr::decision(state)
    }
}
