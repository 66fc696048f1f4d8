//! Runs that consist of *episodes*. In an episode, one node starts something, and only the messages
//! within a group of nodes arrive. Everything else is frozen, often in the middle of a request.
//!
//! Mistakes of quorum protocols need such runs: one majority sees an operation halfway, and then
//! another majority acts without having heard the rest.

use super::Walk;
use crate::nodes::NodeSet;
use crate::step::{Origin, Step};
use crate::world::{Pending, World};

/// The largest number of steps of an episode among three nodes.
const EPISODE_STEPS: usize = 30;

/// The probabilities that all episodes of a run share, in percent.
struct Habits {
    write: u32,
    fault: u32,
    /// An episode ends before its node has finished.
    interruption: u32,
    /// An episode also delivers messages from earlier episodes.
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
    let habits = Habits {
        write: walk.dice.pick(&[0, 25, 50, 90]),
        fault: walk.dice.pick(&[0, 0, 10, 35]),
        interruption: walk.dice.pick(&[25, 50, 75]),
        old_messages: walk.dice.pick(&[10, 50, 90]),
    };
    let requests = walk.dice.pick(&[2, 3, 4, 4, 5]);
    let longest = walk.dice.pick(&[4, 8, 14]);
    for _ in 0..2 + walk.dice.below(longest) {
        if walk.is_over() {
            return;
        }
        if walk.dice.percent(habits.fault) {
            walk.fault();
        }
        let mut episode = Episode::new(walk);
        let may_request = walk.world().requests.len() < requests && walk.dice.percent(85);
        let is_opened = (may_request && walk.request(episode.node, habits.write))
            || (walk.dice.percent(70) && episode.time_out(walk));
        if !is_opened || walk.dice.percent(habits.old_messages) {
            episode.first_step = 0;
        }
        let steps = match walk.dice.percent(habits.interruption) {
            true => walk.dice.below(2 * u32::from(episode.group.len()) + 3) as usize,
            false => walk.world().scaled(EPISODE_STEPS),
        };
        episode.play(walk, steps);
    }
}

impl Episode {
    /// Draws a node and its group, which is usually a bare majority.
    fn new(walk: &mut Walk<'_>) -> Self {
        let nodes = walk.world().model.nodes;
        let node = walk.dice.node(&walk.run.world);
        let majority = nodes / 2 + 1;
        let size = walk.dice.pick(&[majority, majority, majority, majority, majority - 1, nodes]);
        let mut group = NodeSet::of(node);
        while group.len() < size {
            group = group.with(walk.dice.node(&walk.run.world));
        }
        Self {
            node,
            group,
            is_centred: walk.dice.percent(70),
            first_step: walk.world().next.step + 1,
            order: walk.dice.pick(&[Order::Oldest, Order::Newest, Order::Random, Order::Random]),
        }
    }

    /// Lets a timer of the episode's node expire. Returns false if that node has none.
    fn time_out(&self, walk: &mut Walk<'_>) -> bool {
        let is_own = |it: &&Pending| it.event.is_timer() && it.event.to == self.node;
        let timers: Vec<Origin> =
            walk.world().pending.iter().filter(is_own).map(|it| it.origin).collect();
        walk.dice.one_of(&timers).is_some_and(|timer| walk.take(Step::Deliver(timer)))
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

    /// Delivers up to `steps` messages. It usually stops once its node has answered or decided.
    fn play(&self, walk: &mut Walk<'_>, steps: usize) {
        let stops_when_done = self.is_waiting(walk.world()) && walk.dice.percent(85);
        for _ in 0..steps {
            let world = &walk.run.world;
            if walk.is_over() || (stops_when_done && !self.is_waiting(world)) {
                return;
            }
            let mut admitted = world.pending.iter().filter(|pending| self.admits(pending));
            let next = match self.order {
                Order::Oldest => admitted.next(),
                Order::Newest => admitted.next_back(),
                Order::Random => {
                    let count = admitted.clone().count().max(1);
                    admitted.nth(walk.dice.below(count as u32) as usize)
                }
            };
            let has_moved = match next.map(|pending| pending.origin) {
                Some(origin) => walk.take(Step::Deliver(origin)),
                None => walk.dice.percent(30) && self.time_out(walk),
            };
            if !has_moved {
                return;
            }
        }
    }
}
