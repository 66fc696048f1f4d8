//! Checks the claims about verdicts and events against the run of the compiled link.

use crate::cast::Cast;
use crate::characters::excerpt;
use crate::compiled::{Actual, CompiledLine, ExpectationResult};
use crate::deviation;
use crate::error::{ScenarioError, intended};
use crate::settings::Settings;
use crate::statement::{Claim, Line, Statement};
use figure::claim::{self, EventPattern};
use figure::{Fact, FactKind, Verdict};
use i18n::tr;
use machine::Time;
use std::cell::LazyCell;

/// Checks each claim at the time of its line. Without a claim, the run is not computed again.
pub fn check(
    settings: &Settings,
    cast: &Cast,
    statements: &[Line],
    lines: &mut [CompiledLine],
) -> Result<(), ScenarioError> {
    if !statements.iter().any(|line| matches!(line.statement, Statement::Expect(_))) {
        return Ok(());
    }
    let mut figure = settings.open()?;
    while figure.work(u32::MAX) {}
    let events = LazyCell::new(|| claim::events(&figure, Time::ZERO..=Time::MAX));
    for (line, compiled) in statements.iter().zip(lines) {
        let Statement::Expect(claim) = &line.statement else { continue };
        let now = Time::us(compiled.end_us);
        compiled.expectation = Some(match claim {
            Claim::Verdict { id, status } => {
                check_verdict(line, id, status, &figure.verdicts_at(now))?
            }
            Claim::Event(pattern) => {
                let parts = events.split_at(events.partition_point(|(at, _)| *at <= now));
                check_event(line, pattern, parts.into(), cast)?
            }
        });
    }
    Ok(())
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
    let message = if status == expected {
        tr!("The verdict {id} has the status \"{status}\". {explanation}")
    } else {
        tr!("Expected the status \"{expected}\" for {id}, got \"{status}\". {explanation}")
    };
    Ok(ExpectationResult {
        is_met: status == expected,
        message,
        actual: deviation::of_verdict(verdict),
    })
}

fn check_event(
    line: &Line,
    pattern: &EventPattern,
    [events, future]: [&[(Time, Fact)]; 2],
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
    let actual =
        Actual::Sentence(tr!("An event that the scenario expects no longer happens.").to_owned());
    Ok(ExpectationResult { is_met: found.is_some(), message, actual })
}
