//! A process that monitors all others by running several failure detectors on the same heartbeats.
//!
//! The detectors see identical input, so they differ only in their timeouts. A state machine has no
//! clock, so each process counts the ticks of its own timer. There are [`TICKS`] ticks per
//! heartbeat interval, and the process cannot measure anything shorter.

use super::estimate::{Estimate, Method, Tuning};
use super::swim::{self, Swim};
use machine::{Effects, Event, Machine, NodeId, NodeSet, Time};
use std::fmt::{Display, Formatter, Result};

/// The number of clock ticks per heartbeat interval.
pub const TICKS: u64 = 32;

/// The number of detection methods that use heartbeats. Lists with one entry per method are indexed
/// by `Method as usize`, in which these come first and SWIM comes last.
const HEARTBEAT_METHODS: usize = Method::HEARTBEAT_BASED.len();

/// The number of possible seeds for SWIM's random generator.
const SWIM_SEEDS: u32 = 1 << 24;

/// The pattern in which processes send heartbeats.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum HeartbeatTopology {
    /// Every process sends to all others: n (n - 1) messages per interval.
    All,
    /// Every process sends to its successor in a ring: n messages per interval. A process that
    /// suspects its predecessor polls the process before that one. Its suspicions are piggybacked
    /// on its own heartbeats (Larrea, Arévalo and Fernández 1999).
    Ring,
    /// A ring whose processes keep their suspicions to themselves. Only the next live process is
    /// sure to suspect a crashed one, which is weak completeness.
    UnsharedRing,
    /// Like [`Self::UnsharedRing`], but each process also sends its own suspicions to all others in
    /// each interval. A receiver adopts them, and drops any adopted one of the sender. This turns weak
    /// completeness into strong completeness, and preserves accuracy (CT96, section 3).
    BroadcastRing,
}

/// The configuration, the same at every process.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct HeartbeatMonitor {
    /// The number of processes.
    pub nodes: u8,
    /// The heartbeat interval and the thresholds.
    pub tuning: Tuning,
    /// The time for which a suspect's heartbeats must arrive without a timeout before the suspect
    /// is trusted again.
    pub hold_down: Time,
    /// The pattern in which processes send heartbeats.
    pub topology: HeartbeatTopology,
    /// The probing detector.
    pub swim: Swim,
}

/// A message.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Msg {
    /// A heartbeat. On a ring, it carries the processes that each method suspects.
    Alive(Vec<NodeSet>),
    /// A request for a heartbeat, used on a ring that has suspects.
    Probe,
    /// A SWIM message.
    Swim(swim::Msg),
    /// The sender's own suspicions for each method, without those that it has adopted.
    Suspects(Vec<NodeSet>),
}

/// Formats the message as `hb`, `hb?`, `suspects`, `ping B`, `ask B` or `ack B`.
impl Display for Msg {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        let (kind, target) = match self {
            Self::Alive(_) => return f.write_str("hb"),
            Self::Probe => return f.write_str("hb?"),
            Self::Suspects(_) => return f.write_str("suspects"),
            Self::Swim(msg) => (msg.kind, msg.target),
        };
        let label = match kind {
            swim::Kind::Ping => "ping",
            swim::Kind::PingReq => "ask",
            swim::Kind::Ack => "ack",
        };
        write!(f, "{label} {target}")
    }
}

/// The timer that drives a process's clock.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Tick;

/// A change in one detector's suspicion of one process.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Note {
    /// The detector whose output changed.
    pub method: Method,
    /// The monitored process.
    pub node: NodeId,
    /// True if the process is now suspected.
    pub suspects: bool,
}

