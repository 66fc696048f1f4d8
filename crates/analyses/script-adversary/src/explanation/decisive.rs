//! Picks the decisive step of a run, by rules that know no protocol. The first rule that applies
//! wins, and its sentence states only facts of the run or of a tested counterfactual.

use super::counterfactual::{self, Counterfactual};
use crate::nodes::node_name;
use crate::protocol::{Input, Protocol};
use crate::recording::{Flight, Recording};
use crate::step::{Origin, Step};
use crate::world::Violation;
use i18n::tr;

/// The largest number of characters of a message or a state that a sentence quotes in full.
const QUOTE_MAX: usize = 70;

/// The last words of a cause, which name the decisive step.
pub struct Decisive {
    pub text: String,
    /// The messages and timers that the picture emphasises.
    pub origins: Vec<Origin>,
}

impl Decisive {
    /// Returns a sentence about a step, and emphasises that step's message or timer.
    fn of_step(recording: &Recording, step: usize, text: String) -> Self {
        Self { text, origins: recording.flight_of(step).map(|it| it.origin).into_iter().collect() }
    }

    fn of_missed(
        recording: &Recording,
        Counterfactual { missed, sentence }: Counterfactual,
    ) -> Self {
        let text = format!("{sentence} {}", absence(recording, missed));
        Self { text, origins: vec![missed.origin] }
    }
}

/// Returns the nodes whose answers or decisions make up a violation, each with its step.
pub fn answers(recording: &Recording, violation: &Violation) -> Vec<(u8, usize)> {
    let (end, requests) = (recording.end(), &recording.run.world.requests);
    let earlier = match *violation {
        Violation::Diverged { other, .. } => {
            recording.answer_step(other).map(|step| (requests[other].node, step))
        }
        Violation::Disagreement { other, .. } => {
            recording.decision_step(other).map(|step| (other, step))
        }
        _ => None,
    };
    let last = recording.input(end).map(|(node, _)| (node, end));
    last.into_iter().chain(earlier).filter(|(_, step)| *step > 0).collect()
}

/// Names the decisive step of a violation. A run without steps has none.
pub fn of_violation(
    protocol: &mut Protocol,
    recording: &Recording,
    violation: &Violation,
) -> Option<Decisive> {
    let answers = answers(recording, violation);
    match *violation {
        Violation::Stuck { node, .. } => return Some(of_waiting(protocol, recording, node)),
        Violation::Error(_) | Violation::Unproposed { .. } => {
            return trigger(recording, recording.end());
        }
        _ => {}
    }
    let mut found: Vec<Counterfactual> = Vec::new();
    // A missed message does not explain a value that must never be returned.
    if !matches!(violation, Violation::Unwritten { .. } | Violation::Repeated { .. }) {
        for test in [counterfactual::at_node, counterfactual::at_sender] {
            found.extend(answers.iter().filter_map(|answer| test(protocol, recording, *answer)));
        }
    }
    let (lost, mut delayed): (Vec<_>, Vec<_>) =
        found.into_iter().partition(|it| it.missed.loss.is_some());
    // The delayed announcement of the first decision explains nothing.
    if let (Violation::Disagreement { .. }, &[_, (_, decided)]) = (violation, &answers[..]) {
        delayed.retain(|it| usize::from(it.missed.origin.step) < decided);
    }
    let first = |found: Vec<_>| Some(Decisive::of_missed(recording, found.into_iter().next()?));
    let ignored = match (violation, &answers[..]) {
        (Violation::Diverged { .. }, &[(a, _), (b, _)]) => of_replicas(protocol, recording, [a, b]),
        _ => None,
    };
    let mut decisive = of_fault(recording)
        .or(ignored)
        .or_else(|| first(lost))
        .or_else(|| first(delayed))
        .or_else(|| {
            let &(node, step) = answers.first()?;
            let is_local = matches!(recording.step(step), Step::Read { .. });
            if is_local {
                Some(last_change(recording, node, step))
            } else {
                trigger(recording, step)
            }
        })?;
    let triggers = answers.iter().filter_map(|(_, step)| recording.flight_of(*step));
    decisive.origins.extend(triggers.filter(|it| !it.event.is_timer()).map(|it| it.origin));
    Some(decisive)
}

