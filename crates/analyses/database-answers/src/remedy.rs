//! Finds the smallest change of settings that prevents an anomaly.
//!
//! The vendor's promises supply the candidates, and the question's scenarios confirm the best one.
//! The sentence that recommends a change also names the risks that it adds.

use crate::configuration::{Configuration, assignments};
use crate::error::Error;
use crate::report::{Answer, Remedy, Verdict};
use crate::runs::Finding;
use crate::wording;
use database_format::{Question, Settings};
use i18n::tr;

/// The extent to which a vendor rules an anomaly out, strongest first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Protection {
    /// The answer is "No".
    Full,
    /// The anomaly needs a condition that the model omits, so the answer is "Possible".
    AssumedFaults,
    /// The anomaly needs clock skew.
    AccurateClocks,
    /// The vendor recommends the settings, but promises nothing.
    Recommended,
    None,
}

impl Configuration<'_> {
    /// Returns the way to prevent an answer's anomaly. "No", `cut-off` and `latency` have none.
    ///
    /// # Errors
    /// A scenario gives no answer under the changed settings.
    pub fn remedy(&self, answer: &Answer) -> Result<Option<Remedy>, Error> {
        let question = answer.id;
        if answer.answer == Verdict::No || !Question::ANOMALIES.contains(&question) {
            return Ok(None);
        }
        // A remedy must improve on the runs too, which may be better than the vendor's promise.
        let is_possible = self.applicable(&self.product.possible, question).next().is_some();
        let present = match answer.answer {
            Verdict::Yes if self.needs_skew(answer) && !is_possible => Protection::AccurateClocks,
            Verdict::Yes => Protection::None,
            _ => Protection::AssumedFaults,
        };
        let alternatives: Vec<_> =
            self.candidates().into_iter().filter(|it| it.protection(question) < present).collect();
        let rank = |(index, it): (usize, &Self)| {
            let adds_fragility = it.is_fragile() && !self.is_fragile();
            let keeps_risk = it.caveats(question).iter().any(|it| it.risk.is_some());
            (it.protection(question), adds_fragility, self.changes_to(it).len(), keeps_risk, index)
        };
        let mut ranks: Vec<_> = alternatives.iter().enumerate().map(rank).collect();
        machine::sort(&mut ranks);
        for (protection, .., index) in ranks {
            if alternatives[index].withstands(question, protection)? {
                return self.recommend(&alternatives[index], question, protection).map(Some);
            }
        }
        let text = tr!("No setting here rules this out.").to_owned();
        Ok(Some(Remedy { changes: Settings::new(), text }))
    }

    fn recommend(
        &self,
        changed: &Self,
        question: Question,
        protection: Protection,
    ) -> Result<Remedy, Error> {
        let changes = self.changes_to(changed);
        let (settings, risks) = (assignments(&changes), self.added_risks(changed, question)?);
        let is_limited = !changed.caveats(question).is_empty();
        let label = changed.answer(question)?.label;
        let text = match (&risks[..], protection) {
            ([], _) if is_limited => tr!("With {settings}, the answer becomes “{label}”."),
            ([], Protection::Full) => tr!("The smallest change that prevents this is {settings}."),
            ([], Protection::AssumedFaults) => tr!(
                "No setting here rules this out, but {settings} prevents it under the assumed faults."
            ),
            ([], Protection::AccurateClocks) => tr!(
                "No setting here rules this out, but {settings} prevents it while the clocks are accurate."
            ),
            ([], Protection::Recommended | Protection::None) => {
                tr!("No setting here rules this out, but {settings} defeats this attempt.")
            }
            _ => tr!(
                "With {settings}, the answer becomes “{label}”, but you then risk the following: {risks}.",
                risks = wording::list(&risks)
            ),
        };
        Ok(Remedy { changes, text })
    }

    fn is_fragile(&self) -> bool {
        self.product.fragile.iter().any(|it| it.holds(&self.settings))
    }

    fn protection(&self, question: Question) -> Protection {
        let protections = self.cases().into_iter().map(|it| it.protection_of_case(question));
        protections.max().unwrap_or(Protection::None)
    }

    fn protection_of_case(&self, question: Question) -> Protection {
        let has = |list| self.applicable(list, question).next().is_some();
        match self.promise(question) {
            Some(_) if has(&self.product.possible) => Protection::AssumedFaults,
            Some(_) => Protection::Full,
            None if has(&self.product.promises) => Protection::AccurateClocks,
            None if has(&self.product.mitigations) => Protection::Recommended,
            None => Protection::None,
        }
    }

    /// Returns true if none of the scenarios that the protection covers shows the anomaly.
    fn withstands(&self, question: Question, protection: Protection) -> Result<bool, Error> {
        let covers_skew = protection < Protection::AccurateClocks;
        for case in self.cases() {
            for scenario in case.scenarios_for(question).filter(|it| covers_skew || !it.skew) {
                if matches!(case.examine(scenario, question)?.1, Finding::Anomaly(_)) {
                    return Ok(false);
                }
            }
        }
        Ok(true)
    }
}
