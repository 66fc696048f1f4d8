//! The *short run*: a stored value, and then one write and one distant read on each branch.
//! With `fork`, it has them only once, and the healthy branch has its own run.
//!
//! The times follow from the network, so that the first read races with the write's
//! copies at every latency. A script in a link could not do that, and would not suit the products.

use super::diagram::cluster_config;
use super::params::Settings;
use super::replay::RunSetup;
use machine::command::Request;
use machine::{NodeId, NodeSet, Time};
use sim::{Input, Intervention, PlannedIntervention};
use store_kit::cluster::param_groups::{Clients, Pace, Values};
use store_kit::cluster::{ClientOperation, Run};
use store_kit::geography::Sites;
use store_kit::setups::ProductStore;

/// Returns the time of the write on each branch. By the middle of a partition, the replicas have
/// usually detected it.
pub fn write_times(settings: &Settings, sites: &Sites) -> [Time; 2] {
    let (faults, earliest) =
        (&settings.faults, settings.client_start_time(sites) + sites.diameter());
    [faults.cut_at + faults.cut_for / 2, earliest.max(faults.cut_at / 2)]
}

/// Returns true if a request of a short run is one of its own, and not the reader's.
pub fn is_example(run: &Run<ProductStore>, request: &ClientOperation) -> bool {
    !request.is_initial && run.setup().inputs.iter().all(|it| it.at != request.invoked)
}

/// Builds the short run, with the reader's interventions.
pub fn build(
    shown: &Settings,
    sites: &Sites,
    inputs: Vec<Input>,
    events: u64,
) -> Run<ProductStore> {
    let mut settings = Settings { is_stored: true, ..shown.clone() };
    settings.clients =
        Clients { pace: Pace::Manual, values: Values::Increasing, ..settings.clients };
    let config = cluster_config(&settings, sites);
    let (home, leader) = (sites.home(0), NodeId(sites.leader as u8));
    let servers = NodeSet::first(sites.servers.len());
    let mut trips: Vec<_> = servers.iter().map(|it| sites.round_trip(leader, it)).collect();
    machine::sort(&mut trips);
    let write_time =
        sites.client_round_trip(0, home) + sites.round_trip(home, leader) + trips[trips.len() / 2];
    let [partitioned, healthy] = write_times(shown, sites);
    let mut plan = Vec::new();
    // The second read leaves the copies time to reach the partition.
    let rounds = match settings.prefers_fork {
        true => &[(partitioned, write_time / 32)][..],
        false => &[(healthy, write_time / 32), (partitioned, sites.diameter() * 3 / 10)],
    };
    for &(at, wait) in rounds {
        plan.push(PlannedIntervention { at, choose: |_, setup| write(setup) });
        plan.push(PlannedIntervention {
            at: at + write_time + wait,
            choose: |_, setup| read(setup),
        });
    }
    config.run_with_plan(inputs, events, plan, Time::ZERO)
}

/// Lets the first client write.
fn write(setup: &RunSetup) -> Vec<Intervention> {
    let node = NodeId(setup.machine.workload.servers);
    vec![Intervention::Command { node, code: Request::write(0).code() }]
}

/// Lets the last client read. By default, it is on the minority side, and the map follows it.
fn read(setup: &RunSetup) -> Vec<Intervention> {
    let node = NodeId(setup.machine.workload.processes() as u8 - 1);
    vec![Intervention::Command { node, code: Request::read(0).code() }]
}
