//! A discrete-event simulation of every request to the busy server.
//!
//! The general simulator keeps a timer and a message record for each request, and its clients have
//! one request in progress. An overloaded server has thousands of outstanding requests, so this
//! system has its own small event loop. Messages take no time, except during an outage.
//!
//! A *request* consists of one or more *attempts*. An attempt passes the clients' circuit breaker,
//! waits in the server's queue, and is served. Its client sees an answer, a rejection or a timeout,
//! and after a failure it either retries or gives up. Each source of events keeps the time of its
//! next event, and [`Simulation::step`] handles the earliest.

use super::change::{CLIENTS, Change, SERVER};
use super::event::Event;
use super::params::{ClientBreaker, Load, Overflow, QueueOrder, Service};
use super::sample::{self, Conditions, INTERVAL, Sample, Total};
use figure::Fingerprint;
use figure::fingerprint::ObservedEvent;
use machine::{Ratio, Time};
use protocols::store::modes::Mode;
use protocols::store::modes::breaker::{Breaker, Policy, RetryBudget};
use sim::{Input, Rng};
use std::cmp::Reverse;
use std::collections::{BinaryHeap, VecDeque};

/// The time of an event that is not scheduled. Adding to it has no effect, because times saturate.
const NEVER: Time = Time::MAX;

// The states of the circuit breaker, which shares its type with the replicas' modes.
const CLOSED: Mode = Mode::Target;
const OPEN: Mode = Mode::Minority;
const HALF_OPEN: Mode = Mode::Recovery;

/// An index into [`Simulation::attempts`].
type AttemptId = u32;

/// One transmission of a request.
#[derive(Clone, Copy)]
struct Attempt {
    /// The time of the request's first attempt.
    start: Time,
    /// The number of earlier attempts of the request.
    retries: u8,
    /// The number of times that the breaker had changed its state when the attempt was sent.
    breaker_changes: u32,
    /// True while the client waits for the answer.
    is_awaited: bool,
}

/// A message between the clients and the server.
#[derive(Clone, Copy)]
enum Message {
    Request(AttemptId),
    Answer(AttemptId),
}

/// The purpose of a client's timer for an attempt.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Timer {
    /// The client stops waiting for the answer.
    Timeout,
    /// The backoff after the failed attempt ends, and the client retries.
    Retry,
}

/// The complete state of a run, and its record so far.
pub struct Simulation {
    /// The parameters.
    pub params: Load,
    /// The reader's interventions in time order.
    pub inputs: Vec<Input>,
    /// The interventions that changed nothing.
    pub ineffective: Vec<Input>,
    /// One sample for each multiple of [`INTERVAL`], starting at time zero.
    pub samples: Vec<Sample>,
    /// The events of the log.
    pub log: Vec<(Time, Event)>,
    /// The fingerprint of the attempts and the results.
    pub fingerprint: Fingerprint,
    /// The number of events so far.
    pub events: u64,

    /// The current time, conditions and totals. Each sample is a copy of this state.
    state: Sample,
    next_input: usize,
    /// The start and the end of the scheduled outage. Each becomes [`NEVER`] once it has passed.
    outage_start: Time,
    outage_end: Time,
    /// The messages that the current outage delays.
    delayed: Vec<Message>,
    /// Separate generators give a seed the same new requests under every retry policy.
    arrival_rng: Rng,
    service_rng: Rng,
    jitter_rng: Rng,
    client_rng: Rng,

    /// The requests at the server. The first is in service.
    queue: VecDeque<AttemptId>,
    service_end: Time,

    next_request: Time,
    attempts: Vec<Attempt>,
    /// The clients' timers, earliest first. A timeout stays here even if its attempt has ended.
    timers: BinaryHeap<Reverse<(Time, AttemptId, Timer)>>,
    budget: RetryBudget,
    breaker: Breaker,
    breaker_changes: u32,
    /// The time at which the open breaker becomes half-open.
    breaker_trial: Time,
}

