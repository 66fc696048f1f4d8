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
    pub again: u32,
    /// Packets lost.
    pub lost: u32,
    /// The number of frames that waited only for other streams' data.
    pub held: u32,
    /// The first frame that waited only for other streams' data.
    pub first_held: Option<BlockedFrame>,
    /// True if a frame could have been delivered while an earlier frame of another stream was
    /// missing. Only then can one stream wait for another.
    pub overtaken: bool,
    /// The time and number of the first frame that was delivered out of order, twice, or before it
    /// arrived.
    pub wrong: Option<(Time, u32)>,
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
        wrong: wrong(load, lane, now),
        ..Measurements::default()
    };
    for sending in lane.sendings.iter().take_while(|sending| sending.sent <= now) {
        out.again += u32::from(sending.again);
        out.lost += u32::from(sending.lost.is_some() && sending.ended <= now);
    }
    let (mut ready, mut over) = (vec![Some(Time::ZERO); streams], vec![Time::ZERO; streams]);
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
        let (until, over) = (delivered.unwrap_or(now), &mut over[stream]);
        let late = until.saturating_sub(due);
        if delivered.is_some() {
            out.frames += 1;
            out.bytes += load.frame(frame).len() as u32;
        }
        out.late.push(late);
        out.stalled += u32::from(late > Time::ZERO);
        out.only_lost_late &= late == Time::ZERO || arrived != Some(due);
        out.stalls[stream] += until.saturating_sub(due.max(*over));
        *over = until.max(*over);
        if let Some(since) = ready[stream].filter(|since| delivered != Some(*since)) {
            out.held += 1;
            let until = lane.delivered[index];
            let held = || BlockedFrame { frame, since, until, packet: missing(load, lane, since) };
            out.first_held.get_or_insert_with(held);
        }
    }
    machine::sort(&mut out.late);
    out
}

/// The packet that a frame waits for at a moment, over TCP (0) or QUIC (1): of all frames before, or of
/// those of its stream, the first that is not whole.
pub fn awaited(
    load: &TransportConfig,
    lanes: &[Lane; 2],
    (index, frame): (usize, u32),
    at: Time,
) -> u32 {
    let lane = &lanes[index];
    let open = |frame: &u32| lane.arrived[*frame as usize].is_none_or(|arrived| arrived > at);
    let mut own = (load.stream(frame)..frame).step_by(load.streams as usize);
    let own = own.find(open).filter(|_| index == 1);
    own.map_or_else(|| missing(load, lane, at), |own| open_packet(load, lane, own, at))
}

/// The first packet of the first frame that was not whole at a moment, of those that had not arrived.
fn missing(load: &TransportConfig, lane: &Lane, at: Time) -> u32 {
    let there = |arrived: &Option<Time>| arrived.is_some_and(|arrived| arrived <= at);
    let frame = lane.arrived.iter().take_while(|arrived| there(arrived)).count() as u32;
    open_packet(load, lane, frame, at)
}

/// The first packet of a frame that had not arrived at a moment.
fn open_packet(load: &TransportConfig, lane: &Lane, frame: u32, at: Time) -> u32 {
    let open = |sending: &&PacketRecord| {
        (sending.lost.is_some() || sending.ended > at)
            && sending.frames(load).any(|one| one == frame)
    };
    lane.sendings.iter().find(open).map_or(0, text::number)
}

/// The first frame that came out of order on its stream, twice, or before it had arrived.
fn wrong(load: &TransportConfig, lane: &Lane, now: Time) -> Option<(Time, u32)> {
    let mut next: Vec<u32> = (0..load.streams).collect();
    lane.order.iter().copied().take_while(|(at, _)| *at <= now).find(|&(at, frame)| {
        let expected = &mut next[load.stream(frame) as usize];
        let arrived = lane.arrived[frame as usize];
        let right = *expected == frame && arrived.is_some_and(|arrived| arrived <= at);
        *expected += load.streams;
        !right
    })
}

impl Measurements {
    /// How late frames are on average, in microseconds.
    pub fn mean(&self) -> Option<f64> {
        statistics::mean(&self.late.iter().map(|late| us(*late)).collect::<Vec<_>>())
    }

    /// How late all but a hundredth are at most.
    pub fn p99(&self) -> Option<Time> {
        statistics::percentile(&self.late, Ratio::percent(99))
    }

    /// How many streams stalled.
    pub fn streams_stalled(&self) -> usize {
        self.stalls.iter().filter(|stall| **stall > Time::ZERO).count()
    }
}
