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
    pub rightly: u64,
    /// Pairs ordered contrary to real time.
    pub wrongly: u64,
}

impl PairCounts {
    fn count(&mut self, order: Ordering) {
        self.rightly += u64::from(order.is_lt());
        self.wrongly += u64::from(order.is_gt());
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
    /// No less than what came with a message.
    fn learn(&mut self, other: &Self) {
        let both = self.vector.iter_mut().zip(&other.vector);
        both.for_each(|(mine, theirs)| *mine = (*mine).max(*theirs));
        self.lamport = self.lamport.max(other.lamport);
        self.hybrid = self.hybrid.max(other.hybrid);
    }

    /// An event, at a time that the process's physical clock shows.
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
    // In order of time; of one moment a sending comes after the arrivals that it may answer.
    let mut steps: Vec<(Time, bool, usize)> = Vec::new();
    for (at, message) in sent.iter().enumerate() {
        steps.push((message.2, true, at));
        steps.extend(message.3.map(|arrived| (arrived, false, at)));
    }
    machine::sort(&mut steps);
    let mut now = vec![Clocks { vector: vec![0; nodes], ..Clocks::default() }; nodes];
    let mut carried = vec![Clocks::default(); sent.len()];
    let mut events: Vec<ClockedEvent> = Vec::new();
    for (time, sends, at) in steps {
        let node = if sends { sent[at].0 } else { sent[at].1 };
        let clocks = &mut now[node.index()];
        if !sends {
            clocks.learn(&carried[at]);
        }
        clocks.tick(node, read(node, time));
        if sends {
            carried[at] = clocks.clone();
        }
        events.push((time, node, clocks.clone()));
    }
    count(&events)
}

fn count(events: &[ClockedEvent]) -> ClockComparison {
    let mut ordered = ClockComparison::default();
    for (at, (time, node, later)) in events.iter().enumerate() {
        let others = events[..at].iter().filter(|one| one.0 < *time && one.1 != *node);
        for (_, other, earlier) in others {
            let caused = later.vector[other.index()] >= earlier.vector[other.index()];
            let lamport = earlier.lamport.cmp(&later.lamport);
            let hybrid = earlier.hybrid.cmp(&later.hybrid);
            debug_assert!(!caused || lamport.is_lt() && hybrid.is_lt(), "effects have higher ones");
            ordered.pairs += 1;
            ordered.vector.count(if caused { Ordering::Less } else { Ordering::Equal });
            ordered.lamport.count(lamport);
            ordered.hybrid.count(hybrid);
        }
    }
    ordered
}

#[cfg(test)]
mod tests {
    use super::*;

    const A: NodeId = NodeId(0);
    const B: NodeId = NodeId(1);
    const C: NodeId = NodeId(2);

    fn told(rightly: u64, wrongly: u64) -> PairCounts {
        PairCounts { rightly, wrongly }
    }

    #[test]
    fn each_clock_tells_something_else() {
        // A tells B, and B tells C; meanwhile C tells A twice, which never arrives.
        let at = Time::ms;
        let sent = [
            (A, B, at(10), Some(at(30))),
            (B, C, at(40), Some(at(60))),
            (C, A, at(11), None),
            (C, A, at(20), None),
        ];
        let right = compare(3, &sent, &|_, time| time);
        // A: 1. B: 2 (arrival), 3. C: 1, 2, 4 (arrival).
        assert_eq!(right.pairs, 2 + 3 + 2 * 3);
        assert_eq!(
            right.vector,
            told(3 + 2, 0),
            "A's before all of B and C's last; B's before that"
        );
        assert_eq!(right.lamport, told(right.pairs - 2, 0), "all but A 1, C 1 and C 2, B 2");
        assert_eq!(right.hybrid, told(right.pairs, 0), "physical clocks are right");
        // C's clock is 5 ms behind: its first sending seems to come before A's, which was 1 ms earlier.
        let slow = |node, time| if node == C { time - at(5) } else { time };
        let ClockComparison { vector, lamport, hybrid, .. } = compare(3, &sent, &slow);
        assert_eq!((vector, lamport), (right.vector, right.lamport), "logical clocks do not care");
        assert_eq!(hybrid, told(right.pairs - 1, 1));
    }

    #[test]
    fn lamports_clocks_put_who_is_busy_later() {
        // C sends three times before A sends once.
        let late = [1, 2, 3].map(|ms| (C, B, Time::ms(ms), None));
        let sent = [late[0], late[1], late[2], (A, B, Time::ms(4), None)];
        let ClockComparison { pairs, vector, lamport, hybrid } = compare(3, &sent, &|_, time| time);
        assert_eq!((pairs, vector, lamport, hybrid), (3, told(0, 0), told(0, 2), told(3, 0)));
    }

    #[test]
    fn nothing_orders_nothing() {
        assert_eq!(compare(3, &[], &|_, time| time), ClockComparison::default());
    }
}
