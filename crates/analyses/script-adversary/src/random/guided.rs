//! A search for wrong decisions that is guided by novelty, like a coverage-guided fuzzer.
//!
//! A mistake that needs four particular ballots is too unlikely for independent random runs. This
//! search reaches it in stages: it takes a schedule from its [`Corpus`], mutates it, and keeps the
//! result if that is novel. Most mutations add a *chain*, in which each event delivers a message
//! that the event before it has sent.

use super::corpus::Corpus;
use super::{Dice, Walk, phases};
use crate::ending::{Ending, Horizon};
use crate::execution::Execution;
use crate::fair_order::FairOrder;
use crate::protocol::Protocol;
use crate::step::Step;
use crate::world::{Pending, World};
use sim::Rng;

/// The number of endings that share the replay of one schedule.
const ENDINGS: usize = 3;
/// The largest number of timeouts for which one mutation holds a message back.
const DELAY_TIMEOUTS_MAX: u32 = 3;

/// The state of the guided search.
#[derive(Default)]
pub struct GuidedSearch {
    corpus: Corpus,
}

impl GuidedSearch {
    /// Mutates one schedule. Its runs are not finished in a fair order, so they test only safety.
    pub fn run(&mut self, protocol: &mut Protocol, start: &World, seed: u32) -> Ending {
        let mut dice = Dice(Rng::new(seed.into()));
        let mut walk = Walk {
            protocol,
            run: Execution::new(start.clone()),
            // A message that is never delivered is as good as lost.
            loss_percent: 0,
            duplicate_percent: dice.pick(&[0, 30]),
            has_local_steps: dice.percent(70),
            held_steps: dice.percent(95).then(Vec::new),
            observations: Some(Vec::new()),
            dice,
        };
        let schedule = if walk.dice.percent(2) { None } else { self.corpus.select(&mut walk.dice) };
        let mut known = schedule.map_or(0, |steps| replay(&mut walk, steps));
        walk.propose();
        let shared = (walk.run.clone(), walk.held_steps.clone(), walk.observations.clone());
        for _ in 0..ENDINGS {
            (walk.run, walk.held_steps, walk.observations) = shared.clone();
            let was_undecided = walk.world().decision().is_none();
            for _ in 0..walk.dice.pick(&[1, 2]) {
                extend(&mut walk);
            }
            // A premature decision shows only when another node completes an attempt of its own.
            if was_undecided && walk.world().decision().is_some() {
                (0..2).for_each(|_| phases::single_turn(&mut walk, 0));
            }
            if walk.world().violation.is_some() {
                return walk.run.finish(walk.protocol, FairOrder::PLAIN, Horizon::Short);
            }
            let observations = walk.observations.as_deref().unwrap_or_default();
            self.corpus.add(&walk.run.steps, observations, known);
            known = shared.0.steps.len();
        }
        Ending::Correct
    }
}

/// Replays a schedule. It may omit one event, which then stays pending, or insert others before it.
/// Returns the number of first steps that are unchanged.
fn replay(walk: &mut Walk<'_>, steps: &[Step]) -> usize {
    let drawn = walk.dice.below(steps.len() as u32) as usize;
    let is_changed = steps[drawn].origin().is_some() && walk.dice.percent(25);
    let unchanged = if is_changed { drawn } else { steps.len() };
    let mut new_numbers = vec![Some(0)];
    for (index, step) in steps.iter().enumerate() {
        let is_omitted = index == unchanged && walk.dice.percent(35);
        if index == unchanged && !is_omitted {
            extend(walk);
        }
        let step = step.renumbered(&new_numbers).filter(|it| !is_omitted && walk.run.allows(*it));
        new_numbers.push(step.map(|step| {
            walk.apply(step);
            walk.world().next.step
        }));
    }
    unchanged
}

/// Adds a few related steps to a run.
fn extend(walk: &mut Walk<'_>) {
    if walk.is_over() {
        return;
    }
    let model = walk.world().model;
    if model.faults.restarts && walk.dice.percent(15) {
        let node = walk.dice.node(&walk.run.world);
        walk.take(Step::Restart(node));
    }
    // A chain reaches one peer at a time, which is a majority only among three nodes.
    if walk.dice.percent(if model.nodes > 3 { 60 } else { 5 }) {
        phases::single_turn(walk, 30);
    } else if walk.dice.percent(10) {
        deliver_after_timeouts(walk);
    } else if walk.dice.percent(50) {
        let node = walk.free_node();
        chain(walk, |walk| walk.time_out(node).then_some(node));
    } else {
        chain(walk, |walk| deliver(walk, |_| true));
    }
}

/// Delivers a message that is now in flight after several timeouts, the last at its receiver.
fn deliver_after_timeouts(walk: &mut Walk<'_>) {
    let messages = phases::messages(walk, |_| true);
    let Some(old) = walk.dice.one_of(&messages) else { return };
    for remaining in (0..=walk.dice.below(DELAY_TIMEOUTS_MAX)).rev() {
        let node = if remaining == 0 { old.event.to } else { walk.free_node() };
        chain(walk, |walk| walk.time_out(node).then_some(node));
    }
    chain(walk, |walk| deliver(walk, |pending| pending.origin == old.origin));
}

/// Plays a chain of a random length. `begin` takes its first step, and returns that step's node.
/// Along the way, a node may get an older message in place of the reply that it waits for.
fn chain(walk: &mut Walk<'_>, begin: impl FnOnce(&mut Walk<'_>) -> Option<u8>) {
    let mut since = walk.world().next.step + 1;
    let mut latest_node = begin(walk);
    while let Some(node) = latest_node
        && walk.dice.percent(77)
        && !walk.is_over()
    {
        let step = walk.world().next.step + 1;
        let is_older = |it: &Pending| it.event.to == node && it.origin.step < since;
        let older = if walk.dice.percent(25) { deliver(walk, is_older) } else { None };
        latest_node = older.or_else(|| deliver(walk, |it| it.origin.step >= since));
        if walk.world().pending.iter().any(|it| it.origin.step >= step && !it.event.is_timer()) {
            since = step;
        }
    }
}

/// Delivers a message that meets a condition, and returns its receiver. A message that would have
/// no effect stays in flight, because it may have one later.
fn deliver(walk: &mut Walk<'_>, condition: impl Fn(&Pending) -> bool) -> Option<u8> {
    let mut candidates = phases::messages(walk, condition);
    while !candidates.is_empty() {
        let index = walk.dice.below(candidates.len() as u32) as usize;
        let Pending { event, origin, .. } = candidates.swap_remove(index);
        let state = walk.world().states[usize::from(event.to)];
        walk.protocol.count_lookup();
        let transition = walk.protocol.step(event.to, state, event.input());
        if transition.ok().is_none_or(|transition| transition.has_effect(state)) {
            return walk.take(Step::Deliver(origin)).then_some(event.to);
        }
    }
    None
}
