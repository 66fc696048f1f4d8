//! The configuration of a run.

use crate::{Bottleneck, Clock, Input, Intervention, Network, World};
use machine::{ClockReading, Effects, Machine, NodeId, NodeSet, Time};
use std::ops::{Range, RangeInclusive};

/// The complete configuration of a run. Equal configurations give equal runs.
#[derive(Clone)]
pub struct Setup<M: Machine> {
    /// The protocol.
    pub machine: M,
    /// The number of processes, at most [`machine::NODES_MAX`].
    pub nodes: usize,
    /// For each process, the process that it is colocated with. A partition never separates the
    /// two, so a client stays with its home replica. The list is empty if no processes are
    /// colocated.
    pub colocated_with: Vec<NodeId>,
    /// The seed of all random draws.
    pub seed: u64,
    /// The network.
    pub network: Network,
    /// The links with limited bandwidth and a queue, each listed at most once. All other links have
    /// unlimited bandwidth.
    pub bottlenecks: Vec<Bottleneck<M::Msg>>,
    /// The clock of each process. Processes beyond the end of the list have perfect clocks.
    pub clocks: Vec<Clock>,
    /// Random crashes.
    pub crashes: Option<RandomCrashes>,
    /// True if the times and the victims of random crashes depend only on the seed. Every protocol
    /// then faces the same crashes, and a higher rate only adds to them.
    pub has_fixed_crashes: bool,
    /// If set, random losses and crashes happen only in this period, and use none of the run's
    /// random numbers. Runs with different fault rates are then equal up to the first fault that
    /// only the higher rate has.
    pub paired_faults: Option<Range<Time>>,
    /// True if an election timeout occurs only through [`Intervention::Timeout`].
    pub has_manual_elections: bool,
    /// The scenario's own interventions, in chronological order.
    pub plan: Vec<PlannedIntervention<M>>,
    /// The reader's interventions, in chronological order.
    pub inputs: Vec<Input>,
    /// The resource limits of the run.
    pub limits: Limits,
}

impl<M: Machine> Setup<M> {
    /// Creates the configuration of a run of `nodes` processes without faults.
    pub fn new(machine: M, nodes: usize, seed: u64, network: Network) -> Self {
        assert!((1..=machine::NODES_MAX).contains(&nodes), "1 to 128 processes, not {nodes}");
        Self {
            machine,
            nodes,
            colocated_with: Vec::new(),
            seed,
            network,
            bottlenecks: Vec::new(),
            clocks: Vec::new(),
            crashes: None,
            has_fixed_crashes: false,
            paired_faults: None,
            has_manual_elections: false,
            plan: Vec::new(),
            inputs: Vec::new(),
            limits: Limits::default(),
        }
    }

    /// Returns the reading of a process's clock at true time `now`.
    pub fn read_clock(&self, node: NodeId, now: Time) -> ClockReading {
        let exact = ClockReading { time: now, uncertainty: Time::ZERO };
        self.clocks.get(node.index()).map_or(exact, |clock| clock.read(now))
    }

    /// Stores a process's clock reading in `effects` if the machine reads clocks.
    pub(crate) fn set_clock_reading(&self, node: NodeId, now: Time, effects: &mut Effects<M>) {
        if M::READS_CLOCK {
            effects.set_clock(self.read_clock(node, now));
        }
    }

    /// Returns `servers` together with all processes that are colocated with them.
    pub fn with_colocated(&self, servers: NodeSet) -> NodeSet {
        let colocated =
            self.colocated_with.iter().enumerate().filter(|(_, host)| servers.contains(**host));
        servers.union(colocated.map(|(node, _)| NodeId(node as u8)).collect())
    }
}

/// Random crashes, which arrive as a Poisson process.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RandomCrashes {
    /// The processes that may crash.
    pub among: NodeSet,
    /// The mean time between two crashes anywhere in the system.
    pub mean_interval: Time,
    /// The range from which the downtime of a crashed process is drawn.
    pub downtime: RangeInclusive<Time>,
}

impl RandomCrashes {
    /// Returns the first crash within `period` in the fixed schedule. Time is divided into slots,
    /// and a slot has a crash if its own random number is below a threshold that grows with the rate.
    pub(crate) fn next_fixed(&self, seed: u64, period: Range<Time>) -> Option<Time> {
        const SLOT_US: u64 = 10_000;
        let threshold = (u64::MAX / self.mean_interval.as_us().max(SLOT_US)) * SLOT_US;
        let slots = period.start.as_us() / SLOT_US + 1..period.end.as_us() / SLOT_US;
        let mut times = slots.map(|slot| slot * SLOT_US);
        times.find(|at| machine::stable_hash(&(seed, *at)) <= threshold).map(Time::us)
    }
}

/// An intervention that is part of the configuration.
#[derive(Clone)]
pub struct PlannedIntervention<M: Machine> {
    /// The time of the intervention.
    pub at: Time,
    /// The function that picks the interventions from the state at that time, for example to crash
    /// the current leader.
    pub choose: fn(&World<M>, &Setup<M>) -> Vec<Intervention>,
}

/// The resource limits of a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Limits {
    /// The maximum number of messages in flight. Further messages are dropped and reported as lost.
    pub in_flight: usize,
    /// The maximum number of messages held for a paused process. Further messages are lost.
    pub backlog: usize,
    /// The maximum number of events in a run. Virtual time stops at this limit.
    pub events: u64,
    /// The memory budget for all checkpoints of a timeline, in messages of about 100 bytes.
    pub checkpoints: usize,
}

impl Default for Limits {
    fn default() -> Self {
        Self { in_flight: 65_536, backlog: 4_096, events: 20_000_000, checkpoints: 1_000_000 }
    }
}
