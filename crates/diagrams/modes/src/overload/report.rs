//! The verdict, the metrics, the result and the text forms of a run of the busy server.
//!
//! All derive from *samples*: snapshots of running totals, taken ten times a second. *Goodput* is
//! the rate of requests that are answered in time. In a *retry storm*, retries keep the server
//! overloaded. A storm that outlasts an outage is a *metastable failure*.

use super::finding::Finding;
use super::params::{ClientBreaker, Load, QueueOrder};
use super::run::LoadRun;
use super::sample::{self, Sample, Total, per_second};
use figure::{
    Claim, Headline, Mark, MarkKind, Metric, TextAlternative, Tone, Verdict, VerdictStatus,
    sentences,
};
use i18n::{tr, translate};
use machine::{Ratio, Time};
use scene::number;

/// The claim that at least 90 % of the requests succeed.
pub const SERVING: Claim = ("serving", tr!(const "requests succeed"));

/// The time for which requests must succeed before the server counts as recovered.
const RECOVERY_MIN: Time = Time::s(1);
/// The largest number of rows in the text alternative.
const TABLE_ROWS_MAX: usize = 13;

/// Formats the rate of a total over the last second of `samples`.
fn rate_text(samples: &[Sample], total: Total) -> String {
    number::decimal(sample::rate(samples, total), 0)
}

/// Checks the share of the requests that succeeded in the last second.
pub fn verdict(run: &LoadRun, now: Time) -> Verdict {
    let (samples, last) = (run.samples(now), run.sample(now));
    let explanation = tr!(
        "In the last second, {count} request succeeded, and clients gave up on {failed}."
            | "In the last second, {count} requests succeeded, and clients gave up on {failed}."
                % (sample::rate(samples, Total::Succeeded) + 0.5) as u64,
        failed = rate_text(samples, Total::Failed),
    );
    let (id, holds_label) = SERVING;
    if last.is_failing() {
        return Verdict::new(id, tr!("requests fail"), VerdictStatus::Violated, explanation);
    }
    let tested = sample::rate(samples, Total::Succeeded) > 0.0;
    Verdict::new(id, translate(holds_label), VerdictStatus::Holds, explanation)
        .waiting_unless(tested, tr!("No request has ended in the last second."))
}

/// Returns the number of requests that succeeded in the second before `now`.
pub fn goodput(run: &LoadRun, now: Time) -> f64 {
    sample::rate(run.samples(now), Total::Succeeded)
}

/// Returns the time from the end of the last outage until requests first stopped failing. Later
/// dips do not count, because a server near its capacity has them without any outage.
fn recovery_time(samples: &[Sample]) -> Option<Time> {
    let last = samples.last()?;
    let outage_end =
        last.outage_end.filter(|_| last.conditions.is_reachable() && !last.is_failing())?;
    let after_outage = &samples[samples.partition_point(|sample| sample.at < outage_end)..];
    let mut periods = after_outage.chunk_by(|a, b| a.is_failing() == b.is_failing());
    let is_recovery = |period: &&[Sample]| {
        let (from, to) = (period[0].at, period[period.len() - 1].at);
        // The failures of a short outage appear only after its end, when the last retry times out.
        let is_first = from == after_outage[0].at;
        let min_length = if is_first { RECOVERY_MIN * 3 } else { RECOVERY_MIN };
        let is_ongoing = to == last.at;
        !period[0].is_failing() && (is_ongoing || to - from >= min_length)
    };
    let recovery = periods.find(is_recovery)?;
    let last_failure = recovery[0].last_failing.unwrap_or(outage_end);
    Some(last_failure.saturating_sub(outage_end))
}

