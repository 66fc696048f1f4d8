//! Derives a store's PACELC class from the results of its test runs.
//!
//! A class consists of two choices. During a partition, a store stays consistent (PC) or available
//! (PA). Else, it stays consistent (EC) or has low latency (EL).
//!
//! An anomaly in a history proves that a store gives up consistency, but its absence proves less.
//! If a store is designed to give up consistency and no run shows it, the class is not tested.
//! For the same reason, an anomaly in the run on screen refutes a class that the tests have shown.

use super::class::{self, DuringPartition, Otherwise, PacelcClass};
use super::cost::Cost;
use super::diagram::{Pacelc, discards_writes};
use super::experiment::{ClientResult, Consistency, Experiment, Observation, RUNS, Shares};
use super::params::Settings;
use consistency::analysis::statistics::percentile;
use database_models::Product;
use figure::{Verdict, VerdictStatus, sentences};
use i18n::{tr, translate};
use machine::{Ratio, Time};
use std::collections::BinaryHeap;
use store_kit::cluster::ClusterAt;
use store_kit::setups::Setup;

/// One choice of a class with the evidence for it, or the reason why the runs did not test it. Both
/// texts are keys of messages.
type Finding<T> = Result<(T, &'static str), &'static str>;

/// The behaviour of one store in its test runs.
pub struct Measurement {
    /// The store configuration.
    pub store: Setup,
    /// The product that ran in place of that store, if any.
    pub product: Product,
    designed: PacelcClass,
    /// The median and the 90th percentile of the latency before the partition.
    pub latency: Option<[Time; 2]>,
    /// The outcomes of the requests during the partition, on the majority and on the minority side.
    /// A side without requests has none.
    pub sides: [Option<Shares>; 2],
    /// The outcomes on both sides together, with the same weight for every client.
    pub overall: Option<Shares>,
    /// The result of checking the histories for linearizability.
    pub linearizable: VerdictStatus,
    partitioned: Finding<DuringPartition>,
    otherwise: Finding<Otherwise>,
    /// The runs with a plain partition, which all stores share.
    runs: Vec<Observation>,
    /// True if the store had one more test, in which its in-sync set shrank before it was cut off.
    was_staged: bool,
    /// The length of each half of the test partition.
    half: Time,
}

impl Measurement {
    /// Summarizes the test runs of a store in an experiment.
    /// The first [`RUNS`] have a plain partition. A further run is the staged test, which counts only for the
    /// choice during a partition and for linearizability.
    pub fn new(store: Setup, mut runs: Vec<Observation>, experiment: &Experiment) -> Self {
        let plain = &runs[..RUNS];
        let latencies = plain.iter().flat_map(|run| &run.latencies).copied();
        let latencies = latencies.collect::<BinaryHeap<Time>>().into_sorted_vec();
        let latency_at = |percent| percentile(&latencies, Ratio::percent(percent));
        let shares = |include: &dyn Fn(&&ClientResult) -> bool| {
            let clients = plain.iter().flat_map(|run| &run.clients).filter(include);
            Shares::mean(&clients.filter_map(|client| client.halves).flatten().collect::<Vec<_>>())
        };
        let sides =
            [false, true].map(|in_minority| shares(&|client| client.in_minority == in_minority));
        let overall = shares(&|_| true);
        let designed @ (designed_partitioned, designed_otherwise) =
            experiment.settings.design_of(store);
        let otherwise = classify_healthy(plain, designed_otherwise);
        let is_ec = matches!(otherwise, Ok((Otherwise::Consistent, _)));
        let partitioned = classify_partition(&runs, designed_partitioned, is_ec, overall);
        let worst = runs.iter().map(|run| run.overall).max();
        let linearizable = match worst {
            Some(Consistency::Linearizable) => VerdictStatus::Holds,
            Some(Consistency::Violated) => VerdictStatus::Violated,
            _ => VerdictStatus::Unknown,
        };
        let latency = latency_at(50).zip(latency_at(90)).map(<[Time; 2]>::from);
        let was_staged = runs.len() > RUNS;
        runs.truncate(RUNS);
        Self {
            store,
            product: experiment.settings.product.db,
            designed,
            latency,
            sides,
            overall,
            linearizable,
            partitioned,
            otherwise,
            runs,
            was_staged,
            half: experiment.half,
        }
    }

    /// Returns the measured class, or `None` if the runs did not test one of its choices.
    pub fn class(&self) -> Option<PacelcClass> {
        let (partitioned, _) = self.partitioned.ok()?;
        let (otherwise, _) = self.otherwise.ok()?;
        Some((partitioned, otherwise))
    }

    /// Returns the store's class. A choice that was not tested follows the store's design.
    pub fn class_or_design(&self) -> PacelcClass {
        let (designed_partitioned, designed_otherwise) = self.designed;
        (
            self.partitioned.map_or(designed_partitioned, |(choice, _)| choice),
            self.otherwise.map_or(designed_otherwise, |(choice, _)| choice),
        )
    }

    /// Returns the yearly cost at the reader's prices. A store whose class was not tested has no
    /// cost, because the runs would omit the anomalies that it pays for. A product never has
    /// one, because illustrative prices would rank real products.
    pub fn cost(&self, settings: &Settings) -> Option<Cost> {
        self.class()
            .filter(|_| self.product == Product::None)
            .and_then(|_| Cost::of(&self.runs, self.half, settings))
    }

    /// Returns the verdict that names the class, unless the run on screen has refuted that class.
    pub fn verdict(&self, shown: ClusterAt<'_, Pacelc>) -> Verdict {
        if let Some(refutation) = self.class().and_then(|class| refutation(class, shown)) {
            return refutation;
        }
        let staged = match self.was_staged {
            true => tr!("In one more test, the in-sync set shrank before it was cut off."),
            false => "",
        };
        let label = self.class().map_or_else(
            || tr!("class not tested").to_owned(),
            |class| tr!("behaved as {class}", class = class::name(class)),
        );
        let tests = tr!(
            "The store ran {count} separate test, with the leader's region on the minority side of \
             a partition."
                | "The store ran {count} separate tests, with the leader's region on the minority \
                   side of a partition."
                    % RUNS
        );
        let findings = sentences(
            translate(self.otherwise.map_or_else(|reason| reason, |(_, evidence)| evidence)),
            translate(self.partitioned.map_or_else(|reason| reason, |(_, evidence)| evidence)),
        );
        let explanation = sentences(&sentences(&tests, staged), &findings);
        Verdict::new("class", label, VerdictStatus::Holds, explanation.as_str())
            .waiting_unless(self.class().is_some(), &explanation)
    }
}

/// Returns the verdict against `class`, if the run on screen has an anomaly that the class rules out.
fn refutation(class: PacelcClass, at: ClusterAt<'_, Pacelc>) -> Option<Verdict> {
    let ClusterAt { params, report, .. } = at;
    let has_faults = report.was_partitioned()
        || report.has_crash_or_pause()
        || params.values.network.loss > Ratio::ZERO;
    let (partitioned, otherwise) = class;
    let is_pc = partitioned == DuringPartition::Consistent;
    // PA/EC promises linearizability only as long as nothing fails.
    let promises_linearizability = otherwise == Otherwise::Consistent && (is_pc || !has_faults);
    let name = class::name(class);
    let (durability, linearizability) = (report.durability(), report.linearizability());
    let (violated, explanation) = if is_pc
        && !discards_writes(params)
        && durability.status == VerdictStatus::Violated
    {
        let explanation =
            tr!("The store behaved as {name} in its separate tests, but the run on screen has \
                 lost an acknowledged write.");
        (durability, explanation)
    } else if promises_linearizability && linearizability.status == VerdictStatus::Violated {
        let explanation =
            tr!("The store behaved as {name} in its separate tests, but the run on screen is not \
                 linearizable.");
        (linearizability, explanation)
    } else {
        return None;
    };
    let label = tr!("not {name} in this run");
    Some(Verdict::new("class", label, VerdictStatus::Violated, explanation).since(violated.since))
}

/// Derives EC or EL from the histories before the partition.
fn classify_healthy(runs: &[Observation], designed: Otherwise) -> Finding<Otherwise> {
    let sum = |count: fn(&Observation) -> usize| runs.iter().map(count).sum::<usize>();
    let (reads, requests) = (sum(|run| run.reads), sum(|run| run.latencies.len()));
    let worst = runs.iter().map(|run| run.before).max();
    if worst == Some(Consistency::Violated) {
        Ok((
            Otherwise::Fast,
            tr!(const "Before the partition, reads returned stale or conflicting values (EL)."),
        ))
    } else if reads == 0 || reads == requests {
        Err(tr!(const "Before the partition, the store did not serve both reads and writes."))
    } else if designed == Otherwise::Fast && sum(|run| run.remote_reads) * 2 < reads {
        Ok((
            Otherwise::Fast,
            tr!(const "Before the partition, most reads were about as fast as a local read (EL)."),
        ))
    } else if designed == Otherwise::Fast {
        Err(tr!(
            const "The store allows inconsistent reads on a healthy network, but none \
                   occurred."
        ))
    } else if worst == Some(Consistency::Linearizable) {
        Ok((
            Otherwise::Consistent,
            tr!(const "Before the partition, every history was linearizable (EC)."),
        ))
    } else {
        Err(tr!(const "The linearizability checker exhausted its budget."))
    }
}

/// Derives PC or PA. A store is PC if the partition adds no kind of anomaly: no lost write, no
/// conflicting writes, and no stale read unless reads can be stale on a healthy network too.
fn classify_partition(
    runs: &[Observation],
    designed: DuringPartition,
    is_ec: bool,
    overall: Option<Shares>,
) -> Finding<DuringPartition> {
    use DuringPartition::{Available, Consistent};
    let worst = runs.iter().map(|run| run.overall).max();
    if runs.iter().any(|run| run.lost > 0) {
        Ok((Available, tr!(const "The partition caused the loss of acknowledged writes (PA).")))
    } else if runs.iter().any(|run| run.diverged) {
        Ok((
            Available,
            tr!(const "During the partition, both sides accepted writes to the same key (PA)."),
        ))
    } else if is_ec && worst == Some(Consistency::Violated) {
        Ok((Available, tr!(const "The partition broke linearizability (PA).")))
    } else if designed == Available {
        Err(tr!(
            const "A partition can weaken the store's consistency, but no test showed that."
        ))
    } else if overall.is_none_or(|shares| shares.failed <= 0.0) {
        Err(tr!(
            const "No request failed or conflicted, so the store never had to choose between \
                   consistency and availability."
        ))
    } else if !is_ec {
        Ok((
            Consistent,
            tr!(
                const "During the partition, requests failed, but no write was lost or conflicted \
                       (PC). Reads could still be stale."
            ),
        ))
    } else if worst == Some(Consistency::Linearizable) {
        Ok((
            Consistent,
            tr!(
                const "During the partition, requests failed, but the histories stayed \
                       linearizable and no write was lost (PC)."
            ),
        ))
    } else {
        Err(tr!(const "The linearizability checker exhausted its budget."))
    }
}
