//! `bivalent quorum`: analyses a quorum system.
//!
//! The command parses the expressions, lists their minimal quorums and computes every number from
//! those lists. *Resilience* is the number of node failures that always leaves a quorum. A
//! *strategy* is a probability distribution over the quorums, and the optimal strategy minimises
//! the load of the busiest node. [`NOTES`] defines load, capacity and latency.

use crate::ExitStatus;
use crate::input_file::{name_of, read_input};
use crate::progress::Step;
use crate::terminal::print_stderr;
use crate::text::{Align, pluralize, table};
use anyhow::{Result, anyhow, bail};
use consistency::analysis::quorum::{
    AccessStrategy, Availability, Capacity, NODES_MAX, fastest_quorum, optimal_strategy,
};
use geo::{Rtt, RttTable, Topology};
use input::quote;
use machine::{NodeId, NodeSet};
use protocols::quorum::QuorumSystem;
use serde::Serialize;
use std::io::Write;

/// Compute the fault tolerance, availability, load and latency of a quorum system
#[derive(clap::Args)]
#[command(after_help = NOTES)]
pub struct Args {
    /// The read quorums, as an expression in which * means "and" and + means "or".
    /// Thresholds are written majority(a, b, c) or 2 of (a, b, c). In 3 of (2 a, b, c), node a
    /// has 2 votes. A node written a:100/50 serves 100 reads or 50 writes per second.
    /// quoracle's choose(2, [a, b, c]) and majority([a, b, c]) also work
    #[arg(verbatim_doc_comment, value_name = "EXPR")]
    reads_from: String,
    /// The write quorums. By default they are the read quorums if these
    /// intersect each other, and otherwise the minimal sets that intersect
    /// every read quorum
    #[arg(long, value_name = "EXPR", verbatim_doc_comment)]
    writes: Option<String>,
    /// A table of round-trip times, with a region named after each node: a matrix,
    /// or one pair of regions per line. Times without a unit are in ms.
    /// The default table has eleven cities: iad, sea, sao, lon, dub, fra, pnq,
    /// sin, tyo, syd, jnb
    #[arg(long, value_name = "FILE", verbatim_doc_comment, requires = "from")]
    matrix: Option<String>,
    /// The client's region; adds latency to the output
    #[arg(long, value_name = "REGION")]
    from: Option<String>,
    /// Fraction of operations that are reads
    #[arg(long, value_name = "SHARE", default_value = "0.5", value_parser = parse_share, allow_hyphen_values = true)]
    reads: f64,
    /// Probability that a node is down; nodes fail independently
    #[arg(long, value_name = "SHARE", default_value = "0.01", value_parser = parse_share, allow_hyphen_values = true)]
    p: f64,
    /// Print the result as one JSON object
    #[arg(long)]
    json: bool,
}

const NOTES: &str = "\
The column \"both\" describes a system that can serve reads and writes at the same time. The last
column describes the mix of operations that --reads sets.

Load is the utilization of the busiest node at one operation per second, when operations are spread
optimally over the quorums. Capacity is the number of operations per second that the system can
serve. A node without a stated capacity serves one operation per second. Latency is the round-trip
time to the farthest node of the fastest quorum.

--matrix needs only the times from the client to the nodes. A name matches a region in any letter
case and with any punctuation, so east-us finds \"East US\". A code such as eu-west-1 also matches
within a longer name. A name may be an IP address. Put a name in quotes if it has a space or a
port, or if its IPv6 address is followed by a capacity.

The exit status is 1 if some read quorum and some write quorum do not intersect.

Examples:
  bivalent quorum \"majority(a, b, c, d, e)\"
  bivalent quorum \"a*b + c*d\" --writes \"a*c + b*d\"
  bivalent quorum \"2 of (a:100/50, b:100/50, c:400/200)\" --reads 0.9 --json
  bivalent quorum \"2 of (iad, dub, sin)\" --from sin
  bivalent quorum \"tokyo + paris\" --matrix rtt.csv --from paris";

/// The lines that state the assumed write quorums.
const SAME_WRITES: &str = "Writes use the read quorums; --writes sets others.\n";
const DERIVED_WRITES: &str =
    "Writes use the minimal sets that intersect all read quorums; --writes sets others.\n";

