//! A *replay*: a run that is simulated again, to record what a leaf of the tree draws.
//!
//! A run with steady traffic logs no messages. A replay logs those of the followed requests, and
//! records the replicas' states, so that a leaf can rest on one moment while the playhead moves on.

use super::followed::is_read;
use super::leaf_runs::message_target;
use super::requests::{Phases, Request};
use figure::KeyMessage;
use machine::{NodeId, NodeSet, Time};
use protocols::store::client::{ClientNote, Op, OpId, Outcome, Value};
use sim::{Setup, World};
use store_kit::cluster::{
    ClientOperation, Cluster, HistoryAnalysis, LoggedMessage, Purpose, Record, RecordWriter, Role,
    SHOWN_KEY,
};
use store_kit::setups::ProductStore;

/// The largest number of events in a replay. Later requests are not drawn.
const EVENTS_MAX: u64 = 100_000;

/// The simulator's configuration of a run.
pub type RunSetup = Setup<Cluster<ProductStore>>;

/// A followed request with its messages.
pub struct Exchange {
    /// The request.
    pub request: ClientOperation,
    /// The time at which the client was told to start it. A busy client starts it later.
    pub due: Time,
    /// The replica to which the client sent it.
    pub home: NodeId,
    /// The messages that explain its outcome.
    pub messages: Vec<LoggedMessage>,
    /// The time by which the request and all of those messages have taken effect.
    pub end: Time,
}

impl Exchange {
    fn new(record: &Record, request: &ClientOperation, due: Time, tail: Time) -> Option<Self> {
        let mut messages: Vec<_> = record.request_messages(request).into_iter().copied().collect();
        if let (Op::Write(_, value), Some(ended)) = (request.op, request.ended) {
            // An asynchronous store sends its copies after its answer.
            for copy in record.messages.sent_during(ended, ended + tail / 2) {
                let is_same = |it: &LoggedMessage| (it.to, it.purpose) == (copy.to, copy.purpose);
                if copy.purpose == Purpose::Copy(value) && !messages.iter().any(is_same) {
                    messages.push(*copy);
                }
            }
        }
        let is_drawn = |it: &LoggedMessage| it.from != it.to && it.ended.is_some();
        let ends = messages.iter().filter_map(|it| it.ended);
        let end = ends.fold(request.ended.unwrap_or(Time::MAX), Time::max);
        messages.retain(is_drawn);
        let home = record.request(request, request.invoked).attempts().next()?.server;
        Some(Self { request: request.clone(), due, home, messages, end })
    }

    /// Returns the messages that the reader should follow. They are the copies of a write, and the
    /// chain of causes of a read's answer. Without those, they are the first few messages.
    pub fn key_messages(&self) -> Vec<&LoggedMessage> {
        let mut keys: Vec<&LoggedMessage> = Vec::new();
        if is_read(&self.request) {
            let answer = self.messages.iter().rfind(|it| it.to == self.request.id.client);
            let cause = |it: &&LoggedMessage| self.messages.iter().find(|c| Some(c.id) == it.cause);
            keys.extend(std::iter::successors(answer, cause));
            // A timeout interrupts the chain, usually because of a loss.
            if keys.last().is_some_and(|it| it.from != self.request.id.client) {
                keys.extend(self.messages.first());
                keys.extend(self.messages.iter().find(|it| it.loss.is_some()));
            }
        } else {
            keys.extend(self.messages.iter().filter(|it| matches!(it.purpose, Purpose::Copy(_))));
            // The fastest of many copies would slow the others to a crawl.
            let first = keys.iter().map(|it| it.ended).min().filter(|_| keys.len() > 2);
            keys.retain(|it| Some(it.ended) != first);
        }
        if keys.is_empty() { self.messages.iter().take(4).collect() } else { keys }
    }

    /// Returns the key messages for a cue, in the main run or in the control run with a number.
    pub fn emphasis(&self, control: Option<usize>) -> Vec<KeyMessage> {
        let messages = self.key_messages().into_iter().filter_map(|it| {
            let KeyMessage { sent, ended, .. } = it.key_message()?;
            let (target, ended) = (message_target(control, it.id), ended.min(self.end));
            (sent < ended).then_some(KeyMessage { target, sent, ended })
        });
        messages.collect()
    }
}

/// The record of a replay, with its checked requests.
#[derive(Default)]
pub struct Replay {
    /// The record, which includes the replicas' states.
    pub record: Record,
    /// The operations of all clients.
    pub operations: Vec<ClientOperation>,
    /// The finished operations, as a leaf counts them.
    pub requests: Vec<Request>,
    /// The followed requests, in time order.
    pub exchanges: Vec<Exchange>,
    /// The time up to which the replicas' states are known.
    pub end: Time,
}

