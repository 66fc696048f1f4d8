//! A generic model of a replicated store. Each server has a local client, which issues at most one
//! operation at an arbitrary time.
//!
//! Clients notify each other of their results. With a single write, an execution is linearizable
//! exactly if no client reads the old value after a notice of the new value. The notices capture
//! real-time order: if one operation ends before another begins, its notice can also arrive before
//! the other begins.
//!
//! Session guarantees apply to a single client that moves between servers. To model that client, a
//! notice also carries the session token ([`client::Session`](protocols::store::client::Session)).

use crate::keys::ReadGuarantee;
use crate::model::{Inputs, Model};
use i18n::tr;
use machine::{Effects, Event, Machine, NodeId, NodeSet, Time};
use model_checker::{
    Disposition, Faults, Process, ProcessResult, Property, PropertyKind, System, TimeoutKind, View,
};
use protocols::store::client::{
    Op, OpId, Outcome, Server, ServerEffects, ServerEvent, Session, Value,
};
use std::fmt::Display;
use std::ops::RangeInclusive;

/// The value that the writer writes. The register initially holds 0.
const NEW_VALUE: Value = 1;

/// The node whose client writes.
const WRITER: NodeId = NodeId(0);

/// A store and its clients. The first server's client writes, and the next `readers` clients read.
#[derive(Clone)]
pub struct StoreSystem<S> {
    /// The protocol that the servers run.
    pub store: S,
    /// The number of servers.
    pub servers: u8,
    /// The number of clients that read.
    pub readers: u8,
    /// The servers whose timers can fire.
    pub timers_enabled: NodeSet,
    /// The guarantee that reads are checked against.
    pub guarantee: ReadGuarantee,
    /// The node id of the first client, for a store that distinguishes clients from servers by id.
    /// With 0, each client has the id of its server.
    pub first_client_id: u8,
}

/// The model checker's view of a store: ignored messages, enabled timers and properties.
pub struct StoreView<S: Server> {
    /// A predicate that is true if a message can never again change the server's state.
    pub ignores: fn(&S::State, &S::Peer) -> bool,
    /// A predicate that is true if the server's client may start, or its timer may fire, now.
    pub may_fire: fn(NodeId, &S::State, Timer<S::Timer>) -> bool,
    /// A run ends once this many readers have a result. With `None`, it continues.
    pub readers_to_await: Option<u8>,
    /// The read guarantee, followed by the store's invariants in the order of their bits.
    pub properties: Vec<Property>,
    /// A function that returns a bit mask of the invariants that hold for the given servers.
    pub holds: fn(&[Option<&S::State>]) -> u8,
}

impl<S: Server> StoreView<S> {
    /// Creates a view that checks only the given read guarantee.
    #[must_use]
    pub fn new(guarantee: ReadGuarantee, ignores: fn(&S::State, &S::Peer) -> bool) -> Self {
        // The name is also an id in reports, so it is not translated here.
        let name = ReadGuarantee::OPTIONS[guarantee as usize].label;
        let properties = vec![Property { name, kind: PropertyKind::Always }];
        Self { ignores, may_fire: |_, _, _| true, readers_to_await: None, properties, holds: |_| 0 }
    }

    /// Adds the named invariants. `holds` returns one bit for each name, in the same order.
    #[must_use]
    pub fn with(mut self, names: &[&'static str], holds: fn(&[Option<&S::State>]) -> u8) -> Self {
        self.properties
            .extend(names.iter().map(|&name| Property { name, kind: PropertyKind::Always }));
        Self { holds, ..self }
    }
}

impl<S: Server + 'static> StoreSystem<S>
where
    System<Self, StoreView<S>>: Send + Sync,
    S::Peer: Display,
{
    /// Builds the model. `omissions` is appended to the note on the limits of the search.
    #[must_use]
    pub fn model(self, view: StoreView<S>, faults: Faults, omissions: &str) -> Model {
        let nodes = usize::from(self.servers);
        let system = System::new(vec![self], nodes, view).with_faults(faults);
        let scope = tr!("The search covers one write and one read per reader.");
        let omissions = format!("{scope} {omissions}").trim_end().to_owned();
        Model { search: Box::new(system), inputs: Inputs::default(), valency: false, omissions }
    }
}

/// The combined state of a server and its local client.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct NodeState<T, C> {
    server: T,
    client: Client<C>,
}

