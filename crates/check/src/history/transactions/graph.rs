//! The dependency graph of transactions, and the search for cycles in it.

use machine::Limit;

/// The kind of dependency that orders one transaction before another (Adya 1999, section 4.2).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum DependencyKind {
    /// A write dependency: the first wrote a version, and the second wrote the next version.
    Ww,
    /// A read dependency: the second read a version that the first wrote.
    Wr,
    /// An anti-dependency: the first read a version, and the second wrote the next version.
    Rw,
    /// Process order: the same process ran the first and then the second.
    Process,
    /// Real-time order: the first returned before the second began.
    Realtime,
}

impl DependencyKind {
    const ALL: [Self; 5] = [Self::Ww, Self::Wr, Self::Rw, Self::Process, Self::Realtime];
}

/// The kind of an edge that leaves an auxiliary node, which represents several transactions. The
/// edge into that node determines the dependency.
const PASS: u32 = 7;

/// The constraint on the anti-dependency edges in a cycle.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum AntiDependencyRule {
    /// The cycle has none.
    Never,
    /// The cycle has exactly one.
    Once,
    /// No two are adjacent.
    Apart,
    /// There is no constraint.
    Freely,
}

/// The class of cycles to search for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct CycleRule {
    /// The allowed kinds of edges other than [`DependencyKind::Rw`], as a bit set.
    kinds: u32,
    rw: AntiDependencyRule,
}

impl CycleRule {
    /// Creates the rule for cycles made of edges of these kinds, and of the anti-dependencies that
    /// `rw` allows.
    pub(super) fn new(kinds: &[DependencyKind], rw: AntiDependencyRule) -> Self {
        Self { kinds: kinds.iter().map(|&kind| 1 << kind as u32).sum(), rw }
    }

    /// Returns the same rule without anti-dependencies, unless the rule allows them without
    /// constraint.
    pub(super) fn plain(self) -> Self {
        if self.rw == AntiDependencyRule::Freely {
            self
        } else {
            Self { rw: AntiDependencyRule::Never, ..self }
        }
    }

    /// How a walk stands after an edge, which depends on how it stood before it: whether it came by
    /// [`Kind::Rw`], or for [`Overwritten::Once`] ever took one.
    fn next(self, was: u32, kind: u32) -> Option<u32> {
        let is_rw = kind == DependencyKind::Rw as u32;
        if kind == PASS {
            return Some(was);
        }
        if !is_rw && self.kinds & 1 << kind == 0 {
            return None;
        }
        match (self.rw, is_rw) {
            (AntiDependencyRule::Never, true) => None,
            (AntiDependencyRule::Once | AntiDependencyRule::Apart, true) => (was == 0).then_some(1),
            (AntiDependencyRule::Once, false) => Some(was),
            (AntiDependencyRule::Never | AntiDependencyRule::Apart, false)
            | (AntiDependencyRule::Freely, _) => Some(0),
        }
    }
}

/// A dependency graph as adjacency lists. Each edge stores its kind in the three lowest bits.
pub(super) struct Graph {
    /// The number of nodes that are transactions. The remaining nodes are auxiliary.
    txns: u32,
    first: Vec<u32>,
    edges: Vec<u32>,
}

/// The transactions of a cycle, each with the kind of its edge to the next. The last edge leads to
/// the first transaction.
pub(super) type Cycle = Vec<(u32, DependencyKind)>;

/// An edge as its source and its target. The kind is packed into the three lowest bits of the
/// target, because graphs have many edges.
pub(super) type Edge = (u32, u32);

pub(super) fn edge(from: u32, to: u32, kind: DependencyKind) -> Edge {
    (from, to << 3 | kind as u32)
}

/// A list of edges from which a [`Graph`] is built.
pub(super) struct GraphBuilder {
    txns: u32,
    nodes: u32,
    list: Vec<Edge>,
}

impl GraphBuilder {
    pub(super) fn new(txns: usize) -> Self {
        Self { txns: txns as u32, nodes: txns as u32, list: Vec::new() }
    }

    pub(super) fn add(&mut self, from: u32, to: u32, kind: DependencyKind) {
        if from != to {
            self.list.push(edge(from, to, kind));
        }
    }

    pub(super) fn extend(&mut self, edges: &[Edge]) {
        self.list.extend(edges);
    }

    /// Adds and returns an auxiliary node with an edge to each node in `to`.
    pub(super) fn fan(&mut self, to: impl Iterator<Item = u32>) -> u32 {
        let node = self.nodes;
        self.nodes += 1;
        self.list.extend(to.map(|to| (node, to << 3 | PASS)));
        node
    }

