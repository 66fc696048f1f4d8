//! The complete event trace of a run. Only exports use it, so it is not compiled into the web page.

use super::cluster::{Cluster, Note};
use super::record::ProcessEventKind;
use diagram_kit::parts::text as common;
use diagram_kit::{facts, trace};
use figure::{TraceEvent, TraceKind};
use machine::{NodeId, Time};
use protocols::detector::estimate::Method;
use sim::{NodeNames, Observer, SimEvent};

/// An observer that converts simulator events into trace events.
pub struct Tracer<'a> {
    /// The naming scheme for processes.
    pub names: NodeNames,
    /// The detector whose suspicions are traced. The verdicts and metrics use the same one.
    pub method: Method,
    /// The callback that receives each trace event.
    pub each: &'a mut dyn FnMut(&TraceEvent),
}

impl Observer<Cluster> for Tracer<'_> {
    fn on_event(&mut self, at: Time, event: &SimEvent<'_, Cluster>) {
        let convert = |text| trace::convert(at, event, text, &|node| node.to_string());
        let of_process = |node, kind| convert(process_event(node, &kind));
        let traced = match *event {
            SimEvent::Sent(flight) | SimEvent::Arrived(flight) | SimEvent::Lost(flight, _) => {
                convert(flight.msg.to_string())
            }
            // Skip timers, because the detectors tick thirty times per heartbeat.
            SimEvent::TimedOut(..) | SimEvent::Held(_) | SimEvent::Released(_) => return,
            SimEvent::Noted(_, Note::Detector(note)) if note.method != self.method => return,
            SimEvent::Noted(by, &Note::Detector(note)) => {
                let verb = if note.suspects { "suspects" } else { "trusts" };
                let mut traced =
                    convert(format!("{by} {verb} {} ({})", note.node, method(note.method)));
                traced.kind = if note.suspects { TraceKind::Suspected } else { TraceKind::Trusted };
                traced.with_details([facts::suspicion(note.suspects, note.node)])
            }
            SimEvent::Noted(node, Note::Raft(note)) => {
                let traced = match ProcessEventKind::of_raft(*note) {
                    Some(kind) => of_process(node, kind),
                    None => convert(format!("{node} {note:?}")),
                };
                traced.with_details(facts::raft(note))
            }
            SimEvent::Crashed(node) => of_process(node, ProcessEventKind::Crashed),
            SimEvent::Restarted(node, _) => of_process(node, ProcessEventKind::Restarted),
            SimEvent::Paused(node) => of_process(node, ProcessEventKind::Paused),
            SimEvent::Resumed(node) => of_process(node, ProcessEventKind::Resumed),
            SimEvent::ConnectivityChanged(blocked) => convert("links changed manually".to_owned())
                .with_details([facts::network(self.names, blocked)]),
            SimEvent::HoldChanged { .. } => convert(String::new()),
            SimEvent::Ineffective(missed) => {
                let intervention = common::intervention_in_trace(self.names, missed);
                convert(format!("not possible then: {intervention}"))
            }
        };
        (self.each)(&traced);
    }
}

/// Returns the name of a detector in a trace.
fn method(method: Method) -> &'static str {
    match method {
        Method::Fixed => "fixed timeout",
        Method::Adaptive => "adaptive timeout",
        Method::Additive => "additive back-off",
        Method::Normal => "phi, normal",
        Method::Exponential => "phi, exponential",
        Method::Swim => "SWIM",
    }
}

/// Describes an event at `node` in a trace.
fn process_event(node: NodeId, kind: &ProcessEventKind) -> String {
    match kind {
        ProcessEventKind::Crashed => format!("{node} crashes"),
        ProcessEventKind::Restarted => format!("{node} restarts"),
        ProcessEventKind::Paused => format!("{node} is paused"),
        ProcessEventKind::Resumed => format!("{node} resumes"),
        ProcessEventKind::StartedElection(term) => {
            format!("{node} starts an election in term {term}")
        }
        ProcessEventKind::BecameLeader(term) => format!("{node} leads term {term}"),
        ProcessEventKind::SteppedDown => format!("{node} steps down"),
    }
}
