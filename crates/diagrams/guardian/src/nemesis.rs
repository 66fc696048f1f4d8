//! The fault injector of the search. It observes a run and injects faults at the moments that
//! threaten the invariant.
//!
//! All its actions, including client requests, are interventions. A link can therefore replay a
//! counterexample, and shrinking can remove any action.

use super::chain;
use super::config::{Store, StoreNote, cluster_config};
use super::params::Params;
use super::probe::{Event, Probe};
use machine::command::Request;
use machine::{NodeId, NodeSet, Time};
use protocols::store::client::{ClientNote, Note, Server};
use protocols::store::raft::Note::{BecameLeader, Committed, Voted};
use protocols::store::raft::{AdminAction, AdminRequest};
use sim::{Input, Intervention, Rng, SimEvent};

/// The event that triggers a fault, which also determines the affected server.
#[derive(Clone, Copy)]
pub enum Trigger {
    /// No trigger: the threat comes from delays, clocks or Byzantine replicas.
    Never,
    /// A server has voted.
    Vote,
    /// A server has won an election, or committed an entry.
    Lead,
    /// A server has won an election.
    Election,
    /// A client sends a request. The fault affects a random replica.
    Request,
}

/// The fault to inject.
#[derive(Clone, Copy)]
pub enum Fault {
    /// Partitions the server from all others, after healing any earlier partition.
    Isolate,
    /// Disconnects the link between the server and the next server.
    CutLink,
    /// Crashes the server.
    Crash,
    /// Crashes all servers.
    Outage,
    /// Partitions a new leader from most servers, and asks it to remove one of them. Either the
    /// leader is isolated after it has had time to commit an entry, or it is partitioned at once
    /// together with one follower.
    Remove,
}

/// A fault injection strategy.
#[derive(Clone, Copy)]
pub struct Nemesis {
    /// The event after which a fault can occur.
    pub trigger: Trigger,
    /// Each trigger causes a fault with a probability of one in this number.
    pub one_in: u32,
    /// The fault to inject.
    pub fault: Fault,
    /// The time until the fault is repaired.
    pub duration_ms: u16,
}

/// Executes a run with injected faults. Returns the interventions, and the time of the violation if
/// there was one.
pub fn attack(params: &Params) -> (Vec<Input>, Option<Time>) {
    let nemesis @ Nemesis { trigger, one_in, .. } = chain::of(params.guard).nemesis;
    // The inverted seed gives different random numbers from those of the run itself.
    let mut rng = Rng::new(!params.seed);
    let mut probe = Probe::new(params, requests(params, &mut rng));
    let servers = params.replicas as u8;
    loop {
        let mut victim = None;
        let is_running = probe.step(&mut |event: &Event<'_>| {
            if let SimEvent::Noted(node, note) = event
                && trigger.matches(note)
                && rng.below(one_in) == 0
            {
                let is_server = node.0 < servers;
                victim =
                    Some(if is_server { *node } else { NodeId(rng.below(servers.into()) as u8) });
            }
        });
        if !is_running {
            break;
        }
        if let Some(node) = victim {
            let at = next_millisecond(probe.world.now());
            nemesis.schedule(params, (at, node), &mut rng, &mut probe.setup.inputs);
        }
    }
    let violation_time = probe.finish();
    (probe.setup.inputs, violation_time)
}

/// Returns the next whole millisecond, which keeps links short.
fn next_millisecond(at: Time) -> Time {
    Time::ms(at.as_us() / 1_000 + 1)
}

/// Returns random requests. The request rate applies to all clients together.
fn requests(params: &Params, rng: &mut Rng) -> Vec<Input> {
    let config = cluster_config(params);
    let clients = config.clients;
    let mut at = config.begin;
    let mut inputs = Vec::new();
    while at < params.length && clients.count > 0 {
        // The rate is in thousandths per second. Each gap is uniform, up to twice the mean.
        let gap_max = Time::us(2_000_000_000 / clients.rate);
        at = next_millisecond(at + rng.time(&(Time::ZERO..=gap_max)));
        let node = NodeId(config.servers as u8 + rng.below(clients.count as u32) as u8);
        let key = rng.below(clients.keys as u32) as u8;
        let code = Request { key, is_write: !rng.bernoulli(clients.reads), server: None }.code();
        inputs.push(Input { at, intervention: Intervention::Command { node, code } });
    }
    inputs
}

impl Trigger {
    fn matches(self, note: &Note<<Store as Server>::Note>) -> bool {
        matches!(
            (self, note),
            (Self::Vote, Note::Server(StoreNote::Raft(Voted { .. })))
                | (
                    Self::Lead,
                    Note::Server(StoreNote::Raft(BecameLeader { .. } | Committed { .. }))
                )
                | (Self::Election, Note::Server(StoreNote::Raft(BecameLeader { .. })))
                | (Self::Request, Note::Client(ClientNote::Invoked(..)))
        )
    }
}

impl Nemesis {
    /// Inserts the interventions that begin and end a fault at `node`, keeping `inputs` in time order.
    fn schedule(
        self,
        params: &Params,
        (mut from, node): (Time, NodeId),
        rng: &mut Rng,
        inputs: &mut Vec<Input>,
    ) {
        let (servers, mut side) = (params.replicas as u8, NodeSet::from_iter([node]));
        let removed = matches!(self.fault, Fault::Remove).then(|| {
            let removed_rank = rng.below(u32::from(servers) - 1) as u8;
            // Counts cyclically through the servers other than the leader, `node`.
            let follower = |rank: u8| NodeId((node.0 + 1 + rank % (servers - 1)) % servers);
            if rng.below(2) == 0 {
                side.insert(follower(removed_rank + 1));
            } else {
                // Two round trips give the leader time to commit an entry.
                from += params.network.latency * 4;
            }
            follower(removed_rank)
        });
        let to = from + Time::ms(self.duration_ms.into());
        let mut add = |at, intervention| {
            let index = inputs.iter().take_while(|input| input.at <= at).count();
            inputs.insert(index, Input { at, intervention });
        };
        let next = NodeId((node.0 + 1) % servers);
        match self.fault {
            Fault::Isolate | Fault::Remove => {
                add(from, Intervention::Heal);
                add(from, Intervention::Partition(vec![side]));
                if let Some(server) = removed {
                    let code = AdminRequest { action: AdminAction::Remove, server }.code();
                    add(from, Intervention::Command { node, code });
                }
                add(to, Intervention::Heal);
            }
            Fault::CutLink => {
                add(from, Intervention::CutLink(node, next));
                add(to, Intervention::HealLink(node, next));
            }
            Fault::Crash | Fault::Outage => {
                let is_outage = matches!(self.fault, Fault::Outage);
                let crashed = if is_outage { NodeSet::first(servers.into()) } else { side };
                for node in crashed.iter() {
                    add(from, Intervention::Crash(node));
                    add(to, Intervention::Restart { node, wiped: false });
                }
            }
        }
    }
}
