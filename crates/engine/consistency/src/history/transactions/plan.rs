//! Runs the phases of a check in order, and shares the work between the isolation levels.
//!
//! 1. Build the [`Facts`]: the table of versions and the dependency graph.
//! 2. Report the *flaws* (anomalies that are not cycles, such as an aborted read), lost updates and
//!    the *certain* cycles, which exist in every version order.
//! 3. Search for each level that is still open, in rounds with a growing allowance of steps. Each
//!    round starts from an *agenda*, a guess at the order in which the transactions committed.
//!
//! The functions are `async` only so that the [`Meter`] can pause them. A search returns an
//! anomaly, or `None` if the level holds.

use super::agenda::{agenda, likely_order};
use super::anomaly::{Anomaly, Flaw, Violation};
use super::cycles::{self, Components};
use super::graph::DependencyKind::{Wr, Ww};
use super::graph::{Facts, Rule, Shape};
use super::level::{Family, IsolationLevel, Timing};
use super::meter::Meter;
use super::schedule::{Reads, Schedule};
use super::version_table::{Scope, Source};
use super::visibility;
use crate::history::OpStatus;
use crate::history::checker::Status;
use machine::Limit;
use std::cell::{Cell, RefCell};

/// A level other than the requested one is left unknown once an attempt of this many steps fails.
pub const OTHER_LEVEL_STEPS_MAX: u64 = 10_000_000;

/// The steps of a first attempt: a base, and an amount for each node, edge and version.
const ALLOWANCE_BASE: u64 = 100_000;
const ALLOWANCE_PER_ITEM: u64 = 20;

/// The number of transactions in the shortest parts that [`search_parts`] tries.
const PART_WIDTH_MIN: usize = 64;

/// Bounds on the memory of the tables, graphs and stacks, for each transaction and for each of its
/// reads and writes.
const TRANSACTION_BYTES: u64 = 200;
const STEP_BYTES: u64 = 120;

/// The order in which the levels are tried. A strong level that holds decides many others, and so
/// does a weak level that is violated. The levels that can be expensive come last.
const ORDER: [IsolationLevel; 17] = {
    use IsolationLevel as Level;
    [
        Level::StrictSerializable,
        Level::StrongSnapshotIsolation,
        Level::ReadAtomic,
        Level::StrongSessionSerializable,
        Level::StrongSessionSnapshotIsolation,
        Level::Serializable,
        Level::SnapshotIsolation,
        Level::StrongReadCommitted,
        Level::StrongSessionReadCommitted,
        Level::ReadCommitted,
        Level::StrongReadUncommitted,
        Level::StrongSessionReadUncommitted,
        Level::ReadUncommitted,
        Level::Causal,
        Level::CausalWithoutSessions,
        Level::Prefix,
        Level::ParallelSnapshotIsolation,
    ]
};

/// The state that a running check shares with its owner.
pub(super) struct Shared {
    pub(super) meter: Meter,
    /// The level that must be decided. If there is none, all levels must.
    pub(super) requested: Cell<Option<IsolationLevel>>,
    pub(super) statuses: [Cell<Status>; IsolationLevel::ALL.len()],
    /// The anomalies that the owner has not collected yet.
    pub(super) anomalies: RefCell<Vec<Anomaly>>,
}

impl Shared {
    /// Returns true if the level is neither decided nor given up. `Limit::Slice` means "not yet".
    fn is_open(&self, level: IsolationLevel) -> bool {
        self.statuses[level as usize].get() == Status::Unknown(Limit::Slice)
    }

    /// Sets the status of a level, and of every level for which the same status follows.
    fn conclude(&self, level: IsolationLevel, status: Status) {
        for (other, slot) in IsolationLevel::ALL.into_iter().zip(&self.statuses) {
            let follows = match status {
                Status::Holds => level.implies(other),
                Status::Violated => other.implies(level),
                Status::Unknown(_) => level.is_equivalent(other),
            };
            if follows {
                let old = slot.replace(status);
                debug_assert!(
                    matches!(old, Status::Unknown(_)) || old == status,
                    "{other:?} is decided twice"
                );
            }
        }
    }

    fn report(&self, anomaly: Anomaly) {
        self.conclude(anomaly.level, Status::Violated);
        self.anomalies.borrow_mut().push(anomaly);
    }

    /// Checks a history. The levels that remain open at a limit become unknown.
    pub(super) async fn check(&self, source: &Source) {
        if let Err(limit) = self.decide_all(source).await {
            let open = IsolationLevel::ALL.into_iter().filter(|&level| self.is_open(level));
            open.for_each(|level| self.conclude(level, Status::Unknown(limit)));
        }
    }

