//! The isolation levels, their names and the implications between them.

/// An isolation level. The variants go roughly from weak to strong, but the levels are only
/// partially ordered: see [`IsolationLevel::implies`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum IsolationLevel {
    /// There is no cycle of write dependencies among committed transactions. A transaction may read
    /// aborted or intermediate data. [Adya 1999, PL-1]
    ReadUncommitted,
    /// Read uncommitted, in which the order of writes agrees with the order of each process.
    StrongSessionReadUncommitted,
    /// Read uncommitted, in which the order of writes agrees with real-time order.
    StrongReadUncommitted,
    /// There is no cycle of write and read dependencies, and no transaction reads uncommitted data.
    /// [Adya 1999, PL-2]
    ReadCommitted,
    /// Read committed, in which the dependencies agree with the order of each process.
    StrongSessionReadCommitted,
    /// Read committed, in which the dependencies agree with real-time order.
    StrongReadCommitted,
    /// A transaction that sees one write of another transaction sees all of its writes.
    /// [Cerone et al. 2015]
    ReadAtomic,
    /// A transaction that sees another also sees everything that the other saw. It need not see the
    /// earlier transactions of its own process. [Cerone et al. 2015]
    CausalWithoutSessions,
    /// A transaction sees the earlier transactions of its own process, and everything that the
    /// transactions that it sees had seen. All transactions agree on the order of the writes to a
    /// key. [Ahamad et al. 1995; Biswas and Enea 2019]
    Causal,
    /// Each transaction sees a prefix of one order of all transactions. [Cerone et al. 2015]
    Prefix,
    /// A transaction misses no earlier update to a key that it writes. [Sovran et al. 2011]
    ParallelSnapshotIsolation,
    /// Each transaction reads from one snapshot, which may be old. If two concurrent transactions
    /// write the same key, one of them aborts. [Berenson et al. 1995; Cerone and Gotsman 2016]
    SnapshotIsolation,
    /// Snapshot isolation in which a snapshot includes all earlier transactions of its session.
    /// [Daudjee and Salem 2006]
    StrongSessionSnapshotIsolation,
    /// Snapshot isolation in which a snapshot includes all transactions that had returned.
    /// [Daudjee and Salem 2006]
    StrongSnapshotIsolation,
    /// Serializability, except for reads by predicate. These histories have no such reads, so the
    /// two levels are equivalent. [Adya 1999, PL-2.99]
    RepeatableRead,
    /// The transactions appear to run one after another. [Papadimitriou 1979]
    Serializable,
    /// Serializability that preserves the order of each session. [Daudjee and Salem 2004]
    StrongSessionSerializable,
    /// Serializability that preserves real-time order. [Papadimitriou 1979; Herlihy and Wing 1990]
    StrictSerializable,
}

/// The part of a level that constrains reads and writes. Each variant implies the ones before it,
/// except that `ParallelSnapshot` does not imply `Prefix`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Family {
    Uncommitted,
    Committed,
    Atomic,
    Causal,
    Prefix,
    ParallelSnapshot,
    Snapshot,
    Serial,
}

/// The order of transactions that a level must preserve. Real-time order includes process order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Timing {
    /// No order has to be preserved.
    Free,
    Process,
    RealTime,
}

use IsolationLevel as Level;
use i18n::tr;

/// Each level with its name and its definition, in the order of the variants.
const LEVELS: [(Level, &str, Family, Timing); 18] = {
    use Family::{Atomic, Causal, Committed, ParallelSnapshot, Serial, Snapshot, Uncommitted};
    use Timing::{Free, Process, RealTime};
    [
        (Level::ReadUncommitted, "read-uncommitted", Uncommitted, Free),
        (
            Level::StrongSessionReadUncommitted,
            "strong-session-read-uncommitted",
            Uncommitted,
            Process,
        ),
        (Level::StrongReadUncommitted, "strong-read-uncommitted", Uncommitted, RealTime),
        (Level::ReadCommitted, "read-committed", Committed, Free),
        (Level::StrongSessionReadCommitted, "strong-session-read-committed", Committed, Process),
        (Level::StrongReadCommitted, "strong-read-committed", Committed, RealTime),
        (Level::ReadAtomic, "read-atomic", Atomic, Free),
        (Level::CausalWithoutSessions, "causal-without-sessions", Causal, Free),
        (Level::Causal, "causal", Causal, Process),
        (Level::Prefix, "prefix", Family::Prefix, Free),
        (Level::ParallelSnapshotIsolation, "parallel-snapshot-isolation", ParallelSnapshot, Free),
        (Level::SnapshotIsolation, "snapshot-isolation", Snapshot, Free),
        (
            Level::StrongSessionSnapshotIsolation,
            "strong-session-snapshot-isolation",
            Snapshot,
            Process,
        ),
        (Level::StrongSnapshotIsolation, "strong-snapshot-isolation", Snapshot, RealTime),
        (Level::RepeatableRead, "repeatable-read", Serial, Free),
        (Level::Serializable, "serializable", Serial, Free),
        (Level::StrongSessionSerializable, "strong-session-serializable", Serial, Process),
        (Level::StrictSerializable, "strict-serializable", Serial, RealTime),
    ]
};

