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
    pub moments: Vec<RecordedEvent>,
    /// The events about leases and votes, if the store has any.
    pub evidence: Vec<(Time, Event)>,
    /// The initial connectivity and each change to it.
    pub wirings: Vec<Connectivity>,
    /// The time of each heal, and the time at which all replicas had converged afterwards.
    pub healings: Vec<(Time, Option<Time>)>,
    /// The acknowledged writes that no replica holds any more, with the time of each loss.
    pub lost: Vec<(Time, OpId, Value)>,
    /// The indices in `history` at which a client gave up although no server owed it a response.
    /// The request or its response was lost in the network.
    pub astray: Vec<u32>,
    /// The first violation of each invariant.
    pub broken: Vec<(Time, InvariantViolation)>,
    /// The number of times that the record was rewound.
    pub rewrites: u32,
}

impl Record {
    /// Returns the ledger of the lease and vote events up to `now`.
    pub fn evidence_at(&self, now: Time) -> Ledger {
        Ledger::from_events(&self.evidence[..self.evidence.partition_point(|(at, _)| *at <= now)])
    }

    /// Returns the periods in which a process was paused or down, truncated at `now`. The flag is
    /// true if the process was down.
    pub fn absences(&self, now: Time) -> Vec<(NodeId, (Time, Time), bool)> {
        let mut absences: Vec<(NodeId, (Time, Time), bool)> = Vec::new();
        for moment in self.moments.iter().take_while(|moment| moment.at <= now) {
            let open = absences.iter_mut().rev().find(|one| one.0 == moment.node && one.1.1 == now);
            match moment.what {
                EventKind::Crashed
                | EventKind::Paused
                | EventKind::Restarted(_)
                | EventKind::Resumed => {
                    open.into_iter().for_each(|one| one.1.1 = moment.at);
                }
                _ => {}
            }
            if let EventKind::Crashed | EventKind::Paused = moment.what {
                let is_down = moment.what == EventKind::Crashed;
                absences.push((moment.node, (moment.at, now), is_down));
            }
        }
        absences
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
    Stood(u32),
    /// The server won the election of this term.
    Led(u32),
    /// The leader stepped down.
    SteppedDown,
    /// The leader stepped down, because this server has this higher term.
    Deposed(NodeId, u32),
    /// The server answered a read with several siblings.
    Siblings(OpId, [Value; 4]),
    /// A link was cut or healed.
    Rewired,
    /// The server changed its mode, based on the set of servers that it had recently heard from.
    Entered(Mode, NodeSet),
    /// The service with this index in front of the server changed its mode, based on the outcomes
    /// of its calls.
    Called(u8, Mode),
    /// An event that is only described in the event log.
    Said(String),
    /// A routine event, such as a read repair. It is a minor line in the event log.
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
    pending: WriterState<S>,
}

/// The state that the writer keeps between steps.
#[derive(Clone)]
struct WriterState<S: ObservableStore> {
    ghost: S::Ghost,
    goal: Option<S::Goal>,
    /// The writes that are waiting for a response, at most one for each client.
    writes: Vec<Write>,
    /// The acknowledged writes that are monitored for loss.
    acknowledged: Vec<AcknowledgedWrite>,
    /// The requests that reached a server and have had no successful response yet.
    owed: Vec<OpId>,
    /// The time of a heal for which the convergence goal has not been computed yet.
    healed: Option<Time>,
    checked: Time,
}

/// An acknowledged write that also represents its client's earlier writes to the same key. It was
/// made with knowledge of those writes, so they cannot be lost before it is.
#[derive(Clone, Copy)]
struct AcknowledgedWrite {
    write: Write,
    /// The operation number of the earliest write that this one represents.
    since: u32,
    /// True if the client has written the key again.
    is_old: bool,
}

impl AcknowledgedWrite {
    fn is_of(&self, id: OpId, key: Key) -> bool {
        self.write.0.client == id.client && self.write.1 == key
    }
}

/// How often it is asked whether a write was lost and whether all have caught up.
const CHECK_EVERY: Time = Time::ms(5);

impl<S: ObservableStore> RecordWriter<S> {
    /// Creates a writer with an empty record for a run of `store` on `servers`.
    pub fn new(store: S, servers: NodeSet) -> Self {
        let pending = WriterState {
            ghost: store.ghost(),
            goal: None,
            writes: Vec::new(),
            acknowledged: Vec::new(),
            owed: Vec::new(),
            healed: None,
            checked: Time::ZERO,
        };
        let first = Connectivity { at: Time::ZERO, cut: false, components: vec![servers] };
        let record = Record { wirings: vec![first], ..Record::default() };
        Self { record, store, servers, pending }
    }

    fn moment(&mut self, at: Time, node: NodeId, what: EventKind) {
        self.record.moments.push(RecordedEvent { at, node, what });
    }