/// The state of one process.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct State {
    ticks: u64,
    peers: Vec<Peer>,
    /// On a ring, the suspicions received from other processes, for each method.
    adopted: [NodeSet; HEARTBEAT_METHODS],
    /// The suspicions last reported for each method.
    reported: [NodeSet; Method::ALL.len()],
    swim: swim::State,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Peer {
    /// The tick of the peer's last heartbeat, or `None` before the first.
    last_heartbeat: Option<u64>,
    /// One status for each heartbeat method.
    statuses: Vec<PeerStatus>,
}

/// One method's view of one directly monitored process.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct PeerStatus {
    estimate: Estimate,
    /// The current timeout, computed from the estimate.
    timeout: Time,
    /// The tick at which the timeout started.
    since: u64,
    suspects: bool,
    /// The tick since which a suspect's heartbeats have arrived without a timeout.
    steady_since: Option<u64>,
}

/// The timeout with which a process waits for another's next heartbeat, on its own clock.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Watch {
    /// The tick at which the timeout started.
    pub start_tick: u64,
    /// True if a heartbeat started the timeout.
    pub has_heard: bool,
    /// The time since the start.
    pub elapsed: Time,
    /// True if more than one and a half heartbeat intervals have elapsed.
    pub is_overdue: bool,
    /// The length of the timeout.
    pub timeout: Time,
    /// True if the process has its own suspicion of the other.
    pub suspects: bool,
}

impl State {
    /// Returns the processes among `monitored` that a method's own timeouts suspect.
    fn own_suspects(&self, monitored: NodeSet, method: usize) -> NodeSet {
        monitored.iter().filter(|node| self.peers[node.index()].statuses[method].suspects).collect()
    }

    /// Returns the processes that a method suspects.
    #[must_use]
    pub fn suspected(&self, method: Method) -> NodeSet {
        self.reported[method as usize]
    }

    /// Returns a method's suspicion level for `node`, in thousandths of its threshold.
    #[must_use]
    pub fn level_milli(&self, monitor: &HeartbeatMonitor, method: Method, node: NodeId) -> u32 {
        if method == Method::Swim {
            // SWIM has no continuous level, so a suspect counts as halfway to the threshold.
            return if self.swim.failed().contains(node) {
                1_000
            } else if self.swim.suspected().contains(node) {
                500
            } else {
                0
            };
        }
        let status = &self.peers[node.index()].statuses[method as usize];
        let elapsed = monitor.duration(self.ticks.saturating_sub(status.since));
        status.estimate.level_milli(method, &monitor.tuning, elapsed)
    }

    /// Returns a method's heartbeat timeout for `node`, or `None` for SWIM.
    #[must_use]
    pub fn timeout(&self, method: Method, node: NodeId) -> Option<Time> {
        Some(self.peers[node.index()].statuses.get(method as usize)?.timeout)
    }
}

impl HeartbeatMonitor {
    /// Returns the timeout of `me` for `node`, if the method monitors that node's heartbeats.
    #[must_use]
    pub fn watch(
        &self,
        (me, node): (NodeId, NodeId),
        state: &State,
        method: Method,
    ) -> Option<Watch> {
        let peer = &state.peers[node.index()];
        let &PeerStatus { since, timeout, suspects, .. } = peer.statuses.get(method as usize)?;
        let (monitored, _) = self.monitored(me, state, method as usize);
        monitored.contains(node).then(|| Watch {
            start_tick: since,
            has_heard: peer.last_heartbeat == Some(since),
            elapsed: self.duration(state.ticks - since),
            is_overdue: state.ticks - since > TICKS * 3 / 2,
            timeout,
            suspects,
        })
    }

    fn duration(&self, ticks: u64) -> Time {
        Time::us(ticks * self.tuning.tick().as_us())
    }

    fn others(&self, me: NodeId) -> NodeSet {
        NodeSet::first(self.nodes.into()).without(me)
    }

    /// Returns the process that is `distance` positions before `me` on the ring.
    fn predecessor(&self, me: NodeId, distance: u8) -> NodeId {
        NodeId((me.0 + self.nodes - distance) % self.nodes)
    }

