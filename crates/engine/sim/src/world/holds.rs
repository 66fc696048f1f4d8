//! Holds back the messages on a link, and releases them.
//!
//! A hold draws no random number and takes no sequence number.

use super::World;
use crate::{Observer, SimEvent};
use machine::{Machine, NodeId};

impl<M: Machine> World<M> {
    /// Returns true if the messages from `from` to `to` are held back.
    pub fn is_holding(&self, from: NodeId, to: NodeId) -> bool {
        self.held_links.contains(&(from, to))
    }

    /// Returns the sender and the receiver of each held link, in the order of the holds.
    pub fn held_links(&self) -> &[(NodeId, NodeId)] {
        &self.held_links
    }

    /// Starts a hold. Returns false if the link is already held.
    pub(super) fn hold(
        &mut self,
        from: NodeId,
        to: NodeId,
        observer: &mut dyn Observer<M>,
    ) -> bool {
        if self.is_holding(from, to) {
            return false;
        }
        let now = self.now;
        self.held_links.push((from, to));
        observer.on_event(now, &SimEvent::HoldChanged { from, to, is_held: true });
        self.queue.reschedule_link((from, to), |flight| {
            if flight.hold(now) {
                observer.on_event(now, &SimEvent::Held(flight));
            }
        });
        true
    }

    /// Ends a hold. Returns false if the link is not held.
    pub(super) fn release(
        &mut self,
        from: NodeId,
        to: NodeId,
        observer: &mut dyn Observer<M>,
    ) -> bool {
        if !self.is_holding(from, to) {
            return false;
        }
        let now = self.now;
        self.held_links.retain(|link| *link != (from, to));
        observer.on_event(now, &SimEvent::HoldChanged { from, to, is_held: false });
        let mut arrival = now;
        self.queue.reschedule_link((from, to), |flight| {
            // A message does not overtake an earlier one.
            if flight.release(now, arrival) {
                arrival = flight.due;
                observer.on_event(now, &SimEvent::Released(flight));
            }
        });
        true
    }
}
