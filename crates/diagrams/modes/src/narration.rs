//! Narrates the replicas' changes of mode and their effect on requests.
//!
//! A *cue* is one sentence with the time that it describes. For a replica, `Mode::Target` is normal
//! mode and `Mode::Minority` is degraded mode. Circuit breakers use the same type: `Target` is
//! closed, `Minority` is open, and `Recovery` is half-open.

mod fallbacks;
mod messages;

use super::diagram::{OperatingModes, duration_text, owners};
use super::fault::{self, Fault};
use super::params::Params;
use super::periods::{self, ModePeriod, mode_at};
use super::reason::{describe_heard, heard_fact, one_way_cause};
use diagram_kit::parts::text::list;
use diagram_kit::remarks;
use figure::{Cue, CueKind, Fact, FactKind, sentences};
use i18n::tr;
use machine::{NodeId, NodeSet, Ratio, Time};
use protocols::store::client::{Op, Outcome};
use protocols::store::modes::Mode;
use protocols::store::reason::Obstacle;
use store_kit::cluster::{
    Circumstance, ClientOperation, ClusterDiagram, ClusterReport, Narrator, Run, SHOWN_KEY, ids,
    text,
};
use store_kit::{crash_remarks, request_cues};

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
    let periods = periods::of_replicas(report);
    let mut cues = introduction(params, &narrator, report);
    let requested = request_cues::requested(&narrator, report);
    let mut changes = mode_changes(params, report, &periods);
    // A fault's cue lasts until the first change of mode that follows within two timeouts.
    for fault in narrator.faults().into_iter().filter(|cue| !cue.is_outcome) {
        let (at, latest) = (fault.at, fault.at + params.detection * 2);
        let effect = changes.iter().map(|it| it.at).find(|it| at < *it && *it <= latest);
        let effect_time = effect.unwrap_or(at);
        let is_shown_by = |request: &&ClientOperation| {
            (at..effect_time).contains(&request.invoked) && reads_unaware(&periods, report, request)
        };
        if !requested.iter().any(is_shown_by) {
            cues.extend(unaware_cue(report, at, effect_time));
        }
        let fault = match fault.kind {
            CueKind::Heal => messages::heal(report, fault, latest, &mut changes),
            CueKind::Partition => fault.showing(messages::blocked_heartbeat(
                report,
                (at, at + params.detection / 2 + params.network.latency),
            )),
            _ => fault,
        };
        cues.push(fault.until(effect_time));
    }
    cues.extend(changes);
    cues.extend(one_way_cues(params, report, &periods));
    cues.extend(breaker_cues(report));
    cues.extend(super::leaders::cues(&narrator, report));
    let explain = |cue| fallbacks::explain(params, report, cue);
    let steady = request_cues::steady_traffic(&narrator, &requested);
    cues.extend(steady.into_iter().map(explain).map(Cue::optional));
    for &operation in &requested {
        let repeated = requested.iter().find(|it| repeats(params, it, operation));
        let request = request_cue(report, &periods, operation, repeated.and_then(|it| it.ended));
        let response = narrator.response(operation).map(explain);
        cues.push(if response.is_some() { request } else { request.outcome() });
        // The cue of a repetition reports the timeout before it.
        let response =
            response.filter(|_| !requested.iter().any(|it| repeats(params, operation, it)));
        // The remark about message loss covers the whole run so far, so one is enough.
        let is_last = requested
            .iter()
            .all(|it| it.ended <= operation.ended || narrator.response(it).is_none());
        cues.extend(response.map(|cue| match is_last || params.faults.crashes > 0 {
            true => with_fault_remark(params, report, &periods, operation, cue),
            false => cue,
        }));
    }
    if params.is_stored {
        close_gaps(params, &mut cues);
    }
    cues
}

/// Extends each change of mode to a cue that follows soon, so that the heartbeats keep their pace.
fn close_gaps(params: &Params, cues: &mut [Cue]) {
    let starts: Vec<Time> = cues.iter().map(|cue| cue.at).chain([params.length]).collect();
    for cue in cues
        .iter_mut()
        .filter(|it| matches!(it.kind, CueKind::Degraded | CueKind::Recovery | CueKind::Normal))
    {
        let next = starts.iter().copied().filter(|at| *at > cue.at).min();
        cue.until = next.filter(|at| *at <= cue.at + params.detection * 2).unwrap_or(cue.until);
    }
}

