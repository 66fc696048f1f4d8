//! Narrates the requests in terms of quorums, and answers "Why?".

use super::diagram::{OVERLAP, cluster_config};
use super::params::{Params, QuorumKind};
use super::target::QuorumTarget;
use crate::kit::cluster::text::{self, assignment};
use crate::kit::cluster::{ClientOperation, ClusterReport, Narrator, Run};
use crate::kit::parts::text::list;
use crate::kit::{remarks, request_cues};
use figure::{Cue, Headline, Reason, Tone};
use machine::{NodeSet, Time};
use protocols::store::client::{Op, Outcome};
use protocols::store::register::Abd;

/// Returns the sentences that narrate a run.
pub fn narrate(params: &Params, run: &Run<Abd>, report: &ClusterReport<'_>) -> Vec<Cue> {
    let (narrator, settings) = (Narrator::new(run, report), &params.values);
    let (n, r, w) = (settings.replicas, settings.read_quorum, settings.write_quorum);
    let introduction = match settings.system {
        QuorumKind::Counts => format!("Writes need {w} of the {n} replicas, and reads need {r}."),
        _ => format!("Each request needs a quorum of the {n} replicas."),
    };
    let mut cues = vec![Cue::new(Time::ZERO, introduction)];
    // These replicas never catch up on their own, so a heal has no outcome.
    cues.extend(narrator.faults().into_iter().filter(|cue| !cue.is_outcome));
    let requested = request_cues::requested(&narrator, report);
    let round_trips = cluster_config(params).round_trips();
    cues.extend(request_cues::steady_traffic(&narrator, &requested));
    // Each request by the user has up to three cues: it is sent, its replica gathers a quorum, and
    // the response arrives.
    for operation in requested {
        let request = request_cues::request(report, operation);
        let (home_round_trip, _) = round_trips[operation.id.client.index() - n as usize];
        let arrival = request.at + home_round_trip / 2;
        let response =
            read_result(params, report, operation).or_else(|| narrator.response(operation));
        if !operation.lost_in_network && arrival < request.until {
            let cue = Cue::new(arrival, describe_gathering(params, report, operation))
                .until(request.until);
            cues.push(if response.is_some() { cue } else { cue.outcome() });
        }
        let name = match operation.op {
            Op::Write(_, value) if response.is_none() => format!("write {}", text::value(value)),
            _ => String::new(),
        };
        cues.push(request.named(name));
        cues.extend(response.map(|cue| {
            let remark = crash_remark(params, report, operation);
            remarks::append(cue, remark)
        }));
    }
    cues
}

/// Returns a sentence about the random crashes before a successful request.
fn crash_remark(
    params: &Params,
    report: &ClusterReport<'_>,
    operation: &ClientOperation,
) -> Option<String> {
    let has_crashes = params.values.faults.crashes > 0;
    let at = operation.ended.filter(|ended| has_crashes && operation.answered_by(*ended))?;
    Some(match remarks::crashed_by(report, at) {
        None => remarks::before_first_crash(report),
        Some(names) => format!("Earlier, {names} crashed, but a quorum still answered."),
    })
}

/// Describes how the client's replica gathers a quorum.
fn describe_gathering(
    params: &Params,
    report: &ClusterReport<'_>,
    operation: &ClientOperation,
) -> String {
    let (home, analysis) = (report.home(operation.id.client), params.texts.analysis());
    let is_read = matches!(operation.op, Op::Read(_));
    let (kind, system) =
        if is_read { ("read", &analysis.reads) } else { ("write", &analysis.writes) };
    let reachable = report.reachable_servers(home, operation.invoked);
    if !reachable.is_empty() && reachable != NodeSet::first(report.servers()) {
        let verdict = if system.is_quorum(reachable) { "enough" } else { "too few" };
        format!("Only {} can answer: {verdict} for a {kind} quorum.", list(report.names, reachable))
    } else if is_read {
        format!("{home} collects the values of a read quorum.")
    } else if params.values.single_writer {
        "The value must reach a write quorum.".to_owned()
    } else {
        format!("{home} finds the latest version, and then writes.")
    }
}

/// Returns the cue for a read that returned a value, if quorums explain that value.
fn read_result(params: &Params, report: &ClusterReport<'_>, read: &ClientOperation) -> Option<Cue> {
    let (Op::Read(key), Outcome::Read(value, _)) = (read.op, read.outcome?) else { return None };
    let write = report.operations().iter().find(|operation| operation.op == Op::Write(key, value));
    let (cause, name) = match (report.newer_value(read), write) {
        // No client wrote the value, and it is not the initial value 0.
        (_, None) if value != 0 => ("a Byzantine replica forged it".to_owned(), "forged read"),
        (Some((_, newer)), _) => {
            (format!("its quorum has missed the newer {}", assignment(key, newer)), "stale read")
        }
        (None, Some(write)) if write.answered_by(read.invoked) && must_overlap(params) => {
            ("the quorums overlap".to_owned(), "read")
        }
        (None, Some(write)) if write.answered_by(read.invoked) && can_miss(params) => (
            "it was lucky: its quorum happened to include a replica with that value".to_owned(),
            "",
        ),
        _ => return None,
    };
    let (client, value) = (report.name(read.id.client), assignment(key, value));
    Some(
        Cue::new(read.ended?, format!("{client} gets {value}, because {cause}."))
            .named(name)
            .outcome(),
    )
}

fn can_miss(params: &Params) -> bool {
    params.texts.analysis().smallest_overlap.is_some_and(|pair| pair.intersection().is_empty())
}

fn must_overlap(params: &Params) -> bool {
    params.texts.analysis().smallest_overlap.is_some_and(|pair| !pair.intersection().is_empty())
}

/// Returns the plain answer to "Why?".
pub fn reason(params: &Params, report: &ClusterReport<'_>, headline: &Headline) -> Option<Reason> {
    let (text, captions): (&str, &[&str]) = match headline.verdict? {
        id if id == OVERLAP.0 && must_overlap(params) => (
            "Every read quorum includes a replica that stored the last completed write. The read \
             takes the newest version among its answers, so it finds that write.",
            &["shared", "rule"],
        ),
        id if id == OVERLAP.0 => (
            "These quorums are so small that a read and a write may share no replica. Such a read \
             would miss the write, and return an old value.",
            &["rule"],
        ),
        "nothing-forged" if headline.tone == Tone::Violated => (
            "Byzantine replicas reported a value that no client wrote. The quorum had too few \
             honest replicas to outvote them.",
            &["read-quorum"],
        ),
        _ => return report.reason(headline),
    };
    Some(Reason::new(text, captions.iter().map(|id| QuorumTarget::Caption(id).into()).collect()))
}
