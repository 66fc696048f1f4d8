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
//! Clients can reach a server through a chain of services with circuit breakers, its *callers* (see
//! [`breaker`]). A breaker's state is a [`Mode`] too: `Target` is closed, `Minority` is open and
//! `Recovery` is half-open.

pub mod breaker;
mod catch_up;

pub use catch_up::CatchUp;

use crate::store::raft::{AdminAction, AdminRequest};
use crate::store::reason::{Obstacle, Reason};
use breaker::{CallOutcome, CallerConfig, Chain};

use crate::store::client::admission::{Admission, AdmissionRecord, admit};
use crate::store::client::{Op, OpId, Outcome, Server, ServerEffects, ServerEvent};
use machine::{ElectionTimer, NodeId, NodeSet, Time};
use std::collections::BTreeMap;
use std::hash::Hash;
use std::ops::RangeInclusive;

/// The operating mode of a server, based on which peers it believes to be reachable.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Mode {
    /// Normal operation: the server can reach a majority.
    Target,
    /// The server has not heard from a majority within the timeout.
    Minority,
    /// The server reaches a majority again, and waits to see whether the connection is stable. With
    /// [`Modes::catches_up`], it also waits for the data that it has missed.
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
    pub detector_timeout: Time,
    /// The time for which a majority must be reachable again before normal operation resumes. Zero
    /// disables this hysteresis.
    pub hold_down: Time,
    /// True if recovery also lasts until the server has caught up with every reachable peer.
    pub catches_up: bool,
    /// True if a server refuses requests in every mode except [`Mode::Target`].
    pub refuses: bool,
    /// The services through which clients reach a server.
    pub callers: CallerConfig,
}

/// A message between servers.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum PeerMessage<P, G> {
    /// A heartbeat. With [`Modes::catches_up`], it reports the sender's progress.
    Heartbeat(Option<G>),
    /// A message of the wrapped store.
    Store(P),
}

/// The timers of a server.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer<T> {
    /// The next heartbeat is due.
    Heartbeat,
    /// The failure detector's timeout for this peer expired.
    PeerTimeout(NodeId),
    /// A majority has been reachable for the hold time.
    Hold,
    /// The circuit breaker of the service with this index has been open for its full duration.
    HalfOpen(u8),
    /// The time window of the circuit breakers advances by one second.
    WindowTick,
    /// A timer of the wrapped store.
    Store(T),
}

/// An event that a server reports to observers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Note<N> {
    /// The server entered a mode, based on this set of reachable servers.
    Entered(Mode, NodeSet),
    /// The service with this index entered a mode, based on the results of its calls.
    CallerEntered(u8, Mode),
    /// A call was a retry, or did not reach the server.
    Gated(CallOutcome),
    /// A note of the wrapped store.
    Store(N),
}

/// The state that survives a crash.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Disk<D> {
    store: D,
    admissions: Vec<AdmissionRecord>,
    /// True if the server has run before.
    has_run: bool,
}

impl<D> Disk<D> {
    /// Returns the disk of the wrapped store.
    pub fn store(&self) -> &D {
        &self.store
    }
}

/// The state of a running server.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct State<T, G> {
    store: T,
    admissions: Vec<AdmissionRecord>,
    reachable: NodeSet,
    mode: Mode,
    chain: Chain,
    /// True while the hold time of a recovery is running.
    is_holding: bool,
    /// The progress of each peer that the current recovery must reach.
    goals: BTreeMap<NodeId, G>,
}

impl<T, G> State<T, G> {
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
        self.reachable
    }
}

/// The decision about a client's request.
enum Decision {
    PassToStore,
    Respond(Outcome),
    Ignore,
}

/// The number of heartbeat intervals in the failure detector's timeout.
const HEARTBEATS_PER_TIMEOUT: u64 = 4;

impl<S: CatchUp> Server for Modes<S> {
    type State = State<S::State, S::Progress>;
    type Disk = Disk<S::Disk>;
    type Peer = PeerMessage<S::Peer, S::Progress>;
    type Timer = Timer<S::Timer>;
    type Note = Note<S::Note>;
    type Session = S::Session;

