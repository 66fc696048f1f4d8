//! Estimators for the heartbeat timeout after which a sender is suspected. They use only integer
//! arithmetic, so a name that ends in `_milli` is in thousandths, and `_micro` in millionths.
//!
//! A *gap* is the time between two heartbeats. Phi accrual fits a distribution to the recent gaps.
//! *Phi* is -log10 of the probability that a gap lasts longer than the current silence, and the
//! sender is suspected once phi passes a threshold.

use crate::transport::RttEstimator;
use machine::Time;

/// A failure detection method.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Method {
    /// A timeout that never changes.
    Fixed,
    /// A timeout from the mean of the gaps between heartbeats and their deviation (Jacobson and
    /// Karels 1988; RFC 6298, sec. 2).
    Adaptive,
    /// A timeout that grows by one heartbeat interval after each false suspicion. It is eventually
    /// perfect if message delays are eventually bounded (Chandra and Toueg 1996, figure 10).
    Additive,
    /// Phi accrual with a normal distribution of the gaps (Hayashibara, Défago, Yared and Katayama
    /// 2004, sec. 4).
    Normal,
    /// Phi accrual with an exponential distribution of the gaps, as in Cassandra (Lakshman and
    /// Malik 2010, sec. 5.2).
    Exponential,
    /// SWIM: direct and indirect probes, with gossip (Das, Gupta and Motivala 2002).
    Swim,
}

impl Method {
    /// All methods.
    pub const ALL: [Self; 6] =
        [Self::Fixed, Self::Adaptive, Self::Additive, Self::Normal, Self::Exponential, Self::Swim];
    /// The methods that use heartbeats.
    pub const HEARTBEAT_BASED: [Self; 5] =
        [Self::Fixed, Self::Adaptive, Self::Additive, Self::Normal, Self::Exponential];
}

/// The parameters shared by the heartbeat methods.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Tuning {
    /// The time between two heartbeats.
    pub interval: Time,
    /// The fixed timeout, which is also the initial timeout of the adaptive and additive methods.
    pub timeout: Time,
    /// The threshold of phi, in thousandths. (Akka and Cassandra have 8.)
    pub phi_milli: u32,
}

/// The longest gap that counts as a sample, in heartbeat intervals. A longer gap means that the
/// sender was unavailable. Cassandra also ignores long gaps.
const GAP_MAX: u64 = 10;
/// The number of gaps in phi's sliding window. Hayashibara et al. (2004, sec. 5.1) use 1,000, and
/// Akka uses 200.
const WINDOW: usize = 100;

impl Tuning {
    /// Returns the minimum standard deviation. Without it, the first late heartbeat on a steady
    /// network would exceed any threshold. Akka's `min-std-deviation` is also a tenth of its
    /// default interval.
    fn deviation_min(&self) -> Time {
        Time::us(self.interval.as_us() / 10)
    }

    /// Returns the resolution of a process's clock.
    #[must_use]
    pub fn tick(&self) -> Time {
        Time::us((self.interval.as_us() / super::monitor::TICKS).max(1))
    }
}

/// The statistics that one method keeps about one sender.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Estimate {
    /// No statistics.
    Nothing,
    /// The mean gap and its deviation.
    Gaps(RttEstimator),
    /// The number of false suspicions.
    FalseSuspicions(u32),
    /// The latest gaps.
    Window(Window),
}

impl Estimate {
    /// Creates an estimate without any samples.
    #[must_use]
    pub fn new(method: Method) -> Self {
        match method {
            Method::Fixed | Method::Swim => Self::Nothing,
            Method::Adaptive => Self::Gaps(RttEstimator::new()),
            Method::Additive => Self::FalseSuspicions(0),
            Method::Normal | Method::Exponential => Self::Window(Window::default()),
        }
    }

