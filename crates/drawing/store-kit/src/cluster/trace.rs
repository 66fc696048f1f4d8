//! The complete event trace of a cluster's run. It is used only for export and is not compiled into
//! a diagram's page.

mod clients;

use super::store::{Cluster, Msg, NEVER_WRITTEN, ObservableStore};
use diagram_kit::parts::text::{key, register, value, value_or};
use diagram_kit::trace::{Wording, usual_text};
use figure::{TraceEvent, TraceKind};
use machine::{Machine, NodeId};
use protocols::store::client::{ClientNote, Note, Op, Outcome, Server, WireMessage};
use sim::{InFlightMessage, LossReason, NodeNames, SimEvent};

/// The wording of a store's traces. It is fixed, and independent of the wording of pages.
pub trait Traced: Server {
    /// Describes a message between servers.
    fn trace_message(message: &Self::Peer) -> String;
    /// Describes a note of the server `node`, or returns `None` if traces leave it out.
    fn trace_note(node: NodeId, note: &Self::Note) -> Option<String>;
}

/// The wording of the traces of all stores.
pub struct ClusterWording(pub NodeNames);

impl<S: ObservableStore> Wording<Cluster<S>> for ClusterWording {
    fn names(&self) -> NodeNames {
        self.0
    }

    fn payload(&self, flight: &InFlightMessage<Msg<S>>) -> String {
        match &flight.msg {
            WireMessage::Request(_, op, _) => request(*op),
            WireMessage::Response(_, result, _) => outcome(*result),
            WireMessage::Peer(peer) => S::trace_message(peer),
        }
    }

    fn note(&self, node: NodeId, note: &<Cluster<S> as Machine>::Note) -> Option<String> {
        match note {
            Note::Client(note) => Some(format!("{} {}", self.0.name(node), client_event(*note))),
            Note::Server(note) => S::trace_note(node, note),
            Note::Reason(_) => None,
        }
    }

    fn text(&self, event: &SimEvent<'_, Cluster<S>>) -> Option<String> {
        let name = |node| self.0.name(node);
        Some(match *event {
            SimEvent::Crashed(node) => format!("crash {}", name(node)),
            SimEvent::Restarted(node, false) => format!("restart {}", name(node)),
            SimEvent::Restarted(node, true) => format!("restart {} (disk lost)", name(node)),
            SimEvent::Paused(node) => format!("pause {}", name(node)),
            SimEvent::Resumed(node) => format!("resume {}", name(node)),
            SimEvent::ConnectivityChanged(blocked) if blocked.any() => "network cut".to_owned(),
            SimEvent::ConnectivityChanged(_) => "network whole".to_owned(),
            SimEvent::Ineffective(missed) => format!("not possible: {}", self.0.write(missed)),
            _ => usual_text(self, event)?,
        })
    }

    fn with_facts(&self, mut traced: TraceEvent, event: &SimEvent<'_, Cluster<S>>) -> TraceEvent {
        match *event {
            SimEvent::Lost(_, reason) => traced.with_loss_reason(reason, loss(reason)),
            SimEvent::Noted(_, Note::Client(note)) => {
                traced.kind = TraceKind::Client;
                traced.with_header("client ").with_details([clients::fact(*note)])
            }
            SimEvent::Noted(_, Note::Server(note)) => {
                traced.with_header("server ").with_details(S::fact(note))
            }
            _ => traced,
        }
    }
}

/// Describes a client's invocation or response in the fixed wording of traces.
fn client_event(note: ClientNote) -> String {
    match note {
        ClientNote::Invoked(id, op) => {
            format!("asks {} (operation {})", request(op), id.number)
        }
        ClientNote::Returned(id, result) => {
            format!("is told {} (operation {})", outcome(result), id.number)
        }
    }
}

/// Returns the reason for a loss. Programs read traces, so their wording is fixed.
fn loss(reason: LossReason) -> &'static str {
    match reason {
        LossReason::Random => "by chance",
        LossReason::Cut => "link cut",
        LossReason::Dropped => "dropped by hand",
        LossReason::Down => "receiver down",
        LossReason::Full => "too many messages",
        LossReason::Queue => "queue full",
    }
}

/// Describes a client's request.
pub fn request(op: Op) -> String {
    match op {
        Op::Read(name) => format!("r {}", key(name)),
        Op::Write(name, value) => format!("w {}", register(name, value)),
    }
}

/// Describes the outcome of a client's request.
pub fn outcome(outcome: Outcome) -> String {
    match outcome {
        Outcome::Written => "written".to_owned(),
        Outcome::Read(read, siblings) if read == NEVER_WRITTEN || siblings <= 1 => {
            format!("read {}", value_or(read, "nothing"))
        }
        Outcome::Read(read, siblings) => format!("read {} and {} more", value(read), siblings - 1),
        Outcome::Refused => "refused".to_owned(),
        Outcome::Unknown => "unknown".to_owned(),
    }
}
