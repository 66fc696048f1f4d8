//! Batching: a leader holds new writes briefly, so that they share one append to each follower.
//!
//! See section 10.2.2 of the thesis. Here the first write opens a batch, which
//! is sent after [`Raft::flush`], or earlier if it fills a message. The held entries are already in
//! the leader's log, so a follower cannot distinguish a batch from a slow network.

use super::{Index, Raft, RaftEffects, State, StateMachine, Timer};

impl<S: StateMachine> State<S> {
    /// Returns the index of the first entry that the leader may not send yet.
    pub(super) fn batch_start(&self) -> Index {
        self.last_index().saturating_sub(self.open_batch) + 1
    }
}

impl<S: StateMachine> Raft<S> {
    /// Adds the leader's last entry to the open batch. Only a client's command `may_wait`.
    pub(super) fn add_to_batch(
        &self,
        state: &mut State<S>,
        may_wait: bool,
        out: &mut RaftEffects<S>,
    ) {
        state.open_batch += 1;
        match self.flush.filter(|_| may_wait && state.open_batch < self.batch) {
            None => self.send_batch(state, out),
            Some(delay) if state.open_batch == 1 => out.set_timer(Timer::Flush, delay..=delay),
            Some(_) => {}
        }
    }

    /// Sends the open batch, if there is one, to the followers that were sent all earlier entries.
    pub(super) fn send_batch(&self, state: &mut State<S>, out: &mut RaftEffects<S>) {
        let batch = state.batch_start()..=state.last_index();
        if std::mem::take(&mut state.open_batch) == 0 {
            return;
        }
        for to in self.followers(state) {
            let progress = state.progress[to.index()];
            if !progress.probing && batch.contains(&progress.next) {
                self.send_entries(state, to, out);
            }
        }
    }
}
