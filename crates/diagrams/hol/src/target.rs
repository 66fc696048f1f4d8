//! The targets that the user can point at, with their descriptions and related targets.
//!
//! A *lane* is the record of one transport. A *bar* is a period in which a stream's data was
//! missing, or was waiting in the receive buffer. Indices count from 0, and texts count from 1.

use self::HolTarget::{Delivered, Missing, Packet, Stream, Waiting};
use super::awaited::{awaited_number, awaited_packet, original_number};
use super::bars::{Bar, bars};
use super::report::{Query, TRANSPORTS};
use super::run::{Lane, PacketRecord, QUIC, TCP};
use super::text::{self, list};
use diagram_kit::parts::text::paragraph;
use figure::diagram::{TimeJump, message_jumps};
use figure::sentences;
use i18n::tr;
use machine::Time;
use protocols::transport::TransportConfig;
use scene::number::duration;
use scene::target::Field;
use scene::{Target, targets};
use sim::LossReason;

targets! {
    /// The parts of the picture that only this diagram has.
    #[derive(Copy)]
    pub enum HolTarget {
        /// A packet, by its index in the order of sending.
        Packet(LaneId, u32) = "p",
        /// A stream, by index.
        Stream(LaneId, u32) = "s",
        /// A bar of missing data, by its first frame.
        Missing(LaneId, u32) = "m",
        /// A bar of data that waits in the buffer, by its first frame.
        Waiting(LaneId, u32) = "w",
        /// A mark of delivered data, by its first frame.
        Delivered(LaneId, u32) = "d",
        /// The end of the curve of delivered bytes.
        Curve(LaneId) = "c",
        /// The end of a flow's curve of received data, by the flow's index.
        Received(u32) = "received",
        /// The end of a flow's curve of queueing delay, by the flow's index.
        Queueing(u32) = "queueing",
    }
}

/// An index into [`TRANSPORTS`], written as the name of the transport: `TCP` or `QUIC`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LaneId(pub usize);

impl Field<'_> for LaneId {
    fn write(&self, out: &mut String) {
        out.push_str(TRANSPORTS[self.0]);
    }

    fn read(text: &str) -> Option<Self> {
        TRANSPORTS.iter().position(|name| *name == text).map(Self)
    }
}

/// A variant of [`HolTarget`] that takes a transport and a number.
pub type TargetConstructor = fn(LaneId, u32) -> HolTarget;

/// Builds the target of a numbered part of a transport's lane.
pub fn lane_target(kind: TargetConstructor, lane: usize, number: u32) -> Target {
    kind(LaneId(lane), number).into()
}

/// A target that exists in the run, with the data that describes it. Its kind is `Packet`,
/// `Stream`, `Delivered` or one of the two bars, so the wildcard arms below match only bars.
#[derive(Clone, Copy)]
pub struct ResolvedTarget<'a> {
    kind: HolTarget,
    /// The index into [`TRANSPORTS`].
    transport: usize,
    /// The index of the packet, stream or frame, depending on `kind`.
    index: u32,
    context: Query<'a>,
}

impl<'a> Query<'a> {
    /// Looks up a packet, stream or frame in the run.
    pub fn target(self, target: &Target) -> Option<ResolvedTarget<'a>> {
        let (kind, run) = (target.decode()?, self.at.run);
        let (LaneId(lane), number, count) = match kind {
            Packet(lane, number) => (lane, number, run.lanes[lane.0].transmissions.len() as u32),
            Stream(lane, number) => (lane, number, run.workload.streams),
            Missing(lane, number) | Waiting(lane, number) | Delivered(lane, number) => {
                (lane, number, run.workload.all_frames())
            }
            _ => return None,
        };
        let resolved = ResolvedTarget { kind, transport: lane, index: number, context: self };
        (number < count).then_some(resolved)
    }
}

