//! Groups each write with the reads of its value, finds conflicts between the groups, and orders
//! them.
//!
//! Such a group is a *cluster*, and its *zone* lies between its first return and its last
//! invocation. A cluster must precede another if one of its operations returned before one of the
//! other's began. Two clusters *conflict* if each must precede the other.
//!
//! The caller makes four passes: `index`, `scan`, `order` and `take_begun`. Operations are numbered
//! in order of invocation, so comparing their ids compares their invocations.

use super::latest::LatestInvocations;
use crate::history::model::RegisterOp;
use crate::history::{Event, History, OpStatus};
use std::collections::BTreeMap;

/// The absence of an operation, a cluster or a position. It is out of range for every list, so
/// `get` finds nothing there.
const NONE: u32 = u32::MAX;

/// The clusters of all keys of a history.
pub(super) struct Clusters {
    init: u32,
    /// The index in `keys` of each key.
    key_indices: BTreeMap<u32, u32>,
    keys: Vec<Key>,
    /// One entry for each operation.
    members: Vec<Member>,
    clusters: Vec<Cluster>,
    /// A hash table from a key and a value to a chain of clusters. Its length is a power of two.
    buckets: Vec<u32>,
}

struct Key {
    needs_search: bool,
    is_violated: bool,
    /// The clusters in which an operation has returned, in order of their first return.
    returned: LatestInvocations,
    /// The first and the last operation of the linearization, which `Member::next` links.
    head: u32,
    tail: u32,
}

#[derive(Clone, Copy)]
struct Member {
    /// The index of the operation's key.
    key: u32,
    /// The operation's cluster. Reads of the initial value and ignored operations have none.
    cluster: u32,
    /// The number of clusters of the key that had a return when this operation began.
    returned_before: u32,
    /// The next operation of the cluster or of the linearization.
    next: u32,
}

#[derive(Clone, Copy)]
struct Cluster {
    key: u32,
    value: u32,
    /// The next cluster in the same bucket.
    chain: u32,
    write: u32,
    /// The operation that returned first.
    first_returned: u32,
    /// The operation that began last, among the write and the reads that have returned.
    last_invoked: u32,
    /// The event at which the zone starts: the return of `first_returned` or the invocation of
    /// `last_invoked`, whichever is earlier.
    start: u32,
    /// The end of the list of the cluster's operations, which starts at `write`.
    tail: u32,
    /// The position in `Key::returned`.
    position: u32,
    /// True from the invocation of the write until its failure.
    is_readable: bool,
}

impl Clusters {
    pub(super) fn new(init: u32, ops: usize) -> Self {
        Self {
            init,
            key_indices: BTreeMap::new(),
            keys: Vec::new(),
            members: Vec::with_capacity(ops),
            clusters: Vec::with_capacity(ops / 2),
            buckets: vec![NONE; ops.next_power_of_two()],
        }
    }

    /// Returns each key in ascending order, and whether its zones show a violation.
    pub(super) fn keys(&self) -> impl Iterator<Item = (u32, bool)> {
        self.key_indices.iter().map(|(&key, &index)| (key, self.keys[index as usize].is_violated))
    }

    /// Returns true if zones cannot decide the key of `op`.
    pub(super) fn needs_search(&self, op: u32) -> bool {
        self.keys[self.members[op as usize].key as usize].needs_search
    }

    /// Consecutive values get consecutive buckets, which keeps the table's accesses in the cache.
    fn bucket(&self, key: u32, value: u32) -> usize {
        key.wrapping_mul(0x9e37_79b9).wrapping_add(value) as usize & (self.buckets.len() - 1)
    }

    fn find(&self, key: u32, value: u32) -> Option<u32> {
        let mut index = self.buckets[self.bucket(key, value)];
        loop {
            let cluster = self.clusters.get(index as usize)?;
            if (cluster.key, cluster.value) == (key, value) {
                return Some(index);
            }
            index = cluster.chain;
        }
    }

    /// Returns the index of a key, and adds the key if it is new.
    fn key_index(&mut self, key: u32) -> u32 {
        *self.key_indices.entry(key).or_insert_with(|| {
            self.keys.push(Key {
                needs_search: false,
                is_violated: false,
                returned: LatestInvocations::default(),
                head: NONE,
                tail: NONE,
            });
            self.keys.len() as u32 - 1
        })
    }

    /// Registers the next operation, and gives it a cluster if it is a write.
    pub(super) fn index(&mut self, history: &History<RegisterOp>, id: u32) {
        let op = history.op(id);
        let key = match self.members.last() {
            Some(previous) if history.op(id - 1).key == op.key => previous.key,
            _ => self.key_index(op.key),
        };
        self.members.push(Member { key, cluster: NONE, returned_before: 0, next: NONE });
        let has_failed = |op: u32| history.op(op).end == OpStatus::Failed;
        let is_distinct = match op.data {
            RegisterOp::Read(_) => true,
            RegisterOp::Write(value) if value != self.init => match self.find(key, value) {
                // A client may repeat a write that has failed.
                Some(other) if !has_failed(self.clusters[other as usize].write) => false,
                _ => {
                    self.add_cluster(id, value);
                    true
                }
            },
            RegisterOp::Write(_) | RegisterOp::Cas(..) | RegisterOp::RefusedCas(_) => false,
        };
        self.keys[key as usize].needs_search |= !is_distinct && !has_failed(id);
    }

