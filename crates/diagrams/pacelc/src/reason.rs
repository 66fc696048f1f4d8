//! The answer to "Why?": one request that shows the price in the result, with its recorded cause.

use super::class::DuringPartition;
use super::finding::{Finding, PacelcOutcome};
use super::followed::{is_read, latency};
use super::requests::Phase;
use super::target::PacelcTarget;
use super::{headline, leaf};
use diagram_kit::target::ClusterTarget;
use figure::{Reason, sentences};
use i18n::tr;
use protocols::store::client::Outcome;
use store_kit::cluster::{ClientOperation, StoreFinding};

/// Returns the reason for a failed request.
fn failed_request(outcome: &PacelcOutcome<'_>, request: &ClientOperation) -> Reason {
    let report = &outcome.at.report;
    let home = report.name(report.receiver(request));
    let mut reason = failure(request, &home).because(outcome.causes().of_outcome(request));
    // The messages that keep a leader in office belong to no request, so no cause names them.
    let is_unexplained = report.failure(request).is_some_and(|it| it.is_leaderless())
        && reason.basis.causes.len() == 1;
    let fault = outcome.fault_of(request).filter(|_| is_unexplained);
    if let Some(fault) = fault.and_then(|it| it.enabled_by(&outcome.at.params.values)) {
        reason.text = sentences(&reason.text, fault.sentence());
    }
    reason
}

/// Returns the reason for a finding, and highlights the leaf that shows it.
pub fn reason(outcome: &PacelcOutcome<'_>) -> Option<Reason> {
    let (report, causes) = (&outcome.at.report, outcome.causes());
    let home = |request: &ClientOperation| report.name(report.receiver(request));
    let failed = |request| failed_request(outcome, request);
    let (phase, mut reason) = match outcome.finding {
        Finding::LostWrites(_) => {
            let reason = Reason::new(
                "write-lost",
                report.durability().explanation,
                vec![ClusterTarget::LostWrites.into()],
            );
            return Some(match causes.of_lost_write() {
                Some(cause) => Reason { text: cause.sentence, basis: cause.basis, ..reason },
                None => reason,
            });
        }
        Finding::NoLeader => (Phase::Healthy, failed(outcome.request()?)),
        Finding::Failures(phase) => {
            let mut reason = failed(outcome.request()?);
            // The result also counts the failures on the minority side.
            if phase == Phase::Partitioned
                && !outcome.is_cut_off(outcome.request()?)
                && let Some(remark) = headline::cut_off_remark(outcome)
            {
                reason.text = sentences(&reason.text, &remark);
            }
            if phase == Phase::Partitioned && outcome.choice == DuringPartition::Available {
                let remark = tr!(
                    "PA does not promise that every request succeeds. It means that a partition \
                     can also cause lost writes, conflicting writes or stale reads."
                );
                reason.text = sentences(&reason.text, remark);
            }
            (phase, reason)
        }
        Finding::Unanswered => (Phase::Partitioned, failed(outcome.request()?)),
        Finding::StaleReads => (Phase::Partitioned, stale_read(outcome, outcome.request()?)),
        Finding::ReadLatency(_) if outcome.tallies[0].median_fails => {
            (Phase::Healthy, failed(outcome.request()?))
        }
        Finding::ReadLatency(_) => (Phase::Healthy, read_latency(outcome, outcome.request()?)),
        Finding::Request(finding) => {
            let reason = finding.reason(report)?;
            match outcome.phases.at(outcome.request()?.invoked) {
                Phase::Recovering => return Some(reason),
                phase => (phase, reason),
            }
        }
        // An anomaly that no leaf counts has no leaf to highlight.
        Finding::NotLinearizable(_) => {
            let finding = StoreFinding::of(report);
            let reason = Reason { targets: Vec::new(), ..finding.reason(report)? };
            let read = finding.request().map(|index| &report.operations()[index]);
            let Some(read) = read.filter(|it| it.is_old_read() && !report.numbers_clients) else {
                return Some(reason);
            };
            let text = tr!(
                "A read at {home} missed a newer value that an earlier request had written or read.",
                home = home(read)
            );
            return Some(
                Reason::new(reason.kind, text, Vec::new()).because(causes.of_outcome(read)),
            );
        }
        Finding::BlockedWrite(_) | Finding::NoReads => return None,
    };
    let (class, in_partition) = (outcome.at.params.values.switches(), phase == Phase::Partitioned);
    let mut leaves = leaf::ALL.iter();
    // The chosen leaf of a branch is the one that leaves the class unchanged.
    let leaf =
        leaves.find(|leaf| leaf.partitioned == in_partition && leaf.applied_to(class) == class)?;
    reason.targets.push(PacelcTarget::Leaf(leaf.id).into());
    Some(reason)
}

/// Returns the answer about a failed request at the replica `home`, without its cause.
fn failure(request: &ClientOperation, home: &str) -> Reason {
    let is_refused = request.outcome == Some(Outcome::Refused);
    let text = match (is_read(request), is_refused) {
        (true, true) => tr!("A read at {home} was refused."),
        (true, false) => tr!("A read at {home} timed out."),
        (false, true) => tr!("A write at {home} was refused."),
        (false, false) => tr!("A write at {home} timed out."),
    };
    Reason::new(if is_refused { "request-refused" } else { "request-timed-out" }, text, Vec::new())
}

/// Returns the answer about the latency of a read outside a partition.
fn read_latency(outcome: &PacelcOutcome<'_>, read: &ClientOperation) -> Reason {
    let report = &outcome.at.report;
    let home = report.name(report.receiver(read));
    let took = scene::number::duration(latency(read).as_us());
    let (kind, text) = match read.stale {
        Some(_) => ("stale-read", tr!("A read at {home} took {took}, but its value was stale.")),
        None if outcome.has_single_read() => {
            ("read-latency", tr!("The read at {home} took {took}."))
        }
        None => ("read-latency", tr!("A typical read, at {home}, took {took}.")),
    };
    Reason::new(kind, text, Vec::new()).because(outcome.causes().of_latency(read))
}

/// Returns the answer about a stale read during the partition.
fn stale_read(outcome: &PacelcOutcome<'_>, read: &ClientOperation) -> Reason {
    let (report, cause) = (&outcome.at.report, outcome.causes().of_outcome(read));
    let home = report.name(report.receiver(read));
    // A product's replica may have the write and still return an older value.
    if outcome.at.params.values.has_product() {
        let text = tr!("A read at {home} was stale.");
        return Reason::new("stale-read", text, Vec::new()).because(cause);
    }
    let text = tr!(
        "{home} answered a read during the partition, although it had missed a finished write. To \
         stay consistent, it would have had to wait or refuse."
    );
    // The tree shows the values of another read, so the sentences of the cause are left out.
    let mut reason = Reason::new("stale-read", text, Vec::new());
    reason.basis = cause.map_or_default(|cause| cause.basis);
    reason
}
