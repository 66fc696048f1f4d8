//! The record of a run, written once while the run is computed.
//!
//! Every process runs one detector for each [`Method`]. In a pair of processes, `by` monitors `of`.
//! A detector's *level* measures the silence of `of`, relative to the threshold for suspecting it.

use super::clocks::ClockLog;
use super::cluster::{Cluster, Msg, Note, Timer};
use super::ground_truth::{GroundTruth, LinkState};
use super::heartbeats::Purpose;
use super::params::Topic;
use super::stages::{Stage, StageLog};
use consistency::analysis::quality::{DetectorTrace, QualityOfService};
use diagram_kit::record::{Event, EventKind, MessageLog, Position, RunRecord};
use machine::{NodeId, NodeSet, Time};
use protocols::detector::estimate::Method;
use protocols::detector::monitor::{self, HeartbeatMonitor};
use protocols::store::raft;
use sim::{Network, Observer, Recorder, SimEvent, World};
use std::mem::discriminant;

/// The data about a run that the verdicts and views need, in chronological order.
#[derive(Clone, Default)]
pub struct Record {
    /// Every change in a detector's output.
    pub changes: Vec<SuspicionChange>,
    /// Indices into `changes` for each combination of detector, monitoring process and monitored
    /// process.
    by_pair: Vec<Vec<u32>>,
    /// The faults and Raft's elections. Only a run that the reader sees also logs its heartbeats.
    run: RunRecord<Purpose, RaftEvent>,
    /// For each detector, the first time it suspected a live process over a healthy link.
    pub first_false_alarm: [Option<Time>; 6],
    /// The suspicion levels for the selected pair, sampled a few times per heartbeat and at each
    /// peak.
    pub levels: Vec<SuspicionLevels>,
    /// The number of heartbeats, SWIM messages and Raft messages sent in each [`SLOT`].
    pub sent: Vec<[u32; 3]>,
    /// The speeds of the clocks, which are logged together with the heartbeats.
    pub clocks: ClockLog,
    /// The states of the selected pair's heartbeats or timeouts, if they are the topic.
    pub stages: StageLog,
}

/// Indices into an entry of [`Record::sent`].
const HEARTBEATS: usize = 0;
const SWIM_MESSAGES: usize = 1;
const RAFT_MESSAGES: usize = 2;

/// The length of the intervals in which messages are counted.
pub const SLOT: Time = Time::ms(100);

/// The suspicion level of each detector at one point in time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SuspicionLevels {
    /// The time of the sample.
    pub at: Time,
    /// The levels in thousandths of each detector's threshold, in the order of [`Method::ALL`].
    pub by_method: [u16; 6],
}

/// The number of detector ticks between stored samples while no suspicion level falls.
const TICKS_PER_SAMPLE: u32 = 8;

/// A change in a detector's output: it started or stopped suspecting a process.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SuspicionChange {
    /// The time of the change.
    pub at: Time,
    /// The process that runs the detector.
    pub by: NodeId,
    /// The detector, the monitored process and the new output.
    pub note: monitor::Note,
    /// True if the suspicion ended only because the monitoring process crashed.
    pub reset_by_crash: bool,
    /// The sender of the message that caused the change, or `None` if it had another cause.
    pub informant: Option<NodeId>,
}

impl SuspicionChange {
    /// Returns the monitoring and the monitored process.
    pub fn pair(&self) -> (NodeId, NodeId) {
        (self.by, self.note.node)
    }
}

/// A fault, or an event of Raft, at one process.
pub type ProcessEvent = Event<RaftEvent>;
/// The kind of a [`ProcessEvent`].
pub type ProcessEventKind = EventKind<RaftEvent>;

/// The events of Raft that the diagram shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RaftEvent {
    /// The process started an election in this term.
    StartedElection(raft::Term),
    /// The process became the leader of this term.
    BecameLeader(raft::Term),
    /// The process stepped down as leader, because of this process's message or of none.
    SteppedDown(Option<NodeId>),
}

/// The maximum number of processes.
const NODES_MAX: usize = 9;

/// Returns the index into [`Record::by_pair`] for a pair of processes and a detector.
fn pair_index((by, of): (NodeId, NodeId), method: Method) -> usize {
    (method as usize * NODES_MAX + by.index()) * NODES_MAX + of.index()
}

impl RaftEvent {
    /// Converts a Raft event, or returns `None` if the diagram does not show it.
    pub fn of(note: raft::Note, informant: Option<NodeId>) -> Option<Self> {
        match note {
            raft::Note::StartedElection { term } => Some(Self::StartedElection(term)),
            raft::Note::BecameLeader { term } => Some(Self::BecameLeader(term)),
            raft::Note::SteppedDown { .. } | raft::Note::Deposed { .. } => {
                Some(Self::SteppedDown(informant))
            }
            _ => None,
        }
    }
}

