//! Asynchronous Byzantine agreement with a common coin.
//!
//! Follows A. Mostéfaoui, H. Moumen and M. Raynal (PODC 2014). In each round, every process
//! broadcasts its estimate and relays any value that it receives from more than f processes. A
//! value that only Byzantine nodes send is therefore never relayed. A value received from two
//! thirds of the processes is a candidate. Each process announces one candidate, waits for n - f
//! announcements and then reads the coin. If all announcements name one value, that value becomes
//! the estimate, and it is decided if the coin matches it. Otherwise the coin's value becomes the
//! estimate.
//!
//! The coin is dealt in advance, following M. O. Rabin (FOCS 1983). Reconstructing a round's bit
//! takes more than f shares, so the bit stays secret until an honest process releases its share.
//! The cryptography is assumed to make shares verifiable.
//!
//! In the 2014 version, the coin can be read while a slow process can still be steered to either
//! value. One Byzantine node that also controls message order can then prevent every decision
//! ([`CommonCoin::withheld_messages`]; E. MacBrough, "Cobalt", 2018). With [`CommonCoin::confirms_candidates`],
//! processes first confirm the candidates that they received, as MacBrough proposes. The only value
//! that can be a sole candidate is then fixed before the coin is revealed, as in Cachin, Kursawe
//! and Shoup (PODC 2000).
//!
//! Deviation from the paper, whose processes run forever: a process stops after a later round whose
//! coin matches its decision. By then, all honest processes have decided.

use crate::byzantine::{
    ByzantineProtocol, MessageClaim, Votes, max_faulty, quorum, send_to_others,
};
use crate::consensus::{Bit, Consensus, Note};
use crate::invariant::{Invariant, Invariants, StateInvariant, conflict, differ};
use machine::{Effects, Event, Machine, NodeId, NodeSet};
use std::fmt::{Display, Formatter, Result};

/// The configuration, the same at every process.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CommonCoin {
    /// The input value of each process.
    pub inputs: Vec<Bit>,
    /// The number of processes that must send a value before it becomes a candidate.
    pub quorum: usize,
    /// The number of Byzantine nodes tolerated. A process believes a claim once one more process
    /// than this has made it.
    pub tolerated: usize,
    /// The coin values of 64 rounds, one bit each. The sequence then repeats.
    pub coins: u64,
    /// True if processes confirm their candidates before they release their shares of the coin.
    pub confirms_candidates: bool,
}

/// A message of a round.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Message {
    /// The round number, starting at 1.
    pub round: u32,
    /// The payload.
    pub payload: Payload,
}

/// The content of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Payload {
    /// The sender's estimate, or a value that it relays after receiving it from more than f
    /// processes.
    Estimate(Bit),
    /// A candidate that the sender knows.
    Candidate(Bit),
    /// The candidates that were announced to the sender: one value, or `None` for both.
    Confirm(Option<Bit>),
    /// The sender's share of the coin.
    Share,
}

/// The state of one process.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct State {
    me: NodeId,
    /// The current round.
    pub round: u32,
    /// The preferred value.
    pub estimate: Bit,
    /// The candidates announced in this round, indexed by value. Set once enough announcements have
    /// arrived.
    pub announced: Option<[bool; 2]>,
    decided: Option<Bit>,
    stopped: bool,
    /// The senders of each message, including this process for the messages that it has sent.
    votes: Votes<Message>,
}

impl State {
    /// Returns the processes whose shares of a round's coin this process holds.
    #[must_use]
    pub fn shares(&self, round: u32) -> NodeSet {
        self.votes.of(Message { round, payload: Payload::Share })
    }
}

/// Returns the only member of a set of values, or `None` if it has both or neither.
fn sole_value([has_zero, has_one]: [bool; 2]) -> Option<Bit> {
    (has_zero != has_one).then_some(Bit::from(has_one))
}

