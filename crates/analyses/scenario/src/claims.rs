//! Checks the claims about verdicts and events against the run of the compiled link.
//!
//! The picture hides the write of `stored=on`. A claim that only this write meets gives a warning.

use crate::cast::Cast;
use crate::characters::excerpt;
use crate::compiled::{Actual, CompiledLine, ExpectationResult, Occurrence};
use crate::deviation;
use crate::error::{ScenarioError, intended};
use crate::performance::Operation;
use crate::settings::Settings;
use crate::statement::{Claim, Line, Statement};
use crate::warning::ScenarioWarning;
use figure::claim::{self, EventPattern, Events};
use figure::stepper::Reply;
use figure::{Fact, FactKind, Verdict, sentences};
use i18n::tr;
use machine::Time;
use std::cell::LazyCell;
use std::cmp::Ordering;

/// The id of the verdict that any answered request tests.
const AVAILABLE: &str = "available";

/// Returns true if the write of `stored=on` could meet the statement's claim.
pub fn may_need_initial_write(statement: &Statement) -> bool {
    match statement {
        Statement::Expect(Claim::Event(_)) => true,
        Statement::Expect(Claim::Verdict { id, status }) => id == AVAILABLE && *status == "holds",
        _ => false,
    }
}

/// Checks each claim at the time of its line, and returns the warnings. Without a claim, the run is
/// not computed again.
pub fn check(
    settings: &Settings,
    cast: &Cast,
    history: &[Operation],
    statements: &[Line],
    lines: &mut [CompiledLine],
) -> Result<Vec<ScenarioWarning>, ScenarioError> {
    let mut warnings = Vec::new();
    if !statements.iter().any(|line| matches!(line.statement, Statement::Expect(_))) {
        return Ok(warnings);
    }
    let mut figure = settings.open()?;
    while figure.work(u32::MAX) {}
    let events = LazyCell::new(|| Events::of(&figure));
    let final_verdicts = LazyCell::new(|| figure.verdicts_at(figure.end()));
    for (line, compiled) in statements.iter().zip(lines) {
        let Statement::Expect(claim) = &line.statement else { continue };
        let now = Time::us(compiled.end_us);
        let mut result = match claim {
            Claim::Verdict { id, status } => {
                let mut result = check_verdict(line, id, status, &figure.verdicts_at(now))?;
                if !result.is_met
                    && let Some(last) = final_verdicts.iter().find(|it| it.id == id)
                {
                    result.actual = Actual::Sentence(deviation::of_verdict(last, status));
                }
                let rests_on_answers = result.is_met && may_need_initial_write(&line.statement);
                if rests_on_answers && cast.has_stored_value && !has_answer(history, now) {
                    unanswered(has_answer(history, Time::MAX))
                } else {
                    result
                }
            }
            Claim::Event(pattern) => check_event(line, pattern, &events, now, cast)?,
        };
        if result.needs_initial_write {
            let problem = tr!(
                "Only the hidden write of stored=on meets this expectation. The rest of the run \
                 does not."
            );
            let message = sentences(problem, &result.message);
            warnings.push(ScenarioWarning::new(line.number, message));
            (result.is_met, result.message) = (true, problem.to_owned());
        }
        compiled.expectation = Some(result);
    }
    Ok(warnings)
}

/// Returns true if the store has answered a request of the text by `now`.
fn has_answer(history: &[Operation], now: Time) -> bool {
    history.iter().any(|it| {
        let is_answer = matches!(it.reply, Some(Reply::Written | Reply::Read(_) | Reply::Siblings));
        it.line.is_some() && is_answer && it.ended <= Some(now)
    })
}

/// Returns the result of expecting availability before the first answer.
fn unanswered(is_answered_later: bool) -> ExpectationResult {
    let message = tr!("No request has been answered before this line.").to_owned();
    let actual = match is_answered_later {
        true => sentences(tr!("The store answers a request."), deviation::only_later()),
        false => tr!("The store answers no request.").to_owned(),
    };
    let result = ExpectationResult::new(false, message, Actual::Sentence(actual));
    ExpectationResult { needs_initial_write: true, ..result }
}

