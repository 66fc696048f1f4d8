//! The event queue: a slab of messages in flight and a heap of pending events.
//!
//! In measurements, a binary heap of 16-byte keys over a slab delivers about twice as many messages
//! per second as an ordered map. The slab also lists the messages in flight for drawing.
//!
//! Removing or rescheduling a message leaves a stale entry in the heap. Its key no longer matches
//! the message in its slot, so it is ignored when it is popped.

mod wait;

use machine::{NodeId, Time};
use std::cmp::Reverse;
use std::collections::BinaryHeap;

/// The id of a message within its run. Ids increase in the order of sending.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct MsgId(pub u32);

/// An in-flight message.
#[derive(Clone, Debug)]
pub struct InFlightMessage<Msg> {
    /// The message id.
    pub id: MsgId,
    /// The sender.
    pub from: NodeId,
    /// The receiver.
    pub to: NodeId,
    /// The send time.
    pub sent: Time,
    /// The time of arrival or loss. For a [held](Self::is_held) message, it is later than any run.
    pub due: Time,
    /// The reason why the message will be lost, if that was decided when it was sent.
    pub loss: Option<crate::LossReason>,
    /// The payload.
    pub msg: Msg,
    /// The message's wait, if it is or was held. The box keeps all other messages small.
    pub(crate) wait: Option<Box<wait::Wait>>,
}

/// A pending event in the queue.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum QueueEntry {
    /// A message, identified by its slot in the slab.
    Message(u32),
    /// A timer, identified by its process and its index in that process's timers.
    Timer(NodeId, u16),
    /// The next random crash.
    Crash,
    /// The restart of this process after a random crash.
    Repair(NodeId),
}

impl QueueEntry {
    const MESSAGE_LIMIT: u32 = 1 << 24;
    // A packed entry has its variant in the top two bits. A timer has its node above its index.
    const TAG_SHIFT: u32 = 30;
    const TIMER_NODE_SHIFT: u32 = u16::BITS;

    fn pack(self) -> u32 {
        let (tag, payload) = match self {
            Self::Message(slot) => (0, slot),
            Self::Timer(node, timer) => {
                (1, (u32::from(node.0) << Self::TIMER_NODE_SHIFT) | u32::from(timer))
            }
            Self::Crash => (2, 0),
            Self::Repair(node) => (3, u32::from(node.0)),
        };
        (tag << Self::TAG_SHIFT) | payload
    }

    fn unpack(bits: u32) -> Self {
        // The narrowing casts drop the tag.
        match bits >> Self::TAG_SHIFT {
            0 => Self::Message(bits),
            1 => Self::Timer(NodeId((bits >> Self::TIMER_NODE_SHIFT) as u8), bits as u16),
            2 => Self::Crash,
            _ => Self::Repair(NodeId(bits as u8)),
        }
    }
}

/// The sort key of an event: its time, and a sequence number that breaks ties. A message's id is
/// its sequence number.
pub(crate) type QueueKey = (Time, u32);

/// The priority queue of pending events.
#[derive(Clone)]
pub(crate) struct Queue<Msg> {
    /// Each `u64` has the sequence number in its high half, and the packed entry in its low half.
    heap: BinaryHeap<Reverse<(Time, u64)>>,
    slab: Vec<Option<InFlightMessage<Msg>>>,
    free_slots: Vec<u32>,
}

impl<Msg> Queue<Msg> {
    pub(crate) fn new() -> Self {
        Self { heap: BinaryHeap::new(), slab: Vec::new(), free_slots: Vec::new() }
    }

    /// Schedules an entry. No two entries may have the same key.
    pub(crate) fn push(&mut self, (time, sequence): QueueKey, entry: QueueEntry) {
        debug_assert_eq!(
            QueueEntry::unpack(entry.pack()),
            entry,
            "an entry does not fit in 32 bits"
        );
        self.heap.push(Reverse((time, u64::from(sequence) << 32 | u64::from(entry.pack()))));
    }

    /// Returns the time of the next entry, or `Time::MAX` if the queue is empty.
    pub(crate) fn next_time(&self) -> Time {
        self.heap.peek().map_or(Time::MAX, |Reverse((time, _))| *time)
    }

    /// Removes and returns the next entry.
    pub(crate) fn pop(&mut self) -> Option<(QueueKey, QueueEntry)> {
        let Reverse((time, packed)) = self.heap.pop()?;
        debug_assert!(time <= self.next_time(), "entries are popped in time order");
        Some(((time, (packed >> 32) as u32), QueueEntry::unpack(packed as u32)))
    }

