//! The database, which serves requests, stores its log and replicates it.

use super::{
    Confirmation, Message, Note, Occasion, Shipment, State, Status, Step, Storage, Supervised,
    Timer, Waiting,
};
use crate::store::client::admission::{Admission, admit};
use crate::store::client::{Op, OpId, Outcome};
use crate::store::isr::{Entry, Offset};
use crate::store::reason::{Obstacle, Reason, Source};
use machine::{NodeId, NodeSet};

impl State {
    /// Returns the number of the primary's entries that a standby has acknowledged.
    pub(super) fn copied(&self, standby: NodeId) -> Offset {
        let Status { timeline, end, .. } = self.peers[standby.index()].status;
        if timeline == self.status.timeline { end } else { 0 }
    }
}

impl Supervised {
    /// Returns the condition for which the write that ends at `offset` must still wait, if any.
    pub(super) fn obstacle_at(&self, state: &State, offset: Offset) -> Option<Obstacle> {
        let primary = state.status.record.primary;
        let mut missing = NodeSet::default();
        let needed = match (self.confirmation, state.awaited) {
            (Confirmation::Copies(count), _) => {
                missing = self.members().without(primary);
                count.into()
            }
            (Confirmation::Standby, Some(standby)) if standby != primary => {
                missing.insert(standby);
                1
            }
            // A primary that is named as its own standby waits forever.
            (Confirmation::Standby, awaited) => usize::from(awaited.is_some() || self.is_strict()),
        };
        let Some(spare) = missing.len().checked_sub(needed) else {
            return Some(Obstacle::TooFewInSync);
        };
        for standby in missing.iter() {
            if state.copied(standby) >= offset {
                missing.remove(standby);
            }
        }
        (missing.len() > spare).then_some(Obstacle::TooFewReplies(missing, spare as u8))
    }
}

