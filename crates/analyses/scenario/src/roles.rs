//! The *roles*, which name a server by its function, such as `the leader`.
//!
//! A role keeps its server until a line reports an election. An election that no line mentions
//! therefore cannot change the meaning of the later lines.

use machine::{NodeId, NodeSet};

/// A phrase that can replace the name of a server.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Role {
    /// `the leader`
    Leader,
    /// `a follower`
    Follower,
    /// `the other follower`
    OtherFollower,
    /// `the old leader`
    OldLeader,
}

impl Role {
    /// All roles.
    pub const ALL: [Self; 4] = [Self::Leader, Self::Follower, Self::OtherFollower, Self::OldLeader];

    /// Returns the role's words, as a parsed statement contains them.
    #[must_use]
    pub fn phrase(self) -> &'static str {
        match self {
            Self::Leader => "the leader",
            Self::Follower => "a follower",
            Self::OtherFollower => "the other follower",
            Self::OldLeader => "the old leader",
        }
    }

    /// Returns the role that a server's name in a parsed statement means, if any.
    #[must_use]
    pub fn named(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|role| role.phrase() == name)
    }
}

/// The server of each role at one line.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Roles {
    replicas: NodeSet,
    leader: NodeId,
    old_leader: Option<NodeId>,
}

impl Roles {
    /// Returns the roles before any failover.
    #[must_use]
    pub fn new(replicas: NodeSet, leader: NodeId) -> Self {
        Self { replicas, leader, old_leader: None }
    }

    /// Makes a server the leader, and its predecessor the old leader.
    pub fn elect(&mut self, leader: NodeId) {
        if leader != self.leader {
            self.old_leader = Some(std::mem::replace(&mut self.leader, leader));
        }
    }

    /// Returns the server that has a role. The followers are in alphabetical order, except that the
    /// old leader is the last.
    #[must_use]
    pub fn server(&self, role: Role) -> Option<NodeId> {
        let others = self.replicas.without(self.leader).iter();
        let mut followers = others.filter(|it| Some(*it) != self.old_leader).chain(self.old_leader);
        match role {
            Role::Leader => Some(self.leader),
            Role::Follower => followers.next(),
            Role::OtherFollower => followers.nth(1),
            Role::OldLeader => self.old_leader,
        }
    }
}
