//! Traces the reader's reads through a run, to find the messages that each of them waited for.
//!
//! While a read is pending, the tracer logs every message. Following their causes back from the
//! response gives the read's *journey*.

use super::diagram::{Store, StoreMsg};
use consistency::{OpStatus, RegisterOp};
use diagram_kit::record::{LoggedMessage, MessageLog};
use machine::{Machine, NodeId, Time};
use protocols::store::client::{
    ClientNote, Key, Note, Op, OpId, Outcome, Pace, Value, WireMessage,
};
use protocols::store::{levels, raft, register};
use sim::{Input, Intervention, Observer, SimEvent, World};
use store_kit::cluster::{Cluster, HistoryRecorder, MessageKind, ObservableStore, Run, text};

/// The largest number of events that are traced. Later reads have no journey.
pub const EVENTS_MAX: u64 = 40_000;

/// One message of a journey.
#[derive(Clone)]
pub struct Hop {
    /// The message's id in its run.
    pub id: u32,
    /// The sender.
    pub from: NodeId,
    /// The receiver.
    pub to: NodeId,
    /// The send time.
    pub sent: Time,
    /// The time of arrival, or of the loss halfway.
    pub ended: Time,
    /// The reason for which the message is lost, unless it arrives.
    pub loss: Option<sim::LossReason>,
    /// The written value with which the message answers a read.
    pub value: Option<Value>,
    /// True if the message requests, serves or answers the read.
    pub carries_read: bool,
    /// The kind of a message between replicas.
    pub kind: Option<MessageKind>,
    /// The message's label in the picture.
    pub label: String,
}

/// A write, as it relates to a later read.
#[derive(Clone, Copy)]
pub struct LastWrite {
    /// The written value.
    pub value: Value,
    /// The time from the start of the write to the end of the read.
    pub age: Time,
    /// True if the write was acknowledged before the read began.
    pub is_finished: bool,
}

/// One finished read.
#[derive(Clone)]
pub struct Journey {
    /// The read's id in its run.
    pub id: OpId,
    /// The key that was read.
    pub key: Key,
    /// The time of the request.
    pub invoked: Time,
    /// The time of the response, or of the timeout.
    pub ended: Time,
    /// The value that the read returned, unless it failed.
    pub value: Option<Value>,
    /// True if a replica refused the read.
    pub is_refused: bool,
    /// True if the client gave up before a response arrived.
    pub is_timed_out: bool,
    /// True if a later write than that of `value` had finished before the read began.
    pub is_stale: bool,
    /// The last write to the key that began before the read, unless it was refused.
    pub last_write: Option<LastWrite>,
    /// The messages that the response waited for, in time order. Without a response, they are the
    /// messages that carried the request.
    pub hops: Vec<Hop>,
    /// The lost messages of earlier attempts.
    pub lost: Vec<Hop>,
    /// The time that the client spent on attempts that timed out, and their number.
    pub timeouts: Option<(Time, usize)>,
}

impl Journey {
    /// Returns the time that the read took.
    pub fn latency(&self) -> Time {
        self.ended - self.invoked
    }

    /// Returns true if the messages reach from the request to the response, and thus explain all
    /// of the latency.
    pub fn is_complete(&self) -> bool {
        let is_request = |hop: &Hop| (hop.from, hop.sent) == (self.id.client, self.invoked);
        !self.is_timed_out && self.hops.first().is_some_and(is_request)
    }

    /// Returns each link on which round trips have finished by `now`, with their number and their
    /// mean duration. A message belongs to at most one round trip, so that the durations add up.
    pub fn round_trips(&self, now: Time) -> Vec<([NodeId; 2], u64, Time)> {
        let mut unanswered: Vec<&Hop> = Vec::new();
        let mut links: Vec<([NodeId; 2], u64, Time)> = Vec::new();
        for hop in self.hops.iter().filter(|hop| hop.ended <= now && hop.loss.is_none()) {
            let is_reverse = |earlier: &&Hop| (earlier.from, earlier.to) == (hop.to, hop.from);
            let Some(index) = unanswered.iter().rposition(is_reverse) else {
                unanswered.push(hop);
                continue;
            };
            let outbound = unanswered.remove(index);
            let time = hop.ended - hop.sent + (outbound.ended - outbound.sent);
            let ends = [hop.from.min(hop.to), hop.from.max(hop.to)];
            match links.iter_mut().find(|(other, ..)| *other == ends) {
                Some((_, count, total)) => (*count, *total) = (*count + 1, *total + time),
                None => links.push((ends, 1, time)),
            }
        }
        links.into_iter().map(|(ends, count, total)| (ends, count, total / count)).collect()
    }

