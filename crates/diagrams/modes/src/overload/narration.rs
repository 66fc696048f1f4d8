//! Narrates a run of the busy server, and answers "Why?".
//!
//! The run is a series of *samples*, which are snapshots at regular intervals. A *cue* (a timed
//! sentence) marks each change of the conditions, each opening of the circuit breaker, and each
//! lasting change between failure and success. A cause comes from the totals that the simulation
//! has counted, and its fact has the time of the sample in the field `at`.

use super::finding::Finding;
use super::params::{Load, QueueOrder};
use super::run::LoadRun;
use super::sample::{self, Conditions, Sample, Total, per_second};
use super::waiting::last_request;
use crate::target::ModesTarget;
use figure::{Cause, Cue, CueKind, Fact, FactKind, Reason, RunTarget};
use i18n::tr;
use machine::{Ratio, Time};

/// The number of samples for which requests must keep failing or succeeding to get a cue. A server
/// near its capacity alternates between the two.
const STEADY_SAMPLES: usize = 20;

/// Rounds a rate in thousandths per second to whole requests per second.
fn whole(thousandths: u64) -> u64 {
    (per_second(thousandths) + 0.5) as u64
}

fn fact(kind: FactKind, sample: &Sample) -> Fact {
    Fact::new(kind).with("at", sample.at)
}

/// Returns the sentences that narrate the run up to `now`. Each lasts until the next.
pub fn narrate(run: &LoadRun, now: Time) -> Vec<Cue> {
    let (params, samples) = (run.params(), run.samples(now));
    let mut cues = vec![Cue::new(CueKind::Introduction, Time::ZERO, introduction(params))];
    let (mut is_reported_failing, mut was_breaker_open) = (false, false);
    for (index, pair) in samples.windows(2).enumerate() {
        let (before, sample) = (&pair[0], &pair[1]);
        cues.extend(change_cue(params, before.conditions, &samples[index + 1..]));
        if sample.breaker_open && !was_breaker_open {
            let text =
                tr!("The circuit breaker opens, because too many calls have failed. It stops new \
                 requests.");
            let cue = Cue::new(CueKind::BreakerOpens, sample.at, text).named(tr!("breaker opens"));
            cues.push(cue.stating(fact(FactKind::AttemptsFailed, sample)));
        }
        was_breaker_open = sample.breaker_open;
        let so_far = &samples[..index + 2];
        let recent = &so_far[so_far.len().saturating_sub(STEADY_SAMPLES)..];
        let has_flipped = |sample: &Sample| {
            sample.conditions.is_reachable() && sample.is_failing() != is_reported_failing
        };
        if !sample.conditions.is_reachable() {
            // The outage has its own cue. Failures that outlast it are reported again.
            is_reported_failing = false;
        } else if recent.len() == STEADY_SAMPLES && sample.conditions.load > 0 {
            let follows_outage = sample.outage_end == Some(recent[0].at);
            let has_recovered = follows_outage && !sample.is_failing();
            if recent.iter().all(has_flipped) || has_recovered {
                is_reported_failing = sample.is_failing();
                let (kind, text, causes) = diagnosis(Finding::of(params, so_far), params, so_far);
                let name = match is_reported_failing {
                    true => tr!("requests fail"),
                    false if !sample::has_recent(so_far, Total::Succeeded) => "",
                    false if sample.has_many_retrying(params) => tr!("goodput returns"),
                    false => tr!("recovered"),
                };
                let cue = causes.into_iter().fold(Cue::new(kind, sample.at, text), Cue::because);
                cues.push(cue.named(name).outcome());
            }
        }
    }
    let ends: Vec<Time> = cues.iter().skip(1).map(|cue| cue.at).chain([now]).collect();
    let with_beat = |(cue, end): (Cue, Time)| {
        let request = (cue.kind == CueKind::RequestsFail).then(|| last_request(run, cue.at));
        let actors: &[&str] = match cue.kind {
            CueKind::Crash | CueKind::Restart | CueKind::NewCapacity => &["A"],
            CueKind::NewLoad | CueKind::BreakerOpens => &["c1"],
            _ => &["c1", "A"],
        };
        cue.until(end)
            .about(actors.iter().copied().map(RunTarget::Process))
            .showing(request.flatten())
    };
    cues.into_iter().zip(ends).map(with_beat).collect()
}

