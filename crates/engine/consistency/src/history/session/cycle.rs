//! Finds dependency cycles, which prove that the operations have no single total order (Adya 1999).
//!
//! This is a small, incomplete checker for live figures. Every cycle that it finds is real. It
//! misses cycles that span more than [`WINDOW`] operations or that depend on the order of
//! concurrent writes. [`crate::history::transactions`] has the complete checker.

use super::order::Source;
use super::{SessionChecker, is_read};
use crate::history::verdict::Witness;

/// The number of operations before and after a read that are searched for a cycle through it.
const WINDOW: usize = 64;

/// The constraint that a total order of all operations must satisfy, in addition to explaining the
/// values read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OrderConstraint {
    /// The order of each session is preserved: sequential consistency. [Lamport 1979]
    Sessions,
    /// The reads in each group of N consecutive operations of a session form a read-only
    /// transaction: serializability. [Papadimitriou 1979]
    Transactions(u32),
}

/// An entry in the breadth-first search for a cycle.
struct Visit {
    op: usize,
    /// The index in the queue of the previous entry on the path.
    parent: usize,
    /// True if the path has a data dependency. Order constraints alone do not form a cycle.
    has_dependency: bool,
}

impl SessionChecker<'_> {
    /// Returns a cycle through the first read that closes one.
    #[must_use]
    pub fn find_cycle(&self, constraint: OrderConstraint) -> Option<Witness> {
        let (mut counts, mut index_in_session) = (vec![0; self.sessions], Vec::new());
        for session in &self.session {
            index_in_session.push(counts[*session as usize]);
            counts[*session as usize] += 1;
        }
        let is_constrained = |a: usize, b: usize| {
            let (first, second) = (self.ops[a], self.ops[b]);
            self.session[a] == self.session[b]
                && match constraint {
                    OrderConstraint::Sessions => first.precedes(second),
                    OrderConstraint::Transactions(size) => {
                        // This holds in both directions, so a transaction acts as one node.
                        is_read(first)
                            && is_read(second)
                            && index_in_session[a] / size == index_in_session[b] / size
                    }
                }
        };
        let mut reads = (0..self.ops.len()).filter(|op| is_read(self.ops[*op]));
        reads.find_map(|read| self.cycle_through(read, &is_constrained))
    }

    /// Returns true if `b` read what `a` wrote, or overwrote what `a` wrote or read.
    fn depends(&self, a: usize, b: usize) -> bool {
        if is_read(self.ops[b]) {
            return self.source[b] == Source::Write(a as u32);
        }
        self.ops[a].key == self.ops[b].key
            && match self.source[a] {
                Source::Write(write) => self.interval[write as usize].end < self.interval[b].begin,
                source => source == Source::Initial,
            }
    }

    /// Searches breadth first for a cycle through `read`, among the operations known when it
    /// returned.
    fn cycle_through(
        &self,
        read: usize,
        is_constrained: &dyn Fn(usize, usize) -> bool,
    ) -> Option<Witness> {
        let violated_at = self.ops[read].ended.filter(|_| self.source[read] != Source::Unknown)?;
        let near = read.saturating_sub(WINDOW)..self.ops.len().min(read + WINDOW);
        let known = |op: &usize| {
            self.source[*op] != Source::Unknown
                && self.deciding_event(*op as u32) <= self.ops[read].ret
        };
        let mut queue = vec![Visit { op: read, parent: 0, has_dependency: false }];
        let mut next = 0;
        // An operation may be visited twice: on a path without a dependency, and on one with it.
        let mut seen = [[false; 2]; 2 * WINDOW];
        while let Some(&Visit { op: from, has_dependency, .. }) = queue.get(next) {
            if from == read && has_dependency {
                let mut ops = Vec::new();
                while next > 0 {
                    ops.insert(0, queue[next].op as u32);
                    next = queue[next].parent;
                }
                debug_assert!(ops.len() > 1, "no operation depends on itself");
                return Some(Witness { ops, violated_at, minimal: false });
            }
            for to in near.clone().filter(known) {
                let depends = self.depends(from, to);
                let seen = &mut seen[to - near.start][usize::from(has_dependency || depends)];
                if !*seen && (depends || is_constrained(from, to)) {
                    *seen = true;
                    queue.push(Visit {
                        op: to,
                        parent: next,
                        has_dependency: has_dependency || depends,
                    });
                }
            }
            next += 1;
        }
        None
    }
}
