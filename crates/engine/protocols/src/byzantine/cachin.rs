//! ABBA: asynchronous Byzantine agreement with justified votes and a threshold coin.
//!
//! Follows C. Cachin, K. Kursawe and V. Shoup, "Random oracles in Constantinople" (PODC 2000), for
//! n > 3f. A process first adopts the majority of 2f + 1 inputs. Each round then has three steps,
//! and each step waits for n - f processes:
//!
//! 1. The process *pre-votes* for its value.
//! 2. It casts a *main vote* for the value of unanimous pre-votes, and otherwise abstains.
//! 3. It decides if the main votes are unanimous for a value, and releases its share of the coin.
//!    Its next value is that of a main vote or, if all have abstained, that of the coin.
//!
//! A process that has decided stops after its next main vote. The probability of more than 2r + 1
//! rounds is at most 2^-r, for any n.
//!
//! A vote counts only with *certificates* that justify it. A certificate is a threshold signature on
//! an earlier vote. The cryptography is ideal: a process holds a certificate only if it has received
//! that certificate or enough votes.

use crate::byzantine::{ByzantineProtocol, MessageClaim, Votes, max_faulty, send_to_others};
use crate::consensus::{Bit, Consensus, Note, bit_symbol};
use crate::invariant::{Invariant, Invariants, StateInvariant, conflict};
use Payload::{Input, MainVote, PreVote, Share};
use machine::{Effects, Event, Machine, NodeId, NodeSet};
use std::fmt::{Display, Formatter, Result};

/// The configuration, the same at every process.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cachin {
    /// The input value of each process.
    pub inputs: Vec<Bit>,
    /// The number of processes that each step of a round waits for.
    pub quorum: usize,
    /// The coin values of 64 rounds, one bit each. The sequence then repeats.
    pub coins: u64,
    /// True if a vote without a justification is ignored, as safety requires.
    pub checks_justifications: bool,
}

/// The content of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Payload {
    /// The sender's input, which the paper calls a pre-processing vote. It belongs to round 1.
    Input(Bit),
    /// The sender's value at the start of a round.
    PreVote(Bit),
    /// The value of unanimous pre-votes, or `None` for an abstention.
    MainVote(Option<Bit>),
    /// The sender's share of the coin.
    Share,
}

impl Payload {
    /// Returns all payloads of the same step. An honest process sends one of them.
    fn alternatives(self) -> &'static [Self] {
        match self {
            Input(_) => &[Input(0), Input(1)],
            PreVote(_) => &[PreVote(0), PreVote(1)],
            MainVote(_) => &[MainVote(Some(0)), MainVote(Some(1)), MainVote(None)],
            Share => &[Share],
        }
    }
}

/// A round and a payload, which a process signs.
type Vote = (u32, Payload);

/// A signed vote with its justification, or a share of a coin.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Message {
    /// The round number, starting at 1.
    pub round: u32,
    /// The payload.
    pub payload: Payload,
    certificates: Vec<Vote>,
}

/// The state of one process.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct State {
    me: NodeId,
    /// The current round.
    pub round: u32,
    /// The preferred value.
    pub value: Bit,
    /// The process's payload in the current step.
    sent: Payload,
    /// The round and the value of the decision.
    pub decided: Option<(u32, Bit)>,
    /// True for a Byzantine node that casts every vote that it can justify.
    equivocates: bool,
    votes: Votes<Vote>,
    certificates: Vec<Vote>,
}

impl State {
    /// Returns the processes that have been counted in the step to which a payload belongs.
    #[must_use]
    pub fn voters(&self, round: u32, step: Payload) -> NodeSet {
        let sets = step.alternatives().iter().map(|payload| self.votes.of((round, *payload)));
        sets.fold(NodeSet::default(), NodeSet::union)
    }
}

