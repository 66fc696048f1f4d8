//! Explains the failed requests that latency, message loss or random crashes have caused.
//!
//! The store diagrams share their parameter groups, so settings are looked up by their link keys.
//! An explanation has a cause and may have a *cure*: a button that changes some settings.

use super::analysis::ClientOperation;
use super::config::{Run, latency};
use super::elections::Elections;
use super::report::ClusterReport;
use super::store::ObservableStore;
use figure::{Cure, Explanation};
use machine::Time;
use params::{Kind, Parameters, Spec};
use protocols::store::client::Outcome;
use scene::number::duration;

/// The number of attempts that cures most failures from lost messages.
const MANY_ATTEMPTS: u64 = 5;
/// The downtime that is shorter than a client's timeout.
const SHORT_DOWNTIME: Time = Time::ms(50);

/// The multiple to which a suggested duration is rounded up, in microseconds.
const ROUNDING_US: u64 = 100_000;

/// The failed requests of a run, by their circumstances.
#[derive(Default)]
struct Failures {
    /// The number of requests that have failed.
    failed: usize,
    /// The failed requests that got no answer. The others were refused.
    timeouts: usize,
    /// The failed requests during which no link was cut and no replica was down or paused.
    without_fault: usize,
    /// The failed requests during which the client's own replica was down.
    at_crashed_replica: usize,
}

impl Failures {
    fn of(report: &ClusterReport<'_>) -> Self {
        let outages = report.record.outages(report.now);
        let changes = &report.record.connectivity_changes;
        let mut failures = Self::default();
        for request in report.operations() {
            let (Some(outcome), Some(ended)) = (request.ended_by(report.now), request.ended) else {
                continue;
            };
            if !matches!(outcome, Outcome::Refused | Outcome::Unknown) {
                continue;
            }
            let ClientOperation { invoked, id, .. } = *request;
            let mut overlapping =
                outages.iter().filter(|outage| outage.from <= ended && outage.to >= invoked);
            let change_at_invocation =
                changes.partition_point(|change| change.at <= invoked).saturating_sub(1);
            let was_partitioned = changes[change_at_invocation..]
                .iter()
                .any(|change| change.is_partitioned && change.at <= ended);
            failures.failed += 1;
            failures.timeouts += usize::from(outcome == Outcome::Unknown);
            failures.without_fault +=
                usize::from(!was_partitioned && overlapping.clone().next().is_none());
            let home = report.home(id.client);
            failures.at_crashed_replica +=
                usize::from(overlapping.any(|outage| outage.node == home && outage.is_crash));
        }
        failures
    }
}

/// Returns the description and the value of the parameter with this key, if the diagram has it.
fn setting<P: Parameters>(params: &P, key: &str) -> Option<(&'static Spec, u64)> {
    let index = P::SPECS.iter().position(|spec| spec.id == key)?;
    Some((&P::SPECS[index], params.get(index)))
}

/// Returns the setting that raises a duration to `minimum`, rounded up, unless it is long enough.
pub fn raise_duration(
    params: &impl Parameters,
    key: &str,
    minimum: Time,
) -> Option<(&'static str, String)> {
    let (spec, _) = setting(params, key).filter(|(_, value)| *value < minimum.as_us())?;
    let raised = spec.clamp(minimum.as_us().next_multiple_of(ROUNDING_US));
    Some((spec.id, spec.text(raised)))
}

