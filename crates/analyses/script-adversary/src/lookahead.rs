//! Looks ahead from a configuration of a consensus protocol, for a run to each decision.
//!
//! The runs are a fixed sample. A decision that they reach is certainly possible, but one that they
//! miss may be possible too.

use crate::protocol::Protocol;
use crate::step::Step;
use crate::world::{Pending, World};
use machine::hash_words;

/// The largest number of steps of one probe among three nodes.
const PROBE_STEPS: usize = 50;

/// The number of probes for each pair of a leader and a group.
const ORDERS: u32 = 4;

/// The steps to the first decision of 0 and to the first decision of 1, where they were found.
#[derive(Clone, Default)]
pub struct Outlook(pub [Option<Vec<Step>>; 2]);

impl Outlook {
    /// Returns true if both decisions are still possible.
    pub fn is_bivalent(&self) -> bool {
        self.0.iter().all(Option::is_some)
    }
}

/// Probes a configuration in which all nodes have proposed, until it has found both decisions.
pub fn look_ahead(protocol: &mut Protocol, world: &World) -> Outlook {
    let mut outlook = Outlook::default();
    if let Some(value) = world.decision() {
        outlook.0[usize::from(value)] = Some(Vec::new());
        return outlook;
    }
    let nodes = world.model.nodes;
    for order in 0..ORDERS {
        for (leader, silent) in (0..nodes * nodes).map(|pair| (pair % nodes, pair / nodes)) {
            if let Some((value, steps)) = probe(protocol, world.clone(), (leader, silent), order) {
                let known = &mut outlook.0[usize::from(value)];
                if known.as_ref().is_none_or(|known| steps.len() < known.len()) {
                    *known = Some(steps);
                }
            }
            if outlook.is_bivalent() {
                return outlook;
            }
        }
    }
    outlook
}

/// Runs until a node decides. The messages from and to `leader` come first, and those of `silent`
/// come last. If both are the same node, none is silent.
fn probe(
    protocol: &mut Protocol,
    mut world: World,
    (leader, silent): (u8, u8),
    order: u32,
) -> Option<(u8, Vec<Step>)> {
    let mut steps = Vec::new();
    for _ in 0..world.scaled(PROBE_STEPS) {
        let rank = |(age, pending): &(usize, &Pending)| {
            let ends = [pending.event.from.unwrap_or(pending.event.to), pending.event.to];
            let is_silent = silent != leader && ends.contains(&silent);
            let position = match order {
                0 => *age as u64,
                1 => !(*age as u64),
                _ => hash_words(&[order, steps.len() as u32, *age as u32]),
            };
            (is_silent, pending.event.is_timer(), order < 3 && !ends.contains(&leader), position)
        };
        let (_, next) = world.pending.iter().enumerate().min_by_key(rank)?;
        let step = Step::Deliver(next.origin);
        world.allows(step).then(|| world.apply(protocol, step))?;
        steps.push(step);
        if let Some(value) = world.decision() {
            return Some((value, steps));
        }
    }
    None
}
