//! Long runs with many requests, whose ids and values come in no order. Each seed draws its own mix
//! of requests, delays and faults, because different mistakes need different kinds of run.
//!
//! Each step is drawn from the possible steps, by weight. A message is delayed by giving it a low
//! weight, either for some steps (a *held* message) or for the whole run (on a *slow* link).

use super::{Dice, Walk};
use crate::step::Step;
use crate::world::{Pending, World};
use challenge_format::NODES_MAX;
use machine::hash_words;

/// The largest number of requests before the final reads.
const REQUESTS_MAX: u32 = 22;
/// The largest number of steps before the run is finished fairly.
const STEPS_MAX: u32 = 400;
/// The weight of an ordinary delivery.
const NORMAL_WEIGHT: u32 = 400;
/// The weight of a message that is held or slow.
const DELAYED_WEIGHT: u32 = 1;
/// The number of different sets of directed links.
const LINK_SETS: u32 = 1 << (NODES_MAX * NODES_MAX);

/// One seed in this many withholds the replies to a first request.
const STALE_REPLY_ODDS: u32 = 4;

/// A run in which one client sends many requests, and the replies that one peer sent to the first
/// request arrive during a later one. It exposes protocols that confuse the replies of two
/// requests.
#[derive(Clone, Copy)]
struct StaleReplies {
    node: u8,
    peer: u8,
    /// The number of the request during which the replies arrive, counted from 1.
    target_request: usize,
    /// The step in which the second request began. The withheld replies were sent before it.
    second_request_step: u32,
}

impl StaleReplies {
    fn new(dice: &mut Dice, world: &World) -> Self {
        let node = dice.node(world);
        let peer = other_node(dice, world, node);
        let target_range = dice.pick(&[4, REQUESTS_MAX - 3]);
        Self {
            node,
            peer,
            target_request: 2 + dice.below(target_range) as usize,
            second_request_step: u32::MAX,
        }
    }

    /// Returns the weight of a message that was sent in the step `sent_step`. Once the target
    /// request has begun, its node's own messages are slow, so only stale replies answer it.
    fn weight(self, world: &World, (from, to): (u8, u8), sent_step: u32) -> u32 {
        let has_begun = world.requests.len() >= self.target_request;
        let is_stale = (from, to) == (self.peer, self.node) && sent_step < self.second_request_step;
        match (has_begun, is_stale) {
            (false, true) => 0,
            (true, _) if from == self.node => DELAYED_WEIGHT,
            _ => NORMAL_WEIGHT,
        }
    }
}

/// The random scheduling policy of one run. A step's probability is proportional to its weight.
struct Schedule {
    stale_replies: Option<StaleReplies>,
    seed: u32,
    /// The number of requests in the run.
    requests: usize,
    write_percent: u32,
    /// The probability that a request goes to the same node as the previous request.
    burst_percent: u32,
    /// The probability that a message is held.
    held_percent: u32,
    /// The largest number of steps for which a message is held.
    hold_steps_max: u32,
    /// The bit set of the links that are slow.
    slow_links: u32,
    /// The weight of a new request, and also of letting time pass.
    request_weight: u32,
    timer_weight: u32,
    fault_weight: u32,
}

/// Draws a node other than `node`.
fn other_node(dice: &mut Dice, world: &World, node: u8) -> u8 {
    let nodes = world.model.nodes;
    (node + 1 + dice.below(u32::from(nodes) - 1) as u8) % nodes
}

impl Schedule {
    fn new(dice: &mut Dice, world: &World) -> Self {
        let mixed = Self::mixed(dice);
        if world.model.is_consensus() || dice.below(STALE_REPLY_ODDS) != 0 {
            return mixed;
        }
        let stale = StaleReplies::new(dice, world);
        Self {
            stale_replies: Some(stale),
            requests: stale.target_request + 1,
            request_weight: 20,
            timer_weight: 2,
            fault_weight: 0,
            write_percent: mixed.write_percent.max(50),
            ..mixed
        }
    }

    fn mixed(dice: &mut Dice) -> Self {
        let request_range = dice.pick(&[3, 3, 6, 6, REQUESTS_MAX - 2]);
        Self {
            seed: dice.below(u32::MAX),
            stale_replies: None,
            requests: 2 + dice.below(request_range) as usize,
            write_percent: dice.pick(&[25, 50, 50, 90]),
            burst_percent: dice.pick(&[0, 0, 60, 92]),
            held_percent: dice.pick(&[0, 15, 30, 45]),
            hold_steps_max: dice.pick(&[15, 40, 100]),
            // One bit for each link. In half of the runs, about a quarter are slow.
            slow_links: dice.pick(&[0, u32::MAX]) & dice.below(LINK_SETS) & dice.below(LINK_SETS),
            request_weight: dice.pick(&[8, 60, 400]),
            timer_weight: dice.pick(&[2, 20, 200]),
            fault_weight: dice.pick(&[0, 2, 10, 100]),
        }
    }

