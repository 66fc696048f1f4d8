//! The run as text: packet names, event log lines and the text alternative.

use super::bars::bars;
use super::measure::{Measurements, awaited};
use super::report::TRANSPORTS;
use super::run::{BYTES, Lane, PacketRecord};
use figure::{LogLine, TextAlternative};
use machine::Time;
use protocols::transport::TransportConfig;
use scene::number::{decimal, duration};
use sim::{Intervention, LossReason, MsgId};

/// An intervention.
pub fn intervention(what: &Intervention) -> String {
    match what {
        Intervention::Drop(MsgId(number)) => format!("drop packet {}", number + 1),
        _ => String::new(),
    }
}

/// Why a packet was lost.
pub fn loss(loss: LossReason) -> &'static str {
    match loss {
        LossReason::Dropped => "dropped manually",
        LossReason::Queue => "queue full",
        _ => "by chance",
    }
}

/// A packet by its number on the wire and its streams: `packet 12 (stream 4)`. One that the link
/// does not count is named by what it repeats.
pub fn packet(load: &TransportConfig, sending: &PacketRecord) -> String {
    let mut streams: Vec<u32> = sending.frames(load).map(|frame| load.stream(frame) + 1).collect();
    machine::sort(&mut streams);
    streams.dedup();
    let again = if sending.again { ", retransmitted" } else { "" };
    format!("packet {} ({}{again})", number(sending), of_streams(&streams))
}

/// `stream 4`, `streams 1, 2`.
fn of_streams(streams: &[u32]) -> String {
    let word = if streams.len() == 1 { "stream" } else { "streams" };
    format!("{word} {}", list(streams))
}

/// Numbers in a row: `1, 2, 3`.
pub fn list(numbers: &[u32]) -> String {
    numbers.iter().map(ToString::to_string).collect::<Vec<_>>().join(", ")
}

/// What people call a packet: they count from 1.
pub fn number(sending: &PacketRecord) -> u32 {
    let first = || sending.data.iter().next().map_or(0, |bytes| bytes.start / BYTES);
    sending.number.unwrap_or_else(first) + 1
}

/// What happened in a lane after the first moment, up to the second.
pub fn lines(
    load: &TransportConfig,
    lanes: &[Lane; 2],
    index: usize,
    (from, to): (Time, Time),
) -> Vec<LogLine> {
    let (lane, name) = (&lanes[index], TRANSPORTS[index]);
    let ended = lane.sendings.iter().filter(|sending| sending.ended > from && sending.ended <= to);
    let line = |sending: &PacketRecord| match sending.lost {
        Some(why) => Some(format!("{name} loses {}, {}", packet(load, sending), loss(why))),
        None if sending.again => Some(released(load, lane, name, sending)),
        None => None,
    };
    let mut lines: Vec<_> =
        ended.filter_map(|sending| Some(LogLine::new(sending.ended, line(sending)?))).collect();
    for stream in 0..load.streams {
        let [_, waiting] = bars(load, lane, stream, (from, to));
        for bar in waiting.into_iter().filter(|bar| bar.from > from) {
            let packet = awaited(load, lanes, (index, bar.frame), bar.from);
            let words = format!("{name}: stream {} waits for packet {packet}", stream + 1);
            lines.push(LogLine::minor(bar.from, words));
        }
    }
    if let Some(done) = lane.done().filter(|done| *done > from && *done <= to) {
        lines.push(LogLine::new(done, format!("{name} has delivered all data")));
    }
    lines
}

