//! The coordinator of an ABD register operation, which has two phases.
//!
//! 1. The query phase collects a *copy* (a value and its version) from each server of a read
//!    quorum.
//! 2. The store phase sends one copy to a write quorum. A write sends its value with a higher
//!    version. A read sends the copy that it will return, unless it may skip this write-back.
//!
//! The coordinator counts itself by calling its own reply handlers. `index` is an operation's
//! position in the pending list, and f is the number of Byzantine servers that are tolerated.

use super::{
    Abd, Forgery, Note, PeerMessage, PendingOp, Phase, Session, StepContext, Version,
    VersionedValue, WriteBack,
};
use crate::quorum::QuorumSystem;
use crate::store::client::{Key, Op, OpId, Outcome};
use crate::store::evidence::Evidence;
use crate::store::reason::{Obstacle, Reason, Source};
use machine::{NodeId, NodeSet};

impl StepContext<'_> {
    /// Handles a client's request or its retry.
    pub(super) fn handle_request(&mut self, op: OpId, operation: Op) {
        let (key, write) = match operation {
            Op::Read(key) => (key, None),
            Op::Write(key, value) => (key, Some(value)),
        };
        if write.is_some() && self.server.writer.is_some_and(|writer| writer != self.me) {
            self.out.explain(Reason::Failed(op, Obstacle::NotWriter));
            self.out.note(Note::Refused(op));
            return self.out.respond(op, Outcome::Refused, ());
        }
        let sessions = &mut self.state.disk.sessions;
        let new_session = Session { op, key, copy: None, outcome: None };
        let index = match sessions.binary_search_by_key(&op.client, |session| session.op.client) {
            Ok(index) if sessions[index].op.number > op.number => return,
            Ok(index) => index,
            Err(index) => {
                sessions.insert(index, new_session);
                index
            }
        };
        if sessions[index].op != op {
            sessions[index] = new_session;
        }
        let session = sessions[index];
        if let Some(outcome) = session.outcome {
            return self.out.respond(op, outcome, ());
        }
        match self.find_pending(op) {
            Ok(index) => self.retransmit(index),
            Err(_) => {
                let (phase, contacted) = (Phase::Query(Vec::new()), NodeSet::default());
                self.start_operation(PendingOp { op, key, write, phase, contacted });
            }
        }
    }

    /// Handles a server's reply in the query phase.
    pub(super) fn handle_answer(&mut self, from: NodeId, op: OpId, copy: VersionedValue) {
        let Ok(index) = self.find_pending(op) else { return };
        let PendingOp { phase: Phase::Query(answers), write, .. } = &mut self.state.pending[index]
        else {
            return;
        };
        if write.is_none() {
            self.out.explain(Reason::Counted(op, from, copy.value));
        }
        match answers.binary_search_by_key(&from, |(from, _)| *from) {
            Ok(known) => answers[known].1 = copy,
            Err(new) => answers.insert(new, (from, copy)),
        }
        debug_assert!(answers.len() <= usize::from(self.server.servers), "one reply per server");
        self.report(Evidence::Reply(op, from, copy));
        self.advance(index);
    }

    /// Handles a server's acknowledgement in the store phase.
    pub(super) fn handle_stored(&mut self, from: NodeId, op: OpId, version: Version) {
        let Ok(index) = self.find_pending(op) else { return };
        // The version must match, because an attempt of this read before a crash may have written
        // back a different value.
        if let PendingOp { phase: Phase::Store(copy, stored), write, .. } =
            &mut self.state.pending[index]
            && copy.version == version
        {
            if write.is_some() {
                self.out.explain(Reason::Counted(op, from, copy.value));
            }
            stored.insert(from);
            let support = Evidence::Support(op, *stored);
            self.report(support);
            self.advance(index);
        }
    }

    /// Starts an operation, or resumes a write that was assigned a version before a crash. Any
    /// earlier operation of the same client is abandoned.
    fn start_operation(&mut self, pending: PendingOp) {
        let (op, key, write) = (pending.op, pending.key, pending.write);
        self.state.pending.retain(|other| other.op.client != op.client);
        let index = self.state.pending.partition_point(|other| other.op.client < op.client);
        self.state.pending.insert(index, pending);
        debug_assert!(self.state.pending.is_sorted_by(|a, b| a.op.client < b.op.client));
        let assigned = self.session(op).and_then(|session| session.copy);
        let local = self.state.versioned_value(key);
        match (write, assigned) {
            (Some(_), Some(copy)) => self.start_store_phase(index, copy),
            (Some(value), None) if self.server.writer.is_some() => {
                // A single writer needs no query, because its own copy is the newest.
                self.start_store_phase(
                    index,
                    VersionedValue { version: self.next_version(key, 0), value },
                );
            }
            _ => {
                let to =
                    self.server.first_contacts(&self.server.reads, self.me, NodeSet::default());
                self.state.pending[index].contacted = to;
                self.send(PeerMessage::Query { op, key }, to.without(self.me));
                self.handle_answer(self.me, op, local);
            }
        }
    }

    /// Resends the current phase's request to the servers that have not replied, or to all other
    /// servers if all have replied. The latter happens if a read found no acceptable value.
    fn retransmit(&mut self, index: usize) {
        self.state.pending[index].contacted = NodeSet::first(self.server.servers.into());
        let PendingOp { op, key, phase, .. } = &self.state.pending[index];
        let peer = match phase {
            Phase::Query(_) => PeerMessage::Query { op: *op, key: *key },
            Phase::Store(copy, _) => PeerMessage::Store { op: *op, key: *key, copy: *copy },
        };
        let unresponsive = self.others().minus(phase.responders());
        self.send(peer, if unresponsive.is_empty() { self.others() } else { unresponsive });
    }

    /// Advances an operation to its next phase, or completes it, once a quorum has replied.
    fn advance(&mut self, index: usize) {
        let PendingOp { op, key, write, phase, .. } = &self.state.pending[index];
        let (op, write, responders) = (*op, *write, phase.responders());
        match phase {
            Phase::Store(copy, _) if self.server.writes.is_quorum(responders) => {
                let outcome = write.map_or(Outcome::Read(copy.value, 1), |_| Outcome::Written);
                if write.is_some() {
                    self.out.explain(Reason::Acknowledged(op, responders));
                }
                self.complete(index, *copy, outcome);
            }
            Phase::Query(answers) if self.server.reads.is_quorum(responders) => {
                if let Some(value) = write {
                    let version =
                        self.next_version(*key, self.server.highest_trusted_counter(answers));
                    return self.start_store_phase(index, VersionedValue { version, value });
                }
                let Some(copy) = self.server.select_value(answers) else {
                    if responders.len() == usize::from(self.server.servers) {
                        self.out.note(Note::Inconclusive(op));
                    }
                    return;
                };
                if let Some(forgery) = self.server.forgery_among(answers) {
                    self.out.note(Note::ReadForgery(forgery));
                }
                if let Some(source) = self.server.source_of(copy, answers) {
                    self.out.explain(Reason::Read(op, copy.value, source));
                }
                let holders = answers.iter().filter(|(_, theirs)| *theirs == copy);
                if self.server.writes_back(holders.map(|(from, _)| *from).collect()) {
                    self.out.note(Note::WritesBack { op, copy });
                    self.start_store_phase(index, copy);
                } else {
                    self.complete(index, copy, Outcome::Read(copy.value, 1));
                }
            }
            Phase::Store(..) | Phase::Query(_) => {}
        }
    }

    /// Starts the store phase. A write's version is stored on disk before it is sent to any server.
    fn start_store_phase(&mut self, index: usize, copy: VersionedValue) {
        let PendingOp { op, key, write, phase, contacted } = &mut self.state.pending[index];
        debug_assert!(matches!(phase, Phase::Query(_)), "{op} stores once");
        let silent = contacted.minus(phase.responders());
        let to = if self.server.write_to_all == Some(*op) {
            NodeSet::first(self.server.servers.into())
        } else {
            self.server.first_contacts(&self.server.writes, self.me, silent)
        };
        (*phase, *contacted) = (Phase::Store(copy, NodeSet::default()), to);
        let (op, key, is_write) = (*op, *key, write.is_some());
        self.state.disk.store(key, copy);
        if is_write {
            let Version { counter, writer } = copy.version;
            self.out.explain(Reason::Stamped(copy.value, (counter.into(), writer)));
        }
        if is_write && let Some(session) = self.session(op) {
            session.copy = Some(copy);
        }
        self.send(PeerMessage::Store { op, key, copy }, to.without(self.me));
        self.handle_stored(self.me, op, copy.version);
    }

    fn complete(&mut self, index: usize, copy: VersionedValue, outcome: Outcome) {
        let op = self.state.pending.remove(index).op;
        if let Some(session) = self.session(op) {
            debug_assert!(session.outcome.is_none(), "{op} ends once");
            (session.copy, session.outcome) = (Some(copy), Some(outcome));
        }
        self.report(Evidence::Answered(op, outcome));
        self.out.respond(op, outcome, ());
    }

    fn report(&mut self, evidence: Evidence) {
        if self.server.reports_evidence {
            self.out.explain(Reason::Evidence(evidence));
        }
    }

    /// Returns a version above `counter` and above all earlier writes through this server. The
    /// local replica is at least as new as those writes.
    fn next_version(&self, key: Key, counter: u32) -> Version {
        let counter = counter.max(self.state.versioned_value(key).version.counter) + 1;
        Version { counter, writer: self.me }
    }

    fn find_pending(&self, op: OpId) -> Result<usize, usize> {
        self.state.pending.binary_search_by_key(&op, |pending| pending.op)
    }

    fn session(&mut self, op: OpId) -> Option<&mut Session> {
        self.state.disk.sessions.iter_mut().find(|session| session.op == op)
    }

    fn others(&self) -> NodeSet {
        NodeSet::first(self.server.servers.into()).without(self.me)
    }

    fn send(&mut self, peer: PeerMessage, to: NodeSet) {
        to.iter().for_each(|server| self.out.send(server, peer));
    }
}

