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

use crate::byzantine::{
    ByzantineProtocol, DOUBLINGS_MAX, MessageClaim, Votes, quorum, send_to_others,
};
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
    pub view_timeout: Time,
    /// True for the chained protocol.
    pub chained: bool,
    /// The number of consecutive views that each process leads.
    pub views_per_leader: View,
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

/// A quorum certificate (QC): the votes of a quorum in one phase, combined into one signature.
/// Certificates are ordered by view and then by phase, so the greater one is the later one.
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
    /// The current view.
    pub view: View,
    /// The last phase of this view in which the process has voted.
    voted: Option<Phase>,
    /// The latest certificate that the process has seen (in the role of the paper's `prepareQC`).
    pub prepared: Option<Certificate>,
    /// The latest pre-commit certificate that the process has seen (the paper's `lockedQC`).
    pub locked: Option<Certificate>,
    /// The commit certificate on which the process has decided.
    decided: Option<Certificate>,
    /// The votes received as a leader.
    votes: Votes<(View, Phase, Bit)>,
    /// The new-view requests received as a leader.
    new_views: Votes<View>,
    /// True for a Byzantine node that adds its signature to every certificate of a view that it
    /// leads.
    signs_all: bool,
}

impl HotStuff {
    /// Creates a configuration of the basic protocol with one process per input.
    #[must_use]
    pub fn new(inputs: Vec<Bit>, view_timeout: Time) -> Self {
        let quorum = quorum(inputs.len());
        Self { inputs, quorum, view_timeout, chained: false, views_per_leader: 1 }
    }

    fn leader(&self, view: View) -> NodeId {
        NodeId(((view / self.views_per_leader) as usize % self.inputs.len()) as u8)
    }

    /// Returns the first view of the next leader.
    fn next_leader_view(&self, view: View) -> View {
        (view / self.views_per_leader + 1) * self.views_per_leader
    }

    /// Returns the view whose leader counts the votes cast in `view`.
    fn tally_view(&self, view: View) -> View {
        if self.chained { view + 1 } else { view }
    }

    /// Returns the voting phase that a proposal with the certificate `justify` starts. A chain
    /// advances only through consecutive views, and starts again after a gap.
    fn proposal_phase(&self, view: View, justify: Option<Certificate>) -> Phase {
        match justify {
            Some(justify) if self.chained && justify.view + 1 == view => justify.phase.next(),
            _ => Phase::Prepare,
        }
    }

    fn receive(&self, state: &mut State, from: NodeId, msg: Message, out: &mut Effects<Self>) {
        match msg {
            Message::NewView(view, _) if state.me != self.leader(view) => {}
            Message::NewView(view, high_qc) => self.on_new_view(state, from, (view, high_qc), out),
            Message::Propose(view, value, justify) => {
                let extends = justify.is_none_or(|justify| justify.value == value);
                if view >= state.view && from == self.leader(view) && extends {
                    self.enter_view(state, view, out);
                    self.vote_if_safe(state, value, justify, out);
                    if let Some(justify) = justify {
                        self.record_certificate(state, justify);
                    }
                }
            }
            Message::Vote(view, phase, value) => {
                if state.me == self.leader(self.tally_view(view)) {
                    self.on_vote(state, from, Certificate { view, phase, value }, out);
                }
            }
            // Any process may forward a commit certificate. Other certificates start the next
            // phase, so they count only in the basic protocol and from the view's leader.
            Message::Certified(qc) => {
                let starts_next_phase = !self.chained && from == self.leader(qc.view);
                if qc.phase == Phase::Commit || starts_next_phase {
                    self.on_certificate(state, qc, out);
                }
            }
        }
    }

    /// Counts a new-view message at the leader, which proposes once it has a quorum.
    fn on_new_view(
        &self,
        state: &mut State,
        from: NodeId,
        (view, high_qc): (View, Option<Certificate>),
        out: &mut Effects<Self>,
    ) {
        if let Some(decided) = state.decided {
            return out.send(from, Message::Certified(decided));
        }
        state.new_views.add(view, from);
        if let Some(high_qc) = high_qc {
            self.record_certificate(state, high_qc);
        }
        let mut senders = state.new_views.of(view);
        senders.insert(state.me);
        let has_quorum = senders.len() >= self.quorum;
        if state.me == self.leader(view) && has_quorum && !Self::has_started(state, view) {
            self.enter_view(state, view, out);
            self.propose(state, out);
        }
    }

