//! Converts simulator events to trace events. A protocol supplies only its own [`Wording`].
//!
//! Programs read traces, so their wording is fixed, and independent of the wording of pages. A page
//! has this code only if it includes a part of [`figure::linking`].

use crate::facts;
use crate::parts::text::intervention_in_trace;
use figure::{TraceEvent, TraceKind, TraceMessage};
use machine::{Machine, NodeId, Time};
use sim::{InFlightMessage, MsgId, NodeNames, Observer, SimEvent};

/// The words and the facts of one protocol's traces.
pub trait Wording<M: Machine> {
    /// Returns the numbers of servers and of all processes.
    fn names(&self) -> NodeNames;

    /// Describes the payload of a message.
    fn payload(&self, flight: &InFlightMessage<M::Msg>) -> String;

    /// Describes a note of `node`, or returns `None` to leave it out.
    fn note(&self, node: NodeId, note: &M::Note) -> Option<String>;

    /// Returns the name of a process.
    fn name(&self, node: NodeId) -> String {
        self.names().name(node)
    }

    /// Returns the id of a message in the trace.
    fn message_id(&self, id: MsgId) -> u64 {
        id.0.into()
    }

    /// Describes an event, or returns `None` to leave it out.
    fn text(&self, event: &SimEvent<'_, M>) -> Option<String> {
        usual_text(self, event)
    }

    /// Adds the protocol's own facts to an event. A note has the kind [`TraceKind::Server`], which
    /// this method may replace.
    fn with_facts(&self, traced: TraceEvent, _event: &SimEvent<'_, M>) -> TraceEvent {
        traced
    }
}

/// Describes an event in the wording that most traces share. Of a message, it gives only the payload.
pub fn usual_text<M: Machine>(
    wording: &(impl Wording<M> + ?Sized),
    event: &SimEvent<'_, M>,
) -> Option<String> {
    let name = |node| wording.name(node);
    Some(match *event {
        SimEvent::Sent(it) | SimEvent::Arrived(it) | SimEvent::Lost(it, _) => wording.payload(it),
        SimEvent::Noted(node, note) => wording.note(node, note)?,
        SimEvent::TimedOut(node, ..) => format!("timeout {}", name(node)),
        SimEvent::Crashed(node) => format!("{} crashes", name(node)),
        SimEvent::Restarted(node, _) => format!("{} restarts", name(node)),
        SimEvent::Paused(node) => format!("{} is paused", name(node)),
        SimEvent::Resumed(node) => format!("{} resumes", name(node)),
        SimEvent::ConnectivityChanged(blocked) => {
            format!("the network is {}", if blocked.any() { "partitioned" } else { "healed" })
        }
        SimEvent::HoldChanged { from, to, is_held } => {
            format!("{} {}->{}", if is_held { "hold" } else { "release" }, name(from), name(to))
        }
        SimEvent::Held(_) | SimEvent::Released(_) => return None,
        SimEvent::Ineffective(missed) => {
            format!("not possible then: {}", intervention_in_trace(wording.names(), missed))
        }
    })
}

/// An observer that passes each event to a callback, as a trace event.
pub struct Tracer<'a, W>(pub W, pub &'a mut dyn FnMut(&TraceEvent));

impl<M: Machine, W: Wording<M>> Observer<M> for Tracer<'_, W> {
    fn on_event(&mut self, at: Time, event: &SimEvent<'_, M>) {
        let Self(wording, each) = self;
        if let Some(text) = wording.text(event) {
            each(&wording.with_facts(convert(wording, at, event, text), event));
        }
    }
}

/// Returns the trace event for a simulator event, with its kind, process, message and timer.
fn convert<M: Machine>(
    wording: &impl Wording<M>,
    at: Time,
    event: &SimEvent<'_, M>,
    text: String,
) -> TraceEvent {
    let name = |node| wording.name(node);
    let of_process = |kind, node, text| TraceEvent::new(at, kind, Some(name(node)), text);
    let of_network = |kind, text| TraceEvent::new(at, kind, None, text);
    let of_message = |kind, flight: &InFlightMessage<M::Msg>, payload| {
        let (id, from, to) = (wording.message_id(flight.id), name(flight.from), name(flight.to));
        TraceEvent::of_message(at, kind, TraceMessage { id, from, to }, payload)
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
        SimEvent::ConnectivityChanged(blocked) => of_network(TraceKind::Network, text)
            .with_details([facts::network(wording.names(), blocked)]),
        SimEvent::HoldChanged { is_held: true, .. } | SimEvent::Held(_) => {
            of_network(TraceKind::Hold, text)
        }
        SimEvent::HoldChanged { .. } | SimEvent::Released(_) => {
            of_network(TraceKind::Release, text)
        }
        SimEvent::Ineffective(_) => of_network(TraceKind::Impossible, text),
    }
}
