//! Finds the packet for which a frame waits, from the recorded packets of one transport.
//!
//! That packet is the first transmission of the first byte that the receiver needs and lacks. It
//! may be lost, or only late.

use super::run::{Lane, PacketRecord, TCP};
use machine::Time;
use protocols::transport::{RangeSet, TransportConfig};
use std::ops::Range;

/// Returns the packet that keeps `frame` from being delivered at `at`.
pub fn awaited_packet<'a>(
    workload: &TransportConfig,
    lane: &'a Lane,
    frame: u32,
    at: Time,
) -> Option<&'a PacketRecord> {
    if lane.transport == TCP {
        let missing = (0..=frame).find(|frame| !has_arrived(lane, *frame, at))?;
        return missing_packet(lane, workload.frame(missing), at);
    }
    own_missing_packet(workload, lane, frame, at).or_else(|| {
        // With QPACK, a stream also needs the first byte of each earlier stream.
        let header = |stream| workload.frame(stream).start..workload.frame(stream).start + 1;
        (0..workload.stream(frame)).find_map(|stream| missing_packet(lane, header(stream), at))
    })
}

/// Returns the displayed number of the [`awaited_packet`], or 0 if the frame waits for none.
pub fn awaited_number(workload: &TransportConfig, lane: &Lane, frame: u32, at: Time) -> u32 {
    awaited_packet(workload, lane, frame, at).map_or(0, PacketRecord::shown_number)
}

/// Returns the packet that `frame` itself, or an earlier frame of its stream, lacks at `at`.
pub fn own_missing_packet<'a>(
    workload: &TransportConfig,
    lane: &'a Lane,
    frame: u32,
    at: Time,
) -> Option<&'a PacketRecord> {
    let mut own = (workload.stream(frame)..=frame).step_by(workload.streams as usize);
    let missing = own.find(|frame| !has_arrived(lane, *frame, at))?;
    missing_packet(lane, workload.frame(missing), at)
}

/// Returns the displayed number of the packet that first carried a packet's part of `bytes`.
pub fn original_number(lane: &Lane, packet: &PacketRecord, bytes: Range<u32>) -> u32 {
    let part = packet.data.iter().find(|it| it.start < bytes.end && bytes.start < it.end);
    let byte = part.filter(|_| packet.is_retransmission).map(|it| it.start.max(bytes.start));
    let first = byte.and_then(|byte| lane.transmissions.iter().find(|it| it.data.contains(byte)));
    first.unwrap_or(packet).shown_number()
}

/// Returns true if all bytes of a frame have arrived by `at`.
pub fn has_arrived(lane: &Lane, frame: u32, at: Time) -> bool {
    lane.arrived[frame as usize].is_some_and(|arrived| arrived <= at)
}

/// Returns the first transmission of the first of these bytes that has not arrived by `at`.
fn missing_packet(lane: &Lane, bytes: Range<u32>, at: Time) -> Option<&PacketRecord> {
    let arrivals = lane.transmissions.iter().filter(|it| it.lost.is_none() && it.ended <= at);
    let ranges = arrivals.flat_map(|record| record.data.iter());
    let arrived: RangeSet =
        ranges.filter(|it| it.start < bytes.end && bytes.start < it.end).collect();
    let byte = arrived.range_end(bytes.start).unwrap_or(bytes.start);
    lane.transmissions.iter().find(|record| byte < bytes.end && record.data.contains(byte))
}