/// The analysis of a quorum system, as printed by `--json`.
#[derive(Serialize)]
struct Analysis {
    nodes: Vec<String>,
    read_quorums: Vec<Vec<String>>,
    write_quorums: Vec<Vec<String>>,
    /// The smallest intersection of a read and a write quorum.
    intersection: Vec<String>,
    /// The read quorum and the write quorum that have this intersection.
    meeting: [Vec<String>; 2],
    resilience: u32,
    read_resilience: u32,
    write_resilience: u32,
    availability: f64,
    read_availability: f64,
    write_availability: f64,
    /// The probability that a read quorum and a write quorum are both up.
    joint_availability: f64,
    load: f64,
    capacity: f64,
    read_strategy: Vec<QuorumShare>,
    write_strategy: Vec<QuorumShare>,
    #[serde(flatten)]
    latency: Option<Latency>,
}

/// A quorum and the fraction of operations that the optimal strategy sends to it.
#[derive(Serialize)]
struct QuorumShare {
    quorum: Vec<String>,
    share: f64,
}

/// The fastest quorums and their latencies in milliseconds.
#[derive(Serialize)]
struct Latency {
    latency_ms: f64,
    read_latency_ms: f64,
    write_latency_ms: f64,
    fastest_read: Vec<String>,
    fastest_write: Vec<String>,
}

/// The nodes of both expressions, in order of first appearance.
#[derive(Default)]
struct Nodes {
    names: Vec<String>,
    /// The capacity of each node in `names`, if an expression states it.
    capacities: Vec<Option<Capacity>>,
}

/// The minimal read quorums and the minimal write quorums.
struct MinimalQuorums {
    reads: Vec<NodeSet>,
    writes: Vec<NodeSet>,
}

/// Analyses a quorum system and prints the result.
pub fn run(args: &Args, out: &mut dyn Write) -> Result<ExitStatus> {
    let mut nodes = Nodes::default();
    let reads = nodes.parse(&args.reads_from).map_err(|error| anyhow!("EXPR, {error}"))?;
    let step = Step::start("Analysing the quorums");
    let too_large = || anyhow!("the system is too large: it has more than 25,000 quorums");
    let smallest_with = |writes: &QuorumSystem| {
        QuorumSystem::smallest_intersection(&reads, writes).ok_or_else(too_large)
    };
    let (writes, origin) = match &args.writes {
        Some(writes) => (nodes.parse(writes).map_err(|error| anyhow!("--writes, {error}"))?, ""),
        // The smallest sets that intersect the majorities of four nodes are pairs. Two pairs can be
        // disjoint, so a real cluster writes to a majority.
        None if !smallest_with(&reads)?.intersection().is_empty() => (reads.clone(), SAME_WRITES),
        None => (reads.dual(), DERIVED_WRITES),
    };
    let smallest = smallest_with(&writes)?;
    let system = MinimalQuorums {
        reads: reads.minimal_quorums().ok_or_else(too_large)?,
        writes: writes.minimal_quorums().ok_or_else(too_large)?,
    };
    let mut analysis = analyse(args, &nodes, &system)?;
    drop(step);
    analysis.meeting = [smallest.read, smallest.write].map(|set| nodes.names_of(set));
    analysis.intersection = nodes.names_of(smallest.intersection());
    if args.json {
        writeln!(out, "{}", serde_json::to_string(&analysis)?)?;
    } else {
        write!(out, "{}", format_analysis(&analysis, origin, args.reads))?;
    }
    Ok(if analysis.intersection.is_empty() { ExitStatus::Violated } else { ExitStatus::Holds })
}

