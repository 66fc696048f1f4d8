//! The evidence for storing an update in lazy replication: its causes, or a tombstone.

use super::{Act, Attempt, Attempts, Ending, Entry, Piece, Remark, Worth, entries};
use i18n::tr;
use machine::{NodeId, Time};
use protocols::store::client::{Key, Value};
use protocols::store::evidence::Evidence;
use protocols::store::lazy::Stamp;
use std::collections::BTreeSet;
use store_kit::cluster::text::assignment;
use store_kit::cluster::{NEVER_WRITTEN, Record};

/// An update that a replica has received, but has not stored yet.
struct Pending {
    /// The position of its attempt.
    index: usize,
    key: Key,
    stamp: Stamp,
    causes: Vec<(Key, Stamp)>,
}

/// The reader of a run's entries in the record.
#[derive(Default)]
struct Reader {
    attempts: Attempts,
    /// The update that was offered last is at the end.
    pending: Vec<Pending>,
    /// The values that a replica has deleted without a tombstone.
    erased: BTreeSet<(NodeId, Key, Value)>,
}

/// Returns the attempts to store an update, up to the time `until`.
pub fn attempts(record: &Record, until: Time) -> Vec<Attempt> {
    let mut reader = Reader::default();
    for (at, node, entry) in entries(record, Time::ZERO, until) {
        reader.attempts.now = at;
        let Entry::Evidence(evidence) = entry else { continue };
        match evidence {
            Evidence::Offered(key, value, stamp, causes) => {
                reader.offer(node, (key, value, stamp), causes);
            }
            Evidence::Cause(key, stamp, held) => reader.add_cause(key, stamp, held),
            Evidence::Stored(key, value, stamp) => reader.store(node, (key, value, stamp)),
            Evidence::Compared(key, value, held, is_newer) => {
                reader.compare(node, (key, value), held, is_newer);
            }
            Evidence::Erased(key, value) => _ = reader.erased.insert((node, key, value)),
            _ => {}
        }
    }
    reader.attempts.list
}

impl Reader {
    fn offer(&mut self, node: NodeId, (key, value, stamp): (Key, Value, Stamp), causes: u8) {
        let (list, act) = (&self.attempts.list, Act::Store(key, value));
        let is_same = |it: &Pending| (list[it.index].actor, list[it.index].act) == (node, act);
        let earlier = self.pending.iter().position(is_same).map(|it| self.pending.remove(it).index);
        let index = earlier.unwrap_or(self.attempts.list.len());
        if earlier.is_none() {
            self.attempts.begin(node, act, causes.into()).lack = Some(Remark::NoCauses);
        }
        self.pending.push(Pending { index, key, stamp, causes: Vec::new() });
    }

    fn add_cause(&mut self, key: Key, stamp: Stamp, held: Option<Value>) {
        let Some(update) = self.pending.last_mut() else { return };
        let attempt = &mut self.attempts.list[update.index];
        update.causes.push((key, stamp));
        match held {
            Some(value) => attempt.add(Piece::new(self.attempts.now, key, assignment(key, value))),
            None if attempt.lack == Some(Remark::NoCauses) => {
                attempt.lack = Some(Remark::MissingCause(key));
            }
            None => {}
        }
    }

    /// Notes a stored value, which may be a waiting update, a newer value or one of its causes.
    fn store(&mut self, node: NodeId, (key, value, stamp): (Key, Value, Stamp)) {
        let now = self.attempts.now;
        self.pending.retain(|update| {
            let attempt = &mut self.attempts.list[update.index];
            if attempt.actor != node {
                return true;
            }
            if update.causes.iter().any(|it| it.0 == key && it.1 <= stamp) {
                attempt.add(Piece::new(now, key, assignment(key, value)));
            }
            let ending = if update.stamp == stamp { Ending::Taken } else { Ending::Blocked };
            attempt.end = (update.key == key && update.stamp <= stamp).then_some((now, ending));
            attempt.end.is_none()
        });
    }

    fn compare(
        &mut self,
        node: NodeId,
        (key, value): (Key, Value),
        held: Option<Value>,
        is_newer: bool,
    ) {
        let now = self.attempts.now;
        let attempt = self.attempts.begin(node, Act::Store(key, value), 1);
        attempt.end = Some((now, if is_newer { Ending::Taken } else { Ending::Blocked }));
        let label = match held {
            Some(NEVER_WRITTEN) => tr!("tombstone").to_owned(),
            Some(held) => assignment(key, held),
            None if self.erased.contains(&(node, key, value)) => {
                attempt.lack = Some(Remark::ForgottenDeletion);
                return;
            }
            None => tr!("no value").to_owned(),
        };
        let remark = if is_newer { Remark::Newer } else { Remark::Older };
        attempt.add(Piece::new(now, 0, label).noted(Worth::Valid, remark(key, value)));
    }
}
