//! The wording of traces for Raft.
//!
//! Programs read traces, so the wording is fixed and always English.

use crate::cluster::trace::{Traced, outcome, request};
use diagram_kit::parts::text::register;
use machine::NodeId;
use protocols::store::raft::{AdminNote, Entry, Message, Note, Raft};

impl Traced for Raft {
    fn trace_message(message: &Message) -> String {
        match message {
            Message::RequestVote(ballot) => format!("request a vote in term {}", ballot.term),
            Message::Vote { granted: true, term } => format!("vote granted in term {term}"),
            Message::RequestPreVote(ballot) => {
                format!("request a pre-vote for term {}", ballot.term)
            }
            Message::PreVote { granted: true, .. } => "pre-vote granted".to_owned(),
            Message::Vote { term, .. } | Message::PreVote { term, .. } => {
                format!("vote refused in term {term}")
            }
            Message::Append(append) => match append.entries.as_slice() {
                [] => format!("heartbeat in term {}", append.term),
                entries => {
                    let write = |entry: &Entry| match entry.change {
                        Some(change) => Some(change.to_string()),
                        None => entry.command.map(|command| register(command.key, command.value)),
                    };
                    let writes: Vec<_> = entries.iter().filter_map(write).collect();
                    format!("append from entry {}: {}", append.prev + 1, writes.join(", "))
                }
            },
            Message::Appended { matched, .. } => format!("log matches up to entry {matched}"),
            Message::Rejected { term, prev: 0, .. } => format!("refused: term {term} has begun"),
            Message::Rejected { prev, .. } => format!("log differs at entry {prev}"),
            Message::InstallSnapshot { snapshot, .. } => {
                format!("snapshot up to entry {}", snapshot.index)
            }
            Message::Forward(_, op) => format!("{} for a client", request(*op)),
            Message::Relay(_, result) => outcome(*result),
            Message::TimeoutNow { .. } => "start an election now".to_owned(),
        }
    }

    fn trace_note(node: NodeId, note: &Self::Note) -> Option<String> {
        Some(match note {
            Note::StartedElection { term } => format!("{node} stands for election in term {term}"),
            Note::BecameLeader { term } => format!("{node} leads term {term}"),
            Note::SteppedDown { .. } | Note::Admin(AdminNote::LeaderRemoved) => {
                format!("{node} steps down")
            }
            Note::Deposed { by, term } => {
                format!("{node} steps down, because {by} has a higher term ({term})")
            }
            Note::Admin(note) => format!("{node} {note}"),
            Note::Group(_) => format!("{node} {note}"),
            Note::StartedPreVote { term } => format!("{node} starts a pre-vote for term {term}"),
            Note::Truncated { from } => format!("{node} truncates its log from entry {from}"),
            Note::InstalledSnapshot { index } => {
                format!("{node} installs a snapshot up to entry {index}")
            }
            _ => return None,
        })
    }
}
