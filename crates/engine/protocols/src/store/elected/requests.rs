//! The queue of pending requests, and the condition for which each is waiting.
//!
//! After every step, a server answers the requests that have no obstacle. The recorded reason for a
//! timeout is therefore the very condition that held the request back.

use super::{Acknowledgement, Elected, PeerMessage, ReadData, Reader, State, Step, Timer, Token};
use crate::store::client::{Op, OpId, Outcome};
use crate::store::raft::{GroupStatus, Index, Term};
use crate::store::reason::{Obstacle, Reason, Source};
use machine::{NodeId, NodeSet, Time};

/// A pending request, at its home or at the server to which the home has forwarded it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct Request {
    pub id: OpId,
    pub op: Op,
    pub token: Token,
    /// The client, or the home that forwarded the request.
    pub reply_to: NodeId,
    pub arrived: Time,
    pub stage: Stage,
    /// The term in which the stage began.
    pub term: Term,
    /// The time at which the stage began, or at which the request was last forwarded.
    pub since: Time,
    /// The index of a write's entry, or the last index that a read must see.
    pub index: Index,
}

/// The progress of a request at one server.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum Stage {
    /// No suitable server is known.
    Selecting,
    /// The home has forwarded the request to this server.
    Forwarded(NodeId),
    /// This server handles the request as the leader.
    Leading,
    /// This server answers the read from its own data, whatever its role.
    Reading,
    /// This server appended the write, and then stepped down.
    Orphaned,
    /// This leader commits an empty entry before it appends the write.
    Synchronizing,
}

impl Request {
    pub fn is_at_home(&self) -> bool {
        self.reply_to == self.id.client
    }

    pub fn is_write(&self) -> bool {
        matches!(self.op, Op::Write(..))
    }
}

/// Returns an obstacle if more than `spare` servers are `missing`.
fn awaiting(missing: NodeSet, spare: usize) -> Option<Obstacle> {
    (missing.len() > spare).then_some(Obstacle::TooFewReplies(missing, spare as u8))
}

impl Elected {
    /// Returns the condition for which a request is waiting, apart from its commit wait.
    pub(super) fn obstacle_of(&self, state: &State, request: &Request) -> Option<Obstacle> {
        if self.acknowledgement == Acknowledgement::AppliedAtHome
            && request.is_write()
            && state.raft.store().executed(request.id)
        {
            return None;
        }
        match request.stage {
            Stage::Selecting if state.raft.leader().is_none() => {
                Some(self.raft.no_leader(&state.raft))
            }
            Stage::Selecting if state.raft.term() < request.token.term => Some(Obstacle::Behind),
            Stage::Selecting if state.is_open() => {
                Some(Obstacle::TooFewReplies(state.peers_where(&|_| true), self.spare() as u8))
            }
            Stage::Selecting => {
                self.uncommitted(state, state.raft.term_start()).or(Some(Obstacle::Behind))
            }
            Stage::Forwarded(server) => awaiting(NodeSet::from_iter([server]), 0),
            Stage::Orphaned => Some(Obstacle::SteppedDown),
            Stage::Synchronizing => self.uncommitted(state, request.index),
            Stage::Leading if request.is_write() => self.write_obstacle(state, request.index),
            Stage::Leading => {
                let unproven = match self.read_data {
                    ReadData::Leased => (!self.holds_lease(state)).then_some(Obstacle::NoLease),
                    ReadData::Confirmed => awaiting(
                        state.peers_where(&|it| it.confirmed < request.since),
                        self.spare(),
                    ),
                    ReadData::Logged => self.uncommitted(state, request.index),
                    _ => None,
                };
                unproven.or(self.read_obstacle(state, request))
            }
            Stage::Reading => self.read_obstacle(state, request),
        }
    }

    fn uncommitted(&self, state: &State, index: Index) -> Option<Obstacle> {
        let obstacle = Obstacle::TooFewReplies(state.raft.lacking(index), self.spare() as u8);
        (state.raft.commit_index() < index).then_some(obstacle)
    }

    fn write_obstacle(&self, state: &State, index: Index) -> Option<Obstacle> {
        let missing = match self.acknowledgement {
            Acknowledgement::InMemory(_) => return None,
            Acknowledgement::Stored(count) => {
                let spare = self.raft.servers.saturating_sub(count);
                return awaiting(state.raft.lacking(index), spare.into());
            }
            Acknowledgement::AppliedByGroup(_) if state.released < index => {
                awaiting(state.peers_where(&|peer| peer.applied < index), 0)
            }
            _ => None,
        };
        let unapplied = (state.visible < index).then_some(Obstacle::Behind);
        self.uncommitted(state, index).or(missing).or(unapplied)
    }

    fn read_obstacle(&self, state: &State, read: &Request) -> Option<Obstacle> {
        if let ReadData::Past { staleness, .. } = self.read_data {
            return (state.closed + staleness < read.arrived).then_some(Obstacle::Unconfirmed);
        }
        let has_backlog = state.raft.is_leader() && state.applied < state.raft.term_start();
        let is_behind = state.visible < read.index
            || state.timestamp(state.visible) < read.token.timestamp
            || (self.awaits_backlog && has_backlog);
        is_behind.then_some(Obstacle::Behind)
    }
}