impl Replay {
    /// Simulates a run that lasts until `end`. `followed` has the id and the start of each followed
    /// request, whose messages are logged until `tail` after its end. The replay stops after the
    /// last of them, but not before `stop`.
    pub fn new(setup: &RunSetup, followed: &[(OpId, Time)], [tail, stop, end]: [Time; 3]) -> Self {
        let servers = setup.machine.workload.servers;
        let store = setup.machine.server.clone();
        let mut writer =
            RecordWriter::new(store, NodeSet::first(servers.into())).with_shown_states();
        let mut world = World::new(setup, &mut writer);
        let mut step = |writer: &mut RecordWriter<ProductStore>, until| {
            let has_stepped = world.now() <= until
                && world.events() < EVENTS_MAX
                && world.next(setup, until, writer);
            if !has_stepped {
                writer.sample_states(&world);
            }
            has_stepped
        };
        for &(id, start) in followed {
            while step(&mut writer, start.saturating_sub(Time::us(1))) {}
            writer.logs_messages = true;
            let (mut until, mut seen) = (end, 0);
            while writer.logs_messages {
                for (at, note) in &writer.record.history[seen..] {
                    if matches!(note, ClientNote::Returned(returned, _) if *returned == id) {
                        until = end.min(*at + tail);
                    }
                }
                seen = writer.record.history.len();
                writer.logs_messages = step(&mut writer, until);
            }
        }
        while step(&mut writer, stop) {}
        let (record, is_whole) = (writer.record, world.events() < EVENTS_MAX);
        let mut analysis = HistoryAnalysis::new(servers.into());
        while analysis.work(&record, true) {}
        let operations = analysis.operations().to_vec();
        let exchanges = followed.iter().filter_map(|&(id, due)| {
            let request =
                operations.iter().find(|it| it.id == id && (it.ended.is_some() || is_whole));
            Exchange::new(&record, request?, due, tail)
        });
        let mut replay = Self {
            exchanges: exchanges.collect(),
            requests: Phases::of(&record).requests(&record, &operations),
            end: if is_whole { Time::MAX } else { world.now() },
            operations,
            record,
        };
        replay.await_commits(tail);
        replay
    }

    /// Extends each write until its replicas have applied it, but not into the next write.
    fn await_commits(&mut self, tail: Time) {
        for Exchange { request, end, .. } in &mut self.exchanges {
            let (Op::Write(_, value), Some(ended)) = (request.op, request.ended) else { continue };
            let next = self.operations.iter().find(|it| it.invoked > ended && !is_read(it));
            let limit = next.map_or(Time::MAX, |it| it.invoked).min(ended + tail);
            let mut holders = NodeSet::default();
            let changes = self.record.shown_states.iter();
            let firsts = changes.filter(|it| it.2.value == Some(value) && holders.insert(it.1));
            *end = firsts.map(|(at, ..)| limit.min(*at)).fold(*end, Time::max);
        }
    }

    /// Ends each write together with a stale read that overtakes its copies. The leaf then rests on
    /// the cause of that read.
    pub fn rest_on_stale_reads(&mut self) {
        for index in 1..self.exchanges.len() {
            if let [.., write, read] = &mut self.exchanges[..=index]
                && read.request.stale.is_some()
                && write.messages.iter().all(|it| it.loss.is_none())
                && write.request.answered_by(read.due)
            {
                write.end = write.end.min(read.end);
            }
        }
    }

    /// Returns true if a replica's delay in applying a write shows in an outcome: the write fails,
    /// or a followed read at that replica returns another value.
    pub fn delay_matters(&self, write: &Exchange, node: NodeId, value: Value) -> bool {
        let misses = |it: &Exchange| {
            let differs = matches!(it.request.outcome, Some(Outcome::Read(got, _)) if got != value);
            differs && it.home == node && (write.due..=write.end).contains(&it.due)
        };
        !write.request.answered_by(Time::MAX) || self.exchanges.iter().any(misses)
    }

    /// Returns the value of a write, if a replica has received but not yet applied it at a time.
    pub fn unapplied(&self, write: &Exchange, node: NodeId, time: Time) -> Option<Value> {
        let Op::Write(SHOWN_KEY, value) = write.request.op else { return None };
        let has_copy = write.messages.iter().any(|it| {
            let has_arrived = it.to == node && it.loss.is_none() && it.ended <= Some(time);
            it.purpose == Purpose::Copy(value)
                && (has_arrived || it.from == node && it.sent <= time)
        });
        let is_unchanged = self.value(node, time)? == self.value(node, write.due)?;
        (has_copy && is_unchanged).then_some(value)
    }

    /// Returns the value of a replica at a time, if it holds the shown key.
    pub fn value(&self, node: NodeId, time: Time) -> Option<Value> {
        self.record.shown_state(node, time).value
    }

    /// Returns true if a replica believes at a time that it is the leader.
    pub fn is_leader(&self, node: NodeId, time: Time) -> bool {
        self.record.shown_state(node, time).role == Role::Leader
    }

    /// Returns the followed request that was due at a time.
    pub fn exchange(&self, due: Time, client: NodeId) -> Option<&Exchange> {
        self.exchanges.iter().find(|it| (it.due, it.request.id.client) == (due, client))
    }
}
