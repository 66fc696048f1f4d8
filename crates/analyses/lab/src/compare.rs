//! Comparison of two runs of one diagram: their differences and the point where they diverge.
//!
//! A *link* is a diagram's id with its settings, and determines a run. A run's *trace* lists all
//! its events in order. Each array of two has the first run's element, and then the second's.

mod rows;

use crate::open::{self, LinkError};
use figure::{Clock, Figure, TextAlternative, TraceEvent, TraceKind, TraceMessage, Verdict, image};
use i18n::{tr, translate};
use machine::{Time, stable_hash};
use params::{Scale, Spec, Warning};
use rows::Field;
use serde::Serialize;

/// The reason why two links cannot be compared.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Error {
    /// A link names no known diagram.
    #[error(transparent)]
    NoDiagram(#[from] LinkError),
    /// The links name different diagrams.
    #[error("{}", tr!(
        "{first} and {second} are different diagrams; both runs must use the same diagram",
        first = .0,
        second = .1
    ))]
    DifferentDiagrams(&'static str, &'static str),
}

/// The first position at which the traces of two runs differ.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "Parting"))]
pub struct Divergence {
    /// The earlier of the two events' times, in microseconds.
    pub at: u64,
    /// The time and description of the event in each run. It is empty if that run has ended.
    pub events: [String; 2],
}

/// The intermediate values between two links that differ in one parameter.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "Between"))]
pub struct Interpolation {
    /// The parameter's id.
    pub id: &'static str,
    /// The parameter's label.
    pub label: &'static str,
    /// The values from the first link's to the second's, each in link syntax and for display.
    pub values: Vec<(String, String)>,
}

/// The maximum number of steps between the two values of an interpolation.
const INTERPOLATION_STEPS: u32 = 12;

/// A comparison of two runs, which computes them incrementally.
pub struct Comparison {
    runs: [Figure; 2],
}

impl Comparison {
    /// Opens both links. Also returns the warnings about invalid link values.
    ///
    /// # Errors
    /// Fails if a link names no known diagram, or if the links name different diagrams.
    pub fn new(links: [&str; 2]) -> Result<(Self, Vec<Warning>), Error> {
        let [(left, mut warnings), (right, right_warnings)] =
            [open::link(links[0])?, open::link(links[1])?];
        warnings.extend(right_warnings);
        Ok((Self::of([left, right])?, warnings))
    }

    /// Compares two opened runs.
    ///
    /// # Errors
    /// Fails if the runs belong to different diagrams.
    pub fn of(runs: [Figure; 2]) -> Result<Self, Error> {
        let [left_id, right_id] = runs.each_ref().map(|run| run.entry().id);
        if left_id != right_id {
            return Err(Error::DifferentDiagrams(left_id, right_id));
        }
        Ok(Self { runs })
    }

    /// Computes one more slice. Returns false once both runs are computed and checked, with their
    /// playheads at the end.
    pub fn work(&mut self) -> bool {
        // `any` stops at the first unfinished run, so the runs are computed one after the other.
        let working = self.runs.iter_mut().any(|run| run.work(image::SLICE));
        if !working {
            self.runs.iter_mut().for_each(|run| run.seek(run.end()));
        }
        working
    }

    /// Returns the new warnings of each run. See [`Figure::take_warnings`].
    pub fn take_warnings(&mut self) -> [Vec<Warning>; 2] {
        self.runs.each_mut().map(Figure::take_warnings)
    }

    /// Returns true if a limit has left one of the computed runs incomplete.
    #[must_use]
    pub fn is_incomplete(&self) -> bool {
        self.runs.iter().any(|run| run.is_incomplete_at(run.now()))
    }

    /// Returns the first difference between the traces, or `None` if they are identical.
    ///
    /// One extra message changes the numbers of many others. A message number therefore counts as a
    /// difference only if the traces differ in nothing else.
    #[must_use]
    pub fn divergence(&self) -> Option<Divergence> {
        let index = self
            .first_difference(unnumbered_text)
            .or_else(|| self.first_difference(|event| event.text.clone()))?;
        let events = self.runs.each_ref().map(|run| event_at(run, index));
        let at = events.iter().flatten().map(|event| event.at).min()?;
        let lines = |describe: fn(&TraceEvent) -> String| {
            let line =
                |event: &TraceEvent| format!("{}: {}", self.format_time(event.at), describe(event));
            events.each_ref().map(|event| event.as_ref().map_or_default(line))
        };
        // The sentence for an event omits details. If only those differ, the lines of the traces
        // are shown instead.
        let sentences = Some(lines(describe)).filter(|[left, right]| left != right);
        let descriptions = sentences.unwrap_or_else(|| lines(|event| event.text.clone()));
        Some(Divergence { at: at.as_us(), events: descriptions })
    }

