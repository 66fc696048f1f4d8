//! Chandra and Toueg's rotating-coordinator protocol with a ◇S failure detector, as a game. The
//! scheduler picks the next message, and also decides when a process suspects its coordinator.
//!
//! A process consults its detector only while it waits for a proposal, so a suspicion can only make
//! it abandon the current coordinator. Until the detector is accurate, any coordinator can be
//! suspected at any time. From then on, the first process that has not crashed is never suspected.
//! ◇S promises no more than that (Chandra and Toueg 1996, section 2.4: strong completeness,
//! eventual weak accuracy).
//!
//! The model checker sees only a configuration's canonical [`key`], which is called `encoded` in
//! the trait methods. The game stores the first configuration that it finds for each key.

use super::execution::Execution;
use super::fault_model::{FaultModel, ProcessState};
use super::game::{Delivery, Game, PROCESSES, Payload, detector, nodes};
use super::protocol::{Msg, Protocol, ProtocolView, message_disposition, suspicion};

use machine::{Effect, Effects, Event, Machine, NodeId};
use model_checker::{ActionStatus, Actor, Disposition, Model, StateInfo, Successors};
use protocols::consensus::Consensus;
use protocols::consensus::chandra_toueg::{ChandraToueg, Message, State};
use protocols::detector::Detector;
use std::collections::BTreeMap;

/// The maximum number of rounds by which a process may lead the slowest one. Without a bound, two
/// processes could run rounds forever without the third. The bound does not change which values a
/// configuration can decide (see the tests). It is unnecessary after a crash, because the two
/// remaining processes wait for each other.
const ROUND_LEAD_MAX: u32 = 1;

/// Added to a recent timestamp in a key, to keep it apart from the ranks of old timestamps. At most
/// three processes and six messages carry a timestamp, so ranks stay below this offset.
const RECENT_STAMP_OFFSET: u32 = 16;

/// Set in the first word of an undecided key, so that it differs from every set of decided values.
const UNDECIDED_TAG: u32 = 8;

/// The game for Chandra and Toueg's protocol, whose moves are deliveries and suspicions.
pub struct DetectorGame {
    /// One machine for each input vector.
    starts: Vec<FaultModel<ChandraToueg>>,
    /// The process that crashed before its first step, if any.
    dead: Option<NodeId>,
    /// [`ROUND_LEAD_MAX`], or `None` if the game needs no bound.
    max_lead: Option<u32>,
    configs_by_key: BTreeMap<Vec<u32>, Config>,
}

/// A message in flight, as sender, receiver and message.
type Envelope = (NodeId, NodeId, Message);

/// A configuration: the states of the processes, the messages in flight and the detector's phase.
#[derive(Clone)]
struct Config {
    processes: Vec<ProcessState<ChandraToueg>>,
    /// The messages that can still be processed, sorted.
    messages: Vec<Envelope>,
    /// True once the failure detector is accurate.
    accurate: bool,
}

/// An event at one process.
#[derive(Clone, Copy, PartialEq, Eq)]
enum ProcessEvent {
    /// A message arrives.
    Deliver(Envelope),
    /// The process suspects its coordinator.
    Suspect(NodeId),
}

impl ProcessEvent {
    fn process(self) -> NodeId {
        match self {
            Self::Deliver((_, to, _)) | Self::Suspect(to) => to,
        }
    }
}

impl Config {
    fn state(&self, node: NodeId) -> Option<&State> {
        self.processes[node.index()].as_ref().map(|alive| &alive.state)
    }

    fn states(&self) -> impl Iterator<Item = &State> + Clone {
        self.processes.iter().flatten().map(|alive| &alive.state)
    }

    /// Returns the decided values as a bit set.
    fn decided(&self) -> u8 {
        let decided = self.states().filter_map(ChandraToueg::decision);
        decided.fold(0, |all, value| all | 1 << value)
    }

