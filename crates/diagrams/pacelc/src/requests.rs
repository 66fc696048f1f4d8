//! The requests of one run, sorted by the branch of the decision tree that each took.
//!
//! The tree has one branch for requests that start during a partition, and one for requests that
//! start on a healthy network. Each leaf shows a [`Tally`] of its branch.
//!
//! A client sends nothing while it waits, so the total under-represents the clients that a partition
//! cuts off (coordinated omission). A tally therefore also counts the minority side alone.

use super::random_faults::RandomFault;
use figure::Measurement;
use machine::{NodeId, NodeSet, Time};
use protocols::store::client::Op;
use store_kit::client_median::client_median;
use store_kit::cluster::param_groups::Clients;
use store_kit::cluster::{ClientOperation, Record};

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
            let request = record.request(op, ended);
            let failure = request.blamed().map(|(_, it)| it);
            let (home, sides) =
                (request.attempts().next()?.server, &record.connectivity_at(op.invoked).components);
            let servers = sides.iter().copied().fold(NodeSet::default(), NodeSet::union).len();
            let partitioned = phase == Phase::Partitioned;
            let is_counted = phase != Phase::Recovering;
            is_counted.then_some(Request {
                client: op.id.client,
                ended,
                latency: ended - op.invoked,
                partitioned,
                is_cut_off: sides.iter().any(|it| it.contains(home) && 2 * it.len() <= servers),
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
    latency: Time,
    /// True if the request started during a partition.
    partitioned: bool,
    /// True if it started at a replica on a minority side.
    is_cut_off: bool,
    outcome: Outcome,
    /// The random fault that made the request fail. Only results name it, so it is not encoded.
    fault: Option<RandomFault>,
}

// The layout of the second integer of an encoded request.
const OUTCOME_MASK: u64 = 0b0111;
const PARTITIONED_FLAG: u64 = 0b1000;
const CUT_OFF_FLAG: u64 = 0b1_0000;
const CLIENT_SHIFT: u32 = 5;
const LATENCY_SHIFT: u32 = CLIENT_SHIFT + u8::BITS;

impl Request {
    /// Converts the request to two integers. The second packs the latency, the client, two bits
    /// for the partition and three bits for the outcome.
    pub fn encode(self) -> [u64; 2] {
        let flags = (u64::from(self.partitioned) * PARTITIONED_FLAG)
            | (u64::from(self.is_cut_off) * CUT_OFF_FLAG);
        let client = u64::from(self.client.0) << CLIENT_SHIFT;
        [
            self.ended.as_us(),
            (self.latency.as_us() << LATENCY_SHIFT) | client | flags | self.outcome as u64,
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
            is_cut_off: packed & CUT_OFF_FLAG != 0,
            outcome: outcomes[(packed & OUTCOME_MASK) as usize],
            fault: None,
        }
    }
}

/// The number of requests with some outcome, and the number of those that could have had it.
#[derive(Clone, Copy, Debug, Default)]
pub struct Share {
    pub part: usize,
    pub whole: usize,
}

impl Share {
    /// Words the shares of the minority and of the majority side, if both sides have had requests.
    pub fn of_both(sides: [Self; 2]) -> Option<[Measurement; 2]> {
        let has_both = sides.iter().all(|side| side.whole > 0);
        has_both.then(|| sides.map(|side| Measurement::count(side.part, side.whole)))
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
    /// The failed requests on the minority side, and on the majority side.
    pub failed_by_side: [Share; 2],
    /// The stale reads on the minority side, and on the majority side.
    pub stale_by_side: [Share; 2],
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
        let (mut failed_by_side, mut stale_by_side) = <([Share; 2], [Share; 2])>::default();
        for request in counted() {
            let (side, outcome) = (usize::from(!request.is_cut_off), request.outcome);
            let (failed, stale) = (&mut failed_by_side[side], &mut stale_by_side[side]);
            failed.whole += 1;
            failed.part +=
                usize::from(matches!(outcome, Outcome::FailedWrite | Outcome::FailedRead));
            stale.whole += usize::from(matches!(outcome, Outcome::FreshRead | Outcome::StaleRead));
            stale.part += usize::from(outcome == Outcome::StaleRead);
        }
        let total =
            |[first, second]: [Share; 2]| (first.part + second.part, first.whole + second.whole);
        let ((failed, requests), (stale, reads)) = (total(failed_by_side), total(stale_by_side));
        let latencies = counted().filter_map(|it| match it.outcome {
            Outcome::FreshRead | Outcome::StaleRead => Some((it.latency, it.client.index())),
            Outcome::FailedRead => Some((NO_ANSWER, it.client.index())),
            Outcome::Written | Outcome::FailedWrite => None,
        });
        let median = client_median(latencies.collect());
        let median_fails = median == Some(NO_ANSWER);
        let median_read = if median_fails { Some(clients.timeout) } else { median };
        let median_read = median_read.filter(|_| reads > 0);
        Self {
            requests,
            failed,
            reads,
            stale,
            median_read,
            median_fails,
            failed_by_side,
            stale_by_side,
            fault: counted().filter_map(|it| it.fault).reduce(RandomFault::and),
        }
    }

    /// Returns true if too many requests have failed for the typical read to stand for all.
    pub fn omits_many(self) -> bool {
        self.failed * 100 > self.requests * NEGLIGIBLE_PERCENT
    }

    /// Returns true if there are requests, and none of them has succeeded.
    pub fn have_all_failed(self) -> bool {
        self.requests > 0 && self.failed == self.requests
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
