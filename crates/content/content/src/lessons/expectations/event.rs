//! Expected events, such as `leader node=B term=1`.

use super::Unmet;
use figure::claim::{self, EventPattern, Events};
use figure::{Fact, FactKind, Figure};
use machine::Time;
use serde::{Deserialize, Deserializer, de};
use std::cell::LazyCell;
use std::ops::RangeInclusive;

/// The kinds of event that are too frequent to list unless an author asks for them.
const ROUTINE: [FactKind; 4] =
    [FactKind::Sent, FactKind::Arrived, FactKind::Lost, FactKind::Timeout];

/// The largest number of events that a message lists.
const LISTED_MAX: usize = 8;

/// Returns a report for each pattern that no event after `since`, up to the playhead, matches. The
/// events of the hidden write of `stored=on` do not count.
pub fn unmet(patterns: &[EventPattern], figure: &Figure, since: Time) -> Vec<Unmet> {
    // Each list replays the run, so it is computed only if a pattern needs it.
    let events = LazyCell::new(|| between(figure, since));
    let authored = LazyCell::new(|| Events::of(figure).authored);
    let has_hidden_write = figure.param_value("stored").is_some_and(|value| value == "on");
    let period = period(figure, since);
    let check = |pattern: &EventPattern| {
        if let Some(message) = failure(pattern, &events) {
            return Some(Unmet::from(message));
        }
        let matches = |(at, fact): &(Time, Fact)| period.contains(at) && pattern.matches(*at, fact);
        (has_hidden_write && !authored.iter().any(matches)).then(|| Unmet {
            message: format!(
                "event: only the hidden write of stored=on matches {:?}",
                pattern.text
            ),
            is_warning: true,
        })
    };
    patterns.iter().filter_map(check).collect()
}

/// Returns a message, with the most similar events, unless one of `events` matches.
fn failure(pattern: &EventPattern, events: &[(Time, Fact)]) -> Option<String> {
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

/// Returns the events after `since`, up to the playhead.
pub fn between(figure: &Figure, since: Time) -> Vec<(Time, Fact)> {
    claim::events(figure, period(figure, since))
}

/// Returns the times after `since`, up to the playhead. If `since` is zero, time zero counts too.
fn period(figure: &Figure, since: Time) -> RangeInclusive<Time> {
    let first = if since == Time::ZERO { since } else { since + Time::us(1) };
    first..=figure.now()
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