    /// Returns the number of rounds by which the fastest process leads the slowest.
    fn round_lead(&self) -> u32 {
        let rounds = self.states().map(State::round);
        let (least, most) = (rounds.clone().min(), rounds.max());
        least.zip(most).map_or(0, |(least, most)| most - least)
    }

    fn message_disposition(&self, (_, to, msg): &Envelope) -> Disposition {
        self.state(*to).map_or(Disposition::Never, |state| message_disposition(state, msg))
    }
}

impl DetectorGame {
    /// Creates the game, with an initial configuration for every input vector.
    #[must_use]
    pub fn new(dead: Option<NodeId>) -> Self {
        let start = |inputs| {
            let inner = ChandraToueg { inputs, detector: Detector::Commanded };
            FaultModel { inner, synchronous: None, dead }
        };
        let starts = checked_models::input_vectors(PROCESSES).into_iter().map(start).collect();
        let max_lead = dead.is_none().then_some(ROUND_LEAD_MAX);
        Self { starts, dead, max_lead, configs_by_key: BTreeMap::new() }
    }

    /// Returns a machine for taking steps. Any will do, because inputs are read only at boot.
    fn machine(&self) -> &FaultModel<ChandraToueg> {
        &self.starts[0]
    }

    /// Returns the enabled events, ignoring the bound on rounds.
    fn enabled_events(&self, config: &Config) -> Vec<ProcessEvent> {
        if config.decided() != 0 {
            return Vec::new();
        }
        let deliverable = config
            .messages
            .iter()
            .filter(|sent| config.message_disposition(sent) == Disposition::Now);
        let mut events: Vec<ProcessEvent> =
            deliverable.copied().map(ProcessEvent::Deliver).collect();
        let trusted = self.trusted();
        for node in nodes() {
            let Some(state) = config.state(node) else { continue };
            let coordinator = self.machine().inner.coordinator(state.round());
            let is_trusted = config.accurate && Some(coordinator) == trusted;
            if state.waits_for_coordinator() && !is_trusted {
                events.push(ProcessEvent::Suspect(node));
            }
        }
        events
    }

    /// Returns the enabled events that respect the bound on rounds, with their successors. The
    /// model checker's action numbers are indices into this list.
    fn allowed(&self, config: &Config) -> Vec<(ProcessEvent, Config)> {
        let moves = self.enabled_events(config).into_iter();
        let moves =
            moves.map(|process_event| (process_event, self.successor(config, process_event)));
        let within_bound =
            |next: &Config| self.max_lead.is_none_or(|max_lead| next.round_lead() <= max_lead);
        moves.filter(|(_, next)| within_bound(next)).collect()
    }

    fn successor(&self, config: &Config, process_event: ProcessEvent) -> Config {
        let mut next = config.clone();
        let me = process_event.process();
        let mut events = Vec::new();
        match process_event {
            ProcessEvent::Deliver(sent @ (from, _, msg)) => {
                next.messages.retain(|other| *other != sent);
                events.push(Event::Message { from, msg });
            }
            ProcessEvent::Suspect(_) => {
                let commands =
                    config.state(me).map(|state| suspicion(&self.machine().inner, state));
                events.extend(commands.into_iter().flatten().map(Event::Command));
            }
        }
        for event in events {
            let mut out = Effects::default();
            self.machine().step(me, &mut next.processes[me.index()], event, &mut out);
            send(&mut next, me, out);
        }
        next
    }

    /// Adds a successor, and stores its configuration if its key is new.
    fn push(&mut self, config: Config, by: Actor, out: &mut Successors) {
        let key = key(&config);
        out.push(&key, by);
        self.configs_by_key.entry(key).or_insert(config);
    }
}

