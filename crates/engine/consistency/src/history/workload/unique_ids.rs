//! An ID generator, as in Maelstrom's `unique-ids`. No two successful requests may get the same ID.

use super::Workload;
use crate::history::checker::Status;
use crate::history::{History, OpStatus};
use std::collections::BTreeMap;

/// The state and the findings of a check of ID generators, one for each key.
#[derive(Default)]
pub struct UniqueIds {
    /// For each key and ID, the first request that returned it.
    owners: BTreeMap<(u32, u32), u32>,
    /// The first two requests that returned the same ID.
    pub violation: Option<[u32; 2]>,
    /// The number of requests that returned an ID that had already been returned.
    pub repeats: usize,
}

impl Workload for UniqueIds {
    /// The ID that a request returned. It has no meaning unless the request succeeded.
    type Op = u32;
    const PASSES: usize = 1;

    fn visit(&mut self, history: &History<u32>, _pass: usize, event: usize) -> u64 {
        let event = history.log()[event];
        let op = history.op(event.op);
        if event.end && op.end == OpStatus::Ok {
            let owner = *self.owners.entry((op.key, op.data)).or_insert(event.op);
            if owner != event.op {
                self.violation.get_or_insert([owner, event.op]);
                self.repeats += 1;
            }
        }
        1
    }

    fn conclude(&mut self, _history: &History<u32>) -> Option<u64> {
        None
    }

    fn status(&self) -> Status {
        if self.violation.is_some() { Status::Violated } else { Status::Holds }
    }
}
