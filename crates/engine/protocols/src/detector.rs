//! Failure detectors, which report the processes that appear to have crashed.
//!
//! Follows Chandra and Toueg, "Unreliable Failure Detectors for Reliable Distributed Systems" (JACM
//! 43(2), 1996), abbreviated *CT96*. A detector may be wrong at any time. Its class limits the kind
//! and duration of its mistakes (section 2.4).
//!
//! This module has two detectors that consensus protocols embed: the eventually perfect detector of
//! section 9.1, figure 10, and one that an adversary controls. The trusted process with the lowest
//! id is the leader. With an eventually perfect detector, this rule implements Omega.
//!
//! The submodules model detectors that real systems use:
//!
//! - [`monitor`]: a process that runs several detectors on the same heartbeats.
//! - [`estimate`]: fixed, adaptive and phi accrual timeouts.
//! - [`swim`]: SWIM's random direct and indirect probes.
//! - [`attestation`]: evidence from a majority that a process is alive.

pub mod attestation;

pub mod estimate;
pub mod monitor;
pub mod swim;

use machine::{Effects, Machine, NodeId, NodeSet, Time};
use std::fmt::{Display, Formatter, Result};

/// The source of suspicions. Every detector also obeys the commands [`suspect`] and [`trust`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Detector {
    /// Suspicions come only from commands, which an adversary, a script or the user issues.
    Commanded,
    /// Each process sends periodic heartbeats, and suspects a process whose heartbeat does not
    /// arrive within a timeout. After each false suspicion, the timeout for that process grows by
    /// one heartbeat interval. If message delays are eventually bounded, the detector is eventually
    /// perfect (CT96, figure 10).
    Heartbeats {
        /// The heartbeat interval.
        interval: Time,
        /// The initial timeout, longer than the heartbeat interval plus the message delay.
        timeout: Time,
    },
}

/// The timers of a detector.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// The timer for sending the next heartbeat.
    Heartbeat,
    /// The timeout for a heartbeat from the given process.
    Timeout(NodeId),
}

/// A heartbeat message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Heartbeat;

/// Formats the heartbeat as `hb`.
impl Display for Heartbeat {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        f.write_str("hb")
    }
}

/// The state of one process's failure detector.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Suspicions {
    suspected: NodeSet,
    /// The number of false suspicions of each process.
    false_suspicions: Vec<u32>,
}

/// The lowest bit of a command, set for trust and clear for suspicion. The node id is above it.
const TRUST_BIT: u32 = 1;

/// Returns the command that makes a process suspect `node`.
#[must_use]
pub fn suspect(node: NodeId) -> u32 {
    u32::from(node.0) << 1
}

/// Returns the command that makes a process trust `node`.
#[must_use]
pub fn trust(node: NodeId) -> u32 {
    suspect(node) | TRUST_BIT
}

impl Suspicions {
    /// Returns the suspected processes.
    #[must_use]
    pub fn suspected(&self) -> NodeSet {
        self.suspected
    }

    /// Returns the unsuspected process with the lowest id among the first `processes`.
    #[must_use]
    pub fn leader(&self, processes: usize) -> Option<NodeId> {
        NodeSet::first(processes).minus(self.suspected).iter().next()
    }
}

/// Formats the suspected processes as ` ?AC`, or as nothing if there are none.
impl Display for Suspicions {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        if self.suspected.is_empty() {
            return Ok(());
        }
        f.write_str(" ?")?;
        self.suspected.iter().try_for_each(|node| write!(f, "{node}"))
    }
}

/// A change in a detector's suspicions. The embedding machine turns it into a note.
#[derive(Clone, Copy)]
pub(crate) enum SuspicionChange {
    /// The detector starts to suspect a process.
    Suspects(NodeId),
    /// The detector stops suspecting a process.
    Trusts(NodeId),
}

