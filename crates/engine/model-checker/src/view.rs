//! The protocol-specific knowledge that the model checker needs about a machine.
//!
//! A *configuration* is the state of all processes plus the messages in flight. *Shifting* it back
//! subtracts the same amount from all its round numbers, which keeps the state space finite.

use crate::event::{ProcessResult, TimeoutKind};
use crate::model::Property;
use crate::process::Process;
use i18n::tr;
use machine::{Machine, NodeId};

/// The information that a [`crate::System`] needs about a machine: its decisions, its equivalent
/// configurations and the properties to check. Every method has a neutral default.
pub trait View<M: Machine> {
    /// Returns the disposition of a message if it arrived now.
    fn disposition(
        &self,
        _me: NodeId,
        _state: &M::State,
        _from: NodeId,
        _msg: &M::Msg,
    ) -> Disposition {
        Disposition::Now
    }

    /// Returns true if this timer may expire, given the state of all processes. By default a timer
    /// may expire at any time, because the model makes no assumption about clocks.
    fn may_time_out(
        &self,
        _me: NodeId,
        _state: &M::State,
        _timer: M::Timer,
        _all: &[&Process<M>],
    ) -> bool {
        true
    }

    /// Returns true if the machine reads its inputs in its steps, and not only when it starts.
    /// Otherwise, configurations that differ only in their inputs are merged.
    fn steps_read_inputs(&self) -> bool {
        true
    }

    /// Returns the round of a process, counted from 1, or `None` if the round is irrelevant to it.
    ///
    /// If every process is beyond round 1, the configuration is shifted back. See [`View::period`].
    fn round(&self, _state: &M::State) -> Option<u32> {
        None
    }

    /// Returns the number of rounds after which the machine's behaviour repeats, or 0 if it never
    /// does. Configurations are shifted back by multiples of this period.
    fn period(&self) -> u32 {
        0
    }

    /// Shifts a process back by `rounds` rounds, possibly 0, and removes the data that no later
    /// step reads.
    fn canonical(&self, _state: &mut M::State, _rounds: u32) {}

    /// Shifts a message back by `rounds` rounds.
    fn shift(&self, _msg: &mut M::Msg, _rounds: u32) {}

    /// Returns the round of a message and its slot within that round, such as its phase. This keeps
    /// the state space finite if one process can fall behind by any number of rounds.
    ///
    /// Two conditions must hold. A lagging receiver must depend only on the payloads in each slot,
    /// not on their senders. A repeated round must have no further effect from its third repetition
    /// on. In the rounds that all other processes have left, the system then sorts the payloads and
    /// limits repetitions to three.
    fn message_slot(&self, _msg: &M::Msg) -> Option<(u32, u32)> {
        None
    }

    /// Returns the value (0 to 7) that a process has decided.
    fn decided(&self, _me: NodeId, _state: &M::State) -> Option<u8> {
        None
    }

    /// Returns true if a run may end with the process in this state.
    fn may_end(&self, me: NodeId, state: &M::State) -> bool {
        self.decided(me, state).is_some()
    }

    /// Returns true if no later event matters, so that the run ends here.
    fn is_over(&self, _processes: &[&Process<M>]) -> bool {
        false
    }

    /// Returns the properties to check.
    fn properties(&self) -> &[Property] {
        &[]
    }

    /// Returns the bit set of the properties that hold, given the bit set of decided values and
    /// whether a run may end here.
    fn holds(&self, _decided: u8, _end: bool, _processes: &[&Process<M>]) -> u8 {
        0
    }

    /// Describes a message as text.
    fn describe_message(&self, _msg: &M::Msg) -> String {
        tr!("a message").to_owned()
    }

    /// Returns the meaning of a timer's expiry.
    fn timeout_kind(&self, _node: NodeId, _timer: &M::Timer) -> TimeoutKind {
        TimeoutKind::Timer
    }

    /// Returns the result that a process has reached.
    fn result(&self, me: NodeId, state: &M::State) -> Option<ProcessResult> {
        self.decided(me, state).map(ProcessResult::Decided)
    }
}

/// The way in which a process would treat a message that arrived now.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Disposition {
    /// The process reads the message.
    Now,
    /// The process would buffer the message until it is ready, so the delivery can be postponed.
    Later,
    /// The process will always ignore the message, so the message can be removed.
    Never,
}