    /// Returns the index of the first event whose time or `text` differs between the traces.
    fn first_difference(&self, text: fn(&TraceEvent) -> String) -> Option<usize> {
        let [left, right] = &self.runs;
        // A trace arrives through a callback, so the two cannot be read in step. The left trace is
        // stored as one hash per event, and equal hashes count as equal events.
        let hash = |event: &TraceEvent| stable_hash(&(event.at, text(event)));
        let mut left_hashes = Vec::new();
        crate::shown::trace(left, &mut |event| left_hashes.push(hash(event)));
        let (mut right_count, mut first) = (0, None);
        crate::shown::trace(right, &mut |event| {
            if first.is_none() && left_hashes.get(right_count) != Some(&hash(event)) {
                first = Some(right_count);
            }
            right_count += 1;
        });
        let has_right_ended_early = right_count < left_hashes.len();
        first.or(has_right_ended_early.then_some(right_count))
    }

    /// Formats a time in the diagram's unit, which is steps or seconds.
    fn format_time(&self, at: Time) -> String {
        match self.runs[0].clock() {
            // Such a diagram counts each step as one second.
            Clock::Steps(name) => format!("{} {}", translate(name), at.as_us() / 1_000_000),
            Clock::Time => format!("{at} s"),
        }
    }

    fn verdict_field(&self, verdict: &Verdict) -> Field {
        let label = &verdict.label;
        let label = verdict.since.map_or_else(
            || label.clone(),
            |at| tr!("{label} since {time}", time = self.format_time(at)),
        );
        let text = format!("{} {label}", crate::verdict_glyph(verdict));
        Field::new(verdict.id, verdict.id, text)
    }

    /// Returns the intermediate values between the links, if they differ in exactly one parameter
    /// and that parameter is not a text.
    #[must_use]
    pub fn interpolation(&self) -> Option<Interpolation> {
        let [left, right] = &self.runs;
        if left
            .entry()
            .texts
            .iter()
            .any(|text| left.param_value(text.id) != right.param_value(text.id))
        {
            return None;
        }
        let ends = |spec: &Spec| {
            self.runs.each_ref().map(|run| {
                let (value, _warning) =
                    spec.parse(&run.param_value(spec.id).unwrap_or_default(), 0);
                value
            })
        };
        let specs = self.runs[0].entry().specs.iter().map(|spec| (spec, ends(spec)));
        let mut differing = specs.filter(|(_, [from, to])| from != to);
        let (spec, ends) = differing.next()?;
        if differing.next().is_some() || ends.iter().any(|end| spec.is_auto(*end)) {
            return None;
        }
        let values = interpolate(spec, ends)
            .into_iter()
            .map(|value| (spec.text(value), spec.display(value)));
        Some(Interpolation { id: spec.id, label: translate(spec.label), values: values.collect() })
    }

    /// Returns a table of the parameters, interventions, verdicts and metrics that differ.
    #[must_use]
    pub fn differences(&self) -> TextAlternative {
        let runs = self.runs.each_ref();
        let reports = runs.map(crate::shown::report);
        let groups = [
            runs.map(rows::settings),
            reports.each_ref().map(|report| {
                report.verdicts.iter().map(|verdict| self.verdict_field(verdict)).collect()
            }),
            reports.each_ref().map(|report| report.metrics.iter().map(rows::metric).collect()),
        ];
        let rows = groups.iter().flat_map(rows::differing).collect();
        let header =
            [tr!("difference"), tr!("first run"), tr!("second run")].map(str::to_owned).into();
        TextAlternative { caption: tr!("Differences").to_owned(), header, rows }
    }
}

/// Returns the values from `from` to `to`, evenly spaced on the parameter's scale and rounded to
/// its step.
fn interpolate(spec: &Spec, [from, to]: [u64; 2]) -> Vec<u64> {
    let (a, b) = (from as f64, to as f64);
    let inner = (1..INTERPOLATION_STEPS).map(|index| {
        let fraction = f64::from(index) / f64::from(INTERPOLATION_STEPS);
        let is_log = spec.scale == Scale::Log && from.min(to) > 0;
        let value = if is_log { a * libm::pow(b / a, fraction) } else { a + (b - a) * fraction };
        let rounded = (value / spec.step as f64).round() as u64 * spec.step;
        rounded.clamp(from.min(to), from.max(to))
    });
    let mut values: Vec<u64> = [from].into_iter().chain(inner).chain([to]).collect();
    values.dedup();
    values
}

