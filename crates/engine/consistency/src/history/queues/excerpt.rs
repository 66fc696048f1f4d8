//! Pairs the enqueues of one queue with the dequeues that removed their elements.

use super::schedule::{Item, Point, Span, schedule};
use super::{Discipline, QueueHistory};
use crate::history::model::QueueOp;
use crate::history::{NEVER, OpStatus};

/// The operations of one queue that did not fail.
#[derive(Default)]
pub(super) struct QueueIndex {
    /// All of them, in order of invocation.
    pub(super) ops: Vec<u32>,
    /// Each enqueued value with its operation, in ascending order.
    enqueues: Vec<(u32, u32)>,
    /// Each returned value, in ascending order, with the place at which it was returned.
    removals: Vec<(u32, Removal)>,
    /// The removals that may be wrong whatever their enqueue's timing: the value was returned more
    /// than once, or nobody had begun to enqueue it.
    doubtful: Vec<(Removal, u32)>,
    /// The dequeues and drains with an unknown outcome.
    pub(super) unknown: Vec<u32>,
}

/// A dequeue or a drain, and a position in its result.
type Removal = (u32, u32);

impl QueueIndex {
    /// Returns the index of each key.
    pub(super) fn of_each_key(source: &QueueHistory) -> Vec<Self> {
        let mut queues: Vec<Self> = Vec::new();
        for (op, id) in source.history.ops().iter().zip(0..) {
            queues.resize_with(queues.len().max(op.key as usize + 1), Self::default);
            let queue = &mut queues[op.key as usize];
            match op.data {
                _ if op.end == OpStatus::Failed => continue,
                QueueOp::Enqueue(value) => queue.enqueues.push((value, id)),
                QueueOp::Dequeue(_) => {
                    queue.removals.extend(source.returned(id).zip((0..).map(|index| (id, index))));
                }
                QueueOp::UnknownDequeue => queue.unknown.push(id),
            }
            queue.ops.push(id);
        }
        for queue in &mut queues {
            queue.enqueues.sort_unstable();
            queue.removals.sort_unstable();
            for same in queue.removals.chunk_by(|a, b| a.0 == b.0) {
                let (value, (op, _)) = same[0];
                let has_begun =
                    |enqueue| source.history.op(enqueue).call < source.history.op(op).ret;
                if same.len() > 1 || !with_value(&queue.enqueues, value).any(has_begun) {
                    queue.doubtful.extend(same.iter().map(|&(value, removal)| (removal, value)));
                }
            }
        }
        queues
    }

    pub(super) fn unknown_count(&self) -> usize {
        self.unknown.len()
    }

    /// Returns the dequeues and drains that returned a value.
    pub(super) fn removals_of(&self, value: u32) -> impl Iterator<Item = u32> {
        with_value(&self.removals, value).map(|(op, _)| op)
    }
}

/// Returns the second parts of the sorted `entries` whose first part is `value`.
fn with_value<T: Copy>(entries: &[(u32, T)], value: u32) -> impl Iterator<Item = T> {
    let first = entries.partition_point(|&(other, _)| other < value);
    entries[first..].iter().take_while(move |(other, _)| *other == value).map(|&(_, part)| part)
}

/// A prefix of one queue's history, in which only some operations keep their constraints. Every
/// other operation of the prefix is *relaxed*: it may take effect at any time, or never.
pub(super) struct Excerpt<'a> {
    pub(super) source: &'a QueueHistory,
    pub(super) queue: &'a QueueIndex,
    /// The operations of the prefix that are not relaxed, in ascending order.
    pub(super) kept: &'a [u32],
    /// The last event of the prefix.
    pub(super) until: u32,
}

