//! The wording of traces for PBFT with Byzantine replicas.
//!
//! Programs read traces, so the wording is fixed and always English.

use crate::cluster::trace::Traced;
use machine::NodeId;
use protocols::byzantine::ByzantineSystem;
use protocols::byzantine::pbft::Pbft;
use protocols::consensus;
use protocols::store::consensus_server::ConsensusServer;

impl Traced for ConsensusServer<ByzantineSystem<Pbft>> {
    fn trace_message(message: &Self::Peer) -> String {
        message.to_string()
    }

    fn trace_note(node: NodeId, note: &Self::Note) -> Option<String> {
        match note {
            consensus::Note::EnteredRound(view) => Some(format!("{node} changes to view {view}")),
            consensus::Note::Decided(value) => Some(format!("{node} decides {value}")),
            _ => None,
        }
    }
}
