//! Two-phase commit with the messages of its textbook form.
//!
//! [`TwoPhaseCommit`] follows Gray and Lamport's specification, in which a participant prepares or
//! aborts on its own. This adapter runs that protocol, and adds the coordinator's request
//! to prepare and an explicit no vote. A participant starts the protocol when the request arrives.
//! If its timeout or the decision to abort comes first, it aborts without voting.
//!
//! A vote is reported as [`Note::Adopted`], and a decision as [`Note::Decided`].
//!
//! With a *manual start*, the coordinator waits for the command [`START`], and no timer expires by
//! itself. A restarted coordinator then announces its decision, or aborts if it has stored none. A
//! timeout is reported as [`Note::Suspects`], once for each process whose message is missing.

use figure::names::node::marked;
use i18n::tr;
use machine::{Effects, ElectionTimer, Event, Machine, NodeId, NodeSet};
use protocols::consensus::two_phase_commit::{self as inner, Phase, Timer, TwoPhaseCommit};
use protocols::consensus::{Bit, Consensus, Note};
use std::fmt::{self, Display, Formatter};

/// The process that collects the votes and decides.
pub const COORDINATOR: NodeId = inner::MANAGER;

/// The vote of a participant that can commit.
pub const YES: Bit = 1;
/// The vote of a participant that cannot commit.
pub const NO: Bit = 0;
/// The decision to commit.
pub const COMMIT: Bit = 1;
/// The decision to abort.
pub const ABORT: Bit = 0;

/// The command that makes the coordinator start the transaction.
pub const START: u32 = 1;
/// The command that makes a participant vote no when it is asked.
pub const VOTE_NO: u32 = 0;
/// The note with which the coordinator reports a manual start.
pub const STARTED: Note = Note::EnteredRound(1);

/// The configuration, the same at every process.
#[derive(Clone, PartialEq)]
pub struct AtomicCommit {
    /// The votes and the timeouts.
    pub inner: TwoPhaseCommit,
    /// True if the start and the timeouts are manual.
    pub is_manual: bool,
}

/// The state of a running process.
#[derive(Clone, PartialEq, Eq, Hash)]
pub enum State {
    /// The coordinator waits for the command to start.
    Idle,
    /// A participant waits for the request to prepare.
    Unvoted {
        /// True if it has been told to vote no.
        refuses: bool,
    },
    /// The process runs the inner protocol.
    Started(inner::State),
}

/// The state that survives a crash.
#[derive(Clone, Copy, Default, PartialEq, Eq, Hash)]
pub enum Disk {
    /// The process has not taken part in the transaction.
    #[default]
    Empty,
    /// A participant will vote no.
    Refusal,
    /// The process has reached this phase.
    Started(Phase),
}

/// A protocol message.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Message {
    /// The coordinator asks for a vote.
    Prepare,
    /// The sender is prepared, and will follow the decision.
    VoteYes,
    /// The sender has aborted.
    VoteNo,
    /// The coordinator has decided to commit.
    Commit,
    /// The coordinator has decided to abort.
    Abort,
}

impl Message {
    /// Returns the label of the message in a picture.
    pub fn label(self) -> &'static str {
        match self {
            Self::Prepare => tr!("message" => "prepare"),
            Self::VoteYes => tr!("message" => "vote yes"),
            Self::VoteNo => tr!("message" => "vote no"),
            Self::Commit => tr!("message" => "commit"),
            Self::Abort => tr!("message" => "abort"),
        }
    }
}

impl From<inner::Message> for Message {
    fn from(msg: inner::Message) -> Self {
        match msg {
            inner::Message::Prepared => Self::VoteYes,
            inner::Message::Commit => Self::Commit,
            inner::Message::Abort => Self::Abort,
        }
    }
}

/// Formats a message for the trace.
impl Display for Message {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Prepare => "prepare",
            Self::VoteYes => "vote yes",
            Self::VoteNo => "vote no",
            Self::Commit => "commit",
            Self::Abort => "abort",
        })
    }
}

impl Display for State {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Idle => tr!("waiting to start the transaction"),
            Self::Unvoted { .. } => tr!("waiting for the request to prepare"),
            Self::Started(state) => match state.phase() {
                Phase::Working => tr!("collecting votes"),
                Phase::Prepared => tr!("prepared"),
                Phase::Committed => tr!("committed"),
                Phase::Aborted => tr!("aborted"),
            },
        })
    }
}

