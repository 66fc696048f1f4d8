//! The events of a path through a state graph, for printing and drawing.

use machine::NodeId;

/// One event of a trace.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Event {
    /// The process at which the event happens.
    pub node: NodeId,
    /// The kind of event.
    pub kind: EventKind,
    /// The result that the process reaches through this event, as a verb phrase: `decides 0`.
    pub result: Option<String>,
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
    /// A timer expires. The fields are the text before and after the process's name, such as
    /// `the client of` and `reads`.
    Timeout(&'static str, String),
    /// The process crashes.
    Crash,
    /// The process has been crashed from the start.
    Absence,
    /// The process restarts.
    Recovery,
    /// Any other event, with the model's own description.
    Other(String),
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
        let sentence = match &self.kind {
            EventKind::Result => {
                return format!("{node} {}", self.result.as_deref().unwrap_or_default());
            }
            EventKind::Arrival(MessageInfo { from, payload, .. }, drawn) => {
                let draws = drawn.map(|drawn| format!(" and draws {drawn}")).unwrap_or_default();
                format!("{node} receives {payload} from {}{draws}", name(*from))
            }
            EventKind::Loss(MessageInfo { from, payload, .. }) => {
                format!("{payload} from {} to {node} is lost", name(*from))
            }
            EventKind::Timeout(prefix, suffix) => format!("{prefix} {node} {suffix}"),
            EventKind::Crash => format!("{node} crashes"),
            EventKind::Absence => format!("{node} was dead from the start"),
            EventKind::Recovery => format!("{node} comes back"),
            EventKind::Other(description) => description.clone(),
        };
        match &self.result {
            Some(result) => format!("{sentence}, and {result}"),
            None => sentence,
        }
    }
}
