//! `ObservableStore` for Dynamo.
//!
//! A *dot* identifies a write by its coordinator and a counter. A key's versions are its *siblings*
//! (concurrent values) and a *context*, the version vector of the writes that they have seen. Under
//! last-writer-wins, the dot is a timestamp and the context is empty, so [`Lineage`] must remember
//! which value replaced which. No value is written twice, so a value also identifies its write.

mod sketch;
mod trace;

use super::{
    Design, InvariantViolation, MessageKind, NEVER_WRITTEN, Notice, ObservableStore, Role,
    SHOWN_KEY, ServerData, ServerView, Servers, StoreEvent, Write,
};
use crate::cluster::text;
use figure::CueKind;
use i18n::tr;
use machine::{NodeId, NodeSet};
use protocols::store::client::{Key, Op, OpId, Value};
use protocols::store::dynamo::{
    Completion, ConflictResolution, Disk, Dot, Dynamo, Note, PeerMessage, Sibling, State,
    Timestamps, VersionVector, Versions,
};

/// The history variables that detect lost writes: the dot of each write, and the value that the
/// write replaced on the server that created it.
#[derive(Clone, Default)]
pub struct Lineage {
    /// The latest writes, oldest first.
    origins: Vec<WriteOrigin>,
    /// The values of those writes, sorted, so that a binary search recognizes a known write.
    values: Vec<Value>,
    /// The dots seen so far. Only a dot that this vector covers can have been reused.
    dots: VersionVector,
    /// The dots that identify two writes, because a server lost its disk and restarted its counter.
    reused_dots: Vec<(Key, Dot)>,
    /// The value that each server last held for each key.
    last_held: Vec<HeldValue>,
    /// True if the server that is being observed creates [ordered](WriteOrigin::is_ordered) writes.
    creates_ordered: bool,
    /// True if a skewed clock can give an earlier write the higher timestamp.
    has_plain_clock: bool,
}

#[derive(Clone, Copy)]
struct HeldValue {
    node: NodeId,
    key: Key,
    value: Value,
}

#[derive(Clone, Copy)]
struct WriteOrigin {
    value: Value,
    key: Key,
    dot: Dot,
    /// The value that the creating server held before this write.
    replaced: Value,
    /// True if the write has a wall-clock timestamp and a quorum that every read quorum overlaps.
    /// Such writes take effect in timestamp order, so one overwrites another without losing it.
    is_ordered: bool,
}

/// The number of writes that are remembered. An older write is never reported as lost.
const ORIGINS_MAX: usize = 1024;

impl Lineage {
    /// Records a server's versions of a key after a step. A value that appears for the first time
    /// was created on that server.
    fn observe(&mut self, node: NodeId, key: Key, versions: &Versions) {
        let (value, _) = versions.read();
        let entry = self.last_held.iter().position(|held| held.node == node && held.key == key);
        let replaced = entry.map_or(NEVER_WRITTEN, |index| self.last_held[index].value);
        if replaced == value {
            return;
        }
        for sibling in versions.siblings() {
            let (dot, is_ordered) = (sibling.dot, self.creates_ordered);
            self.add(WriteOrigin { value: sibling.value, key, dot, replaced, is_ordered });
        }
        match entry {
            Some(index) => self.last_held[index].value = value,
            None => self.last_held.push(HeldValue { node, key, value }),
        }
    }

    /// Remembers a write unless it is known, and forgets the oldest write if the list is full.
    fn add(&mut self, new: WriteOrigin) {
        let Err(index) = self.values.binary_search(&new.value) else { return };
        self.values.insert(index, new.value);
        if self.origins.len() >= ORIGINS_MAX {
            let oldest = self.origins.remove(0);
            if let Ok(index) = self.values.binary_search(&oldest.value) {
                self.values.remove(index);
            }
        }
        let version = (new.key, new.dot);
        if self.dots.covers(new.dot)
            && self.origins.iter().any(|origin| (origin.key, origin.dot) == version)
        {
            self.reused_dots.push(version);
        }
        self.dots.add(new.dot);
        self.origins.push(new);
    }

