//! Searches for an execution that explains a history, for serializability, snapshot isolation and
//! prefix consistency.
//!
//! The search runs events one after another. An event is a whole transaction, or else its start or
//! its commit (Biswas and Enea 2019). Before an event runs, the events that it waits for run first:
//! its predecessors in the graph, and the readers of the versions that it would overwrite.
//!
//! If events wait for each other, then some earlier choices of order cannot all be right. The search
//! records that combination as a *nogood*, and undoes the execution only as far as the latest of
//! those choices. A wrong guess therefore costs work near the guess, and not a pass over the whole
//! history. A deadlock that depends on no choice refutes the level.
//!
//! For example, A and B both write `x`, and R reads A's `x` but has an edge from B. If A runs first,
//! B waits for R, whose version it would overwrite, and R waits for B. The only choice involved is
//! "A before B", so the search undoes A and gives it the nogood "B must run first". It then runs B,
//! A and R.
//!
//! Node `n` of the graph starts with event `2n`. It commits with event `2n + 1`, or under
//! serializability with the same event `2n`. These numbers are the graph's *states*. The *agenda* is
//! the order in which transactions are tried. All choices concern *loose* versions, whose order the
//! history does not reveal.

use super::anomaly::Violation;
use super::graph::{Cycle, DependencyKind, Graph, Link, Rule, Shape, both_states, node_of};
use super::meter::Meter;
use super::tables::NONE;
use super::version_table::VersionTable;
use machine::Limit;
use std::collections::BTreeMap;
use std::rc::Rc;

/// The steps for each transaction after which the search of a part of the history is abandoned.
const PART_STEPS_PER_TXN: u64 = 200;

/// The memory of a nogood, its map entry and the overhead of its allocations, without its lists.
const NOGOOD_BYTES: usize = 400;
/// The fixed cost of learning a nogood, in steps of the meter.
const LEARNING_STEPS: usize = 16;

/// A choice of order: the first event ran before the second.
type Choice = (u32, u32);

fn start_event(txn: u32) -> u32 {
    2 * txn
}

/// The treatment of reads in an execution.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Reads {
    /// Every read returns the latest version.
    Exact,
    /// A transaction whose reads cannot return the latest version is exempted. The rule must have no
    /// anti-dependencies.
    BestEffort,
    /// Reads are ignored, so the execution is a topological order of the graph.
    Ignored,
}

/// A constraint on one event: while all `conditions` hold, one of `targets` must run before it.
struct Nogood {
    targets: Vec<u32>,
    conditions: Vec<Choice>,
    /// The cycle that best explains the constraint.
    origin: Rc<Cycle>,
    /// The number of nogoods that were learned before this one.
    serial: u32,
}

/// The reason that an event waits for another.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Wait {
    /// A commit waits for its own start.
    Start,
    Edge(DependencyKind),
    /// A write waits for a reader of this version.
    Reader(u32),
    /// A start waits for the commit of a running transaction that also writes this key.
    Writer(u32),
    /// The event waits for one target of one of its nogoods.
    Nogood {
        nogood_index: u32,
        target_index: u32,
    },
}

/// An event that is about to run, and the progress in finding what it waits for.
#[derive(Clone, Copy)]
struct Frame {
    event: u32,
    /// The number of incoming edges that are satisfied.
    edges_done: u32,
    /// The next write or nogood to test. The tests go round until all of them pass in a row.
    next_test: u32,
    /// The version that the event is about to overwrite, and the number of its readers that were
    /// already handled.
    overwritten: u32,
    readers_done: u32,
    wait: Wait,
}

/// Frames that wait for each other.
struct Deadlock {
    /// The position in the stack of the lowest of them.
    depth: usize,
    /// The choices that make them wait.
    choices: Vec<Choice>,
}

/// The outcome of [`Schedule::unwind`].
enum Unwound {
    /// No frame had another target. The stack is now empty, and these choices caused the deadlock.
    Exhausted(Vec<Choice>),
    /// The top frame now waits for this event, the next target of its nogood.
    NextTarget(u32),
    /// The next target of the top frame's nogood has already run, so the frame can continue.
    NogoodSatisfied,
}

