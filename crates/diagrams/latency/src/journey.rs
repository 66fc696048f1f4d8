//! Finds the reader's reads in the record of a run, with the messages that each of them waited for.
//!
//! Following the causes of the messages back from a response gives the read's *journey*.

use super::diagram::Store;
use consistency::{OpStatus, RegisterOp};
use machine::{NodeId, NodeSet, Time};
use protocols::store::client::{ClientNote, Key, Op, OpId, Outcome, Pace, Value};
use sim::{Input, Intervention, World};
use store_kit::cluster::{HistoryRecorder, LoggedMessage, Purpose, Record, RecordWriter, Run};

/// The largest number of events that are recorded. Later reads have no journey.
pub const EVENTS_MAX: u64 = 40_000;

/// The way in which a written value has reached the replica that answers a read.
#[derive(Clone, Copy)]
pub enum Arrival {
    /// That replica has made the write.
    Written,
    /// A message has carried the value, and the replica answered this long after the client sent
    /// the first attempt of the write that reached a server.
    Carried(Time),
}

/// A write, as it relates to a later read.
#[derive(Clone, Copy)]
pub struct LastWrite {
    /// The written value.
    pub value: Value,
    /// The value's way to the answering replica, if the logged messages show it.
    pub arrival: Option<Arrival>,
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
    pub hops: Vec<LoggedMessage>,
    /// The lost messages of earlier attempts.
    pub lost: Vec<LoggedMessage>,
    /// The time that the client spent on attempts that timed out, and their number.
    pub timeouts: Option<(Time, usize)>,
    /// The number of times that the client sent the read again.
    pub retries: usize,
}

impl Journey {
    /// Returns the time that the read took.
    pub fn latency(&self) -> Time {
        self.ended - self.invoked
    }

    /// Returns true if the messages reach from the request to the response, and thus explain all
    /// of the latency.
    pub fn is_complete(&self) -> bool {
        let is_request =
            |hop: &LoggedMessage| (hop.from, hop.sent) == (self.id.client, self.invoked);
        !self.is_timed_out && self.hops.first().is_some_and(is_request)
    }

    /// Returns true if a replica forwards the read with this message.
    pub fn is_forwarded_by(&self, hop: &LoggedMessage) -> bool {
        (hop.operation, hop.purpose) == (Some(self.id), Purpose::Query)
            && hop.from != self.id.client
    }

