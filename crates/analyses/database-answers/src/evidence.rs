//! Says what the record of real servers has about an answer.
//!
//! Only observations of the same product with exactly the same settings count. An approximated
//! value therefore has no evidence. Random trials count only if they make the fault that an answer
//! is about.

use crate::configuration::{Configuration, assignments};
use crate::report::{Evidence, EvidenceKind, Run, Verdict};
use crate::wording;
use database_format::{
    DOUBLE_FAILOVER, Question, RealOutcome, Settings, Statement, Trials, UntriedFault,
};
use i18n::tr;

impl Configuration<'_> {
    /// Returns the evidence for the answer that has this basis and these runs.
    pub(crate) fn evidence(
        &self,
        question: Question,
        verdict: Verdict,
        basis: Option<&Statement>,
        runs: &[Run],
    ) -> Evidence {
        let found = match question {
            Question::CutOff => self.same_service(runs),
            Question::Latency => self.measurement(),
            _ => self.anomaly_evidence(question, verdict, basis),
        };
        found.unwrap_or_else(|| evidence(EvidenceKind::Model, tr!("Model only").to_owned(), &[]))
    }

    /// Returns the product's main tested version, if its servers had an outcome.
    pub(crate) fn real_version(
        &self,
        id: &str,
        question: Question,
        outcome: &str,
    ) -> Option<String> {
        let version = self.catalogue.real.versions.get(&self.product.id)?;
        self.was_seen(version, id, question, outcome).then(|| version.clone())
    }

    fn was_seen(&self, version: &str, id: &str, question: Question, outcome: &str) -> bool {
        self.outcomes(question)
            .any(|it| it.version == version && it.scenario == id && it.outcome == outcome)
    }

    fn is_subject(&self, product: &str, settings: &Settings) -> bool {
        product == self.product.id && *settings == self.stated
    }

    fn outcomes(&self, question: Question) -> impl Iterator<Item = &RealOutcome> {
        let all = self.catalogue.real.outcomes.iter();
        all.filter(move |it| it.question == question && self.is_subject(&it.product, &it.settings))
    }

    /// Returns true if real servers of any version have shown an anomaly with these settings.
    pub(crate) fn has_real_anomaly(&self, question: Question) -> bool {
        let found = self.anomaly_evidence(question, Verdict::Possible, None);
        found.is_some_and(|it| it.kind == EvidenceKind::Seen)
    }

    fn anomaly_evidence(
        &self,
        question: Question,
        verdict: Verdict,
        basis: Option<&Statement>,
    ) -> Option<Evidence> {
        let trials = self.catalogue.real.trials.iter();
        let trials = trials.filter(|it| it.count > 0 && self.is_subject(&it.product, &it.settings));
        let trials: Vec<_> = trials.collect();
        let scripts: Vec<_> =
            self.outcomes(question).filter(|it| it.outcome == "anomaly").collect();
        let mut found = if trials.iter().any(|it| times_seen(it, question) > 0) {
            self.seen_in_trials(question, &trials, &scripts)
        } else if scripts.is_empty() {
            self.not_seen(question, &trials, verdict, basis)?
        } else {
            self.seen_in_scripts(question, &trials, &scripts)
        };
        if found.trials > 0
            && matches!(verdict, Verdict::No | Verdict::NotSeen)
            && let Some(label) = self.with_weaker_settings(&found.label, question)
        {
            found.label = label;
        }
        Some(found)
    }

    fn seen_in_trials(
        &self,
        question: Question,
        trials: &[&Trials],
        scripts: &[&RealOutcome],
    ) -> Evidence {
        let random = trials.iter().filter(|it| times_seen(it, question) > 0).map(|it| &it.version);
        let seen = distinct(scripts.iter().map(|it| &it.version).chain(random));
        let others = || trials.iter().filter(|it| !seen.contains(&&it.version));
        let (count, servers) = (others().map(|it| it.count).sum::<u32>(), self.servers(&seen));
        let label = if count == 0 {
            tr!("Seen on real {servers}")
        } else {
            tr!(
                "Seen on real {servers}, but not in {count} fault trial on {others}"
                    | "Seen on real {servers}, but not in {count} fault trials on {others}" % count,
                others = version_list(&distinct(others().map(|it| &it.version)))
            )
        };
        Evidence { trials: count, ..evidence(EvidenceKind::Seen, label, &seen) }
    }

    /// The trials missed the anomaly even on a version that has it, so they cannot clear another
    /// version. They count only below an answer that names the script's fault.
    fn seen_in_scripts(
        &self,
        question: Question,
        trials: &[&Trials],
        scripts: &[&RealOutcome],
    ) -> Evidence {
        let seen = distinct(scripts.iter().map(|it| &it.version));
        let (count, servers) = (trials.iter().map(|it| it.count).sum::<u32>(), self.servers(&seen));
        if count > 0 && scripts.iter().all(|it| it.scenario == DOUBLE_FAILOVER) {
            let label = tr!(
                "Seen on real {servers} when a script crashed the new primary, but not in {count} trial of other faults"
                    | "Seen on real {servers} when a script crashed the new primary, but not in {count} trials of other faults"
                        % count
            );
            return Evidence { trials: count, ..evidence(EvidenceKind::Seen, label, &seen) };
        }
        let mut untested = distinct(trials.iter().map(|it| &it.version));
        for performed in self.outcomes(question) {
            if scripts.iter().any(|it| it.scenario == performed.scenario) {
                untested.retain(|it| **it != performed.version);
            }
        }
        let label = if untested.is_empty() {
            tr!("Seen on real {servers} in a scripted run")
        } else {
            tr!(
                "Seen on real {servers} in a scripted run; not tested on {others}, where that script did not run",
                others = version_list(&untested)
            )
        };
        evidence(EvidenceKind::Seen, label, &seen)
    }

    /// Below a "Yes", a label must not read as a denial of the anomaly that the model has shown.
    fn not_seen(
        &self,
        question: Question,
        trials: &[&Trials],
        verdict: Verdict,
        basis: Option<&Statement>,
    ) -> Option<Evidence> {
        let count: u32 = trials.iter().map(|it| it.count).sum();
        let versions = if count > 0 {
            distinct(trials.iter().map(|it| &it.version))
        } else {
            distinct(self.outcomes(question).map(|it| &it.version))
        };
        if versions.is_empty() {
            return None;
        }
        let servers = self.servers(&versions);
        let reasons: Vec<_> = basis.iter().flat_map(|it| &it.needs).map(|it| reason(*it)).collect();
        if !reasons.is_empty() {
            let label =
                tr!("Not tested on real {servers}: {reasons}", reasons = wording::list(&reasons));
            return Some(evidence(EvidenceKind::Model, label, &[]));
        }
        let label = match (verdict, count) {
            (Verdict::Yes, 0) => {
                tr!("Shown by the model; scripted runs on real {servers} did not hit this case")
            }
            (Verdict::Yes, _) => tr!(
                "Shown by the model; {count} fault trial on real {servers} did not hit this case"
                    | "Shown by the model; {count} fault trials on real {servers} did not hit this case"
                        % count
            ),
            (_, 0) => tr!("Not seen in scripted runs on real {servers}; no random trials"),
            _ => tr!("Not seen in {count} fault trial on real {servers}"
                | "Not seen in {count} fault trials on real {servers}" % count),
        };
        // Scenarios that were written for the model are too weak a test to count as one.
        let kind = if count > 0 { EvidenceKind::Tested } else { EvidenceKind::Model };
        Some(Evidence { trials: count, ..evidence(kind, label, &versions) })
    }

    /// Adds the count of the most similar settings whose trials showed the anomaly, if there are
    /// any. That count is a measure of the trials' strength.
    fn with_weaker_settings(&self, label: &str, question: Question) -> Option<String> {
        let all = || self.catalogue.real.trials.iter().filter(|it| it.product == self.product.id);
        let changes = |trials: &Trials| {
            let mut changes = trials.settings.clone();
            changes.retain(|name, value| self.stated.get(name) != Some(value));
            changes
        };
        let weaker = all().filter(|it| times_seen(it, question) > 0 && it.settings != self.stated);
        let nearest = weaker.min_by_key(|it| changes(it).len())?;
        let same = || all().filter(|it| it.settings == nearest.settings);
        Some(tr!(
            "{evidence} (with {settings}, {times} of {total} trials showed it)",
            evidence = label,
            settings = assignments(&changes(nearest)),
            times = same().map(|it| times_seen(it, question)).sum::<u32>(),
            total = same().map(|it| it.count).sum::<u32>()
        ))
    }

    /// Finds the versions that served the same requests as the model in every cut-off region.
    fn same_service(&self, runs: &[Run]) -> Option<Evidence> {
        let mut versions = distinct(self.outcomes(Question::CutOff).map(|it| &it.version));
        versions.retain(|version| {
            runs.iter().all(|run| self.was_seen(version, &run.id, Question::CutOff, &run.outcome))
        });
        let label = tr!("Same outcome on real {servers}", servers = self.servers(&versions));
        (!versions.is_empty()).then(|| evidence(EvidenceKind::Seen, label, &versions))
    }

    /// Reports the real latencies themselves, because they can differ much from the model's.
    fn measurement(&self) -> Option<Evidence> {
        let record = &self.catalogue.real;
        let mut own: Vec<_> = record
            .latencies
            .iter()
            .filter(|it| self.is_subject(&it.product, &it.settings))
            .collect();
        let followed = own.iter().find(|it| record.versions.get(&it.product) == Some(&it.version));
        let version = &followed.or(own.first())?.version;
        own.retain(|it| it.version == *version);
        let label = tr!(
            "Real {servers}, with emulated delays of three regions: {range}",
            servers = self.servers(&[version]),
            range = wording::range(own.iter().flat_map(|it| it.minima_ms))
        );
        let is_complete = own.iter().any(|it| it.is_write) && own.iter().any(|it| !it.is_write);
        is_complete.then(|| evidence(EvidenceKind::Seen, label, &[version]))
    }

    /// Returns the program's name with some versions, such as "MongoDB 8.0, 8.3".
    fn servers(&self, versions: &[&String]) -> String {
        let name = self.product.server.as_ref().unwrap_or(&self.product.name);
        format!("{name} {}", version_list(versions))
    }
}

