//! What a run did, written down once as it is computed.

use super::store::{self, Cluster, Watched, World, Write};
use check::analysis::evidence::{Event, Ledger};
use machine::{NodeId, NodeSet, Time};
use protocols::store::client::{ClientNote, Key, Note, Op, OpId, Outcome, Value, Wire};
use protocols::store::modes::Mode;
use sim::{Happening, Life, Observer, Recorder};

/// Everything the judge and the pictures need to know of a run, in order of time.
#[derive(Clone, Debug, Default)]
pub struct Record {
    /// What reads were answered with, if with several values.
    pub siblings: Vec<(OpId, [Value; 4])>,
    /// What clients asked, and what they were told.
    pub history: Vec<(Time, ClientNote)>,
    /// What else happened.
    pub moments: Vec<Moment>,
    /// What was noted of leases, where there are any.
    pub evidence: Vec<(Time, Event)>,
    /// Which replicas could reach each other, from when on.
    pub wirings: Vec<Wiring>,
    /// After each time of healing, when every replica had caught up.
    pub healings: Vec<(Time, Option<Time>)>,
    /// All acknowledged writes of which nothing is left on any replica, and since when.
    pub lost: Vec<(Time, OpId, Value)>,
    /// Where in `history` a client gave up a request for which no server owed an answer: it, or its
    /// answer, was lost on the way.
    pub astray: Vec<u32>,
    /// The first fall of each invariant.
    pub broken: Vec<(Time, Broken)>,
    /// Grows when something written is forgotten.
    pub rewrites: u32,
}

impl Record {
    /// All that was noted of leases by a moment.
    pub fn evidence_at(&self, now: Time) -> Ledger {
        Ledger::of(&self.evidence[..self.evidence.partition_point(|(at, _)| *at <= now)])
    }

    /// From when until when, at most this moment, processes stood still or were down; true if they were down.
    pub fn absences(&self, now: Time) -> Vec<(NodeId, (Time, Time), bool)> {
        let mut absences: Vec<(NodeId, (Time, Time), bool)> = Vec::new();
        for moment in self.moments.iter().take_while(|moment| moment.at <= now) {
            let open = absences.iter_mut().rev().find(|one| one.0 == moment.node && one.1.1 == now);
            match moment.what {
                What::Crashed | What::Paused | What::Restarted(_) | What::Resumed => {
                    open.into_iter().for_each(|one| one.1.1 = moment.at);
                }
                _ => {}
            }
            if let What::Crashed | What::Paused = moment.what {
                let is_down = moment.what == What::Crashed;
                absences.push((moment.node, (moment.at, now), is_down));
            }
        }
        absences
    }
}

/// An invariant has fallen.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Broken {
    /// Its id.
    pub id: &'static str,
    /// The witness, in words.
    pub why: String,
}

/// The network from some moment on.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Wiring {
    /// From when.
    pub at: Time,
    /// Whether anything is cut.
    pub cut: bool,
    /// The groups of servers that can reach each other, largest first.
    pub components: Vec<NodeSet>,
}

/// Something that happened.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Moment {
    /// When.
    pub at: Time,
    /// To whom.
    pub node: NodeId,
    /// What.
    pub what: What,
}

/// What can happen, as far as a reader is told.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum What {
    /// It crashed.
    Crashed,
    /// It came back; true if its disk was lost.
    Restarted(bool),
    /// It stood still.
    Paused,
    /// It went on.
    Resumed,
    /// It stood for election in this term.
    Stood(u32),
    /// It won the election of this term.
    Led(u32),
    /// It stopped leading.
    SteppedDown,
    /// It answered a read with several values at once.
    Siblings(OpId, [Value; 4]),
    /// The network was cut or mended.
    Rewired,
    /// It changed its mode, on the evidence of whom it had heard lately.
    Entered(Mode, NodeSet),
    /// A service in front of it did, on the evidence of its calls.
    Called(u8, Mode),
    /// Something to say, and not more.
    Said(String),
    /// It tended its copies, as it often does.
    Tended(String),
}

impl What {
    /// Whether a reader can do without it.
    pub fn is_minor(&self) -> bool {
        matches!(self, Self::Siblings(..) | Self::Tended(_))
    }
}

/// Writes the record of a run, and checks its invariants at every step.
pub struct Writer<S: Watched> {
    /// What is written so far.
    pub record: Record,
    store: S,
    servers: NodeSet,
    pending: Pending<S>,
}

/// What the writer keeps in mind between two steps.
#[derive(Clone)]
struct Pending<S: Watched> {
    ghost: S::Ghost,
    goal: Option<S::Goal>,
    /// Each client's write that waits for its answer.
    writes: Vec<Write>,
    /// Acknowledged writes that are looked after.
    acknowledged: Vec<Kept>,
    /// Requests that reached a server which has not answered them with a value yet.
    owed: Vec<OpId>,
    /// When the network became whole again, until that is dealt with.
    healed: Option<Time>,
    checked: Time,
}

/// An acknowledged write, which stands for those of its client to the same key before it: they are lost
/// with it at the earliest, since it was made knowing them.
#[derive(Clone, Copy)]
struct Kept {
    write: Write,
    /// The number of the first of them.
    since: u32,
    /// Whether its client has written the key again.
    is_old: bool,
}

impl Kept {
    fn is_of(&self, id: OpId, key: Key) -> bool {
        self.write.0.client == id.client && self.write.1 == key
    }
}

/// How often it is asked whether a write was lost and whether all have caught up.
const CHECK_EVERY: Time = Time::ms(5);

