//! The key messages of requests, and the cues in which a server collects evidence and acts on it.

use super::NarratedRun;
use crate::evidence::{Act, Attempt};
use crate::finding::invariant_verdict;
use crate::params::Guard;
use figure::{Cue, CueKind, KeyMessage};
use i18n::tr;
use machine::{NodeId, NodeSet, Time};
use protocols::store::client::Op;
use sim::LossReason;
use store_kit::cluster::text::assignment;
use store_kit::cluster::{ClientOperation, EventKind, LoggedMessage, Purpose, StoreEvent};
use store_kit::request_cues;

impl<'a> NarratedRun<'a> {
    /// Returns the key messages among `messages`. One that waits for a paused server does not move.
    fn keys(&self, messages: &[&LoggedMessage]) -> Vec<KeyMessage> {
        let has_waited = |it: &LoggedMessage| {
            let events = it.ended.map_or_default(|at| self.report.record.events_at(at));
            events.iter().any(|event| event.node == it.to && event.kind == EventKind::Resumed)
        };
        messages.iter().filter(|it| !has_waited(it)).filter_map(|it| it.key_message()).collect()
    }

    /// Returns the cue of a request, with its actors and messages. Unless the cue `is_detailed`, only the
    /// client's own messages get time.
    pub(super) fn request(&self, request: &ClientOperation, is_detailed: bool) -> Cue {
        let (report, client) = (self.report, request.id.client);
        let mut messages = report.request_messages(request);
        if request.answered_by(Time::MAX) {
            messages
                .retain(|it| (it.purpose, it.loss) != (Purpose::Heartbeat, Some(LossReason::Cut)));
        } else if let Some(&&LoggedMessage { id, ended: Some(at), .. }) = messages.first() {
            // The retries of a failed request add nothing to its first attempt.
            messages.retain(|it| it.sent < request.invoked + self.timeout);
            let effects = report.record.messages.sent_during(at, at).iter();
            messages.extend(effects.filter(|it| it.cause == Some(id) && it.operation.is_none()));
        }
        messages.retain(|it| is_detailed || it.from == client || it.to == client);
        let actors = [client, report.receiver(request)].map(|id| report.actor(id));
        request_cues::request(report, request).about(actors).showing(self.keys(&messages))
    }

