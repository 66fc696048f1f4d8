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
use crate::byzantine::{ByzantineProtocol, MessageClaim, Votes, tell_all};
use crate::consensus::{Bit, Consensus, Note};
use crate::invariant::{Invariant, Invariants, StateInvariant, conflict};
use machine::{Effects, Event, Machine, NodeId, NodeSet};
use std::fmt::{Display, Formatter, Result};

/// The number of requests between two checkpoints. The paper's example uses 100.
pub const PERIOD: u32 = 2;

/// The distance between the water marks: two periods, as in the paper's example.
pub const WINDOW: u32 = 2 * PERIOD;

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
    view: View,
    /// True if the replica has requested this view and the leader has not started it yet.
    changing: bool,
    /// True if the checkpoint of the last request is stable.
    done: bool,
    /// The messages of the normal case, between the water marks.
    log: Votes<(Entry, Phase)>,
    prepared: Vec<Entry>,
    checkpoints: Votes<Checkpoint>,
    changes: Vec<ViewChange>,
}

impl Checkpoint {
    /// Returns true if one checkpoint's requests are a prefix of the other's.
    #[must_use]
    pub fn is_consistent_with(self, other: Self) -> bool {
        let both = self.number.min(other.number);
        self.digest >> (self.number - both) == other.digest >> (other.number - both)
    }
}

impl State {
    /// Returns the number of sequence numbers for which the log holds messages.
    #[must_use]
    pub fn log_len(&self) -> u32 {
        self.log.keys().fold(0_u32, |all, (entry, _)| all | 1 << entry.number).count_ones()
    }

    /// The entry of a sequence number in this view, for which a replica has sent this message.
    fn entry(&self, number: u32, phase: Phase, by: NodeId) -> Option<Entry> {
        let mut both = (0..2).map(|value| Entry { number, view: self.view, value });
        both.find(|entry| self.log.of((*entry, phase)).contains(by))
    }
}

impl Log {
    /// The sequence numbers between the water marks.
    fn window(&self, state: &State) -> std::ops::Range<u32> {
        state.stable.number + 1..self.requests.min(state.stable.number + WINDOW) + 1
    }

    fn receive(&self, state: &mut State, from: NodeId, msg: Message, out: &mut Effects<Self>) {
        match msg {
            Message::Order(phase, entry) if self.window(state).contains(&entry.number) => {
                state.log.add((entry, phase), from);
            }
            Message::Checkpoint(point) if point.number > state.stable.number => {
                state.checkpoints.add(point, from);
                if state.checkpoints.of(point).len() >= self.pbft.quorum {
                    self.stabilize(state, point, out);
                }
            }
            Message::Stable(point) => self.stabilize(state, point, out),
            Message::ViewChange(change) if change.by == from => self.ask(state, change, out),
            Message::NewView(view, changes) if from == self.pbft.leader(view) => {
                self.begin(state, view, &changes, out);
            }
            _ => {}
        }
    }

    /// Sends to all others, and takes the message in itself.
    fn say(&self, state: &mut State, msg: Message, out: &mut Effects<Self>) {
        tell_all(self, state.me, &msg, out);
        self.receive(state, state.me, msg, out);
    }

    /// Takes every request between the water marks as far as its messages allow. The marks may move meanwhile.
    fn advance(&self, state: &mut State, out: &mut Effects<Self>) {
        let mut number = state.stable.number + 1;
        while !state.changing && self.window(state).contains(&number) {
            let accepted = state.entry(number, Phase::Prepare, state.me);
            if let Some(entry) = accepted.or_else(|| self.proposal(state, number, out)) {
                self.accept(state, entry, out);
                self.commit(state, entry, out);
            }
            number += 1;
        }
        debug_assert!(state.log_len() <= WINDOW, "the log stays between the water marks");
    }

    /// What the leader proposes. It assigns a number once it has prepared the one before.
    fn proposal(&self, state: &mut State, number: u32, out: &mut Effects<Self>) -> Option<Entry> {
        let (me, view, leader) = (state.me, state.view, self.pbft.leader(state.view));
        let is_first = number == state.stable.number + 1;
        if me == leader && (is_first || state.entry(number - 1, Phase::Commit, me).is_some()) {
            debug_assert!(state.entry(number, Phase::PrePrepare, me).is_none(), "assigned once");
            let value = self.pbft.inputs[(view + number - 1) as usize % self.pbft.inputs.len()];
            self.say(state, Message::Order(Phase::PrePrepare, Entry { number, view, value }), out);
        }
        state.entry(number, Phase::PrePrepare, leader)
    }

