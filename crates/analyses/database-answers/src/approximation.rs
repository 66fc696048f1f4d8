//! Answers for values that have no model of their own, such as MongoDB's `primaryPreferred`.
//!
//! Such a value is like one or more modelled values. Each choice among them is a *case*, and the
//! worst answer of the cases counts.

use crate::configuration::{Configuration, assignments};
use crate::error::Error;
use crate::report::{Answer, Citation, Verdict};
use database_format::Question;
use i18n::tr;

impl Configuration<'_> {
    /// Answers one question, without its [remedy](Self::remedy).
    ///
    /// # Errors
    /// The question has no scenario, or a scenario gives no answer.
    pub fn answer(&self, question: Question) -> Result<Answer, Error> {
        let cases = self.cases();
        let (mut worst, mut worst_case) = (self.answer_case(question)?, self);
        // The other cases arise only from faults, and the latency is that of a healthy network.
        for case in cases.iter().skip(1).filter(|_| question != Question::Latency) {
            let answer = case.answer_case(question)?;
            if case.severity(&answer) > worst_case.severity(&worst) {
                (worst, worst_case) = (answer, case);
            }
        }
        // A fallback adds the anomalies of each case, but not the failed reads of each case.
        if question == Question::CutOff && cases.len() > 1 && worst.answer != Verdict::Yes {
            let mut chosen = worst_case.settings.clone();
            chosen.retain(|name, value| cases.iter().any(|it| it.settings[name] != *value));
            let (answer, settings) = (worst.label.clone(), assignments(&chosen));
            worst.label = tr!("{answer} (worst case: {settings})");
            let text = tr!(
                "These runs use {settings}. Your setting can fall back to another server, so it can \
                 serve reads that fail here."
            );
            worst.caveats.push(Citation { text, source: None });
        }
        Ok(worst)
    }

    /// Returns the cases that the product accepts. The first has the same settings as `self`.
    pub(crate) fn cases(&self) -> Vec<Self> {
        let mut all = vec![self.settings.clone()];
        for (name, approximation) in self.approximations() {
            for mut settings in std::mem::take(&mut all) {
                for value in &approximation.like {
                    settings.insert(name.clone(), value.clone());
                    all.push(settings.clone());
                }
            }
        }
        all.retain(|it| self.product.refusal(it).is_none());
        all.into_iter().map(|settings| self.with(self.stated.clone(), settings)).collect()
    }

    /// Returns the [alternatives](Self::alternatives), and those that keep approximated values.
    pub(crate) fn candidates(&self) -> Vec<Self> {
        let mut all: Vec<_> = self.alternatives().collect();
        for (name, approximation) in self.approximations() {
            let keeping =
                all.iter().filter(|it| it.settings[name] == self.settings[name]).map(|it| {
                    let mut stated = it.stated.clone();
                    stated.insert(name.clone(), approximation.name.clone());
                    self.with(stated, it.settings.clone())
                });
            all.extend(keeping.collect::<Vec<_>>());
        }
        all
    }
}
