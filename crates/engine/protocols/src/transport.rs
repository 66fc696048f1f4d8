//! The transport protocols [`tcp`] and [`quic`], modelled to compare head-of-line blocking.
//!
//! This module defines their shared parts: the workload, the receive buffer, the round-trip time
//! estimator and the congestion window.
//!
//! The sending application has `streams` streams. They are split into HTTP DATA frames (RFC 9113,
//! sec. 6.1; RFC 9114, sec. 7.2.1) and interleaved round-robin. The concatenated frames are the
//! workload's bytes, which both transports send packet by packet. A frame may span packets. Each
//! transport gets the bytes to the receiver in its own way. Head-of-line blocking depends on the
//! order in which the receiving application may read them ([`ReceiveBuffer`]).
//!
//! A state machine has no clock, so a sender counts the ticks of its own timer. One tick is the
//! clock granularity G of RFC 6298 and `kGranularity` of RFC 9002.

pub mod quic;
pub mod shared_link;
pub mod tcp;

use machine::{NodeId, Time};
use std::ops::Range;

mod bbr;
mod cubic;
mod delivery_rate;
mod range_set;
mod window;

pub use range_set::RangeSet;
pub use window::{CongestionControl, CongestionWindow, RttEstimator};

/// The process that sends data.
pub const SENDER: NodeId = NodeId(0);
/// The process that receives it.
pub const RECEIVER: NodeId = NodeId(1);
/// The length of a sender's tick. RFC 9002, sec. 6.1.2, recommends it.
pub const TICK: Time = Time::ms(1);

/// Returns the duration of `count` ticks.
#[must_use]
pub fn ticks(count: u32) -> Time {
    Time::us(u64::from(count) * TICK.as_us())
}

/// The workload and its pacing, identical for both transports.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TransportConfig {
    /// The number of application streams, at least 1.
    pub streams: u32,
    /// The size of a frame in bytes, including its header, at least 1. The last frame may be
    /// shorter.
    pub frame_size: u32,
    /// The total amount of data, in full packets.
    pub packets: u32,
    /// The data bytes in a full packet: TCP's SMSS, or the payload capacity of a datagram.
    pub packet_size: u32,
    /// True if header blocks refer to a dynamic table (QPACK, RFC 9204). This affects only QUIC.
    /// Each stream has one header block, at the start of its first frame, which refers to the
    /// entries that all earlier streams' header blocks inserted. Trailers (RFC 9110, sec. 6.5) are
    /// not sent.
    pub qpack: bool,
    /// The rule for when packets may be sent.
    pub pace: Pacing,
}

/// The rule for when packets may be sent.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Pacing {
    /// The idealized model behind the closed-form results: one packet per time slot, without
    /// congestion control. A packet that is still unacknowledged after `retransmit_slots` slots is
    /// retransmitted once, and the retransmission always arrives.
    Ideal {
        /// The duration of a time slot.
        slot_duration: Time,
        /// The retransmission delay in slots, longer than a round trip.
        retransmit_slots: u32,
    },
    /// Sending is limited by the congestion window and the receive window, and the transport
    /// detects losses itself.
    Window {
        /// The congestion control algorithm.
        control: CongestionControl,
        /// The amount of data that the receiver accepts beyond what its application has read, in
        /// packets. This is TCP's receive window (RFC 9293, sec. 3.8.6) or QUIC's connection flow
        /// control limit (RFC 9000, sec. 4.1).
        buffer: u32,
        /// The corresponding limit for each QUIC stream, in packets.
        stream_buffer: u32,
    },
}

impl TransportConfig {
    /// Returns true if the pacing is [`Pacing::Ideal`].
    #[must_use]
    pub fn is_ideal(&self) -> bool {
        matches!(self.pace, Pacing::Ideal { .. })
    }

    /// Returns the congestion control algorithm. Ideal pacing uses none, and gets the default.
    #[must_use]
    pub fn control(&self) -> CongestionControl {
        match self.pace {
            Pacing::Ideal { .. } => CongestionControl::default(),
            Pacing::Window { control, .. } => control,
        }
    }

    /// Returns the same workload with another congestion control algorithm.
    #[must_use]
    pub fn with_control(mut self, other: CongestionControl) -> Self {
        if let Pacing::Window { control, .. } = &mut self.pace {
            *control = other;
        }
        self
    }

    /// Returns the receiver's buffer sizes in packets, for the connection and for one stream.
    #[must_use]
    pub fn buffers(&self) -> (u32, u32) {
        match self.pace {
            Pacing::Ideal { .. } => (u32::MAX, u32::MAX),
            Pacing::Window { buffer, stream_buffer, .. } => (buffer, stream_buffer),
        }
    }

    /// Returns the total number of bytes.
    #[must_use]
    pub fn all_bytes(&self) -> u32 {
        self.packets * self.packet_size
    }

