//! The complete event trace of a cluster's run. It is used only for export and is not compiled into
//! a diagram's page.

mod clients;

use super::store::{Cluster, Msg, NEVER_WRITTEN, ObservableStore};
use diagram_kit::parts::text::{key, register, value, value_or};
use diagram_kit::{facts, trace};
use figure::{TraceEvent, TraceKind};
use machine::{NodeId, Time};
use protocols::store::client::{self, ClientNote, Op, Outcome, Server, WireMessage};
use sim::{LossReason, NodeNames, Observer, SimEvent};

/// The wording of a store's traces. It is fixed, and independent of the wording of pages.
pub trait Traced: Server {
    /// Describes a message between servers.
    fn trace_message(message: &Self::Peer) -> String;
    /// Describes a note of the server `node`, or returns `None` if traces leave it out.
    fn trace_note(node: NodeId, note: &Self::Note) -> Option<String>;
}

/// An observer that converts each simulator event to a trace event.
pub struct Tracer<'a> {
    /// The names of the processes.
    pub names: NodeNames,
    /// The callback that receives each trace event.
    pub each: &'a mut dyn FnMut(&TraceEvent),
}

impl<S: ObservableStore> Observer<Cluster<S>> for Tracer<'_> {
    fn on_event(&mut self, at: Time, event: &SimEvent<'_, Cluster<S>>) {
        let name = |node| self.names.name(node);
        let convert = |text| trace::convert(at, event, text, &name);
        let traced = match *event {
            SimEvent::Sent(flight) | SimEvent::Arrived(flight) => {
                convert(message::<S>(&flight.msg))
            }
            SimEvent::Lost(flight, reason) => {
                convert(message::<S>(&flight.msg)).with_loss_reason(reason, loss(reason))
            }
            SimEvent::TimedOut(node, ..) => convert(format!("timeout {}", name(node))),
            SimEvent::Noted(node, client::Note::Client(note)) => {
                let mut traced = convert(format!("{} {}", name(node), client_event(*note)));
                traced.kind = TraceKind::Client;
                traced.with_header("client ").with_details([clients::fact(*note)])
            }
            SimEvent::Noted(node, client::Note::Server(note)) => {
                let Some(text) = S::trace_note(node, note) else { return };
                convert(text).with_header("server ").with_details(S::fact(note))
            }
            SimEvent::Noted(_, client::Note::Reason(_))
            | SimEvent::Held(_)
            | SimEvent::Released(_) => return,
            SimEvent::Crashed(node) => convert(format!("crash {}", name(node))),
            SimEvent::Restarted(node, wiped) => {
                let disk = if wiped { " (disk lost)" } else { "" };
                convert(format!("restart {}{disk}", name(node)))
            }
            SimEvent::Paused(node) => convert(format!("pause {}", name(node))),
            SimEvent::Resumed(node) => convert(format!("resume {}", name(node))),
            SimEvent::ConnectivityChanged(blocked) => {
                let text = if blocked.any() { "network cut" } else { "network whole" };
                convert(text.to_owned()).with_details([facts::network(self.names, blocked)])
            }
            SimEvent::HoldChanged { .. } => convert(String::new()),
            SimEvent::Ineffective(missed) => {
                convert(format!("not possible: {}", self.names.write(missed)))
            }
        };
        (self.each)(&traced);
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

fn message<S: Traced>(msg: &Msg<S>) -> String {
    match msg {
        WireMessage::Request(_, op, _) => request(*op),
        WireMessage::Response(_, result, _) => outcome(*result),
        WireMessage::Peer(peer) => S::trace_message(peer),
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
