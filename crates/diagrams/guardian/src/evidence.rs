//! The evidence that the servers of a run collect before they act.
//!
//! An *attempt* is one server's try to take the action that a mechanism guards, such as confirming
//! a write. Each *piece* of its evidence is a reply, a token or a record. An observer replays the
//! run once and records all attempts, so that a picture can show any moment of them.

mod lazy;
mod quorums;
mod raft;
mod remark;
mod tokens;

pub use remark::Remark;

use super::config::{Store, byzantine, cluster_config};
use super::params::{Guard, Params};
use figure::names::node::marked;
use machine::{NodeId, NodeSet, Time};
use protocols::store::client::{
    ClientNote, Key, Note, Op, OpId, Outcome, Server, Value, WireMessage,
};
use protocols::store::raft::AdminRequest;
use sim::{Input, Observer, SimEvent, World};
use store_kit::cluster::{self, Cluster};

/// The largest number of events that are replayed, within one frame.
pub const EVIDENCE_EVENTS_MAX: u64 = 100_000;
/// The number of latest attempts that can still receive evidence.
const OPEN_MAX: usize = 64;

/// An action that needs evidence.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Act {
    /// Confirm a client's write, or return a value to its read.
    Answer(Op),
    /// Become the leader of this term.
    Lead(u32),
    /// Commit the first entries as the leader of this term.
    Commit(u32),
    /// Apply a write from the log.
    Apply(Key, Value),
    /// Decide a value.
    Decide,
    /// Store an update from another replica.
    Store(Key, Value),
    /// Start a membership change. Without a request, the leader only earns the right to start one.
    Change(Option<AdminRequest>),
}

/// The worth of a piece of evidence.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Worth {
    /// It counts.
    Valid,
    /// It counts as a reply, but its content is false.
    Forged,
    /// It does not count.
    Invalid,
}

/// A piece of evidence.
#[derive(Clone)]
pub struct Piece {
    /// The time of its arrival.
    pub at: Time,
    /// Its sender, or another number. A later piece from the same source replaces it.
    pub source: u8,
    /// Its short name.
    pub label: String,
    /// Its worth.
    pub worth: Worth,
    /// A remark on its worth.
    pub remark: Option<Remark>,
}

impl Piece {
    fn new(at: Time, source: u8, label: String) -> Self {
        Self { at, source, label, worth: Worth::Valid, remark: None }
    }

    fn reply(at: Time, from: NodeId) -> Self {
        Self::new(at, from.0, marked(from))
    }

    fn noted(self, worth: Worth, remark: Remark) -> Self {
        Self { worth, remark: Some(remark), ..self }
    }
}

/// A wait for a write's timestamp to pass.
#[derive(Clone, Copy)]
pub struct Wait {
    /// The timestamp.
    pub stamp: Time,
    /// The time at which the write got its timestamp.
    pub from: Time,
    /// The time after which the timestamp is certainly in the past.
    pub needed: Time,
}

/// One server's try to take an action.
pub struct Attempt {
    /// The server.
    pub actor: NodeId,
    /// The action.
    pub act: Act,
    /// The client's request that the action serves.
    pub request: Option<OpId>,
    /// The time at which the attempt began.
    pub began: Time,
    /// The time at which the attempt ended, and true if the server took the action.
    end: Option<(Time, bool)>,
    /// The time from which another attempt stands for the same request, because that attempt has
    /// answered it. A retry can arrive after the answer has left.
    superseded: Option<Time>,
    /// The server's response to the request.
    response: Option<Outcome>,
    /// True if this attempt stands for its request.
    is_answer: bool,
    /// The value that the action returns or decides, or the index that it commits.
    pub result: Value,
    /// The number of pieces that the mechanism requires.
    pub needed: usize,
    pieces: Vec<Piece>,
    /// The remark for as long as there is no piece.
    pub lack: Option<Remark>,
    /// The wait that takes the place of pieces.
    pub wait: Option<Wait>,
    /// The term or view, and the index, round or value, that a reply must match.
    /// Under a lease, the token and the highest token that the storage has seen.
    pub topic: (u32, u32),
    /// The index and the term of the last entry that a new leader has inherited.
    pub inherited: Option<(u32, u32)>,
    /// True if a lack of evidence cannot do harm here.
    is_harmless: bool,
    /// The servers that a cause may name, each with its time: the voters of a candidate, or the
    /// servers that have acknowledged a write and lost it in a crash.
    witnesses: Vec<(Time, NodeId)>,
}

