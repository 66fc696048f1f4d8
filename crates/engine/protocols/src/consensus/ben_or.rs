//! Ben-Or's randomized consensus (Ben-Or, PODC 1983, Protocol A for crashes). The coin is a
//! parameter, and may be random or deterministic.
//!
//! In each round, every process reports its value and waits for `n - f` reports. If more than half
//! of all processes reported one value, the process proposes that value. Otherwise it proposes
//! none. It then waits for `n - f` proposals. It decides a value that more than `f` processes
//! proposed, adopts a value that any process proposed, or else takes the coin's value.
//!
//! With `n = 3` and `f = 1`, a process waits for one report and one proposal besides its own. The
//! diagrams run the adversary of Fischer, Lynch and Paterson against this configuration with a
//! deterministic coin. With a random coin, the adversary loses with probability 1.
//!
//! Agreement and validity do not depend on the coin. Two different proposals in one round would
//! each need reports from more than half of all processes. A decided value was proposed by more
//! than `f` processes, so every process sees and adopts it. With equal inputs, the coin is never
//! used.
//!
//! Deviation from the paper: a process that decided in round `r` takes part in round `r + 1` and
//! then stops. That is enough, because every process that finishes round `r` has adopted the value,
//! so every process that finishes round `r + 1` has decided.

use crate::consensus::{Bit, Consensus, CrashFlag, Note, bit_symbol};
use machine::{Effects, Event, Machine, NodeId, NodeSet};
use std::fmt::{Display, Formatter, Result};

/// The protocol's configuration.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BenOr {
    /// The input value of each process.
    pub inputs: Vec<Bit>,
    /// The number of processes that may crash, less than half of all processes.
    pub f: u8,
    /// The number of reports, and of proposals, that a process waits for, including its own. It is
    /// normally `n - f`, so that no process waits for a crashed one. With reliable clocks, a
    /// process may wait for all.
    pub quorum: u8,
    /// The coin that a process uses when it sees no proposed value.
    pub coin: Coin,
}

/// The source of a process's next value when it sees no proposed value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Coin {
    /// Always 0.
    Zero,
    /// The round's number modulo 2.
    Parity,
    /// The process's current value.
    Own,
    /// The process's id modulo 2.
    Pid,
    /// A private random bit, as in the paper.
    Local,
    /// A common random bit for each round. The [`BenOr::dealer`] reveals it when the first process
    /// begins the round, which is before the proposals are fixed.
    CommonEarly,
    /// A common random bit for each round, revealed once `n - f` processes have received their
    /// proposals.
    Common,
}

/// A message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Msg {
    /// The round number, starting at 1.
    pub round: u32,
    /// The payload.
    pub payload: Payload,
}

/// The content of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Payload {
    /// The sender's value: phase 1.
    Report(Bit),
    /// The value the sender proposes, if any: phase 2.
    Proposal(Option<Bit>),
    /// A request to the dealer to reveal the coin.
    CoinRequest,
    /// The coin's value, sent by the dealer.
    Coin(Bit),
}

/// The phase of a process within a round.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Phase {
    /// Waiting for reports.
    Report,
    /// Waiting for proposals.
    Propose,
    /// Waiting for the coin.
    Flip,
    /// Stopped, one round after deciding or after a crash.
    Stop,
}

/// The index in [`State::counts`] of the proposals without a value.
const NO_VALUE: usize = 2;

/// The state of one process.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct State {
    /// The current round, starting at 1.
    pub round: u32,
    /// The current phase.
    pub phase: Phase,
    /// The current value.
    pub value: Bit,
    /// The number of messages for 0, for 1 and for no value in this phase, including the process's
    /// own.
    pub counts: [u8; 3],
    /// The decision, if any.
    pub decided: Option<Bit>,
    /// Buffered messages of later phases, sorted.
    pub buffered: Vec<Msg>,
    /// The dealer's count of coin requests for each round, as (round, count).
    pub coin_requests: Vec<(u32, u8)>,
}