impl Step<'_> {
    /// Queues a request in place of its client's earlier one, unless it is a duplicate.
    pub(super) fn enqueue(&mut self, reply_to: NodeId, id: OpId, op: Op, token: Token) {
        let (now, stage) = (self.state.now, Stage::Selecting);
        let request =
            Request { id, op, token, reply_to, arrived: now, stage, term: 0, since: now, index: 0 };
        match self.state.requests.iter_mut().find(|other| other.id.client == id.client) {
            Some(other) if other.id.number < id.number => *other = request,
            Some(_) => {}
            None => self.state.requests.push(request),
        }
    }

    pub(super) fn on_outcome(&mut self, id: OpId, outcome: Outcome, token: Token) {
        if let Some(position) = self.state.requests.iter().position(|it| it.id == id) {
            self.state.requests.remove(position);
            self.out.respond(id, outcome, token);
        }
    }

    pub(super) fn on_read_index(&mut self, id: OpId, index: Index) {
        if let Some(read) = self.state.requests.iter_mut().find(|it| it.id == id) {
            (read.stage, read.index) = (Stage::Reading, index);
        }
    }

    /// Advances all requests, and sets a timer for the first that will end by itself.
    /// With `drops_reads`, the reads that still need a leader fail instead.
    pub(super) fn serve_requests(&mut self, drops_reads: bool) {
        let (mut position, mut next) = (0, Time::MAX);
        while let Some(mut request) = self.state.requests.get(position).copied() {
            if let Some(due) = self.serve(&mut request, drops_reads) {
                self.state.requests[position] = request;
                (position, next) = (position + 1, next.min(due));
            } else {
                self.state.requests.remove(position);
            }
        }
        if next < Time::MAX {
            self.set_timer(Timer::Request, next.saturating_sub(self.state.now));
        }
    }

    /// Advances a request. Returns the time until which it may wait, or `None` if it has ended.
    fn serve(&mut self, request: &mut Request, drops_reads: bool) -> Option<Time> {
        if self.state.group_status() != GroupStatus::Online {
            self.serve_alone(request);
            return None;
        }
        let lacks_read_index = !request.is_write() && request.stage != Stage::Reading;
        if drops_reads && lacks_read_index && request.is_at_home() {
            self.fail(request, Obstacle::LeaderChanged);
            return None;
        }
        if !self.route(request) {
            return None;
        }
        let (server, obstacle) = (self.server, self.server.obstacle_of(self.state, request));
        let due = match obstacle {
            Some(_) if request.stage == Stage::Selecting => {
                request.arrived + server.request_timeout.min(server.selection_timeout)
            }
            Some(_) => request.arrived + server.request_timeout,
            None if request.is_write() && server.acknowledgement == Acknowledgement::CommitWait => {
                self.state.timestamp(request.index) + server.max_offset
            }
            None => Time::ZERO,
        };
        match obstacle {
            _ if self.state.now < due => return Some(due),
            Some(obstacle) => self.fail(request, obstacle),
            None => self.complete(request),
        }
        None
    }

    /// Gives a request up. Its outcome is unknown, because a copy of it may still be executed.
    pub(super) fn fail(&mut self, request: &Request, obstacle: Obstacle) {
        self.out.explain(Reason::Failed(request.id, obstacle));
        self.reply(request, Outcome::Unknown, 0);
    }

    fn complete(&mut self, request: &Request) {
        let (server, state) = (self.server, &*self.state);
        let Op::Read(key) = request.op else {
            if request.is_at_home() || server.acknowledgement != Acknowledgement::AppliedAtHome {
                self.reply(request, Outcome::Written, request.index);
            }
            return;
        };
        if server.reader == Reader::Home && !request.is_at_home() {
            let answer = PeerMessage::ReadIndex(request.id, request.index);
            return self.out.send(request.reply_to, answer);
        }
        let (mut position, mut source) = (state.visible, Source::Local);
        if let ReadData::Past { staleness, .. } = server.read_data {
            let is_included = |timestamp: &Time| *timestamp + staleness <= request.arrived;
            let included = state.timestamps.partition_point(is_included) as Index;
            let base = state.raft.log().base();
            if included == 0 && base > 0 {
                return self.fail(request, Obstacle::Compacted);
            }
            position = position.min(base + included.saturating_sub(1));
            source = Source::Past;
        }
        let value = state.value_at(key, position);
        self.out.explain(Reason::Read(request.id, value, source));
        self.reply(request, Outcome::Read(value, 1), position);
    }

    /// Sends an outcome that reflects the log up to `position`.
    pub(super) fn reply(&mut self, request: &Request, outcome: Outcome, position: Index) {
        let mut token = Token::default();
        if self.server.avoids_old_leaders && self.state.raft.is_leader() {
            token.term = self.state.raft.term();
        }
        if self.server.is_causal {
            token.timestamp = self.state.timestamp(position);
        }
        if request.is_at_home() {
            self.out.respond(request.id, outcome, token);
        } else {
            self.out.send(request.reply_to, PeerMessage::Outcome(request.id, outcome, token));
        }
    }
}
