//! The path of a request down the service graph, and of its response back up.
//!
//! 1. `on_request` draws which services are down for this request.
//! 2. `enter` answers from a cache, or records the call as unanswered and enters the callees.
//! 3. `execute` passes the call to a store, which may respond in a later step.
//! 4. `reply` carries the response up from caller to caller, and fills the caches on the way.

use super::{
    Entry, FALLBACK_TIMEOUT, Flag, KEYS, Note, PeerMessage, Role, Service, Services, State,
    StoreReplica, Timer, Token, idempotency_key, is_read, operation_id,
};
use crate::store::client::{
    Op, OpId, Outcome, Server, ServerEffects, ServerEvent, Session, StepContext, Value,
};
use crate::store::levels::{self, Level, Levels, SessionToken};
use crate::store::raft;
use crate::store::reason::{Obstacle, Reason, Source};
use machine::{NodeId, Ratio, Time};
use std::ops::RangeInclusive;

/// The services that a call has passed through, as a stack of four-bit digits. The lowest digit is
/// the current service. A digit is a service's index plus 1, so that 0 can mean the client.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct CallPath(u64);

impl CallPath {
    const DIGIT_BITS: u32 = 4;
    /// The path of a request that has not entered a service.
    const CLIENT: Self = Self(0);

    fn child(self, service: u8) -> Self {
        Self((self.0 << Self::DIGIT_BITS) | u64::from(service + 1))
    }

    fn parent(self) -> Self {
        Self(self.0 >> Self::DIGIT_BITS)
    }

    fn last_digit(self) -> u8 {
        (self.0 % (1 << Self::DIGIT_BITS)) as u8
    }
}

/// A request at one service.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct Call {
    path: CallPath,
    op: Op,
    /// The idempotency key, which also identifies the client. The register's key is `op.key()`.
    key: OpId,
    token: Token,
    /// True if a service on the path has dropped the client's identity.
    anonymous: bool,
    /// The services that fail for this request, as bits.
    down: u16,
    /// The number of this service's downstream calls that have failed.
    failed_callees: u8,
}

impl Call {
    pub(super) fn service(&self) -> u8 {
        self.path.last_digit() - 1
    }

    /// Returns the calling service, or `None` for the client.
    pub(super) fn caller(&self) -> Option<u8> {
        self.path.parent().last_digit().checked_sub(1)
    }

    fn is_parent_of(&self, child: &Self) -> bool {
        self.key.client == child.key.client && self.path == child.path.parent()
    }

    /// Returns the condition for which this call waits in a store, if it serves the request `id`.
    pub(super) fn obstacle(
        &self,
        services: &Services,
        state: &State,
        id: OpId,
    ) -> Option<Obstacle> {
        let Role::Store(store) = services.graph[usize::from(self.service())].role else {
            return None;
        };
        let obstacle =
            services.stores[usize::from(store)].obstacle(state.store(store.into()), self.key);
        obstacle.filter(|_| operation_id(self.key) == id)
    }

    /// Returns the response to a failed call. A failed write has an unknown outcome, because a
    /// duplicate may have reached the store.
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

    /// Returns true if the response is at least as new as everything that `token` saw in its store.
    fn covers(&self, token: &Token) -> bool {
        let store = usize::from(self.store);
        self.token.0[store].position() >= token.0[store].position()
    }
}

