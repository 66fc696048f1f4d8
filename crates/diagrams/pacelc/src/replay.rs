//! A *replay*: a run that is simulated again, to record what a leaf of the tree draws.
//!
//! A run with steady traffic logs no messages. A replay logs those of the followed requests, and
//! samples the replicas' states, so that a leaf can rest on one moment while the playhead moves on.

use super::followed::is_read;
use super::requests::{Phases, Request};
use machine::{NodeId, NodeSet, Time};
use protocols::store::client::{ClientNote, Op, OpId, Outcome, Value};
use sim::{BlockedLinks, Observer, Setup, SimEvent, World};
use store_kit::cluster::{
    self, ClientOperation, Cluster, HistoryAnalysis, LoggedMessage, ObservableStore, Purpose,
    Record, RecordWriter, Role, SHOWN_KEY,
};
use store_kit::setups::ProductStore;

/// The largest number of events in a replay. Later requests are not drawn.
const EVENTS_MAX: u64 = 100_000;
/// The number of events between two samples while no followed request is in progress.
const SAMPLE_EVENTS: u64 = 32;
/// The number of events at the start of a run that are all sampled, which covers a short run.
const EXACT_EVENTS: u64 = 2_000;

/// The simulator's configuration of a run.
pub type RunSetup = Setup<Cluster<ProductStore>>;

/// A followed request with its messages.
pub struct Exchange {
    /// The request.
    pub request: ClientOperation,
    /// The start of the same request in the main run. A busy client starts it later.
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
}

/// The observer of a replay, which also notes the processes whose states may have changed.
struct Recorder {
    writer: RecordWriter<ProductStore>,
    changed: NodeSet,
}

impl Observer<Cluster<ProductStore>> for Recorder {
    fn on_event(&mut self, at: Time, event: &SimEvent<'_, Cluster<ProductStore>>) {
        if let SimEvent::Restarted(node, _) = event {
            self.changed.insert(*node);
        }
        self.writer.on_event(at, event);
    }

    fn on_step(&mut self, world: &World<Cluster<ProductStore>>, node: NodeId) {
        self.changed.insert(node);
        self.writer.on_step(world, node);
    }
}

/// The record of a replay.
#[derive(Default)]
pub struct Replay {
    /// The operations of all clients.
    pub operations: Vec<ClientOperation>,
    /// The finished operations, as a leaf counts them.
    pub requests: Vec<Request>,
    /// The followed requests, in time order.
    pub exchanges: Vec<Exchange>,
    /// The times at which links failed or healed, with the blocked links from then on.
    pub connectivity: Vec<(Time, Option<BlockedLinks>)>,
    /// The time up to which the replicas' states are known.
    pub end: Time,
    /// The changes of each replica's value and leadership.
    values: Vec<Vec<(Time, Option<Value>, bool)>>,
}

impl Replay {
    /// Simulates a run that lasts until `end`. `followed` has the id and the start of each followed
    /// request, whose messages are logged until `tail` after its end. The replay stops after the
    /// last of them, but not before `stop`.
    pub fn new(setup: &RunSetup, followed: &[(OpId, Time)], [tail, stop, end]: [Time; 3]) -> Self {
        let servers = setup.machine.workload.servers;
        let all = NodeSet::first(servers.into());
        let writer = RecordWriter::new(setup.machine.server.clone(), all);
        let mut recorder = Recorder { writer, changed: all };
        let mut world = World::new(setup, &mut recorder);
        let mut replay = Self { values: vec![Vec::new(); servers.into()], ..Self::default() };
        replay.sample(&world, &mut recorder);
        for &(id, start) in followed {
            recorder.writer.logs_messages = false;
            let before = start.saturating_sub(Time::us(1));
            while replay.step(&mut world, setup, before, &mut recorder) {}
            recorder.writer.logs_messages = true;
            let (mut until, mut seen) = (end, 0);
            loop {
                for (at, note) in &recorder.writer.record.history[seen..] {
                    if matches!(note, ClientNote::Returned(returned, _) if *returned == id) {
                        until = end.min(*at + tail);
                    }
                }
                seen = recorder.writer.record.history.len();
                if !replay.step(&mut world, setup, until, &mut recorder) {
                    break;
                }
            }
        }
        recorder.writer.logs_messages = false;
        while replay.step(&mut world, setup, stop, &mut recorder) {}
        let writer = recorder.writer;
        replay.end = if world.events() < EVENTS_MAX { Time::MAX } else { world.now() };
        let changes = writer.record.connectivity_changes.iter();
        replay.connectivity = changes.map(|it| (it.at, it.blocked.clone())).collect();
        let (record, mut analysis) = (&writer.record, HistoryAnalysis::new(servers.into()));
        while analysis.work(record, true) {}
        replay.operations = analysis.operations().to_vec();
        replay.requests = Phases::of(record).requests(record, &replay.operations);
        for &(id, due) in followed {
            let request = replay.operations.iter().find(|it| it.id == id);
            let request = request.filter(|it| it.ended.is_some() || world.events() < EVENTS_MAX);
            replay.exchanges.extend(request.and_then(|it| Exchange::new(record, it, due, tail)));
        }
        replay.await_commits(tail);
        replay
    }

