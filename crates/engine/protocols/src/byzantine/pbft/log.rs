//! PBFT for a sequence of requests, with a log that is bounded by water marks and truncated at
//! stable checkpoints.
//!
//! Follows sections 4.2 to 4.4 of Castro and Liskov (OSDI 1999). Each request has a sequence number
//! and its own three phases. After every [`PERIOD`] requests, a replica announces its state. A
//! quorum of matching announcements makes that checkpoint *stable*. The log up to a stable
//! checkpoint is discarded, and its number becomes the low water mark. The high water mark is
//! [`WINDOW`] above it. Messages beyond the high water mark are rejected, so a Byzantine leader
//! cannot fill the log. A view change carries the stable checkpoint and only the requests prepared
//! after it.
//!
//! Deviations from the paper:
//!
//! - A request is a bit that the leader picks, and 0 serves as the null request.
//! - The state is the list of executed bits and is its own digest, so a stable checkpoint also
//!   transfers the state.
//! - Backups compute a new view's pre-prepares from its view-change messages.
//! - The last request also has a checkpoint.
//! - Rejected messages are not resent. A lagging replica catches up at a checkpoint or in a view
//!   change.
//! - Timers and signatures differ from the paper in the same way as for [`Pbft`].

use super::{Pbft, View, ViewTimer};
use crate::byzantine::{ByzantineProtocol, DOUBLINGS_MAX, MessageClaim, Votes, send_to_others};
use crate::consensus::{Bit, Consensus, Note};
use crate::invariant::{Invariant, Invariants, StateInvariant, conflict};
use machine::{Effects, Event, Machine, NodeId, NodeSet};
use std::fmt::{Display, Formatter, Result};

/// The number of requests between two checkpoints. The paper's example uses 100.
pub const PERIOD: u32 = 2;

/// The distance between the water marks: two periods, as in the paper's example.
pub const WINDOW: u32 = 2 * PERIOD;

/// The request that fills a gap in the log after a view change.
const NULL_REQUEST: Bit = 0;

/// The configuration, the same at every replica.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Log {
    /// Replicas, quorum and timeout.
    pub pbft: Pbft,
    /// The number of requests to order, at most 31.
    pub requests: u32,
}

/// The state of the service after some requests.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Checkpoint {
    /// The sequence number of the last executed request.
    pub number: u32,
    /// The values of the executed requests, with the last one in the lowest bit.
    pub digest: u32,
}

/// A request with its position in the log.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Entry {
    /// The sequence number, starting at 1.
    pub number: u32,
    /// The view in which it was proposed.
    pub view: View,
    /// The request.
    pub value: Bit,
}

/// The phases of a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Phase {
    /// The leader assigns the sequence number.
    PrePrepare,
    /// A backup accepts it.
    Prepare,
    /// A replica knows that a quorum has accepted it.
    Commit,
}

/// A request for a view. A quorum's signatures prove the checkpoint and each entry.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ViewChange {
    /// The view.
    pub view: View,
    /// The replica that requests the view.
    pub by: NodeId,
    /// Its stable checkpoint.
    pub stable: Checkpoint,
    /// The requests that it has prepared after that checkpoint, each from its latest view.
    pub prepared: Vec<Entry>,
}

/// A message between two replicas.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Message {
    /// A message of the normal case.
    Order(Phase, Entry),
    /// The sender has reached this state.
    Checkpoint(Checkpoint),
    /// State transfer to a replica that lags: a checkpoint with a quorum's signatures.
    Stable(Checkpoint),
    /// The sender asks for a view.
    ViewChange(ViewChange),
    /// The start of a view, with the view-change requests that justify it.
    NewView(View, Vec<ViewChange>),
}

/// The state of one replica.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct State {
    /// The state of the service.
    pub executed: Checkpoint,
    /// The last stable checkpoint. Its number is the low water mark.
    pub stable: Checkpoint,
    me: NodeId,
    /// The current view.
    pub view: View,
    /// True if the replica has requested this view and the leader has not started it yet.
    awaits_new_view: bool,
    /// True if the checkpoint of the last request is stable.
    done: bool,
    /// The messages of the normal case, between the water marks.
    log: Votes<(Entry, Phase)>,
    /// The prepared requests above the low water mark, each from its latest view.
    prepared: Vec<Entry>,
    checkpoints: Votes<Checkpoint>,
    view_changes: Vec<ViewChange>,
}

