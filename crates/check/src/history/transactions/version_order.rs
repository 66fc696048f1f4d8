//! Searches for a version order under which a history satisfies an isolation level, or proves that
//! none exists.

use super::IsolationLevel;
use super::graph::{
    AntiDependencyRule, Cycle, CycleRule, DependencyKind, Edge, Graph, GraphBuilder,
};
use super::schedule::schedule;
use super::version_table::{NOBODY, VersionTable};
use machine::Limit;

/// The maximum number of steps in one search for a cycle.
pub const CYCLE_STEPS_MAX: u64 = 200_000_000;

/// The maximum number of anti-dependency edges from a transaction that read a version and wrote one
/// of its unordered successors. The edges lead to the writers of the other successors. The search
/// finds any cycles that the omitted edges would reveal.
const RIVALS_MAX: usize = 64;

/// The known or assumed order of versions.
#[derive(Clone, Copy)]
pub(super) struct VersionOrder<'a> {
    /// All versions, laid out in the ranges of [`VersionTable::keys`], if the order is total.
    pub(super) total: Option<&'a [u32]>,
    /// Pairs of versions in which the first is older.
    pub(super) older: &'a [(u32, u32)],
}

/// Builds the graph of the dependencies that follow from a version order, plus the process and
/// real-time edges in `time`.
pub(super) fn graph(facts: &VersionTable, time: &[Edge], order: VersionOrder<'_>) -> Graph {
    let mut edges = GraphBuilder::new(facts.txns.len());
    let writer = |version: u32| facts.versions[version as usize].txn;
    for &(version, reader) in &facts.reads {
        if writer(version) != NOBODY {
            edges.add(writer(version), reader, DependencyKind::Wr);
        }
    }
    let mut follows = |before: u32, after: u32| {
        if writer(after) == NOBODY {
            return;
        }
        if writer(before) != NOBODY {
            edges.add(writer(before), writer(after), DependencyKind::Ww);
        }
        facts
            .readers(before)
            .for_each(|reader| edges.add(reader, writer(after), DependencyKind::Rw));
    };
    for key in &facts.keys {
        match order.total {
            Some(total) => {
                let all = &total[key.first as usize..key.end as usize];
                all.windows(2).for_each(|two| follows(two[0], two[1]));
            }
            None => (key.first + 1..key.loose).for_each(|version| follows(version - 1, version)),
        }
    }
    facts.older.iter().chain(order.older).for_each(|&(before, after)| follows(before, after));
    if order.total.is_none() {
        facts.keys.iter().for_each(|key| tail(facts, &mut edges, (key.loose, key.end)));
    }
    edges.extend(time);
    edges.build()
}

/// Adds what follows from versions that come after all others of their key.
fn tail(facts: &VersionTable, edges: &mut GraphBuilder, (loose, end): (u32, u32)) {
    let writers: Vec<u32> =
        (loose..end).map(|version| facts.versions[version as usize].txn).collect();
    let last = facts.versions[loose as usize - 1].txn;
    if last != NOBODY {
        writers.iter().for_each(|&writer| edges.add(last, writer, DependencyKind::Ww));
    }
    let mut all = None;
    for reader in facts.readers(loose - 1) {
        if let Some(own) = writers.iter().position(|&writer| writer == reader) {
            let near = writers.iter().skip(own.saturating_sub(RIVALS_MAX / 2)).take(RIVALS_MAX);
            near.for_each(|&writer| edges.add(reader, writer, DependencyKind::Rw));
        } else if let [only] = writers[..] {
            edges.add(reader, only, DependencyKind::Rw);
        } else if !writers.is_empty() {
            let all = *all.get_or_insert_with(|| edges.fan(writers.iter().copied()));
            edges.add(reader, all, DependencyKind::Rw);
        }
    }
}

/// Returns the rule for the cycles that an isolation level forbids.
pub(super) fn rule(model: IsolationLevel) -> CycleRule {
    use DependencyKind::{Process, Realtime, Wr, Ww};
    match model {
        // What these forbid besides is found by `Search::force`.
        IsolationLevel::ReadCommitted | IsolationLevel::ReadAtomic | IsolationLevel::Causal => {
            CycleRule::new(&[Ww, Wr], AntiDependencyRule::Never)
        }
        IsolationLevel::ParallelSnapshotIsolation => {
            CycleRule::new(&[Ww, Wr], AntiDependencyRule::Once)
        }
        IsolationLevel::SnapshotIsolation => CycleRule::new(&[Ww, Wr], AntiDependencyRule::Apart),
        IsolationLevel::StrongSessionSnapshotIsolation => {
            CycleRule::new(&[Ww, Wr, Process], AntiDependencyRule::Apart)
        }
        IsolationLevel::Serializable => CycleRule::new(&[Ww, Wr], AntiDependencyRule::Freely),
        IsolationLevel::StrongSessionSerializable => {
            CycleRule::new(&[Ww, Wr, Process], AntiDependencyRule::Freely)
        }
        IsolationLevel::StrictSerializable => {
            CycleRule::new(&[Ww, Wr, Process, Realtime], AntiDependencyRule::Freely)
        }
    }
}

