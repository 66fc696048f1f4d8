//! Extracts the versions from a history: their writers, their readers and their known order.
//!
//! A version is one value of a register, or one appended element of a list. `Builder` makes three
//! passes: `observe` finds the operations that took effect, `arrange` orders each key's versions by
//! the longest list that was read, and `attribute_reads` maps each read to a version. On the way it
//! records *flaws*: anomalies that are not cycles, such as a read of an aborted write.
//!
//! For example, if 1, 2, 3 and 4 were appended to a key and the longest read is `[2, 1]`, the key's
//! versions are: initial, 2, 1, 3, 4. The last two are *loose*: they are newer than the others, but
//! their own order is unknown.
//!
//! Operations, transactions, keys, writes and versions are all indices, with [`NONE`] for "none",
//! so `get(NONE)` on a list finds nothing. A key's *name* is its number in the history.

use super::anomaly::Flaw;
use super::meter::Meter;
use super::tables::{Lists, NONE, PairMap};
use super::{DuplicateWrite, Step, VersionedValue};
use crate::history::{History, OpStatus};
use machine::Limit;
use std::borrow::Cow;
use std::rc::Rc;

/// The value of a key's initial version.
const INITIAL_VALUE: u32 = 0;

/// The memory that is budgeted for each pair of versions that the store's own numbers put in order.
const PAIR_BYTES: usize = 64;

/// A history with an index of its writes.
pub(super) struct Source {
    pub(super) history: Rc<History<Vec<Step>>>,
    /// The version numbers that the store reported.
    reported: Vec<VersionedValue>,
    /// The operation of each write. Writes are numbered in the order of operations and steps.
    writers: Vec<u32>,
    /// The write of each key and value.
    writes: PairMap,
}

impl Source {
    pub(super) fn new(
        history: Rc<History<Vec<Step>>>,
        reported: &[VersionedValue],
    ) -> Result<Self, DuplicateWrite> {
        let count = history.ops().iter().flat_map(|op| &op.data).filter_map(Step::written).count();
        let (mut writers, mut writes) = (Vec::with_capacity(count), PairMap::with_capacity(count));
        for (op, operation) in (0..).zip(history.ops()) {
            for (key, value) in operation.data.iter().filter_map(Step::written) {
                let earlier = writes.insert((key, value), writers.len() as u32);
                writers.push(op);
                let Some(earlier) = earlier else { continue };
                // A write that failed may be tried again. The index keeps the one that did not fail.
                let other = writers[earlier as usize];
                if operation.end == OpStatus::Failed {
                    writes.insert((key, value), earlier);
                } else if history.op(other).end != OpStatus::Failed {
                    return Err(DuplicateWrite { key, value, ops: [other, op] });
                }
            }
        }
        Ok(Self { history, reported: reported.to_vec(), writers, writes })
    }
}

/// The transactions that a table includes.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Scope {
    /// The transactions that returned, and those whose writes were read.
    Observed,
    /// Only the transactions that returned. Values of other transactions are removed from reads.
    Committed,
}

/// The versions of a history, with their writers and readers.
#[derive(Default)]
pub(super) struct VersionTable {
    /// The operation id of each transaction, in order of invocation.
    pub(super) txns: Vec<u32>,
    /// The transaction of each operation, or [`NONE`].
    pub(super) txn_of: Vec<u32>,
    /// The versions, grouped by key. Each key has its initial version, then the versions whose
    /// order is known, then the rest, which are called loose.
    pub(super) versions: Vec<Version>,
    pub(super) keys: Vec<KeyRange>,
    /// For each version, the transactions that read it, other than its writer.
    pub(super) readers: Lists,
    /// For each transaction, the versions of others that it read, in ascending order.
    pub(super) reads: Lists,
    /// For each transaction, the versions that it wrote, in ascending order.
    pub(super) writes: Lists,
    /// For each loose version, some versions that are known to be newer.
    pub(super) newer: Lists,
    /// The first instance of each anomaly that no version order can explain, with its operations.
    pub(super) flaws: Vec<(Flaw, Vec<u32>)>,
}

