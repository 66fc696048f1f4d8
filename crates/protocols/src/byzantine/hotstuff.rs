//! Basic and chained HotStuff, for a single decision.
//!
//! Follows M. Yin, D. Malkhi, M. K. Reiter, G. Golan Gueta and I. Abraham (PODC 2019). In the basic
//! protocol (section 4, algorithm 2), processes communicate only with the leader of a view. The
//! leader runs three voting phases. It combines each quorum of votes into a certificate and
//! broadcasts that certificate. A certificate is a threshold signature, modelled here as an
//! unforgeable object. A process that has seen the second certificate is locked on its value. It
//! votes for another value only if it sees a later certificate for that value.
//!
//! In the chained protocol (section 5), each view has one voting phase. The votes go to the next
//! view's leader, whose proposal carries their certificate. The second phase of one view is thus
//! the first phase of the next, and three consecutive views reach a decision. If the leader changes
//! with every view, this requires consecutive honest leaders, and one Byzantine node among four can
//! prevent a decision forever (Giridharan et al., "BeeGees", PODC 2023).
//!
//! Deviations from the paper:
//!
//! - There is one decision instead of a tree of commands, so a proposal extends another if it has
//!   the same value.
//! - The first leader starts without waiting for new-view messages.
//! - A leader that has decided answers a new-view message with the final certificate.
//! - Processes change views on their own timeouts, which double with each leader. The paper leaves
//!   this to a pacemaker.

mod reduce;

use crate::byzantine::{ByzantineProtocol, MessageClaim, Votes, quorum, tell_all};
use crate::consensus::{Bit, Consensus, Note};
use crate::invariant::{Invariant, Invariants, StateInvariant, conflict, differ};
use machine::{Effects, Event, Machine, NodeId, Time};
use std::fmt::{Display, Formatter, Result};

/// A view number, starting at 0.
pub type View = u32;

/// The configuration, the same at every process.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HotStuff {
    /// The value that each process proposes when it is the leader.
    pub inputs: Vec<Bit>,
    /// The number of votes in a certificate, including the leader's own.
    pub quorum: usize,
    /// The view timeout under the first leader. It doubles with each later leader.
    pub patience: Time,
    /// True for the chained protocol.
    pub chained: bool,
    /// The number of consecutive views that each process leads.
    pub tenure: View,
}

/// The voting phases of a view. In the chained protocol, each view advances by one phase.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Phase {
    /// The vote on the proposal.
    Prepare,
    /// The vote on the prepare certificate.
    PreCommit,
    /// The vote on the pre-commit certificate. A process that votes in this phase is locked.
    Commit,
}

impl Phase {
    fn next(self) -> Self {
        if self == Self::Prepare { Self::PreCommit } else { Self::Commit }
    }
}

/// A quorum certificate: the votes of a quorum in one phase, combined into one signature.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Certificate {
    /// The view of the votes.
    pub view: View,
    /// The phase of the votes.
    pub phase: Phase,
    /// The certified value.
    pub value: Bit,
}

/// A message between a process and a leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Message {
    /// A request to the leader to start this view, with the latest certificate that the sender
    /// knows.
    NewView(View, Option<Certificate>),
    /// The leader's proposal, with the certificate that justifies it.
    Propose(View, Bit, Option<Certificate>),
    /// A vote, sent to the leader.
    Vote(View, Phase, Bit),
    /// A certificate, which proves that a quorum has voted.
    Certified(Certificate),
}

/// The state of one process.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct State {
    me: NodeId,
    view: View,
    /// The last phase of this view in which the process has voted.
    voted: Option<Phase>,
    /// The last certificate that it has seen.
    prepared: Option<Certificate>,
    /// The latest pre-commit certificate that it has seen.
    locked: Option<Certificate>,
    decided: Option<Certificate>,
    /// The votes received as a leader.
    votes: Votes<(View, Phase, Bit)>,
    /// The new-view requests received as a leader.
    asked: Votes<View>,
    /// True for a Byzantine node that adds its signature to every certificate of a view that it
    /// leads.
    signs_all: bool,
}

