//! The complete event trace of a cluster's run. It is used only for export and is not compiled into
//! a diagram's page.

use super::store::{Cluster, Msg, ObservableStore};
use super::text;
use figure::{TraceEvent, TraceKind, TraceMessage};
use machine::{NodeId, Time};
use protocols::store::client::{self, ClientNote};
use sim::{NodeNames, Observer, SimEvent};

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
                (TraceKind::Lost, None, format!("lost {} ({})", message(flight), text::loss(*why)))
            }
            SimEvent::TimedOut(node, _, set) => {
                return (self.each)(&TraceEvent::timeout(at, name(node), *set));
            }
            SimEvent::Noted(node, client::Note::Client(note)) => {
                (TraceKind::Client, Some(node), format!("client {} {}", name(node), told(*note)))
            }
            SimEvent::Noted(node, client::Note::Server(note)) => {
                let Some(what) = S::event_kind(note) else { return };
                let text = format!("server {}", text::describe_event(self.names, *node, &what));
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
        (self.each)(&TraceEvent { message, ..TraceEvent::new(at, kind, process, text) });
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