    pub(super) fn build(self) -> Graph {
        let mut first = vec![0; self.nodes as usize + 2];
        for &(from, _) in &self.list {
            first[from as usize + 2] += 1;
        }
        for node in 2..first.len() {
            first[node] += first[node - 1];
        }
        let mut edges = vec![0; self.list.len()];
        for (from, edge) in self.list {
            let at = &mut first[from as usize + 1];
            edges[*at as usize] = edge;
            *at += 1;
        }
        first.pop();
        Graph { txns: self.txns, first, edges }
    }
}

/// The strongly connected components of the search states. A state is twice a node's index, plus
/// one bit that tracks the anti-dependencies on the path.
pub(super) struct Components {
    /// The component of each state. Components later in topological order have lower numbers.
    of: Vec<u32>,
    /// The states of each component that has more than one state.
    cyclic: Vec<Vec<u32>>,
}

impl Components {
    pub(super) fn is_acyclic(&self) -> bool {
        self.cyclic.is_empty()
    }

    /// Whether a state's node is in the same component as `start`, however a walk stands there.
    fn joins(&self, start: u32, state: u32) -> bool {
        let of = self.of[start as usize];
        self.of[state as usize] == of || self.of[(state ^ 1) as usize] == of
    }
}

impl Graph {
    /// Returns the cost of traversing the whole graph, in steps.
    pub(super) fn size(&self) -> u64 {
        (self.first.len() + self.edges.len()) as u64
    }

    pub(super) fn nodes(&self) -> usize {
        self.first.len() - 1
    }

    /// Returns the successors of a node along the edges that the rule allows.
    pub(super) fn successors(&self, node: u32, rule: CycleRule) -> impl Iterator<Item = u32> {
        let edges = self.edges(2 * node).map(|edge| self.edges[edge as usize]);
        edges.filter(move |edge| rule.next(0, edge & 7).is_some()).map(|edge| edge >> 3)
    }

    /// Returns, for each node, the minimum of `of` over the node and all nodes reachable from it.
    /// Auxiliary nodes have no entry in `of`.
    pub(super) fn dues(&self, rule: CycleRule, of: &[u32]) -> Vec<u32> {
        let components = self.components(rule);
        let mut nodes: Vec<u32> = (0..self.nodes() as u32).collect();
        nodes.sort_by_key(|&node| components.of[2 * node as usize]);
        let mut dues = of.to_vec();
        dues.resize(self.nodes(), u32::MAX);
        for node in nodes {
            let later = self.successors(node, rule).map(|next| dues[next as usize]).min();
            dues[node as usize] = dues[node as usize].min(later.unwrap_or(u32::MAX));
        }
        dues
    }

    fn edges(&self, state: u32) -> std::ops::Range<u32> {
        let node = state as usize / 2;
        self.first[node]..self.first[node + 1]
    }

    fn follow(&self, rule: CycleRule, state: u32, edge: u32) -> Option<u32> {
        let edge = self.edges[edge as usize];
        rule.next(state % 2, edge & 7).map(|how| (edge >> 3) * 2 + how)
    }

    /// Computes the strongly connected components (Tarjan 1972), without recursion.
    pub(super) fn components(&self, rule: CycleRule) -> Components {
        const NEW: u32 = u32::MAX;
        let states = 2 * (self.first.len() - 1);
        let (mut low, mut of) = (vec![NEW; states], vec![NEW; states]);
        let (mut open, mut path): (Vec<u32>, Vec<(u32, u32, u32)>) = (Vec::new(), Vec::new());
        let (mut seen, mut closed, mut cyclic) = (0, 0, Vec::new());
        // The latest first, so that what nothing orders is ranked as it began.
        for root in (0..states as u32).rev() {
            if low[root as usize] != NEW {
                continue;
            }
            path.push((root, self.edges(root).start, seen));
            while let Some(&mut (state, ref mut edge, index)) = path.last_mut() {
                if low[state as usize] == NEW {
                    (low[state as usize], seen) = (index, seen + 1);
                    open.push(state);
                }
                if *edge < self.edges(state).end {
                    let next = self.follow(rule, state, *edge);
                    *edge += 1;
                    let Some(next) = next else { continue };
                    if low[next as usize] == NEW {
                        path.push((next, self.edges(next).start, seen));
                    } else if of[next as usize] == NEW {
                        low[state as usize] = low[state as usize].min(low[next as usize]);
                    }
                    continue;
                }
                path.pop();
                if let Some(&(before, ..)) = path.last() {
                    low[before as usize] = low[before as usize].min(low[state as usize]);
                }
                if low[state as usize] == index {
                    let at = open.iter().rposition(|&other| other == state).unwrap_or(0);
                    open[at..].iter().for_each(|&other| of[other as usize] = closed);
                    closed += 1;
                    if open.len() - at > 1 {
                        cyclic.push(open[at..].to_vec());
                    }
                    open.truncate(at);
                }
            }
        }
        Components { of, cyclic }
    }

