//! Builds the quorum system from the parameters, and computes its overlap, resilience, availability
//! and load.

use super::params::{DrawnQuorum, Params, QuorumKind, ReplicaPlacement, Settings};
use crate::kit::geography::Sites;
use check::analysis::quorum::{Availability, Capacity, optimal_strategy};
use geo::Topology;
use machine::{NodeId, NodeSet};
use params::{TextParams, TextSpec, Warning};
use protocols::quorum::{QuorumPair, QuorumSystem};

/// The most replicas that a link may ask for.
pub const REPLICAS_MAX: u8 = 12;

/// The quorums that the user types or draws, and the analysis of the current quorum system.
#[derive(Clone, Debug, PartialEq)]
pub struct CustomQuorums {
    reads: Option<QuorumSystem>,
    writes: Option<QuorumSystem>,
    found: QuorumAnalysis,
}

impl Default for CustomQuorums {
    fn default() -> Self {
        let (settings, (reads, writes)) = (Settings::default(), same(QuorumSystem::majority(5)));
        Self { reads: None, writes: None, found: measured(&settings, reads, writes) }
    }
}

/// The quorum system of the current parameters, and its properties.
#[derive(Clone, Debug, PartialEq)]
pub struct QuorumAnalysis {
    /// The read quorums.
    pub reads: QuorumSystem,
    /// The write quorums.
    pub writes: QuorumSystem,
    /// The regions of the replicas, or `None` if all replicas are equally far apart.
    pub sites: Option<Sites>,
    /// A read quorum and a write quorum with the smallest overlap.
    pub meeting: Option<QuorumPair>,
    /// The number of failures that reads tolerate, and the number that writes tolerate.
    pub resilience: [u32; 2],
    /// The probability that a read finds a quorum, and the probability that a write does.
    pub availability: [f64; 2],
    /// The busiest replica's share of the requests: for reads alone, and for the clients' mix of
    /// reads and writes.
    pub load: [f64; 2],
}

impl TextParams for CustomQuorums {
    const ALL: &'static [TextSpec] = &[
        TextSpec {
            id: "reads-of",
            help: "custom read quorums, for `system=own`: `A*B;C*D` is A and B, or C and D; also `2 of (A, B, C)`.",
        },
        TextSpec {
            id: "writes-of",
            help: "custom write quorums, in the same notation. The default is the smallest sets that overlap every read quorum.",
        },
    ];

    fn text(&self, index: usize) -> Option<String> {
        let quorums = [&self.reads, &self.writes][index].as_ref()?;
        // A plus would be escaped.
        Some(quorums.to_string().replace(" * ", "*").replace(" + ", ";"))
    }

    fn parse_text(&mut self, index: usize, text: &str) -> Result<(), String> {
        let quorums = if text.is_empty() { None } else { Some(read(text)?) };
        *[&mut self.reads, &mut self.writes][index] = quorums;
        Ok(())
    }
}

/// Reads an expression over replicas called A to L.
fn read(text: &str) -> Result<QuorumSystem, String> {
    let text = text.replace(';', "+");
    let replica = |name: &str| {
        let letter = name.as_bytes()[0].to_ascii_uppercase().wrapping_sub(b'A');
        let is = name.len() == 1 && letter < REPLICAS_MAX;
        is.then_some(NodeId(letter)).ok_or_else(|| format!("{name} is not a replica; use A to L"))
    };
    QuorumSystem::parse(&text, &mut { replica }).map_err(|bad| format!("In \"{text}\", {bad}."))
}

