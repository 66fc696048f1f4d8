//! The log of a run's messages, each with its *cause*: the message whose arrival made its sender send it.

use crate::network::{Role, Transit};
use figure::{KeyMessage, RunTarget};
use machine::{Machine, NodeId, OpId, Time};
use sim::{InFlightMessage, LossReason, SimEvent};

/// The usual largest number of logged messages.
const MESSAGES_MAX: usize = 20_000;

/// A message of the run. `P` is the part of its payload that a diagram keeps.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LoggedMessage<P> {
    /// The message id.
    pub id: u32,
    /// The sender.
    pub from: NodeId,
    /// The receiver.
    pub to: NodeId,
    /// The send time.
    pub sent: Time,
    /// The time of arrival or loss, unless the message is in flight at the end of the log.
    pub ended: Option<Time>,
    /// The time of arrival or loss, which is only expected if the message has not ended.
    pub due: Time,
    /// The reason for its loss, once it has ended.
    pub loss: Option<LossReason>,
    /// The reason for its loss, if that was already decided when it was sent.
    pub expected_loss: Option<LossReason>,
    /// The id of its cause.
    pub cause: Option<u32>,
    /// The number of logged messages that had ended before it was sent.
    pub earlier_ends: u32,
    /// The client's request that the message names.
    pub operation: Option<OpId>,
    /// The purpose of the message.
    pub purpose: P,
}

impl<P> LoggedMessage<P> {
    /// Returns the same message with another purpose.
    pub fn with_purpose<Q>(&self, purpose: Q) -> LoggedMessage<Q> {
        LoggedMessage {
            id: self.id,
            from: self.from,
            to: self.to,
            sent: self.sent,
            ended: self.ended,
            due: self.due,
            loss: self.loss,
            expected_loss: self.expected_loss,
            cause: self.cause,
            earlier_ends: self.earlier_ends,
            operation: self.operation,
            purpose,
        }
    }

    /// Returns the time of arrival, unless the message is lost or still in flight.
    pub fn arrival(&self) -> Option<Time> {
        self.ended.filter(|_| self.loss.is_none())
    }

    /// Returns the message for the painter of networks, which follows it.
    pub fn followed(&self, symbol: &'static str) -> Transit {
        let (ended, loss) = (self.ended.unwrap_or(self.due), self.loss.or(self.expected_loss));
        let (id, ends, sent) = (self.id, (self.from, self.to), self.sent);
        Transit { id, ends, sent, ended, loss, role: Role::Followed, symbol }
    }

    /// Returns the message as a cue shows it, if it has ended and has left its sender.
    pub fn key_message(&self) -> Option<KeyMessage> {
        let ended = self.ended.filter(|_| self.from != self.to)?;
        Some(KeyMessage { target: RunTarget::Message(self.id).into(), sent: self.sent, ended })
    }
}

/// The messages of a run, in the order of their ids.
#[derive(Clone, Debug)]
pub struct MessageLog<P> {
    messages: Vec<LoggedMessage<P>>,
    /// The index and the former due time of each message that was held, released or ended.
    changes: Vec<(usize, Time)>,
    /// The indices of the messages that have ended, in that order.
    ends: Vec<usize>,
    /// The index of the message that the present step handles.
    handled: Option<usize>,
    limit: usize,
}

impl<P> Default for MessageLog<P> {
    fn default() -> Self {
        Self { limit: MESSAGES_MAX, ..Self::unlimited() }
    }
}

impl<P> MessageLog<P> {
    /// Creates a log that only the run's own limit on events bounds.
    pub fn unlimited() -> Self {
        let (messages, changes, ends) = (Vec::new(), Vec::new(), Vec::new());
        Self { messages, changes, ends, handled: None, limit: usize::MAX }
    }

    /// Returns all messages.
    pub fn all(&self) -> &[LoggedMessage<P>] {
        &self.messages
    }

    /// Returns the message with an id.
    pub fn get(&self, id: u32) -> Option<&LoggedMessage<P>> {
        Some(&self.messages[self.index(id)?])
    }

    /// Returns the messages that were sent between two times, including both.
    pub fn sent_during(&self, from: Time, to: Time) -> &[LoggedMessage<P>] {
        let later = &self.messages[self.messages.partition_point(|it| it.sent < from)..];
        &later[..later.partition_point(|it| it.sent <= to)]
    }

