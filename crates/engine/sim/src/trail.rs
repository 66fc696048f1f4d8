//! The messages of a recent time window, for drawing space-time diagrams.

use crate::{InFlightMessage, LossReason, MsgId, Observer, SimEvent};
use machine::{Machine, NodeId, Time};
use std::collections::VecDeque;

/// A message that has arrived or was lost.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MessageRecord<Msg> {
    /// The message id.
    pub id: MsgId,
    /// The sender.
    pub from: NodeId,
    /// The receiver.
    pub to: NodeId,
    /// The send time.
    pub sent: Time,
    /// The time of arrival or loss.
    pub ended: Time,
    /// The reason for the loss, or `None` if the message arrived.
    pub lost: Option<LossReason>,
    /// The payload.
    pub msg: Msg,
}

/// The messages that arrived or were lost in a recent time window, oldest first.
#[derive(Clone, Debug)]
pub struct Trail<Msg> {
    span: Time,
    records: VecDeque<MessageRecord<Msg>>,
}

/// The maximum number of messages in a trail. A picture cannot show more.
const RECORDS_MAX: usize = 6_000;

impl<Msg: Clone> Trail<Msg> {
    /// Creates an empty trail that keeps messages for `span`.
    #[must_use]
    pub fn new(span: Time) -> Self {
        Self { span, records: VecDeque::new() }
    }

    /// Returns the length of the time window.
    #[must_use]
    pub fn span(&self) -> Time {
        self.span
    }

    /// Iterates over the messages, oldest first.
    pub fn messages(&self) -> impl Iterator<Item = &MessageRecord<Msg>> {
        self.records.iter()
    }

    /// Removes all messages.
    pub(crate) fn clear(&mut self) {
        self.records.clear();
    }

    fn push(&mut self, at: Time, flight: &InFlightMessage<Msg>, lost: Option<LossReason>) {
        let oldest = at.saturating_sub(self.span);
        while self.records.front().is_some_and(|first| first.ended < oldest)
            || self.records.len() >= RECORDS_MAX
        {
            self.records.pop_front();
        }
        let InFlightMessage { id, from, to, sent, ref msg, .. } = *flight;
        debug_assert!(sent <= at, "a message ends before it is sent");
        debug_assert!(self.records.back().is_none_or(|last| last.ended <= at), "oldest first");
        self.records.push_back(MessageRecord {
            id,
            from,
            to,
            sent,
            ended: at,
            lost,
            msg: msg.clone(),
        });
    }
}

impl<M: Machine> Observer<M> for Trail<M::Msg> {
    fn on_event(&mut self, at: Time, event: &SimEvent<'_, M>) {
        match event {
            SimEvent::Arrived(flight) => self.push(at, flight, None),
            SimEvent::Lost(flight, loss) => self.push(at, flight, Some(*loss)),
            _ => {}
        }
    }
}
