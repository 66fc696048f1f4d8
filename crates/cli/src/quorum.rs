//! `bivalent quorum`: what a quorum system gives.

use crate::Status;
use crate::text::{Align, counted, say, table, text_of};
use anyhow::{Result, anyhow, bail};
use check::analysis::quorum::{Capacity, Load, NODES_MAX, Survival, fastest, load};
use geo::{Matrix, Topology};
use machine::{NodeId, NodeSet};
use protocols::quorum::Quorums;
use serde::Serialize;
use std::io::Write;

/// Say what a quorum system gives: resilience, availability, load, latency
#[derive(clap::Args)]
#[command(after_help = NOTES)]
pub struct Asked {
    /// The read quorums: * is and, + is or; also majority(a, b, c), 2 of (a, b,
    /// c), and 3 of (2 a, b, c), where a has 2 votes. a:100/50 is a node that
    /// does 100 reads or 50 writes a second
    #[arg(verbatim_doc_comment, value_name = "EXPR")]
    reads_from: String,
    /// The write quorums; without it the smallest that meet every read quorum
    #[arg(long, value_name = "EXPR")]
    writes: Option<String>,
    /// A table of round-trip times in ms, whose regions have the nodes' names;
    /// without it those between eleven cities: iad, sea, sao, lon, dub, fra, pnq,
    /// sin, tyo, syd, jnb
    #[arg(long, value_name = "FILE", verbatim_doc_comment, requires = "from")]
    matrix: Option<String>,
    /// Where the client is, for the latency
    #[arg(long, value_name = "REGION")]
    from: Option<String>,
    /// The share of operations that are reads
    #[arg(long, value_name = "SHARE", default_value = "0.5", value_parser = share, allow_hyphen_values = true)]
    reads: f64,
    /// Probability that a node is down, independently of the others
    #[arg(long, value_name = "SHARE", default_value = "0.01", value_parser = share, allow_hyphen_values = true)]
    p: f64,
    /// Print one object, with the fields that docs/reference.md lists
    #[arg(long)]
    json: bool,
}

const NOTES: &str = "\
Load is how busy the busiest node is at one operation a second, when operations are spread over the
quorums as well as possible; capacity is how many a second the system can do. Without capacities a
node does one a second. Latency is that of the quorum whose farthest node is nearest.

The status is 1 if a read quorum and a write quorum have no node in common.

Examples:
  bivalent quorum \"majority(a, b, c, d, e)\"
  bivalent quorum \"a*b + c*d\" --writes \"a*c + b*d\"
  bivalent quorum \"2 of (a:100/50, b:100/50, c:400/200)\" --reads 0.9 --json
  bivalent quorum \"2 of (iad, dub, sin)\" --from sin
  bivalent quorum \"tokyo + paris\" --matrix rtt.csv --from paris";

/// What was found, as it is printed with `--json`.
#[derive(Serialize)]
struct Found {
    nodes: Vec<String>,
    read_quorums: Vec<Vec<String>>,
    write_quorums: Vec<Vec<String>>,
    /// The smallest intersection of a read and a write quorum.
    intersection: Vec<String>,
    /// The two of which it is.
    meeting: [Vec<String>; 2],
    resilience: u32,
    read_resilience: u32,
    write_resilience: u32,
    availability: f64,
    read_availability: f64,
    write_availability: f64,
    load: f64,
    capacity: f64,
    read_strategy: Vec<Used>,
    write_strategy: Vec<Used>,
    #[serde(flatten)]
    latency: Option<Latency>,
}

/// A quorum, and how often it should be used.
#[derive(Serialize)]
struct Used {
    quorum: Vec<String>,
    share: f64,
}

/// Of the fastest quorums, in milliseconds.
#[derive(Serialize)]
struct Latency {
    latency_ms: f64,
    read_latency_ms: f64,
    write_latency_ms: f64,
    fastest_read: Vec<String>,
    fastest_write: Vec<String>,
}

/// The nodes of both expressions, in the order in which they are named first.
#[derive(Default)]
struct Nodes {
    names: Vec<String>,
    capacities: Vec<Option<Capacity>>,
}

/// Both lists of minimal quorums.
struct System {
    reads: Vec<NodeSet>,
    writes: Vec<NodeSet>,
}

