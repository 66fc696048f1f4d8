//! Collects the causes that cues and answers to "Why?" state, so that each diagram's test can check
//! them against the trace with its own logic.

use crate::helpers::{assert_none, open};
use crate::random_runs::{bounded_run, example_links, random_link};
use figure::{Basis, Fact, Figure, TraceEvent};
use machine::Time;
use std::collections::BTreeMap;

/// The number of random runs of each diagram, with all seeds.
const RUNS: u32 = 1_200;
/// The words that announce a cause. A text with one of them must declare its cause.
const CAUSAL_WORDS: [&str; 4] = ["because", "Because", ", so ", ", since "];

/// One stated cause.
pub struct Claim<'a> {
    /// The computed run. Its playhead is at `at`.
    pub figure: &'a Figure,
    /// The whole trace of the run.
    pub trace: &'a [TraceEvent],
    /// The time of the cue, or the playhead's time for an answer to "Why?".
    pub at: Time,
    pub cause: &'a Fact,
}

impl Claim<'_> {
    /// Returns a field of the cause.
    pub fn field(&self, name: &str) -> &str {
        self.cause.field(name).unwrap_or_else(|| panic!("{} has no {name}", self.cause))
    }

    /// Returns the events up to the claim's time.
    pub fn past(&self) -> &[TraceEvent] {
        &self.trace[..self.trace.partition_point(|event| event.at <= self.at)]
    }
}

/// Returns whether the trace confirms a cause, or `None` for a kind that the checker does not know.
pub type Checker = fn(&Claim<'_>) -> Option<bool>;

/// Checks every cause in a diagram's examples, in its random runs and in the `extra` links. Each of
/// the `kinds` must occur, and one of the checkers must confirm each cause.
pub fn check_causes(id: &str, extra: &[&str], kinds: &[&str], checkers: &[Checker]) {
    let entry = open(id).entry();
    let random = (0..sampling::scaled(RUNS)).map(|seed| random_link(entry, seed));
    let links = example_links(entry).into_iter().chain(extra.iter().map(|it| (*it).to_owned()));
    let (mut problems, mut counts) = (Vec::new(), BTreeMap::<_, usize>::new());
    for link in links.chain(random) {
        let mut figure = bounded_run(entry, &link);
        let mut trace = Vec::new();
        figure.trace(&mut |event| trace.push(event.clone()));
        for (at, kind, text, basis) in statements(&mut figure) {
            figure.seek(at);
            let mut report = |problem: &str| {
                problems.push(format!("{problem}: {link} at {at} s: {kind}: {text}"));
            };
            if kind.is_empty() {
                report("no kind");
            }
            if basis.causes.is_empty() && CAUSAL_WORDS.iter().any(|word| text.contains(word)) {
                report("undeclared cause");
            }
            for cause in &basis.causes {
                *counts.entry(cause.kind.id()).or_default() += 1;
                let claim = Claim { figure: &figure, trace: &trace, at, cause };
                match checkers.iter().find_map(|checker| checker(&claim)) {
                    Some(true) => {}
                    Some(false) => report(&format!("false cause ({cause})")),
                    None => report(&format!("no checker for {}", cause.kind.id())),
                }
            }
        }
    }
    println!("{id}: {counts:?}");
    let missing = kinds.iter().filter(|kind| !counts.contains_key(*kind));
    problems.extend(missing.map(|kind| format!("no run states the cause {kind}")));
    assert_none(&problems);
}

/// Returns the cues, and the distinct answers to "Why?" at each quarter of the run.
fn statements(figure: &mut Figure) -> Vec<(Time, &'static str, String, Basis)> {
    let mut cues = figure.narration().cues;
    // The view of the messages may show another run than the main picture does.
    if let Ok(view) = figure.entry().view_index(Some("lanes")) {
        let others = figure.narration_of(view).cues;
        if others != cues {
            cues.extend(others);
        }
    }
    let cues = cues.into_iter();
    let mut all: Vec<_> = cues.map(|cue| (cue.at, cue.kind.id(), cue.text, cue.basis)).collect();
    for quarter in 1..=4 {
        figure.seek(Time::us(figure.end().as_us() * quarter / 4));
        let is_new = |it: &figure::Reason| all.iter().all(|(_, _, text, _)| *text != it.text);
        if let Some(reason) = figure.reason().filter(is_new) {
            all.push((figure.now(), reason.kind, reason.text, reason.basis));
        }
    }
    all
}
