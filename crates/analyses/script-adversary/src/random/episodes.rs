//! Runs that consist of *episodes*. In an episode, one node starts something, and only the messages
//! within a group of nodes arrive. Everything else is frozen, often in the middle of a request.
//!
//! Mistakes of quorum protocols need such runs: one majority sees an operation halfway, and then
//! another majority acts without having heard the rest.

use super::Walk;
use crate::nodes::NodeSet;
use crate::step::Step;
use crate::world::{Pending, World};

/// The largest number of steps of an episode among three nodes.
const EPISODE_STEPS: usize = 30;

/// The choices that all episodes of a run share. Most runs are plain, because a mistake that needs
/// several particular episodes is hidden by every needless deviation between them.
struct Habits {
    /// The number of first requests that are writes.
    writes: usize,
    requests: usize,
    /// The probability of each deviation from a plain episode, in percent.
    deviation: u32,
    /// The probability that an episode ends before its node has finished, in percent.
    interruption: u32,
    /// The probability that an episode also delivers messages from earlier episodes, in percent.
    old_messages: u32,
}

struct Episode {
    node: u8,
    group: NodeSet,
    /// True if only messages from and to `node` arrive.
    is_centred: bool,
    /// The first step whose messages may arrive.
    first_step: u16,
    order: Order,
}

#[derive(Clone, Copy)]
enum Order {
    Oldest,
    Newest,
    Random,
}

/// Takes the adversary's steps of one run.
pub fn run(walk: &mut Walk<'_>) {
    walk.propose();
    let is_consensus = walk.world().model.is_consensus();
    let writes = walk.dice.pick(&[1, 2, 2, 2, 3]);
    let habits = Habits {
        writes,
        requests: if is_consensus { 0 } else { writes + walk.dice.pick(&[2, 3]) },
        deviation: walk.dice.pick(&[0, 0, 10, 30]),
        interruption: walk.dice.pick(&[40, 70]),
        old_messages: walk.dice.pick(&[0, 25, 75]),
    };
    let longest = if is_consensus { walk.dice.pick(&[6, 12, 20]) } else { 2 * habits.requests };
    for _ in 0..longest {
        let world = walk.world();
        let is_done = world.requests.len() >= habits.requests && world.waiting_node().is_none();
        if is_done || walk.is_over() {
            return;
        }
        if walk.dice.percent(habits.deviation) {
            walk.fault();
        }
        let mut episode = Episode::new(walk, habits.deviation);
        let is_opened = episode.open(walk, &habits);
        if !is_opened || walk.dice.percent(habits.old_messages) {
            episode.first_step = 0;
        }
        // A read that is interrupted shows nothing.
        let world = walk.world();
        let is_read =
            world.open_request(episode.node).is_some_and(|it| !world.requests[it].is_write);
        let steps = match walk.dice.percent(habits.interruption / if is_read { 4 } else { 1 }) {
            true => {
                let peers = episode.group.len() - u8::from(walk.has_local_steps);
                walk.dice.below(4 * u32::from(peers) + 1) as usize
            }
            false => walk.world().scaled(EPISODE_STEPS),
        };
        episode.play(walk, steps, habits.deviation);
    }
}

impl Episode {
    /// Draws a node and its group, which is plainly a bare majority.
    fn new(walk: &mut Walk<'_>, deviation: u32) -> Self {
        let node = walk.free_node();
        let (world, dice) = (&walk.run.world, &mut walk.dice);
        let majority = world.model.nodes / 2 + 1;
        let size = match dice.percent(deviation) {
            true => dice.pick(&[majority - 1, world.model.nodes]),
            false => majority,
        };
        let mut group = NodeSet::of(node);
        while group.len() < size {
            group = group.with(dice.node(world));
        }
        Self {
            node,
            group,
            is_centred: !dice.percent(10 + 2 * deviation),
            first_step: world.next.step + 1,
            order: dice.pick(&[Order::Oldest, Order::Newest, Order::Random, Order::Random]),
        }
    }

    /// Starts a request or lets a timer expire. Returns false if the episode only resumes another.
    fn open(&self, walk: &mut Walk<'_>, habits: &Habits) -> bool {
        let count = walk.world().requests.len();
        let deviates = walk.dice.percent(habits.deviation);
        if count < habits.requests && !walk.dice.percent(habits.deviation) {
            let is_write = (count < habits.writes) != deviates;
            if walk.request(self.node, if is_write { 100 } else { 0 }) {
                return true;
            }
        }
        let is_consensus = walk.world().model.is_consensus();
        walk.dice.percent(if is_consensus { 60 } else { 2 * habits.deviation })
            && walk.time_out(self.node)
    }

    fn admits(&self, Pending { event, origin, .. }: &Pending) -> bool {
        event.from.is_some_and(|from| {
            self.group.contains(from)
                && self.group.contains(event.to)
                && (!self.is_centred || from == self.node || event.to == self.node)
                && origin.step >= self.first_step
        })
    }

    fn is_waiting(&self, world: &World) -> bool {
        let is_undecided = world.decisions[usize::from(self.node)].is_none();
        world.open_request(self.node).is_some() || (world.model.is_consensus() && is_undecided)
    }

    /// Delivers up to `steps` messages that have an effect. It plainly stops once its node has
    /// answered or decided.
    fn play(&self, walk: &mut Walk<'_>, mut steps: usize, deviation: u32) {
        let stops_when_done = self.is_waiting(walk.world()) && !walk.dice.percent(deviation);
        while steps > 0 && !walk.is_over() && (!stops_when_done || self.is_waiting(walk.world())) {
            let draw = walk.dice.below(u32::MAX) as usize;
            let world = walk.world();
            let mut admitted = world.pending.iter().filter(|it| self.admits(it) && !walk.holds(it));
            let next = match self.order {
                Order::Oldest => admitted.next(),
                Order::Newest => admitted.next_back(),
                Order::Random => {
                    let count = admitted.clone().count();
                    admitted.nth(draw % count.max(1))
                }
            };
            let (states, pending) = (world.states, world.pending.len());
            let has_moved = match next.map(|pending| pending.origin) {
                Some(origin) => walk.take(Step::Deliver(origin)),
                None => walk.dice.percent(10 + deviation) && walk.time_out(self.node),
            };
            if !has_moved {
                return;
            }
            let world = walk.world();
            steps -= usize::from(world.states != states || world.pending.len() >= pending);
        }
    }
}
