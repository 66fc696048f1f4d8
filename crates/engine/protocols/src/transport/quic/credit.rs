//! QUIC flow control: the receiver's limits on the number of bytes sent (RFC 9000, sec. 4.1).

use crate::transport::TransportConfig;
use std::ops::Range;

/// The sender's flow control credit.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Credit {
    /// The greatest `MAX_DATA` so far.
    max_data: u32,
    /// The greatest `MAX_STREAM_DATA` of each stream so far.
    max_stream_data: Vec<u32>,
    /// The number of bytes sent on each stream.
    sent: Vec<u32>,
}

/// Returns the connection and stream limits that a receiver advertises, given the number of bytes
/// that its application has read from each stream.
pub fn advertised_limits(config: &TransportConfig, read: &[u32]) -> (u32, Vec<u32>) {
    let (connection_packets, stream_packets) = config.buffers();
    let connection_window = connection_packets.saturating_mul(config.packet_size);
    let stream_window = stream_packets.saturating_mul(config.packet_size);
    let max_data = read.iter().sum::<u32>().saturating_add(connection_window);
    let max_stream_data = read.iter().map(|read| read.saturating_add(stream_window)).collect();
    (max_data, max_stream_data)
}

impl Credit {
    /// Creates the credit that the receiver grants initially.
    pub fn new(config: &TransportConfig) -> Self {
        let zeros = vec![0; config.streams as usize];
        let (max_data, max_stream_data) = advertised_limits(config, &zeros);
        Self { max_data, max_stream_data, sent: zeros }
    }

    /// Raises the limits. Values below the current limits are ignored (sec. 4.1).
    pub fn raise(&mut self, max_data: u32, max_stream_data: &[u32]) {
        self.max_data = self.max_data.max(max_data);
        for (old, new) in self.max_stream_data.iter_mut().zip(max_stream_data) {
            *old = (*old).max(*new);
        }
        debug_assert!(
            self.sent.iter().zip(&self.max_stream_data).all(|(sent, limit)| sent <= limit)
        );
    }

    /// Consumes credit for up to `room` bytes, and returns their range. The bytes come from the
    /// stream that has credit and is next in round-robin order. The range does not extend past the
    /// end of a frame.
    pub fn take(&mut self, config: &TransportConfig, room: u32) -> Option<Range<u32>> {
        let room = room.min(self.max_data - self.sent.iter().sum::<u32>());
        let next_bytes = |(stream, &sent): (u32, &u32)| {
            let (frame, start) = config.locate((stream, config.streams), sent);
            let credit = room.min(self.max_stream_data[stream as usize] - sent);
            (stream, start..config.frame(frame).end.min(start + credit))
        };
        let sendable = (0..).zip(&self.sent).map(next_bytes).filter(|(_, bytes)| !bytes.is_empty());
        // Ranges are positions in the workload, which already interleaves the streams' frames.
        let (stream, bytes) = sendable.min_by_key(|(_, bytes)| bytes.start)?;
        self.sent[stream as usize] += bytes.end - bytes.start;
        debug_assert!(
            self.sent[stream as usize] <= self.max_stream_data[stream as usize],
            "credit is negative"
        );
        debug_assert!(self.sent.iter().sum::<u32>() <= self.max_data, "credit is negative");
        Some(bytes)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::transport::{CongestionControl, Pacing};

    fn config(frame_size: u32, buffer: u32, stream_buffer: u32) -> TransportConfig {
        let pace = Pacing::Window { control: CongestionControl::NewReno, buffer, stream_buffer };
        TransportConfig {
            streams: 2,
            frame_size,
            packets: 100,
            packet_size: 1_200,
            qpack: false,
            pace,
        }
    }

    #[test]
    fn rfc_9000_section_4_1_a_stream_at_its_limit_stops_alone() {
        let config = config(1_200, 10, 2);
        let mut credit = Credit::new(&config);
        let sent = std::iter::from_fn(|| credit.take(&config, 1_200));
        assert_eq!(sent.last(), Some(3_600..4_800), "two of each are sent");
        let (max_data, max_stream_data) = advertised_limits(&config, &[0, 1_200]);
        assert_eq!((max_data, &max_stream_data[..]), (13_200, &[2_400, 3_600][..]));
        credit.raise(max_data, &max_stream_data);
        credit.raise(0, &[0, 0]);
        assert_eq!(credit.take(&config, 1_200), Some(6_000..7_200), "stream 1 was read");
        assert_eq!(credit.take(&config, 1_200), None);
    }

    #[test]
    fn rfc_9000_section_4_1_the_connection_has_a_limit_of_its_own() {
        let config = config(1_200, 3, 100);
        let mut credit = Credit::new(&config);
        assert_eq!(std::iter::from_fn(|| credit.take(&config, 1_200)).count(), 3);
        let (max_data, max_stream_data) = advertised_limits(&config, &[1_200, 0]);
        credit.raise(max_data, &max_stream_data);
        assert_eq!(credit.take(&config, 1_200), Some(3_600..4_800));
    }

    /// A frame is split where the stream's or the connection's credit ends, and later continues
    /// there.
    #[test]
    fn rfc_9000_section_4_1_credit_is_used_to_the_last_byte() {
        let config = config(1_200, 100, 1);
        let mut credit = Credit::new(&config);
        (0..2).for_each(|_| _ = credit.take(&config, 1_200));
        credit.raise(100, &[1_500, 1_200]);
        assert_eq!(
            credit.take(&config, 1_200),
            Some(2_400..2_700),
            "300 bytes of the first stream"
        );
        assert_eq!(credit.take(&config, 1_200), None);
        credit.raise(100, &[5_000, 1_201]);
        assert_eq!(credit.take(&config, 500), Some(2_700..3_200), "a packet's room cuts as well");
        assert_eq!(credit.take(&config, 1_200), Some(3_200..3_600), "to the end of the frame");
        assert_eq!(
            credit.take(&config, 1_200),
            Some(3_600..3_601),
            "the next stream in round-robin order"
        );
        credit.max_data = 2_400 + 1_201 + 7;
        assert_eq!(credit.take(&config, 1_200), Some(4_800..4_807), "the connection's limit");
        assert_eq!(credit.take(&config, 1_200), None);
    }
}
