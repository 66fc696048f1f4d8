//! The workbench's network, and the planned interventions of adversaries and crashes.

use super::protocol::{Msg, Protocol, State};
use super::run_chain::ChainRun;
use super::setup::{ROUND, byzantine};
use layers_shared::STEP;
use layers_shared::fastest_delay;
use layers_shared::params::{ByzantineBehaviour, Params, Scheduler, Subject};
use machine::{NodeId, NodeSet, Time};
use protocols::byzantine::MessageClaim;
use sim::{Delay, Intervention, Network, PlannedIntervention, Setup, World};

/// Builds the network between all processes.
pub fn network(params: &Params) -> Network {
    let mut network = layers_shared::network(params);
    if params.how == ByzantineBehaviour::Late {
        let (n, byzantine) = (params.processes, byzantine(params));
        // Links are numbered `from * n + to`. Those from a Byzantine node get kind 1, which selects
        // this second, slower delay.
        network.delays.push(Delay::Uniform(STEP * 3, STEP * 13));
        network.kinds =
            (0..n * n).map(|link| byzantine.contains(NodeId((link / n) as u8)).into()).collect();
    } else if params.show == Subject::Vote {
        let (n, extra) = (params.voters, STEP * params.slow_steps);
        let slow_links = [n - 1, (n - 1) * n];
        network.delays.push(Delay::Uniform(fastest_delay(params) + extra, STEP + extra));
        network.kinds = (0..n * n).map(|link| slow_links.contains(&link).into()).collect();
    }
    network
}

/// Returns the planned interventions, which act on the messages in flight and crash processes.
pub fn plan(params: &Params) -> Vec<PlannedIntervention<Protocol>> {
    if params.show == Subject::Vote {
        return vec![PlannedIntervention { at: Time::ZERO, choose: start_vote }];
    }
    let chain_run = ChainRun::of(params);
    let mut plan = Vec::from_iter(chain_run.and_then(ChainRun::planned_crash));
    let mut repeat = |count: u64, start, interval: Time, choose| {
        plan.extend(
            (0..count).map(|index| PlannedIntervention { at: interval * index + start, choose }),
        );
    };
    let steps = params.length;
    match (params.show, params.scheduler) {
        _ if chain_run.is_some() => {}
        (Subject::Flood, _) => repeat(params.bad, STEP / 4, ROUND, crash_minimum_holders),
        (Subject::Local, Scheduler::RoundRobin) if params.ordered => {
            repeat(steps, Time::ZERO, STEP, delay_local_coin);
        }
        (Subject::Local, Scheduler::Adversary) => repeat(steps, Time::ZERO, STEP, delay_local_coin),
        (Subject::Coin, Scheduler::Adversary) => {
            repeat(steps, Time::ZERO, STEP, attack_common_coin);
        }
        (_, Scheduler::Adversary) => repeat(steps, Time::ZERO, STEP, split_votes),
        _ => {}
    }
    repeat(params.down, STEP * params.crash_step - STEP / 2, Time::ZERO, crash_next);
    machine::sort_by_key(&mut plan, |planned| planned.at);
    plan
}

/// Crashes the chosen process of a quorum vote, and asks the others to propose their values.
fn start_vote(_: &World<Protocol>, setup: &Setup<Protocol>) -> Vec<Intervention> {
    let Protocol::Vote(vote) = &setup.machine else { return Vec::new() };
    let start = |node: NodeId| match vote.crashed == Some(node) {
        true => Intervention::Crash(node),
        false => Intervention::Command { node, code: vote.inputs[node.index()].into() },
    };
    NodeSet::first(setup.nodes).iter().map(start).collect()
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
        let is_to_first_half = 2 * flight.to.index() < setup.nodes;
        flight.sent == world.now() && (value == 1) != is_to_first_half
    });
    delayed.map(|flight| Intervention::Delay { id: flight.id, by: STEP * 2 }).collect()
}

/// Delays messages to exploit a common coin that is revealed too early.
fn attack_common_coin(world: &World<Protocol>, setup: &Setup<Protocol>) -> Vec<Intervention> {
    let Protocol::Coin(system) = &setup.machine else { return Vec::new() };
    // `normalize` allows this attack only with four processes.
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
    delayed.map(|index| Intervention::Delay { id: ids[index], by: STEP }).collect()
}

/// Delays selected messages of the local-coin protocol until after the others of their step.
fn delay_local_coin(world: &World<Protocol>, setup: &Setup<Protocol>) -> Vec<Intervention> {
    let Protocol::Local(system) = &setup.machine else { return Vec::new() };
    let just_sent = world.in_flight_messages().filter(|flight| flight.sent == world.now());
    let just_sent = just_sent.filter_map(|flight| match flight.msg {
        Msg::Local(msg) => Some((flight.id, (flight.to, msg))),
        _ => None,
    });
    let (ids, sent): (Vec<_>, Vec<_>) = just_sent.unzip();
    let delayed = system.machine.withheld_messages(&sent).into_iter();
    delayed.map(|index| Intervention::Delay { id: ids[index], by: STEP / 2 }).collect()
}

/// Crashes the only processes that know the smallest values, starting with the last process. Each
/// victim's message reaches just one process, which crashes in the next round.
fn crash_minimum_holders(world: &World<Protocol>, setup: &Setup<Protocol>) -> Vec<Intervention> {
    let Protocol::Flood(rounds) = &setup.machine else { return Vec::new() };
    let k = usize::from(rounds.protocol.k);
    let round = (world.now().as_us() / ROUND.as_us()) as usize;
    let mut interventions = Vec::new();
    // Ranks count back from the last process. Each round crashes the next k ranks.
    for rank in (round * k..(round + 1) * k).filter(|rank| rank + k < setup.nodes) {
        let [victim, next] = [rank, rank + k].map(|rank| NodeId((setup.nodes - 1 - rank) as u8));
        interventions.extend(crash_while_sending(world, victim, Some(next)));
    }
    interventions
}

/// Crashes a process whose messages in flight reach at most the process `reached`.
pub fn crash_while_sending(
    world: &World<Protocol>,
    victim: NodeId,
    reached: Option<NodeId>,
) -> Vec<Intervention> {
    let lost = world.in_flight_messages().filter(|it| it.from == victim && Some(it.to) != reached);
    lost.map(|it| Intervention::Drop(it.id)).chain([Intervention::Crash(victim)]).collect()
}
