//! `ObservableStore` for Raft.

use super::{Broken, Face, Kept, Kind, Role, Rule, Servers, Watched, What, Write};
use crate::kit::cluster::words::{self, register};
use check::analysis::evidence::Event;
use machine::{NodeId, NodeSet, Time};
use protocols::store::client::{Op, OpId};
use protocols::store::raft::invariants::{self, Ghost};
use protocols::store::raft::{self, Entry, Message, Note, Raft, State};

/// The servers and their count, adapted to the interface that Raft's invariants use.
struct Seen<'a, 'b>(&'a Servers<'b, Raft>, u8);

impl invariants::Servers for Seen<'_, '_> {
    fn count(&self) -> u8 {
        self.1
    }

    fn get(&self, at: NodeId) -> Option<&State> {
        self.0(at)
    }
}

const RULES: [Rule; 5] = [
    Rule::of(&invariants::ELECTION_SAFETY),
    Rule::of(&invariants::LEADER_APPEND_ONLY),
    Rule::of(&invariants::LOG_MATCHING),
    Rule::of(&invariants::LEADER_COMPLETENESS),
    Rule::of(&invariants::STATE_MACHINE_SAFETY),
];

/// Those that are up.
fn all<'a>(store: &Raft, servers: &Servers<'a, Raft>) -> impl Iterator<Item = (NodeId, &'a State)> {
    let at = |node| Some((node, servers(node)?));
    NodeSet::first(store.servers.into()).iter().filter_map(at)
}

impl Watched for Raft {
    type Ghost = Ghost;
    type Goal = raft::Index;

