//! Notes about leader leases. A checker uses them to compare the followers' promises with the
//! leader's belief in true time.

use super::{Level, Levels, LevelsEffects, State};
use crate::store::raft::{LeaseNote, Note, Term};

/// A server's status with respect to the lease of its term.
#[derive(Clone, Copy)]
pub(super) struct Status {
    term: Term,
    is_leader: bool,
    withholds_vote: bool,
    knows_leader: bool,
    holds_lease: bool,
    /// True if a quorum has acknowledged the current round.
    confirmed: bool,
}

impl Levels {
    /// Returns the server's lease status, or `None` unless the level is [`Level::Lease`].
    pub(super) fn lease_status(&self, state: &State) -> Option<Status> {
        let raft = &state.raft;
        (self.level == Level::Lease).then(|| Status {
            term: raft.term(),
            is_leader: raft.is_leader(),
            withholds_vote: raft.is_led() && !raft.is_leader(),
            knows_leader: raft.leader().is_some(),
            holds_lease: self.holds_lease(state),
            confirmed: self.is_round_acknowledged(state, state.current_round()),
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
        debug_assert!(new.is_leader || !new.holds_lease, "only a leader holds a lease");
        let mut note_if = |happened: bool, note| {
            if happened {
                out.note(Note::Lease(note));
            }
        };
        let promised_term =
            |status: Status| (status.withholds_vote && status.knows_leader).then_some(status.term);
        note_if(old.holds_lease && !new.holds_lease, LeaseNote::StoppedRelying(old.term));
        note_if(old.withholds_vote && !new.withholds_vote, LeaseNote::Released);
        // `None` orders first, so this holds for a first promise and for a promise in a later term.
        note_if(promised_term(new) > promised_term(old), LeaseNote::Promised(new.term));
        let followers_needed = self.raft.quorum() as u8 - 1;
        note_if(new.is_leader && !old.is_leader, LeaseNote::Requested(new.term, followers_needed));
        note_if(new.holds_lease && !old.holds_lease, LeaseNote::StartedRelying(new.term));
        note_if(
            new.holds_lease && old.holds_lease && new.confirmed && !old.confirmed,
            LeaseNote::Renewed(new.term),
        );
    }
}
