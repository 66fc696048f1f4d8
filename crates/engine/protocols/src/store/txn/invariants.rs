//! The invariants of the transaction protocol, as functions over the servers' shard states.

use super::{Server, Timestamp};

/// An invariant that compares one server with all running servers.
pub type Invariant = crate::invariant::Invariant<fn(&Server, &[&Server]) -> Option<String>>;

/// Atomic commit: all shards reach the same decision for a transaction, with the same timestamp.
pub const ATOMIC_COMMIT: Invariant =
    Invariant { id: "atomic-commit", name: "Atomic commit", check: atomic_commit };

/// Mutual exclusion: conflicting transactions are never prepared at one shard at the same time.
pub const EXCLUSION: Invariant =
    Invariant { id: "exclusion", name: "Two-phase locking", check: exclusion };

/// Closed timestamps: the versions up to a closed timestamp do not change, except through
/// transactions that are already prepared.
pub const CLOSED_TIMESTAMP: Invariant =
    Invariant { id: "closed-timestamp", name: "Closed timestamp", check: closed_timestamp };

/// All three invariants.
pub const ALL: [&Invariant; 3] = [&ATOMIC_COMMIT, &EXCLUSION, &CLOSED_TIMESTAMP];

/// Checks [`ATOMIC_COMMIT`]. Returns an explanation if another server has a different decision for
/// a transaction.
#[must_use]
pub fn atomic_commit(server: &Server, others: &[&Server]) -> Option<String> {
    for (id, mine) in server.store().decisions().iter().rev() {
        for other in others {
            let theirs = other.store().decision(*id).filter(|theirs| theirs != mine);
            if let Some(theirs) = theirs {
                return Some(format!(
                    "{id} is {mine} at {} and {theirs} at {}",
                    server.me, other.me
                ));
            }
        }
    }
    None
}

/// Checks [`EXCLUSION`]. Returns an explanation if two prepared transactions conflict.
#[must_use]
pub fn exclusion(server: &Server, _: &[&Server]) -> Option<String> {
    let prepared = server.store().prepared();
    for (index, (a, _)) in prepared.iter().enumerate() {
        let b = prepared[..index].iter().find(|(b, _)| a.ops.conflict(&b.ops));
        if let Some((b, _)) = b {
            return Some(format!("{} holds {a} and {b} prepared", server.me));
        }
    }
    None
}

/// Checks [`CLOSED_TIMESTAMP`]. Returns an explanation if another server of the shard has different
/// versions up to a timestamp that both have closed.
#[must_use]
pub fn closed_timestamp(server: &Server, others: &[&Server]) -> Option<String> {
    for other in others.iter().filter(|other| other.shard == server.shard && other.me != server.me)
    {
        // Versions from the earliest prepare timestamp on may have reached only one of the servers.
        let prepared = server.store().prepared().iter().chain(other.store().prepared());
        let first_prepare = prepared.map(|(_, stamp)| *stamp).min().unwrap_or(Timestamp::MAX);
        let closed = server.store().closed().min(other.store().closed());
        for key in 0..server.store().keys().max(other.store().keys()) {
            let final_version_count = |replica: &Server| {
                let versions = replica.store().versions(key);
                versions.partition_point(|(stamp, _)| *stamp <= closed && *stamp < first_prepare)
            };
            if final_version_count(server) != final_version_count(other) {
                return Some(format!(
                    "{} and {} differ in k{key} up to {closed}",
                    server.me, other.me
                ));
            }
        }
    }
    None
}

#[cfg(test)]
mod tests {
    use super::super::{Record, State, Timer, Transaction, Transactions};
    use super::*;
    use crate::store::client::{Op, OpId};
    use crate::store::raft;
    use machine::{Effects, Event, Machine, NodeId, Time};

    /// Returns the only server of a shard, after it has logged these records.
    fn server(me: u8, log: &[Record]) -> Server {
        let machine = Transactions::new(2, 1, Time::ZERO);
        let mut out = Effects::default();
        let mut state = machine.boot(NodeId(me), super::super::Disk::default(), &mut out);
        let election = Event::Timeout(Timer::Raft(raft::Timer::Election));
        machine.step(NodeId(me), &mut state, election, &mut out);
        let State::Server(mut server) = state else { panic!("{me} is a client") };
        log.iter().for_each(|record| machine.log(&mut server, *record, &mut out));
        *server
    }

    fn part(number: u32, op: Op) -> Transaction {
        let id = OpId { client: NodeId(2), number };
        Transaction { age: Time::ZERO, id, coordinator: 0, ops: [op].into_iter().collect() }
    }

    fn at(ms: u64) -> Timestamp {
        Timestamp::at(Time::ms(ms))
    }

    #[test]
    fn atomic_commit_detects_differing_decisions() {
        let (write, other) = (part(1, Op::Write(0, 1)), part(1, Op::Write(1, 2)));
        let check = |log: Record| {
            let (a, b) = (server(0, &[Record::Commit(write, at(5))]), server(1, &[log]));
            atomic_commit(&b, &[&a, &b])
        };
        assert_eq!(check(Record::Commit(other, at(5))), None);
        assert_eq!(check(Record::Prepare(other, at(4))), None);
        let violation =
            check(Record::Abort(other.id)).expect("aborted at one, committed at the other");
        assert_eq!(violation, "C#1 is aborted at B and committed at 5 at A");
        assert!(check(Record::Commit(other, at(6))).is_some(), "two timestamps");
    }

    #[test]
    fn atomic_commit_checks_every_decision() {
        let disputed = part(1, Op::Write(0, 1));
        let aborts: Vec<_> = (1..200).map(|n| Record::Abort(part(n, Op::Read(0)).id)).collect();
        let (a, b) = (server(0, &[Record::Commit(disputed, at(5))]), server(1, &aborts));
        assert!(atomic_commit(&b, &[&a, &b]).is_some(), "the lowest of 199 ids differs");
    }

    #[test]
    fn exclusion_detects_conflicting_prepares() {
        let check = |op: Op| {
            let log =
                [Record::Prepare(part(1, Op::Read(0)), at(4)), Record::Prepare(part(2, op), at(5))];
            exclusion(&server(0, &log), &[])
        };
        assert_eq!(check(Op::Read(0)), None);
        assert!(check(Op::Write(0, 1)).is_some());
    }

    #[test]
    fn closed_timestamp_detects_a_late_commit() {
        let close = Record::Close { by: part(9, Op::Read(0)).id, at: at(10) };
        let write = |ms| Record::Commit(part(1, Op::Write(0, 1)), at(ms));
        let check = |late: Record| {
            let (ahead, mut behind) = (server(0, &[close, late]), server(0, &[close]));
            behind.me = NodeId(9);
            closed_timestamp(&ahead, &[&ahead, &behind])
        };
        assert_eq!(check(write(11)), None);
        assert!(check(write(10)).is_some());
    }
}
