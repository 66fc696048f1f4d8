//! Operating modes: a wrapper that lets the servers of any store detect a partition and react to
//! it.
//!
//! Each server sends heartbeats, and considers a peer reachable if it has received a message from
//! that peer within a timeout. This is an eventually perfect failure detector if messages
//! eventually arrive on time (Chandra and Toueg 1996, section 9.1). A server that reaches a
//! majority works normally. Otherwise it may be on the minority side of a partition, or messages
//! may be delayed. It cannot distinguish the two cases.
//!
//! A server that favors consistency then refuses requests immediately instead of keeping clients
//! waiting. This is safe even if the suspicion is wrong. A server that favors availability
//! continues to serve requests.
//!
//! Clients can reach a server through services with circuit breakers (see [`breaker`]).

pub mod breaker;

use breaker::{CallOutcome, CallerConfig, Chain};

use crate::store::client::admission::{Admission, AdmissionRecord, admit};
use crate::store::client::{Op, OpId, Outcome, Server, ServerEffects, ServerEvent};
use machine::{NodeId, NodeSet, Time};
use std::hash::Hash;
use std::ops::RangeInclusive;

/// The operating mode of a server, based on which peers it believes to be reachable.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Mode {
    /// The server can reach a majority.
    Target,
    /// The server has not heard from a majority within the timeout.
    Minority,
    /// The server reaches a majority again, and waits to see whether the connection is stable.
    Recovery,
}

impl Mode {
    /// All modes.
    pub const ALL: [Self; 3] = [Self::Target, Self::Minority, Self::Recovery];

    /// Returns the name of the mode in lower case.
    #[must_use]
    pub fn name(self) -> &'static str {
        ["target", "minority", "recovery"][self as usize]
    }
}

/// The configuration, the same at every server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Modes<S> {
    /// The wrapped store.
    pub store: S,
    /// The number of servers.
    pub servers: u8,
    /// The timeout of the failure detector. It is four heartbeat intervals long.
    pub patience: Time,
    /// The time for which a majority must be reachable again before normal operation resumes. Zero
    /// disables this hysteresis.
    pub hold: Time,
    /// True if a server refuses requests in every mode except [`Mode::Target`].
    pub refuses: bool,
    /// The services through which clients reach a server.
    pub callers: CallerConfig,
}

/// A message between servers.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum PeerMessage<P> {
    /// A heartbeat.
    Here,
    /// A message of the wrapped store.
    Store(P),
}

/// The timers of a server.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer<T> {
    /// The next heartbeat is due.
    Beat,
    /// The failure detector's timeout for this peer expired.
    Silence(NodeId),
    /// A majority has been reachable for the hold time.
    Hold,
    /// The circuit breaker of the service with this index has been open for its full duration.
    Rest(u8),
    /// The time window of the circuit breakers advances by one second.
    Second,
    /// A timer of the wrapped store.
    Store(T),
}

/// An event that a server reports to observers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Note<N> {
    /// The server entered a mode, based on this set of reachable servers.
    Entered(Mode, NodeSet),
    /// The service with this index entered a mode, based on the results of its calls.
    Called(u8, Mode),
    /// A call was a retry, or did not reach the server.
    Gated(CallOutcome),
    /// A note of the wrapped store.
    Store(N),
}

/// The state that survives a crash.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Disk<D> {
    store: D,
    gates: Vec<AdmissionRecord>,
    /// True if the server has run before.
    begun: bool,
}

impl<D> Disk<D> {
    /// Returns the disk of the wrapped store.
    pub fn store(&self) -> &D {
        &self.store
    }
}

/// The state of a running server.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct State<T> {
    store: T,
    gates: Vec<AdmissionRecord>,
    heard: NodeSet,
    mode: Mode,
    chain: Chain,
}

impl<T> State<T> {
    /// Returns the state of the wrapped store.
    pub fn store(&self) -> &T {
        &self.store
    }

    /// Returns the current mode.
    pub fn mode(&self) -> Mode {
        self.mode
    }

    /// Returns this server and the peers that it has heard from within the timeout.
    pub fn reachable(&self) -> NodeSet {
        self.heard
    }
}

