//! The schedules that the guided search keeps, because each has reached something new.
//!
//! A step is *novel* if no earlier step has taken the same branch of the script and left the nodes
//! in the same combination of states. Ballots grow without a bound, so states are compared by their
//! [patterns](crate::value::Value::pattern), and the order of the nodes does not count.

use super::Dice;
use crate::protocol::{Input, Protocol, Transition, ValueId};
use crate::step::Step;
use crate::world::World;
use model_checker::Interner;
use std::cmp::Reverse;
use std::collections::BinaryHeap;

/// The largest number of timeouts in a schedule that is kept. Its mutations add more.
const TIMEOUTS_MAX: u32 = 7;
/// The largest number of steps in a schedule that is kept.
const STEPS_MAX: usize = 120;
/// The amount that a timeout adds to the rank of a schedule. Each step adds 1.
const TIMEOUT_PENALTY: u32 = 2;
/// The amount that a selection adds to the rank of a schedule.
const SELECTION_PENALTY: u32 = 4;

/// A step in which a handler has had an effect.
#[derive(Clone, Copy)]
pub struct Observation {
    /// The number of the step, counted from 1.
    step: usize,
    node: u8,
    is_timeout: bool,
    branch: u32,
    /// A hash of the patterns of all nodes' states after the step.
    states: u32,
}

impl Observation {
    /// Describes the latest step, in which `node` has handled `input` in the state `before`.
    /// Returns `None` if the step had no effect, or if a mutation could not profit from it.
    pub fn of(
        protocol: &mut Protocol,
        world: &World,
        (node, before, input): (u8, ValueId, Input),
        transition: &Transition,
    ) -> Option<Self> {
        let is_open = world.proposer().is_none() && world.decisions.iter().flatten().count() < 2;
        let patterns = world.nodes().map(|node| protocol.pattern(world.states[usize::from(node)]));
        (is_open && transition.has_effect(before)).then(|| Self {
            step: world.next.step.into(),
            node,
            is_timeout: matches!(input, Input::Timer(_)),
            branch: transition.branch,
            states: patterns.fold(0, u32::wrapping_add),
        })
    }
}

/// The shortest known schedule to each novel step.
#[derive(Default)]
pub struct Corpus {
    /// The branches. A branch counts again when it handles an *old* message, which is one whose
    /// receiver has had a timeout since the message was sent.
    branches: Interner<(u32, bool)>,
    /// For each branch, the rank and the index of the schedules that end in it, lowest rank first.
    queues: Vec<BinaryHeap<Reverse<(u32, u32)>>>,
    /// The branch and the states with which each entry of `schedules` ends.
    endings: Interner<(u32, u32)>,
    schedules: Vec<Vec<Step>>,
}

impl Corpus {
    /// Draws a branch, so that a rare branch gets as many runs as a common one. Returns a short and
    /// seldom selected schedule that ends in it.
    pub fn select(&mut self, dice: &mut Dice) -> Option<&[Step]> {
        let branch = dice.below(self.queues.len().max(1) as u32);
        let mut first = self.queues.get_mut(branch as usize)?.peek_mut()?;
        let Reverse((rank, index)) = &mut *first;
        *rank += SELECTION_PENALTY;
        Some(&self.schedules[*index as usize])
    }

    /// Keeps each prefix of a run that ends in a novel step. The first `known` steps are not novel.
    pub fn add(&mut self, steps: &[Step], observations: &[Observation], known: usize) {
        let mut timeouts = 0;
        let mut latest_timeouts = [0; challenge_format::NODES_MAX];
        for &Observation { step, node, is_timeout, branch, states } in observations {
            let latest_timeout = &mut latest_timeouts[usize::from(node)];
            if is_timeout {
                (timeouts, *latest_timeout) = (timeouts + 1, step);
            }
            if step <= known || step > STEPS_MAX || timeouts > TIMEOUTS_MAX {
                continue;
            }
            let message = steps[step - 1].origin().filter(|_| !is_timeout);
            let is_old = message.is_some_and(|origin| usize::from(origin.step) < *latest_timeout);
            let (branch, is_new_branch) = self.branches.number((branch, is_old));
            if is_new_branch {
                self.queues.push(BinaryHeap::new());
            }
            let (index, is_novel) = self.endings.number((branch, states));
            if is_novel {
                let rank = step as u32 + TIMEOUT_PENALTY * timeouts;
                self.queues[branch as usize].push(Reverse((rank, index)));
                self.schedules.push(steps[..step].to_vec());
            } else if step <= self.schedules[index as usize].len() {
                // An equally long schedule takes over too, because it may leave other messages in
                // flight.
                steps[..step].clone_into(&mut self.schedules[index as usize]);
            }
        }
    }
}
