//! The results that a caption relies on, and the comparison of those results with a run.
//!
//! An expectation is about a fact or about wording. A fact is the same in every release. Wording
//! may change, so an author may turn off the strict check, which makes a difference a warning.
//!
//! A run reports verdicts (checked properties, such as linearizability), metrics, and one overall
//! result, its headline. The tone classifies that result. A verdict is `waiting` until the run has
//! tested its property.

mod event;
mod metric;
mod verdict;

pub use figure::claim::EventPattern;

use figure::claim::{STATUSES, status};
use figure::{Figure, LogLine, Report, Tone};
use machine::Time;
use serde::{Deserialize, Deserializer, de};
use std::collections::BTreeMap;

const TONES: [(&str, Tone); 4] = [
    ("holds", Tone::Holds),
    ("violated", Tone::Violated),
    ("waiting", Tone::Waiting),
    ("measured", Tone::Measured),
];

/// The largest number of events in [`Observed::facts`].
const EVENTS_MAX: usize = 25;

/// The number of recent log lines that a message quotes.
const QUOTED_LOG_LINES: usize = 8;

/// The expected results at one moment of a run.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Expectations {
    /// By verdict id: `holds`, `violated`, `unknown`, `waiting`, or the verdict's exact label.
    #[serde(default)]
    pub verdict: BTreeMap<String, String>,
    /// By metric id: a value such as `= 295`, a bound such as `> 0`, or the displayed text.
    #[serde(default)]
    pub metric: BTreeMap<String, String>,
    /// The kind of the result.
    #[serde(default, deserialize_with = "deserialize_tone")]
    pub tone: Option<Tone>,
    /// The events that must have happened.
    #[serde(default, deserialize_with = "event::one_or_more")]
    pub event: Vec<EventPattern>,
    /// Text that the result's title or sentence must contain.
    pub result: Option<String>,
    /// Text that a line of the event log must contain. `c1` also matches `Client 1`.
    pub log: Option<String>,
}

/// The part of a run that expectations are compared with.
#[derive(Clone, Copy)]
pub struct Observed<'a> {
    /// The figure, at the moment of the expectations.
    pub figure: &'a Figure,
    /// The moment after which events count.
    pub since: Time,
    /// The event log since that moment.
    pub log: &'a [LogLine],
}

impl Observed<'_> {
    /// Returns TOML lines that an author can paste into a step to expect the current facts.
    #[must_use]
    pub fn facts(self) -> Vec<String> {
        let Report { headline, verdicts, metrics, .. } = self.figure.report();
        let mut lines = vec![format!("expect.tone = {:?}", tone_name(headline.tone))];
        lines.extend(
            verdicts.iter().map(|it| format!("expect.verdict.{} = {:?}", it.id, status(it))),
        );
        lines.extend(
            metrics.iter().map(|it| format!("expect.metric.{} = {:?}", it.id, metric::as_fact(it))),
        );
        let events = event::between(self.figure, self.since);
        let events = event::latest_patterns(&events, EVENTS_MAX, event::is_notable);
        if !events.is_empty() {
            lines.push("expect.event = [".to_owned());
            lines.extend(events.iter().map(|event| format!("  {event:?},")));
            lines.push("]".to_owned());
        }
        lines
    }
}

/// An expectation that a run does not meet.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Unmet {
    /// The expected and the actual result.
    pub message: String,
    /// True if the story can still be shown, so that only a strict check fails. A difference in
    /// wording is such a case.
    pub is_warning: bool,
}

/// Creates the report of a false fact.
impl From<String> for Unmet {
    fn from(message: String) -> Self {
        Self { message, is_warning: false }
    }
}

impl Unmet {
    /// Creates the report of a text that was not found. `alternative` names a kind of expectation
    /// that does not depend on wording.
    fn wording(message: &str, alternative: &str) -> Self {
        let message =
            format!("{message}. Wording can change between releases, so expect {alternative}");
        Self { message, is_warning: true }
    }
}

