//! The state of the busy server at one time, and the rates that follow from consecutive samples.

use super::params::Load;
use machine::{Ratio, Time};

/// The time between two samples.
pub const INTERVAL: Time = Time::ms(100);
/// The number of intervals in one second, which is the time over which a rate is measured.
pub const SAMPLES_PER_SECOND: usize = 10;

/// The conditions that interventions can change.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub struct Conditions {
    /// The rate of new requests, in thousandths per second.
    pub load: u64,
    /// The server's capacity, in thousandths of a request per second.
    pub capacity: u64,
    /// True during a network outage.
    pub outage: bool,
    /// True while the server has crashed.
    pub down: bool,
}

impl Conditions {
    /// Returns true if requests can reach the server.
    pub fn is_reachable(self) -> bool {
        !self.outage && !self.down
    }
}

/// A running total. A request has one attempt, plus one for each retry.
#[derive(Clone, Copy)]
pub enum Total {
    /// New requests.
    Requests,
    /// Attempts that the clients sent.
    Sent,
    /// Retries that the clients sent.
    Retried,
    /// Attempts whose client stopped waiting.
    TimedOut,
    /// Answers that arrived after their client's timeout.
    Late,
    /// Requests that were answered in time.
    Succeeded,
    /// Requests that the clients gave up.
    Failed,
    /// Attempts that reached the server.
    Arrived,
    /// Attempts that found the queue full.
    Rejected,
    /// Attempts that the server finished.
    Served,
    /// Attempts that the circuit breaker stopped.
    Stopped,
    /// Retries that the budget did not allow.
    OverBudget,
    /// The response times of the successful requests, in microseconds.
    ResponseTime,
    /// The integral of the queue length over time, in request-microseconds.
    QueueTime,
}

/// The state of a run at one time.
#[derive(Clone, Copy, Default)]
pub struct Sample {
    /// The time of the sample.
    pub at: Time,
    /// The load, the capacity and the faults.
    pub conditions: Conditions,
    /// The number of requests at the server.
    pub queued: u64,
    /// The number of unfinished requests whose first attempt has failed.
    pub retrying: u64,
    /// True if the circuit breaker is open or half-open.
    pub breaker_open: bool,
    /// The last time at which the server became reachable again.
    pub outage_end: Option<Time>,
    /// The time of the last sample at which requests were failing.
    pub last_failing: Option<Time>,
    /// One entry for each variant of [`Total`], of which `QueueTime` is the last.
    totals: [u64; Total::QueueTime as usize + 1],
}

impl Sample {
    /// Returns a total since the start of the run.
    pub fn total(&self, total: Total) -> u64 {
        self.totals[total as usize]
    }

    /// Increases a total.
    pub fn add(&mut self, total: Total, amount: u64) {
        self.totals[total as usize] += amount;
    }

    /// Returns true if more than a tenth of the requests that ended in the last second failed, or
    /// if an outage or a backlog let none succeed. The simulation decides this when it takes the
    /// sample.
    pub fn is_failing(&self) -> bool {
        self.last_failing == Some(self.at)
    }

    /// Returns the number of requests that have neither succeeded nor been given up.
    pub fn unfinished(&self) -> u64 {
        self.total(Total::Requests) - self.total(Total::Succeeded) - self.total(Total::Failed)
    }

    /// Returns true if many clients are still retrying: more than start a request in one second,
    /// or more than a tenth of a fixed population. Backoff hides them from the rates.
    pub fn has_many_retrying(&self, params: &Load) -> bool {
        self.retrying as f64 > per_second(self.conditions.load)
            || (params.has_fixed_population() && self.retrying * 10 > params.population)
    }

    /// Returns true if a request behind the whole queue would wait for longer than the timeout.
    pub fn has_backlog(&self, params: &Load) -> bool {
        self.queued as f64 > self.longest_timely_queue(params)
    }

    /// Returns the steady queue length at which the wait in order of arrival equals the timeout.
    pub fn longest_timely_queue(&self, params: &Load) -> f64 {
        let served = per_second(self.conditions.capacity) * params.timeout.as_s_f64();
        if params.contention == Ratio::ZERO {
            return served;
        }
        // Each of the n - 1 waiting requests lengthens the service time by the share c. The length
        // n therefore solves the quadratic equation n * (1 + c * (n - 1)) = served.
        let c = params.contention.as_f64();
        (((1.0 - c) * (1.0 - c) + 4.0 * c * served).sqrt() - (1.0 - c)) / (2.0 * c)
    }
}

/// Converts a rate from thousandths per second.
pub fn per_second(thousandths: u64) -> f64 {
    thousandths as f64 / 1e3
}

/// Returns the increase of a total per second, over the last second of the non-empty `samples`.
pub fn rate(samples: &[Sample], total: Total) -> f64 {
    let last = samples.len() - 1;
    let (from, to) = (&samples[last.saturating_sub(SAMPLES_PER_SECOND)], &samples[last]);
    (to.total(total) - from.total(total)) as f64 / (to.at - from.at).max(INTERVAL).as_s_f64()
}

/// Returns true if a total has increased in the last second of the non-empty `samples`.
pub fn has_recent(samples: &[Sample], total: Total) -> bool {
    rate(samples, total) > 0.0
}

/// Returns the capacity that contention leaves, in requests per second, at the mean queue length
/// over the last second of the non-empty `samples`.
pub fn effective_capacity(samples: &[Sample], params: &Load) -> f64 {
    let recent = &samples[samples.len().saturating_sub(SAMPLES_PER_SECOND)..];
    // One of the queued requests is in service.
    let waiting: u64 = recent.iter().map(|sample| sample.queued.saturating_sub(1)).sum();
    let slowdown = 1.0 + params.contention.as_f64() * waiting as f64 / recent.len() as f64;
    per_second(samples[samples.len() - 1].conditions.capacity) / slowdown
}

/// Returns true if contention has taken more than half of the capacity.
pub fn has_collapsed(samples: &[Sample], params: &Load) -> bool {
    let nominal = per_second(samples[samples.len() - 1].conditions.capacity);
    effective_capacity(samples, params) < nominal / 2.0
}

/// Returns true if the new requests alone reach the capacity.
pub fn is_overloaded(samples: &[Sample], params: &Load) -> bool {
    offered_load(samples, params) >= effective_capacity(samples, params)
}

/// Returns the mean rate of new requests per second, at the last of the non-empty `samples`.
pub fn offered_load(samples: &[Sample], params: &Load) -> f64 {
    match params.has_fixed_population() {
        // Busy clients start no requests, so the actual rate is below the nominal load.
        true => rate(samples, Total::Requests),
        false => per_second(samples[samples.len() - 1].conditions.load),
    }
}
