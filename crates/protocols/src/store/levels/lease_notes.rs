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
    /// None unless reads go by leases.
    pub(super) fn lease_status(&self, state: &State) -> Option<Status> {
        let raft = &state.raft;
        (self.level == Level::Lease).then(|| Status {
            term: raft.term(),
            leads: raft.is_leader(),
            promises: raft.is_led() && !raft.is_leader(),
            knows_leader: raft.leader().is_some(),
            holds: self.holds_lease(state),
            confirmed: self.is_answered(state, raft.round() + 1),
        })
    }

    /// Notes what a step has changed.
    pub(super) fn note_lease(
        &self,
        before: Option<Status>,
        state: &State,
        out: &mut LevelsEffects,
    ) {
        let Some((was, is)) = before.zip(self.lease_status(state)) else { return };
        debug_assert!(is.leads || !is.holds, "only a leader holds a lease");
        let mut note = |happened: bool, note| {
            if happened {
                out.note(Note::Lease(note));
            }
        };
        let backs = |it: Status| (it.promises && it.knows_leader).then_some(it.term);
        note(was.holds && !is.holds, LeaseNote::Stops(was.term));
        note(was.promises && !is.promises, LeaseNote::Released);
        note(backs(is) > backs(was), LeaseNote::Promised(is.term));
        note(is.leads && !was.leads, LeaseNote::Asked(is.term, self.raft.quorum() as u8 - 1));
        note(is.holds && !was.holds, LeaseNote::Relies(is.term));
        note(is.holds && was.holds && is.confirmed && !was.confirmed, LeaseNote::Renewed(is.term));
    }
}
