//! Checks register histories for the four session guarantees, causal consistency, consistent prefix
//! and bounded staleness.
//!
//! Each guarantee defines the writes that an operation must follow. The guarantee is violated if
//! the operation is older than one of those writes: a read returned an older value, or the store
//! ordered a write before one that it had to follow.
//!
//! Terry et al. 1994 define four guarantees: reads or writes must follow the session's earlier
//! writes or earlier reads. Causal consistency requires all four, transitively through any number
//! of sessions (Bouajjani et al. 2017, section 3, with a known order of writes).
//!
//! The store can supply the order of writes through [`SessionChecker::with_versions`]. Otherwise a
//! write is older than another if it returned, or was read, before the other began. A store that
//! orders writes by clocks that disagree with real time must supply its order.
//!
//! Operations are identified by their indices. `call` and `ret` are the positions of an operation's
//! invocation and return among all events. A *witness* lists the operations that prove a violation.
//!
//! ```
//! use consistency::history::session::{Guarantee, SessionChecker, Verdict};
//! use consistency::{History, RegisterOp::{Read, Write}};
//! use machine::Time;
//! let mut history = History::default();
//! for (at, process, data) in [(0, 0, Write(1)), (2, 0, Write(2)), (4, 1, Read(2)), (6, 1, Read(1))] {
//!     let op = history.invoke(Time(at), process, 0, data);
//!     history.ok(op, Time(at + 1), data);
//! }
//! let sessions = SessionChecker::new(history.ops());
//! assert_eq!(sessions.check(Guarantee::ReadYourWrites), Verdict::Holds);
//! let Verdict::Violated(witness) = sessions.check(Guarantee::MonotonicReads) else { panic!() };
//! assert_eq!(witness.ops, [0, 1, 2, 3]); // 2 was read, and then 1, which is older
//! ```

mod cycle;
mod order;

use crate::history::model::RegisterOp;
use crate::history::staleness::{ReadStaleness, staleness};
use crate::history::verdict::Witness;
use crate::history::{NEVER, Op, OpStatus};
pub use cycle::OrderConstraint;
use machine::Limit;
use machine::Time;
use order::{Access, AccessIndex, Source, WriteInterval, WritesByStart, sources, write_intervals};

/// A consistency guarantee that a session can rely on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Guarantee {
    /// A read returns no value older than one that its session has written. [Terry et al. 1994]
    ReadYourWrites,
    /// A read returns no value older than one that its session has read. [Terry et al. 1994]
    MonotonicReads,
    /// A session's writes are ordered as it issued them. A session that has read one of them reads
    /// no value older than the preceding ones. [Terry et al. 1994]
    MonotonicWrites,
    /// A write is ordered after the values that its session has read. A session that has read the
    /// write reads nothing older than those values. [Terry et al. 1994]
    WritesFollowReads,
    /// No operation is older than any operation that happened before it. This combines the four
    /// guarantees above, through any number of sessions. [Ahamad et al. 1995; Bouajjani et al.
    /// 2017]
    Causal,
    /// A session's reads, across all keys, observe growing prefixes of one order of all writes.
    /// Versions must be comparable between keys. [Terry 2013]
    ConsistentPrefix,
    /// Within each group of N consecutive operations of a session, the reads of all keys observe
    /// one state. They form a read-only transaction under snapshot isolation.
    /// [Berenson et al. 1995]
    Snapshot(u32),
    /// No read returns a value if a newer value was acknowledged more than this long before the
    /// read began.
    StaleFor(Time),
    /// No read returns a value if more than this number of newer values were acknowledged before
    /// the read began.
    StaleBy(u32),
}

/// The result of checking one guarantee.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// No operation violates the guarantee.
    Holds,
    /// The guarantee is violated. The witness proves the earliest violation in the history.
    Violated(Witness),
    /// The history is too large to check.
    Unknown(Limit),
}

/// A checker of session guarantees for a register history in which each value is written once.
///
/// Every register initially has the value 0. A compare-and-set counts as a write. A read of a value
/// that was written twice is checked only for staleness.
pub struct SessionChecker<'a> {
    ops: Vec<&'a Op<RegisterOp>>,
    /// The session of each operation, numbered from 0. There are `sessions` sessions.
    session: Vec<u32>,
    sessions: usize,
    /// The source of each operation's value.
    source: Vec<Source>,
    /// The position of each write in the order of writes.
    interval: Vec<WriteInterval>,
    /// The successful writes of each session and key.
    write_index: AccessIndex,
    /// The successful reads of each session and key, if the write that they read is known.
    read_index: AccessIndex,
    /// The same accesses as in `read_index`, all under [`ANY_KEY`].
    reads_of_any_key: AccessIndex,
}

