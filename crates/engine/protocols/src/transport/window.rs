//! Round-trip time estimation and the congestion window, following RFC 5681, 6298, 9002 and 9438.

use super::TICK;
use super::bbr::Bbr;
use super::cubic::Cubic;
use machine::Time;

/// The maximum number of times that a timeout doubles.
const BACKOFF_MAX: u32 = 16;

/// The round-trip time estimator of Jacobson and Karels. RFC 6298, sec. 2; RFC 9002, sec. 5.3.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct RttEstimator {
    /// SRTT, or `None` before the first sample.
    smoothed: Option<Time>,
    /// The smoothed deviation of the samples from SRTT.
    rttvar: Time,
    latest: Time,
    backoff: u32,
}

impl RttEstimator {
    /// The minimum retransmission timeout, also used before the first sample. RFC 6298, (2.1) and
    /// (2.4).
    pub const RTO_MIN: Time = Time::s(1);
    /// The maximum retransmission timeout. It is the lowest maximum that RFC 6298, (2.5), allows.
    pub const RTO_MAX: Time = Time::s(60);
    /// The round-trip time assumed before the first sample. RFC 9002, sec. 6.2.2, `kInitialRtt`.
    pub const INITIAL: Time = Time::ms(333);

    /// Creates an estimator without any samples.
    #[must_use]
    pub fn new() -> Self {
        Self { smoothed: None, rttvar: Time::ZERO, latest: Time::ZERO, backoff: 0 }
    }

    /// Creates an estimator with one sample. For a connection, this is the handshake's round-trip
    /// time, which counts as a sample under RFC 6298, (2.1), and RFC 9002, sec. 5.1.
    #[must_use]
    pub fn first(rtt: Time) -> Self {
        let mut first = Self::new();
        first.sample(rtt);
        first
    }

    /// Records a measured round-trip time.
    pub fn sample(&mut self, rtt: Time) {
        let rtt = rtt.max(TICK).as_us();
        self.latest = Time::us(rtt);
        let (smoothed, rttvar) = match self.smoothed {
            None => (rtt, rtt / 2),
            Some(Time(old)) => {
                // Moving averages with alpha = 1/8 and beta = 1/4. RFC 6298, (2.3).
                let smoothed = (7 * old + rtt) / 8;
                let rttvar = (3 * self.rttvar.as_us() + old.abs_diff(rtt)) / 4;
                (smoothed, rttvar)
            }
        };
        debug_assert!(smoothed >= TICK.as_us(), "no round trip is shorter than a tick");
        (self.smoothed, self.rttvar) = (Some(Time::us(smoothed)), Time::us(rttvar));
    }

    /// Returns the smoothed round-trip time, or [`Self::INITIAL`] before the first sample.
    #[must_use]
    pub fn smoothed(&self) -> Time {
        self.smoothed.unwrap_or(Self::INITIAL)
    }

    /// Doubles the timeout after a timer has expired. RFC 6298, (5.5); RFC 9002, sec. 6.2.1.
    pub fn back_off(&mut self) {
        self.backoff = (self.backoff + 1).min(BACKOFF_MAX);
    }

    /// Resets the exponential backoff. TCP does so after a new sample (RFC 6298, sec. 5), and QUIC
    /// after any new acknowledgement (RFC 9002, sec. 6.2.1).
    pub fn reset_backoff(&mut self) {
        self.backoff = 0;
    }

    /// Returns the number of consecutive timeouts.
    #[must_use]
    pub fn backoff(&self) -> u32 {
        self.backoff
    }

    fn base_timeout(&self, smoothed: Time, rttvar: Time) -> Time {
        smoothed + Time::us(4 * rttvar.as_us()).max(TICK)
    }

    /// Returns a bound that samples rarely exceed on a clock of this granularity, or `None` before
    /// the first sample. It is the timeout of RFC 6298, (2.3), without the minimum.
    #[must_use]
    pub fn bound(&self, granularity: Time) -> Option<Time> {
        let margin = Time::us(4 * self.rttvar.as_us()).max(granularity);
        self.smoothed.map(|smoothed| smoothed + margin)
    }

