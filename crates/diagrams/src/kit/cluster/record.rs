//! The record of a cluster's run, which is written once while the run is simulated.

use super::store::{self, Cluster, ObservableStore, World, Write};
use check::analysis::evidence::{Event, Ledger};
use machine::{NodeId, NodeSet, Time};
use protocols::store::client::{ClientNote, Key, Note, Op, OpId, Outcome, Value, WireMessage};
use protocols::store::modes::Mode;
use sim::{Observer, ProcessState, Recorder, SimEvent};

/// The data that checks and views need from a cluster's run, in time order.
#[derive(Clone, Debug, Default)]
pub struct Record {
    /// The values of each read that returned several siblings.
    pub siblings: Vec<(OpId, [Value; 4])>,
    /// The clients' invocations and returns.
    pub history: Vec<(Time, ClientNote)>,
    /// All other events, such as crashes and elections.
    // RENAME moments events
    pub moments: Vec<RecordedEvent>,
    /// The events about leases and votes, if the store has any.
    pub evidence: Vec<(Time, Event)>,
    /// The initial connectivity and each change to it.
    // RENAME wirings connectivity_changes
    pub wirings: Vec<Connectivity>,
    /// The time of each heal, and the time at which all replicas had converged afterwards.
    // RENAME healings heals
    pub healings: Vec<(Time, Option<Time>)>,
    /// The acknowledged writes that no replica holds any more, with the time of each loss.
    // RENAME lost lost_writes
    pub lost: Vec<(Time, OpId, Value)>,
    /// The indices in `history` at which a client gave up although no server owed it a response.
    /// The request or its response was lost in the network.
    // RENAME astray lost_in_network
    pub astray: Vec<u32>,
    /// The first violation of each invariant.
    pub violations: Vec<(Time, InvariantViolation)>,
    /// The number of times that the record was rewound.
    pub rewinds: u32,
}

impl Record {
    /// Returns the ledger of the lease and vote events up to `now`.
    pub fn evidence_at(&self, now: Time) -> Ledger {
        Ledger::from_events(&self.evidence[..self.evidence.partition_point(|(at, _)| *at <= now)])
    }

    /// Returns the periods in which a process was paused or down, truncated at `now`. The flag is
    /// true if the process was down.
    // RENAME absences outages
    pub fn absences(&self, now: Time) -> Vec<(NodeId, (Time, Time), bool)> {
        let mut outages: Vec<(NodeId, (Time, Time), bool)> = Vec::new();
        for event in self.moments.iter().take_while(|event| event.at <= now) {
            let open =
                outages.iter_mut().rfind(|(node, (_, end), _)| *node == event.node && *end == now);
            match event.what {
                EventKind::Crashed
                | EventKind::Paused
                | EventKind::Restarted(_)
                | EventKind::Resumed => {
                    open.into_iter().for_each(|(_, (_, end), _)| *end = event.at);
                }
                _ => {}
            }
            if let EventKind::Crashed | EventKind::Paused = event.what {
                let is_down = event.what == EventKind::Crashed;
                outages.push((event.node, (event.at, now), is_down));
            }
        }
        outages
    }
}

/// A violation of an invariant.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct InvariantViolation {
    /// The id of the invariant.
    pub id: &'static str,
    /// A description of the witness.
    pub why: String,
}

/// The connectivity of the network from some time on.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Connectivity {
    /// The time from which this connectivity applies.
    pub at: Time,
    /// True if any link is cut.
    // RENAME cut is_partitioned
    pub cut: bool,
    /// The groups of servers that can reach each other, largest first.
    pub components: Vec<NodeSet>,
}

/// An event at one process.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RecordedEvent {
    /// The time of the event.
    pub at: Time,
    /// The process at which the event happened.
    pub node: NodeId,
    /// The kind of event.
    // RENAME what kind
    pub what: EventKind,
}

/// The kinds of event that are reported to the reader.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum EventKind {
    /// The process crashed.
    Crashed,
    /// The process restarted. The flag is true if its disk was lost.
    Restarted(bool),
    /// The process was paused.
    Paused,
    /// The process resumed.
    Resumed,
    /// The server became a candidate in this term.
    // RENAME Stood StartedElection
    Stood(u32),
    /// The server won the election of this term.
    // RENAME Led BecameLeader
    Led(u32),
    /// The leader stepped down.
    SteppedDown,
    /// The leader stepped down, because this server has this higher term.
    Deposed(NodeId, u32),
    /// The server answered a read with several siblings.
    Siblings(OpId, [Value; 4]),
    /// A link was cut or healed.
    // RENAME Rewired ConnectivityChanged
    Rewired,
    /// The server changed its mode, based on the set of servers that it had recently heard from.
    // RENAME Entered ModeChanged
    Entered(Mode, NodeSet),
    /// The service with this index in front of the server changed its mode, based on the outcomes
    /// of its calls.
    // RENAME Called ServiceModeChanged
    Called(u8, Mode),
    /// An event that is only described in the event log.
    // RENAME Said Notable
    Said(String),
    /// A routine event, such as a read repair. It is a minor line in the event log.
    // RENAME Tended Routine
    Tended(String),
}

