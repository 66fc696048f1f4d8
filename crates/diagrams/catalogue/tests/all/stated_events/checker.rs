//! Applies the rules to everything that a reader sees in a figure.

use super::pattern::Pattern;
use super::reading::{self, Passage, Place};
use super::rule::{Claim, Condition, Rule};
use super::run::{Attempt, Run};
use super::{losses, recoveries, replies, requests, starts, stores};
use crate::paired_runs::control_link;
use figure::Figure;
use machine::Time;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// The words that suggest a stated event. Sentences that have one, but match no rule, are counted.
const TRIGGERS: [&str; 10] =
    ["wait", "lost", "refus", "until", "caught up", "blocked", "repl", "down", "timed", "retr"];
/// The beginnings of the sentences that name one of `guardian`'s two runs, with its value of `on`.
const RUN_NAMES: [(&str, &str); 4] = [
    ("With the mechanism", "on"),
    ("If switched on", "on"),
    ("Without the mechanism", "off"),
    ("If switched off", "off"),
];

/// The index of each rule that a sentence matches, with the texts of its holes.
type Matches = Rc<[(usize, Vec<String>)]>;

/// Checks figures, and collects their false statements.
pub struct Checker {
    rules: Vec<(&'static Rule, Pattern)>,
    matches: BTreeMap<String, Matches>,
    /// The indices of the rules that have been applied.
    applied: BTreeSet<usize>,
    /// The number of passages with each sentence that has a trigger but no rule, without its digits.
    uncovered: BTreeMap<String, usize>,
    /// The first false statement of each link and rule.
    problems: BTreeMap<(String, usize), String>,
}

/// A computed figure, and the traces of the runs that it shows.
struct Shown {
    figure: Figure,
    link: String,
    main: Run,
    /// The run with the mechanism switched the other way, in `guardian`.
    twin: Option<Run>,
}

impl Shown {
    /// Returns the run with this value of the parameter `on`.
    fn run_with(&self, on: &str) -> &Run {
        let is_main = self.figure.param_value("on").is_some_and(|it| it == on);
        self.twin.as_ref().filter(|_| !is_main).unwrap_or(&self.main)
    }

    /// Returns the run that a passage is about at first, or `None` if no link has that run's trace.
    fn run_of(&self, passage: &Passage) -> Option<&Run> {
        match (self.figure.entry().id, passage.place) {
            // These show trials, small examples, the runs of other stores or levels, or no run.
            ("evidence-cost" | "layers", _)
            | ("pacelc", Place::Pane(_))
            | ("latency", Place::Pane("levels"))
            | ("guarantees", Place::Pane("lanes" | "summary")) => None,
            _ => Some(&self.main),
        }
    }
}

impl Checker {
    pub fn new() -> Self {
        let rules =
            [requests::RULES, stores::RULES, replies::RULES, losses::RULES, recoveries::RULES];
        Self {
            rules: rules.into_iter().flatten().map(|rule| (rule, Pattern::new(rule.0))).collect(),
            matches: BTreeMap::new(),
            applied: BTreeSet::new(),
            uncovered: BTreeMap::new(),
            problems: BTreeMap::new(),
        }
    }

    /// Checks a figure whose main run is computed.
    pub fn check(&mut self, mut figure: Figure) {
        starts::compute_other_runs(&mut figure);
        let passages = reading::read(&mut figure);
        let (link, main) = (figure.link(false).to_string(), Run::of(&mut figure));
        let twin = (figure.entry().id == "guardian").then(|| {
            let other =
                if figure.param_value("on").is_some_and(|it| it == "on") { "off" } else { "on" };
            Run::of(&mut starts::opened(figure.entry(), &control_link(&figure, &[("on", other)])))
        });
        let shown = Shown { figure, link, main, twin };
        for passage in &passages {
            self.check_passage(&shown, passage);
        }
    }

