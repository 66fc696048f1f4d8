//! Chandra and Toueg's consensus with a rotating coordinator.
//!
//! Follows T. D. Chandra and S. Toueg, "Unreliable Failure Detectors for Reliable Distributed
//! Systems" (JACM 43(2), 1996), section 6.2, figure 6. The model has asynchronous messages,
//! reliable channels, f < n/2 crashes and a failure detector of class ◇S. The protocol is safe for
//! any output of the detector. It terminates once some correct process is no longer suspected by
//! any process and takes its turn as coordinator.
//!
//! A round has four phases. (1) Every process sends its estimate to the coordinator. (2) The
//! coordinator proposes the most recently adopted estimate among those of a majority. (3) Every
//! process adopts and acks the proposal, or suspects the coordinator and sends a nack. (4) The
//! coordinator decides if a majority has acked.
//!
//! A message from a process to itself arrives immediately, and a process never suspects itself. If
//! several estimates share the latest timestamp, the coordinator takes the one from the process
//! with the lowest id.

use crate::consensus::{Bit, Consensus, CrashFlag, Note};
use crate::detector::{self, Detector, DetectorHost, Heartbeat, Suspicions};
use machine::{Effects, Event, Machine, NodeId, NodeSet};
use std::cmp::Ordering;
use std::fmt::{Display, Formatter};

/// An asynchronous round, starting at 1. Its coordinator is process `round - 1` modulo the number
/// of processes.
pub type Round = u32;

/// The configuration, the same at every process.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ChandraToueg {
    /// The input value of each process.
    pub inputs: Vec<Bit>,
    /// The failure detector that each process runs.
    pub detector: Detector,
}

/// A message between two processes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Message {
    /// Phase 1, to the coordinator: the round, the sender's estimate and the round in which the
    /// sender adopted that estimate.
    Estimate(Round, Bit, Round),
    /// Phase 2, from the coordinator: the value to adopt.
    Propose(Round, Bit),
    /// Phase 3, to the coordinator: the sender has adopted the proposal.
    Ack(Round),
    /// Phase 3, to the coordinator: the sender suspects the coordinator.
    Nack(Round),
    /// Phase 4: the decision. A process relays it to all others on first receipt (reliable
    /// broadcast).
    Decide(Bit),
    /// A heartbeat.
    Alive,
}

/// `E(2,1@0)`, `P(2,1)`, `ack(2)`, `nack(2)`, `D(1)`, `hb`.
impl Display for Message {
    fn fmt(&self, f: &mut Formatter<'_>) -> std::fmt::Result {
        match self {
            Self::Estimate(round, value, timestamp) => write!(f, "E({round},{value}@{timestamp})"),
            Self::Propose(round, value) => write!(f, "P({round},{value})"),
            Self::Ack(round) => write!(f, "ack({round})"),
            Self::Nack(round) => write!(f, "nack({round})"),
            Self::Decide(value) => write!(f, "D({value})"),
            Self::Alive => f.write_str("hb"),
        }
    }
}

impl From<Heartbeat> for Message {
    fn from(_: Heartbeat) -> Self {
        Self::Alive
    }
}

/// The phase of a process within a round, named after the messages that it waits for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Phase {
    /// Phase 2: the coordinator waits for a majority of estimates.
    Estimates,
    /// Phase 3: any other process waits until it receives the proposal or suspects the coordinator.
    Proposal,
    /// Phase 4: the coordinator waits for a majority of replies.
    Answers,
}

/// The state of a running process.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct State {
    me: NodeId,
    crashed: CrashFlag,
    round: Round,
    phase: Phase,
    estimate: Bit,
    /// The round in which the process last adopted a proposal (the paper's `ts`).
    timestamp: Round,
    /// Estimates for the current and later rounds that this process coordinates.
    estimates: MessagesByRound<(Bit, Round)>,
    /// Proposals of this round and later ones.
    proposals: MessagesByRound<Bit>,
    /// Replies to this process's proposals in this round and later ones, where true is an ack. A
    /// process that suspects this one may send a nack for a round that this one has not reached.
    replies: MessagesByRound<bool>,
    suspicions: Suspicions,
    decided: Option<Bit>,
}

