//! State-space reductions for model checking two views of PBFT: postponing early messages,
//! discarding dead state and renaming backups.

use super::{Kind, Message, Pbft, State, View, decision_key};
use machine::NodeId;

impl Pbft {
    /// Returns false if the search can postpone or drop this message without missing a behaviour.
    /// If the sender is Byzantine, `byzantine_count` is the number of Byzantine nodes.
    #[must_use]
    pub fn should_deliver(
        &self,
        state: &State,
        msg: &Message,
        byzantine_count: Option<usize>,
    ) -> bool {
        // Reports of a decision have no effect until f + 1 have arrived, so it suffices to deliver
        // them consecutively.
        let report_in_progress = state.votes.keys().find(|(_, kind, _)| *kind == Kind::Decided);
        if report_in_progress.is_some_and(|(.., value)| *msg != Message::Decided(value)) {
            return false;
        }
        match *msg {
            Message::PrePrepare(_) => state.view == 0 && state.accepted.is_none(),
            // Wait until the receiver has timed out, which leads to the same state and only sends
            // one more message. A process that has decided has no timer to wait for.
            Message::NewView(view, ..) => {
                state.awaits_view(view) && (state.awaits_new_view || state.decided.is_some())
            }
            Message::Prepare(view, value) => state.awaits_vote((view, Kind::Prepare, value)),
            Message::Commit(view, value) => state.awaits_vote((view, Kind::Commit, value)),
            // An undecided process that joins a view change does only what its timer can make it do
            // at any time.
            Message::ViewChange(view, _) => {
                let is_ready = byzantine_count
                    .is_none_or(|faulty| state.view_changes.len() + faulty > self.tolerated);
                let collects_requests = state.awaits_new_view && self.leader(view) == state.me;
                (state.decided.is_some() && is_ready) || collects_requests
            }
            // Byzantine nodes can send at any time, so it suffices to deliver their reports last.
            Message::Decided(value) => {
                let reports = state.votes.of(decision_key(value)).len();
                state.decided.is_none()
                    && byzantine_count.is_none_or(|faulty| reports + faulty > self.tolerated)
            }
        }
    }

    /// Discards state that no later step reads, assuming that only messages accepted by
    /// [`Self::should_deliver`] arrive.
    pub fn prune(&self, state: &mut State) {
        debug_assert!(state.view < 2, "there are two views");
        let snapshot = state.clone();
        let leads = |view: View| self.leader(view) == snapshot.me;
        state.votes.retain(|key| snapshot.awaits_vote(key));
        // A request can make the process join a later view, or start a view that it leads.
        state.view_changes.retain(|(view, _)| {
            *view > snapshot.view || (leads(*view) && snapshot.awaits_view(*view))
        });
        // Only a view's leader reads the certificates in the requests.
        for (view, (_, prepared)) in &mut state.view_changes {
            *prepared = prepared.filter(|_| leads(*view));
        }
    }
}

impl State {
    /// Returns the view that the process is in or has requested.
    #[must_use]
    pub fn view(&self) -> View {
        self.view
    }

    /// Renames process `i` to `names[i]`, for symmetry reduction.
    pub fn rename(&mut self, names: &[NodeId]) {
        debug_assert_eq!(names[0], NodeId(0), "the leader is not renamed");
        self.me = names[self.me.index()];
        self.votes.rename(names);
        self.view_changes.iter_mut().for_each(|(_, (sender, _))| *sender = names[sender.index()]);
        self.view_changes.sort_unstable();
    }

    /// Returns true if the process is waiting for votes of this view, kind and value.
    fn awaits_vote(&self, (view, kind, value): (View, Kind, u8)) -> bool {
        let is_accepted = view == self.view && self.accepted == Some(value);
        let is_prepared = self.prepared == Some((view, value));
        match kind {
            Kind::Prepare => is_accepted && !is_prepared,
            Kind::Commit => is_accepted && is_prepared && self.decided.is_none(),
            Kind::Decided => self.decided.is_none(),
        }
    }
}

impl Message {
    /// Renames process `i` to `names[i]`, for symmetry reduction.
    pub fn rename(&mut self, names: &[NodeId]) {
        if let Self::NewView(_, _, view_changes) = self {
            debug_assert!(view_changes.is_sorted(), "a leader sorts the requests");
            view_changes.iter_mut().for_each(|(sender, _)| *sender = names[sender.index()]);
            view_changes.sort_unstable();
        }
    }
}
