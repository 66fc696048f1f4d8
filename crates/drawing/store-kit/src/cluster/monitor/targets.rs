//! The details of the server, message or operation that a reader points at: its description, its
//! related targets and its times.
//!
//! A message is either in flight at the playhead, or in the run's *trail*, which keeps the recently
//! delivered and lost messages.

use super::ClusterMonitor;
use crate::cluster::analysis::ClientOperation;
use crate::cluster::config::{Run, names};
use crate::cluster::sketch::stores::payload;
use crate::cluster::snapshot::RecentMessage;
use crate::cluster::store::{self, Msg, ObservableStore};
use crate::cluster::text_alternative::{self, role_name};
use crate::cluster::{Purpose, episode, text};
use diagram_kit::cast;
use diagram_kit::parts::menu::process_named;
use diagram_kit::parts::text::{attributes, name, replica};
use figure::diagram::{TimeJump, message_jumps};
use figure::{RunTarget, sentences};
use i18n::tr;
use machine::{NodeId, Time};
use protocols::store::client::WireMessage;
use scene::{Target, number};
use sim::{LossReason, NodeNames};

/// The largest number of messages in a critical path.
const CRITICAL_PATH_MAX: usize = 32;

/// The status of a message at the playhead.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Status {
    InFlight,
    Held,
    Arrived,
    Lost(LossReason),
}

/// A message that is in flight, delivered or lost.
struct MessageView<'a, S: ObservableStore> {
    id: u32,
    /// The sender and the receiver.
    ends: (NodeId, NodeId),
    /// The send time, and the time of arrival or loss.
    times: (Time, Time),
    status: Status,
    msg: &'a Msg<S>,
}

impl<S: ObservableStore> MessageView<'_, S> {
    fn describe(&self, names: NodeNames) -> String {
        let [from, to] = <[NodeId; 2]>::from(self.ends).map(|node| name(names, node));
        let [sent, until] = <[Time; 2]>::from(self.times).map(|at| number::seconds(at.as_us(), 3));
        let content = text::message::<S>(self.msg);
        let times = match self.status {
            Status::InFlight => tr!("Sent {sent} s, due {until} s."),
            Status::Held => tr!("Sent {sent} s, and held until its release."),
            Status::Arrived => tr!("Sent {sent} s, arrived {until} s."),
            Status::Lost(reason) => {
                tr!("Sent {sent} s, discarded {until} s: {reason}.", reason = text::loss(reason))
            }
        };
        sentences(&tr!("{from} to {to}, #{id}: {content}.", id = self.id), &times)
    }
}

/// Finds a message by its id, if it is in flight or was recently delivered or lost.
fn find_message<S: ObservableStore>(run: &Run<S>, id: u32) -> Option<MessageView<'_, S>> {
    let flight =
        run.playhead().in_flight_messages().find(|message| message.id.0 == id).map(|message| {
            MessageView {
                id,
                ends: (message.from, message.to),
                times: (message.sent, message.due),
                status: if message.is_held() { Status::Held } else { Status::InFlight },
                msg: &message.msg,
            }
        });
    flight.or_else(|| {
        let message = run.trail().messages().find(|message| message.id.0 == id)?;
        let status = message.lost.map_or(Status::Arrived, Status::Lost);
        let times = (message.sent, message.ended);
        Some(MessageView { id, ends: (message.from, message.to), times, status, msg: &message.msg })
    })
}

impl ClusterMonitor {
    /// Returns the full description of a server, a message or an operation.
    pub fn describe<S: ObservableStore>(&self, run: &Run<S>, target: &Target) -> Option<String> {
        let names = names(run);
        match target.decode()? {
            RunTarget::Process(name) => self.describe_server(run, process_named(names, name)?),
            RunTarget::Message(id) => find_message(run, id).map(|message| {
                let op_id = text::operation::<S>(message.msg);
                let operation = self
                    .analysis
                    .operations()
                    .iter()
                    .rfind(|operation| Some(operation.id) == op_id);
                let purpose = operation.map_or_else(String::new, |operation| {
                    let client = name(names, operation.id.client);
                    tr!("For {client}'s {request}.", request = text::request(operation.op))
                });
                sentences(&message.describe(names), &purpose)
            }),
            RunTarget::Operation(index) => {
                let operation = self.analysis.operations().get(index)?;
                Some(text::describe_operation(
                    &name(names, operation.id.client),
                    operation,
                    self.snapshot.at,
                ))
            }
            _ => None,
        }
    }

    /// Returns the last [`attributes`] of a process's accessible name: its stale value and its side
    /// of a partition. The text is empty if neither applies.
    pub fn situation<S: ObservableStore>(&self, run: &Run<S>, id: NodeId) -> String {
        text_alternative::situation(&self.snapshot, &self.analysis, &run.record().record, id)
    }

    /// Describes a server's role and state.
    fn describe_server<S: ObservableStore>(&self, run: &Run<S>, id: NodeId) -> Option<String> {
        let state = store::server::<S>(run.playhead(), id)?;
        let node = &self.snapshot.nodes[id.index()];
        let title = match node.server.special_role {
            "" => attributes(&[&replica(id), role_name(true, node)]),
            special_role => attributes(&[&name(names(run), id), special_role]),
        };
        let detail = S::describe_state(state);
        (!detail.is_empty()).then(|| tr!("title and description" => "{title}. {detail}"))
    }

