//! A restarted server that must join its group again, and that serves clients until it has.
//!
//! Such a server is *offline*. It answers reads from its own data, whatever the read was meant to
//! wait for, and accepts no writes. If it gives up joining, it becomes *standalone*: it confirms
//! writes alone. Those writes are *errant*, and the group never admits a server that has any.

use super::requests::Request;
use super::{Elected, PeerMessage, State, Step, Timer};
use crate::store::client::{Key, Op, Outcome, ServerEffects, ServerEvent, Value};

use crate::store::raft::{self, GroupStatus, Note};
use crate::store::reason::{Obstacle, Reason, Source};

/// A server's status, with the latest errant value of each key. The values survive a crash.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Membership {
    pub status: GroupStatus,
    errant: Vec<(Key, Value)>,
}

impl Membership {
    pub fn errant_value(&self, key: Key) -> Option<Value> {
        self.errant.iter().find(|it| it.0 == key).map(|it| it.1)
    }
}

impl State {
    /// Returns the server's relation to its group.
    #[must_use]
    pub fn group_status(&self) -> GroupStatus {
        self.membership.status
    }

    /// Returns true if the server sends and receives the group's messages.
    pub(super) fn takes_part(&self) -> bool {
        match self.group_status() {
            GroupStatus::Online => true,
            GroupStatus::Joining => self.membership.errant.is_empty(),
            GroupStatus::Starting | GroupStatus::Standalone => false,
        }
    }
}

impl Elected {
    /// Takes a server offline, if it has restarted and must join again.
    pub(super) fn start_offline(&self, state: &mut State, out: &mut dyn ServerEffects<Self>) {
        if let Some(rejoin) = self.rejoin.filter(|_| state.raft.term() > 0) {
            state.membership.status = GroupStatus::Starting;
            out.note(Note::Group(GroupStatus::Starting));
            out.set_timer(Timer::Join, rejoin.earliest..=rejoin.earliest);
        }
    }
}

impl Step<'_> {
    /// Returns true if a server outside the protocol must ignore an event.
    pub(super) fn ignores(&mut self, event: &ServerEvent<Elected>) -> bool {
        match event {
            _ if self.state.takes_part() => false,
            ServerEvent::Peer(_, message) => !matches!(message, PeerMessage::Forward(..)),
            ServerEvent::Timeout(timer @ Timer::Raft(raft::Timer::Election)) => {
                // The server still needs this timer if it later finds no leader.
                self.out.set_timer(*timer, self.server.raft.election.clone());
                true
            }
            _ => false,
        }
    }

    pub(super) fn on_join_timer(&mut self) {
        let Some(rejoin) = self.server.rejoin else { return };
        match self.state.group_status() {
            GroupStatus::Starting => {
                self.state.membership.status = GroupStatus::Joining;
                if let Some(limit) = rejoin.standalone_after {
                    self.set_timer(Timer::Join, limit.saturating_sub(rejoin.earliest));
                }
            }
            GroupStatus::Joining => self.set_status(GroupStatus::Standalone),
            GroupStatus::Online | GroupStatus::Standalone => {}
        }
    }

    /// Brings a joining server online, once it knows a leader.
    pub(super) fn join(&mut self) {
        if self.state.group_status() == GroupStatus::Joining && self.state.raft.leader().is_some() {
            self.set_status(GroupStatus::Online);
        }
    }

    fn set_status(&mut self, status: GroupStatus) {
        self.state.membership.status = status;
        self.out.note(Note::Group(status));
    }

    /// Ends a request at a server that is not online.
    pub(super) fn serve_alone(&mut self, request: &Request) {
        let is_standalone = self.state.group_status() == GroupStatus::Standalone;
        match request.op {
            _ if !request.is_at_home() => self.fail(request, Obstacle::NotLeader),
            Op::Read(key) => {
                let value = self.state.value(key);
                self.out.explain(Reason::Read(request.id, value, Source::OutsideGroup));
                self.reply(request, Outcome::Read(value, 1), 0);
            }
            Op::Write(key, value) if is_standalone => {
                let errant = &mut self.state.membership.errant;
                errant.retain(|it| it.0 != key);
                errant.push((key, value));
                self.out.explain(Reason::Errant(request.id));
                self.reply(request, Outcome::Written, 0);
            }
            Op::Write(..) => self.fail(request, Obstacle::NoLeader(0)),
        }
    }
}
