//! Finds the step after which a run of consensus could decide its second value.
//!
//! The last call to `decide` is seldom the mistake. To find an earlier step, each moment of the run
//! is probed with *retries*: one of the two nodes that disagree is silent, the messages in flight
//! are held back, and another node times out. The *turning point* is the step after which those
//! retries always contradict the silent node.

use super::decisive;
use crate::nodes::node_name;
use crate::protocol::Protocol;
use crate::recording::Recording;
use crate::step::{Origin, Step};
use crate::world::{Pending, Violation, World};
use i18n::tr;

/// The largest number of steps of one retry among three nodes.
const RETRY_STEPS: usize = 50;

/// The explanation of a disagreement.
pub struct TurningPoint {
    pub step: usize,
    pub cause: String,
    /// The messages and timers that the cause names.
    pub origins: Vec<Origin>,
}

#[derive(Clone, Copy)]
struct Decision {
    node: u8,
    value: u8,
    step: usize,
}

/// Explains the disagreement of two nodes, in a challenge whose timers can expire early.
pub fn of_violation(
    protocol: &mut Protocol,
    recording: &Recording,
    violation: &Violation,
) -> Option<TurningPoint> {
    let &Violation::Disagreement { node, value, other, .. } = violation else { return None };
    let start = &recording.worlds[0];
    if node == other || start.has_clocks() || !start.model.timing.timers {
        return None;
    }
    let first = Decision { node: other, value: 1 - value, step: recording.decision_step(other)? };
    let second = Decision { node, value, step: recording.end() };
    // A node can learn late of a value that was chosen early, so either decision may be the one
    // that the other nodes have abandoned.
    let turns = [first, second].map(|it| Some((last_turn(protocol, recording, it)?, it)));
    let turns = turns.into_iter().flatten().filter(|(step, _)| *step != first.step);
    let turn = turns.max_by_key(|(step, _)| *step);
    let step = turn.map_or(first.step, |(step, _)| step);
    let mut named_steps = vec![step];
    let mut sentences = vec![
        tr!(
            "{node} decides {value}, but {other} has already decided {other_value}.",
            node = node_name(node),
            other = node_name(other),
            other_value = first.value
        ),
        match turn {
            Some((_, abandoned)) => tr!(
                "The turning point is step {step}: after it, the other nodes would decide \
                 {value} if {node} fell silent.",
                node = node_name(abandoned.node),
                value = 1 - abandoned.value
            ),
            None => tr!(
                "The turning point is step {step}: {node} decides while {value} is still possible.",
                node = node_name(other)
            ),
        },
    ];
    sentences.extend(event(recording, step));
    if let Some((_, late)) = turn.filter(|(_, abandoned)| abandoned.step > step) {
        sentences.push(tr!(
            "{node} nevertheless decides {value} in step {step}.",
            node = node_name(late.node),
            value = late.value,
            step = late.step
        ));
        sentences.extend(event(recording, late.step));
        named_steps.push(late.step);
    }
    let flights = named_steps.into_iter().filter_map(|step| recording.flight_of(step));
    let mut origins: Vec<Origin> = flights.map(|flight| flight.origin).collect();
    if let Some(fault) = decisive::of_fault(recording) {
        sentences.push(fault.text);
        origins.extend(fault.origins);
    }
    Some(TurningPoint { step, cause: sentences.join(" "), origins })
}

/// Names the message or the timer of a step.
fn event(recording: &Recording, step: usize) -> Option<String> {
    let flight = recording.flight_of(step).filter(|_| recording.input(step).is_some())?;
    let (node, label, sent) = (node_name(flight.event.to), &flight.label, flight.origin.step);
    Some(match flight.event.from.map(node_name) {
        Some(from) => {
            tr!("In that step, {node} receives “{label}”, which {from} sent in step {sent}.")
        }
        None => tr!("In that step, the timer “{label}” of {node} expires."),
    })
}

/// Returns the step from which the retries without a decision's node contradict that decision.
/// Returns `None` if they do so from the proposals on, or not even before the last step.
fn last_turn(protocol: &mut Protocol, recording: &Recording, decision: Decision) -> Option<usize> {
    let proposed = recording.first_step_where(|world| world.proposer().is_none())?;
    let last_open = (proposed..recording.end()).rfind(|step| {
        let world = without(&recording.worlds[*step], decision.node);
        let retries = world.running_nodes().filter_map(|it| retry(protocol, world.clone(), it));
        let values: Vec<u8> = retries.collect();
        values.is_empty() || values.contains(&decision.value)
    })?;
    Some(last_open + 1).filter(|step| *step < recording.end())
}

/// Returns a system without one node and the messages in flight, whose timers can expire at once.
fn without(world: &World, node: u8) -> World {
    let mut world = World { crashed: world.crashed.with(node), is_calm: false, ..world.clone() };
    world.pending.retain(|pending| pending.event.is_timer() && pending.event.to != node);
    world.decisions[usize::from(node)] = None;
    world
}

/// Lets `leader` time out whenever no message is in flight. Returns the first decision.
fn retry(protocol: &mut Protocol, mut world: World, leader: u8) -> Option<u8> {
    for _ in 0..world.scaled(RETRY_STEPS) {
        if world.decision().is_some() {
            break;
        }
        let is_due = |it: &&Pending| !it.event.is_timer() || it.event.to == leader;
        let next = world.pending.iter().filter(is_due).min_by_key(|it| it.event.is_timer())?;
        let step = Step::Deliver(next.origin);
        world.allows(step).then(|| world.apply(protocol, step))?;
    }
    world.decision()
}