    /// Records the time between two consecutive heartbeats. Very long gaps are ignored.
    pub fn record_gap(&mut self, tuning: &Tuning, gap: Time) {
        if gap.as_us() > GAP_MAX * tuning.interval.as_us() {
            return;
        }
        match self {
            Self::Gaps(rtt) => rtt.sample(gap),
            Self::Window(window) => window.push(gap),
            Self::Nothing | Self::FalseSuspicions(_) => {}
        }
    }

    /// Records that a suspicion was wrong.
    pub fn record_false_suspicion(&mut self) {
        if let Self::FalseSuspicions(count) = self {
            *count += 1;
        }
    }

    /// Returns the time to wait after a heartbeat before suspecting its sender.
    #[must_use]
    pub fn timeout(&self, method: Method, tuning: &Tuning) -> Time {
        match self {
            Self::Nothing => tuning.timeout,
            Self::Gaps(rtt) => rtt.bound(tuning.tick()).unwrap_or(tuning.timeout),
            Self::FalseSuspicions(count) => {
                tuning.timeout + Time::us(tuning.interval.as_us() * u64::from(*count))
            }
            Self::Window(window) => {
                let (mean, deviation) = window.fit(tuning);
                if method == Method::Normal {
                    let z = i128::from(z_milli(tuning.phi_milli));
                    let excess = i128::from(deviation.as_us()) * z / 1_000;
                    Time::us((i128::from(mean.as_us()) + excess).max(0) as u64)
                } else {
                    // Solving -log10 e^(-t / mean) = phi gives t = mean * phi * ln 10.
                    let factor_micro = u128::from(tuning.phi_milli) * LN_10_MICRO / 1_000;
                    Time::us((u128::from(mean.as_us()) * factor_micro / 1_000_000) as u64)
                }
            }
        }
    }

    /// Returns the suspicion level at `elapsed` after the last heartbeat, in thousandths of the
    /// threshold. For a timeout, the level is the elapsed fraction. For phi accrual, it is phi
    /// relative to its threshold.
    #[must_use]
    pub fn level_milli(&self, method: Method, tuning: &Tuning, elapsed: Time) -> u32 {
        let share = match (self, method) {
            (Self::Window(window), Method::Normal) => {
                let (mean, deviation) = window.fit(tuning);
                let excess = elapsed.as_us() as i64 - mean.as_us() as i64;
                let z = excess.saturating_mul(1_000) / deviation.as_us().max(1) as i64;
                u64::from(phi_milli(z)) * 1_000 / u64::from(tuning.phi_milli.max(1))
            }
            // The exponential phi is linear in time, so it too is the elapsed fraction.
            _ => elapsed.as_us() * 1_000 / self.timeout(method, tuning).as_us().max(1),
        };
        share.min(u64::from(u32::MAX)) as u32
    }
}

/// ln 10, in millionths.
const LN_10_MICRO: u128 = 2_302_585;

// Gaps are capped, and their squares scaled down, so that a window's sum of squares fits 64 bits.
const STORED_GAP_MAX_US: u64 = (1 << 30) - 1;
const SQUARE_SHIFT: u32 = 8;

/// The latest gaps between heartbeats, in microseconds.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Window {
    gaps: Vec<u32>,
    /// The index of the gap to overwrite once the window is full.
    oldest: u16,
    sum: u64,
    sum_of_squares: u64,
}

impl Window {
    fn push(&mut self, gap: Time) {
        let gap = gap.as_us().min(STORED_GAP_MAX_US) as u32;
        let square = |gap: u32| (u64::from(gap) * u64::from(gap)) >> SQUARE_SHIFT;
        if self.gaps.len() < WINDOW {
            self.gaps.push(gap);
        } else {
            let old = std::mem::replace(&mut self.gaps[usize::from(self.oldest)], gap);
            self.oldest = (self.oldest + 1) % WINDOW as u16;
            self.sum -= u64::from(old);
            self.sum_of_squares -= square(old);
        }
        self.sum += u64::from(gap);
        self.sum_of_squares += square(gap);
        debug_assert!(
            self.gaps.len() <= WINDOW && self.sum >= u64::from(gap),
            "the sums match the window"
        );
    }