    fn origin(&self, value: Value) -> Option<WriteOrigin> {
        self.origins.iter().rev().find(|origin| origin.value == value).copied()
    }

    /// Returns true if the disk still holds the write, or a later write that was made with
    /// knowledge of it.
    pub fn is_on_disk(&self, disk: &Disk, (_, key, value): Write) -> bool {
        let Some(write) = self.origin(value) else { return true };
        let overwrites = |later: &WriteOrigin| {
            later.is_ordered && later.key == key && later.dot.stamp() > write.dot.stamp()
        };
        let mut candidates =
            self.origins.iter().rev().take_while(|it| !self.has_plain_clock || it.value != value);
        disk.stored_versions(key).any(|versions| self.is_in_versions(versions, write))
            || (write.is_ordered && candidates.any(overwrites))
    }

    /// Returns true if `versions` hold the write, or a later write made with knowledge of it.
    fn is_in_versions(&self, versions: &Versions, write: WriteOrigin) -> bool {
        let live = || versions.siblings().iter().map(|sibling| sibling.value);
        if live().any(|value| value == write.value) {
            return true;
        }
        let is_last_writer_wins = versions.context().dots().is_empty();
        // If a dot identifies two writes, a context that covers the dot proves nothing.
        let is_in_context = versions.context().covers(write.dot)
            && !self.reused_dots.contains(&(write.key, write.dot));
        is_in_context
            || (is_last_writer_wins && live().any(|value| self.descends(value, write.value)))
    }

    /// Returns true if `value` replaced `ancestor`, directly or through a chain of writes.
    fn descends(&self, mut value: Value, ancestor: Value) -> bool {
        let Some(ancestor_index) = self.origins.iter().rposition(|origin| origin.value == ancestor)
        else {
            // A forgotten write is never reported as lost.
            return true;
        };
        // A replaced value is older than its replacement, so the search only moves backwards.
        let mut later = &self.origins[ancestor_index + 1..];
        while let Some(index) = later.iter().rposition(|origin| origin.value == value) {
            value = later[index].replaced;
            if value == ancestor {
                return true;
            }
            later = &later[..index];
        }
        false
    }
}

/// The convergence goal: for each key, the join of the versions on all servers that were up when
/// the network healed.
#[derive(Clone)]
pub struct Goal(Vec<(Key, Versions)>);

/// Returns the value that a read of `versions` gives.
fn read_value(versions: &Versions) -> Value {
    let (value, _sibling_count) = versions.read();
    value
}

/// Returns the names for the values of a notice about a key and a server.
fn key_and_server([key, server]: [u32; 2]) -> (String, String) {
    (text::key(key as Key), text::server(server))
}

fn describe_sync(name: &str, [peer, count]: [u32; 2]) -> String {
    tr!(
        "{name} synchronizes {count} key with {peer}, using Merkle trees"
            | "{name} synchronizes {count} keys with {peer}, using Merkle trees" % count,
        peer = text::server(peer),
    )
}

impl ObservableStore for Dynamo {
    type Ghost = Lineage;
    type Goal = Goal;

    fn ghost(&self) -> Lineage {
        Lineage { has_plain_clock: self.has_plain_clock(), ..Lineage::default() }
    }

    fn holds_write(ghost: &Lineage, data: ServerData<'_, Self>, write: Write) -> bool {
        match data {
            ServerData::Up(state) => ghost.is_on_disk(state.disk(), write),
            ServerData::Down(disk) => ghost.is_on_disk(disk, write),
        }
    }