/// A state machine that embeds a failure detector.
pub(crate) trait DetectorHost:
    Machine<Note: From<SuspicionChange>, Msg: From<Heartbeat>, Timer: From<Timer>>
{
    /// Returns the number of processes.
    fn processes(&self) -> usize;
}

impl Detector {
    /// Starts the detector with no suspicions.
    pub(crate) fn boot<M: DetectorHost>(
        self,
        host: &M,
        me: NodeId,
        out: &mut Effects<M>,
    ) -> Suspicions {
        let suspicions = Suspicions {
            suspected: NodeSet::default(),
            false_suspicions: vec![0; host.processes()],
        };
        if let Self::Heartbeats { .. } = self {
            self.send_heartbeats(host, me, out);
            others(host, me).for_each(|node| self.restart_timeout(&suspicions, node, out));
        }
        suspicions
    }

    /// Handles the expiry of one of the detector's timers.
    pub(crate) fn time_out<M: DetectorHost>(
        self,
        host: &M,
        (me, suspicions): (NodeId, &mut Suspicions),
        timer: Timer,
        out: &mut Effects<M>,
    ) {
        match timer {
            Timer::Heartbeat => self.send_heartbeats(host, me, out),
            Timer::Timeout(node) => {
                debug_assert!(node != me, "a process suspects itself");
                suspicions.suspected.insert(node);
                out.note(SuspicionChange::Suspects(node).into());
            }
        }
    }

    /// Handles a heartbeat from `node`.
    pub(crate) fn alive<M: DetectorHost>(
        self,
        suspicions: &mut Suspicions,
        node: NodeId,
        out: &mut Effects<M>,
    ) {
        if suspicions.suspected.contains(node) {
            suspicions.suspected.remove(node);
            debug_assert!(!suspicions.suspected.contains(node));
            suspicions.false_suspicions[node.index()] += 1;
            out.note(SuspicionChange::Trusts(node).into());
        }
        self.restart_timeout(suspicions, node, out);
    }

    /// Handles a suspect or trust command, and returns true if the suspicions changed.
    pub(crate) fn command<M: DetectorHost>(
        self,
        host: &M,
        (me, suspicions): (NodeId, &mut Suspicions),
        code: u32,
        out: &mut Effects<M>,
    ) -> bool {
        let Some(node) = u8::try_from(code >> 1).ok().map(NodeId) else { return false };
        let is_trusted = !suspicions.suspected.contains(node);
        let should_trust = code & TRUST_BIT != 0;
        if node == me || node.index() >= host.processes() || is_trusted == should_trust {
            return false;
        }
        if should_trust {
            suspicions.suspected.remove(node);
            out.note(SuspicionChange::Trusts(node).into());
            self.restart_timeout(suspicions, node, out);
        } else {
            suspicions.suspected.insert(node);
            out.note(SuspicionChange::Suspects(node).into());
        }
        true
    }

    fn send_heartbeats<M: DetectorHost>(self, host: &M, me: NodeId, out: &mut Effects<M>) {
        if let Self::Heartbeats { interval, .. } = self {
            others(host, me).for_each(|to| out.send(to, Heartbeat.into()));
            out.set_timer(Timer::Heartbeat.into(), interval..=interval);
        }
    }

    /// Restarts the heartbeat timeout for `node`, extended by one interval per false suspicion.
    fn restart_timeout<M: DetectorHost>(
        self,
        suspicions: &Suspicions,
        node: NodeId,
        out: &mut Effects<M>,
    ) {
        if let Self::Heartbeats { interval, timeout: initial_timeout } = self {
            let extension = interval.as_us() * u64::from(suspicions.false_suspicions[node.index()]);
            let timeout = initial_timeout + Time::us(extension);
            out.set_timer(Timer::Timeout(node).into(), timeout..=timeout);
        }
    }
}

fn others<M: DetectorHost>(host: &M, me: NodeId) -> impl Iterator<Item = NodeId> + use<M> {
    NodeSet::first(host.processes()).iter().filter(move |&node| node != me)
}