/// The state of a client.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Client<C> {
    /// True if the client has started its operation or has no operation.
    started: bool,
    /// The newest value that the client was notified of before it started.
    notified: Value,
    /// The client's session token.
    session: C,
    /// The value that the client read or wrote, once its operation has ended.
    result: Option<Value>,
}

/// A message between servers or between clients.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Message<P, C> {
    /// A message of the store's protocol.
    Peer(P),
    /// A notice that the sender's operation has ended, with the value that it read or wrote. The
    /// notice carries the sender's session token if a session guarantee is checked.
    Notice(Value, C),
}

/// A timer, which the model checker may fire at any time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer<T> {
    /// The start of the client's operation.
    Invoke,
    /// A timer of the server.
    Server(T),
}

impl<S: Server> StoreSystem<S> {
    /// Returns the operation of a node's client, if it has one. All operations use key 0.
    fn op(&self, me: NodeId) -> Option<Op> {
        match me {
            WRITER => Some(Op::Write(0, NEW_VALUE)),
            _ => (me.0 <= self.readers).then_some(Op::Read(0)),
        }
    }

    /// Runs one step of the server. If that ends the local client's operation, records the result
    /// and notifies the other clients.
    fn serve(
        &self,
        me: NodeId,
        NodeState { server, client }: &mut NodeState<S::State, S::Session>,
        event: ServerEvent<S>,
        out: &mut Effects<Self>,
    ) {
        let mut adapter =
            EffectsAdapter { out, timers_enabled: self.timers_enabled.contains(me), outcome: None };
        self.store.step(me, server, event, &mut adapter);
        let (result, session) = match adapter.outcome {
            Some((Outcome::Read(value, _), session)) => (value, session),
            Some((Outcome::Written, session)) => (NEW_VALUE, session),
            Some((Outcome::Refused | Outcome::Unknown, _)) | None => return,
        };
        assert!(client.result.is_none(), "a client is answered once");
        client.result = Some(result);
        client.session.merge(session);
        if !self.guarantee.constrains_later_reads(me == WRITER) {
            return;
        }
        // Linearizability must hold between independent clients, which share no session token.
        let token = (self.guarantee != ReadGuarantee::Linearizable).then_some(&client.session);
        let others = NodeSet::first(self.servers.into()).iter().filter(|&other| other != me);
        for other in others {
            out.send(other, Message::Notice(result, token.cloned().unwrap_or_default()));
        }
    }
}

/// An adapter that forwards a server's effects and keeps its response for the local client.
struct EffectsAdapter<'a, S: Server> {
    out: &'a mut Effects<StoreSystem<S>>,
    timers_enabled: bool,
    outcome: Option<(Outcome, S::Session)>,
}

impl<S: Server> ServerEffects<S> for EffectsAdapter<'_, S> {
    fn send(&mut self, to: NodeId, peer: S::Peer) {
        self.out.send(to, Message::Peer(peer));
    }

    fn respond(&mut self, _: OpId, outcome: Outcome, session: S::Session) {
        self.outcome = Some((outcome, session));
    }

    fn set_timer(&mut self, timer: S::Timer, after: RangeInclusive<Time>) {
        if self.timers_enabled {
            self.out.set_timer(Timer::Server(timer), after);
        }
    }

    fn cancel_timer(&mut self, timer: S::Timer) {
        self.out.cancel_timer(Timer::Server(timer));
    }

    fn choose(&mut self, of: u32) {
        self.out.choose(of);
    }

    fn note(&mut self, _: S::Note) {}
}

impl<S: Server> Machine for StoreSystem<S> {
    type State = NodeState<S::State, S::Session>;
    type Disk = (S::Disk, Client<S::Session>);
    type Msg = Message<S::Peer, S::Session>;
    type Timer = Timer<S::Timer>;
    type Note = ();

    /// Starts a server and its client. A client that crashed during its operation does not retry.
    fn boot(&self, me: NodeId, (disk, client): Self::Disk, out: &mut Effects<Self>) -> Self::State {
        if self.op(me).is_some() && !client.started {
            out.set_timer(Timer::Invoke, Time::ZERO..=Time::ZERO);
        }
        let client = Client { started: client.started || self.op(me).is_none(), ..client };
        let timers_enabled = self.timers_enabled.contains(me);
        let server =
            self.store.boot(me, disk, &mut EffectsAdapter { out, timers_enabled, outcome: None });
        NodeState { server, client }
    }

