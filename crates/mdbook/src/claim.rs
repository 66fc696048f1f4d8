//! The value of a block's option `expect`: a claim about the block's run, or about a variant of it.

use crate::error::BlockError;
use crate::output::OutputTarget;
use figure::Figure;
use lessons::{Expectations, Observed, Unmet};
use machine::Time;
use params::Link;

/// Adds a problem to the book's warnings, or returns it as an error.
///
/// # Errors
/// Returns `error`, unless it is only a warning and the book collects warnings.
pub fn report(
    error: BlockError,
    is_warning: bool,
    book: OutputTarget<'_>,
) -> Result<(), BlockError> {
    let Some(warnings) = book.warnings.filter(|_| is_warning) else { return Err(error) };
    warnings.borrow_mut().push(error);
    Ok(())
}

/// One claim, such as `with n=3: metric stale: > 0`.
pub struct Claim<'a> {
    /// The link keys that the claim overrides, such as `loss=20%&n=3`. It may be empty.
    pub overrides: &'a str,
    /// The text before the colon: `result`, `log`, `tone`, `event`, `metric ID` or a verdict's id.
    subject: &'a str,
    /// The expected status, value or text.
    expected: &'a str,
}

impl<'a> Claim<'a> {
    /// Splits a claim into its parts.
    ///
    /// # Errors
    /// Fails if the prefix `with` is malformed.
    pub fn parse(text: &'a str) -> Result<Self, String> {
        let (overrides, claim) = match text.trim().strip_prefix("with ") {
            // A colon without a space can be part of a value, as in `names=A:Oslo`.
            Some(rest) => rest
                .split_once(": ")
                .filter(|(keys, _)| keys.split('&').all(|pair| pair.contains('=')))
                .ok_or("expected \"with KEY=VALUE&KEY=VALUE: CLAIM\"")?,
            None => ("", text),
        };
        let (subject, expected) = claim.split_once(':').unwrap_or((claim, ""));
        Ok(Self { overrides: overrides.trim(), subject: subject.trim(), expected: expected.trim() })
    }

    /// Returns the link with the claim's keys overridden, or `None` if the claim has no such keys.
    pub fn variant_of(&self, link: &Link) -> Option<String> {
        if self.overrides.is_empty() {
            return None;
        }
        let key = |pair: &str| pair.split('=').next().unwrap_or_default().to_owned();
        let overridden: Vec<_> = self.overrides.split('&').map(key).collect();
        // The fingerprint and the moment belong to the original run. The variant may be shorter.
        let query = Link { fingerprint: None, moment: None, ..link.clone() }.query();
        let kept = query.split('&').filter(|pair| !overridden.contains(&key(pair)));
        Some(format!("{}?{}&{}", link.diagram, kept.collect::<Vec<_>>().join("&"), self.overrides))
    }

    /// Checks the claim at the end of a computed run, or at the time `t` among the overridden keys.
    ///
    /// # Errors
    /// Fails if the claim is malformed or false.
    pub fn check(&self, figure: &mut Figure) -> Result<(), Unmet> {
        let moment = Link::parse(self.overrides).0.moment.map_or(figure.end(), Time::us);
        if moment > figure.end() {
            let end = figure.end();
            return Err(format!("t: {moment} s is after the end of the run at {end} s").into());
        }
        // Rewind and discard the log, so that the next seek logs the run from its start.
        figure.seek(Time::ZERO);
        figure.take_log_lines();
        figure.seek(moment);
        let mut expectations = Expectations::default();
        let expected = self.expected.to_owned();
        let metric_id = self.subject.strip_prefix("metric ");
        match (self.subject, metric_id) {
            ("result" | "log" | "tone" | "event", _) | (_, Some(_)) if expected.is_empty() => {
                return Err(format!("{} needs a value after a colon", self.subject).into());
            }
            ("tone", _) => expectations.tone = Some(Expectations::parse_tone(&expected)?),
            ("event", _) => expectations.event = vec![expected.parse()?],
            ("result", _) => expectations.result = Some(expected),
            ("log", _) => expectations.log = Some(expected),
            (_, Some(id)) => expectations.metric = [(id.trim().to_owned(), expected)].into(),
            _ => return self.check_verdict(figure),
        }
        let log = figure.take_log_lines();
        expectations
            .unmet(Observed { figure, since: Time::ZERO, log: &log })
            .pop()
            .map_or(Ok(()), Err)
    }

    fn check_verdict(&self, figure: &Figure) -> Result<(), Unmet> {
        let id = self.subject;
        let observed = Observed { figure, since: Time::ZERO, log: &[] };
        let mismatch_with =
            |status| Expectations::of_status(id, status).map(|it| it.unmet(observed).pop());
        let Some(mut unmet) = mismatch_with(self.expected)? else { return Ok(()) };
        if let Some(verdict) = figure.report().verdicts.iter().find(|verdict| verdict.id == id) {
            unmet.message = format!("{}: {}", unmet.message, verdict.explanation);
        }
        // A property that the run never tested has the status `waiting`. Books for earlier releases
        // could claim `holds` for it, so that claim is only a warning.
        if self.expected == "holds" && mismatch_with("waiting")?.is_none() {
            unmet.message += " Choose a run that tests the property, or expect waiting.";
            unmet.is_warning = true;
        }
        Err(unmet)
    }
}