    fn route(&self, home: NodeId, id: OpId) -> NodeId {
        self.store.route(home, id)
    }

    fn boot(&self, me: NodeId, disk: Self::Disk, out: &mut dyn ServerEffects<Self>) -> Self::State {
        let store =
            self.store.boot(me, disk.store, &mut EffectsAdapter { out, responses: Vec::new() });
        // At first, every server is presumed reachable. A restarted server has heard from no peer.
        let all = NodeSet::first(self.servers.into());
        let (reachable, mode) = match disk.has_run {
            false => (all, Mode::Target),
            true => ([me].into_iter().collect(), Mode::Minority),
        };
        for other in reachable.without(me).iter() {
            out.set_timer(Timer::PeerTimeout(other), self.detector_timeout..=self.detector_timeout);
        }
        if disk.has_run {
            out.note(Note::Entered(mode, reachable));
            (0..self.callers.count)
                .for_each(|service| out.note(Note::CallerEntered(service, Mode::Target)));
        }
        self.schedule_window_tick(out);
        // A random first delay keeps the servers' heartbeats out of phase.
        out.set_timer(
            Timer::Heartbeat,
            Time::ZERO..=self.detector_timeout / HEARTBEATS_PER_TIMEOUT,
        );
        State {
            store,
            admissions: disk.admissions,
            reachable,
            mode,
            chain: Chain::new(self.callers),
            is_holding: false,
            goals: BTreeMap::new(),
        }
    }

    fn step(
        &self,
        me: NodeId,
        state: &mut Self::State,
        event: ServerEvent<Self>,
        out: &mut dyn ServerEffects<Self>,
    ) {
        self.handle(me, state, event, out);
        if state.mode == Mode::Recovery && self.has_recovered(me, state) {
            self.enter(state, Mode::Target, out);
        }
    }

    /// Accepts only transfers of leadership, because the modes assume a fixed membership.
    fn accepts_command(&self, node: NodeId, code: u32) -> bool {
        AdminRequest::from_code(code).is_some_and(|it| it.action == AdminAction::TransferLeadership)
            && self.store.accepts_command(node, code)
    }

    fn handle_command(
        &self,
        state: &mut Self::State,
        code: u32,
        out: &mut dyn ServerEffects<Self>,
    ) {
        let mut adapter = EffectsAdapter { out, responses: Vec::new() };
        self.store.handle_command(&mut state.store, code, &mut adapter);
        debug_assert!(adapter.responses.is_empty(), "the start of a transfer answers no client");
    }

    fn election_timer_of(&self, state: &Self::State) -> Option<ElectionTimer<Self::Timer>> {
        Some(self.store.election_timer_of(&state.store)?.map(Timer::Store))
    }

    fn obstacle(&self, state: &Self::State, id: OpId) -> Option<Obstacle> {
        self.store.obstacle(&state.store, id)
    }

    fn crash(&self, state: Self::State) -> Self::Disk {
        Disk { store: self.store.crash(state.store), admissions: state.admissions, has_run: true }
    }
}