    /// Returns the messages that have brought an attempt its evidence, or its update.
    fn arrivals(&self, attempt: &Attempt) -> Vec<&'a LoggedMessage> {
        let pieces = attempt.pieces(Time::MAX);
        let is_wanted = |it: &&LoggedMessage| match attempt.act {
            Act::Store(..) => it.ended == Some(attempt.began),
            // A Byzantine replica votes for both values at once.
            Act::Decide if matches!(it.purpose, Purpose::Agreement(_, bit) if u32::from(bit) != attempt.result) => {
                false
            }
            _ => pieces.iter().any(|piece| (Some(piece.at), piece.source) == (it.ended, it.from.0)),
        };
        let all = self.report.record.messages.sent_during(Time::ZERO, Time::MAX).iter();
        let (mut senders, arrived) = (NodeSet::default(), all.rev().filter(|it| it.loss.is_none()));
        let own = arrived.filter(|it| it.to == attempt.actor && it.from != it.to);
        own.filter(is_wanted).filter(|it| senders.insert(it.from)).collect()
    }

    /// Returns the cue in which a server collects the evidence for an action that no client awaits.
    pub(super) fn collection(&self, attempt: &Attempt) -> Option<Cue> {
        let (name, log) = (self.report.name(attempt.actor), &self.report.record.messages);
        let (text, hops) = match attempt.act {
            Act::Lead(term) => (tr!("{name} asks for votes to lead term {term}."), 2),
            Act::Commit(_) => (tr!("{name} sends its entries, and counts the copies."), 2),
            Act::Decide => (tr!("The leader proposes, and the replicas vote.").to_owned(), 3),
            Act::Store(key, value) => {
                (tr!("The update {value} travels to {name}.", value = assignment(key, value)), 1)
            }
            _ => return None,
        };
        let chain = |last: &'a LoggedMessage| {
            std::iter::successors(Some(last), |it| log.cause_of(it)).take(hops)
        };
        let mut messages: Vec<_> = self.arrivals(attempt).into_iter().flat_map(chain).collect();
        let first = *messages.iter().min_by_key(|it| it.sent)?;
        if hops > 1 {
            // A Byzantine leader's proposals differ, so each receiver's first message matters.
            let mut receivers = NodeSet::from_iter([first.to]);
            let broadcast = log.sent_during(first.sent, first.sent).iter();
            messages
                .extend(broadcast.filter(|it| it.from == first.from && receivers.insert(it.to)));
        }
        let cue = self.cue(CueKind::Gathering, first.sent, text, attempt.actor);
        Some(cue.showing(self.keys(&messages)))
    }

    fn cue(&self, kind: CueKind, at: Time, text: String, actor: NodeId) -> Cue {
        Cue::new(kind, at, text).about([self.report.actor(actor)])
    }

    /// Returns the cue in which a leader begins to wait for a majority that never stores its write.
    pub(super) fn wait_cue(&self) -> Option<Cue> {
        let attempt = self.withheld_write()?;
        let Act::Answer(Op::Write(key, value)) = attempt.act else { return None };
        let text = tr!(
            "{name} stores {value}, but needs a majority before it may confirm.",
            name = self.report.name(attempt.actor),
            value = assignment(key, value),
        );
        Some(self.cue(CueKind::Gathering, attempt.began, text, attempt.actor))
    }

    /// Returns the decisive attempt, if a leader has stored its write but never gets a majority.
    pub(super) fn withheld_write(&self) -> Option<&'a Attempt> {
        let is_guarded = self.params.on && self.params.guard == Guard::Majority;
        self.decisive.filter(|it| is_guarded && it.entry.is_some() && it.lacks_evidence(Time::MAX))
    }

    /// Returns the cue for the decisive action on too little evidence, unless it is the violation.
    pub(super) fn action_cue(&self) -> Option<Cue> {
        let attempt = self.decisive.filter(|it| it.is_risky() && !self.params.on)?;
        let guard = self.params.guard;
        let violated = invariant_verdict(guard, self.report).since;
        let at = attempt.taken_at().filter(|at| Some(*at) != violated)?;
        let name = self.report.name(attempt.actor);
        let text = match attempt.act {
            Act::Answer(_) if guard == Guard::Majority => tr!(
                "Without the mechanism, {name} confirms with only {have} of {servers} copies.",
                have = attempt.count(at),
                servers = self.report.servers(),
            ),
            Act::Answer(_) => tr!("Without the mechanism, {name} answers on too little evidence."),
            Act::Lead(_) => tr!("Without the mechanism, {name} is elected on too little evidence."),
            Act::Commit(_) => tr!("Without the mechanism, {name} commits on too little evidence."),
            Act::Apply(..) => tr!("Without the mechanism, {name} applies a write unchecked."),
            Act::Decide => tr!("Without the mechanism, {name} decides on too little evidence."),
            Act::Store(..) => tr!("Without the mechanism, {name} stores an update unchecked."),
            Act::Change(_) => tr!("Without the mechanism, {name} allows a change unchecked."),
        };
        let cue = self.cue(CueKind::Threat, at, text, attempt.actor);
        Some(cue.named(tr!("unsafe action")))
    }

    /// Returns the servers that act as leaders at `at`, in order of election.
    pub(super) fn leaders(&self, at: Time) -> Vec<NodeId> {
        let mut leaders = Vec::new();
        for event in self.report.record.events_until(at) {
            match event.kind {
                EventKind::Noted(StoreEvent::BecameLeader(_)) => leaders.push(event.node),
                EventKind::Noted(StoreEvent::SteppedDown | StoreEvent::Deposed(..))
                | EventKind::Crashed => {
                    leaders.retain(|id| *id != event.node);
                }
                _ => {}
            }
        }
        leaders
    }
}
