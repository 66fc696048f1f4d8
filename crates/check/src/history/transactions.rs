//! Checks which isolation levels a history of transactions satisfies, and finds the anomalies that
//! rule out the others.
//!
//! Transactions append to lists and read whole lists, or they write and read registers. Each value
//! is written once. The values read, and especially the contents of lists, reveal much of the
//! version order of each key (Kingsbury and Alvaro 2020, Elle). The version order determines the
//! dependencies between transactions, and a cycle of dependencies is an anomaly (Adya 1999).
//!
//! Where the history leaves the version order open, the checker searches. A level holds only if
//! some version order explains the history, and it is violated only if none does.
//!
//! ```
//! use check::history::transactions::{IsolationLevel, IsolationChecker};
//! use check::history::transactions::Step::{Append, List};
//! use check::{History, Status};
//! use machine::Progress;
//! use machine::Time;
//! let (x, y) = (0, 1);
//! let mut history = History::default();
//! // Both look at the other's key before either writes: write skew.
//! let one = history.invoke(Time(0), 0, 0, vec![Append(x, 1)]);
//! let two = history.invoke(Time(1), 1, 0, vec![Append(y, 2)]);
//! history.ok(one, Time(2), vec![List(y, vec![]), Append(x, 1)]);
//! history.ok(two, Time(3), vec![List(x, vec![]), Append(y, 2)]);
//! let mut judge = IsolationChecker::new(history)?;
//! while judge.advance(1_000) == Progress::Working {}
//! assert_eq!(judge.status(IsolationLevel::SnapshotIsolation), Status::Holds);
//! assert_eq!(judge.status(IsolationLevel::Serializable), Status::Violated);
//! assert_eq!(judge.anomalies()[0].name, "G2-item");
//! # Ok::<(), check::history::transactions::DuplicateWrite>(())
//! ```

mod graph;
mod schedule;
mod version_order;
mod version_table;

use crate::history::History;
use crate::history::checker::Status;
pub use graph::DependencyKind;
use graph::{AntiDependencyRule, Cycle, CycleRule, Edge};
use machine::{Limit, Progress};
use std::collections::VecDeque;
pub use version_order::CYCLE_STEPS_MAX;
use version_order::{Search, SearchOutcome, VersionOrder};
use version_table::VersionTable;

/// One step of a transaction. The first field is the key. A read includes its result once the
/// transaction has returned.
///
/// Values are numbered from 1, and 0 is the initial value of a register.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Step {
    /// An append of this element to a list.
    Append(u32, u32),
    /// A read of a whole list.
    List(u32, Vec<u32>),
    /// A write of this value to a register.
    Write(u32, u32),
    /// A read of this value from a register.
    Read(u32, u32),
}

impl Step {
    /// Returns the key that the step accesses.
    #[must_use]
    pub fn key(&self) -> u32 {
        match *self {
            Self::Append(key, _)
            | Self::List(key, _)
            | Self::Write(key, _)
            | Self::Read(key, _) => key,
        }
    }

    fn register_write(&self, of: u32) -> Option<u32> {
        matches!(*self, Self::Write(key, _) if key == of).then(|| self.value())
    }

    fn appended(&self, to: u32) -> Option<u32> {
        matches!(*self, Self::Append(key, _) if key == to).then(|| self.value())
    }

    fn value(&self) -> u32 {
        match *self {
            Self::Append(_, value) | Self::Write(_, value) | Self::Read(_, value) => value,
            Self::List(_, ref list) => list.last().copied().unwrap_or(0),
        }
    }
}

/// An isolation level. The variants go from weak to strong, and each implies the ones before it.
/// The exception is that [`IsolationLevel::StrongSessionSnapshotIsolation`] and
/// [`IsolationLevel::Serializable`] are incomparable.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum IsolationLevel {
    /// There is no cycle of write and read dependencies, and no transaction reads uncommitted data.
    /// [Adya 1999, PL-2]
    ReadCommitted,
    /// A transaction that sees one write of another transaction sees all of its writes.
    /// [Cerone et al. 2015]
    ReadAtomic,
    /// A transaction that sees another also sees everything that the other saw.
    /// [Cerone et al. 2015]
    Causal,
    /// A transaction misses no earlier update to a key that it writes. [Sovran et al. 2011]
    ParallelSnapshotIsolation,
    /// Each transaction reads from one snapshot, which may be old. If two concurrent transactions
    /// write the same key, one of them aborts. [Berenson et al. 1995; Cerone and Gotsman 2016]
    SnapshotIsolation,
    /// Snapshot isolation in which a snapshot includes all earlier transactions of its session.
    /// [Daudjee and Salem 2006]
    StrongSessionSnapshotIsolation,
    /// The transactions appear to run one after another. [Papadimitriou 1979]
    Serializable,
    /// Serializability that preserves the order of each session. [Daudjee and Salem 2004]
    StrongSessionSerializable,
    /// Serializability that preserves real-time order. [Papadimitriou 1979; Herlihy and Wing 1990]
    StrictSerializable,
}