impl<S: CatchUp> Modes<S> {
    /// Handles an event of the wrapper, or passes it to the store.
    fn handle(
        &self,
        me: NodeId,
        state: &mut State<S::State, S::Progress>,
        event: ServerEvent<Self>,
        out: &mut dyn ServerEffects<Self>,
    ) {
        let event = match event {
            ServerEvent::Request(id, op, session) => match self.admit_request(state, id, op, out) {
                Decision::PassToStore => ServerEvent::Request(id, op, session),
                Decision::Respond(outcome) => return out.respond(id, outcome, session),
                Decision::Ignore => return,
            },
            ServerEvent::Peer(from, peer) => {
                let is_back = !state.reachable.contains(from);
                self.mark_reachable(state, from, out);
                match peer {
                    PeerMessage::Heartbeat(Some(progress))
                        if is_back || state.mode == Mode::Recovery =>
                    {
                        self.set_goal(me, state, from, progress);
                        let Some(message) = self.store.keep_alive() else { return };
                        ServerEvent::Peer(from, message)
                    }
                    PeerMessage::Heartbeat(_) => return,
                    PeerMessage::Store(peer) => ServerEvent::Peer(from, peer),
                }
            }
            ServerEvent::Timeout(Timer::Store(timer)) => ServerEvent::Timeout(timer),
            ServerEvent::Timeout(Timer::Heartbeat) => {
                return self.send_heartbeats(me, &state.store, out);
            }
            ServerEvent::Timeout(Timer::PeerTimeout(other)) => {
                debug_assert!(other != me, "a server never suspects itself");
                state.reachable.remove(other);
                state.goals.remove(&other);
                return self.update_mode(state, out);
            }
            ServerEvent::Timeout(Timer::Hold) => {
                state.is_holding = false;
                return;
            }
            ServerEvent::Timeout(Timer::HalfOpen(service)) => {
                return state.chain.half_open(service, &mut self.mode_callback(out));
            }
            ServerEvent::Timeout(Timer::WindowTick) => {
                state.chain.second += 1;
                return self.schedule_window_tick(out);
            }
            ServerEvent::Chosen(choice) => ServerEvent::Chosen(choice),
        };
        let mut adapter = EffectsAdapter { out, responses: Vec::new() };
        self.store.step(me, &mut state.store, event, &mut adapter);
        for (id, succeeded) in std::mem::take(&mut adapter.responses) {
            state.chain.end_call(id, succeeded, self.callers, &mut self.mode_callback(adapter.out));
        }
    }

    /// Passes a request through the callers, and decides whether the store gets it. A refused write
    /// stays refused, and a write that was admitted before cannot be refused.
    fn admit_request(
        &self,
        state: &mut State<S::State, S::Progress>,
        id: OpId,
        op: Op,
        out: &mut dyn ServerEffects<Self>,
    ) -> Decision {
        let call_outcome = state.chain.call(id, self.callers, &mut self.mode_callback(out));
        if call_outcome != CallOutcome::Passed {
            out.note(Note::Gated(call_outcome));
        }
        let reaches_server = matches!(call_outcome, CallOutcome::Passed | CallOutcome::Retried);
        let can_serve = reaches_server && (!self.refuses || state.mode == Mode::Target);
        if !can_serve {
            let obstacle = match call_outcome {
                CallOutcome::Stopped => Obstacle::Breaker,
                CallOutcome::Shed => Obstacle::Shed,
                CallOutcome::OverBudget => Obstacle::OverBudget,
                _ if state.mode == Mode::Minority => Obstacle::MinorityMode,
                _ => Obstacle::RecoveryMode,
            };
            out.explain(Reason::Failed(id, obstacle));
        }
        let admission = match op {
            Op::Write(..) => admit(&mut state.admissions, id, can_serve),
            Op::Read(_) if can_serve => Admission::Pass,
            Op::Read(_) => Admission::Refuse,
        };
        match admission {
            Admission::Pass => Decision::PassToStore,
            Admission::Refuse => {
                state.chain.end_call(id, false, self.callers, &mut self.mode_callback(out));
                Decision::Respond(Outcome::Refused)
            }
            Admission::Ignore if reaches_server => Decision::Ignore,
            // A caller rejected this attempt, but an earlier attempt may have been executed.
            Admission::Ignore => Decision::Respond(Outcome::Unknown),
        }
    }

    /// Schedules the next one-second tick, if the breakers have time-based windows.
    fn schedule_window_tick(&self, out: &mut dyn ServerEffects<Self>) {
        if self.callers.policy.seconds.is_some() {
            out.set_timer(Timer::WindowTick, Time::s(1)..=Time::s(1));
        }
    }

