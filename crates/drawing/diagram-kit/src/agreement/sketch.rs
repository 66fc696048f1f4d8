//! The sketch of a consensus run, and the knowledge of its nodes.
//!
//! A node shows its vote or its decision in the shared [`notation`], and its round. In full detail,
//! it also lists the votes that it has heard.

use super::{DecisionTerm, Narrator, ObservableConsensus, RoundTerm, notation};
use crate::sketch::{Labels, Replay};
use figure::knowledge::{Incomparable, InputKind, Knowledge, Typed};
use figure::names::node::marked;
use figure::sketch::{Detail, Fill, Look, Sketch, Status, Value};
use i18n::tr;
use machine::{NodeId, NodeSet, Time};
use protocols::consensus::{Bit, Note};
use scene::Color;
use sim::{InFlightMessage, NodeNames, SimEvent, World};

/// A consensus protocol whose runs can be sketched and compared.
pub trait SketchedConsensus: ObservableConsensus + PartialEq {
    /// Returns the configuration without the proposals and the faults of all nodes but `node`.
    fn known_to(&self, node: Option<NodeId>) -> Self;

    /// Returns a message's circle, and its contents in words.
    fn message_look(msg: &Self::Msg) -> (Value, String);

    /// Returns a message's contents in a brief sketch, where the nodes show the rounds.
    fn brief_contents(msg: &Self::Msg) -> String {
        match Self::vote(msg) {
            Some((Some(_), value)) => tr!("vote {value}", value = notation::bit(value)),
            _ => Self::message_look(msg).1,
        }
    }

    /// Returns the round and the value of a vote, if a node lists the votes that it has heard.
    fn vote(msg: &Self::Msg) -> Option<(Option<u32>, Bit)>;
}

/// Erases every proposal except the one at the index `own`.
pub fn erase_others<T: Default>(proposals: &mut [T], own: Option<usize>) {
    let others = proposals.iter_mut().enumerate().filter(|(index, _)| Some(*index) != own);
    others.for_each(|(_, proposal)| *proposal = T::default());
}

/// A running, honest node at one time.
pub struct NodeAt<'a, S> {
    /// The node.
    pub node: NodeId,
    /// The time.
    pub now: Time,
    /// The node's state.
    pub state: &'a S,
    /// The coin value with which the node began its current round, if it used one.
    pub coin: Option<Bit>,
}

/// A function that adds a protocol's own values and remarks to the usual look of a node.
type Refine<'a, S> = &'a dyn Fn(&NodeAt<'_, S>, &mut Look);

/// A diagram's choices for the sketch of a run.
pub struct SketchStyle<'a, S> {
    /// The level of detail.
    pub detail: Detail,
    /// The longest delay of a message that is not labelled as late.
    pub timely: Time,
    /// The number of different values that the nodes may decide.
    pub decisions_max: usize,
    /// The protocol's own values and remarks.
    pub refine: Refine<'a, S>,
}

/// The latest notes of one node.
#[derive(Default)]
struct Notes {
    vote: Option<Bit>,
    decision: Option<Bit>,
    coin: Option<(Time, Bit)>,
    round: Option<u32>,
    /// The votes that have arrived in time for this round or for a later one, with their rounds.
    heard: Vec<(Option<u32>, Bit)>,
    /// True if the node has acted on the votes of this round, so that further ones are too late.
    has_counted: bool,
    /// The length of `heard` when the node was paused. It reads the rest when it resumes.
    read: Option<usize>,
}

struct ConsensusLabels<'a, P: SketchedConsensus> {
    narrator: Narrator<'a, P>,
    style: &'a SketchStyle<'a, P::State>,
    notes: Vec<Notes>,
    /// The different values that have been decided.
    decided: Vec<Bit>,
}

impl<'a, P: SketchedConsensus> Narrator<'a, P> {
    fn replay(self, until: Time) -> Replay<'a, P> {
        let setup = self.run.setup();
        let nodes = setup.nodes as u8;
        Replay { setup, names: NodeNames { servers: nodes, nodes }, until }
    }

    fn labels(self, style: &'a SketchStyle<'a, P::State>) -> ConsensusLabels<'a, P> {
        let notes = self.record().proposals.iter().map(|&vote| Notes { vote, ..Notes::default() });
        ConsensusLabels { narrator: self, style, notes: notes.collect(), decided: Vec::new() }
    }

    /// Returns the sketch of the run up to a time.
    pub fn sketch(self, until: Time, style: &'a SketchStyle<'a, P::State>) -> Sketch {
        let mut sketch = self.replay(until).sketch(&mut self.labels(style));
        // An adversary delays a message after it is sent, so only the whole run shows that it is late.
        for message in &mut sketch.messages {
            if message.ended - message.sent > style.timely && !message.ending.is_lost() {
                let rest = style.timely / 5;
                message.held = Some((message.sent + style.timely - rest, message.ended - rest));
                tr!("late").clone_into(&mut message.label);
            }
        }
        sketch
    }

    /// Returns all that the node with the id `name` knows at a time.
    ///
    /// # Errors
    /// Fails if the run has no such node.
    pub fn knowledge(self, name: &str, until: Time) -> Result<Knowledge, Incomparable> {
        let (detail, timely) = (Detail::Full, Time::MAX);
        let style = SketchStyle { detail, timely, decisions_max: 1, refine: &|_, _| () };
        let setup = self.run.setup();
        let program = Typed::new(setup.machine.known_to(None));
        let mut knowledge =
            self.replay(until).knowledge(name, program, &mut self.labels(&style))?;
        let mut nodes = NodeSet::first(setup.nodes).iter();
        let node = nodes.find(|node| node.to_string().eq_ignore_ascii_case(name));
        let proposal = node.and_then(|node| self.record().proposals[node.index()]);
        for input in &mut knowledge.inputs {
            // Some protocols read a node's proposal or fault from their configuration when they
            // need it, so the state alone does not contain it.
            if input.kind == InputKind::Start {
                let state = std::mem::replace(&mut input.value, Typed::new(()));
                input.value = Typed::new((state, setup.machine.known_to(node)));
            }
            match (input.kind, proposal) {
                (InputKind::Start, Some(value)) => input.text = tr!("initial value {value}"),
                (InputKind::Request, Some(value)) => input.text = tr!("its own proposal, {value}"),
                _ => {}
            }
        }
        Ok(knowledge)
    }
}