    /// Adds the cluster of a write. It hides any earlier cluster of the same key and value.
    fn add_cluster(&mut self, write: u32, value: u32) {
        let (key, index) = (self.members[write as usize].key, self.clusters.len() as u32);
        let bucket = self.bucket(key, value);
        self.members[write as usize].cluster = index;
        self.clusters.push(Cluster {
            key,
            value,
            chain: std::mem::replace(&mut self.buckets[bucket], index),
            write,
            first_returned: NONE,
            last_invoked: write,
            start: NONE,
            tail: write,
            position: NONE,
            is_readable: false,
        });
    }

    /// Consumes the next event. If the event is the first to make its key non-linearizable, returns
    /// operations that prove this.
    pub(super) fn scan(&mut self, history: &History<RegisterOp>, event: Event) -> Option<Vec<u32>> {
        let (id, op) = (event.op, history.op(event.op));
        let member = &mut self.members[id as usize];
        let key_index = member.key as usize;
        let key = &mut self.keys[key_index];
        if key.is_violated {
            return None;
        }
        // Only a write has a cluster here, because a read joins one when it returns.
        let cluster = self.clusters.get_mut(member.cluster as usize);
        let mut proof = None;
        match (op.data, op.end, cluster) {
            (_, _, Some(cluster)) if !event.end => cluster.is_readable = true,
            _ if !event.end => member.returned_before = key.returned.len(),
            (RegisterOp::Read(value), OpStatus::Ok, _) => proof = self.read(history, id, value),
            (_, OpStatus::Ok, Some(cluster)) if cluster.first_returned == NONE => {
                cluster.first_returned = id;
                cluster.position = key.returned.len();
                cluster.start = op.call;
                key.returned.push(id);
            }
            (_, OpStatus::Failed, Some(cluster)) => {
                cluster.is_readable = false;
                // If a read has returned the value, it has seen a write that never happened.
                proof = (cluster.first_returned != NONE).then(|| vec![id, cluster.first_returned]);
            }
            _ => {}
        }
        self.keys[key_index].is_violated = proof.is_some();
        proof
    }

    /// Adds a read that has returned to its cluster, and returns the proof of any conflict.
    fn read(&mut self, history: &History<RegisterOp>, id: u32, value: u32) -> Option<Vec<u32>> {
        let Member { key, returned_before, .. } = self.members[id as usize];
        if value == self.init {
            // This read must precede all clusters, so none may have returned before it began.
            self.append(id);
            let other = self.keys[key as usize].returned.latest(returned_before, NONE)?;
            return Some([&[id][..], &self.zone_of(other)].concat());
        }
        let found = self.find(key, value);
        let Some(index) = found.filter(|&index| self.clusters[index as usize].is_readable) else {
            return Some(vec![id]);
        };
        let cluster = &mut self.clusters[index as usize];
        let returned = &mut self.keys[key as usize].returned;
        self.members[id as usize].cluster = index;
        self.members[cluster.tail as usize].next = id;
        cluster.tail = id;
        cluster.last_invoked = cluster.last_invoked.max(id);
        if cluster.first_returned == NONE {
            // All operations so far began before this return, so the cluster has to precede none.
            cluster.first_returned = id;
            cluster.position = returned.len();
            cluster.start = history.op(cluster.last_invoked).call;
            returned.push(cluster.last_invoked);
            return None;
        }
        if cluster.last_invoked != id {
            // The zone is unchanged.
            return None;
        }
        let first_return = history.op(cluster.first_returned).ret;
        cluster.start = first_return.min(history.op(id).call);
        returned.raise(cluster.position, id);
        // The clusters that returned before this read began must precede its cluster. It is a
        // conflict if their latest invocation came after this cluster's first return.
        let other = returned.latest(returned_before, cluster.position)?;
        let conflicts = first_return < history.op(other).call;
        conflicts.then(|| [self.zone_of(id), self.zone_of(other)].concat())
    }

    /// Returns the write of the cluster of `op`, and the two operations that bound its zone.
    fn zone_of(&self, op: u32) -> [u32; 3] {
        let cluster = self.clusters[self.members[op as usize].cluster as usize];
        [cluster.write, cluster.first_returned, cluster.last_invoked]
    }

    /// Appends `op` to the linearization of its key.
    pub(super) fn append(&mut self, op: u32) {
        let key = &mut self.keys[self.members[op as usize].key as usize];
        match std::mem::replace(&mut key.tail, op) {
            NONE => key.head = op,
            tail => self.members[tail as usize].next = op,
        }
    }

    /// Appends a cluster to the linearization of its key, if its zone starts at the given event. A
    /// write that neither returned nor was read has no zone, and is left out.
    pub(super) fn order(&mut self, history: &History<RegisterOp>, index: u32) {
        let event = history.log()[index as usize];
        let member = self.members[event.op as usize];
        let Some(&cluster) = self.clusters.get(member.cluster as usize) else { return };
        if cluster.start == index {
            self.append(cluster.write);
            self.keys[cluster.key as usize].tail = cluster.tail;
        }
    }

    /// Removes the first operation from the linearization of the key of `op`, if it began no later
    /// than `op`.
    pub(super) fn take_begun(&mut self, op: u32) -> Option<u32> {
        let key = &mut self.keys[self.members[op as usize].key as usize];
        let head = Some(key.head).filter(|&head| head <= op)?;
        key.head = self.members[head as usize].next;
        Some(head)
    }
}
