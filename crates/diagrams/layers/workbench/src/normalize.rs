//! Corrects workbench parameters that are incompatible, and explains each correction in a warning.
//! Too many Byzantine processes only cause a warning, so that the user can see the protocol fail.

use crate::subjects::subject;
use figure::sentences;
use i18n::tr;
use layers_shared::params::{ByzantineBehaviour, CommitStart, Params, Scheduler, Subject, Voter};
use params::Warning;

/// The maximum number of processes that the adversarial scheduler supports.
const ADVERSARY_PROCESSES_MAX: u64 = 13;

/// Corrects incompatible parameters, and returns the warnings.
pub fn normalize(params: &mut Params) -> Vec<Warning> {
    let start = manual_start(params).map(|message| Warning::adjustment("start", message));
    if params.show == Subject::Map {
        return Vec::from_iter(start);
    }
    // Each check may correct `params`, and later checks rely on the earlier corrections.
    let warnings = [
        ("n", (subject(params).limit_processes)(params)),
        ("f", byzantine(params)),
        ("down", crashes(params)),
        ("veto", vetoes(params)),
        ("leaf", leaf(params)),
        ("dead", voter(&mut params.crashed_voter, params.voters)),
        ("byz", voter(&mut params.byzantine_voter, params.voters)),
        ("how", behaviour(params)),
        ("sched", scheduler(params)),
    ];
    warnings
        .into_iter()
        .filter_map(|(key, message)| Some(Warning::adjustment(key, message?)))
        .chain(resilience(params).map(|message| Warning::remark("f", message)))
        .chain(start)
        .collect()
}

/// Lowers `value` to `max`. Returns `max` if the value changed.
pub fn clamp_to(value: &mut u64, max: u64) -> Option<u64> {
    (*value > max).then(|| {
        *value = max;
        max
    })
}

fn manual_start(params: &mut Params) -> Option<String> {
    (params.start == CommitStart::Manual && !params.is_manual()).then(|| {
        params.start = CommitStart::Automatic;
        tr!("Only two-phase commit has a manual start.").to_owned()
    })
}

fn byzantine(params: &mut Params) -> Option<String> {
    let max = (subject(params).fault_candidates)(params) - 1;
    let max = clamp_to(&mut params.byzantine, max)?;
    Some(tr!("At least one process is honest, so only {count} is Byzantine."
        | "At least one process is honest, so only {count} are Byzantine." % max))
}

fn crashes(params: &mut Params) -> Option<String> {
    let byzantine = if subject(params).has_byzantine { params.byzantine } else { 0 };
    let max = (subject(params).fault_candidates)(params) - 1 - byzantine;
    let max = clamp_to(&mut params.down, max)?;
    Some(tr!("At least one honest process stays up, so only {count} crashes."
        | "At least one honest process stays up, so only {count} crash." % max))
}

fn vetoes(params: &mut Params) -> Option<String> {
    let participants = if params.is_manual() { params.participants } else { params.processes - 1 };
    let max = clamp_to(&mut params.vetoes, participants)?;
    Some(tr!("The coordinator does not vote, so only {count} participant votes no."
        | "The coordinator does not vote, so only {count} participants vote no." % max))
}

fn leaf(params: &mut Params) -> Option<String> {
    let last = clamp_to(&mut params.leaf, params.leaves - 1)?;
    Some(tr!("The tree has no such leaf. Using its last leaf, {last}."))
}

fn voter(choice: &mut Voter, voters: u64) -> Option<String> {
    choice.node().filter(|node| u64::from(node.0) >= voters)?;
    *choice = Voter::None;
    Some(tr!("This process does not take part, so it cannot have a fault.").to_owned())
}

fn behaviour(params: &mut Params) -> Option<String> {
    if params.how == ByzantineBehaviour::TwoFaced {
        return None;
    }
    let explanation = (subject(params).behaviour_objection)(params)?;
    params.how = ByzantineBehaviour::TwoFaced;
    Some(explanation.to_owned())
}

/// Objects to a behaviour that needs Byzantine nodes or locks, in a protocol that lacks them.
pub fn unsupported_behaviour(params: &Params) -> Option<&'static str> {
    if !subject(params).has_byzantine {
        return Some(tr!("This protocol has no Byzantine nodes."));
    }
    (params.how == ByzantineBehaviour::Denying).then_some(tr!(
        "This protocol has no locks to hide, so Byzantine nodes equivocate instead."
    ))
}

/// Objects to the adversary in a system with too many processes.
pub fn too_large_for_adversary(params: &Params) -> Option<&'static str> {
    (params.processes > ADVERSARY_PROCESSES_MAX)
        .then_some(tr!("The adversary supports at most 13 processes."))
}

fn scheduler(params: &mut Params) -> Option<String> {
    if params.scheduler != Scheduler::Adversary {
        return None;
    }
    let explanation = (subject(params).adversary_objection)(params)?;
    params.scheduler = Scheduler::Random;
    Some(sentences(explanation, tr!("The message order is random instead.")))
}

/// Warns about too many Byzantine nodes, but keeps them so that the user can see the protocol fail.
fn resilience(params: &Params) -> Option<String> {
    let processes_per_fault = subject(params).processes_per_byzantine?;
    let (n, f) = (params.processes, params.byzantine);
    let (needed, tolerated) = (processes_per_fault * f + 1, (n - 1) / processes_per_fault);
    (n < needed).then(|| {
        tr!("f = {f} needs {needed} processes. These {n} use thresholds for f = {tolerated}, \
                 so the protocol guarantees nothing.")
    })
}
