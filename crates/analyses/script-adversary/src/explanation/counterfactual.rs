//! Tests whether a message that a node has missed would have changed the node's answer.
//!
//! Each test calls the handlers again, with the missed message just before one step of the run.

use crate::nodes::node_name;
use crate::protocol::{Input, Protocol, ValueId};
use crate::recording::{Flight, Recording};
use crate::script::Effect;
use i18n::tr;

/// A reply or a decision.
type Answer = Effect<ValueId>;

/// A missed message, and the sentence about the effect that it would have had.
pub struct Counterfactual<'a> {
    pub missed: &'a Flight,
    pub sentence: String,
}

/// Returns the messages that were sent to a node before a step, but had not reached it. Lost
/// messages come first, and among them the oldest.
fn missed(recording: &Recording, node: u8, step: usize) -> Vec<&Flight> {
    let is_missed = |flight: &&Flight| {
        let mut arrivals = flight.arrival.iter().chain(&flight.copies);
        flight.event.to == node
            && !flight.event.is_timer()
            && usize::from(flight.origin.step) < step
            && arrivals.all(|arrival| *arrival > step)
    };
    let messages = recording.flights.iter().filter(is_missed);
    let (lost, delayed): (Vec<_>, Vec<_>) = messages.partition(|flight| flight.loss.is_some());
    [lost, delayed].concat()
}

/// Returns the effects of a missed message that arrives just before a step, and then those of the
/// step. A step beyond the end of the run has no effects.
fn effects_with(
    protocol: &mut Protocol,
    recording: &Recording,
    missed: &Flight,
    step: usize,
) -> Option<Vec<Effect<ValueId>>> {
    let node = missed.event.to;
    let state = recording.worlds[step - 1].states[usize::from(node)];
    let first = protocol.step(node, state, missed.event.input()).ok()?;
    let mut effects: Vec<_> = first.effects.iter().map(|(effect, _)| *effect).collect();
    let Some((_, input)) = recording.input(step) else { return Some(effects) };
    let ends_timer = |effect: &Effect<ValueId>| match *effect {
        Effect::SetTimer { name, .. } | Effect::CancelTimer { name } => input == Input::Timer(name),
        _ => false,
    };
    if !effects.iter().any(ends_timer) {
        let second = protocol.step(node, first.state, input).ok()?;
        effects.extend(second.effects.iter().map(|(effect, _)| *effect));
    }
    Some(effects)
}

/// Returns the first decision among the effects of a node's step, or the first reply to the
/// request that is open in that step.
fn answer(
    recording: &Recording,
    (node, step): (u8, usize),
    effects: impl IntoIterator<Item = Effect<ValueId>>,
) -> Option<Answer> {
    let world = &recording.worlds[step.min(recording.end())];
    let id = world.requests.iter().rfind(|request| request.node == node).map(|it| i64::from(it.id));
    effects.into_iter().find(|effect| match effect {
        Effect::Reply { request, .. } => Some(*request) == id,
        effect => matches!(effect, Effect::Decide(_)),
    })
}

/// Returns the answer that a node gives to an input, in its state before a step.
fn answer_to(
    protocol: &mut Protocol,
    recording: &Recording,
    (node, step): (u8, usize),
    input: Input,
) -> Option<Answer> {
    let state = recording.worlds[step - 1].states[usize::from(node)];
    let transition = protocol.step(node, state, input).ok()?;
    answer(recording, (node, step), transition.effects.iter().map(|(effect, _)| *effect))
}

/// Finds a missed message after which a node would have answered differently in a step. For a node
/// that never answers, that step is the one after the run.
pub fn at_node<'a>(
    protocol: &mut Protocol,
    recording: &'a Recording,
    (node, step): (u8, usize),
) -> Option<Counterfactual<'a>> {
    let input = recording.input(step);
    let actual = input.and_then(|(_, input)| answer_to(protocol, recording, (node, step), input));
    missed(recording, node, step).into_iter().find_map(|missed| {
        let effects = effects_with(protocol, recording, missed, step)?;
        let answer = answer(recording, (node, step), effects).filter(|it| Some(*it) != actual)?;
        let (node, from, label) = (node_name(node), node_name(missed.event.from?), &missed.label);
        let sentence = match (answer, input) {
            (Effect::Decide(value), Some(_)) => {
                tr!("{node} would have decided {value} if “{label}” from {from} had arrived just \
                 before step {step}.")
            }
            (Effect::Reply { value: Some(value), .. }, Some(_)) => tr!(
                "{node} would have answered {value} if “{label}” from {from} had arrived just \
                 before step {step}.",
                value = protocol.value(value)
            ),
            (_, Some(_)) => return None,
            (Effect::Decide(_), None) => {
                tr!("{node} would decide if “{label}” from {from} arrived now.")
            }
            (_, None) => tr!("{node} would answer if “{label}” from {from} arrived now."),
        };
        Some(Counterfactual { missed, sentence })
    })
}

/// Finds a missed message after which the sender of a step's message would have sent another one,
/// to which the node answers differently.
pub fn at_sender<'a>(
    protocol: &mut Protocol,
    recording: &'a Recording,
    (node, step): (u8, usize),
) -> Option<Counterfactual<'a>> {
    let trigger = recording.flight_of(step)?;
    let (sender, sent) = (trigger.event.from?, usize::from(trigger.origin.step));
    let actual = answer_to(protocol, recording, (node, step), trigger.event.input());
    missed(recording, sender, sent).into_iter().find_map(|missed| {
        let effects = effects_with(protocol, recording, missed, sent)?;
        let sends = effects.into_iter().filter_map(|effect| match effect {
            Effect::Send { to, message } if to == node => Some(message),
            _ => None,
        });
        let sends: Vec<ValueId> = sends.collect();
        let message = *sends.last().filter(|_| !sends.contains(&trigger.event.content))?;
        let input = Input::Message { from: sender, message };
        answer_to(protocol, recording, (node, step), input).filter(|it| Some(*it) != actual)?;
        let other = Some(protocol.value(message).label()).filter(|it| *it != trigger.label)?;
        let sentence = tr!(
            "{sender} would have sent {node} “{other}” instead of “{actual}” if “{label}” from \
             {from} had arrived just before step {sent}.",
            sender = node_name(sender),
            node = node_name(node),
            actual = trigger.label,
            label = missed.label,
            from = node_name(missed.event.from?)
        );
        Some(Counterfactual { missed, sentence })
    })
}
