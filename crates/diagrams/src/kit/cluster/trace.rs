//! The complete event trace of a cluster's run. It is used only for export and is not compiled into
//! a diagram's page.

use super::record::EventKind;
use super::store::{Cluster, ObservableStore};
use super::text;
use crate::kit::parts::text::nodes;
use crate::kit::{facts, trace};
use figure::{TraceEvent, TraceKind};
use machine::{NodeId, Time};
use protocols::store::client::{self, ClientNote};
use protocols::store::modes::Mode;
use sim::{LossReason, NodeNames, Observer, SimEvent};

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
                convert(text::message::<S>(&flight.msg))
            }
            SimEvent::Lost(flight, reason) => {
                convert(text::message::<S>(&flight.msg)).with_loss_reason(reason, loss(reason))
            }
            SimEvent::TimedOut(node, ..) => convert(format!("timeout {}", name(node))),
            SimEvent::Noted(node, client::Note::Client(note)) => {
                let mut traced = convert(format!("{} {}", name(node), client_event(*note)));
                traced.kind = TraceKind::Client;
                traced.with_header("client ").with_details([facts::client(*note)])
            }
            SimEvent::Noted(node, client::Note::Server(note)) => {
                let Some(kind) = S::event_kind(note) else { return };
                // The server does not know of the forgery, so this is no event of its own.
                if matches!(kind, EventKind::ReadForgery(_)) {
                    return;
                }
                let text = server_event(self.names, node, &kind);
                convert(text).with_header("server ").with_details(S::fact(note))
            }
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
            format!("asks {} (operation {})", text::op(op), id.number)
        }
        ClientNote::Returned(id, outcome) => {
            format!("is told {} (operation {})", text::outcome(outcome), id.number)
        }
    }
}

/// Returns the reason for a loss. Programs read traces, so their wording is fixed.
fn loss(reason: LossReason) -> &'static str {
    match reason {
        LossReason::Random => "by chance",
        LossReason::Cut => "link cut",
        LossReason::Dropped => "dropped by hand",
        other => text::loss(other),
    }
}

/// Describes a server's event in the fixed wording of traces.
fn server_event(names: NodeNames, node: NodeId, kind: &EventKind) -> String {
    let name = names.name(node);
    match kind {
        EventKind::StartedElection(term) => format!("{name} stands for election in term {term}"),
        EventKind::Siblings(..) => format!("{name} answers with several values"),
        EventKind::ModeChanged(mode, heard) => {
            let behaviour = match mode {
                Mode::Target => "works as usual",
                Mode::Minority => "takes itself for a minority",
                Mode::Recovery => "recovers",
            };
            format!("{name} {behaviour}: it hears {}", nodes(names, *heard))
        }
        EventKind::ServiceModeChanged(index, mode) => {
            let behaviour = match mode {
                Mode::Target => "calls it again",
                Mode::Minority => "calls it no more",
                Mode::Recovery => "makes trial calls",
            };
            format!("service {} in front of {name} {behaviour}", index + 1)
        }
        other => text::describe_event(names, node, other),
    }
}
