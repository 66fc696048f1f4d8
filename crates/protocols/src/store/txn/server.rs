//! A server of a shard, which replicates the log and has additional duties while it is the leader.

use super::coordinator::Coordination;
use super::locks::LockTable;
use super::message::{Call, Decision, Message};
use super::snapshot::PendingSnapshot;
use super::{Clocks, Note, Record, Shard, Timer, Timestamp, Transactions, TxnEffects};
use crate::store::client::{self, OpId, Outcome, Server as _, ServerEvent};
use crate::store::raft::{self, Raft, Term};
use machine::{NodeId, Time};
use std::ops::RangeInclusive;

/// The state of a running server.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Server {
    pub(super) me: NodeId,
    pub(super) shard: u8,
    pub(super) raft: raft::State<Shard>,
    /// The presumed leader of each shard.
    pub(super) leaders: Vec<NodeId>,
    pub(super) lead: LeaderState,
    pub(super) snapshots: Vec<PendingSnapshot>,
    /// The latest timestamp received in a message. Used only with hybrid logical clocks.
    pub(super) heard: Timestamp,
}

/// A leader's volatile state. It is not logged, and is discarded when the leadership ends.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct LeaderState {
    /// The term of the leadership, or 0 if the server is not the leader.
    pub(super) term: Term,
    /// The latest timestamp that the leader has assigned.
    pub(super) last: Timestamp,
    pub(super) locks: LockTable,
    pub(super) coordinated: Vec<Coordination>,
}

impl LeaderState {
    /// Returns the lock table.
    #[must_use]
    pub fn locks(&self) -> &LockTable {
        &self.locks
    }

    /// Returns the transactions that this leader is coordinating, and the last decided transaction
    /// of each client.
    #[must_use]
    pub fn coordinated(&self) -> &[Coordination] {
        &self.coordinated
    }
}

impl Server {
    pub(super) fn new(
        me: NodeId,
        shard: u8,
        raft: raft::State<Shard>,
        leaders: Vec<NodeId>,
    ) -> Self {
        let (lead, snapshots, heard) = (LeaderState::default(), Vec::new(), Timestamp::ZERO);
        Self { me, shard, raft, leaders, lead, snapshots, heard }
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
        Some(&self.lead).filter(|lead| lead.term > 0)
    }

    pub(super) fn hear(&mut self, now: Timestamp) {
        self.heard = self.heard.max(now);
    }

    /// The latest timestamp it knows of.
    fn latest(&self) -> Timestamp {
        self.lead.last.max(self.heard).max(self.store().newest())
    }
}

/// The adapter for a Raft group's effects. It translates the group's local node ids, which start at
/// 0, into those of the whole system.
pub(super) struct GroupEffects<'a> {
    out: &'a mut TxnEffects,
    first: u8,
}

impl<'a> GroupEffects<'a> {
    pub(super) fn new(all: &Transactions, me: NodeId, out: &'a mut TxnEffects) -> Self {
        Self { out, first: me.0 - all.region(me) }
    }
}

