//! Versions of a key: dots, version vectors, siblings, and the join of two replicas.

use super::small_list::SmallList;
use crate::store::client::Value;
use machine::NodeId;
use std::fmt;

/// The identifier of a write: the `counter`-th write of its key that `node` coordinated.
///
/// Under [`ConflictResolution::LastWriterWins`] it is a timestamp instead (see
/// [`Timestamps`](super::Timestamps)). Then `counter` exceeds every counter that the coordinator
/// has seen, and `node` breaks ties.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Dot {
    /// The coordinator.
    pub node: NodeId,
    /// The coordinator's counter, starting at 1.
    pub counter: u32,
}

impl Dot {
    /// Returns a sort key that orders dots as Lamport timestamps.
    #[must_use]
    pub fn stamp(self) -> (u32, NodeId) {
        (self.counter, self.node)
    }
}

/// Formats a dot as in the papers: `B9`.
impl fmt::Display for Dot {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}{}", self.node, self.counter)
    }
}

/// The policy for concurrent writes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum ConflictResolution {
    /// Keep all of them until a write that has seen them replaces them (DeCandia et al. 2007,
    /// sec. 4.4).
    Siblings,
    /// Keep the one with the greatest timestamp; the others, acknowledged or not, are lost.
    LastWriterWins,
}

/// A version vector (Parker et al. 1983). It has one counter per coordinator and covers all of that
/// coordinator's writes up to the counter. Entries are sorted by coordinator, and no counter is 0.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct VersionVector(SmallList<Dot, 4>);

impl VersionVector {
    /// Returns the counter of `node`, or 0 if none of its writes is known.
    #[must_use]
    pub fn get(&self, node: NodeId) -> u32 {
        self.0.iter().find(|dot| dot.node == node).map_or(0, |dot| dot.counter)
    }

    /// Returns true if the vector includes the write `dot`.
    #[must_use]
    pub fn covers(&self, dot: Dot) -> bool {
        dot.counter <= self.get(dot.node)
    }

    /// Returns true if the vector includes every write that `other` includes.
    #[must_use]
    pub fn descends(&self, other: &Self) -> bool {
        other.0.iter().all(|&dot| self.covers(dot))
    }

    /// Replaces the vector with the least upper bound of itself and `other`.
    pub fn join(&mut self, other: &Self) {
        for &dot in other.0.iter() {
            self.add(dot);
        }
        debug_assert!(self.descends(other), "a joined version vector descends both");
    }

    /// Adds all writes of `dot.node` up to `dot`.
    pub fn add(&mut self, dot: Dot) {
        let index = self.0.partition_point(|known| known.node < dot.node);
        match self.0.as_mut_slice().get_mut(index) {
            Some(known) if known.node == dot.node => known.counter = known.counter.max(dot.counter),
            _ if dot.counter == 0 => {}
            _ => {
                // Inserts the dot at `index`.
                self.0.push(dot);
                self.0.as_mut_slice()[index..].rotate_right(1);
            }
        }
        debug_assert!(self.covers(dot) && self.0.is_sorted_by(|a, b| a.node < b.node));
    }

    /// Returns the latest dot of each coordinator, sorted by coordinator.
    #[must_use]
    pub fn dots(&self) -> &[Dot] {
        &self.0
    }
}

/// Formats a vector as in the papers, but without brackets: `B9 C2`. An empty vector prints
/// nothing.
impl fmt::Display for VersionVector {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (index, dot) in self.0.iter().enumerate() {
            write!(f, "{}{dot}", if index == 0 { "" } else { " " })?;
        }
        Ok(())
    }
}

/// One value that no known write has replaced.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Sibling {
    /// The identifier of the write.
    pub dot: Dot,
    /// The value that was written.
    pub value: Value,
}

/// A server's knowledge of one key: the live values and the writes that it has seen.
///
/// This is a dotted version vector set (Preguica et al. 2010, "Dotted Version Vectors"; Almeida et
/// al. 2014, DAIS). It has one context for all siblings and one dot for each, so it is smaller than
/// a version vector per sibling. It also remains correct if clients carry their own contexts. Two
/// writes through one coordinator can then be concurrent, and plain version vectors would wrongly
/// order them.
///
/// Under [`ConflictResolution::LastWriterWins`] there is at most one sibling and no context.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Versions {
    context: VersionVector,
    siblings: SmallList<Sibling, 2>,
}

impl Versions {
    /// Returns the live values, sorted by dot.
    #[must_use]
    pub fn siblings(&self) -> &[Sibling] {
        &self.siblings
    }

    /// Returns the writes seen, whether live or replaced. The context is empty under
    /// [`ConflictResolution::LastWriterWins`].
    #[must_use]
    pub fn context(&self) -> &VersionVector {
        &self.context
    }