/// The only key in an index that ignores keys.
const ANY_KEY: u32 = 0;

/// An entry in the breadth-first search of [`SessionChecker::causal_chain`].
struct Hop {
    session: u32,
    /// The event before which the session's operations happened before the end of the chain.
    until: u32,
    /// The read that led to this session, and the index of the hop that contains the read.
    via: Option<(u32, usize)>,
}

/// The maximum size of the table of causal views, in entries of four bytes.
const VIEWS_MAX: usize = 1 << 26;

impl<'a> SessionChecker<'a> {
    /// Creates a checker for operations in order of invocation. Each process is one session.
    pub fn new(ops: impl IntoIterator<Item = &'a Op<RegisterOp>>) -> Self {
        let ops: Vec<&Op<RegisterOp>> = ops.into_iter().collect();
        debug_assert!(ops.is_sorted_by_key(|op| op.call), "in order of invocation");
        let source = sources(&ops);
        let interval = write_intervals(&ops, &source);
        let new = Self {
            ops,
            session: Vec::new(),
            sessions: 0,
            source,
            interval,
            write_index: AccessIndex::default(),
            read_index: AccessIndex::default(),
            reads_of_any_key: AccessIndex::default(),
        };
        new.with_sessions(&|process| process)
    }

    /// Assigns processes to sessions. `session` returns the session of a process.
    #[must_use]
    pub fn with_sessions(mut self, session: &dyn Fn(u32) -> u32) -> Self {
        let mut names: Vec<u32> = self.ops.iter().map(|op| session(op.process)).collect();
        machine::sort(&mut names);
        names.dedup();
        let position =
            |op: &&Op<RegisterOp>| names.partition_point(|&name| name < session(op.process)) as u32;
        self.session = self.ops.iter().map(position).collect();
        self.sessions = names.len();
        self.rebuild_indexes();
        self
    }

    /// Uses the store's own order of writes.
    ///
    /// `version` takes the index of an operation and returns the version that the store gave to
    /// that write, or `None` if it got none. Versions must be comparable between writes to the same
    /// key.
    #[must_use]
    pub fn with_versions(mut self, version: &dyn Fn(usize) -> Option<u64>) -> Self {
        for (op, interval) in self.interval.iter_mut().enumerate() {
            // A write without a version overlaps all others, so it is neither older nor newer.
            let (begin, end) = version(op).map_or((0, u64::MAX), |version| (version, version));
            *interval = WriteInterval { begin, end, ended_by: op as u32 };
        }
        self.rebuild_indexes();
        self
    }

    fn rebuild_indexes(&mut self) {
        self.write_index = AccessIndex::of(self.accesses(|op| !is_read(op)));
        let reads = self.accesses(is_read);
        let keyless = reads.iter().map(|&read| Access { key: ANY_KEY, ..read });
        self.reads_of_any_key = AccessIndex::of(keyless.collect());
        self.read_index = AccessIndex::of(reads);
    }

    /// Returns the selected operations that succeeded and whose value comes from a known write.
    fn accesses(&self, is_selected: fn(&Op<RegisterOp>) -> bool) -> Vec<Access> {
        let ops = self.ops.iter().enumerate();
        let selected = ops.filter(|(_, op)| op.end == OpStatus::Ok && is_selected(op));
        let accesses = selected.filter_map(|(index, op)| {
            let Source::Write(write) = self.source[index] else { return None };
            let session = self.session[index];
            let begin = self.interval[write as usize].begin;
            Some(Access { session, key: op.key, ret: op.ret, op: index as u32, begin })
        });
        accesses.collect()
    }

    /// Checks the history against one guarantee.
    #[must_use]
    pub fn check(&self, guarantee: Guarantee) -> Verdict {
        let found = match guarantee {
            Guarantee::StaleFor(_) | Guarantee::StaleBy(_) => self.find_stale_read(guarantee),
            Guarantee::ConsistentPrefix => self.find_prefix_violation(),
            Guarantee::Snapshot(operations) => self.find_torn_read(operations.max(1)),
            // The four session guarantees and causal consistency.
            _ => match self.find_order_violation(guarantee) {
                Ok(found) => found,
                Err(limit) => return Verdict::Unknown(limit),
            },
        };
        // A read of a value that nobody wrote violates every guarantee.
        let all = 0..self.ops.len() as u32;
        let unwritten = all.filter(|&op| self.source[op as usize] == Source::Unwritten);
        let witnesses = found.into_iter().chain(unwritten.map(|op| vec![op]));
        let first = witnesses.min_by_key(|ops| ops.last().map(|&op| self.deciding_event(op)));
        first.map_or(Verdict::Holds, |ops| self.violated(ops))
    }

