//! Single-decree Paxos, which chooses one value through numbered ballots.
//!
//! Follows L. Lamport, "Paxos Made Simple" (SIGACT News 32(4), 2001), to which the section numbers
//! refer. Every process is a proposer, an acceptor and a learner. Acceptors keep their promise and
//! their vote on disk (section 2.5), so a crash and restart is equivalent to a pause. The protocol
//! is safe under any message loss, delay and duplication. It decides when a single proposer can
//! reach a majority for long enough (section 2.4). Two proposers that keep preempting each other
//! can prevent a decision forever.
//!
//! Messages are labelled with the paper's phases: `1a` prepare, `1b` promise, `2a` accept and `2b`
//! accepted. A message from a process to itself arrives immediately. Votes go to the ballot's
//! proposer, which acts as the distinguished learner and informs the others (section 2.3).
//!
//! Quorums need not be majorities. Every phase 1 quorum only has to intersect every phase 2 quorum
//! (Flexible Paxos: Howard, Malkhi and Spiegelman, OPODIS 2016).
//!
//! This file has the acceptor and the learner. The proposer is in the module `propose`.

mod display;
mod propose;

use crate::consensus::{Bit, Consensus, Note};
use crate::detector::{self, Detector, DetectorHost, Heartbeat, Suspicions};
use machine::{Effects, Event, Machine, NodeId, NodeSet, Time};
use std::ops::RangeInclusive;

/// A ballot number, where 0 precedes all real ballots. Ballot `b` belongs to process `b - 1` modulo
/// the number of processes, so no two proposers use the same ballot (section 2.5).
pub type Ballot = u32;

/// An acceptor's vote: the ballot and the accepted value.
pub type Vote = (Ballot, Bit);

/// The configuration, the same at every process.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Paxos {
    /// The value that each process proposes, unless a command gives it another one.
    pub inputs: Vec<Bit>,
    /// The processes that start ballots.
    pub proposers: Proposers,
    /// The time that a proposer waits before each of its ballots, including the first.
    pub retry: RangeInclusive<Time>,
    /// The time that each process waits after it starts, instead of its first `retry` time.
    /// Processes beyond the end of the list wait as usual.
    pub first_waits: Vec<Time>,
    /// The maximum number of ballots that a process may start (or of times that it may query the
    /// leader) between restarts. The limit keeps the state space finite for the model checker.
    pub ballots_max: u32,
    /// True if an acceptor that rejects a request reports the higher ballot that it has promised.
    /// This is only a performance optimization (section 2.5).
    pub nacks: bool,
    /// The quorum sizes of phase 1 and phase 2. The protocol is safe if their sum exceeds the
    /// number of acceptors.
    pub quorums: [u8; 2],
    /// A rule to disable, in order to show why it is needed.
    pub disabled: Option<Rule>,
}

/// A rule on which agreement depends (section 2.2).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Rule {
    /// An acceptor votes in no ballot below its promise. If this is disabled, it votes in any
    /// ballot, and still reports its highest vote.
    Promise,
    /// A proposer adopts the value of the highest reported vote. If this is disabled, it always
    /// proposes its own input.
    Adoption,
}

/// The rule that determines which processes start ballots.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Proposers {
    /// Each of these processes starts a ballot whenever its retry timer expires, so they may duel.
    Any(NodeSet),
    /// Only a process that considers itself the leader starts ballots. It does so when it suspects
    /// every process with a lower id.
    Leader(Detector),
    /// A process starts one ballot for each command, whose code is the value to propose. Its three
    /// roles are independent, so it still proposes and answers after it has learned the decision.
    Commanded,
}

/// A message between two processes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Message {
    /// Phase 1a: a request to promise to reject all lower ballots.
    Prepare(Ballot),
    /// Phase 1b: the promise, with the sender's highest vote so far.
    Promise(Ballot, Option<Vote>),
    /// Phase 2a: a request to vote for this value in this ballot.
    Accept(Ballot, Bit),
    /// Phase 2b: the sender's vote.
    Accepted(Ballot, Bit),
    /// A rejection, with the higher ballot that the sender has promised.
    Nack(Ballot),
    /// The chosen value.
    Chosen(Bit),
    /// A request for the chosen value, if there is one.
    Query,
    /// A heartbeat.
    Alive,
}

impl Message {
    /// Returns the message with its ballots counted from `base`. See [`State::relative_to`].
    #[must_use]
    pub fn relative_to(mut self, base: Ballot) -> Self {
        if let Self::Promise(_, Some((voted, _))) = &mut self {
            *voted = voted.wrapping_sub(base);
        }
        if let Self::Prepare(ballot)
        | Self::Promise(ballot, _)
        | Self::Accept(ballot, _)
        | Self::Accepted(ballot, _)
        | Self::Nack(ballot) = &mut self
        {
            *ballot = ballot.wrapping_sub(base);
        }
        self
    }
}

impl From<Heartbeat> for Message {
    fn from(_: Heartbeat) -> Self {
        Self::Alive
    }
}

/// The timers of a process.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// The timer for starting a ballot or querying the leader.
    Retry,
    /// A timer of the failure detector.
    Detector(detector::Timer),
}

