//! The targets that the user can point at, with their descriptions and related targets.

use self::HolTarget::{Delivered, Missing, Packet, Stream, Waiting};
use super::bars::{Bar, bars};
use super::measure::{Measurements, awaited_packet};
use super::report::TRANSPORTS;
use super::run::{Lane, PacketRecord};
use super::text::{self, list, number};
use crate::kit::parts::text::capitalize;
use figure::diagram::{TimeJump, message_jumps};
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
        /// The label of the sender's row.
        Sender = "sender",
        /// The label of the wire.
        Wire = "wire",
        /// The label of the receiver's buffer.
        Buffer = "buffer",
        /// The label of the application's rows.
        Application = "application",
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

/// A target that exists in the run, with the data that describes it.
#[derive(Clone, Copy)]
pub struct ResolvedTarget<'a> {
    kind: HolTarget,
    lane: usize,
    number: u32,
    context: TargetContext<'a>,
}

/// The data needed to describe a target.
#[derive(Clone, Copy)]
pub struct TargetContext<'a> {
    /// The workload and the transport settings.
    pub load: &'a TransportConfig,
    /// The records of TCP and QUIC.
    pub lanes: &'a [Lane; 2],
    /// The measurements of both lanes at the playhead.
    pub measured: &'a [Measurements; 2],
    /// The playhead.
    pub now: Time,
}

impl<'a> TargetContext<'a> {
    /// Looks up a packet, stream or frame in the run.
    pub fn target(self, target: &Target) -> Option<ResolvedTarget<'a>> {
        let kind = target.decode()?;
        let (LaneId(lane), number, count) = match kind {
            Packet(lane, number) => (lane, number, self.lanes[lane.0].transmissions.len() as u32),
            Stream(lane, number) => (lane, number, self.load.streams),
            Missing(lane, number) | Waiting(lane, number) | Delivered(lane, number) => {
                (lane, number, self.load.all_frames())
            }
            _ => return None,
        };
        (number < count).then_some(ResolvedTarget { kind, lane, number, context: self })
    }
}

