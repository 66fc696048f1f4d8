//! Exhaustive enumeration of a synchronous protocol's executions, over all inputs, all sets of
//! faulty processes and all their choices.
//!
//! A [`Census`] runs these three nested loops in resumable form, and counts the executions that
//! violate safety. Every execution runs from the start, with the next sequence of [`Choices`].

use super::{Faults, RoundMessage, Rounds, StateOf, SynchronousProtocol};
use crate::consensus::{Bit, Consensus, SafetyViolation, k_set_violations};
use machine::{Effect, Effects, Event, Machine, NodeId, NodeSet};

/// Runs one execution in lockstep and returns the final states. All messages of a round arrive, and
/// then the round ends for every process.
///
/// `choose` resolves each choice of a faulty process by returning a number below its argument.
pub fn execute<P: SynchronousProtocol>(
    system: &Rounds<P>,
    choose: &mut dyn FnMut(u32) -> u32,
) -> Vec<StateOf<P>> {
    execute_with_observer(system, choose, &mut |_| {})
}

/// A message in flight: its sender, its receiver and its content.
pub type InFlightMessage<P> = (NodeId, NodeId, RoundMessage<<P as SynchronousProtocol>::Msg>);

/// Runs one execution like [`execute`], and passes each message to `on_delivery`.
pub fn execute_with_observer<P: SynchronousProtocol>(
    system: &Rounds<P>,
    choose: &mut dyn FnMut(u32) -> u32,
    on_delivery: &mut dyn FnMut(&InFlightMessage<P>),
) -> Vec<StateOf<P>> {
    let nodes = || NodeSet::first(system.protocol.processes()).iter();
    let (mut out, mut in_flight) = (Effects::default(), Vec::new());
    let mut states = Vec::new();
    for me in nodes() {
        let mut state = system.boot(me, Default::default(), &mut out);
        apply_effects(system, (me, &mut state), &mut out, choose, &mut in_flight);
        states.push(state);
    }
    for _ in 0..system.protocol.rounds() {
        for message in in_flight.drain(..) {
            on_delivery(&message);
            let (from, to, msg) = message;
            system.step(to, &mut states[to.index()], Event::Message { from, msg }, &mut out);
        }
        for me in nodes() {
            let state = &mut states[me.index()];
            system.step(me, state, Event::Timeout(()), &mut out);
            apply_effects(system, (me, state), &mut out, choose, &mut in_flight);
        }
    }
    states
}

/// Adds a process's messages to `in_flight` and resolves its choices, until it has no more effects.
fn apply_effects<P: SynchronousProtocol>(
    system: &Rounds<P>,
    (me, state): (NodeId, &mut StateOf<P>),
    out: &mut Effects<Rounds<P>>,
    choose: &mut dyn FnMut(u32) -> u32,
    in_flight: &mut Vec<InFlightMessage<P>>,
) {
    let mut pending_choices = Vec::new();
    while !out.as_slice().is_empty() {
        for effect in out.drain() {
            match effect {
                Effect::Send { to, msg } => in_flight.push((me, to, msg)),
                Effect::Choose { of } => pending_choices.push(of),
                Effect::SetTimer(..) | Effect::CancelTimer(()) | Effect::Note(_) => {}
            }
        }
        for options in pending_choices.drain(..) {
            system.step(me, state, Event::Chosen(choose(options)), out);
        }
    }
}

/// A sequence of choices that advances through all possible sequences, like an odometer.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Choices {
    /// The selected option and the number of options of each choice.
    picked: Vec<(u32, u32)>,
    /// The number of choices that the current execution has made.
    cursor: usize,
}

impl Choices {
    /// Returns the next choice of the sequence. Past the end of the sequence, it selects option 0.
    pub fn choose(&mut self, options: u32) -> u32 {
        if self.cursor == self.picked.len() {
            self.picked.push((0, options));
        }
        let (pick, recorded) = self.picked[self.cursor];
        debug_assert_eq!(
            options, recorded,
            "the same earlier choices must lead to the same options"
        );
        debug_assert!(pick < options.max(1), "the option is out of range");
        self.cursor += 1;
        pick
    }

    /// Advances to the next sequence. After the last one, it resets to the first and returns false.
    pub fn advance(&mut self) -> bool {
        self.cursor = 0;
        while let Some((pick, options)) = self.picked.pop() {
            if pick + 1 < options {
                self.picked.push((pick + 1, options));
                return true;
            }
        }
        false
    }

    /// Returns the selected options in order.
    #[must_use]
    pub fn picks(&self) -> Vec<u32> {
        self.picked.iter().map(|(pick, _)| *pick).collect()
    }
}

/// The kind of fault.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Fault {
    /// Processes crash.
    Crash,
    /// Processes are Byzantine.
    Byzantine,
}

/// An execution that violates safety, recorded so that it can be replayed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Execution {
    /// The inputs.
    pub inputs: Vec<Bit>,
    /// The faulty processes and the kind of fault.
    pub faults: Faults,
    /// The choices of the faulty processes, in order.
    pub choices: Vec<u32>,
    /// The violated property.
    pub violation: SafetyViolation,
}

/// The counts of a census.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Tally {
    /// The number of executions checked.
    pub executions: u64,
    /// The number of executions that violate agreement.
    pub disagreements: u64,
    /// The number of executions that violate validity.
    pub invalid: u64,
    /// The number of executions that violate either property.
    pub violating: u64,
    /// The first counterexample to each violated property.
    pub counterexamples: Vec<Execution>,
}

impl Tally {
    /// Returns the first execution that violates the given property.
    #[must_use]
    pub fn first(&self, violation: SafetyViolation) -> Option<&Execution> {
        self.counterexamples.iter().find(|execution| execution.violation == violation)
    }
}

