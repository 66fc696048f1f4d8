//! Wraps a state machine so that one process can crash before its first step, and so that processes
//! can have clocks that eventually become reliable.

use machine::{Effect, Effects, Event, Machine, NodeId, Time};

/// A state machine with an optional initial crash and optional clocks. The `dead` process never
/// takes a step.
#[derive(Clone)]
pub struct FaultModel<M> {
    /// The state machine that the other processes run.
    pub inner: M,
    /// The state machine that a process runs once its clock is reliable, or `None` without clocks.
    /// It can wait for every correct process, because a missed deadline then proves a crash.
    ///
    /// Until then, the adversary can make a timeout expire arbitrarily early, which is the same as
    /// not waiting (Dwork, Lynch and Stockmeyer 1988: messages are timely after the global
    /// stabilization time).
    pub synchronous: Option<M>,
    /// The process that has crashed, if any.
    pub dead: Option<NodeId>,
}

/// The state of a process that has not crashed.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct RunningProcess<S> {
    /// True once the process's clock is reliable.
    pub synchronous: bool,
    /// The state of the wrapped machine.
    pub state: S,
}

impl<M: Machine> FaultModel<M> {
    /// Forwards the effects of the inner machine, which has no timers of its own.
    fn forward_effects(inner: &mut Effects<M>, out: &mut Effects<Self>) {
        for effect in inner.drain() {
            match effect {
                Effect::Send { to, msg } => out.send(to, msg),
                Effect::Choose { of } => out.choose(of),
                Effect::Note(note) => out.note(note),
                Effect::SetTimer(..) | Effect::CancelTimer(_) => {}
            }
        }
    }
}

impl<M: Machine> Machine for FaultModel<M> {
    /// `None` for the crashed process.
    type State = Option<RunningProcess<M::State>>;
    type Disk = M::Disk;
    type Msg = M::Msg;
    /// The only timer. It expires when the clock becomes reliable.
    type Timer = ();
    type Note = M::Note;

    fn boot(&self, me: NodeId, disk: M::Disk, out: &mut Effects<Self>) -> Self::State {
        if self.dead == Some(me) {
            return None;
        }
        if self.synchronous.is_some() {
            // The clock may become reliable at any time.
            out.set_timer((), Time::ZERO..=Time::MAX);
        }
        let mut effects = Effects::default();
        let state = self.inner.boot(me, disk, &mut effects);
        Self::forward_effects(&mut effects, out);
        Some(RunningProcess { synchronous: false, state })
    }

    fn step(
        &self,
        me: NodeId,
        state: &mut Self::State,
        event: Event<Self>,
        out: &mut Effects<Self>,
    ) {
        let Some(alive) = state else { return };
        let event = match event {
            Event::Timeout(()) => {
                alive.synchronous = true;
                return;
            }
            // The other events only change their type, from `Event<Self>` to `Event<M>`.
            Event::Message { from, msg } => Event::Message { from, msg },
            Event::Command(code) => Event::Command(code),
            Event::Chosen(choice) => Event::Chosen(choice),
        };
        let mut effects = Effects::default();
        let machine =
            self.synchronous.as_ref().filter(|_| alive.synchronous).unwrap_or(&self.inner);
        machine.step(me, &mut alive.state, event, &mut effects);
        Self::forward_effects(&mut effects, out);
    }

    fn crash(&self, state: Self::State) -> M::Disk {
        state.map_or_default(|alive| self.inner.crash(alive.state))
    }
}

/// The state of a process, or `None` if it has crashed.
pub type ProcessState<M> = Option<RunningProcess<<M as Machine>::State>>;
