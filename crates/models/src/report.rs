//! What an exploration has found.

use crate::exploration::{Count, Exploration, Inputs, What};
use crate::witness::{Name, Witness};
use explore::valency::{Counts, Valencies, Valency};
use explore::{Outcome, Search};
use protocols::consensus::Broken;
use serde::{Serialize, Serializer};

/// What an exploration has found.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Report {
    /// The model with all its keys.
    pub model: String,
    /// States found.
    pub states: u32,
    /// Edges found.
    pub edges: u64,
    /// How many actions the farthest state is away from an initial one.
    pub depth: u32,
    /// In how many states a value is decided.
    pub decided: u32,
    /// How many states have which valency, where that means something.
    pub valency: Option<Counts>,
    /// The valency of each vector of inputs.
    pub initial: Vec<(String, Valency)>,
    /// What is violated.
    pub violations: Vec<Violation>,
    /// What was looked for and not found: it holds, or is unknown if the search was cut.
    pub others: Vec<String>,
    /// States in which nothing can happen though it is not the end.
    pub deadlocks: u32,
    /// How many executions were counted, and in how many something is violated.
    pub executions: Option<(u64, u64)>,
    /// Whether the budget ended it.
    pub is_cut: bool,
    /// What can be concluded from it, and what cannot.
    pub conclusions: Vec<String>,
}

/// Something that is violated.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Violation {
    /// What.
    pub property: String,
    /// In how many states, or executions.
    pub count: u64,
    /// A shortest run that shows it, in words.
    pub witness: Vec<String>,
    /// The line of it from which on it goes on for ever, if it is endless.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "types", ts(optional))]
    pub cycle: Option<usize>,
    /// The link that replays it, if a diagram runs this model.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "types", ts(optional))]
    pub link: Option<String>,
    /// The same run, to be drawn.
    #[serde(skip)]
    pub run: Witness,
}

impl Violation {
    fn new(property: &str, count: u64, run: Witness) -> Self {
        let (property, witness, cycle) = (property.to_owned(), run.lines.clone(), run.cycle);
        Self { property, count, witness, cycle, link: None, run }
    }
}

type Searched = Search<Box<dyn explore::Shared>>;

impl Report {
    /// Adds a link to each violation for which `replay` returns one. `replay` receives the model's
    /// name and keys, and the counterexample.
    #[must_use]
    pub fn with_links(mut self, replay: impl Fn(&str, &Witness) -> Option<String>) -> Self {
        for violation in &mut self.violations {
            violation.link = replay(&self.model, &violation.run);
        }
        self
    }

    pub(super) fn of(exploration: &mut Exploration) -> Self {
        let (budget, name) = (exploration.budget, exploration.name);
        let mut report = match &mut exploration.what {
            What::Search { search, inputs, valency, .. } => {
                searched(search, (inputs, name), *valency)
            }
            What::Count { count, is_done } => Self::counted(&**count, *is_done, name),
        };
        report.model.clone_from(&exploration.spec);
        report.conclude(budget);
        if let What::Search { leaves_out, .. } = &exploration.what
            && !leaves_out.is_empty()
        {
            report.conclusions.push(leaves_out.clone());
        }
        report
    }

    fn counted(count: &dyn Count, is_done: bool, name: Name) -> Self {
        let counted = count.counted();
        let mut report = Self {
            executions: Some((counted.executions, counted.wrong)),
            is_cut: !is_done,
            ..Self::default()
        };
        for (property, broken, times) in [
            ("agreement", Broken::Agreement, counted.disagreements),
            ("validity", Broken::Validity, counted.invalid),
        ] {
            match count.first(broken, name) {
                Some(run) => report.violations.push(Violation::new(property, times, run)),
                None => report.others.push(property.to_owned()),
            }
        }
        report
    }

    fn conclude(&mut self, budget: u32) {
        let others = self.others.join(", ");
        let draws = |violation: &Violation| {
            let cycle = violation.cycle.map(|at| &violation.witness[at..]);
            cycle.is_some_and(|lines| lines.iter().any(|line| line.contains(" and draws ")))
        };
        if self.violations.iter().any(draws) {
            let line = "The infinite run needs exactly these coin flips forever, so by itself it \
                        has probability 0. A scheduler that sees a coin early may still force \
                        such a run for half of all coin flips: see the odds.";
            self.conclusions.push(line.to_owned());
        }
        if !self.is_cut {
            return;
        }
        let (what, reached) = match self.executions {
            Some((all, _)) => ("executions", all),
            None => ("states", self.states.into()),
        };
        let ended = if reached < u64::from(budget) {
            format!("was interrupted after {reached} {what}")
        } else {
            format!("ended at its budget of {budget} {what}")
        };
        self.conclusions.push(format!(
            "The search {ended}. The violations and bivalent states found so far are certain. \
             Nothing is known about the part that was not searched."
        ));
        if !others.is_empty() {
            self.conclusions.push(format!(
                "These properties are unknown, because the part that was not searched could \
                 violate them: {others}."
            ));
        }
        if let Some(counts) = self.valency {
            self.conclusions.push(format!(
                "The valency of {} states is unknown, because further decisions may be reachable \
                 beyond the budget.",
                counts.unknown
            ));
        }
    }
}

