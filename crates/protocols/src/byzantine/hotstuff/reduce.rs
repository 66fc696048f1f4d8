//! State-space reductions for model checking basic HotStuff: postponing early votes, discarding
//! dead state and renaming followers.

use super::{HotStuff, Message, Phase, State, View};
use machine::{NodeId, NodeSet};

impl HotStuff {
    /// Returns false if the search can postpone or drop this message without missing a behaviour.
    /// If the sender is Byzantine, `lying` is the number of Byzantine nodes.
    #[must_use]
    pub fn should_deliver(&self, state: &State, msg: &Message, lying: Option<usize>) -> bool {
        // Votes do nothing until they make a certificate, so those for one may as well arrive in a row.
        let begun = state.votes.keys().find(|key| {
            let voters = state.votes.of(*key);
            voters.len() < self.quorum && !voters.without(state.me).is_empty()
        });
        let Message::Vote(view, phase, value) = *msg else {
            return begun.is_none() && !state.skips(msg);
        };
        let key = (view, phase, value);
        // Liars can vote at any time, so they may as well vote last.
        let is_due = lying.is_none_or(|liars| state.votes.of(key).len() + liars >= self.quorum);
        is_due && begun.is_none_or(|begun| begun == key)
    }

    /// Discards state that no later step reads, assuming that `last` is the final view.
    pub fn prune(&self, state: &mut State, last: View) {
        debug_assert!(!self.chained && state.view <= last);
        let known = state.clone();
        let is_open = |view: View| !Self::has_begun(&known, view);
        let may_lead =
            |view| known.decided.is_none() && self.leader(view) == known.me && is_open(view);
        state.asked.keep(may_lead);
        // A certificate is made once, whoever signed it.
        let all = NodeSet::first(self.inputs.len());
        state.votes.map(|voters| if voters.len() < self.quorum { voters } else { all });
        if !is_open(last) {
            state.locked = None;
        }
        if (known.view == last || known.decided.is_some()) && !may_lead(last) {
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

    /// Whether a message makes it skip a timeout or a round of votes that it could take first. That would lead to the
    /// same state with more messages sent, which need never arrive. The paper's replicas skip nothing.
    fn skips(&self, msg: &Message) -> bool {
        match *msg {
            Message::Propose(view, ..) => view > self.view && self.decided.is_none(),
            Message::Certified(seen) if seen.view >= self.view => {
                let voted = self.voted.filter(|_| seen.view == self.view);
                let may_refuse = self.locked.is_some_and(|lock| lock.value != seen.value);
                match seen.phase {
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
        debug_assert_eq!(names[0], NodeId(0), "a leader keeps its name");
        self.me = names[self.me.index()];
        self.votes.rename(names);
        self.asked.rename(names);
    }
}
