//! The record of a run, written once while the run is computed.

use super::cluster::{Cluster, Msg, Note, Timer};
use super::ground_truth::{GroundTruth, LinkState};
use check::analysis::quality::{DetectorTrace, QualityOfService};
use machine::{NodeId, NodeSet, Time};
use protocols::detector::estimate::Method;
use protocols::detector::monitor::{self, HeartbeatMonitor};
use protocols::store::raft;
use sim::{BlockedLinks, Network, Observer, Recorder, SimEvent, World};

/// The data about a run that the verdicts and views need, in chronological order.
#[derive(Clone, Default)]
pub struct Record {
    /// Every change in a detector's output.
    pub flips: Vec<SuspicionChange>,
    /// Indices into `flips` for each combination of detector, monitoring process and monitored
    /// process.
    by: Vec<Vec<u32>>,
    /// The set of crashed processes after each change, with the time of the change.
    downs: Vec<(Time, NodeSet)>,
    /// For each detector, the first time it suspected a live process over a healthy link.
    pub wrong: [Option<Time>; 6],
    /// Crashes, restarts, pauses and Raft elections.
    pub moments: Vec<ProcessEvent>,
    /// The suspicion levels for the selected pair, sampled a few times per heartbeat and at each
    /// peak.
    pub levels: Vec<SuspicionLevels>,
    /// The manually disconnected links after each change, with the time of the change.
    pub cuts: Vec<(Time, BlockedLinks)>,
    /// The number of heartbeats, SWIM messages and Raft messages sent in each [`SLOT`].
    pub sent: Vec<[u32; 3]>,
}

/// How finely messages are counted.
pub const SLOT: Time = Time::ms(100);

/// The suspicion level of each detector at one point in time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SuspicionLevels {
    /// The time of the sample.
    pub at: Time,
    /// The levels in thousandths of each detector's threshold, in the order of [`Method::ALL`].
    pub of: [u16; 6],
}

/// Of so many ticks of the watcher one is kept, where levels rise.
const KEPT: u32 = 8;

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
    pub forgot: bool,
}

/// An event at one process.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ProcessEvent {
    /// The time of the event.
    pub at: Time,
    /// The affected process.
    pub node: NodeId,
    /// The kind of event.
    pub what: ProcessEventKind,
}

/// The kind of a [`ProcessEvent`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ProcessEventKind {
    /// The process crashed.
    Crashed,
    /// The process restarted.
    Restarted,
    /// The process was paused.
    Paused,
    /// The process resumed.
    Resumed,
    /// The process started an election in this term.
    Stood(raft::Term),
    /// The process became the leader of this term.
    Led(raft::Term),
    /// The process stepped down as leader.
    SteppedDown,
}

/// There are never more processes.
const NODES: usize = 9;

/// Where in [`Record::by`] the flips of a method about a pair are.
fn place((by, of): (NodeId, NodeId), method: Method) -> usize {
    (method as usize * NODES + by.index()) * NODES + of.index()
}

impl ProcessEventKind {
    /// What Raft's server says, as far as a picture has it.
    pub fn of_raft(note: raft::Note) -> Option<Self> {
        match note {
            raft::Note::StartedElection { term } => Some(Self::Stood(term)),
            raft::Note::BecameLeader { term } => Some(Self::Led(term)),
            raft::Note::SteppedDown { .. } | raft::Note::Deposed { .. } => Some(Self::SteppedDown),
            _ => None,
        }
    }
}

/// Whether a picture shows it. Clocks tick thirty times a heartbeat, and most ticks do nothing.
pub fn shown(what: &SimEvent<'_, Cluster>) -> bool {
    match what {
        SimEvent::TimedOut(..) => false,
        SimEvent::Noted(_, Note::Raft(note)) => ProcessEventKind::of_raft(*note).is_some(),
        _ => true,
    }
}

impl Record {
    /// What happened up to and including `now`.
    pub fn until(&self, now: Time) -> &[ProcessEvent] {
        &self.moments[..self.moments.partition_point(|moment| moment.at <= now)]
    }

    /// The changes of mind from `from` up to and including `now`.
    pub fn flips_between(&self, from: Time, now: Time) -> &[SuspicionChange] {
        let first = self.flips.partition_point(|flip| flip.at < from);
        let last = self.flips.partition_point(|flip| flip.at <= now);
        &self.flips[first..last.max(first)]
    }

    /// What is cut by hand at `now`.
    pub fn cuts_at(&self, now: Time) -> Option<&BlockedLinks> {
        let place = self.cuts.partition_point(|(at, _)| *at <= now);
        place.checked_sub(1).map(|place| &self.cuts[place].1)
    }