    /// Returns the transactions that lie on cycles that match the rule.
    pub(super) fn in_cycles(&self, rule: CycleRule) -> Vec<u32> {
        let components = self.components(rule);
        let nodes = components.cyclic.iter().flatten().map(|state| state / 2);
        let mut txns: Vec<u32> = nodes.filter(|&node| node < self.txns).collect();
        txns.sort_unstable();
        txns.dedup();
        txns
    }

    /// Returns the shortest cycle that matches the rule, if there is one.
    ///
    /// The steps taken are subtracted from `budget`. If the budget runs out, the result is the
    /// shortest cycle found so far.
    ///
    /// # Errors
    /// Returns an error if the budget ran out before the search could determine whether a cycle
    /// exists.
    pub(super) fn cycle(&self, rule: CycleRule, budget: &mut u64) -> Result<Option<Cycle>, Limit> {
        let is_once = rule.rw == AntiDependencyRule::Once;
        let around =
            CycleRule { rw: if is_once { AntiDependencyRule::Apart } else { rule.rw }, ..rule };
        let components = self.components(around);
        *budget = budget.saturating_sub(2 * self.size());
        let is_start = |state: &&u32| state.is_multiple_of(2) && **state / 2 < self.txns;
        let starts = components.cyclic.iter().flatten().filter(is_start);
        let mut walk = CycleSearch::new(self, rule);
        let mut best: Option<Vec<u32>> = None;
        for &start in starts {
            let most = best.as_ref().map_or(usize::MAX, Vec::len);
            match (*budget, &best) {
                (_, Some(_)) if most <= 2 => break,
                (0, Some(_)) => break,
                (0, None) if is_once => return Err(Limit::Steps),
                _ => {}
            }
            let inside = |state| components.joins(start, state);
            best = walk.back(start, most, &inside, budget).or(best);
        }
        Ok(best.map(|path| self.kinds(rule, &path)))
    }

    /// A closed path of states, the first not repeated, as transactions and the kinds between them.
    fn kinds(&self, rule: CycleRule, path: &[u32]) -> Cycle {
        let end = if rule.rw == AntiDependencyRule::Once { path[0] + 1 } else { path[0] };
        let mut cycle = Cycle::new();
        for (at, &state) in path.iter().enumerate() {
            let next = path.get(at + 1).copied().unwrap_or(end);
            let fits = |edge: &u32| self.follow(rule, state, *edge) == Some(next);
            let kinds = self.edges(state).filter(fits).map(|edge| self.edges[edge as usize] & 7);
            if let Some(kind) = kinds.min()
                && state / 2 < self.txns
            {
                cycle.push((state / 2, DependencyKind::ALL[kind as usize]));
            }
        }
        cycle
    }
}

/// The buffers that successive breadth-first searches for a cycle share.
struct CycleSearch<'a> {
    graph: &'a Graph,
    rule: CycleRule,
    /// For each state, the last search that visited it and its predecessor in that search.
    met: Vec<(u32, u32)>,
    walks: u32,
    queue: Vec<u32>,
}

impl<'a> CycleSearch<'a> {
    fn new(graph: &'a Graph, rule: CycleRule) -> Self {
        let met = vec![(0, 0); 2 * (graph.first.len() - 1)];
        Self { graph, rule, met, walks: 0, queue: Vec::new() }
    }

    /// The shortest way from a state back to it, through fewer than `most` states inside.
    fn back(
        &mut self,
        start: u32,
        most: usize,
        inside: &dyn Fn(u32) -> bool,
        budget: &mut u64,
    ) -> Option<Vec<u32>> {
        let end = if self.rule.rw == AntiDependencyRule::Once { start + 1 } else { start };
        self.walks += 1;
        self.queue.clear();
        self.queue.push(start);
        let (mut at, mut level_end, mut length) = (0, 1, 1);
        while let Some(&state) = self.queue.get(at) {
            if at == level_end {
                (level_end, length) = (self.queue.len(), length + 1);
            }
            if length >= most {
                return None;
            }
            at += 1;
            let edges = self.graph.edges(state);
            *budget = budget.saturating_sub(1 + edges.len() as u64);
            for next in edges.filter_map(|edge| self.graph.follow(self.rule, state, edge)) {
                if next == end {
                    return Some(self.path(start, state));
                }
                if self.met[next as usize].0 != self.walks && inside(next) {
                    self.met[next as usize] = (self.walks, state);
                    self.queue.push(next);
                }
            }
        }
        None
    }

    fn path(&self, start: u32, mut state: u32) -> Vec<u32> {
        let mut path = vec![state];
        while state != start {
            state = self.met[state as usize].1;
            path.push(state);
        }
        path.reverse();
        path
    }
}
