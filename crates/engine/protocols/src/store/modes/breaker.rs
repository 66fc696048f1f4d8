//! A chain of services between the clients and a server, each with a circuit breaker.
//!
//! The design follows Nygard, "Release It!" (2007, section 5.2). When too many calls fail, a
//! breaker opens, and the service refuses requests immediately. After a delay the breaker allows
//! trial calls, and closes if they succeed. A breaker sees only its own calls. It therefore detects
//! a failure later than the server does, and each further service adds to the delay.
//!
//! The outermost service also limits the number of calls in flight and the fraction of retries
//! (Beyer et al. 2016, "Site Reliability Engineering", chapter 21).

use super::Mode;
use crate::store::client::OpId;
use machine::{Ratio, Time};

// A breaker reports its state as a `Mode`, like the server behind it.
const CLOSED: Mode = Mode::Target;
const OPEN: Mode = Mode::Minority;
const HALF_OPEN: Mode = Mode::Recovery;

/// The conditions under which a circuit breaker opens and closes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Policy {
    /// The minimum number of recorded calls before the breaker can open.
    pub min_calls: u8,
    /// The length of the sliding window in seconds. With `None`, the window is the last `min_calls`
    /// calls.
    pub seconds: Option<u8>,
    /// The percentage of failed calls at which the breaker opens.
    pub percent: u8,
    /// The time for which the breaker stays open.
    pub open_duration: Time,
    /// The number of trial calls in the half-open state. The same failure percentage applies to
    /// them.
    pub trials: u8,
    /// The amount by which `min_calls` grows with each service further from the server.
    pub stagger: u8,
}

impl Policy {
    /// The defaults of Hystrix 1.5 (`HystrixCommandProperties`).
    pub const HYSTRIX: Self = Self {
        min_calls: 20,
        seconds: Some(10),
        percent: 50,
        open_duration: Time::s(5),
        trials: 1,
        stagger: 0,
    };
    /// The defaults of resilience4j 2 (`CircuitBreakerConfig`).
    pub const RESILIENCE4J: Self = Self {
        min_calls: 100,
        seconds: None,
        percent: 50,
        open_duration: Time::s(60),
        trials: 10,
        stagger: 0,
    };

    /// Creates a policy that opens after `min_calls` consecutive failures and stays open for
    /// `open_duration`.
    #[must_use]
    pub fn consecutive_failures(min_calls: u8, open_duration: Time) -> Self {
        Self { min_calls, seconds: None, percent: 100, open_duration, trials: 1, stagger: 1 }
    }
}

/// The configuration of the services in front of each server.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CallerConfig {
    /// The number of services in the chain.
    pub count: u8,
    /// The policy of their circuit breakers.
    pub policy: Policy,
    /// The maximum number of calls in flight, or 0 for no limit.
    pub max_in_flight: u8,
    /// The retry budget as a fraction of first attempts, or `None` for no limit.
    pub budget: Option<Ratio>,
}

/// The result of passing a call through the chain of services.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CallOutcome {
    /// A first attempt reaches the server.
    Passed,
    /// A retry reaches the server.
    Retried,
    /// An open circuit breaker stops the call.
    Stopped,
    /// The call is shed because too many calls are in flight.
    Shed,
    /// The call is a retry, and the retry budget is exhausted.
    OverBudget,
}

impl CallOutcome {
    /// Returns a description for readers, as a verb phrase whose subject is the server.
    #[must_use]
    pub fn description(self) -> &'static str {
        match self {
            Self::Passed => "takes a call",
            Self::Retried => "takes a retry",
            Self::Stopped => "gets no call: a breaker is open",
            Self::Shed => "sheds a call: too many are in flight",
            Self::OverBudget => "rejects a retry: the budget is spent",
        }
    }
}

/// The largest number of saved retries. A long healthy period must not pay for a retry storm.
const SAVED_MAX: u32 = 10;

/// The retries that first attempts have earned, in millionths of a retry.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct RetryBudget(u32);

impl RetryBudget {
    /// Adds the share of a retry that one first attempt earns.
    pub fn earn(&mut self, share: Ratio) {
        self.0 = (self.0 + share.as_ppm()).min(SAVED_MAX * Ratio::ONE.as_ppm());
    }

