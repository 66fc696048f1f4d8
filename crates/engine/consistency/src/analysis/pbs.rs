//! Probabilistically bounded staleness: the probability that a read from a quorum store misses the
//! last write.
//!
//! The model follows P. Bailis et al. (PVLDB 5(8), 2012). There are N replicas. A read waits for R
//! responses and a write waits for W acknowledgements. The model has a single write, no read repair
//! and no failures. The caller samples the delays.

/// The number of replicas, and the sizes of the read and write quorums.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct QuorumSizes {
    /// The number of replicas.
    pub n: u32,
    /// The number of responses that a read waits for.
    pub r: u32,
    /// The number of acknowledgements that a write waits for.
    pub w: u32,
}

impl QuorumSizes {
    /// Returns the probability that a read misses all of the last `versions` writes, if each write
    /// stays on the W replicas that acknowledged it. This is an upper bound for a store that keeps
    /// propagating writes.
    #[must_use]
    pub fn stale_probability(self, versions: u32) -> f64 {
        let Self { n, r, w } = self;
        // Each replica that the read draws must be one of the N - W that lack the write.
        let lacks_write = |drawn| f64::from((n - w).saturating_sub(drawn)) / f64::from(n - drawn);
        let misses_one_write: f64 = (0..r).map(lacks_write).product();
        (0..versions).map(|_| misses_one_write).product()
    }
}

/// The one-way delays between one replica and the coordinators of a write and a read, in
/// milliseconds. The paper calls them W, A, R and S.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct ReplicaDelays {
    /// The delay of the write request to the replica.
    pub write: f64,
    /// The delay of the write's acknowledgement.
    pub acknowledge: f64,
    /// The delay of the read request to the replica.
    pub read: f64,
    /// The delay of the read's response.
    pub respond: f64,
}

/// The results of a Monte Carlo simulation. Each trial is one write followed by one read.
#[derive(Clone, Debug, PartialEq)]
pub struct Trials {
    /// For each trial, the shortest wait after the write completes that lets the read see it, in
    /// ascending order.
    fresh_after: Vec<f32>,
    /// The latencies of the reads and of the writes, each in ascending order.
    reads: Vec<f32>,
    writes: Vec<f32>,
}

impl Trials {
    /// Runs `count` trials, which must be at least 1. For each trial, `draw` fills in the delays of
    /// all replicas.
    pub fn run(
        sizes: QuorumSizes,
        count: usize,
        draw: &mut dyn FnMut(&mut [ReplicaDelays]),
    ) -> Self {
        let (r, w) = (sizes.r as usize, sizes.w as usize);
        let mut replicas = vec![ReplicaDelays::default(); sizes.n as usize];
        let (mut fresh_after, mut reads, mut writes) =
            (Vec::with_capacity(count), Vec::with_capacity(count), Vec::with_capacity(count));
        for _ in 0..count {
            draw(&mut replicas);
            let write_latency =
                select_quorum(&mut replicas, w, |delays| delays.write + delays.acknowledge);
            writes.push(write_latency as f32);
            reads.push(select_quorum(&mut replicas, r, |delays| delays.read + delays.respond) as f32);
            // The read quorum is now at the front. One of its replicas returns the write if the
            // write reached it before the read did.
            let needed =
                replicas[..r].iter().map(|delays| delays.write - write_latency - delays.read);
            fresh_after.push(needed.fold(f64::INFINITY, f64::min).max(0.0) as f32);
        }
        let [fresh_after, reads, writes] = [fresh_after, reads, writes].map(radix_sorted);
        Self { fresh_after, reads, writes }
    }

    /// Returns the fraction of reads that see the write if they begin `after_ms` milliseconds after
    /// it completes.
    #[must_use]
    pub fn fresh_probability(&self, after_ms: f64) -> f64 {
        let fresh = self.fresh_after.partition_point(|&needed| f64::from(needed) <= after_ms);
        fresh as f64 / self.fresh_after.len() as f64
    }