impl Expectations {
    /// Returns true if nothing is expected.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        *self == Self::default()
    }

    /// Parses the name of a result's tone.
    ///
    /// # Errors
    /// Returns a message with the valid names.
    pub fn parse_tone(name: &str) -> Result<Tone, String> {
        let found = TONES.iter().find(|(known, _)| *known == name).map(|(_, tone)| *tone);
        let names = || TONES.map(|(name, _)| name).join(", ");
        found.ok_or_else(|| format!("invalid tone {name:?}; expected one of {}", names()))
    }

    /// Returns the expectation that a verdict has a status. It accepts no label in its place.
    ///
    /// # Errors
    /// Returns a message with the valid statuses.
    pub fn of_status(id: &str, status: &str) -> Result<Self, String> {
        if !STATUSES.contains(&status) {
            let valid = STATUSES.join(", ");
            return Err(format!("invalid status {status:?} for {id}; expected one of {valid}"));
        }
        Ok(Self { verdict: [(id.to_owned(), status.to_owned())].into(), ..Self::default() })
    }

    /// Returns each expectation that the run does not meet.
    #[must_use]
    pub fn unmet(&self, observed: Observed<'_>) -> Vec<Unmet> {
        let Observed { figure, log, .. } = observed;
        let label_when_holding = |id: &str| verdict::label_when_holding(figure, id);
        let mut unmet = self.unmet_except_events(&figure.report(), log, &label_when_holding);
        unmet.extend(event::unmet(&self.event, figure, observed.since));
        unmet
    }

    fn unmet_except_events(
        &self,
        report: &Report,
        log: &[LogLine],
        label_when_holding: &dyn Fn(&str) -> Option<String>,
    ) -> Vec<Unmet> {
        let mut unmet = Vec::new();
        for (id, expected) in &self.verdict {
            unmet.extend(match report.verdicts.iter().find(|verdict| verdict.id == id) {
                Some(verdict) => verdict::unmet(verdict, expected, || label_when_holding(id)),
                None => {
                    let ids: Vec<_> = report.verdicts.iter().map(|verdict| verdict.id).collect();
                    let ids = ids.join(", ");
                    Some(Unmet::from(format!("the run has no verdict {id}; expected one of {ids}")))
                }
            });
        }
        for (id, expected) in &self.metric {
            unmet.extend(match report.metrics.iter().find(|metric| metric.id == id) {
                Some(metric) => metric::unmet(metric, expected),
                None => Some(Unmet::from(format!("the run has no metric {id}"))),
            });
        }
        let (result, (plain, term)) = (report.headline.as_text(), report.headline.lines());
        // An author may quote either line together with the start of the sentence.
        let is_quoted = |text: &str| {
            let mut lines = [plain].into_iter().chain(term);
            result.contains(text)
                || lines.any(|line| format!("{line}. {}", report.headline.sentence).contains(text))
        };
        if let Some(tone) = self.tone.filter(|tone| *tone != report.headline.tone) {
            let (expected, found) = (tone_name(tone), tone_name(report.headline.tone));
            unmet.push(Unmet::from(format!("tone: expected {expected}, found {found} ({result})")));
        }
        if let Some(text) = self.result.as_ref().filter(|text| !is_quoted(text)) {
            let message = format!("result: expected {text:?}, found {result:?}");
            unmet.push(Unmet::wording(&message, "a tone, a verdict or a metric"));
        }
        // Released files name a client by its id, as in "c1 reads 7".
        let has = |line: &str, text: &str| {
            line.contains(text) || line.replace("Client ", "c").contains(text)
        };
        let is_logged = |text: &str| log.iter().any(|line| has(&line.text, text));
        if let Some(text) = self.log.as_ref().filter(|text| !is_logged(text)) {
            let latest: Vec<_> =
                log.iter().rev().take(QUOTED_LOG_LINES).map(|line| &line.text).collect();
            let message = format!("log: expected {text:?}; the latest lines are {latest:?}");
            unmet.push(Unmet::wording(&message, "an event"));
        }
        unmet
    }
}

fn tone_name(tone: Tone) -> &'static str {
    TONES.iter().find(|(_, known)| *known == tone).map_or("", |(name, _)| name)
}

fn deserialize_tone<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Option<Tone>, D::Error> {
    Expectations::parse_tone(&String::deserialize(deserializer)?)
        .map(Some)
        .map_err(de::Error::custom)
}

#[cfg(test)]
mod tests {
    use super::*;
    use figure::VerdictStatus::Holds;
    use figure::{Metric, Verdict};

    /// Returns `is_warning` of each expectation that is not met.
    fn unmet(expectations: &str) -> Vec<bool> {
        let untested = Verdict::new("safe", "no conflict", Holds, "").waiting_unless(false, "");
        let report = Report {
            verdicts: vec![Verdict::new("live", "all decided", Holds, ""), untested],
            metrics: vec![Metric::count("stale", "stale reads", 3)],
            ..Report::default()
        };
        let expectations: Expectations = toml::from_str(expectations).expect("valid TOML");
        let unmet = expectations.unmet_except_events(
            &report,
            &[LogLine::new(Time::ZERO, "A crashes")],
            &|_| None,
        );
        unmet.iter().map(|it| it.is_warning).collect()
    }

    #[test]
    fn true_expectations_pass() {
        for text in [
            "verdict = { live = 'holds', safe = 'waiting' }",
            "verdict.safe = 'unknown'",
            "verdict.live = 'all decided'",
            "metric.stale = '3'",
            "tone = 'waiting'",
            "log = 'A crashes'",
        ] {
            assert_eq!(unmet(text), [false; 0], "{text}");
        }
    }

    #[test]
    fn a_result_may_quote_either_line() {
        let headline = figure::Headline::new(Tone::Violated, "Not linearizable", "B read 1.");
        let report = Report { headline: headline.plainly("A read was stale"), ..Report::default() };
        for (text, is_met) in [
            ("Not linearizable. B read", true),
            ("A read was stale. B read", true),
            ("A read was stale (Not linearizable)", true),
            ("No read was stale", false),
        ] {
            let expected: Expectations = toml::from_str(&format!("result = '{text}'")).expect(text);
            assert_eq!(expected.unmet_except_events(&report, &[], &|_| None).is_empty(), is_met);
        }
    }

    #[test]
    fn a_false_expectation_is_about_a_fact_or_about_wording() {
        for (text, is_warning) in [
            ("verdict.live = 'violated'", false),
            ("verdict.safe = 'holds'", false),
            ("verdict.live = 'unknown'", false),
            ("verdict.safe = 'no conflict'", true),
            ("verdict.other = 'holds'", false),
            ("metric.stale = '4'", false),
            ("metric.other = '3'", false),
            ("tone = 'holds'", false),
            ("verdict.live = 'everyone decided'", true),
            ("log = 'B crashes'", true),
            ("result = 'Not available'", true),
        ] {
            assert_eq!(unmet(text), [is_warning], "{text}");
        }
    }
}
