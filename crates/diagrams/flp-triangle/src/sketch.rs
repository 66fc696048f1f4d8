//! The values and the remarks of the protocols in a sketch.

use super::claim::Witness;
use super::finding::stalled_since;
use super::protocol::{Msg, Protocol, State};
use super::report::ReportInput;
use super::{competition, text};
use diagram_kit::agreement::{NodeAt, SketchStyle, SketchedConsensus, erase_others};
use figure::sketch::{Fill, Look, Sketch, Value};
use i18n::tr;
use machine::{NodeId, Time};
use protocols::consensus::ben_or::Payload;
use protocols::consensus::flood_set::Values;
use protocols::consensus::paxos::Message;
use scene::Token;

impl SketchedConsensus for Protocol {
    fn known_to(&self, node: Option<NodeId>) -> Self {
        let mut known = self.clone();
        let inputs = match &mut known {
            Self::Naive(it) => &mut it.inputs,
            Self::Paxos(it) => &mut it.inputs,
            Self::FloodSet(it) => &mut it.protocol.inputs,
            Self::BenOr(it) => &mut it.ben_or.inputs,
        };
        erase_others(inputs, node.map(NodeId::index));
        known
    }

    fn message_value(msg: &Msg) -> Value {
        let (text, fill) = match msg {
            Msg::Naive(input) => (input.0.to_string(), Fill::Hollow),
            Msg::FloodSet(msg) => (digits(*msg.payload()).to_owned(), Fill::Hollow),
            Msg::BenOr(msg) => match msg.payload {
                Payload::Report(value) => (value.to_string(), Fill::Hollow),
                Payload::Proposal(Some(value)) => (value.to_string(), Fill::Pale),
                Payload::Proposal(None) => ("?".to_owned(), Fill::Pale),
                _ => ("?".to_owned(), Fill::Hollow),
            },
            Msg::Paxos(Message::Chosen(value)) => (value.to_string(), Fill::Solid),
            Msg::Paxos(Message::Accept(..) | Message::Accepted(..)) => {
                (competition::label(msg), Fill::Pale)
            }
            Msg::Paxos(Message::Promise(_, Some((_, value)))) => {
                (tr!("promise, with {value}"), Fill::Pale)
            }
            // The remarks show the ballots, so that every number in a circle is a value.
            Msg::Paxos(Message::Prepare(_)) => (tr!("message" => "prepare").into(), Fill::Hollow),
            Msg::Paxos(Message::Promise(..)) => (tr!("message" => "promise").into(), Fill::Hollow),
            Msg::Paxos(Message::Nack(_)) => (competition::label(msg), Fill::Hollow),
            Msg::Paxos(Message::Query | Message::Alive) => ("?".to_owned(), Fill::Hollow),
        };
        Value::new(text, fill)
    }
}

fn digits(values: Values) -> &'static str {
    match (values.contains(0), values.contains(1)) {
        (true, true) => "0,1",
        (true, false) => "0",
        (false, true) => "1",
        (false, false) => "",
    }
}

impl ReportInput<'_> {
    /// Returns the sketch of the run. An endless run rests when it first repeats itself.
    pub fn sketch(&self) -> Sketch {
        let (params, stalled) = (self.params, stalled_since(self, self.now));
        let refine = |at: &NodeAt<'_, State>, look: &mut Look| match &mut look.remark {
            Some((_, token)) if self.witness() == Witness::AlwaysZero => *token = Token::Red,
            Some(_) => {}
            None if stalled.is_some_and(|since| since <= at.now) => {
                look.remark = Some((tr!("blocked").to_owned(), Token::Red));
            }
            None => self.show_progress(at, look),
        };
        let has_norm = params.has_adversary() || !params.asynchrony;
        let timely = if has_norm { params.latency } else { Time::MAX };
        let style = SketchStyle { timely, decisions_max: 1, refine: &refine };
        let sketch = text::narrator(params, self.run).sketch(self.now, &style);
        Sketch { outcome: self.endless_recurrence().map(|it| it.at), ..sketch }
    }

    /// Shows the round or the ballot of an undecided process, and the values that it holds.
    fn show_progress(&self, at: &NodeAt<'_, State>, look: &mut Look) {
        let remark = match (at.state, at.coin) {
            (_, Some(value)) if self.witness() == Witness::Coin => tr!("coin: {value}"),
            (State::BenOr(state), _) if state.round > 1 => {
                tr!("round {number}", number = state.round)
            }
            (State::Paxos(state), _) if state.promised() > 0 => {
                if let Some((_, value)) = state.vote() {
                    look.value = Value::new(value.to_string(), Fill::Pale);
                }
                tr!("ballot {number}", number = state.promised())
            }
            (State::FloodSet(state), _) => {
                return digits(*state.inner()).clone_into(&mut look.value.text);
            }
            _ => return,
        };
        look.remark = Some((remark, Token::Ink));
    }
}
