//! The graph of the dependencies between transactions that hold in every version order.
//!
//! [`Facts::of`] builds the [`Graph`] from the version table. That table numbers the versions of
//! each key: first those whose order is known, oldest first, and then the *loose* ones, whose order
//! is not. A [`Rule`] selects the cycles that an isolation level forbids.

use super::Step;
use super::level::Timing;
use super::meter::Meter;
use super::tables::{Lists, NONE, PairMap};
use super::version_table::{Scope, Source, VersionTable};
use crate::history::{History, Op, OpStatus};
use machine::Limit;

/// The kind of dependency that orders one transaction before another (Adya 1999, section 4.2).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum DependencyKind {
    /// A write dependency: the first wrote a version, and the second wrote a later version.
    Ww,
    /// A read dependency: the second read a version that the first wrote.
    Wr,
    /// An anti-dependency: the first read a version, and the second wrote a later version.
    Rw,
    /// Process order: the same process ran the first and then the second.
    Process,
    /// Real-time order: the first returned before the second began.
    Realtime,
}

use DependencyKind::{Process, Realtime, Rw, Wr, Ww};

/// One transaction of a cycle, with its dependency on the next.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Link {
    pub(super) txn: u32,
    pub(super) kind: DependencyKind,
    /// The index of the dependency's key, or [`NONE`] if it has to be looked up.
    pub(super) key: u32,
}

/// The links of a cycle. The last one leads to the first transaction.
pub(super) type Cycle = Vec<Link>;

/// Up to this many writers, each reader of a version gets a direct edge to each of them. An
/// auxiliary node would save few edges or none.
const DIRECT_WRITERS_MAX: usize = 2;

const KIND_BITS: u32 = 3;
const KIND_MASK: u32 = (1 << KIND_BITS) - 1;

/// An incoming edge: its source, with its kind in the lowest [`KIND_BITS`] bits.
#[derive(Clone, Copy)]
pub(super) struct Edge(u32);

impl Edge {
    #[inline]
    pub(super) fn source(self) -> u32 {
        self.0 >> KIND_BITS
    }

    #[inline]
    pub(super) fn kind(self) -> DependencyKind {
        // The last three entries are padding, which avoids a bounds check.
        [Ww, Wr, Rw, Process, Realtime, Ww, Ww, Ww][(self.0 & KIND_MASK) as usize]
    }
}

/// The constraint on the anti-dependencies in a cycle.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Shape {
    /// There is no constraint. Serializability forbids these cycles.
    Any,
    /// No two are adjacent. Snapshot isolation forbids these cycles.
    Apart,
    /// Each one follows a read dependency. Prefix consistency forbids these cycles.
    AfterRead,
    /// There is exactly one.
    Single,
}

/// Returns the node that a state belongs to. [`Rule`] defines states.
#[inline]
pub(super) fn node_of(state: u32) -> u32 {
    state / 2
}

/// Returns the even and the odd state of a node.
#[inline]
pub(super) fn both_states(node: u32) -> [u32; 2] {
    [2 * node, 2 * node + 1]
}

/// A class of cycles.
///
/// A walk follows edges backward, from state to state. A state is twice a node's index plus one
/// bit. For [`Shape::Apart`] and [`Shape::AfterRead`], the even state is the start of a transaction,
/// at which it reads, and the odd state is its commit (Cerone and Gotsman 2016). For
/// [`Shape::Single`], the bit records that the walk has taken its anti-dependency.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Rule {
    /// The allowed kinds of edges, as a bit set.
    kinds: u32,
    pub(super) shape: Shape,
}

impl Rule {
    /// Allows these kinds of data dependencies, and the orders that `timing` includes.
    pub(super) fn only(kinds: &[DependencyKind], timing: Timing) -> Self {
        let orders: &[DependencyKind] = match timing {
            Timing::Free => &[],
            Timing::Process => &[Process],
            Timing::RealTime => &[Process, Realtime],
        };
        Self {
            kinds: kinds.iter().chain(orders).map(|&kind| 1 << kind as u32).sum(),
            shape: Shape::Any,
        }
    }

    /// Allows all data dependencies in a given shape, and the orders that `timing` includes.
    pub(super) fn all(shape: Shape, timing: Timing) -> Self {
        Self { shape, ..Self::only(&[Ww, Wr, Rw], timing) }
    }

    #[inline]
    pub(super) fn allows(self, edge: Edge) -> bool {
        (self.kinds >> (edge.0 & KIND_MASK)) & 1 == 1
    }

    /// Returns true if the start and the commit of a transaction are separate states.
    pub(super) fn is_split(self) -> bool {
        matches!(self.shape, Shape::Apart | Shape::AfterRead)
    }
}

/// A dependency graph, as the list of incoming edges of each node.
///
/// The first nodes are the transactions. Each further node is auxiliary: it replaces the edges from
/// many transactions to many others, and all of its edges have the same kind.
pub(super) struct Graph {
    pub(super) txns: u32,
    edges: Lists,
}

