//! Runs scheduled by random priorities, after PCT (Burckhardt et al. 2010) and its form for
//! messages (Ozkan et al. 2018).
//!
//! A message and the replies that follow from it form a *chain*, which has a random priority. The
//! chain with the highest priority always moves. At a few random steps, the moving chain drops
//! below all others. A mistake that needs only a few events to be in a certain order is then found
//! with a probability that falls only polynomially with the length of the run.

use super::Walk;
use crate::step::{Origin, Step};
use crate::world::Pending;

/// The largest number of steps among three nodes.
const STEPS_MAX: usize = 70;

/// New chains have priorities above this one, and chains that have dropped are below it.
const DROPPED: u32 = STEPS_MAX as u32 * 4;

struct Chains {
    /// The priority of each pending event, in the order of the world's list.
    priorities: Vec<(Origin, u32)>,
    /// The priority of the next request.
    request: u32,
}

impl Chains {
    fn new_priority(walk: &mut Walk<'_>) -> u32 {
        DROPPED + 1 + walk.dice.below(1 << 20)
    }

    /// Forgets the events that are gone, and ranks the new ones. A single new message continues the
    /// chain with the priority `inherited`.
    fn update(&mut self, walk: &mut Walk<'_>, inherited: Option<u32>) {
        self.priorities.retain(|(origin, _)| walk.world().find(*origin).is_some());
        let known = self.priorities.len();
        let is_single = walk.world().pending.len() == known + 1;
        for index in known..walk.world().pending.len() {
            let Pending { event, origin, .. } = walk.world().pending[index];
            let inherited = inherited.filter(|_| is_single && !event.is_timer());
            self.priorities.push((origin, inherited.unwrap_or_else(|| Self::new_priority(walk))));
        }
    }
}

/// Takes the adversary's steps of one run.
pub fn run(walk: &mut Walk<'_>) {
    walk.propose();
    let steps = walk.world().scaled(STEPS_MAX) as u32;
    let horizon = steps / walk.dice.pick(&[1, 2, 4]);
    let drop_count = walk.dice.below(5);
    let drops: Vec<u32> = (0..drop_count).map(|_| walk.dice.below(horizon)).collect();
    let fault_step = walk.dice.below(3 * horizon);
    let requests = if walk.world().model.is_consensus() { 0 } else { walk.dice.pick(&[2, 3, 4]) };
    let (write_percent, mut timeouts) = (walk.dice.pick(&[0, 30, 70]), walk.dice.pick(&[0, 2, 6]));
    let mut chains = Chains { priorities: Vec::new(), request: Chains::new_priority(walk) };
    let mut inherited = None;
    for step in 0..steps {
        if step == fault_step {
            walk.fault();
        }
        chains.update(walk, inherited.take());
        let world = &walk.run.world;
        walk.protocol.count_step(2 * world.pending.len());
        let has_requests = world.requests.len() < requests;
        if walk.is_over() || (!has_requests && world.waiting_node().is_none()) {
            return;
        }
        let may_move = |index: &usize| {
            let pending = &world.pending[*index];
            (timeouts > 0 || !pending.event.is_timer()) && !walk.holds(pending)
        };
        let movable = (0..world.pending.len()).filter(may_move);
        let highest = movable.max_by_key(|index| chains.priorities[*index].1);
        if has_requests && highest.is_none_or(|it| chains.priorities[it].1 < chains.request) {
            let node = walk.dice.node(world);
            walk.request(node, write_percent);
            // Most requests wait until only dropped chains are left, so that they are consecutive.
            let overlapping = Chains::new_priority(walk);
            chains.request = walk.dice.pick(&[DROPPED, DROPPED, overlapping]);
            continue;
        }
        let Some(index) = highest else { return };
        let (origin, priority) = &mut chains.priorities[index];
        if drops.contains(&step) {
            *priority = step;
            continue;
        }
        timeouts -= u32::from(world.pending[index].event.is_timer());
        inherited = Some(*priority);
        walk.take(Step::Deliver(*origin));
    }
}
