//! Shortens a counterexample by delta debugging: it removes ever smaller stretches of steps while
//! the same goal still fails.

use crate::ending::{Counterexample, Ending, Horizon};
use crate::execution::Execution;
use crate::fair_order::FairOrder;
use crate::protocol::Protocol;
use crate::step::Step;
use crate::world::World;
use challenge_format::Theorem;
use std::ops::Range;

/// The work budget for shrinking one counterexample.
const WORK_MAX: u64 = 6_000_000;

/// Returns the shortest run that it finds, with its requests and values numbered in order if
/// possible.
pub fn shrink(protocol: &mut Protocol, start: &World, mut best: Counterexample) -> Counterexample {
    let goal = best.violation.goal(start.model);
    let work_limit = protocol.work() + WORK_MAX;
    let violates_same_goal = |run: &Counterexample| run.violation.goal(start.model) == goal;
    let mut chunk_size = best.steps.len().div_ceil(2);
    while chunk_size > 0 {
        let length_before = best.steps.len();
        let mut from = 0;
        while from < best.steps.len() && protocol.work() < work_limit {
            match replay(protocol, start, (&best.steps, best.order), from..from + chunk_size)
                .filter(violates_same_goal)
            {
                Some(run) if run.steps.len() < best.steps.len() => best = run,
                _ => from += chunk_size,
            }
        }
        // The pass over single steps repeats until it removes nothing.
        if chunk_size > 1 || best.steps.len() == length_before {
            chunk_size /= 2;
        }
    }
    let ordered = replay(protocol, start, (&numbered_in_order(&best.steps), best.order), 0..0)
        .filter(violates_same_goal);
    ordered.filter(|run| run.steps.len() <= best.steps.len()).unwrap_or(best)
}

/// Replays `steps` without those in `removed`, and without those that have become impossible.
fn replay(
    protocol: &mut Protocol,
    start: &World,
    (steps, order): (&[Step], FairOrder),
    removed: Range<usize>,
) -> Option<Counterexample> {
    let mut run = Execution::new(start.clone());
    let mut new_numbers = vec![Some(0)];
    for (index, step) in steps.iter().enumerate() {
        let step = match *step {
            Step::Wait(ms) => Some(Step::Wait(ms.min(run.world.longest_wait()))),
            other => other.renumbered(&new_numbers),
        };
        // The partition is the point of the CAP theorem.
        let is_needed =
            start.model.theorem() == Some(Theorem::Cap) && matches!(step, Some(Step::Isolate(_)));
        let is_kept = is_needed || !removed.contains(&index);
        let step = step.filter(|step| is_kept && run.allows(*step));
        new_numbers.push(step.map(|step| {
            run.apply(protocol, step);
            run.world.next.step
        }));
    }
    match run.finish(protocol, order, Horizon::Short) {
        // After an interruption, the violation is an error that the script did not cause.
        Ending::Violated(counterexample) if !protocol.script.is_interrupted() => {
            Some(counterexample)
        }
        _ => None,
    }
}

/// Replaces the request ids and the written values with 1, 2, 3 and so on.
fn numbered_in_order(steps: &[Step]) -> Vec<Step> {
    let (mut request, mut value) = (0, 0);
    let renumber = |step: &Step| match *step {
        Step::Write { node, .. } => {
            (request, value) = (request + 1, value + 1);
            Step::Write { node, request, value }
        }
        Step::Read { node, .. } => {
            request += 1;
            Step::Read { node, request }
        }
        other => other,
    };
    steps.iter().map(renumber).collect()
}