    /// Returns the t-visibility in milliseconds: the time after a write completes at which the
    /// fraction `share` of reads see it.
    #[must_use]
    pub fn t_visibility(&self, share: f64) -> f64 {
        percentile(&self.fresh_after, share)
    }

    /// Returns the latency in milliseconds that the fraction `share` of reads do not exceed.
    #[must_use]
    pub fn read_latency(&self, share: f64) -> f64 {
        percentile(&self.reads, share)
    }

    /// Returns the latency in milliseconds that the fraction `share` of writes do not exceed.
    #[must_use]
    pub fn write_latency(&self, share: f64) -> f64 {
        percentile(&self.writes, share)
    }
}

/// Moves the `size` replicas with the smallest keys to the front, and returns the largest of those
/// keys.
fn select_quorum(
    replicas: &mut [ReplicaDelays],
    size: usize,
    key: impl Fn(&ReplicaDelays) -> f64,
) -> f64 {
    debug_assert!(0 < size && size <= replicas.len(), "a quorum has 1 to n replicas");
    for index in 0..size {
        let least = (index + 1..replicas.len()).fold(index, |least, other| {
            if key(&replicas[other]) < key(&replicas[least]) { other } else { least }
        });
        replicas.swap(index, least);
    }
    key(&replicas[size - 1])
}

/// Sorts non-negative floats with an LSD radix sort on their bits, which order as the values do.
/// For lists of this size it takes a tenth of the time of heapsort.
fn radix_sorted(mut list: Vec<f32>) -> Vec<f32> {
    const DIGIT_BITS: usize = 11;
    const RADIX: usize = 1 << DIGIT_BITS;
    for shift in [0, DIGIT_BITS, 2 * DIGIT_BITS] {
        let digit = |ms: f32| (ms.to_bits() as usize >> shift) & (RADIX - 1);
        let mut starts = [0; RADIX + 1];
        list.iter().for_each(|&ms| starts[digit(ms) + 1] += 1);
        for index in 1..RADIX {
            starts[index] += starts[index - 1];
        }
        let mut next = vec![0.0; list.len()];
        for &ms in &list {
            next[starts[digit(ms)]] = ms;
            starts[digit(ms)] += 1;
        }
        list = next;
    }
    debug_assert!(list.is_sorted(), "delays are at least 0");
    list
}

fn percentile(sorted: &[f32], share: f64) -> f64 {
    let nearest = libm::ceil(share * sorted.len() as f64) as usize;
    sorted[nearest.clamp(1, sorted.len()) - 1].into()
}

/// A latency distribution fitted to measurements of a production store (table 3 of the paper).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LatencyFit {
    /// LinkedIn's Voldemort on solid-state disks.
    LnkdSsd,
    /// LinkedIn's Voldemort on spinning disks.
    LnkdDisk,
    /// Yammer's Riak. The paper's text gives 3.35 as the tail index of writes, but only 3.5, the
    /// value in the authors' code, reproduces their results.
    Ymmr,
    /// LinkedIn's spinning disks in data centers that are 75 ms apart in each direction, with
    /// clients in every data center.
    Wan,
}

/// A mixture of a Pareto distribution, with weight `share`, and an exponential distribution.
#[derive(Clone, Copy)]
struct Mixture {
    share: f64,
    scale_ms: f64,
    shape: f64,
    rate: f64,
}

const fn mixture(share: f64, scale_ms: f64, shape: f64, rate: f64) -> Mixture {
    Mixture { share, scale_ms, shape, rate }
}

const SSD: Mixture = mixture(0.9122, 0.235, 10.0, 1.66);
const DISK: Mixture = mixture(0.38, 1.05, 1.51, 0.183);
const YMMR_WRITE: Mixture = mixture(0.939, 3.0, 3.5, 0.0028);
const YMMR_REST: Mixture = mixture(0.982, 1.5, 3.8, 0.0217);

impl Mixture {
    /// Maps `unit`, which is uniform in (0, 1], to a delay in milliseconds.
    fn delay_ms(self, unit: f64) -> f64 {
        if unit <= self.share {
            self.scale_ms * libm::pow(unit / self.share, -1.0 / self.shape)
        } else {
            -libm::log((unit - self.share) / (1.0 - self.share)) / self.rate
        }
    }
}

