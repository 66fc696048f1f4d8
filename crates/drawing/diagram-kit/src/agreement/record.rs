//! The record of a consensus run, which is written once while the run is simulated.

use super::ObservableConsensus;
use super::notation::bit;
use crate::record::{MessageLog, Position, RunRecord};
use figure::fingerprint::{Fingerprint, ObservedEvent};
use figure::names::node::marked;
use figure::run::SimRun;
use figure::{Claim, Headline, Tone, Verdict, VerdictStatus};
use i18n::tr;
use machine::{Machine, NodeId, NodeSet, Time};
use protocols::consensus::{Bit, Note};
use sim::{InFlightMessage, LossReason, Observer, Recorder, SimEvent, World};
use std::ops::Deref;

/// The validity property: every decided value was proposed.
pub const VALID: Claim = ("validity", tr!(const "validity"));
/// The termination property: every honest process that is up decides.
pub const DECIDED: Claim = ("termination", tr!(const "all have decided"));

/// A consensus run together with its record.
pub type ConsensusRun<P> = SimRun<P, RecordWriter<P>>;

/// An event at one process.
pub type RecordedEvent = crate::record::Event<Note>;
/// The kinds of recorded event.
pub type EventKind = crate::record::EventKind<Note>;

/// The data that checks and views need from a consensus run, in time order.
pub struct Record<Msg> {
    /// The faults, the notes and the messages that the writer [logs](RecordWriter::logging).
    run: RunRecord<Msg, Note>,
    /// The proposal of each process, if it makes one.
    pub proposals: Vec<Option<Bit>>,
    /// The Byzantine processes. They are not required to decide, and their messages are not
    /// counted.
    pub byzantine: NodeSet,
    /// The first message with each [purpose](ObservableConsensus::message_purpose), as it was sent.
    pub(super) first_messages: Vec<(&'static str, InFlightMessage<Msg>)>,
    /// The lost messages, except heartbeats, each with the time and the reason of its loss. A run
    /// has this list even if it logs no messages.
    pub lost: Vec<(Time, LossReason, InFlightMessage<Msg>)>,
    /// The sender, the receiver and the round of each vote that its receiver has ignored.
    pub ignored_votes: Vec<(NodeId, NodeId, u32)>,
    /// The number of messages in flight at the end of the record.
    in_flight: usize,
    /// The time of the last arrival or loss.
    pub last_message_end: Time,
    /// The send time of each message from an honest process, with the running total of signatures.
    /// See [`RecordWriter::with_message_counts`].
    sent: Vec<(Time, u64)>,
    /// The first time that all processes began a round in the same states as the previous round,
    /// apart from the round number.
    pub recurrence: Option<Recurrence>,
}

impl<Msg> Deref for Record<Msg> {
    type Target = RunRecord<Msg, Note>;

    fn deref(&self) -> &Self::Target {
        &self.run
    }
}

/// One step of a process: its start, a command, a timeout or the arrival of a message.
pub struct Step<P: Machine> {
    /// The time of the step.
    pub at: Time,
    /// The process.
    pub node: NodeId,
    /// The message that has arrived, unless it has waited for the end of a pause.
    pub received: Option<InFlightMessage<P::Msg>>,
    /// The messages that the process sends, with their due times before any intervention.
    pub sent: Vec<InFlightMessage<P::Msg>>,
    /// The state after the step.
    pub state: P::State,
}

/// The return of a run to an earlier state.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Recurrence {
    /// The time of the return.
    pub at: Time,
    /// The two rounds that begin in the same state.
    pub rounds: (u32, u32),
}

/// Returns the explanation of a verdict that waits for the first decision.
fn no_decision() -> &'static str {
    tr!("No process has decided yet.")
}

/// Returns the explanation of a run in which every honest process is down.
fn no_survivor() -> &'static str {
    tr!("Every honest process has crashed, so none is left to finish.")
}

/// Returns the main result of a run in which every honest process is down.
pub fn headline_without_survivors() -> Headline {
    Headline::new(Tone::Measured, tr!("All have crashed"), no_survivor()).explained_by(DECIDED.0)
}

