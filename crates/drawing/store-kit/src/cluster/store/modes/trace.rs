//! The wording of traces for a store with operating modes.
//!
//! Programs read traces, so the wording is fixed and always English.

use crate::cluster::trace::Traced;
use machine::NodeId;
use protocols::store::modes::{CatchUp, Mode, Modes, Note, PeerMessage};

impl<S: Traced + CatchUp> Traced for Modes<S> {
    fn trace_message(message: &Self::Peer) -> String {
        match message {
            PeerMessage::Heartbeat(_) => "heartbeat".to_owned(),
            PeerMessage::Store(message) => S::trace_message(message),
        }
    }

    fn trace_note(node: NodeId, note: &Self::Note) -> Option<String> {
        Some(match note {
            Note::Store(note) => return S::trace_note(node, note),
            Note::Gated(outcome) => format!("{node} {}", outcome.description()),
            Note::Entered(mode, heard) => {
                let behaviour = match mode {
                    Mode::Target => "works as usual",
                    Mode::Minority => "takes itself for a minority",
                    Mode::Recovery => "recovers",
                };
                let heard: Vec<String> = heard.iter().map(|server| server.to_string()).collect();
                format!("{node} {behaviour}: it hears {}", heard.join(" "))
            }
            Note::CallerEntered(index, mode) => {
                let behaviour = match mode {
                    Mode::Target => "calls it again",
                    Mode::Minority => "calls it no more",
                    Mode::Recovery => "makes trial calls",
                };
                format!("service {} in front of {node} {behaviour}", index + 1)
            }
        })
    }
}
