//! Runs one scenario, and checks its history for one question.
//!
//! A scenario that cannot test its question is an error, because it would otherwise support a "No".

use crate::anomaly::{Anomaly, client_history, find_anomaly, value_read};
use crate::configuration::Configuration;
use crate::error::Error;
use crate::report::{Availability, Latency, Run};
use crate::sentence::Narrator;
use crate::{measurement, wording};
use database_format::{LATER_MARKER, Question, RECOVERY_MARKER, Scenario};
use machine::Time;
use scenario::{Action, Line, Operation, Performance, Statement};

/// The result of checking a history for one question.
pub enum Finding {
    Anomaly(Anomaly),
    /// The index of the request that would have shown the anomaly.
    NoAnomaly(usize),
    /// The availability of reads and of writes.
    CutOff([Availability; 2]),
    Latency(Vec<Latency>),
}

impl Finding {
    fn outcome(&self) -> String {
        match self {
            Self::Anomaly(_) => "anomaly".to_owned(),
            Self::NoAnomaly(_) => "no-anomaly".to_owned(),
            Self::CutOff(availability) => measurement::outcome(*availability),
            Self::Latency(_) => "measured".to_owned(),
        }
    }
}

impl Configuration<'_> {
    /// Runs a scenario in the model, and checks it for a question.
    ///
    /// # Errors
    /// The scenario does not compile, or lacks the requests that the question needs.
    pub fn run(&self, scenario: &Scenario, question: Question) -> Result<Run, Error> {
        Ok(self.examine(scenario, question)?.0)
    }

    /// Returns the [outcome](Run::outcome) of a scenario's requests, which may come from real
    /// servers. Their line numbers refer to [`Self::text`].
    ///
    /// # Errors
    /// The scenario is invalid, or a request that the question needs is missing or has failed.
    pub fn evaluate(
        &self,
        scenario: &Scenario,
        question: Question,
        operations: &[Operation],
    ) -> Result<String, Error> {
        Ok(self.check(scenario, question, operations)?.outcome())
    }

    pub(crate) fn examine(
        &self,
        scenario: &Scenario,
        question: Question,
    ) -> Result<(Run, Finding), Error> {
        let performance = self.perform(&scenario.id, self.text(scenario))?;
        let finding = self.check(scenario, question, &performance.history)?;
        if let Finding::Anomaly(Anomaly::Lost { write, .. } | Anomaly::Undone { write, .. }) =
            finding
            && is_still_stored(&performance, write)
        {
            let problem = "the final read misses a write that a replica still has; wait longer";
            return Err(self.failure(&scenario.id, problem));
        }
        let lines = &self.lines(scenario)?;
        let heal = lines.iter().position(|it| it.statement == Statement::Act(Action::Heal));
        let healed = heal.map(|index| Time::us(performance.compiled.lines[index].start_us));
        let narrator =
            Narrator { operations: &performance.history, lines, healed, has_skew: scenario.skew };
        let sentence = match &finding {
            Finding::Anomaly(anomaly) => narrator.anomaly(*anomaly),
            Finding::NoAnomaly(request) => narrator.failed_attempt(question, *request),
            Finding::CutOff(availability) => wording::cut_off_sentence(*availability),
            Finding::Latency(latencies) => wording::latency_sentence(self.placement(), latencies),
        };
        let outcome = finding.outcome();
        let run = Run {
            id: scenario.id.clone(),
            link: performance.compiled.link.clone(),
            scenario: self.text(scenario),
            attempt: scenario.attempt.clone(),
            sentence,
            real_version: self.real_version(&scenario.id, question, &outcome),
            outcome,
        };
        Ok((run, finding))
    }

    fn lines(&self, scenario: &Scenario) -> Result<Vec<Line>, Error> {
        let parsed = scenario::parse(&self.text(scenario), crate::MODELS);
        Ok(parsed.map_err(|error| self.failure(&scenario.id, &error.to_string()))?.statements)
    }

    fn check(
        &self,
        scenario: &Scenario,
        question: Question,
        operations: &[Operation],
    ) -> Result<Finding, Error> {
        let text = self.text(scenario);
        // The index of the first request after a marker, or else the number of requests.
        let after = |marker: &str| {
            let line = 1 + text.lines().take_while(|it| it.trim() != marker).count();
            operations.partition_point(|it| it.line <= Some(line))
        };
        let finding = match question {
            Question::Latency => measurement::latencies(operations, &self.locations())
                .map(Finding::Latency)
                .ok_or("each region needs a read and a write that succeed"),
            Question::CutOff => cut_off(operations, &self.lines(scenario)?, after(LATER_MARKER))
                .ok_or("it needs a partition, and a read and a write before and after \"# Later\""),
            _ => anomaly(question, operations, after(RECOVERY_MARKER)),
        };
        finding.map_err(|problem| self.failure(&scenario.id, problem))
    }
}

/// Returns true if a replica has a write's value at the end. Only the first key is recorded.
fn is_still_stored(performance: &Performance, write: usize) -> bool {
    let Operation { key, value, .. } = performance.history[write];
    key == 0 && performance.final_values.iter().flatten().any(|it| Some(*it) == value)
}

fn anomaly(
    question: Question,
    operations: &[Operation],
    first_final: usize,
) -> Result<Finding, &'static str> {
    let (earlier, finals) = operations.split_at(first_final);
    let recovered = finals.first().map(|it| it.invoked);
    if let Some(anomaly) = find_anomaly(question, &client_history(operations), recovered) {
        return Ok(Finding::Anomaly(anomaly));
    }
    let request = if question.needs_final_reads() {
        let final_read = finals.iter().rfind(|it| value_read(it).is_some());
        let key = final_read.ok_or("no read succeeds after \"# After recovery\"")?.key;
        let is_write = question == Question::LostWrite;
        earlier.iter().rposition(|it| it.key == key && it.value.is_some() == is_write)
    } else {
        (0..operations.len()).rfind(|&index| {
            let read = &operations[index];
            let mut writes =
                operations[..index].iter().filter(|it| it.value.is_some() && it.key == read.key);
            read.value.is_none()
                && writes.any(|it| question == Question::StaleRead || it.client == read.client)
        })
    };
    request.map(Finding::NoAnomaly).ok_or("no request could show the anomaly")
}

/// Checks the requests after the partition or the cut that go to the server of the last request.
fn cut_off(operations: &[Operation], lines: &[Line], first_later: usize) -> Option<Finding> {
    let cut = lines.iter().find(|it| {
        matches!(it.statement, Statement::Act(Action::Partition(_) | Action::Cut { .. }))
    })?;
    let (server, later) = (operations.last()?.server, operations.get(first_later)?.invoked);
    let is_cut_off = |it: &&Operation| it.server == server && it.line > Some(cut.number);
    let requests: Vec<_> = operations.iter().filter(is_cut_off).cloned().collect();
    let has = |kind| requests.iter().any(|it| (it.value.is_some(), it.invoked >= later) == kind);
    let is_complete =
        [(false, false), (false, true), (true, false), (true, true)].into_iter().all(has);
    is_complete
        .then(|| Finding::CutOff(measurement::availability(client_history(&requests).ops(), later)))
}