/// Explains the main cause of a run's failed requests, unless that cause is a planned fault.
/// It tries slow votes, slow requests, message loss and random crashes, in that order.
pub fn explain_failures<S: ObservableStore>(
    params: &impl Parameters,
    run: &Run<S>,
    report: &ClusterReport<'_>,
) -> Option<Explanation> {
    let failures = Failures::of(report);
    let round_trip = latency(run) * 2;
    let loss = setting(params, "loss").filter(|(_, loss)| *loss > 0);
    let timeout = report.timeout;
    if failures.failed == 0 {
        return None;
    }
    if let Some(explanation) = explain_slow_votes(params, round_trip, report) {
        return Some(explanation);
    }
    // A request needs up to four round trips. With loss, only a clear excess counts as the cause.
    let round_trips = if loss.is_some() { 2 } else { 4 };
    let requests_are_too_slow = failures.without_fault > 0 && round_trip * round_trips >= timeout;
    if round_trip >= timeout || requests_are_too_slow {
        let (trip, wait) = (duration(round_trip.as_us()), duration(timeout.as_us()));
        let cause = if round_trip < timeout {
            format!(
                "The slowest requests need several round trips of {trip}, but a client waits only \
                 {wait} for each attempt."
            )
        } else {
            format!(
                "A round trip now takes {trip}, but a client waits only {wait} for each attempt. \
                 A slow network looks like a partition."
            )
        };
        let settings = longer_timeout_settings(params, round_trip, Time::ZERO);
        return Some(Explanation { cause, cure: cure("Raise the request timeout", settings) });
    }
    if let Some((spec, loss)) = loss.filter(|_| failures.timeouts > 0) {
        let cause = format!(
            "The network loses {share} of all messages, so some requests time out or are refused.",
            share = spec.display(loss),
        );
        let attempts = setting(params, "tries").filter(|(_, tries)| *tries < MANY_ATTEMPTS);
        let settings = attempts.map(|(spec, _)| (spec.id, spec.text(MANY_ATTEMPTS)));
        return Some(Explanation { cause, cure: cure("Allow more attempts", settings) });
    }
    explain_crashes(params, &failures)
}

/// Returns a cure, unless it would change no setting.
pub fn cure(
    label: &'static str,
    settings: impl IntoIterator<Item = (&'static str, String)>,
) -> Option<Cure> {
    Some(Cure { label, settings: settings.into_iter().collect() })
        .filter(|cure| !cure.settings.is_empty())
}

/// Returns the settings that let clients wait long enough, in a run that leaves them time for
/// several requests after `start`.
fn longer_timeout_settings(
    params: &impl Parameters,
    round_trip: Time,
    start: Time,
) -> Vec<(&'static str, String)> {
    let timeout = round_trip * 6;
    let Some(longer) = raise_duration(params, "timeout", timeout) else { return Vec::new() };
    [longer].into_iter().chain(raise_duration(params, "len", start + timeout * 3)).collect()
}

/// Explains elections that fail because a vote takes longer than the election timeout.
fn explain_slow_votes(
    params: &impl Parameters,
    round_trip: Time,
    report: &ClusterReport<'_>,
) -> Option<Explanation> {
    let (_, election_timeout_us) = setting(params, "et")?;
    let election_timeout = Time::us(election_timeout_us);
    let elections = Elections::of(report.record, report.now);
    if round_trip < election_timeout || elections.failed_terms <= elections.won {
        return None;
    }
    let cause = format!(
        "A vote takes {trip} to come back, but a candidate gives up after {shortest} to {longest}. \
         Most elections therefore end without a leader.",
        trip = duration(round_trip.as_us()),
        shortest = duration(election_timeout.as_us()),
        longest = duration(election_timeout.as_us() * 2),
    );
    let raised_timeout = round_trip * 3;
    // Clients start after three election timeouts.
    let waits = longer_timeout_settings(params, round_trip, raised_timeout * 3);
    let settings = raise_duration(params, "et", raised_timeout).into_iter().chain(waits);
    Some(Explanation { cause, cure: cure("Raise the election timeout", settings) })
}

/// Explains requests that fail because random crashes have hit their replicas.
fn explain_crashes(params: &impl Parameters, failures: &Failures) -> Option<Explanation> {
    let (_, crash_rate) = setting(params, "crash")?;
    if crash_rate == 0 || failures.at_crashed_replica == 0 {
        return None;
    }
    let cause =
        "Replicas now crash and restart. A request can fail if a replica that it needs is down."
            .to_owned();
    let downtime = setting(params, "down")
        .filter(|(spec, down)| spec.kind == Kind::Duration && *down > SHORT_DOWNTIME.as_us());
    let settings = downtime.map(|(spec, _)| (spec.id, spec.text(SHORT_DOWNTIME.as_us())));
    Some(Explanation { cause, cure: cure("Restart replicas sooner", settings) })
}