impl EventKind {
    /// Returns true if the event is a minor line in the event log.
    pub fn is_minor(&self) -> bool {
        matches!(self, Self::Siblings(..) | Self::Tended(_))
    }
}

/// The observer that writes the record of a run and checks the store's invariants after every step.
pub struct RecordWriter<S: ObservableStore> {
    /// The record so far.
    pub record: Record,
    store: S,
    servers: NodeSet,
    state: WriterState<S>,
}

/// The state that the writer keeps between steps.
#[derive(Clone)]
struct WriterState<S: ObservableStore> {
    ghost: S::Ghost,
    /// The convergence goal of the latest heal, until the replicas reach it.
    goal: Option<S::Goal>,
    /// The writes that are waiting for a response, at most one for each client.
    writes: Vec<Write>,
    /// The acknowledged writes that are monitored for loss.
    acknowledged: Vec<AcknowledgedWrite>,
    /// The requests that reached a server and have had no successful response yet.
    owed: Vec<OpId>,
    /// The time of a heal for which the convergence goal has not been computed yet.
    healed: Option<Time>,
    last_check: Time,
}

/// An acknowledged write that also represents its client's earlier writes to the same key. It was
/// made with knowledge of those writes, so they cannot be lost before it is.
#[derive(Clone, Copy)]
struct AcknowledgedWrite {
    write: Write,
    /// The operation number of the earliest write that this one represents.
    since: u32,
    /// True if the client has written the key again.
    is_superseded: bool,
}

impl AcknowledgedWrite {
    fn has_client_and_key(&self, id: OpId, key: Key) -> bool {
        let (write_id, write_key, _) = self.write;
        write_id.client == id.client && write_key == key
    }
}

/// The interval between the checks for convergence and for lost writes.
const CHECK_INTERVAL: Time = Time::ms(5);

impl<S: ObservableStore> RecordWriter<S> {
    /// Creates a writer with an empty record for a run of `store` on `servers`.
    pub fn new(store: S, servers: NodeSet) -> Self {
        let state = WriterState {
            ghost: store.ghost(),
            goal: None,
            writes: Vec::new(),
            acknowledged: Vec::new(),
            owed: Vec::new(),
            healed: None,
            last_check: Time::ZERO,
        };
        let first = Connectivity { at: Time::ZERO, cut: false, components: vec![servers] };
        let record = Record { wirings: vec![first], ..Record::default() };
        Self { record, store, servers, state }
    }

    fn record_event(&mut self, at: Time, node: NodeId, kind: EventKind) {
        self.record.moments.push(RecordedEvent { at, node, what: kind });
    }

    fn record_client_note(&mut self, at: Time, note: ClientNote) {
        self.record.history.push((at, note));
        let state = &mut self.state;
        match note {
            ClientNote::Invoked(id, Op::Write(key, value)) => state.writes.push((id, key, value)),
            ClientNote::Returned(id, outcome) => {
                if outcome == Outcome::Unknown && !state.owed.contains(&id) {
                    self.record.astray.push(self.record.history.len() as u32 - 1);
                }
                // A client never has two requests at a time.
                state.owed.retain(|owed| owed.client != id.client);
                let Some(index) = state.writes.iter().position(|write| write.0 == id) else {
                    return;
                };
                let write = state.writes.swap_remove(index);
                if outcome == Outcome::Written {
                    let old = state
                        .acknowledged
                        .iter_mut()
                        .filter(|old| old.has_client_and_key(id, write.1));
                    old.for_each(|old| old.is_superseded = true);
                    state.acknowledged.push(AcknowledgedWrite {
                        write,
                        since: id.number,
                        is_superseded: false,
                    });
                }
            }
            ClientNote::Invoked(..) => {}
        }
    }

    /// Updates the owed responses when a request reaches a server or a server sends a response.
    fn track_owed_response(&mut self, msg: &store::Msg<S>) {
        let owed = &mut self.state.owed;
        match msg {
            WireMessage::Request(id, ..) if !owed.contains(id) => owed.push(*id),
            WireMessage::Response(id, Outcome::Written | Outcome::Read(..), _) => {
                owed.retain(|owed| owed != id);
            }
            _ => {}
        }
    }

