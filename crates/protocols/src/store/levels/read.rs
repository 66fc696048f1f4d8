//! Read handling, including the condition that a read waits for at each level.

use super::{EffectsAdapter, Level, Levels, LevelsEffects, PeerMessage, SessionToken, State};
use crate::store::client::{Key, OpId, Outcome};
use crate::store::raft::LeaseNote;
use crate::store::raft::{Index, Note};
use machine::NodeId;

/// A read that is waiting to be served.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct Read {
    id: OpId,
    key: Key,
    /// The recipient of the outcome: the client or its home replica.
    via: NodeId,
    /// The log position that the server must reach.
    after: Index,
    /// The log position to read at, or `None` for the latest state.
    at: Option<Index>,
    /// The earliest confirmation that allows the read. For bounded staleness it is a poll that the
    /// leader must answer. For `ReadIndex` it is a round that a majority must acknowledge.
    question: u32,
}

impl Level {
    /// Whether a home replica passes reads on to the leader.
    fn asks_leader(self) -> bool {
        matches!(self, Self::Primary | Self::Lease | Self::ReadIndex | Self::Log)
    }
}

impl Levels {
    /// A client that has seen this much reads.
    pub(super) fn request(
        &self,
        state: &mut State,
        (id, key, seen): (OpId, Key, SessionToken),
        out: &mut LevelsEffects,
    ) {
        let via = id.client;
        if self.level.asks_leader() {
            return match state.raft.leader() {
                None => out.respond(id, Outcome::Refused, SessionToken::default()),
                Some(leader) if leader == state.raft.me() => self.lead(state, (via, id, key), out),
                Some(leader) => out.send(leader, PeerMessage::Read(id, key)),
            };
        }
        let question = self.oldest_question(state);
        let same = seen.snapshot > 0 && seen.snapshot == self.snapshot(id);
        let read = Read { id, key, via, after: seen.at, at: same.then_some(seen.at), question };
        let refuses = matches!(self.level, Level::Bounded { refuses: true, .. });
        if refuses && !self.is_ready(state, &read) {
            return out.respond(id, Outcome::Refused, SessionToken::default());
        }
        state.wait(read);
    }

    /// The leader reads.
    pub(super) fn lead(
        &self,
        state: &mut State,
        (via, id, key): (NodeId, OpId, Key),
        out: &mut LevelsEffects,
    ) {
        debug_assert!(self.level.asks_leader() && id.client != state.raft.me());
        if !state.raft.is_leader() {
            return self.reply(state, (via, id), (Outcome::Refused, 0), out);
        }
        let mut part = EffectsAdapter { out, replies: Vec::new() };
        let mut after = state.raft.commit_index().max(state.raft.term_start());
        match self.level {
            Level::Log => after = self.raft.mark(&mut state.raft, &mut part),
            // Reads do not share rounds, as they do in Raft: that would have them wait for two.
            Level::ReadIndex => self.raft.confirm(&mut state.raft, &mut part),
            _ => {}
        }
        state.wait(Read { id, key, via, after, at: None, question: state.raft.round() + 1 });
    }

    /// Answers all reads that need not wait any more. Those of a leader that was deposed are refused: they
    /// had no effect.
    pub(super) fn serve(&self, state: &mut State, out: &mut LevelsEffects) {
        state.freshness.reach(state.raft.commit_index());
        if !state.raft.is_leader() {
            state.answered.clear();
        }
        let deposed = self.level.asks_leader() && !state.raft.is_leader();
        let mut reads = std::mem::take(&mut state.reads);
        reads.retain(|read| {
            if !deposed && !self.is_ready(state, read) {
                return true;
            }
            if self.level == Level::Lease && !deposed {
                out.note(Note::Lease(LeaseNote::Read(state.raft.term(), read.id)));
            }
            let at = read.at.unwrap_or_else(|| self.position(state));
            let value = if deposed { None } else { state.raft.value_at(read.key, at) };
            let outcome = value.map_or(Outcome::Refused, |value| Outcome::Read(value, 1));
            self.reply(state, (read.via, read.id), (outcome, at), out);
            false
        });
        state.reads = reads;
    }

    fn is_ready(&self, state: &State, read: &Read) -> bool {
        self.position(state) >= read.after
            && match self.level {
                Level::Lease => self.holds_lease(state),
                Level::ReadIndex => self.is_answered(state, read.question),
                Level::Bounded { .. } => {
                    state.freshness.covers(read.question) || self.holds_lease(state)
                }
                _ => true,
            }
    }
}

impl State {
    /// A client waits for one operation at a time: what it asked before, it has given up or asks again.
    fn wait(&mut self, read: Read) {
        self.reads.retain(|other| other.id.client != read.id.client);
        self.reads.push(read);
        debug_assert!(self.reads.len() <= machine::NODES_MAX, "one read a client");
    }
}
