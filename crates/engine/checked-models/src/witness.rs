//! Counterexamples, both as text and as events that can be drawn.

use crate::model::Inputs;
use i18n::tr;
use machine::{NodeId, NodeSet};
use model_checker::{Event, EventKind, MessageInfo, ProcessResult, Schedule, Search, SharedModel};
use protocols::consensus::Consensus;
use protocols::consensus::rounds::census::{Census, Execution};
use protocols::consensus::rounds::{Faults, Rounds, SynchronousProtocol};
use std::fmt::Display;

/// A function that returns the display name of a process.
pub type NodeNamer = fn(NodeId) -> String;

/// A counterexample: a run that violates a property.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Witness {
    /// The display name of each process.
    pub names: Vec<String>,
    /// The label of the inputs, such as `110`. Empty if the model does not label its inputs.
    pub inputs: String,
    /// The Byzantine processes, or the processes that crash in a synchronous protocol.
    pub faulty: NodeSet,
    /// The events, each with its step number or round. Step 0 is the initial state.
    pub events: Vec<(usize, Event)>,
    /// The run as text: one line for the initial state, then one for each step or round.
    pub lines: Vec<String>,
    /// The step at which the cycle starts, if the run is infinite.
    pub cycle: Option<usize>,
}

impl Witness {
    /// Builds a counterexample from a path through the state graph.
    pub(super) fn of_schedule<M: SharedModel>(
        search: &mut Search<M>,
        path: &Schedule,
        (inputs, name): (&Inputs, NodeNamer),
    ) -> Self {
        let start = search.starts().iter().position(|state| *state == path.start);
        let inputs = start.and_then(|index| inputs.labels.get(index)).cloned().unwrap_or_default();
        let state = search.state(path.start);
        let faulty = search.model().byzantine_nodes(&state);
        let byzantine: Vec<String> = faulty.iter().map(name).collect();
        let first_line = match &*inputs {
            "" if !byzantine.is_empty() => describe_byzantine(&byzantine),
            "" => tr!("Initial state.").to_owned(),
            inputs => tr!("The inputs are {inputs}."),
        };
        let actions: Vec<u32> = path.steps.iter().map(|step| step.action).collect();
        let events = search.model_mut().trace(&state, &actions);
        // The trace starts with results that precede any action. They and the first line move the
        // start of the cycle down.
        let initial_results = events.len() - actions.len();
        let lines = events.iter().map(|event| event.describe(name));
        Self {
            names: (0..search.model().processes()).map(|node| name(NodeId(node))).collect(),
            lines: [first_line].into_iter().chain(lines).collect(),
            cycle: path.cycle.map(|index| index + initial_results + 1),
            events: (1..).zip(events).collect(),
            faulty,
            inputs,
        }
    }

    /// Builds a counterexample from an execution in synchronous rounds.
    pub(super) fn of_execution<P: SynchronousProtocol, Make: Fn(Vec<u8>) -> P>(
        census: &Census<P, Make>,
        execution: &Execution,
        name: NodeNamer,
    ) -> Self
    where
        P::Msg: Display,
    {
        let (mut events, faulty) = (Vec::new(), execution.faults.faulty_nodes());
        let states = census.replay(execution, &mut |(from, to, msg)| {
            let round = msg.round() as usize;
            let message = MessageInfo { from: *from, sent: round - 1, payload: msg.to_string() };
            let kind = EventKind::Arrival(message, None);
            events.push((round, Event { node: *to, kind, result: None }));
        });
        // A process that has not crashed ends one round beyond the last.
        let last_round =
            states.iter().map(|state| state.round() as usize - 1).max().unwrap_or_default();
        for (node, state) in (0..).map(NodeId).zip(&states) {
            let completed_rounds = state.round() as usize - 1;
            if state.crashed() {
                events
                    .push((completed_rounds, Event { node, kind: EventKind::Crash, result: None }));
            } else if let Some(value) = Rounds::<P>::decision(state) {
                let result = Some(ProcessResult::Decided(value));
                events.push((completed_rounds, Event { node, kind: EventKind::Result, result }));
            }
        }
        let inputs: String = execution.inputs.iter().map(|bit| char::from(b'0' + bit)).collect();
        let mut witness = Self {
            names: (0..states.len() as u8).map(|node| name(NodeId(node))).collect(),
            inputs,
            faulty,
            events,
            ..Self::default()
        };
        witness.lines =
            witness.describe_rounds(last_round, matches!(execution.faults, Faults::Crash(_)));
        witness
    }

