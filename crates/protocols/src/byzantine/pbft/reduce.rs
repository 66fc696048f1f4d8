//! State-space reductions for model checking two views of PBFT: postponing early messages,
//! discarding dead state and renaming backups.

use super::{Kind, Message, Pbft, State, View};
use machine::NodeId;

impl Pbft {
    /// Returns false if the search can postpone or drop this message without missing a behaviour.
    /// If the sender is Byzantine, `lying` is the number of Byzantine nodes.
    #[must_use]
    pub fn should_deliver(&self, state: &State, msg: &Message, lying: Option<usize>) -> bool {
        // Reports of a decision do nothing until there are enough, so they may as well arrive in a row.
        let begun = state.votes.keys().find(|(_, kind, _)| *kind == Kind::Decided);
        if begun.is_some_and(|(.., value)| *msg != Message::Decided(value)) {
            return false;
        }
        match *msg {
            Message::PrePrepare(_) => state.view == 0 && state.accepted.is_none(),
            // Its timer may as well run out first: that leads to the same state, with one more message sent.
            Message::NewView(view, ..) => {
                state.awaits(view) && (state.changing || state.decided.is_some())
            }
            Message::Prepare(view, value) => state.counts((view, Kind::Prepare, value)),
            Message::Commit(view, value) => state.counts((view, Kind::Commit, value)),
            // An undecided process that follows others does what its timer can make it do at any time.
            Message::ViewChange(view, _) => {
                let is_due = lying.is_none_or(|liars| state.changes.len() + liars > self.tolerated);
                state.decided.is_some() && is_due || state.changing && self.leader(view) == state.me
            }
            // Liars can speak at any time, so they may as well speak last.
            Message::Decided(value) => {
                let heard = state.votes.of((0, Kind::Decided, value)).len();
                state.decided.is_none() && lying.is_none_or(|liars| heard + liars > self.tolerated)
            }
        }
    }

    /// Discards state that no later step reads, assuming that only messages accepted by
    /// [`Self::should_deliver`] arrive.
    pub fn prune(&self, state: &mut State) {
        debug_assert!(state.view < 2, "there are two views");
        let known = state.clone();
        let leads = |view: View| self.leader(view) == known.me;
        state.votes.keep(|what| known.counts(what));
        state.changes.retain(|(view, _)| *view > known.view || leads(*view) && known.awaits(*view));
        for (view, (_, prepared)) in &mut state.changes {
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
        debug_assert_eq!(names[0], NodeId(0), "a leader keeps its name");
        self.me = names[self.me.index()];
        self.votes.rename(names);
        self.changes.iter_mut().for_each(|(_, (who, _))| *who = names[who.index()]);
        self.changes.sort_unstable();
    }

    fn awaits(&self, view: View) -> bool {
        view > self.view || view == self.view && self.changing
    }

    /// Whether it is waiting for these votes.
    fn counts(&self, (view, kind, value): (View, Kind, u8)) -> bool {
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
        if let Self::NewView(_, _, changes) = self {
            debug_assert!(changes.is_sorted(), "a leader lists them in order");
            changes.iter_mut().for_each(|(who, _)| *who = names[who.index()]);
            changes.sort_unstable();
        }
    }
}
