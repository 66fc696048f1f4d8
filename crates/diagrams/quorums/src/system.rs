//! Builds the quorum system from the parameters, and computes its overlap, resilience, availability
//! and load.
//!
//! The user selects a standard system, such as a grid, or writes quorums as an expression: `A*B;C`
//! means A and B, or C. [`normalize`] builds the system and stores its analysis in the parameters.

use super::params::{DrawnQuorum, Params, QuorumKind, ReplicaPlacement, Settings};
use consistency::analysis::quorum::{Availability, Capacity, optimal_strategy};
use figure::sentences;
use geo::Topology;
use i18n::tr;
use machine::{NodeId, NodeSet};
use params::{TextParams, TextSpec, Warning};
use protocols::quorum::{DEPTH_MAX, ExpressionError, Problem, QuorumPair, QuorumSystem, VOTES_MAX};
use store_kit::cluster::homes;
use store_kit::geography::Sites;

/// The largest number of replicas that a link may set.
pub const REPLICAS_MAX: u8 = 12;

// The indices of the two kinds of quorum, in `CustomQuorums::ALL` and in other pairs.
const READS: usize = DrawnQuorum::Reads as usize;
const WRITES: usize = DrawnQuorum::Writes as usize;

/// The quorums that the user types or draws, and the analysis of the current quorum system.
#[derive(Clone, Debug, PartialEq)]
pub struct CustomQuorums {
    reads: Option<QuorumSystem>,
    writes: Option<QuorumSystem>,
    analysis: QuorumAnalysis,
}

impl Default for CustomQuorums {
    fn default() -> Self {
        let settings = Settings::default();
        let (reads, writes) = symmetric(QuorumSystem::majority(5));
        Self { reads: None, writes: None, analysis: analyze(&settings, reads, writes) }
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
    /// A read quorum and a write quorum with the smallest overlap, or `None` if there are too many
    /// quorums to compare.
    pub smallest_overlap: Option<QuorumPair>,
    /// The number of failures that reads tolerate, and the number that writes tolerate.
    pub resilience: [u32; 2],
    /// The probability that a read finds a quorum, and the probability that a write does.
    pub availability: [f64; 2],
    /// The busiest replica's share of the requests, if all requests are reads.
    pub read_load: f64,
    /// The busiest replica's share of the clients' mix of reads and writes.
    pub load: f64,
}

impl TextParams for CustomQuorums {
    const ALL: &'static [TextSpec] = &[
        TextSpec {
            id: "reads-of",
            help: tr!(
                const "custom read quorums, for `system=own`: `A*B;C*D` is A and B, or C and D; \
                       also `2 of (A, B, C)`."
            ),
        },
        TextSpec {
            id: "writes-of",
            help: tr!(
                const "custom write quorums, in the same notation. The default is the smallest \
                       sets that overlap every read quorum."
            ),
        },
    ];

    fn text(&self, index: usize) -> Option<String> {
        let quorums = [&self.reads, &self.writes][index].as_ref()?;
        // A link would have to escape a plus sign, so a semicolon replaces it.
        Some(quorums.to_string().replace(" * ", "*").replace(" + ", ";"))
    }

    fn parse_text(&mut self, index: usize, text: &str) -> Result<(), String> {
        let quorums = if text.is_empty() { None } else { Some(parse_expression(text)?) };
        *[&mut self.reads, &mut self.writes][index] = quorums;
        Ok(())
    }
}

/// Parses a quorum expression over replicas called A to L.
fn parse_expression(text: &str) -> Result<QuorumSystem, String> {
    let text = text.replace(';', "+");
    let mut replica = |name: &str| {
        // A character before `A` wraps around to a large number, and is rejected.
        let letter = name.as_bytes()[0].to_ascii_uppercase().wrapping_sub(b'A');
        let is_valid = name.len() == 1 && letter < REPLICAS_MAX;
        is_valid
            .then_some(NodeId(letter))
            .ok_or_else(|| tr!("{name} is not a replica; use A to L."))
    };
    QuorumSystem::parse(&text, &mut replica).map_err(|error| describe_error(&text, error))
}