impl Simulation {
    /// Starts a run, and takes the sample at time zero.
    pub fn new(params: &Load, seed: u64, inputs: Vec<Input>) -> Self {
        let mut seeds = Rng::new(seed);
        let mut state = Sample::default();
        state.conditions =
            Conditions { load: params.load, capacity: params.capacity, outage: false, down: false };
        let outage_start = if params.outage == Time::ZERO { NEVER } else { params.outage_start };
        let mut simulation = Self {
            params: params.clone(),
            inputs,
            ineffective: Vec::new(),
            samples: Vec::new(),
            log: Vec::new(),
            fingerprint: Fingerprint::default(),
            events: 0,
            state,
            next_input: 0,
            outage_start,
            outage_end: outage_start + params.outage,
            delayed: Vec::new(),
            arrival_rng: Rng::new(seeds.bits()),
            service_rng: Rng::new(seeds.bits()),
            jitter_rng: Rng::new(seeds.bits()),
            client_rng: Rng::new(seeds.bits()),
            queue: VecDeque::new(),
            service_end: NEVER,
            next_request: NEVER,
            attempts: Vec::new(),
            timers: BinaryHeap::new(),
            budget: RetryBudget::default(),
            breaker: Breaker::new(CLOSED),
            breaker_changes: 0,
            breaker_trial: NEVER,
        };
        simulation.schedule_request();
        while simulation.samples.is_empty() {
            simulation.step();
        }
        simulation
    }

    /// Handles the next event. A sample comes after all other events of the same time.
    pub fn step(&mut self) {
        let input = self.inputs.get(self.next_input).filter(|input| input.at <= self.params.length);
        type Handler<S> = fn(&mut S);
        let events: [(Time, Handler<Self>); 7] = [
            (self.outage_start.min(self.outage_end), Self::apply_scheduled_outage),
            (input.map_or(NEVER, |input| input.at), Self::apply_input),
            (self.breaker_trial, |simulation| simulation.set_breaker(HALF_OPEN)),
            (self.service_end, Self::finish_service),
            (self.timers.peek().map_or(NEVER, |Reverse((at, ..))| *at), Self::fire_timer),
            (self.next_request, Self::start_request),
            (INTERVAL * self.samples.len() as u64, Self::take_sample),
        ];
        // The earliest event is next. The order of the list breaks ties.
        let [(mut at, mut handle), others @ ..] = events;
        for (time, handler) in others {
            if time < at {
                (at, handle) = (time, handler);
            }
        }
        self.state.add(Total::QueueTime, self.queue.len() as u64 * (at - self.now()).as_us());
        self.state.at = at;
        self.events += 1;
        handle(self);
    }

    fn now(&self) -> Time {
        self.state.at
    }

    fn log_event(&mut self, event: Event) {
        self.log.push((self.now(), event));
    }

    /// Records a sample, and decides from the last second whether requests count as failing.
    fn take_sample(&mut self) {
        let was_failing = self.samples.last().is_some_and(Sample::is_failing);
        self.state.queued = self.queue.len() as u64;
        self.samples.push(self.state);
        let is_failing = self.is_failing(was_failing);
        if is_failing {
            // The rates needed the new sample in the list, so it is corrected afterwards.
            self.state.last_failing = Some(self.now());
            let last = self.samples.len() - 1;
            self.samples[last] = self.state;
        }
        if is_failing != was_failing {
            self.log_event(Event::Failing(is_failing));
        }
    }

    /// Returns true if requests count as failing at the latest sample.
    fn is_failing(&self, was_failing: bool) -> bool {
        let rate = |total| sample::rate(&self.samples, total);
        let over_a_tenth_failed = rate(Total::Failed) * 9.0 > rate(Total::Succeeded);
        // With many retries, no request may succeed for a long time before a client gives up. Such
        // a stall counts as a failure if it has a cause.
        let is_stalled = rate(Total::Succeeded) <= 0.0 && rate(Total::Sent) > 0.0;
        // While a population's backlog drains, the queue is short before any answer is in time.
        let is_draining = was_failing && self.params.has_fixed_population();
        let has_cause = is_draining
            || !self.state.conditions.is_reachable()
            || self.state.has_backlog(&self.params);
        // A pause in the load does not end a failure, because no request succeeds during it.
        let is_paused_failure = was_failing && self.state.conditions.load == 0;
        over_a_tenth_failed || (is_stalled && has_cause) || is_paused_failure
    }

