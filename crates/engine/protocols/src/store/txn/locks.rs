//! The lock table of a shard's leader: two-phase locking with wound-wait.
//!
//! A transaction acquires all of its locks on a shard at once, or waits. It waits for conflicting
//! transactions that are older or that hold their locks. A younger holder is wounded: its
//! coordinator is asked to abort it, and does so unless it has already decided. This prevents
//! deadlock, because the oldest transaction in a cycle would have wounded the next one
//! (Rosenkrantz, Stearns and Lewis, TODS 3(2), 1978).

use super::message::Transaction;
use crate::store::client::OpId;

/// A transaction's granted or waiting request for its locks on one shard.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct LockRequest {
    /// The shard's part of the transaction.
    pub part: Transaction,
    /// True if the locks are granted.
    pub holds: bool,
    /// True if the coordinator was notified that the part is prepared. The flag is cleared
    /// periodically so that the message is resent.
    pub vote_sent: bool,
    /// True if an older transaction needs these locks.
    pub wounded: bool,
    /// True if the coordinator was notified of the wound.
    pub wound_sent: bool,
}

/// The lock requests of a shard, oldest first. The table is not logged. A new leader rebuilds it
/// from the prepared transactions, and unprepared transactions lose only time.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct LockTable {
    requests: Vec<LockRequest>,
}

impl LockTable {
    /// Returns the lock requests, oldest first.
    #[must_use]
    pub fn requests(&self) -> &[LockRequest] {
        &self.requests
    }

    pub(super) fn requests_mut(&mut self) -> &mut [LockRequest] {
        &mut self.requests
    }

    /// Returns true if the transaction holds or awaits locks here.
    #[must_use]
    pub fn contains(&self, id: OpId) -> bool {
        self.requests.iter().any(|request| request.part.id == id)
    }

    /// Adds a lock request. `holds` is true for a part that the log shows as already prepared.
    pub(super) fn enqueue(&mut self, part: Transaction, holds: bool) {
        debug_assert!(!self.contains(part.id), "{} already has a lock request", part.id);
        // Transactions compare by the time of their first attempt, and then by id.
        let index = self.requests.partition_point(|request| request.part < part);
        let request =
            LockRequest { part, holds, vote_sent: false, wounded: false, wound_sent: false };
        self.requests.insert(index, request);
    }

    /// Removes the requests of transactions that have ended. Returns true if there were any.
    pub(super) fn release(&mut self, ended: impl Fn(&LockRequest) -> bool) -> bool {
        let before = self.requests.len();
        self.requests.retain(|request| !ended(request));
        self.requests.len() < before
    }

    /// Grants locks to the oldest part that has no conflict, and returns that part. Wounds the
    /// younger holders that block an older request.
    pub(super) fn grant(&mut self) -> Option<Transaction> {
        for index in 0..self.requests.len() {
            let LockRequest { part, holds, .. } = self.requests[index];
            if holds {
                continue;
            }
            let mut can_grant = true;
            for (other, request) in self.requests.iter_mut().enumerate() {
                let is_older = other < index;
                let is_younger_holder = other > index && request.holds;
                if (is_older || is_younger_holder) && request.part.ops.conflict(&part.ops) {
                    can_grant = false;
                    request.wounded |= is_younger_holder;
                }
            }
            if can_grant {
                self.requests[index].holds = true;
                debug_assert!(self.exclusive(), "conflicting locks were granted");
                return Some(part);
            }
        }
        None
    }

    /// Returns true if no two lock holders conflict.
    #[must_use]
    pub fn exclusive(&self) -> bool {
        let held =
            || self.requests.iter().filter(|request| request.holds).map(|request| request.part);
        held().all(|a| held().all(|b| a.id == b.id || !a.ops.conflict(&b.ops)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::store::client::Op::{self, Read, Write};
    use machine::{NodeId, Time};

    fn part(age: u64, ops: &[Op]) -> Transaction {
        let id = OpId { client: NodeId(9), number: age as u32 };
        Transaction { age: Time(age), id, coordinator: 0, ops: ops.iter().copied().collect() }
    }

    fn granted(locks: &mut LockTable) -> Vec<u64> {
        std::iter::from_fn(|| locks.grant()).map(|part| part.age.as_us()).collect()
    }

    fn wounded(locks: &LockTable) -> Vec<u64> {
        let wounded = locks.requests().iter().filter(|request| request.wounded);
        wounded.map(|request| request.part.age.as_us()).collect()
    }

    #[test]
    fn readers_share_locks_and_older_transactions_wound_younger() {
        let mut locks = LockTable::default();
        locks.enqueue(part(5, &[Read(0), Write(1, 1)]), false);
        locks.enqueue(part(7, &[Read(0)]), false);
        assert_eq!(granted(&mut locks), [5, 7]);
        locks.enqueue(part(6, &[Write(0, 2)]), false);
        assert_eq!((granted(&mut locks), wounded(&locks)), (vec![], vec![7]));
        // A younger reader does not overtake the writer that waits.
        locks.enqueue(part(8, &[Read(0)]), false);
        assert_eq!(granted(&mut locks), []);
        assert!(locks.release(|request| request.part.age < Time(6)));
        assert!(locks.release(|request| request.part.age == Time(7)));
        assert_eq!(granted(&mut locks), [6]);
        assert!(locks.release(|request| request.holds));
        assert_eq!(granted(&mut locks), [8]);
    }
}
