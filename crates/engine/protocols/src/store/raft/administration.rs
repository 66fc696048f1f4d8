//! Single-server membership changes with learners (thesis 4.1, 4.2), and leadership transfer
//! (3.10).
//!
//! A change is a log entry. Every server uses the latest configuration in its log, committed or
//! not. A leader starts a change only after it has committed the previous change and an entry of
//! its own term. The second condition is missing from the thesis (D. Ongaro, "bug in single-server
//! membership changes", raft-dev, 2015).
//!
//! Two details differ from the thesis:
//! - While a server hears from a leader, it ignores requests for votes only from servers that are
//!   not voters in its configuration. The thesis (4.2.3) ignores them from all servers.
//! - A learner has caught up when it holds every committed entry. The thesis (4.2.1) times rounds
//!   of replication instead.
//!
//! The rest of Raft reaches this module only through the function pointers in [`Administration`],
//! so a program that never calls [`Raft::with_administration`] does not contain its code.

use super::leader::Progress;
use super::{
    ADMINISTERED_MAX, AdminAction, AdminNote, AdminRefusal, AdminRequest, Entry, Mechanism,
    Members, Membership, Message, Note, Raft, RaftEffects, Role, State, StateMachine, Timer,
};
use crate::store::client::{Op, ServerEvent};
use crate::store::reason::{Obstacle, Reason};
use machine::NodeId;

/// A function that handles an input of a server.
type Handler<S, Input> = fn(&Raft<S>, &mut State<S>, Input, &mut RaftEffects<S>);

/// Support for membership changes and leadership transfer. See [`Raft::with_administration`].
#[derive(Clone, Debug)]
pub struct Administration<S: StateMachine> {
    /// The configuration of an empty log.
    pub(super) initial: Members,
    pub(super) step: Handler<S, ServerEvent<Raft<S>>>,
    pub(super) command: Handler<S, u32>,
}

/// Compares the initial configurations, because the handlers are always the same.
impl<S: StateMachine> PartialEq for Administration<S> {
    fn eq(&self, other: &Self) -> bool {
        self.initial == other.initial
    }
}

impl<S: StateMachine> Eq for Administration<S> {}

impl<S: StateMachine> Raft<S> {
    /// Makes the servers accept [`AdminRequest`]s as commands. The last `spare` servers start as
    /// non-members, and the others as voters. The quorums must be majorities.
    #[must_use]
    pub fn with_administration(self, spare: u8) -> Self {
        debug_assert!(self.quorum_reduction == 0 && !self.is_disabled(Mechanism::Majority));
        debug_assert!(spare == 0 || (spare < self.servers && self.servers <= ADMINISTERED_MAX));
        let remove = |server| AdminRequest { action: AdminAction::Remove, server: NodeId(server) };
        let spares = (self.servers - spare..self.servers).map(remove);
        let administration = Administration {
            initial: spares.fold(Members::default(), Members::after),
            step: Self::step_with_administration,
            command: Self::handle_admin_request,
        };
        Self { administration: Some(administration), ..self }
    }

    /// Handles an event with the basic protocol, and adds the rules of this module around it.
    fn step_with_administration(
        &self,
        state: &mut State<S>,
        event: ServerEvent<Self>,
        out: &mut RaftEffects<S>,
    ) {
        if matches!(event, ServerEvent::Timeout(Timer::Election)) {
            if let Some(target) = state.transfer.take() {
                out.note(Note::Admin(AdminNote::TransferAborted(target)));
            }
            if !state.is_leader() && !may_campaign(state) {
                if state.role != Role::Follower {
                    self.become_follower(state, state.disk.term, out);
                }
                state.leader = None;
                return;
            }
        }
        if is_dropped(state, &event) {
            if let ServerEvent::Request(id, ..) | ServerEvent::Peer(_, Message::Forward(id, _)) =
                event
            {
                out.explain(Reason::Failed(id, Obstacle::Transfer));
            }
            return;
        }
        let committed_before = state.committed_members();
        // `handle` consumes the event, so the details that are needed afterwards are saved first.
        let (mut append_from, mut ack_from, mut timeout_now_term) = (None, None, None);
        match event {
            ServerEvent::Peer(from, Message::Append(_)) => append_from = Some(from),
            ServerEvent::Peer(from, Message::Appended { .. }) => ack_from = Some(from),
            ServerEvent::Peer(_, Message::TimeoutNow { term }) => timeout_now_term = Some(term),
            _ => {}
        }
        self.handle(state, event, out);
        if state.is_leader() {
            // The target of a transfer may just have caught up.
            if ack_from == state.transfer {
                send_timeout_now(state, out);
            }
            return self.finish_change(state, committed_before, out);
        }
        state.transfer = None;
        let heard_from_leader = append_from.is_some() && append_from == state.leader;
        if timeout_now_term == Some(state.disk.term) && may_campaign(state) {
            // The leader has asked for this election, so it needs no pre-vote.
            self.campaign(state, out);
        } else if heard_from_leader && state.members() != Members::default() {
            // Some servers are not voters. While this timer runs, `is_dropped` ignores their
            // requests for votes.
            self.start_lease_timer(state, out);
        }
    }

