//! BBR version 1. Section numbers refer to draft-cardwell-iccrg-bbr-congestion-control-00.
//!
//! The sender estimates the path's bandwidth and its round-trip time without queueing. Their
//! product, the *BDP*, is the data in flight that fills the link and leaves the queue empty. The
//! pacing rate is a *gain* times the bandwidth, and the window is another gain times the BDP. A
//! *round* ends when a packet that was sent in it is acknowledged.
//!
//! Sizes are in bytes, rates in bytes per second, and gains in thousandths. Unlike in the draft,
//! the send quantum is always one packet, no connection restarts from idle, and the gain cycle's
//! first phase is not random. Linux's additions are absent: the detection of policers, the extra
//! window for aggregated acknowledgements, and pacing 1 % below the estimate.

use super::TICK;
use super::delivery_rate::{RateSample, RateSampler};
use machine::Time;

const UNIT_GAIN: u64 = 1_000;
/// 2 / ln 2, which doubles the rate in each round. Sec. 4.3.2.1.
const STARTUP_GAIN: u64 = 2_885;
/// The pacing gains that probe for bandwidth, drain the probe's queue, and cruise. Sec. 4.3.4.1.
const GAIN_CYCLE: [u64; 8] = [1_250, 750, 1_000, 1_000, 1_000, 1_000, 1_000, 1_000];
/// The number of rounds over which the highest delivery rate is the bandwidth.
const BANDWIDTH_ROUNDS: u32 = 10;
/// The number of rounds with less than 25 % of growth that end the start-up. Sec. 4.3.2.2.
const FLAT_ROUNDS: u32 = 3;
/// The age at which the lowest round-trip time is measured again, and for how long. Sec. 4.3.5.
const MIN_RTT_LIFETIME: Time = Time::s(10);
const PROBE_RTT_DURATION: Time = Time::ms(200);
/// The smallest window outside loss recovery, in packets. Sec. 4.2.3.3.
const PACKETS_MIN: u64 = 4;

/// The states of sec. 4.3.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
enum Mode {
    #[default]
    Startup,
    Drain,
    /// The index in the gain cycle, and the time at which that phase began.
    ProbeBandwidth(usize, Time),
    /// The time and the round in which the flight had shrunk to the smallest window, if it has.
    ProbeRtt(Option<(Time, u32)>),
}

/// The path model, the pacer and the window of one sender.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Bbr {
    pub sampler: RateSampler,
    pub cwnd: u64,
    mode: Mode,
    segment: u64,
    initial_cwnd: u64,
    /// The last window that neither loss recovery nor `ProbeRtt` had reduced.
    saved_cwnd: u64,
    /// The recent delivery rates that no later one has reached, each after its round.
    peak_rates: Vec<(u32, u64)>,
    min_rtt: Time,
    min_rtt_at: Time,
    round: u32,
    /// The data that had been delivered when the round began.
    round_start: u64,
    /// The bandwidth after its last growth by 25 %, and the number of rounds since then.
    plateau: (u64, u32),
    is_recovering: bool,
    /// True in the first round of a recovery, which sends only as much as is acknowledged.
    is_conserving: bool,
    pacing_rate: u64,
    next_send: Time,
    /// True if the pacer refused the last attempt to send.
    is_held: bool,
}

impl Bbr {
    /// Creates the state from the initial window and a first round-trip time. Sec. 4.3.1.
    pub fn new(cwnd: u64, segment: u64, rtt: Time) -> Self {
        let min_rtt = rtt.max(TICK);
        let pacing_rate = cwnd * 1_000_000 / min_rtt.as_us() * STARTUP_GAIN / UNIT_GAIN;
        Self { cwnd, initial_cwnd: cwnd, segment, min_rtt, pacing_rate, ..Self::default() }
    }

    /// Returns true if the pacer lets a packet leave in the tick that starts at `now`.
    pub fn try_pace(&mut self, now: Time) -> bool {
        self.is_held = self.next_send >= now + TICK;
        !self.is_held
    }

