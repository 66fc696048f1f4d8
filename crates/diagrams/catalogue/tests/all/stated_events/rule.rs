//! A rule pairs the pattern of one kind of statement with its condition on the trace.

use super::pattern::{Pattern, items};
use super::reading::{Passage, Place};
use super::run::{Attempt, Message, Request, Run};
use figure::{Figure, TraceKind};
use machine::Time;

/// The [pattern](super::pattern) of a kind of statement, and the condition under which it is true.
pub struct Rule(pub &'static str, pub Condition);

/// The condition under which a statement is true.
pub enum Condition {
    /// It is about the run as a whole.
    Event(fn(&Claim<'_>) -> bool),
    /// It introduces a request. Its latest attempt becomes the subject of the next sentences.
    Subject(fn(&Claim<'_>, &Request) -> bool),
    /// It makes an earlier attempt of the same request the subject.
    EarlierAttempt,
    /// It is about all attempts of the subject's request, which then become the subject.
    Attempts(fn(&Claim<'_>, &Request) -> bool),
    /// It is about the subject, so one attempt must satisfy it and the sentences before it.
    Detail(fn(&Claim<'_>, &Attempt<'_>) -> bool),
    /// It tells of a fault between two times. They are those of the subject, if there is one.
    Fault(fn(&Claim<'_>, Time, Time) -> bool),
    /// It is about the simulated system, so it also applies to a run without a trace.
    System(fn(&Claim<'_>) -> bool),
}

/// A sentence that has matched a rule's pattern.
pub struct Claim<'a> {
    pub figure: &'a Figure,
    /// The run that the sentence is about.
    pub run: &'a Run,
    pub passage: &'a Passage,
    /// The time at which the reader sees it.
    pub now: Time,
    /// The texts of the pattern's holes.
    pub holes: &'a [String],
}

impl Claim<'_> {
    pub fn text(&self, hole: usize) -> &str {
        &self.holes[hole]
    }

    pub fn number(&self, hole: usize) -> usize {
        self.holes[hole].parse().expect("a number")
    }

    pub fn nodes(&self, hole: usize) -> impl Iterator<Item = &str> {
        items(&self.holes[hole])
    }

    /// Returns an assignment as the trace writes it.
    pub fn data(&self, hole: usize) -> String {
        self.holes[hole].replace(' ', "")
    }

    /// Returns true if a hole names the process `id`.
    pub fn names(&self, hole: usize, id: &str) -> bool {
        match (self.text(hole), id.strip_prefix('c')) {
            ("the client", Some(_)) => true,
            (name, Some(number)) => name.strip_prefix("Client ") == Some(number),
            (name, None) => name == id,
        }
    }

    /// Returns true if a hole names the operation of a request.
    pub fn is_op(&self, hole: usize, request: &Request) -> bool {
        (self.text(hole) == "write") == request.data.is_some()
    }

    /// Returns true if the time `at` suits the sentence. A cue tells of its own moment.
    pub fn is_timely(&self, at: Time) -> bool {
        at == self.now || at < self.now && !matches!(self.passage.place, Place::Cue)
    }

    /// Returns true if an event of this kind happens to `node` at a time that suits the sentence.
    pub fn happens(&self, kind: TraceKind, node: &str, words: &str) -> bool {
        self.run.past(self.now).of_kind(kind).any(|it| {
            self.is_timely(it.at) && it.process.as_deref() == Some(node) && it.text.contains(words)
        })
    }

    /// Returns the messages that have been sent so far.
    pub fn messages(&self) -> std::slice::Iter<'_, Message> {
        self.run.sent(Time::ZERO, self.now)
    }

    /// Returns the requests that have begun so far.
    pub fn requests(&self) -> &[Request] {
        let requests = &self.run.requests;
        &requests[..requests.partition_point(|it| it.invoked <= self.now)]
    }

    /// Returns the holes of the first sentence in the same passage that matches a pattern.
    pub fn beside(&self, pattern: &str) -> Option<Vec<String>> {
        let pattern = Pattern::new(pattern);
        self.passage.sentences.iter().find_map(|sentence| pattern.holes(sentence))
    }
}
