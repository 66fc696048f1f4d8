//! Three rules that almost solve consensus. With one crash, each rule keeps two of agreement,
//! validity and termination, and gives up the third.
//!
//! They are the usual first attempts at consensus. Fischer, Lynch and Paterson ("Impossibility of
//! Distributed Consensus with One Faulty Process", JACM 1985) prove that no deterministic rule
//! keeps all three properties in an asynchronous system.

use crate::consensus::{Bit, Consensus, CrashFlag, Note};
use machine::{Effects, Event, Machine, NodeId, NodeSet};
use std::fmt::{Display, Formatter, Result};

/// A decision rule.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Rule {
    /// Wait for all inputs and decide the smallest. One crash can block this rule forever.
    WaitAll,
    /// Wait for one other input and decide the smaller of the two. This rule always terminates, but
    /// two processes may disagree.
    WaitOne,
    /// Decide 0 immediately. This rule always terminates in agreement, but 0 may not have been
    /// proposed.
    AlwaysZero,
}

/// The configuration, the same at every process.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NaiveConsensus {
    /// The rule.
    pub rule: Rule,
    /// The input value of each process.
    pub inputs: Vec<Bit>,
}

/// The sender's input.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Input(pub Bit);

/// `x=1`.
impl Display for Input {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        write!(f, "x={}", self.0)
    }
}

/// The state of one process.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct State {
    crashed: CrashFlag,
    heard: NodeSet,
    minimum: Bit,
    decided: Option<Bit>,
}

impl State {
    /// Returns the processes whose inputs this process knows, including itself.
    #[must_use]
    pub fn heard(&self) -> NodeSet {
        self.heard
    }

    /// Returns the smallest of the inputs that this process knows.
    #[must_use]
    pub fn minimum(&self) -> Bit {
        self.minimum
    }
}

/// `min 0 of AC`, then `, decided 0`.
impl Display for State {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        if self.crashed.0 {
            return f.write_str("crashed");
        }
        write!(f, "min {} of ", self.minimum)?;
        self.heard.iter().try_for_each(|node| write!(f, "{node}"))?;
        self.decided.map_or(Ok(()), |value| write!(f, ", decided {value}"))
    }
}

impl NaiveConsensus {
    /// Returns the number of inputs that a process waits for, including its own.
    fn inputs_needed(&self) -> usize {
        match self.rule {
            Rule::WaitAll => self.inputs.len(),
            Rule::WaitOne => 2,
            Rule::AlwaysZero => 0,
        }
    }

    fn on_input(&self, state: &mut State, from: NodeId, value: Bit, out: &mut Effects<Self>) {
        debug_assert!(value < 2 && from.index() < self.inputs.len());
        state.heard.insert(from);
        state.minimum = state.minimum.min(value);
        if state.decided.is_none() && state.heard.len() >= self.inputs_needed() {
            let value = if self.rule == Rule::AlwaysZero { 0 } else { state.minimum };
            state.decided = Some(value);
            out.note(Note::Decided(value));
        }
    }
}

impl Machine for NaiveConsensus {
    type State = State;
    type Disk = CrashFlag;
    type Msg = Input;
    type Timer = ();
    type Note = Note;

    fn boot(&self, me: NodeId, crashed: CrashFlag, out: &mut Effects<Self>) -> State {
        // The minimum starts at the largest bit.
        let mut state = State { crashed, heard: NodeSet::default(), minimum: 1, decided: None };
        if !crashed.0 {
            let input = self.inputs[me.index()];
            if self.rule != Rule::AlwaysZero {
                let all = NodeSet::first(self.inputs.len()).iter();
                all.filter(|&to| to != me).for_each(|to| out.send(to, Input(input)));
            }
            self.on_input(&mut state, me, input, out);
        }
        state
    }

    fn step(&self, _: NodeId, state: &mut State, event: Event<Self>, out: &mut Effects<Self>) {
        // A process ignores inputs that arrive after its decision.
        if let Event::Message { from, msg: Input(value) } = event
            && !state.crashed.0
            && state.decided.is_none()
        {
            self.on_input(state, from, value, out);
        }
    }

    fn crash(&self, _: State) -> CrashFlag {
        CrashFlag(true)
    }
}

impl Consensus for NaiveConsensus {
    fn inputs(&self) -> &[Bit] {
        &self.inputs
    }

    fn decision(state: &State) -> Option<Bit> {
        state.decided
    }
}
