//! Notes about leader leases. A checker uses them to compare the followers' promises with the
//! leader's belief in true time.

use super::{Level, Levels, LevelsEffects, State};
use crate::store::raft::{LeaseNote, Note, Term};

/// A server's status with respect to the lease of its term.
#[derive(Clone, Copy)]
pub(super) struct Status {
    term: Term,
    leads: bool,
    promises: bool,
    knows_leader: bool,
    holds: bool,
    /// True if a quorum has acknowledged the current round.
    confirmed: bool,
}

impl Levels {
    /// Returns the server's lease status, or `None` unless the level is [`Level::Lease`].
    pub(super) fn lease_status(&self, state: &State) -> Option<Status> {
        let raft = &state.raft;
        (self.level == Level::Lease).then(|| Status {
            term: raft.term(),
            leads: raft.is_leader(),
            promises: raft.is_led() && !raft.is_leader(),
            knows_leader: raft.leader().is_some(),
            holds: self.holds_lease(state),
            confirmed: self.is_round_acknowledged(state, raft.round() + 1),
        })
    }

    /// Reports the changes that a step made to the lease status.
    pub(super) fn note_lease(
        &self,
        before: Option<Status>,
        state: &State,
        out: &mut LevelsEffects,
    ) {
        let Some((old, new)) = before.zip(self.lease_status(state)) else { return };
        debug_assert!(new.leads || !new.holds, "only a leader holds a lease");
        let mut note = |happened: bool, note| {
            if happened {
                out.note(Note::Lease(note));
            }
        };
        let promised_term =
            |status: Status| (status.promises && status.knows_leader).then_some(status.term);
        note(old.holds && !new.holds, LeaseNote::StoppedRelying(old.term));
        note(old.promises && !new.promises, LeaseNote::Released);
        note(promised_term(new) > promised_term(old), LeaseNote::Promised(new.term));
        note(new.leads && !old.leads, LeaseNote::Requested(new.term, self.raft.quorum() as u8 - 1));
        note(new.holds && !old.holds, LeaseNote::StartedRelying(new.term));
        note(
            new.holds && old.holds && new.confirmed && !old.confirmed,
            LeaseNote::Renewed(new.term),
        );
    }
}
