//! Seeded runs, which are longer than those of the model checker.
//!
//! Each [`Strategy`] takes the adversary's steps in its own way, and a fair order then finishes the
//! run. The short strategies number requests and values 1, 2, 3 and so on. Their runs therefore
//! share most transitions, which are computed only once. The runs of the [`GuidedSearch`] are not
//! independent: each mutates an earlier one.

mod corpus;
mod episodes;
mod guided;
mod mixed;
mod phases;
mod priorities;

pub use guided::GuidedSearch;

use crate::ending::{Ending, Horizon};
use crate::execution::Execution;
use crate::fair_order::FairOrder;
use crate::protocol::Protocol;
use crate::step::{Origin, Step};
use crate::world::{Pending, World};
use challenge_format::{Goal, Theorem, Workload};
use corpus::Observation;
use sim::Rng;

/// The number of pending events above which no message is delayed, no timer expires and no request
/// starts, so that holding messages back rarely makes a protocol exceed its limit.
const CONGESTION_THRESHOLD: usize = 40;

/// One run in this many is finished in a fair order, if its last steps can only test liveness.
const FINISH_ODDS: u32 = 8;

/// The largest number of its own messages that a node handles at once.
const LOCAL_STEPS_MAX: usize = 8;

/// A way to draw the adversary's steps.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Strategy {
    Mixed,
    Episodes,
    Phases,
    Priorities,
}

impl Strategy {
    /// Returns the strategies that suit a challenge, each with its share of the work.
    pub fn shares(start: &World) -> &'static [(Self, u64)] {
        match (start.has_clocks(), start.model.is_consensus()) {
            // The other strategies hold messages back without a bound.
            (true, _) => &[(Self::Mixed, 1)],
            (false, true) => {
                &[(Self::Phases, 5), (Self::Episodes, 1), (Self::Priorities, 1), (Self::Mixed, 1)]
            }
            (false, false) => {
                &[(Self::Phases, 2), (Self::Episodes, 2), (Self::Priorities, 1), (Self::Mixed, 3)]
            }
        }
    }

    /// Performs the run of a seed.
    pub fn run(
        self,
        protocol: &mut Protocol,
        start: &World,
        seed: u32,
        horizon: Horizon,
    ) -> Ending {
        let mut dice = Dice(Rng::new(seed.into()));
        let (loss_percent, duplicate_percent) = (dice.pick(&[0, 10, 40]), dice.pick(&[0, 10, 30]));
        let run = Execution::new(start.clone());
        let has_local_steps = self != Self::Mixed && dice.percent(70);
        let held_steps = dice.percent(85).then(Vec::new);
        let mut walk = Walk {
            protocol,
            run,
            dice,
            loss_percent,
            duplicate_percent,
            has_local_steps,
            held_steps,
            observations: None,
        };
        if start.model.theorem() == Some(Theorem::Cap) {
            let mut partitions = start.node_faults();
            partitions.retain(|step| matches!(step, Step::Isolate(_)));
            walk.dice.one_of(&partitions).map(|partition| walk.take(partition));
        }
        match self {
            Self::Mixed => mixed::run(&mut walk),
            Self::Episodes => episodes::run(&mut walk),
            Self::Phases => phases::run(&mut walk),
            Self::Priorities => priorities::run(&mut walk),
        }
        let world = &walk.run.world;
        let needs_end = world.violation.is_some() || world.model.goals.contains(Goal::Converges);
        if self != Self::Mixed && !needs_end && walk.dice.below(FINISH_ODDS) != 0 {
            return Ending::Correct;
        }
        // A late fault catches a message that is sent only once.
        if walk.dice.percent(30) {
            walk.fault();
        }
        let order = FairOrder(walk.dice.pick(&[FairOrder::PLAIN.0, seed, seed, seed]));
        walk.run.finish(walk.protocol, order, horizon)
    }
}

fn is_congested(world: &World) -> bool {
    world.pending.len() > CONGESTION_THRESHOLD * usize::from(world.model.nodes) / 3
}

/// The random choices of one run.
struct Dice(Rng);

impl Dice {
    fn below(&mut self, bound: u32) -> u32 {
        self.0.below(bound)
    }

    fn percent(&mut self, percent: u32) -> bool {
        self.below(100) < percent
    }

    /// Draws one of the options. Listing an option twice doubles its probability.
    fn pick<T: Copy>(&mut self, options: &[T]) -> T {
        options[self.below(options.len() as u32) as usize]
    }

    fn one_of<T: Copy>(&mut self, options: &[T]) -> Option<T> {
        (!options.is_empty()).then(|| self.pick(options))
    }

    fn node(&mut self, world: &World) -> u8 {
        self.below(world.model.nodes.into()) as u8
    }
}

/// The adversary's part of a seeded run.
struct Walk<'a> {
    protocol: &'a mut Protocol,
    run: Execution,
    dice: Dice,
    /// The probability that a message is lost instead of delivered, if the challenge allows that.
    loss_percent: u32,
    /// The probability that a message is duplicated, if the challenge allows that.
    duplicate_percent: u32,
    /// True if a node's messages to itself arrive at once.
    has_local_steps: bool,
    /// The steps in which a node has decided, if their messages are held back. Those messages
    /// usually announce the decision, which would end the run.
    held_steps: Option<Vec<u16>>,
    /// The steps that have had an effect. Only the guided search records them.
    observations: Option<Vec<Observation>>,
}

