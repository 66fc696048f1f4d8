//! Closed-form operation latencies. They assume that every message takes half its round-trip time,
//! that no message is lost and that computation takes no time.
//!
//! The functions take the round-trip times from the waiting process to each server. The time from a
//! process to itself is 0. A simulated run without jitter must match the results to the
//! microsecond.

use machine::{NodeId, NodeSet, Time};

/// The latencies that a client observes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Latency {
    /// The latency of a read.
    pub read: Time,
    /// The latency of a write.
    pub write: Time,
}

/// Returns the earliest time at which the servers that have responded satisfy `enough`, or `None`
/// if even all servers together do not.
///
/// ```
/// use machine::Time;
/// use protocols::latency::quorum_latency;
/// let virginia = [0, 68, 227].map(Time::ms); // itself, Dublin, Singapore
/// assert_eq!(quorum_latency(&virginia, |answered| answered.len() >= 2), Some(Time::ms(68)));
/// assert_eq!(quorum_latency(&virginia, |answered| answered.len() >= 4), None);
/// ```
pub fn quorum_latency(round_trips: &[Time], enough: impl Fn(NodeSet) -> bool) -> Option<Time> {
    fastest_quorum(round_trips, enough).map(|(time, _)| time)
}

/// Returns the time of [`quorum_latency`] and the servers that have responded by then. Of several
/// equally distant servers, the set includes only as many as are needed.
pub fn fastest_quorum(
    round_trips: &[Time],
    enough: impl Fn(NodeSet) -> bool,
) -> Option<(Time, NodeSet)> {
    let mut servers: Vec<_> = round_trips.iter().copied().zip((0..).map(NodeId)).collect();
    machine::sort(&mut servers);
    let mut answered = NodeSet::default();
    let (time, _) = servers.into_iter().find(|(_, server)| {
        answered.insert(*server);
        enough(answered)
    })?;
    Some((time, answered))
}
