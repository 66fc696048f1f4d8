//! The Raft log. It holds the entries after a *base* index, up to which it has been compacted. Each
//! entry has a *digest*: a checksum of the whole log up to that entry.

use super::{AdminRequest, Index, Members, Term};
use crate::store::client::{Key, OpId, Value};
use std::fmt::Debug;
use std::hash::Hash;

/// One entry of the log.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Entry<C = Command> {
    /// The term of the leader that created the entry.
    pub term: Term,
    /// The command, or `None` for a no-op such as the first entry of a leader's term (thesis 6.4).
    pub command: Option<C>,
    /// The membership change, if the entry is one (thesis 4.1). Such an entry has no command.
    pub change: Option<AdminRequest>,
}

/// A write by a client; reads do not go through the log.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Command {
    /// The client operation.
    pub id: OpId,
    /// The register.
    pub key: Key,
    /// The value to write.
    pub value: Value,
}

/// A command that can be stored in a log entry.
pub trait LogCommand: Copy + Eq + Ord + Hash + Debug {
    /// Returns the id of the client operation.
    fn id(&self) -> OpId;
    /// Returns two words that represent the whole command in the log's checksum.
    fn digest_input(&self) -> [u64; 2];
}

impl LogCommand for Command {
    fn id(&self) -> OpId {
        self.id
    }

    fn digest_input(&self) -> [u64; 2] {
        let Self { id, key, value } = *self;
        // The operation number takes bits 0 to 31, the key the next 8, and the client the next 8.
        let header = u64::from(id.client.0) << 40 | u64::from(key) << 32 | u64::from(id.number);
        [header + 1, u64::from(value)]
    }
}

/// The entries of a message. The common case of a single entry needs no allocation.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Entries<C = Command> {
    /// No entries, as in a heartbeat.
    None,
    /// One entry.
    One(Entry<C>),
    /// At least two entries.
    Many(Box<[Entry<C>]>),
}

impl<C> Entries<C> {
    /// Returns the entries in order.
    #[must_use]
    pub fn as_slice(&self) -> &[Entry<C>] {
        match self {
            Self::None => &[],
            Self::One(entry) => std::slice::from_ref(entry),
            Self::Many(entries) => entries,
        }
    }
}

/// A log whose oldest entries may have been dropped (thesis 5).
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Log<C = Command> {
    base: LogPosition,
    /// `slots[i]` holds the entry with the index `base.index + 1 + i`.
    slots: Vec<Slot<C>>,
}

/// Creates an empty log.
impl<C> Default for Log<C> {
    fn default() -> Self {
        Self { base: LogPosition::default(), slots: Vec::new() }
    }
}

/// A position in a log, with the term, checksum and configuration that later entries build on.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct LogPosition {
    pub(super) index: Index,
    pub(super) term: Term,
    pub(super) digest: u64,
    pub(super) members: Members,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Slot<C> {
    entry: Entry<C>,
    digest: u64,
    /// The configuration as of this entry.
    members: Members,
}

impl<C: LogCommand> Log<C> {
    /// Returns the index just before the first retained entry.
    #[must_use]
    pub fn base(&self) -> Index {
        self.base.index
    }

    /// Returns the index of the last entry.
    #[must_use]
    pub fn last_index(&self) -> Index {
        self.base.index + self.slots.len() as Index
    }

    /// Returns the term of the last entry, or 0 if the log is empty.
    #[must_use]
    pub fn last_term(&self) -> Term {
        self.slots.last().map_or(self.base.term, |slot| slot.entry.term)
    }

    /// Returns the term of the entry at `index`, if it is known.
    #[must_use]
    pub fn term_at(&self, index: Index) -> Option<Term> {
        if index == self.base.index {
            return Some(self.base.term);
        }
        self.slot(index).map(|slot| slot.entry.term)
    }

    /// Returns a checksum of all entries up to `index`, if it is known. The protocol does not
    /// depend on the checksum. It lets a checker compare two log prefixes in one step.
    #[must_use]
    pub fn digest_at(&self, index: Index) -> Option<u64> {
        if index == self.base.index {
            return Some(self.base.digest);
        }
        self.slot(index).map(|slot| slot.digest)
    }

