//! Builds the quorum system from the parameters, and computes its overlap, resilience, availability
//! and load.

use super::params::{Drawn, Params, Settings, Spread, System};
use crate::kit::geography::Sites;
use check::analysis::quorum::{Capacity, Survival, load};
use geo::Topology;
use machine::{NodeId, NodeSet};
use params::{Issue, Text, Texts};
use protocols::quorum::{Meeting, Quorums};

/// The most replicas that a link may ask for.
pub const REPLICAS_MAX: u8 = 12;

/// The quorums that the user types or draws, and the analysis of the current quorum system.
#[derive(Clone, Debug, PartialEq)]
pub struct Typed {
    reads: Option<Quorums>,
    writes: Option<Quorums>,
    found: Found,
}

impl Default for Typed {
    fn default() -> Self {
        let (settings, (reads, writes)) = (Settings::default(), same(Quorums::majority(5)));
        Self { reads: None, writes: None, found: measured(&settings, reads, writes) }
    }
}

/// The quorum system of the current parameters, and its properties.
#[derive(Clone, Debug, PartialEq)]
pub struct Found {
    /// The read quorums.
    pub reads: Quorums,
    /// The write quorums.
    pub writes: Quorums,
    /// The regions of the replicas, or `None` if all replicas are equally far apart.
    pub sites: Option<Sites>,
    /// A read quorum and a write quorum with the smallest overlap.
    pub meeting: Option<Meeting>,
    /// The number of failures that reads tolerate, and the number that writes tolerate.
    pub resilience: [u32; 2],
    /// The probability that a read finds a quorum, and the probability that a write does.
    pub availability: [f64; 2],
    /// The busiest replica's share of the requests: for reads alone, and for the clients' mix of
    /// reads and writes.
    pub load: [f64; 2],
}

impl Texts for Typed {
    const ALL: &'static [Text] = &[
        Text {
            id: "reads-of",
            help: "read quorums of your own, for `system=own`: `A*B;C*D` is A and B, or C and D; also `2 of (A, B, C)`.",
        },
        Text {
            id: "writes-of",
            help: "write quorums likewise; without them the smallest that meet every read quorum.",
        },
    ];

    fn text(&self, index: usize) -> Option<String> {
        let quorums = [&self.reads, &self.writes][index].as_ref()?;
        // A plus would be escaped.
        Some(quorums.to_string().replace(" * ", "*").replace(" + ", ";"))
    }

    fn take(&mut self, index: usize, text: &str) -> Result<(), String> {
        let quorums = if text.is_empty() { None } else { Some(read(text)?) };
        *[&mut self.reads, &mut self.writes][index] = quorums;
        Ok(())
    }
}

/// Reads an expression over replicas called A to L.
fn read(text: &str) -> Result<Quorums, String> {
    let text = text.replace(';', "+");
    let replica = |name: &str| {
        let letter = name.as_bytes()[0].to_ascii_uppercase().wrapping_sub(b'A');
        let is = name.len() == 1 && letter < REPLICAS_MAX;
        is.then_some(NodeId(letter)).ok_or_else(|| format!("{name} is no replica: they are A to L"))
    };
    Quorums::parse(&text, &mut { replica }).map_err(|bad| format!("In \"{text}\", {bad}."))
}

impl Typed {
    /// What the settings came to.
    pub fn found(&self) -> &Found {
        &self.found
    }

    /// Whether the reader has quorums of her own.
    pub fn is_typed(&self) -> bool {
        self.reads.is_some() || self.writes.is_some()
    }

    /// Takes quorums that a reader types: those of reads, and on a second line those of writes. The
    /// lines may begin with `reads:` and `writes:`.
    ///
    /// # Errors
    /// What is wrong with them; then nothing is taken.
    pub fn paste<'a>(&mut self, text: &'a str) -> Result<String, String> {
        let mut lines = text.lines().map(str::trim).filter(|line| !line.is_empty());
        let said = |line: &'a str, what: &str| line.strip_prefix(what).unwrap_or(line).trim_start();
        let reads = read(said(lines.next().unwrap_or_default(), "reads:"))?;
        let writes = lines.next().map(|line| read(said(line, "writes:"))).transpose()?;
        if lines.next().is_some() {
            return Err("One line is for reads, another for writes; there are more.".to_owned());
        }
        let said = format!(
            "Reads ask {reads}; writes are stored at {}.",
            writes.as_ref().unwrap_or(&reads.dual())
        );
        (self.reads, self.writes) = (Some(reads), writes);
        Ok(said)
    }

    /// The quorums of the reader's own with another one, as a link holds them.
    pub fn with(&self, drawn: Drawn, quorum: NodeSet) -> String {
        let names = quorum.iter().map(|node| node.to_string()).collect::<Vec<_>>().join("*");
        let others = self.text(drawn as usize).map_or_else(String::new, |others| others + ";");
        format!("{}={others}{names}", Self::ALL[drawn as usize].id)
    }
}

