//! A parsed scenario. All names and values are the author's own words. In place of a server's name,
//! a statement can have the [phrase of a role](crate::Role::phrase).
//!
//! To add a statement, take `A pauses` as your model:
//!
//! 1. Add a variant here, list its names in `names_mut`, and parse it in `parse/grammar.rs`.
//! 2. Add its form and its fixed words to `forms.rs`, which the editor's help and the corrections of
//!    misspellings use. If only some protocols have it, also name them in `scope` in `protocol.rs`.
//!    A new placeholder goes into `web/js/write/completion.js`, and a new event into `vocabulary.rs`.
//! 3. Perform it in `resolve.rs` or its folder, or check it in `claims.rs`. An action without an
//!    effect is an error. Give each error that a slider can cause a sentence with `for_readers`.
//! 4. Test its meaning and its errors, and add it to the random statements of the tests `properties`.
//! 5. List it in `docs/scenarios.md`, and translate its messages. If `content/databases/` uses it,
//!    also perform it in `tests/real/interpreter.mjs`.

use figure::claim::EventPattern;
use figure::stepper::MessageClass;
use machine::Time;
use params::Link;
use serde::{Serialize, Serializer};

/// A scenario's link and statements.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Scenario {
    /// The diagram and its settings.
    pub link: Link,
    /// The value of the link's key `zoom`, which only a page reads.
    pub zoom: Option<String>,
    /// The number of the link's line, from 1.
    pub link_line: usize,
    /// The statements, in order.
    pub statements: Vec<Line>,
}

/// A statement with its place in the text.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Line {
    /// The line number, from 1.
    pub number: usize,
    /// The text, without a list bullet, a final full stop or a comment.
    pub text: String,
    /// The comment after the statement, without its `#`.
    #[serde(skip)]
    pub comment: String,
    /// The meaning of the text.
    pub statement: Statement,
}

/// One sentence of a scenario.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Statement {
    /// An action, whose messages the next line waits for.
    Act(Action),
    /// `hold updates from A to B C`
    Hold(Messages),
    /// `lose the next ack from B to A`
    Lose(Messages),
    /// `wait 100ms`
    Wait(Time),
    /// `until A leads`
    Until(Event),
    /// `show`
    Show,
    /// `start the picture`
    StartPicture,
    /// `note at A: not replicated yet`
    Note {
        /// The server or the client.
        process: String,
        /// The author's words, exactly as typed.
        text: String,
    },
    /// `expect B decides X`
    ExpectDecision {
        /// The node.
        server: String,
        /// The expected value, or `None` for `nothing`.
        value: Option<String>,
    },
    /// `expect no decision`
    ExpectNoDecision,
    /// `expect Bob reads 1`
    ExpectRead {
        /// The client whose latest request is checked.
        client: String,
        /// The expected value, or `None` for `nothing`.
        value: Option<String>,
    },
    /// `expect Alice is waiting`. In two-phase commit, the name is that of a node.
    ExpectWaiting(String),
    /// `expect A stores 2 in y`
    ExpectStored {
        /// The server.
        server: String,
        /// The expected value, or `None` for `nothing`.
        value: Option<String>,
        /// The key, if the line names one.
        key: Option<String>,
    },
    /// `expect linearizable: violated`
    Expect(Claim),
}

/// An action of a client, a server or the network.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Action {
    /// `Alice writes 2 to y at A`, or `Bob reads y at B`
    Request(Request),
    /// `A proposes X`
    Propose {
        /// The proposer.
        server: String,
        /// The proposed value.
        value: String,
    },
    /// `A starts the transaction`
    StartTransaction(String),
    /// `B votes no`
    VoteNo(String),
    /// `A crashes`
    Crash(String),
    /// `A restarts`, or `A restarts empty`
    Restart {
        /// The server.
        server: String,
        /// True if the server has lost its disk.
        is_empty: bool,
    },
    /// `A pauses`
    Pause(String),
    /// `A resumes`
    Resume(String),
    /// `A times out`
    TimeOut(String),
    /// `partition A | B C`. The servers that are in no group form one more group.
    Partition(Vec<Vec<String>>),
    /// `cut A to B`, or `cut A and B`
    Cut {
        /// The sender.
        from: String,
        /// The receivers.
        to: Vec<String>,
        /// True if the opposite direction is cut too.
        is_two_way: bool,
    },
    /// `heal`
    Heal,
    /// `release`, or `release A to B`
    Release(Option<Messages>),
    /// `the clock of A runs at 80%`
    ClockRate {
        /// The server.
        server: String,
        /// The rate, as a percentage of the normal rate.
        percent: u32,
    },
}

/// A client's read or write.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Request {
    /// The client.
    pub client: String,
    /// The value to write, or `None` for a read.
    pub value: Option<String>,
    /// The key, if the line names one.
    pub key: Option<String>,
    /// The server, if the line names one.
    pub server: Option<String>,
}

/// A selection of messages. Servers and clients can both be senders and receivers.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Messages {
    /// The class, or `None` for all messages.
    pub class: Option<MessageClass>,
    /// The senders.
    pub from: Vec<String>,
    /// The receivers.
    pub to: Vec<String>,
}