/// Adds a step's messages to the network, and drops those that can never be processed.
fn send(config: &mut Config, me: NodeId, mut out: Effects<FaultModel<ChandraToueg>>) {
    for effect in out.drain() {
        if let Effect::Send { to, msg } = effect {
            config.messages.push((me, to, msg));
        }
    }
    let messages = std::mem::take(&mut config.messages);
    let kept =
        messages.into_iter().filter(|sent| config.message_disposition(sent) != Disposition::Never);
    config.messages = kept.collect();
    config.messages.sort_unstable();
}

/// Returns the canonical key of a configuration. Configurations with equal keys behave alike.
///
/// Rounds are counted from the slowest process, in whole rotations so that the coordinator stays
/// the same. An estimate's timestamp matters only by its order relative to other timestamps and to
/// future rounds, so old timestamps are replaced by their rank.
///
/// A decision ends the game, so the key of a decided configuration is just the decided values. Any
/// other key has one word for the detector, one for each process and one for each message:
///
/// | Bits    | 16 and up | 8 to 15   | 4 to 7           | 1 to 3 | 0     |
/// |---------|-----------|-----------|------------------|--------|-------|
/// | Process | round     | timestamp | phase, from 1    |        | value |
/// | Message | round     | timestamp | sender, receiver | kind   | value |
///
/// The word of the crashed process is 0.
fn key(config: &Config) -> Vec<u32> {
    let decided = u32::from(config.decided());
    if decided != 0 {
        return vec![decided];
    }
    let slowest_round = config.states().map(State::round).min().unwrap_or(1);
    // The last round of the last rotation that every process has completed.
    let base = (slowest_round - 1) / u32::from(PROCESSES) * u32::from(PROCESSES);
    let stamps = config.states().map(State::estimate).map(|(_, since)| since);
    let message_stamps = config.messages.iter().filter_map(|(_, _, msg)| match msg {
        Message::Estimate(_, _, since) => Some(*since),
        _ => None,
    });
    let mut old_stamps: Vec<u32> =
        stamps.chain(message_stamps).filter(|since| *since <= base).collect();
    old_stamps.sort_unstable();
    old_stamps.dedup();
    let stamp = |since: u32| match old_stamps.iter().position(|old_stamp| *old_stamp == since) {
        Some(rank) => rank as u32,
        None => since - base + RECENT_STAMP_OFFSET,
    };
    let encode_process = |process_state: &ProcessState<ChandraToueg>| {
        let Some(alive) = process_state else { return 0 };
        let (value, since) = alive.state.estimate();
        let phase = alive.state.phase() as u32 + 1;
        (alive.state.round() - base) << 16 | stamp(since) << 8 | phase << 4 | u32::from(value)
    };
    let encode_message = |(from, to, msg): &Envelope| {
        let (kind, round, value, since) = match msg {
            Message::Estimate(round, value, since) => (0, *round, *value, stamp(*since)),
            Message::Propose(round, value) => (1, *round, *value, 0),
            Message::Ack(round) => (2, *round, 0, 0),
            Message::Nack(round) => (3, *round, 0, 0),
            Message::Decide(_) | Message::Alive => (4, base, 0, 0),
        };
        let pair = u32::from(from.0) << 2 | u32::from(to.0);
        (round - base) << 16 | since << 8 | pair << 4 | kind << 1 | u32::from(value)
    };
    let mut encoded = vec![UNDECIDED_TAG | u32::from(config.accurate)];
    encoded.extend(config.processes.iter().map(encode_process));
    encoded.extend(config.messages.iter().map(encode_message));
    let first_message = 1 + usize::from(PROCESSES);
    encoded[first_message..].sort_unstable();
    encoded
}

impl Model for DetectorGame {
    fn initial(&mut self, out: &mut Successors) {
        for machine in self.starts.clone() {
            let mut config =
                Config { processes: Vec::new(), messages: Vec::new(), accurate: false };
            let mut sent = Vec::new();
            for node in nodes() {
                let mut effects = Effects::default();
                config.processes.push(machine.boot(node, Default::default(), &mut effects));
                sent.push((node, effects));
            }
            // `send` reads the receiver's state, so all processes must have booted first.
            sent.into_iter().for_each(|(node, effects)| send(&mut config, node, effects));
            self.push(config, Actor::ENVIRONMENT, out);
        }
    }