    /// Returns each link on which round trips have finished by `now`, with their number and their
    /// mean duration. A message belongs to at most one round trip, so that the durations add up.
    pub fn round_trips(&self, now: Time) -> Vec<([NodeId; 2], u64, Time)> {
        let mut unanswered: Vec<&LoggedMessage> = Vec::new();
        let mut links: Vec<([NodeId; 2], u64, Time)> = Vec::new();
        for hop in self.hops.iter().filter(|hop| hop.due <= now && hop.loss.is_none()) {
            let is_reverse =
                |earlier: &&LoggedMessage| (earlier.from, earlier.to) == (hop.to, hop.from);
            let Some(index) = unanswered.iter().rposition(is_reverse) else {
                unanswered.push(hop);
                continue;
            };
            let outbound = unanswered.remove(index);
            let time = hop.due - hop.sent + (outbound.due - outbound.sent);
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
        let hop = |hop: &LoggedMessage| LoggedMessage {
            sent: moved(hop.sent),
            ended: hop.ended.map(moved),
            due: moved(hop.due),
            ..*hop
        };
        let [hops, lost] = [&self.hops, &self.lost].map(|hops| hops.iter().map(hop).collect());
        Self { invoked: start, ended: moved(self.ended), hops, lost, ..*self }
    }
}

/// The reads of one client in the recorded part of a run.
pub struct Journeys {
    /// The finished reads, in time order.
    pub reads: Vec<Journey>,
    /// The times at which a crash, a pause or a partition began or ended.
    faults: Vec<Time>,
    /// The time at which the record ends.
    pub end: Time,
}

impl Journeys {
    /// Records `run` with all its messages, and finds the reads of `client`.
    pub fn of(run: &Run<Store>, client: NodeId) -> Self {
        let (setup, system) = (run.setup(), &run.setup().machine);
        let servers = NodeSet::first(system.workload.servers.into());
        let mut writer = RecordWriter::of_messages(system.server.clone(), servers);
        let is_request = |it: &&Input| matches!(it.intervention, Intervention::Command { node, .. } if node == client);
        // After a script's only request, the rest of the run is heartbeats.
        let has_one_request = system.workload.pace == Pace::Manual
            && setup.inputs.iter().filter(is_request).count() == 1;
        let is_done = |record: &Record| {
            has_one_request
                && matches!(record.history.last(), Some((_, ClientNote::Returned(id, _))) if id.client == client)
        };
        let mut world = World::new(setup, &mut writer);
        while !is_done(&writer.record)
            && world.events() < EVENTS_MAX
            && world.next(setup, run.end(), &mut writer)
        {}
        let record = &writer.record;
        let faults = record.events.iter().filter(|it| it.kind.note().is_none());
        Self {
            reads: reads(record, client),
            faults: faults.map(|it| it.at).collect(),
            end: if is_done(record) { run.end() } else { world.now() },
        }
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
            && read.hops.iter().all(|hop| stays(hop.sent) && stays(hop.due))
    }
}

/// Returns the finished reads of a client.
fn reads(record: &Record, client: NodeId) -> Vec<Journey> {
    let history = HistoryRecorder::of(record);
    let (mut reads, mut pending) = (Vec::new(), None);
    for &(at, note) in &record.history {
        match note {
            ClientNote::Invoked(id, Op::Read(key)) if id.client == client => {
                pending = Some((id, key, at));
            }
            ClientNote::Returned(id, outcome) => {
                let read = pending.take_if(|(read, ..)| *read == id);
                reads.extend(read.map(|read| journey(record, &history, read, (at, outcome))));
            }
            ClientNote::Invoked(..) => {}
        }
    }
    let stale = history.stale_reads().into_iter().map(|it| &history.history.ops()[it.read]);
    for op in stale.filter(|op| op.process == u32::from(client.0)) {
        if let Ok(index) = reads.binary_search_by_key(&op.invoked, |read| read.invoked) {
            reads[index].is_stale = true;
        }
    }
    reads
}

/// Returns the journey of a read, which is not marked as stale yet.
fn journey(
    record: &Record,
    history: &HistoryRecorder,
    (id, key, invoked): (OpId, Key, Time),
    (ended, outcome): (Time, Outcome),
) -> Journey {
    let log = &record.messages;
    let carriers = || log.sent_during(invoked, ended).iter().filter(|it| it.operation == Some(id));
    let response = carriers().find(|it| it.to == id.client && it.arrival() == Some(ended));
    let chain = std::iter::successors(response, |it| log.cause_of(it));
    let chain = chain.take_while(|it| it.sent >= invoked);
    let hop = |it: &LoggedMessage| LoggedMessage { loss: it.loss.or(it.expected_loss), ..*it };
    let mut hops: Vec<_> = chain.map(hop).collect();
    hops.reverse();
    if response.is_none() {
        hops.extend(carriers().map(hop));
    }
    let start = hops.first().map_or(invoked, |it| it.sent);
    // If the chain does not lead back to a request, the answered attempt is the last that had arrived.
    let is_answered = |it: &LoggedMessage| match hops[0].from == id.client {
        true => it.sent == start,
        false => it.arrival().zip(response).is_some_and(|(at, response)| at <= response.sent),
    };
    let requests: Vec<_> = carriers().filter(|it| it.from == id.client).collect();
    let answered = response.and_then(|_| requests.iter().rposition(|it| is_answered(it)));
    let last_write = history.history.ops().iter().rev().find_map(|op| {
        let RegisterOp::Write(value) = op.data else { return None };
        let is_finished = op.end == OpStatus::Ok && op.ended <= Some(invoked);
        (op.key == u32::from(key) && op.invoked < invoked && op.end != OpStatus::Failed).then(
            || LastWrite { value, arrival: arrival(record, &hops, value, op.invoked), is_finished },
        )
    });
    Journey {
        id,
        key,
        invoked,
        ended,
        value: if let Outcome::Read(value, _) = outcome { Some(value) } else { None },
        is_refused: outcome == Outcome::Refused,
        is_timed_out: response.is_none(),
        is_stale: false,
        last_write,
        lost: carriers().map(hop).filter(|it| it.loss.is_some() && it.sent < start).collect(),
        timeouts: answered.filter(|it| *it > 0).map(|it| (requests[it].sent - invoked, it)),
        retries: record.requests.attempts(id, invoked, ended).count().saturating_sub(1),
        hops,
    }
}

/// Returns how a value, whose write began at `written`, reached the replica that first returns it in
/// `hops`.
fn arrival(
    record: &Record,
    hops: &[LoggedMessage],
    value: Value,
    written: Time,
) -> Option<Arrival> {
    let answer = hops.iter().find(
        |it| matches!(it.purpose, Purpose::Response(Outcome::Read(read, _)) if read == value),
    )?;
    let sent = record.messages.sent_during(written, answer.sent);
    let mut copies = sent.iter().filter(
        |it| matches!(it.purpose, Purpose::Copy(copy) | Purpose::Repair(copy) if copy == value),
    );
    if copies.clone().next()?.from == answer.from {
        return Some(Arrival::Written);
    }
    let attempt = sent.iter().find(|it| {
        it.operation.is_some_and(|id| id.client == it.from)
            && it.purpose.value() == Some(value)
            && it.arrival().is_some()
    })?;
    copies
        .any(|it| it.to == answer.from && it.arrival().is_some_and(|at| at <= answer.sent))
        .then(|| Arrival::Carried(answer.sent - attempt.sent))
}
