//! A client, which passes through the phases of one transaction. A phase is one round of requests,
//! and is skipped if it has none. Only `Think` waits for a timer instead.

use super::{
    CommitRequest, Isolation, Items, KEYS, Message, Note, SEQUENCER, Transactions, Version,
};
use machine::{Effects, Event, NodeId};

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
enum Phase {
    #[default]
    Idle,
    Begin,
    Read,
    Fetch,
    Think,
    Prepare,
    Commit,
    Done,
}

/// The state of a client.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Client {
    phase: Phase,
    /// The unanswered requests of the phase, with their receivers.
    pending: Vec<(NodeId, Message)>,
    read_version: u32,
    /// The version that was read of each key.
    seen: [Version; KEYS.len()],
}

impl Client {
    pub(super) fn step(
        &mut self,
        store: &Transactions,
        me: NodeId,
        event: &Event<Transactions>,
        out: &mut Effects<Transactions>,
    ) {
        if let Event::Message { from, msg } = event {
            self.receive(*from, msg, out);
            if !self.pending.is_empty() || self.phase == Phase::Think {
                return;
            }
        }
        while self.pending.is_empty() {
            if self.phase == Phase::Done {
                return out.cancel_timer(());
            }
            self.phase = self.begin_next_phase(store, me, out);
            if self.phase == Phase::Think {
                return out.set_timer((), store.think..=store.think);
            }
        }
        for (to, request) in &self.pending {
            out.send(*to, request.clone());
        }
        out.set_timer((), store.retry..=store.retry);
    }

    /// Takes a reply, unless it answers a request of an earlier phase.
    fn receive(&mut self, from: NodeId, reply: &Message, out: &mut Effects<Transactions>) {
        let Some(index) = self.pending.iter().position(|(to, _)| *to == from) else { return };
        match (&self.pending[index].1, reply) {
            (Message::Begin, Message::ReadVersion(number)) => self.read_version = *number,
            (Message::Fetch(number), Message::Value(version)) if version.number != *number => {
                return;
            }
            (
                Message::ReadLatest | Message::ReadAt(_) | Message::Fetch(_),
                Message::Value(version),
            ) => {
                self.seen[from.index()] = *version;
            }
            (Message::Commit(_), Message::Resolved(_, Some(key))) => {
                self.phase = Phase::Done;
                out.note(Note::Aborted(*key));
            }
            (Message::Commit(_), Message::Resolved(_, None))
            | (Message::Prepare(_), Message::Prepared)
            | (Message::Publish(_), Message::Published) => {}
            _ => return,
        }
        self.pending.remove(index);
    }

    fn begin_next_phase(
        &mut self,
        store: &Transactions,
        me: NodeId,
        out: &mut Effects<Transactions>,
    ) -> Phase {
        let ((_, program), read_version) = (store.client(me), self.read_version);
        let (reads, has_sequencer) = (program.reads(), store.isolation >= Isolation::Snapshot);
        let values: Items =
            reads.iter().map(|key| (*key, self.seen[usize::from(*key)].value)).collect();
        let writes = program.writes(&values);
        match self.phase {
            Phase::Idle => {
                out.note(Note::Began);
                self.pending.extend(has_sequencer.then_some((SEQUENCER, Message::Begin)));
                Phase::Begin
            }
            Phase::Begin => {
                let read =
                    if has_sequencer { Message::ReadAt(read_version) } else { Message::ReadLatest };
                self.pending.extend(reads.iter().map(|key| (NodeId(*key), read.clone())));
                Phase::Read
            }
            Phase::Read => {
                for key in reads {
                    let [own, other] = [key, 1 - key].map(|it| self.seen[usize::from(it)]);
                    if other.has_sibling && other.number > own.number {
                        out.note(Note::Missed(key));
                        self.pending.push((NodeId(key), Message::Fetch(other.number)));
                    }
                }
                Phase::Fetch
            }
            Phase::Fetch if !values.is_empty() => {
                out.note(Note::Read(values));
                if writes.is_empty() { Phase::Commit } else { Phase::Think }
            }
            Phase::Fetch | Phase::Think => {
                if store.isolation == Isolation::ReadAtomic {
                    self.write(store, me, &writes, Message::Prepare);
                }
                out.note(Note::Writing(writes));
                Phase::Prepare
            }
            Phase::Prepare if has_sequencer => {
                let request = CommitRequest { client: me, read_version, reads, writes };
                self.pending.push((SEQUENCER, Message::Commit(request)));
                Phase::Commit
            }
            Phase::Prepare => {
                self.write(store, me, &writes, Message::Publish);
                Phase::Commit
            }
            Phase::Commit | Phase::Done => {
                out.note(Note::Committed);
                Phase::Done
            }
        }
    }

    /// Adds a request to the shard of each written key.
    fn write(
        &mut self,
        store: &Transactions,
        me: NodeId,
        writes: &Items,
        request: fn(Version) -> Message,
    ) {
        // A Lamport timestamp: it is unique, and higher than every version that was read.
        let clients = store.clients.len() as u32;
        let newest = self.seen[0].max(self.seen[1]).number;
        let number = (newest / clients + 1) * clients + u32::from(me.0) % clients;
        let has_sibling = store.isolation == Isolation::ReadAtomic && writes.len() > 1;
        for &(key, value) in writes {
            self.pending.push((NodeId(key), request(Version { number, value, has_sibling })));
        }
    }
}