impl IsolationLevel {
    /// All levels, from weak to strong.
    pub const ALL: [Self; 9] = [
        Self::ReadCommitted,
        Self::ReadAtomic,
        Self::Causal,
        Self::ParallelSnapshotIsolation,
        Self::SnapshotIsolation,
        Self::StrongSessionSnapshotIsolation,
        Self::Serializable,
        Self::StrongSessionSerializable,
        Self::StrictSerializable,
    ];

    /// Returns the level's name in Elle and on the command line.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::ReadCommitted => "read-committed",
            Self::ReadAtomic => "read-atomic",
            Self::Causal => "causal",
            Self::ParallelSnapshotIsolation => "parallel-snapshot-isolation",
            Self::SnapshotIsolation => "snapshot-isolation",
            Self::StrongSessionSnapshotIsolation => "strong-session-snapshot-isolation",
            Self::Serializable => "serializable",
            Self::StrongSessionSerializable => "strong-session-serializable",
            Self::StrictSerializable => "strict-serializable",
        }
    }

    /// Whether it is about the order of transactions in a process, 1, in real time, 2, or none, 0.
    fn in_time(self) -> usize {
        match self {
            Self::StrictSerializable => 2,
            Self::StrongSessionSnapshotIsolation | Self::StrongSessionSerializable => 1,
            _ => 0,
        }
    }

    /// Returns true if every history that satisfies this level also satisfies `other`.
    #[must_use]
    pub fn implies(self, other: Self) -> bool {
        let is_apart = self == Self::Serializable && other == Self::StrongSessionSnapshotIsolation;
        other <= self && !is_apart
    }
}

/// A set of transactions that proves that a history violates an isolation level.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Anomaly {
    /// The anomaly's name in Adya's and Elle's terms. It ends in `-process` or `-realtime` if the
    /// anomaly depends on process order or real-time order.
    pub name: &'static str,
    /// The transactions. In a cycle, each has a dependency that orders it before the next, and the
    /// last precedes the first. Other anomalies have no dependencies.
    pub cycle: Vec<AnomalyEntry>,
    /// True if the anomaly exists in every version order. Otherwise every order has a similar
    /// anomaly, and this one comes from the most likely order.
    pub is_certain: bool,
}

/// One transaction of an anomaly.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct AnomalyEntry {
    /// The id of the transaction in the history.
    pub op: u32,
    /// The dependency that orders this transaction before the next.
    pub why: Option<Dependency>,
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

impl Anomaly {
    /// Returns the weakest isolation level that forbids this kind of anomaly.
    #[must_use]
    pub fn weakest_violated_level(&self) -> IsolationLevel {
        let has = |part: &str| self.name.contains(part);
        match self.name {
            _ if has("-realtime") => IsolationLevel::StrictSerializable,
            "G2-item-process" => IsolationLevel::StrongSessionSerializable,
            _ if has("-process") => IsolationLevel::StrongSessionSnapshotIsolation,
            "internal" => IsolationLevel::ReadAtomic,
            "lost-update" | "G-single" => IsolationLevel::ParallelSnapshotIsolation,
            "G-nonadjacent" => IsolationLevel::SnapshotIsolation,
            "G2-item" => IsolationLevel::Serializable,
            _ => IsolationLevel::ReadCommitted,
        }
    }
}

/// A register value with the version that the store gave it. Of two versions of a key, the greater
/// is newer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct VersionedValue {
    /// The key.
    pub key: u32,
    /// The value.
    pub value: u32,
    /// The version of the value.
    pub version: u64,
}