impl Checkpoint {
    /// Returns the last executed request.
    fn last_request(self) -> Bit {
        self.digest as Bit & 1
    }

    /// Returns true if one checkpoint's requests are a prefix of the other's.
    #[must_use]
    pub fn is_consistent_with(self, other: Self) -> bool {
        let shared = self.number.min(other.number);
        self.digest >> (self.number - shared) == other.digest >> (other.number - shared)
    }
}

impl State {
    /// Returns the number of sequence numbers for which the log holds messages.
    #[must_use]
    pub fn log_len(&self) -> u32 {
        let number_bits = self.log.keys().fold(0_u32, |mask, (entry, _)| mask | 1 << entry.number);
        number_bits.count_ones()
    }

    /// Returns the entry with this sequence number in the current view for which `sender` has sent
    /// a message of this phase.
    fn entry(&self, number: u32, phase: Phase, sender: NodeId) -> Option<Entry> {
        let mut candidates = (0..2).map(|value| Entry { number, view: self.view, value });
        candidates.find(|entry| self.log.of((*entry, phase)).contains(sender))
    }
}

impl Log {
    /// Returns the sequence numbers between the water marks.
    fn window(&self, state: &State) -> std::ops::Range<u32> {
        let low = state.stable.number;
        let high = self.requests.min(low + WINDOW);
        low + 1..high + 1
    }

    fn receive(&self, state: &mut State, from: NodeId, msg: Message, out: &mut Effects<Self>) {
        match msg {
            Message::Order(phase, entry) if self.window(state).contains(&entry.number) => {
                state.log.add((entry, phase), from);
            }
            Message::Checkpoint(checkpoint) if checkpoint.number > state.stable.number => {
                state.checkpoints.add(checkpoint, from);
                if state.checkpoints.of(checkpoint).len() >= self.pbft.quorum {
                    self.stabilize(state, checkpoint, out);
                }
            }
            Message::Stable(checkpoint) => self.stabilize(state, checkpoint, out),
            Message::ViewChange(change) if change.by == from => {
                self.on_view_change(state, change, out);
            }
            Message::NewView(view, view_changes) if from == self.pbft.leader(view) => {
                self.on_new_view(state, view, &view_changes, out);
            }
            // The message is outside the water marks, or its sender may not send it.
            _ => {}
        }
    }

    /// Sends a message to every other replica and also handles it locally.
    fn broadcast_including_self(&self, state: &mut State, msg: Message, out: &mut Effects<Self>) {
        send_to_others(self, state.me, &msg, out);
        self.receive(state, state.me, msg, out);
    }

    /// Advances each request between the water marks as far as its messages allow. The water marks
    /// may move during the loop.
    fn advance(&self, state: &mut State, out: &mut Effects<Self>) {
        let mut number = state.stable.number + 1;
        while !state.awaits_new_view && self.window(state).contains(&number) {
            let accepted = state.entry(number, Phase::Prepare, state.me);
            if let Some(entry) = accepted.or_else(|| self.pre_prepare(state, number, out)) {
                self.send_prepare(state, entry, out);
                self.try_commit(state, entry, out);
            }
            number += 1;
        }
        debug_assert!(state.log_len() <= WINDOW, "the log stays between the water marks");
    }

    /// Returns the leader's proposal for a sequence number, if there is one. The leader assigns the
    /// number here once it has prepared the previous request.
    fn pre_prepare(
        &self,
        state: &mut State,
        number: u32,
        out: &mut Effects<Self>,
    ) -> Option<Entry> {
        let (me, view, leader) = (state.me, state.view, self.pbft.leader(state.view));
        let is_first = number == state.stable.number + 1;
        if me == leader && (is_first || state.entry(number - 1, Phase::Commit, me).is_some()) {
            debug_assert!(
                state.entry(number, Phase::PrePrepare, me).is_none(),
                "a number is assigned once per view"
            );
            // There are no clients, so the leader takes its requests from the inputs in rotation.
            let value = self.pbft.inputs[(view + number - 1) as usize % self.pbft.inputs.len()];
            self.broadcast_including_self(
                state,
                Message::Order(Phase::PrePrepare, Entry { number, view, value }),
                out,
            );
        }
        state.entry(number, Phase::PrePrepare, leader)
    }

