//! A model of Ben-Or's protocol, with the reductions that make its state graph finite.
//!
//! A configuration consists of each process's phase and value, and of the messages that can still
//! be read. Round numbers are relative to the slowest process. Few configurations are then
//! reachable: two processes that hear from each other decide within two rounds, so no process gets
//! far ahead. Some coins are an exception, which `message_slot` handles.

use crate::{consensus, input_vectors};
use machine::NodeId;
use model_checker::{Disposition, Process, Property, System, View};
use protocols::consensus::ben_or::{BenOr, Coin, Msg, Phase, State, round_and_phase};

/// The model checker's view of Ben-Or's protocol: its reductions, properties and event labels.
#[derive(Clone, Debug)]
pub struct BenOrView {
    machine: BenOr,
}

/// Ben-Or's protocol as a transition system for the model checker.
pub type BenOrSystem = System<BenOr, BenOrView>;

/// Returns the system of `n` processes, with one initial state for each input vector. The states
/// are in binary order: for three processes, initial state 5 has the inputs 1, 0, 1.
#[must_use]
pub fn system(n: u8, f: u8, coin: Coin) -> BenOrSystem {
    let starts = input_vectors(n).into_iter().map(|inputs| BenOr::new(inputs, f, coin));
    let starts: Vec<BenOr> = starts.collect();
    let machine = starts[0].clone();
    let nodes = machine.nodes();
    System::new(starts, nodes, BenOrView { machine })
}

impl View<BenOr> for BenOrView {
    fn steps_read_inputs(&self) -> bool {
        false
    }

    fn disposition(&self, me: NodeId, state: &State, _from: NodeId, msg: &Msg) -> Disposition {
        // The dealer of the common coin counts requests for every round that it has not revealed.
        if Some(me) == self.machine.dealer() {
            return if msg.round < state.round { Disposition::Never } else { Disposition::Now };
        }
        match round_and_phase(msg).cmp(&(state.round, state.phase)) {
            _ if state.phase == Phase::Stop => Disposition::Never,
            std::cmp::Ordering::Less => Disposition::Never,
            std::cmp::Ordering::Equal => Disposition::Now,
            std::cmp::Ordering::Greater => Disposition::Later,
        }
    }

    fn round(&self, state: &State) -> Option<u32> {
        (state.phase != Phase::Stop).then_some(state.round)
    }

    fn period(&self) -> u32 {
        if self.machine.coin == Coin::Parity { 2 } else { 1 }
    }

    fn canonical(&self, state: &mut State, rounds: u32) {
        // Rounds never drop below 1. A stopped process is already there.
        state.round -= rounds.min(state.round - 1);
        for (round, _) in &mut state.coin_requests {
            *round -= rounds;
        }
        // Once a value has been reported, only `Coin::Own` reads it again.
        if matches!(state.phase, Phase::Propose | Phase::Flip) && self.machine.coin != Coin::Own {
            state.value = 0;
        }
        if state.phase == Phase::Stop {
            state.round = 1;
            state.value = 0;
        }
    }

    fn shift(&self, msg: &mut Msg, rounds: u32) {
        msg.round -= rounds;
    }

    /// Returns the round and phase of a message if the coin lets a process fall arbitrarily far
    /// behind.
    ///
    /// With these coins, two processes can run forever while the third takes no step. They keep
    /// different values, neither proposes a value, and the coin leaves their values unchanged.
    ///
    /// The search may shorten the third process's backlog of such rounds. In each of them, it will
    /// read one report of 0, one report of 1 and no proposal, so it keeps its value or takes the
    /// coin's. A round never swaps 0 and 1, so after two such rounds another reaches no new state.
    fn message_slot(&self, msg: &Msg) -> Option<(u32, u32)> {
        let unbounded = matches!(self.machine.coin, Coin::Own | Coin::Pid | Coin::Local);
        let (round, phase) = round_and_phase(msg);
        unbounded.then_some((round, phase as u32))
    }

    fn decided(&self, _me: NodeId, state: &State) -> Option<u8> {
        state.decided
    }

    fn may_end(&self, me: NodeId, state: &State) -> bool {
        Some(me) == self.machine.dealer() || state.decided.is_some()
    }

    fn properties(&self) -> &[Property] {
        &consensus::PROPERTIES
    }

    fn holds(&self, decided: u8, end: bool, _processes: &[&Process<BenOr>]) -> u8 {
        consensus::holds(decided, end)
    }

    fn describe_message(&self, msg: &Msg) -> String {
        msg.to_string()
    }
}
