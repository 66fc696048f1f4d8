//! The coordinator's side of two-phase commit, with the decision stored in its shard's Raft log.
//!
//! The coordinator logs every decision, whether commit or abort, before it announces it. Later
//! inquiries therefore get the same answer. A coordinator that is asked about an unknown
//! transaction decides to abort it.
//!
//! A *part* is the share of a transaction on one shard. *Commit wait* holds back a commit until its
//! timestamp is certainly in the past.

use super::message::{Call, Decision, Reads, Transaction};
use super::server::{LeaderState, Server};
use super::{Note, Record, Timestamp, Transactions, TxnEffects};
use crate::store::client::OpId;
use machine::{NodeId, Time};

/// The coordinator's state for one transaction.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Coordination {
    txn: Transaction,
    votes: Vec<Vote>,
    stage: Stage,
    /// The number of retries so far.
    retries: u8,
}

/// A shard's vote to commit.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Vote {
    shard: u8,
    /// The shard's prepare timestamp and read results, or `None` until it has voted.
    prepared: Option<(Timestamp, Reads)>,
}

/// The coordinator's progress with a transaction.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Stage {
    /// The coordinator waits for all shards to prepare.
    Voting,
    /// The decision is being replicated in the log.
    Logging,
    /// The decision is logged, and the commit wait is in progress.
    CommitWait,
    /// The decision has been sent to the client and all participants.
    Announced,
}

impl Coordination {
    /// Returns the shards whose votes the coordinator still awaits.
    pub fn missing(&self) -> impl Iterator<Item = u8> + '_ {
        let votes = self.votes.iter().filter(|vote| vote.prepared.is_none());
        votes.map(|vote| vote.shard).filter(|_| self.stage == Stage::Voting)
    }
}

impl LeaderState {
    fn coordination(&mut self, id: OpId) -> Option<&mut Coordination> {
        self.coordinated.iter_mut().find(|coordination| coordination.txn.id == id)
    }

    /// Records a shard's vote, unless voting has ended.
    pub(super) fn vote(&mut self, (shard, id): (u8, OpId), prepared: (Timestamp, Reads)) {
        let coordination =
            self.coordination(id).filter(|coordination| coordination.stage == Stage::Voting);
        let Some(coordination) = coordination else { return };
        let vote = coordination.votes.iter_mut().find(|vote| vote.shard == shard);
        debug_assert!(vote.is_some(), "{id} has no part in shard {shard}");
        if let Some(vote) = vote {
            vote.prepared = Some(prepared);
        }
    }
}

impl Transactions {
    /// Handles a client's request to run a transaction, which may be a retry.
    pub(super) fn on_begin(&self, server: &mut Server, txn: Transaction, out: &mut TxnEffects) {
        let id = txn.id;
        let known =
            server.leader_state.coordinated.iter().find(|coordination| coordination.txn.id == id);
        if let Some(decision) = server.store().decision(id) {
            let reads = known.map(|coordination| self.reads(coordination));
            // A retry must not reveal a commit before its commit wait has ended.
            if self.remaining_commit_wait(decision, out) == Time::ZERO {
                let call = Call::Ended(id, decision, reads);
                self.send_call(server, (server.me, id.client), call, out);
            }
            return;
        }
        if known.is_some() {
            return;
        }
        // The client's finished transactions were kept only to resend their read results.
        let same_client = |coordination: &Coordination| coordination.txn.id.client == id.client;
        server.leader_state.coordinated.retain(|coordination| {
            coordination.stage != Stage::Announced || !same_client(coordination)
        });
        let votes = self.shards_of(&txn.ops).map(|shard| Vote { shard, prepared: None }).collect();
        server.leader_state.coordinated.push(Coordination {
            txn,
            votes,
            stage: Stage::Voting,
            retries: 0,
        });
        // The coordinator's own part gets no `Prepare`. It votes when it has its locks.
        server.leader_state.locks.enqueue(self.part(txn, server.shard), false);
        self.send_prepares(server, server.leader_state.coordinated.len() - 1, out);
    }

    /// Sends `Prepare` to the participants that have not voted.
    fn send_prepares(&self, server: &Server, index: usize, out: &mut TxnEffects) {
        let coordination = &server.leader_state.coordinated[index];
        for shard in coordination.missing().filter(|shard| *shard != server.shard) {
            self.send_to_leader(
                server,
                shard,
                Call::Prepare(self.part(coordination.txn, shard)),
                out,
            );
        }
    }

    /// Resends `Prepare` for each transaction, or aborts the transaction after too many retries.
    pub(super) fn retry_prepares(&self, server: &mut Server, out: &mut TxnEffects) {
        for index in 0..server.leader_state.coordinated.len() {
            let coordination = &mut server.leader_state.coordinated[index];
            coordination.retries = coordination.retries.saturating_add(1);
            if coordination.retries > self.retries {
                let id = coordination.txn.id;
                self.abort_undecided(server, id, out);
            } else {
                self.send_prepares(server, index, out);
            }
        }
    }

