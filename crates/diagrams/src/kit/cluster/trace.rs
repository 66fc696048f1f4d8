//! The complete event trace of a cluster's run. It is used only for export and is not compiled into
//! a diagram's page.

use super::store::{Cluster, Msg, Watched};
use super::words;
use figure::{Carried, TraceEvent, TraceKind};
use machine::{NodeId, Time};
use protocols::store::client::{self, ClientNote};
use sim::{Happening, Names, Observer};

/// An observer that converts each simulator event to a trace event.
pub struct Tracer<'a> {
    /// The names of the processes.
    pub names: Names,
    /// The callback that receives each trace event.
    pub each: &'a mut dyn FnMut(&TraceEvent),
}

impl<S: Watched> Observer<Cluster<S>> for Tracer<'_> {
    fn see(&mut self, at: Time, what: &Happening<'_, Cluster<S>>) {
        let name = |node: &NodeId| self.names.name(*node);
        let message = |flight: &sim::Flight<Msg<S>>| {
            let text = words::message::<S>(&flight.msg);
            format!("{}->{} #{} {text}", name(&flight.from), name(&flight.to), flight.id.0)
        };
        let (kind, process, text) = match what {
            Happening::Sent(flight) => {
                (TraceKind::Sent, Some(&flight.from), format!("sent {}", message(flight)))
            }
            Happening::Arrived(flight) => {
                (TraceKind::Arrived, Some(&flight.to), format!("arrived {}", message(flight)))
            }
            Happening::Lost(flight, why) => {
                (TraceKind::Lost, None, format!("lost {} ({})", message(flight), words::loss(*why)))
            }
            Happening::TimedOut(node, _, set) => {
                return (self.each)(&TraceEvent::timeout(at, name(node), *set));
            }
            Happening::Noted(node, client::Note::Client(note)) => {
                (TraceKind::Client, Some(node), format!("client {} {}", name(node), told(*note)))
            }
            Happening::Noted(node, client::Note::Server(note)) => {
                let Some(what) = S::tell(note) else { return };
                let text = format!("server {}", words::what(self.names, *node, &what));
                (TraceKind::Server, Some(node), text)
            }
            Happening::Crashed(node) => {
                (TraceKind::Crash, Some(node), format!("crash {}", name(node)))
            }
            Happening::Restarted(node, wiped) => {
                let disk = if *wiped { " (disk lost)" } else { "" };
                (TraceKind::Restart, Some(node), format!("restart {}{disk}", name(node)))
            }
            Happening::Paused(node) => {
                (TraceKind::Pause, Some(node), format!("pause {}", name(node)))
            }
            Happening::Resumed(node) => {
                (TraceKind::Resume, Some(node), format!("resume {}", name(node)))
            }
            Happening::Rewired(cuts) => {
                let state = if cuts.any() { "cut" } else { "whole" };
                (TraceKind::Network, None, format!("network {state}"))
            }
            Happening::Missed(what) => {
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
fn carried<S: Watched>(what: &Happening<'_, Cluster<S>>, names: Names) -> Option<Carried> {
    let (Happening::Sent(flight) | Happening::Arrived(flight) | Happening::Lost(flight, _)) = what
    else {
        return None;
    };
    let (from, to) = (names.name(flight.from), names.name(flight.to));
    Some(Carried { id: flight.id.0.into(), from, to })
}

/// A client's note.
fn told(note: ClientNote) -> String {
    match note {
        ClientNote::Invoked(id, what) => {
            format!("asks {} (operation {})", words::op(what), id.number)
        }
        ClientNote::Returned(id, what) => {
            format!("is told {} (operation {})", words::outcome(what), id.number)
        }
    }
}
