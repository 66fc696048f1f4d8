//! The client's event handlers, which issue operations one at a time and retry them.

use super::{
    ClientNote, ClientState, ClientTimer, Note, Op, OpId, Outcome, Pace, PendingOp, QUEUE_MAX,
    Server, Session, System, Timer, Value, WireMessage, Workload,
};
use machine::command::Request;
use machine::{Effects, Event, NodeId, Ratio, Time};

type State<S> = ClientState<<S as Server>::Session>;

/// The share of reads as a fraction: `reads` out of `choices` equally likely choices.
struct ReadOdds {
    reads: u32,
    choices: u32,
}

impl Workload {
    /// Returns the read share in lowest terms, because fewer choices mean fewer branches for the
    /// model checker.
    fn read_odds(&self) -> ReadOdds {
        // Euclid's algorithm.
        let (mut gcd, mut remainder) = (Ratio::ONE.as_ppm(), self.read_share.as_ppm());
        while remainder > 0 {
            (gcd, remainder) = (remainder, gcd % remainder);
        }
        ReadOdds { reads: self.read_share.as_ppm() / gcd, choices: Ratio::ONE.as_ppm() / gcd }
    }

    /// Returns the value that operation `id` writes if it is a write. Values are small, unique
    /// across all clients, and never 0.
    fn write_value(&self, id: OpId) -> Value {
        let client = u32::from(id.client.0.saturating_sub(self.servers));
        // The writes in `ordered_writes` get the first values. The clients take turns for the rest.
        let turn = (id.number - 1) * u32::from(self.clients.max(1)) + client;
        let unlisted_rank = self.ordered_writes.len() as Value + turn;
        let listed_rank = self.ordered_writes.iter().position(|write| *write == id);
        listed_rank.map_or(unlisted_rank, |rank| rank as Value) + 1
    }
}

impl<S: Server> System<S> {
    pub(super) fn boot_client(
        &self,
        (number, session): (u32, S::Session),
        out: &mut Effects<Self>,
    ) -> State<S> {
        self.schedule_next(self.workload.begin, out);
        ClientState { number, session, ..ClientState::default() }
    }

    /// Sets the timer for the next operation, adding `delay` to the workload's usual wait.
    fn schedule_next(&self, delay: Time, out: &mut Effects<Self>) {
        let after = match &self.workload.pace {
            Pace::Closed { think } => think.clone(),
            Pace::Rate { interval } => {
                let half = interval.as_us() / 2;
                Time::us(half)..=Time::us(interval.as_us().saturating_add(half))
            }
            Pace::Manual => return,
        };
        let after = delay + *after.start()..=delay + *after.end();
        out.set_timer(Timer::Client(ClientTimer::Next), after);
    }

    pub(super) fn step_client(
        &self,
        me: NodeId,
        state: &mut State<S>,
        event: Event<Self>,
        out: &mut Effects<Self>,
    ) {
        let keys = u32::from(self.workload.keys.max(1));
        match event {
            Event::Message { msg: WireMessage::Response(id, outcome, session), .. } => {
                self.handle_response(state, (id, outcome, session), out);
            }
            Event::Timeout(Timer::Client(ClientTimer::Next)) => {
                if matches!(self.workload.pace, Pace::Rate { .. }) {
                    self.schedule_next(Time::ZERO, out);
                }
                if state.pending.is_none() {
                    // One draw selects the kind of operation and the key. It returns as `Chosen`.
                    out.choose(self.workload.read_odds().choices * keys);
                }
            }
            Event::Timeout(Timer::Client(ClientTimer::Timeout)) => {
                self.handle_timeout(me, state, out);
            }
            Event::Chosen(choice) => {
                let (kind_choice, key) = (choice / keys, (choice % keys) as u8);
                let is_write = kind_choice >= self.workload.read_odds().reads;
                self.invoke(me, state, Request { key, is_write, server: None }.code(), out);
            }
            Event::Command(code) => self.invoke(me, state, code, out),
            Event::Message { .. } | Event::Timeout(Timer::Server(_)) => {}
        }
    }

    /// Starts the [`Request`] with this code, or queues it if the client is busy.
    fn invoke(&self, me: NodeId, state: &mut State<S>, code: u32, out: &mut Effects<Self>) {
        if state.pending.is_some() {
            if state.queue.len() < QUEUE_MAX {
                state.queue.push(code);
                debug_assert!(state.queue.len() <= QUEUE_MAX);
            }
            return;
        }
        state.number += 1;
        let id = OpId { client: me, number: state.number };
        let Request { key, is_write, server } = Request::from_code(code);
        let op = if !is_write {
            Op::Read(key)
        } else if self.workload.increasing_values {
            Op::Write(key, out.next_serial())
        } else {
            Op::Write(key, self.workload.write_value(id))
        };
        out.note(Note::Client(ClientNote::Invoked(id, op)));
        self.send_attempt(id, state, PendingOp { op, attempt: 0, server }, out);
    }

    fn send_attempt(
        &self,
        id: OpId,
        state: &mut State<S>,
        pending: PendingOp,
        out: &mut Effects<Self>,
    ) {
        let Workload { attempts, timeout, .. } = self.workload;
        debug_assert!(pending.attempt < attempts.max(1), "too many attempts");
        state.pending = Some(pending);
        let usual = || self.server.route(self.workload.home(id.client), id);
        let server = pending.server.unwrap_or_else(usual);
        out.send(server, WireMessage::Request(id, pending.op, state.session.clone()));
        out.set_timer(Timer::Client(ClientTimer::Timeout), timeout..=timeout);
    }

    fn handle_response(
        &self,
        state: &mut State<S>,
        (id, outcome, session): (OpId, Outcome, S::Session),
        out: &mut Effects<Self>,
    ) {
        let Some(pending) = state.pending else { return };
        if id.number != state.number {
            return;
        }
        state.session.merge(session);
        out.cancel_timer(Timer::Client(ClientTimer::Timeout));
        // The refusal of a retry is inconclusive, because an earlier attempt may still be executed.
        let is_conclusive = outcome != Outcome::Refused || pending.attempt == 0;
        self.complete(id, state, if is_conclusive { outcome } else { Outcome::Unknown }, out);
    }

    fn handle_timeout(&self, me: NodeId, state: &mut State<S>, out: &mut Effects<Self>) {
        let Some(pending) = state.pending else { return };
        let id = OpId { client: me, number: state.number };
        let attempt = pending.attempt + 1;
        if attempt < self.workload.attempts {
            self.send_attempt(id, state, PendingOp { attempt, ..pending }, out);
        } else {
            self.complete(id, state, Outcome::Unknown, out);
        }
    }

    fn complete(&self, id: OpId, state: &mut State<S>, outcome: Outcome, out: &mut Effects<Self>) {
        out.note(Note::Client(ClientNote::Returned(id, outcome)));
        debug_assert!(state.pending.is_some(), "{id} returns once");
        state.pending = None;
        if !state.queue.is_empty() {
            let code = state.queue.remove(0);
            self.invoke(id.client, state, code, out);
        } else if matches!(self.workload.pace, Pace::Closed { .. }) {
            self.schedule_next(Time::ZERO, out);
        }
    }
}
