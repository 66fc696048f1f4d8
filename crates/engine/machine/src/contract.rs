//! The interface between a protocol and its driver.

use crate::{ClockReading, NodeId, Time};
use std::hash::Hash;
use std::ops::RangeInclusive;

/// A protocol, written as one pure state machine per process.
///
/// The same machine has three drivers. The simulator runs it in virtual time with seeded random
/// numbers. The model checker explores every choice as a branch. A script (a test or a reader)
/// names each next event. `self` is the protocol's configuration, which is the same at every
/// process and never changes during a run.
///
/// A step is atomic: its changes to the disk are durable before its messages leave (write, sync,
/// then send).
pub trait Machine: Clone {
    /// The state of a running process.
    type State: Clone + Eq + Hash;
    /// The durable state, which survives a crash. The default is an empty disk.
    type Disk: Clone + Eq + Hash + Default;
    /// A message between two processes.
    type Msg: Clone + Eq + Hash + Ord;
    /// The name of a timer. A process runs at most one timer of each name.
    type Timer: Copy + Eq + Hash + Ord;
    /// A report that a process emits for event logs, histories and checkers.
    type Note: Clone;

    /// True if a step reads its process's clock ([`Effects::clock`]). Timers follow that clock in
    /// either case.
    const READS_CLOCK: bool = false;

    /// Starts a process from its disk. The disk is empty on the first start.
    fn boot(&self, me: NodeId, disk: Self::Disk, out: &mut Effects<Self>) -> Self::State;

    /// Handles one event.
    fn step(
        &self,
        me: NodeId,
        state: &mut Self::State,
        event: Event<Self>,
        out: &mut Effects<Self>,
    );

    /// Returns the part of `state` that survives a crash.
    fn crash(&self, state: Self::State) -> Self::Disk;

    /// Returns the timer whose expiry would make a process start an election. A leader has none.
    fn election_timer_of(&self, _state: &Self::State) -> Option<ElectionTimer<Self::Timer>> {
        None
    }

    /// Returns true if a process would drop a command now, because its queue of commands is full.
    fn drops_commands(&self, _state: &Self::State) -> bool {
        false
    }
}

/// The timer whose expiry makes a process start an election.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ElectionTimer<Name> {
    /// The name of the timer.
    pub name: Name,
    /// True if an expiry now would break a promise on which a leader's lease depends.
    pub guards_lease: bool,
}

impl<Name> ElectionTimer<Name> {
    /// Returns the timer under the name that an outer machine has for it.
    pub fn map<Outer>(self, wrap: impl FnOnce(Name) -> Outer) -> ElectionTimer<Outer> {
        ElectionTimer { name: wrap(self.name), guards_lease: self.guards_lease }
    }
}

/// An input to a process.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Event<M: Machine> {
    /// A message arrives.
    Message {
        /// The sender.
        from: NodeId,
        /// The payload.
        msg: M::Msg,
    },
    /// A timer that the process set has expired.
    Timeout(M::Timer),
    /// An external request. Each machine documents its command codes.
    Command(u32),
    /// The result of [`Effect::Choose`]: a number below `of`.
    Chosen(u32),
}

/// An action that a process requests from its driver.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Effect<M: Machine> {
    /// Hand `msg` to the network.
    Send {
        /// The receiver.
        to: NodeId,
        /// The payload.
        msg: M::Msg,
    },
    /// Start (or restart) a timer that expires after a duration drawn from the range.
    SetTimer(M::Timer, RangeInclusive<Time>),
    /// Cancel a timer. Cancelling a timer that is not running has no effect.
    CancelTimer(M::Timer),
    /// Draw a number below `of`. The driver returns it immediately as [`Event::Chosen`].
    Choose {
        /// The number of alternatives, at least 1.
        of: u32,
    },
    /// Report a note to the run's observers.
    Note(M::Note),
}

/// The effects of one step, in order. The driver empties it after every step.
pub struct Effects<M: Machine> {
    list: Vec<Effect<M>>,
    clock: ClockReading,
    /// The last result of [`Effects::next_serial`].
    serial: u32,
}

