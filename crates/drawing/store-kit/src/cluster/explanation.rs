//! Explains a failed request that latency, message loss or random crashes have caused.
//!
//! The store diagrams share their parameter groups, so settings are looked up by their link keys.
//! An explanation has a cause and may have a *cure*: a button that changes some settings.

use super::analysis::ClientOperation;
use super::config::{Run, latency};
use super::elections::Elections;
use super::record::{Circumstance, Failure, StoreEvent};
use super::report::ClusterReport;
use super::store::ObservableStore;
use figure::{Cure, Explanation, FactKind};
use i18n::tr;
use machine::Time;
use params::{Parameters, Spec};
use protocols::store::client::Outcome;
use protocols::store::reason::Obstacle;
use scene::number::duration;

/// The largest number of round trips that a request needs.
const ROUND_TRIPS_MAX: u64 = 4;

/// The multiple to which a suggested duration is rounded up, in microseconds.
const ROUNDING_US: u64 = 100_000;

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

/// Explains a failed request by the latency, the random crashes or the message loss, if its
/// recorded causes name that fault. The answer to "Why?" states the same causes.
pub fn explain_failure<S: ObservableStore>(
    params: &impl Parameters,
    run: &Run<S>,
    report: &ClusterReport<'_>,
    request: &ClientOperation,
) -> Option<Explanation> {
    use FactKind as F;
    let (failure, round_trip) = (report.failure(request)?, latency(run) * 2);
    let causes = report.cause(request)?.basis.causes;
    let states = |kinds: &[FactKind]| causes.iter().any(|it| kinds.contains(&it.kind));
    // No setting helps against these faults.
    if report.is_stopped_by_partition(request) || states(&[F::PeersPaused, F::ServerPaused]) {
        return None;
    }
    let active =
        |key, kinds: &[FactKind]| setting(params, key).filter(|(_, it)| *it > 0 && states(kinds));
    let crashes =
        active("crash", &[F::PeersDown, F::ReceiverDown, F::ServerCrashed, F::NoMajority]);
    // A lost refusal turns a quick failure into a timeout, and costs the client a retry.
    let lacks_refusal = failure.is_refusal_lost && request.outcome != Some(Outcome::Refused);
    let loss = active("loss", &[F::MessagesLost, F::RequestLost])
        .or_else(|| setting(params, "loss").filter(|(_, it)| *it > 0 && lacks_refusal));
    let slowness = || match failure.circumstance {
        _ if failure.is_leaderless() => explain_slow_votes(params, round_trip, report),
        _ if states(&[F::PeersSlow, F::InFlight]) => {
            let cause = describe_slowness(failure, round_trip, report.timeout)?;
            let settings = longer_timeout_settings(params, round_trip, Time::ZERO);
            Some(Explanation { cause, cure: cure(tr!("Raise the request timeout"), settings) })
        }
        _ => None,
    };
    slowness().or_else(|| Some(explain_crashes(crashes?.0))).or_else(|| Some(explain_loss(loss?)))
}

/// Explains a request that fails because the network loses messages.
fn explain_loss((spec, loss): (&'static Spec, u64)) -> Explanation {
    let cause = tr!(
        "The network loses {share} of all messages, so requests time out or are refused.",
        share = spec.display(loss),
    );
    Explanation { cause, cure: cure(tr!("Remove the message loss"), [(spec.id, spec.text(0))]) }
}

/// Describes how a slow network made a request fail, unless the timeout leaves ample time.
fn describe_slowness(failure: Failure, round_trip: Time, timeout: Time) -> Option<String> {
    let (trip, wait) = (duration(round_trip.as_us()), duration(timeout.as_us()));
    if round_trip >= timeout {
        Some(describe_short_timeout(round_trip, timeout))
    } else if round_trip * ROUND_TRIPS_MAX < timeout {
        None
    } else if matches!(failure.circumstance, Circumstance::Obstacle(Obstacle::Suspects(_), _)) {
        Some(tr!(
            "A round trip now takes {trip}. Coordinators suspect healthy replicas before their \
             replies arrive, and refuse requests."
        ))
    } else {
        Some(tr!(
            "The slowest requests need several round trips of {trip}, but a client waits only \
                 {wait} for each attempt."
        ))
    }
}

fn describe_short_timeout(round_trip: Time, timeout: Time) -> String {
    let (trip, wait) = (duration(round_trip.as_us()), duration(timeout.as_us()));
    tr!("A round trip now takes {trip}, but a client waits only {wait} for each attempt. \
         A slow network looks like a partition.")
}

/// Explains a timeout for which a store has recorded no cause, if no round trip fits into the time
/// that a client waits.
pub fn explain_short_timeout<S: ObservableStore>(
    params: &impl Parameters,
    run: &Run<S>,
    report: &ClusterReport<'_>,
    request: &ClientOperation,
) -> Option<Explanation> {
    let round_trip = latency(run) * 2;
    let is_too_slow = request.outcome == Some(Outcome::Unknown) && round_trip >= report.timeout;
    (is_too_slow && report.cause(request).is_none() && !report.was_partitioned()).then(|| {
        let settings = longer_timeout_settings(params, round_trip, Time::ZERO);
        let cause = describe_short_timeout(round_trip, report.timeout);
        Explanation { cause, cure: cure(tr!("Raise the request timeout"), settings) }
    })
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

/// Returns true if most elections have failed, although no partition or outage has hindered them.
#[must_use]
pub fn do_elections_fail(report: &ClusterReport<'_>) -> bool {
    let elections = Elections::of(report.record, report.now);
    let outages = report.record.outages(report.now);
    let is_calm = |at| {
        !report.record.connectivity_at(at).is_partitioned
            && outages.iter().all(|it| !(it.from..it.to).contains(&at))
    };
    let notes = report.record.notes_until(report.now);
    let calm = notes.filter(|it| matches!(it.2, StoreEvent::StartedElection(_)) && is_calm(it.0));
    elections.failed_terms > elections.won && calm.count() as u64 > 2 * elections.won
}

/// Explains elections that fail because a vote takes longer than a fixed election timeout.
fn explain_slow_votes(
    params: &impl Parameters,
    round_trip: Time,
    report: &ClusterReport<'_>,
) -> Option<Explanation> {
    let (_, election_timeout_us) = setting(params, "et").filter(|(spec, it)| !spec.is_auto(*it))?;
    let election_timeout = Time::us(election_timeout_us);
    if round_trip < election_timeout || !do_elections_fail(report) {
        return None;
    }
    let cause = tr!(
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
    Some(Explanation { cause, cure: cure(tr!("Raise the election timeout"), settings) })
}

/// Explains requests that fail because random crashes have hit their replicas.
fn explain_crashes(rate: &'static Spec) -> Explanation {
    let cause = tr!(
        "Replicas now crash and restart. A request can fail if a replica that it needs is down."
    )
    .to_owned();
    Explanation { cause, cure: cure(tr!("Stop the crashes"), [(rate.id, rate.text(0))]) }
}
