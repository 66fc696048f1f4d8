//! The state of a run at one time, as plain data. The views draw this data and so do not depend on
//! the type of the store.

use super::config::Run;
use super::store::{self, LogView, MessageKind, ObservableStore, Role, ServerView};
use diagram_kit::network::{self, Transit};
use figure::RunTarget;
use machine::{NodeId, NodeSet, Time};
use protocols::store::client::{Op, Process, ProcessDisk, Timer, Value};
use scene::Beat;
use sim::{BlockedLinks, LossReason, ProcessState};

/// The state of a cluster at one time.
pub struct Snapshot {
    /// The time of the snapshot.
    pub at: Time,
    /// The number of servers. Servers come first in `nodes`.
    pub servers: usize,
    /// True if the replicas keep logs.
    pub has_logs: bool,
    /// All processes.
    pub nodes: Vec<ProcessView>,
    /// The links that are cut.
    pub blocked_links: BlockedLinks,
    /// The messages in flight, in no particular order.
    pub in_flight: Vec<RecentMessage>,
    /// The messages that were recently delivered or lost, in the order of their ends.
    pub ended_messages: Vec<RecentMessage>,
}

impl Default for Snapshot {
    fn default() -> Self {
        Self {
            at: Time::ZERO,
            servers: 0,
            has_logs: false,
            nodes: Vec::new(),
            blocked_links: BlockedLinks::none(0),
            in_flight: Vec::new(),
            ended_messages: Vec::new(),
        }
    }
}

impl Snapshot {
    /// Copies the state at the run's playhead into this snapshot.
    pub fn update<S: ObservableStore>(&mut self, run: &Run<S>) {
        let world = run.playhead();
        self.at = world.now();
        self.servers = usize::from(run.setup().machine.workload.servers);
        self.has_logs = run.setup().machine.server.design().has_logs;
        self.nodes.clear();
        self.nodes.extend(NodeSet::first(world.size()).iter().map(|id| process_view(run, id)));
        self.blocked_links.clone_from(world.blocked_links());
        self.in_flight.clear();
        self.in_flight.extend(world.in_flight_messages().map(|flight| RecentMessage {
            id: flight.id.0,
            ends: (flight.from, flight.to),
            sent: flight.sent,
            ended: flight.apparent_due(world.now()),
            is_held: flight.is_held(),
            loss: flight.loss,
            kind: store::kind::<S>(&flight.msg),
        }));
        // A held link collects heartbeats without limit, which would crowd out the other messages.
        self.in_flight.retain(|it| {
            !(it.is_held && matches!(it.kind, MessageKind::Heartbeat | MessageKind::Gossip))
        });
        self.ended_messages.clear();
        self.ended_messages.extend(run.trail().messages().map(|message| RecentMessage {
            id: message.id.0,
            ends: (message.from, message.to),
            sent: message.sent,
            ended: message.ended,
            is_held: false,
            loss: message.lost,
            kind: store::kind::<S>(&message.msg),
        }));
    }

    /// Returns true if a message is routine: a heartbeat, gossip, or the acknowledgement of a
    /// heartbeat.
    pub fn is_routine(&self, kind: MessageKind, (from, to): (NodeId, NodeId), sent: Time) -> bool {
        match kind {
            MessageKind::Heartbeat | MessageKind::Gossip => true,
            MessageKind::Ack => {
                // An acknowledgement is sent at the moment at which the message it answers arrives.
                let later = &self.ended_messages
                    [self.ended_messages.partition_point(|message| message.ended < sent)..];
                let mut causes = later.iter().take_while(|message| message.ended == sent);
                causes.any(|message| {
                    message.ends == (to, from) && message.kind == MessageKind::Heartbeat
                })
            }
            _ => false,
        }
    }

    /// Returns the messages in flight and the recently ended ones, for the painter of networks.
    /// `role_of` decides the importance of a message that is complete except for its role.
    pub fn transits(
        &self,
        role_of: &dyn Fn(&Transit, MessageKind) -> network::Role,
    ) -> Vec<Transit> {
        self.messages().map(|(it, kind)| Transit { role: role_of(&it, kind), ..it }).collect()
    }

    /// Returns the [`Self::transits`] that are not routine, and the key messages of `beat`. Those
    /// that `has_token` rejects are faint dots.
    pub fn notable_transits(
        &self,
        beat: &Beat,
        has_token: &dyn Fn(&Transit, MessageKind) -> bool,
    ) -> Vec<Transit> {
        let is_notable = |(it, kind): &(Transit, MessageKind)| {
            (it.loss.is_some() || it.ended > self.at)
                && (!self.is_routine(*kind, it.ends, it.sent)
                    || beat.is_key(RunTarget::Message(it.id)))
        };
        let with_role = |(it, kind)| match has_token(&it, kind) {
            true => Transit { role: network::Role::Followed, ..it },
            false => it,
        };
        self.messages().filter(is_notable).map(with_role).collect()
    }

