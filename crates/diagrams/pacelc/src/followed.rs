//! Picks the few requests of a run that the picture follows and the narration describes.
//!
//! A *phase* is a stretch of the run in which the network is healthy, partitioned or recovering.
//! The *far side* consists of the replicas that the partition cuts off. The others are *near*.

use super::params::Params;
use super::requests::{NO_ANSWER, Phase, Phases};
use i18n::tr;
use machine::{NodeId, NodeSet, Time};
use protocols::store::client::{Op, Outcome};
use store_kit::client_median::client_median;
use store_kit::cluster::{ClientOperation, ClusterReport, Narrator, SHOWN_KEY};
use store_kit::geography::Sites;

/// The largest number of phases from whose steady traffic requests are picked.
const PHASES_MAX: usize = 5;
/// The largest number of requests in a phase among which the examples are sought.
const CANDIDATES_MAX: usize = 600;

/// Returns the far side of the latest partition up to `now`, or else of the first. Without a
/// partition, it is the minority with the last names.
pub fn far_side(report: &ClusterReport<'_>, now: Time) -> NodeSet {
    let splits = || report.record.connectivity_changes.iter().filter(|it| it.components.len() > 1);
    let split = splits().rfind(|it| it.at <= now).or_else(|| splits().next());
    let count = report.servers();
    let near =
        split.map_or(NodeSet::first((count / 2 + 1).min(count - 1).max(1)), |it| it.components[0]);
    NodeSet::first(count).minus(near)
}

/// Returns the continent or the region that some replicas share, if they do.
pub fn group_name(sites: &Sites, nodes: NodeSet) -> Option<&str> {
    let group =
        |node: NodeId| sites.continent_index(node.index()).ok_or(sites.servers[node.index()]);
    let first = nodes.iter().next()?;
    let name = sites.continent(first.index()).unwrap_or_else(|| sites.region_name(first.index()));
    nodes.iter().all(|node| group(node) == group(first)).then_some(name)
}

/// Returns the requests that the reader made and a few examples from the steady traffic, in time
/// order. The time before the first partition has a write and a read, and so does each partition.
pub fn select<'a>(
    narrator: &Narrator<'_>,
    report: &'a ClusterReport<'_>,
    phases: &Phases,
    params: &Params,
) -> Vec<&'a ClientOperation> {
    let (operations, sites) = (report.operations(), params.texts.sites());
    let mut followed: Vec<_> =
        operations.iter().filter(|request| narrator.is_requested(request)).collect();
    followed.retain(|request| !(request.is_initial && params.values.is_short()));
    let by_phase = operations.chunk_by(|a, b| phases.start(a.invoked) == phases.start(b.invoked));
    for (index, phase_requests) in by_phase.take(PHASES_MAX).enumerate() {
        let picks = match phases.at(phase_requests[0].invoked) {
            // The first third is skipped, because it holds the elections and the timeouts.
            Phase::Partitioned => {
                examples(report, &phase_requests[phase_requests.len() / 3..], sites)
            }
            Phase::Healthy if index == 0 => examples(report, phase_requests, sites),
            _ => Vec::new(),
        };
        followed.extend(picks.into_iter().filter(|request| !narrator.is_requested(request)));
    }
    machine::sort_by_key(&mut followed, |request| request.invoked);
    followed
}

/// Returns true if a request has ended without success.
pub fn has_failed(request: &ClientOperation) -> bool {
    matches!(request.outcome, Some(Outcome::Refused | Outcome::Unknown))
}

/// Returns true if a request is a read.
pub fn is_read(request: &ClientOperation) -> bool {
    matches!(request.op, Op::Read(_))
}

/// Returns the time that a finished request took.
pub fn latency(request: &ClientOperation) -> Time {
    request.ended.map_or(Time::ZERO, |ended| ended - request.invoked)
}

/// Returns the time for which a request's client has waited by `now`.
pub fn waited(request: &ClientOperation, now: Time) -> Time {
    request.ended.map_or(now, |at| at.min(now)).saturating_sub(request.invoked)
}

