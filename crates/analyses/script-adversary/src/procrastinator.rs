//! Builds a run in which no node decides, as the proof of FLP does (Fischer, Lynch and Paterson
//! 1985, lemma 3).
//!
//! The run starts in a *bivalent* configuration, from which both decisions are possible. Each stage
//! delivers the oldest message, so that the run is fair. If that would leave only one decision, the
//! stage first follows a run toward the other decision, until the message can arrive and both
//! decisions stay possible.

use crate::execution::Execution;
use crate::lookahead::{Outlook, look_ahead};
use crate::protocol::Protocol;
use crate::step::Step;
use crate::world::World;

/// The number of steps of a finished attempt among three nodes.
const RUN_STEPS: usize = 130;

/// The search. Each attempt begins with other inputs, or with another first message.
#[derive(Default)]
pub struct Procrastinator {
    pub attempts: u32,
    /// The run so far, and the runs from its end to both decisions.
    attempt: Option<(Execution, Outlook)>,
}

impl Procrastinator {
    /// Begins an attempt, or adds one stage. Returns the steps of an attempt that is long enough.
    pub fn work(&mut self, protocol: &mut Protocol, start: &World) -> Option<Vec<Step>> {
        let Some((run, outlook)) = self.attempt.take() else {
            self.attempt = begin(protocol, start, self.attempts);
            self.attempts += 1;
            return None;
        };
        let (run, outlook) = stage(protocol, &run, &outlook)?;
        if run.steps.len() >= start.scaled(RUN_STEPS) {
            return Some(run.steps);
        }
        self.attempt = Some((run, outlook));
        None
    }
}

fn begin(protocol: &mut Protocol, start: &World, attempt: u32) -> Option<(Execution, Outlook)> {
    // Equal inputs allow only one decision.
    let mixed_inputs = (1 << start.model.nodes) - 2;
    let (inputs, variant) = (1 + attempt % mixed_inputs, attempt / mixed_inputs);
    let mut run = Execution::new(start.clone());
    while let Some(node) = run.world.proposer() {
        run = after(protocol, &run, Step::Propose { node, value: (inputs >> node & 1) as u8 })?;
    }
    if variant > 0 {
        let index = variant as usize % run.world.pending.len().max(1);
        run = after(protocol, &run, Step::Deliver(run.world.pending.get(index)?.origin))?;
    }
    let outlook = look_ahead(protocol, &run.world);
    outlook.is_bivalent().then_some((run, outlook))
}

fn after(protocol: &mut Protocol, run: &Execution, step: Step) -> Option<Execution> {
    let mut run = run.clone();
    run.allows(step).then(|| run.apply_outside_cycle(protocol, step))?;
    run.world.violation.is_none().then_some(run)
}

/// Delivers the oldest pending event, after the shortest detour that keeps the run bivalent.
fn stage(
    protocol: &mut Protocol,
    run: &Execution,
    outlook: &Outlook,
) -> Option<(Execution, Outlook)> {
    let oldest = *run.world.pending.first()?;
    let deliver = |protocol: &mut Protocol, run: &Execution| {
        let run = after(protocol, run, Step::Deliver(oldest.origin))?;
        let outlook = look_ahead(protocol, &run.world);
        Some((run, outlook))
    };
    let (direct, remaining) = deliver(protocol, run)?;
    if remaining.is_bivalent() {
        return Some((direct, remaining));
    }
    for missing in (0..2).filter(|value| remaining.0[*value].is_none()) {
        let mut detour = run.clone();
        for &step in outlook.0[missing].iter().flatten() {
            // Steps of other nodes commute with the delivery, so they cannot change its effect.
            let is_receiver = detour.world.input(step)?.0 == oldest.event.to;
            let Some(next) = after(protocol, &detour, step) else { break };
            detour = next;
            let result = is_receiver.then(|| deliver(protocol, &detour)).flatten();
            if let Some(result) = result.filter(|(_, outlook)| outlook.is_bivalent()) {
                return Some(result);
            }
        }
    }
    None
}
