//! Compares the state graph with the model checker's graph of all schedules, and with executions of
//! the real state machines.

use super::*;
use crate::execution::{Execution, ProcessSummary};
use crate::game::{self, PROCESSES, Payload, detector};
use crate::params::{CoinRule, CrashedProcess, Params, Protocol};
use crate::protocol::Msg;
use checked_models::ben_or;
use machine::NodeId;
use model_checker::Action;
use protocols::consensus::ben_or::Coin;
use std::collections::{BTreeMap, BTreeSet};

fn searched(params: &Params) -> StateGraph {
    let mut state_graph = StateGraph::new(game::open(params));
    while state_graph.work(10_000) {}
    state_graph
}

/// With independent coins, the game keeps processes within one round of each other. Its valencies
/// must hold for all schedules, so this test walks it in step with the model checker's full graph.
#[test]
fn the_round_bound_preserves_valencies() {
    for (toss, coin) in
        [(CoinRule::Local, Coin::Local), (CoinRule::Own, Coin::Own), (CoinRule::Pid, Coin::Pid)]
    {
        let params = Params { toss, ..Params::default() };
        let mut state_graph = StateGraph::new(game::open(&params));
        while state_graph.work(10_000) {}
        let system = ben_or::system(3, 1, coin).until_decided();

        let mut all = Search::new(system, Limits::keeping_states(STATES_MAX)).run_to_end();
        let valencies = Valencies::of(all.graph());
        let starts = state_graph.search.starts().iter().copied().zip(all.starts().iter().copied());
        let mut pairs: Vec<(u32, u32)> = starts.collect();
        let mut seen: BTreeSet<(u32, u32)> = pairs.iter().copied().collect();
        let mut differ = 0;
        while let Some((near, far)) = pairs.pop() {
            differ += u32::from(state_graph.valency(near) != valencies.of_state(far));
            let encoded = all.state(far);
            let edges: Vec<Edge> = all.graph().actions(far).collect();
            for candidate in state_graph.moves(near) {
                for (outcome, edge) in candidate.edges.iter().enumerate() {
                    // The model checker reorders the senders for a lagging process, so match by
                    // content.
                    let same = edges.iter().filter(|edge| {
                        matches!(all.model_mut().action(&encoded, edge.action),
                            Action::Deliver { to, msg, outcome: other, .. }
                                if to == candidate.delivery.to
                                    && other as usize == outcome
                                    && Payload::Message(Msg::BenOr(msg))
                                        == candidate.delivery.payload)
                    });
                    let same: Vec<u32> = same.map(|edge| edge.to).collect();
                    assert!(!same.is_empty(), "{coin:?}: {:?} cannot happen", candidate.delivery);
                    if seen.insert((edge.to, same[0])) {
                        pairs.push((edge.to, same[0]));
                    }
                }
            }
        }
        assert_eq!(differ, 0, "{coin:?}, of {} pairs", seen.len());
        let near: BTreeSet<u32> = seen.iter().map(|(near, _)| *near).collect();
        assert_eq!(near.len() as u32, state_graph.search.graph().states(), "every state was met");
    }
}

/// Returns the decided values as a bit set.
fn decided(summaries: &[ProcessSummary]) -> u8 {
    summaries.iter().filter_map(|summary| summary.decided).fold(0, |all, value| all | 1 << value)
}

/// Returns the current round of each process.
fn rounds(summaries: &[ProcessSummary]) -> impl Iterator<Item = u32> {
    summaries.iter().filter_map(|summary| summary.round)
}

/// A node of a naive reference search: the real state machines after some deliveries, without any
/// canonicalization. The search shares with the graph only the rule for which messages can be
/// processed now.
struct NaiveNode {
    execution: Execution,
    /// The difference between the machines' round numbers and the graph's.
    shift: u32,
    /// The state of the graph that the same deliveries lead to.
    state: u32,
    depth: u32,
    /// The process that can no longer be suspected.
    trusted: Option<NodeId>,
    next: Vec<usize>,
    /// The values that the explored deliveries can lead to, as a bit set.
    bits: u8,
}

impl NaiveNode {
    fn after(&self, candidate: &Move, edge: Edge) -> Self {
        let outcome = candidate.edges.iter().position(|own| *own == edge).unwrap_or(0) as u32;
        let mut execution = self.execution.clone();
        execution.deliver(&Delivery { outcome, ..candidate.delivery.clone() }, self.shift, 0);
        let (shift, bits) = (self.shift + edge.by.rounds(), decided(&execution.summaries()));
        let (state, depth, next) = (edge.to, self.depth + 1, Vec::new());
        Self { execution, shift, state, depth, next, bits, ..*self }
    }