impl Abd {
    /// Returns the servers that the coordinator `me` contacts at the start of a phase. A thrifty one
    /// avoids those that were `silent` in the previous phase.
    fn first_contacts(&self, quorums: &QuorumSystem, me: NodeId, silent: NodeSet) -> NodeSet {
        let all = NodeSet::first(self.servers.into());
        if !self.thrifty {
            return all;
        }
        let mut chosen = NodeSet::from_iter([me]);
        let distance = |node: &NodeId| (silent.contains(*node), node.0.abs_diff(me.0));
        while !quorums.is_quorum(chosen)
            && let Some(next) = all.minus(chosen).iter().min_by_key(distance)
        {
            chosen.insert(next);
        }
        chosen
    }

    /// Selects the value that a read returns: more than f servers reported it, and at most f
    /// reported a newer one. The value is therefore at least as new as every completed write,
    /// whatever f Byzantine servers report. If f is 0, it is the newest value.
    fn select_value(&self, answers: &[(NodeId, VersionedValue)]) -> Option<VersionedValue> {
        let f = usize::from(self.tolerates);
        let copies = answers.iter().map(|(_, copy)| *copy);
        let count =
            |predicate: &dyn Fn(&VersionedValue) -> bool| copies.clone().filter(predicate).count();
        let is_acceptable = |copy: &VersionedValue| {
            let newer = count(&|other| other.version > copy.version);
            count(&|other| other == copy) > f && newer <= f
        };
        copies.clone().filter(is_acceptable).max()
    }

