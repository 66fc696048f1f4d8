//! A replicated store as a model: servers, each with a client beside it that asks once, at any time.
//!
//! Clients tell each other what they got. With a single write an execution is linearizable just when
//! no client reads the old value though it had been told of the new one: whatever ended before an
//! operation began can also have been told before it began.
//!
//! What a store promises to each client alone is asked of one that moves from server to server: then they
//! also hand over what the store gave them to carry ([`client::Session`](protocols::store::client::Session)).

use crate::exploration::{Inputs, Model};
use crate::keys::Promise;
use explore::{Fate, Faults, Kind, Process, Property, System, View};
use machine::{Effects, Event, Machine, NodeId, NodeSet, Time};
use protocols::store::client::{Op, OpId, Out, Outcome, Server, ServerEvent, Session, Value};
use std::fmt::Display;
use std::ops::RangeInclusive;

/// What is written; before, the register holds 0.
const NEW: Value = 1;

/// A store whose first server's client writes while the next few read.
#[derive(Clone)]
pub struct Served<S> {
    /// The store.
    pub store: S,
    /// How many servers it has.
    pub servers: u8,
    /// How many clients read.
    pub readers: u8,
    /// Whose timers run; those of the others never run out.
    pub timed: NodeSet,
    /// What is asked of its reads.
    pub promise: Promise,
    /// The number of the first client, where a store tells clients from servers by their numbers; else each
    /// has its server's.
    pub clients_from: u8,
}

/// What the explorer is told of a store.
pub struct Told<S: Server> {
    /// Whether a message changes nothing at a server, now or ever.
    pub ignores: fn(&S::State, &S::Peer) -> bool,
    /// Whether a client may ask this server now, or a timer of it run out.
    pub may_happen: fn(NodeId, &S::State, Timer<S::Timer>) -> bool,
    /// A run ends when the clients of so many servers, from the second on, have read; 0 if it goes on.
    pub until_read: u8,
    /// What is asked of reads, and the store's invariants in the order of their bits.
    pub properties: Vec<Property>,
    /// Which of the invariants hold for these servers.
    pub holds: fn(&[Option<&S::State>]) -> u8,
}

impl<S: Server> Told<S> {
    /// Of a store of which only this is asked.
    #[must_use]
    pub fn new(promise: Promise, ignores: fn(&S::State, &S::Peer) -> bool) -> Self {
        let properties = vec![Property { name: promise.label(), kind: Kind::Always }];
        Self { ignores, may_happen: |_, _, _| true, until_read: 0, properties, holds: |_| 0 }
    }

    /// With these invariants too.
    #[must_use]
    pub fn with(mut self, names: &[&'static str], holds: fn(&[Option<&S::State>]) -> u8) -> Self {
        self.properties.extend(names.iter().map(|&name| Property { name, kind: Kind::Always }));
        Self { holds, ..self }
    }
}

impl<S: Server + 'static> Served<S>
where
    System<Self, Told<S>>: Send + Sync,
    S::Peer: Display,
{
    /// The store as a model of the catalogue.
    #[must_use]
    pub fn model(self, told: Told<S>, faults: Faults, leaves_out: &str) -> Model {
        let nodes = usize::from(self.servers);
        let system = System::new(vec![self], nodes, told).with_faults(faults);
        let leaves_out =
            format!("The search covers one write and one read per reader.{leaves_out}");
        Model { search: Box::new(system), inputs: Inputs::default(), valency: false, leaves_out }
    }
}

/// A server and its client.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Pair<T, C> {
    server: T,
    client: Client<C>,
}

/// A client.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Client<C> {
    /// Whether it has begun its operation, or has none.
    asked: bool,
    /// The newest value it was told of before that.
    told: Value,
    /// What it carries for the store.
    seen: C,
    /// What it got.
    got: Option<Value>,
}

/// What is sent.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Message<P, C> {
    /// Between servers.
    Peer(P),
    /// Between clients: my operation has ended, and the register held this. And what I carry, if it is to be
    /// handed over.
    Told(Value, C),
}

/// What may happen at any time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer<T> {
    /// The client asks.
    Ask,
    /// A timer of the server's runs out.
    Server(T),
}

impl<S: Server> Served<S> {
    fn op(&self, me: NodeId) -> Option<Op> {
        match me.0 {
            0 => Some(Op::Write(0, NEW)),
            _ => (me.0 <= self.readers).then_some(Op::Read(0)),
        }
    }

    fn serve(
        &self,
        me: NodeId,
        Pair { server, client }: &mut Pair<S::State, S::Session>,
        event: ServerEvent<S>,
        out: &mut Effects<Self>,
    ) {
        let mut beside = Beside { out, timed: self.timed.contains(me), outcome: None };
        self.store.step(me, server, event, &mut beside);
        let (got, seen) = match beside.outcome {
            Some((Outcome::Read(value, _), seen)) => (value, seen),
            Some((Outcome::Written, seen)) => (NEW, seen),
            Some((Outcome::Refused | Outcome::Unknown, _)) | None => return,
        };
        debug_assert!(client.got.is_none(), "a client is answered once");
        client.got = Some(got);
        client.seen.learn(seen);
        if !self.promise.counts(me.0 == 0) {
            return;
        }
        let carried = Some(&client.seen).filter(|_| self.promise != Promise::Linearizable);
        let others = NodeSet::first(self.servers.into()).iter().filter(|&other| other != me);
        for other in others {
            out.send(other, Message::Told(got, carried.cloned().unwrap_or_default()));
        }
    }
}