/// Describes the start, a timeout, a vote or a decision of `node`.
pub fn describe_note(node: NodeId, note: Note) -> Option<String> {
    let name = marked(node);
    Some(match (note, node == COORDINATOR) {
        (STARTED, _) => tr!("The coordinator {name} starts the transaction"),
        (Note::Suspects(peer), _) => {
            tr!("{name} times out while it waits for {peer}", peer = marked(peer))
        }
        (Note::Adopted(NO), _) => tr!("{name} votes no"),
        (Note::Adopted(_), _) => tr!("{name} votes yes"),
        (Note::Decided(ABORT), true) => tr!("The coordinator {name} aborts"),
        (Note::Decided(ABORT), false) => tr!("{name} aborts"),
        (Note::Decided(_), true) => tr!("The coordinator {name} commits"),
        (Note::Decided(_), false) => tr!("{name} commits"),
        _ => return None,
    })
}

/// Returns the trace's line for the start, a timeout, a vote or a decision of `node`.
pub fn trace_note(node: NodeId, note: Note) -> Option<String> {
    let action = match note {
        STARTED => "starts the transaction",
        Note::Suspects(peer) => &format!("times out while it waits for {peer}"),
        Note::Adopted(NO) => "votes no",
        Note::Adopted(_) => "votes yes",
        Note::Decided(ABORT) => "aborts",
        Note::Decided(_) => "commits",
        _ => return None,
    };
    let role = if node == COORDINATOR { "The coordinator " } else { "" };
    Some(format!("{role}{node} {action}"))
}

/// Calls the inner protocol, and forwards its effects.
fn delegate<T>(
    out: &mut Effects<AtomicCommit>,
    call: impl FnOnce(&mut Effects<TwoPhaseCommit>) -> T,
) -> T {
    let mut effects = Effects::default();
    let result = call(&mut effects);
    effects.forward(out, Message::from, |timer| timer, Some);
    result
}

impl AtomicCommit {
    /// Asks every participant for its vote, and returns the coordinator's state.
    fn request_votes(&self, out: &mut Effects<Self>) -> State {
        self.inner.resource_managers().iter().for_each(|to| out.send(to, Message::Prepare));
        State::Started(delegate(out, |out| self.inner.boot(COORDINATOR, Phase::Working, out)))
    }

    /// Restarts the coordinator after a manual start. It announces its stored decision, and aborts
    /// if it has none, because it has forgotten the votes.
    fn recover(&self, phase: Phase, out: &mut Effects<Self>) -> State {
        let mut state = delegate(out, |out| self.inner.boot(COORDINATOR, phase, out));
        if phase == Phase::Working {
            let timeout = Event::Timeout(Timer::VoteTimeout);
            delegate(out, |out| self.inner.step(COORDINATOR, &mut state, timeout, out));
        } else {
            let decision = if phase == Phase::Committed { Message::Commit } else { Message::Abort };
            self.inner.resource_managers().iter().for_each(|to| out.send(to, decision));
        }
        State::Started(state)
    }

    /// Handles an event at a participant that has not voted. Returns its new state.
    fn vote(
        &self,
        me: NodeId,
        refuses: bool,
        event: &Event<Self>,
        out: &mut Effects<Self>,
    ) -> State {
        let vote = match event {
            Event::Message { msg: Message::Prepare, .. } if refuses || self.vetoes(me) => {
                vote_no(out);
                NO
            }
            Event::Message { msg: Message::Prepare, .. } => {
                out.note(Note::Adopted(YES));
                YES
            }
            Event::Message { msg: Message::Abort, .. } | Event::Timeout(Timer::VoteTimeout) => NO,
            Event::Command(VOTE_NO) if self.is_manual => return State::Unvoted { refuses: true },
            _ => return State::Unvoted { refuses },
        };
        // On booting, the inner participant sends its yes vote or aborts.
        let voter = TwoPhaseCommit { votes: vec![vote; self.inner.votes.len()], ..self.inner };
        let state = delegate(out, |out| voter.boot(me, Phase::Working, out));
        out.cancel_timer(Timer::VoteTimeout);
        State::Started(state)
    }

    /// Returns true if the configuration makes a participant vote no.
    fn vetoes(&self, me: NodeId) -> bool {
        // `votes` has no entry for the coordinator, which is process 0.
        self.inner.votes[me.index() - 1] == NO
    }

