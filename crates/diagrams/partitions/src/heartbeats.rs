//! The recorded heartbeats and SWIM probes, and the silence that they show before a suspicion.
//!
//! In a pair of nodes, `by` monitors `of`. A heartbeat is *due* once it would have arrived, had it
//! been as fast as the last heartbeat that did arrive.

use super::cluster::Msg;
use super::record::Record;
use machine::{NodeId, Time};
use protocols::detector::estimate::Method;
use protocols::detector::monitor;
use protocols::store::client::WireMessage;
use protocols::store::raft;
use sim::{InFlightMessage, LossReason, Network};

/// The reason why a heartbeat was lost on its way to a running node.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Loss {
    /// The link lost every message in this direction.
    FailedLink,
    /// The link had a fault that loses only some messages.
    DegradedLink,
    /// The link had no fault, and lost the heartbeat at random.
    Random,
    /// An intervention dropped the heartbeat.
    Dropped,
    /// The network or a paused receiver had no room for more messages.
    Overflow,
}

impl Loss {
    /// All reasons, in the order of their declaration.
    pub const ALL: [Self; 5] =
        [Self::FailedLink, Self::DegradedLink, Self::Random, Self::Dropped, Self::Overflow];

    /// Classifies the loss of a heartbeat. A crashed receiver expects no heartbeat.
    fn of(message: &Logged) -> Option<Self> {
        let Purpose::Heartbeat(random_loss) = message.purpose else { return None };
        Some(match message.loss? {
            LossReason::Cut => Self::FailedLink,
            LossReason::Random => random_loss,
            LossReason::Dropped => Self::Dropped,
            LossReason::Full | LossReason::Queue => Self::Overflow,
            LossReason::Down => return None,
        })
    }
}

/// The purpose of a logged message.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Purpose {
    /// A detector's heartbeat, with the meaning that its loss at random has on its link.
    Heartbeat(Loss),
    /// One of SWIM's messages.
    Probe,
    /// A heartbeat of Raft's leader. The failure detectors do not see it.
    FromLeader,
}

impl Purpose {
    /// Returns the purpose of a message that was just sent, or `None` if it is not logged.
    pub fn of(flight: &InFlightMessage<Msg>, network: &Network) -> Option<Self> {
        // The scheduled fault is a probability of loss, which applies when a message is sent.
        let fault =
            || flight.loss.and_then(|_| network.fault((flight.from, flight.to), flight.sent));
        Some(match flight.msg {
            Msg::Detector(monitor::Msg::Alive(_)) => Self::Heartbeat(match fault() {
                Some(fault) if fault.loss == machine::Ratio::ONE => Loss::FailedLink,
                Some(_) => Loss::DegradedLink,
                None => Loss::Random,
            }),
            Msg::Detector(monitor::Msg::Swim(_)) => Self::Probe,
            Msg::Raft(WireMessage::Peer(
                raft::Message::Append(_) | raft::Message::InstallSnapshot { .. },
            )) => Self::FromLeader,
            _ => return None,
        })
    }
}

/// A message in the record.
pub type Logged = diagram_kit::record::LoggedMessage<Purpose>;

/// Returns true if the network has lost a message, which a crashed receiver's silence does not show.
pub fn is_lost(message: &Logged) -> bool {
    message.loss.is_some_and(|reason| reason != LossReason::Down)
}

fn is_heartbeat(message: &Logged, pair: (NodeId, NodeId)) -> bool {
    (message.to, message.from) == pair && matches!(message.purpose, Purpose::Heartbeat(_))
}

/// The heartbeats of one pair since the last one that arrived.
#[derive(Default)]
pub struct Silence {
    /// The arrival of the last heartbeat, or else the start of the monitoring node.
    pub since: Time,
    /// True if a heartbeat has arrived since the start of the monitoring node.
    pub has_heard: bool,
    /// The heartbeats that are due were sent after the first time, and up to the second.
    pub due: (Time, Time),
    /// The number of heartbeats that were sent in that period.
    pub sent: u64,
    /// The number of these that were lost for each reason in [`Loss::ALL`], and the last such loss.
    pub lost: [(u32, Time); 5],
    /// The send times of those that are still on their way.
    pub late: Vec<Time>,
}

impl Record {
    /// Returns the pair's heartbeats that arrived in a period.
    pub fn arrived_heartbeats(
        &self,
        pair: (NodeId, NodeId),
        from: Time,
        to: Time,
    ) -> impl DoubleEndedIterator<Item = &Logged> {
        let ended = self.messages.ended_during(from, to);
        ended.filter(move |it| is_heartbeat(it, pair) && it.loss.is_none())
    }

    /// Returns the messages from `of` to `by` that a detector uses, and that ended in a period.
    pub fn transits(
        &self,
        pair: (NodeId, NodeId),
        method: Method,
        (from, to): (Time, Time),
    ) -> impl DoubleEndedIterator<Item = &Logged> + Clone {
        self.messages.ended_during(from, to).filter(move |it| match method {
            Method::Swim => (it.to, it.from) == pair && it.purpose == Purpose::Probe,
            _ => is_heartbeat(it, pair),
        })
    }

    /// Returns true if a heartbeat of a Raft leader reached `node` in a period.
    pub fn has_heard_leader(&self, node: NodeId, from: Time, to: Time) -> bool {
        let mut ended = self.messages.ended_during(from, to);
        ended.any(|it| it.to == node && it.purpose == Purpose::FromLeader && it.loss.is_none())
    }

    /// Returns true if a failed link has lost a heartbeat in a period.
    pub fn has_failed_link(&self, from: Time, to: Time) -> bool {
        self.messages.ended_during(from, to).any(|it| Loss::of(it) == Some(Loss::FailedLink))
    }

    /// Returns the silence of a pair at `at`. The monitoring node has been up since `started`.
    pub fn silence(&self, pair: (NodeId, NodeId), started: Time, at: Time) -> Silence {
        // A heartbeat that arrives at the very time of a suspicion has come after it.
        let last =
            self.arrived_heartbeats(pair, started, at.saturating_sub(Time::us(1))).next_back();
        let (last_sent, since) = last.map_or((started, started), |it| (it.sent, it.due));
        let due = (last_sent, last_sent + (at - since));
        let mut silence = Silence { since, has_heard: last.is_some(), due, ..Silence::default() };
        let sent = self.messages.sent_during(due.0 + Time::us(1), due.1);
        for heartbeat in sent.iter().filter(|it| is_heartbeat(it, pair)) {
            silence.sent += 1;
            if heartbeat.ended.is_none_or(|ended| ended > at) {
                silence.late.extend(heartbeat.expected_loss.is_none().then_some(heartbeat.sent));
            } else if let Some(loss) = Loss::of(heartbeat) {
                let (count, last) = silence.lost[loss as usize];
                silence.lost[loss as usize] = (count + 1, last.max(heartbeat.due));
            }
        }
        silence
    }
}