    fn design(&self) -> Design {
        let has_key_owners = self.owners(0).count() < self.servers.into();
        // With a sloppy quorum, any server may store a write as a fallback replica.
        let is_exclusive = has_key_owners && !self.sloppy;
        Design {
            discards_concurrent_writes: self.conflict == ConflictResolution::LastWriterWins,
            has_key_owners,
            exclusive_owners: is_exclusive.then(|| self.owners(SHOWN_KEY).collect()),
            ..Design::default()
        }
    }

    /// Only updates the lineage, because no invariant is checked for Dynamo.
    fn check_invariants(
        &self,
        ghost: &mut Lineage,
        servers: &Servers<'_, Self>,
        node: NodeId,
    ) -> Vec<InvariantViolation> {
        let Some(state) = servers(node) else { return Vec::new() };
        let may_downgrade =
            self.completion == Completion::Downgrading && !state.suspected().is_empty();
        let needed = |is_write| self.servers_needed(is_write, state.suspected().len());
        ghost.creates_ordered = self.conflict == ConflictResolution::LastWriterWins
            && (self.timestamps == Timestamps::WallClock || self.has_heartbeats())
            && !self.sloppy
            && needed(false) + needed(true) > self.n
            && !may_downgrade;
        // A server that has lost its disk no longer knows the values that it held.
        ghost
            .last_held
            .retain(|held| held.node != node || state.known_versions(held.key).is_some());
        // A server can know a key both as an owner and as a coordinator. Observe the join of both.
        for (key, versions) in state.all_known_versions() {
            let mut duplicates =
                state.all_known_versions().filter(|(other, _)| *other == key).skip(1).peekable();
            if duplicates.peek().is_none() {
                ghost.observe(node, key, versions);
                continue;
            }
            let mut joined = versions.clone();
            duplicates.for_each(|(_, more)| _ = joined.join(more, self.conflict));
            ghost.observe(node, key, &joined);
        }
        // A write with a low timestamp replaces nothing, and may never be stored at all.
        let hints =
            state.hints().iter().filter(|_| self.has_heartbeats()).map(|it| (it.key, &it.versions));
        for (key, versions) in
            state.writes_in_progress().chain(hints).filter(|_| self.has_plain_clock())
        {
            for &Sibling { dot, value } in versions.siblings() {
                ghost.add(WriteOrigin {
                    value,
                    key,
                    dot,
                    replaced: NEVER_WRITTEN,
                    is_ordered: false,
                });
            }
        }
        Vec::new()
    }

    fn server_view(state: &State) -> ServerView {
        let hint = state.hints().iter().find(|hint| hint.key == SHOWN_KEY);
        let stored = state.versions(SHOWN_KEY).or(hint.map(|hint| &hint.versions));
        let Some(versions) = stored else { return ServerView::default() };
        let (value, siblings) = versions.read();
        let mut version = match versions.siblings() {
            [last] if versions.context().dots().is_empty() => last.dot.to_string(),
            _ => versions.context().to_string(),
        };
        let mut version_needs_label = !version.is_empty();
        if version_needs_label {
            // Put the version in angle brackets.
            version = format!("\u{27e8}{version}\u{27e9}");
        }
        let mut version_help =
            tr!("the coordinator of this write, and its write counter or timestamp");
        if let (None, Some(hint)) = (state.versions(SHOWN_KEY), hint) {
            version = tr!("hint for {owner}", owner = text::server(hint.owner.0));
            version_needs_label = false;
            version_help = tr!("this value is kept until that replica can be reached");
        }
        ServerView {
            role: Role::Peer,
            has_value: true,
            value,
            siblings,
            version,
            version_needs_label,
            version_help,
            ..ServerView::default()
        }
    }

    fn sibling_values(state: &State) -> Vec<Value> {
        state.versions(SHOWN_KEY).iter().flat_map(|it| it.siblings()).map(|it| it.value).collect()
    }

