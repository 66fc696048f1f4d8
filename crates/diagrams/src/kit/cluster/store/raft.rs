//! `ObservableStore` for Raft: the checks of its five safety properties, and the display of its
//! states, notes and messages. A *note* is an event that a server reports to observers, and the
//! *ghost* holds the history variables of the checks.

use super::{
    EntryContent, EventKind, InvariantInfo, InvariantViolation, LogEntry, LogView, MessageKind,
    ObservableStore, Role, SHOWN_KEY, ServerData, ServerView, Servers, Write,
};
use crate::kit::cluster::text::{self, register};
use check::analysis::evidence::Event;
use machine::{NodeId, NodeSet, Time};
use protocols::store::client::{Op, OpId};
use protocols::store::raft::invariants::{self, Ghost};
use protocols::store::raft::{
    self, AdminNote, Entry, Members, Membership, Message, Note, Raft, State,
};

/// The servers and their count, adapted to the interface that Raft's invariants use.
struct RaftServers<'a, 'b> {
    servers: &'a Servers<'b, Raft>,
    count: u8,
}

impl invariants::Servers for RaftServers<'_, '_> {
    fn count(&self) -> u8 {
        self.count
    }

    fn get(&self, node: NodeId) -> Option<&State> {
        (self.servers)(node)
    }
}

const INVARIANTS: [InvariantInfo; 5] = [
    InvariantInfo::of(&invariants::ELECTION_SAFETY),
    InvariantInfo::of(&invariants::LEADER_APPEND_ONLY),
    InvariantInfo::of(&invariants::LOG_MATCHING),
    InvariantInfo::of(&invariants::LEADER_COMPLETENESS),
    InvariantInfo::of(&invariants::STATE_MACHINE_SAFETY),
];

/// Returns the id and the state of each server that is up.
fn running_servers<'a>(
    store: &Raft,
    servers: &Servers<'a, Raft>,
) -> impl Iterator<Item = (NodeId, &'a State)> {
    let with_state = |node| Some((node, servers(node)?));
    NodeSet::first(store.servers.into()).iter().filter_map(with_state)
}

impl ObservableStore for Raft {
    type Ghost = Ghost;
    type Goal = raft::Index;