    /// Returns true if the run is infinite, and a step of its cycle makes a random choice.
    pub(super) fn cycle_has_random_choice(&self) -> bool {
        let Some(cycle_start) = self.cycle else { return false };
        self.events.iter().any(|(step, event)| {
            *step >= cycle_start && matches!(event.kind, EventKind::Arrival(_, Some(_)))
        })
    }

    /// Describes the rounds as text: the messages that faulty processes send, and the final
    /// decisions.
    fn describe_rounds(&self, last_round: usize, are_crash_faults: bool) -> Vec<String> {
        let name = |node: NodeId| &*self.names[node.index()];
        let faulty: Vec<String> = self.faulty.iter().map(|node| name(node).to_owned()).collect();
        let faults = match faulty.len() {
            0 => tr!("No process is faulty.").to_owned(),
            count if are_crash_faults => {
                tr!("{names} crashes." | "{names} crash." % count, names = faulty.join(", "))
            }
            _ => describe_byzantine(&faulty),
        };
        let inputs = tr!("The inputs are {inputs}.", inputs = self.inputs);
        let mut lines = vec![format!("{inputs} {faults}")];
        for round in 1..=last_round {
            let sends = self.faulty.iter().map(|from| self.describe_sends(round, from));
            let sends: Vec<String> = sends.collect();
            lines.push(if sends.is_empty() {
                tr!("Round {round}: every message arrives.")
            } else {
                tr!("Round {round}: {messages}.", messages = sends.join("; "))
            });
        }
        let results = self
            .events
            .iter()
            .filter_map(|(_, event)| Some(event.result.as_ref()?.describe(name(event.node))));
        let results: Vec<String> = results.collect();
        if let Some(line) = lines.last_mut() {
            line.push(' ');
            line.push_str(&tr!("In the end: {results}.", results = results.join(", ")));
        }
        lines
    }

    /// Describes the messages of one sender in a round: `D sends 0 to A, 1 to B, nothing to C`.
    fn describe_sends(&self, round: usize, from: NodeId) -> String {
        let describe_payload = |to: NodeId| {
            let payload = self.events.iter().find_map(|(event_round, event)| match &event.kind {
                EventKind::Arrival(message, _)
                    if (*event_round, event.node, message.from) == (round, to, from) =>
                {
                    Some(&*message.payload)
                }
                _ => None,
            });
            let to = &self.names[to.index()];
            payload.map_or_else(|| tr!("nothing to {to}"), |payload| tr!("{payload} to {to}"))
        };
        let others = NodeSet::first(self.names.len()).iter().filter(|to| *to != from);
        let sent: Vec<String> = others.map(describe_payload).collect();
        tr!("{node} sends {messages}", node = self.names[from.index()], messages = sent.join(", "))
    }
}

fn describe_byzantine(names: &[String]) -> String {
    tr!("{names} is Byzantine." | "{names} are Byzantine." % names.len(), names = names.join(", "))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_random_choice_inside_the_cycle_counts() {
        let arrival = |choice| {
            let message = MessageInfo { from: NodeId(1), sent: 0, payload: "report".to_owned() };
            Event { node: NodeId(0), kind: EventKind::Arrival(message, choice), result: None }
        };
        let events = vec![(1, arrival(Some(0))), (2, arrival(None))];
        let witness = |cycle| Witness { events: events.clone(), cycle, ..Witness::default() };
        assert!(witness(Some(1)).cycle_has_random_choice());
        assert!(!witness(Some(2)).cycle_has_random_choice());
        assert!(!witness(None).cycle_has_random_choice());
    }
}