    /// Returns the mean and standard deviation of the gaps. With fewer than two samples, it returns
    /// the heartbeat interval and a quarter of that interval, as Akka does.
    #[must_use]
    pub fn fit(&self, tuning: &Tuning) -> (Time, Time) {
        let count = self.gaps.len() as u64;
        if count < 2 {
            return (tuning.interval, Time::us(tuning.interval.as_us() / 4));
        }
        let mean = self.sum / count;
        let mean_square = u128::from(self.sum_of_squares / count) << SQUARE_SHIFT;
        let variance = mean_square.saturating_sub(u128::from(mean) * u128::from(mean)) as u64;
        (Time::us(mean), Time::us(variance.isqrt()).max(tuning.deviation_min()))
    }
}

/// Pairs of phi and z, both in thousandths. A normal variable exceeds its mean by z standard
/// deviations with probability 10^-phi. Far below the mean, that probability is nearly 1, so phi is
/// nearly 0.
const PHI_TO_Z: [(u32, i64); 45] = [
    (0, -3_000),
    (3, -2_463),
    (10, -2_000),
    (20, -1_695),
    (50, -1_233),
    (100, -822),
    (150, -547),
    (200, -334),
    (250, -157),
    (300, -3),
    (350, 134),
    (400, 258),
    (450, 372),
    (500, 478),
    (1_000, 1_282),
    (1_500, 1_857),
    (2_000, 2_326),
    (2_500, 2_730),
    (3_000, 3_090),
    (3_500, 3_417),
    (4_000, 3_719),
    (4_500, 4_000),
    (5_000, 4_265),
    (5_500, 4_515),
    (6_000, 4_753),
    (6_500, 4_981),
    (7_000, 5_199),
    (7_500, 5_409),
    (8_000, 5_612),
    (8_500, 5_808),
    (9_000, 5_998),
    (9_500, 6_182),
    (10_000, 6_361),
    (10_500, 6_536),
    (11_000, 6_706),
    (11_500, 6_872),
    (12_000, 7_034),
    (12_500, 7_193),
    (13_000, 7_349),
    (13_500, 7_501),
    (14_000, 7_651),
    (14_500, 7_797),
    (15_000, 7_941),
    (15_500, 8_083),
    (16_000, 8_222),
];

/// Converts phi to standard deviations above the mean, both in thousandths, by linear interpolation
/// in a table.
#[must_use]
pub fn z_milli(phi: u32) -> i64 {
    let ((low_phi, low_z), (high_phi, high_z)) = bracketing_rows(|(row_phi, _)| *row_phi <= phi);
    let phi_offset = i64::from(phi.min(high_phi) - low_phi);
    low_z + (high_z - low_z) * phi_offset / i64::from(high_phi - low_phi)
}

/// Converts standard deviations above the mean to phi, both in thousandths. This is the inverse of
/// [`z_milli`].
#[must_use]
pub fn phi_milli(z: i64) -> u32 {
    let ((low_phi, low_z), (high_phi, high_z)) = bracketing_rows(|(_, row_z)| *row_z <= z);
    let z_offset = (z.min(high_z) - low_z).max(0);
    let phi_offset = z_offset * i64::from(high_phi - low_phi) / (high_z - low_z);
    low_phi + phi_offset as u32
}

/// Returns the two adjacent table rows at which `below` changes from true to false, clamped to the
/// ends of the table.
fn bracketing_rows(below: impl FnMut(&(u32, i64)) -> bool) -> ((u32, i64), (u32, i64)) {
    let index = PHI_TO_Z.partition_point(below).max(1).min(PHI_TO_Z.len() - 1);
    (PHI_TO_Z[index - 1], PHI_TO_Z[index])
}