/// The error for a value that was written to the same key twice. A read of that value cannot be
/// attributed to one write.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("value {value} was written to key {key} twice")]
pub struct DuplicateWrite {
    /// The key.
    pub key: u32,
    /// The value.
    pub value: u32,
    /// The two operations that wrote the value.
    pub ops: [u32; 2],
}

/// A checker that tests a complete history against all isolation levels.
pub struct IsolationChecker {
    history: History<Vec<Step>>,
    facts: VersionTable,
    time: Vec<Edge>,
    standings: [Status; IsolationLevel::ALL.len()],
    anomalies: Vec<Anomaly>,
    /// The unfinished searches, in the order of their turns.
    searches: VecDeque<Search>,
    steps: u64,
}

impl IsolationChecker {
    /// Creates a checker for a complete history.
    ///
    /// # Errors
    /// Returns an error if a value was written to the same key twice.
    pub fn new(history: History<Vec<Step>>) -> Result<Self, DuplicateWrite> {
        Self::with_versions(history, &[])
    }

    /// Creates a checker for a complete history in which the versions of some register values are
    /// known.
    ///
    /// # Errors
    /// Returns an error if a value was written to the same key twice.
    pub fn with_versions(
        mut history: History<Vec<Step>>,
        versions: &[VersionedValue],
    ) -> Result<Self, DuplicateWrite> {
        history.close();
        let facts = VersionTable::of(&history, versions)?;
        let time = version_table::in_time(&history, &facts.txns);
        let standings = [Status::Unknown(Limit::Slice); IsolationLevel::ALL.len()];
        let searches = IsolationLevel::ALL.into_iter().rev().map(Search::new).collect();
        let mut new =
            Self { history, facts, time, standings, anomalies: Vec::new(), searches, steps: 0 };
        for flaw in std::mem::take(&mut new.facts.flaws) {
            let model = if flaw.name == "internal" {
                IsolationLevel::ReadAtomic
            } else {
                IsolationLevel::ReadCommitted
            };
            new.conclude(model, Status::Violated);
            new.add(flaw);
        }
        Ok(new)
    }

    /// Returns the current status of the history for one isolation level.
    #[must_use]
    pub fn status(&self, model: IsolationLevel) -> Status {
        self.standings[model as usize]
    }

    /// Returns the shortest anomaly found of each kind.
    #[must_use]
    pub fn anomalies(&self) -> &[Anomaly] {
        &self.anomalies
    }

    /// Returns the history being checked.
    #[must_use]
    pub fn history(&self) -> &History<Vec<Step>> {
        &self.history
    }

    /// Returns the number of steps taken so far.
    #[must_use]
    pub fn steps(&self) -> u64 {
        self.steps
    }

    /// Continues the check for about `steps` steps. Trying a single version order may take more.
    pub fn advance(&mut self, steps: u64) -> Progress {
        let until = self.steps.saturating_add(steps);
        if self.steps == 0 {
            self.look();
        }
        while self.steps < until {
            // The strongest goes first: what has it has the others. One that is hard holds up none.
            let is_open = |search: &Search| {
                self.standings[search.model as usize] == Status::Unknown(Limit::Slice)
            };
            let Some(mut search) = self.searches.pop_front().filter(is_open) else {
                if self.searches.is_empty() {
                    return Progress::Done;
                }
                continue;
            };
            match search.step(&self.facts, &self.time, &mut self.steps) {
                SearchOutcome::Nothing => self.searches.push_back(search),
                SearchOutcome::Order => self.conclude(search.model, Status::Holds),
                SearchOutcome::Limit(limit) => self.conclude(search.model, Status::Unknown(limit)),
                SearchOutcome::Cycle(cycle) => {
                    self.conclude(search.model, Status::Violated);
                    self.add(self.anomaly(&cycle));
                }
                SearchOutcome::Cycles(cycle) => {
                    self.conclude(search.model, Status::Violated);
                    let mut anomaly = self.anomaly(&cycle);
                    (anomaly.name, anomaly.is_certain) =
                        (name(&anomaly.cycle, search.model.in_time()), false);
                    self.add(anomaly);
                }
            }
        }
        Progress::Working
    }