    /// Returns the messages that arrived or were lost between two times, including both, in that order.
    pub fn ended_during(
        &self,
        from: Time,
        to: Time,
    ) -> impl DoubleEndedIterator<Item = &LoggedMessage<P>> + Clone {
        let first = self.ends.partition_point(|index| self.messages[*index].due < from);
        self.ended_from(first, to)
    }

    /// Returns the messages that ended up to `to`, in that order, without the first `skipped` of the run.
    pub fn ended_from(
        &self,
        skipped: usize,
        to: Time,
    ) -> impl DoubleEndedIterator<Item = &LoggedMessage<P>> + Clone {
        let later = &self.ends[skipped..];
        let period = &later[..later.partition_point(|index| self.messages[*index].due <= to)];
        period.iter().map(|index| &self.messages[*index])
    }

    /// Returns the cause of a message.
    pub fn cause_of(&self, message: &LoggedMessage<P>) -> Option<&LoggedMessage<P>> {
        self.get(message.cause?)
    }

    fn index(&self, id: u32) -> Option<usize> {
        // Ids increase, so a recent message is near the end.
        let later_max = self.messages.last()?.id.checked_sub(id)? as usize;
        let first = (self.messages.len() - 1).saturating_sub(later_max);
        Some(first + self.messages[first..].binary_search_by_key(&id, |it| it.id).ok()?)
    }

    /// Records an event. `describe` returns the request and the purpose of a sent message, or `None`
    /// to leave it out.
    pub fn on_event<M: Machine>(
        &mut self,
        at: Time,
        event: &SimEvent<'_, M>,
        describe: impl FnOnce(&InFlightMessage<M::Msg>) -> Option<(Option<OpId>, P)>,
    ) {
        match *event {
            SimEvent::Sent(flight) if self.messages.len() < self.limit => {
                let Some((operation, purpose)) = describe(flight) else { return };
                let handled = self.handled.map(|index| &self.messages[index]);
                let cause = handled.filter(|it| it.to == flight.from && it.ended == Some(at));
                self.messages.push(LoggedMessage {
                    id: flight.id.0,
                    from: flight.from,
                    to: flight.to,
                    sent: at,
                    ended: None,
                    due: flight.due,
                    loss: None,
                    expected_loss: flight.loss,
                    cause: cause.map(|it| it.id),
                    earlier_ends: self.ends.len() as u32,
                    operation,
                    purpose,
                });
            }
            SimEvent::Arrived(it) => self.handled = self.update(it.id.0, at, Some(at), None),
            SimEvent::Lost(it, reason) => _ = self.update(it.id.0, at, Some(at), Some(reason)),
            SimEvent::Held(it) | SimEvent::Released(it) => {
                self.update(it.id.0, it.due, None, None);
            }
            SimEvent::TimedOut(..) => self.handled = None,
            _ => {}
        }
    }

    fn update(
        &mut self,
        id: u32,
        due: Time,
        ended: Option<Time>,
        loss: Option<LossReason>,
    ) -> Option<usize> {
        let index = self.index(id)?;
        let message = &mut self.messages[index];
        self.changes.push((index, message.due));
        self.ends.extend(ended.map(|_| index));
        (message.due, message.ended, message.loss) = (due, ended, loss);
        Some(index)
    }

    /// Ends a step, so that a command at the same instant does not count as the effect of a message.
    pub fn after_step(&mut self) {
        self.handled = None;
    }

    /// Returns the present end of the log, for [`Self::rewind_to`].
    pub fn position(&self) -> (usize, usize) {
        (self.messages.len(), self.changes.len())
    }

    /// Undoes the events after a [position](Self::position).
    pub fn rewind_to(&mut self, (sent, changed): (usize, usize)) {
        for (index, due) in self.changes.drain(changed.min(self.changes.len())..).rev() {
            let message = &mut self.messages[index];
            self.ends.pop_if(|_| message.ended.is_some());
            (message.due, message.ended, message.loss) = (due, None, None);
        }
        self.messages.truncate(sent);
        self.handled = None;
    }
}