fn searched(search: &mut Searched, called: (&Inputs, Name), valency: bool) -> Report {
    let (inputs, _) = called;
    let mut report = Report {
        states: search.graph().states(),
        edges: search.graph().edges(),
        depth: search.graph().depth(),
        deadlocks: search.deadlocks(),
        is_cut: search.limit().is_some(),
        ..Report::default()
    };
    for finding in search.findings() {
        let name = finding.property.name;
        match finding.outcome {
            Outcome::Violated { witness } => {
                let run = Witness::of_schedule(search, &witness, called);
                report.violations.push(Violation::new(name, finding.states.into(), run));
            }
            Outcome::Holds | Outcome::Unknown { .. } => report.others.push(name.to_owned()),
        }
    }
    if valency {
        let valencies = Valencies::of(search.graph());
        let graph = search.graph();
        report.valency = Some(valencies.counts());
        report.decided = (0..graph.states()).filter(|at| graph.decided(*at) != 0).count() as u32;
        let labels = inputs.labels.iter().zip(0..graph.initial());
        report.initial =
            labels.map(|(label, at)| (label.clone(), valencies.of_state(at))).collect();
        validity(search, &valencies, called, &mut report);
    }
    report
}

/// Whether only what was proposed is decided.
fn validity(
    search: &mut Searched,
    valencies: &Valencies,
    called: (&Inputs, Name),
    report: &mut Report,
) {
    let (inputs, _) = called;
    if inputs.allowed.iter().all(|allowed| *allowed == 3) {
        return;
    }
    let graph = search.graph();
    let wrong = |(state, allowed): (&u32, &u8)| {
        let wrong = valencies.reachable(*state) & !allowed;
        (wrong != 0).then(|| (*state, wrong.trailing_zeros() as u8))
    };
    let starts = search.starts().iter().zip(&inputs.allowed);
    let found: Vec<(u32, u8)> = starts.filter_map(wrong).collect();
    let name = "validity";
    let ways = found.iter().filter_map(|(at, value)| valencies.to_decision(graph, *at, *value));
    let Some(way) = ways.min_by_key(|way| way.steps.len()) else {
        return report.others.push(name.to_owned());
    };
    let run = Witness::of_schedule(search, &way, called);
    report.violations.push(Violation::new(name, found.len() as u64, run));
}

/// A report as a page takes it and `bivalent explore --json` documents it.
#[derive(Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Explored<'a> {
    model: &'a str,
    states: u32,
    edges: u64,
    depth: u32,
    decided: u32,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "types", ts(optional))]
    valency: Option<Counts>,
    #[serde(serialize_with = "as_object")]
    #[cfg_attr(feature = "types", ts(type = "Record<string, Valency>"))]
    initial: &'a [(String, Valency)],
    violations: &'a [Violation],
    /// What holds; absent if the search was cut.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "types", ts(optional))]
    holds: Option<&'a [String]>,
    /// What a search that was cut did not find violated.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "types", ts(optional))]
    unknown: Option<&'a [String]>,
    deadlocks: u32,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "types", ts(optional))]
    executions: Option<u64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "types", ts(optional))]
    violating: Option<u64>,
    complete: bool,
    conclusions: &'a [String],
    /// How long it took.
    seconds: f64,
}

impl Report {
    /// The report with the seconds it took, to a thousandth.
    #[must_use]
    pub fn explored(&self, seconds: f64) -> Explored<'_> {
        Explored {
            model: &self.model,
            states: self.states,
            edges: self.edges,
            depth: self.depth,
            decided: self.decided,
            valency: self.valency,
            initial: &self.initial,
            violations: &self.violations,
            holds: (!self.is_cut).then_some(&self.others),
            unknown: self.is_cut.then_some(&self.others),
            deadlocks: self.deadlocks,
            executions: self.executions.map(|(all, _)| all),
            violating: self.executions.map(|(_, violating)| violating),
            complete: !self.is_cut,
            conclusions: &self.conclusions,
            seconds: (seconds * 1e3).round() / 1e3,
        }
    }
}

fn as_object<S: Serializer>(pairs: &[(String, Valency)], to: S) -> Result<S::Ok, S::Error> {
    to.collect_map(pairs.iter().map(|(label, valency)| (label, valency)))
}
