//! The text of a consensus run: its event log, the descriptions of the objects that a reader can
//! point at, and the relations between those objects.

use super::record::{EventKind, RecordedEvent};
use super::{ConsensusRun, ObservableConsensus, Record};
use crate::kit::target::AgreementTarget;
use figure::diagram::{self, message_jumps};
use figure::{LogLine, RunTarget};
use machine::{NodeId, NodeSet, Time};
use protocols::consensus::{Bit, Note};
use scene::Target;

/// The default verb forms for [`Narrator::decision_verb`].
pub const DECIDES: [&str; 2] = ["decides", "decided"];

/// A consensus run together with the terms that are used to describe it.
pub struct Narrator<'a, P: ObservableConsensus> {
    /// The run, at its playhead.
    pub run: &'a ConsensusRun<P>,
    /// The protocol's word for a round, such as "view" or "ballot".
    pub round_noun: &'static str,
    /// The verb for deciding, in the present and the past tense.
    pub decision_verb: [&'static str; 2],
    /// True if descriptions of a decision include the decided value.
    pub shows_values: bool,
    /// The function that formats a time or a duration, for example as `20 ms`.
    pub format_time: fn(Time) -> String,
}

// Deriving these traits would require `P: Copy`, although the narrator only borrows the run.
impl<P: ObservableConsensus> Clone for Narrator<'_, P> {
    fn clone(&self) -> Self {
        *self
    }
}

impl<P: ObservableConsensus> Copy for Narrator<'_, P> {}

/// A message that is in flight, delivered or lost.
pub struct MessageView<'a, P: ObservableConsensus> {
    /// The message id.
    pub id: u32,
    /// The sender and the receiver.
    pub ends: (NodeId, NodeId),
    /// The send time.
    pub sent: Time,
    /// The time of arrival or loss, which may be in the future.
    pub until: Time,
    /// The words before that time in a description, such as `arrived`.
    outcome: &'static str,
    /// The content.
    pub msg: &'a P::Msg,
}

impl<P: ObservableConsensus> MessageView<'_, P> {
    /// Returns true if `event` happened at the receiver at the time of arrival. The record has no
    /// causal links, so this coincidence counts as one.
    fn caused(&self, event: &RecordedEvent) -> bool {
        let (_, receiver) = self.ends;
        event.at == self.until && event.node == receiver
    }
}

