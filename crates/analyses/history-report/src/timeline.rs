//! The layout of a history in lanes, independent of any window.
//!
//! Events are evenly spaced in the order of the history. The checkers use only that order, and even
//! spacing keeps both bursts and pauses readable. A *position* is an event's index, a *lane* is
//! a row of operations, and the *witness* is the set of operations that prove a violation.

use serde::Serialize;
use std::cmp::Reverse;
use std::collections::{BTreeMap, BinaryHeap};

/// The largest number of processes that each get their own lane. Jepsen replaces a process after
/// every timeout, so a long history has thousands. They share lanes if their lives do not overlap.
const OWN_LANES_MAX: usize = 12;

/// The largest number of rows of faults. Further kinds of fault share the last row.
const FAULT_ROWS_MAX: usize = 4;

/// The number of marks that the overview can tell apart.
const OVERVIEW_MARKS: usize = 400;

/// The outcome of an operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Outcome {
    Succeeded,
    /// The operation returned a refusal, which the check treats like the result of a read.
    Refused,
    Failed,
    Unknown,
    Pending,
}

impl Outcome {
    fn has_result(self) -> bool {
        matches!(self, Self::Succeeded | Self::Refused)
    }
}

/// One operation. `start` and `end` are positions among the timeline's events.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Span {
    /// The operation's index in the history, in order of invocation.
    pub(crate) operation: usize,
    pub(crate) process: u32,
    pub(crate) start: usize,
    /// The position of the completion, or the number of events if there is none.
    pub(crate) end: usize,
    pub(crate) outcome: Outcome,
    pub(crate) is_in_witness: bool,
    /// The position at which the operation takes effect in a valid order, if one was found. Its
    /// fraction orders the operations that take effect between the same two events.
    pub(crate) linearization_point: Option<f64>,
}

/// One fault. It begins before the event at position `start`, and ends before the event at `end`.
#[derive(Clone, Debug)]
pub(crate) struct Band {
    pub(crate) name: String,
    pub(crate) description: String,
    pub(crate) start: usize,
    pub(crate) end: usize,
}

/// The line number and the time of an event.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Tick {
    pub(crate) line: usize,
    pub(crate) time_us: Option<u64>,
}

/// Operations in lanes, and faults in rows.
pub(crate) struct Timeline {
    pub(crate) ticks: Vec<Tick>,
    /// The operations of each lane in order. They do not overlap.
    pub(crate) lanes: Vec<Vec<Span>>,
    pub(crate) fault_rows: Vec<Vec<Band>>,
    /// The operations of the witness, each with its lane, in order of invocation.
    pub(crate) witness: Vec<(usize, Span)>,
}

/// The facts about a timeline that a page needs to move through it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct TimelineOutline {
    /// The number of events.
    pub events: usize,
    /// The first and last position of each stretch with a fault.
    pub faults: Vec<[usize; 2]>,
    /// The positions at which operations of the witness begin. Close positions are merged.
    pub witness: Vec<usize>,
    /// The operation that completes the violation, if there is one.
    pub focus: Option<TimelineFocus>,
}

/// The place of the operation that completes a violation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct TimelineFocus {
    /// The position of its completion.
    pub end: usize,
    /// Its lane.
    pub lane: usize,
}

impl Timeline {
    /// Lays out operations, which are in order of invocation.
    pub(crate) fn new(ticks: Vec<Tick>, spans: &[Span], faults: Vec<Band>) -> Self {
        let lanes = pack_lanes(spans);
        let in_lanes = lanes.iter().enumerate().flat_map(|(lane, spans)| {
            spans.iter().filter(|span| span.is_in_witness).map(move |span| (lane, *span))
        });
        let mut witness: Vec<_> = in_lanes.collect();
        machine::sort_by_key(&mut witness, |(_, span)| span.start);
        Self { ticks, lanes, fault_rows: group_faults(faults), witness }
    }