fn times_seen(trials: &Trials, question: Question) -> u32 {
    trials.seen.get(&question).copied().unwrap_or(0)
}

/// Returns the reason why the trials cannot show an anomaly that needs this fault.
fn reason(fault: UntriedFault) -> &'static str {
    match fault {
        UntriedFault::CancelledCommit => tr!("the trials never cancel a commit"),
        UntriedFault::DatabaseFailure => tr!("the trials never stop only the database process"),
        UntriedFault::PowerFailure => tr!("the trials never simulate a power failure"),
        UntriedFault::DoubleFailover => {
            tr!("the trials never crash a new primary while the old primary still runs")
        }
    }
}

fn evidence(kind: EvidenceKind, label: String, versions: &[&String]) -> Evidence {
    Evidence { kind, label, versions: versions.iter().copied().cloned().collect(), trials: 0 }
}

/// Returns each version once, in the order of the record.
fn distinct<'a>(versions: impl Iterator<Item = &'a String>) -> Vec<&'a String> {
    let mut found = Vec::new();
    for version in versions {
        if !found.contains(&version) {
            found.push(version);
        }
    }
    found
}

/// Lists versions without their patch numbers.
fn version_list(versions: &[&String]) -> String {
    let short = |it: &&String| it.split('.').take(2).collect::<Vec<_>>().join(".");
    versions.iter().map(short).collect::<Vec<_>>().join(", ")
}
