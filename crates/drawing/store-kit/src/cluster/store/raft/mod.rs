//! `ObservableStore` for Raft: the checks of its five safety properties, and the display of its
//! states, notes and messages. A *note* is an event that a server reports to observers, and the
//! *ghost* holds the history variables of the checks.

mod sketch;
mod trace;

use super::{
    Design, EntryContent, InvariantInfo, InvariantViolation, LogEntry, LogView, MessageKind,
    Notice, ObservableStore, Role, SHOWN_KEY, ServerData, ServerView, Servers, StoreEvent, Write,
};
use crate::cluster::raft_admin::change_label;
use crate::cluster::text::{self, register};
use consistency::analysis::evidence::Event;
use diagram_kit::parts::text::series;
use figure::{CueKind, sentences};
use i18n::tr;
use machine::{NodeId, NodeSet, Time};
use protocols::store::client::{Op, OpId};
use protocols::store::raft::invariants::{self, Finding, Ghost, Witness};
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
    InvariantInfo::of(
        &invariants::ELECTION_SAFETY,
        tr!(const "Election Safety"),
        tr!(const "At most one leader can be elected in a given term."),
    ),
    InvariantInfo::of(
        &invariants::LEADER_APPEND_ONLY,
        tr!(const "Leader Append-Only"),
        tr!(
            const "A leader never overwrites or deletes entries in its log; it only appends new \
                   ones."
        ),
    ),
    InvariantInfo::of(
        &invariants::LOG_MATCHING,
        tr!(const "Log Matching"),
        tr!(
            const "If two logs hold an entry with the same index and term, they are identical in \
                   all entries up to that index."
        ),
    ),
    InvariantInfo::of(
        &invariants::LEADER_COMPLETENESS,
        tr!(const "Leader Completeness"),
        tr!(
            const "An entry committed in a term is in the log of the leader of every later \
                   term."
        ),
    ),
    InvariantInfo::of(
        &invariants::STATE_MACHINE_SAFETY,
        tr!(const "State Machine Safety"),
        tr!(
            const "If a server has applied an entry at an index, no other server ever applies a \
                   different entry at that index."
        ),
    ),
];

/// Returns the id and the state of each server that is up.
fn running_servers<'a>(
    store: &Raft,
    servers: &Servers<'a, Raft>,
) -> impl Iterator<Item = (NodeId, &'a State)> {
    let with_state = |node| Some((node, servers(node)?));
    NodeSet::first(store.servers.into()).iter().filter_map(with_state)
}

/// Describes a violated invariant, and names the servers whose lost data has contributed to it.
fn describe_violation(witness: &Witness) -> String {
    let name = text::server(witness.node.0);
    let finding = match witness.finding {
        Finding::SecondLeader(first, term) => {
            tr!(
                "{first} and {name} were both elected in term {term}",
                first = text::server(first.0)
            )
        }
        Finding::ChangedLog(term, last) => {
            tr!("{name} leads term {term}, and has changed its log at or before entry {last}")
        }
        Finding::DifferentLogs(other, index, term) => tr!(
            "{name} and {other} both hold an entry {index} of term {term}, but their logs differ \
             there or before",
            other = text::server(other.0),
        ),
        Finding::MissingEntry { term, index, commit_term, .. } => {
            tr!("{name} leads term {term} without entry {index}, committed in term {commit_term}")
        }
        Finding::OtherEntry(index, _) => {
            tr!("{name} applies an entry {index} other than the one applied before")
        }
    };
    let count = witness.lost_disks.len();
    let names = series(witness.lost_disks.iter().map(|(node, _)| text::server(node.0)).collect());
    match witness.finding {
        _ if count == 0 => finding,
        Finding::SecondLeader(..) => {
            tr!("{finding}; {names} had forgotten its vote, and voted twice")
        }
        _ => tr!("{finding}; {names} had lost its disk"
            | "{finding}; {names} had lost their disks" % count),
    }
}

/// Lists a value for each follower of a leader: `B 4, C 3`.
fn per_follower(state: &State, value: fn(raft::Index, raft::Index) -> raft::Index) -> String {
    let items = state
        .progress()
        .map(|(node, matched, next)| format!("{} {}", text::server(node.0), value(matched, next)));
    items.reduce(|others, next| tr!("list" => "{others}, {next}")).unwrap_or_default()
}