    fn step(
        &self,
        me: NodeId,
        state: &mut Self::State,
        event: Event<Self>,
        out: &mut Effects<Self>,
    ) {
        let event = match event {
            Event::Message { from, msg: Message::Peer(peer) } => ServerEvent::Peer(from, peer),
            Event::Message { msg: Message::Notice(value, session), .. } => {
                state.client.session.merge(session);
                state.client.notified = state.client.notified.max(value);
                return;
            }
            Event::Timeout(Timer::Server(timer)) => ServerEvent::Timeout(timer),
            Event::Timeout(Timer::Invoke) => {
                let Some(op) = self.op(me) else { return };
                state.client.started = true;
                let id = OpId { client: NodeId(self.first_client_id + me.0), number: 1 };
                ServerEvent::Request(id, op, state.client.session.clone())
            }
            Event::Chosen(pick) => ServerEvent::Chosen(pick),
            Event::Command(_) => return,
        };
        self.serve(me, state, event, out);
    }

    fn crash(&self, state: Self::State) -> Self::Disk {
        (self.store.crash(state.server), state.client)
    }
}

impl<S: Server> View<StoreSystem<S>> for StoreView<S>
where
    S::Peer: Display,
{
    fn steps_read_inputs(&self) -> bool {
        false
    }

    fn disposition(
        &self,
        _me: NodeId,
        state: &NodeState<S::State, S::Session>,
        _from: NodeId,
        msg: &Message<S::Peer, S::Session>,
    ) -> Disposition {
        let ignored = match msg {
            Message::Peer(peer) => (self.ignores)(&state.server, peer),
            // A notice constrains only an operation that starts later, and only if its value is
            // new.
            Message::Notice(value, _) => state.client.started || *value <= state.client.notified,
        };
        if ignored { Disposition::Never } else { Disposition::Now }
    }

    fn may_time_out(
        &self,
        me: NodeId,
        state: &NodeState<S::State, S::Session>,
        timer: Timer<S::Timer>,
        _all: &[&Process<StoreSystem<S>>],
    ) -> bool {
        (self.may_fire)(me, &state.server, timer)
    }

    fn is_over(&self, processes: &[&Process<StoreSystem<S>>]) -> bool {
        let answered = |process: &&Process<StoreSystem<S>>| {
            process.state().is_some_and(|state| state.client.result.is_some())
        };
        // The readers follow the writer, which is process 0.
        self.readers_to_await
            .is_some_and(|readers| processes[1..=usize::from(readers)].iter().all(answered))
    }

    /// Allows a run to end in any state, because a client waits forever if its server or a quorum
    /// has crashed.
    fn may_end(&self, _me: NodeId, _state: &NodeState<S::State, S::Session>) -> bool {
        true
    }

    fn properties(&self) -> &[Property] {
        &self.properties
    }

    fn holds(&self, _decided: u8, _end: bool, processes: &[&Process<StoreSystem<S>>]) -> u8 {
        let mut clients = processes.iter().map(|process| match process {
            Process::Up(state, _) => &state.client,
            Process::Down((_, client)) => client,
        });
        let has_stale_read =
            clients.any(|client| client.result.is_some_and(|result| result < client.notified));
        let servers = processes.iter().map(|process| process.state().map(|state| &state.server));
        let servers: Vec<Option<&S::State>> = servers.collect();
        // Bit 0 is the read guarantee, and the store's invariants follow.
        u8::from(!has_stale_read) | (self.holds)(&servers) << 1
    }

    fn describe_message(&self, msg: &Message<S::Peer, S::Session>) -> String {
        match msg {
            Message::Peer(peer) => peer.to_string(),
            Message::Notice(value, _) => tr!("a notice that the register held {value}"),
        }
    }

    fn timeout_kind(&self, node: NodeId, timer: &Timer<S::Timer>) -> TimeoutKind {
        match timer {
            Timer::Invoke if node == WRITER => TimeoutKind::Write(NEW_VALUE),
            Timer::Invoke => TimeoutKind::Read,
            Timer::Server(_) => TimeoutKind::Timer,
        }
    }

    fn result(
        &self,
        _me: NodeId,
        state: &NodeState<S::State, S::Session>,
    ) -> Option<ProcessResult> {
        state.client.result.map(ProcessResult::Answered)
    }
}
