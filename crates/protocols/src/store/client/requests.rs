//! The client's event handlers, which issue operations one at a time and retry them.

use super::{
    ClientNote, ClientState, ClientTimer, Key, Note, Op, OpId, Outcome, Pace, PendingOp, QUEUE_MAX,
    Server, Session, System, Timer, Value, WireMessage, Workload,
};
use machine::{Effects, Event, NodeId, Ratio, Time};

type State<S> = ClientState<<S as Server>::Session>;

impl Workload {
    /// In how many equally likely ways the share of reads can be drawn, and how many are reads:
    /// as few as possible, since an explorer tries them all.
    fn ways(&self) -> (u32, u32) {
        let (mut a, mut b) = (Ratio::ONE.as_ppm(), self.read_share.as_ppm());
        while b > 0 {
            (a, b) = (b, a % b);
        }
        (Ratio::ONE.as_ppm() / a, self.read_share.as_ppm() / a)
    }

    /// The value of a client's operation `id` if it is a write: no client writes it twice, it is small,
    /// and never 0.
    fn fresh(&self, id: OpId) -> Value {
        let client = u32::from(id.client.0.saturating_sub(self.servers));
        let unlisted = (id.number - 1) * u32::from(self.clients.max(1)) + client;
        let listed = self.ordered_writes.iter().position(|write| *write == id);
        listed.map_or(self.ordered_writes.len() as Value + unlisted, |index| index as Value) + 1
    }
}

impl<S: Server> System<S> {
    pub(super) fn boot_client(
        &self,
        (number, seen): (u32, S::Session),
        out: &mut Effects<Self>,
    ) -> State<S> {
        self.wait(self.workload.begin, out);
        ClientState { number, seen, ..ClientState::default() }
    }

    /// Sets the timer for the next operation, not before `from` has passed.
    fn wait(&self, from: Time, out: &mut Effects<Self>) {
        let after = match &self.workload.pace {
            Pace::Closed { think } => think.clone(),
            Pace::Rate { interval } => {
                let half = interval.as_us() / 2;
                Time::us(half)..=Time::us(interval.as_us().saturating_add(half))
            }
            Pace::Manual => return,
        };
        let after = from + *after.start()..=from + *after.end();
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
            Event::Message { msg: WireMessage::Response(id, outcome, seen), .. } => {
                self.answered(state, (id, outcome, seen), out);
            }
            Event::Timeout(Timer::Client(ClientTimer::Next)) => {
                if matches!(self.workload.pace, Pace::Rate { .. }) {
                    self.wait(Time::ZERO, out);
                }
                if state.pending.is_none() {
                    out.choose(self.workload.ways().0 * keys);
                }
            }
            Event::Timeout(Timer::Client(ClientTimer::Patience)) => self.unanswered(me, state, out),
            Event::Chosen(pick) => {
                let (write, key) = (pick / keys >= self.workload.ways().1, pick % keys);
                self.ask(me, state, key * 2 + u32::from(write), out);
            }
            Event::Command(code) => self.ask(me, state, code, out),
            Event::Message { .. } | Event::Timeout(Timer::Server(_)) => {}
        }
    }

    /// Begins the operation `code`, or keeps it for later: `2k` reads key `k`, `2k + 1` writes it.
    fn ask(&self, me: NodeId, state: &mut State<S>, code: u32, out: &mut Effects<Self>) {
        if state.pending.is_some() {
            if state.queue.len() < QUEUE_MAX {
                state.queue.push(code);
                debug_assert!(state.queue.len() <= QUEUE_MAX);
            }
            return;
        }
        state.number += 1;
        let (id, key) = (OpId { client: me, number: state.number }, (code / 2) as Key);
        let op = if code.is_multiple_of(2) {
            Op::Read(key)
        } else {
            Op::Write(key, self.workload.fresh(id))
        };
        out.note(Note::Client(ClientNote::Invoked(id, op)));
        self.send(id, state, PendingOp { op, attempt: 0 }, out);
    }

    fn send(&self, id: OpId, state: &mut State<S>, pending: PendingOp, out: &mut Effects<Self>) {
        let Workload { attempts, timeout, .. } = self.workload;
        debug_assert!(pending.attempt < attempts.max(1), "attempts have a limit");
        state.pending = Some(pending);
        let server = self.server.route(self.workload.home(id.client), id);
        out.send(server, WireMessage::Request(id, pending.op, state.seen.clone()));
        out.set_timer(Timer::Client(ClientTimer::Patience), timeout..=timeout);
    }

    fn answered(
        &self,
        state: &mut State<S>,
        (id, outcome, seen): (OpId, Outcome, S::Session),
        out: &mut Effects<Self>,
    ) {
        let Some(pending) = state.pending else { return };
        if id.number != state.number {
            return;
        }
        state.seen.merge(seen);
        out.cancel_timer(Timer::Client(ClientTimer::Patience));
        // An earlier attempt may still be executed: of that a refusal of this one says nothing.
        let trusted = outcome != Outcome::Refused || pending.attempt == 0;
        self.end(id, state, if trusted { outcome } else { Outcome::Unknown }, out);
    }

    fn unanswered(&self, me: NodeId, state: &mut State<S>, out: &mut Effects<Self>) {
        let Some(pending) = state.pending else { return };
        let id = OpId { client: me, number: state.number };
        let attempt = pending.attempt + 1;
        if attempt < self.workload.attempts {
            self.send(id, state, PendingOp { attempt, ..pending }, out);
        } else {
            self.end(id, state, Outcome::Unknown, out);
        }
    }

    fn end(&self, id: OpId, state: &mut State<S>, outcome: Outcome, out: &mut Effects<Self>) {
        out.note(Note::Client(ClientNote::Returned(id, outcome)));
        debug_assert!(state.pending.is_some(), "{id} returns once");
        state.pending = None;
        if !state.queue.is_empty() {
            let code = state.queue.remove(0);
            self.ask(id.client, state, code, out);
        } else if matches!(self.workload.pace, Pace::Closed { .. }) {
            self.wait(Time::ZERO, out);
        }
    }
}
