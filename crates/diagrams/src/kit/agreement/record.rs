//! The record of a consensus run, which is written once while the run is simulated.

use super::ObservableConsensus;
use figure::fingerprint::{Fingerprint, ObservedEvent};
use figure::run::SimRun;
use figure::{Claim, Headline, Tone, Verdict, VerdictStatus};
use machine::{NodeId, NodeSet, Time};
use protocols::consensus::{Bit, Note};
use sim::{BlockedLinks, InFlightMessage, Observer, Recorder, SimEvent, World};

/// The validity property: every decided value was proposed.
pub const VALID: Claim = ("validity", "validity");
/// The termination property: every honest process that is up decides.
pub const DECIDED: Claim = ("termination", "all have decided");

/// A consensus run together with its record.
pub type ConsensusRun<P> = SimRun<P, RecordWriter<P>>;

/// The data that checks and views need from a consensus run, in time order.
#[derive(Clone, Debug, Default)]
pub struct Record {
    /// The proposal of each process, if it makes one.
    pub proposals: Vec<Option<Bit>>,
    /// The Byzantine processes. They are not required to decide, and their messages are not
    /// counted.
    pub byzantine: NodeSet,
    /// The events at all processes.
    pub events: Vec<RecordedEvent>,
    /// The blocked links after each change of the network.
    pub blocked_links: Vec<(Time, BlockedLinks)>,
    /// Each pause (true) and each resumption (false) of a process. A crash also ends a pause.
    pub pauses: Vec<(Time, NodeId, bool)>,
    /// The first message with each purpose.
    pub first_messages: Vec<FirstMessage>,
    /// The arrival time and the delay of each delivered message, except heartbeats.
    pub arrivals: Vec<(Time, Time)>,
    /// The send time of each message from an honest process, with the running total of signatures.
    /// See [`RecordWriter::with_message_counts`].
    sent: Vec<(Time, u64)>,
    /// The first time that all processes began a round in the same states as the previous round,
    /// apart from the round number.
    pub recurrence: Option<Recurrence>,
}

/// The first message of a run that has a certain purpose.
#[derive(Clone, Debug)]
pub struct FirstMessage {
    /// The send time.
    pub sent: Time,
    /// The time of arrival or loss.
    pub due: Time,
    /// The sender.
    pub sender: NodeId,
    /// The message's label in a picture.
    pub label: String,
    /// The purpose, from [`ObservableConsensus::message_purpose`].
    pub purpose: &'static str,
}

/// The return of a run to an earlier state.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Recurrence {
    /// The time of the return.
    pub at: Time,
    /// The two rounds that begin in the same state.
    pub rounds: (u32, u32),
}

/// An event at one process.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RecordedEvent {
    /// The time of the event.
    pub at: Time,
    /// The process at which the event happened.
    pub node: NodeId,
    /// The kind of event.
    pub kind: EventKind,
}

/// The kinds of recorded event.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum EventKind {
    /// The process emitted a note, such as a decision.
    Noted(Note),
    /// The process crashed.
    Crashed,
    /// The process restarted.
    Restarted,
}

/// The explanation of a verdict that waits for the first decision.
const NO_DECISION: &str = "No process has decided yet.";
/// The explanation of a run in which every honest process is down.
const NO_SURVIVOR: &str = "Every honest process has crashed, so none is left to finish.";

impl Record {
    /// Returns the events up to and including `now`.
    pub fn events_until(&self, now: Time) -> &[RecordedEvent] {
        &self.events[..self.events.partition_point(|event| event.at <= now)]
    }

    /// Returns the time, process and value of each decision up to `now`.
    pub fn decisions(&self, now: Time) -> impl Iterator<Item = (Time, NodeId, Bit)> {
        self.events_until(now).iter().filter_map(|event| match event.kind {
            EventKind::Noted(Note::Decided(value)) => Some((event.at, event.node, value)),
            _ => None,
        })
    }

    /// Returns the run's fingerprint: that of its `messages`, extended with the decisions.
    pub fn fingerprint(&self, messages: Fingerprint) -> Fingerprint {
        let decided = |(at, node, value)| (at, ObservedEvent::Decided { node, value });
        messages.with(self.decisions(Time::MAX).map(decided))
    }

    /// Returns the processes that are down at `now`.
    pub fn down_at(&self, now: Time) -> NodeSet {
        let mut down = NodeSet::default();
        for event in self.events_until(now) {
            match event.kind {
                EventKind::Crashed => _ = down.insert(event.node),
                EventKind::Restarted => down.remove(event.node),
                EventKind::Noted(_) => {}
            }
        }
        down
    }

    /// Returns the honest processes that are up at `now`.
    pub fn running(&self, now: Time) -> NodeSet {
        NodeSet::first(self.proposals.len()).minus(self.byzantine).minus(self.down_at(now))
    }

    /// Returns the honest processes that are up at `now` and have not decided.
    pub fn undecided(&self, now: Time) -> NodeSet {
        self.running(now).minus(self.decisions(now).map(|(_, node, _)| node).collect())
    }

