//! Extracts the versions from a history: their writers, their readers and their known order.

use super::graph::{DependencyKind, Edge, edge};
use super::{Anomaly, AnomalyEntry, DuplicateWrite, Step, VersionedValue};
use crate::history::{History, NEVER, OpStatus};
use std::collections::BTreeMap;

/// The writer of a version that no transaction wrote, such as the initial version of a key.
pub(super) const NOBODY: u32 = u32::MAX;

/// The versions of a history, with their writers and readers. The table includes only transactions
/// that took effect: those that returned, and those whose writes were read.
#[derive(Default)]
pub(super) struct VersionTable {
    /// The operation id of each transaction, in order of invocation.
    pub(super) txns: Vec<u32>,
    /// The index of each transaction's return in the history.
    pub(super) returns: Vec<u32>,
    /// The versions, grouped by key. Each key has its initial version, then the versions whose
    /// order is known, then the rest.
    pub(super) versions: Vec<Version>,
    pub(super) keys: Vec<KeyRange>,
    /// The reads of other transactions' writes, as sorted pairs of version and reader.
    pub(super) reads: Vec<(u32, u32)>,
    /// The same reads, as sorted pairs of reader and version.
    read: Vec<(u32, u32)>,
    /// The writes, as sorted triples of transaction, key and version.
    written: Vec<(u32, u32, u32)>,
    /// Pairs of versions in which the first is older, in addition to the order given by `keys`.
    pub(super) older: Vec<(u32, u32)>,
    /// The anomalies that no version order can explain.
    pub(super) flaws: Vec<Anomaly>,
}

#[derive(Clone, Copy, Debug)]
pub(super) struct Version {
    pub(super) key: u32,
    pub(super) value: u32,
    pub(super) txn: u32,
}

/// The range of one key's versions in the table.
#[derive(Clone, Copy, Debug)]
pub(super) struct KeyRange {
    pub(super) first: u32,
    /// The start of the versions whose order is unknown. They are newer than all versions before
    /// this index.
    pub(super) loose: u32,
    pub(super) end: u32,
}

/// A write by any operation, including an operation that failed.
struct Write {
    key: u32,
    value: u32,
    op: u32,
    /// True if the same transaction wrote the key again later.
    is_intermediate: bool,
    /// True if the write creates a version. For a register, only a transaction's last write does.
    leaves: bool,
    version: u32,
}

/// The state needed to build a [`VersionTable`] from a history.
struct VersionTableBuilder<'a> {
    history: &'a History<Vec<Step>>,
    /// The writes, sorted by key and value.
    writes: Vec<Write>,
    /// For each operation, true if it took effect.
    happened: Vec<bool>,
    /// For each key, the longest list that was read and the operation that read it.
    longest: BTreeMap<u32, (&'a [u32], u32)>,
    facts: VersionTable,
}

impl VersionTable {
    pub(super) fn of(
        history: &History<Vec<Step>>,
        versions: &[VersionedValue],
    ) -> Result<Self, DuplicateWrite> {
        let writes = writes(history)?;
        let happened = history.ops().iter().map(|op| op.end == OpStatus::Ok).collect();
        let facts = Self::default();
        let mut reader =
            VersionTableBuilder { history, writes, happened, longest: BTreeMap::new(), facts };
        reader.observe();
        reader.arrange();
        reader.read();
        reader.compare(versions);
        let mut facts = reader.facts;
        facts.read = facts.reads.iter().map(|&(version, txn)| (txn, version)).collect();
        facts.read.sort_unstable();
        let written = (0..).zip(&facts.versions).map(|(version, of)| (of.txn, of.key, version));
        facts.written = written.filter(|&(txn, ..)| txn != NOBODY).collect();
        facts.written.sort_unstable();
        Ok(facts)
    }

    /// Returns a transaction's reads of other transactions' writes, as pairs of transaction and
    /// version.
    pub(super) fn read_by(&self, txn: u32) -> &[(u32, u32)] {
        let at = |txn| self.read.partition_point(|&(reader, _)| reader < txn);
        &self.read[at(txn)..at(txn + 1)]
    }

