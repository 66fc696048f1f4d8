//! The subjects of the workbench. Each module describes one protocol, or a family of protocols, in a
//! [`Descriptor`], and has the code that only those protocols need.
//!
//! To add a subject, take `gossip.rs` as your model. Add a variant to `Subject` in `layers-shared`,
//! and its id to the `when` condition of each parameter that applies. Add its protocol as the last
//! variant in `protocol.rs`, and list it in `Protocol::byzantine` if it has Byzantine nodes. A short
//! exchange that decides no value implements `Script` in `layers-scripted` instead.

pub mod approximate;
pub mod bank;
pub mod broadcast;
pub mod commit;
mod common_coin;
pub mod crdt;
mod flood;
pub mod generals;
mod gossip;
mod hotstuff;
mod local_coin;
mod longest_chain;
mod pbft;
pub mod vote;

use crate::descriptor::Descriptor;
use layers_shared::params::{Params, Subject};

/// The subjects that do not run on the workbench. `normalize` still corrects their parameters, but
/// their protocol is never built.
static ELSEWHERE: Descriptor = Descriptor::new("", pbft::protocol);

/// Returns the descriptor of the subject that the parameters select.
pub fn subject(params: &Params) -> &'static Descriptor {
    match params.show {
        Subject::Pbft if params.requests > 1 => &pbft::LOG,
        Subject::Pbft => &pbft::ONE_DECISION,
        Subject::HotStuff => &hotstuff::HOTSTUFF,
        Subject::Broadcast => &broadcast::BROADCAST,
        Subject::Coin => &common_coin::COIN,
        Subject::Rabin => &common_coin::RABIN,
        Subject::Cachin => &common_coin::CACHIN,
        Subject::Local => &local_coin::LOCAL_COIN,
        Subject::Flood => &flood::FLOOD,
        Subject::Chain => &longest_chain::LONGEST_CHAIN,
        Subject::Close => &approximate::APPROXIMATE,
        Subject::Gossip => &gossip::GOSSIP,
        Subject::Data => &crdt::CRDT,
        Subject::Bank => &bank::BANK,
        Subject::Commit if params.is_manual() => &commit::manual::MANUAL_COMMIT,
        Subject::Commit => &commit::TWO_PHASE_COMMIT,
        Subject::Vote => &vote::QUORUM_VOTE,
        Subject::Oral => &generals::ORAL,
        Subject::Signed => &generals::SIGNED,
        Subject::Map | Subject::Txn | Subject::Merkle => &ELSEWHERE,
    }
}

/// Returns the number of processes of the protocol that runs.
pub fn node_count(params: &Params) -> u64 {
    (subject(params).node_count)(params)
}

/// Returns true if the parameter `f` sets the protocol's Byzantine processes.
pub fn has_byzantine(params: &Params) -> bool {
    subject(params).has_byzantine
}