/// Describes an error in the quorum expression `text`.
fn describe_error(text: &str, ExpressionError { column, problem }: ExpressionError) -> String {
    let description = match problem {
        Problem::Unopened => tr!("This closing parenthesis has no opening parenthesis.").to_owned(),
        Problem::MissingOperator(token) => tr!("Expected + or * before \"{token}\"."),
        Problem::Expected(token, _) => tr!("Expected \"{token}\"."),
        Problem::ExpectedNode(_) => tr!("Expected a replica or an opening parenthesis.").to_owned(),
        Problem::MissingThreshold => {
            tr!("Expected a threshold, as in choose(2, [A, B, C]).").to_owned()
        }
        Problem::Name(message) => message,
        Problem::TooFewVotes(threshold, total) => {
            tr!("The threshold {threshold} exceeds the total number of votes, {total}.")
        }
        Problem::VotesOutOfRange => {
            tr!("A number of votes must be from 1 to {max}.", max = VOTES_MAX)
        }
        Problem::LeadingDigit(name) => tr!("{name} is not a replica; use A to L."),
        Problem::TooDeep => tr!("Parentheses are nested more than {max} deep.", max = DEPTH_MAX),
    };
    sentences(&tr!("\"{text}\" has an error in column {column}."), &description)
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
        let usage = tr!("Enter one line for read quorums, and at most one for write quorums.");
        let mut typed = [None, None];
        for line in text.lines().map(str::trim).filter(|line| !line.is_empty()) {
            let (label, rest) = line.split_once(':').unwrap_or_default();
            let (index, expression) = match label.trim().to_ascii_lowercase().as_str() {
                "read" | "reads" => (READS, rest),
                "write" | "writes" => (WRITES, rest),
                _ if typed[READS].is_none() => (READS, line),
                _ => (WRITES, line),
            };
            if typed[index].replace(parse_expression(expression.trim())?).is_some() {
                return Err(usage.to_owned());
            }
        }
        let [Some(reads), writes] = typed else { return Err(usage.to_owned()) };
        let [reads_key, writes_key] = [READS, WRITES].map(|index| CustomQuorums::ALL[index].id);
        let typed_writes = writes.as_ref().map_or_default(ToString::to_string);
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
    /// Returns the analysis that the last call of [`normalize`] computed.
    pub fn analysis(&self) -> &QuorumAnalysis {
        &self.analysis
    }

    /// Returns true if the user has typed or drawn any quorums.
    pub fn has_custom(&self) -> bool {
        self.reads.is_some() || self.writes.is_some()
    }

    /// Returns the link query that adds `quorum` to the custom read or write quorums.
    pub fn query_adding(&self, drawn: DrawnQuorum, quorum: NodeSet) -> String {
        let names = quorum.iter().map(|node| node.to_string()).collect::<Vec<_>>().join("*");
        let others = self.text(drawn as usize).map_or_else(String::new, |others| others + ";");
        format!("{}={others}{names}", Self::ALL[drawn as usize].id)
    }
}

/// Adjusts conflicting parameters, and builds and analyses their quorum system.
pub fn normalize(params: &mut Params) -> Vec<Warning> {
    let Params { values: settings, texts: custom } = params;
    let mut warnings = Vec::new();
    adjust_counts(settings, custom, &mut warnings);
    warnings.extend(homes::normalize(
        &mut settings.homes,
        &mut settings.clients,
        settings.replicas,
    ));
    let replicas = settings.replicas as u8;
    let (reads, writes) = match settings.system {
        QuorumKind::Counts => {
            let threshold = |size: u64| QuorumSystem::at_least(size as u8, replicas);
            (threshold(settings.read_quorum), threshold(settings.write_quorum))
        }
        QuorumKind::Grid => {
            symmetric(QuorumSystem::grid(grid_rows(replicas), replicas / grid_rows(replicas)))
        }
        QuorumKind::Groups => symmetric(QuorumSystem::hierarchy(3, replicas / 3)),
        QuorumKind::Masking if settings.signed => {
            symmetric(QuorumSystem::dissemination(replicas, settings.tolerated as u8))
        }
        QuorumKind::Masking => symmetric(QuorumSystem::masking(replicas, settings.tolerated as u8)),
        QuorumKind::Custom => {
            let reads = custom.reads.clone().unwrap_or_else(|| QuorumSystem::majority(replicas));
            let writes = custom.writes.clone().unwrap_or_else(|| reads.dual());
            (reads, writes)
        }
    };
    custom.analysis = analyze(settings, reads, writes);
    warnings
}

/// Uses the same quorums for reads and for writes.
fn symmetric(quorums: QuorumSystem) -> (QuorumSystem, QuorumSystem) {
    (quorums.clone(), quorums)
}

