//! A server of a shard, which replicates the log and has additional duties while it is the leader.
//!
//! A *part* is the share of a transaction on one shard. As a participant in two-phase commit, the
//! leader locks a part's keys, logs it as prepared, votes, and logs the coordinator's decision. To
//! *wound* a transaction is to have it aborted because an older one needs its locks.
//!
//! Most handlers only record their input. `progress` runs after every event and does the rest.

use super::coordinator::Coordination;
use super::locks::LockTable;
use super::message::{Call, Decision, Message};
use super::snapshot::PendingSnapshot;
use super::{Clocks, Note, Record, Shard, Timer, Timestamp, Transactions, TxnEffects};
use crate::store::client::{self, OpId, Outcome, Server as _, ServerEvent};
use crate::store::raft::{self, Raft, Term};
use machine::{NodeId, Time};
use std::ops::RangeInclusive;

/// The term in the leader state of a server that does not lead. Raft's first term is 1.
const NOT_LEADING: Term = 0;

/// The state of a running server.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Server {
    pub(super) me: NodeId,
    pub(super) shard: u8,
    pub(super) raft: raft::State<Shard>,
    /// The presumed leader of each shard.
    pub(super) leaders: Vec<NodeId>,
    pub(super) leader_state: LeaderState,
    pub(super) snapshots: Vec<PendingSnapshot>,
    /// The latest timestamp received in a message. Used only with hybrid logical clocks.
    pub(super) latest_received: Timestamp,
}

/// A leader's volatile state. It is not logged, and is discarded when the leadership ends.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct LeaderState {
    /// The term of the leadership, or [`NOT_LEADING`].
    pub(super) term: Term,
    /// The latest timestamp that the leader has assigned.
    pub(super) last_timestamp: Timestamp,
    pub(super) locks: LockTable,
    pub(super) coordinated: Vec<Coordination>,
}

impl LeaderState {
    /// Returns the lock table.
    #[must_use]
    pub fn locks(&self) -> &LockTable {
        &self.locks
    }
}

impl Server {
    pub(super) fn new(
        me: NodeId,
        shard: u8,
        raft: raft::State<Shard>,
        leaders: Vec<NodeId>,
    ) -> Self {
        Self {
            me,
            shard,
            raft,
            leaders,
            leader_state: LeaderState::default(),
            snapshots: Vec::new(),
            latest_received: Timestamp::ZERO,
        }
    }

    /// Returns the server's node id.
    #[must_use]
    pub fn me(&self) -> NodeId {
        self.me
    }

    /// Returns the server's Raft state.
    #[must_use]
    pub fn raft(&self) -> &raft::State<Shard> {
        &self.raft
    }

    pub(super) fn into_raft(self) -> raft::State<Shard> {
        self.raft
    }

    /// Returns the server's replica of its shard.
    #[must_use]
    pub fn store(&self) -> &Shard {
        self.raft.store()
    }

    /// Returns the leader state, if this server is the leader.
    #[must_use]
    pub fn leader_state(&self) -> Option<&LeaderState> {
        self.is_leading().then_some(&self.leader_state)
    }

    fn is_leading(&self) -> bool {
        self.leader_state.term != NOT_LEADING
    }

    pub(super) fn observe_timestamp(&mut self, now: Timestamp) {
        self.latest_received = self.latest_received.max(now);
    }

    /// Returns the latest timestamp that the server has seen.
    fn latest(&self) -> Timestamp {
        self.leader_state.last_timestamp.max(self.latest_received).max(self.store().newest())
    }
}

/// The adapter for a Raft group's effects. It translates the group's local node ids, which start at
/// 0, into those of the whole system.
pub(super) struct GroupEffects<'a> {
    out: &'a mut TxnEffects,
    first_server: u8,
}

impl<'a> GroupEffects<'a> {
    pub(super) fn new(config: &Transactions, me: NodeId, out: &'a mut TxnEffects) -> Self {
        Self { out, first_server: me.0 - config.region(me) }
    }
}

