//! The evidence that the servers of a run collect before they act.
//!
//! An *attempt* is one server's try to take the action that a mechanism guards, such as confirming
//! a write. Each *piece* of its evidence is a reply, a token or a record. The servers report their
//! evidence, and the attempts are read from the run's record, so a picture can show any moment.

mod lazy;
mod raft;
mod remark;
mod requests;
mod votes;

pub use remark::Remark;

use super::params::{Guard, Params};
use figure::names::node::marked;
use machine::{NodeId, NodeSet, Time};
use protocols::store::client::{Key, Op, OpId, Value};
use protocols::store::evidence::Evidence;
use protocols::store::lock::Epoch;
use protocols::store::raft::{AdminNote, AdminRequest, Index, Term};
use protocols::store::reason::Reason;
use store_kit::cluster::{ClusterReport, EventKind, Record, StoreEvent};

/// The largest number of the servers' reports that are read, within one frame.
pub const EVIDENCE_REPORTS_MAX: u64 = 100_000;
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

/// The end of an attempt.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Ending {
    /// The server took the action.
    Taken,
    /// The server refused the action, or gave it up because its evidence was incomplete.
    Blocked,
    /// The server crashed or was deposed, or the client gave up. A write may still take effect.
    Unanswered,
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
    /// The time and the kind of its end.
    end: Option<(Time, Ending)>,
    /// The time from which a later attempt stands for the same request.
    superseded: Option<Time>,
    /// The value that the action returns or decides, or the index that it commits.
    pub result: Value,
    /// The number of pieces that the mechanism requires.
    pub needed: usize,
    pieces: Vec<Piece>,
    /// The remark for as long as there is no piece.
    pub lack: Option<Remark>,
    /// The wait that takes the place of pieces.
    pub wait: Option<Wait>,
    /// The log index of the write, or of a new leader's first entry.
    pub entry: Option<Index>,
    /// The holder's token, and the highest token that the storage has seen.
    pub tokens: Option<(Epoch, Epoch)>,
    /// The index and the term of the last entry that a new leader has inherited.
    pub inherited: Option<(Index, Term)>,
    /// True if a lack of evidence cannot do harm here.
    is_harmless: bool,
    /// The servers whose votes a candidate has received.
    pub voters: NodeSet,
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

    /// Returns the end of the attempt, if it has ended by `now`.
    pub fn ending(&self, now: Time) -> Option<Ending> {
        self.end.filter(|(at, _)| *at <= now).map(|(_, ending)| ending)
    }

    /// Returns true if the evidence at `now` is less than the mechanism requires.
    pub fn lacks_evidence(&self, now: Time) -> bool {
        self.count(now) < self.needed
            || self.lack == Some(Remark::NoTimestamp)
            || self.wait.is_some_and(|wait| self.waited(wait, now) < wait.needed)
    }

    /// Returns the time of the action, if the server took it.
    pub fn taken_at(&self) -> Option<Time> {
        self.end.filter(|(_, ending)| *ending == Ending::Taken).map(|(at, _)| at)
    }

    /// Returns true if the server took the action on too little evidence, and harm could follow.
    pub fn is_risky(&self) -> bool {
        !self.is_harmless && self.taken_at().is_some_and(|at| self.lacks_evidence(at))
    }

    /// Returns true if the attempt leaves a request without an answer.
    fn is_failure(&self) -> bool {
        self.request.is_some() && self.superseded.is_none() && self.taken_at().is_none()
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
    /// The time of the entry that is being read.
    now: Time,
    /// The time of the last report that was read, if the record has more.
    cutoff: Option<Time>,
    /// True if every request comes from a script or from the reader.
    is_scripted: bool,
    /// The size of the part of the record that was read.
    size: [usize; 5],
}

impl Attempts {
    /// Reads the attempts of a run with these parameters again, if its record has grown.
    pub fn update(&mut self, params: &Params, report: &ClusterReport<'_>) {
        let record = report.record;
        let cutoff = record.reasons.get(EVIDENCE_REPORTS_MAX as usize).map(|(at, ..)| *at);
        let (until, operations) = (cutoff.unwrap_or(Time::MAX), report.operations());
        let operations = &operations[..operations.partition_point(|it| it.invoked <= until)];
        let size = [
            record.reasons_during(Time::ZERO, until).len(),
            record.events_until(until).len(),
            record.messages.position().1,
            operations.len(),
            operations.iter().rev().take(OPEN_MAX).filter(|it| it.ended.is_some()).count(),
        ];
        if size == self.size {
            return;
        }
        let mut list = match params.guard {
            Guard::Pbft => votes::attempts(params, record),
            Guard::Dependencies | Guard::Tombstones => lazy::attempts(record, until),
            _ => raft::attempts(params, record, operations, until),
        };
        list.extend(requests::attempts(params, record, operations, until));
        machine::sort_by_key(&mut list, |attempt| attempt.began);
        *self = Self { list, now: until, cutoff, is_scripted: params.is_manual(), size };
    }