    /// Returns the verdict on termination if every honest process is down at `now`. Only running
    /// processes must decide, so the property holds without having been tested.
    pub fn termination_without_survivors(&self, now: Time) -> Option<Verdict> {
        self.running(now).is_empty().then(|| {
            Verdict::new(DECIDED.0, "no process left to decide", VerdictStatus::Holds, "")
                .waiting_unless(false, NO_SURVIVOR)
        })
    }

    /// Returns the main result if every honest process is down at `now`.
    pub fn headline_without_survivors(&self, now: Time) -> Option<Headline> {
        self.running(now).is_empty().then(|| {
            Headline::new(Tone::Measured, "All have crashed", NO_SURVIVOR).explained_by(DECIDED.0)
        })
    }

    /// Returns the time of the last decision by a process that is up at `now`, or `None` while an
    /// honest process that is up has not decided.
    pub fn last_decision_time(&self, now: Time) -> Option<Time> {
        let down = self.down_at(now);
        let counted = self.decisions(now).filter(|(_, node, _)| !down.contains(*node));
        counted.map(|(at, ..)| at).max().filter(|_| self.undecided(now).is_empty())
    }

    /// Returns the time of the last decision, crash or restart. In a completely recorded run,
    /// nothing of interest happens later. Returns `None` while an honest process that is up has not
    /// decided.
    pub fn end_time(&self) -> Option<Time> {
        let is_relevant = |event: &&RecordedEvent| match event.kind {
            EventKind::Noted(note) => matches!(note, Note::Decided(_)),
            EventKind::Crashed | EventKind::Restarted => true,
        };
        let last = self.events.iter().filter(is_relevant).map(|event| event.at).max();
        last.filter(|_| self.undecided(Time::MAX).is_empty())
    }

    /// Returns the number of crashes up to `now`.
    pub fn crashes(&self, now: Time) -> usize {
        self.events_until(now).iter().filter(|event| event.kind == EventKind::Crashed).count()
    }

    /// Returns the arrival time and delay of each message delivered up to `now`.
    pub fn arrivals_until(&self, now: Time) -> &[(Time, Time)] {
        &self.arrivals[..self.arrivals.partition_point(|(at, _)| *at <= now)]
    }

    /// Returns the number of messages that honest processes sent before `end`, and the number of
    /// signatures in those messages.
    pub fn cost(&self, end: Time) -> (u64, u64) {
        let sent = &self.sent[..self.sent.partition_point(|(at, _)| *at < end)];
        (sent.len() as u64, sent.last().map_or(0, |&(_, signatures)| signatures))
    }

    /// Returns the highest round (or view, or ballot) that any process had begun by `now`.
    pub fn rounds(&self, now: Time) -> Option<u32> {
        let begun = self.events_until(now).iter().filter_map(|event| match event.kind {
            EventKind::Noted(Note::EnteredRound(round)) => Some(round),
            _ => None,
        });
        begun.max()
    }

    /// Checks agreement: no two decisions up to `now` differ.
    pub fn agreement(&self, now: Time) -> Verdict {
        let verdict = |label, status, reason| Verdict::new("agreement", label, status, reason);
        let mut decisions = self.decisions(now);
        let Some((_, first_node, first_value)) = decisions.next() else {
            return verdict("agreement", VerdictStatus::Holds, String::new())
                .waiting_unless(false, NO_DECISION);
        };
        if let Some((at, node, value)) = decisions.find(|(.., value)| *value != first_value) {
            let reason =
                format!("{first_node} has decided {first_value}, and {node} decides {value}.");
            let changed_own_decision =
                self.decisions(at).any(|(_, decider, other)| decider == node && other != value);
            let label = if changed_own_decision { "a decision is undone" } else { "no agreement" };
            return verdict(label, VerdictStatus::Violated, reason).since(Some(at));
        }
        let count = self.decisions(now).count();
        let reason = format!("Every decision so far is {first_value} ({count} in total).");
        verdict("agreement", VerdictStatus::Holds, reason)
    }

    /// Checks validity: every value decided up to `now` is in `proposed`.
    pub fn validity(&self, now: Time, proposed: &[Option<Bit>]) -> Verdict {
        let (id, label) = VALID;
        let mut decisions = self.decisions(now);
        if let Some((at, node, value)) = decisions.find(|(.., it)| !proposed.contains(&Some(*it))) {
            let reason = format!("{node} decides {value}, which no process proposed.");
            return Verdict::new(id, "not valid", VerdictStatus::Violated, reason).since(Some(at));
        }
        let reason = "Every value decided so far was proposed by some process.";
        Verdict::new(id, label, VerdictStatus::Holds, reason)
            .waiting_unless(self.decisions(now).next().is_some(), NO_DECISION)
    }
}

/// The observer that writes the record of a consensus run.
pub struct RecordWriter<P> {
    /// The record so far.
    pub record: Record,
    state: WriterState,
    /// The protocol, if its messages and signatures are counted.
    counted_protocol: Option<P>,
}