/// Measures a quorum system.
pub fn run(asked: &Asked, out: &mut dyn Write) -> Result<Status> {
    let mut nodes = Nodes::default();
    let reads = nodes.parse(&asked.reads_from).map_err(|error| anyhow!("EXPR, {error}"))?;
    let writes = match &asked.writes {
        Some(writes) => nodes.parse(writes).map_err(|error| anyhow!("--writes, {error}"))?,
        None => reads.dual(),
    };
    let many = || anyhow!("there are more than 25,000 quorums");
    let meeting = Quorums::meeting(&reads, &writes).ok_or_else(many)?;
    let system = System {
        reads: reads.minimal().ok_or_else(many)?,
        writes: writes.minimal().ok_or_else(many)?,
    };
    let mut found = found(asked, &nodes, &system)?;
    found.meeting = [meeting.read, meeting.write].map(|set| nodes.of(set));
    found.intersection = nodes.of(meeting.shared());
    if asked.json {
        writeln!(out, "{}", serde_json::to_string(&found)?)?;
    } else {
        write!(out, "{}", words(&found))?;
    }
    Ok(if found.intersection.is_empty() { Status::Violated } else { Status::Holds })
}

fn found(asked: &Asked, nodes: &Nodes, system: &System) -> Result<Found> {
    let (share, all) = (asked.reads, NodeSet::first(nodes.names.len()));
    let survival = |quorums| {
        Survival::of(quorums, all).ok_or_else(|| anyhow!("there are more than {NODES_MAX} nodes"))
    };
    let survivals = [survival(&system.reads)?, survival(&system.writes)?];
    let [read_resilience, write_resilience] = survivals.each_ref().map(Survival::resilience);
    let up = survivals.map(|survival| 1.0 - survival.no_quorum(|_| asked.p));
    let capacity = |node: NodeId| nodes.capacities[node.index()].unwrap_or_default();
    let Load { load, reads, writes } = load(&system.reads, &system.writes, share, capacity);
    let used = |strategy: Vec<(NodeSet, f64)>| {
        strategy.iter().map(|(set, share)| Used { quorum: nodes.of(*set), share: *share }).collect()
    };
    let named = |sets: &[NodeSet]| sets.iter().map(|set| nodes.of(*set)).collect();
    Ok(Found {
        nodes: nodes.names.clone(),
        read_quorums: named(&system.reads),
        write_quorums: named(&system.writes),
        intersection: Vec::new(),
        meeting: Default::default(),
        resilience: read_resilience.min(write_resilience),
        read_resilience,
        write_resilience,
        availability: share * up[0] + (1.0 - share) * up[1],
        read_availability: up[0],
        write_availability: up[1],
        load,
        capacity: 1.0 / load,
        read_strategy: used(reads),
        write_strategy: used(writes),
        latency: latency(asked, nodes, system)?,
    })
}

fn latency(asked: &Asked, nodes: &Nodes, system: &System) -> Result<Option<Latency>> {
    let Some(from) = &asked.from else { return Ok(None) };
    let matrix = match &asked.matrix {
        Some(file) => pasted(file)?,
        None => Topology::Planet.matrix(),
    };
    let region = |name: &str| {
        let known = matrix.regions().iter().map(|region| region.id.as_str());
        let known = || known.collect::<Vec<_>>().join(", ");
        matrix
            .find(name)
            .ok_or_else(|| anyhow!("there is no region {name:?}; there is {}", known()))
    };
    let from = region(from)?;
    let places = nodes.names.iter().map(|name| region(name)).collect::<Result<Vec<_>>>()?;
    let far = |node: NodeId| matrix.round_trip(from, places[node.index()]).as_us();
    let (Some((read, read_us)), Some((write, write_us))) =
        (fastest(&system.reads, far), fastest(&system.writes, far))
    else {
        bail!("there are no quorums");
    };
    let [read_latency_ms, write_latency_ms] = [read_us, write_us].map(|us| us as f64 / 1e3);
    Ok(Some(Latency {
        latency_ms: asked.reads * read_latency_ms + (1.0 - asked.reads) * write_latency_ms,
        read_latency_ms,
        write_latency_ms,
        fastest_read: nodes.of(read),
        fastest_write: nodes.of(write),
    }))
}

/// The matrix of a file; what of it cannot be taken is told, and the rest is used.
fn pasted(file: &str) -> Result<Matrix> {
    let name = if file == "-" { "standard input" } else { file };
    let (matrix, issues) = Matrix::paste(&text_of(file, name)?);
    let Some(matrix) = matrix else { bail!("{name}: {}", issues.join(" ")) };
    issues.iter().for_each(|issue| say(&format!("note: {name}: {issue}\n")));
    Ok(matrix)
}