impl Excerpt<'_> {
    /// Linearizes the excerpt, like [`schedule`].
    pub(super) fn linearize(&self) -> Result<Vec<Point>, u32> {
        let (mut items, mut returned) = (Vec::new(), Vec::new());
        let removals = self.constrained_removals();
        for dequeue in self.completed().filter(|span| self.enqueued(span.op).is_none()) {
            let elements = self.elements(dequeue.op, &removals);
            self.add_dequeue(dequeue, elements, &mut items, &mut returned);
        }
        returned.sort_unstable();
        for pair in returned.windows(2).filter(|pair| pair[0].0 == pair[1].0) {
            // Only the first dequeue to return a value can have found it.
            items[pair[1].2 as usize].enqueue = Some(Span::MISSING);
        }
        let mut unclaimed = Vec::new();
        for enqueue in self.completed() {
            let Some(value) = self.enqueued(enqueue.op) else { continue };
            if returned.binary_search_by_key(&value, |&(value, ..)| value).is_ok() {
                continue;
            }
            let removals = self.queue.removals_of(value).filter_map(|op| self.span(op));
            match removals.min_by_key(|span| span.start) {
                Some(dequeue) => items.push(element(enqueue, dequeue)),
                None => unclaimed.push(enqueue),
            }
        }
        self.add_unclaimed(unclaimed, &mut items);
        schedule(&items, self.source.discipline)
    }

    fn enqueued(&self, op: u32) -> Option<u32> {
        if let QueueOp::Enqueue(value) = self.source.history.op(op).data {
            Some(value)
        } else {
            None
        }
    }

    /// Returns the removals that can be part of a contradiction, with their values, in ascending
    /// order. Any other element has a relaxed enqueue, which can put it wherever it is needed.
    fn constrained_removals(&self) -> Vec<(Removal, u32)> {
        if self.source.drains.is_empty() {
            return Vec::new();
        }
        let mut removals = self.queue.doubtful.clone();
        for value in self.kept.iter().filter_map(|&op| self.enqueued(op)) {
            removals
                .extend(with_value(&self.queue.removals, value).map(|removal| (removal, value)));
        }
        removals.sort_unstable();
        removals.dedup();
        removals
    }

    /// Returns the values that an operation returned, each with its enqueue. A drain may be very
    /// long, so it gets only its constrained `removals`.
    fn elements(&self, op: u32, removals: &[(Removal, u32)]) -> Vec<(u32, Span)> {
        let with_enqueue = |value| {
            let enqueue = with_value(&self.queue.enqueues, value).find_map(|op| self.span(op));
            (value, enqueue.unwrap_or(Span::MISSING))
        };
        if !self.source.drains.contains_key(&op) {
            return self.source.returned(op).map(with_enqueue).collect();
        }
        let first = removals.partition_point(|&((other, _), _)| other < op);
        let own = removals[first..].iter().take_while(|&&((other, _), _)| other == op);
        own.map(|&(_, value)| with_enqueue(value)).collect()
    }

    /// Returns the kept operations that returned within the prefix.
    fn completed(&self) -> impl Iterator<Item = Span> {
        self.kept.iter().map(|&op| self.kept_span(op)).filter(|span| span.end != NEVER)
    }

    fn kept_span(&self, id: u32) -> Span {
        let op = self.source.history.op(id);
        Span { op: id, start: op.call, end: if op.ret <= self.until { op.ret } else { NEVER } }
    }

    /// Returns the span of an operation, or `None` if it begins after the prefix.
    fn span(&self, op: u32) -> Option<Span> {
        let span = self.kept_span(op);
        let is_kept =
            self.kept.len() == self.queue.ops.len() || self.kept.binary_search(&op).is_ok();
        let relaxed = Span { op, start: 0, end: NEVER };
        (span.start <= self.until).then_some(if is_kept { span } else { relaxed })
    }

    /// Adds the items of a dequeue or a drain. `returned` gets the value, the return and the index
    /// of each element.
    fn add_dequeue(
        &self,
        dequeue: Span,
        mut elements: Vec<(u32, Span)>,
        items: &mut Vec<Item>,
        returned: &mut Vec<(u32, u32, u32)>,
    ) {
        if self.source.discipline == Discipline::Unordered {
            // The order of a drain's result means nothing, and this order constrains it least.
            elements.sort_unstable_by_key(|(_, enqueue)| enqueue.start);
        }
        let first = items.len();
        for (value, enqueue) in elements {
            returned.push((value, dequeue.end, items.len() as u32));
            items.push(Item { follows_previous: items.len() > first, ..element(enqueue, dequeue) });
        }
        if self.source.history.op(dequeue.op).data == QueueHistory::EMPTY {
            items.push(Item { enqueue: None, dequeue, follows_previous: items.len() > first });
        }
    }

    /// Adds the elements that no operation returned. Only a dequeue or a drain with an unknown
    /// outcome can have removed them. Such an operation has no deadline, so the earliest one serves
    /// the element whose enqueue returned first, which is the first to obstruct another.
    fn add_unclaimed(&self, mut unclaimed: Vec<Span>, items: &mut Vec<Item>) {
        unclaimed.sort_unstable_by_key(|enqueue| enqueue.end);
        let mut unknown: Vec<_> =
            self.queue.unknown.iter().filter_map(|&op| self.span(op)).collect();
        unknown.sort_unstable_by_key(|span| (span.start, span.op));
        let mut next = 0;
        for enqueue in unclaimed {
            let dequeue = unknown.get(next).copied().unwrap_or(Span::MISSING);
            next += usize::from(!self.source.drains.contains_key(&dequeue.op));
            items.push(element(enqueue, dequeue));
        }
    }
}

fn element(enqueue: Span, dequeue: Span) -> Item {
    Item { enqueue: Some(enqueue), dequeue, follows_previous: false }
}