impl<'a> ResolvedTarget<'a> {
    fn lane(&self) -> &'a Lane {
        &self.context.at.run.lanes[self.transport]
    }

    fn workload(&self) -> &'a TransportConfig {
        &self.context.at.run.workload
    }

    fn other_transport(&self) -> usize {
        if self.transport == TCP { QUIC } else { TCP }
    }

    /// Returns the packet's record if the target is a packet.
    pub fn packet(&self) -> Option<&'a PacketRecord> {
        self.lane()
            .transmissions
            .get(self.index as usize)
            .filter(|_| matches!(self.kind, Packet(..)))
    }

    /// Returns the tooltip text.
    pub fn describe(&self) -> Option<String> {
        let transport = text::transports()[self.transport];
        match self.kind {
            Packet(..) => Some(self.describe_packet(transport)),
            Stream(..) => Some(self.describe_stream(transport)),
            Delivered(..) => self.describe_delivered(transport),
            _ => self.describe_bar(transport),
        }
    }

    /// Returns jumps to the times at which the target's events occur.
    pub fn time_jumps(&self) -> Vec<TimeJump> {
        let jump_to = |at: Time| vec![(at, tr!("Go to that moment"))];
        match self.kind {
            Packet(..) => {
                self.packet().map_or_default(|packet| message_jumps((packet.sent, packet.ended)))
            }
            Delivered(..) => self.lane().delivered[self.index as usize].map_or_default(jump_to),
            Stream(..) => Vec::new(),
            _ => self.bar().map_or_default(|bar| jump_to(bar.from)),
        }
    }

    fn describe_packet(&self, transport: &str) -> String {
        let (workload, lane, now) = (self.workload(), self.lane(), self.context.at.now);
        let record = &lane.transmissions[self.index as usize];
        let frames: Vec<u32> = record.frames(workload).map(|frame| frame + 1).collect();
        let (number, streams) = (record.shown_number(), text::streams_of(workload, record));
        let identity = match record.is_retransmission {
            true => tr!("Packet {number} ({streams}, retransmitted) over {transport}."),
            false => tr!("Packet {number} ({streams}) over {transport}."),
        };
        let content = tr!(
            "Data: {bytes} bytes of frame {numbers}."
                | "Data: {bytes} bytes of frames {numbers}." % frames.len(),
            bytes = record.data.count(),
            numbers = list(&frames)
        );
        let (sent, ended) = (record.sent, record.ended);
        let outcome = match record.lost {
            _ if ended > now => tr!("Sent at {sent} s, still in flight."),
            None => tr!("Sent at {sent} s, arrived at {ended} s."),
            Some(LossReason::Queue | LossReason::Full) => {
                tr!("Sent at {sent} s, lost because the link's queue was full.")
            }
            Some(LossReason::Dropped) => {
                tr!("Sent at {sent} s, lost at {ended} s, dropped manually.")
            }
            Some(LossReason::Random) => tr!("Sent at {sent} s, lost at {ended} s, by chance."),
            // Both hosts stay up and connected.
            Some(LossReason::Cut | LossReason::Down) => String::new(),
        };
        let mut out = paragraph(&[&identity, &content, &outcome]);
        let original = original_number(lane, record, 0..u32::MAX);
        if original != number {
            out = sentences(&out, &tr!("It resends the data of packet {original}."));
        }
        let retransmission = lane.transmissions[self.index as usize + 1..]
            .iter()
            .filter(|other| other.is_retransmission && other.sent <= now)
            .find(|other| share_bytes(other, record));
        if let Some(retransmission) = retransmission.filter(|_| record.lost.is_some()) {
            out = sentences(&out, &tr!("Retransmitted at {time} s.", time = retransmission.sent));
        }
        out
    }

    fn describe_stream(&self, transport: &str) -> String {
        let [delivered, waiting, missing] =
            text::counts(self.workload(), self.lane(), self.index, self.context.at.now);
        let stall = self.context.measured[self.transport].stalls[self.index as usize];
        tr!(
            "Stream {stream} over {transport}: {count} frame delivered, {waiting} blocked, \
             {missing} missing. It has been stalled for {stall} so far."
                | "Stream {stream} over {transport}: {count} frames delivered, {waiting} blocked, \
                   {missing} missing. It has been stalled for {stall} so far."
                    % delivered,
            stream = self.index + 1,
            stall = duration(stall.as_us())
        )
    }

    fn describe_delivered(&self, transport: &str) -> Option<String> {
        let (lane, index) = (self.lane(), self.index as usize);
        let stream = self.workload().stream(self.index) + 1;
        let at = lane.delivered[index]?;
        let late = at.saturating_sub(lane.due[index].unwrap_or(at));
        let frame = self.index + 1;
        let delivery = match late {
            Time::ZERO => tr!(
                "Frame {frame} of stream {stream} over {transport} was delivered at {at} s, on \
                 time."
            ),
            _ => tr!(
                "Frame {frame} of stream {stream} over {transport} was delivered at {at} s, \
                 {delay} late.",
                delay = duration(late.as_us())
            ),
        };
        let streams = self.workload().streams;
        let is_in_batch =
            |(time, other): &&(Time, u32)| *time == at && other % streams == stream - 1;
        let more = lane.deliveries.iter().filter(is_in_batch).count() - 1;
        let batch = tr!("Its stream delivered one more frame at the same time."
            | "Its stream delivered {count} more frames at the same time." % more);
        Some(if more == 0 { delivery } else { sentences(&delivery, &batch) })
    }

    fn describe_bar(&self, transport: &str) -> Option<String> {
        let stream = self.workload().stream(self.index) + 1;
        let Bar { from, to, frame } = self.bar()?;
        let length = duration((to - from).as_us());
        let number = frame + 1;
        let start = if matches!(self.kind, Missing(..)) {
            tr!(
                "Stream {stream} over {transport}: frame {number} was due at {from} s, but missing."
            )
        } else {
            tr!(
                "Stream {stream} over {transport}: from {from} s, frame {number} and later frames \
                 wait in the buffer for packet {packet}.",
                packet = awaited_number(self.workload(), self.lane(), frame, from)
            )
        };
        let wait = match to == self.context.at.now {
            true => tr!("The wait has lasted {length} so far."),
            false => tr!("The wait lasted {length}."),
        };
        Some(sentences(&start, &wait))
    }

    /// Returns the bar of missing or blocked data that the target refers to.
    fn bar(&self) -> Option<Bar> {
        let (workload, lane, now) = (self.workload(), self.lane(), self.context.at.now);
        let [missing, waiting] =
            bars(workload, lane, workload.stream(self.index), (Time::ZERO, now));
        let frame = self.index as usize;
        // Overlapping bars are merged, so look for the bar in which this frame's period starts.
        let (candidates, start) = match self.kind {
            Waiting(..) => (waiting, lane.arrived[frame]?),
            _ => (missing, lane.due[frame]?),
        };
        candidates.into_iter().find(|bar| (bar.from..bar.to).contains(&start))
    }

    /// Returns the targets that are highlighted together with this one.
    pub fn related(&self) -> Vec<Target> {
        match self.kind {
            Packet(..) => self.related_to_packet(),
            Stream(..) => vec![lane_target(Stream, self.other_transport(), self.index)],
            Delivered(..) => self.packets_carrying(self.index..self.index + 1),
            _ => self.related_to_bar(),
        }
    }

    /// Returns the same packet over the other transport, its retransmissions, and the data that
    /// waited for it.
    fn related_to_packet(&self) -> Vec<Target> {
        let (lanes, index) = (&self.context.at.run.lanes, self.index as usize);
        let record = &self.lane().transmissions[index];
        let mut out = Vec::new();
        if let Some(number) = record.number {
            let other = lanes[self.other_transport()].transmissions.iter();
            let other = (0..).zip(other).find(|(_, other)| other.number == Some(number));
            out.extend(
                other.map(|(position, _)| lane_target(Packet, self.other_transport(), position)),
            );
        }
        out.extend(self.packets_sharing_bytes(record));
        if record.lost.is_some() || record.is_retransmission {
            for frame in record.frames(self.workload()) {
                out.extend(self.bars_caused_by(frame));
            }
        }
        out
    }

    fn packets_sharing_bytes(&self, record: &PacketRecord) -> impl Iterator<Item = Target> {
        let matching =
            (0..).zip(&self.lane().transmissions).filter(|(_, other)| share_bytes(other, record));
        matching.map(|(position, _)| lane_target(Packet, self.transport, position))
    }

    /// Returns the packets that carried bytes of these frames.
    fn packets_carrying(&self, frames: std::ops::Range<u32>) -> Vec<Target> {
        let workload = self.workload();
        let carries =
            |record: &PacketRecord| record.frames(workload).any(|frame| frames.contains(&frame));
        let matching = (0..).zip(&self.lane().transmissions).filter(|(_, record)| carries(record));
        matching.map(|(position, _)| lane_target(Packet, self.transport, position)).collect()
    }

    /// Returns the bar of a missing frame, and the bars of blocked data that overlap it in time.
    fn bars_caused_by(&self, frame: u32) -> Vec<Target> {
        let (lane, now, workload) = (self.lane(), self.context.at.now, self.workload());
        let Some(due) = lane.due[frame as usize] else { return Vec::new() };
        let until = lane.arrived[frame as usize].unwrap_or(now).min(now);
        let mut out = Vec::new();
        for stream in 0..workload.streams {
            let [missing, waiting] = bars(workload, lane, stream, (due, now));
            let overlaps = |bar: &&Bar| bar.from < until && bar.to > due;
            let missing = missing.iter().filter(overlaps).filter(|bar| bar.frame == frame);
            out.extend(missing.map(|bar| lane_target(Missing, self.transport, bar.frame)));
            let waiting = waiting.iter().filter(overlaps);
            out.extend(waiting.map(|bar| lane_target(Waiting, self.transport, bar.frame)));
        }
        out
    }

    /// Returns the packets of the missing frame, or the packet that the blocked data waits for.
    fn related_to_bar(&self) -> Vec<Target> {
        if matches!(self.kind, Missing(..)) {
            return self.packets_carrying(self.index..self.index + 1);
        }
        let Some(bar) = self.bar() else { return Vec::new() };
        let packet = awaited_packet(self.workload(), self.lane(), bar.frame, bar.from);
        packet.map_or_default(|packet| self.packets_sharing_bytes(packet).collect())
    }
}

/// Returns true if two packets have bytes in common.
fn share_bytes(a: &PacketRecord, b: &PacketRecord) -> bool {
    let overlapping = |bytes: &std::ops::Range<u32>| {
        b.data.iter().any(|other| other.start < bytes.end && bytes.start < other.end)
    };
    a.data.iter().any(|bytes| overlapping(&bytes))
}
