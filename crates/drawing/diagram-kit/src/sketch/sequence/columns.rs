//! The order of the events of a sheet. Both runs of a pair share their columns.

use super::run_lanes::{Change, RunLanes};
use super::waits::Wait;
use figure::sketch::{Medium, Sheet, Sketch};
use machine::Time;
use std::ops::Range;

/// The largest number of columns in a part, which bounds the work of a layout.
const PART_MAX: usize = 140;
/// The largest number of columns that an export lays out together. More exceed its height.
const PRINTED_MAX: usize = 4_000;

/// The columns of a sheet.
pub struct Columns {
    /// For each run, the times of its events with their columns, in order.
    runs: Vec<Vec<(Time, usize)>>,
    count: usize,
    /// The number of columns up to the time at which the figure rests. A part ends there.
    pub resting: usize,
}

impl Columns {
    pub fn new(sheet: &Sheet, lanes_of_runs: &[RunLanes]) -> Self {
        let anchors = anchors(sheet);
        // An event's place is the latest anchor, and the time since that anchor.
        let place = |run: usize, at: Time| {
            let anchor = anchors.partition_point(|it| it[run] <= at) - 1;
            (anchor, at - anchors[anchor][run])
        };
        let runs = sheet.runs.iter().zip(lanes_of_runs);
        let times: Vec<_> = runs
            .map(|((_, sketch), it)| times(sketch, &it.changes, &it.waits, sheet.end()))
            .collect();
        let mut places = Vec::new();
        for (run, times) in times.iter().enumerate() {
            places.extend(times.iter().map(|at| place(run, *at)));
        }
        machine::sort(&mut places);
        places.dedup();
        let numbered = |(run, times): (usize, &Vec<Time>)| -> Vec<(Time, usize)> {
            let column = |at| places.partition_point(|it| *it < place(run, at));
            times.iter().map(|at| (*at, column(*at))).collect()
        };
        let runs = times.iter().enumerate().map(numbered).collect();
        let columns = Self { runs, count: places.len().max(1), resting: 0 };
        let rest = sheet.chosen_time.unwrap_or_else(|| sheet.sequence_end());
        Self { resting: columns.latest(rest) + 1, ..columns }
    }

    /// Returns the column of an event, if it is within the sketch.
    pub fn of(&self, run: usize, at: Time) -> Option<usize> {
        let events = &self.runs[run];
        events.binary_search_by_key(&at, |(at, _)| *at).ok().map(|index| events[index].1)
    }

    /// Returns the last column that any run has reached by `now`.
    pub fn latest(&self, now: Time) -> usize {
        let reached = self.runs.iter().map(|it| &it[..it.partition_point(|(at, _)| *at <= now)]);
        reached.filter_map(|events| Some(events.last()?.1)).max().unwrap_or(0)
    }

    /// Returns all columns up to the rest, unless they are too many for a medium.
    pub fn whole(&self, medium: Medium) -> Option<Range<usize>> {
        let limit = if medium == Medium::Print { PRINTED_MAX } else { PART_MAX };
        (self.resting <= limit).then_some(0..self.resting)
    }

    /// Returns the columns that are laid out together with `column`.
    pub fn part(&self, column: usize) -> Range<usize> {
        if column < self.resting {
            let end = self.resting - (self.resting - 1 - column) / PART_MAX * PART_MAX;
            return end.saturating_sub(PART_MAX)..end;
        }
        let start = column - (column - self.resting) % PART_MAX;
        start..(start + PART_MAX).min(self.count)
    }

    /// Returns a run's axis in a row, given the row's first column and the x of each column.
    pub fn axis(&self, run: usize, sketch: &Sketch, first: usize, xs: &[f32]) -> Axis {
        let events = &self.runs[run];
        let [from, to] =
            [first, first + xs.len()].map(|end| events.partition_point(|(_, it)| *it < end));
        Axis {
            since: events[..from].last().map_or(sketch.start, |(at, _)| *at),
            stops: events[from..to].iter().map(|(at, column)| (*at, xs[column - first])).collect(),
        }
    }
}

/// The positions of one run's events in a row.
#[derive(Clone)]
pub struct Axis {
    /// The time of the last event before the row, or else the start of the sketch.
    pub since: Time,
    /// The time and the x of each event.
    pub stops: Vec<(Time, f32)>,
}

impl Axis {
    /// Returns the x of an event, if it is in the row.
    pub fn x(&self, at: Time) -> Option<f32> {
        self.stops.binary_search_by_key(&at, |(at, _)| *at).ok().map(|index| self.stops[index].1)
    }

    /// Returns the time of the row's last event.
    pub fn until(&self) -> Time {
        self.stops.last().map_or(self.since, |(at, _)| *at)
    }

    /// Returns true if some of a period is in the row.
    pub fn shows(&self, from: Time, to: Time) -> bool {
        from <= self.until() && to > self.since
    }

    /// Returns the x of any time, in a row of a given length.
    pub fn interpolate(&self, time: Time, length: f32) -> f32 {
        let passed = self.stops.partition_point(|(at, _)| *at <= time);
        let (from, left) = self.stops[..passed].last().copied().unwrap_or((self.since, 0.0));
        match self.stops.get(passed) {
            _ if time <= from => left,
            None => length,
            Some(&(to, right)) => {
                left + (right - left) * (time - from).as_us() as f32 / (to - from).as_us() as f32
            }
        }
    }
}

/// Returns the *anchors*: the pairs of times that share a column, because an observer receives the
/// same input at them. The first is the start of both runs.
fn anchors(sheet: &Sheet) -> Vec<[Time; 2]> {
    let mut common = Vec::new();
    for observation in &sheet.observations {
        let [first, second] = &observation.records;
        let count = observation.difference.as_ref().map_or(usize::MAX, |it| it.index);
        let inputs = first.inputs.iter().zip(&second.inputs).take(count);
        common.extend(inputs.map(|(a, b)| [a.at, b.at]));
    }
    machine::sort(&mut common);
    let mut anchors = vec![[Time::ZERO; 2]];
    for [a, b] in common {
        // Two observers may receive their inputs in another order in each run.
        if anchors.last().is_some_and(|last| last[0] < a && last[1] < b) {
            anchors.push([a, b]);
        }
    }
    anchors
}

/// Returns the times of a run's events and of its waits, in order.
pub fn times(sketch: &Sketch, changes: &[Change], waits: &[Wait], end: Time) -> Vec<Time> {
    let mut times: Vec<Time> = changes.iter().map(|change| change.at).collect();
    times.extend(waits.iter().map(|wait| wait.at));
    times.extend(sketch.messages.iter().flat_map(|it| [it.sent, it.ended]));
    times.extend(sketch.requests.iter().map(|it| it.begun));
    times.extend(sketch.requests.iter().filter_map(|it| Some(it.result.as_ref()?.at)));
    times.extend(sketch.cuts.iter().map(|(at, _)| *at));
    times.retain(|at| (sketch.start..=end).contains(at));
    machine::sort(&mut times);
    times.dedup();
    times
}
