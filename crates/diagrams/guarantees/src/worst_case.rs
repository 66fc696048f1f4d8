//! The *worst case*: the requests that keep an old value in a chain of caches for longest.
//!
//! Client 2 overwrites a value just after the innermost cache has copied it. Each other cache copies
//! the value just before the cache behind it expires, and Client 1 reads it last. A cache serves
//! several callers, so each inner cache is filled by a client of its own, which calls it directly.

use super::compose::Graph;
use super::params::Settings;
use i18n::tr;
use machine::command::Request;
use machine::{NodeId, Time};
use protocols::store::services::{Role, Services};
use scene::number::duration;
use sim::{Intervention, PlannedIntervention, Setup};
use store_kit::cluster::param_groups::{Pace, Values};
use store_kit::cluster::{Cluster, ClusterReport, SHOWN_KEY};

/// The time between a read and the expiry of the entry that it copies.
const MARGIN: Time = Time::ms(1);

/// The largest length that a link can give a run.
const LENGTH_MAX: Time = Time::s(600);

/// The index of the writer among the clients. The readers of the inner caches follow it.
const WRITER: u8 = 1;

/// Returns true if the run has the worst case's requests.
pub fn is_on(settings: &Settings) -> bool {
    settings.has_worst_case && settings.clients.pace == Pace::Manual
}

/// Returns the caches between the clients and the store with their lifetimes, the outermost first.
fn caches(services: &Services) -> Vec<(u8, Time)> {
    let service = |index: u8| &services.graph[usize::from(index)];
    let path =
        std::iter::successors(Some(0), |it| service(*it).callees(SHOWN_KEY).first().copied());
    let cache = |index| match service(index).role {
        Role::Cache(lifetime) if lifetime > MARGIN => Some((index, lifetime)),
        _ => None,
    };
    path.filter_map(cache).collect()
}

/// Returns each client that calls an inner cache directly, with that cache.
pub fn direct_callers(services: &Services, servers: u8) -> Vec<(NodeId, u8)> {
    let inner = caches(services).into_iter().skip(1).map(|(index, _)| index);
    inner.zip(servers + WRITER + 1..).map(|(cache, client)| (NodeId(client), cache)).collect()
}

/// Gives the worst case enough clients and time, and numbers its two values in order.
pub fn make_room(settings: &mut Settings, services: &Services, begin: Time) {
    let clients = &mut settings.clients;
    clients.count = clients.count.max(u64::from(WRITER) + caches(services).len().max(1) as u64);
    clients.values = Values::Increasing;
    let last = requests(services, begin).last().map_or(begin, |it| it.0);
    let needed = Time::s(last.as_us() / Time::s(1).as_us() + 2).min(LENGTH_MAX);
    settings.length = settings.length.max(needed);
}

/// Returns the time, the client's index and the request of each step, if the clients start at
/// `begin`. Every request goes to the first replica.
fn requests(services: &Services, begin: Time) -> Vec<(Time, u8, Request)> {
    // A leader sends one heartbeat in each round trip.
    let round_trip = services.stores[0].raft.heartbeat;
    let [read, write] = [Request::read(SHOWN_KEY), Request::write(SHOWN_KEY)]
        .map(|it| Request { server: Some(NodeId(0)), ..it });
    let mut at = begin + round_trip * 8;
    let mut steps = vec![(begin, WRITER, write), (at + round_trip * 2, WRITER, write)];
    for (position, (_, lifetime)) in caches(services).into_iter().enumerate().rev() {
        steps.push((at, if position == 0 { 0 } else { WRITER + position as u8 }, read));
        at += lifetime - MARGIN;
    }
    steps.push((at, 0, read));
    machine::sort_by_key(&mut steps, |it| it.0);
    steps
}

/// Returns the plan that makes the requests.
pub fn plan(services: &Services, begin: Time) -> Vec<PlannedIntervention<Cluster<Services>>> {
    let mut times = Vec::from_iter(requests(services, begin).into_iter().map(|it| it.0));
    times.dedup();
    let planned = |at| PlannedIntervention { at, choose: |world, setup| due(setup, world.now()) };
    times.into_iter().map(planned).collect()
}

fn due(setup: &Setup<Cluster<Services>>, now: Time) -> Vec<Intervention> {
    let (services, workload) = (&setup.machine.server, &setup.machine.workload);
    let steps = requests(services, workload.begin).into_iter().filter(|it| it.0 == now);
    let command = |(_, client, request): (Time, u8, Request)| Intervention::Command {
        node: NodeId(workload.servers + client),
        code: request.code(),
    };
    steps.map(command).collect()
}

/// Returns the time at which the run's last request ends.
pub fn end(report: &ClusterReport<'_>) -> Option<Time> {
    report.operations().last()?.ended
}

/// Returns the sum of the caches' lifetimes.
pub fn total(graph: &Graph) -> Time {
    caches(&graph.services).iter().fold(Time::ZERO, |sum, (_, lifetime)| sum + *lifetime)
}

/// Returns the caption for the last read, if it is stale after several caches.
pub fn caption(graph: &Graph, report: &ClusterReport<'_>) -> Option<String> {
    let read = report.operations().iter().rfind(|it| it.answered_by(report.now))?;
    let (age, caches) = (duration(read.stale.as_ref()?.lag.as_us()), caches(&graph.services));
    let lifetimes = Vec::from_iter(caches.iter().rev().map(|it| duration(it.1.as_us())));
    (lifetimes.len() > 1).then(|| {
        tr!(
            "The lifetimes add up: {lifetimes} = {total}. The last read, by {client}, is {age} stale.",
            lifetimes = lifetimes.join(" + "),
            total = duration(total(graph).as_us()),
            client = report.name(read.id.client),
        )
    })
}
