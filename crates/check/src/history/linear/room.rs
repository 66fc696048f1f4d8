//! What a search has found so far, and the memory that this takes.

use super::{Frame, Search, Stop};
use crate::history::NEVER;
use crate::history::model::Model;
use crate::history::seen::Seen;
use crate::history::verdict::Point;
use machine::Limit;
use machine::Time;

impl<M: Model> Search<M> {
    /// A linearization of what has been judged, each operation half-way between the earliest and
    /// the latest moment that this order leaves it.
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

    /// Bytes that [`Search::make_room`] frees.
    pub(crate) fn spare(&self) -> usize {
        if self.is_settled() { self.seen.bytes() } else { self.bytes() }
    }

    /// Frees memory: what a search that is settled has seen, which is of use only if its history grows;
    /// any other search gives up.
    pub(crate) fn make_room(&mut self) {
        if !self.is_settled() {
            self.stop = Some(Stop::Limit(Limit::Memory));
            (self.stack, self.heap) = (Vec::new(), 0);
        }
        self.seen = Seen::default();
    }

    /// Bytes of memory that the search takes, without the history.
    pub(crate) fn bytes(&self) -> usize {
        self.seen.bytes() + self.stack.capacity() * size_of::<Frame<M::State>>() + self.heap
    }
}