/// Computes all fields except `intersection` and `meeting`, which the caller fills in.
fn analyse(args: &Args, nodes: &Nodes, system: &MinimalQuorums) -> Result<Analysis> {
    let read_share = args.reads;
    let all_nodes = NodeSet::first(nodes.names.len());
    let availability_of = |quorums| {
        Availability::new(quorums, all_nodes)
            .ok_or_else(|| anyhow!("the system has more than {NODES_MAX} nodes"))
    };
    let (of_reads, of_writes) = (availability_of(&system.reads)?, availability_of(&system.writes)?);
    let failure_models = [&of_reads, &of_writes, &of_reads.and(&of_writes)];
    let [read_resilience, write_resilience, resilience] =
        failure_models.map(Availability::resilience);
    let [read_availability, write_availability, joint_availability] =
        failure_models.map(|model| 1.0 - model.failure_probability(|_| args.p));
    let capacity = |node: NodeId| nodes.capacities[node.index()].unwrap_or_default();
    let strategy = optimal_strategy(&system.reads, &system.writes, read_share, capacity);
    if !is_consistent(&strategy, read_share, nodes) {
        bail!(
            "the capacities, or the shares of reads and writes, are too extreme to compute the \
             load reliably; use less extreme values"
        );
    }
    let AccessStrategy { load, reads, writes } = strategy;
    let to_shares = |strategy: Vec<(NodeSet, f64)>| {
        strategy
            .iter()
            .map(|(set, share)| QuorumShare { quorum: nodes.names_of(*set), share: *share })
            .collect()
    };
    let to_names = |sets: &[NodeSet]| sets.iter().map(|set| nodes.names_of(*set)).collect();
    Ok(Analysis {
        nodes: nodes.names.clone(),
        read_quorums: to_names(&system.reads),
        write_quorums: to_names(&system.writes),
        intersection: Vec::new(),
        meeting: Default::default(),
        resilience,
        read_resilience,
        write_resilience,
        availability: read_share * read_availability + (1.0 - read_share) * write_availability,
        read_availability,
        write_availability,
        joint_availability,
        load,
        capacity: 1.0 / load,
        read_strategy: to_shares(reads),
        write_strategy: to_shares(writes),
        latency: latency(args, nodes, system)?,
    })
}

/// Returns true if the strategy serves all operations and causes the load that it reports. With
/// extreme inputs, the optimiser's rounding errors can break either condition.
fn is_consistent(strategy: &AccessStrategy, read_share: f64, nodes: &Nodes) -> bool {
    const RELATIVE_TOLERANCE: f64 = 1e-4;
    let node_load = |(index, capacity): (usize, &Option<Capacity>)| {
        let node_share = |shares: &[(NodeSet, f64)]| {
            let with_node =
                shares.iter().filter(|(quorum, _)| quorum.contains(NodeId(index as u8)));
            with_node.map(|(_, share)| share).sum::<f64>()
        };
        let Capacity { reads, writes } = capacity.unwrap_or_default();
        read_share * node_share(&strategy.reads) / reads
            + (1.0 - read_share) * node_share(&strategy.writes) / writes
    };
    let busiest_load = nodes.capacities.iter().enumerate().map(node_load).fold(0.0, f64::max);
    let serves_reads = read_share <= 0.0 || !strategy.reads.is_empty();
    let serves_writes = read_share >= 1.0 || !strategy.writes.is_empty();
    let load_matches = (busiest_load / strategy.load - 1.0).abs() < RELATIVE_TOLERANCE;
    serves_reads && serves_writes && strategy.capacity().is_finite() && load_matches
}

fn latency(args: &Args, nodes: &Nodes, system: &MinimalQuorums) -> Result<Option<Latency>> {
    let Some(from) = &args.from else { return Ok(None) };
    let times = match &args.matrix {
        Some(file) => times_in_file(file, from, &nodes.names)?,
        None => built_in_times(from, &nodes.names)?,
    };
    let round_trip_us = |node: NodeId| times[node.index()].as_us();
    let (Some((read, read_us)), Some((write, write_us))) = (
        fastest_quorum(&system.reads, round_trip_us),
        fastest_quorum(&system.writes, round_trip_us),
    ) else {
        bail!("the system has no quorums");
    };
    let [read_latency_ms, write_latency_ms] = [read_us, write_us].map(|us| us as f64 / 1e3);
    Ok(Some(Latency {
        latency_ms: args.reads * read_latency_ms + (1.0 - args.reads) * write_latency_ms,
        read_latency_ms,
        write_latency_ms,
        fastest_read: nodes.names_of(read),
        fastest_write: nodes.names_of(write),
    }))
}

