//! A discrete-event simulation of every request to the busy server.
//!
//! The general simulator keeps a timer and a message record for each request, and its clients have
//! one request in progress. An overloaded server has thousands of outstanding requests, so this
//! system has its own small event loop. Messages take no time, except during an outage.

use super::change::{CLIENTS, Change, SERVER};
use super::params::{ClientBreaker, Load, Overflow, QueueOrder, Service};
use super::sample::{self, Conditions, INTERVAL, Sample, Total};
use figure::fingerprint::ObservedEvent;
use figure::{Fingerprint, LogLine};
use machine::{Ratio, Time};
use protocols::store::modes::Mode;
use protocols::store::modes::breaker::{Breaker, Policy, RetryBudget};
use sim::{Input, Rng};
use std::cmp::Reverse;
use std::collections::{BinaryHeap, VecDeque};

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
    /// The lines of the event log.
    pub log: Vec<LogLine>,
    /// The fingerprint of the attempts and the results.
    pub fingerprint: Fingerprint,
    /// The number of events so far.
    pub events: u64,

    state: Sample,
    next_input: usize,
    /// The start and the end of the scheduled outage, or `Time::MAX` once they have passed.
    outage: [Time; 2],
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
    /// The clients' timers. The number is twice an attempt's id for its timeout, and one more for
    /// the end of the backoff that follows it.
    timers: BinaryHeap<Reverse<(Time, u64)>>,
    budget: RetryBudget,
    breaker: Breaker,
    breaker_changes: u32,
    /// The time at which the open breaker becomes half-open, or `Time::MAX`.
    breaker_trial: Time,
}