impl CommonCoin {
    /// Creates a configuration with one process per input and the given coin values.
    #[must_use]
    pub fn new(inputs: Vec<Bit>, coins: u64) -> Self {
        let quorum = quorum(inputs.len());
        Self {
            tolerated: max_faulty(inputs.len()),
            inputs,
            quorum,
            coins,
            confirms_candidates: false,
        }
    }

    /// Returns the value of a round's coin.
    #[must_use]
    pub fn coin(&self, round: u32) -> Bit {
        (self.coins >> (round % u64::BITS) & 1) as Bit
    }

    /// Returns the indices of the in-flight messages that the adversary delays. The attack assumes
    /// four processes, of which the first votes for both values. It never delays all messages.
    #[must_use]
    pub fn withheld_messages(
        &self,
        states: &[Option<&State>],
        in_flight: &[(NodeId, Message)],
    ) -> Vec<usize> {
        debug_assert_eq!(states.len(), 4);
        let is_withheld = |index: &usize| {
            let (to, msg) = in_flight[*index];
            // Together with the Byzantine node's share, one honest share reveals the coin.
            let share = Message { payload: Payload::Share, ..msg };
            let is_revealed = states[1..]
                .iter()
                .flatten()
                .any(|honest| honest.votes.of(share).contains(honest.me));
            let coin = is_revealed.then(|| self.coin(msg.round));
            states[to.index()].is_some_and(|state| Self::spoils_attack(state, msg, coin))
        };
        let withheld: Vec<usize> = (0..in_flight.len()).filter(is_withheld).collect();
        if withheld.len() < in_flight.len() { withheld } else { Vec::new() }
    }

    /// Returns true if delivering the message would spoil the attack. `coin` is `None` while the
    /// coin is secret. Processes 1 and 2 must announce different values, so that they adopt the
    /// coin's value. The slow process must receive only the other value, so the estimates stay
    /// split.
    fn spoils_attack(state: &State, msg: Message, coin: Option<Bit>) -> bool {
        const BYZANTINE: NodeId = NodeId(0);
        const SLOW: NodeId = NodeId(3);
        if state.me == BYZANTINE || msg.round < state.round {
            return false;
        }
        let is_early = msg.round > state.round;
        if state.me == SLOW {
            let votes_for = |coin| Self::claim(&msg) == MessageClaim::Vote(coin);
            let may_match_coin = coin.is_none_or(votes_for);
            return is_early || (state.announced.is_none() && may_match_coin);
        }
        let value_to_announce = state.me.0 % 2;
        let has_announced =
            Self::senders(state, Payload::Candidate(value_to_announce)).contains(state.me);
        msg.payload == Payload::Estimate(1 - value_to_announce) && (is_early || !has_announced)
    }

    fn start_round(&self, state: &mut State, out: &mut Effects<Self>) {
        out.note(Note::EnteredRound(state.round));
        state.announced = None;
        self.broadcast_in_round(state, Payload::Estimate(state.estimate), out);
    }

    /// Broadcasts a payload for the current round, at most once.
    fn broadcast_in_round(&self, state: &mut State, payload: Payload, out: &mut Effects<Self>) {
        self.broadcast_once(state, Message { round: state.round, payload }, out);
    }

    fn broadcast_once(&self, state: &mut State, msg: Message, out: &mut Effects<Self>) {
        if state.votes.add(msg, state.me) {
            send_to_others(self, state.me, &msg, out);
        }
    }

    fn on_message(&self, state: &mut State, from: NodeId, msg: Message, out: &mut Effects<Self>) {
        state.votes.add(msg, from);
        // Estimates of every round are relayed, because other processes may still need them.
        let count = state.votes.of(msg).len();
        if matches!(msg.payload, Payload::Estimate(_)) && count > self.tolerated {
            self.broadcast_once(state, msg, out);
        }
        while self.try_advance(state, out) {}
    }

