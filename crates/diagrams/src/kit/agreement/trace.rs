//! The complete event trace of a consensus run. It is used only for export and is not compiled into
//! a diagram's page.

use super::{EventKind, Narrator, ObservableConsensus};
use crate::kit::parts::text as common;
use crate::kit::{facts, trace};
use figure::TraceEvent;
use machine::Time;
use sim::{NodeNames, Observer, SimEvent};

/// An observer that converts each simulator event to a trace event.
pub struct Tracer<'a, P: ObservableConsensus> {
    /// The source of the event descriptions.
    pub narrator: Narrator<'a, P>,
    /// The names of the processes.
    pub names: NodeNames,
    /// The callback that receives each trace event.
    pub each: &'a mut dyn FnMut(&TraceEvent),
}

impl<P: ObservableConsensus> Observer<P> for Tracer<'_, P> {
    fn on_event(&mut self, at: Time, event: &SimEvent<'_, P>) {
        let mut fact = None;
        let text = match *event {
            SimEvent::Sent(flight) | SimEvent::Arrived(flight) | SimEvent::Lost(flight, _) => {
                flight.msg.to_string()
            }
            SimEvent::TimedOut(node, ..) => format!("timeout {node}"),
            SimEvent::Noted(node, note) => {
                fact = facts::consensus(*note);
                self.narrator.describe_event(node, &EventKind::Noted(*note))
            }
            SimEvent::Crashed(node) => self.narrator.describe_event(node, &EventKind::Crashed),
            SimEvent::Restarted(node, _) => {
                self.narrator.describe_event(node, &EventKind::Restarted)
            }
            SimEvent::Ineffective(missed) => {
                format!("not possible then: {}", common::intervention(self.names, missed))
            }
            SimEvent::Paused(node) => format!("{node} is paused"),
            SimEvent::Resumed(node) => format!("{node} resumes"),
            SimEvent::ConnectivityChanged(blocked) => {
                fact = Some(facts::network(self.names, blocked));
                if blocked.any() { "the network is partitioned" } else { "the network is healed" }
                    .to_owned()
            }
        };
        (self.each)(&trace::convert(at, event, text, &|node| node.to_string()).with_details(fact));
    }
}
