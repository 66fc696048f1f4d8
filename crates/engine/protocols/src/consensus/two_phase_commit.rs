//! Two-phase commit: a transaction commits either everywhere or nowhere, but can block on its
//! manager.
//!
//! Follows J. Gray and L. Lamport, "Consensus on Transaction Commit" (TODS 31(1), 2006), section 3.
//! [`spec`] transcribes their specification `TwoPhase`. Process A is the transaction manager, and
//! the others are resource managers. A resource manager that can commit prepares and notifies the
//! transaction manager. The transaction manager commits once all have prepared, and may abort until
//! then. A prepared resource manager must wait for that decision, so it is blocked while the
//! transaction manager is down (section 3.2).
//!
//! Each process keeps its phase on disk, and repeated requests are answered again. A crash is
//! therefore equivalent to a pause, and messages may be lost. In terms of consensus, commit is 1
//! and abort is 0. Unlike in consensus, 0 may be decided even if every process proposes 1.

pub mod spec;

use crate::consensus::{Bit, Consensus, Note};
use machine::{Effects, Event, Machine, NodeId, NodeSet, Time};
use std::fmt::{Display, Formatter, Result};

/// The transaction manager.
pub const MANAGER: NodeId = NodeId(0);

/// The configuration, the same at every process.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TwoPhaseCommit {
    /// The vote of each resource manager, starting with B: 1 if it can commit, 0 if it aborts
    /// unilaterally.
    pub votes: Vec<Bit>,
    /// The timeout after which the transaction manager aborts unless all have prepared.
    pub vote_timeout: Time,
    /// The interval at which a prepared resource manager resends `Prepared`.
    pub retry: Time,
}

/// A protocol message. In the specification, `Prepared` names its resource manager. Here the sender
/// identifies it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Message {
    /// To the transaction manager: the sender can commit and will follow the decision.
    Prepared,
    /// From the manager: commit.
    Commit,
    /// From the manager: abort.
    Abort,
}

impl Display for Message {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        f.write_str(match self {
            Self::Prepared => "prep",
            Self::Commit => "commit",
            Self::Abort => "abort",
        })
    }
}

/// The phase of a process, which is also stored on disk.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Phase {
    /// A resource manager that has not started, or a manager that has not decided.
    #[default]
    Working,
    /// A resource manager that has voted to commit.
    Prepared,
    /// Committed. This phase is final.
    Committed,
    /// Aborted. This phase is final.
    Aborted,
}

/// The state of a running process.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct State {
    phase: Phase,
    /// The resource managers that the transaction manager knows to be prepared. The set is not on
    /// disk, because they resend `Prepared`.
    prepared: NodeSet,
}

impl State {
    /// Returns the phase of the process.
    #[must_use]
    pub fn phase(&self) -> Phase {
        self.phase
    }

    /// Returns the resource managers that the transaction manager knows to be prepared.
    #[must_use]
    pub fn prepared(&self) -> NodeSet {
        self.prepared
    }
}

/// `working`, `prepared`, `committed` or `aborted`. The transaction manager's state also lists the
/// prepared resource managers.
impl Display for State {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        f.write_str(match self.phase {
            Phase::Working => "working",
            Phase::Prepared => "prepared",
            Phase::Committed => "committed",
            Phase::Aborted => "aborted",
        })?;
        if self.prepared.is_empty() {
            return Ok(());
        }
        f.write_str(" prep:")?;
        self.prepared.iter().try_for_each(|node| write!(f, "{node}"))
    }
}

/// The timers of a process.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// The transaction manager's timeout, after which it aborts.
    VoteTimeout,
    /// A prepared resource manager's timer for resending `Prepared`.
    Retry,
}

impl TwoPhaseCommit {
    /// Creates a configuration whose timeouts suit message delays on the order of ten milliseconds.
    #[must_use]
    pub fn new(votes: Vec<Bit>) -> Self {
        Self { votes, vote_timeout: Time::ms(200), retry: Time::ms(100) }
    }

    /// Returns the number of processes, including the transaction manager.
    #[must_use]
    pub fn processes(&self) -> usize {
        self.votes.len() + 1
    }

    /// Returns all processes but the transaction manager.
    #[must_use]
    pub fn resource_managers(&self) -> NodeSet {
        NodeSet::first(self.processes()).without(MANAGER)
    }

