//! The values that follow from the parameters of a workbench protocol.

use super::{Params, Subject};
use machine::{NodeId, NodeSet};
use protocols::byzantine::oral_messages::COMMANDER;
use protocols::byzantine::pbft::log::PERIOD;

impl Params {
    /// Returns the number of processes of the protocol that runs.
    pub fn node_count(&self) -> u64 {
        match self.show {
            Subject::Vote => self.voters,
            Subject::Oral | Subject::Signed => self.generals,
            Subject::Bank if self.has_two_branches => 2,
            _ => self.processes,
        }
    }
}

impl Params {
    /// Returns true if the generals run, with either kind of message.
    pub fn has_generals(&self) -> bool {
        matches!(self.show, Subject::Oral | Subject::Signed)
    }

    /// Returns the Byzantine generals: the commander unless it is honest, and the last lieutenants.
    pub fn traitors(&self) -> NodeSet {
        let commander = (!self.honest_commander).then_some(COMMANDER);
        let lieutenants = (1..self.generals as u8).rev().map(NodeId);
        commander.into_iter().chain(lieutenants).take(self.byzantine as usize).collect()
    }

    /// Returns the number of rounds after which the generals decide.
    pub fn general_rounds(&self) -> u32 {
        (self.byzantine as u32 + u32::from(!self.omits_round)).max(1)
    }
}

impl Params {
    /// Returns true if PBFT orders a sequence of requests instead of making one decision.
    pub fn has_log(&self) -> bool {
        self.show == Subject::Pbft && self.requests > 1
    }

    /// Returns the message count of the normal case: three phases for each request, and one
    /// all-to-all exchange for each checkpoint.
    pub fn log_messages(&self) -> u64 {
        let pairs = self.processes * (self.processes - 1);
        pairs * (2 * self.requests + self.requests.div_ceil(PERIOD.into()))
    }
}
