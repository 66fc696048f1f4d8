//! The requests of one run, sorted by the branch of the decision tree that each took.
//!
//! The tree has one branch for requests that start during a partition, and one for requests that
//! start on a healthy network. Each leaf shows a [`Tally`] of its branch.

use super::random_faults::RandomFault;
use figure::Measurement;
use machine::{NodeId, Time};
use protocols::store::client::Op;
use sim::LossReason;
use store_kit::client_median::client_median;
use store_kit::cluster::param_groups::{Clients, Pace};
use store_kit::cluster::{Circumstance, ClientOperation, Record};

/// The index of the branch that requests take during a partition.
pub const PARTITIONED: usize = 0;

/// The index of the branch without a partition.
pub const HEALTHY: usize = 1;

/// The latency by which a failed read is ranked, so that it is slower than every answer.
pub const NO_ANSWER: Time = Time::MAX;

/// The state of the network when a request starts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Phase {
    /// No link is cut.
    Healthy,
    /// At least one link is cut.
    Partitioned,
    /// The partition has healed, but the replicas have not converged yet.
    Recovering,
}

/// The times at which the phase of a run changes.
#[derive(Default)]
pub struct Phases(Vec<(Time, Phase)>);

impl Phases {
    /// Reads the phases from a run's record.
    pub fn of(record: &Record) -> Self {
        let mut changes = Vec::new();
        for change in &record.connectivity_changes {
            let heal = record.heals.iter().find(|(healed, _)| *healed == change.at);
            match heal {
                _ if change.is_partitioned => changes.push((change.at, Phase::Partitioned)),
                Some(&(healed, converged)) => {
                    changes.push((healed, Phase::Recovering));
                    changes.extend(converged.map(|at| (at, Phase::Healthy)));
                }
                None => {}
            }
        }
        Self(changes)
    }

    /// Returns the phase at a time.
    pub fn at(&self, time: Time) -> Phase {
        self.0.iter().rfind(|(start, _)| *start <= time).map_or(Phase::Healthy, |&(_, phase)| phase)
    }

    /// Returns the index of the branch that a request takes if it starts at `time`.
    pub fn branch(&self, time: Time) -> usize {
        usize::from(self.at(time) != Phase::Partitioned)
    }

    /// Returns the start of the phase that contains a time.
    pub fn start(&self, time: Time) -> Time {
        self.0.iter().rfind(|(start, _)| *start <= time).map_or(Time::ZERO, |&(start, _)| start)
    }

    /// Returns the start and the end of the last partition, in a run that lasts until `end`.
    pub fn last_partition(&self, end: Time) -> Option<(Time, Time)> {
        let index =
            self.0.iter().rposition(|(at, phase)| *phase == Phase::Partitioned && *at < end)?;
        Some((self.0[index].0, self.0.get(index + 1).map_or(end, |(at, _)| end.min(*at))))
    }

