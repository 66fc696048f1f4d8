//! A run that a caller advances event by event, and adds interventions to on the way.
//!
//! Nothing is recorded, checked or drawn. A link with the same interventions gives the same run.

use machine::{NodeId, NodeSet, Time};
use sim::{BlockedLinks, Intervention, MsgId, NodeNames};

/// A run without protocol types, which only moves forwards. Its writes must go to idle clients.
pub trait Stepper {
    /// Returns the properties that never change during the run.
    fn layout(&self) -> Layout;
    /// Returns the present time.
    fn now(&self) -> Time;
    /// Processes the next event that is due by `until`. Without one, moves there and returns false.
    fn step(&mut self, until: Time) -> bool;
    /// Applies an intervention now, and returns false if it has no effect. All events of this
    /// instant must have been processed.
    fn intervene(&mut self, intervention: Intervention) -> bool;
    /// Returns the events since the previous call, in order.
    fn take_events(&mut self) -> Vec<StepEvent>;
    /// Returns the newest leader or lock holder, once that server knows of its role and takes
    /// writes.
    fn leader(&self) -> Option<NodeId>;
    /// Returns true if a server is paused.
    fn is_paused(&self, server: NodeId) -> bool;
    /// Returns false if a server has crashed, and has not restarted.
    fn is_up(&self, server: NodeId) -> bool;
    /// Returns a server's term, or 0 if it has none.
    fn term(&self, server: NodeId) -> u32;
    /// Returns the number of votes that a candidate has counted, or 0 for any other server.
    fn votes(&self, server: NodeId) -> usize;
    /// Returns a server's values of the first key, unless it has crashed or keeps no such value.
    fn values(&self, server: NodeId) -> Option<Vec<u32>>;
    /// Returns the values of a key that a picture shows in a server, unless the server has crashed.
    /// In Paxos, that is the node's accepted value.
    fn stored_values(&self, server: NodeId, key: u8) -> Option<Vec<u32>>;
    /// Lets the network lose messages at random from a later time on. It must have lost none so far.
    fn set_loss_start(&mut self, at: Time);
    /// Returns the links that are cut.
    fn blocked_links(&self) -> &BlockedLinks;
    /// Describes the contents of a message that has been sent.
    fn describe(&self, id: MsgId) -> String;
}

/// The kind of protocol in a run, which determines the statements that can drive the run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Protocol {
    /// A replicated store, whose clients read and write.
    Store,
    /// Paxos. A command makes a node propose the command's code.
    Paxos,
    /// Two-phase commit, which A coordinates. The command 1 makes A start the transaction, and the
    /// command 0 makes a participant vote no. The decision 1 is commit, and 0 is abort.
    TwoPhaseCommit,
}

/// The fixed properties of a run.
#[derive(Clone, Debug)]
pub struct Layout {
    /// The kind of protocol.
    pub protocol: Protocol,
    /// The servers and the clients.
    pub names: NodeNames,
    /// The servers that take requests.
    pub serving: NodeSet,
    /// The servers without a special function, such as that of a controller.
    pub replicas: NodeSet,
    /// The home of each client.
    pub homes: Vec<NodeId>,
    /// The typical one-way delay of the slowest link.
    pub latency: Time,
    /// The time at which the store is usually ready for requests.
    pub begin: Time,
    /// True if the first client writes the value 1 at `begin`.
    pub has_initial_write: bool,
    /// True if the servers have election timers.
    pub has_election_timers: bool,
    /// True if the store gets a leader without an intervention.
    pub elects_by_itself: bool,
}

/// One part of a step.
#[derive(Clone, Debug)]
pub enum StepEvent {
    /// A message was sent.
    Sent(Message),
    /// A message arrived, or was queued for a paused process.
    Arrived(MsgId),
    /// A message was lost.
    Lost(MsgId),
    /// A hold of its link has stopped a message.
    Held(MsgId),
    /// A client began a request.
    Invoked {
        /// The client.
        client: NodeId,
        /// The number of the key.
        key: u32,
        /// The written value, or `None` for a read.
        value: Option<u32>,
    },
    /// A client's request ended.
    Returned {
        /// The client.
        client: NodeId,
        /// The result.
        reply: Reply,
    },
    /// A server answered this client's read with these concurrent values.
    Siblings(NodeId, Vec<u32>),
    /// A server announced the winner of an election. With votes, that server is the winner.
    Elected(NodeId),
    /// A server began to rely on the lock.
    AcquiredLock(NodeId),
    /// A node of a consensus protocol decided this value.
    Decided(NodeId, u32),
}

/// A message at the time of its sending.
#[derive(Clone, Debug)]
pub struct Message {
    /// The number by which interventions name the message.
    pub id: MsgId,
    /// The sender.
    pub from: NodeId,
    /// The receiver.
    pub to: NodeId,
    /// The class, if the message has one.
    pub class: Option<MessageClass>,
    /// The time of sending.
    pub sent: Time,
    /// The time of arrival without further interventions.
    pub due: Time,
    /// True if the message is certain to be lost.
    pub is_doomed: bool,
}

/// The classes by which an author selects messages.
#[derive(Clone, Copy, Debug, PartialEq, Eq, serde::Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum MessageClass {
    /// A write, a new value or new log entries.
    Update,
    /// The answer to an update, a heartbeat, a read or a write.
    Ack,
    /// The answer to a request for a vote, or to a similar query.
    Vote,
    /// A heartbeat.
    Heartbeat,
    /// The request of phase 1, in Paxos or in two-phase commit.
    Prepare,
    /// An acceptor's answer to a prepare.
    Promise,
    /// The request of phase 2 of Paxos.
    Accept,
    /// An acceptor's answer to an accept.
    Accepted,
    /// An acceptor's refusal of a ballot.
    Reject,
    /// The announcement of a decision. As a selection, it includes the next two classes.
    Decision,
    /// The coordinator's decision to commit.
    Commit,
    /// The coordinator's decision to abort.
    Abort,
}

/// The result of a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reply {
    /// The write is acknowledged.
    Written,
    /// The read returns this value, which is 0 if the key was never written.
    Read(u32),
    /// The read returns several concurrent values.
    Siblings,
    /// The request was not executed.
    Refused,
    /// The request may have been executed.
    Unknown,
}