/// Returns the round-trip time from the client to each node in the built-in table.
fn built_in_times(client: &str, nodes: &[String]) -> Result<Vec<Rtt>> {
    let matrix = Topology::Planet.matrix();
    let region = |name: &str| {
        matrix.find(name).ok_or_else(|| {
            let known: Vec<_> = matrix.regions().iter().map(|region| region.id.as_str()).collect();
            anyhow!("unknown region \"{}\"; expected one of {}", quote(name), known.join(", "))
        })
    };
    let from = region(client)?;
    nodes.iter().map(|node| Ok(matrix.round_trip(from, region(node)?))).collect()
}

/// Returns the round-trip time from the client to each node in the table in `file`. Reports on
/// standard error what was read, skipped and assumed.
fn times_in_file(file: &str, client: &str, nodes: &[String]) -> Result<Vec<Rtt>> {
    let name = name_of(file);
    let error = |message: String| anyhow!("{name}: {message}");
    let note = |message: &str| print_stderr(&format!("note: {name}: {message}\n"));
    let table = RttTable::read(&read_input(file, name)?).map_err(error)?;
    note(table.summary());
    table.notes().iter().for_each(|message| note(message));
    let region_name = |region: usize| quote(&table.names()[region]);
    let find = |requested: &str| {
        let region = table.find(requested).map_err(error)?;
        if !table.names()[region].eq_ignore_ascii_case(requested) {
            note(&format!("{} is the region {}.", quote(requested), region_name(region)));
        }
        anyhow::Ok(region)
    };
    let from = find(client)?;
    let time_to = |node: &String| {
        // Looking up the client's name again would repeat its note.
        let to = if node == client { from } else { find(node)? };
        let Some(time) = table.round_trip(from, to) else {
            let (from, to) = (region_name(from), region_name(to));
            bail!("{name}: there is no round-trip time between {from} and {to}");
        };
        // `rtt` has only the times in the file, whereas `round_trip` has a default within a region.
        if from == to && table.rtt(from, to).is_none() {
            note(&format!(
                "The table has no time within {}, so {time} ms is assumed.",
                region_name(to)
            ));
        }
        if let Some(message) = table.implausible(from, to) {
            note(&message);
        }
        Ok(time)
    };
    nodes.iter().map(time_to).collect()
}

impl Nodes {
    fn parse(&mut self, text: &str) -> Result<QuorumSystem, String> {
        QuorumSystem::parse(text, &mut |word| self.node(word)).map_err(|error| {
            // The message quotes words of the expression, which can have any length.
            error.to_string().split(' ').map(quote).collect::<Vec<_>>().join(" ")
        })
    }

    /// Finds or adds the node for a word such as `a` or `a:100/50`.
    fn node(&mut self, word: &str) -> Result<NodeId, String> {
        let (name, capacity_text) = split_name(word);
        let index = self.names.iter().position(|known| known == name).unwrap_or(self.names.len());
        if index == machine::NODES_MAX {
            return Err(format!("the system has more than {index} nodes"));
        }
        if index == self.names.len() {
            self.names.push(name.to_owned());
            self.capacities.push(None);
        }
        if let Some(capacity_text) = capacity_text {
            let capacity = parse_capacity(capacity_text).ok_or_else(|| {
                format!("invalid capacity {capacity_text:?}; expected a form such as {name}:100/50")
            })?;
            if self.capacities[index].is_some_and(|known| known != capacity) {
                return Err(format!("{name} is given two different capacities"));
            }
            self.capacities[index] = Some(capacity);
        }
        Ok(NodeId(index as u8))
    }

    fn names_of(&self, set: NodeSet) -> Vec<String> {
        set.iter().map(|node| self.names[node.index()].clone()).collect()
    }
}

/// Splits a word into a node's name, without its quotes, and the text of its capacity.
fn split_name(word: &str) -> (&str, Option<&str>) {
    let quoted = ['"', '\''].iter().find_map(|&it| word.strip_prefix(it)?.split_once(it));
    match quoted {
        Some((name, "")) => (name, None),
        Some((name, rest)) => (name, Some(rest.strip_prefix(':').unwrap_or(word))),
        // The colons of an IPv6 address are part of the name.
        None if word.parse::<std::net::Ipv6Addr>().is_ok() => (word, None),
        None => word.rsplit_once(':').map_or((word, None), |(name, rest)| (name, Some(rest))),
    }
}

