//! Bracha's asynchronous agreement, in which each process flips its own coin.

use crate::Workbench;
use crate::descriptor::Descriptor;
use crate::metrics::signatures_sent;
use crate::normalize::clamp_to;
use crate::protocol::{Msg, Protocol};
use crate::schedule::attack_plan;
use crate::setup::{quorum_size, with_byzantine};
use figure::Metric;
use i18n::tr;
use layers_shared::STEP;
use layers_shared::params::{Params, Scheduler};
use protocols::byzantine::local_coin::LocalCoin;
use protocols::byzantine::reliable_broadcast::ReliableBroadcast;
use protocols::consensus::Bit;
use sim::{Intervention, Setup, World};

/// Agreement with local coins.
pub static LOCAL_COIN: Descriptor = Descriptor {
    proposal: |params, node| Some(Bit::from(node < params.processes as usize / 2)),
    plan: |params| {
        let is_ordered = params.scheduler == Scheduler::RoundRobin && params.ordered;
        attack_plan(
            params,
            is_ordered || params.scheduler == Scheduler::Adversary,
            delay_local_coin,
        )
    },
    limit_processes,
    metrics,
    ..Descriptor::randomized(tr!(const "Agreement with local coins"), protocol)
};

fn protocol(params: &Params, inputs: Vec<Bit>) -> Protocol {
    let broadcast =
        ReliableBroadcast { quorum: quorum_size(params), ..ReliableBroadcast::new(inputs) };
    Protocol::Local(with_byzantine(params, LocalCoin { broadcast }))
}

fn limit_processes(params: &mut Params) -> Option<String> {
    let max = clamp_to(&mut params.processes, 25)?;
    Some(tr!("Each step takes n³ messages, which is too many to show. Using {max} processes."))
}

fn metrics(bench: Workbench<'_>, signatures: u64) -> Vec<Metric> {
    // The formula for local coins assumes that an adversary orders the messages.
    let metric = if bench.params.ordered {
        let expected_rounds = LocalCoin::expected_rounds(bench.params.processes as usize);
        Metric::new("coins", tr!("expected rounds"), Some(expected_rounds)).decimals(1)
    } else {
        signatures_sent(signatures)
    };
    bench.costs(None, vec![metric])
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
