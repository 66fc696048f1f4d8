//! Explains the outcome of one round of voting by the votes that the processes have counted.

use super::{Workbench, list};
use crate::protocol::{Protocol, State};
use figure::names::node::marked;
use figure::{Cause, Fact, FactKind, sentences};
use i18n::tr;
use machine::{NodeId, NodeSet, Time};
use sim::World;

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
    pub(super) fn deadlock(self) -> Option<Deadlock> {
        let (record, world) = (self.narrator().record(), self.run.frontier());
        let (undecided, needed) = (record.undecided(self.now), world.size() - 1);
        let tally = |node| Some((node, voters(world, node)?.map(NodeSet::len)));
        let mut tallies = undecided.iter().filter_map(tally);
        let example = undecided.iter().find_map(tally)?;
        let since = self.quiet_since()?;
        tallies.all(|(_, [zeros, ones])| zeros.max(ones) < needed).then_some(Deadlock {
            since,
            undecided,
            example,
            needed,
        })
    }

    /// Returns the reason why one process had a quorum for 0, and another a quorum for 1.
    pub(super) fn conflicting_quorums(self) -> Option<Cause> {
        let quorum = |value| {
            let (_, node, _) =
                self.narrator().record().decisions(self.now).find(|(.., it)| *it == value)?;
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