    /// Returns the latency as a sum of milliseconds, such as `= 1 + 225 + 69`, if the read has
    /// ended by `now` and its round trips explain all of it.
    pub fn sum_of_round_trips(&self, now: Time) -> Option<String> {
        let rounded = |time: Time| (time.as_us() + 500) / 1_000;
        let trips = self.round_trips(now).into_iter().rev();
        let terms: Vec<u64> = trips.map(|(_, count, time)| count * rounded(time)).collect();
        let is_exact = self.ended <= now && terms.iter().sum::<u64>() == rounded(self.latency());
        (is_exact && terms.len() > 1 && !terms.contains(&0)).then(|| {
            format!("= {}", terms.iter().map(u64::to_string).collect::<Vec<_>>().join(" + "))
        })
    }

    /// Returns the same journey with its start moved to `start`.
    pub fn starting_at(&self, start: Time) -> Self {
        let moved = |time: Time| start + (time - self.invoked);
        let hop = |hop: &Hop| Hop { sent: moved(hop.sent), ended: moved(hop.ended), ..hop.clone() };
        let [hops, lost] = [&self.hops, &self.lost].map(|hops| hops.iter().map(hop).collect());
        Self { invoked: start, ended: moved(self.ended), hops, lost, ..*self }
    }
}

/// The traced part of a run.
#[derive(Default)]
pub struct Trace {
    /// The finished reads of one client, in time order.
    pub reads: Vec<Journey>,
    /// The times at which a crash, a pause or a partition began or ended.
    faults: Vec<Time>,
    /// The time at which the trace ends.
    pub end: Time,
}

impl Trace {
    /// Simulates `run` again, and traces the reads of `client`.
    pub fn of(run: &Run<Store>, client: NodeId) -> Self {
        let mut tracer = Tracer { client: Some(client), ..Tracer::default() };
        let is_request = |it: &&Input| matches!(it.intervention, Intervention::Command { node, .. } if node == client);
        // After a script's only request, the rest of the run is heartbeats.
        let has_one_request = run.setup().machine.workload.pace == Pace::Manual
            && run.setup().inputs.iter().filter(is_request).count() == 1;
        let is_done = |tracer: &Tracer| has_one_request && !tracer.trace.reads.is_empty();
        let mut world = World::new(run.setup(), &mut tracer);
        while !is_done(&tracer)
            && world.events() < EVENTS_MAX
            && world.next(run.setup(), run.end(), &mut tracer)
        {}
        tracer.mark_stale_reads(client);
        Self { end: if is_done(&tracer) { run.end() } else { world.now() }, ..tracer.trace }
    }

    /// Counts the faults that had begun or ended by the time `at`.
    pub fn faults_by(&self, at: Time) -> usize {
        self.faults.partition_point(|fault| *fault <= at)
    }

    /// Returns true if each message of a read would face the same faults if it began at `start`.
    pub fn can_move(&self, read: &Journey, start: Time) -> bool {
        let stays = |at: Time| self.faults_by(at) == self.faults_by(start + (at - read.invoked));
        stays(read.invoked)
            && start + read.latency() <= self.end
            && read.hops.iter().all(|hop| stays(hop.sent) && stays(hop.ended))
    }
}

/// Returns the value with which a message answers a read, if that value has been written.
fn reported_value(message: &<Cluster<Store> as Machine>::Msg) -> Option<Value> {
    const NEVER_WRITTEN: Value = 0;
    let value = match message {
        WireMessage::Response(_, Outcome::Read(value, _), _)
        | WireMessage::Peer(StoreMsg::Levels(
            levels::PeerMessage::Outcome(_, Outcome::Read(value, _), _)
            | levels::PeerMessage::Raft(raft::Message::Relay(_, Outcome::Read(value, _))),
        )) => *value,
        WireMessage::Peer(StoreMsg::Abd(register::PeerMessage::Answer { copy, .. })) => copy.value,
        _ => return None,
    };
    (value != NEVER_WRITTEN).then_some(value)
}

/// The reported value, the kind and the label of a [`Hop`].
type Content = (Option<Value>, Option<MessageKind>, String);

impl Hop {
    fn of(message: &LoggedMessage<Content>, read: OpId) -> Self {
        let LoggedMessage { id, from, to, sent, due: ended, loss, .. } = *message;
        let (value, kind, label) = message.purpose.clone();
        let loss = loss.or(message.expected_loss);
        let carries_read = message.operation == Some(read);
        Self { id, from, to, sent, ended, loss, value, carries_read, kind, label }
    }
}

/// An observer that records a [`Journey`] for each read of one client.
#[derive(Default)]
struct Tracer {
    /// The traced client. It is optional only so that the tracer can derive `Default`.
    client: Option<NodeId>,
    /// The read that the client is waiting for, with its key and its start.
    pending: Option<(OpId, Key, Time)>,
    messages: MessageLog<Content>,
    /// The id of the response to the pending read.
    response: Option<u32>,
    requests: HistoryRecorder,
    trace: Trace,
}

