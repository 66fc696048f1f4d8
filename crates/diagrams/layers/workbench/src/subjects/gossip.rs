//! Gossip, in which a rumour spreads from the first process to random peers.

use crate::Workbench;
use crate::descriptor::Descriptor;
use crate::protocol::Protocol;
use crate::setup::first_proposal;
use diagram_kit::agreement::DecisionTerm;
use figure::Metric;
use i18n::tr;
use layers_shared::STEP;
use layers_shared::params::{GossipMode, Params};
use protocols::consensus::Bit;
use protocols::consensus::gossip::{Exchange, Gossip};

/// Gossip in all its styles.
pub static GOSSIP: Descriptor = Descriptor {
    proposal: first_proposal,
    verdicts: |bench| vec![bench.dissemination()],
    metrics,
    decision_term: DecisionTerm::ReceivesRumour,
    shows_values: false,
    completion_title: tr!(const "All informed"),
    completion: |time, messages, _| {
        tr!("All running processes had the rumour after {time} and {messages}.")
    },
    ..Descriptor::new(tr!(const "Gossip"), protocol)
};

fn protocol(params: &Params, inputs: Vec<Bit>) -> Protocol {
    let exchange = match params.meet {
        GossipMode::Both => Exchange::PushPull,
        GossipMode::Push => Exchange::Push,
        GossipMode::Pull => Exchange::Pull,
    };
    Protocol::Gossip(Gossip { inputs, exchange, round: STEP, rounds: params.length as u32 })
}

fn metrics(bench: Workbench<'_>, _: u64) -> Vec<Metric> {
    let n = bench.params.processes as f64;
    // Push gossip informs all processes in about log2 n + ln n rounds (Pittel 1987).
    let expected = Metric::new(
        "expected",
        tr!("expected time for push gossip"),
        Some(libm::log2(n) + libm::log(n)),
    );
    vec![bench.informed(tr!("processes with the rumour")), expected.unit(tr!("steps")).decimals(1)]
}