pub(super) struct Schedule<'a> {
    table: &'a VersionTable,
    graph: &'a Graph,
    rule: Rule,
    reads: Reads,
    /// 1 if a commit is an event of its own, and otherwise 0.
    commit_offset: u32,
    /// The position of each event in `trail`, or [`NONE`] if it has not run.
    position: Vec<u32>,
    /// The events that have run, each with the position in the agenda at that time.
    trail: Vec<(u32, u32)>,
    /// The events that are about to run. Each waits for the one above it.
    stack: Vec<Frame>,
    /// The position of each event in `stack`, or [`NONE`].
    depth: Vec<u32>,
    /// For each frame that is trying a later target of a nogood: its position in `stack`, and the
    /// merged deadlocks of the earlier targets. The lowest frame comes first.
    ///
    /// `unwind` adds an entry when a target fails, and takes it back if the next one fails too.
    /// Otherwise the entry is dropped: by `blocker` once a target has run, or with its frame.
    failed_targets: Vec<(usize, Deadlock)>,
    /// The latest version of each key.
    current: Vec<u32>,
    /// For each version, the version that it replaced.
    replaced: Vec<u32>,
    /// For each key, the transaction that has started and will write it.
    running: Vec<u32>,
    /// For each transaction, true if its reads are ignored: see [`Reads::BestEffort`].
    exempt: Vec<bool>,
    /// The nogoods of each event.
    nogoods: BTreeMap<u32, Vec<Nogood>>,
    learned: u32,
    nogood_bytes: usize,
    /// The steps that have not been reported to the meter yet.
    work: usize,
}

impl<'a> Schedule<'a> {
    pub(super) fn new(table: &'a VersionTable, graph: &'a Graph, rule: Rule, reads: Reads) -> Self {
        Self {
            table,
            graph,
            rule,
            reads,
            commit_offset: rule.is_split().into(),
            position: vec![NONE; 2 * graph.nodes()],
            trail: Vec::new(),
            stack: Vec::new(),
            depth: vec![NONE; 2 * graph.nodes()],
            failed_targets: Vec::new(),
            // Each key starts at its last version that is not loose.
            current: table.keys.iter().map(|key| key.first_loose - 1).collect(),
            replaced: vec![NONE; table.versions.len()],
            running: vec![NONE; table.keys.len()],
            exempt: vec![false; table.txns.len()],
            nogoods: BTreeMap::new(),
            learned: 0,
            nogood_bytes: 0,
            work: 0,
        }
    }

    /// Returns the transactions in the order of their commits, or the reason that there is no
    /// execution. `agenda` lists all transactions in the preferred order.
    pub(super) async fn run(
        mut self,
        agenda: &[u32],
        meter: &Meter,
    ) -> Result<Result<Vec<u32>, Violation>, Limit> {
        if let Some(violation) = self.search(agenda, u64::MAX, meter).await? {
            return Ok(Err(violation));
        }
        let events = self.trail.iter().map(|&(event, _)| event);
        let commits =
            events.filter(|&event| self.graph.is_txn_state(event) && self.is_commit(event));
        Ok(Ok(commits.map(node_of).collect()))
    }

    /// Looks for `width` consecutive transactions of the agenda that have no execution even without
    /// the others. This finds a simple violation that lies behind a hard part of the history.
    pub(super) async fn refute_part(
        mut self,
        agenda: &[u32],
        width: usize,
        meter: &Meter,
    ) -> Result<Option<Violation>, Limit> {
        // Mark the events outside the part as having run, so that they constrain nothing.
        self.position.fill(0);
        for start in (0..agenda.len()).step_by(width / 2) {
            let part = &agenda[start..agenda.len().min(start + width)];
            let events = || part.iter().flat_map(|&txn| both_states(txn));
            events().for_each(|event| self.position[event as usize] = NONE);
            let step_limit = meter.steps() + PART_STEPS_PER_TXN * width as u64;
            if let Some(violation) = self.search(part, step_limit, meter).await? {
                return Ok(Some(violation));
            }
            self.truncate(0);
            self.rewind(0);
            self.forget_nogoods();
            events().for_each(|event| self.position[event as usize] = 0);
        }
        Ok(None)
    }

