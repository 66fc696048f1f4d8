//! Selects the recorded messages that the narration and the pictures follow.

use crate::competition::touches_middle;
use crate::protocol::{Msg, Protocol};
use crate::report::ReportInput;
use diagram_kit::agreement::{ObservableConsensus as _, actor};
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

/// A message in the run's record.
pub type Logged = diagram_kit::record::LoggedMessage<Msg>;

/// Returns true unless a message is a heartbeat.
fn matters(message: &&Logged) -> bool {
    !Protocol::is_heartbeat(&message.purpose)
}

impl<'a> ReportInput<'a> {
    /// Returns the messages that were sent up to `self.now`.
    pub fn sent(&self) -> impl DoubleEndedIterator<Item = &'a Logged> + use<'a> {
        self.record().messages.sent_during(Time::ZERO, self.now).iter().filter(matters)
    }

    /// Returns the messages that arrived or were lost in a period, in that order.
    fn ended(&self, from: Time, to: Time) -> impl Iterator<Item = &'a Logged> + use<'a> {
        self.record().messages.ended_during(from, to.min(self.now)).filter(matters)
    }

    /// Returns the messages that arrived in a period, but not after `self.now`, in that order.
    pub fn arrived(&self, from: Time, to: Time) -> impl Iterator<Item = &'a Logged> + use<'a> {
        self.ended(from, to).filter(|it| it.loss.is_none())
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
        self.follows((flight.from, flight.to), (flight.sent, flight.due), &flight.msg)
    }

    fn is_key(&self, message: &Logged) -> bool {
        self.follows((message.from, message.to), (message.sent, message.due), &message.purpose)
    }

    fn follows(&self, (from, to): (NodeId, NodeId), (sent, due): (Time, Time), msg: &Msg) -> bool {
        let (witness, is_held) = (self.witness(), self.is_held(due - sent));
        if witness.is_paxos() {
            return !is_held || touches_middle(from, to);
        }
        // After a crash, the survivors must wait for the held messages too.
        let is_spare = || is_held && witness.is_tied() && self.record().crashes(sent) == 0;
        to == self.victim(msg) || self.params.processes == 3 && !is_spare()
    }

    /// Returns the messages that were sent at one instant and have ended, in the order of their ends.
    fn ends(&self, sent: Time) -> impl Iterator<Item = &'a Logged> {
        let count = self.record().messages.sent_during(sent, sent).iter().filter(matters).count();
        self.ended(sent, self.now).filter(move |it| it.sent == sent).take(count)
    }

    /// Returns the way of a message up to its end, or up to the adversary's barrier.
    fn key_message(&self, &Logged { id, sent, due, .. }: &Logged) -> KeyMessage {
        let at_barrier = sent + self.params.latency * HELD_PERCENT / 100;
        let ended = if self.is_held(due - sent) { due.min(at_barrier) } else { due };
        KeyMessage { target: RunTarget::Message(id).into(), sent, ended }
    }

    /// Returns the last stretch of a message's way, which begins at the barrier if it was held.
    fn arrival(&self, message: &Logged) -> KeyMessage {
        let first = self.key_message(message);
        if first.ended == message.due {
            return first;
        }
        KeyMessage { sent: first.sent + self.params.latency, ended: message.due, ..first }
    }

    /// Returns the followed messages that the processes send at one instant.
    pub fn exchange(&self, sent: Time) -> Vec<KeyMessage> {
        let followed = self.ends(sent).filter(|it| self.is_key(it));
        followed.take(KEYS_MAX).map(|it| self.key_message(it)).collect()
    }

    /// Makes a process the actor of a cue, and shows the messages that it sends at the cue's time.
    pub fn sent_by(&self, cue: Cue, sender: NodeId) -> Cue {
        let is_shown = |it: &&Logged| {
            it.from == sender && (self.is_key(it) || !self.is_held(it.due - it.sent))
        };
        let own = self.ends(cue.at).filter(is_shown);
        cue.about([actor(sender)]).showing(own.map(|it| self.key_message(it)))
    }

    /// Returns the rest of the way of the followed messages that the adversary releases at `at`.
    pub fn released(&self, at: Time) -> Vec<KeyMessage> {
        let late = self.ends(at - self.params.latency).filter(|it| it.due > at && self.is_key(it));
        late.map(|it| self.arrival(it)).collect()
    }

    /// Returns the vote of Paxos whose arrival brings about the first decision.
    pub fn deciding_vote(&self) -> Option<&'a Logged> {
        let (at, decider, _) = self.record().decisions(self.now).next()?;
        self.arrived(at, at)
            .find(|it| it.to == decider && matches!(it.purpose, Msg::Paxos(Message::Accepted(..))))
    }

    /// Shows each message whose arrival or loss begins a cue, from the moment of its sending.
    pub fn show_causes(&self, cues: &mut [Cue]) {
        let causes = |cue: &Cue| -> Vec<KeyMessage> {
            let ends = self.ended(cue.at, cue.at).filter(|it| cue.actors.contains(&actor(it.to)));
            let followed = ends.filter(|it| self.params.processes == 3 || self.is_key(it));
            // The arrival of a held message matters only if it brings about an outcome, or takes
            // the place of a lost message.
            let needs_held =
                cue.is_outcome || cue.kind == CueKind::NewRound && self.params.loss != Ratio::ZERO;
            let counted = followed.filter(|it| needs_held || !self.is_held(it.due - it.sent));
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
            (&self.record().lost, self.record().decisions(self.now).collect::<Vec<_>>());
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
