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
//! ```
//! use check::history::session::{Guarantee, SessionChecker, Verdict};
//! use check::{History, RegisterOp::{Read, Write}};
//! use machine::Time;
//! let mut history = History::default();
//! for (at, process, what) in [(0, 0, Write(1)), (2, 0, Write(2)), (4, 1, Read(2)), (6, 1, Read(1))] {
//!     let op = history.invoke(Time(at), process, 0, what);
//!     history.ok(op, Time(at + 1), what);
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
use order::{Access, AccessIndex, Source, WriteInterval, WritesByStart, sources, spans};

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
    span: Vec<WriteInterval>,
    write_index: AccessIndex,
    read: AccessIndex,
    /// The same accesses as in `read`, with all keys treated as one.
    reads_of_any_key: AccessIndex,
}

/// The maximum size of the table of causal views, in entries of four bytes.
const VIEWS_MAX: usize = 1 << 26;

impl<'a> SessionChecker<'a> {
    /// Creates a checker for operations in order of invocation. Each process is one session.
    pub fn new(ops: impl IntoIterator<Item = &'a Op<RegisterOp>>) -> Self {
        let ops: Vec<&Op<RegisterOp>> = ops.into_iter().collect();
        debug_assert!(ops.is_sorted_by_key(|op| op.call), "in order of invocation");
        let source = sources(&ops);
        let span = spans(&ops, &source);
        let none = AccessIndex::default;
        let (session, sessions) = (Vec::new(), 0);
        let new = Self {
            ops,
            session,
            sessions,
            source,
            span,
            write_index: none(),
            read: none(),
            reads_of_any_key: none(),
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
        self.index();
        self
    }

    /// Uses the store's own order of writes.
    ///
    /// `version` takes the index of an operation and returns the version that the store gave to
    /// that write, or `None` if it got none. Versions must be comparable between writes to the same
    /// key.
    #[must_use]
    pub fn with_versions(mut self, version: &dyn Fn(usize) -> Option<u64>) -> Self {
        for (op, span) in self.span.iter_mut().enumerate() {
            let (begin, end) = version(op).map_or((0, u64::MAX), |version| (version, version));
            *span = WriteInterval { begin, end, ended_by: op as u32 };
        }
        self.index();
        self
    }

    fn index(&mut self) {
        let steps = |reads: bool, all_keys: bool| {
            let ops = self.ops.iter().enumerate();
            let done = ops.filter(|(_, op)| op.end == OpStatus::Ok && is_read(op) == reads);
            let steps = done.filter_map(|(op, of)| {
                let Source::Write(write) = self.source[op] else { return None };
                let (session, begin) = (self.session[op], self.span[write as usize].begin);
                let key = if all_keys { 0 } else { of.key };
                Some(Access { session, key, ret: of.ret, op: op as u32, begin })
            });
            AccessIndex::of(steps.collect())
        };
        (self.write_index, self.read, self.reads_of_any_key) =
            (steps(false, false), steps(true, false), steps(true, true));
    }

    /// Checks the history against one guarantee.
    #[must_use]
    pub fn check(&self, guarantee: Guarantee) -> Verdict {
        let found = match guarantee {
            Guarantee::StaleFor(_) | Guarantee::StaleBy(_) => self.find_stale_read(guarantee),
            Guarantee::ConsistentPrefix => self.find_prefix_violation(),
            Guarantee::Snapshot(operations) => self.find_torn_read(operations.max(1)),
            _ => match self.find_order_violation(guarantee) {
                Ok(found) => found,
                Err(limit) => return Verdict::Unknown(limit),
            },
        };
        let all = 0..self.ops.len() as u32;
        let unwritten = all.filter(|&op| self.source[op as usize] == Source::Unwritten);
        let first = found.into_iter().chain(unwritten.map(|op| vec![op]));
        let first = first.min_by_key(|ops| ops.last().map(|&op| self.deciding_event(op)));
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
            Source::Write(write) => self.span[write as usize].end < than.begin,
            Source::Unwritten | Source::Unknown => false,
        }
    }

