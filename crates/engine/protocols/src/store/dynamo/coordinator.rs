//! The coordinator, which sends a request to the owners of its key and responds after R or W
//! replies (DeCandia et al. 2007, sec. 4.5 and 5).
//!
//! A handler takes a request out of the pending list, updates it and passes it to `advance`, which
//! finishes it or puts it back. A request outlives its response, because late replies determine
//! which replicas need read repair or a hint.
//!
//! A *dot* identifies a write by its coordinator and a counter. A *session* records a client's
//! latest request, so that a retry does not write twice.

use super::StepContext;
use super::small_list::SmallList;
use super::state::{Fallback, PendingRequest, RequestKind, Session};
use super::version::{ConflictResolution, Dot, Sibling, VersionVector, Versions};
use super::{ClientContext, Completion, Dynamo, Note, PeerMessage, Timer, Timestamps};
use crate::store::client::{Key, Op, OpId, Outcome, Value};
use crate::store::reason::{Obstacle, Reason, Source};
use machine::{NodeId, NodeSet, Time};

impl Dynamo {
    /// Returns the number of servers whose replies a request needs.
    pub(super) fn required(&self, pending: &PendingRequest) -> u8 {
        self.servers_needed(pending.kind.is_write(), pending.fallbacks.len())
    }

    /// Returns the replies that an unanswered request lacks.
    pub(super) fn missing_replies(&self, pending: &PendingRequest) -> Obstacle {
        let spare = (pending.contacted.len() as u8).saturating_sub(self.required(pending));
        Obstacle::TooFewReplies(pending.contacted.minus(pending.responders), spare)
    }
}

