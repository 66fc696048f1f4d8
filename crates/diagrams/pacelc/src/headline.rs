//! Words a finding as the result and as the caption.
//!
//! The *typical* read has the median latency, in which every client has the same weight.

use super::causes::ReadPath;
use super::class::{self, DuringPartition};
use super::finding::{Finding, PacelcOutcome};
use super::followed::{has_failed, is_read, typical_read};
use super::random_faults::RandomFault;
use super::requests::{Phase, Share, Tally};
use figure::{Headline, Measurement, Tone, sentences};
use i18n::tr;
use machine::{NodeSet, Time};
use scene::number;
use store_kit::cluster::{ClientOperation, with_remark};

/// Returns the result. A forked run that pays the price of its choices is named after its class.
pub fn headline(outcome: &PacelcOutcome<'_>) -> Headline {
    let (settings, mut headline) = (&outcome.at.params.values, of_finding(outcome));
    let fault = fault_remark(outcome);
    let has_price = outcome.finding == Finding::StaleReads
        || outcome.finding == Finding::Failures(Phase::Partitioned)
            && (fault.is_none() || cut_off(outcome).is_some());
    headline.sentence = with_remark(headline.sentence, fault.unwrap_or_default());
    if settings.is_forked() && has_price {
        let title = tr!("Your store is {class}", class = class::name(settings.switches()));
        let plain = match (outcome.tallies[1].stale, outcome.otherwise.stale) {
            (0, 0) if fault.is_some() => tr!("Requests failed"),
            (0, 0) if settings.switches() == class::PC_EC => tr!("Never stale"),
            (0, 0) => tr!("No read was stale"),
            (0, _) => tr!("Fast, but stale"),
            (_, 0) => tr!("Stale in a partition"),
            _ => tr!("Stale in both cases"),
        };
        return Headline { tone: Tone::Measured, ..headline }.retitled(title).plainly(plain);
    }
    let [healthy, partitioned] = outcome.tallies;
    let plain = match outcome.finding {
        Finding::Failures(Phase::Partitioned) if partitioned.stale > 0 => {
            tr!("Failures and stale reads")
        }
        Finding::Failures(_) if healthy.failed + partitioned.failed > 1 => tr!("Requests failed"),
        Finding::Failures(_) => tr!("A request failed"),
        Finding::StaleReads if partitioned.stale > 1 => tr!("Reads were stale"),
        Finding::StaleReads => tr!("A read was stale"),
        Finding::NotLinearizable(_) => tr!("No order fits the reads"),
        Finding::LostWrites(1) => tr!("A confirmed write was lost"),
        Finding::LostWrites(_) => tr!("Confirmed writes were lost"),
        _ => return headline,
    };
    headline.plainly(plain)
}