/// An event that `until` waits for.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Event {
    /// `A leads`
    Leads(String),
    /// `A acquires the lock`
    AcquiresLock(String),
    /// `A receives an ack from B`
    Receives(Messages),
    /// `another node leads`
    AnotherLeads,
    /// `Alice is done`
    Done(String),
    /// `B decides`
    Decides(String),
}

/// A claim about the run up to its line.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Claim {
    /// `linearizable: violated`
    Verdict {
        /// The verdict's id.
        id: String,
        /// One of [`figure::claim::STATUSES`].
        status: &'static str,
    },
    /// `event: leader node=B`
    Event(#[serde(serialize_with = "pattern_text")] EventPattern),
}

fn pattern_text<S: Serializer>(pattern: &EventPattern, serializer: S) -> Result<S::Ok, S::Error> {
    serializer.serialize_str(&pattern.text)
}

/// The function of a name in a statement.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum NameUse {
    /// The client of a request, which this use declares.
    Client,
    /// A server, a role, or a client that a request declares.
    Process,
    /// The value of an event's field, which may be a server or a client.
    Field,
    Key,
    Value,
}

impl Statement {
    /// Returns the author's names in the statement.
    pub(crate) fn names_mut(&mut self) -> Vec<(NameUse, &mut String)> {
        let mut names = Vec::new();
        let processes: Vec<&mut String> = match self {
            Self::Act(Action::Request(Request { client, value, key, server })) => {
                names.push((NameUse::Client, client));
                names.extend(value.iter_mut().map(|it| (NameUse::Value, it)));
                names.extend(key.iter_mut().map(|it| (NameUse::Key, it)));
                server.iter_mut().collect()
            }
            Self::ExpectRead { client: name, value }
            | Self::ExpectDecision { server: name, value } => {
                names.extend(value.iter_mut().map(|it| (NameUse::Value, it)));
                vec![name]
            }
            Self::ExpectStored { server, value, key } => {
                names.extend(value.iter_mut().map(|it| (NameUse::Value, it)));
                names.extend(key.iter_mut().map(|it| (NameUse::Key, it)));
                vec![server]
            }
            Self::Act(Action::Propose { server, value }) => {
                names.push((NameUse::Value, value));
                vec![server]
            }
            Self::Expect(Claim::Event(pattern)) => {
                names.extend(pattern.fields.iter_mut().map(|(field, word)| match field.as_str() {
                    "key" => (NameUse::Key, word),
                    "value" => (NameUse::Value, word),
                    _ => (NameUse::Field, word),
                }));
                Vec::new()
            }
            Self::Act(
                Action::Crash(name)
                | Action::Restart { server: name, .. }
                | Action::Pause(name)
                | Action::Resume(name)
                | Action::TimeOut(name)
                | Action::StartTransaction(name)
                | Action::VoteNo(name)
                | Action::ClockRate { server: name, .. },
            )
            | Self::ExpectWaiting(name)
            | Self::Until(
                Event::Leads(name)
                | Event::AcquiresLock(name)
                | Event::Done(name)
                | Event::Decides(name),
            ) => {
                vec![name]
            }
            Self::Note { process, .. } => vec![process],
            Self::Act(Action::Partition(groups)) => groups.iter_mut().flatten().collect(),
            Self::Act(Action::Cut { from, to, .. }) => [from].into_iter().chain(to).collect(),
            Self::Act(Action::Release(Some(messages)))
            | Self::Hold(messages)
            | Self::Lose(messages)
            | Self::Until(Event::Receives(messages)) => {
                messages.from.iter_mut().chain(&mut messages.to).collect()
            }
            Self::Act(Action::Heal | Action::Release(None))
            | Self::Wait(_)
            | Self::Until(Event::AnotherLeads)
            | Self::Show
            | Self::StartPicture
            | Self::ExpectNoDecision
            | Self::Expect(Claim::Verdict { .. }) => Vec::new(),
        };
        names.extend(processes.into_iter().map(|it| (NameUse::Process, it)));
        names
    }
}

impl Line {
    /// Returns the line's request, if it is one.
    #[must_use]
    pub fn request(&self) -> Option<&Request> {
        match &self.statement {
            Statement::Act(Action::Request(request)) => Some(request),
            _ => None,
        }
    }

    pub(crate) fn is_timeout(&self) -> bool {
        matches!(self.statement, Statement::Act(Action::TimeOut(_)))
    }

    pub(crate) fn is_note(&self) -> bool {
        matches!(self.statement, Statement::Note { .. })
    }

    pub(crate) fn is_vote(&self) -> bool {
        matches!(self.statement, Statement::Act(Action::VoteNo(_)))
    }

    /// Returns the line's written or proposed value, if it has one.
    pub(crate) fn new_value(&self) -> Option<&str> {
        match &self.statement {
            Statement::Act(Action::Propose { value, .. }) => Some(value),
            _ => self.request()?.value.as_deref(),
        }
    }

    /// Returns true for `wait` and `until`.
    pub(crate) fn is_wait(&self) -> bool {
        matches!(self.statement, Statement::Wait(_) | Statement::Until(_))
    }
}
