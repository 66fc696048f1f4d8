//! Derives a store's PACELC class from the results of its test runs.
//!
//! An anomaly in a history proves that a store gives up consistency, but its absence proves less.
//! If a store is designed to give up consistency and no run shows it, the class is not tested.

use super::class::{self, DuringPartition, Otherwise, PacelcClass};
use super::cost::Cost;
use super::experiment::{Consistency, Observation, Shares};
use super::params::Settings;
use crate::kit::setups::Setup;
use check::analysis::statistics::percentile;
use figure::{Verdict, VerdictStatus};
use machine::{Ratio, Time};
use std::collections::BinaryHeap;

/// The number of test runs of each store. Each run has its own seed.
pub const RUNS: u64 = 4;

/// One half of a class with the evidence for it, or the reason why the runs did not test it.
type Finding<T> = Result<(T, &'static str), &'static str>;

/// The behaviour of one store in its test runs.
pub struct Measurement {
    /// The store configuration.
    pub store: Setup,
    /// The median and the 90th percentile of the latency before the partition.
    pub latency: Option<[Time; 2]>,
    /// The outcomes of the requests during the partition, on the majority and on the minority side.
    pub sides: [Shares; 2],
    /// The result of checking the histories for linearizability.
    pub linearizable: VerdictStatus,
    partitioned: Finding<DuringPartition>,
    otherwise: Finding<Otherwise>,
    runs: Vec<Observation>,
    /// The length of each half of the test partition.
    half: Time,
}

impl Measurement {
    /// Summarizes the test runs of a store, whose partitions had halves of length `half`.
    pub fn new(store: Setup, runs: Vec<Observation>, half: Time) -> Self {
        let latencies = runs.iter().flat_map(|run| &run.latencies).copied();
        let latencies = latencies.collect::<BinaryHeap<Time>>().into_sorted_vec();
        let at = |percent| percentile(&latencies, Ratio::percent(percent));
        let sides = [false, true].map(|in_minority| {
            let clients = runs.iter().flat_map(|run| &run.clients);
            let side = clients.filter(|client| client.in_minority == in_minority);
            let halves: Vec<Shares> = side.filter_map(|client| client.halves).flatten().collect();
            Shares::mean(&halves).unwrap_or_default()
        });
        let (designed_p, designed_e) = class::intended(store);
        let otherwise = classify_healthy(&runs, designed_e);
        let was_consistent = matches!(otherwise, Ok((Otherwise::Consistent, _)));
        Self {
            store,
            latency: at(50).zip(at(90)).map(<[Time; 2]>::from),
            sides,
            linearizable: match runs.iter().map(|run| run.overall).max() {
                Some(Consistency::Linearizable) => VerdictStatus::Holds,
                Some(Consistency::Violated) => VerdictStatus::Violated,
                _ => VerdictStatus::Unknown,
            },
            partitioned: classify_partition(&runs, designed_p, was_consistent, sides),
            otherwise,
            runs,
            half,
        }
    }

    /// Returns the measured class, or `None` if the runs did not test one of its halves.
    pub fn class(&self) -> Option<PacelcClass> {
        Some((self.partitioned.ok()?.0, self.otherwise.ok()?.0))
    }

    /// Returns the store's class. A half that was not tested follows the store's design.
    pub fn leaf(&self) -> PacelcClass {
        let (p, e) = class::intended(self.store);
        (self.partitioned.map_or(p, |it| it.0), self.otherwise.map_or(e, |it| it.0))
    }

    /// Returns the yearly cost at the reader's prices. A store whose class was not tested has no
    /// cost, because the runs would omit the anomalies that it pays for.
    pub fn cost(&self, set: &Settings) -> Option<Cost> {
        self.class().and_then(|_| Cost::of(&self.runs, self.half, set))
    }

    /// Returns the verdict that names the class.
    pub fn verdict(&self) -> Verdict {
        let label = self.class().map_or_else(
            || "class not tested".to_owned(),
            |class| format!("behaved as {}", class::name(class)),
        );
        let why = format!(
            "The store ran {RUNS} separate tests, with the leader's region on the minority side of a partition. {} {}",
            self.otherwise.map_or_else(|reason| reason, |it| it.1),
            self.partitioned.map_or_else(|reason| reason, |it| it.1),
        );
        Verdict::new("class", label, VerdictStatus::Holds, why.as_str())
            .waiting_unless(self.class().is_some(), &why)
    }
}

/// Derives EC or EL from the histories before the partition.
fn classify_healthy(runs: &[Observation], designed: Otherwise) -> Finding<Otherwise> {
    let sum = |of: fn(&Observation) -> usize| runs.iter().map(of).sum::<usize>();
    let (reads, requests) = (sum(|run| run.reads), sum(|run| run.latencies.len()));
    let consistency = runs.iter().map(|run| run.before).max();
    if consistency == Some(Consistency::Violated) {
        Ok((
            Otherwise::Fast,
            "Before the partition, reads returned stale or conflicting values (EL).",
        ))
    } else if reads == 0 || reads == requests {
        Err("Before the partition, the store did not serve both reads and writes.")
    } else if designed == Otherwise::Fast && sum(|run| run.remote_reads) * 2 < reads {
        Ok((Otherwise::Fast, "Before the partition, most reads consulted only one replica (EL)."))
    } else if designed == Otherwise::Fast {
        Err("The store allows inconsistent reads on a healthy network, but none occurred.")
    } else if consistency == Some(Consistency::Linearizable) {
        Ok((Otherwise::Consistent, "Before the partition, every history was linearizable (EC)."))
    } else {
        Err("The linearizability checker exhausted its budget.")
    }
}

/// Derives PC or PA. A store is PC if the partition adds no kind of anomaly: no lost write, no
/// conflicting writes, and no stale read unless reads can be stale on a healthy network too.
fn classify_partition(
    runs: &[Observation],
    designed: DuringPartition,
    was_consistent: bool,
    sides: [Shares; 2],
) -> Finding<DuringPartition> {
    use DuringPartition::{Available, Consistent};
    let consistency = runs.iter().map(|run| run.overall).max();
    if runs.iter().any(|run| run.lost > 0) {
        Ok((Available, "The partition caused the loss of acknowledged writes (PA)."))
    } else if runs.iter().any(|run| run.diverged) {
        Ok((Available, "During the partition, both sides accepted writes to the same key (PA)."))
    } else if was_consistent && consistency == Some(Consistency::Violated) {
        Ok((Available, "The partition broke linearizability (PA)."))
    } else if designed == Available {
        Err(
            "The store allows writes on both sides of a partition, but no two such writes conflicted. The minority may be too small or too slow to form a quorum.",
        )
    } else if sides.iter().all(|side| side.failed <= 0.0) {
        Err(
            "No request failed or conflicted, so the store never had to choose between consistency and availability.",
        )
    } else if !was_consistent {
        Ok((
            Consistent,
            "During the partition, requests failed, but no write was lost or conflicted (PC). Reads could still be stale.",
        ))
    } else if consistency == Some(Consistency::Linearizable) {
        Ok((
            Consistent,
            "During the partition, requests failed, but the histories stayed linearizable and no write was lost (PC).",
        ))
    } else {
        Err("The linearizability checker exhausted its budget.")
    }
}
