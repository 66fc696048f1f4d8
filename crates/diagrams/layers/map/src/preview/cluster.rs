//! Runs the protocols whose examples are in other diagrams, on three nodes.
//!
//! All stores get the same requests and the same partition, so their runs can be compared.

use super::Preview;
use super::labels::{ClusterLabels, NEW_VALUE};
use diagram_kit::sketch::Replay;
use figure::sketch::Sketch;
use i18n::tr;
use machine::command::Request;
use machine::{NodeId, NodeSet, Time};
use protocols::consensus::ben_or::{BenOr, Coin};
use protocols::consensus::flood_set::FloodSet;
use protocols::consensus::paxos::{Paxos, Proposers};
use protocols::consensus::rounds::Rounds;
use protocols::one_of;
use protocols::store::client::{OpId, Outcome, System, Workload};
use protocols::store::consensus_server::ConsensusServer;
use protocols::store::dynamo::Dynamo;
use protocols::store::raft::Raft;
use protocols::store::register::Abd;
use scene::Color;
use sim::{Delay, Input, Intervention, Network, NodeNames, Setup};

one_of! {
    /// Three stores and three consensus protocols, which share one instance of the simulator.
    pub enum AnyServer: Server {
        Raft(Raft),
        Dynamo(Dynamo),
        Abd(Abd),
        Paxos(ConsensusServer<Paxos>),
        BenOr(ConsensusServer<BenOr>),
        FloodSet(ConsensusServer<Rounds<FloodSet>>),
    }
}

const SERVERS: u8 = 3;
const A: NodeId = NodeId(0);
const B: NodeId = NodeId(1);
/// The index of the node that a partition isolates.
pub const ISOLATED: usize = B.0 as usize;
/// The clients of A and of B.
const WRITER: NodeId = NodeId(SERVERS);
const READER: NodeId = NodeId(SERVERS + 1);
/// The proposal of each node in a consensus protocol.
const PROPOSALS: [u8; SERVERS as usize] = [1, 0, 1];

const LATENCY: Time = Time::ms(10);
/// The time by which every replica of a store has the first value. Its sketch starts then.
const READY: Time = Time::ms(305);
const LENGTH: Time = Time::ms(700);

/// Records the protocol with this id on the map.
pub fn record(id: &str, has_losses: bool) -> Option<Preview> {
    let (servers, inputs) = (SERVERS, PROPOSALS.to_vec());
    Some(match id {
        "raft" => store(AnyServer::Raft(Raft::new(servers)), has_losses),
        "dynamo" => store(
            AnyServer::Dynamo(Dynamo { servers, r: 1, w: 1, ..Dynamo::default() }),
            has_losses,
        ),
        "register" => store(AnyServer::Abd(Abd::new(servers)), has_losses),
        "paxos" => {
            let paxos =
                Paxos { proposers: Proposers::Any(NodeSet::first(1)), ..Paxos::new(inputs) };
            consensus(AnyServer::Paxos(ConsensusServer(paxos)), has_losses)
        }
        // These two protocols need reliable links.
        "ben-or" => {
            consensus(AnyServer::BenOr(ConsensusServer(BenOr::new(inputs, 1, Coin::Local))), false)
        }
        "flood-set" => consensus(
            AnyServer::FloodSet(ConsensusServer(Rounds::new(FloodSet { inputs, rounds: 2 }))),
            false,
        ),
        _ => return None,
    })
}

fn isolate_b() -> Intervention {
    Intervention::Partition(vec![[B].into_iter().collect()])
}

fn store(server: AnyServer, is_partitioned: bool) -> Preview {
    let has_leader = matches!(server, AnyServer::Raft(_));
    let request = |node, it: Request| Some(Intervention::Command { node, code: it.code() });
    let script = [
        (1, has_leader.then_some(Intervention::Timeout(A))),
        (100, request(WRITER, Request::write(0))),
        (305, is_partitioned.then(isolate_b)),
        (310, request(WRITER, Request::write(0))),
        (460, (has_leader && is_partitioned).then_some(Intervention::Timeout(B))),
        (470, request(READER, Request::read(0))),
    ];
    let inputs = script
        .into_iter()
        .filter_map(|(ms, it)| Some(Input { at: Time::ms(ms), intervention: it? }));
    let workload = Workload {
        homes: vec![A, B],
        ordered_writes: [1, 2].map(|number| OpId { client: WRITER, number }).into(),
        timeout: LATENCY * 15,
        attempts: 1,
        ..Workload::new(SERVERS, 2)
    };
    let (mut sketch, answer) = run(System { server, workload }, inputs.collect(), &[]);
    sketch.start_at(READY);
    let node = &sketch.actors[ISOLATED].name;
    let (label, color, ending) = match answer {
        Some(Outcome::Read(NEW_VALUE, _)) => {
            (tr!("fresh read"), Color::Blue, tr!("{node} answers with the new value."))
        }
        Some(Outcome::Read(..)) => {
            (tr!("stale read"), Color::Red, tr!("{node} answers at once, but with the old value."))
        }
        Some(Outcome::Refused) => (
            tr!("read refused"),
            Color::Red,
            tr!("{node} refuses the read instead of risking an old value."),
        ),
        _ => (
            tr!("no answer"),
            Color::Red,
            tr!("{node} waits for a majority, and the read times out."),
        ),
    };
    Preview { outcome: (label.to_owned(), color), ending, is_store: true, ..Preview::new(sketch) }
}

fn consensus(server: AnyServer, is_partitioned: bool) -> Preview {
    let partition = is_partitioned.then(|| Input { at: Time::ZERO, intervention: isolate_b() });
    let system = System { server, workload: Workload::new(SERVERS, 0) };
    Preview::new(run(system, Vec::from_iter(partition), &PROPOSALS).0)
}

/// Returns a run, and the outcome of its last request.
fn run(
    system: System<AnyServer>,
    inputs: Vec<Input>,
    proposals: &[u8],
) -> (Sketch, Option<Outcome>) {
    let nodes = system.workload.processes();
    let mut setup =
        Setup::new(system, nodes, 1, Network::uniform(Delay::Uniform(LATENCY, LATENCY)));
    setup.colocated_with = [A, B, NodeId(2), A, B][..nodes].to_vec();
    (setup.inputs, setup.has_manual_elections) = (inputs, true);
    let names = NodeNames { servers: SERVERS, nodes: nodes as u8 };
    let mut labels = ClusterLabels::new(nodes, proposals);
    (Replay { setup: &setup, names, until: LENGTH }.sketch(&mut labels), labels.last_outcome)
}
