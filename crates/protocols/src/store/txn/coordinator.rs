//! The coordinator's side of two-phase commit, with the decision stored in its shard's Raft log.
//!
//! The coordinator logs every decision, whether commit or abort, before it announces it. Later
//! inquiries therefore get the same answer. A coordinator that is asked about an unknown
//! transaction decides to abort it.

use super::message::{Call, Decision, Reads, Transaction};
use super::server::{LeaderState, Server};
use super::{Note, Record, Timestamp, Transactions, TxnEffects};
use crate::store::client::OpId;
use machine::{NodeId, Time};

/// The coordinator's state for one transaction.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Coordination {
    all: Transaction,
    votes: Vec<Vote>,
    stage: Stage,
    /// The number of retries so far.
    again: u8,
}

/// A shard's vote: its prepare timestamp and its read results.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Vote {
    shard: u8,
    cast: Option<(Timestamp, Reads)>,
}

/// The coordinator's progress with a transaction.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Stage {
    /// The coordinator waits for all shards to prepare.
    Gathers,
    /// The decision is being replicated in the log.
    Logs,
    /// The decision is logged, and the commit wait is in progress.
    Waits,
    /// The decision has been sent to the client and all participants.
    Told,
}

impl Coordination {
    /// Returns the transaction.
    #[must_use]
    pub fn transaction(&self) -> &Transaction {
        &self.all
    }

    /// Returns the coordinator's progress.
    #[must_use]
    pub fn stage(&self) -> Stage {
        self.stage
    }

    /// Returns the shards whose votes the coordinator still awaits.
    pub fn missing(&self) -> impl Iterator<Item = u8> + '_ {
        let votes = self.votes.iter().filter(|vote| vote.cast.is_none());
        votes.map(|vote| vote.shard).filter(|_| self.stage == Stage::Gathers)
    }
}

impl LeaderState {
    fn coordination(&mut self, id: OpId) -> Option<&mut Coordination> {
        self.coordinated.iter_mut().find(|of| of.all.id == id)
    }

    /// Counts a shard's vote, if it is still wanted.
    pub(super) fn vote(&mut self, (shard, id): (u8, OpId), cast: (Timestamp, Reads)) {
        let of = self.coordination(id).filter(|of| of.stage == Stage::Gathers);
        let Some(of) = of else { return };
        let vote = of.votes.iter_mut().find(|vote| vote.shard == shard);
        debug_assert!(vote.is_some(), "{id} has no part in shard {shard}");
        if let Some(vote) = vote {
            vote.cast = Some(cast);
        }
    }
}

impl Transactions {
    /// A client wants a transaction done, perhaps not for the first time.
    pub(super) fn begin(&self, server: &mut Server, all: Transaction, out: &mut TxnEffects) {
        let id = all.id;
        let known = server.lead.coordinated.iter().find(|of| of.all.id == id);
        if let Some(decision) = server.store().decision(id) {
            let reads = known.map(|of| self.reads(of));
            if self.wait(decision, out) == Time::ZERO {
                let call = Call::Ended(id, decision, reads);
                self.say(server, (server.me, id.client), call, out);
            }
            return;
        }
        if known.is_some() {
            return;
        }
        let of_client = |of: &Coordination| of.all.id.client == id.client;
        server.lead.coordinated.retain(|of| of.stage != Stage::Told || !of_client(of));
        let votes = self.shards_of(&all.ops).map(|shard| Vote { shard, cast: None }).collect();
        server.lead.coordinated.push(Coordination { all, votes, stage: Stage::Gathers, again: 0 });
        server.lead.locks.claim(self.part(all, server.shard), false);
        self.ask_to_prepare(server, server.lead.coordinated.len() - 1, out);
    }

    /// Asks those that have not prepared their part.
    fn ask_to_prepare(&self, server: &Server, of: usize, out: &mut TxnEffects) {
        let of = &server.lead.coordinated[of];
        for shard in of.missing().filter(|shard| *shard != server.shard) {
            self.tell(server, shard, Call::Prepare(self.part(of.all, shard)), out);
        }
    }

    /// Asks again, or aborts what was asked for too often.
    pub(super) fn ask_again(&self, server: &mut Server, out: &mut TxnEffects) {
        for at in 0..server.lead.coordinated.len() {
            let of = &mut server.lead.coordinated[at];
            of.again = of.again.saturating_add(1);
            if of.again > self.retries {
                let id = of.all.id;
                self.wound(server, id, out);
            } else {
                self.ask_to_prepare(server, at, out);
            }
        }
    }