    fn rules(&self) -> &'static [Rule] {
        &RULES
    }

    fn ghost(&self) -> Ghost {
        Ghost::default()
    }

    fn observe(&self, ghost: &mut Ghost, servers: &Servers<'_, Self>, node: NodeId) -> Vec<Broken> {
        if node.0 >= self.servers {
            return Vec::new();
        }
        let fallen = ghost.observe_at(node, &Seen(servers, self.servers));
        fallen.into_iter().map(|it| Broken { id: it.invariant.id, why: it.why }).collect()
    }

    fn goal(&self, servers: &Servers<'_, Self>) -> raft::Index {
        all(self, servers).map(|(_, state)| state.commit_index()).max().unwrap_or(0)
    }

    fn reached(&self, goal: &raft::Index, servers: &Servers<'_, Self>) -> bool {
        all(self, servers).all(|(_, state)| state.commit_index() >= *goal)
    }

    fn holds(_: &Ghost, kept: Kept<'_, Self>, (id, ..): Write) -> bool {
        match kept {
            Kept::Up(state) => state.disk().holds(id),
            Kept::Down(disk) => disk.holds(id),
        }
    }

    fn has_leaders(&self) -> bool {
        true
    }

    fn leader(&self, servers: &Servers<'_, Self>) -> Option<NodeId> {
        let leads = all(self, servers).filter(|(_, state)| state.role() == raft::Role::Leader);
        leads.max_by_key(|(_, state)| state.term()).map(|(node, _)| node)
    }

    fn face(state: &State) -> Face {
        let role = match state.role() {
            raft::Role::Follower => Role::Follower,
            raft::Role::PreCandidate | raft::Role::Candidate => Role::Candidate,
            raft::Role::Leader => Role::Leader,
        };
        let version = format!("term {}, #{}", state.term(), state.commit_index());
        let about = "its term, and how many entries of its log are committed; a new leader begins with an empty one";
        let value = state.value(0);
        Face { role, holds: true, value, siblings: 1, version, about, apart: "" }
    }

    fn alarm(&self) -> Option<(raft::Timer, Time)> {
        Some((raft::Timer::Election, *self.election.end()))
    }

    fn log(state: &State) -> Option<(u32, u32)> {
        Some((state.last_index(), state.commit_index()))
    }

    fn detail(state: &State) -> String {
        let (last, commit, term) = (state.last_index(), state.commit_index(), state.term());
        let vote = state.voted_for().map_or_else(
            || format!("No vote in term {term}."),
            |node| format!("In term {term} it voted for {node}."),
        );
        let each = |of: &dyn Fn((NodeId, raft::Index, raft::Index)) -> (NodeId, raft::Index)| {
            let words = state.progress().map(of).map(|(node, index)| format!("{node} {index}"));
            words.collect::<Vec<_>>().join(", ")
        };
        let mut out = format!("Log of {last} entries, {commit} committed. {vote}");
        if state.role() == raft::Role::Leader {
            let matched = each(&|(node, matched, _)| (node, matched));
            let next = each(&|(node, _, next)| (node, next));
            out += &format!(
                " It knows that the others hold (matchIndex) {matched}, and sends next (nextIndex) {next}."
            );
        }
        out
    }

    fn kind(peer: &Message) -> Kind {
        match peer {
            Message::RequestVote(_) | Message::RequestPreVote(_) => Kind::Ask,
            Message::Vote { .. } | Message::PreVote { .. } => Kind::Vote,
            Message::Append(append) if append.entries.as_slice().is_empty() => Kind::Heartbeat,
            Message::Append(_) | Message::InstallSnapshot { .. } => Kind::Append,
            Message::Appended { .. } | Message::Rejected { .. } => Kind::Ack,
            Message::Forward(_, Op::Read(_)) => Kind::Read,
            Message::Forward(..) => Kind::Write,
            Message::Relay(..) => Kind::Answer,
        }
    }

    fn evidence(node: NodeId, note: &Note) -> Option<Event> {
        Some(match *note {
            Note::BecameLeader { term } => Event::Elected(term, node),
            Note::BecameFollower { .. } | Note::SteppedDown { .. } => Event::Resigned(node),
            Note::Committed { .. } => Event::Stored(node),
            Note::StartedPreVote { .. } | Note::StartedElection { .. } => Event::Doubted(node),
            _ => return None,
        })
    }

    fn tell(note: &Note) -> Option<What> {
        Some(match note {
            Note::StartedElection { term } => What::Stood(*term),
            Note::BecameLeader { term } => What::Led(*term),
            Note::SteppedDown { .. } => What::SteppedDown,
            Note::StartedPreVote { term } => {
                What::Said(format!("asks whether it could win term {term}"))
            }
            Note::Truncated { from } => {
                What::Said(format!("throws away its log from entry {from} on"))
            }
            Note::InstalledSnapshot { index } => {
                What::Said(format!("takes over a snapshot up to entry {index}"))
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

    fn operation(peer: &Message) -> Option<OpId> {
        match peer {
            Message::Forward(id, _) | Message::Relay(id, _) => Some(*id),
            Message::Append(append) => match append.entries.as_slice() {
                [only] => only.command.map(|command| command.id),
                _ => None,
            },
            _ => None,
        }
    }

    fn describe(peer: &Message) -> String {
        match peer {
            Message::RequestVote(ballot) => format!("vote for me in term {}", ballot.term),
            Message::Vote { granted: true, term } => format!("you have my vote in term {term}"),
            Message::RequestPreVote(ballot) => {
                format!("would you vote for me in term {}?", ballot.term)
            }
            Message::PreVote { granted: true, .. } => "I would vote for you".to_owned(),
            Message::Vote { term, .. } | Message::PreVote { term, .. } => {
                format!("not my vote: I know of term {term}")
            }
            Message::Append(append) => match append.entries.as_slice() {
                [] => format!("I lead term {}", append.term),
                entries => {
                    let write = |entry: &Entry| entry.command.map(|it| register(it.key, it.value));
                    let writes: Vec<_> = entries.iter().filter_map(write).collect();
                    format!("log from entry {} on: {}", append.prev + 1, writes.join(", "))
                }
            },
            Message::Appended { matched, .. } => format!("I have all up to entry {matched}"),
            Message::Rejected { prev, .. } => format!("my log differs at entry {prev}"),
            Message::InstallSnapshot { snapshot, .. } => {
                format!("all there is up to entry {}", snapshot.index)
            }
            Message::Forward(_, what) => format!("{} for a client", words::op(*what)),
            Message::Relay(_, came) => words::outcome(*came),
        }
    }
}
