//! Chooses the messages that the picture of a cluster follows. The painter of networks draws them.

use super::large_cluster::LargeCluster;
use super::{ViewInput, message_symbol};
use crate::cluster::store::MessageKind;
use crate::cluster::{LoggedMessage, Purpose, episode};
use diagram_kit::cast;
use diagram_kit::network::{Role, Transit};
use figure::RunTarget;
use machine::NodeId;
use scene::Beat;
use sim::LossReason;

/// The largest number of tokens with a text in steady traffic. People follow about four moving things.
const TEXTS_MAX: usize = 4;

/// The smallest radius of the replicas at which messages are tokens.
const TOKEN_RADIUS_MIN: f32 = 9.0;

impl LargeCluster<'_> {
    /// Returns the messages for the painter, each with its importance.
    pub fn transits(&self, beat: &Beat) -> Vec<Transit> {
        let snapshot = self.input.snapshot;
        let mut transits = snapshot.transits(&|message, kind| {
            if self.is_followed(message, kind) {
                self.role_of_followed(message)
            } else if self.has_just_been_blocked(message, kind) {
                Role::Watched
            } else {
                Role::Routine
            }
        });
        // A low picture has no room for routine messages, and an episode ends with its answers.
        let is_distracting = |it: &Transit| {
            it.ended > snapshot.at
                && it.role == Role::Routine
                && (self.layout.is_compact
                    || self.input.record.initial_write.is_some() && self.is_aftermath(it.id))
                && !beat.is_key(RunTarget::Message(it.id))
        };
        // The run keeps only its recent messages, but such a loss can matter for much longer.
        let lasting: Vec<Transit> = self.lasting_losses().collect();
        transits.retain(|it| !is_distracting(it) && lasting.iter().all(|loss| loss.id != it.id));
        transits
            .extend(lasting.iter().map(|it| Transit { role: self.role_of_followed(it), ..*it }));
        transits
    }

    /// Returns the token of a message. `count` is the number of tokens that were drawn before it.
    pub fn token(&self, id: u32, count: usize) -> cast::Value {
        let ViewInput { analysis, snapshot, token, is_scripted, .. } = self.input;
        let mut value = match self.episode_losses.iter().find(|it| it.id == id) {
            Some(loss) => episode::token(loss.purpose, analysis.operations(), snapshot.at),
            None => token(id),
        };
        if !is_scripted && (count >= TEXTS_MAX || self.layout.is_compact) {
            value.text.clear();
        }
        value
    }

    /// Returns the role of a message that the reader should follow. It needs room to be a token.
    fn role_of_followed(&self, message: &Transit) -> Role {
        let lacks_room = self.layout.radius < TOKEN_RADIUS_MIN
            || message.loss.is_some()
                && (self.is_cramped() || self.area.is_narrow() && !self.input.is_scripted);
        if lacks_room { Role::Watched } else { Role::Followed }
    }

    /// Returns true if a partition has just stopped a message of steady traffic, which leaves a cross.
    fn has_just_been_blocked(&self, message: &Transit, kind: MessageKind) -> bool {
        let ViewInput { snapshot, message_window, is_scripted, .. } = *self.input;
        message.loss == Some(LossReason::Cut)
            && !is_scripted
            && (message.ended..message.ended + message_window / 14).contains(&snapshot.at)
            && !snapshot.is_routine(kind, message.ends, message.sent)
    }

    fn is_followed(&self, message: &Transit, kind: MessageKind) -> bool {
        let (snapshot, (from, to)) = (self.input.snapshot, message.ends);
        let is_blocked = message.loss.is_some() && snapshot.blocked_links.is_blocked(from, to);
        if message.ended <= snapshot.at && message.loss.is_some() {
            let has_newest = |id| Some(self.node(id).server.value) == self.input.newest;
            return is_blocked
                && kind == MessageKind::Append
                && has_newest(from)
                && !has_newest(to)
                && self.episode_losses.iter().all(|it| it.to != to);
        }
        // The first loss already stands for the repetitions of a blocked write.
        let is_repetition = is_blocked
            && kind == MessageKind::Append
            && self.episode_losses.iter().any(|it| (it.from, it.to) == (from, to));
        let is_hidden = |id: NodeId| {
            self.node(id).server.role.is_campaigning() && !self.candidates.contains(id)
        };
        let is_subject = match kind {
            // The votes of rival candidates are too many to label.
            MessageKind::Query => !is_hidden(from) && self.candidates.len() <= 1,
            MessageKind::Vote => !is_hidden(to) && self.candidates.len() <= 1,
            // During an election, the steady traffic is only its background.
            _ => self.input.is_scripted || self.candidates.is_empty(),
        };
        is_subject
            && !is_repetition
            && !snapshot.is_routine(kind, message.ends, message.sent)
            && (message.ended <= snapshot.at || !self.is_aftermath(message.id))
    }

    /// Returns true if a script's message can no longer affect an outcome. As a token, it would look
    /// like the cause of an answer that the client already has.
    fn is_aftermath(&self, id: u32) -> bool {
        let ViewInput { record, analysis, snapshot, .. } = self.input;
        let Some(message) = record.messages.get(id) else { return false };
        let mut pending = analysis
            .operations()
            .iter()
            .filter(|it| it.invoked <= message.sent && it.ended_by(snapshot.at).is_none());
        matches!(message.purpose, Purpose::Query | Purpose::Found(_) | Purpose::Ack)
            && pending.next().is_none()
    }

    /// Returns the lost messages of a script whose effects the picture still shows: a replica lacks
    /// the newest value, or a client's latest request has not succeeded.
    fn lasting_losses(&self) -> impl Iterator<Item = Transit> {
        let (operations, now) = (self.input.analysis.operations(), self.input.snapshot.at);
        let has_effect = move |loss: &LoggedMessage| {
            let is_missing = matches!(loss.purpose, Purpose::Copy(value)
                if Some(value) == self.input.newest && self.node(loss.to).server.value != value);
            let mut during = operations
                .iter()
                .filter(|it| it.invoked <= loss.sent && it.ended.is_none_or(|at| loss.sent <= at));
            is_missing || during.any(|it| !it.answered_by(now))
        };
        let losses = self.episode_losses.iter().filter(move |it| has_effect(it));
        losses.map(|it| it.followed(message_symbol(MessageKind::Append)))
    }
}
