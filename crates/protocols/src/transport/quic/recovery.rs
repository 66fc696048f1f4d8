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
    Flying,
    Acked,
    Lost,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct SentPacket {
    data: RangeSet,
    tick: u32,
    fate: PacketStatus,
}

/// The sender's loss recovery state: the sent packets and the congestion window.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Recovery {
    pub window: CongestionWindow,
    pub rtt: RttEstimator,
    /// The size of a full packet in bytes.
    bytes: u32,
    /// The sent packets, indexed by packet number.
    sent: Vec<SentPacket>,
    /// The lowest packet number that may still be in flight.
    open: u32,
    /// `bytes_in_flight`.
    flying: u32,
    largest_acked: Option<u32>,
    /// Packets before this number were sent before the last congestion event.
    recovers_from: u32,
    loss_due: Option<Time>,
}

impl Recovery {
    /// Creates the state before any packet is sent. `rtt` must already have a sample, which sec.
    /// 7.6.2 requires before persistent congestion can be declared.
    pub fn new(window: CongestionWindow, rtt: RttEstimator, bytes: u32) -> Self {
        Self {
            window,
            rtt,
            bytes,
            sent: Vec::new(),
            open: 0,
            flying: 0,
            largest_acked: None,
            recovers_from: 0,
            loss_due: None,
        }
    }

    /// Records a sent packet, and returns its number.
    pub fn send(&mut self, data: RangeSet, tick: u32) -> u32 {
        self.flying += data.count();
        self.sent.push(SentPacket { data, tick, fate: PacketStatus::Flying });
        self.sent.len() as u32 - 1
    }

    /// Returns true if the congestion window has room for another full packet (sec. 7).
    pub fn has_room(&self) -> bool {
        u64::from(self.flying + self.bytes) <= self.window.cwnd()
    }

    /// Processes an acknowledgement, and returns the data of the newly acknowledged packets.
    pub fn acked(&mut self, spans: &[(u32, u32)], tick: u32) -> Vec<Range<u32>> {
        let mut data = Vec::new();
        let mut largest = None;
        for number in spans.iter().flat_map(|&(start, end)| start.max(self.open)..end) {
            let Some(packet) = self.sent.get_mut(number as usize) else { break };
            if packet.fate == PacketStatus::Acked {
                continue;
            }
            let was_flying = packet.fate == PacketStatus::Flying;
            packet.fate = PacketStatus::Acked;
            data.extend(packet.data.iter());
            largest = Some(number);
            if was_flying {
                let bytes = packet.data.count();
                self.flying -= bytes;
                // Not in recovery: sec. 7.3.2.
                if number >= self.recovers_from {
                    let (now, rtt) = (ticks(tick), self.rtt.smoothed());
                    self.window.grow(bytes.into(), now, rtt);
                }
            }
        }
        // Sec. 5.1: a sample if the greatest number acknowledged is new.
        debug_assert_eq!(self.flying, self.counted(), "bytes in flight balance");
        if let Some(number) = largest
            && spans.last().is_some_and(|&(_, end)| end == number + 1)
        {
            self.rtt.sample(ticks(tick - self.sent[number as usize].tick));
        }
        if largest.is_some() {
            self.rtt.reset_backoff();
            self.largest_acked = self.largest_acked.max(largest);
        }
        data
    }

    /// Returns the data of the packets that are now declared lost (`DetectAndRemoveLostPackets`).
    pub fn detect(&mut self, tick: u32) -> Vec<Range<u32>> {
        self.loss_due = None;
        let Some(largest) = self.largest_acked else { return Vec::new() };
        let (delay, now) = (self.rtt.loss_delay(), ticks(tick));
        let mut lost = Vec::new();
        for number in self.open..largest {
            let packet = &mut self.sent[number as usize];
            if packet.fate != PacketStatus::Flying {
                continue;
            }
            let due = ticks(packet.tick) + delay;
            if due <= now || largest >= number + PACKET_THRESHOLD {
                packet.fate = PacketStatus::Lost;
                lost.push(number);
            } else {
                self.loss_due = Some(self.loss_due.map_or(due, |other| other.min(due)));
            }
        }
        self.settle_lost(&lost);
        let packets = lost.iter().map(|number| &self.sent[*number as usize]);
        let data = packets.flat_map(|packet| packet.data.iter()).collect();
        self.forget_settled();
        debug_assert_eq!(self.flying, self.counted(), "bytes in flight balance");
        data
    }

    /// One congestion event for all packets sent before it; persistent congestion by itself.
    fn settle_lost(&mut self, lost: &[u32]) {
        let Some(last) = lost.last() else { return };
        self.flying -=
            lost.iter().map(|number| self.sent[*number as usize].data.count()).sum::<u32>();
        debug_assert!(lost.is_sorted() && (*last as usize) < self.sent.len());
        if *last >= self.recovers_from {
            self.recovers_from = self.sent.len() as u32;
            self.window.reduce(self.window.cwnd());
        }
        let period = Time::us(self.rtt.pto_base().as_us() * PERSISTENT_THRESHOLD);
        let mut first = lost[0];
        for &number in lost {
            let between = first as usize..number as usize;
            if self.sent[between].iter().any(|packet| packet.fate == PacketStatus::Acked) {
                first = number;
            }
            let span = self.sent[number as usize].tick - self.sent[first as usize].tick;
            if ticks(span) > period {
                self.window.persist();
            }
        }
    }