    fn senders(state: &State, payload: Payload) -> NodeSet {
        state.votes.of(Message { round: state.round, payload })
    }

    /// Takes the next step of the round if its messages have arrived. Returns true if it did.
    fn try_advance(&self, state: &mut State, out: &mut Effects<Self>) -> bool {
        if state.stopped {
            return false;
        }
        let is_candidate =
            |value| Self::senders(state, Payload::Estimate(value)).len() >= self.quorum;
        let candidates = [0, 1].map(is_candidate);
        let Some(announced) = state.announced else {
            return self.announce(state, candidates, out);
        };
        // Without the confirmation step, `announce` has already released the share.
        if !Self::senders(state, Payload::Share).contains(state.me) {
            return self.confirm(state, candidates, out);
        }
        if Self::senders(state, Payload::Share).len() <= self.tolerated {
            return false;
        }
        self.finish_round(state, announced, out);
        true
    }

    /// Announces a candidate, and then waits for n - f announcements of candidates. Returns true if
    /// it made progress.
    fn announce(&self, state: &mut State, candidates: [bool; 2], out: &mut Effects<Self>) -> bool {
        debug_assert!(state.announced.is_none());
        let announcers = |value: Bit| Self::senders(state, Payload::Candidate(value));
        let has_announced = announcers(0).union(announcers(1)).contains(state.me);
        if !has_announced
            && let Some(first) = candidates.iter().position(|is_candidate| *is_candidate)
        {
            self.broadcast_in_round(state, Payload::Candidate(first as Bit), out);
            return true;
        }
        // An announcement counts only if this process also knows its value to be a candidate.
        let supporters = [0, 1].map(|value: Bit| {
            if candidates[usize::from(value)] { announcers(value) } else { NodeSet::default() }
        });
        let enough = supporters[0].union(supporters[1]).len() >= self.inputs.len() - self.tolerated;
        if enough {
            let announced = supporters.map(|nodes| !nodes.is_empty());
            state.announced = Some(announced);
            let sole = sole_value(announced);
            self.broadcast_in_round(
                state,
                if self.confirms_candidates { Payload::Confirm(sole) } else { Payload::Share },
                out,
            );
        }
        enough
    }

    /// Releases the process's share of the coin once n - f processes have confirmed candidates.
    /// Returns true if it did.
    fn confirm(&self, state: &mut State, candidates: [bool; 2], out: &mut Effects<Self>) -> bool {
        debug_assert!(self.confirms_candidates && state.announced.is_some());
        // A confirmation counts only if this process knows all its values to be candidates.
        let confirmers = |value, is_valid: bool| {
            if is_valid {
                Self::senders(state, Payload::Confirm(value))
            } else {
                NodeSet::default()
            }
        };
        let both = confirmers(None, candidates[0] && candidates[1]);
        let for_zero = confirmers(Some(0), candidates[0]).union(both);
        let for_one = confirmers(Some(1), candidates[1]).union(both);
        let enough = for_zero.union(for_one).len() >= self.inputs.len() - self.tolerated;
        if enough {
            state.announced = Some([!for_zero.is_empty(), !for_one.is_empty()]);
            self.broadcast_in_round(state, Payload::Share, out);
        }
        enough
    }

    /// Reveals the coin, updates the estimate and decides if the sole candidate matches the coin.
    fn finish_round(&self, state: &mut State, announced: [bool; 2], out: &mut Effects<Self>) {
        let coin = self.coin(state.round);
        out.note(Note::Flipped(coin));
        let earlier_decision = state.decided;
        state.estimate = match announced {
            [true, true] => coin,
            [true, false] => 0,
            [false, _] => 1,
        };
        out.note(Note::Adopted(state.estimate));
        // Every other honest process adopts either the same sole candidate or the coin. If the two
        // are equal, all estimates agree from now on.
        if sole_value(announced) == Some(coin) && earlier_decision.is_none() {
            state.decided = Some(coin);
            out.note(Note::Decided(coin));
        }
        debug_assert!(
            earlier_decision.is_none() || state.decided == earlier_decision,
            "a decision is final"
        );
        state.stopped = earlier_decision == Some(coin);
        state.round += 1;
        if !state.stopped {
            self.start_round(state, out);
        }
    }
}

