//! The value of a block's option `expect`: a claim about the block's run, or about a variant of it.

use crate::block::Block;
use crate::comparison;
use content::lessons::{Expectations, Observed, Unmet};
use figure::Figure;
use machine::Time;
use params::Link;
use std::collections::BTreeSet;

/// The runs that a claim is about.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Scope {
    First,
    Second,
    Both,
}

impl Scope {
    /// Splits the prefix `against:` or `both:` from a text. Without one, the scope stays as it is.
    fn split(self, text: &str) -> (Self, &str) {
        match text.trim().split_once(':') {
            Some(("against", rest)) if self == Self::First => (Self::Second, rest),
            Some(("both", rest)) if self == Self::First => (Self::Both, rest),
            _ => (self, text),
        }
    }
}

/// The subjects of the claims that compare two runs for an observer.
const SAME: &str = "indistinguishable";
const DIFFERENT: &str = "distinguishable";

/// One claim, such as `with n=3: metric stale: > 0`.
pub struct Claim<'a> {
    /// The link keys that the claim overrides, such as `loss=20%&n=3`. It may be empty.
    pub overrides: &'a str,
    scope: Scope,
    /// The text before the colon, such as `result`, `event`, `metric ID` or a verdict's id.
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
        let (scope, text) = Scope::First.split(text);
        let (overrides, claim) = match text.trim().strip_prefix("with ") {
            // A colon without a space can be part of a value, as in `names=A:Oslo`.
            Some(rest) => rest
                .split_once(": ")
                .filter(|(keys, _)| keys.split('&').all(|pair| pair.contains('=')))
                .ok_or("expected \"with KEY=VALUE&KEY=VALUE: CLAIM\"")?,
            None => ("", text),
        };
        let (scope, claim) = scope.split(claim);
        let (subject, expected) = claim.split_once(':').unwrap_or((claim, ""));
        Ok(Self {
            overrides: overrides.trim(),
            scope,
            subject: subject.trim(),
            expected: expected.trim(),
        })
    }

    /// Returns false if the claim is only about the first run.
    pub fn needs_second_run(&self) -> bool {
        self.scope != Scope::First || [SAME, DIFFERENT].contains(&self.subject)
    }

    /// Returns the time `t` among the overridden keys.
    fn moment(&self) -> Option<Time> {
        Link::parse(self.overrides).0.moment.map(Time::us)
    }

    /// Returns the time `t` if the claim overrides nothing else, and so is about the block's own runs.
    pub fn only_moment(&self) -> Option<Time> {
        self.moment().filter(|_| !self.overrides.contains('&'))
    }

    /// Returns the time at which to check the claim: its own `t`, or else `default`.
    fn moment_within(&self, end: Time, default: Time) -> Result<Time, String> {
        match self.moment() {
            Some(moment) if moment > end => {
                Err(format!("t: {moment} s is after the end of the run at {end} s"))
            }
            moment => Ok(moment.unwrap_or(default).min(end)),
        }
    }

    /// Returns the end of the span in which a block compares this claim's runs, if it does so.
    /// `end` is the end of the shorter run.
    fn compared_until(&self, block: &Block, end: Time) -> Option<Time> {
        let keys = |claim: &Claim<'_>| -> BTreeSet<String> {
            let pairs = claim.overrides.split_terminator('&');
            pairs.filter(|pair| !pair.starts_with("t=")).map(str::to_owned).collect()
        };
        let texts = block.options.iter().filter(|option| option.key == "expect");
        let claims = texts.filter_map(|option| Claim::parse(&option.value).ok());
        let comparisons = claims.filter(|it| it.subject == SAME && keys(it) == keys(self));
        let ends = comparisons.map(|it| it.moment().unwrap_or(end));
        ends.chain(block.option("observer").map(|_| end)).min()
    }

    /// Checks the claim at the time `t` among the overridden keys. Without it, a claim about two
    /// compared runs is checked at the end of the comparison, and any other at the end of its run.
    ///
    /// # Errors
    /// Fails if the claim is malformed or false.
    pub fn check(
        &self,
        first: &mut Figure,
        second: Option<&mut Figure>,
        block: &Block,
    ) -> Result<(), Unmet> {
        if !self.needs_second_run() {
            return self.check_run(first, self.moment_within(first.end(), first.end())?);
        }
        let Some(second) = second else {
            return Err("this claim needs a second run in the option against".to_owned().into());
        };
        let end = first.end().min(second.end());
        if [SAME, DIFFERENT].contains(&self.subject) {
            let (until, is_same) = (self.moment_within(end, end)?, self.subject == SAME);
            let checked = comparison::check([first, second], self.expected, until, is_same);
            return checked.map_err(|reason| format!("{}: {reason}", self.subject).into());
        }
        let until = self.compared_until(block, end);
        let runs = [("first", first), ("second", second)].into_iter();
        let mut failures = Vec::new();
        for (name, figure) in runs.skip(usize::from(self.scope == Scope::Second)) {
            let end = if until.is_some() { end } else { figure.end() };
            let moment = self.moment_within(end, until.unwrap_or(end))?;
            failures.extend(self.check_run(figure, moment).err().map(|unmet| Unmet {
                message: format!("in the {name} run, up to {moment} s: {}", unmet.message),
                ..unmet
            }));
        }
        failures.into_iter().min_by_key(|unmet| unmet.is_warning).map_or(Ok(()), Err)
    }

    fn check_run(&self, figure: &mut Figure, moment: Time) -> Result<(), Unmet> {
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
        let unmet = expectations.unmet(Observed { figure, since: Time::ZERO, log: &log }).pop();
        unmet.map_or(Ok(()), Err)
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
        // A property that the run never tested has the status `waiting`.
        if self.expected == "holds" && mismatch_with("waiting")?.is_none() {
            unmet.message += " Choose a run that tests the property, or expect waiting.";
        }
        Err(unmet)
    }
}
