//! Explains a stalled run. Each sentence claims only what the replay has checked.

use super::decisive::{self, Decisive};
use super::{Explanation, proof};
use crate::nodes::node_name;
use crate::protocol::Protocol;
use crate::recording::{Recording, Valency};
use crate::stall::{Evidence, Unmet};
use crate::valency::Delay;
use crate::world::{Request, Violation, World};
use challenge_format::Workload;
use i18n::tr;

/// Explains a run whose last `period` steps repeat.
pub fn stall(
    protocol: &mut Protocol,
    recording: &Recording,
    period: usize,
    evidence: &Evidence,
    delays: &[Delay],
) -> Explanation {
    let (world, last) = (&recording.run.world, recording.end());
    let mut sentences = vec![unmet_goal(world, &evidence.unmet)];
    sentences.push(match (period, evidence.repetitions) {
        (0, _) => fairness(world),
        (1, count) => tr!(
            "The adversary repeated step {last} another {count} times with the same result, and \
             held no message or timer back for good."
        ),
        (_, count) => tr!(
            "The adversary repeated steps {first} to {last} another {count} times with the same \
             result, and held no message or timer back for good.",
            first = last + 1 - period
        ),
    });
    sentences.push(match period {
        0 => tr!("No repeating part was found, so this is evidence and not a proof.").to_owned(),
        _ => tr!("The same kinds of events recur, but only these repetitions were checked, so \
                  this is evidence and not a proof.")
        .to_owned(),
    });
    let is_bivalent = recording.moments[last].valency == Some(Valency::Both);
    if is_bivalent {
        sentences.push(tr!("After step {last}, both decisions are still possible."));
    }
    // A delay within the repeating part matters most.
    let delay = delays.iter().find(|delay| delay.step + period > last).or(delays.first());
    let decisive = match (delay, &evidence.unmet) {
        (Some(delay), _) => {
            Some(Decisive { text: delay.reason(protocol), origins: vec![delay.event.origin] })
        }
        (None, Unmet::Waiting(node)) => Some(decisive::of_waiting(protocol, recording, *node)),
        (None, Unmet::Diverged(world)) => match world.violation {
            Some(Violation::Diverged { read, other, .. }) => {
                let nodes = [read, other].map(|index| world.requests[index].node);
                decisive::of_replicas(protocol, recording, nodes)
            }
            _ => None,
        },
    };
    Explanation::new(sentences.join(" "), 0, proof::of_stall(world, is_bivalent), decisive)
}

fn unmet_goal(world: &World, unmet: &Unmet) -> String {
    let node = match unmet {
        Unmet::Waiting(node) => *node,
        Unmet::Diverged(after_reads) => return divergence(after_reads),
    };
    let request = world.open_request(node).map(|index| world.requests[index]);
    let (node, is_set) = (node_name(node), world.model.workload == Workload::Set);
    match request {
        Some(Request { is_write: true, value, .. }) if is_set => {
            tr!("{node} has not acknowledged the addition of {value}.")
        }
        Some(Request { is_write: true, value, .. }) => {
            tr!("{node} has not answered the write x = {value}.")
        }
        Some(_) => tr!("{node} has not answered its client's read."),
        None if world.is_calm => tr!("{node} has not decided, although the network is calm."),
        None if world.decision().is_none() => tr!("No node has decided.").to_owned(),
        None => tr!("{node} has not decided."),
    }
}

/// Describes the final read that has violated convergence.
fn divergence(world: &World) -> String {
    let node = |read: usize| node_name(world.requests[read].node);
    match world.violation {
        Some(Violation::Missing { read, write, .. }) => tr!(
            "The replicas have not converged: a read at {node} can still lack {value}.",
            node = node(read),
            value = world.requests[write].value
        ),
        Some(Violation::Diverged { read, other, .. }) => tr!(
            "The replicas have not converged: reads at {other} and {node} can still differ.",
            node = node(read),
            other = node(other)
        ),
        _ => tr!("The replicas have not converged: a read can still return a wrong value.").into(),
    }
}

/// States how far a run without a period has served its events.
fn fairness(world: &World) -> String {
    match world.pending.first().map(|oldest| oldest.origin.step) {
        None => tr!("No message is in flight and no timer is running.").to_owned(),
        Some(0) => tr!("A message or a timer from the start is still pending.").to_owned(),
        Some(step) => tr!("No message or timer from before step {step} is still pending."),
    }
}