/// The other names that Elle and Adya use for these levels.
const ALIASES: [(&str, Level); 15] = [
    ("strong-serializable", Level::StrictSerializable),
    ("conflict-serializable", Level::Serializable),
    ("causal-cerone", Level::CausalWithoutSessions),
    ("consistent-view", Level::ParallelSnapshotIsolation),
    ("PL-1", Level::ReadUncommitted),
    ("PL-2", Level::ReadCommitted),
    ("PL-2+", Level::ParallelSnapshotIsolation),
    ("PL-2.99", Level::RepeatableRead),
    ("PL-3", Level::Serializable),
    ("PL-SI", Level::SnapshotIsolation),
    ("PL-SS", Level::StrictSerializable),
    ("strong-session-PL-1", Level::StrongSessionReadUncommitted),
    ("strong-session-PL-2", Level::StrongSessionReadCommitted),
    ("strong-PL-1", Level::StrongReadUncommitted),
    ("strong-PL-2", Level::StrongReadCommitted),
];

/// Elle's models that this checker cannot decide, grouped by a stronger level that it can decide.
const UNSUPPORTED: [(&str, Level); 7] = [
    ("monotonic-atomic-view", Level::ReadAtomic),
    ("PRAM monotonic-reads monotonic-writes read-your-writes writes-follow-reads", Level::Causal),
    ("cursor-stability PL-CS monotonic-view PL-2L ROLA", Level::ParallelSnapshotIsolation),
    ("forward-consistent-view PL-FCV monotonic-snapshot-read PL-MSR", Level::SnapshotIsolation),
    ("update-serializable PL-3U view-serializable 1SR", Level::Serializable),
    ("session-serializable sequential", Level::StrongSessionSerializable),
    ("linearizable", Level::StrictSerializable),
];

impl IsolationLevel {
    /// All levels. No level comes before a strictly weaker one.
    pub const ALL: [Self; LEVELS.len()] = {
        let mut all = [Self::ReadUncommitted; LEVELS.len()];
        let mut index = 0;
        while index < all.len() {
            let (level, ..) = LEVELS[index];
            all[index] = level;
            index += 1;
        }
        all
    };

    /// Returns the level's name on the command line and in results.
    #[must_use]
    pub const fn name(self) -> &'static str {
        let (_, name, ..) = LEVELS[self as usize];
        name
    }

    /// Returns true if the level depends on real-time order, which a history without invocations
    /// does not have.
    #[must_use]
    pub fn needs_real_time(self) -> bool {
        self.timing() == Timing::RealTime
    }

    /// Returns true if every history that satisfies this level also satisfies `other`.
    ///
    /// A level that ignores process order implies no level that preserves it. In particular,
    /// [`Self::Serializable`] does not imply [`Self::Causal`].
    #[must_use]
    pub fn implies(self, other: Self) -> bool {
        self.family() >= other.family()
            && (self.family(), other.family()) != (Family::ParallelSnapshot, Family::Prefix)
            && self.timing() >= other.timing()
    }

    /// Returns true if the two levels allow the same histories.
    pub(super) fn is_equivalent(self, other: Self) -> bool {
        self.implies(other) && other.implies(self)
    }

    pub(super) fn family(self) -> Family {
        let (_, _, family, _) = LEVELS[self as usize];
        family
    }

    pub(super) fn timing(self) -> Timing {
        let (.., timing) = LEVELS[self as usize];
        timing
    }

    /// Returns the weakest level that has at least this family and this timing.
    pub(super) fn at_least(family: Family, timing: Timing) -> Self {
        let fits = |level: &Self| level.family() >= family && level.timing() >= timing;
        Self::ALL.into_iter().find(fits).unwrap_or(Self::StrictSerializable)
    }
}

impl std::str::FromStr for IsolationLevel {
    type Err = String;

    /// Parses a level's name or one of Elle's names for it. Letter case and the colon of a keyword
    /// are ignored.
    fn from_str(text: &str) -> Result<Self, String> {
        let is_meant = |name: &str| name.eq_ignore_ascii_case(text.trim_start_matches(':'));
        let mut names = Self::ALL.iter().map(|&level| (level.name(), level)).chain(ALIASES);
        if let Some((_, level)) = names.find(|(name, _)| is_meant(name)) {
            return Ok(level);
        }
        for (names, stronger) in UNSUPPORTED {
            if let Some(name) = names.split(' ').find(|name| is_meant(name)) {
                let stronger = stronger.name();
                return Err(tr!(
                    "{name} cannot be checked exactly; a history that satisfies {stronger} also \
                     satisfies {name}"
                ));
            }
        }
        let known = Self::ALL.map(Self::name).join(", ");
        Err(tr!("unknown isolation level; expected one of {known}"))
    }
}
