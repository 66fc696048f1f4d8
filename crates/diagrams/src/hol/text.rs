//! The run as text: packet names, event log lines and the text alternative.
//!
//! A *lane* is the record of one transport. A frame is *due* when it would have arrived without
//! loss. Packets, frames and streams count from 0 in the records, and from 1 in the text.

use super::bars::bars;
use super::measure::{Measurements, awaited_packet};
use super::report::TRANSPORTS;
use super::run::{BYTES, Lane, PacketRecord};
use figure::{LogLine, TextAlternative};
use machine::Time;
use protocols::transport::TransportConfig;
use scene::number::{decimal, duration};
use sim::{Intervention, LossReason, MsgId};

/// Returns the label of an intervention.
pub fn intervention(intervention: &Intervention) -> String {
    match intervention {
        Intervention::Drop(MsgId(number)) => format!("drop packet {}", number + 1),
        _ => String::new(),
    }
}

/// Describes the reason for a loss.
pub fn loss(loss: LossReason) -> &'static str {
    match loss {
        LossReason::Dropped => "dropped manually",
        LossReason::Queue => "queue full",
        _ => "by chance",
    }
}

/// Names a packet by its number and streams, such as `packet 12 (stream 4)`. A retransmission that
/// has no number on the link takes the number of the original packet.
pub fn packet(workload: &TransportConfig, record: &PacketRecord) -> String {
    let mut streams: Vec<u32> =
        record.frames(workload).map(|frame| workload.stream(frame) + 1).collect();
    machine::sort(&mut streams);
    streams.dedup();
    let suffix = if record.is_retransmission { ", retransmitted" } else { "" };
    format!("packet {} ({}{suffix})", number(record), of_streams(&streams))
}

/// Formats stream numbers, such as `stream 4` or `streams 1, 2`.
fn of_streams(streams: &[u32]) -> String {
    let noun = if streams.len() == 1 { "stream" } else { "streams" };
    format!("{noun} {}", list(streams))
}

/// Joins numbers with commas, such as `1, 2, 3`.
pub fn list(numbers: &[u32]) -> String {
    numbers.iter().map(ToString::to_string).collect::<Vec<_>>().join(", ")
}

/// Returns the displayed number of a packet, which counts from 1.
pub fn number(record: &PacketRecord) -> u32 {
    // A retransmission without a number takes the original's, which follows from its first byte.
    let original = || record.data.iter().next().map_or(0, |bytes| bytes.start / BYTES);
    record.number.unwrap_or_else(original) + 1
}

/// Returns a lane's event log lines for the interval (`from`, `to`].
pub fn lines(
    workload: &TransportConfig,
    lanes: &[Lane; 2],
    transport: usize,
    (from, to): (Time, Time),
) -> Vec<LogLine> {
    let (lane, name) = (&lanes[transport], TRANSPORTS[transport]);
    let ended =
        lane.transmissions.iter().filter(|record| record.ended > from && record.ended <= to);
    let line = |record: &PacketRecord| match record.lost {
        Some(reason) => {
            Some(format!("{name} loses {}, {}", packet(workload, record), loss(reason)))
        }
        None if record.is_retransmission => Some(retransmission_line(workload, lane, name, record)),
        None => None,
    };
    let mut lines: Vec<_> =
        ended.filter_map(|record| Some(LogLine::new(record.ended, line(record)?))).collect();
    for stream in 0..workload.streams {
        let [_, waiting] = bars(workload, lane, stream, (from, to));
        for bar in waiting.into_iter().filter(|bar| bar.from > from) {
            let packet = awaited_packet(workload, lanes, (transport, bar.frame), bar.from);
            let text = format!("{name}: stream {} waits for packet {packet}", stream + 1);
            lines.push(LogLine::minor(bar.from, text));
        }
    }
    if let Some(done) = lane.done().filter(|done| *done > from && *done <= to) {
        lines.push(LogLine::new(done, format!("{name} has delivered all data")));
    }
    lines
}

/// Describes the arrival of a retransmission, and the frames that it unblocks.
fn retransmission_line(
    workload: &TransportConfig,
    lane: &Lane,
    name: &str,
    record: &PacketRecord,
) -> String {
    let at = record.ended;
    let late = |frame: u32| lane.due[frame as usize].is_some_and(|due| due < at);
    let first = lane.deliveries.partition_point(|(time, _)| *time < at);
    let frames = lane.deliveries[first..].iter().take_while(|(time, _)| *time == at);
    let frames: Vec<u32> = frames.map(|(_, frame)| *frame).filter(|frame| late(*frame)).collect();
    if frames.is_empty() {
        return format!("{name} receives {}", packet(workload, record));
    }
    let mut streams: Vec<u32> = frames.iter().map(|frame| workload.stream(*frame) + 1).collect();
    machine::sort(&mut streams);
    streams.dedup();
    let noun = if frames.len() == 1 { "frame is" } else { "frames are" };
    format!(
        "{name}: {} waited for packet {}; {} {noun} now delivered",
        of_streams(&streams),
        number(record),
        frames.len(),
    )
}