    /// Returns the retransmission timeout. RFC 6298, sec. 2.
    #[must_use]
    pub fn rto(&self) -> Time {
        let rto = self
            .smoothed
            .map_or(Self::RTO_MIN, |smoothed| self.base_timeout(smoothed, self.rttvar));
        let backed_off = Time::us(rto.max(Self::RTO_MIN).as_us() << self.backoff);
        backed_off.min(Self::RTO_MAX)
    }

    /// Returns the probe timeout without backoff (RFC 9002, sec. 6.2.1). Acknowledgements are not
    /// delayed here, so `max_ack_delay` is 0.
    #[must_use]
    pub fn pto_base(&self) -> Time {
        let initial = (Self::INITIAL, Time::us(Self::INITIAL.as_us() / 2));
        let (smoothed, rttvar) = self.smoothed.map_or(initial, |smoothed| (smoothed, self.rttvar));
        self.base_timeout(smoothed, rttvar)
    }

    /// Returns the probe timeout, including backoff.
    #[must_use]
    pub fn pto(&self) -> Time {
        Time::us(self.pto_base().as_us() << self.backoff)
    }

    /// Returns the age at which a packet is declared lost once a later packet has been
    /// acknowledged: 9/8 of the round-trip time. RFC 9002, sec. 6.1.2, `kTimeThreshold`.
    #[must_use]
    pub fn loss_delay(&self) -> Time {
        let longest = self.smoothed().max(self.latest);
        Time::us(longest.as_us() * 9 / 8).max(TICK)
    }
}

impl Default for RttEstimator {
    fn default() -> Self {
        Self::new()
    }
}

/// A congestion control algorithm.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum CongestionControl {
    /// The window grows by one segment per round trip, and is halved after a loss. RFC 5681, sec.
    /// 3.1; RFC 9002, sec. 7.
    #[default]
    NewReno,
    /// The window grows as a cubic function of the time since the last loss, and shrinks by 30%
    /// after a loss. RFC 9438.
    Cubic,
    /// BBR version 1 paces packets at the measured bandwidth. Cardwell et al. 2016.
    Bbr,
}

/// The congestion window, in bytes. RFC 5681, sec. 3.1; RFC 9002, sec. 7 and appendix B; RFC 9438.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct CongestionWindow {
    cwnd: u64,
    ssthresh: u64,
    /// The size of a full segment.
    segment: u64,
    /// CUBIC's state, or `None` for another algorithm.
    cubic: Option<Cubic>,
    /// BBR's state. Its window overrides the one that the other fields describe.
    bbr: Option<Bbr>,
}

impl CongestionWindow {
    /// Creates an initial window of ten segments, capped at `cap_bytes` but never below two
    /// segments.
    #[must_use]
    pub fn new(control: CongestionControl, segment: u32, cap_bytes: u64) -> Self {
        let segment = u64::from(segment);
        let cwnd = (10 * segment).min(cap_bytes.max(2 * segment));
        let cubic = (control == CongestionControl::Cubic).then(Cubic::default);
        let bbr = (control == CongestionControl::Bbr)
            .then(|| Bbr::new(cwnd, segment, RttEstimator::INITIAL));
        Self { cwnd, ssthresh: u64::MAX, segment, cubic, bbr }
    }

    /// Gives an initial window the handshake's round-trip time, which sets BBR's first rate.
    pub(super) fn after_handshake(mut self, rtt: Time) -> Self {
        self.bbr = self.bbr.map(|_| Bbr::new(self.cwnd, self.segment, rtt));
        self
    }

    /// Returns BBR's state, to which the transport reports each packet and acknowledgement.
    pub(super) fn bbr(&mut self) -> Option<&mut Bbr> {
        self.bbr.as_mut()
    }