/// Beats to a patience.
const BEATS: u64 = 4;

impl<S: Server> Server for Modes<S> {
    type State = State<S::State>;
    type Disk = Disk<S::Disk>;
    type Peer = PeerMessage<S::Peer>;
    type Timer = Timer<S::Timer>;
    type Note = Note<S::Note>;
    type Session = S::Session;

    fn route(&self, home: NodeId, id: OpId) -> NodeId {
        self.store.route(home, id)
    }

    fn boot(&self, me: NodeId, disk: Self::Disk, out: &mut dyn ServerEffects<Self>) -> Self::State {
        let store =
            self.store.boot(me, disk.store, &mut EffectsAdapter { out, answered: Vec::new() });
        // At first all are there. Whoever comes back knows nothing of the others.
        let all = NodeSet::first(self.servers.into());
        let (heard, mode) = match disk.begun {
            false => (all, Mode::Target),
            true => ([me].into_iter().collect(), Mode::Minority),
        };
        for other in heard.without(me).iter() {
            out.set_timer(Timer::Silence(other), self.patience..=self.patience);
        }
        if disk.begun {
            out.note(Note::Entered(mode, heard));
            (0..self.callers.count).for_each(|at| out.note(Note::Called(at, Mode::Target)));
        }
        self.tick(out);
        // Beats of several servers are not in step.
        out.set_timer(Timer::Beat, Time::ZERO..=self.patience / BEATS);
        State { store, gates: disk.gates, heard, mode, chain: Chain::new(self.callers) }
    }

    fn step(
        &self,
        me: NodeId,
        state: &mut Self::State,
        event: ServerEvent<Self>,
        out: &mut dyn ServerEffects<Self>,
    ) {
        let event = match event {
            ServerEvent::Request(id, op, seen) => match self.request(state, id, op, out) {
                Ok(()) => ServerEvent::Request(id, op, seen),
                Err(Some(outcome)) => return out.respond(id, outcome, seen),
                Err(None) => return,
            },
            ServerEvent::Peer(from, peer) => {
                self.hear(state, from, out);
                match peer {
                    PeerMessage::Here => return,
                    PeerMessage::Store(peer) => ServerEvent::Peer(from, peer),
                }
            }
            ServerEvent::Timeout(Timer::Store(timer)) => ServerEvent::Timeout(timer),
            ServerEvent::Timeout(Timer::Beat) => return self.beat(me, out),
            ServerEvent::Timeout(Timer::Silence(other)) => {
                debug_assert!(other != me, "nobody waits for itself");
                state.heard.remove(other);
                return self.look(state, out);
            }
            ServerEvent::Timeout(Timer::Hold) => return self.enter(state, Mode::Target, out),
            ServerEvent::Timeout(Timer::Rest(at)) => {
                return state.chain.rested(at, &mut self.changes(out));
            }
            ServerEvent::Timeout(Timer::Second) => {
                state.chain.second += 1;
                return self.tick(out);
            }
            ServerEvent::Chosen(pick) => ServerEvent::Chosen(pick),
        };
        let mut part = EffectsAdapter { out, answered: Vec::new() };
        self.store.step(me, &mut state.store, event, &mut part);
        for (id, good) in std::mem::take(&mut part.answered) {
            state.chain.end(id, good, self.callers, &mut self.changes(part.out));
        }
    }

    fn crash(&self, state: Self::State) -> Self::Disk {
        Disk { store: self.store.crash(state.store), gates: state.gates, begun: true }
    }
}

impl<S: Server> Modes<S> {
    /// Lets a request through to the store, or says what its client is told. A write that was refused stays so;
    /// one that was passed on before cannot be refused.
    fn request(
        &self,
        state: &mut State<S::State>,
        id: OpId,
        op: Op,
        out: &mut dyn ServerEffects<Self>,
    ) -> Result<(), Option<Outcome>> {
        let fate = state.chain.call(id, self.callers, &mut self.changes(out));
        if fate != CallOutcome::Passed {
            out.note(Note::Gated(fate));
        }
        let arrives = matches!(fate, CallOutcome::Passed | CallOutcome::Retried);
        let passes = arrives && (!self.refuses || state.mode == Mode::Target);
        let admission = match op {
            Op::Write(..) => admit(&mut state.gates, id, passes),
            Op::Read(_) if passes => Admission::Pass,
            Op::Read(_) => Admission::Refuse,
        };
        match admission {
            Admission::Pass => Ok(()),
            Admission::Refuse => {
                state.chain.end(id, false, self.callers, &mut self.changes(out));
                Err(Some(Outcome::Refused))
            }
            Admission::Ignore => Err((!arrives).then_some(Outcome::Unknown)),
        }
    }

