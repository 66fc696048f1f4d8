//! The results that a caption relies on, and the comparison of those results with a run.

use figure::{LogLine, Metric, Report, Verdict};
use serde::Deserialize;
use std::collections::BTreeMap;

/// The expected results at one moment of a run.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Expectations {
    /// By verdict id: `holds`, `violated`, `unknown`, `waiting`, or the verdict's exact label.
    #[serde(default)]
    pub verdict: BTreeMap<String, String>,
    /// By metric id: the value as it is displayed, such as `295.0 ms`, or a bound, such as `> 0`.
    #[serde(default)]
    pub metric: BTreeMap<String, String>,
    /// Text that the result's title or sentence must contain.
    pub result: Option<String>,
    /// Text that a line of the event log must contain.
    pub log: Option<String>,
}

impl Expectations {
    /// Returns true if nothing is expected.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        *self == Self::default()
    }

    /// Returns a message for each expectation that the report or the event log does not meet.
    #[must_use]
    pub fn failures(&self, report: &Report, log: &[LogLine]) -> Vec<String> {
        let mut failures = Vec::new();
        for (id, expected) in &self.verdict {
            match report.verdicts.iter().find(|verdict| verdict.id == id) {
                Some(verdict) if [status(verdict), &verdict.label].contains(&&**expected) => {}
                Some(verdict) => failures.push(format!(
                    "verdict {id}: expected {expected}, found {} ({})",
                    status(verdict),
                    verdict.label
                )),
                None => failures.push(format!("the run has no verdict {id}")),
            }
        }
        for (id, expected) in &self.metric {
            match report.readout.iter().find(|metric| metric.id == id) {
                Some(metric) if meets(metric, expected) => {}
                Some(metric) => failures
                    .push(format!("metric {id}: expected {expected}, found {}", displayed(metric))),
                None => failures.push(format!("the run has no metric {id}")),
            }
        }
        let result = format!("{}. {}", report.headline.title, report.headline.sentence);
        if let Some(text) = self.result.as_ref().filter(|text| !result.contains(*text)) {
            failures.push(format!("result: expected {text:?}, found {result:?}"));
        }
        let is_logged = |text: &str| log.iter().any(|line| line.words.contains(text));
        if let Some(text) = self.log.as_ref().filter(|text| !is_logged(text)) {
            let latest: Vec<_> = log.iter().rev().take(8).map(|line| &line.words).collect();
            failures.push(format!("log: expected {text:?}; the latest lines are {latest:?}"));
        }
        failures
    }
}

fn status(verdict: &Verdict) -> &'static str {
    if verdict.waiting { "waiting" } else { verdict.standing.as_str() }
}

fn displayed(metric: &Metric) -> String {
    format!("{} {}", metric.text(), metric.unit).trim_end().to_owned()
}

fn meets(metric: &Metric, expected: &str) -> bool {
    let difference = |bound: &str| Some(metric.amount?.get() - bound.trim().parse::<f64>().ok()?);
    match expected.split_at_checked(1) {
        Some((">", bound)) => difference(bound).is_some_and(|by| by > 0.0),
        Some(("<", bound)) => difference(bound).is_some_and(|by| by < 0.0),
        _ => displayed(metric) == expected,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use figure::VerdictStatus::Holds;
    use machine::Time;

    fn failures(expectations: &str) -> Vec<String> {
        let untested = Verdict::new("safe", "no conflict", Holds, "").waiting_unless(false, "");
        let report = Report {
            verdicts: vec![Verdict::new("live", "all decided", Holds, ""), untested],
            readout: vec![Metric::count("stale", "stale reads", 3)],
            ..Report::default()
        };
        let expectations: Expectations = toml::from_str(expectations).expect("valid TOML");
        expectations.failures(&report, &[LogLine::new(Time::ZERO, "A crashes")])
    }

    #[test]
    fn true_expectations_pass() {
        for text in [
            "verdict = { live = 'holds', safe = 'waiting' }",
            "verdict.live = 'all decided'",
            "metric.stale = '3'",
            "metric.stale = '> 2'",
            "metric.stale = '< 4'",
            "log = 'A crashes'",
        ] {
            assert_eq!(failures(text), [""; 0], "{text}");
        }
    }

    #[test]
    fn false_expectations_fail() {
        for text in [
            "verdict.live = 'violated'",
            "verdict.safe = 'holds'",
            "verdict.other = 'holds'",
            "metric.stale = '> 3'",
            "metric.stale = '< three'",
            "metric.other = '3'",
            "log = 'B crashes'",
            "result = 'Not available'",
        ] {
            assert_eq!(failures(text).len(), 1, "{text}");
        }
    }
}
