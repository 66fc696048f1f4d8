//! The run as text: packet names, event log lines and the text alternative.
//!
//! A *lane* is the record of one transport. A frame is *due* when it would have arrived without
//! loss. Packets, frames and streams count from 0 in the records, and from 1 in the text.

use super::awaited::awaited_number;
use super::bars::bars;
use super::measure::Measurements;
use super::paired_run::PairedRun;
use super::run::{Lane, PacketRecord};
use figure::{LogLine, TextAlternative, sentences};
use i18n::tr;
use machine::Time;
use protocols::transport::TransportConfig;
use scene::number::{decimal, duration};
use sim::LossReason;

/// Returns the names of the two transports, in lane order.
pub fn transports() -> [&'static str; 2] {
    [tr!("TCP"), tr!("QUIC")]
}

/// Names a packet by its number and streams, such as `packet 12 (stream 4)`.
pub fn packet(workload: &TransportConfig, record: &PacketRecord) -> String {
    let (number, streams) = (record.shown_number(), streams_of(workload, record));
    match record.is_retransmission {
        true => tr!("packet {number} ({streams}, retransmitted)"),
        false => tr!("packet {number} ({streams})"),
    }
}

/// Names the streams whose data a packet carries, such as `stream 4` or `streams 1, 2`.
pub fn streams_of(workload: &TransportConfig, record: &PacketRecord) -> String {
    let streams = stream_numbers(workload, &mut record.frames(workload));
    tr!("stream {numbers}" | "streams {numbers}" % streams.len(), numbers = list(&streams))
}

/// Returns the distinct streams of some frames in ascending order, counted from 1.
pub fn stream_numbers(
    workload: &TransportConfig,
    frames: &mut dyn Iterator<Item = u32>,
) -> Vec<u32> {
    let mut streams: Vec<u32> = frames.map(|frame| workload.stream(frame) + 1).collect();
    machine::sort(&mut streams);
    streams.dedup();
    streams
}

/// Lists numbers, such as `1, 2, 3`.
pub fn list(numbers: &[u32]) -> String {
    let items = numbers.iter().map(ToString::to_string);
    items.reduce(|others, next| tr!("list" => "{others}, {next}")).unwrap_or_default()
}

/// Returns a lane's event log lines for the interval (`from`, `to`].
pub fn lines(workload: &TransportConfig, lane: &Lane, (from, to): (Time, Time)) -> Vec<LogLine> {
    let name = transports()[lane.transport];
    let ended =
        lane.transmissions.iter().filter(|record| record.ended > from && record.ended <= to);
    let line = |record: &PacketRecord| match record.lost {
        Some(reason) => {
            let packet = packet(workload, record);
            Some(match reason {
                LossReason::Dropped => tr!("{name} loses {packet}, dropped manually"),
                LossReason::Queue | LossReason::Full => tr!("{name} loses {packet}, queue full"),
                LossReason::Random => tr!("{name} loses {packet}, by chance"),
                // Both hosts stay up and connected.
                LossReason::Cut | LossReason::Down => return None,
            })
        }
        None if record.is_retransmission => Some(retransmission_line(workload, lane, name, record)),
        None => None,
    };
    let mut lines: Vec<_> =
        ended.filter_map(|record| Some(LogLine::new(record.ended, line(record)?))).collect();
    for stream in 0..workload.streams {
        let [_, waiting] = bars(workload, lane, stream, (from, to));
        for bar in waiting.into_iter().filter(|bar| bar.from > from) {
            let packet = awaited_number(workload, lane, bar.frame, bar.from);
            let text =
                tr!("{name}: stream {stream} waits for packet {packet}", stream = stream + 1);
            lines.push(LogLine::minor(bar.from, text));
        }
    }
    if let Some(done) = lane.done().filter(|done| *done > from && *done <= to) {
        lines.push(LogLine::new(done, tr!("{name} has delivered all data")));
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
        return tr!("{name} receives {packet}", packet = packet(workload, record));
    }
    let streams = stream_numbers(workload, &mut frames.iter().copied());
    let wait = tr!(
        "{name}: stream {numbers} waited for packet {packet}."
            | "{name}: streams {numbers} waited for packet {packet}." % streams.len(),
        numbers = list(&streams),
        packet = record.shown_number()
    );
    let delivery =
        tr!("One frame is now delivered." | "{count} frames are now delivered." % frames.len());
    sentences(&wait, &delivery)
}

/// Returns a lane's detailed log lines for the interval (`from`, `to`], which cover each packet and
/// frame.
pub fn detail_lines(
    workload: &TransportConfig,
    lane: &Lane,
    (from, to): (Time, Time),
) -> Vec<LogLine> {
    let name = transports()[lane.transport];
    let in_interval = |at: Time| at > from && at <= to;
    let mut lines = Vec::new();
    for record in &lane.transmissions {
        if in_interval(record.sent) {
            let text = tr!("{name} sends {packet}", packet = packet(workload, record));
            lines.push(LogLine::minor(record.sent, text));
        }
        if in_interval(record.ended) && record.lost.is_none() && !record.is_retransmission {
            let text = tr!("{name} receives {packet}", packet = packet(workload, record));
            lines.push(LogLine::minor(record.ended, text));
        }
    }
    for &(at, frame) in lane.deliveries.iter().filter(|(at, _)| in_interval(*at)) {
        let stream = workload.stream(frame) + 1;
        let frame = frame + 1;
        let text = tr!("{name} delivers frame {frame} of stream {stream} to the application");
        lines.push(LogLine::minor(at, text));
    }
    lines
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

/// Returns the next frame to deliver of each stream that has a missing or blocked frame at `now`.
pub fn stalled_frames(workload: &TransportConfig, lane: &Lane, now: Time) -> Vec<u32> {
    let next_frame = |stream| {
        let [delivered, blocked, missing] = counts(workload, lane, stream, now);
        (blocked + missing > 0).then_some(stream + delivered as u32 * workload.streams)
    };
    (0..workload.streams).filter_map(next_frame).collect()
}

/// Returns the share of late frames, such as `20.0 %`.
pub fn late_share(measured: &Measurements) -> String {
    let share = f64::from(measured.late_frames) / measured.delays.len().max(1) as f64;
    format!("{} %", decimal(100.0 * share, 1))
}

/// Names a stream of one transport.
pub fn stream_label(stream: u32, transport: usize) -> String {
    tr!("Stream {stream} over {name}", stream = stream + 1, name = transports()[transport])
}

/// Names a bar of missing or blocked data, given the id of its legend symbol.
pub fn bar_label(stream: u32, symbol: &str) -> String {
    let stream = stream + 1;
    match symbol {
        "waits" => tr!("Stream {stream}: blocked data"),
        _ => tr!("Stream {stream}: missing data"),
    }
}

/// Returns a table with a row for each stream of each transport.
pub fn text_alternative(
    run: &PairedRun,
    measured: &[Measurements; 2],
    now: Time,
) -> TextAlternative {
    let PairedRun { workload, lanes, .. } = run;
    let mut rows = Vec::new();
    for ((lane, measured), name) in lanes.iter().zip(measured).zip(transports()) {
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
        caption: tr!("The receivers at {now} s"),
        header: [
            tr!("transport"),
            tr!("stream"),
            tr!("frames delivered"),
            tr!("blocked"),
            tr!("missing"),
            tr!("time stalled"),
        ]
        .map(str::to_owned)
        .into(),
        rows,
    }
}