fn introduction(params: &Load) -> String {
    let capacity = whole(params.capacity);
    let server = if params.contention == Ratio::ZERO {
        tr!("One server can answer {count} request per second."
            | "One server can answer {count} requests per second." % capacity)
    } else {
        tr!("One server can answer up to {count} request per second."
            | "One server can answer up to {count} requests per second." % capacity)
    };
    let clients = match params.has_fixed_population() {
        true => tr!("Each client has at most one request outstanding.").to_owned(),
        false => tr!("Its clients send about {load}.", load = whole(params.load)),
    };
    figure::sentences(&server, &clients)
}

/// Returns the cue for a change of the conditions between `before` and the first of `later`.
fn change_cue(params: &Load, before: Conditions, later: &[Sample]) -> Option<Cue> {
    let after = later[0].conditions;
    let cue = |kind, text: &str, name| Some(Cue::new(kind, later[0].at, text).named(name));
    if after.outage && !before.outage {
        Some(outage_cue(params, later).named(tr!("outage")))
    } else if before.outage && !after.outage {
        let text = match after.down {
            true => tr!("The outage ends, but the server is still down."),
            false => tr!("The outage ends, and the delayed requests arrive together."),
        };
        cue(CueKind::OutageEnds, text, tr!("outage ends"))
    } else if after.down && !before.down {
        cue(
            CueKind::Crash,
            tr!("The server crashes, and loses its queue."),
            tr!("event" => "crash"),
        )
    } else if before.down && !after.down {
        cue(
            CueKind::Restart,
            tr!("The server restarts with an empty queue."),
            tr!("event" => "restart"),
        )
    } else if after.load != before.load {
        let text = tr!("The load changes to {count} request per second."
            | "The load changes to {count} requests per second." % whole(after.load));
        cue(CueKind::NewLoad, &text, tr!("new load"))
    } else if after.capacity != before.capacity {
        let text = tr!("The capacity changes to {count} request per second."
            | "The capacity changes to {count} requests per second." % whole(after.capacity));
        cue(CueKind::NewCapacity, &text, tr!("new capacity"))
    } else {
        None
    }
}

/// Returns the cue for an outage that starts at the first of `later`, with the effect that it has.
fn outage_cue(params: &Load, later: &[Sample]) -> Cue {
    let start = &later[0];
    let during = &later[..later.iter().take_while(|it| it.conditions.outage).count()];
    // An attempt that times out after the first of these samples was sent during the outage.
    let overdue = &during[during.partition_point(|it| it.at < start.at + params.timeout)..];
    let has =
        |total| overdue.last().is_some_and(|last| last.total(total) > overdue[0].total(total));
    if !has(Total::TimedOut) {
        return Cue::new(
            CueKind::Outage,
            start.at,
            tr!("A network outage holds back all requests."),
        );
    }
    let text = match has(Total::Retried) {
        true => tr!("A network outage holds back all requests, so clients time out and retry."),
        false => tr!("A network outage holds back all requests, so clients time out."),
    };
    Cue::new(CueKind::Outage, start.at, text).stating(fact(FactKind::HeldPastTimeout, start))
}