    /// Returns the index of the event at which an operation can cause a violation: the return of a
    /// read, or the invocation of a write.
    fn deciding_event(&self, op: u32) -> u32 {
        let op = self.ops[op as usize];
        if is_read(op) { op.ret } else { op.call }
    }

    /// Builds the verdict for the witness `ops`, whose last element is the violating operation.
    fn violated(&self, mut ops: Vec<u32>) -> Verdict {
        let last = ops.last().map(|&op| self.ops[op as usize]);
        let violated_at = last.map_or(Time::ZERO, |op| match op.ended {
            Some(ended) if is_read(op) => ended,
            _ => op.invoked,
        });
        machine::sort(&mut ops);
        ops.dedup();
        debug_assert!(!ops.is_empty(), "a witness is not empty");
        Verdict::Violated(Witness { ops, violated_at, minimal: true })
    }

    /// Returns true if the value of `op` is older than the value that `than` wrote or read.
    fn is_older(&self, op: u32, than: &Access) -> bool {
        match self.source[op as usize] {
            Source::Initial => true,
            Source::Write(write) => self.interval[write as usize].end < than.begin,
            Source::Unwritten | Source::Unknown => false,
        }
    }

    /// Finds the first operation that is older than one that it must follow. Returns a witness that
    /// ends with that operation.
    fn find_order_violation(&self, guarantee: Guarantee) -> Result<Option<Vec<u32>>, Limit> {
        // These two guarantees involve no other session, so all their views count as 0.
        let is_local = matches!(guarantee, Guarantee::ReadYourWrites | Guarantee::MonotonicReads);
        let views = if is_local { Vec::new() } else { self.views(guarantee)? };
        // The accesses that `op` must follow, although it is older.
        let newer = |op: u32| {
            let own = self.session[op as usize];
            let view = views.get(op as usize * self.sessions..).unwrap_or_default();
            let newest = (0..self.sessions).flat_map(move |session| {
                let observed = view.get(session).copied().unwrap_or(0);
                let until =
                    if session as u32 == own { self.ops[op as usize].call } else { observed };
                self.newest(guarantee, op, session as u32, until)
            });
            newest.flatten().filter(move |newest| self.is_older(op, newest))
        };
        let violating = (0..self.ops.len() as u32).filter(|&op| newer(op).next().is_some());
        let Some(first) = violating.min_by_key(|&op| self.deciding_event(op)) else {
            return Ok(None);
        };
        let witnesses = newer(first).map(|access| {
            self.complete_witness(self.causal_chain(access.op, first), first, access.begin)
        });
        Ok(witnesses.min_by_key(Vec::len))
    }

    /// Returns the newest write and the newest read of the key of `op` that `op` must follow.
    /// Only the accesses of `session` that returned before event `until` count.
    fn newest(
        &self,
        guarantee: Guarantee,
        op: u32,
        session: u32,
        until: u32,
    ) -> [Option<&Access>; 2] {
        let operation = self.ops[op as usize];
        let follows = guarantee.follows(is_read(operation), session == self.session[op as usize]);
        let [writes, reads] = follows.map(|follows| follows && until > 0);
        [
            writes.then(|| self.write_index.newest(session, operation.key, until)).flatten(),
            reads.then(|| self.read_index.newest(session, operation.key, until)).flatten(),
        ]
    }

    /// Returns the *view* of each operation: a vector clock, stored as one row of a flat table.
    ///
    /// If the entry for session S is `e`, the operation follows everything that S completed before
    /// event `e`. An entry starts at 0, and reading a write of S raises it to that write's `call`.
    fn views(&self, guarantee: Guarantee) -> Result<Vec<u32>, Limit> {
        let sessions = self.sessions;
        if self.ops.len().max(sessions).saturating_mul(sessions) > VIEWS_MAX {
            return Err(Limit::Memory);
        }
        let mut views = vec![0; self.ops.len() * sessions];
        let mut session_views = vec![0; sessions * sessions];
        for (_, op, is_return) in self.events() {
            let session_view =
                &mut session_views[self.session[op] as usize * sessions..][..sessions];
            if !is_return {
                views[op * sessions..][..sessions].copy_from_slice(session_view);
            } else if let Source::Write(write) = self.source[op]
                && is_read(self.ops[op])
            {
                let write = write as usize;
                // The reader inherits the writer's view, unless only the writer's own writes count.
                if guarantee != Guarantee::MonotonicWrites {
                    let seen = &views[write * sessions..][..sessions];
                    session_view
                        .iter_mut()
                        .zip(seen)
                        .for_each(|(own, &seen)| *own = seen.max(*own));
                }
                let writer = &mut session_view[self.session[write] as usize];
                *writer = self.ops[write].call.max(*writer);
            }
        }
        Ok(views)
    }

