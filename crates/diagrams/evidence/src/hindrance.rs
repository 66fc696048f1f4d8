//! Finds the reason why a run has not tested whether an action can be late.
//!
//! A request is *futile* if it has failed, and no holder or storage ever handles it.

use super::diagram::lock;
use super::finding::lease_in_use;
use super::params::Params;
use super::pause::{REPLICA, START};
use consistency::analysis::evidence::Ledger;
use machine::{NodeId, Time};
use protocols::store::client::Op;
use std::collections::BTreeSet;
use store_kit::cluster::{ClientOperation, ClusterReport, EventKind, Record, StoreEvent};

/// The reason why no late action could occur. Each `usize` is the index of a futile request.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Hindrance {
    /// The replica was down when its scheduled pause was due.
    DownAtPause,
    /// The replica crashed this long after the start of its scheduled pause.
    CrashInPause(Time),
    /// The holder gives up each lease before a renewal can arrive.
    ShortLease(usize),
    /// The replica was not ready to serve when its scheduled pause began.
    NotReady(usize),
    /// Writes were requested before the scheduled pause, and none of them reached the storage.
    NoWriteInPause(usize),
    /// Writes have failed, and none has taken effect.
    NoWrite(usize),
    /// Reads have failed, and no request has taken effect.
    NoRequest(usize),
}

impl Hindrance {
    /// Returns the hindrance at the time of `report`, whose ledger is `ledger`.
    pub fn of(params: &Params, report: &ClusterReport<'_>, ledger: &Ledger) -> Option<Self> {
        crash(params, report).or_else(|| failure(params, report, ledger))
    }

    /// Returns the index of the request that shows the hindrance.
    pub fn request(self) -> Option<usize> {
        match self {
            Self::DownAtPause | Self::CrashInPause(_) => None,
            Self::ShortLease(it)
            | Self::NotReady(it)
            | Self::NoWriteInPause(it)
            | Self::NoWrite(it)
            | Self::NoRequest(it) => Some(it),
        }
    }
}

fn is_pause_due(params: &Params, now: Time) -> bool {
    params.pause > Time::ZERO && now >= START
}

/// Returns the crash that has prevented the scheduled pause, or has cut it short.
fn crash(params: &Params, report: &ClusterReport<'_>) -> Option<Hindrance> {
    let outages = is_pause_due(params, report.now).then(|| report.record.outages(report.now))?;
    let mut own = outages.iter().filter(|outage| outage.node == REPLICA);
    let crash =
        own.clone().find(|it| it.is_crash && it.to > START && it.from < START + params.pause)?;
    match own.find(|it| !it.is_crash && it.from == START) {
        None if crash.from <= START => Some(Hindrance::DownAtPause),
        Some(paused) if paused.to == crash.from => {
            Some(Hindrance::CrashInPause(crash.from - START))
        }
        // The reader has paused or resumed the replica, and the crash is unrelated to the schedule.
        _ => None,
    }
}

/// A request that has ended.
struct Ended<'a> {
    index: usize,
    request: &'a ClientOperation,
    is_futile: bool,
}

/// Returns the client and the number of each request that takes effect or is fenced. The whole run
/// counts, because a request whose client has given up may still be on its way.
fn handled_requests(record: &Record) -> BTreeSet<(NodeId, u32)> {
    let fenced = record.events.iter().filter_map(|event| match event.kind {
        EventKind::Noted(StoreEvent::Fenced(_, id)) => Some((id.client, id.number)),
        _ => None,
    });
    let reasons = record.reasons_during(Time::ZERO, Time::MAX).iter();
    let executed = reasons.filter_map(|(.., reason)| match reason {
        protocols::store::reason::Reason::Executed(id, _) => Some((id.client, id.number)),
        _ => None,
    });
    record
        .evidence_at(Time::MAX)
        .actions
        .iter()
        .filter_map(|it| it.act.operation)
        .chain(fenced)
        .chain(executed)
        .collect()
}

fn ended_requests<'a>(report: &ClusterReport<'a>) -> Vec<Ended<'a>> {
    let (handled, mut ended) = (handled_requests(report.record), Vec::new());
    for (index, request) in report.operations().iter().enumerate() {
        if request.ended_by(report.now).is_some() {
            let is_futile = !request.answered_by(report.now)
                && !handled.contains(&(request.id.client, request.id.number));
            ended.push(Ended { index, request, is_futile });
        }
    }
    ended
}

/// Returns the index of the first of these requests, if all of them are futile.
fn all_futile<'a>(mut requests: impl Iterator<Item = &'a Ended<'a>>) -> Option<usize> {
    let first = requests.next()?;
    (first.is_futile && requests.all(|it| it.is_futile)).then_some(first.index)
}

/// Returns true if a holder of the lock gives up each lease before a renewal can arrive.
fn is_lease_too_short(params: &Params) -> bool {
    let lock = lock(params);
    !params.is_raft()
        && lock.holder_lease_duration() <= params.network.latency * 2 + lock.tick_interval()
}

/// Returns true if the answer to the replica's first action, the load, precedes its pause.
fn is_ready_at_pause(params: &Params, ledger: &Ledger) -> bool {
    lease_in_use(ledger, REPLICA, START)
        .is_some_and(|(_, used)| used < START.saturating_sub(params.network.latency))
}

/// Returns the way in which futile requests have kept the threat from arising.
fn failure(params: &Params, report: &ClusterReport<'_>, ledger: &Ledger) -> Option<Hindrance> {
    // Most runs have no failure, and need no ledger of the whole run.
    report.last_ended(&|it| !it.answered_by(report.now))?;
    let ended = ended_requests(report);
    let first = ended.iter().find(|it| it.is_futile)?.index;
    let writes = ended.iter().filter(|it| matches!(it.request.op, Op::Write(..)));
    if is_lease_too_short(params) && all_futile(ended.iter()).is_some() {
        return Some(Hindrance::ShortLease(first));
    }
    if !params.is_raft() && is_pause_due(params, report.now) {
        let early = writes.clone().filter(|it| it.request.invoked < START + params.buffer);
        if params.buffer > Time::ZERO
            && let Some(write) = all_futile(early)
        {
            return Some(Hindrance::NoWriteInPause(write));
        }
        if !is_ready_at_pause(params, ledger) {
            return Some(Hindrance::NotReady(first));
        }
    }
    all_futile(writes)
        .map(Hindrance::NoWrite)
        .or(all_futile(ended.iter()).map(Hindrance::NoRequest))
}