impl client::ServerEffects<Raft<Shard>> for GroupEffects<'_> {
    fn send(&mut self, to: NodeId, peer: raft::Message<Shard>) {
        self.out.send(NodeId(self.first_server + to.0), Message::Raft(peer));
    }

    fn respond(&mut self, id: OpId, _: Outcome, (): ()) {
        debug_assert!(false, "Raft gets no client requests here, but responded to {id}");
    }

    fn set_timer(&mut self, timer: raft::Timer, after: RangeInclusive<Time>) {
        self.out.set_timer(Timer::Raft(timer), after);
    }

    fn cancel_timer(&mut self, timer: raft::Timer) {
        self.out.cancel_timer(Timer::Raft(timer));
    }

    fn choose(&mut self, of: u32) {
        self.out.choose(of);
    }

    fn note(&mut self, note: raft::Note) {
        self.out.note(Note::Raft(note));
    }
}

impl Transactions {
    pub(super) fn step_raft(
        &self,
        server: &mut Server,
        event: ServerEvent<Raft<Shard>>,
        out: &mut TxnEffects,
    ) {
        let mut group = GroupEffects::new(self, server.me, out);
        let id_in_group = NodeId(self.region(server.me));
        self.raft.step(id_in_group, &mut server.raft, event, &mut group);
    }

    /// Appends a record to the leader's Raft log.
    pub(super) fn log(&self, server: &mut Server, record: Record, out: &mut TxnEffects) {
        debug_assert!(server.is_leading(), "only a leader logs");
        self.raft.replicate(&mut server.raft, record, &mut GroupEffects::new(self, server.me, out));
    }

    /// Assigns a timestamp later than any that the leader has seen.
    pub(super) fn next_timestamp(&self, server: &mut Server, out: &TxnEffects) -> Timestamp {
        server.leader_state.last_timestamp = server.latest().next(self.clocks.time(out.clock()));
        server.leader_state.last_timestamp
    }

    /// Sends a call on behalf of `by`.
    pub(super) fn send_call(
        &self,
        server: &Server,
        (by, to): (NodeId, NodeId),
        call: Call,
        out: &mut TxnEffects,
    ) {
        let hybrid = self.clocks == Clocks::Hybrid;
        let now = server.latest().max(Timestamp::at(out.clock().time));
        out.send(to, Message::Call { by, now: if hybrid { now } else { Timestamp::ZERO }, call });
    }

    /// Sends a call to the presumed leader of another shard.
    pub(super) fn send_to_leader(
        &self,
        server: &Server,
        shard: u8,
        call: Call,
        out: &mut TxnEffects,
    ) {
        self.send_call(server, (server.me, server.leaders[usize::from(shard)]), call, out);
    }

    /// Handles a call from a client or from the leader of another shard. `by` is the original
    /// sender. It differs from `from` if a follower has forwarded the call, which happens at most
    /// once.
    pub(super) fn on_call(
        &self,
        server: &mut Server,
        (from, by): (NodeId, NodeId),
        call: Call,
        out: &mut TxnEffects,
    ) {
        let follower_may_serve = matches!(&call, Call::Read(snapshot) if !snapshot.fresh);
        if !server.is_leading() && !follower_may_serve {
            let leader = server.raft.leader().map(|leader| self.server(server.shard, leader.0));
            if let Some(leader) = leader.filter(|leader| *leader != server.me && from == by) {
                self.send_call(server, (by, leader), call, out);
            }
            return;
        }
        if let Some(shard) = self.shard(by) {
            server.leaders[usize::from(shard)] = by;
        }
        match call {
            Call::Begin(txn) => self.on_begin(server, txn, out),
            Call::Prepare(part) => self.on_prepare(server, part, out),
            Call::Prepared { id, at, reads } => {
                self.on_prepared(server, (by, id), (at, reads), out);
            }
            Call::Wound(id) => self.abort_undecided(server, id, out),
            Call::Decided(id, decision) => self.on_decided(server, id, decision, out),
            Call::Read(snapshot) => self.on_read(server, snapshot, out),
            Call::Ended(..) | Call::Values(..) | Call::Restart(..) => {
                debug_assert!(false, "a server received a reply meant for a client");
            }
        }
    }

