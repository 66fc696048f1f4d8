//! The sentences for the steps of a run, and for the effects of a handler.

use crate::execution::Execution;
use crate::nodes::{NodeSet, node_name};
use crate::protocol::{Protocol, ValueId};
use crate::script::Effect;
use crate::step::Step;
use crate::world::{Event, Pending, World};
use challenge_format::Workload;
use i18n::tr;

/// Joins names or numbers: `A, B and C`.
pub fn list(items: impl IntoIterator<Item = impl ToString>) -> String {
    let mut items: Vec<String> = items.into_iter().map(|item| item.to_string()).collect();
    let last = items.pop().unwrap_or_default();
    match items.into_iter().reduce(|others, next| tr!("list" => "{others}, {next}")) {
        Some(others) => tr!("list" => "{others} and {last}"),
        None => last,
    }
}

/// Lists the names of some nodes.
pub fn names(nodes: NodeSet) -> String {
    list(nodes.iter().map(node_name))
}

/// Describes the start of a run.
pub fn start(nodes: u8) -> &'static str {
    match nodes {
        3 => tr!("The three nodes start."),
        4 => tr!("The four nodes start."),
        _ => tr!("The five nodes start."),
    }
}

/// Returns true if some node's state changes during the last `cycle` steps of `worlds`.
pub fn rotates(worlds: &[World], cycle: usize) -> bool {
    worlds[worlds.len() - 1 - cycle..].windows(2).any(|pair| pair[0].states != pair[1].states)
}

/// Describes the step that follows `run`. `worlds` has the system at each moment of that run.
pub fn step(protocol: &Protocol, run: &Execution, worlds: &[World], step: Step) -> String {
    let world = &run.world;
    let is_set = world.model.workload == Workload::Set;
    match step {
        Step::Write { node, request, value } => match node_name(node) {
            node if is_set => {
                tr!("The client of {node} adds {value} to the set (request {request}).")
            }
            node => tr!("The client of {node} writes x = {value} (request {request})."),
        },
        Step::Read { node, request } => match node_name(node) {
            node if is_set => tr!("The client of {node} reads the set (request {request})."),
            node => tr!("The client of {node} reads x (request {request})."),
        },
        Step::Propose { node, value } => {
            tr!("Node {node} proposes {value}.", node = node_name(node))
        }
        Step::Deliver(origin) | Step::Lose(origin) | Step::Duplicate(origin) => {
            world.find(origin).map_or_else(String::new, |it| delivery(protocol, world, it, step))
        }
        Step::Crash(node) => tr!("Node {node} crashes.", node = node_name(node)),
        Step::Restart(node) if world.crashed.contains(node) => {
            tr!("Node {node} restarts, and keeps only its disk.", node = node_name(node))
        }
        Step::Restart(node) => {
            tr!(
                "Node {node} crashes and restarts, and keeps only its disk.",
                node = node_name(node)
            )
        }
        Step::Isolate(nodes) => {
            tr!("A partition separates {node} from the others.", node = names(nodes))
        }
        Step::Heal => tr!("The partition heals.").to_owned(),
        Step::Calm => match world.model.timing.max_delay_ms {
            Some(ms) => tr!(
                "The network becomes calm. From now on, a message takes at most {ms} ms, timers \
                 are exact, and crashes are the only faults."
            ),
            None => {
                tr!("The network becomes calm. From now on, crashes are the only faults.").into()
            }
        },
        Step::Wait(ms) => tr!("Time advances by {ms} ms."),
        Step::Settle => settling(worlds, run.cycle().unwrap_or(0)),
    }
}