    /// When a process was up: from when, and when it crashed, if it did.
    pub fn lives(&self, node: NodeId) -> Vec<(Time, Option<Time>)> {
        let mut lives = vec![(Time::ZERO, None)];
        for moment in self.moments.iter().filter(|moment| moment.node == node) {
            match (&moment.what, lives.last_mut()) {
                (ProcessEventKind::Crashed, Some(last)) => last.1 = Some(moment.at),
                (ProcessEventKind::Restarted, _) => lives.push((moment.at, None)),
                _ => {}
            }
        }
        lives
    }

    /// Who is down at `now`.
    pub fn down(&self, now: Time) -> NodeSet {
        let place = self.downs.partition_point(|(at, _)| *at <= now);
        place.checked_sub(1).map_or(NodeSet::default(), |place| self.downs[place].1)
    }

    fn of(&self, (by, of): (NodeId, NodeId), method: Method, now: Time) -> &[u32] {
        let Some(all) = self.by.get(place((by, of), method)) else { return &[] };
        &all[..all.partition_point(|index| self.flips[*index as usize].at <= now)]
    }

    /// What `by` said of `of` by a method, as far as `now`; a crash makes it forget.
    pub fn outputs(&self, pair: (NodeId, NodeId), method: Method, now: Time) -> Vec<(Time, bool)> {
        let flips = self.of(pair, method, now).iter().map(|index| &self.flips[*index as usize]);
        flips.map(|flip| (flip.at, flip.note.suspects)).collect()
    }

    /// Whom `by` suspects at `now` by a method, of so many processes.
    pub fn suspects(&self, by: NodeId, method: Method, (nodes, now): (usize, Time)) -> NodeSet {
        let suspects = |of: &NodeId| {
            let last = self.of((by, *of), method, now).last();
            last.is_some_and(|index| self.flips[*index as usize].note.suspects)
        };
        NodeSet::first(nodes).iter().filter(suspects).collect()
    }

    fn flip(&mut self, flip: SuspicionChange) {
        let place = place((flip.by, flip.note.node), flip.note.method);
        if self.by.len() <= place {
            self.by.resize(place + 1, Vec::new());
        }
        self.by[place].push(self.flips.len() as u32);
        self.flips.push(flip);
    }

    /// A process is down or up: what it suspected is forgotten.
    fn life(&mut self, at: Time, node: NodeId, up: bool) {
        let mut down = self.down(at);
        if up {
            down.remove(node);
        } else {
            down.insert(node);
            for method in Method::ALL {
                for of in self.suspects(node, method, (NODES, at)).iter() {
                    let note = monitor::Note { method, node: of, suspects: false };
                    self.flip(SuspicionChange { at, by: node, note, forgot: true });
                }
            }
        }
        self.downs.push((at, down));
    }

    /// How good a method was in the hands of the processes that are up at `now`.
    pub fn quality(&self, nodes: usize, method: Method, now: Time) -> QualityOfService {
        let mut quality = QualityOfService::default();
        let lives: Vec<_> = NodeSet::first(nodes).iter().map(|node| self.lives(node)).collect();
        let up = |node: NodeId| {
            let begun = lives[node.index()].iter().rfind(|(from, _)| *from <= now);
            begun.is_some_and(|(_, crash)| crash.is_none_or(|at| at > now))
        };
        for by in NodeSet::first(nodes).iter().filter(|&by| up(by)) {
            for of in NodeSet::first(nodes).iter().filter(|&of| of != by) {
                let flips = self.outputs((by, of), method, now);
                let lives = &lives[of.index()];
                quality.add(&DetectorTrace { flips: &flips, lives, until: now });
            }
        }
        quality
    }

    /// Messages sent up to `now`, by kind.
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
    watch: HeartbeatMonitor,
    network: Network,
    /// The monitoring and the monitored process whose suspicion levels are sampled.
    pair: (NodeId, NodeId),
    ticked: bool,
    /// The levels at the previous tick, and the number of ticks since a sample was last stored.
    before: Option<(SuspicionLevels, u32)>,
}

impl RecordWriter {
    /// An empty record; of one pair the suspicion over time is kept.
    pub fn new(watch: HeartbeatMonitor, network: Network, pair: (NodeId, NodeId)) -> Self {
        Self { record: Record::default(), watch, network, pair, ticked: false, before: None }
    }

    fn moment(&mut self, at: Time, node: NodeId, what: ProcessEventKind) {
        self.record.moments.push(ProcessEvent { at, node, what });
    }

