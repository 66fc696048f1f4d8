//! The remarks about a store's random crashes, which follow the cue of a response.

use crate::cluster::{Circumstance, ClientOperation, ClusterReport};
use diagram_kit::parts::text::list;
use i18n::tr;
use machine::{NodeSet, Time};
use protocols::store::reason::Obstacle;
use scene::number::duration;
use sim::LossReason;

/// Returns the names of the replicas that have crashed by the time `at`, if there are any. Some may
/// have restarted long ago, so a text must not present them as a cause.
pub fn crashed_by(report: &ClusterReport<'_>, at: Time) -> Option<String> {
    let crashed = report.crashed_servers(at);
    (!crashed.is_empty()).then(|| list(report.names, crashed))
}

/// Returns the remark for an answered request, if an earlier attempt failed for lack of crashed
/// replicas. It names only those replicas.
pub fn delay(report: &ClusterReport<'_>, request: &ClientOperation) -> Option<String> {
    let (_, failure) = report.request(request).failures().next_back()?;
    let down = match failure.circumstance {
        Circumstance::Crashed => NodeSet::from_iter([failure.node]),
        Circumstance::Lost(hop, LossReason::Down) => NodeSet::from_iter([hop.to]),
        Circumstance::Obstacle(Obstacle::TooFewReplies(_, spare), silence)
            if silence.servers().len() > spare.into() =>
        {
            silence.down
        }
        _ => return None,
    };
    let (names, count) = (list(report.names, down), down.len());
    let time = duration((request.ended? - request.invoked).as_us());
    (count > 0).then(|| {
        tr!("{names} was down during an earlier attempt, and the request took {time}."
            | "{names} were down during an earlier attempt, and the request took {time}." % count)
    })
}

/// Returns the remark for a run with random crashes, before the first of them.
pub fn before_first_crash() -> String {
    tr!("Crashes come at random times, and none has happened yet.").to_owned()
}
