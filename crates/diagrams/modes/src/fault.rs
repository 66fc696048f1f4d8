//! Finds the recorded faults behind a period: blocked links, crashes and pauses.
//!
//! A replica picks its mode from the messages that it receives, so the direction of a blocked link
//! matters. A peer is *audible* while it runs and its messages to the replica are not blocked.

use super::periods::{self, ModePeriod};
use machine::{NodeId, NodeSet, Time};
use protocols::store::modes::Mode;
use store_kit::cluster::ClusterReport;

/// The fault that keeps a replica from exchanging messages with a majority.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Fault {
    /// The replica's side of a partition is a minority, and no majority is audible.
    Partition,
    /// A majority is audible, but the replica's own messages reach no majority.
    OneWay,
    /// Crashes, or a combination of faults.
    Other,
}

impl Fault {
    /// Returns the fault that lasts for the whole of a period in which a replica is cut off.
    pub fn of(report: &ClusterReport<'_>, period: &ModePeriod) -> Self {
        let (mut is_partition, mut is_one_way) = (periods::is_in_minority(report, period), true);
        for at in instants(report, period.start, period.end) {
            let [hears, reaches] = direct_peers(report, period.server, at)
                .map(|peers| 2 * peers.len() > report.servers());
            is_partition &= !hears;
            is_one_way &= hears && !reaches;
        }
        match (is_partition, is_one_way) {
            (true, _) => Self::Partition,
            (_, true) => Self::OneWay,
            _ => Self::Other,
        }
    }
}

/// Returns `from`, and each time before `to` at which the reachability changes after it.
fn instants(report: &ClusterReport<'_>, from: Time, to: Time) -> Vec<Time> {
    let changes = report.reachability_changes().filter(|at| from < *at && *at < to);
    [from].into_iter().chain(changes).collect()
}

/// Returns the servers that are audible to `server`, and the running servers that its own messages
/// reach. Both sets include `server`.
fn direct_peers(report: &ClusterReport<'_>, server: NodeId, at: Time) -> [NodeSet; 2] {
    let [mut audible, mut reached] = [NodeSet::default(); 2];
    for peer in NodeSet::first(report.servers()).iter() {
        if report.reachable_servers(peer, at).is_empty() {
            continue;
        }
        if !report.is_blocked(peer, server, at) {
            audible.insert(peer);
        }
        if !report.is_blocked(server, peer, at) {
            reached.insert(peer);
        }
    }
    [audible, reached]
}

/// Returns true if one majority was audible during the whole `timeout` before a period began. A
/// paused peer sends no heartbeats, so it does not count.
fn had_audible_majority(report: &ClusterReport<'_>, period: &ModePeriod, timeout: Time) -> bool {
    let since = period.start.saturating_sub(timeout);
    let silent = paused(report, since, period.start).without(period.server);
    let mut audible = NodeSet::first(report.servers()).minus(silent);
    for at in instants(report, since, period.start) {
        audible = audible.intersection(direct_peers(report, period.server, at)[0]);
    }
    2 * audible.len() > report.servers()
}

/// Returns the *false alarms*: the periods that a replica began by entering degraded mode, although
/// no blocked links, crashes or pauses had silenced a majority.
pub fn false_alarms(
    report: &ClusterReport<'_>,
    periods: &[ModePeriod],
    timeout: Time,
) -> Vec<ModePeriod> {
    let needless = periods::needless_degradations(periods).copied();
    let all = needless.chain(instant_degradations(report, periods));
    all.filter(|period| had_audible_majority(report, period, timeout)).collect()
}

/// Returns an empty period for each needless degradation that a heartbeat ended at the same
/// instant. It leaves no period of its own, although the replica must then pass through recovery.
fn instant_degradations(report: &ClusterReport<'_>, periods: &[ModePeriod]) -> Vec<ModePeriod> {
    let degradations = report.mode_changes().filter(|&(_, _, mode, _)| mode == Mode::Minority);
    let instants = degradations.filter_map(|(at, server, mode, _)| {
        let own = || periods.iter().filter(|it| it.server == server && it.majority == Some(true));
        own().find(|it| it.start < at && at <= it.end)?;
        let next = own().find(|it| it.start <= at && at < it.end && it.mode != mode)?;
        Some(ModePeriod { start: at, end: at, mode, ..*next })
    });
    instants.collect()
}

/// Returns the servers that were paused at any time from `from` to `to`.
pub fn paused(report: &ClusterReport<'_>, from: Time, to: Time) -> NodeSet {
    let pauses = report.record.outages(report.now).into_iter().filter(|it| !it.is_crash);
    let overlapping = pauses.filter(|it| it.from <= to && it.to >= from);
    overlapping.map(|it| it.node).filter(|node| node.index() < report.servers()).collect()
}

/// Returns true if a replica was paused at any time in its period.
pub fn is_paused(report: &ClusterReport<'_>, period: &ModePeriod) -> bool {
    paused(report, period.start, period.end).contains(period.server)
}

/// Returns true if a crash or a pause of `server` ended at the time `at`.
pub fn is_back(report: &ClusterReport<'_>, server: NodeId, at: Time, from_crash: bool) -> bool {
    // An outage that is still open ends at the time that is passed here.
    let outages = report.record.outages(at + Time::us(1));
    outages.iter().any(|it| (it.node, it.to, it.is_crash) == (server, at, from_crash))
}