impl From<detector::Timer> for Timer {
    fn from(timer: detector::Timer) -> Self {
        Self::Detector(timer)
    }
}

/// The state that survives a crash: the promise and vote (section 2.5), and the decision.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Disk {
    /// The lowest ballot that may still be accepted. It is never below a ballot that this process
    /// has started, so no ballot is started twice.
    promised: Ballot,
    vote: Option<Vote>,
    chosen: Option<Bit>,
}

/// The state of a running process.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct State {
    me: NodeId,
    disk: Disk,
    /// The highest ballot that the process has seen.
    highest_seen: Ballot,
    /// The number of ballots started and leader queries sent since the last restart.
    tries: u32,
    /// The value of the latest command to propose.
    commanded: Option<Bit>,
    attempt: Option<Attempt>,
    suspicions: Suspicions,
}

/// A ballot that this process has started.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Attempt {
    ballot: Ballot,
    /// The acceptors that have promised (phase 1) or voted (phase 2).
    responders: NodeSet,
    /// The highest vote reported in a promise.
    highest_vote: Option<Vote>,
    /// The proposed value, set in phase 2.
    value: Option<Bit>,
}

impl State {
    /// Returns the promised ballot, which is initially 0.
    #[must_use]
    pub fn promised(&self) -> Ballot {
        self.disk.promised
    }

    /// Returns the process's highest vote.
    #[must_use]
    pub fn vote(&self) -> Option<Vote> {
        self.disk.vote
    }

    /// Returns the value that the process was last told to propose since its restart.
    #[must_use]
    pub fn commanded(&self) -> Option<Bit> {
        self.commanded
    }

    /// Returns the processes that this process suspects.
    #[must_use]
    pub fn suspected(&self) -> NodeSet {
        self.suspicions.suspected()
    }

    /// Returns the process's own ballot in progress, with its value once it is in phase 2.
    #[must_use]
    pub fn attempt(&self) -> Option<(Ballot, Option<Bit>)> {
        self.attempt.as_ref().map(|attempt| (attempt.ballot, attempt.value))
    }

    /// Returns the highest vote that the promises for the process's own ballot have reported. In
    /// phase 2, it is the vote whose value the process has adopted.
    #[must_use]
    pub fn reported_vote(&self) -> Option<Vote> {
        self.attempt.as_ref()?.highest_vote
    }

    /// Returns the state with its ballots counted from `base`, and without the parts that cannot
    /// affect a run with unlimited ballots. Two such states are equal if a duel repeats itself.
    #[must_use]
    pub fn relative_to(&self, base: Ballot) -> Self {
        let shift = |ballot: Ballot| ballot.wrapping_sub(base);
        let shift_vote = |vote: Option<Vote>| vote.map(|(ballot, value)| (shift(ballot), value));
        let Disk { promised, vote, chosen } = self.disk;
        let attempt = self.attempt.as_ref().map(|attempt| Attempt {
            ballot: shift(attempt.ballot),
            highest_vote: shift_vote(attempt.highest_vote.filter(|_| attempt.value.is_none())),
            ..*attempt
        });
        let disk = Disk { promised: shift(promised), vote: shift_vote(vote), chosen };
        Self { disk, highest_seen: shift(self.highest_seen), tries: 0, attempt, ..self.clone() }
    }
}

impl Paxos {
    /// Creates a configuration with majority quorums in which every process may propose. The
    /// timeouts suit message delays on the order of ten milliseconds.
    #[must_use]
    pub fn new(inputs: Vec<Bit>) -> Self {
        let majority = inputs.len() as u8 / 2 + 1;
        let proposers = Proposers::Any(NodeSet::first(inputs.len()));
        let retry = Time::ms(100)..=Time::ms(200);
        Self {
            inputs,
            proposers,
            retry,
            first_waits: Vec::new(),
            ballots_max: u32::MAX,
            nacks: true,
            quorums: [majority; 2],
            disabled: None,
        }
    }

    /// Returns the only process that may start this ballot.
    fn owner(&self, ballot: Ballot) -> NodeId {
        NodeId(((ballot - 1) % self.inputs.len() as u32) as u8)
    }

    fn detector(&self) -> Detector {
        match self.proposers {
            // No leader is needed, and this detector sends no heartbeats.
            Proposers::Any(_) | Proposers::Commanded => Detector::Commanded,
            Proposers::Leader(detector) => detector,
        }
    }

    /// Returns the decision of a process that takes no further part in ballots.
    fn final_answer(&self, state: &State) -> Option<Bit> {
        state.disk.chosen.filter(|_| self.proposers != Proposers::Commanded)
    }

    /// Sends a message to every other process.
    fn broadcast(&self, me: NodeId, msg: Message, out: &mut Effects<Self>) {
        let all = NodeSet::first(self.inputs.len()).iter();
        all.filter(|&to| to != me).for_each(|to| out.send(to, msg));
    }

