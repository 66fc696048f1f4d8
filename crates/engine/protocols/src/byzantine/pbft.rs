//! Practical Byzantine Fault Tolerance (PBFT), for a single decision.
//!
//! Follows M. Castro and B. Liskov (OSDI 1999), to which the section numbers refer. The leader of a
//! view proposes a value (`pre-prepare`). Every backup that accepts the value broadcasts `prepare`.
//! A process that has a quorum of prepares broadcasts `commit`, and a quorum of commits decides.
//! After a timeout, processes request the next view (section 4.4). The new leader collects a quorum
//! of these requests and includes them as proof. It must propose the latest prepared value that
//! they report, if there is one.
//!
//! Deviations from the paper:
//!
//! - There is only one decision. [`log`] orders many requests and has checkpoints.
//! - A process that has decided answers view-change requests with its decision, and f + 1 such
//!   answers are accepted as proof. In the paper, a replica fetches a checkpoint (section 4.3).
//! - The leader's input takes the place of a client's request.
//! - By default, a process starts the next timer as soon as it requests a view.
//!   [`ViewTimer::AfterQuorum`] selects the paper's rule.
//! - Every message counts as signed. The paper signs only view-change and new-view messages, and
//!   authenticates the others with message authentication codes (section 5.2).

pub mod log;
mod reduce;

use crate::byzantine::{
    ByzantineProtocol, DOUBLINGS_MAX, MessageClaim, Votes, max_faulty, quorum, send_to_others,
};
use crate::consensus::{Bit, Consensus, Note};
use crate::invariant::{Invariant, Invariants, StateInvariant, conflict, differ};
use machine::{Effects, Event, Machine, NodeId, NodeSet, Time};
use std::fmt::{Display, Formatter, Result};

/// A view number, starting at 0. The view's leader is process `view` modulo the number of
/// processes.
pub type View = u32;

/// A view and the value that a quorum accepted in that view, proven by the quorum's signatures.
pub type PreparedCertificate = (View, Bit);

/// A process that requests a view change, with its latest prepared certificate.
pub type ViewChangeVote = (NodeId, Option<PreparedCertificate>);

/// The moment at which a process that has requested a view starts the timer for that view.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ViewTimer {
    /// When it sends its request. An isolated process therefore enters ever higher views.
    AfterRequest,
    /// When a quorum has requested the view, as in section 4.5.2.
    ///
    /// A request for a later view also counts, because its sender may have skipped this view. A
    /// waiting process sends no further request, so the others notify it when they decide.
    AfterQuorum,
}

/// The configuration, the same at every process.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Pbft {
    /// The value that each process proposes when it is the leader.
    pub inputs: Vec<Bit>,
    /// The quorum size.
    pub quorum: usize,
    /// The number of Byzantine nodes tolerated. A process believes a claim once one more process
    /// than this has made it.
    pub tolerated: usize,
    /// The timeout in view 0. It doubles with each later view (section 4.5.2).
    pub view_timeout: Time,
    /// The rule that starts the timer during a view change.
    pub timer: ViewTimer,
}

/// A message between two processes.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Message {
    /// The first leader's proposal.
    PrePrepare(Bit),
    /// The sender accepts this value in this view.
    Prepare(View, Bit),
    /// The sender knows that a quorum has accepted this value in this view.
    Commit(View, Bit),
    /// A request for this view, with the sender's latest prepared certificate.
    ViewChange(View, Option<PreparedCertificate>),
    /// The new leader's proposal, with the view-change requests that justify it.
    NewView(View, Bit, Vec<ViewChangeVote>),
    /// The sender's decision.
    Decided(Bit),
}

/// The kind of a vote.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
enum Kind {
    Prepare,
    Commit,
    Decided,
}

/// Returns the key under which reports of a decision are counted. They belong to no view, so all
/// use view 0.
fn decision_key(value: Bit) -> (View, Kind, Bit) {
    (0, Kind::Decided, value)
}

/// The state of one process.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct State {
    me: NodeId,
    /// The current view.
    pub view: View,
    /// True if the process has requested this view and the leader has not started it yet.
    pub awaits_new_view: bool,
    /// The value accepted in this view.
    pub accepted: Option<Bit>,
    /// The latest prepared certificate, which survives view changes.
    pub prepared: Option<PreparedCertificate>,
    decided: Option<Bit>,
    votes: Votes<(View, Kind, Bit)>,
    /// The view-change requests received, sorted by view.
    view_changes: Vec<(View, ViewChangeVote)>,
}

impl State {
    /// Returns true if the process has not seen the start of this view or of a later one.
    fn awaits_view(&self, view: View) -> bool {
        view > self.view || (view == self.view && self.awaits_new_view)
    }
}