impl Invariants for CommonCoin {
    /// In a round, at most one value is the only candidate that a process receives.
    const INVARIANTS: &[StateInvariant<Self>] = &[Invariant {
        id: "one-alone",
        name: "Unique candidate",
        check: |_, all| {
            let sole_candidate = |state: &State| Some((state.round, sole_value(state.announced?)?));
            conflict(all, |a, b| differ(sole_candidate(a), sole_candidate(b)))
        },
    }];
}

impl Machine for CommonCoin {
    type State = State;
    type Disk = Option<State>;
    type Msg = Message;
    type Timer = ();
    type Note = Note;

    fn boot(&self, me: NodeId, disk: Option<State>, out: &mut Effects<Self>) -> State {
        disk.unwrap_or_else(|| {
            let mut state = State {
                me,
                round: 1,
                estimate: self.inputs[me.index()],
                announced: None,
                decided: None,
                stopped: false,
                votes: Votes::default(),
            };
            self.start_round(&mut state, out);
            state
        })
    }

    fn step(&self, _: NodeId, state: &mut State, event: Event<Self>, out: &mut Effects<Self>) {
        match event {
            Event::Message { from, msg } => self.on_message(state, from, msg, out),
            // The protocol uses no timers or random choices, and its inputs are part of the
            // configuration.
            Event::Timeout(()) | Event::Command(_) | Event::Chosen(_) => {}
        }
    }

    /// Keeps the whole state, since all of it is on disk.
    fn crash(&self, state: State) -> Option<State> {
        Some(state)
    }
}

impl Consensus for CommonCoin {
    fn inputs(&self) -> &[Bit] {
        &self.inputs
    }

    fn decision(state: &State) -> Option<Bit> {
        state.decided
    }
}

impl ByzantineProtocol for CommonCoin {
    fn claim(msg: &Message) -> MessageClaim {
        match msg.payload {
            Payload::Estimate(value)
            | Payload::Candidate(value)
            | Payload::Confirm(Some(value)) => MessageClaim::Vote(value),
            // A Byzantine node may turn a confirmation of both values into one of either value.
            Payload::Confirm(None) => MessageClaim::Vote(0),
            Payload::Share => MessageClaim::None,
        }
    }

    fn with_value(msg: &Message, value: Bit) -> Message {
        let payload = match msg.payload {
            Payload::Estimate(_) => Payload::Estimate(value),
            Payload::Candidate(_) => Payload::Candidate(value),
            Payload::Confirm(_) => Payload::Confirm(Some(value)),
            Payload::Share => Payload::Share,
        };
        Message { payload, ..*msg }
    }

    /// Only shares of the coin are signed.
    fn signatures(&self, msg: &Message) -> u32 {
        u32::from(msg.payload == Payload::Share)
    }
}

/// `tells 1`, `names 1`, `share`.
impl Display for Message {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        match self.payload {
            Payload::Estimate(value) => write!(f, "tells {value}"),
            Payload::Candidate(value) => write!(f, "names {value}"),
            Payload::Confirm(Some(value)) => write!(f, "confirms {value}"),
            Payload::Confirm(None) => f.write_str("confirms both"),
            Payload::Share => f.write_str("share"),
        }
    }
}

/// `round 2, estimate 1`, then `, decided 1`.
impl Display for State {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        write!(f, "round {}, estimate {}", self.round, self.estimate)?;
        if self.announced.is_some() {
            f.write_str(", waits for the coin")?;
        }
        self.decided.map_or(Ok(()), |value| write!(f, ", decided {value}"))
    }
}
