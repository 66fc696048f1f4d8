//! The network of a simulated run, before its subject slows down any link.

use crate::STEP;
use crate::params::{Params, Scheduler};
use machine::Time;
use sim::{Delay, Network, UnstablePeriod};

/// Returns the shortest time that a message takes.
pub fn fastest_delay(params: &Params) -> Time {
    let step = params.step();
    match params.scheduler {
        Scheduler::RoundRobin => step - params.spread.of(step),
        Scheduler::Random => step / 10,
        Scheduler::Adversary => step,
    }
}

/// Builds a network in which all links are alike.
pub fn network(params: &Params) -> Network {
    let mut network = Network::uniform(Delay::Uniform(fastest_delay(params), params.step()));
    let late = Delay::Exponential { floor: STEP / 2, mean: STEP * 3 };
    network.unstable = (params.gst > 0 && !params.is_manual())
        .then_some(UnstablePeriod { until: STEP * params.gst, delay: late });
    (network.loss, network.loss_start) = (params.loss, params.loss_start);
    network
}