    fn apply_scheduled_outage(&mut self) {
        let starts = self.outage_start != NEVER;
        if starts {
            self.outage_start = NEVER;
        } else {
            self.outage_end = NEVER;
        }
        self.apply(Change::Outage(starts));
    }

    fn apply_input(&mut self) {
        let input = self.inputs[self.next_input].clone();
        self.next_input += 1;
        if !Change::of(&input.intervention).is_ok_and(|change| self.apply(change)) {
            self.ineffective.push(input);
        }
    }

    /// Applies a change, and returns true if it had an effect.
    fn apply(&mut self, change: Change) -> bool {
        let before = self.state.conditions;
        let after = change.applied_to(before);
        if after == before {
            return false;
        }
        self.state.conditions = after;
        if after.is_reachable() && !before.is_reachable() {
            self.state.outage_end = Some(self.now());
        }
        self.log_event(Event::Changed(change));
        match change {
            Change::Outage(false) => {
                for message in std::mem::take(&mut self.delayed) {
                    self.transmit(message);
                }
            }
            Change::Down(true) => {
                self.queue.clear();
                self.service_end = NEVER;
            }
            Change::Load(_) => self.schedule_request(),
            Change::Outage(true) | Change::Down(false) | Change::Capacity(_) => {}
        }
        true
    }

    fn transmit(&mut self, message: Message) {
        match message {
            _ if self.state.conditions.outage => self.delayed.push(message),
            Message::Request(_) if self.state.conditions.down => {}
            Message::Request(id) => self.enqueue(id),
            Message::Answer(id) => {
                self.state.add(Total::Late, (!self.attempts[id as usize].is_awaited).into());
                self.end_attempt(id, true);
            }
        }
    }

    /// Adds an attempt to the queue. A full queue discards the attempt that it would serve last.
    fn enqueue(&mut self, id: AttemptId) {
        self.state.add(Total::Arrived, 1);
        if self.queue.len() as u64 >= self.params.queue {
            self.state.add(Total::Rejected, 1);
            self.queue.push_back(id);
            let discarded = match self.params.order {
                QueueOrder::Oldest => self.queue.pop_back(),
                // The oldest waiting attempt is right behind the attempt in service.
                QueueOrder::Newest => self.queue.remove(1),
            };
            if let (Some(id), Overflow::Reject) = (discarded, self.params.overflow) {
                self.end_attempt(id, false);
            }
            return;
        }
        self.queue.push_back(id);
        if self.queue.len() == 1 {
            self.start_service();
        }
    }

    fn start_service(&mut self) {
        if self.params.order == QueueOrder::Newest {
            // The newest attempt moves from the back to the front.
            self.queue.rotate_right(1);
        }
        let uncontended = mean_interval(self.state.conditions.capacity);
        let waiting = self.queue.len() as u64 - 1;
        let mean = uncontended + self.params.contention.of(uncontended * waiting);
        self.service_end = self.now()
            + match self.params.service {
                Service::Exponential => self.service_rng.exponential(mean),
                Service::Constant => mean,
            };
    }

    fn finish_service(&mut self) {
        self.service_end = NEVER;
        let Some(id) = self.queue.pop_front() else { return };
        self.state.add(Total::Served, 1);
        if !self.queue.is_empty() {
            self.start_service();
        }
        self.transmit(Message::Answer(id));
    }

    fn schedule_request(&mut self) {
        self.next_request = match self.state.conditions.load {
            0 => NEVER,
            load => self.now() + self.arrival_rng.exponential(mean_interval(load)),
        };
    }

    fn start_request(&mut self) {
        self.schedule_request();
        // In a fixed population, the turn goes to a random client, which skips it if it is busy.
        // Each unfinished request keeps one client busy.
        let clients = self.params.population as u32;
        if clients > 0 && u64::from(self.client_rng.below(clients)) < self.state.unfinished() {
            return;
        }
        self.state.add(Total::Requests, 1);
        self.budget.earn(self.params.budget);
        self.send(self.now(), 0);
    }