/// Finds a restart or a duplicate that has changed a node's state.
pub fn of_fault(recording: &Recording) -> Option<Decisive> {
    amnesia(recording).or_else(|| second_delivery(recording))
}

/// Names the decisive step of a run at whose end a node still waits.
pub fn of_waiting(protocol: &mut Protocol, recording: &Recording, node: u8) -> Decisive {
    let after_run = recording.end() + 1;
    let missed = counterfactual::at_node(protocol, recording, (node, after_run));
    let missed = missed.filter(|it| it.missed.loss.is_some());
    missed
        .map(|missed| Decisive::of_missed(recording, missed))
        .or_else(|| silent_crash(recording, node))
        .or_else(|| lost_message(recording, node))
        .or_else(|| amnesia(recording))
        .unwrap_or_else(|| last_change(recording, node, after_run))
}

/// Finds a step in which one of two replicas ignores a message from the other, after both have
/// reached their last state before the final reads.
pub fn of_replicas(protocol: &Protocol, recording: &Recording, nodes: [u8; 2]) -> Option<Decisive> {
    let settled = recording.first_step_where(|world| world.settled.is_some());
    let last_change = |node| recording.last_change(node, settled.unwrap_or(recording.end() + 1));
    let (step, flight, from) = (1..=recording.end()).find_map(|step| {
        let (flight, (to, _)) = (recording.flight_of(step)?, recording.input(step)?);
        let from = flight.event.from.filter(|from| nodes == [*from, to] || nodes == [to, *from])?;
        let is_final =
            usize::from(flight.origin.step) >= last_change(from) && step > last_change(to);
        (from != to && is_final && !recording.changes(to, step)).then_some((step, flight, from))
    })?;
    let state = recording.worlds[step].states[usize::from(flight.event.to)];
    let [message, state] = [flight.event.content, state].map(|it| protocol.value(it).to_string());
    let (node, from, label) = (node_name(flight.event.to), node_name(from), &flight.label);
    let text = if message.len().max(state.len()) <= QUOTE_MAX {
        tr!("In step {step}, {node} receives {message} from {from}, and keeps its state {state}.")
    } else {
        tr!("In step {step}, {node} receives “{label}” from {from}, and its state does not change.")
    };
    Some(Decisive::of_step(recording, step, text))
}

/// States why a message has not arrived.
fn absence(recording: &Recording, flight: &Flight) -> String {
    let (from, to) = (flight.event.from.unwrap_or(flight.event.to), flight.event.to);
    let (sender, receiver, sent) = (node_name(from), node_name(to), flight.origin.step);
    let Some(step) = flight.loss else {
        return match sent {
            0 => tr!("{sender} sends that message at the start, but the adversary delays it."),
            _ => tr!("{sender} sends that message in step {sent}, but the adversary delays it."),
        };
    };
    let world = &recording.worlds[step];
    if world.crashed.contains(to) {
        tr!("That message is lost in step {step}, because {receiver} has crashed.")
    } else if !world.can_arrive(flight.event) {
        tr!("The partition drops that message in step {step}.")
    } else if world.crashed.contains(from) {
        tr!("That message is lost in step {step}, because {sender} has crashed.")
    } else {
        tr!("The network loses that message in step {step}.")
    }
}

/// Finds the last restart that has changed a node's state.
fn amnesia(recording: &Recording) -> Option<Decisive> {
    (1..=recording.end()).rev().find_map(|step| {
        let Step::Restart(node) = recording.step(step) else { return None };
        let name = node_name(node);
        let text = tr!("In step {step}, {name} restarts, and does not get its old state back.");
        recording.changes(node, step).then(|| Decisive::of_step(recording, step, text))
    })
}

/// Finds the last step in which a message arrives again, and changes its receiver's state.
fn second_delivery(recording: &Recording) -> Option<Decisive> {
    (1..=recording.end()).rev().find_map(|step| {
        let (flight, (node, _)) = (recording.flight_of(step)?, recording.input(step)?);
        let (name, from, label) = (node_name(node), node_name(flight.event.from?), &flight.label);
        let text = tr!(
            "In step {step}, {name} receives “{label}” from {from} again, and changes its state."
        );
        let is_repeat = *flight.copies.first()? < step && recording.changes(node, step);
        is_repeat.then(|| Decisive::of_step(recording, step, text))
    })
}