    fn expand(&mut self, encoded: &[u32], out: &mut Successors) {
        let config = self.configs_by_key[encoded].clone();
        for (process_event, next) in self.allowed(&config) {
            self.push(next, Actor::process(process_event.process().0), out);
        }
        // One more action, after the allowed events, makes the detector accurate.
        if !config.accurate && config.decided() == 0 {
            self.push(Config { accurate: true, ..config }, Actor::ENVIRONMENT, out);
        }
    }

    fn inspect(&mut self, encoded: &[u32]) -> StateInfo {
        let decided = self.configs_by_key[encoded].decided();
        StateInfo { decided, holds: 0, end: decided != 0 }
    }

    fn processes(&self) -> u8 {
        PROCESSES
    }

    fn describe(&mut self, encoded: &[u32], action: u32) -> String {
        let Delivery { to, from, .. } = self.delivery(encoded, action);
        super::game::event(to, from)
    }

    /// Returns the status of action `event` after action `taken` has happened first.
    fn action_status(&mut self, encoded: &[u32], taken: u32, event: u32) -> ActionStatus {
        let config = self.configs_by_key[encoded].clone();
        let allowed = self.allowed(&config);
        let (Some((taken, next)), Some((event, _))) =
            (allowed.get(taken as usize), allowed.get(event as usize))
        else {
            return ActionStatus::Unknown;
        };
        let is_pending = |process_event: &ProcessEvent| match process_event {
            ProcessEvent::Deliver(sent) => next.messages.contains(sent),
            // After the process has taken a step, it would suspect a different coordinator.
            ProcessEvent::Suspect(node) => taken.process() != *node,
        };
        match self.allowed(next).iter().position(|(process_event, _)| process_event == event) {
            _ if taken == event => ActionStatus::Unknown,
            _ if !is_pending(event) => ActionStatus::Void,
            Some(action) => ActionStatus::Pending(action as u32),
            None => ActionStatus::Unknown,
        }
    }
}

impl Game for DetectorGame {
    fn delivery(&mut self, encoded: &[u32], action: u32) -> Delivery {
        let config = &self.configs_by_key[encoded];
        // The only action beyond the allowed events is the one that makes the detector accurate.
        let clock = || Delivery::clock(NodeId(0));
        self.allowed(config).get(action as usize).map_or_else(clock, |(process_event, _)| {
            match process_event {
                ProcessEvent::Deliver((from, to, msg)) => {
                    let payload = Payload::Message(Msg::ChandraToueg(*msg));
                    Delivery { to: *to, from: *from, outcome: 0, payload }
                }
                ProcessEvent::Suspect(to) => {
                    let round = config.state(*to).map_or(1, State::round);
                    let suspect = self.machine().inner.coordinator(round);
                    let payload = Payload::Suspicion { is_correct: self.dead == Some(suspect) };
                    Delivery { to: *to, from: detector(suspect), outcome: 0, payload }
                }
            }
        })
    }

    /// Rounds are not counted: this game's probability curves count deliveries instead.
    fn completed_rounds(&mut self, _encoded: &[u32]) -> u32 {
        0
    }

    fn max_round_lead(&self) -> Option<u32> {
        self.max_lead
    }

    fn trusted(&self) -> Option<NodeId> {
        nodes().find(|node| Some(*node) != self.dead)
    }

    fn start(&self, inputs: u32) -> Execution {
        let inner = Protocol::ChandraToueg(self.starts[inputs as usize].inner.clone());
        let machine = FaultModel { inner, synchronous: None, dead: self.dead };
        Execution::start(machine, ProtocolView::ChandraToueg, usize::from(PROCESSES))
    }
}

#[cfg(test)]
mod tests;