    fn record_connectivity(&mut self, at: Time, blocked: &sim::BlockedLinks) {
        let mut components = blocked.components(self.servers);
        machine::sort_by_key(&mut components, |component| std::cmp::Reverse(component.len()));
        let was_partitioned =
            self.record.wirings.last().is_some_and(|connectivity| connectivity.cut);
        let is_partitioned = blocked.any();
        self.state.healed = (was_partitioned && !is_partitioned).then_some(at);
        if self.state.healed.is_some() {
            self.record.healings.push((at, None));
        }
        if is_partitioned {
            self.state.goal = None;
        }
        self.record.wirings.push(Connectivity { at, cut: is_partitioned, components });
        self.record_event(at, NodeId(0), EventKind::Rewired);
    }

    /// Checks that the replicas have converged since the last heal, and looks for lost writes.
    fn check_convergence_and_durability(&mut self, world: &World<S>) {
        let now = world.now();
        self.state.last_check = now;
        if self.state.healed.take().is_some() {
            self.state.goal = Some(self.store.convergence_goal(&|node| store::server(world, node)));
        }
        let goal = self.state.goal.take();
        if let Some(goal) = goal {
            if self.store.has_converged(&goal, &|node| store::server(world, node)) {
                if let Some((_, converged)) = self.record.healings.last_mut() {
                    *converged = Some(now);
                }
            } else {
                self.state.goal = Some(goal);
            }
        }
        self.detect_lost_writes(world);
    }

    /// Records each acknowledged write that no server holds any more.
    fn detect_lost_writes(&mut self, world: &World<S>) {
        let (servers, ghost) = (self.servers, &self.state.ghost);
        let held = |writes: &[Write]| {
            let holds_all = |node| {
                writes
                    .iter()
                    .all(|&write| store::holds_write::<S>(ghost, world.process_state(node), write))
            };
            servers.iter().any(holds_all)
        };
        let acknowledged = &mut self.state.acknowledged;
        merge_superseded(acknowledged, &held);
        let mut index = 0;
        while let Some(&AcknowledgedWrite { write, since, .. }) = acknowledged.get(index) {
            if held(&[write]) {
                index += 1;
                continue;
            }
            acknowledged.remove(index);
            let mut record_loss =
                |(id, _, value): Write| self.record.lost.push((world.now(), id, value));
            record_loss(write);
            // The earlier writes that this one represented may be lost too. The newest one that is
            // still held takes its place.
            let mut before = written_before(&self.record.history, write, since);
            let newest_held = before.by_ref().find(|&earlier| {
                let is_held = held(&[earlier]);
                if !is_held {
                    record_loss(earlier);
                }
                is_held
            });
            if let Some(write) = newest_held {
                acknowledged.insert(index, AcknowledgedWrite { write, since, is_superseded: true });
                index += 1;
            }
        }
    }
}

/// Merges each superseded write into its client's next write to the key, once a server holds both.
fn merge_superseded(acknowledged: &mut Vec<AcknowledgedWrite>, held: &dyn Fn(&[Write]) -> bool) {
    let mut index = 0;
    while let Some(&old) = acknowledged.get(index) {
        let (id, key, _) = old.write;
        let mut next = acknowledged[index + 1..].iter_mut().filter(|_| old.is_superseded);
        match next.find(|new| new.has_client_and_key(id, key)) {
            Some(next) if held(&[old.write, next.write]) => {
                next.since = old.since;
                acknowledged.remove(index);
            }
            _ => index += 1,
        }
    }
}

/// Returns a client's acknowledged writes to `key` that precede the write `before`, newest first,
/// back to the operation number `since`.
fn written_before(
    history: &[(Time, ClientNote)],
    (before, key, _): Write,
    since: u32,
) -> impl Iterator<Item = Write> {
    // Going backwards, an acknowledgement (`None`) comes just before its invocation (`Some`).
    let client_notes = history.iter().rev().filter_map(move |(_, note)| match note {
        ClientNote::Invoked(id, op) if id.client == before.client => Some((*id, Some(*op))),
        ClientNote::Returned(id, Outcome::Written) if id.client == before.client => {
            Some((*id, None))
        }
        _ => None,
    });
    let earlier = client_notes.skip_while(move |(id, _)| id.number >= before.number);
    let mut acknowledged = None;
    earlier.take_while(move |(id, _)| id.number >= since).filter_map(move |(id, op)| match op {
        None => {
            acknowledged = Some(id);
            None
        }
        Some(Op::Write(written_key, value)) if written_key == key && acknowledged == Some(id) => {
            Some((id, key, value))
        }
        Some(_) => None,
    })
}