    /// Extends each write until its replicas have applied it, but not into the next write.
    fn await_commits(&mut self, tail: Time) {
        for Exchange { request, end, .. } in &mut self.exchanges {
            let (Op::Write(_, value), Some(ended)) = (request.op, request.ended) else { continue };
            let next = self.operations.iter().find(|it| it.invoked > ended && !is_read(it));
            let limit = next.map_or(Time::MAX, |it| it.invoked).min(ended + tail);
            let changes =
                self.values.iter().filter_map(|all| all.iter().find(|it| it.1 == Some(value)));
            *end = changes.map(|(at, ..)| limit.min(*at)).fold(*end, Time::max);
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

    /// Simulates one event, and returns false if there is none up to `until`.
    fn step(
        &mut self,
        world: &mut World<Cluster<ProductStore>>,
        setup: &RunSetup,
        until: Time,
        recorder: &mut Recorder,
    ) -> bool {
        let has_stepped = world.now() <= until
            && world.events() < EVENTS_MAX
            && world.next(setup, until, recorder);
        let is_due = world.events() < EXACT_EVENTS || world.events().is_multiple_of(SAMPLE_EVENTS);
        if recorder.writer.logs_messages || !has_stepped || is_due {
            self.sample(world, recorder);
        }
        has_stepped
    }

    /// Records the states of the replicas that have taken a step since the last sample.
    fn sample(&mut self, world: &World<Cluster<ProductStore>>, recorder: &mut Recorder) {
        for node in std::mem::take(&mut recorder.changed).iter() {
            let Some(changes) = self.values.get_mut(node.index()) else { continue };
            let Some(state) = cluster::server(world, node) else { continue };
            let view = ProductStore::server_view(state);
            let (value, leads) = (view.has_value.then_some(view.value), view.role == Role::Leader);
            if changes.last().is_none_or(|last| (last.1, last.2) != (value, leads)) {
                changes.push((world.now(), value, leads));
            }
        }
    }

    fn state(&self, node: NodeId, time: Time) -> Option<&(Time, Option<Value>, bool)> {
        self.values.get(node.index())?.iter().rfind(|(at, ..)| *at <= time)
    }

    /// Returns the value of a replica at a time, if it holds the shown key.
    pub fn value(&self, node: NodeId, time: Time) -> Option<Value> {
        self.state(node, time)?.1
    }

    /// Returns true if a replica believes at a time that it is the leader.
    pub fn is_leader(&self, node: NodeId, time: Time) -> bool {
        self.state(node, time).is_some_and(|it| it.2)
    }

    /// Returns this run's counterpart of a request in the main run.
    pub fn exchange(&self, request: &ClientOperation) -> Option<&Exchange> {
        let key = (request.invoked, request.id.client, request.op);
        self.exchanges.iter().find(|it| (it.due, it.request.id.client, it.request.op) == key)
    }
}