/// Returns the first stale read, or else the read with the median latency, which may have failed.
pub fn typical_read<'a>(
    requests: impl Iterator<Item = &'a ClientOperation>,
) -> Option<&'a ClientOperation> {
    let reads: Vec<_> = requests.filter(|request| is_read(request)).collect();
    let rank = |read: &ClientOperation| if has_failed(read) { NO_ANSWER } else { latency(read) };
    let stale = reads.iter().copied().find(|request| request.stale.is_some());
    let median = client_median(reads.iter().map(|it| (rank(it), it.id.client.index())).collect());
    stale.or_else(|| reads.into_iter().find(|read| Some(rank(read)) == median))
}

/// Returns a finished write on the near side, followed by a read on the far side. If there is no
/// such pair, returns the most similar requests.
///
/// The best read has failed or is stale, or else starts while the write's copies can still be in
/// flight. No other write should change the replicas meanwhile.
fn examples<'a>(
    report: &ClusterReport<'_>,
    requests: &'a [ClientOperation],
    sites: &Sites,
) -> Vec<&'a ClientOperation> {
    let (start, last) = (requests[0].invoked, requests[requests.len() - 1].invoked);
    // A figure rests shortly before the end of a partition, and the read must have ended by then.
    let (end, far) = (last - (last - start) / 8, far_side(report, start));
    let is_split = report.side_of(NodeId(0), start).len() < report.servers();
    let requests = &requests[..requests.len().min(CANDIDATES_MAX)];
    let writes: Vec<_> =
        requests.iter().filter(|it| matches!(it.op, Op::Write(SHOWN_KEY, _))).collect();
    // Without a partition, the distant reader is on the side that lacks the leader.
    let is_swapped = !is_split && far.contains(NodeId(sites.leader as u8));
    let is_far = |request: &ClientOperation| far.contains(report.receiver(request)) != is_swapped;
    let write_before = |read: &ClientOperation| {
        // Before the first write, the replicas have no old value to show.
        let mut earlier = writes.iter().copied().skip(usize::from(!is_split));
        earlier.rfind(|it| it.answered_by(read.invoked) && !is_far(it))
    };
    let delay = sites.diameter() / 2;
    let rank = |read: &&ClientOperation| {
        let (write, ended) = (write_before(read), read.ended.unwrap_or(Time::MAX));
        let gap = write.and_then(|it| it.ended).map_or(Time::MAX, |at| read.invoked - at);
        let from = write.map_or(read.invoked, |it| it.invoked).saturating_sub(delay);
        let rivals = writes.iter().filter(|it| (from..ended).contains(&it.invoked)).count();
        let flaws = [
            !is_read(read),
            ended > last || read.lost_in_network,
            read.op.key() != SHOWN_KEY,
            !is_far(read),
            has_failed(read) != is_split && read.stale.is_none(),
            is_split && ended > end,
            write.is_none(),
            !is_split && read.stale.is_none(),
            !is_split && gap > delay / 2,
            // Such a read could be stale even without the partition.
            is_split && read.stale.is_some() && gap < delay,
            write.is_some_and(|write| looks_newer(read, write)),
        ];
        (flaws, rivals, gap)
    };
    let read = requests.iter().min_by_key(rank);
    let is_lost =
        |write: &&&ClientOperation| report.record.lost_writes.iter().any(|it| it.1 == write.id);
    // A store whose reads pay no price for a partition may lose writes instead.
    if read.is_some_and(|it| is_split && !has_failed(it) && it.stale.is_none())
        && let Some(lost) = writes.iter().find(is_lost)
    {
        return vec![*lost];
    }
    // If faults have prevented every write, a failed one explains the old values.
    let failed_before = |read: &ClientOperation| {
        writes.iter().copied().rfind(|it| it.ended_by(read.invoked).is_some() && !is_far(it))
    };
    read.and_then(|it| write_before(it).or_else(|| failed_before(it)))
        .into_iter()
        .chain(read)
        .collect()
}

/// Returns true if a stale read has returned a larger number than a write's. Each client counts its
/// own values, so an older value can be larger, but a reader would take it for the newer one.
fn looks_newer(read: &ClientOperation, write: &ClientOperation) -> bool {
    let (Some(Outcome::Read(old, _)), Op::Write(_, new)) = (read.outcome, write.op) else {
        return false;
    };
    read.stale.is_some() && old > new
}

/// Returns the name of a request from `region`.
pub fn name(request: &ClientOperation, region: &str) -> String {
    if is_read(request) { tr!("Read from {region}") } else { tr!("Write from {region}") }
}