    /// Returns the result of a read: the greatest live value and the number of live values. A
    /// register that was never written holds the single value 0.
    #[must_use]
    pub fn read(&self) -> (Value, u8) {
        let value = self.siblings.iter().map(|sibling| sibling.value).max().unwrap_or(0);
        (value, self.siblings.len().clamp(1, 255) as u8)
    }

    /// Returns true if no write is known.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.siblings.is_empty()
    }

    /// Returns the counter that the next write of `node` must exceed.
    #[must_use]
    pub fn counter(&self, node: NodeId) -> u32 {
        // Under last-writer-wins there is no context, and the counter of any node counts.
        let relevant_counter = |sibling: &Sibling| {
            let is_relevant = sibling.dot.node == node || self.context.dots().is_empty();
            if is_relevant { sibling.dot.counter } else { 0 }
        };
        let highest_live = self.siblings.iter().map(relevant_counter).max().unwrap_or(0);
        highest_live.max(self.context.get(node))
    }

    /// Replaces all siblings with a write of `value` that is identified by `dot`.
    pub fn write(&mut self, dot: Dot, value: Value, conflict: ConflictResolution) {
        if conflict == ConflictResolution::Siblings {
            self.context.add(dot);
        }
        self.siblings = [Sibling { dot, value }].into_iter().collect();
        debug_assert!(conflict == ConflictResolution::LastWriterWins || self.context.covers(dot));
    }

    /// Adds a write that replaces only the siblings that its client has `seen`.
    pub(super) fn write_after(&mut self, seen: &VersionVector, new: Sibling) {
        self.join_siblings(&Self { context: seen.clone(), ..Self::default() });
        self.context.add(new.dot);
        let index = self.siblings.partition_point(|sibling| sibling.dot < new.dot);
        self.siblings.push(new);
        // Moves the write to `index`.
        for position in (index..self.siblings.len() - 1).rev() {
            self.siblings.as_mut_slice().swap(position, position + 1);
        }
    }

    /// Merges the versions of another replica, and returns true if `self` changed.
    ///
    /// The join is associative, commutative and idempotent, so replicas converge even if messages
    /// are reordered or duplicated.
    pub fn join(&mut self, other: &Self, conflict: ConflictResolution) -> bool {
        if self == other {
            return false;
        }
        match conflict {
            ConflictResolution::Siblings => self.join_siblings(other),
            ConflictResolution::LastWriterWins => {
                // Equal timestamps with different values occur only after a lost disk. The value
                // then breaks the tie.
                let rank = |versions: &Self| {
                    versions.siblings.first().map(|last| (last.dot.stamp(), last.value))
                };
                let newer = rank(other) > rank(self);
                if newer {
                    self.siblings = other.siblings.clone();
                }
                newer
            }
        }
    }

    /// Joins two sibling sets. A sibling survives if both sides hold it, or if one side holds it
    /// and the other has not seen its dot. If a context covers a dot whose value is absent, that
    /// value was replaced.
    fn join_siblings(&mut self, other: &Self) -> bool {
        let mut merged: SmallList<Sibling, 2> = SmallList::default();
        let (mut mine, mut theirs) = (self.siblings.iter(), other.siblings.iter());
        let (mut my_next, mut their_next) = (mine.next(), theirs.next());
        // Merges the two sorted lists. Each round takes the smallest dot from the sides that hold
        // it.
        loop {
            let order = match (my_next, their_next) {
                (None, None) => break,
                (Some(_), None) => std::cmp::Ordering::Less,
                (None, Some(_)) => std::cmp::Ordering::Greater,
                (Some(a), Some(b)) => a.dot.cmp(&b.dot),
            };
            let in_both = order.is_eq();
            let my_taken = my_next.filter(|_| order.is_le());
            let their_taken = their_next.filter(|_| order.is_ge());
            let my_live = my_taken.filter(|taken| in_both || !other.context.covers(taken.dot));
            let their_live = their_taken.filter(|taken| in_both || !self.context.covers(taken.dot));
            // A dot has two values only after a lost disk. Every replica keeps the greater value.
            if let Some(&live) = my_live.max(their_live) {
                merged.push(live);
            }
            if my_taken.is_some() {
                my_next = mine.next();
            }
            if their_taken.is_some() {
                their_next = theirs.next();
            }
        }
        let changed = merged != self.siblings || !self.context.descends(&other.context);
        debug_assert!(merged.is_sorted_by(|a, b| a.dot < b.dot), "one sibling per dot");
        self.siblings = merged;
        self.context.join(&other.context);
        changed
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    fn vectors() -> impl Strategy<Value = VersionVector> {
        prop::collection::vec((0..7u8, 0..5u32), 0..9).prop_map(|dots| {
            let mut vector = VersionVector::default();
            for (node, counter) in dots {
                vector.add(Dot { node: NodeId(node), counter });
            }
            vector
        })
    }

    /// Generates reachable states of four replicas, by random writes and joins.
    fn replicas(conflict: ConflictResolution) -> impl Strategy<Value = Vec<Versions>> {
        prop::collection::vec((0..4usize, 0..4usize), 0..24).prop_map(move |steps| {
            let mut replicas = vec![Versions::default(); 4];
            for (value, (replica, from)) in (1..).zip(steps) {
                if replica == from {
                    let node = NodeId(replica as u8);
                    let counter = replicas[replica].counter(node) + 1;
                    replicas[replica].write(Dot { node, counter }, value, conflict);
                } else {
                    let sent = replicas[from].clone();
                    replicas[replica].join(&sent, conflict);
                }
            }
            replicas
        })
    }

    fn policies_and_replicas() -> impl Strategy<Value = (ConflictResolution, Vec<Versions>)> {
        prop_oneof![Just(ConflictResolution::Siblings), Just(ConflictResolution::LastWriterWins)]
            .prop_flat_map(|conflict| {
                replicas(conflict).prop_map(move |replicas| (conflict, replicas))
            })
    }

    fn joined(a: &Versions, b: &Versions, conflict: ConflictResolution) -> Versions {
        let mut joined = a.clone();
        let changed = joined.join(b, conflict);
        assert_eq!(changed, joined != *a, "a join reports whether it changed anything");
        joined
    }

    proptest! {
        #[test]
        fn version_vectors_are_a_lattice(a in vectors(), b in vectors(), c in vectors()) {
            let join = |a: &VersionVector, b: &VersionVector| {
                let mut joined = a.clone();
                joined.join(b);
                joined
            };
            prop_assert_eq!(join(&a, &a), a.clone());
            prop_assert_eq!(join(&a, &b), join(&b, &a));
            prop_assert_eq!(join(&join(&a, &b), &c), join(&a, &join(&b, &c)));
            prop_assert!(join(&a, &b).descends(&a) && join(&a, &b).descends(&b));
            prop_assert_eq!(a.descends(&b), join(&a, &b) == a);
            let least = |node| a.get(node).max(b.get(node));
            prop_assert!((0..7).map(NodeId).all(|node| join(&a, &b).get(node) == least(node)));
            prop_assert!(a.dots().is_sorted_by(|x, y| x.node < y.node));
        }

        #[test]
        fn versions_are_a_lattice((conflict, replicas) in policies_and_replicas()) {
            let [a, b, c] = [&replicas[0], &replicas[1], &replicas[2]];
            let join = |a: &Versions, b: &Versions| joined(a, b, conflict);
            prop_assert_eq!(&join(a, a), a);
            prop_assert_eq!(join(a, b), join(b, a));
            prop_assert_eq!(join(&join(a, b), c), join(a, &join(b, c)));
            prop_assert_eq!(&join(&join(a, b), a), &join(a, b));
        }

        /// Compares with the definition: each write records all writes that it has seen, and a
        /// value is live until the replica learns of a write that has seen it.
        #[test]
        fn a_value_is_live_until_a_write_that_has_seen_it_arrives(
            steps in prop::collection::vec((0..4usize, 0..4usize), 0..24)
        ) {
            let mut replicas = vec![Versions::default(); 4];
            let mut known: Vec<Vec<u32>> = vec![Vec::new(); 4];
            let mut seen_by: Vec<Vec<u32>> = vec![Vec::new()];
            for (value, (replica, from)) in (1..).zip(steps) {
                seen_by.push(Vec::new());
                if replica == from {
                    let node = NodeId(replica as u8);
                    let counter = replicas[replica].counter(node) + 1;
                    let dot = Dot { node, counter };
                    replicas[replica].write(dot, value, ConflictResolution::Siblings);
                    seen_by[value as usize] = known[replica].clone();
                    known[replica].push(value);
                } else {
                    let (sent, received) = (replicas[from].clone(), known[from].clone());
                    replicas[replica].join(&sent, ConflictResolution::Siblings);
                    known[replica].extend(received);
                }
                let replaced = |value: &u32| {
                    known[replica].iter().any(|later| seen_by[*later as usize].contains(value))
                };
                let mut live: Vec<_> =
                    known[replica].iter().filter(|value| !replaced(value)).collect();
                live.sort_unstable();
                live.dedup();
                let mut held: Vec<_> =
                    replicas[replica].siblings().iter().map(|sibling| &sibling.value).collect();
                held.sort_unstable();
                prop_assert_eq!(held, live);
            }
        }
    }

    #[test]
    fn vectors_are_written_as_in_the_papers() {
        let mut vector = VersionVector::default();
        assert_eq!(vector.to_string(), "");
        vector.add(Dot { node: NodeId(2), counter: 2 });
        vector.add(Dot { node: NodeId(1), counter: 9 });
        assert_eq!(vector.to_string(), "B9 C2");
    }
}
