//! A mutation test of the adversary: no script that is known to be wrong wins.
//!
//! `tests/scripts/CHALLENGE/` holds correct solutions, and a *mutant* is one of them with one small
//! change. Some mutants are still correct, so `tests/mutants.tsv` records an outcome for each. Its
//! `won` means that the mutant has also survived a far larger search. To rewrite the file, run
//! `cargo xtask regenerate mutants`.

mod mutator;
mod tokens;

use crate::{attack_with_budget, challenge};
use mutator::Mutator;
use script_adversary::{Attack, Status};
use sim::Rng;
use std::path::{Path, PathBuf};
use std::sync::OnceLock;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::{env, fs, thread};

const SEED: u64 = 1985;
const MUTANTS_PER_SCRIPT: usize = 8;

/// The budget of the search that checks a mutant which has won.
const LARGE_BUDGET: u32 = 10;

/// The distance between two winning mutants of the default sample.
const WINNER_STEP: usize = 6;

const HEADER: &str = "challenge\tscript\tline\tchange\toutcome";

/// A solution or a mutant.
struct Script {
    challenge: &'static str,
    /// The name of a solution, or all columns of a mutant's row except its outcome.
    label: String,
    source: String,
}

impl Script {
    fn search(&self, budget: u32) -> Status {
        attack_with_budget(challenge(self.challenge), &self.source, budget).0.status
    }

    /// Returns the outcome that the file records. Only a winner needs the large search.
    fn outcome(&self) -> &'static str {
        let status = self.search(1);
        match if status == Status::Won { self.search(LARGE_BUDGET) } else { status } {
            Status::Won => "won",
            Status::Lost => "lost",
            Status::Unknown => "unknown",
            Status::Invalid => "invalid",
        }
    }
}

fn path(name: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("tests").join(name)
}

fn solutions(challenge: &'static str) -> Vec<Script> {
    let entries = fs::read_dir(path("scripts").join(challenge)).expect("a folder of solutions");
    let mut files: Vec<PathBuf> = entries.map(|entry| entry.expect("a file").path()).collect();
    files.retain(|file| file.extension().is_some_and(|extension| extension == "rhai"));
    files.sort();
    let read = |file: &PathBuf| Script {
        challenge,
        label: file.file_stem().expect("a name").to_string_lossy().into_owned(),
        source: fs::read_to_string(file).expect("a script"),
    };
    files.iter().map(read).collect()
}

fn mutants_of(solution: &Script) -> Vec<Script> {
    let Script { challenge: id, label: name, source } = solution;
    // Each solution has its own seed, so that adding a solution keeps the other mutants.
    let seed = name.bytes().fold(SEED, |seed, byte| seed.rotate_left(5) ^ u64::from(byte));
    let has_clocks = challenge(id).model().timing.max_delay_ms.is_some();
    let edits = Mutator::new(source, has_clocks).edits(&mut Rng::new(seed));
    let mutants = edits.iter().map(|edit| Script {
        challenge: id,
        label: format!("{id}\t{name}\t{}\t{}", edit.line(source), edit.describe(source)),
        source: edit.apply(source),
    });
    let compiles = |mutant: &Script| Attack::new(challenge(id), &mutant.source).is_ok();
    let mutants: Vec<Script> = mutants.filter(compiles).take(MUTANTS_PER_SCRIPT).collect();
    assert_eq!(mutants.len(), MUTANTS_PER_SCRIPT, "{name} has too few mutants");
    mutants
}

fn mutants(challenge: &'static str) -> Vec<Script> {
    solutions(challenge).iter().flat_map(mutants_of).collect()
}

/// Returns the label and the outcome of each mutant in the file.
fn rows() -> Vec<(String, String)> {
    let text = fs::read_to_string(path("mutants.tsv")).expect("mutants.tsv");
    let rows = text.lines().skip(1).map(|row| row.rsplit_once('\t').expect("an outcome"));
    rows.map(|(label, outcome)| (label.to_owned(), outcome.to_owned())).collect()
}

