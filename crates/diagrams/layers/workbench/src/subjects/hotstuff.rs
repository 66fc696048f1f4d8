//! HotStuff, with basic or chained views.

use crate::Workbench;
use crate::descriptor::Descriptor;
use crate::finding::Finding;
use crate::protocol::Protocol;
use crate::setup::{quorum_size, with_byzantine};
use i18n::tr;
use layers_shared::STEP;
use layers_shared::params::{ByzantineBehaviour, HotStuffMode, Params};
use machine::{NodeId, NodeSet};
use protocols::byzantine::hotstuff::HotStuff;
use protocols::byzantine::quorum;
use protocols::consensus::Bit;

/// The consecutive leaders that chained HotStuff needs: three propose, and one counts the last votes.
const CHAIN_LEADERS: usize = 4;

/// HotStuff in all its variants.
pub static HOTSTUFF: Descriptor = Descriptor {
    behaviour_objection: |_| None,
    has_views: true,
    metrics: |bench, signatures| {
        // Four broadcasts from the leader, and three votes from each other replica.
        let normal_case = (7 * (bench.params.processes - 1), tr!("in 7 steps"));
        bench.costs(Some(normal_case), bench.with_lower_bounds(signatures, tr!("paper: O(n)")))
    },
    finding: |bench, general| match general {
        Finding::Unfinished(_) => chain_breakers(bench).map_or(general, Finding::ChainBroken),
        _ => general,
    },
    ..Descriptor::byzantine_voting(tr!(const "HotStuff"), protocol)
};

fn protocol(params: &Params, inputs: Vec<Bit>) -> Protocol {
    let (quorum, timeout) = (quorum_size(params), STEP * params.timeout);
    let chained = params.views != HotStuffMode::Apart;
    let views_per_leader = if params.views == HotStuffMode::Lasting { 4 } else { 1 };
    let machine = HotStuff { quorum, chained, views_per_leader, ..HotStuff::new(inputs, timeout) };
    Protocol::HotStuff(with_byzantine(params, machine))
}

/// Returns the processes that keep chained HotStuff from deciding although a quorum votes, once
/// every process has had its turn to lead.
fn chain_breakers(bench: Workbench<'_>) -> Option<NodeSet> {
    let (Workbench { params, now, .. }, record) = (bench, bench.record());
    let (count, all) = (record.proposals.len(), NodeSet::first(record.proposals.len()));
    let active = match params.how {
        ByzantineBehaviour::Silent => record.running(now),
        _ => all.minus(record.down_at(now)),
    };
    let starts_chain = |first| {
        (first..first + CHAIN_LEADERS).all(|view| active.contains(NodeId((view % count) as u8)))
    };
    let is_broken = params.views == HotStuffMode::Chained
        && active.len() >= quorum(count)
        && !(0..count).any(starts_chain)
        && record.rounds(now)? as usize > count
        && record.decisions(now).next().is_none();
    is_broken.then(|| all.minus(active))
}
