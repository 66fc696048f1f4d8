//! The complete event trace of a consensus run. It is used only by exports and scenarios, and is
//! not compiled into a diagram's page.

use super::{DecisionTerm, Narrator, ObservableConsensus, RoundTerm};
use crate::parts::text as common;
use crate::{facts, trace};
use figure::TraceEvent;
use machine::{NodeId, Time};
use protocols::consensus::Note;
use sim::{NodeNames, Observer, SimEvent};

/// An observer that converts each simulator event to a trace event.
pub struct Tracer<'a, P: ObservableConsensus> {
    /// The run, and the terms for its rounds and decisions.
    pub narrator: Narrator<'a, P>,
    /// The names of the processes.
    pub names: NodeNames,
    /// The callback that receives each trace event.
    pub each: &'a mut dyn FnMut(&TraceEvent),
}

impl<P: ObservableConsensus> Tracer<'_, P> {
    fn note_line(&self, node: NodeId, note: Note) -> String {
        let Narrator { run, round_term, decision_term, shows_values, .. } = self.narrator;
        let round_noun = match round_term {
            RoundTerm::Round => "round",
            RoundTerm::Ballot => "ballot",
            RoundTerm::View => "view",
            RoundTerm::Update => "update",
            RoundTerm::Withdrawal => "withdrawal",
        };
        let decides = match decision_term {
            DecisionTerm::Decides => "decides",
            DecisionTerm::EndsLog => "ends its log with",
            DecisionTerm::Delivers => "delivers",
            DecisionTerm::ReceivesRumour => "receives the rumour",
            DecisionTerm::ReachesFinalValue => "reaches its final value",
            DecisionTerm::HasAllUpdates => "has all updates",
            DecisionTerm::HasAnsweredAll => "has answered all customers",
        };
        run.setup().machine.trace_note(node, note).unwrap_or_else(|| match note {
            Note::EnteredRound(number) => format!("{node} begins {round_noun} {number}"),
            Note::Flipped(value) => format!("{node} {} {value}", P::COIN),
            Note::Decided(value) if shows_values => format!("{node} {decides} {value}"),
            Note::Decided(_) => format!("{node} {decides}"),
            _ => format!("{node} {note}"),
        })
    }
}

impl<P: ObservableConsensus> Observer<P> for Tracer<'_, P> {
    fn on_event(&mut self, at: Time, event: &SimEvent<'_, P>) {
        let mut fact = None;
        let text = match *event {
            SimEvent::Sent(flight) => {
                fact = P::sent_fact(&flight.msg);
                flight.msg.to_string()
            }
            SimEvent::Arrived(flight) | SimEvent::Lost(flight, _) => flight.msg.to_string(),
            SimEvent::TimedOut(node, ..) => format!("timeout {node}"),
            SimEvent::Noted(node, note) => {
                fact = facts::consensus(*note);
                self.note_line(node, *note)
            }
            SimEvent::Crashed(node) => format!("{node} crashes"),
            SimEvent::Restarted(node, _) => format!("{node} restarts"),
            SimEvent::HoldChanged { .. } => String::new(),
            SimEvent::Held(_) | SimEvent::Released(_) => return,
            SimEvent::Ineffective(sim::Intervention::Command { node, code }) => {
                format!("not possible then: give {node} the command {code}")
            }
            SimEvent::Ineffective(missed) => {
                format!(
                    "not possible then: {}",
                    common::intervention_in_consensus_trace(self.names, missed)
                )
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
