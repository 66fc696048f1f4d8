//! Tells a reader how a run differs from its author's outcome.
//!
//! The ids in these sentences are marked, so that the figure gives them the names of its picture.

use crate::compiled::Actual;
use crate::performance::{Decision, Operation, Performance};
use figure::names::{node, value};
use figure::stepper::{Protocol, Reply};
use figure::{Verdict, VerdictStatus, sentences};
use i18n::tr;
use machine::{NodeId, Time};
use sim::NodeNames;

/// Returns the sentences about a run that misses its expectations. A scenario without any expects
/// each request to end, and each node to decide, as in the `original` run.
pub fn describe(run: &Performance, original: &Performance) -> Option<String> {
    let differs = |request: &&Operation| {
        let mut before = original.history.iter().filter(|it| it.line == request.line);
        before.any(|it| (it.reply, &it.siblings) != (request.reply, &request.siblings))
    };
    let mut changed = run.history.iter().filter(|it| it.line.is_some()).find(differs);
    if original.compiled.lines.iter().all(|line| line.expectation.is_none()) {
        let value = |run, node| decision(run, node, Time::MAX).map(|it| it.value);
        let mut nodes = (0..run.ids.servers.min(original.ids.servers)).map(NodeId);
        let node = nodes.find(|it| value(run, *it) != value(original, *it));
        let decided = node.map(|it| of_decision(run, it, Time::MAX));
        return changed.map(|it| of_request(it, run.ids)).or(decided);
    }
    let line = run.compiled.first_unshown()?;
    let actual = match &line.expectation.as_ref()?.actual {
        Actual::Sentence(sentence) => sentence.clone(),
        Actual::Decision(node) => of_decision(run, *node, Time::us(line.end_us)),
        Actual::Request(index) => {
            let request = &run.history[*index];
            changed = changed.filter(|it| it.line < request.line);
            let is_late = request.ended.is_some_and(|at| at.as_us() > line.end_us);
            is_late
                .then(|| of_late_read(request, run.ids))
                .flatten()
                .unwrap_or_else(|| of_request(request, run.ids))
        }
    };
    // An earlier request that has ended differently is usually the reason.
    Some(sentences(&changed.map(|it| of_request(it, run.ids)).unwrap_or_default(), &actual))
}

/// Returns a node's latest decision up to `now`.
fn decision(run: &Performance, node: NodeId, now: Time) -> Option<&Decision> {
    run.decisions.iter().rfind(|it| it.node == node && it.at <= now)
}

/// Returns the sentence about a node whose decision at `now` is not the expected one.
fn of_decision(run: &Performance, node: NodeId, now: Time) -> String {
    let name = node::marked(run.ids.name(node));
    match (run.protocol, decision(run, node, now).map(|it| it.value)) {
        (_, None) if decision(run, node, Time::MAX).is_some() => tr!("Now {name} decides later."),
        (_, None) => tr!("Now {name} does not decide."),
        (Protocol::TwoPhaseCommit, Some(0)) => tr!("Now {name} decides to abort."),
        (Protocol::TwoPhaseCommit, _) => tr!("Now {name} decides to commit."),
        (_, Some(id)) => tr!("Now {name} decides {value}.", value = value::marked(&id.to_string())),
    }
}

/// Returns the sentence about a read that has its value only after a later statement.
fn of_late_read(request: &Operation, ids: NodeNames) -> Option<String> {
    let client = node::marked(ids.name(request.client));
    let Some(Reply::Read(read)) = request.reply else { return None };
    Some(if read == 0 {
        tr!("Now {client} has to wait, and then finds no value.")
    } else {
        let value = value::marked(&read.to_string());
        tr!("Now {client} has to wait, and then reads {value}.")
    })
}

/// Returns the sentence about a request that has ended differently.
fn of_request(request: &Operation, ids: NodeNames) -> String {
    let client = node::marked(ids.name(request.client));
    let marked = |number: u32| value::marked(&number.to_string());
    match (request.value.map(marked), request.reply) {
        (Some(value), Some(Reply::Written)) => tr!("Now {client}'s write of {value} succeeds."),
        (Some(value), Some(Reply::Refused)) => tr!("Now {client}'s write of {value} is refused."),
        (Some(value), _) => tr!("Now {client}'s write of {value} is not confirmed."),
        (None, Some(Reply::Read(0))) => tr!("Now {client} finds no value."),
        (None, Some(Reply::Read(read))) => tr!("Now {client} reads {value}.", value = marked(read)),
        (None, Some(Reply::Siblings)) => tr!("Now {client} reads several conflicting values."),
        (None, Some(Reply::Refused)) => tr!("Now {client}'s read is refused."),
        (None, _) => tr!("Now {client}'s read gets no answer."),
    }
}

/// Returns the sentence about a verdict that has another status than expected.
pub fn of_verdict(verdict: &Verdict) -> Actual {
    let check = &verdict.label;
    Actual::Sentence(match verdict.status {
        VerdictStatus::Holds if !verdict.waiting => tr!("Now the check \"{check}\" passes."),
        VerdictStatus::Violated if !verdict.waiting => tr!("Now the check \"{check}\" fails."),
        _ => tr!("Now the check \"{check}\" has no result."),
    })
}
