//! Measures the rate at which a sender's data is acknowledged, for BBR. Sizes are in bytes.
//!
//! A sample is *application-limited* if the sender did not try to fill the link. Such a sample may
//! be below the link's bandwidth.
//!
//! The method is that of Linux's `tcp_rate.c`, with two differences. A timeout restarts the sampling
//! interval, and TCP counts as application-limited once it has sent all new data, even during a repair.

use super::TICK;
use machine::Time;

/// A packet's last transmission, with the sampler's counters at that time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Transmission {
    bytes: u64,
    at: Time,
    delivered: u64,
    delivered_at: Time,
    flight_start: Time,
    is_app_limited: bool,
    is_repeated: bool,
}

/// The measurements from one acknowledgement.
#[derive(Default)]
pub struct RateSample {
    pub acked: u64,
    pub lost: u64,
    pub prior_in_flight: u64,
    /// The data that had been delivered when the newest acknowledged packet was sent.
    pub prior_delivered: u64,
    /// The delivery rate during that packet's round trip, in bytes per second.
    pub rate: Option<u64>,
    pub rtt: Option<Time>,
    pub is_app_limited: bool,
}

/// A sender's record of sent and delivered data.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct RateSampler {
    pub in_flight: u64,
    pub delivered: u64,
    delivered_at: Time,
    /// The send time of the last sample's packet.
    flight_start: Time,
    /// The value of `delivered` up to which packets are sent application-limited.
    app_limited_until: Option<u64>,
    /// The transmissions, indexed by packet number.
    sent: Vec<Transmission>,
    /// The transmissions that were acknowledged since the last sample.
    acked: Vec<Transmission>,
}

impl RateSampler {
    /// Records a packet, whose number is either the next one or that of a retransmitted segment.
    pub fn on_sent(&mut self, number: u32, bytes: u64, at: Time) {
        if self.in_flight == 0 {
            (self.flight_start, self.delivered_at) = (at, at);
        }
        self.in_flight += bytes;
        let packet = Transmission {
            bytes,
            at,
            delivered: self.delivered,
            delivered_at: self.delivered_at,
            flight_start: self.flight_start,
            is_app_limited: self.app_limited_until >= Some(self.delivered),
            is_repeated: (number as usize) < self.sent.len(),
        };
        match self.sent.get_mut(number as usize) {
            Some(earlier) => *earlier = packet,
            None => self.sent.push(packet),
        }
    }

    /// Records the first acknowledgement of a packet.
    pub fn on_acked(&mut self, number: u32) {
        self.acked.push(self.sent[number as usize]);
    }

    /// Marks new packets as application-limited until the present flight is delivered.
    pub fn mark_app_limited(&mut self) {
        self.app_limited_until = Some(self.delivered + self.in_flight);
    }

    /// Measures the packets that were just acknowledged. Other data that has left the flight is lost.
    pub fn take_sample(&mut self, now: Time, in_flight: u64, min_rtt: Time) -> RateSample {
        let acked: u64 = self.acked.iter().map(|packet| packet.bytes).sum();
        let prior_in_flight = std::mem::replace(&mut self.in_flight, in_flight);
        let lost = prior_in_flight.saturating_sub(in_flight + acked);
        let sample = RateSample { acked, lost, prior_in_flight, ..RateSample::default() };
        let Some(newest) = self.acked.drain(..).max_by_key(|it| it.at) else { return sample };
        self.delivered += acked;
        (self.delivered_at, self.flight_start) = (now, newest.at);
        // A burst of acknowledgements must not give a rate above the sending rate.
        let interval = (now - newest.delivered_at).max(newest.at - newest.flight_start).max(TICK);
        let rate = (self.delivered - newest.delivered) * 1_000_000 / interval.as_us();
        RateSample {
            prior_delivered: newest.delivered,
            // The acknowledgement of a repeated segment may belong to its earlier transmission.
            rate: (!newest.is_repeated || interval >= min_rtt).then_some(rate),
            rtt: (!newest.is_repeated).then(|| (now - newest.at).max(TICK)),
            is_app_limited: newest.is_app_limited,
            ..sample
        }
    }
}