    /// Returns true if an attempt that the pacer has refused can now succeed.
    pub fn is_due(&self, now: Time) -> bool {
        self.is_held && self.next_send < now + TICK
    }

    /// Records a sent packet, and schedules the next. Sec. 4.2.1.
    pub fn on_sent(&mut self, number: u32, bytes: u64, now: Time) {
        self.sampler.on_sent(number, bytes, now);
        let interval = Time::us(bytes * 1_000_000 / self.pacing_rate.max(1));
        self.next_send = self.next_send.max(now) + interval;
    }

    /// Restarts from a window of one packet, but keeps the path model. Sec. 4.2.3.4.
    pub fn on_timeout(&mut self) {
        self.save_cwnd();
        (self.is_recovering, self.is_conserving) = (true, false);
        (self.cwnd, self.sampler.in_flight, self.next_send) = (self.segment, 0, Time::ZERO);
    }

    /// Updates the model, the pacing rate and the window after the transport has processed an
    /// acknowledgement or detected a loss.
    pub fn update(&mut self, now: Time, in_flight: u64, is_recovering: bool) {
        let sample = self.sampler.take_sample(now, in_flight, self.min_rtt);
        self.update_bandwidth(&sample);
        self.advance_mode(&sample, now);
        self.update_min_rtt(&sample, now);
        let (pacing_gain, cwnd_gain) = match self.mode {
            Mode::Startup => (STARTUP_GAIN, STARTUP_GAIN),
            Mode::Drain => (UNIT_GAIN * UNIT_GAIN / STARTUP_GAIN, STARTUP_GAIN),
            Mode::ProbeBandwidth(phase, _) => (GAIN_CYCLE[phase], 2 * UNIT_GAIN),
            Mode::ProbeRtt(_) => (UNIT_GAIN, UNIT_GAIN),
        };
        let rate = self.bandwidth() * pacing_gain / UNIT_GAIN;
        if self.has_filled_link() || rate > self.pacing_rate {
            self.pacing_rate = rate;
        }
        self.follow_recovery(is_recovering);
        self.update_cwnd(&sample, self.target(cwnd_gain));
    }

    fn bandwidth(&self) -> u64 {
        self.peak_rates.first().map_or(0, |(_, rate)| *rate)
    }

    fn has_filled_link(&self) -> bool {
        self.plateau.1 >= FLAT_ROUNDS
    }

    /// Returns a multiple of the BDP, plus three packets. Sec. 4.2.3.2.
    fn target(&self, gain: u64) -> u64 {
        self.bandwidth() * self.min_rtt.as_us() / 1_000_000 * gain / UNIT_GAIN + 3 * self.segment
    }

    fn update_bandwidth(&mut self, sample: &RateSample) {
        let Some(rate) = sample.rate else { return };
        let is_new_round = sample.prior_delivered >= self.round_start;
        if is_new_round {
            self.round += 1;
            (self.round_start, self.is_conserving) = (self.sampler.delivered, false);
        }
        if !sample.is_app_limited || rate >= self.bandwidth() {
            self.peak_rates
                .retain(|&(round, peak)| peak > rate && round + BANDWIDTH_ROUNDS > self.round);
            self.peak_rates.push((self.round, rate));
        }
        if is_new_round && !sample.is_app_limited && !self.has_filled_link() {
            let ((level, rounds), bandwidth) = (self.plateau, self.bandwidth());
            self.plateau =
                if 4 * bandwidth >= 5 * level { (bandwidth, 0) } else { (level, rounds + 1) };
        }
    }

    /// Returns the start of a gain cycle, in any phase but the draining one. Sec. 4.3.4.2.
    fn start_cycle(&self, now: Time) -> Mode {
        let offset = (self.sampler.delivered / self.segment % 7) as usize;
        Mode::ProbeBandwidth((2 + offset) % GAIN_CYCLE.len(), now)
    }