    /// Returns the successor in which the detector has become accurate.
    fn stabilized(&self, to: u32) -> Self {
        let is_up = |node: &NodeId| !self.execution.summaries()[node.index()].dead;
        let trusted = (0..PROCESSES).map(NodeId).find(is_up);
        let (execution, depth) = (self.execution.clone(), self.depth + 1);
        Self { execution, state: to, depth, trusted, next: Vec::new(), ..*self }
    }

    /// Returns the enabled events, as receiver and sender.
    fn events(&self, protocol: Protocol) -> BTreeSet<Endpoints> {
        let summaries = self.execution.summaries();
        let stops = matches!(protocol, Protocol::BenOr | Protocol::ChandraToueg);
        if stops && decided(&summaries) != 0 {
            return BTreeSet::new();
        }
        let messages = self.execution.messages().into_iter().filter(|message| message.is_ready);
        let mut pairs: BTreeSet<Endpoints> =
            messages.map(|message| (message.to, message.from)).collect();
        for (node, summary) in (0..).map(NodeId).zip(&summaries) {
            // The coordinator rotates, and a process that waits for it may suspect it.
            let round = rounds(std::slice::from_ref(summary)).next();
            let round = round.filter(|_| summary.phase.ends_with("wants a proposal"));
            let suspect = round.map(|round| NodeId(((round - 1) % u32::from(PROCESSES)) as u8));
            let suspect = suspect.filter(|suspect| self.trusted != Some(*suspect));
            pairs.extend(suspect.map(|suspect| (node, detector(suspect))));
        }
        pairs
    }

    /// Returns true if an event can put a process more than `ahead` rounds in the lead.
    fn is_too_far(&self, (to, from): Endpoints, ahead: u32) -> bool {
        let mut messages = self.execution.messages().into_iter();
        let message =
            messages.find(|message| (message.to, message.from) == (to, from) && message.is_ready);
        let suspicion = Payload::Suspicion { is_correct: false };
        let payload = message.map_or(suspicion, |message| Payload::Message(message.payload));
        (0..2).any(|outcome| {
            let mut execution = self.execution.clone();
            execution.deliver(&Delivery { to, from, outcome, payload: payload.clone() }, 0, 0);
            let summaries = execution.summaries();
            rounds(&summaries)
                .max()
                .zip(rounds(&summaries).min())
                .is_some_and(|(a, b)| a - b > ahead)
        })
    }
}

/// All executions of the machines from every initial state, up to a depth.
#[derive(Default)]
struct NaiveSearch {
    all: Vec<NaiveNode>,
    index_of: BTreeMap<(u64, u32), usize>,
}

impl NaiveSearch {
    fn new(state_graph: &mut StateGraph, protocol: Protocol, depth: u32) -> Self {
        let mut naive = Self::default();
        for inputs in 0..1 << PROCESSES {
            let (execution, state) = (state_graph.game().start(inputs), state_graph.start(inputs));
            let (bits, next) = (decided(&execution.summaries()), Vec::new());
            naive.number(NaiveNode {
                execution,
                shift: 0,
                state,
                depth: 0,
                trusted: None,
                next,
                bits,
            });
        }
        let mut at = 0;
        while at < naive.all.len() && naive.all[at].depth < depth {
            naive.check(state_graph, protocol, at);
            let (naive_node, state) = (&naive.all[at], naive.all[at].state);
            let moves = state_graph.moves(state);
            let each = moves
                .iter()
                .flat_map(|candidate| candidate.edges.iter().map(move |edge| (candidate, edge)));
            let mut next: Vec<NaiveNode> =
                each.map(|(candidate, edge)| naive_node.after(candidate, *edge)).collect();
            let stabilize = state_graph
                .search
                .graph()
                .actions(state)
                .filter(|edge| edge.by.acting_process().is_none());
            next.extend(stabilize.map(|edge| naive_node.stabilized(edge.to)));
            naive.all[at].next =
                next.into_iter().map(|naive_node| naive.number(naive_node)).collect();
            at += 1;
        }
        naive.propagate_decisions();
        naive
    }

