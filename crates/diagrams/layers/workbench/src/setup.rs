//! Builds the simulation of the protocol that `params.show` selects, with its inputs, its Byzantine
//! processes and its clocks.

use super::atomic_commit::{AtomicCommit, COORDINATOR};
use super::generals::ORDER;
use super::protocol::Protocol;
use super::quorum_vote::QuorumVote;
use super::run_chain::ChainRun;
use super::schedule::{network, plan};
use diagram_kit::agreement::{ConsensusRun, Record, RecordWriter};
use layers_shared::STEP;
use layers_shared::params::{
    ByzantineBehaviour, GossipMode, HotStuffMode, MiningAttack, Params, PaymentRule, QuorumSize,
    ReplicationMode, Subject, TimerStart,
};
use machine::{NodeId, NodeSet, Time};
use protocols::byzantine::approximate::{ApproximateAgreement, INPUT_MAX};
use protocols::byzantine::cachin::Cachin;
use protocols::byzantine::common_coin::CommonCoin;
use protocols::byzantine::dolev_strong::DolevStrong;
use protocols::byzantine::hotstuff::HotStuff;
use protocols::byzantine::local_coin::LocalCoin;
use protocols::byzantine::longest_chain::{Attack, LongestChain};
use protocols::byzantine::oral_messages::OralMessages;
use protocols::byzantine::pbft::log::Log;
use protocols::byzantine::pbft::{Pbft, ViewTimer};
use protocols::byzantine::rabin::Rabin;
use protocols::byzantine::reliable_broadcast::ReliableBroadcast;
use protocols::byzantine::traitors::Attacked;
use protocols::byzantine::{ByzantineProtocol, ByzantineStrategy, ByzantineSystem, quorum};
use protocols::consensus::Bit;
use protocols::consensus::flood_min::FloodMin;
use protocols::consensus::gossip::{Exchange, Gossip};
use protocols::consensus::rounds::{Faults, Rounds};
use protocols::consensus::two_phase_commit::TwoPhaseCommit;
use protocols::crdt::StateBasedCrdt;
use protocols::crdt::escrow::{Bank, Rule};
use protocols::crdt::operations::OperationBasedCrdt;
use sim::{Clock, Input, Setup};

/// The length of a synchronous round, which exceeds the longest message delay.
pub const ROUND: Time = Time::ms(1_250);

/// The opening balance of the bank, for each branch.
const SHARE: u32 = 2;

/// The number of updates that each replica of a CRDT makes.
const UPDATES: u32 = 3;

/// The number of steps after which a prepared participant repeats its vote.
const RETRY_STEPS: u64 = 3;

/// Configures the simulator, without the user's interventions.
pub fn simulation(params: &Params) -> Setup<Protocol> {
    let nodes = params.node_count() as usize;
    let mut setup = Setup::new(protocol(params), nodes, params.seed, network(params));
    setup.clocks = clocks(params);
    setup.plan = plan(params);
    setup
}

/// Builds the run for these parameters and inputs.
pub fn build_run(params: &Params, inputs: Vec<Input>, events: u64) -> ConsensusRun<Protocol> {
    let mut setup = simulation(params);
    setup.inputs = inputs;
    setup.limits.events = events;
    let length = STEP * params.length;
    let writer = RecordWriter::new(proposals(params), byzantine(params))
        .with_message_counts(setup.machine.clone());
    let run = ConsensusRun::new(setup, length, length, writer);
    // A decision on the longest chain can be reversed, so that run does not end early.
    match params.show {
        Subject::Chain => run,
        // The picture needs room for the rule after each decision.
        Subject::Oral | Subject::Signed => {
            run.ending_after(STEP * 3 / 2, |writer| writer.record.end_time())
        }
        Subject::Commit => run.ending_after(STEP * 2, |writer| commit_end(&writer.record)),
        _ => run.ending_after(STEP, |writer| writer.record.end_time()),
    }
}

/// Returns the time after which two-phase commit shows nothing new. A blocked run lasts until the
/// participants have repeated their votes in vain.
fn commit_end(record: &Record) -> Option<Time> {
    record.end_time().or_else(|| {
        let last = record.events.last()?.at;
        record.down_at(last).contains(COORDINATOR).then(|| last + STEP * RETRY_STEPS)
    })
}

