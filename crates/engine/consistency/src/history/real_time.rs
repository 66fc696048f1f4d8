//! Orders the operations of a witness so that the order respects real time.
//!
//! A witness may need other operations, its *helpers*, such as the write of a value that it reads.
//! The proof of a violation lets a helper take effect at any time. In an order that is shown to the
//! user, it must take effect between its invocation and its return.

use crate::history::Op;
use crate::history::model::Model;
use crate::history::visited::config_fingerprint;
use std::cmp::Reverse;
use std::collections::{BTreeMap, BinaryHeap};

/// The work after which the search gives up, in operations that it examines or copies.
const STEPS_MAX: usize = 10_000_000;

/// The number of partial orders after which the search gives up.
const PREFIXES_MAX: usize = 50_000;

/// Returns true if no operation had returned before an earlier one of the order began.
pub(super) fn is_respected<I>(ops: &[Op<I>], order: &[u32]) -> bool {
    let mut now = 0;
    order.iter().map(|&op| &ops[op as usize]).all(|op| {
        now = op.call.max(now);
        now < op.ret
    })
}

/// The start of an order.
#[derive(Clone)]
struct Prefix<S> {
    order: Vec<u32>,
    state: S,
    /// The latest invocation in the order. An operation that returned before it cannot follow.
    now: u32,
    /// The required operations that are not in the order yet.
    missing: Vec<u32>,
}

impl<S> Prefix<S> {
    fn can_append<I>(&self, ops: &[Op<I>], op: u32) -> bool {
        self.now < ops[op as usize].ret && !self.order.contains(&op)
    }

    /// Returns true if every operation that can follow `other` can also follow this prefix.
    fn dominates<I>(&self, ops: &[Op<I>], other: &Self) -> bool {
        self.now <= other.now && !self.order.iter().any(|&op| other.can_append(ops, op))
    }
}

/// Searches for a valid order of all `required` operations and a few of the other `candidates`.
/// Both are ascending indices into `ops`. The prefix that lacks the fewest is extended first.
pub(super) fn order<M: Model>(
    model: &M,
    ops: &[Op<M::Op>],
    candidates: &[u32],
    required: &[u32],
) -> Option<Vec<u32>> {
    let empty =
        Prefix { order: Vec::new(), state: model.init(), now: 0, missing: required.to_vec() };
    let mut prefixes = vec![empty];
    let mut queue = BinaryHeap::from([Reverse((required.len(), 0))]);
    // The indices of the prefixes with the same state and the same missing operations.
    let mut groups: BTreeMap<u128, Vec<usize>> = BTreeMap::new();
    let mut steps = 0;
    while let Some(Reverse((_, index))) = queue.pop() {
        let prefix = prefixes[index].clone();
        let Some(deadline) = prefix.missing.iter().map(|&op| ops[op as usize].ret).min() else {
            return Some(prefix.order);
        };
        for &id in candidates.iter().take_while(|&&op| ops[op as usize].call < deadline) {
            steps += 1;
            if steps > STEPS_MAX || prefixes.len() > PREFIXES_MAX {
                return None;
            }
            let op = &ops[id as usize];
            let state = prefix.can_append(ops, id).then(|| model.step(&prefix.state, &op.data));
            let helps = |state: &M::State| *state != prefix.state && !model.is_unobservable(state);
            let Some(state) = state.flatten().filter(|it| helps(it) || required.contains(&id))
            else {
                continue;
            };
            let order = [&prefix.order[..], &[id]].concat();
            let missing = prefix.missing.iter().copied().filter(|&other| other != id).collect();
            let next = Prefix { order, state, now: prefix.now.max(op.call), missing };
            let group =
                groups.entry(config_fingerprint(&(&next.state, &next.missing), 0)).or_default();
            steps += next.missing.len() + next.order.len() * (1 + group.len());
            if !group.iter().any(|&other| prefixes[other].dominates(ops, &next)) {
                group.push(prefixes.len());
                queue.push(Reverse((next.missing.len(), prefixes.len())));
                prefixes.push(next);
            }
        }
    }
    None
}
