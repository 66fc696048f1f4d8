//! Guesses the order in which transactions took effect. The guess is a serial execution that runs
//! first the transactions whose effects were observed first.

use super::graph::{CycleRule, Graph};
use super::version_table::{NOBODY, VersionTable};
use std::cmp::Reverse;
use std::collections::BinaryHeap;

/// A serial execution in progress.
struct Schedule<'a> {
    facts: &'a VersionTable,
    graph: &'a Graph,
    rule: CycleRule,
    /// For each node, its deadline: the index in the history by which its effect had been observed.
    due: Vec<u32>,
    /// For each node, the number of predecessors that have not run yet.
    waits_for: Vec<u32>,
    /// The nodes that are ready to run, ordered by deadline.
    ready: BinaryHeap<Reverse<(u32, u32)>>,
    /// The ready nodes that would overwrite a version that other transactions still have to read.
    stuck: BinaryHeap<Reverse<(u32, u32)>>,
    /// The current version of each key, stored at the index of the key's initial version.
    current: Vec<u32>,
    /// For each version, the number of transactions that have yet to read it. `waiting` lists the
    /// transactions that wait to overwrite it.
    unread: Vec<u32>,
    waiting: Vec<Vec<u32>>,
    /// The position of each transaction in the execution.
    place: Vec<u32>,
    done: u32,
}

/// Returns the position of each transaction in a serial execution.
///
/// The execution respects the graph, which must have no cycle that matches the rule. As far as
/// possible, it also lets each read find the value that it returned.
pub(super) fn schedule(facts: &VersionTable, graph: &Graph, rule: CycleRule) -> Vec<u32> {
    let mut schedule = Schedule::new(facts, graph, rule);
    loop {
        schedule.run();
        // All wait for each other, because something was done too early.
        let Some(Reverse((_, txn))) = schedule.stuck.pop() else { break };
        if schedule.place[txn as usize] == NOBODY {
            schedule.finish(txn);
        }
    }
    debug_assert!(!schedule.place.contains(&NOBODY), "the graph has no cycles");
    schedule.place
}

impl<'a> Schedule<'a> {
    fn new(facts: &'a VersionTable, graph: &'a Graph, rule: CycleRule) -> Self {
        let mut unread = vec![0; facts.versions.len()];
        facts.reads.iter().for_each(|&(version, _)| unread[version as usize] += 1);
        let mut waits_for = vec![0; graph.nodes()];
        for node in 0..graph.nodes() as u32 {
            graph.successors(node, rule).for_each(|next| waits_for[next as usize] += 1);
        }
        let due = graph.dues(rule, &facts.returns);
        let ready = (0..graph.nodes() as u32).filter(|&node| waits_for[node as usize] == 0);
        let ready = ready.map(|node| Reverse((due[node as usize], node))).collect();
        let current = (0..facts.versions.len() as u32).collect();
        let (waiting, place) = (vec![Vec::new(); unread.len()], vec![NOBODY; facts.txns.len()]);
        Self {
            facts,
            graph,
            rule,
            due,
            waits_for,
            ready,
            stuck: BinaryHeap::new(),
            current,
            unread,
            waiting,
            place,
            done: 0,
        }
    }

    /// Does what can be done.
    fn run(&mut self) {
        while let Some(Reverse((_, node))) = self.ready.pop() {
            if self.place.get(node as usize).is_some_and(|&place| place != NOBODY) {
                continue;
            }
            match self.obstacle(node) {
                Some(version) => {
                    self.waiting[version as usize].push(node);
                    self.stuck.push(Reverse((self.due[node as usize], node)));
                }
                None => self.finish(node),
            }
        }
    }

    /// A version that others still have to read before this transaction overwrites it.
    fn obstacle(&self, txn: u32) -> Option<u32> {
        if txn as usize >= self.place.len() {
            return None;
        }
        let own = self.facts.read_by(txn);
        let written = self.facts.written_by(txn).iter();
        let mut overwritten =
            written.map(|&(.., version)| self.current[self.facts.first(version) as usize]);
        overwritten.find(|&version| {
            let own = own.iter().filter(|&&(_, read)| read == version).count() as u32;
            self.unread[version as usize] > own && self.facts.versions[version as usize].txn != txn
        })
    }

    /// Does a transaction, or passes a node that stands for several.
    fn finish(&mut self, node: u32) {
        if let Some(place) = self.place.get_mut(node as usize) {
            *place = self.done;
            self.done += 1;
            for &(_, version) in self.facts.read_by(node) {
                self.unread[version as usize] -= 1;
                // The last who reads it may be who waits to overwrite it.
                if self.unread[version as usize] <= 1 {
                    let woken = std::mem::take(&mut self.waiting[version as usize]).into_iter();
                    self.ready.extend(woken.map(|node| Reverse((self.due[node as usize], node))));
                }
            }
            for &(.., version) in self.facts.written_by(node) {
                self.current[self.facts.first(version) as usize] = version;
            }
        }
        for next in self.graph.successors(node, self.rule) {
            let waits_for = &mut self.waits_for[next as usize];
            *waits_for -= 1;
            if *waits_for == 0 {
                self.ready.push(Reverse((self.due[next as usize], next)));
            }
        }
    }
}