    fn message_kind(message: &PeerMessage) -> MessageKind {
        match message {
            PeerMessage::Get { .. } => MessageKind::Read,
            PeerMessage::Put { .. } => MessageKind::Write,
            PeerMessage::Got { .. } | PeerMessage::PutAck { .. } => MessageKind::Response,
            PeerMessage::Repair { .. } | PeerMessage::Handoff { .. } => MessageKind::Append,
            PeerMessage::HandoffAck { .. } => MessageKind::Ack,
            PeerMessage::Compare(_) | PeerMessage::Exchange { .. } => MessageKind::Gossip,
            PeerMessage::Heartbeat => MessageKind::Heartbeat,
        }
    }

    fn operation(message: &PeerMessage) -> Option<OpId> {
        match message {
            PeerMessage::Put { op, .. }
            | PeerMessage::PutAck { op, .. }
            | PeerMessage::Get { op, .. }
            | PeerMessage::Got { op, .. } => Some(*op),
            _ => None,
        }
    }

    fn relayed_operation(_: &PeerMessage) -> Option<OpId> {
        None
    }

    fn message_label(message: &PeerMessage) -> String {
        let value = |key: &Key, versions: &Versions| text::assignment(*key, read_value(versions));
        match message {
            PeerMessage::Put { key, versions, owner: None, .. } => {
                text::store_label(*key, read_value(versions))
            }
            PeerMessage::Put { key, versions, owner: Some(owner), .. } => {
                tr!(
                    "keep {value} for {owner}",
                    value = value(key, versions),
                    owner = text::server(owner.0)
                )
            }
            PeerMessage::PutAck { .. } | PeerMessage::HandoffAck { .. } => tr!("stored").to_owned(),
            PeerMessage::Get { key, .. } => text::request_label(Op::Read(*key)),
            PeerMessage::Got { versions, .. } => text::value_label(read_value(versions)),
            PeerMessage::Repair { key, versions } => {
                tr!("repair {value}", value = value(key, versions))
            }
            PeerMessage::Handoff { key, versions } => {
                tr!("hand off {value}", value = value(key, versions))
            }
            PeerMessage::Heartbeat => tr!("heartbeat").to_owned(),
            PeerMessage::Compare(_) => tr!("compare values").to_owned(),
            PeerMessage::Exchange { .. } => tr!("exchange values").to_owned(),
        }
    }

    fn describe_message(message: &PeerMessage) -> String {
        let value = |key: &Key, versions: &Versions| text::register(*key, read_value(versions));
        match message {
            PeerMessage::Put { key, versions, owner: None, .. } => {
                tr!("put {value}", value = value(key, versions))
            }
            PeerMessage::Put { key, versions, owner: Some(owner), .. } => {
                let (value, owner) = (value(key, versions), text::server(owner.0));
                tr!("put {value} as a hint for {owner}")
            }
            PeerMessage::PutAck { key, .. } => tr!("stored {key}", key = text::key(*key)),
            PeerMessage::Get { key, .. } => tr!("get {key}", key = text::key(*key)),
            PeerMessage::Got { versions, .. } => tr!("has {value}", value = read_value(versions)),
            PeerMessage::Repair { key, versions } => {
                tr!("repair {value}", value = value(key, versions))
            }
            PeerMessage::Handoff { key, versions } => {
                tr!("hand off {value}", value = value(key, versions))
            }
            PeerMessage::HandoffAck { key, .. } => {
                tr!("handoff of {key} stored", key = text::key(*key))
            }
            PeerMessage::Heartbeat => tr!("heartbeat").to_owned(),
            PeerMessage::Compare(hashes) => {
                tr!("compare {count} hash" | "compare {count} hashes" % hashes.len())
            }
            PeerMessage::Exchange { entries, .. } => {
                tr!("exchange {count} key" | "exchange {count} keys" % entries.len())
            }
        }
    }

    fn siblings(note: &Note) -> Option<(OpId, [Value; 4])> {
        if let Note::SiblingsRead { op, values } = note { Some((*op, *values)) } else { None }
    }

