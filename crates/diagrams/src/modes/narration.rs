//! Narrates the replicas' changes of mode and their effect on requests, and answers "Why?".
//!
//! A *cue* is one sentence with the time that it describes. For a replica, `Mode::Target` is normal
//! mode and `Mode::Minority` is degraded mode. Circuit breakers use the same type: `Target` is
//! closed, `Minority` is open, and `Recovery` is half-open.

use super::diagram::{OperatingModes, duration_text};
use super::params::{Params, Policy};
use super::periods::{self, ModePeriod, TITLES, mode_at};
use super::target::ModesTarget;
use crate::kit::cluster::{ClientOperation, ClusterDiagram, ClusterReport, Narrator, Run};
use crate::kit::parts::text::list;
use crate::kit::{remarks, request_cues};
use figure::{Cue, Headline, Reason, Server, Tone};
use machine::{NodeId, NodeSet, Ratio, Time};
use protocols::store::client::Outcome;
use protocols::store::modes::Mode;

/// The largest number of changes of mode that are narrated.
const CHANGES_MAX: usize = 60;
/// The number of initial changes whose cues are never left out.
const CHANGES_REQUIRED: usize = 6;

/// Returns the sentences that narrate a run.
pub fn narrate(
    params: &Params,
    run: &Run<<OperatingModes as ClusterDiagram>::Store>,
    report: &ClusterReport<'_>,
) -> Vec<Cue> {
    let narrator = Narrator::new(run, report);
    let text = "Replicas in normal mode exchange heartbeats.";
    let mut cues = vec![Cue::new(Time::ZERO, text).until(params.detection / 2)];
    let changes = mode_changes(params, report);
    // A fault's cue lasts until the first change of mode that follows within two timeouts.
    for fault in narrator.faults().into_iter().filter(|cue| !cue.is_outcome) {
        let is_effect =
            |change: &&Cue| fault.at < change.at && change.at <= fault.at + params.detection * 2;
        let effect_time = changes.iter().find(is_effect).map_or(fault.at, |change| change.at);
        cues.extend(unaware_cue(report, fault.at, effect_time));
        cues.push(fault.until(effect_time));
    }
    cues.extend(changes);
    for (at, server, index, mode) in report.service_mode_changes().take(CHANGES_MAX) {
        let change = match mode {
            Mode::Target => "closes, because its trial calls have succeeded",
            Mode::Minority => "opens, because calls have failed",
            Mode::Recovery => "allows a trial call",
        };
        let text = format!("Circuit breaker {} in front of {server} {change}.", index + 1);
        cues.push(Cue::new(at, text).optional());
    }
    let requested = request_cues::requested(&narrator, report);
    cues.extend(request_cues::steady_traffic(&narrator, &requested).into_iter().map(Cue::optional));
    for operation in requested {
        let request = request_cues::request(report, operation);
        let response =
            narrator.response(operation).map(|cue| match refusal(params, report, operation) {
                Some(text) => Cue { text, ..cue },
                None => cue,
            });
        cues.push(if response.is_some() { request } else { request.outcome() });
        cues.extend(response.map(|cue| {
            let remark = fault_remark(params, report, cue.at);
            remarks::append(cue, remark)
        }));
    }
    cues
}

/// Returns a sentence about the effect that random crashes or message loss have had by `at`.
fn fault_remark(params: &Params, report: &ClusterReport<'_>, at: Time) -> Option<String> {
    let has_crashes = params.faults.crashes > 0;
    if !has_crashes && params.network.loss == Ratio::ZERO {
        return None;
    }
    let periods = periods::of_replicas(report);
    if !has_crashes {
        let remark = "Some heartbeats are lost, but too few in a row to raise a false alarm.";
        return periods::false_alarms(&periods).all(|it| it.start > at).then(|| remark.to_owned());
    }
    let lost_majority = |period: &ModePeriod| {
        period.start <= at && period.is_cut_off() && !periods::is_in_minority(report, period)
    };
    Some(match remarks::crashed_by(report, at) {
        None => remarks::before_first_crash(report),
        Some(names) if periods.iter().any(lost_majority) => {
            format!("Earlier, {names} crashed, which left other replicas without a majority.")
        }
        Some(names) => {
            format!("Earlier, {names} crashed, which cost no other replica its majority.")
        }
    })
}

/// Returns a cue for a replica that a fault at `from` has cut off, and that has not noticed halfway
/// to `until`.
fn unaware_cue(report: &ClusterReport<'_>, from: Time, until: Time) -> Option<Cue> {
    let at = from + (until - from) / 2;
    let server = NodeSet::first(report.servers()).iter().find(|&server| {
        // A replica that is down reaches no server, not even itself, and does not count.
        let is_cut_off =
            |at| (1..=report.servers() / 2).contains(&report.reachable_servers(server, at).len());
        is_cut_off(from) && is_cut_off(at) && mode_at(report, server, at) == Mode::Target
    });
    let server = server.filter(|_| at > from)?;
    let text = format!("{server} has not noticed yet, and would accept requests.");
    Some(Cue::new(at, text).until(until))
}

/// One replica's change of mode.
struct Change {
    at: Time,
    server: NodeId,
    mode: Mode,
    is_false_alarm: bool,
}