/// Received values, sorted by round and then by sender.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct MessagesByRound<T>(Vec<(Round, NodeId, T)>);

impl<T> Default for MessagesByRound<T> {
    fn default() -> Self {
        Self(Vec::new())
    }
}

impl<T: Copy> MessagesByRound<T> {
    fn insert(&mut self, round: Round, sender: NodeId, value: T) {
        match self.0.binary_search_by_key(&(round, sender), |&(entry_round, sender, _)| {
            (entry_round, sender)
        }) {
            Ok(index) => self.0[index] = (round, sender, value),
            Err(index) => self.0.insert(index, (round, sender, value)),
        }
        debug_assert!(
            self.0.is_sorted_by(|a, b| (a.0, a.1) < (b.0, b.1)),
            "a sender has one entry per round"
        );
    }

    fn in_round(&self, round: Round) -> impl Iterator<Item = T> {
        self.0
            .iter()
            .filter(move |(entry_round, ..)| *entry_round == round)
            .map(|(.., value)| *value)
    }

    fn discard_before(&mut self, round: Round) {
        self.0.retain(|(entry_round, ..)| *entry_round >= round);
    }
}

impl State {
    /// Returns the current round.
    #[must_use]
    pub fn round(&self) -> Round {
        self.round
    }

    /// Returns the current phase.
    #[must_use]
    pub fn phase(&self) -> Phase {
        self.phase
    }

    /// Returns the processes that this process suspects.
    #[must_use]
    pub fn suspected(&self) -> NodeSet {
        self.suspicions.suspected()
    }

    /// Returns true if the process is waiting for the coordinator's proposal. Suspecting the
    /// coordinator also ends that wait.
    #[must_use]
    pub fn waits_for_coordinator(&self) -> bool {
        self.phase == Phase::Proposal && self.decided.is_none() && !self.crashed.0
    }

    /// Compares a message's round and phase with those of the process. `Less` means that the
    /// message is too late, `Equal` that it is handled now, and `Greater` that it belongs to a
    /// later phase.
    #[must_use]
    pub fn compare_stage(&self, msg: &Message) -> Ordering {
        let round_and_phase = match msg {
            _ if self.decided.is_some() || self.crashed.0 => return Ordering::Less,
            Message::Estimate(round, ..) => (*round, Phase::Estimates),
            Message::Propose(round, _) => (*round, Phase::Proposal),
            Message::Ack(round) | Message::Nack(round) => (*round, Phase::Answers),
            Message::Decide(_) | Message::Alive => return Ordering::Equal,
        };
        round_and_phase.cmp(&(self.round, self.phase))
    }

    /// Discards state that no later step reads, so that the model checker merges more states.
    pub fn prune(&mut self) {
        if self.phase != Phase::Estimates {
            self.estimates.discard_before(self.round + 1);
        }
        if self.decided.is_some() {
            (self.round, self.phase, self.estimate, self.timestamp) = (0, Phase::Proposal, 0, 0);
            self.estimates = MessagesByRound::default();
            self.proposals = MessagesByRound::default();
            self.replies = MessagesByRound::default();
        }
    }

    /// Returns the current estimate and the round in which it was adopted.
    #[must_use]
    pub fn estimate(&self) -> (Bit, Round) {
        (self.estimate, self.timestamp)
    }
}

/// `r2 1@1 waits for P` and the suspected processes, or `r2 1@1, decided 1`.
impl Display for State {
    fn fmt(&self, f: &mut Formatter<'_>) -> std::fmt::Result {
        if self.crashed.0 {
            return f.write_str("crashed");
        }
        let phase = match self.phase {
            Phase::Estimates => "E",
            Phase::Proposal => "P",
            Phase::Answers => "ack",
        };
        write!(f, "r{} {}@{}", self.round, self.estimate, self.timestamp)?;
        match self.decided {
            Some(value) => write!(f, ", decided {value}"),
            None => write!(f, " waits for {phase}{}", self.suspicions),
        }
    }
}