    /// Returns the configuration as of `index`, which is between the base and the last entry.
    pub(super) fn members_at(&self, index: Index) -> Members {
        self.slot(index).map_or(self.base.members, |slot| slot.members)
    }

    /// Sets the configuration that applies before the first entry.
    pub(super) fn set_initial_members(&mut self, members: Members) {
        if self.base.index == 0 {
            self.base.members = members;
        }
    }

    /// Returns the entry at `index`, if the log still holds it.
    #[must_use]
    pub fn entry(&self, index: Index) -> Option<Entry<C>> {
        self.slot(index).map(|slot| slot.entry)
    }

    /// Returns the index and term of each retained entry.
    pub fn terms(&self) -> impl Iterator<Item = (Index, Term)> + '_ {
        (self.base.index + 1..).zip(&self.slots).map(|(index, slot)| (index, slot.entry.term))
    }

    /// Returns true if a retained entry holds the command of this operation.
    pub(super) fn contains_command(&self, id: OpId) -> bool {
        let has_id = |slot: &Slot<C>| slot.entry.command.is_some_and(|command| command.id() == id);
        self.slots.iter().rev().any(has_id)
    }

    pub(super) fn push(&mut self, entry: Entry<C>) {
        let previous = self.slots.last().map_or(self.base.digest, |slot| slot.digest);
        let members = self.members_at(self.last_index());
        let members = entry.change.map_or(members, |change| members.after(change));
        self.slots.push(Slot { entry, digest: extend_digest(previous, entry), members });
    }

    /// Returns up to `limit` entries, starting at index `first`.
    pub(super) fn entries(&self, first: Index, limit: u32) -> Entries<C> {
        let start = (first - self.base.index - 1) as usize;
        let slots = self.slots.get(start..).unwrap_or_default();
        match &slots[..slots.len().min(limit.max(1) as usize)] {
            [] => Entries::None,
            [slot] => Entries::One(slot.entry),
            slots => Entries::Many(slots.iter().map(|slot| slot.entry).collect()),
        }
    }

    /// Deletes the entry at `first` and all later entries.
    pub(super) fn truncate(&mut self, first: Index) {
        debug_assert!(
            (self.base.index + 1..=self.last_index()).contains(&first),
            "no entry {first}"
        );
        self.slots.truncate((first - self.base.index - 1) as usize);
    }

    /// Discards all entries up to and including `index`, which must be in the log.
    pub(super) fn compact(&mut self, index: Index) {
        let Some(slot) = self.slot(index) else { return };
        let Slot { entry, digest, members } = *slot;
        let base = LogPosition { index, term: entry.term, digest, members };
        let last = self.last_index();
        self.slots.drain(..(index - self.base.index) as usize);
        self.base = base;
        debug_assert_eq!(self.last_index(), last, "compaction renumbers nothing");
    }

    /// Discards all entries and restarts the log after `base`.
    pub(super) fn reset(&mut self, base: LogPosition) {
        debug_assert!(base.index >= self.base.index, "the base must not decrease");
        self.slots.clear();
        self.base = base;
    }

    fn slot(&self, index: Index) -> Option<&Slot<C>> {
        self.slots.get((index.checked_sub(self.base.index + 1)?) as usize)
    }
}

/// Returns the checksum that results from appending `entry` to a log with checksum `previous`.
fn extend_digest<C: LogCommand>(previous: u64, entry: Entry<C>) -> u64 {
    const MULTIPLIER: u64 = 0x9E37_79B9_7F4A_7C15; // 2^64 divided by the golden ratio.
    const SALT: u64 = 0x5851_F42D_4C95_7F2D;
    let mix = |sum: u64, word: u64| (sum.rotate_left(23) ^ word).wrapping_mul(MULTIPLIER);
    let change = u64::from(entry.change.map_or(0, AdminRequest::code));
    let change_and_term = (change << 32) | u64::from(entry.term);
    let mut sum = mix(previous ^ SALT, change_and_term);
    if let Some(command) = entry.command {
        sum = command.digest_input().into_iter().fold(sum, mix);
    }
    // Multiplication mixes only upwards, so the high half is folded into the low half.
    sum ^ (sum >> 32)
}