    /// Returns the processes that `me` monitors directly. On a ring, these are its predecessors up
    /// to the first unsuspected one. That process, the *informant*, is also returned, because `me`
    /// adopts its suspicions of the rest of the ring.
    fn monitored(&self, me: NodeId, state: &State, method: usize) -> (NodeSet, Option<NodeId>) {
        if self.topology == HeartbeatTopology::All {
            return (self.others(me), None);
        }
        let mut monitored = NodeSet::default();
        for distance in 1..self.nodes {
            let node = self.predecessor(me, distance);
            monitored.insert(node);
            if !state.peers[node.index()].statuses[method].suspects {
                return (monitored, Some(node));
            }
        }
        (monitored, None)
    }

    fn heartbeat(&self, state: &State) -> Msg {
        let shared = if self.topology == HeartbeatTopology::Ring { HEARTBEAT_METHODS } else { 0 };
        Msg::Alive(state.reported[..shared].to_vec())
    }

    fn send_heartbeats(&self, me: NodeId, state: &State, out: &mut Effects<Self>) {
        if self.topology == HeartbeatTopology::All {
            self.others(me).iter().for_each(|to| out.send(to, Msg::Alive(Vec::new())));
            return;
        }
        let successor = self.predecessor(me, self.nodes - 1);
        out.send(successor, self.heartbeat(state));
        if self.topology == HeartbeatTopology::BroadcastRing {
            let own = |method| state.own_suspects(self.monitored(me, state, method).0, method);
            let msg = Msg::Suspects((0..HEARTBEAT_METHODS).map(own).collect());
            self.others(me).iter().for_each(|to| out.send(to, msg.clone()));
        }
        // The direct predecessor sends its heartbeats without being polled.
        let mut polled = NodeSet::from_iter([self.predecessor(me, 1)]);
        for method in 0..HEARTBEAT_METHODS {
            // Poll the suspects too, so that a suspect that is alive can be trusted again.
            let (monitored, _) = self.monitored(me, state, method);
            for node in monitored.minus(polled).iter() {
                polled.insert(node);
                out.send(node, Msg::Probe);
            }
        }
    }

    fn on_heartbeat(&self, me: NodeId, state: &mut State, from: NodeId, suspicions: &[NodeSet]) {
        let now = state.ticks;
        let peer = &mut state.peers[from.index()];
        debug_assert!(from != me && peer.last_heartbeat.is_none_or(|before| before <= now));
        let gap = peer.last_heartbeat.map(|before| self.duration(now - before));
        peer.last_heartbeat = Some(now);
        for (status, method) in peer.statuses.iter_mut().zip(Method::HEARTBEAT_BASED) {
            if let Some(gap) = gap {
                status.estimate.record_gap(&self.tuning, gap);
            }
            status.since = now;
            if status.suspects {
                let steady_since = *status.steady_since.get_or_insert(now);
                if self.duration(now - steady_since) >= self.hold_down {
                    status.suspects = false;
                    status.estimate.record_false_suspicion();
                }
            }
            status.timeout = status.estimate.timeout(method, &self.tuning);
        }
        for (method, suspects) in suspicions.iter().enumerate().take(HEARTBEAT_METHODS) {
            let (monitored, informant) = self.monitored(me, state, method);
            if informant == Some(from) {
                let adopted = suspects.minus(monitored);
                state.adopted[method] = adopted.without(me);
            }
        }
    }

    /// Suspects each monitored process that has been silent for longer than a method's timeout.
    fn check_timeouts(&self, me: NodeId, state: &mut State) {
        for method in 0..HEARTBEAT_METHODS {
            loop {
                let (monitored, informant) = self.monitored(me, state, method);
                let now = state.ticks;
                for node in monitored.iter() {
                    let status = &mut state.peers[node.index()].statuses[method];
                    if self.duration(now - status.since) > status.timeout {
                        status.suspects = true;
                        status.steady_since = None;
                    }
                }
                let (_, new_informant) = self.monitored(me, state, method);
                // On a ring, monitoring moves to the next predecessor, whose timeout starts now.
                match new_informant.filter(|_| new_informant != informant) {
                    Some(new_informant) => {
                        state.peers[new_informant.index()].statuses[method].since = now;
                    }
                    None => break,
                }
            }
        }
    }