/// Returns the cue about heartbeats. After a calm preparation, it recurs to start the episode.
fn introduction(params: &Params, narrator: &Narrator<'_>, report: &ClusterReport<'_>) -> Vec<Cue> {
    let cue = |period @ (at, until): (Time, Time)| {
        Cue::new(CueKind::Introduction, at, tr!("Replicas in normal mode exchange heartbeats."))
            .until(until)
            .about(NodeSet::first(report.servers()).iter().map(|id| report.actor(id)))
            .showing(messages::first_heartbeat(report, period))
    };
    let episode = narrator.episode_start().and_then(|first_step| {
        let stored = report.operations().first()?.ended?;
        let faults = report.reachability_changes().filter(|at| *at > Time::ZERO);
        let until =
            faults.chain(report.mode_changes().map(|it| it.0)).fold(first_step.at, Time::min);
        let at = until.saturating_sub(params.detection / 4 + params.network.latency).max(stored);
        (at < until).then(|| cue((at, until)).starting_episode())
    });
    [cue((Time::ZERO, params.detection / 2))].into_iter().chain(episode).collect()
}

/// Returns true if a read goes to a replica that is cut off, and still in normal mode.
fn reads_unaware(
    periods: &[ModePeriod],
    report: &ClusterReport<'_>,
    read: &ClientOperation,
) -> bool {
    let server = report.receiver(read);
    let mut unaware =
        periods.iter().filter(|it| it.server == server && it.is_cut_off_in_normal_mode());
    matches!(read.op, Op::Read(_)) && unaware.any(|it| (it.start..it.end).contains(&read.invoked))
}

/// Returns true if a client repeats the read `first` within a message delay of its timeout.
fn repeats(params: &Params, first: &ClientOperation, second: &ClientOperation) -> bool {
    let is_prompt = |at: Time| (at..=at + params.network.latency).contains(&second.invoked);
    matches!((first.op, first.outcome), (Op::Read(_), Some(Outcome::Unknown)))
        && (first.id.client, first.op) == (second.id.client, second.op)
        && first.ended.is_some_and(is_prompt)
}

/// Returns the cue of a request. `timed_out` is the end of the read that it repeats.
fn request_cue(
    report: &ClusterReport<'_>,
    periods: &[ModePeriod],
    request: &ClientOperation,
    timed_out: Option<Time>,
) -> Cue {
    let actors = [request.id.client, report.receiver(request)];
    let [client, home] = actors.map(|id| report.name(id));
    let mut cue = request_cues::request(report, request);
    if let Some(at) = timed_out {
        (cue.at, cue.text) = (at, tr!("{client} gets no answer, and asks {home} again."));
    } else if reads_unaware(periods, report, request) {
        cue.text = tr!("{client} asks {home}, which has not noticed yet.");
    }
    cue.about(actors.map(|id| report.actor(id))).showing(messages::of_request(report, request))
}

/// Returns the cues for the circuit breakers' changes of state.
fn breaker_cues(report: &ClusterReport<'_>) -> Vec<Cue> {
    let mut cues = Vec::new();
    for (at, server, index, mode) in report.service_mode_changes().take(CHANGES_MAX) {
        let (name, number) = (report.name(server), index + 1);
        let fact = |kind| Fact::new(kind).with("node", server).with("service", number);
        let cue = match mode {
            // A restart resets the breakers without any call.
            Mode::Target if fault::is_back(report, server, at, true) => continue,
            Mode::Target => {
                let text = tr!(
                    "Circuit breaker {number} in front of {name} closes, because enough trial \
                     calls have succeeded."
                );
                Cue::new(CueKind::BreakerCloses, at, text).stating(fact(FactKind::TrialsSucceeded))
            }
            Mode::Minority => {
                let text = tr!(
                    "Circuit breaker {number} in front of {name} opens, because calls have failed."
                );
                Cue::new(CueKind::BreakerOpens, at, text).stating(fact(FactKind::CallsFailed))
            }
            Mode::Recovery => {
                let text = tr!("Circuit breaker {number} in front of {name} allows a trial call.");
                Cue::new(CueKind::BreakerTrial, at, text)
            }
        };
        cues.push(cue.about([report.actor(server)]).optional());
    }
    cues
}

