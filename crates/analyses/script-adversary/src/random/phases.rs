//! Runs in which one node at a time goes through its *phases*. In a phase, the node sends a batch of
//! messages, a drawn set of nodes receives them, and their replies return. The other messages stay
//! frozen, and may arrive much later.
//!
//! Unlike an episode, each phase has its own quorum, which need not include the node itself. The
//! mistakes of protocols such as Paxos lie in the overlap of those quorums.

use super::Walk;
use crate::nodes::NodeSet;
use crate::step::{Origin, Step};
use crate::world::Pending;

/// The largest number of phases in one turn of a node.
const PHASES_MAX: usize = 4;

/// The largest number of turns before the first decision.
const TURNS_TO_DECISION: usize = 5;

/// The number of endings that are tried after the first decision, or after the writes.
const ENDINGS: usize = 4;

/// The probabilities that all turns of a run share, in percent.
struct Habits {
    /// A later phase reaches less than a majority.
    minority: u32,
    /// Old messages arrive between two turns.
    old_between_turns: u32,
    /// Old messages arrive in the middle of a phase, and a reply is frozen.
    old_in_phase: u32,
}

/// Takes the adversary's steps of one run.
pub fn run(walk: &mut Walk<'_>) {
    walk.has_local_steps = false;
    walk.propose();
    let habits = Habits {
        minority: walk.dice.pick(&[35, 55]),
        old_between_turns: walk.dice.pick(&[0, 30, 60]),
        old_in_phase: walk.dice.pick(&[0, 0, 20, 40]),
    };
    let writes = walk.dice.pick(&[1, 2, 2, 3]);
    let turns = if walk.world().model.is_consensus() { TURNS_TO_DECISION } else { writes };
    for _ in 0..turns {
        if walk.world().decision().is_none() {
            turn(walk, &habits, 100);
        }
    }
    // The first decision or the writes are costly to reach, so several endings share them.
    let shared = walk.run.clone();
    for ending in 0..ENDINGS {
        if ending > 0 {
            walk.run.clone_from(&shared);
            walk.held_steps
                .iter_mut()
                .for_each(|held| held.retain(|it| *it <= shared.world.next.step));
        }
        for _ in 0..walk.dice.pick(&[1, 2, 2, 3]) {
            turn(walk, &habits, 0);
        }
        if walk.world().violation.is_some() {
            return;
        }
    }
}

/// Plays one turn. `deviation` is the probability of each disturbance of a phase, in percent.
pub fn single_turn(walk: &mut Walk<'_>, deviation: u32) {
    let had_local_steps = std::mem::take(&mut walk.has_local_steps);
    turn(walk, &Habits { minority: deviation, old_between_turns: 0, old_in_phase: deviation }, 0);
    walk.has_local_steps = had_local_steps;
}

/// Lets one node start a request, start again after a timeout, or resume its latest phase.
fn turn(walk: &mut Walk<'_>, habits: &Habits, write_percent: u32) {
    if walk.is_over() {
        return;
    }
    if walk.dice.percent(habits.old_between_turns) {
        let node = walk.dice.node(&walk.run.world);
        deliver_old(walk, node);
    }
    if walk.world().model.faults.restarts && walk.dice.percent(30) {
        walk.fault();
    }
    let node = walk.free_node();
    let next_step = walk.world().next.step + 1;
    let sent = walk.world().pending.iter().rfind(|it| it.event.from == Some(node));
    let latest_batch = sent.map(|pending| pending.origin.step);
    let resumes = latest_batch.is_some() && walk.dice.percent(15);
    let is_opened = walk.request(node, write_percent) || (!resumes && walk.time_out(node));
    play_phases(walk, node, latest_batch.filter(|_| !is_opened).unwrap_or(next_step), habits);
}

/// Plays the phases of a node, beginning with the messages that it has sent since `first_step`.
fn play_phases(walk: &mut Walk<'_>, node: u8, mut first_step: u16, habits: &Habits) {
    let nodes = walk.world().model.nodes;
    for phase in 0..PHASES_MAX {
        let batch =
            messages(walk, |it| it.event.from == Some(node) && it.origin.step >= first_step);
        if batch.is_empty() {
            return;
        }
        let has_own_message = batch.iter().any(|pending| pending.event.to == node);
        let mut quorum = if has_own_message { NodeSet::default() } else { NodeSet::of(node) };
        let majority = nodes / 2 + 1;
        // A turn that fails in its first phase, or a read that fails, seldom leaves a trace.
        let world = walk.world();
        let is_read = world.open_request(node).is_some_and(|it| !world.requests[it].is_write);
        let is_minority =
            walk.dice.percent(habits.minority / if phase == 0 || is_read { 8 } else { 1 });
        let size = if is_minority { walk.dice.below(majority.into()) as u8 } else { majority };
        while quorum.len() < size {
            quorum = quorum.with(walk.dice.node(&walk.run.world));
        }
        let first_reply = walk.world().next.step + 1;
        deliver(walk, batch.into_iter().filter(|pending| quorum.contains(pending.event.to)));
        let mut replies = messages(walk, |it| it.event.to == node && it.origin.step >= first_reply);
        first_step = walk.world().next.step + 1;
        if walk.dice.percent(habits.old_in_phase) {
            deliver_old(walk, node);
        }
        replies.retain(|_| !walk.dice.percent(habits.old_in_phase));
        deliver(walk, replies.into_iter());
    }
}

/// Returns the messages in flight that meet a condition and are not held back.
pub fn messages(walk: &Walk<'_>, condition: impl Fn(&Pending) -> bool) -> Vec<Pending> {
    let is_wanted = |it: &&Pending| !it.event.is_timer() && condition(it) && !walk.holds(it);
    walk.world().pending.iter().filter(is_wanted).copied().collect()
}

/// Delivers about half of the messages to a node.
fn deliver_old(walk: &mut Walk<'_>, node: u8) {
    let mut old = messages(walk, |pending| pending.event.to == node);
    old.retain(|_| walk.dice.percent(60));
    deliver(walk, old.into_iter());
}

/// Delivers messages in a random order.
fn deliver(walk: &mut Walk<'_>, messages: impl Iterator<Item = Pending>) {
    let mut origins: Vec<Origin> = messages.map(|pending| pending.origin).collect();
    while !origins.is_empty() {
        let index = walk.dice.below(origins.len() as u32) as usize;
        walk.take(Step::Deliver(origins.swap_remove(index)));
    }
}
