//! Decides what a run has shown: a late action, its prevention, or the reason why none was tried.
//!
//! An action is *late* if its lease had already ended. `outcome` puts the finding into words.

use super::diagram::lock;
use super::params::Params;
use super::pause::{REPLICA, START};
use crate::kit::cluster::{ClientOperation, ClusterReport};
use check::analysis::evidence::{Evidence, EvidenceKind, Ledger};
use machine::{NodeId, Time};
use protocols::store::client::Op;
use protocols::store::reason::{Obstacle, Reason};

/// The time after an event in which its bar grows wide enough for a label, with a lease of 1 s.
const GROWTH: Time = Time::ms(580);

/// The most important fact about a run up to some time.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Finding {
    /// The action with this index in the ledger was the last late one.
    Late(usize),
    /// The storage has rejected a fencing token.
    Rejected { at: Time, token: u32 },
    /// Two running replicas have relied on a lease at once.
    TwoHolders { at: Time, old: Evidence, new: Evidence },
    /// A holder still relies on a lease or a term that has ended.
    Unnoticed { lease: Evidence, ended: Time },
    /// The threat has not arisen, so the lack of a late action proves nothing.
    Untested(Hindrance),
    /// No replica has acted yet.
    Idle,
    /// No action has been late.
    InTime(Safeguard),
}

/// The reason why no late action could occur.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Hindrance {
    /// The replica was down when its scheduled pause was due.
    DownAtPause,
    /// The replica crashed this long after the start of its scheduled pause.
    CrashInPause(Time),
    /// The holder gives up each lease before a renewal can arrive.
    ShortLease,
    /// The replica was not ready to serve when its scheduled pause began.
    NotReady,
    /// Writes were requested before the scheduled pause, and none of them reached the storage.
    NoWriteInPause,
    /// Writes have failed, and none has taken effect.
    NoWrite,
    /// Reads have failed, and no request has taken effect.
    NoRequest,
}

/// The reason why every action was in time.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Safeguard {
    /// The scheduled pause has ended before the lease.
    ShortPause,
    /// A Raft leader has outlived its term or its lease, but needs a majority.
    Majority,
    /// Nothing has carried an action past the end of a lease.
    None,
}

impl Finding {
    /// Returns the finding at the time of `report`, whose ledger is `ledger`.
    pub fn of(params: &Params, report: &ClusterReport<'_>, ledger: &Ledger) -> Self {
        if let Some(index) = ledger.actions.iter().rposition(|action| action.late.is_some()) {
            return Self::Late(index);
        }
        if let Some(&(at, token)) = ledger.refused.last() {
            return Self::Rejected { at, token };
        }
        if let Some((at, [a, b])) = ledger.first_overlap.filter(|_| !report.has_crash_or_pause()) {
            // A delayed grant can make the older lease the second of the two to be relied on.
            let (old, new) = if a.epoch < b.epoch { (a, b) } else { (b, a) };
            return Self::TwoHolders { at, old, new };
        }
        for reliance in ledger.reliances.iter().filter(|it| it.until == Time::MAX) {
            let lease = ledger.evidence[reliance.evidence];
            if let Some(ended) = lease.end_time() {
                return Self::Unnoticed { lease, ended };
            }
        }
        match crash(params, report).or_else(|| failure(params, report, ledger)) {
            Some(hindrance) => Self::Untested(hindrance),
            None if ledger.actions.is_empty() => Self::Idle,
            None => Self::InTime(safeguard(params, ledger, report.now)),
        }
    }

    /// Returns the time at which the timeline shows the finding. Only the end of the run shows
    /// that something has not happened.
    pub fn moment(
        self,
        params: &Params,
        report: &ClusterReport<'_>,
        ledger: &Ledger,
    ) -> Option<Time> {
        let event = match self {
            Self::Late(index) => ledger.actions[index].at,
            Self::Rejected { at, .. } | Self::TwoHolders { at, .. } => at,
            _ => return (report.now >= params.length).then_some(params.length),
        };
        let mut later = *report;
        later.now = (event + GROWTH.max(params.lease / 2)).min(params.length);
        Some(if Self::of(params, &later, &later.evidence()) == self { later.now } else { event })
    }
}