/// Returns a lane's detailed log lines for the interval (`from`, `to`], which cover each packet and
/// frame.
pub fn detail_lines(
    workload: &TransportConfig,
    lane: &Lane,
    name: &str,
    (from, to): (Time, Time),
) -> Vec<LogLine> {
    let in_interval = |at: Time| at > from && at <= to;
    let mut lines = Vec::new();
    for record in &lane.transmissions {
        if in_interval(record.sent) {
            lines.push((record.sent, format!("{name} sends {}", packet(workload, record))));
        }
        if in_interval(record.ended) && record.lost.is_none() && !record.is_retransmission {
            lines.push((record.ended, format!("{name} receives {}", packet(workload, record))));
        }
    }
    for &(at, frame) in lane.deliveries.iter().filter(|(at, _)| in_interval(*at)) {
        let stream = workload.stream(frame) + 1;
        let frame = frame + 1;
        let text = format!("{name} delivers frame {frame} of stream {stream} to the application");
        lines.push((at, text));
    }
    lines.into_iter().map(|(at, text)| LogLine::minor(at, text)).collect()
}

/// Counts the frames of a stream that are delivered, blocked and missing at `now`.
pub fn counts(workload: &TransportConfig, lane: &Lane, stream: u32, now: Time) -> [usize; 3] {
    let frames = || (stream..workload.all_frames()).step_by(workload.streams as usize);
    let has_happened = |at: Option<Time>| at.is_some_and(|at| at <= now);
    let arrived = |frame: &u32| has_happened(lane.arrived[*frame as usize]);
    let delivered = |frame: &u32| has_happened(lane.delivered[*frame as usize]);
    let due = |frame: &u32| has_happened(lane.due[*frame as usize]);
    [
        frames().filter(delivered).count(),
        frames().filter(|frame| arrived(frame) && !delivered(frame)).count(),
        frames().filter(|frame| due(frame) && !arrived(frame)).count(),
    ]
}

/// Counts the streams that have a missing or blocked frame at `now`.
pub fn stalled_streams(workload: &TransportConfig, lane: &Lane, now: Time) -> usize {
    let is_stalled = |stream: &u32| {
        let [_, blocked, missing] = counts(workload, lane, *stream, now);
        blocked + missing > 0
    };
    (0..workload.streams).filter(is_stalled).count()
}

/// Returns a number of streams with its noun, such as `4 streams`.
pub fn stream_count(count: u32) -> String {
    format!("{count} stream{}", if count == 1 { "" } else { "s" })
}

/// Returns the share of late frames, such as `20.0 %`.
pub fn late_share(measured: &Measurements) -> String {
    let share = f64::from(measured.late_frames) / measured.delays.len().max(1) as f64;
    format!("{} %", decimal(100.0 * share, 1))
}

/// Names a bar of missing or blocked data, given the id of its legend symbol.
pub fn bar_label(stream: u32, symbol: &str) -> String {
    let state = if symbol == "waits" { "blocked" } else { "missing" };
    format!("Stream {}: {state} data", stream + 1)
}

/// Returns a table with a row for each stream of each transport.
pub fn text_alternative(
    workload: &TransportConfig,
    lanes: &[Lane; 2],
    measured: &[Measurements; 2],
    now: Time,
) -> TextAlternative {
    let mut rows = Vec::new();
    for ((lane, measured), name) in lanes.iter().zip(measured).zip(TRANSPORTS) {
        for stream in 0..workload.streams {
            let [delivered, waiting, missing] =
                counts(workload, lane, stream, now).map(|count| count.to_string());
            rows.push(vec![
                name.to_owned(),
                (stream + 1).to_string(),
                delivered,
                waiting,
                missing,
                duration(measured.stalls[stream as usize].as_us()),
            ]);
        }
    }
    TextAlternative {
        caption: format!("The receivers at {now} s"),
        header: ["transport", "stream", "frames delivered", "blocked", "missing", "time stalled"]
            .map(str::to_owned)
            .into(),
        rows,
    }
}
