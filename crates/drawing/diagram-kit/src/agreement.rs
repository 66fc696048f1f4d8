//! Recording, describing and drawing runs of consensus protocols.
//!
//! A diagram combines its protocols into one machine with `one_of!` and implements
//! [`ObservableConsensus`] for it. The module `record` records the decisions of each process,
//! `narrator` describes the run in text and links related objects, `cues` narrates it, and
//! `lanes` draws its sequence diagram. `causes` puts recorded faults into words, and `terms` has
//! the texts that depend on the protocol's terms. `sketch` records its sketch and its nodes' inputs.
//! `undelivered` names the messages that the network loses or holds back.

mod causes;
mod cues;
pub mod glyph;
mod lanes;
mod legend;
mod narrator;
pub mod notation;
mod record;
mod sketch;
mod terms;
mod trace;
mod undelivered;

use machine::NodeId;
use protocols::consensus::{Consensus, Note};
use std::fmt::Display;

pub use super::parts::symbols::horizontal_line;
pub use cues::actor;
pub use lanes::Lanes;
pub use legend::LEGEND;
pub use narrator::Narrator;
pub use record::{
    ConsensusRun, DECIDED, EventKind, Record, RecordWriter, RecordedEvent, Recurrence, Step, VALID,
    headline_without_survivors,
};
pub use sketch::{NodeAt, SketchStyle, SketchedConsensus, erase_others};
pub use terms::{DecisionTerm, RoundTerm};

/// A consensus protocol that a diagram can record, describe and draw.
pub trait ObservableConsensus: Consensus<State: Display, Msg: Display> + 'static {
    /// The text between a process's name and the value in the trace's line for a coin flip.
    const COIN: &'static str = "flips";

    /// True if the diagram itself drops a message only when its sender crashes before sending it.
    const DROPS_ARE_UNSENT: bool = false;

    /// Returns the number of signatures that a message carries.
    fn signatures(&self, msg: &Self::Msg) -> u32 {
        let _ = msg;
        0
    }

    /// Returns true if a message only reports that its sender is alive.
    fn is_heartbeat(msg: &Self::Msg) -> bool {
        let _ = msg;
        false
    }

    /// Describes the content of a message.
    fn describe_message(msg: &Self::Msg) -> String {
        msg.to_string()
    }

    /// Returns the few words that label a message in a picture, such as `vote 1`.
    fn message_label(msg: &Self::Msg) -> String;

    /// Returns the id of a message's purpose. The record keeps the first message with each id.
    fn message_purpose(msg: &Self::Msg) -> &'static str;

    /// Describes a note of `node`, if the protocol has its own terms for it, such as `B commits`.
    fn describe_note(&self, node: NodeId, note: Note) -> Option<String> {
        let _ = (node, note);
        None
    }

    /// Returns the trace's line for a note, if the protocol has its own terms for it.
    fn trace_note(&self, node: NodeId, note: Note) -> Option<String> {
        let _ = (node, note);
        None
    }

    /// Returns the fact that a process establishes by sending a message, such as its promise.
    fn sent_fact(msg: &Self::Msg) -> Option<figure::Fact> {
        let _ = msg;
        None
    }

    /// Describes the state of a process that has not decided.
    fn describe_state(state: &Self::State) -> String {
        state.to_string()
    }

    /// Returns the round number and a hash of the processes' states, if a round has just begun. The
    /// hash must not depend on the round number, because it is used to detect a run that repeats
    /// itself.
    fn round_state_hash(world: &sim::World<Self>) -> Option<(u32, u64)> {
        let _ = world;
        None
    }
}