    /// Returns the label of a message in a picture. The label is empty if the run no longer keeps
    /// the message.
    pub fn message_label<S: ObservableStore>(run: &Run<S>, id: u32) -> String {
        find_message(run, id).map_or_default(|message| {
            match text::message_label::<S>(message.msg) {
                label if message.status == Status::Held && !label.is_empty() => {
                    tr!("{label} (held)")
                }
                label => label,
            }
        })
    }

    /// Returns the token of a message. It is empty if the run no longer keeps the message.
    pub fn message_token<S: ObservableStore>(&self, run: &Run<S>, id: u32) -> cast::Value {
        let Some(MessageView { ends: (from, to), msg, status, .. }) = find_message(run, id) else {
            return cast::Value::default();
        };
        let (operations, served) = (self.analysis.operations(), text::operation::<S>(msg));
        let request = served.and_then(|id| operations.iter().rfind(|it| it.id == id));
        let purpose = payload(&run.setup().machine.server, from, to, msg).kind;
        let mut token =
            episode::token(purpose.within(request.map(|it| it.op)), operations, self.snapshot.at);
        if purpose == Purpose::Unnamed {
            token.text = text::message_label::<S>(msg);
        }
        if status == Status::Held {
            token.text = tr!("{label} (held)", label = token.text);
        }
        token
    }

    /// Returns the operation that a message serves, or the messages of an operation.
    pub fn related_targets<S: ObservableStore>(
        &self,
        run: &Run<S>,
        target: &Target,
    ) -> Vec<Target> {
        let operations = self.analysis.operations();
        match target.decode() {
            Some(RunTarget::Message(id)) => {
                let op_id =
                    find_message(run, id).and_then(|message| text::operation::<S>(message.msg));
                let index = op_id.and_then(|op_id| operations.iter().position(|op| op.id == op_id));
                index.map(|index| RunTarget::Operation(index).into()).into_iter().collect()
            }
            Some(RunTarget::Operation(index)) => {
                let Some(op_id) = operations.get(index).map(|op| op.id) else { return Vec::new() };
                let in_flight =
                    run.playhead().in_flight_messages().map(|message| (message.id, &message.msg));
                let ended = run.trail().messages().map(|message| (message.id, &message.msg));
                let related = in_flight
                    .chain(ended)
                    .filter(|(_, msg)| text::operation::<S>(msg) == Some(op_id));
                related.map(|(id, _)| RunTarget::Message(id.0).into()).collect()
            }
            _ => Vec::new(),
        }
    }

    /// Returns the times that the reader can jump to: an operation's invocation and return, or a
    /// message's sending and its arrival or loss.
    pub fn time_jumps<S: ObservableStore>(&self, run: &Run<S>, target: &Target) -> Vec<TimeJump> {
        if let Some(operation) = self.operation_of(target) {
            let returned = operation.ended.map(|ended| (ended, tr!("Go to its response")));
            return [(operation.invoked, tr!("Go to its request"))]
                .into_iter()
                .chain(returned)
                .collect();
        }
        let Some(RunTarget::Message(id)) = target.decode() else { return Vec::new() };
        let Some(message) = find_message(run, id) else { return Vec::new() };
        let mut jumps = message_jumps(message.times);
        jumps.pop_if(|_| message.status == Status::Held);
        if matches!(message.status, Status::Lost(_)) {
            jumps[1].1 = tr!("Go to when it was lost");
        }
        jumps
    }

    /// Returns the operation that a target refers to.
    fn operation_of(&self, target: &Target) -> Option<&ClientOperation> {
        let RunTarget::Operation(index) = target.decode()? else { return None };
        self.analysis.operations().get(index)
    }

    /// Returns the chain of messages that an operation's response waited for, in time order. Each
    /// message was sent when the previous one arrived. The chain is empty if the run no longer
    /// keeps those messages.
    pub fn critical_path<S: ObservableStore>(
        &self,
        run: &Run<S>,
        operation: &ClientOperation,
    ) -> Vec<RecentMessage> {
        let answer = run.trail().messages().find(|message| {
            matches!(message.msg, WireMessage::Response(id, ..) if id == operation.id)
                && message.lost.is_none()
        });
        let arrived = || self.snapshot.ended_messages.iter().filter(|it| it.loss.is_none());
        let mut next =
            answer.and_then(|answer| arrived().find(|message| message.id == answer.id.0));
        let mut path = Vec::new();
        // Walk backwards from the response.
        while let Some(message) = next.filter(|_| path.len() < CRITICAL_PATH_MAX) {
            path.push(*message);
            let (sender, _) = message.ends;
            let is_cause = |other: &&RecentMessage| {
                let (_, receiver) = other.ends;
                receiver == sender && other.ended == message.sent && other.sent >= operation.invoked
            };
            next = arrived().find(is_cause);
        }
        path.reverse();
        path
    }
}