    /// Returns all invocations and returns in order, each as its event index, its operation, and
    /// true for a return.
    fn events(&self) -> Vec<(u32, usize, bool)> {
        let mut events = Vec::with_capacity(2 * self.ops.len());
        for (index, op) in self.ops.iter().enumerate() {
            events.push((op.call, index, false));
            if op.ret != NEVER {
                events.push((op.ret, index, true));
            }
        }
        machine::sort_by_key(&mut events, |&(position, ..)| position);
        events
    }

    /// Returns `from` and the reads that prove that it happened before `to`, through as few
    /// sessions as possible.
    fn causal_chain(&self, from: u32, to: u32) -> Vec<u32> {
        let (first, last) = (self.ops[from as usize], self.ops[to as usize]);
        let mut scanned = vec![0; self.sessions];
        // Search backward from `to`, going from each read to the session that wrote its value.
        let mut hops =
            vec![Hop { session: self.session[to as usize], until: last.call, via: None }];
        let mut current = 0;
        while let Some(&Hop { session, until, .. }) = hops.get(current) {
            if session == self.session[from as usize] && first.ret < until {
                break;
            }
            let scanned_until = scanned[session as usize];
            for read in self.reads_of_any_key.between(session, scanned_until, until) {
                let Source::Write(write) = self.source[read.op as usize] else { continue };
                let writer = self.session[write as usize];
                let call = self.ops[write as usize].call;
                if call > scanned[writer as usize] {
                    hops.push(Hop { session: writer, until: call, via: Some((read.op, current)) });
                }
            }
            scanned[session as usize] = until.max(scanned_until);
            current += 1;
        }
        let mut ops = vec![from];
        while let Some(&Hop { via: Some((read, parent)), .. }) = hops.get(current) {
            ops.push(read);
            current = parent;
        }
        ops
    }

    /// Completes a witness. Appends the writes that `ops` read from, the proof that the value of
    /// `last` is older than a write that began at `newer_begin`, and finally `last`.
    fn complete_witness(&self, mut ops: Vec<u32>, last: u32, newer_begin: u64) -> Vec<u32> {
        for index in 0..ops.len() {
            if let Source::Write(write) = self.source[ops[index] as usize] {
                ops.push(write);
            }
        }
        if let Source::Write(write) = self.source[last as usize] {
            let had_read = u64::from(self.ops[last as usize].ret) < newer_begin;
            ops.extend([
                write,
                if had_read { last } else { self.proof_of_end(write, newer_begin) },
            ]);
        }
        ops.push(last);
        ops
    }

    /// Returns the operation that proves that `write` is older than a write that began at
    /// `newer_begin`. This is `write` itself if it had returned by then.
    fn proof_of_end(&self, write: u32, newer_begin: u64) -> u32 {
        let had_returned = u64::from(self.ops[write as usize].ret) < newer_begin;
        if had_returned { write } else { self.interval[write as usize].ended_by }
    }

    /// Returns a witness for the first read that misses a write, although its session had already
    /// read a newer write.
    fn find_prefix_violation(&self) -> Option<Vec<u32>> {
        let writes = WritesByStart::of(self);
        let witness_of = |op: u32| {
            let (operation, session) = (self.ops[op as usize], self.session[op as usize]);
            let newest = self
                .reads_of_any_key
                .newest(session, ANY_KEY, operation.call)
                .filter(|_| is_read(operation))?;
            self.find_missed_write(&writes, op, (newest.op, newest.begin))
        };
        let reads = (0..self.ops.len() as u32).filter_map(|op| Some((op, witness_of(op)?)));
        reads.min_by_key(|&(op, _)| self.deciding_event(op)).map(|(_, witness)| witness)
    }