    fn handle_admin_request(&self, state: &mut State<S>, code: u32, out: &mut RaftEffects<S>) {
        let Some(request) = AdminRequest::from_code(code) else { return };
        if let Some(reason) = self.reason_to_refuse(state, request) {
            return out.note(Note::Admin(AdminNote::Refused(request, reason)));
        }
        out.note(Note::Admin(AdminNote::Started(request)));
        if request.action == AdminAction::TransferLeadership {
            state.transfer = Some(request.server);
            self.send_batch(state, out);
            // The transfer is aborted when this timer expires.
            self.set_election_timer(out);
            return send_timeout_now(state, out);
        }
        if request.action == AdminAction::AddLearner {
            state.progress[request.server.index()] = Progress::unknown(state.last_index());
        }
        let committed_before = state.committed_members();
        let entry = Entry { term: state.disk.term, command: None, change: Some(request) };
        self.append_as_leader(state, entry, out);
        self.finish_change(state, committed_before, out);
    }

    /// Returns the reason why a server cannot act on a request now, if there is one.
    fn reason_to_refuse(&self, state: &State<S>, request: AdminRequest) -> Option<AdminRefusal> {
        use AdminAction::{AddLearner, Promote, Remove, TransferLeadership};
        use Membership::{Learner, NonMember, Voter};
        if !state.is_leader() {
            return Some(AdminRefusal::NotLeader);
        }
        let (members, server) = (state.members(), request.server);
        let is_uncommitted_change =
            |index| state.log().entry(index).is_some_and(|entry| entry.change.is_some());
        Some(match (request.action, members.of(server)) {
            _ if state.transfer.is_some() => AdminRefusal::TransferInProgress,
            (AddLearner, Voter | Learner) => AdminRefusal::AlreadyMember,
            (Promote, Voter | NonMember) => AdminRefusal::NotLearner,
            (Remove, NonMember) => AdminRefusal::NotMember,
            (Remove, Voter) if members.voters(self.servers) == 1 => AdminRefusal::LastVoter,
            (TransferLeadership, Learner | NonMember) => AdminRefusal::NotVoter,
            (TransferLeadership, Voter) if server == state.me => AdminRefusal::AlreadyLeader,
            (TransferLeadership, Voter) => return None,
            // The remaining rules apply only to membership changes.
            _ if (state.commit + 1..=state.last_index()).any(is_uncommitted_change) => {
                AdminRefusal::UncommittedChange
            }
            _ if state.commit < state.term_start
                && !self.is_disabled(Mechanism::CommitBeforeChange) =>
            {
                AdminRefusal::NoCommitInTerm
            }
            (Promote, Learner) if state.progress[server.index()].matched < state.commit => {
                AdminRefusal::NotCaughtUp
            }
            _ => return None,
        })
    }

    /// Completes a change if the leader's committed configuration is no longer `before`.
    fn finish_change(&self, state: &mut State<S>, before: Members, out: &mut RaftEffects<S>) {
        let after = state.committed_members();
        if after == before {
            return;
        }
        out.note(Note::Admin(AdminNote::ChangeCommitted));
        // A smaller quorum may already have confirmed the waiting reads.
        self.serve_reads(state, out);
        let is_leader_removed = !may_campaign(state);
        for to in (0..self.servers).map(NodeId) {
            // A last heartbeat announces the commit to the servers that this leader stops
            // contacting. A removed server then knows that it need not start elections.
            let needs_last_heartbeat =
                before.is_member(to) && (is_leader_removed || !after.is_member(to));
            if needs_last_heartbeat && to != state.me {
                self.send_heartbeat(state, to, out);
            }
        }
        if is_leader_removed {
            out.note(Note::Admin(AdminNote::LeaderRemoved));
            self.become_follower(state, state.disk.term, out);
            state.transfer = None;
        }
    }
}

/// Returns true if a server may start elections. A removed server may do so until it knows that
/// its removal is committed, because it may be the only server that can win (thesis 4.2.2).
fn may_campaign<S: StateMachine>(state: &State<S>) -> bool {
    state.members().is_voter(state.me) || state.committed_members().is_voter(state.me)
}

/// Returns true if a server drops an event. A leader accepts no writes during a transfer, so that
/// the target can catch up, and their clients retry. A non-voter cannot depose a working leader.
fn is_dropped<S: StateMachine>(state: &State<S>, event: &ServerEvent<Raft<S>>) -> bool {
    match event {
        ServerEvent::Request(_, Op::Write(..), ())
        | ServerEvent::Peer(_, Message::Forward(_, Op::Write(..))) => state.transfer.is_some(),
        ServerEvent::Peer(from, Message::RequestVote(_)) => {
            state.is_led() && !state.members().is_voter(*from)
        }
        _ => false,
    }
}

/// Tells the target of a transfer to start an election, if it has the leader's whole log.
fn send_timeout_now<S: StateMachine>(state: &State<S>, out: &mut RaftEffects<S>) {
    if let Some(target) = state.transfer
        && state.progress[target.index()].matched == state.last_index()
    {
        out.send(target, Message::TimeoutNow { term: state.disk.term });
    }
}