impl HotStuff {
    /// Creates a configuration of the basic protocol with one process per input.
    #[must_use]
    pub fn new(inputs: Vec<Bit>, patience: Time) -> Self {
        let quorum = quorum(inputs.len());
        Self { inputs, quorum, patience, chained: false, tenure: 1 }
    }

    fn leader(&self, view: View) -> NodeId {
        NodeId(((view / self.tenure) as usize % self.inputs.len()) as u8)
    }

    /// The first view of the next leader.
    fn next(&self, view: View) -> View {
        (view / self.tenure + 1) * self.tenure
    }

    /// The view whose leader counts the votes of this one.
    fn counted_in(&self, view: View) -> View {
        view + View::from(self.chained)
    }

    /// The round of votes that a proposal begins.
    fn phase(&self, view: View, after: Option<Certificate>) -> Phase {
        match after {
            Some(after) if self.chained && after.view + 1 == view => after.phase.next(),
            _ => Phase::Prepare,
        }
    }

    fn receive(&self, state: &mut State, from: NodeId, msg: Message, out: &mut Effects<Self>) {
        match msg {
            Message::NewView(view, _) if state.me != self.leader(view) => {}
            Message::NewView(view, known) => self.ask(state, from, (view, known), out),
            Message::Propose(view, value, after) => {
                let follows = after.is_none_or(|after| after.value == value);
                if view >= state.view && from == self.leader(view) && follows {
                    self.enter(state, view, out);
                    self.consider(state, value, after, out);
                    after.into_iter().for_each(|after| self.learn(state, after));
                }
            }
            Message::Vote(view, phase, value) => {
                if state.me == self.leader(self.counted_in(view)) {
                    self.count(state, from, Certificate { view, phase, value }, out);
                }
            }
            // Anybody may pass on a decision; only the leader of a basic view asks for its next round.
            Message::Certified(seen) => {
                if seen.phase == Phase::Commit || !self.chained && from == self.leader(seen.view) {
                    self.see(state, seen, out);
                }
            }
        }
    }

    /// The leader of a view is asked to begin it.
    fn ask(
        &self,
        state: &mut State,
        from: NodeId,
        (view, known): (View, Option<Certificate>),
        out: &mut Effects<Self>,
    ) {
        if let Some(decided) = state.decided {
            return out.send(from, Message::Certified(decided));
        }
        state.asked.add(view, from);
        known.into_iter().for_each(|known| self.learn(state, known));
        let mut askers = state.asked.of(view);
        askers.insert(state.me);
        let enough = askers.len() >= self.quorum;
        if state.me == self.leader(view) && enough && !Self::has_begun(state, view) {
            self.enter(state, view, out);
            self.propose(state, out);
        }
    }

    /// Whether a view of one's own has begun, or is over.
    fn has_begun(state: &State, view: View) -> bool {
        view < state.view || view == state.view && state.voted.is_some()
    }

    /// Proposes what may have been decided, or one's own input.
    fn propose(&self, state: &mut State, out: &mut Effects<Self>) {
        let (me, view) = (state.me, state.view);
        let after = state.prepared;
        let value = after.map_or(self.inputs[me.index()], |after| after.value);
        tell_all(self, me, &Message::Propose(view, value, after), out);
        self.consider(state, value, after, out);
    }

    /// Votes for a proposal, if that is safe (the paper's algorithm 1, `safeNode`).
    fn consider(
        &self,
        state: &mut State,
        value: Bit,
        after: Option<Certificate>,
        out: &mut Effects<Self>,
    ) {
        let later = |lock: Certificate| after.is_some_and(|after| after.view > lock.view);
        let safe = state.locked.is_none_or(|lock| lock.value == value || later(lock));
        if safe && state.voted.is_none() {
            out.note(Note::Adopted(value));
            self.vote(state, self.phase(state.view, after), value, out);
        }
    }

    /// Votes in a round, by a word to the leader.
    fn vote(&self, state: &mut State, phase: Phase, value: Bit, out: &mut Effects<Self>) {
        if state.voted >= Some(phase) {
            return;
        }
        state.voted = Some(phase);
        let (me, view) = (state.me, state.view);
        match self.leader(self.counted_in(view)) {
            leader if leader == me => {
                self.count(state, me, Certificate { view, phase, value }, out);
            }
            leader => out.send(leader, Message::Vote(view, phase, value)),
        }
    }

