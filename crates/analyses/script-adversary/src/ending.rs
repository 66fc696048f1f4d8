//! Continues a run in a fair order and without further faults, until all goals can be checked.

use crate::execution::Execution;
use crate::fair_order::{Choice, FairOrder, Scheduler};
use crate::limits;
use crate::protocol::Protocol;
use crate::script::ErrorKind;
use crate::step::Step;
use crate::world::{Violation, World};
use challenge_format::Goal;

/// The number of steps for which a run that has met its goals continues, unless it stops or repeats
/// sooner. A few runs get the second number, so that a limited number of retries runs out.
const QUIET_STEPS: [usize; 2] = [45, 300];
/// One order in this many continues for the larger number of steps.
const LONG_QUIET_ODDS: u32 = 24;

/// The wait, in steps, from which the adversary is to blame if a script outgrows a limit.
const LONG_DELAY: usize = 60;

/// The steps that are kept free for the final reads.
const RESERVED_STEPS: usize = 300;

/// A run that ends in a violation.
#[derive(Clone)]
pub struct Counterexample {
    pub steps: Vec<Step>,
    pub violation: Violation,
    /// The order of its last steps.
    pub order: FairOrder,
}

/// The end of a run under fair scheduling.
pub enum Ending {
    /// All goals hold in this run.
    Correct,
    Violated(Counterexample),
    /// A goal is not met after these steps, but the run neither stops nor repeats.
    Stalled(Vec<Step>),
    /// The adversary's delays have made the script exceed a limit, so the run has no verdict.
    Abandoned,
}

/// The number of fair steps after which a run that has not met a goal counts as stalled.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Horizon {
    /// The run may use all its steps, so that a slow protocol is not mistaken for a stalled one.
    Full,
    /// A stalled run is known already, or the run is only an attempt to shorten another.
    Short,
}

/// A run that is being finished.
struct Finisher<'a> {
    protocol: &'a mut Protocol,
    run: Execution,
    scheduler: Scheduler,
    /// The number of steps before the last fault has ended.
    fair_from: usize,
    /// The longest delay during those steps.
    delay_before_fairness: usize,
    horizon: usize,
}

impl Execution {
    /// Continues the run in a fair order, until all goals can be checked.
    pub fn finish(self, protocol: &mut Protocol, order: FairOrder, horizon: Horizon) -> Ending {
        let horizon = match horizon {
            Horizon::Full if self.world.model.liveness_goal().is_some() => limits::STEPS,
            _ => self.world.scaled(2 * QUIET_STEPS[0]),
        };
        Finisher::new(protocol, self, order, horizon).finish()
    }

    /// Begins the final reads now, even if the nodes are still busy. Returns the system after a read
    /// that violates convergence, if there is one.
    pub fn divergence(&self, protocol: &mut Protocol, order: FairOrder) -> Option<World> {
        let horizon = self.world.scaled(QUIET_STEPS[1]);
        let mut finisher = Finisher::new(protocol, self.clone(), order, horizon);
        finisher.read_everywhere();
        let world = finisher.run.world;
        (world.violation.as_ref()?.goal(world.model) == Some(Goal::Converges)).then_some(world)
    }
}

impl<'a> Finisher<'a> {
    fn new(protocol: &'a mut Protocol, run: Execution, order: FairOrder, horizon: usize) -> Self {
        let scheduler = Scheduler::new(order, &run);
        Self { protocol, run, scheduler, fair_from: 0, delay_before_fairness: 0, horizon }
    }

    fn finish(mut self) -> Ending {
        let model = self.run.world.model;
        self.lose_retries();
        if self.run.world.awaits_calm() {
            self.run_until(limits::STEPS, |world| world.proposer().is_none());
            self.take(Step::Calm);
        }
        (self.fair_from, self.delay_before_fairness) =
            (self.run.steps.len(), self.run.longest_delay);
        if !self.run_until(self.horizon, |world| world.waiting_node().is_none()) {
            return self.ending();
        }
        if model.goals.contains(Goal::Converges) {
            return self.finish_converging();
        }
        // A node can still change its decision.
        if model.is_consensus() {
            self.run_until_quiet();
        }
        self.ending()
    }

    fn take(&mut self, step: Step) -> bool {
        self.run.allows(step).then(|| self.run.apply(self.protocol, step)).is_some()
    }

    fn quiet_steps(&self) -> usize {
        let is_long = self.scheduler.order.draw(Choice::QuietSteps, 0, LONG_QUIET_ODDS) == 1;
        self.run.world.scaled(QUIET_STEPS[usize::from(is_long)])
    }