impl Attempt {
    /// Returns the evidence at `now`, in the order of its first arrival.
    pub fn pieces(&self, now: Time) -> Vec<&Piece> {
        let mut pieces: Vec<&Piece> = Vec::new();
        for piece in self.pieces.iter().filter(|piece| piece.at <= now) {
            match pieces.iter_mut().find(|earlier| earlier.source == piece.source) {
                Some(earlier) => *earlier = piece,
                None => pieces.push(piece),
            }
        }
        pieces
    }

    /// Counts the pieces that count at `now`.
    pub fn count(&self, now: Time) -> usize {
        self.pieces(now).iter().filter(|piece| piece.worth != Worth::Invalid).count()
    }

    /// Returns the part of the wait that the server has sat out by `now`.
    pub fn waited(&self, wait: Wait, now: Time) -> Time {
        self.end.map_or(now, |(end, _)| end.min(now)).saturating_sub(wait.from).min(wait.needed)
    }

    /// Returns `None` until the attempt has ended, and then true if the server took the action.
    pub fn is_taken(&self, now: Time) -> Option<bool> {
        self.end.filter(|(at, _)| *at <= now).map(|(_, is_taken)| is_taken)
    }

    /// Returns true if the evidence at `now` is less than the mechanism requires.
    pub fn lacks_evidence(&self, now: Time) -> bool {
        self.count(now) < self.needed
            || self.wait.is_some_and(|wait| self.waited(wait, now) < wait.needed)
    }

    /// Returns the time of the action, if the server took it.
    pub fn taken_at(&self) -> Option<Time> {
        self.end.filter(|(_, is_taken)| *is_taken).map(|(at, _)| at)
    }

    /// Returns true if the server took the action on too little evidence, and harm could follow.
    pub fn is_risky(&self) -> bool {
        !self.is_harmless && self.taken_at().is_some_and(|at| self.lacks_evidence(at))
    }

    /// Returns the witnesses at `now`.
    pub fn witnesses(&self, now: Time) -> NodeSet {
        self.witnesses.iter().filter(|(at, _)| *at <= now).map(|(_, node)| *node).collect()
    }

    /// Returns true if the attempt ends in a risky action, or leaves a request without an answer.
    fn is_notable(&self) -> bool {
        if self.taken_at().is_some() { self.is_risky() } else { self.request.is_some() }
    }

    /// Returns true if this is an attempt to answer the request `id`.
    fn serves(&self, id: OpId) -> bool {
        self.request == Some(id) && matches!(self.act, Act::Answer(_))
    }

    fn add(&mut self, piece: Piece) {
        let known = self.pieces.iter().rfind(|known| known.source == piece.source);
        if known.is_none_or(|known| (known.worth, known.remark) != (piece.worth, piece.remark)) {
            self.pieces.push(piece);
        }
    }
}

/// All attempts of a run, in the order in which they began.
#[derive(Default)]
pub struct Attempts {
    list: Vec<Attempt>,
    /// The time that the replay has reached.
    now: Time,
    /// True if the replay stopped before the end of the run.
    is_cut_short: bool,
}

impl Attempts {
    /// Replays the run with these parameters and interventions.
    pub fn of(params: &Params, inputs: &[Input]) -> Self {
        let run = cluster_config(params).run(inputs.to_vec(), sim::Limits::default().events);
        let (setup, guard) = (run.setup(), params.guard);
        let collector: Box<dyn Collector> = match guard {
            Guard::Fencing => Box::new(tokens::Tokens::new(params)),
            Guard::WriteBack | Guard::Masking => Box::new(quorums::Reads::new(params)),
            Guard::Pbft => Box::new(quorums::Votes::new(params, byzantine(params))),
            Guard::CommitWait => Box::new(lazy::Waits(setup.clocks.clone())),
            Guard::Dependencies | Guard::Tombstones => Box::new(lazy::Updates::new(params)),
            _ => Box::new(raft::Replies::new(params)),
        };
        let mut replay = Replay { attempts: Self::default(), collector };
        let mut world = World::new(setup, &mut replay);
        while !replay.attempts.is_cut_short && world.next(setup, params.length, &mut replay) {
            replay.attempts.is_cut_short = world.events() >= EVIDENCE_EVENTS_MAX;
        }
        replay.attempts
    }

    /// Returns true if the replay has reached `now`.
    pub fn covers(&self, now: Time) -> bool {
        !self.is_cut_short || now <= self.now
    }

