//! Closed forms: how long an operation takes where every message takes half its round trip, none is
//! lost and nobody computes.
//!
//! They take plain round-trip times, from the process that waits to each server, its own being 0.
//! What a run measures without jitter must be equal to the microsecond.

use machine::{NodeId, NodeSet, Time};

/// How long a client waits.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Latency {
    /// For a read.
    pub read: Time,
    /// For a write.
    pub write: Time,
}

/// When those who have answered by then are enough; `None` if all together are not.
///
/// ```
/// use machine::Time;
/// use protocols::latency::wait;
/// let virginia = [0, 68, 227].map(Time::ms); // itself, Dublin, Singapore
/// assert_eq!(wait(&virginia, |answered| answered.len() >= 2), Some(Time::ms(68)));
/// assert_eq!(wait(&virginia, |answered| answered.len() >= 4), None);
/// ```
pub fn wait(round_trips: &[Time], enough: impl Fn(NodeSet) -> bool) -> Option<Time> {
    answers(round_trips, enough).map(|(time, _)| time)
}

/// As [`wait`], with those who have answered: of equally far ones, no more than are needed.
pub fn answers(round_trips: &[Time], enough: impl Fn(NodeSet) -> bool) -> Option<(Time, NodeSet)> {
    let mut servers: Vec<_> = round_trips.iter().copied().zip((0..).map(NodeId)).collect();
    machine::sort(&mut servers);
    let mut answered = NodeSet::default();
    let (time, _) = servers.into_iter().find(|(_, server)| {
        answered.insert(*server);
        enough(answered)
    })?;
    Some((time, answered))
}
