//! The handling of client requests at a home replica: the server that a client sends them to.

use super::{Message, Note, Raft, RaftEffects, Role, State, StateMachine, leader};
use crate::store::client::admission::{Admission, admit};
use crate::store::client::{Op, OpId, Outcome};
use crate::store::reason::{Obstacle, Reason};
use machine::NodeId;

impl<S: StateMachine> Raft<S> {
    /// Handles a client's request. The server executes it as the leader, forwards it to the known
    /// leader, or refuses it.
    pub(super) fn handle_request(
        &self,
        state: &mut State<S>,
        id: OpId,
        op: Op,
        out: &mut RaftEffects<S>,
    ) {
        if state.leader.is_none() {
            out.explain(Reason::Failed(id, self.no_leader(state)));
        }
        if let Op::Write(..) = op {
            // The decision is stored, so that a duplicate of a refused write is never executed.
            match admit(&mut state.disk.admissions, id, state.leader.is_some()) {
                Admission::Pass => {}
                Admission::Refuse => return refuse(id, out),
                Admission::Ignore => return,
            }
        }
        match state.leader {
            None => refuse(id, out),
            Some(leader) if leader == state.me => self.execute(state, (id.client, id, op), out),
            Some(leader) => out.send(leader, Message::Forward(id, op)),
        }
    }

    /// Handles a request that a home replica forwarded. A server that is not the leader refuses a
    /// read. It does not reply to a write, because a duplicate of the write may have been executed.
    pub(super) fn handle_forward(
        &self,
        state: &mut State<S>,
        (from, id, op): (NodeId, OpId, Op),
        out: &mut RaftEffects<S>,
    ) {
        if state.role == Role::Leader {
            return self.execute(state, (from, id, op), out);
        }
        out.explain(Reason::Failed(id, Obstacle::NotLeader));
        if let Op::Read(_) = op {
            out.send(from, Message::Relay(id, Outcome::Refused));
        }
    }

    /// Returns the obstacle of a server that knows no leader.
    pub(crate) fn no_leader(&self, state: &State<S>) -> Obstacle {
        Obstacle::NoLeader(self.election_quorum_in(state.members()) as u8)
    }

    fn execute(
        &self,
        state: &mut State<S>,
        (reply_to, id, op): (NodeId, OpId, Op),
        out: &mut RaftEffects<S>,
    ) {
        match op {
            Op::Read(key) => self.start_read(state, (reply_to, id, key), out),
            Op::Write(key, value) => match S::write(id, key, value) {
                Some(command) => self.propose_write(state, (reply_to, command), out),
                None => leader::reply(out, reply_to, id, Outcome::Refused),
            },
        }
    }
}

fn refuse<S: StateMachine>(id: OpId, out: &mut RaftEffects<S>) {
    out.note(Note::Refused(id));
    leader::reply(out, id.client, id, Outcome::Refused);
}
