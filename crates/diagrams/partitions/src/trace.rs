//! The wording of a run's trace. Only exports use it, so it is not compiled into the web page.

use super::cluster::{Cluster, Msg, Note};
use super::params::Params;
use super::record::RaftEvent;
use diagram_kit::facts;
use diagram_kit::trace::{Wording, usual_text};
use figure::{TraceEvent, TraceKind};
use machine::NodeId;
use protocols::detector::estimate::Method;
use sim::{InFlightMessage, NodeNames, SimEvent};

impl Wording<Cluster> for Params {
    fn names(&self) -> NodeNames {
        Self::names(self)
    }

    fn payload(&self, flight: &InFlightMessage<Msg>) -> String {
        flight.msg.to_string()
    }

    fn note(&self, node: NodeId, note: &Note) -> Option<String> {
        Some(match note {
            // The verdicts and the metrics use the same detector.
            Note::Detector(note) if note.method != self.method() => return None,
            Note::Detector(note) => {
                let verb = if note.suspects { "suspects" } else { "trusts" };
                format!("{node} {verb} {} ({})", note.node, method(note.method))
            }
            Note::Raft(note) => match RaftEvent::of(*note, None) {
                Some(RaftEvent::StartedElection(term)) => {
                    format!("{node} starts an election in term {term}")
                }
                Some(RaftEvent::BecameLeader(term)) => format!("{node} leads term {term}"),
                Some(RaftEvent::SteppedDown(_)) => format!("{node} steps down"),
                None => format!("{node} {note:?}"),
            },
        })
    }

    fn text(&self, event: &SimEvent<'_, Cluster>) -> Option<String> {
        match event {
            // Skip timers, because the detectors tick thirty times per heartbeat.
            SimEvent::TimedOut(..) => None,
            SimEvent::ConnectivityChanged(_) => Some("links changed manually".to_owned()),
            _ => usual_text(self, event),
        }
    }

    fn with_facts(&self, mut traced: TraceEvent, event: &SimEvent<'_, Cluster>) -> TraceEvent {
        match *event {
            SimEvent::Noted(_, Note::Detector(note)) => {
                traced.kind = if note.suspects { TraceKind::Suspected } else { TraceKind::Trusted };
                traced.with_details([facts::suspicion(note.suspects, note.node)])
            }
            SimEvent::Noted(_, Note::Raft(note)) => traced.with_details(facts::raft(note)),
            _ => traced,
        }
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
