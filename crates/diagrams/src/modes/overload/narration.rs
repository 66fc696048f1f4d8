//! Narrates a run of the busy server, and answers "Why?".
//!
//! The run is a series of *samples*, which are snapshots at regular intervals. A *cue* (a timed
//! sentence) marks each change of the conditions, each opening of the circuit breaker, and each
//! lasting change between failure and success.

use super::params::{Load, QueueOrder};
use super::report::requests_text;
use super::run::LoadRun;
use super::sample::{self, Conditions, Sample, per_second};
use crate::modes::target::ModesTarget;
use figure::{Cue, Reason};
use machine::{Ratio, Time};
use scene::number;

/// The number of samples for which requests must keep failing or succeeding to get a cue. A server
/// near its capacity alternates between the two.
const STEADY_SAMPLES: usize = 20;

fn rate_text(thousandths: u64) -> String {
    number::decimal(per_second(thousandths), 0)
}

/// Returns the sentences that narrate the run up to `now`. Each lasts until the next.
pub fn narrate(run: &LoadRun, now: Time) -> Vec<Cue> {
    let (params, samples) = (run.params(), run.samples(now));
    let mut cues = vec![Cue::new(Time::ZERO, introduction(params))];
    let (mut is_reported_failing, mut was_breaker_open) = (false, false);
    for (index, pair) in samples.windows(2).enumerate() {
        let (before, sample) = (&pair[0], &pair[1]);
        cues.extend(change_cue(params, before.conditions, sample));
        if sample.breaker_open && !was_breaker_open {
            let text = "The circuit breaker opens, because too many calls have failed. It stops new requests.";
            cues.push(Cue::new(sample.at, text).named("breaker opens"));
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
                let name = match is_reported_failing {
                    true => "requests fail",
                    false if sample.has_many_retrying(params) => "goodput returns",
                    false => "recovered",
                };
                let (state, cause) = diagnosis(params, so_far);
                cues.push(Cue::new(sample.at, format!("{state} {cause}")).named(name).outcome());
            }
        }
    }
    let ends: Vec<Time> = cues.iter().skip(1).map(|cue| cue.at).chain([now]).collect();
    cues.into_iter().zip(ends).map(|(cue, end)| cue.until(end)).collect()
}

fn introduction(params: &Load) -> String {
    let limit = if params.contention == Ratio::ZERO { "" } else { "up to " };
    let clients = match params.has_fixed_population() {
        true => "each client has at most one request outstanding".to_owned(),
        false => format!("its clients send about {}", rate_text(params.load)),
    };
    let capacity = requests_text(&rate_text(params.capacity));
    format!("One server can answer {limit}{capacity} per second, and {clients}.")
}

/// Returns the cue for a change of the conditions since `before`.
fn change_cue(params: &Load, before: Conditions, sample: &Sample) -> Option<Cue> {
    let after = sample.conditions;
    let (text, name) = if after.outage && !before.outage {
        let effect = if has_retries(params) { "time out and retry" } else { "time out" };
        (format!("A network outage holds back all requests, so clients {effect}."), "outage")
    } else if before.outage && !after.outage {
        ("The outage ends, and the delayed requests arrive together.".to_owned(), "outage ends")
    } else if after.down && !before.down {
        ("The server crashes, and loses its queue.".to_owned(), "crash")
    } else if before.down && !after.down {
        ("The server restarts with an empty queue.".to_owned(), "restart")
    } else if after.load != before.load {
        (
            format!("The load changes to {} per second.", requests_text(&rate_text(after.load))),
            "new load",
        )
    } else if after.capacity != before.capacity {
        (
            format!(
                "The capacity changes to {} per second.",
                requests_text(&rate_text(after.capacity))
            ),
            "new capacity",
        )
    } else {
        return None;
    };
    Some(Cue::new(sample.at, text).named(name))
}

fn has_retries(params: &Load) -> bool {
    params.retries > 0 && params.budget != Ratio::ZERO
}

/// Returns a sentence about the state of the requests, and a sentence about its cause.
fn diagnosis(params: &Load, samples: &[Sample]) -> (&'static str, &'static str) {
    const LATE: &str = "The queue is so long that answers come after the clients' timeout.";
    let last = &samples[samples.len() - 1];
    let conditions = last.conditions;
    let is_newest_first = params.order == QueueOrder::Newest;
    let has_backlog = !is_newest_first && last.has_backlog(params);
    if !conditions.is_reachable() {
        ("No request can succeed.", "The clients cannot reach the server.")
    } else if last.breaker_open {
        (
            "Requests fail at once.",
            "The circuit breaker keeps them from the server, so its queue drains.",
        )
    } else if conditions.load == 0 && last.unfinished() > 0 && has_retries(params) {
        ("No new requests arrive.", "Only retries of earlier requests can add to the queue.")
    } else if conditions.load == 0 {
        ("No new requests arrive.", "The server can therefore drain its queue.")
    } else if !last.is_failing() && last.has_many_retrying(params) {
        (
            "Some requests succeed.",
            "Many other clients have had no answer yet, and are still retrying.",
        )
    } else if !last.is_failing() && is_newest_first {
        (
            "Requests succeed.",
            "The server takes the newest request first, so a backlog does not delay it.",
        )
    } else if !last.is_failing() {
        ("Requests succeed.", "The queue is short enough for answers to come in time.")
    } else if sample::has_collapsed(samples, params) {
        (
            "Requests fail.",
            "The waiting requests slow the server down, so it has lost most of its capacity.",
        )
    } else if sample::is_overloaded(samples, params) {
        (
            if has_backlog { LATE } else { "Requests fail." },
            "The server cannot keep up with the new requests.",
        )
    } else if has_backlog
        && has_retries(params)
        && params.has_fixed_population()
        && params.backoff > Time::ZERO
    {
        (LATE, "Backoff slows the retries of the waiting clients.")
    } else if has_backlog && has_retries(params) {
        (LATE, "The clients retry, and their retries add to the queue.")
    } else if has_backlog {
        (LATE, "Only the spare capacity drains it.")
    } else {
        ("Over a tenth of the requests fail.", "They time out, or find the queue full.")
    }
}

/// Returns the plain answer to "Why?".
pub fn reason(run: &LoadRun, now: Time) -> Reason {
    let (state, cause) = diagnosis(run.params(), run.samples(now));
    let targets = vec![ModesTarget::Queue.into(), ModesTarget::Curve("goodput").into()];
    Reason::new(format!("{state} {cause}"), targets)
}
