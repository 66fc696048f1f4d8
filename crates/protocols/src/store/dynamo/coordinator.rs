//! The coordinator, which sends a request to the owners of its key and responds after R or W
//! replies (DeCandia et al. 2007, sec. 4.5 and 5).

use super::StepContext;
use super::small_list::SmallList;
use super::state::{PendingRequest, RequestKind, Session};
use super::version::{ConflictResolution, Dot, Versions};
use super::{Completion, Note, PeerMessage, Timer, Timestamps};
use crate::store::client::{Key, Op, OpId, Outcome, Value};
use machine::{NodeId, NodeSet, Time};

impl StepContext<'_> {
    /// A client asks, or asks again.
    pub(super) fn request(&mut self, op: OpId, what: Op) {
        let sessions = &mut self.state.disk.sessions;
        let fresh = Session { op, write: None, outcome: None };
        match sessions.binary_search_by_key(&op.client, |session| session.op.client) {
            Err(at) => sessions.insert(at, fresh),
            Ok(at) if sessions[at].op.number < op.number => sessions[at] = fresh,
            Ok(at) if sessions[at].op.number > op.number => return,
            Ok(at) => {
                if let Some(outcome) = sessions[at].outcome {
                    return self.respond(op, outcome);
                }
                if self.find(op).is_ok() {
                    return;
                }
            }
        }
        debug_assert!(self.state.disk.sessions.is_sorted_by(|a, b| a.op.client < b.op.client));
        let (key, need) = match what {
            Op::Read(key) => (key, self.server.r),
            Op::Write(key, _) => (key, self.server.w),
        };
        if self.healthy(key) < self.quorum(key, need) {
            return self.refuse(op, key);
        }
        let work = match what {
            Op::Read(_) => {
                RequestKind::Read { merged: Versions::default(), current: NodeSet::default() }
            }
            Op::Write(_, value) => RequestKind::Write(self.write_once(op, key, value)),
        };
        self.begin(op, key, work);
    }

    /// A replica acknowledges a write; `floor` is what its own clock of the key says.
    pub(super) fn acknowledged(&mut self, from: NodeId, op: OpId, key: Key, floor: u32) {
        self.raise(key, floor);
        if let Ok(at) = self.find(op) {
            let mut pending = self.state.pending.remove(at);
            pending.heard.insert(from);
            self.settle(pending);
        }
    }

    /// A replica answers a read.
    pub(super) fn got(&mut self, from: NodeId, op: OpId, versions: &Versions) {
        if let Ok(at) = self.find(op) {
            let mut pending = self.state.pending.remove(at);
            self.gather(&mut pending, from, versions);
            self.settle(pending);
        }
    }

    /// The replicas of a request had their time: who is silent is suspected, and somebody stands in
    /// for it while time is left.
    pub(super) fn request_timeout(&mut self, slot: u16) {
        let found = self.state.pending.iter().position(|pending| pending.slot == slot);
        let Some(at) = found else { return };
        let mut pending = self.state.pending.remove(at);
        for silent in pending.asked.minus(pending.heard).iter() {
            if self.state.suspected.insert(silent) {
                self.note(Note::Suspected { server: silent });
            }
        }
        if pending.left == Time::ZERO {
            return self.close(pending);
        }
        self.stand_in(&mut pending);
        self.arm(&mut pending);
        self.settle(pending);
    }

    fn find(&self, op: OpId) -> Result<usize, usize> {
        self.state.pending.binary_search_by_key(&op, |pending| pending.op)
    }

    /// How many servers may take part in a quorum and are not suspected.
    fn healthy(&self, key: Key) -> usize {
        let all = self.server.servers.into();
        let count = if self.server.stand_ins_count() { all } else { self.server.copies() };
        self.server
            .preference_list(key)
            .take(count)
            .filter(|&it| !self.state.suspected.contains(it))
            .count()
    }

    /// Returns the number of replies that a request needs now, given the configured R or W.
    fn quorum(&self, key: Key, configured: u8) -> usize {
        match self.server.completion {
            Completion::Downgrading => self.healthy(key).max(1).min(configured.into()),
            Completion::Replies | Completion::BlockingRepair => configured.into(),
        }
    }

    /// Returns the lowest timestamp for a new write. The clock stops after 35 minutes, which leaves
    /// half of the counter's range for later writes.
    fn earliest_timestamp(&self) -> u32 {
        match (self.server.conflict, self.server.timestamps) {
            (ConflictResolution::LastWriterWins, Timestamps::WallClock) => {
                self.out.clock().time.as_us().min((u32::MAX / 2).into()) as u32
            }
            _ => 0,
        }
    }

    /// Refuses without sending the request on; only asks whether the suspected are back.
    fn refuse(&mut self, op: OpId, key: Key) {
        let started = self.session(op).is_some_and(|session| session.write.is_some());
        self.end(op, if started { Outcome::Unknown } else { Outcome::Refused });
        self.note(Note::Refused { op });
        let suspected = self.state.suspected;
        for owner in self.server.owners(key).filter(|&it| suspected.contains(it)) {
            self.send(owner, PeerMessage::Get { op, key });
        }
    }

    /// Gives a write its dot, before anything is sent; a retry finds the one it was given.
    fn write_once(&mut self, op: OpId, key: Key, value: Value) -> Versions {
        if let Some(versions) = self.session(op).and_then(|session| session.write.clone()) {
            return versions;
        }
        let (conflict, earliest) = (self.server.conflict, self.earliest_timestamp());
        let disk = &mut self.state.disk;
        let mut versions =
            disk.copies.get(key).map_or_else(Versions::default, |it| it.versions.clone());
        if let Some(seen) = disk.seen.get(key) {
            versions.join(&seen.versions, conflict);
        }
        let (me, owns) = (self.me, self.server.owns(self.me, key));
        let replaced = versions.siblings().len();
        let slot = if owns { disk.copies.slot(key) } else { disk.seen.slot(key) };
        let counter = (slot.counter(me).max(versions.counter(me)) + 1).max(earliest);
        debug_assert!(versions.counter(me) < counter, "a dot is given once");
        versions.write(Dot { node: me, counter }, value, conflict);
        debug_assert_eq!(
            versions.siblings().len(),
            1,
            "a write replaces all that its coordinator met"
        );
        slot.versions = versions.clone();
        if let Some(session) = self.session(op) {
            session.write = Some(versions.clone());
        }
        if replaced > 1 {
            self.note(Note::Merged { key, siblings: replaced as u8 });
        }
        versions
    }

    fn begin(&mut self, op: OpId, key: Key, work: RequestKind) {
        debug_assert!(self.find(op).is_err(), "{op} is being coordinated");
        let used = |slot: &u16| self.state.pending.iter().any(|other| other.slot == *slot);
        let mut pending = PendingRequest {
            op,
            slot: (0..u16::MAX).find(|slot| !used(slot)).unwrap_or(u16::MAX),
            key,
            work,
            asked: NodeSet::default(),
            heard: NodeSet::default(),
            stand_ins: SmallList::default(),
            answered: false,
            left: self.server.request_timeout,
        };
        // A suspected owner is asked as well: to be heard from is its only way off the list.
        for owner in self.server.owners(key) {
            self.ask(&mut pending, owner, None);
        }
        self.stand_in(&mut pending);
        self.arm(&mut pending);
        self.settle(pending);
    }

    /// Sends the request to `to`; `owner` is whom it stands in for.
    fn ask(&mut self, pending: &mut PendingRequest, to: NodeId, owner: Option<NodeId>) {
        let (op, key) = (pending.op, pending.key);
        debug_assert!(to.0 < self.server.servers, "{to} is no server");
        pending.asked.insert(to);
        match (&pending.work, to == self.me) {
            (RequestKind::Read { .. }, false) => self.send(to, PeerMessage::Get { op, key }),
            (RequestKind::Read { .. }, true) => {
                let versions = self.known(key);
                self.gather(pending, to, &versions);
            }
            (RequestKind::Write(versions) | RequestKind::WriteBack(versions), false) => {
                self.send(to, PeerMessage::Put { op, key, versions: versions.clone(), owner });
            }
            (RequestKind::Write(versions) | RequestKind::WriteBack(versions), true) => {
                // Its own copy was written when the write got its dot, or before the write-back.
                if owner.is_none_or(|owner| self.keep_hint(owner, key, versions)) {
                    pending.heard.insert(to);
                }
            }
        }
    }

    /// With a sloppy quorum, the next healthy server round the ring stands in for each suspected
    /// owner (sec. 4.6).
    fn stand_in(&mut self, pending: &mut PendingRequest) {
        if !self.server.stand_ins_count() {
            return;
        }
        let silent = self.state.suspected.minus(pending.heard);
        for owner in self.server.owners(pending.key).filter(|&it| silent.contains(it)) {
            let old = pending.stand_ins.iter().position(|pair| pair.0 == owner);
            if old.is_some_and(|at| !silent.contains(pending.stand_ins[at].1)) {
                continue;
            }
            let free = |it: &NodeId| !pending.asked.contains(*it) && !silent.contains(*it);
            let Some(next) = self.server.preference_list(pending.key).find(free) else { return };
            debug_assert!(owner != next, "nobody stands in for itself");
            match old {
                Some(at) => pending.stand_ins.as_mut_slice()[at].1 = next,
                None => pending.stand_ins.push((owner, next)),
            }
            self.ask(pending, next, Some(owner));
        }
    }

    fn gather(&mut self, pending: &mut PendingRequest, from: NodeId, reply: &Versions) {
        let RequestKind::Read { merged, current } = &mut pending.work else { return };
        if !pending.heard.insert(from) {
            return;
        }
        if merged.join(reply, self.server.conflict) {
            *current = NodeSet::default();
        }
        debug_assert!(current.minus(pending.heard).is_empty(), "only who answered is current");
        if merged == reply {
            current.insert(from);
        }
    }

    fn arm(&mut self, pending: &mut PendingRequest) {
        let wait = self.server.suspect_after.max(Time::us(1)).min(pending.left);
        debug_assert!(wait <= pending.left, "nobody is waited for beyond the end");
        pending.left = pending.left - wait;
        self.set_timer(Timer::Request(pending.slot), wait..=wait);
    }

    /// Starts the write-back of a read that has `need` replies, unless that many replicas already
    /// hold its result.
    fn write_back(&mut self, pending: &mut PendingRequest, need: usize) {
        let RequestKind::Read { merged, current } = &pending.work else { return };
        if pending.answered || pending.heard.len() < need || current.len() >= need {
            return;
        }
        let (merged, current) = (merged.clone(), *current);
        self.met(pending.key, &merged);
        pending.work = RequestKind::WriteBack(merged);
        (pending.asked, pending.heard) = (current, current);
        for owner in self.server.owners(pending.key).filter(|&it| !current.contains(it)) {
            self.ask(pending, owner, None);
        }
        // The timer restarts, so that no replica is suspected before it can acknowledge.
        pending.left = pending.left.max(self.server.suspect_after);
        self.arm(pending);
    }

    /// Answers the client as soon as enough replied; closes when nobody more is awaited.
    fn settle(&mut self, mut pending: PendingRequest) {
        let need = match &pending.work {
            RequestKind::Read { .. } | RequestKind::WriteBack(_) => self.server.r,
            RequestKind::Write(_) => self.server.w,
        };
        let need = self.quorum(pending.key, need);
        if self.server.completion != Completion::Replies {
            self.write_back(&mut pending, need);
        }
        if !pending.answered && pending.heard.len() >= need {
            pending.answered = true;
            let outcome = match &pending.work {
                RequestKind::Read { merged, .. } | RequestKind::WriteBack(merged) => {
                    self.met(pending.key, merged);
                    let (value, siblings) = merged.read();
                    if siblings > 1 {
                        let mut values = [0; 4];
                        for (place, sibling) in values.iter_mut().zip(merged.siblings()) {
                            *place = sibling.value;
                        }
                        self.note(Note::SiblingsRead { op: pending.op, values });
                    }
                    Outcome::Read(value, siblings)
                }
                RequestKind::Write(_) => Outcome::Written,
            };
            self.end(pending.op, outcome);
        }
        let awaited = pending.asked.minus(pending.heard).minus(self.state.suspected);
        if pending.answered && awaited.is_empty() {
            return self.close(pending);
        }
        let at = self.state.pending.partition_point(|other| other.op < pending.op);
        self.state.pending.insert(at, pending);
        debug_assert!(self.state.pending.is_sorted_by(|a, b| a.op < b.op));
    }

    /// Gives up what is missing, then mends it: stale replicas get the newest versions (sec. 5),
    /// owners that missed a write a hint here.
    fn close(&mut self, pending: PendingRequest) {
        self.cancel_timer(Timer::Request(pending.slot));
        let key = pending.key;
        debug_assert!(self.find(pending.op).is_err(), "what is closed is not pending");
        match pending.work {
            RequestKind::Read { merged, current } => {
                if !pending.answered {
                    self.end(pending.op, Outcome::Refused);
                }
                if self.server.read_repair {
                    self.met(key, &merged);
                    self.repair(key, &merged, pending.heard.minus(current));
                }
            }
            RequestKind::WriteBack(_) => {
                if !pending.answered {
                    self.end(pending.op, Outcome::Refused);
                }
            }
            RequestKind::Write(versions) => {
                if !pending.answered {
                    self.end(pending.op, Outcome::Unknown);
                }
                let missed = |owner: &NodeId| {
                    let stands_in = |pair: &&(NodeId, NodeId)| pair.0 == *owner;
                    let stand_in = pending.stand_ins.iter().find(stands_in);
                    let kept = stand_in.is_some_and(|pair| pending.heard.contains(pair.1));
                    !kept && !pending.heard.contains(*owner)
                };
                for owner in self.server.owners(key).filter(missed) {
                    self.keep_hint(owner, key, &versions);
                }
            }
        }
    }

    fn repair(&mut self, key: Key, newest: &Versions, stale: NodeSet) {
        for owner in self.server.owners(key).filter(|&it| stale.contains(it)) {
            // Its own copy has met the newest already.
            if owner != self.me {
                self.send(owner, PeerMessage::Repair { key, versions: newest.clone() });
            }
            self.note(Note::ReadRepaired { key, replica: owner });
        }
    }

    /// What a read of a client here has met is the context of the next write from here. An owner
    /// repairs its own copy by it, if read repair is on.
    fn met(&mut self, key: Key, merged: &Versions) {
        if self.server.read_repair && self.server.owns(self.me, key) {
            self.join(key, merged);
        } else {
            let slot = self.state.disk.seen.slot(key);
            slot.versions.join(merged, self.server.conflict);
            debug_assert!(slot.versions.context().descends(merged.context()), "versions only grow");
        }
    }

    fn session(&mut self, op: OpId) -> Option<&mut Session> {
        self.state.disk.sessions.iter_mut().find(|session| session.op == op)
    }

    /// Answers a client, unless it has gone on to another operation.
    fn end(&mut self, op: OpId, outcome: Outcome) {
        if let Some(session) = self.session(op) {
            debug_assert!(session.outcome.is_none(), "{op} is answered once");
            session.write = None;
            session.outcome = Some(outcome);
            self.respond(op, outcome);
        }
    }
}
