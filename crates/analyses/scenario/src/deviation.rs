//! Tells a reader how a run differs from its author's outcome.
//!
//! The ids in these sentences are marked, so that the figure gives them the names of its picture.

mod events;
mod verdicts;

pub use verdicts::describe as of_verdict;

use crate::compiled::{Actual, CompiledLine, Occurrence};
use crate::performance::{Decision, Operation, Performance};
use figure::names::{node, value};
use figure::stepper::{Protocol, Reply};
use figure::{Fact, FactKind, sentences};
use i18n::tr;
use machine::{NodeId, Time};
use params::Link;
use sim::NodeNames;
use std::cmp::Ordering;

/// Returns the sentences about a run that misses its expectations. A scenario without any expects
/// each request to end, and each node to decide, as in the `original` run.
pub fn describe(run: &Performance, original: &Performance) -> Option<String> {
    let differs = |request: &&Operation| {
        let mut before = original.history.iter().filter(|it| it.line == request.line);
        before.any(|it| (it.reply, &it.siblings) != (request.reply, &request.siblings))
    };
    let mut all_changed = run.history.iter().filter(|it| it.line.is_some()).filter(differs);
    let since = Link::parse(&run.compiled.link).0.since;
    let is_shown = |it: &&Operation| it.ended.is_none_or(|at| Some(at.as_us()) > since);
    let changed = all_changed.clone().find(is_shown);
    if original.compiled.lines.iter().all(|line| line.expectation.is_none()) {
        let value = |run, node| decision(run, node, Time::MAX).map(|it| it.value);
        let mut nodes = (0..run.ids.servers.min(original.ids.servers)).map(NodeId);
        let node = nodes.find(|it| value(run, *it) != value(original, *it));
        let decided = node.map(|it| of_decision(run, it, Time::MAX));
        return changed.or(all_changed.next()).map(|it| of_request(it, run.ids)).or(decided);
    }
    let line = run.compiled.first_unshown()?;
    let actual = &line.expectation.as_ref()?.actual;
    // An earlier request that has ended differently is usually the reason.
    let end = match actual {
        Actual::Request(index) | Actual::Answer(index) => run.history[*index].line,
        _ => Some(line.line),
    };
    let reason = changed.filter(|it| it.line < end);
    let actual = match actual {
        Actual::Sentence(sentence) => sentence.clone(),
        Actual::Decision(node) => of_decision(run, *node, Time::us(line.end_us)),
        Actual::Request(index) => {
            let request = &run.history[*index];
            let is_late = request.ended.is_some_and(|at| at.as_us() > line.end_us);
            is_late
                .then(|| of_late_read(request, run.ids))
                .flatten()
                .unwrap_or_else(|| of_request(request, run.ids))
        }
        Actual::Answer(index) => {
            let request = &run.history[*index];
            of_early_answer(request, run.ids, differs(&request))
        }
        Actual::Event(occurrence) => {
            let expected = occurrence.fact.as_ref().or_else(|| matched_fact(original, line));
            of_event(run, expected, occurrence, reason)
        }
    };
    Some(sentences(&reason.map_or_default(|it| of_request(it, run.ids)), &actual))
}

/// Returns the sentence that follows an expected fact which comes after its line.
pub fn only_later() -> &'static str {
    tr!("That happens only later.")
}

/// Returns the event that has met a line's expectation in a run.
fn matched_fact<'a>(run: &'a Performance, line: &CompiledLine) -> Option<&'a Fact> {
    let same = run.compiled.lines.iter().find(|it| it.line == line.line)?;
    let Actual::Event(occurrence) = &same.expectation.as_ref()?.actual else { return None };
    occurrence.fact.as_ref()
}

/// Returns the sentences about an expected event, unless the request `reason` already reports it.
fn of_event(
    run: &Performance,
    expected: Option<&Fact>,
    occurrence: &Occurrence,
    reason: Option<&Operation>,
) -> String {
    use FactKind::{NoAnswer, Read, Refused, Written};
    let is_reported = expected.zip(reason).is_some_and(|(fact, request)| {
        matches!(fact.kind, Written | Read | Refused | NoAnswer)
            && fact.field("node") == Some(&run.ids.name(request.client))
    });
    if is_reported && occurrence.shift == Ordering::Equal {
        return String::new();
    }
    // Without an expected event, the expectation is false in the author's own run too.
    let described = expected.and_then(|it| events::describe(it, occurrence, run.protocol));
    described.unwrap_or_else(|| tr!("The run does not show what the caption describes.").to_owned())
}

/// Returns the sentence about a request that should still be waiting.
fn of_early_answer(request: &Operation, ids: NodeNames, has_other_result: bool) -> String {
    let client = node::marked(ids.name(request.client));
    match request.reply {
        Some(Reply::Unknown) => tr!("Now {client} stops waiting without a result."),
        _ if has_other_result => of_request(request, ids),
        _ => tr!("Now {client} gets the answer earlier."),
    }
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
pub fn of_request(request: &Operation, ids: NodeNames) -> String {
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
