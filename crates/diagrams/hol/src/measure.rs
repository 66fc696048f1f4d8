//! Measures the delays, stalls and losses of one transport up to a given time.
//!
//! The streams take turns, so frame f belongs to stream f mod `streams`. A frame is *due* when it
//! would have arrived without loss, and *late* if it is delivered after that. It is *ready* once it
//! and all earlier frames of its stream have arrived. A ready frame that is not delivered at once
//! is *held* by another stream's data: that is head-of-line blocking.

use super::awaited::awaited_number;
use super::run::Lane;
use consistency::analysis::statistics;
use figure::metric::us;
use machine::{Ratio, Time};
use protocols::transport::TransportConfig;

/// A frame that had to wait for another stream's data.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct BlockedFrame {
    /// The frame. It and all earlier frames of its stream had arrived.
    pub frame: u32,
    /// The time from which the frame could have been delivered.
    pub since: Time,
    /// The time of its delivery, or `None` if it is never delivered.
    pub until: Option<Time>,
    /// The number of the missing packet, counted from 1.
    pub packet: u32,
}

/// The measurements of one transport up to a given time.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Measurements {
    /// Frames delivered.
    pub frames: u32,
    /// Bytes delivered.
    pub bytes: u32,
    /// The delay of every frame that is due, in ascending order. An undelivered frame counts with
    /// its delay so far.
    pub delays: Vec<Time>,
    /// The number of late frames.
    pub late_frames: u32,
    /// For each stream, the total time in which one of its frames was due but not delivered.
    pub stalls: Vec<Time>,
    /// Packets retransmitted.
    pub retransmitted: u32,
    /// Packets lost.
    pub lost: u32,
    /// The number of frames that waited only for other streams' data.
    pub held: u32,
    /// The first frame that waited only for other streams' data.
    pub first_blocked: Option<BlockedFrame>,
    /// True if a frame could have been delivered while an earlier frame of another stream was
    /// missing. Only then can one stream wait for another.
    pub overtaken: bool,
    /// The time and number of the first frame that was delivered out of order, twice, or before it
    /// arrived.
    pub first_violation: Option<(Time, u32)>,
    /// True if no late frame had arrived on time, so that no frame was late only because it was
    /// blocked.
    pub only_lost_late: bool,
}

/// Measures a lane up to `now`.
pub fn measure(workload: &TransportConfig, lane: &Lane, now: Time) -> Measurements {
    let streams = workload.streams as usize;
    let mut out = Measurements {
        stalls: vec![Time::ZERO; streams],
        only_lost_late: true,
        first_violation: first_violation(workload, lane, now),
        ..Measurements::default()
    };
    for record in lane.transmissions.iter().take_while(|record| record.sent <= now) {
        out.retransmitted += u32::from(record.is_retransmission);
        out.lost += u32::from(record.is_lost_by(now));
    }
    // For each stream, the time at which its latest frame was ready, or `None` after a missing
    // frame.
    let mut ready = vec![Some(Time::ZERO); streams];
    // For each stream, the time up to which its stalls are counted, so that overlaps count once.
    let mut counted_until = vec![Time::ZERO; streams];
    // The latest arrival among the earlier frames of all streams, or `MAX` if one is missing.
    let mut last_arrival = Time::ZERO;
    for frame in 0..workload.all_frames() {
        let (index, stream) = (frame as usize, workload.stream(frame) as usize);
        let up_to_now = |at: Option<Time>| at.filter(|at| *at <= now);
        let arrived = up_to_now(lane.arrived[index]);
        let delivered = up_to_now(lane.delivered[index]);
        ready[stream] = ready[stream].zip(arrived).map(|(earlier, at)| earlier.max(at));
        out.overtaken |= ready[stream].is_some_and(|ready| ready < last_arrival);
        last_arrival = last_arrival.max(arrived.unwrap_or(Time::MAX));
        let Some(due) = up_to_now(lane.due[index]) else { continue };
        let until = delivered.unwrap_or(now);
        let delay = until.saturating_sub(due);
        if delivered.is_some() {
            out.frames += 1;
            out.bytes += workload.frame(frame).len() as u32;
        }
        out.delays.push(delay);
        out.late_frames += u32::from(delay > Time::ZERO);
        out.only_lost_late &= delay == Time::ZERO || arrived != Some(due);
        out.stalls[stream] += until.saturating_sub(due.max(counted_until[stream]));
        counted_until[stream] = until.max(counted_until[stream]);
        if let Some(since) = ready[stream].filter(|since| delivered != Some(*since)) {
            out.held += 1;
            let held = || BlockedFrame {
                frame,
                since,
                until: lane.delivered[index],
                packet: awaited_number(workload, lane, frame, since),
            };
            out.first_blocked.get_or_insert_with(held);
        }
    }
    machine::sort(&mut out.delays);
    out
}

/// Finds the first frame that was delivered out of stream order, twice, or before it arrived.
fn first_violation(workload: &TransportConfig, lane: &Lane, now: Time) -> Option<(Time, u32)> {
    let mut next_frame_by_stream: Vec<u32> = (0..workload.streams).collect();
    lane.deliveries.iter().copied().take_while(|(at, _)| *at <= now).find(|&(at, frame)| {
        let expected = &mut next_frame_by_stream[workload.stream(frame) as usize];
        let arrived = lane.arrived[frame as usize];
        let is_valid = *expected == frame && arrived.is_some_and(|arrived| arrived <= at);
        *expected += workload.streams;
        !is_valid
    })
}

impl Measurements {
    /// Returns the mean frame delay, in microseconds.
    pub fn mean(&self) -> Option<f64> {
        statistics::mean(&self.delays.iter().map(|delay| us(*delay)).collect::<Vec<_>>())
    }

    /// Returns the 99th percentile of the frame delay.
    pub fn p99(&self) -> Option<Time> {
        statistics::percentile(&self.delays, Ratio::percent(99))
    }

    /// Counts the streams that have stalled.
    pub fn streams_stalled(&self) -> usize {
        self.stalls.iter().filter(|stall| **stall > Time::ZERO).count()
    }
}
