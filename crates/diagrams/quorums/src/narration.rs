//! Narrates the requests in terms of quorums.

use super::diagram::cluster_config;
use super::gathering::Gathering;
use super::params::{Params, QuorumKind};
use super::phases;
use super::replies::{self, UsedQuorums};
use diagram_kit::remarks;
use figure::run::Run as _;
use figure::{Cue, CueKind, Fact, FactKind};
use i18n::tr;
use machine::{NodeId, NodeSet, Time};
use protocols::store::client::{Op, Outcome, Pace};
use protocols::store::register::Abd;
use store_kit::cluster::text::{self, assignment, list, no_value};
use store_kit::cluster::{
    ClientOperation, ClusterReport, NEVER_WRITTEN, Narrator, Purpose, Run, ids,
};
use store_kit::{crash_remarks, request_cues};

/// Returns the sentences that narrate a run.
pub fn narrate(params: &Params, run: &Run<Abd>, report: &ClusterReport<'_>) -> Vec<Cue> {
    let (narrator, settings) = (Narrator::new(run, report), &params.values);
    let (n, r, w) = (settings.replicas, settings.read_quorum, settings.write_quorum);
    let introduction = match settings.system {
        QuorumKind::Counts => tr!("Writes need {w} of the {n} replicas, and reads need {r}."),
        QuorumKind::Grid => tr!("Each request needs a row and a column of the {n} replicas."),
        QuorumKind::Groups => {
            tr!("Each request needs a majority in two of the three groups.").into()
        }
        QuorumKind::Masking => tr!("Each request needs a Byzantine quorum of the {n} replicas."),
        QuorumKind::Custom => tr!("Each request needs one of your quorums of the {n} replicas."),
    };
    let replicas = NodeSet::first(report.servers()).iter().map(|it| report.actor(it));
    let mut cues = vec![Cue::new(CueKind::Introduction, Time::ZERO, introduction).about(replicas)];
    cues.extend(episode_start(params, &narrator, report));
    // These replicas never catch up on their own, so a heal has no outcome.
    let faults = narrator.faults().into_iter().filter(|cue| !cue.is_outcome);
    cues.extend(
        faults.map(|cue| if is_incidental(run, report, &cue) { cue.optional() } else { cue }),
    );
    let requested = request_cues::requested(&narrator, report);
    let round_trips = cluster_config(params).round_trips();
    cues.extend(request_cues::steady_traffic(&narrator, &requested));
    for operation in requested {
        let request = request_cues::request(report, operation);
        let (home_round_trip, _) = round_trips[operation.id.client.index() - n as usize];
        // Only a script logs its messages.
        let first = report.request_messages(operation).first().copied();
        let arrival = first.and_then(|it| it.ended).unwrap_or(request.at + home_round_trip / 2);
        let response =
            read_result(params, report, operation).or_else(|| narrator.response(operation));
        let name = match operation.op {
            Op::Write(_, value) if response.is_none() => {
                tr!("write {value}", value = text::value(value))
            }
            _ => String::new(),
        };
        let gathering = gathering(params, report, operation, arrival);
        let gathering = gathering.filter(|_| arrival < request.until);
        // The phases of a script replace a sentence that only states what the request needs.
        let gathering = gathering.filter(|cue| first.is_none() || !cue.basis.causes.is_empty());
        let request =
            Cue { key_messages: Vec::new(), ..request }.about([report.actor(operation.id.client)]);
        let mut own = vec![request.named(name)];
        own.extend(gathering);
        own.extend(narrator.retries(operation));
        phases::narrate(settings, report, &Gathering::of(report, operation), &mut own);
        cues.extend(own);
        if let Some(cue) = response {
            cues.push(remarks::append(cue, crash_remark(params, report, operation)));
        } else if let Some(last) = cues.last_mut() {
            last.is_outcome = operation.ended.is_some();
        }
    }
    cues
}

