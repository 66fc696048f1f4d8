//! Anti-entropy. Two servers periodically compare the keys that they both own, one level of a
//! Merkle tree at a time, and exchange the versions that differ (DeCandia et al. 2007, sec. 4.7).
//!
//! The exchange is stateless: a server answers each message from its current data.

use super::StepContext;
use super::merkle::{Branch, LEAVES, Tree};
use super::version::Versions;
use super::{Note, PeerMessage, Timer};
use crate::store::client::Key;
use machine::{NodeId, Time, stable_hash};

impl StepContext<'_> {
    /// Restarts the anti-entropy timer, with jitter so that the servers do not synchronize.
    pub(super) fn set_anti_entropy_timer(&mut self) {
        if let Some(interval) = self.server.anti_entropy.filter(|_| self.server.partner_count() > 0)
        {
            let half = Time::us(interval.as_us() / 2);
            self.set_timer(Timer::AntiEntropy, half..=interval + half);
        }
    }

    /// Requests a random choice of partner for the next anti-entropy round.
    pub(super) fn handle_anti_entropy_timeout(&mut self) {
        self.set_anti_entropy_timer();
        self.out.choose(self.server.partner_count().into());
    }

    /// Sends the hash of the Merkle root to the chosen partner.
    pub(super) fn start_anti_entropy(&mut self, choice: u32) {
        let partner = self.server.partner(self.me, choice);
        debug_assert!(partner != self.me && partner.0 < self.server.servers);
        let root = (Branch::ROOT, self.shared_tree(partner).hash(Branch::ROOT));
        self.send(partner, PeerMessage::Compare(Box::new([root])));
    }

    /// Compares a partner's hashes with the local tree. Replies with the children's hashes for
    /// inner nodes that differ, and with the versions for leaves that differ. Sends nothing if all
    /// hashes match.
    pub(super) fn handle_compare(&mut self, from: NodeId, theirs: &[(Branch, u64)]) {
        let tree = self.shared_tree(from);
        let (leaves, inner): (Vec<_>, Vec<_>) =
            tree.differing(theirs).partition(|branch| branch.level == LEAVES);
        if !inner.is_empty() {
            self.send(from, PeerMessage::Compare(tree.expand(inner.into_iter())));
        }
        if !leaves.is_empty() {
            let entry = |key| (key, self.state.versions(key).cloned().unwrap_or_default());
            let entries = leaves.into_iter().map(|leaf| entry(leaf.index)).collect();
            self.send(from, PeerMessage::Exchange { entries, answer: true });
        }
    }

    /// Merges a partner's versions of the keys that differ. If `wants_reply` is true, replies with
    /// the versions that the partner lacks.
    pub(super) fn handle_exchange(
        &mut self,
        from: NodeId,
        theirs: &[(Key, Versions)],
        wants_reply: bool,
    ) {
        let mut newer = Vec::new();
        for (key, versions) in theirs {
            debug_assert!(self.server.owns(from, *key), "{from} does not own key {key}");
            self.join(*key, versions);
            // After the join, the local versions differ only if they include more than the
            // partner's.
            let mine = self.state.versions(*key);
            if let Some(mine) = mine.filter(|mine| *mine != versions) {
                newer.push((*key, mine.clone()));
            }
        }
        if wants_reply {
            self.note(Note::AntiEntropySynced { partner: from, keys: theirs.len() as u8 });
            if !newer.is_empty() {
                self.send(from, PeerMessage::Exchange { entries: newer.into(), answer: false });
            }
        }
    }

    /// Builds the Merkle tree over the keys that this server and `partner` both own.
    fn shared_tree(&self, partner: NodeId) -> Tree {
        let common = self
            .state
            .disk
            .replicas
            .0
            .iter()
            .filter(|slot| self.server.owns(partner, slot.key) && !slot.versions.is_empty());
        common.map(|slot| (slot.key, stable_hash(&slot.versions))).collect()
    }
}