/// Returns true if an event is visible in the diagram. Timers are not, because the detectors tick
/// thirty times per heartbeat and most ticks do nothing.
pub fn is_visible(event: &SimEvent<'_, Cluster>) -> bool {
    match event {
        SimEvent::TimedOut(..) => false,
        SimEvent::Noted(_, Note::Raft(note)) => RaftEvent::of(*note, None).is_some(),
        _ => true,
    }
}

impl std::ops::Deref for Record {
    type Target = RunRecord<Purpose, RaftEvent>;

    fn deref(&self) -> &Self::Target {
        &self.run
    }
}

impl Record {
    /// Returns the time of a process's last event of one kind, up to and including `now`.
    pub fn last_event(&self, node: NodeId, kind: &ProcessEventKind, now: Time) -> Option<Time> {
        let is_of_kind = |it: &ProcessEvent| discriminant(&it.kind) == discriminant(kind);
        self.events_until(now).iter().rfind(|it| it.node == node && is_of_kind(it)).map(|it| it.at)
    }

    /// Returns the suspicion changes from `from` up to and including `now`.
    pub fn changes_between(&self, from: Time, now: Time) -> &[SuspicionChange] {
        let first = self.changes.partition_point(|change| change.at < from);
        let last = self.changes.partition_point(|change| change.at <= now);
        &self.changes[first..last.max(first)]
    }

    /// Returns the periods in which a process was up, each as its start and its crash time, if any.
    pub fn up_periods(&self, node: NodeId) -> Vec<(Time, Option<Time>)> {
        let mut up_periods = vec![(Time::ZERO, None)];
        for event in self.events.iter().filter(|event| event.node == node) {
            match (&event.kind, up_periods.last_mut()) {
                (ProcessEventKind::Crashed, Some((_, crashed_at))) => *crashed_at = Some(event.at),
                (ProcessEventKind::Restarted(_), _) => up_periods.push((event.at, None)),
                _ => {}
            }
        }
        up_periods
    }

    fn change_indices(&self, (by, of): (NodeId, NodeId), method: Method, now: Time) -> &[u32] {
        let Some(all) = self.by_pair.get(pair_index((by, of), method)) else { return &[] };
        &all[..all.partition_point(|index| self.changes[*index as usize].at <= now)]
    }

    /// Returns the changes in one detector's output for a pair, up to `now`, with true for a
    /// suspicion. A crash of the monitoring process ends its suspicions.
    pub fn outputs(&self, pair: (NodeId, NodeId), method: Method, now: Time) -> Vec<(Time, bool)> {
        let changes = self
            .change_indices(pair, method, now)
            .iter()
            .map(|index| &self.changes[*index as usize]);
        changes.map(|change| (change.at, change.note.suspects)).collect()
    }

    /// Returns the last change in one detector's output for a pair, up to `now`.
    pub fn last_change(
        &self,
        pair: (NodeId, NodeId),
        method: Method,
        now: Time,
    ) -> Option<&SuspicionChange> {
        self.change_indices(pair, method, now).last().map(|index| &self.changes[*index as usize])
    }

    /// Returns the processes among the first `nodes` that the detector `method` of `by` suspects at
    /// `now`.
    pub fn suspects(&self, by: NodeId, method: Method, (nodes, now): (usize, Time)) -> NodeSet {
        let suspects = |of: &NodeId| {
            self.last_change((by, *of), method, now).is_some_and(|change| change.note.suspects)
        };
        NodeSet::first(nodes).iter().filter(suspects).collect()
    }

    fn add_change(&mut self, change: SuspicionChange) {
        let index = pair_index((change.by, change.note.node), change.note.method);
        if self.by_pair.len() <= index {
            self.by_pair.resize(index + 1, Vec::new());
        }
        self.by_pair[index].push(self.changes.len() as u32);
        self.changes.push(change);
    }

    /// Ends all suspicions that a process held when it crashed.
    fn reset_suspicions(&mut self, at: Time, by: NodeId) {
        for method in Method::ALL {
            for of in self.suspects(by, method, (NODES_MAX, at)).iter() {
                let note = monitor::Note { method, node: of, suspects: false };
                self.add_change(SuspicionChange {
                    at,
                    by,
                    note,
                    reset_by_crash: true,
                    informant: None,
                });
            }
        }
    }

    /// Measures a detector's quality of service over the monitoring processes that are up at `now`.
    pub fn quality(&self, nodes: usize, method: Method, now: Time) -> QualityOfService {
        self.quality_of_pairs(nodes, method, now, &|_| true)
    }