/// Returns the first cue after the initial write. If that write has contacted only one quorum, the
/// cue names the replicas that it has reached, because the others may be empty.
fn episode_start(
    params: &Params,
    narrator: &Narrator<'_>,
    report: &ClusterReport<'_>,
) -> Option<Cue> {
    let (mut cue, write) = (narrator.episode_start()?, report.operations().first()?);
    if params.values.thrifty
        && let Some((key, value)) = narrator.episode()?.initial
        && let Some((_, members)) = replies::quorum(report, write)
    {
        // A replica whose confirmation was lost or late has the value too.
        let sent = report.record.messages.sent_during(write.invoked, cue.at).iter();
        let copies = sent.filter(|it| it.purpose == Purpose::Copy(value) && it.loss.is_none());
        let arrived = copies.filter(|it| it.ended.is_some_and(|at| at <= cue.at));
        let holders = members.union(arrived.map(|it| it.to).collect());
        cue.text = tr!(
            "An earlier write put {value} on {names}.",
            value = assignment(key, value),
            names = report.group(holders)
        );
    }
    Some(cue)
}

/// Returns true if a cue is about a random crash or restart that no scripted request has met.
fn is_incidental(run: &Run<Abd>, report: &ClusterReport<'_>, cue: &Cue) -> bool {
    let mut replicas = NodeSet::first(report.servers()).iter();
    matches!(cue.kind, CueKind::Crash | CueKind::Restart)
        && run.setup().machine.workload.pace == Pace::Manual
        && run.inputs().iter().all(|input| input.at != cue.at)
        && !replicas.any(|it| cue.actors.contains(&report.actor(it)) && report.was_down(it))
}

/// Returns a sentence about the random crashes before a successful request.
pub fn crash_remark(
    params: &Params,
    report: &ClusterReport<'_>,
    operation: &ClientOperation,
) -> Option<String> {
    let has_crashes = params.values.faults.crashes > 0;
    let at = operation.ended.filter(|ended| has_crashes && operation.answered_by(*ended))?;
    let delay = || crash_remarks::delay(report, operation);
    Some(match crash_remarks::crashed_by(report, at) {
        None => crash_remarks::before_first_crash(),
        Some(names) => {
            delay().unwrap_or_else(|| tr!("Earlier, {names} crashed, but a quorum still answered."))
        }
    })
}

/// Returns the cue about the quorum that a request needs. It is due at the client's replica at the
/// time `at`. There is none if that replica is not running, or if it accepts no writes.
fn gathering(
    params: &Params,
    report: &ClusterReport<'_>,
    operation: &ClientOperation,
    at: Time,
) -> Option<Cue> {
    let (home, analysis) = (report.receiver(operation), params.texts.analysis());
    let is_read = matches!(operation.op, Op::Read(_));
    let is_single_write = !is_read && params.values.single_writer;
    if operation.lost_in_network
        || (is_single_write && home != NodeId(0))
        || report.record.down_at(at).union(report.record.paused_at(at)).contains(home)
    {
        return None;
    }
    let reachable = report.reachable_servers(home, at);
    let (names, count) = (list(report.names, reachable), reachable.len());
    let is_enough = if is_read { &analysis.reads } else { &analysis.writes }.is_quorum(reachable);
    // Reachable replicas may still be paused, so only their replies show that they are enough.
    let have_replied =
        replies::quorum(report, operation).is_some_and(|(_, it)| it.minus(reachable).is_empty());
    let cue = |text: &str| Cue::new(CueKind::Gathering, at, text);
    if reachable == NodeSet::first(report.servers()) || (is_enough && !have_replied) {
        // The request may have been lost on its way, so these sentences state only what it needs.
        return Some(cue(if is_read {
            tr!("The read must reach a read quorum.")
        } else if is_single_write || params.values.thrifty {
            tr!("The value must reach a write quorum.")
        } else {
            tr!("The write must first find the latest version.")
        }));
    }
    let text = match (is_enough, is_read) {
        (true, true) => tr!("Only {names} can answer: enough for a read quorum."
            | "Only {names} can answer: enough for a read quorum." % count),
        (true, false) => tr!("Only {names} can answer: enough for a write quorum."
            | "Only {names} can answer: enough for a write quorum." % count),
        (false, true) => tr!("Only {names} can answer: too few for a read quorum."
            | "Only {names} can answer: too few for a read quorum." % count),
        (false, false) => tr!("Only {names} can answer: too few for a write quorum."
            | "Only {names} can answer: too few for a write quorum." % count),
    };
    let fact = Fact::new(FactKind::Reachable).with("node", home).with("peers", ids(reachable));
    Some(cue(&text).about(reachable.iter().map(|it| report.actor(it))).stating(fact))
}

