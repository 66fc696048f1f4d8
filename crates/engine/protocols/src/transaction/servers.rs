//! The shards, the sequencer and the resolver. A repeated request has no second effect.

use super::{CommitRequest, Isolation, KEYS, Message, RESOLVER, Transactions, Version};
use crate::store::client::Key;
use machine::{Effects, NodeId};

/// The server of one key.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Shard {
    /// The latest published version.
    pub latest: Version,
    /// The prepared versions, or the versions from the resolver's log.
    versions: Vec<Version>,
    /// The commit version up to which the shard has that log.
    applied: u32,
    /// The clients whose snapshots are newer than `applied`, with their read versions.
    waiting: Vec<(NodeId, u32)>,
}

impl Shard {
    fn value_at(&self, number: u32) -> Message {
        let visible = self.versions.iter().filter(|it| it.number <= number);
        Message::Value(visible.max().copied().unwrap_or_default())
    }

    pub(super) fn receive(&mut self, from: NodeId, msg: Message, out: &mut Effects<Transactions>) {
        match msg {
            Message::ReadLatest => out.send(from, Message::Value(self.latest)),
            Message::ReadAt(number) if self.waiting.contains(&(from, number)) => {
                out.send(RESOLVER, Message::Pull);
            }
            Message::ReadAt(number) if number > self.applied => self.waiting.push((from, number)),
            Message::ReadAt(number) | Message::Fetch(number) => {
                out.send(from, self.value_at(number));
            }
            Message::Prepare(version) => {
                if !self.versions.contains(&version) {
                    self.versions.push(version);
                }
                out.send(from, Message::Prepared);
            }
            Message::Publish(version) => {
                self.latest = self.latest.max(version);
                out.send(from, Message::Published);
            }
            Message::Apply(applied, versions) if applied > self.applied => {
                self.latest = versions.last().copied().unwrap_or_default();
                (self.applied, self.versions) = (applied, versions);
                for (client, number) in std::mem::take(&mut self.waiting) {
                    self.receive(client, Message::ReadAt(number), out);
                }
            }
            _ => {}
        }
    }
}

/// The server that orders the transactions.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Sequencer {
    /// The requests in the order of their commit versions, which start at 1.
    requests: Vec<CommitRequest>,
    resolved: u32,
}

impl Sequencer {
    pub(super) fn receive(&mut self, from: NodeId, msg: Message, out: &mut Effects<Transactions>) {
        match msg {
            Message::Begin => out.send(from, Message::ReadVersion(self.resolved)),
            Message::Commit(request) => {
                let index = self.requests.iter().take_while(|it| it.client != from).count();
                if index == self.requests.len() {
                    self.requests.push(request);
                }
                out.send(RESOLVER, Message::Resolve(self.requests[..=index].to_vec()));
            }
            Message::Resolved(number, _) => {
                self.resolved = self.resolved.max(number);
                out.send(self.requests[number as usize - 1].client, msg);
            }
            _ => {}
        }
    }
}

/// The server that decides the transactions in the order of their commit versions.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Resolver {
    /// For each decided transaction, the key that made it abort.
    conflicts: Vec<Option<Key>>,
    /// The committed versions of each key.
    log: [Vec<Version>; KEYS.len()],
}

impl Resolver {
    pub(super) fn receive(
        &mut self,
        isolation: Isolation,
        from: NodeId,
        msg: Message,
        out: &mut Effects<Transactions>,
    ) {
        match msg {
            Message::Resolve(requests) => {
                for request in requests.iter().skip(self.conflicts.len()) {
                    self.decide(isolation, request);
                    KEYS.into_iter().for_each(|key| self.send_log(NodeId(key), out));
                }
                let number = requests.len();
                out.send(from, Message::Resolved(number as u32, self.conflicts[number - 1]));
            }
            Message::Pull => self.send_log(from, out),
            _ => {}
        }
    }

    fn send_log(&self, shard: NodeId, out: &mut Effects<Transactions>) {
        out.send(
            shard,
            Message::Apply(self.conflicts.len() as u32, self.log[shard.index()].clone()),
        );
    }

    fn decide(&mut self, isolation: Isolation, request: &CommitRequest) {
        let has_changed = |key: &Key| {
            self.log[usize::from(*key)].iter().any(|it| it.number > request.read_version)
        };
        let conflict = match isolation {
            Isolation::Serializable => request.reads.iter().copied().find(has_changed),
            _ => request.writes.iter().map(|(key, _)| *key).find(has_changed),
        };
        self.conflicts.push(conflict);
        if conflict.is_none() {
            let number = self.conflicts.len() as u32;
            for &(key, value) in &request.writes {
                self.log[usize::from(key)].push(Version { number, value, has_sibling: false });
            }
        }
    }
}
