//! The meaning of a message in terms that all stores share, and its words.

use super::siblings::Siblings;
use super::values::Values;
use crate::cluster::store::NEVER_WRITTEN;
use crate::cluster::text;
use diagram_kit::parts::text::attributes;
use figure::sketch::{self, Fill};
use i18n::{tr, translate};
use machine::{NodeId, NodeSet, Time};
use protocols::consensus::Bit;
use protocols::store::client::{Op, Outcome, Server, Value};
use scene::number;

/// A store that states the meaning of its messages.
pub trait Payloads: Server {
    /// Returns the contents of a message between servers. By default, a message has no words.
    fn payload(&self, _from: NodeId, _to: NodeId, _message: &Self::Peer) -> Payload {
        Kind::Unnamed.essential()
    }
}

/// The purpose of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Kind {
    /// A request for a value.
    Query,
    /// A new lock holder's request for the stored values, which no client has asked for.
    Load,
    /// A writer's request for the version that it must exceed.
    VersionQuery,
    /// The answer to a query.
    Found(Value),
    /// A client's request to write a value, which a server may forward.
    Write(Value),
    /// A written value on its way to a replica.
    Copy(Value),
    /// A value that a read stores before it returns.
    WriteBack(Value),
    /// A value for a replica that may have missed it.
    Repair(Value),
    /// A value that a fallback replica has kept for its owner.
    Handoff(Value),
    /// An acknowledgement.
    Ack,
    /// A follower's request for entries, which acknowledges the earlier ones.
    Fetch,
    /// The outcome of a client's request, which a server may relay.
    Response(Outcome),
    /// A request for a vote.
    Ballot,
    /// A vote, or with false its refusal.
    Vote(bool),
    /// A refusal, with the key of its words.
    Rejection(&'static str),
    /// A leader's message without entries.
    Heartbeat,
    /// A heartbeat with which a leader confirms its leadership before it answers a read.
    Confirmation,
    /// A message of PBFT.
    Agreement(Phase, Bit),
    /// Any other message, with the key of its word.
    Control(&'static str),
    /// A message of a store that has no sketch.
    Unnamed,
    /// A periodic comparison of replicas.
    Gossip,
    /// A step in a comparison of Merkle trees, with the key of its words.
    Comparison(&'static str),
}

/// The phases of PBFT.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Phase {
    /// The leader's proposal.
    Propose,
    /// The acceptance of a proposal.
    Prepare,
    /// A vote for a decision in this view.
    Commit(u32),
    /// The report of a decision.
    Decided,
}

impl From<Op> for Kind {
    fn from(op: Op) -> Self {
        if let Op::Write(_, value) = op { Self::Write(value) } else { Self::Query }
    }
}

impl Kind {
    /// Returns the register's value that the message carries.
    pub fn value(self) -> Option<Value> {
        match self {
            Self::Found(value)
            | Self::Write(value)
            | Self::Copy(value)
            | Self::WriteBack(value)
            | Self::Repair(value)
            | Self::Handoff(value)
            | Self::Response(Outcome::Read(value, _)) => Some(value),
            _ => None,
        }
    }

    /// Returns the purpose that the message has as a part of a client's request.
    #[must_use]
    pub fn within(self, request: Option<Op>) -> Self {
        match (self, request) {
            (Self::Query, Some(Op::Write(..))) => Self::VersionQuery,
            (Self::Copy(value), Some(Op::Read(_))) => Self::WriteBack(value),
            _ => self,
        }
    }

    /// Returns true if the message makes no sense without the message that it answers.
    pub fn is_reply(self) -> bool {
        matches!(
            self,
            Self::Found(_) | Self::Ack | Self::Fetch | Self::Vote(_) | Self::Rejection(_)
        )
    }

    /// Returns the payload of a message that a textbook draws even if it has no effect.
    pub fn essential(self) -> Payload {
        Payload { kind: self, tag: None, siblings: Siblings::default(), is_essential: true }
    }

    /// Returns the payload of a message that is drawn only for its consequences.
    pub fn routine(self) -> Payload {
        Payload { is_essential: false, ..self.essential() }
    }
}

/// The state by which a protocol decides between leaders or between writes.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Tag {
    Term(u32),
    Epoch(u32),
    View(u32),
    /// A fencing token.
    Token(u32),
    /// The holder of a lock.
    Holder(NodeId),
    /// The owner for which a fallback replica keeps a write.
    Hint(NodeId),
    /// A reading of a clock.
    Timestamp(Time),
    /// A Lamport timestamp, whose node breaks ties.
    Lamport(u32, NodeId),
    /// The replicas for which a write waits.
    InSync(NodeSet),
    /// The number of writes that share one message.
    Batch(usize),
    /// The reason to refuse a candidate whose log is behind the voter's.
    LogBehind,
}