impl ChandraToueg {
    fn majority(&self) -> usize {
        self.inputs.len() / 2 + 1
    }

    /// Returns the coordinator of a round.
    #[must_use]
    pub fn coordinator(&self, round: Round) -> NodeId {
        NodeId(((round - 1) % self.inputs.len() as u32) as u8)
    }

    fn broadcast(&self, me: NodeId, msg: Message, out: &mut Effects<Self>) {
        let all = NodeSet::first(self.inputs.len()).iter();
        all.filter(|&to| to != me).for_each(|to| out.send(to, msg));
    }

    /// Phase 1: enters the next round and sends the estimate to its coordinator.
    fn start_next_round(&self, state: &mut State, out: &mut Effects<Self>) {
        debug_assert!(state.decided.is_none() && !state.crashed.0);
        state.round += 1;
        let round = state.round;
        state.estimates.discard_before(round);
        state.proposals.discard_before(round);
        state.replies.discard_before(round);
        out.note(Note::EnteredRound(round));
        let coordinator = self.coordinator(round);
        if coordinator == state.me {
            state.phase = Phase::Estimates;
            state.estimates.insert(round, state.me, (state.estimate, state.timestamp));
        } else {
            state.phase = Phase::Proposal;
            out.send(coordinator, Message::Estimate(round, state.estimate, state.timestamp));
        }
    }

    /// Runs phases until one has to wait. The loop ends at the latest in a round that this process
    /// coordinates, because it then needs messages from others.
    fn advance(&self, state: &mut State, out: &mut Effects<Self>) {
        while state.decided.is_none() && !state.crashed.0 {
            let progressed = match state.phase {
                Phase::Estimates => self.try_propose(state, out),
                Phase::Proposal => self.try_reply(state, out),
                Phase::Answers => self.try_finish_round(state, out),
            };
            if !progressed {
                return;
            }
        }
    }

    /// Phase 2: once a majority of estimates has arrived, proposes the one with the latest
    /// timestamp and acks it (phase 3). Returns true if the phase ended.
    fn try_propose(&self, state: &mut State, out: &mut Effects<Self>) -> bool {
        let round = state.round;
        let estimates = || state.estimates.in_round(round);
        if estimates().count() < self.majority() {
            return false;
        }
        debug_assert_eq!(self.coordinator(round), state.me, "only the coordinator proposes");
        // A decided value was adopted by a majority, which overlaps this one. The newest estimate
        // therefore carries that value.
        let newest = estimates().map(|(_, timestamp)| timestamp).max();
        let chosen = estimates().find(|(_, timestamp)| Some(*timestamp) == newest);
        let Some((value, _)) = chosen else { return false };
        self.broadcast(state.me, Message::Propose(round, value), out);
        adopt(state, value, out);
        state.replies.insert(round, state.me, true);
        state.phase = Phase::Answers;
        true
    }

    /// Phase 3: adopts and acks the proposal, or sends a nack if the coordinator is suspected.
    /// Returns true if the phase ended.
    fn try_reply(&self, state: &mut State, out: &mut Effects<Self>) -> bool {
        let (round, coordinator) = (state.round, self.coordinator(state.round));
        let proposal = state.proposals.in_round(round).next();
        debug_assert!(coordinator != state.me, "a coordinator does not reply to itself");
        if let Some(value) = proposal {
            adopt(state, value, out);
            out.send(coordinator, Message::Ack(round));
        } else if state.suspicions.suspected().contains(coordinator) {
            out.send(coordinator, Message::Nack(round));
        } else {
            return false;
        }
        self.start_next_round(state, out);
        true
    }