/// Parses `100/50` as reads and writes per second. A single number applies to both.
fn parse_capacity(text: &str) -> Option<Capacity> {
    let (reads, writes) = text.split_once('/').unwrap_or((text, text));
    let number =
        |text: &str| text.parse().ok().filter(|rate: &f64| rate.is_finite() && *rate > 0.0);
    Some(Capacity { reads: number(reads)?, writes: number(writes)? })
}

/// Parses a fraction such as `0.5` or `50%`.
fn parse_share(text: &str) -> Result<f64, String> {
    let (number, divisor) = text.strip_suffix('%').map_or((text, 1.0), |number| (number, 100.0));
    let share = number.trim().parse::<f64>().map(|number| number / divisor);
    share
        .ok()
        .filter(|share| (0.0..=1.0).contains(share))
        .ok_or("expected a number from 0 to 1, or a percentage".to_owned())
}

/// Maximum number of quorums in each list of the text output.
pub const SHOWN_MAX: usize = 12;

/// Formats the result as text. `origin` is a line on the assumed write quorums, or is empty.
fn format_analysis(analysis: &Analysis, origin: &str, read_share: f64) -> String {
    let quorums = |name: &str, sets: &[Vec<String>]| {
        let shown = sets.iter().take(SHOWN_MAX).map(|set| set.join(" ")).collect::<Vec<_>>();
        let more = sets.len().saturating_sub(SHOWN_MAX);
        let more = if more > 0 { format!(", and {more} more") } else { String::new() };
        format!("{name}: {}{more}\n", shown.join(", "))
    };
    let mut out = quorums("read quorums", &analysis.read_quorums);
    out.push_str(&quorums("write quorums", &analysis.write_quorums));
    out.push_str(origin);
    let [read, write] = analysis.meeting.each_ref().map(|set| set.join(" "));
    out.push_str(&match analysis.intersection.as_slice() {
        [] => format!("✗ read quorum {{{read}}} and write quorum {{{write}}} do not intersect\n\n"),
        shared => {
            let nodes = pluralize(shared.len() as u64, "node");
            format!("✓ every read quorum intersects every write quorum in at least {nodes}\n\n")
        }
    });
    let row = |name: &str, cells: [String; 4]| [vec![name.to_owned()], cells.to_vec()].concat();
    let blank = String::new;
    let mix = format!("{} % reads", (read_share * 1e4).round() / 100.0);
    let mut rows = vec![row("", ["reads", "writes", "both", &mix].map(str::to_owned))];
    let resilience = [analysis.read_resilience, analysis.write_resilience, analysis.resilience];
    let [reads, writes, both] = resilience.map(|count| count.to_string());
    rows.push(row("failures tolerated", [reads, writes, both, blank()]));
    let availabilities = [
        analysis.read_availability,
        analysis.write_availability,
        analysis.joint_availability,
        analysis.availability,
    ];
    rows.push(row("availability", availabilities.map(percent)));
    if let Some(latency) = &analysis.latency {
        let latencies = [latency.read_latency_ms, latency.write_latency_ms, latency.latency_ms];
        let [reads, writes, mean] = latencies.map(|ms| format!("{ms:.1}"));
        rows.push(row("latency (ms)", [reads, writes, blank(), mean]));
    }
    for (name, value) in [("load", analysis.load), ("capacity (operations/s)", analysis.capacity)] {
        rows.push(row(name, [blank(), blank(), blank(), format!("{value:.3}")]));
    }
    let right = Align::Right;
    out.push_str(&table(&[Align::Left, right, right, right, right], &rows));
    out
}

/// Formats a percentage with enough decimals to show two digits of its distance from 100 %.
fn percent(share: f64) -> String {
    const DECIMALS_MAX: usize = 12;
    const ROUNDS_TO_TWO_DIGITS: f64 = 9.5;
    // The distance from 100 %, in units of the last printed digit.
    let mut distance = 100.0 * (1.0 - share);
    let mut decimals = 0;
    while distance < ROUNDS_TO_TWO_DIGITS && decimals < DECIMALS_MAX {
        distance *= 10.0;
        decimals += 1;
    }
    format!("{:.decimals$} %", 100.0 * share)
}
