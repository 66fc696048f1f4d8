//! The sketch of Raft.

use crate::cluster::sketch::nodes::{CANDIDATE, LEADER, NodeState, PRE_CANDIDATE};
use crate::cluster::sketch::payload::{Kind, Payload, Payloads, Tag};
use crate::cluster::sketch::stores::{LOG_DIFFERS, SketchedStore, replica};
use crate::cluster::store::{NEVER_WRITTEN, ObservableStore, SHOWN_KEY};
use i18n::tr;
use machine::NodeId;
use protocols::store::raft::{Append, Membership, Message, Raft, Role};
use scene::Color;

fn append_payload(append: &Append) -> Payload {
    let entries = append.entries.as_slice();
    if let Some((write, term)) = entries.iter().rev().find_map(|it| Some((it.command?, it.term))) {
        return Kind::Copy(write.value).essential().tagged(Tag::Term(term));
    }
    let payload = if entries.is_empty() {
        Kind::Heartbeat.routine()
    } else if entries.iter().any(|it| it.change.is_some()) {
        Kind::Control(tr!(const "members")).essential()
    } else {
        Kind::Control(tr!(const "no-op")).routine()
    };
    payload.tagged(Tag::Term(entries.last().map_or(append.term, |it| it.term)))
}

/// Returns the payload of a batching leader's append, which states its size instead of its term.
fn batch_payload(append: &Append) -> Payload {
    let writes = append.entries.as_slice().iter().filter(|it| it.command.is_some()).count();
    append_payload(append).tagged((writes > 1).then_some(Tag::Batch(writes)))
}

impl Payloads for Raft {
    fn payload(&self, _from: NodeId, _to: NodeId, message: &Message) -> Payload {
        let (kind, term) = match message {
            Message::Append(append) if self.flush.is_some() => return batch_payload(append),
            Message::Append(append) => return append_payload(append),
            Message::RequestVote(ballot) => (Kind::Ballot, Some(ballot.term)),
            Message::RequestPreVote(it) => (Kind::Control(tr!(const "pre-vote?")), Some(it.term)),
            Message::Vote { granted, .. } | Message::PreVote { granted, .. } => {
                (Kind::Vote(*granted), None)
            }
            Message::InstallSnapshot { snapshot, .. } => match snapshot.store.get(SHOWN_KEY) {
                NEVER_WRITTEN => (Kind::Control(tr!(const "snapshot")), None),
                value => (Kind::Repair(value), None),
            },
            Message::Appended { .. } => (Kind::Ack, None),
            Message::Rejected { term, prev: 0, .. } => {
                (Kind::Rejection(tr!(const "refused")), Some(*term))
            }
            Message::Rejected { .. } => (LOG_DIFFERS, None),
            Message::Forward(_, op) => ((*op).into(), None),
            Message::Relay(_, outcome) => (Kind::Response(*outcome), None),
            Message::TimeoutNow { term } => (Kind::Control(tr!(const "take over")), Some(*term)),
        };
        kind.essential().tagged(term.map(Tag::Term))
    }
}

/// With batching, the subject is the appends. The sketch then omits logs and the first election.
impl SketchedStore for Raft {
    fn has_warm_up(&self) -> bool {
        self.flush.is_some()
    }

    fn node_state(&self, node: NodeId, state: &Self::State) -> NodeState {
        let role = match (state.role(), state.membership()) {
            (Role::Leader, _) => Some(LEADER),
            (Role::PreCandidate, _) => Some(PRE_CANDIDATE),
            (Role::Candidate, _) => Some(CANDIDATE),
            (_, Membership::Learner) => Some((tr!(const "learner"), Color::Muted)),
            (_, Membership::NonMember) => Some((tr!(const "non-member"), Color::Muted)),
            _ => None,
        };
        // A follower only adopts the term that a message states.
        let (tag, log) = (
            (state.role() != Role::Follower).then(|| Tag::Term(state.term())),
            self.log_view(state),
        );
        NodeState {
            role,
            tag,
            log,
            vote: state.voted_for().filter(|it| *it != node).map(|it| (state.term(), it)),
            has_raft_log: true,
            shows_log: self.flush.is_none(),
            ..replica(&|key| state.value(key))
        }
    }
}
