//! Replays the trace of a store, so that a checker can ask about its state at any time.

use figure::{Fact, TraceEvent, TraceKind};
use machine::Time;
use std::collections::BTreeSet;

/// The events of a trace up to some time.
#[derive(Clone, Copy)]
pub struct Past<'a>(pub &'a [TraceEvent]);

/// Returns an event's fact of this kind.
pub fn fact<'a>(event: &'a TraceEvent, kind: &str) -> Option<&'a Fact> {
    event.details.iter().find(|fact| fact.kind.id() == kind)
}

/// Returns true if an event happened at the process `node`.
pub fn is_at(event: &TraceEvent, node: &str) -> bool {
    event.process.as_deref() == Some(node)
}

/// Returns the sender and the receiver of an event's message.
pub fn ends(event: &TraceEvent) -> (&str, &str) {
    event.message.as_ref().map_or(("", ""), |message| (&message.from, &message.to))
}

/// Returns true if an event's message starts with one of the `prefixes`.
pub fn says(event: &TraceEvent, prefixes: &[&str]) -> bool {
    event.message.is_some()
        && prefixes.iter().any(|prefix| event.body().unwrap_or_default().starts_with(prefix))
}

/// Returns true if an event's text has this word, such as `x=7`.
pub fn has_word(event: &TraceEvent, word: &str) -> bool {
    event.body().unwrap_or_default().split([' ', ',', ';']).any(|it| it == word)
}

impl<'a> Past<'a> {
    pub fn until(self, at: Time) -> Self {
        Self(&self.0[..self.0.partition_point(|event| event.at <= at)])
    }

    pub fn since(self, at: Time) -> Self {
        Self(&self.0[self.0.partition_point(|event| event.at < at)..])
    }

    pub fn of_kind(
        self,
        kind: TraceKind,
    ) -> impl DoubleEndedIterator<Item = &'a TraceEvent> + Clone {
        self.0.iter().filter(move |event| event.kind == kind)
    }

    /// Returns the last fact of one of the `kinds` at `node`.
    pub fn last_fact(self, node: &str, kinds: &[&str]) -> Option<(Time, &'a Fact)> {
        let mut events = self.0.iter().rev().filter(|event| is_at(event, node));
        events.find_map(|event| Some((event.at, kinds.iter().find_map(|kind| fact(event, kind))?)))
    }

    /// Returns true if `node` has logged a line with this text.
    pub fn has_logged(self, node: &str, text: &str) -> bool {
        self.of_kind(TraceKind::Server).any(|event| is_at(event, node) && event.text.contains(text))
    }

    /// Returns true if the last crash, restart, pause or resumption of `node` has this kind.
    pub fn is_in_state(self, node: &str, state: TraceKind) -> bool {
        use TraceKind::{Crash, Pause, Restart, Resume};
        let is_change = |it: &&TraceEvent| matches!(it.kind, Crash | Restart | Pause | Resume);
        self.0
            .iter()
            .filter(is_change)
            .rfind(|it| is_at(it, node))
            .is_some_and(|it| it.kind == state)
    }

    /// Returns true if `node` has won an election, and has neither stepped down nor crashed since.
    pub fn leads(self, node: &str) -> bool {
        self.last_fact(node, &["leader", "step-down"]).is_some_and(|(at, fact)| {
            fact.kind.id() == "leader"
                && !self.since(at).of_kind(TraceKind::Crash).any(|it| is_at(it, node))
        })
    }

    /// Returns the servers on the side of `node`, or `None` if the network has no partition.
    pub fn side(self, node: &str) -> Option<BTreeSet<&'a str>> {
        let groups =
            fact(self.of_kind(TraceKind::Network).next_back()?, "partition")?.field("groups")?;
        let mut sides = groups.split('/').map(|side| side.split(',').collect::<BTreeSet<_>>());
        sides.find(|side| side.contains(node))
    }

    /// Returns the servers that take part in any message or event.
    pub fn servers(self) -> BTreeSet<&'a str> {
        let ids = self.0.iter().flat_map(|it| [it.process.as_deref().unwrap_or(""), ends(it).1]);
        ids.filter(|id| !id.is_empty() && !id.starts_with('c')).collect()
    }

    /// Returns the arrival of a message that was sent.
    pub fn arrival(self, sent: &TraceEvent) -> Option<&'a TraceEvent> {
        let id = sent.message.as_ref()?.id;
        let mut arrivals = self.since(sent.at).of_kind(TraceKind::Arrived);
        arrivals.find(|it| it.message.as_ref().is_some_and(|message| message.id == id))
    }

    /// Returns the start of the write of a value.
    pub fn write_of(self, value: &str) -> Option<&'a TraceEvent> {
        self.0
            .iter()
            .find(|it| fact(it, "write-start").is_some_and(|it| it.field("value") == Some(value)))
    }
}