    fn check_passage(&mut self, shown: &Shown, passage: &Passage) {
        let (mut run, mut subject) = (shown.run_of(passage), None);
        for whole in &passage.sentences {
            let mut sentence = &**whole;
            for (name, on) in RUN_NAMES {
                if let Some(rest) = sentence.strip_prefix(name) {
                    sentence = rest.trim_start_matches([':', ',', ' ']);
                    (run, subject) = (Some(shown.run_with(on)), None);
                }
            }
            let matches = self.matches(sentence);
            if matches.is_empty() && TRIGGERS.iter().any(|word| sentence.contains(word)) {
                *self.uncovered.entry(sentence.replace(char::is_numeric, "")).or_default() += 1;
            }
            for (index, holes) in &*matches {
                let Rule(pattern, condition) = self.rules[*index].0;
                if run.is_none() && !matches!(condition, Condition::System(_)) {
                    continue;
                }
                let (figure, run, now) = (&shown.figure, run.unwrap_or(&shown.main), passage.at);
                let claim = Claim { figure, run, passage, now, holes };
                self.applied.insert(*index);
                if !holds(condition, &claim, run, &mut subject) {
                    let (link, place) = (&shown.link, passage.place);
                    let text = passage.sentences.join(". ");
                    self.problems.entry((link.clone(), *index)).or_insert_with(|| {
                        format!("{link}&t={now}\t{place:?}\t{whole}\trule: {pattern}\tin: {text}")
                    });
                }
            }
            // A label of a picture does not continue the label before it.
            if matches!(passage.place, Place::Pane(_)) {
                subject = None;
            }
        }
    }

    fn matches(&mut self, sentence: &str) -> Matches {
        if !self.matches.contains_key(sentence) {
            let rules = self.rules.iter().enumerate();
            let found = rules.filter_map(|(index, it)| Some((index, it.1.holes(sentence)?)));
            self.matches.insert(sentence.to_owned(), found.collect());
        }
        Rc::clone(&self.matches[sentence])
    }

    /// Returns the false statements.
    pub fn problems(&self) -> Vec<String> {
        self.problems.values().cloned().collect()
    }

    /// Returns the patterns of the rules that no sentence has matched.
    pub fn unused_patterns(&self) -> impl Iterator<Item = &'static str> {
        let unused = (0..self.rules.len()).filter(|index| !self.applied.contains(index));
        unused.map(|index| self.rules[index].0.0)
    }

    /// Returns the sentences with a trigger that no rule covers, the most frequent first.
    pub fn uncovered(&self) -> Vec<(usize, &str)> {
        let mut all: Vec<_> =
            self.uncovered.iter().map(|(text, count)| (*count, &**text)).collect();
        all.sort_unstable_by(|a, b| b.cmp(a));
        all
    }
}

/// Returns true if a claim about `run` is true. `subject` has the attempts that fit all sentences
/// since the last one that introduced a request, and a true claim narrows it.
fn holds<'a>(
    condition: &Condition,
    claim: &Claim<'_>,
    run: &'a Run,
    subject: &mut Option<Vec<Attempt<'a>>>,
) -> bool {
    let attempts_of = |request| run.attempts(request, claim.now);
    let all = || run.requests.iter().flat_map(attempts_of);
    let fitting: Vec<_> = match condition {
        Condition::Event(is_true) | Condition::System(is_true) => return is_true(claim),
        Condition::Subject(fits) => {
            *subject = None;
            all().filter(|it| it.is_latest && fits(claim, it.request)).collect()
        }
        Condition::EarlierAttempt => {
            let latest = subject.clone().unwrap_or_else(|| all().collect());
            let attempts = latest.into_iter().flat_map(|it| attempts_of(it.request));
            attempts.filter(|it| !it.is_latest).collect()
        }
        Condition::Attempts(fits) => {
            let latest = subject.clone().unwrap_or_else(|| all().collect());
            let requests = latest.into_iter().map(|it| it.request).filter(|it| fits(claim, it));
            requests.flat_map(attempts_of).collect()
        }
        Condition::Fault(has_struck) => {
            let Some(attempts) = subject.clone() else {
                return has_struck(claim, Time::ZERO, claim.now);
            };
            // A request that lacks a leader, and not replies, may suffer from an earlier election.
            let has_waited = claim.beside("{any} too few replies, {any}").is_some();
            let since = |it: &Attempt<'_>| if has_waited { it.request.invoked } else { Time::ZERO };
            attempts.into_iter().filter(|it| has_struck(claim, since(it), it.until)).collect()
        }
        Condition::Detail(fits) => {
            let attempts = subject.clone().unwrap_or_else(|| all().collect());
            attempts.into_iter().filter(|it| fits(claim, it)).collect()
        }
    };
    let is_true = !fitting.is_empty();
    if is_true {
        *subject = Some(fitting);
    }
    is_true
}
