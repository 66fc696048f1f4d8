//! The edges of the map, each from one layer to the next.

use super::{MapNode, NODES};
use Relation::{Classifies, Enables, Escapes, Forces};
use i18n::tr;

/// The relation between a node and a node of the next layer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Relation {
    /// Where the theorem applies, a system needs this design or one of its alternatives.
    Forces,
    /// The first node makes the second possible, or leaves room for it.
    Enables,
    /// The design gives up an assumption or a requirement of the theorem.
    Escapes,
    /// A definition classifies the design without requiring it.
    Classifies,
}

impl Relation {
    /// Returns the id of the relation's legend symbol.
    #[must_use]
    pub const fn symbol_id(self) -> &'static str {
        ["forces", "enables", "escapes", "classifies"][self as usize]
    }
}

/// An edge of the map.
pub struct Edge {
    /// The two nodes, as indices into [`NODES`].
    pub ends: (usize, usize),
    /// The relation between the nodes.
    pub relation: Relation,
}

impl Edge {
    /// Returns the node in the earlier layer.
    #[must_use]
    pub fn from(&self) -> &'static MapNode {
        &NODES[self.ends.0]
    }

    /// Returns the node in the later layer.
    #[must_use]
    pub fn to(&self) -> &'static MapNode {
        &NODES[self.ends.1]
    }

    /// Returns the edge as a sentence, such as `“random choices” escapes “FLP”`.
    #[must_use]
    pub fn sentence(&self) -> String {
        let (from, to) = (self.from().label(), self.to().label());
        match self.relation {
            Forces => tr!("“{from}” forces “{to}”"),
            Enables => tr!("“{from}” enables “{to}”"),
            Escapes => tr!("“{to}” escapes “{from}”"),
            Classifies => tr!("“{from}” classifies “{to}”"),
        }
    }
}

/// Returns the index of a node. An unknown id fails to compile.
const fn index(id: &str) -> usize {
    let mut index = 0;
    // `==` cannot compare strings in a `const fn`.
    while !NODES[index].id.eq_ignore_ascii_case(id) {
        index += 1;
    }
    index
}

const fn edge(from: &str, relation: Relation, to: &str) -> Edge {
    Edge { ends: (index(from), index(to)), relation }
}

/// All edges.
pub static EDGES: &[Edge] = &[
    edge("flp", Escapes, "timeouts"),
    edge("flp", Escapes, "coins"),
    edge("flp", Escapes, "rounds"),
    edge("flp", Escapes, "weaker"),
    edge("f-rounds", Forces, "rounds"),
    edge("f-rounds", Escapes, "coins"),
    edge("messages", Escapes, "coins"),
    edge("liars", Forces, "outvote"),
    edge("silence", Forces, "timeouts"),
    edge("silence", Forces, "majorities"),
    edge("silence", Escapes, "leases"),
    edge("waiting", Enables, "leases"),
    edge("waiting", Escapes, "answer"),
    edge("light", Forces, "majorities"),
    edge("light", Forces, "leases"),
    edge("light", Forces, "answer"),
    edge("generals", Escapes, "timeouts"),
    edge("generals", Escapes, "majorities"),
    edge("cap", Forces, "refuse"),
    edge("cap", Forces, "answer"),
    edge("pacelc", Classifies, "refuse"),
    edge("pacelc", Classifies, "answer"),
    edge("calm", Enables, "merge"),
    edge("calm", Forces, "escrow"),
    edge("weaker", Enables, "close"),
    edge("weaker", Enables, "broadcast"),
    edge("weaker", Enables, "register"),
    edge("rounds", Enables, "flood-set"),
    edge("rounds", Enables, "flood-min"),
    edge("coins", Enables, "ben-or"),
    edge("coins", Enables, "rabin"),
    edge("coins", Enables, "common-coin"),
    edge("coins", Enables, "local-coin"),
    edge("coins", Enables, "chain"),
    edge("outvote", Enables, "byzantine"),
    edge("outvote", Enables, "pbft"),
    edge("outvote", Enables, "hotstuff"),
    edge("outvote", Enables, "broadcast"),
    edge("outvote", Enables, "common-coin"),
    edge("outvote", Enables, "local-coin"),
    edge("timeouts", Enables, "raft"),
    edge("timeouts", Enables, "paxos"),
    edge("timeouts", Enables, "pbft"),
    edge("timeouts", Enables, "hotstuff"),
    edge("timeouts", Enables, "breaker"),
    edge("majorities", Enables, "raft"),
    edge("majorities", Enables, "paxos"),
    edge("majorities", Enables, "register"),
    edge("leases", Enables, "lock"),
    edge("leases", Enables, "raft"),
    edge("refuse", Enables, "raft"),
    edge("refuse", Enables, "paxos"),
    edge("answer", Enables, "dynamo"),
    edge("merge", Enables, "dynamo"),
    edge("merge", Enables, "gossip"),
    edge("merge", Enables, "data"),
    edge("merge", Enables, "clocks"),
    edge("escrow", Enables, "bank"),
];
