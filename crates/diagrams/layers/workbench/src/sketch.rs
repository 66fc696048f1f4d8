//! The values and the remarks of the workbench's protocols in a sketch.

use super::commit::{Period, periods};
use super::{LISTED_MAX, Phase, Workbench, list};
use crate::atomic_commit::Message as CommitMessage;
use crate::labels::message_label;
use crate::protocol::{Msg, Protocol, State};
use crate::setup::ROUND;
use crate::{quorum_vote, states};
use diagram_kit::agreement::notation::circle;
use diagram_kit::agreement::{NodeAt, SketchStyle, SketchedConsensus, erase_others};
use figure::sketch::{Ending, Fill, Look, Sketch, Status, Value};
use i18n::tr;
use layers_shared::STEP;
use layers_shared::params::Subject;
use machine::{NodeId, NodeSet, Time};
use protocols::byzantine::longest_chain::Attack;
use protocols::byzantine::traitors::Attacked;
use protocols::byzantine::{ByzantineStrategy, ByzantineSystem, MessageClaim, hotstuff, pbft};
use protocols::consensus::rounds::{Faults, Rounds};
use protocols::consensus::{Consensus as _, gossip};
use protocols::crdt::escrow::{self, Bank};
use scene::{Token, number};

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
            Self::Commit(it) => erase_others(&mut it.0.votes, own.and_then(|it| it.checked_sub(1))),
            Self::Data(_) | Self::Operations(_) | Self::Bank(_) => {}
        }
        known
    }

    fn message_look(msg: &Msg) -> (Value, String) {
        (message_value(msg), contents(msg))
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
fn aborted(text: &str) -> Value {
    Value { tint: Some(Token::Gray), ..Value::new(text, Fill::Solid) }
}

impl Workbench<'_> {
    /// Returns the sketch of the run.
    pub fn sketch(self) -> Sketch {
        let show = self.params.show;
        let periods = if show == Subject::Commit { periods(self.run) } else { Vec::new() };
        let follows_zero = show == Subject::Flood && self.params.follows_zero;
        let refine = |at: &NodeAt<'_, State>, look: &mut Look| {
            let is_undecided = look.remark.is_none();
            if let (Protocol::Bank(bank), State::Bank(state)) =
                (&self.run.setup().machine, at.state)
            {
                *look = branch_look(bank, state);
            } else if let Some(text) = data(at.state) {
                look.value.text = text;
            } else if let Some(value) = vote(at.state).filter(|_| is_undecided) {
                look.value = circle(value, Fill::Hollow);
            } else if let State::Vote(state) = at.state {
                show_tally(state, look);
            }
            if follows_zero {
                look.state.clear();
            } else if let Some([rule, _]) = self.decision_rule(at.node, at.state) {
                rule.clone_into(&mut look.state);
            }
            if let Some(period) =
                periods.iter().find(|it| it.node == at.node && it.contains(at.now))
            {
                *look = commit_look(period);
            }
        };
        let decisions_max = if show == Subject::Flood { self.params.values as usize } else { 1 };
        let style = SketchStyle { timely: STEP, decisions_max, refine: &refine };
        let mut sketch = self.narrator().sketch(self.now, &style);
        if follows_zero {
            keep_delivered_zeros(&mut sketch);
        }
        if let Protocol::Vote(vote) = &self.run.setup().machine {
            vote.byzantine.iter().for_each(|node| show_double_vote(&mut sketch, node.index()));
        }
        sketch
    }
}

/// Reduces a sketch of flooding to the path of the value 0.
fn keep_delivered_zeros(sketch: &mut Sketch) {
    let zero = circle(0, Fill::Hollow);
    sketch.messages.retain(|it| it.value == zero && it.ending == Ending::Delivered);
    for message in &mut sketch.messages {
        message.contents =
            tr!("0 in round {round}", round = message.sent.as_us() / ROUND.as_us() + 1);
    }
}

/// Names the voters behind a decision, or the split that prevents one.
fn show_tally(state: &quorum_vote::State, look: &mut Look) {
    let Some(voters) = state.voters().filter(|_| state.has_waited) else { return };
    if let Some(value) = quorum_vote::QuorumVote::decision(state) {
        let quorum = voters[usize::from(value)];
        if quorum.len() > 1 {
            look.state = tr!("quorum: {names}", names = list(quorum));
        }
    } else {
        let [zeros, ones] = voters.map(NodeSet::len);
        look.remark = Some((tr!("undecided").to_owned(), Token::Ink));
        look.state = tr!("votes split {zeros} to {ones}");
    }
}

/// Labels a Byzantine voter with the receivers of each value, if it has sent both.
fn show_double_vote(sketch: &mut Sketch, node: usize) {
    let votes = || sketch.messages.iter().filter(|it| it.from == node);
    let [zeros, ones] = [0, 1].map(|value| {
        let equal = votes().filter(|it| it.value == circle(value, Fill::Hollow));
        equal.map(|it| NodeId(it.to as u8)).collect::<NodeSet>()
    });
    let Some(first) = votes().next().filter(|_| !zeros.is_empty() && !ones.is_empty()) else {
        return;
    };
    let has_room = sketch.actors.len() <= LISTED_MAX;
    for (since, look) in &mut sketch.actors[node].looks {
        if *since >= first.sent && look.status == Status::Byzantine {
            look.remark = Some((tr!("votes both ways").to_owned(), Token::Red));
            if has_room {
                look.state =
                    tr!("0 to {zeros}, 1 to {ones}", zeros = list(zeros), ones = list(ones));
            }
        }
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

/// Shows the amount that a branch believes it can pay, and the withdrawals that it has answered.
fn branch_look(bank: &Bank, state: &escrow::State) -> Look {
    let (amount, total, refused) = (bank.known_funds(state), state.paid, state.refused);
    let remark = match (amount, total, refused) {
        (..0, ..) => Some((tr!("overdrawn").to_owned(), Token::Red)),
        (_, 0, 0) => None,
        (_, 1, 0) => Some((tr!("paid {total}"), Token::Ink)),
        (_, _, 0) => Some((tr!("paid {total} in all"), Token::Ink)),
        _ => Some((tr!("paid {total}, refused {refused}"), Token::Ink)),
    };
    Look { value: Value::new(number::integer(amount), Fill::Hollow), remark, ..Look::default() }
}

fn commit_look(period: &Period) -> Look {
    let value = match period.phase {
        Phase::Collecting => Value::default(),
        Phase::Prepared | Phase::Blocked => Value::new(tr!("yes"), Fill::Hollow),
        Phase::Committed => Value::new(tr!("commit"), Fill::Solid),
        Phase::Aborted => aborted(tr!("abort")),
    };
    let remark = matches!(period.phase, Phase::Blocked).then(|| (tr!("blocked"), Token::Red));
    let role = (period.node.index() == 0).then(|| (tr!("coordinator"), Token::Ink));
    let remark = remark.or(role).map(|(text, token)| (text.to_owned(), token));
    Look { value, remark, ..Look::default() }
}