/// Makes parameters that depend on each other fit, and works out what they give.
pub fn settle(params: &mut Params) -> Vec<Issue> {
    let Params { set, told } = params;
    let mut issues = Vec::new();
    fit(set, told, &mut issues);
    let replicas = set.replicas as u8;
    let (reads, writes) = match set.system {
        System::Counts => {
            let of = |least: u64| Quorums::at_least(least as u8, replicas);
            (of(set.read_quorum), of(set.write_quorum))
        }
        System::Grid => same(Quorums::grid(rows(replicas), replicas / rows(replicas))),
        System::Groups => same(Quorums::hierarchy(3, replicas / 3)),
        System::Masking if set.signed => {
            same(Quorums::dissemination(replicas, set.tolerated as u8))
        }
        System::Masking => same(Quorums::masking(replicas, set.tolerated as u8)),
        System::Own => {
            let reads = told.reads.clone().unwrap_or_else(|| Quorums::majority(replicas));
            let writes = told.writes.clone().unwrap_or_else(|| reads.dual());
            (reads, writes)
        }
    };
    told.found = measured(set, reads, writes);
    issues
}

fn same(quorums: Quorums) -> (Quorums, Quorums) {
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
fn fit(set: &mut Settings, told: &Typed, issues: &mut Vec<Issue>) {
    let mut change = |key: &str, value: &mut u64, to: u64, why: &str| {
        if *value != to {
            let message = format!("{key}={value} {why}: {key}={to} is shown.");
            issues.push(Issue { key: key.to_owned(), message });
            *value = to;
        }
    };
    let n = set.replicas;
    let (replicas, why) = match set.system {
        System::Counts => (n, ""),
        System::Grid => {
            let fits = (4..=n).rev().find(|n| rows(*n as u8) > 1);
            (fits.unwrap_or(4), "replicas fill no grid")
        }
        System::Groups => (n / 3 * 3, "replicas are no three equal groups"),
        System::Masking => {
            let times = if set.signed { 3 } else { 4 };
            (n.max(times * set.tolerated + 1), "replicas are too few for so many liars")
        }
        System::Own => {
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
        change(key, value, most, "is more than there are replicas");
    }
}

fn measured(set: &Settings, reads: Quorums, writes: Quorums) -> Found {
    // So few replicas have at most 924 quorums of which none contains another.
    let lists = [&reads, &writes].map(|quorums| quorums.minimal().unwrap_or_default());
    let all = NodeSet::first(set.replicas as usize);
    let survivals = lists.each_ref().map(|list| Survival::of(list, all));
    let fails = set.fails.as_f64();
    let up = |survival: &Option<Survival>| {
        survival.as_ref().map_or(0.0, |survival| 1.0 - survival.no_quorum(|_| fails))
    };
    let survived = |survival: &Option<Survival>| survival.as_ref().map_or(0, Survival::resilience);
    let share = |reads: f64| load(&lists[0], &lists[1], reads, |_| Capacity::default()).load;
    let topology = match set.spread {
        Spread::Even => None,
        Spread::Continent => Some(Topology::Continent),
        Spread::Continents => Some(Topology::Continents),
        Spread::Planet => Some(Topology::Planet),
    };
    let jitter = set.network.jitter;
    let processes = (set.replicas as usize, set.clients.count as usize);
    Found {
        sites: topology.map(|it| Sites::filled(it.matrix(), processes, jitter)),
        meeting: Quorums::meeting(&reads, &writes),
        resilience: survivals.each_ref().map(survived),
        availability: survivals.each_ref().map(up),
        load: [share(1.0), share(set.clients.reads.as_f64())],
        reads,
        writes,
    }
}