/// Returns a cue for each group of replicas that enter the same mode at about the same time.
fn mode_changes(params: &Params, report: &ClusterReport<'_>) -> Vec<Cue> {
    let classify = |(at, server, mode, _): (Time, _, Mode, _)| {
        let has_majority = |at| 2 * report.reachable_servers(server, at).len() > report.servers();
        // A timeout just after a heal is a late reaction to the partition.
        let is_false_alarm = mode == Mode::Minority
            && has_majority(at)
            && has_majority(at.saturating_sub(params.detection));
        Change { at, server, mode, is_false_alarm }
    };
    let changes: Vec<_> = report.mode_changes().take(CHANGES_MAX).map(classify).collect();
    let groups = changes.chunk_by(|a, b| {
        (a.mode, a.is_false_alarm) == (b.mode, b.is_false_alarm)
            && b.at - a.at <= params.detection / 2
    });
    let (timeout, hold) = (duration_text(params.detection), duration_text(params.hold));
    let mut cues = Vec::new();
    for group in groups {
        let Change { at, mode, is_false_alarm, .. } = group[0];
        let servers: NodeSet = group.iter().map(|change| change.server).collect();
        let names = list(report.names, servers);
        // The ending of a verb whose subject is `names`.
        let s = if servers.len() == 1 { "s" } else { "" };
        let (text, cue_name) = match mode {
            Mode::Minority if is_false_alarm => (
                format!(
                    "Heartbeats are late or lost, so {names} enter{s} degraded mode. This is a false alarm."
                ),
                "false alarm",
            ),
            Mode::Minority => (
                format!("{timeout} after the last heartbeats, {names} enter{s} degraded mode."),
                "degraded",
            ),
            Mode::Recovery => {
                (format!("{names} hear{s} a majority again, and enter{s} recovery mode."), "")
            }
            Mode::Target if params.hold == Time::ZERO => (
                format!("{names} hear{s} a majority again, and return{s} to normal mode."),
                "normal",
            ),
            Mode::Target => (format!("After {hold}, {names} return{s} to normal mode."), "normal"),
        };
        // Playback pauses at the end of the cue, where the last new period must have begun.
        let until = group[group.len() - 1].at + Time::us(1);
        let cue = Cue::new(at, text).until(until).named(cue_name);
        let cue = if mode == Mode::Recovery { cue } else { cue.outcome() };
        cues.push(if cues.len() < CHANGES_REQUIRED { cue } else { cue.optional() });
    }
    cues
}

/// Describes a refusal that a mode or a circuit breaker caused.
fn refusal(
    params: &Params,
    report: &ClusterReport<'_>,
    operation: &ClientOperation,
) -> Option<String> {
    if operation.outcome != Some(Outcome::Refused) {
        return None;
    }
    let home = report.home(operation.id.client);
    let refused_at = operation.ended?.saturating_sub(params.client_delay());
    let is_open = |index: u8| {
        let changes = report
            .service_mode_changes()
            .filter(|&(_, server, service, _)| (server, service) == (home, index));
        let latest = changes.take_while(|&(time, ..)| time < refused_at).last();
        latest.is_some_and(|(.., mode)| mode == Mode::Minority)
    };
    if (0..params.callers as u8).any(is_open) {
        return Some(format!(
            "An open circuit breaker refuses the request before it reaches {home}."
        ));
    }
    let mode = mode_at(report, home, refused_at);
    let text =
        format!("{home} refuses, because it is in {} mode.", TITLES[mode as usize].to_lowercase());
    (params.policy == Policy::Cp && mode != Mode::Target).then_some(text)
}

/// Returns the plain answer to "Why?".
pub fn reason(params: &Params, report: &ClusterReport<'_>, headline: &Headline) -> Option<Reason> {
    let operations = report.operations();
    if headline.tone == Tone::Violated {
        let has_failed = |operation: &ClientOperation| {
            operation.ended_by(report.now).is_some() && !operation.answered_by(report.now)
        };
        let is_stale = |operation: &ClientOperation| {
            operation.answered_by(report.now) && operation.stale.is_some()
        };
        return match params.policy {
            Policy::Ap => report.failure_reason(operations.iter().rposition(has_failed)?),
            Policy::Cp => report.stale_read_reason(operations.iter().rposition(is_stale)?),
        };
    }
    let periods = periods::of_replicas(report);
    let timeout = duration_text(params.detection);
    let targets = |period: &ModePeriod| {
        let target = ModesTarget::Period(Server(period.server), period.start.as_us());
        vec![target.into(), report.target(period.server)]
    };
    if let Some(period) = periods.iter().find(|period| period.is_cut_off_in_normal_mode()) {
        let harm = match params.policy {
            Policy::Cp => "accepts requests that it cannot finish, so their clients wait in vain",
            Policy::Ap => "answers without knowing that its data may be stale",
        };
        let text = format!(
            "{} cannot see a partition, only missing heartbeats, so it waits for its timeout of {timeout}. Until then, it {harm}.",
            period.server
        );
        return Some(Reason::new(text, targets(period)));
    }
    let period = periods::false_alarms(&periods).next()?;
    let text = format!(
        "{} heard from no majority for {timeout}, because heartbeats were late or lost. It cannot distinguish that from a partition.",
        period.server
    );
    Some(Reason::new(text, targets(period)))
}