impl Nodes {
    fn parse(&mut self, text: &str) -> Result<Quorums, protocols::quorum::BadExpression> {
        Quorums::parse(text, &mut |word| self.node(word))
    }

    /// The node of a word such as `a` or `a:100/50`.
    fn node(&mut self, word: &str) -> Result<NodeId, String> {
        let (name, given) =
            word.split_once(':').map_or((word, None), |(name, of)| (name, Some(of)));
        let at = self.names.iter().position(|known| known == name).unwrap_or(self.names.len());
        if at == machine::NODES_MAX {
            return Err(format!("there are more than {at} nodes"));
        }
        if at == self.names.len() {
            self.names.push(name.to_owned());
            self.capacities.push(None);
        }
        if let Some(given) = given {
            let capacity = capacity(given)
                .ok_or_else(|| format!("{given:?} is no capacity: write {name}:100/50"))?;
            if self.capacities[at].is_some_and(|known| known != capacity) {
                return Err(format!("{name} has another capacity elsewhere"));
            }
            self.capacities[at] = Some(capacity);
        }
        Ok(NodeId(at as u8))
    }

    fn of(&self, set: NodeSet) -> Vec<String> {
        set.iter().map(|node| self.names[node.index()].clone()).collect()
    }
}

/// `100/50`: reads and writes a second; `100` is both.
fn capacity(text: &str) -> Option<Capacity> {
    let (reads, writes) = text.split_once('/').unwrap_or((text, text));
    let number = |text: &str| text.parse().ok().filter(|of: &f64| of.is_finite() && *of > 0.0);
    Some(Capacity { reads: number(reads)?, writes: number(writes)? })
}

/// `0.5` or `50%`.
fn share(typed: &str) -> Result<f64, String> {
    let (number, per) = typed.strip_suffix('%').map_or((typed, 1.0), |number| (number, 100.0));
    let share = number.trim().parse::<f64>().map(|number| number / per);
    share
        .ok()
        .filter(|share| (0.0..=1.0).contains(share))
        .ok_or("not a share from 0 to 1".to_owned())
}

/// Quorums that people are shown at most.
pub const SHOWN_MAX: usize = 12;

fn words(found: &Found) -> String {
    let quorums = |name: &str, of: &[Vec<String>]| {
        let shown = of.iter().take(SHOWN_MAX).map(|set| set.join(" ")).collect::<Vec<_>>();
        let more = of.len().saturating_sub(SHOWN_MAX);
        let more = if more > 0 { format!(", and {more} more") } else { String::new() };
        format!("{name}: {}{more}\n", shown.join(", "))
    };
    let mut out = quorums("read quorums", &found.read_quorums);
    out.push_str(&quorums("write quorums", &found.write_quorums));
    let [read, write] = found.meeting.each_ref().map(|set| set.join(" "));
    out.push_str(&match found.intersection.as_slice() {
        [] => format!("✗ reads from {read} miss writes to {write}\n\n"),
        shared => {
            let nodes = counted(shared.len() as u64, "node");
            format!("✓ every read quorum meets every write quorum, in at least {nodes}\n\n")
        }
    });
    let row = |name: &str, cells: [String; 3]| [vec![name.to_owned()], cells.to_vec()].concat();
    let heads = ["reads", "writes", "both"].map(str::to_owned);
    let mut rows = vec![row("", heads)];
    let resilience = [found.read_resilience, found.write_resilience, found.resilience];
    rows.push(row("failures survived", resilience.map(|count| count.to_string())));
    let up = [found.read_availability, found.write_availability, found.availability];
    rows.push(row("availability", up.map(percent)));
    if let Some(latency) = &found.latency {
        let of = [latency.read_latency_ms, latency.write_latency_ms, latency.latency_ms];
        rows.push(row("latency, ms", of.map(|ms| format!("{ms:.1}"))));
    }
    let none = || String::new();
    rows.push(row("load", [none(), none(), format!("{:.3}", found.load)]));
    rows.push(row("capacity, operations/s", [none(), none(), format!("{:.3}", found.capacity)]));
    out.push_str(&table(&[Align::Left, Align::Right, Align::Right, Align::Right], &rows));
    out
}

/// With two digits of what is missing to 100 %.
fn percent(share: f64) -> String {
    let (mut missing, mut digits) = (100.0 * (1.0 - share), 0);
    while missing < 9.5 && digits < 12 {
        (missing, digits) = (missing * 10.0, digits + 1);
    }
    format!("{:.digits$} %", 100.0 * share)
}
