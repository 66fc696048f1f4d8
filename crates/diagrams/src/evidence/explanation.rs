//! Explains why latency or message loss leaves the replicas without a lease.

use super::diagram::Store;
use super::measure::vacant_time;
use super::params::Params;
use crate::kit::cluster::explanation::{cure, explain_failures, raise_duration};
use crate::kit::cluster::{ClusterReport, Run};
use figure::Explanation;
use machine::Ratio;
use scene::number::duration;

/// The number of round trips for which a lease must last to be useful: one to obtain it, one to
/// load the data, and two for requests and a renewal.
const USEFUL_ROUND_TRIPS: u64 = 4;

/// Explains how the settings leave the replicas without a lease, or else why requests fail.
pub fn explanation(
    params: &Params,
    run: &Run<Store>,
    report: &ClusterReport<'_>,
) -> Option<Explanation> {
    let round_trip = params.network.latency * 2;
    let vacant = vacant_time(&report.evidence(), report.now);
    // Leases count as the cause only if nobody held one for at least a quarter of the time.
    if params.is_raft() || vacant * 4 < report.now {
        return explain_failures(params, run, report);
    }
    if params.lease < round_trip * USEFUL_ROUND_TRIPS {
        let cause = format!(
            "A lease lasts {lease}, but obtaining or renewing it takes {trip}. A replica therefore \
             often lacks a lease that it can trust.",
            lease = duration(params.lease.as_us()),
            trip = duration(round_trip.as_us()),
        );
        let lease = round_trip * USEFUL_ROUND_TRIPS;
        let settings = [("lease", lease), ("len", lease * 3)];
        let settings =
            settings.into_iter().filter_map(|(key, minimum)| raise_duration(params, key, minimum));
        return Some(Explanation { cause, cure: cure("Lengthen the lease", settings) });
    }
    if params.network.loss == Ratio::ZERO {
        return explain_failures(params, run, report);
    }
    let cause = "Requests for the lease, grants and renewals get lost. A replica therefore often lacks a lease that it can trust.".to_owned();
    Some(Explanation { cause, cure: None })
}
