//! The leader, which appends writes, answers fetches, advances the high watermark and proposes
//! changes to the in-sync set.
//!
//! The *high watermark* is the number of committed entries, which all in-sync replicas store. A
//! follower's fetch names the end of its log, and so acknowledges all entries before that. Only the
//! controller changes the in-sync set. The leader sends it one *proposal* at a time, in heartbeats.

use super::{Acks, Disk, Entry, Fetch, Message, Offset, Position, Step};
use crate::store::client::{Op, OpId, Outcome};
use crate::store::reason::{Obstacle, Reason, Source};
use machine::{NodeId, NodeSet, Time};

/// The largest number of entries in one message.
const BATCH_MAX: usize = 500;

/// The state that a leader keeps in memory for one epoch.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Leadership {
    /// The length of the log when the leader took office. An earlier leader may have committed all
    /// of these entries, although the high watermark does not show it yet.
    inherited: Offset,
    /// The progress of each server, by id.
    followers: Vec<Progress>,
    /// The writes that await their commit, in the order of their offsets.
    uncommitted: Vec<PendingWrite>,
}

/// A write that is acknowledged when the high watermark reaches `offset`.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct PendingWrite {
    offset: Offset,
    id: OpId,
    /// The server that relays the response to the client.
    home: NodeId,
}

/// The leader's knowledge of one follower.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
struct Progress {
    /// The newest version of the metadata that the follower has reported.
    version: u32,
    /// The number of the leader's entries that the follower has stored.
    stored: Offset,
    /// The last time as of which the follower is known to have all of the leader's entries.
    caught_up: Time,
    /// An earlier length of the leader's log. Under steady load a follower never reaches the end of
    /// the log, so its lag is measured against this target.
    target: Offset,
    /// The time at which the log had the length `target`.
    target_time: Time,
    /// The position of a fetch that is waiting for new entries (a long poll).
    waiting: Option<Position>,
}

impl Leadership {
    /// Returns the in-sync replicas that have not fetched a write that awaits its commit.
    pub(super) fn awaited_followers(&self, disk: &Disk, id: OpId) -> Option<NodeSet> {
        let offset = self.uncommitted.iter().find(|write| write.id == id)?.offset;
        let members = disk.metadata.in_sync.union(disk.proposal.unwrap_or_default());
        Some(
            members
                .iter()
                .filter(|member| self.followers[member.index()].stored < offset)
                .collect(),
        )
    }
}