/// Returns the event at `index` in the trace of a run.
fn event_at(run: &Figure, index: usize) -> Option<TraceEvent> {
    let (mut position, mut found) = (0, None);
    crate::shown::trace(run, &mut |event| {
        if position == index {
            found = Some(event.clone());
        }
        position += 1;
    });
    found
}

/// Returns a text that identifies an event, apart from the number of its message.
fn unnumbered_text(event: &TraceEvent) -> String {
    match event.message.as_ref().zip(event.body()) {
        Some((message, body)) => format!("{:?} {} {} {body}", event.kind, message.from, message.to),
        None => event.text.clone(),
    }
}

/// Describes an event without its time. This module compares traces, so it quotes their content.
fn describe(event: &TraceEvent) -> String {
    let body = event.body().unwrap_or(&event.text);
    match (&event.message, event.kind) {
        (Some(TraceMessage { from, to, .. }), kind) => match kind {
            TraceKind::Sent => tr!("{from} sends to {to}: {body}"),
            TraceKind::Lost => tr!("lost from {from} to {to}: {body}"),
            _ if event.body().is_some() => tr!("{to} receives from {from}: {body}"),
            _ => tr!("{to} receives from {from}"),
        },
        (None, TraceKind::Timeout) => {
            tr!("a timer of {node} runs out", node = event.process.as_deref().unwrap_or("?"))
        }
        (None, _) => body.to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn compared(left: &str, right: &str) -> (Option<Divergence>, Vec<Vec<String>>) {
        let (mut comparison, warnings) = Comparison::new([left, right]).expect("two runs");
        assert_eq!(warnings, []);
        while comparison.work() {}
        (comparison.divergence(), comparison.differences().rows)
    }

    #[test]
    fn a_description_omits_the_header_and_keeps_the_loss_reason() {
        let message = TraceMessage { id: 7, from: "A".into(), to: "B".into() };
        let lost = TraceEvent::of_message(Time::ZERO, TraceKind::Lost, message, "ping".into())
            .with_loss_reason(figure::export::LossReason::Cut, "link cut");
        assert_eq!(lost.text, "lost A->B #7 ping (link cut)");
        assert_eq!(describe(&lost), "lost from A to B: ping (link cut)");
        let note = TraceEvent::new(Time::ZERO, TraceKind::Server, None, "A recovers".into());
        assert_eq!(describe(&note.with_header("server ")), "A recovers");
    }

    #[test]
    fn runs_diverge_at_an_intervention() {
        let (divergence, rows) =
            compared("cap?v=2&part=none&len=1s", "cap?part=none&len=1s&ev=xA@0.5");
        let divergence = divergence.expect("A crashes in one of them");
        assert_eq!((divergence.at, divergence.events[1].as_str()), (500_000, "0.5 s: crash A"));
        assert_eq!(rows[0], ["interventions", "none", "crash A"]);
    }

    #[test]
    fn the_divergence_matches_a_line_by_line_comparison() {
        let lines = |link: &str| {
            let (mut run, _) = open::link(link).expect("a run");
            image::run_to_end(&mut run);
            let mut lines = Vec::new();
            run.trace(&mut |event| lines.push(format!("{} s: {}", event.at, describe(event))));
            lines.into_iter().chain([String::new()])
        };
        let left = "cap?v=1&len=2s";
        for keys in ["len=2s&loss=1%", "len=2s&at=1200ms", "len=2s&w=3", "len=1s"] {
            let right = &format!("cap?v=1&{keys}");
            let naive = lines(left).zip(lines(right)).find(|(a, b)| a != b).expect(right);
            let divergence = compared(left, right).0.expect(right);
            assert_eq!(divergence.events, <[String; 2]>::from(naive));
        }
    }

    #[test]
    fn interpolation_needs_exactly_one_differing_parameter() {
        let between = |left, right| {
            let between = Comparison::new([left, right]).expect("two runs").0.interpolation()?;
            Some(between.values.into_iter().map(|(value, _)| value).collect::<Vec<_>>().join(" "))
        };
        assert_eq!(between("cap?w=3", "cap?w=1").as_deref(), Some("3 2 1"));
        assert_eq!(between("cap?w=3", "cap?w=1&r=3"), None);
        assert_eq!(between("cap", "cap"), None);
    }

    #[test]
    fn identical_runs_have_no_differences() {
        assert_eq!(compared("hol?k=4", "hol"), (None, Vec::new()));
    }

    #[test]
    fn runs_of_two_diagrams_are_not_compared() {
        let error = Comparison::new(["cap", "hol"]).err().expect("an error");
        assert_eq!(error, Error::DifferentDiagrams("cap", "hol"));
    }
}