impl Cachin {
    /// Creates a configuration with one process per input and the given coin values.
    #[must_use]
    pub fn new(inputs: Vec<Bit>, coins: u64) -> Self {
        let quorum = inputs.len() - max_faulty(inputs.len());
        Self { inputs, quorum, coins, checks_justifications: true }
    }

    fn coin(&self, round: u32) -> Bit {
        (self.coins >> (round % u64::BITS) & 1) as Bit
    }

    /// Returns the numbers of votes that complete a step, and of equal votes that form a certificate.
    fn thresholds(&self, step: Payload) -> (usize, usize) {
        let f = max_faulty(self.inputs.len());
        if matches!(step, Input(_)) { (2 * f + 1, f + 1) } else { (self.quorum, self.quorum) }
    }

    /// Selects the certificates that justify a vote, or returns `None` if one is missing.
    ///
    /// A real process checks a vote of a later round once it has that round's preceding coin. An
    /// earlier check is equivalent, because the process does not act on the vote until then.
    fn justification(&self, (round, payload): Vote, held: &[Vote]) -> Option<Vec<Vote>> {
        let find = |vote| held.contains(&vote).then_some(vote);
        let for_pre_vote = |value| match round - 1 {
            0 => find((1, Input(value))),
            last => find((last, PreVote(value)))
                .or_else(|| find((last, MainVote(None))).filter(|_| self.coin(last) == value)),
        };
        Some(match payload {
            Input(_) | Share => Vec::new(),
            PreVote(value) => vec![for_pre_vote(value)?],
            MainVote(Some(value)) => vec![find((round, PreVote(value)))?],
            MainVote(None) => vec![for_pre_vote(0)?, for_pre_vote(1)?],
        })
    }

    /// Keeps a message's certificates. Counts its vote if that is the sender's first in an open step.
    fn count(&self, state: &mut State, from: NodeId, msg: &Message) {
        let (vote, voters) = ((msg.round, msg.payload), state.voters(msg.round, msg.payload));
        let (awaited, certifying) = self.thresholds(msg.payload);
        if state.equivocates || (voters.len() < awaited && !voters.contains(from)) {
            state.votes.add(vote, from);
        }
        let combined = (state.votes.of(vote).len() >= certifying).then_some(vote);
        for certificate in msg.certificates.iter().copied().chain(combined) {
            if !state.certificates.contains(&certificate) {
                state.certificates.push(certificate);
            }
        }
    }

    /// Broadcasts a vote, unless the process has already counted it as its own.
    fn cast(&self, state: &mut State, vote: Vote, out: &mut Effects<Self>) {
        if !state.votes.of(vote).contains(state.me) {
            let certificates = self.justification(vote, &state.certificates).unwrap_or_default();
            let msg = Message { round: vote.0, payload: vote.1, certificates };
            self.count(state, state.me, &msg);
            send_to_others(self, state.me, &msg, out);
        }
    }

    /// Takes the next step if the current step is complete. Returns true if it did.
    fn try_advance(&self, state: &mut State, out: &mut Effects<Self>) -> bool {
        let (round, (awaited, certifying)) = (state.round, self.thresholds(state.sent));
        let has_stopped = state.decided.is_some() && matches!(state.sent, MainVote(_));
        if has_stopped || state.voters(round, state.sent).len() < awaited {
            return false;
        }
        let value_with = |count, payload: fn(Bit) -> Payload| {
            (0..=1).find(|value| state.votes.of((round, payload(*value))).len() >= count)
        };
        state.sent = match state.sent {
            Input(own) => PreVote(value_with(certifying, Input).unwrap_or(own)),
            PreVote(_) => MainVote(value_with(certifying, PreVote)),
            MainVote(_) => {
                if let Some(value) = value_with(certifying, |value| MainVote(Some(value))) {
                    state.decided = Some((round, value));
                    out.note(Note::Decided(value));
                }
                Share
            }
            Share => {
                state.round += 1;
                out.note(Note::Flipped(self.coin(round)));
                out.note(Note::EnteredRound(state.round));
                PreVote(value_with(1, |value| MainVote(Some(value))).unwrap_or(self.coin(round)))
            }
        };
        if let PreVote(value) = state.sent {
            state.value = value;
            out.note(Note::Adopted(value));
        }
        self.cast(state, (state.round, state.sent), out);
        true
    }
}

