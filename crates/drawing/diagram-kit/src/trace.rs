//! Converts simulator events to trace events. Each diagram's tracer supplies only the wording and
//! the facts of its own protocol.

use figure::{TraceEvent, TraceKind, TraceMessage};
use machine::{Machine, NodeId, Time};
use sim::{InFlightMessage, SimEvent};

/// Returns the trace event for a simulator event, with its kind, process, message and timer.
///
/// `text` describes the event, or only the payload if the event concerns a message. `name` returns
/// the name of a process. A note gets the kind [`TraceKind::Server`], which the caller may replace.
/// A hold or a release needs no `text`.
pub fn convert<M: Machine>(
    at: Time,
    event: &SimEvent<'_, M>,
    text: String,
    name: &dyn Fn(NodeId) -> String,
) -> TraceEvent {
    let of_process = |kind, node, text| TraceEvent::new(at, kind, Some(name(node)), text);
    let of_message = |kind, flight: &InFlightMessage<M::Msg>, payload| {
        let (id, from, to) = (flight.id.0.into(), name(flight.from), name(flight.to));
        TraceEvent::of_message(at, kind, TraceMessage { id, from, to }, payload)
    };
    let of_link = |kind, verb: &str, from, to| {
        TraceEvent::new(at, kind, None, format!("{verb} {}->{}", name(from), name(to)))
    };
    match *event {
        SimEvent::Sent(flight) => of_message(TraceKind::Sent, flight, text),
        SimEvent::Arrived(flight) => of_message(TraceKind::Arrived, flight, text),
        SimEvent::Lost(flight, reason) => {
            let mut lost = of_message(TraceKind::Lost, flight, text);
            (lost.loss_reason, lost.drop_id) = (Some(reason), Some(flight.id.0));
            lost
        }
        SimEvent::TimedOut(node, _, set_at) => {
            let mut timeout = of_process(TraceKind::Timeout, node, text);
            timeout.timer_set_at = Some(set_at);
            timeout
        }
        SimEvent::Noted(node, _) => of_process(TraceKind::Server, node, text),
        SimEvent::Crashed(node) => of_process(TraceKind::Crash, node, text),
        SimEvent::Restarted(node, _) => of_process(TraceKind::Restart, node, text),
        SimEvent::Paused(node) => of_process(TraceKind::Pause, node, text),
        SimEvent::Resumed(node) => of_process(TraceKind::Resume, node, text),
        SimEvent::ConnectivityChanged(_) => TraceEvent::new(at, TraceKind::Network, None, text),
        SimEvent::HoldChanged { from, to, is_held: true } => {
            of_link(TraceKind::Hold, "hold", from, to)
        }
        SimEvent::HoldChanged { from, to, .. } => of_link(TraceKind::Release, "release", from, to),
        SimEvent::Held(flight) => of_link(TraceKind::Hold, "hold", flight.from, flight.to),
        SimEvent::Released(flight) => {
            of_link(TraceKind::Release, "release", flight.from, flight.to)
        }
        SimEvent::Ineffective(_) => TraceEvent::new(at, TraceKind::Impossible, None, text),
    }
}