#[derive(Clone, Copy, Debug)]
pub(super) struct Version {
    /// The index in [`VersionTable::keys`].
    pub(super) key: u32,
    pub(super) value: u32,
    /// The writer, or [`NONE`] for an initial version.
    pub(super) txn: u32,
}

/// The range of one key's versions in the table.
#[derive(Clone, Copy, Debug)]
pub(super) struct KeyRange {
    /// The key, as the history has it.
    pub(super) name: u32,
    pub(super) first: u32,
    /// The start of the versions whose order is unknown. They are newer than all versions before
    /// this index.
    pub(super) first_loose: u32,
    pub(super) end: u32,
}

impl VersionTable {
    pub(super) async fn of(source: &Source, scope: Scope, meter: &Meter) -> Result<Self, Limit> {
        let mut builder = Builder {
            source,
            scope,
            meter,
            key_index: PairMap::default(),
            keys: Vec::new(),
            writes: Vec::with_capacity(source.writers.len()),
            happened: source.history.ops().iter().map(|op| op.end == OpStatus::Ok).collect(),
            table: Self::default(),
        };
        builder.observe().await?;
        builder.arrange().await?;
        builder.attribute_reads().await?;
        Ok(builder.table)
    }

    #[inline]
    pub(super) fn version(&self, version: u32) -> Version {
        self.versions[version as usize]
    }

    /// Returns true if the position of a version among those of its key is unknown.
    #[inline]
    pub(super) fn is_loose(&self, version: u32) -> bool {
        self.keys[self.version(version).key as usize].first_loose <= version
    }

    /// Returns the last of some ascending versions that belongs to a key.
    pub(super) fn last_of_key(&self, versions: &[u32], key: u32) -> Option<u32> {
        let range = self.keys[key as usize];
        let before = &versions[..versions.partition_point(|&version| version < range.end)];
        before.last().copied().filter(|&version| version >= range.first)
    }
}

/// A write by any operation, including an operation that failed.
#[derive(Clone, Copy)]
struct Write {
    key: u32,
    value: u32,
    /// The same transaction's previous write to the key.
    previous: u32,
    /// The same transaction's last write to the key.
    last: u32,
    /// The version that the write created, if it has one.
    version: u32,
    is_append: bool,
}

/// The state of one key while the table is built.
struct Key<'a> {
    /// The longest list that was read, and the operation that read it.
    longest: Cow<'a, [u32]>,
    longest_reader: u32,
    /// The latest write that the current pass has met.
    write: u32,
    /// The latest transaction that the current pass has seen read the key, and the version.
    read: (u32, u32),
}

/// A version with the number that the store reported for it.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct NumberedVersion {
    key: u32,
    number: u64,
    version: u32,
}

struct Builder<'a> {
    source: &'a Source,
    scope: Scope,
    meter: &'a Meter,
    /// The index in `keys` of each name. The first half of the pair is unused.
    key_index: PairMap,
    keys: Vec<Key<'a>>,
    writes: Vec<Write>,
    /// For each operation, true if it took effect.
    happened: Vec<bool>,
    table: VersionTable,
}

/// Returns the cost of processing one step of a transaction, in steps of the meter.
fn cost(step: &Step) -> usize {
    const BASE: usize = 2;
    const ELEMENTS_PER_STEP: usize = 8;
    if let Step::List(_, list) = step { BASE + list.len() / ELEMENTS_PER_STEP } else { BASE }
}

impl<'a> Builder<'a> {
    fn record_flaw(&mut self, flaw: Flaw, ops: &[u32]) {
        if self.table.flaws.iter().all(|(other, _)| *other != flaw) {
            self.table.flaws.push((flaw, ops.to_vec()));
        }
    }

    /// Returns the index of the key with this name, and adds the key if it is new.
    fn intern_key(&mut self, name: u32) -> usize {
        let known = self.key_index.get((0, name));
        known.map_or_else(|| self.add_key(name), |key| key as usize)
    }