    fn event_kind(note: &Note) -> Option<StoreEvent> {
        let notice = |kind, first: u8, second: u8, wording| {
            Notice::new(kind, [first.into(), second.into()], wording)
        };
        Some(StoreEvent::Routine(match *note {
            Note::Suspected { server } => {
                return Some(StoreEvent::Notable(notice(
                    CueKind::Suspicion,
                    server.0,
                    0,
                    |name, [peer, _]| tr!("{name} suspects {peer}", peer = text::server(peer)),
                )));
            }
            Note::SiblingsFound { key, siblings } => {
                notice(CueKind::Siblings, key, siblings, |name, [key, count]| {
                    let key = text::key(key as Key);
                    tr!("{name} holds {count} conflicting value of {key}"
                        | "{name} holds {count} conflicting values of {key}" % count)
                })
            }
            Note::Merged { key, siblings } => {
                notice(CueKind::Merge, key, siblings, |name, [key, count]| {
                    let key = text::key(key as Key);
                    tr!("{name} replaces {count} value of {key}"
                        | "{name} replaces {count} values of {key}" % count)
                })
            }
            Note::ReadRepaired { key, replica } => {
                notice(CueKind::ReadRepair, key, replica.0, |name, values| {
                    let (key, peer) = key_and_server(values);
                    tr!("{name} repairs {key} at {peer}")
                })
            }
            Note::HintStored { owner, key } => {
                notice(CueKind::Hint, key, owner.0, |name, values| {
                    let (key, peer) = key_and_server(values);
                    tr!("{name} stores a hint of {key} for {peer}")
                })
            }
            Note::HintRefused { owner, .. } => {
                notice(CueKind::HintRefused, owner.0, 0, |name, [peer, _]| {
                    tr!("{name} has no room for a hint for {peer}", peer = text::server(peer))
                })
            }
            Note::HandedOff { owner, key } => {
                notice(CueKind::Handoff, key, owner.0, |name, values| {
                    let (key, peer) = key_and_server(values);
                    tr!("{name} hands off {key} to {peer}")
                })
            }
            Note::AntiEntropySynced { partner, keys } => {
                notice(CueKind::AntiEntropy, partner.0, keys, describe_sync)
            }
            Note::CounterLost { key, .. } => {
                notice(CueKind::CounterLost, key, 0, |name, [key, _]| {
                    let key = text::key(key as Key);
                    tr!("{name} has lost its disk and reused version numbers of {key}")
                })
            }
            Note::SiblingsRead { .. } | Note::Unsuspected { .. } | Note::Refused { .. } => {
                return None;
            }
        }))
    }

    fn fact(note: &Note) -> Option<figure::Fact> {
        let Note::Suspected { server } = note else { return None };
        Some(diagram_kit::facts::suspicion(true, server))
    }

    fn convergence_goal(&self, servers: &Servers<'_, Self>) -> Goal {
        let mut goals: Vec<(Key, Versions)> = Vec::new();
        for node in NodeSet::first(self.servers.into()).iter() {
            let Some(state) = servers(node) else { continue };
            for (key, versions) in state.disk().all_stored_versions() {
                match goals.iter_mut().find(|(other, _)| *other == key) {
                    Some((_, joined)) => _ = joined.join(versions, self.conflict),
                    None => goals.push((key, versions.clone())),
                }
            }
        }
        Goal(goals)
    }

    fn has_converged(&self, goal: &Goal, servers: &Servers<'_, Self>) -> bool {
        let newest = |versions: &Versions| {
            versions.siblings().iter().map(|sibling| sibling.dot.stamp()).max()
        };
        goal.0.iter().all(|(key, target)| {
            self.owners(*key).filter_map(servers).all(|state| {
                let Some(versions) = state.versions(*key) else { return false };
                match self.conflict {
                    ConflictResolution::Siblings => versions.context().descends(target.context()),
                    ConflictResolution::LastWriterWins => newest(versions) >= newest(target),
                }
            })
        })
    }
}