/// Takes in what a server does, and keeps its answer for the client beside it.
struct Beside<'a, S: Server> {
    out: &'a mut Effects<Served<S>>,
    timed: bool,
    outcome: Option<(Outcome, S::Session)>,
}

impl<S: Server> Out<S> for Beside<'_, S> {
    fn send(&mut self, to: NodeId, peer: S::Peer) {
        self.out.send(to, Message::Peer(peer));
    }

    fn answer(&mut self, _: OpId, outcome: Outcome, seen: S::Session) {
        self.outcome = Some((outcome, seen));
    }

    fn set_timer(&mut self, timer: S::Timer, after: RangeInclusive<Time>) {
        if self.timed {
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

impl<S: Server> Machine for Served<S> {
    type State = Pair<S::State, S::Session>;
    type Disk = (S::Disk, Client<S::Session>);
    type Msg = Message<S::Peer, S::Session>;
    type Timer = Timer<S::Timer>;
    type Note = ();

    /// Who crashed while it was asking asks no more.
    fn boot(&self, me: NodeId, (disk, client): Self::Disk, out: &mut Effects<Self>) -> Self::State {
        if self.op(me).is_some() && !client.asked {
            out.set_timer(Timer::Ask, Time::ZERO..=Time::ZERO);
        }
        let client = Client { asked: client.asked || self.op(me).is_none(), ..client };
        let timed = self.timed.contains(me);
        let server = self.store.boot(me, disk, &mut Beside { out, timed, outcome: None });
        Pair { server, client }
    }

    fn step(
        &self,
        me: NodeId,
        pair: &mut Self::State,
        event: Event<Self>,
        out: &mut Effects<Self>,
    ) {
        let event = match event {
            Event::Message { from, msg: Message::Peer(peer) } => ServerEvent::Peer(from, peer),
            Event::Message { msg: Message::Told(value, seen), .. } => {
                pair.client.seen.learn(seen);
                return pair.client.told = pair.client.told.max(value);
            }
            Event::Timeout(Timer::Server(timer)) => ServerEvent::Timeout(timer),
            Event::Timeout(Timer::Ask) => {
                let Some(op) = self.op(me) else { return };
                pair.client.asked = true;
                let id = OpId { client: NodeId(self.clients_from + me.0), number: 1 };
                ServerEvent::Request(id, op, pair.client.seen.clone())
            }
            Event::Chosen(pick) => ServerEvent::Chosen(pick),
            Event::Command(_) => return,
        };
        self.serve(me, pair, event, out);
    }

    fn crash(&self, pair: Self::State) -> Self::Disk {
        (self.store.crash(pair.server), pair.client)
    }
}

impl<S: Server> View<Served<S>> for Told<S>
where
    S::Peer: Display,
{
    fn steps_read_inputs(&self) -> bool {
        false
    }

    fn fate(
        &self,
        _me: NodeId,
        pair: &Pair<S::State, S::Session>,
        _from: NodeId,
        msg: &Message<S::Peer, S::Session>,
    ) -> Fate {
        let ignored = match msg {
            Message::Peer(peer) => (self.ignores)(&pair.server, peer),
            // Word of the old value obliges nobody.
            Message::Told(value, _) => pair.client.asked || *value <= pair.client.told,
        };
        if ignored { Fate::Never } else { Fate::Now }
    }

    fn may_time_out(
        &self,
        me: NodeId,
        pair: &Pair<S::State, S::Session>,
        timer: Timer<S::Timer>,
        _all: &[&Process<Served<S>>],
    ) -> bool {
        (self.may_happen)(me, &pair.server, timer)
    }

    fn is_over(&self, processes: &[&Process<Served<S>>]) -> bool {
        let answered = |process: &&Process<Served<S>>| {
            process.state().is_some_and(|pair| pair.client.got.is_some())
        };
        self.until_read > 0 && processes[1..=usize::from(self.until_read)].iter().all(answered)
    }

    /// A client may wait for ever: its server or a quorum may have crashed.
    fn may_end(&self, _me: NodeId, _pair: &Pair<S::State, S::Session>) -> bool {
        true
    }

    fn properties(&self) -> &[Property] {
        &self.properties
    }

    fn holds(&self, _decided: u8, _end: bool, processes: &[&Process<Served<S>>]) -> u8 {
        let mut clients = processes.iter().map(|process| match process {
            Process::Up(pair, _) => &pair.client,
            Process::Down((_, client)) => client,
        });
        let old = clients.any(|client| client.got.is_some_and(|got| got < client.told));
        let servers = processes.iter().map(|process| process.state().map(|pair| &pair.server));
        let servers: Vec<Option<&S::State>> = servers.collect();
        u8::from(!old) | (self.holds)(&servers) << 1
    }

    fn say(&self, msg: &Message<S::Peer, S::Session>) -> String {
        match msg {
            Message::Peer(peer) => peer.to_string(),
            Message::Told(value, _) => format!("a notice that the register held {value}"),
        }
    }

    fn say_timeout(&self, node: NodeId, timer: &Timer<S::Timer>) -> (&'static str, String) {
        match timer {
            Timer::Ask if node.0 == 0 => ("the client of", format!("writes {NEW}")),
            Timer::Ask => ("the client of", "reads".to_owned()),
            Timer::Server(_) => ("a timer of", "runs out".to_owned()),
        }
    }

    fn result(&self, _me: NodeId, pair: &Pair<S::State, S::Session>) -> Option<String> {
        pair.client.got.map(|value| format!("answers {value}"))
    }
}
