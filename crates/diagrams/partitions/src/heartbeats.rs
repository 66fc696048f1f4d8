//! The log of every heartbeat and SWIM probe, and the silence that it shows before a suspicion.
//!
//! In a pair of nodes, `by` monitors `of`. A heartbeat is *due* once it would have arrived, had it
//! been as fast as the last heartbeat that did arrive.

use super::cluster::Msg;
use figure::{KeyMessage, RunTarget};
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

    /// Classifies the simulator's reason. A crashed receiver expects no heartbeat.
    fn of(reason: LossReason, flight: &InFlightMessage<Msg>, network: &Network) -> Option<Self> {
        Some(match reason {
            LossReason::Cut => Self::FailedLink,
            // The scheduled fault is a probability of loss, which applies when a message is sent.
            LossReason::Random => match network.fault((flight.from, flight.to), flight.sent) {
                Some(fault) if fault.loss == machine::Ratio::ONE => Self::FailedLink,
                Some(_) => Self::DegradedLink,
                None => Self::Random,
            },
            LossReason::Dropped => Self::Dropped,
            LossReason::Full | LossReason::Queue => Self::Overflow,
            LossReason::Down => return None,
        })
    }
}

/// A step in the life of a heartbeat.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Stage {
    Sent {
        will_be_lost: bool,
    },
    Arrived,
    Lost(Option<Loss>),
    /// A heartbeat of Raft's leader has arrived. The failure detectors do not see it.
    ArrivedFromLeader,
    /// One of SWIM's messages has arrived or was lost.
    ProbeEnded,
}

#[derive(Clone, Copy)]
struct Entry {
    id: u32,
    at: Time,
    sent: Time,
    /// The receiver and the sender.
    pair: (NodeId, NodeId),
    stage: Stage,
    /// The reason for which the network lost the message.
    loss: Option<LossReason>,
}

/// A detector's message that has arrived or was lost.
#[derive(Clone, Copy)]
pub struct Transit {
    /// The id of the message.
    pub id: u32,
    /// The send time.
    pub sent: Time,
    /// The time of the arrival or the loss.
    pub ended: Time,
    /// The reason for which the network lost the message.
    pub loss: Option<LossReason>,
}

impl From<Transit> for KeyMessage {
    fn from(Transit { id, sent, ended, .. }: Transit) -> Self {
        Self { target: RunTarget::Message(id).into(), sent, ended }
    }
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

/// The sends, arrivals and losses of all heartbeats, in chronological order.
#[derive(Clone, Default)]
pub struct HeartbeatLog(Vec<Entry>);

impl HeartbeatLog {
    /// Logs that a message was sent, if it is a heartbeat.
    pub fn add_sent(&mut self, at: Time, flight: &InFlightMessage<Msg>) {
        self.add(at, flight, Stage::Sent { will_be_lost: flight.loss.is_some() }, None);
    }

    /// Logs that a message has arrived, if it is a heartbeat or a probe.
    pub fn add_arrived(&mut self, at: Time, flight: &InFlightMessage<Msg>) {
        self.add(at, flight, Stage::Arrived, None);
    }

    /// Logs that a message was lost, if it is a heartbeat or a probe.
    pub fn add_lost(
        &mut self,
        at: Time,
        flight: &InFlightMessage<Msg>,
        reason: LossReason,
        network: &Network,
    ) {
        let loss = Loss::of(reason, flight, network);
        self.add(at, flight, Stage::Lost(loss), loss.and(Some(reason)));
    }

    fn add(&mut self, at: Time, flight: &InFlightMessage<Msg>, stage: Stage, loss: Option<LossReason>) {
        let stage = match (&flight.msg, stage) {
            (Msg::Detector(monitor::Msg::Alive(_)), _) => stage,
            (Msg::Detector(monitor::Msg::Swim(_)), Stage::Arrived | Stage::Lost(_)) => {
                Stage::ProbeEnded
            }
            (
                Msg::Raft(WireMessage::Peer(
                    raft::Message::Append(_) | raft::Message::InstallSnapshot { .. },
                )),
                Stage::Arrived,
            ) => Stage::ArrivedFromLeader,
            _ => return,
        };
        self.0.push(Entry {
            id: flight.id.0,
            at,
            sent: flight.sent,
            pair: (flight.to, flight.from),
            stage,
            loss,
        });
    }