impl<M: Machine> Default for Effects<M> {
    fn default() -> Self {
        Self { list: Vec::new(), clock: ClockReading::default(), serial: 0 }
    }
}

impl<M: Machine> Clone for Effects<M> {
    fn clone(&self) -> Self {
        Self { list: self.list.clone(), clock: self.clock, serial: self.serial }
    }
}

impl<M: Machine> Effects<M> {
    /// Sends `msg` to `to`.
    pub fn send(&mut self, to: NodeId, msg: M::Msg) {
        self.list.push(Effect::Send { to, msg });
    }

    /// Starts (or restarts) `timer`, which expires after a duration drawn from `after`.
    pub fn set_timer(&mut self, timer: M::Timer, after: RangeInclusive<Time>) {
        self.list.push(Effect::SetTimer(timer, after));
    }

    /// Cancels `timer` if it is running.
    pub fn cancel_timer(&mut self, timer: M::Timer) {
        self.list.push(Effect::CancelTimer(timer));
    }

    /// Requests a random number below `of`.
    pub fn choose(&mut self, of: u32) {
        debug_assert!(of > 0, "a choice needs at least one alternative");
        self.list.push(Effect::Choose { of });
    }

    /// Reports `note` to the run's observers.
    pub fn note(&mut self, note: M::Note) {
        self.list.push(Effect::Note(note));
    }

    /// Returns the reading of the process's local clock in this step. The machine must set
    /// [`Machine::READS_CLOCK`].
    #[must_use]
    pub fn clock(&self) -> ClockReading {
        debug_assert!(M::READS_CLOCK, "the machine must set READS_CLOCK");
        self.clock
    }

    /// Sets the clock reading. The driver calls this before each step.
    pub fn set_clock(&mut self, reading: ClockReading) {
        self.clock = reading;
    }

    /// Returns 1, 2, 3 and so on, counted over all processes. The count lasts as long as the driver
    /// keeps this buffer, which the simulator does for a whole run. It is for labelling a workload's
    /// requests. A protocol must not use it, because real processes share no counter.
    pub fn next_serial(&mut self) -> u32 {
        self.serial += 1;
        self.serial
    }

    /// Returns the effects recorded so far.
    #[must_use]
    pub fn as_slice(&self) -> &[Effect<M>] {
        &self.list
    }

    /// Moves the effects of a nested machine to `out`, converting its messages, timers and notes to
    /// the types of the outer machine. A note that converts to `None` is dropped.
    pub fn forward<P: Machine>(
        &mut self,
        out: &mut Effects<P>,
        msg: fn(M::Msg) -> P::Msg,
        timer: fn(M::Timer) -> P::Timer,
        mut note: impl FnMut(M::Note) -> Option<P::Note>,
    ) {
        for effect in self.drain() {
            match effect {
                Effect::Send { to, msg: inner } => out.send(to, msg(inner)),
                Effect::SetTimer(name, after) => out.set_timer(timer(name), after),
                Effect::CancelTimer(name) => out.cancel_timer(timer(name)),
                Effect::Choose { of } => out.choose(of),
                Effect::Note(inner) => note(inner).into_iter().for_each(|note| out.note(note)),
            }
        }
    }

    /// Takes the list of effects. [`Effects::reuse`] gives its allocation back.
    #[must_use]
    pub fn take(&mut self) -> Vec<Effect<M>> {
        std::mem::take(&mut self.list)
    }

    /// Reuses the allocation of `list`, which must be empty, for the next effects.
    pub fn reuse(&mut self, list: Vec<Effect<M>>) {
        debug_assert!(list.is_empty() && self.list.is_empty(), "no effect is lost");
        self.list = list;
    }

    /// Removes and yields the effects, keeping the allocation.
    pub fn drain(&mut self) -> std::vec::Drain<'_, Effect<M>> {
        self.list.drain(..)
    }
}
