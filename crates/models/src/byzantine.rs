//! The models `pbft`, `hotstuff` and `bracha`, built from their keys and from the rules in
//! `byzantine_rules`.

use crate::byzantine_rules::{BoundedRules, BrachaRules};
use crate::exploration::{Inputs, Model, reduced};
use crate::keys::{BftParams, BrachaParams, QuorumSize, Symmetry};
use explore::{ByzantinePool, PoolRules};
use machine::Time;
use protocols::byzantine;
use protocols::byzantine::hotstuff::HotStuff;
use protocols::byzantine::pbft::Pbft;
use protocols::byzantine::reliable_broadcast::ReliableBroadcast;
use protocols::consensus::Bit;

/// Timers run out at any time in a search.
const PATIENCE: Time = Time::s(1);

const VIEWS: &str = "Any f processes are Byzantine and may send any message that they can sign. \
                     Messages may be lost or duplicated. If honest, A proposes 1 and B proposes \
                     0. No process skips a timeout or a round of votes, because that would not \
                     help the Byzantine processes. The search covers neither later views nor \
                     termination.";

const SENDER: &str = "Any f processes are Byzantine and may send any message to any process. \
                      Messages may be duplicated. If honest, A broadcasts 1.";

/// Builds the model of PBFT, configured to tolerate one Byzantine process.
pub fn pbft(given: &BftParams) -> Model {
    let quorum = quorum(given.processes, given.votes);
    let machine = Pbft { quorum, tolerated: 1, ..Pbft::new(inputs(given.processes), PATIENCE) };
    let rules = BoundedRules { machine, last: given.views as u32 - 1 };
    model(rules, [given.processes, given.liars], given.symmetry, VIEWS)
}

/// Builds the model of basic HotStuff, configured to tolerate one Byzantine process.
pub fn hotstuff(given: &BftParams) -> Model {
    let quorum = quorum(given.processes, given.votes);
    let machine = HotStuff { quorum, ..HotStuff::new(inputs(given.processes), PATIENCE) };
    let rules = BoundedRules { machine, last: given.views as u32 - 1 };
    model(rules, [given.processes, given.liars], given.symmetry, VIEWS)
}

/// Builds the model of Bracha's broadcast, configured to tolerate one Byzantine process.
pub fn bracha(given: &BrachaParams) -> Model {
    let (inputs, quorum) = (inputs(given.processes), quorum(given.processes, given.votes));
    let rules = BrachaRules(ReliableBroadcast { inputs, quorum, tolerated: 1 });
    model(rules, [given.processes, given.liars], given.symmetry, SENDER)
}

fn inputs(processes: u64) -> Vec<Bit> {
    (0..processes).map(|node| Bit::from(node == 0)).collect()
}

/// Of three to five processes all but one: as many as can be waited for if one is silent.
fn quorum(processes: u64, votes: QuorumSize) -> usize {
    byzantine::quorum(processes as usize) - usize::from(votes == QuorumSize::Small)
}

fn model(
    rules: impl PoolRules + 'static,
    [n, f]: [u64; 2],
    symmetry: Symmetry,
    leaves_out: &str,
) -> Model {
    let search = reduced(ByzantinePool::new(rules, n as usize, f as usize), symmetry);
    Model { search, inputs: Inputs::default(), valency: false, leaves_out: leaves_out.to_owned() }
}