    async fn decide_all(&self, source: &Source) -> Result<(), Limit> {
        let (meter, ops) = (&self.meter, source.history.ops());
        meter.reserve(
            ops.iter().map(|op| TRANSACTION_BYTES + STEP_BYTES * op.data.len() as u64).sum(),
        )?;
        let facts = Facts::of(source, Scope::Observed, meter).await?;
        facts.table.flaws.iter().for_each(|(flaw, ops)| self.report(flaw.anomaly(ops)));
        if let Some(anomaly) = facts.lost_update(meter).await? {
            self.report(anomaly);
        }
        self.report_certain_cycles(&facts).await?;
        // Each level gets attempts of growing length, so a hard level does not hold up the others.
        let items = facts.graph.size() + facts.table.versions.len();
        let mut allowance = ALLOWANCE_BASE + ALLOWANCE_PER_ITEM * items as u64;
        // Read uncommitted allows dirty reads, so it may need facts that leave those reads out.
        let mut committed = None;
        let mut round = 0;
        while ORDER.into_iter().any(|level| self.is_open(level)) {
            meter.start_attempt(u64::MAX);
            let agenda = agenda(&facts, round, meter).await?;
            for level in ORDER.into_iter().filter(|&level| self.is_open(level)) {
                let result = if level.family() == Family::Uncommitted {
                    meter.start_attempt(u64::MAX);
                    if committed.is_none() && has_dirty_reads(&facts) {
                        committed = Some(Facts::of(source, Scope::Committed, meter).await?);
                    }
                    check_write_order(committed.as_ref().unwrap_or(&facts), level, meter).await
                } else {
                    meter.start_attempt(allowance);
                    match search(&facts, level, &agenda, meter).await {
                        Err(Limit::Steps) => {
                            meter.start_attempt(allowance);
                            search_parts(&facts, level, &agenda, meter).await
                        }
                        result => result,
                    }
                };
                let is_requested =
                    self.requested.get().is_none_or(|requested| level.is_equivalent(requested));
                match result {
                    Ok(None) => self.conclude(level, Status::Holds),
                    Ok(Some(anomaly)) => self.report(anomaly),
                    // The level stays open for the next round.
                    Err(Limit::Steps) if is_requested || allowance < OTHER_LEVEL_STEPS_MAX => {}
                    Err(limit) => self.conclude(level, Status::Unknown(limit)),
                }
            }
            allowance = allowance.saturating_mul(4);
            round += 1;
        }
        Ok(())
    }

    /// Reports a short cycle of each kind among the dependencies that hold in every version order.
    async fn report_certain_cycles(&self, facts: &Facts<'_>) -> Result<(), Limit> {
        let (graph, meter) = (&facts.graph, &self.meter);
        // Each rule defines a class of cycles that includes the next, and so does each timing. Once
        // a class has no cycle, it and the later ones are skipped for all remaining timings.
        let mut cyclic_classes = usize::MAX;
        for timing in [Timing::RealTime, Timing::Process, Timing::Free] {
            let rules = [
                Rule::all(Shape::Any, timing),
                Rule::all(Shape::Apart, timing),
                Rule::only(&[Ww, Wr], timing),
                Rule::only(&[Ww], timing),
            ];
            let mut found = Vec::new();
            for (class, rule) in rules.into_iter().enumerate().take(cyclic_classes) {
                let components = Components::of(graph, rule, meter).await?;
                if components.is_acyclic() {
                    cyclic_classes = class;
                    break;
                }
                found.extend(components.shortest(graph, rule, meter).await?);
                if rule.shape == Shape::Apart {
                    found.extend(
                        components.shortest(graph, Rule::all(Shape::Single, timing), meter).await?,
                    );
                }
            }
            found.iter().rev().for_each(|cycle| self.report(facts.anomaly(cycle)));
        }
        Ok(())
    }
}

/// Returns true if a read may include a value of a transaction that did not commit.
fn has_dirty_reads(facts: &Facts<'_>) -> bool {
    facts.table.flaws.iter().any(|(flaw, _)| *flaw == Flaw::IncompatibleOrder)
        || (0..facts.graph.txns).any(|txn| facts.op(txn).end != OpStatus::Ok)
}

/// Decides a level of read uncommitted, given the facts about the committed transactions alone.
async fn check_write_order(
    facts: &Facts<'_>,
    level: IsolationLevel,
    meter: &Meter,
) -> Result<Option<Anomaly>, Limit> {
    if let Some((flaw, ops)) = facts.table.flaws.iter().find(|(flaw, _)| flaw.concerns_writes()) {
        return Ok(Some(Anomaly { level: IsolationLevel::ReadUncommitted, ..flaw.anomaly(ops) }));
    }
    let cycle = cycles::find(&facts.graph, Rule::only(&[Ww], level.timing()), meter).await?;
    Ok(cycle.map(|cycle| Anomaly { level, ..facts.anomaly(&cycle) }))
}