    /// Puts a message in flight.
    pub(crate) fn push_message(&mut self, flight: InFlightMessage<Msg>) {
        debug_assert!(flight.due >= flight.sent, "no message arrives before it is sent");
        let key = (flight.due, flight.id.0);
        let slot = self.free_slots.pop().unwrap_or_else(|| {
            debug_assert!((self.slab.len() as u32) < QueueEntry::MESSAGE_LIMIT);
            self.slab.push(None);
            self.slab.len() as u32 - 1
        });
        debug_assert!(self.slab[slot as usize].is_none(), "a free slot is empty");
        if !flight.is_held() {
            self.push(key, QueueEntry::Message(slot));
        }
        self.slab[slot as usize] = Some(flight);
    }

    /// Removes the message in `slot`. Returns `None` if it was already removed or rescheduled.
    pub(crate) fn take_message(
        &mut self,
        slot: u32,
        (time, sequence): QueueKey,
    ) -> Option<InFlightMessage<Msg>> {
        let stored = &mut self.slab[slot as usize];
        if !stored.as_ref().is_some_and(|flight| flight.due == time && flight.id.0 == sequence) {
            return None;
        }
        self.free_slots.push(slot);
        let flight = stored.take();
        debug_assert!(self.free_slots.len() <= self.slab.len(), "no slot is free twice");
        flight
    }

    /// Changes the arrival time of a message. Returns false if the message is not in flight.
    pub(crate) fn reschedule(
        &mut self,
        id: MsgId,
        due: impl FnOnce(&InFlightMessage<Msg>) -> Time,
    ) -> bool {
        let in_flight = self.in_flight();
        let has_id = |stored: &Option<InFlightMessage<Msg>>| {
            stored.as_ref().is_some_and(|flight| flight.id == id)
        };
        let Some(slot) = self.slab.iter().position(has_id) else { return false };
        let Some(mut flight) = self.slab[slot].take() else { return false };
        flight.due = due(&flight);
        // The old entry stays in the heap. It is stale, so `take_message` ignores it.
        self.free_slots.push(slot as u32);
        self.push_message(flight);
        debug_assert_eq!(
            self.in_flight(),
            in_flight,
            "moving a message neither adds nor loses one"
        );
        true
    }

    /// Removes the message with this id.
    pub(crate) fn remove(&mut self, id: MsgId) -> Option<InFlightMessage<Msg>> {
        let has_id = |stored: &Option<InFlightMessage<Msg>>| {
            stored.as_ref().is_some_and(|flight| flight.id == id)
        };
        let slot = self.slab.iter().position(has_id)?;
        self.free_slots.push(slot as u32);
        debug_assert!(self.free_slots.len() <= self.slab.len(), "no slot is free twice");
        self.slab[slot].take()
    }

    /// Lets `change` set a new arrival time for each message on a link, in the order of sending.
    pub(crate) fn reschedule_link(
        &mut self,
        link: (NodeId, NodeId),
        mut change: impl FnMut(&mut InFlightMessage<Msg>),
    ) {
        let stored = self.slab.iter().zip(0..).filter_map(|(it, slot)| Some((it.as_ref()?, slot)));
        let on_link = stored.filter(|(flight, _)| (flight.from, flight.to) == link);
        let mut slots: Vec<(u32, u32)> = on_link.map(|(it, slot)| (it.id.0, slot)).collect();
        machine::sort(&mut slots);
        for (_, slot) in slots {
            if let Some(mut flight) = self.slab[slot as usize].take() {
                change(&mut flight);
                self.free_slots.push(slot);
                self.push_message(flight);
            }
        }
    }

    /// Returns the number of messages in flight.
    pub(crate) fn in_flight(&self) -> usize {
        self.slab.len() - self.free_slots.len()
    }

    /// Iterates over the messages in flight, in no particular order.
    pub(crate) fn messages(&self) -> impl Iterator<Item = &InFlightMessage<Msg>> {
        self.slab.iter().flatten()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn entries_survive_packing() {
        let all = [
            QueueEntry::Message(77),
            QueueEntry::Timer(NodeId(127), 65_535),
            QueueEntry::Crash,
            QueueEntry::Repair(NodeId(9)),
        ];
        assert_eq!(all.map(|entry| QueueEntry::unpack(entry.pack())), all);
    }
}
