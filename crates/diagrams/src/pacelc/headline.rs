//! The diagram's main result: the measured price of the two choices.
//!
//! The first finding that applies is the result: failed requests or stale reads during a partition,
//! another anomaly, failed requests on a healthy network, and finally the latency of reads. The
//! diagram puts lost writes before all these, unless the store discards writes by design.

use super::class::DuringPartition;
use super::requests::{Request, Tally};
use crate::kit::cluster::ClusterReport;
use figure::{Headline, Tone, Verdict, VerdictStatus};
use scene::number;

/// Returns the result for a run that has violated `durability`.
pub fn lost_writes(durability: &Verdict) -> Headline {
    let sentence = format!("The replicas have discarded data: {}.", durability.label);
    Headline::of(durability, "Acknowledged writes lost", sentence)
}

/// Returns the result for the requests that have ended. `choice` is the first half of the store's
/// class, and `is_over` is true at the end of the run.
pub fn headline(
    requests: &[Request],
    report: &ClusterReport<'_>,
    choice: DuringPartition,
    is_over: bool,
) -> Headline {
    let [healthy, partitioned] =
        [false, true].map(|partitioned| Tally::of(requests, partitioned, report.now));
    let is_unavailable = report.availability().status == VerdictStatus::Violated;
    let otherwise =
        healthy.median_text().map(|median| format!(" Otherwise, the median read took {median}."));
    let partition_result = |title: &str, outcome: String, verdict| {
        let otherwise = otherwise.as_deref().unwrap_or("");
        let sentence = format!("During the partition, {outcome}.{otherwise}");
        Headline::new(Tone::Violated, title, sentence).explained_by(verdict)
    };
    if partitioned.failed > 0 && is_unavailable {
        let title =
            if partitioned.stale > 0 { "Not available, stale reads" } else { "Not available" };
        let failures = failed_clause(partitioned);
        if choice == DuringPartition::Consistent {
            return partition_result(title, failures, "available");
        }
        let sentence = format!(
            "During the partition, {failures}. The store is PA, since it can also lose consistency."
        );
        return Headline::new(Tone::Violated, title, sentence).explained_by("available");
    }
    if partitioned.stale > 0 {
        return partition_result("Not consistent", stale_clause(partitioned), "linearizable");
    }
    // Stale reads without a partition are the price of low latency (EL). The result at the end of
    // this function reports them.
    let is_only_el = healthy.stale > 0 && partitioned.requests == 0;
    if let Some(anomaly) = other_anomaly(report, healthy).filter(|_| !is_only_el) {
        return anomaly;
    }
    if healthy.failed > 0 && is_unavailable {
        let sentence = format!("Even without a partition, {}.", failed_clause(healthy));
        return Headline::new(Tone::Violated, "Not available", sentence).explained_by("available");
    }
    let Some(latency) = healthy.median_text() else {
        let (tone, title, yet) = match is_over {
            true => (Tone::Measured, "Too few data", ""),
            false => (Tone::Waiting, "Waiting for reads", " yet"),
        };
        return Headline::new(
            tone,
            title,
            format!("No read has returned outside a partition{yet}."),
        );
    };
    let stale = stale_clause(healthy);
    let sentence = format!("Without a partition, the median read took {latency}, and {stale}.");
    Headline::new(Tone::Measured, format!("Reads take {latency}"), sentence)
        .explained_by("linearizable")
}

/// Returns the result for a lost write, or for a violation of linearizability that the stale reads
/// of the tree do not show.
fn other_anomaly(report: &ClusterReport<'_>, healthy: Tally) -> Option<Headline> {
    let durability = report.durability();
    if durability.status == VerdictStatus::Violated {
        return Some(lost_writes(&durability));
    }
    let violation = report.linearizability_violation().filter(|_| healthy.stale == 0)?;
    let at = number::seconds(violation.violated_at.as_us(), 2);
    let sentence =
        format!("At {at} s, a read returned a value that fits no single order of requests.");
    Some(Headline::new(Tone::Violated, "Not linearizable", sentence).explained_by("linearizable"))
}

fn failed_clause(tally: Tally) -> String {
    clause(tally.failed_text(), "requests failed")
}

fn stale_clause(tally: Tally) -> String {
    clause(tally.stale_text(), "reads were stale")
}

/// Joins a share and an outcome: "29 % of requests failed" or "2 of 7 requests failed".
fn clause(share: Option<String>, outcome: &str) -> String {
    let share = share.unwrap_or_default();
    format!("{share}{} {outcome}", if share.ends_with('%') { " of" } else { "" })
}