    fn heard(&mut self, at: Time, note: ClientNote) {
        self.record.history.push((at, note));
        let pending = &mut self.pending;
        match note {
            ClientNote::Invoked(id, Op::Write(key, value)) => pending.writes.push((id, key, value)),
            ClientNote::Returned(id, outcome) => {
                if outcome == Outcome::Unknown && !pending.owed.contains(&id) {
                    self.record.astray.push(self.record.history.len() as u32 - 1);
                }
                // A client never has two requests at a time.
                pending.owed.retain(|owed| owed.client != id.client);
                let Some(index) = pending.writes.iter().position(|write| write.0 == id) else {
                    return;
                };
                let write = pending.writes.swap_remove(index);
                if outcome == Outcome::Written {
                    let old = pending.acknowledged.iter_mut().filter(|old| old.is_of(id, write.1));
                    old.for_each(|old| old.is_old = true);
                    pending.acknowledged.push(AcknowledgedWrite {
                        write,
                        since: id.number,
                        is_old: false,
                    });
                }
            }
            ClientNote::Invoked(..) => {}
        }
    }

    /// What a message between a client and a server says of who owes an answer.
    fn passed(&mut self, msg: &store::Msg<S>) {
        let owed = &mut self.pending.owed;
        match msg {
            WireMessage::Request(id, ..) if !owed.contains(id) => owed.push(*id),
            WireMessage::Response(id, Outcome::Written | Outcome::Read(..), _) => {
                owed.retain(|owed| owed != id);
            }
            _ => {}
        }
    }

    fn rewired(&mut self, at: Time, cuts: &sim::BlockedLinks) {
        let mut components = cuts.components(self.servers);
        machine::sort_by_key(&mut components, |component| std::cmp::Reverse(component.len()));
        let was_cut = self.record.wirings.last().is_some_and(|wiring| wiring.cut);
        let cut = cuts.any();
        self.pending.healed = (was_cut && !cut).then_some(at);
        if self.pending.healed.is_some() {
            self.record.healings.push((at, None));
        }
        if cut {
            self.pending.goal = None;
        }
        self.record.wirings.push(Connectivity { at, cut, components });
        self.moment(at, NodeId(0), EventKind::Rewired);
    }

    /// Looks for lost writes, and whether all have caught up since the network was healed.
    fn check(&mut self, world: &World<S>) {
        let now = world.now();
        self.pending.checked = now;
        if self.pending.healed.take().is_some() {
            self.pending.goal = Some(self.store.convergence_goal(&|at| store::server(world, at)));
        }
        let goal = self.pending.goal.take();
        if let Some(goal) = goal {
            if self.store.has_converged(&goal, &|at| store::server(world, at)) {
                if let Some(last) = self.record.healings.last_mut() {
                    last.1 = Some(now);
                }
            } else {
                self.pending.goal = Some(goal);
            }
        }
        self.look_for_lost(world);
    }