    /// Counts seconds for breakers that go by time.
    fn tick(&self, out: &mut dyn ServerEffects<Self>) {
        if self.callers.policy.seconds.is_some() {
            out.set_timer(Timer::Second, Time::s(1)..=Time::s(1));
        }
    }

    /// Notes how services change, and has those that make no calls rest.
    fn changes<'a>(&self, out: &'a mut dyn ServerEffects<Self>) -> impl FnMut(u8, Mode) + 'a {
        let rest = self.callers.policy.rest;
        move |at, mode| {
            out.note(Note::Called(at, mode));
            if mode == Mode::Minority {
                out.set_timer(Timer::Rest(at), rest..=rest);
            }
        }
    }

    fn beat(&self, me: NodeId, out: &mut dyn ServerEffects<Self>) {
        let beat = self.patience / BEATS;
        out.set_timer(Timer::Beat, beat..=beat);
        for other in NodeSet::first(self.servers.into()).without(me).iter() {
            out.send(other, PeerMessage::Here);
        }
    }

    /// A sign of life.
    fn hear(&self, state: &mut State<S::State>, from: NodeId, out: &mut dyn ServerEffects<Self>) {
        out.set_timer(Timer::Silence(from), self.patience..=self.patience);
        if state.heard.insert(from) {
            self.look(state, out);
        }
    }

    /// Whom it hears has changed.
    fn look(&self, state: &mut State<S::State>, out: &mut dyn ServerEffects<Self>) {
        let majority = 2 * state.heard.len() > usize::from(self.servers);
        match (majority, state.mode) {
            (false, Mode::Target | Mode::Recovery) => {
                out.cancel_timer(Timer::Hold);
                self.enter(state, Mode::Minority, out);
            }
            (true, Mode::Minority) if self.hold == Time::ZERO => {
                self.enter(state, Mode::Target, out);
            }
            (true, Mode::Minority) => {
                out.set_timer(Timer::Hold, self.hold..=self.hold);
                self.enter(state, Mode::Recovery, out);
            }
            _ => {}
        }
    }

    fn enter(&self, state: &mut State<S::State>, mode: Mode, out: &mut dyn ServerEffects<Self>) {
        debug_assert!(state.mode != mode, "a change changes something");
        state.mode = mode;
        out.note(Note::Entered(mode, state.heard));
    }
}

/// The adapter for the wrapped store's effects. It records whether each response is a success.
struct EffectsAdapter<'a, 'b, S: Server> {
    out: &'a mut (dyn ServerEffects<Modes<S>> + 'b),
    answered: Vec<(OpId, bool)>,
}

impl<S: Server> ServerEffects<S> for EffectsAdapter<'_, '_, S> {
    fn send(&mut self, to: NodeId, peer: S::Peer) {
        self.out.send(to, PeerMessage::Store(peer));
    }

    fn respond(&mut self, id: OpId, outcome: Outcome, seen: S::Session) {
        let good = matches!(outcome, Outcome::Written | Outcome::Read(..));
        self.answered.push((id, good));
        self.out.respond(id, outcome, seen);
    }

    fn set_timer(&mut self, timer: S::Timer, after: RangeInclusive<Time>) {
        self.out.set_timer(Timer::Store(timer), after);
    }

    fn cancel_timer(&mut self, timer: S::Timer) {
        self.out.cancel_timer(Timer::Store(timer));
    }

    fn choose(&mut self, of: u32) {
        self.out.choose(of);
    }

    fn note(&mut self, note: S::Note) {
        self.out.note(Note::Store(note));
    }
}