/// The history variables of Raft's checks.
#[derive(Clone, Default)]
pub struct RaftGhost {
    invariants: Ghost,
    /// True if the servers discard client sessions, which list the writes in a snapshot.
    discards_sessions: bool,
}

impl ObservableStore for Raft {
    type Ghost = RaftGhost;
    type Goal = raft::Index;

    fn invariants(&self) -> &'static [InvariantInfo] {
        &INVARIANTS
    }

    fn ghost(&self) -> RaftGhost {
        use raft::Mechanism::{Session, StoredSession};
        let discards_sessions = matches!(self.disabled, Some(Session | StoredSession));
        RaftGhost { invariants: Ghost::default(), discards_sessions }
    }

    fn check_invariants(
        &self,
        ghost: &mut RaftGhost,
        servers: &Servers<'_, Self>,
        node: NodeId,
    ) -> Vec<InvariantViolation> {
        let is_client = node.0 >= self.servers;
        if is_client {
            return Vec::new();
        }
        let violations =
            ghost.invariants.observe_at(node, &RaftServers { servers, count: self.servers });
        violations
            .into_iter()
            .map(|violation| InvariantViolation {
                id: violation.invariant.id,
                why: describe_violation(&violation.explanation),
            })
            .collect()
    }

    fn convergence_goal(&self, servers: &Servers<'_, Self>) -> raft::Index {
        let states = || running_servers(self, servers).map(|(_, state)| state);
        let known = states().map(State::commit_index).max().unwrap_or(0);
        // A restart forgets the commit index. If a majority has forgotten it, only their logs show
        // which entries may be committed.
        let unaware_ends = || {
            let unaware = states().filter(|it| it.commit_index() == it.disk().log().base());
            unaware.map(|it| it.disk().log().last_index())
        };
        let is_on_majority = |end: &raft::Index| {
            2 * unaware_ends().filter(|other| other >= end).count() > usize::from(self.servers)
        };
        unaware_ends().filter(is_on_majority).fold(known, raft::Index::max)
    }

    fn has_converged(&self, goal: &raft::Index, servers: &Servers<'_, Self>) -> bool {
        // A server that is no longer a member receives no entries.
        let latest = running_servers(self, servers).max_by_key(|(_, state)| state.commit_index());
        let Some((_, latest)) = latest else { return true };
        let mut members =
            running_servers(self, servers).filter(|(node, _)| latest.members().is_member(*node));
        members.all(|(_, state)| {
            // Without one of Raft's mechanisms, an index does not determine the applied state.
            let lags = self.disabled.is_none() && state.commit_index() < latest.commit_index();
            state.commit_index() >= *goal && (lags || state.store().has_values_of(latest.store()))
        })
    }

    fn holds_write(ghost: &RaftGhost, data: ServerData<'_, Self>, (id, ..): Write) -> bool {
        let disk = match data {
            ServerData::Up(state) => state.disk(),
            ServerData::Down(disk) => disk,
        };
        // A snapshot keeps the effects of its writes, even if it has lost their sessions.
        disk.contains_command(id) || ghost.discards_sessions && disk.log().base() > 0
    }

    fn design(&self) -> Design {
        Design { has_leaders: true, has_logs: true, ..Design::default() }
    }

    fn leader(&self, servers: &Servers<'_, Self>) -> Option<NodeId> {
        let leaders =
            running_servers(self, servers).filter(|(_, state)| state.role() == raft::Role::Leader);
        leaders.max_by_key(|(_, state)| state.term()).map(|(node, _)| node)
    }

    fn server_view(state: &State) -> ServerView {
        let role = match state.role() {
            raft::Role::Follower => Role::Follower,
            raft::Role::PreCandidate => Role::PreCandidate(state.ballot_term()),
            raft::Role::Candidate => Role::Candidate,
            raft::Role::Leader => Role::Leader,
        };
        let (term, commit) = (state.term(), state.commit_index());
        let special_role = match state.membership() {
            Membership::Learner if role != Role::Leader => tr!("learner"),
            Membership::NonMember if role != Role::Leader => tr!("non-member"),
            _ => "",
        };
        let version = if special_role.is_empty() {
            tr!("term {term}, #{commit}")
        } else {
            special_role.to_owned()
        };
        let version_help = if special_role.is_empty() {
            tr!("the current term and the number of committed log entries, including the empty \
                 entry that each new leader adds")
        } else {
            tr!("it counts toward no quorum")
        };
        let value = state.value(SHOWN_KEY);
        ServerView { role, version, version_help, special_role, ..ServerView::holding(value) }
    }

    fn election_timer(&self) -> Option<(raft::Timer, Time)> {
        Some((raft::Timer::Election, *self.election.end()))
    }

    fn log_view(&self, state: &State) -> Option<LogView> {
        let (commit, quorum) = (state.commit_index(), self.awaited_quorum(state));
        let log = Self::stored_log(state.disk())?;
        let indices = log.entries.iter().map(|it| it.index);
        let duplicates = indices.filter(|it| self.is_open_duplicate(state, *it)).collect();
        Some(LogView { commit, quorum, duplicates, ..log })
    }

    /// The commit index is not stored, so only the entries of the snapshot count as committed.
    fn stored_log(disk: &Self::Disk) -> Option<LogView> {
        let last = disk.log().last_index();
        let entry = |index| {
            let entry = disk.log().entry(index)?;
            let content = match (entry.command, entry.change) {
                (Some(write), _) => EntryContent::Write(write.key, write.value),
                (None, Some(change)) => EntryContent::Membership(change.server),
                (None, None) => EntryContent::Empty,
            };
            Some(LogEntry { index, term: entry.term, content })
        };
        let latest = last.saturating_sub(LogView::ENTRIES_MAX) + 1..=last;
        Some(LogView {
            term_name: tr!("term"),
            term: disk.term(),
            last,
            commit: disk.log().base(),
            entries: latest.filter_map(entry).collect(),
            quorum: None,
            duplicates: Vec::new(),
        })
    }

    fn describe_state(state: &State) -> String {
        let (last, commit, term) = (state.last_index(), state.commit_index(), state.term());
        let log = tr!("Log of {count} entry, {commit} committed."
            | "Log of {count} entries, {commit} committed." % last);
        let vote = match state.voted_for() {
            Some(node) => tr!("In term {term} it voted for {node}.", node = text::server(node.0)),
            None => tr!("No vote in term {term}."),
        };
        let mut text = sentences(&log, &vote);
        if state.members() != Members::default() {
            let ids =
                (0..raft::ADMINISTERED_MAX).filter(|id| !state.members().is_voter(NodeId(*id)));
            let names = series(ids.map(text::server).collect());
            text = sentences(&text, &tr!("Non-voters in its latest configuration: {names}."));
        }
        if state.role() == raft::Role::Leader {
            let progress = tr!(
                "Last replicated entry (matchIndex): {matched}. Next entry to send (nextIndex): \
                 {next}.",
                matched = per_follower(state, |matched, _| matched),
                next = per_follower(state, |_, next| next),
            );
            text = sentences(&text, &progress);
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

    fn appends_write(message: &Message) -> bool {
        let Message::Append(append) = message else { return false };
        append.entries.as_slice().iter().any(|entry| entry.command.is_some())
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

    fn event_kind(note: &Note) -> Option<StoreEvent> {
        let notice = |kind, value: &u32, wording| Notice::new(kind, [*value, 0], wording);
        Some(match note {
            Note::StartedElection { term } => StoreEvent::StartedElection(*term),
            Note::BecameLeader { term } => StoreEvent::BecameLeader(*term),
            Note::SteppedDown { .. } | Note::Admin(AdminNote::LeaderRemoved) => {
                StoreEvent::SteppedDown
            }
            Note::Deposed { by, term } => StoreEvent::Deposed(*by, *term),
            Note::Admin(note) => StoreEvent::Admin(*note),
            Note::StartedPreVote { term } => {
                StoreEvent::Notable(notice(CueKind::PreVote, term, |name, [term, _]| {
                    tr!("{name} starts a pre-vote for term {term}")
                }))
            }
            Note::Truncated { from } => {
                StoreEvent::Truncated(notice(CueKind::Truncation, from, |name, [from, _]| {
                    tr!("{name} truncates its log from entry {from}")
                }))
            }
            Note::InstalledSnapshot { index } => {
                StoreEvent::Notable(notice(CueKind::Snapshot, index, |name, [index, _]| {
                    tr!("{name} installs a snapshot up to entry {index}")
                }))
            }
            Note::Restarted { .. }
            | Note::Voted { .. }
            | Note::BecameFollower { .. }
            | Note::Committed { .. }
            | Note::SentSnapshot { .. }
            | Note::Lease(_)
            | Note::Group(_)
            | Note::Refused(_) => return None,
        })
    }

    fn fact(note: &Note) -> Option<figure::Fact> {
        diagram_kit::facts::raft(note)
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
        match message {
            Message::RequestVote(ballot) => tr!("Vote for me (term {term})", term = ballot.term),
            Message::Vote { granted: true, term } => tr!("Yes (term {term})"),
            Message::RequestPreVote(_) => tr!("Would you vote for me?").to_owned(),
            Message::PreVote { granted: true, .. } => tr!("Yes (pre-vote)").to_owned(),
            Message::PreVote { .. } => tr!("No (pre-vote)").to_owned(),
            Message::Append(append) => match append.entries.as_slice() {
                [] => tr!("heartbeat").to_owned(),
                [Entry { command: Some(command), .. }] => {
                    tr!("append {value}", value = text::assignment(command.key, command.value))
                }
                [Entry { change: Some(change), .. }] => change_label(*change),
                // This is the empty entry with which a leader begins its term.
                [_] => tr!("I lead term {term}", term = append.term),
                entries => tr!("append {count} entry" | "append {count} entries" % entries.len()),
            },
            Message::Appended { .. } => tr!("stored").to_owned(),
            // Logs cannot differ at index 0, so a rejection there is about an outdated term.
            Message::Rejected { term, prev: 0, .. } | Message::Vote { term, .. } => {
                tr!("No (term {term})")
            }
            Message::Rejected { .. } => tr!("my log differs").to_owned(),
            Message::InstallSnapshot { .. } => tr!("snapshot").to_owned(),
            Message::Forward(_, op) => text::request_label(*op),
            Message::Relay(_, outcome) => text::outcome_label(*outcome),
            Message::TimeoutNow { .. } => tr!("Start an election").to_owned(),
        }
    }

    fn describe_message(message: &Message) -> String {
        match message {
            Message::RequestVote(ballot) => {
                tr!("request a vote in term {term}", term = ballot.term)
            }
            Message::Vote { granted: true, term } => tr!("vote granted in term {term}"),
            Message::RequestPreVote(ballot) => {
                tr!("request a pre-vote for term {term}", term = ballot.term)
            }
            Message::PreVote { granted: true, .. } => tr!("pre-vote granted").to_owned(),
            Message::Vote { term, .. } | Message::PreVote { term, .. } => {
                tr!("vote refused in term {term}")
            }
            Message::Append(append) => match append.entries.as_slice() {
                [] => tr!("heartbeat in term {term}", term = append.term),
                entries => {
                    let write = |entry: &Entry| match entry.change {
                        Some(change) => Some(change_label(change)),
                        None => entry.command.map(|command| register(command.key, command.value)),
                    };
                    let writes: Vec<_> = entries.iter().filter_map(write).collect();
                    let (index, writes) = (append.prev + 1, writes.join(", "));
                    tr!("append from entry {index}: {writes}")
                }
            },
            Message::Appended { matched, .. } => tr!("log matches up to entry {matched}"),
            Message::Rejected { term, prev: 0, .. } => tr!("refused: term {term} has begun"),
            Message::Rejected { prev, .. } => tr!("log differs at entry {prev}"),
            Message::InstallSnapshot { snapshot, .. } => {
                tr!("snapshot up to entry {index}", index = snapshot.index)
            }
            Message::Forward(_, op) => text::forwarded(*op),
            Message::Relay(_, outcome) => text::outcome(*outcome),
            Message::TimeoutNow { .. } => tr!("start an election now").to_owned(),
        }
    }
}
