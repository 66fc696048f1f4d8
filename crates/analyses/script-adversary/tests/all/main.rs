//! The adversary, through its public interface.

mod ballots;
mod costs;
mod diagnostics;
mod files;
mod library;
mod links;
mod mutants;
mod released_challenges;
mod replays;
mod scripts;
mod stalls;
mod verdicts;

use challenge_format::Challenge;
use machine::Progress;
use script_adversary::{Attack, Replay, Report};

fn attack(id: &str, script: &str) -> (Report, Vec<Replay>) {
    attack_with_budget(challenge(id), script, 1)
}

fn attack_with_budget(challenge: &Challenge, script: &str, budget: u32) -> (Report, Vec<Replay>) {
    match Attack::new(challenge, script) {
        Ok(attack) => {
            let mut attack = attack.with_budget(budget);
            while attack.work() == Progress::Working {}
            attack.finish()
        }
        Err(error) => (Report::of_error(challenge, error), Vec::new()),
    }
}

fn challenge(id: &str) -> &'static Challenge {
    content::challenges::built_in(id).expect(id)
}

fn start(challenge_id: &str, id: &str) -> &'static str {
    &challenge(challenge_id).starts.iter().find(|start| start.id == id).expect(id).script
}
