//! Collects the data that the views show for one step of a run.

use super::execution::{PendingMessage, ProcessSummary};
use super::futures::{Future, Moment};
use super::game::{Delivery, PROCESSES};
use super::play::{Chooser, Run};
use super::state_graph::{Move, StateGraph};
use machine::NodeId;
use model_checker::valency::Valency;

/// The bit set of decided values when only 0 has been decided. The empty set is 0.
pub const ZERO_DECIDED: u8 = 0b01;
/// The bit set of decided values when only 1 has been decided.
pub const ONE_DECIDED: u8 = 0b10;
/// The bit set of decided values when processes have decided both 0 and 1.
pub const BOTH_DECIDED: u8 = 0b11;

/// Returns the value in a non-empty bit set of decided values, or 1 if the set has both.
pub fn decided_value(decided: u8) -> u8 {
    u8::from(decided & ONE_DECIDED != 0)
}

/// The receiver and the sender of a delivery, in that order.
pub type Endpoints = (NodeId, NodeId);

/// The state of a run at one step, prepared for display.
#[derive(Clone, Debug, Default)]
pub struct Snapshot {
    /// The number of deliveries so far.
    pub step: u32,
    /// The most recent configurations of the run, oldest first. The last is the current one.
    pub levels: Vec<Level>,
    /// The deliveries that are possible after the run's next delivery.
    pub next_branches: Vec<Branch>,
    /// The valency of every configuration so far, starting with the initial one.
    pub trail: Vec<Valency>,
    /// The state of each process.
    pub summaries: Vec<ProcessSummary>,
    /// The messages that can still be processed, oldest first.
    pub messages: Vec<PendingMessage>,
    /// For each process, the number of deliveries since its last step.
    pub waits: [u32; PROCESSES as usize],
    /// The explanation of the selected pending delivery.
    pub delay: Option<DelayExplanation>,
    /// Two deliveries that commute.
    pub diamond: Option<Diamond>,
    /// The length in deliveries of a fair cycle of bivalent configurations, if one is reachable.
    /// Such a cycle lets the run continue forever.
    pub fair_cycle_length: Option<u32>,
    /// The tree of the current state's futures, if the link asks for it.
    pub futures: Option<Future>,
    /// The moments at which the message m could arrive, if the link asks for them.
    pub moments: Vec<Moment>,
}

/// One row of the schedule tree: a configuration of the run and the deliveries possible in it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Level {
    /// The number of deliveries before this configuration.
    pub step: u32,
    /// The configuration's valency and decisions.
    pub status: ConfigStatus,
    /// The possible deliveries.
    pub branches: Vec<Branch>,
    /// The index of the branch that the run took, and the scheduler that chose it.
    pub taken: Option<(usize, Chooser)>,
}

/// The valency of a configuration and the decisions made in it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ConfigStatus {
    /// The values that can still be decided.
    pub valency: Valency,
    /// The values already decided, as a bit set.
    pub decided: u8,
}

/// A possible delivery and its result.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Branch {
    /// The delivery.
    pub delivery: Delivery,
    /// The status of the configuration after the delivery.
    pub status: ConfigStatus,
    /// True if the delivery causes a coin toss.
    pub tossed: bool,
}

impl Branch {
    /// Returns the receiver and the sender.
    #[must_use]
    pub fn pair(&self) -> Endpoints {
        self.delivery.pair()
    }
}

/// The reason why a delivery may have to be delayed to keep the run bivalent (Lemma 3 of FLP).
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DelayExplanation {
    /// The delivery.
    pub pair: Endpoints,
    /// The status that would result from delivering it now.
    pub if_delivered: ConfigStatus,
    /// The deliveries that keep the run bivalent, each with the resulting status. Unless `late` is
    /// set, the explained delivery is the last of them.
    /// The path is empty if no delay is needed, or if none helps.
    pub path: Vec<(Endpoints, ConfigStatus)>,
    /// True if the delayed message arrives too late to be processed.
    pub late: bool,
}

/// Two events at different processes. They commute: both orders lead to the same configuration.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Diamond {
    /// The events.
    pub events: [Endpoints; 2],
    /// The status after only the first event, and after only the second.
    pub sides: [ConfigStatus; 2],
    /// The status after both events.
    pub end: ConfigStatus,
    /// True if both orders did lead to the same state of the graph.
    pub same: bool,
}

impl StateGraph {
    /// Returns the valency and the decisions of a state.
    #[must_use]
    pub fn status(&self, state: u32) -> ConfigStatus {
        ConfigStatus { valency: self.valency(state), decided: self.decided(state) }
    }

    /// Returns the possible deliveries in a state, with their results.
    pub fn branches(&mut self, state: u32) -> Vec<Branch> {
        let moves = self.moves(state);
        let branch = |candidate: Move| {
            let tossed = candidate.edges.len() > 1;
            // Before a coin toss, no decision is shown, because its outcome is open.
            let decided = if tossed { 0 } else { self.decided(candidate.edges[0].to) };
            let status = ConfigStatus { valency: self.valency_after(&candidate), decided };
            Branch { delivery: candidate.delivery, status, tossed }
        };
        moves.into_iter().map(branch).collect()
    }