impl<S: ObservableStore> Observer<Cluster<S>> for RecordWriter<S> {
    fn on_event(&mut self, at: Time, event: &SimEvent<'_, Cluster<S>>) {
        match event {
            SimEvent::Noted(_, Note::Client(note)) => self.record_client_note(at, *note),
            SimEvent::Noted(node, Note::Server(note)) => {
                self.record.evidence.extend(S::evidence(*node, note).map(|event| (at, event)));
                match S::event_kind(note) {
                    Some(EventKind::Siblings(op, values)) => {
                        self.record.siblings.push((op, values));
                    }
                    Some(kind) => self.record_event(at, *node, kind),
                    None => {}
                }
            }
            SimEvent::Crashed(node) => {
                if !self.record.evidence.is_empty() {
                    self.record.evidence.push((at, Event::Resigned(*node)));
                }
                self.record_event(at, *node, EventKind::Crashed);
            }
            SimEvent::Restarted(node, wiped) => {
                self.record_event(at, *node, EventKind::Restarted(*wiped));
            }
            SimEvent::Paused(node) => self.record_event(at, *node, EventKind::Paused),
            SimEvent::Resumed(node) => self.record_event(at, *node, EventKind::Resumed),
            SimEvent::Rewired(blocked) => self.record_connectivity(at, blocked),
            SimEvent::Sent(flight) if matches!(flight.msg, WireMessage::Response(..)) => {
                self.track_owed_response(&flight.msg);
            }
            SimEvent::Arrived(flight) if matches!(flight.msg, WireMessage::Request(..)) => {
                self.track_owed_response(&flight.msg);
            }
            SimEvent::Missed(_)
            | SimEvent::Sent(_)
            | SimEvent::Arrived(_)
            | SimEvent::Lost(..)
            | SimEvent::TimedOut(..) => {}
        }
    }

    fn on_step(&mut self, world: &World<S>, node: NodeId) {
        let servers = |id| store::server(world, id);
        for violation in self.store.check_invariants(&mut self.state.ghost, &servers, node) {
            if self.record.violations.iter().all(|(_, before)| before.id != violation.id) {
                self.record.violations.push((world.now(), violation));
            }
        }
        let crashed = matches!(world.process_state(node), ProcessState::Down(_));
        if world.now() >= self.state.last_check + CHECK_INTERVAL
            || crashed
            || self.state.healed.is_some()
        {
            self.check_convergence_and_durability(world);
        }
    }
}

/// A position to which the writer can be rewound: the length of each list in the record, and the
/// writer's own state.
#[derive(Clone)]
pub struct RecordPosition<S: ObservableStore> {
    lengths: [usize; 9],
    is_converging: bool,
    state: WriterState<S>,
}

/// The largest number of invocations and returns in a record. Together with the checker's data,
/// they take about 200 MB.
pub const HISTORY_MAX: usize = 1_000_000;

impl<S: ObservableStore> Recorder<Cluster<S>> for RecordWriter<S> {
    type Position = RecordPosition<S>;

    fn is_full(&self) -> bool {
        self.record.history.len() >= HISTORY_MAX
    }

    fn position(&self) -> RecordPosition<S> {
        let record = &self.record;
        RecordPosition {
            lengths: [
                record.history.len(),
                record.moments.len(),
                record.wirings.len(),
                record.healings.len(),
                record.lost.len(),
                record.violations.len(),
                record.siblings.len(),
                record.astray.len(),
                record.evidence.len(),
            ],
            is_converging: record.healings.last().is_some_and(|(_, converged)| converged.is_none()),
            state: self.state.clone(),
        }
    }

    fn rewind_to(&mut self, position: &RecordPosition<S>) {
        let record = &mut self.record;
        let [
            history,
            events,
            changes,
            heals,
            lost,
            violations,
            siblings,
            lost_in_network,
            evidence,
        ] = position.lengths;
        record.history.truncate(history);
        record.moments.truncate(events);
        record.wirings.truncate(changes);
        record.healings.truncate(heals);
        record.lost.truncate(lost);
        record.violations.truncate(violations);
        record.siblings.truncate(siblings);
        record.astray.truncate(lost_in_network);
        record.evidence.truncate(evidence);
        if let Some((_, converged)) = record.healings.last_mut().filter(|_| position.is_converging)
        {
            *converged = None;
        }
        record.rewinds += 1;
        self.state = position.state.clone();
    }
}
