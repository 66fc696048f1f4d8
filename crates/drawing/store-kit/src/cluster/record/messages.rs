//! The log of a script's messages, from which the narration takes its key messages.

use crate::cluster::sketch::payload::Kind;
use crate::cluster::sketch::stores::payload;
use crate::cluster::store::{Cluster, ObservableStore};
use crate::cluster::text;
use figure::{KeyMessage, RunTarget};
use machine::{NodeId, Time};
use protocols::store::client::OpId;
use sim::{LossReason, SimEvent};

/// The largest number of logged messages. Later cues have no key messages.
const MESSAGES_MAX: usize = 20_000;

/// A message of the run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LoggedMessage {
    /// The message id.
    pub id: u32,
    /// The sender.
    pub from: NodeId,
    /// The receiver.
    pub to: NodeId,
    /// The send time.
    pub sent: Time,
    /// The time of arrival or loss, unless the message is in flight at the end of the record.
    pub ended: Option<Time>,
    /// The reason for its loss.
    pub loss: Option<LossReason>,
    /// The id of its *cause*: the message whose arrival made the sender send it.
    pub cause: Option<u32>,
    /// The request that the message names.
    pub operation: Option<OpId>,
    /// The purpose of the message.
    pub purpose: Kind,
}

impl LoggedMessage {
    /// Returns the message as a cue shows it, if it has ended and has left its sender.
    pub fn key_message(&self) -> Option<KeyMessage> {
        let ended = self.ended.filter(|_| self.from != self.to)?;
        Some(KeyMessage { target: RunTarget::Message(self.id).into(), sent: self.sent, ended })
    }
}

/// The messages of a run, in the order of their ids. The log is empty if the clients send steady
/// traffic, unless the diagram asks for it.
#[derive(Clone, Debug, Default)]
pub struct MessageLog {
    messages: Vec<LoggedMessage>,
    /// The indices of the messages that have ended, in the order of their ends.
    ends: Vec<usize>,
    /// The message that the present step handles.
    handled: Option<LoggedMessage>,
}

impl MessageLog {
    /// Returns the message with an id.
    pub fn get(&self, id: u32) -> Option<&LoggedMessage> {
        Some(&self.messages[self.index(id)?])
    }

    /// Returns the messages that were sent between two times, including both.
    pub fn sent_during(&self, from: Time, to: Time) -> &[LoggedMessage] {
        let later = &self.messages[self.messages.partition_point(|it| it.sent < from)..];
        &later[..later.partition_point(|it| it.sent <= to)]
    }

    /// Returns the cause of a message.
    pub fn cause_of(&self, message: &LoggedMessage) -> Option<&LoggedMessage> {
        self.get(message.cause?)
    }

    fn index(&self, id: u32) -> Option<usize> {
        self.messages.binary_search_by_key(&id, |it| it.id).ok()
    }

    pub(super) fn on_event<S: ObservableStore>(
        &mut self,
        store: &S,
        at: Time,
        event: &SimEvent<'_, Cluster<S>>,
    ) {
        match *event {
            SimEvent::Sent(flight) if self.messages.len() < MESSAGES_MAX => {
                let (from, to) = (flight.from, flight.to);
                let cause = self.handled.filter(|it| it.to == from && it.ended == Some(at));
                self.messages.push(LoggedMessage {
                    id: flight.id.0,
                    from,
                    to,
                    sent: at,
                    ended: None,
                    loss: None,
                    cause: cause.map(|it| it.id),
                    operation: text::operation::<S>(&flight.msg),
                    purpose: payload(store, from, to, &flight.msg).kind,
                });
            }
            SimEvent::Arrived(flight) => self.handled = self.end(flight.id.0, at, None),
            SimEvent::Lost(flight, reason) => _ = self.end(flight.id.0, at, Some(reason)),
            _ => {}
        }
    }

    fn end(&mut self, id: u32, at: Time, loss: Option<LossReason>) -> Option<LoggedMessage> {
        let index = self.index(id)?;
        self.ends.push(index);
        let message = &mut self.messages[index];
        (message.ended, message.loss) = (Some(at), loss);
        Some(*message)
    }

    pub(super) fn after_step(&mut self) {
        self.handled = None;
    }

    /// Returns the numbers of sent and of ended messages.
    pub(super) fn position(&self) -> (usize, usize) {
        (self.messages.len(), self.ends.len())
    }

    pub(super) fn rewind_to(&mut self, (sent, ended): (usize, usize)) {
        for index in self.ends.drain(ended.min(self.ends.len())..) {
            (self.messages[index].ended, self.messages[index].loss) = (None, None);
        }
        self.messages.truncate(sent);
        self.handled = None;
    }
}