impl Simulation {
    /// Starts a run, and takes the sample at time zero.
    pub fn new(params: &Load, seed: u64, inputs: Vec<Input>) -> Self {
        let mut seeds = Rng::new(seed);
        let mut state = Sample::default();
        state.conditions =
            Conditions { load: params.load, capacity: params.capacity, outage: false, down: false };
        let start = if params.outage == Time::ZERO { Time::MAX } else { params.outage_start };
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
            outage: [start, start + params.outage],
            delayed: Vec::new(),
            arrival_rng: Rng::new(seeds.bits()),
            service_rng: Rng::new(seeds.bits()),
            jitter_rng: Rng::new(seeds.bits()),
            client_rng: Rng::new(seeds.bits()),
            queue: VecDeque::new(),
            service_end: Time::MAX,
            next_request: Time::MAX,
            attempts: Vec::new(),
            timers: BinaryHeap::new(),
            budget: RetryBudget::default(),
            breaker: Breaker::new(Mode::Target),
            breaker_changes: 0,
            breaker_trial: Time::MAX,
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
            (self.outage[0].min(self.outage[1]), Self::apply_scheduled_outage),
            (input.map_or(Time::MAX, |input| input.at), Self::apply_input),
            (self.breaker_trial, |simulation| simulation.set_breaker(Mode::Recovery)),
            (self.service_end, Self::finish_service),
            (self.timers.peek().map_or(Time::MAX, |timer| timer.0.0), Self::fire_timer),
            (self.next_request, Self::start_request),
            (INTERVAL * self.samples.len() as u64, Self::take_sample),
        ];
        // The earliest event is next. The order of the list breaks ties.
        let (at, handle) = events.into_iter().fold(events[0], |a, b| if b.0 < a.0 { b } else { a });
        self.state.add(Total::QueueTime, self.queue.len() as u64 * (at - self.now()).as_us());
        self.state.at = at;
        self.events += 1;
        handle(self);
    }

    fn now(&self) -> Time {
        self.state.at
    }

    fn log_event(&mut self, text: &str) {
        self.log.push(LogLine::new(self.now(), text));
    }

    fn take_sample(&mut self) {
        let was_failing = self.samples.last().is_some_and(Sample::is_failing);
        self.state.queued = self.queue.len() as u64;
        self.samples.push(self.state);
        let rate = |total| sample::rate(&self.samples, total);
        // With many retries, no request may succeed for a long time before a client gives up.
        // While a population's backlog drains, the queue is short before any answer is in time.
        let is_draining = was_failing && self.params.population > 0;
        let is_stalled = rate(Total::Succeeded) <= 0.0
            && rate(Total::Sent) > 0.0
            && (is_draining
                || !self.state.conditions.is_reachable()
                || self.state.has_backlog(&self.params));
        // A pause in the load does not end a failure, because no request succeeds during it.
        let is_failing = rate(Total::Failed) * 9.0 > rate(Total::Succeeded)
            || is_stalled
            || was_failing && self.state.conditions.load == 0;
        if is_failing {
            self.state.last_failing = Some(self.now());
            let last = self.samples.len() - 1;
            self.samples[last] = self.state;
        }
        match (was_failing, is_failing) {
            (false, true) => self.log_event("requests start to fail"),
            (true, false) => self.log_event("requests succeed again"),
            _ => {}
        }
    }

    fn apply_scheduled_outage(&mut self) {
        let starts = self.outage[0] != Time::MAX;
        self.outage[usize::from(!starts)] = Time::MAX;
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
        match change {
            Change::Outage(true) => self.log_event("the outage starts"),
            Change::Outage(false) => {
                self.log_event("the outage ends, and the delayed messages arrive");
                for message in std::mem::take(&mut self.delayed) {
                    self.transmit(message);
                }
            }
            Change::Down(true) => {
                self.log_event("the server crashes and loses its queue");
                self.queue.clear();
                self.service_end = Time::MAX;
            }
            Change::Down(false) => self.log_event("the server restarts"),
            Change::Load(load) => {
                self.log_event(&format!("the load changes to {load} requests/s"));
                self.schedule_request();
            }
            Change::Capacity(capacity) => {
                self.log_event(&format!("the capacity changes to {capacity} requests/s"));
            }
        }
        true
    }

    fn transmit(&mut self, message: Message) {
        match message {
            _ if self.state.conditions.outage => self.delayed.push(message),
            Message::Request(_) if self.state.conditions.down => {}
            Message::Request(id) => self.enqueue(id),
            Message::Answer(id) => self.end_attempt(id, true),
        }
    }

    fn enqueue(&mut self, id: AttemptId) {
        self.state.add(Total::Arrived, 1);
        if self.queue.len() as u64 >= self.params.queue {
            self.state.add(Total::Rejected, 1);
            self.queue.push_back(id);
            let discarded = match self.params.order {
                QueueOrder::Oldest => self.queue.pop_back(),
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
            self.queue.rotate_right(1);
        }
        let uncontended = mean_interval(self.state.conditions.capacity);
        let mean =
            uncontended + self.params.contention.of(uncontended * (self.queue.len() as u64 - 1));
        self.service_end = self.now()
            + match self.params.service {
                Service::Exponential => self.service_rng.exponential(mean),
                Service::Constant => mean,
            };
    }

    fn finish_service(&mut self) {
        self.service_end = Time::MAX;
        let Some(id) = self.queue.pop_front() else { return };
        self.state.add(Total::Served, 1);
        if !self.queue.is_empty() {
            self.start_service();
        }
        self.transmit(Message::Answer(id));
    }

    fn schedule_request(&mut self) {
        self.next_request = match self.state.conditions.load {
            0 => Time::MAX,
            load => self.now() + self.arrival_rng.exponential(mean_interval(load)),
        };
    }

    fn start_request(&mut self) {
        self.schedule_request();
        // In a fixed population, the turn goes to a random client, which skips it if it is busy.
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
        if self.policy().is_some_and(|policy| !self.breaker.allow_call(policy)) {
            self.state.add(Total::Stopped, 1);
            return self.give_up();
        }
        let (id, breaker_changes) = (self.attempts.len() as AttemptId, self.breaker_changes);
        self.attempts.push(Attempt { start, retries, breaker_changes, is_awaited: true });
        self.timers.push(Reverse((self.now() + self.params.timeout, u64::from(id) * 2)));
        self.state.add(Total::Sent, 1);
        self.fingerprint.add(self.now(), ObservedEvent::Sent { from: CLIENTS, to: SERVER });
        self.transmit(Message::Request(id));
    }

    fn fire_timer(&mut self) {
        let Some(Reverse((_, timer))) = self.timers.pop() else { return };
        let id = (timer / 2) as AttemptId;
        if timer.is_multiple_of(2) {
            self.end_attempt(id, false);
        } else {
            let Attempt { start, retries, .. } = self.attempts[id as usize];
            self.send(start, retries + 1);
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
        if let Some(policy) = self.policy().filter(|_| is_current) {
            let mode =
                self.breaker.record_result(((now.as_us() / 1_000_000) as u32, success), policy);
            self.set_breaker(mode);
        }
        if success {
            self.state.add(Total::Succeeded, 1);
            self.state.add(Total::ResponseTime, (now - attempt.start).as_us());
            self.fingerprint.add(now, ObservedEvent::Written { client: CLIENTS });
        } else if u64::from(attempt.retries) >= self.params.retries {
            self.give_up();
        } else if self.params.budget != Ratio::ONE && !self.budget.spend() {
            self.state.add(Total::OverBudget, 1);
            self.give_up();
        } else {
            let full = self.params.full_backoff(attempt.retries.into());
            let delay = self.jitter_rng.time(&(full - self.params.jitter.of(full)..=full));
            self.timers.push(Reverse((now + delay, u64::from(id) * 2 + 1)));
        }
    }

    fn give_up(&mut self) {
        self.state.add(Total::Failed, 1);
        self.fingerprint.add(self.now(), ObservedEvent::Unknown { client: CLIENTS });
    }

    fn policy(&self) -> Option<Policy> {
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
        self.state.breaker_open = mode != Mode::Target;
        let open_duration =
            self.policy().filter(|_| mode == Mode::Minority).map(|policy| policy.open_duration);
        self.breaker_trial = self.now() + open_duration.unwrap_or(Time::MAX);
        self.log_event(match mode {
            Mode::Target => "the circuit breaker closes",
            Mode::Minority => "the circuit breaker opens",
            Mode::Recovery => "the circuit breaker is half-open",
        });
    }
}

/// Returns the mean time between events at a positive rate, given in thousandths per second.
fn mean_interval(rate: u64) -> Time {
    Time::us(1_000_000_000 / rate)
}
