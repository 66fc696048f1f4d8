//! The models `pbft`, `hotstuff` and `bracha`, built from their keys and from the rules in
//! `byzantine_rules`.

use crate::byzantine_rules::{BoundedRules, BrachaRules};
use crate::keys::{BftParams, BrachaParams, QuorumSize, Symmetry};
use crate::model::{Inputs, Model, reduced};
use i18n::{tr, translate};
use machine::Time;
use model_checker::{ByzantinePool, PoolRules};
use protocols::byzantine;
use protocols::byzantine::hotstuff::HotStuff;
use protocols::byzantine::pbft::Pbft;
use protocols::byzantine::reliable_broadcast::ReliableBroadcast;
use protocols::consensus::Bit;

/// The view timeout. Its value is irrelevant, because the search lets timers expire at any time.
const VIEW_TIMEOUT: Time = Time::s(1);

const BFT_SCOPE: &str = tr!(
    const "Any f processes are Byzantine and may send any message that they can sign. Messages \
           may be lost or duplicated. If honest, A proposes 1 and B proposes 0. No process skips \
           a timeout or a round of votes, because that would not help the Byzantine processes. \
           The search covers neither later views nor termination."
);

const BROADCAST_SCOPE: &str = tr!(
    const "Any f processes are Byzantine and may send any message to any process. Messages may be \
           duplicated. If honest, A broadcasts 1."
);

/// Builds the model of PBFT, configured to tolerate one Byzantine process.
pub fn pbft(params: &BftParams) -> Model {
    let quorum = quorum(params.processes, params.votes);
    let machine =
        Pbft { quorum, tolerated: 1, ..Pbft::new(inputs(params.processes), VIEW_TIMEOUT) };
    let rules = BoundedRules { machine, last_view: params.views as u32 - 1 };
    model(rules, [params.processes, params.byzantine], params.symmetry, BFT_SCOPE)
}

/// Builds the model of basic HotStuff, configured to tolerate one Byzantine process.
pub fn hotstuff(params: &BftParams) -> Model {
    let quorum = quorum(params.processes, params.votes);
    let machine = HotStuff { quorum, ..HotStuff::new(inputs(params.processes), VIEW_TIMEOUT) };
    let rules = BoundedRules { machine, last_view: params.views as u32 - 1 };
    model(rules, [params.processes, params.byzantine], params.symmetry, BFT_SCOPE)
}

/// Builds the model of Bracha's broadcast, configured to tolerate one Byzantine process.
pub fn bracha(params: &BrachaParams) -> Model {
    let (inputs, quorum) = (inputs(params.processes), quorum(params.processes, params.votes));
    let rules = BrachaRules(ReliableBroadcast { inputs, quorum, tolerated: 1 });
    model(rules, [params.processes, params.byzantine], params.symmetry, BROADCAST_SCOPE)
}

/// Returns the inputs: 1 for the first process and 0 for all others.
fn inputs(processes: u64) -> Vec<Bit> {
    (0..processes).map(|node| Bit::from(node == 0)).collect()
}

/// Returns the quorum size. A full quorum of three to five processes is n - 1, the most that a
/// process can wait for if one process is silent.
fn quorum(processes: u64, votes: QuorumSize) -> usize {
    byzantine::quorum(processes as usize) - usize::from(votes == QuorumSize::Small)
}

fn model(
    rules: impl PoolRules + 'static,
    [n, f]: [u64; 2],
    symmetry: Symmetry,
    scope: &'static str,
) -> Model {
    let search = reduced(ByzantinePool::new(rules, n as usize, f as usize), symmetry);
    Model {
        search,
        inputs: Inputs::default(),
        valency: false,
        omissions: translate(scope).to_owned(),
    }
}