/// Returns the mutants that are recorded as `won`, and the other mutants.
fn winners_and_others(challenge: &'static str) -> (Vec<Script>, Vec<Script>) {
    let rows = rows();
    mutants(challenge).into_iter().partition(|mutant| {
        let row = rows.iter().find(|(label, _)| *label == mutant.label);
        match row.map(|(_, outcome)| outcome.as_str()) {
            Some("won") => true,
            Some("lost" | "invalid" | "unknown") => false,
            _ => panic!("{} has no outcome: rewrite mutants.tsv with UPDATE=1", mutant.label),
        }
    })
}

/// Searches the mutants on all cores, and writes the file.
fn rewrite(mutants: &[Script]) {
    let rows: Vec<OnceLock<String>> = mutants.iter().map(|_| OnceLock::new()).collect();
    let next = AtomicUsize::new(0);
    let work = || {
        let indices = std::iter::repeat_with(|| next.fetch_add(1, Ordering::Relaxed));
        for (mutant, row) in indices.map_while(|index| mutants.get(index).zip(rows.get(index))) {
            print!("{}", row.get_or_init(|| format!("{}\t{}\n", mutant.label, mutant.outcome())));
        }
    };
    thread::scope(|scope| {
        for _ in 0..thread::available_parallelism().map_or(1, usize::from) {
            scope.spawn(work);
        }
    });
    let rows: String = rows.into_iter().filter_map(OnceLock::into_inner).collect();
    fs::write(path("mutants.tsv"), format!("{HEADER}\n{rows}")).expect("a writable file");
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn the_file_lists_exactly_the_generated_mutants() {
    let mutants: Vec<Script> = CHALLENGES.iter().copied().flat_map(mutants).collect();
    assert!(mutants.len() >= 100);
    if env::var_os("UPDATE").is_some() {
        rewrite(&mutants);
    }
    let generated: Vec<String> = mutants.into_iter().map(|mutant| mutant.label).collect();
    let recorded: Vec<String> = rows().into_iter().map(|(label, _)| label).collect();
    assert!(
        generated == recorded,
        "mutants.tsv is out of date: rewrite it with UPDATE=1. The mutants are:\n{}",
        generated.join("\n")
    );
}

fn assert_no_wrong_mutant_wins(challenge: &'static str) {
    let (_, wrong) = winners_and_others(challenge);
    assert!(!wrong.is_empty(), "every mutant is recorded as won");
    let winners = wrong.iter().filter(|mutant| mutant.search(1) == Status::Won);
    let labels: Vec<&str> = winners.map(|mutant| mutant.label.as_str()).collect();
    assert!(labels.is_empty(), "These mutants win:\n{}", labels.join("\n"));
}

fn assert_correct_scripts_win(challenge: &'static str) {
    let offset = CHALLENGES.iter().position(|id| *id == challenge).expect(challenge);
    let step = if sampling::all_seeds() { 1 } else { WINNER_STEP };
    let winners = winners_and_others(challenge).0.into_iter().step_by(step);
    let scripts = sampling::cases(solutions(challenge), offset).into_iter().chain(winners);
    let mut results: Vec<_> = scripts.map(|script| (script.search(1), script.label)).collect();
    results.retain(|(status, _)| *status != Status::Won);
    assert!(results.is_empty(), "These scripts do not win: {results:#?}");
}

/// Lists the challenges, and gives each its own tests, so that they run in parallel.
macro_rules! challenges {
    ($($id:ident),*) => {
        const CHALLENGES: &[&str] = &[$(stringify!($id)),*];

        $(mod $id {
            #[test]
            #[ignore = "slow: cargo xtask test --full"]
            fn no_wrong_mutant_wins() {
                super::assert_no_wrong_mutant_wins(stringify!($id));
            }

            #[test]
            #[ignore = "slow: cargo xtask test --full"]
            fn the_solutions_and_their_correct_mutants_win() {
                super::assert_correct_scripts_win(stringify!($id));
            }
        })*
    };
}

challenges!(register, converge, rounds, consensus, gossip);