    /// Votes for the leader's proposal, once. The proposal is the leader's own vote.
    fn send_prepare(&self, state: &mut State, entry: Entry, out: &mut Effects<Self>) {
        debug_assert!(entry.view == state.view && self.window(state).contains(&entry.number));
        state.log.add((entry, Phase::Prepare), self.pbft.leader(entry.view));
        if !state.log.of((entry, Phase::Prepare)).contains(state.me) {
            self.broadcast_including_self(state, Message::Order(Phase::Prepare, entry), out);
        }
    }

    /// Sends `commit` for a prepared request, and executes a committed request if it is next in
    /// order.
    fn try_commit(&self, state: &mut State, entry: Entry, out: &mut Effects<Self>) {
        if state.log.of((entry, Phase::Prepare)).len() < self.pbft.quorum {
            return;
        }
        if !state.prepared.contains(&entry) {
            state.prepared.retain(|older| older.number != entry.number);
            state.prepared.push(entry);
            debug_assert!(state.prepared.len() <= WINDOW as usize, "view changes stay small");
            self.broadcast_including_self(state, Message::Order(Phase::Commit, entry), out);
        }
        let Entry { number, value, .. } = entry;
        let is_committed = state.log.of((entry, Phase::Commit)).len() >= self.pbft.quorum;
        if is_committed && number == state.executed.number + 1 {
            state.executed =
                Checkpoint { number, digest: state.executed.digest << 1 | u32::from(value) };
            out.note(Note::Adopted(value));
            self.reset_timer(state, out);
            if number.is_multiple_of(PERIOD) || number == self.requests {
                self.broadcast_including_self(state, Message::Checkpoint(state.executed), out);
            }
        }
    }

    /// Moves the water marks up to a proven checkpoint, and discards the log up to it (section
    /// 4.3).
    fn stabilize(&self, state: &mut State, checkpoint: Checkpoint, out: &mut Effects<Self>) {
        if checkpoint.number <= state.stable.number {
            return;
        }
        debug_assert!(!state.done && checkpoint.number <= self.requests);
        state.stable = checkpoint;
        state.log.retain(|(entry, _)| entry.number > checkpoint.number);
        state.prepared.retain(|entry| entry.number > checkpoint.number);
        state.checkpoints.retain(|other| other.number > checkpoint.number);
        if state.executed.number < checkpoint.number {
            state.executed = checkpoint;
            // Others may need this announcement for their quorum.
            send_to_others(self, state.me, &Message::Checkpoint(checkpoint), out);
        }
        out.note(Note::Stable(checkpoint.number));
        state.done = checkpoint.number == self.requests;
        if let Some(value) = Self::decision(state) {
            out.cancel_timer(());
            out.note(Note::Decided(value));
            if self.pbft.timer == ViewTimer::AfterQuorum {
                // A replica that waits for a quorum of requests has no timer and will not ask
                // again.
                let waiting: NodeSet = state.view_changes.iter().map(|change| change.by).collect();
                for to in waiting.without(state.me).iter() {
                    out.send(to, Message::Stable(checkpoint));
                }
            }
        }
    }

    fn timer_may_run(&self, state: &State) -> bool {
        let requests = state.view_changes.iter().map(|change| (change.view, change.by));
        !state.awaits_new_view || self.pbft.may_start_timer(state.view, requests)
    }

    /// Starts the timer for the next request, unless the replica must first wait for a quorum.
    fn reset_timer(&self, state: &State, out: &mut Effects<Self>) {
        if !self.timer_may_run(state) {
            out.cancel_timer(());
        } else if !state.done {
            let timeout = self.pbft.view_timeout * (1 << state.view.min(DOUBLINGS_MAX));
            out.set_timer((), timeout..=timeout);
        }
    }