impl Pbft {
    /// Creates a configuration with one process per input.
    #[must_use]
    pub fn new(inputs: Vec<Bit>, view_timeout: Time) -> Self {
        let quorum = quorum(inputs.len());
        let timer = ViewTimer::AfterRequest;
        Self { tolerated: max_faulty(inputs.len()), inputs, quorum, view_timeout, timer }
    }

    /// Returns true if the timer of a requested view may run, given the view and the sender of
    /// each request received.
    fn may_start_timer(&self, view: View, requests: impl Iterator<Item = (View, NodeId)>) -> bool {
        let senders =
            requests.filter(|(requested, _)| *requested >= view).map(|(_, sender)| sender);
        self.timer == ViewTimer::AfterRequest || senders.collect::<NodeSet>().len() >= self.quorum
    }

    fn timer_may_run(&self, state: &State) -> bool {
        let requests = state.view_changes.iter().map(|(view, (sender, _))| (*view, *sender));
        !state.awaits_new_view || self.may_start_timer(state.view, requests)
    }

    fn leader(&self, view: View) -> NodeId {
        NodeId((view as usize % self.inputs.len()) as u8)
    }

    fn receive(&self, state: &mut State, from: NodeId, msg: Message, out: &mut Effects<Self>) {
        match msg {
            Message::PrePrepare(value) => {
                if from == self.leader(0) && state.view == 0 {
                    self.accept_proposal(state, value, out);
                }
            }
            Message::Prepare(view, value) => {
                self.on_vote(state, (view, Kind::Prepare, value), from, out);
            }
            Message::Commit(view, value) => {
                self.on_vote(state, (view, Kind::Commit, value), from, out);
            }
            Message::ViewChange(view, prepared) => {
                if let Some(value) = state.decided {
                    out.send(from, Message::Decided(value));
                }
                self.on_view_change(state, view, (from, prepared), out);
            }
            Message::NewView(view, value, view_changes) => {
                if state.awaits_view(view)
                    && from == self.leader(view)
                    && self.is_valid_new_view(value, &view_changes)
                {
                    state.awaits_new_view = false;
                    self.enter_view(state, view, out);
                    self.accept_proposal(state, value, out);
                }
            }
            Message::Decided(value) => {
                let key = decision_key(value);
                state.votes.add(key, from);
                // At least one of f + 1 senders is honest.
                if state.votes.of(key).len() > self.tolerated {
                    self.decide(state, value, out);
                }
            }
        }
    }

    /// Accepts the leader's first proposal in this view and broadcasts `prepare`.
    fn accept_proposal(&self, state: &mut State, value: Bit, out: &mut Effects<Self>) {
        if state.accepted.is_some() || state.awaits_new_view {
            return;
        }
        let (me, view, leader) = (state.me, state.view, self.leader(state.view));
        state.accepted = Some(value);
        out.note(Note::Adopted(value));
        // The proposal counts as the leader's prepare vote.
        state.votes.add((view, Kind::Prepare, value), leader);
        if me != leader {
            send_to_others(self, me, &Message::Prepare(view, value), out);
        }
        self.on_vote(state, (view, Kind::Prepare, value), me, out);
    }

    /// Records a vote. Broadcasts `commit` after a quorum of prepares, and decides after a quorum
    /// of commits.
    fn on_vote(
        &self,
        state: &mut State,
        key: (View, Kind, Bit),
        from: NodeId,
        out: &mut Effects<Self>,
    ) {
        state.votes.add(key, from);
        let Some(value) = state.accepted else { return };
        let (me, view) = (state.me, state.view);
        let count = |state: &State, kind| state.votes.of((view, kind, value)).len();
        let prepared = Some((view, value));
        if state.prepared != prepared && count(state, Kind::Prepare) >= self.quorum {
            debug_assert!(state.prepared.is_none_or(|(before, _)| before < view), "views increase");
            state.prepared = prepared;
            state.votes.add((view, Kind::Commit, value), me);
            send_to_others(self, me, &Message::Commit(view, value), out);
        }
        if state.prepared == prepared && count(state, Kind::Commit) >= self.quorum {
            self.decide(state, value, out);
        }
    }

    fn decide(&self, state: &mut State, value: Bit, out: &mut Effects<Self>) {
        if state.decided.is_none() {
            state.decided = Some(value);
            out.cancel_timer(());
            out.note(Note::Decided(value));
            if self.timer == ViewTimer::AfterQuorum {
                // A process that waits for a quorum of requests has no timer and will not ask
                // again.
                let waiting: NodeSet =
                    state.view_changes.iter().map(|(_, (sender, _))| *sender).collect();
                for to in waiting.without(state.me).iter() {
                    out.send(to, Message::Decided(value));
                }
            }
        }
    }

