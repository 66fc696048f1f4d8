//! Loss detection and congestion control of RFC 9002, appendices A and B.

use crate::transport::{CongestionWindow, RangeSet, RttEstimator, ticks};
use machine::Time;
use std::ops::Range;

/// `kPacketThreshold`. RFC 9002, sec. 6.1.1.
const PACKET_THRESHOLD: u32 = 3;
/// `kPersistentCongestionThreshold`. RFC 9002, sec. 7.6.1.
const PERSISTENT_THRESHOLD: u64 = 3;

/// The status of a sent packet.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum PacketStatus {
    InFlight,
    Acked,
    Lost,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct SentPacket {
    data: RangeSet,
    /// The send time, in ticks of the sender's clock.
    tick: u32,
    status: PacketStatus,
}

/// The sender's loss recovery state: the sent packets and the congestion window.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Recovery {
    pub window: CongestionWindow,
    pub rtt: RttEstimator,
    /// The size of a full packet in bytes.
    packet_size: u32,
    /// The sent packets, indexed by packet number.
    sent: Vec<SentPacket>,
    /// The lowest packet number that may still be in flight.
    first_outstanding: u32,
    bytes_in_flight: u32,
    largest_acked: Option<u32>,
    /// Packets before this number were sent before the last congestion event.
    recovery_start: u32,
    /// The earliest time at which an overtaken packet will be old enough to count as lost.
    loss_time: Option<Time>,
}

impl Recovery {
    /// Creates the state before any packet is sent. `rtt` must already have a sample, which sec.
    /// 7.6.2 requires before persistent congestion can be declared.
    pub fn new(window: CongestionWindow, rtt: RttEstimator, packet_size: u32) -> Self {
        Self {
            window,
            rtt,
            packet_size,
            sent: Vec::new(),
            first_outstanding: 0,
            bytes_in_flight: 0,
            largest_acked: None,
            recovery_start: 0,
            loss_time: None,
        }
    }

    /// Records a sent packet, and returns its number.
    pub fn on_packet_sent(&mut self, data: RangeSet, tick: u32) -> u32 {
        self.bytes_in_flight += data.count();
        if let Some(bbr) = self.window.bbr() {
            bbr.on_sent(self.sent.len() as u32, data.count().into(), ticks(tick));
        }
        self.sent.push(SentPacket { data, tick, status: PacketStatus::InFlight });
        self.sent.len() as u32 - 1
    }

    /// Returns true if the congestion window has room for another full packet (sec. 7).
    pub fn has_room(&self) -> bool {
        u64::from(self.bytes_in_flight + self.packet_size) <= self.window.cwnd()
    }

    /// Processes an acknowledgement, and returns the data of the newly acknowledged packets.
    /// `spans` are ascending half-open ranges of packet numbers, and `tick` is the current time.
    pub fn on_ack_received(&mut self, spans: &[(u32, u32)], tick: u32) -> Vec<Range<u32>> {
        let mut data = Vec::new();
        let mut largest_newly_acked = None;
        for number in spans.iter().flat_map(|&(start, end)| start.max(self.first_outstanding)..end)
        {
            let Some(packet) = self.sent.get_mut(number as usize) else { break };
            if packet.status == PacketStatus::Acked {
                continue;
            }
            let was_in_flight = packet.status == PacketStatus::InFlight;
            packet.status = PacketStatus::Acked;
            data.extend(packet.data.iter());
            largest_newly_acked = Some(number);
            if let Some(bbr) = self.window.bbr() {
                bbr.sampler.on_acked(number);
            }
            if was_in_flight {
                let bytes = packet.data.count();
                self.bytes_in_flight -= bytes;
                // The window does not grow for packets sent before recovery began (sec. 7.3.2).
                if number >= self.recovery_start {
                    let (now, rtt) = (ticks(tick), self.rtt.smoothed());
                    self.window.grow(bytes.into(), now, rtt);
                }
            }
        }
        debug_assert_eq!(
            self.bytes_in_flight,
            self.count_bytes_in_flight(),
            "bytes in flight balance"
        );
        // Sec. 5.1: take a sample if the largest acknowledged packet is newly acknowledged.
        if let Some(number) = largest_newly_acked
            && spans.last().is_some_and(|&(_, end)| end == number + 1)
        {
            self.rtt.sample(ticks(tick - self.sent[number as usize].tick));
        }
        if largest_newly_acked.is_some() {
            self.rtt.reset_backoff();
            self.largest_acked = self.largest_acked.max(largest_newly_acked);
        }
        data
    }

