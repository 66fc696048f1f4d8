//! The text of a consensus run: its event log, the descriptions of the objects that a reader can
//! point at, and the relations between those objects.

use super::record::{EventKind, RecordedEvent};
use super::{ConsensusRun, DecisionTerm, ObservableConsensus, Record, RoundTerm};
use crate::target::AgreementTarget;
use figure::diagram::{self, message_jumps};
use figure::names::node::marked;
use figure::{LogLine, RunTarget, sentences};
use i18n::tr;
use machine::{NodeId, NodeSet, Time};
use protocols::consensus::Note;
use scene::Target;
use sim::{LossReason, MsgId};

/// A consensus run together with the terms that are used to describe it.
pub struct Narrator<'a, P: ObservableConsensus> {
    /// The run, at its playhead.
    pub run: &'a ConsensusRun<P>,
    /// The protocol's term for a round.
    pub round_term: RoundTerm,
    /// The protocol's term for a decision.
    pub decision_term: DecisionTerm,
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

/// The state of a message at the playhead.
enum Outcome {
    InFlight,
    Held,
    Arrived,
    Lost(LossReason),
}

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
    outcome: Outcome,
    /// The content.
    pub msg: &'a P::Msg,
}

impl<P: ObservableConsensus> MessageView<'_, P> {
    /// Returns true if `event` happened at the receiver at the time of arrival. The record has no
    /// causal links, so this coincidence counts as one.
    fn caused(&self, event: &RecordedEvent) -> bool {
        let (_, receiver) = self.ends;
        event.at == self.until && event.node == receiver && event.kind.note().is_some()
    }
}