    /// Takes every step that is now enabled.
    pub(super) fn progress(&self, server: &mut Server, out: &mut TxnEffects) {
        self.update_leadership(server, out);
        // The steps below lower this to the shortest commit wait that holds back a reply.
        let mut wait = Time::MAX;
        if server.is_leading() {
            // One step can enable another. `|` runs all of them in each round, until none acts.
            while self.release_decided(server)
                | self.grant_locks(server, out)
                | self.decide(server, out)
                | self.announce_ready(server, &mut wait, out)
                | self.notify_coordinators(server, out)
            {}
        }
        self.serve_snapshots(server, &mut wait, out);
        if wait < Time::MAX {
            out.set_timer(Timer::CommitWait, wait..=wait);
        }
    }

    /// Resets the leader state when the server gains or loses leadership. Prepared transactions
    /// keep their locks under the new leader.
    fn update_leadership(&self, server: &mut Server, out: &mut TxnEffects) {
        // A leader knows all commits of earlier terms once it has committed an entry of its own
        // term.
        let ready =
            server.raft.is_leader() && server.raft.commit_index() >= server.raft.term_start();
        let term = if ready { server.raft.term() } else { NOT_LEADING };
        if term == server.leader_state.term {
            return;
        }
        server.leader_state = LeaderState { term, ..LeaderState::default() };
        // A fresh snapshot can be served only under the leadership that accepted it.
        server.snapshots.retain(|waiting| !waiting.snapshot.fresh);
        if term == NOT_LEADING {
            out.cancel_timer(Timer::Retry);
            out.cancel_timer(Timer::Close);
            return;
        }
        for (part, _) in server.raft.store().prepared() {
            server.leader_state.locks.enqueue(*part, true);
        }
        debug_assert!(server.leader_state.locks.exclusive(), "prepared parts conflict");
        out.set_timer(Timer::Retry, self.retry..=self.retry);
        out.set_timer(Timer::Close, self.close..=self.close);
    }

    /// Releases the locks of decided parts. The coordinator's own part keeps its locks until the
    /// decision is announced.
    fn release_decided(&self, server: &mut Server) -> bool {
        let (shard, store) = (server.shard, server.raft.store());
        server.leader_state.locks.release(|request| {
            request.part.coordinator != shard && store.decision(request.part.id).is_some()
        })
    }

    /// Grants locks to one waiting part. A participant logs the part as prepared, whereas the
    /// coordinator votes directly. Returns true if locks were granted.
    fn grant_locks(&self, server: &mut Server, out: &mut TxnEffects) -> bool {
        let Some(part) = server.leader_state.locks.grant() else { return false };
        if part.coordinator == server.shard {
            // The part holds its locks, so it reads the latest versions. It has no prepare
            // timestamp.
            let reads = server.store().read(&part.ops, Timestamp::MAX, self.lists);
            server.leader_state.vote((server.shard, part.id), (Timestamp::ZERO, reads));
        } else {
            let at = self.next_timestamp(server, out);
            self.log(server, Record::Prepare(part, at), out);
        }
        true
    }

