//! The intervals in which a stream's data was missing at the receiver, or had arrived but was
//! blocked in the buffer. A frame is *missing* from its due time, when it would have arrived
//! without loss, until its arrival. It is *blocked* from then until its delivery.

use super::run::Lane;
use machine::Time;
use protocols::transport::TransportConfig;

/// An interval in which some frames of a stream were missing or blocked.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Bar {
    /// The start of the interval.
    pub from: Time,
    /// The end of the interval, or the playhead if the interval has not ended.
    pub to: Time,
    /// The first frame affected.
    pub frame: u32,
}

/// Returns the intervals in which a stream's data was missing, and those in which it was blocked.
/// Skips frames that were delivered before `after`, and ends open intervals at `now`.
pub fn bars(
    workload: &TransportConfig,
    lane: &Lane,
    stream: u32,
    (after, now): (Time, Time),
) -> [Vec<Bar>; 2] {
    let (mut missing, mut blocked) = (Vec::new(), Vec::new());
    // The streams take turns, so frame f belongs to stream f mod `streams`.
    for frame in (stream..workload.all_frames()).step_by(workload.streams as usize) {
        let index = frame as usize;
        let Some(due) = lane.due[index].filter(|due| *due <= now) else { continue };
        let [arrived, delivered] =
            [lane.arrived[index], lane.delivered[index]].map(|at| at.unwrap_or(Time::MAX));
        if delivered < after {
            continue;
        }
        // A frame that was on time gives empty bars, which `union` drops.
        missing.push(Bar { from: due, to: arrived.min(now), frame });
        blocked.push(Bar { from: arrived, to: delivered.min(now), frame });
    }
    [union(missing), union(blocked)]
}

/// Merges overlapping bars, and returns the result in chronological order.
fn union(mut bars: Vec<Bar>) -> Vec<Bar> {
    bars.retain(|bar| bar.from < bar.to);
    machine::sort(&mut bars);
    let mut merged: Vec<Bar> = Vec::new();
    for bar in bars {
        match merged.last_mut() {
            Some(last) if last.to >= bar.from => last.to = last.to.max(bar.to),
            _ => merged.push(bar),
        }
    }
    merged
}
