//! Decides the result of a run. In a pair of nodes, `by` monitors `of`.

use super::ground_truth::LinkState;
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
    /// As in `RestartUnnoticed`, but the timeline's pair has a failed link or other pairs are wrong
    /// too. The monitoring node suspects this many other live nodes.
    StillSuspected(SuspicionChange, usize),
    /// Every crash is detected, but this crashed node has a faulty link, which the crash hides.
    HiddenFault(NodeId),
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
        let (down, suspects) = (record.down_at(now), input.suspects());
        if let Some(first) = input.suspicion_of_live_node() {
            let others = |it: SuspicionChange| suspects[it.by.index()].minus(down).len() - 1;
            let is_mistake = !input.predates_restart(first.pair());
            let (by, of) = params.pair();
            let is_cut = input.truth.link_state((of, by), now) == LinkState::Dead;
            return match input.plotted_suspicion_after_restart() {
                Some(it) if is_mistake || is_cut => Self::StillSuspected(it, others(it)),
                _ if is_mistake => Self::Suspected(first, others(first)),
                _ => Self::RestartUnnoticed(first),
            };
        }
        let up = NodeSet::first(suspects.len()).minus(down);
        let missed = up.iter().find_map(|by| down.minus(suspects[by.index()]).iter().next());
        let monitored = Some(params.pair().1).filter(|of| down.contains(*of));
        let has_fault = |node: &NodeId| {
            let peers = NodeSet::first(suspects.len()).iter().filter(|peer| peer != node);
            let mut links = peers.flat_map(|peer| [(peer, *node), (*node, peer)]);
            links.any(|link| input.truth.link_state(link, now) != LinkState::Good)
        };
        let mut crashed =
            [params.pair().0].into_iter().filter(|by| down.contains(*by)).chain(down.iter());
        if let (None, Some(node)) = (missed, crashed.find(has_fault)) {
            return Self::HiddenFault(node);
        }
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

    /// Returns the start of the timeline's suspicion, if it has outlasted the restart of its node.
    fn plotted_suspicion_after_restart(&self) -> Option<SuspicionChange> {
        let (pair, down) = (self.params.pair(), self.truth.down(self.now));
        let are_up = !down.contains(pair.0) && !down.contains(pair.1);
        let change = self.record.last_change(pair, self.params.method(), self.now).copied();
        change.filter(|_| are_up && self.predates_restart(pair))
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