    /// Returns a transaction's writes, as triples of transaction, key and version.
    pub(super) fn written_by(&self, txn: u32) -> &[(u32, u32, u32)] {
        let at = |txn| self.written.partition_point(|&(writer, ..)| writer < txn);
        &self.written[at(txn)..at(txn + 1)]
    }

    /// Returns the key of a dependency between two transactions, and the value that the second one
    /// wrote or read. Both are zero for a process or real-time dependency.
    pub(super) fn shared(&self, from: u32, to: u32, kind: DependencyKind) -> (u32, u32) {
        let read = |txn| self.read_by(txn).iter().map(|&(_, version)| version).collect::<Vec<_>>();
        let written =
            |txn| self.written_by(txn).iter().map(|&(.., version)| version).collect::<Vec<_>>();
        let of = |version: u32| self.versions[version as usize];
        let value = |version: u32| (of(version).key, of(version).value);
        let before = match kind {
            DependencyKind::Process | DependencyKind::Realtime => return (0, 0),
            DependencyKind::Wr => {
                let read = read(to).into_iter().find(|&version| of(version).txn == from);
                return read.map_or((0, 0), value);
            }
            DependencyKind::Rw => read(from),
            DependencyKind::Ww => written(from),
        };
        let pairs = written(to)
            .into_iter()
            .flat_map(|after| before.iter().map(move |&before| (before, after)));
        let same_key = pairs.filter(|&(before, after)| of(before).key == of(after).key);
        let nearest =
            same_key.min_by_key(|&(before, after)| (after < before, after.abs_diff(before)));
        nearest.map_or((0, 0), |(_, after)| value(after))
    }

    /// Returns the initial version of the key that `version` belongs to.
    pub(super) fn first(&self, version: u32) -> u32 {
        self.keys[self.keys.partition_point(|key| key.end <= version)].first
    }

    /// Returns true if the position of a version among those of its key is unknown.
    pub(super) fn is_loose(&self, version: u32) -> bool {
        let key = self.keys.partition_point(|key| key.end <= version);
        self.keys[key].loose <= version
    }

    /// Returns the transactions that read a version, other than its writer.
    pub(super) fn readers(&self, version: u32) -> impl Iterator<Item = u32> {
        let at = |version| self.reads.partition_point(|&(read, _)| read < version);
        self.reads[at(version)..at(version + 1)].iter().map(|&(_, txn)| txn)
    }
}

/// All writes by key and value.
fn writes(history: &History<Vec<Step>>) -> Result<Vec<Write>, DuplicateWrite> {
    let mut writes = Vec::new();
    for (op, of) in history.ops().iter().enumerate() {
        for (at, step) in of.what.iter().enumerate() {
            let (Step::Append(key, value) | Step::Write(key, value)) = *step else { continue };
            let again = |step: &Step| matches!(*step, Step::Append(other, _) | Step::Write(other, _) if other == key);
            let is_intermediate = of.what[at + 1..].iter().any(again);
            let leaves = matches!(step, Step::Append(..)) || !is_intermediate;
            let version = NOBODY;
            writes.push(Write { key, value, op: op as u32, is_intermediate, leaves, version });
        }
    }
    // What failed may be tried again.
    let has_failed = |write: &Write| history.op(write.op).end == OpStatus::Failed;
    writes.sort_unstable_by_key(|write| (write.key, write.value, has_failed(write), write.op));
    writes.dedup_by(|next, write| {
        (next.key, next.value) == (write.key, write.value) && has_failed(next)
    });
    let twice =
        writes.windows(2).find(|two| (two[0].key, two[0].value) == (two[1].key, two[1].value));
    match twice {
        Some(two) => Err(DuplicateWrite {
            key: two[0].key,
            value: two[0].value,
            ops: [two[0].op, two[1].op],
        }),
        None => Ok(writes),
    }
}

impl<'a> VersionTableBuilder<'a> {
    fn find(&self, key: u32, value: u32) -> Option<usize> {
        self.writes.binary_search_by_key(&(key, value), |write| (write.key, write.value)).ok()
    }

    fn flaw(&mut self, name: &'static str, ops: &[u32]) {
        let link = |&op: &u32| AnomalyEntry { op, why: None };
        let cycle = ops.iter().map(link).collect();
        self.facts.flaws.push(Anomaly { name, cycle, is_certain: true });
    }

