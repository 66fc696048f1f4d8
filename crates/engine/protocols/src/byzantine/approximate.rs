//! Approximate agreement: all honest processes end with values close to each other, without clocks
//! or randomness.
//!
//! Follows Dolev, Lynch, Pinter, Stark and Weihl, "Reaching approximate agreement in the presence
//! of faults" (JACM 33(3), 1986). Exact agreement is impossible in this model (Fischer, Lynch and
//! Paterson 1985). The paper's asynchronous algorithm solves the weaker problem if fewer than a
//! fifth of the processes are Byzantine.
//!
//! In each round, a process broadcasts its value and waits for n - f values. It discards the f
//! lowest and the f highest, and takes a mean of the rest. Each round at least halves the spread of
//! the honest values, and keeps them within the range of the honest inputs.
//!
//! Deviation from the paper: the number of rounds is fixed in advance from the largest possible
//! initial spread.

use crate::byzantine::{ByzantineProtocol, MessageClaim, send_to_others};
use crate::consensus::{Bit, Consensus, Note};
use crate::invariant::{Invariant, Invariants, StateInvariant};
use machine::{Effects, Event, Machine, NodeId};
use std::fmt::{Display, Formatter, Result};

/// The largest allowed input, in hundredths.
pub const INPUT_MAX: u32 = 10_000;
/// The largest distance between the final values of honest processes, in hundredths.
pub const EPSILON: u32 = 100;
/// The number of halvings that reduce a spread of [`INPUT_MAX`] to less than [`EPSILON`].
const ROUNDS: u32 = (INPUT_MAX / EPSILON).ilog2() + 1;

/// The placeholder decision that reports a final value, since [`Consensus`] decides only bits.
const FINISHED: Bit = 1;

/// The configuration, the same at every process.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ApproximateAgreement {
    /// The input of each process, in hundredths.
    pub values: Vec<u32>,
    /// One placeholder per process. This protocol has no binary inputs.
    inputs: Vec<Bit>,
}

/// A value in a round.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Message {
    /// The round number, starting at 1.
    pub round: u32,
    /// The value, in hundredths.
    pub value: u32,
}

/// The state of one process.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct State {
    /// The current round and value, as the process broadcasts them.
    pub now: Message,
    /// The values received for this round and later ones.
    received: Vec<(NodeId, Message)>,
}

impl Default for Message {
    fn default() -> Self {
        Self { round: 1, value: 0 }
    }
}

impl State {
    /// Returns true if the process has its final value.
    #[must_use]
    pub fn is_done(&self) -> bool {
        self.now.round > ROUNDS
    }
}

impl ApproximateAgreement {
    /// Creates a configuration with one process per value. No value may exceed [`INPUT_MAX`].
    #[must_use]
    pub fn new(values: Vec<u32>) -> Self {
        debug_assert!(values.iter().all(|value| *value <= INPUT_MAX));
        Self { inputs: vec![0; values.len()], values }
    }

    /// Returns the number of Byzantine nodes tolerated: fewer than a fifth of the processes.
    #[must_use]
    pub fn max_faulty(&self) -> usize {
        self.values.len().saturating_sub(1) / 5
    }

    /// Returns the next value (section 4 of the paper). After the f lowest and f highest values are
    /// discarded, it is the mean of every 2f-th remaining value.
    fn trimmed_mean(&self, mut values: Vec<u32>) -> u32 {
        let faulty = self.max_faulty();
        machine::sort(&mut values);
        let kept = &values[faulty..values.len() - faulty];
        let chosen = kept.iter().step_by((2 * faulty).max(1));
        chosen.clone().sum::<u32>() / chosen.count().max(1) as u32
    }

    /// Finishes each round for which n - f values have arrived.
    fn advance(&self, me: NodeId, state: &mut State, out: &mut Effects<Self>) {
        while !state.is_done() {
            let round = state.now.round;
            let values = state.received.iter().filter(|(_, msg)| msg.round == round);
            let values: Vec<u32> =
                values.map(|(_, msg)| msg.value).chain([state.now.value]).collect();
            if values.len() < self.values.len() - self.max_faulty() {
                return;
            }
            state.now = Message { round: round + 1, value: self.trimmed_mean(values) };
            state.received.retain(|(_, msg)| msg.round > round);
            if state.is_done() {
                return out.note(Note::Decided(FINISHED));
            }
            self.start_round(me, state, out);
        }
    }

    fn start_round(&self, me: NodeId, state: &State, out: &mut Effects<Self>) {
        out.note(Note::EnteredRound(state.now.round));
        send_to_others(self, me, &state.now, out);
    }
}

impl Invariants for ApproximateAgreement {
    /// Every value lies between two values that honest processes began with.
    const INVARIANTS: &[StateInvariant<Self>] = &[Invariant {
        id: "within",
        name: "Validity",
        check: |protocol, all| {
            let inputs = || all.iter().map(|(node, _)| protocol.values[node.index()]);
            let range = inputs().min()?..=inputs().max()?;
            let (node, state) = all.iter().find(|(_, state)| !range.contains(&state.now.value))?;
            Some(format!("{node} ({state})"))
        },
    }];
}

impl Machine for ApproximateAgreement {
    type State = State;
    type Disk = Option<State>;
    type Msg = Message;
    type Timer = ();
    type Note = Note;

    fn boot(&self, me: NodeId, disk: Option<State>, out: &mut Effects<Self>) -> State {
        let value = self.values[me.index()];
        let state =
            disk.unwrap_or(State { now: Message { round: 1, value }, received: Vec::new() });
        if !state.is_done() {
            self.start_round(me, &state, out);
        }
        state
    }

    fn step(&self, me: NodeId, state: &mut State, event: Event<Self>, out: &mut Effects<Self>) {
        let Event::Message { from, msg } = event else { return };
        let is_duplicate = state
            .received
            .iter()
            .any(|(sender, earlier)| *sender == from && earlier.round == msg.round);
        if msg.round >= state.now.round && !is_duplicate {
            state.received.push((from, msg));
            self.advance(me, state, out);
        }
    }

    /// Keeps the whole state, since all of it is on disk.
    fn crash(&self, state: State) -> Option<State> {
        Some(state)
    }
}

impl Consensus for ApproximateAgreement {
    fn inputs(&self) -> &[Bit] {
        &self.inputs
    }

    fn decision(state: &State) -> Option<Bit> {
        state.is_done().then_some(FINISHED)
    }
}

impl ByzantineProtocol for ApproximateAgreement {
    /// Treats every message as a proposal, which may differ per receiver. The bit is not read.
    fn claim(_: &Message) -> MessageClaim {
        MessageClaim::Proposal(0)
    }

    /// Replaces the value with an extreme: the maximum for 1 and the minimum for 0.
    fn with_value(msg: &Message, value: Bit) -> Message {
        Message { value: u32::from(value) * INPUT_MAX, ..*msg }
    }

    fn signatures(&self, _: &Message) -> u32 {
        0
    }
}

/// `41.5`.
impl Display for Message {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        write!(f, "{}.{}", self.value / 100, self.value % 100 / 10)
    }
}

/// `41.5 in round 3`.
impl Display for State {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        write!(f, "{} in round {}", self.now, self.now.round)
    }
}
