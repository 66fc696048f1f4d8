//! The network model: delay, loss, duplication and partitions.

use crate::Rng;
use machine::{NodeId, NodeSet, Ratio, Time};
use std::ops::Range;

/// The distribution of a message's one-way delay.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Delay {
    /// A constant delay.
    Fixed(Time),
    /// A uniform distribution between two bounds.
    Uniform(Time, Time),
    /// A minimum delay plus an exponentially distributed wait.
    Exponential {
        /// The minimum delay.
        floor: Time,
        /// The mean of the wait.
        mean: Time,
    },
    /// A minimum delay plus a log-normally distributed wait.
    LogNormal {
        /// The minimum delay.
        floor: Time,
        /// The median of the wait.
        median: Time,
        /// Standard deviation of the wait's logarithm, in thousandths.
        sigma_milli: u32,
    },
}

/// The upper bound on a drawn delay.
pub const DELAY_MAX: Time = Time::s(3_600);

impl Delay {
    /// Draws one delay. Messages are reordered when a later message draws a short enough delay.
    pub fn draw(&self, rng: &mut Rng) -> Time {
        let drawn = match *self {
            Self::Fixed(time) => time,
            Self::Uniform(low, high) => rng.time(&(low..=high)),
            Self::Exponential { floor, mean } => floor + rng.exponential(mean),
            Self::LogNormal { floor, median, sigma_milli } => {
                floor + rng.log_normal(median, sigma_milli)
            }
        };
        drawn.min(DELAY_MAX)
    }

    /// Returns the mean delay, or the median for a log-normal distribution.
    #[must_use]
    pub fn typical(&self) -> Time {
        match *self {
            Self::Fixed(time) => time,
            Self::Uniform(low, high) => (low + high) / 2,
            Self::Exponential { floor, mean } => floor + mean,
            Self::LogNormal { floor, median, .. } => floor + median,
        }
    }
}

/// The network configuration of a run. The current partitions are in [`BlockedLinks`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Network {
    /// The delay distribution of each kind of link. The list must not be empty.
    pub delays: Vec<Delay>,
    /// The kind of each link, indexed by `from * nodes + to`. If empty, all links are of the first
    /// kind.
    pub kinds: Vec<u8>,
    /// The probability that a message is lost.
    pub loss: Ratio,
    /// The time from which `loss` applies.
    pub loss_start: Time,
    /// The probability that a message is duplicated.
    pub duplication: Ratio,
    /// An optional initial period in which the delays above do not apply.
    pub unstable: Option<UnstablePeriod>,
    /// Periods of faults on some links. Where several are active, the first one applies.
    pub fault_windows: Vec<FaultWindow>,
}

/// A period in which some links have their own delay and loss instead of the network's.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FaultWindow {
    /// The start and end of the period.
    pub span: Range<Time>,
    /// The affected links, as a set of receivers for each sender. Each direction is listed
    /// separately.
    pub links: Vec<NodeSet>,
    /// The delay on the affected links.
    pub delay: Delay,
    /// The loss probability on the affected links.
    pub loss: Ratio,
    /// For a flapping fault, the length of one cycle and the duration of the fault in each cycle.
    pub flaps: Option<(Time, Time)>,
}

impl FaultWindow {
    /// Returns true if the window includes the link `from` -> `to` at `now`, ignoring flapping.
    #[must_use]
    pub fn covers(&self, (from, to): (NodeId, NodeId), now: Time) -> bool {
        let includes_link = self.links.get(from.index()).is_some_and(|links| links.contains(to));
        includes_link && self.span.contains(&now)
    }

    /// Returns true if the fault affects `link` at `now`, taking flapping into account.
    #[must_use]
    pub fn is_active(&self, link: (NodeId, NodeId), now: Time) -> bool {
        let in_faulty_phase = self.flaps.is_none_or(|(period, fault_duration)| {
            let elapsed = now.saturating_sub(self.span.start);
            let phase_us = elapsed.as_us() % period.as_us().max(1);
            phase_us < fault_duration.as_us()
        });
        in_faulty_phase && self.covers(link, now)
    }
}

/// The period before the network stabilizes, as in partial synchrony (Dwork, Lynch and Stockmeyer
/// 1988).
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct UnstablePeriod {
    /// The end of the period, which is the global stabilization time.
    pub until: Time,
    /// The delay of messages sent during the period. No such message arrives later than it would if
    /// it were sent at the end of the period.
    pub delay: Delay,
}