/// A search for a version order that an isolation level allows.
///
/// The search extends the known order to a total order and looks for a cycle. If a dependency in
/// the cycle comes from a pair of versions whose order is unknown, the search first tries the
/// reverse order of that pair, and then the original order.
pub(super) struct Search {
    pub(super) model: IsolationLevel,
    /// The assumed pairs of versions, with the older version first.
    assumed: Vec<(u32, u32)>,
    /// For each assumption, true if its opposite has already been ruled out.
    is_last: Vec<bool>,
    /// A cycle in the first order that was tried.
    shown: Option<Cycle>,
}

/// The result of one step of the search.
pub(super) enum SearchOutcome {
    /// More orders remain to be tried.
    Nothing,
    /// An order explains the history.
    Order,
    /// The same cycle exists in every order.
    Cycle(Cycle),
    /// Every order has a cycle, but not the same one. This cycle is from the first order tried.
    Cycles(Cycle),
    /// The search reached a limit.
    Limit(Limit),
}

impl Search {
    pub(super) fn new(model: IsolationLevel) -> Self {
        Self { model, assumed: Vec::new(), is_last: Vec::new(), shown: None }
    }

    /// Tries one order.
    pub(super) fn step(
        &mut self,
        facts: &VersionTable,
        time: &[Edge],
        steps: &mut u64,
    ) -> SearchOutcome {
        let rule = rule(self.model);
        let known = graph(facts, time, VersionOrder { total: None, older: &self.assumed });
        match forbidden(&known, rule, steps) {
            Err(limit) => return SearchOutcome::Limit(limit),
            Ok(Some(cycle)) => return self.retreat(cycle),
            Ok(None) => {}
        }
        let order = complete(facts, &known, rule);
        let total = graph(facts, time, VersionOrder { total: Some(&order), older: &[] });
        if matches!(self.model, IsolationLevel::ReadAtomic | IsolationLevel::Causal) {
            let around = CycleRule::new(
                &[DependencyKind::Ww, DependencyKind::Wr],
                AntiDependencyRule::Freely,
            );
            return self.force(facts, &order, (total.in_cycles(around), steps));
        }
        match forbidden(&total, rule, steps) {
            Err(limit) => SearchOutcome::Limit(limit),
            Ok(None) => SearchOutcome::Order,
            Ok(Some(cycle)) => match self.open(facts, &order, &cycle) {
                None => self.retreat(cycle),
                Some((before, after)) => {
                    self.assumed.push((after, before));
                    self.is_last.push(false);
                    self.shown.get_or_insert(cycle);
                    SearchOutcome::Nothing
                }
            },
        }
    }

    /// Gives up the last assumption whose opposite has not failed.
    fn retreat(&mut self, cycle: Cycle) -> SearchOutcome {
        while self.is_last.pop_if(|is_last| *is_last).is_some() {
            self.assumed.pop();
        }
        let (Some(pair), Some(is_last)) = (self.assumed.last_mut(), self.is_last.last_mut()) else {
            return self.shown.take().map_or(SearchOutcome::Cycle(cycle), SearchOutcome::Cycles);
        };
        (*pair, *is_last) = ((pair.1, pair.0), true);
        SearchOutcome::Nothing
    }

    /// Two versions that a cycle has in an order which is not known.
    fn open(&self, facts: &VersionTable, order: &[u32], cycle: &Cycle) -> Option<(u32, u32)> {
        let next = cycle.iter().skip(1).chain(cycle.first());
        cycle.iter().zip(next).find_map(|(&(from, kind), &(to, _))| {
            let pairs = adjacent(facts, order, (from, to), kind);
            let is_open = |&(before, after): &(u32, u32)| {
                let known = [&facts.older, &self.assumed]
                    .into_iter()
                    .any(|older| older.contains(&(before, after)));
                !known && facts.is_loose(before) && facts.is_loose(after)
            };
            if pairs.iter().all(is_open) { pairs.first().copied() } else { None }
        })
    }