impl Walk<'_> {
    fn world(&self) -> &World {
        &self.run.world
    }

    /// Takes a step if it is allowed. A delivery may become a loss or a duplicate.
    fn take(&mut self, mut step: Step) -> bool {
        if let Step::Deliver(origin) = step {
            let faults = self.world().model.faults;
            let fault = if faults.loss && self.dice.percent(self.loss_percent) {
                Some(Step::Lose(origin))
            } else {
                let is_drawn = faults.duplication && self.dice.percent(self.duplicate_percent);
                is_drawn.then_some(Step::Duplicate(origin))
            };
            step = fault.filter(|fault| self.run.allows(*fault)).unwrap_or(step);
        }
        if !self.run.allows(step) {
            return false;
        }
        self.apply(step);
        let is_local = |pending: &&Pending| pending.event.from == Some(pending.event.to);
        for _ in 0..if self.has_local_steps { LOCAL_STEPS_MAX } else { 0 } {
            let local = self.world().pending.iter().find(is_local);
            let delivery = local.map(|pending| Step::Deliver(pending.origin));
            let Some(delivery) = delivery.filter(|step| self.run.allows(*step)) else { break };
            self.apply(delivery);
        }
        true
    }

    fn apply(&mut self, step: Step) {
        let World { decisions, states, .. } = *self.world();
        let input = self.observations.as_ref().and_then(|_| self.world().input(step));
        let transition = self.run.apply_outside_cycle(self.protocol, step);
        if let (Some(observations), Some((node, input)), Some(transition)) =
            (&mut self.observations, input, transition)
        {
            let call = (node, states[usize::from(node)], input);
            observations.extend(Observation::of(self.protocol, &self.run.world, call, &transition));
        }
        if let Some(held) =
            self.held_steps.as_mut().filter(|_| decisions != self.run.world.decisions)
        {
            held.push(self.run.world.next.step);
        }
    }

    /// Returns true if a message was sent together with a decision, and is held back.
    fn holds(&self, pending: &Pending) -> bool {
        !pending.event.is_timer()
            && self.held_steps.as_ref().is_some_and(|steps| steps.contains(&pending.origin.step))
    }

    /// Gives the nodes their inputs, which seldom agree.
    fn propose(&mut self) {
        let mixed_inputs = (1 << self.world().model.nodes) - 2;
        let inputs = match self.dice.below(16) {
            0 => self.dice.pick(&[0, u32::MAX]),
            _ => 1 + self.dice.below(mixed_inputs),
        };
        while let Some(node) = self.world().proposer()
            && self.take(Step::Propose { node, value: (inputs >> node & 1) as u8 })
        {}
    }

    /// Starts a request at a node, if its client is free. The first request is a write, because a
    /// read needs something to miss.
    fn request(&mut self, node: u8, write_percent: u32) -> bool {
        let [write, read] = self.world().next_requests(node);
        let is_set = self.world().model.workload == Workload::Set;
        let is_write = self.world().requests.is_empty()
            || self.dice.percent(write_percent.max(if is_set { 80 } else { 0 }));
        (if is_write { write } else { read }).is_some_and(|step| self.take(step))
    }

    /// Draws a node. One that has decided, or whose request is frozen, is seldom drawn.
    fn free_node(&mut self) -> u8 {
        let world = &self.run.world;
        let is_free = |node: &u8| {
            world.open_request(*node).is_none() && world.decisions[usize::from(*node)].is_none()
        };
        let draws = [(); 3].map(|()| self.dice.node(world));
        draws.into_iter().find(is_free).unwrap_or(draws[0])
    }

    /// Lets a timer of a node expire. Returns false if that node has none.
    fn time_out(&mut self, node: u8) -> bool {
        let is_own = |it: &&Pending| it.event.is_timer() && it.event.to == node;
        let timers: Vec<Origin> =
            self.world().pending.iter().filter(is_own).map(|it| it.origin).collect();
        self.dice.one_of(&timers).is_some_and(|timer| self.take(Step::Deliver(timer)))
    }

    /// Causes a crash, a restart, a partition or a heal. The crash loses some messages.
    fn fault(&mut self) {
        let Some(fault) = self.dice.one_of(&self.run.world.node_faults()) else { return };
        self.take(fault);
        let (world, percent) = (&self.run.world, self.dice.pick(&[0, 50, 100]));
        let unsent = world.pending.iter().filter(|pending| world.has_crashed_sender(pending));
        for origin in unsent.map(|pending| pending.origin).collect::<Vec<_>>() {
            if self.dice.percent(percent) {
                self.take(Step::Lose(origin));
            }
        }
    }

    /// Returns true if the adversary has nothing left to do in this run.
    fn is_over(&self) -> bool {
        let world = self.world();
        let has_decided = world.model.is_consensus() && world.waiting_node().is_none();
        world.violation.is_some() || has_decided || is_congested(world)
    }
}
