//! The values and the remarks of the workbench's protocols in a sketch.

use crate::labels::message_label;
use crate::protocol::{Msg, Protocol, State};
use crate::subjects::commit::atomic_commit::Message as CommitMessage;
use crate::{Workbench, states};
use diagram_kit::agreement::notation::circle;
use diagram_kit::agreement::{NodeAt, SketchStyle, SketchedConsensus, erase_others};
use figure::sketch::{Detail, Fill, Look, Sketch, Value};
use i18n::tr;
use layers_shared::STEP;
use machine::{NodeId, NodeSet, Time};
use protocols::byzantine::longest_chain::Attack;
use protocols::byzantine::traitors::Attacked;
use protocols::byzantine::{ByzantineStrategy, ByzantineSystem, MessageClaim, hotstuff, pbft};
use protocols::consensus::gossip;
use protocols::consensus::rounds::{Faults, Rounds};
use scene::Color;

/// Erases the faults of a system for an honest node, and returns the system's protocol.
fn erase_faults<M>(system: &mut ByzantineSystem<M>, is_honest: bool) -> &mut M {
    if is_honest {
        (system.byzantine, system.strategy) = (NodeSet::default(), ByzantineStrategy::Silence);
    }
    &mut system.machine
}

/// Does the same for the generals.
fn erase_traitors<P>(system: &mut Rounds<Attacked<P>>, is_honest: bool) -> &mut P {
    if is_honest {
        system.protocol.traitors = NodeSet::default();
        system.faults = Faults::Byzantine(NodeSet::default());
    }
    &mut system.protocol.honest
}

impl SketchedConsensus for Protocol {
    /// A Byzantine node also knows the other Byzantine nodes, and their strategy.
    fn known_to(&self, node: Option<NodeId>) -> Self {
        let is_honest = node.is_none_or(|node| !self.byzantine().contains(node));
        let (mut known, own) = (self.clone(), node.map(NodeId::index));
        let erase = |inputs: &mut [u8]| erase_others(inputs, own);
        match &mut known {
            Self::Pbft(it) => erase(&mut erase_faults(it, is_honest).inputs),
            // The inputs of a log are its requests, which every leader reads.
            Self::Log(it) => _ = erase_faults(it, is_honest),
            Self::HotStuff(it) => erase(&mut erase_faults(it, is_honest).inputs),
            Self::Broadcast(it) => erase(&mut erase_faults(it, is_honest).inputs),
            Self::Coin(it) => erase(&mut erase_faults(it, is_honest).inputs),
            Self::Local(it) => erase(&mut erase_faults(it, is_honest).broadcast.inputs),
            Self::Rabin(it) => erase(&mut erase_faults(it, is_honest).inputs),
            Self::Close(it) => erase_others(&mut erase_faults(it, is_honest).values, own),
            Self::Cachin(it) => erase(&mut erase_faults(it, is_honest).inputs),
            Self::Oral(it) => erase(&mut erase_traitors(it, is_honest).order),
            Self::Signed(it) => erase(&mut erase_traitors(it, is_honest).value),
            Self::Flood(it) => erase(&mut it.protocol.inputs),
            Self::Gossip(it) => erase(&mut it.inputs),
            Self::Chain(it) => {
                erase(&mut it.inputs);
                if is_honest {
                    (it.attackers, it.attack) = (NodeSet::default(), Attack::Withhold);
                    it.intervals.1 = Time::ZERO;
                }
            }
            Self::Vote(it) => {
                erase(&mut it.inputs);
                it.byzantine = node.filter(|_| !is_honest).into_iter().collect();
                it.crashed = None;
            }
            // The coordinator, process 0, has no vote.
            Self::Commit(it) => {
                erase_others(&mut it.inner.votes, own.and_then(|it| it.checked_sub(1)));
            }
            Self::Data(_) | Self::Operations(_) | Self::Bank(_) => {}
        }
        known
    }

    fn message_look(msg: &Msg) -> (Value, String) {
        (message_value(msg), contents(msg))
    }

    fn brief_contents(msg: &Msg) -> String {
        match msg {
            Msg::Commit(CommitMessage::VoteYes) => tr!("vote" => "yes").to_owned(),
            Msg::Commit(CommitMessage::VoteNo) => tr!("vote" => "no").to_owned(),
            // The nodes show their views and rounds.
            _ => message_label(msg),
        }
    }

