//! Picks the few requests of a run that the picture follows and the narration describes.
//!
//! A *phase* is a stretch of the run in which the network is healthy, partitioned or recovering.

use super::requests::{Phase, Phases};
use i18n::tr;
use machine::Time;
use protocols::store::client::{Op, Outcome};
use scene::{Token, number};
use store_kit::client_median::client_median;
use store_kit::cluster::{ClientOperation, ClusterReport, Narrator};

/// The largest number of phases from whose steady traffic requests are picked.
const PHASES_MAX: usize = 5;
/// The time between two picked requests, which lets the reader see the outcome of the first.
pub const PAUSE: Time = Time::ms(250);

/// Returns the requests that the reader made and a few examples from the steady traffic, in time
/// order. The examples are one read from before the first partition, and up to two requests from
/// each partition.
pub fn select<'a>(
    narrator: &Narrator<'_>,
    report: &'a ClusterReport<'_>,
    phases: &Phases,
) -> Vec<&'a ClientOperation> {
    let operations = report.operations();
    let mut followed: Vec<_> =
        operations.iter().filter(|request| narrator.is_requested(request)).collect();
    let by_phase = operations.chunk_by(|a, b| phases.start(a.invoked) == phases.start(b.invoked));
    for (index, phase_requests) in by_phase.take(PHASES_MAX).enumerate() {
        let (start, end) =
            (phase_requests[0].invoked, phase_requests[phase_requests.len() - 1].invoked);
        // The first third of a phase is skipped, because it holds the elections and the timeouts.
        let steady = &phase_requests[phase_requests.len() / 3..];
        let candidates = || {
            steady.iter().filter(|request| {
                !request.lost_in_network && request.ended.is_some_and(|at| at <= end)
            })
        };
        let picks = match phases.at(start) {
            Phase::Partitioned => during_partition(&candidates().collect::<Vec<_>>()),
            Phase::Healthy if index == 0 => typical_read(candidates()).into_iter().collect(),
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

/// Returns the first stale read, or else the read with the median latency.
pub fn typical_read<'a>(
    requests: impl Iterator<Item = &'a ClientOperation>,
) -> Option<&'a ClientOperation> {
    let reads: Vec<_> =
        requests.filter(|request| is_read(request) && !has_failed(request)).collect();
    let stale = reads.iter().copied().find(|request| request.stale.is_some());
    let median =
        client_median(reads.iter().map(|it| (latency(it), it.id.client.index())).collect());
    stale.or_else(|| reads.into_iter().find(|read| Some(latency(read)) == median))
}

/// Returns a request that the store answers, followed by one that shows the price of its choice.
/// If requests fail, they are a successful read and a failure. Otherwise, they are a write and a
/// stale read.
fn during_partition<'a>(requests: &[&'a ClientOperation]) -> Vec<&'a ClientOperation> {
    let has_failures = requests.iter().any(|request| has_failed(request));
    let shows_success = |request: &&ClientOperation| match has_failures {
        true => is_read(request) && !has_failed(request),
        false => !is_read(request),
    };
    let first = requests.iter().copied().find(shows_success);
    let after = first.and_then(|request| request.ended).map_or(Time::ZERO, |ended| ended + PAUSE);
    let later = || requests.iter().copied().filter(|request| request.invoked >= after);
    let bad_outcome = later()
        .find(|request| request.outcome == Some(Outcome::Refused))
        .or_else(|| later().find(|request| has_failed(request)))
        .or_else(|| later().find(|request| request.stale.is_some()));
    first.into_iter().chain(bad_outcome).collect()
}

/// Returns the state of a request at `now`, and its colour.
pub fn outcome(request: &ClientOperation, now: Time) -> (String, Token) {
    match request.ended_by(now) {
        None => (tr!("waiting").to_owned(), Token::Ink),
        Some(Outcome::Refused) => (tr!("refused").to_owned(), Token::Red),
        Some(Outcome::Unknown) => (tr!("timed out").to_owned(), Token::Red),
        Some(_) if request.stale.is_some() => (tr!("stale").to_owned(), Token::Red),
        Some(_) if request.inversion.is_some() => (tr!("older").to_owned(), Token::Red),
        Some(_) => (number::duration(latency(request).as_us()), Token::Ink),
    }
}

/// Returns the name of a request from `region`.
pub fn name(request: &ClientOperation, region: &str) -> String {
    if is_read(request) { tr!("Read from {region}") } else { tr!("Write from {region}") }
}
