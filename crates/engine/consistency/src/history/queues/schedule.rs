//! Finds a linearization of a queue whose elements are distinct, without backtracking.
//!
//! An [`Item`] is an element with its enqueue and its dequeue, or a dequeue that found the queue
//! empty. A linearization is an order of the items. An item may come next if its dequeue can take
//! effect before any remaining dequeue returns. In a FIFO queue, its enqueue must also begin before
//! any remaining enqueue returns. An empty dequeue must precede the return of every remaining
//! enqueue.
//!
//! Placing an item only postpones those deadlines, so it never rules out another element. It can
//! rule out an empty dequeue, by moving the time past the return of a remaining enqueue. Therefore
//! an empty dequeue goes first whenever it can, and otherwise the element that can leave earliest.

use super::Discipline;
use crate::history::NEVER;
use std::cmp::Reverse;
use std::collections::BinaryHeap;

/// The events between which an operation takes effect. It is optional if `end` is [`NEVER`].
#[derive(Clone, Copy)]
pub(super) struct Span {
    pub(super) op: u32,
    pub(super) start: u32,
    pub(super) end: u32,
}

impl Span {
    /// The span of an operation that does not exist, and so can never take effect.
    pub(super) const MISSING: Self = Self { op: NEVER, start: NEVER, end: NEVER };
}

/// An element's passage through the queue, or a dequeue that found the queue empty.
#[derive(Clone, Copy)]
pub(super) struct Item {
    /// The enqueue, or `None` for an empty dequeue.
    pub(super) enqueue: Option<Span>,
    pub(super) dequeue: Span,
    /// True if the item must come after the one before it in the list, as the steps of a drain do.
    pub(super) follows_previous: bool,
}

/// The moment at which an operation takes effect. Sorting the points gives the linearization.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Point {
    event: u32,
    rank: u32,
    pub(super) op: u32,
}

/// Items in ascending order of one of their events.
struct Agenda(Vec<(u32, u32)>);

impl Agenda {
    fn new(items: &[Item], event: impl Fn(&Item) -> Option<u32>) -> Self {
        let entries = items.iter().zip(0..).filter_map(|(item, index)| Some((event(item)?, index)));
        let mut entries: Vec<_> = entries.collect();
        entries.sort_unstable_by_key(|&entry| Reverse(entry));
        Self(entries)
    }

    /// Returns the earliest event of an item that is not placed, or [`NEVER`].
    fn deadline(&mut self, is_placed: &[bool]) -> u32 {
        while self.0.pop_if(|(_, index)| is_placed[*index as usize]).is_some() {}
        self.0.last().map_or(NEVER, |&(event, _)| event)
    }

    /// Removes and returns an item whose event precedes `limit`.
    fn take_before(&mut self, limit: u32) -> Option<usize> {
        self.0.pop_if(|(event, _)| *event < limit).map(|(_, index)| index as usize)
    }
}

/// The items that wait only for their time, by the earliest event at which they can be dequeued.
type Ready = BinaryHeap<Reverse<(u32, u32)>>;

struct Scheduler<'a> {
    items: &'a [Item],
    discipline: Discipline,
    /// For each item, the number of conditions that it must meet before it is ready.
    obstacles: Vec<u8>,
    is_placed: Vec<bool>,
    elements: Ready,
    empties: Ready,
    /// The earliest events at which the next enqueue and the next dequeue can take effect.
    enqueue_time: u32,
    dequeue_time: u32,
    points: Vec<Point>,
}

