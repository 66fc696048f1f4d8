//! The linearization points of a search, and the accounting of its memory.

use super::{Frame, Search, Stop};
use crate::history::NEVER;
use crate::history::model::Model;
use crate::history::seen::Seen;
use crate::history::verdict::Point;
use machine::Limit;
use machine::Time;

impl<M: Model> Search<M> {
    /// Returns a linearization of the events checked so far. Each point is halfway between the
    /// earliest and the latest time that the order allows for the operation.
    #[must_use]
    pub fn points(&self) -> Vec<Point> {
        let ops = || self.stack.iter().map(|frame| frame.op);
        let mut earliest = Time::ZERO;
        let mut points: Vec<Point> = ops()
            .map(|op| {
                earliest = earliest.max(self.history.op(op).invoked);
                Point { op, at: earliest }
            })
            .collect();
        let mut latest = Time::MAX;
        for point in points.iter_mut().rev() {
            let op = self.history.op(point.op);
            if op.ret != NEVER {
                latest = latest.min(op.ended.unwrap_or(Time::MAX));
            }
            if latest < Time::MAX {
                point.at = Time(point.at.0 + (latest - point.at).0 / 2);
            }
        }
        points
    }

    /// Returns the number of bytes that [`Search::make_room`] would free.
    pub(crate) fn spare(&self) -> usize {
        if self.is_settled() { self.seen.bytes() } else { self.bytes() }
    }

    /// Frees memory. A finished search drops its visited set, which it needs only if its history
    /// grows. An unfinished search gives up.
    pub(crate) fn make_room(&mut self) {
        if !self.is_settled() {
            self.stop = Some(Stop::Limit(Limit::Memory));
            (self.stack, self.heap) = (Vec::new(), 0);
        }
        self.seen = Seen::default();
    }

    /// Returns the memory that the search uses, in bytes, excluding the history.
    pub(crate) fn bytes(&self) -> usize {
        self.seen.bytes() + self.stack.capacity() * size_of::<Frame<M::State>>() + self.heap
    }
}