    fn number(&mut self, naive_node: NaiveNode) -> usize {
        let at = self.all.len();
        let number =
            *self.index_of.entry((naive_node.execution.hash(), naive_node.state)).or_insert(at);
        if number == at {
            self.all.push(naive_node);
        }
        number
    }

    /// Asserts that the graph offers exactly the enabled events that respect the bound on rounds.
    fn check(&self, state_graph: &mut StateGraph, protocol: Protocol, at: usize) {
        let naive_node = &self.all[at];
        assert_eq!(
            decided(&naive_node.execution.summaries()),
            state_graph.decided(naive_node.state)
        );
        let offered = state_graph
            .moves(naive_node.state)
            .into_iter()
            .map(|candidate| (candidate.delivery.to, candidate.delivery.from));
        let (offered, events) =
            (offered.collect::<BTreeSet<Endpoints>>(), naive_node.events(protocol));
        assert!(offered.is_subset(&events), "{offered:?}, {events:?}");
        for left_out in events.difference(&offered) {
            let ahead = state_graph.game().max_round_lead();
            assert!(
                ahead.is_some_and(|ahead| naive_node.is_too_far(*left_out, ahead)),
                "{left_out:?}"
            );
        }
    }

    fn propagate_decisions(&mut self) {
        let mut changed = true;
        while changed {
            changed = false;
            for at in (0..self.all.len()).rev() {
                let next = &self.all[at].next;
                let bits =
                    next.iter().fold(self.all[at].bits, |all, next| all | self.all[*next].bits);
                changed |= bits != self.all[at].bits;
                self.all[at].bits = bits;
            }
        }
    }
}

/// Returns the greatest distance from any state to a decision that it can reach.
fn farthest(state_graph: &StateGraph) -> u32 {
    let graph = state_graph.search().graph();
    let far = |value: u8| {
        let is = |state: u32| graph.decided(state) >> value & 1 == 1;
        let mut near: Vec<bool> = (0..graph.states()).map(is).collect();
        for steps in 0.. {
            let leads = |state: u32| {
                near[state as usize] || graph.actions(state).any(|edge| near[edge.to as usize])
            };
            let next: Vec<bool> = (0..graph.states()).map(leads).collect();
            if next == near {
                return steps;
            }
            near = next;
        }
        0
    };
    far(0).max(far(1))
}

/// The machines must reach exactly the decisions that the graph predicts. The naive search goes
/// deep enough to reach every state, and from there every reachable decision. For protocols that
/// terminate, it is exhaustive.
///
/// The early coin is left out, because its dealer receives a process's earliest request first, so a
/// game does not reach every state of that graph.
#[test]
#[ignore = "slow: cargo xtask test"]
fn a_naive_search_of_the_machines_finds_the_same_valencies() {
    let rules =
        [Protocol::WaitAll, Protocol::WaitOne, Protocol::AlwaysZero, Protocol::ChandraToueg];
    let coins = [
        CoinRule::Zero,
        CoinRule::Parity,
        CoinRule::Own,
        CoinRule::Pid,
        CoinRule::Local,
        CoinRule::Common,
    ];
    let rules = rules.map(|protocol| Params { protocol, ..Params::default() });
    let coins = coins.map(|toss| Params { toss, ..Params::default() });
    for game in rules.into_iter().chain(coins) {
        for crashed in [CrashedProcess::None, CrashedProcess::P1, CrashedProcess::P3] {
            let params = Params { crashed, ..game.clone() };
            let name = format!("{:?} {:?} {crashed:?}", params.protocol, params.toss);
            let mut state_graph = searched(&params);
            let (far, deep) = (farthest(&state_graph), state_graph.search.graph().depth());
            let naive = NaiveSearch::new(&mut state_graph, params.protocol, far + deep);
            let mut confirmed = BTreeSet::new();
            for naive_node in &naive.all {
                let bits = state_graph
                    .valencies()
                    .map_or(0, |valencies| valencies.reachable(naive_node.state));
                assert_eq!(
                    naive_node.bits & !bits,
                    0,
                    "{name}: {:?}",
                    naive_node.execution.summaries()
                );
                if naive_node.depth <= deep {
                    assert_eq!(
                        naive_node.bits,
                        bits,
                        "{name}: {:?}",
                        naive_node.execution.summaries()
                    );
                    confirmed.insert(naive_node.state);
                }
            }
            assert_eq!(confirmed.len() as u32, state_graph.search.graph().states(), "{name}");
        }
    }
}