    /// Returns each message in the role of a routine one, with its kind.
    fn messages(&self) -> impl Iterator<Item = (Transit, MessageKind)> {
        // A message that is due now is still in flight.
        let soon = self.at + Time::us(1);
        let in_flight =
            self.in_flight.iter().map(move |it| RecentMessage { ended: it.ended.max(soon), ..*it });
        let ended = self.ended_messages.iter().copied().filter(|it| it.ended <= self.at);
        let transit = |RecentMessage { id, ends, sent, ended, loss, kind, .. }| {
            let (role, symbol) = (network::Role::Routine, store::message_symbol(kind));
            (Transit { id, ends, sent, ended, loss, role, symbol }, kind)
        };
        in_flight.chain(ended).map(transit)
    }

    /// Returns the set of all servers.
    pub fn all_servers(&self) -> NodeSet {
        NodeSet::first(self.servers)
    }

    /// Returns the servers that count toward a majority. A learner, a non-member and a server that
    /// is not a replica do not count.
    pub fn voters(&self) -> NodeSet {
        self.all_servers()
            .iter()
            .filter(|id| self.nodes[id.index()].server.special_role.is_empty())
            .collect()
    }
}

/// The status of a process.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ProcessStatus {
    /// The process is running.
    Running,
    /// The process is paused.
    Paused,
    /// The process has crashed.
    Crashed,
}

/// The displayed state of a server or a client.
#[derive(Clone, Debug, PartialEq)]
pub struct ProcessView {
    /// The status of the process.
    pub status: ProcessStatus,
    /// A server's role, value and version.
    pub server: ServerView,
    /// The end of a server's log.
    pub log: Option<LogView>,
    /// The end of the log on the disk of a crashed server, unless that log is empty.
    pub stored_log: Option<LogView>,
    /// The concurrent values that a server holds, if the store keeps them.
    pub siblings: Vec<Value>,
    /// The time left on a server's election timer, as a fraction of the longest election timeout.
    pub election_timer: Option<f32>,
    /// The operation that a client is waiting for.
    pub pending_op: Option<Op>,
    /// The home replica of a client. A server is its own home.
    pub home: NodeId,
    /// The server of a client's latest request, or else its home.
    pub receiver: NodeId,
}

/// A message that is in flight, or was recently delivered or lost.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RecentMessage {
    /// The message id.
    pub id: u32,
    /// The sender and the receiver.
    pub ends: (NodeId, NodeId),
    /// The send time.
    pub sent: Time,
    /// The time of arrival or loss. For a message in flight, it follows from the average speed so far.
    pub ended: Time,
    /// True if the message waits for the release of its link.
    pub is_held: bool,
    /// The reason for which the message was lost, or is certain to be lost.
    pub loss: Option<LossReason>,
    /// The kind of message.
    pub kind: MessageKind,
}

/// Returns the servers that act as leader at the run's playhead.
pub fn leaders<S: ObservableStore>(run: &Run<S>) -> NodeSet {
    let is_leader = |id: &NodeId| {
        let state = store::server(run.playhead(), *id);
        state.is_some_and(|state| S::server_view(state).role == Role::Leader)
    };
    NodeSet::first(run.setup().machine.workload.servers.into()).iter().filter(is_leader).collect()
}

fn process_view<S: ObservableStore>(run: &Run<S>, id: NodeId) -> ProcessView {
    let world = run.playhead();
    let status = match world.process_state(id) {
        ProcessState::Down(_) => ProcessStatus::Crashed,
        ProcessState::Up(_) if world.paused(id) => ProcessStatus::Paused,
        ProcessState::Up(_) => ProcessStatus::Running,
    };
    let (mut server, mut log, mut pending_op) = (ServerView::default(), None, None);
    let mut siblings = Vec::new();
    match world.state(id) {
        Some(Process::Server(state)) => {
            (server, log) = (S::server_view(state), run.setup().machine.server.log_view(state));
            siblings = S::sibling_values(state);
        }
        Some(Process::Client(client)) => pending_op = client.pending().map(|(op, _)| op),
        None => {}
    }
    let has_timer = !run.setup().has_manual_elections
        && matches!(server.role, Role::Follower | Role::PreCandidate(_) | Role::Candidate);
    let election_timer =
        run.setup().machine.server.election_timer().filter(|_| has_timer).and_then(
            |(timer, longest)| {
                let remaining = world.timer(id, Timer::Server(timer))?.saturating_sub(world.now());
                Some((remaining.as_us() as f32 / longest.as_us().max(1) as f32).min(1.0))
            },
        );
    let home = run.setup().colocated_with[id.index()];
    let stored_log = match world.process_state(id) {
        ProcessState::Down(ProcessDisk::Server(disk)) => {
            S::stored_log(disk).filter(|log| log.last > 0)
        }
        _ => None,
    };
    let is_client = id.0 >= run.setup().machine.workload.servers;
    let latest = is_client.then(|| run.record().record.requests.latest_attempt(id, world.now()));
    let receiver = latest.flatten().map_or(home, |attempt| attempt.server);
    ProcessView {
        status,
        server,
        log,
        stored_log,
        siblings,
        election_timer,
        pending_op,
        home,
        receiver,
    }
}