    /// The leader counts a vote, and shows a certificate once there is one: to all, or with its next proposal.
    fn count(&self, state: &mut State, from: NodeId, what: Certificate, out: &mut Effects<Self>) {
        let key = (what.view, what.phase, what.value);
        let new = state.votes.add(key, from);
        let mut voters = state.votes.of(key);
        debug_assert!(voters.contains(from));
        // An honest leader counts itself only if it has voted: it may have left the view since it proposed.
        if state.signs_all && state.me == self.leader(what.view) {
            voters.insert(state.me);
        }
        if !new || voters.len() != self.quorum {
            return;
        }
        if !self.chained || what.phase == Phase::Commit {
            tell_all(self, state.me, &Message::Certified(what), out);
            return self.see(state, what, out);
        }
        self.learn(state, what);
        if !Self::has_begun(state, what.view + 1) {
            self.enter(state, what.view + 1, out);
            self.propose(state, out);
        } else if state.signs_all {
            // A two-faced leader extends both branches.
            tell_all(self, state.me, &Message::Propose(what.view + 1, what.value, Some(what)), out);
        }
    }

    /// A certificate is seen: the next vote, a lock, or the decision.
    fn see(&self, state: &mut State, seen: Certificate, out: &mut Effects<Self>) {
        if seen.phase == Phase::Commit {
            return self.decide(state, seen, out);
        }
        self.learn(state, seen);
        if seen.view >= state.view {
            self.enter(state, seen.view, out);
            self.vote(state, seen.phase.next(), seen.value, out);
        }
    }

    /// Keeps the latest certificate, and is locked by that of a second round.
    fn learn(&self, state: &mut State, seen: Certificate) {
        let later = |known: Option<Certificate>| known.is_none_or(|known| known < seen);
        if later(state.prepared) {
            state.prepared = Some(seen);
        }
        if seen.phase == Phase::PreCommit && later(state.locked) {
            state.locked = Some(seen);
        }
        debug_assert!(state.locked <= state.prepared, "a lock is a certificate that is known");
    }

    /// Decides, and lets the next leader know, as all do who go on to the next view.
    fn decide(&self, state: &mut State, seen: Certificate, out: &mut Effects<Self>) {
        if state.decided.is_some() {
            return;
        }
        state.decided = Some(seen);
        out.cancel_timer(());
        out.note(Note::Decided(seen.value));
        let counted = self.counted_in(seen.view);
        let next = self.leader(self.next(counted));
        // Who made the certificate has told all of it.
        if next != state.me && state.me != self.leader(counted) {
            out.send(next, Message::Certified(seen));
        }
    }

    /// Enters a later view; in the one at hand all stays as it is.
    fn enter(&self, state: &mut State, view: View, out: &mut Effects<Self>) {
        debug_assert!(view >= state.view, "views rise");
        if view > state.view {
            (state.view, state.voted) = (view, None);
            out.note(Note::Began(view));
            self.wait(state, out);
        }
    }

    /// Waits for a decision, unless there is one.
    fn wait(&self, state: &State, out: &mut Effects<Self>) {
        if state.decided.is_none() {
            let patience = self.patience * (1 << (state.view / self.tenure).min(16));
            out.set_timer((), patience..=patience);
        }
    }
}

impl Invariants for HotStuff {
    const INVARIANTS: &[StateInvariant<Self>] = &[Invariant {
        id: "one-certified",
        name: "Unique certificate",
        sentence: "No two values are certified in one view.",
        falls: |_, all| {
            let held = |it: &State| {
                [it.prepared, it.locked, it.decided].map(|it| it.map(|it| (it.view, it.value)))
            };
            conflict(all, |a, b| {
                held(a).iter().any(|one| held(b).iter().any(|other| differ(*one, *other)))
            })
        },
    }];
}

