//! The workbench's network, and the planned interventions of adversaries and crashes.

use super::params::{ByzantineBehaviour, Params, Scheduler, Subject};
use super::protocol::{Msg, Protocol, State};
use super::setup::{ROUND, STEP, liars};
use machine::{NodeId, NodeSet};
use protocols::byzantine::MessageClaim;
use sim::{Delay, Intervention, Network, PlannedIntervention, Setup, UnstablePeriod, World};

/// The links between all processes.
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
        let (n, liars) = (params.processes, liars(params));
        network.delays.push(Delay::Uniform(STEP * 3, STEP * 13));
        network.kinds =
            (0..n * n).map(|link| liars.contains(NodeId((link / n) as u8)).into()).collect();
    }
    network
}

/// What happens anyway, while messages are under way.
pub fn plan(params: &Params) -> Vec<PlannedIntervention<Protocol>> {
    let mut plan = Vec::new();
    let mut add = |count: u64, first, every: machine::Time, what| {
        plan.extend((0..count).map(|at| PlannedIntervention { at: every * at + first, what }));
    };
    let (steps, none) = (params.length, machine::Time::ZERO);
    match (params.show, params.scheduler) {
        (Subject::Flood, _) => add(params.bad, STEP / 4, ROUND, crash),
        (Subject::Local, Scheduler::RoundRobin) if params.ordered => add(steps, none, STEP, hold),
        (Subject::Local, Scheduler::Adversary) => add(steps, none, STEP, hold),
        (Subject::Coin, Scheduler::Adversary) => add(steps, none, STEP, read_coin),
        (_, Scheduler::Adversary) => add(steps, none, STEP, split),
        _ => {}
    }
    add(params.down, STEP * params.crash_step - STEP / 2, none, crash_next);
    machine::sort_by_key(&mut plan, |planned| planned.at);
    plan
}

/// The first honest process that is up crashes.
fn crash_next(world: &World<Protocol>, setup: &Setup<Protocol>) -> Vec<Intervention> {
    let mut honest = NodeSet::first(setup.nodes).minus(setup.machine.liars()).iter();
    honest.find(|node| world.state(*node).is_some()).map(Intervention::Crash).into_iter().collect()
}

/// The first half of all processes hears of 1 first, and the others of 0.
fn split(world: &World<Protocol>, setup: &Setup<Protocol>) -> Vec<Intervention> {
    let held = world.in_flight_messages().filter(|flight| {
        let (MessageClaim::Proposal(value)
        | MessageClaim::Vote(value)
        | MessageClaim::Proof(value)) = flight.msg.word()
        else {
            return false;
        };
        flight.sent == world.now() && (value == 1) != (2 * flight.to.index() < setup.nodes)
    });
    held.map(|flight| Intervention::Delay { id: flight.id, by: STEP * 2 }).collect()
}

/// The attack on a common coin that is shown too early.
fn read_coin(world: &World<Protocol>, setup: &Setup<Protocol>) -> Vec<Intervention> {
    let Protocol::Coin(among) = &setup.machine else { return Vec::new() };
    let states = [0, 1, 2, 3].map(|node| match world.state(NodeId(node))? {
        State::Coin(state) => Some(state),
        _ => None,
    });
    let flying = world.in_flight_messages().filter_map(|flight| match flight.msg {
        Msg::Coin(msg) => Some((flight.id, (flight.to, msg))),
        _ => None,
    });
    let (ids, flying): (Vec<_>, Vec<_>) = flying.unzip();
    let held = among.machine.withheld_messages(&states, &flying).into_iter();
    held.map(|at| Intervention::Delay { id: ids[at], by: STEP }).collect()
}

/// Some messages arrive after the others of their step.
fn hold(world: &World<Protocol>, setup: &Setup<Protocol>) -> Vec<Intervention> {
    let Protocol::Local(among) = &setup.machine else { return Vec::new() };
    let new = world.in_flight_messages().filter(|flight| flight.sent == world.now());
    let new = new.filter_map(|flight| match flight.msg {
        Msg::Local(msg) => Some((flight.id, (flight.to, msg))),
        _ => None,
    });
    let (ids, sent): (Vec<_>, Vec<_>) = new.unzip();
    let held = among.machine.withheld_messages(&sent).into_iter();
    held.map(|at| Intervention::Delay { id: ids[at], by: STEP / 2 }).collect()
}

/// Those crash who alone know the least values, from the last process on; each has told one other, who is next.
fn crash(world: &World<Protocol>, setup: &Setup<Protocol>) -> Vec<Intervention> {
    let Protocol::Flood(rounds) = &setup.machine else { return Vec::new() };
    let k = usize::from(rounds.protocol.k);
    let round = (world.now().as_us() / ROUND.as_us()) as usize;
    let mut all = Vec::new();
    for after in (round * k..(round + 1) * k).filter(|after| after + k < setup.nodes) {
        let [victim, next] = [after, after + k].map(|at| NodeId((setup.nodes - 1 - at) as u8));
        let sent =
            world.in_flight_messages().filter(|flight| flight.from == victim && flight.to != next);
        all.extend(sent.map(|flight| Intervention::Drop(flight.id)));
        all.push(Intervention::Crash(victim));
    }
    all
}
