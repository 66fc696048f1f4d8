//! Two-phase commit with the messages of its textbook form.
//!
//! [`TwoPhaseCommit`] follows Gray and Lamport's specification, in which a participant prepares or
//! aborts on its own. This adapter runs that protocol, and adds the coordinator's request
//! to prepare and an explicit no vote. A participant starts the protocol when the request arrives.
//! If its timeout or the decision to abort comes first, it aborts without voting.
//!
//! A vote is reported as [`Note::Adopted`], and a decision as [`Note::Decided`].

use figure::names::node::marked;
use i18n::tr;
use machine::{Effects, Event, Machine, NodeId, NodeSet};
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

/// The configuration, the same at every process.
#[derive(Clone, PartialEq)]
pub struct AtomicCommit(pub TwoPhaseCommit);

/// The state of a running process. A participant has none until it votes or aborts.
#[derive(Clone, PartialEq, Eq, Hash)]
pub struct State(Option<inner::State>);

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
        f.write_str(match self.0.map(|state| state.phase()) {
            None => tr!("waiting for the request to prepare"),
            Some(Phase::Working) => tr!("collecting votes"),
            Some(Phase::Prepared) => tr!("prepared"),
            Some(Phase::Committed) => tr!("committed"),
            Some(Phase::Aborted) => tr!("aborted"),
        })
    }
}

/// Describes a vote or a decision of `node`.
pub fn describe_note(node: NodeId, note: Note) -> Option<String> {
    let name = marked(node);
    Some(match (note, node == COORDINATOR) {
        (Note::Adopted(NO), _) => tr!("{name} votes no"),
        (Note::Adopted(_), _) => tr!("{name} votes yes"),
        (Note::Decided(ABORT), true) => tr!("The coordinator {name} aborts"),
        (Note::Decided(ABORT), false) => tr!("{name} aborts"),
        (Note::Decided(_), true) => tr!("The coordinator {name} commits"),
        (Note::Decided(_), false) => tr!("{name} commits"),
        _ => return None,
    })
}

/// Returns the trace's line for a vote or a decision of `node`.
#[cfg(feature = "files")]
pub fn trace_note(node: NodeId, note: Note) -> Option<String> {
    let action = match note {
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
    /// Handles an event at a participant that has not voted. Returns its new state.
    fn start(&self, me: NodeId, event: &Event<Self>, out: &mut Effects<Self>) -> State {
        let state = match event {
            Event::Message { msg: Message::Prepare, .. } => {
                if !self.vote_no_if_refusing(me, out) {
                    out.note(Note::Adopted(YES));
                }
                // On booting, the inner participant sends its yes vote or aborts.
                delegate(out, |out| self.0.boot(me, Phase::Working, out))
            }
            Event::Message { msg: Message::Abort, .. } | Event::Timeout(Timer::VoteTimeout) => {
                // Booting with a no vote makes the inner participant abort.
                let refusing = TwoPhaseCommit { votes: vec![NO; self.0.votes.len()], ..self.0 };
                delegate(out, |out| refusing.boot(me, Phase::Working, out))
            }
            _ => return State(None),
        };
        out.cancel_timer(Timer::VoteTimeout);
        State(Some(state))
    }

    /// Votes no if the participant cannot commit. Returns true if it has done so.
    fn vote_no_if_refusing(&self, me: NodeId, out: &mut Effects<Self>) -> bool {
        // `votes` has no entry for the coordinator, which is process 0.
        let refuses = self.0.votes[me.index() - 1] == NO;
        if refuses {
            out.note(Note::Adopted(NO));
            out.send(COORDINATOR, Message::VoteNo);
        }
        refuses
    }
}

impl Machine for AtomicCommit {
    type State = State;
    type Disk = Phase;
    type Msg = Message;
    type Timer = Timer;
    type Note = Note;

    fn boot(&self, me: NodeId, phase: Phase, out: &mut Effects<Self>) -> State {
        // `Working` on disk means that the process has neither prepared nor decided.
        if phase == Phase::Working {
            if me != COORDINATOR {
                out.set_timer(Timer::VoteTimeout, self.0.vote_timeout..=self.0.vote_timeout);
                return State(None);
            }
            let participants = NodeSet::first(self.0.processes()).without(COORDINATOR);
            participants.iter().for_each(|to| out.send(to, Message::Prepare));
        }
        State(Some(delegate(out, |out| self.0.boot(me, phase, out))))
    }

    fn step(&self, me: NodeId, state: &mut State, event: Event<Self>, out: &mut Effects<Self>) {
        let Some(started) = &mut state.0 else {
            *state = self.start(me, &event, out);
            return;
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
                (Message::Prepare, _) => {
                    self.vote_no_if_refusing(me, out);
                    return;
                }
                (Message::VoteNo, _) => return,
            },
            Event::Timeout(timer) => Event::Timeout(timer),
            Event::Command(_) | Event::Chosen(_) => return,
        };
        delegate(out, |out| self.0.step(me, started, event, out));
    }

    fn crash(&self, state: State) -> Phase {
        state.0.map_or(Phase::Working, |state| self.0.crash(state))
    }
}

impl Consensus for AtomicCommit {
    fn inputs(&self) -> &[Bit] {
        self.0.inputs()
    }

    fn decision(state: &State) -> Option<Bit> {
        state.0.as_ref().and_then(TwoPhaseCommit::decision)
    }
}
