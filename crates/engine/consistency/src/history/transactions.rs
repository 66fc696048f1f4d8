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
//! use consistency::history::transactions::{IsolationLevel, IsolationChecker};
//! use consistency::history::transactions::Step::{Append, List};
//! use consistency::{History, Status};
//! use machine::Progress;
//! use machine::Time;
//! let (x, y) = (0, 1);
//! let mut history = History::default();
//! // Both look at the other's key before either writes: write skew.
//! let one = history.invoke(Time(0), 0, 0, vec![Append(x, 1)]);
//! let two = history.invoke(Time(1), 1, 0, vec![Append(y, 2)]);
//! history.ok(one, Time(2), vec![List(y, vec![]), Append(x, 1)]);
//! history.ok(two, Time(3), vec![List(x, vec![]), Append(y, 2)]);
//! let mut checker = IsolationChecker::new(history)?;
//! while checker.advance(1_000) == Progress::Working {}
//! assert_eq!(checker.status(IsolationLevel::SnapshotIsolation), Status::Holds);
//! assert_eq!(checker.status(IsolationLevel::Serializable), Status::Violated);
//! assert_eq!(checker.anomalies()[0].name, "G2-item");
//! # Ok::<(), consistency::history::transactions::DuplicateWrite>(())
//! ```

mod agenda;
mod anomaly;
mod cycles;
mod graph;
mod level;
mod meter;
mod plan;
mod schedule;
mod tables;
mod version_table;
mod visibility;

use crate::history::History;
use crate::history::checker::Status;
use crate::history::verdict::Budget;
pub use anomaly::{Anomaly, AnomalyEntry, Dependency};
pub use cycles::SHORTEST_STEPS_MAX;
pub use graph::DependencyKind;
pub use level::IsolationLevel;
use machine::{Limit, Progress};
use meter::Meter;
pub use plan::OTHER_LEVEL_STEPS_MAX;
use plan::Shared;
use std::cell::{Cell, RefCell};
use std::pin::Pin;
use std::rc::Rc;
use std::task::{Context, Waker};
#[cfg(feature = "import")]
pub(crate) use tables::PairMap;
use version_table::Source;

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

    /// Returns the key and the value of an append or a write.
    fn written(&self) -> Option<(u32, u32)> {
        match *self {
            Self::Append(key, value) | Self::Write(key, value) => Some((key, value)),
            Self::List(..) | Self::Read(..) => None,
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

/// The largest memory budget. It keeps the dependency graph small enough for its edges, which store
/// a node's index in 29 bits.
const BYTES_MAX: u64 = 1 << 35;

/// A checker that tests a complete history against all isolation levels.
pub struct IsolationChecker {
    history: Rc<History<Vec<Step>>>,
    shared: Rc<Shared>,
    /// The rest of the check, or `None` once it is done. The future is only a coroutine: it yields
    /// when the [`Meter`] has counted the steps of one call to [`Self::advance`] (a *slice*).
    work: Option<Pin<Box<dyn Future<Output = ()>>>>,
    anomalies: Vec<Anomaly>,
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
        let history = Rc::new(history);
        let source = Source::new(Rc::clone(&history), versions)?;
        let shared = Rc::new(Shared {
            meter: Meter::new(BYTES_MAX),
            requested: Cell::new(None),
            statuses: IsolationLevel::ALL.map(|_| Cell::new(Status::Unknown(Limit::Slice))),
            anomalies: RefCell::default(),
        });
        let state = Rc::clone(&shared);
        let work = Box::pin(async move { state.check(&source).await });
        Ok(Self { history, shared, work: Some(work), anomalies: Vec::new() })
    }

    /// Limits the memory of the check to [`Budget::bytes`], which excludes the history. A level that
    /// needs more is unknown. The caller limits the steps, by no longer calling [`Self::advance`].
    #[must_use]
    pub fn with_budget(self, budget: Budget) -> Self {
        self.shared.meter.set_bytes(BYTES_MAX.min(budget.bytes as u64));
        self
    }

    /// Names the level that matters. The check then gives up on any other level that is hard to
    /// decide: see [`OTHER_LEVEL_STEPS_MAX`].
    #[must_use]
    pub fn requesting(self, level: IsolationLevel) -> Self {
        self.shared.requested.set(Some(level));
        self
    }

    /// Returns the current status of the history for one isolation level.
    #[must_use]
    pub fn status(&self, level: IsolationLevel) -> Status {
        self.shared.statuses[level as usize].get()
    }

    /// Returns the anomalies found. Two of them have the same name only if they prove different
    /// things, and each violated level implies the level of at least one.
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
        self.shared.meter.steps()
    }

    /// Continues the check for about `steps` steps.
    pub fn advance(&mut self, steps: u64) -> Progress {
        self.shared.meter.start_slice(steps);
        let mut context = Context::from_waker(Waker::noop());
        if let Some(work) = &mut self.work
            && work.as_mut().poll(&mut context).is_ready()
        {
            self.work = None;
        }
        self.shared.anomalies.take().into_iter().for_each(|anomaly| self.add(anomaly));
        if self.work.is_some() { Progress::Working } else { Progress::Done }
    }

    /// Keeps an anomaly, unless another one with its name rules out the same levels or more, with
    /// at most as many transactions.
    fn add(&mut self, anomaly: Anomaly) {
        let covers = |a: &Anomaly, b: &Anomaly| {
            a.name == b.name && b.level.implies(a.level) && a.cycle.len() <= b.cycle.len()
        };
        if self.anomalies.iter().any(|other| covers(other, &anomaly)) {
            return;
        }
        match self.anomalies.iter_mut().find(|other| covers(&anomaly, other)) {
            Some(other) => *other = anomaly,
            None => self.anomalies.push(anomaly),
        }
    }
}
