//! The log of a run's messages, each with its *cause*: the message whose arrival made its sender send it.

use crate::network::{Role, Transit};
use figure::{KeyMessage, RunTarget};
use machine::{Machine, NodeId, OpId, Time};
use sim::{InFlightMessage, LossReason, SimEvent};

/// The largest number of logged messages.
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
    /// True if its loss was already decided when it was sent.
    pub is_doomed: bool,
    /// The id of its cause.
    pub cause: Option<u32>,
    /// The client's request that the message names.
    pub operation: Option<OpId>,
    /// The purpose of the message.
    pub purpose: P,
}

impl<P> LoggedMessage<P> {
    /// Returns the time of arrival, unless the message is lost or still in flight.
    pub fn arrival(&self) -> Option<Time> {
        self.ended.filter(|_| self.loss.is_none())
    }

    /// Returns the message for the painter of networks, which follows it.
    pub fn followed(&self, symbol: &'static str) -> Transit {
        let (ended, is_lost) =
            (self.ended.unwrap_or(self.due), self.loss.is_some() || self.is_doomed);
        let (id, ends, sent) = (self.id, (self.from, self.to), self.sent);
        Transit { id, ends, sent, ended, is_lost, role: Role::Followed, symbol }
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
    /// The index of the message that the present step handles.
    handled: Option<usize>,
}

impl<P> Default for MessageLog<P> {
    fn default() -> Self {
        Self { messages: Vec::new(), changes: Vec::new(), handled: None }
    }
}

impl<P> MessageLog<P> {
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

    /// Returns the cause of a message.
    pub fn cause_of(&self, message: &LoggedMessage<P>) -> Option<&LoggedMessage<P>> {
        self.get(message.cause?)
    }

    fn index(&self, id: u32) -> Option<usize> {
        self.messages.binary_search_by_key(&id, |it| it.id).ok()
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
            SimEvent::Sent(flight) if self.messages.len() < MESSAGES_MAX => {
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
                    is_doomed: flight.loss.is_some(),
                    cause: cause.map(|it| it.id),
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
            (message.due, message.ended, message.loss) = (due, None, None);
        }
        self.messages.truncate(sent);
        self.handled = None;
    }
}
