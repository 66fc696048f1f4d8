//! The report of an exploration, and its JSON form.

use crate::enumeration::ExecutionCounter;
use crate::model::{BOTH_VALUES, Inputs};
use crate::witness::{NodeNamer, Witness};
use i18n::tr;
use model_checker::valency::{Counts, Valencies, Valency};
use model_checker::{Outcome, Search};
use protocols::consensus::SafetyViolation;
use serde::{Serialize, Serializer};

/// The results of an exploration.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Report {
    /// The model's name and the values of all its keys.
    pub model: String,
    /// The number of states found.
    pub states: u32,
    /// The number of transitions found.
    pub edges: u64,
    /// The distance from the initial states to the farthest state found, in actions.
    pub depth: u32,
    /// The number of states in which a value has been decided.
    pub decided: u32,
    /// The number of states of each valency, if the model has valencies.
    pub valency: Option<Counts>,
    /// The valency of each input vector.
    pub initial: Vec<(String, Valency)>,
    /// The violated properties.
    pub violations: Vec<Violation>,
    /// The properties for which no violation was found. They hold if the search is complete, and
    /// are unknown otherwise.
    pub unviolated: Vec<String>,
    /// The number of deadlocks: states that enable no action and are not valid final states.
    pub deadlocks: u32,
    /// The numbers of all executions checked and of violating executions, for an enumeration.
    pub executions: Option<(u64, u64)>,
    /// True if the exploration is incomplete, because it reached its budget or was interrupted.
    pub is_incomplete: bool,
    /// Notes for the user on the scope and limits of the results.
    pub conclusions: Vec<String>,
}

/// A violated property and its counterexample.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Violation {
    /// The name of the property.
    pub property: String,
    /// The number of states or executions that violate the property.
    pub count: u64,
    /// A shortest counterexample, as lines of text.
    pub witness: Vec<String>,
    /// The index of the line at which the cycle starts, if the counterexample is infinite.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "types", ts(optional))]
    pub cycle: Option<usize>,
    /// A link that replays the counterexample, if a diagram runs this model.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "types", ts(optional))]
    pub link: Option<String>,
    /// The counterexample as structured events, for drawing.
    #[serde(skip)]
    pub run: Witness,
}

impl Violation {
    fn new(property: &str, count: u64, run: Witness) -> Self {
        let (property, witness, cycle) = (property.to_owned(), run.lines.clone(), run.cycle);
        Self { property, count, witness, cycle, link: None, run }
    }
}

type BoxedSearch = Search<Box<dyn model_checker::SharedModel>>;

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

    pub(super) fn of_enumeration(
        counter: &dyn ExecutionCounter,
        is_done: bool,
        name: NodeNamer,
    ) -> Self {
        let counts = counter.counts();
        let mut report = Self {
            executions: Some((counts.executions, counts.violating)),
            is_incomplete: !is_done,
            ..Self::default()
        };
        for (property, violation, count) in [
            (tr!(const "agreement"), SafetyViolation::Agreement, counts.disagreements),
            (tr!(const "validity"), SafetyViolation::Validity, counts.invalid),
        ] {
            match counter.first_violation(violation, name) {
                Some(run) => report.violations.push(Violation::new(property, count, run)),
                None => report.unviolated.push(property.to_owned()),
            }
        }
        report
    }

    /// Adds the notes on coin flips and on an incomplete search.
    pub(super) fn conclude(&mut self, budget: u32) {
        let unviolated = self.unviolated.join(", ");
        if self.violations.iter().any(|violation| violation.run.cycle_has_random_choice()) {
            let line = tr!(
                "The infinite run needs exactly these coin flips forever, so by itself it has \
                 probability 0. A scheduler that sees a coin early may still force such a run for \
                 half of all coin flips: see the odds."
            );
            self.conclusions.push(line.to_owned());
        }
        if !self.is_incomplete {
            return;
        }
        let reached = self.executions.map_or(self.states.into(), |(all, _)| all);
        let ended = match (reached < u64::from(budget), self.executions.is_some()) {
            (true, true) => tr!("The search was interrupted after {count} execution."
                | "The search was interrupted after {count} executions." % reached),
            (true, false) => tr!("The search was interrupted after {count} state."
                | "The search was interrupted after {count} states." % reached),
            (false, true) => tr!("The search ended at its budget of {count} execution."
                | "The search ended at its budget of {count} executions." % budget),
            (false, false) => tr!("The search ended at its budget of {count} state."
                | "The search ended at its budget of {count} states." % budget),
        };
        let scope = tr!(
            "The violations and bivalent states found so far are certain. Nothing is known about \
             the part that was not searched."
        );
        self.conclusions.push(format!("{ended} {scope}"));
        if !unviolated.is_empty() {
            self.conclusions.push(tr!(
                "These properties are unknown, because the part that was not searched could \
                 violate them: {unviolated}."
            ));
        }
        if let Some(counts) = self.valency {
            self.conclusions.push(tr!(
                "The valency of {count} state is unknown, because further decisions may be \
                 reachable beyond the budget."
                    | "The valency of {count} states is unknown, because further decisions may be \
                       reachable beyond the budget."
                        % counts.unknown
            ));
        }
    }
}

