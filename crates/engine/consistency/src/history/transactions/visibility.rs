//! Decides the levels that require a transaction to read the newest version that it has seen: read
//! atomic, causal consistency and parallel snapshot isolation.
//!
//! The search takes a likely order of the transactions. If a transaction has seen a write that is
//! newer in this order than the version that it read, then that write must be older after all. The
//! search adds such constraints until none is missing or they form a cycle (Biswas and Enea 2019).
//!
//! For example, A and B both write `x`, and R reads A's `x` and B's `y`. R has *seen* B, so in the
//! order A, B, R its read of `x` is *stale*. The search assumes "B before A" and sorts again.
//!
//! Under parallel snapshot isolation, a writer also sees the earlier writers of its keys. What a
//! transaction sees then depends on the order, so the search may have to try both orders of a pair.
//!
//! Only a *loose* version can be reordered: one whose position the history does not reveal.

use super::anomaly::Violation;
use super::graph::DependencyKind::{self, Rw, Wr, Ww};
use super::graph::{Cycle, Facts, Graph, Link, Rule};
use super::level::{Family, IsolationLevel};
use super::meter::Meter;
use super::schedule::{Reads, Schedule};
use super::tables::NONE;
use super::version_table::VersionTable;
use machine::Limit;

/// The memory of an assumption without the links of its reason, and the steps that it costs.
const ASSUMPTION_BYTES: usize = 128;
const ASSUMPTION_STEPS: usize = 8;

/// The write dependencies that the search has added to the graph.
#[derive(Default)]
struct Assumptions {
    /// Pairs of transactions, with the earlier writer first.
    pairs: Vec<(u32, u32)>,
    /// For each pair, the cycle that the opposite order had.
    reasons: Vec<Cycle>,
    /// The indices of the pairs whose opposite has not been ruled out.
    guesses: Vec<usize>,
    bytes: usize,
}

impl Assumptions {
    fn push(&mut self, pair: (u32, u32), reason: Cycle) {
        self.bytes += Self::bytes(&reason);
        self.pairs.push(pair);
        self.reasons.push(reason);
    }

    fn bytes(reason: &Cycle) -> usize {
        ASSUMPTION_BYTES + size_of::<Link>() * reason.capacity()
    }

    /// Reverses the latest guess. Returns false if there is none.
    fn backtrack(&mut self) -> bool {
        let Some(index) = self.guesses.pop() else { return false };
        self.pairs.truncate(index + 1);
        self.bytes -=
            self.reasons.drain(index + 1..).map(|reason| Self::bytes(&reason)).sum::<usize>();
        let (first, second) = self.pairs[index];
        self.pairs[index] = (second, first);
        true
    }

    /// Returns the cycle to report. If it uses assumptions and has no anti-dependency, it shows no
    /// stale read, so the reason for its earliest assumption replaces it.
    fn explain(&self, cycle: Cycle) -> Violation {
        let mut edges: Vec<_> = write_dependencies(&cycle).collect();
        machine::sort(&mut edges);
        match self.pairs.iter().position(|pair| edges.binary_search(pair).is_ok()) {
            Some(index) if !cycle.iter().any(|link| link.kind == Rw) => {
                Violation { cycle: self.reasons[index].clone(), is_certain: false }
            }
            assumed => Violation { cycle, is_certain: assumed.is_none() },
        }
    }
}

/// Returns the reason that a history violates a level, if it does. `agenda` lists the transactions
/// in a likely order.
pub(super) async fn decide(
    facts: &Facts<'_>,
    level: IsolationLevel,
    agenda: &[u32],
    meter: &Meter,
) -> Result<Option<Violation>, Limit> {
    let is_parallel = level.family() == Family::ParallelSnapshot;
    let is_transitive = level.family() != Family::Atomic;
    let table = &facts.table;
    let ordering = Rule::only(&[Ww, Wr], level.timing());
    let visibility = if is_parallel { ordering } else { Rule::only(&[Wr], level.timing()) };
    let mut assumed = Assumptions::default();
    loop {
        let graph = facts.graph.extended(ordering, &assumed.pairs, meter).await?;
        let topological_sort = Schedule::new(table, &graph, ordering, Reads::Ignored);
        let cycle = match topological_sort.run(agenda, meter).await? {
            Err(violation) => violation.cycle,
            Ok(order) => {
                let mut scan = Scan::new(table, &order, visibility, is_transitive, meter).await?;
                let assumed_before = assumed.pairs.len();
                match scan.stale_reads(&graph, Some(&mut assumed), meter).await? {
                    Some(cycle) => cycle,
                    // The scan added assumptions, so the order has to be computed again.
                    None if assumed.pairs.len() > assumed_before => continue,
                    None if !is_parallel => return Ok(None),
                    None => {
                        // Let writers see the earlier writers in this order too. If a read is then
                        // stale, guess the opposite order for one pair of writers in its cycle.
                        let total = graph.extended(ordering, &scan.overwrites, meter).await?;
                        let Some(cycle) = scan.stale_reads(&total, None, meter).await? else {
                            return Ok(None);
                        };
                        let (first, second) = unknown_edge(&graph, &cycle).ok_or(Limit::Steps)?;
                        assumed.guesses.push(assumed_before);
                        assumed.push((second, first), cycle);
                        continue;
                    }
                }
            }
        };
        // The cycle refutes the current guesses, or the level itself if there are none.
        if !assumed.backtrack() {
            return Ok(Some(assumed.explain(cycle)));
        }
    }
}

