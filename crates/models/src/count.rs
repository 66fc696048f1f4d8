//! Protocols of synchronous rounds: all their executions, counted.

use crate::exploration::{Count, Counted};
use crate::witness::{Name, Witness};
use protocols::byzantine::dolev_strong::DolevStrong;
use protocols::byzantine::oral_messages::OralMessages;
use protocols::byzantine::phase_king::PhaseKing;
use protocols::consensus::flood_min::FloodMin;
use protocols::consensus::flood_set::FloodSet;
use protocols::consensus::rounds::Synchronous;
use protocols::consensus::rounds::census::{Census, Fault};
use protocols::consensus::{Bit, Broken};
use std::fmt::Display;

/// FloodSet with every pattern of at most `f` crashes, from all inputs.
pub fn flood_set(n: u32, f: u32, rounds: u32) -> Box<dyn Count> {
    let with = move |inputs| FloodSet { inputs, rounds };
    Box::new(Census::new(n as usize, Fault::Crash, f, with))
}

/// FloodMin with every pattern of at most `f` crashes, from all inputs of k + 1 values.
pub fn flood_min(n: u32, f: u32, (k, rounds, early): (u8, u32, bool)) -> Box<dyn Count> {
    let with = move |inputs| FloodMin { inputs, k, rounds, early };
    Box::new(Census::new(n as usize, Fault::Crash, f, with))
}

/// Oral messages with `f` liars, whatever they say, from both orders.
pub fn oral_messages(n: u32, f: u32, rounds: u32) -> Box<dyn Count> {
    let processes = n as usize;
    let with = move |order: Vec<Bit>| OralMessages { order: [order[0]], processes, rounds };
    Box::new(Census::new(1, Fault::Byzantine, f, with))
}

/// Dolev and Strong's broadcast with `f` liars, whatever they can sign, of both values.
pub fn dolev_strong(n: u32, f: u32, rounds: u32) -> Box<dyn Count> {
    let processes = n as usize;
    let with = move |value: Vec<Bit>| DolevStrong { value: [value[0]], processes, rounds };
    Box::new(Census::new(1, Fault::Byzantine, f, with))
}

/// Phase king with `f` liars, whatever they say, from all inputs.
pub fn phase_king(n: u32, f: u32, phases: u32) -> Box<dyn Count> {
    let with = move |inputs| PhaseKing { inputs, f, phases };
    Box::new(Census::new(n as usize, Fault::Byzantine, f, with))
}

impl<P: Synchronous, With: Fn(Vec<Bit>) -> P> Count for Census<P, With>
where
    Self: Send,
    P::Msg: Display,
{
    fn advance(&mut self, most: u64) -> bool {
        Self::advance(self, most)
    }

    fn counted(&self) -> Counted {
        let tally = self.tally();
        Counted {
            executions: tally.executions,
            disagreements: tally.disagreements,
            invalid: tally.invalid,
            wrong: tally.wrong,
        }
    }

    fn first(&self, broken: Broken, name: Name) -> Option<Witness> {
        let execution = self.tally().first(broken)?;
        Some(Witness::of_execution(self, execution, name))
    }
}