    /// Emits a note for each change in a method's suspicions.
    fn report_changes(&self, me: NodeId, state: &mut State, out: &mut Effects<Self>) {
        for method in Method::ALL {
            let index = method as usize;
            let current = if method == Method::Swim {
                state.swim.failed()
            } else {
                let (monitored, _) = self.monitored(me, state, index);
                let adopted = match self.topology {
                    HeartbeatTopology::BroadcastRing => state.adopted[index],
                    _ => state.adopted[index].minus(monitored),
                };
                state.own_suspects(monitored, index).union(adopted)
            };
            debug_assert!(!current.contains(me), "a process suspects itself");
            let previous = std::mem::replace(&mut state.reported[index], current);
            for node in current.minus(previous).iter() {
                out.note(Note { method, node, suspects: true });
            }
            for node in previous.minus(current).iter() {
                out.note(Note { method, node, suspects: false });
            }
        }
    }
}

impl Machine for HeartbeatMonitor {
    type State = State;
    type Disk = ();
    type Msg = Msg;
    type Timer = Tick;
    type Note = Note;

    fn boot(&self, me: NodeId, (): (), out: &mut Effects<Self>) -> State {
        let status = |method| {
            let estimate = Estimate::new(method);
            let timeout = estimate.timeout(method, &self.tuning);
            PeerStatus { estimate, timeout, since: 0, suspects: false, steady_since: None }
        };
        let peer =
            Peer { last_heartbeat: None, statuses: Method::HEARTBEAT_BASED.map(status).into() };
        out.choose(SWIM_SEEDS);
        // Start at a random phase, because clocks are not synchronized.
        out.set_timer(Tick, Time::ZERO..=self.tuning.interval);
        State {
            ticks: 0,
            peers: vec![peer; self.nodes.into()],
            adopted: Default::default(),
            reported: Default::default(),
            swim: swim::State::new(me, self.nodes.into()),
        }
    }

    fn step(&self, me: NodeId, state: &mut State, event: Event<Self>, out: &mut Effects<Self>) {
        let now = self.duration(state.ticks);
        match event {
            Event::Chosen(seed) => state.swim.seed(seed),
            Event::Timeout(Tick) => {
                out.set_timer(Tick, self.tuning.tick()..=self.tuning.tick());
                if state.ticks.is_multiple_of(TICKS) {
                    self.send_heartbeats(me, state, out);
                }
                self.swim.tick(me, &mut state.swim, now, &mut |to, msg| {
                    out.send(to, Msg::Swim(msg));
                });
                state.ticks += 1;
                self.check_timeouts(me, state);
            }
            Event::Message { from, msg: Msg::Alive(suspicions) } => {
                self.on_heartbeat(me, state, from, &suspicions);
            }
            Event::Message { from, msg: Msg::Probe } => {
                out.send(from, self.heartbeat(state));
            }
            Event::Message { from, msg: Msg::Suspects(suspicions) } => {
                for (adopted, suspects) in state.adopted.iter_mut().zip(suspicions) {
                    *adopted = adopted.union(suspects).without(from).without(me);
                }
            }
            Event::Message { from, msg: Msg::Swim(msg) } => {
                let answer = self.swim.receive((me, from), &mut state.swim, &msg, now);
                if let Some((to, msg)) = answer {
                    out.send(to, Msg::Swim(msg));
                }
            }
            Event::Command(_) => {}
        }
        self.report_changes(me, state, out);
    }

    fn crash(&self, _: State) {}
}
