//! The narration of held links. A hold depends on nothing but the interventions, so it needs no
//! record.

use crate::parts::text::{list, name};
use figure::{Cue, CueKind};
use i18n::tr;
use machine::{NodeId, NodeSet, Time};
use sim::{Input, Intervention, NodeNames};

/// Returns the cues for the holds and releases up to `now`. Simultaneous ones of one sender share
/// a cue.
pub fn cues(names: NodeNames, inputs: &[Input], now: Time) -> Vec<Cue> {
    let mut held = vec![NodeSet::default(); names.nodes.into()];
    let mut cues = Vec::new();
    for group in inputs.chunk_by(|a, b| a.at == b.at).take_while(|group| group[0].at <= now) {
        let (at, before) = (group[0].at, held.clone());
        for input in group {
            match input.intervention {
                Intervention::Hold(from, to) => _ = held[from.index()].insert(to),
                Intervention::Release(from, to) => held[from.index()].remove(to),
                _ => {}
            }
        }
        for ((before, after), sender) in before.iter().zip(&held).zip((0..).map(NodeId)) {
            let ends =
                |to: NodeSet| (!to.is_empty()).then(|| (name(names, sender), list(names, to)));
            if let Some((from, to)) = ends(before.minus(*after)) {
                let text = tr!("The network releases the messages from {from} to {to}.");
                cues.push(Cue::new(CueKind::MessagesReleased, at, text).named(tr!("released")));
            }
            if let Some((from, to)) = ends(after.minus(*before)) {
                let text = tr!("The network holds back the messages from {from} to {to}.");
                cues.push(Cue::new(CueKind::MessagesHeld, at, text).named(tr!("held")));
            }
        }
    }
    cues
}