    /// Sends an attempt of the request that began at `start`, unless the breaker stops it.
    fn send(&mut self, start: Time, retries: u8) {
        if self.breaker_policy().is_some_and(|policy| !self.breaker.allow_call(policy)) {
            self.state.add(Total::Stopped, 1);
            return self.give_up(retries);
        }
        let id = self.attempts.len() as AttemptId;
        let breaker_changes = self.breaker_changes;
        self.attempts.push(Attempt { start, retries, breaker_changes, is_awaited: true });
        self.timers.push(Reverse((self.now() + self.params.timeout, id, Timer::Timeout)));
        self.state.add(Total::Sent, 1);
        self.state.add(Total::Retried, (retries > 0).into());
        self.fingerprint.add(self.now(), ObservedEvent::Sent { from: CLIENTS, to: SERVER });
        self.transmit(Message::Request(id));
    }

    fn fire_timer(&mut self) {
        let Some(Reverse((_, id, timer))) = self.timers.pop() else { return };
        match timer {
            Timer::Timeout => {
                self.state.add(Total::TimedOut, self.attempts[id as usize].is_awaited.into());
                self.end_attempt(id, false);
            }
            Timer::Retry => {
                let Attempt { start, retries, .. } = self.attempts[id as usize];
                self.send(start, retries + 1);
            }
        }
    }

    /// Handles an answer, a rejection or a timeout. Only the first of them counts.
    fn end_attempt(&mut self, id: AttemptId, success: bool) {
        let (attempt, now) = (self.attempts[id as usize], self.now());
        if !attempt.is_awaited {
            return;
        }
        self.attempts[id as usize].is_awaited = false;
        // An attempt from before the breaker opened must not count as its trial call.
        let is_current = attempt.breaker_changes == self.breaker_changes;
        if let Some(policy) = self.breaker_policy().filter(|_| is_current) {
            let second = (now.as_us() / 1_000_000) as u32;
            let mode = self.breaker.record_result((second, success), policy);
            self.set_breaker(mode);
        }
        let has_retry_budget = self.params.budget != Ratio::ONE;
        if success {
            self.end_request(Total::Succeeded, attempt.retries);
            self.state.add(Total::ResponseTime, (now - attempt.start).as_us());
            self.fingerprint.add(now, ObservedEvent::Written { client: CLIENTS });
        } else if u64::from(attempt.retries) >= self.params.retries {
            self.give_up(attempt.retries);
        } else if has_retry_budget && !self.budget.spend() {
            self.state.add(Total::OverBudget, 1);
            self.give_up(attempt.retries);
        } else {
            self.state.retrying += u64::from(attempt.retries == 0);
            let full = self.params.full_backoff(attempt.retries.into());
            let delay = self.jitter_rng.time(&(full - self.params.jitter.of(full)..=full));
            self.timers.push(Reverse((now + delay, id, Timer::Retry)));
        }
    }

    /// Counts a request that ends with this outcome after `retries` retries.
    fn end_request(&mut self, outcome: Total, retries: u8) {
        self.state.add(outcome, 1);
        self.state.retrying -= u64::from(retries > 0);
    }

    fn give_up(&mut self, retries: u8) {
        self.end_request(Total::Failed, retries);
        self.fingerprint.add(self.now(), ObservedEvent::Unknown { client: CLIENTS });
    }

    fn breaker_policy(&self) -> Option<Policy> {
        match self.params.breaker {
            ClientBreaker::None => None,
            ClientBreaker::Hystrix => Some(Policy::HYSTRIX),
            ClientBreaker::Resilience4j => Some(Policy::RESILIENCE4J),
        }
    }

    fn set_breaker(&mut self, mode: Mode) {
        if mode == self.breaker.mode() {
            return;
        }
        self.breaker = Breaker::new(mode);
        self.breaker_changes += 1;
        self.state.breaker_open = mode != CLOSED;
        let open_duration =
            self.breaker_policy().filter(|_| mode == OPEN).map(|policy| policy.open_duration);
        self.breaker_trial = self.now() + open_duration.unwrap_or(NEVER);
        self.log_event(Event::Breaker(mode));
    }
}

/// Returns the mean time between events at a positive rate, given in thousandths per second.
fn mean_interval(rate: u64) -> Time {
    Time::us(1_000_000_000 / rate)
}