/// Adds a sentence about the effect of random crashes or message loss to the cue of a response.
fn with_fault_remark(
    params: &Params,
    report: &ClusterReport<'_>,
    periods: &[ModePeriod],
    request: &ClientOperation,
    cue: Cue,
) -> Cue {
    let at = cue.at;
    if params.faults.crashes == 0 {
        let is_harmless = params.network.loss > Ratio::ZERO
            && fault::false_alarms(report, periods, params.detection)
                .iter()
                .all(|it| it.start > at);
        let remark = tr!("Random message loss has raised no false alarm so far.");
        return remarks::append(cue, is_harmless.then(|| remark.to_owned()));
    }
    let Some(names) = crash_remarks::crashed_by(report, at) else {
        return remarks::append(cue, Some(crash_remarks::before_first_crash()));
    };
    if request.answered_by(at) && !request.is_old_read() {
        let remark = if periods.iter().any(|it| it.start <= at && it.is_cut_off()) {
            tr!("Earlier, {names} crashed, but this request still succeeded.")
        } else {
            tr!("Earlier, {names} crashed, and no other replica lost its majority.")
        };
        return remarks::append(cue, Some(remark));
    }
    // After a failure, any fault that the remark names is read as its cause.
    let Some((time, server)) = lost_majority(report, request) else { return cue };
    let (side, peers) = (report.side_of(server, time), report.reachable_servers(server, time));
    let (name, side) = (report.name(server), side.intersection(NodeSet::first(report.servers())));
    let (faults, remark) = if 2 * side.len() <= report.servers() {
        ("partition", tr!("The partition had left {name} without a majority."))
    } else {
        let (names, count) = (list(report.names, side.minus(peers)), side.minus(peers).len());
        let remark = tr!("{names} was down, which had left {name} without a majority."
            | "{names} were down, which had left {name} without a majority." % count);
        ("crash", remark)
    };
    let length = cue.text.len();
    let cue = remarks::append(cue, Some(remark));
    if cue.text.len() == length {
        return cue;
    }
    let fact = Fact::new(FactKind::NoMajority).with("node", server).with("peers", ids(peers));
    cue.stating(fact.with("faults", faults).with("at", time)).rests_on(time)
}

/// Returns the replica that has refused a request because of its mode, with the time at which it
/// entered degraded mode. That replica must really have lacked a majority then.
fn lost_majority(report: &ClusterReport<'_>, request: &ClientOperation) -> Option<(Time, NodeId)> {
    let failure = report.failure(request)?;
    let Circumstance::Obstacle(Obstacle::MinorityMode | Obstacle::RecoveryMode, _) =
        failure.circumstance
    else {
        return None;
    };
    let earlier = report.mode_changes().take_while(|(at, ..)| *at <= failure.at);
    let (at, server, ..) = earlier
        .filter(|&(_, node, mode, _)| (node, mode) == (failure.node, Mode::Minority))
        .last()?;
    let reachable = report.reachable_servers(server, at).len();
    (1..=report.servers() / 2).contains(&reachable).then_some((at, server))
}

/// Returns a cue for each one-way partition that a replica in normal mode has not noticed after a
/// whole timeout.
fn one_way_cues(params: &Params, report: &ClusterReport<'_>, periods: &[ModePeriod]) -> Vec<Cue> {
    let mut cues: Vec<Cue> = Vec::new();
    for period in periods {
        let at = period.start + params.detection;
        if period.is_cut_off_in_normal_mode()
            && at < period.end
            && cues.iter().all(|cue| cue.at != at)
            && Fault::of(report, period) == Fault::OneWay
            && !fault::is_paused(report, period)
        {
            let text = tr!("{name} does not notice the fault.", name = report.name(period.server));
            let cue =
                Cue::new(CueKind::UnnoticedOneWay, at, text).about([report.actor(period.server)]);
            cues.push(cue.because(Some(one_way_cause(period, at))).outcome());
        }
    }
    cues
}

/// Returns a cue for a replica that a fault at `from` has cut off, and that has not noticed halfway
/// to `until`.
fn unaware_cue(report: &ClusterReport<'_>, from: Time, until: Time) -> Option<Cue> {
    let at = from + (until - from) / 2;
    let server = NodeSet::first(report.servers()).iter().find(|&server| {
        // A replica that is down reaches no server, not even itself, and does not count.
        let is_cut_off =
            |at| (1..=report.servers() / 2).contains(&report.reachable_servers(server, at).len());
        is_cut_off(from)
            && is_cut_off(at)
            && mode_at(report, server, at) == Mode::Target
            && !fault::paused(report, at, at).contains(server)
    });
    let server = server.filter(|_| at > from)?;
    let name = report.name(server);
    let text = tr!("{name} has not noticed yet.");
    Some(Cue::new(CueKind::Unaware, at, text).until(until).about([report.actor(server)]))
}

/// The kinds of change that have their own sentence.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Transition {
    /// A restarted replica begins in degraded mode.
    Restart,
    /// A replica enters degraded mode, although a majority could have been heard.
    FalseAlarm,
    /// Any other change, with the new mode.
    To(Mode),
}

/// One replica's change of mode.
struct Change {
    at: Time,
    server: NodeId,
    /// The replica itself, and the peers that it had heard from within its timeout.
    heard: NodeSet,
    transition: Transition,
}

