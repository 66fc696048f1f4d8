//! Decides what a run has shown: a late action, its prevention, or the reason why none was tried.
//!
//! An action is *late* if its lease had already ended. `outcome` puts the finding into words.

use super::hindrance::Hindrance;
use super::params::Params;
use super::pause::{REPLICA, START};
use consistency::analysis::evidence::{Evidence, EvidenceKind, Ledger};
use machine::{NodeId, Time};
use store_kit::cluster::ClusterReport;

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
    /// No action has been late, but the run ends without an answer to the request with this index.
    Unanswered(usize, Safeguard),
    /// No replica has acted yet.
    Idle,
    /// No action has been late.
    InTime(Safeguard),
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
    /// Returns each finding about a late action or an outdated lease that applies, gravest first.
    pub fn failures(report: &ClusterReport<'_>, ledger: &Ledger) -> [Option<Self>; 4] {
        let overlap =
            ledger.first_overlap.filter(|(at, pair)| !is_either_paused(report, *pair, *at));
        let mut reliances = ledger.reliances.iter().filter(|it| it.until == Time::MAX);
        [
            ledger.actions.iter().rposition(|action| action.late.is_some()).map(Self::Late),
            ledger.refused.last().map(|&(at, token)| Self::Rejected { at, token }),
            overlap.map(|(at, [a, b])| {
                // A delayed grant can make the older lease the second of the two to be relied on.
                let (old, new) = if a.epoch < b.epoch { (a, b) } else { (b, a) };
                Self::TwoHolders { at, old, new }
            }),
            reliances.find_map(|reliance| {
                let lease = ledger.evidence[reliance.evidence];
                Some(Self::Unnoticed { lease, ended: lease.end_time()? })
            }),
        ]
    }

    /// Returns the finding at the time of `report`, whose ledger is `ledger`.
    pub fn of(params: &Params, report: &ClusterReport<'_>, ledger: &Ledger) -> Self {
        if let Some(failure) = Self::failures(report, ledger).into_iter().flatten().next() {
            return failure;
        }
        match Hindrance::of(params, report, ledger) {
            Some(hindrance) => Self::Untested(hindrance),
            None if let Some(request) = unanswered_request(report) => {
                Self::Unanswered(request, safeguard(params, ledger, report.now))
            }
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

/// Returns the index of the request that a run leaves unanswered, unless a wrong answer is graver.
pub fn unanswered_request(report: &ClusterReport<'_>) -> Option<usize> {
    report.unanswered_request(true).filter(|_| !report.violates_linearizability())
}

/// Returns the valid lease on which a replica relies at the time `at`, and the time of its first use.
pub fn lease_in_use(ledger: &Ledger, replica: NodeId, at: Time) -> Option<(&Evidence, Time)> {
    let reliances = ledger.reliances.iter().filter(|it| it.from <= at && at < it.until);
    reliances.map(|it| (&ledger.evidence[it.evidence], it.used)).find(|(lease, _)| {
        let is_valid = lease.end_time().is_none_or(|end| at < end);
        lease.holder == replica && lease.kind != EvidenceKind::Votes && is_valid
    })
}

/// Returns true if the holder of one of the leases is paused at the time `at`, and so cannot act.
fn is_either_paused(report: &ClusterReport<'_>, leases: [Evidence; 2], at: Time) -> bool {
    let stopped = report.record.paused_at(at).union(report.record.down_at(at));
    leases.iter().any(|lease| stopped.contains(lease.holder))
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