    /// Handles a participant's vote, which is also an inquiry about the decision.
    pub(super) fn on_prepared(
        &self,
        server: &mut Server,
        (participant, id): (NodeId, OpId),
        prepared: (Timestamp, Reads),
        out: &mut TxnEffects,
    ) {
        let Some(shard) = self.shard(participant) else { return };
        match (server.store().decision(id), server.leader_state.coordination(id)) {
            (None, Some(_)) => server.leader_state.vote((shard, id), prepared),
            // The transaction is unknown, for example because an earlier leader began it.
            (None, None) => self.log(server, Record::Abort(id), out),
            (Some(decision), _) if self.remaining_commit_wait(decision, out) == Time::ZERO => {
                self.send_to_leader(server, shard, Call::Decided(id, decision), out);
            }
            // The commit wait is still running. The participant will ask again.
            (Some(_), _) => {}
        }
    }

    /// Aborts a transaction that is not decided yet.
    pub(super) fn abort_undecided(&self, server: &mut Server, id: OpId, out: &mut TxnEffects) {
        let coordination = server
            .leader_state
            .coordination(id)
            .filter(|coordination| coordination.stage == Stage::Voting);
        if let Some(coordination) = coordination {
            coordination.stage = Stage::Logging;
            self.log(server, Record::Abort(id), out);
        }
    }

    /// Commits one transaction that every shard has prepared, at a timestamp later than all of
    /// their prepare timestamps. Returns true if there was such a transaction.
    pub(super) fn decide(&self, server: &mut Server, out: &mut TxnEffects) -> bool {
        let ready = |coordination: &Coordination| {
            coordination.stage == Stage::Voting
                && coordination.votes.iter().all(|vote| vote.prepared.is_some())
        };
        let Some(coordination) =
            server.leader_state.coordinated.iter_mut().find(|coordination| ready(coordination))
        else {
            return false;
        };
        coordination.stage = Stage::Logging;
        let votes = coordination.votes.iter().filter_map(|vote| vote.prepared.as_ref());
        let latest_prepare = votes.map(|(timestamp, _)| *timestamp).max();
        let txn = coordination.txn;
        server.leader_state.last_timestamp =
            server.leader_state.last_timestamp.max(latest_prepare.unwrap_or_default());
        let at = self.next_timestamp(server, out);
        debug_assert!(
            Some(at) > latest_prepare,
            "a transaction commits after all of its parts prepared"
        );
        self.log(server, Record::Commit(self.part(txn, server.shard), at), out);
        true
    }

    /// Announces the logged decisions whose commit wait has ended, and returns true if there were
    /// any. Lowers `wait` to the shortest remaining commit wait.
    pub(super) fn announce_ready(
        &self,
        server: &mut Server,
        wait: &mut Time,
        out: &mut TxnEffects,
    ) -> bool {
        let mut announced = false;
        for index in 0..server.leader_state.coordinated.len() {
            let coordination = &server.leader_state.coordinated[index];
            let (id, stage) = (coordination.txn.id, coordination.stage);
            let Some(decision) = server.store().decision(id).filter(|_| stage != Stage::Announced)
            else {
                continue;
            };
            if stage != Stage::CommitWait {
                out.note(Note::Decided(id, decision));
                server.leader_state.coordinated[index].stage = Stage::CommitWait;
            }
            let remaining = self.remaining_commit_wait(decision, out);
            if remaining > Time::ZERO {
                *wait = remaining.min(*wait);
                continue;
            }
            self.announce(server, index, decision, out);
            announced = true;
        }
        announced
    }

    fn announce(
        &self,
        server: &mut Server,
        index: usize,
        decision: Decision,
        out: &mut TxnEffects,
    ) {
        server.leader_state.coordinated[index].stage = Stage::Announced;
        let coordination = &server.leader_state.coordinated[index];
        let id = coordination.txn.id;
        let call = Call::Ended(id, decision, Some(self.reads(coordination)));
        self.send_call(server, (server.me, id.client), call, out);
        for vote in coordination.votes.iter().filter(|vote| vote.shard != server.shard) {
            self.send_to_leader(server, vote.shard, Call::Decided(id, decision), out);
        }
        let released = server.leader_state.locks.release(|request| request.part.id == id);
        debug_assert!(released, "{id} has no lock request at its coordinator");
    }

    /// Returns the time until a decision may be announced.
    fn remaining_commit_wait(&self, decision: Decision, out: &TxnEffects) -> Time {
        match decision {
            Decision::Committed(at) => self.clocks.commit_wait(at, out.clock()),
            Decision::Aborted => Time::ZERO,
        }
    }

    /// Returns the read results of all votes, in the order of the transaction's operations.
    fn reads(&self, coordination: &Coordination) -> Reads {
        let parts = coordination.votes.iter().filter_map(|vote| {
            vote.prepared.as_ref().map(|(_, reads)| (vote.shard, reads.clone()))
        });
        self.merge_reads(&coordination.txn.ops, &parts.collect::<Vec<_>>())
    }
}