    /// Returns the total number of frames.
    #[must_use]
    pub fn all_frames(&self) -> u32 {
        self.all_bytes().div_ceil(self.frame_size)
    }

    /// Returns the stream of a frame. Frames are assigned to streams round-robin.
    #[must_use]
    pub fn stream(&self, frame: u32) -> u32 {
        frame % self.streams
    }

    /// Returns the byte range of a frame.
    #[must_use]
    pub fn frame(&self, frame: u32) -> Range<u32> {
        let start = frame * self.frame_size;
        start..(start + self.frame_size).min(self.all_bytes())
    }

    /// Returns the byte range of a full packet.
    #[must_use]
    pub fn packet(&self, packet: u32) -> Range<u32> {
        packet * self.packet_size..(packet + 1) * self.packet_size
    }

    /// Returns the frames that overlap a byte range.
    #[must_use]
    pub fn frames(&self, bytes: &Range<u32>) -> Range<u32> {
        bytes.start / self.frame_size..bytes.end.div_ceil(self.frame_size)
    }

    /// Returns the packets that overlap a byte range, assuming that all earlier packets are full.
    #[must_use]
    pub fn packets(&self, bytes: &Range<u32>) -> Range<u32> {
        bytes.start / self.packet_size..bytes.end.div_ceil(self.packet_size)
    }

    /// Maps an offset within a sequence to its frame and its byte position in the workload.
    ///
    /// A *sequence* is data that must be read in order: TCP has one, and QUIC has one per stream.
    /// Frames are dealt to the `sequences` in turn, and `sequence` is the index of one of them.
    #[must_use]
    pub fn locate(&self, (sequence, sequences): (u32, u32), offset: u32) -> (u32, u32) {
        let earlier_turns = offset / self.frame_size;
        let frame = earlier_turns * sequences + sequence;
        (frame, frame * self.frame_size + offset % self.frame_size)
    }

    /// Returns an ideal sender's packets for one time slot: the new packet, and the packet to
    /// retransmit if it is unacknowledged. Returns `None` when the sender has finished.
    #[must_use]
    pub fn ideal_turn(
        &self,
        slot: u32,
        retransmit_slots: u32,
    ) -> Option<(Option<u32>, Option<u32>)> {
        let exists = |packet: &u32| *packet < self.packets;
        let retransmit = slot.checked_sub(retransmit_slots);
        (slot < self.packets + retransmit_slots)
            .then(|| (Some(slot).filter(exists), retransmit.filter(exists)))
    }
}

/// An event that both transports report.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Note {
    /// A complete frame is delivered to the receiving application.
    Delivered(u32),
}

/// The receiver's reassembly buffer: the bytes that have arrived, and the application's read
/// positions.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ReceiveBuffer {
    arrived: RangeSet,
    /// The number of bytes read from each ordered sequence.
    read: Vec<u32>,
}

impl ReceiveBuffer {
    /// Creates a buffer for frames that are interleaved over `sequences` independently ordered
    /// sequences. TCP has one sequence, and QUIC has one per stream.
    #[must_use]
    pub fn new(sequences: u32) -> Self {
        Self { arrived: RangeSet::default(), read: vec![0; sequences as usize] }
    }

    /// Records newly arrived bytes, and calls `deliver` with each frame that can now be delivered.
    pub fn take(
        &mut self,
        config: &TransportConfig,
        bytes: Range<u32>,
        mut deliver: impl FnMut(u32),
    ) {
        if !self.arrived.insert(bytes) {
            return;
        }
        let sequences = self.read.len() as u32;
        for (sequence, read) in (0..).zip(&mut self.read) {
            // RFC 9204, sec. 2.2.1: a stream is blocked until all table entries that its header
            // block refers to have arrived. Stream i inserts entry i with its first byte.
            let has_entry = |stream: u32| self.arrived.contains(config.frame(stream).start);
            let uses_qpack = config.qpack && sequences > 1;
            if uses_qpack && !(0..sequence).all(has_entry) {
                continue;
            }
            // Read frame by frame, up to the sequence's first missing byte.
            loop {
                let (frame, byte) = config.locate((sequence, sequences), *read);
                let frame_end = config.frame(frame).end;
                let Some(arrived_end) = self.arrived.range_end(byte) else { break };
                *read += arrived_end.min(frame_end) - byte;
                if arrived_end < frame_end {
                    break;
                }
                deliver(frame);
            }
        }
        let total_read = self.read.iter().sum::<u32>();
        debug_assert!(total_read <= self.arrived.count(), "no more is read than has arrived");
    }

    /// Returns the number of bytes that the application has read from each sequence.
    #[must_use]
    pub fn read(&self) -> &[u32] {
        &self.read
    }

    /// Returns the bytes that have arrived.
    #[must_use]
    pub fn arrived(&self) -> &RangeSet {
        &self.arrived
    }
}