/// Returns the sentence about random faults. Those that have hit only the healthy branch of a
/// forked run must not seem to explain the partition.
fn fault_remark(outcome: &PacelcOutcome<'_>) -> Option<&'static str> {
    outcome.random_fault()?;
    let own = outcome.tallies.into_iter().filter_map(|it| it.fault).reduce(RandomFault::and);
    let own = own.and_then(|it| it.enabled_by(&outcome.at.params.values));
    Some(own.map_or(tr!("With no partition, a fault hit a request."), RandomFault::sentence))
}

fn of_finding(outcome: &PacelcOutcome<'_>) -> Headline {
    let ([healthy, partitioned], report) = (outcome.tallies, &outcome.at.report);
    let (title, sentence, verdict) = match outcome.finding {
        Finding::LostWrites(_) => {
            let sentence =
                tr!("The store has lost data: {loss}.", loss = report.durability().label);
            (tr!("Acknowledged writes lost"), sentence, "no-lost-write")
        }
        Finding::Failures(Phase::Partitioned) => {
            let title = match partitioned.stale {
                0 => tr!("Not available"),
                _ => tr!("Not available, stale reads"),
            };
            let failures = partition_failures(outcome);
            let sentence = match outcome.choice {
                DuringPartition::Consistent => with_other_branch(failures, outcome),
                DuringPartition::Available if outcome.random_fault().is_some() => failures,
                DuringPartition::Available => {
                    let long = tr!("The store is PA: it can be inconsistent.");
                    with_either(failures, [long, tr!("The store is PA.")])
                }
            };
            (title, sentence, "available")
        }
        Finding::NoLeader => (tr!("No leader is elected"), healthy_failures(outcome), "available"),
        Finding::Failures(_) => (tr!("Not available"), healthy_failures(outcome), "available"),
        Finding::StaleReads => (
            tr!("Not consistent"),
            with_other_branch(stale_reads(outcome), outcome),
            "linearizable",
        ),
        Finding::NotLinearizable(at) => {
            let at = number::seconds(at.as_us(), 2);
            let sentence =
                tr!("At {at} s, a read returned a value that fits no single order of requests.");
            (tr!("Not linearizable"), sentence, "linearizable")
        }
        Finding::Unanswered => {
            return Headline::new(
                Tone::Measured,
                tr!("Requests get no answer"),
                partition_failures(outcome),
            );
        }
        Finding::ReadLatency(_) if healthy.median_fails => {
            let title = tr!("Requests get no answer");
            return Headline::new(Tone::Measured, title, healthy_failures(outcome));
        }
        Finding::ReadLatency(median) => return read_latency(median, healthy, outcome),
        Finding::Request(finding) => return finding.headline(report),
        Finding::BlockedWrite(index) => {
            let confirmation = report.late_confirmation(&report.operations()[index]);
            let sentence = report.noting_open_requests(confirmation.map_or_default(|it| it.text));
            return Headline::new(Tone::Measured, tr!("The write had to wait"), sentence);
        }
        Finding::NoReads => return no_reads(outcome),
    };
    Headline::new(Tone::Violated, title, sentence).explained_by(verdict)
}

/// Appends the first wording of a remark that fits.
fn with_either(sentence: String, [long, short]: [&str; 2]) -> String {
    let text = with_remark(sentence.clone(), long);
    if text == sentence { with_remark(sentence, short) } else { text }
}

/// Adds the read without a partition to a sentence. In a short run, or if that read has failed, a
/// random fault needs the room.
fn with_other_branch(sentence: String, outcome: &PacelcOutcome<'_>) -> String {
    let is_disturbed = outcome.random_fault().is_some();
    match outcome.otherwise.typical_read() {
        _ if is_disturbed && outcome.at.params.values.is_short() => sentence,
        median @ Measurement::Value(_) if outcome.has_single_read() => {
            with_remark(sentence, &tr!("Otherwise, the read took {median}."))
        }
        median @ Measurement::Value(_) => {
            let long = tr!("Otherwise, a typical read took {median}.");
            with_either(sentence, [&long, &tr!("Else, a typical read took {median}.")])
        }
        Measurement::Failed if !is_disturbed => with_remark(sentence, &typical_read_failed()),
        Measurement::Failed | Measurement::Unfinished => sentence,
    }
}

/// The partition may have interrupted that read, so the sentence names only its start.
fn typical_read_failed() -> String {
    tr!("A typical read that began outside a partition failed.").to_owned()
}

fn no_reads(outcome: &PacelcOutcome<'_>) -> Headline {
    let (settings, report) = (&outcome.at.params.values, &outcome.at.report);
    let (answered, requests) = (report.shown_total().answered, report.shown_total().begun());
    let has_requests = settings.is_scenario() && requests > 0;
    let only_writes = has_requests && !report.operations().iter().any(is_read);
    // A forked run has its read without a partition in another run.
    let is_over = outcome.open_requests(Phase::Partitioned).next().is_none()
        && outcome.requests(Phase::Partitioned).any(is_read);
    let median = outcome.otherwise.median_read.filter(|_| !outcome.otherwise.median_fails);
    if let Some(median) = median.filter(|_| !is_over) {
        read_latency(median, outcome.otherwise, outcome)
    } else if outcome.otherwise.reads > 0 && is_over {
        let sentence = tr!("During the partition, no request failed and no read was stale.");
        let sentence = with_other_branch(sentence.to_owned(), outcome);
        Headline::new(Tone::Measured, tr!("No failure, no stale read"), sentence)
    } else if report.now < settings.length && !only_writes {
        let sentence = tr!("No read has returned outside a partition yet.");
        Headline::new(Tone::Waiting, tr!("Waiting for reads"), sentence)
    } else if has_requests {
        let sentence = tr!("The store answered {answered} of {count} request."
            | "The store answered {answered} of {count} requests." % requests);
        Headline::new(
            Tone::Measured,
            tr!("No value was read"),
            report.noting_open_requests(sentence),
        )
    } else {
        let sentence = tr!("No read has returned outside a partition.");
        Headline::new(Tone::Measured, tr!("Too few data"), sentence)
    }
}

/// Returns the tally of a phase, the number of its requests, and true if some are still open.
fn failures(outcome: &PacelcOutcome<'_>, phase: Phase) -> (Tally, usize, bool) {
    let tally = outcome.tallies[usize::from(phase == Phase::Partitioned)];
    let open = outcome.open_requests(phase).count();
    (tally, tally.requests + open, open > 0)
}

/// Words the shares of both sides of a partition under steady traffic. Each includes the `open`
/// requests of its side.
fn of_sides<'a>(
    outcome: &PacelcOutcome<'_>,
    mut sides: [Share; 2],
    open: impl Iterator<Item = &'a ClientOperation>,
) -> Option<[Measurement; 2]> {
    open.for_each(|request| sides[usize::from(!outcome.is_cut_off(request))].whole += 1);
    Share::of_both(sides).filter(|_| outcome.at.params.values.is_steady())
}

