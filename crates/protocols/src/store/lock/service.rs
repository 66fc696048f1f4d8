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

    /// Asks the holder to give the lock back. If that is lost, the lease ends as it would have.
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
    /// It keeps a promise from before a crash for as long as if it had just been made: it does not know when
    /// it was.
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

    pub(super) fn asked(
        &self,
        service: &mut Service,
        (from, beat): (NodeId, u32),
        out: &mut LockEffects,
    ) {
        match service.holder {
            Some(holder) if holder != from => {
                service.next = Some((from, beat));
                out.send(from, PeerMessage::Deny(holder, beat));
            }
            Some(_) => self.grant(service, (from, beat), out),
            None => {
                service.epoch += 1;
                self.grant(service, (from, beat), out);
            }
        }
    }

    fn grant(&self, service: &mut Service, (to, beat): (NodeId, u32), out: &mut LockEffects) {
        service.holder = Some(to);
        out.note(Note::Granted(service.epoch, to));
        out.set_timer(Timer::End, self.lease..=self.lease);
        out.send(to, PeerMessage::Grant(service.epoch, beat));
    }

    /// The holder has not renewed its lease.
    pub(super) fn end(&self, service: &mut Service, out: &mut LockEffects) {
        debug_assert!(service.holder.is_some(), "a promise to nobody does not end");
        out.note(Note::Ended(service.epoch));
        self.pass_on(service, out);
    }

    /// The holder has given the lock back, as it was asked to.
    pub(super) fn returned(
        &self,
        service: &mut Service,
        (from, epoch): (NodeId, Epoch),
        out: &mut LockEffects,
    ) {
        if (service.holder, service.epoch) == (Some(from), epoch) {
            out.cancel_timer(Timer::End);
            out.note(Note::Returned(epoch));
            self.pass_on(service, out);
        }
    }

    /// The lock goes to whoever asked for it last, who is most surely alive.
    fn pass_on(&self, service: &mut Service, out: &mut LockEffects) {
        service.holder = None;
        if let Some(next) = service.next.take() {
            self.asked(service, next, out);
        }
    }
}