/// An incremental enumeration and check of all executions.
///
/// With crash faults, it covers all inputs and all sets of at most `f` processes. For each process
/// in the set, it covers every crash round and every proper subset of that round's messages, so
/// each crash pattern occurs once.
///
/// With Byzantine faults, it covers all inputs, all sets of exactly `f` Byzantine nodes and every
/// message that each could send to each other process. A Byzantine node may behave correctly, so
/// smaller sets are covered too.
pub struct Census<P, Build> {
    build: Build,
    fault: Fault,
    f: u32,
    input_count: u32,
    /// The number of possible values per input.
    values: u64,
    processes: u32,
    /// The current inputs, as the digits of a number in base `values`.
    input_digits: u64,
    /// The current faulty processes, as a bit set.
    faulty_bits: u64,
    choices: Choices,
    /// The system with the current inputs and faults, or `None` once the census is complete.
    system: Option<Rounds<P>>,
    tally: Tally,
}

impl<P: SynchronousProtocol, Build: Fn(Vec<Bit>) -> P> Census<P, Build> {
    /// Creates a census of the protocol that `build` returns for each input vector of length
    /// `inputs`.
    pub fn new(inputs: usize, fault: Fault, f: u32, build: Build) -> Self {
        let protocol = build(vec![0; inputs]);
        let processes = protocol.processes() as u32;
        assert!(inputs < 32 && processes < 32, "too many inputs or processes to enumerate");
        let mut census = Self {
            build,
            fault,
            f,
            input_count: inputs as u32,
            values: u64::from(protocol.k()) + 1,
            processes,
            input_digits: 0,
            faulty_bits: 0,
            choices: Choices::default(),
            system: None,
            tally: Tally::default(),
        };
        if !census.is_valid_fault_set() {
            census.next_fault_set();
        }
        census.build_system();
        census
    }

    /// Checks up to `limit` more executions, and returns true if none remain.
    pub fn advance(&mut self, limit: u64) -> bool {
        for _ in 0..limit {
            let Some(system) = &self.system else { return true };
            let states = execute(system, &mut |options| self.choices.choose(options));
            // If a process in the set does not crash, a smaller set already covers the pattern.
            let faulty_nodes = system.faults.faulty_nodes();
            let is_new_pattern = self.fault == Fault::Byzantine
                || faulty_nodes.iter().all(|node| states[node.index()].crashed());
            if is_new_pattern {
                self.check_execution(&states);
            }
            if !self.choices.advance() {
                self.next_fault_set();
                self.build_system();
            }
        }
        self.system.is_none()
    }

    /// Returns the counts so far.
    pub fn tally(&self) -> &Tally {
        &self.tally
    }

    /// Replays an execution, and passes each message to `on_delivery`.
    pub fn replay(
        &self,
        execution: &Execution,
        on_delivery: &mut dyn FnMut(&InFlightMessage<P>),
    ) -> Vec<StateOf<P>> {
        let protocol = (self.build)(execution.inputs.clone());
        let system = Rounds { faults: execution.faults, ..Rounds::new(protocol) };
        let mut choices = execution.choices.iter().copied();
        execute_with_observer(&system, &mut |_| choices.next().unwrap_or_default(), on_delivery)
    }

    /// Checks all remaining executions without a time limit, and returns the counts.
    pub fn run_to_end(mut self) -> Tally {
        while !self.advance(u64::MAX) {}
        self.tally
    }

    fn check_execution(&mut self, states: &[StateOf<P>]) {
        let Some(system) = &self.system else { return };
        self.tally.executions += 1;
        let decided = states.iter().filter_map(Rounds::<P>::decision);
        let violations = k_set_violations(&system.proposed(), system.protocol.k(), decided);
        self.tally.violating += u64::from(!violations.is_empty());
        for violation in violations {
            match violation {
                SafetyViolation::Agreement => self.tally.disagreements += 1,
                SafetyViolation::Validity => self.tally.invalid += 1,
            }
            if self.tally.first(violation).is_none() {
                let (faults, choices) = (system.faults, self.choices.picks());
                let inputs = system.protocol.inputs().to_vec();
                self.tally.counterexamples.push(Execution { inputs, faults, choices, violation });
            }
        }
        debug_assert!(self.tally.violating <= self.tally.executions);
    }

    fn has_inputs_left(&self) -> bool {
        self.input_digits < self.values.pow(self.input_count)
    }

    fn is_valid_fault_set(&self) -> bool {
        let faulty = self.faulty_bits.count_ones();
        if self.fault == Fault::Crash { faulty <= self.f } else { faulty == self.f }
    }

    /// Advances to the next set of faulty processes. After the last set, advances to the next
    /// inputs.
    fn next_fault_set(&mut self) {
        loop {
            self.faulty_bits += 1;
            if self.faulty_bits >= 1 << self.processes {
                self.input_digits += 1;
                self.faulty_bits = 0;
            }
            debug_assert!(self.faulty_bits >> self.processes == 0, "no such process");
            if self.is_valid_fault_set() || !self.has_inputs_left() {
                return;
            }
        }
    }

    fn build_system(&mut self) {
        self.system = self.has_inputs_left().then(|| {
            let digit = |index| (self.input_digits / self.values.pow(index) % self.values) as Bit;
            let inputs = (0..self.input_count).map(digit).collect();
            let faulty_nodes = (0..self.processes as u8)
                .filter(|node| self.faulty_bits >> node & 1 == 1)
                .map(NodeId);
            let faulty_nodes: NodeSet = faulty_nodes.collect();
            let faults = match self.fault {
                Fault::Crash => Faults::Crash(faulty_nodes),
                Fault::Byzantine => Faults::Byzantine(faulty_nodes),
            };
            Rounds { faults, ..Rounds::new((self.build)(inputs)) }
        });
    }
}
