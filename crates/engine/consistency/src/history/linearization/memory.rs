//! The linearization points of a search, and the accounting of its memory.

use super::{Frame, Search, StopReason};
use crate::history::NEVER;
use crate::history::model::Model;
use crate::history::verdict::LinearizationPoint;
use crate::history::visited::FingerprintSet;
use machine::Limit;
use machine::Time;

impl<M: Model> Search<M> {
    /// Returns a linearization of the events checked so far. Each point is halfway between the
    /// earliest and the latest time that the order allows for the operation.
    #[must_use]
    pub fn points(&self) -> Vec<LinearizationPoint> {
        let ops = || self.stack.iter().map(|frame| frame.op);
        let mut earliest = Time::ZERO;
        let mut points: Vec<LinearizationPoint> = ops()
            .map(|op| {
                earliest = earliest.max(self.history.op(op).invoked);
                LinearizationPoint { op, at: earliest }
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

    /// Returns the number of bytes that [`Search::free_memory`] would free.
    pub(crate) fn reclaimable_bytes(&self) -> usize {
        if self.is_finished() { self.visited.bytes() } else { self.bytes() }
    }

    /// Frees memory. A finished search drops its visited set, which it needs only if its history
    /// grows. An unfinished search gives up.
    pub(crate) fn free_memory(&mut self) {
        if !self.is_finished() {
            self.stop = Some(StopReason::Limit(Limit::Memory));
            (self.stack, self.heap) = (Vec::new(), 0);
        }
        self.visited = FingerprintSet::default();
    }

    /// Returns the peak of [`Search::bytes`] during the next insertion into the visited set.
    pub(super) fn bytes_during_insert(&self) -> usize {
        self.bytes() + self.visited.bytes_during_insert() - self.visited.bytes()
    }

    /// Returns the memory that the search uses, in bytes, excluding the history.
    pub(crate) fn bytes(&self) -> usize {
        self.visited.bytes() + self.stack.capacity() * size_of::<Frame<M::State>>() + self.heap
    }
}
