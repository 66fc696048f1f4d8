//! The path of a request down the service graph, and of its response back up.

use super::{
    CallContext, Entry, Flag, KEYS, Note, PATIENCE, PeerMessage, Role, Service, Services, Timer,
    Token, idempotency_key, is_read, operation_id,
};
use crate::store::client::{
    Op, OpId, Outcome, Server, ServerEffects, ServerEvent, Session, StepContext, Value,
};
use crate::store::levels::{self, Level, Levels, SessionToken};
use crate::store::raft;
use machine::{NodeId, Ratio, Time};
use std::ops::RangeInclusive;

/// A request at one service.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct Call {
    /// The services on the call's path, numbered from 1, in four bits each. The lowest four bits
    /// are the current service.
    path: u64,
    op: Op,
    key: OpId,
    token: Token,
    anonymous: bool,
    /// The services that fail for this request, as bits.
    down: u16,
    /// The number of this service's downstream calls that have failed.
    failed: u8,
}

impl Call {
    pub(super) fn service(&self) -> u8 {
        (self.path & 15) as u8 - 1
    }

    pub(super) fn caller(&self) -> Option<u8> {
        ((self.path >> 4 & 15) as u8).checked_sub(1)
    }

    /// Its context as the caller sent it, if that still waits. A service keeps what it passes on.
    pub(super) fn capsule(&self, waiting: &[Self]) -> Option<CallContext> {
        let (key, anonymous) = if self.caller().is_none() {
            (idempotency_key(operation_id(self.key), 0), false)
        } else {
            let above = (self.key.client, self.path >> 4);
            waiting
                .iter()
                .find(|it| (it.key.client, it.path) == above)
                .map(|it| (it.key, it.anonymous))?
        };
        Some(CallContext {
            op: self.op,
            key,
            seen: self.token.0.map(SessionToken::position),
            anonymous,
        })
    }

    /// Another copy of a write may have got through, so its outcome is unknown.
    fn failure(&self) -> Response {
        let outcome = if is_read(self.op) { Outcome::Refused } else { Outcome::Unknown };
        Response { outcome, token: Token::default(), store: 0 }
    }
}

/// An outcome, with the store that produced it and the session token.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct Response {
    outcome: Outcome,
    token: Token,
    store: u8,
}

impl Response {
    pub(super) fn value(&self) -> Option<Value> {
        if let Outcome::Read(value, _) = self.outcome { Some(value) } else { None }
    }

    fn covers(&self, token: &Token) -> bool {
        let store = usize::from(self.store);
        self.token.0[store].position() >= token.0[store].position()
    }
}