    /// Returns the [quality](Self::quality) for the selected pairs of a monitoring and a monitored
    /// process.
    pub fn quality_of_pairs(
        &self,
        nodes: usize,
        method: Method,
        now: Time,
        is_selected: &dyn Fn((NodeId, NodeId)) -> bool,
    ) -> QualityOfService {
        let mut quality = QualityOfService::default();
        let up_periods: Vec<_> =
            NodeSet::first(nodes).iter().map(|node| self.up_periods(node)).collect();
        for by in NodeSet::first(nodes).minus(self.down_at(now)).iter() {
            for of in NodeSet::first(nodes).iter().filter(|&of| of != by && is_selected((by, of))) {
                let changes = self.outputs((by, of), method, now);
                let up_periods = &up_periods[of.index()];
                quality.add(&DetectorTrace {
                    transitions: &changes,
                    up_intervals: up_periods,
                    until: now,
                });
            }
        }
        quality
    }

    /// Counts the heartbeats, SWIM messages and Raft messages in the slots that end by `now`.
    pub fn sent_until(&self, now: Time) -> [u64; 3] {
        let slots = (now.as_us() / SLOT.as_us()) as usize;
        let mut sum = [0; 3];
        for slot in self.sent.iter().take(slots) {
            for (sum, count) in sum.iter_mut().zip(slot) {
                *sum += u64::from(*count);
            }
        }
        sum
    }
}

/// An observer that writes the [`Record`] of a run.
pub struct RecordWriter {
    /// The record so far.
    pub record: Record,
    /// True if the record includes the heartbeats.
    pub logs_heartbeats: bool,
    /// The topic and the detector whose states are logged.
    pub lifecycle: Option<(Topic, Method)>,
    /// The sender of the message that the current step handles on its arrival.
    informant: Option<NodeId>,
    detectors: HeartbeatMonitor,
    network: Network,
    /// The monitoring and the monitored process whose suspicion levels are sampled.
    pair: (NodeId, NodeId),
    /// True if the current step is a detector tick of the monitoring process. `on_event` sets it,
    /// and `on_step` then samples the levels, because only it can read the process's state.
    monitor_ticked: bool,
    /// The levels at the previous tick, and the number of ticks since a sample was last stored.
    previous_tick: Option<(SuspicionLevels, u32)>,
}

impl RecordWriter {
    /// Starts an empty record, which samples the suspicion levels of `pair`.
    pub fn new(detectors: HeartbeatMonitor, network: Network, pair: (NodeId, NodeId)) -> Self {
        let mut record = Record::default();
        record.run.messages = MessageLog::unlimited();
        Self {
            record,
            logs_heartbeats: false,
            lifecycle: None,
            informant: None,
            detectors,
            network,
            pair,
            monitor_ticked: false,
            previous_tick: None,
        }
    }

    fn add_change(&mut self, at: Time, by: NodeId, note: monitor::Note) {
        let truth = GroundTruth { network: &self.network, record: &self.record };
        let is_healthy = |link| truth.link_state(link, at) == LinkState::Good;
        let is_false_alarm = note.suspects
            && is_healthy((note.node, by))
            && is_healthy((by, note.node))
            && !self.record.down_at(at).contains(note.node);
        if is_false_alarm {
            self.record.first_false_alarm[note.method as usize].get_or_insert(at);
        }
        let informant = self.informant;
        self.record.add_change(SuspicionChange { at, by, note, reset_by_crash: false, informant });
    }

    /// Stores a sample every [`TICKS_PER_SAMPLE`] ticks. If a level has fallen, it stores both this
    /// sample and the peak before it.
    fn sample_levels(&mut self, current: SuspicionLevels) {
        if let Some((previous, ticks_since_stored)) = self.previous_tick {
            let has_fallen =
                previous.by_method.iter().zip(current.by_method).any(|(old, new)| new < *old);
            if !has_fallen && ticks_since_stored + 1 < TICKS_PER_SAMPLE {
                self.previous_tick = Some((current, ticks_since_stored + 1));
                return;
            }
            let is_previous_stored = ticks_since_stored == 0;
            if has_fallen && !is_previous_stored {
                self.record.levels.push(previous);
            }
        }
        self.record.levels.push(current);
        self.previous_tick = Some((current, 0));
    }

    fn log_stage(&mut self, at: Time, topic: Topic, event: &SimEvent<'_, Cluster>) {
        let log = &mut self.record.stages;
        let (flight, stage) = match *event {
            SimEvent::Sent(flight) => (flight, Stage::Sent),
            SimEvent::Lost(flight, _) => (flight, Stage::Lost),
            SimEvent::Crashed(node) if node == self.pair.0 => return log.observe(at, topic, None),
            _ => return,
        };
        let is_heartbeat = matches!(flight.msg, Msg::Detector(monitor::Msg::Alive(_)));
        if is_heartbeat && (flight.to, flight.from) == self.pair {
            log.entries.push((at, stage));
        }
    }