    /// Finds versions that have to be older than what a transaction read, because it had seen them.
    /// Only `txns` can have read something older.
    fn force(
        &mut self,
        facts: &VersionTable,
        order: &[u32],
        (txns, steps): (Vec<u32>, &mut u64),
    ) -> SearchOutcome {
        let mut place = vec![0; order.len()];
        (0..).zip(order).for_each(|(at, &version)| place[version as usize] = at);
        let place = |version: u32| place[version as usize];
        let (mut forced, end) = (Vec::new(), *steps + CYCLE_STEPS_MAX);
        let mut met = vec![NOBODY; facts.txns.len()];
        for txn in txns {
            let seen = self.seen(facts, txn, &mut met);
            for &(_, read) in facts.read_by(txn) {
                let key = facts.versions[read as usize].key;
                *steps += seen.len() as u64;
                for at in 1..seen.len() {
                    let versions =
                        facts.written_by(seen[at].0).iter().filter(|&&(_, of, _)| of == key);
                    let newest = versions
                        .map(|&(.., version)| version)
                        .max_by_key(|&version| place(version));
                    let Some(newest) = newest.filter(|&newest| place(newest) > place(read)) else {
                        continue;
                    };
                    if !facts.is_loose(read) {
                        return SearchOutcome::Cycle(overlooked(&seen, at));
                    }
                    forced.push((newest, read));
                }
            }
            if *steps > end {
                return SearchOutcome::Limit(Limit::Steps);
            }
        }
        if forced.is_empty() {
            return SearchOutcome::Order;
        }
        self.assumed.append(&mut forced);
        self.is_last.resize(self.assumed.len(), true);
        SearchOutcome::Nothing
    }

    /// A transaction and those whose writes it had seen, each with the place of who had read them.
    fn seen(&self, facts: &VersionTable, txn: u32, met: &mut [u32]) -> Vec<(u32, usize)> {
        let mut seen = vec![(txn, 0)];
        met[txn as usize] = txn;
        let mut at = 0;
        while at < seen.len() && (at == 0 || self.model == IsolationLevel::Causal) {
            for &(_, version) in facts.read_by(seen[at].0) {
                let writer = facts.versions[version as usize].txn;
                if writer != NOBODY && std::mem::replace(&mut met[writer as usize], txn) != txn {
                    seen.push((writer, at));
                }
            }
            at += 1;
        }
        seen
    }
}

/// A cycle that a rule forbids.
fn forbidden(graph: &Graph, rule: CycleRule, steps: &mut u64) -> Result<Option<Cycle>, Limit> {
    let mut budget = CYCLE_STEPS_MAX;
    let found = match graph.cycle(rule.plain(), &mut budget) {
        Ok(None) => graph.cycle(rule, &mut budget),
        found => found,
    };
    *steps += CYCLE_STEPS_MAX - budget;
    found
}

/// The cycle of a transaction that read something older than what one of those that it had seen wrote.
fn overlooked(seen: &[(u32, usize)], mut at: usize) -> Cycle {
    let mut cycle = vec![(seen[0].0, DependencyKind::Rw)];
    while at != 0 {
        cycle.push((seen[at].0, DependencyKind::Wr));
        at = seen[at].1;
    }
    cycle
}

/// A total order of the versions of each key, as likely as can be told.
fn complete(facts: &VersionTable, known: &Graph, rule: CycleRule) -> Vec<u32> {
    let mut order: Vec<u32> = (0..facts.versions.len() as u32).collect();
    if facts.keys.iter().any(|key| key.end > key.loose + 1) {
        let place = schedule(facts, known, rule.plain());
        for key in &facts.keys {
            let loose = &mut order[key.loose as usize..key.end as usize];
            loose.sort_by_key(|&version| place[facts.versions[version as usize].txn as usize]);
        }
    }
    order
}

/// Returns the pairs of adjacent versions in `order` that create a dependency of this kind between
/// two transactions.
pub(super) fn adjacent(
    facts: &VersionTable,
    order: &[u32],
    (from, to): (u32, u32),
    kind: DependencyKind,
) -> Vec<(u32, u32)> {
    let writer = |version: u32| facts.versions[version as usize].txn;
    let fits = |two: &&[u32]| {
        let follows = writer(two[1]) == to
            && facts.versions[two[0] as usize].key == facts.versions[two[1] as usize].key;
        follows
            && match kind {
                DependencyKind::Ww => writer(two[0]) == from,
                DependencyKind::Rw => facts.readers(two[0]).any(|reader| reader == from),
                DependencyKind::Wr | DependencyKind::Process | DependencyKind::Realtime => false,
            }
    };
    order.windows(2).filter(fits).map(|two| (two[0], two[1])).collect()
}
