//! Combines the runs and the vendor's statements into answers.

use crate::configuration::Configuration;
use crate::error::Error;
use crate::report::{Answer, Availability, CutOff, QUESTIONS, Report, Verdict};
use crate::runs::Finding;
use crate::wording;
use database_format::{Question, Scenario, Statement};
use i18n::tr;

impl Configuration<'_> {
    /// Returns the report without its answers, which needs no run.
    #[must_use]
    pub fn overview(&self) -> Report {
        let product = self.product;
        let reads = product.reads.iter().find(|it| it.when.holds(&self.settings));
        let mut remarks: Vec<_> =
            self.approximations().iter().map(|it| it.1.remark.clone()).collect();
        remarks.dedup();
        Report {
            product: product.id.clone(),
            name: product.name.clone(),
            version: product.version.clone(),
            settings: self.stated.clone(),
            scope: product.scope.clone(),
            remarks,
            input: None,
            link: self.link().replacen('?', "?v=2&", 1),
            regions: self.locations(),
            reads: reads.map_or_default(|it| it.text.clone()),
            assumptions: wording::assumptions(self.deployment.clocks, product.clock_bound_ms),
            timers: product.timers.clone(),
            differences: product.differences.clone(),
            answers: Vec::new(),
        }
    }

    /// Answers all questions, with their remedies.
    ///
    /// # Errors
    /// A question has no scenario, or a scenario gives no answer.
    pub fn report(&self) -> Result<Report, Error> {
        let mut report = self.overview();
        for question in QUESTIONS {
            let answer = self.answer(question)?;
            report.answers.push(Answer { remedy: self.remedy(&answer)?, ..answer });
        }
        Ok(report)
    }

    /// Answers one question from the runs with these very settings.
    pub(crate) fn answer_case(&self, question: Question) -> Result<Answer, Error> {
        let (mut runs, mut cut_off, mut latencies) = (Vec::new(), Vec::new(), Vec::new());
        let mut shown_by = None;
        for scenario in self.scenarios_for(question) {
            let (run, finding) = self.examine(scenario, question)?;
            match finding {
                Finding::Anomaly(_) => {
                    (runs, shown_by) = (vec![run], Some(scenario));
                    break;
                }
                Finding::NoAnomaly(_) => {}
                Finding::CutOff(it) => cut_off.push(wording::cut_off(scenario.region, it)),
                Finding::Latency(it) => latencies.extend(it),
            }
            runs.push(run);
        }
        let first = runs
            .first()
            .ok_or_else(|| self.failure(question.id(), "the family has no such scenario"))?;
        let (verdict, basis) = match question {
            Question::CutOff => (cut_off_verdict(&cut_off), None),
            Question::Latency => (Verdict::Measured, None),
            _ => self.verdict(question, shown_by.is_some()),
        };
        let needs_skew = shown_by.is_some_and(|it| it.skew);
        // A run with clock skew must not hide that the anomaly is also possible without skew.
        let without_skew =
            self.applicable(&self.product.possible, question).next().filter(|_| needs_skew);
        let caveats = if shown_by.is_some() { Vec::new() } else { self.caveats(question) };
        let label = match verdict {
            Verdict::Partly => wording::partial_label(&cut_off).to_owned(),
            _ if without_skew.is_some() => {
                tr!("Yes, and possible even with accurate clocks").to_owned()
            }
            _ if needs_skew => tr!("Yes, with clock skew").to_owned(),
            _ => wording::verdict_label(verdict).to_owned(),
        };
        let answer = Answer {
            id: question,
            question: wording::question_text(question).to_owned(),
            answer: verdict,
            label: wording::qualified_label(label.clone(), &caveats),
            short_label: label,
            link: first.link.clone(),
            evidence: self.evidence(question, verdict, basis, &runs),
            runs,
            basis: basis.map(|it| self.cite(it)),
            caveats: caveats.into_iter().chain(without_skew).map(|it| self.cite(it)).collect(),
            notes: self.applicable(&self.product.notes, question).map(|it| self.cite(it)).collect(),
            remedy: None,
            cut_off,
            latencies,
            deployments: Vec::new(),
        };
        if question == Question::Latency { self.with_deployments(answer) } else { Ok(answer) }
    }

    /// Adds the latency in one region to the answer about the latency, and names each deployment.
    fn with_deployments(&self, mut answer: Answer) -> Result<Answer, Error> {
        let latencies = answer.latencies.clone();
        let mut own = wording::deployment(self.placement(), &answer.runs[0].id, latencies);
        own.summary = wording::qualified_label(own.summary, &self.caveats(Question::Latency));
        answer.deployments.push(own);
        if let Some(moved) = self.moved_to_zones() {
            for scenario in moved.scenarios_for(Question::Latency) {
                // Another id keeps the run apart from its original, in an address and in the record.
                let scenario =
                    Scenario { id: format!("{}-zones", scenario.id), ..scenario.clone() };
                if let (run, Finding::Latency(it)) = moved.examine(&scenario, Question::Latency)? {
                    answer.deployments.push(wording::deployment(moved.placement(), &run.id, it));
                    answer.runs.push(run);
                }
            }
        }
        if self.product.zones.is_some() {
            answer.notes.push(wording::zones_note());
        }
        let summaries: Vec<_> = answer.deployments.iter().map(|it| it.summary.as_str()).collect();
        answer.label = wording::list(&summaries);
        Ok(answer)
    }

    /// Returns the limits of an answer. An anomaly that a run shows needs none of them.
    pub(crate) fn caveats(&self, question: Question) -> Vec<&Statement> {
        let mut caveats: Vec<_> = self.applicable(&self.product.caveats, question).collect();
        for (_, approximation) in self.approximations() {
            caveats.extend(self.applicable(&approximation.caveats, question));
        }
        caveats.dedup_by_key(|it| &it.text);
        caveats
    }

    /// Returns the verdict on an anomaly, with the vendor's statement that supports it.
    fn verdict(&self, question: Question, is_shown: bool) -> (Verdict, Option<&Statement>) {
        let documented = self.applicable(&self.product.documented, question).next();
        let possible = self.applicable(&self.product.possible, question).next();
        if is_shown {
            (Verdict::Yes, documented)
        } else if let Some(condition) = possible.or(documented) {
            (Verdict::Possible, Some(condition))
        } else if self.has_real_anomaly(question) {
            (Verdict::Possible, None)
        } else if let Some(promise) = self.promise(question) {
            (Verdict::No, Some(promise))
        } else {
            (Verdict::NotSeen, self.applicable(&self.product.mitigations, question).next())
        }
    }
}

fn cut_off_verdict(regions: &[CutOff]) -> Verdict {
    let is_always =
        |availability| regions.iter().all(|it| [it.reads, it.writes] == [availability; 2]);
    if is_always(Availability::Works) {
        Verdict::Yes
    } else if is_always(Availability::No) {
        Verdict::No
    } else {
        Verdict::Partly
    }
}
