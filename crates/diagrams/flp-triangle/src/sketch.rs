//! The values and the remarks of the protocols in a sketch.

mod ballots;

use super::claim::Witness;
use super::competition::touches_middle;
use super::finding::stalled_since;
use super::protocol::{Msg, Protocol, State};
use super::report::ReportInput;
use super::text;
use super::voting::Voting;
use diagram_kit::agreement::notation::{self, bit, circle};
use diagram_kit::agreement::{
    NodeAt, ObservableConsensus, SketchStyle, SketchedConsensus, erase_others,
};
use figure::sketch::{Detail, Fill, Look, Sketch, Value};
use i18n::tr;
use machine::{NodeId, Time};
use protocols::consensus::Bit;
use protocols::consensus::ben_or::{self, Payload};
use protocols::consensus::flood_set::Values;
use protocols::consensus::paxos::Message;
use protocols::consensus::voters::Voters;
use scene::Color;
use scene::number::duration;

impl SketchedConsensus for Protocol {
    fn known_to(&self, node: Option<NodeId>) -> Self {
        let mut known = self.clone();
        let inputs = match &mut known {
            Self::Naive(it) => &mut it.inputs,
            Self::Paxos(it) => &mut it.inputs,
            Self::FloodSet(it) => &mut it.protocol.inputs,
            Self::BenOr(it) => &mut it.ben_or.inputs,
            Self::Voters(it) => return Self::Voters(it.known_to(node)),
        };
        erase_others(inputs, node.map(NodeId::index));
        known
    }

    fn message_look(msg: &Msg) -> (Value, String) {
        match msg {
            Msg::Naive(input) => notation::proposal(input.0),
            Msg::BenOr(msg) => notation::ben_or(*msg).unwrap_or_default(),
            Msg::FloodSet(it) => {
                (Value::new(digits(*it.payload()), Fill::Hollow), Self::message_label(msg))
            }
            Msg::Paxos(it) => paxos_look(*it),
            Msg::Voters(vote) => Voters::message_look(vote),
        }
    }

    fn brief_contents(msg: &Msg) -> String {
        match *msg {
            Msg::Paxos(it) => ballots::label(it),
            Msg::BenOr(ben_or::Msg { payload: Payload::Report(value), .. }) => {
                tr!("vote {value}", value = bit(value))
            }
            _ => Self::message_look(msg).1,
        }
    }

    fn vote(msg: &Msg) -> Option<(Option<u32>, Bit)> {
        match *msg {
            Msg::Naive(input) => Some((None, input.0)),
            Msg::BenOr(ben_or::Msg { round, payload: Payload::Report(value) }) => {
                Some((Some(round), value))
            }
            Msg::Voters(vote) => Voters::vote(&vote),
            _ => None,
        }
    }
}

/// Only the words of a request have the ballot, so that every number in a circle is a value.
fn paxos_look(message: Message) -> (Value, String) {
    let (dot, pale) = (Value::default(), |value| circle(value, Fill::Pale));
    match message {
        Message::Prepare(ballot) => (dot, tr!("prepare, ballot {ballot}")),
        Message::Promise(_, None) => (dot, tr!("promise").to_owned()),
        Message::Promise(_, Some((_, value))) => {
            (pale(value), tr!("promise, holds {value}", value = bit(value)))
        }
        Message::Accept(ballot, value) => {
            (pale(value), tr!("accept {value}, ballot {ballot}", value = bit(value)))
        }
        Message::Accepted(_, value) => (pale(value), tr!("accepted").to_owned()),
        Message::Nack(_) => (dot, tr!("rejected").to_owned()),
        Message::Chosen(value) => {
            (circle(value, Fill::Solid), tr!("{value} is chosen", value = bit(value)))
        }
        Message::Query | Message::Alive => (dot, Protocol::message_label(&Msg::Paxos(message))),
    }
}

/// Hides the messages between competing proposers, unless one changes its receiver's value or ballot.
fn hide_slow_link(Sketch { actors, messages, .. }: &mut Sketch) {
    messages.retain(|it| {
        touches_middle(NodeId(it.from as u8), NodeId(it.to as u8))
            || actors[it.to].looks.array_windows().any(|[(_, old), (at, new)]| {
                *at == it.ended && (old.value != new.value || old.state != new.state)
            })
    });
}

/// Leaves the ballots to the requests, which already name them.
fn hide_ballots_of_nodes(sketch: &mut Sketch) {
    for actor in &mut sketch.actors {
        for (at, look) in std::mem::take(&mut actor.looks) {
            actor.show(at, Look { state: String::new(), ..look });
        }
    }
}

/// Returns the text in the circle of a set of values.
pub fn digits(values: Values) -> &'static str {
    match (values.contains(0), values.contains(1)) {
        (true, true) => "0,1",
        (true, false) => "0",
        (false, true) => "1",
        (false, false) => "",
    }
}

impl ReportInput<'_> {
    /// Returns the sketch of the run. An endless run rests when it first repeats itself.
    pub fn sketch(&self, detail: Detail) -> Sketch {
        let (params, stalled) = (self.params, stalled_since(self, self.now));
        let witness = self.witness();
        let refine = |at: &NodeAt<'_, State>, look: &mut Look| match &mut look.remark {
            Some((_, color)) if self.witness() == Witness::AlwaysZero => *color = Color::Red,
            Some(_) => {}
            None if stalled.is_some_and(|since| since <= at.now) => {
                look.remark = Some((tr!("blocked").to_owned(), Color::Red));
            }
            None => self.show_progress(at, look),
        };
        let has_norm = params.has_adversary() || !params.asynchrony;
        let timely = if has_norm { params.latency } else { Time::MAX };
        let style = SketchStyle { detail, timely, decisions_max: 1, refine: &refine };
        let mut sketch = text::narrator(params, self.run).sketch(self.now, &style);
        if self.witness().is_competition() && self.is_undisturbed() {
            if !detail.has_all_messages() {
                hide_slow_link(&mut sketch);
            }
            hide_ballots_of_nodes(&mut sketch);
        }
        if witness.is_manual() || witness.is_competition() && detail.is_brief() {
            ballots::redraw(&mut sketch, self.run, detail);
        } else if witness.is_paxos() && detail.is_brief() {
            hide_ballots_of_nodes(&mut sketch);
        }
        sketch.mark_verdict(&self.agreement());
        sketch.mark_verdict(&self.validity());
        Sketch { outcome: self.endless_recurrence().map(|it| it.at).or(sketch.outcome), ..sketch }
    }

    /// Shows the coin, the timeout or the ballot of an undecided process, and the values that it holds.
    fn show_progress(&self, at: &NodeAt<'_, State>, look: &mut Look) {
        match (at.state, at.coin) {
            (_, Some(value)) if self.witness() == Witness::Coin => {
                look.remark = Some((tr!("coin: {value}", value = bit(value)), Color::Ink));
            }
            (State::BenOr(_), _) => {
                if let Protocol::BenOr(Voting { timeout: Some(timeout), .. }) =
                    self.run.setup().machine
                {
                    let duration = duration(timeout.as_us());
                    look.remark = Some((tr!("waits {duration}"), Color::Ink));
                }
            }
            (State::Paxos(state), _) if state.promised() > 0 => {
                if let Some((_, value)) = state.vote() {
                    look.value = circle(value, Fill::Pale);
                }
                look.state = tr!("ballot {number}", number = state.promised());
            }
            (State::FloodSet(state), _) => {
                look.value = Value::new(digits(*state.inner()), Fill::Hollow);
            }
            _ => {}
        }
    }
}