/// Returns a cue for each group of replicas that enter the same mode at about the same time.
fn mode_changes(params: &Params, report: &ClusterReport<'_>, periods: &[ModePeriod]) -> Vec<Cue> {
    let alarms = fault::false_alarms(report, periods, params.detection);
    let classify = |(at, server, mode, heard)| {
        let is_alarm = |it: &ModePeriod| (it.server, it.start) == (server, at);
        let transition = match mode {
            Mode::Minority if fault::is_back(report, server, at, true) => Transition::Restart,
            Mode::Minority if alarms.iter().any(is_alarm) => Transition::FalseAlarm,
            _ => Transition::To(mode),
        };
        Change { at, server, heard, transition }
    };
    let changes: Vec<_> = report.mode_changes().take(CHANGES_MAX).map(classify).collect();
    // One cue has one time, which must not move a change across a partition or a heal.
    let network = |at| report.record.connectivity_at(at).at;
    let groups = changes.chunk_by(|a, b| {
        a.transition == b.transition
            && b.at - a.at <= params.detection / 4
            && network(a.at) == network(b.at)
    });
    let mut cues = Vec::new();
    for group in groups {
        // Playback pauses at the end of the cue, where the last new period must have begun.
        let mut cue =
            group_cue(params, report, group).until(group[group.len() - 1].at + Time::us(1));
        for &Change { at, server, heard, .. } in group {
            cue = cue
                .stating(heard_fact(server, heard, at))
                .rests_on(at)
                .about([report.actor(server)]);
        }
        cue.is_outcome = group[0].transition != Transition::To(Mode::Recovery);
        cues.push(if cues.len() < CHANGES_REQUIRED { cue } else { cue.optional() });
    }
    cues
}

/// Words the end of a recovery. A replica that does not own the shown key may still look empty.
fn describe_catch_up(params: &Params, report: &ClusterReport<'_>, servers: NodeSet) -> String {
    let (names, count, owners) =
        (list(report.names, servers), servers.len(), owners(params, SHOWN_KEY));
    if servers.minus(owners).is_empty() {
        return tr!("{names} has caught up, and leaves recovery."
            | "{names} have caught up, and leave recovery." % count);
    }
    let (owners, key) = (list(report.names, owners), text::key(SHOWN_KEY));
    tr!("{names} leaves recovery. This store needs {key} only on {owners}."
        | "{names} leave recovery. This store needs {key} only on {owners}." % count)
}

/// Words the changes of one kind in `group`.
fn group_cue(params: &Params, report: &ClusterReport<'_>, group: &[Change]) -> Cue {
    let Change { at, server, heard, transition } = group[0];
    let servers: NodeSet = group.iter().map(|change| change.server).collect();
    let (names, count) = (list(report.names, servers), servers.len());
    let degradation = || {
        let timeout = duration_text(params.detection);
        let hear_each_other = at > params.detection
            && group.iter().all(|it| it.heard == servers)
            && fault::paused(report, at, group[group.len() - 1].at).is_empty();
        // An episode must be brief, and its picture shows the timer.
        let is_brief = params.is_stored && transition != Transition::FalseAlarm;
        let cause = match count {
            _ if hear_each_other && (count > 1 || is_brief) => {
                return tr!("{names} times out, and enters degraded mode."
                    | "{names} time out, and enter degraded mode." % count);
            }
            1 => describe_heard(params, report, (at, server, heard)),
            _ => tr!("Within their timeout of {timeout}, none of them has heard from a majority."),
        };
        let effect = tr!("{names} enters degraded mode." | "{names} enter degraded mode." % count);
        sentences(&effect, &cause)
    };
    let (kind, text, name) = match transition {
        Transition::Restart => (
            CueKind::DegradedStart,
            tr!("{names} has heard from no peer yet, and starts in degraded mode."
                | "{names} have heard from no peer yet, and start in degraded mode." % count),
            tr!("mode" => "degraded"),
        ),
        Transition::FalseAlarm => (
            CueKind::FalseAlarm,
            sentences(&degradation(), tr!("This is a false alarm.")),
            tr!("false alarm"),
        ),
        Transition::To(Mode::Minority) => {
            (CueKind::Degraded, degradation(), tr!("mode" => "degraded"))
        }
        Transition::To(Mode::Recovery) => (
            CueKind::Recovery,
            tr!("{names} hears a majority, and starts recovery."
                | "{names} hear a majority, and start recovery." % count),
            "",
        ),
        Transition::To(Mode::Target) if params.catches_up => {
            (CueKind::Normal, describe_catch_up(params, report, servers), tr!("mode" => "normal"))
        }
        Transition::To(Mode::Target) if params.hold == Time::ZERO => (
            CueKind::Normal,
            tr!("{names} hears a majority again, and returns to normal mode."
                | "{names} hear a majority again, and return to normal mode." % count),
            tr!("mode" => "normal"),
        ),
        Transition::To(Mode::Target) => (
            CueKind::Normal,
            tr!(
                "After {hold}, {names} returns to normal mode."
                    | "After {hold}, {names} return to normal mode." % count,
                hold = duration_text(params.hold)
            ),
            tr!("mode" => "normal"),
        ),
    };
    // The sentence is true only once the last of the servers has changed its mode.
    Cue::new(kind, group[group.len() - 1].at, text).named(name)
}