    /// Pays for one retry. Returns false if the budget is too small.
    pub fn spend(&mut self) -> bool {
        let remaining = self.0.checked_sub(Ratio::ONE.as_ppm());
        self.0 = remaining.unwrap_or(self.0);
        remaining.is_some()
    }
}

/// A circuit breaker.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Breaker {
    mode: Mode,
    /// The sliding window: a bucket for each second if it is time-based, or else for each call.
    window: Vec<Bucket>,
    /// The number of trial calls allowed so far.
    trials: u8,
}

/// Calls that ended in the same second.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Bucket {
    second: u32,
    calls: usize,
    failed: usize,
}

impl Breaker {
    /// Creates a breaker in this state, with an empty window.
    #[must_use]
    pub fn new(mode: Mode) -> Self {
        Self { mode, window: Vec::new(), trials: 0 }
    }

    /// Returns the state. `Target` means closed, `Minority` open and `Recovery` half-open.
    #[must_use]
    pub fn mode(&self) -> Mode {
        self.mode
    }

    /// Returns true if the breaker allows a call, and counts the call if it is a trial.
    pub fn allow_call(&mut self, policy: Policy) -> bool {
        debug_assert!(self.trials <= policy.trials);
        let is_trial = self.mode == HALF_OPEN && self.trials < policy.trials;
        self.trials += u8::from(is_trial);
        is_trial || self.mode == CLOSED
    }

    /// Records the second in which a call ended and its success. Returns the state that follows.
    pub fn record_result(&mut self, (now, succeeded): (u32, bool), policy: Policy) -> Mode {
        let min_calls = usize::from(match self.mode {
            CLOSED => policy.min_calls,
            HALF_OPEN if self.trials > 0 => policy.trials,
            // No call was allowed in this state, so this one started before the breaker opened.
            _ => return self.mode,
        });
        let failed = usize::from(!succeeded);
        match self.window.last_mut() {
            Some(last) if policy.seconds.is_some() && last.second == now => {
                last.calls += 1;
                last.failed += failed;
            }
            _ => self.window.push(Bucket { second: now, calls: 1, failed }),
        }
        // Drops the oldest buckets, by count or by age.
        let is_too_long = |window: &[Bucket]| match policy.seconds {
            Some(span) => now - window[0].second >= span.into(),
            None => window.len() > min_calls,
        };
        while is_too_long(&self.window) {
            self.window.remove(0);
        }
        debug_assert!(!self.window.is_empty(), "the last call counts");
        let calls: usize = self.window.iter().map(|bucket| bucket.calls).sum();
        let failures: usize = self.window.iter().map(|bucket| bucket.failed).sum();
        if calls < min_calls {
            self.mode
        } else if failures * 100 >= calls * usize::from(policy.percent) {
            OPEN
        } else {
            CLOSED
        }
    }
}

/// The state of the services in front of one server, and the calls that have reached the server.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Chain {
    /// The breakers, starting with the one next to the server.
    breakers: Vec<Breaker>,
    in_flight: Vec<OpId>,
    /// The last request of each client.
    last_requests: Vec<OpId>,
    budget: RetryBudget,
    /// The seconds since the server started. They are counted only for time-based windows.
    pub second: u32,
}

/// A callback that receives the index and the new mode of each service that changes its mode.
pub(super) type ModeCallback<'a> = dyn FnMut(u8, Mode) + 'a;

impl Chain {
    pub fn new(callers: CallerConfig) -> Self {
        let breakers = (0..callers.count).map(|_| Breaker::new(CLOSED)).collect();
        Self { breakers, ..Self::default() }
    }

    /// Passes a client's call through the chain, starting at the outermost service.
    pub fn call(
        &mut self,
        id: OpId,
        callers: CallerConfig,
        on_change: &mut ModeCallback,
    ) -> CallOutcome {
        // An unfinished earlier call of this client counts as a failure.
        if let Some(abandoned) =
            self.in_flight.iter().copied().find(|call| call.client == id.client)
        {
            self.end_call(abandoned, false, callers, on_change);
        }
        debug_assert!(
            self.in_flight.iter().all(|call| call.client != id.client),
            "at most one call per client"
        );
        let outcome = self.admit(id, callers);
        if matches!(outcome, CallOutcome::Shed | CallOutcome::OverBudget) {
            return outcome;
        }
        if let Some(index) =
            self.breakers.iter_mut().rposition(|breaker| !breaker.allow_call(callers.policy))
        {
            // The services further out let the call through, and see the rejection as a failure.
            self.record_result(index + 1, false, callers, on_change);
            return CallOutcome::Stopped;
        }
        self.in_flight.push(id);
        outcome
    }