    fn count_message(&mut self, at: Time, msg: &Msg) {
        let slot = (at.as_us() / SLOT.as_us()) as usize;
        if self.record.sent.len() <= slot {
            self.record.sent.resize(slot + 1, [0; 3]);
        }
        let kind = match msg {
            Msg::Detector(monitor::Msg::Swim(_)) => SWIM_MESSAGES,
            Msg::Detector(_) => HEARTBEATS,
            Msg::Raft(_) => RAFT_MESSAGES,
        };
        self.record.sent[slot][kind] += 1;
    }
}

impl Observer<Cluster> for RecordWriter {
    fn on_event(&mut self, at: Time, event: &SimEvent<'_, Cluster>) {
        self.record.run.on_fault(at, event);
        if self.logs_heartbeats {
            let describe = |flight: &_| Some((None, Purpose::of(flight, &self.network)?));
            self.record.run.messages.on_event(at, event, describe);
        }
        if let Some((topic, _)) = self.lifecycle {
            self.log_stage(at, topic, event);
        }
        match event {
            SimEvent::Arrived(flight) => self.informant = Some(flight.from),
            // These events belong to the current step.
            SimEvent::Sent(_) | SimEvent::Lost(..) | SimEvent::Noted(..) => {}
            _ => self.informant = None,
        }
        match event {
            SimEvent::Sent(flight) => self.count_message(at, &flight.msg),
            SimEvent::TimedOut(node, Timer::Detector(_), _) => {
                let (by, _) = self.pair;
                self.monitor_ticked |= *node == by;
            }
            SimEvent::Noted(by, Note::Detector(note)) => self.add_change(at, *by, *note),
            SimEvent::Noted(node, Note::Raft(note)) => {
                if let Some(event) = RaftEvent::of(*note, self.informant) {
                    self.record.run.note(at, *node, event);
                }
            }
            SimEvent::Crashed(node) => self.record.reset_suspicions(at, *node),
            _ => {}
        }
    }

    fn on_step(&mut self, world: &World<Cluster>, node: NodeId) {
        if self.logs_heartbeats {
            self.record.run.messages.after_step();
            self.record.clocks.update(world);
        }
        let (by, of) = self.pair;
        if let Some((topic, method)) = self.lifecycle.filter(|_| node == by) {
            let state = world.state(by).map(|state| &state.detectors);
            let watch = state.and_then(|state| self.detectors.watch(self.pair, state, method));
            self.record.stages.observe(world.now(), topic, watch);
        }
        if !std::mem::take(&mut self.monitor_ticked) || node != by {
            return;
        }
        if let Some(state) = world.state(node) {
            let level = |method| state.detectors.level_milli(&self.detectors, method, of);
            let by_method = Method::ALL.map(|method| level(method).min(u16::MAX.into()) as u16);
            self.sample_levels(SuspicionLevels { at: world.now(), by_method });
        }
    }
}

/// A position in a [`Record`], to which the writer can rewind: the lengths of the lists, which only
/// grow, and copies of the values that change in place.
#[derive(Clone)]
pub struct RecordPosition {
    changes: usize,
    run: Position,
    levels: usize,
    sent: usize,
    clocks: ClockLog,
    stages: usize,
    last_stage: (Stage, Option<u64>),
    first_false_alarm: [Option<Time>; 6],
    /// The message counts of the slot that was being filled.
    slot: Option<[u32; 3]>,
    previous_tick: Option<(SuspicionLevels, u32)>,
}

impl Recorder<Cluster> for RecordWriter {
    type Position = RecordPosition;

    fn position(&self) -> RecordPosition {
        let record = &self.record;
        RecordPosition {
            changes: record.changes.len(),
            run: record.run.position(),
            levels: record.levels.len(),
            sent: record.sent.len(),
            clocks: record.clocks.clone(),
            stages: record.stages.entries.len(),
            last_stage: record.stages.last,
            first_false_alarm: record.first_false_alarm,
            slot: record.sent.last().copied(),
            previous_tick: self.previous_tick,
        }
    }

    fn rewind_to(&mut self, position: &RecordPosition) {
        let RecordPosition { changes, levels, sent, .. } = *position;
        let record = &mut self.record;
        record.changes.truncate(changes);
        for indices in &mut record.by_pair {
            indices.truncate(indices.partition_point(|index| (*index as usize) < changes));
        }
        record.first_false_alarm = position.first_false_alarm;
        record.run.rewind_to(&position.run);
        record.levels.truncate(levels);
        record.sent.truncate(sent);
        record.clocks.clone_from(&position.clocks);
        record.stages.entries.truncate(position.stages);
        record.stages.last = position.last_stage;
        if let (Some(last), Some(slot)) = (record.sent.last_mut(), position.slot) {
            *last = slot;
        }
        (self.monitor_ticked, self.previous_tick) = (false, position.previous_tick);
    }
}
