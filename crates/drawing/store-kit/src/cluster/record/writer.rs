//! The observer that writes the record, and checks invariants, convergence and durability while the
//! run is simulated.
//!
//! - Invariants are checked after every step.
//! - When a partition heals, the store derives a *goal* from the replicas' states. They have
//!   converged once they reach that goal.
//! - An acknowledged write is lost once no server *holds* it, that is, stores it or a later write
//!   that was made with knowledge of it. To keep this check cheap, a client's successive writes to
//!   a key are merged, and only the newest is monitored.

use super::tracker::Tracker;
use super::{Circumstance, Connectivity, Failure, Hop, Record, StoreEvent};
use crate::cluster::sketch::stores::payload;
use crate::cluster::store::{self, Cluster, MessageKind, ObservableStore, World, Write};
use crate::cluster::text;
use consistency::analysis::evidence::Event;
use machine::{NodeId, NodeSet, Time};
use protocols::store::client::{ClientNote, Key, Note, Op, OpId, Outcome, WireMessage};
use protocols::store::reason::Reason;
use sim::{BlockedLinks, LossReason, Observer, ProcessState, Recorder, SimEvent};

/// The interval between the checks for convergence and for lost writes.
pub const CHECK_INTERVAL: Time = Time::ms(5);

/// The largest number of invocations and returns in a record. Together with their causes and the
/// checker's data, they take about 250 MB.
pub const HISTORY_MAX: usize = 1_000_000;

/// The observer that writes the record of a run and checks the store's invariants after every step.
pub struct RecordWriter<S: ObservableStore> {
    /// The record so far.
    pub record: Record,
    /// True if the record includes the messages.
    pub logs_messages: bool,
    /// False if only the messages, the faults and the requests matter, so that no state is checked.
    checks_states: bool,
    /// The processes that have stepped since their last sample, if the record includes shown states.
    pub(super) unsampled: Option<NodeSet>,
    store: S,
    servers: NodeSet,
    state: WriterState<S>,
}

/// The state that the writer keeps between steps.
#[derive(Clone)]
struct WriterState<S: ObservableStore> {
    /// The history variables that the store's invariants need.
    ghost: S::Ghost,
    /// The convergence goal of the latest heal, until the replicas reach it.
    goal: Option<S::Goal>,
    /// The writes that are waiting for a response, at most one for each client.
    pending_writes: Vec<Write>,
    /// The latest write of each client, until a replica stores its value or the client has an answer.
    unstored: Vec<Write>,
    /// The acknowledged writes that are monitored for loss.
    acknowledged: Vec<AcknowledgedWrite>,
    /// The requests that reached a server and have had no successful response yet.
    owed: Vec<OpId>,
    /// The time of a heal for which the convergence goal has not been computed yet.
    healed: Option<Time>,
    last_check: Time,
    requests: Tracker,
    /// The number of appends that have carried writes.
    appends: u32,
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

impl<S: ObservableStore> RecordWriter<S> {
    /// Creates a writer with an empty record for a run of `store` on `servers`.
    pub fn new(store: S, servers: NodeSet) -> Self {
        let state = WriterState {
            ghost: store.ghost(),
            goal: None,
            pending_writes: Vec::new(),
            unstored: Vec::new(),
            acknowledged: Vec::new(),
            owed: Vec::new(),
            healed: None,
            last_check: Time::ZERO,
            requests: Tracker::default(),
            appends: 0,
        };
        let first = Connectivity::new(Time::ZERO, &BlockedLinks::none(servers.len()), servers);
        let record = Record { connectivity_changes: vec![first], ..Record::default() };
        Self {
            record,
            logs_messages: false,
            checks_states: true,
            unsampled: None,
            store,
            servers,
            state,
        }
    }

