//! Performs the scenarios and the benchmark on a real cluster, and collects the rows of the record.

use crate::cluster::{Cluster, settings};
use crate::comparison::{ANOMALY, TOLERANCE_MS, answer, excess_ms};
use crate::history;
use crate::subjects::Subject;
use anyhow::{Context, Result, anyhow, ensure};
use databases::{Question, RECOVERY_MARKER, Scenario};
use scenario::Operation;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::fs;

/// The most runs of a scenario whose real outcome differs from the model's.
pub const ATTEMPTS: usize = 3;

/// The results of one or more clusters.
#[derive(Default)]
pub struct Results {
    /// The outcomes, by the subject's name, the scenario and the question.
    pub outcomes: BTreeMap<(String, String, Question), String>,
    /// A message for each broken promise, and for each scenario without an outcome.
    pub problems: Vec<String>,
}

impl Results {
    /// Performs a scenario for all subjects that have it, and repeats it for those whose outcome
    /// may have differed from the model's by chance.
    pub fn add(
        &mut self,
        cluster: &mut Cluster,
        scenario: &Scenario,
        subjects: &[Subject],
    ) -> Result<()> {
        let has_scenario = |it: &&Subject| it.model.scenarios().any(|own| own.id == scenario.id);
        let mut remaining: Vec<_> = subjects.iter().filter(has_scenario).collect();
        for attempt in 1..=ATTEMPTS {
            if remaining.is_empty() {
                break;
            }
            let (request, recovery_line) = request(scenario, &remaining)?;
            let histories: Vec<Vec<Value>> = cluster.request(&request)?;
            for (subject, events) in std::mem::take(&mut remaining).into_iter().zip(histories) {
                let name = subject.name.replace(' ', "_");
                let file = format!("{}/{}_{name}_{attempt}.jsonl", cluster.folder, scenario.id);
                fs::write(
                    &file,
                    events.iter().map(|it| it.to_string() + "\n").collect::<String>(),
                )?;
                let operations = history::operations(&events)?;
                for promise in history::broken_promises(subject, &operations, recovery_line) {
                    self.problems.push(format!("{file} breaks the promise about {promise}"));
                }
                match self.evaluate(subject, scenario, &operations, attempt) {
                    Ok(true) => {}
                    Err(error) if attempt == ATTEMPTS => {
                        self.problems.push(format!("{file}: {error}"));
                    }
                    _ => remaining.push(subject),
                }
            }
        }
        Ok(())
    }

    /// Stores the outcomes of one history. Returns true if they need no further attempt.
    fn evaluate(
        &mut self,
        subject: &Subject,
        scenario: &Scenario,
        operations: &[Operation],
        attempt: usize,
    ) -> Result<bool> {
        let (Subject { name, model, .. }, id) = (subject, &scenario.id);
        let simulation = scenario::perform(&model.text(scenario), diagrams::ENTRIES)?;
        let is_conclusive = history::succeeds_like(operations, &simulation.history);
        let mut is_final = true;
        for &question in scenario.questions.iter().filter(|it| **it != Question::Latency) {
            let real = model.evaluate(scenario, question, operations)?;
            // For example, a read cannot be stale if the write before it was never confirmed.
            if !is_conclusive && question != Question::CutOff && real != ANOMALY {
                println!("{name}: {id}, attempt {attempt}: inconclusive, because a request failed");
                is_final = false;
                continue;
            }
            let simulated = model.run(scenario, question)?.outcome;
            let note =
                if real == simulated { String::new() } else { format!(" (model: {simulated})") };
            println!("{name}: {id}, attempt {attempt}: {}: {real}{note}", question.id());
            let kept = self.outcomes.entry((name.clone(), id.clone(), question)).or_default();
            if kept != ANOMALY {
                *kept = real;
            }
            is_final &= kept == ANOMALY || *kept == simulated;
        }
        Ok(is_final)
    }
}

/// Returns the request that performs a scenario, and the number of its first line after recovery.
fn request(scenario: &Scenario, subjects: &[&Subject]) -> Result<(Value, Option<usize>)> {
    let texts: Vec<_> = subjects.iter().map(|it| it.model.text(scenario)).collect();
    let parsed = texts
        .iter()
        .map(|text| scenario::parse(text, diagrams::ENTRIES))
        .collect::<Result<Vec<_>, _>>()?;
    let lines = &parsed[0].statements;
    ensure!(
        parsed.iter().all(|it| it.statements == *lines),
        "the statements of {} depend on the settings",
        scenario.id
    );
    let marker = texts[0].lines().position(|line| line.trim() == RECOVERY_MARKER);
    let recovery_line =
        marker.and_then(|marker| lines.iter().map(|it| it.number).find(|it| *it > marker));
    let settings: Vec<_> = parsed.iter().map(|it| settings(&it.link)).collect();
    // This is the compiler's default.
    let timeout = settings[0]["timeout"].as_str().unwrap_or("60s");
    let timeout = params::parse_duration_us(timeout).map_err(|error| anyhow!(error))? / 1_000;
    let request = json!({
        "task": "perform",
        "lines": lines,
        "settings": settings,
        "timeout": timeout,
        "recoveryLine": recovery_line,
    });
    Ok((request, recovery_line))
}

/// Measures a subject's reads and writes, and returns their rows. A missed target is no error,
/// because it can come from a busy machine, but the latency then does not count as confirmed.
pub fn benchmark(cluster: &mut Cluster, subject: &Subject) -> Result<Vec<String>> {
    let Some([read, write]) = subject.strategies else { return Ok(Vec::new()) };
    let (mut rows, mut meets_target) = (Vec::new(), true);
    for (kind, is_write, strategy) in [("read", false, read), ("write", true, write)] {
        let minima @ [a, b, c] = cluster.measure(&subject.model, is_write)?;
        let excess = excess_ms(&subject.report, is_write, minima);
        println!("{}: {kind}: {minima:?} ms; real minus model: {excess:?} ms", subject.name);
        meets_target &= excess.iter().all(|it| it.abs() <= TOLERANCE_MS);
        rows.push(format!("latency\t{kind}\t{strategy}\t{a}\t{b}\t{c}"));
    }
    if meets_target {
        let run = answer(&subject.report, Question::Latency).runs.first().context("no run")?;
        rows.push(format!("outcome\t{}\tlatency\t{}", run.id, run.outcome));
    } else {
        println!("warning: {} is more than {TOLERANCE_MS} ms from its model", subject.name);
    }
    Ok(rows)
}