    /// Finds the first operation that is older than one that it must follow. Returns a witness that
    /// ends with that operation.
    fn find_order_violation(&self, guarantee: Guarantee) -> Result<Option<Vec<u32>>, Limit> {
        let is_local = matches!(guarantee, Guarantee::ReadYourWrites | Guarantee::MonotonicReads);
        let views = if is_local { Vec::new() } else { self.views(guarantee)? };
        let newer = |op: u32| {
            let (own, width) = (self.session[op as usize], self.sessions);
            let views = views.get(op as usize * width..).unwrap_or_default();
            let newest = (0..width).flat_map(move |session| {
                let observed = views.get(session).copied().unwrap_or(0);
                let until =
                    if session as u32 == own { self.ops[op as usize].call } else { observed };
                self.newest(guarantee, op, (session as u32, until))
            });
            newest.flatten().filter(move |newest| self.is_older(op, newest))
        };
        let broken = (0..self.ops.len() as u32).filter(|&op| newer(op).next().is_some());
        let Some(first) = broken.min_by_key(|&op| self.deciding_event(op)) else { return Ok(None) };
        let witnesses = newer(first).map(|newer| {
            self.complete_witness(self.causal_chain(newer.op, first), first, newer.begin)
        });
        Ok(witnesses.min_by_key(Vec::len))
    }

    /// Returns the newest write and the newest read of the key of `op` that `op` must follow.
    /// `before` is the session to search, and the event before which the accesses must have
    /// returned.
    fn newest(&self, guarantee: Guarantee, op: u32, before: (u32, u32)) -> [Option<&Access>; 2] {
        let (of, (session, until)) = (self.ops[op as usize], before);
        let follows = guarantee.follows(is_read(of), session == self.session[op as usize]);
        let [writes, reads] = follows.map(|follows| follows && until > 0);
        [
            writes.then(|| self.write_index.newest(session, of.key, until)).flatten(),
            reads.then(|| self.read.newest(session, of.key, until)).flatten(),
        ]
    }