    fn invariants(&self) -> &'static [InvariantInfo] {
        &INVARIANTS
    }

    fn ghost(&self) -> Ghost {
        Ghost::default()
    }

    fn check_invariants(
        &self,
        ghost: &mut Ghost,
        servers: &Servers<'_, Self>,
        node: NodeId,
    ) -> Vec<InvariantViolation> {
        let is_client = node.0 >= self.servers;
        if is_client {
            return Vec::new();
        }
        let violations = ghost.observe_at(node, &RaftServers { servers, count: self.servers });
        violations
            .into_iter()
            .map(|violation| InvariantViolation {
                id: violation.invariant.id,
                why: violation.explanation,
            })
            .collect()
    }

    fn convergence_goal(&self, servers: &Servers<'_, Self>) -> raft::Index {
        running_servers(self, servers).map(|(_, state)| state.commit_index()).max().unwrap_or(0)
    }

    fn has_converged(&self, goal: &raft::Index, servers: &Servers<'_, Self>) -> bool {
        // A server that is no longer a member receives no entries.
        let latest = running_servers(self, servers).max_by_key(|(_, state)| state.commit_index());
        let members = latest.map(|(_, state)| state.members()).unwrap_or_default();
        running_servers(self, servers)
            .all(|(node, state)| state.commit_index() >= *goal || !members.is_member(node))
    }

    fn holds_write(_: &Ghost, data: ServerData<'_, Self>, (id, ..): Write) -> bool {
        match data {
            ServerData::Up(state) => state.disk().contains_command(id),
            ServerData::Down(disk) => disk.contains_command(id),
        }
    }

    fn has_leaders(&self) -> bool {
        true
    }

    fn leader(&self, servers: &Servers<'_, Self>) -> Option<NodeId> {
        let leaders =
            running_servers(self, servers).filter(|(_, state)| state.role() == raft::Role::Leader);
        leaders.max_by_key(|(_, state)| state.term()).map(|(node, _)| node)
    }

    fn server_view(state: &State) -> ServerView {
        let role = match state.role() {
            raft::Role::Follower => Role::Follower,
            raft::Role::PreCandidate | raft::Role::Candidate => Role::Candidate,
            raft::Role::Leader => Role::Leader,
        };
        let (term, commit) = (state.term(), state.commit_index());
        let special_role = match state.membership() {
            Membership::Learner if role != Role::Leader => "learner",
            Membership::NonMember if role != Role::Leader => "non-member",
            _ => "",
        };
        let version = if special_role.is_empty() {
            format!("term {term}, #{commit}")
        } else {
            special_role.to_owned()
        };
        let version_help = if special_role.is_empty() {
            "the current term and the number of committed log entries, including the empty entry that each new leader adds"
        } else {
            "it counts toward no quorum"
        };
        let value = state.value(SHOWN_KEY);
        ServerView {
            role,
            has_value: true,
            value,
            siblings: 1,
            version,
            version_help,
            special_role,
            ..ServerView::default()
        }
    }

    fn election_timer(&self) -> Option<(raft::Timer, Time)> {
        Some((raft::Timer::Election, *self.election.end()))
    }

    fn has_logs(&self) -> bool {
        true
    }

    fn log_view(&self, state: &State) -> Option<LogView> {
        let last = state.last_index();
        let entry = |index| {
            let entry = state.log().entry(index)?;
            let content = match (entry.command, entry.change) {
                (Some(write), _) => EntryContent::Write(write.key, write.value),
                (None, Some(change)) => EntryContent::Membership(change.server),
                (None, None) => EntryContent::Empty,
            };
            Some(LogEntry { index, term: entry.term, content })
        };
        let latest = last.saturating_sub(LogView::ENTRIES_MAX) + 1..=last;
        Some(LogView {
            term_name: "term",
            term: state.term(),
            last,
            commit: state.commit_index(),
            entries: latest.filter_map(entry).collect(),
            quorum: self.awaited_quorum(state),
        })
    }

    fn describe_state(state: &State) -> String {
        let (last, commit, term) = (state.last_index(), state.commit_index(), state.term());
        let vote = state.voted_for().map_or_else(
            || format!("No vote in term {term}."),
            |node| format!("In term {term} it voted for {node}."),
        );
        let mut text = format!("Log of {last} entries, {commit} committed. {vote}");
        let has_non_voters = state.members() != Members::default();
        if has_non_voters {
            text += " Non-voters in its latest configuration:";
            for node in (0..raft::ADMINISTERED_MAX).map(NodeId) {
                if !state.members().is_voter(node) {
                    text += &format!(" {node}");
                }
            }
            text.push('.');
        }
        if state.role() == raft::Role::Leader {
            let (matched, next): (Vec<_>, Vec<_>) = state
                .progress()
                .map(|(node, matched, next)| {
                    (format!("{node} {matched}"), format!("{node} {next}"))
                })
                .unzip();
            let (matched, next) = (matched.join(", "), next.join(", "));
            text += &format!(
                " Last replicated entry (matchIndex): {matched}. Next entry to send (nextIndex): {next}."
            );
        }
        text
    }

    fn message_kind(message: &Message) -> MessageKind {
        match message {
            Message::RequestVote(_) | Message::RequestPreVote(_) | Message::TimeoutNow { .. } => {
                MessageKind::Query
            }
            Message::Vote { .. } | Message::PreVote { .. } => MessageKind::Vote,
            Message::Append(append) if append.entries.as_slice().is_empty() => {
                MessageKind::Heartbeat
            }
            Message::Append(_) | Message::InstallSnapshot { .. } => MessageKind::Append,
            Message::Appended { .. } | Message::Rejected { .. } => MessageKind::Ack,
            Message::Forward(_, Op::Read(_)) => MessageKind::Read,
            Message::Forward(..) => MessageKind::Write,
            Message::Relay(..) => MessageKind::Response,
        }
    }

    fn evidence(node: NodeId, note: &Note) -> Option<Event> {
        Some(match *note {
            Note::BecameLeader { term } => Event::Elected(term, node),
            Note::BecameFollower { .. } | Note::SteppedDown { .. } => Event::Resigned(node),
            Note::Committed { .. } => Event::Stored(node),
            Note::StartedPreVote { .. } | Note::StartedElection { .. } => Event::Suspected(node),
            _ => return None,
        })
    }

    fn event_kind(note: &Note) -> Option<EventKind> {
        Some(match note {
            Note::StartedElection { term } => EventKind::StartedElection(*term),
            Note::BecameLeader { term } => EventKind::BecameLeader(*term),
            Note::SteppedDown { .. } | Note::Admin(AdminNote::LeaderRemoved) => {
                EventKind::SteppedDown
            }
            Note::Deposed { by, term } => EventKind::Deposed(*by, *term),
            Note::Admin(note) => EventKind::Notable(note.to_string()),
            Note::StartedPreVote { term } => {
                EventKind::Notable(format!("starts a pre-vote for term {term}"))
            }
            Note::Truncated { from } => {
                EventKind::Truncated(format!("truncates its log from entry {from}"))
            }
            Note::InstalledSnapshot { index } => {
                EventKind::Notable(format!("installs a snapshot up to entry {index}"))
            }
            Note::Restarted { .. }
            | Note::Voted { .. }
            | Note::BecameFollower { .. }
            | Note::Committed { .. }
            | Note::SentSnapshot { .. }
            | Note::Lease(_)
            | Note::Refused(_) => return None,
        })
    }

    #[cfg(feature = "files")]
    fn fact(note: &Note) -> Option<figure::Fact> {
        crate::kit::facts::raft(note)
    }

    fn operation(message: &Message) -> Option<OpId> {
        match message {
            Message::Forward(id, _) | Message::Relay(id, _) => Some(*id),
            Message::Append(append) => match append.entries.as_slice() {
                [only] => only.command.map(|command| command.id),
                _ => None,
            },
            _ => None,
        }
    }

    fn message_label(message: &Message) -> String {
        let answer = |granted: &bool| if *granted { "Yes" } else { "No" };
        match message {
            Message::RequestVote(ballot) => format!("Vote for me (term {})", ballot.term),
            Message::Vote { granted, term } => format!("{} (term {term})", answer(granted)),
            Message::RequestPreVote(_) => "Would you vote for me?".to_owned(),
            Message::PreVote { granted, .. } => format!("{} (pre-vote)", answer(granted)),
            Message::Append(append) => match append.entries.as_slice() {
                [] => "heartbeat".to_owned(),
                [Entry { command: Some(command), .. }] => {
                    format!("append {}", text::assignment(command.key, command.value))
                }
                [Entry { change: Some(change), .. }] => change.to_string(),
                // This is the empty entry with which a leader begins its term.
                [_] => format!("I lead term {}", append.term),
                entries => format!("append {} entries", entries.len()),
            },
            Message::Appended { .. } => "stored".to_owned(),
            // Logs cannot differ at index 0, so this rejects the sender's outdated term.
            Message::Rejected { term, prev: 0, .. } => format!("No (term {term})"),
            Message::Rejected { .. } => "my log differs".to_owned(),
            Message::InstallSnapshot { .. } => "snapshot".to_owned(),
            Message::Forward(_, op) => text::request_label(*op),
            Message::Relay(_, outcome) => text::outcome_label(*outcome),
            Message::TimeoutNow { .. } => "Start an election".to_owned(),
        }
    }

    fn describe_message(message: &Message) -> String {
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
            Message::Forward(_, op) => format!("{} for a client", text::op(*op)),
            Message::Relay(_, outcome) => text::outcome(*outcome),
            Message::TimeoutNow { .. } => "start an election now".to_owned(),
        }
    }
}
