//! The steps that a reader who plays the adversary can take next.

use crate::execution::Execution;
use crate::narration::names;
use crate::nodes::node_name;
use crate::protocol::Protocol;
use crate::step::Step;
use crate::world::{Pending, World};
use challenge_format::Workload;
use i18n::tr;
use serde::Serialize;

/// The group to which a move belongs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "lowercase")]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub enum MoveKind {
    /// A message arrives.
    Deliver,
    /// A timer expires.
    Timer,
    /// A message is lost.
    Lose,
    /// A copy of a message arrives.
    Duplicate,
    /// A client writes or reads.
    Request,
    /// A node gets its input.
    Propose,
    /// A node crashes or restarts, or a partition begins or heals.
    Fault,
    /// Time advances, the network becomes calm, or the final reads begin.
    Time,
}

/// A legal next step.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Move {
    /// The step, as a link writes it.
    pub step: String,
    /// Its group.
    pub kind: MoveKind,
    /// The text of its button.
    pub label: String,
    /// The index of its message or timer among the pending events of the last moment.
    pub event: Option<usize>,
}

/// Returns the steps that may follow a run. Of the possible waits, it offers 1 ms, the time until
/// the next timer is due, and the longest.
pub fn moves(protocol: &Protocol, run: &Execution) -> Vec<Move> {
    let world = &run.world;
    let proposals = |node| [0, 1].map(|value| Step::Propose { node, value });
    let mut steps: Vec<Step> = world.proposer().into_iter().flat_map(proposals).collect();
    steps.extend(world.nodes().flat_map(|node| world.next_requests(node)).flatten());
    for Pending { origin, .. } in &world.pending {
        steps.extend([Step::Deliver, Step::Lose, Step::Duplicate].map(|step| step(*origin)));
    }
    let timers = world.pending.iter().filter(|it| it.event.is_timer() && it.remaining > 0);
    let next_timer = timers.map(|timer| timer.remaining).min();
    let mut waits = vec![1, next_timer.unwrap_or(1), world.longest_wait()];
    waits.sort_unstable();
    waits.dedup();
    steps.extend(waits.into_iter().map(Step::Wait).chain([Step::Calm, Step::Settle]));
    steps.extend(world.node_faults().into_iter().rev());
    let legal = steps.into_iter().filter(|step| run.allows(*step));
    legal.map(|step| Move::of(protocol, world, step)).collect()
}

impl Move {
    fn of(protocol: &Protocol, world: &World, step: Step) -> Self {
        let event = world.pending.iter().position(|it| Some(it.origin) == step.origin());
        let (kind, label) = match event {
            Some(index) => event_button(protocol, &world.pending[index], step),
            None => button(world, step),
        };
        Self { step: step.to_string(), kind, label, event }
    }
}

fn event_button(protocol: &Protocol, pending: &Pending, step: Step) -> (MoveKind, String) {
    let (to, label) = (node_name(pending.event.to), protocol.value(pending.event.content).label());
    match (pending.event.from.map(node_name), step) {
        (None, _) => (MoveKind::Timer, tr!("Fire the timer “{label}” of {to}")),
        (Some(from), Step::Lose(_)) => (MoveKind::Lose, tr!("Lose “{label}” from {from} to {to}")),
        (Some(from), Step::Duplicate(_)) => {
            (MoveKind::Duplicate, tr!("Deliver a copy of “{label}” from {from} to {to}"))
        }
        (Some(from), _) => (MoveKind::Deliver, tr!("Deliver “{label}” from {from} to {to}")),
    }
}

/// Returns the button of a step that concerns no message or timer.
fn button(world: &World, step: Step) -> (MoveKind, String) {
    use MoveKind::{Fault, Propose, Request, Time};
    let is_set = world.model.workload == Workload::Set;
    match step {
        Step::Write { node, value, .. } => match node_name(node) {
            node if is_set => (Request, tr!("Add {value} at {node}")),
            node => (Request, tr!("Write x = {value} at {node}")),
        },
        Step::Read { node, .. } => match node_name(node) {
            node if is_set => (Request, tr!("Read the set at {node}")),
            node => (Request, tr!("Read x at {node}")),
        },
        Step::Propose { node, value } => {
            (Propose, tr!("Propose {value} at {node}", node = node_name(node)))
        }
        Step::Crash(node) => (Fault, tr!("Crash {node}", node = node_name(node))),
        Step::Restart(node) => (Fault, tr!("Restart {node}", node = node_name(node))),
        Step::Isolate(nodes) => (Fault, tr!("Cut off {nodes}", nodes = names(nodes))),
        Step::Heal => (Fault, tr!("Heal the partition").into()),
        Step::Wait(ms) => (Time, tr!("Wait {ms} ms")),
        Step::Calm => (Time, tr!("Make the network calm").into()),
        _ => (Time, tr!("Begin the final reads").into()),
    }
}
