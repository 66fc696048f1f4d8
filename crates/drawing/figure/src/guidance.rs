//! The questions that a page asks of a figure in order to guide its reader.

use crate::Figure;
use machine::Time;

/// The number of evenly spaced moments at which the rest of a run is checked for a completed task.
const PROBES: u64 = 12;
/// The number of times that the interval before the first successful probe is halved.
const BISECTIONS: usize = 6;
/// An effect that has only just begun is hard to see, so this fraction of the run is added.
const AFTERMATH_DIVISOR: u64 = 20;

/// Returns an early moment, from the playhead on, at which the computed run has completed a task.
/// The playhead stays where it is.
pub fn completion(figure: &mut Figure, task: &str) -> Option<Time> {
    let (now, end) = (figure.now().as_us(), figure.end().as_us());
    let mut is_completed = |time: u64| {
        figure.seek(Time::us(time));
        figure.report().tasks.iter().any(|(id, done)| *done && *id == task)
    };
    let probe = |index: u64| now + end.saturating_sub(now) * index / PROBES;
    let found = (0..=PROBES).find(|index| is_completed(probe(*index))).map(|index| {
        let (mut before, mut after) = (probe(index.saturating_sub(1)), probe(index));
        for _ in 0..BISECTIONS {
            // Whole milliseconds make short links.
            let middle = before.midpoint(after) / 1000 * 1000;
            if middle <= before {
                break;
            }
            *(if is_completed(middle) { &mut after } else { &mut before }) = middle;
        }
        let later = end.min(after + end / AFTERMATH_DIVISOR);
        Time::us(if index > 0 && is_completed(later) { later } else { after })
    });
    figure.seek(Time::us(now));
    found
}
