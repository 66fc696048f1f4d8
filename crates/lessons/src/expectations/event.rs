//! Expected events, such as `leader node=B term=1`.

use figure::{Fact, FactKind, Figure};
use machine::Time;
use serde::{Deserialize, Deserializer, de};
use std::ops::RangeInclusive;
use std::str::FromStr;

/// The kinds of event that are too frequent to list unless an author asks for them.
const ROUTINE: [FactKind; 4] =
    [FactKind::Sent, FactKind::Arrived, FactKind::Lost, FactKind::Timeout];

/// The largest number of events that a message lists.
const LISTED_MAX: usize = 8;

/// The kind of an expected event, and the values that some of its fields must have.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EventPattern {
    /// The pattern as its author wrote it.
    text: String,
    kind: String,
    fields: Vec<(String, String)>,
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
    /// Returns a message, with the most similar events, unless one of `events` matches.
    pub(super) fn failure(&self, events: &[(Time, Fact)]) -> Option<String> {
        let matches = |(at, fact): &(Time, Fact)| {
            let has = |(name, value): &(String, String)| fact.field(name) == Some(value);
            fact.kind.id() == self.kind && self.at.contains(at) && self.fields.iter().all(has)
        };
        if events.iter().any(matches) {
            return None;
        }
        let mut latest = latest_patterns(events, LISTED_MAX, |fact| fact.kind.id() == self.kind);
        if latest.is_empty() {
            latest = latest_patterns(events, LISTED_MAX, is_notable);
        }
        Some(format!("event: expected {:?}; the latest events are {latest:?}", self.text))
    }
}

/// Returns true unless the event is a message or a timer.
pub fn is_notable(fact: &Fact) -> bool {
    !ROUTINE.contains(&fact.kind)
}

/// Returns a pattern for each of the last `count` events that are `wanted`.
pub fn latest_patterns(
    events: &[(Time, Fact)],
    count: usize,
    wanted: impl Fn(&Fact) -> bool,
) -> Vec<String> {
    let all: Vec<_> = events.iter().filter(|(_, fact)| wanted(fact)).collect();
    let latest = &all[all.len().saturating_sub(count)..];
    latest.iter().map(|(at, fact)| format!("{fact} at={at}s")).collect()
}

/// Returns the events after `since`, up to the playhead. If `since` is zero, events at time zero
/// count too.
pub fn between(figure: &Figure, since: Time) -> Vec<(Time, Fact)> {
    let (mut events, now) = (Vec::new(), figure.now());
    figure.trace(&mut |event| {
        if (event.at > since || since == Time::ZERO) && event.at <= now {
            events.extend(event.facts().into_iter().map(|fact| (event.at, fact)));
        }
    });
    events
}

/// Reads one pattern, or a list of them.
pub fn one_or_more<'de, D: Deserializer<'de>>(
    deserializer: D,
) -> Result<Vec<EventPattern>, D::Error> {
    let values = match toml::Value::deserialize(deserializer)? {
        toml::Value::Array(values) => values,
        value => vec![value],
    };
    let parse = |value: &toml::Value| value.as_str().ok_or("an event must be a string")?.parse();
    values.iter().map(parse).collect::<Result<_, String>>().map_err(de::Error::custom)
}