    /// In some orders, loses all messages to one node for a while, if the challenge allows that.
    fn lose_retries(&mut self) {
        let model = self.run.world.model;
        let draw = self.scheduler.order.draw(Choice::Blackout, 0, 3 * u32::from(model.nodes));
        let deaf_node = draw.checked_sub(1).filter(|node| *node < model.nodes.into());
        let Some(deaf_node) = deaf_node.filter(|_| model.faults.loss) else { return };
        for _ in 0..self.quiet_steps() {
            let Some(step) = self.scheduler.next(self.protocol, &self.run) else { return };
            let is_deaf =
                self.run.world.input(step).is_some_and(|(to, _)| deaf_node == u32::from(to));
            let loss = step.origin().filter(|_| is_deaf).map(Step::Lose);
            if !loss.is_some_and(|loss| self.take(loss)) && !self.take(step) {
                return;
            }
        }
    }

    /// Lets any retries run out, heals the partition, lets the nodes settle, and reads at each.
    fn finish_converging(mut self) -> Ending {
        if !self.run.world.isolated.is_empty() {
            self.run_until_quiet();
            self.take(Step::Heal);
            self.fair_from = self.run.steps.len();
        }
        self.run_until_quiet();
        // Nodes that are still busy get the final reads too, but cannot lose by them, because they
        // may agree later.
        while self.run.world.allows(Step::Settle) && !self.run.allows(Step::Settle) {
            if self.run.divergence(self.protocol, self.scheduler.order).is_none() {
                return Ending::Correct;
            }
            let length = self.run.steps.len();
            let fair_steps = length - self.fair_from;
            if fair_steps >= self.horizon || length + RESERVED_STEPS >= limits::STEPS {
                return Ending::Stalled(self.run.steps);
            }
            self.run_until(fair_steps.max(1), |_| false);
        }
        self.read_everywhere();
        self.ending()
    }

    /// Ends the writes, and reads at each running node that has not had its final read.
    fn read_everywhere(&mut self) {
        if self.run.world.allows(Step::Settle) {
            self.run.apply(self.protocol, Step::Settle);
        }
        let Some(first_final_read) = self.run.world.settled.map(usize::from) else { return };
        let nodes = self.run.world.model.nodes;
        let first = self.scheduler.order.draw(Choice::FirstReader, 0, nodes.into()) as u8;
        for node in (0..nodes).map(|offset| (first + offset) % nodes) {
            let world = &self.run.world;
            let has_read = world.requests[first_final_read..].iter().any(|it| it.node == node);
            let [_, Some(read)] = world.next_requests(node) else { continue };
            if !has_read
                && self.take(read)
                && !self.run_until(self.horizon, |world| world.waiting_node().is_none())
            {
                return;
            }
        }
    }

    fn run_until_quiet(&mut self) {
        self.run_until(self.quiet_steps(), |_| false);
    }

    /// Takes at most `steps` fair steps, until `is_done` or until the run has ended or repeats.
    /// Returns true if it is done without a violation.
    fn run_until(&mut self, steps: usize, is_done: fn(&World) -> bool) -> bool {
        let reserve = if self.run.world.settled.is_none() { RESERVED_STEPS } else { 0 };
        for _ in 0..steps.min((limits::STEPS - reserve).saturating_sub(self.run.steps.len())) {
            if is_done(&self.run.world) || self.run.cycle().is_some() {
                break;
            }
            let step = self.scheduler.next(self.protocol, &self.run);
            if !step.is_some_and(|step| self.take(step)) {
                break;
            }
        }
        self.run.world.violation.is_none() && is_done(&self.run.world)
    }

    fn ending(mut self) -> Ending {
        let Some(violation) = self.run.violation() else {
            let is_stalled = self.run.overdue_node().is_some();
            return if is_stalled { Ending::Stalled(self.run.steps) } else { Ending::Correct };
        };
        let (world, order) = (&self.run.world, self.scheduler.order);
        let is_waiting = world.waiting_node().is_some();
        let fair_steps = &self.run.steps[self.fair_from..];
        let kind = match &violation {
            Violation::Error(error) => error.kind,
            _ => ErrorKind::Mistake,
        };
        match kind {
            // Messages that multiply after the last decision cannot take that decision back.
            ErrorKind::Growth | ErrorKind::Flood if world.model.is_consensus() && !is_waiting => {
                Ending::Correct
            }
            ErrorKind::Flood if order != FairOrder::PLAIN || fair_steps.is_empty() => {
                Ending::Abandoned
            }
            ErrorKind::Growth if self.run.longest_delay >= LONG_DELAY => {
                // If the delay came before the fair steps, the node might have answered soon.
                let is_stalled = self.run.longest_delay >= self.delay_before_fairness + LONG_DELAY;
                if self.run.overdue_node().is_none() || !is_stalled {
                    return Ending::Abandoned;
                }
                self.run.steps.pop();
                Ending::Stalled(self.run.steps)
            }
            _ => Ending::Violated(Counterexample { steps: self.run.steps, violation, order }),
        }
    }
}