impl Tag {
    pub fn text(self) -> String {
        match self {
            Self::Term(term) => tr!("term {term}"),
            Self::Epoch(epoch) => tr!("epoch {epoch}"),
            Self::InSync(members) => tr!("in sync: {set}", set = text::set(members)),
            Self::Batch(count) => tr!("batch of {count} write" | "batch of {count} writes" % count),
            Self::LogBehind => tr!("log is behind").into(),
            Self::View(view) => tr!("view {view}"),
            Self::Token(epoch) => tr!("token {epoch}"),
            Self::Holder(node) => tr!("leased to {node}", node = text::server(node.0)),
            Self::Hint(node) => tr!("hint for {node}", node = text::server(node.0)),
            Self::Timestamp(time) => tr!("timestamp {stamp}\u{a0}ms", stamp = time.as_us() / 1000),
            Self::Lamport(count, node) => {
                tr!("timestamp ({count}, {node})", node = text::server(node.0))
            }
        }
    }
}

/// Describes a clock that is ahead by `offset_us`, or behind if that is negative.
pub fn skew_text(offset_us: i64) -> String {
    let skew = number::duration(offset_us.unsigned_abs());
    if offset_us > 0 { tr!("clock {skew} fast") } else { tr!("clock {skew} slow") }
}

/// The contents of a message, as far as a sketch shows them.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct Payload {
    /// The kind of message.
    pub kind: Kind,
    /// The state that the message carries to decide between leaders or between writes.
    pub tag: Option<Tag>,
    /// All values of a message that carries several, of which the kind has only one.
    pub siblings: Siblings,
    /// See [`Kind::essential`].
    pub is_essential: bool,
}

impl Payload {
    /// Returns the contents with this tag.
    pub fn tagged(self, tag: impl Into<Option<Tag>>) -> Self {
        Self { tag: tag.into(), ..self }
    }

    /// Returns the carried value that determines the message's colour.
    pub fn shown_value(self, values: &Values) -> Option<Value> {
        values.latest(self.siblings.values()).or(self.kind.value())
    }

    /// Returns the siblings for a label, if the message carries several values: `2 | 3`.
    pub fn sibling_text(self, values: &Values) -> Option<String> {
        let text = Some(values.siblings(self.siblings.values())).filter(|it| !it.is_empty())?;
        Some(if self.siblings.has_more { format!("{text} | …") } else { text })
    }

    /// Returns the contents of the message's circle.
    pub fn circle(self, values: &Values) -> sketch::Value {
        if let Some(value) = self.shown_value(values) {
            let mut circle = values.circle(value);
            circle.text = self.sibling_text(values).unwrap_or(circle.text);
            return circle;
        }
        let word = match self.kind {
            Kind::Ack | Kind::Response(Outcome::Written) => tr!("message" => "ok").to_owned(),
            Kind::Response(_) => self.action(values),
            Kind::Agreement(_, value) => value.to_string(),
            _ => String::new(),
        };
        sketch::Value::new(word, Fill::Hollow)
    }

    /// Returns the contents in words: `write 1, token 1`.
    pub fn contents(self, values: &Values) -> String {
        if let Some(batch @ Tag::Batch(_)) = self.tag {
            return batch.text();
        }
        attributes(&[&self.action(values), &self.tag.map_or_default(Tag::text)])
    }

    fn action(self, values: &Values) -> String {
        let single = || self.kind.value().map(|value| values.word(value));
        self.kind.words(self.sibling_text(values).or_else(single).unwrap_or_default())
    }
}

impl Kind {
    /// Returns the purpose in one to three words, given the text of the carried value.
    pub fn words(self, value: String) -> String {
        match self {
            Kind::Unnamed => String::new(),
            Kind::Query => tr!("message" => "read").into(),
            Kind::Load => tr!("message" => "load").into(),
            Kind::VersionQuery => tr!("version?").into(),
            Kind::Found(NEVER_WRITTEN) | Kind::Response(Outcome::Read(NEVER_WRITTEN, _)) => value,
            Kind::Found(_) | Kind::Response(Outcome::Read(..)) => tr!("value {value}"),
            Kind::Copy(NEVER_WRITTEN) => tr!("message" => "delete").into(),
            Kind::Write(_) | Kind::Copy(_) => tr!("write {value}"),
            Kind::WriteBack(_) => tr!("write back {value}"),
            Kind::Repair(_) => tr!("repair: {value}"),
            Kind::Handoff(_) => tr!("hand off {value}"),
            Kind::Ack => tr!("ack").into(),
            Kind::Fetch => tr!("fetch").into(),
            Kind::Response(Outcome::Written) => tr!("message" => "ok").into(),
            Kind::Response(_) => tr!("message" => "error").into(),
            Kind::Ballot => tr!("vote?").into(),
            Kind::Vote(true) => tr!("vote" => "yes").into(),
            Kind::Vote(false) => tr!("vote" => "no").into(),
            Kind::Heartbeat => tr!("heartbeat").into(),
            Kind::Confirmation => tr!("leader?").into(),
            Kind::Agreement(Phase::Propose, value) => tr!("propose {value}"),
            Kind::Agreement(Phase::Prepare, value) => tr!("prepare {value}"),
            Kind::Agreement(Phase::Commit(_), value) => tr!("commit {value}"),
            Kind::Agreement(Phase::Decided, value) => tr!("decided {value}"),
            Kind::Rejection(key) | Kind::Control(key) | Kind::Comparison(key) => {
                translate(key).into()
            }
            Kind::Gossip => tr!("message" => "sync").into(),
        }
    }
}