    /// Requests a later view, because the timer expired or f + 1 other processes have requested
    /// one.
    fn start_view_change(&self, state: &mut State, view: View, out: &mut Effects<Self>) {
        debug_assert!(view > state.view, "views increase");
        state.awaits_new_view = true;
        self.enter_view(state, view, out);
        let (me, prepared) = (state.me, state.prepared);
        send_to_others(self, me, &Message::ViewChange(view, prepared), out);
        self.on_view_change(state, view, (me, prepared), out);
    }

    fn enter_view(&self, state: &mut State, view: View, out: &mut Effects<Self>) {
        debug_assert!(view >= state.view, "views never decrease");
        state.view = view;
        state.accepted = None;
        out.note(Note::EnteredRound(view));
        self.reset_timer(state, out);
    }

    /// Restarts the timer, unless the process has decided or must first wait for a quorum.
    fn reset_timer(&self, state: &State, out: &mut Effects<Self>) {
        if !self.timer_may_run(state) {
            out.cancel_timer(());
        } else if state.decided.is_none() {
            let timeout = self.view_timeout * (1 << state.view.min(DOUBLINGS_MAX));
            out.set_timer((), timeout..=timeout);
        }
    }

    /// Records a view-change request. The process joins the view change once f + 1 processes have
    /// requested later views, and the new leader starts its view once it has a quorum.
    fn on_view_change(
        &self,
        state: &mut State,
        view: View,
        change: ViewChangeVote,
        out: &mut Effects<Self>,
    ) {
        let (requester, _) = change;
        let is_duplicate = |(requested, (sender, _)): &(View, ViewChangeVote)| {
            *requested == view && *sender == requester
        };
        let timer_was_allowed = self.timer_may_run(state);
        if !state.view_changes.iter().any(is_duplicate) {
            let index = state.view_changes.partition_point(|other| *other < (view, change));
            state.view_changes.insert(index, (view, change));
        }
        // This request may complete the quorum that starts the timer. A running timer is kept.
        if !timer_was_allowed {
            self.reset_timer(state, out);
        }
        debug_assert!(state.view_changes.is_sorted());
        let later = state.view_changes.iter().filter(|(requested, _)| *requested > state.view);
        let senders: NodeSet = later.clone().map(|(_, (sender, _))| *sender).collect();
        if senders.len() > self.tolerated {
            // One of the f + 1 senders is honest. The call re-enters this function with a higher
            // view and fewer later requests, so the recursion ends.
            let next = later.map(|(requested, _)| *requested).min().unwrap_or(view);
            return self.start_view_change(state, next, out);
        }
        self.try_send_new_view(state, out);
    }

    /// Starts the requested view if this process leads it and has a quorum of requests.
    fn try_send_new_view(&self, state: &mut State, out: &mut Effects<Self>) {
        let (me, view) = (state.me, state.view);
        let requests = state.view_changes.iter().filter(|(requested, _)| *requested == view);
        let requests: Vec<ViewChangeVote> = requests.map(|(_, change)| *change).collect();
        if self.leader(view) != me || !state.awaits_new_view || requests.len() < self.quorum {
            return;
        }
        let input = self.inputs[me.index()];
        let value = last_prepared(&requests).unwrap_or(input);
        send_to_others(self, me, &Message::NewView(view, value, requests), out);
        state.awaits_new_view = false;
        self.accept_proposal(state, value, out);
    }

    /// Returns true if the requests form a quorum and allow the new leader to propose `value`.
    fn is_valid_new_view(&self, value: Bit, view_changes: &[ViewChangeVote]) -> bool {
        let senders: NodeSet = view_changes.iter().map(|(sender, _)| *sender).collect();
        senders.len() >= self.quorum && last_prepared(view_changes).is_none_or(|last| last == value)
    }
}

/// Returns the value of the latest prepared certificate among the requests.
///
/// Proposing it keeps a view change safe. A decided value was prepared by a quorum, which shares an
/// honest process with every quorum of requests.
fn last_prepared(view_changes: &[ViewChangeVote]) -> Option<Bit> {
    view_changes.iter().filter_map(|(_, prepared)| *prepared).max().map(|(_, value)| value)
}

impl Invariants for Pbft {
    /// No two values are prepared in one view.
    const INVARIANTS: &[StateInvariant<Self>] = &[Invariant {
        id: "one-prepared",
        name: "Unique preparation",
        check: |_, all| conflict(all, |a, b| differ(a.prepared, b.prepared)),
    }];
}