fn partition_failures(outcome: &PacelcOutcome<'_>) -> String {
    let (tally, whole, has_open) = failures(outcome, Phase::Partitioned);
    let (settings, report, part) = (&outcome.at.params.values, &outcome.at.report, tally.failed);
    // Steady traffic always has open requests, but one that outlasts the run has not succeeded.
    if has_open && settings.is_steady() && report.now >= settings.length {
        let open = whole - tally.requests;
        return tr!(
            "During the partition, {part} of {whole} requests failed ({open} still waiting)."
        );
    }
    let open = outcome.open_requests(Phase::Partitioned);
    if let Some([minority, majority]) = of_sides(outcome, tally.failed_by_side, open) {
        return tr!("Failures in the partition: {minority} (minority), {majority} (majority).");
    }
    let sentence = tr!("During the partition, {part} of {count} request failed."
        | "During the partition, {part} of {count} requests failed." % whole);
    if has_open && !settings.is_steady() { report.noting_open_requests(sentence) } else { sentence }
}

/// A partition that begins later can still make such a request fail.
fn healthy_failures(outcome: &PacelcOutcome<'_>) -> String {
    let (Tally { failed: part, .. }, whole, has_open) = failures(outcome, Phase::Healthy);
    let (Tally { failed, .. }, begun, _) = failures(outcome, Phase::Partitioned);
    match (part, failed) {
        (0, 1..) => partition_failures(outcome),
        (_, 1..) => tr!(
            "Requests failed outside a partition ({part} of {whole}) and during one ({failed} of \
             {begun})."
        ),
        (_, 0) => {
            let sentence = tr!("{part} of {count} request that began outside a partition failed."
                | "{part} of {count} requests that began outside a partition failed." % whole);
            let matters = has_open && !outcome.at.params.values.is_steady();
            if matters { outcome.at.report.noting_open_requests(sentence) } else { sentence }
        }
    }
}

fn stale_reads(outcome: &PacelcOutcome<'_>) -> String {
    let Tally { stale: part, reads, stale_by_side, .. } = outcome.tallies[1];
    match of_sides(outcome, stale_by_side, std::iter::empty()) {
        Some([minority, majority]) => {
            tr!("Stale reads in the partition: {minority} (minority), {majority} (majority).")
        }
        None => tr!("During the partition, {part} of {count} answered read was stale."
            | "During the partition, {part} of {count} answered reads were stale." % reads),
    }
}

fn read_latency(median: Time, healthy: Tally, outcome: &PacelcOutcome<'_>) -> Headline {
    let (latency, part) = (number::duration(median.as_us()), healthy.stale);
    let sentence = match (outcome.has_single_read(), part) {
        (true, 0) => tr!("Without a partition, the read took {latency}, and was not stale."),
        (true, _) => tr!("Without a partition, the read took {latency}, but was stale."),
        (false, _) => tr!(
            "Without a partition, a typical read took {latency}, and {part} of {count} answered \
             read was stale."
                | "Without a partition, a typical read took {latency}, and {part} of {count} \
                   answered reads were stale."
                    % healthy.reads
        ),
    };
    Headline::new(Tone::Measured, tr!("Reads take {latency}"), sentence)
        .explained_by("linearizable")
}

/// Lists the replicas on a minority side at which the partition has made requests fail, if any.
fn cut_off(outcome: &PacelcOutcome<'_>) -> Option<String> {
    let report = &outcome.at.report;
    let failed = outcome.requests(Phase::Partitioned).filter(|it| outcome.fails_by_partition(it));
    let homes: NodeSet = failed.map(|it| report.receiver(it)).collect();
    (!homes.is_empty()).then(|| report.group(homes))
}

/// Returns a sentence about those replicas, which follows one about other failures.
pub fn cut_off_remark(outcome: &PacelcOutcome<'_>) -> Option<String> {
    let replicas = cut_off(outcome)?;
    Some(tr!("Requests also fail at {replicas}, which the partition cuts off."))
}