impl<'a> StepContext<'a, Services> {
    fn service(&self, call: &Call) -> &'a Service {
        &self.server.graph[usize::from(call.service())]
    }

    /// Removes the first unanswered call that is wanted.
    fn take(&mut self, wanted: &dyn Fn(&Self, &Call) -> bool) -> Option<Call> {
        let at = self.state.calls.iter().position(|call| wanted(self, call))?;
        Some(self.state.calls.remove(at))
    }

    /// Starts a request. Its client has given up earlier ones.
    pub(super) fn request(&mut self, id: OpId, op: Op, token: Token) {
        debug_assert!(self.state.drawing.is_none(), "draws are answered at once");
        let is_later = |call: &Call| call.key.client == id.client && operation_id(call.key) > id;
        if self.state.calls.iter().any(is_later) {
            return;
        }
        while self.take(&|_, call| call.key.client == id.client).is_some() {}
        let key = idempotency_key(id, 0);
        self.draw(Call { path: 1, op, key, token, anonymous: false, down: 0, failed: 0 }, 0);
    }

    /// Draws whether the next fallible service works; after the last, the request enters the graph.
    fn draw(&mut self, call: Call, from: u8) {
        let graph = &self.server.graph;
        let fallible = (from..graph.len() as u8).find(|at| graph[usize::from(*at)].up < Ratio::ONE);
        let Some(service) = fallible else { return self.enter(call) };
        self.state.drawing = Some((call, service));
        self.out.choose(Ratio::ONE.as_ppm());
    }

    pub(super) fn drawn(&mut self, pick: u32) {
        debug_assert!(self.state.drawing.is_some(), "stores draw nothing");
        let Some((mut call, service)) = self.state.drawing.take() else { return };
        let up = self.server.graph[usize::from(service)].up;
        call.down |= u16::from(pick >= up.as_ppm()) << service;
        self.draw(call, service + 1);
    }

    fn enter(&mut self, mut call: Call) {
        let (at, service) = (call.service(), self.service(&call));
        debug_assert!(call.caller() < Some(at), "the graph has no cycle");
        if call.down >> at & 1 == 1 {
            self.out.note(Note::Failed(at));
            return self.reply(&call, call.failure());
        }
        if let Some(entry) = self.entry(&call) {
            if !entry.expired && (!service.has(Flag::Token) || entry.answer.covers(&call.token)) {
                self.out.note(Note::Hit(at));
                return self.reply(&call, entry.answer);
            }
            if service.has(Flag::Fallback) {
                self.out.set_timer(Timer::Patience(call.key.client), PATIENCE..=PATIENCE);
            }
        }
        call.anonymous |= service.has(Flag::Anonymous);
        if service.has(Flag::Rekey) && !is_read(call.op) {
            call.key = self.mint(operation_id(call.key));
        }
        self.state.calls.push(call);
        if let Role::Store(store) = service.role {
            return self.execute(store, &call);
        }
        for callee in service.callees(call.op.key()) {
            self.enter(Call { path: call.path << 4 | u64::from(callee + 1), ..call });
        }
    }

    /// The cache entry for a read, even if it has expired.
    fn entry(&self, call: &Call) -> Option<Entry> {
        self.state.entry((call.service(), call.op.key())).filter(|_| is_read(call.op))
    }

    /// Makes up a new idempotency key, until the operation has none left.
    fn mint(&mut self, id: OpId) -> OpId {
        let minted = &mut self.state.minted;
        minted.resize(minted.len().max(id.client.index() + 1), 0);
        let last = &mut minted[id.client.index()];
        *last = (*last + 1)
            .max(idempotency_key(id, 1).number)
            .min(idempotency_key(id, KEYS - 1).number);
        let key = OpId { number: *last, ..id };
        debug_assert_eq!(operation_id(key), id, "a key names its operation");
        key
    }

    fn execute(&mut self, store: u8, call: &Call) {
        let index = usize::from(store);
        debug_assert!(self.service(call).calls.is_empty(), "a store calls nobody");
        if call.anonymous {
            self.state.anonymous.get_or_insert(operation_id(call.key));
        }
        if self.service(call).has(Flag::Token) && !is_read(call.op) {
            self.state.stores[index].1.merge(call.token.shared());
        }
        let waits = matches!(self.server.stores[index].level, Level::Causal | Level::Snapshot(_));
        let seen = if waits { call.token.0[index] } else { SessionToken::default() };
        self.step_store(store, ServerEvent::Request(call.key, call.op, seen));
    }

    pub(super) fn step_store(&mut self, store: u8, event: ServerEvent<Levels>) {
        let index = usize::from(store);
        let (levels, (state, causes)) = (&self.server.stores[index], &mut self.state.stores[index]);
        let relayed = match event {
            ServerEvent::Peer(_, levels::PeerMessage::Outcome(key, _, at)) => Some((key, at)),
            _ => None,
        };
        let mut part =
            EffectsAdapter { out: self.out, store, causes: *causes, answers: Vec::new() };
        levels.step(self.me, state, event, &mut part);
        let (here, mut token) = (levels.position(state), *causes);
        for (key, outcome, seen) in part.answers {
            // Caches need the position even at levels whose clients do not.
            let at = relayed.filter(|relayed| relayed.0 == key).map_or(here, |relayed| relayed.1);
            token.0[index] =
                if seen == SessionToken::default() { SessionToken::at(at) } else { seen };
            let asked = |turn: &Self, call: &Call| {
                call.key == key && turn.service(call).role == Role::Store(store)
            };
            while let Some(call) = self.take(&asked) {
                self.reply(&call, Response { outcome, token, store });
            }
        }
    }

    /// Hands an answer to the caller, which passes on the first success or the last failure.
    fn reply(&mut self, call: &Call, answer: Response) {
        if call.caller().is_none() {
            return self.out.respond(operation_id(call.key), answer.outcome, answer.token);
        }
        let above = (call.key.client, call.path >> 4);
        let Some(mut caller) = self.take(&|_, it| (it.key.client, it.path) == above) else {
            return;
        };
        debug_assert_eq!(caller.op, call.op, "a client has one request at a time");
        if matches!(answer.outcome, Outcome::Written | Outcome::Read(..)) {
            self.fill(&caller, answer);
            return self.reply(&caller, answer);
        }
        caller.failed += 1;
        match self.service(&caller).callees(call.op.key()).len() {
            1 => self.fail(&caller, answer),
            all if all == usize::from(caller.failed) => self.fail(&caller, caller.failure()),
            _ => self.state.calls.push(caller),
        }
    }

    fn fallback(&self, call: &Call) -> Option<Response> {
        Some(self.entry(call).filter(|_| self.service(call).has(Flag::Fallback))?.answer)
    }

    fn fail(&mut self, call: &Call, failure: Response) {
        debug_assert!(matches!(failure.outcome, Outcome::Refused | Outcome::Unknown));
        let fallback = self.fallback(call);
        if fallback.is_some() {
            self.out.note(Note::Degraded(call.service()));
        }
        self.reply(call, fallback.unwrap_or(failure));
    }

    pub(super) fn stop_waiting(&mut self, client: NodeId) {
        let can =
            |turn: &Self, call: &Call| call.key.client == client && turn.fallback(call).is_some();
        if let Some(call) = self.take(&can) {
            self.fail(&call, call.failure());
        }
    }

    /// Puts a successful answer into a cache.
    fn fill(&mut self, call: &Call, mut answer: Response) {
        let service = self.service(call);
        let Role::Cache(life) = service.role else { return };
        if let Op::Write(_, value) = call.op {
            // The position of an acknowledgement may be past a later write: it does not date the value.
            if !self.server.writes_through || service.has(Flag::Token) {
                return;
            }
            answer.outcome = Outcome::Read(value, 1);
        }
        debug_assert!(answer.value().is_some(), "failures are not cached");
        answer.token = answer.token.shared();
        let place = (call.service(), call.op.key());
        let entry = Entry { place, answer, expired: life == Time::ZERO };
        match self.state.entries.iter_mut().find(|old| old.place == place) {
            Some(old) => *old = entry,
            None => self.state.entries.push(entry),
        }
        self.out.set_timer(Timer::Expire(place.0, place.1), life..=life);
    }
}

/// The adapter for a store's effects. It collects the responses for the services that called the
/// store.
pub(super) struct EffectsAdapter<'a, 'b> {
    pub out: &'a mut (dyn ServerEffects<Services> + 'b),
    pub store: u8,
    pub causes: Token,
    pub answers: Vec<(OpId, Outcome, SessionToken)>,
}

impl ServerEffects<Levels> for EffectsAdapter<'_, '_> {
    fn send(&mut self, to: NodeId, msg: levels::PeerMessage) {
        self.out.send(to, PeerMessage { store: self.store, msg, causes: self.causes });
    }

    fn respond(&mut self, id: OpId, outcome: Outcome, seen: SessionToken) {
        self.answers.push((id, outcome, seen));
    }

    fn set_timer(&mut self, timer: levels::Timer, after: RangeInclusive<Time>) {
        self.out.set_timer(Timer::Store(self.store, timer), after);
    }

    fn cancel_timer(&mut self, timer: levels::Timer) {
        self.out.cancel_timer(Timer::Store(self.store, timer));
    }

    fn choose(&mut self, of: u32) {
        self.out.choose(of);
    }

    fn note(&mut self, note: raft::Note) {
        self.out.note(Note::Store(self.store, note));
    }
}