impl<'a> ResolvedTarget<'a> {
    fn lane(&self) -> &'a Lane {
        &self.context.lanes[self.lane]
    }

    /// Returns the packet's record if the target is a packet.
    pub fn packet(&self) -> Option<&'a PacketRecord> {
        self.lane()
            .transmissions
            .get(self.number as usize)
            .filter(|_| matches!(self.kind, Packet(..)))
    }

    /// Returns the tooltip text.
    pub fn describe(&self) -> Option<String> {
        let name = TRANSPORTS[self.lane];
        match self.kind {
            Packet(..) => Some(self.describe_packet(name)),
            Stream(..) => Some(self.describe_stream(name)),
            Delivered(..) => self.describe_delivered(name),
            _ => self.describe_bar(name),
        }
    }

    /// Returns jumps to the times at which the target's events occur.
    pub fn time_jumps(&self) -> Vec<TimeJump> {
        let go = |at: Time| vec![(at, "Go to that moment")];
        match self.kind {
            Packet(..) => {
                self.packet().map_or_else(Vec::new, |it| message_jumps((it.sent, it.ended)))
            }
            Delivered(..) => self.lane().delivered[self.number as usize].map_or_else(Vec::new, go),
            Stream(..) => Vec::new(),
            _ => self.bar().map_or_else(Vec::new, |bar| go(bar.from)),
        }
    }

    fn describe_packet(&self, name: &str) -> String {
        let (load, lane, now) = (self.context.load, self.lane(), self.context.now);
        let record = &lane.transmissions[self.number as usize];
        let frames: Vec<u32> = record.frames(load).map(|frame| frame + 1).collect();
        let noun = if frames.len() == 1 { "frame" } else { "frames" };
        let mut out = format!(
            "{} over {name}: {} bytes of {noun} {}. Sent at {} s, ",
            text::packet(load, record),
            record.data.count(),
            list(&frames),
            record.sent,
        );
        let ended = record.ended;
        out += &match record.lost {
            _ if ended > now => "still in flight.".to_owned(),
            None => format!("arrived at {ended} s."),
            Some(LossReason::Queue) => "lost because the link's queue was full.".to_owned(),
            Some(reason) => format!("lost at {ended} s, {}.", text::loss(reason)),
        };
        let retransmission = lane.transmissions[self.number as usize + 1..]
            .iter()
            .filter(|other| other.is_retransmission && other.sent <= now)
            .find(|other| share_bytes(other, record));
        if let Some(retransmission) = retransmission.filter(|_| record.lost.is_some()) {
            out += &format!(" Retransmitted at {} s.", retransmission.sent);
        }
        capitalize(&out)
    }

    fn describe_stream(&self, name: &str) -> String {
        let [delivered, waiting, missing] =
            text::counts(self.context.load, self.lane(), self.number, self.context.now);
        format!(
            "Stream {} over {name}: {delivered} frames delivered, {waiting} blocked, \
             {missing} missing. It has been stalled for {} so far.",
            self.number + 1,
            duration(self.context.measured[self.lane].stalls[self.number as usize].as_us()),
        )
    }

    fn describe_delivered(&self, name: &str) -> Option<String> {
        let (lane, index) = (self.lane(), self.number as usize);
        let stream = self.context.load.stream(self.number) + 1;
        let at = lane.delivered[index]?;
        let late = at.saturating_sub(lane.due[index].unwrap_or(at));
        let late = match late {
            Time::ZERO => "on time".to_owned(),
            late => format!("{} late", duration(late.as_us())),
        };
        let frame = self.number + 1;
        let streams = self.context.load.streams;
        let same = |(time, other): &&(Time, u32)| *time == at && other % streams == stream - 1;
        let more = match lane.order.iter().filter(same).count() - 1 {
            0 => String::new(),
            more => format!(" Its stream delivered {more} more at the same time."),
        };
        Some(format!(
            "Frame {frame} of stream {stream} over {name} was delivered at {at} s, {late}.{more}"
        ))
    }

    fn describe_bar(&self, name: &str) -> Option<String> {
        let stream = self.context.load.stream(self.number) + 1;
        let Bar { from, to, frame } = self.bar()?;
        let long = duration((to - from).as_us());
        let suffix = if to == self.context.now { " so far" } else { "" };
        let frame_number = frame + 1;
        Some(if matches!(self.kind, Missing(..)) {
            format!(
                "Stream {stream} over {name}: frame {frame_number} was due at {from} s and \
                 has been missing for {long}{suffix}."
            )
        } else {
            let packet =
                awaited_packet(self.context.load, self.context.lanes, (self.lane, frame), from);
            format!(
                "Stream {stream} over {name}: from {from} s, frame {frame_number} and later \
                 frames wait in the buffer for packet {packet}. The wait has lasted {long}{suffix}."
            )
        })
    }

    /// Returns the bar of missing or blocked data that the target refers to.
    fn bar(&self) -> Option<Bar> {
        let (load, lane, now) = (self.context.load, self.lane(), self.context.now);
        let both = bars(load, lane, load.stream(self.number), (Time::ZERO, now));
        let (index, waits) = (self.number as usize, matches!(self.kind, Waiting(..)));
        let at = if waits { lane.arrived[index] } else { lane.due[index] }?;
        both[usize::from(waits)].iter().find(|bar| (bar.from..bar.to).contains(&at)).copied()
    }

    /// Returns the targets that are highlighted together with this one.
    pub fn related(&self) -> Vec<Target> {
        match self.kind {
            Packet(..) => self.related_to_packet(),
            Stream(..) => vec![lane_target(Stream, 1 - self.lane, self.number)],
            Delivered(..) => self.packets_carrying(self.number..self.number + 1),
            _ => self.related_to_bar(),
        }
    }

    /// Returns the same packet over the other transport, its retransmissions, and the data that
    /// waited for it.
    fn related_to_packet(&self) -> Vec<Target> {
        let (lanes, index) = (self.context.lanes, self.number as usize);
        let record = &self.lane().transmissions[index];
        let mut out = Vec::new();
        if let Some(number) = record.number {
            let other = lanes[1 - self.lane].transmissions.iter();
            let other = (0..).zip(other).find(|(_, other)| other.number == Some(number));
            out.extend(other.map(|(position, _)| lane_target(Packet, 1 - self.lane, position)));
        }
        out.extend(self.packets_sharing_bytes(record));
        if record.lost.is_some() || record.is_retransmission {
            for frame in record.frames(self.context.load) {
                out.extend(self.bars_caused_by(frame));
            }
        }
        out
    }

    fn packets_sharing_bytes(&self, record: &PacketRecord) -> impl Iterator<Item = Target> {
        let matching =
            (0..).zip(&self.lane().transmissions).filter(|(_, other)| share_bytes(other, record));
        matching.map(|(position, _)| lane_target(Packet, self.lane, position))
    }

    /// Returns the packets that carried bytes of these frames.
    fn packets_carrying(&self, frames: std::ops::Range<u32>) -> Vec<Target> {
        let load = self.context.load;
        let carries =
            |record: &PacketRecord| record.frames(load).any(|frame| frames.contains(&frame));
        let matching = (0..).zip(&self.lane().transmissions).filter(|(_, record)| carries(record));
        matching.map(|(position, _)| lane_target(Packet, self.lane, position)).collect()
    }

    /// Returns the bar of a missing frame, and the bars of blocked data that overlap it in time.
    fn bars_caused_by(&self, frame: u32) -> Vec<Target> {
        let (lane, now, load) = (self.lane(), self.context.now, self.context.load);
        let Some(due) = lane.due[frame as usize] else { return Vec::new() };
        let until = lane.arrived[frame as usize].unwrap_or(now).min(now);
        let mut out = Vec::new();
        for stream in 0..load.streams {
            let both = bars(load, lane, stream, (due, now));
            for (waits, bars) in [false, true].into_iter().zip(both) {
                let kind = if waits { Waiting } else { Missing };
                let overlapping = bars.iter().filter(|bar| bar.from < until && bar.to > due);
                let own = overlapping.filter(|bar| waits || bar.frame == frame);
                out.extend(own.map(|bar| lane_target(kind, self.lane, bar.frame)));
            }
        }
        out
    }

    /// Returns the packets of the missing frame, or the packet that the blocked data waits for.
    fn related_to_bar(&self) -> Vec<Target> {
        if matches!(self.kind, Missing(..)) {
            return self.packets_carrying(self.number..self.number + 1);
        }
        let Some(bar) = self.bar() else { return Vec::new() };
        let awaits = (self.lane, bar.frame);
        let packet = awaited_packet(self.context.load, self.context.lanes, awaits, bar.from);
        let is_awaited = |record: &PacketRecord| number(record) == packet;
        let matching =
            (0..).zip(&self.lane().transmissions).filter(|(_, record)| is_awaited(record));
        matching.map(|(position, _)| lane_target(Packet, self.lane, position)).collect()
    }
}

/// Returns true if two packets have bytes in common.
fn share_bytes(a: &PacketRecord, b: &PacketRecord) -> bool {
    let overlapping = |bytes: &std::ops::Range<u32>| {
        b.data.iter().any(|other| other.start < bytes.end && bytes.start < other.end)
    };
    a.data.iter().any(|bytes| overlapping(&bytes))
}