impl client::ServerEffects<Raft<Shard>> for GroupEffects<'_> {
    fn send(&mut self, to: NodeId, peer: raft::Message<Shard>) {
        self.out.send(NodeId(self.first + to.0), Message::Raft(peer));
    }

    fn respond(&mut self, id: OpId, _: Outcome, (): ()) {
        debug_assert!(false, "{id} is no transaction");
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
        let (mut group, local) =
            (GroupEffects::new(self, server.me, out), NodeId(self.region(server.me)));
        self.raft.step(local, &mut server.raft, event, &mut group);
    }

    /// Adds a record to the log of a leader.
    pub(super) fn log(&self, server: &mut Server, record: Record, out: &mut TxnEffects) {
        debug_assert!(server.lead.term > 0, "only a leader logs");
        self.raft.replicate(&mut server.raft, record, &mut GroupEffects::new(self, server.me, out));
    }

    /// A timestamp later than all that the leader knows of.
    pub(super) fn stamp(&self, server: &mut Server, out: &TxnEffects) -> Timestamp {
        server.lead.last = server.latest().next(self.clocks.time(out.clock()));
        server.lead.last
    }

    /// Sends a call, in the name of `by`.
    pub(super) fn say(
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

    /// Says something to the leader of another shard.
    pub(super) fn tell(&self, server: &Server, shard: u8, call: Call, out: &mut TxnEffects) {
        self.say(server, (server.me, server.leaders[usize::from(shard)]), call, out);
    }

    /// A client, or the leader of another shard, calls.
    pub(super) fn called(
        &self,
        server: &mut Server,
        (from, by): (NodeId, NodeId),
        call: Call,
        out: &mut TxnEffects,
    ) {
        let for_any = matches!(&call, Call::Read(snapshot) if !snapshot.fresh);
        if server.lead.term == 0 && !for_any {
            let leader = server.raft.leader().map(|leader| self.server(server.shard, leader.0));
            if let Some(leader) = leader.filter(|leader| *leader != server.me && from == by) {
                self.say(server, (by, leader), call, out);
            }
            return;
        }
        if let Some(shard) = self.shard(by) {
            server.leaders[usize::from(shard)] = by;
        }
        match call {
            Call::Begin(all) => self.begin(server, all, out),
            Call::Prepare(part) => self.prepare(server, part, out),
            Call::Prepared { id, at, reads } => self.vote(server, (by, id), (at, reads), out),
            Call::Wound(id) => self.wound(server, id, out),
            Call::Decided(id, decision) => self.conclude(server, id, decision, out),
            Call::Read(snapshot) => self.read(server, snapshot, out),
            Call::Ended(..) | Call::Values(..) | Call::Restart(..) => {
                debug_assert!(false, "that is for clients");
            }
        }
    }

    /// Does all that has become possible.
    pub(super) fn progress(&self, server: &mut Server, out: &mut TxnEffects) {
        self.take_lead(server, out);
        let mut wait = Time::MAX;
        if server.lead.term > 0 {
            while self.release(server)
                | self.grant(server, out)
                | self.decide(server, out)
                | self.publish(server, &mut wait, out)
                | self.report(server, out)
            {}
        }
        self.serve_snapshots(server, &mut wait, out);
        if wait < Time::MAX {
            out.set_timer(Timer::Past, wait..=wait);
        }
    }

    /// Notices that it leads, or no longer does. What is prepared holds its locks under every leader.
    fn take_lead(&self, server: &mut Server, out: &mut TxnEffects) {
        // It has all that earlier terms have committed once it has committed an entry of its own.
        let begun =
            server.raft.is_leader() && server.raft.commit_index() >= server.raft.term_start();
        let term = if begun { server.raft.term() } else { 0 };
        if term == server.lead.term {
            return;
        }
        server.lead = LeaderState { term, ..LeaderState::default() };
        server.snapshots.retain(|waiting| !waiting.snapshot.fresh);
        if term == 0 {
            out.cancel_timer(Timer::Retry);
            out.cancel_timer(Timer::Close);
            return;
        }
        for (part, _) in server.raft.store().prepared() {
            server.lead.locks.claim(*part, true);
        }
        debug_assert!(server.lead.locks.exclusive(), "what is prepared does not conflict");
        out.set_timer(Timer::Retry, self.retry..=self.retry);
        out.set_timer(Timer::Close, self.close..=self.close);
    }

    /// Takes the locks back of the parts that have ended here. Those of a coordinator's own part end when
    /// all may know.
    fn release(&self, server: &mut Server) -> bool {
        let (shard, store) = (server.shard, server.raft.store());
        server.lead.locks.release(|claim| {
            claim.part.coordinator != shard && store.decision(claim.part.id).is_some()
        })
    }

    /// Gives free locks away. Parts of others are logged as prepared; its own part has its say in the
    /// decision.
    fn grant(&self, server: &mut Server, out: &mut TxnEffects) -> bool {
        let Some(part) = server.lead.locks.grant() else { return false };
        if part.coordinator == server.shard {
            let reads = server.store().read(&part.ops, Timestamp::MAX, self.lists);
            server.lead.vote((server.shard, part.id), (Timestamp::ZERO, reads));
        } else {
            let at = self.stamp(server, out);
            self.log(server, Record::Prepare(part, at), out);
        }
        true
    }

    /// Tells coordinators what is prepared here, and what stands in an older one's way.
    fn report(&self, server: &mut Server, out: &mut TxnEffects) -> bool {
        let mut told = false;
        for at in 0..server.lead.locks.requests().len() {
            let claim = server.lead.locks.requests()[at];
            let (id, coordinator) = (claim.part.id, claim.part.coordinator);
            if claim.wounded && !claim.warned {
                server.lead.locks.claims_mut()[at].warned = true;
                told = true;
                out.note(Note::Wounded(id));
                if coordinator == server.shard {
                    self.wound(server, id, out);
                } else {
                    self.tell(server, coordinator, Call::Wound(id), out);
                }
            }
            let prepared = server.store().prepared().iter().find(|(part, _)| part.id == id);
            if let Some((part, at_stamp)) = prepared.copied().filter(|_| !claim.told) {
                server.lead.locks.claims_mut()[at].told = true;
                let reads = server.store().read(&part.ops, Timestamp::MAX, self.lists);
                out.note(Note::Prepared(id, at_stamp));
                self.tell(server, coordinator, Call::Prepared { id, at: at_stamp, reads }, out);
            }
        }
        told
    }

    /// A coordinator wants a part prepared.
    fn prepare(&self, server: &mut Server, part: super::Transaction, out: &mut TxnEffects) {
        debug_assert!(part.coordinator != server.shard, "its own part is never prepared");
        if server.store().decision(part.id).is_some() {
            self.tell(server, part.coordinator, Call::Wound(part.id), out);
        } else if !server.lead.locks.contains(part.id) {
            server.lead.locks.claim(part, false);
        }
    }

    /// A coordinator has decided.
    fn conclude(&self, server: &mut Server, id: OpId, decision: Decision, out: &mut TxnEffects) {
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
            (Decision::Committed(_), None) => {}
            (Decision::Aborted, _) => self.log(server, Record::Abort(id), out),
        }
    }

    /// Says again what was not answered, to the next server of each shard that did not answer.
    pub(super) fn say_again(&self, server: &mut Server, out: &mut TxnEffects) {
        out.set_timer(Timer::Retry, self.retry..=self.retry);
        let LeaderState { locks, coordinated, .. } = &mut server.lead;
        let told = locks.requests().iter().filter(|claim| claim.told);
        let silent = told.map(|claim| claim.part.coordinator);
        let mut silent: Vec<u8> =
            silent.chain(coordinated.iter().flat_map(Coordination::missing)).collect();
        machine::sort(&mut silent);
        silent.dedup();
        for shard in silent.into_iter().filter(|shard| *shard != server.shard) {
            let leader = &mut server.leaders[usize::from(shard)];
            *leader = self.next_server(*leader);
        }
        for claim in locks.claims_mut() {
            (claim.told, claim.warned) = (false, false);
        }
        self.ask_again(server, out);
    }

    /// The next server of the same shard.
    pub(super) fn next_server(&self, server: NodeId) -> NodeId {
        let region = self.region(server);
        NodeId(server.0 - region + (region + 1) % self.raft.servers)
    }

    /// Who leads a shard first.
    pub(super) fn first_leader(&self, shard: u8) -> NodeId {
        self.server(shard, self.leaders.get(usize::from(shard)).copied().unwrap_or_default())
    }
}