/// The quorums that a user has typed into the paste box.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TypedQuorums {
    /// The read quorums.
    pub reads: String,
    /// The write quorums. If none were typed, these are the smallest sets that overlap every read
    /// quorum.
    pub writes: String,
    /// The link keys and values that apply the quorums.
    pub keys: [(&'static str, String); 3],
}

impl TypedQuorums {
    /// Parses a line of read quorums and an optional line of write quorums. The labels `reads:` and
    /// `writes:` allow either order.
    ///
    /// # Errors
    /// An expression is invalid, or the lines are not one for reads and at most one for writes.
    pub fn parse(text: &str) -> Result<Self, String> {
        const LINES: &str = "Enter one line for read quorums, and at most one for write quorums.";
        let mut typed = [None, None];
        for line in text.lines().map(str::trim).filter(|line| !line.is_empty()) {
            let (label, rest) = line.split_once(':').unwrap_or_default();
            let (index, expression) = match label.trim().to_ascii_lowercase().as_str() {
                "read" | "reads" => (0, rest),
                "write" | "writes" => (1, rest),
                _ => (usize::from(typed[0].is_some()), line),
            };
            if typed[index].replace(read(expression.trim())?).is_some() {
                return Err(LINES.to_owned());
            }
        }
        let [Some(reads), writes] = typed else { return Err(LINES.to_owned()) };
        let [reads_key, writes_key] = [0, 1].map(|index| CustomQuorums::ALL[index].id);
        let typed_writes = writes.as_ref().map(ToString::to_string).unwrap_or_default();
        Ok(Self {
            reads: reads.to_string(),
            writes: writes.unwrap_or_else(|| reads.dual()).to_string(),
            keys: [
                ("system", "own".to_owned()),
                (reads_key, reads.to_string()),
                (writes_key, typed_writes),
            ],
        })
    }
}

impl CustomQuorums {
    /// What the settings came to.
    pub fn found(&self) -> &QuorumAnalysis {
        &self.found
    }

    /// Whether the reader has quorums of her own.
    pub fn is_typed(&self) -> bool {
        self.reads.is_some() || self.writes.is_some()
    }

    /// The quorums of the reader's own with another one, as a link holds them.
    pub fn with(&self, drawn: DrawnQuorum, quorum: NodeSet) -> String {
        let names = quorum.iter().map(|node| node.to_string()).collect::<Vec<_>>().join("*");
        let others = self.text(drawn as usize).map_or_else(String::new, |others| others + ";");
        format!("{}={others}{names}", Self::ALL[drawn as usize].id)
    }
}

/// Makes parameters that depend on each other fit, and works out what they give.
pub fn settle(params: &mut Params) -> Vec<Warning> {
    let Params { set, told } = params;
    let mut issues = Vec::new();
    fit(set, told, &mut issues);
    let replicas = set.replicas as u8;
    let (reads, writes) = match set.system {
        QuorumKind::Counts => {
            let of = |least: u64| QuorumSystem::at_least(least as u8, replicas);
            (of(set.read_quorum), of(set.write_quorum))
        }
        QuorumKind::Grid => same(QuorumSystem::grid(rows(replicas), replicas / rows(replicas))),
        QuorumKind::Groups => same(QuorumSystem::hierarchy(3, replicas / 3)),
        QuorumKind::Masking if set.signed => {
            same(QuorumSystem::dissemination(replicas, set.tolerated as u8))
        }
        QuorumKind::Masking => same(QuorumSystem::masking(replicas, set.tolerated as u8)),
        QuorumKind::Own => {
            let reads = told.reads.clone().unwrap_or_else(|| QuorumSystem::majority(replicas));
            let writes = told.writes.clone().unwrap_or_else(|| reads.dual());
            (reads, writes)
        }
    };
    told.found = measured(set, reads, writes);
    issues
}

fn same(quorums: QuorumSystem) -> (QuorumSystem, QuorumSystem) {
    (quorums.clone(), quorums)
}

/// The rows of the grid nearest to a square.
fn rows(replicas: u8) -> u8 {
    (2..=3)
        .rev()
        .find(|rows| replicas.is_multiple_of(*rows) && replicas / rows >= *rows)
        .unwrap_or(1)
}

/// Changes numbers that do not go together, and says so.
fn fit(set: &mut Settings, told: &CustomQuorums, issues: &mut Vec<Warning>) {
    let mut change = |key: &str, value: &mut u64, to: u64, why: &str| {
        if *value != to {
            let message = format!("{value} {why}, so the figure uses {to}.");
            issues.push(Warning { key: key.to_owned(), message });
            *value = to;
        }
    };
    let n = set.replicas;
    let (replicas, why) = match set.system {
        QuorumKind::Counts => (n, ""),
        QuorumKind::Grid => {
            let fits = (4..=n).rev().find(|n| rows(*n as u8) > 1);
            (fits.unwrap_or(4), "replicas do not fill a grid")
        }
        QuorumKind::Groups => (n / 3 * 3, "replicas do not form three equal groups"),
        QuorumKind::Masking => {
            let times = if set.signed { 3 } else { 4 };
            (
                n.max(times * set.tolerated + 1),
                "replicas are too few to tolerate that many Byzantine nodes",
            )
        }
        QuorumKind::Own => {
            let typed = [&told.reads, &told.writes].into_iter().flatten();
            let last = typed.filter_map(|quorums| quorums.nodes().iter().last()).max();
            let least = last.map_or(n, |last| n.max(u64::from(last.0) + 1));
            (least, "replicas are fewer than your quorums name")
        }
    };
    change("n", &mut set.replicas, replicas, why);
    let keys =
        [("r", &mut set.read_quorum), ("w", &mut set.write_quorum), ("liars", &mut set.liars)];
    for (key, value) in keys {
        let most = (*value).min(replicas);
        change(key, value, most, "replicas are more than the cluster has");
    }
}

fn measured(set: &Settings, reads: QuorumSystem, writes: QuorumSystem) -> QuorumAnalysis {
    // So few replicas have at most 924 quorums of which none contains another.
    let lists = [&reads, &writes].map(|quorums| quorums.minimal_quorums().unwrap_or_default());
    let all = NodeSet::first(set.replicas as usize);
    let survivals = lists.each_ref().map(|list| Availability::new(list, all));
    let fails = set.fails.as_f64();
    let up = |survival: &Option<Availability>| {
        survival.as_ref().map_or(0.0, |survival| 1.0 - survival.failure_probability(|_| fails))
    };
    let survived =
        |survival: &Option<Availability>| survival.as_ref().map_or(0, Availability::resilience);
    let share =
        |reads: f64| optimal_strategy(&lists[0], &lists[1], reads, |_| Capacity::default()).load;
    let topology = match set.spread {
        ReplicaPlacement::Even => None,
        ReplicaPlacement::Continent => Some(Topology::Continent),
        ReplicaPlacement::Continents => Some(Topology::Continents),
        ReplicaPlacement::Planet => Some(Topology::Planet),
    };
    let jitter = set.network.jitter;
    let processes = (set.replicas as usize, set.clients.count as usize);
    QuorumAnalysis {
        sites: topology.map(|it| Sites::round_robin(it.matrix(), processes, jitter)),
        meeting: QuorumSystem::smallest_intersection(&reads, &writes),
        resilience: survivals.each_ref().map(survived),
        availability: survivals.each_ref().map(up),
        load: [share(1.0), share(set.clients.reads.as_f64())],
        reads,
        writes,
    }
}
