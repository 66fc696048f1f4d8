//! The data that a run exports: its trace and its client history.
//!
//! The *trace* lists every event of the run. The *history* has only the clients' operations. A
//! [`Fact`] is an event in a form that programs can match, such as `leader node=B term=1`.

use crate::{Fact, FactKind};
use machine::Time;
use scene::Target;
use serde::Serialize;
pub use sim::LossReason;

/// An event in the trace of a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TraceEvent {
    /// The time of the event.
    pub at: Time,
    /// The kind of event.
    pub kind: TraceKind,
    /// The process at which the event happened, or `None` for an event in the network.
    pub process: Option<String>,
    /// The message that the event concerns.
    pub message: Option<TraceMessage>,
    /// The description that follows the time in a plain-text trace.
    pub text: String,
    /// The length in bytes of the start of `text` that only repeats other fields.
    header_len: usize,
    /// The targets that show the event, besides its process (`n:NAME`) and its message (`m:ID`).
    pub targets: Vec<Target>,
    /// For a timeout, the time at which its timer was set.
    pub timer_set_at: Option<Time>,
    /// For a lost message, the reason.
    pub loss_reason: Option<LossReason>,
    /// For a lost message, the number by which the intervention `dNUMBER` would drop it. It may
    /// differ from the message's id in the trace.
    pub drop_id: Option<u32>,
    /// The facts that only the protocol knows. [`TraceEvent::facts`] completes them.
    pub details: Vec<Fact>,
}

impl TraceEvent {
    /// Creates an event without a message, a timer or extra targets.
    #[must_use]
    pub fn new(at: Time, kind: TraceKind, process: Option<String>, mut text: String) -> Self {
        // Diagrams put invisible marks around written values, which an export must not contain.
        scene::id_marks::unmark(&mut text);
        Self {
            at,
            kind,
            process,
            message: None,
            text,
            header_len: 0,
            targets: Vec::new(),
            timer_set_at: None,
            loss_reason: None,
            drop_id: None,
            details: Vec::new(),
        }
    }

    /// Creates the event for the sending, arrival or loss of a message: `sent A->B #7 PAYLOAD`.
    #[must_use]
    pub fn of_message(at: Time, kind: TraceKind, message: TraceMessage, payload: String) -> Self {
        let TraceMessage { id, from, to } = &message;
        let (verb, process) = match kind {
            TraceKind::Sent => ("sent", Some(from.clone())),
            TraceKind::Arrived => ("arrived", Some(to.clone())),
            _ => ("lost", None),
        };
        let header = format!("{verb} {from}->{to} #{id} ");
        Self { message: Some(message), ..Self::new(at, kind, process, payload) }
            .with_header(&header)
    }

    /// Prefixes the text with a header, which [`TraceEvent::body`] omits.
    #[must_use]
    pub fn with_header(mut self, header: &str) -> Self {
        let mut header = header.to_owned();
        scene::id_marks::unmark(&mut header);
        self.text.insert_str(0, &header);
        self.header_len += header.len();
        self
    }

    /// Sets the reason for a loss, and appends its `description` to the text.
    #[must_use]
    pub fn with_loss_reason(self, reason: LossReason, description: &str) -> Self {
        Self { text: format!("{} ({description})", self.text), loss_reason: Some(reason), ..self }
    }

    /// Adds targets that show the event.
    #[must_use]
    pub fn with_targets(mut self, targets: impl IntoIterator<Item = impl Into<Target>>) -> Self {
        self.targets.extend(targets.into_iter().map(Into::into));
        self
    }

    /// Adds facts that only the protocol knows.
    #[must_use]
    pub fn with_details(mut self, details: impl IntoIterator<Item = Fact>) -> Self {
        self.details.extend(details);
        self
    }