/// Decides a level of read committed or above, which no flaw and no certain cycle has refuted.
async fn search(
    facts: &Facts<'_>,
    level: IsolationLevel,
    agenda: &[u32],
    meter: &Meter,
) -> Result<Option<Anomaly>, Limit> {
    let execute = |shape| {
        Schedule::new(&facts.table, &facts.graph, Rule::all(shape, level.timing()), Reads::Exact)
            .run(agenda, meter)
    };
    let violation = match level.family() {
        // Without a certain cycle, any topological order of the graph is a valid version order.
        Family::Uncommitted | Family::Committed => None,
        Family::Atomic | Family::Causal => visibility::decide(facts, level, agenda, meter).await?,
        Family::ParallelSnapshot => {
            // The order matters only if some key has two or more versions of unknown order.
            let has_choice = facts.table.keys.iter().any(|key| key.end > key.first_loose + 1);
            let mut order = agenda.to_vec();
            if has_choice {
                order = likely_order(facts, order, meter).await?;
            }
            visibility::decide(facts, level, &order, meter).await?
        }
        Family::Prefix => {
            match cycles::find(&facts.graph, Rule::all(Shape::AfterRead, Timing::Free), meter)
                .await?
            {
                Some(cycle) => Some(Violation { cycle, is_certain: true }),
                None => execute(Shape::AfterRead).await?.err(),
            }
        }
        Family::Snapshot => execute(Shape::Apart).await?.err(),
        Family::Serial => execute(Shape::Any).await?.err(),
    };
    Ok(violation.map(|violation| facts.refutation(&violation, level)))
}

/// Looks for a violation in ever longer parts of the history. Fails if it finds none, because parts
/// cannot prove that a level holds.
async fn search_parts(
    facts: &Facts<'_>,
    level: IsolationLevel,
    agenda: &[u32],
    meter: &Meter,
) -> Result<Option<Anomaly>, Limit> {
    let shape = match level.family() {
        Family::Prefix => Shape::AfterRead,
        Family::Snapshot => Shape::Apart,
        Family::Serial => Shape::Any,
        // The other families are not decided by searching for an execution.
        _ => return Err(Limit::Steps),
    };
    let mut width = PART_WIDTH_MIN;
    while width < agenda.len() {
        let schedule = Schedule::new(
            &facts.table,
            &facts.graph,
            Rule::all(shape, level.timing()),
            Reads::Exact,
        );
        if let Some(violation) = schedule.refute_part(agenda, width, meter).await? {
            return Ok(Some(facts.refutation(&violation, level)));
        }
        width *= 4;
    }
    Err(Limit::Steps)
}

#[cfg(test)]
mod tests {
    use super::super::Step::{self, Read, Write};
    use super::*;
    use crate::History;
    use machine::Time;
    use std::task::{Context, Poll, Waker};

    /// Returns 600 serializable transactions on five keys, in a shuffled order.
    fn shuffled() -> Vec<Vec<Step>> {
        let mut values = [0; 5];
        let txns: Vec<Vec<Step>> = (1..=600_u32)
            .map(|txn| {
                let (read, written) = (txn * txn / 7 % 5, txn * txn / 11 % 5);
                let steps = vec![Read(read, values[read as usize]), Write(written, txn)];
                values[written as usize] = txn;
                steps
            })
            .collect();
        (0..600).map(|at| txns[at ^ 5].clone()).collect()
    }

    fn is_refuted_by_a_part(txns: Vec<Vec<Step>>, level: IsolationLevel) -> bool {
        let (mut history, agenda) = (History::default(), Vec::from_iter(0..txns.len() as u32));
        for steps in txns {
            let op = history.invoke(Time::ZERO, 0, 0, steps.clone());
            history.ok(op, Time::ZERO, steps);
        }
        let (source, meter) = (Source::new(history.into(), &[]).unwrap(), Meter::new(1 << 30));
        meter.start_slice(u64::MAX);
        let search = std::pin::pin!(async {
            let facts = Facts::of(&source, Scope::Observed, &meter).await?;
            search_parts(&facts, level, &agenda, &meter).await
        });
        matches!(search.poll(&mut Context::from_waker(Waker::noop())), Poll::Ready(Ok(Some(_))))
    }

    #[test]
    fn a_part_is_refuted_only_if_it_has_a_violation() {
        let fork = [
            vec![Write(8, 1)],
            vec![Write(9, 1)],
            vec![Read(8, 1), Read(9, 0)],
            vec![Read(8, 0), Read(9, 1)],
        ];
        for level in [
            IsolationLevel::Prefix,
            IsolationLevel::SnapshotIsolation,
            IsolationLevel::Serializable,
        ] {
            let mut txns = shuffled();
            assert!(!is_refuted_by_a_part(txns.clone(), level), "{level:?}");
            txns.splice(400..400, fork.clone());
            assert!(is_refuted_by_a_part(txns, level), "{level:?}");
        }
    }
}