impl Step<'_> {
    /// Passes a client's request to the server that this machine considers suitable.
    pub(super) fn route(&mut self, id: OpId, op: Op) {
        let status = self.state.status;
        let target = match op {
            Op::Read(_) if self.server.reads_at_standby && status.is_primary => {
                self.responsive(&|it| !it.is_primary).iter().next()
            }
            Op::Read(_) if self.server.reads_at_standby => Some(self.me),
            _ => Some(status.record.primary),
        };
        match target {
            Some(target) if target == self.me => self.execute(id, op, target),
            Some(target) => self.out.send(target, Message::Forward(id, op)),
            None => self.refuse(id, Obstacle::TooFewInSync, self.me),
        }
    }

    /// Returns the reason why this database does not take a request, if there is one.
    fn refusal(&self, op: Op, home: NodeId) -> Option<Obstacle> {
        let (state, is_read) = (&*self.state, matches!(op, Op::Read(_)));
        if is_read && self.server.reads_at_standby {
            return (!state.is_open).then_some(Obstacle::NoLeader(0));
        }
        if !state.status.is_primary {
            return Some(if home == self.me { Obstacle::NoLeader(0) } else { Obstacle::NotLeader });
        }
        let max_lag = self.server.max_lag.filter(|_| !is_read)?;
        let has_standby = self.server.members().without(self.me).iter().any(|standby| {
            let peer = &state.peers[standby.index()];
            peer.silence <= max_lag && peer.status.timeline == state.status.timeline
        });
        (!has_standby).then_some(Obstacle::TooFewInSync)
    }

    pub(super) fn execute(&mut self, id: OpId, op: Op, home: NodeId) {
        let refusal = self.refusal(op, home);
        let Op::Write(key, value) = op else {
            if let Some(obstacle) = refusal {
                return self.refuse(id, obstacle, home);
            }
            let value = self.state.log.value(op.key(), self.state.visible);
            self.out.explain(Reason::Read(id, value, Source::Local));
            return self.reply(id, Outcome::Read(value, 1), home);
        };
        match admit(&mut self.state.admissions, id, refusal.is_none()) {
            Admission::Pass => {}
            Admission::Refuse => {
                return self.refuse(id, refusal.unwrap_or(Obstacle::NotLeader), home);
            }
            Admission::Ignore => return,
        }
        let offset = if let Some(earlier) = self.state.log.find(id) {
            earlier.offset
        } else {
            self.append(Entry { epoch: self.state.status.record.epoch, id, key, value });
            self.ship_to_all();
            self.state.status.end
        };
        self.state.waiting.retain(|write| write.id.client != id.client);
        self.state.waiting.push(Waiting { id, home, offset });
    }

    fn refuse(&mut self, id: OpId, obstacle: Obstacle, home: NodeId) {
        self.out.explain(Reason::Failed(id, obstacle));
        self.reply(id, Outcome::Refused, home);
    }

    /// Answers a client through its home server.
    pub(super) fn reply(&mut self, id: OpId, outcome: Outcome, home: NodeId) {
        if home == self.me {
            self.out.respond(id, outcome, ());
        } else {
            self.out.send(home, Message::Relay(id, outcome));
        }
    }

    /// Shows and confirms the writes that enough standbys have.
    pub(super) fn confirm_writes(&mut self) {
        let (server, state) = (self.server, &mut *self.state);
        let hides_writes = state.status.is_primary && server.confirmation == Confirmation::Standby;
        while state.visible < state.status.end
            && !(hides_writes && server.obstacle_at(state, state.visible + 1).is_some())
        {
            state.visible += 1;
        }
        for write in std::mem::take(&mut state.waiting) {
            if server.obstacle_at(self.state, write.offset).is_some() {
                self.state.waiting.push(write);
            } else {
                self.reply(write.id, Outcome::Written, write.home);
            }
        }
    }

    fn append(&mut self, entry: Entry) {
        self.state.log.0.push(entry);
        self.state.status.end += 1;
        self.flush();
    }

    /// Stores the log, if that is due.
    fn flush(&mut self) {
        let state = &mut *self.state;
        match (self.server.storage, state.status.is_primary) {
            (Storage::Immediate, _) | (Storage::BeforeShipping(_), false) => {}
            (Storage::BeforeShipping(interval) | Storage::Background(interval), _)
                if !state.is_flush_pending =>
            {
                state.is_flush_pending = true;
                self.out.set_timer(Timer::Flush, interval..=interval);
            }
            _ => return,
        }
        state.stored = state.status.end;
    }

    pub(super) fn on_flush(&mut self) {
        self.state.is_flush_pending = false;
        if self.state.stored == self.state.status.end {
            return;
        }
        self.flush();
        if self.state.status.is_primary && matches!(self.server.storage, Storage::BeforeShipping(_))
        {
            self.ship_to_all();
        }
    }

    fn ship_to_all(&mut self) {
        for standby in self.server.members().without(self.me).iter() {
            self.ship(standby, false);
        }
    }

    /// Sends a standby the entries that it lacks, if this server is the primary.
    pub(super) fn catch_up(&mut self, standby: NodeId) {
        if self.state.status.is_primary {
            self.ship(standby, true);
        }
    }

    fn ship(&mut self, standby: NodeId, is_catch_up: bool) {
        let state = &*self.state;
        let Status { timeline, end, .. } = state.status;
        let waits_for_disk = matches!(self.server.storage, Storage::BeforeShipping(_));
        let (after, end) = (state.copied(standby), if waits_for_disk { state.stored } else { end });
        if after < end || state.peers[standby.index()].status.timeline != timeline {
            let entries = state.log.entries()[after as usize..end as usize].to_vec();
            self.out
                .send(standby, Message::Ship(Shipment { timeline, after, entries, is_catch_up }));
        }
    }

    /// Appends the entries that continue the log. The log of a later timeline replaces it.
    pub(super) fn on_shipment(&mut self, from: NodeId, shipment: &Shipment) {
        let (state, Shipment { timeline, after, entries, .. }) = (&mut *self.state, shipment);
        let record = state.status.record;
        if (from, timeline.0) != (record.primary, record.epoch) || *timeline < state.status.timeline
        {
            return;
        }
        if *timeline > state.status.timeline {
            // Only a standby that has lost its disk is sent a later part of an unknown timeline.
            if *after > 0 {
                return;
            }
            let pairs = state.log.entries().iter().zip(entries);
            let shared = pairs.take_while(|(own, new)| own == new).count() as Offset;
            if shared < state.status.end {
                self.out.note(Note::Truncated(state.status.end - shared));
            }
            state.log.0.truncate(shared as usize);
            (state.status.timeline, state.status.end) = (*timeline, shared);
            (state.stored, state.visible) = (state.stored.min(shared), shared);
        }
        if let Some(known) = state.status.end.checked_sub(*after) {
            for entry in entries.iter().skip(known as usize) {
                self.append(*entry);
            }
        }
        self.report(from, Occasion::Ack);
    }
}
