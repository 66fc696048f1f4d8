//! The one time that a leaf shows, and the state of its run at that time.
//!
//! That time follows the playhead while one of the leaf's requests is in progress. It then rests, so
//! that the outcomes can be compared, until the next request or intervention.

use super::followed::is_read;
use super::leaf_runs::LeafRuns;
use super::replay::{Exchange, Replay};
use diagram_kit::cast::Fill;
use machine::{NodeId, Time};
use protocols::store::client::{Op, Value};
use store_kit::cluster::client_box::{ClientBox, operation_color};
use store_kit::cluster::{ClientOperation, LoggedMessage, Purpose, SHOWN_KEY, newest_value};

/// A leaf's run at the leaf's own time.
pub struct Moment<'a> {
    /// The run.
    pub replay: &'a Replay,
    /// The leaf's followed requests, including those that have not begun.
    pub exchanges: Vec<&'a Exchange>,
    /// The number of those requests that have begun.
    begun_count: usize,
    /// The time. It is zero if the leaf has nothing to show yet.
    pub time: Time,
    /// True if the leaf's latest request lies beyond the end of its replay.
    pub is_missing: bool,
}

impl<'a> Moment<'a> {
    /// Returns the moment that the leaf with an index shows while the playhead is at `now`.
    pub fn new(leaf_runs: &'a LeafRuns, index: usize, now: Time) -> Self {
        let (replay, is_own) = (leaf_runs.of_leaf(index), |at| leaf_runs.takes(index / 2, at));
        let latest = leaf_runs.starts[index / 2].iter().rfind(|at| **at <= now);
        let is_missing = latest.is_some_and(|at| replay.exchanges.iter().all(|it| it.due != *at));
        let exchanges: Vec<_> =
            replay.exchanges.iter().filter(|it| !is_missing && is_own(it.due)).collect();
        let begun_count = exchanges.iter().take_while(|it| it.request.invoked <= now).count();
        let rest = exchanges[..begun_count].iter().map(|it| it.end.min(now)).max();
        let awaited = (is_own(now) && !exchanges.is_empty()).then_some(now);
        let woken = leaf_runs.interventions.iter().copied().rfind(|at| *at <= now && is_own(*at));
        let time = rest.or(awaited).max(woken).filter(|at| !is_missing && *at <= replay.end);
        Self { replay, exchanges, begun_count, time: time.unwrap_or_default(), is_missing }
    }

    /// Returns the followed requests that have begun.
    pub fn begun(&self) -> &[&'a Exchange] {
        &self.exchanges[..self.begun_count]
    }

    /// Returns the latest read that has begun.
    pub fn read(&self) -> Option<&'a Exchange> {
        self.begun().iter().copied().rfind(|it| is_read(&it.request))
    }

    /// Returns the latest write that has begun.
    pub fn write(&self) -> Option<&'a Exchange> {
        self.begun().iter().copied().rfind(|it| !is_read(&it.request))
    }

    /// Returns true if a request is in progress or still to come at the playhead `now`.
    pub fn is_unfinished(&self, now: Time) -> bool {
        self.exchanges.iter().any(|it| now < it.end)
    }

    /// Returns the copy of the write that the latest read has missed, if that read was stale. The
    /// copy was then still on its way to the read's replica, or had been lost.
    pub fn missed_copy(&self) -> Option<(Value, &'a LoggedMessage)> {
        let (write, read) = (self.write()?, self.read()?);
        let Op::Write(SHOWN_KEY, value) = write.request.op else { return None };
        let answered =
            read.request.ended.filter(|at| *at <= self.time && read.request.stale.is_some())?;
        let is_sent = |it: &&LoggedMessage| {
            (it.to, it.purpose) == (read.home, Purpose::Copy(value)) && it.sent <= answered
        };
        let mut copies = write.messages.iter().filter(is_sent);
        let copy = copies.clone().find(|it| it.loss.is_none()).or_else(|| copies.next())?;
        (copy.loss.is_some() || copy.ended > Some(read.request.invoked)).then_some((value, copy))
    }

    /// Returns a replica's value. It is pale between the arrival of a write and its commit, if that
    /// explains an outcome. The values from before the followed write are hollow.
    pub fn value(&self, node: NodeId) -> Option<(Value, Fill)> {
        let (time, replay) = (self.time, self.replay);
        if let Some(write) = self.write()
            && let Some(value) = replay.unapplied(write, node, time)
        {
            let is_pale = replay.delay_matters(write, node, value);
            return Some((value, if is_pale { Fill::Pale } else { Fill::Solid }));
        }
        let value = replay.value(node, time)?;
        Some((value, if self.newest() == Some(value) { Fill::Solid } else { Fill::Hollow }))
    }

    /// Returns the wordings and the colour of a request's outcome.
    pub fn outcome(&self, request: &ClientOperation) -> ClientBox {
        let shown = ClientBox::new(std::slice::from_ref(request), request.id.client, self.time);
        ClientBox { color: operation_color(request, self.newest(), self.time), ..shown }
    }

    /// Returns the newest stored value, unless it is from before the followed write.
    fn newest(&self) -> Option<Value> {
        let (since, all) = (self.write().map_or(Time::ZERO, |it| it.due), &self.replay.operations);
        let recent = &all[all.partition_point(|it| it.invoked < since)..];
        newest_value(recent, self.time).filter(|_| self.begun_count > 0)
    }
}
