//! The complete event trace of a run, for export to a file.

use super::execution::PendingMessage;
use super::game::{self, PROCESSES, Payload};
use super::play::{Chooser, Run};
use super::snapshot::{BOTH_DECIDED, decided_value};
use super::state_graph::StateGraph;
use super::target::BivalenceTarget;
use diagram_kit::facts;
use figure::{Fact, TraceEvent, TraceKind, TraceMessage};
use machine::{NodeId, Time};
use model_checker::valency::Valency;
use protocols::consensus::Note;

/// Emits every delivery in order, each followed by the messages that its receiver sent.
pub fn trace(state_graph: &StateGraph, run: &Run, each: &mut dyn FnMut(&TraceEvent)) {
    for (step, execution) in (0_u32..).zip(&run.executions) {
        if let Some(before) = step.checked_sub(1) {
            each(&delivery(state_graph, run, before));
        }
        for message in execution.messages().iter().filter(|message| message.since == step) {
            let (at, payload) = (Time::s(step.into()), message.payload.to_string());
            let sent = TraceEvent::of_message(at, TraceKind::Sent, trace_message(message), payload);
            each(&sent.with_targets([BivalenceTarget::Process(message.from.0)]));
        }
    }
}

fn delivery(state_graph: &StateGraph, run: &Run, step: u32) -> TraceEvent {
    let delivery = &run.turns[step as usize].delivery;
    let is_suspicion = game::suspected(delivery.from).is_some();
    let kind = if is_suspicion { TraceKind::Suspected } else { TraceKind::Arrived };
    let (at, text) = (Time::s(u64::from(step) + 1), line(state_graph, run, step));
    let mut event = TraceEvent::new(at, kind, Some(id(delivery.to)), text);
    event.message = run.message(step).as_ref().map(trace_message);
    let targets = [BivalenceTarget::Turn(step + 1), BivalenceTarget::Process(delivery.to.0)];
    event.with_targets(targets).with_details(details(run, step))
}

/// Returns the id of a node in the trace.
fn id(node: NodeId) -> String {
    if node.0 == PROCESSES { "coin".to_owned() } else { format!("p{}", node.0 + 1) }
}

/// Describes a delivery and its result, in the fixed wording of traces.
fn line(state_graph: &StateGraph, run: &Run, step: u32) -> String {
    let turn = &run.turns[step as usize];
    let scheduler = match turn.by {
        Chooser::User | Chooser::Shortcut => "you",
        Chooser::Adversary => "the adversary",
        Chooser::Order => "given order",
        Chooser::Random => "random order",
    };
    let to = id(turn.delivery.to);
    let event = match game::suspected(turn.delivery.from).map(id) {
        Some(suspect) if turn.delivery.payload == (Payload::Suspicion { is_correct: true }) => {
            format!("{to} suspects {suspect}; {suspect} has crashed")
        }
        Some(suspect) => format!("{to} suspects {suspect}; {suspect} has not crashed"),
        None => format!("{} \u{2192} {to}", id(turn.delivery.from)),
    };
    let mut parts = vec![format!("{scheduler}, delivery {}: {event}", step + 1)];
    for &(node, note) in run.executions[step as usize + 1].notes() {
        match note {
            Note::Decided(value) => parts.push(format!("{} decides {value}", id(node))),
            Note::Flipped(value) if state_graph.tosses_coins() => {
                parts.push(format!("the coin of {} shows {value}", id(node)));
            }
            _ => {}
        }
    }
    if turn.stabilized {
        let detector = |trusted| format!("failure detection of {}", id(trusted));
        let oracle = state_graph.game().trusted().map_or("clocks".to_owned(), detector);
        parts.push(format!("from here {oracle} can be trusted"));
    }
    let possible = match state_graph.valency(turn.to) {
        Valency::Bivalent => "0 or 1 possible",
        Valency::Zero => "only 0 possible",
        Valency::One => "only 1 possible",
        Valency::Undecidable => "no decision possible",
        Valency::Unknown => "unknown",
    };
    parts.push(match state_graph.decided(turn.to) {
        0 => possible.to_owned(),
        BOTH_DECIDED => "two decided differently".to_owned(),
        decided => format!("{} is decided, {possible}", decided_value(decided)),
    });
    parts.join("; ")
}

/// Returns the facts of a delivery: a forced suspicion, and the notes of the processes.
fn details(run: &Run, step: u32) -> Vec<Fact> {
    let suspected = game::suspected(run.turns[step as usize].delivery.from);
    let notes = run.executions[step as usize + 1].notes().iter();
    let noted = notes.filter_map(|&(node, note)| match note {
        Note::Suspects(_) | Note::Trusts(_) => None,
        _ => Some(facts::consensus(note)?.with("node", id(node))),
    });
    suspected.map(|peer| facts::suspicion(true, id(peer))).into_iter().chain(noted).collect()
}

fn trace_message(message: &PendingMessage) -> TraceMessage {
    TraceMessage { id: message.id.into(), from: id(message.from), to: id(message.to) }
}
