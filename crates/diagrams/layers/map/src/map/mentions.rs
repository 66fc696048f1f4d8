//! Cross-references from the rows of the reference tables to the nodes of the map.
//!
//! The ids and names repeat those in `content/reference/tables/`, so that the diagram neither
//! downloads nor parses the tables. `tests/tests/all/lessons.rs` checks that both agree.

use i18n::{tr, translate};

/// A table row that mentions nodes of the map.
pub struct Mention {
    /// The table's number, counted from 1.
    pub table_number: usize,
    /// The table's id.
    pub table_id: &'static str,
    /// The row's id.
    pub row_id: &'static str,
    /// The row's first cell.
    pub name: &'static str,
    /// The ids of the nodes that the row mentions.
    pub nodes: &'static [&'static str],
}

impl Mention {
    /// Returns a label such as `Table 7: f + 1 rounds`.
    #[must_use]
    pub fn label(&self) -> String {
        tr!("Table {number}: {name}", number = self.table_number, name = translate(self.name))
    }
}

/// The number and the id of a table.
type Table = (usize, &'static str);

const RESULTS: Table = (1, "results");
const EVIDENCE: Table = (2, "evidence");
const MODES: Table = (4, "modes");
const SYSTEMS: Table = (5, "systems");
const BOUNDS: Table = (7, "bounds");
const DETECTORS: Table = (8, "detectors");
const COINS: Table = (9, "coins");
const DUALITIES: Table = (10, "dualities-table");

const fn row(
    (table_number, table_id): Table,
    row_id: &'static str,
    name: &'static str,
    nodes: &'static [&'static str],
) -> Mention {
    Mention { table_number, table_id, row_id, name, nodes }
}

/// All mentions, in the order of the tables.
pub static MENTIONS: &[Mention] = &[
    row(RESULTS, "flp", tr!(const "FLP"), &["flp", "weaker", "close"]),
    row(RESULTS, "cap", tr!(const "CAP"), &["cap", "refuse", "answer"]),
    row(RESULTS, "rounds", tr!(const "f + 1 rounds"), &["f-rounds", "rounds", "flood-min"]),
    row(RESULTS, "liars", "n > 3f", &["liars", "outvote"]),
    row(RESULTS, "waiting", tr!(const "Reads + writes"), &["waiting", "pacelc"]),
    row(RESULTS, "coins", tr!(const "Ben-Or"), &["coins", "ben-or"]),
    row(EVIDENCE, "timeout", tr!(const "Timeout"), &["timeouts", "silence"]),
    row(EVIDENCE, "decision", tr!(const "Votes for a decision"), &["majorities"]),
    row(EVIDENCE, "term", tr!(const "Votes for a leader"), &["raft"]),
    row(EVIDENCE, "lease", tr!(const "Lease"), &["leases", "lock"]),
    row(EVIDENCE, "token", tr!(const "Fencing token"), &["lock"]),
    row(EVIDENCE, "coin", tr!(const "Coin"), &["coins"]),
    row(EVIDENCE, "vector", tr!(const "Vector clock"), &["clocks"]),
    row(MODES, "refuse", tr!(const "In a minority, consistent"), &["refuse"]),
    row(MODES, "answer", tr!(const "In a minority, available"), &["answer"]),
    row(SYSTEMS, "dynamo", tr!(const "Dynamo, Riak"), &["dynamo"]),
    row(BOUNDS, "messages", tr!(const "Ω(n) messages"), &["raft", "paxos"]),
    row(BOUNDS, "rounds", tr!(const "f + 1 rounds"), &["f-rounds", "flood-set"]),
    row(
        BOUNDS,
        "processes",
        tr!(const "3f + 1 processes"),
        &["liars", "pbft", "hotstuff", "byzantine"],
    ),
    row(BOUNDS, "byzantine", tr!(const "Ω(n + f²) messages"), &["messages", "pbft", "hotstuff"]),
    row(BOUNDS, "order", tr!(const "Read + write ≥ one delay"), &["waiting"]),
    row(BOUNDS, "storage", tr!(const "Size of the state"), &["raft"]),
    row(BOUNDS, "light", tr!(const "Distance / speed of light"), &["light"]),
    row(DETECTORS, "p", tr!(const "P, perfect"), &["silence", "rounds"]),
    row(DETECTORS, "s", tr!(const "S, strong"), &["silence"]),
    row(DETECTORS, "eventually-p", "◇P", &["timeouts"]),
    row(DETECTORS, "eventually-s", "◇S", &["timeouts"]),
    row(DETECTORS, "omega", "Ω", &["timeouts", "paxos"]),
    row(DETECTORS, "weak", tr!(const "W and ◇W"), &["silence"]),
    row(DETECTORS, "sigma", tr!(const "Ω with Σ"), &["majorities"]),
    row(COINS, "ben-or", tr!(const "Ben-Or 1983"), &["ben-or"]),
    row(COINS, "rabin", tr!(const "Rabin 1983"), &["rabin"]),
    row(COINS, "bracha", tr!(const "Bracha 1987"), &["local-coin", "broadcast"]),
    row(COINS, "cachin", tr!(const "Cachin, Kursawe & Shoup 2000"), &["common-coin"]),
    row(COINS, "mostefaoui", tr!(const "Mostéfaoui, Moumen & Raynal 2015"), &["common-coin"]),
    row(COINS, "bitcoin", tr!(const "Bitcoin 2008"), &["chain"]),
    row(
        DUALITIES,
        "coordination",
        tr!(const "Coordination ↔ confluence"),
        &["calm", "merge", "escrow", "data", "bank"],
    ),
];
