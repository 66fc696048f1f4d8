//! The wording of traces for the stores that replicate a log.
//!
//! Programs read traces, so the wording is fixed and always English.

use super::{Traced, outcome, request};
use diagram_kit::parts::text::{key, register};
use machine::NodeId;
use protocols::byzantine::ByzantineSystem;
use protocols::byzantine::pbft::Pbft;
use protocols::consensus;
use protocols::store::client::Outcome;
use protocols::store::consensus_server::ConsensusServer;
use protocols::store::epaxos::{self, CommandId, EPaxos};
use protocols::store::isr::{self, IsrLog};
use protocols::store::levels::{self, Levels};
use protocols::store::raft::{AdminNote, Entry, Message, Note, Raft};
use protocols::store::services::{self, Services};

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
            Note::StartedPreVote { term } => format!("{node} starts a pre-vote for term {term}"),
            Note::Truncated { from } => format!("{node} truncates its log from entry {from}"),
            Note::InstalledSnapshot { index } => {
                format!("{node} installs a snapshot up to entry {index}")
            }
            _ => return None,
        })
    }
}

impl Traced for Levels {
    fn trace_message(message: &Self::Peer) -> String {
        match message {
            levels::PeerMessage::Raft(message) => <Raft>::trace_message(message),
            levels::PeerMessage::Read(_, key) => format!("read {} for a client", self::key(*key)),
            levels::PeerMessage::Outcome(_, Outcome::Written, _) => "written".to_owned(),
            levels::PeerMessage::Outcome(_, result, _) => outcome(*result),
            levels::PeerMessage::CommitPoll(_) => "request the commit index".to_owned(),
            levels::PeerMessage::CommitPollReply(_, index) => format!("committed up to #{index}"),
        }
    }

    fn trace_note(node: NodeId, note: &Self::Note) -> Option<String> {
        <Raft>::trace_note(node, note)
    }
}

impl Traced for Services {
    fn trace_message(message: &Self::Peer) -> String {
        let suffix_by_store = ["", " (second store)", " (third store)"];
        Levels::trace_message(&message.msg) + suffix_by_store[usize::from(message.store)]
    }

    fn trace_note(node: NodeId, note: &Self::Note) -> Option<String> {
        Some(match note {
            services::Note::Store(0, note) => return Levels::trace_note(node, note),
            services::Note::Store(..) => return None,
            services::Note::Hit(index) => format!("{node} answers from cache {}", index + 1),
            services::Note::Failed(index) => {
                format!("{node} receives an error from service {}", index + 1)
            }
            services::Note::Degraded(index) => {
                format!("{node} answers from cache {}: degraded, may be stale", index + 1)
            }
        })
    }
}

impl Traced for IsrLog {
    fn trace_message(message: &isr::Message) -> String {
        match message {
            isr::Message::Forward(_, op) => format!("{} for a client", request(*op)),
            isr::Message::Relay(_, result) => outcome(*result),
            _ => message.to_string(),
        }
    }

    fn trace_note(node: NodeId, note: &Self::Note) -> Option<String> {
        Some(format!("{node} {note}"))
    }
}

impl Traced for EPaxos {
    fn trace_message(message: &Self::Peer) -> String {
        let name = match message {
            epaxos::PeerMessage::PreAccept(..) => "PreAccept",
            epaxos::PeerMessage::PreAcceptOk(..) => "PreAcceptOK",
            epaxos::PeerMessage::Accept(..) => "Accept",
            epaxos::PeerMessage::AcceptOk(..) => "AcceptOK",
            epaxos::PeerMessage::Commit(..) => "Commit",
            epaxos::PeerMessage::Recover(..) => "Recover",
            epaxos::PeerMessage::RecoverOk(..) => "RecoverOK",
            epaxos::PeerMessage::Validate(..) => "Validate",
            epaxos::PeerMessage::ValidateOk(..) => "ValidateOK",
            epaxos::PeerMessage::Waiting(..) => "Waiting",
        };
        let CommandId { key, number, server } = message.id();
        format!("{name} for command {server}{number} on {}", self::key(key))
    }

    fn trace_note(node: NodeId, note: &Self::Note) -> Option<String> {
        let action = match note {
            epaxos::Note::Committed { fast: true, .. } => "commits a command on the fast path",
            epaxos::Note::Committed { fast: false, .. } => "commits a command on the slow path",
            epaxos::Note::StartedRecovery(_) => "starts to recover an unfinished command",
            epaxos::Note::Reproposed(_) => "proposes a command again, because recovery aborted it",
        };
        Some(format!("{node} {action}"))
    }
}

impl Traced for ConsensusServer<ByzantineSystem<Pbft>> {
    fn trace_message(message: &Self::Peer) -> String {
        message.to_string()
    }

    fn trace_note(node: NodeId, note: &Self::Note) -> Option<String> {
        match note {
            consensus::Note::EnteredRound(view) => Some(format!("{node} changes to view {view}")),
            consensus::Note::Decided(value) => Some(format!("{node} decides {value}")),
            _ => None,
        }
    }
}