    fn add_key(&mut self, name: u32) -> usize {
        self.key_index.insert((0, name), self.keys.len() as u32);
        self.keys.push(Key {
            longest: Cow::Borrowed(&[]),
            longest_reader: NONE,
            write: NONE,
            read: (NONE, NONE),
        });
        self.table.keys.push(KeyRange { name, first: 0, first_loose: 0, end: 0 });
        self.keys.len() - 1
    }

    fn writer(&self, write: u32) -> u32 {
        self.source.writers.get(write as usize).copied().unwrap_or(NONE)
    }

    /// Returns the latest write to a key that the current pass has met, if `op` made it.
    fn own_write(&self, op: u32, key: usize) -> u32 {
        let write = self.keys[key].write;
        if self.writer(write) == op { write } else { NONE }
    }

    /// Returns true if the scope excludes the writer of a value.
    fn is_hidden(&self, name: u32, value: u32) -> bool {
        let is_excluded = |write| !self.happened[self.writer(write) as usize];
        self.scope == Scope::Committed
            && self.source.writes.get((name, value)).is_some_and(is_excluded)
    }

    fn visible(&self, name: u32, list: &'a [u32]) -> Cow<'a, [u32]> {
        match self.scope {
            Scope::Observed => Cow::Borrowed(list),
            Scope::Committed => {
                list.iter().copied().filter(|&value| !self.is_hidden(name, value)).collect()
            }
        }
    }

    /// Lists the keys and the writes, and finds the operations whose writes were read.
    async fn observe(&mut self) -> Result<(), Limit> {
        for (op, operation) in (0..).zip(self.source.history.ops()) {
            let first_write = self.writes.len();
            for step in &operation.data {
                let key = self.intern_key(step.key());
                match *step {
                    Step::Append(_, value) | Step::Write(_, value) => {
                        let write = Write {
                            key: key as u32,
                            value,
                            previous: self.own_write(op, key),
                            last: NONE,
                            version: NONE,
                            is_append: matches!(step, Step::Append(..)),
                        };
                        self.keys[key].write = self.writes.len() as u32;
                        self.writes.push(write);
                    }
                    // Only the reads of a successful operation have results.
                    _ if operation.end != OpStatus::Ok => {}
                    Step::List(name, ref list) => {
                        let list = self.visible(name, list);
                        if list.len() > self.keys[key].longest.len() {
                            self.keys[key].longest = list;
                            self.keys[key].longest_reader = op;
                        }
                    }
                    Step::Read(name, value)
                        if value == INITIAL_VALUE || self.is_hidden(name, value) => {}
                    Step::Read(name, value) => self.mark_observed(op, name, value),
                }
                self.meter.spend(cost(step)).await?;
            }
            for write in &mut self.writes[first_write..] {
                write.last = self.keys[write.key as usize].write;
            }
        }
        // Every valid read of a list is a prefix of the longest one, so that one covers them all.
        for key in 0..self.keys.len() {
            for index in 0..self.keys[key].longest.len() {
                let Key { longest, longest_reader, .. } = &self.keys[key];
                self.mark_observed(*longest_reader, self.table.keys[key].name, longest[index]);
                self.meter.spend(2).await?;
            }
        }
        Ok(())
    }

    /// Records that the writer of a value took effect, because `reader` read the value.
    fn mark_observed(&mut self, reader: u32, name: u32, value: u32) {
        let Some(write) = self.source.writes.get((name, value)) else {
            return self.record_flaw(Flaw::UnwrittenRead, &[reader]);
        };
        let writer = self.writer(write);
        if !std::mem::replace(&mut self.happened[writer as usize], true)
            && self.source.history.op(writer).end == OpStatus::Failed
        {
            self.record_flaw(Flaw::AbortedRead, &[writer, reader]);
        }
    }

    /// Numbers the transactions, and puts the versions of each key in order.
    async fn arrange(&mut self) -> Result<(), Limit> {
        for (op, &happened) in (0..).zip(&self.happened) {
            self.table.txn_of.push(if happened { self.table.txns.len() as u32 } else { NONE });
            self.table.txns.extend(happened.then_some(op));
        }
        // Every append makes a version, but only a transaction's last write to a register does.
        let versioned = (0..).zip(&self.writes).filter(|&(index, write)| {
            (write.is_append || write.last == index) && self.happened[self.writer(index) as usize]
        });
        let pairs: Vec<(u32, u32)> = versioned.map(|(index, write)| (write.key, index)).collect();
        let by_key = Lists::group(self.keys.len(), &pairs, self.meter).await?;
        self.table.versions.reserve_exact(self.keys.len() + pairs.len());
        // Reuse the buffer for pairs of a transaction and a version that it wrote.
        let mut written = pairs;
        written.clear();
        for key in 0..self.keys.len() {
            self.table.keys[key].first = self.table.versions.len() as u32;
            self.table.versions.push(Version { key: key as u32, value: INITIAL_VALUE, txn: NONE });
            for index in 0..self.keys[key].longest.len() {
                self.add_element(key, self.keys[key].longest[index], &mut written);
                self.meter.spend(2).await?;
            }
            self.table.keys[key].first_loose = self.table.versions.len() as u32;
            for &write in by_key.get(key as u32) {
                if self.writes[write as usize].version == NONE {
                    self.add_version(write, &mut written);
                }
                self.meter.spend(1).await?;
            }
            self.table.keys[key].end = self.table.versions.len() as u32;
            self.keys[key].write = NONE;
            self.meter.spend(1).await?;
        }
        self.table.writes = Lists::group(self.table.txns.len(), &written, self.meter).await?;
        Ok(())
    }

    /// Adds the version for the next element of a key's longest list.
    fn add_element(&mut self, key: usize, value: u32, written: &mut Vec<(u32, u32)>) {
        let Some(write) = self.source.writes.get((self.table.keys[key].name, value)) else {
            return;
        };
        let Write { previous, version, .. } = self.writes[write as usize];
        let ops = [self.writer(write), self.keys[key].longest_reader];
        if version != NONE {
            return self.record_flaw(Flaw::DuplicateElements, &ops);
        }
        // The writer's previous append to the key must come earlier in the list.
        if previous != NONE && self.writes[previous as usize].version == NONE {
            self.record_flaw(Flaw::ReorderedAppends, &ops);
        }
        self.add_version(write, written);
    }

    fn add_version(&mut self, write: u32, written: &mut Vec<(u32, u32)>) {
        let txn = self.table.txn_of[self.writer(write) as usize];
        let version = self.table.versions.len() as u32;
        let write = &mut self.writes[write as usize];
        write.version = version;
        self.table.versions.push(Version { key: write.key, value: write.value, txn });
        written.push((txn, version));
    }

    /// Finds the versions that each transaction read from others, and the order that follows for
    /// the registers that it then wrote.
    async fn attribute_reads(&mut self) -> Result<(), Limit> {
        let mut reads = Vec::new();
        let mut newer = self.reported_order().await?;
        let mut next_write = 0;
        for (op, operation) in (0..).zip(self.source.history.ops()) {
            let (txn, first_read) = (self.table.txn_of[op as usize], reads.len());
            for step in &operation.data {
                self.meter.spend(cost(step)).await?;
                if step.written().is_some() {
                    self.keys[self.writes[next_write].key as usize].write = next_write as u32;
                    next_write += 1;
                    continue;
                }
                let key = self.intern_key(step.key());
                let version = if operation.end == OpStatus::Ok {
                    self.external_version(op, key, step)
                } else {
                    None
                };
                let Some(version) = version else { continue };
                // A transaction that reads a key again must get the same version.
                match std::mem::replace(&mut self.keys[key].read, (txn, version)) {
                    before if before == (txn, version) => continue,
                    (reader, _) if reader == txn => self.record_flaw(Flaw::Internal, &[op]),
                    _ => {}
                }
                reads.push((txn, version));
                if self.table.is_loose(version) {
                    // If the transaction has yet to make its last write to the key, that write is
                    // newer than the version read.
                    let own = self.writes.get(self.own_write(op, key) as usize);
                    let written = self.table.last_of_key(self.table.writes.get(txn), key as u32);
                    let is_later = |&written: &u32| own.is_none_or(|own| own.version != written);
                    newer.extend(written.filter(is_later).map(|written| (version, written)));
                }
            }
            reads[first_read..].sort_unstable();
        }
        reads.dedup();
        let (txns, versions) = (self.table.txns.len(), self.table.versions.len());
        self.table.reads = Lists::group(txns, &reads, self.meter).await?;
        // The same pairs, reversed, give the readers of each version.
        reads.iter_mut().for_each(|(txn, version)| std::mem::swap(txn, version));
        self.table.readers = Lists::group(versions, &reads, self.meter).await?;
        self.table.newer = Lists::group(versions, &newer, self.meter).await?;
        Ok(())
    }

    /// Returns the pairs of an older and a newer version that follow from the store's own numbers.
    async fn reported_order(&self) -> Result<Vec<(u32, u32)>, Limit> {
        let mut numbered = Vec::new();
        for &VersionedValue { key, value, version: number } in &self.source.reported {
            let write =
                self.source.writes.get((key, value)).map(|index| self.writes[index as usize]);
            let write = write.filter(|write| write.version != NONE);
            numbered.extend(write.map(|Write { key, version, .. }| NumberedVersion {
                key,
                number,
                version,
            }));
            self.meter.spend(4).await?;
        }
        machine::sort(&mut numbered);
        numbered.dedup();
        // Versions with the same number form a group, which follows the key's previous group.
        let mut pairs = Vec::new();
        let mut previous: &[NumberedVersion] = &[];
        for group in numbered.chunk_by(|a, b| (a.key, a.number) == (b.key, b.number)) {
            for older in previous.iter().filter(|older| older.key == group[0].key) {
                pairs.extend(group.iter().map(|newer| (older.version, newer.version)));
                self.meter.spend(group.len()).await?;
                self.meter.fits(PAIR_BYTES * pairs.len())?;
            }
            previous = group;
        }
        Ok(pairs)
    }

    /// Returns the version of another transaction that a read returned. A read of the transaction's
    /// own write to a register has none.
    fn external_version(&mut self, op: u32, key: usize, step: &'a Step) -> Option<u32> {
        let mut own = self.own_write(op, key);
        match *step {
            Step::Append(..) | Step::Write(..) => None,
            Step::Read(_, value) => {
                match self.writes.get(own as usize) {
                    Some(own) if own.value == value => return None,
                    Some(_) => self.record_flaw(Flaw::Internal, &[op]),
                    None => {}
                }
                self.version_of_value(op, key, value)
            }
            Step::List(name, ref list) => {
                let list = self.visible(name, list);
                // The list must end with the transaction's own appends.
                let mut rest = &list[..];
                while let Some(write) = self.writes.get(own as usize) {
                    let Some(shorter) = rest.strip_suffix(&[write.value]) else {
                        self.record_flaw(Flaw::Internal, &[op]);
                        rest = &list;
                        break;
                    };
                    (rest, own) = (shorter, write.previous);
                }
                if !self.keys[key].longest.starts_with(&list) {
                    self.record_flaw(Flaw::IncompatibleOrder, &[op, self.keys[key].longest_reader]);
                    return None;
                }
                self.version_of_value(op, key, rest.last().copied().unwrap_or(INITIAL_VALUE))
            }
        }
    }

    /// Returns the version that has a value which `op` read.
    fn version_of_value(&mut self, op: u32, key: usize, value: u32) -> Option<u32> {
        let range = self.table.keys[key];
        if value == INITIAL_VALUE {
            return Some(range.first);
        }
        let index = self.source.writes.get((range.name, value))?;
        let (write, writer) = (self.writes[index as usize], self.writer(index));
        if writer == op {
            self.record_flaw(Flaw::FutureRead, &[op]);
            return None;
        }
        if write.last != index {
            self.record_flaw(Flaw::IntermediateRead, &[writer, op]);
        }
        // The last write to a register represents the transaction's intermediate writes.
        let last = self.writes[write.last as usize];
        [write.version, last.version].into_iter().find(|&version| version != NONE)
    }
}