    fn look_for_lost(&mut self, world: &World<S>) {
        let (servers, ghost) = (self.servers, &self.pending.ghost);
        let held = |writes: &[Write]| {
            let by = |node| {
                writes.iter().all(|&it| store::holds::<S>(ghost, world.process_state(node), it))
            };
            servers.iter().any(by)
        };
        let acknowledged = &mut self.pending.acknowledged;
        hand_over(acknowledged, &held);
        let mut at = 0;
        while let Some(&AcknowledgedWrite { write, since, .. }) = acknowledged.get(at) {
            if held(&[write]) {
                at += 1;
                continue;
            }
            acknowledged.remove(at);
            self.record.lost.push((world.now(), write.0, write.2));
            let mut before = written_before(&self.record.history, write, since);
            let still = before.by_ref().find(|&earlier| {
                let is_held = held(&[earlier]);
                if !is_held {
                    self.record.lost.push((world.now(), earlier.0, earlier.2));
                }
                is_held
            });
            if let Some(write) = still {
                acknowledged.insert(at, AcknowledgedWrite { write, since, is_old: true });
                at += 1;
            }
        }
    }
}

/// Has the next write of its client stand for each that is old, once some server holds both.
fn hand_over(acknowledged: &mut Vec<AcknowledgedWrite>, held: &dyn Fn(&[Write]) -> bool) {
    let mut at = 0;
    while let Some(&old) = acknowledged.get(at) {
        let (id, key, _) = old.write;
        let mut next = acknowledged[at + 1..].iter_mut().filter(|_| old.is_old);
        match next.find(|new| new.is_of(id, key)) {
            Some(next) if held(&[old.write, next.write]) => {
                next.since = old.since;
                acknowledged.remove(at);
            }
            _ => at += 1,
        }
    }
}

/// The acknowledged writes of a client to a key before one of them, from the number `since` on, the last
/// first.
fn written_before(
    history: &[(Time, ClientNote)],
    (before, key, _): Write,
    since: u32,
) -> impl Iterator<Item = Write> {
    let of_client = history.iter().rev().filter_map(move |(_, note)| match note {
        ClientNote::Invoked(id, op) if id.client == before.client => Some((*id, Some(*op))),
        ClientNote::Returned(id, Outcome::Written) if id.client == before.client => {
            Some((*id, None))
        }
        _ => None,
    });
    let earlier = of_client.skip_while(move |(id, _)| id.number >= before.number);
    let mut acknowledged = None;
    earlier.take_while(move |(id, _)| id.number >= since).filter_map(move |(id, op)| match op {
        None => {
            acknowledged = Some(id);
            None
        }
        Some(Op::Write(of, value)) if of == key && acknowledged == Some(id) => {
            Some((id, key, value))
        }
        Some(_) => None,
    })
}

impl<S: ObservableStore> Observer<Cluster<S>> for RecordWriter<S> {
    fn on_event(&mut self, at: Time, what: &SimEvent<'_, Cluster<S>>) {
        match what {
            SimEvent::Noted(_, Note::Client(note)) => self.heard(at, *note),
            SimEvent::Noted(node, Note::Server(note)) => {
                self.record.evidence.extend(S::evidence(*node, note).map(|event| (at, event)));
                match S::event_kind(note) {
                    Some(EventKind::Siblings(op, values)) => {
                        self.record.siblings.push((op, values));
                    }
                    Some(what) => self.moment(at, *node, what),
                    None => {}
                }
            }
            SimEvent::Crashed(node) => {
                if !self.record.evidence.is_empty() {
                    self.record.evidence.push((at, Event::Resigned(*node)));
                }
                self.moment(at, *node, EventKind::Crashed);
            }
            SimEvent::Restarted(node, wiped) => {
                self.moment(at, *node, EventKind::Restarted(*wiped));
            }
            SimEvent::Paused(node) => self.moment(at, *node, EventKind::Paused),
            SimEvent::Resumed(node) => self.moment(at, *node, EventKind::Resumed),
            SimEvent::Rewired(cuts) => self.rewired(at, cuts),
            SimEvent::Sent(flight) if matches!(flight.msg, WireMessage::Response(..)) => {
                self.passed(&flight.msg);
            }
            SimEvent::Arrived(flight) if matches!(flight.msg, WireMessage::Request(..)) => {
                self.passed(&flight.msg);
            }
            SimEvent::Missed(_)
            | SimEvent::Sent(_)
            | SimEvent::Arrived(_)
            | SimEvent::Lost(..)
            | SimEvent::TimedOut(..) => {}
        }
    }

    fn on_step(&mut self, world: &World<S>, node: NodeId) {
        let servers = |at| store::server(world, at);
        for broken in self.store.check_invariants(&mut self.pending.ghost, &servers, node) {
            if self.record.broken.iter().all(|(_, before)| before.id != broken.id) {
                self.record.broken.push((world.now(), broken));
            }
        }
        let crashed = matches!(world.process_state(node), ProcessState::Down(_));
        if world.now() >= self.pending.checked + CHECK_EVERY
            || crashed
            || self.pending.healed.is_some()
        {
            self.check(world);
        }
    }
}

/// A position to which the writer can be rewound: the length of each list in the record, and the
/// writer's own state.
#[derive(Clone)]
pub struct RecordPosition<S: ObservableStore> {
    lengths: [usize; 9],
    open_healing: bool,
    pending: WriterState<S>,
}

/// Invocations and returns in a record: with the judge's own notes about 200 MB.
pub const HISTORY_MAX: usize = 1_000_000;

impl<S: ObservableStore> Recorder<Cluster<S>> for RecordWriter<S> {
    type Position = RecordPosition<S>;

    fn is_full(&self) -> bool {
        self.record.history.len() >= HISTORY_MAX
    }

    fn position(&self) -> RecordPosition<S> {
        let r = &self.record;
        RecordPosition {
            lengths: [
                r.history.len(),
                r.moments.len(),
                r.wirings.len(),
                r.healings.len(),
                r.lost.len(),
                r.broken.len(),
                r.siblings.len(),
                r.astray.len(),
                r.evidence.len(),
            ],
            open_healing: r.healings.last().is_some_and(|(_, done)| done.is_none()),
            pending: self.pending.clone(),
        }
    }

    fn rewind_to(&mut self, page: &RecordPosition<S>) {
        let r = &mut self.record;
        let [history, moments, wirings, healings, lost, broken, siblings, astray, evidence] =
            page.lengths;
        r.history.truncate(history);
        r.moments.truncate(moments);
        r.wirings.truncate(wirings);
        r.healings.truncate(healings);
        r.lost.truncate(lost);
        r.broken.truncate(broken);
        r.siblings.truncate(siblings);
        r.astray.truncate(astray);
        r.evidence.truncate(evidence);
        if let Some(last) = r.healings.last_mut().filter(|_| page.open_healing) {
            last.1 = None;
        }
        r.rewrites += 1;
        self.pending = page.pending.clone();
    }
}