impl Machine for Pbft {
    type State = State;
    type Disk = Option<State>;
    type Msg = Message;
    type Timer = ();
    type Note = Note;

    fn boot(&self, me: NodeId, disk: Option<State>, out: &mut Effects<Self>) -> State {
        if let Some(state) = disk {
            self.reset_timer(&state, out);
            return state;
        }
        let mut state = State {
            me,
            view: 0,
            awaits_new_view: false,
            accepted: None,
            prepared: None,
            decided: None,
            votes: Votes::default(),
            view_changes: Vec::new(),
        };
        self.reset_timer(&state, out);
        if me == self.leader(0) {
            let value = self.inputs[me.index()];
            send_to_others(self, me, &Message::PrePrepare(value), out);
            self.accept_proposal(&mut state, value, out);
        }
        state
    }

    fn step(&self, _: NodeId, state: &mut State, event: Event<Self>, out: &mut Effects<Self>) {
        match event {
            Event::Message { from, msg } => self.receive(state, from, msg, out),
            Event::Timeout(()) => self.start_view_change(state, state.view + 1, out),
            // The protocol makes no random choices, and its inputs are part of the configuration.
            Event::Command(_) | Event::Chosen(_) => {}
        }
    }

    /// Keeps the whole state, since all of it is on disk.
    fn crash(&self, state: State) -> Option<State> {
        Some(state)
    }
}

impl Consensus for Pbft {
    fn inputs(&self) -> &[Bit] {
        &self.inputs
    }

    fn decision(state: &State) -> Option<Bit> {
        state.decided
    }
}

impl ByzantineProtocol for Pbft {
    fn claim(msg: &Message) -> MessageClaim {
        match msg {
            Message::PrePrepare(value) | Message::NewView(_, value, _) => {
                MessageClaim::Proposal(*value)
            }
            Message::Prepare(_, value) | Message::Commit(_, value) | Message::Decided(value) => {
                MessageClaim::Vote(*value)
            }
            Message::ViewChange(..) => MessageClaim::None,
        }
    }

    fn with_value(msg: &Message, value: Bit) -> Message {
        match msg {
            Message::PrePrepare(_) => Message::PrePrepare(value),
            Message::NewView(view, _, view_changes) => {
                Message::NewView(*view, value, view_changes.clone())
            }
            Message::Prepare(view, _) => Message::Prepare(*view, value),
            Message::Commit(view, _) => Message::Commit(*view, value),
            Message::Decided(_) => Message::Decided(value),
            Message::ViewChange(..) => msg.clone(),
        }
    }

    fn without_evidence(msg: &Message) -> Message {
        match msg {
            Message::ViewChange(view, _) => Message::ViewChange(*view, None),
            _ => msg.clone(),
        }
    }

    /// Counts the sender's signature and those of attached requests. Each prepared certificate adds
    /// a quorum of signatures.
    fn signatures(&self, msg: &Message) -> u32 {
        let proof =
            |prepared: &Option<PreparedCertificate>| prepared.map_or(0, |_| self.quorum as u32);
        match msg {
            Message::ViewChange(_, prepared) => 1 + proof(prepared),
            Message::NewView(_, _, view_changes) => {
                1 + view_changes.iter().map(|(_, prepared)| 1 + proof(prepared)).sum::<u32>()
            }
            _ => 1,
        }
    }
}

/// `pre-prepare 1`, `prepare 1`, `view 1!` for a view change, `view 1: 0` for a new view.
impl Display for Message {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        match self {
            Self::PrePrepare(value) => write!(f, "pre-prepare {value}"),
            Self::Prepare(_, value) => write!(f, "prepare {value}"),
            Self::Commit(_, value) => write!(f, "commit {value}"),
            Self::ViewChange(view, None) => write!(f, "view {view}!"),
            Self::ViewChange(view, Some((_, value))) => write!(f, "view {view}! {value}"),
            Self::NewView(view, value, _) => write!(f, "view {view}: {value}"),
            Self::Decided(value) => write!(f, "decided {value}"),
        }
    }
}

/// `view 0, accepted 1, prepared 1`.
impl Display for State {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        write!(f, "view {}", self.view)?;
        if self.awaits_new_view {
            f.write_str(", waits for its leader")?;
        }
        if let Some(value) = self.accepted {
            write!(f, ", accepted {value}")?;
        }
        if let Some((view, value)) = self.prepared {
            write!(f, ", {value} prepared in view {view}")?;
        }
        self.decided.map_or(Ok(()), |value| write!(f, ", decided {value}"))
    }
}
