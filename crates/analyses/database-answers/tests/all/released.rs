//! The answers of a release stay the same, unless the manual lists their correction.
//! tests/compatibility/README.md explains what to do when this test fails.

use crate::support::configured;
use database_answers::QUESTIONS;
use serde_json::json;
use std::collections::BTreeMap;

/// Each line has a product with its settings, and the six answers. A release repeats an earlier
/// configuration only if it has corrected the answers.
const ANSWERS: &str = concat!(
    include_str!("../../../../../tests/compatibility/database-answers-0.6.0.tsv"),
    include_str!("../../../../../tests/compatibility/database-answers-0.7.0.tsv"),
);

/// The corrections since the latest release, in the same format.
const CORRECTIONS: &str =
    include_str!("../../../../../tests/compatibility/database-corrections.tsv");

fn rows(table: &str) -> impl Iterator<Item = (&str, &str)> {
    table.lines().map(|line| line.split_once('\t').expect(line))
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn every_released_answer_stays_or_is_a_listed_correction() {
    let mut expected: BTreeMap<_, _> = rows(ANSWERS).collect();
    for (arguments, corrected) in rows(CORRECTIONS) {
        let released = expected.insert(arguments, corrected);
        assert!(released.is_some_and(|it| it != corrected), "{arguments} corrects nothing");
    }
    let changed = expected.into_iter().filter_map(|(arguments, recorded)| {
        let configuration = configured(arguments);
        let answers =
            QUESTIONS.map(|question| json!(configuration.answer(question).unwrap().answer));
        let now = answers.map(|answer| answer.as_str().unwrap().to_owned()).join("\t");
        (now != recorded).then(|| format!("recorded: {recorded}\nnow:      {arguments}\t{now}"))
    });
    let changed: Vec<_> = changed.collect();
    assert!(changed.is_empty(), "these answers have changed:\n{}", changed.join("\n"));
}
