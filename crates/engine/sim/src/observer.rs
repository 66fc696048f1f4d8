//! The interface through which a run is watched.

use crate::{BlockedLinks, InFlightMessage, Intervention, LossReason, World};
use machine::{ClockReading, Event, Machine, NodeId, Time};

/// An event that the simulator reports to its observer.
pub enum SimEvent<'a, M: Machine> {
    /// A message was sent. It may already be marked for loss.
    Sent(&'a InFlightMessage<M::Msg>),
    /// A message arrived, or is queued for a paused process.
    Arrived(&'a InFlightMessage<M::Msg>),
    /// A message was lost.
    Lost(&'a InFlightMessage<M::Msg>, LossReason),
    /// A message in flight was held back. On a held link, this follows its `Sent` immediately.
    Held(&'a InFlightMessage<M::Msg>),
    /// A held message was released, and has an arrival time again.
    Released(&'a InFlightMessage<M::Msg>),
    /// A link began or ceased to hold back its messages.
    HoldChanged {
        /// The sender of the messages.
        from: NodeId,
        /// Their receiver.
        to: NodeId,
        /// True if the link holds them from now on.
        is_held: bool,
    },
    /// A timer expired. The last field is the time at which it was last set.
    TimedOut(NodeId, M::Timer, Time),
    /// A process emitted a note.
    Noted(NodeId, &'a M::Note),
    /// A process crashed.
    Crashed(NodeId),
    /// A process restarted. The flag is true if its disk was wiped.
    Restarted(NodeId, bool),
    /// A process was paused.
    Paused(NodeId),
    /// A process was resumed.
    Resumed(NodeId),
    /// The connectivity changed. The field holds the links that are now blocked.
    ConnectivityChanged(&'a BlockedLinks),
    /// An intervention had no effect, because its message was not in flight or its process was in
    /// the wrong state.
    Ineffective(&'a Intervention),
}

/// A read-only observer of a run.
pub trait Observer<M: Machine> {
    /// Receives an event that happened at time `at`.
    fn on_event(&mut self, at: Time, event: &SimEvent<'_, M>);
    /// Receives the world after a process has finished a step, started or crashed.
    fn on_step(&mut self, _world: &World<M>, _node: NodeId) {}
    /// Receives the state with which a process starts, and its clock reading if it reads clocks.
    fn on_boot(&mut self, _at: Time, _node: NodeId, _: &M::State, _: Option<ClockReading>) {}
    /// Receives the input of a step before the process does, with that step's clock reading.
    fn on_input(&mut self, _at: Time, _node: NodeId, _: &Event<M>, _: Option<ClockReading>) {}
    /// Receives the time of a command that a process drops, because its queue is full.
    fn on_dropped_command(&mut self, _at: Time) {}
}

/// An observer that ignores all events.
impl<M: Machine> Observer<M> for () {
    fn on_event(&mut self, _at: Time, _event: &SimEvent<'_, M>) {}
}