/// Returns the source and the target of each write dependency of a cycle.
fn write_dependencies(cycle: &[Link]) -> impl Iterator<Item = (u32, u32)> {
    let links = cycle.iter().zip(cycle.iter().cycle().skip(1)).filter(|(link, _)| link.kind == Ww);
    links.map(|(link, next)| (link.txn, next.txn))
}

/// Returns a write dependency of a cycle that the graph does not have.
fn unknown_edge(graph: &Graph, cycle: &Cycle) -> Option<(u32, u32)> {
    write_dependencies(cycle)
        .find(|&(from, to)| graph.edges(to, 0).all(|edge| edge.source() != from))
}

/// The arrival at a transaction of the backward search from the readers of a version.
#[derive(Clone, Copy)]
struct Visit {
    /// A visit for another version is left over from an earlier search.
    version: u32,
    /// The transaction that sees this one, or [`NONE`] for a reader at which the search started.
    parent: u32,
    kind: DependencyKind,
}

/// A search for stale reads under one order of the transactions.
struct Scan<'a> {
    table: &'a VersionTable,
    /// The edges along which a transaction sees another.
    visibility: Rule,
    is_transitive: bool,
    /// The position of each transaction in the order.
    positions: Vec<u32>,
    /// For each version, the position of the transaction that overwrites it, or [`NONE`].
    overwritten_at: Vec<u32>,
    /// The pairs of consecutive writers of loose versions.
    overwrites: Vec<(u32, u32)>,
    /// The last visit to each transaction.
    reached: Vec<Visit>,
}

impl<'a> Scan<'a> {
    async fn new(
        table: &'a VersionTable,
        order: &[u32],
        visibility: Rule,
        is_transitive: bool,
        meter: &Meter,
    ) -> Result<Self, Limit> {
        let mut positions = vec![0; order.len()];
        let mut overwritten_at = vec![NONE; table.versions.len()];
        let mut current: Vec<u32> = table.keys.iter().map(|key| key.first).collect();
        let mut overwrites = Vec::new();
        for (position, &txn) in (0..).zip(order) {
            positions[txn as usize] = position;
            for &version in table.writes.get(txn) {
                let old =
                    std::mem::replace(&mut current[table.version(version).key as usize], version);
                overwritten_at[old as usize] = position;
                overwrites.extend(table.is_loose(old).then(|| (table.version(old).txn, txn)));
            }
            meter.spend(1 + table.writes.get(txn).len()).await?;
        }
        Ok(Self {
            table,
            visibility,
            is_transitive,
            positions,
            overwritten_at,
            overwrites,
            reached: Vec::new(),
        })
    }

    /// Finds the readers that have seen a write which is newer than the version that they read.
    ///
    /// If that version is loose and `assumed` is given, the write is assumed to be older. Otherwise
    /// the search stops and returns the cycle.
    async fn stale_reads(
        &mut self,
        graph: &Graph,
        mut assumed: Option<&mut Assumptions>,
        meter: &Meter,
    ) -> Result<Option<Cycle>, Limit> {
        let table = self.table;
        let mut queue = Vec::new();
        self.reached = vec![Visit { version: NONE, parent: NONE, kind: Ww }; self.positions.len()];
        for (version, info) in (0..).zip(&table.versions) {
            // Transactions before the overwrite cannot have seen it. All readers share one search.
            // `NONE` is the greatest position, so a key's newest version queues no reader.
            let overwritten_at = self.overwritten_at[version as usize];
            let readers = table.readers.get(version);
            meter.spend(1 + readers.len()).await?;
            queue.clear();
            queue.extend(
                readers.iter().filter(|&&reader| self.positions[reader as usize] > overwritten_at),
            );
            for &reader in &queue {
                self.reached[reader as usize] = Visit { version, parent: NONE, kind: Rw };
            }
            let mut index = 0;
            while let Some(&txn) = queue.get(index) {
                index += 1;
                for edge in graph.edges(txn, 0) {
                    let seen = edge.source();
                    let visit = self.reached[seen as usize];
                    let is_new = visit.version != version;
                    // A reader at which the search started has yet to be tested as a writer.
                    let is_done = !is_new && visit.parent != NONE;
                    if is_done
                        || !self.visibility.allows(edge)
                        || self.positions[seen as usize] < overwritten_at
                    {
                        continue;
                    }
                    let writes_key = table.last_of_key(table.writes.get(seen), info.key).is_some();
                    if writes_key {
                        let writer = Link { txn: seen, kind: edge.kind(), key: NONE };
                        let cycle = self.path(writer, txn, info.key);
                        let steps = ASSUMPTION_STEPS + cycle.len();
                        match assumed.as_mut().filter(|_| table.is_loose(version)) {
                            Some(assumed) => {
                                assumed.push((seen, info.txn), cycle);
                                meter.fits(assumed.bytes)?;
                            }
                            None => return Ok(Some(cycle)),
                        }
                        meter.spend(steps).await?;
                    } else if is_new && self.is_transitive {
                        queue.push(seen);
                    }
                    if is_new {
                        self.reached[seen as usize] =
                            Visit { version, parent: txn, kind: edge.kind() };
                    }
                }
                meter.spend(1 + graph.edges(txn, 0).len()).await?;
            }
        }
        Ok(None)
    }

    /// Returns the cycle from a writer, through `txn`, to the reader that missed the write.
    fn path(&self, writer: Link, mut txn: u32, key: u32) -> Cycle {
        let mut cycle = vec![writer];
        while txn != NONE {
            let Visit { parent, kind, .. } = self.reached[txn as usize];
            cycle.push(Link { txn, kind, key: if parent == NONE { key } else { NONE } });
            txn = parent;
        }
        cycle
    }
}
