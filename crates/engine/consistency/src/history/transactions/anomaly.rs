//! Anomalies: their names, the levels that they violate, and the reasons for each dependency.
//!
//! `Ww`, `Wr` and `Rw` are Adya's write, read and anti-dependencies. Versions are indices into the
//! version table, ascending within a key as far as their order is known. A version is *loose* if
//! its position in that order is not known.

use super::graph::{Cycle, DependencyKind, Facts, Link};
use super::level::{Family, IsolationLevel, Timing};
use super::meter::Meter;
use DependencyKind::{Process, Realtime, Rw, Wr, Ww};
use machine::Limit;

/// A set of transactions that proves that a history violates an isolation level. If the version
/// order is not known, every order has a similar anomaly, and this one comes from a likely order.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Anomaly {
    /// The anomaly's name in Adya's and Elle's terms. It ends in `-process` or `-realtime` if the
    /// anomaly depends on process order or real-time order.
    pub name: &'static str,
    /// The transactions. In a cycle, each has a dependency that orders it before the next, and the
    /// last precedes the first. Other anomalies have no dependencies.
    pub cycle: Vec<AnomalyEntry>,
    /// The level that the anomaly proves to be violated, along with all levels that imply it.
    pub level: IsolationLevel,
}

/// One transaction of an anomaly.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct AnomalyEntry {
    /// The id of the transaction in the history.
    pub op: u32,
    /// The dependency that orders this transaction before the next.
    pub dependency: Option<Dependency>,
}

/// The reason that one transaction precedes another.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Dependency {
    /// The kind of dependency.
    pub kind: DependencyKind,
    /// The key of a data dependency.
    pub key: u32,
    /// The value that the second transaction wrote or read, for a data dependency.
    pub value: u32,
}

/// An anomaly that is not a cycle.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Flaw {
    UnwrittenRead,
    DuplicateElements,
    ReorderedAppends,
    IncompatibleOrder,
    AbortedRead,
    IntermediateRead,
    FutureRead,
    Internal,
}

impl Flaw {
    /// Returns true if the flaw leaves no order of writes that could have produced the reads.
    pub(super) fn concerns_writes(self) -> bool {
        matches!(
            self,
            Self::UnwrittenRead
                | Self::DuplicateElements
                | Self::ReorderedAppends
                | Self::IncompatibleOrder
        )
    }

    pub(super) fn anomaly(self, ops: &[u32]) -> Anomaly {
        let name = match self {
            Self::UnwrittenRead => "unwritten-read",
            Self::DuplicateElements => "duplicate-elements",
            Self::ReorderedAppends => "reordered-appends",
            Self::IncompatibleOrder => "incompatible-order",
            Self::AbortedRead => "G1a",
            Self::IntermediateRead => "G1b",
            Self::FutureRead => "future-read",
            Self::Internal => "internal",
        };
        let level = if self == Self::Internal {
            IsolationLevel::ReadAtomic
        } else {
            IsolationLevel::ReadCommitted
        };
        let cycle = ops.iter().map(|&op| AnomalyEntry { op, dependency: None }).collect();
        Anomaly { name, cycle, level }
    }
}

/// A cycle that a search gives as the reason for a violation.
pub(super) struct Violation {
    pub(super) cycle: Cycle,
    /// True if the cycle exists in every version order.
    pub(super) is_certain: bool,
}

/// How well the history supports that one version precedes another, from best to worst.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Precedence {
    Known,
    Possible,
    Unsupported,
}

