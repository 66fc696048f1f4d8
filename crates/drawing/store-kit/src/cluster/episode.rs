//! The episode of a script with its requests and their messages, and the tokens of messages.

use super::analysis::{ClientOperation, newest_value};
use super::record::{LoggedMessage, Record};
use super::report::ClusterReport;
use super::sketch::payload::Kind;
use super::store::SHOWN_KEY;
use super::text;
use diagram_kit::cast::{self, Fill};
use figure::{KeyMessage, RunTarget};
use i18n::tr;
use machine::{NodeId, Time};
use protocols::store::client::{Key, Op, Outcome, Value};
use scene::Target;
use sim::LossReason;

/// The number of recent operations among which the write of a travelling value is sought.
const RECENT: usize = 64;

/// The part of a run that a picture follows. Playback skips the *preparation* before it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Episode {
    /// The end of the preparation.
    pub start: Time,
    /// The key and the value that the preparation has written.
    pub initial: Option<(Key, Value)>,
}

impl Episode {
    /// Returns the episode from `start` on, if the first request is a write that has succeeded by then.
    pub fn after_first_write(report: &ClusterReport<'_>, start: Time) -> Option<Self> {
        let write = report.operations().first().filter(|it| it.answered_by(start))?;
        let Op::Write(key, value) = write.op else { return None };
        Some(Self { start, initial: Some((key, value)) })
    }

    /// Returns true unless a request has succeeded in the preparation, and that is over at `now`.
    pub fn follows(self, request: &ClientOperation, now: Time) -> bool {
        now < self.start || request.invoked >= self.start || !request.answered_by(self.start)
    }

    /// Returns the [lost messages](Record::episode_losses) of the latest requests since the start.
    pub fn losses<'a>(self, report: &ClusterReport<'a>) -> Vec<&'a LoggedMessage> {
        let mut losses = report.record.episode_losses(report.operations(), report.now);
        losses.retain(|it| it.sent >= self.start);
        losses
    }
}

impl Record {
    /// Returns the messages that explain the outcome of a scripted request, in the order of sending.
    ///
    /// They are the chain of causes of the answer, the messages that were sent together with a part
    /// of that chain, the first copy of a written value for each replica, the replies that arrived
    /// before the answer was sent, and the request's messages that a random fault stopped.
    pub fn request_messages(&self, request: &ClientOperation) -> Vec<&LoggedMessage> {
        let (log, client) = (&self.messages, request.id.client);
        let period = log.sent_during(request.invoked, request.ended.unwrap_or(Time::MAX));
        let is_own = |it: &LoggedMessage| it.operation == Some(request.id);
        let is_answer = |it: &&LoggedMessage| {
            is_own(it) && it.to == client && it.loss.is_none() && it.ended == request.ended
        };
        let answer = period.iter().rfind(is_answer);
        let chain =
            std::iter::successors(answer, |it| log.cause_of(it).filter(|_| it.from != client));
        let chain: Vec<_> = chain.take_while(|it| it.sent >= request.invoked).collect();
        // If an answer is lost, the retry only repeats the work that led to it.
        let is_success = |it: &&LoggedMessage| {
            is_own(it) && matches!(it.purpose, Kind::Response(Outcome::Written | Outcome::Read(..)))
        };
        let answered = period
            .iter()
            .find(is_success)
            .or(answer)
            .map_or(request.ended.unwrap_or(Time::MAX), |it| it.sent);
        let mut messages: Vec<&LoggedMessage> = Vec::new();
        for it in period {
            let is_same =
                |other: &&LoggedMessage| (other.from, other.purpose) == (it.from, it.purpose);
            let is_first = || !messages.iter().any(|other| is_same(other) && other.to == it.to);
            let is_needed = match (it.purpose, request.op) {
                _ if chain.iter().any(|link| is_same(link) && link.sent == it.sent) => true,
                (Kind::Copy(value), Op::Write(_, written)) if value == written => is_first(),
                (purpose, _) if purpose.is_reply() => {
                    let has_cause = messages.iter().any(|other| Some(other.id) == it.cause);
                    let next = chain.iter().rfind(|link| link.from == it.to && link.sent > it.sent);
                    has_cause
                        && it.ended.is_some_and(|at| at <= next.map_or(answered, |it| it.sent))
                }
                // A server that answers at once does not wait for the messages that it sends then.
                (purpose, _) => {
                    let is_answer = matches!(purpose, Kind::Response(_));
                    is_own(it) && (it.sent < answered || is_answer) && is_first()
                }
            };
            if is_needed {
                messages.push(it);
            }
        }
        messages
    }