    /// Returns the finished requests that count for a leaf. Requests that start during a recovery
    /// do not count.
    pub fn requests(&self, record: &Record, operations: &[ClientOperation]) -> Vec<Request> {
        let request = |op: &ClientOperation| {
            let (ended, phase) = (op.ended?, self.at(op.invoked));
            let outcome = match op.op {
                Op::Write(..) if !op.answered_by(ended) => Outcome::FailedWrite,
                Op::Read(_) if !op.answered_by(ended) => Outcome::FailedRead,
                Op::Write(..) => Outcome::Written,
                Op::Read(_) if op.stale.is_some() => Outcome::StaleRead,
                Op::Read(_) => Outcome::FreshRead,
            };
            let failure = record.request(op, ended).blamed().map(|(_, it)| it);
            let circumstance = failure.map(|it| it.circumstance);
            let is_unlucky =
                matches!(circumstance, Some(Circumstance::Lost(_, LossReason::Random)));
            let latency = if is_unlucky { Time::ZERO } else { ended - op.invoked };
            let partitioned = phase == Phase::Partitioned;
            let is_counted = phase != Phase::Recovering;
            is_counted.then_some(Request {
                client: op.id.client,
                ended,
                latency,
                partitioned,
                outcome,
                fault: failure.and_then(|it| RandomFault::of(record, it)),
            })
        };
        operations.iter().filter_map(request).collect()
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Outcome {
    FailedWrite,
    FailedRead,
    Written,
    FreshRead,
    StaleRead,
}

/// A finished request.
#[derive(Clone, Copy, Debug)]
pub struct Request {
    client: NodeId,
    ended: Time,
    /// Zero for a request that was lost at random, because those that it held up would not have
    /// shared its outcome.
    latency: Time,
    /// True if the request started during a partition.
    partitioned: bool,
    outcome: Outcome,
    /// The random fault that made the request fail. Only results name it, so it is not encoded.
    fault: Option<RandomFault>,
}

// The layout of the second integer of an encoded request.
const OUTCOME_MASK: u64 = 0b0111;
const PARTITIONED_FLAG: u64 = 0b1000;
const CLIENT_SHIFT: u32 = 4;
const LATENCY_SHIFT: u32 = CLIENT_SHIFT + u8::BITS;

impl Request {
    /// Converts the request to two integers. The second packs the latency, the client, one bit
    /// for the partition and three bits for the outcome.
    pub fn encode(self) -> [u64; 2] {
        let flag = if self.partitioned { PARTITIONED_FLAG } else { 0 };
        let client = u64::from(self.client.0) << CLIENT_SHIFT;
        [
            self.ended.as_us(),
            (self.latency.as_us() << LATENCY_SHIFT) | client | flag | self.outcome as u64,
        ]
    }

    /// Reverses [`Request::encode`].
    pub fn decode([ended, packed]: [u64; 2]) -> Self {
        use Outcome::{FailedRead, FailedWrite, FreshRead, StaleRead, Written};
        let outcomes = [FailedWrite, FailedRead, Written, FreshRead, StaleRead];
        Self {
            client: NodeId((packed >> CLIENT_SHIFT) as u8),
            ended: Time::us(ended),
            latency: Time::us(packed >> LATENCY_SHIFT),
            partitioned: packed & PARTITIONED_FLAG != 0,
            outcome: outcomes[(packed & OUTCOME_MASK) as usize],
            fault: None,
        }
    }
}

/// The outcomes of the requests on one branch of the tree.
#[derive(Clone, Copy, Debug, Default)]
pub struct Tally {
    /// The number of finished requests.
    pub requests: usize,
    /// The number of requests that were refused or timed out.
    pub failed: usize,
    /// The number of successful reads.
    pub reads: usize,
    /// The number of reads that returned a stale value.
    pub stale: usize,
    /// The median latency of the reads, with the same weight for every client, if any read has
    /// succeeded. A failed read counts as its timeout.
    pub median_read: Option<Time>,
    /// True if the median read has failed.
    pub median_fails: bool,
    /// The fraction of requests that failed, corrected for waiting clients.
    pub failure_rate: f64,
    /// The fraction of reads that were stale, corrected for waiting clients.
    pub stale_rate: f64,
    /// True if the requests are manual, so that they are only counted.
    is_scripted: bool,
    /// The random faults behind the failed requests.
    pub fault: Option<RandomFault>,
}

/// The share of failed requests up to which other numbers do not mention them. Even on a healthy
/// network, the requests that a partition interrupts fail.
const NEGLIGIBLE_PERCENT: usize = 5;

impl Tally {
    /// Counts the requests that had ended by `now`, either those that started during a partition or
    /// those that started on a healthy network.
    pub fn of(requests: &[Request], partitioned: bool, now: Time, clients: &Clients) -> Self {
        let counted =
            || requests.iter().filter(|it| it.partitioned == partitioned && it.ended <= now);
        let reads =
            || counted().filter(|it| matches!(it.outcome, Outcome::FreshRead | Outcome::StaleRead));
        let failures = [Outcome::FailedWrite, Outcome::FailedRead];
        let (requests, failed, failure_rate) = count(&mut counted(), &failures, clients);
        let (reads, stale, stale_rate) = count(&mut reads(), &[Outcome::StaleRead], clients);
        let latencies = counted().filter_map(|it| match it.outcome {
            Outcome::FreshRead | Outcome::StaleRead => Some((it.latency, it.client.index())),
            Outcome::FailedRead => Some((NO_ANSWER, it.client.index())),
            Outcome::Written | Outcome::FailedWrite => None,
        });
        let median = client_median(latencies.collect());
        let median_fails = median == Some(NO_ANSWER);
        let median_read = if median_fails { Some(clients.timeout) } else { median };
        let median_read = median_read.filter(|_| reads > 0);
        let is_scripted = clients.pace == Pace::Manual;
        Self {
            requests,
            failed,
            reads,
            stale,
            median_read,
            median_fails,
            failure_rate,
            stale_rate,
            is_scripted,
            fault: counted().filter_map(|it| it.fault).reduce(RandomFault::and),
        }
    }

    /// Returns true if so many requests have failed that the share of stale reads must say so.
    /// Failed reads have no value, so faults can improve that share.
    pub fn omits_many(self) -> bool {
        self.failed * 100 > self.requests * NEGLIGIBLE_PERCENT
    }

    /// Returns true if there are requests, and none of them has succeeded.
    pub fn have_all_failed(self) -> bool {
        self.requests > 0 && self.failed == self.requests
    }

    /// Returns true if a share of `whole` requests is a weighted percentage, and not a count.
    pub fn is_weighted(self, whole: usize) -> bool {
        whole >= SAMPLE_MIN && !self.is_scripted
    }

    /// Returns `part` of `whole` requests as a count, or else as their weighted `rate`.
    pub fn share(self, part: usize, whole: usize, rate: f64) -> Measurement {
        match self.is_weighted(whole) {
            // No weight can change a share of zero.
            true if part == 0 => Measurement::share(0.0),
            true => Measurement::share(rate).weighted_by_time(),
            false => Measurement::count(part, whole),
        }
    }

    /// Returns the latency of the typical read.
    pub fn typical_read(self) -> Measurement {
        match self.median_read {
            _ if self.median_fails => Measurement::Failed,
            Some(median) => Measurement::duration(median),
            None => Measurement::Unfinished,
        }
    }
}

/// Returns the number of requests, the number that had one of `outcomes`, and their fraction.
///
/// A client sends nothing while it waits, so a plain fraction would under-represent the clients and
/// the periods that a fault hits hardest (coordinated omission). A request therefore also stands for
/// those that it has held up, and all clients have the same weight. Manual requests and a small
/// sample are only counted.
fn count(
    requests: &mut dyn Iterator<Item = &Request>,
    outcomes: &[Outcome],
    clients: &Clients,
) -> (usize, usize, f64) {
    let per_second = clients.rate as f64 / params::rate(1) as f64;
    let (mut part, mut whole, mut weights) = (0, 0, Vec::<[f64; 2]>::new());
    for request in requests {
        let (client, weight) =
            (request.client.index(), 1.0 + request.latency.as_s_f64() * per_second);
        weights.resize(weights.len().max(client + 1), [0.0; 2]);
        if outcomes.contains(&request.outcome) {
            part += 1;
            weights[client][0] += weight;
        }
        whole += 1;
        weights[client][1] += weight;
    }
    if whole < SAMPLE_MIN || clients.pace == Pace::Manual {
        return (whole, part, part as f64 / whole.max(1) as f64);
    }
    weights.retain(|[_, whole]| *whole > 0.0);
    let sum: f64 = weights.iter().map(|[part, whole]| part / whole).sum();
    (whole, part, sum / weights.len() as f64)
}

/// The least number of requests from which a percentage is derived.
const SAMPLE_MIN: usize = 10;