/// That a packet came which had been sent again, and what had waited for it.
fn released(load: &TransportConfig, lane: &Lane, name: &str, sending: &PacketRecord) -> String {
    let at = sending.ended;
    let late = |frame: u32| lane.due[frame as usize].is_some_and(|due| due < at);
    let first = lane.order.partition_point(|(when, _)| *when < at);
    let frames = lane.order[first..].iter().take_while(|(when, _)| *when == at);
    let frames: Vec<u32> = frames.map(|(_, frame)| *frame).filter(|frame| late(*frame)).collect();
    if frames.is_empty() {
        return format!("{name} receives {}", packet(load, sending));
    }
    let mut streams: Vec<u32> = frames.iter().map(|frame| load.stream(*frame) + 1).collect();
    machine::sort(&mut streams);
    streams.dedup();
    let word = if frames.len() == 1 { "frame is" } else { "frames are" };
    format!(
        "{name}: {} waited for packet {}; {} {word} now delivered",
        of_streams(&streams),
        number(sending),
        frames.len(),
    )
}

/// All else that happened in a lane after the first moment, up to the second: each packet and frame.
pub fn steps(
    load: &TransportConfig,
    lane: &Lane,
    name: &str,
    (from, to): (Time, Time),
) -> Vec<LogLine> {
    let new = |at: Time| at > from && at <= to;
    let mut lines = Vec::new();
    for sending in &lane.sendings {
        if new(sending.sent) {
            lines.push((sending.sent, format!("{name} sends {}", packet(load, sending))));
        }
        if new(sending.ended) && sending.lost.is_none() && !sending.again {
            lines.push((sending.ended, format!("{name} receives {}", packet(load, sending))));
        }
    }
    for &(at, frame) in lane.order.iter().filter(|(at, _)| new(*at)) {
        let stream = load.stream(frame) + 1;
        let frame = frame + 1;
        let words = format!("{name} delivers frame {frame} of stream {stream} to the application");
        lines.push((at, words));
    }
    lines.into_iter().map(|(at, words)| LogLine::minor(at, words)).collect()
}

/// Of a stream, how many frames were delivered, waited, and were missing.
pub fn counts(load: &TransportConfig, lane: &Lane, stream: u32, now: Time) -> [usize; 3] {
    let frames = || (stream..load.all_frames()).step_by(load.streams as usize);
    let by = |at: Option<Time>| at.is_some_and(|at| at <= now);
    let arrived = |frame: &u32| by(lane.arrived[*frame as usize]);
    let delivered = |frame: &u32| by(lane.delivered[*frame as usize]);
    let due = |frame: &u32| by(lane.due[*frame as usize]);
    [
        frames().filter(delivered).count(),
        frames().filter(|frame| arrived(frame) && !delivered(frame)).count(),
        frames().filter(|frame| due(frame) && !arrived(frame)).count(),
    ]
}

/// Counts the streams that have a missing or blocked frame at `now`.
pub fn stalled_streams(load: &TransportConfig, lane: &Lane, now: Time) -> usize {
    (0..load.streams).filter(|stream| counts(load, lane, *stream, now)[1..] != [0, 0]).count()
}

/// Returns a number of streams with its noun, such as `4 streams`.
pub fn stream_count(count: u32) -> String {
    format!("{count} stream{}", if count == 1 { "" } else { "s" })
}

/// Returns the share of late frames, such as `20.0 %`.
pub fn late_share(measured: &Measurements) -> String {
    let share = f64::from(measured.stalled) / measured.late.len().max(1) as f64;
    format!("{} %", decimal(100.0 * share, 1))
}

/// Names a bar of missing or blocked data, given the id of its legend symbol.
pub fn bar_label(stream: u32, symbol: &str) -> String {
    let state = if symbol == "waits" { "blocked" } else { "missing" };
    format!("Stream {}: {state} data", stream + 1)
}

/// A row for each stream of each transport.
pub fn text_alternative(
    load: &TransportConfig,
    lanes: &[Lane; 2],
    measured: &[Measurements; 2],
    now: Time,
) -> TextAlternative {
    let mut rows = Vec::new();
    for ((lane, measured), name) in lanes.iter().zip(measured).zip(TRANSPORTS) {
        for stream in 0..load.streams {
            let [delivered, waiting, missing] =
                counts(load, lane, stream, now).map(|count| count.to_string());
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
        head: ["transport", "stream", "frames delivered", "blocked", "missing", "time stalled"]
            .map(str::to_owned)
            .into(),
        rows,
    }
}