impl Facts<'_> {
    /// Describes a cycle that exists in every version order. Its level follows from its edges.
    pub(super) fn anomaly(&self, cycle: &[Link]) -> Anomaly {
        self.describe(cycle, Timing::Free)
    }

    /// Describes the reason for which a search refuted a level.
    pub(super) fn refutation(&self, violation: &Violation, level: IsolationLevel) -> Anomaly {
        let Violation { ref cycle, is_certain } = *violation;
        // The other version orders may have needed the level's timing, even if this cycle does not.
        let timing = if is_certain { Timing::Free } else { level.timing() };
        Anomaly { level, ..self.describe(cycle, timing) }
    }

    fn describe(&self, cycle: &[Link], timing: Timing) -> Anomaly {
        let cycle = self.simplified(cycle);
        let next = cycle.iter().cycle().skip(1);
        let dependencies: Vec<Dependency> =
            cycle.iter().zip(next).map(|(&link, next)| self.dependency(link, next.txn)).collect();
        let (name, level) = classify(&dependencies, timing);
        let entry = |(link, dependency): (&Link, Dependency)| AnomalyEntry {
            op: self.table.txns[link.txn as usize],
            dependency: Some(dependency),
        };
        Anomaly { name, cycle: cycle.iter().zip(dependencies).map(entry).collect(), level }
    }

    /// Merges consecutive edges of process order and real-time order, which are transitive. The
    /// result starts with the earliest transaction that has an anti-dependency, if there is one.
    ///
    /// For example, `A -process-> B -realtime-> C -rw-> A` becomes `C -rw-> A -realtime-> C`.
    fn simplified(&self, cycle: &[Link]) -> Cycle {
        let is_timing = |link: &Link| matches!(link.kind, Process | Realtime);
        let mut cycle = cycle.to_vec();
        // `false` sorts first: anti-dependencies, then other data dependencies, then timing edges.
        let first = (0..cycle.len()).min_by_key(|&index| {
            (cycle[index].kind != Rw, is_timing(&cycle[index]), cycle[index].txn)
        });
        cycle.rotate_left(first.unwrap_or(0));
        cycle.dedup_by(|next, link| is_timing(next) && is_timing(link));
        for index in 0..cycle.len() {
            let (from, to) = (cycle[index].txn, cycle[(index + 1) % cycle.len()].txn);
            if is_timing(&cycle[index]) {
                // Prefer a parallel data dependency, with which the cycle violates a weaker level.
                // A read dependency qualifies only if one of the first links already involves a
                // read, so that a cycle of writes (G0) stays one.
                let has = |kind| {
                    self.graph.edges(to, 0).any(|edge| edge.source() == from && edge.kind() == kind)
                };
                let involves_read = cycle.iter().take(3).any(|link| matches!(link.kind, Wr | Rw));
                cycle[index].kind = match () {
                    () if has(Ww) => Ww,
                    () if involves_read && has(Wr) => Wr,
                    () if self.op(from).process == self.op(to).process => Process,
                    () => Realtime,
                };
            }
        }
        cycle
    }

    /// Finds the key of a dependency, and the value that its target wrote or read.
    fn dependency(&self, Link { txn: from, kind, key }: Link, to: u32) -> Dependency {
        let table = &self.table;
        let version = match kind {
            Process | Realtime => None,
            Wr => table.reads.get(to).iter().copied().find(|&read| table.version(read).txn == from),
            Ww | Rw => {
                let from_versions =
                    if kind == Ww { table.writes.get(from) } else { table.reads.get(from) };
                // Pair each version that `to` wrote with one that `from` accessed. The best pair
                // has the link's key, is known to be in order, and is as close as possible.
                let rank = |after: u32| {
                    let written_key = table.version(after).key;
                    let older =
                        &from_versions[..from_versions.partition_point(|&version| version < after)];
                    let before = table
                        .last_of_key(older, written_key)
                        .or(table.last_of_key(from_versions, written_key))?;
                    let precedence = match (table.is_loose(before), table.is_loose(after)) {
                        (false, _) if before < after => Precedence::Known,
                        (true, true) if table.newer.get(before).contains(&after) => {
                            Precedence::Known
                        }
                        // Two loose versions may be in either order, unless `to` wrote both.
                        (true, true) if table.version(before).txn != to => Precedence::Possible,
                        _ => Precedence::Unsupported,
                    };
                    let has_other_key = written_key != key;
                    let distance = after.abs_diff(before);
                    Some((has_other_key, precedence, distance, after))
                };
                table
                    .writes
                    .get(to)
                    .iter()
                    .filter_map(|&after| rank(after))
                    .min()
                    .map(|(.., after)| after)
            }
        };
        let version = version.map(|version| table.version(version));
        let (key, value) = version
            .map_or((0, 0), |version| (table.keys[version.key as usize].name, version.value));
        Dependency { kind, key, value }
    }

    /// Finds two transactions that read the same version and then both wrote its key. In either
    /// order of their writes, the second overwrites an update that it has not seen.
    pub(super) async fn lost_update(&self, meter: &Meter) -> Result<Option<Anomaly>, Limit> {
        let table = &self.table;
        for (version, info) in (0..).zip(&table.versions) {
            let readers = table.readers.get(version);
            let mut first_update = None;
            meter.spend(1 + readers.len()).await?;
            if readers.len() < 2 {
                continue;
            }
            for &reader in readers {
                let written = table.last_of_key(table.writes.get(reader), info.key);
                let is_newer = |&written: &u32| written > version || table.is_loose(written);
                let Some(written) = written.filter(is_newer) else { continue };
                let Some(other) = first_update else {
                    first_update = Some(written);
                    continue;
                };
                // The table's order is only a guess for loose versions, so a known order wins.
                let (mut older, mut newer) = (written.min(other), written.max(other));
                if table.newer.get(newer).contains(&older) {
                    std::mem::swap(&mut older, &mut newer);
                }
                let link =
                    |version, kind| Link { txn: table.version(version).txn, kind, key: info.key };
                return Ok(Some(self.anomaly(&[link(older, Ww), link(newer, Rw)])));
            }
        }
        Ok(None)
    }
}

/// Returns the name of a cycle (Adya 1999; Berenson et al. 1995 for the lost update), and a level
/// that forbids every cycle with that name.
fn classify(dependencies: &[Dependency], timing: Timing) -> (&'static str, IsolationLevel) {
    let has = |kind: DependencyKind| dependencies.iter().any(|dependency| dependency.kind == kind);
    let is_rw = |index: usize| dependencies[index % dependencies.len()].kind == Rw;
    let timing = match () {
        () if has(Realtime) => Timing::RealTime,
        () if has(Process) => timing.max(Timing::Process),
        () => timing,
    };
    let anti_dependencies = dependencies.iter().filter(|dependency| dependency.kind == Rw).count();
    // Each list has one name for each `Timing`.
    let (names, family) = match anti_dependencies {
        // Read uncommitted allows such a cycle if one of its transactions may have aborted.
        0 if !has(Wr) => (["G0", "G0-process", "G0-realtime"], Family::Committed),
        0 => (["G1c", "G1c-process", "G1c-realtime"], Family::Committed),
        1 => {
            let is_lost =
                dependencies.len() == 2 && has(Ww) && dependencies[0].key == dependencies[1].key;
            let plain = if is_lost { "lost-update" } else { "G-single" };
            ([plain, "G-single-process", "G-single-realtime"], Family::ParallelSnapshot)
        }
        _ if (0..dependencies.len()).any(|index| is_rw(index) && is_rw(index + 1)) => {
            (["G2-item", "G2-item-process", "G2-item-realtime"], Family::Serial)
        }
        _ => {
            (["G-nonadjacent", "G-nonadjacent-process", "G-nonadjacent-realtime"], Family::Snapshot)
        }
    };
    (names[timing as usize], IsolationLevel::at_least(family, timing))
}