    /// Returns a vector clock for each operation, as one row of a table. The entry for a session is
    /// the event before which that session's operations precede this operation, because this
    /// operation's session has read a write that follows them. It is 0 if there is no such write.
    fn views(&self, guarantee: Guarantee) -> Result<Vec<u32>, Limit> {
        let width = self.sessions;
        if self.ops.len().max(width).saturating_mul(width) > VIEWS_MAX {
            return Err(Limit::Memory);
        }
        let mut views = vec![0; self.ops.len() * width];
        let mut now = vec![0; width * width];
        for (_, op, is_return) in self.events() {
            let now = &mut now[self.session[op] as usize * width..][..width];
            if !is_return {
                views[op * width..][..width].copy_from_slice(now);
            } else if let Source::Write(write) = self.source[op]
                && is_read(self.ops[op])
            {
                let write = write as usize;
                if guarantee != Guarantee::MonotonicWrites {
                    let seen = &views[write * width..][..width];
                    now.iter_mut().zip(seen).for_each(|(now, &seen)| *now = seen.max(*now));
                }
                let writer = &mut now[self.session[write] as usize];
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
        // A breadth-first search. Each entry has a session, the event up to which it is visible,
        // and the read and the earlier entry that led to it.
        let mut steps = vec![(self.session[to as usize], last.call, None)];
        let mut at = 0;
        while let Some(&(session, until, _)) = steps.get(at)
            && !(session == self.session[from as usize] && first.ret < until)
        {
            let done = scanned[session as usize];
            for step in self.reads_of_any_key.between(session, done, until) {
                let Source::Write(write) = self.source[step.op as usize] else { continue };
                let (session, call) = (self.session[write as usize], self.ops[write as usize].call);
                if call > scanned[session as usize] {
                    steps.push((session, call, Some((step.op, at))));
                }
            }
            scanned[session as usize] = until.max(done);
            at += 1;
        }
        let mut ops = vec![from];
        while let Some(&(_, _, Some((read, before)))) = steps.get(at) {
            ops.push(read);
            at = before;
        }
        ops
    }

    /// Completes a witness. Appends the writes that `ops` read from, the proof that the value of
    /// `last` is older than a write that began at `newer`, and finally `last`.
    fn complete_witness(&self, mut ops: Vec<u32>, last: u32, newer: u64) -> Vec<u32> {
        for at in 0..ops.len() {
            if let Source::Write(write) = self.source[ops[at] as usize] {
                ops.push(write);
            }
        }
        if let Source::Write(write) = self.source[last as usize] {
            let had_read = u64::from(self.ops[last as usize].ret) < newer;
            ops.extend([write, if had_read { last } else { self.proof_of_end(write, newer) }]);
        }
        ops.push(last);
        ops
    }

    /// Returns the operation that proves that `write` is older than a write that began at `newer`.
    /// This is `write` itself if it had returned by then.
    fn proof_of_end(&self, write: u32, newer: u64) -> u32 {
        let had_returned = u64::from(self.ops[write as usize].ret) < newer;
        if had_returned { write } else { self.span[write as usize].ended_by }
    }

    /// Returns a witness for the first read that misses a write, although its session had already
    /// read a newer write.
    fn find_prefix_violation(&self) -> Option<Vec<u32>> {
        let writes = WritesByStart::of(self);
        let broken = |op: u32| {
            let (of, session) = (self.ops[op as usize], self.session[op as usize]);
            let newest =
                self.reads_of_any_key.newest(session, 0, of.call).filter(|_| is_read(of))?;
            self.find_missed_write(&writes, op, (newest.op, newest.begin))
        };
        let reads = (0..self.ops.len() as u32).filter_map(|op| Some((op, broken(op)?)));
        Some(reads.min_by_key(|&(op, _)| self.deciding_event(op))?.1)
    }

    /// Returns a witness for the first read that observes a different snapshot than an earlier read
    /// in its group. A group is `operations` consecutive operations of one session.
    fn find_torn_read(&self, operations: u32) -> Option<Vec<u32>> {
        let writes = WritesByStart::of(self);
        let mut begun = vec![0; self.sessions];
        let mut reads = vec![Vec::new(); self.sessions];
        let mut first: Option<Vec<u32>> = None;
        for (op, of) in (0..).zip(&self.ops) {
            let session = self.session[op as usize] as usize;
            let (begun, reads) = (&mut begun[session], &mut reads[session]);
            if *begun % operations == 0 {
                reads.clear();
            }
            *begun += 1;
            let is_first =
                |other: &Vec<u32>| other.last().map(|&op| self.deciding_event(op)) > Some(of.ret);
            if !is_read(of) || !first.as_ref().is_none_or(is_first) {
                continue;
            }
            let pairs = reads.iter().flat_map(|&before| [(op, before), (before, op)]);
            let torn = pairs.filter_map(|(read, newer)| {
                let Source::Write(write) = self.source[newer as usize] else { return None };
                self.find_missed_write(&writes, read, (newer, self.span[write as usize].begin))
            });
            if let Some(mut torn) = torn.min_by_key(Vec::len) {
                torn.push(op);
                first = Some(torn);
            }
            reads.push(op);
        }
        first
    }

    /// Returns a witness that `read` misses a write older than another write, which began at
    /// `than.1` and was read by `than.0`. The witness ends with `read`.
    fn find_missed_write(
        &self,
        writes: &WritesByStart,
        read: u32,
        than: (u32, u64),
    ) -> Option<Vec<u32>> {
        let after = match self.source[read as usize] {
            Source::Initial => None,
            Source::Write(write) => Some(self.span[write as usize].end),
            Source::Unwritten | Source::Unknown => return None,
        };
        let missed = writes.first_to_end(self.ops[read as usize].key, after)?;
        let WriteInterval { begin, end, .. } = self.span[missed as usize];
        let ops = vec![missed, self.proof_of_end(missed, than.1), than.0];
        (end < than.1).then(|| self.complete_witness(ops, read, begin))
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
        let (of, source) = (self.ops[read], self.source[read]);
        let is_newer = |op: &Op<RegisterOp>| match source {
            Source::Write(write) => self.ops[write as usize].precedes(op),
            _ => true,
        };
        let newer = (0..self.ops.len() as u32).filter(|&op| {
            let op = self.ops[op as usize];
            op.key == of.key && !is_read(op) && op.precedes(of) && is_newer(op)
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
            // A write must follow its own session. The reads of other sessions reveal whether it
            // does.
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
