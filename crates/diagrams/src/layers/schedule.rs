//! The workbench's network, and the planned interventions of adversaries and crashes.

use super::params::{ByzantineBehaviour, Params, Scheduler, Subject};
use super::protocol::{Msg, Protocol, State};
use super::setup::{ROUND, STEP, byzantine};
use machine::{NodeId, NodeSet};
use protocols::byzantine::MessageClaim;
use sim::{Delay, Intervention, Network, PlannedIntervention, Setup, UnstablePeriod, World};

/// Builds the network between all processes.
pub fn network(params: &Params) -> Network {
    let fastest = match params.scheduler {
        Scheduler::RoundRobin => STEP - params.spread.of(STEP),
        Scheduler::Random => STEP / 10,
        Scheduler::Adversary => STEP,
    };
    let mut network = Network::uniform(Delay::Uniform(fastest, STEP));
    let late = Delay::Exponential { floor: STEP / 2, mean: STEP * 3 };
    network.unstable =
        (params.gst > 0).then_some(UnstablePeriod { until: STEP * params.gst, delay: late });
    network.loss = params.loss;
    if params.how == ByzantineBehaviour::Late {
        let (n, byzantine) = (params.processes, byzantine(params));
        network.delays.push(Delay::Uniform(STEP * 3, STEP * 13));
        network.kinds =
            (0..n * n).map(|link| byzantine.contains(NodeId((link / n) as u8)).into()).collect();
    }
    network
}

/// Returns the planned interventions, which act on the messages in flight and crash processes.
pub fn plan(params: &Params) -> Vec<PlannedIntervention<Protocol>> {
    let mut plan = Vec::new();
    let mut add = |count: u64, first, every: machine::Time, action| {
        plan.extend(
            (0..count).map(|at| PlannedIntervention { at: every * at + first, choose: action }),
        );
    };
    let (steps, none) = (params.length, machine::Time::ZERO);
    match (params.show, params.scheduler) {
        (Subject::Flood, _) => add(params.bad, STEP / 4, ROUND, crash_minimum_holders),
        (Subject::Local, Scheduler::RoundRobin) if params.ordered => {
            add(steps, none, STEP, delay_local_coin);
        }
        (Subject::Local, Scheduler::Adversary) => add(steps, none, STEP, delay_local_coin),
        (Subject::Coin, Scheduler::Adversary) => add(steps, none, STEP, attack_common_coin),
        (_, Scheduler::Adversary) => add(steps, none, STEP, split_votes),
        _ => {}
    }
    add(params.down, STEP * params.crash_step - STEP / 2, none, crash_next);
    machine::sort_by_key(&mut plan, |planned| planned.at);
    plan
}

/// Crashes the first honest process that is up.
fn crash_next(world: &World<Protocol>, setup: &Setup<Protocol>) -> Vec<Intervention> {
    let mut honest = NodeSet::first(setup.nodes).minus(setup.machine.byzantine()).iter();
    honest.find(|node| world.state(*node).is_some()).map(Intervention::Crash).into_iter().collect()
}

/// Delays messages so that the first half of the processes receives 1 first, and the rest 0.
fn split_votes(world: &World<Protocol>, setup: &Setup<Protocol>) -> Vec<Intervention> {
    let delayed = world.in_flight_messages().filter(|flight| {
        let (MessageClaim::Proposal(value)
        | MessageClaim::Vote(value)
        | MessageClaim::Proof(value)) = flight.msg.claim()
        else {
            return false;
        };
        flight.sent == world.now() && (value == 1) != (2 * flight.to.index() < setup.nodes)
    });
    delayed.map(|flight| Intervention::Delay { id: flight.id, by: STEP * 2 }).collect()
}

/// Delays messages to exploit a common coin that is revealed too early.
fn attack_common_coin(world: &World<Protocol>, setup: &Setup<Protocol>) -> Vec<Intervention> {
    let Protocol::Coin(system) = &setup.machine else { return Vec::new() };
    let states = [0, 1, 2, 3].map(|node| match world.state(NodeId(node))? {
        State::Coin(state) => Some(state),
        _ => None,
    });
    let in_flight = world.in_flight_messages().filter_map(|flight| match flight.msg {
        Msg::Coin(msg) => Some((flight.id, (flight.to, msg))),
        _ => None,
    });
    let (ids, in_flight): (Vec<_>, Vec<_>) = in_flight.unzip();
    let delayed = system.machine.withheld_messages(&states, &in_flight).into_iter();
    delayed.map(|at| Intervention::Delay { id: ids[at], by: STEP }).collect()
}

/// Delays selected messages of the local-coin protocol until after the others of their step.
fn delay_local_coin(world: &World<Protocol>, setup: &Setup<Protocol>) -> Vec<Intervention> {
    let Protocol::Local(system) = &setup.machine else { return Vec::new() };
    let new = world.in_flight_messages().filter(|flight| flight.sent == world.now());
    let new = new.filter_map(|flight| match flight.msg {
        Msg::Local(msg) => Some((flight.id, (flight.to, msg))),
        _ => None,
    });
    let (ids, sent): (Vec<_>, Vec<_>) = new.unzip();
    let delayed = system.machine.withheld_messages(&sent).into_iter();
    delayed.map(|at| Intervention::Delay { id: ids[at], by: STEP / 2 }).collect()
}

/// Crashes the only processes that know the smallest values, starting with the last process. Each
/// victim's message reaches just one process, which crashes in the next round.
fn crash_minimum_holders(world: &World<Protocol>, setup: &Setup<Protocol>) -> Vec<Intervention> {
    let Protocol::Flood(rounds) = &setup.machine else { return Vec::new() };
    let k = usize::from(rounds.protocol.k);
    let round = (world.now().as_us() / ROUND.as_us()) as usize;
    let mut all = Vec::new();
    for rank in (round * k..(round + 1) * k).filter(|rank| rank + k < setup.nodes) {
        let [victim, next] = [rank, rank + k].map(|at| NodeId((setup.nodes - 1 - at) as u8));
        let sent =
            world.in_flight_messages().filter(|flight| flight.from == victim && flight.to != next);
        all.extend(sent.map(|flight| Intervention::Drop(flight.id)));
        all.push(Intervention::Crash(victim));
    }
    all
}