    /// Returns false if pacing delays the next packet beyond this tick. Only BBR paces.
    pub(super) fn try_pace(&mut self, tick: u32) -> bool {
        self.bbr().is_none_or(|bbr| bbr.try_pace(super::ticks(tick)))
    }

    /// Creates TCP's initial window. RFC 6928, sec. 2.
    #[must_use]
    pub fn tcp(control: CongestionControl, segment: u32) -> Self {
        Self::new(control, segment, 14_600)
    }

    /// Creates QUIC's initial window. RFC 9002, sec. 7.2.
    #[must_use]
    pub fn quic(control: CongestionControl, segment: u32) -> Self {
        Self::new(control, segment, 14_720)
    }

    /// Returns the window in bytes.
    #[must_use]
    pub fn cwnd(&self) -> u64 {
        self.bbr.as_ref().map_or(self.cwnd, |bbr| bbr.cwnd)
    }

    /// Returns the number of full segments that may be in flight.
    #[must_use]
    pub fn segments(&self) -> u32 {
        (self.cwnd() / self.segment) as u32
    }

    /// Grows the window for `acked` bytes acknowledged outside recovery, by slow start or
    /// congestion avoidance. Only CUBIC uses `now` and `rtt`.
    pub fn grow(&mut self, acked: u64, now: Time, rtt: Time) {
        debug_assert!(self.cwnd >= self.segment, "a window has room for a segment");
        self.cwnd += match &mut self.cubic {
            // Slow start.
            _ if self.cwnd < self.ssthresh => acked,
            // NewReno adds about one segment per window of acknowledged data.
            None => (self.segment * acked / self.cwnd).max(1),
            Some(cubic) => cubic.growth((self.cwnd, self.segment), acked, (now, rtt)),
        };
    }

    /// Returns the reduced window after a loss with `flight` bytes in flight. It is at least two
    /// segments.
    fn reduced(&self, flight: u64) -> u64 {
        let window = if self.cubic.is_some() { Cubic::reduced(flight) } else { flight / 2 };
        window.max(2 * self.segment)
    }

    /// Reduces the window after a loss to a fraction of the `flight` bytes in flight, but not below
    /// two segments.
    pub fn reduce(&mut self, flight: u64) {
        if let Some(cubic) = &mut self.cubic {
            cubic.on_congestion(self.cwnd);
        }
        self.ssthresh = self.reduced(flight);
        self.cwnd = self.ssthresh;
        debug_assert!(self.cwnd >= 2 * self.segment, "RFC 5681, equation 4: two segments at least");
    }

    /// Reduces the window to one segment after a TCP retransmission timeout. The slow start
    /// threshold is reduced only on the first timeout of the same data. RFC 5681, sec. 3.1, (4);
    /// RFC 9438, sec. 4.8.
    pub fn collapse(&mut self, flight: u64, is_first_timeout: bool) {
        if let Some(bbr) = self.bbr() {
            bbr.on_timeout();
        }
        if is_first_timeout {
            self.ssthresh = self.reduced(flight);
        }
        if let Some(cubic) = &mut self.cubic {
            *cubic = Cubic::default();
        }
        self.cwnd = self.segment;
        debug_assert!(self.ssthresh >= 2 * self.segment, "RFC 5681, equation 4");
    }

