//! The complete event trace of a run, for export to a file.

use super::execution::PendingMessage;
use super::game;
use super::play::Run;
use super::state_graph::StateGraph;
use super::target::BivalenceTarget;
use super::text;
use crate::kit::facts;
use figure::{Fact, TraceEvent, TraceKind, TraceMessage};
use machine::Time;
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
    let (delivery, execution) =
        (&run.turns[step as usize].delivery, &run.executions[step as usize]);
    let shift = run.turns[..step as usize].last().map_or(0, |turn| turn.shift);
    let is_suspicion = game::suspected(delivery.from).is_some();
    let kind = if is_suspicion { TraceKind::Suspected } else { TraceKind::Arrived };
    let (at, text) = (Time::s(u64::from(step) + 1), text::turn(state_graph, run, step));
    let mut event = TraceEvent::new(at, kind, Some(game::name(delivery.to)), text);
    event.message =
        execution.find(delivery, shift).map(|index| trace_message(&execution.messages()[index]));
    let targets = [BivalenceTarget::Turn(step + 1), BivalenceTarget::Process(delivery.to.0)];
    event.with_targets(targets).with_details(details(run, step))
}

/// Returns the facts of a delivery: a forced suspicion, and the notes of the processes.
fn details(run: &Run, step: u32) -> Vec<Fact> {
    let suspected = game::suspected(run.turns[step as usize].delivery.from);
    let notes = run.executions[step as usize + 1].notes().iter();
    let noted = notes.filter_map(|&(node, note)| match note {
        Note::Suspects(_) | Note::Trusts(_) => None,
        _ => Some(facts::consensus(note)?.with("node", game::name(node))),
    });
    suspected
        .map(|peer| facts::suspicion(true, game::name(peer)))
        .into_iter()
        .chain(noted)
        .collect()
}

fn trace_message(message: &PendingMessage) -> TraceMessage {
    TraceMessage {
        id: message.id.into(),
        from: game::name(message.from),
        to: game::name(message.to),
    }
}