/// The state that the writer keeps between steps: the last round that all processes began together,
/// and the hash of their states at that time.
#[derive(Clone, Default)]
struct WriterState {
    round: u32,
    state_hash: Option<u64>,
}

impl<P: ObservableConsensus> RecordWriter<P> {
    /// Creates a writer with an empty record, given the proposals and the Byzantine processes.
    pub fn new(proposals: Vec<Option<Bit>>, byzantine: NodeSet) -> Self {
        let record = Record { proposals, byzantine, ..Record::default() };
        Self { record, state: WriterState::default(), counted_protocol: None }
    }

    /// Makes the writer also count the messages and signatures of `protocol`.
    pub fn with_message_counts(self, protocol: P) -> Self {
        Self { counted_protocol: Some(protocol), ..self }
    }

    fn record_sent(&mut self, sent: Time, flight: &InFlightMessage<P::Msg>) {
        let first_messages = &mut self.record.first_messages;
        let purpose = P::message_purpose(&flight.msg);
        if !P::is_heartbeat(&flight.msg)
            && first_messages.iter().all(|first| first.purpose != purpose)
        {
            let (due, sender, label) = (flight.due, flight.from, P::message_label(&flight.msg));
            first_messages.push(FirstMessage { sent, due, sender, label, purpose });
        }
        if let Some(protocol) = &self.counted_protocol
            && !self.record.byzantine.contains(flight.from)
        {
            let before = self.record.sent.last().map_or(0, |&(_, signatures)| signatures);
            self.record.sent.push((sent, before + u64::from(protocol.signatures(&flight.msg))));
        }
    }

    fn record_event(&mut self, at: Time, node: NodeId, kind: EventKind) {
        self.record.events.push(RecordedEvent { at, node, kind });
    }
}

impl<P: ObservableConsensus> Observer<P> for RecordWriter<P> {
    fn on_event(&mut self, at: Time, event: &SimEvent<'_, P>) {
        match event {
            SimEvent::Noted(node, note) => self.record_event(at, *node, EventKind::Noted(**note)),
            SimEvent::Crashed(node) => self.record_event(at, *node, EventKind::Crashed),
            SimEvent::Restarted(node, _) => self.record_event(at, *node, EventKind::Restarted),
            SimEvent::Paused(node) => self.record.pauses.push((at, *node, true)),
            SimEvent::Resumed(node) => self.record.pauses.push((at, *node, false)),
            SimEvent::ConnectivityChanged(blocked) => {
                self.record.blocked_links.push((at, (*blocked).clone()));
            }
            SimEvent::Sent(flight) => self.record_sent(at, flight),
            SimEvent::Arrived(flight) if !P::is_heartbeat(&flight.msg) => {
                self.record.arrivals.push((at, at - flight.sent));
            }
            _ => {}
        }
    }

    /// Detects a round that begins in the same states as the previous round, apart from the round
    /// number.
    ///
    /// The adversarial scheduler acts the same way in the same state, so such a run repeats
    /// forever. States are compared by their hash, and only when all processes have just begun the
    /// same round. The messages in flight need no comparison: they are those that the processes
    /// have just sent, and one late message that its receiver ignores.
    fn on_step(&mut self, world: &World<P>, _: NodeId) {
        let Some((round, hash)) = P::round_state_hash(world) else { return };
        if round == self.state.round {
            return;
        }
        let before =
            std::mem::replace(&mut self.state, WriterState { round, state_hash: Some(hash) });
        if self.record.recurrence.is_none() && before.state_hash == Some(hash) {
            let (at, rounds) = (world.now(), (before.round, round));
            self.record.recurrence = Some(Recurrence { at, rounds });
        }
    }
}

/// A position in the record, to which the writer can be rewound.
#[derive(Clone)]
pub struct RecordPosition {
    events_len: usize,
    blocked_links_len: usize,
    pauses_len: usize,
    arrivals_len: usize,
    sent_len: usize,
    first_messages_len: usize,
    recurrence: Option<Recurrence>,
    state: WriterState,
}

impl<P: ObservableConsensus> Recorder<P> for RecordWriter<P> {
    type Position = RecordPosition;

    fn position(&self) -> RecordPosition {
        let record = &self.record;
        RecordPosition {
            events_len: record.events.len(),
            blocked_links_len: record.blocked_links.len(),
            pauses_len: record.pauses.len(),
            arrivals_len: record.arrivals.len(),
            sent_len: record.sent.len(),
            first_messages_len: record.first_messages.len(),
            recurrence: record.recurrence,
            state: self.state.clone(),
        }
    }

    fn rewind_to(&mut self, position: &RecordPosition) {
        self.record.events.truncate(position.events_len);
        self.record.blocked_links.truncate(position.blocked_links_len);
        self.record.pauses.truncate(position.pauses_len);
        self.record.arrivals.truncate(position.arrivals_len);
        self.record.sent.truncate(position.sent_len);
        self.record.first_messages.truncate(position.first_messages_len);
        self.record.recurrence = position.recurrence;
        self.state = position.state.clone();
    }
}
