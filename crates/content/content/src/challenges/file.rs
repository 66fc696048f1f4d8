//! Reads a challenge file, and fills in its defaults.

use super::{Problem, keys};
use challenge_format::{
    Challenge, Faults, Goal, StartingPoint, SystemModel, Theorem, Timing, Workload,
};
use serde::Deserialize;
use toml::de::{DeTable, DeValue};

/// The newest version of the format.
const VERSION: u64 = 1;

const DEFAULT_NODES: u8 = 3;

/// The values of a file whose keys have been checked.
#[derive(Deserialize)]
struct ChallengeFile {
    id: String,
    title: String,
    goal: String,
    workload: Workload,
    nodes: Option<u8>,
    goals: Option<Vec<Goal>>,
    #[serde(default)]
    faults: Faults,
    #[serde(default)]
    timing: Timing,
    #[serde(default)]
    rules: Vec<String>,
    #[serde(default)]
    hints: Vec<String>,
    #[serde(default)]
    starts: Vec<Start>,
    solution: Option<String>,
    #[serde(default, deserialize_with = "challenge_format::stored_proof")]
    proof: Option<String>,
    #[serde(default)]
    diagrams: Vec<String>,
}

#[derive(Deserialize)]
struct Start {
    id: Option<String>,
    title: Option<String>,
    script: String,
}

/// Reads a file. It may have the id of a `built_in` challenge only if it equals that challenge.
pub(super) fn read(text: &str, built_in: &[Challenge]) -> Result<Challenge, Vec<Problem>> {
    // A browser's editor also turns each line ending of a script into a line feed.
    let text = &text.trim_start_matches('\u{feff}').replace("\r\n", "\n");
    let invalid = |error: toml::de::Error| {
        let message = format!("This line is not valid TOML: {}.", error.message());
        vec![Problem::at(text, error.span().unwrap_or_default().start, message)]
    };
    let table = DeTable::parse(text).map_err(invalid)?.into_inner();
    let problem = |path: &str, message: String| Problem::at(text, offset(&table, path), message);
    // A newer version may have other keys, so it is refused first.
    match table.get("version").and_then(|version| keys::number(version.get_ref())) {
        None | Some(VERSION) => {}
        Some(0) => return Err(vec![problem("version", "The first `version` is 1.".to_owned())]),
        Some(version) => {
            let message = format!(
                "This file has version {version}, and needs a newer release of Bivalent. This \
                 release reads version {VERSION}."
            );
            return Err(vec![problem("version", message)]);
        }
    }
    refuse(keys::problems(text, &table))?;

    let mut challenge = toml::from_str::<ChallengeFile>(text).map_err(invalid)?.into_challenge();
    let mistakes = challenge.mistakes().into_iter();
    let mut problems: Vec<_> = mistakes.map(|it| problem(&it.path, it.message)).collect();
    if challenge.rules.is_empty() {
        challenge.rules = challenge.model().standard_rules();
    }
    if let Some(namesake) = built_in.iter().find(|other| other.id == challenge.id) {
        challenge.is_built_in = true;
        if challenge != *namesake {
            let message = format!(
                "A different, built-in challenge has the id \"{id}\". Choose another `id`, such \
                 as \"my-{id}\".",
                id = challenge.id
            );
            problems.push(problem("id", message));
        }
    }
    refuse(problems).map(|()| challenge)
}

fn refuse(mut problems: Vec<Problem>) -> Result<(), Vec<Problem>> {
    problems.sort_by_key(|problem| problem.line);
    if problems.is_empty() { Ok(()) } else { Err(problems) }
}

/// Returns the byte offset of the value at a path such as `starts.0.id`. For a default value, it
/// is the offset of the nearest enclosing value in the file.
pub(super) fn offset(file: &DeTable<'_>, path: &str) -> usize {
    let mut parts = path.split('.');
    let outermost = parts.next().and_then(|key| file.get(key));
    let values = std::iter::successors(outermost, |value| match value.get_ref() {
        DeValue::Table(table) => table.get(parts.next()?),
        DeValue::Array(items) => items.get(parts.next()?.parse::<usize>().ok()?),
        _ => None,
    });
    values.last().map_or(0, |value| value.span().start)
}

impl ChallengeFile {
    fn into_challenge(self) -> Challenge {
        let start = |(start, number): (Start, usize)| StartingPoint {
            id: start.id.unwrap_or_else(|| format!("start-{number}")),
            title: start.title.unwrap_or_else(|| format!("Starting point {number}")),
            script: start.script,
        };
        let mut challenge = Challenge {
            id: self.id,
            title: self.title,
            goal: self.goal,
            diagrams: self.diagrams,
            proof: self.proof,
            rules: self.rules,
            hints: self.hints,
            solution: self.solution,
            starts: self.starts.into_iter().zip(1..).map(start).collect(),
            workload: self.workload,
            nodes: self.nodes.unwrap_or(DEFAULT_NODES),
            goals: self.goals.unwrap_or_else(|| default_goals(self.workload)),
            faults: self.faults,
            timing: self.timing,
            is_built_in: false,
        };
        let model = challenge.model();
        if challenge.starts.is_empty() {
            challenge.starts.push(empty_script(model));
        }
        challenge.proof = challenge.proof.or_else(|| model.theorem().map(proof_anchor));
        challenge
    }
}

fn default_goals(workload: Workload) -> Vec<Goal> {
    match workload {
        Workload::Register => vec![Goal::Linearizable, Goal::Answers],
        Workload::Consensus => vec![Goal::Agreement, Goal::Validity, Goal::Termination],
        Workload::Set => vec![Goal::Converges, Goal::Answers],
    }
}

/// Returns the anchor of the chapter's section that proves a theorem.
fn proof_anchor(theorem: Theorem) -> String {
    match theorem {
        Theorem::Cap => challenge_format::CAP_PROOF.to_owned(),
        Theorem::Flp => "why-no-protocol-escapes".to_owned(),
    }
}

/// Returns a script with an empty handler for each event of a system model.
fn empty_script(model: SystemModel) -> StartingPoint {
    let (workload, has_clients) = (model.workload, !model.is_consensus());
    let handlers = [
        (has_clients, "on_write(request, value)", "Acknowledge with reply(request)."),
        (workload == Workload::Register, "on_read(request)", "Answer with reply(request, value)."),
        (workload == Workload::Set, "on_read(request)", "Answer with reply(request, array)."),
        (!has_clients, "on_propose(value)", "The value is 0 or 1. Decide with decide(value)."),
        (true, "on_message(from, message)", "Send with send(to, message) or broadcast(message)."),
        (model.timing.timers, "on_timer(name)", "Start a timer with set_timer(name, ms)."),
        (model.faults.restarts, "on_restart()", "Only this.disk has survived the restart."),
    ];
    let start = "// Return the node's state. The other handlers see it as `this`.\n\
                 fn start() { #{} }\n";
    let used = handlers.into_iter().filter(|(is_used, ..)| *is_used);
    let used =
        used.map(|(_, handler, comment)| format!("\nfn {handler} {{\n    // {comment}\n}}\n"));
    let script = std::iter::once(start.to_owned()).chain(used).collect();
    StartingPoint { id: "empty".to_owned(), title: "Empty handlers".to_owned(), script }
}