    /// Returns true if a view that this process leads has already started or is over.
    fn has_started(state: &State, view: View) -> bool {
        view < state.view || (view == state.view && state.voted.is_some())
    }

    /// Proposes the value of the latest certificate, which may have been decided, or else the
    /// leader's own input.
    fn propose(&self, state: &mut State, out: &mut Effects<Self>) {
        let (me, view) = (state.me, state.view);
        let justify = state.prepared;
        let value = justify.map_or(self.inputs[me.index()], |justify| justify.value);
        send_to_others(self, me, &Message::Propose(view, value, justify), out);
        self.vote_if_safe(state, value, justify, out);
    }

    /// Votes for a proposal, if that is safe (the paper's algorithm 1, `safeNode`).
    fn vote_if_safe(
        &self,
        state: &mut State,
        value: Bit,
        justify: Option<Certificate>,
        out: &mut Effects<Self>,
    ) {
        // Safety rule: a decision needs a locked quorum, which then blocks every other value.
        // Liveness rule: a later certificate for another value shows that this lock led to no
        // decision.
        let overrides = |lock: Certificate| justify.is_some_and(|justify| justify.view > lock.view);
        let safe = state.locked.is_none_or(|lock| lock.value == value || overrides(lock));
        if safe && state.voted.is_none() {
            out.note(Note::Adopted(value));
            self.vote(state, self.proposal_phase(state.view, justify), value, out);
        }
    }

    /// Votes once per phase. Only the leader that counts the votes receives the vote.
    fn vote(&self, state: &mut State, phase: Phase, value: Bit, out: &mut Effects<Self>) {
        if state.voted >= Some(phase) {
            return;
        }
        state.voted = Some(phase);
        let (me, view) = (state.me, state.view);
        match self.leader(self.tally_view(view)) {
            leader if leader == me => {
                self.on_vote(state, me, Certificate { view, phase, value }, out);
            }
            leader => out.send(leader, Message::Vote(view, phase, value)),
        }
    }

    /// Counts a vote at the leader. A quorum forms a certificate, which the leader broadcasts or,
    /// in the chained protocol, attaches to its next proposal.
    fn on_vote(&self, state: &mut State, from: NodeId, qc: Certificate, out: &mut Effects<Self>) {
        let key = (qc.view, qc.phase, qc.value);
        let is_new = state.votes.add(key, from);
        let mut voters = state.votes.of(key);
        debug_assert!(voters.contains(from));
        // An honest leader counts itself only if it has voted, because it may have left the view
        // since it proposed.
        if state.signs_all && state.me == self.leader(qc.view) {
            voters.insert(state.me);
        }
        // Only the vote that completes the quorum forms the certificate.
        if !is_new || voters.len() != self.quorum {
            return;
        }
        if !self.chained || qc.phase == Phase::Commit {
            send_to_others(self, state.me, &Message::Certified(qc), out);
            return self.on_certificate(state, qc, out);
        }
        self.record_certificate(state, qc);
        if !Self::has_started(state, qc.view + 1) {
            self.enter_view(state, qc.view + 1, out);
            self.propose(state, out);
        } else if state.signs_all {
            // An equivocating leader extends both branches.
            send_to_others(self, state.me, &Message::Propose(qc.view + 1, qc.value, Some(qc)), out);
        }
    }

    /// Decides on a commit certificate. Records any other certificate and votes in the next phase.
    fn on_certificate(&self, state: &mut State, qc: Certificate, out: &mut Effects<Self>) {
        if qc.phase == Phase::Commit {
            return self.decide(state, qc, out);
        }
        self.record_certificate(state, qc);
        if qc.view >= state.view {
            self.enter_view(state, qc.view, out);
            self.vote(state, qc.phase.next(), qc.value, out);
        }
    }

