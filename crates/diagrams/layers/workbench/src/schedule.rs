//! The workbench's network, and the planned interventions of adversaries and crashes.

use crate::protocol::Protocol;
use crate::setup::byzantine;
use crate::subjects::subject;
use layers_shared::STEP;
use layers_shared::params::{ByzantineBehaviour, Params};
use machine::{NodeId, NodeSet, Time};
use protocols::byzantine::MessageClaim;
use sim::{Delay, Intervention, Network, PlannedIntervention, Setup, World};

/// Chooses the interventions at a planned time.
type Choose = fn(&World<Protocol>, &Setup<Protocol>) -> Vec<Intervention>;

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
    } else {
        (subject(params).slow_links)(params, &mut network);
    }
    network
}

/// Plans `count` interventions at equal intervals.
pub fn repeated(
    count: u64,
    start: Time,
    interval: Time,
    choose: Choose,
) -> Vec<PlannedIntervention<Protocol>> {
    (0..count).map(|index| PlannedIntervention { at: interval * index + start, choose }).collect()
}

/// Plans the crashes and, if `is_attacked`, an attack in every step.
pub fn attack_plan(
    params: &Params,
    is_attacked: bool,
    attack: Choose,
) -> Vec<PlannedIntervention<Protocol>> {
    let steps = if is_attacked { params.length } else { 0 };
    with_crashes(params, repeated(steps, Time::ZERO, STEP, attack))
}

/// Adds the crashes of the parameter `down` to a plan, and sorts it by time.
pub fn with_crashes(
    params: &Params,
    mut plan: Vec<PlannedIntervention<Protocol>>,
) -> Vec<PlannedIntervention<Protocol>> {
    plan.extend(repeated(params.down, STEP * params.crash_step - STEP / 2, Time::ZERO, crash_next));
    machine::sort_by_key(&mut plan, |planned| planned.at);
    plan
}

/// Crashes the first honest process that is up.
fn crash_next(world: &World<Protocol>, setup: &Setup<Protocol>) -> Vec<Intervention> {
    let mut honest = NodeSet::first(setup.nodes).minus(setup.machine.byzantine()).iter();
    honest.find(|node| world.state(*node).is_some()).map(Intervention::Crash).into_iter().collect()
}

/// Delays messages so that the first half of the processes receives 1 first, and the rest 0.
pub fn split_votes(world: &World<Protocol>, setup: &Setup<Protocol>) -> Vec<Intervention> {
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
