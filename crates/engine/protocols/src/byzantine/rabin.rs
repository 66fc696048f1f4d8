//! Rabin's asynchronous Byzantine agreement, with coins that a trusted dealer has secret-shared in
//! advance.
//!
//! Follows M. O. Rabin, "Randomized Byzantine generals" (FOCS 1983). At most t of the n processes
//! are Byzantine, where t < n/10. In each round, a process collects n - t values and counts the
//! most frequent one. A lottery then reveals the round's coin, which selects the threshold for
//! keeping that value: n/2 or n - 2t. The Byzantine nodes can split the honest processes at one
//! threshold, but not at both. If the coin selects the low threshold and a process meets the high
//! one, that process knows that all honest processes keep its value, and it decides.
//!
//! Deviations from the paper: values are bits, and 0 represents the default value "system faulty".
//! A process that has decided does not relay signed announcements. It instead takes part until the
//! coin selects the low threshold again, by which time all honest processes have decided.

use crate::byzantine::common_coin::{CommonCoin, Message, Payload};
use crate::byzantine::{ByzantineProtocol, MessageClaim, Votes, send_to_others};
use crate::consensus::{Bit, Consensus, Note};
use crate::invariant::{Invariant, Invariants, StateInvariant, conflict};
use machine::{Effects, Event, Machine, NodeId, NodeSet};
use std::fmt::{Display, Formatter, Result};

/// The value that a process adopts if it misses the threshold.
const DEFAULT_VALUE: Bit = 0;

/// Returns the number of Byzantine nodes that `n` processes tolerate: fewer than a tenth.
#[must_use]
pub const fn max_faulty(n: usize) -> usize {
    n.saturating_sub(1) / 10
}

/// The configuration, the same at every process.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Rabin {
    /// The input value of each process.
    pub inputs: Vec<Bit>,
    /// The dealt coin values of 64 rounds, one bit each. The sequence then repeats.
    pub coins: u64,
}

/// The state of one process.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct State {
    me: NodeId,
    /// The current round.
    pub round: u32,
    /// The preferred value.
    pub value: Bit,
    /// The number of votes for this round's most frequent value, set once the poll is complete.
    majority_count: Option<u8>,
    decided: Option<Bit>,
    stopped: bool,
    votes: Votes<Message>,
}

impl State {
    /// Returns the processes whose shares of a round's coin this process holds.
    #[must_use]
    pub fn shares(&self, round: u32) -> NodeSet {
        self.votes.of(Message { round, payload: Payload::Share })
    }

    /// Returns the processes that have voted for 0 and for 1 in a round.
    fn voters(&self, round: u32) -> [NodeSet; 2] {
        [0, 1].map(|value| self.votes.of(Message { round, payload: Payload::Estimate(value) }))
    }
}

impl Rabin {
    fn start_round(&self, state: &mut State, out: &mut Effects<Self>) {
        debug_assert!(!state.stopped);
        (state.round, state.majority_count) = (state.round + 1, None);
        out.note(Note::EnteredRound(state.round));
        self.broadcast(state, Payload::Estimate(state.value), out);
    }

    fn broadcast(&self, state: &mut State, payload: Payload, out: &mut Effects<Self>) {
        let msg = Message { round: state.round, payload };
        let is_new = state.votes.add(msg, state.me);
        debug_assert!(is_new, "a process votes once");
        send_to_others(self, state.me, &msg, out);
    }

    /// Completes the poll once n - t values have arrived. Returns true if it did.
    fn poll(&self, state: &mut State, out: &mut Effects<Self>) -> bool {
        let n = self.inputs.len();
        let [zeros, ones] = state.voters(state.round).map(NodeSet::len);
        debug_assert!(zeros + ones <= n, "each process counts once");
        let complete = state.majority_count.is_none() && zeros + ones >= n - max_faulty(n);
        if complete {
            state.value = Bit::from(ones > zeros);
            state.majority_count = Some(ones.max(zeros) as u8);
            self.broadcast(state, Payload::Share, out);
        }
        complete
    }

    /// Reveals the coin and ends the round once more than t shares have arrived. Returns true if it
    /// did.
    fn lottery(&self, state: &mut State, out: &mut Effects<Self>) -> bool {
        let n = self.inputs.len();
        let shares = state.shares(state.round).len();
        let Some(majority_count) = state.majority_count.filter(|_| shares > max_faulty(n)) else {
            return false;
        };
        let majority_count = usize::from(majority_count);
        let coin = (self.coins >> (state.round % u64::BITS) & 1) as Bit;
        let selects_low = coin == 0;
        let meets_low = 2 * majority_count >= n;
        let meets_high = majority_count >= n - 2 * max_faulty(n);
        debug_assert!(meets_low || !meets_high);
        let keeps_value = if selects_low { meets_low } else { meets_high };
        if !keeps_value {
            state.value = DEFAULT_VALUE;
        }
        out.note(Note::Flipped(coin));
        out.note(Note::Adopted(state.value));
        state.stopped = selects_low && state.decided.is_some();
        if !state.stopped {
            if selects_low && meets_high {
                state.decided = Some(state.value);
                out.note(Note::Decided(state.value));
            }
            self.start_round(state, out);
        }
        true
    }
}

impl Invariants for Rabin {
    /// Once a value is decided, all hold it in every later round.
    const INVARIANTS: &[StateInvariant<Self>] = &[Invariant {
        id: "kept",
        name: "Persistence",
        check: |_, all| {
            conflict(all, |a, b| {
                b.round >= a.round && a.decided.is_some_and(|decided| decided != b.value)
            })
        },
    }];
}

impl Machine for Rabin {
    type State = State;
    type Disk = Option<State>;
    type Msg = Message;
    type Timer = ();
    type Note = Note;

    fn boot(&self, me: NodeId, disk: Option<State>, out: &mut Effects<Self>) -> State {
        disk.unwrap_or_else(|| {
            let mut state = State { me, value: self.inputs[me.index()], ..State::default() };
            self.start_round(&mut state, out);
            state
        })
    }

    fn step(&self, _: NodeId, state: &mut State, event: Event<Self>, out: &mut Effects<Self>) {
        let Event::Message { from, msg } = event else { return };
        let [zeros, ones] = state.voters(msg.round);
        // Only a sender's first vote in a round counts.
        if msg.payload == Payload::Share || !zeros.union(ones).contains(from) {
            state.votes.add(msg, from);
        }
        while !state.stopped && (self.poll(state, out) || self.lottery(state, out)) {}
    }

    /// Keeps the whole state, since all of it is on disk.
    fn crash(&self, state: State) -> Option<State> {
        Some(state)
    }
}

impl Consensus for Rabin {
    fn inputs(&self) -> &[Bit] {
        &self.inputs
    }

    fn decision(state: &State) -> Option<Bit> {
        state.decided
    }
}

impl ByzantineProtocol for Rabin {
    fn claim(msg: &Message) -> MessageClaim {
        CommonCoin::claim(msg)
    }

    fn with_value(msg: &Message, value: Bit) -> Message {
        CommonCoin::with_value(msg, value)
    }

    /// Counts the sender's signature, plus the dealer's on a share.
    fn signatures(&self, msg: &Message) -> u32 {
        1 + u32::from(msg.payload == Payload::Share)
    }
}

/// `round 2, estimate 1`, then `, decided 1`.
impl Display for State {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        write!(f, "round {}, estimate {}", self.round, self.value)?;
        self.decided.map_or(Ok(()), |value| write!(f, ", decided {value}"))
    }
}
