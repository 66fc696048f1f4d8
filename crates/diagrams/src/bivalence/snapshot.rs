//! Collects the data that the views show for one step of a run.

use super::execution::{PendingMessage, ProcessSummary};
use super::game::{Delivery, PROCESSES};
use super::play::{Chooser, Run};
use super::state_graph::{Move, StateGraph};
use explore::valency::Valency;
use machine::NodeId;

/// The bit set of decided values when processes have decided both 0 and 1.
pub const BOTH_DECIDED: u8 = 0b11;

/// The receiver and the sender of a delivery, in that order.
pub type Endpoints = (NodeId, NodeId);

/// The state of a run at one step, prepared for display.
#[derive(Clone, Debug, Default)]
pub struct Snapshot {
    /// The number of deliveries so far.
    pub step: u32,
    /// The most recent configurations of the run, oldest first. The last is the current one.
    pub levels: Vec<Level>,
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
    /// The valency of each of the eight initial configurations.
    pub inputs: Vec<Valency>,
    /// The input values of this run, one bit for each process.
    pub start: u32,
    /// The length in deliveries of a fair cycle of bivalent configurations, if one is reachable.
    /// Such a cycle lets the run continue forever.
    pub fair_cycle_length: Option<u32>,
}

/// One row of the schedule tree: a configuration of the run and the deliveries possible in it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Level {
    /// The number of deliveries before this configuration.
    pub step: u32,
    /// The state in the graph.
    pub state: u32,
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
        (self.delivery.to, self.delivery.from)
    }
}

/// The reason why a delivery may have to be delayed to keep the run bivalent (Lemma 3).
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DelayExplanation {
    /// The delivery.
    pub pair: Endpoints,
    /// The status that would result from delivering it now.
    pub now: ConfigStatus,
    /// The deliveries that keep the run bivalent, each with the resulting status. Unless `late` is
    /// set, the explained delivery is the last of them.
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
        let branch = |candidate: Move| Branch {
            status: ConfigStatus {
                valency: self.effect(&candidate),
                decided: if candidate.edges.len() == 1 {
                    self.decided(candidate.edges[0].to)
                } else {
                    0
                },
            },
            tossed: candidate.edges.len() > 1,
            delivery: candidate.delivery,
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
        let around = delay.as_ref().map(|delay| delay.pair);
        Snapshot {
            step,
            trail: (0..=step).map(|at| self.valency(run.state(at))).collect(),
            summaries: execution.summaries(),
            messages: execution.messages(),
            waits: run.waits(step),
            diamond: self.diamond(state, around),
            inputs: (0..1 << PROCESSES).map(|inputs| self.valency(self.start(inputs))).collect(),
            start: run.inputs,
            fair_cycle_length: self.fair_cycle_length(state),
            delay,
            levels,
        }
    }

    /// Returns the length in deliveries of a fair bivalent cycle, if one is reachable.
    fn fair_cycle_length(&self, state: u32) -> Option<u32> {
        let path = self.valencies()?.bivalent_lasso(self.search().graph(), state, PROCESSES)?;
        Some((path.steps.len() - path.cycle?) as u32)
    }

    fn level(&mut self, run: &Run, step: u32, last: bool) -> Level {
        let state = run.state(step);
        let branches = self.branches(state);
        let turn = run.turns.get(step as usize).filter(|_| !last);
        let taken = turn.and_then(|turn| {
            let pair = (turn.delivery.to, turn.delivery.from);
            branches.iter().position(|branch| branch.pair() == pair).map(|at| (at, turn.by))
        });
        Level { step, state, status: self.status(state), branches, taken }
    }

    fn explain_delay(
        &mut self,
        state: u32,
        pending: &[Branch],
        picked: Option<Endpoints>,
    ) -> Option<DelayExplanation> {
        let waits = |branch: &&Branch| branch.status.valency != Valency::Bivalent;
        let own = picked.and_then(|pair| pending.iter().find(|branch| branch.pair() == pair));
        let branch = own.or_else(|| pending.iter().find(waits)).or_else(|| pending.first())?;
        let pair = branch.pair();
        let mut delay =
            DelayExplanation { pair, now: branch.status, path: Vec::new(), late: false };
        if !waits(&branch) || self.valency(state) != Valency::Bivalent || branch.tossed {
            return Some(delay);
        }
        let event = self.find(state, &branch.delivery)?.edges[0].action;
        let waits = self.bivalent_extension(state, event)?;
        for (from, step) in waits.schedule.moves().collect::<Vec<_>>() {
            let delivery = self.delivery(from, step);
            delay.path.push(((delivery.to, delivery.from), self.status(step.to)));
        }
        // A clock that becomes reliable is not a message that could be delivered first.
        let kept = |(pair, status): &(Endpoints, ConfigStatus)| {
            pair.0 != pair.1 && status.valency == Valency::Bivalent
        };
        if !delay.path.iter().all(kept) {
            delay.path.clear();
        }
        delay.late = waits.late;
        Some(delay)
    }

    /// Finds two events that commute, including `around` if possible.
    fn diamond(&mut self, state: u32, around: Option<Endpoints>) -> Option<Diamond> {
        let moves = self.moves(state);
        let plain: Vec<&Move> =
            moves.iter().filter(|candidate| candidate.edges.len() == 1).collect();
        let is_selected =
            |candidate: &&&Move| around == Some((candidate.delivery.to, candidate.delivery.from));
        let preferred = plain
            .iter()
            .filter(is_selected)
            .chain(plain.iter().filter(|candidate| !is_selected(candidate)));
        let pairs = preferred.flat_map(|a| plain.iter().map(move |b| (*a, *b)));
        for (a, b) in pairs.filter(|(a, b)| a.delivery.to != b.delivery.to) {
            let (left, right) = (a.edges[0].to, b.edges[0].to);
            let (Some(then_b), Some(then_a)) =
                (self.find(left, &b.delivery), self.find(right, &a.delivery))
            else {
                continue;
            };
            if then_a.edges.len() > 1 || then_b.edges.len() > 1 {
                continue;
            }
            return Some(Diamond {
                events: [(a.delivery.to, a.delivery.from), (b.delivery.to, b.delivery.from)],
                sides: [self.status(left), self.status(right)],
                end: self.status(then_b.edges[0].to),
                same: then_b.edges[0].to == then_a.edges[0].to,
            });
        }
        None
    }
}