impl Step<'_> {
    /// Becomes the leader or a follower, as the metadata says.
    pub(super) fn assume_role(&mut self) {
        let now = self.now();
        let inherited = self.state.disk.log.end().offset;
        let start =
            Progress { caught_up: now, target: inherited, target_time: now, ..Progress::default() };
        let leads = self.state.disk.metadata.leader == Some(self.me);
        let ended = self.state.leadership.take().filter(|_| !leads);
        for write in ended.iter().flat_map(|it| &it.uncommitted) {
            self.out.explain(Reason::Failed(write.id, Obstacle::SteppedDown));
            if self.server.kraft.is_some() {
                self.reply(write.id, Outcome::Unknown, write.home);
            }
        }
        self.state.leadership = leads.then(|| Leadership {
            inherited,
            followers: vec![start; self.server.servers.into()],
            uncommitted: Vec::new(),
        });
    }

    /// Executes a request that the server `home` received from its client.
    pub(super) fn execute(&mut self, id: OpId, op: Op, home: NodeId) {
        let now = self.now();
        let (disk, leadership) = (&mut self.state.disk, &mut self.state.leadership);
        let (key, value) = match op {
            Op::Write(key, value) => (key, value),
            Op::Read(key) => {
                let committed = disk.high_watermark;
                // The lease rules out a newer leader. The high watermark must also cover the
                // entries that earlier leaders may have committed.
                let obstacle = match leadership {
                    None => Obstacle::NotLeader,
                    Some(_) if self.server.kraft.is_none() && now >= self.state.lease_end => {
                        Obstacle::NoLease
                    }
                    Some(leader) if committed < leader.inherited => Obstacle::Behind,
                    Some(_) => {
                        let value = disk.log.value(key, committed);
                        self.out.explain(Reason::Read(id, value, Source::Local));
                        return self.reply(id, Outcome::Read(value, 1), home);
                    }
                };
                self.out.explain(Reason::Failed(id, obstacle));
                return self.reply(id, Outcome::Refused, home);
            }
        };
        let Some(leadership) = leadership else {
            return self.out.explain(Reason::Failed(id, Obstacle::NotLeader));
        };
        // Like Kafka's idempotent producer, a client appends each write once and in order.
        let last = disk.log.0.iter().rfind(|entry| entry.id.client == id.client);
        match last.map_or(0, |entry| entry.id.number) {
            number if number > id.number => return,
            number if number == id.number => {}
            _ => disk.log.0.push(Entry { epoch: disk.metadata.epoch, id, key, value }),
        }
        match self.server.acks {
            Acks::All => leadership.uncommitted.push(PendingWrite {
                offset: disk.log.end().offset,
                id,
                home,
            }),
            Acks::Leader => self.reply(id, Outcome::Written, home),
        }
        self.commit();
        self.server.replicas().iter().for_each(|follower| self.answer_fetch(follower, false));
    }

    /// Records a follower's progress, proposes it for the in-sync set if it has caught up, and
    /// answers its fetch.
    pub(super) fn on_fetch(&mut self, from: NodeId, fetch: Fetch) {
        let Fetch { epoch, after, .. } = fetch;
        let now = self.now();
        let disk = &mut self.state.disk;
        let leadership = self.state.leadership.as_mut();
        let Some(leadership) = leadership.filter(|_| epoch == disk.metadata.epoch) else { return };
        if !disk.log.has_prefix(after) {
            let shared = disk.log.end_of_epoch(after.epoch);
            return self.out.send(from, Message::Diverged { epoch, after, shared });
        }
        let progress = &mut leadership.followers[from.index()];
        let end = disk.log.end().offset;
        // A fetch with older metadata may describe a disk that has since been lost.
        if fetch.version < progress.version {
            return;
        }
        progress.version = fetch.version;
        progress.stored = after.offset;
        progress.waiting = Some(after);
        if after.offset >= progress.target {
            progress.caught_up = if after.offset == end { now } else { progress.target_time };
            (progress.target, progress.target_time) = (end, now);
        }
        // A member can be elected, so it must hold every entry that may be committed.
        let may_join = fetch.version == disk.metadata.version
            && after.offset >= disk.high_watermark.max(leadership.inherited)
            && now <= progress.caught_up + self.server.max_lag;
        let mut in_sync = disk.metadata.in_sync;
        if may_join && disk.proposal.is_none() && in_sync.insert(from) {
            disk.proposal = Some(in_sync);
            self.send_heartbeat();
        }
        self.commit();
        let has_stale_watermark = fetch.high_watermark < self.state.disk.high_watermark;
        self.answer_fetch(from, has_stale_watermark);
    }

    /// Answers a follower's waiting fetch if there are new entries. With `even_if_empty`, it sends
    /// the high watermark in any case, and the fetch keeps waiting for entries.
    fn answer_fetch(&mut self, follower: NodeId, even_if_empty: bool) {
        let (disk, Some(leadership)) = (&self.state.disk, &mut self.state.leadership) else {
            return;
        };
        let waiting = &mut leadership.followers[follower.index()].waiting;
        let Some(after) = *waiting else { return };
        let new = &disk.log.0[after.offset as usize..];
        if !new.is_empty() {
            *waiting = None;
        } else if !even_if_empty {
            return;
        }
        let (epoch, high_watermark) = (disk.metadata.epoch, disk.high_watermark);
        let entries = new[..new.len().min(BATCH_MAX)].to_vec();
        self.out.send(follower, Message::Entries { epoch, after, entries, high_watermark });
    }

    /// Advances the high watermark, and acknowledges the writes below it.
    ///
    /// While a proposal is unanswered, the controller may have recorded either set. An entry must
    /// therefore reach the members of both.
    pub(super) fn commit(&mut self) {
        let (disk, Some(leadership)) = (&mut self.state.disk, &mut self.state.leadership) else {
            return;
        };
        if self.server.can_commit(disk.metadata.in_sync) {
            let members = disk.metadata.in_sync.union(disk.proposal.unwrap_or_default());
            let followers = members.without(self.me).iter();
            let stored = followers.map(|follower| leadership.followers[follower.index()].stored);
            let everywhere = stored.fold(disk.log.end().offset, Offset::min);
            disk.high_watermark = disk.high_watermark.max(everywhere);
        }
        let count =
            leadership.uncommitted.partition_point(|write| write.offset <= disk.high_watermark);
        let committed: Vec<_> = leadership.uncommitted.drain(..count).collect();
        for PendingWrite { id, home, .. } in committed {
            self.reply(id, Outcome::Written, home);
        }
    }

    /// Proposes to remove the followers that lag. The next heartbeat carries the proposal.
    pub(super) fn review_in_sync_set(&mut self) {
        let now = self.now();
        let (disk, Some(leadership)) = (&mut self.state.disk, &self.state.leadership) else {
            return;
        };
        let keeps_up = |replica: &NodeId| {
            let caught_up = leadership.followers[replica.index()].caught_up;
            *replica == self.me || now <= caught_up + self.server.max_lag
        };
        let in_sync = disk.metadata.in_sync.iter().filter(keeps_up).collect();
        if disk.proposal.is_none() && in_sync != disk.metadata.in_sync {
            disk.proposal = Some(in_sync);
        }
    }
}