impl StepContext<'_> {
    /// Handles a client's request or its retry.
    pub(super) fn handle_request(&mut self, op: OpId, operation: Op, context: &ClientContext) {
        let sessions = &mut self.state.disk.sessions;
        let new_session = Session { op, write: None, outcome: None };
        match sessions.binary_search_by_key(&op.client, |session| session.op.client) {
            Err(index) => sessions.insert(index, new_session),
            Ok(index) if sessions[index].op.number < op.number => sessions[index] = new_session,
            Ok(index) if sessions[index].op.number > op.number => return,
            // A retry starts again only if a crash has lost the request in progress.
            Ok(index) => {
                if let Some(outcome) = sessions[index].outcome {
                    return self.out.respond(op, outcome, ClientContext::default());
                }
                if self.pending_index(op).is_ok() {
                    return;
                }
            }
        }
        debug_assert!(self.state.disk.sessions.is_sorted_by(|a, b| a.op.client < b.op.client));
        let (key, is_write) = (operation.key(), matches!(operation, Op::Write(..)));
        let required = self.server.servers_needed(is_write, self.state.suspected.len());
        if self.healthy_count(key) < self.quorum(key, required) {
            return self.refuse(op, key);
        }
        let kind = match operation {
            Op::Read(_) => {
                RequestKind::Read { merged: Versions::default(), up_to_date: NodeSet::default() }
            }
            Op::Write(_, value) => {
                self.start_zone_lag(key);
                RequestKind::Write(self.assign_dot(op, key, value, &context.seen(key)))
            }
        };
        self.start_request(op, key, kind);
    }

    /// Handles a replica's acknowledgement of a write. `floor` is that replica's counter for the
    /// key.
    pub(super) fn handle_put_ack(&mut self, from: NodeId, op: OpId, key: Key, floor: u32) {
        self.raise_floor(key, floor);
        if let Ok(index) = self.pending_index(op) {
            let mut pending = self.state.pending.remove(index);
            pending.responders.insert(from);
            self.advance(pending);
        }
    }

    /// Handles a replica's reply to a read.
    pub(super) fn handle_get_reply(&mut self, from: NodeId, op: OpId, versions: &Versions) {
        if let Ok(index) = self.pending_index(op) {
            let mut pending = self.state.pending.remove(index);
            self.merge_reply(&mut pending, from, versions);
            self.advance(pending);
        }
    }

    /// Suspects the replicas that have not replied in time. If the request has time left, it is
    /// sent to fallback replicas. Otherwise it ends. With retransmission, the coordinator repeats
    /// its messages instead.
    pub(super) fn handle_request_timeout(&mut self, timer_id: u16) {
        let found = self.state.pending.iter().position(|pending| pending.timer_id == timer_id);
        let Some(index) = found else { return };
        let mut pending = self.state.pending.remove(index);
        for server in pending.contacted.minus(pending.responders).iter() {
            if self.server.retransmission.is_none() {
                self.suspect(server);
            } else if pending.time_left > Time::ZERO && !self.state.suspected.contains(server) {
                self.send_request(&mut pending, server, None);
            }
        }
        if pending.time_left == Time::ZERO {
            return self.finish_request(&pending);
        }
        self.assign_fallbacks(&mut pending);
        self.set_request_timer(&mut pending);
        self.advance(pending);
    }

    fn pending_index(&self, op: OpId) -> Result<usize, usize> {
        self.state.pending.binary_search_by_key(&op, |pending| pending.op)
    }

    /// Returns the servers that are eligible for a quorum.
    fn eligible(&self, key: Key) -> impl Iterator<Item = NodeId> {
        let all = self.server.servers.into();
        let count =
            if self.server.uses_sloppy_quorum() { all } else { self.server.replication_factor() };
        self.server.preference_list(key).take(count)
    }

    /// Returns the number of servers that are eligible for a quorum and are not suspected.
    fn healthy_count(&self, key: Key) -> usize {
        self.eligible(key).filter(|&node| !self.state.suspected.contains(node)).count()
    }

    /// Returns the number of replies that a request needs now, given the configured R or W.
    fn quorum(&self, key: Key, configured: u8) -> usize {
        match self.server.completion {
            Completion::Downgrading => self.healthy_count(key).max(1).min(configured.into()),
            Completion::Replies | Completion::BlockingRepair => configured.into(),
        }
    }

    /// Returns the lowest counter for a new write: the clock in microseconds with wall-clock
    /// timestamps, and otherwise 0. The clock is capped at half of the counter's range (35
    /// minutes), which leaves room for later writes.
    fn earliest_timestamp(&self) -> u32 {
        match (self.server.conflict, self.server.timestamps) {
            (
                ConflictResolution::LastWriterWins,
                Timestamps::WallClock | Timestamps::PlainWallClock,
            ) => self.out.clock().time.as_us().min((u32::MAX / 2).into()) as u32,
            _ => 0,
        }
    }

    /// Refuses a request without executing it. Probes the suspected owners to detect their
    /// recovery, unless heartbeats do that.
    fn refuse(&mut self, op: OpId, key: Key) {
        // A write that was sent before a crash may have reached some replicas.
        let started = self.session(op).is_some_and(|session| session.write.is_some());
        let suspected = self.state.suspected.intersection(self.eligible(key).collect());
        self.out.explain(Reason::Failed(op, Obstacle::Suspects(suspected)));
        self.complete(op, if started { Outcome::Unknown } else { Outcome::Refused }, None);
        self.note(Note::Refused { op });
        if self.server.has_heartbeats() {
            return;
        }
        for owner in self.server.owners(key).filter(|&node| suspected.contains(node)) {
            self.send(owner, PeerMessage::Get { op, key });
        }
    }

    /// Assigns a dot to a write and stores it before anything is sent. A retry reuses the same dot.
    /// `context` has the writes that the client has seen.
    fn assign_dot(
        &mut self,
        op: OpId,
        key: Key,
        value: Value,
        context: &VersionVector,
    ) -> Versions {
        if let Some(versions) = self.session(op).and_then(|session| session.write.clone()) {
            return versions;
        }
        let conflict = self.server.conflict;
        let earliest = self.earliest_timestamp();
        let disk = &mut self.state.disk;
        let mut versions =
            disk.replicas.get(key).map_or_else(Versions::default, |slot| slot.versions.clone());
        if let Some(seen) = disk.seen.get(key) {
            versions.join(&seen.versions, conflict);
        }
        let me = self.me;
        let owns = self.server.owns(me, key);
        let before = versions.siblings().len();
        let slot = if owns { disk.replicas.slot(key) } else { disk.seen.slot(key) };
        let is_plain = self.server.has_plain_clock();
        let last_counter = if is_plain {
            // Two writes through one coordinator keep their order even within a microsecond.
            let own = versions.siblings().iter().find(|it| it.dot.node == me).map(|it| &it.dot);
            // A write also wins against the values that its client has seen, whatever the clocks say.
            context.dots().iter().chain(own).map(|dot| dot.counter).max().unwrap_or(0)
        } else {
            slot.counter(me).max(versions.counter(me)).max(context.get(me))
        };
        let counter = (last_counter + 1).max(earliest);
        debug_assert!(is_plain || versions.counter(me) < counter, "a dot is assigned once");
        let dot = Dot { node: me, counter };
        if self.server.has_client_context && conflict == ConflictResolution::Siblings {
            versions.write_after(context, Sibling { dot, value });
        } else {
            versions.write(dot, value, conflict);
        }
        let replaced = before + 1 - versions.siblings().len();
        if is_plain {
            slot.versions.join(&versions, conflict);
        } else {
            slot.versions = versions.clone();
        }
        if let Some(session) = self.session(op) {
            session.write = Some(versions.clone());
        }
        if conflict == ConflictResolution::LastWriterWins {
            self.out.explain(Reason::Stamped(value, (counter.into(), me)));
        }
        if replaced > 1 {
            self.note(Note::Merged { key, siblings: replaced as u8 });
        }
        versions
    }

    fn start_request(&mut self, op: OpId, key: Key, kind: RequestKind) {
        debug_assert!(self.pending_index(op).is_err(), "{op} is being coordinated");
        let used =
            |timer_id: &u16| self.state.pending.iter().any(|other| other.timer_id == *timer_id);
        let mut pending = PendingRequest {
            op,
            timer_id: (0..u16::MAX).find(|timer_id| !used(timer_id)).unwrap_or(u16::MAX),
            key,
            kind,
            contacted: NodeSet::default(),
            responders: NodeSet::default(),
            fallbacks: SmallList::default(),
            answered: false,
            time_left: self.server.request_timeout,
        };
        if let Some(timeout) = self.server.read_timeout.filter(|_| !pending.kind.is_write()) {
            pending.time_left = timeout;
        }
        self.ask_fallback_vnodes(&mut pending);
        self.ask_lagging_zone(&mut pending);
        for owner in self.server.owners(key) {
            if self.contacts(owner, &pending.kind) {
                self.send_request(&mut pending, owner, None);
            }
        }
        self.assign_fallbacks(&mut pending);
        self.set_request_timer(&mut pending);
        self.advance(pending);
    }

    /// Sends the request to `to`. If `to` is a fallback replica, `owner` is the owner that it
    /// replaces.
    fn send_request(&mut self, pending: &mut PendingRequest, to: NodeId, owner: Option<NodeId>) {
        let (op, key) = (pending.op, pending.key);
        debug_assert!(to.0 < self.server.servers, "{to} is not a server");
        pending.contacted.insert(to);
        match &pending.kind {
            RequestKind::Read { .. } if to != self.me => {
                self.send(to, PeerMessage::Get { op, key });
            }
            RequestKind::Read { .. } => {
                let versions = self.versions_with_hints(key);
                self.merge_reply(pending, to, &versions);
            }
            RequestKind::Write(versions) | RequestKind::WriteBack(versions) if to != self.me => {
                self.send(to, PeerMessage::Put { op, key, versions: versions.clone(), owner });
            }
            RequestKind::Write(versions) | RequestKind::WriteBack(versions) => {
                // As an owner, this server stored the versions when it assigned the dot or started
                // the write-back. As a fallback replica, it must still store the hint.
                if owner.is_none_or(|owner| self.store_hint(owner, key, versions)) {
                    pending.responders.insert(to);
                }
            }
        }
    }

    /// With a sloppy quorum, sends the request to the next healthy server on the ring in place of
    /// each suspected owner (sec. 4.6).
    fn assign_fallbacks(&mut self, pending: &mut PendingRequest) {
        if !self.server.uses_sloppy_quorum() {
            return;
        }
        let unresponsive = self.state.suspected.minus(pending.responders);
        for owner in self.server.owners(pending.key).filter(|&node| unresponsive.contains(node)) {
            let existing = pending.fallbacks.iter().position(|fallback| fallback.owner == owner);
            if existing
                .is_some_and(|index| !unresponsive.contains(pending.fallbacks[index].replica))
            {
                continue;
            }
            let is_available =
                |node: &NodeId| !pending.contacted.contains(*node) && !unresponsive.contains(*node);
            let Some(next) = self.server.preference_list(pending.key).find(is_available) else {
                return;
            };
            debug_assert!(owner != next, "an owner cannot be its own fallback");
            match existing {
                Some(index) => pending.fallbacks.as_mut_slice()[index].replica = next,
                None => pending.fallbacks.push(Fallback { owner, replica: next }),
            }
            self.send_request(pending, next, Some(owner));
        }
    }

    /// Adds a reply to a read's result, and tracks which replicas hold that whole result.
    fn merge_reply(&mut self, pending: &mut PendingRequest, from: NodeId, reply: &Versions) {
        let RequestKind::Read { merged, up_to_date } = &mut pending.kind else { return };
        if !pending.responders.insert(from) {
            return;
        }
        let is_newer = merged.join(reply, self.server.conflict);
        if is_newer {
            *up_to_date = NodeSet::default();
        }
        debug_assert!(
            up_to_date.minus(pending.responders).is_empty(),
            "an up-to-date replica has replied"
        );
        if merged == reply {
            up_to_date.insert(from);
        }
    }

    /// Returns the time for which a coordinator waits before it acts on a missing reply.
    fn reply_timeout(&self) -> Time {
        self.server.retransmission.unwrap_or(self.server.suspect_after)
    }

    fn set_request_timer(&mut self, pending: &mut PendingRequest) {
        let wait = self.reply_timeout().max(Time::us(1)).min(pending.time_left);
        debug_assert!(wait <= pending.time_left, "the wait must not exceed the request timeout");
        pending.time_left = pending.time_left - wait;
        self.set_timer(Timer::Request(pending.timer_id), wait..=wait);
    }

    /// Starts the write-back of a read that has `required` replies, unless that many replicas
    /// already hold its result.
    fn write_back(&mut self, pending: &mut PendingRequest, required: usize) {
        let RequestKind::Read { merged, up_to_date } = &pending.kind else { return };
        if pending.answered || pending.responders.len() < required || up_to_date.len() >= required {
            return;
        }
        let (merged, up_to_date) = (merged.clone(), *up_to_date);
        self.record_read(pending.key, &merged);
        pending.kind = RequestKind::WriteBack(merged);
        (pending.contacted, pending.responders) = (up_to_date, up_to_date);
        for owner in self.server.owners(pending.key).filter(|&node| !up_to_date.contains(node)) {
            if self.contacts(owner, &pending.kind) {
                self.send_request(pending, owner, None);
            }
        }
        // The timer restarts, so that no replica is suspected before it can acknowledge.
        pending.time_left = pending.time_left.max(self.reply_timeout());
        self.set_request_timer(pending);
    }

    /// Responds to the client once a quorum has replied. Finishes the request if no further reply
    /// is expected, and otherwise returns it to the pending list.
    fn advance(&mut self, mut pending: PendingRequest) {
        let required = self.quorum(pending.key, self.server.required(&pending));
        if self.server.completion != Completion::Replies {
            self.write_back(&mut pending, required);
        }
        if !pending.answered && pending.responders.len() >= required {
            pending.answered = true;
            match &pending.kind {
                RequestKind::Read { merged, .. } => {
                    self.answer_read(&pending, merged, Some(Source::Replies(pending.responders)));
                }
                // The responders of a write-back are not those that supplied the value.
                RequestKind::WriteBack(merged) => self.answer_read(&pending, merged, None),
                RequestKind::Write(versions) => {
                    self.complete(pending.op, Outcome::Written, Some((pending.key, versions)));
                }
            }
        }
        let awaited = pending.contacted.minus(pending.responders).minus(self.state.suspected);
        let uses_late_replies = pending.kind.is_write() || self.server.repairs_in_background;
        if pending.answered && (awaited.is_empty() || !uses_late_replies) {
            return self.finish_request(&pending);
        }
        let index = self.state.pending.partition_point(|other| other.op < pending.op);
        self.state.pending.insert(index, pending);
        debug_assert!(self.state.pending.is_sorted_by(|a, b| a.op < b.op));
    }

    /// Responds to a read with the versions that it has `found`.
    pub(super) fn answer_read(
        &mut self,
        pending: &PendingRequest,
        found: &Versions,
        source: Option<Source>,
    ) {
        let (op, key) = (pending.op, pending.key);
        self.record_read(key, found);
        let (value, siblings) = found.read();
        if let Some(source) = source {
            self.out.explain(Reason::Read(op, value, source));
        }
        if siblings > 1 {
            let mut values = [0; 4];
            // Clients that have no context yet can leave many siblings, and the latest must be
            // among those reported.
            let candidates = if self.server.has_client_context { usize::MAX } else { values.len() };
            for sibling in found.siblings().iter().take(candidates) {
                if let Some(least) = values.iter_mut().min() {
                    *least = sibling.value.max(*least);
                }
            }
            self.note(Note::SiblingsRead { op, values });
        }
        self.complete(op, Outcome::Read(value, siblings), Some((key, found)));
    }

    /// Stops waiting for replies and repairs the replicas. A read sends the newest versions to
    /// stale replicas (sec. 5). A write stores a local hint for each owner that missed it.
    fn finish_request(&mut self, pending: &PendingRequest) {
        self.cancel_timer(Timer::Request(pending.timer_id));
        let key = pending.key;
        debug_assert!(self.pending_index(pending.op).is_err(), "a finished request is not pending");
        if !pending.answered {
            self.out.explain(Reason::Failed(pending.op, self.server.missing_replies(pending)));
            let is_timeout = pending.kind.is_write() || self.server.reports_read_timeouts;
            self.complete(
                pending.op,
                if is_timeout { Outcome::Unknown } else { Outcome::Refused },
                None,
            );
        }
        match &pending.kind {
            RequestKind::Read { merged, up_to_date } => {
                if self.server.read_repair && self.server.repairs_in_background {
                    self.record_read(key, merged);
                    self.repair(key, merged, pending.responders.minus(*up_to_date));
                    self.update_fallback_vnodes(pending, merged);
                }
            }
            // A store with fallback vnodes has no other hints.
            RequestKind::Write(versions) if self.server.fallback_vnodes.is_none() => {
                let missed = |owner: &NodeId| {
                    let fallback =
                        pending.fallbacks.iter().find(|fallback| fallback.owner == *owner);
                    let hinted = fallback
                        .is_some_and(|fallback| pending.responders.contains(fallback.replica));
                    !hinted && !pending.responders.contains(*owner)
                };
                for owner in self.server.owners(key).filter(missed) {
                    self.store_hint(owner, key, versions);
                }
            }
            RequestKind::Write(_) | RequestKind::WriteBack(_) => {}
        }
    }

    fn repair(&mut self, key: Key, newest: &Versions, stale: NodeSet) {
        for owner in self.server.owners(key).filter(|&node| stale.contains(node)) {
            // The local replica has already merged the newest versions.
            if owner != self.me {
                self.send(owner, PeerMessage::Repair { key, versions: newest.clone() });
            }
            self.note(Note::ReadRepaired { key, replica: owner });
        }
    }

    /// Records the result of a read as the context of this coordinator's next write. If read repair
    /// is enabled, an owner merges the result into its own replica.
    fn record_read(&mut self, key: Key, merged: &Versions) {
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

    /// Records the outcome and responds, unless the client has started another operation.
    /// A client that carries a context also receives the context of the `result`.
    fn complete(&mut self, op: OpId, outcome: Outcome, result: Option<(Key, &Versions)>) {
        if let Some(session) = self.session(op) {
            debug_assert!(session.outcome.is_none(), "{op} is answered once");
            session.write = None;
            session.outcome = Some(outcome);
            let context = result
                .filter(|_| self.server.has_client_context)
                .map(|(key, it)| ClientContext::of(key, it));
            self.out.respond(op, outcome, context.unwrap_or_default());
        }
    }
}