/// Finds the crash of a node that stays down.
fn silent_crash(recording: &Recording, waiting: u8) -> Option<Decisive> {
    let crashed = recording.run.world.crashed.iter().next()?;
    let step = recording.worlds.iter().rposition(|world| !world.crashed.contains(crashed))? + 1;
    let sent = recording.flights.iter().filter(|it| it.event.from == Some(crashed));
    let is_heard = |it: &&Flight| it.arrival.is_some() || !it.copies.is_empty();
    let has_heard = sent.filter(is_heard).any(|it| it.event.to == waiting);
    let (node, waiting) = (node_name(crashed), node_name(waiting));
    let text = match has_heard {
        true => tr!("{node} crashes in step {step}, and stays down."),
        false => tr!("{node} crashes in step {step}, and no message from it reaches {waiting}."),
    };
    Some(Decisive { text, origins: Vec::new() })
}

/// Finds the first lost message from or to a node since its client's last request.
fn lost_message(recording: &Recording, node: u8) -> Option<Decisive> {
    let request = recording.run.world.open_request(node);
    let since = request.and_then(|index| recording.request_step(index)).unwrap_or(0);
    let (flight, from) = recording.flights.iter().find_map(|flight| {
        let from = flight.event.from.filter(|from| [*from, flight.event.to].contains(&node))?;
        (flight.loss? >= since).then_some((flight, from))
    })?;
    let (from, to, label) = (node_name(from), node_name(flight.event.to), &flight.label);
    let message = tr!("{from} sends “{label}” to {to}.");
    let text = format!("{message} {}", absence(recording, flight));
    Some(Decisive { text, origins: vec![flight.origin] })
}

/// Names the input to which a node reacts in a step.
fn trigger(recording: &Recording, step: usize) -> Option<Decisive> {
    let (node, input) = recording.input(step)?;
    let (label, sent) = recording.flight_of(step).map_or(("", 0), |it| (&it.label, it.origin.step));
    let node = node_name(node);
    let text = match input {
        Input::Message { from, .. } if sent > 0 => tr!(
            "This happens in step {step}, when {node} receives “{label}”, which {from} sent in \
             step {sent}.",
            from = node_name(from)
        ),
        Input::Message { from, .. } => tr!(
            "This happens in step {step}, when {node} receives “{label}” from {from}.",
            from = node_name(from)
        ),
        Input::Timer(_) => {
            tr!("This happens in step {step}, when the timer “{label}” of {node} expires.")
        }
        Input::Propose(value) => tr!("This happens in step {step}, when {node} proposes {value}."),
        Input::Start | Input::Restart => tr!("This happens in step {step}, when {node} restarts."),
        Input::Write { .. } | Input::Read { .. } => {
            tr!("This happens in step {step}, when {node} receives its client's request.")
        }
    };
    Some(Decisive::of_step(recording, step, text))
}

/// Names the last step before the step `before` that has changed a node's state.
fn last_change(recording: &Recording, node: u8, before: usize) -> Decisive {
    let step = recording.last_change(node, before);
    let label = recording.flight_of(step).map_or("", |flight| &flight.label);
    let node = node_name(node);
    let text = match recording.input(step).map(|(_, input)| input) {
        None if before > recording.end() => tr!("No step changes the state of {node}."),
        None => tr!("No step before step {before} changes the state of {node}."),
        Some(Input::Message { from, .. }) => tr!(
            "{node} reached its state in step {step}, when it received “{label}” from {from}.",
            from = node_name(from)
        ),
        Some(Input::Timer(_)) => {
            tr!("{node} reached its state in step {step}, when its timer “{label}” expired.")
        }
        Some(Input::Propose(value)) => {
            tr!("{node} reached its state in step {step}, when it proposed {value}.")
        }
        Some(Input::Start | Input::Restart) => {
            tr!("{node} reached its state in step {step}, when it restarted.")
        }
        Some(Input::Write { .. } | Input::Read { .. }) => {
            tr!("{node} reached its state in step {step}, when it received a request.")
        }
    };
    Decisive::of_step(recording, step, text)
}
