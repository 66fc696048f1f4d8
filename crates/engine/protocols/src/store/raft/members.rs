//! The membership of a cluster, and the requests that an operator sends to its leader.

use machine::{NodeId, NodeSet};

/// The number of servers, counted from the first, that a request can name. All others always vote.
pub const ADMINISTERED_MAX: u8 = 16;

/// The status of a server in a configuration.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Membership {
    /// The server receives the log, and counts toward election and commit quorums.
    Voter,
    /// The server receives the log, but counts toward no quorum (thesis 4.2.1).
    Learner,
    /// The server is not part of the cluster.
    NonMember,
}

/// A configuration: the membership of every server (thesis 4.1). By default, all servers vote.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Members {
    /// One bit for each learner and each non-member.
    non_voters: u16,
    /// One bit for each non-member.
    non_members: u16,
}

/// Returns the bit of a server, or 0 if the server's membership cannot change.
fn bit(server: NodeId) -> u16 {
    1u16.checked_shl(server.0.into()).unwrap_or(0)
}

impl Members {
    /// Returns the membership of a server.
    #[must_use]
    pub fn of(self, server: NodeId) -> Membership {
        if self.is_voter(server) {
            Membership::Voter
        } else if self.is_member(server) {
            Membership::Learner
        } else {
            Membership::NonMember
        }
    }

    /// Returns true if the server counts toward quorums.
    #[must_use]
    pub fn is_voter(self, server: NodeId) -> bool {
        self.non_voters & bit(server) == 0
    }

    /// Returns true if the server is a voter or a learner.
    #[must_use]
    pub fn is_member(self, server: NodeId) -> bool {
        self.non_members & bit(server) == 0
    }

    /// Returns the number of voters in a system of `servers` servers.
    pub(super) fn voters(self, servers: u8) -> u8 {
        servers - self.non_voters.count_ones() as u8
    }

    /// Returns the number of voters in `set`.
    pub(super) fn votes_in(self, set: NodeSet) -> usize {
        if self.non_voters == 0 {
            return set.len();
        }
        set.iter().filter(|&server| self.is_voter(server)).count()
    }

    /// Returns the configuration that results from a request.
    pub(super) fn after(mut self, request: AdminRequest) -> Self {
        let bit = bit(request.server);
        match request.action {
            AdminAction::AddLearner => self.non_members &= !bit,
            AdminAction::Promote => self.non_voters &= !bit,
            AdminAction::Remove => {
                self.non_voters |= bit;
                self.non_members |= bit;
            }
            AdminAction::TransferLeadership => {}
        }
        self
    }
}

/// The action that an operator requests for one server.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum AdminAction {
    /// Adds a non-member as a learner.
    AddLearner = 1,
    /// Makes a learner a voter.
    Promote = 2,
    /// Removes a voter or a learner.
    Remove = 3,
    /// Makes a voter the next leader.
    TransferLeadership = 4,
}

/// An operator's request to the leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct AdminRequest {
    /// The requested action.
    pub action: AdminAction,
    /// The server that the action applies to.
    pub server: NodeId,
}

impl AdminRequest {
    /// Returns the command code of the request: 100 times the number of the action, plus the
    /// position of the server, counted from 1. For example, 304 removes D.
    #[must_use]
    pub fn code(self) -> u32 {
        100 * self.action as u32 + u32::from(self.server.0) + 1
    }

    /// Returns the request that has this command code, if there is one.
    #[must_use]
    pub fn from_code(code: u32) -> Option<Self> {
        let action = match code / 100 {
            1 => AdminAction::AddLearner,
            2 => AdminAction::Promote,
            3 => AdminAction::Remove,
            4 => AdminAction::TransferLeadership,
            _ => return None,
        };
        let server = NodeId(((code % 100) as u8).checked_sub(1)?);
        (server.0 < ADMINISTERED_MAX).then_some(Self { action, server })
    }
}
