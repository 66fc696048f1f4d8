//! Looks up continuations that a run did not take in the state graph: a small tree of a state's
//! futures, and the results of delivering the author's message m at other moments.

use super::play::Run;
use super::snapshot::{ConfigStatus, Endpoints};
use super::state_graph::StateGraph;
use machine::NodeId;
use model_checker::valency::Valency;

/// The number of deliveries from the root of a tree to its leaves.
pub const DEPTH: usize = 2;
/// The largest number of children of a state in a tree.
const CHILDREN_MAX: usize = 2;
/// The largest number of deliveries for which m can wait.
pub const WAIT_MAX: u64 = 7;
/// The letter of the message that the reader moves.
pub const MOVED: char = 'm';

/// A state with some of its futures.
#[derive(Clone, Debug)]
pub struct Future {
    /// The decisions that are possible in all futures, including those outside the tree.
    pub status: ConfigStatus,
    /// Alternative deliveries to one process, with their results.
    pub children: Vec<(Endpoints, Self)>,
}

/// A state of the run in which m could arrive.
#[derive(Clone, Debug)]
pub struct Moment {
    /// The delivery that leads here from the previous moment, with the author's letter.
    pub reached_by: Option<(Endpoints, Option<char>)>,
    /// The status while m is still in transit.
    pub before: ConfigStatus,
    /// The status after m has arrived.
    pub after: ConfigStatus,
}

/// Returns the index of the moment that the key `wait` selects.
pub fn selected(moments: &[Moment], wait: u64) -> usize {
    (wait as usize).min(moments.len().saturating_sub(1))
}

impl StateGraph {
    /// Returns a tree of futures. Each level delivers to the first process that is not yet in
    /// `receivers`. Deliveries that toss a coin are left out.
    pub fn futures(&mut self, state: u32, receivers: &[NodeId]) -> Future {
        let mut moves = if receivers.len() < DEPTH { self.moves(state) } else { Vec::new() };
        moves.retain(|it| it.edges.len() == 1 && !receivers.contains(&it.delivery.to));
        let rivals = moves.iter().filter(|it| it.delivery.to == moves[0].delivery.to);
        let children = rivals.rev().take(CHILDREN_MAX).map(|it| {
            let (to, from) = it.delivery.pair();
            ((to, from), self.futures(it.edges[0].to, &[receivers, &[to]].concat()))
        });
        Future { children: children.collect(), status: self.status(state) }
    }

    /// Returns the moments for m, from the order's `start` or the first later step at which its
    /// receiver waits for it. They end where m affects the run, so they continue past a late m.
    pub fn moments(&mut self, run: &Run) -> Vec<Moment> {
        let (mut moments, mut reached_by) = (Vec::new(), None);
        let mut repeats_state = false;
        for step in run.annotations.start..=run.len() {
            let state = run.state(step);
            let mut pending = run.executions[step as usize].messages().into_iter();
            let ready = pending.find(|it| it.is_ready && run.annotations.letter(it) == Some(MOVED));
            if moments.is_empty() && ready.is_none() {
                continue;
            }
            if !repeats_state {
                let before = self.status(state);
                // An overtaken message changes nothing, so the graph has no edge for it.
                let after = ready.map_or(before, |it| self.status_after(state, (it.to, it.from)));
                moments.push(Moment { reached_by, before, after });
            }
            let Some(turn) = run.turns.get(step as usize) else { break };
            let letter = run.message(step).and_then(|it| run.annotations.letter(&it));
            repeats_state = letter == Some(MOVED);
            if (repeats_state && !turn.is_ignored()) || moments.len() as u64 > WAIT_MAX {
                break;
            }
            reached_by = Some((turn.delivery.pair(), letter));
        }
        moments
    }

    /// Returns the status after a delivery. The graph may end at a decision or a bound on rounds.
    fn status_after(&mut self, state: u32, pair: Endpoints) -> ConfigStatus {
        match self.branches(state).iter().find(|branch| branch.pair() == pair) {
            Some(branch) => branch.status,
            None if self.decided(state) != 0 => self.status(state),
            None => ConfigStatus { valency: Valency::Unknown, decided: 0 },
        }
    }
}
