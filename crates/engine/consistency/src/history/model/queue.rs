//! The sequential specifications of queues.

use super::{Model, NIL};

/// A first-in, first-out queue.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Queue;

/// A queue from which a dequeue may take any element.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct UnorderedQueue;

/// An operation on a [`Queue`] or an [`UnorderedQueue`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum QueueOp {
    /// An enqueue of this value.
    Enqueue(u32),
    /// A dequeue that returned this value. The value is 0 if the queue was empty.
    Dequeue(u32),
    /// A dequeue whose result is unknown. If it takes effect, it removes one element.
    UnknownDequeue,
}

impl QueueOp {
    /// Returns the value that the operation adds or is known to remove.
    fn element(self) -> Option<u32> {
        match self {
            Self::Dequeue(NIL) | Self::UnknownDequeue => None,
            Self::Enqueue(value) | Self::Dequeue(value) => Some(value),
        }
    }
}

impl Model for Queue {
    type State = Vec<u32>;
    type Op = QueueOp;

    fn init(&self) -> Vec<u32> {
        Vec::new()
    }

    fn step(&self, queue: &Vec<u32>, op: &QueueOp) -> Option<Vec<u32>> {
        match *op {
            QueueOp::Enqueue(value) => Some([queue, &[value][..]].concat()),
            QueueOp::Dequeue(NIL) => queue.is_empty().then(Vec::new),
            QueueOp::Dequeue(value) => queue.strip_prefix(&[value]).map(<[u32]>::to_vec),
            QueueOp::UnknownDequeue => queue.get(1..).map(<[u32]>::to_vec),
        }
    }

    fn is_read(&self, op: &QueueOp) -> bool {
        matches!(op, QueueOp::Dequeue(NIL))
    }

    /// Returns the value, because a queue's history stays valid when one value is removed from it.
    fn element(&self, op: &QueueOp) -> Option<u32> {
        op.element()
    }

    fn heap_bytes(&self, queue: &Vec<u32>) -> usize {
        queue.len() * size_of::<u32>()
    }
}

impl Model for UnorderedQueue {
    /// The elements in ascending order.
    type State = Vec<u32>;
    type Op = QueueOp;

    fn init(&self) -> Vec<u32> {
        Vec::new()
    }

    fn step(&self, queue: &Vec<u32>, op: &QueueOp) -> Option<Vec<u32>> {
        let split = |value| queue.split_at(queue.partition_point(|&other| other < value));
        match *op {
            QueueOp::Enqueue(value) => {
                let (smaller, rest) = split(value);
                Some([smaller, &[value], rest].concat())
            }
            // An unknown dequeue matters only if a later dequeue finds the queue empty. It can wait
            // until that moment, when every element must go, so its choice makes no difference.
            QueueOp::Dequeue(NIL) | QueueOp::UnknownDequeue => Queue.step(queue, op),
            QueueOp::Dequeue(value) => {
                let (smaller, rest) = split(value);
                Some([smaller, rest.strip_prefix(&[value])?].concat())
            }
        }
    }

    fn is_read(&self, op: &QueueOp) -> bool {
        Queue.is_read(op)
    }

    fn element(&self, op: &QueueOp) -> Option<u32> {
        op.element()
    }

    fn heap_bytes(&self, queue: &Vec<u32>) -> usize {
        Queue.heap_bytes(queue)
    }
}
