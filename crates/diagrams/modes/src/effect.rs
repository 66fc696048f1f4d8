//! Finds how a replica's late detection has affected the requests that it handled.

use super::periods::{self, ModePeriod};
use protocols::store::client::Outcome;
use protocols::store::modes::Mode;
use protocols::store::reason::Obstacle;
use store_kit::cluster::{Circumstance, ClientOperation, ClusterReport};

/// The recorded treatment of a request. An earlier variant takes precedence.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Effect {
    /// The replica refused a request before it degraded.
    EarlyRefusal,
    /// The replica refused a request because it had degraded.
    Refusal,
    /// The replica refused a request because it had degraded, but the client never learned that.
    UnheardRefusal,
    /// The replica answered a read with a stale value.
    StaleRead,
    /// The replica served a request while it was degraded.
    Answer,
}

impl Effect {
    /// Returns the effect so far at the replica that degraded at the end of the period `late`.
    pub fn of(report: &ClusterReport<'_>, late: &ModePeriod) -> Option<Self> {
        let has_ended = |it: &&ClientOperation| {
            it.ended.is_some_and(|at| (late.start..=report.now).contains(&at))
        };
        let own = report.operations().iter().filter(has_ended);
        own.filter_map(|request| Self::of_request(report, late, request)).min()
    }

    fn of_request(
        report: &ClusterReport<'_>,
        late: &ModePeriod,
        request: &ClientOperation,
    ) -> Option<Self> {
        if request.answered_by(report.now) {
            let is_degraded =
                |at| at >= late.end && periods::mode_at(report, late.server, at) == Mode::Minority;
            let is_own = report.request(request).attempts().all(|it| it.server == late.server);
            if is_own && request.stale.is_some() {
                return Some(Self::StaleRead);
            }
            let is_served = is_own && is_degraded(request.invoked) && is_degraded(request.ended?);
            return is_served.then_some(Self::Answer);
        }
        let failure = report.failure(request).filter(|it| it.node == late.server)?;
        match failure.circumstance {
            Circumstance::Obstacle(Obstacle::MinorityMode, _) if failure.at >= late.end => {
                let is_heard = request.outcome == Some(Outcome::Refused);
                Some(if is_heard || !failure.is_refusal_lost {
                    Self::Refusal
                } else {
                    Self::UnheardRefusal
                })
            }
            Circumstance::Obstacle(..) if request.outcome == Some(Outcome::Refused) => {
                (late.start..late.end).contains(&failure.at).then_some(Self::EarlyRefusal)
            }
            _ => None,
        }
    }
}
