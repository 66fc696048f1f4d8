//! The challenge files of earlier releases, and the links that carry them, keep their results.

use crate::attack_with_budget;
use challenge_format::{Challenge, Goal};
use content::challenges::{CHALLENGES, parse};
use script_adversary::{Replay, ScriptLink, Status};
use std::collections::BTreeSet;
use std::fs;

const FOLDER: &str =
    concat!(env!("CARGO_MANIFEST_DIR"), "/../../../tests/compatibility/files-0.4.0/challenges");
const LINKS: &str = include_str!("../../../../../tests/compatibility/challenge-links-0.4.0.tsv");

/// A link that carries a challenge file, with the result of its run.
struct Record {
    file: &'static str,
    /// The violated goal, or `None` if the link has no run.
    goal: Option<Goal>,
    line: u32,
    link: ScriptLink,
}

fn records() -> impl Iterator<Item = Record> {
    LINKS.lines().map(|text| {
        let [file, goal, line, link] = text.split('\t').collect::<Vec<_>>()[..] else {
            panic!("{text}")
        };
        let goal = (goal != "-").then(|| serde_json::from_value(goal.into()).expect(text));
        let link = ScriptLink::parse(link, &*CHALLENGES).expect(text);
        Record { file, goal, line: line.parse().expect(text), link }
    })
}

fn read(file: &str) -> Challenge {
    parse(&fs::read_to_string(format!("{FOLDER}/{file}")).expect(file)).expect(file)
}

/// A link holds every field that its release read from the file, except the solution.
#[test]
fn a_released_file_and_its_links_give_the_same_challenge() {
    for Record { file, link, .. } in records() {
        let challenge = read(file);
        assert!(challenge.starts.iter().any(|start| start.script == link.script), "{file}");
        assert_eq!(link.challenge, Challenge { solution: None, ..challenge }, "{file}");
    }
    assert!(read("agree.toml").solution.is_some_and(|script| script.contains("decide(0)")));
    assert_eq!(read("partitioned.toml").proof.as_deref(), Some("a-proof-in-two-runs"));
    let linked: BTreeSet<_> = records().map(|record| record.file).collect();
    let files = fs::read_dir(FOLDER).expect("a folder").flatten();
    let files = files.filter(|file| file.path().extension().is_some_and(|it| it == "toml"));
    assert_eq!(linked.len(), files.count());
}

#[test]
fn a_released_link_replays_the_same_run() {
    for Record { file, goal, line, link } in records() {
        let replay = Replay::of_link(&link).expect(file);
        assert_eq!((replay.goal(), replay.line), (goal, line), "{file}: {}", link.run);
    }
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn a_script_that_lost_a_released_challenge_violates_the_same_goal() {
    for Record { file, goal, link, .. } in records() {
        let Some(goal) = goal else { continue };
        let (report, _) = attack_with_budget(&read(file), &link.script, 1);
        assert_eq!(report.status, Status::Lost, "{file}: {}", report.summary);
        let is_violated = report.goals.iter().any(|it| it.id == goal && it.run.is_some());
        assert!(is_violated, "{file}: {goal:?}");
    }
}