/// The kind of a state, its sentence, and up to two recorded causes.
type Diagnosis = (CueKind, &'static str, [Option<Cause>; 2]);

/// Describes the state of the requests at the last of `samples`.
fn diagnosis(finding: Finding, params: &Load, samples: &[Sample]) -> Diagnosis {
    let last = &samples[samples.len() - 1];
    let only = |kind, sentence: &str| [Some(Cause::new(fact(kind, last), sentence)), None];
    match finding {
        Finding::Unreachable => {
            let cause = only(FactKind::Unreachable, tr!("The clients cannot reach the server."));
            (CueKind::Unreachable, tr!("No request can succeed."), cause)
        }
        Finding::BreakerOpen => {
            let sentence =
                tr!("The circuit breaker keeps them from the server, except for trial calls.");
            (
                CueKind::RequestsStopped,
                tr!("New requests fail at once."),
                only(FactKind::BreakerStops, sentence),
            )
        }
        Finding::Paused => {
            let text = if last.unfinished() > 0 && last.total(Total::Retried) > 0 {
                tr!(
                    "No new requests arrive. Only retries of earlier requests can add to the queue."
                )
            } else {
                tr!("No new requests arrive.")
            };
            (CueKind::RequestsPaused, text, [None, None])
        }
        Finding::Failing => failure_diagnosis(params, samples),
        Finding::NoAnswer => {
            (CueKind::NoSuccess, tr!("No request has succeeded in the last second."), [None, None])
        }
        Finding::Retrying => {
            let text = tr!(
                "Some requests succeed. Many other clients have had no answer yet, and are still \
             retrying."
            );
            (CueKind::ClientsRetrying, text, [None, None])
        }
        Finding::Succeeding => {
            let cause = if !last.has_backlog(params) {
                only(
                    FactKind::ShortQueue,
                    tr!("The queue is short enough for answers to come in time."),
                )
            } else if params.order == QueueOrder::Newest {
                let sentence = tr!(
                    "The server takes the newest request first, so a backlog does not delay it."
                );
                only(FactKind::NewestFirst, sentence)
            } else {
                let text = tr!("Requests still succeed, but the server has a long queue.");
                return (CueKind::RequestsSucceed, text, [None, None]);
            };
            (CueKind::RequestsSucceed, tr!("Requests succeed."), cause)
        }
    }
}

/// Describes requests that fail although the server is reachable: how they fail, and what keeps the
/// server busy.
fn failure_diagnosis(params: &Load, samples: &[Sample]) -> Diagnosis {
    let last = &samples[samples.len() - 1];
    let has = |total| sample::has_recent(samples, total);
    let cause = |kind, sentence: &str| Some(Cause::new(fact(kind, last), sentence));
    let is_late =
        params.order == QueueOrder::Oldest && last.has_backlog(params) && has(Total::Late);
    let symptom = if is_late {
        cause(
            FactKind::LongQueue,
            tr!("The queue is so long that answers come after the clients' timeout."),
        )
    } else if has(Total::Rejected) {
        cause(FactKind::QueueFull, tr!("The server has discarded requests from a full queue."))
    } else if has(Total::Late) {
        cause(FactKind::LateAnswers, tr!("Answers arrive after the clients' timeout."))
    } else {
        None
    };
    let pressure = if symptom.is_none() {
        None
    } else if sample::has_collapsed(samples, params) {
        cause(
            FactKind::Contention,
            tr!("The waiting requests cost the server most of its capacity."),
        )
    } else if sample::is_overloaded(samples, params) {
        cause(FactKind::Overloaded, tr!("The server cannot keep up with the new requests."))
    } else if is_late && has(Total::Retried) {
        cause(FactKind::Retries, tr!("The clients retry, and their retries add to the queue."))
    } else {
        None
    };
    (CueKind::RequestsFail, tr!("Requests fail."), [symptom, pressure])
}

/// Returns the plain answer to "Why?".
pub fn reason(finding: Finding, run: &LoadRun, now: Time) -> Reason {
    let (kind, text, causes) = diagnosis(finding, run.params(), run.samples(now));
    let targets = vec![ModesTarget::Queue.into(), ModesTarget::Curve("goodput").into()];
    causes.into_iter().fold(Reason::new(kind.id(), text, targets), Reason::because)
}
