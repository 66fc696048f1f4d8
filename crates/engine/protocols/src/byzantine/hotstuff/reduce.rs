//! State-space reductions for model checking basic HotStuff: postponing early votes, discarding
//! dead state and renaming followers.

use super::{HotStuff, Message, Phase, State, View};
use machine::{NodeId, NodeSet};

impl HotStuff {
    /// Returns false if the search can postpone or drop this message without missing a behaviour.
    /// If the sender is Byzantine, `byzantine_count` is the number of Byzantine nodes.
    #[must_use]
    pub fn should_deliver(
        &self,
        state: &State,
        msg: &Message,
        byzantine_count: Option<usize>,
    ) -> bool {
        // Votes have no effect until they form a certificate, so it suffices to deliver the votes
        // for one certificate consecutively.
        // A certificate is in progress if it has another process's vote but no quorum yet.
        let in_progress = state.votes.keys().find(|key| {
            let voters = state.votes.of(*key);
            voters.len() < self.quorum && !voters.without(state.me).is_empty()
        });
        let Message::Vote(view, phase, value) = *msg else {
            return in_progress.is_none() && !state.skips_step(msg);
        };
        let key = (view, phase, value);
        // Byzantine nodes can vote at any time, so it suffices to deliver their votes last.
        let is_ready =
            byzantine_count.is_none_or(|faulty| state.votes.of(key).len() + faulty >= self.quorum);
        is_ready && in_progress.is_none_or(|in_progress| in_progress == key)
    }

    /// Discards state that no later step reads, assuming that `last_view` is the final view.
    pub fn prune(&self, state: &mut State, last_view: View) {
        debug_assert!(!self.chained && state.view <= last_view);
        let snapshot = state.clone();
        let is_ahead = |view: View| !Self::has_started(&snapshot, view);
        let may_lead =
            |view| snapshot.decided.is_none() && self.leader(view) == snapshot.me && is_ahead(view);
        state.new_views.retain(may_lead);
        // A certificate forms only once, so its signers no longer matter.
        let all = NodeSet::first(self.inputs.len());
        state.votes.map(|voters| if voters.len() < self.quorum { voters } else { all });
        // The lock only restricts the vote on a proposal, and no such vote remains.
        if !is_ahead(last_view) {
            state.locked = None;
        }
        // The latest certificate is read only to request a view or to propose.
        let will_not_time_out = snapshot.view == last_view || snapshot.decided.is_some();
        if will_not_time_out && !may_lead(last_view) {
            state.prepared = state.locked;
        }
    }
}

impl State {
    /// Returns the current view.
    #[must_use]
    pub fn view(&self) -> View {
        self.view
    }

    /// Returns true if the message makes the process skip a timeout or a voting phase that it could
    /// take first. Taking that step leads to the same state and only sends extra messages, which
    /// need never arrive. The paper's replicas skip no steps.
    fn skips_step(&self, msg: &Message) -> bool {
        match *msg {
            Message::Propose(view, ..) => view > self.view && self.decided.is_none(),
            Message::Certified(qc) if qc.view >= self.view => {
                let voted = self.voted.filter(|_| qc.view == self.view);
                let may_refuse = self.locked.is_some_and(|lock| lock.value != qc.value);
                match qc.phase {
                    // A process that is locked on the other value may be unable to vote first.
                    Phase::Prepare => voted.is_none() && !may_refuse,
                    Phase::PreCommit => voted < Some(Phase::PreCommit),
                    Phase::Commit => false,
                }
            }
            _ => false,
        }
    }

    /// Renames process `i` to `names[i]`, for symmetry reduction.
    pub fn rename(&mut self, names: &[NodeId]) {
        debug_assert_eq!(names[0], NodeId(0), "the leader is not renamed");
        self.me = names[self.me.index()];
        self.votes.rename(names);
        self.new_views.rename(names);
    }
}