    /// Reduces the window to QUIC's minimum after persistent congestion. RFC 9002, sec. 7.6.2.
    pub fn on_persistent_congestion(&mut self) {
        if let Some(bbr) = self.bbr() {
            bbr.on_timeout();
        }
        if let Some(cubic) = &mut self.cubic {
            *cubic = Cubic::default();
        }
        self.cwnd = 2 * self.segment;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn rfc_6298_section_2_the_retransmission_timeout() {
        let mut rtt = RttEstimator::new();
        assert_eq!(rtt.rto(), Time::s(1), "(2.1): one second before the first sample");
        rtt.sample(Time::ms(400));
        assert_eq!(rtt.rto(), Time::ms(1_200), "(2.2): SRTT + 4 RTTVAR = R + 4 R/2");
        rtt.sample(Time::ms(600));
        // (2.3): RTTVAR = 3/4 * 200 + 1/4 * |400 - 600| = 200, then SRTT = 7/8 * 400 + 600/8 = 425.
        assert_eq!(rtt.rto(), Time::ms(425 + 800));
        rtt.back_off();
        assert_eq!(rtt.rto(), Time::ms(2_450), "(5.5): doubled");
        (0..9).for_each(|_| rtt.back_off());
        assert_eq!(rtt.rto(), Time::s(60), "(2.5): the upper bound");
        let mut fast = RttEstimator::new();
        (0..99).for_each(|_| fast.sample(Time::ms(10)));
        assert_eq!(fast.rto(), Time::s(1), "(2.4): the lower bound");
    }

    #[test]
    fn rfc_9002_section_6_the_probe_timeout_and_the_time_threshold() {
        let mut rtt = RttEstimator::new();
        assert_eq!(
            rtt.pto(),
            Time::ms(999),
            "sec. 6.2.2: kInitialRtt = 333 ms, so 333 + 4 * 166.5"
        );
        rtt.sample(Time::ms(80));
        assert_eq!(rtt.pto(), Time::ms(80 + 160), "sec. 5.3: rttvar starts at half");
        assert_eq!(rtt.loss_delay(), Time::ms(90), "sec. 6.1.2: 9/8");
        (0..200).for_each(|_| rtt.sample(Time::ms(80)));
        assert!(rtt.pto() <= Time::us(81_100), "sec. 6.2.1: kGranularity = 1 ms remains");
        rtt.back_off();
        rtt.back_off();
        assert!(rtt.pto() >= Time::ms(4 * 81), "sec. 6.2.1: doubled with each probe");
    }

    fn reno(segment: u32) -> CongestionWindow {
        CongestionWindow::tcp(CongestionControl::NewReno, segment)
    }

    #[test]
    fn rfc_6928_and_9002_initial_windows() {
        assert_eq!(reno(1_460).cwnd(), 14_600, "RFC 6928, sec. 2");
        assert_eq!(reno(9_000).cwnd(), 18_000, "two segments at least");
        let quic = |segment| CongestionWindow::quic(CongestionControl::Cubic, segment).cwnd();
        assert_eq!((quic(1_200), quic(1_472)), (12_000, 14_720), "RFC 9002, sec. 7.2");
    }

    /// Acknowledges one segment at time `now`.
    fn ack(window: &mut CongestionWindow, now: Time) {
        window.grow(1_000, now, Time::ms(100));
    }

    #[test]
    fn rfc_5681_section_3_1_the_window() {
        let mut reno = reno(1_000);
        (0..10).for_each(|_| ack(&mut reno, Time::ZERO));
        assert_eq!(reno.cwnd(), 20_000, "slow start doubles in a round trip");
        reno.reduce(20_000);
        assert_eq!((reno.cwnd(), reno.ssthresh), (10_000, 10_000), "(4)");
        (0..10).for_each(|_| ack(&mut reno, Time::ZERO));
        assert!((10_900..11_000).contains(&reno.cwnd()), "a segment a round trip, (3)");
        reno.collapse(11_000, true);
        assert_eq!((reno.cwnd(), reno.ssthresh), (1_000, 5_500), "the loss window");
        reno.collapse(1_000, false);
        assert_eq!(reno.ssthresh, 5_500, "(4): held constant when the same data times out again");
        reno.reduce(1_000);
        assert_eq!(reno.cwnd(), 2_000, "(4): two segments at least");
    }

    /// Returns a CUBIC window of 100 segments of 1,000 bytes, just after a loss.
    fn after_loss() -> CongestionWindow {
        let mut cubic = CongestionWindow {
            cwnd: 100_000,
            ..CongestionWindow::tcp(CongestionControl::Cubic, 1_000)
        };
        cubic.reduce(100_000);
        cubic
    }

    #[test]
    fn rfc_9438_section_4_6_three_tenths_less_at_a_loss() {
        let cubic = after_loss();
        assert_eq!((cubic.cwnd(), cubic.ssthresh), (70_000, 70_000));
        let mut small = CongestionWindow {
            cwnd: 2_000,
            ..CongestionWindow::tcp(CongestionControl::Cubic, 1_000)
        };
        small.reduce(2_000);
        assert_eq!(small.cwnd(), 2_000, "two segments at least");
    }

    #[test]
    fn rfc_9438_section_4_2_the_window_is_back_after_k_and_then_grows_ever_faster() {
        let mut cubic = after_loss();
        // K = cbrt((100 - 70) / 0.4) = 4.217 s. A round trip is long: NewReno would be slower.
        let rtt = Time::ms(400);
        let mut cwnds = Vec::new();
        for round in 0..25 {
            cwnds.push(cubic.cwnd());
            let acks = cubic.cwnd() / 1_000;
            (0..acks).for_each(|_| cubic.grow(1_000, Time::us(round * rtt.as_us()), rtt));
        }
        let k = 11; // The round trip that ends after K.
        assert!((99_000..101_000).contains(&cwnds[k]), "W_max again after K: {}", cwnds[k]);
        let steps: Vec<i64> =
            cwnds.windows(2).map(|pair| pair[1] as i64 - pair[0] as i64).collect();
        // In its first round trip it is where NewReno would be.
        assert!(steps[1..k].windows(2).all(|pair| pair[1] <= pair[0]), "concave: {steps:?}");
        assert!(steps[k + 2..].windows(2).all(|pair| pair[1] >= pair[0]), "convex: {steps:?}");
        // W_cubic(8 s) = 0.4 * (8 - 4.217)^3 + 100 = 121.7 segments; the window follows within a
        // round trip, so it is between that and W_cubic(7.6 s) = 115.5.
        assert!((115_500..121_700).contains(&cwnds[20]), "{}", cwnds[20]);
    }

    #[test]
    fn rfc_9438_section_4_3_it_is_never_slower_than_reno_on_short_round_trips() {
        let (mut cubic, rtt) = (after_loss(), Time::ms(1));
        for round in 0..100 {
            let acks = cubic.cwnd() / 1_000;
            (0..acks).for_each(|_| cubic.grow(1_000, Time::ms(round), rtt));
        }
        // W_est grows by 3 (1 - 0.7) / (1 + 0.7) = 0.53 segments a round trip up to the window
        // before the loss, after 57 of them, and then by one. W_cubic is hardly beyond 72.
        assert!((138_000..146_000).contains(&cubic.cwnd()), "{}", cubic.cwnd());
    }

    #[test]
    fn rfc_9438_section_4_7_fast_convergence_gives_room_to_others() {
        let mut cubic = after_loss();
        cubic.reduce(70_000);
        // W_max = 70 * (1 + 0.7) / 2 = 59.5 segments: K is shorter than after a loss at 100.
        assert_eq!(cubic.cwnd(), 49_000);
        assert_eq!(cubic.cubic.as_ref().map(Cubic::w_max), Some(59_500));
    }

    #[test]
    fn rfc_9438_section_4_8_a_timeout_resets_cubic() {
        let mut cubic = after_loss();
        cubic.collapse(70_000, true);
        assert_eq!((cubic.cwnd(), cubic.ssthresh), (1_000, 49_000));
        (0..48).for_each(|_| cubic.grow(1_000, Time::s(1), Time::ms(100)));
        assert_eq!(cubic.cwnd(), 49_000, "slow start");
        cubic.grow(1_000, Time::s(2), Time::ms(100));
        assert_eq!(cubic.cubic.as_ref().map(Cubic::w_max), Some(49_000), "K = 0");
    }
}
