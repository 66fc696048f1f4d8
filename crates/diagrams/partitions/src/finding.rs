//! Decides the result of a run. In a pair of nodes, `by` monitors `of`.

use super::record::{ProcessEvent, SuspicionChange};
use super::report::ReportInput;
use machine::{NodeId, NodeSet, Time};

/// The result of a run up to some time.
pub enum Finding {
    /// Raft runs, and these elections have been won.
    Leaders(Vec<ProcessEvent>),
    /// Raft's latest leader has crashed or stepped down in this event, and has no successor.
    LeaderLost(ProcessEvent),
    /// A node suspects a live node since this change, and it suspects this many other live nodes.
    Suspected(SuspicionChange, usize),
    /// The suspicion from this change began while its node was down, and outlasts the restart.
    RestartUnnoticed(SuspicionChange),
    /// A node is down, and every live node suspects every crashed one if the flag is true.
    Crashed(NodeId, bool),
    /// This many false suspicions have all ended. The change started one of them.
    PastMistakes(SuspicionChange, u32),
    /// No suspicion began while its node was up. The flag is true if one outlasted a restart.
    NoMistake(bool),
}

impl Finding {
    /// Decides the result. The pair on the main picture's timeline precedes other pairs.
    pub fn of(input: &ReportInput<'_>) -> Self {
        let ReportInput { params, record, now, .. } = *input;
        if let Some(loss) = input.leader_loss() {
            return Self::LeaderLost(loss.clone());
        }
        if params.raft {
            return Self::Leaders(input.won_elections().into_iter().cloned().collect());
        }
        let (down, suspects) = (record.down(now), input.suspects());
        match input.suspicion_of_live_node() {
            Some(it) if input.predates_restart(it.pair()) => return Self::RestartUnnoticed(it),
            Some(it) => return Self::Suspected(it, suspects[it.by.index()].minus(down).len() - 1),
            None => {}
        }
        let up = NodeSet::first(suspects.len()).minus(down);
        let missed = up.iter().find_map(|by| down.minus(suspects[by.index()]).iter().next());
        let monitored = Some(params.pair().1).filter(|of| down.contains(*of));
        if let Some(node) = missed.or(monitored).or(down.iter().next()) {
            return Self::Crashed(node, missed.is_none());
        }
        let quality = record.quality(suspects.len(), params.method(), now);
        match input.mistakes().min_by_key(|it| input.rank(it.pair())) {
            Some(change) => Self::PastMistakes(*change, quality.mistakes),
            None => Self::NoMistake(quality.falsely_suspected > Time::ZERO),
        }
    }
}

impl ReportInput<'_> {
    /// Returns the start of a current suspicion of a live node. One that began while that node
    /// was down comes last.
    pub fn suspicion_of_live_node(&self) -> Option<SuspicionChange> {
        let up = NodeSet::first(self.params.nodes() as usize).minus(self.truth.down(self.now));
        let pairs = up.iter().flat_map(|by| up.iter().map(move |of| (by, of)));
        let changes =
            pairs.filter_map(|it| self.record.last_change(it, self.params.method(), self.now));
        let current = changes.filter(|it| it.note.suspects).copied();
        current.min_by_key(|it| (self.predates_restart(it.pair()), self.rank(it.pair())))
    }

    /// Returns the starts of the suspicions whose node was up at that time.
    pub fn mistakes(&self) -> impl Iterator<Item = &SuspicionChange> {
        self.record.changes_between(Time::ZERO, self.now).iter().filter(|it| {
            it.note.method == self.params.method()
                && it.note.suspects
                && !self.truth.down(it.at).contains(it.note.node)
        })
    }

    /// Orders the pairs by their prominence in the main picture.
    fn rank(&self, pair: (NodeId, NodeId)) -> [bool; 3] {
        let (by, of) = self.params.pair();
        [pair != (by, of), pair != (of, by), pair.0 != by]
    }
}