impl<'a> StepContext<'a, Services> {
    fn service(&self, call: &Call) -> &'a Service {
        &self.server.graph[usize::from(call.service())]
    }

    /// Removes and returns the first unanswered call that satisfies the predicate.
    fn take_call(&mut self, predicate: &dyn Fn(&Self, &Call) -> bool) -> Option<Call> {
        let index = self.state.calls.iter().position(|call| predicate(self, call))?;
        Some(self.state.calls.remove(index))
    }

    /// Starts a request, and drops the earlier requests that its client has abandoned.
    pub(super) fn on_request(&mut self, id: OpId, op: Op, token: Token) {
        debug_assert!(self.state.awaiting_draw.is_none(), "a random choice is still pending");
        let is_later = |call: &Call| call.key.client == id.client && operation_id(call.key) > id;
        if self.state.calls.iter().any(is_later) {
            return;
        }
        while self.take_call(&|_, call| call.key.client == id.client).is_some() {}
        let key = idempotency_key(id, 0);
        let direct = self.server.direct_callers.iter().find(|(client, _)| *client == id.client);
        let call = Call {
            path: CallPath::CLIENT.child(direct.map_or(0, |(_, service)| *service)),
            op,
            key,
            token,
            anonymous: false,
            down: 0,
            failed_callees: 0,
        };
        self.draw_availability(call, 0);
    }

    /// Decides at random whether the next fallible service is up. After the last such service, the
    /// request enters the graph.
    fn draw_availability(&mut self, call: Call, from: u8) {
        let graph = &self.server.graph;
        let fallible =
            (from..graph.len() as u8).find(|service| graph[usize::from(*service)].up < Ratio::ONE);
        let Some(service) = fallible else { return self.enter(call) };
        self.state.awaiting_draw = Some((call, service));
        self.out.choose(Ratio::ONE.as_ppm());
    }

    pub(super) fn on_availability_drawn(&mut self, draw: u32) {
        debug_assert!(self.state.awaiting_draw.is_some(), "stores make no random choices");
        let Some((mut call, service)) = self.state.awaiting_draw.take() else { return };
        let up = self.server.graph[usize::from(service)].up;
        if draw >= up.as_ppm() {
            call.down |= 1 << service;
        }
        self.draw_availability(call, service + 1);
    }

    fn enter(&mut self, mut call: Call) {
        let (index, service) = (call.service(), self.service(&call));
        debug_assert!(call.caller() < Some(index), "the graph has no cycle");
        if service.expiry.is_some_and(|expiry| self.out.clock().time >= expiry) {
            return self.reject_credential(&call);
        }
        if call.down & (1 << index) != 0 {
            self.out.note(Note::Failed(index));
            self.out.explain(Reason::Failed(operation_id(call.key), Obstacle::ServiceDown));
            return self.reply(&call, call.failure());
        }
        if let Some(entry) = self.entry(&call) {
            let is_new_enough = !service.has(Flag::Token) || entry.response.covers(&call.token);
            if !entry.expired && is_new_enough {
                self.out.note(Note::Hit(index));
                self.explain_cached(&call, entry.response);
                return self.reply(&call, entry.response);
            }
            if service.has(Flag::Fallback) {
                self.out.set_timer(
                    Timer::Fallback(call.key.client),
                    FALLBACK_TIMEOUT..=FALLBACK_TIMEOUT,
                );
            }
        }
        call.anonymous |= service.has(Flag::Anonymous);
        if service.has(Flag::Rekey) && !is_read(call.op) {
            call.key = self.generate_key(operation_id(call.key));
        }
        self.state.calls.push(call);
        if let Role::Store(store) = service.role {
            return self.execute(store, &call);
        }
        for callee in service.callees(call.op.key()) {
            self.enter(Call { path: call.path.child(*callee), ..call });
        }
    }

    /// Refuses a call whose credential has expired. The outcome of a write is unknown instead, if an
    /// earlier attempt may have reached a store.
    fn reject_credential(&mut self, call: &Call) {
        let (id, mut response) = (operation_id(call.key), call.failure());
        self.out.note(Note::Failed(call.service()));
        self.out.explain(Reason::Failed(id, Obstacle::CredentialExpired));
        if !self.state.stores().any(|it| it.raft().may_have_admitted(idempotency_key(id, 0))) {
            response.outcome = Outcome::Refused;
        }
        self.reply(call, response);
    }

    /// Reports that a cache answers a read.
    fn explain_cached(&mut self, call: &Call, response: Response) {
        if let Some(value) = response.value() {
            self.out.explain(Reason::Read(operation_id(call.key), value, Source::Cache));
        }
    }

    /// Returns the cache entry for a read, even if it has expired.
    fn entry(&self, call: &Call) -> Option<Entry> {
        self.state.entry((call.service(), call.op.key())).filter(|_| is_read(call.op))
    }

    /// Generates a new idempotency key. An operation that has used all of its keys repeats the
    /// last.
    fn generate_key(&mut self, id: OpId) -> OpId {
        let generated_keys = &mut self.state.generated_keys;
        generated_keys.resize(generated_keys.len().max(id.client.index() + 1), 0);
        let last = &mut generated_keys[id.client.index()];
        let lowest = idempotency_key(id, 1).number;
        let highest = idempotency_key(id, KEYS - 1).number;
        *last = (*last + 1).max(lowest).min(highest);
        let key = OpId { number: *last, ..id };
        debug_assert_eq!(operation_id(key), id, "a key names its operation");
        key
    }

    fn execute(&mut self, store: u8, call: &Call) {
        let index = usize::from(store);
        debug_assert!(self.service(call).calls.is_empty(), "a store has no callees");
        if call.anonymous {
            self.state.anonymous.get_or_insert(operation_id(call.key));
        }
        if self.service(call).has(Flag::Token) && !is_read(call.op) {
            // The store's data now depends on everything that this writer has seen.
            self.state.stores[index].causes.merge(call.token.shared());
        }
        let honors_token =
            matches!(self.server.stores[index].level, Level::Causal | Level::Snapshot(_));
        let mut store_token =
            if honors_token { call.token.0[index] } else { SessionToken::default() };
        if self.service(call).is_read_atomic {
            store_token = store_token.for_key(call.op.key());
        }
        self.step_store(store, ServerEvent::Request(call.key, call.op, store_token));
    }

    /// Passes an event to a store, and replies to the calls that the store has answered.
    pub(super) fn step_store(&mut self, store: u8, event: ServerEvent<Levels>) {
        let index = usize::from(store);
        let levels = &self.server.stores[index];
        let StoreReplica { state, causes } = &mut self.state.stores[index];
        // An outcome from the leader has the leader's log position, which may be ahead of this one.
        let relayed = match event {
            ServerEvent::Peer(_, levels::PeerMessage::Outcome(key, _, position)) => {
                Some((key, position))
            }
            _ => None,
        };
        let mut adapter = EffectsAdapter {
            services: self.server,
            out: self.out,
            store,
            causes: *causes,
            responses: Vec::new(),
        };
        levels.step(self.me, state, event, &mut adapter);
        let local_position = levels.position(state);
        let mut token = *causes;
        for (key, outcome, store_token) in adapter.responses {
            // At some levels the store returns an empty token, but caches still need the position.
            let position = match relayed {
                Some((relayed_key, leader_position)) if relayed_key == key => leader_position,
                _ => local_position,
            };
            token.0[index] = if store_token == SessionToken::default() {
                SessionToken::at(position)
            } else {
                store_token
            };
            let is_answered = |context: &Self, call: &Call| {
                call.key == key && context.service(call).role == Role::Store(store)
            };
            while let Some(call) = self.take_call(&is_answered) {
                let mut token = token;
                if self.service(&call).is_read_atomic {
                    token.0[index] = token.0[index].restricted_to(call.op.key());
                }
                self.reply(&call, Response { outcome, token, store });
            }
        }
    }

    /// Returns a response to the caller, which passes on the first success or the last failure.
    fn reply(&mut self, call: &Call, response: Response) {
        if call.caller().is_none() {
            return self.out.respond(operation_id(call.key), response.outcome, response.token);
        }
        let Some(mut caller) = self.take_call(&|_, other| other.is_parent_of(call)) else {
            // The caller has already replied, for example with another callee's response.
            return;
        };
        debug_assert_eq!(caller.op, call.op, "a client has one request at a time");
        if matches!(response.outcome, Outcome::Written | Outcome::Read(..)) {
            self.fill_cache(&caller, response);
            return self.reply(&caller, response);
        }
        caller.failed_callees += 1;
        match self.service(&caller).callees(call.op.key()).len() {
            1 => self.fail(&caller, response),
            callees if callees == usize::from(caller.failed_callees) => {
                self.fail(&caller, caller.failure());
            }
            // Another callee may still succeed.
            _ => self.state.calls.push(caller),
        }
    }

    /// Returns the cached response that may replace a failure, even if it has expired.
    fn fallback(&self, call: &Call) -> Option<Response> {
        Some(self.entry(call).filter(|_| self.service(call).has(Flag::Fallback))?.response)
    }

    fn fail(&mut self, call: &Call, failure: Response) {
        debug_assert!(matches!(failure.outcome, Outcome::Refused | Outcome::Unknown));
        let fallback = self.fallback(call);
        if let Some(cached) = fallback {
            self.out.note(Note::Degraded(call.service()));
            self.explain_cached(call, cached);
        }
        self.reply(call, fallback.unwrap_or(failure));
    }

    pub(super) fn on_fallback_timeout(&mut self, client: NodeId) {
        let has_fallback = |context: &Self, call: &Call| {
            call.key.client == client && context.fallback(call).is_some()
        };
        if let Some(call) = self.take_call(&has_fallback) {
            self.fail(&call, call.failure());
        }
    }

    /// Stores a successful response in a cache.
    fn fill_cache(&mut self, call: &Call, mut response: Response) {
        let service = self.service(call);
        let Role::Cache(ttl) = service.role else { return };
        if let Op::Write(_, value) = call.op {
            // A cache that checks tokens needs a position at which the value was current. The
            // acknowledgement's position may already be past a later write.
            if !self.server.writes_through || service.has(Flag::Token) {
                return;
            }
            response.outcome = Outcome::Read(value, 1);
        }
        debug_assert!(response.value().is_some(), "failures are not cached");
        response.token = response.token.shared();
        let cache_key = (call.service(), call.op.key());
        let entry = Entry { cache_key, response, expired: ttl == Time::ZERO };
        match self.state.entries.iter_mut().find(|old| old.cache_key == cache_key) {
            Some(old) => *old = entry,
            None => self.state.entries.push(entry),
        }
        self.out.set_timer(Timer::Expire(call.service(), call.op.key()), ttl..=ttl);
    }
}

