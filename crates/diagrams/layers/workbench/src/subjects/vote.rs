//! One round of voting, whose outcome is explained by the votes that the processes have counted.

pub mod quorum_vote;

use crate::descriptor::Descriptor;
use crate::finding::Finding;
use crate::protocol::{Protocol, State};
use crate::setup::byzantine;
use crate::{LISTED_MAX, Workbench, list};
use diagram_kit::agreement::notation::circle;
use figure::names::node::marked;
use figure::sketch::{Detail, Fill, Look, Sketch, Status};
use figure::{Cause, Fact, FactKind, sentences};
use i18n::tr;
use layers_shared::params::Params;
use layers_shared::{STEP, fastest_delay};
use machine::{NodeId, NodeSet, Time};
use protocols::consensus::{Bit, Consensus as _};
use quorum_vote::QuorumVote;
use scene::Color;
use sim::{Delay, Intervention, Network, PlannedIntervention, Setup, World};

/// The quorum vote, which has its own parameters for its size and its faults.
pub static QUORUM_VOTE: Descriptor = Descriptor {
    node_count: |params| params.voters,
    proposal: |params, node| Some(Bit::from(node as u64 >= params.zeros)),
    byzantine: |params| params.byzantine_voter.node().into_iter().collect(),
    slow_links,
    plan: |_| vec![PlannedIntervention { at: Time::ZERO, choose: start_vote }],
    fault_candidates: |params| params.processes,
    behaviour_objection: |_| Some(tr!("A Byzantine node can only equivocate in this protocol.")),
    adversary_objection: |_| Some(tr!("The adversary does not support the quorum vote.")),
    sketch,
    is_any_value_valid: |_| false,
    metrics: |_, _| Vec::new(),
    finding: |bench, general| match general {
        Finding::Unfinished(_) => bench.deadlock().map_or(general, Finding::NoQuorum),
        _ => general,
    },
    ..Descriptor::new(tr!(const "Quorum vote"), protocol)
};

fn protocol(params: &Params, inputs: Vec<Bit>) -> Protocol {
    let crashed = params.crashed_voter.node();
    Protocol::Vote(QuorumVote { inputs, byzantine: byzantine(params), crashed })
}

/// Slows down the links between the first and the last process.
fn slow_links(params: &Params, network: &mut Network) {
    let (n, extra) = (params.voters, STEP * params.slow_steps);
    let slow_links = [n - 1, (n - 1) * n];
    network.delays.push(Delay::Uniform(fastest_delay(params) + extra, STEP + extra));
    network.kinds = (0..n * n).map(|link| slow_links.contains(&link).into()).collect();
}

/// Crashes the chosen process of a quorum vote, and asks the others to propose their values.
fn start_vote(_: &World<Protocol>, setup: &Setup<Protocol>) -> Vec<Intervention> {
    let Protocol::Vote(vote) = &setup.machine else { return Vec::new() };
    let start = |node: NodeId| match vote.crashed == Some(node) {
        true => Intervention::Crash(node),
        false => Intervention::Command { node, code: vote.inputs[node.index()].into() },
    };
    NodeSet::first(setup.nodes).iter().map(start).collect()
}

fn sketch(bench: Workbench<'_>, detail: Detail) -> Sketch {
    let mut sketch = bench.refined_sketch(detail, 1, &|at, look| {
        if let State::Vote(state) = at.state {
            show_tally(state, look);
        }
    });
    if let Protocol::Vote(vote) = &bench.run.setup().machine {
        vote.byzantine.iter().for_each(|node| show_double_vote(&mut sketch, node.index()));
    }
    sketch
}

/// Names the voters behind a decision, or the split that prevents one.
fn show_tally(state: &quorum_vote::State, look: &mut Look) {
    let Some(voters) = state.voters().filter(|_| state.has_waited) else { return };
    if let Some(value) = QuorumVote::decision(state) {
        let quorum = voters[usize::from(value)];
        if quorum.len() > 1 {
            look.state = tr!("quorum: {names}", names = list(quorum));
        }
    } else {
        let [zeros, ones] = voters.map(NodeSet::len);
        look.remark = Some((tr!("undecided").to_owned(), Color::Ink));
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
            look.remark = Some((tr!("votes both ways").to_owned(), Color::Red));
            if has_room {
                look.state =
                    tr!("0 to {zeros}, 1 to {ones}", zeros = list(zeros), ones = list(ones));
            }
        }
    }
}

/// A round that has ended without a quorum of equal votes at some processes.
pub struct Deadlock {
    /// The time from which nothing changes.
    pub since: Time,
    /// The running honest processes that never decide.
    undecided: NodeSet,
    /// The first of these processes, and its numbers of votes for 0 and for 1.
    example: (NodeId, [usize; 2]),
    /// The size of a quorum.
    needed: usize,
}

impl Deadlock {
    /// Compares the votes with the quorum.
    pub fn tally(&self) -> String {
        let Self { example: (node, [zeros, ones]), needed, .. } = *self;
        tr!(
            "At {name}, the votes split {zeros} to {ones}, but a decision needs {needed} equal votes.",
            name = marked(node)
        )
    }

    /// Returns the tally with its consequence.
    pub fn cause(&self) -> Cause {
        let ((node, [zeros, ones]), names) = (self.example, list(self.undecided));
        let consequence = tr!("There is no second round, so {names} never decides."
            | "There is no second round, so {names} never decide." % self.undecided.len());
        let fact = Fact::new(FactKind::NoQuorum)
            .with("node", node)
            .with("zeros", zeros)
            .with("ones", ones);
        Cause::new(fact, sentences(&self.tally(), &consequence))
    }
}

fn voters(world: &World<Protocol>, node: NodeId) -> Option<[NodeSet; 2]> {
    let State::Vote(state) = world.state(node)? else { return None };
    state.voters()
}

impl Workbench<'_> {
    /// Returns the deadlock in which a vote has ended by `self.now`, if it has.
    pub(crate) fn deadlock(self) -> Option<Deadlock> {
        let (record, world) = (self.record(), self.run.frontier());
        let (undecided, needed) = (record.undecided(self.now), world.size() - 1);
        let tally = |node| Some((node, voters(world, node)?.map(NodeSet::len)));
        let mut tallies = undecided.iter().filter_map(tally).peekable();
        let example = *tallies.peek()?;
        let since = self.quiet_since()?;
        let is_split = tallies.all(|(_, [zeros, ones])| zeros.max(ones) < needed);
        is_split.then_some(Deadlock { since, undecided, example, needed })
    }

    /// Returns the reason why one process had a quorum for 0, and another a quorum for 1.
    pub(crate) fn conflicting_quorums(self) -> Option<Cause> {
        let quorum = |value| {
            let (_, node, _) = self.record().decisions(self.now).find(|(.., it)| *it == value)?;
            Some((node, voters(self.run.playhead(), node)?[usize::from(value)]))
        };
        let ((first, zeros), (second, ones)) = (quorum(0)?, quorum(1)?);
        let fact = |kind| Fact::new(kind).with("zero", first).with("one", second);
        let (first, second) = (marked(first), marked(second));
        Some(match zeros.intersection(ones).iter().next() {
            Some(node) => {
                let sentence = tr!(
                    "{name} voted both ways: it sent 0 to {first} and 1 to {second}. Their quorums \
                     share no other process.",
                    name = marked(node)
                );
                Cause::new(fact(FactKind::DoubleVote).with("node", node), sentence)
            }
            None => Cause::new(
                fact(FactKind::QuorumsDisjoint),
                tr!("The quorums of {first} and {second} share no process."),
            ),
        })
    }
}
