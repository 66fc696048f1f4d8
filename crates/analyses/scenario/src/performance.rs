//! The typed record of a scenario's run, for programs that check its history.

use crate::compiled::Compiled;
use crate::roles::Roles;
use figure::stepper::{Protocol, Reply};
use machine::{NodeId, Time};
use sim::NodeNames;

/// A compiled scenario, with the results of its run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Performance {
    /// The link and the lines.
    pub compiled: Compiled,
    /// The ids of the servers and the clients.
    pub ids: NodeNames,
    /// The requests, in the order of their invocations.
    pub history: Vec<Operation>,
    /// The roles after each statement.
    pub roles: Vec<Roles>,
    /// The values of the first key at the end of the run, for each replica that has neither
    /// crashed nor left its group.
    pub final_values: Vec<Vec<u32>>,
    /// The kind of protocol.
    pub protocol: Protocol,
    /// The decisions of a consensus protocol, in order.
    pub decisions: Vec<Decision>,
}

/// A node's decision.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Decision {
    /// The node.
    pub node: NodeId,
    /// The value. Proposals are numbered from 1, and two-phase commit decides 1 to commit.
    pub value: u32,
    /// The time of the decision.
    pub at: Time,
}

/// A client's request. Values are numbered from 1 in the order of their writes, whatever their names.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Operation {
    /// The client.
    pub client: NodeId,
    /// The author's name for the client.
    pub client_name: String,
    /// The server that the line names, or else the client's home.
    pub server: NodeId,
    /// The number of the key, from 0.
    pub key: u32,
    /// The written value, or `None` for a read.
    pub value: Option<u32>,
    /// The time of the invocation.
    pub invoked: Time,
    /// The time of the result, unless the request is still pending.
    pub ended: Option<Time>,
    /// The result, unless the request is still pending.
    pub reply: Option<Reply>,
    /// The first four values of a read whose result is [`Reply::Siblings`].
    pub siblings: Vec<u32>,
    /// The number of the request's line. The write of `stored=on` has none.
    pub line: Option<usize>,
}