    /// Checks a call against the limit on calls in flight and against the retry budget.
    fn admit(&mut self, id: OpId, callers: CallerConfig) -> CallOutcome {
        let is_retry = self.last_requests.contains(&id);
        self.last_requests.retain(|last| last.client != id.client);
        self.last_requests.push(id);
        if callers.max_in_flight > 0 && self.in_flight.len() >= callers.max_in_flight.into() {
            return CallOutcome::Shed;
        }
        match callers.budget {
            Some(share) if !is_retry => self.budget.earn(share),
            Some(_) if !self.budget.spend() => return CallOutcome::OverBudget,
            _ => {}
        }
        if is_retry { CallOutcome::Retried } else { CallOutcome::Passed }
    }

    /// Records the result of a call that reached the server.
    pub fn end_call(
        &mut self,
        id: OpId,
        succeeded: bool,
        callers: CallerConfig,
        on_change: &mut ModeCallback,
    ) {
        let Some(index) = self.in_flight.iter().position(|call| *call == id) else { return };
        self.in_flight.swap_remove(index);
        self.record_result(0, succeeded, callers, on_change);
    }

    /// Moves a breaker from open to half-open.
    pub fn half_open(&mut self, service: u8, on_change: &mut ModeCallback) {
        let breaker = &mut self.breakers[usize::from(service)];
        debug_assert_eq!(breaker.mode, OPEN, "only time ends the open state");
        breaker.mode = HALF_OPEN;
        on_change(service, HALF_OPEN);
    }

    /// Records a call's result in the breakers from index `from` outward.
    fn record_result(
        &mut self,
        from: usize,
        succeeded: bool,
        callers: CallerConfig,
        on_change: &mut ModeCallback,
    ) {
        for (service, breaker) in (0..).zip(&mut self.breakers).skip(from) {
            let min_calls = callers.policy.min_calls + service * callers.policy.stagger;
            let mode = breaker
                .record_result((self.second, succeeded), Policy { min_calls, ..callers.policy });
            if mode != breaker.mode {
                *breaker = Breaker::new(mode);
                on_change(service, mode);
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the mode after `count` calls that end in the same second with the same result.
    fn mode_after(breaker: &mut Breaker, count: usize, call: (u32, bool), policy: Policy) -> Mode {
        (0..count).fold(breaker.mode, |_, _| breaker.record_result(call, policy))
    }

    #[test]
    fn hystrix_opens_at_half_of_twenty_calls_within_ten_seconds() {
        for (second, mode) in [(9, OPEN), (10, CLOSED)] {
            let mut breaker = Breaker::new(CLOSED);
            assert_eq!(mode_after(&mut breaker, 10, (0, false), Policy::HYSTRIX), CLOSED);
            assert_eq!(mode_after(&mut breaker, 9, (0, true), Policy::HYSTRIX), CLOSED);
            assert_eq!(mode_after(&mut breaker, 1, (second, true), Policy::HYSTRIX), mode);
        }
    }

    #[test]
    fn resilience4j_evaluates_the_last_hundred_calls_and_then_ten_trials() {
        let (mut breaker, policy) = (Breaker::new(CLOSED), Policy::RESILIENCE4J);
        mode_after(&mut breaker, 500, (0, true), policy);
        assert_eq!(mode_after(&mut breaker, 49, (0, false), policy), CLOSED);
        assert_eq!(mode_after(&mut breaker, 1, (0, false), policy), OPEN);
        for (failed, mode) in [(4, CLOSED), (5, OPEN)] {
            let mut breaker = Breaker::new(HALF_OPEN);
            assert_eq!((0..20).filter(|_| breaker.allow_call(policy)).count(), 10);
            assert_eq!(mode_after(&mut breaker, failed, (0, false), policy), HALF_OPEN);
            assert_eq!(mode_after(&mut breaker, 10 - failed, (0, true), policy), mode);
        }
    }
}