    /// Keeps the latest certificate, and locks on the latest pre-commit certificate.
    fn record_certificate(&self, state: &mut State, qc: Certificate) {
        let supersedes = |known: Option<Certificate>| known.is_none_or(|known| known < qc);
        if supersedes(state.prepared) {
            state.prepared = Some(qc);
        }
        if qc.phase == Phase::PreCommit && supersedes(state.locked) {
            state.locked = Some(qc);
        }
        debug_assert!(
            state.locked <= state.prepared,
            "the lock is no later than the latest certificate"
        );
    }

    /// Decides and notifies the next leader, as every process does when it leaves a view.
    fn decide(&self, state: &mut State, qc: Certificate, out: &mut Effects<Self>) {
        if state.decided.is_some() {
            return;
        }
        state.decided = Some(qc);
        out.cancel_timer(());
        out.note(Note::Decided(qc.value));
        let tally_view = self.tally_view(qc.view);
        let next_leader = self.leader(self.next_leader_view(tally_view));
        // The leader that formed the certificate has already broadcast it.
        if next_leader != state.me && state.me != self.leader(tally_view) {
            out.send(next_leader, Message::Certified(qc));
        }
    }

    /// Enters a later view. Entering the current view changes nothing.
    fn enter_view(&self, state: &mut State, view: View, out: &mut Effects<Self>) {
        debug_assert!(view >= state.view, "views never decrease");
        if view > state.view {
            (state.view, state.voted) = (view, None);
            out.note(Note::EnteredRound(view));
            self.set_view_timer(state, out);
        }
    }

    /// Restarts the view timer, unless the process has decided.
    fn set_view_timer(&self, state: &State, out: &mut Effects<Self>) {
        if state.decided.is_none() {
            let earlier_leaders = state.view / self.views_per_leader;
            let timeout = self.view_timeout * (1 << earlier_leaders.min(DOUBLINGS_MAX));
            out.set_timer((), timeout..=timeout);
        }
    }
}

impl Invariants for HotStuff {
    /// No two values are certified in one view.
    const INVARIANTS: &[StateInvariant<Self>] = &[Invariant {
        id: "one-certified",
        name: "Unique certificate",
        check: |_, all| {
            let certified = |state: &State| {
                [state.prepared, state.locked, state.decided]
                    .map(|qc| qc.map(|qc| (qc.view, qc.value)))
            };
            conflict(all, |a, b| {
                certified(a).iter().any(|of_a| certified(b).iter().any(|of_b| differ(*of_a, *of_b)))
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
            self.set_view_timer(&state, out);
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
            new_views: Votes::default(),
            signs_all: false,
        };
        self.set_view_timer(&state, out);
        if me == self.leader(0) {
            self.propose(&mut state, out);
        }
        state
    }

    fn step(&self, me: NodeId, state: &mut State, event: Event<Self>, out: &mut Effects<Self>) {
        match event {
            Event::Message { from, msg } => self.receive(state, from, msg, out),
            Event::Timeout(()) => {
                let (view, high_qc) = (self.next_leader_view(state.view), state.prepared);
                self.enter_view(state, view, out);
                match self.leader(view) {
                    leader if leader == me => self.on_new_view(state, me, (view, high_qc), out),
                    leader => out.send(leader, Message::NewView(view, high_qc)),
                }
            }
            // The protocol makes no random choices, and its inputs are part of the configuration.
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
            // A certificate fixes the value of a proposal. Without one, any value is possible.
            Message::Propose(_, value, None) => MessageClaim::Proposal(*value),
            Message::Propose(_, value, Some(_)) => MessageClaim::Proof(*value),
            Message::Vote(_, _, value) => MessageClaim::Vote(*value),
            Message::Certified(certificate) => MessageClaim::Proof(certificate.value),
            Message::NewView(..) => MessageClaim::None,
        }
    }

    fn with_value(msg: &Message, value: Bit) -> Message {
        match *msg {
            Message::Propose(view, _, justify) => Message::Propose(view, value, justify),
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
            Self::NewView(view, Some(high_qc)) => write!(f, "view {view}! {}", high_qc.value),
            Self::Propose(_, value, _) => write!(f, "propose {value}"),
            Self::Vote(_, _, value) => write!(f, "vote {value}"),
            Self::Certified(Certificate { phase, value, .. }) => {
                let status = ["prepared", "locked", "decided"][*phase as usize];
                write!(f, "{value} {status}")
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
