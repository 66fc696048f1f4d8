//! Cross-references from the rows of the reference tables to the nodes of the map.
//!
//! The ids and names repeat those in `content/reference/tables/`, so that the diagram neither
//! downloads nor parses the tables. `tests/tests/all/lessons.rs` checks that both agree.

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
        format!("Table {}: {}", self.table_number, self.name)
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
    row(RESULTS, "flp", "FLP", &["flp", "weaker", "close"]),
    row(RESULTS, "cap", "CAP", &["cap", "refuse", "answer"]),
    row(RESULTS, "rounds", "f + 1 rounds", &["f-rounds", "rounds", "flood-min"]),
    row(RESULTS, "liars", "n > 3f", &["liars", "outvote"]),
    row(RESULTS, "waiting", "Reads + writes", &["waiting", "pacelc"]),
    row(RESULTS, "coins", "Ben-Or", &["coins", "ben-or"]),
    row(EVIDENCE, "timeout", "Timeout", &["timeouts", "silence"]),
    row(EVIDENCE, "decision", "Votes for a decision", &["majorities"]),
    row(EVIDENCE, "term", "Votes for a leader", &["raft"]),
    row(EVIDENCE, "lease", "Lease", &["leases", "lock"]),
    row(EVIDENCE, "token", "Fencing token", &["lock"]),
    row(EVIDENCE, "coin", "Coin", &["coins"]),
    row(EVIDENCE, "vector", "Vector clock", &["clocks"]),
    row(MODES, "refuse", "In a minority, consistent", &["refuse"]),
    row(MODES, "answer", "In a minority, available", &["answer"]),
    row(SYSTEMS, "dynamo", "Dynamo, Riak", &["dynamo"]),
    row(BOUNDS, "messages", "Ω(n) messages", &["raft", "paxos"]),
    row(BOUNDS, "rounds", "f + 1 rounds", &["f-rounds", "flood-set"]),
    row(BOUNDS, "processes", "3f + 1 processes", &["liars", "pbft", "hotstuff", "byzantine"]),
    row(BOUNDS, "byzantine", "Ω(n + f²) messages", &["messages", "pbft", "hotstuff"]),
    row(BOUNDS, "order", "Read + write ≥ one delay", &["waiting"]),
    row(BOUNDS, "light", "Distance / speed of light", &["light"]),
    row(DETECTORS, "p", "P, perfect", &["silence", "rounds"]),
    row(DETECTORS, "s", "S, strong", &["silence"]),
    row(DETECTORS, "eventually-p", "◇P", &["timeouts"]),
    row(DETECTORS, "eventually-s", "◇S", &["timeouts"]),
    row(DETECTORS, "omega", "Ω", &["timeouts", "paxos"]),
    row(DETECTORS, "weak", "W and ◇W", &["silence"]),
    row(DETECTORS, "sigma", "Ω with Σ", &["majorities"]),
    row(COINS, "ben-or", "Ben-Or 1983", &["ben-or"]),
    row(COINS, "rabin", "Rabin 1983", &["rabin"]),
    row(COINS, "bracha", "Bracha 1987", &["local-coin", "broadcast"]),
    row(COINS, "cachin", "Cachin, Kursawe & Shoup 2000", &["common-coin"]),
    row(COINS, "mostefaoui", "Mostéfaoui, Moumen & Raynal 2015", &["common-coin"]),
    row(COINS, "bitcoin", "Bitcoin 2008", &["chain"]),
    row(
        DUALITIES,
        "coordination",
        "Coordination ↔ confluence",
        &["calm", "merge", "escrow", "data", "bank"],
    ),
];