    /// Returns the attempts that had begun by `now`, newest first.
    pub fn begun(&self, now: Time) -> impl Iterator<Item = &Attempt> + Clone {
        self.list[..self.list.partition_point(|attempt| attempt.began <= now)].iter().rev()
    }

    /// Returns the first attempt that begins after `now`.
    pub fn next(&self, now: Time) -> Option<&Attempt> {
        self.list.get(self.list.partition_point(|attempt| attempt.began <= now))
    }

    /// Like [`Self::begun`], but an answered request has only the attempt that answered it.
    fn current(&self, now: Time) -> impl Iterator<Item = &Attempt> {
        self.begun(now).filter(move |attempt| attempt.superseded.is_none_or(|at| now < at))
    }

    /// Returns the attempt that the picture follows: the latest notable one, or else the latest.
    /// After a violation, the picture stays with the action at the time `blamed`, which the caption
    /// names, or else with the actions before the violation. If `follows_requests` is true, a later
    /// request takes their place.
    pub fn followed(
        &self,
        now: Time,
        [violated, blamed]: [Option<Time>; 2],
        follows_requests: bool,
    ) -> Option<&Attempt> {
        let notable = || self.current(now).filter(|attempt| attempt.is_notable());
        let is_past = |it: &&Attempt| violated.is_none_or(|at| it.is_taken(at).is_some());
        let latest = notable().find(|it| is_past(it) || follows_requests && it.request.is_some());
        let Some(latest) = latest else { return self.current(now).next() };
        let blamed = blamed.filter(|_| is_past(&latest));
        blamed.and_then(|at| notable().find(|it| it.taken_at() == Some(at))).or(Some(latest))
    }

    /// Returns this run's version of an attempt of the other run. The runs can diverge, so the
    /// latest attempt of the same kind, or of any kind, may have to do.
    pub fn counterpart(&self, other: Option<&Attempt>, now: Time) -> Option<&Attempt> {
        let identity =
            |it: &Attempt| (it.act, it.request, it.request.is_none().then_some(it.actor));
        let kind = |it: &Attempt| std::mem::discriminant(&it.act);
        let same = self.current(now).find(|own| Some(identity(own)) == other.map(identity));
        let similar = || self.current(now).find(|own| Some(kind(own)) == other.map(kind));
        same.or_else(similar).or_else(|| self.current(now).next())
    }

    /// Returns the timestamp that a write had received by `now`.
    pub fn stamp(&self, write: OpId, now: Time) -> Option<Time> {
        let mut own = self.begun(now).take(OPEN_MAX).filter(|it| it.request == Some(write));
        own.find_map(|attempt| Some(attempt.wait?.stamp))
    }

    fn begin(&mut self, actor: NodeId, act: Act, needed: usize) -> &mut Attempt {
        self.list.push(Attempt {
            actor,
            act,
            request: None,
            began: self.now,
            end: None,
            superseded: None,
            response: None,
            is_answer: false,
            result: 0,
            needed,
            pieces: Vec::new(),
            lack: None,
            wait: None,
            topic: (0, 0),
            inherited: None,
            is_harmless: false,
            witnesses: Vec::new(),
        });
        self.list.last_mut().expect("an attempt was just added")
    }

    /// Begins an attempt to answer a request, in place of any earlier one.
    fn serve(&mut self, actor: NodeId, (id, op): (OpId, Op), needed: usize) -> &mut Attempt {
        self.answer(id, Outcome::Unknown);
        let is_late = self.recent().any(|it| it.serves(id) && it.is_answer);
        let superseded = is_late.then_some(self.now);
        let attempt = self.begin(actor, Act::Answer(op), needed);
        (attempt.request, attempt.superseded) = (Some(id), superseded);
        attempt
    }

    /// Returns the latest attempts, newest first.
    fn recent(&mut self) -> impl Iterator<Item = &mut Attempt> {
        self.list.iter_mut().rev().take(OPEN_MAX)
    }

    /// Returns the attempts of a server that have not ended, newest first.
    fn open(&mut self, actor: NodeId) -> impl Iterator<Item = &mut Attempt> {
        self.recent().filter(move |attempt| attempt.actor == actor && attempt.end.is_none())
    }

    /// Returns the open attempt to answer a request.
    fn serving(&mut self, id: OpId) -> Option<&mut Attempt> {
        self.recent().find(|it| it.serves(id) && it.end.is_none())
    }