    /// Runs the agenda until it is done, a violation is found or the meter reaches `step_limit`.
    async fn search(
        &mut self,
        agenda: &[u32],
        step_limit: u64,
        meter: &Meter,
    ) -> Result<Option<Violation>, Limit> {
        let mut agenda_index = 0;
        let mut next_target = None;
        while meter.steps() < step_limit {
            meter.spend(1 + std::mem::take(&mut self.work)).await?;
            if self.stack.is_empty() {
                let Some(&txn) = agenda.get(agenda_index as usize) else { break };
                if self.has_run(self.commit_event(txn)) {
                    agenda_index += 1;
                    continue;
                }
                self.push(self.commit_event(txn));
            }
            let Some(blocker) = next_target.take().or_else(|| self.blocker()) else {
                self.execute(agenda_index);
                continue;
            };
            if self.depth[blocker as usize] == NONE {
                self.push(blocker);
                continue;
            }
            // The blocker is already on the stack, so events wait for each other.
            let (origin, is_certain) = self.explain(blocker);
            match self.unwind(blocker) {
                Unwound::NextTarget(target) => next_target = Some(target),
                Unwound::NogoodSatisfied => {}
                Unwound::Exhausted(choices) if !choices.is_empty() => {
                    agenda_index = self.learn(choices, origin);
                    meter.fits(self.nogood_bytes)?;
                }
                // No choice is involved, so every order has this deadlock.
                Unwound::Exhausted(_) => {
                    let can_retry = self.reads == Reads::BestEffort && self.exempt_readers(&origin);
                    if !can_retry {
                        return Ok(Some(Violation { cycle: origin.to_vec(), is_certain }));
                    }
                }
            }
        }
        Ok(None)
    }

    fn commit_event(&self, txn: u32) -> u32 {
        start_event(txn) + self.commit_offset
    }

    fn is_commit(&self, event: u32) -> bool {
        event % 2 == self.commit_offset
    }

    fn has_run(&self, event: u32) -> bool {
        self.position[event as usize] != NONE
    }