    /// Creates a writer that logs every message, but does not look at the servers' states.
    pub fn of_messages(store: S, servers: NodeSet) -> Self {
        let mut writer =
            Self { logs_messages: true, checks_states: false, ..Self::new(store, servers) };
        writer.record.shared.messages = diagram_kit::record::MessageLog::unlimited();
        writer
    }

    fn record_client_note(&mut self, at: Time, note: ClientNote) {
        self.record.history.push((at, note));
        let state = &mut self.state;
        state.requests.on_client_note(at, note, &mut self.record);
        match note {
            ClientNote::Invoked(id, Op::Write(key, value)) => {
                state.pending_writes.push((id, key, value));
                state.unstored.retain(|(other, ..)| other.client != id.client);
                state.unstored.extend((key == store::SHOWN_KEY).then_some((id, key, value)));
            }
            ClientNote::Returned(id, outcome) => {
                // If no server owes a response, the network lost the request or the response.
                if outcome == Outcome::Unknown && !state.owed.contains(&id) {
                    self.record.lost_in_network.push(self.record.history.len() as u32 - 1);
                }
                state.unstored.retain(|(write, ..)| *write != id || outcome == Outcome::Unknown);
                // A client never has two requests at a time.
                state.owed.retain(|owed| owed.client != id.client);
                let Some(index) =
                    state.pending_writes.iter().position(|&(write_id, ..)| write_id == id)
                else {
                    return;
                };
                let write = state.pending_writes.swap_remove(index);
                if outcome == Outcome::Written {
                    self.record.appends.extend((state.appends > 0).then_some((at, state.appends)));
                    let (_, key, _) = write;
                    for old in &mut state.acknowledged {
                        old.is_superseded |= old.has_client_and_key(id, key);
                    }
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

    /// Passes the events on the path of a request, and the faults around it, to the tracker.
    fn track_requests(&mut self, at: Time, event: &SimEvent<'_, Cluster<S>>) {
        let requests = &mut self.state.requests;
        let flight = match *event {
            SimEvent::Sent(flight) | SimEvent::Arrived(flight) | SimEvent::Lost(flight, _) => {
                flight
            }
            SimEvent::Crashed(node) => return requests.on_crash(at, node),
            _ => return,
        };
        let loss = if let SimEvent::Lost(_, reason) = *event { Some(reason) } else { None };
        // Chance is not to blame if the receiver is down anyway.
        let loss = loss.map(|reason| {
            let is_down = reason != LossReason::Cut && self.record.down_at(at).contains(flight.to);
            if is_down { LossReason::Down } else { reason }
        });
        if let (SimEvent::Sent(_), WireMessage::Request(id, ..)) = (event, &flight.msg) {
            requests.on_attempt(at, *id, flight.to, &mut self.record);
        }
        let id = match &flight.msg {
            WireMessage::Response(id, outcome @ (Outcome::Refused | Outcome::Unknown), _) => {
                return requests.on_failure_response(*id, *outcome, loss);
            }
            WireMessage::Request(id, ..) | WireMessage::Response(id, ..) => Some(*id),
            WireMessage::Peer(message) => {
                self.state.appends +=
                    u32::from(matches!(event, SimEvent::Sent(_)) && S::appends_write(message));
                if let Some(reason) =
                    loss.filter(|_| S::message_kind(message) != MessageKind::Gossip)
                {
                    let (ends, served) = ([flight.from, flight.to], S::operation(message));
                    requests.on_loss((at, ends), served, reason, &mut self.record);
                }
                S::relayed_operation(message)
            }
        };
        let Some(id) = id else { return };
        if matches!(event, SimEvent::Arrived(_)) {
            return requests.on_arrival(id, Some(flight.to).filter(|to| *to != id.client));
        }
        let is_answer =
            matches!(store::kind::<S>(&flight.msg), MessageKind::Response | MessageKind::Ack);
        let hop = Hop { to: flight.to, is_answer };
        let circumstance =
            loss.map_or(Circumstance::InFlight(hop), |it| Circumstance::Lost(hop, it));
        requests.on_hop(id, Failure::new(at, flight.from, circumstance));
    }

    fn record_connectivity(&mut self, at: Time, blocked: &BlockedLinks) {
        let was_partitioned = self.record.connectivity_at(at).is_partitioned;
        let is_partitioned = blocked.any();
        self.state.healed = (was_partitioned && !is_partitioned).then_some(at);
        if self.state.healed.is_some() {
            self.record.heals.push((at, None));
        }
        if is_partitioned {
            self.state.goal = None;
        }
        self.record.connectivity_changes.push(Connectivity::new(at, blocked, self.servers));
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
                if let Some((_, converged)) = self.record.heals.last_mut() {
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
        let one_server_holds = |writes: &[Write]| {
            let holds_all = |node| {
                writes
                    .iter()
                    .all(|&write| store::holds_write::<S>(ghost, world.process_state(node), write))
            };
            servers.iter().any(holds_all)
        };
        let acknowledged = &mut self.state.acknowledged;
        merge_superseded(acknowledged, &one_server_holds);
        let mut index = 0;
        while let Some(&AcknowledgedWrite { write, since, .. }) = acknowledged.get(index) {
            if one_server_holds(&[write]) {
                index += 1;
                continue;
            }
            acknowledged.remove(index);
            let mut record_loss =
                |(id, _, value): Write| self.record.lost_writes.push((world.now(), id, value));
            record_loss(write);
            // The earlier writes that this one represented may be lost too. The newest one that is
            // still held takes its place.
            let mut before = written_before(&self.record.history, write, since);
            let newest_held = before.by_ref().find(|&earlier| {
                let is_held = one_server_holds(&[earlier]);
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
fn merge_superseded(
    acknowledged: &mut Vec<AcknowledgedWrite>,
    one_server_holds: &dyn Fn(&[Write]) -> bool,
) {
    let mut index = 0;
    while let Some(&old) = acknowledged.get(index) {
        let (id, key, _) = old.write;
        let mut later = acknowledged[index + 1..].iter_mut();
        let next = if old.is_superseded {
            later.find(|new| new.has_client_and_key(id, key))
        } else {
            None
        };
        match next {
            Some(next) if one_server_holds(&[old.write, next.write]) => {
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
        self.track_requests(at, event);
        if self.logs_messages {
            self.record.shared.messages.on_event(at, event, |it| {
                let purpose = payload(&self.store, it.from, it.to, &it.msg).kind;
                Some((text::operation::<S>(&it.msg), purpose))
            });
        }
        self.record.shared.on_fault(at, event);
        match event {
            SimEvent::Noted(_, Note::Reason(Reason::Counted(..))) if !self.logs_messages => {}
            SimEvent::Noted(node, Note::Reason(reason)) => {
                self.state.requests.on_reason(at, *node, *reason, &mut self.record);
            }
            SimEvent::Noted(_, Note::Client(note)) => self.record_client_note(at, *note),
            SimEvent::Noted(node, Note::Server(note)) => {
                self.record.evidence.extend(S::evidence(*node, note).map(|event| (at, event)));
                self.record.siblings.extend(S::siblings(note));
                match S::event_kind(note) {
                    Some(StoreEvent::ReadForgery(forgery)) => {
                        self.record.forgeries.push((at, forgery));
                    }
                    Some(kind) => self.record.shared.note(at, *node, kind),
                    None => {}
                }
            }
            // A crashed server stops relying on its lease or votes, if the store uses any.
            SimEvent::Crashed(node) if !self.record.evidence.is_empty() => {
                self.record.evidence.push((at, Event::Resigned(*node)));
            }
            SimEvent::ConnectivityChanged(blocked) => self.record_connectivity(at, blocked),
            SimEvent::Sent(flight) if matches!(flight.msg, WireMessage::Response(..)) => {
                self.track_owed_response(&flight.msg);
            }
            SimEvent::Arrived(flight) if matches!(flight.msg, WireMessage::Request(..)) => {
                self.track_owed_response(&flight.msg);
            }
            _ => {}
        }
    }

    fn on_step(&mut self, world: &World<S>, node: NodeId) {
        let servers = |id| store::server(world, id);
        self.record.shared.messages.after_step();
        if !self.checks_states {
            return;
        }
        self.note_step(world, node);
        if let Some(state) = servers(node).filter(|_| !self.state.unstored.is_empty()) {
            let shown = S::server_view(state).value;
            let stored = self.state.unstored.extract_if(.., |(.., value)| *value == shown);
            self.record.first_stores.extend(stored.map(|(id, ..)| (world.now(), id)));
        }
        let obstacle = |holder, id| self.store.obstacle(servers(holder)?, id);
        self.state.requests.after_step(world.now(), &obstacle, &mut self.record);
        for violation in self.store.check_invariants(&mut self.state.ghost, &servers, node) {
            if self.record.violations.iter().all(|(.., before)| before.id != violation.id) {
                self.record.violations.push((world.now(), node, violation));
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
    shared: diagram_kit::record::Position,
    first_stores_len: usize,
    shown_states_len: usize,
    history_len: usize,
    connectivity_changes_len: usize,
    heals_len: usize,
    lost_writes_len: usize,
    violations_len: usize,
    siblings_len: usize,
    forgeries_len: usize,
    lost_in_network_len: usize,
    evidence_len: usize,
    reasons_len: usize,
    appends_len: usize,
    /// True if the last heal had no convergence time yet. That time is filled in later, so
    /// truncating the list does not remove it.
    is_converging: bool,
    state: WriterState<S>,
}

impl<S: ObservableStore> Recorder<Cluster<S>> for RecordWriter<S> {
    type Position = RecordPosition<S>;

    fn is_full(&self) -> bool {
        self.record.history.len() >= HISTORY_MAX
    }

    fn position(&self) -> RecordPosition<S> {
        let record = &self.record;
        RecordPosition {
            shared: record.shared.position(),
            first_stores_len: record.first_stores.len(),
            shown_states_len: record.shown_states.len(),
            history_len: record.history.len(),
            connectivity_changes_len: record.connectivity_changes.len(),
            heals_len: record.heals.len(),
            lost_writes_len: record.lost_writes.len(),
            violations_len: record.violations.len(),
            siblings_len: record.siblings.len(),
            forgeries_len: record.forgeries.len(),
            lost_in_network_len: record.lost_in_network.len(),
            evidence_len: record.evidence.len(),
            reasons_len: record.reasons.len(),
            appends_len: record.appends.len(),
            is_converging: record.heals.last().is_some_and(|(_, converged)| converged.is_none()),
            state: self.state.clone(),
        }
    }

    fn rewind_to(&mut self, position: &RecordPosition<S>) {
        let record = &mut self.record;
        record.shared.rewind_to(&position.shared);
        record.first_stores.truncate(position.first_stores_len);
        record.shown_states.truncate(position.shown_states_len);
        record.history.truncate(position.history_len);
        record.connectivity_changes.truncate(position.connectivity_changes_len);
        record.heals.truncate(position.heals_len);
        record.lost_writes.truncate(position.lost_writes_len);
        record.violations.truncate(position.violations_len);
        record.siblings.truncate(position.siblings_len);
        record.forgeries.truncate(position.forgeries_len);
        record.lost_in_network.truncate(position.lost_in_network_len);
        record.evidence.truncate(position.evidence_len);
        record.reasons.truncate(position.reasons_len);
        record.appends.truncate(position.appends_len);
        if let Some((_, converged)) = record.heals.last_mut().filter(|_| position.is_converging) {
            *converged = None;
        }
        record.rewinds += 1;
        self.state = position.state.clone();
    }
}
