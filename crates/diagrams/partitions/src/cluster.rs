//! The failure detectors and Raft combined into one state machine, so that both use the same links.

use machine::{Effects, ElectionTimer, Event, Machine, NodeId};
use protocols::detector::monitor::{self, HeartbeatMonitor};
use protocols::store::client::{self, ProcessDisk, System};
use protocols::store::raft::{self, Raft};
use std::fmt::{Display, Formatter, Result};

type Servers = System<Raft>;

/// The state machine that every process runs.
#[derive(Clone)]
pub struct Cluster {
    /// The failure detectors.
    pub detectors: HeartbeatMonitor,
    /// Raft, if it is enabled.
    pub raft: Option<Servers>,
}

/// The state of a process that is up.
#[derive(Clone, PartialEq, Eq, Hash)]
pub struct State {
    /// The state of its failure detectors.
    pub detectors: monitor::State,
    /// The state of Raft, if it is enabled.
    pub raft: Option<<Servers as Machine>::State>,
}

impl State {
    /// Returns the state of the Raft server, if Raft is enabled.
    pub fn server(&self) -> Option<&raft::State> {
        match &self.raft {
            Some(client::Process::Server(server)) => Some(server),
            _ => None,
        }
    }
}

/// A message of either protocol.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Msg {
    /// A message between failure detectors.
    Detector(monitor::Msg),
    /// A Raft message.
    Raft(client::WireMessage<raft::Message>),
}

/// Formats a message as a short label.
impl Display for Msg {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        match self {
            Self::Detector(msg) => msg.fmt(f),
            Self::Raft(client::WireMessage::Peer(msg)) => msg.fmt(f),
            Self::Raft(_) => f.write_str("client"),
        }
    }
}

/// A timer of either protocol.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// The periodic tick of the failure detectors.
    Detector(monitor::Tick),
    /// A Raft timer.
    Raft(<Servers as Machine>::Timer),
}

/// An event that a process reports to observers.
#[derive(Clone, Copy)]
pub enum Note {
    /// A detector started or stopped suspecting a process.
    Detector(monitor::Note),
    /// An event of the Raft server.
    Raft(raft::Note),
}

impl Cluster {
    /// Runs a step of the detectors, and wraps its effects as effects of the cluster.
    fn with_detector<T>(
        &self,
        out: &mut Effects<Self>,
        work: impl FnOnce(&mut Effects<HeartbeatMonitor>) -> T,
    ) -> T {
        let mut inner = Effects::default();
        let result = work(&mut inner);
        inner.forward(out, Msg::Detector, Timer::Detector, |note| Some(Note::Detector(note)));
        result
    }

    /// Runs a step of Raft, and wraps its effects. Returns `None` if Raft is disabled.
    fn with_raft<T>(
        &self,
        out: &mut Effects<Self>,
        work: impl FnOnce(&Servers, &mut Effects<Servers>) -> T,
    ) -> Option<T> {
        let mut inner = Effects::default();
        let result = self.raft.as_ref().map(|raft| work(raft, &mut inner));
        let note = |note| {
            let client::Note::Server(note) = note else { return None };
            Some(Note::Raft(note))
        };
        inner.forward(out, Msg::Raft, Timer::Raft, note);
        result
    }
}

impl Machine for Cluster {
    type State = State;
    type Disk = ProcessDisk<raft::Disk>;
    type Msg = Msg;
    type Timer = Timer;
    type Note = Note;

    fn boot(&self, me: NodeId, disk: Self::Disk, out: &mut Effects<Self>) -> State {
        let detectors = self.with_detector(out, |out| self.detectors.boot(me, (), out));
        State { detectors, raft: self.with_raft(out, |raft, out| raft.boot(me, disk, out)) }
    }

    fn step(&self, me: NodeId, state: &mut State, event: Event<Self>, out: &mut Effects<Self>) {
        let detector_event = match event {
            Event::Message { from, msg: Msg::Detector(msg) } => Event::Message { from, msg },
            Event::Timeout(Timer::Detector(tick)) => Event::Timeout(tick),
            Event::Chosen(number) => Event::Chosen(number),
            Event::Message { from, msg: Msg::Raft(msg) } => {
                return self.step_raft(me, state, Event::Message { from, msg }, out);
            }
            Event::Timeout(Timer::Raft(timer)) => {
                return self.step_raft(me, state, Event::Timeout(timer), out);
            }
            Event::Command(_) => return,
        };
        self.with_detector(out, |out| {
            self.detectors.step(me, &mut state.detectors, detector_event, out);
        });
    }

    fn election_timer_of(&self, state: &Self::State) -> Option<ElectionTimer<Self::Timer>> {
        Some(self.raft.as_ref()?.election_timer_of(state.raft.as_ref()?)?.map(Timer::Raft))
    }

    fn crash(&self, state: State) -> Self::Disk {
        match (&self.raft, state.raft) {
            (Some(raft), Some(server)) => raft.crash(server),
            _ => ProcessDisk::default(),
        }
    }
}

impl Cluster {
    fn step_raft(
        &self,
        me: NodeId,
        state: &mut State,
        event: Event<Servers>,
        out: &mut Effects<Self>,
    ) {
        let server = &mut state.raft;
        self.with_raft(out, |raft, out| {
            if let Some(server) = server {
                raft.step(me, server, event, out);
            }
        });
    }
}