    /// Returns the source of the copy that a read has chosen. There is none if a newer reply was
    /// outvoted, or if a Byzantine server may have hidden one.
    fn source_of(
        &self,
        copy: VersionedValue,
        answers: &[(NodeId, VersionedValue)],
    ) -> Option<Source> {
        if copy.is_forged() {
            return Some(Source::Forged);
        }
        let is_plain =
            answers.iter().all(|(from, it)| *it <= copy && !self.byzantine.contains(*from));
        is_plain.then(|| Source::Replies(answers.iter().map(|(from, _)| *from).collect()))
    }

    /// Classifies the forgery among a read's replies. Returns `None` if there is no forgery, or if
    /// an adaptive forgery has fallen behind for a moment.
    fn forgery_among(&self, answers: &[(NodeId, VersionedValue)]) -> Option<Forgery> {
        let mut copies = answers.iter().map(|(_, copy)| *copy);
        if copies.clone().max()?.is_forged() {
            return Some(Forgery::Newest);
        }
        let is_outranked = !self.adaptive_forgery && copies.any(VersionedValue::is_forged);
        is_outranked.then_some(Forgery::Outranked)
    }

    /// Returns the (f + 1)-th highest counter. It is at least the counter of every completed write,
    /// and at most the counter of some correct server.
    fn highest_trusted_counter(&self, answers: &[(NodeId, VersionedValue)]) -> u32 {
        let mut counters: Vec<u32> = answers.iter().map(|(_, copy)| copy.version.counter).collect();
        machine::sort_by_key(&mut counters, |counter| std::cmp::Reverse(*counter));
        counters.get(usize::from(self.tolerates)).copied().unwrap_or(0)
    }

    /// Returns true if a read must write back its value, which `holders` are known to store.
    pub(super) fn writes_back(&self, holders: NodeSet) -> bool {
        match self.write_back {
            WriteBack::Never => false,
            WriteBack::UnlessStored => !self.writes.is_quorum(holders),
            WriteBack::Always => true,
        }
    }
}
