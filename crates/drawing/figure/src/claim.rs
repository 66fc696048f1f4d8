//! Matches an author's claims about verdicts and events, for lessons, books and scenarios.

use crate::{Fact, FactKind, Figure, TraceEvent, TraceKind, Verdict};
use machine::Time;
use std::ops::RangeInclusive;
use std::str::FromStr;

/// The statuses that an author can expect of a verdict.
pub const STATUSES: [&str; 4] = ["holds", "violated", "unknown", "waiting"];

/// Returns the status of a verdict, which is one of [`STATUSES`].
#[must_use]
pub fn status(verdict: &Verdict) -> &'static str {
    if verdict.waiting { "waiting" } else { verdict.status.as_str() }
}

/// Returns true if a verdict has the expected status. A verdict that is `waiting` is also `unknown`.
#[must_use]
pub fn has_status(verdict: &Verdict, expected: &str) -> bool {
    expected == status(verdict) || (verdict.waiting && expected == "unknown")
}

/// The kind of an expected event, and the values that some of its fields must have.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EventPattern {
    /// The pattern as its author wrote it.
    pub text: String,
    /// The id of the event's kind.
    pub kind: String,
    /// The name and the required value of each field.
    pub fields: Vec<(String, String)>,
    /// The period in which the event must happen, from `at=1s` or `at=1s..2s`.
    at: RangeInclusive<Time>,
}

impl FromStr for EventPattern {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let malformed = || format!("expected an event such as \"leader node=B\", found {text:?}");
        let mut words = text.split_whitespace();
        let kind = words.next().filter(|kind| !kind.contains('=')).ok_or_else(malformed)?;
        let (mut fields, mut at) = (Vec::new(), Time::ZERO..=Time::MAX);
        for word in words {
            match word.split_once('=').ok_or_else(malformed)? {
                ("at", times) => {
                    let (from, to) = times.split_once("..").unwrap_or((times, times));
                    let time = |text| params::parse_duration_us(text).map(Time::us);
                    at = time(from)?..=time(to)?;
                }
                (name, value) => fields.push((name.to_owned(), value.to_owned())),
            }
        }
        Ok(Self { text: text.to_owned(), kind: kind.to_owned(), fields, at })
    }
}

impl EventPattern {
    /// Returns true if the pattern matches an event that happened at time `at`.
    #[must_use]
    pub fn matches(&self, at: Time, fact: &Fact) -> bool {
        self.at.contains(&at) && self.matches_at_any_time(fact)
    }

    /// Returns true if an event has the pattern's kind and fields.
    #[must_use]
    pub fn matches_at_any_time(&self, fact: &Fact) -> bool {
        let has = |(name, value): &(String, String)| fact.field(name) == Some(value);
        fact.kind.id() == self.kind && self.fields.iter().all(has)
    }

    /// Returns true if a time is before the period in which the event must happen.
    #[must_use]
    pub fn is_too_early(&self, at: Time) -> bool {
        at < *self.at.start()
    }
}

/// Returns the events of a period in order. This replays the computed run.
#[must_use]
pub fn events(figure: &Figure, period: RangeInclusive<Time>) -> Vec<(Time, Fact)> {
    let mut events = Vec::new();
    figure.trace(&mut |event| {
        if period.contains(&event.at) {
            events.extend(event.facts().into_iter().map(|fact| (event.at, fact)));
        }
    });
    events
}

/// The events of a whole run in order, divided by their origin.
#[derive(Default)]
pub struct Events {
    /// The events of the write that stores the first value under `stored=on`. No author wrote it.
    pub preparatory: Vec<(Time, Fact)>,
    /// All other events.
    pub authored: Vec<(Time, Fact)>,
}

impl Events {
    /// Replays a computed run.
    #[must_use]
    pub fn of(figure: &Figure) -> Self {
        let layout = figure.stepper().map(|it| it.layout()).filter(|it| it.has_initial_write);
        let (mut events, mut write) = (Self::default(), InitialWrite::default());
        figure.trace(&mut |event| {
            let has_begun = layout.as_ref().is_some_and(|it| it.begin <= event.at);
            let list = if has_begun && write.includes(event) {
                &mut events.preparatory
            } else {
                &mut events.authored
            };
            list.extend(event.facts().into_iter().map(|fact| (event.at, fact)));
        });
        events
    }
}

/// Follows the first write through a trace. Its messages are those that are sent while it is
/// pending, and those that they cause.
#[derive(Default)]
struct InitialWrite {
    client: Option<String>,
    has_ended: bool,
    messages: Vec<u64>,
    /// True if the present step handles one of the `messages`.
    is_handled: bool,
}

impl InitialWrite {
    /// Returns true if the next event of the trace belongs to the write.
    fn includes(&mut self, event: &TraceEvent) -> bool {
        let follows_message = std::mem::take(&mut self.is_handled);
        match (event.kind, &event.message) {
            (TraceKind::Client, _) if !self.has_ended => {
                self.client = self.client.take().or_else(|| event.process.clone());
                let is_own = self.client == event.process;
                let is_start = event.facts().iter().any(|it| it.kind == FactKind::WriteStart);
                self.has_ended = is_own && !is_start;
                is_own
            }
            (TraceKind::Sent, Some(message)) => {
                let is_own = follows_message || (self.client.is_some() && !self.has_ended);
                self.messages.extend(is_own.then_some(message.id));
                self.is_handled = follows_message;
                is_own
            }
            (TraceKind::Arrived | TraceKind::Lost, Some(message)) => {
                let is_own = self.messages.contains(&message.id);
                self.is_handled = is_own && event.kind == TraceKind::Arrived;
                is_own
            }
            (kind, _) => {
                self.is_handled = follows_message && kind == TraceKind::Server;
                false
            }
        }
    }
}
