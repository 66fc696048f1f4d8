//! The complete event trace of a cluster's run. It is used only for export and is not compiled into
//! a diagram's page.

use super::record::EventKind;
use super::store::{Cluster, Msg, ObservableStore};
use super::text;
use crate::kit::facts;
use crate::kit::parts::text::nodes;
use figure::{Fact, TraceEvent, TraceKind, TraceMessage};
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
    fn on_event(&mut self, at: Time, what: &SimEvent<'_, Cluster<S>>) {
        let name = |node: &NodeId| self.names.name(*node);
        let message = |flight: &sim::InFlightMessage<Msg<S>>| {
            let text = text::message::<S>(&flight.msg);
            format!("{}->{} #{} {text}", name(&flight.from), name(&flight.to), flight.id.0)
        };
        let (kind, process, text) = match what {
            SimEvent::Sent(flight) => {
                (TraceKind::Sent, Some(&flight.from), format!("sent {}", message(flight)))
            }
            SimEvent::Arrived(flight) => {
                (TraceKind::Arrived, Some(&flight.to), format!("arrived {}", message(flight)))
            }
            SimEvent::Lost(flight, why) => {
                (TraceKind::Lost, None, format!("lost {} ({})", message(flight), loss(*why)))
            }
            SimEvent::TimedOut(node, _, set) => {
                return (self.each)(&TraceEvent::timeout(at, name(node), *set));
            }
            SimEvent::Noted(node, client::Note::Client(note)) => {
                (TraceKind::Client, Some(node), format!("client {} {}", name(node), told(*note)))
            }
            SimEvent::Noted(node, client::Note::Server(note)) => {
                let Some(what) = S::event_kind(note) else { return };
                let text = format!("server {}", event(self.names, *node, &what));
                (TraceKind::Server, Some(node), text)
            }
            SimEvent::Crashed(node) => {
                (TraceKind::Crash, Some(node), format!("crash {}", name(node)))
            }
            SimEvent::Restarted(node, wiped) => {
                let disk = if *wiped { " (disk lost)" } else { "" };
                (TraceKind::Restart, Some(node), format!("restart {}{disk}", name(node)))
            }
            SimEvent::Paused(node) => {
                (TraceKind::Pause, Some(node), format!("pause {}", name(node)))
            }
            SimEvent::Resumed(node) => {
                (TraceKind::Resume, Some(node), format!("resume {}", name(node)))
            }
            SimEvent::Rewired(cuts) => {
                let state = if cuts.any() { "cut" } else { "whole" };
                (TraceKind::Network, None, format!("network {state}"))
            }
            SimEvent::Missed(what) => {
                let what = self.names.write(what);
                (TraceKind::Impossible, None, format!("not possible: {what}"))
            }
        };
        let process = process.map(name);
        let message = carried(what, self.names);
        let event = TraceEvent::new(at, kind, process, text).with_details(fact(what, self.names));
        (self.each)(&TraceEvent { message, ..event });
    }
}

/// Returns the fact of a note or of a change to the network.
fn fact<S: ObservableStore>(what: &SimEvent<'_, Cluster<S>>, names: NodeNames) -> Option<Fact> {
    match what {
        SimEvent::Noted(_, client::Note::Client(note)) => Some(facts::client(*note)),
        SimEvent::Noted(_, client::Note::Server(note)) => S::fact(note),
        SimEvent::Rewired(blocked) => Some(facts::network(names, blocked)),
        _ => None,
    }
}

/// The message that an event is about.
fn carried<S: ObservableStore>(
    what: &SimEvent<'_, Cluster<S>>,
    names: NodeNames,
) -> Option<TraceMessage> {
    let (SimEvent::Sent(flight) | SimEvent::Arrived(flight) | SimEvent::Lost(flight, _)) = what
    else {
        return None;
    };
    let (from, to) = (names.name(flight.from), names.name(flight.to));
    Some(TraceMessage { id: flight.id.0.into(), from, to })
}

/// A client's note.
fn told(note: ClientNote) -> String {
    match note {
        ClientNote::Invoked(id, what) => {
            format!("asks {} (operation {})", text::op(what), id.number)
        }
        ClientNote::Returned(id, what) => {
            format!("is told {} (operation {})", text::outcome(what), id.number)
        }
    }
}

/// Returns the reason for a loss. Programs read traces, so their wording is fixed.
fn loss(reason: LossReason) -> &'static str {
    match reason {
        LossReason::Chance => "by chance",
        LossReason::Cut => "link cut",
        LossReason::Dropped => "dropped by hand",
        other => text::loss(other),
    }
}

/// Describes a server's event in the fixed wording of traces.
fn event(names: NodeNames, node: NodeId, what: &EventKind) -> String {
    let name = names.name(node);
    match what {
        EventKind::Stood(term) => format!("{name} stands for election in term {term}"),
        EventKind::Siblings(..) => format!("{name} answers with several values"),
        EventKind::Entered(mode, heard) => {
            let does = match mode {
                Mode::Target => "works as usual",
                Mode::Minority => "takes itself for a minority",
                Mode::Recovery => "recovers",
            };
            format!("{name} {does}: it hears {}", nodes(names, *heard))
        }
        EventKind::Called(at, mode) => {
            let does = match mode {
                Mode::Target => "calls it again",
                Mode::Minority => "calls it no more",
                Mode::Recovery => "makes trial calls",
            };
            format!("service {} in front of {name} {does}", at + 1)
        }
        other => text::describe_event(names, node, other),
    }
}
