//! Builds the simulation of the protocol that `params.show` selects, with its inputs, its Byzantine
//! processes and its clocks.

use crate::protocol::Protocol;
use crate::schedule::network;
use crate::subjects::commit::manual;
use crate::subjects::{node_count, subject};
use diagram_kit::agreement::{ConsensusRun, RecordWriter};
use layers_shared::STEP;
use layers_shared::params::{ByzantineBehaviour, Params, QuorumSize};
use machine::{NodeId, NodeSet, Time};
use protocols::byzantine::{ByzantineProtocol, ByzantineStrategy, ByzantineSystem, quorum};
use protocols::consensus::Bit;
use sim::{Clock, Input, Setup};

/// The length of a synchronous round, which exceeds the longest message delay.
pub const ROUND: Time = Time::ms(1_250);

/// Configures the simulator, without the user's interventions.
pub fn simulation(params: &Params) -> Setup<Protocol> {
    let nodes = node_count(params) as usize;
    let mut setup = Setup::new(protocol(params), nodes, params.seed, network(params));
    setup.clocks = clocks(params);
    setup.has_manual_elections = params.is_manual();
    setup.plan = (subject(params).plan)(params);
    setup
}

/// Builds the run for these parameters and inputs.
pub fn build_run(params: &Params, inputs: Vec<Input>, events: u64) -> ConsensusRun<Protocol> {
    let mut setup = simulation(params);
    setup.inputs = inputs;
    setup.limits.events = events;
    let length = if params.is_manual() { manual::LENGTH_MAX } else { STEP * params.length };
    let writer = RecordWriter::new(proposals(params), byzantine(params))
        .with_message_counts(setup.machine.clone());
    let writer = if params.is_manual() { writer.with_steps() } else { writer };
    let run = ConsensusRun::new(setup, length, length, writer);
    if params.is_manual() { manual::ending(run, params) } else { (subject(params).ending)(run) }
}

/// Returns the proposal of each process.
fn proposals(params: &Params) -> Vec<Option<Bit>> {
    (0..node_count(params) as usize).map(|node| (subject(params).proposal)(params, node)).collect()
}

/// Lets a bare majority propose 1, and the rest 0.
pub fn majority_proposal(params: &Params, node: usize) -> Option<Bit> {
    Some(Bit::from(node < node_count(params) as usize / 2 + 1))
}

/// Gives only the first process a value, which is 1.
pub fn first_proposal(_: &Params, node: usize) -> Option<Bit> {
    (node == 0).then_some(1)
}

/// Returns the Byzantine processes.
pub fn byzantine(params: &Params) -> NodeSet {
    (subject(params).byzantine)(params)
}

/// Chooses the Byzantine processes: the first, the last, the second, and so on. This order puts
/// some in each half of the processes.
pub fn outermost_byzantine(params: &Params) -> NodeSet {
    let (nodes, byzantine) = (params.processes as u8, params.byzantine as u8);
    if !subject(params).has_byzantine {
        return NodeSet::default();
    }
    let nth_node = |rank: u8| if rank.is_multiple_of(2) { rank / 2 } else { nodes - 1 - rank / 2 };
    (0..byzantine).map(|rank| NodeId(nth_node(rank))).collect()
}

fn protocol(params: &Params) -> Protocol {
    let inputs = proposals(params).into_iter().map(Option::unwrap_or_default).collect();
    (subject(params).protocol)(params, inputs)
}

/// Returns the number of votes that a decision needs.
pub fn quorum_size(params: &Params) -> usize {
    let safe_quorum = quorum(node_count(params) as usize);
    if params.quorum == QuorumSize::Small { safe_quorum - 1 } else { safe_quorum }
}

/// Returns the physical clocks. The first is exact, and the last is ahead by the full skew. Only
/// the hybrid clocks in the metrics read them; no protocol here does.
fn clocks(params: &Params) -> Vec<Clock> {
    let last = node_count(params) - 1;
    let ahead = |node: u64| (params.skew.of(STEP) * node / last).as_us() as i64;
    (0..=last).map(|node| Clock { offset_us: ahead(node), ..Clock::default() }).collect()
}

/// Adds the Byzantine processes and their strategy to a protocol.
pub fn with_byzantine<M: ByzantineProtocol>(params: &Params, machine: M) -> ByzantineSystem<M> {
    let strategy = match params.how {
        ByzantineBehaviour::Silent => ByzantineStrategy::Silence,
        ByzantineBehaviour::TwoFaced => ByzantineStrategy::Equivocation,
        ByzantineBehaviour::Denying => ByzantineStrategy::Denial,
        ByzantineBehaviour::Twice => ByzantineStrategy::DoubleVotes,
        ByzantineBehaviour::Late => ByzantineStrategy::Lateness,
    };
    ByzantineSystem { machine, byzantine: byzantine(params), strategy }
}