/// The number of equally likely values in a table of delays.
const TABLE_LEN: usize = 1 << TABLE_BITS;
const TABLE_BITS: u32 = 16;

/// The one-way delay between two data centers of [`LatencyFit::Wan`].
const WAN_DELAY_MS: f64 = 75.0;

/// A sampler for the delays of a [`LatencyFit`].
pub struct DelaySampler {
    fit: LatencyFit,
    /// The table of delays for write requests.
    write: Vec<f64>,
    /// The table of delays for the other three messages.
    rest: Vec<f64>,
}

impl DelaySampler {
    /// Precomputes the delays of a fit, so that each sample is a table lookup.
    #[must_use]
    pub fn new(fit: LatencyFit) -> Self {
        let (write, rest) = match fit {
            LatencyFit::LnkdSsd => (SSD, SSD),
            LatencyFit::LnkdDisk | LatencyFit::Wan => (DISK, SSD),
            LatencyFit::Ymmr => (YMMR_WRITE, YMMR_REST),
        };
        let [write, rest] = [write, rest].map(|mixture| {
            (0..TABLE_LEN)
                .map(|index| mixture.delay_ms((index as f64 + 0.5) / TABLE_LEN as f64))
                .collect()
        });
        Self { fit, write, rest }
    }

    /// Samples the delays of all replicas for one trial. `bits` must return 32 uniformly random
    /// bits.
    pub fn draw(&self, replicas: &mut [ReplicaDelays], bits: &mut dyn FnMut() -> u32) {
        let mut draw = |table: &[f64]| table[(bits() >> (u32::BITS - TABLE_BITS)) as usize];
        for replica in &mut *replicas {
            let write = draw(&self.write);
            let [acknowledge, read, respond] = [(); 3].map(|()| draw(&self.rest));
            *replica = ReplicaDelays { write, acknowledge, read, respond };
        }
        if self.fit == LatencyFit::Wan {
            // Each replica has its own data center, and each client is in a random one.
            let [writer, reader] = [(); 2].map(|()| bits() as usize % replicas.len());
            for (data_center, replica) in replicas.iter_mut().enumerate() {
                let wan_delay = |client| if data_center == client { 0.0 } else { WAN_DELAY_MS };
                replica.write += wan_delay(writer);
                replica.acknowledge += wan_delay(writer);
                replica.read += wan_delay(reader);
                replica.respond += wan_delay(reader);
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use rand_core::{Rng, SeedableRng};
    use rand_pcg::Pcg32;

    const COUNT: usize = 200_000;

    fn trials(fit: LatencyFit, n: u32, r: u32, w: u32) -> Trials {
        let mut rng = Pcg32::seed_from_u64(1);
        let (delays, sizes) = (DelaySampler::new(fit), QuorumSizes { n, r, w });
        Trials::run(sizes, COUNT, &mut |replicas| delays.draw(replicas, &mut || rng.next_u32()))
    }

    /// Returns true if the fraction `found` matches the published `percent` within four standard
    /// errors plus the rounding error of the published figure.
    fn matches_percent(found: f64, percent: f64) -> bool {
        let share = percent / 100.0;
        (found - share).abs() < 4.0 * (share * (1.0 - share) / COUNT as f64).sqrt() + 0.0006
    }

    #[test]
    fn staleness_is_the_probability_of_disjoint_quorums() {
        for (n, r, w, expected) in [
            (3, 1, 1, 2.0 / 3.0),
            (3, 1, 2, 1.0 / 3.0),
            (3, 2, 1, 1.0 / 3.0),
            (5, 2, 2, 0.3),
            (5, 3, 2, 0.1),
        ] {
            assert!(
                (QuorumSizes { n, r, w }.stale_probability(1) - expected).abs() < 1e-12,
                "{n} {r} {w}"
            );
        }
        let twice = QuorumSizes { n: 3, r: 1, w: 1 }.stale_probability(2);
        assert!((twice - 4.0 / 9.0).abs() < 1e-12);
        assert!(QuorumSizes { n: 3, r: 2, w: 2 }.stale_probability(1) < 1e-12);
    }

    #[test]
    #[ignore = "slow: cargo xtask test"]
    fn reads_are_as_fresh_as_published() {
        use LatencyFit::{LnkdDisk, LnkdSsd, Wan, Ymmr};
        for (fit, n, r, w, percent) in [
            (LnkdSsd, 3, 1, 1, 97.35),
            (LnkdDisk, 3, 1, 1, 43.66),
            (Ymmr, 3, 1, 1, 89.28),
            (Wan, 3, 1, 1, 33.4),
            (LnkdSsd, 3, 1, 2, 97.8),
            (LnkdDisk, 3, 1, 2, 71.3),
            (Ymmr, 3, 1, 2, 92.0),
            (Wan, 3, 1, 2, 99.96),
            (LnkdSsd, 3, 2, 1, 99.94),
            (LnkdDisk, 3, 2, 1, 76.3),
            (Ymmr, 3, 2, 1, 99.1),
            (Wan, 3, 2, 1, 85.8),
            (LnkdDisk, 2, 1, 1, 57.65),
            (LnkdDisk, 10, 1, 1, 21.0),
            (LnkdDisk, 3, 2, 2, 100.0),
        ] {
            let found = trials(fit, n, r, w).fresh_probability(0.0);
            assert!(matches_percent(found, percent), "{fit:?} {n} {r} {w}: {found}");
        }
        assert!(matches_percent(trials(LnkdDisk, 3, 1, 1).fresh_probability(10.0), 92.6));
    }

    #[test]
    #[ignore = "slow: cargo xtask test"]
    fn latencies_and_visibility_are_as_published() {
        use LatencyFit::{LnkdDisk, LnkdSsd, Wan, Ymmr};
        let near =
            |found: f64, ms: f64| assert!((found / ms - 1.0).abs() < 0.06, "{found}, not {ms}");
        let disk = trials(LnkdDisk, 3, 1, 1);
        assert!(
            disk.t_visibility(0.99) < 45.5
                && disk.fresh_probability(disk.t_visibility(0.99)) >= 0.99
        );
        for (fit, r, w, read, write) in [
            (LnkdSsd, 1, 1, 0.66, 0.66),
            (LnkdDisk, 1, 1, 0.66, 10.99),
            (Ymmr, 1, 1, 5.58, 10.83),
            (Wan, 1, 1, 3.4, 55.12),
            (LnkdSsd, 2, 2, 1.62, 1.64),
            (LnkdDisk, 2, 2, 1.64, 20.96),
            (Ymmr, 2, 2, 33.2, 428.0),
            (Wan, 2, 2, 151.0, 168.0),
        ] {
            let found = trials(fit, 3, r, w);
            near(found.read_latency(0.999), read);
            near(found.write_latency(0.999), write);
        }
        // The paper's t-visibility at 99.9% for R = 2 or W = 2.
        for (fit, r, w, ms) in [
            (LnkdSsd, 1, 2, 1.79),
            (LnkdDisk, 1, 2, 43.3),
            (Ymmr, 1, 2, 1352.0),
            (LnkdDisk, 2, 1, 13.6),
            (Ymmr, 2, 1, 202.0),
            (Wan, 2, 1, 30.2),
        ] {
            let fresh = trials(fit, 3, r, w).fresh_probability(ms);
            assert!((0.9984..0.9996).contains(&fresh), "{fit:?} {r} {w}: {fresh}");
        }
        // The paper's t-visibility at 99.9% for R = W = 1.
        for (fit, ms) in [(LnkdSsd, 1.85), (LnkdDisk, 45.5), (Ymmr, 1364.0), (Wan, 113.0)] {
            let fresh = trials(fit, 3, 1, 1).fresh_probability(ms);
            assert!((0.9984..0.9993).contains(&fresh), "{fit:?}: {fresh}");
        }
    }
}