    /// Looks for cycles in what is known of the order of versions.
    fn look(&mut self) {
        use AntiDependencyRule::{Apart, Freely, Never, Once};
        let known =
            version_order::graph(&self.facts, &self.time, VersionOrder { total: None, older: &[] });
        self.steps = 1 + known.size();
        let time = [
            &[][..],
            &[DependencyKind::Process],
            &[DependencyKind::Process, DependencyKind::Realtime],
        ];
        for time in time.into_iter().rev() {
            let all = [&[DependencyKind::Ww, DependencyKind::Wr], time].concat();
            self.steps += 2 * known.size();
            if known.components(CycleRule::new(&all, Freely)).is_acyclic() {
                return;
            }
            let writes = [&[DependencyKind::Ww], time].concat();
            let rules =
                [(&writes, Never), (&all, Never), (&all, Once), (&all, Apart), (&all, Freely)];
            for (kinds, rw) in rules {
                let mut budget = SHORTEST_STEPS_MAX;
                let found = known.cycle(CycleRule::new(kinds, rw), &mut budget);
                self.steps += SHORTEST_STEPS_MAX - budget;
                if let Ok(Some(cycle)) = found {
                    self.add(self.anomaly(&cycle));
                }
            }
        }
    }

    fn conclude(&mut self, model: IsolationLevel, standing: Status) {
        for other in IsolationLevel::ALL {
            let follows = match standing {
                Status::Holds => model.implies(other),
                Status::Violated => other.implies(model),
                Status::Unknown(_) => other == model,
            };
            if follows {
                debug_assert!(
                    matches!(self.status(other), Status::Unknown(_))
                        || self.status(other) == standing,
                    "{other:?} is decided twice"
                );
                self.standings[other as usize] = standing;
            }
        }
    }

    /// Keeps an anomaly, unless there is a shorter one of its name.
    fn add(&mut self, anomaly: Anomaly) {
        match self.anomalies.iter_mut().find(|other| other.name == anomaly.name) {
            Some(other) if other.cycle.len() <= anomaly.cycle.len() => {}
            Some(other) => *other = anomaly,
            None => self.anomalies.push(anomaly),
        }
    }

    fn anomaly(&self, cycle: &Cycle) -> Anomaly {
        let next = cycle.iter().skip(1).chain(cycle.first());
        let link =
            |(&(txn, kind), &(next, _)): (&(u32, DependencyKind), &(u32, DependencyKind))| {
                let (key, value) = self.facts.shared(txn, next, kind);
                AnomalyEntry {
                    op: self.facts.txns[txn as usize],
                    why: Some(Dependency { kind, key, value }),
                }
            };
        let links: Vec<AnomalyEntry> = cycle.iter().zip(next).map(link).collect();
        Anomaly { name: name(&links, 0), cycle: links, is_certain: true }
    }
}

/// The maximum number of steps in a search for the shortest cycle of one kind.
pub const SHORTEST_STEPS_MAX: u64 = 10_000_000;

/// What a cycle is called (Adya 1999; Berenson et al. 1995 for the lost update).
///
/// `in_time` is 1 if the order of processes was needed besides, and 2 if that of real time was.
fn name(cycle: &[AnomalyEntry], in_time: usize) -> &'static str {
    let whys: Vec<Dependency> = cycle.iter().filter_map(|link| link.why).collect();
    let has = |kind: DependencyKind| whys.iter().any(|why| why.kind == kind);
    let is_rw = |at: usize| whys[at % whys.len()].kind == DependencyKind::Rw;
    let class = match whys.iter().filter(|why| why.kind == DependencyKind::Rw).count() {
        0 if !has(DependencyKind::Wr) => ["G0", "G0-process", "G0-realtime"],
        0 => ["G1c", "G1c-process", "G1c-realtime"],
        1 if whys.len() == 2 && has(DependencyKind::Ww) && whys[0].key == whys[1].key => {
            ["lost-update"; 3]
        }
        1 => ["G-single", "G-single-process", "G-single-realtime"],
        _ if (0..whys.len()).any(|at| is_rw(at) && is_rw(at + 1)) => {
            ["G2-item", "G2-item-process", "G2-item-realtime"]
        }
        _ => ["G-nonadjacent", "G-nonadjacent-process", "G-nonadjacent-realtime"],
    };
    class[in_time.max(if has(DependencyKind::Realtime) {
        2
    } else {
        usize::from(has(DependencyKind::Process))
    })]
}
