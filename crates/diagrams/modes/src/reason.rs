//! Answers "Why?" for the replicas, and states the recorded causes of their modes.
//!
//! A replica records each change of its mode with the set of replicas that it had *heard*: itself,
//! and the peers whose timeouts had not expired.

use super::diagram::duration_text;
use super::fault::{self, Fault};
use super::finding::Finding;
use super::params::{Params, Policy};
use super::periods::{self, ModePeriod};
use super::target::ModesTarget;
use figure::{Cause, Fact, FactKind, Reason, Server, sentences};
use i18n::tr;
use machine::{NodeId, NodeSet, Time};
use protocols::store::modes::Mode;
use store_kit::cluster::{ClusterReport, ids};

/// Returns the fact that `server` had heard these replicas when it changed its mode.
pub fn heard_fact(server: NodeId, heard: NodeSet, at: Time) -> Fact {
    Fact::new(FactKind::Heard).with("node", server).with("peers", ids(heard)).with("at", at)
}

/// Words the replicas that `server` had heard when it entered degraded mode at the time `at`.
pub fn describe_heard(
    params: &Params,
    report: &ClusterReport<'_>,
    (at, server, heard): (Time, NodeId, NodeSet),
) -> String {
    let (name, timeout) = (report.name(server), duration_text(params.detection));
    let peers = heard.without(server);
    if fault::is_back(report, server, at, false) {
        tr!("The timeouts of {name} have expired during its pause.")
    } else if at <= params.detection {
        // The set still includes peers that were only presumed to be reachable at the start.
        tr!("Within its first timeout of {timeout}, {name} has heard from no majority.")
    } else if peers.is_empty() {
        tr!("Within its timeout of {timeout}, {name} has heard from no other replica.")
    } else {
        let peers = report.group(peers);
        tr!("Within its timeout of {timeout}, {name} has heard only from {peers}.")
    }
}

/// Returns the cause that a one-way partition keeps a replica in normal mode, from the start of
/// `period` until the time `until`.
pub fn one_way_cause(period: &ModePeriod, until: Time) -> Cause {
    let sentence = tr!(
        "During this fault, its messages reach no majority. It still hears from one, so it stays \
         in normal mode."
    );
    let fact = Fact::new(FactKind::OneWay).with("node", period.server);
    Cause::new(fact.with("since", period.start).with("at", until), sentence).rests_on(period.start)
}

/// Returns the plain answer to "Why?".
pub fn reason(finding: Finding, params: &Params, report: &ClusterReport<'_>) -> Option<Reason> {
    match finding {
        Finding::BrokenPromise(index) if params.policy == Policy::Ap => {
            report.failure_reason(index?)
        }
        Finding::BrokenPromise(index) => report.stale_read_reason(index?),
        Finding::Transferred(transfer) => {
            let text = tr!(
                "A term has at most one leader. Even a chosen successor must win an election in a \
                 higher term, and its voters then reject the old leader."
            );
            Some(Reason::new("transfer", text, vec![report.actor(transfer.new.leader)]))
        }
        Finding::Floor => floor(params, report),
        Finding::Unnoticed(period) if period.mode != Mode::Target => None,
        _ => wrong_mode(params, report, finding.period()?),
    }
}

/// Explains the floor by the last running replica that has degraded after a timeout.
fn floor(params: &Params, report: &ClusterReport<'_>) -> Option<Reason> {
    let periods = periods::of_replicas(report);
    let is_running =
        |server| periods::latest(&periods).any(|it| it.server == server && it.majority.is_some());
    let degradations = report.mode_changes().filter(|&(at, server, mode, _)| {
        mode == Mode::Minority && is_running(server) && !fault::is_back(report, server, at, true)
    });
    let (at, server, _, heard) = degradations.last()?;
    let mut text = describe_heard(params, report, (at, server, heard));
    let servers = NodeSet::first(report.servers()).iter();
    let down: NodeSet = servers.filter(|it| report.reachable_servers(*it, at).is_empty()).collect();
    if !down.is_empty() {
        let peers = report.group(down);
        text = sentences(&text, &tr!("{peers} was down." | "{peers} were down." % down.len()));
    }
    let reason = Reason::new("floor", text, vec![report.actor(server)]);
    Some(reason.stating(heard_fact(server, heard, at)).rests_on(at))
}

/// Explains a period in which a replica's mode has disagreed with its connectivity.
fn wrong_mode(params: &Params, report: &ClusterReport<'_>, period: ModePeriod) -> Option<Reason> {
    let (server, name) = (period.server, report.name(period.server));
    let targets = vec![
        ModesTarget::Period(Server(server), period.start.as_us()).into(),
        report.actor(server),
    ];
    let degradation = |time: Time| {
        let (at, .., heard) = report
            .mode_changes()
            .find(|&(at, node, mode, _)| (at, node, mode) == (time, server, Mode::Minority))?;
        Some((at, server, heard))
    };
    if period.mode == Mode::Minority {
        let change @ (at, _, heard) = degradation(period.start)?;
        let text = tr!("It cannot distinguish that from a partition.");
        let text = sentences(&describe_heard(params, report, change), text);
        let reason = Reason::new("false-alarm", text, targets);
        return Some(reason.stating(heard_fact(server, heard, at)).rests_on(at));
    }
    if fault::is_paused(report, &period) {
        let text = tr!(
            "{name} was paused while it could not reach a majority. A paused replica cannot change \
             its mode."
        );
        let fact = Fact::new(FactKind::Paused).with("node", server).with("since", period.start);
        return Some(Reason::new("paused", text, targets).stating(fact.with("at", period.end)));
    }
    if Fault::of(report, &period) == Fault::OneWay && degradation(period.end).is_none() {
        let text = tr!("{name} picks its mode only from the messages that it receives.");
        let cause = one_way_cause(&period, period.end);
        return Some(Reason::new("one-way-partition", text, targets).because(Some(cause)));
    }
    let (kind, fact, text) = match degradation(period.end) {
        Some((at, _, heard)) => (
            "late-detection",
            heard_fact(server, heard, at),
            tr!(
                "{name} cannot see a fault, only missing heartbeats, so it waits for its timeout \
                 of {timeout}, counted from the last heartbeat.",
                timeout = duration_text(params.detection),
            ),
        ),
        None => (
            "undetected",
            Fact::new(FactKind::HeardMajority).with("node", server).with("at", period.end),
            tr!(
                "{name} stayed in normal mode, because it had still heard from a majority within \
                 its timeout of {timeout}.",
                timeout = duration_text(params.detection),
            ),
        ),
    };
    let harm = match params.policy {
        Policy::Cp => tr!("In normal mode, it may accept requests that need a majority."),
        Policy::Ap => tr!("In normal mode, it answers without knowing that its data may be stale."),
    };
    Some(Reason::new(kind, sentences(&text, harm), targets).stating(fact).rests_on(period.start))
}