impl Invariants for Cachin {
    /// Once a value is decided, all hold it in every later round.
    const INVARIANTS: &[StateInvariant<Self>] = &[Invariant {
        id: "kept",
        name: "Persistence",
        check: |_, all| {
            conflict(all, |a, b| {
                a.decided.is_some_and(|(round, value)| b.round > round && b.value != value)
            })
        },
    }];
}

impl Machine for Cachin {
    type State = State;
    type Disk = Option<State>;
    type Msg = Message;
    type Timer = ();
    type Note = Note;

    fn boot(&self, me: NodeId, disk: Option<State>, out: &mut Effects<Self>) -> State {
        disk.unwrap_or_else(|| {
            let value = self.inputs[me.index()];
            let mut state = State {
                me,
                round: 1,
                value,
                sent: Input(value),
                decided: None,
                equivocates: false,
                votes: Votes::default(),
                certificates: Vec::new(),
            };
            out.note(Note::EnteredRound(1));
            self.cast(&mut state, (1, Input(value)), out);
            state
        })
    }

    fn step(&self, _: NodeId, state: &mut State, event: Event<Self>, out: &mut Effects<Self>) {
        let Event::Message { from, msg } = event else { return };
        let is_justified =
            self.justification((msg.round, msg.payload), &msg.certificates).is_some();
        if is_justified || !self.checks_justifications {
            self.count(state, from, &msg);
        }
        while self.try_advance(state, out) {}
        if state.equivocates {
            for payload in PreVote(0).alternatives().iter().chain(MainVote(None).alternatives()) {
                let vote = (state.round, *payload);
                if self.justification(vote, &state.certificates).is_some() {
                    self.cast(state, vote, out);
                }
            }
        }
    }

    /// Keeps the whole state, since all of it is on disk.
    fn crash(&self, state: State) -> Option<State> {
        Some(state)
    }
}

impl Consensus for Cachin {
    fn inputs(&self) -> &[Bit] {
        &self.inputs
    }

    fn decision(state: &State) -> Option<Bit> {
        state.decided.map(|(_, value)| value)
    }
}

impl ByzantineProtocol for Cachin {
    fn claim(msg: &Message) -> MessageClaim {
        match msg.payload {
            Input(value) | PreVote(value) | MainVote(Some(value)) => MessageClaim::Vote(value),
            MainVote(None) | Share => MessageClaim::None,
        }
    }

    /// Keeps the certificates, which cannot be forged. They do not justify the other value.
    fn with_value(msg: &Message, value: Bit) -> Message {
        let payload = msg.payload.alternatives().get(usize::from(value)).copied();
        Message { payload: payload.unwrap_or(Share), ..msg.clone() }
    }

    fn corrupt(state: &mut State) {
        state.equivocates = true;
        state.votes.add((1, Input(1 - state.value)), state.me);
    }

    fn signatures(&self, msg: &Message) -> u32 {
        1 + msg.certificates.len() as u32
    }
}

/// `input 1`, `pre-vote 1`, `main vote ⊥`, `share`.
impl Display for Message {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        match self.payload {
            Input(value) => write!(f, "input {value}"),
            PreVote(value) => write!(f, "pre-vote {value}"),
            MainVote(value) => write!(f, "main vote {}", bit_symbol(value)),
            Share => f.write_str("share"),
        }
    }
}

/// `round 2, estimate 1`, then `, decided 1`.
impl Display for State {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        write!(f, "round {}, estimate {}", self.round, self.value)?;
        self.decided.map_or(Ok(()), |(_, value)| write!(f, ", decided {value}"))
    }
}