impl Graph {
    pub(super) fn nodes(&self) -> usize {
        self.edges.count()
    }

    /// Returns the cost of traversing the whole graph, in steps.
    pub(super) fn size(&self) -> usize {
        self.edges.count() + self.edges.items()
    }

    /// Returns the incoming edges of a node, without the first `skipped`.
    #[inline]
    pub(super) fn edges(&self, node: u32, skipped: u32) -> impl ExactSizeIterator<Item = Edge> {
        self.edges.get(node)[skipped as usize..].iter().map(|&edge| Edge(edge))
    }

    /// Returns true if a state belongs to a transaction and not to an auxiliary node.
    #[inline]
    pub(super) fn is_txn_state(&self, state: u32) -> bool {
        node_of(state) < self.txns
    }

    /// Walks backward from `state` over one of its incoming edges. Returns the state of the edge's
    /// source, or `None` (a dash below) if the rule forbids the edge there.
    ///
    /// | Shape       | `state` | Over `Rw` | Over `Wr` | Over another kind |
    /// |-------------|---------|-----------|-----------|-------------------|
    /// | `Any`       | even    | even      | even      | even              |
    /// | `Apart`     | even    | -         | odd       | odd               |
    /// | `Apart`     | odd     | even      | odd       | odd               |
    /// | `AfterRead` | even    | -         | odd       | -                 |
    /// | `AfterRead` | odd     | even      | odd       | odd               |
    /// | `Single`    | even    | odd       | even      | even              |
    /// | `Single`    | odd     | -         | odd       | odd               |
    ///
    /// Under `Apart`, for example, `Rw` leads back to the reader's start (even), from which the walk
    /// cannot take a second `Rw`.
    #[inline]
    pub(super) fn follow(&self, rule: Rule, state: u32, edge: Edge) -> Option<u32> {
        let is_odd = state % 2 == 1;
        // Leaving an auxiliary node continues the dependency that was checked on entering it.
        let is_auxiliary = !self.is_txn_state(state);
        let is_rw = edge.0 & KIND_MASK == Rw as u32;
        let fits_shape = match rule.shape {
            Shape::Any => true,
            Shape::Apart => is_odd || !is_rw,
            Shape::AfterRead => is_odd || edge.kind() == Wr,
            Shape::Single => !(is_odd && is_rw),
        };
        let next_is_odd = match rule.shape {
            Shape::Any => false,
            Shape::Apart | Shape::AfterRead => !is_rw,
            Shape::Single => is_odd || is_rw,
        };
        (rule.allows(edge) && (fits_shape || is_auxiliary))
            .then_some(2 * edge.source() + u32::from(next_is_odd))
    }

    /// Returns the edges that a rule allows, together with further write dependencies. The rule
    /// must exclude anti-dependencies and real-time order, which need auxiliary nodes.
    pub(super) async fn extended(
        &self,
        rule: Rule,
        write_dependencies: &[(u32, u32)],
        meter: &Meter,
    ) -> Result<Self, Limit> {
        let mut builder = Builder { nodes: self.txns, edges: Vec::new() };
        for txn in 0..self.txns {
            let edges = self.edges(txn, 0);
            meter.spend(1 + edges.len()).await?;
            builder.edges.extend(edges.filter(|&edge| rule.allows(edge)).map(|edge| (txn, edge.0)));
        }
        write_dependencies.iter().for_each(|&(from, to)| builder.add(from, to, Ww));
        Ok(Self {
            txns: self.txns,
            edges: Lists::group(self.txns as usize, &builder.edges, meter).await?,
        })
    }
}

/// Everything that is known about a history without a search.
pub(super) struct Facts<'a> {
    pub(super) history: &'a History<Vec<Step>>,
    pub(super) table: VersionTable,
    pub(super) graph: Graph,
}

impl<'a> Facts<'a> {
    pub(super) async fn of(source: &'a Source, scope: Scope, meter: &Meter) -> Result<Self, Limit> {
        let history = &*source.history;
        let table = VersionTable::of(source, scope, meter).await?;
        let txns = table.txns.len() as u32;
        let edges = Vec::with_capacity(
            4 * table.txns.len() + 2 * table.reads.items() + table.versions.len(),
        );
        let mut builder = Builder { nodes: txns, edges };
        builder.add_time(history, &table, meter).await?;
        builder.add_data(&table, meter).await?;
        let edges = Lists::group(builder.nodes as usize, &builder.edges, meter).await?;
        Ok(Self { history, table, graph: Graph { txns, edges } })
    }

    pub(super) fn op(&self, txn: u32) -> &Op<Vec<Step>> {
        self.history.op(self.table.txns[txn as usize])
    }
}

struct Builder {
    nodes: u32,
    /// Pairs of a target and an [`Edge`].
    edges: Vec<(u32, u32)>,
}

