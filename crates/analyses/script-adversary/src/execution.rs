//! A run with its steps. It decides liveness: a node waits forever if nothing more can happen, or
//! if the run has returned to an earlier configuration through a fair cycle.
//!
//! A cycle is *fair* if it *serves* every pending event, by delivering the message or by ending or
//! restarting the timer. A node that waits through such a cycle cannot blame the scheduler.

use crate::limits;
use crate::protocol::{Protocol, Transition};
use crate::step::Step;
use crate::world::{Event, Pending, Violation, World};
use std::rc::Rc;

/// The number of steps that one early timeout stands for in [`Execution::longest_delay`].
const STEPS_PER_TIMEOUT: usize = 15;

/// The configuration before a delivery or a wait.
#[derive(Clone)]
struct Visit {
    fingerprint: u64,
    /// The number of events that earlier steps have served.
    served_before: usize,
    is_wait: bool,
}

/// A run in progress: the current configuration, and the steps that have led to it.
#[derive(Clone)]
pub struct Execution {
    pub world: World,
    pub steps: Vec<Step>,
    /// The largest number of consecutive steps during which some node has been waiting.
    pub longest_delay: usize,
    /// The number of steps since no node was waiting.
    delay: usize,
    /// The configurations since the last request or fault. Only deliveries and waits can be part of
    /// a cycle.
    visits: Vec<Visit>,
    /// The messages that those steps have delivered, and the timers that they have ended or
    /// restarted.
    served: Vec<Event>,
}

impl Execution {
    pub fn new(world: World) -> Self {
        let (steps, visits, served) = (Vec::new(), Vec::new(), Vec::new());
        Self { world, steps, longest_delay: 0, delay: 0, visits, served }
    }

    /// Takes the steps from `start`. Returns `None` unless they are all allowed.
    pub fn of(protocol: &mut Protocol, start: &World, steps: &[Step]) -> Option<Self> {
        let mut run = Self::new(start.clone());
        for &step in steps {
            run.allows(step).then(|| run.apply(protocol, step))?;
        }
        Some(run)
    }

    /// Returns true if the step may come next. The network counts as settled only once the run has
    /// stopped or repeats.
    pub fn allows(&self, step: Step) -> bool {
        self.steps.len() < limits::STEPS
            && self.world.allows(step)
            && (step != Step::Settle || self.cycle().is_some())
    }

    /// Takes a step that the world allows.
    pub fn apply(&mut self, protocol: &mut Protocol, step: Step) -> Option<Rc<Transition>> {
        if !matches!(step, Step::Deliver(_) | Step::Wait(_)) {
            return self.apply_outside_cycle(protocol, step);
        }
        let (fingerprint, served_before) = (self.world.fingerprint(), self.served.len());
        let pending_before: Vec<Pending> = self.world.pending.clone();
        protocol.count_step(pending_before.len() + self.visits.len() / 8);
        let transition = self.take(protocol, step);
        // The remaining events keep their order, so one pass finds those that are gone.
        let mut remaining = self.world.pending.iter().peekable();
        let is_gone = |it: &&Pending| remaining.next_if(|next| next.origin == it.origin).is_none();
        self.served.extend(pending_before.iter().filter(is_gone).map(|pending| pending.event));
        let is_wait = matches!(step, Step::Wait(_));
        self.visits.push(Visit { fingerprint, served_before, is_wait });
        transition
    }

    /// Takes a step more cheaply than [`Execution::apply`], because no cycle will contain it.
    pub fn apply_outside_cycle(
        &mut self,
        protocol: &mut Protocol,
        step: Step,
    ) -> Option<Rc<Transition>> {
        self.visits.clear();
        self.served.clear();
        self.take(protocol, step)
    }

    fn take(&mut self, protocol: &mut Protocol, step: Step) -> Option<Rc<Transition>> {
        let is_early_timeout = !self.world.has_clocks() && self.world.is_timeout(step);
        self.delay = match self.world.waiting_node() {
            Some(_) => self.delay + if is_early_timeout { STEPS_PER_TIMEOUT } else { 1 },
            None => 0,
        };
        self.longest_delay = self.longest_delay.max(self.delay);
        self.steps.push(step);
        self.world.apply(protocol, step)
    }

    /// Returns the number of last steps that can repeat forever without starving a message or a
    /// timer. That number is 0 if nothing more can happen. Returns `None` if the run has neither
    /// stopped nor closed a fair cycle.
    pub fn cycle(&self) -> Option<usize> {
        if self.world.pending.is_empty() {
            return self.world.proposer().is_none().then_some(0);
        }
        let fingerprint = self.world.fingerprint();
        let is_fair = |cycle: &[Visit]| {
            let served = &self.served[cycle[0].served_before..];
            // With clocks, a cycle in which no time passes is not fair.
            self.world.pending.iter().all(|pending| served.contains(&pending.event))
                && (!self.world.has_clocks() || cycle.iter().any(|visit| visit.is_wait))
        };
        let suffixes = (0..self.visits.len()).rev().map(|start| &self.visits[start..]);
        let mut cycles = suffixes.filter(|suffix| suffix[0].fingerprint == fingerprint);
        cycles.find(|cycle| is_fair(cycle)).map(<[Visit]>::len)
    }

    /// Returns a node that waits although the challenge requires it to answer or to decide.
    pub fn overdue_node(&self) -> Option<u8> {
        let is_required = self.world.model.liveness_goal().is_some() && !self.world.awaits_calm();
        self.world.waiting_node().filter(|_| is_required)
    }

    /// Returns the violation in which the run ends now, if any.
    pub fn violation(&self) -> Option<Violation> {
        let stuck = || Some(Violation::Stuck { node: self.overdue_node()?, cycle: self.cycle()? });
        self.world.violation.clone().or_else(stuck)
    }
}