    /// Returns the position to which [`HeartbeatLog::rewind_to`] can return.
    pub fn position(&self) -> usize {
        self.0.len()
    }

    /// Removes the entries that were added after `position`.
    pub fn rewind_to(&mut self, position: usize) {
        self.0.truncate(position);
    }

    /// Returns the entries from `from` up to and including `to`.
    fn between(&self, from: Time, to: Time) -> &[Entry] {
        let until = &self.0[..self.0.partition_point(|entry| entry.at <= to)];
        &until[until.partition_point(|entry| entry.at < from)..]
    }

    /// Returns the send time and the arrival time of the pair's last heartbeat that arrived in a
    /// period.
    pub fn last_arrival(
        &self,
        pair: (NodeId, NodeId),
        from: Time,
        to: Time,
    ) -> Option<(Time, Time)> {
        let is_arrival = |entry: &&Entry| entry.pair == pair && entry.stage == Stage::Arrived;
        self.between(from, to).iter().rfind(is_arrival).map(|entry| (entry.sent, entry.at))
    }

    /// Returns the times at which the pair's heartbeats arrived in a period.
    pub fn arrivals(
        &self,
        pair: (NodeId, NodeId),
        from: Time,
        to: Time,
    ) -> impl Iterator<Item = Time> {
        let is_arrival = move |entry: &&Entry| entry.pair == pair && entry.stage == Stage::Arrived;
        self.between(from, to).iter().filter(is_arrival).map(|entry| entry.at)
    }

    /// Returns the messages from `of` to `by` that a detector uses, and that ended in a period.
    pub fn transits(
        &self,
        pair: (NodeId, NodeId),
        method: Method,
        (from, to): (Time, Time),
    ) -> impl DoubleEndedIterator<Item = Transit> + Clone {
        self.between(from, to).iter().filter(move |it| it.pair == pair).filter_map(move |it| {
            let is_used = matches!(
                (it.stage, method == Method::Swim),
                (Stage::ProbeEnded, true) | (Stage::Arrived | Stage::Lost(_), false)
            );
            is_used.then_some(Transit { id: it.id, sent: it.sent, ended: it.at, loss: it.loss })
        })
    }

    /// Returns true if a heartbeat of a Raft leader reached `node` in a period.
    pub fn has_heard_leader(&self, node: NodeId, from: Time, to: Time) -> bool {
        let mut entries = self.between(from, to).iter();
        entries.any(|entry| entry.pair.0 == node && entry.stage == Stage::ArrivedFromLeader)
    }

    /// Returns true if a failed link has lost a heartbeat in a period.
    pub fn has_failed_link(&self, from: Time, to: Time) -> bool {
        let failure = Stage::Lost(Some(Loss::FailedLink));
        self.between(from, to).iter().any(|entry| entry.stage == failure)
    }

    /// Returns the silence of a pair at `at`. The monitoring node has been up since `started`.
    pub fn silence(&self, pair: (NodeId, NodeId), started: Time, at: Time) -> Silence {
        // A heartbeat that arrives at the very time of a suspicion has come after it.
        let last = self.last_arrival(pair, started, at.saturating_sub(Time::us(1)));
        let (last_sent, since) = last.unwrap_or((started, started));
        let due = (last_sent, last_sent + (at - since));
        let mut silence = Silence { since, has_heard: last.is_some(), due, ..Silence::default() };
        let is_due =
            |entry: &&Entry| entry.pair == pair && entry.sent > due.0 && entry.sent <= due.1;
        for entry in self.between(last_sent, at).iter().filter(is_due) {
            match entry.stage {
                Stage::Sent { will_be_lost } => {
                    silence.sent += 1;
                    silence.late.extend((!will_be_lost).then_some(entry.sent));
                    continue;
                }
                Stage::ArrivedFromLeader | Stage::ProbeEnded { .. } => continue,
                Stage::Lost(Some(loss)) => {
                    let (count, _) = silence.lost[loss as usize];
                    silence.lost[loss as usize] = (count + 1, entry.at);
                }
                Stage::Arrived | Stage::Lost(None) => {}
            }
            silence.late.retain(|sent| *sent != entry.sent);
        }
        silence
    }
}