    /// Returns the data of the packets that are now declared lost (`DetectAndRemoveLostPackets`).
    pub fn detect_lost_packets(&mut self, tick: u32) -> Vec<Range<u32>> {
        self.loss_time = None;
        let Some(largest) = self.largest_acked else { return Vec::new() };
        let (delay, now) = (self.rtt.loss_delay(), ticks(tick));
        let mut lost = Vec::new();
        for number in self.first_outstanding..largest {
            let packet = &mut self.sent[number as usize];
            if packet.status != PacketStatus::InFlight {
                continue;
            }
            let due = ticks(packet.tick) + delay;
            if due <= now || largest >= number + PACKET_THRESHOLD {
                packet.status = PacketStatus::Lost;
                lost.push(number);
            } else {
                self.loss_time = Some(self.loss_time.map_or(due, |other| other.min(due)));
            }
        }
        self.on_packets_lost(&lost);
        let packets = lost.iter().map(|number| &self.sent[*number as usize]);
        let data = packets.flat_map(|packet| packet.data.iter()).collect();
        self.skip_resolved();
        debug_assert_eq!(
            self.bytes_in_flight,
            self.count_bytes_in_flight(),
            "bytes in flight balance"
        );
        data
    }

    /// Updates BBR, if it is in use, after loss detection. A recovery lasts until a packet that
    /// was sent in it is acknowledged (sec. 7.3.2).
    pub fn update_bbr(&mut self, tick: u32) {
        let is_recovering = self.largest_acked.is_some_and(|it| it < self.recovery_start);
        if let Some(bbr) = self.window.bbr() {
            bbr.update(ticks(tick), self.bytes_in_flight.into(), is_recovering);
        }
    }

    /// Updates the congestion window for lost packets (`OnPacketsLost`). Packets sent before the
    /// last congestion event cause no further event.
    fn on_packets_lost(&mut self, lost: &[u32]) {
        let Some(last) = lost.last() else { return };
        self.bytes_in_flight -=
            lost.iter().map(|number| self.sent[*number as usize].data.count()).sum::<u32>();
        debug_assert!(lost.is_sorted() && (*last as usize) < self.sent.len());
        if *last >= self.recovery_start {
            self.recovery_start = self.sent.len() as u32;
            self.window.reduce(self.window.cwnd());
        }
        // Congestion is persistent if two lost packets were sent more than this period apart, and
        // no packet between them was acknowledged (sec. 7.6.2).
        let period = Time::us(self.rtt.pto_base().as_us() * PERSISTENT_THRESHOLD);
        let mut streak_start = lost[0];
        for &number in lost {
            let between = streak_start as usize..number as usize;
            if self.sent[between].iter().any(|packet| packet.status == PacketStatus::Acked) {
                streak_start = number;
            }
            let span = self.sent[number as usize].tick - self.sent[streak_start as usize].tick;
            if ticks(span) > period {
                self.window.on_persistent_congestion();
            }
        }
    }

    /// Recomputes the bytes in flight from the sent packets, for assertions.
    fn count_bytes_in_flight(&self) -> u32 {
        let outstanding = self.sent[self.first_outstanding as usize..].iter();
        outstanding
            .filter(|packet| packet.status == PacketStatus::InFlight)
            .map(|packet| packet.data.count())
            .sum()
    }

    /// Advances `first_outstanding` past the acknowledged and lost packets. A late acknowledgement
    /// of such a lost packet is ignored, so its data is retransmitted needlessly.
    fn skip_resolved(&mut self) {
        let resolved = |packet: &&SentPacket| packet.status != PacketStatus::InFlight;
        let resolved_count =
            self.sent[self.first_outstanding as usize..].iter().take_while(resolved).count();
        self.first_outstanding += resolved_count as u32;
    }