    /// Returns the weight of delivering a message, or of letting a timer expire.
    fn weight(&self, world: &World, pending: &Pending) -> u32 {
        let is_congested = super::is_congested(world);
        let Some(from) = pending.event.from else {
            // Only a timer has no sender.
            return if is_congested { 0 } else { self.timer_weight };
        };
        let (sent_step, index) = (u32::from(pending.origin.step), u32::from(pending.origin.index));
        if let Some(stale) = self.stale_replies.filter(|_| !is_congested) {
            return stale.weight(world, (from, pending.event.to), sent_step);
        }
        // A hash, unlike the generator, gives a message the same two draws in every step.
        let hash = hash_words(&[self.seed, sent_step, index]);
        let (duration_draw, hold_draw) = ((hash >> 32) as u32, hash as u32);
        let release_step = sent_step + duration_draw % self.hold_steps_max;
        let is_held =
            hold_draw % 100 < self.held_percent && u32::from(world.next.step) < release_step;
        let link = from * NODES_MAX as u8 + pending.event.to;
        let is_slow = self.slow_links & (1 << link) != 0;
        if (is_held || is_slow) && !is_congested { DELAYED_WEIGHT } else { NORMAL_WEIGHT }
    }

    /// Draws a request. Ids and values come in no order, so that neither can serve as a clock.
    fn request(&self, dice: &mut Dice, world: &World) -> Step {
        let previous = world.requests.last().filter(|_| dice.below(100) < self.burst_percent);
        let node = previous.map_or_else(|| dice.node(world), |request| request.node);
        // With stale replies, all requests go to one node, except for the final read.
        let node = match self.stale_replies {
            Some(stale) if world.requests.len() < stale.target_request => stale.node,
            Some(stale) => other_node(dice, world, stale.node),
            None => node,
        };
        let (request, value) = (1 + dice.below(99) as u8, 1 + dice.below(99) as u8);
        // The last request is a read, because only a read can reveal an earlier mistake.
        if world.requests.len() + 1 < self.requests && dice.below(100) < self.write_percent {
            Step::Write { node, request, value }
        } else {
            Step::Read { node, request }
        }
    }

    /// Draws the next step, or returns `None` if the drawn candidates are all impossible.
    fn next(&mut self, dice: &mut Dice, world: &World) -> Option<Step> {
        // Until the second request has begun, the coming step may be the one that begins it.
        if let Some(stale) = self.stale_replies.as_mut().filter(|_| world.requests.len() < 2) {
            stale.second_request_step = u32::from(world.next.step) + 1;
        }
        let mut options = Vec::new();
        if self.fault_weight > 0 {
            options.extend(dice.one_of(&world.node_faults()).map(|it| (it, self.fault_weight)));
        }
        if let Some(node) = world.proposer() {
            options.push((Step::Propose { node, value: dice.below(2) as u8 }, NORMAL_WEIGHT));
        }
        if !super::is_congested(world) && world.requests.len() < self.requests {
            options.push((self.request(dice, world), self.request_weight));
        }
        let longest = world.longest_wait();
        let random_wait = 1 + dice.below(longest.max(1));
        options.push((Step::Wait(dice.pick(&[longest, random_wait])), self.request_weight));
        options.retain(|(step, _)| world.allows(*step));
        for pending in &world.pending {
            if world.is_ready(pending) {
                options.push((Step::Deliver(pending.origin), self.weight(world, pending)));
            }
            if world.has_crashed_sender(pending) {
                options.push((Step::Lose(pending.origin), NORMAL_WEIGHT));
            }
        }
        let total: u32 = options.iter().map(|(_, weight)| weight).sum();
        let mut draw = dice.below(total.max(1));
        options.into_iter().find_map(|(step, weight)| {
            let is_drawn = draw < weight;
            draw = draw.saturating_sub(weight);
            is_drawn.then_some(step)
        })
    }
}

/// Takes the adversary's steps of one run.
pub fn run(walk: &mut Walk<'_>) {
    let mut schedule = Schedule::new(&mut walk.dice, &walk.run.world);
    let requests = if walk.world().model.is_consensus() { 0 } else { schedule.requests };
    // Nodes that wait for calm may need only a few steps before it, or many.
    let shortest = if walk.world().awaits_calm() { STEPS_MAX / 10 } else { STEPS_MAX };
    for _ in 0..walk.dice.pick(&[shortest, shortest, STEPS_MAX]) {
        let world = &walk.run.world;
        let is_done = world.requests.len() >= requests && world.waiting_node().is_none();
        let is_blocked = world.pending.is_empty() && walk.run.violation().is_some();
        if is_done || is_blocked || world.violation.is_some() {
            break;
        }
        walk.protocol.count_step(4 * world.pending.len());
        if let Some(step) = schedule.next(&mut walk.dice, world) {
            walk.take(step);
        }
    }
}