/// Returns the valid lease on which a replica relies at the time `at`, and the time of its first use.
pub fn lease_in_use(ledger: &Ledger, replica: NodeId, at: Time) -> Option<(&Evidence, Time)> {
    let reliances = ledger.reliances.iter().filter(|it| it.from <= at && at < it.until);
    reliances.map(|it| (&ledger.evidence[it.evidence], it.used)).find(|(lease, _)| {
        let is_valid = lease.end_time().is_none_or(|end| at < end);
        lease.holder == replica && lease.kind != EvidenceKind::Votes && is_valid
    })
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

/// Returns the way in which failed requests have kept the threat from arising.
fn failure(params: &Params, report: &ClusterReport<'_>, ledger: &Ledger) -> Option<Hindrance> {
    let (now, requests) = (report.now, report.operations());
    let has_failed = |it: &ClientOperation| it.ended_by(now).is_some() && !it.answered_by(now);
    // A request whose client has given up may still be on its way, so the whole run decides.
    let whole_run =
        requests.iter().any(has_failed).then(|| report.record.evidence_at(Time::MAX))?;
    let has_arrived = |it: &ClientOperation| {
        let operation = Some((it.id.client, it.id.number));
        let is_fenced =
            |reason| matches!(reason, Reason::Failed(id, Obstacle::Fenced(_)) if id == it.id);
        let reasons = report.record.reasons_during(it.invoked, Time::MAX);
        whole_run.actions.iter().any(|action| action.act.operation == operation)
            || (!whole_run.refused.is_empty()
                && reasons.iter().any(|(_, _, reason)| is_fenced(*reason)))
    };
    let are_in_vain = |is_selected: &dyn Fn(&ClientOperation) -> bool| {
        let mut ended = requests.iter().filter(|it| it.ended_by(now).is_some() && is_selected(it));
        ended.clone().next().is_some() && ended.all(|it| has_failed(it) && !has_arrived(it))
    };
    let is_write = |it: &ClientOperation| matches!(it.op, Op::Write(..));
    let (has_no_request, latency) = (are_in_vain(&|_| true), params.network.latency);
    if !params.is_raft() {
        let lock = lock(params);
        if has_no_request && lock.holder_lease_duration() <= latency * 2 + lock.tick_interval() {
            return Some(Hindrance::ShortLease);
        }
        if is_pause_due(params, now) {
            // A holder is ready when the answer to its first action, the load, has arrived.
            if lease_in_use(ledger, REPLICA, START)
                .is_none_or(|(_, used)| used >= START.saturating_sub(latency))
            {
                return Some(Hindrance::NotReady);
            }
            if params.buffer > Time::ZERO
                && are_in_vain(&|it| is_write(it) && it.invoked < START + params.buffer)
            {
                return Some(Hindrance::NoWriteInPause);
            }
        }
    }
    are_in_vain(&is_write)
        .then_some(Hindrance::NoWrite)
        .or(has_no_request.then_some(Hindrance::NoRequest))
}

fn safeguard(params: &Params, ledger: &Ledger, now: Time) -> Safeguard {
    let resumed = START + params.pause;
    let [before, after] =
        [START, resumed].map(|at| lease_in_use(ledger, REPLICA, at).map(|(lease, _)| lease.epoch));
    let (_, time_after_end) = ledger.reliance_time(None, now);
    if params.is_raft() && time_after_end > Time::ZERO {
        Safeguard::Majority
    } else if params.pause > Time::ZERO && now >= resumed && before.is_some() && before == after {
        Safeguard::ShortPause
    } else {
        Safeguard::None
    }
}