impl<Msg> Record<Msg> {
    /// Returns the notes, the crashes and the restarts up to `now`, which change a process's state.
    pub fn state_changes(&self, now: Time) -> impl DoubleEndedIterator<Item = &RecordedEvent> {
        self.events_until(now).iter().filter(|event| {
            matches!(event.kind, EventKind::Noted(_) | EventKind::Crashed | EventKind::Restarted(_))
        })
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

    /// Returns the honest processes that are up at `now`.
    pub fn running(&self, now: Time) -> NodeSet {
        NodeSet::first(self.proposals.len()).minus(self.byzantine).minus(self.down_at(now))
    }

    /// Returns the restarts with an empty disk up to `now`.
    pub fn disk_losses(&self, now: Time) -> impl Iterator<Item = &RecordedEvent> {
        self.events_until(now).iter().filter(|event| event.kind == EventKind::Restarted(true))
    }

    /// Returns the processes that have decided by `now`, and have not lost their disks since.
    pub fn decided(&self, now: Time) -> NodeSet {
        let mut decided = NodeSet::default();
        for event in self.events_until(now) {
            match event.kind {
                EventKind::Noted(Note::Decided(_)) => _ = decided.insert(event.node),
                EventKind::Restarted(true) => decided.remove(event.node),
                _ => {}
            }
        }
        decided
    }

    /// Returns the honest processes that are up at `now` and have no decision.
    pub fn undecided(&self, now: Time) -> NodeSet {
        self.running(now).minus(self.decided(now))
    }

    /// Returns the verdict on termination if every honest process is down at `now`. Only running
    /// processes must decide, so the property holds without having been tested.
    pub fn termination_without_survivors(&self, now: Time) -> Option<Verdict> {
        self.running(now).is_empty().then(|| {
            Verdict::new(DECIDED.0, tr!("no process left to decide"), VerdictStatus::Holds, "")
                .waiting_unless(false, no_survivor())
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
        let mut changes = self.state_changes(Time::MAX);
        let is_decision = |note: &Note| matches!(note, Note::Decided(_));
        let last = changes.rfind(|it| it.kind.note().is_none_or(is_decision)).map(|it| it.at);
        last.filter(|_| self.undecided(Time::MAX).is_empty())
    }

    /// Returns the time of the last arrival or loss, unless the record ends with a message in flight.
    pub fn silent_since(&self) -> Option<Time> {
        (self.in_flight == 0).then_some(self.last_message_end)
    }

    /// Returns the number of crashes up to `now`.
    pub fn crashes(&self, now: Time) -> usize {
        self.events_until(now).iter().filter(|event| event.kind == EventKind::Crashed).count()
    }

    /// Returns the number of random losses up to `now`, except those of heartbeats.
    pub fn random_losses(&self, now: Time) -> usize {
        let lost = self.lost.iter().take_while(|(at, ..)| *at <= now);
        lost.filter(|(_, reason, _)| *reason == LossReason::Random).count()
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
            return verdict(tr!("agreement"), VerdictStatus::Holds, String::new())
                .waiting_unless(false, no_decision());
        };
        if let Some((at, node, value)) = decisions.find(|(.., value)| *value != first_value) {
            let (first, name) = (marked(first_node), marked(node));
            let reason = tr!(
                "{first} has decided {first_value}, and {name} decides {value}.",
                first_value = bit(first_value),
                value = bit(value)
            );
            let changed_own_decision =
                self.decisions(at).any(|(_, decider, other)| decider == node && other != value);
            let label = if changed_own_decision {
                tr!("a decision is undone")
            } else {
                tr!("no agreement")
            };
            return verdict(label, VerdictStatus::Violated, reason).since(Some(at));
        }
        let (count, first_value) = (self.decisions(now).count(), bit(first_value));
        let reason = tr!("Every decision so far is {first_value} ({count} in total).");
        verdict(tr!("agreement"), VerdictStatus::Holds, reason)
    }

    /// Checks validity: every value decided up to `now` is in `proposed`.
    pub fn validity(&self, now: Time, proposed: &[Option<Bit>]) -> Verdict {
        let (id, label) = (VALID.0, i18n::translate(VALID.1));
        let mut decisions = self.decisions(now);
        if let Some((at, node, value)) = decisions.find(|(.., it)| !proposed.contains(&Some(*it))) {
            let reason =
                tr!("{name} decides {value}, which no process proposed.", name = marked(node));
            return Verdict::new(id, tr!("not valid"), VerdictStatus::Violated, reason)
                .since(Some(at));
        }
        let reason = tr!("Every value decided so far was proposed by some process.");
        Verdict::new(id, label, VerdictStatus::Holds, reason)
            .waiting_unless(self.decisions(now).next().is_some(), no_decision())
    }
}

/// The observer that writes the record of a consensus run.
pub struct RecordWriter<P: Machine> {
    /// The record so far.
    pub record: Record<P::Msg>,
    /// The steps of all processes. See [`RecordWriter::with_steps`].
    pub steps: Vec<Step<P>>,
    /// The filter for the record's message log, if it has one.
    is_logged: Option<fn(&P::Msg) -> bool>,
    /// The messages of the step in progress, if steps are recorded.
    open_step: Option<OpenStep<P::Msg>>,
    state: WriterState,
    /// The protocol, if its messages and signatures are counted.
    counted_protocol: Option<P>,
}

/// The message that a step has received, and the messages that it has sent so far.
type OpenStep<Msg> = (Option<InFlightMessage<Msg>>, Vec<InFlightMessage<Msg>>);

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
        let mut run = RunRecord::default();
        run.messages = MessageLog::unlimited();
        let record = Record {
            run,
            proposals,
            byzantine,
            first_messages: Vec::new(),
            lost: Vec::new(),
            ignored_votes: Vec::new(),
            in_flight: 0,
            last_message_end: Time::ZERO,
            sent: Vec::new(),
            recurrence: None,
        };
        let (steps, state) = (Vec::new(), WriterState::default());
        Self { record, steps, is_logged: None, open_step: None, state, counted_protocol: None }
    }

