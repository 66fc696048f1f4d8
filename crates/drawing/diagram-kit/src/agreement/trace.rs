//! The complete event trace of a consensus run. It is used only by exports and scenarios, and is
//! not compiled into a diagram's page.

use super::{DecisionTerm, Narrator, ObservableConsensus, RoundTerm};
use crate::facts;
use crate::parts::text::intervention_in_consensus_trace;
use crate::trace::{Tracer, Wording, usual_text};
use figure::TraceEvent;
use machine::NodeId;
use protocols::consensus::Note;
use sim::{InFlightMessage, Intervention, NodeNames, SimEvent};

impl<P: ObservableConsensus> Narrator<'_, P> {
    /// Replays the run, and passes every event to `each`.
    pub fn trace(self, each: &mut dyn FnMut(&TraceEvent)) {
        self.run.replay(&mut Tracer(self, each));
    }
}

impl<P: ObservableConsensus> Wording<P> for Narrator<'_, P> {
    fn names(&self) -> NodeNames {
        let nodes = self.run.setup().nodes as u8;
        NodeNames { servers: nodes, nodes }
    }

    fn payload(&self, flight: &InFlightMessage<P::Msg>) -> String {
        flight.msg.to_string()
    }

    fn note(&self, node: NodeId, &note: &Note) -> Option<String> {
        let Narrator { run, round_term, decision_term, shows_values, .. } = *self;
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
        let usual = match note {
            Note::EnteredRound(number) => format!("{node} begins {round_noun} {number}"),
            Note::Flipped(value) => format!("{node} {} {value}", P::COIN),
            Note::Decided(value) if shows_values => format!("{node} {decides} {value}"),
            Note::Decided(_) => format!("{node} {decides}"),
            Note::Ignored(..) => return None,
            _ => format!("{node} {note}"),
        };
        run.setup().machine.trace_note(node, note).or(Some(usual))
    }

    fn text(&self, event: &SimEvent<'_, P>) -> Option<String> {
        let missed = match *event {
            SimEvent::Ineffective(Intervention::Command { node, code }) => {
                format!("give {node} the command {code}")
            }
            SimEvent::Ineffective(it) => intervention_in_consensus_trace(self.names(), it),
            _ => return usual_text(self, event),
        };
        Some(format!("not possible then: {missed}"))
    }

    fn with_facts(&self, traced: TraceEvent, event: &SimEvent<'_, P>) -> TraceEvent {
        traced.with_details(match *event {
            SimEvent::Sent(flight) => P::sent_fact(&flight.msg),
            SimEvent::Noted(_, note) => facts::consensus(*note),
            _ => None,
        })
    }
}
