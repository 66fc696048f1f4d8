//! The probability distribution of the time that a sequence of messages takes.
//!
//! That time is a fixed *floor* plus a random *wait*, and is infinite if a message is lost. A year
//! has millions of renewals, so the table must be accurate far into the tail, where sampling is not.
//! All times are in microseconds.

use figure::metric::us;
use sim::Delay;

/// The number of steps between the shortest and the longest wait in a table.
const STEPS: u32 = 256;

/// The distribution of the time until the last message of a sequence arrives.
#[derive(Clone)]
pub struct Transit {
    floor: f64,
    /// Ascending waits from zero, each with the probability of a longer wait.
    table: Vec<(f64, f64)>,
}

impl Transit {
    /// Returns the distribution for one message. Its table has room for a sequence of four.
    pub fn of_message(delay: Delay, loss: f64) -> Self {
        // `tail` and `longest` count in units of `spread`. A higher `exponent` makes the steps
        // finer near zero.
        let tabulate = |floor, spread: f64, (longest, exponent), tail: &dyn Fn(f64) -> f64| {
            let row = |step| {
                let wait = longest * libm::pow(f64::from(step) / f64::from(STEPS), exponent);
                (wait * spread, loss + (1.0 - loss) * tail(wait))
            };
            let table =
                if spread > 0.0 { (0..=STEPS).map(row).collect() } else { vec![(0.0, loss)] };
            Self { floor: us(floor), table }
        };
        match delay {
            Delay::Fixed(time) => Self { floor: us(time), table: vec![(0.0, loss)] },
            Delay::Uniform(low, high) => {
                tabulate(low, us(high - low), (4.0_f64, 1.0), &|wait| (1.0 - wait).max(0.0))
            }
            Delay::Exponential { floor, mean } => {
                tabulate(floor, us(mean), (48.0, 2.0), &|wait| libm::exp(-wait))
            }
            Delay::LogNormal { floor, median, sigma_milli } => {
                let scale = f64::from(sigma_milli) / 1e3 * std::f64::consts::SQRT_2;
                let tail = |wait| libm::erfc(libm::log(wait) / scale) / 2.0;
                tabulate(floor, us(median), (3_000.0, 4.0), &tail)
            }
        }
    }

    /// Returns the shortest possible time.
    pub fn floor(&self) -> f64 {
        self.floor
    }

    /// Returns the probability that the sequence is lost, or takes longer than `deadline`.
    pub fn misses(&self, deadline: f64) -> f64 {
        let wait = deadline - self.floor;
        let next = self.table.partition_point(|(listed, _)| *listed <= wait);
        match (self.table[..next].last(), self.table.get(next)) {
            (None, _) => 1.0,
            (Some((_, lost)), None) => *lost,
            (Some((from, high)), Some((to, low))) => {
                high + (low - high) * (wait - from) / (to - from)
            }
        }
    }

    /// Returns the mean of `value` over the times of arrival. A sequence that misses `deadline`
    /// counts as zero.
    pub fn mean_until(&self, deadline: f64, value: impl Fn(f64) -> f64) -> f64 {
        let earlier = self.table.iter().map(|(wait, tail)| (self.floor + wait, *tail));
        let rows = earlier.take_while(|(time, _)| *time < deadline);
        let (mut sum, mut from, mut high) = (0.0, self.floor, 1.0);
        for (to, low) in rows.chain([(deadline, self.misses(deadline))]) {
            if low < high {
                sum += (high - low) * value(f64::midpoint(from, to));
            }
            (from, high) = (to, low);
        }
        sum
    }

    /// Returns the distribution for this sequence followed by another on the same network.
    pub fn then(&self, next: &Self) -> Self {
        let floor = self.floor + next.floor;
        let row = |&(wait, _): &(f64, f64)| {
            // Either both parts exceed half of the wait, or one is short and the other exceeds the
            // rest. Summing only over the short part uses the finest steps of the tables.
            let half = |part: &Self| part.floor + wait / 2.0;
            let one_long = |short: &Self, long: &Self| {
                short.mean_until(half(short), |time| long.misses(floor + wait - time))
            };
            let both_long = self.misses(half(self)) * next.misses(half(next));
            (wait, both_long + one_long(self, next) + one_long(next, self))
        };
        Self { floor, table: self.table.iter().map(row).collect() }
    }

    /// Returns the distribution if a further share of the sequences fails.
    pub fn with_loss(&self, loss: f64) -> Self {
        let table = self.table.iter().map(|(wait, tail)| (*wait, loss + (1.0 - loss) * tail));
        Self { floor: self.floor, table: table.collect() }
    }

    /// Returns the probability that this sequence, if it arrives, overtakes `other`.
    pub fn overtakes(&self, other: &Self) -> f64 {
        let arrives = 1.0 - self.misses(f64::INFINITY);
        if arrives > 0.0 {
            self.mean_until(f64::INFINITY, |at| other.misses(at)) / arrives
        } else {
            0.0
        }
    }

    /// Returns the distribution for a node that runs this sequence with each of its peers, and
    /// waits for a majority of all `nodes`, including itself.
    pub fn majority(&self, nodes: u64) -> Self {
        let peers = (nodes - 1) as f64;
        let row = |&(wait, misses): &(f64, f64)| {
            // Sums the binomial probabilities of too few answers. `combinations` is `peers` choose
            // `count`.
            let (mut combinations, mut too_few) = (1.0, 0.0);
            for count in (0..nodes / 2).map(|count| count as f64) {
                too_few += combinations
                    * libm::pow(1.0 - misses, count)
                    * libm::pow(misses, peers - count);
                combinations *= (peers - count) / (count + 1.0);
            }
            (wait, too_few)
        };
        Self { floor: self.floor, table: self.table.iter().map(row).collect() }
    }
}
