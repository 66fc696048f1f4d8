//! The network of a simulated run, before its subject slows down any link.

use crate::STEP;
use crate::params::{Params, Scheduler};
use machine::Time;
use sim::{Delay, Network, UnstablePeriod};

/// Returns the shortest time that a message takes.
pub fn fastest_delay(params: &Params) -> Time {
    match params.scheduler {
        Scheduler::RoundRobin => STEP - params.spread.of(STEP),
        Scheduler::Random => STEP / 10,
        Scheduler::Adversary => STEP,
    }
}

/// Builds a network in which all links are alike.
pub fn network(params: &Params) -> Network {
    let mut network = Network::uniform(Delay::Uniform(fastest_delay(params), STEP));
    let late = Delay::Exponential { floor: STEP / 2, mean: STEP * 3 };
    network.unstable =
        (params.gst > 0).then_some(UnstablePeriod { until: STEP * params.gst, delay: late });
    network.loss = params.loss;
    network
}