fn check_verdict(
    line: &Line,
    id: &str,
    expected: &str,
    verdicts: &[Verdict],
) -> Result<ExpectationResult, ScenarioError> {
    let Some(verdict) = verdicts.iter().find(|verdict| verdict.id == id) else {
        let ids: Vec<_> = verdicts.iter().map(|verdict| verdict.id).collect();
        let (name, verdicts) = (excerpt(id), ids.join(", "));
        let message = tr!("The run has no verdict \"{name}\". Its verdicts are: {verdicts}.");
        let suggestion = intended(id, ids).map(|id| format!("expect {id}: {expected}"));
        return Err(ScenarioError { suggestion, ..line.error(message) });
    };
    let (status, explanation) = (claim::status(verdict), &verdict.explanation);
    let is_met = claim::has_status(verdict, expected);
    let message = if is_met {
        tr!("The verdict {id} has the status \"{status}\". {explanation}")
    } else {
        tr!("Expected the status \"{expected}\" for {id}, got \"{status}\". {explanation}")
    };
    let actual = Actual::Sentence(deviation::of_verdict(verdict, expected));
    Ok(ExpectationResult::new(is_met, message, actual))
}

fn check_event(
    line: &Line,
    pattern: &EventPattern,
    Events { preparatory, authored }: &Events,
    now: Time,
    cast: &Cast,
) -> Result<ExpectationResult, ScenarioError> {
    let kind = pattern.kind.as_str();
    if !FactKind::IDS.contains(&kind) {
        let message = tr!("\"{kind}\" is not a kind of event.", kind = excerpt(kind));
        return Err(line.wrong_word(message, kind, intended(kind, FactKind::IDS.iter().copied())));
    }
    let mut with_ids = pattern.clone();
    with_ids.fields.iter_mut().for_each(|(field, word)| *word = cast.field_id(field, word));
    let with_words = |fact: &Fact| {
        let fields = fact.fields.iter().map(|(field, id)| (*field, cast.field_word(field, id)));
        Fact { kind: fact.kind, fields: fields.collect() }
    };
    let (events, future) = authored.split_at(authored.partition_point(|(at, _)| *at <= now));
    let found = events.iter().rfind(|(at, fact)| with_ids.matches(*at, fact));
    let later = future.iter().find(|(at, fact)| with_ids.matches(*at, fact));
    let message = match (found, later, events.iter().rfind(|(_, fact)| fact.kind.id() == kind)) {
        (Some((at, fact)), ..) => {
            tr!("The event \"{event}\" happened at {at} s.", event = with_words(fact))
        }
        (None, Some((at, fact)), _) => tr!(
            "The event \"{event}\" happens only after this line, at {at} s. Move the line down, or \
             put a wait before it.",
            event = with_words(fact)
        ),
        (None, None, Some((_, fact))) => tr!(
            "No such event has happened. The latest event of this kind is \"{event}\".",
            event = with_words(fact)
        ),
        (None, None, None) => tr!("No event of the kind \"{kind}\" has happened."),
    };
    let hidden = preparatory.iter().find(|(at, it)| *at <= now && with_ids.matches(*at, it));
    let actual = Actual::Event(occurrence(&with_ids, authored, now, hidden.map(|it| &it.1)));
    let result = ExpectationResult::new(found.is_some(), message, actual);
    Ok(ExpectationResult { needs_initial_write: hidden.is_some() && found.is_none(), ..result })
}

/// Finds the event that comes closest to one that is expected by `now`. `hidden` is a matching event
/// of the write of `stored=on`.
fn occurrence(
    pattern: &EventPattern,
    events: &[(Time, Fact)],
    now: Time,
    hidden: Option<&Fact>,
) -> Occurrence {
    let mut of_kind = Vec::new();
    for (_, fact) in events.iter().filter(|(_, it)| it.kind.id() == pattern.kind) {
        if !of_kind.contains(fact) {
            of_kind.push(fact.clone());
        }
    }
    let mut matching = events.iter().filter(|(_, it)| pattern.matches_at_any_time(it));
    let best = matching.clone().find(|(at, it)| pattern.matches(*at, it)).or(matching.next());
    let shift = match best {
        Some((at, _)) if pattern.is_too_early(*at) => Ordering::Less,
        Some((at, fact)) if *at > now || !pattern.matches(*at, fact) => Ordering::Greater,
        _ => Ordering::Equal,
    };
    Occurrence { fact: best.map(|it| &it.1).or(hidden).cloned(), shift, of_kind }
}
