//! One discrete-event simulation. It picks the order of the steps, and [`World`] checks them.

use super::Network;
use crate::protocol::Protocol;
use crate::step::Step;
use crate::world::{Pending, Violation, World};
use challenge_format::Timing;
use sim::Rng;
use std::collections::BTreeMap;

/// The simulation counts time in microseconds.
pub const MICROS_PER_MS: u64 = 1_000;
const SECOND: u64 = 1_000 * MICROS_PER_MS;

/// The seconds for which a client waits.
pub const TIMEOUT_S: u64 = 10;

/// The requests of a store's trial. Each has a node of its own, so no client ever asks twice.
const REQUESTS: u8 = 3;

/// The limit of [`Protocol::work`] for all trials together. An event costs at least 10, so the
/// number of a step fits into its origin.
const WORK_MAX: u64 = 300_000;

/// The result of a trial.
#[derive(Default)]
pub struct Outcome {
    pub requests: u32,
    /// The messages between different nodes.
    pub messages: u32,
    /// The latency of each request that was answered in time.
    pub latencies: Vec<u64>,
    pub violation: Option<Violation>,
}

#[derive(Clone, Copy)]
enum Action {
    /// A client's request or a proposal.
    Input(Step),
    Deliver(Pending),
}

/// A running simulation.
pub struct Trial<'a> {
    protocol: &'a mut Protocol,
    /// The nodes and their timers. Messages wait in `queue` alone, because a slow network can hold
    /// more of them than a world allows.
    world: World,
    network: Network,
    rng: Rng,
    now: u64,
    /// The future actions, by their time and then by the order of their creation.
    queue: BTreeMap<(u64, u32), Action>,
    scheduled: u32,
    /// The index and the start time of each request without an answer.
    open: Vec<(usize, u64)>,
    outcome: Outcome,
}

impl<'a> Trial<'a> {
    /// Runs the trial with this number. Returns `None` if the work exceeds its limit.
    pub fn run(protocol: &'a mut Protocol, network: Network, number: u32) -> Option<Outcome> {
        let model = protocol.model;
        // Before the calm, a world records the duration of each timer, but allows any order.
        protocol.model.timing = Timing { max_delay_ms: Some(0), calm: true, ..model.timing };
        let world = World::new(protocol);
        protocol.model = model;
        let mut trial = Self {
            protocol,
            world,
            network,
            rng: Rng::new(number.into()),
            now: 0,
            queue: BTreeMap::new(),
            scheduled: 0,
            open: Vec::new(),
            outcome: Outcome::default(),
        };
        let shortest = trial.schedule_inputs(number);
        trial.schedule_effects();
        let deadline = trial.open.last().map_or(0, |(_, start)| start + TIMEOUT_S * SECOND);
        while let Some((time, action)) =
            trial.next_until(if trial.open.is_empty() { shortest } else { deadline })
        {
            trial.perform(time, action)?;
        }
        trial.outcome.violation.clone_from(&trial.world.violation);
        // The rest only counts messages. Without timers, a violation would prove nothing.
        while let Some((time, action)) = trial.next_until(deadline) {
            if matches!(action, Action::Deliver(pending) if !pending.event.is_timer()) {
                trial.perform(time, action)?;
            }
        }
        Some(trial.outcome)
    }

    /// Schedules the requests or the proposals. Returns the shortest duration of the trial.
    fn schedule_inputs(&mut self, number: u32) -> u64 {
        let nodes = self.world.model.nodes;
        if self.world.model.is_consensus() {
            // The bits count through all proposals that are not unanimous.
            let bits = 1 + number % ((1 << nodes) - 2);
            for node in 0..nodes {
                let value = (bits >> node & 1) as u8;
                self.schedule(0, Action::Input(Step::Propose { node, value }));
            }
            (self.open, self.outcome.requests) = (vec![(0, 0)], 1);
            return 0;
        }
        for index in 0..REQUESTS {
            let turn = number as u8 + index;
            let (node, request) = (turn % nodes, index + 1);
            let step = match turn % 2 {
                0 => Step::Write { node, request, value: request },
                _ => Step::Read { node, request },
            };
            let start = u64::from(index) * SECOND + u64::from(self.rng.below(SECOND as u32));
            self.schedule(start, Action::Input(step));
            self.open.push((index.into(), start));
        }
        self.outcome.requests = REQUESTS.into();
        u64::from(REQUESTS) * SECOND
    }

    fn schedule(&mut self, delay: u64, action: Action) {
        self.protocol.count_step(0);
        self.queue.insert((self.now + delay, self.scheduled), action);
        self.scheduled += 1;
    }

    /// Removes the next action, unless it comes after the time `end` or after a violation.
    fn next_until(&mut self, end: u64) -> Option<(u64, Action)> {
        let entry = self.queue.first_entry()?;
        let (time, _) = *entry.key();
        (time <= end && self.world.violation.is_none()).then(|| (time, entry.remove()))
    }

    /// Returns `None` if the work has exceeded its limit.
    fn perform(&mut self, time: u64, action: Action) -> Option<()> {
        self.now = time;
        let step = match action {
            Action::Input(step) => step,
            Action::Deliver(pending) => {
                self.world.pending.extend((!pending.event.is_timer()).then_some(pending));
                Step::Deliver(pending.origin)
            }
        };
        // The step of a timer that was cancelled or restarted is not allowed.
        if self.world.allows(step) {
            self.world.apply(self.protocol, step);
            self.schedule_effects();
            self.record_answers();
        }
        (self.protocol.work() <= WORK_MAX).then_some(())
    }

    /// Schedules the messages and timers of the latest step.
    fn schedule_effects(&mut self) {
        let step = self.world.next.step;
        let is_new = |pending: &Pending| pending.origin.step == step;
        let created: Vec<Pending> = self.world.pending.iter().copied().filter(is_new).collect();
        self.world.pending.retain(|pending| pending.event.is_timer());
        for pending in created {
            let delay = match pending.event.from {
                None => Some(u64::from(pending.remaining) * MICROS_PER_MS),
                Some(from) if from == pending.event.to => Some(0),
                Some(_) => self.transmit(),
            };
            if let Some(delay) = delay {
                self.schedule(delay, Action::Deliver(pending));
            }
        }
    }

    /// Counts a message between two nodes. Returns its delay, or `None` if it is lost.
    fn transmit(&mut self) -> Option<u64> {
        self.outcome.messages += 1;
        let Network { latency_ms, loss_percent } = self.network;
        let mean = u64::from(latency_ms) * MICROS_PER_MS;
        let bound = self.protocol.model.timing.max_delay_ms;
        let slack = bound.and_then(|bound| bound.checked_sub(latency_ms));
        let spread = slack.map_or(u64::MAX, |ms| u64::from(ms) * MICROS_PER_MS).min(mean / 5);
        let delay = mean - spread + self.rng.bits() % (2 * spread + 1);
        (self.rng.below(100) >= loss_percent).then_some(delay)
    }

    fn record_answers(&mut self) {
        let (world, now, latencies) = (&self.world, self.now, &mut self.outcome.latencies);
        self.open.retain(|&(index, start)| {
            let is_answered = match world.model.is_consensus() {
                true => world.waiting_node().is_none(),
                false => world.requests.get(index).is_some_and(|request| request.is_answered),
            };
            if is_answered && world.violation.is_none() && now - start <= TIMEOUT_S * SECOND {
                latencies.push(now - start);
            }
            !is_answered
        });
    }
}
