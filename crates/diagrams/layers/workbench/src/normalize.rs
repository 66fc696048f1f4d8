//! Corrects workbench parameters that are incompatible, and explains each correction in a warning.
//! Too many Byzantine processes only cause a warning, so that the user can see the protocol fail.

use super::run_chain::{self, ChainRun};
use figure::sentences;
use i18n::tr;
use layers_shared::params::{ByzantineBehaviour, Params, Scheduler, Subject, Voter};
use params::Warning;

/// The maximum number of processes that the adversarial scheduler supports.
const ADVERSARY_PROCESSES_MAX: u64 = 13;

/// Corrects incompatible parameters, and returns the warnings.
pub fn normalize(params: &mut Params) -> Vec<Warning> {
    if params.show == Subject::Map {
        return Vec::new();
    }
    // Each check may correct `params`, and later checks rely on the earlier corrections.
    let warnings = [
        ("n", processes(params)),
        ("f", byzantine(params)),
        ("down", crashes(params)),
        ("veto", vetoes(params)),
        ("leaf", leaf(params)),
        ("dead", voter(&mut params.crashed_voter, params.voters)),
        ("byz", voter(&mut params.byzantine_voter, params.voters)),
        ("how", behaviour(params)),
        ("sched", scheduler(params)),
        ("f", resilience(params)),
    ];
    warnings
        .into_iter()
        .filter_map(|(key, message)| Some(Warning { key: key.to_owned(), message: message? }))
        .collect()
}

/// Lowers `value` to `max`. Returns `max` if the value changed.
fn clamp_to(value: &mut u64, max: u64) -> Option<u64> {
    (*value > max).then(|| {
        *value = max;
        max
    })
}

fn processes(params: &mut Params) -> Option<String> {
    if ChainRun::of(params).is_some() {
        let max = clamp_to(&mut params.processes, run_chain::PROCESSES)?;
        return Some(tr!("The chain of runs has {max} processes."));
    }
    let max = if params.show == Subject::Local { 25 } else { u64::MAX };
    let max = clamp_to(&mut params.processes, max)?;
    Some(tr!("Each step takes n³ messages, which is too many to show. Using {max} processes."))
}

/// Returns the number of processes that `f` and `down` choose from.
fn size(params: &Params) -> u64 {
    if params.show == Subject::Vote { params.processes } else { params.node_count() }
}

fn byzantine(params: &mut Params) -> Option<String> {
    let max = size(params) - 1;
    let max = clamp_to(&mut params.byzantine, max)?;
    Some(tr!("At least one process is honest, so only {count} is Byzantine."
        | "At least one process is honest, so only {count} are Byzantine." % max))
}

fn crashes(params: &mut Params) -> Option<String> {
    let byzantine = if params.show.has_byzantine() { params.byzantine } else { 0 };
    let max = size(params) - 1 - byzantine;
    let max = clamp_to(&mut params.down, max)?;
    Some(tr!("At least one honest process stays up, so only {count} crashes."
        | "At least one honest process stays up, so only {count} crash." % max))
}

fn vetoes(params: &mut Params) -> Option<String> {
    let max = clamp_to(&mut params.vetoes, params.processes - 1)?;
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
    Some(tr!("This process does not take part, so its fault is ignored.").to_owned())
}

fn behaviour(params: &mut Params) -> Option<String> {
    let explanation = match (params.show, params.how) {
        (_, ByzantineBehaviour::TwoFaced) | (Subject::Pbft | Subject::HotStuff, _) => return None,
        (Subject::Vote, _) => tr!("A Byzantine node can only equivocate in this protocol."),
        (show, _) if !show.has_byzantine() => tr!("This protocol has no Byzantine nodes."),
        (Subject::Oral | Subject::Signed, _) => tr!("Byzantine generals follow one fixed attack."),
        (Subject::Chain, _) => tr!("Miners cast no votes, so attackers withhold blocks instead."),
        (_, ByzantineBehaviour::Denying) => {
            tr!("This protocol has no locks to hide, so Byzantine nodes equivocate instead.")
        }
        (Subject::Close, ByzantineBehaviour::Twice) => {
            tr!("This protocol has no votes, so Byzantine nodes send extreme values instead.")
        }
        _ => return None,
    };
    params.how = ByzantineBehaviour::TwoFaced;
    Some(explanation.to_owned())
}

fn scheduler(params: &mut Params) -> Option<String> {
    let explanation = match params.show {
        _ if params.scheduler != Scheduler::Adversary => return None,
        Subject::Coin if (params.processes, params.byzantine) != (4, 1) => {
            tr!("The adversary needs 4 processes with 1 Byzantine node.")
        }
        Subject::Pbft
        | Subject::HotStuff
        | Subject::Broadcast
        | Subject::Coin
        | Subject::Rabin
        | Subject::Cachin
        | Subject::Local => (params.processes > ADVERSARY_PROCESSES_MAX)
            .then_some(tr!("The adversary supports at most 13 processes."))?,
        Subject::Vote => tr!("The adversary does not support the quorum vote."),
        Subject::Commit => tr!("The adversary does not support two-phase commit."),
        _ => tr!("The adversary has no votes to delay in this protocol."),
    };
    params.scheduler = Scheduler::Random;
    Some(sentences(explanation, tr!("The message order is random instead.")))
}

/// Warns about too many Byzantine nodes, but keeps them so that the user can see the protocol fail.
fn resilience(params: &Params) -> Option<String> {
    let processes_per_fault = params.show.processes_per_byzantine()?;
    let (n, f) = (params.processes, params.byzantine);
    let (needed, tolerated) = (processes_per_fault * f + 1, (n - 1) / processes_per_fault);
    (n < needed).then(|| {
        tr!("f = {f} needs {needed} processes. These {n} use thresholds for f = {tolerated}, \
                 so the protocol guarantees nothing.")
    })
}