    /// Returns true if the record has been read up to `now`.
    pub fn covers(&self, now: Time) -> bool {
        self.cutoff.is_none_or(|cutoff| now <= cutoff)
    }

    /// Returns the attempts that had begun by `now`, newest first.
    pub fn begun(&self, now: Time) -> impl Iterator<Item = &Attempt> + Clone {
        self.list[..self.list.partition_point(|attempt| attempt.began <= now)].iter().rev()
    }

    /// Returns the first attempt that begins after `now`.
    pub fn next(&self, now: Time) -> Option<&Attempt> {
        self.list.get(self.list.partition_point(|attempt| attempt.began <= now))
    }

    /// Like [`Self::begun`], but a request has only the attempt that stands for it.
    fn current(&self, now: Time) -> impl Iterator<Item = &Attempt> {
        self.begun(now).filter(move |attempt| attempt.superseded.is_none_or(|at| now < at))
    }

    /// Returns the attempt that the picture follows: the latest *notable* one, or else the latest.
    /// A risky action is notable, and so is the failure of a scripted request.
    /// After a violation, the picture stays with the action at the time `blamed`, which the caption
    /// names, or else with the actions before the violation. If `follows_requests` is true, a later
    /// request takes their place.
    pub fn followed(
        &self,
        now: Time,
        [violated, blamed]: [Option<Time>; 2],
        follows_requests: bool,
    ) -> Option<&Attempt> {
        let is_notable = |it: &&Attempt| it.is_risky() || self.is_scripted && it.is_failure();
        let notable = || self.current(now).filter(is_notable);
        let is_past = |it: &&Attempt| violated.is_none_or(|at| it.ending(at).is_some());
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
            result: 0,
            needed,
            pieces: Vec::new(),
            lack: None,
            wait: None,
            entry: None,
            tokens: None,
            inherited: None,
            is_harmless: false,
            voters: NodeSet::default(),
        });
        self.list.last_mut().expect("an attempt was just added")
    }

    /// Returns the recent attempts of a server that have not ended, newest first.
    fn open(&mut self, actor: NodeId) -> impl Iterator<Item = &mut Attempt> {
        let recent = self.list.iter_mut().rev().take(OPEN_MAX);
        recent.filter(move |attempt| attempt.actor == actor && attempt.end.is_none())
    }

    /// Ends each open attempt of a server for which `ending` has a value.
    fn end(&mut self, actor: NodeId, ending: impl Fn(&Attempt) -> Option<Ending>) {
        let now = self.now;
        self.open(actor).for_each(|it| it.end = ending(it).map(|ending| (now, ending)));
    }
}

/// An entry of the record that concerns a server's attempts.
#[derive(Clone, Copy)]
enum Entry {
    /// The server has reported its evidence.
    Evidence(Evidence),
    /// The leader has stepped down, because too few servers had replied.
    NoQuorum,
    /// The server has crashed.
    Crashed,
    /// The server has taken a step of a membership change.
    Admin(AdminNote),
}

/// Returns the entries between two times, including both, in time order.
fn entries(record: &Record, from: Time, to: Time) -> Vec<(Time, NodeId, Entry)> {
    let reasons = record.reasons_during(from, to).iter().filter_map(|&(at, node, it)| match it {
        Reason::Evidence(evidence) => Some((at, node, Entry::Evidence(evidence))),
        Reason::NoQuorum(_) => Some((at, node, Entry::NoQuorum)),
        _ => None,
    });
    let events = record.events_until(to);
    let events = events[events.partition_point(|it| it.at < from)..].iter();
    let events = events.filter_map(|it| match it.kind {
        EventKind::Crashed => Some((it.at, it.node, Entry::Crashed)),
        EventKind::Noted(StoreEvent::Admin(note)) => Some((it.at, it.node, Entry::Admin(note))),
        _ => None,
    });
    let mut entries: Vec<_> = reasons.chain(events).collect();
    machine::sort_by_key(&mut entries, |(at, ..)| *at);
    entries
}
