//! Explains a stalled run. Each sentence claims only what the replay has checked.

use super::Explanation;
use crate::nodes::node_name;
use crate::recording::{Recording, Valency};
use crate::stall::{Evidence, Unmet};
use crate::world::{Request, Violation, World};
use challenges::{Theorem, Workload};
use i18n::tr;

/// Explains a run whose last `period` steps repeat. In the steps `delays`, the adversary has held
/// back an event after which the look-ahead finds only one decision.
pub fn stall(
    recording: &Recording,
    period: usize,
    evidence: &Evidence,
    delays: &[usize],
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
        _ => tr!("The same kinds of events recur, but no exact cycle was found, so this is \
                  evidence and not a proof.")
        .to_owned(),
    });
    let is_bivalent = recording.moments[last].valency == Some(Valency::Both);
    if is_bivalent {
        sentences.push(tr!("After step {last}, both decisions are still possible."));
    }
    // A delay within the repeating part matters most.
    let delay = delays.iter().find(|step| **step + period > last).or(delays.first());
    let delay = delay.and_then(|&step| Some((step, recording.worlds[step - 1].pending.first()?)));
    let (sentence, decisive) = match delay {
        Some((step, pending)) => (
            Some(tr!(
                "In step {step}, the adversary holds back an event at {node} after which the \
                 look-ahead finds only one decision.",
                node = node_name(pending.event.to)
            )),
            vec![pending.origin],
        ),
        None => (None, Vec::new()),
    };
    sentences.extend(sentence);
    let proof = proof_step(world, is_bivalent);
    Explanation { cause: sentences.join(" "), line: 0, proof, decisive }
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

fn proof_step(world: &World, is_bivalent: bool) -> Option<&'static str> {
    Some(match world.model.theorem()? {
        Theorem::Cap if world.isolated.is_empty() => return None,
        Theorem::Cap => {
            tr!("This is the choice that CAP forces. A node that waits for the other side of a \
                 partition can stay consistent, but it is not available for as long as the \
                 partition lasts.")
        }
        Theorem::Flp if is_bivalent => {
            tr!("The proof of FLP builds such a run. From a bivalent configuration, in which both \
                 decisions are possible, the adversary can delay any message until its arrival \
                 leaves both possible. Every protocol that is safe and tolerates a crash has such \
                 a run.")
        }
        Theorem::Flp => {
            tr!("FLP says that every safe protocol has a fair run, with at most one crash, in \
                 which a running node never decides. Real systems avoid such runs with timing \
                 assumptions or with randomness.")
        }
    })
}