/// The adapter for a store's effects. It collects the responses for the services that called the
/// store.
pub(super) struct EffectsAdapter<'a, 'b> {
    pub out: &'a mut (dyn ServerEffects<Services> + 'b),
    pub services: &'a Services,
    pub store: u8,
    pub causes: Token,
    pub responses: Vec<(OpId, Outcome, SessionToken)>,
}

impl ServerEffects<Levels> for EffectsAdapter<'_, '_> {
    fn send(&mut self, to: NodeId, msg: levels::PeerMessage) {
        self.out.send(to, PeerMessage { store: self.store, msg, causes: self.causes });
    }

    fn respond(&mut self, id: OpId, outcome: Outcome, store_token: SessionToken) {
        self.responses.push((id, outcome, store_token));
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

    /// Replaces idempotency keys with operation ids. A reason does not name its store, so those
    /// about a replica's data are dropped if a server has several replicas.
    fn explain(&mut self, reason: Reason) {
        self.out.explain(match reason {
            Reason::Failed(key, obstacle) => Reason::Failed(operation_id(key), obstacle),
            Reason::NeedsVotes(_) | Reason::LogBehind(_) | Reason::NoQuorum(_)
                if self.store == 0 =>
            {
                reason
            }
            _ if self.services.stores.len() > 1 => return,
            Reason::Read(key, value, source) => Reason::Read(operation_id(key), value, source),
            Reason::Executed(key, index) => Reason::Executed(operation_id(key), index),
            Reason::Committed(key, holders) => Reason::Committed(operation_id(key), holders),
            other => other,
        });
    }
}