    /// Returns a witness for the first read that observes a different snapshot than an earlier read
    /// in its group. A group is `operations` consecutive operations of one session.
    fn find_torn_read(&self, operations: u32) -> Option<Vec<u32>> {
        let writes = WritesByStart::of(self);
        let mut begun = vec![0; self.sessions];
        let mut reads = vec![Vec::new(); self.sessions];
        let mut earliest_witness: Option<Vec<u32>> = None;
        for (op, operation) in (0..).zip(&self.ops) {
            let session = self.session[op as usize] as usize;
            let (begun, reads) = (&mut begun[session], &mut reads[session]);
            if *begun % operations == 0 {
                reads.clear();
            }
            *begun += 1;
            let is_decided_later = |other: &Vec<u32>| {
                other.last().map(|&op| self.deciding_event(op)) > Some(operation.ret)
            };
            if !is_read(operation) || !earliest_witness.as_ref().is_none_or(is_decided_later) {
                continue;
            }
            // Either read of a pair may be the one that misses a write.
            let pairs = reads.iter().flat_map(|&before| [(op, before), (before, op)]);
            let torn = pairs.filter_map(|(read, newer)| {
                let Source::Write(write) = self.source[newer as usize] else { return None };
                self.find_missed_write(&writes, read, (newer, self.interval[write as usize].begin))
            });
            if let Some(mut torn) = torn.min_by_key(Vec::len) {
                torn.push(op);
                earliest_witness = Some(torn);
            }
            reads.push(op);
        }
        earliest_witness
    }

    /// Returns a witness that `read` misses a write older than another write, which began at
    /// `newer_begin` and was read by `newer_read`. The witness ends with `read`.
    fn find_missed_write(
        &self,
        writes: &WritesByStart,
        read: u32,
        (newer_read, newer_begin): (u32, u64),
    ) -> Option<Vec<u32>> {
        let after = match self.source[read as usize] {
            Source::Initial => None,
            Source::Write(write) => Some(self.interval[write as usize].end),
            Source::Unwritten | Source::Unknown => return None,
        };
        let missed = writes.first_to_end(self.ops[read as usize].key, after)?;
        let WriteInterval { begin, end, .. } = self.interval[missed as usize];
        let ops = vec![missed, self.proof_of_end(missed, newer_begin), newer_read];
        (end < newer_begin).then(|| self.complete_witness(ops, read, begin))
    }

    /// Returns a witness for the first read that exceeds the staleness bound, including the newer
    /// writes that it missed.
    fn find_stale_read(&self, guarantee: Guarantee) -> Option<Vec<u32>> {
        let is_broken = |stale: &ReadStaleness| match guarantee {
            Guarantee::StaleFor(bound) => stale.lag > bound,
            Guarantee::StaleBy(bound) => stale.versions > bound,
            _ => false,
        };
        let broken = staleness(self.ops.iter().copied()).into_iter().filter(is_broken);
        let read = broken.min_by_key(|stale| self.ops[stale.read].ret)?.read;
        let (operation, source) = (self.ops[read], self.source[read]);
        let is_newer = |op: &Op<RegisterOp>| match source {
            Source::Write(write) => self.ops[write as usize].precedes(op),
            // A value without a known write counts as older than all writes.
            _ => true,
        };
        let newer = (0..self.ops.len() as u32).filter(|&op| {
            let op = self.ops[op as usize];
            op.key == operation.key && !is_read(op) && op.precedes(operation) && is_newer(op)
        });
        let mut newer: Vec<u32> = newer.collect();
        machine::sort_by_key(&mut newer, |&op| self.ops[op as usize].ret);
        if let Guarantee::StaleBy(bound) = guarantee {
            newer.truncate(bound as usize + 1);
        } else {
            newer.truncate(1);
        }
        if let Source::Write(write) = source {
            newer.push(write);
        }
        newer.push(read as u32);
        Some(newer)
    }
}

impl Guarantee {
    /// Returns whether an operation must follow a session's writes, and whether it must follow its
    /// reads. `is_own` distinguishes the operation's own session from one that it has observed.
    fn follows(self, is_read: bool, is_own: bool) -> [bool; 2] {
        match self {
            Self::ReadYourWrites => [is_read && is_own, false],
            Self::MonotonicReads => [false, is_read && is_own],
            // These two constrain the session's own writes, and the reads of other sessions, which
            // reveal the order of those writes.
            Self::MonotonicWrites => [is_read != is_own, false],
            Self::WritesFollowReads => [false, is_read != is_own],
            Self::Causal => [true, true],
            Self::ConsistentPrefix | Self::Snapshot(_) | Self::StaleFor(_) | Self::StaleBy(_) => {
                [false, false]
            }
        }
    }
}

fn is_read(op: &Op<RegisterOp>) -> bool {
    matches!(op.data, RegisterOp::Read(_))
}