impl BenOr {
    /// Creates a configuration with one process per input, of which `f` may crash.
    ///
    /// # Panics
    /// Panics unless `f` is less than half of the processes and `n - f` is at least 2. Also panics
    /// if an input is not a bit or if there are [`machine::NODES_MAX`] or more inputs.
    #[must_use]
    pub fn new(inputs: Vec<Bit>, f: u8, coin: Coin) -> Self {
        let (n, faulty) = (inputs.len(), usize::from(f));
        assert!(
            2 * faulty < n && n - faulty >= 2,
            "of {n} processes {f} cannot be allowed to crash"
        );
        assert!(n < machine::NODES_MAX && inputs.iter().all(|input| *input < 2));
        Self { inputs, f, quorum: (n - faulty) as u8, coin }
    }

    /// Returns the number of processes that take part in the agreement.
    #[must_use]
    pub fn n(&self) -> u8 {
        self.inputs.len() as u8
    }

    /// Returns the number of processes, including the dealer.
    #[must_use]
    pub fn nodes(&self) -> usize {
        self.inputs.len() + usize::from(self.has_dealer())
    }

    /// Returns the dealer of the common coin, if there is one. The dealer is an extra process that
    /// has no other job and never crashes. It models a coin that was generated and secret-shared in
    /// advance (Rabin 1983).
    #[must_use]
    pub fn dealer(&self) -> Option<NodeId> {
        self.has_dealer().then_some(NodeId(self.n()))
    }

    fn has_dealer(&self) -> bool {
        matches!(self.coin, Coin::Common | Coin::CommonEarly)
    }
}

/// Returns the round and phase to which a message belongs. A process that has passed this phase
/// ignores the message.
#[must_use]
pub fn round_and_phase(msg: &Msg) -> (u32, Phase) {
    let phase = match msg.payload {
        Payload::Report(_) => Phase::Report,
        Payload::Proposal(_) => Phase::Propose,
        Payload::CoinRequest | Payload::Coin(_) => Phase::Flip,
    };
    (msg.round, phase)
}

impl Machine for BenOr {
    type State = State;
    type Disk = CrashFlag;
    type Msg = Msg;
    type Timer = ();
    type Note = Note;

    fn boot(&self, me: NodeId, crashed: CrashFlag, out: &mut Effects<Self>) -> State {
        let mut state = State {
            round: 1,
            phase: if crashed.0 { Phase::Stop } else { Phase::Report },
            // The dealer has no input.
            value: self.inputs.get(me.index()).copied().unwrap_or(0),
            counts: [0; 3],
            decided: None,
            buffered: Vec::new(),
            coin_requests: Vec::new(),
        };
        if !crashed.0 && Some(me) != self.dealer() {
            self.report(me, &mut state, out);
        }
        state
    }

    fn step(&self, me: NodeId, state: &mut State, event: Event<Self>, out: &mut Effects<Self>) {
        match event {
            Event::Message { msg, .. } if Some(me) == self.dealer() => {
                self.on_coin_request(state, msg, out);
            }
            Event::Message { msg, .. } => self.receive(me, state, msg, out),
            // `Chosen` is the result of a coin flip that `out.choose(2)` requested.
            Event::Chosen(bit) if Some(me) == self.dealer() => {
                let msg = Msg { round: state.round, payload: Payload::Coin(bit as Bit) };
                self.broadcast(me, msg, out);
                state.round += 1;
                self.reveal_coin(state, out);
            }
            Event::Chosen(bit) => self.adopt_coin(me, state, bit as Bit, out),
            // The protocol sets no timers, and its inputs are part of the configuration.
            Event::Timeout(()) | Event::Command(_) => {}
        }
    }

    fn crash(&self, _: State) -> CrashFlag {
        CrashFlag(true)
    }
}