/// Returns the metrics up to `now`.
pub fn metrics(run: &LoadRun, now: Time) -> Vec<Metric> {
    let (samples, last) = (run.samples(now), run.sample(now));
    let rate = |id, label, total| {
        Metric::new(id, label, Some(sample::rate(samples, total))).unit(tr!("requests/s"))
    };
    let (succeeded, served) = (last.total(Total::Succeeded), last.total(Total::Served));
    let ended = succeeded + last.total(Total::Failed);
    let response = last.total(Total::ResponseTime) as f64 / succeeded as f64;
    let mean_queue = last.total(Total::QueueTime) as f64 / last.at.as_us() as f64;
    let rejected = (last.total(Total::Rejected), last.total(Total::Arrived));
    vec![
        rate("goodput", tr!("goodput"), Total::Succeeded),
        rate("sent", tr!("sent, with retries"), Total::Sent),
        Metric::count("queued", tr!("requests in the queue"), last.queued),
        Metric::s("recovery", tr!("recovery time"), recovery_time(samples)).decimals(1),
        Metric::percent("succeeded", tr!("successful requests"), (succeeded, ended)).decimals(1),
        Metric::ms("response", tr!("mean response time"), Some(response)).decimals(1),
        Metric::new("mean-queue", tr!("mean queue length"), Some(mean_queue)).decimals(1),
        Metric::percent("rejected", tr!("rejected by the server"), rejected).decimals(1),
        Metric::percent("wasted", tr!("wasted work"), (served - succeeded, served)).decimals(1),
        Metric::count("stopped", tr!("calls stopped by a breaker"), last.total(Total::Stopped)),
        Metric::count("over-budget", tr!("retries over budget"), last.total(Total::OverBudget)),
        Metric::count("unfinished", tr!("unfinished requests"), last.unfinished()),
    ]
}

/// Returns true if the clients would exceed the capacity for as long as all their attempts fail.
fn retries_sustain_overload(params: &Load, samples: &[Sample]) -> bool {
    // The mean number of retries per request. A budget below 100 % limits it to a fraction.
    let mut retries = params.retries as f64;
    if params.budget != Ratio::ONE {
        retries = retries.min(params.budget.as_f64());
    }
    let mut request_rate = per_second(samples[samples.len() - 1].conditions.load);
    if params.has_fixed_population() {
        // A client alternates between idling and a request with all its timeouts and backoffs.
        let backoff_seconds: f64 = (0..params.retries)
            .map(|retry| {
                let probability = (retries - retry as f64).clamp(0.0, 1.0);
                params.full_backoff(retry).as_s_f64() * probability
            })
            .sum();
        // On average, jitter removes half of the random share of a backoff.
        let busy_seconds = (1.0 + retries) * params.timeout.as_s_f64()
            + backoff_seconds * (1.0 - params.jitter.as_f64() / 2.0);
        // A client idles for `population / request_rate` seconds, and the rate falls to the share
        // of its time that it spends idle.
        request_rate /= 1.0 + request_rate * busy_seconds / params.population as f64;
    }
    request_rate * (1.0 + retries) >= sample::effective_capacity(samples, params)
}

/// Returns the title of a result in which requests fail, and the first sentence about it.
fn failure(params: &Load, samples: &[Sample]) -> (Headline, String) {
    let last = &samples[samples.len() - 1];
    let titled = |title| Headline::new(Tone::Violated, title, "");
    let capacity = number::decimal(sample::effective_capacity(samples, params), 0);
    let is_storm = params.order == QueueOrder::Oldest
        && last.has_backlog(params)
        && last.total(Total::Retried) > 0
        && retries_sustain_overload(params, samples);
    match last.outage_end {
        _ if sample::has_collapsed(samples, params) => (
            titled(tr!("Capacity collapsed")).plainly(tr!("The server slowed down")),
            tr!("Contention cut the capacity to {capacity}/s."),
        ),
        _ if sample::is_overloaded(samples, params) => {
            let load = number::decimal(sample::offered_load(samples, params), 0);
            (
                titled(tr!("Overloaded")).plainly(tr!("Too many requests arrive")),
                tr!("The load is {load}/s, and the capacity {capacity}/s."),
            )
        }
        Some(end) if is_storm && params.breaker == ClientBreaker::None => {
            let since = number::duration((last.at - end).as_us());
            (
                titled(tr!("Metastable failure")).plainly(tr!("Retries prolong the outage")),
                tr!("The outage ended {since} ago."),
            )
        }
        _ if is_storm => (
            titled(tr!("Retry storm")).plainly(tr!("Retries flood the server")),
            describe_queue(last),
        ),
        // The queue's present length says nothing about the moments at which it was full.
        _ if sample::has_recent(samples, Total::Rejected) => {
            (titled(tr!("Requests fail")), tr!("The queue limit is {limit}.", limit = params.queue))
        }
        _ => (titled(tr!("Requests fail")), describe_queue(last)),
    }
}

fn describe_queue(sample: &Sample) -> String {
    tr!("The queue holds {count} request." | "The queue holds {count} requests." % sample.queued)
}

