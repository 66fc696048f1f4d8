//! The system model of a challenge: its workload, its goals, and the adversary's powers.

use i18n::tr;
use serde::{Deserialize, Serialize};

/// The largest number of nodes.
pub const NODES_MAX: usize = 5;

/// The rules that the adversary enforces.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SystemModel {
    /// The inputs of the nodes.
    pub workload: Workload,
    /// The number of nodes, from 3 to [`NODES_MAX`].
    pub nodes: u8,
    /// The properties that a protocol must have.
    pub goals: Goals,
    /// The faults that the adversary may cause.
    pub faults: Faults,
    /// The guarantees about time.
    pub timing: Timing,
}

impl SystemModel {
    /// Returns true if the nodes propose and decide, instead of serving clients.
    #[must_use]
    pub fn is_consensus(self) -> bool {
        self.workload == Workload::Consensus
    }

    /// Returns the goal that a node violates by waiting forever, if the challenge has one.
    #[must_use]
    pub fn liveness_goal(self) -> Option<Goal> {
        self.goals.iter().find(|goal| matches!(goal, Goal::Answers | Goal::Termination))
    }

    /// Returns the theorem by which every protocol fails, if there is one.
    #[must_use]
    pub fn theorem(self) -> Option<Theorem> {
        let has_all = |goals: &[Goal]| goals.iter().all(|goal| self.goals.contains(*goal));
        let Self { faults, timing, .. } = self;
        if has_all(&[Goal::Linearizable, Goal::Answers]) {
            return (faults.partitions != Partitions::None && !timing.calm).then_some(Theorem::Cap);
        }
        let is_flp = has_all(&[Goal::Agreement, Goal::Validity, Goal::Termination])
            && faults.crashes > 0
            && timing.max_delay_ms.is_none();
        is_flp.then_some(Theorem::Flp)
    }
}

/// An impossibility theorem.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Theorem {
    /// No linearizable register answers every request during a partition.
    Cap,
    /// No deterministic protocol solves consensus with one crash and unbounded delays.
    Flp,
}

/// The service that a protocol provides.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize)]
#[serde(rename_all = "lowercase")]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub enum Workload {
    /// Clients write and read one integer.
    Register,
    /// Each node proposes 0 or 1, and decides.
    Consensus,
    /// Clients add integers to a set, and read the whole set.
    Set,
}

/// The faults that the adversary may cause.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize, Serialize)]
#[serde(default, deny_unknown_fields)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Faults {
    /// The number of nodes that may be down at once. A node may stay down forever.
    pub crashes: u8,
    /// True if a node may restart, and keep only the field `disk` of its state.
    pub restarts: bool,
    /// The partitions, each of which cuts off at most half of the nodes.
    pub partitions: Partitions,
    /// True if any finite number of messages may be lost.
    pub loss: bool,
    /// True if a message may arrive any finite number of times.
    pub duplication: bool,
}

/// The partitions that the adversary may cause.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize, Serialize)]
#[serde(rename_all = "lowercase")]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub enum Partitions {
    /// The network is never partitioned.
    #[default]
    None,
    /// One partition, which never heals.
    Permanent,
    /// One partition after another. Unless the network becomes calm, a node must answer or decide
    /// without waiting for the partition to heal.
    Temporary,
}

/// The guarantees about time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize)]
#[serde(default, deny_unknown_fields, rename_all = "kebab-case")]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Timing {
    /// True if a script may set timers.
    pub timers: bool,
    /// The longest delay of a message. While this bound holds, timers are exact. Otherwise a timer
    /// can expire at any time.
    pub max_delay_ms: Option<u32>,
    /// True if the network becomes calm at some unknown time. From then on, crashes are the only
    /// faults. The bound on delays holds only from then on, and a node may wait until then.
    pub calm: bool,
}

impl Default for Timing {
    fn default() -> Self {
        Self { timers: true, max_delay_ms: None, calm: false }
    }
}

/// A property that a challenge requires.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Deserialize, Serialize)]
#[serde(rename_all = "lowercase")]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub enum Goal {
    /// One copy of the register could have given all answers.
    Linearizable,
    /// Once the network has healed and settled, all nodes return the same value. A register holds
    /// the last write of some client, and a set holds every acknowledged value.
    Converges,
    /// No two decisions differ.
    Agreement,
    /// A decided value was proposed.
    Validity,
    /// Every request to a running node is answered.
    Answers,
    /// Every running node decides.
    Termination,
}

impl Goal {
    /// All goals. Safety comes first, and liveness last.
    const ALL: [Self; 6] = [
        Self::Linearizable,
        Self::Converges,
        Self::Agreement,
        Self::Validity,
        Self::Answers,
        Self::Termination,
    ];

    /// Returns the name that readers see.
    #[must_use]
    pub fn label(self) -> &'static str {
        match self {
            Self::Linearizable => tr!("Linearizable"),
            Self::Converges => tr!("Replicas converge"),
            Self::Agreement => tr!("Nodes agree"),
            Self::Validity => tr!("Decides a proposed value"),
            Self::Answers => tr!("Answers every request"),
            Self::Termination => tr!("Always decides"),
        }
    }
}

/// A set of goals.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Goals(u8);

impl Goals {
    /// Returns true if the set has this goal.
    #[must_use]
    pub fn contains(self, goal: Goal) -> bool {
        self.0 & 1 << goal as u8 != 0
    }

    /// Returns the goals. Safety comes first, and liveness last.
    pub fn iter(self) -> impl Iterator<Item = Goal> {
        Goal::ALL.into_iter().filter(move |goal| self.contains(*goal))
    }
}

impl FromIterator<Goal> for Goals {
    fn from_iter<I: IntoIterator<Item = Goal>>(goals: I) -> Self {
        Self(goals.into_iter().fold(0, |bits, goal| bits | 1 << goal as u8))
    }
}