    /// Makes the writer also log each message for which `is_logged` returns true.
    pub fn logging(self, is_logged: fn(&P::Msg) -> bool) -> Self {
        Self { is_logged: Some(is_logged), ..self }
    }

    /// Makes the writer also record every step.
    pub fn with_steps(self) -> Self {
        Self { open_step: Some((None, Vec::new())), ..self }
    }

    /// Makes the writer also count the messages and signatures of `protocol`.
    pub fn with_message_counts(self, protocol: P) -> Self {
        Self { counted_protocol: Some(protocol), ..self }
    }

    fn record_sent(&mut self, sent: Time, flight: &InFlightMessage<P::Msg>) {
        self.record.in_flight += 1;
        let first_messages = &mut self.record.first_messages;
        let purpose = P::message_purpose(&flight.msg);
        if !P::is_heartbeat(&flight.msg)
            && first_messages.iter().all(|(other, _)| *other != purpose)
        {
            first_messages.push((purpose, flight.clone()));
        }
        if let Some((_, messages)) = &mut self.open_step {
            messages.push(flight.clone());
        }
        if let Some(protocol) = &self.counted_protocol
            && !self.record.byzantine.contains(flight.from)
        {
            let before = self.record.sent.last().map_or(0, |&(_, signatures)| signatures);
            self.record.sent.push((sent, before + u64::from(protocol.signatures(&flight.msg))));
        }
    }
}

impl<P: ObservableConsensus> Observer<P> for RecordWriter<P> {
    fn on_event(&mut self, at: Time, event: &SimEvent<'_, P>) {
        let record = &mut self.record;
        record.run.on_fault(at, event);
        if let Some(is_logged) = self.is_logged {
            let describe =
                |it: &InFlightMessage<_>| is_logged(&it.msg).then(|| (None, it.msg.clone()));
            record.run.messages.on_event(at, event, describe);
        }
        if matches!(event, SimEvent::Arrived(_) | SimEvent::Lost(..)) {
            record.in_flight = record.in_flight.saturating_sub(1);
            record.last_message_end = at;
        }
        match (event, &mut self.open_step) {
            (SimEvent::Noted(node, Note::Ignored(from, round)), _) => {
                record.ignored_votes.push((*from, *node, *round));
            }
            (SimEvent::Noted(node, note), _) => record.run.note(at, *node, **note),
            (SimEvent::Sent(flight), _) => self.record_sent(at, flight),
            (SimEvent::Lost(flight, reason), _) if !P::is_heartbeat(&flight.msg) => {
                record.lost.push((at, *reason, (*flight).clone()));
            }
            (SimEvent::Arrived(flight), Some((received, _))) if !P::is_heartbeat(&flight.msg) => {
                *received = Some((*flight).clone());
            }
            (SimEvent::Resumed(_) | SimEvent::Crashed(_), Some((received, _))) => *received = None,
            _ => {}
        }
    }

    /// Records the step, and detects a round that begins in the same states as the previous round,
    /// apart from the round number. The adversarial scheduler acts the same way in the same state,
    /// so such a run repeats forever.
    fn on_step(&mut self, world: &World<P>, node: NodeId) {
        self.record.run.messages.after_step();
        if let (Some(step), Some(state)) = (&mut self.open_step, world.state(node)) {
            let (received, sent) = std::mem::take(step);
            // A message to a paused process arrives without a step.
            let received = received.filter(|it| it.to == node);
            self.steps.push(Step { at: world.now(), node, received, sent, state: state.clone() });
        }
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
    run: Position,
    lost_len: usize,
    ignored_len: usize,
    in_flight: usize,
    last_message_end: Time,
    steps_len: usize,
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
            run: record.run.position(),
            lost_len: record.lost.len(),
            ignored_len: record.ignored_votes.len(),
            in_flight: record.in_flight,
            last_message_end: record.last_message_end,
            steps_len: self.steps.len(),
            sent_len: record.sent.len(),
            first_messages_len: record.first_messages.len(),
            recurrence: record.recurrence,
            state: self.state.clone(),
        }
    }

    fn rewind_to(&mut self, position: &RecordPosition) {
        self.record.run.rewind_to(&position.run);
        self.record.lost.truncate(position.lost_len);
        self.record.ignored_votes.truncate(position.ignored_len);
        self.steps.truncate(position.steps_len);
        self.record.sent.truncate(position.sent_len);
        self.record.first_messages.truncate(position.first_messages_len);
        self.record.recurrence = position.recurrence;
        self.record.in_flight = position.in_flight;
        self.record.last_message_end = position.last_message_end;
        self.state = position.state.clone();
    }
}
