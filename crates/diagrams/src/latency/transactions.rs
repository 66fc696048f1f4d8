//! An auxiliary run of transactions over two shards, which measures the latency of strict
//! serializability.
//!
//! Each transaction reads or writes a pair of keys, one in each shard. Nothing else accesses a
//! pair, so its transactions are strictly serializable exactly if the pair behaves as one
//! linearizable register. Each pair is checked as such a register (Herlihy and Wing 1990, theorem
//! 1: objects can be checked one at a time).

use super::params::Params;
use crate::kit::batch::AuxiliaryRun;
use crate::kit::cluster::{HistoryRecorder, NetworkModel};
use crate::kit::geography::Sites;
use machine::{NodeId, Time};
use protocols::latency::Latency as LatencyModel;
use protocols::store::client::{ClientNote, OpId, Outcome, Pace, Value};
use protocols::store::txn::latency::{self, ShardLatency};
use protocols::store::txn::{self, Note, Reads, Transactions, Workload};
use sim::{Clock, Input, Intervention, Network, Observer, Setup, SimEvent};

/// An observer that records the clients' transactions as a history of register operations.
#[derive(Default)]
pub struct PairHistory {
    /// The history, with each pair as one register. Clients are numbered as in a store with one
    /// shard.
    pub heard: HistoryRecorder,
    /// The number of servers per shard.
    servers: u8,
}

/// How many pairs there are: few enough that transactions meet, and enough that most do not.
const PAIRS: u32 = 12;
/// What a read of a pair is judged by that saw one half of a write: nobody wrote it.
const TORN: Value = Value::MAX;

/// Returns a run without faults that has `count` transactions, each after a pause.
pub fn trial<K>(
    key: K,
    params: &Params,
    count: usize,
    pause: Time,
) -> AuxiliaryRun<K, Transactions, PairHistory> {
    let sites = params.told.sites();
    let (servers, clients) = (sites.servers.len(), sites.clients.len());
    let mut machine = Transactions::new(2, servers as u8, sites.diameter());
    machine.leaders = vec![sites.leader as u8; 2];
    machine.lists = false;
    // Nobody reads the past, for which leaders would close the present.
    machine.close = Time::s(3_600);
    machine.workload = Workload {
        clients: clients as u8,
        pace: Pace::Manual,
        timeout: Time::s(60),
        attempts: u8::MAX,
        ..Workload::new()
    };
    let (nodes, begin) = (machine.processes(), crate::kit::setups::client_start_time(sites));
    let mut setup = Setup::new(machine, nodes, params.set.seed, network(params));
    setup.clocks = vec![Clock { uncertainty: params.set.uncertainty, ..Clock::default() }; nodes];
    for client in 0..clients {
        let LatencyModel { read, write } = expected(sites, params.set.uncertainty, client);
        let (node, mut at) = (NodeId((2 * servers + client) as u8), begin);
        for number in 0..(count / clients) as u32 {
            let writes = number % 2 == 0;
            let pair = machine::hash_words(&[client as u32, number]) % u64::from(PAIRS);
            let code = code(pair as u32, writes);
            setup.inputs.push(Input { at, what: Intervention::Command { node, code } });
            at += pause + if writes { write } else { read };
        }
    }
    super::request_order::sort(&mut setup.inputs);
    let end = setup.inputs.last().map_or(begin, |last| last.at);
    AuxiliaryRun {
        key,
        setup,
        end,
        record: PairHistory { servers: servers as u8, ..PairHistory::default() },
    }
}

/// The transaction that reads or writes both keys of a pair, as [`Transactions`] takes it.
fn code(pair: u32, writes: bool) -> u32 {
    let kind = if writes { 2 } else { 3 };
    let first = (kind << 6) | (2 * pair);
    first | ((first + 1) << 8)
}

/// That between the regions, with a server of either shard in each.
fn network(params: &Params) -> Network {
    let sites = params.told.sites();
    let (servers, clients) = (sites.servers.len(), sites.clients.len());
    let one = sites.network(servers, clients);
    let place = |node: usize| if node < 2 * servers { node % servers } else { node - servers };
    let (few, all) = (servers + clients, 2 * servers + clients);
    let kind = |link: usize| one.kinds[place(link / all) * few + place(link % all)];
    Network { kinds: (0..all * all).map(kind).collect(), ..one }
}

/// How long a client waits for a transaction, without jitter and if nobody else wants its pair.
pub fn expected(sites: &Sites, uncertainty: Time, client: usize) -> LatencyModel {
    let leader = NodeId(sites.leader as u8);
    let others = (0..sites.servers.len() as u8).map(NodeId).filter(|server| *server != leader);
    let others: Vec<Time> = others.map(|server| sites.round_trip(leader, server)).collect();
    let quorum = latency::quorum(&others);
    let (far, near) = (sites.client_round_trip(client, leader), sites.round_trip(leader, leader));
    let shard = |to| ShardLatency { to, quorum };
    LatencyModel {
        read: latency::snapshot(&[shard(far)]),
        write: latency::update(shard(far), &[shard(near)], uncertainty),
    }
}

/// What a read of both keys is judged by: a transaction writes a number and the next.
fn both(reads: &Reads) -> Value {
    let value = |key: usize| reads.get(key).and_then(|read| read.last()).copied().unwrap_or(0);
    match (value(0), value(1)) {
        (0, 0) => 0,
        (first, second) if second == first + 1 => first,
        _ => TORN,
    }
}

impl Observer<Transactions> for PairHistory {
    fn on_event(&mut self, at: Time, what: &SimEvent<'_, Transactions>) {
        let SimEvent::Noted(_, note) = what else { return };
        let named = |id: &OpId| OpId { client: NodeId(id.client.0 - self.servers), ..*id };
        match note {
            Note::Invoked { id, ops, .. } => {
                let (id, op) = (named(id), ops[0]);
                if !self.heard.retry_as(id, op) {
                    self.heard.record_note(at, ClientNote::Invoked(id, op));
                }
            }
            Note::Returned(id, txn::Outcome::Committed(_, reads)) => {
                let written = reads.is_empty();
                let outcome =
                    if written { Outcome::Written } else { Outcome::Read(both(reads), 1) };
                self.heard.record_note(at, ClientNote::Returned(named(id), outcome));
            }
            // Who was aborted tries again at once.
            _ => {}
        }
    }
}