impl BenOr {
    /// Handles a message of the current phase, buffers one of a later phase and ignores one of an
    /// earlier phase.
    fn receive(&self, me: NodeId, state: &mut State, msg: Msg, out: &mut Effects<Self>) {
        let current = (state.round, state.phase);
        if round_and_phase(&msg) > current && state.phase != Phase::Stop {
            let index = state.buffered.partition_point(|early| *early <= msg);
            state.buffered.insert(index, msg);
            debug_assert!(state.buffered.is_sorted());
        }
        if round_and_phase(&msg) != current {
            return;
        }
        match msg.payload {
            Payload::Report(value) | Payload::Proposal(Some(value)) => {
                state.counts[usize::from(value)] += 1;
            }
            Payload::Proposal(None) => state.counts[NO_VALUE] += 1,
            Payload::CoinRequest => {}
            Payload::Coin(value) => return self.adopt_coin(me, state, value, out),
        }
        debug_assert!(
            state.counts.iter().sum::<u8>() <= self.quorum,
            "a phase counts at most `quorum` messages"
        );
        if state.counts.iter().sum::<u8>() == self.quorum {
            match state.phase {
                Phase::Report => self.propose(me, state, out),
                Phase::Propose => self.finish_round(me, state, out),
                Phase::Flip | Phase::Stop => {}
            }
        }
    }

    /// Phase 1: broadcasts the current value and counts the process's own report.
    fn report(&self, me: NodeId, state: &mut State, out: &mut Effects<Self>) {
        out.note(Note::EnteredRound(state.round));
        self.broadcast(me, Msg { round: state.round, payload: Payload::Report(state.value) }, out);
        if let (Coin::CommonEarly, Some(dealer)) = (self.coin, self.dealer()) {
            out.send(dealer, Msg { round: state.round, payload: Payload::CoinRequest });
        }
        state.phase = Phase::Report;
        state.counts = [0; 3];
        state.counts[usize::from(state.value)] = 1;
        self.replay_buffered(me, state, out);
    }

    /// Phase 2: proposes the value that more than half of all processes reported, if any.
    fn propose(&self, me: NodeId, state: &mut State, out: &mut Effects<Self>) {
        let majority =
            [0, 1].into_iter().find(|value: &Bit| 2 * state.counts[usize::from(*value)] > self.n());
        self.broadcast(me, Msg { round: state.round, payload: Payload::Proposal(majority) }, out);
        state.phase = Phase::Propose;
        state.counts = [0; 3];
        state.counts[majority.map_or(NO_VALUE, usize::from)] = 1;
        self.replay_buffered(me, state, out);
    }

    /// Decides, adopts a proposed value or flips the coin, depending on the proposals received.
    fn finish_round(&self, me: NodeId, state: &mut State, out: &mut Effects<Self>) {
        if let (Coin::Common, Some(dealer)) = (self.coin, self.dealer()) {
            out.send(dealer, Msg { round: state.round, payload: Payload::CoinRequest });
        }
        // The process decided in the previous round, and has now served its extra round.
        if state.decided.is_some() {
            state.phase = Phase::Stop;
            state.counts = [0; 3];
            state.buffered.clear();
            return;
        }
        let proposals = std::mem::take(&mut state.counts);
        debug_assert!(
            proposals[0] == 0 || proposals[1] == 0,
            "two values were proposed in one round"
        );
        let proposed = [0, 1].into_iter().find(|value: &Bit| proposals[usize::from(*value)] > 0);
        let Some(value) = proposed else { return self.flip_coin(me, state, out) };
        if proposals[usize::from(value)] > self.f {
            state.decided = Some(value);
            out.note(Note::Decided(value));
        }
        self.start_next_round(me, state, value, out);
    }

    fn flip_coin(&self, me: NodeId, state: &mut State, out: &mut Effects<Self>) {
        match self.coin {
            Coin::Zero => self.adopt_coin(me, state, 0, out),
            Coin::Parity => self.adopt_coin(me, state, (state.round % 2) as Bit, out),
            Coin::Own => self.adopt_coin(me, state, state.value, out),
            Coin::Pid => self.adopt_coin(me, state, me.0 % 2, out),
            Coin::Local => {
                state.phase = Phase::Flip;
                out.choose(2);
            }
            Coin::Common | Coin::CommonEarly => {
                state.phase = Phase::Flip;
                self.replay_buffered(me, state, out);
            }
        }
    }

