//! The key messages of requests, and the cues in which a server collects evidence and acts on it.

use super::NarratedRun;
use crate::evidence::{Act, Attempt};
use crate::finding::invariant_verdict;
use crate::params::Guard;
use crate::violation;
use figure::{Cue, CueKind, KeyMessage, sentences};
use i18n::tr;
use machine::{NodeId, NodeSet, Time};
use protocols::store::client::Op;
use sim::LossReason;
use store_kit::cluster::text::assignment;
use store_kit::cluster::{ClientOperation, EventKind, LoggedMessage, Purpose, StoreEvent};

impl<'a> NarratedRun<'a> {
    /// Returns the key messages among `messages`. One that waits for a paused server does not move.
    fn keys(&self, messages: &[&LoggedMessage]) -> Vec<KeyMessage> {
        let has_waited = |it: &LoggedMessage| {
            let events = it.ended.map_or_default(|at| self.report.record.events_at(at));
            events.iter().any(|event| event.node == it.to && event.kind == EventKind::Resumed)
        };
        messages.iter().filter(|it| !has_waited(it)).filter_map(|it| it.key_message()).collect()
    }

    /// Adds a request's actors and messages to its cue. Unless the cue `is_detailed`, only the
    /// client's own messages get time.
    pub(super) fn perform(&self, cue: Cue, request: &ClientOperation, is_detailed: bool) -> Cue {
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
        self.adopt(cue.about(actors).showing(self.keys(&messages)))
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
    fn collection(&self, attempt: &Attempt) -> Option<Cue> {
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

    /// Returns the cues in which a server collects the evidence for this run's decisive attempt.
    pub(super) fn evidence_cues(&self) -> Vec<Cue> {
        let Some(attempt) = self.decisive else { return Vec::new() };
        let Act::Answer(Op::Write(key, value)) = attempt.act else {
            return Vec::from_iter(self.collection(attempt));
        };
        if !self.script.starts_split || attempt.entry.is_none() {
            return Vec::new();
        }
        let (name, value) = (self.report.name(attempt.actor), assignment(key, value));
        let text = tr!("{name} stores {value}, and sends it to the others.");
        let mut cues = vec![self.cue(CueKind::Gathering, attempt.began, text, attempt.actor)];
        if let [reply] = self.arrivals(attempt)[..]
            && self.report.side_of(attempt.actor, reply.sent).len() == 2
        {
            let text = tr!("Only {name} replies.", name = self.report.name(reply.from));
            let cue = self.cue(CueKind::Delivery, reply.sent, text, reply.from);
            cues.push(cue.showing(self.keys(&[reply])));
        }
        cues
    }

    /// Returns the cue in which a leader has its leadership confirmed for the first read of an
    /// episode.
    pub(super) fn leader_check(&self) -> Option<Cue> {
        let read = self.report.operations().iter().find(|it| matches!(it.op, Op::Read(_)))?;
        let messages = self.report.request_messages(read);
        let check = messages.iter().find(|it| it.purpose == Purpose::Heartbeat)?;
        let text = tr!(
            "{name} checks that it still leads, and then answers.",
            name = self.report.name(check.from)
        );
        read.answered_by(Time::MAX)
            .then(|| self.cue(CueKind::Gathering, check.sent, text, check.from))
    }

    /// Returns the cue for the decisive action on too little evidence, unless it is the violation.
    pub(super) fn action_cue(&self, guard: Guard, violated: Option<Time>) -> Option<Cue> {
        let attempt = self.decisive.filter(|it| it.is_risky() && !self.on)?;
        let at = attempt.taken_at().filter(|at| Some(*at) != violated)?;
        let name = self.report.name(attempt.actor);
        let text = match attempt.act {
            Act::Answer(_) if guard == Guard::Majority => tr!(
                "Without the mechanism, {name} confirms with only {have} of {servers} copies.",
                have = attempt.count(at),
                servers = self.report.servers(),
            ),
            _ => tr!("Without the mechanism, {name} acts on too little evidence."),
        };
        // The logs can conflict long before a read shows it.
        let mut report = *self.report;
        report.now = at;
        let verdict = invariant_verdict(guard, &report);
        let has_conflict = verdict.since == Some(at) && violation::is_in_logs(&verdict);
        let conflict = tr!("Servers now disagree on a committed entry.");
        let text = if has_conflict { sentences(&text, conflict) } else { text };
        let cue = self.cue(CueKind::Threat, at, text, attempt.actor);
        Some(self.adopt(cue.named(tr!("unsafe action"))))
    }

    /// Returns the terms and the ids of the servers that act as leaders at `at`, in order of election.
    pub(super) fn leaders(&self, at: Time) -> Vec<(u32, NodeId)> {
        let mut leaders = Vec::new();
        for event in self.report.record.events_until(at) {
            match event.kind {
                EventKind::Noted(StoreEvent::BecameLeader(term)) => {
                    leaders.push((term, event.node));
                }
                EventKind::Noted(StoreEvent::SteppedDown | StoreEvent::Deposed(..))
                | EventKind::Crashed => {
                    leaders.retain(|(_, id)| *id != event.node);
                }
                _ => {}
            }
        }
        leaders
    }
}