    fn flip(&mut self, at: Time, by: NodeId, note: monitor::Note) {
        let truth = GroundTruth { network: &self.network, record: &self.record };
        let whole = |link| truth.line(link, at) == LinkState::Good;
        let wrong = note.suspects
            && whole((note.node, by))
            && whole((by, note.node))
            && !self.record.down(at).contains(note.node);
        if wrong {
            self.record.wrong[note.method as usize].get_or_insert(at);
        }
        self.record.flip(SuspicionChange { at, by, note, forgot: false });
    }

    /// Keeps a level, and the one before if that was a peak.
    fn level(&mut self, now: SuspicionLevels) {
        let levels = &mut self.record.levels;
        let ago = match self.before {
            Some((before, ago)) if before.of.iter().zip(now.of).any(|(was, is)| is < *was) => {
                levels.extend(Some(before).filter(|_| ago > 0));
                KEPT
            }
            Some((_, ago)) => ago + 1,
            None => KEPT,
        };
        let ago = if ago >= KEPT { 0 } else { ago };
        levels.extend(Some(now).filter(|_| ago == 0));
        self.before = Some((now, ago));
    }

    fn count(&mut self, at: Time, msg: &Msg) {
        let slot = (at.as_us() / SLOT.as_us()) as usize;
        if self.record.sent.len() <= slot {
            self.record.sent.resize(slot + 1, [0; 3]);
        }
        let kind = match msg {
            Msg::Watch(monitor::Msg::Swim(_)) => 1,
            Msg::Watch(_) => 0,
            Msg::Raft(_) => 2,
        };
        self.record.sent[slot][kind] += 1;
    }
}

impl Observer<Cluster> for RecordWriter {
    fn on_event(&mut self, at: Time, what: &SimEvent<'_, Cluster>) {
        match what {
            SimEvent::Sent(flight) => self.count(at, &flight.msg),
            SimEvent::TimedOut(node, Timer::Watch(_), _) => self.ticked |= *node == self.pair.0,
            SimEvent::Noted(by, Note::Watch(note)) => self.flip(at, *by, *note),
            SimEvent::Noted(node, Note::Raft(note)) => {
                ProcessEventKind::of_raft(*note)
                    .into_iter()
                    .for_each(|what| self.moment(at, *node, what));
            }
            SimEvent::Crashed(node) => {
                self.record.life(at, *node, false);
                self.moment(at, *node, ProcessEventKind::Crashed);
            }
            SimEvent::Restarted(node, _) => {
                self.record.life(at, *node, true);
                self.moment(at, *node, ProcessEventKind::Restarted);
            }
            SimEvent::Paused(node) => self.moment(at, *node, ProcessEventKind::Paused),
            SimEvent::Resumed(node) => self.moment(at, *node, ProcessEventKind::Resumed),
            SimEvent::Rewired(cuts) => self.record.cuts.push((at, (*cuts).clone())),
            _ => {}
        }
    }

    fn on_step(&mut self, world: &World<Cluster>, node: NodeId) {
        if !std::mem::take(&mut self.ticked) || node != self.pair.0 {
            return;
        }
        if let Some(state) = world.state(node) {
            let level = |method| state.watch.level_milli(&self.watch, method, self.pair.1);
            let of = Method::ALL.map(|method| level(method).min(u16::MAX.into()) as u16);
            self.level(SuspicionLevels { at: world.now(), of });
        }
    }
}

/// A position in a [`Record`], to which the writer can rewind.
#[derive(Clone)]
pub struct RecordPosition {
    lengths: [usize; 6],
    wrong: [Option<Time>; 6],
    /// The message counts of the slot that was being filled.
    slot: Option<[u32; 3]>,
    before: Option<(SuspicionLevels, u32)>,
}

impl Recorder<Cluster> for RecordWriter {
    type Position = RecordPosition;

    fn position(&self) -> RecordPosition {
        let r = &self.record;
        let lengths = [
            r.flips.len(),
            r.moments.len(),
            r.levels.len(),
            r.cuts.len(),
            r.sent.len(),
            r.downs.len(),
        ];
        RecordPosition {
            lengths,
            wrong: r.wrong,
            slot: r.sent.last().copied(),
            before: self.before,
        }
    }

    fn rewind_to(&mut self, page: &RecordPosition) {
        let [flips, moments, levels, cuts, sent, downs] = page.lengths;
        let r = &mut self.record;
        r.flips.truncate(flips);
        for of in &mut r.by {
            of.truncate(of.partition_point(|index| (*index as usize) < flips));
        }
        r.downs.truncate(downs);
        r.wrong = page.wrong;
        r.moments.truncate(moments);
        r.levels.truncate(levels);
        r.cuts.truncate(cuts);
        r.sent.truncate(sent);
        if let (Some(last), Some(slot)) = (r.sent.last_mut(), page.slot) {
            *last = slot;
        }
        (self.ticked, self.before) = (false, page.before);
    }
}