    /// Returns a callback that reports a service's mode change, and starts the timer of a breaker
    /// that has opened.
    fn mode_callback<'a>(&self, out: &'a mut dyn ServerEffects<Self>) -> impl FnMut(u8, Mode) + 'a {
        let open_for = self.callers.policy.open_duration;
        move |service, mode| {
            out.note(Note::CallerEntered(service, mode));
            if mode == Mode::Minority {
                out.set_timer(Timer::HalfOpen(service), open_for..=open_for);
            }
        }
    }

    fn send_heartbeats(&self, me: NodeId, store: &S::State, out: &mut dyn ServerEffects<Self>) {
        let interval = self.detector_timeout / HEARTBEATS_PER_TIMEOUT;
        out.set_timer(Timer::Heartbeat, interval..=interval);
        for other in NodeSet::first(self.servers.into()).without(me).iter() {
            out.send(other, PeerMessage::Heartbeat(self.catches_up.then(|| S::progress(store))));
        }
    }

    /// Marks a peer as reachable and restarts its timeout.
    fn mark_reachable(
        &self,
        state: &mut State<S::State, S::Progress>,
        from: NodeId,
        out: &mut dyn ServerEffects<Self>,
    ) {
        out.set_timer(Timer::PeerTimeout(from), self.detector_timeout..=self.detector_timeout);
        if state.reachable.insert(from) {
            self.update_mode(state, out);
        }
    }

    /// Updates the mode after the set of reachable servers has changed.
    fn update_mode(
        &self,
        state: &mut State<S::State, S::Progress>,
        out: &mut dyn ServerEffects<Self>,
    ) {
        let has_majority = 2 * state.reachable.len() > usize::from(self.servers);
        match (has_majority, state.mode) {
            (false, Mode::Target | Mode::Recovery) => {
                out.cancel_timer(Timer::Hold);
                self.enter(state, Mode::Minority, out);
            }
            (true, Mode::Minority) if self.hold_down == Time::ZERO && !self.catches_up => {
                self.enter(state, Mode::Target, out);
            }
            (true, Mode::Minority) => {
                out.set_timer(Timer::Hold, self.hold_down..=self.hold_down);
                state.is_holding = true;
                state.goals.clear();
                self.enter(state, Mode::Recovery, out);
            }
            (true, Mode::Target | Mode::Recovery) | (false, Mode::Minority) => {}
        }
    }

    /// Takes a peer's first report as the goal, because steady writes would keep its latest report
    /// out of reach. A later report that is reached also counts, in case the peer has lost data.
    fn set_goal(
        &self,
        me: NodeId,
        state: &mut State<S::State, S::Progress>,
        peer: NodeId,
        progress: S::Progress,
    ) {
        if !state.goals.contains_key(&peer) || self.store.has_reached(me, &state.store, &progress) {
            state.goals.insert(peer, progress);
        }
    }

    /// Returns true if a server in recovery mode may return to normal operation.
    fn has_recovered(&self, me: NodeId, state: &State<S::State, S::Progress>) -> bool {
        let has_reached = |peer| {
            state
                .goals
                .get(&peer)
                .is_some_and(|goal| self.store.has_reached(me, &state.store, goal))
        };
        let has_caught_up = || {
            S::can_rejoin(&state.store, state.reachable)
                && state.reachable.without(me).iter().all(has_reached)
        };
        !state.is_holding && (!self.catches_up || has_caught_up())
    }

    fn enter(
        &self,
        state: &mut State<S::State, S::Progress>,
        mode: Mode,
        out: &mut dyn ServerEffects<Self>,
    ) {
        debug_assert!(state.mode != mode, "the server is already in this mode");
        state.mode = mode;
        out.note(Note::Entered(mode, state.reachable));
    }
}

/// The adapter for the wrapped store's effects. It records whether each response is a success.
struct EffectsAdapter<'a, 'b, S: CatchUp> {
    out: &'a mut (dyn ServerEffects<Modes<S>> + 'b),
    responses: Vec<(OpId, bool)>,
}

impl<S: CatchUp> ServerEffects<S> for EffectsAdapter<'_, '_, S> {
    fn send(&mut self, to: NodeId, peer: S::Peer) {
        self.out.send(to, PeerMessage::Store(peer));
    }

    fn respond(&mut self, id: OpId, outcome: Outcome, session: S::Session) {
        let succeeded = matches!(outcome, Outcome::Written | Outcome::Read(..));
        self.responses.push((id, succeeded));
        self.out.respond(id, outcome, session);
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

    fn explain(&mut self, reason: Reason) {
        self.out.explain(reason);
    }
}