fn delivery(protocol: &Protocol, world: &World, pending: &Pending, step: Step) -> String {
    let Event { to, from, content } = pending.event;
    let (to, label, sent) = (node_name(to), protocol.value(content).label(), pending.origin.step);
    let Some(from) = from.map(node_name) else {
        return tr!("The timer “{label}” of {to} expires.");
    };
    match step {
        Step::Lose(_) if world.has_crashed_sender(pending) => {
            tr!("The crash keeps {from}'s “{label}” from reaching {to}.")
        }
        Step::Lose(_) => tr!("The network loses “{label}” on its way from {from} to {to}."),
        Step::Duplicate(_) => {
            tr!("Node {to} receives a copy of “{label}” from {from}. The message stays in flight.")
        }
        _ if sent == 0 => tr!("Node {to} receives “{label}”, which {from} sent at the start."),
        _ if from == to => {
            tr!("Node {to} receives “{label}”, which it sent to itself in step {sent}.")
        }
        _ => tr!("Node {to} receives “{label}”, which {from} sent in step {step}.", step = sent),
    }
}

/// Describes the end of the writes, after a run whose last `cycle` steps can repeat.
fn settling(worlds: &[World], cycle: usize) -> String {
    let last = worlds.len() - 1;
    let first = last + 1 - cycle;
    match cycle {
        0 => tr!("The network has settled: no message is in flight. The final reads begin.").into(),
        1 => tr!(
            "The network has settled: step {last} changes nothing, and can repeat forever. The \
             final reads begin."
        ),
        _ if rotates(worlds, cycle) => {
            tr!("The states keep changing, but steps {first} to {last} lead back to the same \
             configuration, and can repeat forever. The final reads begin.")
        }
        _ => {
            tr!("The network has settled: steps {first} to {last} change no node's state, and can \
             repeat forever. The final reads begin.")
        }
    }
}

/// Describes the effects of a node's handler. `before` and `after` surround its step.
pub fn effects(
    protocol: &Protocol,
    (before, after): (&World, &World),
    node: u8,
    effects: &[(Effect<ValueId>, u32)],
) -> Vec<String> {
    let (name, label) = (node_name(node), |value: ValueId| protocol.value(value).label());
    // Consecutive sends of one message share a sentence.
    let groups = effects.chunk_by(|a, b| match (a.0, b.0) {
        (Effect::Send { message: a, .. }, Effect::Send { message: b, .. }) => label(a) == label(b),
        _ => false,
    });
    let receiver = |&(effect, _): &(Effect<ValueId>, u32)| {
        let Effect::Send { to, message } = effect else { return None };
        let receiver = node_name(to).to_string();
        let can_arrive = after.can_arrive(Event { to, from: Some(node), content: message });
        Some(if can_arrive { receiver } else { tr!("{receiver} (lost)") })
    };
    let has_ended = |id: i64| {
        let request = before.requests.iter().find(|it| it.node == node && i64::from(it.id) == id);
        let is_abandoned =
            after.requests.iter().any(|it| i64::from(it.id) == id && it.is_abandoned);
        request.is_some_and(|request| request.is_answered || is_abandoned)
    };
    let sentence = |group: &[(Effect<ValueId>, u32)]| match group[0].0 {
        Effect::Send { message, .. } => {
            let receivers = list(group.iter().filter_map(receiver));
            tr!("{name} sends “{label}” to {receivers}.", label = label(message))
        }
        Effect::SetTimer { name: timer, .. } => {
            tr!("{name} sets the timer “{label}”.", label = label(timer))
        }
        Effect::CancelTimer { name: timer } => {
            tr!("{name} cancels the timer “{label}”.", label = label(timer))
        }
        Effect::Reply { request, .. } if has_ended(request) => {
            tr!("{name} replies to request {request}, for which no client waits any longer.")
        }
        Effect::Reply { request, value: Some(value) } => {
            tr!("{name} answers request {request} with {value}.", value = protocol.value(value))
        }
        Effect::Reply { request, value: None } => tr!("{name} acknowledges request {request}."),
        Effect::Decide(value) => tr!("{name} decides {value}."),
    };
    groups.map(sentence).collect()
}
