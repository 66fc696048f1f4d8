//! A run with its steps. It decides liveness: a node waits forever if nothing more can happen, or
//! if the run has returned to an earlier configuration through a fair cycle.
//!
//! A cycle is *fair* if it *serves* every pending event, by delivering the message or by ending or
//! restarting the timer. A node that waits through such a cycle cannot blame the scheduler.

use crate::challenge::{Challenge, NODES};
use crate::limits;
use crate::protocol::{Protocol, Transition};
use crate::step::Step;
use crate::world::{Event, Violation, World};
use machine::hash_words;
use std::rc::Rc;

/// The number of fair steps after which a run that neither stops nor repeats is given up.
pub const FAIR_STEPS: usize = 250;

/// The number of deliveries after which a timer expires, although messages are still in flight.
const DELIVERIES_PER_TIMER: usize = 25;

/// The configuration before a delivery or a wait.
#[derive(Clone)]
struct Visit {
    /// The hash of `encoding`, which is compared first.
    hash: u64,
    /// The result of [`World::encode`].
    encoding: Vec<u32>,
    /// The messages that the step has delivered, and the timers that it has ended or restarted.
    served: Vec<Event>,
    is_wait: bool,
}

/// A run that ends in a violation.
#[derive(Clone)]
pub struct Counterexample {
    pub steps: Vec<Step>,
    pub violation: Violation,
}

/// The end of a run under fair scheduling.
pub enum Ending {
    /// All goals hold in this run.
    Correct,
    Violated(Counterexample),
    /// A goal is not met yet, but the run neither stops nor repeats.
    Unresolved,
}

/// A run in progress: the current configuration, and the steps that have led to it.
#[derive(Clone)]
pub struct Execution {
    pub world: World,
    pub steps: Vec<Step>,
    /// The configurations since the last request or fault. Only deliveries and waits can be part of
    /// a cycle.
    visits: Vec<Visit>,
}

impl Execution {
    pub fn new(world: World) -> Self {
        Self { world, steps: Vec::new(), visits: Vec::new() }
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
        self.steps.push(step);
        if !matches!(step, Step::Deliver(_) | Step::Wait(_)) {
            self.visits.clear();
            return self.world.apply(protocol, step);
        }
        let encoding = self.world.encode();
        let pending_before = self.world.pending.clone();
        let transition = self.world.apply(protocol, step);
        let gone =
            pending_before.iter().filter(|pending| self.world.find(pending.origin).is_none());
        let served = gone.map(|pending| pending.event).collect();
        let is_wait = matches!(step, Step::Wait(_));
        self.visits.push(Visit { hash: hash_words(&encoding), encoding, served, is_wait });
        transition
    }

    /// Returns the number of last steps that can repeat forever without starving a message or a
    /// timer. That number is 0 if nothing more can happen. Returns `None` if the run has neither
    /// stopped nor closed a fair cycle.
    pub fn cycle(&self) -> Option<usize> {
        if self.world.pending.is_empty() {
            return self.world.proposer().is_none().then_some(0);
        }
        let encoding = self.world.encode();
        let hash = hash_words(&encoding);
        let is_fair = |cycle: &[Visit]| {
            let is_served = |event| cycle.iter().any(|visit| visit.served.contains(event));
            // With clocks, a cycle in which no time passes is not fair.
            let has_clocks = self.world.challenge == Challenge::Rounds;
            self.world.pending.iter().all(|pending| is_served(&pending.event))
                && (!has_clocks || cycle.iter().any(|visit| visit.is_wait))
        };
        let suffixes = (0..self.visits.len()).rev().map(|start| &self.visits[start..]);
        let mut cycles =
            suffixes.filter(|suffix| suffix[0].hash == hash && suffix[0].encoding == encoding);
        cycles.find(|cycle| is_fair(cycle)).map(<[Visit]>::len)
    }

    /// Returns the violation in which the run ends now, if any.
    pub fn violation(&self) -> Option<Violation> {
        let stuck =
            || Some(Violation::Stuck { node: self.world.waiting_node()?, cycle: self.cycle()? });
        self.world.violation.clone().or_else(stuck)
    }

    pub fn counterexample(&self) -> Option<Counterexample> {
        Some(Counterexample { violation: self.violation()?, steps: self.steps.clone() })
    }

    /// Continues the run fairly and without further faults, until all goals can be checked.
    pub fn finish(mut self, protocol: &mut Protocol) -> Ending {
        let is_answered = self.run_fairly(protocol, |run| run.world.waiting_node().is_none());
        if is_answered && self.world.challenge == Challenge::Converge {
            return self.finish_converging(protocol);
        }
        self.ending(is_answered)
    }

    fn ending(&self, is_correct: bool) -> Ending {
        let fallback = if is_correct { Ending::Correct } else { Ending::Unresolved };
        self.counterexample().map_or(fallback, Ending::Violated)
    }

    /// Lets any retries run out, heals the partition, lets the nodes settle, and reads at each.
    fn finish_converging(mut self, protocol: &mut Protocol) -> Ending {
        if self.world.isolated.is_some() {
            self.run_until_quiet(protocol);
            if self.allows(Step::Heal) {
                self.apply(protocol, Step::Heal);
            }
        }
        self.run_until_quiet(protocol);
        // `self.allows` requires that the run has stopped or repeats, but `world.allows` does not.
        // Nodes that are still busy therefore get the final reads too, but cannot lose by them.
        let is_settled = self.world.settled.is_some() || self.allows(Step::Settle);
        if self.world.allows(Step::Settle) {
            self.apply(protocol, Step::Settle);
        } else if !is_settled {
            return self.ending(false);
        }
        let mut is_answered = true;
        for node in 0..NODES {
            // The read takes the first request id that is still unused.
            let mut reads = (1..=u8::MAX).map(|request| Step::Read { node, request });
            let Some(read) = reads.find(|read| self.allows(*read)) else { break };
            self.apply(protocol, read);
            is_answered &= self.run_fairly(protocol, |run| run.world.waiting_node().is_none());
        }
        match self.ending(is_answered) {
            // Nodes that are still busy may agree later.
            Ending::Violated(_) if !is_settled => Ending::Unresolved,
            ending => ending,
        }
    }

    /// Continues fairly until the run has ended or repeats, for at most [`FAIR_STEPS`] steps.
    fn run_until_quiet(&mut self, protocol: &mut Protocol) {
        self.run_fairly(protocol, |_| false);
    }

    /// Serves the oldest message, and otherwise the oldest timer, until `is_done` or until the run
    /// has ended or repeats. Returns true if it is done without a violation.
    fn run_fairly(&mut self, protocol: &mut Protocol, is_done: fn(&Self) -> bool) -> bool {
        for count in 1..=FAIR_STEPS {
            if self.world.violation.is_some() || is_done(self) || self.cycle().is_some() {
                break;
            }
            let world = &self.world;
            let is_timers_turn = count % DELIVERIES_PER_TIMER == 0;
            let due = world.pending.iter().filter(|pending| pending.remaining == 0);
            // `false` is the smaller key, so this is the oldest event of the kind whose turn it is,
            // or else the oldest of the other kind.
            let next = due.min_by_key(|pending| pending.event.is_timer() != is_timers_turn);
            let step = match (world.proposer(), next) {
                (Some(node), _) => Step::Propose { node, value: 0 },
                (None, Some(pending)) => Step::Deliver(pending.origin),
                (None, None) => Step::Wait(world.longest_wait()),
            };
            if !self.allows(step) {
                break;
            }
            self.apply(protocol, step);
        }
        self.world.violation.is_none() && is_done(self)
    }
}