/// Returns the cue for a read that contradicts an earlier read, or that its quorum explains.
pub fn read_result(
    params: &Params,
    report: &ClusterReport<'_>,
    read: &ClientOperation,
) -> Option<Cue> {
    let Outcome::Read(value, _) = read.outcome? else { return None };
    let (is_empty, nothing) = (value == NEVER_WRITTEN, no_value());
    let (client, value) = (report.name(read.id.client), assignment(read.op.key(), value));
    if let Some((earlier, newer)) = report.newer_value(read)
        && let ClientOperation { id, op: Op::Read(key), .. } = report.operations()[earlier]
    {
        let (reader, newer) = (report.name(id.client), assignment(key, newer));
        let text = if is_empty {
            tr!("{client} finds {nothing} after {reader} has read {newer}.")
        } else {
            tr!("{client} gets the old value {value} after {reader} has read {newer}.")
        };
        let cue = Cue::new(CueKind::StaleRead, read.ended?, text)
            .about([read.id.client, id.client].map(|it| report.actor(it)))
            .because(report.cause(read));
        return Some(cue.named(tr!("stale read")).outcome());
    }
    let used = UsedQuorums::of(report, read)?;
    let (count, shared) = (used.shared().len(), report.group(used.shared()));
    let (kind, text, name) = if let Some((_, newer)) = report.newer_value(read) {
        // A newer value can also lose to the old one, wherever it is stored.
        let causes = report.cause(read)?.basis.causes;
        if count > 0 || causes.iter().all(|cause| cause.kind != FactKind::MissedWrite) {
            return None;
        }
        let newer = assignment(read.op.key(), newer);
        let (read, write) = (report.group(used.read), report.group(used.write));
        let text = if is_empty {
            tr!(
                "{client} finds {nothing}, because it read from {read}, but {newer} was written to \
                 {write}."
            )
        } else {
            tr!(
                "{client} gets the old value {value}, because it read from {read}, but {newer} was \
                 written to {write}."
            )
        };
        (CueKind::StaleRead, text, tr!("stale read"))
    } else if count == 0 {
        let text = tr!(
            "{client} gets {value} by luck: the quorums share no replica, but the value has spread."
        );
        (CueKind::LuckyRead, text, "")
    } else if must_overlap(params) {
        let text = tr!("{client} gets {value}, because {shared} is in both quorums."
            | "{client} gets {value}, because {shared} are in both quorums." % count);
        (CueKind::ReadResult, text, tr!("request" => "read"))
    } else {
        let text = tr!("{client} gets {value} by luck: {shared} happens to be in both quorums."
            | "{client} gets {value} by luck: {shared} happen to be in both quorums." % count);
        (CueKind::LuckyRead, text, "")
    };
    let [written, answered] = used.times;
    let named = if count == 0 { used.read.union(used.write) } else { used.shared() };
    let actors = named.iter().chain([read.id.client]).map(|it| report.actor(it));
    let cue = Cue::new(kind, read.ended?, text).about(actors).stating(used.fact);
    Some(cue.rests_on(written).rests_on(answered).named(name).outcome())
}

fn must_overlap(params: &Params) -> bool {
    params.texts.analysis().smallest_overlap.is_some_and(|pair| !pair.intersection().is_empty())
}
