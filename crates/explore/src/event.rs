//! What happens on a way through a graph, as it is told and drawn.

use machine::NodeId;

/// Something that happens.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Event {
    /// To which process.
    pub node: NodeId,
    /// What.
    pub what: Happening,
    /// What the process has come to by that, as a predicate: `decides 0`.
    pub result: Option<String>,
}

/// What can happen to a process.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Happening {
    /// Nothing: it has come to its result by itself.
    Result,
    /// A message reaches it, and which of several outcomes that has is drawn.
    Arrival(Letter, Option<u32>),
    /// A message to it is lost.
    Loss(Letter),
    /// A timer runs out: whose of the process's, and what it does then: `the client of`, `reads`.
    Timeout(&'static str, String),
    /// It crashes.
    Crash,
    /// It has been dead from the start.
    Absence,
    /// It comes back.
    Recovery,
    /// What a model says in its own words.
    Other(String),
}

/// A message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Letter {
    /// Whose it is.
    pub from: NodeId,
    /// After how many events it was sent; 0 is the start.
    pub sent: usize,
    /// What it says.
    pub says: String,
}

impl Event {
    /// The event in words, with processes called by their names.
    #[must_use]
    pub fn words(&self, name: fn(NodeId) -> String) -> String {
        let node = name(self.node);
        let what = match &self.what {
            Happening::Result => {
                return format!("{node} {}", self.result.as_deref().unwrap_or_default());
            }
            Happening::Arrival(Letter { from, says, .. }, drawn) => {
                let draws = drawn.map(|drawn| format!(" and draws {drawn}")).unwrap_or_default();
                format!("{node} receives {says} from {}{draws}", name(*from))
            }
            Happening::Loss(Letter { from, says, .. }) => {
                format!("{says} from {} to {node} is lost", name(*from))
            }
            Happening::Timeout(whose, does) => format!("{whose} {node} {does}"),
            Happening::Crash => format!("{node} crashes"),
            Happening::Absence => format!("{node} was dead from the start"),
            Happening::Recovery => format!("{node} comes back"),
            Happening::Other(words) => words.clone(),
        };
        match &self.result {
            Some(result) => format!("{what}, and {result}"),
            None => what,
        }
    }
}
