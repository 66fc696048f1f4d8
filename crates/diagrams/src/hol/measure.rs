//! Measures the delays, stalls and losses of one transport up to a given time.

use super::run::{Lane, PacketRecord};
use super::text;
use check::analysis::statistics;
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
    pub late: Vec<Time>,
    /// The number of late frames.
    pub stalled: u32,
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
pub fn measure(load: &TransportConfig, lane: &Lane, now: Time) -> Measurements {
    let streams = load.streams as usize;
    let mut out = Measurements {
        stalls: vec![Time::ZERO; streams],
        only_lost_late: true,
        first_violation: first_violation(load, lane, now),
        ..Measurements::default()
    };
    for record in lane.transmissions.iter().take_while(|record| record.sent <= now) {
        out.retransmitted += u32::from(record.is_retransmission);
        out.lost += u32::from(record.lost.is_some() && record.ended <= now);
    }
    let (mut ready, mut stall_end) = (vec![Some(Time::ZERO); streams], vec![Time::ZERO; streams]);
    let mut last_arrival = Time::ZERO;
    for frame in 0..load.all_frames() {
        let (index, stream) = (frame as usize, load.stream(frame) as usize);
        let seen = |at: Option<Time>| at.filter(|at| *at <= now);
        let arrived = seen(lane.arrived[index]);
        let delivered = seen(lane.delivered[index]);
        ready[stream] = ready[stream].zip(arrived).map(|(own, at)| own.max(at));
        out.overtaken |= ready[stream].is_some_and(|ready| ready < last_arrival);
        last_arrival = last_arrival.max(arrived.unwrap_or(Time::MAX));
        let Some(due) = seen(lane.due[index]) else { continue };
        let (until, stall_end) = (delivered.unwrap_or(now), &mut stall_end[stream]);
        let late = until.saturating_sub(due);
        if delivered.is_some() {
            out.frames += 1;
            out.bytes += load.frame(frame).len() as u32;
        }
        out.late.push(late);
        out.stalled += u32::from(late > Time::ZERO);
        out.only_lost_late &= late == Time::ZERO || arrived != Some(due);
        out.stalls[stream] += until.saturating_sub(due.max(*stall_end));
        *stall_end = until.max(*stall_end);
        if let Some(since) = ready[stream].filter(|since| delivered != Some(*since)) {
            out.held += 1;
            let until = lane.delivered[index];
            let held = || BlockedFrame {
                frame,
                since,
                until,
                packet: earliest_missing_packet(load, lane, since),
            };
            out.first_blocked.get_or_insert_with(held);
        }
    }
    machine::sort(&mut out.late);
    out
}

/// Returns the number of the packet that a frame waits for at time `at`. That packet belongs to the
/// first incomplete frame of the connection over TCP (`index` 0), or of the frame's own stream over
/// QUIC (`index` 1).
pub fn awaited_packet(
    load: &TransportConfig,
    lanes: &[Lane; 2],
    (index, frame): (usize, u32),
    at: Time,
) -> u32 {
    let lane = &lanes[index];
    let is_missing = |frame: &u32| lane.arrived[*frame as usize].is_none_or(|arrived| arrived > at);
    let mut own = (load.stream(frame)..frame).step_by(load.streams as usize);
    let own = own.find(is_missing).filter(|_| index == 1);
    own.map_or_else(
        || earliest_missing_packet(load, lane, at),
        |own| first_missing_packet(load, lane, own, at),
    )
}

/// Returns the number of the first missing packet of the first frame that is incomplete at `at`.
fn earliest_missing_packet(load: &TransportConfig, lane: &Lane, at: Time) -> u32 {
    let has_arrived = |arrived: &Option<Time>| arrived.is_some_and(|arrived| arrived <= at);
    let frame = lane.arrived.iter().take_while(|arrived| has_arrived(arrived)).count() as u32;
    first_missing_packet(load, lane, frame, at)
}

/// Returns the number of the first packet of `frame` that is lost or has not arrived by `at`.
fn first_missing_packet(load: &TransportConfig, lane: &Lane, frame: u32, at: Time) -> u32 {
    let is_missing = |record: &&PacketRecord| {
        (record.lost.is_some() || record.ended > at)
            && record.frames(load).any(|carried| carried == frame)
    };
    lane.transmissions.iter().find(is_missing).map_or(0, text::number)
}

/// Finds the first frame that was delivered out of stream order, twice, or before it arrived.
fn first_violation(load: &TransportConfig, lane: &Lane, now: Time) -> Option<(Time, u32)> {
    let mut next: Vec<u32> = (0..load.streams).collect();
    lane.order.iter().copied().take_while(|(at, _)| *at <= now).find(|&(at, frame)| {
        let expected = &mut next[load.stream(frame) as usize];
        let arrived = lane.arrived[frame as usize];
        let is_valid = *expected == frame && arrived.is_some_and(|arrived| arrived <= at);
        *expected += load.streams;
        !is_valid
    })
}

impl Measurements {
    /// Returns the mean frame delay, in microseconds.
    pub fn mean(&self) -> Option<f64> {
        statistics::mean(&self.late.iter().map(|late| us(*late)).collect::<Vec<_>>())
    }

    /// Returns the 99th percentile of the frame delay.
    pub fn p99(&self) -> Option<Time> {
        statistics::percentile(&self.late, Ratio::percent(99))
    }

    /// Counts the streams that have stalled.
    pub fn streams_stalled(&self) -> usize {
        self.stalls.iter().filter(|stall| **stall > Time::ZERO).count()
    }
}