impl<'a, P: ObservableConsensus> Narrator<'a, P> {
    /// Returns the record of the run.
    pub fn record(self) -> &'a Record<P::Msg> {
        &self.run.record().record
    }

    /// Describes an event together with its time.
    fn describe_dated(self, event: &RecordedEvent) -> String {
        let time = (self.format_time)(event.at);
        tr!("{event}, at {time}", event = self.describe_event(event.node, &event.kind))
    }

    /// Describes a process at the playhead: its proposal, and its state or decision.
    pub fn describe_process(self, node: NodeId) -> String {
        let (world, record, name) = (self.run.playhead(), self.record(), marked(node));
        if record.byzantine.contains(node) {
            return tr!("{name} is a Byzantine node");
        }
        let decision = record.decisions(world.now()).find(|(_, decider, _)| *decider == node);
        match (record.proposals[node.index()], world.state(node), decision) {
            (Some(input), None, _) => tr!("{name} proposed {input} and has crashed"),
            (None, None, _) => tr!("{name} has crashed"),
            (Some(input), _, Some((at, _, value)))
                if self.shows_values && self.decision_term == DecisionTerm::Decides =>
            {
                let time = (self.format_time)(at);
                tr!("{name} proposed {input} and decided {value} at {time}")
            }
            (_, _, Some((at, _, value))) => {
                let kind = EventKind::Noted(Note::Decided(value));
                self.describe_dated(&RecordedEvent { at, node, kind })
            }
            (input, Some(state), None) => {
                let state = P::describe_state(state);
                match input {
                    Some(input) => tr!("{name} proposed {input}, undecided: {state}"),
                    None => tr!("{name}, undecided: {state}"),
                }
            }
        }
    }

    /// Describes a message: its ends, its content and its outcome.
    fn describe_message(self, message: &MessageView<'_, P>) -> String {
        let (id, content) = (message.id, P::describe_message(message.msg));
        let [from, to] = [message.ends.0, message.ends.1].map(marked);
        let [sent, until] = [message.sent, message.until].map(self.format_time);
        let is_readers_drop = self.is_dropped(MsgId(id));
        let outcome = match message.outcome {
            Outcome::InFlight => tr!("Sent at {sent}, due at {until}."),
            Outcome::Held => tr!("Sent at {sent}, and held until its release."),
            Outcome::Arrived => tr!("Sent at {sent}, arrived at {until}."),
            Outcome::Lost(LossReason::Dropped) if P::DROPS_ARE_UNSENT && !is_readers_drop => {
                tr!("It was never sent, because its sender crashed at {until}.")
            }
            Outcome::Lost(LossReason::Down) => {
                tr!(
                    "Sent at {sent}, but not received at {until}, because its receiver had crashed."
                )
            }
            Outcome::Lost(LossReason::Cut) => {
                tr!("Sent at {sent}, but lost at {until}, because its link was cut.")
            }
            Outcome::Lost(
                LossReason::Random | LossReason::Dropped | LossReason::Full | LossReason::Queue,
            ) => tr!("Sent at {sent}, lost at {until}."),
        };
        sentences(&tr!("{from} to {to}, #{id}: {content}."), &outcome)
    }

    /// Returns the messages in flight, followed by those that were recently delivered or lost.
    pub fn messages(self) -> impl Iterator<Item = MessageView<'a, P>> {
        let in_flight = self.run.playhead().in_flight_messages().map(|flight| MessageView {
            id: flight.id.0,
            ends: (flight.from, flight.to),
            sent: flight.sent,
            until: flight.due,
            outcome: if flight.is_held() { Outcome::Held } else { Outcome::InFlight },
            msg: &flight.msg,
        });
        let ended = self.run.trail().messages().map(|record| MessageView {
            id: record.id.0,
            ends: (record.from, record.to),
            sent: record.sent,
            until: record.ended,
            outcome: record.lost.map_or(Outcome::Arrived, Outcome::Lost),
            msg: &record.msg,
        });
        in_flight.chain(ended)
    }

    /// Finds a message by its id.
    pub fn message(self, id: u32) -> Option<MessageView<'a, P>> {
        self.messages().find(|message| message.id == id)
    }

    fn message_at(self, target: &Target) -> Option<MessageView<'a, P>> {
        let Some(RunTarget::Message(id)) = target.decode() else { return None };
        self.message(id)
    }

    fn event_at(self, target: &Target) -> Option<&'a RecordedEvent> {
        let Some(AgreementTarget::Event(index)) = target.decode() else { return None };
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
            let [from, to] = [message.from, message.to].map(marked);
            let text = match message.lost {
                None => tr!("{to} receives from {from}, after {delay}: {content}"),
                Some(_) => tr!("{to} does not receive from {from}: {content}"),
            };
            LogLine::minor(message.ended, text)
        };
        in_period.map(line).collect()
    }

    /// Returns the full description of a message, an event or a process.
    pub fn describe(self, target: &Target) -> Option<String> {
        match target.decode() {
            Some(RunTarget::Message(id)) => Some(self.describe_message(&self.message(id)?)),
            Some(RunTarget::Process(name)) => Some(self.describe_process(self.node(name)?)),
            _ => Some(self.describe_dated(self.event_at(target)?)),
        }
    }

    /// Returns the times of a message or an event that the reader can jump to.
    pub fn time_jumps(self, target: &Target) -> Vec<diagram::TimeJump> {
        if let Some(message) = self.message_at(target) {
            let mut jumps = message_jumps((message.sent, message.until));
            jumps.pop_if(|_| matches!(message.outcome, Outcome::Held));
            return jumps;
        }
        self.event_at(target).map_or_default(|event| vec![(event.at, tr!("Go to this event"))])
    }

    /// Returns the events that a message caused, or the messages that caused an event.
    pub fn related_targets(self, target: &Target) -> Vec<Target> {
        if let Some(message) = self.message_at(target) {
            let events = self.record().events.iter().enumerate();
            let caused = events.filter(|(_, event)| message.caused(event));
            return caused.map(|(index, _)| AgreementTarget::Event(index).into()).collect();
        }
        let Some(event) = self.event_at(target) else { return Vec::new() };
        let causes = self.messages().filter(|message| message.caused(event));
        causes.map(|message| RunTarget::Message(message.id).into()).collect()
    }
}