    fn on_message(&self, state: &mut State, from: NodeId, msg: Message, out: &mut Effects<Self>) {
        // A process that knows the chosen value answers every request with it, because the sender
        // has evidently missed the decision.
        let is_request = matches!(msg, Message::Prepare(_) | Message::Accept(..) | Message::Query);
        if let Some(value) = self.final_answer(state).filter(|_| is_request) {
            return out.send(from, Message::Chosen(value));
        }
        match msg {
            Message::Prepare(ballot) => {
                if let Some(reply) = self.on_prepare(state, ballot) {
                    out.send(from, reply);
                }
            }
            Message::Accept(ballot, value) => {
                if let Some(reply) = self.on_accept(state, ballot, value) {
                    out.send(from, reply);
                }
            }
            Message::Promise(ballot, vote) => self.on_promise(state, from, (ballot, vote), out),
            Message::Accepted(ballot, value) => self.on_accepted(state, from, (ballot, value), out),
            Message::Nack(ballot) => self.on_nack(state, ballot),
            Message::Chosen(value) => Self::learn(state, value, out),
            // This process does not know the chosen value either.
            Message::Query => {}
            Message::Alive => {
                self.detector().alive(&mut state.suspicions, from, out);
                self.on_suspicion_change(state, out);
            }
        }
    }

    /// Phase 1b: promises to reject lower ballots, unless a higher ballot is already promised.
    fn on_prepare(&self, state: &mut State, ballot: Ballot) -> Option<Message> {
        state.highest_seen = state.highest_seen.max(ballot);
        if ballot < state.disk.promised {
            return self.nacks.then_some(Message::Nack(state.disk.promised));
        }
        debug_assert!(
            state.disk.vote.is_none_or(|(voted, _)| voted <= ballot),
            "no vote is above the promised ballot"
        );
        state.disk.promised = ballot;
        Some(Message::Promise(ballot, state.disk.vote))
    }

    /// Phase 2b: votes for the value, unless a higher ballot is already promised.
    fn on_accept(&self, state: &mut State, ballot: Ballot, value: Bit) -> Option<Message> {
        state.highest_seen = state.highest_seen.max(ballot);
        if ballot < state.disk.promised {
            if self.disabled == Some(Rule::Promise) {
                state.disk.vote = state.disk.vote.max(Some((ballot, value)));
                return Some(Message::Accepted(ballot, value));
            }
            return self.nacks.then_some(Message::Nack(state.disk.promised));
        }
        state.disk.promised = ballot;
        debug_assert!(
            state.disk.vote.is_none_or(|(before, _)| before <= ballot),
            "ballots never decrease"
        );
        state.disk.vote = Some((ballot, value));
        Some(Message::Accepted(ballot, value))
    }

    /// Records the chosen value and stops proposing.
    fn learn(state: &mut State, value: Bit, out: &mut Effects<Self>) {
        if state.disk.chosen.is_none() {
            state.disk.chosen = Some(value);
            state.attempt = None;
            out.cancel_timer(Timer::Retry);
            out.note(Note::Decided(value));
        }
    }
}

impl Machine for Paxos {
    type State = State;
    type Disk = Disk;
    type Msg = Message;
    type Timer = Timer;
    type Note = Note;

    fn boot(&self, me: NodeId, disk: Disk, out: &mut Effects<Self>) -> State {
        let suspicions = self.detector().boot(self, me, out);
        let highest_seen = disk.promised;
        let mut state =
            State { me, disk, highest_seen, tries: 0, commanded: None, attempt: None, suspicions };
        match self.first_waits.get(me.index()) {
            Some(&wait) => self.set_retry_timer_within(&state, wait..=wait, out),
            None => self.set_retry_timer(&state, out),
        }
        self.on_suspicion_change(&mut state, out);
        state
    }

    fn step(&self, me: NodeId, state: &mut State, event: Event<Self>, out: &mut Effects<Self>) {
        let (promised, chosen) = (state.disk.promised, state.disk.chosen);
        match event {
            Event::Message { from, msg } => self.on_message(state, from, msg, out),
            Event::Timeout(Timer::Retry) => self.on_retry_timeout(state, out),
            Event::Timeout(Timer::Detector(timer)) => {
                self.detector().time_out(self, (me, &mut state.suspicions), timer, out);
                self.on_suspicion_change(state, out);
            }
            Event::Command(code) if self.proposers == Proposers::Commanded => {
                if let Ok(value) = Bit::try_from(code) {
                    state.commanded = Some(value);
                    self.start_ballot(state, out);
                }
            }
            Event::Command(code) => {
                if self.detector().command(self, (me, &mut state.suspicions), code, out) {
                    self.on_suspicion_change(state, out);
                }
            }
            // This event is the result of a random choice, and Paxos makes none.
            Event::Chosen(_) => {}
        }
        debug_assert!(state.disk.promised >= promised, "a promise is kept");
        debug_assert!(chosen.is_none() || state.disk.chosen == chosen, "a decision is final");
    }

    fn crash(&self, state: State) -> Disk {
        state.disk
    }
}

impl DetectorHost for Paxos {
    fn processes(&self) -> usize {
        self.inputs.len()
    }
}

impl Consensus for Paxos {
    fn inputs(&self) -> &[Bit] {
        &self.inputs
    }

    fn decision(state: &State) -> Option<Bit> {
        state.disk.chosen
    }
}