    /// Returns the snapshot of a run after `step` deliveries, with its last `levels`
    /// configurations. It explains the `picked` delivery, or else the first delivery that must be
    /// delayed.
    pub fn snapshot(
        &mut self,
        run: &Run,
        step: u32,
        (levels, picked): (u32, Option<Endpoints>),
    ) -> Snapshot {
        let first = (step + 1).saturating_sub(levels);
        let levels: Vec<Level> = (first..=step).map(|at| self.level(run, at, at == step)).collect();
        let execution = &run.executions[step as usize];
        let state = run.state(step);
        let pending = levels.last().map_or(&[][..], |level| &level.branches);
        let delay = self.explain_delay(state, pending, picked);
        let selected = delay.as_ref().map(|delay| delay.pair);
        Snapshot {
            step,
            next_branches: run.turns.get(step as usize).map_or_default(|it| self.branches(it.to)),
            trail: (0..=step).map(|at| self.valency(run.state(at))).collect(),
            summaries: execution.summaries(),
            messages: execution.messages(),
            waits: run.waits(step),
            diamond: self.diamond(state, selected),
            fair_cycle_length: self.fair_cycle_length(state),
            delay,
            levels,
            ..Snapshot::default()
        }
    }

    /// Returns the length in deliveries of a fair bivalent cycle, if one is reachable.
    pub fn fair_cycle_length(&self, state: u32) -> Option<u32> {
        let path = self.valencies()?.bivalent_lasso(self.search().graph(), state, PROCESSES)?;
        let cycle_start = path.cycle?;
        Some((path.steps.len() - cycle_start) as u32)
    }

    fn level(&mut self, run: &Run, step: u32, is_current: bool) -> Level {
        let state = run.state(step);
        let mut branches = self.branches(state);
        let turn = run.turns.get(step as usize).filter(|_| !is_current);
        let taken = turn.and_then(|turn| {
            if turn.outside_graph.is_some() {
                let (delivery, status) = (turn.delivery.clone(), self.status(turn.to));
                branches.push(Branch { delivery, status, tossed: false });
                return Some((branches.len() - 1, turn.by));
            }
            let pair = turn.delivery.pair();
            branches.iter().position(|branch| branch.pair() == pair).map(|index| (index, turn.by))
        });
        Level { step, status: self.status(state), branches, taken }
    }

    /// Explains the `picked` delivery, or else the first that ends bivalence, or else the first.
    fn explain_delay(
        &mut self,
        state: u32,
        pending: &[Branch],
        picked: Option<Endpoints>,
    ) -> Option<DelayExplanation> {
        let ends_bivalence = |branch: &&Branch| branch.status.valency != Valency::Bivalent;
        let picked_branch =
            picked.and_then(|pair| pending.iter().find(|branch| branch.pair() == pair));
        let branch = picked_branch
            .or_else(|| pending.iter().find(ends_bivalence))
            .or_else(|| pending.first())?;
        let pair = branch.pair();
        let mut delay =
            DelayExplanation { pair, if_delivered: branch.status, path: Vec::new(), late: false };
        if !ends_bivalence(&branch) || self.valency(state) != Valency::Bivalent || branch.tossed {
            return Some(delay);
        }
        // Without a coin toss, the move has exactly one edge.
        let event = self.find(state, pair)?.edges[0].action;
        let extension = self.bivalent_extension(state, event)?;
        for (from, step) in extension.schedule.moves().collect::<Vec<_>>() {
            let delivery = self.delivery(from, step);
            delay.path.push((delivery.pair(), self.status(step.to)));
        }
        // A clock that becomes reliable is not a message that could be delivered first.
        let is_bivalent_delivery = |((to, from), status): &(Endpoints, ConfigStatus)| {
            let is_clock = to == from;
            !is_clock && status.valency == Valency::Bivalent
        };
        if !delay.path.iter().all(is_bivalent_delivery) {
            delay.path.clear();
        }
        delay.late = extension.late;
        Some(delay)
    }

    /// Finds two events that commute, including `selected` if possible.
    /// Only moves without a coin toss qualify, so each move has exactly one edge.
    fn diamond(&mut self, state: u32, selected: Option<Endpoints>) -> Option<Diamond> {
        let mut moves = self.moves(state);
        moves.retain(|candidate| candidate.edges.len() == 1);
        let is_selected = |candidate: &&Move| selected == Some(candidate.delivery.pair());
        let preferred =
            moves.iter().filter(is_selected).chain(moves.iter().filter(|it| !is_selected(it)));
        let pairs = preferred.flat_map(|a| moves.iter().map(move |b| (a, b)));
        for (a, b) in pairs.filter(|(a, b)| a.delivery.to != b.delivery.to) {
            let (left, right) = (a.edges[0].to, b.edges[0].to);
            let (Some(then_b), Some(then_a)) =
                (self.find(left, b.delivery.pair()), self.find(right, a.delivery.pair()))
            else {
                continue;
            };
            if then_a.edges.len() > 1 || then_b.edges.len() > 1 {
                continue;
            }
            return Some(Diamond {
                events: [a.delivery.pair(), b.delivery.pair()],
                sides: [self.status(left), self.status(right)],
                end: self.status(then_b.edges[0].to),
                same: then_b.edges[0].to == then_a.edges[0].to,
            });
        }
        None
    }
}
