//! The lock service, which grants, renews and expires leases.

use super::{Disk, Epoch, Lock, LockEffects, Note, PeerMessage, Timer};
use machine::NodeId;

/// The state of the lock service.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Service {
    epoch: Epoch,
    holder: Option<NodeId>,
    /// The replica that was denied most recently, and the tick of its request.
    next: Option<(NodeId, u32)>,
}

impl Service {
    /// Returns the last token that was issued.
    #[must_use]
    pub fn epoch(&self) -> Epoch {
        self.epoch
    }

    /// Returns the replica to which the lock is currently granted.
    #[must_use]
    pub fn holder(&self) -> Option<NodeId> {
        self.holder
    }

    /// Asks the holder to return the lock. If the message is lost, the lease runs its normal
    /// course.
    pub(super) fn recall(&self, out: &mut LockEffects) {
        if let Some(holder) = self.holder {
            out.send(holder, PeerMessage::Recall(self.epoch));
        }
    }

    pub(super) fn disk(self) -> Disk {
        Disk::Grant(self.epoch, self.holder)
    }
}

impl Lock {
    /// Starts the lock service. A lease granted before a crash is honored for a full duration,
    /// because the time of the grant is unknown.
    pub(super) fn boot_service(
        &self,
        (epoch, holder): (Epoch, Option<NodeId>),
        out: &mut LockEffects,
    ) -> Service {
        if holder.is_some() {
            out.set_timer(Timer::End, self.lease..=self.lease);
        }
        Service { epoch, holder, next: None }
    }

    pub(super) fn on_acquire(
        &self,
        service: &mut Service,
        (from, tick): (NodeId, u32),
        out: &mut LockEffects,
    ) {
        match service.holder {
            Some(holder) if holder != from => {
                service.next = Some((from, tick));
                out.send(from, PeerMessage::Deny(holder, tick));
            }
            // A renewal keeps its epoch, which is the fencing token. A new grant gets a higher one.
            Some(_) => self.grant(service, (from, tick), out),
            None => {
                service.epoch += 1;
                self.grant(service, (from, tick), out);
            }
        }
    }

    fn grant(&self, service: &mut Service, (to, tick): (NodeId, u32), out: &mut LockEffects) {
        service.holder = Some(to);
        out.note(Note::Granted(service.epoch, to));
        out.set_timer(Timer::End, self.lease..=self.lease);
        out.send(to, PeerMessage::Grant(service.epoch, tick));
    }

    /// Ends a lease that the holder did not renew.
    pub(super) fn on_lease_expired(&self, service: &mut Service, out: &mut LockEffects) {
        debug_assert!(service.holder.is_some(), "only a granted lease can expire");
        out.note(Note::Ended(service.epoch));
        self.grant_to_next(service, out);
    }

    /// Ends a lease that the holder returned after a recall.
    pub(super) fn on_return(
        &self,
        service: &mut Service,
        (from, epoch): (NodeId, Epoch),
        out: &mut LockEffects,
    ) {
        if (service.holder, service.epoch) == (Some(from), epoch) {
            out.cancel_timer(Timer::End);
            out.note(Note::Returned(epoch));
            self.grant_to_next(service, out);
        }
    }

    /// Grants the lock to the most recent requester, which is the most likely to be alive.
    fn grant_to_next(&self, service: &mut Service, out: &mut LockEffects) {
        service.holder = None;
        if let Some(next) = service.next.take() {
            self.on_acquire(service, next, out);
        }
    }
}