    fn enter_view(&self, state: &mut State, view: View, out: &mut Effects<Self>) {
        debug_assert!(view >= state.view, "views never decrease");
        if view > state.view {
            out.note(Note::EnteredRound(view));
        }
        state.view = view;
        state.view_changes.retain(|change| change.view >= view);
        self.reset_timer(state, out);
    }

    fn start_view_change(&self, state: &mut State, view: View, out: &mut Effects<Self>) {
        debug_assert!(view > state.view, "views increase");
        state.awaits_new_view = true;
        self.enter_view(state, view, out);
        let (by, stable, prepared) = (state.me, state.stable, state.prepared.clone());
        self.broadcast_including_self(
            state,
            Message::ViewChange(ViewChange { view, by, stable, prepared }),
            out,
        );
    }

    /// Records a view-change request. The replica joins the view change once f + 1 replicas have
    /// requested later views, and the new leader starts its view once it has a quorum.
    fn on_view_change(&self, state: &mut State, change: ViewChange, out: &mut Effects<Self>) {
        if change.stable.number < state.stable.number {
            out.send(change.by, Message::Stable(state.stable));
        }
        let timer_was_allowed = self.timer_may_run(state);
        let is_duplicate = |known: &ViewChange| known.view == change.view && known.by == change.by;
        if !state.view_changes.iter().any(is_duplicate) {
            state.view_changes.push(change);
        }
        // This request may complete the quorum that starts the timer. A running timer is kept.
        if !timer_was_allowed {
            self.reset_timer(state, out);
        }
        let view = state.view;
        let later = state.view_changes.iter().filter(|change| change.view > view);
        let senders: NodeSet = later.clone().map(|change| change.by).collect();
        if senders.len() > self.pbft.tolerated {
            // One of the f + 1 senders is honest. Each recursive call raises the view, so the
            // recursion ends.
            let next = later.fold(View::MAX, |least, change| least.min(change.view));
            return self.start_view_change(state, next, out);
        }
        if state.awaits_new_view && self.pbft.leader(view) == state.me {
            let mut requests = state.view_changes.clone();
            requests.retain(|change| change.view == view);
            if requests.len() >= self.pbft.quorum {
                self.broadcast_including_self(state, Message::NewView(view, requests), out);
            }
        }
    }

    /// Starts a view from the latest stable checkpoint, and prepares again every request that was
    /// prepared after it (section 4.4).
    fn on_new_view(
        &self,
        state: &mut State,
        view: View,
        view_changes: &[ViewChange],
        out: &mut Effects<Self>,
    ) {
        let senders: NodeSet = view_changes.iter().map(|change| change.by).collect();
        let is_new = view > state.view || (view == state.view && state.awaits_new_view);
        let is_justified = senders.len() >= self.pbft.quorum
            && view_changes.iter().all(|change| change.view == view);
        if !is_new || !is_justified {
            return;
        }
        state.awaits_new_view = false;
        self.enter_view(state, view, out);
        view_changes.iter().for_each(|change| self.stabilize(state, change.stable, out));
        // A committed request was prepared by a quorum, so at least one honest sender reports it.
        let prepared = || view_changes.iter().flat_map(|change| &change.prepared);
        for number in self.window(state) {
            if prepared().any(|entry| entry.number >= number) {
                // Entries with the same number are ordered by view.
                let latest = prepared().filter(|entry| entry.number == number).max();
                let value = latest.map_or(NULL_REQUEST, |entry| entry.value);
                self.send_prepare(state, Entry { number, view, value }, out);
            }
        }
    }
}

impl Invariants for Log {
    /// Of two replicas' executed requests, one list begins with the other.
    const INVARIANTS: &[StateInvariant<Self>] = &[Invariant {
        id: "prefix",
        name: "Total order",
        check: |_, all| {
            conflict(all, |a, b| {
                !a.executed.is_consistent_with(b.executed)
                    || !a.executed.is_consistent_with(b.stable)
            })
        },
    }];
}

impl Machine for Log {
    type State = State;
    type Disk = Option<State>;
    type Msg = Message;
    type Timer = ();
    type Note = Note;

    fn boot(&self, me: NodeId, disk: Option<State>, out: &mut Effects<Self>) -> State {
        debug_assert!((1..32).contains(&self.requests), "the digest has one bit per request");
        let mut state = disk.unwrap_or_default();
        state.me = me;
        self.reset_timer(&state, out);
        self.advance(&mut state, out);
        state
    }

