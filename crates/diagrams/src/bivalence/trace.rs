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

/// Hands out every delivery in order, each followed by what it made its receiver send.
pub fn trace(map: &StateGraph, run: &Run, each: &mut dyn FnMut(&TraceEvent)) {
    for (step, live) in (0_u32..).zip(&run.lives) {
        if let Some(before) = step.checked_sub(1) {
            each(&delivery(map, run, before));
        }
        for letter in live.letters().iter().filter(|letter| letter.since == step) {
            let it = carried(letter);
            each(&TraceEvent {
                at: Time::s(step.into()),
                kind: TraceKind::Sent,
                process: Some(it.from.clone()),
                text: format!("sent {}->{} #{} {}", it.from, it.to, it.id, letter.says),
                message: Some(it),
                targets: vec![BivalenceTarget::Process(letter.from.0).into()],
                set: None,
                details: Vec::new(),
            });
        }
    }
}

fn delivery(map: &StateGraph, run: &Run, step: u32) -> TraceEvent {
    let (what, live) = (&run.turns[step as usize].what, &run.lives[step as usize]);
    let shift = run.turns[..step as usize].last().map_or(0, |turn| turn.shift);
    let is_suspicion = game::suspected(what.from).is_some();
    TraceEvent {
        at: Time::s(u64::from(step) + 1),
        kind: if is_suspicion { TraceKind::Suspected } else { TraceKind::Arrived },
        process: Some(game::name(what.to)),
        message: live.find(what, shift).map(|at| carried(&live.letters()[at])),
        text: text::turn(map, run, step),
        targets: vec![
            BivalenceTarget::Turn(step + 1).into(),
            BivalenceTarget::Process(what.to.0).into(),
        ],
        set: None,
        details: details(run, step),
    }
}

/// Returns the facts of a delivery: a forced suspicion, and the notes of the processes.
fn details(run: &Run, step: u32) -> Vec<Fact> {
    let suspected = game::suspected(run.turns[step as usize].what.from);
    let notes = run.lives[step as usize + 1].notes().iter();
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

fn carried(letter: &PendingMessage) -> TraceMessage {
    TraceMessage { id: letter.id.into(), from: game::name(letter.from), to: game::name(letter.to) }
}