    /// Returns the versions that an event has to test and record. They are those of its transaction,
    /// if the event is a commit, or a start under snapshot isolation, where two writers of a key
    /// must not overlap.
    fn writes(&self, event: u32) -> &'a [u32] {
        let is_snapshot_isolation = self.rule.shape == Shape::Apart;
        let matters = self.is_commit(event) || is_snapshot_isolation;
        let is_tracked = matters && self.graph.is_txn_state(event) && self.reads != Reads::Ignored;
        if is_tracked { self.table.writes.get(node_of(event)) } else { &[] }
    }

    fn push(&mut self, event: u32) {
        self.depth[event as usize] = self.stack.len() as u32;
        self.stack.push(Frame {
            event,
            edges_done: 0,
            next_test: 0,
            overwritten: NONE,
            readers_done: 0,
            wait: Wait::Start,
        });
    }

    /// Removes the frames from `depth` upward.
    fn truncate(&mut self, depth: usize) {
        self.stack.drain(depth..).for_each(|frame| self.depth[frame.event as usize] = NONE);
        while self.failed_targets.pop_if(|(frame_depth, _)| *frame_depth >= depth).is_some() {}
    }

    /// Returns an event that the top frame waits for, and records the reason in the frame.
    fn blocker(&mut self) -> Option<u32> {
        let top = self.stack.len() - 1;
        // The frame's previous wait is over, so the targets that failed during it no longer matter.
        self.failed_targets.pop_if(|(frame_depth, _)| *frame_depth == top);
        let mut frame = self.stack[top];
        let (blocker, wait) =
            self.unmet_edge(&mut frame).or_else(|| self.unmet_test(&mut frame))?;
        self.stack[top] = Frame { wait, ..frame };
        Some(blocker)
    }

    /// Returns the next predecessor in the graph, or else the commit's own start, that has not run.
    fn unmet_edge(&mut self, frame: &mut Frame) -> Option<(u32, Wait)> {
        let (graph, event) = (self.graph, frame.event);
        for edge in graph.edges(node_of(event), frame.edges_done) {
            frame.edges_done += 1;
            self.work += 1;
            if let Some(before) =
                graph.follow(self.rule, event, edge).filter(|&before| !self.has_run(before))
            {
                return Some((before, Wait::Edge(edge.kind())));
            }
        }
        let has_separate_start = event % 2 == 1 && graph.is_txn_state(event);
        (has_separate_start && !self.has_run(event - 1)).then(|| (event - 1, Wait::Start))
    }

    /// Tests each of the event's writes and nogoods once, and returns the first blocker.
    fn unmet_test(&mut self, frame: &mut Frame) -> Option<(u32, Wait)> {
        let writes = self.writes(frame.event);
        // Every choice orders two writers, so an event without writes has no nogood to look up.
        let may_have_nogoods = !writes.is_empty() && !self.nogoods.is_empty();
        let nogoods = may_have_nogoods.then(|| self.nogoods.get(&frame.event)).flatten();
        let nogoods = nogoods.map_or(&[][..], Vec::as_slice);
        let tests = writes.len() + nogoods.len();
        let mut work = 0;
        let mut found = None;
        for _ in 0..tests {
            let test = frame.next_test as usize;
            found = match writes.get(test) {
                Some(&version) => self.unmet_write(frame, version, &mut work),
                None => {
                    let index = test - writes.len();
                    let Nogood { targets, conditions, .. } = &nogoods[index];
                    work += targets.len() + conditions.len();
                    // An event that has not run has the position `NONE`, which is the greatest.
                    let holds =
                        |&(a, b): &Choice| self.position[a as usize] < self.position[b as usize];
                    let applies = !targets.iter().any(|&target| self.has_run(target))
                        && conditions.iter().all(holds);
                    let wait = Wait::Nogood { nogood_index: index as u32, target_index: 0 };
                    applies.then(|| (targets[0], wait))
                }
            };
            if found.is_some() {
                break;
            }
            frame.next_test = if test + 1 == tests { 0 } else { frame.next_test + 1 };
        }
        self.work += work;
        found
    }

    /// Returns the event that a write waits for. A start waits for a running writer of the same
    /// key, and a commit waits for the readers of the version that it overwrites.
    fn unmet_write(
        &self,
        frame: &mut Frame,
        version: u32,
        work: &mut usize,
    ) -> Option<(u32, Wait)> {
        *work += 1;
        // The graph already orders the other versions and their readers.
        if !self.table.is_loose(version) {
            return None;
        }
        let key = self.table.version(version).key;
        if !self.is_commit(frame.event) {
            let other = self.running[key as usize];
            return (other != NONE).then(|| (self.commit_event(other), Wait::Writer(key)));
        }
        let current = self.current[key as usize];
        if frame.overwritten != current {
            frame.overwritten = current;
            frame.readers_done = 0;
        }
        for &reader in &self.table.readers.get(current)[frame.readers_done as usize..] {
            frame.readers_done += 1;
            *work += 1;
            if !self.has_run(start_event(reader))
                && reader != node_of(frame.event)
                && !self.exempt[reader as usize]
            {
                return Some((start_event(reader), Wait::Reader(current)));
            }
        }
        None
    }

    /// Runs the event of the top frame.
    fn execute(&mut self, agenda_index: u32) {
        let top = self.stack.len() - 1;
        let (event, table) = (self.stack[top].event, self.table);
        self.truncate(top);
        self.position[event as usize] = self.trail.len() as u32;
        self.trail.push((event, agenda_index));
        for &version in self.writes(event).iter().filter(|&&version| table.is_loose(version)) {
            let key = table.version(version).key as usize;
            if self.is_commit(event) {
                self.replaced[version as usize] =
                    std::mem::replace(&mut self.current[key], version);
                self.running[key] = NONE;
            } else {
                self.running[key] = node_of(event);
            }
        }
    }

    /// Undoes the events from position `position` of the trail onward.
    fn rewind(&mut self, position: usize) {
        while self.trail.len() > position
            && let Some((last, _)) = self.trail.pop()
        {
            self.undo(last);
        }
    }

    fn forget_nogoods(&mut self) {
        self.nogoods.clear();
        self.nogood_bytes = 0;
    }

    fn undo(&mut self, event: u32) {
        let (table, writes) = (self.table, self.writes(event));
        self.position[event as usize] = NONE;
        self.work += 1 + writes.len();
        for &version in writes.iter().rev().filter(|&&version| table.is_loose(version)) {
            let key = table.version(version).key as usize;
            if self.is_commit(event) {
                self.current[key] = self.replaced[version as usize];
                self.running[key] = node_of(event);
            } else {
                self.running[key] = NONE;
            }
        }
    }

    fn nogood(&self, event: u32, index: u32) -> &Nogood {
        &self.nogoods[&event][index as usize]
    }

    /// Returns a cycle that explains why the top frame and `blocker` wait for each other, and true
    /// if that cycle uses no nogood.
    ///
    /// If the cycle uses a nogood and no frame waits for a reader, it only shows that a learned
    /// order is impossible. That says little to a user, so the cycle from which its latest nogood
    /// was learned replaces it.
    fn explain(&mut self, blocker: u32) -> (Rc<Cycle>, bool) {
        let frames = &self.stack[self.depth[blocker as usize] as usize..];
        self.work += frames.len();
        let mut cycle = Cycle::new();
        let mut source = blocker;
        let mut latest_nogood: Option<&Nogood> = None;
        let mut waits_for_reader = false;
        for frame in frames.iter().rev() {
            let txn = node_of(std::mem::replace(&mut source, frame.event));
            let (kind, key) = match frame.wait {
                Wait::Start => continue,
                Wait::Edge(kind) => (kind, NONE),
                Wait::Writer(key) => (DependencyKind::Ww, key),
                Wait::Reader(version) => {
                    waits_for_reader = true;
                    (DependencyKind::Rw, self.table.version(version).key)
                }
                Wait::Nogood { nogood_index, .. } => {
                    let nogood = self.nogood(frame.event, nogood_index);
                    latest_nogood =
                        latest_nogood.filter(|other| other.serial > nogood.serial).or(Some(nogood));
                    (DependencyKind::Ww, NONE)
                }
            };
            cycle.extend((txn < self.graph.txns).then_some(Link { txn, kind, key }));
        }
        match latest_nogood {
            Some(nogood) if !waits_for_reader => (Rc::clone(&nogood.origin), false),
            _ => (Rc::new(cycle), latest_nogood.is_none()),
        }
    }

    /// Pops the frames that wait for each other, and collects the choices that caused this. Stops
    /// early at a frame whose nogood has another target.
    fn unwind(&mut self, blocker: u32) -> Unwound {
        let mut deadlock =
            Deadlock { depth: self.depth[blocker as usize] as usize, choices: Vec::new() };
        loop {
            let top = self.stack.len() - 1;
            let Frame { event, wait, .. } = self.stack[top];
            match wait {
                Wait::Reader(version) if self.table.is_loose(version) => {
                    // Had `event` run before this version was written, it would not overwrite it.
                    let writer = self.table.version(version).txn;
                    deadlock.choices.push((self.commit_event(writer), event));
                }
                Wait::Writer(key) => {
                    deadlock.choices.push((start_event(self.running[key as usize]), event));
                }
                Wait::Nogood { nogood_index, target_index } => {
                    // A nogood is a dead end only if all its targets are, so merge their causes.
                    if let Some((_, earlier)) =
                        self.failed_targets.pop_if(|(frame_depth, _)| *frame_depth == top)
                    {
                        deadlock.depth = deadlock.depth.min(earlier.depth);
                        deadlock.choices.extend(earlier.choices);
                        machine::sort(&mut deadlock.choices);
                        deadlock.choices.dedup();
                        self.work += deadlock.choices.len();
                    }
                    let nogood = self.nogood(event, nogood_index);
                    if let Some(&other) = nogood.targets.get(target_index as usize + 1) {
                        self.stack[top].wait =
                            Wait::Nogood { nogood_index, target_index: target_index + 1 };
                        self.failed_targets.push((top, deadlock));
                        return if self.has_run(other) {
                            Unwound::NogoodSatisfied
                        } else {
                            Unwound::NextTarget(other)
                        };
                    }
                    deadlock.choices.extend(&nogood.conditions);
                    self.work += nogood.conditions.len();
                }
                // These waits hold in every order, so they involve no choice.
                Wait::Start | Wait::Edge(_) | Wait::Reader(_) => {}
            }
            if top == deadlock.depth {
                self.truncate(0);
                return Unwound::Exhausted(deadlock.choices);
            }
            self.truncate(top);
        }
    }

    /// Forbids a combination of choices and undoes the latest of them. Returns the position in the
    /// agenda at which to continue.
    fn learn(&mut self, mut choices: Vec<Choice>, origin: Rc<Cycle>) -> u32 {
        machine::sort(&mut choices);
        choices.dedup();
        let positions = choices.iter().map(|&(first, _)| self.position[first as usize]);
        let position = positions.max().unwrap_or(0) as usize;
        let (event, agenda_index) = self.trail[position];
        self.rewind(position);
        self.nogood_bytes += NOGOOD_BYTES
            + size_of::<Choice>() * choices.len()
            + size_of::<Link>() * origin.capacity();
        self.work += LEARNING_STEPS + choices.len();
        // While the other choices hold, one of those that put `event` first must be reversed.
        let reversible = choices.extract_if(.., |(first, _)| *first == event);
        let targets = reversible.map(|(_, second)| second).collect();
        choices.shrink_to_fit();
        let nogood = Nogood { targets, conditions: choices, origin, serial: self.learned };
        self.nogoods.entry(event).or_default().push(nogood);
        self.learned = self.learned.wrapping_add(1);
        agenda_index
    }

    /// Exempts the readers in a cycle, and returns true if one of them was not exempt before.
    fn exempt_readers(&mut self, cycle: &Cycle) -> bool {
        self.forget_nogoods();
        let mut has_changed = false;
        for reader in cycle.iter().filter(|link| link.kind == DependencyKind::Rw) {
            has_changed |= !self.exempt[reader.txn as usize];
            self.exempt[reader.txn as usize] = true;
        }
        has_changed
    }
}
