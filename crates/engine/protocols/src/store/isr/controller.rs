//! The controller, which registers replicas, records the in-sync set and elects leaders.
//!
//! The controller's *metadata* names the leader and two sets of replicas. The *in-sync* replicas
//! must store an entry before it is committed. The *eligible* replicas have left the in-sync set,
//! but still hold every committed entry, so they can be elected safely.
//!
//! Each heartbeat carries the replica's *incarnation*, which increases when it loses its disk.

use super::{Heartbeat, Message, Note, SESSION_BEATS, Step};
use machine::{NodeId, NodeSet, Time};

impl Step<'_> {
    /// Registers the sender, applies the in-sync set that it proposes, and replies with the
    /// metadata.
    pub(super) fn on_heartbeat(&mut self, from: NodeId, heartbeat: Heartbeat) {
        let Heartbeat { incarnation, sent, version, proposal } = heartbeat;
        let metadata = self.state.disk.metadata;
        let registered = self.state.disk.incarnations[from.index()];
        let is_old_incarnation = registered.is_some_and(|latest| incarnation < latest);
        // A replica can be ahead only of a controller that has lost its disk.
        if version > metadata.version || is_old_incarnation {
            return;
        }
        self.state.last_heartbeat[from.index()] = self.now();
        self.state.disk.incarnations[from.index()] = Some(incarnation);
        if !metadata.is_log_created() {
            self.create_log();
        } else if registered != Some(incarnation) {
            self.forget(from);
        } else if let Some(in_sync) = proposal.filter(|_| version == metadata.version) {
            debug_assert!(metadata.leader == Some(from), "only the leader proposes a set");
            self.record_in_sync(in_sync);
        }
        self.review_replicas(metadata.version, from);
        self.out.send(
            from,
            Message::Metadata { incarnation, sent, metadata: self.state.disk.metadata },
        );
    }

    /// Returns the replicas whose sessions have not expired.
    fn alive(&self) -> NodeSet {
        let usual = self.server.heartbeat * SESSION_BEATS;
        let (timeout, now) = (self.server.kraft.map_or(usual, |kraft| kraft.session), self.now());
        let is_alive =
            |replica: &NodeId| now < self.state.last_heartbeat[replica.index()] + timeout;
        self.server.replicas().iter().filter(is_alive).collect()
    }

    /// Replaces a dead leader. In KRaft mode, it also removes dead followers from the set, and
    /// announces any version after `announced` to the live replicas other than `informed`.
    pub(super) fn review_replicas(&mut self, announced: u32, informed: NodeId) {
        let alive = self.alive();
        self.replace_dead_leader(alive);
        if self.server.kraft.is_none() {
            return;
        }
        let in_sync = self.state.disk.metadata.in_sync;
        if !in_sync.minus(alive).is_empty() {
            self.record_in_sync(in_sync.intersection(alive));
        }
        let metadata = self.state.disk.metadata;
        for replica in alive.without(informed).iter().filter(|_| metadata.version > announced) {
            let incarnation = self.state.disk.incarnations[replica.index()].unwrap_or_default();
            self.out.send(replica, Message::Metadata { incarnation, sent: Time::ZERO, metadata });
        }
    }

    /// Starts the first epoch once every replica has registered with an empty log.
    fn create_log(&mut self) {
        let replicas = self.server.replicas();
        if replicas.iter().all(|replica| self.state.disk.incarnations[replica.index()].is_some()) {
            self.start_epoch(Some(self.server.first_leader), false);
            self.record_in_sync(replicas);
        }
    }

    /// Removes a replica that has lost its disk from both sets. The new version also invalidates
    /// any proposal that relies on the contents of the lost disk.
    fn forget(&mut self, replica: NodeId) {
        self.record_in_sync(self.state.disk.metadata.in_sync.without(replica));
        self.state.disk.metadata.eligible.remove(replica);
    }

    /// Elects a leader unless the current one is alive and in the set. The candidates are the live
    /// members of the set, then the eligible replicas, and in an unclean election all replicas.
    fn replace_dead_leader(&mut self, alive: NodeSet) {
        let metadata = self.state.disk.metadata;
        let mut in_sync = metadata.in_sync.intersection(alive);
        let has_live_leader = metadata.leader.is_some_and(|leader| in_sync.contains(leader));
        if !metadata.is_log_created() || has_live_leader {
            return;
        }
        let eligible = metadata.eligible.intersection(alive);
        let clean_candidate = in_sync.iter().next().or(eligible.iter().next());
        let unclean_candidate = alive.iter().next().filter(|_| self.server.unclean_election);
        let leader = clean_candidate.or(unclean_candidate);
        if leader.is_none() && metadata.leader.is_none() {
            return;
        }
        let unclean = leader != clean_candidate;
        self.start_epoch(leader, unclean);
        if let Some(leader) = leader {
            in_sync.insert(leader);
        }
        self.record_in_sync(in_sync);
        if unclean {
            // The new leader's log now defines which entries are committed.
            self.state.disk.metadata.eligible = NodeSet::default();
        }
    }

    fn start_epoch(&mut self, leader: Option<NodeId>, unclean: bool) {
        let metadata = &mut self.state.disk.metadata;
        metadata.leader = leader;
        metadata.epoch += 1;
        let epoch = metadata.epoch;
        let note = leader.map_or(Note::Offline, |leader| Note::Elected { leader, epoch, unclean });
        self.out.note(note);
    }

    /// Records an in-sync set in a new version of the metadata.
    fn record_in_sync(&mut self, in_sync: NodeSet) {
        let metadata = &mut self.state.disk.metadata;
        metadata.eligible = if self.server.can_commit(in_sync) {
            // Commits can proceed, so a replica outside the set may miss committed entries.
            NodeSet::default()
        } else {
            // A set below its minimum size commits nothing, so the replicas that leave it keep
            // every committed entry (Kafka's KIP-966).
            metadata.eligible.union(metadata.in_sync).minus(in_sync)
        };
        metadata.version += 1;
        if std::mem::replace(&mut metadata.in_sync, in_sync) != in_sync {
            self.out.note(Note::InSync(in_sync));
        }
    }
}
