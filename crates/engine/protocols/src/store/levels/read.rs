//! Read handling, including the condition that a read waits for at each level.
//!
//! A read is queued at the server that will answer it: the client's home replica, or the leader.
//! After every step, `serve_reads` answers the queued reads that have become ready.

use super::{EffectsAdapter, Level, Levels, LevelsEffects, PeerMessage, SessionToken, State};
use crate::store::client::{Key, OpId, Outcome};
use crate::store::raft::LeaseNote;
use crate::store::raft::{Index, Note};
use crate::store::reason::{Obstacle, Reason, Source};
use machine::{NodeId, NodeSet};

/// A read that is waiting to be served.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct Read {
    id: OpId,
    key: Key,
    /// The recipient of the outcome: the client or its home replica.
    reply_to: NodeId,
    /// The log position that the server must reach.
    min_position: Index,
    /// The log position to read at, or `None` for the latest state.
    position: Option<Index>,
    /// The earliest confirmation that allows the read. For bounded staleness it is a poll that the
    /// leader must answer. For `ReadIndex` it is a round that a majority must acknowledge.
    confirmation: u32,
}

impl Level {
    /// Returns true if a home replica forwards reads to the leader.
    fn reads_at_leader(self) -> bool {
        matches!(self, Self::Primary | Self::Lease | Self::ReadIndex | Self::Log)
    }
}

impl Levels {
    /// Handles a client's read, which carries its session token.
    pub(super) fn on_read(
        &self,
        state: &mut State,
        (id, key, token): (OpId, Key, SessionToken),
        out: &mut LevelsEffects,
    ) {
        let reply_to = id.client;
        if self.level.reads_at_leader() {
            return match state.raft.leader() {
                None => {
                    out.explain(Reason::Failed(id, self.raft.no_leader(&state.raft)));
                    out.respond(id, Outcome::Refused, SessionToken::default());
                }
                Some(leader) if leader == state.raft.me() => {
                    self.read_at_leader(state, (reply_to, id, key), out);
                }
                Some(leader) => out.send(leader, PeerMessage::Read(id, key)),
            };
        }
        let confirmation = self.oldest_fresh_poll(state);
        // Later reads of a snapshot use the position of its first read. Snapshot 0 means none.
        let same_snapshot = token.snapshot > 0 && token.snapshot == self.snapshot_number(id);
        let read = Read {
            id,
            key,
            reply_to,
            min_position: token.position,
            position: same_snapshot.then_some(token.position),
            confirmation,
        };
        let refuses = matches!(self.level, Level::Bounded { refuses: true, .. });
        if refuses && !self.is_ready(state, &read) {
            out.explain(Reason::Failed(id, Obstacle::Unconfirmed));
            return out.respond(id, Outcome::Refused, SessionToken::default());
        }
        state.enqueue_read(read);
    }

    /// Queues a read at the leader, or refuses it if this server is not the leader.
    pub(super) fn read_at_leader(
        &self,
        state: &mut State,
        (reply_to, id, key): (NodeId, OpId, Key),
        out: &mut LevelsEffects,
    ) {
        debug_assert!(self.level.reads_at_leader() && id.client != state.raft.me());
        if !state.raft.is_leader() {
            out.explain(Reason::Failed(id, Obstacle::NotLeader));
            return self.reply(state, (reply_to, id), (Outcome::Refused, 0), out);
        }
        let mut adapter = EffectsAdapter { out, replies: Vec::new() };
        // A leader knows all earlier commits only once it has committed an entry of its own term.
        let mut min_position = state.raft.commit_index().max(state.raft.term_start());
        match self.level {
            Level::Log => min_position = self.raft.append_no_op(&mut state.raft, &mut adapter),
            // Each read starts its own heartbeat round. Sharing rounds, as plain Raft does, could
            // make a read wait for two of them.
            Level::ReadIndex => self.raft.confirm(&mut state.raft, &mut adapter),
            _ => {}
        }
        state.enqueue_read(Read {
            id,
            key,
            reply_to,
            min_position,
            position: None,
            confirmation: state.current_round(),
        });
    }

    /// Answers the reads that are ready. A deposed leader refuses its waiting reads, which is safe
    /// because they had no effect.
    pub(super) fn serve_reads(&self, state: &mut State, out: &mut LevelsEffects) {
        state.freshness.advance(state.raft.commit_index());
        if !state.raft.is_leader() {
            state.acked_rounds.clear();
        }
        let deposed = self.level.reads_at_leader() && !state.raft.is_leader();
        let mut reads = std::mem::take(&mut state.reads);
        reads.retain(|read| {
            if !deposed && !self.is_ready(state, read) {
                return true;
            }
            if self.level == Level::Lease && !deposed {
                out.note(Note::Lease(LeaseNote::Read(state.raft.term(), read.id)));
            }
            let position = read.position.unwrap_or_else(|| self.position(state));
            // There is also no value if the position has been compacted.
            let value = if deposed { None } else { state.raft.value_at(read.key, position) };
            out.explain(match value {
                Some(value) if read.position.is_some() => {
                    Reason::Read(read.id, value, Source::Snapshot)
                }
                Some(value) => Reason::Read(read.id, value, Source::Local),
                None if deposed => Reason::Failed(read.id, Obstacle::SteppedDown),
                None => Reason::Failed(read.id, Obstacle::Compacted),
            });
            let outcome = value.map_or(Outcome::Refused, |value| Outcome::Read(value, 1));
            self.reply(state, (read.reply_to, read.id), (outcome, position), out);
            false
        });
        state.reads = reads;
    }

    /// Returns the condition for which a queued read is waiting.
    pub(super) fn read_obstacle(&self, state: &State, id: OpId) -> Option<Obstacle> {
        let read = state.reads.iter().find(|read| read.id == id)?;
        let (raft, spare) = (&state.raft, self.raft.servers - self.raft.quorum() as u8);
        Some(match self.level {
            _ if raft.is_leader() && raft.commit_index() < read.min_position => {
                Obstacle::TooFewReplies(raft.lacking(read.min_position).without(raft.me()), spare)
            }
            _ if self.position(state) < read.min_position => Obstacle::Behind,
            Level::Lease => Obstacle::NoLease,
            Level::ReadIndex => {
                let rounds = (0..).map(NodeId).zip(&state.acked_rounds);
                let confirmed = rounds.filter(|(_, round)| **round >= read.confirmation);
                let others = NodeSet::first(self.raft.servers.into()).without(raft.me());
                Obstacle::TooFewReplies(
                    others.minus(confirmed.map(|(node, _)| node).collect()),
                    spare,
                )
            }
            _ => Obstacle::Unconfirmed,
        })
    }

    fn is_ready(&self, state: &State, read: &Read) -> bool {
        self.position(state) >= read.min_position
            && match self.level {
                Level::Lease => self.holds_lease(state),
                Level::ReadIndex => self.is_round_acknowledged(state, read.confirmation),
                Level::Bounded { .. } => {
                    state.freshness.covers(read.confirmation) || self.holds_lease(state)
                }
                _ => true,
            }
    }
}

impl State {
    /// Queues a read in place of the client's earlier one. A client has one operation at a time, so
    /// the earlier read was abandoned or is being retried.
    fn enqueue_read(&mut self, read: Read) {
        self.reads.retain(|other| other.id.client != read.id.client);
        self.reads.push(read);
        debug_assert!(self.reads.len() <= machine::NODES_MAX, "at most one read per client");
    }
}
