//! The adversary, through its public interface.

mod challenges;
mod library;
mod links;
mod scripts;

use adversary::{Attack, Challenge, Replay, Report};
use lessons::challenges::{CHALLENGES, ChallengeText};
use machine::Progress;

fn attack(challenge: Challenge, script: &str) -> (Report, Vec<Replay>) {
    match Attack::new(challenge, script) {
        Ok(mut attack) => {
            while attack.work() == Progress::Working {}
            attack.finish()
        }
        Err(error) => (Report::of_error(challenge, error), Vec::new()),
    }
}

fn text(challenge: Challenge) -> &'static ChallengeText {
    CHALLENGES.iter().find(|text| text.id == challenge.id()).expect("a text")
}

fn start(challenge: Challenge, id: &str) -> &'static str {
    &text(challenge).starts.iter().find(|start| start.id == id).expect(id).script
}