    /// Returns the event's `details`, and the basic fact of its kind, such as `sent from=A to=B`.
    /// A fact without a `node` field gets the event's process as its first field.
    #[must_use]
    pub fn facts(&self) -> Vec<Fact> {
        let mut facts = self.details.clone();
        if let Some(kind) = self.kind.fact_kind() {
            if facts.iter().all(|fact| fact.kind != kind) {
                facts.insert(0, Fact::new(kind));
            }
            let basic_fact = facts.iter_mut().find(|fact| fact.kind == kind);
            if let (Some(fact), Some(TraceMessage { from, to, .. })) = (basic_fact, &self.message) {
                fact.fields.extend([("from", from.clone()), ("to", to.clone())]);
            }
        }
        if let Some(process) = &self.process {
            for fact in facts.iter_mut().filter(|fact| fact.field("node").is_none()) {
                fact.fields.insert(0, ("node", process.clone()));
            }
        }
        facts
    }

    /// Returns the text after its header, or `None` if the text has no header. The body of a
    /// message event is the payload, followed by the reason for any loss.
    #[must_use]
    pub fn body(&self) -> Option<&str> {
        self.text.get(self.header_len..).filter(|_| self.header_len > 0)
    }
}

/// The message that a trace event refers to.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TraceMessage {
    /// The message id, which is the same in its send, arrival and loss events.
    pub id: u64,
    /// The sender.
    pub from: String,
    /// The receiver.
    pub to: String,
}

/// The kind of a trace event.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum TraceKind {
    /// A message was sent.
    Sent,
    /// A message arrived, or was queued for a paused process.
    Arrived,
    /// A message was lost.
    Lost,
    /// A timer expired.
    Timeout,
    /// A failure detector began to suspect a process, possibly because the adversary forced it to.
    Suspected,
    /// A failure detector stopped suspecting a process.
    Trusted,
    /// A client invoked an operation or received a response.
    Client,
    /// A server logged an event.
    Server,
    /// A process crashed.
    Crash,
    /// A process restarted.
    Restart,
    /// A process was paused.
    Pause,
    /// A process resumed.
    Resume,
    /// The network was partitioned or healed.
    Network,
    /// A link began to hold back its messages.
    Hold,
    /// A link released its held messages.
    Release,
    /// An intervention was not possible.
    Impossible,
}

impl TraceKind {
    /// Returns the kind of the event's basic fact, or `None` if only its details describe it.
    fn fact_kind(self) -> Option<FactKind> {
        Some(match self {
            Self::Sent => FactKind::Sent,
            Self::Arrived => FactKind::Arrived,
            Self::Lost => FactKind::Lost,
            Self::Timeout => FactKind::Timeout,
            Self::Suspected => FactKind::Suspected,
            Self::Trusted => FactKind::Trusted,
            Self::Crash => FactKind::Crash,
            Self::Restart => FactKind::Restart,
            Self::Pause => FactKind::Pause,
            Self::Resume => FactKind::Resume,
            Self::Client
            | Self::Server
            | Self::Network
            | Self::Hold
            | Self::Release
            | Self::Impossible => return None,
        })
    }
}

/// An event in a client history, in the form that consistency checkers read.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HistoryEvent {
    /// The time of the event.
    pub at: Time,
    /// The index of the client, from 0.
    pub process: u32,
    /// The kind of event: an invocation or one of three completions.
    pub kind: HistoryEventKind,
    /// The kind of operation.
    pub f: Access,
    /// The name of the register.
    pub key: String,
    /// The value to write or the value that was read. It is `None` if unknown or absent.
    pub value: Option<u32>,
}

/// The kind of a history event, as in Jepsen's `:type` field.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum HistoryEventKind {
    /// The operation begins.
    Invoke,
    /// The operation took effect.
    Ok,
    /// The operation definitely did not take effect.
    Fail,
    /// The outcome of the operation is unknown.
    Info,
}

impl HistoryEventKind {
    /// Returns the name used in history files.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Invoke => "invoke",
            Self::Ok => "ok",
            Self::Fail => "fail",
            Self::Info => "info",
        }
    }
}

/// The kind of an operation on a register.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum Access {
    /// A read.
    Read,
    /// A write.
    Write,
}

impl Access {
    /// Returns the name used in history files.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Read => "read",
            Self::Write => "write",
        }
    }
}
