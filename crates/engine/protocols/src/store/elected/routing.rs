//! Chooses the server for a request, and chooses again when the leader changes.

use super::requests::{Request, Stage};
use super::{Acknowledgement, Failover, PeerMessage, ReadData, Reader, Step};
use crate::store::client::Op;
use crate::store::raft::Command;
use crate::store::reason::{Obstacle, Reason};
use machine::{NodeId, Time};

/// The time after which a home repeats an unanswered request to the same server, as TCP would.
const RETRANSMISSION_TIMEOUT: Time = Time::s(1);

impl Step<'_> {
    /// Starts or forwards a request, if that is possible. Returns false if the request has ended.
    pub(super) fn route(&mut self, request: &mut Request) -> bool {
        let (target, term) = (self.target(request), self.state.raft.term());
        let is_logged = request.is_write() || self.server.read_data == ReadData::Logged;
        let failover = if is_logged { self.server.failover } else { Failover::Retry };
        let is_gone = |server| target != Some(server) || request.term != term;
        let interruption = match request.stage {
            Stage::Leading | Stage::Synchronizing if is_gone(self.me) => {
                Some(Obstacle::SteppedDown)
            }
            Stage::Forwarded(server) if is_gone(server) => {
                self.server.obstacle_of(self.state, request)
            }
            Stage::Selecting if !request.is_at_home() && target != Some(self.me) => {
                Some(Obstacle::NotLeader)
            }
            _ => None,
        };
        match (interruption, failover) {
            (Some(obstacle), Failover::Fail) => {
                self.fail(request, obstacle);
                return false;
            }
            // The home still has the request.
            (Some(obstacle), _) if !request.is_at_home() => {
                self.out.explain(Reason::Failed(request.id, obstacle));
                return false;
            }
            (Some(_), Failover::Retry) => request.stage = Stage::Selecting,
            (Some(Obstacle::SteppedDown), Failover::Wait) => request.stage = Stage::Orphaned,
            _ => {}
        }
        if request.stage == Stage::Synchronizing {
            return self.state.raft.commit_index() < request.index || self.lead(request);
        }
        let (Stage::Selecting, Some(target)) = (request.stage, target) else { return true };
        (request.term, request.since) = (term, self.state.now);
        if target != self.me {
            request.stage = Stage::Forwarded(target);
            self.out.send(target, PeerMessage::Forward(request.id, request.op, request.token));
        } else if !self.needs_leader(request) {
            request.stage = Stage::Reading;
            if let Acknowledgement::AppliedByGroup(_) = self.server.acknowledgement {
                let write = self.state.last_write(self.state.applied, &|_| true);
                request.index = write.map_or(0, |(index, _)| index);
            }
        } else if self.state.is_open() {
            if self.server.synchronizes_writes && request.is_write() {
                (request.stage, request.index) = (Stage::Synchronizing, self.append(None));
                return self.route(request);
            }
            return self.lead(request);
        }
        true
    }

    fn needs_leader(&self, request: &Request) -> bool {
        let server = self.server;
        request.is_write() || server.reader == Reader::Leader || server.read_data.is_current()
    }

    /// Returns the server that should handle a request, as far as this server knows.
    fn target(&self, request: &Request) -> Option<NodeId> {
        let raft = &self.state.raft;
        if self.needs_leader(request) {
            return raft.leader().filter(|_| raft.term() >= request.token.term);
        }
        let avoids_leader =
            self.server.reader == Reader::Follower || raft.term() < request.token.term;
        if raft.is_leader() && avoids_leader { self.nearest_follower() } else { Some(self.me) }
    }

    /// Returns the responsive follower whose latest reply had the shortest round trip.
    fn nearest_follower(&self) -> Option<NodeId> {
        let silent = self.state.silent_for(*self.server.raft.election.start());
        let known = self.state.peers_where(&|peer| peer.confirmed > Time::ZERO);
        known.minus(silent).iter().min_by_key(|follower| {
            let peer = self.state.peers[follower.index()];
            peer.heard.saturating_sub(peer.confirmed)
        })
    }

    /// Starts a request at an open leader. Returns false if its client has made a later write.
    fn lead(&mut self, request: &mut Request) -> bool {
        let (id, state) = (request.id, &mut *self.state);
        request.stage = Stage::Leading;
        // A client's write gets a later timestamp than all that it has seen, whatever the clock says.
        state.now = state.now.max(request.token.timestamp + Time::us(1));
        request.index = match (request.op, self.server.read_data) {
            (Op::Write(key, value), _) => {
                match state.last_write(state.raft.last_index(), &|it| it.id.client == id.client) {
                    Some((_, last)) if last.id.number > id.number => return false,
                    Some((index, last)) if last.id == id => index,
                    None if state.raft.store().executed(id) => state.raft.log().base(),
                    _ => self.append(Some(Command { id, key, value })),
                }
            }
            (_, ReadData::Logged) => self.append(None),
            (_, read_data) => {
                if read_data == ReadData::Confirmed {
                    self.send_heartbeats();
                }
                self.state.raft.commit_index()
            }
        };
        true
    }

    /// Repeats the overdue requests to a server from which a message has just arrived.
    pub(super) fn retransmit(&mut self, to: NodeId) {
        let (now, term) = (self.state.now, self.state.raft.term());
        for request in &mut self.state.requests {
            if (request.stage, request.term) == (Stage::Forwarded(to), term)
                && request.since + RETRANSMISSION_TIMEOUT <= now
            {
                request.since = now;
                self.out.send(to, PeerMessage::Forward(request.id, request.op, request.token));
            }
        }
    }
}