impl Builder {
    /// Adds an edge, unless it is a loop or has no source, as for an initial version.
    fn add(&mut self, from: u32, to: u32, kind: DependencyKind) {
        if from != to && from != NONE {
            self.edges.push((to, (from << KIND_BITS) | kind as u32));
        }
    }

    fn add_node(&mut self) -> u32 {
        self.nodes += 1;
        self.nodes - 1
    }

    /// Adds process order and real-time order. Real time is a chain of auxiliary nodes, one for each
    /// run of consecutive returns, so the number of edges does not depend on the concurrency.
    ///
    /// If A and B return and then C and D begin, the edges are `A, B -> moment -> C, D`.
    async fn add_time(
        &mut self,
        history: &History<Vec<Step>>,
        table: &VersionTable,
        meter: &Meter,
    ) -> Result<(), Limit> {
        // The auxiliary node of the latest run of returns. An invocation ends the run.
        let mut moment = NONE;
        let mut has_run_ended = true;
        // The last transaction that each process completed. The key's first half is unused.
        let mut last_of_process = PairMap::default();
        for event in history.log() {
            meter.spend(2).await?;
            let (txn, op) = (table.txn_of[event.op as usize], history.op(event.op));
            if txn == NONE {
                // The operation is not known to have taken effect, so it has no node.
                continue;
            }
            let is_invocation = !event.end;
            if is_invocation {
                self.add(moment, txn, Realtime);
                self.add(last_of_process.get((0, op.process)).unwrap_or(NONE), txn, Process);
                has_run_ended = true;
            } else if op.end == OpStatus::Ok {
                if std::mem::take(&mut has_run_ended) {
                    let next = self.add_node();
                    self.add(std::mem::replace(&mut moment, next), next, Realtime);
                }
                self.add(txn, moment, Realtime);
                last_of_process.insert((0, op.process), txn);
            }
        }
        Ok(())
    }

    /// Adds the read dependencies, and then the write dependencies and anti-dependencies.
    async fn add_data(&mut self, table: &VersionTable, meter: &Meter) -> Result<(), Limit> {
        // The latest reader of each writer, which avoids parallel edges.
        let mut last_reader = vec![NONE; table.txns.len()];
        for reader in 0..table.txns.len() as u32 {
            for &version in table.reads.get(reader) {
                let writer = table.version(version).txn;
                if writer != NONE
                    && std::mem::replace(&mut last_reader[writer as usize], reader) != reader
                {
                    self.add(writer, reader, Wr);
                }
            }
            meter.spend(1 + table.reads.get(reader).len()).await?;
        }
        // The buffer is reused for the latest version that each transaction was found to overwrite,
        // which keeps duplicates out of `writers`.
        let mut last_overwritten = last_reader;
        last_overwritten.fill(NONE);
        let mut writers = Vec::new();
        for (version, info) in (0..).zip(&table.versions) {
            let key = table.keys[info.key as usize];
            let writer = |version| table.version(version).txn;
            writers.clear();
            // An ordered version precedes the next one, and the last of them precedes all loose
            // versions. A loose version precedes only those that are known to be newer.
            if version + 1 < key.first_loose {
                writers.push(writer(version + 1));
            } else if version + 1 == key.first_loose {
                writers.extend((key.first_loose..key.end).map(writer));
            } else {
                writers.extend(table.newer.get(version).iter().copied().map(writer));
            }
            writers.retain(|&txn| {
                std::mem::replace(&mut last_overwritten[txn as usize], version) != version
            });
            writers.iter().for_each(|&next| self.add(info.txn, next, Ww));
            let readers = table.readers.get(version);
            self.add_overwrites(readers, &writers, |txn| last_overwritten[txn as usize] == version);
            meter.spend(1 + readers.len() + writers.len()).await?;
        }
        Ok(())
    }

    /// Adds the anti-dependencies from the readers of a version to the writers of newer versions,
    /// with a linear number of edges.
    ///
    /// An *updater* is a reader that is also one of the writers. Only the first gets all of its
    /// edges. A second one is a lost update, which the checker reports without the graph.
    fn add_overwrites(
        &mut self,
        readers: &[u32],
        writers: &[u32],
        is_writer: impl Fn(u32) -> bool,
    ) {
        let (mut first_updater, mut hub) = (NONE, NONE);
        for &reader in readers {
            let is_updater = is_writer(reader);
            if is_updater && first_updater != NONE {
                self.add(reader, first_updater, Rw);
            } else if is_updater {
                // Its edges are direct, because a path through the hub would lead back to itself.
                first_updater = reader;
                writers.iter().for_each(|&writer| self.add(reader, writer, Rw));
            } else if writers.len() <= DIRECT_WRITERS_MAX {
                writers.iter().for_each(|&writer| self.add(reader, writer, Rw));
            } else {
                // One auxiliary node replaces the edges from each reader to each writer.
                if hub == NONE {
                    hub = self.add_node();
                    writers.iter().for_each(|&writer| self.add(hub, writer, Rw));
                }
                self.add(reader, hub, Rw);
            }
        }
    }
}