    /// Finds out what was read, and so had happened.
    fn observe(&mut self) {
        let history = self.history;
        for (op, of) in history.ops().iter().enumerate().filter(|(_, op)| op.end == OpStatus::Ok) {
            for step in &of.what {
                match step {
                    Step::List(key, list) => {
                        let longest = self.longest.entry(*key).or_insert((&[], op as u32));
                        if list.len() > longest.0.len() {
                            *longest = (list, op as u32);
                        }
                    }
                    Step::Read(_, 0) | Step::Append(..) | Step::Write(..) => {}
                    Step::Read(key, value) => self.witness(op as u32, *key, *value),
                }
            }
        }
        for (key, (list, op)) in self.longest.clone() {
            for &value in list {
                self.witness(op, key, value);
            }
        }
    }

    /// What `reader` found had been written by somebody.
    fn witness(&mut self, reader: u32, key: u32, value: u32) {
        let Some(write) = self.find(key, value) else {
            return self.flaw("unwritten-read", &[reader]);
        };
        let writer = self.writes[write].op;
        if self.history.op(writer).end == OpStatus::Failed {
            self.flaw("G1a", &[writer, reader]);
        }
        self.happened[writer as usize] = true;
    }

    /// Numbers the transactions, and puts the versions of each key in order.
    fn arrange(&mut self) {
        let mut txns = vec![NOBODY; self.happened.len()];
        for op in (0..txns.len()).filter(|&op| self.happened[op]) {
            txns[op] = self.facts.txns.len() as u32;
            self.facts.txns.push(op as u32);
            self.facts.returns.push(self.history.op(op as u32).ret);
        }
        let mut keys: Vec<u32> = self.writes.iter().map(|write| write.key).collect();
        let steps = self.history.ops().iter().flat_map(|op| &op.what);
        keys.extend(steps.map(Step::key));
        keys.sort_unstable();
        keys.dedup();
        let mut next = 0;
        for key in keys {
            let first = self.facts.versions.len() as u32;
            self.facts.versions.push(Version { key, value: 0, txn: NOBODY });
            let (list, reader) = self.longest.get(&key).copied().unwrap_or_default();
            for &value in list {
                let version = self.facts.versions.len() as u32;
                let write = self.find(key, value);
                let txn = write.map_or(NOBODY, |write| txns[self.writes[write].op as usize]);
                self.facts.versions.push(Version { key, value, txn });
                let Some(write) = write else { continue };
                if std::mem::replace(&mut self.writes[write].version, version) != NOBODY {
                    self.flaw("duplicate-elements", &[self.writes[write].op, reader]);
                }
            }
            let loose = self.facts.versions.len() as u32;
            while let Some(write) = self.writes.get_mut(next).filter(|write| write.key == key) {
                let txn = txns[write.op as usize];
                if write.leaves && txn != NOBODY && write.version == NOBODY {
                    write.version = self.facts.versions.len() as u32;
                    self.facts.versions.push(Version { key, value: write.value, txn });
                }
                next += 1;
            }
            self.facts.keys.push(KeyRange { first, loose, end: self.facts.versions.len() as u32 });
        }
    }

    /// Takes over what the store itself tells.
    fn compare(&mut self, versions: &[VersionedValue]) {
        let told = versions.iter().filter_map(|told| {
            let version = self.writes[self.find(told.key, told.value)?].version;
            (version != NOBODY).then_some((told.key, told.version, version))
        });
        let mut told: Vec<(u32, u64, u32)> = told.collect();
        told.sort_unstable();
        told.dedup();
        let pairs = told.windows(2).filter(|two| two[0].0 == two[1].0 && two[0].1 < two[1].1);
        self.facts.older.extend(pairs.map(|two| (two[0].2, two[1].2)));
    }