    fn vote(msg: &Msg) -> Option<(Option<u32>, u8)> {
        let Msg::Flood(msg) = msg else { return None };
        Some((Some(msg.round()), msg.payload().minimum))
    }
}

fn message_value(msg: &Msg) -> Value {
    match (msg, msg.claim()) {
        (Msg::Commit(CommitMessage::Commit) | Msg::Gossip(gossip::Message::Push), _) => {
            Value::new("", Fill::Solid)
        }
        (Msg::Commit(CommitMessage::Abort), _) => aborted(""),
        (Msg::Commit(CommitMessage::VoteYes), _) => Value::new(tr!("yes"), Fill::Hollow),
        (Msg::Commit(CommitMessage::VoteNo), _) => Value::new(tr!("no"), Fill::Hollow),
        (Msg::Flood(msg), _) => circle(msg.payload().minimum, Fill::Hollow),
        (Msg::Close(value), _) => Value::new(value.to_string(), Fill::Hollow),
        (Msg::Commit(_) | Msg::Bank(_) | Msg::Data(_) | Msg::Operations(_), _)
        | (_, MessageClaim::None) => Value::default(),
        (_, MessageClaim::Proof(value)) => circle(value, Fill::Pale),
        // In agreement with local coins, 2 encodes "no majority".
        (_, MessageClaim::Proposal(2..) | MessageClaim::Vote(2..)) => Value::new("?", Fill::Hollow),
        (_, MessageClaim::Proposal(value) | MessageClaim::Vote(value)) => {
            circle(value, Fill::Hollow)
        }
    }
}

/// Returns a message in words, with its view or its round if it can arrive in another one.
fn contents(msg: &Msg) -> String {
    use hotstuff::Message::{Propose, Vote};
    use pbft::Message::{Commit, Prepare, ViewChange};
    let contents = message_label(msg);
    match msg {
        Msg::Pbft(Prepare(view, _) | Commit(view, _) | ViewChange(view, _))
        | Msg::HotStuff(Propose(view, ..) | Vote(view, ..)) => tr!("{contents}, view {view}"),
        Msg::Coin(msg) | Msg::Rabin(msg) => tr!("{contents}, round {round}", round = msg.round),
        Msg::Cachin(msg) => tr!("{contents}, round {round}", round = msg.round),
        _ => contents,
    }
}

/// Returns the circle of the decision to abort.
pub fn aborted(text: &str) -> Value {
    Value { tint: Some(Color::Gray), ..Value::new(text, Fill::Solid) }
}

impl Workbench<'_> {
    /// Returns the sketch of the run.
    pub fn sketch(self, detail: Detail) -> Sketch {
        (self.subject().sketch)(self, detail)
    }

    /// Sketches a run that may decide this many values. `adjust` changes the look of each process.
    pub(super) fn refined_sketch(
        self,
        detail: Detail,
        decisions_max: usize,
        adjust: &dyn Fn(&NodeAt<'_, State>, &mut Look),
    ) -> Sketch {
        let refine = |at: &NodeAt<'_, State>, look: &mut Look| {
            let is_undecided = look.remark.is_none();
            if let Some(text) = data(at.state) {
                look.value.text = text;
            } else if let Some(value) = vote(at.state).filter(|_| is_undecided) {
                look.value = circle(value, Fill::Hollow);
            }
            adjust(at, look);
        };
        // With a manual start, only an intervention delays a message, which is then labelled as held.
        let timely = if self.params.is_manual() { Time::MAX } else { STEP };
        let style = SketchStyle { detail, timely, decisions_max, refine: &refine };
        self.narrator().sketch(self.now, &style)
    }
}

/// Returns the data of a process whose protocol decides no single value.
fn data(state: &State) -> Option<String> {
    Some(match state {
        State::Close(state) => state.now.to_string(),
        State::Data(state) => states::data(&state.replica.data),
        State::Operations(state) => states::data(&state.replica.replica.data),
        _ => return None,
    })
}

/// Returns the value that a process currently supports, if its state has one.
fn vote(state: &State) -> Option<u8> {
    match state {
        State::Pbft(state) => state.accepted,
        State::HotStuff(state) => state.prepared.map(|it| it.value),
        State::Broadcast(state) => state.ready.or(state.echoed),
        State::Coin(state) => Some(state.estimate),
        State::Rabin(state) => Some(state.value),
        State::Flood(state) => Some(state.inner().message.minimum),
        State::Chain(state) => (state.chain.length > 0).then_some(state.chain.value),
        _ => None,
    }
}