    /// Returns a timeline with only the witness and the faults during it.
    pub(crate) fn counterexample(&self) -> Option<Self> {
        let ends = self.witness.iter().flat_map(|(_, span)| [span.start, span.end]);
        let mut events: Vec<usize> = ends.filter(|&event| event < self.ticks.len()).collect();
        machine::sort(&mut events);
        let (&first, &last) = (events.first()?, events.last()?);
        // An event's new position is the number of the witness's events that precede it.
        let position = |event: usize| events.partition_point(|&other| other < event);
        let reposition = |(_, span): &(usize, Span)| Span {
            start: position(span.start),
            end: position(span.end),
            ..*span
        };
        let faults = self.fault_rows.iter().flatten();
        let faults = faults.filter(|band| band.start <= last && band.end > first).map(|band| {
            Band { start: position(band.start), end: position(band.end), ..band.clone() }
        });
        let spans: Vec<Span> = self.witness.iter().map(reposition).collect();
        let ticks = events.iter().map(|&event| self.ticks[event]).collect();
        Some(Self::new(ticks, &spans, faults.collect()))
    }

    /// Returns the witness's operation that returned last, with its lane.
    pub(crate) fn focus(&self) -> Option<(usize, Span)> {
        let order = |(_, span): &(usize, Span)| (span.outcome.has_result(), span.end);
        self.witness.iter().copied().max_by_key(order)
    }

    /// Pairs each operation of the witness with the first that began after it returned.
    pub(crate) fn precedences(&self) -> impl Iterator<Item = [&(usize, Span); 2]> {
        let returned = self.witness.iter().filter(|(_, span)| span.outcome.has_result());
        returned.filter_map(|earlier| {
            let (_, span) = earlier;
            let later = self.witness.iter().find(|(_, next)| next.start > span.end)?;
            Some([earlier, later])
        })
    }

    /// Summarizes the timeline for the overview, and merges marks that it could not tell apart.
    pub(crate) fn outline(&self) -> TimelineOutline {
        let events = self.ticks.len();
        let resolution = events / OVERVIEW_MARKS;
        let mut bands: Vec<_> = self.fault_rows.iter().flatten().collect();
        machine::sort_by_key(&mut bands, |band| band.start);
        let mut faults: Vec<[usize; 2]> = Vec::new();
        for band in bands {
            match faults.last_mut() {
                Some([_, end]) if band.start <= *end + resolution => *end = band.end.max(*end),
                _ => faults.push([band.start, band.end]),
            }
        }
        let mut witness: Vec<usize> = self.witness.iter().map(|(_, span)| span.start).collect();
        witness.dedup_by(|next, kept| *next <= *kept + resolution);
        let focus = self.focus().map(|(lane, span)| TimelineFocus { end: span.end, lane });
        TimelineOutline { events, faults, witness, focus }
    }
}

/// Assigns each process to a lane, and returns the lanes in order of their first process.
fn pack_lanes(spans: &[Span]) -> Vec<Vec<Span>> {
    // A process's later operations overwrite the entries of its earlier ones.
    let last_events: BTreeMap<u32, usize> =
        spans.iter().map(|span| (span.process, span.end)).collect();
    let are_shared = last_events.len() > OWN_LANES_MAX;
    let mut lanes: Vec<Vec<Span>> = Vec::new();
    let mut lane_of = BTreeMap::new();
    // A min-heap of (last event, lane), whose top is the lane that becomes free first.
    let mut by_last_event: BinaryHeap<Reverse<(usize, usize)>> = BinaryHeap::new();
    for span in spans {
        let lane = *lane_of.entry(span.process).or_insert_with(|| {
            let lane = match by_last_event.peek() {
                Some(&Reverse((last, lane))) if are_shared && last < span.start => {
                    by_last_event.pop();
                    lane
                }
                _ => {
                    lanes.push(Vec::new());
                    lanes.len() - 1
                }
            };
            by_last_event.push(Reverse((last_events[&span.process], lane)));
            lane
        });
        lanes[lane].push(*span);
    }
    machine::sort_by_key(&mut lanes, |lane| lane[0].process);
    lanes
}

/// Gives each kind of fault a row, because faults of different kinds may overlap.
fn group_faults(faults: Vec<Band>) -> Vec<Vec<Band>> {
    let mut rows: Vec<Vec<Band>> = Vec::new();
    for band in faults {
        match rows.iter().position(|row| row[0].name == band.name) {
            Some(row) => rows[row].push(band),
            None if rows.len() == FAULT_ROWS_MAX => rows[FAULT_ROWS_MAX - 1].push(band),
            None => rows.push(vec![band]),
        }
    }
    rows
}
