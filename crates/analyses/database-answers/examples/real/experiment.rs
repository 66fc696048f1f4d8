//! Performs the scenarios, the random trials and the benchmark on a real cluster.

use crate::cluster::Cluster;
use crate::comparison::{ANOMALY, admits, answer, excess_ms, is_close};
use crate::history;
use crate::jobs::{Task, fails_over_twice, performs};
use crate::subjects::Subject;
use anyhow::{Context, Result, anyhow, ensure};
use database_answers::{DOUBLE_FAILOVER, Question, RECOVERY_MARKER, Scenario};
use scenario::{Operation, Reply};
use serde::Deserialize;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::fs;

/// The most runs of a scenario whose real outcome differs from the model's.
pub const ATTEMPTS: usize = 3;

/// The observations of one subject on one version of the servers.
#[derive(Default)]
pub struct Observations {
    /// The outcomes, by the scenario and the question.
    pub outcomes: BTreeMap<(String, Question), String>,
    /// The anomalies of each random trial.
    pub trials: Vec<Vec<Question>>,
    /// The benchmark's rows of the record.
    pub latencies: Vec<String>,
}

/// The results of one or more jobs.
#[derive(Default)]
pub struct Results {
    /// The observations, by the version and the subject's name.
    pub observations: BTreeMap<(String, String), Observations>,
    /// A description of the client.
    pub client: String,
    /// A message for each failure that the record cannot express.
    pub problems: Vec<String>,
}

/// The reply of `tests/real/trial.mjs`, or of `double-failover.mjs`, which lists no faults.
#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct Trial {
    histories: Vec<Vec<Value>>,
    final_line: usize,
    #[serde(default)]
    faults: Vec<String>,
}

impl Results {
    /// Performs a task for a group of subjects.
    pub fn add(&mut self, cluster: &mut Cluster<'_>, task: Task, group: &[Subject]) -> Result<()> {
        self.client.clone_from(&cluster.client);
        match task {
            Task::Scenario(scenario) => self.add_scenario(cluster, scenario, group),
            Task::DoubleFailover => self.add_double_failover(cluster, group),
            Task::Trial(seed) => self.add_trial(cluster, seed, group),
            Task::Benchmark => group.iter().try_for_each(|it| self.add_latencies(cluster, it)),
        }
    }

    /// Adds the results of another job.
    pub fn merge(&mut self, other: Self) {
        for (subject, Observations { outcomes, trials, latencies }) in other.observations {
            let own = self.observations.entry(subject).or_default();
            for (key, outcome) in outcomes {
                own.note(key, outcome);
            }
            own.trials.extend(trials);
            if !latencies.is_empty() {
                own.latencies = latencies;
            }
        }
        self.client = other.client;
        self.problems.extend(other.problems);
    }

    fn of(&mut self, cluster: &Cluster<'_>, subject: &Subject) -> &mut Observations {
        let key = (cluster.installation.version.clone(), subject.name.clone());
        self.observations.entry(key).or_default()
    }