    /// Reports the processes for which a process was waiting when it timed out.
    fn note_timeout(&self, me: NodeId, state: &State, out: &mut Effects<Self>) {
        let awaited = match state {
            State::Started(state) if me == COORDINATOR => {
                self.inner.resource_managers().minus(state.prepared())
            }
            _ => NodeSet::from_iter([COORDINATOR]),
        };
        awaited.iter().for_each(|node| out.note(Note::Suspects(node)));
    }
}

fn vote_no(out: &mut Effects<AtomicCommit>) {
    out.note(Note::Adopted(NO));
    out.send(COORDINATOR, Message::VoteNo);
}

impl Machine for AtomicCommit {
    type State = State;
    type Disk = Disk;
    type Msg = Message;
    type Timer = Timer;
    type Note = Note;

    fn boot(&self, me: NodeId, disk: Disk, out: &mut Effects<Self>) -> State {
        match (disk, me == COORDINATOR) {
            (Disk::Empty, true) if self.is_manual => State::Idle,
            (Disk::Started(phase), true) if self.is_manual => self.recover(phase, out),
            (Disk::Empty | Disk::Started(Phase::Working), true) => self.request_votes(out),
            (Disk::Started(phase), _) => {
                State::Started(delegate(out, |out| self.inner.boot(me, phase, out)))
            }
            (Disk::Empty | Disk::Refusal, _) => {
                let timeout = self.inner.vote_timeout;
                out.set_timer(Timer::VoteTimeout, timeout..=timeout);
                State::Unvoted { refuses: disk == Disk::Refusal }
            }
        }
    }

    fn step(&self, me: NodeId, state: &mut State, event: Event<Self>, out: &mut Effects<Self>) {
        if self.is_manual && matches!(event, Event::Timeout(_)) {
            self.note_timeout(me, state, out);
        }
        let started = match state {
            State::Started(started) => started,
            State::Unvoted { refuses } => {
                *state = self.vote(me, *refuses, &event, out);
                return;
            }
            State::Idle => {
                if matches!(event, Event::Command(START)) {
                    out.note(STARTED);
                    *state = self.request_votes(out);
                }
                return;
            }
        };
        // Translates the event for the inner protocol. That protocol lacks `VoteNo` and `Prepare`,
        // so each becomes the timeout that has the required effect.
        let event = match event {
            Event::Message { from, msg } => match (msg, started.phase()) {
                (Message::VoteYes, _) => Event::Message { from, msg: inner::Message::Prepared },
                (Message::Commit, _) => Event::Message { from, msg: inner::Message::Commit },
                (Message::Abort, _) => Event::Message { from, msg: inner::Message::Abort },
                // After a no vote, the coordinator aborts without waiting for its timeout.
                (Message::VoteNo, Phase::Working) => Event::Timeout(Timer::VoteTimeout),
                // A restarted coordinator asks again, and gets the same vote.
                (Message::Prepare, Phase::Prepared) => Event::Timeout(Timer::Retry),
                // With a manual start, no timer would end the coordinator's wait for this vote.
                (Message::Prepare, Phase::Aborted) if self.is_manual || self.vetoes(me) => {
                    return vote_no(out);
                }
                (Message::Prepare | Message::VoteNo, _) => return,
            },
            Event::Timeout(timer) => Event::Timeout(timer),
            Event::Command(_) | Event::Chosen(_) => return,
        };
        delegate(out, |out| self.inner.step(me, started, event, out));
    }

    fn crash(&self, state: State) -> Disk {
        match state {
            State::Idle | State::Unvoted { refuses: false } => Disk::Empty,
            State::Unvoted { refuses: true } => Disk::Refusal,
            State::Started(state) => Disk::Started(self.inner.crash(state)),
        }
    }

    /// With a manual start, an intervention fires the only timer of a process.
    fn election_timer_of(&self, state: &State) -> Option<ElectionTimer<Timer>> {
        let name = match state {
            State::Idle => return None,
            State::Unvoted { .. } => Timer::VoteTimeout,
            State::Started(state) => match state.phase() {
                Phase::Working => Timer::VoteTimeout,
                Phase::Prepared => Timer::Retry,
                Phase::Committed | Phase::Aborted => return None,
            },
        };
        self.is_manual.then_some(ElectionTimer { name, guards_lease: false })
    }
}

impl Consensus for AtomicCommit {
    fn inputs(&self) -> &[Bit] {
        self.inner.inputs()
    }

    fn decision(state: &State) -> Option<Bit> {
        let State::Started(state) = state else { return None };
        TwoPhaseCommit::decision(state)
    }
}