    /// Votes for the leader's proposal, once. The proposal is the leader's own vote.
    fn accept(&self, state: &mut State, entry: Entry, out: &mut Effects<Self>) {
        debug_assert!(entry.view == state.view && self.window(state).contains(&entry.number));
        state.log.add((entry, Phase::Prepare), self.pbft.leader(entry.view));
        if !state.log.of((entry, Phase::Prepare)).contains(state.me) {
            self.say(state, Message::Order(Phase::Prepare, entry), out);
        }
    }

    /// Commits to a prepared request, and executes a committed one if it is the next.
    fn commit(&self, state: &mut State, entry: Entry, out: &mut Effects<Self>) {
        if state.log.of((entry, Phase::Prepare)).len() < self.pbft.quorum {
            return;
        }
        if !state.prepared.contains(&entry) {
            state.prepared.retain(|older| older.number != entry.number);
            state.prepared.push(entry);
            debug_assert!(state.prepared.len() <= WINDOW as usize, "view changes stay small");
            self.say(state, Message::Order(Phase::Commit, entry), out);
        }
        let Entry { number, value, .. } = entry;
        let is_committed = state.log.of((entry, Phase::Commit)).len() >= self.pbft.quorum;
        if is_committed && number == state.executed.number + 1 {
            state.executed =
                Checkpoint { number, digest: state.executed.digest << 1 | u32::from(value) };
            out.note(Note::Adopted(value));
            self.wait(state, out);
            if number.is_multiple_of(PERIOD) || number == self.requests {
                self.say(state, Message::Checkpoint(state.executed), out);
            }
        }
    }

    /// Moves the water marks up to a proven checkpoint, and discards all before it (section 4.3).
    fn stabilize(&self, state: &mut State, point: Checkpoint, out: &mut Effects<Self>) {
        if point.number <= state.stable.number {
            return;
        }
        debug_assert!(!state.done && point.number <= self.requests);
        state.stable = point;
        state.log.keep(|(entry, _)| entry.number > point.number);
        state.prepared.retain(|entry| entry.number > point.number);
        state.checkpoints.keep(|other| other.number > point.number);
        if state.executed.number < point.number {
            state.executed = point;
            // Others may need this announcement for their quorum.
            tell_all(self, state.me, &Message::Checkpoint(point), out);
        }
        out.note(Note::Stable(point.number));
        state.done = point.number == self.requests;
        if let Some(value) = Self::decision(state) {
            out.cancel_timer(());
            out.note(Note::Decided(value));
            if self.pbft.timer == ViewTimer::AfterQuorum {
                let waiting: NodeSet = state.changes.iter().map(|change| change.by).collect();
                for to in waiting.without(state.me).iter() {
                    out.send(to, Message::Stable(point));
                }
            }
        }
    }

    fn is_timed(&self, state: &State) -> bool {
        let requests = state.changes.iter().map(|change| (change.view, change.by));
        !state.changing || self.pbft.may_time(state.view, requests)
    }

    /// Starts the timer for the next request, unless the replica must first wait for a quorum.
    fn wait(&self, state: &State, out: &mut Effects<Self>) {
        if !self.is_timed(state) {
            out.cancel_timer(());
        } else if !state.done {
            let patience = self.pbft.patience * (1 << state.view.min(16));
            out.set_timer((), patience..=patience);
        }
    }

    fn enter(&self, state: &mut State, view: View, out: &mut Effects<Self>) {
        debug_assert!(view >= state.view, "views rise");
        if view > state.view {
            out.note(Note::Began(view));
        }
        state.view = view;
        state.changes.retain(|change| change.view >= view);
        self.wait(state, out);
    }

    fn leave(&self, state: &mut State, view: View, out: &mut Effects<Self>) {
        debug_assert!(view > state.view, "views rise");
        state.changing = true;
        self.enter(state, view, out);
        let (by, stable, prepared) = (state.me, state.stable, state.prepared.clone());
        self.say(state, Message::ViewChange(ViewChange { view, by, stable, prepared }), out);
    }