impl Machine for HotStuff {
    type State = State;
    type Disk = Option<State>;
    type Msg = Message;
    type Timer = ();
    type Note = Note;

    fn boot(&self, me: NodeId, disk: Option<State>, out: &mut Effects<Self>) -> State {
        if let Some(state) = disk {
            self.wait(&state, out);
            return state;
        }
        let mut state = State {
            me,
            view: 0,
            voted: None,
            prepared: None,
            locked: None,
            decided: None,
            votes: Votes::default(),
            asked: Votes::default(),
            signs_all: false,
        };
        self.wait(&state, out);
        if me == self.leader(0) {
            self.propose(&mut state, out);
        }
        state
    }

    fn step(&self, me: NodeId, state: &mut State, event: Event<Self>, out: &mut Effects<Self>) {
        match event {
            Event::Message { from, msg } => self.receive(state, from, msg, out),
            Event::Timeout(()) => {
                let (view, known) = (self.next(state.view), state.prepared);
                self.enter(state, view, out);
                match self.leader(view) {
                    leader if leader == me => self.ask(state, me, (view, known), out),
                    leader => out.send(leader, Message::NewView(view, known)),
                }
            }
            // Nobody chooses, and inputs are there from the start.
            Event::Command(_) | Event::Chosen(_) => {}
        }
    }

    /// Keeps the whole state, since all of it is on disk.
    fn crash(&self, state: State) -> Option<State> {
        Some(state)
    }
}

impl Consensus for HotStuff {
    fn inputs(&self) -> &[Bit] {
        &self.inputs
    }

    fn decision(state: &State) -> Option<Bit> {
        state.decided.map(|decided| decided.value)
    }
}

impl ByzantineProtocol for HotStuff {
    fn claim(msg: &Message) -> MessageClaim {
        match msg {
            // After a certificate no other value can be proposed, and without one any.
            Message::Propose(_, value, None) => MessageClaim::Proposal(*value),
            Message::Propose(_, value, Some(_)) => MessageClaim::Proof(*value),
            Message::Vote(_, _, value) => MessageClaim::Vote(*value),
            Message::Certified(certificate) => MessageClaim::Proof(certificate.value),
            Message::NewView(..) => MessageClaim::None,
        }
    }

    fn with_value(msg: &Message, value: Bit) -> Message {
        match *msg {
            Message::Propose(view, _, after) => Message::Propose(view, value, after),
            Message::Vote(view, phase, _) => Message::Vote(view, phase, value),
            other => other,
        }
    }

    fn without_evidence(msg: &Message) -> Message {
        match *msg {
            Message::NewView(view, _) => Message::NewView(view, None),
            other => other,
        }
    }

    fn corrupt(state: &mut State) {
        state.signs_all = true;
    }

    /// Counts the sender's signature, plus one for an attached certificate.
    fn signatures(&self, msg: &Message) -> u32 {
        match msg {
            Message::NewView(_, Some(_)) | Message::Propose(_, _, Some(_)) => 2,
            _ => 1,
        }
    }
}

/// `propose 1`, `vote 1`, then as certificates `1 prepared`, `1 locked`, `1 decided`.
impl Display for Message {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        match self {
            Self::NewView(view, None) => write!(f, "view {view}!"),
            Self::NewView(view, Some(known)) => write!(f, "view {view}! {}", known.value),
            Self::Propose(_, value, _) => write!(f, "propose {value}"),
            Self::Vote(_, _, value) => write!(f, "vote {value}"),
            Self::Certified(Certificate { phase, value, .. }) => {
                let what = ["prepared", "locked", "decided"][*phase as usize];
                write!(f, "{value} {what}")
            }
        }
    }
}

/// `view 0, 1 prepared in view 0, locked on 1`.
impl Display for State {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        write!(f, "view {}", self.view)?;
        if let Some(Certificate { view, value, .. }) = self.prepared {
            write!(f, ", {value} prepared in view {view}")?;
        }
        if let Some(lock) = self.locked {
            write!(f, ", locked on {}", lock.value)?;
        }
        self.decided.map_or(Ok(()), |decided| write!(f, ", decided {}", decided.value))
    }
}
