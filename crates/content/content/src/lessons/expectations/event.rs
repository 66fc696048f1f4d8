//! Expected events, such as `leader node=B term=1`.

use figure::claim::{self, EventPattern};
use figure::{Fact, FactKind, Figure};
use machine::Time;
use serde::{Deserialize, Deserializer, de};

/// The kinds of event that are too frequent to list unless an author asks for them.
const ROUTINE: [FactKind; 4] =
    [FactKind::Sent, FactKind::Arrived, FactKind::Lost, FactKind::Timeout];

/// The largest number of events that a message lists.
const LISTED_MAX: usize = 8;

/// Returns a message, with the most similar events, unless one of `events` matches.
pub fn failure(pattern: &EventPattern, events: &[(Time, Fact)]) -> Option<String> {
    if events.iter().any(|(at, fact)| pattern.matches(*at, fact)) {
        return None;
    }
    let mut latest = latest_patterns(events, LISTED_MAX, |fact| fact.kind.id() == pattern.kind);
    if latest.is_empty() {
        latest = latest_patterns(events, LISTED_MAX, is_notable);
    }
    Some(format!("event: expected {:?}; the latest events are {latest:?}", pattern.text))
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
    let first = if since == Time::ZERO { since } else { since + Time::us(1) };
    claim::events(figure, first..=figure.now())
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