    /// Phase 4: once a majority has replied, decides if a majority acked, or else starts the next
    /// round. Returns true if the phase ended.
    fn try_finish_round(&self, state: &mut State, out: &mut Effects<Self>) -> bool {
        let replies = || state.replies.in_round(state.round);
        if replies().count() < self.majority() {
            return false;
        }
        debug_assert!(replies().count() <= self.inputs.len(), "each process replies at most once");
        if replies().filter(|adopted| *adopted).count() >= self.majority() {
            self.decide(state, state.estimate, out);
        } else {
            self.start_next_round(state, out);
        }
        true
    }

    /// Broadcasts the decision and then decides, as reliable broadcast requires.
    fn decide(&self, state: &mut State, value: Bit, out: &mut Effects<Self>) {
        self.broadcast(state.me, Message::Decide(value), out);
        debug_assert!(state.decided.is_none(), "a decision is final");
        state.decided = Some(value);
        out.note(Note::Decided(value));
    }

    fn on_message(&self, state: &mut State, from: NodeId, msg: Message, out: &mut Effects<Self>) {
        let current = state.round;
        match msg {
            Message::Estimate(round, value, timestamp) if round >= current => {
                state.estimates.insert(round, from, (value, timestamp));
            }
            Message::Propose(round, value) if round >= current => {
                state.proposals.insert(round, from, value);
            }
            Message::Ack(round) if round >= current => {
                state.replies.insert(round, from, true);
            }
            Message::Nack(round) if round >= current => {
                state.replies.insert(round, from, false);
            }
            Message::Decide(value) => self.decide(state, value, out),
            // Messages of past rounds are stale, and `step` handles heartbeats.
            _ => {}
        }
    }
}

fn adopt(state: &mut State, value: Bit, out: &mut Effects<ChandraToueg>) {
    debug_assert!(state.timestamp <= state.round, "the timestamp is not in a future round");
    (state.estimate, state.timestamp) = (value, state.round);
    out.note(Note::Adopted(value));
}

/// A timer of the failure detector.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Timer(pub detector::Timer);

impl From<detector::Timer> for Timer {
    fn from(timer: detector::Timer) -> Self {
        Self(timer)
    }
}

impl Machine for ChandraToueg {
    type State = State;
    type Disk = CrashFlag;
    type Msg = Message;
    type Timer = Timer;
    type Note = Note;

    fn boot(&self, me: NodeId, crashed: CrashFlag, out: &mut Effects<Self>) -> State {
        let mut state = State {
            me,
            crashed,
            round: 0,
            phase: Phase::Proposal,
            estimate: self.inputs[me.index()],
            timestamp: 0,
            estimates: MessagesByRound::default(),
            proposals: MessagesByRound::default(),
            replies: MessagesByRound::default(),
            suspicions: Suspicions::default(),
            decided: None,
        };
        if !crashed.0 {
            state.suspicions = self.detector.boot(self, me, out);
            self.start_next_round(&mut state, out);
            self.advance(&mut state, out);
        }
        state
    }

    fn step(&self, me: NodeId, state: &mut State, event: Event<Self>, out: &mut Effects<Self>) {
        if state.crashed.0 {
            return;
        }
        let suspicions = &mut state.suspicions;
        match event {
            // The detector keeps running after a decision, because the others need its heartbeats.
            Event::Timeout(Timer(timer)) => {
                self.detector.time_out(self, (me, suspicions), timer, out);
            }
            Event::Command(code) => {
                self.detector.command(self, (me, suspicions), code, out);
            }
            Event::Message { msg: Message::Alive, from } => {
                self.detector.alive(suspicions, from, out);
            }
            Event::Message { from, msg } if state.decided.is_none() => {
                self.on_message(state, from, msg, out);
            }
            Event::Message { .. } | Event::Chosen(_) => {}
        }
        self.advance(state, out);
    }

    fn crash(&self, _: State) -> CrashFlag {
        CrashFlag(true)
    }
}

impl DetectorHost for ChandraToueg {
    fn processes(&self) -> usize {
        self.inputs.len()
    }
}

impl Consensus for ChandraToueg {
    fn inputs(&self) -> &[Bit] {
        &self.inputs
    }

    fn decision(state: &State) -> Option<Bit> {
        state.decided
    }
}