    /// Follows secs. 4.3.3 and 4.3.4.3.
    fn advance_mode(&mut self, sample: &RateSample, now: Time) {
        if let Mode::ProbeBandwidth(phase, since) = self.mode {
            let (has_elapsed, flight) = (now - since > self.min_rtt, sample.prior_in_flight);
            let is_over = match phase {
                0 => has_elapsed && (sample.lost > 0 || flight >= self.target(GAIN_CYCLE[0])),
                1 => has_elapsed || flight <= self.target(UNIT_GAIN),
                _ => has_elapsed,
            };
            if is_over {
                self.mode = Mode::ProbeBandwidth((phase + 1) % GAIN_CYCLE.len(), now);
            }
        } else if matches!(self.mode, Mode::Startup | Mode::Drain) && self.has_filled_link() {
            let is_drained = self.sampler.in_flight <= self.target(UNIT_GAIN);
            self.mode = if is_drained { self.start_cycle(now) } else { Mode::Drain };
        }
    }

    /// Tracks the lowest round-trip time, and empties the queue to renew it. Sec. 4.3.5.
    fn update_min_rtt(&mut self, sample: &RateSample, now: Time) {
        let is_expired = now > self.min_rtt_at + MIN_RTT_LIFETIME;
        if let Some(rtt) = sample.rtt.filter(|rtt| *rtt <= self.min_rtt || is_expired) {
            (self.min_rtt, self.min_rtt_at) = (rtt, now);
        }
        if is_expired && !matches!(self.mode, Mode::ProbeRtt(_)) {
            self.save_cwnd();
            self.mode = Mode::ProbeRtt(None);
        }
        let Mode::ProbeRtt(drained) = self.mode else { return };
        self.sampler.mark_app_limited();
        match drained {
            None if self.sampler.in_flight <= PACKETS_MIN * self.segment => {
                self.mode = Mode::ProbeRtt(Some((now, self.round)));
                self.round_start = self.sampler.delivered;
            }
            Some((at, round)) if self.round > round && now > at + PROBE_RTT_DURATION => {
                (self.min_rtt_at, self.cwnd) = (now, self.cwnd.max(self.saved_cwnd));
                self.mode =
                    if self.has_filled_link() { self.start_cycle(now) } else { Mode::Startup };
            }
            _ => {}
        }
    }

    fn save_cwnd(&mut self) {
        let is_reduced = self.is_recovering || matches!(self.mode, Mode::ProbeRtt(_));
        self.saved_cwnd = if is_reduced { self.saved_cwnd.max(self.cwnd) } else { self.cwnd };
    }

    /// Cuts the window to the flight when a recovery begins, and restores it when the recovery
    /// ends. Sec. 4.2.3.4.
    fn follow_recovery(&mut self, is_recovering: bool) {
        match (self.is_recovering, is_recovering) {
            (false, true) => {
                self.save_cwnd();
                (self.cwnd, self.round_start) = (self.sampler.in_flight, self.sampler.delivered);
            }
            (true, false) => self.cwnd = self.cwnd.max(self.saved_cwnd),
            _ => return,
        }
        (self.is_recovering, self.is_conserving) = (is_recovering, is_recovering);
    }

    /// Follows sec. 4.2.3.6.
    fn update_cwnd(&mut self, sample: &RateSample, target: u64) {
        let (cwnd, floor) = (self.cwnd.saturating_sub(sample.lost), PACKETS_MIN * self.segment);
        self.cwnd = if self.is_conserving {
            cwnd.max(self.sampler.in_flight + sample.acked.max(self.segment))
        } else if self.has_filled_link() {
            (cwnd + sample.acked).min(target).max(floor)
        } else if cwnd < target || self.sampler.delivered < self.initial_cwnd {
            (cwnd + sample.acked).max(floor)
        } else {
            cwnd.max(floor)
        };
        if matches!(self.mode, Mode::ProbeRtt(_)) {
            self.cwnd = self.cwnd.min(floor);
        }
    }
}