/// Returns the number of rows in the full grid that is nearest to a square, or 1 if there is no
/// such grid. [`REPLICAS_MAX`] replicas need at most three rows.
fn grid_rows(replicas: u8) -> u8 {
    (2..=3)
        .rev()
        .find(|rows| replicas.is_multiple_of(*rows) && replicas / rows >= *rows)
        .unwrap_or(1)
}

/// Adjusts the replica counts to the quorum system, and adds a warning for each change.
fn adjust_counts(settings: &mut Settings, custom: &CustomQuorums, warnings: &mut Vec<Warning>) {
    let n = settings.replicas;
    let to = match settings.system {
        QuorumKind::Counts => n,
        QuorumKind::Grid => (4..=n).rev().find(|n| grid_rows(*n as u8) > 1).unwrap_or(4),
        QuorumKind::Groups => n / 3 * 3,
        QuorumKind::Masking => {
            let replicas_per_fault = if settings.signed { 3 } else { 4 };
            n.max(replicas_per_fault * settings.tolerated + 1)
        }
        QuorumKind::Custom => {
            let typed = [&custom.reads, &custom.writes].into_iter().flatten();
            let last = typed.filter_map(|quorums| quorums.nodes().iter().last()).max();
            last.map_or(n, |last| n.max(u64::from(last.0) + 1))
        }
    };
    // A cluster has at least three replicas, so these counts need no singular.
    if to != n {
        let message = match settings.system {
            QuorumKind::Grid => tr!("{n} replicas do not fill a grid, so the figure uses {to}."),
            QuorumKind::Groups => {
                tr!("{n} replicas do not form three equal groups, so the figure uses {to}.")
            }
            QuorumKind::Masking => tr!(
                "{n} replicas are too few to tolerate that many Byzantine nodes, so the figure \
                 uses {to}."
            ),
            QuorumKind::Counts | QuorumKind::Custom => {
                tr!("{n} replicas are fewer than your quorums name, so the figure uses {to}.")
            }
        };
        warnings.push(Warning::adjustment("n", message));
        settings.replicas = to;
    }
    let keys = [
        ("r", &mut settings.read_quorum),
        ("w", &mut settings.write_quorum),
        ("liars", &mut settings.byzantine),
    ];
    for (key, value) in keys.into_iter().filter(|(_, value)| **value > to) {
        let message =
            tr!("{value} replicas are more than the cluster has, so the figure uses {to}.");
        warnings.push(Warning::adjustment(key, message));
        *value = to;
    }
}

fn analyze(settings: &Settings, reads: QuorumSystem, writes: QuorumSystem) -> QuorumAnalysis {
    // Twelve replicas have at most 924 minimal quorums, so they can always be listed.
    let minimal_quorums =
        [&reads, &writes].map(|quorums| quorums.minimal_quorums().unwrap_or_default());
    let all = NodeSet::first(settings.replicas as usize);
    let models = minimal_quorums.each_ref().map(|list| Availability::new(list, all));
    let failure_probability = settings.failure_probability.as_f64();
    let availability = |model: &Option<Availability>| {
        model.as_ref().map_or(0.0, |model| 1.0 - model.failure_probability(|_| failure_probability))
    };
    let resilience =
        |model: &Option<Availability>| model.as_ref().map_or(0, Availability::resilience);
    let load = |read_share: f64| {
        optimal_strategy(&minimal_quorums[READS], &minimal_quorums[WRITES], read_share, |_| {
            Capacity::default()
        })
        .load
    };
    let topology = match settings.placement {
        ReplicaPlacement::Even => None,
        ReplicaPlacement::Continent => Some(Topology::Continent),
        ReplicaPlacement::Continents => Some(Topology::Continents),
        ReplicaPlacement::Planet => Some(Topology::Planet),
    };
    let jitter = settings.network.jitter;
    let processes = (settings.replicas as usize, settings.clients.count as usize);
    QuorumAnalysis {
        sites: topology.map(|topology| Sites::round_robin(topology.matrix(), processes, jitter)),
        smallest_overlap: QuorumSystem::smallest_intersection(&reads, &writes),
        resilience: models.each_ref().map(resilience),
        availability: models.each_ref().map(availability),
        read_load: load(1.0),
        load: load(settings.clients.reads.as_f64()),
        reads,
        writes,
    }
}