    /// Performs a scenario for all subjects that have it, and repeats it for those whose outcome
    /// may have differed from the model's by chance.
    fn add_scenario(
        &mut self,
        cluster: &mut Cluster<'_>,
        scenario: &Scenario,
        group: &[Subject],
    ) -> Result<()> {
        let installation = cluster.installation;
        let mut remaining: Vec<_> =
            group.iter().filter(|it| performs(it, scenario, installation)).collect();
        for attempt in 1..=ATTEMPTS {
            if remaining.is_empty() {
                break;
            }
            let (request, recovery_line) = request(scenario, &remaining)?;
            let histories: Vec<Vec<Value>> = cluster.request(&request)?;
            for (subject, events) in std::mem::take(&mut remaining).into_iter().zip(histories) {
                let file = save(cluster, &format!("{}_{attempt}", scenario.id), subject, &events)?;
                let operations = history::operations(&events)?;
                for question in self.check(&file, subject, &operations, recovery_line) {
                    let is_recorded = scenario.questions.contains(&question);
                    if !is_recorded && !admits(&subject.model, question, &installation.version) {
                        self.problems
                            .push(format!("{file} refutes the answer to {}", question.id()));
                    }
                }
                let label =
                    format!("{} on {}, attempt {attempt}", subject.name, installation.version);
                match self.of(cluster, subject).evaluate(&label, subject, scenario, &operations) {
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

    /// Performs the double failover, and repeats it for the subjects whose write was not lost.
    fn add_double_failover(&mut self, cluster: &mut Cluster<'_>, group: &[Subject]) -> Result<()> {
        let mut remaining: Vec<_> = group.iter().filter(|it| fails_over_twice(it)).collect();
        for attempt in 1..=ATTEMPTS {
            if remaining.is_empty() {
                break;
            }
            let settings: Vec<_> = remaining.iter().map(|it| &it.model.settings).collect();
            let Trial { histories, final_line, .. } =
                cluster.request(&json!({"task": "doubleFailover", "settings": settings}))?;
            for (subject, events) in std::mem::take(&mut remaining).into_iter().zip(histories) {
                let file =
                    save(cluster, &format!("{DOUBLE_FAILOVER}_{attempt}"), subject, &events)?;
                let operations = history::operations(&events)?;
                let is_lost = history::anomalies(&operations, Some(final_line))
                    .contains(&Question::LostWrite);
                if operations.iter().any(|it| it.reply == Some(Reply::Written)) {
                    let outcome = if is_lost { ANOMALY } else { "no-anomaly" };
                    println!("{file}: lost-write: {outcome}");
                    let key = (DOUBLE_FAILOVER.to_owned(), Question::LostWrite);
                    self.of(cluster, subject).note(key, outcome.to_owned());
                } else {
                    println!("{file}: inconclusive, because the write failed");
                }
                remaining.extend((!is_lost).then_some(subject));
            }
        }
        Ok(())
    }

    fn add_trial(&mut self, cluster: &mut Cluster<'_>, seed: u32, group: &[Subject]) -> Result<()> {
        let settings: Vec<_> = group.iter().map(|it| &it.model.settings).collect();
        let Trial { histories, final_line, faults } =
            cluster.request(&json!({"task": "trial", "seed": seed, "settings": settings}))?;
        let (name, version) = (Task::Trial(seed).name(), &cluster.installation.version);
        fs::write(format!("{}/{name}_faults.txt", cluster.folder), faults.join("\n") + "\n")?;
        for (subject, events) in group.iter().zip(histories) {
            let file = save(cluster, &name, subject, &events)?;
            let operations = history::operations(&events)?;
            if !history::tests_everything(&operations, final_line) {
                println!("{file}: inconclusive, because no write or no read succeeded");
                continue;
            }
            let seen = self.check(&file, subject, &operations, Some(final_line));
            let describe = |question: &Question| {
                let note =
                    if admits(&subject.model, *question, version) { "" } else { " (unexpected)" };
                format!("{}{note}", question.id())
            };
            let found: Vec<_> = seen.iter().map(describe).collect();
            println!("{file} on {version}: {} requests: {found:?}", operations.len());
            self.of(cluster, subject).trials.push(seen);
        }
        Ok(())
    }

    /// Returns the anomalies of a history. Any other violation of promised linearizability is a problem.
    fn check(
        &mut self,
        file: &str,
        subject: &Subject,
        operations: &[Operation],
        recovery_line: Option<usize>,
    ) -> Vec<Question> {
        let seen = history::anomalies(operations, recovery_line);
        if seen.is_empty() && history::breaks_linearizability(&subject.model, operations) {
            self.problems.push(format!("{file} is not linearizable"));
        }
        seen
    }

    /// Measures a subject's reads and writes. A busy machine can cause a missed target, so the
    /// measurement is then repeated. The latency counts as confirmed only if both meet their target.
    fn add_latencies(&mut self, cluster: &mut Cluster<'_>, subject: &Subject) -> Result<()> {
        let Some([read, write]) = subject.strategies else { return Ok(()) };
        let (answer, mut meets_target) = (answer(&subject.model, Question::Latency), true);
        for (kind, is_write, strategy) in [("read", false, read), ("write", true, write)] {
            let mut minima = [u32::MAX; 3];
            for _ in 0..ATTEMPTS {
                let sample = cluster.measure(&subject.model, is_write)?;
                minima = std::array::from_fn(|region| minima[region].min(sample[region]));
                if is_close(excess_ms(&answer, is_write, minima)) || !answer.caveats.is_empty() {
                    break;
                }
            }
            let (excess, [a, b, c]) = (excess_ms(&answer, is_write, minima), minima);
            println!("{}: {kind}: {minima:?} ms; real minus model: {excess:?} ms", subject.name);
            meets_target &= is_close(excess);
            let row = format!("latency\t{kind}\t{strategy}\t{a}\t{b}\t{c}");
            self.of(cluster, subject).latencies.push(row);
        }
        if meets_target {
            let run = answer.runs.first().context("no run")?;
            self.of(cluster, subject)
                .note((run.id.clone(), Question::Latency), run.outcome.clone());
        }
        Ok(())
    }
}

impl Observations {
    /// Stores an outcome, unless an earlier attempt has shown the anomaly. Returns the stored one.
    fn note(&mut self, key: (String, Question), outcome: String) -> &str {
        let kept = self.outcomes.entry(key).or_default();
        if kept != ANOMALY {
            *kept = outcome;
        }
        kept
    }

    /// Stores the outcomes of one history. Returns true if they need no further attempt.
    fn evaluate(
        &mut self,
        label: &str,
        Subject { model, .. }: &Subject,
        scenario: &Scenario,
        operations: &[Operation],
    ) -> Result<bool> {
        let simulation = scenario::perform(&model.text(scenario), catalogue::ENTRIES)?;
        let is_conclusive = history::succeeds_like(operations, &simulation.history);
        let (id, mut is_final) = (&scenario.id, true);
        for &question in scenario.questions.iter().filter(|it| **it != Question::Latency) {
            let real = model.evaluate(scenario, question, operations)?;
            // For example, a read cannot be stale if the write before it was never confirmed.
            if !is_conclusive && question != Question::CutOff && real != ANOMALY {
                println!("{label}: {id}: inconclusive, because a request failed");
                is_final = false;
                continue;
            }
            let simulated = model.run(scenario, question)?.outcome;
            let note =
                if real == simulated { String::new() } else { format!(" (model: {simulated})") };
            println!("{label}: {id}: {}: {real}{note}", question.id());
            let kept = self.note((id.clone(), question), real);
            is_final &= kept == ANOMALY || kept == simulated;
        }
        Ok(is_final)
    }
}

/// Writes a history in the format of `bivalent judge`, and returns the file's path.
fn save(cluster: &Cluster<'_>, run: &str, subject: &Subject, events: &[Value]) -> Result<String> {
    let file = format!("{}/{run}_{}.jsonl", cluster.folder, subject.name.replace(' ', "_"));
    fs::write(&file, events.iter().map(|it| it.to_string() + "\n").collect::<String>())?;
    Ok(file)
}

/// Returns the request that performs a scenario, and the number of its first line after recovery.
fn request(scenario: &Scenario, subjects: &[&Subject]) -> Result<(Value, Option<usize>)> {
    let texts: Vec<_> = subjects.iter().map(|it| it.model.text(scenario)).collect();
    let parsed = texts
        .iter()
        .map(|text| scenario::parse(text, catalogue::ENTRIES))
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
    let keys: BTreeMap<_, _> = parsed[0].link.pairs.iter().cloned().collect();
    // This is the compiler's default.
    let timeout = keys.get("timeout").map_or("60s", String::as_str);
    let timeout = params::parse_duration_us(timeout).map_err(|error| anyhow!(error))? / 1_000;
    let request = json!({
        "task": "perform",
        "lines": lines,
        "settings": subjects.iter().map(|it| &it.model.settings).collect::<Vec<_>>(),
        "stored": keys.get("stored").is_some_and(|it| it == "on"),
        "timeout": timeout,
        "recoveryLine": recovery_line,
    });
    Ok((request, recovery_line))
}