    /// Returns the unacknowledged data of the oldest in-flight packet that has any.
    pub fn oldest_unacked(&self, acked: &RangeSet) -> Option<RangeSet> {
        let in_flight = self.sent.iter().filter(|packet| packet.status == PacketStatus::InFlight);
        let unacked =
            |packet: &SentPacket| packet.data.iter().flat_map(|span| acked.gaps(span)).collect();
        in_flight.map(unacked).find(|unacked: &RangeSet| unacked.count() > 0)
    }

    /// Returns the deadlines of the loss timer and the probe timer. At most one is set, and the
    /// loss timer takes precedence.
    pub fn deadlines(&self) -> (Option<Time>, Option<Time>) {
        let last =
            self.sent.last().filter(|_| self.bytes_in_flight > 0 && self.loss_time.is_none());
        (self.loss_time, last.map(|packet| ticks(packet.tick) + self.rtt.pto()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::transport::CongestionControl;
    use std::iter::once;

    /// Returns the state after ten packets sent 1 ms apart, with a round-trip time of 100 ms.
    fn ten_packets_sent() -> Recovery {
        let rtt = RttEstimator::first(Time::ms(100));
        let mut recovery =
            Recovery::new(CongestionWindow::quic(CongestionControl::NewReno, 1_200), rtt, 1_200);
        (0..10).for_each(|tick| _ = recovery.on_packet_sent(nth(tick), tick));
        recovery
    }

    /// Returns the data of the packet with this number.
    fn nth(number: u32) -> RangeSet {
        once(data(number)).collect()
    }

    fn data(number: u32) -> Range<u32> {
        number * 1_200..(number + 1) * 1_200
    }

    #[test]
    fn rfc_9002_section_6_1_1_three_packets_later_means_lost() {
        let mut recovery = ten_packets_sent();
        assert_eq!(recovery.on_ack_received(&[(2, 3)], 102), [data(2)]);
        assert!(recovery.detect_lost_packets(102).is_empty(), "1 and 0 are less than three behind");
        recovery.on_ack_received(&[(2, 4)], 103);
        assert_eq!(recovery.detect_lost_packets(103), [data(0)]);
        assert_eq!(recovery.window.cwnd(), (12_000 + 2 * 1_200) / 2, "one congestion event");
        recovery.on_ack_received(&[(2, 6)], 105);
        assert_eq!(recovery.detect_lost_packets(105), [data(1)]);
        assert_eq!(recovery.window.cwnd(), 7_200, "sec. 7.3.2: no second one, and no growth");
    }

    #[test]
    fn rfc_9002_section_6_1_2_nine_eighths_of_a_round_trip_means_lost() {
        let mut recovery = ten_packets_sent();
        recovery.on_ack_received(&[(1, 2)], 101);
        assert!(recovery.detect_lost_packets(101).is_empty());
        let (loss, probe) = recovery.deadlines();
        assert_eq!((loss, probe), (Some(recovery.rtt.loss_delay()), None), "sent at 0");
        assert_eq!(recovery.detect_lost_packets(113), [data(0)]);
    }

    #[test]
    fn rfc_9002_section_6_2_1_the_probe_counts_from_the_last_packet() {
        let mut recovery = ten_packets_sent();
        assert_eq!(recovery.deadlines(), (None, Some(Time::ms(9 + 100 + 200))));
        recovery.rtt.back_off();
        assert_eq!(recovery.deadlines(), (None, Some(Time::ms(9 + 2 * 300))));
        assert_eq!(recovery.oldest_unacked(&RangeSet::default()), Some(nth(0)));
    }

    #[test]
    fn rfc_9002_section_7_6_persistent_congestion() {
        let rtt = RttEstimator::first(Time::ms(100));
        let mut recovery =
            Recovery::new(CongestionWindow::quic(CongestionControl::NewReno, 1_200), rtt, 1_200);
        // Three probe timeouts are 3 * (100 + 4 * 50) = 900 ms; nothing arrives for longer.
        for tick in [0, 300, 600, 901, 1_000, 1_001, 1_002] {
            recovery.on_packet_sent(nth(tick), tick);
        }
        recovery.on_ack_received(&[(6, 7)], 1_102);
        let lost = recovery.detect_lost_packets(1_102).len();
        assert_eq!((lost, recovery.window.cwnd()), (4, 2_400), "kMinimumWindow");
    }
}