    /// Returns the lost messages of the scripted requests up to `now`, latest request first.
    pub fn episode_losses(&self, requests: &[ClientOperation], now: Time) -> Vec<&LoggedMessage> {
        const REQUESTS_MAX: usize = 4;
        let begun = requests.iter().filter(|it| it.invoked <= now && !it.is_preparation());
        let messages = begun.rev().take(REQUESTS_MAX).flat_map(|it| self.request_messages(it));
        messages.filter(|it| it.loss.is_some() && it.ended.is_some_and(|at| at <= now)).collect()
    }
}

impl<'a> ClusterReport<'a> {
    /// Returns the target by which a cue or a reason names a process.
    pub fn actor(&self, node: NodeId) -> Target {
        RunTarget::Process(&self.names.name(node)).into()
    }

    /// Returns the [messages](Record::request_messages) of a scripted request.
    pub fn request_messages(&self, request: &ClientOperation) -> Vec<&'a LoggedMessage> {
        self.record.request_messages(request)
    }

    /// Returns those messages as the key messages of a cue.
    pub fn key_messages(&self, request: &ClientOperation) -> Vec<KeyMessage> {
        self.request_messages(request).into_iter().filter_map(LoggedMessage::key_message).collect()
    }

    /// Returns true if a server was down when a message of a scripted request reached it.
    pub fn was_down(&self, node: NodeId) -> bool {
        was_down(&self.record.episode_losses(self.operations(), self.now), node)
    }

    /// Returns the token of a logged message.
    pub fn token(&self, message: &LoggedMessage) -> cast::Value {
        let request = self.operations().iter().rfind(|it| Some(it.id) == message.operation);
        token(message.purpose.within(request.map(|it| it.op)), self.operations(), self.now)
    }
}

/// Returns true if one of `losses` was due to a crash of `node`.
pub fn was_down(losses: &[&LoggedMessage], node: NodeId) -> bool {
    losses.iter().any(|it| it.to == node && it.loss == Some(LossReason::Down))
}

/// Returns the token of a message: its value, or a word for a request. A value is solid unless a
/// replica has stored a later one.
pub fn token(purpose: Kind, operations: &[ClientOperation], now: Time) -> cast::Value {
    let value = purpose.value();
    let begun = &operations[..operations.partition_point(|it| it.invoked <= now)];
    let writes_value =
        |it: &&ClientOperation| matches!(it.op, Op::Write(_, own) if Some(own) == value);
    let write = begun.iter().rev().take(RECENT).find(writes_value);
    let digits = match write.map(|it| it.op) {
        Some(Op::Write(key, value)) if key != SHOWN_KEY => text::register(key, value),
        _ => value.map_or_default(|it| text::value_or(it, tr!("value" => "empty"))),
    };
    let is_new = write.is_some_and(|it| !it.is_initial && !it.is_stored_by(now))
        || value.is_some() && value == newest_value(operations, now);
    let text = match purpose {
        Kind::Response(outcome @ (Outcome::Refused | Outcome::Read(_, 2..))) => {
            text::outcome_label(outcome)
        }
        Kind::Ack => tr!("message" => "ok").to_owned(),
        Kind::Write(_) => purpose.words(digits),
        _ if value.is_some() => digits,
        _ => purpose.words(digits),
    };
    cast::Value::new(text, if is_new { Fill::Solid } else { Fill::Hollow })
}