/// Returns the proposal of each process. By default, a bare majority proposes 1 and the rest 0. In
/// broadcast and gossip, only the first process has a value.
fn proposals(params: &Params) -> Vec<Option<Bit>> {
    let nodes = params.node_count() as usize;
    if let Some(run) = ChainRun::of(params) {
        return (0..nodes).map(|node| Some(run.proposal(node))).collect();
    }
    let proposal = |node: usize| match params.show {
        // Only the last processes propose less than the maximum.
        Subject::Flood => (nodes - 1 - node).min(params.values as usize) as Bit,
        Subject::Vote => Bit::from(node as u64 >= params.zeros),
        Subject::Local => Bit::from(node < nodes / 2),
        _ => Bit::from(node < nodes / 2 + 1),
    };
    let single_source =
        matches!(params.show, Subject::Broadcast | Subject::Gossip) || params.has_generals();
    let has_proposals =
        !matches!(params.show, Subject::Data | Subject::Close | Subject::Bank | Subject::Commit);
    let has_proposal = |node: usize| has_proposals && (!single_source || node == 0);
    (0..nodes).map(|node| has_proposal(node).then(|| proposal(node))).collect()
}

/// Returns the Byzantine processes: the first, the last, the second, and so on. This order puts
/// some in each half of the processes.
pub fn byzantine(params: &Params) -> NodeSet {
    let (nodes, byzantine) = (params.processes as u8, params.byzantine as u8);
    if params.show == Subject::Vote {
        return params.byzantine_voter.node().into_iter().collect();
    }
    if params.has_generals() {
        return params.traitors();
    }
    if !params.show.has_byzantine() {
        return NodeSet::default();
    }
    let nth_node = |rank: u8| if rank.is_multiple_of(2) { rank / 2 } else { nodes - 1 - rank / 2 };
    (0..byzantine).map(|rank| NodeId(nth_node(rank))).collect()
}

fn protocol(params: &Params) -> Protocol {
    let inputs: Vec<Bit> = proposals(params).into_iter().map(Option::unwrap_or_default).collect();
    let safe_quorum = quorum(inputs.len());
    let quorum = if params.quorum == QuorumSize::Small { safe_quorum - 1 } else { safe_quorum };
    let timeout = STEP * params.timeout;
    let timer = match params.timer {
        TimerStart::Request => ViewTimer::AfterRequest,
        TimerStart::Quorum => ViewTimer::AfterQuorum,
    };
    // The seed of the coins that all processes share.
    let coins = machine::hash_words(&[params.seed as u32]);
    match params.show {
        Subject::Oral | Subject::Signed => generals(params),
        Subject::Cachin => Protocol::Cachin(with_byzantine(params, cachin(params, inputs, coins))),
        Subject::HotStuff => {
            let chained = params.views != HotStuffMode::Apart;
            let views_per_leader = if params.views == HotStuffMode::Lasting { 4 } else { 1 };
            let machine =
                HotStuff { quorum, chained, views_per_leader, ..HotStuff::new(inputs, timeout) };
            Protocol::HotStuff(with_byzantine(params, machine))
        }
        Subject::Pbft if params.has_log() => {
            let pbft = Pbft { quorum, timer, ..Pbft::new(inputs, timeout) };
            Protocol::Log(with_byzantine(params, Log { pbft, requests: params.requests as u32 }))
        }
        Subject::Broadcast => {
            let machine = ReliableBroadcast { quorum, ..ReliableBroadcast::new(inputs) };
            Protocol::Broadcast(with_byzantine(params, machine))
        }
        Subject::Coin => Protocol::Coin(with_byzantine(
            params,
            CommonCoin {
                quorum,
                confirms_candidates: params.bound,
                ..CommonCoin::new(inputs, coins)
            },
        )),
        Subject::Rabin => Protocol::Rabin(with_byzantine(params, Rabin { inputs, coins })),
        Subject::Local => {
            let broadcast = ReliableBroadcast { quorum, ..ReliableBroadcast::new(inputs) };
            Protocol::Local(with_byzantine(params, LocalCoin { broadcast }))
        }
        Subject::Flood => {
            let (k, rounds) = (params.values as u8, params.rounds as u32);
            let protocol = FloodMin { inputs, k, rounds, decides_early: params.early };
            Protocol::Flood(Rounds { length: ROUND, ..Rounds::new(protocol) })
        }
        Subject::Chain => Protocol::Chain(miners(params, inputs)),
        Subject::Bank => Protocol::Bank(bank(params, inputs)),
        Subject::Commit => Protocol::Commit(commit(params)),
        Subject::Gossip => Protocol::Gossip(gossip(params, inputs)),
        Subject::Vote => Protocol::Vote(QuorumVote {
            inputs,
            byzantine: byzantine(params),
            crashed: params.crashed_voter.node(),
        }),
        Subject::Close => Protocol::Close(with_byzantine(
            params,
            ApproximateAgreement::new(approximate_inputs(params)),
        )),
        Subject::Data if params.sends == ReplicationMode::Operations => {
            Protocol::Operations(OperationBasedCrdt(replicated(params, inputs)))
        }
        Subject::Data => Protocol::Data(replicated(params, inputs)),
        // The subjects without a workbench are listed only to complete the match.
        Subject::Pbft | Subject::Map | Subject::Txn | Subject::Merkle => Protocol::Pbft(
            with_byzantine(params, Pbft { quorum, timer, ..Pbft::new(inputs, timeout) }),
        ),
    }
}