/// Returns the points of a linearization, in no particular order. If there is none, returns an
/// event before which every return has been explained.
pub(super) fn schedule(items: &[Item], discipline: Discipline) -> Result<Vec<Point>, u32> {
    let mut enqueue_starts = Agenda::new(items, |item| Some(item.enqueue?.start));
    let mut enqueue_ends = Agenda::new(items, |item| Some(item.enqueue?.end));
    let mut dequeue_ends = Agenda::new(items, |item| Some(item.dequeue.end));
    let obstacles =
        |item: &Item| u8::from(item.enqueue.is_some()) + u8::from(item.follows_previous);
    let mut scheduler = Scheduler {
        items,
        discipline,
        obstacles: items.iter().map(|item| 1 + obstacles(item)).collect(),
        is_placed: vec![false; items.len()],
        elements: Ready::new(),
        empties: Ready::new(),
        enqueue_time: 0,
        dequeue_time: 0,
        points: Vec::with_capacity(2 * items.len()),
    };
    (0..items.len()).for_each(|index| scheduler.remove_obstacle(index));
    loop {
        let enqueue_deadline = enqueue_ends.deadline(&scheduler.is_placed);
        let dequeue_deadline = dequeue_ends.deadline(&scheduler.is_placed);
        if dequeue_deadline == NEVER {
            return Ok(scheduler.finish());
        }
        let limit = if discipline == Discipline::Fifo { enqueue_deadline } else { NEVER };
        while let Some(index) = enqueue_starts.take_before(limit) {
            scheduler.remove_obstacle(index);
        }
        let next = scheduler.take_next(enqueue_deadline, dequeue_deadline);
        scheduler.place(next.ok_or(dequeue_deadline)?);
    }
}

impl Scheduler<'_> {
    fn remove_obstacle(&mut self, index: usize) {
        self.obstacles[index] -= 1;
        if self.obstacles[index] > 0 {
            return;
        }
        let Item { enqueue, dequeue, .. } = self.items[index];
        let start = enqueue.map_or(0, |enqueue| enqueue.start).max(dequeue.start);
        let ready = if enqueue.is_some() { &mut self.elements } else { &mut self.empties };
        ready.push(Reverse((start, index as u32)));
    }

    fn take_next(&mut self, enqueue_deadline: u32, dequeue_deadline: u32) -> Option<usize> {
        let now = self.dequeue_time;
        let take = |ready: &mut Ready, deadline: u32| {
            let &Reverse((start, index)) = ready.peek()?;
            (start.max(now) < deadline).then(|| ready.pop()).map(|_| index as usize)
        };
        take(&mut self.empties, enqueue_deadline.min(dequeue_deadline))
            .or_else(|| take(&mut self.elements, dequeue_deadline))
    }

    fn place(&mut self, index: usize) {
        let Item { enqueue, dequeue, .. } = self.items[index];
        let enqueued = enqueue.map(|enqueue| self.enqueue(enqueue));
        self.dequeue_time = self.dequeue_time.max(dequeue.start).max(enqueued.unwrap_or(0));
        self.add_point(self.dequeue_time, dequeue.op);
        if enqueue.is_none() {
            self.enqueue_time = self.dequeue_time;
        }
        self.is_placed[index] = true;
        if self.items.get(index + 1).is_some_and(|next| next.follows_previous) {
            self.remove_obstacle(index + 1);
        }
    }

    /// Lets an enqueue take effect as early as possible, and returns that event.
    fn enqueue(&mut self, enqueue: Span) -> u32 {
        let event = self.enqueue_time.max(enqueue.start);
        if self.discipline == Discipline::Fifo {
            self.enqueue_time = event;
        }
        self.add_point(event, enqueue.op);
        event
    }

    fn add_point(&mut self, event: u32, op: u32) {
        self.points.push(Point { event, rank: self.points.len() as u32, op });
    }

    /// Enqueues the elements that stay in the queue, and returns all points.
    fn finish(mut self) -> Vec<Point> {
        for (index, item) in self.items.iter().enumerate() {
            let staying = item.enqueue.filter(|span| span.end != NEVER && !self.is_placed[index]);
            if let Some(enqueue) = staying {
                self.add_point(self.enqueue_time.max(enqueue.start), enqueue.op);
            }
        }
        self.points
    }
}
