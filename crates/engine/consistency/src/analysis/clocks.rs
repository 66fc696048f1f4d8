//! Compares how well logical clocks order the events of a run.
//!
//! An event happens before another if it could have caused it (Lamport, "Time, clocks, and the
//! ordering of events in a distributed system", CACM 21(7), 1978). Vector clocks capture exactly
//! this relation (Fidge 1988; Mattern 1989), so they leave concurrent events unordered.
//!
//! Lamport timestamps and hybrid logical clocks (Kulkarni et al., OPODIS 2014) give every effect a
//! higher timestamp than its causes, but a higher timestamp does not imply causality. They order
//! nearly all pairs, some of them contrary to real time. Hybrid clocks misorder only events that
//! are closer together than the skew of the physical clocks.

use machine::{NodeId, Time, Timestamp};
use std::cmp::Ordering;

/// The sender, receiver, send time and arrival time of a message. A message that never arrived has
/// no arrival time.
pub type MessageTimes = (NodeId, NodeId, Time, Option<Time>);

/// The numbers of event pairs that one kind of clock orders correctly and incorrectly. The clock
/// leaves all other pairs unordered.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct PairCounts {
    /// Pairs ordered as in real time.
    pub correct: u64,
    /// Pairs ordered contrary to real time.
    pub inverted: u64,
}

impl PairCounts {
    /// Counts one pair. `order` compares the earlier event's timestamp with the later event's.
    fn count(&mut self, order: Ordering) {
        self.correct += u64::from(order.is_lt());
        self.inverted += u64::from(order.is_gt());
    }
}

/// The number of event pairs in a run, and how each kind of clock orders them.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ClockComparison {
    /// Pairs of events that occur at different processes and at different times.
    pub pairs: u64,
    /// The counts for vector clocks, which order a pair if one event could have caused the other.
    pub vector: PairCounts,
    /// The counts for Lamport timestamps.
    pub lamport: PairCounts,
    /// The counts for hybrid logical clocks.
    pub hybrid: PairCounts,
}

/// The logical clocks of one process.
#[derive(Clone, Default)]
struct Clocks {
    vector: Vec<u32>,
    lamport: u32,
    hybrid: Timestamp,
}

impl Clocks {
    /// Advances each clock to at least the value that a message carried.
    fn merge(&mut self, other: &Self) {
        let both = self.vector.iter_mut().zip(&other.vector);
        both.for_each(|(mine, theirs)| *mine = (*mine).max(*theirs));
        self.lamport = self.lamport.max(other.lamport);
        self.hybrid = self.hybrid.max(other.hybrid);
    }

    /// Advances the clocks for a local event. `time` is the reading of the process's physical
    /// clock.
    fn tick(&mut self, me: NodeId, time: Time) {
        self.vector[me.index()] += 1;
        self.lamport += 1;
        self.hybrid = self.hybrid.next(time);
    }
}

/// The time and process of an event, and that process's clocks after the event.
type ClockedEvent = (Time, NodeId, Clocks);

/// Compares the clocks on the send and receive events of the messages in `sent`.
///
/// There are `nodes` processes. `read` returns a process's physical clock at a given real time.
#[must_use]
pub fn compare(
    nodes: usize,
    sent: &[MessageTimes],
    read: &dyn Fn(NodeId, Time) -> Time,
) -> ClockComparison {
    // Each step is (time, is_send, message). At equal times, arrivals therefore sort before the
    // sends that may answer them.
    let mut steps: Vec<(Time, bool, usize)> = Vec::new();
    for (message, &(_, _, sent_at, arrived_at)) in sent.iter().enumerate() {
        steps.push((sent_at, true, message));
        steps.extend(arrived_at.map(|time| (time, false, message)));
    }
    machine::sort(&mut steps);
    let mut node_clocks = vec![Clocks { vector: vec![0; nodes], ..Clocks::default() }; nodes];
    let mut message_clocks = vec![Clocks::default(); sent.len()];
    let mut events: Vec<ClockedEvent> = Vec::new();
    for (time, is_send, message) in steps {
        let (sender, receiver, ..) = sent[message];
        let node = if is_send { sender } else { receiver };
        let clocks = &mut node_clocks[node.index()];
        if !is_send {
            clocks.merge(&message_clocks[message]);
        }
        clocks.tick(node, read(node, time));
        if is_send {
            message_clocks[message] = clocks.clone();
        }
        events.push((time, node, clocks.clone()));
    }
    compare_pairs(&events)
}