    /// Records the transaction manager's decision and sends it to all resource managers.
    fn decide(&self, state: &mut State, phase: Phase, out: &mut Effects<Self>) {
        debug_assert!(
            phase != Phase::Committed || state.prepared == self.resource_managers(),
            "a commit requires every resource manager to be prepared"
        );
        record_outcome(state, phase, out);
        out.cancel_timer(Timer::VoteTimeout);
        if let Some(outcome) = outcome(phase) {
            self.resource_managers().iter().for_each(|to| out.send(to, outcome));
        }
    }

    fn send_prepared(&self, out: &mut Effects<Self>) {
        out.send(MANAGER, Message::Prepared);
        out.set_timer(Timer::Retry, self.retry..=self.retry);
    }

    /// Casts a resource manager's vote: it either prepares, or aborts without sending a message.
    fn vote(&self, me: NodeId, state: &mut State, out: &mut Effects<Self>) {
        debug_assert!(me != MANAGER, "the manager has no vote");
        let can_commit = self.votes[me.index() - 1] == 1;
        if can_commit {
            state.phase = Phase::Prepared;
            self.send_prepared(out);
        } else {
            record_outcome(state, Phase::Aborted, out);
        }
    }

    fn on_message(&self, state: &mut State, from: NodeId, msg: Message, out: &mut Effects<Self>) {
        match (msg, state.phase) {
            // Only the transaction manager receives `Prepared`.
            (Message::Prepared, Phase::Working) => {
                state.prepared.insert(from);
                if state.prepared == self.resource_managers() {
                    self.decide(state, Phase::Committed, out);
                }
            }
            // The sender has missed the outcome, so the transaction manager resends it.
            (Message::Prepared, phase) => {
                if let Some(outcome) = outcome(phase) {
                    out.send(from, outcome);
                }
            }
            (Message::Commit, Phase::Prepared) => learn_outcome(state, Phase::Committed, out),
            (Message::Abort, Phase::Prepared) => learn_outcome(state, Phase::Aborted, out),
            // The resource manager already has its outcome.
            (Message::Commit | Message::Abort, _) => {}
        }
    }
}

/// Returns the message that announces a final phase.
fn outcome(phase: Phase) -> Option<Message> {
    match phase {
        Phase::Committed => Some(Message::Commit),
        Phase::Aborted => Some(Message::Abort),
        Phase::Working | Phase::Prepared => None,
    }
}

fn record_outcome(state: &mut State, phase: Phase, out: &mut Effects<TwoPhaseCommit>) {
    debug_assert!(outcome(state.phase).is_none(), "an outcome is final");
    debug_assert!(outcome(phase).is_some(), "{phase:?} is not an outcome");
    state.phase = phase;
    out.note(Note::Decided(Bit::from(phase == Phase::Committed)));
}

fn learn_outcome(state: &mut State, phase: Phase, out: &mut Effects<TwoPhaseCommit>) {
    debug_assert_eq!(state.phase, Phase::Prepared, "only a prepared process learns the outcome");
    record_outcome(state, phase, out);
    out.cancel_timer(Timer::Retry);
}

impl Machine for TwoPhaseCommit {
    type State = State;
    type Disk = Phase;
    type Msg = Message;
    type Timer = Timer;
    type Note = Note;

    fn boot(&self, me: NodeId, phase: Phase, out: &mut Effects<Self>) -> State {
        let mut state = State { phase, prepared: NodeSet::default() };
        match phase {
            Phase::Working if me == MANAGER => {
                out.set_timer(Timer::VoteTimeout, self.vote_timeout..=self.vote_timeout);
            }
            Phase::Working => self.vote(me, &mut state, out),
            Phase::Prepared => self.send_prepared(out),
            Phase::Committed | Phase::Aborted => {}
        }
        state
    }

    fn step(&self, _: NodeId, state: &mut State, event: Event<Self>, out: &mut Effects<Self>) {
        match event {
            Event::Message { from, msg } => self.on_message(state, from, msg, out),
            Event::Timeout(Timer::VoteTimeout) => self.decide(state, Phase::Aborted, out),
            Event::Timeout(Timer::Retry) => self.send_prepared(out),
            Event::Command(_) | Event::Chosen(_) => {}
        }
    }

    fn crash(&self, state: State) -> Phase {
        state.phase
    }
}

impl Consensus for TwoPhaseCommit {
    fn inputs(&self) -> &[Bit] {
        &self.votes
    }

    fn decision(state: &State) -> Option<Bit> {
        match state.phase {
            Phase::Committed => Some(1),
            Phase::Aborted => Some(0),
            Phase::Working | Phase::Prepared => None,
        }
    }
}