/// Builds the report of a state-graph search. `naming` supplies the labels of the inputs and the
/// names of the processes for counterexamples.
pub(super) fn search_report(
    search: &mut BoxedSearch,
    naming: (&Inputs, NodeNamer),
    valency: bool,
) -> Report {
    let (inputs, _) = naming;
    let mut report = Report {
        states: search.graph().states(),
        edges: search.graph().edges(),
        depth: search.graph().depth(),
        deadlocks: search.deadlocks(),
        is_incomplete: search.limit().is_some(),
        ..Report::default()
    };
    for finding in search.findings() {
        let name = finding.property.name;
        match finding.outcome {
            Outcome::Violated { witness } => {
                let run = Witness::of_schedule(search, &witness, naming);
                report.violations.push(Violation::new(name, finding.states.into(), run));
            }
            Outcome::Holds | Outcome::Unknown { .. } => report.unviolated.push(name.to_owned()),
        }
    }
    if valency {
        let valencies = Valencies::of(search.graph());
        let graph = search.graph();
        report.valency = Some(valencies.counts());
        report.decided =
            (0..graph.states()).filter(|state| graph.decided(*state) != 0).count() as u32;
        let labels = inputs.labels.iter().zip(0..graph.initial());
        report.initial =
            labels.map(|(label, state)| (label.clone(), valencies.of_state(state))).collect();
        check_validity(search, &valencies, naming, &mut report);
    }
    report
}

/// Checks validity (only a proposed value is decided), and adds the result to `report`.
fn check_validity(
    search: &mut BoxedSearch,
    valencies: &Valencies,
    naming: (&Inputs, NodeNamer),
    report: &mut Report,
) {
    let (inputs, _) = naming;
    // If every start allows both values, no decision can be invalid.
    if inputs.allowed.iter().all(|allowed| *allowed == BOTH_VALUES) {
        return;
    }
    let graph = search.graph();
    // Pairs an initial state with a forbidden value that can be decided from it.
    let invalid_decision = |(state, allowed): (&u32, &u8)| {
        let forbidden_bits = valencies.reachable(*state) & !allowed;
        (forbidden_bits != 0).then(|| (*state, forbidden_bits.trailing_zeros() as u8))
    };
    let starts = search.starts().iter().zip(&inputs.allowed);
    let invalid_starts: Vec<(u32, u8)> = starts.filter_map(invalid_decision).collect();
    let name = tr!(const "validity");
    let paths = invalid_starts
        .iter()
        .filter_map(|(state, value)| valencies.to_decision(graph, *state, *value));
    let Some(path) = paths.min_by_key(|path| path.steps.len()) else {
        return report.unviolated.push(name.to_owned());
    };
    let run = Witness::of_schedule(search, &path, naming);
    report.violations.push(Violation::new(name, invalid_starts.len() as u64, run));
}

/// The JSON form of a report, which pages receive and `bivalent explore --json` prints.
#[derive(Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "Explored"))]
pub struct ReportJson<'a> {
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
    /// The properties that hold. Absent if the search is incomplete.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "types", ts(optional))]
    holds: Option<&'a [String]>,
    /// The properties for which an incomplete search found no violation.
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
    /// The duration of the exploration, in seconds.
    seconds: f64,
}

impl Report {
    /// Returns the JSON form of the report, with the duration `seconds` rounded to milliseconds.
    #[must_use]
    pub fn as_json(&self, seconds: f64) -> ReportJson<'_> {
        ReportJson {
            model: &self.model,
            states: self.states,
            edges: self.edges,
            depth: self.depth,
            decided: self.decided,
            valency: self.valency,
            initial: &self.initial,
            violations: &self.violations,
            holds: (!self.is_incomplete).then_some(&self.unviolated),
            unknown: self.is_incomplete.then_some(&self.unviolated),
            deadlocks: self.deadlocks,
            executions: self.executions.map(|(all, _)| all),
            violating: self.executions.map(|(_, violating)| violating),
            complete: !self.is_incomplete,
            conclusions: &self.conclusions,
            seconds: (seconds * 1e3).round() / 1e3,
        }
    }
}

fn as_object<S: Serializer>(pairs: &[(String, Valency)], serializer: S) -> Result<S::Ok, S::Error> {
    serializer.collect_map(pairs.iter().map(|(label, valency)| (label, valency)))
}