impl Network {
    /// Returns a network with the same delay on all links, and no loss or duplication.
    #[must_use]
    pub fn uniform(delay: Delay) -> Self {
        Self {
            delays: vec![delay],
            kinds: Vec::new(),
            loss: Ratio::ZERO,
            loss_start: Time::ZERO,
            duplication: Ratio::ZERO,
            unstable: None,
            fault_windows: Vec::new(),
        }
    }

    /// Returns the fault window that is active on `link` at `now`.
    #[must_use]
    pub fn fault(&self, link: (NodeId, NodeId), now: Time) -> Option<&FaultWindow> {
        self.fault_windows.iter().find(|fault| fault.is_active(link, now))
    }

    /// Returns the loss probability of a message sent on `link` at `now`.
    #[must_use]
    pub fn loss(&self, link: (NodeId, NodeId), now: Time) -> Ratio {
        let usual = if now < self.loss_start { Ratio::ZERO } else { self.loss };
        self.fault(link, now).map_or(usual, |fault| fault.loss)
    }

    /// Draws the delay of a message sent at `now` in a system of `nodes` processes.
    pub fn draw(
        &self,
        (from, to): (NodeId, NodeId),
        nodes: usize,
        now: Time,
        rng: &mut Rng,
    ) -> Time {
        let fault = self.fault((from, to), now).map(|fault| &fault.delay);
        let delay = fault.unwrap_or_else(|| self.delay(from, to, nodes)).draw(rng);
        match &self.unstable {
            Some(unstable) if now < unstable.until => {
                let delay_if_held_until_stable = unstable.until - now + delay;
                unstable.delay.draw(rng).min(delay_if_held_until_stable)
            }
            _ => delay,
        }
    }

    /// Returns the delay distribution of the link `from` -> `to` in a system of `nodes` processes.
    #[must_use]
    pub fn delay(&self, from: NodeId, to: NodeId, nodes: usize) -> &Delay {
        let kind = self.kinds.get(from.index() * nodes + to.index()).copied().unwrap_or(0);
        &self.delays[usize::from(kind)]
    }
}

/// The reason why a message was lost.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum LossReason {
    /// The network lost it at random.
    Random,
    /// The link was blocked.
    Cut,
    /// The receiver was down.
    Down,
    /// An intervention or a bottleneck's drop list dropped it.
    Dropped,
    /// The run's limit on messages in flight, or on a paused process's backlog, was reached.
    Full,
    /// The queue of its bottleneck link was full.
    Queue,
}

/// The blocked links, as a set of unreachable receivers for each sender. Each direction is blocked
/// separately.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct BlockedLinks(Vec<NodeSet>);

impl BlockedLinks {
    /// Returns a fully connected network of `nodes` processes.
    #[must_use]
    pub fn none(nodes: usize) -> Self {
        Self(vec![NodeSet::default(); nodes])
    }

    /// Returns true if messages from `from` to `to` are blocked.
    #[must_use]
    pub fn is_blocked(&self, from: NodeId, to: NodeId) -> bool {
        self.0[from.index()].contains(to)
    }

    /// Returns true if any link is blocked.
    #[must_use]
    pub fn any(&self) -> bool {
        self.0.iter().any(|blocked| !blocked.is_empty())
    }

    /// Blocks the link `from` -> `to`.
    pub fn block(&mut self, from: NodeId, to: NodeId) {
        if from != to {
            debug_assert!(to.index() < self.0.len(), "{to} is not in the system");
            self.0[from.index()].insert(to);
        }
    }

    /// Unblocks the link `from` -> `to`.
    pub fn unblock(&mut self, from: NodeId, to: NodeId) {
        self.0[from.index()].remove(to);
        debug_assert!(!self.is_blocked(from, to));
    }

    /// Unblocks all links.
    pub fn heal(&mut self) {
        self.0.fill(NodeSet::default());
        debug_assert!(!self.any());
    }