fn compare_pairs(events: &[ClockedEvent]) -> ClockComparison {
    let mut comparison = ClockComparison::default();
    for (index, (time, node, later)) in events.iter().enumerate() {
        let others = events[..index]
            .iter()
            .filter(|(other_time, other, _)| other_time < time && other != node);
        for (_, other, earlier) in others {
            // The later event knows of the earlier one if it has that process's counter.
            let caused = later.vector[other.index()] >= earlier.vector[other.index()];
            let lamport = earlier.lamport.cmp(&later.lamport);
            let hybrid = earlier.hybrid.cmp(&later.hybrid);
            debug_assert!(!caused || lamport.is_lt() && hybrid.is_lt(), "effects follow causes");
            comparison.pairs += 1;
            comparison.vector.count(if caused { Ordering::Less } else { Ordering::Equal });
            comparison.lamport.count(lamport);
            comparison.hybrid.count(hybrid);
        }
    }
    comparison
}

#[cfg(test)]
mod tests {
    use super::*;

    const A: NodeId = NodeId(0);
    const B: NodeId = NodeId(1);
    const C: NodeId = NodeId(2);

    fn counts(correct: u64, inverted: u64) -> PairCounts {
        PairCounts { correct, inverted }
    }

    #[test]
    fn each_kind_of_clock_orders_different_pairs() {
        // A sends to B, and B sends to C. Meanwhile, C sends A two messages that never arrive.
        let at = Time::ms;
        let sent = [
            (A, B, at(10), Some(at(30))),
            (B, C, at(40), Some(at(60))),
            (C, A, at(11), None),
            (C, A, at(20), None),
        ];
        let in_sync = compare(3, &sent, &|_, time| time);
        // The Lamport timestamps are A: 1; B: 2 (arrival), 3; C: 1, 2, 4 (arrival).
        assert_eq!(in_sync.pairs, 2 + 3 + 2 * 3);
        assert_eq!(
            in_sync.vector,
            counts(3 + 2, 0),
            "A's before all of B and C's last; B's before that"
        );
        assert_eq!(in_sync.lamport, counts(in_sync.pairs - 2, 0), "all but A 1, C 1 and C 2, B 2");
        assert_eq!(in_sync.hybrid, counts(in_sync.pairs, 0), "physical clocks are right");
        // C's clock is 5 ms behind, so its first send appears to precede A's, which was 1 ms
        // earlier.
        let slow = |node, time| if node == C { time - at(5) } else { time };
        let ClockComparison { vector, lamport, hybrid, .. } = compare(3, &sent, &slow);
        assert_eq!(
            (vector, lamport),
            (in_sync.vector, in_sync.lamport),
            "logical clocks do not care"
        );
        assert_eq!(hybrid, counts(in_sync.pairs - 1, 1));
    }

    #[test]
    fn lamport_clocks_order_a_busy_process_later() {
        // C sends three times before A sends once.
        let late = [1, 2, 3].map(|ms| (C, B, Time::ms(ms), None));
        let sent = [late[0], late[1], late[2], (A, B, Time::ms(4), None)];
        let ClockComparison { pairs, vector, lamport, hybrid } = compare(3, &sent, &|_, time| time);
        assert_eq!((pairs, vector, lamport, hybrid), (3, counts(0, 0), counts(0, 2), counts(3, 0)));
    }

    #[test]
    fn an_empty_run_has_no_pairs() {
        assert_eq!(compare(3, &[], &|_, time| time), ClockComparison::default());
    }
}
