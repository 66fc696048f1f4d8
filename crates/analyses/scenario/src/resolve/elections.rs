//! Records when each server won its latest election, and with whose votes.

use figure::stepper::{Message, Stepper};
use machine::{NodeId, NodeSet, Time};
use std::collections::BTreeMap;

/// A server's campaign in one term.
pub struct Campaign {
    term: u32,
    /// The candidate and the servers whose votes it has counted. They are unknown if a vote arrived
    /// during a pause, because a server processes such votes all at once.
    pub voters: Option<NodeSet>,
    /// The time of the victory.
    pub won: Option<Time>,
}

/// The latest campaign of each server.
#[derive(Default)]
pub struct Elections(BTreeMap<NodeId, Campaign>);

impl Elections {
    /// Returns a server's campaign in its present term.
    pub fn campaign(&self, stepper: &dyn Stepper, server: NodeId) -> Option<&Campaign> {
        self.0.get(&server).filter(|it| it.term == stepper.term(server))
    }

    /// Records a message of an election that has just arrived.
    pub fn count(&mut self, stepper: &dyn Stepper, &Message { from, to, .. }: &Message) {
        let campaign = self.present(stepper, to);
        if campaign.won.is_some() {
            return;
        }
        if stepper.is_paused(to) {
            campaign.voters = None;
        }
        if let Some(voters) = campaign.voters.as_mut().filter(|it| stepper.votes(to) > it.len()) {
            voters.insert(from);
        }
    }

    /// Records the victory in this step, and the sender of the vote that has started the step.
    pub fn win(&mut self, stepper: &dyn Stepper, server: NodeId, last_voter: Option<NodeId>) {
        let campaign = self.present(stepper, server);
        campaign.won = Some(stepper.now());
        campaign.voters = campaign.voters.zip(last_voter).map(|(mut voters, last)| {
            voters.insert(last);
            voters
        });
    }

    fn present(&mut self, stepper: &dyn Stepper, server: NodeId) -> &mut Campaign {
        let term = stepper.term(server);
        let new = || Campaign { term, voters: Some([server].into_iter().collect()), won: None };
        let campaign = self.0.entry(server).or_insert_with(new);
        if campaign.term != term {
            *campaign = new();
        }
        campaign
    }
}