/// Returns the longest-chain protocol for miners of equal power.
pub fn miners(params: &Params, inputs: Vec<Bit>) -> LongestChain {
    let attack = match params.mining {
        MiningAttack::Withhold => Attack::Withhold,
        MiningAttack::Selfish => Attack::Selfish,
    };
    let miner_interval = STEP * params.every * params.processes;
    // The mean time to find a block: for one honest miner, and for all attackers together.
    let intervals = (miner_interval, miner_interval / params.byzantine.max(1));
    LongestChain {
        inputs,
        attackers: byzantine(params),
        attack,
        depth: params.depth as u32,
        intervals,
    }
}

fn cachin(params: &Params, inputs: Vec<Bit>, coins: u64) -> Cachin {
    let safe = Cachin::new(inputs, coins);
    let quorum = if params.quorum == QuorumSize::Small {
        quorum(safe.inputs.len()) - 1
    } else {
        safe.quorum
    };
    Cachin { quorum, checks_justifications: params.justified, ..safe }
}

fn generals(params: &Params) -> Protocol {
    let (processes, rounds, traitors) =
        (params.generals as usize, params.general_rounds(), params.traitors());
    let faults = Faults::Byzantine(traitors);
    if params.show == Subject::Oral {
        let honest = OralMessages { order: [ORDER], processes, rounds };
        Protocol::Oral(Rounds { protocol: Attacked { honest, traitors }, faults, length: ROUND })
    } else {
        let honest = DolevStrong { value: [ORDER], processes, rounds };
        Protocol::Signed(Rounds { protocol: Attacked { honest, traitors }, faults, length: ROUND })
    }
}

fn gossip(params: &Params, inputs: Vec<Bit>) -> Gossip {
    let exchange = match params.meet {
        GossipMode::Both => Exchange::PushPull,
        GossipMode::Push => Exchange::Push,
        GossipMode::Pull => Exchange::Pull,
    };
    Gossip { inputs, exchange, round: STEP, rounds: params.length as u32 }
}

fn bank(params: &Params, inputs: Vec<Bit>) -> Bank {
    let rule = match params.pays {
        PaymentRule::Merge => Rule::Merge,
        PaymentRule::Escrow => Rule::Escrow,
        PaymentRule::Central => Rule::Central,
    };
    let share = if params.has_two_branches { 1 } else { SHARE };
    Bank { inputs, share, rule, round: STEP }
}

fn commit(params: &Params) -> AtomicCommit {
    // The coordinator, process 0, has no vote. The last `vetoes` participants vote no.
    let votes =
        (1..params.processes).map(|node| Bit::from(node + params.vetoes < params.processes));
    let (timeout, retry) = (STEP * params.timeout, STEP * RETRY_STEPS);
    AtomicCommit(TwoPhaseCommit { votes: votes.collect(), vote_timeout: timeout, retry })
}

fn replicated(params: &Params, inputs: Vec<Bit>) -> StateBasedCrdt {
    StateBasedCrdt {
        inputs,
        data: params.data.empty(),
        updates: UPDATES,
        joins: params.joins,
        round: STEP,
        rounds: params.length as u32,
    }
}

/// Returns the physical clocks. The first is exact, and the last is ahead by the full skew. Only
/// the hybrid clocks in the metrics read them; no protocol here does.
fn clocks(params: &Params) -> Vec<Clock> {
    let last = params.node_count() - 1;
    let ahead = |node: u64| (params.skew.of(STEP) * node / last).as_us() as i64;
    (0..=last).map(|node| Clock { offset_us: ahead(node), ..Clock::default() }).collect()
}

/// Returns the inputs of approximate agreement in hundredths, evenly spaced in ascending order.
pub fn approximate_inputs(params: &Params) -> Vec<u32> {
    let last = params.processes as u32 - 1;
    (0..=last).map(|node| node * INPUT_MAX / last).collect()
}

fn with_byzantine<M: ByzantineProtocol>(params: &Params, machine: M) -> ByzantineSystem<M> {
    let strategy = match params.how {
        ByzantineBehaviour::Silent => ByzantineStrategy::Silence,
        ByzantineBehaviour::TwoFaced => ByzantineStrategy::Equivocation,
        ByzantineBehaviour::Denying => ByzantineStrategy::Denial,
        ByzantineBehaviour::Twice => ByzantineStrategy::DoubleVotes,
        ByzantineBehaviour::Late => ByzantineStrategy::Lateness,
    };
    ByzantineSystem { machine, byzantine: byzantine(params), strategy }
}
