//! The targets that the user can point at, with their descriptions and related targets.

use super::execution::PendingMessage;
use super::game::{self, Payload, event, name};
use super::play::{self, ScheduleInput, UserChoice};
use super::protocol::Msg;
use super::report::ReportInput;
use super::snapshot::Endpoints;
use super::{sketch, text};
use diagram_kit::parts::text::paragraph;
use i18n::tr;

use figure::RunTarget;
use machine::NodeId;
use scene::target::Field;
use scene::{Target, targets};

targets! {
    /// The parts of the picture that only this diagram has.
    #[derive(Copy)]
    pub enum BivalenceTarget<'a> {
        /// A delivery that can happen now.
        Pending(Deliverable) = "e",
        /// A delivery that could have happened at an earlier step.
        Alternative(ScheduleInput) = "past",
        /// The configuration of the run after this many deliveries.
        Configuration(u32) = "at",
        /// A delivery of the run, counted from 1.
        Turn(u32) = "turn",
        /// A process, by index.
        Process(u8) = "p",
        /// The mark of a valency, by the id of its legend symbol.
        Valency(&'a str) = "v",
        /// An edge of the four voters' tree, by the row that it leaves.
        Edge(usize) = "edge",
        /// The tab of an explanation, by id.
        Lens(&'a str) = "lens",
        /// The ring around the delivery that is being explained.
        Explained = "lens",
        /// An initial configuration, by the input digits of the processes.
        Inputs(&'a str) = "in",
        /// A sample of the chart of undecided runs, by number of deliveries.
        Probability(usize) = "odds",
        /// A moment at which the message m could arrive, by the number of deliveries before it.
        Moment(usize) = "wait",
        /// The overview of the whole run.
        Trail = "trail",
    }
}

/// The receiver and the sender of a delivery, written as in a link: `12` delivers to p1 from p2.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Deliverable(pub NodeId, pub NodeId);

impl Field<'_> for Deliverable {
    fn write(&self, out: &mut String) {
        out.push_str(&play::write(UserChoice::Deliver(self.0, self.1)));
    }

    fn read(text: &str) -> Option<Self> {
        let UserChoice::Deliver(to, from) = play::read(text)? else { return None };
        Some(Self(to, from))
    }
}

impl Field<'_> for ScheduleInput {
    fn write(&self, out: &mut String) {
        out.push_str(&play::write_all(&[*self]));
    }

    fn read(text: &str) -> Option<Self> {
        let (code, at) = text.split_once('@')?;
        Some(Self { at: u32::read(at)?, choice: play::read(code)? })
    }
}

impl ReportInput<'_> {
    /// Returns the full description of a target.
    pub fn describe(&self, target: &Target) -> Option<String> {
        if let Some(RunTarget::Message(id)) = target.decode() {
            return self.describe_message(id);
        }
        if let Some(RunTarget::Process(id)) = target.decode() {
            let node = game::process(id)?;
            return self.process(node.index(), &sketch::name(node));
        }
        match target.decode()? {
            BivalenceTarget::Pending(Deliverable(to, from)) => self.pending((to, from)),
            BivalenceTarget::Configuration(step) => self.configuration(step),
            BivalenceTarget::Turn(step) => self.turn(step),
            BivalenceTarget::Process(index) => self.process(index.into(), &name(NodeId(index))),
            BivalenceTarget::Valency(symbol) => Some(text::meaning(symbol).to_owned()),
            BivalenceTarget::Lens(tab) => Some(text::tab_description(tab).to_owned()),
            _ => None,
        }
    }

    /// Returns the related targets: the messages to a process, the delivery of a message, or the
    /// message and receiver of a delivery.
    pub fn related(&self, target: &Target) -> Vec<Target> {
        if let Some(RunTarget::Message(id)) = target.decode() {
            let ready = self.in_flight(id).into_iter().filter(|message| message.is_ready);
            return ready
                .map(|it| BivalenceTarget::Pending(Deliverable(it.to, it.from)).into())
                .collect();
        }
        if let Some(RunTarget::Process(id)) = target.decode() {
            let forms =
                |node: NodeId| [sketch::target(node), BivalenceTarget::Process(node.0).into()];
            return game::process(id).into_iter().flat_map(forms).collect();
        }
        let messages_to = |process: NodeId| {
            self.snapshot.messages.iter().filter(move |message| message.to == process)
        };
        let target_of = |message: &PendingMessage| Target::from(RunTarget::Message(message.id));
        match target.decode() {
            Some(BivalenceTarget::Process(process)) => {
                messages_to(NodeId(process)).map(target_of).collect()
            }
            Some(BivalenceTarget::Pending(Deliverable(receiver, sender))) => {
                let ready = messages_to(receiver)
                    .filter(|message| message.from == sender && message.is_ready);
                ready.map(target_of).chain([BivalenceTarget::Process(receiver.0).into()]).collect()
            }
            _ => Vec::new(),
        }
    }

    fn pending(&self, (to, from): Endpoints) -> Option<String> {
        let branches = &self.snapshot.levels.last()?.branches;
        let branch = branches.iter().find(|branch| branch.pair() == (to, from))?;
        let subject = match &branch.delivery.payload {
            Payload::Message(message) => describe_content(from, to, message),
            payload => tr!(
                "{event}: {truth}.",
                event = event(to, from),
                truth = text::payload(from, payload)
            ),
        };
        let effect = tr!("Effect if it happens now: {effect}.", effect = text::effect(branch));
        Some(paragraph(&[&subject, &effect]))
    }

    fn configuration(&self, step: u32) -> Option<String> {
        let state = (step <= self.run.len()).then(|| self.run.state(step))?;
        let status = text::status(self.state_graph.status(state));
        Some(tr!("After {deliveries}: {status}.", deliveries = text::deliveries(step)))
    }

    /// Describes a delivery of the run, counted from 1.
    fn turn(&self, step: u32) -> Option<String> {
        let before = step.checked_sub(1).filter(|before| *before < self.run.len())?;
        Some(text::turn(self.state_graph, self.run, before))
    }

    fn process(&self, index: usize, process: &str) -> Option<String> {
        let summary = self.snapshot.summaries.get(index)?;
        if summary.dead {
            return Some(tr!("{process} crashed before its first step."));
        }
        let state = match summary.decided {
            Some(value) => tr!("{process} has decided {value}."),
            None => tr!("State of {process}: {state}.", state = text::process_state(summary)),
        };
        let wait = self.snapshot.waits[index];
        let activity = if wait == self.snapshot.step {
            tr!("It has not taken a step yet.").to_owned()
        } else {
            tr!("It took its last step {wait} ago.", wait = text::deliveries(wait))
        };
        Some(paragraph(&[&state, &activity]))
    }

    fn in_flight(&self, id: u32) -> Option<&PendingMessage> {
        self.snapshot.messages.iter().find(|message| message.id == id)
    }

    fn describe_message(&self, id: u32) -> Option<String> {
        let message = self.in_flight(id)?;

        let age = text::deliveries(self.snapshot.step - message.since);
        let readiness = if message.is_ready {
            tr!("It can arrive now.").to_owned()
        } else {
            tr!("{to} processes it in a later phase.", to = name(message.to))
        };
        let content = describe_content(message.from, message.to, &message.payload);
        Some(paragraph(&[&content, &tr!("In flight for {age}."), &readiness]))
    }
}

fn describe_content(from: NodeId, to: NodeId, message: &Msg) -> String {
    let (from, to, content) = (name(from), name(to), text::paraphrase(message));
    tr!("Message from {from} to {to}: {content}.")
}