    /// Notifies coordinators of prepared parts and of wounded transactions. Returns true if it
    /// reported a wound.
    fn notify_coordinators(&self, server: &mut Server, out: &mut TxnEffects) -> bool {
        let mut wounded_any = false;
        for index in 0..server.leader_state.locks.requests().len() {
            let request = server.leader_state.locks.requests()[index];
            let (id, coordinator) = (request.part.id, request.part.coordinator);
            if request.wounded && !request.wound_sent {
                server.leader_state.locks.requests_mut()[index].wound_sent = true;
                wounded_any = true;
                out.note(Note::Wounded(id));
                if coordinator == server.shard {
                    self.abort_undecided(server, id, out);
                } else {
                    self.send_to_leader(server, coordinator, Call::Wound(id), out);
                }
            }
            let prepared = server.store().prepared().iter().find(|(part, _)| part.id == id);
            if let Some((part, prepared_at)) = prepared.copied().filter(|_| !request.vote_sent) {
                server.leader_state.locks.requests_mut()[index].vote_sent = true;
                let reads = server.store().read(&part.ops, Timestamp::MAX, self.lists);
                out.note(Note::Prepared(id, prepared_at));
                self.send_to_leader(
                    server,
                    coordinator,
                    Call::Prepared { id, at: prepared_at, reads },
                    out,
                );
            }
        }
        wounded_any
    }

    /// Handles a coordinator's request to prepare a part.
    fn on_prepare(&self, server: &mut Server, part: super::Transaction, out: &mut TxnEffects) {
        debug_assert!(part.coordinator != server.shard, "a coordinator never prepares its part");
        if server.store().decision(part.id).is_some() {
            // A decided part cannot be prepared. A coordinator that has decided ignores the wound.
            self.send_to_leader(server, part.coordinator, Call::Wound(part.id), out);
        } else if !server.leader_state.locks.contains(part.id) {
            server.leader_state.locks.enqueue(part, false);
        }
    }

    /// Logs a coordinator's decision at a participant.
    fn on_decided(&self, server: &mut Server, id: OpId, decision: Decision, out: &mut TxnEffects) {
        if server.store().decision(id).is_some() {
            return;
        }
        let part = server.store().prepared().iter().find(|(part, _)| part.id == id);
        match (decision, part) {
            (Decision::Committed(at), Some(&(part, prepared))) => {
                debug_assert!(
                    prepared < at,
                    "a transaction commits after all of its parts prepared"
                );
                self.log(server, Record::Commit(part, at), out);
            }
            // Only a prepared part can commit.
            (Decision::Committed(_), None) => {}
            (Decision::Aborted, _) => self.log(server, Record::Abort(id), out),
        }
    }

    /// Resends unanswered messages, to the next server of each unresponsive shard.
    pub(super) fn on_retry_timeout(&self, server: &mut Server, out: &mut TxnEffects) {
        out.set_timer(Timer::Retry, self.retry..=self.retry);
        let LeaderState { locks, coordinated, .. } = &mut server.leader_state;
        let voted = locks.requests().iter().filter(|request| request.vote_sent);
        let unresponsive = voted.map(|request| request.part.coordinator);
        let mut unresponsive: Vec<u8> =
            unresponsive.chain(coordinated.iter().flat_map(Coordination::missing)).collect();
        machine::sort(&mut unresponsive);
        unresponsive.dedup();
        for shard in unresponsive.into_iter().filter(|shard| *shard != server.shard) {
            let leader = &mut server.leaders[usize::from(shard)];
            *leader = self.next_server(*leader);
        }
        // With these flags cleared, `notify_coordinators` sends the messages again.
        for request in locks.requests_mut() {
            (request.vote_sent, request.wound_sent) = (false, false);
        }
        self.retry_prepares(server, out);
    }

    /// Returns the next server of the same shard.
    pub(super) fn next_server(&self, server: NodeId) -> NodeId {
        let region = self.region(server);
        NodeId(server.0 - region + (region + 1) % self.raft.servers)
    }

    /// Returns the initial leader of a shard.
    pub(super) fn first_leader(&self, shard: u8) -> NodeId {
        self.server(shard, self.leaders.get(usize::from(shard)).copied().unwrap_or_default())
    }
}