    /// Finds which versions each transaction read from others, and whether it agrees with itself.
    fn read(&mut self) {
        let history = self.history;
        for txn in 0..self.facts.txns.len() as u32 {
            let op = self.facts.txns[txn as usize];
            let of = history.op(op);
            if of.end != OpStatus::Ok {
                continue;
            }
            // What was read first of each key.
            let mut known: Vec<(u32, u32)> = Vec::new();
            for at in 0..of.what.len() {
                let Some((key, version)) = self.external(op, at) else { continue };
                match known.iter().find(|(other, _)| *other == key) {
                    Some(&(_, before)) if before == version => continue,
                    Some(_) => self.flaw("internal", &[op]),
                    None => known.push((key, version)),
                }
                self.facts.reads.push((version, txn));
                for write in of.what.iter().filter_map(|step| step.register_write(key)) {
                    let write = self.find(key, write).map(|write| self.writes[write].version);
                    let write = write.filter(|&write| write != NOBODY && write != version);
                    self.facts.older.extend(write.map(|write| (version, write)));
                }
            }
        }
        self.facts.reads.sort_unstable();
        self.facts.reads.dedup();
    }

    /// The version that step number `at` of an operation read of others; none if it is no read, or one
    /// of what the operation itself had written.
    fn external(&mut self, op: u32, at: usize) -> Option<(u32, u32)> {
        let steps = &self.history.op(op).what;
        match &steps[at] {
            Step::Append(..) | Step::Write(..) => None,
            Step::Read(key, value) => {
                let own = steps[..at].iter().rev().find_map(|step| step.register_write(*key));
                if own == Some(*value) {
                    return None;
                }
                if own.is_some() {
                    self.flaw("internal", &[op]);
                }
                self.version(op, *key, *value).map(|version| (*key, version))
            }
            Step::List(key, list) => {
                let own: Vec<u32> =
                    steps[..at].iter().filter_map(|step| step.appended(*key)).collect();
                let rest = list.strip_suffix(&own[..]);
                if rest.is_none() {
                    self.flaw("internal", &[op]);
                }
                let rest = rest.unwrap_or(list);
                if !self.longest[key].0.starts_with(list) {
                    self.flaw("incompatible-order", &[op, self.longest[key].1]);
                    return None;
                }
                match rest.last() {
                    Some(value) => self.version(op, *key, *value),
                    None => self.version(op, *key, 0),
                }
                .map(|version| (*key, version))
            }
        }
    }

    /// The version with this value; 0 is the initial one.
    fn version(&mut self, op: u32, key: u32, value: u32) -> Option<u32> {
        if value == 0 {
            let key = self
                .facts
                .keys
                .partition_point(|of| self.facts.versions[of.first as usize].key < key);
            return Some(self.facts.keys[key].first);
        }
        let write = self.find(key, value)?;
        let Write { op: writer, is_intermediate, version, .. } = self.writes[write];
        if writer == op {
            self.flaw("future-read", &[op]);
            return None;
        }
        if is_intermediate {
            self.flaw("G1b", &[writer, op]);
        }
        if version != NOBODY {
            return Some(version);
        }
        // What the writer left in the end stands for what it wrote on the way.
        let last =
            self.history.op(writer).what.iter().rev().find_map(|step| step.register_write(key))?;
        self.find(key, last)
            .map(|write| self.writes[write].version)
            .filter(|&version| version != NOBODY)
    }
}

/// Returns the real-time edges and the process edges. An edge leads from a transaction to one that
/// began after it returned. Edges that follow by transitivity are omitted.
pub(super) fn in_time(history: &History<Vec<Step>>, txns: &[u32]) -> Vec<Edge> {
    let mut events: Vec<(u32, u32)> = Vec::with_capacity(2 * txns.len());
    for (txn, &op) in txns.iter().enumerate() {
        let op = history.op(op);
        events.push((op.call, txn as u32));
        if op.ret != NEVER {
            events.push((op.ret, txn as u32));
        }
    }
    events.sort_unstable();
    let mut edges = Vec::new();
    // Those that had returned, without those that another one of them began after.
    let mut last: Vec<u32> = Vec::new();
    let mut of_process: BTreeMap<u32, u32> = BTreeMap::new();
    for (event, txn) in events {
        let op = history.op(txns[txn as usize]);
        if event == op.call {
            edges.extend(last.iter().map(|&before| edge(before, txn, DependencyKind::Realtime)));
            let before = of_process.get(&op.process);
            edges.extend(before.map(|&before| edge(before, txn, DependencyKind::Process)));
        } else {
            last.retain(|&before| !history.op(txns[before as usize]).precedes(op));
            last.push(txn);
            of_process.insert(op.process, txn);
        }
    }
    edges
}