/// Returns the main result at `now`.
pub fn headline(finding: Finding, run: &LoadRun, now: Time) -> Headline {
    let (params, samples, last) = (run.params(), run.samples(now), run.sample(now));
    let (sent, goodput) = (rate_text(samples, Total::Sent), rate_text(samples, Total::Succeeded));
    let rates = tr!("Clients send {sent} requests/s, and goodput is {goodput}/s.");
    let (queue, recovery) = (describe_queue(last), recovery_time(samples).unwrap_or(Time::ZERO));
    let (tone, title, sentence) = match finding {
        Finding::BreakerOpen => {
            let sentence = sentences(tr!("The breaker stops requests."), &queue);
            (Tone::Measured, tr!("Circuit breaker open"), sentence)
        }
        Finding::Unreachable => {
            (Tone::Measured, tr!("Outage"), sentences(tr!("The server is unreachable."), &rates))
        }
        Finding::Paused => (
            Tone::Measured,
            tr!("Requests paused"),
            sentences(tr!("No new requests arrive."), &queue),
        ),
        Finding::Failing => {
            let (headline, state) = failure(params, samples);
            let sentence = sentences(&state, &rates);
            return Headline { sentence, ..headline }.explained_by(SERVING.0);
        }
        Finding::NoAnswer => {
            let sentence = tr!("No request has succeeded in the last second.");
            (Tone::Waiting, tr!("No answer yet"), sentence.to_owned())
        }
        Finding::Retrying => {
            let sentence = tr!("Goodput is {goodput}/s, but {count} client is still retrying."
                | "Goodput is {goodput}/s, but {count} clients are still retrying."
                    % last.retrying);
            (Tone::Measured, tr!("Many clients still wait"), sentence)
        }
        Finding::Succeeding if recovery > Time::ZERO => {
            let time = number::duration(recovery.as_us());
            let sentence = if params.order == QueueOrder::Newest {
                tr!("Failures subsided {time} after the outage. Goodput is {goodput}/s.")
            } else if params.has_fixed_population() {
                let waiting = last.unfinished();
                tr!("Goodput returned {time} after the outage. Clients still waiting: {waiting}.")
            } else {
                tr!("Goodput returned {time} after the outage, and is now {goodput}/s.")
            };
            (Tone::Holds, tr!("Recovered"), sentence)
        }
        Finding::Succeeding => (Tone::Holds, tr!("Requests succeed"), sentences(&queue, &rates)),
    };
    let (verdict_id, _) = SERVING;
    Headline::new(tone, title, sentence).explained_by(verdict_id)
}

/// Returns the timeline marks for the start and the end of each outage.
pub fn marks(run: &LoadRun, now: Time) -> Vec<Mark> {
    let mut marks = Vec::new();
    let mut outage = false;
    for sample in run.samples(now) {
        if sample.conditions.outage != outage {
            outage = !outage;
            let (kind, label) = match outage {
                true => (MarkKind::Cut, tr!("the outage starts")),
                false => (MarkKind::Heal, tr!("the outage ends")),
            };
            marks.push(Mark { at: sample.at.min(now), kind, label: label.to_owned() });
        }
    }
    marks
}

/// Returns the charts as a table of evenly spaced samples, which ends at `now`.
pub fn text_alternative(run: &LoadRun, now: Time) -> TextAlternative {
    let samples = run.samples(now);
    let step = samples.len().div_ceil(TABLE_ROWS_MAX);
    let mut rows = Vec::new();
    for last in ((samples.len() - 1) % step..samples.len()).step_by(step) {
        let (until, sample) = (&samples[..=last], &samples[last]);
        rows.push(vec![
            number::duration(sample.at.as_us()),
            rate_text(until, Total::Requests),
            rate_text(until, Total::Sent),
            rate_text(until, Total::Succeeded),
            sample.queued.to_string(),
            if sample.conditions.is_reachable() { tr!("no") } else { tr!("yes") }.to_owned(),
        ]);
    }
    let header = [
        tr!("Time"),
        tr!("New requests/s"),
        tr!("Sent/s"),
        tr!("Goodput/s"),
        tr!("Queue length"),
        tr!("Outage"),
    ];
    let caption = tr!("Request rates and queue length over time").to_owned();
    TextAlternative { caption, header: header.map(str::to_owned).to_vec(), rows }
}