impl Tracer {
    fn on_note(&mut self, at: Time, note: ClientNote) {
        match note {
            ClientNote::Invoked(id, Op::Read(key)) if Some(id.client) == self.client => {
                (self.messages, self.response) = Default::default();
                self.pending = Some((id, key, at));
            }
            ClientNote::Returned(id, outcome) => {
                let Some((_, key, invoked)) = self.pending.take_if(|(read_id, ..)| *read_id == id)
                else {
                    return;
                };
                let value = if let Outcome::Read(value, _) = outcome { Some(value) } else { None };
                let hops = self.hops(id);
                let mut lost = self.carriers(id);
                lost.retain(|it| it.loss.is_some() && hops.first().is_some_and(|hop| it.sent < hop.sent));
                self.trace.reads.push(Journey {
                    id,
                    key,
                    invoked,
                    ended: at,
                    value,
                    is_refused: outcome == Outcome::Refused,
                    is_timed_out: self.response.is_none(),
                    is_stale: false,
                    last_write: self.last_write(key, invoked, at),
                    timeouts: self.timeouts(id, &hops),
                    hops,
                    lost,
                });
            }
            ClientNote::Invoked(..) => {}
        }
    }

    /// Returns the last write before a read of `key` that lasted from `invoked` to `ended`.
    fn last_write(&self, key: Key, invoked: Time, ended: Time) -> Option<LastWrite> {
        self.requests.history.ops().iter().rev().find_map(|op| {
            let RegisterOp::Write(value) = op.data else { return None };
            let is_finished = op.end == OpStatus::Ok && op.ended <= Some(invoked);
            (op.key == u32::from(key) && op.invoked < invoked && op.end != OpStatus::Failed)
                .then(|| LastWrite { value, age: ended - op.invoked, is_finished })
        })
    }

    /// Marks the stale reads of the finished trace.
    fn mark_stale_reads(&mut self, client: NodeId) {
        let (ops, reads) = (self.requests.history.ops(), &mut self.trace.reads);
        let stale = self.requests.stale_reads().into_iter().map(|stale| &ops[stale.read]);
        for op in stale.filter(|op| op.process == u32::from(client.0)) {
            if let Ok(index) = reads.binary_search_by_key(&op.invoked, |read| read.invoked) {
                reads[index].is_stale = true;
            }
        }
    }

    /// Returns the messages that have carried a read.
    fn carriers(&self, read: OpId) -> Vec<Hop> {
        let hops = self.messages.all().iter().filter(|it| it.operation == Some(read));
        hops.map(|it| Hop::of(it, read)).collect()
    }

    /// Returns the time before the attempt that was answered, and the number of earlier attempts.
    /// If `hops` does not lead back to a request, that attempt is the last one that had arrived.
    fn timeouts(&self, read: OpId, hops: &[Hop]) -> Option<(Time, usize)> {
        let mut attempts = self.carriers(read);
        attempts.retain(|it| it.from == read.client);
        let (first, response) = (hops.first()?, self.messages.get(self.response?)?);
        let index = attempts.iter().rposition(|it| match first.from == read.client {
            true => it.sent == first.sent,
            false => it.loss.is_none() && it.ended <= response.sent,
        })?;
        (index > 0).then(|| (attempts[index].sent - attempts[0].sent, index))
    }

    /// Returns a read's messages, by following the causes back from its response.
    fn hops(&self, read: OpId) -> Vec<Hop> {
        let Some(response) = self.response else { return self.carriers(read) };
        let log = &self.messages;
        let chain = std::iter::successors(log.get(response), |it| log.cause_of(it));
        let mut hops: Vec<Hop> = chain.map(|it| Hop::of(it, read)).collect();
        hops.reverse();
        hops
    }
}

impl Observer<Cluster<Store>> for Tracer {
    fn on_event(&mut self, at: Time, event: &SimEvent<'_, Cluster<Store>>) {
        self.requests.on_event(at, event);
        let pending = self.pending.map(|(id, ..)| id);
        self.messages.on_event(at, event, |flight| {
            let message = pending.and(Some(&flight.msg))?;
            let kind = match message {
                WireMessage::Peer(message) => Some(Store::message_kind(message)),
                _ => None,
            };
            let content = (reported_value(message), kind, text::message_label::<Store>(message));
            Some((text::operation::<Store>(message), content))
        });
        match event {
            SimEvent::Noted(_, Note::Client(note)) => self.on_note(at, *note),
            SimEvent::Arrived(flight) => {
                if matches!(flight.msg, WireMessage::Response(id, ..) if Some(id) == pending) {
                    self.response = Some(flight.id.0);
                }
            }
            SimEvent::Crashed(_)
            | SimEvent::Restarted(..)
            | SimEvent::Paused(_)
            | SimEvent::Resumed(_)
            | SimEvent::HoldChanged { .. }
            | SimEvent::ConnectivityChanged(_) => self.trace.faults.push(at),
            _ => {}
        }
    }
}
