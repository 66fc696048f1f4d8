//! Cross-references from the rows of the chapter's tables to the nodes of the map.

use super::same;
use crate::reference::TABLES;

/// A table row that mentions nodes of the map. The row is looked up at compile time, so that a page
/// with the map does not have to download the tables.
pub struct Mention {
    /// The table's number, counted from 1.
    pub table: usize,
    /// The ids of the table and of the row.
    pub ids: (&'static str, &'static str),
    /// The row's first cell.
    pub name: &'static str,
    /// The ids of the nodes that the row mentions.
    pub places: &'static [&'static str],
}

impl Mention {
    /// Returns a label such as `Table 7: f + 1 rounds`.
    #[must_use]
    pub fn label(&self) -> String {
        format!("Table {}: {}", self.table, self.name)
    }
}

const fn row(table: usize, id: &'static str, places: &'static [&'static str]) -> Mention {
    let (of, mut at) = (&TABLES[table - 1], 0);
    while !same(of.rows[at].id, id) {
        at += 1;
    }
    Mention { table, ids: (of.id, id), name: of.rows[at].cells[0], places }
}

/// All mentions, in the order of the tables.
pub static MENTIONS: &[Mention] = &[
    row(1, "flp", &["flp", "weaker", "close"]),
    row(1, "cap", &["cap", "refuse", "answer"]),
    row(1, "rounds", &["f-rounds", "rounds", "flood-min"]),
    row(1, "liars", &["liars", "outvote"]),
    row(1, "waiting", &["waiting", "pacelc"]),
    row(1, "coins", &["coins", "ben-or"]),
    row(2, "timeout", &["timeouts", "silence"]),
    row(2, "decision", &["majorities"]),
    row(2, "term", &["raft"]),
    row(2, "lease", &["leases", "lock"]),
    row(2, "token", &["lock"]),
    row(2, "coin", &["coins"]),
    row(2, "vector", &["clocks"]),
    row(4, "refuse", &["refuse"]),
    row(4, "answer", &["answer"]),
    row(5, "dynamo", &["dynamo"]),
    row(7, "messages", &["raft", "paxos"]),
    row(7, "rounds", &["f-rounds", "flood-set"]),
    row(7, "processes", &["liars", "pbft", "hotstuff", "byzantine"]),
    row(7, "byzantine", &["messages", "pbft", "hotstuff"]),
    row(7, "order", &["waiting"]),
    row(7, "light", &["light"]),
    row(8, "p", &["silence", "rounds"]),
    row(8, "s", &["silence"]),
    row(8, "eventually-p", &["timeouts"]),
    row(8, "eventually-s", &["timeouts"]),
    row(8, "omega", &["timeouts", "paxos"]),
    row(8, "weak", &["silence"]),
    row(8, "sigma", &["majorities"]),
    row(9, "ben-or", &["ben-or"]),
    row(9, "rabin", &["rabin"]),
    row(9, "bracha", &["local-coin", "broadcast"]),
    row(9, "cachin", &["common-coin"]),
    row(9, "mostefaoui", &["common-coin"]),
    row(9, "bitcoin", &["chain"]),
    row(10, "coordination", &["calm", "merge", "escrow", "data", "bank"]),
];
