//! Counts the attempts of a failed request by the way in which each has ended.

use crate::cluster::record::{Circumstance, Failure};
use diagram_kit::parts::text::series;
use i18n::tr;
use protocols::store::reason::Obstacle;
use sim::LossReason;

/// The last event of a failed attempt, without its processes.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Ending {
    RequestLost,
    AnswerLost,
    Blocked,
    Down,
    Crashed,
    Paused,
    InFlight,
    NoLeader,
    TooFewReplies,
    Degraded,
    /// A running replica had the request, and has refused it or kept it waiting for another reason.
    NotServed,
}

impl Ending {
    fn of(failure: Option<Failure>) -> Self {
        let Some(failure) = failure else { return Self::NotServed };
        match failure.circumstance {
            Circumstance::Lost(_, LossReason::Cut) => Self::Blocked,
            Circumstance::Lost(_, LossReason::Down) => Self::Down,
            Circumstance::Crashed => Self::Crashed,
            Circumstance::Lost(hop, _) if hop.is_answer => Self::AnswerLost,
            Circumstance::Lost(..) => Self::RequestLost,
            Circumstance::Paused => Self::Paused,
            Circumstance::InFlight(_) => Self::InFlight,
            Circumstance::Obstacle(..) if failure.is_leaderless() => Self::NoLeader,
            Circumstance::Obstacle(Obstacle::TooFewReplies(..), _) => Self::TooFewReplies,
            Circumstance::Obstacle(Obstacle::MinorityMode, _) => Self::Degraded,
            Circumstance::Obstacle(..) => Self::NotServed,
        }
    }

    fn label(self, count: usize) -> String {
        match self {
            Self::RequestLost => tr!("request lost ({count})"),
            Self::AnswerLost => tr!("answer lost ({count})"),
            Self::Blocked => tr!("blocked by the partition ({count})"),
            Self::Down => tr!("replica down ({count})"),
            Self::Crashed => tr!("crash before the answer ({count})"),
            Self::Paused => tr!("replica paused ({count})"),
            Self::InFlight => tr!("still in flight ({count})"),
            Self::NoLeader => tr!("no leader ({count})"),
            Self::TooFewReplies => tr!("too few replies ({count})"),
            Self::Degraded => tr!("degraded mode ({count})"),
            Self::NotServed => tr!("not served ({count})"),
        }
    }
}

/// Returns a sentence that counts the attempts with each ending, in order of their first occurrence.
pub(super) fn describe_attempts(failures: &[Option<Failure>]) -> String {
    let mut counts: Vec<(Ending, usize)> = Vec::new();
    for ending in failures.iter().copied().map(Ending::of) {
        match counts.iter_mut().find(|(counted, _)| *counted == ending) {
            Some((_, count)) => *count += 1,
            None => counts.push((ending, 1)),
        }
    }
    let endings = series(counts.into_iter().map(|(ending, count)| ending.label(count)).collect());
    tr!("{count} attempt failed: {endings}."
        | "{count} attempts failed: {endings}." % failures.len())
}
