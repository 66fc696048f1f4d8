//! An auxiliary run of transactions over two shards, which measures the latency of strict
//! serializability.
//!
//! Each transaction reads or writes a pair of keys, one in each shard. Nothing else accesses a
//! pair, so its transactions are strictly serializable exactly if the pair behaves as one
//! linearizable register. Each pair is checked as such a register (Herlihy and Wing 1990, theorem
//! 1: objects can be checked one at a time).

use super::params::Params;
use diagram_kit::batch::AuxiliaryRun;
use machine::{NodeId, Time};
use protocols::latency::Latency as LatencyModel;
use protocols::store::client::{ClientNote, OpId, Outcome, Pace, Value};
use protocols::store::txn::latency::{self, ShardLatency};
use protocols::store::txn::{self, Note, Reads, Transactions, Workload};
use sim::{Clock, Input, Intervention, Network, Observer, Setup, SimEvent};
use store_kit::cluster::{HistoryRecorder, NetworkModel};
use store_kit::geography::Sites;

/// An observer that records the clients' transactions as a history of register operations.
#[derive(Default)]
pub struct PairHistory {
    /// The history, with each pair as one register. Clients are numbered as in a store with one
    /// shard.
    pub recorder: HistoryRecorder,
    /// The number of servers per shard.
    servers: u8,
}

/// The number of shards. The nodes are the servers of each shard in turn, and then the clients.
const SHARDS: usize = 2;
/// The number of pairs. It is chosen so that some transactions conflict, but most do not.
const PAIRS: u32 = 12;
/// The value recorded for a read that saw only half of a write. No client writes this value, so the
/// checker rejects the read.
const TORN: Value = Value::MAX;

/// Returns a run without faults that has `count` transactions, each after a pause.
pub fn trial<K>(
    key: K,
    params: &Params,
    count: usize,
    pause: Time,
) -> AuxiliaryRun<K, Transactions, PairHistory> {
    let sites = params.texts.sites();
    let (servers, clients) = (sites.servers.len(), sites.clients.len());
    let mut machine = Transactions::new(SHARDS as u8, servers as u8, sites.diameter());
    machine.leaders = vec![sites.leader as u8; SHARDS];
    machine.lists = false;
    // No client reads old snapshots from followers, so leaders need not close timestamps.
    machine.close = Time::s(3_600);
    machine.workload = Workload {
        clients: clients as u8,
        pace: Pace::Manual,
        timeout: Time::s(60),
        attempts: u8::MAX,
        ..Workload::new()
    };
    let nodes = machine.processes();
    let begin = store_kit::setups::client_start_time(sites);
    let mut setup = Setup::new(machine, nodes, params.values.seed, network(params));
    setup.clocks =
        vec![Clock { uncertainty: params.values.uncertainty, ..Clock::default() }; nodes];
    // Each client alternates writes and reads, on a schedule that follows the predicted latencies.
    for client in 0..clients {
        let LatencyModel { read, write } =
            predicted_latency(sites, params.values.uncertainty, client);
        let node = NodeId((SHARDS * servers + client) as u8);
        let mut at = begin;
        for number in 0..(count / clients) as u32 {
            let writes = number % 2 == 0;
            let pair = machine::hash_words(&[client as u32, number]) % u64::from(PAIRS);
            let code = command_code(pair as u32, writes);
            setup.inputs.push(Input { at, intervention: Intervention::Command { node, code } });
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

/// Returns the [`Transactions`] command that reads or writes both keys of a pair.
fn command_code(pair: u32, writes: bool) -> u32 {
    // Each operation is one byte, with its kind in the two bits above its key.
    const KEY_BITS: u32 = 6;
    const WRITE: u32 = 2;
    const SNAPSHOT_READ: u32 = 3;
    let kind = if writes { WRITE } else { SNAPSHOT_READ };
    let operation = |key: u32| (kind << KEY_BITS) | key;
    operation(2 * pair) | (operation(2 * pair + 1) << u8::BITS)
}

/// Returns the network between the regions. Each replica's region has one server of each shard.
fn network(params: &Params) -> Network {
    let sites = params.texts.sites();
    let (servers, clients) = (sites.servers.len(), sites.clients.len());
    let unsharded = sites.network(servers, clients);
    // Each link copies the link between the corresponding nodes of the unsharded network.
    let original =
        |node: usize| if node < SHARDS * servers { node % servers } else { node - servers };
    let (unsharded_nodes, nodes) = (servers + clients, SHARDS * servers + clients);
    let kind = |link: usize| {
        let (from, to) = (link / nodes, link % nodes);
        unsharded.kinds[original(from) * unsharded_nodes + original(to)]
    };
    Network { kinds: (0..nodes * nodes).map(kind).collect(), ..unsharded }
}

/// Returns the latency of a client's transactions, without jitter or conflicts.
pub fn predicted_latency(sites: &Sites, uncertainty: Time, client: usize) -> LatencyModel {
    let leader = NodeId(sites.leader as u8);
    let others = (0..sites.servers.len() as u8).map(NodeId).filter(|server| *server != leader);
    let others: Vec<Time> = others.map(|server| sites.round_trip(leader, server)).collect();
    let quorum = latency::quorum(&others);
    // Both shards have their leader in the same region, a local round trip apart.
    let (client_trip, local_trip) =
        (sites.client_round_trip(client, leader), sites.round_trip(leader, leader));
    let shard = |to| ShardLatency { to, quorum };
    LatencyModel {
        read: latency::snapshot(&[shard(client_trip)]),
        write: latency::update(shard(client_trip), &[shard(local_trip)], uncertainty),
    }
}

/// Returns the register value for a read of both keys. A transaction writes consecutive numbers to
/// the two keys, so any other combination is a torn read.
fn pair_value(reads: &Reads) -> Value {
    let value = |key: usize| reads.get(key).and_then(|read| read.last()).copied().unwrap_or(0);
    match (value(0), value(1)) {
        // Neither key has been written yet.
        (0, 0) => 0,
        (first, second) if second == first + 1 => first,
        _ => TORN,
    }
}

impl Observer<Transactions> for PairHistory {
    fn on_event(&mut self, at: Time, event: &SimEvent<'_, Transactions>) {
        let SimEvent::Noted(_, note) = event else { return };
        let renumber = |id: &OpId| OpId { client: NodeId(id.client.0 - self.servers), ..*id };
        match note {
            Note::Invoked { id, ops, .. } => {
                // The operation on the first key stands for the whole transaction.
                let (id, op) = (renumber(id), ops[0]);
                if !self.recorder.retry_as(id, op) {
                    self.recorder.record_note(at, ClientNote::Invoked(id, op));
                }
            }
            Note::Returned(id, txn::Outcome::Committed(_, reads)) => {
                let siblings = 1;
                let outcome = if reads.is_empty() {
                    Outcome::Written
                } else {
                    Outcome::Read(pair_value(reads), siblings)
                };
                self.recorder.record_note(at, ClientNote::Returned(renumber(id), outcome));
            }
            // A client retries an aborted transaction at once, so its operation stays open.
            _ => {}
        }
    }
}