    /// Blocks every link between `side` and the other processes, in both directions.
    pub fn partition(&mut self, side: NodeSet) {
        let others = NodeSet::first(self.0.len()).minus(side);
        for (from, blocked) in self.0.iter_mut().enumerate() {
            let other_side = if side.contains(NodeId(from as u8)) { others } else { side };
            *blocked = blocked.union(other_side);
            debug_assert!(!blocked.contains(NodeId(from as u8)), "a self-link is blocked");
        }
    }

    /// Returns the connected components of the processes in `nodes`, ordered by their first member.
    /// Only links that work in both directions count.
    #[must_use]
    pub fn components(&self, nodes: NodeSet) -> Vec<NodeSet> {
        let mut unvisited = nodes;
        let mut components = Vec::new();
        while let Some(first) = unvisited.iter().next() {
            let mut component = NodeSet::from_iter([first]);
            let mut frontier = component;
            while !frontier.is_empty() {
                let reached = frontier.iter().flat_map(|a| {
                    unvisited
                        .iter()
                        .filter(move |&b| !self.is_blocked(a, b) && !self.is_blocked(b, a))
                });
                let reached: NodeSet = reached.collect();
                frontier = reached.minus(component);
                component = component.union(reached);
            }
            unvisited = unvisited.minus(component);
            components.push(component);
        }
        components
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_partition_has_two_sides_and_a_bridge_joins_them() {
        let all = NodeSet::first(5);
        let set = |nodes: &[u8]| nodes.iter().map(|&n| NodeId(n)).collect::<NodeSet>();
        let mut blocked = BlockedLinks::none(5);
        assert_eq!(blocked.components(all), [all]);
        blocked.partition(set(&[0, 1]));
        assert_eq!(blocked.components(all), [set(&[0, 1]), set(&[2, 3, 4])]);
        for other in [3, 4] {
            blocked.unblock(NodeId(0), NodeId(other));
            blocked.unblock(NodeId(other), NodeId(0));
        }
        assert_eq!(blocked.components(all), [all]);
        assert!(
            blocked.is_blocked(NodeId(1), NodeId(4)) && !blocked.is_blocked(NodeId(0), NodeId(4))
        );
        blocked.heal();
        assert!(!blocked.any());
    }

    #[test]
    fn a_flapping_fault_affects_only_its_links_and_period() {
        let (a, b) = (NodeId(0), NodeId(1));
        let fault = FaultWindow {
            span: Time::ms(100)..Time::ms(200),
            links: vec![NodeSet::from_iter([b]), NodeSet::default()],
            delay: Delay::Fixed(Time::ms(40)),
            loss: Ratio::ONE,
            flaps: Some((Time::ms(20), Time::ms(5))),
        };
        let network =
            Network { fault_windows: vec![fault], ..Network::uniform(Delay::Fixed(Time::ms(1))) };
        let lost = |link, at| network.loss(link, Time::ms(at)) == Ratio::ONE;
        let bad: Vec<u64> = (90..215).filter(|at| lost((a, b), *at)).collect();
        let each = [100, 120, 140, 160, 180];
        assert_eq!(bad, each.iter().flat_map(|at| *at..at + 5).collect::<Vec<_>>());
        assert!((90..215).all(|at| !lost((b, a), at)), "the reverse direction is unaffected");
        let mut rng = Rng::new(1);
        let mut draw = |at| network.draw((a, b), 2, Time::ms(at), &mut rng);
        assert_eq!([99, 100, 105].map(&mut draw), [1, 40, 1].map(Time::ms));
    }

    #[test]
    fn messages_sent_before_stabilization_arrive_within_the_bound_after_it() {
        let late = Delay::Exponential { floor: Time::ms(50), mean: Time::ms(400) };
        let bound = Time::ms(20);
        let network = Network {
            unstable: Some(UnstablePeriod { until: Time::ms(300), delay: late }),
            ..Network::uniform(Delay::Uniform(Time::ms(10), bound))
        };
        let mut rng = Rng::new(7);
        let mut draw = |now| network.draw((NodeId(0), NodeId(1)), 2, now, &mut rng);
        let mut slow = 0;
        for at in (0..300).map(Time::ms) {
            let took = draw(at);
            assert!(at + took <= Time::ms(300) + bound, "sent at {at} s, took {took} s");
            slow += u32::from(took > bound);
        }
        assert!(slow > 250, "most earlier messages are slow: {slow}");
        assert!((300..600).all(|at| draw(Time::ms(at)) <= bound));
    }
}