    /// Starts the next round with the coin's value.
    fn adopt_coin(&self, me: NodeId, state: &mut State, value: Bit, out: &mut Effects<Self>) {
        out.note(Note::Flipped(value));
        self.start_next_round(me, state, value, out);
    }

    fn start_next_round(&self, me: NodeId, state: &mut State, value: Bit, out: &mut Effects<Self>) {
        out.note(Note::Adopted(value));
        debug_assert!(value < 2);
        state.value = value;
        state.round += 1;
        self.report(me, state, out);
    }

    /// Handles the buffered messages of the current phase, and drops those of earlier phases.
    fn replay_buffered(&self, me: NodeId, state: &mut State, out: &mut Effects<Self>) {
        let current = (state.round, state.phase);
        state.buffered.retain(|msg| round_and_phase(msg) >= current);
        // A message may end the phase. The next phase then replays the remaining messages itself.
        while current == (state.round, state.phase)
            && let Some(index) =
                state.buffered.iter().position(|msg| round_and_phase(msg) == current)
        {
            let msg = state.buffered.remove(index);
            self.receive(me, state, msg, out);
        }
    }

    /// Counts a request for the coin at the dealer.
    fn on_coin_request(&self, state: &mut State, msg: Msg, out: &mut Effects<Self>) {
        if msg.payload != Payload::CoinRequest || msg.round < state.round {
            return;
        }
        match state.coin_requests.binary_search_by_key(&msg.round, |(round, _)| *round) {
            Ok(index) => state.coin_requests[index].1 += 1,
            Err(index) => state.coin_requests.insert(index, (msg.round, 1)),
        }
        debug_assert!(
            state.coin_requests.is_sorted_by(|a, b| a.0 < b.0),
            "each round has one count"
        );
        self.reveal_coin(state, out);
    }

    /// Flips the dealer's coin once enough processes have requested it. Coins are revealed in round
    /// order.
    fn reveal_coin(&self, state: &mut State, out: &mut Effects<Self>) {
        let needed = if self.coin == Coin::CommonEarly { 1 } else { self.n() - self.f };
        state.coin_requests.retain(|(round, _)| *round >= state.round);
        if let Some(&(round, count)) = state.coin_requests.first()
            && round == state.round
            && count >= needed
        {
            out.choose(2);
        }
    }

    fn broadcast(&self, me: NodeId, msg: Msg, out: &mut Effects<Self>) {
        for to in NodeSet::first(self.inputs.len()).iter().filter(|to| *to != me) {
            out.send(to, msg);
        }
    }
}

impl Consensus for BenOr {
    fn inputs(&self) -> &[Bit] {
        &self.inputs
    }

    fn decision(state: &State) -> Option<Bit> {
        state.decided
    }
}

/// `R(1, 0)`, `P(1, ⊥)`, `ask(1)`, `coin(1, 0)`: in the order round, value.
impl Display for Msg {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        let round = self.round;
        match self.payload {
            Payload::Report(value) => write!(f, "R({round}, {value})"),
            Payload::Proposal(value) => write!(f, "P({round}, {})", bit_symbol(value)),
            Payload::CoinRequest => write!(f, "ask({round})"),
            Payload::Coin(value) => write!(f, "coin({round}, {value})"),
        }
    }
}

/// `round 2, reports 1`, then `, decided 1`.
impl Display for State {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        let [zeros, ones, none] = self.counts;
        match self.phase {
            Phase::Report => {
                write!(f, "round {}, reports {}, heard {zeros}/{ones}", self.round, self.value)?;
            }
            Phase::Propose => {
                write!(f, "round {}, proposals {zeros}/{ones}/{none}", self.round)?;
            }
            Phase::Flip => write!(f, "round {}, waits for the coin", self.round)?,
            Phase::Stop => f.write_str("stopped")?,
        }
        self.decided.map_or(Ok(()), |value| write!(f, ", decided {value}"))
    }
}
