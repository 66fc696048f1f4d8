//! One round of voting that tries to tolerate one fault. It shows the bounds 2f + 1 and 3f + 1.
//!
//! A process is asked to propose a value, and sends it to the others as its vote. It waits until it
//! has all n votes or its timeout expires. From then on, it decides the smallest value with n − 1
//! votes. Two such quorums share n − 2 processes, so agreement needs three processes, or four if one
//! is Byzantine. There is no second round, so split votes leave a process undecided.

use i18n::tr;
use layers_shared::STEP;
use machine::{Effects, Event, Machine, NodeId, NodeSet};
use protocols::consensus::{Bit, Consensus, CrashFlag, Note};
use std::fmt::{self, Display, Formatter};

/// The configuration of a run.
#[derive(Clone, PartialEq)]
pub struct QuorumVote {
    /// The value that each process is asked to propose.
    pub inputs: Vec<Bit>,
    /// The processes that vote 0 towards the first half of the processes, and 1 towards the rest.
    pub byzantine: NodeSet,
    /// The process that crashes before it is asked to propose.
    pub crashed: Option<NodeId>,
}

/// The state of one process.
#[derive(Clone, Default, PartialEq, Eq, Hash)]
pub struct State {
    crashed: CrashFlag,
    /// The processes that have voted 0, and those that have voted 1.
    voters: [NodeSet; 2],
    /// True once the process has all votes, or its timeout has expired.
    pub has_waited: bool,
    decided: Option<Bit>,
}

impl State {
    /// Returns the known voters for 0 and for 1, unless a crash has erased them.
    pub fn voters(&self) -> Option<[NodeSet; 2]> {
        (!self.crashed.0).then_some(self.voters)
    }
}

impl Display for State {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        let [zeros, ones] = self.voters.map(NodeSet::len);
        f.write_str(&tr!("votes for 0: {zeros}, votes for 1: {ones}"))
    }
}

impl Machine for QuorumVote {
    type State = State;
    type Disk = CrashFlag;
    type Msg = Bit;
    type Timer = ();
    type Note = Note;

    fn boot(&self, _: NodeId, crashed: CrashFlag, _: &mut Effects<Self>) -> State {
        State { crashed, ..State::default() }
    }

    fn step(&self, me: NodeId, state: &mut State, event: Event<Self>, out: &mut Effects<Self>) {
        let (count, is_byzantine) = (self.inputs.len(), self.byzantine.contains(me));
        match event {
            _ if state.crashed.0 || state.decided.is_some() => return,
            Event::Command(code) => {
                let own = Bit::from(code > 0);
                for to in NodeSet::first(count).without(me).iter() {
                    out.send(
                        to,
                        if is_byzantine { Bit::from(2 * to.index() >= count) } else { own },
                    );
                }
                state.voters[usize::from(own)].insert(me);
                let timeout = STEP * 5 / 2;
                out.set_timer((), timeout..=timeout);
            }
            Event::Message { from, msg } => _ = state.voters[usize::from(msg)].insert(from),
            Event::Timeout(()) => state.has_waited = true,
            Event::Chosen(_) => {}
        }
        let votes = state.voters.map(NodeSet::len);
        state.has_waited |= votes[0] + votes[1] == count;
        let winner = (0..2).find(|value: &Bit| votes[usize::from(*value)] >= count - 1);
        if let Some(value) = winner.filter(|_| state.has_waited && !is_byzantine) {
            state.decided = Some(value);
            out.cancel_timer(());
            out.note(Note::Decided(value));
        }
    }

    fn crash(&self, _: State) -> CrashFlag {
        CrashFlag(true)
    }
}

impl Consensus for QuorumVote {
    fn inputs(&self) -> &[Bit] {
        &self.inputs
    }

    fn decision(state: &State) -> Option<Bit> {
        state.decided
    }
}
