//! Matches an author's claims about verdicts and events, for lessons, books and scenarios.

use crate::{Fact, Figure, Verdict};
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
        let has = |(name, value): &(String, String)| fact.field(name) == Some(value);
        fact.kind.id() == self.kind && self.at.contains(&at) && self.fields.iter().all(has)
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