impl<'a, P: ObservableConsensus> Narrator<'a, P> {
    /// Returns the record of the run.
    pub fn record(self) -> &'a Record {
        &self.run.record().record
    }

    /// Describes an event at `node`.
    pub fn describe_event(self, node: NodeId, kind: &EventKind) -> String {
        if let EventKind::Noted(note) = kind
            && let Some(text) = self.run.setup().machine.describe_note(node, *note)
        {
            return text;
        }
        match kind {
            EventKind::Noted(Note::EnteredRound(number)) => {
                format!("{node} begins {} {number}", self.round_noun)
            }
            EventKind::Noted(Note::Flipped(value)) => format!("{node} {} {value}", P::COIN),
            EventKind::Noted(Note::Decided(value)) => {
                let [decides, _] = self.decision_verb;
                format!("{node} {decides}{}", self.value_suffix(*value))
            }
            EventKind::Noted(note) => format!("{node} {note}"),
            EventKind::Crashed => format!("{node} crashes"),
            EventKind::Restarted => format!("{node} restarts"),
        }
    }

    fn value_suffix(self, value: Bit) -> String {
        if self.shows_values { format!(" {value}") } else { String::new() }
    }

    /// Describes a process at the playhead: its proposal, and its state or decision.
    pub fn describe_process(self, node: NodeId) -> String {
        let (world, record) = (self.run.playhead(), self.record());
        let proposal = record.proposals[node.index()];
        let subject =
            proposal.map_or_else(|| node.to_string(), |value| format!("{node} proposed {value}"));
        let and = if proposal.is_some() { " and" } else { "" };
        if record.byzantine.contains(node) {
            return format!("{node} is a Byzantine node");
        }
        let decision = record.decisions(world.now()).find(|(_, decider, _)| *decider == node);
        match (world.state(node), decision) {
            (None, _) => format!("{subject}{and} has crashed"),
            (_, Some((at, _, value))) => {
                let custom = self.run.setup().machine.describe_note(node, Note::Decided(value));
                let [_, decided] = self.decision_verb;
                let value = self.value_suffix(value);
                let text = custom.unwrap_or_else(|| format!("{subject}{and} {decided}{value}"));
                format!("{text} at {}", (self.format_time)(at))
            }
            (Some(state), None) => format!("{subject}, undecided: {}", P::describe_state(state)),
        }
    }

    /// Returns the messages in flight, followed by those that were recently delivered or lost.
    pub fn messages(self) -> impl Iterator<Item = MessageView<'a, P>> {
        let in_flight = self.run.playhead().in_flight_messages().map(|flight| MessageView {
            id: flight.id.0,
            ends: (flight.from, flight.to),
            sent: flight.sent,
            until: flight.due,
            outcome: "due",
            msg: &flight.msg,
        });
        let ended = self.run.trail().messages().map(|record| MessageView {
            id: record.id.0,
            ends: (record.from, record.to),
            sent: record.sent,
            until: record.ended,
            outcome: match record.lost {
                None => "arrived",
                Some(sim::LossReason::Dropped) => P::DROPPED,
                Some(sim::LossReason::Down) => "not received, because its receiver had crashed,",
                Some(_) => "lost",
            },
            msg: &record.msg,
        });
        in_flight.chain(ended)
    }

    /// Finds a message by its id.
    pub fn message(self, id: u32) -> Option<MessageView<'a, P>> {
        self.messages().find(|message| message.id == id)
    }

    fn event(self, index: usize) -> Option<&'a RecordedEvent> {
        self.record().events.get(index)
    }

    /// Returns the process with this name.
    fn node(self, name: &str) -> Option<NodeId> {
        let all = NodeSet::first(self.record().proposals.len());
        all.iter().find(|node| node.to_string() == name)
    }

    /// Returns the log lines for the events after `from`, up to and including `to`. The start of a
    /// round and the adoption of a value are marked as minor.
    pub fn log_lines(self, (from, to): (Time, Time)) -> Vec<LogLine> {
        let in_period = self.record().events_until(to).iter().filter(|event| event.at > from);
        let line = |event: &RecordedEvent| {
            let text = self.describe_event(event.node, &event.kind);
            match event.kind {
                EventKind::Noted(Note::EnteredRound(_) | Note::Adopted(_)) => {
                    LogLine::minor(event.at, text)
                }
                _ => LogLine::new(event.at, text),
            }
        };
        in_period.map(line).collect()
    }

    /// Returns a log line for each message delivered or lost after `from`, up to and including
    /// `to`.
    pub fn detail_log_lines(self, (from, to): (Time, Time)) -> Vec<LogLine> {
        let in_period = self
            .run
            .trail()
            .messages()
            .filter(|message| message.ended > from && message.ended <= to);
        let line = |message: &sim::MessageRecord<P::Msg>| {
            let content = P::describe_message(&message.msg);
            let delay = (self.format_time)(message.ended - message.sent);
            let text = match message.lost {
                None => {
                    format!(
                        "{} receives from {}, after {delay}: {content}",
                        message.to, message.from
                    )
                }
                Some(_) => {
                    format!("{} does not receive from {}: {content}", message.to, message.from)
                }
            };
            LogLine::minor(message.ended, text)
        };
        in_period.map(line).collect()
    }

    /// Returns the full description of a message, an event or a process.
    pub fn describe(self, target: &Target) -> Option<String> {
        match (target.decode(), target.decode()) {
            (Some(RunTarget::Message(id)), _) => self.message(id).map(
                |MessageView { id, ends, sent, until, outcome, msg, .. }| {
                    let content = P::describe_message(msg);
                    let [sent, until] = [sent, until].map(self.format_time);
                    let (from, to) = ends;
                    format!(
                        "{from} to {to}, #{id}: {content}. Sent at {sent}, {outcome} at {until}."
                    )
                },
            ),
            (_, Some(AgreementTarget::Event(id))) => self.event(id).map(|event| {
                format!(
                    "{}, at {}",
                    self.describe_event(event.node, &event.kind),
                    (self.format_time)(event.at)
                )
            }),
            (Some(RunTarget::Process(name)), _) => {
                self.node(name).map(|node| self.describe_process(node))
            }
            _ => None,
        }
    }

    /// Returns the times of a message or an event that the reader can jump to.
    pub fn time_jumps(self, target: &Target) -> Vec<diagram::TimeJump> {
        match (target.decode(), target.decode()) {
            (Some(RunTarget::Message(id)), _) => self
                .message(id)
                .map_or_else(Vec::new, |message| message_jumps((message.sent, message.until))),
            (_, Some(AgreementTarget::Event(id))) => {
                self.event(id).map(|event| (event.at, "Go to this event")).into_iter().collect()
            }
            _ => Vec::new(),
        }
    }

    /// Returns the events that a message caused, or the messages that caused an event.
    pub fn related_targets(self, target: &Target) -> Vec<Target> {
        match (target.decode(), target.decode()) {
            (Some(RunTarget::Message(id)), _) => {
                self.message(id).map_or_else(Vec::new, |message| {
                    let events = self.record().events.iter().enumerate();
                    let caused = events
                        .filter(|(_, event)| message.caused(event))
                        .map(|(index, _)| AgreementTarget::Event(index).into());
                    caused.collect()
                })
            }
            (_, Some(AgreementTarget::Event(id))) => {
                self.event(id).map_or_else(Vec::new, |event| {
                    let causes = self.messages().filter(|message| message.caused(event));
                    causes.map(|message| RunTarget::Message(message.id).into()).collect()
                })
            }
            _ => Vec::new(),
        }
    }
}