    /// Takes in a view change. More of them than can be lies are followed, and a quorum begins the view.
    fn ask(&self, state: &mut State, change: ViewChange, out: &mut Effects<Self>) {
        if change.stable.number < state.stable.number {
            out.send(change.by, Message::Stable(state.stable));
        }
        let was_timed = self.is_timed(state);
        if !state.changes.iter().any(|known| (known.view, known.by) == (change.view, change.by)) {
            state.changes.push(change);
        }
        if !was_timed {
            self.wait(state, out);
        }
        let view = state.view;
        let later = state.changes.iter().filter(|change| change.view > view);
        let askers: NodeSet = later.clone().map(|change| change.by).collect();
        if askers.len() > self.pbft.tolerated {
            let next = later.fold(View::MAX, |least, change| least.min(change.view));
            return self.leave(state, next, out);
        }
        if state.changing && self.pbft.leader(view) == state.me {
            let mut asked = state.changes.clone();
            asked.retain(|change| change.view == view);
            if asked.len() >= self.pbft.quorum {
                self.say(state, Message::NewView(view, asked), out);
            }
        }
    }

    /// Begins a view at the latest stable checkpoint, with all that was prepared after it (section 4.4).
    fn begin(
        &self,
        state: &mut State,
        view: View,
        changes: &[ViewChange],
        out: &mut Effects<Self>,
    ) {
        let askers: NodeSet = changes.iter().map(|change| change.by).collect();
        let is_new = view > state.view || view == state.view && state.changing;
        if !is_new || askers.len() < self.pbft.quorum || changes.iter().any(|it| it.view != view) {
            return;
        }
        state.changing = false;
        self.enter(state, view, out);
        changes.iter().for_each(|change| self.stabilize(state, change.stable, out));
        for number in self.window(state) {
            let (mut latest, mut is_used) = ((0, 0), false);
            for entry in changes.iter().flat_map(|change| &change.prepared) {
                is_used |= entry.number >= number;
                if entry.number == number {
                    latest = latest.max((entry.view, entry.value));
                }
            }
            if is_used {
                self.accept(state, Entry { number, view, value: latest.1 }, out);
            }
        }
    }
}

impl Invariants for Log {
    const INVARIANTS: &[StateInvariant<Self>] = &[Invariant {
        id: "prefix",
        name: "Total order",
        sentence: "Of two replicas' executed requests, one list begins with the other.",
        falls: |_, all| {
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
        debug_assert!((1..32).contains(&self.requests), "the state has a bit for each");
        let mut state = disk.unwrap_or_default();
        state.me = me;
        self.wait(&state, out);
        self.advance(&mut state, out);
        state
    }

    fn step(&self, _: NodeId, state: &mut State, event: Event<Self>, out: &mut Effects<Self>) {
        match event {
            Event::Message { from, msg } => self.receive(state, from, msg, out),
            Event::Timeout(()) => self.leave(state, state.view + 1, out),
            Event::Command(_) | Event::Chosen(_) => {}
        }
        self.advance(state, out);
        debug_assert!(state.stable.number <= state.executed.number, "what is stable is executed");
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
        state.done.then_some(state.executed.digest as Bit & 1)
    }
}

impl ByzantineProtocol for Log {
    fn claim(msg: &Message) -> MessageClaim {
        match msg {
            Message::Order(Phase::PrePrepare, entry) => MessageClaim::Proposal(entry.value),
            Message::Order(_, entry) => MessageClaim::Vote(entry.value),
            Message::Checkpoint(point) => MessageClaim::Vote(point.digest as Bit & 1),
            Message::Stable(point) => MessageClaim::Proof(point.digest as Bit & 1),
            // A two-faced leader shows it to one half only.
            Message::NewView(..) => MessageClaim::Proof(1),
            Message::ViewChange(_) => MessageClaim::None,
        }
    }

    fn with_value(msg: &Message, value: Bit) -> Message {
        let mut msg = msg.clone();
        match &mut msg {
            Message::Order(_, entry) => entry.value = value,
            Message::Checkpoint(point) => point.digest = point.digest & !1 | u32::from(value),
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
        let of =
            |it: &ViewChange| 1 + quorum * (it.stable.number.min(1) + it.prepared.len() as u32);
        match msg {
            Message::Stable(_) => 1 + quorum,
            Message::ViewChange(change) => of(change),
            Message::NewView(_, changes) => 1 + changes.iter().map(of).sum::<u32>(),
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
            Self::Checkpoint(point) => write!(f, "checkpoint #{}", point.number),
            Self::Stable(point) => write!(f, "stable checkpoint #{}", point.number),
            Self::ViewChange(it) => {
                write!(f, "view {} from checkpoint #{}", it.view, it.stable.number)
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
