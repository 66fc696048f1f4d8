//! Decides the order of the events, if a file's times or indices disagree with its lines.
//!
//! An event's *stamp* is its time or its index. Two operations are *reversed* if one ends before
//! the other begins by the lines, and the opposite is true by the times.

use super::pairing::error_at;
use super::{EventLog, EventType, Interface, Operations, ParseError, RawEvent, Setting};
use i18n::tr;
use std::collections::BTreeMap;

/// The source of the order of a history's events.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EventOrder {
    /// The lines, unless the times or the indices put the verdict in doubt.
    Auto,
    /// The lines, whatever the times and the indices are.
    Lines,
    /// The times.
    Times,
    /// The field `index`.
    Index,
}

impl EventOrder {
    /// All orders, with their names on the command line.
    pub const ALL: [(&str, Self); 4] = [
        ("auto", Self::Auto),
        ("lines", Self::Lines),
        ("times", Self::Times),
        ("index", Self::Index),
    ];
}

impl std::str::FromStr for EventOrder {
    type Err = String;

    fn from_str(name: &str) -> Result<Self, String> {
        let known = Self::ALL.iter().find(|(known, _)| *known == name);
        known.map(|&(_, order)| order).ok_or_else(|| {
            let known = Self::ALL.map(|(known, _)| known).join(", ");
            tr!("unknown order {name}: expected one of {known}", name = format!("{name:?}"))
        })
    }
}

/// Returns a copy of the log whose events are sorted by their times, or else by their indices.
/// Operations that meet at one stamp count as concurrent, unless they belong to one process.
pub(super) fn sorted(
    log: &EventLog,
    order: EventOrder,
    interface: Interface,
) -> Result<EventLog, ParseError> {
    // The latest stamp of each process, and the rank of its last event within that stamp.
    let mut latest = BTreeMap::<u32, (u64, u32)>::new();
    let mut positions = Vec::with_capacity(log.len());
    for (position, event) in log.iter().enumerate() {
        let index = log.indices.get(position).copied();
        let stamp = if order == EventOrder::Index { index } else { event.time_us };
        let (previous, rank) = latest.entry(event.process).or_default();
        let Some(stamp) = stamp.filter(|stamp| stamp >= previous) else {
            let message = tr!(
                "the events cannot be sorted, because this event's time or index is missing, or \
                 is lower than that of its process's previous event; use {lines}",
                lines = interface.choice(Setting::Order, "lines")
            );
            return Err(error_at(event, message));
        };
        // An invocation gets an even rank and a completion an odd one, so invocations come first.
        *rank = if stamp > *previous { 0 } else { *rank };
        *rank += u32::from(rank.is_multiple_of(2) != (event.kind == EventType::Invoke));
        *previous = stamp;
        positions.push((stamp, *rank, position));
    }
    positions.sort_unstable();
    let mut sorted = log.clone();
    sorted.events = positions.iter().map(|&(.., position)| log[position]).collect();
    sorted.indices.clear();
    // A fault has only a position among the lines.
    if sorted.events != log.events && !std::mem::take(&mut sorted.faults).is_empty() {
        sorted.notes.push(tr!("the faults were left out, because the events were sorted").into());
    }
    Ok(sorted)
}

/// Fails if the times reverse two operations. Without times, fails if the indices go backward.
pub(super) fn require_agreement(
    operations: &Operations,
    interface: Interface,
) -> Result<(), ParseError> {
    let log = operations.events();
    // A file with only completions is checked without any real-time order.
    if !log.has_invocations {
        return Ok(());
    }
    if let Some(event) = first_reversed(operations) {
        return Err(conflict_with_times(event, interface));
    }
    let backward = log.indices.windows(2).position(|pair| pair[1] < pair[0]);
    let Some(position) = backward.filter(|_| log.iter().all(|event| event.time_us.is_none()))
    else {
        return Ok(());
    };
    // An index that repeats numbers the operations, and not the events.
    let mut indices = log.indices.clone();
    indices.sort_unstable();
    if indices.windows(2).any(|pair| pair[0] == pair[1]) {
        return Ok(());
    }
    let message = tr!(
        "the index of this event is lower than that of the preceding event, so the order of the \
         events is unclear; use {index} to sort them, or {lines} to keep the order of the lines",
        index = interface.choice(Setting::Order, "index"),
        lines = interface.choice(Setting::Order, "lines")
    );
    Err(error_at(&log[position + 1], message))
}

/// Returns the error for an event whose time contradicts its line.
pub(super) fn conflict_with_times(event: &RawEvent, interface: Interface) -> ParseError {
    let message = tr!(
        "this event has an earlier time than a preceding line, so the order of the operations is \
         unclear; use {times} to sort the events, or {lines} to keep the order of the lines",
        times = interface.choice(Setting::Order, "times"),
        lines = interface.choice(Setting::Order, "lines")
    );
    error_at(event, message)
}

/// Returns the first event whose time goes backward, unless ascending indices confirm the lines.
pub(super) fn first_backward(log: &EventLog) -> Option<&RawEvent> {
    let is_confirmed = !log.indices.is_empty() && log.indices.is_sorted_by(|a, b| a < b);
    if is_confirmed || !log.has_invocations {
        return None;
    }
    let is_backward = |pair: &&[RawEvent]| pair[1].time_us < pair[0].time_us;
    log.windows(2).find(is_backward).map(|pair| &pair[1])
}

/// Returns the completion of the first successful operation that is reversed with an earlier one.
fn first_reversed(operations: &Operations) -> Option<&RawEvent> {
    // The latest start time of the operations whose completions the loop has passed.
    let mut latest_start_us = 0;
    for index in 0..operations.events().len() {
        let op = operations.of_event(index);
        let Some(end) = op.end_event().filter(|end| end.kind == EventType::Ok) else { continue };
        let is_completion = index != op.start();
        if is_completion {
            latest_start_us = latest_start_us.max(op.invoke_event().time_us.unwrap_or(0));
        } else if end.time_us.is_some_and(|end_us| end_us < latest_start_us) {
            return Some(end);
        }
    }
    None
}
