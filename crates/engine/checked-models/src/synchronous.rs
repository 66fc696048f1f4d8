//! Models of protocols that run in synchronous rounds. These models enumerate and check every
//! execution instead of searching a state graph.

use crate::enumeration::{ExecutionCounter, ExecutionCounts};
use crate::witness::{NodeNamer, Witness};
use protocols::byzantine::dolev_strong::DolevStrong;
use protocols::byzantine::oral_messages::OralMessages;
use protocols::byzantine::phase_king::PhaseKing;
use protocols::consensus::flood_min::FloodMin;
use protocols::consensus::flood_set::FloodSet;
use protocols::consensus::rounds::SynchronousProtocol;
use protocols::consensus::rounds::census::{Census, Fault};
use protocols::consensus::{Bit, SafetyViolation};
use std::fmt::Display;

/// The number of inputs of a broadcast, in which only the sender has one.
const BROADCAST_INPUTS: usize = 1;

/// Enumerates the executions of FloodSet for all inputs and every pattern of at most `f` crashes.
pub fn flood_set(n: u32, f: u32, rounds: u32) -> Box<dyn ExecutionCounter> {
    let make_protocol = move |inputs| FloodSet { inputs, rounds };
    Box::new(Census::new(n as usize, Fault::Crash, f, make_protocol))
}

/// Enumerates the executions of FloodMin for all inputs over k + 1 values and every pattern of at
/// most `f` crashes.
pub fn flood_min(
    n: u32,
    f: u32,
    (k, rounds, decides_early): (u8, u32, bool),
) -> Box<dyn ExecutionCounter> {
    let make_protocol = move |inputs| FloodMin { inputs, k, rounds, decides_early };
    Box::new(Census::new(n as usize, Fault::Crash, f, make_protocol))
}

/// Enumerates the executions of the oral messages algorithm for both orders of the commander and
/// every behaviour of `f` Byzantine processes.
pub fn oral_messages(n: u32, f: u32, rounds: u32) -> Box<dyn ExecutionCounter> {
    let processes = n as usize;
    let make_protocol =
        move |order: Vec<Bit>| OralMessages { order: [order[0]], processes, rounds };
    Box::new(Census::new(BROADCAST_INPUTS, Fault::Byzantine, f, make_protocol))
}

/// Enumerates the executions of Dolev-Strong broadcast for both values and all messages that `f`
/// Byzantine processes can sign.
pub fn dolev_strong(n: u32, f: u32, rounds: u32) -> Box<dyn ExecutionCounter> {
    let processes = n as usize;
    let make_protocol = move |value: Vec<Bit>| DolevStrong { value: [value[0]], processes, rounds };
    Box::new(Census::new(BROADCAST_INPUTS, Fault::Byzantine, f, make_protocol))
}

/// Enumerates the executions of phase king for all inputs and every behaviour of `f` Byzantine
/// processes.
pub fn phase_king(n: u32, f: u32, phases: u32) -> Box<dyn ExecutionCounter> {
    let make_protocol = move |inputs| PhaseKing { inputs, f, phases };
    Box::new(Census::new(n as usize, Fault::Byzantine, f, make_protocol))
}

impl<P: SynchronousProtocol, Make: Fn(Vec<Bit>) -> P> ExecutionCounter for Census<P, Make>
where
    Self: Send,
    P::Msg: Display,
{
    fn advance(&mut self, limit: u64) -> bool {
        // This calls the inherent method of `Census`, which takes precedence.
        Self::advance(self, limit)
    }

    fn counts(&self) -> ExecutionCounts {
        let tally = self.tally();
        ExecutionCounts {
            executions: tally.executions,
            disagreements: tally.disagreements,
            invalid: tally.invalid,
            violating: tally.violating,
        }
    }

    fn first_violation(&self, violation: SafetyViolation, name: NodeNamer) -> Option<Witness> {
        let execution = self.tally().first(violation)?;
        Some(Witness::of_execution(self, execution, name))
    }
}
