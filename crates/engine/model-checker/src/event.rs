//! The events of a path through a state graph, for printing and drawing.

use i18n::tr;
use machine::NodeId;

/// One event of a trace.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Event {
    /// The process at which the event happens.
    pub node: NodeId,
    /// The kind of event.
    pub kind: EventKind,
    /// The result that the process reaches through this event.
    pub result: Option<ProcessResult>,
}

/// The kinds of event in a trace.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum EventKind {
    /// The process has its result from the start, without any event.
    Result,
    /// A message arrives. If the step makes a random choice, the second field is the chosen
    /// outcome.
    Arrival(MessageInfo, Option<u32>),
    /// A message to the process is lost.
    Loss(MessageInfo),
    /// A timer expires.
    Timeout(TimeoutKind),
    /// The process crashes.
    Crash,
    /// The process has been crashed from the start.
    Absence,
    /// The process restarts.
    Recovery,
    /// Any other event, with the model's own description.
    Other(String),
}

/// The meaning of a timer's expiry.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TimeoutKind {
    /// One of the process's timers runs out.
    Timer,
    /// The process's only timer runs out.
    OnlyTimer,
    /// The process's client writes this value.
    Write(u32),
    /// The process's client reads.
    Read,
    /// A replica begins a round.
    Round,
    /// A client begins its transaction.
    Begin,
    /// A client retries its transaction.
    Retry,
    /// A server resends its unanswered messages.
    Resend,
}

impl TimeoutKind {
    /// Returns the label beside the process in a picture.
    #[must_use]
    pub fn label(self) -> String {
        match self {
            Self::Timer | Self::OnlyTimer => tr!("timer" => "runs out").to_owned(),
            Self::Write(value) => tr!("writes {value}"),
            Self::Read => tr!("client" => "reads").to_owned(),
            Self::Round => tr!("begins a round").to_owned(),
            Self::Begin => tr!("client" => "begins").to_owned(),
            Self::Retry => tr!("client" => "retries").to_owned(),
            Self::Resend => tr!("resends its unanswered messages").to_owned(),
        }
    }

    fn describe(self, node: &str) -> String {
        match self {
            Self::Timer => tr!("a timer of {node} runs out"),
            Self::OnlyTimer => tr!("the timer of {node} runs out"),
            Self::Write(value) => tr!("the client of {node} writes {value}"),
            Self::Read => tr!("the client of {node} reads"),
            Self::Round => tr!("replica {node} begins a round"),
            Self::Begin => tr!("client {node} begins"),
            Self::Retry => tr!("client {node} retries"),
            Self::Resend => tr!("server {node} resends its unanswered messages"),
        }
    }
}

/// A result that a process has reached.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ProcessResult {
    /// The process has decided this value.
    Decided(u8),
    /// The server has answered its client with this value.
    Answered(u32),
    /// The replica holds this data.
    Holds(String),
    /// The transaction has committed. The field lists the values that it has read, if any.
    Committed(Option<String>),
    /// The transaction was aborted.
    Aborted,
    /// The client does not know the outcome of its transaction.
    Unknown,
}

impl ProcessResult {
    /// Returns the label beside the process in a picture.
    #[must_use]
    pub fn label(&self) -> String {
        match self {
            Self::Decided(value) => tr!("decides {value}"),
            Self::Answered(value) => tr!("answers {value}"),
            Self::Holds(data) => tr!("has “{data}”"),
            Self::Committed(None) => tr!("has committed").to_owned(),
            Self::Committed(Some(values)) => tr!("has committed, and read {values}"),
            Self::Aborted => tr!("was aborted").to_owned(),
            Self::Unknown => tr!("does not know the outcome").to_owned(),
        }
    }

    /// Describes the result of the process with the name `node`.
    #[must_use]
    pub fn describe(&self, node: &str) -> String {
        match self {
            Self::Decided(value) => tr!("{node} decides {value}"),
            Self::Answered(value) => tr!("{node} answers {value}"),
            Self::Holds(data) => tr!("{node} has “{data}”"),
            Self::Committed(None) => tr!("{node} has committed"),
            Self::Committed(Some(values)) => tr!("{node} has committed, and read {values}"),
            Self::Aborted => tr!("{node} was aborted"),
            Self::Unknown => tr!("{node} does not know the outcome"),
        }
    }
}

/// A message in a trace.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MessageInfo {
    /// The sender.
    pub from: NodeId,
    /// The number of events that had happened when the message was sent. 0 is the start.
    pub sent: usize,
    /// A description of the payload.
    pub payload: String,
}

impl Event {
    /// Describes the event in a sentence, using `name` to name the processes.
    #[must_use]
    pub fn describe(&self, name: fn(NodeId) -> String) -> String {
        let node = name(self.node);
        let result = self.result.as_ref().map(|result| result.describe(&node));
        let sentence = match &self.kind {
            EventKind::Result => return result.unwrap_or_default(),
            EventKind::Arrival(MessageInfo { from, payload, .. }, drawn) => {
                let from = name(*from);
                match (drawn, &self.result) {
                    (None, Some(ProcessResult::Decided(value))) => {
                        return tr!("{node} receives {payload} from {from}, and decides {value}");
                    }
                    (None, Some(ProcessResult::Answered(value))) => {
                        return tr!("{node} receives {payload} from {from}, and answers {value}");
                    }
                    (None, _) => tr!("{node} receives {payload} from {from}"),
                    (Some(drawn), _) => {
                        tr!("{node} receives {payload} from {from} and draws {drawn}")
                    }
                }
            }
            EventKind::Loss(MessageInfo { from, payload, .. }) => {
                tr!("{payload} from {from} to {node} is lost", from = name(*from))
            }
            EventKind::Timeout(kind) => kind.describe(&node),
            EventKind::Crash => tr!("{node} crashes"),
            EventKind::Absence => tr!("{node} was dead from the start"),
            EventKind::Recovery => tr!("{node} comes back"),
            EventKind::Other(description) => description.clone(),
        };
        match result {
            Some(result) => format!("{sentence}; {result}"),
            None => sentence,
        }
    }
}