    /// A participant is prepared, and asks what is decided.
    pub(super) fn vote(
        &self,
        server: &mut Server,
        (by, id): (NodeId, OpId),
        cast: (Timestamp, Reads),
        out: &mut TxnEffects,
    ) {
        let Some(shard) = self.shard(by) else { return };
        match (server.store().decision(id), server.lead.coordination(id)) {
            (None, Some(_)) => server.lead.vote((shard, id), cast),
            (None, None) => self.log(server, Record::Abort(id), out),
            (Some(decision), _) if self.wait(decision, out) == Time::ZERO => {
                self.tell(server, shard, Call::Decided(id, decision), out);
            }
            (Some(_), _) => {}
        }
    }

    /// Aborts a transaction that is not decided yet.
    pub(super) fn wound(&self, server: &mut Server, id: OpId, out: &mut TxnEffects) {
        let of = server.lead.coordination(id).filter(|of| of.stage == Stage::Gathers);
        if let Some(of) = of {
            of.stage = Stage::Logs;
            self.log(server, Record::Abort(id), out);
        }
    }

    /// Decides for a transaction that is prepared everywhere: it takes effect at a timestamp later than all
    /// that its shards know of.
    pub(super) fn decide(&self, server: &mut Server, out: &mut TxnEffects) -> bool {
        let ready = |of: &Coordination| {
            of.stage == Stage::Gathers && of.votes.iter().all(|vote| vote.cast.is_some())
        };
        let Some(of) = server.lead.coordinated.iter_mut().find(|of| ready(of)) else {
            return false;
        };
        of.stage = Stage::Logs;
        let prepared = of.votes.iter().filter_map(|vote| Some(vote.cast.as_ref()?.0)).max();
        let all = of.all;
        server.lead.last = server.lead.last.max(prepared.unwrap_or_default());
        let at = self.stamp(server, out);
        debug_assert!(Some(at) > prepared, "a transaction commits after all of its parts prepared");
        self.log(server, Record::Commit(self.part(all, server.shard), at), out);
        true
    }

    /// Lets all know what is decided, once its timestamp is past.
    pub(super) fn publish(
        &self,
        server: &mut Server,
        wait: &mut Time,
        out: &mut TxnEffects,
    ) -> bool {
        let mut told = false;
        for at in 0..server.lead.coordinated.len() {
            let of = &server.lead.coordinated[at];
            let (id, stage) = (of.all.id, of.stage);
            let Some(decision) = server.store().decision(id).filter(|_| stage != Stage::Told)
            else {
                continue;
            };
            if stage != Stage::Waits {
                out.note(Note::Decided(id, decision));
                server.lead.coordinated[at].stage = Stage::Waits;
            }
            let rest = self.wait(decision, out);
            if rest > Time::ZERO {
                *wait = rest.min(*wait);
                continue;
            }
            self.announce(server, at, decision, out);
            told = true;
        }
        told
    }

    fn announce(&self, server: &mut Server, at: usize, decision: Decision, out: &mut TxnEffects) {
        let of = &mut server.lead.coordinated[at];
        of.stage = Stage::Told;
        let (id, of) = (of.all.id, &server.lead.coordinated[at]);
        let call = Call::Ended(id, decision, Some(self.reads(of)));
        self.say(server, (server.me, id.client), call, out);
        for vote in of.votes.iter().filter(|vote| vote.shard != server.shard) {
            self.tell(server, vote.shard, Call::Decided(id, decision), out);
        }
        let released = server.lead.locks.release(|claim| claim.part.id == id);
        debug_assert!(released, "{id} had a claim where it was decided");
    }

    /// How long a decision must be kept secret.
    fn wait(&self, decision: Decision, out: &TxnEffects) -> Time {
        match decision {
            Decision::Committed(at) => self.clocks.commit_wait(at, out.clock()),
            Decision::Aborted => Time::ZERO,
        }
    }

    fn reads(&self, of: &Coordination) -> Reads {
        let parts =
            of.votes.iter().filter_map(|vote| Some((vote.shard, vote.cast.as_ref()?.1.clone())));
        self.gather(&of.all.ops, &parts.collect::<Vec<_>>())
    }
}