    /// Ends the attempt to answer a request.
    fn answer(&mut self, id: OpId, outcome: Outcome) {
        let (now, is_taken) = (self.now, matches!(outcome, Outcome::Written | Outcome::Read(..)));
        let is_repeat = self.recent().any(|it| it.serves(id) && it.taken_at().is_some());
        let Some(attempt) = self.serving(id) else { return };
        (attempt.end, attempt.response) = (Some((now, is_taken)), Some(outcome));
        if is_taken && is_repeat && attempt.lacks_evidence(now) {
            // A retry gets the earlier answer, which rests on the earlier evidence.
            let index = self.list.iter().rposition(|it| it.serves(id));
            self.list.remove(index.expect("the attempt was just found"));
            return;
        }
        if let Outcome::Read(value, _) = outcome {
            attempt.result = value;
        }
        if is_taken && !is_repeat {
            self.accept(id, outcome);
        }
    }

    /// Lets the first attempt with this response stand for its request. A retry can get another
    /// response, and the client may receive only that one.
    fn accept(&mut self, id: OpId, response: Outcome) {
        let now = self.now;
        let own: Vec<_> = self.recent().filter(|it| it.serves(id)).collect();
        let first = own.iter().rposition(|it| it.response == Some(response));
        let Some(first) = first.filter(|_| response != Outcome::Unknown) else { return };
        for (index, attempt) in own.into_iter().enumerate() {
            attempt.is_answer = index == first;
            attempt.superseded = attempt.superseded.or(Some(now)).filter(|_| index != first);
        }
    }

    /// Ends all attempts of a server without their actions.
    fn abandon(&mut self, actor: NodeId) {
        let now = self.now;
        self.open(actor).for_each(|attempt| attempt.end = Some((now, false)));
    }
}

/// An event at a server.
#[derive(Clone, Copy)]
enum Event<'a> {
    /// A client's request arrived.
    Request(OpId, Op),
    /// The server sent a response to a client.
    Response(OpId, Outcome),
    /// The server sent a message to another server.
    Sent(&'a <Store as Server>::Peer),
    /// A message from another server arrived.
    Received(NodeId, &'a <Store as Server>::Peer),
    /// The server reported an event.
    Noted(&'a <Store as Server>::Note),
    /// The server finished a step, after all other events of that step, and has this state.
    Stepped(&'a <Store as Server>::State),
}

/// Finds the attempts and the evidence of one protocol.
trait Collector {
    /// Handles an event at the server `node`.
    fn observe(&mut self, attempts: &mut Attempts, node: NodeId, event: Event<'_>);
}

/// The observer of a replay. It ends the attempts that a response or a crash ends.
struct Replay {
    attempts: Attempts,
    collector: Box<dyn Collector>,
}

impl Observer<Cluster<Store>> for Replay {
    fn on_event(&mut self, at: Time, event: &SimEvent<'_, Cluster<Store>>) {
        self.attempts.now = at;
        let (node, event) = match *event {
            SimEvent::Sent(flight) => match &flight.msg {
                WireMessage::Peer(message) => (flight.from, Event::Sent(message)),
                WireMessage::Response(id, result, _) => {
                    (flight.from, Event::Response(*id, *result))
                }
                WireMessage::Request(..) => return,
            },
            SimEvent::Arrived(flight) => match &flight.msg {
                WireMessage::Peer(message) => (flight.to, Event::Received(flight.from, message)),
                WireMessage::Request(id, op, _) => (flight.to, Event::Request(*id, *op)),
                WireMessage::Response(..) => return,
            },
            SimEvent::Noted(node, Note::Server(note)) => (node, Event::Noted(note)),
            SimEvent::Noted(_, Note::Client(ClientNote::Returned(id, outcome))) => {
                self.attempts.accept(*id, *outcome);
                return self.attempts.answer(*id, Outcome::Unknown);
            }
            SimEvent::Crashed(node) => return self.attempts.abandon(node),
            _ => return,
        };
        self.collector.observe(&mut self.attempts, node, event);
        if let Event::Response(id, outcome) = event {
            self.attempts.answer(id, outcome);
        }
    }

    fn on_step(&mut self, world: &World<Cluster<Store>>, node: NodeId) {
        self.attempts.now = world.now();
        if let Some(state) = cluster::server(world, node) {
            self.collector.observe(&mut self.attempts, node, Event::Stepped(state));
        }
    }
}
