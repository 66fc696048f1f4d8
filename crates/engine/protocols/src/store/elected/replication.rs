//! Runs Raft, replicates the timestamps of its entries, and applies and compacts the log.

use super::{Acknowledgement, Elected, Header, PeerMessage, ReadData, Step, Timer};
use crate::store::client::{OpId, Outcome, Server, ServerEffects, ServerEvent};
use crate::store::raft::{self, Append, Command, Index, Message, Raft};
use crate::store::reason::Reason;
use machine::{NodeId, NodeSet, Time};
use std::ops::RangeInclusive;

/// The number of entries that one compaction removes. At least as many visible entries remain.
const COMPACTION_BATCH: Index = 32;

type RaftCall<'a> = dyn FnMut(&Raft, &mut raft::State, &mut dyn ServerEffects<Raft>) + 'a;

impl Elected {
    /// Returns the index up to which a server may apply its log.
    pub(super) fn applicable(&self, raft: &raft::State) -> Index {
        if self.read_data == ReadData::Uncommitted {
            raft.last_index()
        } else {
            raft.commit_index()
        }
    }
}

impl Step<'_> {
    /// Calls Raft, stamps a leader's new entries, and sends Raft's messages with the time `sent`.
    pub(super) fn with_raft(&mut self, sent: Time, call: &mut RaftCall) {
        let state = &mut *self.state;
        let (was_leader, old_base) = (state.raft.is_leader(), state.raft.log().base());
        let mut adapter = EffectsAdapter { out: self.out, sent: Vec::new() };
        call(&self.server.raft, &mut state.raft, &mut adapter);
        let (messages, last) = (adapter.sent, state.raft.last_index());
        // Raft may have installed a snapshot without compacting the entries that it covers.
        state.raft.compact_to(0);
        let base = state.raft.log().base();
        state.timestamps.drain(..state.timestamps.len().min((base - old_base) as usize));
        (state.applied, state.released) = (state.applied.max(base), state.released.max(base));
        // A leader appends at most one entry. A follower gets its timestamps in `adopt`.
        let previous = state.timestamps.last().copied().unwrap_or_default();
        state.timestamps.resize((last - base) as usize + 1, state.now.max(previous + Time::us(1)));
        for (to, mut message) in messages {
            let mut timestamps = Vec::new();
            match &mut message {
                Message::Append(Append { prev, entries, .. }) => {
                    for index in *prev..*prev + entries.as_slice().len() as Index {
                        timestamps.push(state.timestamp(index + 1));
                    }
                }
                Message::InstallSnapshot { .. } => timestamps.push(state.timestamp(base)),
                // Committed entries match the leader's, so a rollback need not fetch them again.
                Message::Rejected { prev, hint, .. } if state.raft.commit_index() < *prev => {
                    *hint = state.raft.commit_index().max(*hint);
                }
                _ => {}
            }
            let header =
                Header { sent, timestamps, closed: state.closed, released: state.released };
            self.out.send(to, PeerMessage::Raft(message, Box::new(header)));
        }
        if state.raft.is_leader() && !was_leader {
            self.on_elected();
        }
    }

    pub(super) fn step_raft(&mut self, event: ServerEvent<Raft>, sent: Time) {
        let mut event = Some(event);
        self.with_raft(sent, &mut |raft, state, out| {
            if let Some(event) = event.take() {
                raft.step(state.me(), state, event, out);
            }
        });
    }

    /// Sends a heartbeat to every follower, if this server leads.
    pub(super) fn send_heartbeats(&mut self) {
        if self.state.raft.is_leader() {
            self.with_raft(self.state.now, &mut |raft, state, out| raft.confirm(state, out));
        }
    }

    /// Appends a write or an empty entry to the leader's log, and returns its index.
    pub(super) fn append(&mut self, write: Option<Command>) -> Index {
        self.with_raft(self.state.now, &mut |raft, state, out| match write {
            Some(write) => raft.replicate(state, write, out),
            None => _ = raft.append_no_op(state, out),
        });
        let index = self.state.raft.last_index();
        if let Acknowledgement::InMemory(interval) = self.server.acknowledgement
            && self.state.unsynced.is_none()
        {
            self.state.unsynced = Some(index);
            self.set_timer(Timer::Sync, interval);
        }
        self.apply();
        index
    }

    pub(super) fn on_raft_message(&mut self, from: NodeId, message: Message, header: &Header) {
        let now = self.state.now;
        let is_current = message.term() == Some(self.state.raft.term());
        let peer = &mut self.state.peers[from.index()];
        match &message {
            Message::Append(append) => {
                self.step_raft(ServerEvent::Peer(from, message.clone()), header.sent);
                self.adopt(append, header);
                return self.retransmit(from);
            }
            Message::InstallSnapshot { snapshot, .. } => {
                let index = snapshot.index;
                self.step_raft(ServerEvent::Peer(from, message), header.sent);
                if self.state.raft.log().base() == index {
                    self.state.timestamps[0] = header.timestamps[0];
                }
                return self.grant_lease(header);
            }
            Message::RequestVote(_) | Message::RequestPreVote(_) => {
                if self.ignores_candidates() {
                    return;
                }
                // Raft would deny a pre-vote while this timer is running.
                self.step_raft(ServerEvent::Timeout(raft::Timer::Lease), now);
            }
            Message::Vote { .. } if is_current => peer.heard = now,
            // A log mismatch still recognizes the leader. A `prev` of 0 rejects its term instead.
            Message::Appended { .. } | Message::Rejected { prev: 1.., .. } if is_current => {
                (peer.heard, peer.confirmed) = (now, peer.confirmed.max(header.sent));
                self.retransmit(from);
            }
            _ => {}
        }
        self.step_raft(ServerEvent::Peer(from, message), now);
    }

    fn grant_lease(&mut self, header: &Header) {
        if let Some(lease) = self.server.lease {
            self.state.promised = self.state.promised.max(header.sent + lease);
        }
    }

    /// Takes over the header of an append that Raft has just handled.
    fn adopt(&mut self, append: &Append, header: &Header) {
        if append.term != self.state.raft.term() {
            return;
        }
        self.grant_lease(header);
        let state = &mut *self.state;
        for (offset, entry) in append.entries.as_slice().iter().enumerate() {
            let (log, index) = (state.raft.log(), append.prev + 1 + offset as Index);
            if log.term_at(index) == Some(entry.term) {
                state.timestamps[(index - log.base()) as usize] = header.timestamps[offset];
            }
        }
        if state.raft.commit_index() >= append.commit {
            state.closed = state.closed.max(header.closed);
        }
        state.released = state.released.max(header.released);
        // The earlier report may have been lost.
        if state.applied > header.released {
            self.report_applied();
        }
    }

    /// Applies a leader's own entries, or starts to apply a batch of other entries.
    pub(super) fn apply(&mut self) {
        let (server, state) = (self.server, &mut *self.state);
        let target = server.applicable(&state.raft);
        let are_own = state.raft.is_leader() && state.applied + 1 >= state.raft.term_start();
        if are_own || server.apply_delay == Time::ZERO || target <= state.applied {
            state.applied = target;
        } else if state.applying.is_none() {
            state.applying = Some(target);
            self.out.set_timer(Timer::Apply, server.apply_delay..=server.apply_delay);
        }
        state.visible = state.applied;
        let Acknowledgement::AppliedByGroup(timeout) = server.acknowledgement else { return };
        if state.is_open() {
            let silent = state.silent_for(timeout);
            let expelled = if silent.len() <= server.spare() { silent } else { NodeSet::default() };
            while state.released < state.applied
                && state.peers_where(&|it| it.applied <= state.released).minus(expelled).is_empty()
            {
                state.released += 1;
            }
        }
        state.visible = state.applied.min(state.released);
    }

    /// Compacts the oldest entries, once no new read can ask for an earlier state.
    pub(super) fn compact(&mut self) {
        let state = &*self.state;
        let index = state.raft.log().base() + COMPACTION_BATCH;
        let is_needed = matches!(self.server.read_data, ReadData::Past { staleness, .. }
            if state.timestamp(index) + staleness >= state.closed);
        if !is_needed && index + COMPACTION_BATCH <= state.visible.min(state.raft.commit_index()) {
            self.with_raft(state.now, &mut |_, raft, _| raft.compact_to(index));
        }
    }

    pub(super) fn finish_batch(&mut self) {
        self.state.applied = self.state.applied.max(self.state.applying.take().unwrap_or(0));
        self.report_applied();
    }

    fn report_applied(&mut self) {
        if let Acknowledgement::AppliedByGroup(_) = self.server.acknowledgement
            && let Some(leader) = self.state.raft.leader().filter(|leader| *leader != self.me)
        {
            self.out.send(leader, PeerMessage::Applied(self.state.applied));
        }
    }
}

/// The adapter for Raft's effects. It holds back messages until their headers are known.
pub(super) struct EffectsAdapter<'a> {
    pub out: &'a mut dyn ServerEffects<Elected>,
    pub sent: Vec<(NodeId, Message)>,
}

impl ServerEffects<Raft> for EffectsAdapter<'_> {
    fn send(&mut self, to: NodeId, message: Message) {
        self.sent.push((to, message));
    }

    fn respond(&mut self, _: OpId, _: Outcome, (): ()) {
        debug_assert!(false, "Raft receives no requests");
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
        self.out.note(note);
    }

    fn explain(&mut self, reason: Reason) {
        self.out.explain(reason);
    }
}