impl<S: Watched> Writer<S> {
    /// An empty record of a run of `store` with these servers.
    pub fn new(store: S, servers: NodeSet) -> Self {
        let pending = Pending {
            ghost: store.ghost(),
            goal: None,
            writes: Vec::new(),
            acknowledged: Vec::new(),
            owed: Vec::new(),
            healed: None,
            checked: Time::ZERO,
        };
        let first = Wiring { at: Time::ZERO, cut: false, components: vec![servers] };
        let record = Record { wirings: vec![first], ..Record::default() };
        Self { record, store, servers, pending }
    }

    fn moment(&mut self, at: Time, node: NodeId, what: What) {
        self.record.moments.push(Moment { at, node, what });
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
                    pending.acknowledged.push(Kept { write, since: id.number, is_old: false });
                }
            }
            ClientNote::Invoked(..) => {}
        }
    }

    /// What a message between a client and a server says of who owes an answer.
    fn passed(&mut self, msg: &store::Msg<S>) {
        let owed = &mut self.pending.owed;
        match msg {
            Wire::Request(id, ..) if !owed.contains(id) => owed.push(*id),
            Wire::Response(id, Outcome::Written | Outcome::Read(..), _) => {
                owed.retain(|owed| owed != id);
            }
            _ => {}
        }
    }

    fn rewired(&mut self, at: Time, cuts: &sim::Cuts) {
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
        self.record.wirings.push(Wiring { at, cut, components });
        self.moment(at, NodeId(0), What::Rewired);
    }

    /// Looks for lost writes, and whether all have caught up since the network was healed.
    fn check(&mut self, world: &World<S>) {
        let now = world.now();
        self.pending.checked = now;
        if self.pending.healed.take().is_some() {
            self.pending.goal = Some(self.store.goal(&|at| store::server(world, at)));
        }
        let goal = self.pending.goal.take();
        if let Some(goal) = goal {
            if self.store.reached(&goal, &|at| store::server(world, at)) {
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
            let by = |node| writes.iter().all(|&it| store::holds::<S>(ghost, world.life(node), it));
            servers.iter().any(by)
        };
        let acknowledged = &mut self.pending.acknowledged;
        hand_over(acknowledged, &held);
        let mut at = 0;
        while let Some(&Kept { write, since, .. }) = acknowledged.get(at) {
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
                acknowledged.insert(at, Kept { write, since, is_old: true });
                at += 1;
            }
        }
    }
}

/// Has the next write of its client stand for each that is old, once some server holds both.
fn hand_over(acknowledged: &mut Vec<Kept>, held: &dyn Fn(&[Write]) -> bool) {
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

impl<S: Watched> Observer<Cluster<S>> for Writer<S> {
    fn see(&mut self, at: Time, what: &Happening<'_, Cluster<S>>) {
        match what {
            Happening::Noted(_, Note::Client(note)) => self.heard(at, *note),
            Happening::Noted(node, Note::Server(note)) => {
                self.record.evidence.extend(S::evidence(*node, note).map(|event| (at, event)));
                match S::tell(note) {
                    Some(What::Siblings(op, values)) => self.record.siblings.push((op, values)),
                    Some(what) => self.moment(at, *node, what),
                    None => {}
                }
            }
            Happening::Crashed(node) => {
                if !self.record.evidence.is_empty() {
                    self.record.evidence.push((at, Event::Resigned(*node)));
                }
                self.moment(at, *node, What::Crashed);
            }
            Happening::Restarted(node, wiped) => self.moment(at, *node, What::Restarted(*wiped)),
            Happening::Paused(node) => self.moment(at, *node, What::Paused),
            Happening::Resumed(node) => self.moment(at, *node, What::Resumed),
            Happening::Rewired(cuts) => self.rewired(at, cuts),
            Happening::Sent(flight) if matches!(flight.msg, Wire::Response(..)) => {
                self.passed(&flight.msg);
            }
            Happening::Arrived(flight) if matches!(flight.msg, Wire::Request(..)) => {
                self.passed(&flight.msg);
            }
            Happening::Missed(_)
            | Happening::Sent(_)
            | Happening::Arrived(_)
            | Happening::Lost(..)
            | Happening::TimedOut(..) => {}
        }
    }

    fn stepped(&mut self, world: &World<S>, node: NodeId) {
        let servers = |at| store::server(world, at);
        for broken in self.store.observe(&mut self.pending.ghost, &servers, node) {
            if self.record.broken.iter().all(|(_, before)| before.id != broken.id) {
                self.record.broken.push((world.now(), broken));
            }
        }
        let crashed = matches!(world.life(node), Life::Down(_));
        if world.now() >= self.pending.checked + CHECK_EVERY
            || crashed
            || self.pending.healed.is_some()
        {
            self.check(world);
        }
    }
}

/// A place in a record: how much of each list there was, and what was in mind.
#[derive(Clone)]
pub struct Page<S: Watched> {
    lengths: [usize; 9],
    open_healing: bool,
    pending: Pending<S>,
}

/// Invocations and returns in a record: with the judge's own notes about 200 MB.
pub const HISTORY_MAX: usize = 1_000_000;

impl<S: Watched> Recorder<Cluster<S>> for Writer<S> {
    type Page = Page<S>;

    fn is_full(&self) -> bool {
        self.record.history.len() >= HISTORY_MAX
    }

    fn page(&self) -> Page<S> {
        let r = &self.record;
        Page {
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

    fn turn_back(&mut self, page: &Page<S>) {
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
