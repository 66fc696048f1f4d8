//! Relates a run to the proof of its challenge's theorem, where the run has followed that proof.

use super::decisive::answers;
use crate::nodes::NodeSet;
use crate::recording::Recording;
use crate::step::Step;
use crate::world::{Violation, World};
use challenge_format::{NODES_MAX, Theorem};
use i18n::tr;

/// Returns the note for a run that ends in a violation.
pub fn of_violation(recording: &Recording, violation: &Violation) -> Option<&'static str> {
    let world = &recording.run.world;
    let has_partition = recording.worlds.iter().any(|world| !world.isolated.is_empty());
    Some(match (world.model.theorem()?, violation) {
        (Theorem::Cap, Violation::Stuck { .. }) if !world.isolated.is_empty() => {
            tr!("This is the first step of the proof of CAP. A node cannot know whether a \
                 partition will ever heal, so an available store must answer without the other \
                 side.")
        }
        (Theorem::Cap, Violation::NotLinearizable { .. }) if has_partition => {
            tr!("This is the last step of the proof of CAP. A node that answers without hearing \
                 from the others cannot tell whether they have accepted a write, so its answer \
                 can be wrong.")
        }
        (Theorem::Flp, Violation::Unproposed { .. }) => {
            tr!("The proof of FLP first excludes protocols that ignore their inputs. Because the \
                 decision must depend on the inputs, some inputs allow both decisions.")
        }
        (Theorem::Flp, &Violation::Stuck { cycle, .. }) => return of_blocked_run(world, cycle),
        (Theorem::Flp, Violation::Disagreement { .. }) if has_given_up(recording, violation) => {
            tr!("This is the central step of the proof of FLP. A node cannot tell a slow node \
                 from a crashed one. If it decides without that node, the order of messages picks \
                 the value, and two nodes can see different orders.")
        }
        (Theorem::Flp, Violation::Disagreement { .. }) => {
            tr!("FLP does not force this failure: a safe protocol, such as Paxos, never decides \
                 two values. The theorem says that such a protocol has a run that never decides.")
        }
        _ => return None,
    })
}

fn of_blocked_run(world: &World, cycle: usize) -> Option<&'static str> {
    Some(match (cycle, world.crashed.is_empty()) {
        (0, true) => return None,
        (0, false) => {
            tr!("This is the first step of the proof of FLP. A protocol must decide without any \
                 one node, because that node may have crashed. This protocol waits instead. One \
                 that does not wait lets the order of messages pick the value, which the proof \
                 then exploits.")
        }
        (_, true) if world.decision().is_none() => {
            tr!("This is the last step of the proof of FLP. The adversary delivers every message, \
                 but always at a moment when it settles nothing.")
        }
        _ => flp_statement(),
    })
}

/// Returns the note for a stalled run.
pub fn of_stall(world: &World, is_bivalent: bool) -> Option<&'static str> {
    Some(match world.model.theorem()? {
        Theorem::Cap if world.isolated.is_empty() || world.waiting_node().is_none() => return None,
        Theorem::Cap => {
            tr!("This is the choice that CAP forces. A node that waits for the other side of a \
                 partition can stay consistent, but it is not available while the partition lasts.")
        }
        Theorem::Flp if is_bivalent => {
            tr!(
                "The proof of FLP builds such a run. A configuration is bivalent if both decisions \
                 are still possible. For a protocol that is safe and tolerates a crash, the proof \
                 shows that the adversary can always deliver the oldest message, after some delay, \
                 and stay bivalent. So every message arrives, and no node decides."
            )
        }
        Theorem::Flp => flp_statement(),
    })
}

fn flp_statement() -> &'static str {
    tr!("FLP says that every safe protocol has a fair run, with at most one crash, in which a \
         running node never decides. Real systems avoid such runs with timing assumptions or with \
         randomness.")
}

/// Returns true if two nodes have each decided without any news, even indirect, of a node that
/// has crashed, or whose message to them is still on its way.
fn has_given_up(recording: &Recording, violation: &Violation) -> bool {
    // For each moment and each node, the nodes from which a chain of messages has reached it.
    let mut heard = vec![[NodeSet::default(); NODES_MAX]];
    for step in 1..=recording.end() {
        let mut next = heard[step - 1];
        if let Some((node, _)) = recording.input(step) {
            let known = &mut next[usize::from(node)];
            *known = known.with(node);
            if let Step::Deliver(origin) | Step::Duplicate(origin) = recording.step(step)
                && let Some(from) = recording.flight_of(step).and_then(|it| it.event.from)
            {
                known.0 |= heard[usize::from(origin.step)][usize::from(from)].with(from).0;
            }
        }
        heard.push(next);
    }
    let lacks_news = |(node, step): (u8, usize)| {
        let world = &recording.worlds[step];
        let is_slow = |other: u8| {
            world.pending.iter().any(|it| it.event.to == node && it.event.from == Some(other))
        };
        let mut unheard = world.nodes().filter(|it| !heard[step][usize::from(node)].contains(*it));
        unheard.any(|other| world.crashed.contains(other) || is_slow(other))
    };
    let deciders = answers(recording, violation);
    matches!(deciders[..], [a, b] if a.0 != b.0 && lacks_news(a) && lacks_news(b))
}
