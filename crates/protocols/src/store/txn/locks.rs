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
    pub told: bool,
    /// True if an older transaction needs these locks.
    pub wounded: bool,
    /// True if the coordinator was notified of the wound.
    pub warned: bool,
}

/// The lock requests of a shard, oldest first. The table is not logged. A new leader rebuilds it
/// from the prepared transactions, and unprepared transactions lose only time.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct LockTable {
    claims: Vec<LockRequest>,
}

impl LockTable {
    /// Returns the lock requests, oldest first.
    #[must_use]
    pub fn requests(&self) -> &[LockRequest] {
        &self.claims
    }

    pub(super) fn claims_mut(&mut self) -> &mut [LockRequest] {
        &mut self.claims
    }

    /// Returns true if the transaction holds or awaits locks here.
    #[must_use]
    pub fn contains(&self, id: OpId) -> bool {
        self.claims.iter().any(|claim| claim.part.id == id)
    }

    /// Lets a part wait for its locks, or gives it those that it has by the log.
    pub(super) fn claim(&mut self, part: Transaction, holds: bool) {
        debug_assert!(!self.contains(part.id), "{} claims its locks once", part.id);
        let place = self.claims.partition_point(|claim| claim.part < part);
        let claim = LockRequest { part, holds, told: false, wounded: false, warned: false };
        self.claims.insert(place, claim);
    }

    /// Takes the claims back of those that have ended; true if there were any.
    pub(super) fn release(&mut self, ended: impl Fn(&LockRequest) -> bool) -> bool {
        let before = self.claims.len();
        self.claims.retain(|claim| !ended(claim));
        self.claims.len() < before
    }

    /// Gives locks to the oldest part that can have them, if one can, and wounds the younger ones that
    /// stand in the way of others.
    pub(super) fn grant(&mut self) -> Option<Transaction> {
        for at in 0..self.claims.len() {
            let LockRequest { part, holds, .. } = self.claims[at];
            if holds {
                continue;
            }
            let mut free = true;
            for (other, claim) in self.claims.iter_mut().enumerate() {
                let older = other < at;
                if other == at || !(older || claim.holds) || !claim.part.ops.conflict(&part.ops) {
                    continue;
                }
                free = false;
                claim.wounded |= !older;
            }
            if free {
                self.claims[at].holds = true;
                debug_assert!(self.exclusive(), "locks that conflict have one holder");
                return Some(part);
            }
        }
        None
    }

    /// Returns true if no two lock holders conflict.
    #[must_use]
    pub fn exclusive(&self) -> bool {
        let held = || self.claims.iter().filter(|claim| claim.holds).map(|claim| claim.part);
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
        let wounded = locks.requests().iter().filter(|claim| claim.wounded);
        wounded.map(|claim| claim.part.age.as_us()).collect()
    }

    #[test]
    fn readers_share_and_the_older_wounds_the_younger() {
        let mut locks = LockTable::default();
        locks.claim(part(5, &[Read(0), Write(1, 1)]), false);
        locks.claim(part(7, &[Read(0)]), false);
        assert_eq!(granted(&mut locks), [5, 7]);
        locks.claim(part(6, &[Write(0, 2)]), false);
        assert_eq!((granted(&mut locks), wounded(&locks)), (vec![], vec![7]));
        // A younger reader does not overtake the writer that waits.
        locks.claim(part(8, &[Read(0)]), false);
        assert_eq!(granted(&mut locks), []);
        assert!(locks.release(|claim| claim.part.age < Time(6)));
        assert!(locks.release(|claim| claim.part.age == Time(7)));
        assert_eq!(granted(&mut locks), [6]);
        assert!(locks.release(|claim| claim.holds));
        assert_eq!(granted(&mut locks), [8]);
    }
}