impl<P: SketchedConsensus> ConsensusLabels<'_, P> {
    fn track_votes(&mut self, event: &SimEvent<'_, P>) {
        match *event {
            SimEvent::Sent(it) => {
                self.notes[it.from.index()].has_counted |= P::vote(&it.msg).is_none();
            }
            SimEvent::Arrived(it) if it.from != it.to => {
                let notes = &mut self.notes[it.to.index()];
                let present = (notes.round, notes.has_counted);
                notes
                    .heard
                    .extend(P::vote(&it.msg).filter(|(round, _)| (*round, false) >= present));
            }
            SimEvent::Paused(node) => {
                self.notes[node.index()].read = Some(self.notes[node.index()].heard.len());
            }
            SimEvent::Resumed(node) => self.notes[node.index()].read = None,
            SimEvent::Crashed(node) => {
                let notes = &mut self.notes[node.index()];
                *notes = Notes { vote: notes.vote, decision: notes.decision, ..Notes::default() };
            }
            _ => {}
        }
    }

    /// Returns a node's round and the votes that it has heard. Rounds end with the decision.
    fn state(&self, notes: &Notes) -> String {
        let listed = if self.style.detail.is_brief() { Some(0) } else { notes.read };
        let read = notes.heard.iter().take(listed.unwrap_or(usize::MAX));
        let votes = read.filter(|(round, _)| *round == notes.round).map(|(_, value)| *value);
        match (notes.round, self.narrator.round_term) {
            (Some(_), _) if notes.decision.is_some() => String::new(),
            (None, _) | (_, RoundTerm::Round) => notation::heard(notes.round, votes),
            (Some(number), RoundTerm::Ballot | RoundTerm::View) => self.narrator.round_name(number),
            (_, RoundTerm::Update | RoundTerm::Withdrawal) => String::new(),
        }
    }
}

impl<P: SketchedConsensus> Labels<P> for ConsensusLabels<'_, P> {
    fn on_event(&mut self, at: Time, event: &SimEvent<'_, P>) {
        let SimEvent::Noted(node, note) = *event else { return self.track_votes(event) };
        let notes = &mut self.notes[node.index()];
        match *note {
            Note::Adopted(value) => notes.vote = Some(value),
            Note::Flipped(value) => notes.coin = Some((at, value)),
            Note::EnteredRound(round) => {
                notes.coin = notes.coin.filter(|(since, _)| *since == at);
                (notes.round, notes.has_counted) = (Some(round), false);
                notes.heard.retain(|(of, _)| *of >= Some(round));
            }
            Note::Decided(value) => {
                (notes.decision, notes.has_counted) = (Some(value), true);
                if !self.decided.contains(&value) {
                    self.decided.push(value);
                }
            }
            _ => {}
        }
    }

    fn look(&self, world: &World<P>, node: NodeId) -> Look {
        if self.narrator.record().byzantine.contains(node) {
            return Look { status: Status::Byzantine, ..Look::default() };
        }
        let Notes { vote, decision, coin, .. } = self.notes[node.index()];
        let (mut look, shows_values) = (Look::default(), self.narrator.shows_values);
        if let Some(value) = decision.or(vote).filter(|_| shows_values) {
            look.value = notation::circle(value, Fill::Hollow);
        }
        // A decided value still counts after a crash, so its remark stays.
        if let Some(value) = decision.filter(|_| shows_values || world.state(node).is_some()) {
            let value = notation::bit(value);
            let remark = match self.narrator.decision_term {
                DecisionTerm::Decides => tr!("decides {value}"),
                DecisionTerm::Delivers => tr!("delivers {value}"),
                DecisionTerm::ReceivesRumour => tr!("informed").to_owned(),
                _ => tr!("done").to_owned(),
            };
            let disagree = shows_values && self.decided.len() > self.style.decisions_max;
            look.remark = Some((remark, if disagree { Color::Red } else { Color::Ink }));
            look.value.fill = Fill::Solid;
        }
        if let Some(state) = world.state(node) {
            look.state = self.state(&self.notes[node.index()]);
            let coin = coin.map(|(_, value)| value);
            (self.style.refine)(&NodeAt { node, now: world.now(), state, coin }, &mut look);
        }
        look
    }

    fn value(&self, message: &InFlightMessage<P::Msg>) -> Option<Value> {
        (!P::is_heartbeat(&message.msg)).then(|| P::message_look(&message.msg).0)
    }

    fn contents(&self, message: &InFlightMessage<P::Msg>) -> String {
        match self.style.detail.is_brief() {
            true => P::brief_contents(&message.msg),
            false => P::message_look(&message.msg).1,
        }
    }

    fn is_brief(&self) -> bool {
        self.style.detail.is_brief()
    }

    fn inbox_text(&self, from: NodeId, message: &P::Msg) -> String {
        tr!("{value}, from {name}", value = P::message_label(message), name = marked(from))
    }
}