    /// Numbers below which nothing is under way need no look any more; what was taken for lost there
    /// and arrives late is sent again for nothing.
    /// The bytes of all packets in flight, added up.
    fn counted(&self) -> u32 {
        let open = self.sent[self.open as usize..].iter();
        open.filter(|packet| packet.fate == PacketStatus::Flying)
            .map(|packet| packet.data.count())
            .sum()
    }

    fn forget_settled(&mut self) {
        let settled = |packet: &&SentPacket| packet.fate != PacketStatus::Flying;
        let more = self.sent[self.open as usize..].iter().take_while(settled).count();
        self.open += more as u32;
    }

    /// Returns the unacknowledged data of the oldest in-flight packet that has any.
    pub fn oldest(&self, acked: &RangeSet) -> Option<RangeSet> {
        let flying = self.sent.iter().filter(|packet| packet.fate == PacketStatus::Flying);
        let open =
            |packet: &SentPacket| packet.data.iter().flat_map(|span| acked.gaps(span)).collect();
        flying.map(open).find(|open: &RangeSet| open.count() > 0)
    }

    /// Returns the deadlines of the loss timer and the probe timer. At most one is set, and the
    /// loss timer takes precedence.
    pub fn due(&self) -> (Option<Time>, Option<Time>) {
        let last = self.sent.last().filter(|_| self.flying > 0 && self.loss_due.is_none());
        (self.loss_due, last.map(|packet| ticks(packet.tick) + self.rtt.pto()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::transport::CongestionControl;
    use std::iter::once;

    /// Ten packets sent a millisecond apart, a round trip of 100 ms known.
    fn ten() -> Recovery {
        let rtt = RttEstimator::first(Time::ms(100));
        let mut recovery =
            Recovery::new(CongestionWindow::quic(CongestionControl::NewReno, 1_200), rtt, 1_200);
        (0..10).for_each(|tick| _ = recovery.send(nth(tick), tick));
        recovery
    }

    /// The data of the n-th packet.
    fn nth(number: u32) -> RangeSet {
        once(data(number)).collect()
    }

    fn data(number: u32) -> Range<u32> {
        number * 1_200..(number + 1) * 1_200
    }

    #[test]
    fn rfc_9002_section_6_1_1_three_packets_later_means_lost() {
        let mut recovery = ten();
        assert_eq!(recovery.acked(&[(2, 3)], 102), [data(2)]);
        assert!(recovery.detect(102).is_empty(), "1 and 0 are less than three behind");
        recovery.acked(&[(2, 4)], 103);
        assert_eq!(recovery.detect(103), [data(0)]);
        assert_eq!(recovery.window.cwnd(), (12_000 + 2 * 1_200) / 2, "one congestion event");
        recovery.acked(&[(2, 6)], 105);
        assert_eq!(recovery.detect(105), [data(1)]);
        assert_eq!(recovery.window.cwnd(), 7_200, "sec. 7.3.2: no second one, and no growth");
    }

    #[test]
    fn rfc_9002_section_6_1_2_nine_eighths_of_a_round_trip_means_lost() {
        let mut recovery = ten();
        recovery.acked(&[(1, 2)], 101);
        assert!(recovery.detect(101).is_empty());
        let (loss, probe) = recovery.due();
        assert_eq!((loss, probe), (Some(recovery.rtt.loss_delay()), None), "sent at 0");
        assert_eq!(recovery.detect(113), [data(0)]);
    }

    #[test]
    fn rfc_9002_section_6_2_1_the_probe_counts_from_the_last_packet() {
        let mut recovery = ten();
        assert_eq!(recovery.due(), (None, Some(Time::ms(9 + 100 + 200))));
        recovery.rtt.back_off();
        assert_eq!(recovery.due(), (None, Some(Time::ms(9 + 2 * 300))));
        assert_eq!(recovery.oldest(&RangeSet::default()), Some(nth(0)));
    }

    #[test]
    fn rfc_9002_section_7_6_persistent_congestion() {
        let rtt = RttEstimator::first(Time::ms(100));
        let mut recovery =
            Recovery::new(CongestionWindow::quic(CongestionControl::NewReno, 1_200), rtt, 1_200);
        // Three probe timeouts are 3 * (100 + 4 * 50) = 900 ms; nothing arrives for longer.
        for tick in [0, 300, 600, 901, 1_000, 1_001, 1_002] {
            recovery.send(nth(tick), tick);
        }
        recovery.acked(&[(6, 7)], 1_102);
        let lost = recovery.detect(1_102).len();
        assert_eq!((lost, recovery.window.cwnd()), (4, 2_400), "kMinimumWindow");
    }
}