    fn step(&self, _: NodeId, state: &mut State, event: Event<Self>, out: &mut Effects<Self>) {
        match event {
            Event::Message { from, msg } => self.receive(state, from, msg, out),
            Event::Timeout(()) => self.start_view_change(state, state.view + 1, out),
            Event::Command(_) | Event::Chosen(_) => {}
        }
        self.advance(state, out);
        debug_assert!(
            state.stable.number <= state.executed.number,
            "a stable checkpoint has been executed"
        );
    }

    /// Keeps the whole state, since all of it is on disk.
    fn crash(&self, state: State) -> Option<State> {
        Some(state)
    }
}

impl Consensus for Log {
    fn inputs(&self) -> &[Bit] {
        &self.pbft.inputs
    }

    /// Returns the last request once its checkpoint is stable. [`Checkpoint::is_consistent_with`]
    /// compares all requests.
    fn decision(state: &State) -> Option<Bit> {
        state.done.then_some(state.executed.last_request())
    }
}

impl ByzantineProtocol for Log {
    fn claim(msg: &Message) -> MessageClaim {
        match msg {
            Message::Order(Phase::PrePrepare, entry) => MessageClaim::Proposal(entry.value),
            Message::Order(_, entry) => MessageClaim::Vote(entry.value),
            Message::Checkpoint(checkpoint) => MessageClaim::Vote(checkpoint.last_request()),
            Message::Stable(checkpoint) => MessageClaim::Proof(checkpoint.last_request()),
            // An equivocating leader sends the new view to only half of the replicas.
            Message::NewView(..) => MessageClaim::Proof(1),
            Message::ViewChange(_) => MessageClaim::None,
        }
    }

    fn with_value(msg: &Message, value: Bit) -> Message {
        let mut msg = msg.clone();
        match &mut msg {
            Message::Order(_, entry) => entry.value = value,
            Message::Checkpoint(checkpoint) => {
                // Replace the last request.
                checkpoint.digest = checkpoint.digest & !1 | u32::from(value);
            }
            _ => {}
        }
        msg
    }

    fn without_evidence(msg: &Message) -> Message {
        let mut msg = msg.clone();
        if let Message::ViewChange(change) = &mut msg {
            change.stable = Checkpoint::default();
            change.prepared.clear();
        }
        msg
    }

    /// Counts the sender's signature, plus a quorum for each stable checkpoint and prepared
    /// request.
    fn signatures(&self, msg: &Message) -> u32 {
        let quorum = self.pbft.quorum as u32;
        let signatures_in = |change: &ViewChange| {
            // The initial checkpoint needs no proof.
            let checkpoints = u32::from(change.stable.number > 0);
            1 + quorum * (checkpoints + change.prepared.len() as u32)
        };
        match msg {
            Message::Stable(_) => 1 + quorum,
            Message::ViewChange(change) => signatures_in(change),
            Message::NewView(_, view_changes) => {
                1 + view_changes.iter().map(signatures_in).sum::<u32>()
            }
            _ => 1,
        }
    }
}

/// `prepare 1 as #3`, `checkpoint #2`.
impl Display for Message {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        match self {
            Self::Order(phase, Entry { number, value, .. }) => {
                let phase = ["pre-prepare", "prepare", "commit"][*phase as usize];
                write!(f, "{phase} {value} as #{number}")
            }
            Self::Checkpoint(checkpoint) => write!(f, "checkpoint #{}", checkpoint.number),
            Self::Stable(checkpoint) => write!(f, "stable checkpoint #{}", checkpoint.number),
            Self::ViewChange(change) => {
                write!(f, "view {} from checkpoint #{}", change.view, change.stable.number)
            }
            Self::NewView(view, _) => write!(f, "new view {view}"),
        }
    }
}

/// `view 0, executed 3, water marks 2 and 6`.
impl Display for State {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        let (view, executed, low) = (self.view, self.executed.number, self.stable.number);
        write!(f, "view {view}, executed {executed}, water marks {low} and {}", low + WINDOW)
    }
}
