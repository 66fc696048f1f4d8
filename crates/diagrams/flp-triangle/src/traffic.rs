//! Selects the recorded messages that the narration and the pictures follow.

use crate::competition::touches_middle;
use crate::protocol::Msg;
use crate::report::ReportInput;
use diagram_kit::agreement::{MessageEvent, MessageEventKind, actor};
use figure::{Cue, CueKind, KeyMessage, RunTarget};
use machine::{NodeId, Ratio, Time};
use protocols::consensus::ben_or::Payload;
use protocols::consensus::paxos::Message;
use sim::{InFlightMessage, LossReason};

/// The part of its way, in percent, after which a held message reaches the adversary's barrier.
pub const HELD_PERCENT: u64 = 30;
/// The largest number of simultaneous key messages: all the votes among three processes.
const KEYS_MAX: usize = 6;
/// The largest number of earlier losses that stay marked.
const MARKED_MAX: usize = 6;

/// A message of the run.
pub type Flight = InFlightMessage<Msg>;

impl<'a> ReportInput<'a> {
    /// Returns the events of the messages from `since` up to `self.now`.
    pub fn traffic(&self, since: Time) -> &'a [MessageEvent<Msg>] {
        let all = self.run.record().traffic.as_deref().unwrap_or_default();
        let past = &all[..all.partition_point(|it| it.at <= self.now)];
        &past[past.partition_point(|it| it.at < since)..]
    }

    /// Returns true if the adversary has delayed a message that takes this long.
    pub fn is_held(&self, delay: Time) -> bool {
        self.params.has_adversary() && delay > self.params.latency
    }

    /// Returns the *victim* of a kind of message: the receiver for which the adversary's delay
    /// matters most. B misses a vote that would change its result, and the last process misses the
    /// proposal of the value that has a majority.
    pub fn victim(&self, msg: &Msg) -> NodeId {
        let is_proposal =
            matches!(msg, Msg::BenOr(it) if matches!(it.payload, Payload::Proposal(_)));
        NodeId(if is_proposal { self.params.processes as u8 - 1 } else { 1 })
    }

    /// Returns true if a message deserves the reader's attention. Among more than three processes,
    /// only the messages to one of them do.
    pub fn is_followed(&self, flight: &Flight) -> bool {
        let (witness, is_held) = (self.witness(), self.is_held(flight.due - flight.sent));
        if witness.is_paxos() {
            return !is_held || touches_middle(flight.from, flight.to);
        }
        // After a crash, the survivors must wait for the held messages too.
        let is_spare = || is_held && witness.is_tied() && self.record().crashes(flight.sent) == 0;
        flight.to == self.victim(&flight.msg) || self.params.processes == 3 && !is_spare()
    }

    /// Returns the arrivals and the losses of the messages that were sent at one instant.
    fn ends(&self, sent: Time) -> impl Iterator<Item = &'a MessageEvent<Msg>> {
        let events = self.traffic(sent).iter();
        let is_send = |it: &&MessageEvent<Msg>| it.kind == MessageEventKind::Sent;
        let count = events.clone().take_while(|it| it.at == sent).filter(is_send).count();
        events.filter(move |it| !is_send(it) && it.flight.sent == sent).take(count)
    }

    /// Returns the way of a message up to its `end`, or up to the adversary's barrier.
    fn key_message(&self, end: &MessageEvent<Msg>) -> KeyMessage {
        let Flight { id, sent, due, .. } = end.flight;
        let at_barrier = sent + self.params.latency * HELD_PERCENT / 100;
        let ended = if self.is_held(due - sent) { end.at.min(at_barrier) } else { end.at };
        KeyMessage { target: RunTarget::Message(id.0).into(), sent, ended }
    }

    /// Returns the last stretch of a message's way, which begins at the barrier if it was held.
    fn arrival(&self, end: &MessageEvent<Msg>) -> KeyMessage {
        let first = self.key_message(end);
        if first.ended == end.at {
            return first;
        }
        KeyMessage { sent: first.sent + self.params.latency, ended: end.at, ..first }
    }

    /// Returns the followed messages that the processes send at one instant.
    pub fn exchange(&self, sent: Time) -> Vec<KeyMessage> {
        let followed = self.ends(sent).filter(|it| self.is_followed(&it.flight));
        followed.take(KEYS_MAX).map(|it| self.key_message(it)).collect()
    }

    /// Makes a process the actor of a cue, and shows the messages that it sends at the cue's time.
    pub fn sent_by(&self, cue: Cue, sender: NodeId) -> Cue {
        let is_shown = |it: &Flight| {
            it.from == sender && (self.is_followed(it) || !self.is_held(it.due - it.sent))
        };
        let own = self.ends(cue.at).filter(|it| is_shown(&it.flight));
        cue.about([actor(sender)]).showing(own.map(|it| self.key_message(it)))
    }

    /// Returns the rest of the way of the followed messages that the adversary releases at `at`.
    pub fn released(&self, at: Time) -> Vec<KeyMessage> {
        let late = self
            .ends(at - self.params.latency)
            .filter(|it| it.at > at && self.is_followed(&it.flight));
        late.map(|it| self.arrival(it)).collect()
    }

    /// Returns the vote of Paxos whose arrival brings about the first decision.
    pub fn deciding_vote(&self) -> Option<&'a Flight> {
        let (at, decider, _) = self.record().decisions(self.now).next()?;
        let events = self.traffic(at).iter().take_while(|it| it.at == at);
        let mut arrived =
            events.filter(|it| it.kind == MessageEventKind::Arrived).map(|it| &it.flight);
        arrived.find(|it| it.to == decider && matches!(it.msg, Msg::Paxos(Message::Accepted(..))))
    }

    /// Shows each message whose arrival or loss begins a cue, from the moment of its sending.
    pub fn show_causes(&self, cues: &mut [Cue]) {
        let causes = |cue: &Cue| -> Vec<KeyMessage> {
            let events = self.traffic(cue.at).iter().take_while(|it| it.at == cue.at);
            let ends = events.filter(|it| {
                it.kind != MessageEventKind::Sent && cue.actors.contains(&actor(it.flight.to))
            });
            let followed =
                ends.filter(|it| self.params.processes == 3 || self.is_followed(&it.flight));
            // The arrival of a held message matters only if it brings about an outcome, or takes
            // the place of a lost message.
            let needs_held =
                cue.is_outcome || cue.kind == CueKind::NewRound && self.params.loss != Ratio::ZERO;
            let counted =
                followed.filter(|it| needs_held || !self.is_held(it.flight.due - it.flight.sent));
            counted.take(KEYS_MAX).map(|it| self.arrival(it)).collect()
        };
        let messages: Vec<_> =
            cues.iter().filter(|cue| !cue.is_optional).flat_map(causes).collect();
        for message in messages {
            let earlier = cues.iter_mut().filter(|cue| cue.at <= message.sent && !cue.is_optional);
            if let Some(cue) = earlier.max_by_key(|cue| cue.at)
                && !cue.key_messages.contains(&message)
            {
                *cue = cue.clone().showing([message]);
            }
        }
    }

    /// Returns the losses that a picture marks, newest first and one on each link: those of the last
    /// half latency, and the random losses on the way to a running process that had not decided.
    pub fn marked_losses(&self) -> Vec<&'a (Time, LossReason, Flight)> {
        let since = self.now.saturating_sub(self.params.latency / 2);
        let (lost, decisions) =
            (&self.run.record().lost, self.record().decisions(self.now).collect::<Vec<_>>());
        let down = self.record().down_at(self.now);
        let mut marked: Vec<&(Time, LossReason, Flight)> = Vec::new();
        for loss @ (at, reason, flight) in lost.iter().rev().skip_while(|it| it.0 > self.now) {
            let was_needed = !down.contains(flight.to)
                && !decisions.iter().any(|(time, node, _)| *node == flight.to && time < at);
            let stays = *reason == LossReason::Random && was_needed && marked.len() < MARKED_MAX;
            let is_taken =
                marked.iter().any(|(.., it)| (it.from, it.to) == (flight.from, flight.to));
            marked.extend(((*at > since || stays) && !is_taken).then_some(loss));
        }
        marked
    }
}
