//! What logical clocks can tell of the order of events, measured on a run.
//!
//! An event comes before another if it can have caused it (Lamport, "Time, clocks, and the ordering of events in a
//! distributed system", CACM 21(7), 1978). Vector clocks say exactly that (Fidge 1988; Mattern 1989), so they say
//! nothing of two events that know nothing of each other. Lamport's timestamps and hybrid logical clocks (Kulkarni et
//! al., OPODIS 2014) give every effect a higher number than its causes, but not the other way round: they order nearly
//! all pairs, some of them against time. Hybrid clocks do that only to pairs that are closer than physical clocks are.

use machine::{NodeId, Stamp, Time};
use std::cmp::Ordering;

/// A message: from whom to whom, when it was sent, and when it arrived, if it did.
pub type Sent = (NodeId, NodeId, Time, Option<Time>);

/// What a kind of clock tells of the order of pairs of events; of the others it tells nothing.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Told {
    /// As time had it.
    pub rightly: u64,
    /// The other way round.
    pub wrongly: u64,
}

impl Told {
    fn count(&mut self, order: Ordering) {
        self.rightly += u64::from(order.is_lt());
        self.wrongly += u64::from(order.is_gt());
    }
}

/// How many pairs of events there are, and what clocks tell of them.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Ordered {
    /// Pairs of events at different processes and moments.
    pub pairs: u64,
    /// By vector clocks: one can have caused the other.
    pub vector: Told,
    /// By Lamport's timestamps.
    pub lamport: Told,
    /// By hybrid logical clocks.
    pub hybrid: Told,
}

/// What a process's clocks show.
#[derive(Clone, Default)]
struct Clocks {
    vector: Vec<u32>,
    lamport: u32,
    hybrid: Stamp,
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

/// An event: when and where, and what clocks show there.
type Event = (Time, NodeId, Clocks);

/// Compares clocks on the sendings and arrivals of these messages among so many processes, whose physical clocks show
/// what `read` says.
#[must_use]
pub fn compare(nodes: usize, sent: &[Sent], read: &dyn Fn(NodeId, Time) -> Time) -> Ordered {
    // In order of time; of one moment a sending comes after the arrivals that it may answer.
    let mut steps: Vec<(Time, bool, usize)> = Vec::new();
    for (at, message) in sent.iter().enumerate() {
        steps.push((message.2, true, at));
        steps.extend(message.3.map(|arrived| (arrived, false, at)));
    }
    machine::sort(&mut steps);
    let mut now = vec![Clocks { vector: vec![0; nodes], ..Clocks::default() }; nodes];
    let mut carried = vec![Clocks::default(); sent.len()];
    let mut events: Vec<Event> = Vec::new();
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

fn count(events: &[Event]) -> Ordered {
    let mut ordered = Ordered::default();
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

    fn told(rightly: u64, wrongly: u64) -> Told {
        Told { rightly, wrongly }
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
        let Ordered { vector, lamport, hybrid, .. } = compare(3, &sent, &slow);
        assert_eq!((vector, lamport), (right.vector, right.lamport), "logical clocks do not care");
        assert_eq!(hybrid, told(right.pairs - 1, 1));
    }

    #[test]
    fn lamports_clocks_put_who_is_busy_later() {
        // C sends three times before A sends once.
        let late = [1, 2, 3].map(|ms| (C, B, Time::ms(ms), None));
        let sent = [late[0], late[1], late[2], (A, B, Time::ms(4), None)];
        let Ordered { pairs, vector, lamport, hybrid } = compare(3, &sent, &|_, time| time);
        assert_eq!((pairs, vector, lamport, hybrid), (3, told(0, 0), told(0, 2), told(3, 0)));
    }

    #[test]
    fn nothing_orders_nothing() {
        assert_eq!(compare(3, &[], &|_, time| time), Ordered::default());
    }
}