/// Returns the end of the last failure on the side with a majority, if that side has confirmed a
/// later write, whereas the minority side has had failures too.
fn majority_recovery(outcome: &PacelcOutcome<'_>) -> Option<Time> {
    let requests = || outcome.requests(Phase::Partitioned).filter(|it| !outcome.is_cut_off(it));
    let last = requests().filter(|it| has_failed(it)).filter_map(|it| it.ended).max()?;
    (requests().any(|it| it.invoked > last && !is_read(it)) && cut_off(outcome).is_some())
        .then_some(last)
}

/// Returns the caption, which has one sentence for each branch of the tree.
pub fn caption(outcome: &PacelcOutcome<'_>) -> String {
    let failed = || outcome.requests(Phase::Partitioned).filter(|it| has_failed(it));
    let fault = fault_remark(outcome);
    let first = match outcome.finding {
        Finding::Failures(Phase::Partitioned)
            if failed().all(|it| outcome.fails_by_partition(it)) =>
        {
            let replicas = cut_off(outcome).unwrap_or_default();
            let first = tr!("The partition cuts off {replicas}, so requests fail there.");
            if let Some(fault) = fault {
                return sentences(&first, fault);
            }
            first
        }
        Finding::Failures(Phase::Partitioned)
            if failed().all(|it| outcome.lacks_majority(it))
                && failed().any(|it| !outcome.is_cut_off(it)) =>
        {
            tr!("Crashes leave no side with a majority, and requests fail.").to_owned()
        }
        Finding::Failures(Phase::Partitioned) | Finding::Unanswered if let Some(fault) = fault => {
            return sentences(fault, &cut_off_remark(outcome).unwrap_or_default());
        }
        Finding::Failures(Phase::Partitioned) if failed().all(|it| outcome.is_cut_off(it)) => {
            tr!("During the partition, requests fail on the minority side.").to_owned()
        }
        Finding::Failures(Phase::Partitioned) if let Some(at) = majority_recovery(outcome) => {
            let at = number::seconds(at.as_us(), 1);
            tr!("Requests fail on the minority side, and until {at} s on both sides.")
        }
        Finding::Failures(Phase::Partitioned) if outcome.otherwise.have_all_failed() => {
            return tr!("Requests fail during the partition, but also without it.").to_owned();
        }
        Finding::Failures(Phase::Partitioned) => {
            tr!("During the partition, requests fail even on the side with a majority.").to_owned()
        }
        Finding::StaleReads => {
            tr!("Replicas keep answering in the partition, so some reads are stale.").to_owned()
        }
        Finding::LostWrites(_) if let Some(cause) = outcome.causes().of_lost_write() => {
            return cause.sentence;
        }
        Finding::Request(finding) => return finding.caption(&outcome.at.report),
        _ => return sentences(&of_finding(outcome).sentence, fault.unwrap_or_default()),
    };
    let partitioned = outcome.tallies[1];
    // With this finding, no request of the partition has failed at a running replica.
    if outcome.finding == Finding::StaleReads && (partitioned.failed > 0 || fault.is_some()) {
        let failures = tr!("Requests fail only where a message is lost or a replica is down.");
        return sentences(&first, fault.unwrap_or(failures));
    }
    sentences(&first, &healthy_caption(outcome).unwrap_or_default())
}

/// Returns the caption's sentence about the typical read without a partition, once there is one.
fn healthy_caption(outcome: &PacelcOutcome<'_>) -> Option<String> {
    let healthy = outcome.otherwise;
    let median = Some(healthy.typical_read()).filter(|it| *it != Measurement::Unfinished)?;
    // The time of a retried read consists mostly of timeouts, whatever its path.
    let is_direct =
        |read: &&ClientOperation| outcome.at.report.request(read).attempts().count() == 1;
    let read = typical_read(outcome.requests(Phase::Healthy)).filter(is_direct);
    Some(match read.and_then(|read| outcome.causes().path(read)) {
        _ if healthy.median_fails => typical_read_failed(),
        _ if healthy.stale > 0 => {
            tr!("Without a partition, a read takes {median}, but can be stale.")
        }
        None | Some(ReadPath::Local) if healthy.omits_many() => {
            tr!("Otherwise, a typical read takes {median}, but some requests fail.")
        }
        None | Some(ReadPath::Local) => tr!("Without a partition, a read takes {median}."),
        Some(ReadPath::CommitWait(_)) => {
            tr!("Without a partition, a read takes {median}, including commit wait.")
        }
        Some(_) if outcome.has_single_read() => {
            tr!("Otherwise, the read waits {median} for other replicas.")
        }
        Some(_) => tr!("Otherwise, a typical read waits {median} for other replicas."),
    })
}
