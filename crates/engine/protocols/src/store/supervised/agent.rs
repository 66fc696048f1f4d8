//! The agent, which detects failures, agrees with the others on the record, and sets the role of
//! its database.

use super::{Message, Note, Occasion, Peer, Record, Status, Step, Synchronous, TICK, Timer};
use crate::store::client::Outcome;
use crate::store::reason::{Obstacle, Reason};
use machine::{NodeId, NodeSet, Time};

/// A server is *responsive* if its latest status is younger than this. It is also the time that an
/// election may take.
pub(super) const RESPONSE_TIME: Time = Time::s(3);

impl Step<'_> {
    /// Returns the other servers that are responsive, and whose status meets a condition.
    pub(super) fn responsive(&self, condition: &dyn Fn(&Status) -> bool) -> NodeSet {
        let mut servers = NodeSet::default();
        for server in self.server.members().without(self.me).iter() {
            let peer = &self.state.peers[server.index()];
            if peer.silence < RESPONSE_TIME && condition(&peer.status) {
                servers.insert(server);
            }
        }
        servers
    }

    /// Returns true if a majority meets a condition. This server counts too.
    fn has_majority(&self, condition: &dyn Fn(&Status) -> bool) -> bool {
        let count = self.responsive(condition).len() + usize::from(condition(&self.state.status));
        2 * count > self.server.servers.into()
    }

    /// Returns true if a majority has the record, and had not voted for a later epoch by then. The
    /// winner of every later election therefore knows this record or a later one.
    fn is_accepted(&self) -> bool {
        let record = self.state.status.record;
        self.has_majority(&|it| it.record == record && it.vote.0 == record.epoch)
    }

    pub(super) fn report(&mut self, to: NodeId, occasion: Occasion) {
        self.out.send(to, Message::Status(occasion, self.state.status));
    }

    fn broadcast(&mut self, occasion: Occasion) {
        for server in self.server.members().without(self.me).iter() {
            self.report(server, occasion);
        }
    }

    pub(super) fn tick(&mut self) {
        self.out.set_timer(Timer::Tick, TICK..=TICK);
        let (is_accepted, state) = (self.is_accepted(), &mut *self.state);
        state.isolation = if is_accepted { Time::ZERO } else { state.isolation + TICK };
        state.backoff = state.backoff.saturating_sub(TICK);
        state.primary_silence =
            if state.status.is_primary { Time::ZERO } else { state.primary_silence + TICK };
        state.status.suspects = state.primary_silence > self.server.down_after;
        // The last status of a lost majority stays responsive for a while.
        let isolation = state.isolation + RESPONSE_TIME;
        if self.server.demote_after.is_some_and(|limit| isolation > limit) {
            self.demote();
        }
        if self.state.status.is_primary && self.server.is_managed() {
            self.review_standby(is_accepted);
        }
        if self.should_ask_for_votes() {
            let state = &mut *self.state;
            let latest =
                state.peers.iter().fold(state.status.vote.0, |max, it| max.max(it.status.vote.0));
            state.status.vote = (latest + 1, self.me);
            (state.is_candidate, state.backoff) = (true, RESPONSE_TIME);
            self.broadcast(Occasion::Ballot);
        } else {
            self.broadcast(Occasion::Heartbeat);
        }
        self.advance();
        for peer in &mut self.state.peers {
            peer.silence += TICK;
        }
    }

    /// The recorded primary may reclaim its role at once. Otherwise a majority must suspect it, and
    /// the first of these agents asks, so that the vote does not split.
    fn should_ask_for_votes(&self) -> bool {
        let Status { record, is_primary, suspects, .. } = self.state.status;
        if is_primary || self.state.backoff > Time::ZERO {
            return false;
        }
        if record.primary == self.me {
            return self.has_majority(&|_| true);
        }
        let is_first = self.responsive(&|it| it.suspects).iter().all(|other| other > self.me);
        suspects && is_first && self.has_majority(&|it| it.suspects) && self.successor().is_some()
    }

    /// Returns the available server with the longest log, among those that may be promoted. The
    /// recorded primary wins a tie. Timelines are not compared, so the longest log can be outdated.
    fn successor(&self) -> Option<NodeId> {
        let Record { primary, standby, .. } = self.state.status.record;
        let mut available = self.responsive(&|_| true);
        available.insert(self.me);
        let mut best = None;
        for server in available.iter() {
            let peer = &self.state.peers[server.index()];
            let end = if server == self.me { self.state.status.end } else { peer.status.end };
            let rank = (end, server == primary);
            let is_eligible =
                !self.server.is_managed() || server == primary || Some(server) == standby;
            if is_eligible && best.is_none_or(|(_, best)| rank > best) {
                best = Some((server, rank));
            }
        }
        best.map(|(server, _)| server)
    }

    pub(super) fn on_status(&mut self, from: NodeId, occasion: Occasion, status: Status) {
        self.state.peers[from.index()] = Peer { status, silence: Time::ZERO };
        if status.record > self.state.status.record {
            self.adopt(status.record, Occasion::Acceptance);
        }
        let own = &mut self.state.status;
        let is_from_primary = from == own.record.primary;
        if is_from_primary && status.is_primary {
            (self.state.primary_silence, own.suspects) = (Time::ZERO, false);
        }
        let is_newer = status.vote.0 > own.vote.0;
        if occasion == Occasion::Ballot && is_newer && (own.suspects || is_from_primary) {
            (own.vote, self.state.is_candidate) = (status.vote, false);
            self.report(from, Occasion::Vote);
        }
        self.advance();
        if matches!(occasion, Occasion::Heartbeat | Occasion::Acceptance) {
            self.catch_up(from);
        }
    }

    /// Takes the steps that a majority allows: opening, deciding an election, and promotion.
    fn advance(&mut self) {
        self.state.is_open |= self.has_majority(&|_| true);
        let Status { vote, record: old, .. } = self.state.status;
        if self.state.is_candidate
            && self.has_majority(&|it| it.vote == vote)
            && let Some(primary) = self.successor()
        {
            // The other recorded server has every confirmed write too.
            let other = if primary == old.primary { old.standby } else { Some(old.primary) };
            let standby = other.filter(|_| self.server.is_strict());
            self.adopt(Record { epoch: vote.0, version: 0, primary, standby }, Occasion::Decision);
        }
        let Status { record, timeline, .. } = self.state.status;
        if record.primary == self.me && timeline.0 < record.epoch && self.is_accepted() {
            self.begin_timeline();
            self.out.note(Note::Promoted(record.epoch));
            for server in self.responsive(&|_| true).iter() {
                self.catch_up(server);
            }
        }
    }

    /// Replaces the record with a later one, and passes it on.
    fn adopt(&mut self, record: Record, occasion: Occasion) {
        if record.epoch > self.state.status.record.epoch {
            self.demote();
            let state = &mut *self.state;
            (state.primary_silence, state.backoff) = (Time::ZERO, RESPONSE_TIME);
            (state.is_candidate, state.status.suspects) = (false, false);
            state.status.vote = state.status.vote.max((record.epoch, record.primary));
        }
        self.state.status.record = record;
        self.broadcast(occasion);
    }

    /// Makes the database a primary.
    pub(super) fn begin_timeline(&mut self) {
        let state = &mut *self.state;
        state.status.timeline = (state.status.record.epoch, self.out.clock().time);
        (state.status.is_primary, state.isolation) = (true, Time::ZERO);
        state.awaited = match self.server.synchronous {
            Synchronous::Fixed => self.server.first_standby(),
            _ => state.status.record.standby,
        };
    }

    /// Restarts a primary as a standby, which shows the writes that were still waiting.
    fn demote(&mut self) {
        if !self.state.status.is_primary {
            return;
        }
        self.state.status.is_primary = false;
        self.state.visible = self.state.status.end;
        self.out.note(Note::Demoted);
        for write in std::mem::take(&mut self.state.waiting) {
            self.out.explain(Reason::Failed(write.id, Obstacle::SteppedDown));
            self.reply(write.id, Outcome::Unknown, write.home);
        }
    }

    /// Replaces a synchronous standby that is silent, or that has never followed this primary.
    /// Writes wait for the old standby until a majority has accepted its removal, and for the new
    /// standby before the record names it.
    fn review_standby(&mut self, is_accepted: bool) {
        let Status { record, timeline, .. } = self.state.status;
        let replacement = self.responsive(&|it| it.timeline == timeline).iter().next();
        let state = &mut *self.state;
        let is_up = |it: &NodeId| {
            let peer = &state.peers[it.index()];
            peer.silence < self.server.down_after && peer.status.timeline == timeline
        };
        let standby = match state.awaited.filter(is_up) {
            Some(standby) if state.copied(standby) >= state.required => Some(standby),
            Some(_) => return,
            None if replacement.is_none() && self.server.is_strict() => return,
            None => {
                if record.standby.is_none() && is_accepted {
                    (state.awaited, state.required) = (replacement, state.visible);
                }
                None
            }
        };
        if standby != record.standby {
            state.status.record = Record { standby, version: record.version + 1, ..record };
        }
    }
}
