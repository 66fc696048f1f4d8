//! The coordinator, which queries a read quorum and then stores a value at a write quorum.

use super::{
    Abd, Note, PeerMessage, PendingOp, Phase, Session, StepContext, Version, VersionedValue,
    WriteBack,
};
use crate::store::client::{Key, Op, OpId, Outcome};
use machine::{NodeId, NodeSet};

impl StepContext<'_> {
    /// A client asks, or asks again.
    pub(super) fn request(&mut self, op: OpId, what: Op) {
        let (key, write) = match what {
            Op::Read(key) => (key, None),
            Op::Write(key, value) => (key, Some(value)),
        };
        if write.is_some() && self.server.writer.is_some_and(|writer| writer != self.me) {
            self.out.note(Note::Refused(op));
            return self.out.respond(op, Outcome::Refused, ());
        }
        let sessions = &mut self.state.disk.sessions;
        let fresh = Session { op, key, copy: None, outcome: None };
        let at = match sessions.binary_search_by_key(&op.client, |session| session.op.client) {
            Ok(at) if sessions[at].op.number > op.number => return,
            Ok(at) => at,
            Err(at) => {
                sessions.insert(at, fresh);
                at
            }
        };
        if sessions[at].op != op {
            sessions[at] = fresh;
        }
        let session = sessions[at];
        if let Some(outcome) = session.outcome {
            return self.out.respond(op, outcome, ());
        }
        match self.find(op) {
            Ok(at) => self.remind(at),
            Err(_) => self.begin(PendingOp { op, key, write, phase: Phase::Query(Vec::new()) }),
        }
    }

    /// A server tells its copy.
    pub(super) fn answered(&mut self, from: NodeId, op: OpId, copy: VersionedValue) {
        let Ok(at) = self.find(op) else { return };
        let Phase::Query(answers) = &mut self.state.pending[at].phase else { return };
        match answers.binary_search_by_key(&from, |(from, _)| *from) {
            Ok(known) => answers[known].1 = copy,
            Err(new) => answers.insert(new, (from, copy)),
        }
        debug_assert!(answers.len() <= usize::from(self.server.servers), "one answer a server");
        self.settle(at);
    }

    /// A server holds the copy of that version.
    pub(super) fn stored(&mut self, from: NodeId, op: OpId, version: Version) {
        let Ok(at) = self.find(op) else { return };
        // A read that a crash interrupted may have told servers to hold another copy before.
        if let Phase::Store(copy, stored) = &mut self.state.pending[at].phase
            && copy.version == version
        {
            stored.insert(from);
            self.settle(at);
        }
    }

    /// Begins an operation, or goes on with a write that already had a version when it crashed. What
    /// its client had asked before is given up.
    fn begin(&mut self, pending: PendingOp) {
        let (op, key, write) = (pending.op, pending.key, pending.write);
        self.state.pending.retain(|other| other.op.client != op.client);
        let at = self.state.pending.partition_point(|other| other.op.client < op.client);
        self.state.pending.insert(at, pending);
        debug_assert!(self.state.pending.is_sorted_by(|a, b| a.op.client < b.op.client));
        let known = self.session(op).and_then(|session| session.copy);
        let own = self.state.versioned_value(key);
        match (write, known) {
            (Some(_), Some(copy)) => self.store(at, copy),
            (Some(value), None) if self.server.writer.is_some() => {
                self.store(at, VersionedValue { version: self.next_version(key, 0), value });
            }
            _ => {
                self.send(PeerMessage::Query { op, key }, self.others());
                self.answered(self.me, op, own);
            }
        }
    }

    /// Asks those who were silent again; if there are none, all.
    fn remind(&mut self, at: usize) {
        let PendingOp { op, key, phase, .. } = &self.state.pending[at];
        let peer = match phase {
            Phase::Query(_) => PeerMessage::Query { op: *op, key: *key },
            Phase::Store(copy, _) => PeerMessage::Store { op: *op, key: *key, copy: *copy },
        };
        let silent = self.others().minus(phase.heard());
        self.send(peer, if silent.is_empty() { self.others() } else { silent });
    }

    /// Goes on once a quorum has answered.
    fn settle(&mut self, at: usize) {
        let PendingOp { op, key, write, phase } = &self.state.pending[at];
        let (op, write, heard) = (*op, *write, phase.heard());
        match phase {
            Phase::Store(copy, _) if self.server.writes.is_quorum(heard) => {
                let outcome = write.map_or(Outcome::Read(copy.value, 1), |_| Outcome::Written);
                self.end(at, *copy, outcome);
            }
            Phase::Query(answers) if self.server.reads.is_quorum(heard) => {
                if let Some(value) = write {
                    let version = self.next_version(*key, self.server.counter(answers));
                    return self.store(at, VersionedValue { version, value });
                }
                let Some(copy) = self.server.believed(answers) else {
                    if heard.len() == usize::from(self.server.servers) {
                        self.out.note(Note::Doubts(op));
                    }
                    return;
                };
                let holders = answers.iter().filter(|(_, theirs)| *theirs == copy);
                if self.server.writes_back(holders.map(|(from, _)| *from).collect()) {
                    self.out.note(Note::WritesBack { op, copy });
                    self.store(at, copy);
                } else {
                    self.end(at, copy, Outcome::Read(copy.value, 1));
                }
            }
            Phase::Store(..) | Phase::Query(_) => {}
        }
    }

    /// The second phase. A write's version is on disk before anybody hears of it.
    fn store(&mut self, at: usize, copy: VersionedValue) {
        let PendingOp { op, key, write, phase } = &mut self.state.pending[at];
        debug_assert!(matches!(phase, Phase::Query(_)), "{op} stores once");
        *phase = Phase::Store(copy, NodeSet::default());
        let (op, key, writes) = (*op, *key, write.is_some());
        self.state.disk.store(key, copy);
        if writes && let Some(session) = self.session(op) {
            session.copy = Some(copy);
        }
        self.send(PeerMessage::Store { op, key, copy }, self.others());
        self.stored(self.me, op, copy.version);
    }

    fn end(&mut self, at: usize, copy: VersionedValue, outcome: Outcome) {
        let op = self.state.pending.remove(at).op;
        if let Some(session) = self.session(op) {
            debug_assert!(session.outcome.is_none(), "{op} ends once");
            (session.copy, session.outcome) = (Some(copy), Some(outcome));
        }
        self.out.respond(op, outcome, ());
    }

    /// The version of a write that follows `counter` and all writes through this server: its own copy
    /// is never older than those.
    fn next_version(&self, key: Key, counter: u32) -> Version {
        let counter = counter.max(self.state.versioned_value(key).version.counter) + 1;
        Version { counter, writer: self.me }
    }

    fn find(&self, op: OpId) -> Result<usize, usize> {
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
    /// The copy that a read returns: more than f servers gave it alike, and no more than f a newer one.
    /// A write that has completed is then at or below it, whatever f liars say. With no liars, the
    /// newest.
    fn believed(&self, answers: &[(NodeId, VersionedValue)]) -> Option<VersionedValue> {
        let f = usize::from(self.tolerates);
        let copies = answers.iter().map(|(_, copy)| *copy);
        let count = |is: &dyn Fn(&VersionedValue) -> bool| copies.clone().filter(is).count();
        let is_believed = |copy: &VersionedValue| {
            let newer = count(&|other| other.version > copy.version);
            count(&|other| other == copy) > f && newer <= f
        };
        copies.clone().filter(is_believed).max()
    }

    /// A counter that no completed write is above, and no higher than one correct server's: the
    /// highest but f.
    fn counter(&self, answers: &[(NodeId, VersionedValue)]) -> u32 {
        let mut counters: Vec<u32> = answers.iter().map(|(_, copy)| copy.version.counter).collect();
        machine::sort_by_key(&mut counters, |counter| std::cmp::Reverse(*counter));
        counters.get(usize::from(self.tolerates)).copied().unwrap_or(0)
    }

    /// Whether a read must store its copy, which these are known to hold.
    pub(super) fn writes_back(&self, holders: NodeSet) -> bool {
        match self.write_back {
            WriteBack::Never => false,
            WriteBack::Unstored => !self.writes.is_quorum(holders),
            WriteBack::Always => true,
        }
    }
}
